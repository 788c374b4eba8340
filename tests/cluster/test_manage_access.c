/* Who may use the management services, and what a node can do while others fail. */
#include "tests/lib/manage.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/state/door.h"
#include "sim/web/session.h"

#define MINUTE_MS INT64_C(60000)
#define AXL(operation, content)                                                                    \
	"<ns:" operation " xmlns:ns=\"http://www.cisco.com/AXL/API/14.0\">" content                \
	"</ns:" operation ">"

static struct managed *m;

static void set_up(void)
{
	m = managed_new("three-nodes");
	managed_hash_cheaply(m);
	managed_admin(m, "add applicationuser script --password 'pa:ss w\xc3\xb6rd'");
}

static void tear_down(void)
{
	managed_destroy(&m);
}

static void become_script(void)
{
	m->user = "script";
	m->password = "pa:ss w\xc3\xb6rd";
}

static unsigned read_status(void)
{
	managed_soap(m, "/axl/", AXL("getPhone", "<name>SEP000000000001</name>"));
	return m->reply.status;
}

static unsigned write_status(void)
{
	static int number;

	managed_soap(m, "/axl/",
		     AXL("addRoutePartition", "<routePartition><name>P%d</name></routePartition>"),
		     ++number);
	return m->reply.status;
}

static unsigned monitor_status(void)
{
	managed_soap(m, "/perfmonservice2/services/PerfmonService", "<perfmonOpenSession/>");
	return m->reply.status;
}

static void says(const char *text)
{
	ck_assert_msg(strstr(m->reply.body, text), "no '%s' in %.1000s", text, m->reply.body);
}

START_TEST(missing_and_wrong_credentials_get_401)
{
	char wrong_password[1000];

	ck_assert_uint_eq(read_status(), 200);
	m->password = "wrong";
	ck_assert_uint_eq(read_status(), 401);
	ck_assert_ptr_nonnull(strstr(managed_header(m, "WWW-Authenticate"), "Basic realm="));
	ck_assert_ptr_null(managed_header(m, "Set-Cookie"));
	snprintf(wrong_password, sizeof(wrong_password), "%s", m->reply.body);
	m->user = "nobody";
	ck_assert_uint_eq(read_status(), 401);
	ck_assert_str_eq(m->reply.body, wrong_password);
	m->user = NULL;
	ck_assert_uint_eq(read_status(), 401);
	says("rehome env");
}
END_TEST

START_TEST(a_user_without_a_password_cannot_log_in)
{
	managed_admin(m, "add enduser blank --lastname Blank");
	managed_admin(m, "add membership blank 'Standard CCM Super Users'");
	m->user = "blank";
	m->password = "";
	ck_assert_uint_eq(read_status(), 401);
}
END_TEST

static const struct {
	const char *group;
	unsigned read, write, monitor;
} groups[] = {
	{ "Standard CTI Enabled", 403, 403, 403 },
	{ "Standard CCM End Users", 403, 403, 403 },
	{ "Standard AXL API Access", 200, 200, 403 },
	{ "Standard TabSync User", 200, 200, 403 },
	{ "Standard AXL Read Only API Access", 200, 403, 403 },
	{ "Standard CCM Admin Users", 403, 403, 200 },
	{ "Standard CCM Read Only", 403, 403, 200 },
	{ "Standard CCM Server Monitoring", 403, 403, 200 },
	{ "Standard CCM Super Users", 200, 200, 200 },
};

START_TEST(each_standard_group_grants_its_rights_while_the_user_is_a_member)
{
	char line[120];

	become_script();
	for (size_t i = 0; i < sizeof(groups) / sizeof(groups[0]); i++) {
		snprintf(line, sizeof(line), "add membership script '%s'", groups[i].group);
		managed_admin(m, line);
		ck_assert_msg(read_status() == groups[i].read &&
				      write_status() == groups[i].write &&
				      monitor_status() == groups[i].monitor,
			      "%s: %u %.500s", groups[i].group, m->reply.status, m->reply.body);
		snprintf(line, sizeof(line), "remove membership script '%s'", groups[i].group);
		managed_admin(m, line);
		ck_assert_uint_eq(read_status(), 403);
		says("Standard AXL API Access");
	}
}
END_TEST

START_TEST(a_role_of_a_custom_group_grants_rights_to_an_end_user)
{
	managed_admin(m, "add usergroup Scripts --roles 'Standard AXL API Access'");
	managed_admin(m, "add enduser person --lastname Person --password secret");
	managed_admin(m, "add membership person Scripts");
	m->user = "person";
	m->password = "secret";
	ck_assert_uint_eq(write_status(), 200);
	managed_admin(m, "change usergroup Scripts --roles ''");
	ck_assert_uint_eq(write_status(), 403);
}
END_TEST

START_TEST(usr_05_failed_logins_lock_out_even_a_password_that_was_just_accepted)
{
	const char *password = m->password;

	ck_assert_uint_eq(read_status(), 200);
	m->password = "wrong";
	for (int i = 0; i < 5; i++)
		ck_assert_uint_eq(read_status(), 401);
	m->password = password;
	ck_assert_uint_eq(read_status(), 401);
	says("Too many logins");
	m->node = 2;
	ck_assert_uint_eq(read_status(), 200);
	m->node = 1;
	managed_wait(m, MINUTE_MS + 1);
	ck_assert_uint_eq(read_status(), 200);
}
END_TEST

static void use_only_the_cookie(void)
{
	static char cookie[SESSION_COOKIE];

	ck_assert_uint_eq(read_status(), 200);
	snprintf(cookie, sizeof(cookie), "other=1; %s", managed_header(m, "Set-Cookie"));
	ck_assert_ptr_nonnull(strstr(cookie, "JSESSIONIDSSO="));
	ck_assert_ptr_nonnull(strstr(cookie, "Secure; HttpOnly"));
	m->cookie = cookie;
	m->user = NULL;
	ck_assert_uint_eq(read_status(), 200);
}

START_TEST(the_cookie_replaces_credentials_on_its_node_until_it_is_idle)
{
	use_only_the_cookie();
	m->node = 2;
	ck_assert_uint_eq(read_status(), 401);
	m->node = 1;
	managed_wait(m, 29 * MINUTE_MS);
	ck_assert_uint_eq(read_status(), 200);
	managed_wait(m, 31 * MINUTE_MS);
	ck_assert_uint_eq(read_status(), 401);
}
END_TEST

/* Sends that Cookie header, in which each @ stands for the session. */
static unsigned status_with(const char *pattern, const char *session)
{
	static char header[400];
	char *end = header;

	for (; *pattern; pattern++)
		end += *pattern == '@' ? sprintf(end, "%.32s", session)
				       : sprintf(end, "%c", *pattern);
	m->cookie = header;
	return read_status();
}

static void read_session(char session[33])
{
	ck_assert_ptr_nonnull(managed_header(m, "Set-Cookie"));
	ck_assert_int_eq(sscanf(managed_header(m, "Set-Cookie"), "JSESSIONIDSSO=%32[^;]", session),
			 1);
}

START_TEST(the_cookie_is_set_only_for_a_client_that_lacks_it)
{
	char own[33], other[33];

	managed_admin(m, "add membership script 'Standard AXL Read Only API Access'");
	read_status();
	read_session(other);
	become_script();
	ck_assert_uint_eq(status_with("JSESSIONIDSSO=@", other), 200);
	read_session(own);
	ck_assert_str_ne(own, other);
	ck_assert_uint_eq(write_status(), 403); /* the password's user, not the cookie's */
	ck_assert_uint_eq(status_with("JSESSIONIDSSO=@", own), 200);
	ck_assert_ptr_null(managed_header(m, "Set-Cookie"));
	m->password = "wrong";
	ck_assert_uint_eq(read_status(), 401);
	become_script();
	m->node = 2;
	ck_assert_uint_eq(read_status(), 200);
	read_session(other);
	m->node = 1;
	managed_wait(m, 31 * MINUTE_MS);
	ck_assert_uint_eq(read_status(), 200);
	read_session(other);
	ck_assert_str_ne(own, other);
	m->user = NULL;
	ck_assert_uint_eq(status_with("JSESSIONIDSSO=@", other), 200);
	ck_assert_ptr_null(managed_header(m, "Set-Cookie"));
}
END_TEST

START_TEST(the_cookie_is_found_by_its_whole_name)
{
	static const char *const found[] = {
		"JSESSIONIDSSO=\"@\"",
		"a=1;JSESSIONIDSSO = @ ;b",
		"JSESSIONIDSSO=old; JSESSIONIDSSO=@",
		"JSESSIONID=1; Path=/; HttpOnly,JSESSIONIDSSO=@; Path=/",
		"JSESSIONIDSSO=; JSESSIONIDSSO=@",
	};
	static const char *const absent[] = { "XJSESSIONIDSSO=@",
					      "a=JSESSIONIDSSO=@",
					      "jsessionidsso=@",
					      "JSESSIONIDSSO2=@",
					      "JSESSIONIDSSO=@0",
					      "JSESSIONIDSSO",
					      ";;" };
	char session[33];

	read_status();
	read_session(session);
	m->user = NULL;
	for (size_t i = 0; i < sizeof(found) / sizeof(found[0]); i++)
		ck_assert_msg(status_with(found[i], session) == 200, "%s", found[i]);
	for (size_t i = 0; i < sizeof(absent) / sizeof(absent[0]); i++)
		ck_assert_msg(status_with(absent[i], session) == 401, "%s", absent[i]);
}
END_TEST

START_TEST(a_new_password_ends_sessions_and_the_old_password)
{
	managed_admin(m, "add membership script 'Standard AXL API Access'");
	become_script();
	use_only_the_cookie();
	managed_admin(m, "change applicationuser script --password new");
	ck_assert_uint_eq(read_status(), 401);
	become_script();
	ck_assert_uint_eq(read_status(), 401);
	m->password = "new";
	use_only_the_cookie();
	managed_admin(m, "remove applicationuser script");
	ck_assert_uint_eq(read_status(), 401);
}
END_TEST

/* Each has one byte changed, or is cut short. */
START_TEST(no_altered_cookie_or_password_is_accepted)
{
	const char *cookie, *password = m->password;
	char altered[SESSION_COOKIE];
	unsigned seed = 19;

	managed_admin(m, "change parameter ctimanager 'Maximum Failed Logins' --paramvalue 10000");
	use_only_the_cookie();
	cookie = strstr(m->cookie, "JSESSIONIDSSO=");
	for (int i = 0; i < 400; i++) {
		const char *original = i % 2 ? cookie : password;
		size_t at = (size_t)rand_r(&seed) % strcspn(original, ";");

		snprintf(altered, sizeof(altered), "%s", original);
		altered[at] = (char)((altered[at] + 1 + rand_r(&seed) % 255) % 256);
		m->cookie = i % 2 ? altered : NULL;
		m->user = i % 2 ? NULL : SIM_ADMINISTRATOR;
		m->password = altered;
		ck_assert_msg(read_status() == 401, "accepted: %s", altered);
	}
}
END_TEST

static const struct {
	const char *fault, *repair;
} faults[] = { { "kill", "start" }, { "freeze", "thaw" }, { "cut", "heal" } };

static void strike_publisher(const char *verb)
{
	if (!strcmp(verb, "cut") || !strcmp(verb, "heal"))
		managed_do(m, verb, "a", "ccm1", "b", "ccm2", NULL);
	else
		managed_do(m, verb, "target", "ccm1", NULL);
}

START_TEST(a_subscriber_reads_but_does_not_write_without_the_publisher)
{
	m->node = 2;
	for (size_t i = 0; i < sizeof(faults) / sizeof(faults[0]); i++) {
		int64_t before = db_last_change(m->db);

		strike_publisher(faults[i].fault);
		ck_assert_uint_eq(read_status(), 200);
		ck_assert_msg(write_status() == 500, "%s", faults[i].fault);
		says("cannot reach the publisher ccm1");
		ck_assert_int_eq(db_last_change(m->db), before);
		strike_publisher(faults[i].repair);
		ck_assert_msg(write_status() == 200, "%s", faults[i].repair);
	}
	managed_do(m, "kill", "target", "ccm1:callmanager", NULL);
	ck_assert_uint_eq(write_status(), 200);
}
END_TEST

static bool reset_reaches_the_phone(void)
{
	char *alarms;
	bool reached;

	managed_soap(m, "/axl/", AXL("resetPhone", "<name>SEP000000000001</name>"));
	ck_assert_uint_eq(m->reply.status, 200);
	managed_wait(m, 100);
	alarms = sim_host_alarms(m->host);
	reached = strstr(alarms, "DeviceResetInitiated") != NULL;
	free(alarms);
	return reached;
}

START_TEST(a_reset_does_not_cross_a_partition)
{
	m->node = 2;
	strike_publisher("cut");
	ck_assert(!reset_reaches_the_phone());
	strike_publisher("heal");
	ck_assert(reset_reaches_the_phone());
}
END_TEST

START_TEST(a_locked_database_is_not_a_failed_login)
{
	ck_assert_uint_eq(read_status(), 200);
	managed_do(m, "lock_database", NULL);
	for (int i = 0; i < 8; i++)
		ck_assert_uint_ge(read_status(), 500);
	managed_do(m, "unlock_database", NULL);
	ck_assert_uint_eq(read_status(), 200);
}
END_TEST

START_TEST(webdialer_hands_the_port_over_when_management_is_activated_or_deactivated)
{
	const struct sim_program *webdialer,
		*management = sim_host_program(m->host, "ccm2:management");

	managed_do(m, "activate", "node", "ccm2", "service", "webdialer", NULL);
	webdialer = sim_host_program(m->host, "ccm2:webdialer");
	ck_assert(webdialer->shares_port);
	managed_admin(m, "change service ccm2 management --isactive f");
	ck_assert_int_eq(management->state, SIM_DOWN);
	ck_assert(webdialer->state == SIM_READY && !webdialer->shares_port);
	managed_do(m, "activate", "node", "ccm2", "service", "management", NULL);
	ck_assert(management->state == SIM_READY && webdialer->state == SIM_READY &&
		  webdialer->shares_port);
	ck_assert_uint_eq(webdialer->incarnation, 3);

	managed_do(m, "kill", "target", "ccm2:management", NULL);
	managed_do(m, "poke", NULL);
	ck_assert_int_eq(management->state, SIM_DOWN);
	ck_assert_uint_eq(webdialer->incarnation, 3);
}
END_TEST

START_TEST(a_phone_in_the_default_pool_registers)
{
	struct sim_door door;
	struct sim_error err;

	managed_admin(m, "add phone SEP0000000000AA --model 8845 --pool Default");
	managed_admin(m, "add line SEP0000000000AA 1 1099");
	managed_wait(m, 2000);
	sim_door_ask(m->host, sim_host_program(m->host, "ccm1:callmanager"), SIM_DOOR_PROCESSES, 0,
		     "SEP0000000000AA", sim_host_now(m->host) + 1000000000, &door, &err);
	ck_assert_uint_eq(door.processes_n, 1);
	ck_assert_str_eq(door.processes[0].state, "registered");
	sim_door_free(&door);
}
END_TEST

START_TEST(an_unknown_path_is_named_as_text)
{
	managed_get(m, "/axle/<b>");
	ck_assert_uint_eq(m->reply.status, 404);
	says("/axle/&lt;b&gt;");
}
END_TEST

START_TEST(blank_credentials_leave_the_decision_to_the_cookie)
{
	static const char *const blank[] = { "", " ", "Basic", "basic ", "Basic Og==", "Basic Og" };
	/* ":x", "script:", and a colon followed by a zero byte */
	static const char *const wrong[] = { "Basic Ong=", "Basic c2NyaXB0Og==", "Basic OgA=",
					     "Bearer x" };
	char session[33];

	read_status();
	read_session(session);
	m->user = NULL;
	for (size_t i = 0; i < sizeof(blank) / sizeof(blank[0]); i++) {
		m->authorization = blank[i];
		ck_assert_uint_eq(status_with("JSESSIONIDSSO=@", session), 200);
		ck_assert_uint_eq(status_with("JSESSIONIDSSO=0@", session), 401);
		ck_assert_uint_eq(status_with("", session), 401);
	}
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		m->authorization = wrong[i];
		ck_assert_uint_eq(status_with("JSESSIONIDSSO=@", session), 401);
	}
}
END_TEST

START_TEST(a_topology_can_name_every_group_that_axl_lists)
{
	char source[4000], path[60], *end = source;
	int listed;

	managed_soap(m, "/axl/", AXL("listUserGroup", ""));
	listed = (int)strtol(managed_xpath(m, "count(//userGroup)"), NULL, 10);
	ck_assert_int_ge(listed, 30);
	end += sprintf(end,
		       "return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },\n"
		       "users = { reader = { password = 'x', groups = { 'Standard AXL Read Only "
		       "API Access' } },\n"
		       "all = { password = 'x', groups = {");
	for (int i = 1; i <= listed; i++) {
		snprintf(path, sizeof(path), "//userGroup[%d]/name", i);
		end += sprintf(end, "'%s',", managed_xpath(m, path));
	}
	sprintf(end, "} } } }");
	managed_destroy(&m);
	m = managed_new(source);
	m->user = "reader";
	m->password = "x";
	managed_soap(m, "/axl/", AXL("getUser", "<userid>all</userid>"));
	ck_assert_int_eq((int)strtol(managed_xpath(m, "count(//userGroup)"), NULL, 10), listed);
	ck_assert_uint_eq(write_status(), 403);
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(test) SUITE_CASE_WITH(test, set_up, tear_down)
	const struct suite_case cases[] = {
		CASE(missing_and_wrong_credentials_get_401),
		CASE(a_user_without_a_password_cannot_log_in),
		CASE(each_standard_group_grants_its_rights_while_the_user_is_a_member),
		CASE(a_role_of_a_custom_group_grants_rights_to_an_end_user),
		CASE(usr_05_failed_logins_lock_out_even_a_password_that_was_just_accepted),
		CASE(the_cookie_replaces_credentials_on_its_node_until_it_is_idle),
		CASE(a_new_password_ends_sessions_and_the_old_password),
		CASE(the_cookie_is_set_only_for_a_client_that_lacks_it),
		CASE(the_cookie_is_found_by_its_whole_name),
		CASE(no_altered_cookie_or_password_is_accepted),
		CASE(a_subscriber_reads_but_does_not_write_without_the_publisher),
		CASE(a_reset_does_not_cross_a_partition),
		CASE(a_locked_database_is_not_a_failed_login),
		CASE(webdialer_hands_the_port_over_when_management_is_activated_or_deactivated),
		CASE(a_phone_in_the_default_pool_registers),
		CASE(an_unknown_path_is_named_as_text),
		CASE(blank_credentials_leave_the_decision_to_the_cookie),
		CASE(a_topology_can_name_every_group_that_axl_lists),
	};

	return suite_main(argc, argv, "cluster/test_manage_access", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
