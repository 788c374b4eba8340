/* Verbs that strike programs and the lines between them. */
#include "sim/admin/admin.h"
#include "sim/host/fault/server.h"
#include "sim/verb/verb.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/shell_text.h"
#include "common/msg/messages.h"
#include "sim/host/activation.h"
#include "sim/host/change.h"
#include "sim/host/fault/power.h"
#include "sim/host/task.h"
#include "sim/state/ready.h"
#include "sim/topology/topology.h"
#include "sim/verb/outside_peer.h"
#include "sim/verify/invariants/rest.h"
#include "sim/verb/power.h"

#define READY_NS 20000000000LL

/* The programs meant: a target, or a node and one of its programs. */
static int targets(struct sim_call *call, struct sim_program *found[SIM_PROGRAMS_MAX])
{
	char both[SIM_NAME_SIZE * 2];

	if (!call->args[1])
		return sim_host_target(call->host, call->args[0], found, call->err);
	snprintf(both, sizeof(both), "%.200s:%.30s", call->args[0], call->args[1]);
	return sim_host_target(call->host, both, found, call->err);
}

/* If the target is a whole node, its server stops with its programs. */
static void stop_server(struct sim_call *call)
{
	const int node = sim_topology_node(sim_host_options(call->host)->topology, call->args[0]);

	if (node > 0 && !call->args[1])
		sim_host_set_server(call->host, (unsigned)node, false);
}

/* The target, if that is a whole node without services; otherwise 0. */
static uint8_t bare_node(const struct sim_call *call)
{
	const int node = sim_topology_node(sim_host_options(call->host)->topology, call->args[0]);

	if (node <= 0 || call->args[1] || sim_host_has_services(call->host, (uint8_t)node))
		return 0;
	return (uint8_t)node;
}

static int command_server(struct sim_call *call, enum sim_fault_kind kind)
{
	if (sim_require_power(call, call->args[0]) < 0 ||
	    sim_host_server_command(call->host, bare_node(call), kind, call->err) < 0)
		return -1;
	if (kind == FAULT_START && call->ready && !sim_call_value(call, "no-wait"))
		sim_ready_add_node(call->ready, call->host, bare_node(call));
	return 0;
}

typedef int strike(struct sim_host *host, struct sim_program *program, struct sim_error *err);

/* Of a node those programs are struck that are in a state to be; of a single program an error is
 * one. */
static int each(struct sim_call *call, strike *one, bool (*fit)(const struct sim_program *p))
{
	struct sim_program *found[SIM_PROGRAMS_MAX];
	int n = targets(call, found);
	int done = 0;

	for (int i = 0; i < n; i++) {
		if (n > 1 && !fit(found[i]))
			continue;
		if (fit(found[i]) && (one == sim_host_freeze || one == sim_host_term))
			stop_server(call);
		if (one(call->host, found[i], call->err) < 0)
			return -1;
		done++;
	}
	if (n > 0 && done == 0 && sim_require_power(call, call->args[0]) < 0)
		return -1;
	if (n > 0 && done == 0)
		return sim_fail(call->err, SIM_USAGE,
				"%s %s: no program is in the required state; see 'rehome status'",
				call->verb->name, call->args[0]);
	return n < 0 ? -1 : 0;
}

static bool runs(const struct sim_program *p)
{
	return p->state != SIM_DOWN;
}

static bool moves(const struct sim_program *p)
{
	return p->state == SIM_STARTING || p->state == SIM_READY;
}

static bool frozen(const struct sim_program *p)
{
	return p->state == SIM_FROZEN;
}

static bool down(const struct sim_program *p)
{
	return p->state == SIM_DOWN && !p->deactivated;
}

/* What was changed is changed: the supervisor looks again until it can be read. */
int sim_do_reaches(struct sim_call *call)
{
	struct sim_program *from[SIM_PROGRAMS_MAX], *to[SIM_PROGRAMS_MAX];
	int from_n = sim_host_target(call->host, call->args[0], from, call->err);
	int to_n = from_n < 0 ? -1 : sim_host_target(call->host, call->args[1], to, call->err);

	if (to_n < 0)
		return -1;
	for (int i = 0; i < from_n; i++)
		for (int k = 0; k < to_n; k++)
			if (from[i]->state == SIM_READY &&
			    sim_host_reaches(call->host, from[i], to[k])) {
				fprintf(call->out, "%s reaches %s\n", from[i]->name, to[k]->name);
				return 0;
			}
	return sim_fail(call->err, SIM_FAILED, "%s cannot reach %s", call->args[0], call->args[1]);
}

int sim_do_poke(struct sim_call *call)
{
	struct sim_error unread;

	/* Another process has written to the database, and does not say what. */
	sim_change_add(call->host, SIM_CHANGE(CHANGE_UNKNOWN));
	sim_host_poke(call->host);
	if (call->args[0] && sim_host_follow_passwords(call->host, &unread) < 0)
		fprintf(call->out, "warning: %s\n", unread.text);
	if (sim_host_follow(call->host, &unread) < 0)
		fprintf(call->out, "%s: %s\n", "not applied yet", unread.text);
	return 0;
}

int sim_do_kill(struct sim_call *call)
{
	struct sim_program *found[SIM_PROGRAMS_MAX];
	size_t kept = 0;
	int n;

	if (bare_node(call))
		return command_server(call, FAULT_KILL);
	n = targets(call, found);
	for (int i = 0; i < n; i++)
		if (n == 1 || runs(found[i]))
			found[kept++] = found[i];
	if (n > 0 && kept == 0 && sim_require_power(call, call->args[0]) < 0)
		return -1;
	if (n > 0 && kept == 0)
		return sim_fail(call->err, SIM_USAGE, "kill %s: no program is running",
				call->args[0]);
	if (kept && runs(found[0]))
		stop_server(call);
	return n < 0 ? -1 : sim_host_kill_all(call->host, found, kept, call->err);
}

int sim_do_freeze(struct sim_call *call)
{
	if (bare_node(call))
		return command_server(call, FAULT_FREEZE);
	return each(call, sim_host_freeze, moves);
}

int sim_do_thaw(struct sim_call *call)
{
	if (bare_node(call))
		return command_server(call, FAULT_THAW);
	return each(call, call->args[2] ? sim_host_thaw_batch : sim_host_thaw, frozen);
}

/* ---- verbs that wait for what they began --------------------------------------------- */

struct wait {
	const struct sim_host *host;
	struct sim_program *found[SIM_PROGRAMS_MAX];
	int n;
	int64_t told_ns; /* to shut down */
};

static bool none_starting(void *arg)
{
	const struct wait *w = arg;

	for (int i = 0; i < w->n; i++)
		if (w->found[i]->state == SIM_STARTING &&
		    !sim_host_start_pending(w->host, w->found[i]))
			return false;
	return true;
}

static bool none_left(void *arg)
{
	const struct wait *w = arg;

	for (int i = 0; i < w->n; i++)
		if (w->found[i]->state != SIM_DOWN)
			return false;
	return true;
}

void sim_note_started(struct sim_call *call, const struct sim_program *program)
{
	char phase[SIM_PHASE_SIZE];

	if (call->ready && !sim_call_value(call, "no-wait"))
		sim_ready_add(call->ready, call->host, program);
	else if (call->interactive && sim_host_phase(call->host, program, phase))
		fprintf(call->out, "%s is %s\n", program->name, phase);
}

/* At a point nobody waits: the program that stands there would wait, too. Boot and start times, and
 * all that follows them, are left to the caller's `ready`. */
static int await_ready(struct sim_call *call, struct wait *w)
{
	w->host = call->host;
	for (int i = 0; i < w->n; i++)
		sim_note_started(call, w->found[i]);
	if (call->args[2] || sim_host_standing(call->host))
		return 0;
	switch (sim_host_await(call->host, none_starting, w, sim_host_now(call->host) + READY_NS,
			       "%s to start", call->args[0])) {
	case SIM_DONE:
	case SIM_BROKEN:
		for (int i = 0; i < w->n; i++)
			if (w->found[i]->state == SIM_DOWN && !w->found[i]->ordered &&
			    !w->found[i]->deactivated) {
				sim_host_broken(call->host);
				return sim_fail(call->err, SIM_FAILED, "%s did not start: %s",
						w->found[i]->name, w->found[i]->end);
			}
		return 0;
	default:
		return sim_fail(call->err, SIM_FAILED, "%s is not ready after 20 s", call->args[0]);
	}
}

static bool none_ending(void *arg)
{
	const struct wait *w = arg;

	for (int i = 0; i < w->n; i++)
		if (w->found[i]->state != SIM_DOWN && (w->found[i]->ordered || w->found[i]->ending))
			return false;
	return true;
}

int sim_do_start(struct sim_call *call)
{
	const uint8_t node =
		(uint8_t)sim_topology_node(sim_host_options(call->host)->topology, call->args[0]);
	struct sim_error no_programs;
	struct wait w;

	if (!call->args[1] && sim_host_power(call->host, node) == SIM_POWER_OFF) {
		w.n = sim_host_target(call->host, call->args[0], w.found, &no_programs);
		if (call->ready && !call->args[2])
			sim_ready_add_node(call->ready, call->host, node);
		return sim_host_boot(call->host, node, call->err) < 0 ? -1 : await_ready(call, &w);
	}
	if (bare_node(call))
		return command_server(call, FAULT_START);
	w.n = targets(call, w.found);
	if (w.n == 1 && sim_host_power(call->host, w.found[0]->node) == SIM_POWER_OFF)
		return sim_fail(call->err, SIM_USAGE,
				"%s is on a node that is powered off; start the node instead",
				w.found[0]->name);
	/* Told to end at a point, or killed by itself, it may still be about it: others hear of it first. */
	for (int i = 0; i < w.n && !sim_host_standing(call->host); i++)
		sim_host_ask(call->host, w.found[i]);
	if (w.n > 0 && !none_ending(&w) && !sim_host_standing(call->host))
		sim_host_await(call->host, none_ending, &w, sim_host_now(call->host) + READY_NS,
			       "%s to shut down", call->args[0]);
	if (w.n < 0 || each(call, sim_host_start, down) < 0)
		return -1;
	return await_ready(call, &w);
}

int sim_do_restart(struct sim_call *call)
{
	const char *name;
	struct wait w;

	if (bare_node(call))
		return sim_do_kill(call) < 0 ? -1 : command_server(call, FAULT_START);
	w.n = targets(call, w.found);
	name = w.n == 1 && call->args[1] ? w.found[0]->name : call->args[0];
	if (w.n > 0 && sim_host_remote(call->host, w.found[0]))
		return sim_fail(call->err, SIM_USAGE,
				"%s is a remote application; restart it on its own machine",
				w.found[0]->name);
	if (w.n > 0 && call->interactive && none_left(&w) &&
	    sim_host_power(call->host, w.found[0]->node) != SIM_POWER_OFF)
		return sim_fail(call->err, SIM_USAGE, "restart: %s is down; run 'rehome start %s'",
				name, SHELL_ARGUMENTS(name));
	if (sim_do_kill(call) < 0 || w.n < 0 || each(call, sim_host_start, down) < 0)
		return -1;
	return await_ready(call, &w);
}

/* Another command may have started a program again. */
static bool all_ended(void *arg)
{
	const struct wait *w = arg;

	for (int i = 0; i < w->n; i++)
		if (w->found[i]->state != SIM_DOWN && w->found[i]->started_ns <= w->told_ns)
			return false;
	return true;
}

int sim_do_term(struct sim_call *call)
{
	struct wait w = { .told_ns = sim_host_now(call->host) };

	if (bare_node(call))
		return command_server(call, FAULT_TERM);
	w.n = targets(call, w.found);
	if (w.n < 0 || each(call, sim_host_term, moves) < 0)
		return -1;
	if (sim_host_standing(call->host))
		return 0;
	if (sim_host_await(call->host, all_ended, &w, sim_host_now(call->host) + READY_NS,
			   "%s to shut down", call->args[0]) == SIM_DEADLINE)
		return sim_fail(call->err, SIM_FAILED, "%s has not ended after 20 s",
				call->args[0]);
	return 0;
}

int sim_do_rest(struct sim_call *call)
{
	return rest_check(call->host, call->args[0] != NULL, call->args[1] != NULL,
			  sim_admin_random_change, call->err);
}

/* ---- lines --------------------------------------------------------------------------- */

/* The cut of a dead program still holds back its close, so it can be healed. */
static bool applies(const struct sim_call *call, const struct sim_program *from,
		    const struct sim_program *to)
{
	size_t n;

	return runs(from) || (call->verb->run == sim_do_heal &&
			      from->cut[to - sim_host_programs(call->host, &n)]);
}

int sim_each_pair(struct sim_call *call, sim_line_strike *one, bool one_way)
{
	struct sim_program *a[SIM_PROGRAMS_MAX], *b[SIM_PROGRAMS_MAX];
	int an = sim_host_target(call->host, call->args[0], a, call->err);
	int bn = an < 0 ? -1 : sim_host_target(call->host, call->args[1], b, call->err);
	int done = 0;
	bool running = false;

	if (bn < 0)
		return -1;
	for (int i = 0; i < an; i++)
		for (int k = 0; k < bn; k++) {
			if (a[i] == b[k])
				continue;
			done++;
			running = running || runs(a[i]) || (!one_way && runs(b[k]));
			if (applies(call, a[i], b[k]) && one(call, a[i], b[k]) < 0)
				return -1;
			if (!one_way && applies(call, b[k], a[i]) && one(call, b[k], a[i]) < 0)
				return -1;
		}
	if (!running && call->verb->run != sim_do_heal)
		call->ignored = "no program is running on the sending side";
	if (!done)
		return sim_fail(call->err, SIM_USAGE, "%s: %s has no line to itself",
				call->verb->name, call->args[0]);
	return 0;
}

static int cut_one(struct sim_call *call, struct sim_program *a, struct sim_program *b)
{
	return sim_host_cut(call->host, a, b, true, call->err);
}

static int heal_one(struct sim_call *call, struct sim_program *a, struct sim_program *b)
{
	return sim_host_cut(call->host, a, b, false, call->err);
}

static int slow_one(struct sim_call *call, struct sim_program *a, struct sim_program *b)
{
	return sim_host_slow(call->host, a, b, sim_time_parse(call->args[2]), call->err);
}

int sim_do_cut(struct sim_call *call)
{
	if (sim_names_outside_peer(call))
		return sim_cut_outside_peer(call);
	return sim_each_pair(call, cut_one, call->args[2] != NULL);
}

int sim_do_heal(struct sim_call *call)
{
	if (sim_names_outside_peer(call))
		return sim_heal_outside_peer(call);
	return sim_each_pair(call, heal_one, false);
}

int sim_do_slow(struct sim_call *call)
{
	return sim_each_pair(call, slow_one, false);
}
