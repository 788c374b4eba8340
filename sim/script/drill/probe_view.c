#include "sim/script/drill/probe_view_call.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "common/msg/address.h"
#include "common/msg/cti_relay.h"
#include "common/msg/messages.h"
#include "ctimanager/client/client.h"
#include "sdl/view/fields.h"
#include "sim/base/hash_table.h"
#include "sim/host/host_private.h"
#include "sim/topology/trunk_place.h"

/* Handles and sequence numbers are unique within one library. */
struct key {
	uint64_t library, id;
};

/* Of a line, or of a call. */
struct probe_handle {
	struct key key;
	uint64_t device_handle;
	struct probe_line *line; /* NULL = closed */
	unsigned callmanager;	 /* 0 = out of service */
	bool closed; /* by the application; events that were on their way do not count */
	UT_hash_handle hh;
};

struct probe_request {
	struct key key;
	uint16_t signal;
	struct probe_call *call; /* NULL = it is for no probe call */
	size_t act;
	int64_t at_ns;
	struct probe_provider *login;
	UT_hash_handle hh;
};

static void set_key(struct key *key, const struct probe_input *in, uint64_t id)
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

static struct probe_request *add_request(struct probe_view *v, const struct probe_input *in,
					 uint32_t seq)
{
	struct probe_request *r = checked_calloc(1, sizeof(*r)), *old;

	*r = (struct probe_request){ .key = { in->library, seq },
				     .signal = in->signal,
				     .at_ns = in->ns };
	HASH_REPLACE(hh, v->requests, key, sizeof(r->key), r, old);
	free(old);
	return r;
}

static void notify(struct probe_view *v, const struct probe_input *in, const char *notice)
{
	if (v->period.notice)
		return;
	v->period.notice = notice;
	v->period.detected_ns = in->ns;
}

/* ---- providers ----------------------------------------------------------------------- */

static struct probe_provider *provider_of(struct probe_view *v, uint64_t library, uint64_t number)
{
	unsigned i = (unsigned)((number - 1) % CTI_PROVIDERS_MAX);

	if (i >= v->providers_n)
		v->providers_n = i + 1;
	return &v->providers[library][i];
}

static void close_provider(struct probe_view *v, const struct probe_input *in, uint64_t number)
{
	if (!provider_of(v, in->library, number)->open)
		return;
	*provider_of(v, in->library, number) = (struct probe_provider){ 0 };
	v->changed_ns = in->ns;
	for (struct probe_handle *h = v->handles; h; h = h->hh.next)
		if (h->key.library == in->library && cti_handle_provider(h->key.id) == number)
			*h = (struct probe_handle){ .key = h->key, .hh = h->hh };
	probe_view_close_legs(v, in, number, NULL);
}

static void close_library(struct probe_view *v, unsigned library)
{
	const struct probe_input in = { .library = library, .ns = sim_host_now(v->host) };

	for (unsigned number = 1; number <= v->providers_n; number++)
		close_provider(v, &in, number);
}

static void on_login(struct probe_view *v, const struct probe_input *in,
		     const ClientProviderOpen *m)
{
	struct probe_provider *p = provider_of(v, in->library, m->provider);

	*p = (struct probe_provider){ .open = true };
	for (size_t i = 0; i < m->n_node; i++)
		if (m->node[i] <= SDL_NODES_MAX)
			p->list |= PROBE_NODE(m->node[i]);
	add_request(v, in, m->seq)->login = p;
	snprintf(v->user, sizeof(v->user), "%s", m->user);
	v->last_list = p->list;
	v->tapi = m->has_kind && m->kind == PROVIDER_KIND__TAPI;
	v->retry_s = m->retry_s;
	v->connect_timeout_s = m->connect_timeout_s;
	v->period.logged_in = true;
	v->changed_ns = in->ns;
}

static void on_provider(struct probe_view *v, const struct probe_input *in, const ProviderEvent *m)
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
		line = checked_calloc(1, sizeof(*line) + strlen(name) + 1);
		line->device = d;
		memcpy(line->name, name, strlen(name) + 1);
		HASH_ADD_STR(v->lines, name, line);
	}
	return line;
}

const char *probe_line_number(const struct probe_line *line)
{
	return line->name + strlen(line->device->name) + 1;
}

static struct probe_handle *find_handle(struct probe_handle *table, const struct probe_input *in,
					uint64_t id)
{
	struct key key;
	struct probe_handle *h;

	set_key(&key, in, id);
	HASH_FIND(hh, table, &key, sizeof(key), h);
	return h;
}

static struct probe_handle *add_handle(struct probe_handle **table, const struct probe_input *in,
				       uint64_t id)
{
	struct probe_handle *h = find_handle(*table, in, id);

	if (!h) {
		h = checked_calloc(1, sizeof(*h));
		set_key(&h->key, in, id);
		HASH_ADD(hh, *table, key, sizeof(h->key), h);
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

static void on_line(struct probe_view *v, const struct probe_input *in, const LineEvent *m)
{
	struct probe_handle *h = add_handle(&v->handles, in, m->line_handle);
	struct probe_line *line = probe_view_line(v, m->device, m->dn);

	if (!line || h->closed)
		return;
	if (in->signal == SIG_LineOutOfService && h->callmanager) {
		notify(v, in, notice_of(m->cause));
		if (!line->mishap)
			line->mishap = PROBE_WAS_OUT;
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

static void on_close(struct probe_view *v, const struct probe_input *in,
		     const struct cti_request_head *m)
{
	v->changed_ns = in->ns;
	for (struct probe_handle *h = v->handles; h; h = h->hh.next)
		if (h->line && h->key.library == in->library &&
		    m->handle == (in->signal == SIG_LineClose ? h->key.id : h->device_handle)) {
			probe_view_close_legs(v, in, cti_handle_provider(h->key.id), h->line);
			h->line = NULL;
			h->closed = true;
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

bool probe_view_is_outside(const struct probe_view *v, const struct sim_device *device)
{
	return v->gateway && device && !strcmp(device->name, v->gateway->name);
}

unsigned probe_view_home(const struct probe_view *v, const struct sim_device *device)
{
	const struct sim_group *g = probe_view_is_outside(v, device)
					    ? sim_gateway_group(topology_of(v), v->gateway)
					    : sim_topology_group_of(topology_of(v), device);

	for (size_t i = 0; g && i < g->nodes_n; i++) {
		unsigned node = (unsigned)sim_topology_node(topology_of(v), g->nodes[i]);

		if (has(v->callmanagers, node))
			return node;
	}
	return 0;
}

/* ---- events -------------------------------------------------------------------------- */

static void note_failed_request(struct probe_view *v, const struct probe_act *act)
{
	for (struct probe_line *line = v->lines; line; line = line->hh.next)
		if (line->mishap <= PROBE_WAS_OUT &&
		    !strcmp(probe_line_number(line), act->argument))
			line->mishap = PROBE_REQUEST_FAILED;
}

static void on_response(struct probe_view *v, const struct probe_input *in, const Response *m)
{
	struct key key;
	struct probe_request *r;

	if (m->line_handle && m->device_handle)
		add_handle(&v->handles, in, m->line_handle)->device_handle = m->device_handle;
	set_key(&key, in, m->seq);
	HASH_FIND(hh, v->requests, &key, sizeof(key), r);
	if (!r)
		return;
	if (m->result) {
		v->refused = cti_request_name(r->signal);
		v->refusal = m->result;
		v->period.throttled |= m->result == CTIERR_RESOURCE_NOT_AVAILABLE;
	}
	/* The call's place may have been reused since. */
	if (r->call && r->act < r->call->acts_n && r->call->acts[r->act].at_ns == r->at_ns) {
		struct probe_act *act = &r->call->acts[r->act];

		act->result = m->result;
		act->done = !m->result;
		if (act->done)
			r->call->done |= act->action & r->call->requested;
		else
			note_failed_request(v, act);
	}
	if (r->login && m->result)
		r->login->open = false;
	else if (r->login)
		v->heartbeat_s = m->heartbeat_s;
	HASH_DEL(v->requests, r);
	free(r);
}

static void on_request(struct probe_view *v, const struct probe_input *in, const void *m)
{
	struct probe_call *call = probe_view_call_request(v, in, m);

	if (probe_view_login(v) == PROBE_LOGGED_IN && probe_view_is_call_request(in->signal)) {
		const struct probe_handle *h = find_handle(
			v->unobserved, in, ((const struct cti_request_head *)m)->handle);

		if (h && !h->closed) {
			v->ghost_requests++;
			v->ghost_request = cti_request_name(in->signal);
		}
	}
	if (call) {
		struct probe_request *r =
			add_request(v, in, ((const struct cti_request_head *)m)->seq);

		r->call = call;
		r->act = call->acts_n - 1;
	}
}

static void on_application(struct probe_view *v, const struct probe_input *in, const void *m)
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
		if (in->signal == SIG_DeviceRegister)
			probe_view_release(v, in, "changed the registration of its device");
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
	case SIG_ExistingCall:
		add_handle(&v->unobserved, in, ((const CallEvent *)m)->call_handle)->closed = true;
		[[fallthrough]];
	case SIG_NewCall:
	case SIG_CallStateChanged:
	case SIG_CallClosed:
		probe_view_call_event(v, in, m);
		break;
	case SIG_CallObservationEnded:
		add_handle(&v->unobserved, in, ((const CallObservationEnded *)m)->call_handle)
			->closed = false;
		probe_view_call_unobserved(v, in, m);
		break;
	case SIG_DeviceCallOpenLogicalChannel:
		probe_view_call_channel(v, in, m);
		break;
	case SIG_Response:
		on_response(v, in, m);
		break;
	default:
		on_request(v, in, m);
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
		phone = checked_calloc(1, sizeof(*phone));
		phone->device = d;
		HASH_ADD_PTR(v->phones, device, phone);
	}
	phone->node = node;
}

static void on_phone(struct probe_view *v, const struct sim_event *e, const void *m)
{
	if (e->number == SIG_StationRegisterAck) {
		on_registration(v, e->label, ((const StationRegisterAck *)m)->node);
	} else if (e->number == SIG_SipRegisterOk && ((const SipRegisterOk *)m)->expires_s) {
		on_registration(v, e->label, ((const SipRegisterOk *)m)->node);
	} else if (e->number == SIG_GatewayRegistered && v->gateway &&
		   !strcmp(e->label, v->gateway->name)) {
		v->gateway_node = ((const GatewayRegistration *)m)->node;
	} else {
		probe_view_call_phone(v, e, m);
	}
}

static void on_event(struct probe_view *v, const uint8_t *nodes, const struct sim_event *e)
{
	const uint8_t *library = memchr(nodes, e->to.node, SDL_JOIN_LIBRARIES);
	bool own = e->to.app == SDL_APP_CTI && e->to.type == APP_CTI_APPLICATION && library;
	ProtobufCMessage *m;

	if (e->kind != SIM_EVENT_SIGNAL || (!own && e->to.app != SDL_APP_PHONES))
		return;
	m = sdl_fields_unpack(e->number, e->bytes, e->len);
	if (m && own)
		on_application(
			v,
			&(struct probe_input){ (unsigned)(library - nodes), e->number, e->time_ns },
			m);
	else if (m)
		on_phone(v, e, m);
	sdl_fields_free(&m);
}

/* Each connection of a remote application counts as a library. */
void probe_view_update(struct probe_view *v)
{
	struct sim_program *own[SDL_JOIN_LIBRARIES];
	uint8_t nodes[SDL_JOIN_LIBRARIES], first = v->program->node;

	for (unsigned i = 0; i < SDL_JOIN_LIBRARIES; i++) {
		own[i] = sim_host_connection(v->host, v->program, i);
		nodes[i] = (uint8_t)(own[i] ? own[i]->node : first + i * SDL_JOIN_STRIDE);
	}
	sim_history_update(v->history);
	for (; v->next < sim_history_n(v->history); v->next++)
		on_event(v, nodes, sim_history_at(v->history, v->next));
	for (unsigned i = 0; i < SDL_JOIN_LIBRARIES; i++)
		if (!sim_host_app_library(v->host, own[i] ? own[i] : v->program, own[i] ? 0 : i))
			close_library(v, i);
	sum_up_lines(v);
}

void probe_view_free(struct probe_view *v)
{
	SIM_FREE_TABLE(v->lines);
	SIM_FREE_TABLE(v->handles);
	SIM_FREE_TABLE(v->unobserved);
	SIM_FREE_TABLE(v->requests);
	SIM_FREE_TABLE(v->phones);
}
