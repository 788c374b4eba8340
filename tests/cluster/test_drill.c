/* The rows and verdicts of `rehome drill`, in virtual time, with applications that are scripted in Lua. */
#include "sim/base/json_text.h"
#include "tests/lib/drill.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <string.h>
#include <unistd.h>

#define SAMPLE "callm*-frozen-ringing,cti*-killed-ringing,cti*-frozen-connected"
#define NODES  "node-killed-idle,node-frozen-connected"

#define HANDLE(body)	" function handle(call) " body " end "
#define ON(event, body) " function handlers." event "(e) " body " end "
#define AFTER_ANSWER(time, body)                                                                   \
	ON("CallStateChanged", "if e.state == 'CONNECTED' then advance '" time "' " body " end")

/* Only phone 1001 can call the port, and CTIP_6002 has no backup. */
#define RESTRICTED RESTRICTED_WITH("")
#define RESTRICTED_WITH(more)                                                                      \
	"return { nodes = { 'ccm1', 'ccm2' }, groups = { a = { 'ccm1', 'ccm2' }, b = { 'ccm1' } "  \
	"}, "                                                                                      \
	"pools = { a = 'a', b = 'b' }, partitions = { 'P' }, search_spaces = { S = { 'P' } }, "    \
	"phones = { { 'SEP000000000001', dn = '1002', pool = 'a' }, "                              \
	"{ 'SEP000000000002', dn = '1001', css = 'S', pool = 'a', model = 7970, sip = true }, "    \
	"{ 'SEP000000000003', dn = '1003', css = 'S', pool = 'b' } }, "                            \
	"ports = { { 'CTIP_6001', dn = '6001', partition = 'P', pool = 'a' }, "                    \
	"{ 'CTIP_6002', dn = '6002', pool = 'b' } }, "                                             \
	"users = { ivr = { application = true, password = 'ivr', "                                 \
	"groups = { 'Standard CTI Enabled' }, devices = { 'CTIP_6001', 'CTIP_6002' } } }, " more   \
	" }"

#define HOT_DESK                                                                                   \
	"return { nodes = { 'ccm1', 'ccm2' }, groups = { a = { 'ccm1', 'ccm2' } }, pools = { a = " \
	"'a' }, "                                                                                  \
	"phones = { { 'DESK', dn = '1001', extension_mobility = true }, { 'B', dn = '1002' } }, "  \
	"numbers = { { '2001' } }, device_profiles = { { 'P', lines = { '2001' }, users = { "      \
	"'ann' } } }, "                                                                            \
	"users = { ann = { password = 'a' }, ivr = { application = true, password = 'ivr', "       \
	"groups = { 'Standard CTI Enabled' }, devices = { 'DESK' } } } }"
/* It opens the phone again when its line has changed and the condition holds. */
#define FOLLOWS(condition)                                                                         \
	"devices = { 'DESK' } local open = '1001'" ON(                                             \
		"DeviceInService", "if e.line ~= open and " condition " then open = e.line "       \
				   "app:close 'DESK' advance '1s' app:open 'DESK' end")

#define END_USER                                                                                   \
	"return { nodes = { 'ccm1', 'ccm2' }, groups = { a = { 'ccm1' } }, pools = { a = 'a' }, "  \
	"phones = { { 'SEP1', dn = '1001' } }, ports = { { 'CTIP_6001', dn = '6001' } }, "         \
	"directory_servers = { { 'ldap1' } }, users = { ivr = { password = 'ivr', "                \
	"groups = { 'Standard CTI Enabled' }, devices = { 'CTIP_6001' } } } }"

static const struct example examples[] = {
	/* Correct applications. */
	{ "", .actions = "answer", .sample = "*" },
	{ "devices = { 'CTIRP_5000' }" HANDLE("app:redirect(call.device, '1008')"), "redirect",
	  .number = "5000" },
	{ AFTER_ANSWER("1s", "late = true app:drop(e.device)") ON(
		  "CallClosed", "late = nil") "local usual = resume function resume(call) if late "
					      "then app:drop(call.device) else usual(call) end end",
	  .actions = "answer, hangup" },
	{ AFTER_ANSWER("0s", "app:transfer(e.device, '1002')"), .actions = "answer, transfer" },
	{ HANDLE("app:drop(call.device)"), "reject", "*-connected", .outcome = "never connected" },
	{ "devices = { 'SEP000000000001' }" HANDLE(""), "", .number = "1001" },
	{ ON("ProviderOutOfService", "app:provider_close() advance '8s' app:provider_open()"),
	  .actions = "answer",
	  .sample = "cti*-killed-idle,cti*-frozen-ringing,cti*-frozen-connected" },
	/* Other clusters. */
	{ "managers = { 'ccm3', 'ccm1' } devices = { 'CTIP_7001', 'CTIP_6001' }", "answer",
	  .number = "7001", "two-groups", .sample = NODES },
	{ "", "answer", .cluster = "auto-restart", .sample = NODES },
	{ "devices = { 'SEP000000000001' }", "answer", .number = "1001", "sip-phones" },
	{ "devices[2] = 'CTIP_6002'", "answer", .cluster = RESTRICTED },
	{ "devices = { 'CTIP_6002' }", "answer", "@(callm*|node*)",
	  "ccm1 is the only CallManager of its group 'b'", "6002", .cluster = RESTRICTED },
	{ "managers = { 'ccm1' }", "answer", "@(cti|node)*", "ccm1 has the only CTIManager",
	  .cluster = "one-ctimanager", .sample = NODES ",callm*-killed-idle" },
	{ "", "answer", .cluster = "gateways", .from = "hq-gw", .sample = "*" },
	{ "", "answer", .cluster = "gateways", .from = "branch-gw", .sample = "*" },
	{ "", "answer", .cluster = END_USER, .sample = "directory" },
	{ FOLLOWS("true"), .number = "1001", HOT_DESK, .sample = "login" },
	/* Bugs. */
	{ AFTER_ANSWER("1s", "app:drop(e.device)"), "answer, hangup", "cti*-connected",
	  "ignored-snapshot",
	  .says = "CallDisconnect failed with PROTOCOL_TIMEOUT, and it did not" },
	{ FOLLOWS("false"), .rows = "login*", "old-lines", "1001", HOT_DESK, .sample = "login",
	  .says = "DESK/2001" },
	{ FOLLOWS("e.line ~= '1001'"), .rows = "login*", "old-lines", "1001", HOT_DESK,
	  .sample = "login", .says = "DESK/1001" },
	{ ON("ProviderOutOfService", "app:provider_close() pcall(app.provider_open, app)"),
	  "answer", "directory-outage", .outcome = "shut-down", .cluster = END_USER,
	  .sample = "cti*-killed-idle,directory" },
	{ "function resume(call) app:drop(call.device) end", "answer", "cti*-@(ringing|connected)",
	  .outcome = "dropped-call", .cluster = "gateways", .from = "branch-gw" },
	{ ON("ProviderOutOfService",
	     "local usual = handle" HANDLE("") "advance '2s' app:provider_close() advance '1s' "
					       "handle = usual app:provider_open()"),
	  "answer", "cti*", .outcome = "released-call" },
	{ "managers = { 'ccm1' }", "answer", "@(cti|node)*", .outcome = "no-backup" },
	{ ON("ProviderOutOfService", "app:provider_close()"), "answer", "@(cti|node)*",
	  .outcome = "shut-down" },
	{ "function resume() end", "answer", "cti*-ringing", .outcome = "ignored-snapshot" },
	{ "function resume(call) app:drop(call.device) end", "answer", "cti*-@(ringing|connected)",
	  .outcome = "dropped-call" },
	{ ON("LineOutOfService", HANDLE("")), "answer", "!(application-restart)",
	  .outcome = "not-resumed", .sample = "callm*-killed-idle,fallback,restart" },
	{ ON("CallClosed", "if e.cause == 'CALLMANAGER_FAILURE' then" HANDLE("") "end"), "answer",
	  "callm*-@(ringing|connected)", .outcome = "stale-call" },
	{ ON("DeviceOutOfService",
	     "if e.cause == 'NOCALLMANAGER_AVAILABLE' then app:close(e.device) end"),
	  "answer", "group-down", .outcome = "not-reopened",
	  .sample = "callm*-killed-idle,group-down" },
};

START_TEST(exactly_the_expected_rows_fail_or_are_skipped)
{
	check_example(&examples[_i], SAMPLE);
}
END_TEST

/* Building blocks of applications that do more than answer. `outages` counts the failovers. */
#define OUTAGES                                                                                    \
	" local outages = 0 " ON("LineOutOfService", "if e.device == devices[1] then "             \
						     "outages = outages + 1 end")
#define ROUTE(destination)                                                                         \
	" devices = { 'CTIRP_5000' } local n = 0 " OUTAGES HANDLE(                                 \
		"n = n + 1 app:redirect(call.device, tostring(" destination "))")
#define GREET(body)  OUTAGES " local n = 0 " AFTER_ANSWER("0s", "n = n + 1 " body)
#define DTMF(digits) " app:dtmf(e.device, " digits ") "
/* Sends a call to the first free port. lost: what it does when it loses sight of a call. */
#define POOL(lost)                                                                                 \
	" devices = { 'CTIRP_5000', 'CTIP_6001', 'CTIP_6002', 'CTIP_6003' } local taken = {} "     \
	"function resume(call) if call.state ~= 'CONNECTED' then handle(call) "                    \
	"elseif taken[call.dn] ~= 'for good' then taken[call.dn] = call.call_handle end "          \
	"end " HANDLE("if call.dn ~= '5000' then taken[call.dn] = call.call_handle "               \
		      "app:answer(call.device) return end "                                        \
		      "for i = 2, #devices do local dn = devices[i]:sub(6) "                       \
		      "if not taken[dn] then app:redirect(call.device, dn) return end end "        \
		      "app:drop(call.device)")                                                     \
		ON("CallClosed", "if taken[e.dn] ~= 'for good' then taken[e.dn] = nil end")        \
			ON("CallObservationEnded", lost)
#define LEAKS_6001 "if e.dn ~= '6001' then taken[e.dn] = nil end"
#define MENU(body) OUTAGES ON("Dtmf", body)
#define IDLE	   "cti*-killed-idle"
#define BUSY	   "cti*-killed-ringing,cti*-killed-connected"

static const struct example works[] = {
	/* What varies by design. */
	{ ROUTE("1003 + n % 3"), .number = "5000", .sample = BUSY },
	{ ROUTE("1002 + math.random(3)"), .number = "5000" },
	{ ROUTE("1008 - n % 2"), .number = "5000" },
	{ ROUTE("call.calling == '1008' and 1003 or 1004"), .number = "5000" },
	{ GREET(DTMF("tostring(90 + n)")), .says = "digits of 'dtmf' on calls to 6001 vary" },
	{ GREET("if n % 3 == 0 then " DTMF("'1'") " end"), .actions = "answer" },
	{ POOL("taken[e.dn] = nil"), .number = "5000", .sample = BUSY },
	{ POOL("taken[e.dn] = nil devices[2], devices[4] = devices[4], devices[2]"),
	  .number = "5000", .sample = "cti*-killed-connected" },
	{ "local resting" HANDLE(
		  "if resting then app:drop(call.device) else app:answer(call.device) end")
		  ON("CallClosed",
		     "if not resting then resting = true advance '700ms' resting = false end"),
	  .actions = "answer" },
	{ MENU("if e.digits == '#' then app:transfer(e.device, '1003') end"), "answer, transfer",
	  .keys = "1,#", .sample = BUSY },
	{ ON("CallStateChanged",
	     "if e.state == 'CONNECTED' and e.called == '6001' then "
	     "app:consult(e.device, '1003', { party = e.calling }) end") " function handle(call) "
									 "if call.state == "
									 "'OFFERING' then "
									 "app:answer(call.device) "
									 "end end",
	  .actions = "answer, consult" },
	/* What cannot be checked. */
	{ "devices = { 'SEP000000000001' }" HANDLE(""), .number = "1001",
	  .says = "did nothing with" },
	{ "devices = { 'CTIP_6001', 'CTIP_6002', 'CTIP_6003', 'CTIP_6004' }",
	  .says = "do not call 6004, because --numbers is 2" },
	{ "devices[2] = 'CTIP_6002'" HANDLE(
		  "if call.dn == '6001' then app:answer(call.device) end"),
	  .says = "do not call 6002, because its healthy run did not pass" },
	{ "devices[2] = 'CTIP_6002'", .cluster = RESTRICTED, .sample = "callm*-killed-idle",
	  .says = "CTIP_6002 had no working CallManager" },
	{ ROUTE("1003"), .number = "5000", .keys = "1", .says = "No keys were pressed" },
	{ "devices = { 'CTIRP_5000' }", .number = "5000", .says = "takes more than 8 calls" },
	{ ROUTE("1003"), .number = "5000", .says = "the destination of further calls is busy" },
	/* Bugs. */
	{ ROUTE("1003 + (call.calling == '1005' and 3 * outages or 0)"), NULL, "*", "other-work",
	  "5000", .says = "one of several simultaneous calls" },
	{ ROUTE("1003 + 3 * outages"), NULL, "*", "other-work", "5000",
	  .says = "expected: redirect 1003; seen: redirect 1006" },
	{ ROUTE("1003") " function resume(call) app:redirect(call.device, '1006') end", NULL,
	  "*-ringing", "other-work", "5000", .sample = "cti*-killed-ringing," IDLE,
	  .says = "the interrupted call" },
	{ ROUTE("1003 + n % (3 - outages)"), NULL, "*", "unused-destination", "5000",
	  .says = "'redirect 1005'" },
	{ ROUTE("1002 + math.random(3 - outages)"), NULL, "*", "unused-destination", "5000",
	  .says = "'redirect 1005'" },
	{ GREET("app:transfer(e.device, outages > 0 and '1004' or '1003')"), NULL, "*",
	  "other-work", .says = "seen: transfer 1004" },
	{ GREET("for _ = 0, outages do " DTMF("'7'") " end"), NULL, "*", "other-work",
	  .says = "expected: dtmf 7; seen: dtmf 77" },
	{ GREET("for _ = 0, outages do " DTMF("tostring(100 + n)") " end"), NULL, "*",
	  .outcome = "other-work" },
	{ GREET(DTMF("'7'")) " function resume(e) " DTMF("'7'") " end", NULL, "*", "other-work",
	  .sample = "cti*-killed-connected", .says = "the interrupted call" },
	{ GREET("if outages > 0 then advance '2s' app:drop(e.device) end"), NULL, "*", "other-work",
	  .says = "seen: answer, hangup" },
	{ GREET("for _ = 0, outages do " DTMF("tostring(n)") " end"), NULL, "*",
	  .outcome = "repeated-request" },
	{ OUTAGES HANDLE("for _ = 0, outages do app:answer(call.device) end"), NULL, "*",
	  .outcome = "repeated-request" },
	{ OUTAGES
	  " local n = 0 " HANDLE("n = n + outages if n < 2 then app:answer(call.device) end"),
	  NULL, "*", .outcome = "lost-capacity" },
	{ "devices[2] = 'CTIP_6002'" OUTAGES HANDLE(
		  "if call.dn == '6001' or outages == 0 then app:answer(call.device) end"),
	  NULL, "*", "not-resumed", .says = "a new call to 6002" },
	{ POOL("taken[e.dn] = e.dn == '6001' and 'for good' or nil"), NULL, "*-connected",
	  "lost-capacity", "5000", .sample = "cti*-killed-connected," IDLE,
	  .says = "only 2 of the calls to 5000 at once, but took 3" },
	{ OUTAGES HANDLE("if outages < 2 then app:answer(call.device) end"), NULL, "repeated-*",
	  "stale-call", .sample = "repeated," IDLE, .says = "After fault 2" },
	{ POOL(LEAKS_6001), NULL, "repeated-*", "lost-capacity", "5000", .sample = "repeated" },
	{ ON("CallObservationEnded",
	     "lost = e.call_handle") " function resume(e) if e.call_handle == lost and e.state ~= "
				     "'CONNECTED' then handle(e) end end",
	  NULL, "repeated-*", "ignored-snapshot", .sample = "repeated", .says = "After fault 5" },
	{ MENU("app:transfer(e.device, tostring(1002 + e.digits + outages))"), NULL, "*",
	  "other-work", .keys = "1" },
	{ MENU("if e.call_handle ~= lost then app:transfer(e.device, '1003') end")
		  ON("CallObservationEnded", "lost = e.call_handle"),
	  NULL, "*", "ignored-snapshot", .keys = "1", .sample = "cti*-killed-connected" },
};

START_TEST(the_work_after_a_fault_is_compared_with_the_healthy_run)
{
	check_example(&works[_i], IDLE);
}
END_TEST

START_TEST(cal_03_cal_05_ctf_07_required_losses_are_counted_but_not_blamed)
{
	static const char *const lost[] = {
		"0", "1 (CAL-03)", "1 (CAL-05)", "0", "1 (CTF-09)", "0"
	};

	run_drill(&examples[0], "c*-frozen-*");
	ck_assert_uint_eq(drill_count(&drill, "passed"), COUNT(lost));
	for (size_t i = 0; i < COUNT(lost); i++) {
		const struct drill_row *row = &drill.rows[i];
		struct drill_cells cells;

		drill_cells(&drill, row, &cells);
		ck_assert_str_eq(cells.lost, lost[i]);
		ck_assert_int_gt(drill_number(row, "detected_ms"), 20000);
		ck_assert_int_ge(drill_number(row, "service_ms"), drill_number(row, "detected_ms"));
		ck_assert_int_lt(drill_number(row, "service_ms"), 75000);
	}
}
END_TEST

#define AT_FIRST_SNAPSHOT(body)                                                                    \
	" local usual = resume function resume() resume = usual " body " end "
#define REOPEN	     "app:close(devices[1]) advance '300ms' app:open(devices[1])"
#define LOG_IN_AGAIN "app:provider_close() advance '300ms' app:provider_open()"

static const struct example restarts[] = {
	{ AT_FIRST_SNAPSHOT(REOPEN), .outcome = "closed its device or line, and lost a call" },
	{ AT_FIRST_SNAPSHOT(LOG_IN_AGAIN), .outcome = "shut its provider down, and lost a call" },
	/* The calls of a phone do not depend on the application. */
	{ "devices = { 'SEP000000000001' }" AT_FIRST_SNAPSHOT(REOPEN), .number = "1001" },
};

START_TEST(apf_03_a_call_that_is_lost_by_closing_fails_the_row)
{
	const char *cause = restarts[_i].outcome;

	run_drill(&restarts[_i], "cti*-killed-ringing,cti*-killed-connected");
	for (size_t i = 0; i < 2; i++) {
		struct drill_cells cells;

		drill_cells(&drill, &drill.rows[i], &cells);
		ck_assert_str_eq(cells.code, cause ? "released-call" : "");
		ck_assert_str_eq(cells.lost, cause ? "1" : "0");
		ck_assert_msg(!cause || strstr(cells.cause, cause), "%s", cells.cause);
	}
}
END_TEST

START_TEST(ctf_09_a_call_that_timed_out_before_the_application_closed_is_not_blamed)
{
	static const struct example late = {
		.behavior = ON("ProviderOutOfService", LOG_IN_AGAIN),
		.cluster = RESTRICTED_WITH("parameters = { ['Owner Alive Timer'] = 1 }")
	};

	run_drill(&late, "cti*-frozen-ringing,cti*-frozen-connected");
	for (size_t i = 0; i < 2; i++) {
		ck_assert_str_eq(drill_text(&drill.rows[i], "required_by"), "CTF-09");
	}
	ck_assert_uint_eq(drill_count(&drill, "passed"), 2);
}
END_TEST

START_TEST(the_call_of_an_application_that_does_not_return_is_lost)
{
	static const struct example stranded = { .behavior = "managers = { 'ccm1' }" };

	run_drill(&stranded, "cti*-killed-*");
	for (size_t i = 0; i < 3; i++)
		ck_assert_int_eq(drill_number(&drill.rows[i], "calls_lost"), i != DRILL_IDLE);
}
END_TEST

/* The node of the caller and of the CTIManager fails, and the port's CallManager does not. */
START_TEST(cal_04_only_a_tapi_application_is_told_to_drop_a_preserved_call)
{
	char text[1500];
	struct sim_run *run;

	snprintf(text, sizeof(text),
		 "local c = cluster 'two-groups'\n"
		 "local app = c:app('drill', { user = 'ivr', ctimanagers = { 'ccm1', 'ccm3' },\n"
		 "  kind = '%s', extended = true })\n"
		 "app:open('CTIP_7001')\n"
		 "on(app, 'NewCall', function(call) app:answer(call.device) end)\n"
		 "on(app, 'ExistingCall', function(call) app:drop(call.device) end)\n"
		 "local p = probe(app, { number = '7001', caller = 'SEP000000000002',\n"
		 "  lines = { 'CTIP_7001/7001' }, actions = 'answer', keeps = '10s' })\n"
		 "p:starts(within '30s') p:call 'connected'\n"
		 "p:without('ccm1') c:kill 'ccm1' p:recovers()\n",
		 _i ? "JTAPI" : "TAPI");
	run = scenario_run(text, 1);
	ck_assert_msg(run->verdict == (_i ? SIM_FAILED : SIM_PASSED), "%s", run->err.text);
	ck_assert_pstr_eq(
		json_string_value(json_object_get(run->probe, _i ? "code" : "required_by")),
		_i ? "dropped-call" : "CAL-04");
	scenario_done(run);
}
END_TEST

START_TEST(a_longer_pause_reveals_a_late_action)
{
	const struct example late = { AFTER_ANSWER("8s", "app:drop(e.device)"), .pause_ms = 10000 };

	run_healthy(&late, NULL);
	ck_assert_str_eq(drill_text(&drill.healthy, "actions"), "answer, hangup");
}
END_TEST

START_TEST(a_slow_first_request_does_not_hide_an_ignored_snapshot)
{
	static const struct example slow = { .behavior = "function resume() end" HANDLE(
						     "advance '500ms' app:answer(call.device)") };

	run_drill(&slow, "ctimanager-killed-ringing");
	ck_assert_str_eq(drill_text(&drill.rows[0], "code"), "ignored-snapshot");
}
END_TEST

START_TEST(a_ringing_row_without_a_request_on_its_way_is_unknown)
{
	static const char *const changes[][2] = {
		{ HANDLE("advance '2s' app:answer(call.device)"), "had not reacted" },
		{ "managers = { 'ccm2', 'ccm1' }", "handled the call before the fault" },
	};
	struct drill_row *row;

	run_healthy(&examples[0], "ctimanager-killed-ringing");
	row = drill.rows;
	drill_plan(&drill);
	for (size_t i = 0; i < COUNT(changes); i++) {
		drill_behaves(changes[i][0]);
		json_decref(row->result.told);
		run_row(row);
		ck_assert_int_eq(row->result.verdict, SIM_UNKNOWN);
		ck_assert_msg(strstr(drill_text(row, "cause"), changes[i][1]), "%s",
			      drill_text(row, "cause"));
	}
}
END_TEST

START_TEST(a_device_that_is_forgotten_at_a_new_login_is_named)
{
	static const struct example forgetful = {
		.behavior = "devices[2] = 'CTIP_6002'" ON(
			"ProviderOutOfService",
			"devices[2] = nil app:provider_close() advance '1s' app:provider_open()")
	};
	struct drill_cells cells;

	run_drill(&forgetful, "node-killed-idle");
	drill_cells(&drill, &drill.rows[0], &cells);
	ck_assert_str_eq(cells.not_reopened, "CTIP_6002");
	ck_assert_str_eq(cells.service, "-");
	ck_assert_ptr_nonnull(strstr(cells.cause, "logged in again"));
}
END_TEST

START_TEST(a_failure_after_an_unplanned_outage_is_unknown)
{
	static const struct example disturbed = {
		.behavior = ON("DeviceInService",
			       "if e.node == '2' then c:drop_link('app:drill', 'ccm1')" HANDLE(
				       "") "end")
	};

	run_drill(&disturbed, "callmanager-killed-idle");
	ck_assert_uint_eq(drill_count(&drill, "unknown"), 1);
	ck_assert_str_eq(drill_text(&drill.rows[0], "code"), "overload");
}
END_TEST

static const struct example unhealthy[] = {
	{ "devices = {}", .outcome = "had no line in service" },
	{ "devices = { 'SEP000000000002' }", .outcome = "refused with ACCESS_TO_DEVICE_DENIED" },
	{ "", .outcome = "A call to 4711 from any phone does not reach", "4711" },
	{ "", .outcome = "which has opened CTIP_6001/6001", "5000" },
	{ HANDLE(""), .outcome = "ignored the call to 6001" },
	{ "", .outcome = "no action after the keys 1", .keys = "1" },
	{ HANDLE("app:redirect(call.device, '4711')"), .outcome = "CallRedirect was refused" },
	{ ON("CallClosed", HANDLE("")), .outcome = "did not handle a second call" },
	{ "managers = { 'ccm2' }", .outcome = "at ccm2, where no CTIManager",
	  .cluster = "one-ctimanager" },
};

START_TEST(a_healthy_run_that_fails_says_why)
{
	const char *cause;

	run_healthy(&unhealthy[_i], NULL);
	cause = series_text(&drill.healthy.result, "why");
	ck_assert_msg(strstr(cause, unhealthy[_i].outcome), "%s", cause);
	ck_assert_int_eq(drill.healthy.result.verdict, SIM_FAILED);
}
END_TEST

/* Takes the action if the line stays out of service for that long. */
#define AFTER_OUTAGE(time, action)                                                                 \
	" local since " ON("LineInService", "since = nil")                                         \
		ON("LineOutOfService", "local this = {} since = this advance '" time "' "          \
				       "if since == this then " action " end")

static const struct example outages[] = {
	{ "", .sample = "*-killed-ringing,node-part*-conn*,fallback,repeated,overload,wan",
	  .says = "never had to handle a refusal" },
	{ "devices = { 'SEP000000000001' }", .number = "1001", "sip-phones",
	  .sample = "power-loss,callm*-frozen-idle" },
	{ "managers = { 'ccm1' }", .rows = "@(power|rolling)*", "ccm1 has the only CTIManager",
	  .cluster = "one-ctimanager", .sample = "power-loss,rolling,wan" },
	{ "managers = { 'ccm1' }", .rows = "@(power|rolling)*", "no-backup",
	  .sample = "power-loss,rolling,wan" },
	{ AFTER_ANSWER("0s", "if e.called == '6001' then "
			     "app:consult(e.device, '1003', { party = e.calling }) end")
		  HANDLE("if call.state == 'OFFERING' and not lost then app:answer(call.device) "
			 "end")
			  ON("Response", "lost = lost or e.result == 'RESOURCE_NOT_AVAILABLE'"),
	  .rows = "overload", "not-resumed", .sample = "overload,callm*-killed-idle" },
	/* Only an outage of real length reveals these. */
	{ AFTER_OUTAGE("30s", "app:provider_close()"), .rows = "@(group|wan)*", "shut-down",
	  .sample = "group-down,wan,callm*-killed-idle" },
	{ "local old" AFTER_ANSWER("45s", "old = true") "function resume(call) "
							"if old then app:drop(call.device) end end",
	  .rows = "cti*", "dropped-call", .sample = "cti*-frozen-connected" },
};

START_TEST(long_outages_fail_only_for_bugs)
{
	check_example(&outages[_i], NULL);
}
END_TEST

START_TEST(the_times_are_those_of_the_last_fault_that_was_noticed)
{
	run_drill(&(struct example){ .behavior = "" }, "power-loss,overload,rolling");
	ck_assert_int_gt(drill_number(&drill.rows[0], "service_ms"), 30000);
	ck_assert_int_lt(drill_number(&drill.rows[0], "service_ms"), 90000);
	ck_assert_ptr_null(drill_finding(&drill.rows[1], "service_ms"));
	ck_assert_int_gt(drill_number(&drill.rows[2], "service_ms"), 1000);
	ck_assert_int_lt(drill_number(&drill.rows[2], "service_ms"), 30000);
}
END_TEST

/* It has 6 slots, and loses one with each call that does not end normally. */
#define SLOTS                                                                                      \
	" local free, held = 6, {} " HANDLE(                                                       \
		"if free > 0 then free = free - 1 held[call.call_handle] = true "                  \
		"app:answer(call.device) end")                                                     \
		ON("CallClosed", "if held[e.call_handle] and e.cause == 'NORMALCALLCLEARING' "     \
				 "then free = free + 1 end")

static const struct example rare[] = {
	{ AFTER_OUTAGE("30s", "app:provider_close()"), .rows = "long*", "shut-down",
	  .sample = "long,callm*-killed-idle" },
	{ SLOTS, .rows = "many*", "stale-call", .sample = "many,callm*-killed-connected" },
	{ ON("ProviderInService",
	     "if not lost and e.node ~= '1' then app:provider_close() end lost = true"),
	  .rows = "start-without-cti*", "no-start", .sample = "start-without,cti*-killed-idle" },
};

START_TEST(starts_long_outages_and_leaks_have_rows)
{
	check_example(&rare[_i], NULL);
}
END_TEST

#define QUIT(event, condition) ON(event, "if " condition " then app:provider_close() end")

/* says: a part of the advice; NULL = there is none. */
static const struct example advised[] = {
	{ QUIT("ProviderOutOfService", "true"), .outcome = "shut-down",
	  .sample = "c*-killed-idle,long", .says = "handles ProviderOutOfService" },
	{ QUIT("LineOutOfService", "true"), .outcome = "shut-down", .sample = IDLE ",group-down",
	  .says = "handles LineOutOfService" },
	{ "function resume() app:provider_close() end", .outcome = "shut-down",
	  .sample = "cti*-killed-*", .says = "handles ExistingCall" },
	{ QUIT("ProviderOutOfService", "true"), .outcome = "shut-down", .sample = IDLE,
	  .says = "ProviderOutOfService or LineOutOfService" },
	{ QUIT("Response", "e.result == 'PROVIDER_CLOSED'"), .outcome = "shut-down",
	  .sample = "cti*-killed-*", .says = "handles a failed request" },
	{ "function resume() end", .outcome = "ignored-snapshot", .sample = BUSY,
	  .says = "handles ExistingCall" },
	{ ON("LineOutOfService", HANDLE("")), .outcome = "not-resumed", .sample = "c*-killed-idle",
	  .says = "handles LineInService" },
	{ ON("ProviderOutOfService", HANDLE("")), .outcome = "not-resumed",
	  .sample = "c*-killed-idle", .says = "handles ProviderInService" },
	{ ON("CallClosed", "if e.cause == 'CALLMANAGER_FAILURE' then" HANDLE("") "end"),
	  .outcome = "stale-call", .sample = "callm*-killed-*", .says = "handles CallClosed" },
	{ POOL(LEAKS_6001), .outcome = "lost-capacity", "5000", .sample = "repeated,c*-killed-idle",
	  .says = "CallObservationEnded" },
	/* No event is to blame. */
	{ ON("LineOutOfService", HANDLE("app:hold(call.device)")), .outcome = "not-resumed",
	  .sample = "callm*-killed-idle" },
	{ ON("LineOutOfService", HANDLE("app:provider_close()")), .outcome = "shut-down",
	  .sample = "callm*-killed-idle" },
};

START_TEST(advice_names_only_the_events_that_all_rows_support)
{
	const struct example *e = &advised[_i];
	json_t *failures;
	char *text, *advice;

	run_drill(e, e->sample);
	failures = drill_failures(&drill);
	text = drill_failure_text(json_array_get(failures, 0));
	advice = strchr(text, '\n') + 1;
	ck_assert_str_eq(sim_json_string(json_array_get(failures, 0), "code"), e->outcome);
	ck_assert_msg(e->says ? strstr(advice, e->says) != NULL : !*advice, "%s", text);
	free(text);
	json_decref(failures);
}
END_TEST

START_TEST(repeated_lines_of_output_are_counted)
{
	json_t *failures;

	run_drill(&(struct example){ .behavior = "managers = { 'ccm1' }" }, "cti*-killed-idle");
	json_object_set_new(drill.rows[0].result.told, "log",
			    json_string("log:\n| a\n| b\n| b\n| bc\n| a\n| a\n| a\nfull log: x"));
	failures = drill_failures(&drill);
	ck_assert_str_eq(json_string_value(json_object_get(json_array_get(failures, 0), "output")),
			 "| a\n| b (2 times)\n| bc\n| a (3 times)");
	json_decref(failures);
}
END_TEST

static int run_trials(struct drill *d, struct drill_row *rows, size_t n, struct sim_error *err)
{
	(void)d;
	(void)err;
	for (size_t i = 0; i < n; i++)
		run_row(&rows[i]);
	return 0;
}

static json_t *run_random(const char *behavior, unsigned n)
{
	run_healthy(&(struct example){ .behavior = behavior }, NULL);
	drill_select_random(&drill, n, 1);
	drill_plan(&drill);
	run_trials(&drill, drill.rows, drill.rows_n, NULL);
	return drill_failures(&drill);
}

START_TEST(a_correct_application_passes_random_sequences)
{
	json_t *failures = run_random("", 25);

	ck_assert_msg(!json_array_size(failures), "%s", json_dumps(failures, 0));
	json_decref(failures);
}
END_TEST

START_TEST(a_failure_is_shrunk_or_reported_as_not_repeating)
{
	char directory[] = "/tmp/drill-XXXXXX";
	struct sim_error err;
	json_t *failures, *group;

	json_decref(run_random(ON("ProviderOutOfService", "app:provider_close()"), 3));
	drill.scenarios = mkdtemp(directory);
	if (_i)
		drill_behaves("");
	ck_assert_int_eq(drill_shrink(&drill, run_trials, &err), 0);
	failures = drill_failures(&drill);
	group = json_array_get(failures, 0);
	ck_assert_uint_eq(json_array_size(failures), 1);
	ck_assert_str_eq(sim_json_string(group, "code"), "shut-down");
	ck_assert_pstr_eq(json_string_value(json_array_get(json_object_get(group, "suspects"), 0)),
			  "ProviderOutOfService");
	ck_assert(json_equal(json_object_get(group, "repeats"), json_boolean(!_i)));
	ck_assert_int_eq(json_array_size(json_object_get(group, "steps")) == 1, !_i);
	ck_assert_int_eq(access(sim_json_string(group, "scenario"), R_OK) == 0, !_i);
	json_decref(failures);
	sim_remove_tree(directory);
}
END_TEST

START_TEST(only_the_heartbeat_option_shortens_an_outage)
{
	const bool shortcut = _i;
	char totals[DRILL_TOTALS_SIZE];
	json_t *json;

	run_healthy(&examples[0], "ctimanager-frozen-connected");
	drill.heartbeat_s = shortcut;
	drill_plan(&drill);
	run_row(drill.rows);
	ck_assert_msg(drill.rows->result.verdict == SIM_PASSED, "%s",
		      series_text(&drill.rows->result, "why"));
	ck_assert_int_eq(drill_number(drill.rows, "detected_ms") < 30000, shortcut);
	ck_assert_int_eq(strstr(drill_totals(&drill, totals), "with --heartbeat 1s") != NULL,
			 shortcut);
	json = drill_json(&drill);
	ck_assert_int_eq(json_is_integer(json_object_get(json, "heartbeat_s")), shortcut);
	json_decref(json);
}
END_TEST

#define APP CLUSTER "local app = c:app('ivr', { ctimanagers = { 'ccm1' } }) "

START_TEST(invalid_options_are_input_errors)
{
	scenario_refused(APP "probe(c, {})", 2, "write probe(app");
	scenario_refused(APP "probe(app, { number = '1', actions = 'sing' })", 2,
			 "no action 'sing'");
	scenario_refused(APP "probe(app, { number = '1', lines = { 'X/1' } })", 2, "DEVICE/NUMBER");
	scenario_refused(APP "probe(app, { number = '1', keys = '1x' })", 2, "keys must be");
	scenario_refused(APP "probe(app, { number = '1', steps = { {} } })", 2, "list of strings");
	scenario_refused(APP "probe(app, { number = '1', uses = { 'a' } })", 2, "write uses");
	scenario_refused(APP "probe(app, { number = '1', capacity = 2 })", 2, "that many callers");
	scenario_refused(APP "probe(app, { number = '1', others = { { lines = {} } } })", 2,
			 "no option 'lines'");
	scenario_refused(APP "probe(app, { number = '1' }):without 'ccm9'", 2, "no target 'ccm9'");
	scenario_refused("cluster('three-nodes', { parameters = { T = 1 } })", 1,
			 "no service parameter 'T'");
	scenario_refused("cluster('three-nodes', { parameters = { ['T302 Timer'] = 1 } })", 1,
			 "3000");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		EACH(exactly_the_expected_rows_fail_or_are_skipped, examples),
		EACH(the_work_after_a_fault_is_compared_with_the_healthy_run, works),
		SUITE_CASE_WITH(cal_03_cal_05_ctf_07_required_losses_are_counted_but_not_blamed,
				scenario_set_up, drill_tear_down),
		EACH(apf_03_a_call_that_is_lost_by_closing_fails_the_row, restarts),
		SUITE_CASE_WITH(
			ctf_09_a_call_that_timed_out_before_the_application_closed_is_not_blamed,
			scenario_set_up, drill_tear_down),
		SUITE_CASE_WITH(the_call_of_an_application_that_does_not_return_is_lost,
				scenario_set_up, drill_tear_down),
		{ "cal_04_only_a_tapi_application_is_told_to_drop_a_preserved_call",
		  cal_04_only_a_tapi_application_is_told_to_drop_a_preserved_call, scenario_set_up,
		  scenario_tear_down, .loop_to = 2 },
		SUITE_CASE_WITH(a_longer_pause_reveals_a_late_action, scenario_set_up,
				drill_tear_down),
		SUITE_CASE_WITH(a_slow_first_request_does_not_hide_an_ignored_snapshot,
				scenario_set_up, drill_tear_down),
		SUITE_CASE_WITH(a_ringing_row_without_a_request_on_its_way_is_unknown,
				scenario_set_up, drill_tear_down),
		SUITE_CASE_WITH(a_device_that_is_forgotten_at_a_new_login_is_named, scenario_set_up,
				drill_tear_down),
		SUITE_CASE_WITH(a_failure_after_an_unplanned_outage_is_unknown, scenario_set_up,
				drill_tear_down),
		EACH(starts_long_outages_and_leaks_have_rows, rare),
		EACH(advice_names_only_the_events_that_all_rows_support, advised),
		SUITE_CASE_WITH(repeated_lines_of_output_are_counted, scenario_set_up,
				drill_tear_down),
		SUITE_CASE_WITH(a_correct_application_passes_random_sequences, scenario_set_up,
				drill_tear_down),
		{ "a_failure_is_shrunk_or_reported_as_not_repeating",
		  a_failure_is_shrunk_or_reported_as_not_repeating, scenario_set_up,
		  drill_tear_down, .loop_to = 2 },
		EACH(long_outages_fail_only_for_bugs, outages),
		{ "only_the_heartbeat_option_shortens_an_outage",
		  only_the_heartbeat_option_shortens_an_outage, scenario_set_up, drill_tear_down,
		  .loop_to = 2 },
		SUITE_CASE_WITH(the_times_are_those_of_the_last_fault_that_was_noticed,
				scenario_set_up, drill_tear_down),
		EACH(a_healthy_run_that_fails_says_why, unhealthy),
		SUITE_CASE_WITH(invalid_options_are_input_errors, scenario_set_up, drill_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_drill", cases, COUNT(cases));
}
