/* A scenario's life: read, checked, rehearsed, run. */
#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/mutant.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "common/db/db_recycle.h"
#include "sim/admin/admin.h"
#include "sim/base/secret.h"
#include "sim/base/secret_table.h"
#include "sim/script/warnings/account.h"
#include "sim/report/chart.h"
#include "sim/script/fiber.h"
#include "sim/script/files.h"
#include "sim/script/hide.h"
#include "sim/script/live_trace.h"
#include "sim/script/loops.h"
#include "sim/script/names.h"
#include "sim/script/refusal.h"
#include "sim/script/saw.h"
#include "sim/script/strict.h"
#include "sim/script/timeline.h"
#include "sim/script/traffic.h"
#include "sim/script/transcript.h"
#include "sim/state/effects.h"

/* The value that the file returned is on top of the stack. */
static void require_cluster(struct engine *e)
{
	if (e->topology || e->run->asserts)
		return;
	e->run->is_data = lua_istable(e->L, -1) || lua_isfunction(e->L, -1) ||
			  (strstr(e->source, "function") && !strstr(e->source, "cluster"));
	if (e->run->is_data && e->mode == ENGINE_CHECK)
		return;
	e->fatal = true;
	sim_fail(&e->err, SIM_USAGE, "%s:1: %s", e->path,
		 e->run->is_data ? SIM_NOT_A_SCENARIO
				 : "this is not a scenario: it starts no cluster; 'rehome new "
				   "scenario NAME' writes an example");
}

static void end_check(struct engine *e)
{
	bool all_names = !(e->may_administer && e->queried) && !e->helper_introduces;

	loops_end_check(e);
	e->run->spawns = e->run->spawns || (!e->complete && e->may_spawn);
	for (int line = 1; line <= e->lines_n; line++)
		all_names = all_names && e->lines[line].introductions <= 0;
	/* Otherwise the run decides. */
	if (all_names)
		names_resolve(e);
	if (!e->transcript && !e->fatal)
		lexical_check(e);
}

/* A Lua function, so that it can raise errors. */
static int end_run(lua_State *L)
{
	struct engine *e = engine_of(L);

	refusals_await(e);
	engine_interrupted(L);
	engine_broken(L, SIM_BROKEN);
	return 0;
}

static void judge_run(struct engine *e)
{
	e->ended_ns = sim_host_now(e->host);
	names_resolve(e);
	e->finished = !e->fatal;
	if (!e->fatal && !e->transcript) {
		lua_pushcfunction(e->L, end_run);
		lua_pcall(e->L, 0, 0, 0);
	}
	refusals_judge(e);
	if (e->account && effects_seq(e->host))
		e->run->effects = effects_json(effects_of(e->host, false), e->effects_from);
	account_judge(e);
}

static void end_source(struct engine *e)
{
	transcript_end(e);
	account_free(e);
	e->text = (char *)(uintptr_t)e->source;
	e->source = NULL;
}

static int execute(struct engine *e)
{
	char chunk[60];
	size_t n;
	char *code = NULL;
	char *text = source_text(e->path, &n, &e->err);

	if (!text)
		return -1;
	e->source = text;
	sim_secret_add_from(text);
	sim_secret_add_from_tables(text);
	e->lines = source_lines(text, n, &e->lines_n);
	if (transcript_is(text)) {
		code = transcript_scenario(text);
		n = strlen(code);
	}
	snprintf(chunk, sizeof(chunk), "=%s", e->chunk);
	e->L = sandbox_state(e);
	sandbox_open(e);
	files_open(e);
	bindings_open(e);
	expect_open(e);
	audio_open(e);
	failover_open(e);
	traffic_open(e);
	narrate_open(e);
	lesson_open(e);
	actors_open(e);
	refusals_open(e);
	strict_open(e);
	probe_open(e);
	if (code) {
		transcript_open(e);
	} else {
		lexical_survey(e, NULL);
		account_begin(e);
	}
	e->complete = luaL_loadbufferx(e->L, code ? code : text, n, chunk, "t") == LUA_OK &&
		      lua_pcall(e->L, 0, 1, 0) == LUA_OK;
	if (!e->complete)
		engine_take_error(e);
	else if (!e->fatal)
		require_cluster(e);
	if (e->mode == ENGINE_CHECK)
		end_check(e);
	if (e->history && !e->fatal) {
		lua_pushcfunction(e->L, fibers_finish);
		lua_pcall(e->L, 0, 0, 0);
	}
	fibers_end(e);
	if (e->history)
		judge_run(e);
	else if (e->account)
		warnings_judge(e);
	if (code && !e->fatal && e->mode == ENGINE_RUN && e->run->options.rewrite)
		e->fatal = transcript_rewrite(e) < 0;
	end_source(e);
	free(code);
	return e->fatal ? -1 : 0;
}

void engine_gate(struct engine *e)
{
	const struct sim_lesson_taker *taker = e->run->options.lesson;

	if (!e->run->is_lesson && (!taker || taker->plays_scenarios))
		return;
	e->gate = (struct sim_gate){ sim_gate_folder(e->folder, e->path), e->run->bundle };
	sim_gate_set(&e->gate);
}

static void engine_begin(struct engine *e, struct sim_run *run, enum engine_mode mode)
{
	const char *slash = strrchr(run->path, '/');

	memset(e, 0, sizeof(*e));
	e->mode = mode;
	e->run = run;
	e->actions = actions_new();
	e->path = run->path;
	snprintf(e->chunk, sizeof(e->chunk), "%.49s", slash ? slash + 1 : run->path);
	e->dir.lock = e->dir.number = -1;
	prng_key(&e->random, run->options.seed, "scenario", "math.random");
	e->outer_gate = sim_gate();
	engine_gate(e);
}

/* A program can still fail while it shuts down; the report must then say so. */
static void shut_down(struct engine *e)
{
	enum sim_exit before = e->run->verdict;

	bundle_end(e);
	if (e->run->verdict == before)
		return;
	crash_log_collect(e);
	bundle_write(e);
}

static void engine_end(struct engine *e)
{
	if (e->L)
		lua_close(e->L);
	if (e->live && e->host)
		live_trace_update(e->live, e->host);
	probe_end(e);
	if (e->run->options.attached) {
		e->host = NULL;
		e->history = NULL;
		e->db = NULL;
	} else if (e->host) {
		shut_down(e);
	}
	sim_history_destroy(&e->history);
	report_chart_destroy(&e->chart);
	sim_host_destroy(&e->host);
	live_trace_destroy(&e->live);
	if (e->on_database || e->run->options.real)
		db_close(&e->db);
	else
		db_recycle(&e->db);
	if (e->dir.lock >= 0)
		sim_run_dir_remove(&e->dir);
	sim_topology_destroy(&e->topology);
	free(e->text);
	free(e->pauses);
	free(e->lines);
	files_free(e);
	names_free(e);
	actions_destroy(&e->actions);
	sim_gate_set(e->outer_gate);
}

static void forget_told(struct sim_told **list, size_t *n)
{
	for (size_t i = 0; i < *n; i++)
		free((*list)[i].text);
	free(*list);
	*list = NULL;
	*n = 0;
}

/* What one way of running found is not what the next one finds. */
static void forget(struct sim_run *run)
{
	free(run->judged);
	run->judged = NULL;
	run->judged_n = 0;
	timeline_destroy(&run->timeline);
	run->stalled_ns = 0;
	free(run->refusals);
	run->refusals = NULL;
	run->refusals_n = 0;
	free(run->warnings);
	run->warnings = NULL;
	run->warnings_n = 0;
	json_decref(run->probe);
	json_decref(run->effects);
	json_decref(run->reruns);
	run->probe = run->effects = run->reruns = NULL;
	run->explained = false;
	run->missed_line = 0;
	free(run->log);
	free(run->last);
	free(run->state);
	free(run->ladder);
	run->log = run->last = run->state = run->ladder = NULL;
	sim_saw_destroy(&run->saw);
	forget_told(&run->said, &run->said_n);
	forget_told(&run->times, &run->times_n);
	while (run->steps_n) {
		free(run->steps[--run->steps_n].title);
		free(run->steps[run->steps_n].text);
	}
	free(run->steps);
	run->steps = NULL;
}

static void release_engine(struct sim_run *run)
{
	struct engine *e = run->engine;

	if (e->source) {
		fibers_end(e);
		end_source(e);
	}
	engine_end(e);
	free(e);
	run->engine = NULL;
}

void sim_run_free(struct sim_run *run)
{
	if (run->engine)
		release_engine(run);
	forget(run);
	json_decref(run->files);
	run->files = NULL;
	free(run->rehearsal_mistake);
	run->rehearsal_mistake = NULL;
}

const char *sim_blame_name(enum sim_blame blame)
{
	static const char *const names[SIM_BLAMES] = { "",	  "product",  "overload",
						       "harness", "stranger", "ended" };

	return names[blame];
}

static void name_run(struct sim_run *run, const char *path)
{
	const char *slash = strrchr(path, '/');
	char *dot;

	snprintf(run->path, sizeof(run->path), "%s", path);
	snprintf(run->title, sizeof(run->title), "%.60s", slash ? slash + 1 : path);
	dot = strrchr(run->title, '.');
	if (dot)
		*dot = '\0';
}

int sim_scenario_check(struct sim_run *run, const char *path, struct sim_error *err)
{
	struct engine *e = checked_malloc(sizeof(*e));
	int result;

	name_run(run, path);
	engine_begin(e, run, ENGINE_CHECK);
	result = execute(e);
	if (result < 0) {
		*err = e->err;
		sim_secret_hide_in(err->text, sizeof(err->text), SIM_TEXT_PROSE);
	}
	engine_end(e);
	free(e);
	return result;
}

/* The seed and speed may be the scenario's own. */
void sim_run_repeat(struct sim_run *run)
{
	const struct sim_run_options *o = &run->options;
	char speed[48] = "", busy[32] = "", mutants[MUTANTS_NAMES_SIZE] = "";

	if (o->speed > 1)
		snprintf(speed, sizeof(speed), " --speed %d", o->speed);
	if (o->clock_rate)
		snprintf(speed + strlen(speed), sizeof(speed) - strlen(speed), " --clock-rate %d",
			 o->clock_rate);
	if (o->busy_ms)
		snprintf(busy, sizeof(busy), " --busy %dms", o->busy_ms);
	mutants_names(o->mutants, mutants, sizeof(mutants));
	snprintf(run->repeat, sizeof(run->repeat),
		 "rehome run %s --host=%s --seed %llu%s%s%s%s%s%s%s%s", SHELL_PATH(run->path),
		 o->real ? "real" : "virtual", (unsigned long long)o->seed, speed, busy,
		 run->spawns && (o->allow_spawn || !run->attaches) ? " --allow-spawn" : "",
		 o->relay.on ? " --relay" : "",
		 o->strictness == SIM_STRICT_ALWAYS ? " --strict" : "",
		 o->strict_budgets ? " --strict-budgets" : "", *mutants ? " --mutant " : "",
		 mutants);
}

/* What was begun and not judged to its end is as unknown as the run; where nothing could be judged,
 * nothing has failed either. */
static void leave_open(struct sim_run *run)
{
	for (size_t i = 0; i < run->judged_n && run->verdict != SIM_PASSED; i++) {
		struct sim_judged *j = &run->judged[i];

		if ((j->verdict == SIM_PASSED && !*j->seen) ||
		    (j->verdict == SIM_FAILED && run->verdict == SIM_UNKNOWN))
			j->verdict = SIM_UNKNOWN;
	}
}

/* What is known at the end, while the cluster still stands. */
static void looked_back(struct engine *e, bool bundle)
{
	struct sim_run *run = e->run;

	run->trace_hash = sim_host_trace_hash(e->host);
	run->took_ns = engine_took(e, run->ready_ns, e->ended_ns);
	run->slack_ns = sim_host_slack(e->host, NULL);
	strict_list_uninjected(e);
	strict_judge_budgets(e);
	if (!bundle)
		return;
	crash_log_collect(e);
	if (run->verdict != SIM_PASSED && run->options.explain)
		bundle_explain(e);
	/* The run went on after the action, so its last records are about something else. */
	if (e->action_failed && run->last)
		*run->last = '\0';
	bundle_write(e);
	/* Time passes in it, which is no part of the run. */
	if (run->options.saw && run->verdict == SIM_PASSED)
		run->saw = saw_new(e);
	timeline_end(e);
	if (run->options.over)
		run->options.over(run->options.over_arg, run, e->host,
				  run->options.real ? &e->dir : NULL);
}

/* One run on the host that the options name. bundle: leaves one. */
static void run_once(struct sim_run *run, bool bundle)
{
	struct engine *e = checked_malloc(sizeof(*e));

	forget(run);
	engine_begin(e, run, ENGINE_RUN);
	run->engine = e;
	e->bundle = bundle;
	run->verdict = SIM_PASSED;
	run->blame = SIM_BLAME_NONE;
	run->asserts = false;
	run->ready_ns = run->budget_ns = 0;
	if (execute(e) < 0) {
		run->verdict = (enum sim_exit)e->err.status;
		run->err = e->err;
		/* Who raised it knew, or it is clear from what it came to. */
		if (!run->blame && run->verdict == SIM_FAILED)
			run->blame = SIM_BLAME_PRODUCT;
		if (!run->blame && run->verdict == SIM_UNKNOWN)
			run->blame = SIM_BLAME_HARNESS;
	}
	run->action_failed = e->action_failed;
	strict_recall_rehearsal(e);
	leave_open(run);
	sim_run_repeat(run);
	run_hide_secrets(run);
	if (e->host)
		looked_back(e, bundle);
	release_engine(run);
}

void sim_scenario_run(struct sim_run *run, const char *path, const struct sim_run_options *options)
{
	memset(run, 0, sizeof(*run));
	run->options = *options;
	name_run(run, path);
	sim_run_repeat(run);
	if (sim_scenario_check(run, path, &run->err) < 0) {
		run->verdict = (enum sim_exit)run->err.status;
		return;
	}
	/* A run that is compared has had its simulation. */
	if (options->real && !options->attached && !options->rerun && !options->saw) {
		/* The rehearsal takes milliseconds; only errors of usage stop the run. */
		run->options = (struct sim_run_options){ .seed = options->seed,
							 .speed = options->speed,
							 .strictness = options->strictness,
							 .quiet = true,
							 .interrupted = options->interrupted,
							 .doing = options->doing };
		sim_admin_quiet(true);
		run_once(run, false);
		sim_admin_quiet(false);
		run->options = *options;
		sim_run_repeat(run);
		if (run->verdict == SIM_USAGE || run->blame == SIM_BLAME_ENDED)
			return;
		run->rehearsal_line = run->spawns ? 0 : run->missed_line;
		run->rehearsed = run->verdict == SIM_PASSED && !run->spawns;
		run->rehearsal_ns = run->rehearsed ? run->took_ns : 0;
		strict_note_rehearsal(run);
		memset(&run->err, 0, sizeof(run->err));
		run->trace_hash = 0;
	}
	run_once(run, true);
}
