/* Refused actions: found for every kind of actor, and judged by the rules in docs/reference/scenarios.md. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

/* One line: a and b are SCCP phones, and s is a SIP phone. */
#define CAST                                                                                       \
	"local c = cluster [[ return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, "          \
	"pools = { p = 'g' }, phones = { { 'SEPA', dn = '1001' }, { 'SEPB', dn = '1002' }, "       \
	"{ 'SEPS', dn = '1003', sip = true, model = 7961 } } } ]] "                                \
	"local a, b, s = c:phone 'SEPA', c:phone 'SEPB', c:phone 'SEPS' "
#define TALKING CAST "a:call '1003' settle '9s' s:answer() settle '9s' "
#define APP(options)                                                                               \
	"local c = cluster 'three-nodes' local ivr = c:app('ivr', { ctimanagers = { 'ccm1' "       \
	"}, " options "}) "
#define DESK "local c = cluster 'softphones' settle '9s' local d = c:app 'ada' "
#define BRANCH                                                                                     \
	"local c = cluster 'branch-office' "                                                       \
	"local a, s = c:phone '2001', c:phone '2003' "
#define CHECK "never(c, 'SDLLinkOOS', within '1s')\n"

static const struct {
	const char *before, *action, *error;
} refused[] = {
	{ CAST, "a:answer()", "ILLEGAL_CALLSTATE" },
	{ CAST, "s:answer()", "ILLEGAL_CALLSTATE" },
	{ TALKING, "a:dial '1+2'", "INVALID_DTMFDIGITS" },
	{ TALKING, "s:dial '1+2'", "INVALID_DTMFDIGITS" },
	{ CAST, "a:pickup()", "OPERATION_NOT_ALLOWED" },
	{ CAST, "s:pickup()", "OPERATION_NOT_ALLOWED" },
	{ CAST, "a:forward '9999'", "CFWDALL_DESTN_INVALID" },
	{ CAST "c:fill_disk()", "s:forward '1002'", "DB_ERROR" },
	{ CAST "c:slow('phones', 'ccm1', '300ms')", "a:pickup()", "OPERATION_NOT_ALLOWED" },
	{ CAST "c:lock_database()", "a:call('1002', { line = 2.0 })", "UNDEFINED_LINE" },
	{ CAST "c:lock_database()", "s:call('1002#', { line = 2 })", "UNDEFINED_LINE" },
	{ CAST "c:kill 'ccm1' settle '9s'", "a:offhook()", "DEVICE_OUT_OF_SERVICE" },
	{ CAST "c:kill 'ccm1' c:kill 'phones'", "c:cut('ccm1', 'phones')", "NOT_DONE" },
	{ CAST "a:call '1002' settle '9s'", "a:dial '1'", "ILLEGAL_CALLSTATE" },
	{ TALKING, "a:park()", "CALL_PARK_NO_DN" },
	{ TALKING, "s:park()", "CALL_PARK_NO_DN" },
	{ TALKING, "a:select '1002'", "ILLEGAL_CALLSTATE" },
	{ TALKING, "s:select '1002'", "ILLEGAL_CALLSTATE" },
	{ CAST "c:freeze 'ccm1'", "a:call '1002'", "NOT_DONE" },
	{ CAST "c:freeze 'ccm1'", "s:call '1002#'", "NOT_DONE" },
	{ CAST "c:freeze 'phones'", "a:offhook()", "NOT_DONE" },
	{ BRANCH "c:fail_wan 'branch'", "a:call '1001'", "NOT_DONE" },
	{ BRANCH "c:fail_wan 'branch'", "s:call '1001'", "NOT_DONE" },
	{ BRANCH "c:power_off 'ccm1'", "a:offhook()", "NOT_DONE" },
	{ TALKING "c:cut('phones', 'ccm1')", "a:hold()", "NOT_DONE" },
	{ APP("") "c:freeze 'ccm1:ctimanager'", "ivr:open 'CTIP_6001'", "NOT_DONE" },
	{ APP("") "c:kill 'ccm3'", "c:app('x', { user = 'ivr', ctimanagers = { 'ccm3' } })",
	  "NOT_DONE" },
	{ TALKING, "a:join()", "ILLEGAL_CALLSTATE" },
	{ TALKING, "s:dirtrfr()", "ILLEGAL_CALLSTATE" },
	{ TALKING, "a:rmlstc()", "ILLEGAL_CALLSTATE" },
	{ APP(""), "ivr:close 'CTIP_6001'", "DEVICE_NOT_OPEN" },
	{ APP(""), "ivr:open 'SEP000000000008'", "ACCESS_TO_DEVICE_DENIED" },
	{ APP("wait = false"), "ivr:open 'SEP000000000008'", "ACCESS_TO_DEVICE_DENIED" },
	{ APP(""), "ivr:open('CTIP_6001', { dn = '7' })", "UNDEFINED_LINE" },
	{ APP(""), "c:app('x', { password = 'x', ctimanagers = { 'ccm1' } })",
	  "DIRECTORY_LOGIN_FAILED" },
	{ DESK, "d:answer()", "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE" },
	{ DESK, "d:forward '9999'", "CFWDALL_DESTN_INVALID" },
	{ APP("") "c:activate('ccm1', 'webdialer') settle '9s'",
	  "c:app('ccm1:webdialer'):profile('nobody', 'x')", "AUTHENTICATION" },
};

START_TEST(a_refusal_on_the_last_line_fails_unless_it_is_expected)
{
	for (size_t i = 0; i < sizeof(refused) / sizeof(refused[0]); i++) {
		char text[1000];
		struct sim_run *run;

		snprintf(text, sizeof(text), "%s\n%s", refused[i].before, refused[i].action);
		run = scenario_run(text, 1);
		ck_assert_msg(run->verdict == SIM_FAILED && run->refusals_n == 1, "%s: %s",
			      refused[i].action, run->err.text);
		ck_assert_int_eq(run->refusals[0].line, 2);
		ck_assert_str_eq(run->refusals[0].error, refused[i].error);
		scenario_done(run);
		snprintf(text, sizeof(text), "%s expect_refused(function() %s end, '%s')",
			 refused[i].before, refused[i].action, refused[i].error);
		scenario_passes(text);
	}
}
END_TEST

START_TEST(late_and_lost_actions_are_reported_at_their_line)
{
	scenario_ends(CAST "c:freeze 'phones'\na:offhook()", SIM_FAILED, 2, "never handled");
	scenario_ends(BRANCH
		      "c:fail_wan 'branch'\na:offhook() advance '30s' c:restore_wan 'branch' "
		      "advance '5m'",
		      SIM_FAILED, 2, "never reached");
	scenario_ends(BRANCH "c:overload 'ccm1' advance '1s'\ns:call '1001'", SIM_FAILED, 2,
		      "Code Yellow");
	scenario_ends(CAST "c:lock_database()\ns:call('1002', { line = 2 })\nadvance '20s'",
		      SIM_FAILED, 2, "UNDEFINED_LINE");
	scenario_ends(CAST
		      "\nc:at('ccm1:callmanager', 'StationOffHook', 'thaw phones')\na:offhook()",
		      SIM_FAILED, 2, "NOT_DONE");
	scenario_ends(
		APP("") "ivr:open 'CTIP_6001'\nivr:open 'SEP000000000008'\nivr:open 'CTIP_6002'",
		SIM_FAILED, 2, "ACCESS_TO_DEVICE_DENIED");
}
END_TEST

START_TEST(a_refusal_fails_the_run_whatever_else_is_checked)
{
	struct sim_run *run = scenario_run(CAST "\nfor i = 1, 3 do a:answer() end\n" CHECK, 1);

	ck_assert_int_eq(run->verdict, SIM_FAILED);
	ck_assert_uint_eq(run->refusals_n, 1);
	ck_assert_uint_eq(run->refusals[0].count, 3);
	ck_assert_str_eq(run->refusals[0].action, "SEPA answer");
	scenario_done(run);
	scenario_ends(CAST "\na:logout()\n" CHECK, SIM_FAILED, 2, "strict(false)");
	scenario_ends(CAST "\na:answer() c:rest()", SIM_FAILED, 2, "expect_refused");
	scenario_passes(TALKING "a:hold() settle '9s' a:resume() settle '9s' s:hangup()");
	scenario_passes(CAST "a:call '9999' s:call '9999#'");
}
END_TEST

START_TEST(without_strict_mode_a_refusal_is_only_reported)
{
	struct sim_run *run = scenario_run("strict(false)" CAST "a:answer()", 1);

	ck_assert_int_eq(run->verdict, SIM_PASSED);
	ck_assert_uint_eq(run->refusals_n, 1);
	scenario_done(run);
	scenario_ends("strict(false) strict()" CAST "\na:answer()", SIM_FAILED, 2, "refused");
	scenario_refused(CAST "\nstrict 'no'", 2, "write strict(false)");
}
END_TEST

START_TEST(a_fault_that_is_cancelled_before_its_signal_was_never_injected)
{
	static const char *const faults[] = {
		"c:at('ccm1:callmanager', 'CcSetupReq', 'kill ccm1')",
		"c:crash_at('ccm1:callmanager', 'CcSetupReq')",
	};
	static const char *const ends[] = { CHECK, "c:rest()", ("c:clear_faults()" CHECK) };

	for (size_t i = 0; i < 2 * 3; i++) {
		char text[1000];

		snprintf(text, sizeof(text), CAST "\n%s\n%s", faults[i / 3], ends[i % 3]);
		scenario_ends(text, SIM_FAILED, 2, "never injected");
	}
}
END_TEST

START_TEST(both_parties_may_hang_up)
{
	scenario_passes(TALKING "a:hangup() advance '1s' s:hangup()");
	scenario_passes(TALKING "s:hangup() advance '1s' a:hangup()");
	scenario_passes(TALKING
			"a:hangup() advance '1s' expect_refused(function() s:hangup() end)");
	scenario_ends(TALKING "a:hangup() advance '1s'\na:hangup()", SIM_FAILED, 2,
		      "no call to end");
	scenario_ends(TALKING "a:hangup() advance '9s'\ns:hangup()", SIM_FAILED, 2,
		      "no call to end");
	scenario_ends(CAST "\na:hangup() b:hangup()", SIM_FAILED, 2, "no call to end");
}
END_TEST

START_TEST(a_fault_whose_line_was_not_reached_was_never_injected)
{
	scenario_ends(CAST "for _, node in ipairs { first = 'ccm1' } do\nc:kill(node) end " CHECK,
		      SIM_FAILED, 2, "no fault at all");
	scenario_ends(CAST "local function crash()\nc:freeze 'ccm1' end " CHECK, SIM_FAILED, 2,
		      "no fault at all");
	scenario_ends(CAST "on(b, 'StationCallState', function() advance '5s'\nc:kill 'ccm1' end)\n"
			   "a:call '1002' b:wait_for_state 'RINGING'",
		      SIM_FAILED, 2, "still waiting");
	scenario_passes(CAST "if math.random(1) == 1 then c:kill 'ccm1'\nelse c:freeze 'ccm1' end");
	scenario_passes(CAST "if not c then\nc:heal('ccm1', 'phones') end " CHECK);
}
END_TEST

START_TEST(an_expected_refusal_must_happen_for_the_given_reason)
{
	scenario_ends(CAST "\nexpect_refused(function() a:offhook() end)", SIM_FAILED, 2,
		      "it was not refused");
	scenario_ends(CAST "\nexpect_refused(function() a:answer() end, 'DB_ERROR')", SIM_FAILED, 2,
		      "the error was ILLEGAL_CALLSTATE");
	scenario_ends(CAST "\nexpect_refused(function() end)", SIM_USAGE, 2, "no action");
	scenario_refused(CAST "\nexpect_refused(function() end, 'DB_EROR')", 2, "'DB_ERROR'?");
	scenario_refused(CAST "\nexpect_refused(a:answer())", 2, "function()");
	scenario_passes(CAST "expect_refused(function() c:start 'phones' end, 'runs already')");
	scenario_passes(CAST "expect_refused(function() a:offhook { line = 2 } end, 'no line 2')");
	scenario_passes(CAST
			"parallel { function() advance '1s' b:offhook() end, "
			"function() expect_refused(function() advance '2s' a:answer() end) end }");
	scenario_passes(APP(
		"") "ivr:open 'SEP000000000008'"
		    "expect(ivr, 'Response', { result = 'ACCESS_TO_DEVICE_DENIED' }, within '1s')");
	scenario_ends(APP("") "settle '9s'\nivr:open 'SEP000000000008'\n"
			      "expect(ivr, 'Response', within '1s')",
		      SIM_FAILED, 2, "refused: ");
}
END_TEST

START_TEST(strict_mode_allows_interrupted_and_delayed_actions)
{
	scenario_passes(CAST "a:call '1002' c:kill 'ccm1'");
	scenario_passes(CAST "c:freeze 'ccm1' a:call '1002' advance '1s' c:thaw 'ccm1'");
	scenario_passes(BRANCH "c:fail_wan 'branch' a:offhook() a:dial '1001' "
			       "s:call '1002' advance '9s' c:restore_wan 'branch'");
	scenario_passes(APP("") "ivr:open 'CTIP_6001' c:kill 'ccm1' advance '3s'");
	scenario_passes(APP("") "c:at('ccm1:ctimanager', 'CtiDeviceOpenDeviceRes', 'kill "
				"ccm1:ctimanager') ivr:open 'CTIP_6001'");
	scenario_passes(
		APP("") "c:kill 'ccm3' local x = c:app('x', { user = 'ivr', ctimanagers = { "
			"'ccm3' } }) x:open 'CTIP_6001' c:start 'ccm3' expect(x, "
			"'ProviderInService', within '60s')");
	scenario_ends(CAST "\na:answer() advance '1s' c:kill 'ccm1'", SIM_FAILED, 2,
		      "nothing rings");
}
END_TEST

/* A call cannot be held while its redirect is on its way to the other node. */
#define REDIRECTING                                                                                \
	"local c = cluster [[ return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { "              \
	"'ccm1' }, "                                                                               \
	"h = { 'ccm2' } }, pools = { p = 'g', q = 'h' }, phones = { { 'SEPA1', count = 2, dn = "   \
	"'1001', "                                                                                 \
	"pool = 'p' }, { 'SEPB1', count = 2, dn = '2001', pool = 'q' } }, users = { u = { "        \
	"password = 'u', "                                                                         \
	"groups = { 'Standard CTI Enabled' }, devices = { 'SEPA1' } } } } ]] "                     \
	"local a, u = c:phone '1001', c:app('u', { ctimanagers = { 'ccm1' } }) u:open 'SEPA1' "    \
	"c:talk('2001', a) "                                                                       \
	"c:slow('ccm1:callmanager', 'ccm2:callmanager', '800ms') u:redirect('SEPA1', '2002') "     \
	"advance '100ms' c:phone('1002'):call '1001' advance '100ms' "

START_TEST(a_hold_that_only_makes_way_does_not_refuse_its_key)
{
	scenario_passes(REDIRECTING "a:answer() advance '9s'");
	scenario_ends(REDIRECTING "\na:hold() advance '9s'", SIM_FAILED, 2, "refused: ");
}
END_TEST

#define OPENING APP("") "ivr:open 'CTIRP_5000' expect(ivr, 'DeviceInService', within '2s') "

START_TEST(an_open_that_its_own_close_cuts_short_is_not_refused)
{
	scenario_passes(OPENING "ivr:close 'CTIRP_5000' advance '1s'");
	scenario_ends(OPENING "ivr:close 'CTIRP_5000' advance '1s'\nivr:close 'CTIRP_5000'",
		      SIM_FAILED, 2, "DEVICE_NOT_OPEN");
}
END_TEST

#define ON_RING	  CAST "a:call '1002' on(b, 'StationCallState', { state = 'RingIn' }, function()\n"
#define CONNECTED "expect(a, 'StationCallState', { state = 'Connected' }, within '2s') "

START_TEST(a_check_that_was_not_made_does_not_pass)
{
	scenario_ends(ON_RING CONNECTED "end) advance '1s'", SIM_FAILED, 2,
		      "timed out waiting for");
	scenario_passes(ON_RING CONNECTED "end) advance '1s' b:answer()");
	scenario_passes(ON_RING "while true do " CONNECTED "end end) advance '1s' b:answer()");
	scenario_ends(ON_RING CONNECTED
		      "\nexpect(c, 'SDLLinkOOS', within '1s') end) advance '1s' b:answer()",
		      SIM_FAILED, 3, "SDLLinkOOS");
	scenario_ends(CAST "\neventually(function() return 0 end, within '1s')", SIM_FAILED, 2,
		      "condition");
	scenario_ends(CAST "\nalways(function() return 0 end, within '1s')", SIM_FAILED, 2,
		      "condition");
	scenario_passes(CAST
			"always(function() return 2 + seen(c, 'SDLLinkOOS') end, within '1s')");
	scenario_ends(CAST "on(c, 'SDLLinkOOS', function() assert(false) end)\na:answer()",
		      SIM_FAILED, 2, "refused: ");
	scenario_ends(CAST "\nc:at('ccm1:callmanager', 'StationOffHook', 'kill ccm1')\n" CHECK,
		      SIM_FAILED, 2, "never injected");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_refusal_on_the_last_line_fails_unless_it_is_expected),
		CASE(late_and_lost_actions_are_reported_at_their_line),
		CASE(a_refusal_fails_the_run_whatever_else_is_checked),
		CASE(without_strict_mode_a_refusal_is_only_reported),
		CASE(a_fault_that_is_cancelled_before_its_signal_was_never_injected),
		CASE(strict_mode_allows_interrupted_and_delayed_actions),
		CASE(a_hold_that_only_makes_way_does_not_refuse_its_key),
		CASE(an_open_that_its_own_close_cuts_short_is_not_refused),
		CASE(a_check_that_was_not_made_does_not_pass),
		CASE(both_parties_may_hang_up),
		CASE(a_fault_whose_line_was_not_reached_was_never_injected),
		CASE(an_expected_refusal_must_happen_for_the_given_reason),
	};

	return suite_main(argc, argv, "cluster/test_refusals", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
