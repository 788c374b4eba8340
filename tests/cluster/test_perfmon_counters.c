/* The counters of trunks, hunt lists, gateways and kinds of phones, and gateways in RisPort. */
#include "tests/lib/live.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CM  "Cisco CallManager"
#define PRI "S0/SU0/DS1-0@hq.example.com"

/* The trunk `out` runs on ccm1 and leads to ccm3, where its calls arrive on `in`. */
static const char topology[] =
	"return { nodes = { 'ccm1', 'ccm2', 'ccm3' }, pools = { p = 'g', q = 'h' },\n"
	"groups = { g = { 'ccm1', 'ccm2' }, h = { 'ccm3' } },\n"
	"sites = { far = { nodes = { 'ccm3' }, pools = { 'q' } } },\n"
	"phones = { { 'SEP1', count = 3, dn = '1001', pool = 'p' },\n"
	" { 'SEP4', dn = '1004', pool = 'p', encrypted = true },\n"
	" { 'CSF1', dn = '1005', pool = 'p', model = 'CSF' } },\n"
	"voice_mail_ports = { { 'VM-VI1', dn = '7001', pool = 'p' } },\n"
	"line_groups = { { 'desk', members = { '1002' }, algorithm = 'top_down' } },\n"
	"hunt_lists = { { 'sales', line_groups = { 'desk' }, group = 'g' } },\n"
	"hunt_pilots = { { '7000', hunt_list = 'sales' } },\n"
	"sip_trunks = { { 'out', destinations = { '127.c.0.3' }, pool = 'p' },\n"
	" { 'in', destinations = { '127.c.0.1' }, pool = 'q' } },\n"
	"gateways = { { '" PRI "', protocol = 'MGCP', pool = 'p' },\n"
	" { 'AALN/S0/SU1/0@hq.example.com', protocol = 'MGCP', pool = 'p' },\n"
	" { 'BRI/S0/SU0/0@far.example.com', protocol = 'MGCP', pool = 'q', group = 'g' },\n"
	" { '192.0.2.1', protocol = 'H.323', pool = 'p' } },\n"
	"route_patterns = { { '9.XXXX', discard = 'PreDot', trunk = 'out' } } }";

static void set_up(void)
{
	live_start(topology);
	managed_wait(live, 5000);
}

/* The values of those counters, separated like their names by blanks. */
static const char *values(const char *node, const char *object, const char *instance,
			  const char *names)
{
	static char text[100];
	char name[64], xpath[300];
	int n = 0;

	live_soap(LIVE_PERFMON, "perfmonCollectCounterData", "<Host>%s</Host><Object>%s</Object>",
		  node, object);
	for (int used; sscanf(names, "%63s%n", name, &used) == 1; names += used) {
		snprintf(xpath, sizeof(xpath), "//*[Name='\\\\%s\\%s%s\\%s']/Value", node, object,
			 instance, name);
		n += snprintf(text + n, sizeof(text) - (size_t)n, "%s%.20s", n ? " " : "",
			      managed_xpath(live, xpath));
	}
	return text;
}

static void call(const char *phone, const char *number)
{
	char args[40];

	snprintf(args, sizeof(args), "{\"number\":\"%s\"}", number);
	live_do("phone", phone, "call", args);
}

static void press(const char *phone, const char *key)
{
	live_do("phone", phone, key, "{}");
}

static void trunks_are(const char *expected)
{
	static const char names[] = "CallsAttempted CallsInProgress CallsActive CallsCompleted";

	ck_assert_str_eq(values("ccm1", "Cisco SIP", "(out)", names), expected);
	ck_assert_str_eq(values("ccm3", "Cisco SIP", "(in)", names), expected);
	ck_assert_str_eq(values("ccm2", "Cisco SIP", "(out)", names), "0 0 0 0");
}

START_TEST(each_trunk_counts_its_calls)
{
	trunks_are("0 0 0 0");
	call("SEP1", "91002");
	trunks_are("1 1 0 0");
	press("SEP2", "answer");
	press("SEP2", "hold");
	press("SEP2", "resume");
	trunks_are("1 1 1 0");
	press("SEP1", "hangup");
	trunks_are("1 0 0 1");
	call("SEP1", "91002");
	press("SEP1", "hangup");
	trunks_are("2 0 0 1");
}
END_TEST

#define HUNTED "CallsInProgress CallsAbandoned CallsBusyAttempts CallsRingNoAnswer"
#define HUNTED_IS(expected)                                                                        \
	ck_assert_str_eq(values("ccm1", "Cisco Hunt Lists", "(sales)", HUNTED), expected)

START_TEST(a_hunt_list_counts_how_its_calls_end)
{
	call("SEP1", "7000");
	HUNTED_IS("1 0 0 0");
	press("SEP1", "hangup");
	HUNTED_IS("0 1 0 0");
	call("SEP1", "7000");
	managed_wait(live, 15000);
	HUNTED_IS("0 1 0 1");
	call("SEP3", "7000");
	press("SEP2", "answer");
	HUNTED_IS("0 1 0 1");
	managed_admin(live, "change line SEP2 1 --busytrigger 1");
	managed_wait(live, 2000);
	call("SEP4", "7000");
	HUNTED_IS("0 1 1 1");
}
END_TEST

#define MEMBERS_ARE(node, expected)                                                                \
	ck_assert_str_eq(                                                                          \
		values(node, "Cisco Hunt Lists", "(sales)", "CallsActive MembersAvailable"),       \
		expected)

START_TEST(a_hunt_list_counts_answered_calls_and_available_members)
{
	MEMBERS_ARE("ccm1", "0 1");
	call("SEP1", "7000");
	MEMBERS_ARE("ccm1", "0 1");
	press("SEP2", "answer");
	MEMBERS_ARE("ccm1", "1 1");
	call("SEP3", "1002"); /* the line reaches its busy trigger */
	MEMBERS_ARE("ccm1", "1 0");
	press("SEP3", "hangup");
	press("SEP2", "hold");
	MEMBERS_ARE("ccm1", "1 1");
	press("SEP1", "hangup");
	MEMBERS_ARE("ccm1", "0 1");
	managed_do(live, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(live, 10000);
	MEMBERS_ARE("ccm2", "0 1");
	press("SEP2", "unplug");
	managed_wait(live, 200000);
	MEMBERS_ARE("ccm2", "0 0");
}
END_TEST

START_TEST(softphones_and_voice_mail_ports_are_not_hardware_phones)
{
	const char *names = "RegisteredHardwarePhones RegisteredOtherStationDevices";

	ck_assert_str_eq(values("ccm1", CM, "", names), "4 2");
	managed_do(live, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(live, 10000);
	ck_assert_str_eq(values("ccm2", CM, "", names), "4 2");
	managed_do(live, "start", "target", "ccm1:callmanager", NULL);
	managed_wait(live, 200000);
	ck_assert_str_eq(values("ccm2", CM, "", names), "0 0");
}
END_TEST

/* A gateway leaves a failed node within the MGCP KeepAlive Timeout. */
#define MGCP_FAILOVER_MS 31000

#define REGISTERED                                                                                 \
	"EncryptedRegisteredPhones RegisteredCSFJabberNonMRA RegisteredTCTJabberNonMRA "           \
	"HuntListsInService RegisteredMGCPGateway PRISpansInService BRISpansInService "            \
	"FXOPortsInService"

START_TEST(registrations_follow_a_failover)
{
	ck_assert_str_eq(values("ccm1", CM, "", REGISTERED), "1 1 0 1 2 1 1 1");
	ck_assert_str_eq(values("ccm2", CM, "", REGISTERED), "0 0 0 0 0 0 0 0");
	ck_assert_str_eq(values("ccm1", "Cisco SIP Station", "", "NewRegAccepted NewRegRejected"),
			 "1 0");
	managed_do(live, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(live, MGCP_FAILOVER_MS);
	ck_assert_str_eq(values("ccm2", CM, "", REGISTERED), "1 1 0 1 2 1 1 1");
	ck_assert_str_eq(values("ccm2", "Cisco Hunt Lists", "(sales)", "HuntListInService"), "1");
	ck_assert_str_eq(values("ccm2", "Cisco MGCP Gateways", "(hq.example.com)",
				"PRISpansInService BRISpansInService FXOPortsInService"),
			 "1 0 1");
	managed_do(live, "start", "target", "ccm1:callmanager", NULL);
	managed_wait(live, 200000);
	ck_assert_str_eq(values("ccm2", CM, "", REGISTERED), "0 0 0 0 0 0 0 0");
	ck_assert_str_eq(values("ccm2", "Cisco Hunt Lists", "(sales)", "HuntListInService"), "0");
	managed_do(live, "fail-wan", "site", "far", NULL);
	managed_wait(live, 2 * MGCP_FAILOVER_MS);
	ck_assert_str_eq(values("ccm1", CM, "", REGISTERED), "1 1 0 1 1 1 0 1");
}
END_TEST

#define PRI_DEVICE "Cisco MGCP PRI Device"
#define CAS_DEVICE "Cisco MGCP T1CAS Device"
#define SPANS	   "PRISpansInService PRIChannelsActive T1SpansInService T1ChannelsActive"
#define SPAN_CALLS "CallsActive CallsCompleted OutboundBusyAttempts"

static void set_up_spans(void)
{
	live_start("return { nodes = { 'ccm1', 'ccm2' }, pools = { p = 'g' },\n"
		   "groups = { g = { 'ccm1', 'ccm2' } }, phones = { { 'SEP1', count = 3, dn = "
		   "'1001' } },\n"
		   "gateways = { { 'S0/DS1-0@r', protocol = 'MGCP', pool = 'p', channels = 1, "
		   "answer = true },\n"
		   " { 'S0/DS1-1@r', protocol = 'MGCP', pool = 'p', circuit = 'cas', answer = true "
		   "} },\n"
		   "route_patterns = { { '8X', gateway = 'S0/DS1-0@r' }, { '9X', gateway = "
		   "'S0/DS1-1@r' } } }");
	managed_wait(live, 5000);
}

/* The channels' statuses in the last response, one digit each. */
static const char *channels(void)
{
	static char text[40];
	char xpath[80];

	for (int i = 1; i <= 32; i++) {
		snprintf(xpath, sizeof(xpath), "//*[contains(Name, 'Channel %d Status')]/Value", i);
		text[i - 1] = *managed_xpath(live, xpath);
	}
	return text;
}

START_TEST(pri_and_cas_spans_are_counted_separately_through_a_failover)
{
	call("SEP1", "81");
	call("SEP2", "81");
	ck_assert_str_eq(values("ccm1", CM, "", SPANS), "1 1 1 0");
	ck_assert_str_eq(
		values("ccm1", PRI_DEVICE, "(r::S0_DS1-0)", SPAN_CALLS " DatalinkInService"),
		"1 1 1 1");
	ck_assert_str_eq(channels(), "3111111111111111111111140000000");
	call("SEP3", "91");
	ck_assert_str_eq(values("ccm1", CAS_DEVICE, "(r::S0_DS1-1)", SPAN_CALLS), "1 1 0");
	ck_assert_str_eq(channels(), "322222222222222222222222");
	ck_assert_str_eq(values("ccm2", PRI_DEVICE, "(r::S0_DS1-0)", "DatalinkInService"), "");
	managed_do(live, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(live, MGCP_FAILOVER_MS);
	ck_assert_str_eq(values("ccm2", "Cisco MGCP Gateways", "(r)", SPANS), "1 1 1 1");
	ck_assert_str_eq(
		values("ccm2", PRI_DEVICE, "(r::S0_DS1-0)", SPAN_CALLS " DatalinkInService"),
		"1 0 0 1");
	managed_admin(live, "change gateway S0/DS1-1@r --circuit isdn --channels 30");
	managed_wait(live, 5000);
	ck_assert_str_eq(values("ccm2", CM, "", SPANS), "2 2 0 0");
	managed_admin(live, "change gateway S0/DS1-0@r --circuit cas");
	managed_wait(live, 5000);
	values("ccm2", PRI_DEVICE, "", "");
	ck_assert_str_eq(channels(), "3222222222222224222222222222222");
}
END_TEST

static long heartbeat(void)
{
	return strtol(values("ccm1", CM, "", "CallManagerHeartBeat"), NULL, 10);
}

START_TEST(the_heartbeat_stops_during_a_freeze_and_in_code_yellow)
{
	long before;

	before = heartbeat();
	managed_wait(live, 300000);
	ck_assert_int_eq(heartbeat() - before, 300);
	managed_do(live, "kill", "target", "ccm2", NULL); /* no link keepalive reveals the stall */
	managed_do(live, "kill", "target", "phones", NULL);
	managed_do(live, "kill", "target", "ccm1:ctimanager", NULL);
	managed_wait(live, 30000);
	before = heartbeat();
	managed_do(live, "freeze", "target", "ccm1:callmanager", NULL);
	managed_wait(live, 11000);
	managed_do(live, "thaw", "target", "ccm1:callmanager", NULL);
	ck_assert_int_eq(heartbeat(), before);
	managed_do(live, "overload", "node", "ccm1", NULL);
	before = heartbeat();
	managed_wait(live, 11000);
	ck_assert_int_eq(heartbeat(), before);
	managed_do(live, "relieve", "node", "ccm1", NULL);
	managed_wait(live, 5000);
	ck_assert_int_ge(heartbeat() - before, 5);
}
END_TEST

START_TEST(a_conference_uses_a_resource_for_each_party)
{
	call("SEP1", "1002");
	press("SEP2", "answer");
	live_do("phone", "SEP1", "conference", "{\"number\":\"1003\"}");
	press("SEP3", "answer");
	press("SEP1", "conference");
	ck_assert_str_eq(values("ccm1", CM, "", "SWConferenceActive SWConferenceResourceActive"),
			 "1 3");
	ck_assert_str_eq(
		values("ccm1", CM, "", "SWConferenceResourceTotal SWConferenceResourceAvailable"),
		"128 125");
	ck_assert_str_eq(values("ccm1", CM, "", "MTPResourceTotal MTPResourceAvailable"),
			 "512 512");
	press("SEP3", "hangup");
	press("SEP2", "hangup");
	ck_assert_str_eq(values("ccm1", CM, "", "SWConferenceActive SWConferenceResourceActive"),
			 "0 0");
	managed_do(live, "kill", "target", "phones", NULL);
	managed_wait(live, 1000);
	ck_assert_str_eq(
		values("ccm1", CM, "", "SWConferenceResourceTotal SWConferenceResourceAvailable"),
		"0 0");
}
END_TEST

START_TEST(a_conference_on_hardware_has_its_own_counters)
{
	static const char counters[] = "HWConferenceActive HWConferenceCompleted "
				       "HWConferenceResourceActive SWConferenceActive "
				       "SWConferenceCompleted SWConferenceResourceActive";

	managed_admin(live, "add mediaresource CFB bridge --pool p");
	managed_wait(live, 5000);
	call("SEP1", "1002");
	press("SEP2", "answer");
	live_do("phone", "SEP1", "conference", "{\"number\":\"1003\"}");
	press("SEP3", "answer");
	press("SEP1", "conference");
	ck_assert_str_eq(values("ccm1", CM, "", counters), "1 0 3 0 0 0");
	press("SEP3", "hangup");
	press("SEP2", "hangup");
	ck_assert_str_eq(values("ccm1", CM, "", counters), "0 1 0 0 0 0");
}
END_TEST

START_TEST(a_counter_of_an_absent_feature_is_zero_and_says_so)
{
	ck_assert_str_eq(values("ccm1", "Cisco Recording", "", "PhoneSessionsActive"), "0");
	live_soap(LIVE_PERFMON, "perfmonQueryCounterDescription",
		  "<Counter>\\\\ccm1\\" CM "\\AnnunciatorResourceTotal</Counter>");
	LIVE_IS("starts-with(//perfmonQueryCounterDescriptionReturn, 'Always 0')", "true");
}
END_TEST

/* A backup also lists the devices that came to it while the cluster was starting. */
#define IN_SERVICE	   "count(//CmDevices/item[Status='Registered'])"
#define STATUS(node, name) "//CmNodes/item[Name='" node "']//item[Name='" name "']/Status"

static void select_class(const char *operation, const char *class)
{
	live_soap(LIVE_RISPORT, operation,
		  "<CmSelectionCriteria><DeviceClass>%s</DeviceClass></CmSelectionCriteria>",
		  class);
}

START_TEST(risport_lists_gateways_and_voice_mail_ports_by_class)
{
	values("ccm1", CM, "", "HuntListsInService");
	select_class("selectCmDevice", "Any");
	LIVE_IS("count(//item[Name='sales'])", "0");
	select_class("selectCmDevice", "VoiceMail");
	LIVE_IS("concat(" IN_SERVICE ", " STATUS("ccm1", "VM-VI1") ", //Model)", "1Registered80");
	select_class("selectCmDevice", "H323");
	LIVE_IS("concat(//TotalDevicesFound, " STATUS("ccm2", "192.0.2.1") ", //Model)",
		"2Unknown62");
	select_class("selectCmDevice", "Gateway");
	LIVE_IS("concat(" IN_SERVICE ", " STATUS("ccm1", PRI) ", //Protocol)",
		"3RegisteredUnknown");
	managed_do(live, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(live, MGCP_FAILOVER_MS);
	select_class("selectCmDevice", "Gateway");
	LIVE_IS("concat(" STATUS("ccm1", PRI) ", " STATUS("ccm2", PRI) ")",
		"UnRegisteredRegistered");
	managed_admin(live, "remove gateway AALN/S0/SU1/0@hq.example.com");
	managed_wait(live, 2000);
	select_class("selectCmDeviceExt", "Gateway");
	LIVE_IS("concat(//TotalDevicesFound, count(//item[Status='Registered']))", "32");
}
END_TEST

START_TEST(media_resources_are_counted_where_they_register)
{
	managed_admin(live, "add mediaresource CFB bridge --pool p --node ccm2 --capacity 9");
	managed_admin(live, "add mediaresource MOH music --pool p --node ccm2 --capacity 5");
	managed_wait(live, 5000);
	call("SEP1", "1002");
	press("SEP2", "answer");
	press("SEP1", "hold");
	ck_assert_str_eq(values("ccm1", CM, "",
				"SWConferenceResourceTotal MOHTotalUnicastResources"
				" MOHUnicastResourceActive MOHUnicastResourceAvailable"),
			 "9 5 1 4");
	managed_do(live, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(live, 5000);
	select_class("selectCmDevice", "MediaResources");
	LIVE_IS("concat(//TotalDevicesFound, " STATUS("ccm1", "CFB") ", " STATUS("ccm2", "CFB") ")",
		"4UnRegisteredRegistered");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, live_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(each_trunk_counts_its_calls),
		CASE(a_hunt_list_counts_how_its_calls_end),
		CASE(a_hunt_list_counts_answered_calls_and_available_members),
		CASE(softphones_and_voice_mail_ports_are_not_hardware_phones),
		CASE(registrations_follow_a_failover),
		SUITE_CASE_WITH(pri_and_cas_spans_are_counted_separately_through_a_failover,
				set_up_spans, live_tear_down),
		SUITE_CASE_WITH(the_heartbeat_stops_during_a_freeze_and_in_code_yellow,
				set_up_spans, live_tear_down),
		CASE(a_conference_uses_a_resource_for_each_party),
		CASE(a_conference_on_hardware_has_its_own_counters),
		CASE(a_counter_of_an_absent_feature_is_zero_and_says_so),
		CASE(media_resources_are_counted_where_they_register),
		CASE(risport_lists_gateways_and_voice_mail_ports_by_class),
	};

	return suite_main(argc, argv, "cluster/test_perfmon_counters", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
