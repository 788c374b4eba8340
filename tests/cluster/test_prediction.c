/* Predictions in a copy of the simulation. story/predict.lua has more of their answers. */
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/json_text.h"
#include "sim/verb/predict.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Returns the trace hash, and the size of a recording that is under way during the questions. */
static uint64_t run_asking(const char *questions, off_t *recorded)
{
	char text[2000], wav[300];
	struct sim_run *run;
	struct stat file;
	uint64_t hash;

	snprintf(wav, sizeof(wav), "%s.wav", scenario_path);
	snprintf(text, sizeof(text),
		 "local c = cluster 'sip-lab' c:outside '2001' c:outside 'lab-trunk'\n"
		 "c:talk('1001', '2001') c:phone('1001'):record '%s' advance '1s'\n"
		 "c:phone('1002'):unplug() %s advance '1s' c:phone('1001'):record() advance '1s'\n",
		 wav, questions);
	run = scenario_run(text, 1);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	hash = run->trace_hash;
	scenario_done(run);
	ck_assert_int_eq(stat(wav, &file), 0);
	*recorded = file.st_size;
	unlink(wav);
	return hash;
}

START_TEST(a_prediction_changes_neither_the_trace_nor_a_file)
{
	off_t plain, asked;
	const uint64_t hash = run_asking("", &plain);

	ck_assert_uint_eq(
		run_asking("assert(c:why('1002', { from = 'lab-trunk' }):find 'would fail') "
			   "assert(c:why('5000', { from = '2001' }):find 'with audio') "
			   "assert(c:why('1001', { from = '6001' }):find 'followed only')",
			   &asked),
		hash);
	ck_assert_int_gt(plain, 8000);
	ck_assert_int_eq(asked, plain);
}
END_TEST

static const char lab[] =
	"return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { hq = 'g' },"
	"gateways = { { 'gw', protocol = 'MGCP', channels = 1 },"
	"{ 'narrow', protocol = 'MGCP', codecs = 'g729' },"
	"{ 'wide', protocol = 'MGCP', codecs = 'g711' } },"
	"route_patterns = { { '911', gateway = 'gw' }, { '9XXXX', gateway = 'narrow' },"
	"{ '800', gateway = 'gw', block = true } },"
	"phones = { { 'SEP000000001001', count = 2, dn = '1001' } } }";

static const char *fact(const json_t *answers, size_t i, const char *key)
{
	return sim_json_string(json_object_get(json_array_get(answers, i), "story"), key);
}

START_TEST(several_calls_are_predicted_each_by_itself)
{
	const struct sim_dialed questions[] = { { "911", "1001" },
						{ "911", "1002" },
						{ "4444", "1001" },
						{ "92000", "wide" },
						{ "1", "nobody" } };
	struct sim_call call = { .interactive = true, .err = &verbs.err };
	json_t *answers;

	verbs_up_as(lab);
	verbs_advance(5);
	call.host = verbs.host;
	call.verb = sim_verb(SIM_ON_CLUSTER, "why");
	answers = sim_predict(&call, questions, 4);
	ck_assert_uint_eq(json_array_size(answers), 4);
	for (size_t i = 0; i < 4; i++) {
		ck_assert_str_eq(fact(answers, i, "outcome"), i < 2 ? "offered" : "failed");
		ck_assert_str_eq(fact(answers, i, "calling"), questions[i].from);
	}
	ck_assert_str_eq(fact(answers, 1, "gateway"), "gw");
	ck_assert_int_eq(json_integer_value(json_object_get(
				 json_object_get(json_array_get(answers, 3), "story"), "cause")),
			 47);
	json_decref(answers);
	ck_assert_ptr_null(sim_predict(&call, questions, 5));
	ck_assert_ptr_nonnull(strstr(verbs.err.text, "nobody"));
}
END_TEST

START_TEST(a_call_without_its_transcoder_fails_at_the_answer)
{
	verbs_up_as(lab);
	verbs_advance(5);
	verb_typed(SIM_ON_CLUSTER, "why", "", "name", "92000", "from", "wide", NULL);
	verb_explains("would fail: it would be dropped when answered");
	verb_explains("transcoder");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_prediction_changes_neither_the_trace_nor_a_file, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE_WITH(several_calls_are_predicted_each_by_itself, NULL, verbs_down),
		SUITE_CASE_WITH(a_call_without_its_transcoder_fails_at_the_answer, NULL,
				verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_prediction", cases, COUNT(cases));
}
