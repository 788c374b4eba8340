/* A run's page: the model made, then the template filled. */
#include "sim/report/report_private.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/host/host.h"

static const char page[] =
#include "report.html.inc"
	;
static const char style[] =
#include "report.css.inc"
#include "sim/map/styles.def"
	;
const char sim_report_map_script[] =
#include "sim/map/scripts.def"
	;
static const char *const scripts[] = {
	sim_report_map_script,
#include "answer.js.inc"
	,
#include "report.js.inc"
	,
#include "film_view.js.inc"
	,
#include "chart.js.inc"
	,
#include "devices.js.inc"
	,
#include "callers.js.inc"
	,
#include "ladder.js.inc"
	,
#include "row.js.inc"
	,
#include "tools.js.inc"
};

static int64_t later(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

static void find_span(struct report_model *m)
{
	const struct report_history *h = &m->history;

	m->from_ns = m->in->from_ns;
	/* A chart that was made during the run also covers the entries that are lost. */
	if (!m->from_ns && !(h->lost && m->in->chart)) {
		m->from_ns = INT64_MAX;
		if (h->n)
			m->from_ns = h->items[0].at_ns;
		if (m->rows_n && m->rows[0].at_ns < m->from_ns)
			m->from_ns = m->rows[0].at_ns;
		if (m->from_ns == INT64_MAX)
			m->from_ns = 0;
	}
	m->to_ns = m->from_ns + 1;
	if (h->n)
		m->to_ns = later(m->to_ns, h->items[h->n - 1].at_ns);
	if (m->rows_n)
		m->to_ns = later(m->to_ns, m->rows[m->rows_n - 1].at_ns);
}

void report_model_make(struct report_model *m, const struct sim_report *in)
{
	memset(m, 0, sizeof(*m));
	m->in = in;
	report_name(&m->names, "");
	for (size_t i = 0; i < in->programs_n; i++)
		report_program(m, in->programs[i].node, in->programs[i].app);
	report_history_read(&m->history, in);
	report_select_rows(m);
	report_ladder(m);
	report_devices(m);
	report_select_devices(m);
	report_calls(m);
	report_fold(m);
	find_span(m);
}

void report_model_free(struct report_model *m)
{
	struct report_process *p, *next_process;
	struct report_label *l, *next_label;

	HASH_ITER (hh, m->processes, p, next_process) {
		HASH_DEL(m->processes, p);
		free(p);
	}
	HASH_ITER (hh, m->labels, l, next_label) {
		HASH_DEL(m->labels, l);
		free(l);
	}
	for (size_t i = 0; i < m->programs_n; i++)
		free(m->programs[i].changes);
	report_devices_free(m);
	report_history_free(&m->history);
	report_names_free(&m->names);
	free(m->programs);
	free(m->process_at);
	free(m->rows);
	free(m->folds);
	free(m->parts);
	free(m->faults);
}

/* For those who have no script: what it came to. */
static void plain(FILE *f, const struct sim_report *in)
{
	static const char *const results[] = { "passed", "failed", "unknown" };

	if (in->lesson)
		fprintf(f, "<p>%lld of %lld points</p><p>",
			json_integer_value(json_object_get(in->lesson, "points")),
			json_integer_value(json_object_get(in->lesson, "of")));
	else
		fprintf(f, "<p>verdict: %s</p><p>", results[in->result]);
	report_html_text(f, in->why);
	fputs("</p><ul>", f);
	for (size_t i = 0; i < in->verdicts_n; i++) {
		const struct sim_report_verdict *v = &in->verdicts[i];

		fprintf(f, "<li>%s ", results[v->result]);
		report_html_text(f, v->clause);
		putc(' ', f);
		report_html_text(f, v->text);
		fputs(" (", f);
		report_html_text(f, v->file);
		fprintf(f, ":%d)</li>\n", v->line);
	}
	fputs("</ul><pre>", f);
	report_html_text(f, in->repeat);
	fputs("</pre>", f);
}

static void refusals(FILE *f, const struct sim_report *in)
{
	if (!in->refusals_n)
		return;
	fputs("<section id=\"refusals\"><h2>Refused actions</h2><table><thead><tr><th>source</th>"
	      "<th>action</th><th>error</th><th>count</th></tr></thead><tbody>\n",
	      f);
	for (size_t i = 0; i < in->refusals_n; i++) {
		const struct sim_report_refusal *r = &in->refusals[i];

		fputs("<tr><td class=\"mono\">", f);
		report_html_text(f, r->file);
		fprintf(f, ":%d</td><td>", r->line);
		report_html_text(f, r->action);
		fputs("</td><td class=\"r1\">", f);
		report_html_text(f, r->error);
		fputs(": ", f);
		report_html_text(f, r->message);
		fprintf(f, "</td><td>%u</td></tr>\n", r->count);
	}
	fputs("</tbody></table></section>\n", f);
}

static void warnings(FILE *f, const struct sim_report *in)
{
	if (!in->warnings_n)
		return;
	fputs("<section id=\"warnings\"><h2>Warnings</h2><table><thead><tr><th>source</th>"
	      "<th>severity</th><th>message</th></tr></thead><tbody>\n",
	      f);
	for (size_t i = 0; i < in->warnings_n; i++) {
		const struct sim_report_warning *w = &in->warnings[i];

		fputs("<tr><td class=\"mono\">", f);
		report_html_text(f, w->file);
		fprintf(f, ":%d</td>%s</td><td>", w->line,
			w->note ? "<td>note" : "<td class=\"r1\">warning");
		report_html_text(f, w->message);
		fputs("</td></tr>\n", f);
	}
	fputs("</tbody></table></section>\n", f);
}

static void effects(FILE *f, const struct sim_report *in)
{
	if (!json_array_size(in->effects))
		return;
	fputs("<section id=\"effects\"><h2>Faults and their "
	      "effects</h2><table><thead><tr><th>fault</th>"
	      "<th>effect</th></tr></thead><tbody>\n",
	      f);
	for (size_t i = 0; i < json_array_size(in->effects); i++) {
		fputs("<tr><td class=\"mono\">", f);
		report_html_text(f, sim_json_string(json_array_get(in->effects, i), "fault"));
		fputs("</td><td>", f);
		report_html_text(f, sim_json_string(json_array_get(in->effects, i), "effect"));
		fputs("</td></tr>\n", f);
	}
	fputs("</tbody></table></section>\n", f);
}

static void crash(FILE *f, const struct sim_report *in)
{
	if (!in->log || !*in->log)
		return;
	fputs("<section id=\"crash\"><h2>Application output</h2><pre class=\"mono\">", f);
	report_html_text(f, in->log);
	fputs("</pre></section>\n", f);
}

static void fill(FILE *f, const char *place, size_t len, const struct report_model *m)
{
	if (!strncmp(place, "TITLE", len)) {
		report_html_text(f, m->in->title);
	} else if (!strncmp(place, "STYLE", len)) {
		fputs(style, f);
	} else if (!strncmp(place, "PLAIN", len)) {
		plain(f, m->in);
	} else if (!strncmp(place, "PROBLEMS", len)) {
		refusals(f, m->in);
		warnings(f, m->in);
		effects(f, m->in);
		crash(f, m->in);
	} else if (!strncmp(place, "DATA", len)) {
		report_json(f, m);
	} else if (!strncmp(place, "FILM", len)) {
		report_json_text(f, m->in->film ? m->in->film : "null");
	} else if (!strncmp(place, "SCRIPT", len)) {
		for (size_t i = 0; i < sizeof(scripts) / sizeof(scripts[0]); i++)
			fputs(scripts[i], f);
	}
}

/* In the template, @@NAME@@ stands for what is filled in. */
static void write_page(FILE *f, const struct report_model *m)
{
	const char *at = page;
	const char *place;

	while ((place = strstr(at, "@@")) != NULL) {
		const char *end = strstr(place + 2, "@@");

		fwrite(at, 1, (size_t)(place - at), f);
		fill(f, place + 2, (size_t)(end - place - 2), m);
		at = end + 2;
	}
	fputs(at, f);
}

int sim_report_write(const struct sim_report *report, const char *path, char *why, size_t why_size)
{
	struct report_model m;
	struct sim_output out;
	struct sim_error err;

	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, &err) == 0) {
		report_model_make(&m, report);
		write_page(out.file, &m);
		report_model_free(&m);
		if (sim_output_commit(&out, &err) == 0)
			return 0;
	}
	snprintf(why, why_size, "%s", err.text);
	return -1;
}
