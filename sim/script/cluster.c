/* The function `cluster` of a scenario: reads the topology and the options, and starts the host. */
#include "sim/script/engine.h"

#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/clock/clock.h"
#include "sim/base/beside.h"
#include "sim/base/blank.h"
#include "sim/base/data.h"
#include "sim/base/output.h"
#include "sim/report/chart.h"
#include "sim/script/actions.h"
#include "sim/script/files.h"
#include "sim/script/live_trace.h"
#include "sim/script/option.h"
#include "sim/script/timeline.h"
#include "sim/state/effects.h"
#include "sim/state/film.h"
#include "sim/state/home.h"
#include "sim/state/mesh.h"
#include "sim/state/ready.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_unused.h"
#include "sim/verb/listen.h"

#define READY_NS 30000000000LL

static uint32_t observe(void *arg, const struct sdl_record_entry *entry)
{
	struct engine *e = arg;

	if (e->chart)
		report_chart_add(e->chart, entry);
	return actions_observe(e->actions, entry);
}

static void tell_cannot_skip(void *engine, const char *why, int64_t left_ns)
{
	struct sim_run *run = ((struct engine *)engine)->run;
	const int64_t takes_ns = run->rehearsal_ns ? run->rehearsal_ns : left_ns;
	const char *takes = run->rehearsal_ns ? "The run takes about" : "This step alone can take";
	char notice[SIM_CLOCK_NOTICE_SIZE];

	if (*run->cannot_skip || takes_ns < SIM_CLOCK_NOTICE_NS)
		return;
	snprintf(run->cannot_skip, sizeof(run->cannot_skip), "%s", why);
	if (!run->options.quiet)
		fprintf(stderr, "rehome: %s --speed N shortens the cluster's timers.\n",
			sim_clock_notice(why, takes, takes_ns, notice));
}

static void make_host(lua_State *L, struct engine *e)
{
	struct sim_host_options o = {
		.topology = e->topology,
		.db = e->db,
		.seed = e->run->options.seed,
		.mutants = e->run->options.mutants,
		.speed = e->run->options.speed,
		.record_size = e->run->options.record_size,
		.whole_log = e->run->rests && !e->run->options.real,
		.watch = e->run->options.watch,
		.busy_ns = e->run->options.busy_ms * INT64_C(1000000),
		.relay = e->run->options.relay,
		.clock_rate = e->run->options.clock_rate,
		.cannot_skip = tell_cannot_skip,
		.cannot_skip_arg = e,
		.all_alarms = e->bundle,
		.dir = e->dir.path,
		.cluster = e->dir.cluster,
		.number = e->dir.number,
		.interrupted = e->run->options.interrupted,
	};
	int result;

	if (o.relay.listen &&
	    sim_listen_check_passwords(e->db, "run", !e->on_database, &e->err) < 0)
		engine_raise(L, (enum sim_exit)e->err.status, "%.2000s", e->err.text);
	if (e->run->options.trace && !e->run->options.real) {
		e->live = live_trace_new(e->run->options.trace, o.watch);
		o.watch = live_trace_watch(e->live);
	}
	result = e->run->options.real ? sim_host_real(&e->host, &o, &e->err)
				      : sim_host_virtual(&e->host, &o, &e->err);
	if (result < 0)
		engine_raise(L, (enum sim_exit)e->err.status, "%.2000s", e->err.text);
	if (e->run->options.rerun)
		effects_rerun(e->host)->plan = json_incref(e->run->options.rerun);
	timeline_begin(e);
	e->history = sim_history_new(e->host);
	e->chart = e->bundle ? report_chart_new() : NULL;
	sim_history_observe(e->history, observe, e);
	if (e->account)
		effects_track(e->host);
	if (e->bundle || e->run->options.film)
		sim_film(e->host, true);
	if (e->bundle)
		bundle_begin(e);
	if (sim_host_up(e->host, sim_host_now(e->host) + READY_NS, &e->err) < 0)
		engine_raise(L, (enum sim_exit)e->err.status, "%.2000s", e->err.text);
	/* Otherwise the first fault would wait until all logs are read, after a mark has been set. */
	if (e->account && e->run->options.real)
		effects_of(e->host, true);
}

static void borrow_host(lua_State *L, struct engine *e)
{
	e->host = e->run->options.attached;
	e->history = e->run->options.history;
	e->db = sim_host_options(e->host)->db;
	snprintf(e->dir.path, sizeof(e->dir.path), "%s", sim_host_options(e->host)->dir);
	sim_history_restart(e->history);
	database_parameters(L, 2);
	sim_film(e->host, false);
	e->effects_from = effects_count(effects_of(e->host, false));
	bundle_begin(e);
}

static void wait_phones(lua_State *L, struct engine *e)
{
	size_t away = sim_phones_home(e->host, e->history, sim_host_now(e->host) + READY_NS);

	if (away)
		engine_raise(L, SIM_FAILED,
			     "%zu phones have not registered with their primary CallManager after "
			     "30 s (CMF-15)",
			     away);
}

static void read_sites(lua_State *L, struct engine *e)
{
	char *text;
	int result;

	lua_newtable(L);
	if (lua_getfield(L, 2, "sites") == LUA_TNIL) {
		lua_pop(L, 2);
		return;
	}
	lua_setfield(L, -2, "sites");
	text = sim_data_print(L, lua_gettop(L));
	lua_pop(L, 1);
	if (!text)
		engine_blame(L, "sites", "sites may contain only " SIM_DATA_PRINTABLE);
	result = sim_topology_parse_sites(e->topology, text, &e->err);
	free(text);
	if (result < 0)
		engine_raise_error(L, &e->err);
}

static void read_speed(lua_State *L, struct engine *e)
{
	if (lua_getfield(L, 2, "speed") != LUA_TNIL) {
		const lua_Integer speed = lua_tointeger(L, -1);

		if (speed < 1 || speed > 1000)
			engine_blame(L, "speed", "speed must be an integer from 1 to 1000");
		e->run->options.speed = (int)speed;
	}
	lua_pop(L, 1);
}

/* { seed = "12", speed = 10 }: of the virtual host; for scenarios that come from exploration. */
static void cluster_options(lua_State *L, struct engine *e)
{
	static const char *const known[] = { "seed",	     "speed",	  "parameters",
					     "auto_restart", "realistic", "sites",
					     "virtual",	     "races",	  NULL };
	const char *seed;

	if (lua_isnoneornil(L, 2))
		return;
	if (!lua_istable(L, 2))
		engine_raise(
			L, SIM_USAGE,
			"cluster: the options must be a table, such as { auto_restart = true }");
	engine_check_options(L, 2, known);
	seed = engine_option_text(L, 2, "seed");
	e->run->seeded = e->run->seeded || seed;
	if (seed && !e->run->options.real)
		e->run->options.seed = strtoull(seed, NULL, 10);
	read_speed(L, e);
	e->topology->auto_restart =
		engine_option_flag(L, 2, "auto_restart", e->topology->auto_restart);
	if (!engine_option_flag(L, 2, "realistic", true))
		sim_warn_retired(e->run->path, "realistic");
	e->run->virtual_only |= engine_option_flag(L, 2, "virtual", false);
	e->run->races |= engine_option_flag(L, 2, "races", false);
	database_parameters(L, 2);
	read_sites(L, e);
}

/* A name, a path, or the text of a topology itself. */
/* The text of a topology can begin with a comment or a definition. */
static bool is_topology_text(const char *name)
{
	return !strncmp(name + sim_blank_span(name), "return", 6) ||
	       (strchr(name, '\n') && access(name, F_OK) < 0);
}

static int load_topology(struct engine *e, const char *name)
{
	char path[PATH_MAX];

	if (!is_topology_text(name) || (!sim_gate() && sim_is_database(name))) {
		/* That of --topology is the user's own choice. */
		if (name != e->run->options.topology &&
		    (strpbrk(name, "/.") || sim_is_database(name))) {
			if (sim_gate_read(path, name, &e->err) < 0)
				return -1;
			name = path;
		}
		e->on_database = sim_topology_names_database(name);
		return sim_topology_open(&e->topology, name, &e->err);
	}
	if (sim_topology_parse(&e->topology, "the scenario's cluster", name, &e->err) < 0)
		return -1;
	e->topology->name = "own";
	return 0;
}

int engine_new_cluster(lua_State *L)
{
	struct engine *e = engine_of(L);
	const char *name = lua_tostring(L, 1);
	char folder[PATH_MAX];
	int result;

	if (!name)
		engine_raise(
			L, SIM_USAGE,
			"cluster: write the name of a topology, its path, or its text: [[ return { "
			"nodes = ... } ]]");
	if (!is_topology_text(name) && strpbrk(name, "/."))
		name = files_input(e, name);
	if (e->run->options.topology && !sim_is_database(name))
		name = e->run->options.topology;
	if (e->topology)
		engine_raise(L, SIM_USAGE, "a scenario can have only one cluster");
	/* Loading checks the configurations of its applications. */
	sim_beside_set(files_folder(e, folder));
	result = load_topology(e, name);
	sim_beside_set(NULL);
	if (result < 0)
		engine_blame(L, lua_tostring(L, 1), "%.2000s", e->err.text);
	files_of_apps(e);
	for (size_t i = 0; i < e->topology->apps_n && e->apps_n < ENGINE_APPS_MAX; i++)
		snprintf(e->apps[e->apps_n++], SIM_NAME_SIZE, "%s", e->topology->apps[i].name);
	for (size_t i = 0; i < e->topology->apps_n; i++) {
		struct sim_app_spec spec;

		sim_app_spec_of(&e->topology->apps[i], &spec);
		engine_introduce_app(e, &spec);
	}
	e->cluster_line = engine_line(L);
	cluster_options(L, e);
	if (e->mode == ENGINE_RUN && e->run->options.attached) {
		borrow_host(L, e);
	} else if (e->mode == ENGINE_RUN) {
		engine_doing(e, engine_line(L), "starting cluster", e->topology->name);
		database_make(L, 2);
		make_host(L, e);
		wait_phones(L, e);
		if (sim_ready_await_applications(e->host, &e->err) < 0)
			engine_raise_error(L, &e->err);
	}
	if (e->host) {
		e->run->ready_ns = sim_host_now(e->host);
		/* What happened while it came up may be expected, too. */
		e->view.from_ns = sim_host_now(e->host);
		e->view.acted = true;
		sim_film_mark(e->host, json_pack("{s:b}", "ready", true));
		if (e->run->options.scoring && !e->run->questions_total)
			sim_scoreboard_keep(e->host, e->run->options.scoring);
		if (e->run->options.ready)
			e->run->options.ready(e->run->options.over_arg, e->host);
	}
	engine_push_actor(L, ACTOR_CLUSTER, "");
	return 1;
}
