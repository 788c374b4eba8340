/* Names in scenarios and transcripts: accepted spellings, and the choices that errors offer. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

#define ACTORS PHONES "local ivr = c:app('ivr', { ctimanagers = { 'ccm1' } })\n"
#define EVENTS "'rehome reference events' lists them"
#define CODES  "'rehome reference codes' lists them"

START_TEST(an_unknown_name_lists_the_choices_or_a_command_that_does)
{
	static const char *const rows[][2] = {
		{ "c:zzz()", "'rehome manual' lists them" },
		{ "a:zzz()", "call, conference" },
		{ "local function later() c:zzz() end", "'rehome manual' lists them" },
		{ "c:cut('ccm1', 'ccm2', { zzz = 1 })", "one_way" },
		{ "c:app('x', { zzz = 1 })", "config, ctimanagers" },
		{ "c:app('x', { ctimanagers = { 'zzz' } })", "ccm1, ccm2, ccm3" },
		{ "c:app('x', { ctimanagers = { 'ccm1' } })", "valid choices: ivr" },
		{ "c:phone 'zzz'", "SEP000000000001, SEP000000000002" },
		{ "c:phone '999'", "1001, 1002" },
		{ "zzz()", "expect, expect_audio" },
		{ "clause 'zzz'", "'rehome clauses' lists them" },
		{ "seen(ivr, 'zzz')", EVENTS },
		{ "local function later() seen(ivr, 'zzz') end", EVENTS },
		{ "seen(ivr, 'jtapi.ConnAlertinEv')", "did you mean 'jtapi." },
		{ "seen(c, 'zzz')", EVENTS },
		{ "seen(c, 'SDLLinkOOS', { zzz = 1 })", "ClusterID, LinkID" },
		{ "seen(ivr, 'DeviceInService', { zzz = 1 })", "valid choices: device" },
		{ "seen(ivr, 'DeviceInService', { device = 'zzz' })", "CTIP_6001, CTIP_6002" },
		{ "seen(ivr, 'LineInService', { dn = '9' })", "1001, 1002" },
		{ "seen(ivr, 'NewCall', { state = 'zzz' })", "OFFERING" },
		{ "seen(ivr, 'Response', { result = 'zzz' })", CODES },
		{ "expect_refused(function() end, 'ZZZ')", CODES },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char text[400];

		snprintf(text, sizeof(text), ACTORS "%s", rows[i][0]);
		scenario_refused(text, 4, rows[i][1]);
	}
	scenario_refused("> cluster three-nodes\n> start-app ivr\n> app zzz open 6001\n", 3,
			 "valid choices: ivr");
}
END_TEST

static uint64_t trace_hash(const char *text)
{
	struct sim_run *run = scenario_run(text, 1);
	uint64_t hash = run->trace_hash;

	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	scenario_done(run);
	return hash;
}

START_TEST(numbers_and_hyphens_give_the_same_run_as_names_and_underscores)
{
	static const char *const rows[][2] = {
		{ "c:phone('SEP000000000003'):call '1002'", "c:phone('1003'):call '1002'" },
		{ "c:phone('SEP000000000003'):call '1002'", "c:phone(1003):call(1002)" },
		{ "ivr:open 'CTIP_6001'", "ivr:open '6001'" },
		{ "c:drop_link('ccm1', 'ccm2')", "c['drop-link'](c, 'ccm1', 'ccm2')" },
		{ "c:at('ccm1:callmanager', 'CcSetupReq', 'drop_link ccm2 ccm3') a:call '1002'",
		  "c:at('ccm1:callmanager', 'CcSetupReq', 'drop-link ccm2 ccm3') a:call '1002'" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char text[2][400];

		for (size_t k = 0; k < 2; k++)
			snprintf(text[k], sizeof(text[k]), ACTORS "%s advance '1s'", rows[i][k]);
		ck_assert_msg(trace_hash(text[0]) == trace_hash(text[1]), "%s", rows[i][1]);
	}
}
END_TEST

START_TEST(a_transcript_accepts_numbers_and_hyphens)
{
	scenario_ends("> cluster three-nodes\n> phone 1002 answer\n", SIM_FAILED, 2,
		      "error: SEP000000000002 answer: ILLEGAL_CALLSTATE");
	ck_assert_uint_eq(
		trace_hash("> cluster three-nodes\n> drop-link ccm2 ccm3\n> advance 1s\n"),
		trace_hash("> cluster three-nodes\n> drop_link ccm2 ccm3\n> advance 1s\n"));
}
END_TEST

START_TEST(a_shared_number_is_ambiguous)
{
	scenario_refused("local c = cluster [[ return { nodes = { 'a' }, groups = { g = { 'a' } }, "
			 "pools = { p = 'g' }, phones = { { 'SEP000000000001', dn = '10' }, { "
			 "'SEP000000000002', dn = '10' } } } ]]\nc:phone '10'",
			 2, "number 10 is ambiguous");
}
END_TEST

START_TEST(the_lua_examples_of_the_manual_pass_as_one_scenario)
{
	FILE *page = fopen("docs/reference/scenarios.md", "re");
	char line[500], text[8000] = "";
	bool in_example = false;

	ck_assert_ptr_nonnull(page);
	while (fgets(line, sizeof(line), page)) {
		if (strncmp(line, "```", 3) == 0)
			in_example = strcmp(line, "```lua\n") == 0;
		else if (in_example)
			strncat(text, line, sizeof(text) - strlen(text) - 1);
	}
	fclose(page);
	ck_assert_ptr_nonnull(strstr(text, "parallel {"));
	scenario_passes(text);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(an_unknown_name_lists_the_choices_or_a_command_that_does,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(numbers_and_hyphens_give_the_same_run_as_names_and_underscores,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(a_transcript_accepts_numbers_and_hyphens, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE_WITH(a_shared_number_is_ambiguous, scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(the_lua_examples_of_the_manual_pass_as_one_scenario,
				scenario_set_up, scenario_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_scenario_names", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
