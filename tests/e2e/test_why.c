/* rehome why, asked of a running cluster while things go wrong. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

static void done(const char *line)
{
	ck_assert_msg(rehome_run("%s", line) == 0, "%s: %s", line, rehome_output);
}

/* Asks until the answer has it: what the programs do takes its time. */
static void why_says(const char *name, const char *what)
{
	char words[80];

	snprintf(words, sizeof(words), "why %s", name);
	rehome_until(0, words, what);
}

/* A port is at its CallManager before its application has been told so. */
static void call_1003(void)
{
	while (rehome_run("app ivr call CTIP_6001 1003") != 0)
		rehome_says("LINE_OUT_OF_SERVICE");
}

START_TEST(cmf_08_why_names_the_call_that_a_port_waits_for)
{
	char call[64];

	done("up three-nodes");
	done("start-app ivr --ctimanagers ccm3,ccm1");
	why_says("ivr", "The application ivr (user ivr) has been in service on ccm3");
	why_says("CTIP_6001", "CTIP_6001 is not registered.\nNo application has it open");
	done("app ivr open CTIP_6001");
	why_says("CTIP_6001", "CTIP_6001 has been registered on ccm1 since");
	done("kill ccm1");
	why_says("CTIP_6001", "CTIP_6001 has been registered on ccm2 since");
	rehome_says("The CallManager on ccm1 was killed");
	why_says("SEP000000000003", "SEP000000000003 has been registered on ccm2 since");
	call_1003();
	why_says("SEP000000000003", "ACCEPTED");
	rehome_press(3, "answer");
	why_says("SEP000000000003", "CONNECTED");
	done("start ccm1");
	why_says("CTIP_6001", "rehomes only when it is idle");
	rehome_says("ccm1 is available");
	ck_assert_int_eq(sscanf(strstr(rehome_output, "2|"), "%63[0-9|]", call), 1);
	ck_assert_int_eq(rehome_run("why %s", call), 0);
	rehome_says("is on line 6001 of CTIP_6001");
	rehome_says("is on line 1003 of SEP000000000003");
	why_says("SEP000000000003", "moves only when it is idle");
	done("phone SEP000000000003 hangup");
	why_says("CTIP_6001", "CTIP_6001 has been registered on ccm1 since");
	why_says("SEP000000000003", "SEP000000000003 has been registered on ccm1 since");
	why_says(call, "1003 hung up");
	ck_assert_int_eq(rehome_run("why 2|1"), 2);
	rehome_says("there is no call 2|");
}
END_TEST

START_TEST(why_says_what_has_no_member_left_and_what_nobody_knows)
{
	done("up three-nodes");
	done("start-app ivr --ctimanagers ccm3");
	why_says("ivr", "has been in service");
	done("app ivr open CTIP_6001");
	done("kill ccm1");
	done("kill ccm2");
	why_says("CTIP_6001", "CTIP_6001 is not registered.\nThe CallManager on ccm1 was killed");
	why_says("CTIP_6001", "opens it again when a member of its group is available");
	why_says("SEP000000000001",
		 "SEP000000000001 is not registered.\nThe CallManager on ccm1 was killed");
	done("kill ccm3");
	why_says("ivr", "which is out of service");
	done("kill app:ivr");
	why_says("ivr", "The application ivr was killed");
	ck_assert_int_eq(rehome_run("why nonsense"), 2);
	rehome_says("'nonsense' is not a device, application or call");
	ck_assert_int_eq(rehome_run("why 1002"), 0);
	rehome_says("SEP000000000002 is not registered.");
}
END_TEST

START_TEST(cmf_15_why_knows_sip_phones_and_their_calls)
{
	done("up sip-phones");
	why_says("SEP000000000001", "SEP000000000001 has been registered on ccm1 since");
	why_says("SEP000000000001 --processes", "SIPStationD");
	done("phone SEP000000000001 call 1002");
	why_says("SEP000000000001", "OTHER PARTY\n1|");
	done("kill ccm1");
	why_says("SEP000000000001", "The CallManager on ccm1 was killed");
	done("start ccm1");
	why_says("SEP000000000001", "SEP000000000001 has been registered on ccm1 since");
}
END_TEST

/* These facts come from the log file of a process that is stopped. */
START_TEST(a_frozen_callmanager_is_described_from_its_log)
{
	done("up three-nodes");
	done("freeze ccm1");
	why_says("1001", "was last known to be registered on ccm1");
	done("status");
	rehome_says("ccm1           registered (last known)");
	done("status --json");
	rehome_says("\"last_known\":[{\"node\":\"ccm1\"");
	done("platform ccm1 'show risdb query phone'");
	rehome_says("Total count in phone table = 8");
}
END_TEST

START_TEST(a_twin_repeats_the_calls_and_faults_of_a_real_cluster)
{
	pid_t pid;

	done("up company");
	why_says("911 --from 1002",
		 "leave through the gateway hq-gw1 as 911, and\nconnect with audio");
	done("phone 1001 call 911");
	why_says("911 --from 1002",
		 "leave through the gateway hq-gw2 as 911, and\nconnect with audio");
	done("unplug 3001");
	why_says("3001 --from 1002", "Forward Unregistered of 3001 sends the call to 1001");
	rehome_says("The phone is unplugged");

	/* No command tells the twin of this. */
	ck_assert_int_eq(rehome_processes("callmanager", "sub2", &pid), 1);
	kill(pid, SIGKILL);
	why_says("1003 --from 1002 --json", "cannot follow what has happened to sub2:callmanager");
	rehome_says("\"followed\": \"callmanager\"");
}
END_TEST

START_TEST(a_twin_does_not_repeat_a_call_with_a_later_configuration)
{
	done("up --nodes 2");
	done("phone 1002 call 1003");
	rehome_press(3, "answer");
	rehome_talk(3);
	done("admin add line SEP000000000002 2 1222");
	why_says("1222 --from 1001", "1222 is a line of");
	rehome_says("would fail");
	done("phone 1003 hangup");
	done("admin change number 1003 --cfa 1005");
	why_says("1004 --from 1002", "1004 answers");
	ck_assert(!rehome_said("first hangs up"));
	done("lock-database");
	done("why 1004 --from 1001 --json");
	rehome_says("because the database is locked");
}
END_TEST

START_TEST(a_twin_stops_at_an_application_and_at_a_real_far_end)
{
	done("up sip-lab");
	why_says("5000 --from 1001 --json", "\"followed\": \"application\"");
	why_says("91234 --from 1001 --json", "\"followed\": \"far end\"");
	rehome_says("\"sent\": \"1234\"");
	done("start-outside lab-trunk --respond 486");
	why_says("91234 --from 1001", "would fail with busy tone");
	done("trace ccm1");
	ck_assert(!rehome_said("91234"));
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)
	const struct suite_case cases[] = {
		CASE(cmf_08_why_names_the_call_that_a_port_waits_for),
		CASE(why_says_what_has_no_member_left_and_what_nobody_knows),
		CASE(a_frozen_callmanager_is_described_from_its_log),
		CASE(cmf_15_why_knows_sip_phones_and_their_calls),
		CASE(a_twin_repeats_the_calls_and_faults_of_a_real_cluster),
		CASE(a_twin_does_not_repeat_a_call_with_a_later_configuration),
		CASE(a_twin_stops_at_an_application_and_at_a_real_far_end),
	};

	return suite_main(argc, argv, "e2e/test_why", cases, sizeof(cases) / sizeof(cases[0]));
}
