/* The web page in Chromium: how soon it is live, and what its lessons, scenarios and audit cost. */
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/data.h"
#include "sim/base/json_text.h"
#include "sim/base/places.h"
#include "sim/base/proc.h"
#include "sim/tools/lesson/lesson.h"
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/external.h"

#define QUICK_SCENARIOS 5
#define QUICK_LESSONS	1
#define IDLE_MS		10000

static const char functions[] =
#include "page/verify/bench/web.js.inc"
	"window.liveAt = enterPlay().then(() => performance.now());";

struct browser {
	struct bench_external process;
	FILE *in;
	json_t *session;
	int id;
	struct sim_error *err;
};

/* A request of the DevTools protocol. Takes params, and returns one member of the result, or NULL. */
static json_t *request(struct browser *b, const char *method, json_t *params, const char *member)
{
	json_t *message = json_pack("{s:i, s:s, s:o, s:O*}", "id", ++b->id, "method", method,
				    "params", params, "sessionId", b->session);
	char *text = json_dumps(message, JSON_COMPACT);
	size_t size = strlen(text) + 1;
	bool waiting = write(b->process.socket, text, size) == (ssize_t)size;
	json_t *found = NULL;

	while (waiting && getdelim(&text, &size, '\0', b->in) > 0) {
		json_decref(message);
		message = json_loads(text, 0, NULL);
		waiting = json_integer_value(json_object_get(message, "id")) != b->id;
		found = json_object_get(json_object_get(message, "result"), member);
	}
	json_incref(found);
	json_decref(message);
	free(text);
	return found;
}

/* Takes the script, which must give a number. Returns that, or -1 with an error. */
static double evaluate(struct browser *b, json_t *script)
{
	json_t *result =
		request(b, "Runtime.evaluate",
			json_pack("{s:o, s:b}", "expression", script, "replMode", true), "result");
	const json_t *value = json_object_get(result, "value");
	const double number = json_is_number(value) ? json_number_value(value) : -1;

	if (number < 0)
		sim_fail(b->err, SIM_FAILED, "bench: the web page failed: %.500s",
			 result ? sim_json_string(result, "description")
				: "the browser has exited");
	json_decref(result);
	return number;
}

/* Returns the milliseconds until the map is live, or -1. */
static double open_page(struct browser *b, char *program, char *profile, const char *page)
{
	static char command[] = "exec " BENCH_CHROMIUM " --user-data-dir=\"$1\" "
				"--remote-debugging-pipe 3<&0 4>&1 >/dev/null 2>&1";
	char *argv[] = { "/bin/sh", "-c", command, program, profile, NULL };
	json_t *tab;

	if (bench_external_start(&b->process, argv, b->err) < 0)
		return -1;
	b->in = fdopen(dup(b->process.socket), "r");
	tab = request(b, "Target.createTarget", json_pack("{s:s}", "url", "about:blank"),
		      "targetId");
	b->session =
		request(b, "Target.attachToTarget",
			json_pack("{s:o?, s:b}", "targetId", tab, "flatten", true), "sessionId");
	request(b, "Page.enable", json_object(), "");
	request(b, "Page.addScriptToEvaluateOnNewDocument", json_pack("{s:s}", "source", functions),
		"");
	request(b, "Page.navigate", json_pack("{s:s+}", "url", "file://", page), "");
	return evaluate(b, json_string("await liveAt"));
}

static void close_page(struct browser *b)
{
	json_decref(b->session);
	b->session = NULL;
	if (!b->in)
		return;
	request(b, "Browser.close", json_object(), "");
	while (getc(b->in) != EOF) /* it writes to its profile until it exits */
		;
	fclose(b->in);
	bench_external_stop(&b->process);
}

enum {
	LIVE,
	READ,
	MEMORY,
	MEMORY_OPEN,
	AUDIT,
	AUDIT_NATIVE,
	SCENARIOS,
	SCENARIOS_NATIVE,
	IDLE,
	IDLE_NONE,
	SCORE,
	SCORE_NONE,
	DESIGN,
	DESIGN_NATIVE,
	FIGURES
};

static int take_lessons(struct browser *b, bool quick, struct bench_samples *of)
{
	json_t *all = lesson_list(NULL, b->err);
	double peak = sim_proc_tree(b->process.pid, sim_proc_memory), result = all ? 0 : -1;

	bench_sample(&of[MEMORY_OPEN], peak / 1e6);
	for (size_t i = 0; result >= 0 && i < (quick ? QUICK_LESSONS : json_array_size(all)); i++) {
		double bytes;

		result = evaluate(b, json_sprintf("(await takeLesson('%s')).length",
						  sim_json_string(json_array_get(all, i), "name")));
		bytes = sim_proc_tree(b->process.pid, sim_proc_memory);
		peak = bytes > peak ? bytes : peak;
	}
	bench_sample(&of[MEMORY], peak / 1e6);
	json_decref(all);
	return result < 0 ? -1 : 0;
}

/* Runs the shipped scenarios here. Returns them as the arguments of runScenarios(), to free(). */
static char *run_natively(bool quick, struct bench_samples *cpu_s, struct sim_error *err)
{
	const struct sim_run_options options = { .seed = 1, .quiet = true, .explain = true };
	char folder[PATH_MAX] = "sim/scenarios", **paths, *text;
	struct sim_run *run;
	json_t *files;
	int64_t began_ns;
	size_t n;

	sim_place(folder, sizeof(folder), "sim/scenarios", "scenarios");
	if (sim_scenarios_find((const char *[]){ folder }, 1, &paths, &n, err) < 0)
		return NULL;
	run = checked_calloc(1, sizeof(*run));
	files = json_array();
	began_ns = bench_cpu_ns();
	for (size_t i = 0; i < n; i++) {
		if (!quick || i < QUICK_SCENARIOS) {
			sim_scenario_run(run, paths[i], &options);
			sim_run_free(run);
			text = sim_data_file(paths[i], "scenario", err);
			json_array_append_new(files,
					      json_pack("[s, o]", paths[i] + strlen(folder) + 1,
							sim_json_text(text)));
			free(text);
		}
		free(paths[i]);
	}
	bench_sample(cpu_s, (double)(bench_cpu_ns() - began_ns) / 1e9);
	text = json_dumps(files, JSON_COMPACT);
	json_decref(files);
	free(paths);
	free(run);
	return text;
}

/* Unlike sim_proc_cpu_s, this includes threads that have ended, as Workers do. */
static double process_cpu_s(pid_t pid)
{
	struct timespec used = { 0 };
	clockid_t clock;

	if (clock_getcpuclockid(pid, &clock) == 0)
		clock_gettime(clock, &used);
	return (double)used.tv_sec + (double)used.tv_nsec / 1e9;
}

/* Play starts with the company, and with calls in progress. */
static int watch_company(struct browser *b, bool quick, struct bench_samples *of)
{
	static const char rest[] = "await new Promise(done => setTimeout(done, %d, 0))";
	const int idle_ms = quick ? IDLE_MS / 20 : IDLE_MS;
	double ms = evaluate(b, json_sprintf(rest, idle_ms));
	const double before = sim_proc_tree(b->process.pid, process_cpu_s);
	const int64_t began_ns = bench_now_ns();

	if (ms < 0 || evaluate(b, json_sprintf(rest, idle_ms)) < 0)
		return -1;
	bench_sample(&of[IDLE], (sim_proc_tree(b->process.pid, process_cpu_s) - before) * 1e11 /
					(double)(bench_now_ns() - began_ns));
	ms = evaluate(b, json_string("await timeScoreboard()"));
	bench_sample(&of[SCORE], ms);
	return ms < 0 ? -1 : 0;
}

static int run_scenarios(struct browser *b, bool quick, struct bench_samples *of)
{
	char *files = run_natively(quick, &of[SCENARIOS_NATIVE], b->err);
	/* This mode has no cluster yet, so nothing else takes CPU time. */
	double result = files ? evaluate(b, json_sprintf("$('mode-bring').click(); "
							 "(window.all = %s).length",
							 files))
			      : -1;
	const double before = sim_proc_tree(b->process.pid, process_cpu_s);

	free(files);
	if (result >= 0)
		result = evaluate(b, json_string("(await runScenarios(all, all.map(f => f[0])))"
						 ".every(run => !run.status) ? 0 : -1"));
	bench_sample(&of[SCENARIOS], sim_proc_tree(b->process.pid, process_cpu_s) - before);
	return result < 0 ? -1 : 0;
}

/* Runs a shell command, which must print a number, in the folder. $0 has the programs, and $2 is the
 * argument. Returns the milliseconds, or -1. */
static double time_natively(const char *command, char *folder, char *argument,
			    struct sim_error *err)
{
	char programs[PATH_MAX], line[400];
	char *argv[] = { "/bin/sh", "-c", line, programs, folder, argument, NULL };
	const int64_t began_ns = bench_now_ns();
	struct bench_external native;
	double status;

	snprintf(line, sizeof(line), "cd \"$1\" && { %s; } >/dev/null; echo $?", command);
	sim_place_programs(programs, sizeof(programs));
	if (bench_external_start(&native, argv, err) < 0)
		return -1;
	status = bench_external_ask(&native, "", err);
	bench_external_stop(&native);
	if (status > 1)
		return sim_fail(err, SIM_FAILED, "bench: this failed: %s", command);
	return status < 0 ? -1 : (double)(bench_now_ns() - began_ns) / 1e6;
}

static int audit_example(struct browser *b, char *folder, struct bench_samples *of)
{
	char export[PATH_MAX] = "";
	double ms =
		evaluate(b, json_string("const began = performance.now(); "
					"$('example-export').click(); "
					"await until(designIsCurrent); performance.now() - began"));

	bench_sample(&of[AUDIT], ms);
	sim_place(export, sizeof(export), "docs/examples/three-sites", "examples/three-sites");
	if (ms >= 0)
		ms = time_natively("\"$0/rehome\" import \"$2\" --database a.db && "
				   "\"$0/rehome\" audit a.db --json --no-report",
				   folder, export, b->err);
	bench_sample(&of[AUDIT_NATIVE], ms);
	return ms < 0 ? -1 : 0;
}

/* Natively, the audit runs as in the page: one failure at a time. */
static int edit_company(struct browser *b, char *folder, struct bench_samples *of)
{
	static char company[] = "call-center";
	double ms = evaluate(b, json_string("await timeDesign()"));

	bench_sample(&of[DESIGN], ms);
	if (ms >= 0)
		ms = time_natively(
			"\"$0/rehome\" admin create c.db --topology \"$2\" && \"$0/rehome\" "
			"admin --database c.db change group Denver --nodes ccm3",
			folder, company, b->err);
	if (ms >= 0)
		ms = time_natively("\"$0/rehome\" apply \"$2\" --database c.db && "
				   "\"$0/rehome\" audit c.db --json --no-report --jobs 1",
				   folder, company, b->err);
	bench_sample(&of[DESIGN_NATIVE], ms);
	return ms < 0 ? -1 : 0;
}

static int sample(struct bench *bench, char *program, const char *page, struct bench_samples *of,
		  struct sim_error *err)
{
	struct browser b = { .err = err };
	char profile[SIM_RUN_DIR_SIZE + 16];
	struct sim_run_dir dir;
	double ms;
	int result = -1;

	if (bench_scratch_dir(&dir, err) < 0)
		return -1;
	snprintf(profile, sizeof(profile), "%s/browser", dir.path);
	ms = open_page(&b, program, profile, page);
	if (ms >= 0) {
		bench_sample(&of[LIVE], ms);
		bench_sample(&of[READ],
			     evaluate(&b, json_string("performance.getEntriesByType('navigation')["
						      "0].domInteractive")));
		if (watch_company(&b, bench->quick, of) == 0 &&
		    take_lessons(&b, bench->quick, of) == 0 &&
		    run_scenarios(&b, bench->quick, of) == 0 && audit_example(&b, profile, of) == 0)
			result = edit_company(&b, profile, of);
	}
	close_page(&b);
	sim_remove_tree(profile);
	sim_run_dir_remove(&dir);
	return result;
}

int bench_row_web(struct bench *bench, struct sim_error *err)
{
	static const struct {
		const char *name, *unit, *baseline, *target;
	} figures[FIGURES / 2] = {
		{ "web.live", "ms", "reading the page", "2000" },
		{ "web.lessons.memory", "MB", "the page before the lessons", "400" },
		{ "web.audit", "ms", "the native build", "5000" },
		{ "web.scenarios", "s", "the native build", "ratio 0.5 or more" },
		{ "web.idle", "%", NULL, "10" },
		{ "web.scoreboard", "ms", NULL, "1000" },
		{ "web.design", "ms", "the native build", "ratio 0.33 or more" },
	};
	struct bench_samples of[FIGURES] = { 0 };
	char program[PATH_MAX], page[PATH_MAX];

	if (!sim_place(page, sizeof(page), "web/index.html", "web/index.html")) {
		sim_fail(err, SIM_USAGE, "the web page has not been built; run 'make web'");
		return BENCH_SKIPPED;
	}
	if (!bench_find_chromium(program)) {
		sim_fail(err, SIM_USAGE, "chromium is not in PATH; install the package chromium");
		return BENCH_SKIPPED;
	}
	for (unsigned i = 0; i < bench->repeat_slow; i++)
		if (sample(bench, program, page, of, err) < 0)
			return -1;
	for (size_t i = 0; i < FIGURES / 2; i++) {
		struct bench_figure *f = bench_figure(&bench->report, figures[i].name,
						      figures[i].unit, BENCH_LOWER, &of[2 * i]);

		if (figures[i].baseline)
			bench_yardstick(f, figures[i].baseline, &of[2 * i + 1]);
		if (!bench->quick)
			bench_aim(f, figures[i].target);
	}
	return 0;
}
