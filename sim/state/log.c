/* The state from the event log. */
#include "sim/state/calls_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/log/alarm.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sim/phone/gateway.h"

static bool follows(const struct cluster_state *s, enum state_role role)
{
	return role && (role <= ROLE_GATEWAY_CALL || role == ROLE_RESOURCE) && role != ROLE_HUNT &&
	       !(s->ignored >> role & 1);
}

static void recount(struct state_subject *subject)
{
	const struct state_process *server = state_server_of(subject);

	if (subject->server)
		subject->server->serving--;
	subject->server = server ? server->program : NULL;
	if (server)
		server->program->serving++;
}

static void changed(struct cluster_state *s, struct state_process *p, enum state_phase before)
{
	if (p->role == ROLE_STATION || p->role == ROLE_PHONE) {
		p->subject->changed_ns = s->now_ns;
		recount(p->subject);
	}
	if (s->changed)
		s->changed(s->changed_arg, p, before);
	if (s->calls)
		calls_process_changed(s->calls, p);
}

static void end(struct cluster_state *s, struct state_process *p)
{
	struct state_subject *subject = p->subject;
	const enum state_phase before = p->phase;

	p->phase = PHASE_ENDED;
	changed(s, p, before);
	state_remove(s, p);
	recount(subject);
}

/* ---- programs and links ---- */

static void set_program(struct cluster_state *s, struct state_program *program,
			enum sim_state state)
{
	program->state = state;
	program->since_ns = s->now_ns;
	if (s->calls && state == SIM_DOWN && program->app == SDL_APP_CALLMANAGER)
		calls_node_ended(s->calls, program->node);
	for (struct state_process *p = s->processes, *next; p; p = next) {
		next = p->hh.next;
		if (p->program == program && state == SIM_DOWN)
			end(s, p);
		else if (p->program == program)
			recount(p->subject);
	}
	if (state == SIM_DOWN) {
		program->door.links_n = 0;
		program->code_yellow = false;
	}
}

void state_follow_program(struct cluster_state *s, int64_t at_ns, struct state_program *program,
			  enum sim_state state)
{
	s->now_ns = at_ns;
	set_program(s, program, state);
}

void state_follow_fault(struct cluster_state *s, int64_t at_ns, const struct sim_fault *f)
{
	s->now_ns = at_ns;
	for (struct state_program *p = s->programs; p; p = p->next) {
		if (sim_fault_names(f, p->name) != 1)
			continue;
		p->fault = sim_fault_after(p->fault, f);
		if (sim_fault_has(f, FAULT_KILLS))
			set_program(s, p, SIM_DOWN);
		else if (sim_fault_has(f, FAULT_SUSPENDS))
			set_program(s, p, SIM_FROZEN);
		else if (sim_fault_affects(f, FAULT_SUSPENDS))
			set_program(s, p, SIM_READY);
		else if (f->kind == FAULT_START && p->state == SIM_DOWN)
			set_program(s, p, SIM_STARTING);
	}
}

static void on_link(struct state_program *program, const struct sdl_record_entry *e)
{
	struct sim_door *d = &program->door;
	size_t i = 0;

	while (i < d->links_n && (d->links[i].node != e->to.node || d->links[i].app != e->to.app))
		i++;
	if (i == d->links_n)
		d->links = checked_realloc(d->links, ++d->links_n * sizeof(*d->links));
	d->links[i] = (struct sim_door_link){ .node = e->to.node,
					      .app = e->to.app,
					      .in_service = e->state,
					      .since_ns = e->time_ns,
					      .reason = e->number };
}

/* ---- processes ---- */

static struct state_process *view_of(struct cluster_state *s, const struct state_program *program,
				     const char *device, enum state_role role)
{
	struct state_process *p = state_next(s, NULL, device, role);

	while (p && (p->program != program || p->role != role))
		p = p->next;
	return p;
}

static struct state_process *add(struct cluster_state *s, struct state_program *program,
				 struct sdl_pid pid, enum state_role role, const char *label)
{
	struct state_process *p =
		state_add(s, program, pid.app ? sdl_pid_pack(pid) : ++s->unnumbered, role, label);

	p->pid = pid;
	state_enter(p, 0);
	if (program->app == SDL_APP_CALLMANAGER || role == ROLE_HANDLER)
		p->at = program->node;
	return p;
}

/* A station counts from its registration, which has the device's name; others from their label. */
static void on_process(struct cluster_state *s, struct state_program *program,
		       const struct sdl_record_entry *e, enum state_role role)
{
	struct state_process *p = state_find(s, program, sdl_pid_pack(e->to));
	char label[SIM_NAME_SIZE];

	if (e->kind == SDL_REC_STATE && p) {
		const enum state_phase before = p->phase;

		state_enter(p, e->state);
		p->since_ns = e->time_ns;
		if (role != ROLE_STATION && program->app != SDL_APP_CALLMANAGER &&
		    role != ROLE_HANDLER && !state_is_registered(p))
			p->at = 0;
		changed(s, p, before);
	} else if (e->kind == SDL_REC_STOPPED && p) {
		end(s, p);
	} else if (e->kind == SDL_REC_LABEL && role != ROLE_STATION) {
		if (p)
			end(s, p);
		snprintf(label, sizeof(label), "%.*s", (int)e->payload_len, e->payload);
		changed(s, add(s, program, e->to, role, label), PHASE_STARTING);
	}
}

static struct state_process *add_station(struct cluster_state *s, struct state_program *program,
					 struct sdl_pid pid, const char *device)
{
	struct state_process *p = add(s, program, pid, ROLE_STATION, device);

	p->phase = PHASE_IN_SERVICE;
	p->state = "registered";
	p->waits = NULL;
	return p;
}

/* A trunk reports each change of its service in an alarm. */
static void on_alarm(struct cluster_state *s, const struct sdl_record_entry *e)
{
	char line[ALARM_LINE_MAX];
	struct alarm_line alarm;
	struct state_process *p;
	const char *trunk;

	if (!follows(s, ROLE_TRUNK) || !(memmem(e->payload, e->payload_len, "-SIP", 4) ||
					 memmem(e->payload, e->payload_len, "-MGCP", 5)))
		return;
	snprintf(line, sizeof(line), "%.*s", (int)e->payload_len, e->payload);
	if (alarm_parse(&alarm, line) < 0 || state_service_of(alarm.id) == SERVICES ||
	    !(trunk = alarm_value(&alarm, "DeviceName")) ||
	    !(p = view_of(s, state_program_at(s, e->node, e->app), trunk, ROLE_TRUNK)))
		return;
	state_details_of(p)->service = state_service_of(alarm.id);
	state_details_of(p)->alarmed = true;
	changed(s, p, p->phase);
}

/* ---- signals ---- */

static void on_registration(struct cluster_state *s, struct state_program *program,
			    const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	const DaRegistration *r = (const DaRegistration *)m;
	struct state_process *p = view_of(s, program, r->device, ROLE_STATION);

	if (p && sdl_pid_equal(p->pid, e->from))
		return;
	if (p)
		end(s, p);
	p = add_station(s, program, e->from, r->device);
	p->kind = r->kind;
	for (; p->group_n < r->n_group && p->group_n < STATE_GROUP_MAX; p->group_n++)
		p->group[p->group_n] = (uint8_t)r->group[p->group_n];
	changed(s, p, PHASE_STARTING);
}

static void on_unregistration(struct cluster_state *s, struct state_program *program,
			      const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	struct state_process *p =
		view_of(s, program, ((const DaUnregister *)m)->device, ROLE_STATION);

	if (p && (!p->pid.app || sdl_pid_equal(p->pid, e->from)))
		end(s, p);
}

static void set_call(struct cluster_state *s, struct state_process *p, struct state_call *now,
		     uint64_t gci, bool closed)
{
	struct state_call **call = &p->calls;

	snprintf(now->gci, sizeof(now->gci), "%u|%u", (unsigned)(gci >> 32), (unsigned)gci);
	while (*call && strcmp((*call)->id, now->id) != 0)
		call = &(*call)->next;
	if (!*call)
		*call = checked_calloc(1, sizeof(*now));
	now->next = (*call)->next;
	**call = *now;
	if (closed) {
		free(*call);
		*call = now->next;
	}
	changed(s, p, p->phase);
}

static void on_call(struct cluster_state *s, struct state_program *program,
		    const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	struct state_process *p = state_find(s, program, sdl_pid_pack(e->to));
	const CtiCallNotify *is = ((const CcCallInd *)m)->call;
	const char *party = is->outgoing ? is->called : is->calling;
	struct state_call now = { .state = is->state, .cause = is->cause };

	if (!p)
		return;
	snprintf(now.id, sizeof(now.id), "%u|%u", e->node, is->ci);
	snprintf(now.line, sizeof(now.line), "%s", is->dn);
	snprintf(now.party, sizeof(now.party), "%s", party ? party : "");
	set_call(s, p, &now, is->gci, ((const CcCallInd *)m)->kind == CALL_IND_KIND__CALL_CLOSED);
}

/* The call has the ID that the gateway shows. */
static void on_gateway_call(struct cluster_state *s, struct state_program *program,
			    const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	struct state_process *p = state_find(s, program, sdl_pid_pack(e->to));
	const GatewayCall *is = (const GatewayCall *)m;
	struct state_call now = { .state = gateway_cti_state(is->state),
				  .cause = is->cause,
				  .node = (uint8_t)is->node,
				  .preserved = is->state == GATEWAY_CALL__STATE__Preserved };

	snprintf(now.id, sizeof(now.id), "%u", (unsigned)e->from.inst);
	snprintf(now.line, sizeof(now.line), "%s", is->inbound ? is->calling : is->called);
	snprintf(now.party, sizeof(now.party), "%s", is->inbound ? is->called : is->calling);
	if (p && is->has_gci)
		set_call(s, p, &now, is->gci, is->state == GATEWAY_CALL__STATE__Ended);
}

static void on_gateway_moved(struct cluster_state *s, struct state_program *program,
			     const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	struct state_process *p = state_find(s, program, sdl_pid_pack(e->to));

	if (!p)
		return;
	if (e->number == SIG_MediaResourceRegistered)
		p->at = (uint8_t)((const MediaResource *)m)->at;
	else if (e->number == SIG_GatewayRegistered)
		p->at = (uint8_t)((const GatewayRegistration *)m)->node;
	else
		p->at = 0;
	changed(s, p, p->phase);
}

static void on_device_event(struct cluster_state *s, struct state_program *program,
			    const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	const DeviceEvent *event = (const DeviceEvent *)m;
	struct state_process *p = view_of(s, program, event->device, ROLE_OBSERVER);
	enum state_phase before;

	if (p && p->key.id != event->device_handle) {
		end(s, p);
		p = NULL;
	}
	if (!p)
		p = state_add(s, program, event->device_handle, ROLE_OBSERVER, event->device);
	before = p->phase;
	p->phase = e->number == SIG_DeviceInService ? PHASE_IN_SERVICE
		   : e->number == SIG_DeviceClosed  ? PHASE_CLOSED
						    : PHASE_OUT;
	p->at = p->phase == PHASE_IN_SERVICE ? (uint8_t)event->node : 0;
	p->cause = p->phase == PHASE_CLOSED ? event->reason : p->at ? 0 : (uint32_t)event->cause;
	p->since_ns = e->time_ns;
	changed(s, p, before);
}

static void on_device_close(struct cluster_state *s, struct state_program *program,
			    const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	struct state_process *p = state_find(s, program, ((const DeviceRequest *)m)->device_handle);

	(void)e;
	if (p && p->role == ROLE_OBSERVER)
		end(s, p);
}

static void on_login(struct cluster_state *s, struct state_program *program,
		     const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	(void)s;
	program->provider_closed = e->number == SIG_ProviderClosed;
	program->login_error = program->provider_closed ? ((const ProviderEvent *)m)->reason
							: ((const Response *)m)->result;
	program->provider_closed &= program->login_error != 0;
}

typedef void on_message(struct cluster_state *s, struct state_program *program,
			const struct sdl_record_entry *e, const ProtobufCMessage *m);

static on_message *handler_of(const struct cluster_state *s, const struct sdl_record_entry *e)
{
	const bool station = e->app == SDL_APP_CALLMANAGER && follows(s, ROLE_STATION);
	const bool observer = e->app == SDL_APP_CTI && follows(s, ROLE_OBSERVER);

	switch (e->number) {
	case SIG_DaRegisterReq:
		return station ? on_registration : NULL;
	case SIG_DaUnregisterReq:
		return station ? on_unregistration : NULL;
	case SIG_CcCallInd:
		return station && follows(s, ROLE_LEG) && !s->calls ? on_call : NULL;
	case SIG_GatewayCall:
		return follows(s, ROLE_GATEWAY) && !s->calls ? on_gateway_call : NULL;
	case SIG_GatewayRegistered:
	case SIG_GatewayUnregistered:
		return follows(s, ROLE_GATEWAY) ? on_gateway_moved : NULL;
	case SIG_MediaResourceRegistered:
		return follows(s, ROLE_RESOURCE) ? on_gateway_moved : NULL;
	case SIG_DeviceInService:
	case SIG_DeviceOutOfService:
	case SIG_DeviceClosed:
		return observer && state_is_application(e->to) ? on_device_event : NULL;
	case SIG_DeviceClose:
		return observer ? on_device_close : NULL;
	case SIG_ProviderClosed:
		return e->app == SDL_APP_CTI ? on_login : NULL;
	case SIG_Response:
		return e->app == SDL_APP_CTI && state_phase_of(e->to, e->state) == PHASE_JOINING
			       ? on_login
			       : NULL;
	default:
		return NULL;
	}
}

static void on_signal(struct cluster_state *s, const struct sdl_record_entry *e)
{
	on_message *handler = handler_of(s, e);
	ProtobufCMessage *m =
		handler ? sdl_fields_unpack(e->number, e->payload, e->payload_len) : NULL;
	struct state_process *p;

	if (m)
		handler(s, state_program_add(s, e->node, e->app, NULL), e, m);
	sdl_fields_free(&m);
	/* A process that comes into service is at the server whose signal it has just handled. */
	if (e->kind != SDL_REC_IN || e->app == SDL_APP_CALLMANAGER ||
	    e->from.app != (e->app == SDL_APP_CTI ? SDL_APP_CTIMANAGER : SDL_APP_CALLMANAGER) ||
	    !follows(s, state_role_of(e->to)))
		return;
	p = state_find(s, state_program_at(s, e->node, e->app), sdl_pid_pack(e->to));
	if (p && p->role != ROLE_GATEWAY && p->role != ROLE_RESOURCE && !state_is_registered(p))
		p->at = e->from.node;
}

/* A handler's label is a user, so only its signals tell which application it serves. */
static void on_sent(struct cluster_state *s, const struct sdl_record_entry *e)
{
	struct state_process *p =
		e->app == SDL_APP_CTIMANAGER && e->to.app == SDL_APP_CTI && follows(s, ROLE_HANDLER)
			? state_find(s, state_program_at(s, e->node, e->app), sdl_pid_pack(e->from))
			: NULL;

	if (p && p->role == ROLE_HANDLER && !p->client) {
		p->client = e->to.node;
		changed(s, p, p->phase);
	}
}

void state_follow(struct cluster_state *s, const struct sdl_record_entry *e)
{
	struct state_program *program;
	struct sim_fault fault;
	enum state_role role;

	s->now_ns = e->time_ns;
	if (s->calls)
		calls_follow(s->calls, e);
	switch (e->kind) {
	case SDL_REC_SIGNAL:
	case SDL_REC_IN:
		on_signal(s, e);
		break;
	case SDL_REC_LABEL:
	case SDL_REC_STATE:
	case SDL_REC_STOPPED:
		role = state_role_of(e->to);
		if (role == ROLE_CALL_CONTROL && e->kind == SDL_REC_STATE)
			state_program_add(s, e->node, e->app, NULL)->code_yellow =
				state_phase_of(e->to, e->state) == PHASE_THROTTLED;
		else if (role != ROLE_LEG && follows(s, role))
			on_process(s, state_program_add(s, e->node, e->app, NULL), e, role);
		break;
	case SDL_REC_OUT:
		on_sent(s, e);
		break;
	case SDL_REC_ALARM:
		on_alarm(s, e);
		break;
	case SDL_REC_LINK:
		on_link(state_program_add(s, e->node, e->app, NULL), e);
		break;
	case SDL_REC_START:
	case SDL_REC_END:
		program = state_program_add(s, e->node, e->app, NULL);
		set_program(s, program, SIM_DOWN);
		if (e->kind == SDL_REC_END)
			break;
		program->state = SIM_READY;
		program->fault = FAULT_NONE;
		if (!*program->name)
			snprintf(program->name, sizeof(program->name), "%s%.*s%s",
				 e->app == SDL_APP_CTI && !memchr(e->payload, ':', e->payload_len)
					 ? "app:"
					 : "",
				 (int)e->payload_len, e->payload,
				 memchr(e->payload, ':', e->payload_len)
					 ? ""
					 : sim_server_suffix(e->app));
		break;
	case SDL_REC_FAULT:
		sim_fault_parse(&fault, e->payload, e->payload_len);
		state_follow_fault(s, e->time_ns, &fault);
		break;
	default:
		break;
	}
}

void state_correct(struct cluster_state *s, const char *device, uint8_t node, int64_t at_ns)
{
	struct state_process *p = state_next(s, NULL, device, ROLE_ANY);

	if (p && p->subject->changed_ns > at_ns)
		return; /* the event log knows better */
	s->now_ns = at_ns;
	while ((p = state_next(s, NULL, device, ROLE_STATION)))
		end(s, p);
	if (!node)
		return;
	if ((p = state_next(s, NULL, device, ROLE_PHONE))) {
		p->phase = PHASE_IN_SERVICE;
		p->at = node;
	}
	p = add_station(s, state_program_add(s, node, SDL_APP_CALLMANAGER, NULL),
			(struct sdl_pid){ 0 }, device);
	changed(s, p, PHASE_STARTING);
}

void state_replace(struct cluster_state *s, struct cluster_state **answers)
{
	struct calls *calls = s->calls;

	s->calls = NULL; /* what has become of them is not known */
	s->now_ns = (*answers)->now_ns;
	for (struct state_process *p = s->processes, *next; p; p = next) {
		next = p->hh.next;
		if (!state_find(*answers,
				state_program_at(*answers, p->program->node, p->program->app),
				p->key.id))
			end(s, p);
	}
	for (struct state_program *is = (*answers)->programs; is; is = is->next) {
		struct state_program *program = state_program_add(s, is->node, is->app, is->name);
		const struct sim_door old = program->door;

		program->state = is->state;
		program->since_ns = is->since_ns;
		program->fault = is->fault;
		program->code_yellow = is->code_yellow;
		program->door = is->door;
		is->door = old;
	}
	STATE_EACH (is, *answers, NULL, ROLE_ANY) {
		struct state_program *program = state_program_add(
			s, is->program->node, is->program->app, is->program->name);
		struct state_process *p = state_find(s, program, is->key.id);

		if (!follows(s, is->role) || is->role == ROLE_LEG)
			continue;
		p = p ? p : state_add(s, program, is->key.id, is->role, is->label);
		p->pid = is->pid;
		p->phase = is->phase;
		p->at = is->at;
		p->client = is->client;
		p->born_ns = is->born_ns;
		if (is->role == ROLE_TRUNK)
			state_details_of(p)->service = is->details->service;
		changed(s, p, p->phase);
	}
	s->calls = calls;
	if (calls)
		calls_replace(calls, *answers);
	state_destroy(answers);
}

/* ---- reading the logs of a host ---- */

void state_recall(struct cluster_state *s, struct state_program *p)
{
	const struct cluster_state whole = *s;
	struct sdl_record *own =
		!p->recalled && *p->is->record_path ? sdl_record_attach(p->is->record_path) : NULL;
	const struct sdl_record *record = own ? own : p->is->record;
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;

	s->ignored = p->source || p->state == SIM_DOWN ? ~(1U << ROLE_OBSERVER) : 0;
	while (record && !p->recalled && (e = sdl_record_next(record, &cursor)))
		if (e->node == p->node && e->app == p->app && e->time_ns >= p->is->started_ns &&
		    e->kind != SDL_REC_START && e->kind != SDL_REC_END &&
		    (e->kind != SDL_REC_LINK || !s->ignored))
			state_follow(s, e);
	sdl_record_destroy(&own);
	p->recalled = true;
	p->incomplete |= cursor.lost && !p->source && p->state != SIM_DOWN;
	p->source = p->source || p->state == SIM_DOWN ? p->source : SOURCE_LOG;
	s->ignored = whole.ignored;
	s->now_ns = whole.now_ns;
}

void state_recall_silent(struct cluster_state *s)
{
	for (struct state_program *p = s->programs; p; p = p->next)
		if (!p->source && (p->state == SIM_READY || p->state == SIM_FROZEN))
			state_recall(s, p);
}

struct window {
	struct cluster_state *state;
	int64_t from_ns, until_ns;
	state_change *changed;
	bool passed;
};

/* A killed simulated program logs the end of its processes with the time at which it last ran, so the
 * first later entry closes the window. */
static void follow_window(void *arg, const struct sdl_record_entry *e)
{
	struct window *w = arg;

	w->state->changed = e->time_ns > w->from_ns ? w->changed : NULL;
	w->passed |= e->time_ns > w->until_ns;
	if (!w->passed)
		state_follow(w->state, e);
}

struct cluster_state *state_at(struct sim_host *host, int64_t from_ns, int64_t until_ns,
			       state_change *on_change, void *arg)
{
	struct window w = { state_new(host), from_ns, until_ns, on_change, false };
	struct sim_reader *reader = sim_reader_new(host);

	for (struct state_program *p = w.state->programs; p; p = p->next) {
		p->state =
			p->is->incarnation && p->is->started_ns <= until_ns ? SIM_READY : SIM_DOWN;
		p->fault = FAULT_NONE;
		p->source = SOURCE_LOG;
	}
	w.state->changed_arg = arg;
	sim_reader_read(reader, follow_window, &w);
	sim_reader_destroy(&reader);
	w.state->changed = NULL;
	w.state->now_ns = until_ns;
	return w.state;
}
