/* A directory outage at the management program, and in explanations. */
#include <string.h>

#include "tests/lib/manage.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define IS(path, value) ck_assert_str_eq(managed_xpath(m, path), value)
#define SERVER(name)	"<server><hostName>" name "</hostName></server>"
#define USE(on, list)                                                                              \
	"<authenticateEndUsers>" on "</authenticateEndUsers><servers>" list "</servers>"

static const char cluster[] =
	"return { nodes = { 'ccm1', 'ccm2' }, sites = { far = { nodes = { 'ccm2' } } },"
	" directory_servers = { { 'ldap1', site = 'far' } },"
	" users = { bob = { password = 'x2' }, anna = { password = 'x1',"
	" groups = { 'Standard CTI Enabled', 'Standard AXL API Access' } } },"
	" apps = { desk = { user = 'anna', ctimanagers = { 'ccm2', 'ccm1' } } } }";
static struct managed *m;

static unsigned post(const char *operation, const char *content)
{
	managed_soap(m, "/axl/", "<a:%s xmlns:a=\"http://www.cisco.com/AXL/API/14.0\">%s</a:%s>",
		     operation, content, operation);
	return m->reply.status;
}

START_TEST(dir_02_dir_03_an_outage_refuses_only_passwords_of_end_users_and_locks_nobody_out)
{
	m = managed_new(cluster);
	post("updateUser", "<userid>anna</userid><pin>2468</pin>");
	managed_do(m, "fail_wan", "site", "far", NULL);
	post("doAuthenticateUser", "<userid>anna</userid><pin>2468</pin>");
	IS("//userAuthenticated", "true");
	ck_assert_uint_eq(
		post("doAuthenticateUser", "<userid>anna</userid><password>x1</password>"), 503);
	ck_assert_ptr_nonnull(strstr(m->reply.body, "no directory server"));
	post("getLdapSyncStatus", "<name>corp</name>");
	IS("//return", "Unable to connect to the LDAP server");
	m->user = "anna";
	m->password = "x1";
	for (int i = 0; i < 10; i++)
		ck_assert_uint_eq(post("getCCMVersion", ""), 503);
	managed_do(m, "restore_wan", "site", "far", NULL);
	ck_assert_uint_eq(post("getCCMVersion", ""), 200);
	managed_destroy(&m);
}
END_TEST

START_TEST(dir_05_axl_replaces_the_servers_and_keeps_their_sites)
{
	static const char update[] = "updateLdapAuthentication";

	m = managed_new(cluster);
	ck_assert_uint_eq(post(update, USE("t", SERVER("a") SERVER("b") SERVER("c") SERVER("d"))),
			  500);
	ck_assert_uint_eq(post(update, USE("true", SERVER("z") SERVER("ldap1"))), 200);
	post("getLdapAuthentication", "");
	IS("concat(//authenticateEndUsers, count(//server), //hostName)", "true2z");
	managed_do(m, "fail_directory", "server", "z", NULL);
	post("doLdapSync", "<name>corp</name><sync>true</sync>");
	post("getLdapSyncStatus", "<name>corp</name>");
	IS("//return", "Sync is performed successfully");
	managed_do(m, "fail_wan", "site", "far", NULL);
	post("getLdapSyncStatus", "<name>corp</name>");
	IS("//return", "Unable to connect to the LDAP server");
	managed_admin(m, "change directoryserver ldap1 --site main --port 3268");
	post("getLdapSyncStatus", "<name>corp</name>");
	IS("//return", "Sync is performed successfully");
	ck_assert_uint_eq(post(update, USE("false", "")), 200);
	post("doAuthenticateUser", "<userid>anna</userid><password>x1</password>");
	IS("//userAuthenticated", "true");
	managed_destroy(&m);
}
END_TEST

START_TEST(why_names_the_directory_as_the_cause)
{
	verbs_up_as(cluster);
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "why", "", "name", "bob", NULL), 0);
	verb_explains("Every node reaches the directory");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "fail_directory", "", NULL, NULL), 0);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "kill", "", "ccm2:ctimanager", NULL), 0);
	verbs_advance(15);
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "why", "", "name", "desk", NULL), 0);
	verb_explains("ccm1 reaches no directory server");
	verb_explains("rehome restore-directory ldap1");
	verbs_down();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(
			dir_02_dir_03_an_outage_refuses_only_passwords_of_end_users_and_locks_nobody_out),
		SUITE_CASE(dir_05_axl_replaces_the_servers_and_keeps_their_sites),
		SUITE_CASE(why_names_the_directory_as_the_cause),
	};

	return suite_main(argc, argv, "cluster/test_directory", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
