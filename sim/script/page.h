/* page.h - collects what a run's report shows. */
#ifndef SIM_SCRIPT_PAGE_H
#define SIM_SCRIPT_PAGE_H

#include "sdl/view/trace.h"
#include "sim/host/process_types.h"
#include "sim/report/report.h"
#include "sim/script/engine.h"

struct page {
	struct sim_report report;
	char why[300];
	struct sim_report_program *programs;
	struct sim_report_verdict *verdicts;
	struct sim_report_clause *clauses;
	struct sim_report_line *said;
	struct sim_report_time *times;
	const struct sdl_record **records;
	const char **nodes;
};

void page_fill(struct page *p, struct engine *e, const char *commit);
void page_free(struct page *p);

static inline int64_t day_ns(const struct engine *e)
{
	return e->run->options.real ? sim_record_day_ns() : SDL_TRACE_VIRTUAL_DAY_NS;
}

#endif
