/* talk, expect_preserved, expect_dropped, expect_failover and the waits of phones; the effect of each
 * fault, and the note about one that nobody noticed. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define ON(topology) "local c = cluster '" topology "' "
#define THREE	     ON("three-nodes")
#define IVR                                                                                        \
	THREE "local ivr = c:app('ivr', { ctimanagers = { 'ccm1', 'ccm2' } }) "                    \
	      "ivr:open 'CTIP_6001' expect(ivr, 'LineInService', within '2s') "
#define TALK	  "local call = c:talk('1001', '1002') "
#define PRESERVED "call:expect_preserved(within '10s') "
#define DROPPED	  "call:expect_dropped(within '10s') "
#define FAILOVER  "expect_failover(ivr, 'CTIP_6001', 'ccm2', within '10s') "

/* Two phones whose first CallManager is ccm1: SCCP, SIP, and outside. */
static const char *const pairs[] = {
	THREE "local a, b = c:phone '1001', c:phone '1002' ",
	ON("sip-phones") "local a, b = c:phone '1001', c:phone '1004' ",
	ON("sip-lab") "local a, b = c:outside '2001', c:outside '2002' ",
	ON("sip-lab") "local a, b = c:outside '2001', c:phone '1001' ",
};

static void passes(const char *cast, const char *text)
{
	char all[1500];

	snprintf(all, sizeof(all), "%s%s", cast, text);
	scenario_passes(all);
}

START_TEST(all_phones_have_the_same_states)
{
	passes(pairs[_i],
	       "a:wait_for_state 'IDLE' local call = c:talk(a, b) "
	       "a:wait_for_state 'CONNECTED' b:hold() b:wait_for_state 'ONHOLD' b:resume() "
	       "b:wait_for_state 'CONNECTED' call:hangup() b:wait_for_state 'IDLE' "
	       "c:talk(b, a):hangup() a:wait_for_state 'IDLE'");
	passes(pairs[_i], "local call = c:talk(a, b) c:kill 'ccm1' " PRESERVED
			  "a:hangup() b:hangup() a:wait_for_node 'ccm2' b:wait_for_node 'ccm2' "
			  "assert(a:node() == 'ccm2') c:talk(a, b)");
}
END_TEST

START_TEST(a_held_call_is_dropped_with_its_callmanager)
{
	char text[600];

	passes(pairs[_i], "local call = c:talk(a, b) a:hold() a:wait_for_state 'ONHOLD' c:kill "
			  "'ccm1' " DROPPED);
	snprintf(text, sizeof(text),
		 "%slocal call = c:talk(a, b) a:hold() a:wait_for_state 'ONHOLD' c:kill "
		 "'ccm1' " PRESERVED,
		 pairs[_i]);
	scenario_ends(text, SIM_FAILED, 1, "it was dropped after 'kill ccm1'");
}
END_TEST

static const struct {
	const char *text, *says;
} failures[] = {
	{ THREE TALK PRESERVED, "no fault has touched the call" },
	{ THREE TALK "c:kill 'ccm2' " PRESERVED, "it uses ccm1:callmanager" },
	{ THREE "c:kill 'ccm1' " TALK PRESERVED, "it uses ccm2:callmanager" },
	{ THREE TALK "c:power_off 'ccm1' call:expect_preserved(within '1s')", "have not detected" },
	{ THREE TALK "c:kill 'ccm1' advance '1s' call:hangup() " PRESERVED, "a party has hung up" },
	{ THREE TALK "c:kill 'ccm1' " DROPPED, "it goes on after 'kill ccm1'" },
	{ THREE TALK "c:kill 'ccm1' advance '1s' call:hangup() " DROPPED, "a party has hung up" },
	{ THREE TALK "call:hangup() advance '1s' c:kill 'ccm1' " DROPPED, "before any fault" },
	{ THREE "c:talk('1001', '1099')", "1001 hears reorder tone" },
	{ THREE TALK "c:talk('1003', '1002', within '2s')", "1002 is CONNECTED in another call" },
	{ ON("company") "c:talk('2001', '2002'):hangup() c:fail_wan 'boston' c:talk('2001', '911', "
			"within '1s')",
	  "2001 is still ending or changing another call" },
	{ ON("company") "c:fail_wan 'boston' c:talk('2001', '911')", "2001 is IDLE after dialing" },
	{ THREE "c:phone('1002'):forward '1003' advance '1s' "
		"c:talk('1001', '1002', within '30s')",
	  "1002 is IDLE" },
	{ THREE "local a = c:phone '1001' a:call '1002' a:wait_for_state('IDLE', within '1s')",
	  "it is RINGBACK" },
	{ THREE "c:freeze 'ccm1' c:phone('1001'):wait_for_node('ccm1', within '1s')",
	  "it is not registered" },
	{ THREE "c:kill 'ccm1' c:phone('1001'):wait_for_node 'ccm3'",
	  "\nwhy SEP000000000001:\n  SEP" },
	{ THREE "c:phone('1001'):wait_for_node 'ccm3'",
	  "ccm3 is not in its CallManager group (ccm1, ccm2)" },
	{ THREE TALK "c:kill 'ccm1' c:phone('1001'):wait_for_node 'ccm2'",
	  "during a call, which is preserved. It registers again when either party hangs up." },
	{ IVR FAILOVER, "it has stayed in service at ccm1" },
	{ IVR "c:kill 'ccm1' " FAILOVER FAILOVER, "since the last expect_failover" },
	{ IVR "c:kill 'ccm1:ctimanager' " FAILOVER, "back in service at the CallManager on ccm1" },
	{ IVR "c:kill 'ccm1' expect_failover(ivr, '6002', 'ccm2')",
	  "does not have the device open" },
	{ IVR "c:kill 'ccm1:callmanager' ivr:open '6002' expect_failover(ivr, '6002', 'ccm2')",
	  "first came into service, at ccm2, after the fault" },
	{ IVR "c:set_group('devices', 'ccm2') c:reset '6001' " FAILOVER,
	  "it has stayed in service" },
	{ IVR "c:freeze 'ccm1' expect(ivr, 'NewCall', { device = 'CTIP_6001' }, within '1s')",
	  "\nwhy CTIP_6001:\n" },
	{ THREE "local a = c:phone '1001' a:call '1002' expect(c:phone '1002', 'StationCallState', "
		"within '1s') "
		"c:phone('1002'):answer() expect(a, 'StationCallState', { state = 'Connected' }, "
		"within '1s') "
		"c:kill 'ccm1' never(a, 'MediaStreamStopped', within '9s')",
	  "has lost its call and has no stream" },
	{ THREE TALK "call:hangup() advance '1s' c:kill 'ccm1' never(c:phone '1002', "
		     "'MediaStreamStopped', within '9s')",
	  "has no call any more" },
	{ THREE "c:kill 'ccm1' c:kill 'ccm2' advance '1s' c:kill 'ccm3' never(c:phone '1001', "
		"'StationCallState', within '1s')",
	  "is not registered" },
	{ IVR "c:kill 'ccm1:callmanager' c:kill 'ccm2:callmanager' advance '1s' c:kill 'ccm3' "
	      "never(ivr, 'DeviceOutOfService', { device = 'CTIP_6001' }, within '1s')",
	  "does not have the device in service" },
	{ THREE "for _ = 1, 0 do c:talk('1001', '1002') end advance '1s'",
	  "talk was never reached" },
};

START_TEST(a_check_does_not_pass_vacuously)
{
	scenario_ends(failures[_i].text, SIM_FAILED, 1, failures[_i].says);
}
END_TEST

#define BRANCH                                                                                     \
	"local c = cluster [[ return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, "          \
	"pools = { hq = 'g', far = 'g' }, sites = { far = { pools = { { 'far', srst = true } } } " \
	"}, "                                                                                      \
	"gateways = { { 'gw', protocol = 'H.323', pool = 'far', srst_patterns = { '9.!' } } }, "   \
	"route_patterns = { { '911', gateway = 'gw' } }, parameters = { ['CDR Enabled Flag'] = "   \
	"true }, "                                                                                 \
	"phones = { { 'SEP000000003101', count = 2, dn = '3101', pool = 'far' } } } ]] "

START_TEST(talk_can_require_the_digits_that_a_gateway_gets_in_srst)
{
	scenario_ends(
		BRANCH
		"c:talk('3101', '911', { gateway = 'gw', sent = '911' }) c:fail_wan 'far' "
		"c:phone('3102'):wait_for_node 'far:srst' local m = mark() "
		"local call = c:talk('3102', '911', { gateway = 'gw' }) "
		"expect(c:gateway 'gw', 'GatewayCall', { called = '11' }, from(m), within '1s') "
		"assert(call.story.sent == '11') call:hangup()\n"
		"c:talk('3102', '911', { sent = '911' })",
		SIM_FAILED, 2, "3102 talks with 911 as 911, but the call left through gw as 11");
}
END_TEST

START_TEST(talk_dials_from_the_line_that_is_named)
{
	scenario_ends(
		"local c = cluster [[ return { nodes = { 'a' }, groups = { g = { 'a' } }, "
		"pools = { p = 'g' }, partitions = { 'P' }, search_spaces = { S = { 'P' } }, "
		"phones = { { 'SEPA', lines = { { dn = '1006' }, { dn = '1007', css = 'S' } } }, "
		"{ 'SEPB', dn = '1010', partition = 'P' } } } ]] "
		"c:talk('1007', '1010'):hangup() c:talk('1010', '1007'):hangup()\n"
		"c:talk('1006', '1010')",
		SIM_FAILED, 2, "1006 hears reorder tone");
}
END_TEST

START_TEST(a_number_from_a_trunk_is_known_by_its_significant_digits)
{
	scenario_passes(
		"local c = cluster [[ return { nodes = { 'a' }, groups = { g = { 'a' } }, "
		"pools = { p = 'g' }, phones = { { 'SEPA', dn = '2001' } }, sip_trunks = { { 'tr', "
		"destinations = { '127.c.0.90' }, significant_digits = 3, prefix = '2' } } } ]] "
		"local o = c:outside 'tr' c:talk('tr', '5550001'):hangup() advance '1s' "
		"o:call '5550001' c:phone('2001'):wait_for_state 'RINGING'");
}
END_TEST

START_TEST(cdr_returns_the_records)
{
	scenario_passes(
		BRANCH "local call = c:talk('3101', '911') advance '3s' call:hangup() advance '1s' "
		       "local all = c:cdr() local r = all[1] "
		       "assert(#all == 1 and r.call == call.story.call and r.node == 'ccm1') "
		       "assert(r.seconds == 3 and r.cause == 16 and r.time > 0) "
		       "assert(r.calling == '3101' and r.calling_device == 'SEP000000003101') "
		       "assert(r.original_called == '911' and r.final_called == '911') "
		       "assert(r.called_device == 'gw')");
}
END_TEST

START_TEST(mistakes_are_found_before_the_run)
{
	scenario_refused(THREE "c:phone('1001'):wait_for_state 'Ringing'", 1, "use IDLE, DIALING");
	scenario_refused(THREE "c:phone('1001'):wait_for_node 'ccm9'", 1,
			 "there is no node 'ccm9'");
	scenario_refused(THREE "c:talk('1001', 1001)", 1, "cannot call itself");
	scenario_refused(THREE "c:talk('6001', '1001')", 1, "6001");
	scenario_refused(THREE TALK "call:expect_preserved()", 1,
			 "write call:expect_preserved(within");
	scenario_refused(ON("gateways") "c:talk('1001', '911', { gateway = 'hq-gx' })", 1,
			 "no gateway or trunk 'hq-gx'; did you mean 'hq-gw'?");
	scenario_refused(THREE "c:talk('1001', '1002', { send = '911' })", 1, "write { gateway =");
	scenario_refused(THREE "c:talk('1001', '1002', { sent = '' })", 1, "write { gateway =");
	scenario_refused(THREE "c:explain { '1001', '1002' }", 1, "with one name");
	/* The check goes on after a result is used. */
	scenario_refused(THREE TALK "for _, r in ipairs(c:cdr()) do say(r.seconds + 1) end "
				    "say(call.story.sent .. c:explain('1001').story.steps[1].text) "
				    "advance '1s'\nc:kill 'ccm9'",
			 2, "ccm9");
	scenario_refused(THREE TALK "call:expect_kept()", 1, "but not 'expect_kept'");
	scenario_refused(IVR "expect_failover('ivr', '6001', 'ccm2')", 1,
			 "write expect_failover(app");
	scenario_refused(IVR "expect_failover(ivr, 'CTIP_601', 'ccm2')", 1, "did you mean");
}
END_TEST

static const struct {
	const char *text, *effects; /* without times */
	const char *note;
} runs[] = {
	/* The CTIManagers disagree on the group, so the route point moves to ccm2 twice. */
	{ THREE "local a = c:app('a', { user = 'ivr', ctimanagers = { 'ccm3' } }) "
		"local b = c:app('b', { user = 'ivr', ctimanagers = { 'ccm1' } }) "
		"a:open 'CTIRP_5000' advance '1s' c:break_replication 'ccm3' "
		"c:set_group('devices', 'ccm2,ccm1') advance '3s' b:open 'CTIRP_5000' "
		"expect_failover(a, 'CTIRP_5000', 'ccm2') advance '1s'",
	  "break_replication ccm3: 1 route point moved to ccm1; 1 route point moved to ccm2|",
	  NULL },
	{ IVR TALK "c:kill 'ccm1' " PRESERVED FAILOVER,
	  "kill ccm1: 6 phones moved to ccm2; 1 port moved to ccm2; 1 provider moved to ccm2; 2 "
	  "phones "
	  "unregistered during their calls; 1 call preserved|",
	  NULL },
	{ THREE TALK "c:kill 'ccm1' " PRESERVED
		     "call:hangup() advance '1s' c:start 'ccm1' advance '1s' "
		     "assert(c:node '1001' == 'ccm1')",
	  "kill ccm1: 6 phones moved to ccm2; 2 phones registered with ccm2 after their calls; 1 "
	  "call "
	  "preserved|start ccm1: 8 phones moved to ccm1|",
	  NULL },
	{ THREE
	  "c:phone('1001'):call '1002' c:phone('1002'):wait_for_state 'RINGING' c:kill 'ccm1' "
	  "c:phone('1002'):wait_for_state 'IDLE' advance '1s'",
	  "kill ccm1: 8 phones moved to ccm2; 1 call dropped|", NULL },
	{ IVR "local call = c:talk('1002', '6001') c:kill 'app:ivr' " DROPPED,
	  "kill app:ivr: 1 port lost service (not yet restored); 1 provider lost service (not yet "
	  "restored); 1 call "
	  "dropped|",
	  NULL },
	{ THREE
	  "c:kill 'ccm2' c:kill 'ccm1' advance '5s' assert(not c:node '1001') c:start 'ccm2' " TALK,
	  "kill ccm2: 4 links lost|kill ccm1: 8 phones lost service|start ccm2: 8 phones moved to "
	  "ccm2|",
	  NULL },
	{ THREE "c:slow('ccm1', 'phones', '1ms') advance '1s' c:reset '1001' advance '2m' " TALK,
	  "slow ccm1 phones 1ms: no registration, provider or existing call was affected|", NULL },
	{ THREE "c:at('ccm1:callmanager', 'CcSetupReq', 'kill ccm1') c:phone('1001'):call '1002' "
		"c:phone('1003'):wait_for_node 'ccm2' advance '1s'",
	  "kill ccm1: 8 phones moved to ccm2; 1 call dropped|", NULL },
	{ ON("branch-office") "c:fail_wan 'branch' c:phone('2001'):wait_for_node('branch:srst', "
			      "within '5m') advance '2m'",
	  "fail_wan branch: 4 phones moved to branch:srst|", NULL },
	{ THREE TALK "c:power_off 'ccm1'", "power_off ccm1: 8 phones not yet aware of it|",
	  "no check follows it" },
	{ THREE
	  "c:freeze 'ccm1' never(c:phone '1001', 'StationRegisterAck', after(mark()), within '1s')",
	  "freeze ccm1: 8 phones not yet aware of it|", "the run ended 1.0 s later" },
	{ THREE "c:freeze 'ccm1' advance '1s' c:thaw 'ccm1' " TALK,
	  "freeze ccm1: no registration, provider or existing call was affected|",
	  "it ended before" },
	{ IVR "c:kill 'ccm2:ctimanager' never(ivr, 'ProviderOutOfService', within '5s')",
	  "kill ccm2:ctimanager: 3 links lost|", "ivr uses ccm1:ctimanager and ccm1:callmanager" },
	{ THREE "c:kill 'ccm1' c:phone('1002'):wait_for_state 'IDLE' advance '1s'",
	  "kill ccm1: 8 phones moved to ccm2|", "has had no call" },
	{ THREE "local p, m = c:phone '1001', mark() c:reset '1001' advance '2m' c:kill 'ccm1' "
		"p:wait_for_node 'ccm2' c:start 'ccm1' "
		"expect(p, 'StationRegisterAck', from(m), within '5s')",
	  "kill ccm1: 8 phones moved to ccm2|start ccm1: 8 phones moved to ccm1|",
	  "the event is from before the fault" },
	/* The port rehomes after the replicas have caught up. */
	{ "local c = cluster 'three-nodes' "
	  "local ivr = c:app('ivr', { ctimanagers = { 'ccm2' } }) "
	  "ivr:open 'CTIP_6001' expect(ivr, 'LineInService', within '1m') c:power_off 'ccm1' "
	  "expect_failover(ivr, 'CTIP_6001', 'ccm2') c:start 'ccm1' "
	  "expect_failover(ivr, 'CTIP_6001', 'ccm1', within '30m') advance '10m'",
	  "power_off ccm1: 8 phones moved to ccm2; 1 port moved to ccm2|start ccm1: 8 phones moved "
	  "to "
	  "ccm1; 1 port moved to ccm1|",
	  NULL },

};

/* Drops " in 4 ms" and " for 5.0 s". */
static void put_effect(FILE *f, const json_t *effect)
{
	fprintf(f, "%s: ", sim_json_string(effect, "fault"));
	for (const char *p = sim_json_string(effect, "effect"); *p;)
		if (!strncmp(p, " in ", 4) || !strncmp(p, " for ", 5))
			p += strcspn(p, ";");
		else
			fputc(*p++, f);
	fputc('|', f);
}

START_TEST(each_fault_has_a_line_and_an_unnoticed_one_a_note)
{
	struct sim_run *run = scenario_run(runs[_i].text, 1);
	char text[1000] = "";
	FILE *f = fmemopen(text, sizeof(text), "w");

	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	for (size_t i = 0; i < json_array_size(run->effects); i++)
		put_effect(f, json_array_get(run->effects, i));
	fclose(f);
	ck_assert_str_eq(text, runs[_i].effects);
	ck_assert_msg(run->warnings_n == !!runs[_i].note, "%s",
		      run->warnings_n ? run->warnings->message : "no note");
	ck_assert_msg(!runs[_i].note || (run->warnings->note &&
					 strstr(run->warnings->message, runs[_i].note)),
		      "%s", run->warnings->message);
	scenario_done(run);
}
END_TEST

#define NO_OUTAGE	"never(ivr, 'ProviderOutOfService', from(mark()), within '1s') "
#define AT_BACKUP(time) "c:phone('1001'):wait_for_node('ccm2', within '" time "') "

/* A test that proves less than it seems to, and the same test after its correction. */
static const struct {
	const char *start, *faulty, *correct, *note;
} slips[] = {
	{ THREE "c:freeze 'ccm1' ", "assert(c:node '1001' ~= 'ccm3')",
	  "advance '91s' assert(c:node '1001' == 'ccm2')", "the run ended 0 ms later" },
	{ THREE TALK "c:cut('ccm1', 'ccm2') expect(c, 'SDLLinkOOS') ",
	  "c:phone('1001'):wait_for_state 'CONNECTED'", "", "no checked phone or application" },
	{ THREE "with_down('ccm1', function() advance '9s' ", "end) " TALK, TALK "end)",
	  "nothing was checked while 'kill ccm1' lasted" },
	{ THREE "c:freeze 'ccm1' " AT_BACKUP("91s") "c:thaw 'ccm1' ", "advance '12m'",
	  "c:phone('1001'):wait_for_node 'ccm1'", "no check follows this repair" },
	{ IVR "c:kill 'ccm1' " FAILOVER, NO_OUTAGE,
	  "expect(ivr, 'ProviderOutOfService', within '1s') " NO_OUTAGE, "before the mark" },
	{ IVR "c:kill 'ccm1' ",
	  "advance '9s' " TALK "never(ivr, 'DeviceOutOfService', within '1s')",
	  FAILOVER TALK "never(ivr, 'DeviceOutOfService', within '1s')", "before the mark" },
	{ IVR "c:kill 'ccm1:callmanager' ",
	  "never(ivr, 'DeviceOutOfService', { cause = 'CTIMANAGER_FAILURE' }, within '1s')",
	  "never(ivr, 'DeviceInService', { node = 'ccm3' }, within '1s')", "with another cause" },
	{ IVR "local m = mark() c:freeze 'ccm1:callmanager' advance '40s' "
	      "never(ivr, 'DeviceOutOfService', { cause = 'CTIMANAGER_FAILURE' }, after(m), ",
	  "within '35s')", "within '1s')", "with another cause" },
	{ THREE "c:freeze 'ccm1' advance '99s' ", AT_BACKUP("1s"), AT_BACKUP("91s"),
	  "within counts only from the check" },
	{ IVR "c:freeze 'ccm1:callmanager' advance '40s' ",
	  "expect_failover(ivr, '6001', 'ccm2', within '1s')",
	  "expect_failover(ivr, '6001', 'ccm2', within '31s')", " s after the fault" },
	{ IVR "c:freeze 'ccm1:callmanager' advance '40s' expect(ivr, 'DeviceInService', ",
	  "within '1s')", "within '31s')", " s after the fault" },
	{ IVR "ivr:open '6002' ",
	  "expect(ivr, 'DeviceInService', within '1s') c:kill 'ccm1' " FAILOVER,
	  "expect(ivr, 'LineInService', within '1s') c:kill 'ccm1' " FAILOVER,
	  "a fault interrupted 'ivr open" },
	{ IVR, "if not seen(ivr, 'LineInService') then error 'closed' end",
	  "if seen(ivr, 'LineInService') == 0 then error 'closed' end", "a count of 0 for true" },
};

static void has_note(const char *start, const char *rest, const char *note)
{
	char text[1000];
	struct sim_run *run;

	snprintf(text, sizeof(text), "%s%s", start, rest);
	run = scenario_run(text, 1);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	ck_assert_msg(run->warnings_n == !!note && (!note || strstr(run->warnings->message, note)),
		      "%s: %s", rest, run->warnings_n ? run->warnings->message : "no note");
	scenario_done(run);
}

START_TEST(a_slip_gets_a_note_and_its_correction_none)
{
	has_note(slips[_i].start, slips[_i].faulty, slips[_i].note);
	has_note(slips[_i].start, slips[_i].correct, NULL);
}
END_TEST

static json_t *check(const char *subject, const char *request)
{
	char *text = NULL;
	size_t size;
	struct sim_call call = { .verb = sim_verb(SIM_ON_CLUSTER, "why"),
				 .host = verbs.host,
				 .args = { subject, [3] = request },
				 .err = &verbs.err,
				 .out = open_memstream(&text, &size) };
	const int result = sim_verb_run(&call);
	json_t *answer;

	fclose(call.out);
	answer = result == 0 ? json_loads(text, 0, NULL) : NULL;
	ck_assert_msg(answer || verbs.err.status == SIM_USAGE, "%s", request);
	free(text);
	return answer;
}

START_TEST(any_request_of_a_test_library_gets_a_verdict_or_an_input_error)
{
	static const char *const keys[] = { "check", "within", "wanted", "other", "began",
					    "since", "step",   "call",	 "ids" };
	static const char *const values[] = { "\"talk\"",
					      "\"expect_dropped\"",
					      "\"expect_failover\"",
					      "\"ccm2\"",
					      "\"1002\"",
					      "\"\"",
					      "-1",
					      "3",
					      "1e300",
					      "9223372036854775807",
					      "null",
					      "[\"1\", \"x\"]" };
	unsigned seed = 1, verdicts = 0;

	verbs_up();
	for (int round = 0; round < 500; round++) {
		char request[400] = "{\"check\": \"talk\", \"within\": 1, \"wanted\": \"1002\"";
		json_t *answer;

		for (int i = rand_r(&seed) % 4; i >= 0; i--) {
			const char *key = keys[(size_t)rand_r(&seed) % COUNT(keys)];

			snprintf(request + strlen(request), 100, ", \"%s\": %s%s", key,
				 values[(size_t)rand_r(&seed) % COUNT(values)], i ? "" : "}");
		}
		answer = check("1001", request);
		verdicts += answer && *sim_json_string(answer, "verdict");
		json_decref(answer);
	}
	ck_assert_uint_gt(verdicts, 20);
	verbs_down();
}
END_TEST

START_TEST(the_tracker_recovers_from_an_overflow_of_the_log)
{
	json_t *answer;

	verbs.record_size = 1 << 16;
	verbs_up();
	verbs_advance(120);
	answer = check("1001",
		       "{\"check\": \"wait_for_node\", \"within\": 0, \"wanted\": \"ccm1\"}");
	ck_assert_str_eq(sim_json_string(answer, "verdict"), "met");
	json_decref(answer);
	verb_do(SIM_ON_CLUSTER, "kill", "", "ccm1", NULL);
	verbs_advance(120);
	answer = check("1001",
		       "{\"check\": \"wait_for_node\", \"within\": 0, \"wanted\": \"ccm2\"}");
	ck_assert_str_eq(sim_json_string(answer, "verdict"), "met");
	json_decref(answer);
	verbs_down();
	verbs.record_size = 0;
}
END_TEST

#define EACH(test, n)                                                                              \
	{                                                                                          \
#test, test, scenario_set_up, scenario_tear_down, .loop_to = (int)(n)              \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		EACH(all_phones_have_the_same_states, COUNT(pairs)),
		EACH(a_held_call_is_dropped_with_its_callmanager, 2),
		EACH(a_check_does_not_pass_vacuously, COUNT(failures)),
		EACH(talk_can_require_the_digits_that_a_gateway_gets_in_srst, 1),
		EACH(talk_dials_from_the_line_that_is_named, 1),
		EACH(a_number_from_a_trunk_is_known_by_its_significant_digits, 1),
		EACH(cdr_returns_the_records, 1),
		SUITE_CASE_WITH(mistakes_are_found_before_the_run, scenario_set_up,
				scenario_tear_down),
		EACH(each_fault_has_a_line_and_an_unnoticed_one_a_note, COUNT(runs)),
		EACH(a_slip_gets_a_note_and_its_correction_none, COUNT(slips)),
		SUITE_CASE(any_request_of_a_test_library_gets_a_verdict_or_an_input_error),
		SUITE_CASE(the_tracker_recovers_from_an_overflow_of_the_log),
	};

	return suite_main(argc, argv, "cluster/test_failover_checks", cases, COUNT(cases));
}
