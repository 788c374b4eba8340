/* Comma-separated values: what is read, what is refused, and that what is written is read again. */
#include "sim/base/csv.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

static struct csv csv;

static void reads(const char *text, size_t size)
{
	FILE *f = fmemopen((void *)(uintptr_t)text, size, "r");

	ck_assert_ptr_nonnull(f);
	csv_open(&csv, f);
}

static void done(void)
{
	fclose(csv.in);
	csv_close(&csv);
}

static void row_is(const char *joined, size_t line)
{
	const char *why = NULL;
	char all[400] = "";

	ck_assert_msg(csv_read(&csv, &why) == 1, "%s", why);
	for (size_t i = 0; i < csv.n; i++) {
		strcat(all, i ? "|" : "");
		strcat(all, csv.cells[i]);
	}
	ck_assert_str_eq(all, joined);
	ck_assert_uint_eq(csv.line, line);
}

START_TEST(rows_have_cells_in_quotes_or_not_and_ends_of_either_kind)
{
	static const char text[] = "\xef\xbb\xbf"
				   "\"name\",description\r\n"
				   "a,\"x, \"\"y\"\"\"\n"
				   "\n"
				   "b,\"two\nlines\"\r\n"
				   ",\n"
				   "c,";
	const char *why;

	reads(text, sizeof(text) - 1);
	row_is("name|description", 1);
	row_is("a|x, \"y\"", 2);
	row_is("b|two\nlines", 4);
	row_is("c|", 7);
	ck_assert_int_eq(csv_read(&csv, &why), 0);
	done();
}
END_TEST

START_TEST(tables_are_read_as_spreadsheets_save_them)
{
	static const char *const texts[] = {
		"name;description\r\na;\"x; y\"\r\nb;1,5\r\n",
		"name\tdescription\na\tx; y\n\nb\t1,5\n",
		"name , description,,\n a, \"x; y\" ,,\n  \n,,,\nb,\"1,5\"",
	};

	reads(texts[_i], strlen(texts[_i]));
	row_is("name|description", 1);
	row_is("a|x; y", 2);
	row_is("b|1,5", _i == 0 ? 3 : _i == 1 ? 4 : 5);
	done();
}
END_TEST

START_TEST(a_sep_line_bars_and_windows_1252_are_read)
{
	static const char *const texts[] = {
		"sep=;\r\na,b;c\r\n\xe2\x82\xac B\xc3\xbcro;2\r\n",
		"sep=:\na,b:c\n\x80 B\xfcro:2\n",
		"\n\"a,b\"|c\n\x80 B\xfcro|2\n",
	};

	reads(texts[_i], strlen(texts[_i]));
	row_is("a,b|c", 2);
	row_is("\xe2\x82\xac B\xc3\xbcro|2", 3);
	ck_assert_uint_eq(csv.n, 2);
	ck_assert(csv.windows_1252 == (_i > 0));
	done();
}
END_TEST

START_TEST(a_wide_reader_takes_thousands_of_cells_and_stray_quotes)
{
	static char text[10000];
	const char *why = NULL;

	memset(text, ',', sizeof(text));
	memcpy(text + sizeof(text) - 4, "19\"x", 4);
	reads(text, sizeof(text));
	csv_widen(&csv);
	ck_assert_int_eq(csv_read(&csv, &why), 1);
	ck_assert_uint_eq(csv.n, 9997);
	ck_assert_str_eq(csv.cells[9996], "19\"x");
	done();
}
END_TEST

static const struct {
	const char *text, *why;
} bad[] = {
	{ "a\"b\n", "a quote appears in the middle" },
	{ "\"a\"b\n", "text after a cell's closing quote" },
	{ "\"a,b\n", "a quote is not closed" },
};

START_TEST(a_row_that_is_none_is_refused)
{
	const char *why = NULL;

	reads(bad[_i].text, strlen(bad[_i].text));
	ck_assert_int_eq(csv_read(&csv, &why), -1);
	ck_assert_ptr_nonnull(strstr(why, bad[_i].why));
	done();
}
END_TEST

START_TEST(too_much_and_zero_bytes_are_refused)
{
	static char text[CSV_ROW_MAX + 100];
	const char *why = NULL;

	memset(text, ',', 200);
	reads(text, 200);
	ck_assert_int_eq(csv_read(&csv, &why), -1);
	ck_assert_str_eq(why, "it has too many cells");
	done();
	memset(text, 'x', sizeof(text));
	reads(text, sizeof(text));
	ck_assert_int_eq(csv_read(&csv, &why), -1);
	ck_assert_str_eq(why, "line too long: it is longer than 1 MiB");
	done();
	reads("a\0b\n", 4);
	ck_assert_int_eq(csv_read(&csv, &why), -1);
	ck_assert_str_eq(why, "it has a zero byte");
	done();
}
END_TEST

/* Rows after the first take a fast path until a blank or quote appears. */
START_TEST(later_rows_follow_the_same_rules_as_the_first)
{
	char text[200] = "h,i\nab, c d ,\"e\",,f\r\ng";
	const char *why = NULL;

	memset(text + strlen(text), ',', CSV_CELLS_MAX);
	reads(text, strlen(text));
	row_is("h|i", 1);
	row_is("ab|c d|e||f", 2);
	ck_assert(!csv.quoted[0] && csv.quoted[2] && !csv.quoted[3]);
	ck_assert_int_eq(csv_read(&csv, &why), -1);
	ck_assert_str_eq(why, "it has too many cells");
	done();
	reads("h,i\na\"b\"\n", 9);
	row_is("h|i", 1);
	ck_assert_int_eq(csv_read(&csv, &why), -1);
	ck_assert_ptr_nonnull(strstr(why, "in the middle of a cell"));
	done();
}
END_TEST

START_TEST(what_is_written_is_read_again)
{
	const char *const cells[] = { "plain",	    "a,b", "say \"hello\"",
				      "two\nlines", NULL,  "\r",
				      " x",	    "y ",  "a;b" };
	char *text = NULL;
	const char *why;
	size_t size = 0;
	FILE *f = open_memstream(&text, &size);

	csv_write(f, cells, 9);
	fclose(f);
	reads(text, size);
	ck_assert_int_eq(csv_read(&csv, &why), 1);
	ck_assert_uint_eq(csv.n, 9);
	for (size_t i = 0; i < 9; i++)
		ck_assert_str_eq(csv.cells[i], cells[i] ? cells[i] : "");
	done();
	free(text);
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE(a_row_that_is_none_is_refused),
		SUITE_CASE(rows_have_cells_in_quotes_or_not_and_ends_of_either_kind),
		SUITE_CASE(tables_are_read_as_spreadsheets_save_them),
		SUITE_CASE(too_much_and_zero_bytes_are_refused),
		SUITE_CASE(what_is_written_is_read_again),
		SUITE_CASE(later_rows_follow_the_same_rules_as_the_first),
		SUITE_LOOP(a_sep_line_bars_and_windows_1252_are_read, 0, 3),
		SUITE_CASE(a_wide_reader_takes_thousands_of_cells_and_stray_quotes),
	};

	cases[0].loop_to = (int)(sizeof(bad) / sizeof(bad[0]));
	cases[2].loop_to = 3;
	return suite_main(argc, argv, "unit/test_csv", cases, sizeof(cases) / sizeof(cases[0]));
}
