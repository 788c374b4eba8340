/* The terminal output of a drill: its progress, and then its failures, the matrix and the details. */
#include "sim/tools/drill/drill.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "sdl/view/text.h"
#include "sim/base/json_text.h"
#include "sim/base/wrap.h"
#include "sim/clock/clock.h"

#define ROW	    "%-33s  %-9s  %8s  %10s  %-10s  %s\n"
#define CHECKING    " checking that"
#define CELL_WIDTH  11
#define RUNNING_MAX 8
#define NAMES_MAX   6 /* of the rows with one cause */
/* Without a terminal, the time between two lines grows from the first to the second. */
#define FIRST_PROGRESS_NS INT64_C(2000000000)
#define PROGRESS_NS	  INT64_C(30000000000)

void drill_show_begin(const struct drill *d)
{
	if (!d->json)
		sim_wrap("Observing the application on a healthy cluster (%s).\n",
			 d->topology->name);
}

void drill_show_duration(const struct drill *d)
{
	const char *obstacle = drill_text(&d->healthy, "cannot_skip");
	char notice[SIM_CLOCK_NOTICE_SIZE];

	if (!*obstacle || drill_stopped(d))
		return;
	sim_clock_notice(obstacle, "The rows take about", drill_seconds(d) * 1000000000, notice);
	if (d->terminal)
		show_clear();
	fflush(stdout);
	fprintf(stderr, "rehome: drill: %s To wait less, select rows with --rows%s.\n", notice,
		d->heartbeat_s ? "" : ", or shorten silent outages with --heartbeat 5s");
}

/* What the job is doing, without its line number. */
static const char *step_of(const struct series_job *job, char doing[SIM_DOING_SIZE])
{
	const char *step;

	memcpy(doing, job->page->doing, SIM_DOING_SIZE - 1);
	doing[SIM_DOING_SIZE - 1] = '\0';
	step = strchr(doing, ':');
	step = step ? step + 1 : "";
	return strncmp(step, CHECKING, strlen(CHECKING)) ? step : step + strlen(CHECKING);
}

static bool is_line_due(const struct drill *d)
{
	const int64_t shown_ns = d->shown_ns ? d->shown_ns : d->began_ns;
	const int64_t gap_ns = MAX(MIN(shown_ns - d->began_ns, PROGRESS_NS), FIRST_PROGRESS_NS);

	return !d->json && series_now() - shown_ns >= gap_ns;
}

static void tell_progress(const struct drill *d, struct sdl_text *text)
{
	const int seconds = (int)((series_now() - d->began_ns) / 1000000000);
	size_t done = 0;

	sdl_text_put(text, "-- %d:%02d  ", seconds / 60, seconds % 60);
	if (!d->healthy.device) {
		for (size_t i = 0; i < d->others_n; i++)
			done += d->others[i].result.told != NULL;
		sdl_text_put(text, "healthy run %zu", 1 + MIN(done + 1, d->others_n));
		return;
	}
	for (size_t i = 0; i < d->rows_n; i++)
		done += d->rows[i].result.told || *d->rows[i].skipped;
	sdl_text_put(text, "%zu of %zu rows done, %u failed%s%s", done, d->rows_n,
		     drill_count(d, "failed"), *d->shrinking ? "; " : "", d->shrinking);
}

void drill_show_progress(struct drill *d, const struct series *s, const struct series_job *jobs)
{
	unsigned columns = sim_wrap_columns(), shown = 0;
	char line[400], doing[SIM_DOING_SIZE];
	struct sdl_text text = sdl_text_in(line, sizeof(line));

	if (!d->terminal && !is_line_due(d))
		return;
	tell_progress(d, &text);
	if (!d->terminal && !d->healthy.device && jobs->pid > 0 && *step_of(jobs, doing))
		sdl_text_put(&text, ":%s", step_of(jobs, doing));
	d->shown_ns = series_now();
	if (!d->terminal) {
		puts(line);
		fflush(stdout);
		return;
	}
	show_clear();
	show_status_line(columns, line);
	for (const struct series_job *job = jobs; job < jobs + s->jobs; job++) {
		const char *name;

		if (job->pid <= 0 || shown++ >= RUNNING_MAX)
			continue;
		name = basename(job->result.item->path);
		snprintf(line, sizeof(line), "   %-33.*s %s", (int)strcspn(name, "."), name,
			 step_of(job, doing));
		show_status_line(columns, line);
	}
	fflush(stdout);
}

static const char *color_of(const char *verdict)
{
	return !strcmp(verdict, "passed")   ? "\033[32m"
	       : !strcmp(verdict, "failed") ? "\033[1;31m"
					    : "\033[33m";
}

/* Frees the text. */
static void show_indented(char *text)
{
	for (char *rest = text, *line; (line = strtok_r(rest, "\n", &rest));) {
		char indented[2000];

		snprintf(indented, sizeof(indented), "    %.1900s\n", line);
		sim_wrap_report(indented);
	}
	free(text);
}

/* The application has written them, so they are cleaned. */
static void show_lines(const char *heading, const char *indent, const char *output)
{
	if (*output)
		printf("    %s\n", heading);
	for (size_t length; *output; output += length + (output[length] != '\0')) {
		char line[400];
		struct sdl_text text = sdl_text_in(line, sizeof(line));

		length = strcspn(output, "\n");
		for (size_t i = 0; i < length; i++)
			sdl_text_put_clean(&text, output[i] == '\t' ? " " : output + i, 1);
		printf("%s%s\n", indent, length ? line : "");
	}
}

static void show_group(const struct drill *d, const json_t *group)
{
	const json_t *rows = json_object_get(group, "rows");
	const char *verdict = sim_json_string(group, "verdict"),
		   *code = sim_json_string(group, "code");
	const size_t n = json_array_size(rows);
	char names[400];
	struct sdl_text text = sdl_text_in(names, sizeof(names));

	printf("\n%s%s%s%s%s in %zu row%s\n", d->terminal ? color_of(verdict) : "",
	       strcmp(verdict, "failed") ? verdict : "FAILED", d->terminal ? "\033[0m" : "",
	       *code ? ": " : "", code, n, n > 1 ? "s" : "");
	show_indented(drill_failure_text(group));
	for (size_t i = 0; i < n && i < NAMES_MAX; i++)
		sdl_text_put(&text, "%s%s",
			     i ? ", " : "Rows: ", json_string_value(json_array_get(rows, i)));
	if (n > NAMES_MAX)
		sdl_text_put(&text, " and %zu more", n - NAMES_MAX);
	show_indented(checked_strdup(names));
	show_lines("Its threads:", "      ", sim_json_string(group, "stacks"));
	show_lines("Last output:", "  ", sim_json_string(group, "output"));
}

/* Prints the row's result, if there is a row, after `gap` spaces. Returns the gap before the next cell. */
static int show_cell(const struct drill *d, const struct drill_row *row, int gap)
{
	struct drill_cells c;
	const char *text;

	if (!row)
		return gap + CELL_WIDTH;
	drill_cells(d, row, &c);
	text = !strcmp(c.verdict, "passed") ? "ok" : c.result;
	printf("%*s%s%s%s", gap, "", d->terminal ? color_of(c.verdict) : "", text,
	       d->terminal ? "\033[0m" : "");
	return CELL_WIDTH - (int)strlen(text);
}

static void show_matrix(const struct drill *d)
{
	unsigned lines = 0, others = 0;
	int gap = 0;

	for (unsigned line = 0; line < DRILL_MATRIX_LINES; line++) {
		const char *name;
		const int length = drill_matrix_label(d, line, &name);

		if (!length)
			continue;
		if (!lines++)
			printf("\n%-27s%-*s%-*s%s\n", "", CELL_WIDTH, "idle", CELL_WIDTH, "ringing",
			       "connected");
		printf("%-25.*s", length, name);
		gap = 2;
		for (unsigned column = 0; column < DRILL_MATRIX_COLUMNS; column++)
			gap = show_cell(d, drill_matrix_cell(d, line, column), gap);
		putchar('\n');
	}
	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (!drill_in_matrix(row)) {
			if (others++ % 2)
				printf("%*s%-25s", gap, "", row->name);
			else
				printf("\n%-25s", row->name);
			gap = show_cell(d, row, 2);
		}
	fputs(others ? "\n" : "", stdout);
}

/* On a terminal, it would push the failures out of sight. The page has it too. */
static void show_table(const struct drill *d)
{
	printf("\n" ROW, "ROW", "RESULT", "DETECTED", "IN SERVICE", "CALLS LOST", "NOT REOPENED");
	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++) {
		struct drill_cells c;

		drill_cells(d, row, &c);
		printf(ROW, row->name, c.result, c.detected, c.service, c.lost, c.not_reopened);
	}
	fputs(drill_table_note(d), stdout);
}

void drill_show_missing_groups(const struct drill *d, FILE *out)
{
	for (size_t i = 0; i < json_array_size(d->missing_groups); i++)
		fprintf(out, "warning: %s\n",
			json_string_value(json_array_get(d->missing_groups, i)));
}

void drill_show_end(const struct drill *d, const char *page)
{
	char *notes = drill_notes(d), *profile = drill_profile(d), rerun[DRILL_RERUN_SIZE];
	char totals[DRILL_TOTALS_SIZE];
	json_t *unchecked = drill_unchecked(d), *failures = drill_failures(d);

	for (size_t i = 0; i < json_array_size(failures); i++)
		show_group(d, json_array_get(failures, i));
	json_decref(failures);
	show_matrix(d);
	putchar('\n');
	sim_wrap_report(profile);
	free(profile);
	if (!d->terminal)
		show_table(d);
	putchar('\n');
	for (size_t i = 0; i < json_array_size(unchecked); i++) {
		char text[1000];

		snprintf(text, sizeof(text), "%s    %.900s\n", i ? "" : "Not checked:\n",
			 json_string_value(json_array_get(unchecked, i)));
		sim_wrap_report(text);
	}
	if (json_array_size(unchecked))
		putchar('\n');
	json_decref(unchecked);
	sim_wrap_report(notes);
	printf("%sreport: %s\nscenarios: %s/ROW.lua (%s)\n", *notes ? "\n" : "", page, d->scenarios,
	       drill_rerun(d, rerun));
	if (drill_count(d, "failed") || drill_count(d, "unknown"))
		puts("To repeat only the rows that did not pass, run the drill with "
		     "--last-failed.");
	drill_show_missing_groups(d, stdout);
	printf("%s in %.0f s\n", drill_totals(d, totals),
	       (double)(series_now() - d->began_ns) / 1e9);
	free(notes);
}
