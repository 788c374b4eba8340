/* The results, options and output of `rehome audit`. */
#include "tests/lib/audit.h"
#include "tests/lib/browser.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
#define TWO	"nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g' }, "

static void set_up(void)
{
	char command[PATH_MAX];

	rehome_set_up();
	snprintf(command, sizeof(command),
		 "cp tests/e2e/audit-lab.lua tests/compat/68d249a/cluster.db %s", rehome_place);
	ck_assert_int_eq(system(command), 0);
	ck_assert_int_eq(chdir(rehome_place), 0);
}

static void runs(int status, const char *words, const char *says)
{
	ck_assert_msg(rehome_run("%s", words) == status, "%s: %.3000s", words, rehome_output);
	rehome_says(says);
}

static const json_t *failure(const json_t *result, const char *name)
{
	return audit_element(result, "failures", "name", name);
}

static const json_t *call(const json_t *state, const char *number)
{
	return audit_element(state, "route_points", "number", number);
}

START_TEST(each_failure_shows_devices_load_applications_and_calls)
{
	const json_t *result = audit_json(1, "audit-lab.lua"), *f;

	f = failure(result, "hq1:callmanager");
	audit_assert(f, "moves",
		     "[{'from':'hq1','to':'hq2','devices':['HQ1','HQ2','MAIN','PORT']}]");
	audit_assert(f, "out_of_service", "[]");
	audit_assert(f, "applications", "[]");
	audit_assert(audit_element(f, "load", "node", "hq2"), "registered_devices",
		     "{'value':5,'limit':5}");
	audit_assert(call(f, "5000"), "result", "'route_point'");

	f = failure(result, "hq1:ctimanager");
	audit_assert(f, "out_of_service", "['MAIN','PORT']");
	audit_assert(f, "applications",
		     "[{'name':'ivr','in_service':false,'ctimanager':null,'moved':false,"
		     "'devices_lost':2}]");
	audit_assert(call(f, "5000"), "forwarded_to", "['7000']");
	audit_assert(call(f, "5000"), "rings", "['BRANCH2']");

	f = failure(result, "branch");
	audit_assert(f, "pools",
		     "[{'name':'branch','moved':0,'to':[],'out_of_service':3,'in_srst':0}]");
	audit_assert(audit_element(f, "applications", "name", "crm"), "ctimanager", "'hq2'");
	audit_assert(call(f, "5300"), "result", "'lost'");
	audit_assert(call(f, "5300"), "cause", "'DESTINATIONOUTOFORDER'");
	audit_assert(audit_element(f, "hunt_pilots", "number", "7000"), "rings", "['SALES1']");

	audit_assert(failure(result, "hub"), "pools",
		     "[{'name':'spare','moved':2,'to':['branch'],'out_of_service':2,'in_srst':0}]");
	f = audit_element(result, "application_failures", "number", "5000");
	audit_assert(json_object_get(f, "ringing_call"), "rings", "['HQ2']");
	audit_assert(json_object_get(f, "new_call"), "rings", "['BRANCH2']");
}
END_TEST

START_TEST(a_site_outage_fails_the_audit_but_a_pair_does_not)
{
	const json_t *result = audit_json(1, "three-nodes --pairs --site 'Main Hall=ccm1, ccm2' "
					     "--site CM_ccm3,CCM2 --no-report");

	ck_assert_uint_eq(audit_size(result, "failures"), 9 + 2 + 27);
	ck_assert_uint_eq(audit_size(failure(result, "site Main Hall"), "out_of_service"), 13);
	ck_assert_uint_eq(audit_size(failure(result, "site CM_ccm3,CCM2"), "out_of_service"), 0);
	ck_assert_uint_eq(
		audit_size(failure(result, "ccm1:ctimanager + ccm2:ctimanager"), "out_of_service"),
		5);
	audit_assert(call(failure(result, "ccm1:ctimanager + ccm2"), "5000"), "rings",
		     "['SEP000000000007']");
	ck_assert_int_ne(access("rehome-report", F_OK), 0);
	runs(0, "audit three-nodes --pairs", "20 of 27 pairs leave every device in service");
}
END_TEST

START_TEST(a_user_with_the_cti_role_of_a_custom_group_is_an_application)
{
	audit_lab("nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g' }, "
		  "ports = { { 'P1', dn = '2' } }, "
		  "users = { rec = { application = true, password = 'x', devices = { 'P1' } } }");
	runs(0, "admin --database lab.db add usergroup Apps --roles 'Standard CTI Enabled'", "");
	runs(0, "admin --database lab.db add membership rec Apps", "");
	audit_assert(audit_element(audit_json(3, "lab.db"), "applications", "name", "rec"),
		     "devices", "1");
}
END_TEST

START_TEST(ctimanagers_are_assumed_unless_they_are_given)
{
	const json_t *app;

	audit_lab("nodes = { 'a', 'b', 'c' }, groups = { g = { 'c', 'b' } }, pools = { p = 'g' }, "
		  "phones = { { 'SEP1', dn = '1' } }, ports = { { 'P1', count = 2, dn = '2' } }, "
		  "users = { ivr = { application = true, password = 'x', devices = { 'P1' }, "
		  "groups = { 'Standard CTI Enabled', 'Standard CTI Secure Connection' } }, "
		  "person = { password = 'x', groups = { 'Standard CTI Enabled' }, "
		  "devices = { 'SEP1' } } }, parameters = { ['Cluster Security Mode'] = 1 }");
	audit_assert(audit_json(0, "lab.db"), "applications",
		     "[{'name':'ivr','user':'ivr','devices':1,'ctimanagers':['c','b'],"
		     "'ctimanagers_from':'assumed'},{'name':'(no user)','user':null,'devices':1,"
		     "'ctimanagers':['c','b'],'ctimanagers_from':'assumed'}]");
	runs(0, "audit lab.db", "uses c, b (assumed)");
	ck_assert(!rehome_said("Without a failure"));

	app = audit_json(0, "lab.db --ctimanagers person=b,a --ctimanagers a,c");
	audit_assert(audit_element(app, "applications", "name", "ivr"), "ctimanagers", "['a','c']");
	app = audit_element(app, "applications", "name", "person");
	audit_assert(app, "ctimanagers", "['b','a']");
	audit_assert(app, "ctimanagers_from", "'option'");
}
END_TEST

START_TEST(the_failover_of_outside_phones_is_stated_as_an_assumption)
{
	runs(0, "audit sip-lab", "Each outside phone is set up with every node");
}
END_TEST

START_TEST(many_applications_are_simulated)
{
	const json_t *result;

	rehome_write("many.lua",
		     "local users = {}\n"
		     "for i = 1001, 1200 do users['u' .. i] = { password = 'x', "
		     "groups = { 'Standard CTI Enabled' }, devices = { 'P' .. i } } end\n"
		     "return { " TWO
		     "ports = { { 'P1001', count = 200, dn = '1001' } }, users = users }");
	result = audit_json(3, "many.lua --no-report");
	audit_assert(audit_element(failure(result, "a"), "load", "node", "b"), "cti_connections",
		     "{'value':200,'limit':800}");
}
END_TEST

START_TEST(devices_without_service_on_a_healthy_cluster_fail_the_audit)
{
	const json_t *result;

	audit_lab(TWO "phones = { { 'SEP1', dn = '1' } }, "
		      "ports = { { 'LOCKED', dn = '2', cti_restricted = true } }");
	runs(0, "admin --database lab.db add phone NOLINE --model 7960 --pool p", "added");
	audit_assert(audit_json(0, "lab.db"), "not_simulated",
		     "[{'device':'LOCKED','reason':'CTI control is not allowed'},"
		     "{'device':'NOLINE','reason':'it has no line'}]");
	runs(0, "admin --database lab.db change phone SEP1 --pool Default", "changed");
	result = audit_json(1, "lab.db");
	audit_assert(json_object_get(result, "healthy"), "out_of_service", "['SEP1']");
	audit_assert(audit_element(result, "findings", "kind", "group-without-callmanager"),
		     "commands",
		     "['rehome admin --database lab.db change group Default --nodes a,b']");
	runs(1, "run --no-report rehome-report/audit/finding-1.lua", "refused: SEP1");
	runs(0, "admin --database lab.db change group Default --nodes a,b", "changed");
	runs(0, "run --no-report rehome-report/audit/finding-1.lua", "passed");
}
END_TEST

START_TEST(the_same_number_in_two_partitions_and_ranges_are_each_called)
{
	const json_t *healthy;

	audit_lab(TWO "partitions = { 'A', 'B' }, phones = { { 'SEP1', dn = '600' } }, "
		      "route_points = { { 'RA', dn = '5000', partition = 'A', cfna = '600' }, "
		      "{ 'RB', dn = '5000', partition = 'B', cfna = '600' }, "
		      "{ 'RC', dn = '6XX', cfna = '600' }, { 'RD', dn = '\\\\+49[^0-3]!', cfna = "
		      "'600' }, "
		      "{ 'RE', dn = '8#2X+', cfa = '600' } }");
	healthy = json_object_get(audit_json(0, "lab.db"), "healthy");
	audit_assert(audit_element(healthy, "route_points", "partition", "A"), "rings", "['RA']");
	audit_assert(audit_element(healthy, "route_points", "partition", "B"), "rings", "['RB']");
	audit_assert(call(healthy, "611"), "rings", "['RC']");
	audit_assert(call(healthy, "+4940"), "rings", "['RD']");
	audit_assert(call(healthy, "8#20"), "rings", "['SEP1']");
}
END_TEST

START_TEST(findings_name_dead_pilots_reuse_a_working_forward_and_accept_voice_mail)
{
	const json_t *result;

	audit_lab("nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' }, h = { 'b' } }, pools = { p = "
		  "'g', q = 'h' }, "
		  "phones = { { 'SEP1', count = 2, dn = '1', pool = 'p' }, { 'SEP3', dn = '3', "
		  "pool = 'q' } }, "
		  "route_points = { { 'RP', dn = '5000', pool = 'p', cfof = '2' }, { 'VM', dn = "
		  "'5001', pool = 'p' } }, "
		  "line_groups = { { 'L', members = { '3' } } }, "
		  "hunt_lists = { { 'H', group = 'g', line_groups = { 'L' } } }, "
		  "hunt_pilots = { { '7000', hunt_list = 'H' } }");
	runs(0,
	     "sql --database lab.db \"update numplan set cfnavoicemailenabled = 't' where "
	     "dnorpattern = '5001'\"",
	     "Rows: 1");
	result = audit_json(1, "lab.db");
	ck_assert_uint_eq(audit_size(result, "findings"), 2);
	rehome_says("when b fails. Calls to hunt pilot 7000 then fail.");
	rehome_says("change number 5000 --cfna 2 ");
	audit_assert(json_object_get(audit_element(result, "application_failures", "device", "VM"),
				     "new_call"),
		     "result", "'voice_mail'");
}
END_TEST

START_TEST(placeholders_of_a_partial_import_are_pointed_out)
{
	rehome_write("phone.csv", "Device Name,Device Pool,Device Type,Directory Number 1\n"
				  "SEP1,East,Cisco 9999,1001\nSEP2,West,Cisco 8845,1002\n");
	runs(0, "import phone.csv --database part.db", "created");
	audit_assert(json_array_get(json_object_get(audit_json(1, "part.db"), "findings"), 0),
		     "devices", "['SEP1','SEP2']");
	rehome_says("devicepool East and 1 more");
	runs(1, "audit part.db --brief", "The configuration has placeholders");
}
END_TEST

START_TEST(a_released_database_stays_unchanged_and_the_result_does_not_depend_on_jobs)
{
	json_t *first;

	ck_assert_int_eq(system("cksum cluster.db* >before"), 0);
	ck_assert_int_le(rehome_run("audit --database cluster.db --json --jobs 1"), 1);
	first = json_loads(rehome_output, 0, NULL);
	ck_assert_uint_gt(audit_size(first, "failures"), 0);
	ck_assert(json_equal(first, audit_json(audit_is(first, "verdict", "failed"),
					       "--database cluster.db --jobs 7")));
	ck_assert_int_eq(system("cksum cluster.db* | cmp - before"), 0);
	json_decref(first);
}
END_TEST

START_TEST(errors_say_what_is_wrong)
{
	rehome_write("export.tar", "");
	rehome_write("empty.lua", "return { nodes = { 'a' } }");
	runs(2, "audit", "give a topology or --database FILE");
	runs(2, "audit tree-nodes", "did you mean 'three-nodes'");
	runs(2, "audit --database none.db", "none.db");
	runs(2, "audit export.tar", "rehome import");
	ck_assert_int_eq(system("mkdir export && touch export/Phone.CSV"), 0);
	runs(2, "audit export", "rehome import");
	runs(2, "audit none.db", "none.db");
	ck_assert(!rehome_said("topology"));
	runs(2, "audit empty.lua", "has no phones");
	runs(2, "audit three-nodes --database cluster.db", "only one of");
	runs(2, "audit three-nodes --ctimanagers ccm1,ccm4", "there is no node 'ccm4'");
	runs(2, "audit three-nodes --ctimanagers ivt=ccm1", "did you mean 'ivr'");
	runs(2, "audit three-nodes --ctimanagers ccm1,ccm1", "listed twice");
	runs(2, "audit three-nodes --site London", "--site NAME=NODE,NODE");
	runs(2, "audit three-nodes --site x=", "at least one node");
	runs(2, "audit three-nodes --jobs 0", "--jobs");
	runs(2, "audit three-nodes --report cluster.db", "cluster.db");
}
END_TEST

START_TEST(names_stay_text_in_the_page_the_commands_and_the_scenarios)
{
	char page[PATH_MAX];

	audit_lab("nodes = { 'a', 'b' }, groups = { ['<i>$(touch x) \\'\"]]'] = { 'a' } }, "
		  "pools = { ['<img src=x>&'] = '<i>$(touch x) \\'\"]]' }, "
		  "phones = { { 'SEP1', count = 2, dn = '1' } }");
	runs(1, "audit lab.db", "failed: Survives 0 of 2 single failures");
	runs(1, "run --no-report rehome-report/audit/finding-1.lua", "registered nowhere");

	snprintf(page, sizeof(page), "%s/rehome-report/audit/index.html", rehome_place);
	browser_begin();
	browser_open(page);
	ck_assert_str_eq(
		browser_ask(
			"document.querySelectorAll('img, i:not(:empty, :has(> .symbol))').length"),
		"0");
	ck_assert_str_eq(browser_ask("document.querySelector('.decision h3').firstChild.data"),
			 "1. Add a CallManager to group <i>$(touch x) '\"]] ");
	ck_assert_str_eq(
		browser_ask("document.querySelector('#survival tr:has(.lost) th').innerText"), "a");
	ck_assert_str_eq(browser_ask("[...document.querySelectorAll('a[href^=\"#\"]')].every("
				     "a => document.querySelector(a.hash))"),
			 "true");
	snprintf(page, sizeof(page), "'%.3000s' %.500s >/dev/null", rehome_program,
		 browser_ask("document.querySelector('pre').textContent") + strlen("rehome "));
	browser_end();
	ck_assert_int_eq(system(page), 0);
	ck_assert_int_ne(access("x", F_OK), 0);
	runs(0, "audit lab.db", "No findings");
}
END_TEST

START_TEST(the_audit_shows_how_long_the_phones_take_to_register)
{
	const json_t *f;
	json_t *first;
	FILE *file = fopen("many.lua", "w");

	fputs("return { " TWO "phones = { { 'SEP000000000001', count = 200, dn = '1001' } } }",
	      file);
	fclose(file);
	f = failure(audit_json(0, "many.lua"), "a");
	audit_assert(f, "out_of_service", "[]");
	/* Ten phones a second. */
	ck_assert_int_ge(json_integer_value(json_object_get(f, "recovery_s")), 19);
	ck_assert_int_le(json_integer_value(json_object_get(f, "recovery_s")), 22);
	first = json_deep_copy(f);
	ck_assert(json_equal(first, failure(audit_json(0, "many.lua --realistic"), "a")));
	json_decref(first);
	runs(0, "audit many.lua --no-report", "crash of a, 200 of pool ");
}
END_TEST

START_TEST(an_application_survives_the_loss_of_the_publisher)
{
	runs(0, "audit three-nodes --no-report", "No findings");
}
END_TEST

START_TEST(the_sites_of_a_topology_fail_without_an_option)
{
	rehome_write("sites.lua",
		     "return { nodes = { 'a', 'b', 'c' }, groups = { g = { 'b', 'c' } }, "
		     "pools = { p = 'g' }, phones = { { 'SEP000000000001', dn = '1001' } }, "
		     "sites = { dc = { nodes = { 'b', 'c' } } } }");
	runs(1, "audit sites.lua --no-report", "all its CallManagers at one site");
	audit_assert(
		json_array_get(
			json_object_get(audit_json(1, "sites.lua --site dc=a,b"), "findings"), 0),
		"failures", "['WAN of dc']");
}
END_TEST

START_TEST(the_running_cluster_is_audited_by_default)
{
	runs(0, "up --nodes 1", "ready");
	runs(1, "audit --brief", "rehome admin --cluster rehome add node ccm2");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(each_failure_shows_devices_load_applications_and_calls),
		CASE(a_site_outage_fails_the_audit_but_a_pair_does_not),
		CASE(a_user_with_the_cti_role_of_a_custom_group_is_an_application),
		CASE(ctimanagers_are_assumed_unless_they_are_given),
		CASE(the_failover_of_outside_phones_is_stated_as_an_assumption),
		CASE(many_applications_are_simulated),
		CASE(devices_without_service_on_a_healthy_cluster_fail_the_audit),
		CASE(the_same_number_in_two_partitions_and_ranges_are_each_called),
		CASE(findings_name_dead_pilots_reuse_a_working_forward_and_accept_voice_mail),
		CASE(placeholders_of_a_partial_import_are_pointed_out),
		CASE(a_released_database_stays_unchanged_and_the_result_does_not_depend_on_jobs),
		CASE(errors_say_what_is_wrong),
		CASE(names_stay_text_in_the_page_the_commands_and_the_scenarios),
		CASE(an_application_survives_the_loss_of_the_publisher),
		CASE(the_sites_of_a_topology_fail_without_an_option),
		CASE(the_audit_shows_how_long_the_phones_take_to_register),
		CASE(the_running_cluster_is_audited_by_default),
	};

	return suite_main(argc, argv, "e2e/test_audit", cases, sizeof(cases) / sizeof(cases[0]));
}
