/* Sites, WAN failures and SRST. The scenarios are in wan/. */
#include <stdio.h>
#include <stdlib.h>

#include "common/base/prng.h"
#include "sim/base/data.h"
#include "sim/topology/site.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define SCENARIO(name, file)                                                                       \
	START_TEST(name)                                                                           \
	{                                                                                          \
		scenario_passes_after_setup("tests/cluster/wan", file);                            \
	}                                                                                          \
	END_TEST

SCENARIO(wan_05_wan_06_wan_07_wan_08_phones_fall_back_call_and_return, "calls")
SCENARIO(wan_03_only_calls_across_the_link_lose_their_media, "media")
SCENARIO(wan_04_wan_09_a_flapping_link_keeps_phones_in_srst, "flapping")
SCENARIO(wan_06_the_router_can_fail, "router-fails")
SCENARIO(wan_06_phones_transfer_and_reboot_in_srst, "features")
SCENARIO(wan_01_phones_follow_their_pools, "changes")

START_TEST(wan_02_nodes_and_applications_are_isolated_across_restarts)
{
	scenario_passes(
		"local c = cluster('three-nodes', { sites = { far = { nodes = { 'ccm3' },\n"
		"  apps = { 'listed' } } } })\n"
		"local list = { 'ccm1', 'ccm3' }\n"
		"local listed = c:app('listed', { user = 'ivr', ctimanagers = list })\n"
		"local main = c:app('main', { user = 'ivr', ctimanagers = list })\n"
		"local m = mark()\n"
		"c:fail_wan 'far'\n"
		"never(c, 'SDLLinkOOS', from(m), within '1s')\n"
		"expect(c, 'SDLLinkOOS', { NodeID = 'ccm3' }, from(m), within '12s')\n"
		"expect(listed, 'ProviderInService', { node = 'ccm3' }, from(m), within '3m')\n"
		"assert(seen(main, 'ProviderOutOfService', from(m)) == 0)\n"
		"m = mark()\n"
		"c:restart 'ccm1'\n"
		"c:heal('ccm1', 'ccm3')\n"
		"local late = c:app('late', { user = 'ivr', ctimanagers = { 'ccm1' }, site = "
		"'far',\n"
		"  wait = false })\n"
		"never(late, 'ProviderInService', from(m), within '1m')\n"
		"assert(seen(c, 'SDLLinkISV', { NodeID = 'ccm3' }, from(m)) == 0)\n"
		"c:restore_wan 'far'\n"
		"expect(late, 'ProviderInService', within '1m')\n"
		"c:rest()\n");
}
END_TEST

START_TEST(wan_02_rep_01_a_node_stays_isolated_and_stale_through_a_power_loss)
{
	scenario_passes("local c = cluster [[ return { nodes = { 'pub', 'sub' },\n"
			"  groups = { g = { 'sub' } }, pools = { far = 'g' },\n"
			"  sites = { far = { nodes = { 'sub' }, pools = { 'far' } } },\n"
			"  phones = { { 'SEP000000000001', count = 3, dn = '1001' } } } ]]\n"
			"local a, b, other = c:phone '1001', c:phone '1002', c:phone '1003'\n"
			"c:fail_wan 'far'\n"
			"c:set_line('SEP000000000002', { cfa = '1003' })\n"
			"c:power_off 'sub'\n"
			"local m = mark()\n"
			"c:start 'sub'\n"
			"advance '10m'\n"
			"assert(seen(c, 'SDLLinkISV', { NodeID = 'pub' }, from(m)) == 0)\n"
			"a:call '1002'\n"
			"expect(b, 'StationCallState', { state = 'RingIn' }, within '1s')\n"
			"a:hangup()\n"
			"c:restore_wan 'far'\n"
			"advance '1m'\n"
			"a:call '1002'\n"
			"expect(other, 'StationCallState', { state = 'RingIn' }, within '1s')\n");
}
END_TEST

START_TEST(wan_02_an_outside_phone_is_isolated_with_its_pool)
{
	scenario_passes(
		"local c = cluster [[ return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } },\n"
		"  pools = { here = 'g', far = 'g' }, sites = { far = { pools = { 'far' } } },\n"
		"  phones = { { 'SEP000000000001', dn = '1001', pool = 'here' },\n"
		"    { 'SEP000000000002', dn = '2001', pool = 'far', model = 'Third-party SIP "
		"Device (Basic)',\n"
		"      digest_user = '2001', digest_password = 'secret' } } } ]]\n"
		"local a, o = c:phone '1001', c:outside '2001'\n"
		"c:fail_wan 'far'\n"
		"o:call '1001'\n"
		"never(a, 'StationCallState', within '40s')\n"
		"c:restore_wan 'far'\n"
		"advance '3m'\n"
		"o:call '1001'\n"
		"expect(a, 'StationCallState', { state = 'RingIn' }, within '10s')\n");
}
END_TEST

#define WITH(sites) "local c = cluster('two-groups', {\nsites = {\n" sites "\n} })\n"

START_TEST(wan_01_mistakes_in_a_scenario_are_refused_with_their_line)
{
	scenario_refused(WITH("a = { nodes = { 'cmm3' } }"), 3, "did you mean 'ccm3'");
	scenario_refused(WITH("a = { pools = { 'est' } }"), 3, "did you mean 'east'");
	scenario_refused(WITH("a = { pool = {} }"), 3, "has no field 'pool'");
	scenario_refused(WITH("main = {}"), 3, "reserved");
	scenario_refused(WITH("a = { pools = { { 'east', connection_monitor = 5 } } }"), 3,
			 "needs srst = true");
	scenario_refused(WITH("far = {}") "c:fail_wan 'fra'", 5, "did you mean 'far'");
	scenario_refused(WITH("far = {}") "c:kill 'far:srst'", 5, "there is no target");
	scenario_refused(WITH("far = {}") "c:power_off 'far'", 5, "for a site, use fail_wan");
	scenario_refused("local c = cluster 'company'\nc:kill 'hq-gw1'", 2, "use unplug and plug");
	scenario_refused("local c = cluster 'company'\nc:unplug 'bostongw'", 2,
			 "did you mean 'boston-gw'");
	scenario_refused(WITH("far = {}") "c:app('ivr', { ctimanagers = { 'ccm1' }, site = 'x' })",
			 5, "there is no site 'x'");
	scenario_ends(WITH("far = {}") "c:restore_wan 'far'", SIM_USAGE, 5, "already up");
	scenario_ends(WITH("far = {}") "c:flap_wan('far', '0', '1s')", SIM_USAGE, 5, "at least");
}
END_TEST

/* Three sites each take a random node and pool, one site on each line. */
START_TEST(wan_01_a_topology_is_accepted_exactly_if_no_member_is_in_two_sites)
{
	for (uint64_t seed = 1; seed <= 200; seed++) {
		char text[600] = "return { nodes = { 'n0', 'n1', 'n2', 'n3' }, "
				 "groups = { g = { 'n0' } },\n"
				 "pools = { p0 = 'g', p1 = 'g', p2 = 'g', p3 = 'g' }, sites = {\n";
		char name[16];
		unsigned node[3], pool[3], clash = 0;
		struct sim_topology *t;
		struct sim_error err;
		struct prng dice;

		prng_key(&dice, seed, "test", "sites");
		for (unsigned i = 0; i < 3; i++) {
			node[i] = (unsigned)prng_below(&dice, 4);
			pool[i] = (unsigned)prng_below(&dice, 4);
			for (unsigned k = 0; k < i && !clash; k++)
				clash = node[k] == node[i] || pool[k] == pool[i] ? i + 3 : 0;
			snprintf(text + strlen(text), 100,
				 "site%u = { nodes = { 'n%u' }, pools = { 'p%u' } },\n%s", i,
				 node[i], pool[i], i == 2 ? "} }" : "");
		}
		ck_assert_int_eq(sim_topology_parse(&t, "t", text, &err), clash ? -1 : 0);
		snprintf(name, sizeof(name), "t:%u: site", clash);
		ck_assert_msg(!clash || strstr(err.text, name), "%s\n%s", text, err.text);
		for (unsigned i = 0; !clash && i < 3; i++) {
			snprintf(name, sizeof(name), "p%u", pool[i]);
			ck_assert_uint_eq(sim_site_of_pool(t, name, NULL), i + 1);
			ck_assert_uint_eq(sim_site_of_node(t, t->nodes[node[i]].name), i + 1);
		}
		sim_topology_destroy(&t);
	}
}
END_TEST

static void branch_up(void)
{
	struct sim_error err;
	char *source = sim_data_file("sim/topologies/branch-office.lua", "topology", &err);

	ck_assert_msg(source, "%s", err.text);
	verbs_up_as(source);
	free(source);
}

static void command(const char *name, const char *argument)
{
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, name, "", argument, NULL), 0);
}

START_TEST(wan_07_status_and_why_explain_the_fallback)
{
	command("fail_wan", "branch");
	verbs_advance(600);
	command("status", NULL);
	verb_says("branch  down");
	verb_says("2001    branch:srst");
	command("status", "true");
	verb_says("{\"name\":\"branch\",\"wan\":\"down\",\"flapping\":false");
	command("why", "2001");
	verb_says("on branch:srst since");
	verb_explains("The WAN link of branch has been down for 10 min 0 s.");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "reaches", "", "branch:srst", "ccm1"), -1);
	command("restore_wan", "branch");
	verbs_advance(20);
	command("why", "2001");
	verb_explains("has yet to get an answer to a poll from it. The next poll is in 10.1 s.");
	verbs_advance(30);
	command("why", "2001");
	verb_explains("Connection Monitor Duration ends, in 100.1 s");
}
END_TEST

#define IN_LUA(name) SUITE_CASE_WITH(name, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		IN_LUA(wan_05_wan_06_wan_07_wan_08_phones_fall_back_call_and_return),
		IN_LUA(wan_03_only_calls_across_the_link_lose_their_media),
		IN_LUA(wan_04_wan_09_a_flapping_link_keeps_phones_in_srst),
		IN_LUA(wan_06_the_router_can_fail),
		IN_LUA(wan_06_phones_transfer_and_reboot_in_srst),
		IN_LUA(wan_02_rep_01_a_node_stays_isolated_and_stale_through_a_power_loss),
		IN_LUA(wan_01_phones_follow_their_pools),
		IN_LUA(wan_02_nodes_and_applications_are_isolated_across_restarts),
		IN_LUA(wan_02_an_outside_phone_is_isolated_with_its_pool),
		IN_LUA(wan_01_mistakes_in_a_scenario_are_refused_with_their_line),
		SUITE_CASE(wan_01_a_topology_is_accepted_exactly_if_no_member_is_in_two_sites),
		SUITE_CASE_WITH(wan_07_status_and_why_explain_the_fallback, branch_up, verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_wan", cases, sizeof(cases) / sizeof(cases[0]));
}
