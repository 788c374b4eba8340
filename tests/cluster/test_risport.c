/* RisPort70 against a simulated cluster. */
#include "tests/lib/live.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/prng.h"

#define AT(node)	 "//CmNodes/item[Name='" node "']"
#define PHONE_AT(node)	 AT(node) "/CmDevices/item[Name='" LIVE_PHONE "']"
#define DEVICES		 "//CmDevices/item"
#define ITEMS(item)	 "<SelectItems><item><Item>" item "</Item></item></SelectItems>"
#define BY(field, item)	 "<SelectBy>" field "</SelectBy>" ITEMS(item)
#define CTI_ITEMS	 "//CtiItems/item"
#define CLASS(cti_class) "<CtiMgrClass>" cti_class "</CtiMgrClass>"

static void select_all(const char *criteria)
{
	live_soap(LIVE_RISPORT, "selectCmDevice",
		  "<StateInfo/><CmSelectionCriteria>%s</CmSelectionCriteria>", criteria);
}

static void select_current(const char *criteria)
{
	live_soap(LIVE_RISPORT, "selectCmDeviceExt",
		  "<CmSelectionCriteria>%s</CmSelectionCriteria>", criteria);
}

static void select_cti(const char *criteria)
{
	live_soap(LIVE_RISPORT, "selectCtiItem", "<CtiSelectionCriteria>%s</CtiSelectionCriteria>",
		  criteria);
}

static void strike(const char *verb, const char *target, int64_t wait_ms)
{
	managed_do(live, verb, "target", target, NULL);
	managed_wait(live, wait_ms);
}

static void start_application(void)
{
	managed_do(live, "start-app", "name", "ivr", "ctimanagers", "ccm1,ccm2", NULL);
	managed_wait(live, 1000);
	live_do("app", "ivr", "open", "{\"device\":\"CTIP_6001\"}");
	live_do("app", "ivr", "open", "{\"device\":\"CTIRP_5000\"}");
}

START_TEST(a_registered_phone_is_described)
{
	managed_admin(live, "change phone " LIVE_PHONE " --description 'R&D <lab>'");
	select_all(ITEMS(LIVE_PHONE));
	ck_assert_ptr_nonnull(
		strstr(live->reply.body, "<soapenv:Body><ns1:selectCmDeviceResponse"));
	LIVE_IS("//TotalDevicesFound", "1");
	LIVE_IS(AT("ccm1") "/ReturnCode", "Ok");
	LIVE_IS(AT("ccm2") "/ReturnCode", "NotFound");
	LIVE_IS(PHONE_AT("ccm1") "/Status", "Registered");
	LIVE_IS(DEVICES "/DirNumber", "1001-Registered");
	LIVE_IS(DEVICES "/LinesStatus/item/DirectoryNumber", "1001");
	LIVE_IS(DEVICES "/Description", "R&D <lab>");
	LIVE_IS("concat(//DeviceClass, //Model, //Protocol, //RegistrationAttempts)",
		"Phone7SCCP1");
	LIVE_IS("//IsCtiControllable", "true");
	LIVE_IS("//IP", "127.1.2.1");
	LIVE_IS("//TimeStamp", "36000");
}
END_TEST

START_TEST(criteria_select_devices)
{
	static const struct {
		const char *criteria, *count;
	} cases[] = {
		{ "", "10" },
		{ ITEMS(""), "10" },
		{ ITEMS("*"), "10" },
		{ ITEMS("sep*"), "8" },
		{ ITEMS("*00*1"), "2" },
		{ ITEMS("SEP"), "0" },
		{ ITEMS("sep000000000001, SEP000000000002," LIVE_PHONE), "2" },
		{ ITEMS("CTIP_6002"), "0" },
		{ BY("DirNumber", "100*"), "8" },
		{ BY("DirNumber", "5000"), "1" },
		{ BY("DirNumber", "9"), "0" },
		{ BY("Description", "a, *"), "1" },
		{ BY("IPV4Address", "127.1.2.3"), "1" },
		{ BY("IPV4Address", "127.*"), "10" },
		{ BY("IPV6Address", "::1"), "0" },
		{ "<DeviceClass>Cti</DeviceClass>", "2" },
		{ "<DeviceClass>phone</DeviceClass><Model>255</Model>", "8" },
		{ "<DeviceClass>SIPTrunk</DeviceClass>", "0" },
		{ "<Model>73</Model>", "1" },
		{ "<Protocol>SIP</Protocol>", "0" },
		{ "<Status>Registered</Status><NodeName xsi:nil='true'/>", "10" },
		{ "<Status>UnRegistered</Status>", "0" },
		{ "<NodeName>CCM1</NodeName>", "10" },
		{ "<NodeName>127.1.0.2</NodeName>", "0" },
		{ "<DownloadStatus>Upgrading</DownloadStatus>", "0" },
		{ "<MaxReturnedDevices>3</MaxReturnedDevices>", "3" },
	};

	managed_admin(live, "change phone " LIVE_PHONE " --description 'A, b'");
	start_application();
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		select_all(cases[i].criteria);
		ck_assert_msg(
			live->reply.status == 200 &&
				!strcmp(managed_xpath(live, "count(" DEVICES ")"), cases[i].count),
			"%s: %.3000s", cases[i].criteria, live->reply.body);
	}
	LIVE_IS("contains(//StateInfo, 'TotalItemsFound=\"10\" TotalItemsReturned=\"3\"')", "true");
}
END_TEST

START_TEST(bad_criteria_are_explained)
{
	char many[2000] = "<SelectItems><item><Item>";

	select_all("<NodeName>ccm9</NodeName>");
	LIVE_IS(AT("ccm9") "/ReturnCode", "InvalidNodeName");
	select_all("<Status>Up</Status>");
	LIVE_FAULT("Status is 'Up', but must be one of Any, Registered");
	select_all("<Model>7960G</Model>");
	LIVE_FAULT("Model is '7960G', but must be a whole number");
	for (int i = 0; i <= 101; i++)
		snprintf(many + strlen(many), sizeof(many) - strlen(many),
			 i < 101 ? "%d*," : "</Item></item></SelectItems>", i);
	select_all(many);
	LIVE_FAULT("more than 100 items contain a wildcard");
	live_soap(LIVE_RISPORT, "getServerInfo", " ");
	LIVE_FAULT("RisPort70 has no operation 'getServerInfo'");
	managed_post(live, LIVE_RISPORT "/?wsdl", "<a");
	LIVE_IS("//faultcode", "soapenv:Client");
}
END_TEST

START_TEST(a_list_of_names_may_exceed_a_control_request)
{
	char *items;
	size_t size;
	FILE *f = open_memstream(&items, &size);

	fputs("<SelectItems><item><Item>*8</Item></item>", f);
	for (int i = 0; i < 4000; i++)
		fprintf(f, "<item><Item>%s%012d</Item></item>", i < 9 ? "SEP" : "CSF", i);
	fputs("</SelectItems>", f);
	fclose(f);
	select_current(items);
	LIVE_IS("count(" DEVICES ")", "8");
	LIVE_IS("contains(//StateInfo, 'TotalItemsFound=\"8\"')", "true");
	free(items);
}
END_TEST

START_TEST(a_failover_shows_under_both_nodes_and_once_in_ext)
{
	strike(_i ? "term" : "kill", "ccm1:callmanager", 5000);
	select_all(ITEMS(LIVE_PHONE));
	LIVE_IS("concat(" PHONE_AT("ccm1") "/DirNumber, ' ', " PHONE_AT("ccm1") "/StatusReason)",
		"1001-UnRegistered 1");
	LIVE_IS(PHONE_AT("ccm2") "/Status", "Registered");
	select_current(ITEMS(LIVE_PHONE));
	LIVE_IS("count(" DEVICES ")", "1");
	LIVE_IS(PHONE_AT("ccm2") "/Status", "Registered");
	select_current("<Status>UnRegistered</Status>");
	LIVE_IS("count(" DEVICES ")", "0");

	strike("start", "ccm1:callmanager", 300000);
	select_all(ITEMS(LIVE_PHONE));
	LIVE_IS("concat(" PHONE_AT("ccm1") "/Status, " PHONE_AT("ccm1") "/RegistrationAttempts)",
		"Registered2");
	LIVE_IS(PHONE_AT("ccm2") "/Status", "UnRegistered");
	LIVE_IS(PHONE_AT("ccm2") "/StatusReason", "28");
}
END_TEST

START_TEST(a_frozen_callmanager_keeps_its_last_records)
{
	int64_t before;

	strike("freeze", "ccm1:callmanager", 120000);
	before = sim_host_now(live->host);
	select_all(ITEMS(LIVE_PHONE));
	ck_assert_int_eq(sim_host_now(live->host), before);
	LIVE_IS("count(" DEVICES "[Status='Registered'])", "2");
	LIVE_IS(PHONE_AT("ccm2") "/TimeStamp > " PHONE_AT("ccm1") "/TimeStamp", "true");
	select_current(ITEMS(LIVE_PHONE));
	LIVE_IS(DEVICES "/../../Name", "ccm2");
	strike("kill", "phones", 5000);
	select_current(ITEMS(LIVE_PHONE));
	LIVE_IS("concat(" DEVICES "/../../Name, " DEVICES "/Status)", "ccm2UnRegistered");
}
END_TEST

START_TEST(ext_prefers_a_registration_to_a_later_timeout)
{
	managed_do(live, "cut", "a", "phones", "b", "ccm1", "one-way", "true", NULL);
	managed_wait(live, 200000);
	select_current(ITEMS(LIVE_PHONE));
	LIVE_IS("concat(" DEVICES "/../../Name, " DEVICES "/Status)", "ccm2Registered");
	strike("kill", "ccm2:callmanager", 1000);
	select_current(ITEMS(LIVE_PHONE));
	LIVE_IS("concat(" DEVICES "/../../Name, " DEVICES "/Status)", "ccm2UnRegistered");
}
END_TEST

START_TEST(an_unreachable_node_is_not_responding)
{
	live->node = 3;
	managed_do(live, "cut", "a", "ccm1", "b", "ccm3", NULL);
	select_all("");
	LIVE_IS(AT("ccm1") "/ReturnCode", "NodeNotResponding");
	LIVE_IS("count(" DEVICES ")", "0");
	live->node = 2;
	select_all("");
	LIVE_IS("count(" DEVICES ")", "8");
	strike("freeze", "ccm1", 0);
	select_all("");
	LIVE_IS(AT("ccm1") "/ReturnCode", "NodeNotResponding");
	strike("kill", "ccm1", 120000);
	select_cti("");
	LIVE_IS("//CtiNodes/item[Name='ccm1']/ReturnCode", "NodeNotResponding");
	/* The records are lost with the power. */
	strike("start", "ccm1:ctimanager", 1000);
	select_all("");
	LIVE_IS(AT("ccm1") "/ReturnCode", "NotFound");
}
END_TEST

START_TEST(unplugged_deleted_and_rejected_phones_keep_a_record)
{
	managed_admin(live, "remove line SEP000000000002 1");
	managed_admin(live, "remove phone SEP000000000002");
	managed_wait(live, 5000);
	select_current(ITEMS("SEP000000000002"));
	LIVE_IS("concat(//Status, //NumOfLines, //Model)", "UnRegistered07");
	strike("kill", "phones", 5000);
	select_current(ITEMS(LIVE_PHONE));
	LIVE_IS("concat(" DEVICES "/Status, //StatusReason)", "UnRegistered6");
	managed_admin(live, "change parameter callmanager 'Maximum Number of Registered Devices' "
			    "--value 5");
	strike("restart", "ccm1:callmanager", 1000);
	strike("kill", "ccm2:callmanager", 0);
	strike("start", "phones", 5000);
	select_current("<Status>Rejected</Status>");
	LIVE_IS("count(" DEVICES "[StatusReason=5][Model=7])", "2");
}
END_TEST

/* The previous response's StateInfo, as escaped text or as elements. */
static void select_again(bool escaped)
{
	char *state = strdup(managed_xpath(live, "//StateInfo"));

	live_soap(LIVE_RISPORT, "selectCmDevice",
		  "<StateInfo>%s%s%s</StateInfo><CmSelectionCriteria/>", escaped ? "<![CDATA[" : "",
		  state, escaped ? "]]>" : "");
	free(state);
}

START_TEST(state_info_yields_no_change_until_a_node_changes)
{
	char *first;

	select_all("");
	first = strdup(managed_xpath(live, "//StateInfo"));
	managed_wait(live, 100000);
	select_again(_i);
	LIVE_IS("count(//CmNodes/item[NoChange='true'])", "3");
	LIVE_IS("count(" DEVICES ")", "0");
	LIVE_IS("//StateInfo", first);
	managed_do(live, "reset", "device", LIVE_PHONE, NULL);
	managed_wait(live, 30000);
	select_again(_i);
	LIVE_IS("concat(" AT("ccm1") "/NoChange, " AT("ccm2") "/NoChange)", "falsetrue");
	LIVE_IS("count(" DEVICES ")", "8");
	free(first);
}
END_TEST

#define NODES                                                                                      \
	"concat(count(//CmNodes/item), ' ', //CmNodes/item/Name, ' ', //CmNodes/item/ReturnCode)"
#define TYPED "[@*[local-name()='type']]"

static void select_current_again(void)
{
	char *state = strdup(managed_xpath(live, "//StateInfo"));

	live_soap(LIVE_RISPORT, "selectCmDeviceExt",
		  "<StateInfo>%s</StateInfo>"
		  "<CmSelectionCriteria>" ITEMS(LIVE_PHONE) "</CmSelectionCriteria>",
		  state);
	free(state);
}

START_TEST(ext_omits_nodes_without_a_match_but_hides_no_change)
{
	live->node = 3;
	select_current(ITEMS("SEP0"));
	LIVE_IS("concat(count(//CmNodes" TYPED "), count(//CmNodes/item))", "10");
	select_current(ITEMS(LIVE_PHONE));
	LIVE_IS(NODES, "1 ccm1 Ok");
	select_current_again();
	LIVE_IS("concat(count(//CmNodes/item), //NoChange, count(//CmDevices" TYPED "))", "1true1");
	strike("kill", "ccm1:callmanager", 5000);
	select_current_again();
	LIVE_IS(NODES, "2 ccm1 NotFound");
	select_current_again();
	LIVE_IS(NODES, "1 ccm2 Ok");
	strike("kill", "ccm1", 0);
	select_current(ITEMS(LIVE_PHONE));
	LIVE_IS(NODES, "2 ccm1 NodeNotResponding");
	LIVE_IS("count(" AT("ccm1") "/CmDevices" TYPED ")", "1");
}
END_TEST

START_TEST(damaged_state_info_never_hides_a_change)
{
	struct prng prng;
	char *state;

	prng_key(&prng, 19, "", "state info");
	select_all("");
	state = strdup(managed_xpath(live, "//StateInfo"));
	strike("kill", "ccm1:callmanager", 5000);
	for (int i = 0; i < 60; i++) {
		char *damaged = strdup(state);

		damaged[prng_below(&prng, strlen(state))] = "<>\"&/ 07x"[prng_below(&prng, 10)];
		ck_assert_uint_eq(live_soap(LIVE_RISPORT, "selectCmDevice",
					    "<StateInfo><![CDATA[%s]]></StateInfo>", damaged),
				  200);
		LIVE_IS("//TotalDevicesFound", "16");
		free(damaged);
	}
	free(state);
}
END_TEST

START_TEST(cti_items_follow_the_application)
{
	start_application();
	select_cti(CLASS("Provider") "<SelectAppBy>UserId</SelectAppBy>"
				     "<AppItems><item><AppItem>iv*</AppItem></item></AppItems>");
	LIVE_IS("concat(count(" CTI_ITEMS "), //UserId, //AppStatus)", "1ivrOpen");
	LIVE_IS("starts-with(//AppId, concat('ivr-', //AppIpAddr))", "true");
	select_cti("<AppItems><item><AppItem>other*</AppItem></item></AppItems>");
	LIVE_IS("//TotalItemsFound", "0");
	select_cti(CLASS("Device") "<DevNames><item><DevName>CTIP*</DevName></item></DevNames>");
	LIVE_IS("concat(//TotalItemsFound, //DeviceName, //AppControlsMedia)", "1CTIP_6001true");
	select_cti(
		CLASS("Line") "<DirNumbers><item><DirNumber>5000</DirNumber></item></DirNumbers>");
	LIVE_IS("concat(//TotalItemsFound, //DeviceName, //LineStatus)", "1CTIRP_5000Open");

	live_do("app", "ivr", "lineclose", "{\"device\":\"CTIRP_5000\",\"dn\":\"5000\"}");
	select_cti(CLASS("Line") "<Status>Closed</Status>");
	LIVE_IS("concat(//TotalItemsFound, //DirNumber, //DeviceStatus)", "15000Open");
	live_do("app", "ivr", "close", "{\"device\":\"CTIP_6001\"}");
	select_cti(CLASS("Line") "<Status>Open</Status>");
	LIVE_IS("//TotalItemsFound", "0");
	live_do("app", "ivr", "open", "{\"device\":\"SEP000000000002\"}");
	select_cti(CLASS("Device") "<Status>OpenFailed</Status>");
	LIVE_IS("concat(//DeviceName, //DeviceStatusReason > 0)", "SEP000000000002true");

	strike("kill", "ccm1:ctimanager", 60000);
	select_cti(CLASS("Provider"));
	LIVE_IS("//CtiNodes/item[Name='ccm1']//AppStatus", "Closed");
	LIVE_IS("//CtiNodes/item[Name='ccm2']//AppStatus", "Open");
}
END_TEST

START_TEST(a_closed_provider_and_a_failed_login_are_listed)
{
	start_application();
	live_do("app", "ivr", "provider_close", "{}");
	select_cti("<Status>Closed</Status>" CLASS("Line"));
	LIVE_IS("//TotalItemsFound", "2");
	live_do("app", "ivr", "provider_open", "{\"password\":\"wrong\"}");
	select_cti("<Status>OpenFailed</Status><NodeName>ccm1</NodeName>");
	LIVE_IS("concat(//TotalItemsFound, //UserId, //AppStatusReason > 0)", "1ivrtrue");
}
END_TEST

START_TEST(the_rate_is_limited_and_the_fault_says_how_to_raise_it)
{
	char *line;

	live = managed_new("three-nodes");
	for (int i = 0; i < 15; i++) {
		select_all(ITEMS(LIVE_PHONE));
		ck_assert_uint_eq(live->reply.status, 200);
	}
	select_cti("");
	LIVE_IS("starts-with(//faultstring, 'AxisFault: Exceeded allowed rate for Reatime "
		"information')",
		"true");
	line = strdup(managed_xpath(
		live, "concat(substring-before(substring-after(//faultstring, 'rehome admin '), "
		      "'NUMBER'), 16)"));
	managed_admin(live, line);
	free(line);
	select_cti("");
	ck_assert_uint_eq(live->reply.status, 200);
	select_cti("");
	LIVE_FAULT("is 16 requests per minute");
	managed_wait(live, 61000);
	select_cti("");
	ck_assert_uint_eq(live->reply.status, 200);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		LIVE_CASE(a_registered_phone_is_described),
		LIVE_CASE(criteria_select_devices),
		LIVE_CASE(bad_criteria_are_explained),
		LIVE_CASE(a_list_of_names_may_exceed_a_control_request),
		LIVE_LOOP(a_failover_shows_under_both_nodes_and_once_in_ext, 2),
		LIVE_CASE(a_frozen_callmanager_keeps_its_last_records),
		LIVE_CASE(ext_prefers_a_registration_to_a_later_timeout),
		LIVE_CASE(an_unreachable_node_is_not_responding),
		LIVE_CASE(unplugged_deleted_and_rejected_phones_keep_a_record),
		LIVE_LOOP(state_info_yields_no_change_until_a_node_changes, 2),
		LIVE_CASE(ext_omits_nodes_without_a_match_but_hides_no_change),
		LIVE_CASE(damaged_state_info_never_hides_a_change),
		LIVE_CASE(cti_items_follow_the_application),
		LIVE_CASE(a_closed_provider_and_a_failed_login_are_listed),
		SUITE_CASE_WITH(the_rate_is_limited_and_the_fault_says_how_to_raise_it, NULL,
				live_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_risport", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
