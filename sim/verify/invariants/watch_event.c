/* An application's view, built from its events alone. An event that sets a state must change that
 * state. Any other event must have the tag of something that has happened at its device. */
#include "sim/verify/invariants/watch_view.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/same_text.h"
#include "common/db/db_record.h"
#include "common/msg/clone.h"
#include "common/msg/cti_relay.h"
#include "ctimanager/client/client.h"
#include "sdl/view/fields.h"

/* ---- what happens -------------------------------------------------------------------- */

static void happened(struct watch *w, const struct sdl_record_entry *e, uint16_t event,
		     const char *device, const char *dn)
{
	const bool at_ctimanager = e->app == SDL_APP_CTIMANAGER;

	for (struct watch_app *a = w->apps; a; a = a->next) {
		struct app_due *due;

		if (!watch_device_named(a, device))
			continue;
		if (at_ctimanager && a->in_service && !(a->in_service & (a->in_service - 1)) &&
		    a->login[__builtin_ctzll(a->in_service)].node != e->node)
			continue;
		a->dues = watch_more(a->dues, a->dues_n, sizeof(*due));
		due = &a->dues[a->dues_n++];
		*due = (struct app_due){ event,	     e->tag,
					 e->time_ns, at_ctimanager ? e->from.node : e->node,
					 "",	     "" };
		snprintf(due->device, sizeof(due->device), "%s", device);
		snprintf(due->dn, sizeof(due->dn), "%s", dn);
	}
}

static const char *station_name(const struct watch *w, struct sdl_pid pid)
{
	for (size_t i = 0; i < w->stations_n; i++)
		if (sdl_pid_equal(w->stations[i].pid, pid) && w->stations[i].device)
			return w->stations[i].device->name;
	return "";
}

/* These leave no trace in the state of a call, so they are counted from their cause on. */
static bool is_transient(uint16_t event)
{
	return event == SIG_Dtmf || signal_def(event)->message == &line_feature_event__descriptor;
}

void watch_event_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool notifies = e->number == SIG_CtiDeviceDataPassThroughNotify
				      ? e->app == SDL_APP_CALLMANAGER
				      : e->kind == SDL_REC_IN && e->app == SDL_APP_CTIMANAGER;
	const struct cti_relay *as = notifies ? msg_cti_event(e->number) : NULL;
	ProtobufCMessage *m;

	if (e->number == SIG_CcDtmfInd)
		happened(w, e, SIG_Dtmf, station_name(w, e->to), "");
	if (!w->apps ||
	    (e->number != SIG_CcFeatureInd &&
	     (!as || is_transient(as->application) || as->application == SIG_CallPartyInfoChanged)))
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (!as) {
		happened(w, e, msg_cti_event((uint16_t)((CcFeature *)m)->notify)->application,
			 station_name(w, e->to), "");
	} else { /* each begins with the device, and the line unless it is about the device */
		const CtiMediaNotify *notify = (const CtiMediaNotify *)m;

		happened(w, e, as->application, notify->device,
			 as->subject == CTI_SUBJECT_DEVICE ? "" : notify->dn);
	}
	sdl_fields_free(&m);
}

/* Takes the newest that fits, because an older one may precede the opening of the line. */
static bool take_due(struct watch_app *a, const struct sdl_record_entry *e,
		     const ProtobufCMessage *m)
{
	struct app_due *newest = NULL;

	for (struct app_due *due = a->dues; due && due < a->dues + a->dues_n; due++)
		if (due->event == e->number && watch_same_tag(due->tag, e->tag) &&
		    !strcmp(due->device, sdl_field_device(m)) &&
		    (!*due->dn || sdl_field_is(m, "dn", due->dn)) &&
		    (!newest || due->at_ns > newest->at_ns))
			newest = due;
	if (newest)
		*newest = a->dues[--a->dues_n];
	return newest != NULL;
}

static bool was_watching(const struct app_device *d, const struct app_due *due)
{
	size_t lines = 0;

	for (const struct app_line *l = d->lines; l && l < d->lines + d->lines_n; l++)
		lines += l->service == TOLD_IN_SERVICE && l->served_ns < due->at_ns &&
			 (!*due->dn || !strcmp(l->dn, due->dn));
	return due->node == d->node && lines == (*due->dn ? 1 : d->device->lines_n);
}

/* Whether several devices or device profiles have the number. */
static bool is_shared(const struct sim_topology *t, const char *dn)
{
	size_t n = 0;

	for (const struct sim_device *d = t->devices; d < t->devices + t->devices_n; d++)
		for (size_t i = 0; i < d->lines_n; i++)
			n += !strcmp(d->lines[i].dn, dn);
	for (size_t p = 0; p < t->device_profiles_n; p++)
		for (size_t i = 0; i < t->device_profiles[p].lines_n; i++)
			n += !strcmp(t->device_profiles[p].lines[i], dn);
	return n > 1;
}

/* On a shared line, a call that moves to another device changes the kinds of its events. */
static bool may_differ(const struct watch *w, const struct app_device *d, const struct app_due *due)
{
	if (is_shared(w->topology, due->dn))
		return signal_def(due->event)->message == &call_event__descriptor;
	return due->event == SIG_DeviceCallOpenLogicalChannel &&
	       (!d->registered || d->uncertain || d->media.type != MEDIA_REGISTRATION__DYNAMIC ||
		d->registered_ns >= due->at_ns);
}

void watch_event_drained(struct watch *w, struct watch_app *a, const struct app_device *d)
{
	for (size_t i = a->dues_n; i-- > 0;) {
		struct app_due *due = &a->dues[i];

		if (strcmp(due->device, d->name) != 0)
			continue;
		watch_check(w, WATCH_EVENT_DUE,
			    !d->device || !was_watching(d, due) || may_differ(w, d, due),
			    "%s got no %s for %s at %lld ms", a->name, signal_def(due->event)->name,
			    d->name, (long long)(due->at_ns / 1000000));
		*due = a->dues[--a->dues_n];
	}
}

/* ---- what is told -------------------------------------------------------------------- */

static CallEvent state_of(CallEvent e)
{
	e.call_handle = e.line_handle = 0;
	e.consult_of = (uint32_t)e.consult_of;
	e.device = e.dn = NULL;
	e.has_cause = e.has_reason = e.has_taken = e.has_passed_over = false;
	e.has_global_call_handle = e.has_consult_of = e.has_remote = e.has_outgoing = true;
	return e;
}

bool watch_same_call(const CallEvent *a, const CallEvent *b)
{
	const CallEvent x = state_of(*a), y = state_of(*b);

	return msg_equal(&x, &y);
}

static void forget(struct watch_app *a, struct app_view *v)
{
	free(v->last);
	*v = a->views[--a->views_n];
}

static bool told_call(struct watch *w, struct watch_app *a, uint16_t event, const CallEvent *m)
{
	struct app_view *v = watch_view_of(a, m->call_handle);
	bool news = !v || v->new_gci || v->last->line_handle != m->line_handle ||
		    !watch_same_call(v->last, m) || v->last->cause != m->cause ||
		    v->last->reason != m->reason;

	if (event == SIG_CallClosed ||
	    (event == SIG_RemoteCall && m->state == CTI_CALL_STATE__IDLE)) {
		a->ended_ns = w->now_ns;
		if (v)
			forget(a, v);
		return true;
	}
	/* The new parties of the call follow in an event of their own. */
	if (v && event == SIG_GlobalCallHandleChanged && !m->remote) {
		news = v->last->global_call_handle != m->global_call_handle;
		v->last->global_call_handle = m->global_call_handle;
		v->new_gci = true;
		return news;
	}
	if (v && !m->remote && !v->last->remote && event != SIG_ExistingCall &&
	    event != SIG_NewCall)
		watch_check(w, WATCH_EVENT_DUE,
			    v->last->global_call_handle == m->global_call_handle,
			    "%s got no GlobalCallHandleChanged for %s", a->name, m->device);
	if (!v) {
		a->views = watch_more(a->views, a->views_n, sizeof(*v));
		v = &a->views[a->views_n++];
	}
	if (event == SIG_NewCall || event == SIG_ExistingCall || m->remote)
		v->reception = v->transmission =
			(struct app_stream){ .known = event == SIG_NewCall &&
						      m->state != CTI_CALL_STATE__CONNECTED };
	v->new_gci = v->last && v->last->global_call_handle != m->global_call_handle;
	free(v->last);
	v->last = msg_clone(m);
	v->told_ns = w->now_ns;
	v->refusal = 0;
	return news || event == SIG_ExistingCall;
}

static bool told_stream(struct watch_app *a, uint16_t event, const MediaEvent *m)
{
	struct app_view *v = watch_view_of(a, m->call_handle);
	const bool receives = event == SIG_StartReception || event == SIG_StopReception;
	const struct app_stream now = {
		true, event == SIG_StartReception || event == SIG_StartTransmission, m->ip, m->port
	};
	struct app_stream *s = !v ? NULL : receives ? &v->reception : &v->transmission;
	const bool news = s && (!s->known || s->on != now.on ||
				(now.on && (s->ip != now.ip || s->port != now.port)));

	if (s)
		*s = now;
	return news;
}

static bool told_forward(struct watch_app *a, const LineForwardEvent *m)
{
	struct app_device *d;
	struct app_line *l = watch_line_by_handle(a, m->line_handle, &d);
	const bool news = l && !(l->forward_known && same_text(l->forward, m->number));

	if (l)
		watch_know_forward(l, m->number);
	return news;
}

void watch_know_forward(struct app_line *l, const char *number)
{
	l->forward_known = true;
	snprintf(l->forward, sizeof(l->forward), "%s", number ? number : "");
}

/* The calls of other devices end before their line goes, too, unless the CTIManager is lost. */
static void told_line(struct watch *w, struct watch_app *a, const LineEvent *m)
{
	for (size_t i = a->views_n; i-- > 0;) {
		if (a->views[i].last->line_handle != m->line_handle)
			continue;
		watch_check(w, WATCH_OOS_ORDER,
			    !m->has_cause || m->cause == OUT_OF_SERVICE_CAUSE__CTIMANAGER_FAILURE,
			    "%s: line %s of %s is out of service, but still has a call", a->name,
			    m->dn, m->device);
		forget(a, &a->views[i]);
	}
}

void watch_know_control(const struct watch *w, struct watch_app *a, const char *name, bool controls)
{
	const struct sim_device *d = sim_topology_device(w->topology, name);
	const uint64_t bit =
		d && d - w->topology->devices < 64 ? UINT64_C(1) << (d - w->topology->devices) : 0;

	a->listed = controls ? a->listed | bit : a->listed & ~bit;
}

void watch_event_told(struct watch *w, struct watch_app *a, const struct sdl_record_entry *e,
		      const ProtobufCMessage *m)
{
	const uint16_t event = e->number;
	const bool caused = msg_cti_event_told(event) && take_due(a, e, m);
	bool news = true;

	if (event == SIG_ProviderDeviceConfigurationChanged)
		watch_know_control(w, a, sdl_field_device(m),
				   ((const ProviderDeviceEvent *)m)->change !=
					   DEVICE_CHANGE__REMOVED);
	a->has_list &= event != SIG_ProviderClosed;
	for (size_t i = a->views_n; event == SIG_ProviderClosed && i-- > 0;)
		if (cti_handle_provider(a->views[i].last->call_handle) ==
		    ((const ProviderEvent *)m)->provider_id)
			forget(a, &a->views[i]);
	if (event == SIG_LineInService || event == SIG_LineOutOfService)
		told_line(w, a, (const LineEvent *)m);
	if (m->descriptor == &call_event__descriptor)
		news = told_call(w, a, event, (const CallEvent *)m);
	else if (event == SIG_LineForward)
		news = told_forward(a, (const LineForwardEvent *)m);
	else if (m->descriptor == &media_event__descriptor &&
		 event != SIG_DeviceCallOpenLogicalChannel)
		news = told_stream(a, event, (const MediaEvent *)m);
	else if (msg_cti_event_told(event) && event != SIG_DeviceCallOpenLogicalChannel)
		news = caused || !sim_topology_device(w->topology, sdl_field_device(m));
	else
		return;
	watch_check(w, WATCH_EVENT_ONCE, news, "%s: %s for %s reports nothing new", a->name,
		    signal_def(event)->name, sdl_field_device(m));
}
