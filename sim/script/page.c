#include "sim/script/page.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/clauses.h"
#include "sim/base/places.h"
#include "sim/host/host_private.h"
#include "sim/host/record_dir.h"
#include "sim/report/chart.h"

static enum sim_report_result result_of(enum sim_exit verdict)
{
	return verdict == SIM_PASSED   ? SIM_REPORT_PASSED
	       : verdict == SIM_FAILED ? SIM_REPORT_FAILED
				       : SIM_REPORT_UNKNOWN;
}

/* Those of a verdict, "CMF-01 CMF-06", that are not there yet. */
static void fill_clauses(struct page *p, const char *folder, const char *ids)
{
	char link[1000];

	for (; *ids; ids += strcspn(ids, " "), ids += strspn(ids, " ")) {
		size_t i = 0, n;
		const struct sim_clause *list = sim_clauses(&n);

		while (i < n && strncmp(list[i].id, ids, 6) != 0)
			i++;
		for (size_t k = 0; i < n && k < p->report.clauses_n; k++)
			if (p->clauses[k].id == list[i].id)
				i = n;
		if (i >= n)
			continue;
		sim_place_link(link, sizeof(link), folder, sim_clause_scenario(list[i].id));
		p->clauses[p->report.clauses_n++] =
			(struct sim_report_clause){ list[i].id, list[i].text,
						    *link ? strdup(link) : NULL };
	}
}

static void fill_verdicts(struct page *p, const struct sim_run *run)
{
	size_t clauses_n;

	sim_clauses(&clauses_n);
	p->clauses = checked_calloc(clauses_n + 1, sizeof(*p->clauses));
	p->report.clauses = p->clauses;
	p->verdicts = checked_calloc(run->judged_n + 1, sizeof(*p->verdicts));
	for (size_t i = 0; i < run->judged_n; i++) {
		const struct sim_judged *j = &run->judged[i];

		fill_clauses(p, run->bundle, j->clause);
		p->verdicts[i] = (struct sim_report_verdict){
			.result = result_of(j->verdict),
			.clause = *j->clause ? j->clause : NULL,
			.file = run->path,
			.line = j->line,
			.text = j->text,
			.device = j->device,
			.seen = j->seen,
			.deadline_ns = j->deadline_ns > 0 ? j->deadline_ns : 0,
			.took_ns = j->took_ns,
			.at_ns = j->at_ns,
		};
	}
	p->report.verdicts = p->verdicts;
	p->report.verdicts_n = run->judged_n;
}

static void fill_told(struct page *p, const struct sim_run *run)
{
	p->said = checked_calloc(run->said_n + 1, sizeof(*p->said));
	for (size_t i = 0; i < run->said_n; i++)
		p->said[i] = (struct sim_report_line){ run->said[i].at_ns, run->said[i].text };
	p->times = checked_calloc(run->times_n + 1, sizeof(*p->times));
	for (size_t i = 0; i < run->times_n; i++)
		p->times[i] = (struct sim_report_time){ run->times[i].text, run->times[i].took_ns };
	p->report.narration = p->said;
	p->report.narration_n = run->said_n;
	p->report.times = p->times;
	p->report.times_n = run->times_n;
}

static void fill_cluster(struct page *p, struct engine *e)
{
	struct sim_host *host = e->host;

	p->programs = checked_calloc(host->programs_n + 1, sizeof(*p->programs));
	for (size_t i = 0; i < host->programs_n; i++)
		p->programs[i] =
			(struct sim_report_program){ host->programs[i].node, host->programs[i].app,
						     host->programs[i].name };
	p->records = checked_calloc(host->logs_n + 1, sizeof(const struct sdl_record *));
	for (size_t i = 0; i < host->logs_n; i++)
		p->records[i] = host->logs[i].record;
	p->nodes = checked_calloc(engine_topology(e)->nodes_n + 1, sizeof(const char *));
	for (size_t i = 0; i < engine_topology(e)->nodes_n; i++)
		p->nodes[i] = engine_topology(e)->nodes[i].name;
	if (e->chart && sim_history_lost(e->history, 0))
		report_chart_lose(e->chart);
	p->report.chart = e->chart;
	p->report.programs = p->programs;
	p->report.programs_n = host->programs_n;
	p->report.records = p->records;
	p->report.records_n = host->logs_n;
	p->report.records_deleted = *e->dir.path && sim_record_dir_incomplete(e->dir.path, NULL);
	p->report.nodes = p->nodes;
	p->report.nodes_n = engine_topology(e)->nodes_n;
}

void page_fill(struct page *p, struct engine *e, const char *commit)
{
	const struct sim_run *run = e->run;

	*p = (struct page){ .report = { .title = run->title,
					.result = result_of(run->verdict),
					.host = run->options.real ? "real" : "virtual",
					.seed = run->options.seed,
					.commit = commit,
					.trace_hash = run->trace_hash,
					.topology = e->topology->name,
					.repeat = run->repeat,
					.unstruck = run->unstruck,
					.ready_ns = run->ready_ns,
					.refusals = run->refusals,
					.refusals_n = run->refusals_n,
					.warnings = run->warnings,
					.warnings_n = run->warnings_n,
					.effects = run->effects,
					.log = run->log,
					.from_ns = sim_history_start(e->history),
					.type_of = sim_type_of,
					.time_of_day_ns = day_ns(e) } };
	if (run->verdict != SIM_PASSED)
		snprintf(p->why, sizeof(p->why), "%.*s", (int)strcspn(run->err.text, "\n"),
			 run->err.text);
	p->report.why = p->why;
	fill_verdicts(p, run);
	fill_told(p, run);
	fill_cluster(p, e);
}

void page_free(struct page *p)
{
	free(p->programs);
	free(p->verdicts);
	for (size_t i = 0; i < p->report.clauses_n; i++)
		free((char *)(uintptr_t)p->clauses[i].scenario);
	free(p->clauses);
	free(p->said);
	free(p->times);
	free(p->records);
	free(p->nodes);
}
