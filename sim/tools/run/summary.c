/* Markdown, as the page of a pipeline's run shows it; added to the file, whose other parts stay. */
#include "sim/tools/run/series.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/output.h"

#define SHOWN_MAX 10 /* failures with all that is known; such pages have an end */

/* In a cell of a table. */
static void cell(FILE *f, const char *text, size_t n)
{
	for (size_t i = 0; i < n && text[i]; i++)
		if (strchr("|<>*_`\\", text[i]))
			fprintf(f, "\\%c", text[i]);
		else
			fputc(text[i] == '\n' ? ' ' : text[i], f);
}

static void code(FILE *f, const char *text)
{
	/* No line of it may end the block. */
	fputs("~~~~~text\n", f);
	fputs(text, f);
	if (*text && text[strlen(text) - 1] != '\n')
		fputc('\n', f);
	fputs("~~~~~\n", f);
}

static void failure(FILE *f, const struct series_result *r)
{
	const char *ladder = series_text(r, "ladder");
	char *text = show_failure(r, 0);

	fprintf(f, "\n<details open><summary>");
	cell(f, r->item->path, 200);
	fprintf(f, ": %s</summary>\n\n", series_verdict(r->verdict));
	code(f, text);
	free(text);
	if (*series_text(r, "repeat")) {
		fputs("\nRepeat with:\n\n", f);
		code(f, series_text(r, "repeat"));
	}
	if (strstr(ladder, "participant"))
		fprintf(f, "\n```mermaid\n%s```\n", ladder);
	fputs("\n</details>\n", f);
}

static void table(FILE *f, const struct series *s)
{
	fputs("\n| scenario | verdict | class | seconds | reason |\n|---|---|---|---:|---|\n", f);
	for (size_t i = 0; i < s->results_n; i++) {
		const struct series_result *r = &s->results[i];
		const char *why = series_text(r, "why");

		if (r->verdict == SIM_PASSED)
			continue;
		fputs("| ", f);
		cell(f, r->item->path, 200);
		fprintf(f, " | %s | %s | %.2f | ", series_verdict(r->verdict),
			series_text(r, "class"), r->took_s);
		cell(f, why, strcspn(why, "\n"));
		fputs(" |\n", f);
	}
}

/* A list item for each line of text. */
static void items(FILE *f, const char *path, const char *label, const char *text)
{
	for (; *text; text += strspn(text, "\n")) {
		size_t n = strcspn(text, "\n");

		fputs("\n- ", f);
		cell(f, path, 200);
		fputs(label, f);
		cell(f, text, n);
		text += n;
	}
}

/* What makes a verdict say little, a good one too. */
static void remarks(FILE *f, const struct series *s)
{
	for (size_t i = 0; i < s->results_n; i++) {
		char *text = show_remarks(&s->results[i]),
		     *refusals = show_problems(&s->results[i]);

		items(f, s->results[i].item->path, ": ", text);
		items(f, "", "", refusals);
		free(refusals);
		free(text);
	}
	for (size_t i = 0; i < s->skips_n; i++)
		items(f, s->skips[i].path, ": skipped: ", s->skips[i].reason);
	fputc('\n', f);
}

int summary_write(const struct series *s, struct sim_error *err)
{
	struct sim_output out;
	FILE *f;
	unsigned bad = s->count[SIM_FAILED] + s->count[SIM_UNKNOWN] + s->count[SIM_USAGE];
	unsigned shown = 0;

	if (sim_output_open(&out, s->summary, SIM_OUTPUT_APPEND, err) < 0)
		return -1;
	f = out.file;
	fprintf(f, "## Rehome, %s backend: %u passed, %u failed, %u unknown (%.1f s)\n",
		s->options.real ? "real-time" : "simulation", s->count[SIM_PASSED],
		s->count[SIM_FAILED] + s->count[SIM_USAGE], s->count[SIM_UNKNOWN],
		(double)(series_now() - s->began_ns) / 1e9);
	if (bad)
		table(f, s);
	remarks(f, s);
	for (size_t i = 0; i < s->results_n && shown < SHOWN_MAX; i++)
		if (s->results[i].verdict != SIM_PASSED) {
			failure(f, &s->results[i]);
			shown++;
		}
	if (bad > shown)
		fprintf(f, "\n%u more are listed only in the table.\n", bad - shown);
	return sim_output_commit(&out, err);
}
