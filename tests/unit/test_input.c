/* Text as people save and paste it: lines, blanks, command lines, JSON arguments and CSV escapes. */
#include "sim/base/input.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/csv.h"
#include "sim/base/blank.h"
#include "sim/base/json_text.h"
#include "sim/cli/cli.h"
#include "sim/verb/control.h"
#include "tests/lib/suite.h"

#define COUNT(array) ((int)(sizeof(array) / sizeof((array)[0])))
#define BYTES(text)  text, sizeof(text) - 1
#define NBSP	     "\u00a0"

static struct sim_error err;

static FILE *stream(const char *bytes, size_t n)
{
	return fmemopen((void *)(uintptr_t)bytes, n, "r");
}

static const struct {
	const char *bytes;
	size_t n;
} files[] = {
	{ BYTES("\u00e0\n\n\U0001f600\n") },
	{ BYTES("\ufeff\u00e0 \t\r\n" NBSP "\r\n\u200b\U0001f600") },
	{ BYTES("\u00e0\r\r\U0001f600\r") },
	{ BYTES("\xff\xfe\xe0\0\r\0\n\0\n\0\x3d\xd8\0\xde") },
	{ BYTES("\xfe\xff\0\xe0\0\n\0\n\xd8\x3d\xde\0") },
};

START_TEST(every_encoding_and_line_ending_gives_the_same_lines)
{
	static const char *const lines[] = { "\u00e0", "", "\U0001f600" };
	struct sim_input in = { .file = stream(files[_i].bytes, files[_i].n), .name = "f" };

	for (int i = 0; i < COUNT(lines); i++) {
		ck_assert_int_eq(sim_input_line(&in, &err), 1);
		ck_assert_str_eq(in.line, lines[i]);
	}
	ck_assert_int_eq(sim_input_line(&in, &err), 0);
	sim_input_free(&in);
	fclose(in.file);
}
END_TEST

START_TEST(reading_stops_one_byte_past_the_limit)
{
	static char text[3 * SIM_LINE_MAX];
	struct sim_input in = { .file = stream(text, sizeof(text)), .name = "f" };

	memset(text, 'x', sizeof(text));
	text[SIM_LINE_MAX] = '\n';
	ck_assert_int_eq(sim_input_line(&in, &err), 1);
	ck_assert_int_eq(sim_input_line(&in, &err), -1);
	ck_assert_str_eq(err.text, "f:2: line too long; the limit is 1 MiB");
	ck_assert_int_eq(ftell(in.file), 2 * SIM_LINE_MAX + 2);
	sim_input_free(&in);
	fclose(in.file);
}
END_TEST

/* Replaces ~ with a no-break space, and _ with `blank`. */
static void expand(char to[200], const char *from, const char *blank)
{
	for (; *from; from++)
		if (*from == '~' || *from == '_')
			to = stpcpy(to, *from == '~' ? NBSP : blank);
		else
			*to++ = *from;
	*to = '\0';
}

static const struct {
	enum sim_syntax syntax;
	const char *text; /* ~ is preserved, _ is normalized */
} texts[] = {
	{ SIM_SYNTAX_PLAIN, "it's_\"a_b\"" },
	{ SIM_SYNTAX_WORDS, "a_'b~\\'_--c_\"'~\"_" },
	{ SIM_SYNTAX_SQL, "a_-- it's\n_/* \" */_'b''~'_" },
	{ SIM_SYNTAX_JSON, "{_\"a\\\"~\":_1}" },
	{ SIM_SYNTAX_LUA, "-- it's\n_a[1]_=_[=[~]]~]=]_--[[\n']]_'\\'~'_" },
};

START_TEST(only_unquoted_spaces_are_normalized)
{
	char text[200], want[200];

	expand(text, texts[_i].text, "\u202f\u200b");
	expand(want, texts[_i].text, " ");
	ck_assert_uint_eq(sim_blank_normalize(text, strlen(text), texts[_i].syntax), strlen(want));
	ck_assert_str_eq(text, want);
}
END_TEST

static const char *const commands[][2] = {
	{ "~kill~ccm1~ ~", "kill|ccm1|" },
	{ "--cluster~x~--y=1~--z", "--cluster|x|--y=1|--z|" },
	{ "--cluster~x~phone~SEP1~call~1002\r", "--cluster|x|phone|SEP1|call|1002|" },
	{ "cut~ccm1~ccm2", "cut|ccm1|ccm2|" },
	{ "admin add~devicepool Main~Office --group~g",
	  "admin|add|devicepool|Main~Office|--group|g|" },
	{ "x --password ~a~ --description=b~ -- c~", "x|--password|~a~|--description=b~|--|c~|" },
};

START_TEST(a_pasted_command_line_is_split_and_values_are_kept)
{
	char text[200], want[200], got[200] = "", *end = got, *argv[20], **words;
	int argc = 0;

	expand(text, commands[_i][0], "");
	expand(want, commands[_i][1], "");
	for (char *rest = text; rest;)
		argv[argc++] = strsep(&rest, " ");
	words = sim_command_unpaste(&argc, argv);
	for (int i = 0; i < argc; i++)
		end = stpcpy(stpcpy(end, words[i]), "|");
	free(words);
	ck_assert_str_eq(got, want);
}
END_TEST

START_TEST(json_arguments_can_be_numbers_flags_or_null)
{
	static const struct sim_verb verb = { .name = "v",
					      .args = { { .name = "a", .type = SIM_ARG_COUNT },
							{ .name = "b", .type = SIM_ARG_COUNT },
							{ .name = "c", .type = SIM_ARG_FLAG },
							{ .name = "d", .type = SIM_ARG_NODE },
							{ .name = "e", .type = SIM_ARG_TEXT } } };
	json_t *o = sim_json_parse(
		BYTES("\ufeff{\"a\":" NBSP "30.0,\"b\":null,\"c\":true,\"d\":\"n \",\"e\":\"t \"}"),
		0, NULL);
	const char *args[SIM_ARGS_MAX] = { 0 };

	ck_assert_int_eq(sim_control_args(o, &verb, args, &err), 0);
	ck_assert_pstr_eq(args[0], "30");
	ck_assert_ptr_null(args[1]);
	ck_assert_pstr_eq(args[2], "true");
	ck_assert_pstr_eq(args[3], "n");
	ck_assert_pstr_eq(args[4], "t ");
	json_object_set_new(o, "a", json_real(_i ? 1e300 : 30.5));
	ck_assert_int_eq(sim_control_args(o, &verb, args, &err), -1);
	ck_assert_str_eq(err.text, "v: a must be a string or a whole number");
	json_decref(o);
}
END_TEST

static void random_cell(char *cell, unsigned *seed)
{
	static const char *const parts[] = { "=",  "+", "-",  "@", "'", "'",  "\t", "\r",
					     "\n", " ", NBSP, ",", ";", "\"", "x" };

	for (int n = rand_r(seed) % 4; n >= 0; n--)
		cell = stpcpy(cell, parts[rand_r(seed) % COUNT(parts)]);
}

START_TEST(random_csv_cells_are_not_formulas_and_read_back_unchanged)
{
	const struct csv_style style = { ",;\t"[_i % 3], _i < 3 ? "\n" : "\r\n" };
	unsigned seed = (unsigned)_i;

	for (int round = 0; round < 2000; round++) {
		char a[20], b[20], row[100] = "";
		FILE *f = fmemopen(row, sizeof(row), "w");
		const char *why;
		struct csv csv;

		random_cell(a, &seed);
		random_cell(b, &seed);
		csv_write_as(f, &style, (const char *[]){ a, b }, 2);
		fclose(f);
		csv_open(&csv, stream(row, strlen(row)));
		ck_assert_msg(!strchr("=+-@\t\r", row[*row == '"']) && csv_read(&csv, &why) == 1 &&
				      csv.n == 2 && strcmp(csv.cells[0], a) == 0 &&
				      strcmp(csv.cells[1], b) == 0,
			      "%s", row);
		fclose(csv.in);
		csv_close(&csv);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(every_encoding_and_line_ending_gives_the_same_lines, 0, COUNT(files)),
		SUITE_CASE(reading_stops_one_byte_past_the_limit),
		SUITE_LOOP(only_unquoted_spaces_are_normalized, 0, COUNT(texts)),
		SUITE_LOOP(a_pasted_command_line_is_split_and_values_are_kept, 0, COUNT(commands)),
		SUITE_LOOP(json_arguments_can_be_numbers_flags_or_null, 0, 2),
		SUITE_LOOP(random_csv_cells_are_not_formulas_and_read_back_unchanged, 0, 6),
	};

	return suite_main(argc, argv, "unit/test_input", cases, COUNT(cases));
}
