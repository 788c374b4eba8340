#include "sim/verb/rerun.h"

#include <string.h>

#include "common/msg/address.h"
#include "sim/base/json_text.h"
#include "sim/state/effects.h"

int sim_rerun_load(struct sim_host *host, const char *path, struct sim_error *err)
{
	json_t *plan = sim_json_file(path, err);
	const char *without = sim_json_string(plan, "without");

	if (!plan)
		return -1;
	effects_rerun(host)->plan = plan;
	if (json_integer_value(json_object_get(plan, "number")) < 1 ||
	    (strcmp(without, "fault") != 0 && strcmp(without, "recovery") != 0))
		return sim_fail(err, SIM_USAGE,
				"%s is not a rerun; save one line of 'rehome status --review'",
				path);
	return 0;
}

/* It fails if that is so already. */
static void inject(struct sim_host *host, enum sim_subject subject, const char *verb, const char *a,
		   const char *b)
{
	struct sim_error unread = { 0 };
	struct sim_call call = { .verb = sim_verb(subject, verb),
				 .host = host,
				 .subject = subject ? a : "",
				 .args = { subject ? NULL : a, b },
				 .out = stderr,
				 .err = &unread };

	if (a)
		sim_verb_run(&call);
}

static void prevent_recovery(struct sim_host *host, const json_t *plan)
{
	size_t n, i;
	const struct sim_program *programs = sim_host_programs(host, &n);
	const json_t *name;

	json_array_foreach(json_object_get(plan, "devices"), i, name)
		inject(host, SIM_ON_PHONE, "unplug", json_string_value(name), NULL);
	for (const struct sim_program *p = programs; p < programs + n; p++) {
		if (p->app != SDL_APP_CTIMANAGER)
			continue;
		if (json_is_true(json_object_get(plan, "ctimanagers")))
			inject(host, SIM_ON_CLUSTER, "kill", p->name, NULL);
		json_array_foreach(json_object_get(plan, "applications"), i, name)
			inject(host, SIM_ON_CLUSTER, "cut", json_string_value(name), p->name);
	}
}

static bool is_challenged(const json_t *plan, const struct sim_call *call, const char *text,
			  unsigned number)
{
	if (!number || call->line != json_integer_value(json_object_get(plan, "line")))
		return false;
	return call->line ? !strcmp(text, sim_json_string(plan, "fault"))
			  : number == json_integer_value(json_object_get(plan, "number"));
}

/* The files of the first run stay as they are. */
static int run_without_files(struct sim_call *call)
{
	for (unsigned i = 0; i < sim_verb_args(call->verb); i++)
		if (call->args[i] && call->verb->args[i].type == SIM_ARG_NEW_FILE)
			call->args[i] = "/dev/null";
	return call->verb->run(call);
}

int sim_rerun_command(struct sim_call *call, const char *text)
{
	const struct sim_verb *verb = call->verb;
	const bool places = verb->run == sim_do_at || verb->run == sim_do_crash_at;
	const enum sim_fault_kind kind = text ? sim_call_injects(verb, call->args) : FAULT_NONE;
	const bool later = places || kind == FAULT_FLAP_WAN;
	const unsigned number = kind ? effects_injects(call->host, later) : 0;
	struct effect_rerun *r = effects_rerun(call->host);
	const bool skips = !strcmp(sim_json_string(r->plan, "without"), "fault");
	const bool challenged = r->plan && is_challenged(r->plan, call, text, number);
	const bool of_faults = verb->task == SIM_TASK_FAULTS || sim_verb_fault(verb);
	bool begins = challenged || (r->phase == RERUN_PLACED && sim_host_standing(call->host));
	int result;

	if (!r->plan)
		return verb->run(call);
	if (challenged && places && !skips && r->phase == RERUN_BEFORE) {
		r->phase = RERUN_PLACED;
		begins = false;
	}
	result = challenged && skips ? 0 : run_without_files(call);
	if (begins)
		r->phase = RERUN_AFTER;
	if (r->phase != RERUN_AFTER)
		return result;
	if (!skips && (begins || (of_faults && (!kind || number))))
		prevent_recovery(call->host, r->plan);
	/* Only checks are to decide, and not a repair of what is intact or a key of an unplugged phone. */
	if (verb->run == sim_do_rest || (!of_faults && (skips || verb->subject != SIM_ON_PHONE)))
		return result;
	call->ignored = NULL;
	return 0;
}
