/* Outside peers as the event log shows them: preserved audio, and what is left at the end. */
#include "sim/verify/invariants/watch_outside.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "callmanager/base/process.h"
#include "callmanager/wire/wire.h"
#include "sdl/view/fields.h"
#include "sim/host/outside.h"
#include "sim/phone/phone.h"
#include "sim/verify/invariants/watch_private.h"

/* By then, the effects of an action have reached the audio. */
#define QUIET_NS INT64_C(1000000000)

void watch_outside_free(struct watch_outside *o)
{
	free(o->transactions);
	free(o->suspects);
}

void watch_outside_gone(struct watch_outside *o, uint8_t node, uint16_t app)
{
	for (size_t i = o->transactions_n; i-- > 0;)
		if (o->transactions[i].pid.node == node && o->transactions[i].pid.app == app)
			o->transactions[i] = o->transactions[--o->transactions_n];
	if (app == SDL_APP_CALLMANAGER) {
		o->legs.newest[node] = 0;
		for (size_t i = 0; i < o->listeners_n; i++)
			o->listeners[i].forgotten.newest[node] = 0;
	}
	if (app != SDL_APP_PHONES)
		return;
	o->vanished = o->vanished || o->listeners_n;
	o->listeners_n = 0;
}

static void transaction_entry(struct watch_outside *o, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_CREATED) {
		o->transactions =
			watch_more(o->transactions, o->transactions_n, sizeof(*o->transactions));
		o->transactions[o->transactions_n++] =
			(struct outside_transaction){ e->to, e->time_ns };
	}
	for (size_t i = 0; e->kind == SDL_REC_STOPPED && i < o->transactions_n; i++)
		if (sdl_pid_equal(o->transactions[i].pid, e->to))
			o->transactions[i] = o->transactions[--o->transactions_n];
}

/* ---- preserved audio ----------------------------------------------------------------------- */

static void acted(struct watch *w)
{
	w->outside.acted_ns = w->now_ns;
	for (size_t i = 0; i < w->outside.listeners_n; i++)
		w->outside.listeners[i].must_hear = false;
}

static void on_fault(struct watch *w, const struct sim_fault *f)
{
	struct watch_outside *o = &w->outside;
	const bool noise = sim_fault_def(f->kind)->target == FAULT_ON_DATAGRAMS;
	const bool kills = sim_fault_has(f, FAULT_KILLS);

	o->noisy |= noise && sim_fault_role(f) == FAULT_BEGINS;
	if (noise || (!kills && sim_fault_affects(f, FAULT_KILLS)))
		return;
	if (!kills || sim_fault_has(f, FAULT_INTERNAL) ||
	    !strstr(f->a, sim_server_suffix(SDL_APP_CALLMANAGER))) {
		acted(w);
		return;
	}
	for (size_t i = 0; i < o->listeners_n && w->now_ns - o->acted_ns >= QUIET_NS; i++) {
		struct outside_listener *l = &o->listeners[i];

		l->must_hear = *l->party && l->port && !watch_troubled(w) &&
			       !watch_calls_consulting(w->calls);
		if (l->must_hear)
			watch_check(w, WATCH_AUDIO_KEPT, true, "kept");
	}
}

/* Applications and bridges can end their audio without anybody acting. */
static bool is_phone(const RtpPeerChanged *m)
{
	uint32_t host = m->from_ip & 255;

	return host < SIM_NODE_PHONES ||
	       (host == SIM_NODE_PHONES && m->from_port < BRIDGE_FIRST_PORT);
}

static void on_audio(struct watch *w, struct outside_listener *l, const RtpPeerChanged *m)
{
	if (m->state == RTP_PEER_STATE__RTP_HEARD) {
		l->port = is_phone(m) ? m->port : 0;
		l->ip = m->ip;
		l->from_ip = m->from_ip;
		l->must_hear = l->must_hear && l->port;
	} else if (m->port == l->port) {
		if (l->must_hear)
			watch_check(w, WATCH_AUDIO_KEPT, false,
				    "%s stops hearing %s after a CallManager is killed", l->name,
				    l->party);
		l->port = 0;
	}
}

static void on_call(struct watch *w, struct outside_listener *l, const OutsideCall *m)
{
	bool connected = m->state == OUTSIDE_CALL__STATE__Connected;

	bool ends = m->state == OUTSIDE_CALL__STATE__Ended && !m->has_status;

	/* With several calls, the event may be about a held one with the same party. */
	if (l->must_hear && !m->other_calls &&
	    (ends || m->state == OUTSIDE_CALL__STATE__RemoteHold) && !strcmp(m->party, l->party))
		watch_check(w, WATCH_AUDIO_KEPT, false,
			    "%s loses its call with %s after a CallManager is killed", l->name,
			    l->party);
	snprintf(l->party, sizeof(l->party), "%s", connected ? m->party : "");
	l->must_hear = false;
	if (!connected)
		l->port = 0;
}

/* A call of that peer has had no ACK or no session refresh, so it ends for both parties. */
static void on_timeout(struct watch_outside *o, const struct outside_listener *peer)
{
	for (struct outside_listener *l = o->listeners; l < o->listeners + o->listeners_n; l++)
		if (l == peer || l->from_ip == peer->ip)
			l->must_hear = false;
}

static void peer_handles(struct watch *w, struct outside_listener *l, uint16_t number,
			 const ProtobufCMessage *m)
{
	if (number == SIG_RtpPeerChanged) {
		on_audio(w, l, (const RtpPeerChanged *)m);
	} else if (number == SIG_OutsideCall) {
		on_call(w, l, (const OutsideCall *)m);
	} else if (number == SIG_SipBye) {
		if (((const SipDialog *)m)->silent)
			on_timeout(&w->outside, l);
	} else if (number == SIG_OutsidePlug) {
		w->outside.vanished = w->outside.vanished || *l->name;
		snprintf(l->name, sizeof(l->name), "%s", ((const OutsidePlug *)m)->phone);
		l->unplugged = false;
		l->forgotten = w->outside.legs;
	} else {
		const char *verb = ((const PhoneCommand *)m)->verb;

		l->unplugged =
			!strcmp(verb, "unplug") || (l->unplugged && strcmp(verb, "plug") != 0);
		w->outside.vanished = w->outside.vanished || l->unplugged;
		if (l->unplugged)
			l->forgotten = w->outside.legs;
		l->port = 0;
	}
}

static void peer_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_outside *o = &w->outside;
	ProtobufCMessage *m;
	size_t i = 0;

	if (e->number != SIG_RtpPeerChanged && e->number != SIG_OutsideCall &&
	    e->number != SIG_OutsidePlug && e->number != SIG_SipBye &&
	    e->number != SIG_PhoneCommand)
		return;
	while (i < o->listeners_n && !sdl_pid_equal(o->listeners[i].pid, e->to))
		i++;
	if (i == OUTSIDE_PEERS_MAX)
		return;
	if (i == o->listeners_n)
		o->listeners[o->listeners_n++] = (struct outside_listener){ .pid = e->to };
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m)
		peer_handles(w, &o->listeners[i], e->number, m);
	sdl_fields_free(&m);
}

void watch_outside_entry(struct watch *w, const struct sdl_record_entry *e)
{
	bool handled = e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN;

	if (e->kind == SDL_REC_FAULT)
		on_fault(w, &w->fault);
	else if (handled && (e->number == SIG_PhoneCommand || e->number == SIG_AppCommand ||
			     (e->number == SIG_CcResetInd && e->to.type == CM_SIPD)))
		acted(w);
	if (e->to.type == WIRE_TRANSACTION &&
	    (e->app == SDL_APP_CALLMANAGER || e->app == SDL_APP_PHONES))
		transaction_entry(&w->outside, e);
	else if (handled && e->app == SDL_APP_PHONES && e->to.type == PHONES_OUTSIDE_PEER)
		peer_entry(w, e);
	else if (e->kind == SDL_REC_CREATED && e->app == SDL_APP_CALLMANAGER &&
		 e->to.type == CM_LINE_CDPC)
		w->outside.legs.newest[e->to.node] = e->to.inst;
}

/* ---- at rest ------------------------------------------------------------------------------- */

bool watch_outside_may_lose_bye(const struct watch *w)
{
	return w->split || w->outside.vanished;
}

static const struct outside_listener *listener(const struct watch *w, const char *name)
{
	for (size_t i = 0; i < w->outside.listeners_n; i++)
		if (!strcmp(w->outside.listeners[i].name, name))
			return &w->outside.listeners[i];
	return NULL;
}

bool watch_outside_forgot(const struct watch *w, const char *name, struct sdl_pid leg)
{
	const struct outside_listener *l = listener(w, name);

	return l && leg.inst <= l->forgotten.newest[leg.node];
}

bool watch_outside_unplugged(const struct watch *w, const char *name)
{
	const struct outside_listener *l = listener(w, name);

	return l && l->unplugged;
}

static bool is_home(const struct watch *w, const struct sim_device *d, uint8_t *node)
{
	for (size_t i = 0; i < w->stations_n; i++) {
		const struct watch_station *s = &w->stations[i];

		if (s->device != d || !s->serves)
			continue;
		*node = s->pid.node;
		if (watch_is_home(w, d, *node, s->since_ns))
			return true;
	}
	return false;
}

struct leftovers {
	const char *call, *dialog;
};

static void find_leftovers(void *arg, struct sdl_process *process)
{
	struct leftovers *left = arg;
	struct sdl_pid pid = sdl_self(process);
	struct sim_outside_view view;

	if (pid.type == WIRE_DIALOG)
		left->dialog = sdl_process_type(process)->states[sdl_state(process)].name;
	if (pid.app == SDL_APP_CALLMANAGER && pid.type == CM_SIP_CDPC)
		left->call = "a trunk";
	if (sdl_process_type(process) == &sim_outside_peer && sim_outside_view(process, 0, &view))
		left->call = view.name;
}

static bool processes_rest(const struct watch *w, enum watch_rule *rule, char *why, size_t size)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n; i++) {
		struct sdl_program *running = sim_host_running(w->host, &p[i]);
		struct leftovers left = { 0 };

		if (running && (p[i].app == SDL_APP_CALLMANAGER || p[i].app == SDL_APP_PHONES))
			sdl_program_each(running, find_leftovers, &left);
		if (left.call) {
			*rule = WATCH_REST_CALLS;
			snprintf(why, size, "%s: %s still has a call", p[i].name, left.call);
		} else if (left.dialog) {
			*rule = WATCH_REST_SIP;
			snprintf(why, size, "%s has a SIPDialog in state %s", p[i].name,
				 left.dialog);
		}
		if (left.call || left.dialog)
			return false;
	}
	return true;
}

bool watch_outside_rests(const struct watch *w, int64_t since_ns, enum watch_rule *rule, char *why,
			 size_t size)
{
	const OutsidePlug *plug;

	if (!w->outside.listeners_n)
		return true;
	for (size_t i = 0; (plug = sim_host_outside_at(w->host, i)); i++) {
		const struct sim_device *d = sim_topology_device(w->topology, plug->phone);
		uint8_t node = 0;

		if (!d || is_home(w, d, &node))
			continue;
		*rule = WATCH_REST_PHONES;
		snprintf(why, size, "%s is registered at node %u, which is not first in its group",
			 d->name, node);
		return false;
	}
	if (!processes_rest(w, rule, why, size))
		return false;
	for (size_t i = 0; i < w->outside.transactions_n; i++) {
		const struct outside_transaction *t = &w->outside.transactions[i];

		if (t->created_ns >= since_ns)
			continue;
		*rule = WATCH_REST_SIP;
		snprintf(why, size, "node %u has a SIPTransaction that was created at %lld ms",
			 t->pid.node, (long long)(t->created_ns / 1000000));
		return false;
	}
	return true;
}
