/* PerfMon and ControlCenter against a simulated cluster. */
#include "tests/lib/live.h"
#include "tests/lib/suite.h"

#include <string.h>

#define COUNTER(path)  "<Counter><Name>" path "</Name></Counter>"
#define VALUE(path)    "//*[Name='" path "']/Value"
#define CSTATUS(path)  "//*[Name='" path "']/CStatus"
#define PHONES(node)   "\\\\" node "\\Cisco CallManager\\RegisteredHardwarePhones"
#define ATTEMPTS(node) "\\\\" node "\\Cisco Phones(" LIVE_PHONE ")\\CallsAttempted"
#define LINE(number)   "\\\\ccm1\\Cisco Lines(" number ")\\Active"
#define SERVICE(name)  "//ServiceInfoList/item[ServiceName='" name "']"
#define CALLMANAGER    "Cisco CallManager"
#define MANAGEMENT     "Cisco AXL Web Service"

static char handle[64];

static void on_object(const char *operation, const char *host, const char *object)
{
	live_soap(LIVE_PERFMON, operation, "<Host>%s</Host><Object>%s</Object>", host, object);
}

static void collect(const char *host, const char *object)
{
	on_object("perfmonCollectCounterData", host, object);
}

static void open_session(void)
{
	ck_assert_uint_eq(live_soap(LIVE_PERFMON, "perfmonOpenSession", " "), 200);
	snprintf(handle, sizeof(handle), "%s", managed_xpath(live, "//perfmonOpenSessionReturn"));
}

static unsigned on_session(const char *operation, const char *counters)
{
	return live_soap(LIVE_PERFMON, operation,
			 "<SessionHandle>%s</SessionHandle><ArrayOfCounter>%s</ArrayOfCounter>",
			 handle, counters);
}

static void control(const char *node, const char *type, const char *service)
{
	live_soap(LIVE_CONTROL, "soapDoControlServices",
		  "<ControlServiceRequest><NodeName>%s</NodeName><ControlType>%s</ControlType>"
		  "<ServiceList><item>%s</item></ServiceList></ControlServiceRequest>",
		  node, type, service);
}

static void deploy(const char *node, const char *type, const char *service)
{
	live_soap(LIVE_CONTROL, "soapDoServiceDeployment",
		  "<DeploymentServiceRequest><NodeName>%s</NodeName><DeployType>%s</DeployType>"
		  "<ServiceList><item>%s</item></ServiceList></DeploymentServiceRequest>",
		  node, type, service);
}

static void control_ex(const char *type, const char *service)
{
	live_soap(LIVE_CONTROL_EX, "soapDoControlServicesEx",
		  "<ControlServiceRequestEx><ProductId>CallManager</ProductId><DependencyType>None"
		  "</DependencyType><ControlType>%s</ControlType><ServiceList><item>%s</item>"
		  "</ServiceList></ControlServiceRequestEx>",
		  type, service);
}

static void control_at_older_path(const char *type)
{
	managed_soap(live, LIVE_CONTROL_PORT,
		     "<soapDoControlServices><ControlServiceRequest><ControlType>%s</ControlType>"
		     "<ServiceList><item>" CALLMANAGER "</item></ServiceList>"
		     "</ControlServiceRequest></soapDoControlServices>",
		     type);
}

static void get_status(const char *service)
{
	live_soap(LIVE_CONTROL, "soapGetServiceStatus", "<ServiceStatus>%s</ServiceStatus>",
		  service);
}

static enum sim_state state_of(const char *program)
{
	return sim_host_program(live->host, program)->state;
}

START_TEST(counters_follow_calls)
{
	live_do("phone", LIVE_PHONE, "call", "{\"number\":\"1002\"}");
	live_do("phone", "SEP000000000002", "answer", "{}");
	collect("127.1.0.1", CALLMANAGER);
	LIVE_IS(VALUE("\\\\127.1.0.1\\Cisco CallManager\\CallsActive"), "1");
	LIVE_IS(VALUE(PHONES("127.1.0.1")), "8");
	collect("ccm1", "Cisco Lines");
	LIVE_IS("concat(" VALUE(LINE("1001")) ", " VALUE(LINE("1002")) ", sum(//Value))", "112");
	LIVE_IS("count(//Value)", "8");
	live_do("phone", LIVE_PHONE, "hangup", "{}");
	live_do("phone", LIVE_PHONE, "call", "{\"number\":\"1003\"}");
	collect("ccm1", "cisco phones");
	LIVE_IS("concat(" VALUE(ATTEMPTS("ccm1")) ", sum(//Value))", "22");
	collect("ccm2", "Cisco CTIManager");
	LIVE_IS(VALUE("\\\\ccm2\\Cisco CTI Manager\\CcmLinkActive"), "3");
	managed_soap(live, "/perfmonservice/services/PerfmonPort",
		     "<perfmonCollectCounterData><Host>ccm1</Host><Object>" CALLMANAGER
		     "</Object></perfmonCollectCounterData>");
	LIVE_IS("//ArrayOfCounterInfo/ArrayOfCounterInfo[Name='" PHONES("ccm1") "']/Value", "8");
}
END_TEST

START_TEST(a_line_is_found_by_partition_and_either_spelling_of_its_number)
{
	managed_admin(live, "add partition Inside");
	managed_admin(live, "add number '\\+15551009' --partition Inside");
	managed_admin(live, "add phone SEP000000000009 --pool devices --model 7960");
	managed_admin(live, "add line SEP000000000009 1 +15551009 --partition Inside");
	managed_wait(live, 10000);
	live_do("phone", "SEP000000000009", "offhook", "{}");
	open_session();
	on_session("perfmonAddCounter", COUNTER(LINE("Inside:+15551009")));
	on_session("perfmonCollectSessionData", "");
	LIVE_IS("concat(//Value, //CStatus)", "11");
	for (int i = 0; i < 4; i++) {
		live_soap(LIVE_RISPORT, "selectCmDevice",
			  "<CmSelectionCriteria><SelectBy>DirNumber</SelectBy><SelectItems><item>"
			  "%s+1555100%s</item></SelectItems></CmSelectionCriteria>",
			  i & 1 ? "\\" : "", i & 2 ? "*" : "9");
		LIVE_IS("//DirNumber", "\\+15551009-Registered");
	}
}
END_TEST

START_TEST(every_listed_counter_has_a_value_and_a_description)
{
	static const char *const objects[][2] = {
		{ CALLMANAGER, "" },
		{ "Cisco CallManager System Performance", "" },
		{ "Cisco CTI Manager", "" },
		{ "Cisco Lines", "(1001)" },
		{ "Cisco Phones", "(" LIVE_PHONE ")" },
		{ "Number of Replicates Created and State of Replication", "(ReplicateCount)" },
		{ "Memory", "" },
		{ "Processor", "(_Total)" },
	};

	for (size_t i = 0; i < sizeof(objects) / sizeof(objects[0]); i++) {
		char xpath[300], path[200];
		int k = 1;

		for (;; k++) {
			live_soap(LIVE_PERFMON, "perfmonListCounter", "<Host>ccm1</Host>");
			snprintf(xpath, sizeof(xpath), "//*[Name='%s']/ArrayOfCounter/item[%d]",
				 objects[i][0], k);
			if (!*managed_xpath(live, xpath))
				break;
			snprintf(path, sizeof(path), "\\\\ccm1\\%s%s\\%s", objects[i][0],
				 objects[i][1], managed_xpath(live, xpath));
			live_soap(LIVE_PERFMON, "perfmonQueryCounterDescription",
				  "<Counter>%s</Counter>", path);
			LIVE_IS("string-length(//perfmonQueryCounterDescriptionReturn) > 5",
				"true");
			collect("ccm1", objects[i][0]);
			snprintf(xpath, sizeof(xpath), "//*[Name='%s']/CStatus", path);
			LIVE_IS(xpath, "1");
		}
		ck_assert_int_gt(k, 1);
	}
	LIVE_IS("count(//perfmonListCounterReturn[MultiInstance='true'])", "11");
	on_object("perfmonListInstance", "ccm1", "Cisco Phones");
	LIVE_IS("concat(count(//Name), //Name)", "8" LIVE_PHONE);
	on_object("perfmonListInstance", "ccm1", CALLMANAGER);
	LIVE_IS("count(//Name)", "0");
}
END_TEST

START_TEST(what_cannot_be_collected_is_a_fault)
{
	int64_t before = sim_host_now(live->host);

	collect("ccm1", "Cisco TFTP");
	LIVE_FAULT("Object 'Cisco TFTP' not found");
	collect("ccm9", CALLMANAGER);
	LIVE_FAULT("no node 'ccm9'");
	live_soap(LIVE_PERFMON, "perfmonQueryCounterDescription", "<Counter>CallsActive</Counter>");
	LIVE_FAULT("must have the form");
	managed_do(live, "freeze", "target", "ccm1:callmanager", NULL);
	for (int i = 0; i < 4; i++) {
		collect("ccm1", (const char *[]){ CALLMANAGER, "Cisco Lines", "Cisco Phones",
						  "Cisco SIP" }[i]);
		LIVE_FAULT("has no values on ccm1");
	}
	managed_do(live, "cut", "a", "ccm1", "b", "ccm2", NULL);
	collect("ccm2", "Memory");
	LIVE_FAULT("ccm2 is not responding");
	ck_assert_int_lt(sim_host_now(live->host) - before, 100000000);
}
END_TEST

START_TEST(a_session_sees_a_failover)
{
	open_session();
	ck_assert_uint_eq(on_session("perfmonAddCounter",
				     COUNTER(PHONES("ccm1")) COUNTER(PHONES("ccm2"))
					     COUNTER(ATTEMPTS("ccm2")) COUNTER(LINE("1001"))),
			  200);
	on_session("perfmonCollectSessionData", "");
	LIVE_IS("concat(" VALUE(PHONES("ccm1")) ", " VALUE(PHONES("ccm2")) ")", "80");
	LIVE_IS("concat(" CSTATUS(ATTEMPTS("ccm2")) ", " CSTATUS(LINE("1001")) ")", "21");
	control("", "Stop", CALLMANAGER);
	managed_wait(live, 5000);
	on_session("perfmonCollectSessionData", "");
	LIVE_IS("concat(" CSTATUS(PHONES("ccm1")) ", " VALUE(PHONES("ccm2")) ")", "28");
	LIVE_IS("concat(" CSTATUS(ATTEMPTS("ccm2")) ", " CSTATUS(LINE("1001")) ")", "12");
	ck_assert_uint_eq(on_session("perfmonRemoveCounter", COUNTER(PHONES("ccm1"))), 200);
	on_session("perfmonCollectSessionData", "");
	LIVE_IS("count(//Value)", "3");
	ck_assert_uint_eq(on_session("perfmonCloseSession", ""), 200);
	on_session("perfmonCollectSessionData", "");
	LIVE_FAULT("not found");
}
END_TEST

START_TEST(bad_counters_are_listed_and_the_others_are_added)
{
	open_session();
	on_session("perfmonAddCounter", COUNTER("x") COUNTER(PHONES("ccm1")) COUNTER(PHONES("ccm9"))
						COUNTER("\\\\ccm1\\Memory\\None")
							COUNTER("\\\\ccm1\\Cisco Lines\\Active"));
	LIVE_IS("//faultstring",
		"Error found in Adding counters: Error=101 ErrorMsg=x;" PHONES(
			"ccm9") ";\\\\ccm1\\Memory\\None;\\\\ccm1\\Cisco Lines\\Active;");
	on_session("perfmonRemoveCounter", COUNTER("x"));
	LIVE_FAULT("Error found in Removing counters");
	on_session("perfmonCollectSessionData", "");
	LIVE_IS("concat(count(//Value), //Value)", "18");
}
END_TEST

static void log_in_as_reader(void)
{
	managed_hash_cheaply(live);
	managed_admin(live, "add applicationuser reader --password secret");
	managed_do(live, "join_group", "user", "reader", "group", "Standard CCM Read Only", NULL);
	live->user = "reader";
	live->password = "secret";
}

START_TEST(sessions_are_limited_and_private_and_expire)
{
	live_start("return { nodes = { 'ccm1' } }");
	for (int i = 0; i < 200; i++)
		open_session();
	live_soap(LIVE_PERFMON, "perfmonOpenSession", " ");
	LIVE_FAULT("200 open sessions");
	managed_do(live, "kill", "target", "ccm1:callmanager", NULL); /* time passes faster */
	managed_do(live, "kill", "target", "ccm1:ctimanager", NULL);
	managed_wait(live, 24 * 3600000LL);
	ck_assert_uint_eq(on_session("perfmonCollectSessionData", ""), 200);
	managed_wait(live, 2 * 3600000LL);
	ck_assert_uint_eq(on_session("perfmonCollectSessionData", ""), 200);
	open_session();
	log_in_as_reader();
	on_session("perfmonCloseSession", "");
	LIVE_FAULT("not found");
}
END_TEST

START_TEST(perfmon_accepts_fifty_requests_a_minute)
{
	live = managed_new("three-nodes");
	for (int i = 0; i < 50; i++)
		open_session();
	collect("ccm1", CALLMANAGER);
	LIVE_IS("starts-with(//faultstring, 'Exceeded allowed rate for Perfmon information')",
		"true");
	/* cucm_performance_exporter pauses for 1.2 s before 49 of every 50 requests. */
	managed_wait(live, 49 * 1200LL);
	open_session();
}
END_TEST

START_TEST(the_status_lists_only_what_was_asked_for)
{
	managed_wait(live, 10000);
	get_status("");
	LIVE_IS("count(//ServiceInfoList/item[ServiceStatus!='Started'])", "2");
	LIVE_IS(SERVICE("Cisco Tftp") "/ReasonCode", "-1068");
	managed_do(live, "freeze", "target", "ccm1:callmanager", NULL);
	get_status("cisco callmanager");
	LIVE_IS("concat(count(//item), //UpTime, //StartTime)", "111Thu Jan  1 10:00:00 1970");
	ck_assert_ptr_nonnull(strstr(live->reply.body, "</ns1:ReasonCodeString>"));
	managed_do(live, "kill", "target", "ccm1:callmanager", NULL);
	get_status(CALLMANAGER);
	LIVE_IS("concat(//item/ServiceStatus, //item/ReasonCode)", "Stopped-1019");
	get_status("Cisco Coffee");
	LIVE_IS(SERVICE("Cisco Coffee") "/ReasonCode", "-1010");
	live_soap(LIVE_CONTROL, "soapGetStaticServiceList", " ");
	LIVE_IS("count(//item[Deployable='true'])", "4");
	live->node = 2;
	live_soap(LIVE_CONTROL, "getProductInformationList", " ");
	LIVE_IS("//PrimaryNode", "ccm1");
}
END_TEST

START_TEST(services_are_stopped_started_and_restarted)
{
	const struct sim_program *p = sim_host_program(live->host, "ccm2:ctimanager");
	uint64_t incarnation = p->incarnation;

	for (int i = 0; i < 2; i++) {
		control("", "Stop", CALLMANAGER);
		LIVE_IS("concat(//item/ServiceStatus, //item/ReasonCode)", "Stopped-1069");
		ck_assert_int_eq(state_of("ccm1:callmanager"), SIM_DOWN);
	}
	for (int i = 0; i < 2; i++) {
		control("127.1.0.1", "Start", CALLMANAGER);
		LIVE_IS("//item/ServiceStatus", "Started");
		ck_assert_int_eq(state_of("ccm1:callmanager"), SIM_READY);
	}
	managed_do(live, "freeze", "target", p->name, NULL);
	control("ccm2", "Restart", "Cisco CTIManager");
	ck_assert(p->state == SIM_READY && p->incarnation != incarnation);
	control("", "Start", "Cisco WebDialer Web Service");
	LIVE_IS("//item/ReasonCode", "-1068");
	control("", "Pause", CALLMANAGER);
	LIVE_FAULT("Start, Stop, Restart");
	control("", "Stop", "");
	LIVE_FAULT("names no service");
	managed_do(live, "cut", "a", "ccm1", "b", "ccm3", NULL);
	control("ccm3", "Stop", CALLMANAGER);
	LIVE_FAULT("ccm3 is not responding");
	ck_assert_int_eq(state_of("ccm3:callmanager"), SIM_READY);
}
END_TEST

START_TEST(services_are_deployed_and_undeployed)
{
	deploy("ccm3", "UnDeploy", "Cisco CTIManager");
	LIVE_IS("//item/ReasonCode", "-1068");
	ck_assert_int_eq(state_of("ccm3:ctimanager"), SIM_DOWN);
	deploy("ccm3", "Deploy", "Cisco CTIManager");
	LIVE_IS("//item/ServiceStatus", "Started");
	deploy("", "Deploy", "Cisco Tftp");
	LIVE_FAULT("Rehome does not run the service Cisco Tftp");
}
END_TEST

START_TEST(management_stops_on_other_nodes_only)
{
	control("", "Stop", CALLMANAGER "</item><item>" MANAGEMENT);
	LIVE_FAULT("cannot stop itself");
	ck_assert_int_eq(state_of("ccm1:callmanager"), SIM_READY);
	deploy("ccm1", "UnDeploy", MANAGEMENT);
	LIVE_FAULT("rehome deactivate ccm1 management");
	control("ccm2", "Stop", MANAGEMENT);
	ck_assert_int_eq(state_of("ccm2:management"), SIM_DOWN);
	collect("ccm2", CALLMANAGER);
	LIVE_IS(CSTATUS(PHONES("ccm2")), "1");
}
END_TEST

START_TEST(the_extended_interface_lists_and_controls_services)
{
	live_soap(LIVE_CONTROL_EX, "getStaticServiceListExtended", " ");
	LIVE_IS("concat(//PrimaryNode, //SecondaryNode)", "truefalse");
	LIVE_IS("//item[ServiceName='" CALLMANAGER "']/ProductID", "CallManager");
	live->node = 2;
	live_soap(LIVE_CONTROL_EX, "getStaticServiceListExtended", " ");
	LIVE_IS("concat(//PrimaryNode, //SecondaryNode)", "falsetrue");
	control_ex("Stop", CALLMANAGER);
	LIVE_IS(SERVICE(CALLMANAGER) "/ReasonCode", "-1069");
	ck_assert_int_ne(state_of("ccm2:callmanager"), SIM_READY);
	live_soap(LIVE_CONTROL_EX, "soapDoControlServicesEx", " ");
	LIVE_FAULT("ControlType is ''");
	live_soap(LIVE_CONTROL_EX, "soapDoServiceDeploymentNoDbUpdate", " ");
	LIVE_FAULT("use soapDoServiceDeployment");
	live_soap(LIVE_CONTROL_EX, "getFileDirectoryList", "<DirectoryPath>/etc</DirectoryPath>");
	ck_assert_uint_eq(live->reply.status, 500);
}
END_TEST

/* Centreon's plugin needs the unqualified names, and an attribute on each value. */
START_TEST(the_older_path_responds_with_soap_encoding)
{
	managed_soap(live, LIVE_CONTROL_PORT,
		     "<soapGetServiceStatus><ServiceStatus/></soapGetServiceStatus>");
	ck_assert(strstr(live->reply.body, "<soapGetServiceStatusResponse "));
	ck_assert(strstr(live->reply.body, "<ServiceName xsi:type=\"xsd:string\">" CALLMANAGER));
	LIVE_IS("//ServiceInformationResponse" SERVICE(CALLMANAGER) "/ServiceStatus", "Started");
	control_at_older_path("Stop");
	managed_soap(live, LIVE_CONTROL_PORT,
		     "<a:soapGetServiceStatus xmlns:a='http://schemas.cisco.com/ast/soap'>"
		     "<ServiceStatus><item>" CALLMANAGER
		     "</item><item>a&amp;b</item></ServiceStatus>"
		     "</a:soapGetServiceStatus>");
	ck_assert(strstr(live->reply.body, "<ns1:soapGetServiceStatusResponse "));
	ck_assert(strstr(live->reply.body, "ServiceInformation[2]"));
	LIVE_IS("concat(" SERVICE(CALLMANAGER) "/ReasonCode, " SERVICE("a&b") "/ReasonCode)",
		"-1069-1010");
}
END_TEST

START_TEST(changes_need_the_control_right)
{
	log_in_as_reader();
	get_status("");
	ck_assert_uint_eq(live->reply.status, 200);
	control("", "Stop", CALLMANAGER);
	ck_assert_uint_eq(live->reply.status, 403);
	deploy("", "UnDeploy", CALLMANAGER);
	ck_assert_uint_eq(live->reply.status, 403);
	control_ex("Stop", CALLMANAGER);
	ck_assert_uint_eq(live->reply.status, 403);
	control_at_older_path("Stop");
	ck_assert_uint_eq(live->reply.status, 403);
	ck_assert_int_eq(state_of("ccm1:callmanager"), SIM_READY);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		LIVE_CASE(counters_follow_calls),
		LIVE_CASE(a_line_is_found_by_partition_and_either_spelling_of_its_number),
		LIVE_CASE(every_listed_counter_has_a_value_and_a_description),
		LIVE_CASE(what_cannot_be_collected_is_a_fault),
		LIVE_CASE(a_session_sees_a_failover),
		LIVE_CASE(bad_counters_are_listed_and_the_others_are_added),
		SUITE_CASE_WITH(sessions_are_limited_and_private_and_expire, NULL, live_tear_down),
		SUITE_CASE_WITH(perfmon_accepts_fifty_requests_a_minute, NULL, live_tear_down),
		LIVE_CASE(the_status_lists_only_what_was_asked_for),
		LIVE_CASE(services_are_stopped_started_and_restarted),
		LIVE_CASE(services_are_deployed_and_undeployed),
		LIVE_CASE(management_stops_on_other_nodes_only),
		LIVE_CASE(the_extended_interface_lists_and_controls_services),
		LIVE_CASE(the_older_path_responds_with_soap_encoding),
		LIVE_CASE(changes_need_the_control_right),
	};

	return suite_main(argc, argv, "cluster/test_perfmon", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
