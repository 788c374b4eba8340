/* The HTML page of a drill, which links to the report of each row. */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/shell_text.h"
#include "common/base/xml_text.h"
#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/base/secret.h"

static const char style[] =
#include "report.css.inc"
/* The second file overrides rules of the first. */
#include "page/tools/drill/drill.css.inc"
	;

/* Frees the text. */
static void put_paragraphs(FILE *f, const char *tag, char *text)
{
	for (char *rest = text, *line; (line = strtok_r(rest, "\n", &rest));)
		xml_put(f, tag, line, "</p>\n");
	free(text);
}

static void put_details(FILE *f, const struct drill_row *row)
{
	const json_t *devices = drill_finding(row, "not_reopened");

	fputs("<details><summary>Details</summary>", f);
	for (size_t i = 0; i < json_array_size(devices); i++)
		xml_put(f, i ? ", " : "<p>Not reopened: ",
			json_string_value(json_array_get(devices, i)),
			i + 1 < json_array_size(devices) ? "" : "</p>");
	xml_put(f, "<p>Repeat with <code>", series_text(&row->result, "repeat"), "</code></p>");
	xml_put(f, "<pre>", series_text(&row->result, "log"), "</pre></details>");
}

static void put_row(FILE *f, const struct drill *d, const struct drill_row *row)
{
	const char *bundle = series_text(&row->result, "bundle");
	struct drill_cells c;

	drill_cells(d, row, &c);
	fprintf(f, "<tbody class=\"%s\"><tr><td title=\"%s\">", c.verdict, row->title);
	if (*bundle)
		fprintf(f, "<a href=\"%s/report.html\">%s</a>", basename(bundle), row->name);
	else
		fputs(row->name, f);
	fprintf(f, "</td><td><span class=\"badge\">%s</span></td><td>%s</td><td>%s</td><td>%s</td>",
		c.result, c.detected, c.service, c.lost);
	xml_put(f, "<td>", c.not_reopened, "</td></tr>\n");
	if (*c.cause) {
		xml_put(f, "<tr><td colspan=\"6\"><p>", c.cause, "</p>");
		if (row->result.told)
			put_details(f, row);
		fputs("</td></tr>\n", f);
	}
	fputs("</tbody>\n", f);
}

static void put_head(FILE *f, const struct drill *d)
{
	unsigned passed = drill_count(d, "passed"), failed = drill_count(d, "failed"),
		 unknown = drill_count(d, "unknown");
	const char *unless_failed = unknown || !passed ? "unknown" : "passed";
	const char *verdict = failed ? "failed" : unless_failed;
	char totals[DRILL_TOTALS_SIZE];

	fprintf(f,
		"<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
		"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
		"<title>Failover drill: %s</title>\n<style>\n%s</style>\n</head>\n<body>\n<main>\n"
		"<h1 class=\"%s\">Failover drill <span class=\"badge\">%s</span></h1>\n",
		verdict, style, verdict, verdict);
	for (const char *const *c = d->command; *c; c++) {
		char *word = sim_secret_hide(*c, SIM_TEXT_COMMAND);

		xml_put(f, c == d->command ? "<p><code>" : " ", SHELL_WORD(word), "");
		free(word);
	}
	if (d->supervisor)
		xml_put(f, "<p><code>app:", d->app, "");
	xml_put(f, "</code> on ", d->cluster, "</p>\n");
	fprintf(f, "<p><b>%s</b></p>\n", drill_totals(d, totals));
}

static void put_unchecked(FILE *f, const struct drill *d)
{
	json_t *all = drill_unchecked(d);

	for (size_t i = 0; i < json_array_size(all); i++)
		xml_put(f, i ? "<p>" : "<h2>Not checked</h2>\n<p>",
			json_string_value(json_array_get(all, i)), "</p>\n");
	json_decref(all);
}

static void put_link(FILE *f, const struct drill_row *row, const char *text)
{
	const char *bundle = series_text(&row->result, "bundle");

	if (*bundle)
		fprintf(f, "<a href=\"%s/report.html\" title=\"%s\">%s</a>", basename(bundle),
			row->title, text);
	else
		fputs(text, f);
}

static void put_failure(FILE *f, const struct drill *d, const json_t *group)
{
	const json_t *rows = json_object_get(group, "rows");
	const char *verdict = sim_json_string(group, "verdict");
	const struct drill_row *row = d->rows;

	fprintf(f, "<section class=\"cause %s\"><h2><span class=\"badge\">%s</span> %s</h2>\n",
		verdict, verdict, sim_json_string(group, "code"));
	put_paragraphs(f, "<p>", drill_failure_text(group));
	for (size_t i = 0; i < json_array_size(rows); i++) {
		while (strcmp(row->name, json_string_value(json_array_get(rows, i))) != 0)
			row++;
		fputs(i ? ", " : "<p>Rows: ", f);
		put_link(f, row, row->name);
	}
	fputs("</p>\n", f);
	if (*sim_json_string(group, "stacks"))
		xml_put(f, "<p>Its threads:</p><pre>", sim_json_string(group, "stacks"), "</pre>");
	if (*sim_json_string(group, "output"))
		xml_put(f, "<p>Last output:</p><pre>", sim_json_string(group, "output"), "</pre>");
	fputs("</section>\n", f);
}

static void put_cell(FILE *f, const struct drill *d, const struct drill_row *row)
{
	struct drill_cells c = { .verdict = "" };

	if (row)
		drill_cells(d, row, &c);
	fprintf(f, "<td class=\"%s\">", c.verdict);
	if (row)
		put_link(f, row, c.result);
	fputs("</td>", f);
}

static void put_matrix(FILE *f, const struct drill *d)
{
	unsigned lines = 0, others = 0;

	fputs("<h2>Matrix</h2>\n<div class=\"matrix\">", f);
	for (unsigned line = 0; line < DRILL_MATRIX_LINES; line++) {
		const char *name;
		const int length = drill_matrix_label(d, line, &name);

		if (!length)
			continue;
		if (!lines++)
			fputs("<table><tr><th>Fault</th><th>idle</th><th>ringing</"
			      "th><th>connected</th></tr>\n",
			      f);
		fprintf(f, "<tr><th scope=\"row\">%.*s</th>", length, name);
		for (unsigned column = 0; column < DRILL_MATRIX_COLUMNS; column++)
			put_cell(f, d, drill_matrix_cell(d, line, column));
		fputs("</tr>\n", f);
	}
	fputs(lines ? "</table>\n" : "", f);
	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (!drill_in_matrix(row)) {
			fprintf(f, "%s<tr><th scope=\"row\">%s</th>", others++ ? "" : "<table>",
				row->name);
			put_cell(f, d, row);
			fputs("</tr>\n", f);
		}
	fputs(others ? "</table></div>\n" : "</div>\n", f);
}

static void put_results(FILE *f, const struct drill *d)
{
	json_t *failures = drill_failures(d);

	for (size_t i = 0; i < json_array_size(failures); i++)
		put_failure(f, d, json_array_get(failures, i));
	json_decref(failures);
	put_matrix(f, d);
}

int drill_write_page(const struct drill *d, const char *path, struct sim_error *err)
{
	struct sim_output out;

	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	put_head(out.file, d);
	for (size_t i = 0; i < json_array_size(d->missing_groups); i++)
		xml_put(out.file, "<p><strong>Warning:</strong> ",
			json_string_value(json_array_get(d->missing_groups, i)), ".</p>\n");
	if (d->healthy.device)
		put_results(out.file, d);
	fputs("<h2>Healthy run</h2>\n", out.file);
	if (d->healthy.device) {
		put_paragraphs(out.file, "<p>", drill_profile(d));
	} else {
		fputs("<table>\n", out.file);
		put_row(out.file, d, &d->healthy);
		fputs("</table>\n", out.file);
	}
	put_unchecked(out.file, d);
	fputs("<h2>Rows</h2>\n<p class=\"hint\">Times count from the row's last fault or repair. "
	      "Each name links to a full report.</p>\n"
	      "<div "
	      "class=\"wide\"><table>\n<thead><tr><th>Row</th><th>Result</th><th>Detected</"
	      "th><th>In service</th><th>Calls lost</th><th>Not reopened</th></tr></thead>\n",
	      out.file);
	for (size_t i = 0; i < d->rows_n; i++)
		put_row(out.file, d, &d->rows[i]);
	fputs("</table></div>\n", out.file);
	put_paragraphs(out.file, "<p class=\"hint\">", checked_strdup(drill_table_note(d)));
	put_paragraphs(out.file, "<p class=\"hint\">", drill_notes(d));
	fputs("</main>\n</body>\n</html>\n", out.file);
	return sim_output_commit(&out, err);
}
