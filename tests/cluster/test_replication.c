/* Stale nodes: what they see, what they may change, and how they catch up. */
#include <string.h>

#include "common/db/db.h"
#include "sim/host/fault/replication.h"
#include "tests/lib/manage.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define TOPOLOGY                                                                                   \
	"return { nodes = { 'pub', 'sub', 'far' }, "                                               \
	"groups = { p = { 'pub' }, s = { 'sub' }, f = { 'far' } }, "                               \
	"pools = { p = 'p', s = 's', f = 'f' }, phones = { "                                       \
	"{ 'SEP000000000001', count = 3, dn = '1001', pool = 'p' }, "                              \
	"{ 'SEP000000000011', count = 3, dn = '2001', pool = 's' }, "                              \
	"{ 'SEP000000000021', count = 3, dn = '3001', pool = 'f' } }, "                            \
	"users = { u = { application = true, password = 'u', "                                     \
	"groups = { 'Standard CTI Enabled' } } } }"
#define SPLIT_LAB                                                                                  \
	"local c = cluster [[ " TOPOLOGY " ]]\n"                                                   \
	"local function rings(a, number, b) local m = mark() c:phone(a):call(number) "             \
	"expect(c:phone(b), 'StationCallState', { state = 'RingIn' }, within '1s', from(m)) "      \
	"c:phone(a):hangup() advance '100ms' end\n"                                                \
	"local function isolate() c:cut('sub', 'pub') c:cut('sub', 'far') advance '5s' end\n"      \
	"local function join() c:heal('sub', 'pub') c:heal('sub', 'far') end\n"
#define COUNT_PHONES "run sql select count(*) phones from device where name like 'SEP%'"
#define COUNT_MISSED "run sql select count(*) from routepartition where name = 'Missed'"
#define UPDATE	     "run sql update device set description = 'x' where name = 'SEP000000000001'"
#define CLASS	     "Number of Replicates Created and State of Replication"
#define STATE	     "show perf query counter \"" CLASS "\" Replicate_State"

static void run(const char *verb, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", first, second) == 0, "%s", verbs.err.text);
}

static void refused(const char *verb, const char *first, const char *second, enum sim_exit status,
		    const char *why)
{
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, verb, "", first, second), -1);
	ck_assert_int_eq(verbs.err.status, status);
	ck_assert_msg(strstr(verbs.err.text, why), "%s", verbs.err.text);
}

static void shows(const char *node, const char *line, const char *what)
{
	run("platform", node, line);
	verb_says(what);
}

START_TEST(rep_01_rep_02_a_cut_off_node_keeps_its_configuration_until_it_has_caught_up)
{
	scenario_passes(SPLIT_LAB "isolate() c:set_line('SEP000000000012', { cfa = '2003' })\n"
				  "c:restart('sub', 'callmanager')\n"
				  "rings('2001', '2002', '2002')\n"
				  "join() advance '9500ms' rings('2001', '2002', '2002')\n"
				  "advance '500ms' rings('2001', '2002', '2003')\n"
				  "c:rest { prove = true }");
}
END_TEST

START_TEST(rep_01_a_stale_node_rejects_a_new_phone_and_withholds_new_rights)
{
	scenario_passes(SPLIT_LAB
			"strict(false) local u = c:app('u', { ctimanagers = { 'sub' } })\n"
			"isolate() local m = mark()\n"
			"c:administer 'add phone SEP000000000019 --pool s --model 7960'\n"
			"c:administer 'add line SEP000000000019 1 2009'\n"
			"c:associate('u', 'SEP000000000011')\n"
			"local new = c:phone 'SEP000000000019'\n"
			"expect(new, 'StationRegisterReject', within '10s', from(m))\n"
			"never(u, 'ProviderDeviceConfigurationChanged', within '20s', from(m))\n"
			"assert(seen(new, 'StationRegisterAck', from(m)) == 0) join()\n"
			"expect(u, 'ProviderDeviceConfigurationChanged', within '11s')\n"
			"expect(new, 'StationRegisterAck', within '2m')");
}
END_TEST

START_TEST(rep_01_a_stale_node_restarts_with_its_old_parameters)
{
	struct param_set params;

	verbs_up_as(TOPOLOGY);
	run("break_replication", "sub", NULL);
	run("administer", "add parameter 'Cisco CallManager' 'T302 Timer' --paramvalue 4000", NULL);
	sim_host_params(verbs.host, 2, &params);
	ck_assert_int_eq(param_value(&params, PARAM_T302_TIMER),
			 param_def(PARAM_T302_TIMER)->value);
	sim_host_params(verbs.host, 3, &params);
	ck_assert_int_eq(param_value(&params, PARAM_T302_TIMER), 4000);
	verbs_down();
}
END_TEST

START_TEST(rep_04_the_last_forward_wins_after_a_split)
{
	scenario_passes(SPLIT_LAB
			"isolate()\n"
			"c:set_line('SEP000000000011', { cfa = '1001' })\n"
			"c:phone '2001':forward '2003' c:phone '2002':forward '2003' advance '1s'\n"
			"c:set_line('SEP000000000012', { cfa = '1002' })\n"
			"rings('2001', '2002', '2003')\n"
			"c:lock_database() join() advance '11s' c:unlock_database() advance '3s'\n"
			"rings('1003', '2001', '2003') rings('3001', '2001', '2003')\n"
			"rings('1003', '2002', '1002') rings('2003', '2002', '1002')\n"
			"c:rest { prove = true }");
}
END_TEST

static void has_forward(uint8_t node, const char *expected)
{
	char to[DB_DN], css[DB_NAME];

	ck_assert_int_eq(
		db_forward_all(sim_host_database(verbs.host, node), "2001", NULL, to, css, NULL),
		0);
	ck_assert_str_eq(to, expected);
}

START_TEST(rep_04_a_forward_reaches_only_connected_nodes)
{
	verbs_up_as(TOPOLOGY);
	verbs_advance(5);
	run("freeze", "pub", NULL);
	run("cut", "sub", "far");
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "forward", "SEP000000000011", "2002", NULL), 0);
	verbs_advance(5);
	has_forward(2, "2002");
	has_forward(3, "");
	run("heal", "sub", "far");
	has_forward(3, "2002");
	has_forward(1, "");
	run("thaw", "pub", NULL);
	verbs_advance(11);
	ck_assert(!sim_host_has_replicas(verbs.host));
	has_forward(1, "2002");
	verbs_down();
}
END_TEST

START_TEST(usr_02_other_nodes_learn_a_forward_whose_node_has_crashed_after_writing_it)
{
	scenario_passes("local c = cluster [[ " TOPOLOGY " ]]\n"
			"c:at('sub:callmanager', 'DbForwardRes', 'kill sub:callmanager', "
			"{ moment = 'before_handled' })\n"
			"c:phone('2001'):forward('1002') advance '5s'\n"
			"c:phone('1001'):call('2001')\n"
			"expect(c:phone('1002'), 'StationCallState', { state = 'RingIn' }, within "
			"'1s')");
}
END_TEST

START_TEST(rep_04_replicas_that_were_made_together_are_independent)
{
	verbs_up_as(TOPOLOGY);
	verbs_advance(5);
	run("cut", "sub", "far");
	run("power_off", "pub", NULL);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "forward", "SEP000000000011", "2002", NULL), 0);
	verbs_advance(5);
	has_forward(1, "");
	has_forward(2, "2002");
	has_forward(3, "");
	run("why", "far", NULL);
	verb_explains("the publisher pub is down");
	ck_assert(!strstr(verbs.text, "sub uses"));
	verbs_down();
}
END_TEST

START_TEST(rep_01_rep_02_a_node_is_stale_while_its_wan_is_down)
{
	verbs_up_as(
		"return { nodes = { 'pub', 'sub' }, sites = { branch = { nodes = { 'sub' } } } }");
	run("fail_wan", "branch", NULL);
	run("administer", "add partition Missed", NULL);
	shows("sub", COUNT_MISSED, "0");
	refused("platform", "sub", UPDATE, SIM_FAILED, "read-only on sub");
	run("restore_wan", "branch", NULL);
	verbs_advance(9);
	shows("sub", COUNT_MISSED, "0");
	verbs_advance(2);
	shows("sub", COUNT_MISSED, "1");
	verbs_down();
}
END_TEST

START_TEST(rep_05_a_removed_node_leaves_no_replica)
{
	verbs_up_as(TOPOLOGY);
	run("administer", "add node old", NULL);
	run("break_replication", "old", NULL);
	run("kill", "old", NULL);
	run("administer", "remove node old", NULL);
	ck_assert(!sim_host_has_replicas(verbs.host));
	run("administer", "add node new", NULL);
	shows("new", "run sql select name from processnode", "new");
	verbs_advance(71);
	shows("new", STATE, "= 2");
	verbs_down();
}
END_TEST

START_TEST(rep_05_a_break_that_cannot_copy_the_database_has_no_effect)
{
	verbs_up_as(TOPOLOGY);
	/* Only the replica of a large database needs a file. */
	run("predicted", "REPLICATED", "sqlite CREATE TABLE filler AS SELECT zeroblob(5000000)");
	run("predicted", "REPLICATED", "no-files ;break_replication;sub");
	verbs_advance(1);
	ck_assert(!sim_host_has_replicas(verbs.host));
	run("break_replication", "sub", NULL);
	ck_assert(sim_host_has_replicas(verbs.host));
	verbs_down();
}
END_TEST

START_TEST(rep_03_the_lowest_remaining_node_is_the_publisher)
{
	verbs_up_as("return { nodes = { 'old', 'pub', 'sub' }, groups = { p = { 'pub' } }, "
		    "pools = { p = 'p' } }");
	run("administer", "remove node old", NULL);
	refused("break_replication", "pub", NULL, SIM_USAGE, "pub is the publisher");
	verbs_down();
}
END_TEST

static void forward_at_a_stale_node(void)
{
	verbs_up_as(TOPOLOGY);
	verbs_advance(5);
	run("platform", "pub", "run sql delete from callforwarddynamic");
	run("break_replication", "sub", NULL);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "forward", "SEP000000000011", "2002", NULL), 0);
	verbs_advance(1);
}

START_TEST(rep_04_a_shutdown_saves_forwards_despite_a_simulated_lock)
{
	char to[DB_DN], css[DB_NAME];
	struct db *shared;

	forward_at_a_stale_node();
	shared = sim_host_options(verbs.host)->db;
	run("lock_database", NULL, NULL);
	sim_host_destroy(&verbs.host);
	ck_assert_int_eq(db_forward_all(shared, "2001", NULL, to, css, NULL), 0);
	ck_assert_str_eq(to, "2002");
	verbs_down();
}
END_TEST

START_TEST(the_keys_that_a_replica_generates_depend_only_on_the_seed)
{
	char *keys[2];

	for (int i = 0; i < 2; i++) {
		forward_at_a_stale_node();
		shows("sub", "run sql select pkid, cfadestination from callforwarddynamic", "2002");
		keys[i] = strdup(verbs.text);
		verbs_down();
		verbs.text = NULL;
	}
	ck_assert_str_eq(keys[0], keys[1]);
	free(keys[0]);
	free(keys[1]);
}
END_TEST

START_TEST(rep_03_changes_need_the_publisher)
{
	verbs_up_as(TOPOLOGY);
	run("cut", "pub", "sub");
	run("administer", "add phone SEP000000000019 --pool s --model 7960", NULL);
	shows("sub", COUNT_PHONES, "9");
	shows("far", COUNT_PHONES, "10");
	shows("far", UPDATE, "Rows: 1");
	refused("platform", "sub", UPDATE, SIM_FAILED, "read-only on sub");
	refused("activate", "sub", "webdialer", SIM_FAILED, "read-only on sub");
	run("kill", "pub", "callmanager");
	run("freeze", "pub", "ctimanager");
	run("set_pool", "s", "s");
	run("thaw", "pub", "ctimanager");
	run("freeze", "pub", NULL);
	refused("set_pool", "s", "f", SIM_FAILED, "the publisher pub is down");
	refused("administer", "add partition P", NULL, SIM_FAILED, "the publisher pub is down");
	refused("platform", "far", UPDATE, SIM_FAILED, "the publisher pub is down");
	shows("far", COUNT_PHONES, "10");
	run("thaw", "pub", "ctimanager");
	run("set_pool", "s", "f");
	verbs_down();
}
END_TEST

START_TEST(rep_03_a_publisher_without_services_can_lose_power)
{
	verbs_up_as(
		"return { nodes = { { 'pub', callmanager = false, ctimanager = false }, 'sub' } }");
	run("administer", "add partition P", NULL);
	run("power_off", "pub", NULL);
	refused("administer", "add partition Q", NULL, SIM_FAILED, "the publisher pub is down");
	ck_assert(sim_host_has_replicas(verbs.host));
	verbs_down();
}
END_TEST

START_TEST(rep_05_rep_06_broken_replication_is_visible)
{
	verbs_up_as(TOPOLOGY);
	shows("far", STATE, "ReplicateCount  -> Replicate_State                = 2");
	shows("pub", "utils dbreplication runtimestate", "(g_4)          (2) Setup Completed");
	verb_says("Server Time: Wed Jan  1 10:00:");
	verb_says(" UTC 2025\n");
	refused("break_replication", "pub", NULL, SIM_USAGE, "pub is the publisher");
	refused("break_replication", "sup", NULL, SIM_USAGE, "sub");
	refused("repair_replication", "sub", NULL, SIM_USAGE, "not broken");
	run("break_replication", "sub", NULL);
	refused("break_replication", "sub", NULL, SIM_USAGE, "already broken");
	shows("sub", UPDATE, "Rows: 1");
	shows("sub", "run sql select count(*) from device where description = 'x'", "0");
	shows("far", STATE, "= 3");
	shows("pub", "utils dbreplication runtimestate",
	      "1        (g_3)          (3) DB Active-Failed");
	run("metrics", NULL, NULL);
	verb_says("cisco_replicate_state{node=\"far\"} 3");
	run("why", "2001", NULL);
	verb_says("sub uses its configuration of 0.0 s ago and has missed 1 row change");
	run("why", "sub", NULL);
	verb_explains("until repair-replication");
	run("status", NULL, NULL);
	verb_says("its replication is broken");
	run("repair_replication", "sub", NULL);
	shows("far", STATE, "= 3");
	verbs_advance(11);
	shows("far", STATE, "= 2");
	run("kill", "far", NULL);
	shows("pub", STATE, "= 3");
	shows("pub", "utils dbreplication runtimestate", "N/A");
	verbs_down();
}
END_TEST

START_TEST(rep_06_perfmon_has_the_replication_state)
{
	struct managed *m = managed_new("three-nodes");

	managed_do(m, "break_replication", "node", "ccm2", NULL);
	managed_soap(m, "/perfmonservice2/services/PerfmonService",
		     "<perfmonCollectCounterData><Host>ccm3</Host><Object>" CLASS
		     "</Object></perfmonCollectCounterData>");
	ck_assert_str_eq(managed_xpath(m, "//*[Name='\\\\ccm3\\" CLASS
					  "(ReplicateCount)\\Replicate_State']/Value"),
			 "3");
	managed_destroy(&m);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(
			rep_01_rep_02_a_cut_off_node_keeps_its_configuration_until_it_has_caught_up,
			scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(rep_01_a_stale_node_rejects_a_new_phone_and_withholds_new_rights,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE(rep_01_a_stale_node_restarts_with_its_old_parameters),
		SUITE_CASE_WITH(rep_04_the_last_forward_wins_after_a_split, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE(rep_04_a_forward_reaches_only_connected_nodes),
		SUITE_CASE_WITH(
			usr_02_other_nodes_learn_a_forward_whose_node_has_crashed_after_writing_it,
			scenario_set_up, scenario_tear_down),
		SUITE_CASE(rep_04_replicas_that_were_made_together_are_independent),
		SUITE_CASE(rep_01_rep_02_a_node_is_stale_while_its_wan_is_down),
		SUITE_CASE(rep_05_a_removed_node_leaves_no_replica),
		SUITE_CASE(rep_05_a_break_that_cannot_copy_the_database_has_no_effect),
		SUITE_CASE(rep_03_the_lowest_remaining_node_is_the_publisher),
		SUITE_CASE(rep_04_a_shutdown_saves_forwards_despite_a_simulated_lock),
		SUITE_CASE(the_keys_that_a_replica_generates_depend_only_on_the_seed),
		SUITE_CASE(rep_03_changes_need_the_publisher),
		SUITE_CASE(rep_03_a_publisher_without_services_can_lose_power),
		SUITE_CASE(rep_05_rep_06_broken_replication_is_visible),
		SUITE_CASE(rep_06_perfmon_has_the_replication_state),
	};

	return suite_main(argc, argv, "cluster/test_replication", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
