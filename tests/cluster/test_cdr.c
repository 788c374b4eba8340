/* Call detail records in virtual time. The expected values are those of the examples in Cisco's Call
 * Reporting and Billing Administration Guide. */
#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/guid.h"
#include "common/msg/messages.h"
#include "sim/base/csv.h"
#include "sim/host/cdr.h"
#include "sim/host/run_dir.h"
#include "sim/state/calls.h"
#include "sim/state/effects.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define ENABLED "['CDR Enabled Flag'] = true,"
#define ALL	ENABLED "['CDR Log Calls with Zero Duration Flag'] = true,"
#define SPLIT	"origCause_value=393216 destCause_value=393216 "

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

static void run(const char *verb, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", first, second) == 0, "%s", verbs.err.text);
}

static void press(const char *phone, const char *key, const char *argument, int then_s)
{
	ck_assert_msg(verb_do(SIM_ON_PHONE, key, phone, argument, NULL) == 0, "%s", verbs.err.text);
	verbs_advance(then_s);
}

static void talk(const char *caller, const char *number, const char *called, int seconds)
{
	press(caller, "call", number, 1);
	press(called, "answer", NULL, seconds);
}

#define ROWS_MAX 12
static char *rows[ROWS_MAX][CDR_COLUMNS]; /* the two headings, then the records */
static size_t rows_n;

static void has_records(size_t n)
{
	const char *why;
	struct csv csv;
	FILE *in;

	run("cdr", "true", NULL);
	csv_open(&csv, in = fmemopen(verbs.text, strlen(verbs.text), "r"));
	csv_widen(&csv);
	for (rows_n = 0; rows_n < ROWS_MAX && csv_read(&csv, &why) > 0; rows_n++) {
		ck_assert_uint_eq(csv.n, 133);
		for (size_t i = 0; i < csv.n; i++) {
			free(rows[rows_n][i]);
			rows[rows_n][i] = strdup(csv.cells[i]);
		}
	}
	csv_close(&csv);
	fclose(in);
	ck_assert_msg(rows_n == n + 2, "%zu records", rows_n - 2);
}

static const char *cell(size_t row, const char *column)
{
	for (size_t i = 0; i < CDR_COLUMNS; i++)
		if (!strcmp(rows[0][i], column))
			return rows[row][i];
	ck_abort_msg("no column %s", column);
	return NULL;
}

/* The only record with all of these "column=value" words. */
static size_t record(const char *wanted)
{
	char seen[3000] = "";
	size_t found = 0;

	for (size_t row = 2; row < rows_n; row++) {
		char copy[1000], *rest = copy, *word;
		bool same = true;

		snprintf(copy, sizeof(copy), "%s", wanted);
		while ((word = strsep(&rest, " "))) {
			const char *column = strsep(&word, "="), *value = cell(row, column);

			if (strcmp(value, word) != 0 && strlen(seen) < 2800)
				sprintf(seen + strlen(seen), " %zu:%s=%s", row, column, value);
			same = same && !strcmp(value, word);
		}
		ck_assert_msg(!same || !found, "two records have %s", wanted);
		found = same ? row : found;
	}
	ck_assert_msg(found, "no record has %s;%s", wanted, seen);
	return found;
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
	talk("SEP1", "1002", "SEP2", 5);
	press("SEP1", "hangup", NULL, 70);
	has_records(0);
	ck_assert_uint_eq(files("*/*"), 0);
	run("cdr", NULL, NULL);
	verb_says("'CDR Enabled Flag' --value True");
}
END_TEST

START_TEST(the_side_that_hangs_up_has_the_cause)
{
	size_t row;

	up(ENABLED);
	run("cdr", NULL, NULL);
	verb_says("No records yet");
	talk("SEP1", "1002", "SEP2", 20);
	press("SEP1", "hangup", NULL, 1);
	talk("SEP2", "1003", "SEP3", 10);
	press("SEP3", "hangup", NULL, 1);
	has_records(2);
	ck_assert_str_eq(rows[0][132], "destDeviceSessionID");
	ck_assert_str_eq(cell(1, "pkid"), "UNIQUEIDENTIFIER");
	ck_assert_str_eq(cell(1, "origDeviceName"), "VARCHAR(129)");
	row = record("cdrRecordType=1 globalCallID_callManagerId=2 origNodeId=2 destNodeId=3 "
		     "callingPartyNumber=1001 originalCalledPartyNumber=1002 "
		     "finalCalledPartyNumber=1002 lastRedirectDn=1002 duration=20 "
		     "origDeviceName=SEP1 destDeviceName=SEP2 origCause_value=16 destCause_value=0 "
		     "origCallTerminationOnBehalfOf=12 destCallTerminationOnBehalfOf=0 "
		     "origIpv4v6Addr=127.1.0.101 origIpAddr=1694499199 destPrecedenceLevel=4 "
		     "origMediaCap_payloadCapability=4 globalCallId_ClusterID=StandAloneCluster");
	ck_assert(guid_valid(cell(row, "pkid")));
	/* Virtual time begins at 2025-01-01 10:00:00 UTC. */
	ck_assert_str_eq(cell(row, "dateTimeOrigination"), "1735725601");
	ck_assert_str_eq(cell(row, "dateTimeConnect"), "1735725602");
	ck_assert_str_eq(cell(row, "dateTimeDisconnect"), "1735725622");
	record("callingPartyNumber=1002 duration=10 origCause_value=0 destCause_value=16 "
	       "origCallTerminationOnBehalfOf=0 destCallTerminationOnBehalfOf=12");
	run("cdr", NULL, NULL);
	verb_says("10:00:01  1001     1002    1002   20       16     ccm2  2|");
}
END_TEST

START_TEST(a_seed_gives_the_same_files_again)
{
	char *first = NULL;

	for (int i = 0; i < 2; i++) {
		up(ENABLED);
		press("SEP1", "call", "9999", 1);
		press("SEP3", "call", "9999", 1);
		has_records(2);
		ck_assert_str_ne(cell(2, "pkid") + 9, cell(3, "pkid") + 9);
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
	press("SEP1", "call", "1002", 2);
	press("SEP1", "hangup", NULL, 1);
	press("SEP1", "call", "9999", 1);
	press("SEP3", "call", "1003", 1);
	has_records(2 + (size_t)_i);
	record("finalCalledPartyNumber=9999 origCause_value=1 destCause_value=0 destNodeId=0 "
	       "destLegIdentifier=0 dateTimeConnect=0 duration=0");
	record("finalCalledPartyNumber=1003 origCause_value=0 destCause_value=17 duration=0");
	if (_i)
		record("finalCalledPartyNumber=1002 origCause_value=16 dateTimeConnect=0 "
		       "duration=0");
}
END_TEST

START_TEST(a_forwarded_call_has_one_record)
{
	up(ALL);
	press("SEP1", "call", "1004", 13);
	press("SEP2", "answer", NULL, 5);
	press("SEP2", "hangup", NULL, 1);
	has_records(1);
	record("originalCalledPartyNumber=1004 lastRedirectDn=1005 finalCalledPartyNumber=1002 "
	       "origCalledPartyRedirectReason=15 lastRedirectRedirectReason=2 destDeviceName=SEP2 "
	       "origCalledPartyRedirectOnBehalfOf=5 lastRedirectRedirectOnBehalfOf=5 duration=5");
}
END_TEST

START_TEST(a_hunted_call_names_the_pilot_and_the_device)
{
	up(ALL);
	talk("SEP1", "7000", "SEP2", 5);
	press("SEP1", "hangup", NULL, 1);
	has_records(1);
	record("huntPilotDN=7000 originalCalledPartyNumber=7000 finalCalledPartyNumber=7000 "
	       "destDeviceName=SEP2 destNodeId=3 duration=5");
}
END_TEST

/* The duty goes to the leg on ccm2: the transferred party in one case, the target in the other. */
START_TEST(a_transfer_splits_both_calls_and_joins_a_third)
{
	const char *held = _i ? "SEP2" : "SEP1", *target = _i ? "SEP1" : "SEP2";
	size_t first, consult, joined;

	up(ENABLED);
	talk(held, "1003", "SEP3", 10);
	press("SEP3", "transfer", NULL, 1);
	press("SEP3", "dial", _i ? "1001" : "1002", 1);
	press(target, "answer", NULL, 3);
	press("SEP3", "transfer", NULL, 30);
	press(held, "hangup", NULL, 1);
	has_records(3);
	first = record(SPLIT "destDeviceName=SEP3 origCallTerminationOnBehalfOf=10 "
			     "destCallTerminationOnBehalfOf=10 joinOnBehalfOf=0 duration=15");
	consult = record(SPLIT "origDeviceName=SEP3 origCallTerminationOnBehalfOf=10 duration=3");
	joined = record("joinOnBehalfOf=10 lastRedirectDn=1003 lastRedirectRedirectReason=4 "
			"origCause_value=16 destCause_value=0 duration=30");
	ck_assert_str_eq(cell(joined, "origDeviceName"), held);
	ck_assert_str_eq(cell(joined, "destDeviceName"), target);
	ck_assert_str_eq(cell(joined, "originalCalledPartyNumber"), _i ? "1001" : "1002");
	ck_assert_str_eq(cell(joined, "globalCallID_callId"), cell(first, "globalCallID_callId"));
	ck_assert_str_eq(cell(joined, "origLegCallIdentifier"),
			 cell(first, "origLegCallIdentifier"));
	ck_assert_str_eq(cell(joined, "destLegIdentifier"), cell(consult, "destLegIdentifier"));
}
END_TEST

START_TEST(a_call_that_ends_as_it_is_joined_names_both_devices)
{
	up(ALL);
	if (_i) {
		talk("SEP1", "1003", "SEP3", 1);
		press("SEP3", "transfer", NULL, 1);
		press("SEP3", "dial", "1002", 1);
		press("SEP2", "answer", NULL, 1);
	} else {
		press("SEP1", "call", "7000", 1);
	}
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "slow", "", "a", "ccm2", "b", "ccm3", "delay",
				    "800ms", NULL),
			 0);
	press(_i ? "SEP3" : "SEP2", _i ? "transfer" : "answer", NULL, 1 + _i);
	press("SEP1", "hangup", NULL, 5);
	has_records(_i ? 3 : 1);
	record("origDeviceName=SEP1 destDeviceName=SEP2 destNodeId=3 origCause_value=16");
}
END_TEST

START_TEST(each_party_of_a_conference_calls_the_bridge)
{
	up(ENABLED);
	talk("SEP1", "1002", "SEP2", 10);
	press("SEP1", "conference", NULL, 1);
	press("SEP1", "dial", "1003", 1);
	press("SEP3", "answer", NULL, 3);
	press("SEP1", "conference", NULL, 20);
	press("SEP3", "hangup", NULL, 7);
	press("SEP1", "hangup", NULL, 1);
	has_records(6);
	record(SPLIT "finalCalledPartyNumber=1002 origCallTerminationOnBehalfOf=4 duration=15");
	record(SPLIT "finalCalledPartyNumber=1003 origCallTerminationOnBehalfOf=4 duration=3");
	record(SPLIT "origDeviceName=SEP1 finalCalledPartyNumber=b0029901001 joinOnBehalfOf=4");
	record(SPLIT "origDeviceName=SEP2 finalCalledPartyNumber=b0029901001 joinOnBehalfOf=4");
	record("origDeviceName=SEP3 finalCalledPartyNumber=b0029901001 origCause_value=16 "
	       "duration=20");
	record("callingPartyNumber=1001 finalCalledPartyNumber=1002 joinOnBehalfOf=4 duration=7");
}
END_TEST

START_TEST(a_move_within_a_shared_line_keeps_the_original_called_party)
{
	verbs_up_as("return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },"
		    "phones = { { 'SEP1', count = 3, dn = '1001', pool = 'p' },"
		    "{ 'SEP4', dn = '1003', pool = 'p' } }, parameters = { " ALL " } }");
	verbs_advance(1);
	talk("SEP1", "1002", "SEP2", 1);
	press("SEP2", "transfer", NULL, 1);
	press("SEP2", "dial", "1003", 1);
	press("SEP3", "answer", NULL, 1);
	press("SEP2", "transfer", NULL, 1);
	press("SEP3", "hold", NULL, 1);
	press("SEP4", "resume", NULL, 1);
	press("SEP1", "hangup", NULL, 1);
	has_records(4);
	record("origDeviceName=SEP1 destDeviceName=SEP3 originalCalledPartyNumber=1003");
	record("origDeviceName=SEP1 destDeviceName=SEP4 originalCalledPartyNumber=1003");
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
	talk("SEP1", "1003", "SEP3", 4);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "redirect", "ivr", "SEP3", "1002"), 0);
	verbs_advance(1);
	press("SEP2", "answer", NULL, 6);
	press("SEP2", "hangup", NULL, 1);
	has_records(2);
	record(SPLIT "finalCalledPartyNumber=1003 lastRedirectDn=1003 lastRedirectRedirectReason=0 "
		     "origCallTerminationOnBehalfOf=1 destCallTerminationOnBehalfOf=1 duration=4");
	record("originalCalledPartyNumber=1003 finalCalledPartyNumber=1002 lastRedirectDn=1003 "
	       "lastRedirectRedirectOnBehalfOf=1 joinOnBehalfOf=1 destCause_value=16 duration=6");
}
END_TEST

START_TEST(a_parked_call_is_split_and_joined_on_behalf_of_park)
{
	up(ENABLED);
	talk("SEP1", "1002", "SEP2", 4);
	press("SEP2", "park", NULL, 5);
	press("SEP3", "call", "8000", 6);
	press("SEP3", "hangup", NULL, 1);
	has_records(3);
	record(SPLIT "finalCalledPartyNumber=1002 origCallTerminationOnBehalfOf=3 duration=4");
	record(SPLIT "finalCalledPartyNumber=8000 joinOnBehalfOf=3 duration=5");
	record("origDeviceName=SEP1 destDeviceName=SEP3 joinOnBehalfOf=3 lastRedirectDn=8000 "
	       "lastRedirectRedirectReason=8 destCause_value=16 duration=6");
}
END_TEST

START_TEST(a_node_that_dies_loses_its_records_and_ends_the_others)
{
	up(ENABLED);
	talk("SEP1", "1002", "SEP2", 1);
	talk("SEP4", "1003", "SEP3", 8);
	run("cdr", NULL, NULL);
	verb_explains("No call has lost its record");
	run("kill", "ccm3", NULL);
	verbs_advance(5);
	press("SEP1", "hangup", NULL, 1);
	press("SEP3", "hangup", NULL, 1);
	has_records(1);
	record("callingPartyNumber=1001 origCause_value=0 destCause_value=41 duration=10");
	press("SEP2", "call", "1001", 1);
	run("cdr", NULL, NULL);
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
	has_records(0);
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
	run("fail_wan", "branch", NULL);
	verbs_advance(200);
	talk("SEP1", "1002", "SEP2", 5);
	press("SEP1", "hangup", NULL, 1);
	has_records(0);
	run("cdr", NULL, NULL);
	verb_explains("10:03:20  1001     1002    21|10485761  an SRST router handled it");
}
END_TEST

START_TEST(a_file_covers_one_interval_and_goes_to_the_publisher)
{
	up(ENABLED "['CDR File Time Interval'] = 2,");
	press("SEP1", "call", "9999", 100);
	ck_assert_uint_eq(files("cdr/_cdr_StandAloneCluster_02_202501011000_1"), 1);
	verbs_advance(20);
	ck_assert_uint_eq(files("cdr/cdr_StandAloneCluster_02_202501011000_1"), 1);
	verbs_advance(6);
	press("SEP3", "call", "9999", 1);
	ck_assert_uint_eq(files("cdr_repository/cdr_StandAloneCluster_02_202501011000_1"), 1);
	ck_assert_uint_eq(files("cdr/_cdr_StandAloneCluster_02_202501011002_2"), 1);
	ck_assert_uint_eq(files("*/*"), 2);
}
END_TEST

START_TEST(a_restart_completes_the_open_file)
{
	up(ENABLED);
	press("SEP1", "call", "9999", 1);
	run("kill", "ccm2", "callmanager");
	verbs_advance(100);
	ck_assert_uint_eq(files("cdr/_cdr_*"), 1);
	run("start", "ccm2", "callmanager");
	verbs_advance(7);
	ck_assert_uint_eq(files("cdr_repository/cdr_*"), 1);
	has_records(1);
}
END_TEST

START_TEST(files_wait_while_the_publisher_is_down_or_cut_off)
{
	up(ENABLED);
	run(_i ? "cut" : "kill", "ccm1", _i ? "ccm2" : NULL);
	press("SEP1", "call", "9999", 70);
	press("SEP3", "call", "9999", 50);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailed"), 0);
	verbs_advance(10);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailed"), 1);
	verbs_advance(120);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailed:"), 1);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailedContinues:"), 2);
	has_records(2);
	run("cdr", NULL, NULL);
	verb_says("Files on ccm2: 0 open, 2 waiting");
	run(_i ? "heal" : "start", "ccm1", _i ? "ccm2" : NULL);
	verbs_advance(60);
	ck_assert_uint_eq(files("cdr_repository/cdr_*"), 2);
	ck_assert_uint_eq(alarms("CDRAgentSendFileFailed"), 3);
}
END_TEST

START_TEST(text_stays_in_its_cell_and_out_of_the_path)
{
	up(ENABLED "['Cluster ID'] = '=a,\"b\"/../_c',");
	press("SEP1", "call", "9999", 1);
	has_records(1);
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
