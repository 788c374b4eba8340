/* Evaluates a prepared check against the present state of the cluster. */
#include "sim/verb/expectation_private.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/srst.h"
#include "common/db/db.h"
#include "sdl/view/text.h"
#include "sim/host/host_private.h"
#include "sim/state/deadline.h"
#include "sim/state/effects.h"
#include "sim/state/explain.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/outside.h"

#define MS_NS INT64_C(1000000)
/* Commands are asynchronous, so what holds at the first look may be from before the last one. */
#define HOLD_NS	  (100 * MS_NS)
#define ANSWER_NS (500 * MS_NS) /* that an application has to answer by itself */
#define POLL_NS	  (500 * MS_NS)

enum { TALK_READY, TALK_DIAL, TALK_RING, TALK_CONNECT, TALK_FLOW };

struct look {
	struct sim_expectation *x;
	struct sim_host *host;
	const struct sim_topology *topology;
	struct cluster_state *phones; /* their own answers */
	struct effects *effects;
	int64_t now_ns, hold_ns;
	struct sim_error *err;
};

/* ---- results ---- */

__attribute__((format(printf, 4, 5))) static int say(struct look *l,
						     enum sim_expectation_verdict verdict,
						     const char *culprit, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	vsnprintf(l->x->seen, sizeof(l->x->seen), format, ap);
	va_end(ap);
	COPY(l->x->culprit, culprit);
	l->x->verdict = verdict;
	return 0;
}

static void go_to(struct look *l, unsigned step)
{
	l->x->step = step;
	l->x->step_ns = l->now_ns;
}

/* Whether the present step has lasted that long. */
static bool has_lasted(struct look *l, int64_t ns)
{
	if (l->now_ns >= l->x->step_ns + ns)
		return true;
	l->x->next_ns = MIN(l->x->next_ns, l->x->step_ns + ns);
	return false;
}

/* What becomes true during the wait counts at once. */
static enum sim_expectation_verdict settle(struct look *l, bool holds)
{
	if (!holds)
		l->x->step = 1;
	return holds && (l->x->step || has_lasted(l, MIN(l->hold_ns, l->x->within_ns)))
		       ? EXPECTATION_MET
		       : EXPECTATION_PENDING;
}

static void press(struct look *l, enum sim_subject subject, const char *name, const char *verb,
		  const char *argument)
{
	l->x->key.verb = sim_verb(subject, verb);
	COPY(l->x->key.subject, name);
	COPY(l->x->key.argument, argument);
}

/* ---- phones ---- */

/* NULL if the phone is not simulated, or does not answer. */
static const struct state_process *phone_of(struct look *l, const char *name)
{
	struct state_program *phones = state_program_at(l->phones, SIM_NODE_PHONES, SDL_APP_PHONES);
	const enum state_role role = sim_host_outside(l->host, name)	    ? ROLE_OUTSIDE_PEER
				     : sim_gateway_named(l->topology, name) ? ROLE_GATEWAY
									    : ROLE_PHONE;

	if (!*name || !phones || phones->state != SIM_READY)
		return NULL;
	if (!state_next(l->phones, NULL, name, role))
		state_look(l->phones, phones, SIM_DOOR_ABOUT, role, name);
	return state_next(l->phones, NULL, name, role);
}

static bool is_simulated(const struct look *l, const char *name)
{
	const struct sim_device *d = sim_topology_device(l->topology, name);

	return sim_host_outside(l->host, name) || sim_gateway_named(l->topology, name) ||
	       (d && sim_device_simulated(d));
}

static const struct state_shown *shown_in(const struct state_process *phone,
					  enum display_state state)
{
	const struct state_shown *s = phone->details->shown;

	while (s && s->state != state)
		s = s->next;
	return s;
}

static const struct state_shown *shown_call(const struct state_process *phone, uint64_t id)
{
	const struct state_shown *s = phone->details->shown;

	while (s && (s->id != id || s->state == DISPLAY_REORDER))
		s = s->next;
	return s;
}

/* A SIP phone plays the tone of a failed call after that call has ended. */
static bool is_free(const struct state_process *phone, bool may_hold)
{
	for (const struct state_shown *s = phone->details->shown; s; s = s->next)
		if ((s->id || s->state == DISPLAY_DIALING) &&
		    !(may_hold && (s->state == DISPLAY_ONHOLD || s->state == DISPLAY_REMOTE)))
			return false;
	return true;
}

static const char *state_of(const struct state_process *phone)
{
	enum display_state last = DISPLAY_IDLE;

	for (const struct state_shown *s = phone->details->shown; s; s = s->next)
		last = s->state == DISPLAY_IDLE ? last : s->state;
	return display_name(last);
}

static int is_silent(struct look *l, const char *name)
{
	return say(l, EXPECTATION_PENDING, name, "%s is not running", label(l->topology, name));
}

uint8_t sim_device_node(struct sim_host *host, const char *device)
{
	const struct cluster_state *s = effects_state(effects_of(host, false));
	const struct state_process *gateway = state_next(s, NULL, device, ROLE_GATEWAY);
	const struct state_process *server = gateway ? NULL : state_server(s, device);

	if (gateway && srst_is_router(gateway->at))
		return gateway->at;
	STATE_EACH (p, s, device, ROLE_TRUNK)
		if (gateway && p->at == gateway->at && p->program->state != SIM_FROZEN)
			server = p;
	return server ? server->at : 0;
}

static int look_state(struct look *l)
{
	const enum display_state wanted = (enum display_state)state_named(l->x->wanted);
	const struct state_process *phone = phone_of(l, l->x->subject);

	if (!phone)
		return is_silent(l, l->x->subject);
	return say(l,
		   settle(l, wanted == DISPLAY_IDLE ? is_free(phone, false)
						    : !!shown_in(phone, wanted)),
		   l->x->subject, "it is %s", state_of(phone));
}

static int look_node(struct look *l)
{
	const uint8_t node = sim_device_node(l->host, l->x->subject);
	const struct effect_service *s = effects_service(l->effects, l->x->subject, NULL);

	l->x->arrived_ns = s ? s->since_ns : 0;
	return say(l, settle(l, node && node == sim_server_number(l->topology, l->x->wanted)),
		   l->x->subject, "it is %s%s", node ? "registered with " : "not registered",
		   node ? state_node_name(l->phones, node).text : "");
}

/* ---- talk ---- */

static bool is_ready(struct look *l, const char *name)
{
	const struct sim_device *d = sim_topology_device(l->topology, name);
	const struct state_process *phone = is_simulated(l, name) ? phone_of(l, name) : NULL;
	const struct effect_service *port =
		d && d->kind != SIM_PHONE ? effects_service(l->effects, name, NULL) : NULL;
	const char *who = label(l->topology, name);

	if (is_simulated(l, name) && !phone)
		is_silent(l, name);
	else if ((d ? phone || (port && !port->closed)
		    : phone && phone->role == ROLE_GATEWAY && phone->phase != PHASE_STANDBY) &&
		 !sim_device_node(l->host, name))
		say(l, EXPECTATION_PENDING, name, "%s is not registered", who);
	else if (phone && d && !is_free(phone, true) && shown_in(phone, DISPLAY_CHANGING))
		say(l, EXPECTATION_PENDING, name, "%s is still ending or changing another call",
		    who);
	else if (phone && d && !is_free(phone, true))
		say(l, EXPECTATION_PENDING, name, "%s is %s in another call", who, state_of(phone));
	else
		return true;
	return false;
}

/* An application of the scenario has nobody else to answer for it. */
static bool answer_port(struct look *l)
{
	STATE_EACH (p, effects_state(l->effects), l->x->other, ROLE_OBSERVER) {
		const struct sim_program *app = p->program->is;

		if (app && state_is_registered(p) && !sim_host_spawned(l->host, app) &&
		    sim_subject_of_kind(sim_host_app_kind(l->host, app)) == SIM_ON_APP) {
			press(l, SIM_ON_APP, short_name(app->name), "answer", l->x->other);
			return true;
		}
	}
	return false;
}

static void answer(struct look *l, const struct state_process *caller,
		   const struct state_process *callee)
{
	const struct sim_expectation *x = l->x;
	const bool arrived = sim_outside_trunk(l->topology, x->subject) ||
			     effects_call(l->effects, x->subject, x->other, false);

	if (!arrived || shown_in(caller, DISPLAY_CONNECTED))
		return;
	if (callee && shown_in(callee, DISPLAY_RINGING) && has_lasted(l, l->hold_ns))
		press(l, SIM_ON_PHONE, x->other, "answer", "");
	else if (callee || !has_lasted(l, ANSWER_NS + l->hold_ns) || !answer_port(l))
		return;
	go_to(l, TALK_CONNECT);
}

static bool hears(const struct state_process *phone, const struct state_shown *call,
		  const struct state_process *other)
{
	/* Only between two simulated phones or gateways is the other side known to send. */
	const bool both =
		other && other->role != ROLE_OUTSIDE_PEER && phone->role != ROLE_OUTSIDE_PEER;

	return call && call->audio >= (both ? DISPLAY_HEARD : DISPLAY_OPEN);
}

static void find_channel(struct look *l, const struct state_process *gateway)
{
	state_look(l->phones, gateway->program, SIM_DOOR_ABOUT, ROLE_CHANNEL, l->x->subject);
	STATE_EACH (p, l->phones, l->x->subject, ROLE_CHANNEL)
		if (p->pid.inst == l->x->ids[0] && p->calls)
			COPY(l->x->channel, p->calls->id);
}

static int look_route(struct look *l)
{
	const struct sim_expectation *x = l->x;
	const struct call_route r =
		call_route(calls_numbered(effects_state(l->effects)->calls, x->call));
	const char *const facts[ROUTE_FACTS] = { r.gateway, r.sent, r.sent_calling };
	bool met = true;

	for (size_t i = 0; i < ROUTE_FACTS; i++)
		met &= !*x->route[i] || (r.gateway && !strcmp(x->route[i], facts[i]));
	if (met)
		return say(l, EXPECTATION_MET, "", "both are connected, and audio flows");
	if (!r.gateway)
		return say(l, EXPECTATION_FAILED, "",
			   "the call did not leave the cluster: %s answered it",
			   r.answered_line ? r.answered_line : "another party");
	/* The explanation of a gateway that was passed over tells why. */
	return say(
		l, EXPECTATION_FAILED,
		strcmp(x->route[ROUTE_GATEWAY], r.gateway) != 0 ? x->route[ROUTE_GATEWAY] : "",
		"the call left%s",
		route_words(r.gateway, r.sent, *x->route[ROUTE_SENT_CALLING] ? r.sent_calling : "")
			.text);
}

static int say_unconnected(struct look *l, const struct state_process *caller,
			   const struct state_process *callee, bool only_audio)
{
	const struct sim_expectation *x = l->x;
	const char *who = label(l->topology, x->subject);
	const char *remark = only_audio ? ", without audio" : "";

	if (callee)
		return say(l, EXPECTATION_PENDING, x->other, "%s is %s and %s is %s%s", who,
			   state_of(caller),
			   *x->answerers ? label(l->topology, x->other) : x->wanted,
			   state_of(callee), remark);
	if (!only_audio)
		remark = shown_in(caller, DISPLAY_RINGBACK)
				 ? "; only a simulated phone with that number is answered for you"
				 : " after dialing";
	return say(l, EXPECTATION_PENDING, *x->other ? x->other : x->subject, "%s is %s%s", who,
		   state_of(caller), remark);
}

static int look_connected(struct look *l, const struct state_process *caller,
			  const struct state_process *callee)
{
	struct sim_expectation *x = l->x;
	const struct state_shown *a = shown_in(caller, DISPLAY_CONNECTED);
	const struct state_shown *b = callee ? shown_in(callee, DISPLAY_CONNECTED) : NULL;
	const bool is_trunk = sim_outside_trunk(l->topology, x->subject);
	const char *who = label(l->topology, x->subject);

	if (!a || (callee && !b) || !hears(caller, a, callee) ||
	    (callee && !hears(callee, b, caller))) {
		x->step = MIN(x->step, TALK_CONNECT);
		return say_unconnected(l, caller, callee, a && (!callee || b));
	}
	if (x->step != TALK_FLOW)
		go_to(l, TALK_FLOW);
	if (!has_lasted(l, l->hold_ns))
		return say(l, EXPECTATION_PENDING, x->subject, "the audio has only just started");
	x->call = is_trunk ? effects_call(l->effects, x->other, NULL, true)
			   : effects_call(l->effects, x->subject, callee ? x->other : NULL, true);
	x->ids[0] = a->id;
	x->ids[1] = b ? b->id : 0;
	if (caller->role == ROLE_GATEWAY)
		find_channel(l, caller);
	/* The application may still be consulting that phone. */
	if (!x->call && *x->answerers)
		return say(l, EXPECTATION_PENDING, x->other, "%s has not been connected with %s",
			   who, label(l->topology, x->other));
	if (!x->call)
		return say(l, EXPECTATION_FAILED, x->subject,
			   "%s is connected to another party, or a fault has stopped its audio",
			   who);
	return look_route(l);
}

/* A gateway has many calls. Hides all but the newest one from `least` to `most`, or else its tone. */
static void show_only(const struct state_process *p, uint64_t least, uint64_t most)
{
	bool found = false;

	for (struct state_shown *s = p && p->role == ROLE_GATEWAY ? p->details->shown : NULL; s;
	     s = s->next) {
		const bool wanted = s->id && !found && s->id >= least && s->id <= most;

		if (s->id && !wanted)
			s->state = DISPLAY_IDLE;
		found |= wanted;
	}
}

/* Only the call itself tells which gateway a number leads to. */
static const struct state_process *callee_of(struct look *l)
{
	struct sim_expectation *x = l->x;
	uint64_t id = 0;

	if (x->step > TALK_DIAL && !sim_topology_device(l->topology, x->other)) {
		const char *gateway = effects_gateway(l->effects, x->subject, &id);

		COPY(x->other, gateway ? gateway : "");
	}
	if (!is_simulated(l, x->other))
		return NULL;
	show_only(phone_of(l, x->other), id, id);
	return phone_of(l, x->other);
}

/* Whether that phone has got the call, which it then answers if nobody else has. */
static bool takes_call(struct look *l, const char *name)
{
	const struct state_process *phone = phone_of(l, name);

	if (phone && shown_in(phone, DISPLAY_RINGING))
		press(l, SIM_ON_PHONE, name, "answer", "");
	else if (!phone || !shown_in(phone, DISPLAY_CONNECTED) ||
		 !effects_call(l->effects, l->x->subject, name, false))
		return false;
	COPY(l->x->other, name);
	go_to(l, TALK_CONNECT);
	return true;
}

static int look_behind_queue(struct look *l, const struct state_process *caller)
{
	struct sim_expectation *x = l->x;
	const char *who = label(l->topology, x->subject);
	char names[sizeof(x->answerers)];

	x->next_ns = MIN(x->next_ns, l->now_ns + POLL_NS);
	if (*x->keys && !shown_in(caller, DISPLAY_CONNECTED)) {
		go_to(l, TALK_RING);
	} else if (*x->keys && has_lasted(l, ANSWER_NS)) {
		press(l, SIM_ON_PHONE, x->subject, "dial", x->keys);
		*x->keys = '\0';
		return say(l, EXPECTATION_PENDING, x->subject, "%s has just pressed its keys", who);
	}
	COPY(names, x->answerers);
	for (char *rest = names, *name; (name = strtok_r(rest, ",", &rest));)
		if (takes_call(l, name))
			break;
	return say(l, EXPECTATION_PENDING, x->subject, "%s is %s, and no such phone has answered",
		   who, state_of(caller));
}

static int look_dialing(struct look *l, const struct state_process *caller)
{
	struct sim_expectation *x = l->x;

	if (!is_ready(l, x->subject) || (*x->other && !is_ready(l, x->other))) {
		x->step = TALK_READY;
		return 0;
	}
	if (x->step == TALK_READY)
		go_to(l, TALK_DIAL);
	if (has_lasted(l, l->hold_ns)) {
		for (const struct state_shown *s = caller->details->shown; s; s = s->next)
			x->ids[0] = MAX(x->ids[0], s->id);
		press(l, SIM_ON_PHONE, x->subject, "call", x->wanted);
		x->key.line = *x->line ? x->line : NULL;
		go_to(l, TALK_RING);
		has_lasted(l, l->hold_ns);
	}
	return say(l, EXPECTATION_PENDING, x->subject, "there was no time to dial");
}

static int look_talk(struct look *l)
{
	struct sim_expectation *x = l->x;
	const struct state_process *caller = phone_of(l, x->subject);
	const struct state_process *callee = callee_of(l);
	const char *who = label(l->topology, x->subject);

	if (x->step <= TALK_DIAL)
		return look_dialing(l, caller);
	if (!caller)
		return is_silent(l, x->subject);
	show_only(caller, x->ids[0] + 1, UINT64_MAX);
	if ((shown_in(caller, DISPLAY_BUSY) || shown_in(caller, DISPLAY_REORDER)) &&
	    has_lasted(l, l->hold_ns))
		return say(l, EXPECTATION_FAILED, *x->other ? x->other : x->subject,
			   "%s hears %s tone", who,
			   shown_in(caller, DISPLAY_BUSY) ? "busy" : "reorder");
	if (x->step == TALK_RING && *x->answerers)
		return look_behind_queue(l, caller);
	if (x->step == TALK_RING)
		answer(l, caller, callee);
	return look_connected(l, caller, callee);
}

/* ---- the fate of a call ---- */

struct ends {
	const char *lost, *silent,
		*mute; /* the phone that has lost the call, does not run, has no audio */
	bool kept;     /* a phone still has the call */
};

static struct ends look_ends(struct look *l)
{
	const char *const names[2] = { l->x->subject, l->x->other };
	const struct state_process *phones[2] = { phone_of(l, names[0]),
						  l->x->ids[1] ? phone_of(l, names[1]) : NULL };
	struct ends ends = { 0 };
	bool held = false;

	for (int i = 0; i < 2 && l->x->ids[i]; i++) {
		const struct state_shown *call =
			phones[i] ? shown_call(phones[i], l->x->ids[i]) : NULL;

		if (!phones[i])
			ends.silent = names[i];
		else if (!call)
			ends.lost = names[i];
		else if (!hears(phones[i], call, phones[!i]))
			ends.mute = names[i];
		ends.kept |= call != NULL;
		held |= call && call->state == DISPLAY_ONHOLD;
	}
	ends.mute = held ? NULL : ends.mute;
	return ends;
}

static int look_preserved(struct look *l, const struct effect_fate *fate, const struct ends *ends)
{
	const struct sim_expectation *x = l->x;
	const char *who = ends->lost ? ends->lost : x->subject;

	/* The explanation is better once a phone knows. */
	if (fate->outcome == FATE_DROPPED)
		return say(l, ends->lost ? EXPECTATION_FAILED : EXPECTATION_PENDING, who,
			   "it was dropped after '%s'", fate->fault);
	if (ends->lost || fate->outcome == FATE_ENDED)
		return say(l, EXPECTATION_FAILED, who,
			   "it has ended: a party has hung up or left it");
	if (!has_lasted(l, x->within_ns))
		return say(l, EXPECTATION_PENDING, x->subject, "it goes on");
	if (!fate->fault)
		return say(l, EXPECTATION_FAILED, x->subject,
			   "no fault has touched the call, so nothing was tested; it uses %s",
			   fate->uses);
	if (fate->unnoticed)
		return say(l, EXPECTATION_PENDING, x->subject,
			   "its parties have not detected '%s' yet, so nothing was tested; watch "
			   "it for longer",
			   fate->fault);
	if (ends->silent)
		return is_silent(l, ends->silent);
	if (ends->mute)
		return say(l, EXPECTATION_PENDING, ends->mute, "%s has no audio",
			   label(l->topology, ends->mute));
	return say(l, EXPECTATION_MET, "", "it has outlasted '%s'", fate->fault);
}

static int look_dropped(struct look *l, const struct effect_fate *fate, const struct ends *ends)
{
	const char *who = l->x->subject;

	if (fate->outcome == FATE_ENDED)
		return say(l, EXPECTATION_FAILED, who, "%s",
			   fate->fault ? "a party has hung up or left it"
				       : "it ended before any fault touched it");
	if (fate->outcome == FATE_DROPPED && !ends->kept)
		return say(l, EXPECTATION_MET, "", "it was dropped after '%s'", fate->fault);
	if (!fate->fault)
		return say(l, EXPECTATION_PENDING, who,
			   "no fault has touched the call, which uses %s", fate->uses);
	return say(l, EXPECTATION_PENDING, who, "%s after '%s'",
		   ends->lost ? "one phone still has it" : "it goes on", fate->fault);
}

static int look_fate(struct look *l)
{
	const struct ends ends = look_ends(l);
	struct effect_fate fate;

	/* Asking the phones has taken time. */
	if (!effects_fate(effects_of(l->host, false), l->x->call, &fate))
		return sim_fail(l->err, SIM_USAGE,
				"%s: this cluster has no such call; make one with talk",
				sim_expected_name(l->x->kind));
	if (fate.outcome == FATE_NOT_KNOWN)
		return sim_fail(
			l->err, SIM_UNKNOWN,
			"%s: event log entries of the call were overwritten before they were read",
			sim_expected_name(l->x->kind));
	return (l->x->kind == EXPECT_PRESERVED ? look_preserved : look_dropped)(l, &fate, &ends);
}

/* ---- failover ---- */

static int look_failover(struct look *l)
{
	const struct sim_expectation *x = l->x;
	const char *app = short_name(x->other);
	char program[SIM_NAME_SIZE + 8];
	struct effect_service *s;

	sim_app_full_name(app, program, sizeof(program));
	if (!sim_host_program(l->host, program) && !effects_service(l->effects, NULL, app))
		return sim_fail(l->err, SIM_USAGE,
				"expect_failover: there is no application or logged-in user '%s'",
				app);
	s = effects_service(l->effects, x->subject,
			    sim_host_program(l->host, program) ? program : app);
	if (!s || (s->closed && !s->at))
		return say(
			l, EXPECTATION_PENDING, app,
			"%s does not have the device open; it must be in service before the fault",
			app);
	if (!s->at)
		return say(l, EXPECTATION_PENDING, x->subject, "it is out of service");
	if (s->late)
		return say(l, EXPECTATION_PENDING, x->subject,
			   "it first came into service, at %s, after the fault; wait for it before "
			   "the fault",
			   state_node_name(l->phones, s->at).text);
	if (s->returns == s->claimed)
		return say(l, EXPECTATION_PENDING, x->subject, "it has stayed in service at %s%s",
			   state_node_name(l->phones, s->at).text,
			   s->claimed ? " since the last expect_failover" : "");
	if (s->at != sim_server_number(l->topology, x->wanted))
		return say(l, EXPECTATION_PENDING, x->subject,
			   "it is back in service at the CallManager on %s",
			   state_node_name(l->phones, s->at).text);
	if (s->at != sim_device_node(l->host, x->subject))
		return say(l, EXPECTATION_PENDING, x->subject, "%s no longer has it registered",
			   x->wanted);
	s->claimed = s->returns;
	l->x->arrived_ns = s->since_ns;
	return say(l, EXPECTATION_MET, "", "it went out of service, and came back at %s",
		   x->wanted);
}

/* Nothing tells when an application has opened its last device, so the state must last a while. */
static int look_ready(struct look *l)
{
	const char *app = l->x->subject;
	const struct sim_program *program;
	const struct effect_service *provider;
	const char *missing = NULL;
	char name[SIM_NAME_SIZE + 8];

	sim_app_full_name(app, name, sizeof(name));
	program = sim_host_program(l->host, name);
	provider = effects_service(l->effects, NULL, name);
	if (!program)
		return sim_fail(l->err, SIM_USAGE, "wait_for_apps: there is no application '%s'",
				app);
	STATE_EACH (p, effects_state(l->effects), NULL, ROLE_OBSERVER) {
		const struct sim_device *d = p->program->is == program && p->phase == PHASE_OUT
						     ? sim_topology_device(l->topology, p->label)
						     : NULL;

		missing = d && d->kind != SIM_PHONE ? d->name : missing;
	}
	if (program->state != SIM_READY || !provider || !provider->at)
		missing = "its provider";
	if (missing) {
		l->x->step = 0;
		return say(l, EXPECTATION_PENDING, app, "%s is not in service", missing);
	}
	if (!l->x->step)
		go_to(l, 1);
	if (!has_lasted(l, ANSWER_NS))
		return say(l, EXPECTATION_PENDING, app,
			   "it has not been in service for half a second");
	return say(l, EXPECTATION_MET, "", "it is in service");
}

/* Extends the result if the device cannot register with the wanted node. */
static void say_not_in_group(const struct look *l)
{
	const int node = sim_topology_node(l->topology, l->x->wanted);
	const size_t used = strlen(l->x->seen);
	struct sdl_text text = sdl_text_in(l->x->seen + used, sizeof(l->x->seen) - used);
	struct db_device d;
	bool member = false;

	if (node <= 0 || !state_configured(sim_host_options(l->host)->db, l->x->subject, &d))
		return;
	for (int i = 0; i < (int)d.group.n_members; i++)
		member |= (int)d.group.members[i] == node;
	if (!member) {
		sdl_text_put(&text, "; %s is not in its CallManager group (", l->x->wanted);
		for (int i = 0; i < (int)d.group.n_members; i++)
			sdl_text_put(&text, "%s%s", i ? ", " : "",
				     state_node_name(effects_state(l->effects),
						     (uint8_t)d.group.members[i])
					     .text);
		sdl_text_put(&text, "%s)", d.group.n_members ? "" : "empty");
	}
	db_device_free(&d);
}

bool sim_expectation_checked(const struct sim_expectation *x, struct sim_checked *checked)
{
	if (x->kind == EXPECT_SERVED) {
		*checked =
			(struct sim_checked){ .traffic = (unsigned)strtoul(x->subject, nullptr, 10),
					      .traffic_caller = x->caller };
		return true;
	}
	*checked = (struct sim_checked){ .call = x->call,
					 .caller = x->kind == EXPECT_STATE ? NULL : x->subject,
					 .since_ns = x->kind == EXPECT_TALK ? x->began_ns : 0 };
	return x->kind != EXPECT_NODE && x->kind != EXPECT_FAILOVER && x->kind != EXPECT_READY &&
	       (x->kind != EXPECT_TALK || x->step > TALK_DIAL);
}

static bool asks_phones(const struct sim_expectation *x)
{
	return x->kind != EXPECT_NODE && x->kind != EXPECT_FAILOVER && x->kind != EXPECT_READY;
}

/* The event log has all that the other checks depend on. It lacks some changes of a phone's display and
 * audio, which follow a key press closely, so those looks become rarer while nothing is pressed. */
static int64_t next_look_ns(const struct sim_expectation *x, int64_t now_ns)
{
	if (!asks_phones(x))
		return INT64_MAX;
	return now_ns + MAX(POLL_NS, (now_ns - x->step_ns) / 8);
}

bool sim_expectation_has_news(const struct sim_expectation *x, struct sim_host *host)
{
	struct effects *effects = effects_known(host);

	effects_update(effects);
	return effects_changes(effects) != x->changes;
}

static void extend_deadline(struct sim_expectation *x, struct sim_host *host)
{
	const char *const parties[] = { x->subject, x->other };
	unsigned needs = SIM_DEADLINE_CALL;

	if (x->kind == EXPECT_NODE)
		needs = 0;
	else if (x->kind == EXPECT_FAILOVER || x->kind == EXPECT_READY)
		needs = SIM_DEADLINE_PROVIDER;
	for (size_t i = 0; i < 2; i++) {
		const int64_t default_ns = sim_deadline_of(host, parties[i], needs);

		x->within_ns = MAX(x->within_ns, default_ns);
	}
}

int sim_expectation_look(struct sim_expectation *x, struct sim_host *host, int64_t slack_ns,
			 struct sim_error *err)
{
	static int (*const looks[EXPECTED_KINDS])(struct look *) = {
		look_state, look_node, look_talk, look_fate, look_fate, look_failover, look_ready
	};
	struct look l = { .x = x, .host = host, .err = err, .hold_ns = HOLD_NS };
	int result;

	if (x->kind == EXPECT_SERVED)
		return sim_expectation_look_served(x, host, slack_ns, err);
	l.effects = effects_of(host, false);
	l.topology = sim_host_options(host)->topology;
	l.now_ns = sim_host_now(host);
	if (!x->began_ns)
		x->began_ns = x->step_ns = l.now_ns;
	x->key.verb = NULL;
	x->changes = effects_changes(l.effects);
	x->next_ns = next_look_ns(x, l.now_ns);
	if (asks_phones(x) && !is_simulated(&l, x->subject))
		return sim_fail(err, SIM_USAGE,
				"%s: %s is outside the cluster; simulate it with start-outside or "
				"c:outside",
				sim_expected_name(x->kind), label(l.topology, x->subject));
	l.phones = state_new(host);
	result = looks[x->kind](&l);
	state_destroy(&l.phones);
	if (x->verdict != EXPECTATION_PENDING)
		return result;
	if (x->untimed && l.now_ns >= x->began_ns + x->within_ns)
		extend_deadline(x, host);
	if (l.now_ns >= x->began_ns + x->within_ns + slack_ns)
		x->verdict = EXPECTATION_TIMEOUT;
	if (x->verdict == EXPECTATION_TIMEOUT &&
	    (x->kind == EXPECT_NODE || x->kind == EXPECT_FAILOVER))
		say_not_in_group(&l);
	x->next_ns = MIN(x->next_ns, x->began_ns + x->within_ns + slack_ns);
	return result;
}
