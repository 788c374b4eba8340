/* The stories of calls: rehome why, its trials, failed checks and effect lines. The scenarios are in
 * story/, and a failure's line number includes the lines of setup.lua. */
#include <stdio.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const char *const scenarios[] = { "fixes",  "trial", "stories", "many", "branch",
					 "hidden", "route", "predict", "names" };

START_TEST(why_explains_calls)
{
	scenario_passes_after_setup("tests/cluster/story", scenarios[_i]);
}
END_TEST

static struct sim_run *run_file(const char *before, const char *path, const char *after)
{
	char all[8000];
	FILE *f = fopen(path, "r");
	size_t n = (size_t)snprintf(all, sizeof(all), "%s", before);

	ck_assert_ptr_nonnull(f);
	n += fread(all + n, 1, sizeof(all) - n - 1, f);
	ck_assert(feof(f));
	fclose(f);
	snprintf(all + n, sizeof(all) - n, "%s", after);
	return scenario_run(all, 1);
}

static struct sim_run *run_after_setup(const char *text)
{
	return run_file("", "tests/cluster/story/setup.lua", text);
}

static const char *const callers[] = { "PHONE", "SIP",	"OUTSIDE", "DESK", "PORT",
				       "POINT", "MAIL", "gateway", "trunk" };

START_TEST(each_fix_works_for_each_kind_of_caller)
{
	char choice[40];
	struct sim_run *run;

	snprintf(choice, sizeof(choice), "local caller = '%s' ", callers[_i]);
	run = run_file(choice, "tests/cluster/story/callers.lua", "");
	ck_assert_msg(run->verdict == SIM_PASSED, "%s: %s", callers[_i], run->err.text);
	scenario_done(run);
}
END_TEST

START_TEST(a_call_that_is_forwarded_from_a_failed_port_ends_normally)
{
	struct sim_run *run = run_file("", "tests/cluster/story/overcome.lua", "");

	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	scenario_done(run);
}
END_TEST

static const struct {
	const char *text, *says;
} stories[] = {
	{ "local c = cluster [[ return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = "
	  "'g' },"
	  "media_resources = { { 'XC', type = 'transcoder' } }, media_groups = { { 'mg', members = "
	  "{ 'XC' } } },"
	  "media_lists = { { 'ml', groups = { 'mg' } } }, route_patterns = { { '9XXX', gateway = "
	  "'narrow' } },"
	  "gateways = { { 'wide', protocol = 'MGCP', codecs = 'g711' },"
	  "{ 'narrow', protocol = 'MGCP', codecs = 'g729', media_list = 'ml', answer = true } } } "
	  "]] "
	  "c:gateway('wide'):call '9000' advance '3s' error((c:why('narrow'):gsub('%s+', ' ')))",
	  "wide has no media resource group list" },
	{ "local c = cluster [[ return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = "
	  "'g' },"
	  "phones = { { 'SEPA', dn = '1001' }, { 'SEPB', dn = '1001' } } } ]] say(c:why '1001')",
	  "SEPA, SEPB" },
};

START_TEST(why_names_the_right_devices)
{
	struct sim_run *run = scenario_run(stories[_i].text, 1);

	ck_assert_msg(strstr(run->err.text, stories[_i].says), "%s", run->err.text);
	scenario_done(run);
}
END_TEST

static const struct {
	const char *text, *says;
} misses[] = {
	{ "c:talk('2001', '1002')", "its partition Staff was not in the search space Lobby" },
	{ "c:talk('1001', '7002')", "The hunt list Closed was disabled" },
	{ "call('2001', '1002') c:phone('1002'):wait_for_state('RINGING', within '1s')",
	  "search space Lobby" },
	{ "call('1001', '5000') expect(c:phone '2001', 'StationCallState', within '1s')",
	  "Forward No Answer of 5000 sent the call to 1007" },
	{ "c:fail_wan 'branch' c:talk('3001', '1001', within '2s')", "WAN link of branch" },
	{ "c:talk('1001', '8100', { gateway = 'gw', sent = '100' })",
	  "1001 talks with 8100 through gw as 100, but the call left through gw as 8100" },
	{ "c:talk('1001', '8100', { sent_calling = 5551001 })", "through gw as 8100 from 1001" },
	{ "c:talk('1001', '1007', { gateway = 'gw' })",
	  "the call did not leave the cluster: 1007 answered it" },
	{ "c:outside('spare', { respond = 'answer' }) "
	  "c:talk('1001', '912125550100', { gateway = 'main' }, within '3m')",
	  "but the call left through spare as 12125550100" },
	{ "c:outside('spare', { respond = 'answer' }) "
	  "c:talk('1001', '912125550100', { gateway = 'main' }, within '3m')",
	  "\nstory of the call:\n  1001 called 912125550100" },
	/* The end of a long story is kept. */
	{ "c:talk('1001', '1007') for _ = 1, 90 do c:phone('1007'):hold() advance '50ms' "
	  "c:phone('1007'):resume() advance '50ms' end c:phone('1007'):unplug() "
	  "c:phone('1001'):wait_for_state('IDLE', within '1s')",
	  "and dropped the call" },
	{ "local t = c:talk('1001', '1007') c:phone('1007'):hold() advance '1s' c:kill 'ccm1' "
	  "t:expect_preserved(within '5s')",
	  "1007 put the call on hold" },
};

START_TEST(a_failed_check_tells_the_story_of_its_call_once)
{
	struct sim_run *run = run_after_setup(misses[_i].text);
	const char *found = strstr(run->err.text, misses[_i].says);

	ck_assert_int_eq(run->verdict, SIM_FAILED);
	ck_assert_msg(found && !strstr(found + 1, misses[_i].says), "%s", run->err.text);
	scenario_done(run);
}
END_TEST

#define KILL_CCM2 "c:kill 'ccm2' advance '1s' "
#define ROUTES                                                                                     \
	"2 phones lost service (not yet restored); 1 trunk went out of service; 1 trunk lost a "   \
	"node; 1 hunt "                                                                            \
	"list went out of service"

static const struct {
	const char *text, *effect;
} effects[] = {
	{ KILL_CCM2 "try('1002', '1001', 'would fail')", ROUTES },
	/* A wrong number is not the fault's doing. */
	{ KILL_CCM2 "call('1001', '1002') call('2001', '1006') call('2002', '4999') "
		    "call('1006', '1001') assert(c:why '1001')",
	  ROUTES "; 1 call rerouted; 2 new calls failed" },
	{ "local ivr = c:app('ivr', { user = 'ivr', ctimanagers = { 'ccm1' } }) ivr:open "
	  "'CTIRP_5000' advance '1s' call('1001', '5000') "
	  "c:kill 'app:ivr' c:phone('1007'):wait_for_state 'RINGING' c:phone('1007'):answer() "
	  "c:phone('1001'):wait_for_state 'CONNECTED'",
	  "1 route point lost service (not yet restored); 1 provider lost service (not yet "
	  "restored); 1 call rerouted" },
};

START_TEST(an_effect_line_counts_new_calls_and_routes)
{
	struct sim_run *run = run_after_setup(effects[_i].text);

	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	ck_assert_str_eq(sim_json_string(json_array_get(run->effects, 0), "effect"),
			 effects[_i].effect);
	scenario_done(run);
}
END_TEST

/* Programs use the low 24 bits of a global call ID as a key for the whole cluster. */
START_TEST(each_node_has_its_own_range_of_call_ids)
{
	struct sim_run *run = run_after_setup(
		"local seen = {} for _, phone in ipairs { '1001', '1002', '2001' } do "
		"call(phone, '4999') local id = c:why(phone):match '|(%d+)' or '0' "
		"local range = tonumber(id) % 2^24 // 2^19 assert(not seen[range], id) "
		"seen[range] = true end");

	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	scenario_done(run);
}
END_TEST

#define EACH(test, n)                                                                              \
	{                                                                                          \
#test, test, scenario_set_up, scenario_tear_down, .loop_to = (int)(n)              \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		EACH(why_explains_calls, COUNT(scenarios)),
		EACH(each_fix_works_for_each_kind_of_caller, COUNT(callers)),
		EACH(a_call_that_is_forwarded_from_a_failed_port_ends_normally, 1),
		EACH(why_names_the_right_devices, COUNT(stories)),
		EACH(a_failed_check_tells_the_story_of_its_call_once, COUNT(misses)),
		EACH(an_effect_line_counts_new_calls_and_routes, COUNT(effects)),
		EACH(each_node_has_its_own_range_of_call_ids, 1),
	};

	return suite_main(argc, argv, "cluster/test_call_story", cases, COUNT(cases));
}
