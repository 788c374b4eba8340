/* `rehome admin` on a database file: --dn and --count, and devices that lose their CallManagers. */
#include <string.h>

#include "sim/admin/admin.h"
#include "sim/topology/topology.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static void set_up(void)
{
	rehome_set_up();
	ck_assert_int_eq(rehome_here("admin create %s/t.db --topology three-nodes", rehome_place),
			 0);
}

static void admin(int status, const char *command)
{
	ck_assert_msg(rehome_here("admin --database %s/t.db %s", rehome_place, command) == status,
		      "%s: %s", command, rehome_output);
}

static void without_advice(const char *command)
{
	admin(0, command);
	ck_assert_msg(!strstr(rehome_output, "warning") && !strstr(rehome_output, "reset"),
		      "%s: %s", command, rehome_output);
}

START_TEST(count_increments_the_name_and_the_number_but_not_the_partition)
{
	admin(0, "add partition P1");
	admin(0, "add phone SEP0099 --pool devices --dn 2999/P1 --count 3");
	rehome_says("phones SEP0099 to SEP0101: 3 added");
	admin(0, "list phone SEP0101 --columns tkmodel,lines");
	rehome_says("Cisco 7960  1:3001/P1");
	admin(0, "add routepoint Queue --pool devices --dn 7000");
	admin(0, "show routepoint Queue");
	rehome_says("1:7000");
	admin(0, "add port P9 --pool devices --count=2 --json");
	rehome_says("\"last\": \"P10\"");
}
END_TEST

START_TEST(a_series_that_cannot_be_added_whole_adds_nothing)
{
	static const char *const wrong[][2] = {
		{ "add port X1 --pool devices --count 0", "from 1 to 200000, not '0'" },
		{ "add port X1 --pool devices --count -2", "from 1 to 200000" },
		{ "add port X1 --pool devices --count 200001", "from 1 to 200000" },
		{ "add port X1 --pool devices --count 2x", "from 1 to 200000" },
		{ "add port X --pool devices --count 2", "'X' does not end in a number" },
		{ "add port X1 --pool devices --count 2 --dn '7*'",
		  "'7*' does not end in a number" },
		{ "add port X1 --pool devices --dn ''", "--dn needs a number" },
		{ "add port X1 --pool devices --dn 7000/Nowhere", "no partition 'Nowhere'" },
		{ "add port X1 --pool devices --dn 7000 --count 4", "'X3'" },
		{ "add port X_______________ --pool devices", "at most 15" },
		{ "add port X_____________9 --pool devices --count 2", "at most 15" },
		{ "change port X3 --count 2", "no CTI port column 'count'" },
	};

	admin(0, "add port X3 --pool devices");
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		admin(2, wrong[i][0]);
		rehome_says(wrong[i][1]);
	}
	admin(0, "list port 'X*' --columns name");
	ck_assert_str_eq(rehome_output, "NAME\nX3\n");
	admin(2, "show number 7000");
}
END_TEST

START_TEST(a_scenario_knows_every_name_of_a_series_before_it_runs)
{
	struct sim_topology *topology = NULL;
	struct sim_error err = { 0 };

	ck_assert_int_eq(sim_topology_load(&topology, "three-nodes", &err), 0);
	ck_assert_int_eq(
		sim_admin_expect("add phone SEP8 --pool devices --count 3", topology, &err), 0);
	ck_assert_ptr_nonnull(sim_topology_device(topology, "SEP10"));
	ck_assert_ptr_null(sim_topology_device(topology, "SEP11"));
	ck_assert_int_eq(sim_admin_expect("add phone SEP20 --count 0", topology, &err), -1);
	sim_topology_destroy(&topology);
}
END_TEST

START_TEST(only_a_change_that_leaves_a_device_without_a_callmanager_warns)
{
	without_advice("change group devices --members ccm2,ccm1");
	admin(0, "add port P1 --pool Default --count 2");
	rehome_says("warning: 2 devices have no CallManager, because group 'Default' is empty");
	rehome_says("t.db change group --nodes NODE Default\"");
	without_advice("change port P1 --description same");
	admin(0, "change port CTIP_6001 --pool Default --json");
	rehome_says("\"3 devices have no CallManager");
	without_advice("change group --nodes ccm3 Default");
	admin(0, "change service ccm3 callmanager --isactive f");
	rehome_says("3 devices have no CallManager, because none is activated in group 'Default'");
	rehome_says("t.db change node --callmanager t ccm3\"");
	without_advice("change node --callmanager t ccm3");
	admin(0, "remove groupmember Default ccm3");
	rehome_says("3 devices have no CallManager, because group 'Default' is empty");
}
END_TEST

static void lists(const char *command, const char *expected)
{
	admin(0, command);
	ck_assert_str_eq(rehome_output, expected);
}

START_TEST(types_have_short_names)
{
	admin(0, "add css Inside");
	rehome_says("calling search space Inside: added");
	admin(0, "add pool east devices");
	admin(0, "show devicepool east");
	admin(0, "show dn 1001 --json");
	rehome_says("\"dnorpattern\": \"1001\"");
	admin(0, "--help");
	rehome_says("the same as searchspace");
}
END_TEST

START_TEST(a_number_selects_its_device_unless_it_is_a_name_or_shared)
{
	admin(0, "change phone 1001 --description first");
	rehome_says("phone SEP000000000001: changed");
	admin(0, "show port 6001");
	rehome_says("CTIP_6001");
	admin(0, "add routepoint Queue --pool devices --dn '\\+4470'");
	admin(0, "change routepoint +4470 --description x");
	rehome_says("Queue: changed");

	admin(0, "add partition P1");
	admin(0, "add phone OTHER --pool devices --dn 1001/P1");
	admin(2, "show phone 1001");
	rehome_says("1001 is on several phones (OTHER, SEP000000000001); specify one by name");
	admin(0, "change phone 1001/P1 --description x");
	rehome_says("phone OTHER: changed");
	admin(0, "add line OTHER 2 1002");
	admin(2, "change phone 1002 --description x");
	rehome_says("1002 is on several phones");

	admin(0, "add phone 1002 --pool devices");
	admin(0, "remove phone 1002");
	rehome_says("phone 1002: removed");
}
END_TEST

START_TEST(a_pattern_changes_all_matches_or_none)
{
	admin(0, "add phone X1 --pool devices --dn 2001 --count 3");
	admin(0, "change phone 'X[12]' --description two");
	rehome_says("phones X[12]: 2 changed");
	admin(2, "change phone 'X*' --name Y --description lost");
	admin(2, "change phone 'Z*' --description none");
	rehome_says("There is no phone 'Z*'");
	lists("list phone '[XY]*' --columns name,description",
	      "NAME  DESCRIPTION\nX1    two\nX2    two\nX3    -\n");

	admin(0, "add line X2 2 2012");
	admin(0, "change line 'X*' 2 --label second --json");
	rehome_says("\"changed\": 1");
	admin(0, "change line 'X*' 1 --label first");
	rehome_says("lines X* 1: 3 changed");
	admin(0, "change service '*' ctimanager --isactive t");
	rehome_says(": 3 changed");
}
END_TEST

START_TEST(a_key_with_an_asterisk_is_not_a_pattern)
{
	admin(0, "add phone STAR --pool devices --dn '*01'");
	admin(0, "change number '*01' --description star");
	admin(0, "change phone '*01' --description star");
	rehome_says("phone STAR: changed");
	admin(0, "show number 1001");
	ck_assert_ptr_null(strstr(rehome_output, "star"));

	/* Nor if the user forgets its partition. */
	admin(0, "add partition P1");
	admin(0, "add number '*02/P1'");
	admin(2, "change number '*02' --description star");
	admin(0, "change number '*2/P1' --description star");
	rehome_says("*2/P1: 1 changed");
}
END_TEST

START_TEST(an_export_of_nodes_imports_before_or_after_the_locations)
{
	static const char *const orders[][2] = { { "location", "node" }, { "node", "location" } };

	admin(0, "add site East");
	admin(0, "change node ccm3 --site East");
	for (int i = 0; i < 2; i++) {
		ck_assert_int_eq(rehome_here("admin create %s/%d.db", rehome_place, i), 0);
		for (int k = 0; k < 2; k++) {
			ck_assert_int_eq(rehome_here("admin --database %s/t.db export %s %s/x.csv",
						     rehome_place, orders[i][k], rehome_place),
					 0);
			ck_assert_msg(
				!rehome_here(
					"admin --database %s/%d.db import %s %s/x.csv --update",
					rehome_place, i, orders[i][k], rehome_place),
				"%s", rehome_output);
			ck_assert_int_eq(!!strstr(rehome_output, "added the location 'East'"),
					 i == 1 && k == 0);
		}
		ck_assert_int_eq(
			rehome_here("admin --database %s/%d.db show site East", rehome_place, i),
			0);
		rehome_says("ccm3");
	}
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(count_increments_the_name_and_the_number_but_not_the_partition),
		CASE(a_series_that_cannot_be_added_whole_adds_nothing),
		CASE(a_scenario_knows_every_name_of_a_series_before_it_runs),
		CASE(types_have_short_names),
		CASE(a_number_selects_its_device_unless_it_is_a_name_or_shared),
		CASE(a_pattern_changes_all_matches_or_none),
		CASE(a_key_with_an_asterisk_is_not_a_pattern),
		CASE(an_export_of_nodes_imports_before_or_after_the_locations),
		CASE(only_a_change_that_leaves_a_device_without_a_callmanager_warns),
	};

	return suite_main(argc, argv, "e2e/test_admin_devices", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
