#include "sim/cli/client_test.h"

#include <stdlib.h>
#include <string.h>

#include "sdl/view/text.h"
#include "sim/base/json_text.h"
#include "sim/host/host_child.h"
#include "sim/host/host_private.h"
#include "sim/host/outside.h"
#include "sim/host/reader.h"
#include "sim/host/task.h"
#include "sim/script/actions.h"
#include "sim/state/deadline.h"
#include "sim/state/effects.h"

#define TEXT_SIZE    1000
#define STALLED_PART 4
#define ADVICE	     "if that is intended, use expect_refused (in Java, expectRefused)"

/* A cluster serves one test at a time. */
static struct {
	struct sim_host *host;
	struct actions *actions; /* NULL = no test is running */
	struct sim_reader *reader;
	struct sim_pace pace;
	bool strict;
	int64_t responses_ns; /* until then, a phone or application may still log a refusal */
	uint64_t lost;
	bool uncertain;	 /* log entries were lost in such a time */
	unsigned serial; /* of the test, because another one can begin while a command waits */
	int64_t began_real_ns;
	char obstacle[200]; /* the latest reason why the clock could not skip */
} test;

static void observe(void *actions, const struct sdl_record_entry *e)
{
	actions_observe(actions, e);
}

static void note_obstacle(void)
{
	const char *why = sim_clock_obstacle(host_real_of(test.host)->clock);

	if (why)
		snprintf(test.obstacle, sizeof(test.obstacle), "%s", why);
}

static void follow(void)
{
	if (!test.actions)
		return;
	note_obstacle();
	sim_reader_read(test.reader, observe, test.actions);
	if (sim_reader_lost(test.reader) > test.lost && sim_host_now(test.host) < test.responses_ns)
		test.uncertain = true;
	test.lost = sim_reader_lost(test.reader);
}

static void keep_up(void *)
{
	follow();
}

static void forget(void)
{
	sim_reader_destroy(&test.reader);
	actions_destroy(&test.actions);
	test.serial++;
}

static void begin(struct sim_host *host, bool strict)
{
	forget();
	test.host = host;
	test.actions = actions_new();
	test.reader = sim_reader_from_now(host);
	sim_reader_keep_up(test.reader, keep_up, nullptr);
	test.strict = strict;
	test.responses_ns = 0;
	test.lost = sim_reader_lost(test.reader);
	test.uncertain = false;
	test.began_real_ns = sim_clock_real_ns();
	*test.obstacle = '\0';
	sim_host_pace_begin(host, &test.pace);
}

/* ---- actions ------------------------------------------------------------------------- */

static bool is_action(const struct sim_call *call)
{
	const struct sim_verb *verb = call->verb;

	if (call->from) /* management has its own clients, who get its errors */
		return false;
	if (verb->subject == SIM_ON_CLUSTER)
		return sim_verb_has_effect(verb);
	return strcmp(verb->name, "show") != 0 && strcmp(verb->name, "audio") != 0;
}

/* Free text is left out, because it may contain a password. */
static void describe(const struct sim_call *call, char line[TEXT_SIZE])
{
	const struct sim_verb *verb = call->verb;
	struct sdl_text text = sdl_text_in(line, TEXT_SIZE);

	sdl_text_put(&text, "%s%s%s", call->subject, *call->subject ? " " : "", verb->name);
	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		if (call->args[i] && sim_control_is_token(&verb->args[i]))
			sdl_text_put(&text, " %s", call->args[i]);
}

static uint32_t add_action(const struct sim_call *call)
{
	char text[TEXT_SIZE];
	uint32_t number;

	follow();
	if (call->verb->subject != SIM_ON_CLUSTER)
		test.responses_ns = sim_host_now(call->host) + ACTION_RESPONSE_NS;
	describe(call, text);
	number = actions_add(test.actions, &(struct action){ .at_ns = sim_host_now(call->host),
							     .text = text,
							     .verb = call->verb,
							     .fault_seq = call->host->fault_seq });
	if (call->verb->run == sim_do_at && call->args[2])
		actions_await_fault(test.actions, number, call->args[2]);
	return number;
}

/* The harness itself plugs and unplugs a simulated phone or gateway, and logs users in. */
static bool is_done_by_harness(const struct sim_call *call)
{
	if (call->verb->run == sim_do_unplug)
		return !sim_host_outside(call->host, call->subject);
	return call->verb->subject == SIM_ON_CLUSTER || call->verb->run == sim_do_login;
}

/* Only checks are to decide a rerun, and not a key of a phone that the rerun has unplugged. */
static bool recovery_is_prevented(struct sim_host *host)
{
	const struct effect_rerun *rerun = effects_rerun(host);

	return rerun->phase == RERUN_AFTER &&
	       !strcmp(sim_json_string(rerun->plan, "without"), "recovery");
}

static const char *refusal_text(const struct action *a, char text[TEXT_SIZE])
{
	snprintf(text, TEXT_SIZE, "refused: %s: %s: %s", a->text, a->error, a->why);
	return text;
}

/* A refusal that is known by the end of the command fails the command, so that the test's traceback
 * names the line. */
static int run_action(struct sim_call *call)
{
	const unsigned serial = test.serial;
	char text[TEXT_SIZE];
	struct action *a;
	int result;

	call->action = add_action(call);
	result = sim_verb_run(call);
	if (test.serial != serial)
		return result;
	follow();
	a = actions_at(test.actions, call->action);
	a->delivered |= is_done_by_harness(call);
	if (call->ignored)
		action_refuse(a, ACTION_NOT_DONE, call->ignored);
	if (result == 0 && actions_hung_up_late(test.actions, call->action))
		return 0;
	if (result == 0 && *a->error && test.strict && !recovery_is_prevented(call->host))
		result = sim_fail(call->err, SIM_FAILED,
				  "%s\nA refused action fails the test; " ADVICE
				  ". To explore, pass strict=False (in Java, strict(false)).",
				  refusal_text(a, text));
	else if (result < 0 && call->err->status == SIM_FAILED)
		sim_error_append(call->err, "\nThis fails the test; " ADVICE ".");
	if (result < 0) {
		action_refuse(a, ACTION_NOT_DONE, call->err->text);
		a->expected = true; /* the test has got the error */
	}
	return result;
}

/* ---- outstanding results ------------------------------------------------------------- */

struct wait {
	unsigned serial;
	uint32_t first; /* action */
	bool placed;	/* also for the faults that are placed at a signal */
	struct sim_pace pace;
};

static bool is_settled(void *arg)
{
	const struct wait *w = arg;
	const int64_t now_ns = sim_host_now(test.host);
	const int64_t slack_ns = sim_host_slack(test.host, &w->pace);
	/* The last command may have removed the obstacle, so this wait counts from its own start. */
	const bool early = now_ns < w->pace.began_ns + ACTION_RESPONSE_NS + slack_ns;
	char placed[TEXT_SIZE];

	if (test.serial != w->serial)
		return true;
	follow();
	for (uint32_t i = w->first; i <= actions_count(test.actions); i++) {
		if (action_settles_at(actions_at(test.actions, i), slack_ns) > now_ns)
			return false;
		if (early && actions_lost(test.actions, i))
			return false;
	}
	sim_host_unstruck(test.host, placed, sizeof(placed));
	return !early || !w->placed || !*placed;
}

/* On a loaded machine, a silent program may only be waiting for a processor. */
static void let_programs_run(struct sim_host *host)
{
	size_t n;
	struct sim_program *programs = sim_host_programs(host, &n);

	for (size_t i = 0; i < n; i++)
		if (!sim_host_spawned(host, &programs[i]))
			sim_host_ask(host, &programs[i]);
}

/* An action that gets no result is refused. */
static int await_results(struct sim_call *call, struct wait w)
{
	char late[200], why[TEXT_SIZE];
	bool overloaded;

	w.serial = test.serial;
	sim_host_pace_begin(call->host, &w.pace);
	do {
		sim_host_broken(call->host); /* print_exits() reports it */
		sim_host_await(call->host, is_settled, &w, INT64_MAX, "the results of the test");
		let_programs_run(call->host);
	} while (!is_settled(&w) && !sim_host_interrupted(call->host));
	if (test.serial != w.serial || sim_host_interrupted(call->host))
		return sim_fail(call->err, SIM_UNKNOWN, "status: --test: the test was interrupted");
	overloaded = sim_host_overloaded(call->host, &w.pace, late, sizeof(late));
	for (uint32_t i = w.first; i <= actions_count(test.actions); i++) {
		struct action *a = actions_at(test.actions, i);

		if (!actions_lost(test.actions, i))
			continue;
		snprintf(why, sizeof(why), "%s%s%s", action_unanswered(a),
			 overloaded ? ", but the machine is overloaded: " : "",
			 overloaded ? late : "");
		action_refuse(a, ACTION_NOT_DONE, why);
	}
	return 0;
}

static int expect_refusal(struct sim_call *call)
{
	const uint32_t last = actions_count(test.actions);
	char text[TEXT_SIZE];
	struct action *a;

	if (!last || actions_at(test.actions, last)->expected)
		return 0;
	if (await_results(call, (struct wait){ .first = last }) < 0)
		return -1;
	a = actions_at(test.actions, last);
	if (*a->error) {
		a->expected = true;
		fprintf(call->out, "%s\n", refusal_text(a, text));
	}
	return 0;
}

/* ---- the end of the test ------------------------------------------------------------- */

static json_t *finding(const char *code, const char *message)
{
	return json_pack("{s:s, s:o, s:b}", "code", code, "message", sim_json_text(message),
			 "fails", true);
}

static void print_refusals(FILE *out)
{
	char text[TEXT_SIZE], advised[2 * TEXT_SIZE];

	for (uint32_t i = 1; i <= actions_count(test.actions); i++) {
		const struct action *a = actions_at(test.actions, i);

		if (!actions_mistaken(test.actions, i))
			continue;
		snprintf(advised, sizeof(advised), "%s; " ADVICE, refusal_text(a, text));
		sim_json_print_line(out, finding("refused", advised));
	}
	if (test.uncertain)
		sim_json_print_line(out,
				    finding("unknown", "event log entries were lost, so it is "
						       "not known whether an action was refused"));
}

static void print_placed_fault(FILE *out)
{
	char place[TEXT_SIZE / 2], text[TEXT_SIZE];

	sim_host_unstruck(test.host, place, sizeof(place));
	snprintf(text, sizeof(text), "the fault was never injected: %s", place);
	if (*place)
		sim_json_print_line(out, finding("not-injected", text));
}

static void print_exits(FILE *out)
{
	size_t n;
	const struct sim_program *programs = sim_host_programs(test.host, &n);
	char text[TEXT_SIZE];

	for (const struct sim_program *p = programs; p < programs + n; p++) {
		const bool down = p->state == SIM_DOWN && *p->end && !p->ordered &&
				  p->since_ns > test.pace.began_ns;
		json_t *line;

		if (!down && p->died_ns <= test.pace.began_ns)
			continue;
		snprintf(text, sizeof(text),
			 "%s ended unexpectedly: %s; if that is intended, let the test check that "
			 "it is down",
			 p->name, down ? p->end : "it was started again");
		line = finding("exit", text);
		json_object_set_new(line, "program", sim_json_text(p->name));
		if (down)
			json_object_set_new(line, "end", sim_json_text(p->end));
		sim_json_print_line(out, line);
	}
}

static void print_note(FILE *out, const char *code, const char *message)
{
	json_t *line = finding(code, message);

	json_object_set_new(line, "fails", json_false());
	sim_json_print_line(out, line);
}

static void print_time_notes(FILE *out)
{
	const int64_t took_ns = sim_clock_real_ns() - test.began_real_ns;
	const char *obstacle = test.obstacle;
	char notice[SIM_CLOCK_NOTICE_SIZE], text[TEXT_SIZE];

	if (sim_clock_test(host_real_of(test.host)->clock) == SIM_CLOCK_NO_TEST)
		obstacle = "the test's process is remote, is being debugged or cannot follow";
	if (test.host->options.speed > 1) {
		snprintf(text, sizeof(text), "with speed %d, the timers were shorter than CUCM's",
			 (int)test.host->options.speed);
		print_note(out, "speed", text);
	} else if (*obstacle && took_ns >= SIM_CLOCK_NOTICE_NS) {
		snprintf(text, sizeof(text), "%s The option speed shortens the cluster's timers.",
			 sim_clock_notice(obstacle, "The test took", took_ns, notice));
		print_note(out, "real-time", text);
	}
}

static int judge(struct sim_call *call)
{
	if (await_results(call, (struct wait){ .first = 1, .placed = true }) < 0)
		return -1;
	print_refusals(call->out);
	print_placed_fault(call->out);
	print_exits(call->out);
	print_time_notes(call->out);
	forget();
	return 0;
}

/* Only a delay that is long for the test can explain why one of its waits has timed out. */
static int print_overload(struct sim_call *call)
{
	const int64_t took_ns = sim_host_now(call->host) - test.pace.began_ns;
	char late[200];

	if (sim_host_stalled(call->host, &test.pace) > took_ns / STALLED_PART &&
	    sim_host_overloaded(call->host, &test.pace, late, sizeof(late)))
		fprintf(call->out, "%s\n", late);
	return 0;
}

static int print_clock(struct sim_call *call)
{
	char **variables =
		sim_clock_environment(host_real_of(call->host)->clock, (char *[]){ nullptr });

	for (char **v = variables; *v; v++)
		fprintf(call->out, "%s\n", *v);
	free(variables);
	return 0;
}

static int print_deadline(struct sim_call *call)
{
	fprintf(call->out, "%.0f\n", (double)sim_deadline_of_cluster(call->host) / 1e9);
	return 0;
}

static int control_test(struct sim_call *call, const char *step)
{
	if (!strcmp(step, "clock"))
		return print_clock(call);
	if (!strcmp(step, "deadline"))
		return print_deadline(call);
	if (!strcmp(step, "strict") || !strcmp(step, "explore")) {
		begin(call->host, !strcmp(step, "strict"));
		return 0;
	}
	if (!strcmp(step, "cancel")) {
		forget();
		return 0;
	}
	if (!test.actions)
		return sim_fail(call->err, SIM_USAGE,
				"status: --test: no test is running; begin one with --test=strict");
	if (!strcmp(step, "refused"))
		return expect_refusal(call);
	if (!strcmp(step, "overloaded"))
		return print_overload(call);
	if (!strcmp(step, "end"))
		return judge(call);
	return sim_verb_run(call); /* lists the choices */
}

static int run(struct sim_call *call)
{
	if (sim_host_is_virtual(call->host))
		return sim_verb_run(call);
	if (call->verb->run == sim_do_status && sim_call_value(call, "test"))
		return control_test(call, sim_call_value(call, "test"));
	return test.actions && is_action(call) ? run_action(call) : sim_verb_run(call);
}

const struct sim_control_observer client_test_observer = { run, follow, forget };
