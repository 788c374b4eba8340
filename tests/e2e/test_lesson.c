/* rehome lesson, as a student and a teacher use it. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/terminal.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static char answers[200];

static void answer(const char *text)
{
	FILE *f;

	snprintf(answers, sizeof(answers), "%s/answers", rehome_place);
	f = fopen(answers, "w");
	ck_assert_ptr_nonnull(f);
	fputs(text, f);
	fclose(f);
}

static int take(const char *options)
{
	return rehome_run("lesson 01-callmanager-dies --report %s/r --answers %s %s", rehome_place,
			  answers, options);
}

START_TEST(lessons_are_listed_with_what_they_are_about)
{
	ck_assert_int_eq(rehome_run("lesson"), 0);
	rehome_tells((const char *[]){ "SCORE\n", "00-introduction  ",
				       "  Introduction to the terms", "-/600 (next)\n",
				       "01-callmanager-dies  ", "-/300\n", NULL });
	rehome_says("11-power-failure");
	ck_assert_int_eq(rehome_run("lesson moon"), 2);
	rehome_says("there is no lesson 'moon', and no such file; 'rehome lesson' lists them");
}
END_TEST

START_TEST(lessons_are_grouped_by_chapter_and_need_no_clause)
{
	static const char *const chapters[] = { "Phones", "Apps", "Phones", "Apps" };

	ck_assert_int_eq(chdir(rehome_place), 0);
	ck_assert(mkdir("sim", 0700) == 0 && mkdir("sim/lessons", 0700) == 0);
	for (int i = 0; i < 4; i++) {
		char path[40], text[200];

		snprintf(path, sizeof(path), "sim/lessons/0%d-x.lua", i);
		snprintf(text, sizeof(text),
			 "lesson { title = 'T%d', text = 'Text', chapter = '%s' }\n"
			 "cluster 'three-nodes' goal('Goal', true, '')\n",
			 i, chapters[i]);
		rehome_write(path, text);
	}
	ck_assert_int_eq(rehome_run("lesson"), 0);
	rehome_says("SCORE\n\nPhones\n00-x    T0     -/100 (next)\n02-x    T2     -/100\n"
		    "\nApps\n01-x    T1     -/100\n03-x    T3     -/100\n");
	ck_assert_int_eq(rehome_run("lesson --json"), 0);
	rehome_says("\"chapter\": \"Apps\"");
	ck_assert(strstr(rehome_output, "01-x") < strstr(rehome_output, "02-x"));
	ck_assert_int_eq(rehome_typed("", "lesson 2 --export out.json"), 0);
	rehome_tells((const char *[]){ "\nT2\n\nText", "next: rehome lesson 01-x (T1)", NULL });
	ck_assert(rehome_wrote("out.json", "\"clause\": \"\""));
	ck_assert_int_eq(rehome_typed("", "lesson 3"), 0);
	ck_assert(!rehome_said("next:"));
}
END_TEST

/* The correct answers, as release 68d249a worded them. */
static const char *const released[][2] = {
	{ "1", "ccm2\nit stays in service\n4 2 3 1\n" },
	{ "02", "CTIP_6002 only\nREHOME_TO_HIGHER_PRIORITY_CM\nwhen its call has ended\n" },
	{ "no-member-left", "nowhere\nno: it stays open, out of service, and comes back by "
			    "itself\nNOCALLMANAGER_AVAILABLE\n" },
	{ "04-phones-move-by-themselves", "it goes on\nwhen its user has hung up\nAt once\n" },
	{ "5",
	  "2 3 1 4\nccm1\nit goes on, and the application gets it back as an existing call\n" },
	{ "6", "it stays where it is\nit goes to ccm1\n" },
	{ "7", "1008, the CFOF number\n1007, the CFNA number\n" },
	{ "08", "nothing\nafter about 10 s\nat once\n" },
	{ "09", "after about 3 s\nCLUSTER_LINK_FAILURE, when the link is given up\nit throws it "
		"away\nccm1\n" },
	{ "10", "ccm2\nccm1\nccm1\n" },
	{ "11", "CTIMANAGER_FAILURE\n3 4 1 2\nthe route point only\n" },
};

START_TEST(lessons_are_found_by_number_or_name_and_accept_released_answers)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	for (size_t i = 0; i < sizeof(released) / sizeof(released[0]); i++) {
		answer(released[i][1]);
		/* The report directory of the first lesson must not hide lesson 11. */
		ck_assert_msg(
			rehome_run("lesson %s --answers answers --export class.csv --report 11",
				   released[i][0]) == 0,
			"%s", rehome_output);
	}
	ck_assert(rehome_wrote("class.csv", ",01-callmanager-dies,"));
	ck_assert(rehome_wrote("class.csv", ",11-power-failure,"));
}
END_TEST

START_TEST(the_introduction_is_lesson_0)
{
	static const char *const names[] = { "0", "00", "introduction", "00-introduction" };

	answer("ccm1\nthe CallManager on ccm1\nyes\n6001\nccm2\nit rehomes by itself\n");
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		ck_assert_int_eq(rehome_run("lesson %s --report %s/r --answers %s", names[i],
					    rehome_place, answers),
				 0);
		rehome_tells((const char *[]){ "\n\nStep 2 of 7: Registration\n", "6 of 6 correct",
					       NULL });
	}
}
END_TEST

START_TEST(the_choices_of_an_ordering_question_can_contain_commas)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("commas.lua", "lesson { title = 't', clause = 'CMF-01', text = 't' }\n"
				   "cluster 'three-nodes'\n"
				   "local steps = { 'stop', 'stop, then start', 'wait, wait' }\n"
				   "reveal(ask_order('Order?', steps), steps, 'why')\n");
	answer("1 2 3\n");
	ck_assert_int_eq(rehome_run("lesson commas.lua --answers answers"), 0);
	answer("2 3 1\n");
	ck_assert_int_eq(rehome_run("lesson commas.lua --answers answers"), 1);
	rehome_says("50 of 100 points");
}
END_TEST

START_TEST(an_unknown_lesson_points_to_the_list)
{
	static const char *const commands[] = { "lesson 0-", "lesson 99", "lesson 1x",
						"lesson 4294967297", "console --play 99" };

	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
		ck_assert_int_eq(rehome_run("%s", commands[i]), 2);
		rehome_tells((const char *[]){ "there is no lesson", "'rehome lesson' lists them",
					       NULL });
	}
}
END_TEST

START_TEST(who_knows_it_all_passes)
{
	answer("2\nit stays in service\n4 2 3 1\n");
	ck_assert_int_eq(take(""), 0);
	rehome_says("? Where will port 6001 be registered afterwards?\n    1  ccm1\n");
	rehome_says("= correct: ccm2\n");
	rehome_says("3 of 3 correct, 300 of 300 points\n");
	rehome_says(
		"/report.html\nnext: rehome lesson 02-rehome (The primary CallManager returns)\n");
	ck_assert(!rehome_said("CTIP_6001") && !rehome_said("OutOfService"));
	answer("\ufeffAnna\r\n3. 4 2 3 1\r\n1) b\r\nQ2: it stays in service\r\n");
	ck_assert_int_eq(take(""), 0);
	rehome_says("answers:1: the line is not graded, because it is taken as a name or title");
}
END_TEST

START_TEST(no_word_is_broken_at_the_edge_of_a_terminal)
{
	struct terminal t;
	char report[200];
	char *const argv[] = { rehome_program,
			       (char *)"lesson",
			       (char *)"01-callmanager-dies",
			       (char *)"--report",
			       report,
			       (char *)"--answers",
			       answers,
			       (char *)"--narrate",
			       NULL };

	answer("2\nit stays in service\n4 2 3 1\n");
	snprintf(report, sizeof(report), "%s/r", rehome_place);
	terminal_start(&t, argv);
	terminal_shows(&t, "It connects to the\r\nCTIManager on ccm3");
	terminal_shows(&t, "menu: LineOutOfService CTIP_6001\r\n                           cause=");
	terminal_shows(&t, "3 of 3 correct");
	while (read(t.fd, t.shown, sizeof(t.shown)) > 0)
		;
	ck_assert_int_eq(waitpid(t.pid, NULL, 0), t.pid);
	close(t.fd);
}
END_TEST

/* Reads the 12 choices "c1" to "c12" from the screen. at[n] gets the displayed number of "cN". */
static void read_choices(struct terminal *t, int at[13])
{
	bool shuffled = false;

	for (int i = 1; i <= 12; i++) {
		char text[20];
		long n;

		snprintf(text, sizeof(text), "    %d  c", i);
		terminal_shows(t, text);
		while (!strchr(t->shown, '\n'))
			ck_assert_int_eq(read(t->fd, memset(strchr(t->shown, 0), 0, 2), 1), 1);
		n = strtol(t->shown, NULL, 10);
		ck_assert(n >= 1 && n <= 12);
		at[n] = i;
		shuffled = shuffled || n != i;
	}
	ck_assert(shuffled); /* all but one of 12! orders are */
}

START_TEST(a_person_answers_by_the_numbers_of_shuffled_choices)
{
	char *const argv[] = { rehome_program, (char *)"lesson", (char *)"mixed.lua", NULL };
	struct terminal t;
	char typed[20];
	int at[13] = { 0 };

	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("mixed.lua", "cluster 'three-nodes'\n"
				  "local all = {} for i = 1, 12 do all[i] = 'c' .. i end\n"
				  "reveal(ask('One?', all), 'c5', '')\n"
				  "reveal(ask_order('All?', all), all, '')\n"
				  "goal('Set', choose('Set?', all, 'c2') == 'c2', '')\n");
	terminal_start(&t, argv);
	read_choices(&t, at);
	snprintf(typed, sizeof(typed), "%d\n", at[5]);
	terminal_type(&t, typed);
	read_choices(&t, at);
	for (int n = 1; n <= 12; n++) {
		snprintf(typed, sizeof(typed), "%d%c", at[n], n < 12 ? ' ' : '\n');
		terminal_type(&t, typed);
	}
	terminal_shows(&t, "Set?\r\n    1  c1\r\n    2  c2\r\n    3  c3\r\n");
	terminal_type(&t, "2\n");
	terminal_shows(&t, "3 of 3 correct");
	while (read(t.fd, t.shown, sizeof(t.shown)) > 0)
		;
	ck_assert_int_eq(waitpid(t.pid, NULL, 0), t.pid);
	close(t.fd);
}
END_TEST

START_TEST(who_knows_a_part_is_told_the_rest_and_gets_a_part_of_the_points)
{
	answer("1\n2\n4,2,1,3\n");
	ck_assert_int_eq(take(""), 1);
	rehome_says("= the correct answer is: ccm2\n  your answer: ccm1\n  The port moves");
	rehome_says("  partly correct: 33 of 100 points\n");
	rehome_says("1 of 3 correct, 133 of 300 points\n");
	answer("2\n");
	ck_assert_int_eq(take(""), 1);
	rehome_says("(no answer)");
	rehome_says("1 of 3 correct, 100 of 300 points\n");
}
END_TEST

static const struct {
	const char *answers, *says;
} slips[] = {
	{ "5\n", "answers:1: '5' is not a choice; enter a number from 1 to 4" },
	{ "1\nmoon\n", "answers:2: 'moon' is not a choice; enter a number from 1 to 3" },
	{ "1\n1\n1 2 3\n", "answers:3: expected 4 numbers, got 3" },
	{ "1\n1\n1 2 3 3\n", "answers:3: '3' is repeated" },
	{ "1. 2\n1. 2\n", "answers:2: '1. 2' has the same number as an earlier line" },
};

START_TEST(an_answer_in_a_file_that_is_none_is_named_by_its_line)
{
	answer(slips[_i].answers);
	ck_assert_int_eq(take(""), 2);
	rehome_says(slips[_i].says);
}
END_TEST

START_TEST(a_class_is_one_csv_file_and_a_student_one_json_file)
{
	char csv[200];
	char text[4000];
	size_t n;
	FILE *f;

	answer("2\n2\n4 2 3 1\n");
	snprintf(csv, sizeof(csv), "--export %s/class.csv --student anna", rehome_place);
	ck_assert_int_eq(take(csv), 0);
	answer("1\n2\n4 2 3 1\n");
	snprintf(csv, sizeof(csv), "--export %s/class.csv --student ben", rehome_place);
	ck_assert_int_eq(take(csv), 1);
	snprintf(csv, sizeof(csv), "%s/class.csv", rehome_place);
	f = fopen(csv, "r");
	ck_assert_ptr_nonnull(f);
	n = fread(text, 1, sizeof(text) - 1, f);
	fclose(f);
	text[n] = '\0';
	ck_assert_int_eq(strncmp(text, "name,lesson,clause,question,given,right,points\nanna,", 51),
			 0);
	ck_assert_ptr_nonnull(strstr(text,
				     "\nben,01-callmanager-dies,CMF-01,Where will port 6001 be "
				     "registered afterwards?,ccm1,ccm2,0\n"));
	snprintf(csv, sizeof(csv), "--export %s/ben.json --student ben", rehome_place);
	ck_assert_int_eq(take(csv), 1);
	snprintf(csv, sizeof(csv), "--export %s/ben.txt", rehome_place);
	ck_assert_int_eq(take(csv), 2);
	rehome_says("must end in .csv or .json");
	ck_assert(!rehome_said("registered afterwards?")); /* before he has answered */
}
END_TEST

static const struct {
	const char *lesson, *says;
} wrong[] = {
	{ "lesson { title = 'x' }\n", "lesson { title =" },
	{ "lesson { title = 'x', text = 'y', chapter = {} }\n", "chapter = \"...\"" },
	{ "lesson { title = 'x', text = 'y', recap = true }\n", "recap = \"...\"" },
	{ "ask('x', { 'one' })\n", "2 to 12 answers" },
	{ "ask('x', { 'one', 'one' })\n", "'one' appears twice among the answers" },
	{ "local q = ask('x', { 'one', 'two' })\nreveal(q, 'three', '')\n",
	  "'three' is not among the answers of 'x'" },
	{ "local q = ask_order('x', { 'a', 'b', 'c' })\nreveal(q, { 'a', 'b' }, '')\n",
	  "must include every answer" },
	{ "local c = cluster 'three-nodes'\n", "has no questions" },
	{ "cluster 'three-nodes' choose('x', { 'a', 'b' }, 'a')\n", "has no questions" },
	{ "choose('x', { 'a', 'b' }, 'c')\n", "'c' is not among the answers of 'x'" },
	{ "step('title')\n", "mine.lua:1:" },
	{ "goal('x', true, '', 'hint')\n", "the options of goal must be a table" },
	{ "goal('x', true, '', { on = '1001' })\n", "'on' and 'shows' must be used together" },
	{ "goal('x', true, '', { on = 1001, shows = 'x' })\n", "on is a number, not a string" },
	{ "reveal(ask('x', { 'a', 'b' }), 'a', '', { hint = 'x' })\n", "'hint'" },
	{ "callout('1001')\n", "mine.lua:1: bad argument #2 to 'callout'" },
	{ "board { title = 'x' }\n", "either a user, or a title and 1 to 12 items" },
	{ "board { user = 'a', title = 'x', { 'y' } }\n", "either a user, or a title" },
	{ "board { usr = 'a' }\n", "either a user, or a title" },
	{ "board { title = 'x', { 'y' }, 'z' }\n", "write item 2 of the board as" },
	{ "board { title = 'x', { 'y', state = 'ok' } }\n", "write item 1 of the board as" },
};

START_TEST(a_teachers_slip_is_told_with_its_line)
{
	char path[200];
	FILE *f;

	snprintf(path, sizeof(path), "%s/mine.lua", rehome_place);
	f = fopen(path, "w");
	ck_assert_ptr_nonnull(f);
	fputs(wrong[_i].lesson, f);
	fclose(f);
	answer("1\n");
	ck_assert_int_eq(
		rehome_run("lesson %s --report %s/r --answers %s", path, rehome_place, answers), 2);
	rehome_says(wrong[_i].says);
}
END_TEST

START_TEST(steps_are_reflowed_and_a_scenario_can_have_its_own_step)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("steps.lua", "assert(cluster 'three-nodes')\n"
				  "step('One', ' a\\n\\tb \\n \\n\\n c\\n') step('Two', 'd')\n");
	ck_assert_int_eq(rehome_run("run steps.lua"), 0);
	rehome_says("\nStep 1 of 2: One\na b\n\nc\n\nStep 2 of 2: Two\nd\n");
	rehome_write("own.lua", "assert(cluster 'three-nodes')\n"
				"function step(n) return n + 1 end goal, choose = step(1), 3\n"
				"board, callout = {}, nil\n"
				"step = goal + choose say('own ' .. step)\n");
	ck_assert_int_eq(rehome_run("run own.lua"), 0);
	rehome_says("own 5\n");
}
END_TEST

START_TEST(a_terminal_has_the_lists_and_the_recap)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("list.lua", "lesson { title = 'T', text = 'Text', recap = 'One.\\n\\tTwo.' }\n"
				 "cluster 'three-nodes'\n"
				 "board { title = 'List', { 'a', state = 'open' }, { 'b' } }\n"
				 "goal('Goal', true, 'Why')\n");
	ck_assert_int_eq(rehome_typed("", "lesson list.lua"), 0);
	rehome_tells((const char *[]){ "\nList\n  open    a\n          b\n", "Why",
				       "\nRecap\nOne. Two.\n", "100 of 100 points", NULL });
}
END_TEST

START_TEST(an_explanation_can_point_at_the_map)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("on.lua", "cluster 'three-nodes'\n"
			       "reveal(ask('x', { 'a', 'b' }), 'a', ('why'):gsub('w', 'W'))\n"
			       "goal('y', true, 'why', { on = '1001', shows = 'on ccm1' })\n");
	ck_assert_int_eq(rehome_typed("a\n", "lesson on.lua"), 0);
	ck_assert(rehome_wrote("rehome-report/on-virtual-1/report.html",
			       "\"reveal\":1,\"on\":\"1001\",\"shows\":[\"on ccm1\"]"));
	rehome_write(
		"list.lua",
		"cluster 'three-nodes' goal('y', true, 'why', { on = '1001', shows = { {} } })");
	ck_assert_int_eq(rehome_run("run list.lua"), 2);
	rehome_says("'shows' must be a text, or a list");
}
END_TEST

START_TEST(a_missed_goal_costs_points_but_fails_only_the_reference_solution)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("c.lua", "lesson { title = 't', clause = 'CMF-01', text = 't' }\n"
			      "cluster 'three-nodes'\n"
			      "goal('First', choose('One?', { 'x', 'y' }, 'y') == 'y', 'why')\n"
			      "local _, n = choose('Two?', { 'x', 'y' }, 'x')\n"
			      "goal('Second', n - 1, 'why')\n");
	answer("1. y\n2. y\n");
	ck_assert_int_eq(rehome_run("lesson c.lua --answers answers"), 0);
	answer("x\ny\n");
	ck_assert_int_eq(rehome_run("lesson c.lua --answers answers --export c.csv"), 1);
	rehome_tells((const char *[]){ "Goal: First\n= not met\n", "Goal: Second\n= met\n",
				       "1 of 2 goals met, 100 of 200 points", NULL });
	ck_assert(rehome_wrote("c.csv", "One?,x,,\n,c,CMF-01,First,not met,met,0\n"));
	answer("");
	ck_assert_int_eq(rehome_run("lesson c.lua --answers answers"), 1);
	rehome_says("0 of 2 goals met");
	ck_assert_int_eq(rehome_run("run c.lua"), 1);
	rehome_says("c.lua:5: the reference solution misses the goal 'Second'");
}
END_TEST

START_TEST(a_missed_goal_shows_its_hint_until_the_solution_is_requested)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("h.lua", "cluster 'three-nodes'\n"
			      "goal('Goal', choose('One?', { 'x', 'y' }, 'y') == 'y', 'Take y.',\n"
			      "     { hint = 'Not\\n\\tx.' })\n");
	ck_assert_int_eq(rehome_typed("x\n", "lesson h.lua"), 1);
	rehome_tells((const char *[]){ "= not met\n  Hint: Not x.\n", "--solutions", NULL });
	ck_assert(!rehome_said("Take y."));
	ck_assert_int_eq(rehome_typed("x\n", "lesson h.lua --solutions"), 1);
	rehome_says("= not met\n  Take y.\n");
	ck_assert_int_eq(rehome_typed("y\n", "lesson h.lua"), 0);
	rehome_says("= met\n  Take y.\n");
	ck_assert(!rehome_said("Hint") && !rehome_said("--solutions"));
}
END_TEST

START_TEST(the_best_score_of_the_users_own_answers_is_kept)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	answer("3\n1\n");
	ck_assert_int_eq(rehome_run("lesson 6 --answers answers"), 0);
	ck_assert_int_eq(rehome_typed("3\n1\n", "lesson 6 --student s1"), 0);
	ck_assert_int_eq(rehome_typed("3\n", "lesson 6"), 1);
	ck_assert_int_eq(access("rehome/lessons.json", F_OK), -1);
	ck_assert_int_eq(rehome_typed("3\n2\n", "lesson 6"), 1);
	ck_assert(rehome_wrote("rehome/lessons.json", "\"06-the-primary-returns\": 100"));
	ck_assert_int_eq(rehome_typed("3\n1\n", "lesson 6"), 0);
	ck_assert_int_eq(rehome_typed("1\n2\n", "lesson 6"), 1);
	ck_assert_int_eq(rehome_typed("2\n1\n2\n1\n1\n1\n", "lesson 0"), 1);
	ck_assert_int_eq(rehome_run("lesson"), 0);
	rehome_tells((const char *[]){ " 0/600\n", "00 (next)\n", " 200/200\n", NULL });
}
END_TEST

START_TEST(an_unusable_progress_file_is_reported_and_left_alone)
{
	static const char *const damaged[] = { "{\"points\": {\"x\": 1", "[]", "{\"points\": []}",
					       "{\"points\": {\"x\": \"many\"}}" };

	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("rehome", "not a folder");
	ck_assert_int_eq(rehome_typed("3\n1\n", "lesson 6"), 0);
	rehome_says("warning: your score is not saved: ");
	ck_assert(unlink("rehome") == 0 && mkdir("rehome", 0700) == 0);
	for (size_t i = 0; i < sizeof(damaged) / sizeof(damaged[0]); i++) {
		rehome_write("rehome/lessons.json", damaged[i]);
		ck_assert_int_eq(rehome_typed("3\n1\n", "lesson 6"), 0);
		rehome_tells((const char *[]){ "your score is not saved: ", "lessons.json", NULL });
		ck_assert(rehome_wrote("rehome/lessons.json", damaged[i]));
	}
	ck_assert_int_eq(rehome_run("lesson"), 0);
	rehome_says("warning: your scores are not shown: ");
	rehome_says("-/600 (next)");
}
END_TEST

START_TEST(a_new_lesson_can_be_taken)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	ck_assert_int_eq(rehome_run("new lesson mine"), 0);
	rehome_says("mine.lua: created; take it with: rehome lesson mine.lua\n");
	ck_assert(rehome_wrote("mine.lua", "{ on = \"1001\", shows = \"on ccm2\" }"));
	ck_assert_int_eq(rehome_typed("ccm2\n", "lesson mine.lua"), 0);
	rehome_says("100 of 100 points");
	rehome_write("one.lua", "return { nodes = { 'ccm1' } }");
	ck_assert_int_eq(rehome_run("new lesson none --topology one.lua"), 2);
	rehome_says("needs a phone with a backup CallManager");
	ck_assert_int_eq(access("none.lua", F_OK), -1);
}
END_TEST

START_TEST(lessons_are_true)
{
	char all[40];
	glob_t files;

	ck_assert_int_eq(glob("sim/lessons/*.lua", 0, NULL, &files), 0);
	snprintf(all, sizeof(all), "%zu passed, 0 failed", files.gl_pathc);
	globfree(&files);
	ck_assert_int_eq(rehome_run("run sim/lessons --host=virtual --small-bundles --report %s/r",
				    rehome_place),
			 0);
	rehome_says(all);
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)
	struct suite_case cases[] = {
		CASE(an_answer_in_a_file_that_is_none_is_named_by_its_line),
		CASE(a_teachers_slip_is_told_with_its_line),
		CASE(lessons_are_listed_with_what_they_are_about),
		CASE(lessons_are_found_by_number_or_name_and_accept_released_answers),
		CASE(lessons_are_grouped_by_chapter_and_need_no_clause),
		CASE(the_introduction_is_lesson_0),
		CASE(the_choices_of_an_ordering_question_can_contain_commas),
		CASE(an_unknown_lesson_points_to_the_list),
		CASE(who_knows_it_all_passes),
		CASE(no_word_is_broken_at_the_edge_of_a_terminal),
		CASE(a_person_answers_by_the_numbers_of_shuffled_choices),
		CASE(who_knows_a_part_is_told_the_rest_and_gets_a_part_of_the_points),
		CASE(a_class_is_one_csv_file_and_a_student_one_json_file),
		CASE(steps_are_reflowed_and_a_scenario_can_have_its_own_step),
		CASE(a_terminal_has_the_lists_and_the_recap),
		CASE(an_explanation_can_point_at_the_map),
		CASE(a_missed_goal_costs_points_but_fails_only_the_reference_solution),
		CASE(a_missed_goal_shows_its_hint_until_the_solution_is_requested),
		CASE(the_best_score_of_the_users_own_answers_is_kept),
		CASE(an_unusable_progress_file_is_reported_and_left_alone),
		CASE(a_new_lesson_can_be_taken),
		CASE(lessons_are_true),
	};

	cases[0].loop_to = (int)(sizeof(slips) / sizeof(slips[0]));
	cases[1].loop_to = (int)(sizeof(wrong) / sizeof(wrong[0]));
	return suite_main(argc, argv, "e2e/test_lesson", cases, sizeof(cases) / sizeof(cases[0]));
}
