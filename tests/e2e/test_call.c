/* Calls by hand: what a person types, and what is seen of it. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/terminal.h"

#include <string.h>

START_TEST(cal_01_a_call_is_placed_and_every_change_of_its_state_is_shown)
{
	static const char *const placed[] = { "1001   SEP000000000001  DIALTONE\n", "DIALING\n",
					      "1002   SEP000000000002  OFFERING      from 1001\n",
					      "RINGBACK      to 1002\n", NULL };
	static const char *const talked[] = { "call> answer 1002",
					      "CONNECTED",
					      "call> hold 1001",
					      "ONHOLD        to 1002",
					      "call> retrieve 1001",
					      "CONNECTED     to 1002",
					      "call> drop SEP000000000002",
					      "IDLE",
					      "IDLE",
					      NULL };
	const char *first;

	ck_assert_msg(rehome_run("call 1001 SEP000000000002") == 0, "%s", rehome_output);
	rehome_tells(placed);
	ck_assert_msg(rehome_typed("answer 1002\nhold 1001\nretrieve 1001\n"
				   "drop SEP000000000002\nquit\nanswer 1002\n",
				   "call") == 0,
		      "%s", rehome_output);
	rehome_tells(talked);
	/* Nothing is read after "quit". */
	first = strstr(rehome_output, "call> answer 1002");
	ck_assert_ptr_nonnull(first);
	ck_assert_ptr_null(strstr(first + 1, "call> answer 1002"));
}
END_TEST

START_TEST(what_a_phone_shows_of_no_call_is_seen)
{
	static const char *const lines[] = { "call> park 1002", "SEP000000000002    shows \"",
					     NULL };

	ck_assert_msg(rehome_typed("call 1001 1002\nanswer 1002\npark 1002\ndrop 1001\nquit\n",
				   "call") == 0,
		      "%s", rehome_output);
	rehome_tells(lines);
}
END_TEST

START_TEST(what_makes_no_sense_is_said_and_ends_nothing)
{
	static const char *const lines[] = {
		"there is no command 'foo'; rehome help --all lists them",
		"number is missing",
		"7777 is not a known number or device; 'who' lists the phones",
		"6001 is not a phone",
		"the phone is missing",
		NULL
	};

	ck_assert_int_eq(rehome_typed("foo 1\ncall 1001\ncall 7777 1001\nanswer 6001\ncall\n"
				      "who\nhelp\n",
				      "call"),
			 2);
	for (size_t i = 0; i < 5; i++)
		rehome_says(lines[i]);
	rehome_says("6001    CTIP_6001");
	rehome_says("hangup PHONE");
	ck_assert_int_eq(rehome_run("call 1001"), 2);
	rehome_says("the destination is missing");
	ck_assert_int_eq(rehome_run("call --help"), 0);
	rehome_says("At the prompt:");
}
END_TEST

START_TEST(app_03_what_an_application_says_to_a_caller_is_seen)
{
	struct terminal t;

	ck_assert_msg(rehome_run("start-app aa --kind autoattendant --user ivr --config front-desk "
				 "--clock 10:00") == 0,
		      "%s", rehome_output);
	rehome_until(0, "trace app:aa", "4 of 4 ports are in service");
	terminal_begin(&t, "call", "call> ");
	terminal_type(&t, "call\u00a01002 5000\n");
	terminal_shows(&t, "SEP000000000002    hears \"Welcome. Dial an extension");
	terminal_end(&t);
}
END_TEST

START_TEST(at_a_terminal_words_are_completed_and_changes_come_while_one_types)
{
	struct terminal t;

	terminal_begin(&t, "call", "call> ");
	terminal_type(&t, "call 1001 1002\n");
	terminal_shows(&t, "RINGBACK      to 1002");
	terminal_type(&t, "hold 10");
	terminal_shows(&t, "hold 10");
	rehome_press(2, "answer");
	terminal_shows(&t, "CONNECTED     to 1002");
	terminal_shows(&t, "hold 10"); /* what was typed stands below the new lines */
	terminal_type(&t, "01\n");
	terminal_shows(&t, "ONHOLD        to 1002");
	terminal_type(&t, "hangu\t1001\n");
	terminal_shows(&t, "IDLE");
	terminal_end(&t);
}
END_TEST

START_TEST(commands_are_accepted_and_completed_in_both_spellings)
{
	struct terminal t;

	ck_assert_msg(rehome_typed("lock-database\nunlock_database\n", "call") == 0, "%s",
		      rehome_output);
	terminal_begin(&t, "call", "call> ");
	terminal_type(&t, "lock-\t\n");
	terminal_shows(&t, "database");
	terminal_type(&t, "unlock_\t\n");
	terminal_shows(&t, "database");
	terminal_end(&t);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up_cluster, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(commands_are_accepted_and_completed_in_both_spellings),
		CASE(cal_01_a_call_is_placed_and_every_change_of_its_state_is_shown),
		CASE(what_a_phone_shows_of_no_call_is_seen),
		CASE(what_makes_no_sense_is_said_and_ends_nothing),
		CASE(app_03_what_an_application_says_to_a_caller_is_seen),
		CASE(at_a_terminal_words_are_completed_and_changes_come_while_one_types),
	};

	return suite_main(argc, argv, "e2e/test_call", cases, sizeof(cases) / sizeof(cases[0]));
}
