#include "sim/verb/show/review.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/state/effects.h"
#include "sim/traffic/traffic.h"
#include "sim/verb/device_number.h"

void sim_review_command(const struct sim_call *call)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	const struct sim_verb *verb = call->verb;
	const char *name = verb->subject == SIM_ON_PHONE ? call->subject : NULL;
	struct sim_error unread;

	if (verb->run == sim_do_why) {
		if (call->args[sim_verb_option(verb, "check", strlen("check"))])
			return;
		name = call->args[0];
		if (sim_device_resolve(o->topology, o->db, &name, &unread) < 0 ||
		    !sim_topology_device(o->topology, name))
			name = NULL;
	} else if (verb->task != SIM_TASK_INSPECT && strcmp(verb->name, "show") != 0 &&
		   strcmp(verb->name, "audio") != 0) {
		return;
	}
	effects_checked(call->host, name, sim_host_now(call->host), false);
}

void sim_review_check(struct sim_host *host, const struct sim_expectation *x)
{
	const bool looks_back = x->kind == EXPECT_PRESERVED || x->kind == EXPECT_DROPPED ||
				x->kind == EXPECT_FAILOVER;

	if (x->kind == EXPECT_SERVED) {
		effects_checked(host, NULL, sim_expectation_traffic(x, host)->ledger->began_ns,
				false);
		return;
	}
	effects_checked(host, x->subject, looks_back ? 0 : x->began_ns, false);
	if (*x->other && x->kind != EXPECT_FAILOVER)
		effects_checked(host, x->other, looks_back ? 0 : x->began_ns, false);
}

static json_t *finding(const char *code, const char *message, bool fails)
{
	return json_pack("{s:s, s:o, s:o*}", "code", code, "message", sim_json_text(message),
			 "fails", fails ? json_true() : NULL);
}

struct timeline {
	struct effects *all;
	size_t first;	   /* the index of the test's first fault */
	int64_t offset_ns; /* from the test's clock to the cluster's */
};

/* Returns -1 if the event lacks a valid time of that name. */
static int64_t time_of(const struct timeline *t, const json_t *event, const char *key)
{
	const json_t *time = json_object_get(event, key);
	const double seconds = json_number_value(time);

	if (!time || seconds < 0 || seconds >= (double)INT32_MAX)
		return -1;
	return (int64_t)(seconds * 1e9) + t->offset_ns;
}

/* The first fault between that time of the event and the start of the wait, or NULL. An event that
 * followed a fault can be its result, and a later fault that affects nothing leaves it valid. */
static const char *fault_since(const struct timeline *t, const json_t *event, const char *key)
{
	const int64_t since_ns = time_of(t, event, key), asked_ns = time_of(t, event, "asked");

	if (since_ns < 0)
		return NULL;
	if (effects_fault_before(t->all, t->first, time_of(t, event, "received")))
		return effects_outage_between(t->all, since_ns, asked_ns);
	return effects_fault_between(t->all, since_ns, asked_ns);
}

/* Each event was waiting in the test's queue when the test asked for it. One that came after the last
 * mark may be the result of an action just before the fault, so it gets only a note. */
static void print_stale(FILE *out, const struct timeline *t, json_t *events)
{
	json_t *event, *printed = json_object();
	size_t i;

	json_array_foreach(events, i, event)
	{
		const char *name = sim_json_string(event, "event");
		const char *marked = fault_since(t, event, "mark");
		const char *fault = marked ? marked : fault_since(t, event, "received");
		const json_t *failed = json_object_get(printed, name);
		char text[EFFECT_TEXT_SIZE];
		json_t *line;

		if (!fault || json_is_true(failed) || (failed && !marked))
			continue;
		json_object_set_new(printed, name, json_boolean(marked));
		snprintf(text, sizeof(text),
			 "the wait for %.100s returned an event from before '%.300s'; discard the "
			 "unread events before the fault",
			 name, fault);
		line = finding("repeated-event", text, marked != NULL);
		json_object_set_new(line, "index", json_integer((json_int_t)i));
		sim_json_print_line(out, line);
	}
	json_decref(printed);
}

static void print_reruns(FILE *out, struct effects *all)
{
	json_t *reruns = effects_reruns(all), *rerun;
	size_t i;

	json_array_foreach(reruns, i, rerun)
	{
		json_object_set_new(rerun, "code", json_string("challenge"));
		sim_json_print_line(out, json_incref(rerun));
	}
	json_decref(reruns);
}

int sim_review(struct sim_call *call, const char *request)
{
	const int64_t now_ns = sim_host_now(call->host);
	json_error_t why;
	json_t *test = sim_json_parse(request, strlen(request), 0, &why), *events = NULL;
	int from = 0, alarms = 0, challenge = 0, line;
	char text[EFFECT_TEXT_SIZE];
	struct timeline timeline;
	struct effects *all;
	double now = -1;

	if (!test || json_unpack_ex(test, &why, JSON_STRICT, "{s?i, s?F, s?o, s?b, s?b}", "from",
				    &from, "now", &now, "events", &events, "alarms", &alarms,
				    "challenge", &challenge) < 0) {
		json_decref(test);
		return sim_fail(call->err, SIM_USAGE, "status: --review: %s", why.text);
	}
	all = effects_of(call->host, false);
	json_decref(effects_json(all, 0)); /* finds the calls that have outlasted a fault */
	effects_applications_checked(all);
	if (alarms)
		effects_checked(call->host, "", 0, true);
	timeline = (struct timeline){ .all = all, .first = from > 0 ? (size_t)from : 0 };
	if (now >= 0 && now < (double)INT32_MAX)
		timeline.offset_ns = now_ns - (int64_t)(now * 1e9);
	for (size_t i = timeline.first; i < effects_count(all); i++)
		if (effects_unnoticed(all, i, &line, text))
			sim_json_print_line(call->out, finding("unnoticed-fault", text, false));
	print_stale(call->out, &timeline, events);
	if (challenge)
		print_reruns(call->out, all);
	json_decref(test);
	return 0;
}
