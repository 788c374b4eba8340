#include "sim/script/probe/probe_view.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"
#include "common/msg/cti_relay.h"
#include "common/msg/messages.h"
#include "ctimanager/client/client.h"
#include "sdl/view/fields.h"

/* Handles and sequence numbers are unique within one library. */
struct key {
	uint64_t library, id;
};

/* Of a line. */
struct probe_handle {
	struct key key;
	uint64_t device_handle;
	struct probe_line *line; /* NULL = closed */
	unsigned callmanager;	 /* 0 = out of service */
	UT_hash_handle hh;
};

struct probe_request {
	struct key key;
	uint16_t signal;
	unsigned action;
	int64_t at_ns;
	struct probe_provider *login;
	UT_hash_handle hh;
};

/* An event of the application. */
struct input {
	unsigned library;
	uint16_t signal;
	int64_t ns;
};

static void *allocate(size_t size)
{
	void *p = calloc(1, size);

	if (!p)
		abort();
	return p;
}

static void set_key(struct key *key, const struct input *in, uint64_t id)
{
	memset(key, 0, sizeof(*key)); /* it is hashed as bytes */
	key->library = in->library;
	key->id = id;
}

static const struct sim_topology *topology_of(const struct probe_view *v)
{
	return sim_host_options(v->host)->topology;
}

static bool has(uint32_t nodes, unsigned node)
{
	return node <= SDL_NODES_MAX && (nodes & PROBE_NODE(node));
}

static struct probe_request *add_request(struct probe_view *v, const struct input *in, uint32_t seq)
{
	struct probe_request *r = allocate(sizeof(*r)), *old;

	*r = (struct probe_request){ .key = { in->library, seq },
				     .signal = in->signal,
				     .at_ns = in->ns };
	HASH_REPLACE(hh, v->requests, key, sizeof(r->key), r, old);
	free(old);
	return r;
}

static void notify(struct probe_view *v, const struct input *in, const char *notice)
{
	if (v->period.notice)
		return;
	v->period.notice = notice;
	v->period.detected_ns = in->ns;
}

static void note_release(struct probe_view *v, const char *release)
{
	if (!v->call.diverted)
		v->period.release = release;
}

/* Closing a line, or all lines of a provider (line = NULL), ends its legs without an event. */
static void close_legs(struct probe_view *v, const struct input *in, uint64_t provider,
		       const struct probe_line *line)
{
	for (struct probe_leg *l = v->call.legs; l < v->call.legs + v->call.legs_n; l++)
		if (l->library == in->library && cti_handle_provider(l->handle) == provider &&
		    (!line || l->line == line)) {
			l->present = false;
			note_release(v,
				     line ? "closed its device or line" : "shut its provider down");
		}
}

/* ---- providers ----------------------------------------------------------------------- */

static struct probe_provider *provider_of(struct probe_view *v, uint64_t library, uint64_t number)
{
	unsigned i = (unsigned)((number - 1) % CTI_PROVIDERS_MAX);

	if (i >= v->providers_n)
		v->providers_n = i + 1;
	return &v->providers[library][i];
}

static void close_provider(struct probe_view *v, const struct input *in, uint64_t number)
{
	if (!provider_of(v, in->library, number)->open)
		return;
	*provider_of(v, in->library, number) = (struct probe_provider){ 0 };
	v->changed_ns = in->ns;
	for (struct probe_handle *h = v->handles; h; h = h->hh.next)
		if (h->key.library == in->library && cti_handle_provider(h->key.id) == number)
			h->line = NULL;
	close_legs(v, in, number, NULL);
}

static void close_library(struct probe_view *v, unsigned library)
{
	const struct input in = { .library = library, .ns = sim_host_now(v->host) };

	for (unsigned number = 1; number <= v->providers_n; number++)
		close_provider(v, &in, number);
}

static void on_login(struct probe_view *v, const struct input *in, const ClientProviderOpen *m)
{
	struct probe_provider *p = provider_of(v, in->library, m->provider);

	*p = (struct probe_provider){ .open = true };
	for (size_t i = 0; i < m->n_node; i++)
		if (m->node[i] <= SDL_NODES_MAX)
			p->list |= PROBE_NODE(m->node[i]);
	add_request(v, in, m->seq)->login = p;
	snprintf(v->user, sizeof(v->user), "%s", m->user);
	v->last_list = p->list;
	v->period.logged_in = true;
	v->changed_ns = in->ns;
}

static void on_provider(struct probe_view *v, const struct input *in, const ProviderEvent *m)
{
	struct probe_provider *p = provider_of(v, in->library, m->provider_id);

	p->in_service = in->signal == SIG_ProviderInService;
	p->node = m->node;
	v->changed_ns = in->ns;
	if (!v->login_ns)
		v->login_ns = in->ns;
	if (in->signal == SIG_ProviderClosed)
		close_provider(v, in, m->provider_id);
	else if (!p->in_service && has(v->ctimanagers, m->node))
		v->period.disturbed = true;
}

enum probe_login probe_view_login(const struct probe_view *v)
{
	enum probe_login best = PROBE_LOGGED_OUT;

	for (unsigned library = 0; library < SDL_JOIN_LIBRARIES; library++)
		for (unsigned i = 0; i < v->providers_n; i++) {
			const struct probe_provider *p = &v->providers[library][i];
			enum probe_login state =
				p->list & v->ctimanagers ? PROBE_CONNECTING : PROBE_STRANDED;

			if (p->in_service)
				state = has(v->ctimanagers, p->node) ? PROBE_LOGGED_IN
								     : PROBE_UNAWARE;
			if (p->open && state > best)
				best = state;
		}
	return best;
}

/* ---- lines --------------------------------------------------------------------------- */

struct probe_line *probe_view_line(struct probe_view *v, const char *device, const char *dn)
{
	const struct sim_device *d;
	struct probe_line *line;
	char name[200];

	snprintf(name, sizeof(name), "%s/%s", device, dn);
	HASH_FIND_STR(v->lines, name, line);
	d = line ? NULL : sim_topology_find_device(topology_of(v), device);
	if (d) { /* the application may spell the name in another case */
		snprintf(name, sizeof(name), "%s/%s", d->name, dn);
		HASH_FIND_STR(v->lines, name, line);
	}
	if (d && !line) {
		line = allocate(sizeof(*line) + strlen(name) + 1);
		line->device = d;
		memcpy(line->name, name, strlen(name) + 1);
		HASH_ADD_STR(v->lines, name, line);
	}
	return line;
}

static struct probe_handle *handle_of(struct probe_view *v, const struct input *in, uint64_t id)
{
	struct key key;
	struct probe_handle *h;

	set_key(&key, in, id);
	HASH_FIND(hh, v->handles, &key, sizeof(key), h);
	if (!h) {
		h = allocate(sizeof(*h));
		h->key = key;
		HASH_ADD(hh, v->handles, key, sizeof(key), h);
	}
	return h;
}

static const char *notice_of(OutOfServiceCause cause)
{
	switch (cause) {
	case OUT_OF_SERVICE_CAUSE__CTIMANAGER_FAILURE:
		return "its provider went out of service";
	case OUT_OF_SERVICE_CAUSE__REHOME_TO_HIGHER_PRIORITY_CM:
		return "its devices began to rehome";
	default:
		return "its devices went out of service";
	}
}

static void on_line(struct probe_view *v, const struct input *in, const LineEvent *m)
{
	struct probe_handle *h = handle_of(v, in, m->line_handle);
	struct probe_line *line = probe_view_line(v, m->device, m->dn);

	if (!line)
		return;
	if (in->signal == SIG_LineOutOfService && h->callmanager) {
		notify(v, in, notice_of(m->cause));
		if (m->cause == OUT_OF_SERVICE_CAUSE__CALLMANAGER_FAILURE &&
		    has(v->callmanagers, h->callmanager))
			v->period.disturbed = true;
	}
	h->line = in->signal == SIG_LineClosed ? NULL : line;
	h->callmanager = in->signal == SIG_LineInService ? m->node : 0;
	line->closed_reason = m->reason;
	if (h->callmanager)
		v->period.served_ns = in->ns;
	v->changed_ns = in->ns;
}

static void on_close(struct probe_view *v, const struct input *in, const struct cti_request_head *m)
{
	v->changed_ns = in->ns;
	for (struct probe_handle *h = v->handles; h; h = h->hh.next)
		if (h->line && h->key.library == in->library &&
		    m->handle == (in->signal == SIG_LineClose ? h->key.id : h->device_handle)) {
			close_legs(v, in, cti_handle_provider(h->key.id), h->line);
			h->line = NULL;
		}
}

static void sum_up_lines(struct probe_view *v)
{
	for (struct probe_line *line = v->lines; line; line = line->hh.next) {
		line->open = false;
		line->callmanager = line->ctimanager = 0;
	}
	for (const struct probe_handle *h = v->handles; h; h = h->hh.next) {
		const struct probe_provider *p =
			provider_of(v, h->key.library, cti_handle_provider(h->key.id));

		if (!h->line || !p->open)
			continue;
		h->line->open = true;
		if (!h->line->callmanager && has(v->callmanagers, h->callmanager) &&
		    has(v->ctimanagers, p->node)) {
			h->line->callmanager = h->callmanager;
			h->line->ctimanager = p->node;
		}
	}
}

unsigned probe_view_home(const struct probe_view *v, const struct sim_device *device)
{
	const struct sim_group *g = sim_topology_group_of(topology_of(v), device);

	for (size_t i = 0; g && i < g->nodes_n; i++) {
		unsigned node = (unsigned)sim_topology_node(topology_of(v), g->nodes[i]);

		if (has(v->callmanagers, node))
			return node;
	}
	return 0;
}

/* ---- the call ------------------------------------------------------------------------ */

const struct probe_leg *probe_view_leg(const struct probe_view *v)
{
	for (size_t i = v->call.legs_n; i-- > 0;)
		if (v->call.legs[i].present && v->call.legs[i].line->open)
			return &v->call.legs[i];
	return NULL;
}

static struct probe_leg *leg_of(struct probe_view *v, const struct input *in, uint64_t handle)
{
	for (size_t i = v->call.legs_n; i-- > 0;)
		if (v->call.legs[i].library == in->library && v->call.legs[i].handle == handle)
			return &v->call.legs[i];
	return NULL;
}

/* The dial plan may change both numbers, so any incoming call counts as the probe call. */
static struct probe_leg *add_leg(struct probe_view *v, const struct input *in, const CallEvent *m)
{
	struct probe_call *call = &v->call;
	struct probe_line *line = probe_view_line(v, m->device, m->dn);

	if (!call->dialed_ns || m->outgoing || !line || line->device == v->caller ||
	    call->legs_n == PROBE_LEGS_MAX)
		return NULL;
	if (!call->offered_ns)
		call->offered_ns = in->ns;
	call->legs[call->legs_n] = (struct probe_leg){ .library = in->library,
						       .handle = m->call_handle,
						       .line = line };
	return &call->legs[call->legs_n++];
}

static void on_call(struct probe_view *v, const struct input *in, const CallEvent *m)
{
	struct probe_call *call = &v->call;
	struct probe_leg *leg = leg_of(v, in, m->call_handle);

	if (!leg && (in->signal == SIG_NewCall || in->signal == SIG_ExistingCall))
		leg = add_leg(v, in, m);
	if (!leg)
		return;
	if (in->signal == SIG_NewCall || in->signal == SIG_ExistingCall) {
		leg->present = true;
		call->diverted = false;
	} else if (in->signal == SIG_CallClosed) {
		leg->present = false;
	}
	leg->connected = leg->connected || m->state == CTI_CALL_STATE__CONNECTED;
	call->redirected = call->redirected || m->reason == FEATURE_REASON__REDIRECT;
	if (leg->connected && !call->connected_ns)
		call->connected_ns = in->ns;
	if (in->signal == SIG_ExistingCall) {
		call->snapshot_ns = in->ns;
		v->period.release = NULL;
	}
	if (!leg->present)
		call->left_ns = in->ns;
}

static void on_observation_ended(struct probe_view *v, const struct input *in,
				 const CallObservationEnded *m)
{
	struct probe_leg *leg = leg_of(v, in, m->call_handle);

	if (leg)
		leg->present = false;
}

static unsigned action_of(uint16_t signal, bool answered)
{
	switch (signal) {
	case SIG_CallAccept:
		return PROBE_ACCEPT;
	case SIG_CallAnswer:
		return PROBE_ANSWER;
	case SIG_DeviceSetRTPForCall:
		return PROBE_MEDIA;
	case SIG_CallDisconnect:
		return answered ? PROBE_HANGUP : PROBE_REJECT;
	case SIG_CallRedirect:
		return answered ? PROBE_TRANSFER : PROBE_REDIRECT;
	case SIG_CallBlindTransfer:
	case SIG_CallCompleteTransfer:
	case SIG_CallDirectTransfer:
		return PROBE_TRANSFER;
	case SIG_CallSetupTransfer:
	case SIG_CallSetupConference:
		return PROBE_CONSULT;
	case SIG_CallCompleteConference:
	case SIG_CallJoin:
		return PROBE_CONFERENCE;
	case SIG_CallHold:
		return PROBE_HOLD;
	case SIG_CallPark:
		return PROBE_PARK;
	case SIG_CallPlayDtmf:
		return PROBE_DTMF;
	default:
		return 0;
	}
}

static void on_action(struct probe_view *v, const struct input *in, const void *message)
{
	const struct cti_request_head *m = message;
	const struct probe_leg *leg = leg_of(v, in, m->handle);
	struct probe_call *call = &v->call;
	unsigned action;

	if (!leg || !leg->present)
		return;
	action = action_of(in->signal, leg->connected || (call->requested & PROBE_ANSWER));
	add_request(v, in, m->seq)->action = action;
	call->requested |= action;
	call->last_action_ns = in->ns;
	if (!call->first_action_ns)
		call->first_action_ns = in->ns;
	if (action & PROBE_DROPS)
		call->dropped_ns = in->ns;
	if (sdl_field_present(message, "destination"))
		sdl_field_text(message, "destination", call->destination,
			       sizeof(call->destination));
}

/* ---- events -------------------------------------------------------------------------- */

static void on_response(struct probe_view *v, const struct input *in, const Response *m)
{
	struct key key;
	struct probe_request *r;

	if (m->line_handle && m->device_handle)
		handle_of(v, in, m->line_handle)->device_handle = m->device_handle;
	set_key(&key, in, m->seq);
	HASH_FIND(hh, v->requests, &key, sizeof(key), r);
	if (!r)
		return;
	if (m->result) {
		v->refused = cti_request_name(r->signal);
		v->refusal = m->result;
	} else if (r->at_ns >= v->call.dialed_ns) {
		v->call.done |= r->action;
	}
	if (r->login && m->result)
		r->login->open = false;
	else if (r->login)
		v->heartbeat_s = m->heartbeat_s;
	HASH_DEL(v->requests, r);
	free(r);
}

static void on_application(struct probe_view *v, const struct input *in, const void *m)
{
	switch (in->signal) {
	case SIG_ClientStart:
		close_library(v, in->library);
		break;
	case SIG_ClientProviderOpen:
		on_login(v, in, m);
		break;
	case SIG_ClientProviderClose:
		close_provider(v, in, ((const ClientProviderClose *)m)->provider);
		break;
	case SIG_ProviderInService:
	case SIG_ProviderOutOfService:
	case SIG_ProviderClosed:
		on_provider(v, in, m);
		break;
	case SIG_ClientDeviceOpen:
		add_request(v, in, ((const ClientDeviceOpen *)m)->open->seq);
		break;
	case SIG_DeviceRegister:
	case SIG_LineOpen:
		if (in->signal == SIG_DeviceRegister && !v->period.release)
			note_release(v, "changed the registration of its device");
		add_request(v, in, ((const struct cti_request_head *)m)->seq);
		v->changed_ns = in->ns;
		break;
	case SIG_DeviceClose:
	case SIG_LineClose:
		on_close(v, in, m);
		break;
	case SIG_LineInService:
	case SIG_LineOutOfService:
	case SIG_LineClosed:
		on_line(v, in, m);
		break;
	case SIG_NewCall:
	case SIG_ExistingCall:
	case SIG_CallStateChanged:
	case SIG_CallClosed:
		on_call(v, in, m);
		break;
	case SIG_CallObservationEnded:
		on_observation_ended(v, in, m);
		break;
	case SIG_Response:
		on_response(v, in, m);
		break;
	default:
		if (action_of(in->signal, false))
			on_action(v, in, m);
	}
}

static void on_registration(struct probe_view *v, const char *name, unsigned node)
{
	const struct sim_device *d = sim_topology_device(topology_of(v), name);
	struct probe_phone *phone;

	if (!d)
		return;
	HASH_FIND_PTR(v->phones, &d, phone);
	if (!phone) {
		phone = allocate(sizeof(*phone));
		phone->device = d;
		HASH_ADD_PTR(v->phones, device, phone);
	}
	phone->node = node;
}

static void on_caller(struct probe_call *call, const struct sim_event *e, const void *m)
{
	bool connected = e->number == SIG_SipOk || sdl_field_is(m, "state", "Connected");
	bool failed = e->number == SIG_SipFailure || sdl_field_is(m, "tone", "ReorderTone") ||
		      sdl_field_is(m, "tone", "LineBusyTone");

	if (connected || failed || sdl_field_is(m, "tone", "AlertingTone"))
		call->routed_ns = e->time_ns;
	if (connected)
		call->caller_connected = true;
	if (failed || e->number == SIG_SipBye || sdl_field_is(m, "state", "OnHook"))
		call->diverted = true;
}

static void on_phone(struct probe_view *v, const struct sim_event *e, const void *m)
{
	if (e->number == SIG_StationRegisterAck) {
		on_registration(v, e->label, ((const StationRegisterAck *)m)->node);
	} else if (e->number == SIG_SipRegisterOk && ((const SipRegisterOk *)m)->expires_s) {
		on_registration(v, e->label, ((const SipRegisterOk *)m)->node);
	} else if (v->caller && !strcmp(e->label, v->caller->name)) {
		on_caller(&v->call, e, m);
	} else if (e->number == SIG_SipInvite || sdl_field_is(m, "state", "RingIn")) {
		v->call.ringing = e->label;
		v->call.diverted = true;
	}
}

static void on_event(struct probe_view *v, const struct sim_event *e)
{
	int offset = e->to.node - v->program->node;
	bool own = e->to.app == SDL_APP_CTI && e->to.type == APP_CTI_APPLICATION && offset >= 0 &&
		   offset % SDL_JOIN_STRIDE == 0;
	ProtobufCMessage *m;

	if (e->kind != SIM_EVENT_SIGNAL || (!own && e->to.app != SDL_APP_PHONES))
		return;
	m = sdl_fields_unpack(e->number, e->bytes, e->len);
	if (m && own)
		on_application(v,
			       &(struct input){ (unsigned)offset / SDL_JOIN_STRIDE, e->number,
						e->time_ns },
			       m);
	else if (m)
		on_phone(v, e, m);
	sdl_fields_free(&m);
}

void probe_view_update(struct probe_view *v)
{
	sim_history_update(v->history);
	for (; v->next < sim_history_n(v->history); v->next++)
		on_event(v, sim_history_at(v->history, v->next));
	for (unsigned library = 0; library < SDL_JOIN_LIBRARIES; library++)
		if (!sim_host_app_library(v->host, v->program, library))
			close_library(v, library);
	sum_up_lines(v);
}

#define FREE_TABLE(table)                                                                          \
	do {                                                                                       \
		__typeof__(table) entry = (table), next;                                           \
                                                                                                   \
		HASH_CLEAR(hh, table);                                                             \
		for (; entry; entry = next) {                                                      \
			next = entry->hh.next;                                                     \
			free(entry);                                                               \
		}                                                                                  \
	} while (0)

void probe_view_free(struct probe_view *v)
{
	FREE_TABLE(v->lines);
	FREE_TABLE(v->handles);
	FREE_TABLE(v->requests);
	FREE_TABLE(v->phones);
}
