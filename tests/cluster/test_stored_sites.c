/* Sites, SRST and applications of a database, and changes to them while the cluster runs. */
#include <regex.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/db_fixture.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

static char database[200];

static void set_up(void)
{
	rehome_set_up();
	snprintf(database, sizeof(database), "%s/c.db", rehome_place);
}

static void create(const char *topology)
{
	ck_assert_int_eq(rehome_here("admin create %s --topology %s", database, topology), 0);
}

static void admin(int status, const char *command)
{
	ck_assert_msg(rehome_here("admin --database %s %s", database, command) == status, "%s: %s",
		      command, rehome_output);
}

static void tear_down(void)
{
	verbs_down();
	rehome_tear_down();
}

static void does(const char *verb, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", first, second) == 0, "%s %s: %s", verb,
		      first, verbs.err.text);
}

static void administer(const char *line)
{
	does("administer", line, NULL);
}

static void presses(const char *phone, const char *key, const char *digits)
{
	ck_assert_msg(verb_do(SIM_ON_PHONE, key, phone, digits, NULL) == 0, "%s", verbs.err.text);
}

/* Whether a line of the command's output matches the extended regular expression. */
static bool shows(const char *verb, const char *argument, const char *pattern)
{
	regex_t regex;
	bool found;

	does(verb, argument, NULL);
	ck_assert_int_eq(regcomp(&regex, pattern, REG_EXTENDED | REG_NEWLINE | REG_NOSUB), 0);
	found = regexec(&regex, verbs.text, 0, NULL, 0) == 0;
	regfree(&regex);
	return found;
}

static void await(const char *verb, const char *argument, const char *pattern, int seconds)
{
	for (int step = 1; !shows(verb, argument, pattern); step += step < 20) {
		ck_assert_msg(seconds > 0, "no line matches '%s':\n%.3000s", pattern, verbs.text);
		verbs_advance(step);
		seconds -= step;
	}
}

static void registers(const char *phone, const char *node, int seconds)
{
	char pattern[200];

	snprintf(pattern, sizeof(pattern), "has been registered on %s ", node);
	await("why", phone, pattern, seconds);
}

START_TEST(wan_05_an_imported_site_is_isolated_and_has_srst)
{
	ck_assert_int_eq(rehome_run("import docs/examples/three-sites --database %s", database), 0);
	verbs_up_on(database);
	verbs_advance(2);
	does("fail-wan", "East", NULL);
	verbs_advance(180);
	ck_assert(shows("status", NULL, "^East +down .* east-sub.example.com +DP-East"));
	ck_assert(shows("status", NULL, "^SEP00005E005316 .* east-sub.example.com +registered"));
	does("kill", "west-sub.example.com", NULL);
	await("status", NULL, "^SEP00005E005320 .* West:srst +registered", 20);
}
END_TEST

static void add_sites(int n)
{
	char *sql;

	ck_assert_int_gt(
		asprintf(&sql,
			 "CREATE TEMP TABLE n AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT "
			 "i + 1"
			 " FROM n WHERE i < %d) SELECT i FROM n;"
			 "INSERT INTO location (name) SELECT 'Shop ' || i FROM n;"
			 "INSERT INTO devicepool (name, fkcallmanagergroup, fklocation, fksrst)"
			 " SELECT 'shop' || i, (SELECT pkid FROM callmanagergroup WHERE name = "
			 "'devices'),"
			 " (SELECT pkid FROM location WHERE name = 'Shop ' || i),"
			 " (SELECT pkid FROM srst WHERE name = 'Use Default Gateway') FROM n",
			 n),
		0);
	db_fixture_edit(database, sql);
	free(sql);
}

START_TEST(wan_06_any_of_1500_sites_is_isolated_and_its_router_serves_only_that_site)
{
	create("three-nodes");
	add_sites(1500);
	admin(0, "add phone A1 --pool shop1500 --dn 2001 --count 2");
	admin(0, "add phone B1 --pool shop999 --dn 3001");
	admin(0, "add phone C1 --pool shop1499 --dn 4001");
	verbs_up_on(database);
	registers("A1", "ccm1", 5);
	does("fail-wan", "Shop 1500", NULL);
	does("fail-wan", "shop 999", NULL);
	verbs_advance(180);
	registers("A2", "shared:srst", 0);
	registers("B1", "shared:srst", 0);
	registers("C1", "ccm1", 0);
	ck_assert(shows("why", "A1", "Shop_1500"));
	presses("B1", "call", "2002");
	verbs_advance(20);
	does("why", "A2", "true"); /* --json */
	verb_says_not("other_party");
	presses("B1", "hangup", NULL);
	presses("A1", "call", "2002");
	verbs_advance(1);
	presses("A2", "answer", NULL);
	verbs_advance(1);
	does("why", "A2", "true"); /* --json */
	verb_says("other_party");
	presses("A1", "hangup", NULL);
	does("restore-wan", "Shop_1500", NULL);
	registers("A1", "ccm1", 300);
	registers("B1", "shared:srst", 0);
	does("restore-wan", "Shop 999", NULL);
	does("rest", NULL, NULL);
}
END_TEST

START_TEST(a_site_and_its_router_come_and_go_while_the_cluster_runs)
{
	verbs_up();
	administer("add site branch");
	administer("add devicepool far devices --site branch");
	administer("add phone B1 --pool far --dn 2001");
	registers("B1", "ccm1", 5);
	for (int round = 0; round < 2; round++) {
		administer("change devicepool far --site branch --srst 'Use Default Gateway'");
		does("fail-wan", "branch", NULL);
		registers("B1", "branch:srst", 180);
		administer("change devicepool far --name moved");
		administer("change devicepool moved --name far --site '' --srst Disable");
		registers("B1", "ccm1", 180);
		ck_assert(!shows("status", NULL, "branch:srst"));
		does("restore-wan", "branch", NULL);
	}
	does("fail-wan", "branch", NULL);
	administer("change node ccm1 --site branch");
	registers("1001", "ccm2", 180);
	administer("change node ccm1 --site Hub_None");
	registers("1001", "ccm1", 180);
	administer("remove site branch");
	ck_assert(!shows("status", NULL, "SITE|branch"));
	does("rest", NULL, NULL);
}
END_TEST

START_TEST(a_declared_site_stays_as_it_is_when_another_is_added)
{
	verbs_up_on("branch-office");
	verbs_advance(2);
	does("fail-wan", "branch", NULL);
	registers("2001", "branch:srst", 180);
	administer("add site annex");
	administer("add node branch2");
	verbs_advance(60);
	registers("2001", "branch:srst", 0);
	ck_assert(shows("status", NULL, "^branch +down +[0-9.]+ s +- +branch"));
	does("restore-wan", "branch", NULL);
	registers("2001", "ccm1", 300);
	does("rest", NULL, NULL);
}
END_TEST

START_TEST(a_name_selects_its_own_site_even_if_it_is_the_id_of_another)
{
	verbs_up();
	administer("add site 'New York'");
	administer("add site New_York");
	does("fail-wan", "New_York", NULL);
	ck_assert(shows("status", NULL, "^New York +up") &&
		  shows("status", NULL, "^New_York +down"));
}
END_TEST

START_TEST(a_change_warns_of_what_it_moves_or_shares_unasked)
{
	ck_assert_int_eq(rehome_run("import docs/examples/three-sites --database %s", database), 0);
	admin(0, "change site East --name Boston");
	rehome_says("node 'east-sub.example.com' has no site of its own, and is now assumed to be "
		    "at main instead of East");
	admin(0, "add devicepool annex CMG-HQ --site Boston --srst SRST-West");
	ck_assert_ptr_null(strstr(rehome_output, "warning"));
	admin(0, "change devicepool annex --site ''");
	rehome_says("is now assumed to be at West instead of Boston");
	admin(0, "add phone B1 --pool annex --dn 71 --count 2");
	ck_assert_ptr_null(strstr(rehome_output, "warning"));
	admin(0, "add phone C1 --pool annex --dn 70 --count 3");
	rehome_says("B1 already has the number 71, so it is a shared line on C2");
}
END_TEST

START_TEST(a_topology_file_warns_of_different_values_for_a_shared_line)
{
	static const char *const seconds[] = { "cfna = '2', cfb = '3'", "cfna = '3'" };
	char text[300];

	for (int i = 0; i < 2; i++) {
		snprintf(
			text, sizeof(text),
			"return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },\n"
			"phones = { { 'A', dn = '1', cfna = '2' },\n{ 'B', dn = '1', %s } } }",
			seconds[i]);
		rehome_write("t.lua", text);
		ck_assert_int_eq(rehome_run("admin create %s.%d --topology %s/t.lua", database, i,
					    rehome_place),
				 0);
		if (i)
			rehome_says("t.lua:3: A and B share the number 1, so only one of their "
				    "values of cfna");
		else
			ck_assert_ptr_null(strstr(rehome_output, "warning"));
	}
}
END_TEST

START_TEST(each_conflict_on_a_shared_line_is_named_however_many_devices_share_it)
{
	static const char *const fields[] = { "dn_description", "ring", "auto_answer",
					      "pickup_group" };
	char text[100];

	rehome_write("t.lua", "local p = { { 'A', dn = '1', dn_description = 'x', ring = 5, "
			      "auto_answer = 'speaker', pickup_group = 'x', cfa = '2' } }\n"
			      "for i = 2, 150 do p[i] = { 'M' .. i, dn = '1', label = i } end\n"
			      "p[151] = { 'Z', dn = '1', dn_description = 'y', ring = 6, "
			      "auto_answer = 'headset', pickup_group = 'y' }\n"
			      "return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = "
			      "'g' }, phones = p,\n"
			      "pickup_groups = { { 'x', number = '8' }, { 'y', number = '9' } },\n"
			      "numbers = { { '1', cfa = '3' } } }");
	ck_assert_int_eq(rehome_run("admin create %s --topology %s/t.lua", database, rehome_place),
			 0);
	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
		snprintf(text, sizeof(text),
			 "A and Z share the number 1, so only one of their values of %s ",
			 fields[i]);
		rehome_says(text);
	}
	rehome_says("t.lua:6: A and an entry of numbers share the number 1");
	ck_assert_ptr_null(strstr(rehome_output, "label"));
}
END_TEST

/* ---- applications ---------------------------------------------------------------------------- */

START_TEST(an_application_starts_restarts_and_stops_with_its_row)
{
	create("three-nodes");
	verbs_up_on(database);
	administer("add application aa --kind autoattendant --user ivr --config front-desk");
	await("applications", NULL, "^aa +ivr +ccm1,ccm2,ccm3 +ready +ccm1", 5);
	registers("CTIRP_5000", "ccm1", 5);
	administer("change application aa --ctimanagers ccm3,ccm2");
	await("applications", NULL, "^aa +ivr +ccm3,ccm2 +ready +ccm3", 5);
	administer("remove application aa");
	ck_assert(!shows("status", NULL, "app:aa") && !shows("applications", NULL, "^aa "));
	administer("add application aa --user ivr");
	await("applications", NULL, "^aa .* ready +ccm1", 5);
	does("rest", NULL, NULL);
}
END_TEST

START_TEST(an_application_follows_the_cluster_to_new_nodes)
{
	create("three-nodes");
	verbs_up_on(database);
	administer("add application aa --user ivr --ctimanagers ccm3");
	await("applications", NULL, "^aa .* ready +ccm3", 5);
	administer("change node ccm3 --name old");
	await("applications", NULL, "^aa .* ready +old", 0);
	does("term", "old", NULL);
	administer("remove node old");
	await("applications", NULL, "^aa +ivr +ccm1,ccm2 +ready +ccm1", 5);
}
END_TEST

START_TEST(usr_05_the_password_of_a_stored_application_ends_with_that_of_its_user)
{
	create("three-nodes");
	admin(0, "add application desk --user ivr --ctimanagers ccm1,ccm2");
	admin(0, "add application guess --user ivr --wrongpassword t");
	admin(0, "add application orphan");
	rehome_says("there is no user 'orphan'");
	verbs_up_on(database);
	await("applications", NULL, "^desk .* ready +ccm1", 5);
	administer("change applicationuser ivr --password other");
	does("kill", "ccm1:ctimanager", NULL);
	verbs_advance(60);
	ck_assert(!shows("applications", NULL, "ready +ccm"));
}
END_TEST

START_TEST(a_database_cannot_name_a_program)
{
	create("three-nodes");
	admin(2, "add application x --kind /bin/sh");
	rehome_says("no application type");
	admin(2, "add application x --kind webdialer");
	rehome_says("rehome activate NODE webdialer");
	db_fixture_edit(database,
			"INSERT INTO rehomeapplication (name, kind) VALUES ('x', '../../bin/sh')");
	ck_assert_int_eq(rehome_run("up %s", database), 2);
	rehome_says("there is no application type '../../bin/sh'");
	admin(0, "change application x --autostart f");
	verbs_up_on(database);
}
END_TEST

START_TEST(a_configuration_file_is_copied_into_the_database)
{
	char path[200], command[400];

	create("three-nodes");
	rehome_write("soft.lua", "-- A comment.\nreturn { device = 'CTIP_6001' }\n");
	snprintf(path, sizeof(path), "%s/soft.lua", rehome_place);
	snprintf(command, sizeof(command), "add application ivr --kind softphone --config %s",
		 path);
	admin(0, command);
	ck_assert_int_eq(remove(path), 0);
	admin(0, "change application ivr --clock 18:30");
	verbs_up_on(database);
	registers("CTIP_6001", "ccm1", 5);
}
END_TEST

/* ---- scenarios ------------------------------------------------------------------------------- */

static int run(const char *options, const char *statements)
{
	char text[1000];

	snprintf(text, sizeof(text), "local c = cluster '%s'\n%s\n", database, statements);
	rehome_write("s.lua", text);
	return rehome_run("run %s/s.lua --no-report %s", rehome_place, options);
}

START_TEST(a_scenario_may_name_the_sites_and_applications_that_it_adds)
{
	create("three-nodes");
	ck_assert_msg(run("",
			  "c:administer 'add site far'\n"
			  "c:administer \"change devicepool devices --site far --srst 'Use Default "
			  "Gateway'\"\nc:administer 'add application ivr'\nc:kill 'app:ivr'\n"
			  "c:fail_wan 'far'\nexpect(c:phone '1001', 'StationRegisterAck',"
			  " { node = 'far:srst' }, within '3m')") == 0,
		      "%s", rehome_output);
}
END_TEST

#define IVR "local ivr = c:app('ivr', { ctimanagers = { 'ccm1' } })\n"

START_TEST(the_invariants_know_the_rights_forwards_and_passwords_of_a_database)
{
	static const char *const bugs[][3] = {
		{ "control-without-association", "USR-01", IVR "ivr:open 'SEP000000000002'" },
		{ "cfna-on-app-failure", "APF-03",
		  IVR "ivr:open 'CTIRP_5000'\nadvance '1s'\nc:phone('1002'):call '5000'\n"
		      "advance '1s'\nc:kill 'app:ivr'" },
		{ "any-password-dials", "APP-06",
		  "advance '2s'\n"
		  "c:app('ccm1:webdialer'):make_call('ada', 'wrong', '1003')" },
	};
	char text[600], mutant[100];

	create("three-nodes");
	admin(0, "change parameter enterprise 'Password Hash Memory' --paramvalue 8");
	admin(0, "change service ccm1 'Cisco WebDialer Web Service' --isactive t");
	admin(0, "add enduser ada --password right");
	admin(0, "add controlled ada SEP000000000002");
	snprintf(text, sizeof(text), "strict(false) %s\nadvance '2s'\nc:rest()", bugs[_i][2]);
	snprintf(mutant, sizeof(mutant), "--mutant %s", bugs[_i][0]);
	ck_assert_msg(run("", text) == 0, "%s", rehome_output);
	ck_assert_msg(run(mutant, text) == 1, "%s", rehome_output);
	rehome_says(bugs[_i][1]);
}
END_TEST

/* ---- a phone's group ------------------------------------------------------------------------- */

static void replace_group(void)
{
	verbs_up();
	verbs_advance(1);
	does("set-group", "devices", "ccm3");
	does("kill", "ccm2", NULL);
	does("kill", "ccm1", NULL);
}

START_TEST(usr_07_a_phone_reads_its_group_when_it_gets_power)
{
	replace_group();
	does("unplug", "SEP000000000001", NULL);
	does("plug", "SEP000000000001", NULL);
	registers("1001", "ccm3", 61);
	does("restart", "phones", NULL);
	registers("1002", "ccm3", 61);
}
END_TEST

START_TEST(usr_07_a_phone_without_a_callmanager_reboots_by_itself)
{
	replace_group();
	verbs_advance(50);
	ck_assert(shows("why", "1001", "reboots"));
	registers("1001", "ccm3", 72);
}
END_TEST

START_TEST(usr_07_a_reset_phone_needs_no_member_of_its_old_group)
{
	verbs_up();
	verbs_advance(1);
	administer("add group new ccm3");
	administer("add devicepool new new");
	does("set-device", "SEP000000000001", "new");
	does("reset", "SEP000000000001", NULL);
	verbs_advance(1);
	does("kill", "ccm1", NULL);
	does("kill", "ccm2", NULL);
	registers("1001", "ccm3", 61);
}
END_TEST

START_TEST(usr_07_a_phone_leaves_srst_for_a_new_member_of_its_group)
{
	verbs_up_on("branch-office");
	verbs_advance(1);
	does("kill", "ccm1:callmanager", NULL);
	does("kill", "ccm2:callmanager", NULL);
	registers("2001", "branch:srst", 20);
	administer("add node ccm3");
	does("set-group", "central", "ccm1,ccm3");
	registers("2001", "ccm3", 200);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(wan_05_an_imported_site_is_isolated_and_has_srst),
		CASE(wan_06_any_of_1500_sites_is_isolated_and_its_router_serves_only_that_site),
		CASE(a_site_and_its_router_come_and_go_while_the_cluster_runs),
		CASE(a_declared_site_stays_as_it_is_when_another_is_added),
		CASE(a_name_selects_its_own_site_even_if_it_is_the_id_of_another),
		CASE(a_change_warns_of_what_it_moves_or_shares_unasked),
		CASE(a_topology_file_warns_of_different_values_for_a_shared_line),
		CASE(each_conflict_on_a_shared_line_is_named_however_many_devices_share_it),
		CASE(an_application_follows_the_cluster_to_new_nodes),
		CASE(an_application_starts_restarts_and_stops_with_its_row),
		CASE(usr_05_the_password_of_a_stored_application_ends_with_that_of_its_user),
		CASE(a_database_cannot_name_a_program),
		CASE(a_configuration_file_is_copied_into_the_database),
		CASE(a_scenario_may_name_the_sites_and_applications_that_it_adds),
		{ .name = "the_invariants_know_the_rights_forwards_and_passwords_of_a_database",
		  .test = the_invariants_know_the_rights_forwards_and_passwords_of_a_database,
		  .setup = set_up,
		  .teardown = tear_down,
		  .loop_to = 3 },
		CASE(usr_07_a_phone_reads_its_group_when_it_gets_power),
		CASE(usr_07_a_phone_without_a_callmanager_reboots_by_itself),
		CASE(usr_07_a_reset_phone_needs_no_member_of_its_old_group),
		CASE(usr_07_a_phone_leaves_srst_for_a_new_member_of_its_group),
	};

	return suite_main(argc, argv, "cluster/test_stored_sites", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
