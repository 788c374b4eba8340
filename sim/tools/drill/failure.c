/* The rows that did not pass, grouped by cause, and the layout of the matrix. */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/script/drill/probe_clue.h"

#define OUTPUT_LINES 12

static bool has_same_cause(const struct drill_cells *a, const struct drill_cells *b)
{
	return !strcmp(a->verdict, b->verdict) && !strcmp(a->code, b->code) &&
	       (*a->code || !strcmp(a->cause, b->cause));
}

/* Prints each run of equal lines once. Returns the number of lines printed. */
static size_t print_distinct(const char *from, const char *end, FILE *f)
{
	size_t lines = 0;

	while (from < end) {
		const size_t length = strcspn(from, "\n");
		const char *next = from + length + 1;
		unsigned times = 1;

		for (; next < end && !strncmp(next, from, length + 1); next += length + 1)
			times++;
		fprintf(f, "%s%.*s", lines++ ? "\n" : "", (int)length, from);
		if (times > 1)
			fprintf(f, " (%u times)", times);
		from = next;
	}
	return lines;
}

/* The log has a heading, and ends with the path of the whole file. */
static json_t *last_output(const struct drill_row *row)
{
	const char *log = series_text(&row->result, "log"), *end = strstr(log, "\nfull log: ");
	const char *from = strchr(log, '\n');
	size_t lines, size;
	json_t *json;
	char *text;
	FILE *f;

	if (!from || !end || end <= from)
		return json_string("");
	f = checked_memstream(&text, &size);
	lines = print_distinct(from + 1, end, f);
	fclose(f);
	for (from = text; lines > OUTPUT_LINES; lines--)
		from = strchr(from, '\n') + 1;
	json = sim_json_text(from);
	free(text);
	return json;
}

/* The suspects of a failed row that no passed row clears. */
static unsigned suspects_of(const struct drill *d, const struct drill_row *row)
{
	unsigned suspects = 0, tolerated = 0;

	for (unsigned clue = 0; clue < PROBE_CLUES; clue++)
		if (json_is_object(json_array_get(drill_finding(row, "suspects"), clue)))
			suspects |= 1U << clue;
	for (const struct drill_row *other = d->rows; other < d->rows + d->rows_n; other++)
		if (other->result.verdict == SIM_PASSED)
			tolerated |= (unsigned)drill_number(other, "tolerated");
	return suspects & (~tolerated | (unsigned)drill_number(row, "certain"));
}

/* Events come in bursts, so the advice names one only if no other is suspect. */
static void add_advice(json_t *group, const struct drill_row *row, unsigned suspects)
{
	json_t *names = json_array(), *last = NULL;

	for (unsigned clue = 0; clue < PROBE_CLUES; clue++)
		if (suspects >> clue & 1) {
			last = json_array_get(drill_finding(row, "suspects"), clue);
			json_array_append(names, json_object_get(last, "event"));
		}
	json_object_set(group, "missed", json_array_size(names) == 1 ? last : json_null());
	json_object_set_new(group, "suspects", names);
}

static json_t *group_of(const struct drill *d, const struct drill_row *row,
			const struct drill_cells *c)
{
	const bool failed = !strcmp(c->verdict, "failed");
	const char *path = row->shortest_path ? row->shortest_path : row->path;
	json_t *group = json_pack("{s:s, s:s, s:o, s:[], s:o}", "verdict", c->verdict, "code",
				  c->code, "cause", sim_json_text(c->cause), "rows", "output",
				  failed ? last_output(row) : json_string(""));

	json_object_set_new(group, "events", json_string(drill_text(c->explained_by, "events")));
	json_object_set_new(group, "stacks", json_string(drill_text(c->explained_by, "stacks")));
	if (row->tried)
		json_object_set_new(group, "repeats", json_boolean(row->shortest));
	if (row->kind == DRILL_RANDOM && failed)
		json_object_set_new(
			group, "steps",
			drill_steps_json(d, row, row->shortest ? row->shortest : row->steps));
	json_object_set_new(group, "scenario", sim_json_text(path ? path : ""));
	return group;
}

/* The row that speaks for a cause is the first, or the one whose sequence was shrunk. */
static void add_group(const struct drill *d, const struct drill_row *first, bool *taken,
		      json_t *all)
{
	const struct drill_row *example = first;
	json_t *names = json_array(), *group;
	struct drill_cells a, b;
	unsigned suspects = ~0U; /* of all these rows */

	drill_cells(d, first, &a);
	for (const struct drill_row *row = first; row < d->rows + d->rows_n; row++) {
		drill_cells(d, row, &b);
		if (!has_same_cause(&a, &b))
			continue;
		taken[row - d->rows] = true;
		suspects &= suspects_of(d, b.explained_by);
		example = row->shortest && !example->shortest ? row : example;
		json_array_append_new(names, json_string(row->name));
	}
	drill_cells(d, example, &a);
	group = group_of(d, example, &a);
	add_advice(group, a.explained_by, suspects);
	json_object_set_new(group, "rows", names);
	json_array_append_new(all, group);
}

json_t *drill_failures(const struct drill *d)
{
	static const char *const order[] = { "failed", "unknown", "skipped" };
	bool *taken = checked_calloc(d->rows_n + 1, sizeof(*taken));
	json_t *all = json_array();

	for (size_t k = 0; k < sizeof(order) / sizeof(order[0]); k++)
		for (size_t i = 0; i < d->rows_n; i++) {
			struct drill_cells c;

			drill_cells(d, &d->rows[i], &c);
			if (!taken[i] && !strcmp(c.verdict, order[k]))
				add_group(d, &d->rows[i], taken, all);
		}
	free(taken);
	return all;
}

static void print_list(FILE *f, const json_t *list, const char *separator)
{
	for (size_t i = 0; i < json_array_size(list); i++)
		fprintf(f, "%s%s", i ? separator : "", json_string_value(json_array_get(list, i)));
}

char *drill_failure_text(const json_t *group)
{
	const json_t *missed = json_object_get(group, "missed"),
		     *steps = json_object_get(group, "steps");
	const json_t *repeats = json_object_get(group, "repeats"),
		     *suspects = json_object_get(group, "suspects");
	char *text;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	fprintf(f, "%s\n", sim_json_string(group, "cause"));
	if (*sim_json_string(group, "events"))
		fprintf(f, "%s\n", sim_json_string(group, "events"));
	if (json_is_object(missed))
		fprintf(f, "Look at how it handles %s, which %s.\n",
			sim_json_string(missed, "event"), sim_json_string(missed, "meaning"));
	if (json_array_size(suspects) == 2) {
		fputs("It may have mishandled ", f);
		print_list(f, suspects, " or ");
		fputs(".\n", f);
	}
	if (steps) {
		fputs(json_is_true(repeats) ? "Shortest sequence that repeats: "
		      : repeats		    ? "The failure did not repeat. Its sequence was: "
					    : "Sequence (not shrunk): ",
		      f);
		print_list(f, steps, "; ");
		fprintf(f, ".\nScenario: %s\n", sim_json_string(group, "scenario"));
	}
	fclose(f);
	return text;
}

const struct drill_row *drill_matrix_cell(const struct drill *d, unsigned line, unsigned column)
{
	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (drill_in_matrix(row) && row->target * 3 + row->fault == line &&
		    row->state == column)
			return row;
	return NULL;
}

bool drill_in_matrix(const struct drill_row *row)
{
	return row->kind == DRILL_FAILOVER && row->state != DRILL_LOADED;
}

int drill_matrix_label(const struct drill *d, unsigned line, const char **name)
{
	for (unsigned column = 0; column < DRILL_MATRIX_COLUMNS; column++) {
		const struct drill_row *row = drill_matrix_cell(d, line, column);

		if (row) {
			*name = row->name;
			return (int)(strrchr(row->name, '-') - row->name);
		}
	}
	return 0;
}
