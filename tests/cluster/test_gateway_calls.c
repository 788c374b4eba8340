/* Calls through simulated gateways: commands, features, applications, SRST and changes. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define ACTORS                                                                                     \
	"local mgcp, h323 = c:gateway 'hq-gw', c:gateway 'branch-gw' "                             \
	"local a, b = c:phone '1001', c:phone '1002'\n"
#define WITH(options) "local c = cluster('gateways', { " options " }) " ACTORS
#define GATEWAYS      WITH("")

START_TEST(gwy_08_an_application_sees_an_external_party_and_can_redirect_it)
{
	scenario_passes(GATEWAYS
			"local app = c:app('ivr', { ctimanagers = { 'ccm2' } })\n"
			"app:open 'CTIP_6001' expect(app, 'LineInService', within '2s')\n"
			"mgcp:call('5556001', { from = '+15550123' })\n"
			"expect(app, 'NewCall', { calling = '+15550123', called = '6001', "
			"calling_kind = 1 }, within '1s')\n"
			"app:answer 'CTIP_6001' expect(mgcp, 'MediaStreamStarted', within '1s')\n"
			"app:redirect('CTIP_6001', '1002') b:wait_for_state 'RINGING'\n"
			"b:answer() expect(b, 'MediaStreamStarted', within '1s')\n"
			"b:dial '7' expect(mgcp, 'GatewayDigits', { digits = '7' }, within '1s')\n"
			"c:rest { prove = true }\n");
}
END_TEST

START_TEST(gwy_08_a_full_gateway_overflows_and_refuses_inbound_calls)
{
	scenario_passes(
		GATEWAYS
		"c:administer 'change gateway hq-gw --gatewaychannels 2'\n"
		"c:talk(mgcp, '1001') c:talk(b, '95550001')\n"
		"c:phone('1003'):call '95550002'\n"
		"expect(h323, 'GatewayCall', { state = 'RingIn', called = '5550002' }, within "
		"'1s')\n"
		"mgcp:call '2001' expect(mgcp, 'GatewayCall', { cause = 34 }, within '1s')\n"
		"mgcp:hangup { line = 1 } a:wait_for_state 'IDLE' b:wait_for_state 'CONNECTED'\n"
		"c:talk(mgcp, '2001') c:rest()\n");
}
END_TEST

START_TEST(rte_05_each_stop_routing_flag_decides_its_own_cause)
{
	static const char *const flags[] = { "Unallocated Number", "User Busy",
					     "Out of Bandwidth" };
	char text[1000];

	for (int i = 0; i < 3; i++) {
		snprintf(
			text, sizeof(text),
			WITH("parameters = { ['Stop Routing on %s Flag'] = false }") "for i, cause "
										     "in ipairs { "
										     "1, 17, 125 } "
										     "do\n"
										     " a:call "
										     "'95550001' "
										     "mgcp:wait_"
										     "for_state "
										     "'RINGING' "
										     "mgcp:reject("
										     "cause)\n"
										     " if i == %d "
										     "then "
										     "h323:wait_"
										     "for_state "
										     "'RINGING'\n"
										     " else "
										     "never(h323, "
										     "'GatewayCall'"
										     ", within "
										     "'1s') end\n"
										     " a:hangup() "
										     "advance '1s' "
										     "end\n",
			flags[i], i + 1);
		scenario_passes(text);
	}
}
END_TEST

#define LISTED WITH("parameters = { ['Stop Routing on Q.931 Disconnect Cause Code'] = '21 41' }")

START_TEST(rte_05_a_listed_cause_stops_the_route_and_why_names_the_parameter)
{
	scenario_passes(LISTED "a:call '95550001' mgcp:wait_for_state 'RINGING' mgcp:reject(21)\n"
			       "never(h323, 'GatewayCall', within '1s')\n"
			       "assert(c:why('1001'):find 'Q.931 Disconnect', c:why '1001')\n"
			       "a:hangup() advance '1s'\n"
			       "a:call '95550001' mgcp:wait_for_state 'RINGING' mgcp:reject(34)\n"
			       "h323:wait_for_state 'RINGING' h323:reject(21) advance '1s'\n"
			       "assert(not c:why('1001'):find 'Q.931', c:why '1001')\n"
			       "a:hangup() advance '1s'\n"
			       "a:call '95550001' mgcp:wait_for_state 'RINGING' mgcp:unplug()\n"
			       "h323:wait_for_state 'RINGING'\n");
}
END_TEST

START_TEST(gwy_05_gwy_09_a_call_waits_for_an_unplugged_gateway)
{
	scenario_passes(GATEWAYS "h323:unplug() c:phone('2001'):call '95550001'\n"
				 "never(mgcp, 'GatewayCall', within '4900ms') "
				 "mgcp:wait_for_state('RINGING', within '500ms')\n"
				 "mgcp:unplug() never(c, 'MGCPGatewayLostComm', within '15s')\n"
				 "expect(c, 'MGCPGatewayLostComm', within '15s')\n"
				 "mgcp:plug() never(mgcp, 'GatewayRegistered', within '49s') "
				 "mgcp:wait_for_node('ccm1', within '2s')\n"
				 "c:rest { why = true }\n");
}
END_TEST

START_TEST(gwy_01_gwy_05_a_node_that_wakes_up_has_no_stale_registration_or_call)
{
	scenario_passes(GATEWAYS
			"c:freeze 'ccm1' h323:call '1001' c:phone('1003'):wait_for_node 'ccm2'\n"
			"a:wait_for_node 'ccm2' c:freeze 'ccm2' expect(mgcp, "
			"'GatewayUnregistered', within '31s') advance '10s'\n"
			"c:thaw 'ccm2' c:thaw 'ccm1' never(a, 'StationCallState', { state = "
			"'RingIn' }, within '5s')\n"
			"mgcp:wait_for_node('ccm1', within '1s') c:rest { why = true }\n");
}
END_TEST

START_TEST(gwy_05_ovl_02_an_h323_call_skips_a_node_in_code_yellow)
{
	scenario_passes(
		GATEWAYS
		"c:overload 'ccm1' advance '1s'\n"
		"mgcp:call '1001' expect(mgcp, 'GatewayCall', { cause = 42 }, within '1s')\n"
		"h323:call '1001' expect(h323, 'GatewayCall', { state = 'RingOut', node = 'ccm2' "
		"}, within '1s')\n");
}
END_TEST

START_TEST(gwy_07_sites_that_share_a_router_use_only_their_own_gateways)
{
	scenario_passes(
		"local pools, sites, phones, gateways = '', '', '', ''\n"
		"for i = 1, 42 do pools = pools .. ('p%d = \"g\", '):format(i)\n"
		" sites = sites .. ('s%d = { pools = { { \"p%d\", srst = true } } }, '):format(i, "
		"i)\n"
		" phones = phones .. ('{ \"SEP%d\", dn = \"%d\", pool = \"p%d\" }, '):format(i, "
		"1000 + i, i) end\n"
		"for i, site in ipairs { 1, 2, 2 } do gateways = gateways .. ('{ \"gw%d\", "
		"protocol = \"MGCP\", "
		"pool = \"p%d\", srst_patterns = { \"9.!\", \"911\" } }, '):format(i, site) end\n"
		"local c = cluster(('return { nodes = { \"ccm1\" }, groups = { g = { \"ccm1\" } }, "
		"pools = { %s }, "
		"sites = { %s }, phones = { %s }, gateways = { %s } }'):format(pools, sites, "
		"phones, gateways))\n"
		"c:kill 'ccm1' advance '31s' c:unplug 'gw2' c:phone('1002'):call '911'\n"
		"expect(c:gateway 'gw3', 'GatewayCall', { state = 'RingIn', called = '911' }, "
		"within '6s')\n"
		"c:phone('1003'):call '911' c:phone('1003'):wait_for_state 'REORDER'\n"
		"c:gateway('gw3'):call '1001' expect(c:gateway 'gw3', 'GatewayCall', { cause = 1 "
		"}, within '1s')\n"
		"c:phone('1001'):call '95550123#'\n"
		"expect(c:gateway 'gw1', 'GatewayCall', { called = '5550123' }, within '1s')\n");
}
END_TEST

START_TEST(a_gateway_can_be_added_changed_and_removed_in_a_running_cluster)
{
	scenario_passes(
		GATEWAYS
		"c:administer 'add gateway new MGCP --pool branch --gatewaysrstpatterns 112'\n"
		"local new = c:gateway 'new' new:wait_for_node('ccm1', within '2s') c:talk(new, "
		"'1001')\n"
		"c:administer 'change gateway new --protocol H.323' expect(c, "
		"'MGCPGatewayLostComm', within '2s')\n"
		"c:talk(new, '1002') c:administer 'remove gateway new' advance '2s' "
		"b:wait_for_state 'CONNECTED'\n"
		"c:kill 'ccm1' c:kill 'ccm2' local p = c:phone '2001' p:wait_for_node "
		"'branch:srst'\n"
		"p:call '112' expect(p, 'StationStartTone', { tone = 'ReorderTone' }, within '1s') "
		"c:rest()\n");
}
END_TEST

START_TEST(a_gateway_exchanges_rtp_with_a_trunk_and_needs_no_phone)
{
	scenario_passes(
		"local c = cluster [[ return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, "
		"pools = { p = 'g' },"
		" gateways = { { 'gw', protocol = 'MGCP', answer = true } },"
		" sip_trunks = { { 'pbx', destinations = { '127.c.0.90' } } },"
		" route_patterns = { { '9XXX', gateway = 'gw' } } } ]]\n"
		"local far, gw = c:outside('pbx', { codec = 'pcma' }), c:gateway 'gw'\n"
		"far:call '9123' expect(gw, 'MediaStreamStarted', { rtp = true }, within '2s')\n"
		"gw:dial '4' expect(far, 'RtpDigit', { digits = '4' }, within '2s') c:rest()\n");
}
END_TEST

START_TEST(a_check_of_a_gateway_call_cannot_pass_by_mistake)
{
	scenario_ends(GATEWAYS "local call = c:talk(h323, '2001') c:kill 'ccm1'\n"
			       "call:expect_preserved(within '5s')\n",
		      SIM_FAILED, 3, "it was dropped after 'kill ccm1'");
	scenario_ends(GATEWAYS "local call = c:talk(h323, '2001') c:cut('branch-gw', 'ccm1')\n"
			       "call:expect_preserved(within '30s')\n",
		      SIM_FAILED, 3, "have not detected");
	scenario_ends(GATEWAYS "local call = c:talk(mgcp, '1001') c:kill 'ccm2'\n"
			       "call:expect_preserved(within '5s')\n",
		      SIM_FAILED, 3, "no fault has touched the call");
	scenario_ends(GATEWAYS
		      "local call = c:talk(mgcp, '1001') c:kill 'ccm1' advance '1s' mgcp:hangup()\n"
		      "call:expect_dropped()\n",
		      SIM_FAILED, 3, "a party has hung up");
	scenario_ends(GATEWAYS "c:talk(mgcp, '1001')\nc:talk(mgcp, '7777')\n", SIM_FAILED, 3,
		      "hq-gw hears reorder");
	scenario_ends(GATEWAYS "local call = c:talk(mgcp, '2001') c:fail_wan 'branch'\n"
			       "call:expect_preserved(within '3m')\n",
		      SIM_FAILED, 3, "it was dropped");
}
END_TEST

#define BRANCH_PRI                                                                                 \
	GATEWAYS "c:administer 'change gateway hq-gw --pool branch "                               \
		 "--gatewaysrstpatterns 8.[2-9]XX' advance '1m' "

START_TEST(gwy_04_checks_follow_a_gateway_into_fallback_and_back)
{
	scenario_ends(BRANCH_PRI "local call = c:talk(mgcp, '2001') c:kill 'ccm1' c:kill 'ccm2'\n"
				 "call:expect_preserved(within '10s')\n",
		      SIM_FAILED, 3, "have not detected");
	scenario_passes(BRANCH_PRI
			"c:fail_wan 'branch' advance '10m' local call = c:talk('2001', '8200')\n"
			"c:restore_wan 'branch'\n"
			"assert(expect(mgcp, 'GatewayRegistered', within '1m').node == '1')\n"
			"call:expect_dropped()\n");
	scenario_passes(
		GATEWAYS
		"c:administer 'change gateway hq-gw --gatewayswitchback immediate' advance '1m'\n"
		"c:kill 'ccm1' mgcp:wait_for_node 'ccm2' local call = c:talk(mgcp, '1001')\n"
		"c:start 'ccm1' mgcp:wait_for_node 'ccm1' call:expect_preserved(within '1m')\n");
}
END_TEST

START_TEST(a_strict_scenario_can_use_several_calls_retries_and_transfers)
{
	scenario_passes(GATEWAYS
			"local first = c:talk(mgcp, '1001') c:talk(mgcp, '1002') first:hangup()\n"
			"a:wait_for_state 'IDLE' b:wait_for_state 'CONNECTED'\n"
			"h323:call '5551003' never(a, 'StationCallState', within '5s')\n");
	scenario_passes(
		GATEWAYS
		"c:power_off 'ccm1' h323:call '1001' expect(h323, 'GatewayCall', within '20s')\n");
	scenario_passes(
		GATEWAYS
		"c:talk(h323, '1001') a:transfer '1002' b:wait_for_state 'RINGING' b:answer()\n"
		"b:wait_for_state 'CONNECTED' a:transfer() a:wait_for_state 'IDLE' advance "
		"'100ms'\n"
		"c:cut('branch-gw', 'ccm1') b:wait_for_state 'IDLE'\n");
}
END_TEST

START_TEST(a_malformed_srst_pattern_is_refused)
{
	static const char *const patterns[] = { "9T",	"91.X",	 "9.",	  "9[",	   "9[2",
						"9[2-", "9[2-9", "92-9]", "]",	   "-1",
						"[]",	"[29]",	 "[9-2]", "[X-9]", "[2-9-9]" };
	char text[300];

	for (size_t i = 0; i < sizeof(patterns) / sizeof(patterns[0]); i++) {
		snprintf(text, sizeof(text),
			 GATEWAYS "c:administer 'change gateway hq-gw --gatewaysrstpatterns=%s'\n",
			 patterns[i]);
		scenario_ends(text, SIM_USAGE, 2, "an SRST pattern");
	}
}
END_TEST

START_TEST(mistakes_with_gateways_are_explained)
{
	scenario_refused(GATEWAYS "c:gateway 'hq-gx'\n", 2, "there is no gateway 'hq-gx'");
	scenario_refused(GATEWAYS "c:outside 'hq-gw'\n", 2, "is a gateway");
	scenario_refused(GATEWAYS "h323:wait_for_node 'ccm1'\n", 2, "does not register");
	scenario_refused(GATEWAYS "never(h323, 'GatewayUnregistered', within '1s')\n", 2,
			 "does not register");
	scenario_refused(GATEWAYS "never(mgcp, 'OutsideCall', within '1s')\n", 2,
			 "a gateway never receives");
	scenario_ends(GATEWAYS "a:call('1002', { from = '1' })\n", SIM_USAGE, 2, "only a gateway");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(gwy_08_an_application_sees_an_external_party_and_can_redirect_it),
		CASE(gwy_08_a_full_gateway_overflows_and_refuses_inbound_calls),
		CASE(rte_05_each_stop_routing_flag_decides_its_own_cause),
		CASE(rte_05_a_listed_cause_stops_the_route_and_why_names_the_parameter),
		CASE(gwy_05_gwy_09_a_call_waits_for_an_unplugged_gateway),
		CASE(gwy_01_gwy_05_a_node_that_wakes_up_has_no_stale_registration_or_call),
		CASE(gwy_05_ovl_02_an_h323_call_skips_a_node_in_code_yellow),
		CASE(gwy_07_sites_that_share_a_router_use_only_their_own_gateways),
		CASE(a_gateway_can_be_added_changed_and_removed_in_a_running_cluster),
		CASE(a_gateway_exchanges_rtp_with_a_trunk_and_needs_no_phone),
		CASE(a_check_of_a_gateway_call_cannot_pass_by_mistake),
		CASE(gwy_04_checks_follow_a_gateway_into_fallback_and_back),
		CASE(a_strict_scenario_can_use_several_calls_retries_and_transfers),
		CASE(a_malformed_srst_pattern_is_refused),
		CASE(mistakes_with_gateways_are_explained),
	};

	return suite_main(argc, argv, "cluster/test_gateway_calls", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
