/* Call detail records in virtual time. The expected values are those of the examples in Cisco's Call
 * Reporting and Billing Administration Guide. */
#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/guid.h"
#include "common/msg/messages.h"
#include "sim/host/cdr.h"
#include "sim/host/run_dir.h"
#include "sim/state/calls.h"
#include "sim/state/effects.h"
#include "tests/lib/cdr_bed.h"
#include "tests/lib/suite.h"

#define SPLIT "origCause_value=393216 destCause_value=393216 "

/* SEPn has the number 100n. The odd ones are on ccm2, and the even ones on ccm3. */
static void up(const char *parameters)
{
	char text[2000];

	snprintf(text, sizeof(text),
		 "return { nodes = { 'ccm1', 'ccm2', 'ccm3' },"
		 "groups = { a = { 'ccm2' }, b = { 'ccm3' } }, pools = { a = 'a', b = 'b' },"
		 "phones = { { 'SEP1', dn = '1001', pool = 'a' }, { 'SEP2', dn = '1002', pool = "
		 "'b' },"
		 "{ 'SEP3', dn = '1003', pool = 'a' }, { 'SEP4', dn = '1004', pool = 'b', cfa = "
		 "'1005' },"
		 "{ 'SEP5', dn = '1005', pool = 'a', cfna = '1002' } },"
		 "park_numbers = { { '8000', node = 'ccm3' } },"
		 "users = { ivr = { application = true, password = 'ivr', devices = { 'SEP3' },"
		 "groups = { 'Standard CTI Enabled' } } },"
		 "line_groups = { { 'g', algorithm = 'top_down', members = { '1002' } } },"
		 "hunt_lists = { { 'l', group = 'a', line_groups = { 'g' } } },"
		 "hunt_pilots = { { '7000', hunt_list = 'l' } }, parameters = { %s } }",
		 parameters);
	verbs_up_as(text);
	verbs_advance(1);
}

static size_t alarms(const char *name)
{
	char *log = sim_host_alarms(verbs.host);
	size_t n = 0;

	for (const char *at = log; (at = strstr(at, name)); at++)
		n++;
	free(log);
	return n;
}

/* How many files a bundle would have that match the pattern. */
static size_t files(const char *pattern)
{
	char dir[] = "/tmp/rehome-cdr-XXXXXX", path[200];
	glob_t found;
	size_t n;

	ck_assert_ptr_nonnull(mkdtemp(dir));
	ck_assert_int_eq(sim_cdr_save(verbs.host, dir, &verbs.err), 0);
	snprintf(path, sizeof(path), "%s/%s", dir, pattern);
	n = glob(path, 0, NULL, &found) == 0 ? found.gl_pathc : 0;
	globfree(&found);
	sim_remove_tree(dir);
	return n;
}

START_TEST(nothing_is_written_by_default)
{
	up("");
	cdr_talk("SEP1", "1002", "SEP2", 5);
	cdr_press("SEP1", "hangup", NULL, 70);
	cdr_has_records(0);
	ck_assert_uint_eq(files("*/*"), 0);
	cdr_run("cdr", NULL, NULL);
	verb_says("'CDR Enabled Flag' --value True");
}
END_TEST

START_TEST(the_side_that_hangs_up_has_the_cause)
{
	size_t row;

	up(ENABLED);
	cdr_run("cdr", NULL, NULL);
	verb_says("No records yet");
	cdr_talk("SEP1", "1002", "SEP2", 20);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_talk("SEP2", "1003", "SEP3", 10);
	cdr_press("SEP3", "hangup", NULL, 1);
	cdr_has_records(2);
	verb_says(",\"destDeviceSessionID\"\n");
	ck_assert_str_eq(cdr_cell(1, "pkid"), "UNIQUEIDENTIFIER");
	ck_assert_str_eq(cdr_cell(1, "origDeviceName"), "VARCHAR(129)");
	row = cdr_record(
		"cdrRecordType=1 globalCallID_callManagerId=2 origNodeId=2 destNodeId=3 "
		"callingPartyNumber=1001 originalCalledPartyNumber=1002 "
		"finalCalledPartyNumber=1002 lastRedirectDn=1002 duration=20 "
		"origDeviceName=SEP1 destDeviceName=SEP2 origCause_value=16 destCause_value=0 "
		"origCallTerminationOnBehalfOf=12 destCallTerminationOnBehalfOf=0 "
		"origMediaTransportAddress_IP=1694499199 destPrecedenceLevel=4 "
		"origMediaCap_payloadCapability=4 globalCallId_ClusterID=StandAloneCluster");
	ck_assert(guid_valid(cdr_cell(row, "pkid")));
	/* Virtual time begins at 2025-01-01 10:00:00 UTC. */
	ck_assert_str_eq(cdr_cell(row, "dateTimeOrigination"), "1735725601");
	ck_assert_str_eq(cdr_cell(row, "dateTimeConnect"), "1735725602");
	ck_assert_str_eq(cdr_cell(row, "dateTimeDisconnect"), "1735725622");
	cdr_record("callingPartyNumber=1002 duration=10 origCause_value=0 destCause_value=16 "
		   "origCallTerminationOnBehalfOf=0 destCallTerminationOnBehalfOf=12");
	cdr_run("cdr", NULL, NULL);
	verb_says("10:00:01  1001     1002    1002   20       16     ccm2  2|");
}
END_TEST

START_TEST(a_seed_gives_the_same_files_again)
{
	char *first = NULL;

	for (int i = 0; i < 2; i++) {
		up(ENABLED);
		cdr_press("SEP1", "call", "9999", 1);
		cdr_press("SEP3", "call", "9999", 1);
		cdr_has_records(2);
		ck_assert_str_ne(cdr_cell(2, "pkid") + 9, cdr_cell(3, "pkid") + 9);
		if (first)
			break;
		first = strdup(verbs.text);
		verbs_down();
	}
	ck_assert(!strcmp(first, verbs.text));
	free(first);
}
END_TEST

START_TEST(only_calls_that_fail_need_no_zero_duration_flag)
{
	up(_i ? ALL : ENABLED);
	cdr_press("SEP1", "call", "1002", 2);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_press("SEP1", "call", "9999", 1);
	cdr_press("SEP3", "call", "1003", 1);
	cdr_has_records(2 + (size_t)_i);
	cdr_record("finalCalledPartyNumber=9999 origCause_value=1 destCause_value=0 destNodeId=0 "
		   "destLegIdentifier=0 dateTimeConnect=0 duration=0");
	cdr_record("finalCalledPartyNumber=1003 origCause_value=0 destCause_value=17 duration=0");
	if (_i)
		cdr_record("finalCalledPartyNumber=1002 origCause_value=16 dateTimeConnect=0 "
			   "duration=0");
}
END_TEST

START_TEST(a_forwarded_call_has_one_record)
{
	up(ALL);
	cdr_press("SEP1", "call", "1004", 13);
	cdr_press("SEP2", "answer", NULL, 5);
	cdr_press("SEP2", "hangup", NULL, 1);
	cdr_has_records(1);
	cdr_record(
		"originalCalledPartyNumber=1004 lastRedirectDn=1005 finalCalledPartyNumber=1002 "
		"origCalledPartyRedirectReason=15 lastRedirectRedirectReason=2 destDeviceName=SEP2 "
		"origCalledPartyRedirectOnBehalfOf=5 lastRedirectRedirectOnBehalfOf=5 duration=5");
}
END_TEST

START_TEST(a_hunted_call_names_the_pilot_and_the_device)
{
	up(ALL);
	cdr_talk("SEP1", "7000", "SEP2", 5);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_has_records(1);
	cdr_record("huntPilotDN=7000 originalCalledPartyNumber=7000 finalCalledPartyNumber=7000 "
		   "destDeviceName=SEP2 destNodeId=3 huntPilotPattern=7000 duration=5");
}
END_TEST

/* The duty goes to the leg on ccm2: the transferred party in one case, the target in the other. */
START_TEST(a_transfer_splits_both_calls_and_joins_a_third)
{
	const char *held = _i ? "SEP2" : "SEP1", *target = _i ? "SEP1" : "SEP2";
	size_t first, consult, joined;

	up(ENABLED);
	cdr_talk(held, "1003", "SEP3", 10);
	cdr_press("SEP3", "transfer", NULL, 1);
	cdr_press("SEP3", "dial", _i ? "1001" : "1002", 1);
	cdr_press(target, "answer", NULL, 3);
	cdr_press("SEP3", "transfer", NULL, 30);
	cdr_press(held, "hangup", NULL, 1);
	cdr_has_records(3);
	first = cdr_record(SPLIT "destDeviceName=SEP3 origCallTerminationOnBehalfOf=10 "
				 "destCallTerminationOnBehalfOf=10 joinOnBehalfOf=0 duration=15");
	consult =
		cdr_record(SPLIT "origDeviceName=SEP3 origCallTerminationOnBehalfOf=10 duration=3");
	joined = cdr_record("joinOnBehalfOf=10 lastRedirectDn=1003 lastRedirectRedirectReason=4 "
			    "origCause_value=16 destCause_value=0 duration=30");
	ck_assert_str_eq(cdr_cell(joined, "origDeviceName"), held);
	ck_assert_str_eq(cdr_cell(joined, "destDeviceName"), target);
	ck_assert_str_eq(cdr_cell(joined, "originalCalledPartyNumber"), _i ? "1001" : "1002");
	ck_assert_str_eq(cdr_cell(joined, "globalCallID_callId"),
			 cdr_cell(first, "globalCallID_callId"));
	ck_assert_str_eq(cdr_cell(joined, "origLegCallIdentifier"),
			 cdr_cell(first, "origLegCallIdentifier"));
	ck_assert_str_eq(cdr_cell(joined, "destLegIdentifier"),
			 cdr_cell(consult, "destLegIdentifier"));
}
END_TEST

START_TEST(a_call_that_ends_as_it_is_joined_names_both_devices)
{
	up(ALL);
	if (_i) {
		cdr_talk("SEP1", "1003", "SEP3", 1);
		cdr_press("SEP3", "transfer", NULL, 1);
		cdr_press("SEP3", "dial", "1002", 1);
		cdr_press("SEP2", "answer", NULL, 1);
	} else {
		cdr_press("SEP1", "call", "7000", 1);
	}
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "slow", "", "a", "ccm2", "b", "ccm3", "delay",
				    "800ms", NULL),
			 0);
	cdr_press(_i ? "SEP3" : "SEP2", _i ? "transfer" : "answer", NULL, 1 + _i);
	cdr_press("SEP1", "hangup", NULL, 5);
	cdr_has_records(_i ? 3 : 1);
	cdr_record("origDeviceName=SEP1 destDeviceName=SEP2 destNodeId=3 origCause_value=16");
}
END_TEST

START_TEST(each_party_of_a_conference_calls_the_bridge)
{
	up(ENABLED);
	cdr_talk("SEP1", "1002", "SEP2", 10);
	cdr_press("SEP1", "conference", NULL, 1);
	cdr_press("SEP1", "dial", "1003", 1);
	cdr_press("SEP3", "answer", NULL, 3);
	cdr_press("SEP1", "conference", NULL, 20);
	cdr_press("SEP3", "hangup", NULL, 7);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_has_records(6);
	cdr_record(SPLIT "finalCalledPartyNumber=1002 origCallTerminationOnBehalfOf=4 duration=15");
	cdr_record(SPLIT "finalCalledPartyNumber=1003 origCallTerminationOnBehalfOf=4 duration=3");
	cdr_record(SPLIT "origDeviceName=SEP1 finalCalledPartyNumber=b0029901001 joinOnBehalfOf=4");
	cdr_record(SPLIT "origDeviceName=SEP2 finalCalledPartyNumber=b0029901001 joinOnBehalfOf=4");
	cdr_record("origDeviceName=SEP3 finalCalledPartyNumber=b0029901001 origCause_value=16 "
		   "duration=20");
	cdr_record(
		"callingPartyNumber=1001 finalCalledPartyNumber=1002 joinOnBehalfOf=4 duration=7");
}
END_TEST

START_TEST(a_move_within_a_shared_line_keeps_the_original_called_party)
{
	verbs_up_as("return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },"
		    "phones = { { 'SEP1', count = 3, dn = '1001', pool = 'p' },"
		    "{ 'SEP4', dn = '1003', pool = 'p' } }, parameters = { " ALL " } }");
	verbs_advance(1);
	cdr_talk("SEP1", "1002", "SEP2", 1);
	cdr_press("SEP2", "transfer", NULL, 1);
	cdr_press("SEP2", "dial", "1003", 1);
	cdr_press("SEP3", "answer", NULL, 1);
	cdr_press("SEP2", "transfer", NULL, 1);
	cdr_press("SEP3", "hold", NULL, 1);
	cdr_press("SEP4", "resume", NULL, 1);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_has_records(4);
	cdr_record("origDeviceName=SEP1 destDeviceName=SEP3 originalCalledPartyNumber=1003");
	cdr_record("origDeviceName=SEP1 destDeviceName=SEP4 originalCalledPartyNumber=1003");
}
END_TEST

START_TEST(a_redirect_by_an_application_begins_a_new_record)
{
	const struct sim_app_spec spec = { .name = "ivr",
					   .user = "ivr",
					   .password = "ivr",
					   .ctimanagers = (const char *[]){ "ccm2" },
					   .ctimanagers_n = 1 };
	struct sim_program *app;

	up(ALL);
	ck_assert_msg(sim_host_app(verbs.host, &spec, &app, &verbs.err) == 0, "%s", verbs.err.text);
	verbs_advance(2);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "open", "ivr", "SEP3", NULL), 0);
	cdr_talk("SEP1", "1003", "SEP3", 4);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "redirect", "ivr", "SEP3", "1002"), 0);
	verbs_advance(1);
	cdr_press("SEP2", "answer", NULL, 6);
	cdr_press("SEP2", "hangup", NULL, 1);
	cdr_has_records(2);
	cdr_record(SPLIT
		   "finalCalledPartyNumber=1003 lastRedirectDn=1003 lastRedirectRedirectReason=0 "
		   "origCallTerminationOnBehalfOf=1 destCallTerminationOnBehalfOf=1 duration=4");
	cdr_record(
		"originalCalledPartyNumber=1003 finalCalledPartyNumber=1002 lastRedirectDn=1003 "
		"lastRedirectRedirectOnBehalfOf=1 joinOnBehalfOf=1 destCause_value=16 duration=6");
}
END_TEST

START_TEST(a_parked_call_is_split_and_joined_on_behalf_of_park)
{
	up(ENABLED);
	cdr_talk("SEP1", "1002", "SEP2", 4);
	cdr_press("SEP2", "park", NULL, 5);
	cdr_press("SEP3", "call", "8000", 6);
	cdr_press("SEP3", "hangup", NULL, 1);
	cdr_has_records(3);
	cdr_record(SPLIT "finalCalledPartyNumber=1002 origCallTerminationOnBehalfOf=3 duration=4");
	cdr_record(SPLIT "finalCalledPartyNumber=8000 calledPartyPatternUsage=0 joinOnBehalfOf=3 "
			 "duration=5");
	cdr_record("origDeviceName=SEP3 destDeviceName=SEP1 joinOnBehalfOf=3 lastRedirectDn=8000 "
		   "lastRedirectRedirectReason=8 origCause_value=16 originalCalledPartyNumber=1001 "
		   "duration=6");
}
END_TEST

START_TEST(a_node_that_dies_loses_its_records_and_ends_the_others)
{
	up(ENABLED);
	cdr_talk("SEP1", "1002", "SEP2", 1);
	cdr_talk("SEP4", "1003", "SEP3", 8);
	cdr_run("cdr", NULL, NULL);
	verb_explains("No call has lost its record");
	cdr_run("kill", "ccm3", NULL);
	verbs_advance(5);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_press("SEP3", "hangup", NULL, 1);
	cdr_has_records(1);
	cdr_record("callingPartyNumber=1001 origCause_value=0 destCause_value=41 duration=10");
	cdr_press("SEP2", "call", "1001", 1);
	cdr_run("cdr", NULL, NULL);
	verb_explains("1004     1003    3|1048578  ccm3 went down");
	verb_explains("1002     1001    -          the phone was not registered");
	ck_assert_ptr_null(strstr(strstr(verbs.text, "BECAUSE"), "2|"));
}
END_TEST

START_TEST(a_trial_has_no_record)
{
	CcTestCall call = CC_TEST_CALL__INIT;
	uint32_t trial;

	up(ALL);
	call.device = (char *)"SEP1";
	call.called = (char *)"9999";
	trial = calls_try(verbs.host, 2, &call, &verbs.err);
	verbs_advance(1);
	cdr_has_records(0);
	ck_assert(call_is_over(
		calls_trial(effects_state(effects_of(verbs.host, false))->calls, trial)));
}
END_TEST

START_TEST(an_srst_router_writes_nothing)
{
	verbs_up_as("return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },"
		    "sites = { branch = { pools = { { 'p', srst = true } } } },"
		    "phones = { { 'SEP1', count = 2, dn = '1001', pool = 'p' } },"
		    "parameters = { " ALL " } }");
	cdr_run("fail_wan", "branch", NULL);
	verbs_advance(200);
	cdr_talk("SEP1", "1002", "SEP2", 5);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_has_records(0);
	cdr_run("cdr", NULL, NULL);
	verb_explains("10:03:20  1001     1002    21|10485761  an SRST router handled it");
}
END_TEST

START_TEST(a_file_covers_one_interval_and_goes_to_the_publisher)
{
	up(ENABLED "['CDR File Time Interval'] = 2,");
	cdr_press("SEP1", "call", "9999", 100);
	ck_assert_uint_eq(files("cdr/_cdr_StandAloneCluster_02_202501011000_1"), 1);
	verbs_advance(20);
	ck_assert_uint_eq(files("cdr/cdr_StandAloneCluster_02_202501011000_1"), 1);
	verbs_advance(6);
	cdr_press("SEP3", "call", "9999", 1);
	ck_assert_uint_eq(files("cdr_repository/cdr_StandAloneCluster_02_202501011000_1"), 1);
	ck_assert_uint_eq(files("cdr/_cdr_StandAloneCluster_02_202501011002_2"), 1);
	ck_assert_uint_eq(files("*/*"), 2);
}
END_TEST

START_TEST(a_restart_completes_the_open_file)
{
	up(ENABLED);
	cdr_press("SEP1", "call", "9999", 1);
	cdr_run("kill", "ccm2", "callmanager");
	verbs_advance(100);
	ck_assert_uint_eq(files("cdr/_cdr_*"), 1);
	cdr_run("start", "ccm2", "callmanager");
	verbs_advance(7);
	ck_assert_uint_eq(files("cdr_repository/cdr_*"), 1);
	cdr_has_records(1);
}
END_TEST

START_TEST(files_wait_while_the_publisher_is_down_or_cut_off)
{
	up(ENABLED);
	cdr_run(_i ? "cut" : "kill", "ccm1", _i ? "ccm2" : NULL);
	cdr_press("SEP1", "call", "9999", 70);
	cdr_press("SEP3", "call", "9999", 50);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailed"), 0);
	verbs_advance(10);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailed"), 1);
	verbs_advance(120);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailed:"), 1);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailedContinues:"), 2);
	cdr_has_records(2);
	cdr_run("cdr", NULL, NULL);
	verb_says("Files on ccm2: 0 open, 2 waiting");
	cdr_run(_i ? "heal" : "start", "ccm1", _i ? "ccm2" : NULL);
	verbs_advance(60);
	ck_assert_uint_eq(files("cdr_repository/cdr_*"), 2);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailed"), 3);
}
END_TEST

START_TEST(text_stays_in_its_cell_and_out_of_the_path)
{
	up(ENABLED "['Cluster ID'] = '=a,\"b\"/../_c',");
	cdr_press("SEP1", "call", "9999", 1);
	cdr_has_records(1);
	verb_says(",\"'=a,\"\"b\"\"/../_c\",");
	ck_assert_uint_eq(files("cdr/_cdr_-a--b------c_02_*"), 1);
}
END_TEST

START_TEST(a_line_has_signed_addresses_and_text_of_limited_size)
{
	int64_t numbers[CDR_COLUMNS] = {
		[CDR_origIpAddr] = -822647488, [CDR_globalCallID_callId] = 0xfe000011
	};
	char line[CDR_LINE_MAX + 1] = "", *texts[CDR_COLUMNS];

	for (size_t i = 0; i < CDR_COLUMNS; i++)
		texts[i] = "";
	texts[CDR_callingPartyNumber] = "+14085550100";
	texts[CDR_callingPartyUnicodeLoginUserID] = "a\nb";
	texts[CDR_clientMatterCode] = "0123456789012345678901234567890\xc3\xa9";
	cdr_format(line, numbers, texts, 0, 1);
	ck_assert_ptr_eq(strstr(line, "0,0,17,0,0,0,0,-822647488,\"+14085550100\",\"a b\",0,"),
			 line);
	ck_assert_ptr_nonnull(strstr(line, ",\"0123456789012345678901234567890\","));
	ck_assert_ptr_nonnull(strstr(line, ",\"fe000011-"));
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, NULL, verbs_down)
#define BOTH(t)                                                                                    \
	{                                                                                          \
		.name = #t, .test = (t), .teardown = verbs_down, .loop_to = 2                      \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(nothing_is_written_by_default),
		CASE(the_side_that_hangs_up_has_the_cause),
		CASE(a_seed_gives_the_same_files_again),
		BOTH(only_calls_that_fail_need_no_zero_duration_flag),
		CASE(a_forwarded_call_has_one_record),
		CASE(a_hunted_call_names_the_pilot_and_the_device),
		BOTH(a_transfer_splits_both_calls_and_joins_a_third),
		BOTH(a_call_that_ends_as_it_is_joined_names_both_devices),
		CASE(each_party_of_a_conference_calls_the_bridge),
		CASE(a_move_within_a_shared_line_keeps_the_original_called_party),
		CASE(a_redirect_by_an_application_begins_a_new_record),
		CASE(a_parked_call_is_split_and_joined_on_behalf_of_park),
		CASE(a_node_that_dies_loses_its_records_and_ends_the_others),
		CASE(an_srst_router_writes_nothing),
		CASE(a_trial_has_no_record),
		CASE(a_file_covers_one_interval_and_goes_to_the_publisher),
		CASE(a_restart_completes_the_open_file),
		BOTH(files_wait_while_the_publisher_is_down_or_cut_off),
		CASE(text_stays_in_its_cell_and_out_of_the_path),
		SUITE_CASE(a_line_has_signed_addresses_and_text_of_limited_size),
	};

	return suite_main(argc, argv, "cluster/test_cdr", cases, sizeof(cases) / sizeof(cases[0]));
}
