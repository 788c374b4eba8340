/* The administration pages: access, finding, forms, live state, dependency records and the checklist. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "sim/admin/admin.h"
#include "tests/lib/pages.h"
#include "tests/lib/suite.h"

#define PHONE	"/ccmadmin/phone/edit?name=SEP000000000001"
#define COMMAND pages_xpath("//*[@id = 'command']")
#define COUNT	pages_xpath("//*[@id = 'count']")
#define STATUS	pages_xpath("//*[@data-device = 'SEP000000000001']")

static void set_up(void)
{
	pages_begin("three-nodes");
	managed_hash_cheaply(pages_cluster);
}

static void admin(const char *line)
{
	managed_admin(pages_cluster, line);
}

static int64_t last_change(void)
{
	return db_last_change(pages_cluster->db);
}

static const char *value_of(const char *name)
{
	return pages_xpath("//input[@name = '%s']/@value", name);
}

/* ---- access -------------------------------------------------------------------------- */

START_TEST(a_login_leads_to_the_page_that_was_asked_for)
{
	char administrator[64];

	snprintf(administrator, sizeof(administrator), "%s", pages_xpath("//header//b"));
	pages_press("Log Out");
	ck_assert_uint_eq(pages_open(PHONE), 200);
	pages_says("rehome env");
	ck_assert_int_eq(pages_count("//nav"), 0);
	pages_set("user", administrator);
	pages_set("password", "wrong");
	ck_assert_uint_eq(pages_press("Log In"), 401);
	pages_says("is wrong");
	ck_assert_str_eq(value_of("password"), "");
	pages_set("password", pages_cluster->password);
	pages_press("Log In");
	ck_assert_str_eq(pages_url(), PHONE);
}
END_TEST

START_TEST(saving_after_the_session_has_ended_says_that_nothing_was_saved)
{
	int64_t before;

	admin("add membership ivr 'Standard CCM Super Users'");
	pages_log_in("ivr", "ivr");
	pages_open(PHONE);
	pages_set("description", "Lobby");
	admin("change applicationuser ivr --password other"); /* ends the session */
	before = last_change();
	pages_press("Save");
	pages_says("Your session has ended, and nothing was saved");
	ck_assert_int_eq(last_change(), before);
	pages_set("user", "ivr");
	pages_set("password", "other");
	pages_press("Log In");
	ck_assert_str_eq(pages_url(), PHONE);
	pages_press("Log Out");
	ck_assert_int_eq(pages_count("//*[@role = 'alert']"), 0);
}
END_TEST

START_TEST(a_login_never_redirects_to_another_site)
{
	static const char *const targets[] = { "//127.0.0.9/", "https://127.0.0.9/ccmadmin/",
					       "/ccmadmin/%0D%0AX:1", "/ccmadmin/../axl",
					       "/ccmadmin/%5C127.0.0.9" };

	for (size_t i = 0; i < sizeof(targets) / sizeof(targets[0]); i++) {
		pages_open("/ccmadmin/login?next=%s", targets[i]);
		ck_assert_str_eq(pages_xpath("//main//form/@action"),
				 "/ccmadmin/login?next=%2Fccmadmin%2F");
	}
}
END_TEST

static const char *const posts[][2] = {
	{ PHONE, "description=x" },
	{ "/ccmadmin/partition/new", "name=x" },
	{ "/ccmadmin/line/delete?fkdevice=SEP000000000002&numplanindex=1", "" },
	{ "/ccmadmin/phone/reset?name=SEP000000000001", "" },
	{ "/ccmadmin/association?user=ivr", "was=CTIP_6001" },
	{ "/ccmadmin/activation", "was.ccm3%2FCisco+CTIManager=t" },
	{ "/ccmadmin/service-parameters", "T302+Timer=5000" },
	{ "/ccmadmin/enterprise-parameters", "Cluster+ID=x" },
};
#define POSTS (sizeof(posts) / sizeof(posts[0]))

START_TEST(a_post_needs_the_token_of_its_session)
{
	const int64_t before = last_change();
	char body[200];

	for (size_t i = 0; i < POSTS * 3; i++) {
		snprintf(body, sizeof(body), "%s&%s", posts[i / 3][1],
			 (const char *[]){
				 "", "token=", "token=0123456789abcdef0123456789abcdef" }[i % 3]);
		managed_post(pages_cluster, posts[i / 3][0], body);
		ck_assert_uint_eq(pages_cluster->reply.status, 403);
	}
	ck_assert_uint_eq(pages_open("%s", posts[3][0]), 405);
	ck_assert_uint_eq(pages_open("/ccmadmin/logout"), 404);
	ck_assert_int_eq(last_change(), before);
	for (size_t i = 0; i < POSTS; i++) {
		ck_assert_uint_eq(pages_post(posts[i][0], posts[i][1]), 200);
		ck_assert_msg(*COMMAND, "%s", posts[i][0]);
	}
}
END_TEST

START_TEST(rights_follow_the_roles_of_the_user)
{
	int64_t before;

	ck_assert_uint_eq(pages_log_in("ivr", "ivr"), 403);
	pages_says("Standard CCM Read Only");
	ck_assert_uint_eq(pages_open("/ccmadmin/status?device=SEP000000000001"), 403);
	admin("add membership ivr 'Standard CCM Read Only'");
	before = last_change();
	for (size_t i = 0; i < POSTS; i++) {
		if (pages_open("%s", posts[i][0]) == 200)
			ck_assert_int_eq(pages_count("//main//form[@method]//button"), 0);
		ck_assert_uint_eq(pages_post(posts[i][0], posts[i][1]), 403);
	}
	ck_assert_uint_eq(pages_open(PHONE), 200);
	pages_says("Cisco 7960");
	ck_assert_int_eq(pages_count("//main//input | //a[. = 'Delete' or . = 'Copy']"), 0);
	ck_assert_int_eq(last_change(), before);
}
END_TEST

START_TEST(an_administrator_cannot_remove_its_own_rights)
{
	int64_t before;

	admin("add applicationuser boss --password boss");
	admin("add membership boss 'Standard CCM Super Users'");
	admin("add membership boss 'Standard CCM Read Only'");
	pages_log_in("boss", "boss");
	before = last_change();
	pages_open("/ccmadmin/applicationuser/edit?name=boss");
	pages_tick("usergroups", "Standard CCM Super Users", false);
	ck_assert_uint_eq(pages_press("Save"), 422);
	pages_says("would remove your own right");
	pages_open("/ccmadmin/membership/delete?user=boss&dirgroup=Standard+CCM+Super+Users");
	ck_assert_uint_eq(pages_press("Delete"), 422);
	pages_says("would remove your own right");
	pages_open("/ccmadmin/applicationuser/delete?name=boss");
	ck_assert_uint_eq(pages_press("Delete"), 422);
	ck_assert_int_eq(last_change(), before);
	pages_open("/ccmadmin/applicationuser/edit?name=boss");
	pages_tick("usergroups", "Standard CCM Read Only", false);
	ck_assert_uint_eq(pages_press("Save"), 200);
}
END_TEST

START_TEST(a_browser_cannot_name_a_key_file)
{
	pages_open("/ccmadmin/userkey/new");
	pages_says("rehome admin add userkey USER --file FILE");
	ck_assert_int_eq(pages_count("//main//form"), 0);
	ck_assert_uint_eq(pages_post("/ccmadmin/userkey/new", "user=ivr&file=key"), 403);
	ck_assert_uint_eq(pages_post("/ccmadmin/userkey/edit?user=ivr", "file=key"), 403);
}
END_TEST

START_TEST(a_password_is_set_but_never_shown)
{
	pages_open("/ccmadmin/applicationuser/new");
	pages_set("name", "ivr");
	pages_set("password", "s3cret");
	pages_tick("usergroups", "Standard CCM Read Only", true);
	ck_assert_uint_eq(pages_press("Save"), 422);
	ck_assert_ptr_null(strstr(pages_cluster->reply.body, "s3cret"));
	pages_says("Enter the password again");
	pages_set("name", "o'x");
	pages_set("password", "s3cret");
	pages_press("Save");
	ck_assert_str_eq(COMMAND,
			 "rehome admin add applicationuser 'o'\"'\"'x' --password -\n"
			 "rehome admin add membership 'o'\"'\"'x' 'Standard CCM Read Only'");
	ck_assert_uint_eq(pages_log_in("o'x", "s3cret"), 200);
	pages_open("/ccmadmin/?done=1"); /* of another session */
	ck_assert_str_eq(COMMAND, "");
}
END_TEST

/* ---- lists --------------------------------------------------------------------------- */

static const char *find(const char *kind, const char *by, const char *how, const char *text)
{
	pages_open("/ccmadmin/%s", kind);
	pages_set("by", by);
	pages_set("how", how);
	pages_set("text", text);
	ck_assert_uint_eq(pages_press("Find"), 200);
	return COUNT;
}

START_TEST(a_search_takes_its_text_literally)
{
	admin("change phone SEP000000000002 --description '100% a_b' --allowcticontrolflag f");
	admin("change phone SEP000000000003 --description '1000 axb'");
	admin("add line SEP000000000004 2 \\+14085550100");
	ck_assert_str_eq(find("phone", "name", "begins", " sep "), "8 records");
	ck_assert_str_eq(find("phone", "name", "exact", "SEP"), "0 records");
	ck_assert_str_eq(find("device", "name", "ends", "001"), "2 records");
	ck_assert_str_eq(find("phone", "description", "begins", "100%"), "1 record");
	ck_assert_str_eq(find("phone", "description", "contains", "a_b"), "1 record");
	ck_assert_str_eq(find("phone", "description", "contains", "' OR 1 --"), "0 records");
	ck_assert_str_eq(find("phone", "allowcticontrolflag", "exact", "No"), "1 record");
	ck_assert_str_eq(find("phone", "lines", "exact", "1003"), "1 record");
	ck_assert_str_eq(find("phone", "lines", "begins", "+1408"), "1 record");
	ck_assert_str_eq(find("number", "dnorpattern", "begins", "\\+1408"), "1 record");
	ck_assert_str_eq(find("number", "devices", "exact", "SEP000000000004"), "2 records");
	admin("add linegroup Sales 1001,1002,1003");
	ck_assert_str_eq(find("linegroup", "members", "exact", "1002"), "1 record");
	ck_assert_str_eq(find("usergroup", "users", "exact", "ivr"), "1 record");
}
END_TEST

START_TEST(large_sets_are_paged_and_suggested)
{
	struct sim_error err;
	char line[80];

	for (int i = 1; i <= 260; i++) {
		snprintf(line, sizeof(line), "add port P%03d --devicepool devices", i);
		ck_assert_int_eq(sim_admin_line(pages_cluster->db, line, &err), 0);
	}
	ck_assert_str_eq(find("port", "name", "begins", "P"), "1 to 50 of 260 records");
	pages_follow("Next");
	ck_assert_str_eq(pages_xpath("//tbody/tr[1]/td[1]"), "P051");
	pages_follow("Last");
	ck_assert_str_eq(COUNT, "251 to 260 of 260 records");
	ck_assert_int_eq(pages_count("//tbody/tr"), 10);
	pages_open("/ccmadmin/port?page=99");
	pages_follow("Previous");
	ck_assert_str_eq(COUNT, "251 to 264 of 264 records");

	pages_open("/ccmadmin/line/new");
	ck_assert_int_eq(pages_count("//select[@name = 'fkdevice']"), 0);
	pages_open("%s&text=p26", pages_xpath("//input[@name = 'fkdevice']/@data-suggest"));
	ck_assert_ptr_nonnull(strstr(pages_cluster->reply.body, "\"P260\""));
	ck_assert_ptr_null(strstr(pages_cluster->reply.body, "P259"));

	pages_open("/ccmadmin/association?user=ivr&page=2");
	pages_tick("ticked", "P060", true);
	pages_press("Save");
	ck_assert_str_eq(COMMAND, "rehome admin add controlled ivr P060");
	pages_set("show", "controlled");
	pages_press("Find");
	ck_assert_str_eq(COUNT, "7 records");
	ck_assert_int_eq(pages_count("//input[@checked]"), 7);
}
END_TEST

/* ---- forms --------------------------------------------------------------------------- */

START_TEST(saving_changes_only_what_the_user_changed)
{
	ck_assert_int_eq(sqlite3_exec(db_sqlite(pages_cluster->db),
				      "UPDATE device SET description = 'a' || char(10) || 'b'",
				      NULL, NULL, NULL),
			 0);
	pages_open(PHONE);
	pages_set("description", "ab"); /* as a browser sends it */
	admin("change phone SEP000000000001 --description Theirs");
	pages_tick("allowcticontrolflag", "t", false);
	pages_press("Save");
	ck_assert_str_eq(COMMAND, "rehome admin change phone SEP000000000001 --cti-restricted t");
	ck_assert_str_eq(value_of("description"), "Theirs");

	admin("add usergroup 'Sales East'");
	pages_open("/ccmadmin/applicationuser/edit?name=ivr");
	admin("add membership ivr 'Standard CCM End Users'");
	pages_tick("usergroups", "Sales East", true);
	pages_press("Save");
	ck_assert_str_eq(COMMAND, "rehome admin add membership ivr 'Sales East'");
	ck_assert_int_eq(pages_count("//input[@name = 'usergroups'][@checked]"), 3);
	pages_open("/ccmadmin/usergroup/edit?name=Sales+East");
	ck_assert_uint_eq(pages_follow("ivr"), 200);
	pages_says("Application User ivr");
}
END_TEST

START_TEST(a_refused_change_keeps_the_input_and_changes_nothing)
{
	const int64_t before = last_change();

	pages_open(PHONE);
	pages_follow("1001");
	pages_set("display", "Ada");
	pages_set("busytrigger", "many");
	ck_assert_uint_eq(pages_press("Save"), 422);
	pages_says("'many' is not a whole number");
	ck_assert_str_eq(value_of("busytrigger"), "many");
	ck_assert_int_eq(last_change(), before);
	pages_set("busytrigger", "1");
	pages_press("Save");
	ck_assert_str_eq(COMMAND, "rehome admin change line SEP000000000001 1 --display Ada "
				  "--busy-trigger 1");

	pages_open("/ccmadmin/service-parameters");
	pages_set("Forward No Answer Timer", "20");
	pages_set("T302 Timer", "1");
	ck_assert_uint_eq(pages_press("Save"), 422);
	ck_assert_str_eq(value_of("Forward No Answer Timer"), "20");
	pages_open("/ccmadmin/service-parameters");
	ck_assert_str_eq(value_of("Forward No Answer Timer"), "12");
}
END_TEST

START_TEST(a_device_is_deleted_with_its_lines_and_associations)
{
	admin("add line SEP000000000007 2 1001");
	admin("add controlled ivr SEP000000000007");
	admin("add linegroup Sales 1007");
	pages_open("/ccmadmin/phone/delete?name=sep000000000007");
	pages_says("Its lines are deleted with it: 1007, 1001.");
	pages_says("Controlled Devices of these users: ivr.");
	ck_assert_uint_eq(pages_press("Delete"), 200);
	ck_assert_str_eq(COMMAND, "rehome admin remove line SEP000000000007 1\n"
				  "rehome admin remove line SEP000000000007 2\n"
				  "rehome admin remove controlled ivr SEP000000000007\n"
				  "rehome admin remove phone SEP000000000007");
	ck_assert_uint_eq(pages_open("/ccmadmin/phone/edit?name=SEP000000000007"), 404);
	ck_assert_str_eq(find("phone", "lines", "exact", "1001"), "1 record");
	pages_open("/ccmadmin/routepoint/delete?name=CTIRP_5000");
	pages_press("Delete");
	pages_says("CTIRP_5000 was deleted");
}
END_TEST

START_TEST(a_node_without_the_publisher_shows_but_does_not_change)
{
	pages_cluster->node = 2;
	admin("add membership ivr 'Standard CCM Super Users'");
	pages_log_in("ivr", "ivr");
	managed_do(pages_cluster, "kill", "target", "ccm1", NULL);
	pages_open(PHONE);
	pages_set("description", "Lobby");
	ck_assert_uint_eq(pages_press("Save"), 503);
	pages_says("publisher");
	ck_assert_str_eq(value_of("description"), "Lobby");
}
END_TEST

START_TEST(malformed_requests_get_an_error_page)
{
	ck_assert_uint_eq(pages_open("/ccmadmin/phone?text=%%00"), 400);
	ck_assert_uint_eq(pages_open("/ccmadmin/phone?text=%09000d", 1), 400);
	ck_assert_uint_eq(pages_open("/ccmadmin/phone/edit?name=nobody"), 404);
	ck_assert_uint_eq(pages_open("/ccmadmin/phone/edit"), 404);
	ck_assert_uint_eq(pages_open("/ccmadmin/device/new"), 404);
	ck_assert_uint_eq(pages_open("/ccmadmin/nothing"), 404);
	ck_assert_uint_eq(pages_open("/ccmadmin/association?user=nobody"), 404);
	ck_assert_uint_eq(pages_open("/ccmadmin/phone?page=-1&rows=9999999&by=x&text=%%ff"), 200);
	ck_assert_str_eq(value_of("text"), "\ufffd");
}
END_TEST

/* ---- live state ---------------------------------------------------------------------- */

START_TEST(the_status_of_a_device_follows_a_failover_and_a_reset)
{
	pages_open("/ccmadmin/device");
	ck_assert_str_eq(STATUS, "Registered with ccm1");
	ck_assert_str_eq(pages_xpath("//*[@data-device = 'CTIP_6001']"), "Not registered");
	managed_do(pages_cluster, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(pages_cluster, 10000);
	pages_open(PHONE);
	ck_assert_str_eq(STATUS, "Registered with ccm2");
	pages_press("Reset");
	ck_assert_str_eq(COMMAND, "rehome reset SEP000000000001");
	managed_wait(pages_cluster, 100);
	pages_open("/ccmadmin/status?device=SEP000000000001");
	ck_assert_ptr_nonnull(strstr(pages_cluster->reply.body, "Unregistered"));
	managed_wait(pages_cluster, 120000);
	pages_open(PHONE);
	ck_assert_str_eq(STATUS, "Registered with ccm2");
}
END_TEST

static const char *service_status(const char *service)
{
	pages_open("/ccmadmin/activation");
	return pages_xpath("//*[@data-service = '%s']", service);
}

START_TEST(activation_starts_and_stops_services)
{
	ck_assert_str_eq(service_status("ccm3/Cisco CTIManager"), "Started");
	ck_assert_str_eq(service_status("ccm3/Cisco CDR Agent"), "Started");
	pages_tick("ccm3/Cisco CTIManager", "t", false);
	pages_press("Save");
	ck_assert_str_eq(COMMAND, "rehome admin change node --ctimanager f ccm3");
	ck_assert_str_eq(service_status("ccm3/Cisco CTIManager"), "Not running");
	pages_tick("ccm3/Cisco CTIManager", "t", true);
	pages_press("Save");
	ck_assert_str_eq(service_status("ccm3/Cisco CTIManager"), "Started");
	pages_tick("ccm1/Cisco AXL Web Service", "t", false);
	ck_assert_uint_eq(pages_press("Save"), 422);
	pages_says("provides these pages");
	managed_do(pages_cluster, "kill", "target", "ccm2:callmanager", NULL);
	ck_assert_str_ne(service_status("ccm2/Cisco CallManager"), "Started");
}
END_TEST

/* ---- dependency records and the checklist -------------------------------------------- */

START_TEST(dep_03_dep_04_dependency_records_have_a_summary_and_details)
{
	pages_open("/ccmadmin/devicepool/edit?name=devices");
	pages_follow("Dependency Records");
	pages_says("Dependency records are not enabled");
	pages_follow("Enterprise Parameters");
	pages_set("Enable Dependency Records", "True");
	pages_press("Save");
	pages_open("/ccmadmin/devicepool/depends?name=devices");
	ck_assert_str_eq(pages_xpath("//*[@id = 'summary']//td[2]"), "13");
	pages_follow("Device");
	ck_assert_int_eq(pages_count("//*[@id = 'details']/li"), 13);
	pages_follow("CTIRP_5000");
	ck_assert_str_eq(pages_url(), "/ccmadmin/routepoint/edit?name=CTIRP_5000");

	pages_open("/ccmadmin/devicepool/delete?name=devices");
	ck_assert_uint_eq(pages_press("Delete"), 422);
	pages_says("is in use");
	ck_assert_int_eq(pages_count("//*[@id = 'details']//a"), 13);
}
END_TEST

static void fix(int step, const char *link)
{
	ck_assert_str_eq(pages_xpath("//*[@id = 'step%d']/span", step), "Missing");
	ck_assert_uint_eq(
		pages_open("%s", pages_xpath("//*[@id = 'step%d']//a[. = '%s']/@href", step, link)),
		200);
}

START_TEST(the_checklist_links_each_finding_to_the_page_that_fixes_it)
{
	admin("change port CTIP_6001 --allowcticontrolflag f");
	admin("change number 6002 --allowcticontrolflag f");
	admin("remove membership ivr 'Standard CTI Enabled'");
	admin("change parameter ctimanager 'Application Heartbeat Maximum Interval' --paramvalue "
	      "5");
	admin("change parameter ctimanager 'Application Heartbeat Minimum Interval' --paramvalue "
	      "9");
	pages_open("/ccmadmin/checklist?user=ivr");
	ck_assert_int_eq(pages_count("//ol/li"), 9);
	ck_assert_int_eq(pages_count("//ol/li[span = 'Missing'][not(.//a)]"), 0);
	fix(1, "Service Parameters");
	pages_set("Application Heartbeat Maximum Interval", "");
	pages_press("Save");
	fix(2, "Edit CTI Port");
	pages_tick("allowcticontrolflag", "t", true);
	pages_press("Save");
	fix(3, "Edit Line");
	pages_tick("allowcticontrolflag", "t", true);
	pages_press("Save");
	fix(6, "Edit User Groups");
	pages_tick("usergroups", "Standard CTI Enabled", true);
	pages_press("Save");
	pages_set("ctimanagers", "ccm1,ccm2");
	pages_press("Check");
	pages_says("8 of 9 steps are complete");
	managed_do(pages_cluster, "start-app", "name", "ivr", NULL);
	managed_wait(pages_cluster, 1000);
	pages_follow("Check Again");
	pages_says("9 of 9 steps are complete");
}
END_TEST

START_TEST(the_checklist_shows_a_command_that_starts_a_new_users_application)
{
	admin("add applicationuser app1 --password s3cret");
	admin("add membership app1 'Standard CTI Enabled'");
	pages_open("/ccmadmin/checklist?user=app1");
	ck_assert_str_eq(pages_xpath("//*[@id = 'step9']//code"),
			 "rehome start-app NAME --user app1 --password PASSWORD");
	managed_do(pages_cluster, "start-app", "name", "NAME", "user", "app1", "password", "s3cret",
		   NULL);
	managed_wait(pages_cluster, 1000);
	pages_follow("Check Again");
	ck_assert_str_eq(pages_xpath("//*[@id = 'step9']/span"), "OK");
}
END_TEST

START_TEST(a_new_user_can_follow_the_checklist_in_order)
{
	pages_open("/ccmadmin/checklist?user=app1");
	ck_assert_int_eq(pages_count("//*[@id = 'step2']//a"), 1);
	fix(2, "Add the User First");
	pages_set("password", "s3cret");
	pages_press("Save");
	fix(2, "Add a CTI Route Point");
	pages_says("Controlled Devices of app1");
	pages_set("name", "NEW");
	pages_set("fkdevicepool", "devices");
	ck_assert_uint_eq(pages_press("Save"), 200);
	ck_assert_ptr_nonnull(strstr(COMMAND, "\nrehome admin add controlled app1 NEW"));
	fix(3, "Add a Line");
	pages_set("dnorpattern", "5100");
	pages_press("Save");
	fix(6, "Edit User Groups");
	pages_tick("usergroups", "Standard CTI Enabled", true);
	pages_press("Save");
	ck_assert_int_eq(pages_count("//ol/li[position() < 8][span = 'Missing']"), 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, pages_end)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_login_leads_to_the_page_that_was_asked_for),
		CASE(saving_after_the_session_has_ended_says_that_nothing_was_saved),
		CASE(a_login_never_redirects_to_another_site),
		CASE(a_post_needs_the_token_of_its_session),
		CASE(rights_follow_the_roles_of_the_user),
		CASE(an_administrator_cannot_remove_its_own_rights),
		CASE(a_browser_cannot_name_a_key_file),
		CASE(a_password_is_set_but_never_shown),
		CASE(a_search_takes_its_text_literally),
		CASE(large_sets_are_paged_and_suggested),
		CASE(saving_changes_only_what_the_user_changed),
		CASE(a_refused_change_keeps_the_input_and_changes_nothing),
		CASE(a_device_is_deleted_with_its_lines_and_associations),
		CASE(a_node_without_the_publisher_shows_but_does_not_change),
		CASE(malformed_requests_get_an_error_page),
		CASE(the_status_of_a_device_follows_a_failover_and_a_reset),
		CASE(activation_starts_and_stops_services),
		CASE(dep_03_dep_04_dependency_records_have_a_summary_and_details),
		CASE(the_checklist_links_each_finding_to_the_page_that_fixes_it),
		CASE(the_checklist_shows_a_command_that_starts_a_new_users_application),
		CASE(a_new_user_can_follow_the_checklist_in_order),
	};

	return suite_main(argc, argv, "cluster/test_pages", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
