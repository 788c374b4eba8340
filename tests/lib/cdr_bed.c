#include "tests/lib/cdr_bed.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/cdr_column.h"
#include "sim/base/csv.h"

void cdr_run(const char *verb, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", first, second) == 0, "%s", verbs.err.text);
}

void cdr_press(const char *phone, const char *key, const char *argument, int then_s)
{
	ck_assert_msg(verb_do(SIM_ON_PHONE, key, phone, argument, NULL) == 0, "%s", verbs.err.text);
	verbs_advance(then_s);
}

void cdr_talk(const char *caller, const char *number, const char *called, int seconds)
{
	cdr_press(caller, "call", number, 1);
	cdr_press(called, "answer", NULL, seconds);
}

#define ROWS_MAX 12
static char *rows[ROWS_MAX][CDR_COLUMNS]; /* the two headings, then the records */
static size_t rows_n;

void cdr_has_records(size_t n)
{
	const char *why;
	struct csv csv;
	FILE *in;

	cdr_run("cdr", "true", NULL);
	csv_open(&csv, in = fmemopen(verbs.text, strlen(verbs.text), "r"));
	csv_widen(&csv);
	for (rows_n = 0; rows_n < ROWS_MAX && csv_read(&csv, &why) > 0; rows_n++) {
		ck_assert_uint_eq(csv.n, 133);
		for (size_t i = 0; i < csv.n; i++) {
			free(rows[rows_n][i]);
			rows[rows_n][i] = strdup(csv.cells[i]);
		}
	}
	csv_close(&csv);
	fclose(in);
	ck_assert_msg(rows_n == n + 2, "%zu records", rows_n - 2);
}

const char *cdr_cell(size_t row, const char *column)
{
	for (size_t i = 0; i < CDR_COLUMNS; i++)
		if (!strcmp(rows[0][i], column))
			return rows[row][i];
	ck_abort_msg("no column %s", column);
	return NULL;
}

size_t cdr_record(const char *wanted)
{
	char seen[3000] = "";
	size_t found = 0;

	for (size_t row = 2; row < rows_n; row++) {
		char copy[1000], *rest = copy, *word;
		bool same = true;

		snprintf(copy, sizeof(copy), "%s", wanted);
		while ((word = strsep(&rest, " "))) {
			const char *column = strsep(&word, "="), *value = cdr_cell(row, column);

			if (strcmp(value, word) != 0 && strlen(seen) < 2800)
				sprintf(seen + strlen(seen), " %zu:%s=%s", row, column, value);
			same = same && !strcmp(value, word);
		}
		ck_assert_msg(!same || !found, "two records have %s", wanted);
		found = same ? row : found;
	}
	ck_assert_msg(found, "no record has %s;%s", wanted, seen);
	return found;
}
