/* The platform's commands at a node: what they show is what the cluster has. */
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <stdlib.h>
#include <string.h>

static void at(const char *node, const char *line)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, "platform", "", node, line) == 0, "%s: %s", line,
		      verbs.err.text);
}

static void refused(const char *line, int status, const char *what)
{
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "platform", "", "ccm1", line), -1);
	ck_assert_int_eq(verbs.err.status, status);
	ck_assert_msg(strstr(verbs.err.text, what) != NULL, "%s: %s", line, verbs.err.text);
}

static void open_two(void)
{
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "start-app", "", "ivr", NULL), 0);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "open", "ivr", "CTIP_6001", NULL), 0);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "open", "ivr", "CTIRP_5000", NULL), 0);
	verbs_advance(2);
}

START_TEST(services_are_listed_as_they_are)
{
	at("ccm1", "utils service list");
	verb_says("Requesting service status, please wait...\nService Manager is running\n"
		  "Getting list of all services\n>> Return code = 0\nA Cisco DB[STARTED]\n");
	verb_says("Cisco CTIManager[STARTED]\nCisco CallManager[STARTED]\n");
	verb_says("Cisco Tftp[STOPPED]  Service Not Activated\n");
	verb_says("Primary Node =true\n");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "kill", "", "ccm2:callmanager", NULL), 0);
	at("ccm2", "Utils Service List page");
	verb_says("Cisco CallManager[STOPPED]  Component is not running\n");
	verb_says("Primary Node =false\n");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "deactivate", "", "ccm3", "ctimanager"), 0);
	at("ccm3", "utils service list");
	verb_says("Cisco CTIManager[STOPPED]  Service Not Activated\n");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "platform", "", "ccm3",
				 "utils service start Cisco CTIManager"),
			 -1);
	ck_assert_ptr_nonnull(
		strstr(verbs.err.text, "Cisco CTIManager[STOPPED]  Service Not Activated"));
}
END_TEST

START_TEST(a_service_is_stopped_started_and_restarted_on_its_node_alone)
{
	uint64_t incarnation = sim_host_program(verbs.host, "ccm1:callmanager")->incarnation;

	at("ccm1", "utils service stop Cisco CTIManager");
	verb_says("Service Manager is running\nCisco CTIManager[STOPPING]\n"
		  "Cisco CTIManager[STOPPED]  Command Out of Service\n");
	ck_assert_int_eq((int)sim_host_program(verbs.host, "ccm1:ctimanager")->state, SIM_DOWN);
	ck_assert_int_eq((int)sim_host_program(verbs.host, "ccm2:ctimanager")->state, SIM_READY);
	at("ccm1", "utils service stop \"Cisco CTIManager\"");
	verb_says_not("STOPPING");
	at("ccm1", "utils service start cisco ctimanager");
	verb_says("Cisco CTIManager[STARTING]\n");
	verb_says_not("STARTED");
	verbs_advance(31);
	at("ccm1", "utils service start cisco ctimanager");
	verb_says("Service Manager is running\nCisco CTIManager[STARTED]\n");
	ck_assert_int_eq((int)sim_host_program(verbs.host, "ccm1:ctimanager")->state, SIM_READY);
	at("ccm1", "utils service restart Cisco CallManager");
	verb_says(
		"Cisco CallManager[STOPPING]\nCisco CallManager[STOPPED]  Command Out of Service\n"
		"Service Manager is running\nCisco CallManager[STARTING]\n");
	verbs_advance(61);
	ck_assert_uint_ne(sim_host_program(verbs.host, "ccm1:callmanager")->incarnation,
			  incarnation);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "activate", "", "ccm1", "webdialer"), 0);
	verbs_advance(181);
	at("ccm1", "utils service list");
	verb_says("Cisco WebDialer Web Service[STARTED]\n");
	at("ccm1", "utils service stop \"Cisco WebDialer Web Service\"");
	verb_says("Cisco WebDialer Web Service[STOPPED]  Command Out of Service\n");
	refused("utils service start Cisco Tftp", SIM_USAGE, "does not run the service Cisco Tftp");
	refused("utils service start Cisco Coffee", SIM_USAGE, "'Cisco Coffee' is not one");
	refused("utils service stop", SIM_USAGE, "usage: utils service stop SERVICE");
}
END_TEST

START_TEST(risdb_has_what_is_registered_on_the_node)
{
	open_two();
	at("ccm1", "show risdb query phone");
	verb_says("\n8, 8, 8, 0, 0\n\nDeviceName, Descr, ");
	verb_says("\nSEP000000000001, , 127.1.2.1, 000000000001, reg, SCCP, 7, , ");
	verb_says("\nTotal count in phone table = 8\n");
	at("ccm2", "show risdb query phone");
	verb_says("Total count in phone table = 0\n");
	at("ccm1", "show risdb query cti ctiextn phoneextn");
	verb_says("\nCTIP_6001, CTI Port, , devices, reg, ");
	verb_says("\nCTIRP_5000, CTI Route Point, , devices, reg, ");
	verb_says("Total count in cti table = 2\n");
	verb_says("\n1, CTIP_6001, 6001, 1, , reg\n2, CTIRP_5000, 5000, 1, , reg\n\n"
		  "Total count in ctiextn table = 2\n");
	verb_says("\n8, SEP000000000008, 1008, 1, , reg\n");
	at("ccm1", "show risdb query ctimlist");
	verb_says("\nProvider, ivr, 16777217, ready, ");
	verb_says("\nDevice, CTIP_6001, , in_service, ");
	verb_says("Total count in ctimlist table = 3\n");
}
END_TEST

START_TEST(a_phone_that_calls_has_not_registered_anew)
{
	char *before;

	at("ccm1", "show risdb query phone");
	before = strdup(verbs.text);
	verbs_advance(5);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "offhook", "SEP000000000001", NULL, NULL), 0);
	verbs_advance(5);
	at("ccm1", "show risdb query phone");
	ck_assert_str_eq(verbs.text, before);
	free(before);
}
END_TEST

START_TEST(risdb_follows_a_failure)
{
	open_two();
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "kill", "", "ccm1:callmanager", NULL), 0);
	verbs_advance(60);
	at("ccm1", "show risdb query phone cti");
	verb_says("Total count in phone table = 0\n");
	verb_says("Total count in cti table = 0\n");
	at("ccm2", "show risdb query phone cti");
	verb_says("Total count in phone table = 8\n");
	verb_says("Total count in cti table = 2\n");
	at("ccm3", "show risdb query cmnode cmgroup");
	verb_says("\nccm1, 1, 127.1.0.1, down, ready\n");
	verb_says("\ndevices, 0, 1, ccm1\ndevices, 1, 2, ccm2\n");
	refused("show risdb query phone nosuch", SIM_USAGE, "there is no table 'nosuch'");
	at("ccm1", "show risdb list");
	verb_says("\nctimlist ");
}
END_TEST

/* A script of the field looks for: blanks, "-> ", the name, anything, "= ", the value. */
START_TEST(counters_are_shown_by_class_and_by_name)
{
	open_two();
	at("ccm1", "show perf query class \"Cisco CTI Manager\"");
	verb_says("==>query class :\n");
	verb_says(" -> CcmLinkActive                  = 3\n");
	verb_says(" -> CTIConnectionActive            = 1\n");
	verb_says(" -> DevicesOpen                    = 2\n");
	verb_says(" -> LinesOpen                      = 2\n");
	at("ccm1", "show perf query class Cisco CTIManager");
	verb_says(" -> DevicesOpen                    = 2\n");
	at("ccm1", "show perf query class \"cisco callmanager\"");
	verb_says(" -> RegisteredHardwarePhones       = 8\n");
	verb_says(" -> RegisteredOtherStationDevices  = 2\n");
	verb_says_not("QueueSignals");
	at("ccm2", "show perf query counter \"Cisco CallManager\" CallsActive");
	verb_says(" -> CallsActive                    = 0\n");
	verb_says_not("CallsAttempted");
	at("ccm1", "show perf list classes");
	verb_says(" - Cisco CallManager System Performance\n");
	at("ccm1", "show perf list counters Cisco CallManager System Performance");
	verb_says(" -> QueueSignalsProcessed Total");
	refused("show perf query class Cisco Tomcat", SIM_USAGE, "(Cisco Tomcat) does not exist");
	refused("show perf query counter \"Cisco CallManager\" Nosuch", SIM_USAGE, "'Nosuch'");
	refused("show perf query counter \"Cisco CallManager\"", SIM_USAGE, "usage:");
	at("ccm1", "utils service stop Cisco CTIManager");
	refused("show perf query class Cisco CTI Manager", SIM_FAILED, "has no values on ccm1");
}
END_TEST

START_TEST(a_node_shows_itself_and_its_cluster)
{
	at("ccm2", "show status");
	verb_says("\nHost Name          : ccm2\n");
	verb_says("Product Ver        : 15.0.1.10000-1 (Rehome ");
	verb_says("Memory Total:");
	at("ccm2", "show version active");
	verb_says("Active Master Version: 15.0.1.10000-1 ");
	at("ccm2", "show network cluster");
	verb_says("127.1.0.1 ccm1 Publisher authenticated using TCP since ");
	verb_says("\n127.1.0.2 ccm2 Subscriber authenticated\n");
	refused("show foo", SIM_USAGE, "Executed command unsuccessfully\nNo valid command entered");
	refused("", SIM_USAGE, "No valid command");
	at("ccm2", "run sql select name from processnode where name = 'ccm1'");
	verb_says("ccm1\n");
	refused("run sql", SIM_USAGE, "usage: run sql STATEMENT");
	refused("run sql select nosuch from device", SIM_USAGE, "nosuch");
	refused("show status \"", SIM_USAGE, "a quote is not closed");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "platform", "", "ccm9", "show status"), -1);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(services_are_listed_as_they_are, verbs_up, verbs_down),
		SUITE_CASE_WITH(a_service_is_stopped_started_and_restarted_on_its_node_alone,
				verbs_up, verbs_down),
		SUITE_CASE_WITH(risdb_has_what_is_registered_on_the_node, verbs_up, verbs_down),
		SUITE_CASE_WITH(a_phone_that_calls_has_not_registered_anew, verbs_up, verbs_down),
		SUITE_CASE_WITH(risdb_follows_a_failure, verbs_up, verbs_down),
		SUITE_CASE_WITH(counters_are_shown_by_class_and_by_name, verbs_up, verbs_down),
		SUITE_CASE_WITH(a_node_shows_itself_and_its_cluster, verbs_up, verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_platform", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
