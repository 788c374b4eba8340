/* What was done in the console, as the scenario that does it again. */
#include "sim/tools/console/session.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#define MS 1000000LL
#define ALARM(name, node, peer)                                                                    \
	"%UC_CALLMANAGER-3-" name ": %[NodeID=" node "][RemoteNodeID=" peer "]: a sentence"

static struct session *session;
static size_t deeds;

static void set_up(void)
{
	session = session_new();
	session_topology(session, "three-nodes", NULL);
	deeds = 0;
}

static void tear_down(void)
{
	session_destroy(&session);
}

static void act(int64_t began_ms, int64_t ended_ms, const char *line, bool held)
{
	size_t number = session_begin(session, began_ms * MS, line, held);

	session_end(session, number, ended_ms * MS, ++deeds, true);
}

static void alarm_at(int64_t ms, const char *line)
{
	session_alarm(session, ms * MS, line, strlen(line));
}

#define SETTLE	    "settle \"30s\"\n"
#define REST	    SETTLE "c:rest() -- clears the faults, and checks that the cluster recovers\n"
#define QUIET(time) "never(c, \"DeviceUnregistered\", within \"" time "\")\n"

static void reads(const char *lines)
{
	char all[2000];
	char *text = session_text(session, 0);

	snprintf(all, sizeof(all),
		 "-- Recorded in the console.\nlocal c = cluster \"three-nodes\"\n\n%s", lines);
	ck_assert_str_eq(text, all);
	free(text);
}

START_TEST(between_two_lines_passes_the_time_that_neither_took)
{
	act(1000, 1000, "c:kill(\"ccm1\")", false);
	act(2000, 5000, "c:start(\"ccm1\")", false);
	act(7540, 7540, "c:kill(\"ccm2\")", false);
	reads("c:kill(\"ccm1\")\n" QUIET(
		"0.5s") "advance \"0.5s\"\nc:start(\"ccm1\")\nadvance \"2.5s\"\n"
			"c:kill(\"ccm2\")\n" REST);
}
END_TEST

START_TEST(what_was_done_while_time_stood_is_done_at_that_very_moment)
{
	act(1000, 1000, "c:kill(\"ccm1\")", true);
	act(1012, 1012, "c:kill(\"ccm2\")", true);
	act(1012, 1012, "c:kill(\"ccm3\")", true);
	reads("c:kill(\"ccm1\")\nadvance "
	      "\"12.000000ms\"\nc:kill(\"ccm2\")\nc:kill(\"ccm3\")\n" REST);
}
END_TEST

START_TEST(what_is_undone_first_had_been_done_before)
{
	act(1000, 1000, "c:start(\"ccm3:ctimanager\")", true);
	act(1000, 1000, "c:kill(\"ccm1\")", true);
	act(1000, 1000, "c:start(\"ccm1:callmanager\")", true);
	act(1000, 1000, "c:heal(\"ccm1\", \"ccm2\")", true);
	act(1000, 1000, "c:repair_replication(\"ccm2\")", true);
	act(1000, 1000, "c:restore_wan(\"b\")", true);
	act(1000, 1000, "c:free_disk()", true);
	reads("c:kill(\"ccm3:ctimanager\") -- state before recording began\n"
	      "c:cut(\"ccm1\", \"ccm2\") -- state before recording began\n"
	      "c:break_replication(\"ccm2\") -- state before recording began\n"
	      "c:fail_wan(\"b\") -- state before recording began\n"
	      "c:fill_disk() -- state before recording began\n"
	      "c:start(\"ccm3:ctimanager\")\nc:kill(\"ccm1\")\nc:start(\"ccm1:callmanager\")\n"
	      "c:heal(\"ccm1\", "
	      "\"ccm2\")\nc:repair_replication(\"ccm2\")\nc:restore_wan(\"b\")\nc:free_disk()"
	      "\n" REST);
}
END_TEST

START_TEST(what_was_refused_is_no_line)
{
	session_end(session, session_begin(session, 1000 * MS, "c:kill(\"ccm1\")", false),
		    1000 * MS, 1, false);
	act(2000, 2000, "c:kill(\"ccm2\")", false);
	reads("c:kill(\"ccm2\")\n" REST);
}
END_TEST

START_TEST(phones_are_checked_after_a_fault_and_before_they_answer)
{
	act(1000, 1000, "c:kill(\"ccm1\")", false);
	alarm_at(1002, "%UC_CALLMANAGER-6-DeviceRegistered: "
		       "%[DeviceName=SEP000000000001][NodeID=ccm2]: registered");
	act(1002, 1002, "c:phone(\"A\"):call(\"1002\")", false);
	act(2002, 2002, "c:phone(\"B\"):answer()", false);
	reads("c:kill(\"ccm1\")\nc:phone(\"SEP000000000001\"):wait_for_node(\"ccm2\")\n"
	      "c:phone(\"A\"):call(\"1002\")\nadvance \"1.0s\"\nc:phone(\"B\"):wait_for_state "
	      "\"RINGING\"\n"
	      "c:phone(\"B\"):answer()\n" SETTLE);
}
END_TEST

#define SEEN "expect(c, \"SDLLinkOOS\", { NodeID = \"ccm2\", RemoteNodeID = \"1\" })\n"

START_TEST(what_a_node_noticed_of_it_is_expected)
{
	act(1000, 1000, "c:kill(\"ccm1\")", false);
	alarm_at(1001, ALARM("SDLLinkISV", "ccm2", "3"));
	alarm_at(1100, ALARM("SDLLinkOOS", "ccm2", "1"));
	act(3100, 3100, "c:phone(\"SEP1\"):hangup()", false);
	alarm_at(3200, ALARM("SDLLinkOOS", "ccm2", "3"));
	reads("c:kill(\"ccm1\")\n" SEEN "advance \"2.0s\"\nc:phone(\"SEP1\"):hangup()\n" SETTLE);
}
END_TEST

/* It has not been noticed yet there, and what is done next does not wait for it. */
START_TEST(after_a_step_back_only_what_is_still_so_is_expected)
{
	act(1000, 1000, "c:kill(\"ccm1\")", true);
	alarm_at(1100, ALARM("SDLLinkOOS", "ccm2", "1"));
	act(1200, 1200, "c:freeze(\"ccm2\")", true);
	session_forget_alarms(session);
	session_cut(session, deeds = 1); /* to 1050 */
	act(1050, 1050, "c:freeze(\"ccm3\")", true);
	reads("c:kill(\"ccm1\")\nadvance \"50.000000ms\"\nc:freeze(\"ccm3\")\n" REST);
	/* To 1150: the alarm is lived through again, before what is not done then is forgotten. */
	session_forget_alarms(session);
	alarm_at(1100, ALARM("SDLLinkOOS", "ccm2", "1"));
	session_cut(session, 2);
	reads("c:kill(\"ccm1\")\nadvance \"50.000000ms\"\nc:freeze(\"ccm3\")\n" SEEN SETTLE);
}
END_TEST

START_TEST(a_phone_that_moves_during_a_later_action_is_checked_there)
{
	act(1000, 1000, "c:fail_wan(\"b\")", false);
	act(31000, 31000, "c:phone(\"A\"):hangup()", false);
	alarm_at(41000, "%UC_CALLMANAGER-6-DeviceRegistered: %[DeviceName=SEP1][NodeID=b:srst]: x");
	reads("c:fail_wan(\"b\")\n" QUIET(
		"5.0s") "advance \"25.0s\"\nc:phone(\"A\"):hangup()\n"
			"c:phone(\"SEP1\"):wait_for_node(\"b:srst\")\n" SETTLE);
}
END_TEST

START_TEST(a_full_recording_says_that_later_actions_are_missing)
{
	char *text;

	while (session_begin(session, 0, "c:heal()", false))
		;
	text = session_text(session, 0);
	ck_assert_ptr_nonnull(strstr(text, "after the first 10000 were not recorded"));
	free(text);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(between_two_lines_passes_the_time_that_neither_took),
		CASE(what_was_done_while_time_stood_is_done_at_that_very_moment),
		CASE(what_is_undone_first_had_been_done_before),
		CASE(what_was_refused_is_no_line),
		CASE(phones_are_checked_after_a_fault_and_before_they_answer),
		CASE(what_a_node_noticed_of_it_is_expected),
		CASE(after_a_step_back_only_what_is_still_so_is_expected),
		CASE(a_phone_that_moves_during_a_later_action_is_checked_there),
		CASE(a_full_recording_says_that_later_actions_are_missing),
	};

	return suite_main(argc, argv, "unit/test_console_session", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
