/* The help is complete and fits 80 columns, and it finds the pages of the manual. */
#include <string.h>

#include "sim/base/spelling.h"
#include "sim/cli/section.h"
#include "sim/verb/usage.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

typedef __attribute__((format(printf, 1, 2))) int runner(const char *format, ...);

/* Checks the width of the output, then joins its lines so that wrapped text can be found. */
static void fits(runner *run, int status, const char *command, const char *suffix)
{
	char *to = rehome_output;
	size_t column = 0;
	bool json = false;

	ck_assert_msg(run("%s %s", command, suffix) == status, "%s %s: %s", command, suffix,
		      rehome_output);
	for (const char *from = rehome_output; *from; from++) {
		column = *from == '\n' ? 0 : column + 1;
		json = column && (json || (column == 3 && *from == '{'));
		if (column > (json || !strcmp(command, "manual") ? 100 : 80))
			ck_abort_msg("%s %s: a line is too long at '%.40s'", command, suffix, from);
		if (*from != '\n' && *from != ' ')
			*to++ = *from;
		else if (to > rehome_output && to[-1] != ' ')
			*to++ = ' ';
	}
	*to = '\0';
}

/* The line of the output that lists the command, or NULL. Lists of names have no full stop. */
static const char *row_of(const char *command)
{
	char name[100];
	const size_t n = (size_t)snprintf(name, sizeof(name), " %s", sim_hyphenated(command).text);

	for (const char *at = rehome_output; (at = strstr(at, name)); at++) {
		const char *line = at;

		while (line > rehome_output && line[-1] != '\n')
			line--;
		if (*line == ' ' && strchr(" ,", at[-1]) && strchr(" ,\n", at[n]) &&
		    (at[n] != ' ' || at[n + 1] == ' ') &&
		    (at < strstr(line + 2, "  ") || at[strcspn(at, ".\n")] != '.'))
			return line;
	}
	return NULL;
}

START_TEST(every_form_of_help_fits)
{
	static const char *const rows[][2] = {
		{ "help --all", "Global options:" },
		{ "--help --all", "Global options:" },
		{ "--cluster=x --all --help", "Global options:" },
		{ "help help", "Everyday commands:" },
		{ "help set_group", "usage: rehome set-group GROUP NODES" },
		{ "run -h", "-j, --jobs N" },
		{ "shell -h", "-c, --command" },
		{ "help phone call", "usage: rehome phone NAME call NUMBER" },
		{ "help admin", "usage: rehome admin" },
		{ "admin add phone --help", "model" },
		{ "shell -c help", "set-group" },
		{ "shell -c 'help drop-link'", "usage: rehome drop-link" },
		{ "manual", "# Command reference" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		fits(rehome_run, 0, rows[i][0], "");
		rehome_says(rows[i][1]);
	}
	fits(rehome_run, 2, "", "");
	fits(rehome_run, 2, "run", "");
	rehome_says("[--mutant MUTANT]");
}
END_TEST

START_TEST(the_everyday_commands_fit_one_screen)
{
	static const char *const forms[] = { "", "help", "-h", "--cluster=x --help" };
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs), lines = 0;

	ck_assert_int_eq(rehome_run("%s", forms[_i]), *forms[_i] ? 0 : 2);
	for (const char *at = rehome_output; *at; at = strchr(at, '\n') + 1, lines++)
		ck_assert_msg(strcspn(at, "\n") <= 80, "too wide: %.80s", at);
	ck_assert_uint_lt(lines, 24);
	rehome_tells((const char *const[]){ "\n  up, down ", "\n  save ", "\n  phone ",
					    "\n  console ", "\n  apply ", "\n  audit ",
					    "\n  lesson ", "'rehome help --all'", NULL });
	for (const struct sim_verb *v = verbs; v < verbs + n; v++)
		if (v->subject == SIM_ON_CLUSTER)
			ck_assert_msg(!row_of(v->name) == !v->everyday, "%s", v->name);
}
END_TEST

START_TEST(all_commands_fit_66_lines_and_a_fault_shares_the_row_of_its_repair)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs), lines = 0;

	ck_assert_int_eq(rehome_run("help --all"), 0);
	*strstr(rehome_output, "Global options:") = '\0';
	for (const char *at = rehome_output; (at = strstr(at, "\n  ")); at++)
		lines++;
	ck_assert_uint_le(lines, 66);
	for (const struct sim_verb *v = verbs; v < verbs + n; v++) {
		const enum sim_fault_kind end = sim_fault_def(sim_verb_fault(v))->end;

		if (v->subject || !sim_on_command_line(v))
			continue;
		ck_assert_msg(row_of(v->name), "%s is not listed", v->name);
		if (end && end != FAULT_START) /* which repairs several faults */
			ck_assert_msg(row_of(v->name) == row_of(sim_fault_command(end)),
				      "add %s to shared_rows in sim/cli/help.c", v->name);
	}
}
END_TEST

START_TEST(options_for_tools_are_shown_only_on_request)
{
	ck_assert_int_eq(rehome_run("help up"), 0);
	ck_assert(!rehome_said("--owner") && !rehome_said("--rerun"));
	ck_assert_int_eq(rehome_run("help up --all"), 0);
	rehome_tells((const char *const[]){ "--owner", "--rerun", NULL });
}
END_TEST

START_TEST(every_command_is_listed_in_one_section_with_a_short_summary)
{
	const struct sim_verb *verbs;
	size_t listed = 0;

	for (const struct sim_section *s = sim_sections; s->title; s++) {
		fits(rehome_here, 0, "help",
		     s->subject ? sim_subject_def(s->subject)->word : "--all");
		rehome_says(s->title);
		for (const struct sim_verb *v = NULL; (v = sim_section_next(s, v)); listed++) {
			ck_assert_msg(strlen(v->help) <= 61, "%s: the summary is too long",
				      v->name);
			if (!sim_on_command_line(v))
				continue;
			rehome_says(sim_hyphenated(v->name).text);
			if (v->subject)
				rehome_says(v->help);
		}
	}
	ck_assert_msg(listed == sim_verbs(&verbs), "a command on the cluster has no .task");
}
END_TEST

static void explains_arguments(const struct sim_verb *verb)
{
	char command[200], label[100], row[600];

	snprintf(command, sizeof(command), "%s%s%s",
		 verb->subject ? sim_subject_def(verb->subject)->word : "",
		 verb->subject ? " x " : "", sim_hyphenated(verb->name).text);
	fits(rehome_here, 0, command, "--all --help");
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		sim_arg_label(&verb->args[i], label, sizeof(label));
		ck_assert_ptr_null(strchr(label, '_'));
		snprintf(row, sizeof(row), " %s %s", label, verb->args[i].help);
		rehome_says(row);
	}
	if (sim_on_command_line(verb) && verb->args[0].type != SIM_ARG_REST) {
		fits(rehome_here, 2, command, "--bogus");
		sim_verb_usage(verb, row, sizeof(row));
		rehome_says(row);
	}
}

START_TEST(every_argument_is_explained_and_every_usage_error_fits)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	for (size_t i = 0; i < n; i++)
		if (strcmp(verbs[i].name, "admin") != 0) /* it has its own tables */
			explains_arguments(&verbs[i]);
}
END_TEST

START_TEST(a_topic_lists_pages_and_a_misspelled_command_gets_a_suggestion)
{
	ck_assert_int_eq(rehome_run("help sRsT"), 0);
	rehome_says("reference/outages.md");
	ck_assert_int_eq(rehome_run("help statu"), 2);
	rehome_says("did you mean 'status'?");
	ck_assert_int_eq(rehome_run("help srst qqqqq"), 2);
	ck_assert_int_eq(rehome_run("srst --help"), 2);
}
END_TEST

START_TEST(an_installed_manual_is_searched_best_page_first)
{
	rehome_script(
		"",
		"mkdir -p bin share/rehome && cp \"$program\" bin && doc=$PWD/share/doc/rehome\n"
		"bin/rehome help zebra 2>out || [ $? = 2 ]\n"
		"grep -q 'manual: it is not installed' out\n"
		"mkdir -p $doc/reference $doc/guides $doc/html/reference\n"
		"printf '# A\\n```\\n# zebra\\n```\\n' >$doc/guides/a.md\n"
		"printf '# B\\n## Call a zebra\\n## Other\\n' >$doc/guides/b.md\n"
		"echo '# Zebras' >$doc/reference/verbs.md\n"
		"printf '%s\\n' Zebras \"  $doc/reference/verbs.md\" B '  Sections: Call a zebra' "
		"\"  $doc/guides/b.md\" A \"  $doc/guides/a.md\" >expected\n"
		"bin/rehome help zebra | diff expected -\n"
		"bin/rehome help call zebra | grep guides/b.md\n"
		"bin/rehome help call 1001 | grep 'usage: rehome call'\n"
		"bin/rehome help call other | grep 'put them in quotes'\n"
		"bin/rehome help 'call other' | grep guides/b.md\n"
		"touch $doc/html/reference/verbs.html\n"
		"bin/rehome help zebra | grep $doc/html/reference/verbs.html\n");
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE_WITH(the_everyday_commands_fit_one_screen, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(all_commands_fit_66_lines_and_a_fault_shares_the_row_of_its_repair,
				rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(options_for_tools_are_shown_only_on_request, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(every_form_of_help_fits, rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(every_command_is_listed_in_one_section_with_a_short_summary,
				rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(every_argument_is_explained_and_every_usage_error_fits,
				rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(a_topic_lists_pages_and_a_misspelled_command_gets_a_suggestion,
				rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(an_installed_manual_is_searched_best_page_first, rehome_set_up,
				rehome_tear_down),
	};

	cases[0].loop_to = 4;
	return suite_main(argc, argv, "e2e/test_help", cases, sizeof(cases) / sizeof(cases[0]));
}
