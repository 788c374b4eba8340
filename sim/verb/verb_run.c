/* Runs a command: finds its subject, checks its arguments and paths, and tracks its effect. */
#include "sim/verb/verb.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/shell_text.h"
#include "sdl/view/text.h"
#include "sim/base/gate.h"
#include "sim/host/fault/replication.h"
#include "sim/host/outside.h"
#include "sim/state/door.h"
#include "sim/base/json_text.h"
#include "sim/state/effects.h"
#include "sim/state/explain.h"
#include "sim/state/film.h"
#include "sim/state/ready.h"
#include "sim/topology/nearest.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/outside.h"
#include "sim/verb/rerun.h"
#include "sim/verb/twin.h"

#define DOOR_NS	 2000000000LL
#define WORTH_NS 5000000000LL /* a shorter wait for the cluster is not reported */

static bool app_known(void *arg, const char *name)
{
	char full[SIM_NAME_SIZE + 4];

	sim_app_full_name(name, full, sizeof(full));
	return sim_host_program(arg, full) != NULL;
}

/* Applications of different kinds have different verbs, or none. */
static int suits(struct sim_call *call)
{
	const char *kind = sim_host_app_kind(call->host, call->program);
	enum sim_subject subject = sim_subject_of_kind(kind);

	if (subject == call->verb->subject)
		return 0;
	if (subject == SIM_SUBJECTS)
		return sim_fail(call->err, SIM_USAGE,
				"application %s is of kind %s: it follows its configuration file "
				"and takes no commands",
				call->subject, kind);
	return sim_fail(call->err, SIM_USAGE, "write 'rehome %s %s COMMAND'",
			sim_subject_def(subject)->word, SHELL_WORD(call->subject));
}

/* A phone that was removed during a call is there until that has ended. */
static bool is_leaving(struct sim_call *call)
{
	struct sim_door door;
	struct sim_error unread;
	bool there = false;

	if (call->program && call->program->state == SIM_READY &&
	    sim_door_ask(call->host, call->program, SIM_DOOR_PROCESSES, 0, call->subject,
			 sim_host_now(call->host) + DOOR_NS, &door, &unread) == 0) {
		there = door.processes_n > 0;
		sim_door_free(&door);
	}
	return there;
}

static int need_outside_peer(struct sim_call *call)
{
	if (sim_host_outside(call->host, call->subject))
		return 0;
	return sim_fail(call->err, SIM_USAGE,
			"%s is outside the cluster; to control it, simulate it with %s%s%s",
			call->subject,
			call->interactive ? "'rehome start-outside " : "c:outside \"",
			call->interactive ? SHELL_ARGUMENTS(call->subject) : call->subject,
			call->interactive ? "'" : "\"");
}

static int find_subject(struct sim_call *call)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const struct sim_device *d;
	char name[SIM_NAME_SIZE + 4];

	if (call->verb->subject == SIM_ON_CLUSTER)
		return 0;
	if (call->verb->subject != SIM_ON_PHONE) {
		sim_app_full_name(call->subject, name, sizeof(name));
		call->program = sim_host_program(call->host, name);
		return call->program ? suits(call)
				     : sim_fail(call->err, SIM_USAGE,
						"there is no application '%s'; 'start-app %s' "
						"starts one, and 'rehome applications' lists them",
						call->subject, SHELL_ARGUMENTS(call->subject));
	}
	call->program = sim_host_program(call->host, "phones");
	if (call->program && sim_gateway_named(t, call->subject)) {
		call->subject = sim_gateway_named(t, call->subject);
		return 0;
	}
	if (sim_outside_trunk(t, call->subject)) {
		call->subject = sim_outside_trunk(t, call->subject);
		return need_outside_peer(call);
	}
	if (sim_phone_resolve(t, sim_host_options(call->host)->db, &call->subject, call->err) < 0)
		return -1;
	d = sim_topology_device(t, call->subject);
	if (d && d->outside)
		return need_outside_peer(call);
	if (d ? d->kind != SIM_PHONE : !is_leaving(call))
		return sim_phone_unknown(t, call->subject, call->err);
	return call->program ? 0 : sim_fail(call->err, SIM_USAGE, "there are no phones");
}

static int resolve_numbers(struct sim_call *call)
{
	const struct sim_host_options *o = sim_host_options(call->host);

	for (unsigned i = 0; i < sim_verb_args(call->verb); i++) {
		const char **name = &call->args[i];
		struct sim_nearest near;

		if (call->verb->args[i].type == SIM_ARG_DIGITS ||
		    call->verb->args[i].type == SIM_ARG_PARTY)
			*name = e164_plain(*name);
		if (call->verb->args[i].type != SIM_ARG_DEVICE || !*name)
			continue;
		if (sim_device_resolve(o->topology, o->db, name, call->err) < 0)
			return -1;
		if (sim_topology_device(o->topology, *name) ||
		    (call->verb->run == sim_do_unplug && sim_appliance_named(o->topology, *name)))
			continue;
		for (size_t k = 0;
		     k < o->topology->sip_trunks_n && !strcmp(call->verb->name, "reset"); k++)
			if (!strcmp(o->topology->sip_trunks[k].name, *name))
				return sim_blame(call->err, *name,
						 "reset: '%s' is a SIP trunk; give it with --trunk",
						 *name);
		/* sim_verb_check would accept a number that only the topology still has. */
		sim_nearest_begin(&near, *name);
		for (size_t k = 0; k < o->topology->devices_n; k++)
			sim_nearest_try(&near, o->topology->devices[k].name);
		if (call->verb->run == sim_do_unplug)
			sim_nearest_appliance(&near, o->topology);
		return sim_blame(call->err, *name, "%s: there is no device '%s' in %s%s",
				 call->verb->name, *name, o->topology->name,
				 sim_nearest_listed_by(&near, "rehome status"));
	}
	return 0;
}

/* Names the command that lists the valid choices, for errors whose source does not know them. */
static void add_hint(const struct sim_call *call)
{
	struct sim_error *err = call->err;

	if (!strncmp(err->culprit, "app:", 4))
		sim_error_append(err, "; 'rehome applications' lists the applications");
	else if (strstr(err->text, ": UNDEFINED_LINE: "))
		sim_error_append(err, "; 'rehome admin list line' lists the lines");
	else if (strstr(err->text, ": a call is active: "))
		sim_error_append(err, "; a failed call also stays active until 'hangup'");
	else if (!strcmp(call->verb->name, "auto") && strstr(err->text, ": INVALID_PARAMETER: "))
		sim_error_append(err, "; 'rehome help app auto' lists the actions");
}

/* Tells the tracker of effects which log entries belong to a command. */
static int run_tracked(struct sim_call *call)
{
	const struct sim_verb *verb = call->verb;
	const bool places = verb->run == sim_do_at || verb->run == sim_do_crash_at;
	char line[SIM_NOTE_SIZE];
	struct sdl_text words = sdl_text_in(line, sizeof(line));
	int result;

	if (!sim_verb_has_effect(verb))
		return sim_rerun_command(call, NULL);
	sdl_text_put(&words, "%s%s%s", verb->name, verb->subject ? " " : "",
		     verb->subject ? call->subject : "");
	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		if (call->args[i] && verb->args[i].use < SIM_OPTION &&
		    verb->run != sim_do_administer)
			sdl_text_put(&words, " %s", call->args[i]);
		else if (call->args[i] && verb->args[i].type == SIM_ARG_FLAG)
			sdl_text_put(&words, " --%s", verb->args[i].name);
	effects_begin(call->host,
		      places				 ? EFFECT_PLACES
		      : verb->task == SIM_TASK_CONFIGURE ? EFFECT_CONFIGURES
							 : EFFECT_INJECTS,
		      line, call->line);
	result = sim_rerun_command(call, line);
	effects_end(call->host);
	if (result < 0 && verb->task == SIM_TASK_CONFIGURE)
		sim_film_mark(call->host,
			      json_pack("{s:o}", "refused", sim_json_text(call->err->text)));
	return result;
}

bool sim_verb_has_effect(const struct sim_verb *verb)
{
	return verb->task == SIM_TASK_FAULTS || verb->task == SIM_TASK_CONFIGURE ||
	       verb->run == sim_do_rest || sim_verb_fault(verb);
}

/* Runs the command with the paths that the gate allows. */
static int run_gated(struct sim_call *call)
{
	const char *given[SIM_ARGS_MAX];
	char *own[SIM_ARGS_MAX] = { 0 };
	int result = 0;

	memcpy(given, call->args, sizeof(given));
	for (unsigned i = 0; sim_gate() && !result && i < sim_verb_args(call->verb); i++) {
		const struct sim_arg *arg = &call->verb->args[i];

		if (!given[i] || !sim_arg_is_path(arg, given[i]))
			continue;
		own[i] = checked_calloc(1, PATH_MAX);
		result = (arg->type == SIM_ARG_NEW_FILE ? sim_gate_write : sim_gate_read)(
			own[i], given[i], call->err);
		call->args[i] = *own[i] ? own[i] : NULL;
	}
	if (!result) {
		sim_twin_note(call);
		result = run_tracked(call);
	}
	for (unsigned i = 0; i < SIM_ARGS_MAX; i++) {
		call->args[i] = own[i] ? given[i] : call->args[i];
		free(own[i]);
	}
	return result;
}

bool sim_verb_awaits_ready(const struct sim_verb *verb)
{
	return verb->run && sim_verb_option(verb, "no-wait", strlen("no-wait")) >= 0;
}

/* The wait follows the command, so that other commands meanwhile have their own effects. */
static int run_until_ready(struct sim_call *call)
{
	struct sim_ready ready = { 0 };
	int result;

	call->ready = &ready;
	result = run_gated(call);
	call->ready = NULL;
	if (result < 0 || sim_host_replicate(call->host, call->err) < 0 ||
	    sim_ready_await(&ready, call->err) < 0)
		return -1;
	if (ready.host && call->interactive &&
	    sim_host_now(call->host) - ready.began_ns >= WORTH_NS)
		fprintf(call->out, "The cluster is ready after %s.\n",
			state_seconds(sim_host_now(call->host) - ready.began_ns).text);
	return 0;
}

int sim_verb_run(struct sim_call *call)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	unsigned host = sim_host_is_virtual(call->host) ? SIM_VIRTUAL : SIM_REAL;
	int result;

	if (!call->verb->run || !(call->verb->where & host))
		return sim_fail(call->err, SIM_USAGE, "%s does not work on the %s backend",
				call->verb->name, host == SIM_REAL ? "real-time" : "simulation");
	if (find_subject(call) < 0 || resolve_numbers(call) < 0)
		return -1;
	if (sim_verb_check(call->verb, call->args, t, app_known, call->host, call->err) < 0) {
		add_hint(call);
		return -1;
	}
	result = call->patient && !call->ready && sim_verb_awaits_ready(call->verb)
			 ? run_until_ready(call)
			 : run_gated(call);
	if (result == 0)
		result = sim_host_replicate(call->host, call->err);
	if (result < 0)
		add_hint(call);
	return result;
}
