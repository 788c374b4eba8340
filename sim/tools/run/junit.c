/* JUnit: failed is a failure of what was tested, unknown an error of the run. */
#include "sim/tools/run/series.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/xml_text.h"
#include "sim/base/output.h"

static void first_line(FILE *f, const char *text)
{
	char line[300];

	snprintf(line, sizeof(line), "%.*s", (int)strcspn(text, "\n"), text);
	xml_text(f, line);
}

/* Where its report is, and what is to be known of a verdict, a good one too. */
static void output(FILE *f, const struct series_result *r)
{
	const char *bundle = r->verdict == SIM_PASSED ? "" : series_text(r, "bundle");
	char *remarks = show_remarks(r), *refusals = show_problems(r),
	     *effects = show_faults(r, 1000);

	if (*bundle || *remarks || *refusals || *effects || *series_text(r, "remark")) {
		fputs("\n    <system-out>", f);
		xml_text(f, series_text(r, "remark"));
		if (*bundle)
			fputs("bundle: ", f);
		xml_text(f, bundle);
		if (*bundle && (*remarks || *refusals || *effects))
			fputc('\n', f);
		xml_text(f, effects);
		xml_text(f, refusals);
		xml_text(f, remarks);
		fputs("</system-out>", f);
	}
	free(effects);
	free(refusals);
	free(remarks);
}

static void begin_case(FILE *f, const struct series *s, const char *path)
{
	fprintf(f, "  <testcase classname=\"%s\" name=\"",
		s->junit_class	  ? s->junit_class
		: s->options.real ? "real"
				  : "virtual");
	xml_text(f, path);
}

static void skipped_case(FILE *f, const struct series *s, const struct series_skip *skip)
{
	begin_case(f, s, skip->path);
	fputs("\" time=\"0.000\">\n    <skipped message=\"", f);
	xml_text(f, skip->reason);
	fputs("\"/>\n  </testcase>\n", f);
}

static void one_case(FILE *f, const struct series *s, const struct series_result *r)
{
	const char *tag = r->verdict == SIM_FAILED ? "failure" : "error";
	char *failure;

	begin_case(f, s, r->item->path);
	if (s->rounds != 1)
		fprintf(f, " seed %llu", (unsigned long long)r->seed);
	fprintf(f, "\" time=\"%.3f\">", r->took_s);
	if (r->verdict != SIM_PASSED) {
		failure = show_failure(r, 0);
		fprintf(f, "\n    <%s type=\"%s\" message=\"%s: ", tag,
			*series_text(r, "class") ? series_text(r, "class")
						 : series_verdict(r->verdict),
			series_verdict(r->verdict));
		first_line(f, failure);
		fputs("\">", f);
		xml_text(f, failure);
		if (*series_text(r, "repeat"))
			fputs("repeat with: ", f);
		xml_text(f, series_text(r, "repeat"));
		fprintf(f, "</%s>", tag);
		free(failure);
	}
	output(f, r);
	fputs("\n  </testcase>\n", f);
}

int junit_write(const struct series *s, struct sim_error *err)
{
	struct sim_output out;
	FILE *f;

	if (sim_output_open(&out, s->junit, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	f = out.file;
	fprintf(f,
		"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
		"<testsuite name=\"rehome\" tests=\"%zu\" failures=\"%u\" errors=\"%u\" "
		"skipped=\"%zu\" time=\"%.3f\">\n",
		s->results_n + s->skips_n, s->count[SIM_FAILED],
		s->count[SIM_UNKNOWN] + s->count[SIM_USAGE], s->skips_n,
		(double)(series_now() - s->began_ns) / 1e9);
	if (s->options.clock_rate)
		fprintf(f,
			"  <properties>\n    <property name=\"clock_rate\" value=\"%d\"/>\n"
			"  </properties>\n",
			s->options.clock_rate);
	for (size_t i = 0; i < s->results_n; i++)
		one_case(f, s, &s->results[i]);
	for (size_t i = 0; i < s->skips_n; i++)
		skipped_case(f, s, &s->skips[i]);
	fputs("</testsuite>\n", f);
	return sim_output_commit(&out, err);
}
