/* Reruns without a fault or its recovery, the calls through which a fault is noticed, and the review of
 * a test that uses a running cluster. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/job.h"
#include "sim/tools/run/series.h"
#include "sim/verb/show/review.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define ON(topology) "local c = cluster '" topology "' "
#define THREE	     ON("three-nodes")
#define IVR                                                                                        \
	THREE "local ivr = c:app('ivr', { ctimanagers = { 'ccm1', 'ccm2' } }) "                    \
	      "ivr:open 'CTIP_6001' expect(ivr, 'LineInService', within '2s') "
#define WAIT	    "advance '5s' "
#define TALK	    "c:talk('1001', '1002') "
#define CALLS(dn)   "c:phone('1001'):call '" dn "' "
#define RINGS(dn)   "c:phone('" dn "'):wait_for_state 'RINGING' "
#define NOTHING_OUT "which took nothing out of service"
#define NO_RECOVERY "never recover"

static struct sim_run *first_run(const char *text)
{
	static char doing[SIM_DOING_SIZE];
	const struct sim_run_options o = {
		.seed = 1, .speed = 1, .quiet = true, .challenge = true, .doing = doing
	};
	struct sim_run *run = calloc(1, sizeof(*run));
	FILE *f = fopen(scenario_path, "w");

	fputs(text, f);
	fclose(f);
	sim_scenario_run(run, scenario_path, &o);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	return run;
}

static struct sim_run *challenge(const char *text)
{
	struct sim_run *run = first_run(text);

	challenge_run(run);
	ck_assert_int_eq(run->verdict, SIM_PASSED);
	return run;
}

static const struct sim_report_warning *note_of(const struct sim_run *run, const char *code)
{
	for (size_t i = 0; i < run->warnings_n; i++)
		if (!strcmp(run->warnings[i].code, code))
			return &run->warnings[i];
	return NULL;
}

/* A note is about line 2. */
static const struct {
	const char *text;
	unsigned faults, needed;
	const char *note;
} tests[] = {
	{ THREE TALK, 0, 0, NULL },
	{ THREE "c:kill 'ccm1' c:phone('1001'):wait_for_node 'ccm2'", 1, 1, NULL },
	{ THREE "c:kill 'ccm1' " WAIT TALK "c:start 'ccm1' " WAIT, 1, 1, NULL },
	{ THREE "c:kill 'ccm1' c:clear_faults() " TALK, 1, 1, NULL },
	{ THREE "for _ = 1, 3 do with_down('ccm1', function() " WAIT "end) " WAIT "end " TALK, 1, 1,
	  NULL },
	{ THREE
	  "c:crash_at('ccm1:callmanager', 'CcSetupReq') c:phone('1003'):call '1004' " WAIT TALK,
	  1, 1, NULL },
	{ IVR "c:kill 'ccm1:ctimanager' " WAIT "c:talk('1002', '6001')", 1, 1, NULL },
	{ THREE "c:kill 'ccm3' -- nowarn\n" TALK, 0, 0, NULL },
	{ THREE "\nwith_down('ccm3', function() " TALK "end)", 1, 0, NOTHING_OUT },
	{ THREE "c:kill 'ccm1'\nc:break_replication 'ccm2' " WAIT TALK, 2, 1, NOTHING_OUT },
	{ THREE "c:kill 'ccm1' " WAIT "\nc:at('ccm2:callmanager', 'CcSetupReq', 'kill ccm3') " TALK,
	  2, 1, NOTHING_OUT },
	{ IVR "\nc:kill 'ccm1:ctimanager' " WAIT TALK, 1, 0, NO_RECOVERY },
	{ ON("gateways") "c:talk('hq-gw', '5551001')\nc:power_off 'ccm1' advance '1s' "
			 "c:phone('1001'):wait_for_state 'CONNECTED'",
	  1, 0, NOTHING_OUT },
	{ THREE "\nc:unplug '1003' " WAIT "c:plug '1003' " TALK, 1, 0, NO_RECOVERY },
	{ IVR "\nc:kill 'ccm1:ctimanager' " WAIT TALK "ivr:open 'CTIP_6002'", 1, 0,
	  "a refused command" },
};

START_TEST(a_fault_is_reported_unless_a_check_depends_on_it)
{
	struct sim_run *run = challenge(tests[_i].text);
	const struct sim_report_warning *note = note_of(run, "challenge");

	ck_assert_msg(!note == !tests[_i].note, "%s", note ? note->message : tests[_i].text);
	ck_assert_msg(
		!note || (note->note && note->line == 2 && strstr(note->message, tests[_i].note)),
		"%d: %s", note->line, note->message);
	ck_assert_uint_eq(run->challenged, tests[_i].faults);
	ck_assert_uint_eq(run->needed, tests[_i].needed);
	ck_assert_uint_eq(run->undecided, note && strstr(note->message, "may not depend"));
	scenario_done(run);
}
END_TEST

START_TEST(a_challenge_that_runs_out_of_time_makes_the_verdict_unknown)
{
	struct sim_run *run = first_run(THREE "\nc:kill 'ccm1' " WAIT TALK);

	*sim_job_signal = SIGALRM;
	challenge_run(run);
	*sim_job_signal = 0;
	ck_assert_int_eq(run->verdict, SIM_UNKNOWN);
	ck_assert_ptr_nonnull(strstr(run->err.text,
				     ":2: the scenario passed, but its challenge ran out of time"));
	scenario_done(run);
}
END_TEST

/* The same call after a fault on its way, and after another. */
static const struct {
	const char *start, *on_way, *beside, *call;
} ways[] = {
	{ ON("hunting"), "c:kill 'ccm3' ", "c:kill 'ccm3:ctimanager' ",
	  CALLS("7000") RINGS("1011") },
	{ ON("hunting"), "c:unplug '1011' advance '5m' ", "c:unplug '1019' advance '5m' ",
	  CALLS("7003") RINGS("1012") },
	{ "local c = cluster [[ return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = "
	  "'g' }, "
	  "phones = { { 'A', dn = '1001' }, { 'B', dn = '1002', cfur = '1003' }, { 'C', dn = "
	  "'1003' }, "
	  "{ 'D', dn = '1004' } } } ]] ",
	  "c:unplug '1002' advance '5m' " CALLS("1002"),
	  "c:unplug '1004' advance '5m' " CALLS("1003"), RINGS("1003") },
	{ IVR, "c:kill 'ccm1:ctimanager' ", "c:kill 'ccm2:ctimanager' ",
	  "ivr:auto 'answer' " CALLS("6001") "c:phone('1001'):wait_for_state 'CONNECTED'" },
	{ IVR, "c:kill 'ccm1:ctimanager' ", "c:kill 'ccm3' ", "c:talk('1001', '6001')" },
};

START_TEST(a_fault_is_noticed_through_the_way_of_a_call)
{
	for (int on_way = 0; on_way < 2; on_way++) {
		char text[1000];
		struct sim_run *run;

		snprintf(text, sizeof(text), "%s%s" WAIT "%s", ways[_i].start,
			 on_way ? ways[_i].on_way : ways[_i].beside, ways[_i].call);
		run = challenge(text);
		ck_assert_msg((note_of(run, "unnoticed-fault") == NULL) == on_way, "%s", text);
		ck_assert_msg(run->needed == (unsigned)on_way, "%s", text);
		scenario_done(run);
	}
}
END_TEST

/* Returns NULL after an input error. */
static const char *review(const char *request)
{
	static char text[8000];
	struct sim_call call = { .host = verbs.host,
				 .err = &verbs.err,
				 .out = fmemopen(memset(text, 0, sizeof(text)), sizeof(text),
						 "w") };
	const int result = sim_review(&call, request);

	fclose(call.out);
	ck_assert_msg(result == 0 || verbs.err.status == SIM_USAGE, "%s", request);
	return result == 0 ? text : NULL;
}

START_TEST(a_review_has_the_notes_of_a_scenario)
{
	struct sim_expectation x = { .kind = EXPECT_STATE, .subject = "SEP000000000001" };
	char request[200];
	double frozen;

	verbs_up();
	frozen = (double)sim_host_now(verbs.host) / 1e9;
	verb_do(SIM_ON_CLUSTER, "freeze", "", "ccm1", NULL);
	ck_assert_ptr_nonnull(strstr(review("{}"), "no check follows it"));
	ck_assert_str_eq(review("{\"from\": 1}"), "");
	sim_review_check(verbs.host, &x);
	ck_assert_ptr_nonnull(strstr(review("{}"), "before SEP000000000001 had detected it"));
	verbs_advance(120);
	ck_assert_str_eq(review("{}"), "");
	for (int stale = 0; stale < 2; stale++) {
		snprintf(
			request, sizeof(request),
			"{\"events\": [{\"event\": \"NewCall\", \"received\": %f, \"asked\": %f}]}",
			frozen + (stale ? -0.001 : 0.001), frozen + 1);
		ck_assert_int_eq(!!strstr(review(request), "from before 'freeze ccm1'"), stale);
	}
	ck_assert_ptr_nonnull(strstr(review("{\"challenge\": true}"), "\"SEP000000000001\""));
	verbs_down();
}
END_TEST

START_TEST(any_review_gets_lines_of_json_or_an_input_error)
{
	static const char *const keys[] = { "from", "now", "events", "alarms", "challenge", "x" };
	static const char *const values[] = {
		"-1",
		"1",
		"1e300",
		"true",
		"null",
		"[1, {}]",
		"[{\"event\": 1, \"received\": 0, \"asked\": 1e300}]",
		"[{\"event\": \"\\n\", \"received\": 0, \"asked\": 1e9}]"
	};
	unsigned seed = 1, answers = 0;

	verbs_up();
	verb_do(SIM_ON_CLUSTER, "kill", "", "ccm3", NULL);
	for (int round = 0; round < 300; round++) {
		char request[400] = "{";
		const char *text;

		for (int i = rand_r(&seed) % 2; i >= 0; i--) {
			const char *key = keys[(size_t)rand_r(&seed) % COUNT(keys)];

			snprintf(request + strlen(request), 100, "\"%s\": %s%s", key,
				 values[(size_t)rand_r(&seed) % COUNT(values)], i ? ", " : "}");
		}
		text = review(request);
		answers += text != NULL;
		for (; text && *text; text = strchr(text, '\n') + 1) {
			json_t *line = json_loadb(text, strcspn(text, "\n"), 0, NULL);

			ck_assert_msg(*sim_json_string(line, "message"), "%s", request);
			json_decref(line);
		}
	}
	ck_assert_uint_gt(answers, 20);
	verbs_down();
}
END_TEST

#define EACH(test, n)                                                                              \
	{                                                                                          \
#test, test, scenario_set_up, scenario_tear_down, .loop_to = (int)(n)              \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_challenge_that_runs_out_of_time_makes_the_verdict_unknown,
				scenario_set_up, scenario_tear_down),
		EACH(a_fault_is_reported_unless_a_check_depends_on_it, COUNT(tests)),
		EACH(a_fault_is_noticed_through_the_way_of_a_call, COUNT(ways)),
		SUITE_CASE(a_review_has_the_notes_of_a_scenario),
		SUITE_CASE(any_review_gets_lines_of_json_or_an_input_error),
	};

	return suite_main(argc, argv, "cluster/test_challenge", cases, COUNT(cases));
}
