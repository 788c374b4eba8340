/* rehome compare: the verdicts beside each other, and both ladders around the first difference; in the terminal, and as
 * a page. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/output.h"
#include "sim/verb/command.h"
#include "sim/report/compare.h"
#include "sim/report/picture.h"

#define BEFORE 6 /* rows of a ladder before the difference */
#define AROUND 20

static const char *const results[] = { "passed", "failed", "unknown" };

static const char style[] =
	"body{font:14px/1.45 system-ui,sans-serif;margin:0 auto;padding:0 16px "
	"24px;max-width:1800px;"
	"color-scheme:light "
	"dark}h1{font-size:1.35rem}h2{font-size:1.1rem}table{border-collapse:collapse}"
	"th,td{text-align:left;padding:3px 14px 3px 0;vertical-align:top;border-bottom:1px solid "
	"#8886}"
	"tr.differs{background:#f0b40033;font-weight:600}.runs{display:grid;gap:16px;"
	"grid-template-columns:repeat(auto-fit,minmax(min(100%,560px),1fr))}"
	"svg{width:100%;height:auto;border:1px solid #8886}code{overflow-wrap:anywhere}"
	"@media print{.runs{display:block}svg{break-inside:avoid}}";

struct comparison {
	struct saved_report runs[2];
	const char *paths[2];
	struct difference first;
	bool differ;
};

static const json_t *verdict(const struct comparison *c, int side, size_t i)
{
	return json_array_get(json_object_get(c->runs[side].data, "verdicts"), i);
}

static const char *result_of(const json_t *v)
{
	json_int_t r = json_integer_value(json_array_get(v, 0));

	return !v ? "not reached" : r >= 0 && r < 3 ? results[r] : "?";
}

static const char *result_of_run(const struct saved_report *run)
{
	json_int_t r = json_integer_value(json_object_get(run->data, "result"));

	return r >= 0 && r < 3 ? results[r] : "?";
}

static const char *field(const json_t *v, size_t i)
{
	const char *text = json_string_value(json_array_get(v, i));

	return text ? text : "";
}

static size_t verdicts_n(const struct comparison *c)
{
	size_t a = json_array_size(json_object_get(c->runs[0].data, "verdicts"));
	size_t b = json_array_size(json_object_get(c->runs[1].data, "verdicts"));

	return a > b ? a : b;
}

/* ---- the page ------------------------------------------------------------------------------ */
static void cell(FILE *f, const char *tag, const char *text)
{
	fprintf(f, "<%s>", tag);
	report_html_text(f, text);
	fprintf(f, "</%s>", tag);
}

static void page_verdicts(const struct comparison *c, FILE *f)
{
	fputs("<table><thead><tr><th>requirement</th><th>expected</th><th>A</th><th>B</th></tr></"
	      "thead><tbody>\n",
	      f);
	for (size_t i = 0; i < verdicts_n(c); i++) {
		const json_t *a = verdict(c, 0, i), *b = verdict(c, 1, i);
		const json_t *v = a ? a : b;

		fputs(strcmp(result_of(a), result_of(b)) ? "<tr class=\"differs\">" : "<tr>", f);
		cell(f, "td", field(v, 1));
		cell(f, "td", field(v, 3));
		cell(f, "td", result_of(a));
		cell(f, "td", result_of(b));
		fputs("</tr>\n", f);
	}
	fputs("</tbody></table>\n", f);
}

/* The rows around the difference; where a run has nothing there, what it has at that time. */
static void page_ladder(const struct comparison *c, int side, FILE *f)
{
	const struct saved_report *run = &c->runs[side];
	const struct saved_row *at = c->first.rows[side];
	struct picture_choice choice = { .rows_max = AROUND };
	struct picture p = { .marked = at };
	int64_t when = at ? at->at_ns : c->first.at_ns;
	size_t i = 0, before = BEFORE;

	while (i < run->rows_n && (at ? &run->rows[i] != at : run->rows[i].at_ns < when))
		i++;
	for (; i && before; i--)
		before -= run->rows[i - 1].kind == REPORT_FAULT ||
			  (run->rows[i - 1].kind <= REPORT_DISCARDED &&
			   run->rows[i - 1].kind != REPORT_INSIDE);
	choice.first = i;
	picture_choose(&p, run, &choice);
	picture_draw(&p, f);
	picture_free(&p);
}

static void write_page(const struct comparison *c, FILE *f)
{
	fprintf(f,
		"<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><meta "
		"http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src "
		"'unsafe-inline'\"><meta name=\"viewport\" content=\"width=device-width, "
		"initial-scale=1\">"
		"<title>Two runs - Rehome</title><style>%s</style></head>\n<body><h1>Two "
		"runs</h1>\n",
		style);
	for (int side = 0; side < 2; side++) {
		fprintf(f, "<p><b>%c</b> <code>", 'A' + side);
		report_html_text(f, c->paths[side]);
		fputs("</code>: ", f);
		report_html_text(f, result_of_run(&c->runs[side]));
		fputs("</p>\n", f);
	}
	fputs("<h2>First difference</h2>\n", f);
	if (c->differ) {
		fputs("<p>The difference is marked in both ladders, after a few signals that the "
		      "runs share.</p>"
		      "<div class=\"runs\">\n",
		      f);
		for (int side = 0; side < 2; side++) {
			fprintf(f,
				"<figure style=\"margin:0\"><figcaption><b>%c</b>%s</figcaption>\n",
				'A' + side,
				c->first.rows[side]
					? ""
					: ": no further signals between these programs");
			page_ladder(c, side, f);
			fputs("</figure>\n", f);
		}
		fputs("</div>\n", f);
	} else {
		fputs("<p>None: the programs exchanged the same signals.</p>\n", f);
	}
	fputs("<h2>Verdicts</h2>\n", f);
	page_verdicts(c, f);
	fputs("</body></html>\n", f);
}

/* ---- the terminal -------------------------------------------------------------------------- */
static void print_difference(const struct comparison *c)
{
	const struct saved_row *any = c->first.rows[0] ? c->first.rows[0] : c->first.rows[1];
	const struct saved_report *run = &c->runs[!c->first.rows[0]];

	printf("first difference, %s to %s%s%s:\n", run->programs[any->from->program].name,
	       run->programs[any->to->program].name, *any->device ? ", about " : "", any->device);
	for (int side = 0; side < 2; side++) {
		const struct saved_row *row = c->first.rows[side];

		if (row)
			printf("  %c  %10.6f s  %s %s\n", 'A' + side, (double)row->at_ns / 1e9,
			       row->name, row->text);
		else
			printf("  %c  no further signals\n", 'A' + side);
	}
}

static bool print_verdicts(const struct comparison *c)
{
	bool differ = strcmp(result_of_run(&c->runs[0]), result_of_run(&c->runs[1])) != 0;

	for (int side = 0; side < 2; side++)
		printf("%c  %-7s  %s\n", 'A' + side, result_of_run(&c->runs[side]), c->paths[side]);
	for (size_t i = 0; i < verdicts_n(c); i++) {
		const json_t *a = verdict(c, 0, i), *b = verdict(c, 1, i);

		if (!strcmp(result_of(a), result_of(b)))
			continue;
		printf("A %s, B %s: %s %s\n", result_of(a), result_of(b), field(a ? a : b, 1),
		       field(a ? a : b, 3));
		differ = true;
	}
	return differ;
}

static int compare(struct comparison *c, const char *html, struct sim_error *err)
{
	bool differ = print_verdicts(c);
	struct sim_output out;

	c->differ = compare_runs(c->runs, &c->first);
	if (c->differ)
		print_difference(c);
	else
		puts("no difference: the programs exchanged the same signals");
	if (html) {
		if (sim_output_open(&out, html, SIM_OUTPUT_REPLACE, err) < 0)
			return -1;
		write_page(c, out.file);
		if (sim_output_commit(&out, err) < 0)
			return -1;
		printf("page: %s\n", html);
	}
	return differ || c->differ ? SIM_FAILED : SIM_PASSED;
}

int sim_compare_command(struct sim_command *command, struct sim_error *err)
{
	struct comparison c = { .paths = { sim_command_value(command, "run"),
					   sim_command_value(command, "other") } };
	int status = -1;

	if (saved_report_read(&c.runs[0], c.paths[0], err) == 0 &&
	    saved_report_read(&c.runs[1], c.paths[1], err) == 0)
		status = compare(&c, sim_command_value(command, "html"), err);
	saved_report_free(&c.runs[0]);
	saved_report_free(&c.runs[1]);
	return status;
}
