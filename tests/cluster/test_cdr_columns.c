/* The columns of call detail records, and changes of their parameters, in virtual time. The expected
 * values are those of "CDR Field Descriptions" and "CDR Examples" in Cisco's Call Reporting and Billing
 * Administration Guide. */
#include <stdio.h>

#include "tests/lib/cdr_bed.h"
#include "tests/lib/suite.h"

/* Phone n has the number 100n and the address 127.1.2.n. B is on ccm2, and the others are on ccm1. */
#define A "SEP000000000001"
#define B "SEP000000000002"
#define C "SEP000000000003"
#define D "SEP000000000004"

#define FLAG	   "parameter callmanager 'CDR Enabled Flag' "
#define SHORT_FLAG "parameter callmanager 'CDR Log Calls with Zero Duration Flag' "

static const char topology[] =
	"return { nodes = { 'ccm1', 'ccm2' },"
	"groups = { a = { 'ccm1' }, b = { 'ccm2' } }, pools = { a = 'a', b = 'b', far = 'b' },"
	"sites = { far = { pools = { 'far' } } },"
	"partitions = { 'PSTN' }, search_spaces = { out = { 'PSTN' } },"
	"phones = { { '" A "', dn = '1001', pool = 'a', css = 'out', extension_mobility = true },"
	"{ '" B "', dn = '1002', pool = 'far', extension_mobility = true, cfur = '1003' },"
	"{ '" C "', dn = '1003', pool = 'a' },"
	"{ '" D "', dn = '1004', pool = 'a', cfna = '1002' },"
	"{ 'SEP5', dn = '1005', pool = 'b', sip = true, digest_user = 'eve', digest_password = 'e' "
	"} },"
	"ports = { { 'PORT', dn = '6001', pool = 'b', cfof = '1003' } },"
	"numbers = { { '2001' }, { '2002' } },"
	"device_profiles = { { 'Alice', lines = { '2001' }, users = { 'alice' } },"
	"{ 'Bob', lines = { '2002' }, users = { 'bob' } } },"
	"login_services = { { 'Login', nodes = { 'ccm1' } } },"
	"users = { alice = { password = 'a' }, bob = { password = 'b' },"
	"ivr = { application = true, password = 'ivr', devices = { 'PORT', '" C "' },"
	"groups = { 'Standard CTI Enabled' } } },"
	"park_numbers = { { '8000', node = 'ccm2' } },"
	"line_groups = { { 'g', members = { '1002' } } },"
	"hunt_lists = { { 'l', group = 'a', line_groups = { 'g' } } },"
	"hunt_pilots = { { '70XX', hunt_list = 'l' } },"
	"sip_trunks = { { 'carrier', destinations = { '127.c.0.90', '127.c.0.91' }, pool = 'b' } },"
	"gateways = { { '192.0.2.1', protocol = 'H.323', pool = 'b' },"
	"{ 'pri', protocol = 'MGCP', pool = 'b' } },"
	"route_patterns = { { '9.XXXX', discard = 'PreDot', trunk = 'carrier', partition = 'PSTN' "
	"},"
	"{ '51', gateway = '192.0.2.1' }, { '52', gateway = 'pri' } }, parameters = { %s } }";

static void up(const char *parameters)
{
	char text[sizeof(topology) + 200];

	snprintf(text, sizeof(text), topology, parameters);
	verbs_up_as(text);
	verbs_advance(5);
}

static void administer(const char *words)
{
	cdr_run("administer", words, NULL);
	verbs_advance(2);
}

static void start_application(void)
{
	const struct sim_app_spec spec = { .name = "ivr",
					   .user = "ivr",
					   .password = "ivr",
					   .ctimanagers = (const char *[]){ "ccm2" },
					   .ctimanagers_n = 1 };
	struct sim_program *app;

	ck_assert_msg(sim_host_app(verbs.host, &spec, &app, &verbs.err) == 0, "%s", verbs.err.text);
	verbs_advance(2);
}

static void application(const char *verb, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_APP, verb, "ivr", first, second) == 0, "%s", verbs.err.text);
	verbs_advance(1);
}

/* ---- devices -------------------------------------------------------------------------------- */

START_TEST(phones_have_signaling_addresses_even_if_nobody_answers)
{
	up(ALL);
	cdr_press(A, "call", "1002", 1);
	cdr_press(A, "hangup", NULL, 1);
	cdr_talk(A, "1002", B, 3);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(2);
	cdr_record(
		"duration=0 origIpv4v6Addr=127.1.2.1 destIpv4v6Addr=127.1.2.2 origIpAddr=16908671 "
		"destIpAddr=33685887 origMediaTransportAddress_IP=0 origMediaCap_Bandwidth=0");
	cdr_record(
		"duration=3 origIpAddr=16908671 destIpAddr=33685887 IncomingProtocolID=0 "
		"destMediaTransportAddress_IP=1694499199 origMediaCap_maxFramesPerPacket=20 "
		"destMediaCap_Bandwidth=64 origDTMFMethod=1 destDTMFMethod=1 callSecuredStatus=0 "
		"originalCalledPartyPattern=1002 finalCalledPartyPattern=1002 "
		"lastRedirectingPartyPattern=1002 calledPartyPatternUsage=2");
}
END_TEST

START_TEST(a_trunk_has_the_address_of_its_far_end)
{
	up(ALL);
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "start_outside", "", "name", "carrier",
				    "destination", _i ? "2" : "1", NULL),
			 0);
	verbs_advance(1);
	cdr_talk("carrier", "1001", A, 2);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(1);
	cdr_record(_i ? "origIpv4v6Addr=127.1.0.91" : "origIpv4v6Addr=127.1.0.90");
	cdr_record("origDeviceName=carrier IncomingProtocolID=1 OutgoingProtocolID=0 "
		   "origDTMFMethod=2 destIpv4v6Addr=127.1.2.1");
}
END_TEST

START_TEST(a_call_to_a_trunk_names_its_route_pattern)
{
	up(ALL);
	cdr_run("start_outside", "carrier", NULL);
	cdr_press(A, "call", "95555", 1);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(1);
	cdr_record("destDeviceName=carrier destIpv4v6Addr=127.1.0.90 OutgoingProtocolID=1 "
		   "finalCalledPartyPattern=9.XXXX finalCalledPartyNumberPartition=PSTN "
		   "originalCalledPartyPattern=9.XXXX calledPartyPatternUsage=5 duration=0");
}
END_TEST

/* Nothing listens at the first destination. */
START_TEST(a_call_to_a_trunk_names_the_destination_that_took_it)
{
	up(ALL);
	ck_assert_int_eq(verb_typed(SIM_ON_CLUSTER, "start_outside", "", "name", "carrier",
				    "destination", "2", "respond", "answer", NULL),
			 0);
	cdr_press(A, "call", "95555", 70);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(1);
	cdr_record("destDeviceName=carrier destIpv4v6Addr=127.1.0.91 OutgoingProtocolID=1");
}
END_TEST

START_TEST(a_gateway_has_an_address_and_a_protocol)
{
	size_t row;

	up(ALL);
	cdr_press(A, "call", "51", 1);
	cdr_press(A, "hangup", NULL, 1);
	cdr_talk("pri", "1001", A, 2);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(2);
	row = cdr_record("destIpv4v6Addr=192.0.2.1 OutgoingProtocolID=2 origSpan=0");
	ck_assert_str_eq(cdr_cell(row, "destSpan"), cdr_cell(row, "destLegIdentifier"));
	row = cdr_record("origDeviceName=pri IncomingProtocolID=4 origSpan=0");
	ck_assert_str_ne(cdr_cell(row, "origIpAddr"), "0");
	ck_assert_str_ne(cdr_cell(row, "origIpAddr"),
			 cdr_cell(row, "origMediaTransportAddress_IP"));
}
END_TEST

START_TEST(an_outside_phone_has_the_address_that_it_registered_from)
{
	size_t answered;

	up(ALL);
	cdr_run("start_outside", "1005", NULL);
	verbs_advance(2);
	cdr_talk(A, "1005", "1005", 2);
	cdr_press(A, "hangup", NULL, 1);
	cdr_press(A, "call", "1005", 1);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(2);
	answered = cdr_record("duration=2");
	ck_assert_str_eq(cdr_cell(cdr_record("duration=0"), "destIpAddr"),
			 cdr_cell(answered, "destMediaTransportAddress_IP"));
}
END_TEST

START_TEST(an_encrypted_call_is_secured)
{
	verbs_up_as("return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },"
		    "parameters = { " ALL " },"
		    "phones = { { 'SEP1', count = 2, dn = '1001', encrypted = true },"
		    "{ 'SEP3', dn = '1003' } } }");
	verbs_advance(2);
	cdr_talk("SEP1", "1002", "SEP2", 2);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_talk("SEP1", "1003", "SEP3", 2);
	cdr_press("SEP1", "hangup", NULL, 1);
	cdr_has_records(2);
	cdr_record("destDeviceName=SEP2 callSecuredStatus=2");
	cdr_record("destDeviceName=SEP3 callSecuredStatus=0");
}
END_TEST

/* In one case, only the caller's node writes records, and only since after the logins. */
START_TEST(a_record_names_the_users_who_were_logged_in_during_the_call)
{
	up(_i ? "" : ALL);
	cdr_press(A, "login", "alice", 1);
	cdr_press(B, "login", "bob", 15);
	if (_i)
		administer("add " FLAG "ccm1 True");
	administer("change enduser bob --userid robert");
	cdr_talk(A, "2002", B, 2);
	cdr_press(A, "logout", NULL, 1);
	cdr_press(B, "logout", NULL, 1);
	cdr_press(B, "hangup", NULL, 15);
	cdr_talk(A, "1002", B, 2);
	cdr_press(B, "hangup", NULL, 1);
	cdr_has_records(2);
	cdr_record("callingPartyNumber=2001 callingPartyUnicodeLoginUserID=alice "
		   "finalCalledPartyUnicodeLoginUserID=robert");
	cdr_record("callingPartyNumber=1001 callingPartyUnicodeLoginUserID= "
		   "finalCalledPartyUnicodeLoginUserID=");
}
END_TEST

START_TEST(a_transferred_call_names_both_users_and_addresses)
{
	up(ALL);
	cdr_press(A, "login", "alice", 1);
	cdr_press(B, "login", "bob", 15);
	cdr_talk(A, "1003", C, 1);
	cdr_press(C, "transfer", NULL, 1);
	cdr_press(C, "dial", "2002", 1);
	cdr_press(B, "answer", NULL, 1);
	cdr_press(C, "transfer", NULL, 2);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(3);
	cdr_record(
		"joinOnBehalfOf=10 callingPartyUnicodeLoginUserID=alice origIpv4v6Addr=127.1.2.1 "
		"finalCalledPartyUnicodeLoginUserID=bob destIpv4v6Addr=127.1.2.2");
}
END_TEST

/* ---- redirects ------------------------------------------------------------------------------ */

static void ends_at_c(const char *columns)
{
	cdr_press(C, "answer", NULL, 2);
	cdr_press(C, "hangup", NULL, 1);
	cdr_has_records(1);
	cdr_record("finalCalledPartyNumber=1003 lastRedirectRedirectOnBehalfOf=5 duration=2");
	cdr_record(columns);
}

/* The phone is known to be gone before the call, or turns out to be gone while it is called. */
START_TEST(a_call_to_an_unregistered_phone_has_reason_178)
{
	up(ENABLED);
	cdr_run(_i ? "fail_wan" : "kill", _i ? "far" : "ccm2", NULL);
	verbs_advance(2);
	cdr_press(A, "call", "1002", 60);
	ends_at_c("originalCalledPartyNumber=1002 origCalledPartyRedirectReason=178 "
		  "lastRedirectRedirectReason=178 origCalledPartyRedirectOnBehalfOf=5");
}
END_TEST

START_TEST(no_answer_and_unregistered_are_told_apart_in_one_call)
{
	up(ENABLED);
	cdr_run("kill", "ccm2", NULL);
	verbs_advance(5);
	cdr_press(A, "call", "1004", 13);
	ends_at_c("originalCalledPartyNumber=1004 origCalledPartyRedirectReason=2 "
		  "lastRedirectDn=1002 lastRedirectRedirectReason=178");
}
END_TEST

START_TEST(a_call_whose_application_fails_has_reason_82)
{
	up(ENABLED);
	start_application();
	application("open", "PORT", NULL);
	cdr_press(A, "call", "6001", 1);
	cdr_run("kill", "app:ivr", NULL);
	verbs_advance(2);
	ends_at_c("originalCalledPartyNumber=6001 origCalledPartyRedirectReason=82 "
		  "lastRedirectRedirectReason=82 origCalledPartyRedirectOnBehalfOf=5");
}
END_TEST

START_TEST(a_blind_transfer_has_reason_34)
{
	up(ENABLED);
	start_application();
	application("open", C, NULL);
	cdr_talk(A, "1003", C, 2);
	application("transfer", C, "1002");
	cdr_press(B, "answer", NULL, 3);
	cdr_press(B, "hangup", NULL, 1);
	cdr_has_records(2);
	cdr_record("destDeviceName=" C " origCallTerminationOnBehalfOf=10 origCause_value=393216");
	cdr_record("originalCalledPartyNumber=1002 lastRedirectDn=1003 joinOnBehalfOf=10 "
		   "lastRedirectRedirectReason=34 lastRedirectRedirectOnBehalfOf=10");
}
END_TEST

START_TEST(a_parked_call_that_reverts_has_reasons_7_and_11)
{
	up(ENABLED);
	cdr_talk(A, "1002", B, 2);
	cdr_press(B, "park", NULL, 61);
	cdr_press(B, "answer", NULL, 3);
	cdr_press(B, "hangup", NULL, 1);
	cdr_has_records(3);
	cdr_record("callingPartyNumber=1001 originalCalledPartyNumber=1002 duration=3 "
		   "origCalledPartyRedirectReason=7 lastRedirectRedirectReason=11 joinOnBehalfOf=3 "
		   "origCalledPartyRedirectOnBehalfOf=3 lastRedirectRedirectOnBehalfOf=3");
}
END_TEST

START_TEST(the_parties_of_a_conference_share_an_id_and_name_the_controller)
{
	static const char *const parties[] = { A, B, C };
	char wanted[400], id[16] = "";

	up(ENABLED);
	cdr_talk(A, "1002", B, 2);
	cdr_press(A, "conference", NULL, 1);
	cdr_press(A, "dial", "1003", 1);
	cdr_press(C, "answer", NULL, 2);
	cdr_press(A, "conference", NULL, 5);
	cdr_press(C, "hangup", NULL, 3);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(6);
	for (size_t i = 0; i < 3; i++) {
		snprintf(wanted, sizeof(wanted),
			 "origDeviceName=%s lastRedirectDn=b0019901001 "
			 "finalCalledPartyNumber=b0019901001 "
			 "origCalledPartyRedirectOnBehalfOf=4 lastRedirectRedirectOnBehalfOf=4 "
			 "comment=ConfControllerDn=1001;ConfControllerDeviceName=" A,
			 parties[i]);
		if (!i)
			snprintf(id, sizeof(id), "%s",
				 cdr_cell(cdr_record(wanted), "destConversationId"));
		ck_assert_str_eq(cdr_cell(cdr_record(wanted), "destConversationId"), id);
	}
	ck_assert_str_ne(id, "0");
	cdr_record("finalCalledPartyNumber=1002 lastRedirectDn=b0019901001 destConversationId=0 "
		   "lastRedirectRedirectReason=98 origCalledPartyRedirectOnBehalfOf=0");
}
END_TEST

START_TEST(only_an_answered_hunt_has_the_pilot_columns)
{
	up(ALL);
	cdr_press(A, "call", "7001", 1);
	cdr_press(A, "hangup", NULL, 1);
	cdr_talk(A, "7001", B, 2);
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(2);
	cdr_record("duration=0 huntPilotDN= huntPilotPattern= calledPartyPatternUsage=7");
	cdr_record("duration=2 huntPilotDN=7001 huntPilotPattern=70XX finalCalledPartyPattern=70XX "
		   "destIpv4v6Addr=127.1.2.2");
}
END_TEST

/* ---- parameters ----------------------------------------------------------------------------- */

START_TEST(the_flag_at_the_end_of_a_call_decides)
{
	up("");
	cdr_talk(A, "1002", B, 3);
	administer("change " FLAG "--value True");
	cdr_talk(C, "1004", D, 1);
	cdr_press(A, "hangup", NULL, 1);
	administer("change " FLAG "--value False");
	cdr_press(C, "hangup", NULL, 70);
	cdr_has_records(1);
	cdr_record("callingPartyNumber=1001 duration=7 destDeviceName=" B " destNodeId=2 "
		   "origIpv4v6Addr=127.1.2.1 destIpv4v6Addr=127.1.2.2");
	cdr_run("cdr", NULL, NULL);
	verb_says_not("Files on");
}
END_TEST

START_TEST(a_lost_call_that_began_without_records_is_not_denied)
{
	up("");
	cdr_talk(A, "1002", B, 3);
	administer("change " FLAG "--value True");
	cdr_run("kill", "ccm1", NULL);
	cdr_run("kill", "ccm2", NULL);
	verbs_advance(1);
	cdr_run("cdr", NULL, NULL);
	verb_says_not("No call has lost");
	verb_explains("began while records were off");
}
END_TEST

START_TEST(a_node_can_override_the_flag)
{
	up(ENABLED);
	administer("add " FLAG "ccm1 False");
	cdr_press(A, "call", "4444", 1);
	cdr_press(B, "call", "4444", 1);
	administer("remove " FLAG "ccm1");
	cdr_press(C, "call", "4444", 1);
	cdr_has_records(2);
	cdr_record("callingPartyNumber=1002");
	cdr_record("callingPartyNumber=1003");
}
END_TEST

START_TEST(the_zero_duration_flag_applies_to_a_call_that_rings)
{
	up(_i ? ALL : ENABLED);
	cdr_press(A, "call", "1002", 1);
	administer(_i ? "change " SHORT_FLAG "--value False" : "change " SHORT_FLAG "--value True");
	cdr_press(A, "hangup", NULL, 1);
	cdr_has_records(!_i);
}
END_TEST

START_TEST(a_shorter_interval_closes_the_open_file)
{
	up(ENABLED "['CDR File Time Interval'] = 1440,");
	cdr_press(A, "call", "4444", 70);
	cdr_run("cdr", NULL, NULL);
	verb_says("Files on ccm1: 1 open");
	administer("change parameter enterprise 'CDR File Time Interval' --value 1");
	verbs_advance(70);
	cdr_run("cdr", NULL, NULL);
	verb_says_not("Files on");
	cdr_has_records(1);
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
		CASE(phones_have_signaling_addresses_even_if_nobody_answers),
		BOTH(a_trunk_has_the_address_of_its_far_end),
		CASE(a_call_to_a_trunk_names_its_route_pattern),
		CASE(a_call_to_a_trunk_names_the_destination_that_took_it),
		CASE(a_gateway_has_an_address_and_a_protocol),
		CASE(an_outside_phone_has_the_address_that_it_registered_from),
		CASE(an_encrypted_call_is_secured),
		BOTH(a_record_names_the_users_who_were_logged_in_during_the_call),
		CASE(a_transferred_call_names_both_users_and_addresses),
		BOTH(a_call_to_an_unregistered_phone_has_reason_178),
		CASE(no_answer_and_unregistered_are_told_apart_in_one_call),
		CASE(a_call_whose_application_fails_has_reason_82),
		CASE(a_blind_transfer_has_reason_34),
		CASE(a_parked_call_that_reverts_has_reasons_7_and_11),
		CASE(the_parties_of_a_conference_share_an_id_and_name_the_controller),
		CASE(only_an_answered_hunt_has_the_pilot_columns),
		CASE(the_flag_at_the_end_of_a_call_decides),
		CASE(a_lost_call_that_began_without_records_is_not_denied),
		CASE(a_node_can_override_the_flag),
		BOTH(the_zero_duration_flag_applies_to_a_call_that_rings),
		CASE(a_shorter_interval_closes_the_open_file),
	};

	return suite_main(argc, argv, "cluster/test_cdr_columns", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
