/* Commands that are printed to be pasted: their names are quoted, and they stay on one line. */
#include "tests/lib/suite.h"

#include <ctype.h>
#include <ftw.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/base/wrap.h"

START_TEST(a_text_is_one_word_of_a_shell)
{
	char small[14];

	ck_assert_str_eq(SHELL_WORD("sim/scenarios/first.lua"), "sim/scenarios/first.lua");
	ck_assert_str_eq(SHELL_WORD("My Files/a.lua"), "'My Files/a.lua'");
	ck_assert_str_eq(SHELL_WORD("anna's.lua"), "'anna'\"'\"'s.lua'");
	ck_assert_str_eq(SHELL_WORD("$(a)"), "'$(a)'");
	ck_assert_str_eq(SHELL_WORD(""), "''");
	ck_assert_str_eq(shell_text("a b c d e f g h", small, sizeof(small)), "'a b c d'");
}
END_TEST

START_TEST(no_name_is_read_as_an_option)
{
	ck_assert_str_eq(SHELL_PATH("-my lab.db"), "./'-my lab.db'");
	ck_assert_str_eq(SHELL_PATH("lab.db"), "lab.db");
	ck_assert_str_eq(SHELL_ARGUMENTS("a b", "1", "--password", "-"), "'a b' 1 --password -");
	ck_assert_str_eq(SHELL_ARGUMENTS("-h"), "-- -h");
	ck_assert_str_eq(SHELL_ARGUMENTS("--css", "--pool"), "-- --css --pool");
	ck_assert_str_eq(SHELL_ARGUMENTS("--a", "1", "--css", "b"), "--css b -- --a 1");
	ck_assert_str_eq(SHELL_ARGUMENTS("a", "--css", "--help"), "a --css=--help");
}
END_TEST

/* The shell would run the rest of a broken line as another command. */
START_TEST(a_command_with_quoted_names_is_not_wrapped)
{
	static const char *const around[][2] = {
		{ "", "" }, { "'", "'" }, { "\"", "\"" }, { "('", "')" }
	};
	char command[200], text[300], *wrapped;
	size_t size;
	FILE *out = checked_memstream(&wrapped, &size);

	snprintf(command, sizeof(command), "rehome admin --database %s change node %s --site x",
		 SHELL_WORD("my lab; a, b.db"), SHELL_WORD("it's ' ; \"n\" "));
	snprintf(text, sizeof(text), "to fix it: %s%s%s; then go on\n", around[_i][0], command,
		 around[_i][1]);
	sim_wrap_to(out, text, 20);
	fclose(out);
	ck_assert_msg(strstr(wrapped, command) && !strstr(wrapped, "; then"), "%s", wrapped);
	free(wrapped);
}
END_TEST

/* ---- the format strings in the sources ---- */

/* A command ends at its closing quote, or else at punctuation. Some hints omit "rehome". */
#define COMMAND                                                                                    \
	"'rehome[^']*|\\\\\"rehome[ %][^\\]*|'[a-z-]+ %s'|"                                        \
	"(^|[:;,] |  )rehome[ %]([^;,:(\\]|:[^ ])*"
/* Arguments that need no quotes: words from Rehome's own tables, and options that are built from
 * numbers or quoted words. Never add the name of an object or a path. */
#define SAFE                                                                                       \
	"SHELL_(WORD|PATH|ARGUMENTS)\\(|\\? \"[^\"]*\"[[:space:]]*: \"[^\"]*\"$|"                  \
	"^(listing_command|kind_of|sim_subject_def|sim_hyphenated|sim_nearest_hint|admin_kind_at|" \
	"change_cluster_option)\\(|^((w->)?(kind|operation)->name|kind|(job\\.)?verb|"             \
	"(end_of_)?options|speed|busy|mutants|names|argv\\[0\\])$"
/* Usage lines have only such words. */
#define HELP "/help.c"

static regex_t command_regex, safe_regex;
static size_t commands_n;
static FILE *report;

/* The end of the literal, comment or character at p. */
static const char *skip(const char *p)
{
	if (!strncmp(p, "/*", 2))
		return strstr(p, "*/") + 2;
	if (isdigit(*p) && p[1] == '\'') /* a digit separator */
		return p + 2;
	if (*p == '"' || *p == '\'')
		for (const char quote = *p++; *p != quote; p++)
			p += *p == '\\';
	return p + 1;
}

/* Joins adjacent literals. Macros between them are dropped. */
static const char *read_format(const char *p, FILE *format)
{
	for (const char *end;; p = skip(p))
		if (*p == '"' && (end = skip(p)))
			fwrite(p + 1, 1, (size_t)(end - p) - 2, format);
		else if (!isspace(*p) && !isupper(*p) && *p != '_' && *p != '\\')
			return p;
}

/* Copies the argument that follows the comma at *p. */
static void read_argument(const char **p, char text[500])
{
	const char *start = *p + (**p == ',');

	start += strspn(start, " \t\n");
	*p = start;
	for (int depth = 0; **p && (depth || !strchr(",);", **p)); *p = skip(*p))
		depth += (**p == '(') - (**p == ')');
	snprintf(text, 500, "%.*s", (int)(*p - start), start);
}

static void check_format(const char *path, const char *format, const char *arguments)
{
	const char *start = format, *end = format;
	char argument[500];
	regmatch_t m;

	for (const char *c = format; (c = strchr(c, '%')); c++) {
		const size_t flags = strspn(c + 1, "-.0123456789*");

		while (end <= c &&
		       !regexec(&command_regex, end, 1, &m, end > format ? REG_NOTBOL : 0))
			start = end + m.rm_so, end += m.rm_eo, commands_n++;
		if (memchr(c, '*', flags + 1))
			read_argument(&arguments, argument);
		c += flags + 1;
		if (*c != '%')
			read_argument(&arguments, argument);
		if (*c == 's' && c > start && c < end && regexec(&safe_regex, argument, 0, NULL, 0))
			fprintf(report, "%s: %s\n", path, argument);
		if (!*c)
			break;
	}
}

static int check_file(const char *path, const struct stat *st, int type, struct FTW *at)
{
	FILE *f = type == FTW_F && !strstr(path, HELP) && !strcmp(path + strlen(path) - 2, ".c")
			  ? fopen(path, "r")
			  : NULL;
	char *text = NULL, *format;
	size_t size = 0;

	(void)st, (void)at;
	if (!f)
		return 0;
	ck_assert_int_gt(getdelim(&text, &size, '\0', f), 0);
	fclose(f);
	for (const char *p = text; *p;)
		if (*p == '"') {
			f = checked_memstream(&format, &size);
			p = read_format(p, f);
			fclose(f);
			check_format(path, format, p);
			free(format);
		} else {
			p = skip(p);
		}
	free(text);
	return 0;
}

START_TEST(every_name_in_a_printed_command_is_quoted)
{
	static const char *const folders[] = { "callmanager", "common", "ctimanager", "sdl",
					       "sim" };
	char *bare;
	size_t size;

	report = checked_memstream(&bare, &size);
	ck_assert_int_eq(regcomp(&command_regex, COMMAND, REG_EXTENDED), 0);
	ck_assert_int_eq(regcomp(&safe_regex, SAFE, REG_EXTENDED), 0);
	for (size_t i = 0; i < sizeof(folders) / sizeof(folders[0]); i++)
		ck_assert_int_eq(nftw(folders[i], check_file, 8, FTW_PHYS), 0);
	fclose(report);
	ck_assert_msg(!*bare, "pass these through SHELL_WORD:\n%.3800s", bare);
	ck_assert_uint_gt(commands_n, 50);
	regfree(&command_regex);
	regfree(&safe_regex);
	free(bare);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_text_is_one_word_of_a_shell),
		SUITE_CASE(no_name_is_read_as_an_option),
		SUITE_LOOP(a_command_with_quoted_names_is_not_wrapped, 0, 4),
		SUITE_CASE(every_name_in_a_printed_command_is_quoted),
	};

	return suite_main(argc, argv, "unit/test_shell_text", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
