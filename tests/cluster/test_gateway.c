/* Calls to gateways, local route groups and voice mail ports, and how status and why show them. */
#include "tests/lib/scenario.h"
#include "tests/lib/failure_gateways.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"

#define HQ   "S0/SU0/DS1-0@hq.example.com"
#define WEST "192.0.2.1"

/* ccm3, the pool west and its gateway are behind one WAN link. */
#define TOPOLOGY                                                                                   \
	"return { nodes = { 'ccm1', 'ccm2', 'ccm3' }, pools = { hq = 'g', west = 'w', bare = 'g' " \
	"},"                                                                                       \
	" groups = { g = { 'ccm1', 'ccm2' }, w = { 'ccm3', 'ccm1' }, only2 = { 'ccm2' } },"        \
	" sites = { far = { nodes = { 'ccm3' }, pools = { 'west' } } },"                           \
	" phones = { { 'SEP1', dn = '1001', pool = 'hq' }, { 'SEP2', dn = '2001', pool = 'west' "  \
	"},"                                                                                       \
	"  { 'SEP3', dn = '3001', pool = 'bare' }, { 'SEP4', dn = '2002', pool = 'west', cfa = "   \
	"'911' } },"                                                                               \
	" voice_mail_ports = { { 'VM-VI1', count = 2, dn = '7001', pool = 'hq' } },"               \
	" line_groups = { { 'ports', members = { '7001', '7002' }, algorithm = 'top_down' } },"    \
	" hunt_lists = { { 'mail', line_groups = { 'ports' }, group = 'g' } },"                    \
	" hunt_pilots = { { '7000', hunt_list = 'mail' } },"                                       \
	" sip_trunks = { { 'carrier', destinations = { '127.c.0.90' }, pool = 'west' } },"         \
	" gateways = { { '" HQ "', protocol = 'MGCP', pool = 'hq', group = 'only2' },"             \
	"  { '" WEST "', protocol = 'H.323', pool = 'west' } },"                                   \
	" route_groups = { { 'rg-hq', trunks = { '" HQ "' } }, { 'rg-west', trunks = { '" WEST     \
	"' } } },"                                                                                 \
	" local_route_groups = { { 'Local' } },"                                                   \
	" pool_route_groups = { { 'hq', local_group = 'Local', route_group = 'rg-hq' },"           \
	"  { 'west', local_group = 'Local', route_group = 'rg-west' } },"                          \
	" route_lists = { { 'local', route_groups = { 'Local' }, group = 'g', all_nodes = true }," \
	"  { 'hq-first', route_groups = { 'rg-hq', 'rg-west' }, group = 'g', all_nodes = true },"  \
	"  { 'west-first', route_groups = { 'rg-west', 'rg-hq' }, group = 'g', all_nodes = true "  \
	"} },"                                                                                     \
	" route_patterns = { { '911', route_list = 'local' }, { '81', route_list = 'hq-first' },"  \
	"  { '82', route_list = 'west-first' }, { '83', gateway = '" WEST "' },"                   \
	"  { '84', trunk = 'carrier' } } }"

static void up(void)
{
	verbs_up_as(TOPOLOGY);
	verbs_advance(5);
}

static void ask(const char *verb, const char *argument)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", argument, NULL) == 0, "%s", verbs.err.text);
}

/* Compares without the padding of tables. */
static void shows(const char *row)
{
	char *to = verbs.text;

	for (const char *c = verbs.text; *c; c++)
		if (*c != ' ' || c[1] != ' ')
			*to++ = *c;
	*to = '\0';
	verb_says(row);
}

/* The node at which the gateway has a call, or 0. */
static int node_with_call(const char *gateway)
{
	ask("why", gateway);
	/* A row of the table begins with its call. The story of a past call does not count. */
	for (const char *call = verbs.text; (call = strchr(call, '|')); call++)
		if (call[-2] == '\n')
			return call[-1] - '0';
	return 0;
}

/* The call must be at that node of that gateway and nowhere else; NULL means that it fails. */
static void reaches_in(int seconds, const char *phone, const char *number, const char *gateway,
		       int node)
{
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "call", phone, number, NULL), 0);
	verbs_advance(seconds);
	ck_assert_int_eq(node_with_call(HQ), gateway && !strcmp(gateway, HQ) ? node : 0);
	ck_assert_int_eq(node_with_call(WEST), gateway && !strcmp(gateway, WEST) ? node : 0);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "hangup", phone, NULL, NULL), 0);
	verbs_advance(1);
	ck_assert_int_eq(node_with_call(HQ) + node_with_call(WEST), 0);
}

static void reaches(const char *phone, const char *number, const char *gateway, int node)
{
	reaches_in(1, phone, number, gateway, node);
}

static void administer(const char *line)
{
	ask("administer", line);
	verbs_advance(2);
}

START_TEST(rte_09_a_call_tries_the_next_node_and_gateway_after_a_node_fails)
{
	reaches("SEP1", "81", HQ, 2);
	reaches("SEP2", "83", WEST, 3);
	ask("kill", "ccm2");
	verbs_advance(1);
	reaches("SEP2", "81", WEST, 3);
	ask("kill", "ccm3");
	verbs_advance(1);
	reaches("SEP1", "81", WEST, 1);
	reaches("SEP1", "911", NULL, 0);
}
END_TEST

START_TEST(rte_09_a_wan_failure_separates_a_node_from_the_gateways_of_other_sites)
{
	reaches("SEP1", "82", WEST, 1);
	ask("fail_wan", "far");
	verbs_advance(60);
	/* A call waits 5 s for an H.323 gateway that does not answer. */
	reaches_in(6, "SEP1", "82", HQ, 2);
	reaches_in(6, "SEP1", "83", NULL, 0);
	reaches("SEP2", "81", WEST, 3);
	administer("change gateway " HQ " --group w");
	reaches("SEP2", "81", WEST, 3);
	ask("restart", "ccm1");
	verbs_advance(150);
	reaches_in(6, "SEP1", "83", NULL, 0);
	ask("restore_wan", "far");
	verbs_advance(60);
	reaches("SEP1", "82", WEST, 1);
	reaches("SEP2", "81", HQ, 3);
}
END_TEST

START_TEST(rte_08_the_pool_of_the_calling_party_selects_the_local_route_group)
{
	reaches("SEP1", "911", HQ, 2);
	reaches("SEP2", "911", WEST, 3);
	reaches("SEP1", "2002", HQ, 2); /* forwarded by a phone of the other pool */
	reaches("SEP3", "911", NULL, 0);
	administer("add poolroutegroup bare Local rg-west");
	reaches("SEP3", "911", WEST, 1);
	administer("change poolroutegroup bare Local --routegroup rg-hq");
	administer("change devicepool bare --name renamed");
	reaches("SEP3", "911", HQ, 2);
	administer("remove poolroutegroup renamed Local");
	reaches("SEP3", "911", NULL, 0);
}
END_TEST

START_TEST(status_and_why_show_gateways_and_local_route_groups)
{
	ask("status", NULL);
	shows(WEST " Full Service 0 ccm3");
	shows("local in service ccm1, ccm2, ccm3 Local (per device pool)");
	shows("west-first in service ccm1, ccm2, ccm3 " WEST ", " HQ);
	ask("why", "911");
	verb_explains("rg-west (Local in pool west) ORDER         circular TRUNK         " WEST
		      " SERVICE       Full Service");
	ask("fail_wan", "far");
	ask("why", "83");
	verb_explains("sends it to gateway " WEST " as 83. " WEST
		      " is an H.323 gateway in pool west, and its status is Partial Service.");
	shows("ccm1 No Service a WAN link is down\n");
	administer("add gateway gw3 MGCP --pool hq");
	administer("add localroutegroup Other");
	administer("add routelist unset g Other");
	ask("status", "true");
	verb_says("{\"name\":\"gw3\",\"service\":\"Full Service\",\"transport\":\"MGCP\"");
	ask("why", "unset");
	verb_explains("because no device pool gives its local route group a trunk or gateway");
}
END_TEST

START_TEST(an_unchecked_pattern_rejects_calls_until_it_gets_a_target)
{
	ck_assert_int_eq(sqlite3_exec(db_sqlite(sim_host_options(verbs.host)->db),
				      "INSERT INTO rehomeunchecked (kind, name, reason) VALUES"
				      " ('routepattern', '83', 'it has a route filter'),"
				      " ('routepattern', '9.@', 'it uses @')",
				      NULL, NULL, NULL),
			 0);
	administer("add partition Unused");
	reaches("SEP1", "83", NULL, 0);
	ask("why", "83");
	verb_explains("all of 83: it has a route filter. CallManagers reject calls to 83");
	ask("why", "95550100");
	verb_says("all of 9.@: it uses @");
	administer("change routepattern 83 --destination " HQ);
	reaches("SEP1", "83", HQ, 2);
}
END_TEST

/* The scenarios also check the invariants. */
START_TEST(a_trunk_is_at_the_site_of_its_pool_and_uses_its_local_route_group)
{
	scenario_passes(
		"local c = cluster [[ " TOPOLOGY " ]]\n"
		"local far, a = c:outside('carrier', { nodes = 'ccm3' }), c:phone '2001'\n"
		"c:kill 'ccm2'\n" /* the other pool's gateway is now unavailable */
		"far:call '911'\n"
		"expect(far, 'OutsideCall', { state = 'RingOut' }, within '3s')\n"
		"far:hangup()\n"
		"c:fail_wan 'far'\n"
		"a:call '84'\n"
		"expect(far, 'OutsideCall', { state = 'RingIn', node = 'ccm3' }, within '3s')\n"
		"a:hangup()\n"
		"c:restore_wan 'far'\n"
		"c:start 'ccm2'\n"
		"c:rest { prove = true }\n");
}
END_TEST

START_TEST(a_ringing_gateway_call_ends_with_the_node_of_the_gateway)
{
	scenario_passes("local c = cluster [[ " TOPOLOGY " ]]\n"
			"local a = c:phone '1001'\n"
			"a:call '81'\n"
			"expect(a, 'StationCallState', { state = 'RingOut' }, within '3s')\n"
			"never(a, 'StationCallState', { state = 'Connected' }, within '1m')\n"
			"c:kill 'ccm2'\n"
			"expect(a, 'StationCallState', { state = 'OnHook' }, within '3s')\n"
			"c:start 'ccm2'\n"
			"c:rest { prove = true }\n");
}
END_TEST

START_TEST(each_voice_mail_port_of_a_hunt_pilot_answers_one_call)
{
	scenario_passes(
		"local c = cluster [[ " TOPOLOGY " ]]\n"
		"for _, number in ipairs { '1001', '2001' } do\n"
		"  c:phone(number):call '7000'\n"
		"  expect(c:phone(number), 'MediaStreamStarted', within '3s')\n"
		"end\n"
		"local third = c:phone '3001'\n"
		"third:call '7000'\n"
		"expect(third, 'StationStartTone', { tone = 'LineBusyTone' }, within '3s')\n"
		"for _, number in ipairs { '1001', '2001', '3001' } do c:phone(number):hangup() "
		"end\n"
		"c:rest()\n"
		"c:kill 'ccm1'\n"
		"c:rest()\n"
		"third:call '7000'\n"
		"expect(third, 'MediaStreamStarted', within '3s')\n"
		"third:hangup()\n"
		"c:rest { prove = true }\n");
}
END_TEST

/* The cells of a batch share a process, and so reuse its database connections. With fewer than 20
 * batches, the loop would not be sampled as a sweep. */
#define BATCHES 27

START_TEST(gwy_02_gwy_04_gwy_06_each_cell_of_the_failure_table_holds)
{
	const int cells = failure_gateway_cells();

	scenario_set_up();
	for (int cell = _i; cell < cells; cell += BATCHES) {
		char *text = failure_gateway_scenario(cell);
		struct sim_run *run = scenario_run(text, 1);

		ck_assert_msg(run->verdict == SIM_PASSED, "cell %d: %s", cell, run->err.text);
		scenario_done(run);
		free(text);
	}
	scenario_tear_down();
}
END_TEST

#define LIVE(name)     SUITE_CASE_WITH(name, up, verbs_down)
#define SCRIPTED(name) SUITE_CASE_WITH(name, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		LIVE(rte_09_a_call_tries_the_next_node_and_gateway_after_a_node_fails),
		LIVE(rte_09_a_wan_failure_separates_a_node_from_the_gateways_of_other_sites),
		LIVE(rte_08_the_pool_of_the_calling_party_selects_the_local_route_group),
		LIVE(status_and_why_show_gateways_and_local_route_groups),
		LIVE(an_unchecked_pattern_rejects_calls_until_it_gets_a_target),
		SCRIPTED(a_trunk_is_at_the_site_of_its_pool_and_uses_its_local_route_group),
		SCRIPTED(a_ringing_gateway_call_ends_with_the_node_of_the_gateway),
		SCRIPTED(each_voice_mail_port_of_a_hunt_pilot_answers_one_call),
		SUITE_LOOP(gwy_02_gwy_04_gwy_06_each_cell_of_the_failure_table_holds, 0, BATCHES),
	};

	return suite_main(argc, argv, "cluster/test_gateway", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
