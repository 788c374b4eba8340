/* The services and the version of a node, as the shell, ControlCenter, AXL and SQL report them. */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/host/service.h"
#include "tests/lib/live.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define STARTED	      "[STARTED]\n"
#define FAILED	      "[STOPPED]  Component is not running\n"
#define NOT_ACTIVATED "[STOPPED]  Service Not Activated\n"

static void run(const char *verb, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", first, second) == 0, "%s", verbs.err.text);
}

static void list(const char *node)
{
	run("platform", node, "utils service list");
}

START_TEST(a_service_has_the_state_of_what_provides_it)
{
	verbs_up_as(
		"return { nodes = { 'ccm1', { 'ccm2', management = true } },"
		" groups = { g = { 'ccm1' } }, pools = { p = 'g' },"
		" media_resources = { { 'CFB', type = 'bridge', node = 'ccm2', pool = 'p' } } }");
	list("ccm1");
	verb_says("Cisco Extension Mobility" STARTED);
	verb_says("Cisco CDR Repository Manager" STARTED);
	verb_says("Streaming App" NOT_ACTIVATED);
	verb_says_not("Tomcat");
	run("kill", "ccm2:management", NULL);
	list("ccm2");
	verb_says("Cisco Extension Mobility" FAILED);
	verb_says("Cisco Tomcat" FAILED);
	verb_says("Cisco CDR Agent" STARTED);
	verb_says("Streaming App" STARTED);
	verb_says_not("Repository");
	run("platform", "ccm2", "utils service start Cisco Tomcat");
	run("freeze", "ccm2", NULL);
	list("ccm2");
	verb_says_not(FAILED);
	run("kill", "ccm2", NULL);
	list("ccm2");
	verb_says_not(STARTED);
	verb_says("A Cisco DB" FAILED);
	verbs_down();
}
END_TEST

START_TEST(each_command_works_or_is_refused_for_a_service_that_exists)
{
	static const char *const actions[] = { "stop", "start", "restart" };
	char line[100];

	verbs.short_timers = true;
	verbs_up_as("return { nodes = { { 'ccm1', management = true, webdialer = true } } }");
	for (size_t i = 0; sim_service_at(i / 3); i++) {
		const struct sim_service *s = sim_service_at(i / 3);
		struct sim_service_status status;
		int result;

		snprintf(line, sizeof(line), "utils service %s %s", actions[i % 3], s->name);
		result = verb_do(SIM_ON_CLUSTER, "platform", "", "ccm1", line);
		ck_assert(sim_service_status(verbs.host, 1, s, &status));
		if (result)
			ck_assert_msg(!s->program && strstr(verbs.err.text, s->name) &&
					      !strstr(verbs.err.text, "is not one"),
				      "%s: %s", line, verbs.err.text);
		else
			ck_assert_int_eq(status.state,
					 i % 3 ? SIM_SERVICE_STARTED : SIM_SERVICE_STOPPED);
	}
	verbs_down();
}
END_TEST

START_TEST(a_restarted_cdr_agent_sends_its_files_at_once)
{
	verbs_up_as("return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm2' } },"
		    " pools = { p = 'g' }, phones = { { 'SEP1', dn = '1001' } }, parameters = {"
		    " ['CDR Enabled Flag'] = true, ['CDR Log Calls with Zero Duration Flag'] = "
		    "true } }");
	run("cut", "ccm1", "ccm2");
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "call", "SEP1", "9999", NULL), 0);
	verbs_advance(75);
	run("heal", "ccm1", "ccm2");
	verbs_advance(5);
	run("cdr", NULL, NULL);
	verb_says("1 waiting");
	run("platform", "ccm2", "utils service restart Cisco CDR Agent");
	verb_says("Cisco CDR Agent" STARTED);
	run("cdr", NULL, NULL);
	verb_says_not("1 waiting");
	verbs_down();
}
END_TEST

static void control(const char *type, const char *name)
{
	managed_soap(live, LIVE_CONTROL,
		     "<soapDoControlServices><ControlServiceRequest><ControlType>%s</ControlType>"
		     "<ServiceList><item>%s</item></ServiceList></ControlServiceRequest>"
		     "</soapDoControlServices>",
		     type, name);
}

START_TEST(control_center_restarts_the_cdr_agent)
{
	live_start("three-nodes");
	managed_wait(live, 10000);
	control("Start", "Cisco CDR Agent");
	LIVE_IS("//UpTime >= 10", "true");
	control("Restart", "Cisco CDR Agent");
	LIVE_IS("concat(//item/ServiceStatus, //UpTime)", "Started0");
	control("Stop", "Cisco CDR Agent");
	LIVE_FAULT("only with its node");
	control("Restart", "Cisco Tomcat");
	LIVE_FAULT("cannot stop itself");
	managed_destroy(&live);
}
END_TEST

static void has_version(const char *release, const char *build)
{
	char soap[40], shell[40];

	snprintf(soap, sizeof(soap), "%s(%s)", release, build);
	snprintf(shell, sizeof(shell), "%s-%s", release, build);
	managed_soap(live, "/axl/", "<getCCMVersion/>");
	LIVE_IS("//version", soap);
	live_soap(LIVE_CONTROL, "getProductInformationList", " ");
	LIVE_IS("//ActiveServerVersion", soap);
	managed_soap(
		live, "/axl/",
		"<executeSQLQuery><sql>select * from componentversion</sql></executeSQLQuery>");
	LIVE_IS("//version", shell);
}

START_TEST(the_interfaces_agree_on_the_version)
{
	live_start("three-nodes");
	has_version("15.0.1.10000", "1");
	managed_soap(live, "/axl/",
		     "<executeSQLUpdate><sql>update componentversion set version = "
		     "'10.5.2.10000-5'</sql></executeSQLUpdate>");
	has_version("10.5.2.10000", "5");
	managed_destroy(&live);
}
END_TEST

START_TEST(uris_and_alternate_numbers_are_stored_until_their_number_is_removed)
{
	run("platform", "ccm1",
	    "run sql insert into numplan (pkid, dnorpattern, tkpatternusage) values (newid(), "
	    "'7777', 2)");
	run("platform", "ccm1",
	    "run sql insert into numplanuri (fknumplan, uri) select pkid, 'a@b' from numplan where "
	    "dnorpattern = '7777'");
	run("platform", "ccm1",
	    "run sql insert into alternatenumber (fknumplan, dnormask) select fknumplan, '1XX' "
	    "from numplanuri");
	run("platform", "ccm1", "run sql update alternatenumber set dnormask = '2XX'");
	verb_says("Rows: 1\n");
	run("platform", "ccm1", "run sql select uri || dnormask from numplanuri, alternatenumber");
	verb_says("a@b2XX");
	run("platform", "ccm1", "run sql delete from numplan where dnorpattern = '7777'");
	run("platform", "ccm1", "run sql delete from alternatenumber");
	verb_says("Rows: 0\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_service_has_the_state_of_what_provides_it),
		SUITE_CASE(each_command_works_or_is_refused_for_a_service_that_exists),
		SUITE_CASE(a_restarted_cdr_agent_sends_its_files_at_once),
		SUITE_CASE(control_center_restarts_the_cdr_agent),
		SUITE_CASE(the_interfaces_agree_on_the_version),
		SUITE_CASE_WITH(uris_and_alternate_numbers_are_stored_until_their_number_is_removed,
				verbs_up, verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_services", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
