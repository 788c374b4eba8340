#include "tests/lib/drill.h"

#include <fnmatch.h>
#include <string.h>

#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

/* The default behavior. */
#define APPLICATION                                                                                \
	"local app\n"                                                                              \
	"local managers, devices = { 'ccm1', 'ccm2' }, { 'CTIP_6001' }\n"                          \
	"local function handle(call) app:answer(call.device) end\n"                                \
	"local function resume(call) if call.state ~= 'CONNECTED' then handle(call) end end\n"     \
	"strict(false) local handlers, lost, late = {}\n"                                          \
	"%s\n"                                                                                     \
	"app = c:app('drill', { user = 'ivr', ctimanagers = managers, wait = false })\n"           \
	"on(app, 'ProviderOpenCompleted', function()\n"                                            \
	"  for _, device in ipairs(devices) do app:open(device) end end)\n"                        \
	"on(app, 'NewCall', function(call) handle(call) end)\n"                                    \
	"on(app, 'ExistingCall', function(call) resume(call) end)\n"                               \
	"for event, handler in pairs(handlers) do on(app, event, handler) end\n"

struct drill drill;
static char application[8000];

void drill_behaves(const char *behavior)
{
	snprintf(application, sizeof(application), APPLICATION, behavior);
}

static int line_of(const char *text, const char *part)
{
	int line = 1;

	for (const char *end = strstr(text, part); text < end; text++)
		line += *text == '\n';
	return line;
}

void run_row(struct drill_row *row)
{
	struct sim_run *run;
	char *text;
	size_t size;
	FILE *f = open_memstream(&text, &size);

	drill_write_scenario(&drill, row, f);
	fclose(f);
	run = scenario_run(text, 1);
	ck_assert_msg(run->verdict != SIM_USAGE, "%s", run->err.text);
	/* The scripted applications have handlers that never run, but the drill's own lines count. */
	for (size_t i = 0; run->verdict == SIM_PASSED && i < run->warnings_n; i++)
		ck_assert_msg(run->warnings[i].line < line_of(text, "local p = probe"),
			      "%s:%d has a warning", row->name, run->warnings[i].line);
	row->result.verdict = run->verdict;
	row->result.told = json_pack("{s:O?, s:s}", "probe", run->probe, "why", run->err.text);
	scenario_done(run);
	free(text);
}

void run_healthy(const struct example *e, const char *rows)
{
	struct sim_error err;

	drill_behaves(e->behavior);
	drill = (struct drill){ .cluster = e->cluster ? e->cluster : "three-nodes",
				.application = application,
				.user = "ivr",
				.number = e->number ? e->number : "6001",
				.caller = e->from,
				.startup_ms = 30000,
				.recovery_ms = 15000,
				.pause_ms = e->pause_ms ? e->pause_ms : 5000,
				.keys = { e->keys },
				.numbers_max = 2 };
	if (strchr(drill.cluster, '{'))
		sim_topology_parse(&drill.topology, "test", drill.cluster, &err);
	else
		sim_topology_load(&drill.topology, drill.cluster, &err);
	ck_assert_msg(drill.topology, "%s", err.text);
	ck_assert_int_eq(drill_select(&drill, rows, &err), 0);
	drill_narrow(&drill);
	do
		run_row(&drill.healthy);
	while (drill_add_callers(&drill));
}

void run_drill(const struct example *e, const char *rows)
{
	run_healthy(e, rows);
	ck_assert_msg(drill.healthy.result.verdict == SIM_PASSED, "%s",
		      series_text(&drill.healthy.result, "why"));
	drill_plan_others(&drill);
	for (size_t i = 0; i < drill.others_n; i++)
		run_row(&drill.others[i]);
	drill_plan(&drill);
	for (size_t i = 0; i < drill.rows_n; i++)
		if (!*drill.rows[i].skipped)
			run_row(&drill.rows[i]);
}

void drill_tear_down(void)
{
	drill_free(&drill);
	scenario_tear_down();
}

void check_example(const struct example *e, const char *sample)
{
	unsigned expected = 0;
	json_t *unchecked;
	char *text;

	run_drill(e, e->sample ? e->sample : sample);
	if (e->actions)
		ck_assert_str_eq(drill_text(&drill.healthy, "actions"), e->actions);
	for (const struct drill_row *row = drill.rows; row < drill.rows + drill.rows_n; row++) {
		bool passes = !e->rows || fnmatch(e->rows, row->name, FNM_EXTMATCH) != 0, right;
		struct drill_cells cells;

		drill_cells(&drill, row, &cells);
		if (passes)
			right = !strcmp(cells.verdict, "passed");
		else
			right = strstr(row->skipped, e->outcome) ||
				(!strcmp(cells.verdict, "failed") &&
				 !strcmp(cells.code, e->outcome) &&
				 (!e->says || strstr(cells.cause, e->says)));
		ck_assert_msg(right, "%.40s: %s %s: %s\n%s", e->behavior, row->name, cells.verdict,
			      cells.cause, json_dumps(drill_finding(&drill.healthy, "work"), 0));
		expected += !passes;
	}
	ck_assert(expected || !e->rows);
	unchecked = drill_unchecked(&drill);
	text = json_dumps(unchecked, 0);
	ck_assert_msg(e->rows || !e->says || strstr(text, e->says), "%s", text);
	free(text);
	json_decref(unchecked);
}
