/* A softphone at a terminal, and the person before it. */
#include "tests/lib/rehome.h"
#include "tests/lib/softphone.h"
#include "tests/lib/suite.h"

#include <sys/ioctl.h>

START_TEST(app_02_calls_are_made_and_taken_by_keys)
{
	struct terminal t;

	softphone_begin(&t, NULL);
	terminal_draws(&t, "no calls");
	terminal_type(&t, "1");
	terminal_draws(&t, "Call: 1");
	terminal_type(&t, "002\n");
	terminal_draws(&t, "it rings at 1002");
	rehome_press(2, "answer");
	terminal_draws(&t, "h hold");
	terminal_type(&t, "h");
	terminal_draws(&t, "h retrieve");
	terminal_type(&t, "n");
	terminal_draws(&t, "Note:");
	terminal_type(&t, "new offer\n");
	terminal_draws(&t, "Note: new offer");
	terminal_type(&t, "x");
	terminal_draws(&t, "placed");
	rehome_press(2, "call 6001");
	terminal_draws(&t, "a answer");
	terminal_type(&t, "a");
	terminal_draws(&t, "h hold");
	softphone_quit(&t);
}
END_TEST

START_TEST(app_02_hanging_up_ends_the_call_in_which_one_talks)
{
	struct terminal t;

	softphone_begin(&t, NULL);
	ck_assert_int_eq(rehome_run("phone SEP000000000003 call 6001"), 0);
	terminal_draws(&t, "a answer");
	terminal_type(&t, "a");
	terminal_draws(&t, "h hold");
	terminal_type(&t, "h");
	terminal_draws(&t, "h retrieve");
	terminal_type(&t, "c1002\n");
	terminal_draws(&t, "Up/Down choose");
	rehome_press(2, "answer");
	terminal_draws(&t, "h hold");
	terminal_type(&t, "x");
	terminal_draws(&t, "the call with 1002 is over");
	terminal_draws(&t, "h retrieve");
	terminal_type(&t, "t1004\n");
	terminal_draws(&t, "it rings at 1004");
	terminal_draws(&t, "complete transfer");
	terminal_type(&t, "x");
	terminal_draws(&t, "h retrieve");
	terminal_type(&t, "h");
	terminal_draws(&t, "h hold");
	softphone_quit(&t);
}
END_TEST

START_TEST(app_02_who_calls_during_another_call_is_answered_by_the_same_key)
{
	struct terminal t;

	softphone_begin(&t, NULL);
	ck_assert_int_eq(rehome_run("phone SEP000000000002 call 6001"), 0);
	terminal_draws(&t, "a answer");
	terminal_type(&t, "a");
	terminal_draws(&t, "h hold");
	terminal_type(&t, "h");
	terminal_draws(&t, "h retrieve");
	ck_assert_int_eq(rehome_run("phone SEP000000000003 call 6001"), 0);
	terminal_draws(&t, "a answer");
	terminal_type(&t, "a");
	terminal_draws(&t, "connected with 1003");
	softphone_quit(&t);
}
END_TEST

START_TEST(app_08_says_where_its_ctimanager_is_gone_and_follows_its_terminal)
{
	struct winsize small = { .ws_row = 12, .ws_col = 50 };
	struct terminal t;

	softphone_begin(&t, NULL);
	ck_assert_int_eq(rehome_run("kill ccm1:ctimanager"), 0);
	terminal_draws(&t, "connected to the CTIManager of node 2");
	ck_assert_int_eq(ioctl(t.fd, TIOCSWINSZ, &small), 0);
	terminal_draws(&t, "q quit");
	small.ws_row = 2;
	small.ws_col = 5;
	ck_assert_int_eq(ioctl(t.fd, TIOCSWINSZ, &small), 0);
	terminal_type(&t, "c\033\t\t");
	small.ws_row = 30;
	small.ws_col = 132;
	ck_assert_int_eq(ioctl(t.fd, TIOCSWINSZ, &small), 0);
	terminal_draws(&t, "Directory");
	softphone_quit(&t);
}
END_TEST

START_TEST(app_02_nothing_is_cut_off_at_the_edge_of_the_terminal)
{
	struct winsize small = { .ws_row = 20, .ws_col = 50 };
	struct terminal t;

	softphone_begin(&t, NULL);
	terminal_type(&t, "v1002\n");
	terminal_draws(&t, "6001  all calls go to 1002");
	ck_assert_int_eq(ioctl(t.fd, TIOCSWINSZ, &small), 0);
	terminal_type(&t, "c1003\n");
	terminal_draws(&t, "x hang up");
	terminal_draws(&t, "v forward");
	rehome_press(3, "answer");
	terminal_draws(&t, "h hold");
	rehome_talk(3);
	ck_assert_int_eq(rehome_run("kill ccm1:callmanager"), 0);
	terminal_draws(&t, "and hang up");
	softphone_quit(&t);
}
END_TEST

static void set_up_people(void)
{
	rehome_set_up();
	ck_assert_msg(rehome_run("up softphones") == 0, "%s", rehome_output);
	for (int i = 0; rehome_run("softphone ada forward") != 0; i++)
		rehome_pause(i); /* until its line is in service */
}

START_TEST(app_01_a_command_prints_whom_it_finds_in_the_directory)
{
	ck_assert_int_eq(rehome_run("softphone ada search Cleo"), 0);
	ck_assert_str_eq(rehome_output, "1003 Cleo Marsh\n");
	ck_assert_int_eq(rehome_run("softphone ada search Zoe"), 0);
	ck_assert_str_eq(rehome_output, "nobody by that name or number\n");
}
END_TEST

START_TEST(app_01_a_command_that_the_cluster_refuses_fails)
{
	ck_assert_int_eq(rehome_run("softphone ada unpark 7799"), 1);
	rehome_says("this is no call park number");
	ck_assert_int_eq(rehome_run("softphone ada call 1003"), 0);
	rehome_press(3, "answer");
	rehome_until(-1, "softphone ada hold", "not now; the call with 1003: on hold");
	rehome_until(-1, "softphone ada retrieve", "not now; the call with 1003: connected");
	/* The present call is put on hold first. */
	ck_assert_int_eq(rehome_run("softphone ada unpark 7799"), 1);
	rehome_says("this is no call park number");
}
END_TEST

START_TEST(app_01_who_picks_up_without_a_pickup_group_is_told_so)
{
	ck_assert_int_eq(rehome_run("softphone ada pickup"), 1);
	rehome_says("this line is in no pickup group");
}
END_TEST

START_TEST(app_01_somebody_is_called_by_name)
{
	ck_assert_int_eq(rehome_run("softphone ada call Cleo"), 0);
	rehome_press(3, "answer");
	ck_assert_int_eq(rehome_run("softphone ada call Zoe"), 1);
	rehome_says("nobody by that name");
	ck_assert_int_eq(rehome_run("softphone ada call a"), 1);
	rehome_says("which one? ");
	rehome_says("1004 Dan Petrov");
}
END_TEST

START_TEST(app_01_a_call_is_passed_on_by_name)
{
	ck_assert_int_eq(rehome_run("softphone ada forward Eve"), 0);
	ck_assert_int_eq(rehome_run("phone SEP000000000003 call 6001"), 0);
	rehome_press(11, "answer");
	ck_assert_int_eq(rehome_run("softphone ada forward"), 0);
	ck_assert_int_eq(rehome_run("softphone ada call Dan"), 0);
	rehome_press(4, "answer");
	for (int i = 0; rehome_run("softphone ada transfer Zoe") != 1 || !rehome_said("nobody");
	     i++)
		rehome_pause(i); /* until they are connected */
	ck_assert_int_eq(rehome_run("softphone ada transfer Ben"), 0);
	rehome_press(2, "answer");
	for (int i = 0; rehome_run("softphone ada transfer") != 0; i++)
		rehome_pause(i);
	ck_assert_int_eq(rehome_run("phone SEP000000000001 call 6001"), 0);
	for (int i = 0; rehome_run("softphone ada redirect Fay") != 0; i++)
		rehome_pause(i);
	for (int i = 0; rehome_run("softphone fay answer") != 0; i++)
		rehome_pause(i);
}
END_TEST

START_TEST(app_01_who_has_no_call_for_that_is_told_so)
{
	ck_assert_int_eq(rehome_run("softphone ada hangup"), 1);
	rehome_says("there is no call");
	ck_assert_int_eq(rehome_run("softphone ada call 1003"), 0);
	rehome_until(1, "softphone ada retrieve", "not now; the call with 1003: rings there");
}
END_TEST

START_TEST(app_08_who_waits_for_a_ctimanager_is_told_so_once)
{
	rehome_write("late.lua",
		     "strict(false) local c = cluster 'softphones'\n"
		     "c:kill('ccm1', 'ctimanager')\n"
		     "local m = mark()\n"
		     "local desk = c:app('desk', { kind = 'softphone', user = 'ben', "
		     "ctimanagers = { 'ccm1' }, config = { phone = 'SEP000000000002' } })\n"
		     "advance '250s'\n"
		     "assert(seen(desk, 'Shown', from(m)) == 1)\n");
	ck_assert_msg(rehome_run("run %s/late.lua --no-report", rehome_place) == 0, "%s",
		      rehome_output);
}
END_TEST

static void set_up(void)
{
	rehome_set_up();
	rehome_up_with_short_timers("");
}

#define CASE(t)	       SUITE_CASE_WITH(t, set_up, rehome_tear_down)
#define CASE_PEOPLE(t) SUITE_CASE_WITH(t, set_up_people, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(app_02_calls_are_made_and_taken_by_keys),
		CASE(app_02_hanging_up_ends_the_call_in_which_one_talks),
		CASE(app_02_who_calls_during_another_call_is_answered_by_the_same_key),
		CASE(app_08_says_where_its_ctimanager_is_gone_and_follows_its_terminal),
		CASE(app_02_nothing_is_cut_off_at_the_edge_of_the_terminal),
		SUITE_CASE_WITH(app_08_who_waits_for_a_ctimanager_is_told_so_once, rehome_set_up,
				rehome_tear_down),
		CASE_PEOPLE(app_01_a_command_prints_whom_it_finds_in_the_directory),
		CASE_PEOPLE(app_01_a_command_that_the_cluster_refuses_fails),
		CASE_PEOPLE(app_01_who_picks_up_without_a_pickup_group_is_told_so),
		CASE_PEOPLE(app_01_somebody_is_called_by_name),
		CASE_PEOPLE(app_01_a_call_is_passed_on_by_name),
		CASE_PEOPLE(app_01_who_has_no_call_for_that_is_told_so),
	};

	return suite_main(argc, argv, "e2e/test_softphone", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
