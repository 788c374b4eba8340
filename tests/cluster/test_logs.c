/* The logs that tools for CUCM read: syslog lines, and call identifiers and digit analysis in
 * traces. */
#include <regex.h>
#include <stdlib.h>
#include <string.h>

#include "sdl/view/trace.h"
#include "sim/host/alarm_log.h"
#include "sim/host/host_private.h"
#include "sim/host/process_types.h"
#include "sim/host/service.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define N(a) (sizeof(a) / sizeof((a)[0]))

#define HUNTING	  "local c = cluster 'hunting'\n"
#define MEDIA	  "local c = cluster 'media'\n"
#define DIAL_PLAN "local c = cluster 'dial-plan'\n"
#define IVR(device)                                                                                \
	"local ivr = c:app('ivr', { ctimanagers = { 'ccm3' } })\n"                                 \
	"ivr:open '" device "'\nexpect(ivr, 'LineInService', within '3s')\n"
#define CALL(from, to) "c:phone('" from "'):call '" to "'\nadvance '20s'\n"
#define MATCH(calling, pss, digits)                                                                \
	"Digit analysis: match(pi=\"2\", fqcn=\"" calling "\", cn=\"" calling                      \
	"\",plv=\"5\", pss=\"" pss "\", TodFilteredPss=\"" pss "\", dd=\"" digits "\",dac=\"0\")"

static char *syslog_text, *sent; /* at the level All, and at that of the cluster */
static char *plain, *trace_text;

static void collect(void *arg, struct sim_run *run, struct sim_host *host,
		    const struct sim_run_dir *dir)
{
	const struct sdl_trace_options options = { .type = sim_type_of };
	struct sdl_trace *trace = sdl_trace_new(&options);
	char *log = sim_host_alarm_log(host);
	size_t size;
	FILE *out = open_memstream(&trace_text, &size);

	(void)arg;
	(void)run;
	(void)dir;
	sdl_trace_print(trace, host->logs[0].record, out);
	sdl_trace_destroy(&trace);
	fclose(out);
	syslog_text = sim_alarm_log_as(log, SIM_ALARM_SYSLOG, ALARM_LEVEL_ALL);
	sent = sim_alarm_log_as(log, SIM_ALARM_SYSLOG, sim_host_alarm_level(host));
	plain = sim_host_alarms(host);
	free(log);
}

static void forget(void)
{
	free(syslog_text);
	free(sent);
	free(plain);
	free(trace_text);
	syslog_text = sent = plain = trace_text = NULL;
}

static void run_file(const char *path)
{
	const struct sim_run_options o = { .seed = 1, .speed = 1, .quiet = true, .over = collect };
	struct sim_run *run = calloc(1, sizeof(*run));

	ck_assert_ptr_nonnull(run);
	forget();
	sim_scenario_run(run, path, &o);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	scenario_done(run);
}

static void run_text(const char *text)
{
	FILE *f;

	scenario_set_up();
	f = fopen(scenario_path, "w");
	ck_assert_ptr_nonnull(f);
	fputs(text, f);
	fclose(f);
	run_file(scenario_path);
	scenario_tear_down();
}

/* The number of lines that match an extended regular expression. */
static int count(const char *text, const char *pattern)
{
	char *copy = strdup(text);
	regex_t re;
	int n = 0;

	ck_assert_int_eq(regcomp(&re, pattern, REG_EXTENDED | REG_NOSUB), 0);
	for (char *rest = copy; rest && *rest;)
		n += regexec(&re, strsep(&rest, "\n"), 0, NULL, 0) == 0;
	regfree(&re);
	free(copy);
	return n;
}

static void has(const char *text, const char *pattern)
{
	ck_assert_msg(count(text, pattern) > 0, "no line matches %s", pattern);
}

/* ---- alarms --------------------------------------------------------------------------------- */

static const struct {
	const char *scenario, *syslog, *plain;
} alarms[] = {
	{ CLUSTER "c:reset 'SEP000000000002'\nadvance '5s'",
	  "^<190>.* %UC_CALLMANAGER-6-EndPointUnregistered: .*\\[DeviceType=7]\\[Reason=9]",
	  "^%UC_CALLMANAGER-4-DeviceUnregistered: .*\\[Reason=callManagerReset]" },
	{ CLUSTER IVR("CTIP_6001") "c:reset 'CTIP_6001'\nadvance '5s'",
	  "-6-EndPointUnregistered: .*\\[DeviceType=72]\\[Reason=9]", "Reason=callManagerReset" },
	{ CLUSTER IVR("CTIRP_5000") "c:kill 'app:ivr'\nadvance '5s'",
	  "^<188>.*-4-DeviceUnregistered: .*\\[DeviceType=73]\\[Reason=10]",
	  "Reason=deviceUnregistered" },
	{ CLUSTER "c:freeze 'phones'\nadvance '91s'",
	  "^<187>.* 10:01:.*-3-EndPointUnregistered: .*\\[Reason=13]", "Reason=keepAliveTimeout" },
	{ CLUSTER IVR("SEP000000000001"),
	  "ccm3: .*-6-CtiDeviceOpened: .*\\[DeviceId=[0-9]+]\\[DeviceType=7]",
	  "DeviceType=SCCP phone" },
	{ HUNTING "c:phone('1001'):call '7001'\nadvance '100s'",
	  "-4-HuntListExhausted: %\\[HuntListName=Sales]\\[AppID.*: NoAnswer$", "Reason=NoAnswer" },
	{ CLUSTER "c:restart 'ccm2:callmanager'\nadvance '30s'",
	  "^<185>[0-9]+: ccm1: .*-1-SDLLinkOOS", "^%UC_CALLMANAGER-1-SDLLinkOOS" },
	{ "local c = cluster 'hot-desks'\nc:phone('1001'):login 'alice'\nadvance '20s'",
	  "-6-EndPointUnregistered: .*\\[Reason=19]", "\\[Reason=callManagerRestart]" },
	{ CLUSTER "c:administer 'change phone SEP000000000003 --description Lobby'\n"
		  "c:reset 'SEP000000000003'\nadvance '61s'\nc:kill 'phones'\nadvance '5s'",
	  "\\[IPAddress=127.1.2.3].*\\[Description=Lobby]\\[Reason=6]\\[IPAddrAttributes=0]\\["
	  "LastSignalReceived=",
	  "\\[IPAddress=127.1.0.101].*\\[Description=Lobby]" },
	{ MEDIA "c:kill 'phones'\nadvance '5s'",
	  "-4-DeviceUnregistered: %\\[DeviceName=MTP_pub]\\[IPAddress=127.1.0.1]",
	  "DeviceName=XCODE]\\[IPAddress=127.1.0.101]" },
	{ "local c = cluster [[ return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } },\n"
	  "pools = { p = 'g' },\n"
	  "media_resources = { { 'MTP_pub', type = 'mtp', pool = 'p', capacity = 2 } },\n"
	  "phones = { { 'SEP000000001001', count = 2, dn = '1001' },\n"
	  "{ 'SEP000000001003', count = 2, dn = '1003', mtp_required = true } } } ]]\n"
	  "c:talk('1001', '1003')\nc:talk('1002', '1004')",
	  "-4-MtpNoMoreResourcesAvailable: %\\[MediaResourceListName=NULL_LIST]",
	  "-MediaResourceListExhausted: .*\\[FullResource=MTP_pub]" },
	{ "local c = cluster 'branch-office'\nc:fail_wan 'branch'\nadvance '5m'",
	  "-3-EndPointUnregistered: ", "-DeviceRegistered: .*\\[Router=SRST]" },
};

START_TEST(syslog_lines_have_the_header_severities_and_numbers_of_cucm)
{
	static const char layout[] =
		"^<1[89][0-9]>[0-9]+: (ccm[123]|hq[12]?): Jan 01 2025 "
		"10:[0-9]{2}:[0-9]{2}\\.[0-9]{3} UTC : "
		"%UC_[A-Z]+-[0-7]-[A-Za-z]+: %(\\[[A-Za-z]+=[^]]*])*\\[AppID=Cisco [A-Za-z ]+]"
		"\\[ClusterID=(StandAloneCluster)?]\\[NodeID=[a-z0-9]+]: .+$";

	run_text(alarms[_i].scenario);
	has(syslog_text, alarms[_i].syslog);
	has(plain, alarms[_i].plain);
	ck_assert_int_eq(count(syslog_text, layout),
			 count(plain, "^%UC_") -
				 count(plain, "\\[Router=|RemoteNodeID=([2-9][0-9]|101)]"));
	ck_assert_int_eq(count(syslog_text, layout), count(syslog_text, "."));
	ck_assert_int_eq(count(syslog_text, "srst|RemoteNodeID=[0-9]{2}"), 0);
	ck_assert_int_eq(
		count(syslog_text, "\\[(Reason|DeviceType|DeviceId|LineId)=-?[0-9]*[^]0-9-]"),
		count(syslog_text, "-ServiceFailed"));
	forget();
}
END_TEST

START_TEST(a_scenario_can_expect_the_failure_of_each_service_that_is_a_program)
{
	const struct sim_service *s;
	char text[400];

	for (size_t i = 0; (s = sim_service_at(i)); i++) {
		if (!s->program)
			continue;
		snprintf(text, sizeof(text),
			 "local c = cluster [[return { nodes = { { 'a', management = true, "
			 "webdialer = true } } }]]\nc:kill 'a:%s'\n"
			 "expect(c, 'ServiceFailed', { ServiceName = '%s' }, within '1s')",
			 s->program, s->name);
		run_text(text);
	}
}
END_TEST

START_TEST(a_crash_and_a_stop_raise_different_alarms_and_a_dead_node_raises_none)
{
	run_text(CLUSTER "c:kill 'ccm1:callmanager'\nc:term 'ccm1:ctimanager'\nc:kill 'ccm2'\n"
			 "expect(c, 'ServiceFailed', { ServiceName = 'Cisco CallManager', NodeID = "
			 "'ccm1' }, within '1s')\n"
			 "c:power_off 'ccm3'\nc:start 'ccm1:callmanager'\nadvance '5s'");
	has(syslog_text, "^<186>2: ccm1: .*%UC_SERVICEMANAGER-2-ServiceFailed: "
			 "%\\[ServiceName=Cisco CallManager]");
	has(syslog_text, "^<190>3: ccm1: .*-6-ServiceStopped: %\\[ServiceName=Cisco CTIManager]");
	has(syslog_text, "^<190>4: ccm1: .*-6-ServiceStarted: .*CallManager]\\[ProcessID=2]");
	ck_assert_int_eq(count(syslog_text, "-Service(Failed|Stopped)"), 2);
	ck_assert_int_eq(count(syslog_text, "-ServiceStarted"), 7);
	forget();
}
END_TEST

START_TEST(the_default_level_hides_what_cucm_does_not_send)
{
	run_text(CLUSTER "c:restart 'ccm1:callmanager'\nadvance '5m'");
	has(sent, "-1-SDLLinkOOS");
	has(sent, "-3-EndPointUnregistered");
	ck_assert_int_eq(count(sent, "%UC_[A-Z]+-[4-7]-"), 0);
	has(plain, "-5-SDLLinkISV");
	forget();
}
END_TEST

START_TEST(virtual_alarms_repeat_and_each_start_counts_from_zero)
{
	static const char scenario[] = CLUSTER "c:restart 'ccm2:callmanager'\nadvance '30s'";
	char *first;

	run_text(scenario);
	first = strdup(syslog_text);
	ck_assert_int_eq(count(first, "^<[0-9]+>0: ccm2: .*AppID=Cisco CallManager"), 2);
	ck_assert_int_eq(count(first, "^<[0-9]+>1: ccm1: .*AppID=Cisco CallManager"), 1);
	run_text(scenario);
	ck_assert(!strcmp(first, syslog_text));
	free(first);
	forget();
}
END_TEST

/* ---- traces --------------------------------------------------------------------------------- */

START_TEST(one_number_follows_a_call_over_nodes_and_into_ctimanager)
{
	static const char *const lines[] = {
		"StationOffHook .*StationD\\(1,100.*] CI=1 GCI=1@1 ",
		"DaReq .*] CI=1 GCI=1@1 digits=7001",
		"SdlSig-I .CcSetupReq .*Da\\(2,100.*] CI=1 GCI=1@1 ",
		"Created .*LineCdpc\\(2,100,13,1.*CI=524289 GCI=1@1 ",
		"CtiNewCallNotify .*CTIDeviceLineMgr\\(3,200.*] CI=524289 GCI=1@1 device=CTIP_7001",
		"CallRedirect .*CTIHandler\\(3,200.*] CI=524289 GCI=1@1 .*call_handle=2\\|524289 ",
		"NewCall .*CTIHandler\\(3,200.*] CI=2 GCI=1@1 call_handle=1\\|2 .*_handle=1\\|1 ",
		"Response .*CTIHandler\\(3,200.*] CI=2 GCI=1@1 seq=",
		"Stopped .*LineCdpc\\(1,100,13,1.*CI=1 GCI=1@1 ",
	};

	run_file("sim/scenarios/calls/redirect-over-nodes.lua");
	for (size_t i = 0; i < N(lines); i++)
		has(trace_text, lines[i]);
	forget();
}
END_TEST

static const char *const features[] = {
	"sim/scenarios/devices/sip-features.lua",
	"sim/scenarios/hunting/hunt-list-loses-its-node.lua",
	"sim/scenarios/failover-story.lua",
};

START_TEST(every_signal_of_a_leg_has_its_call_and_registrations_have_none)
{
	static const char of_a_leg[] =
		"SdlSig.*(LineCdpc\\(|\\|Sip(Invite|Ok|Ack|Bye) .*SIPStationD)";
	char with_call[200];

	run_file(features[_i]);
	snprintf(with_call, sizeof(with_call), "%s.* CI=[0-9]+ ", of_a_leg);
	ck_assert_int_gt(count(trace_text, of_a_leg), 20);
	ck_assert_int_eq(count(trace_text, with_call), count(trace_text, of_a_leg));
	ck_assert_int_eq(count(trace_text, "\\|[A-Z][A-Za-z]*(Register|KeepAlive|Heartbeat).* CI="),
			 0);
	forget();
}
END_TEST

/* The texts that the trace has, in order. */
static const struct {
	const char *scenario, *texts[8];
} analyses[] = {
	{ CLUSTER CALL("1002", "1003"),
	  { MATCH("1002", "", "1"), "potentialMatches=PotentialMatchesExist",
	    MATCH("1002", "", "100"), MATCH("1002", "", "1003"),
	    "|AppInfo  |Digit analysis: analysis results",
	    "|AppInfo  ||PretransformCallingPartyNumber=1002\n|CallingPartyNumber=1002\n"
	    "|DialingPartition=\n|DialingPattern=1003\n" } },
	{ CLUSTER CALL("1002", "19"),
	  { MATCH("1002", "", "19"), "Digit analysis: potentialMatches=NoPotentialMatchesExist" } },
	{ HUNTING CALL("1012", "1001"), { MATCH("1012", "", "1001"), "|DialingPattern=1001" } },
	{ HUNTING CALL("1001", "7003"), { MATCH("1001", "", "7003"), "|DialingPattern=7003" } },
	{ CLUSTER CALL("1002", "5000"),
	  { MATCH("1002", "", "5000"), "|DialingPattern=5000", MATCH("1002", "", "1007") } },
	{ CLUSTER "c:phone('1003'):forward '1004'\nadvance '1s'\n" CALL("1002", "1003"),
	  { MATCH("1002", "", "1003"), MATCH("1002", "", "1004"), "|DialingPattern=1004" } },
	{ CLUSTER IVR("CTIP_6001") "ivr:call('CTIP_6001', '1003')\nadvance '1s'",
	  { MATCH("6001", "", "1003"), "|DialingPattern=1003" } },
	{ CLUSTER IVR("CTIRP_5000") "c:phone('1002'):call '5000'\n"
				    "expect(ivr, 'NewCall', within '1s')\n"
				    "ivr:redirect('CTIRP_5000', '1005')\nadvance '1s'",
	  { MATCH("1002", "", "5000"), MATCH("1002", "", "1005"), "|DialingPattern=1005" } },
	{ DIAL_PLAN CALL("SEP000000000001", "92001"),
	  { MATCH("1001", "Staff:Services", "92001"),
	    "|DialingPartition=Staff\n|DialingPattern=9.XXXX", "|PatternType=Translation",
	    "|CollectedDigits=2001", MATCH("1001", "Staff:Services", "2001"),
	    "|DialingPattern=2001" } },
	{ DIAL_PLAN CALL("2004", "311"),
	  { MATCH("2004", "Guests", "311"), "|CallingPartyNumber=552004",
	    MATCH("552004", "Staff:Services", "1001") } },
	{ DIAL_PLAN CALL("SEP000000000001", "09001"),
	  { "|DialingPattern=0900!", "|RouteBlockFlag=BlockThisPattern" } },
};

START_TEST(each_way_of_dialing_writes_its_digit_analysis)
{
	const char *at;

	run_text(analyses[_i].scenario);
	at = trace_text;
	for (const char *const *text = analyses[_i].texts; *text; text++) {
		at = strstr(at, *text);
		ck_assert_msg(at != NULL, "missing or out of order: %s", *text);
	}
	ck_assert_ptr_null(strstr(trace_text, "pattern step"));
	forget();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(syslog_lines_have_the_header_severities_and_numbers_of_cucm, 0,
			   N(alarms)),
		SUITE_CASE(a_scenario_can_expect_the_failure_of_each_service_that_is_a_program),
		SUITE_CASE(a_crash_and_a_stop_raise_different_alarms_and_a_dead_node_raises_none),
		SUITE_CASE(the_default_level_hides_what_cucm_does_not_send),
		SUITE_CASE(virtual_alarms_repeat_and_each_start_counts_from_zero),
		SUITE_CASE(one_number_follows_a_call_over_nodes_and_into_ctimanager),
		SUITE_LOOP(every_signal_of_a_leg_has_its_call_and_registrations_have_none, 0,
			   N(features)),
		SUITE_LOOP(each_way_of_dialing_writes_its_digit_analysis, 0, N(analyses)),
	};

	return suite_main(argc, argv, "cluster/test_logs", cases, N(cases));
}
