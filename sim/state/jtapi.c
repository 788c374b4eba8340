#include "sim/state/jtapi.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/cause.h"
#include "common/msg/signal.h"

#define NUMBER_SIZE 52
#define DEVICE_SIZE 130

/* How far a connection has come. The caller's is initiated and dialing where the callee's is offered
 * and alerting. */
enum connection {
	CONN_NONE,
	CONN_CREATED,
	CONN_INITIATED,
	CONN_OFFERED = CONN_INITIATED,
	CONN_DIALING,
	CONN_ALERTING = CONN_DIALING,
	CONN_ESTABLISHED,
	CONN_DISCONNECTED,
};

enum terminal_connection {
	TERM_NONE,
	TERM_RINGING,
	TERM_TALKING,
	TERM_HELD,
	TERM_PASSIVE,
	TERM_DROPPED
};

struct terminal {
	struct terminal *prev, *next;
	struct party *party;
	char device[DEVICE_SIZE];
	uint64_t leg; /* the CTI call */
	uint64_t line;
	char called[NUMBER_SIZE]; /* as last reported for an outgoing leg */
	bool remote;
	bool outgoing;
	enum terminal_connection state;
};

struct party {
	struct party *prev, *next;
	char number[NUMBER_SIZE];
	bool caller;
	enum connection connection;
};

struct call {
	struct call *prev, *next;
	uint8_t app;
	uint64_t gci;
	struct party *parties;
	struct terminal *terminals;
};

/* DeviceClose has only the handle. */
struct device_name {
	struct device_name *next;
	uint64_t handle;
	uint8_t app;
	char name[];
};

struct sim_jtapi {
	struct call *calls;
	struct device_name *devices; /* newest first */
	/* while something is told */
	sim_jtapi_tell *tell;
	void *arg;
	uint32_t cause;
};

struct sim_jtapi *sim_jtapi_new(void)
{
	return checked_calloc(1, sizeof(struct sim_jtapi));
}

static void remove_call(struct sim_jtapi *j, struct call *call)
{
	struct party *p, *next;
	struct terminal *t, *next_terminal;

	DL_FOREACH_SAFE (call->terminals, t, next_terminal)
		free(t);
	DL_FOREACH_SAFE (call->parties, p, next)
		free(p);
	DL_DELETE(j->calls, call);
	free(call);
}

void sim_jtapi_destroy(struct sim_jtapi **jtapi)
{
	while ((*jtapi)->calls)
		remove_call(*jtapi, (*jtapi)->calls);
	while ((*jtapi)->devices) {
		struct device_name *d = (*jtapi)->devices;

		(*jtapi)->devices = d->next;
		free(d);
	}
	free(*jtapi);
	*jtapi = NULL;
}

void sim_jtapi_forget(struct sim_jtapi *jtapi, uint8_t app)
{
	struct call *call, *next;

	DL_FOREACH_SAFE (jtapi->calls, call, next)
		if (call->app == app)
			remove_call(jtapi, call);
}

/* ---- telling ------------------------------------------------------------------------- */

static void tell(struct sim_jtapi *j, const struct call *call, const struct party *p,
		 uint16_t signal, struct terminal *t)
{
	JtapiEvent e = JTAPI_EVENT__INIT;

	e.has_global_call_handle = true;
	e.global_call_handle = call->gci;
	e.address = p ? (char *)(uintptr_t)p->number : NULL;
	e.terminal = t ? t->device : NULL;
	e.has_cause = true;
	e.cause = j->cause;
	j->tell(j->arg, signal, &e);
}

/* What reaching a state of a connection is told as. */
static const struct {
	uint16_t events[2];
} caller_says[] = {
	[CONN_CREATED] = { { SIG_JtapiConnCreatedEv } },
	[CONN_INITIATED] = { { SIG_JtapiConnConnectedEv, SIG_JtapiCallCtlConnInitiatedEv } },
	[CONN_DIALING] = { { SIG_JtapiCallCtlConnDialingEv } },
	[CONN_ESTABLISHED] = { { SIG_JtapiCallCtlConnEstablishedEv } },
	[CONN_DISCONNECTED] = { { SIG_JtapiConnDisconnectedEv,
				  SIG_JtapiCallCtlConnDisconnectedEv } },
}, callee_says[] = {
	[CONN_CREATED] = { { SIG_JtapiConnCreatedEv } },
	[CONN_OFFERED] = { { SIG_JtapiConnInProgressEv, SIG_JtapiCallCtlConnOfferedEv } },
	[CONN_ALERTING] = { { SIG_JtapiConnAlertingEv, SIG_JtapiCallCtlConnAlertingEv } },
	[CONN_ESTABLISHED] = { { SIG_JtapiConnConnectedEv, SIG_JtapiCallCtlConnEstablishedEv } },
	[CONN_DISCONNECTED] = { { SIG_JtapiConnDisconnectedEv,
				  SIG_JtapiCallCtlConnDisconnectedEv } },
};

static void say(struct sim_jtapi *j, const struct call *call, const struct party *p,
		const uint16_t events[2])
{
	for (int i = 0; i < 2; i++)
		if (events[i])
			tell(j, call, p, events[i], NULL);
}

/* States that were skipped are not told, but that it was created, and that a caller whom nobody
 * watched is connected. */
static void connect_to(struct sim_jtapi *j, const struct call *call, struct party *p,
		       enum connection to)
{
	if (to <= p->connection)
		return;
	if (p->connection == CONN_NONE)
		say(j, call, p, callee_says[CONN_CREATED].events);
	if (p->caller && to == CONN_ESTABLISHED && p->connection < CONN_INITIATED)
		tell(j, call, p, SIG_JtapiConnConnectedEv, NULL);
	if (to > CONN_CREATED)
		say(j, call, p, (p->caller ? caller_says : callee_says)[to].events);
	p->connection = to;
}

static void terminal_to(struct sim_jtapi *j, const struct call *call, struct terminal *t,
			enum terminal_connection to)
{
	static const struct {
		uint16_t core, call_control;
	} says[] = {
		[TERM_RINGING] = { SIG_JtapiTermConnRingingEv, SIG_JtapiCallCtlTermConnRingingEv },
		[TERM_TALKING] = { SIG_JtapiTermConnActiveEv, SIG_JtapiCallCtlTermConnTalkingEv },
		[TERM_HELD] = { SIG_JtapiTermConnActiveEv, SIG_JtapiCallCtlTermConnHeldEv },
		[TERM_PASSIVE] = { SIG_JtapiTermConnPassiveEv, SIG_JtapiCallCtlTermConnBridgedEv },
		[TERM_DROPPED] = { SIG_JtapiTermConnDroppedEv, SIG_JtapiCallCtlTermConnDroppedEv },
	};

	if (to == TERM_TALKING && t->remote)
		to = TERM_PASSIVE;
	if (to == t->state)
		return;
	if (t->state == TERM_NONE)
		tell(j, call, t->party, SIG_JtapiTermConnCreatedEv, t);
	if (says[to].core != says[t->state].core)
		tell(j, call, t->party, says[to].core, t);
	tell(j, call, t->party, says[to].call_control, t);
	t->state = to;
}

/* ---- calls and parties --------------------------------------------------------------- */

static struct call *call_of(struct sim_jtapi *j, uint8_t app, uint64_t gci)
{
	struct call *call;

	DL_FOREACH(j->calls, call)
	if (call->app == app && call->gci == gci)
		return call;
	call = checked_calloc(1, sizeof(*call));
	call->app = app;
	call->gci = gci;
	DL_APPEND(j->calls, call);
	tell(j, call, NULL, SIG_JtapiCallActiveEv, NULL);
	return call;
}

static struct party *add_party(struct call *call, const char *number, bool caller)
{
	struct party *p = checked_calloc(1, sizeof(*p));

	snprintf(p->number, sizeof(p->number), "%s", number);
	p->caller = caller;
	DL_APPEND(call->parties, p);
	return p;
}

static bool is_observed(const struct call *call, const struct party *p)
{
	const struct terminal *t;

	LL_SEARCH_SCALAR(call->terminals, t, party, p);
	return t != NULL;
}

/* NULL while the number is not known. */
static struct party *far_party(struct call *call, const char *number, bool caller)
{
	if (!number || !*number)
		return NULL;
	for (struct party *p = call->parties; p; p = p->next)
		if (!strcmp(p->number, number))
			return p;
	return add_party(call, number, caller);
}

/* The devices of a shared line have one party, but a line that calls itself has two. */
static struct party *own_party(struct call *call, const CallEvent *m)
{
	for (const struct terminal *t = call->terminals; t; t = t->next)
		if (!strcmp(t->party->number, m->dn) && t->outgoing == (bool)m->outgoing)
			return t->party;
	for (struct party *p = call->parties; p; p = p->next)
		if (!strcmp(p->number, m->dn) && p->connection != CONN_DISCONNECTED &&
		    !is_observed(call, p))
			return p;
	return add_party(call, m->dn, m->outgoing);
}

static struct terminal *own_terminal(struct call *call, const CallEvent *m)
{
	struct terminal *t;

	LL_SEARCH_SCALAR(call->terminals, t, leg, m->call_handle);
	if (!t) {
		t = checked_calloc(1, sizeof(*t));
		t->party = own_party(call, m);
		t->leg = m->call_handle;
		t->line = m->line_handle;
		t->outgoing = m->outgoing;
		snprintf(t->device, sizeof(t->device), "%s", m->device);
		DL_APPEND(call->terminals, t);
	}
	t->remote = m->remote;
	return t;
}

/* Observation of a call ends with its last terminal; a snapshot would begin it again. */
static void end_observation(struct sim_jtapi *j, struct call *call)
{
	tell(j, call, NULL, SIG_JtapiCallObservationEndedEv, NULL);
	remove_call(j, call);
}

static void drop_terminal(struct sim_jtapi *j, struct call *call, struct terminal *t)
{
	terminal_to(j, call, t, TERM_DROPPED);
	DL_DELETE(call->terminals, t);
	if (!is_observed(call, t->party))
		connect_to(j, call, t->party, CONN_DISCONNECTED);
	free(t);
	if (call->terminals)
		return;
	for (struct party *p = call->parties; p; p = p->next)
		connect_to(j, call, p, CONN_DISCONNECTED);
	tell(j, call, NULL, SIG_JtapiCallInvalidEv, NULL);
	end_observation(j, call);
}

/* The leg has ended (now is NULL), or a transfer or conference has moved it to that call. */
static void leave_other_call(struct sim_jtapi *j, uint8_t app, const struct call *now, uint64_t leg)
{
	struct call *call, *next;
	struct terminal *t;

	DL_FOREACH_SAFE (j->calls, call, next) {
		LL_SEARCH_SCALAR(call->terminals, t, leg, leg);
		if (t && call != now && call->app == app)
			drop_terminal(j, call, t);
	}
}

/* ---- CTI events ---------------------------------------------------------------------- */

static bool is_answered(const CallEvent *m)
{
	return m->state == CTI_CALL_STATE__CONNECTED || m->state == CTI_CALL_STATE__ONHOLD;
}

/* The call was answered under another number, as that of a hunt pilot is by a member. */
static void drop_former_callee(struct sim_jtapi *j, struct call *call, const char *number)
{
	struct party *p, *next;

	DL_FOREACH_SAFE (call->parties, p, next) {
		if (strcmp(p->number, number) != 0 || p->caller ||
		    p->connection >= CONN_ESTABLISHED || is_observed(call, p))
			continue;
		connect_to(j, call, p, CONN_DISCONNECTED);
		DL_DELETE(call->parties, p);
		free(p);
	}
}

static void of_caller(struct sim_jtapi *j, struct call *call, const CallEvent *m)
{
	struct terminal *t = own_terminal(call, m);
	struct party *own = t->party;
	struct party *other;

	connect_to(j, call, own, CONN_INITIATED);
	if (t->state == TERM_NONE && !(m->remote && m->state == CTI_CALL_STATE__ONHOLD))
		terminal_to(j, call, t, TERM_TALKING);
	if (m->state == CTI_CALL_STATE__DIALTONE)
		return;
	if (m->state == CTI_CALL_STATE__DIALING) {
		connect_to(j, call, own, CONN_DIALING);
		return;
	}
	connect_to(j, call, own, CONN_ESTABLISHED);
	other = far_party(call, m->called, false);
	if (!other)
		return;
	connect_to(j, call, other, CONN_OFFERED);
	if (is_answered(m) && strcmp(t->called, other->number) != 0)
		drop_former_callee(j, call, t->called);
	memcpy(t->called, other->number, sizeof(t->called));
	if (m->state == CTI_CALL_STATE__RINGBACK)
		connect_to(j, call, other, CONN_ALERTING);
	else if (is_answered(m))
		connect_to(j, call, other, CONN_ESTABLISHED);
}

static void of_callee(struct sim_jtapi *j, struct call *call, const CallEvent *m)
{
	struct party *other = far_party(call, m->calling, true);
	struct terminal *t = own_terminal(call, m);

	if (other && other->connection < CONN_INITIATED)
		connect_to(j, call, other, CONN_ESTABLISHED);
	connect_to(j, call, t->party, CONN_OFFERED);
	if (m->state == CTI_CALL_STATE__ACCEPTED) {
		connect_to(j, call, t->party, CONN_ALERTING);
		terminal_to(j, call, t, TERM_RINGING);
	} else if (is_answered(m)) {
		connect_to(j, call, t->party, CONN_ESTABLISHED);
	}
}

static void on_call(struct sim_jtapi *j, uint8_t app, uint16_t signal, const CallEvent *m)
{
	struct call *call;
	bool over = m->state == CTI_CALL_STATE__DISCONNECTED || m->state == CTI_CALL_STATE__IDLE ||
		    signal == SIG_CallClosed;

	j->cause = m->cause;
	if (over) {
		if (!m->taken)
			leave_other_call(j, app, NULL, m->call_handle);
		return;
	}
	call = call_of(j, app, m->global_call_handle);
	leave_other_call(j, app, call, m->call_handle);
	if (m->outgoing)
		of_caller(j, call, m);
	else
		of_callee(j, call, m);
	if (m->state == CTI_CALL_STATE__ONHOLD)
		terminal_to(j, call, own_terminal(call, m), TERM_HELD);
	else if (m->state == CTI_CALL_STATE__CONNECTED)
		terminal_to(j, call, own_terminal(call, m), TERM_TALKING);
}

/* One leg, or else the remote calls of a line, of a device or of the whole provider. */
struct unobserved {
	uint64_t leg, line;
	const char *device;
	uint32_t cause;
};

static bool is_among(const struct terminal *t, const struct unobserved *u)
{
	if (u->leg)
		return t->leg == u->leg;
	return t->remote && (!u->line || t->line == u->line) &&
	       (!u->device || !strcmp(t->device, u->device));
}

static void stop_observing(struct sim_jtapi *j, uint8_t app, struct unobserved u)
{
	struct call *call, *next;
	struct terminal *t, *next_terminal;

	j->cause = u.cause;
	DL_FOREACH_SAFE (j->calls, call, next) {
		if (call->app != app)
			continue;
		DL_FOREACH_SAFE (call->terminals, t, next_terminal) {
			if (is_among(t, &u)) {
				DL_DELETE(call->terminals, t);
				free(t);
			}
		}
		if (!call->terminals)
			end_observation(j, call);
	}
}

static void note_device(struct sim_jtapi *j, uint8_t app, const DeviceEvent *m)
{
	size_t size = strlen(m->device) + 1;
	struct device_name *d = checked_calloc(1, sizeof(*d) + size);

	d->handle = m->device_handle;
	d->app = app;
	memcpy(d->name, m->device, size);
	LL_PREPEND(j->devices, d);
}

static const char *device_name(const struct sim_jtapi *j, uint8_t app, uint64_t handle)
{
	for (const struct device_name *d = j->devices; d; d = d->next)
		if (d->app == app && d->handle == handle)
			return d->name;
	return "";
}

/* A remote call that is no longer reported must not keep the connection of its line alive. */
static void check_observation(struct sim_jtapi *j, uint8_t app, uint16_t signal, const void *msg)
{
	struct unobserved u = { 0 };

	if (signal == SIG_CallObservationEnded)
		u.leg = ((const CallObservationEnded *)msg)->call_handle;
	else if (signal == SIG_LineOutOfService || signal == SIG_LineClosed)
		u.line = ((const LineEvent *)msg)->line_handle;
	else if (signal == SIG_LineClose)
		u.line = ((const LineRequest *)msg)->line_handle;
	else if (signal == SIG_DeviceClose)
		u.device = device_name(j, app, ((const DeviceRequest *)msg)->device_handle);
	else if (signal != SIG_ProviderClosed)
		return;
	/* After any other failure, calls end before their line goes out of service. */
	if (signal == SIG_CallObservationEnded || signal == SIG_LineOutOfService)
		u.cause = CAUSE_CALL_CTIMANAGER_FAILURE;
	stop_observing(j, app, u);
}

void sim_jtapi_look(struct sim_jtapi *jtapi, uint8_t app, uint16_t signal,
		    const ProtobufCMessage *msg, sim_jtapi_tell *tell_it, void *arg)
{
	jtapi->tell = tell_it;
	jtapi->arg = arg;
	if (signal == SIG_DeviceInService)
		note_device(jtapi, app, (const DeviceEvent *)msg);
	if (jtapi->calls)
		check_observation(jtapi, app, signal, msg);
	if (sim_jtapi_provider(signal, msg, tell_it, arg))
		return;
	if (msg->descriptor == &call_event__descriptor && signal != SIG_CallPartyInfoChanged)
		on_call(jtapi, app, signal, (const CallEvent *)msg);
}
