/* What applications ask, and what they are answered: the signals that CtiApplication handles. */
#include "sim/verify/invariants/watch_view.h"

#include <stdio.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/msg/address.h"
#include "ctimanager/client/program.h"
#include "sdl/view/fields.h"

/* ---- requests ------------------------------------------------------------------------ */

static void take_settings(struct app_request *r, const ProtobufCMessage *m)
{
	const DeviceRegister *registers = (const DeviceRegister *)m;

	if (r->signal == SIG_DeviceRegister) {
		r->registers = registers->has_registration;
		r->media = (struct app_media){ registers->registration, registers->ip,
					       registers->port };
	} else if (r->signal == SIG_LineOpen) {
		snprintf(r->name, sizeof(r->name), "%s", ((const LineOpen *)m)->dn);
		r->auto_accept = ((const LineOpen *)m)->auto_accept;
	} else if (r->signal == SIG_LineAutoAcceptChange) {
		r->auto_accept = ((const LineAutoAcceptChange *)m)->auto_accept;
	}
}

static void note_use(struct watch *w, struct watch_app *a, const struct app_request *r)
{
	struct app_device *d = r->signal == SIG_ClientDeviceOpen ? watch_device_named(a, r->name)
			       : r->signal == SIG_LineOpen || r->signal == SIG_DeviceRegister
				       ? watch_device_by_handle(a, r->handle)
				       : NULL;
	struct watch_use *use;

	if (!d || !d->device)
		return;
	use = &w->uses[d->device - w->topology->devices];
	use->shared |= use->opener && use->opener != a->node;
	use->opener = a->node;
	use->register_asked |= r->signal == SIG_DeviceRegister;
}

static void take_request(struct watch *w, struct watch_app *a, uint16_t signal,
			 const ProtobufCMessage *m)
{
	struct app_request r = { .signal = signal, .asked_ns = w->now_ns };
	const ClientDeviceOpen *open = (const ClientDeviceOpen *)m;
	int64_t seq = 0, handle = 0;
	struct app_device *d;

	if (signal == SIG_ClientDeviceOpen) {
		r.seq = open->open->seq;
		r.registers = open->open->has_registration;
		r.media = (struct app_media){ open->open->registration, open->open->ip,
					      open->open->port };
		snprintf(r.name, sizeof(r.name), "%s", open->open->device);
	} else if (signal == SIG_ClientDeviceAcquire || signal == SIG_ClientDeviceDeAcquire) {
		r.seq = ((const ClientDevice *)m)->device->seq;
		snprintf(r.name, sizeof(r.name), "%s", ((const ClientDevice *)m)->device->device);
	} else if (signal == SIG_ClientChangeEventFilter) {
		const ClientChangeEventFilter *f = (const ClientChangeEventFilter *)m;

		r.seq = f->filter->seq;
		r.provider = f->provider;
		r.filter = f->filter->filter;
		watch_filter_asked(a, &r);
	} else {
		if (sdl_field_int(m, "seq", &seq) < 0)
			return;
		r.seq = (uint32_t)seq;
		if (signal == SIG_ClientProviderOpen)
			r.provider = ((const ClientProviderOpen *)m)->provider;
		if (sdl_field_int(m, "device_handle", &handle) < 0 &&
		    sdl_field_int(m, "line_handle", &handle) < 0)
			r.of_call = sdl_field_int(m, "call_handle", &handle) == 0;
		r.handle = (uint64_t)handle;
		r.dials_slowly = signal == SIG_LineCallInitiate &&
				 watch_line_by_handle(a, r.handle, &d) &&
				 (!d->device || d->device->sip);
		take_settings(&r, m);
	}
	if (signal == SIG_ClientProviderOpen) {
		r.provider = ((const ClientProviderOpen *)m)->provider;
		a->provider_asked = true;
		a->extended = ((const ClientProviderOpen *)m)->filter & CTI_FILTER_EXTENDED;
		a->sees_remote = ((const ClientProviderOpen *)m)->filter &
				 (CTI_FILTER_EXTENDED | CTI_FILTER_REMOTE);
		watch_login_asked(w, a, (const ClientProviderOpen *)m);
	}
	a->requests = watch_more(a->requests, a->requests_n, sizeof(r));
	a->requests[a->requests_n++] = r;
}

static void asked(struct watch *w, struct watch_app *a, uint16_t signal, const ProtobufCMessage *m)
{
	struct app_request *r;
	struct app_device *d;

	take_request(w, a, signal, m);
	r = a->requests_n ? &a->requests[a->requests_n - 1] : NULL;
	if (r && signal == SIG_ClientDeviceOpen && !watch_device_named(a, r->name)) {
		a->devices = watch_more(a->devices, a->devices_n, sizeof(*d));
		d = &a->devices[a->devices_n++];
		snprintf(d->name, sizeof(d->name), "%.15s", r->name);
		d->device = sim_topology_device(w->topology, r->name);
		d->lost_ns = w->now_ns;
	}
	d = r ? watch_device_by_handle(a, r->handle) : NULL;
	if (d && signal == SIG_LineOpen && !watch_line_named(d, r->name)) {
		d->lines = watch_more(d->lines, d->lines_n, sizeof(*d->lines));
		snprintf(d->lines[d->lines_n++].dn, sizeof(d->lines->dn), "%s", r->name);
	}
	if (r)
		note_use(w, a, r);
}

/* Another open of the same name is under way. */
static bool asked_twice(const struct watch_app *a, const struct app_request *r)
{
	for (size_t i = 0; i < a->requests_n; i++)
		if (a->requests[i].signal == r->signal && !strcmp(a->requests[i].name, r->name) &&
		    (r->signal != SIG_LineOpen || a->requests[i].handle == r->handle))
			return true;
	return false;
}

/* Somebody has asked, and may have read it then. */
static void opened(struct watch *w, const struct watch_app *a, const struct app_request *r)
{
	const struct sim_device *d = sim_topology_device(w->topology, r->name);

	if (a->user)
		watch_check(w, WATCH_CONTROL, watch_controls(w, a->user, r->name, r->asked_ns),
			    "%s opened %s, which its user does not control", a->name, r->name);
	if (d)
		watch_check(w, WATCH_RESTRICTED, watch_unrestricted(w, d, r->asked_ns),
			    "%s opened %s, which is restricted", a->name, r->name);
}

static void open_answered(struct watch *w, struct watch_app *a, const struct app_request *r,
			  const Response *m)
{
	struct app_device *d = watch_device_named(a, r->name);

	watch_check(w, WATCH_SOFT_LIMIT,
		    (m->result != CTIERR_RESOURCE_NOT_AVAILABLE || watch_crowded(w)) &&
			    m->result != CTIERR_MAXCALL_LIMIT_REACHED,
		    "%s: the open of %s was refused: %s", a->name, r->name,
		    cti_error_name(m->result));
	if (m->result == CTIERR_SUCCESS)
		opened(w, a, r);
	if (!d)
		return;
	if (m->result && !d->open && !asked_twice(a, r)) {
		watch_drop_device(w, a, d);
	} else if (!m->result) {
		d->open = true;
		d->registered = r->registers;
		d->media = r->media;
		d->registered_ns = w->now_ns;
		d->handle = m->device_handle;
	}
}

static void register_answered(const struct watch *w, struct watch_app *a,
			      const struct app_request *r, const Response *m)
{
	struct app_device *d = watch_device_by_handle(a, r->handle);

	if (d && (!m->result || m->result == CTIERR_PROTOCOL_TIMEOUT)) {
		d->registered = r->registers;
		d->media = r->media;
		d->registered_ns = w->now_ns;
		d->uncertain = m->result != 0;
	}
}

static void line_open_answered(struct watch_app *a, const struct app_request *r, const Response *m)
{
	struct app_device *d = watch_device_by_handle(a, r->handle);
	struct app_line *l = watch_line_named(d, r->name);

	if (!l)
		return;
	d->line_barred |= m->result == CTIERR_LINE_RESTRICTED || m->result == CTIERR_UNDEFINED_LINE;
	if (m->result && !l->open && !asked_twice(a, r)) {
		watch_drop_line(a, d, l);
	} else if (!m->result) {
		l->open = true;
		l->handle = m->line_handle;
		l->auto_accept = r->auto_accept;
	}
}

static void line_request_answered(struct watch_app *a, const struct app_request *r,
				  const Response *m)
{
	struct app_device *d;
	struct app_line *l = watch_line_by_handle(a, r->handle, &d);

	if (l && r->signal == SIG_LineClose && !m->result)
		watch_drop_line(a, d, l);
	if (!l || r->signal != SIG_LineAutoAcceptChange || m->result == CTIERR_LINE_OUT_OF_SERVICE)
		return;
	l->auto_accept = r->auto_accept;
	l->uncertain = m->result != 0;
}

static void acquire_answered(const struct watch *w, struct watch_app *a,
			     const struct app_request *r, uint32_t result)
{
	const struct sim_device *d = sim_topology_find_device(w->topology, r->name);
	const uint64_t bit =
		d && d - w->topology->devices < 64 ? UINT64_C(1) << (d - w->topology->devices) : 0;

	if (r->signal == SIG_ClientDeviceDeAcquire)
		a->acquired &= ~bit;
	else if (!result)
		a->acquired |= bit;
}

/* own: the library's own answer to what a provider that ended may not have answered; it tells the
 * application of it only if nothing came before. */
static void answered(struct watch *w, struct watch_app *a, const Response *m, bool own)
{
	struct app_request r = { 0 };
	size_t i = 0;

	while (i < a->requests_n && a->requests[i].seq != m->seq)
		i++;
	if (own && i == a->requests_n)
		return;
	if (!watch_check(w, WATCH_ONE_ANSWER, i < a->requests_n,
			 "%s: response to request %u, which is not pending", a->name, m->seq))
		return;
	watch_check(w, WATCH_ANSWER_CODE, strcmp(cti_error_name(m->result), "UNKNOWN") != 0,
		    "%s: the response to request %u has undefined result %x", a->name, m->seq,
		    (unsigned)m->result);
	r = a->requests[i];
	a->requests[i] = a->requests[--a->requests_n];
	watch_result(w, a, &r, m);
	/* After a freeze, a second close can reach the library before the first has been handled. */
	if (r.signal == SIG_ClientProviderClose && !w->split)
		watch_check(w, WATCH_ANSWER_CODE, m->result != CTIERR_PROVIDER_CLOSED,
			    "%s: its provider ended without responding to the close", a->name);
	if (r.signal == SIG_ClientDeviceOpen)
		open_answered(w, a, &r, m);
	else if (r.signal == SIG_DeviceRegister)
		register_answered(w, a, &r, m);
	else if (r.signal == SIG_LineOpen)
		line_open_answered(a, &r, m);
	else if (r.signal == SIG_LineClose || r.signal == SIG_LineAutoAcceptChange)
		line_request_answered(a, &r, m);
	else if (r.signal == SIG_ClientDeviceAcquire || r.signal == SIG_ClientDeviceDeAcquire)
		acquire_answered(w, a, &r, m->result);
	else if (r.signal == SIG_DeviceClose && !m->result && watch_device_by_handle(a, r.handle))
		watch_drop_device(w, a, watch_device_by_handle(a, r.handle));
	else if (r.signal == SIG_ClientProviderOpen && m->result) {
		a->provider_asked = false;
		watch_login_refused(w, a, &r, m->result);
	} else if (r.signal == SIG_ClientProviderOpen)
		watch_provider_opened(a, r.provider, m->capabilities);
	else if (r.signal == SIG_ClientChangeEventFilter)
		watch_filter_answered(a, &r, m->result);
}

/* ---- entries ------------------------------------------------------------------------- */

static void told_provider(struct watch *w, struct watch_app *a, uint16_t signal,
			  const ProviderEvent *m)
{
	uint64_t bit = UINT64_C(1) << m->provider_id % 64;

	watch_cause_of_provider(w, a, signal, m);
	a->in_service &= ~bit;
	if (signal == SIG_ProviderInService) {
		a->in_service |= bit;
		watch_login_taken(w, a, m);
	} else {
		a->super &= ~bit; /* unknown until it is said again */
		a->demoted &= ~bit;
	}
	watch_parked_unknown(a, (uint32_t)m->provider_id);
	if (signal != SIG_ProviderClosed)
		return;
	watch_filter_over(a, (uint32_t)m->provider_id);
	a->provider_asked = a->in_service != 0;
	a->acquired = 0;
	for (size_t i = a->devices_n; i > 0; i--)
		if (!a->devices[i - 1].handle || watch_provider_of(&a->devices[i - 1]) == bit)
			watch_drop_device(w, a, &a->devices[i - 1]);
}

static void handled(struct watch *w, struct watch_app *a, uint16_t signal,
		    const ProtobufCMessage *m, bool own)
{
	switch (signal) {
	case SIG_ClientProviderOpen:
	case SIG_ClientProviderClose:
	case SIG_ClientGetDeviceInfo:
	case SIG_ClientGetDirectory:
	case SIG_ClientGetCapabilities:
	case SIG_ClientChangeEventFilter:
	case SIG_ClientDeviceAcquire:
	case SIG_ClientDeviceDeAcquire:
	case SIG_ClientDeviceOpen:
	case SIG_DeviceRegister:
	case SIG_DeviceClose:
	case SIG_LineOpen:
	case SIG_LineClose:
#define CTI_REQUEST(request, callmanager, subject) case SIG_##request:
#include "common/msg/cti_relay.def"
		asked(w, a, signal, m);
		break;
	case SIG_Response:
		answered(w, a, (const Response *)m, own);
		break;
	case SIG_ProviderInService:
	case SIG_ProviderOutOfService:
	case SIG_ProviderClosed:
		told_provider(w, a, signal, (const ProviderEvent *)m);
		break;
	case SIG_DeviceInService:
	case SIG_DeviceOutOfService:
	case SIG_DeviceClosed:
		watch_told_device(w, a, signal, (const DeviceEvent *)m);
		break;
	case SIG_LineInService:
	case SIG_LineOutOfService:
	case SIG_LineClosed:
		watch_told_line(w, a, signal, (const LineEvent *)m);
		break;
	case SIG_NewCall:
	case SIG_ExistingCall:
	case SIG_CallStateChanged:
	case SIG_CallPartyInfoChanged:
	case SIG_CallClosed:
		watch_told_call(w, a, signal, (const CallEvent *)m);
		break;
	case SIG_ExistingCallCompleted:
		watch_told_snapshot(a, (const ExistingCallCompleted *)m);
		break;
	case SIG_LineParkStatus:
		watch_told_park(w, a, (const LineParkStatusEvent *)m);
		break;
	case SIG_ProviderUserChanged:
		watch_told_user(a, (const ProviderUserEvent *)m);
		break;
	case SIG_StartReception:
	case SIG_StartTransmission:
		watch_told_media(w, a, (const MediaEvent *)m);
		break;
	case SIG_CallObservationEnded:
		watch_unobserved(w, a, (const CallObservationEnded *)m);
		break;
	default:
		break;
	}
}

/* What its user wants comes from elsewhere. */
static bool is_wish(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_IN && e->number == SIG_AppCommand;
}

void watch_app_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_app *a;
	ProtobufCMessage *m;

	if (e->kind == SDL_REC_IN && e->number == SIG_MediaTick)
		w->last_tick = e->time_ns;
	if ((e->kind != SDL_REC_SIGNAL && !is_wish(e)) || e->to.type != APP_CTI_APPLICATION)
		return;
	a = watch_app_at(w, e->node);
	m = a ? sdl_fields_unpack(e->number, e->payload, e->payload_len) : NULL;
	if (!m)
		return;
	watch_login_restore(w, a, e, m);
	if (e->number == SIG_ClientProviderOpen)
		a->user = sim_topology_user(w->topology, ((ClientProviderOpen *)m)->user);
	if (e->number == SIG_ClientDeviceOpen)
		a->respells |=
			sim_topology_respell(w->topology, ((ClientDeviceOpen *)m)->open->device);
	else if (a->respells)
		sim_topology_respell(w->topology, sdl_field_device(m));
	handled(w, a, e->number, m, sdl_pid_equal(e->from, e->to));
	watch_event_told(w, a, e, m);
	if (a->shipped)
		watch_shipped_told(w, a, e->number, m);
	sdl_fields_free(&m);
}
