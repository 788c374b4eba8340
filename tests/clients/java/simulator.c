/*
 * Hosts a cluster in virtual time for the Java tests; Simulator.java is the other end. Its
 * applications are the real libcti behind the real request and event code of the bridge.
 *
 * Each input line is one of the `commands` below, or a command line of rehome. Output lines are:
 *
 *	from NAME	the bridge lines that follow belong to this application
 *	{...}		a bridge line
 *	ended NAME	the application has been killed
 *	text LINE	a line of the command's output or error message
 *	ok MS		the end of the reply, with the virtual time; or "failed MS"
 */
#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"
#include "common/db/db_recycle.h"
#include "common/msg/messages.h"
#include "ctimanager/client/program.h"
#include "sim/base/data.h"
#include "sim/base/words.h"
#include "sim/state/history.h"
#include "sim/state/mesh.h"
#include "sim/tools/bridge/bridge.h"

#define MS	 1000000LL
#define START_NS (10000 * MS)
/* Longer than any chain of signals, and shorter than any timer. */
#define QUIET_NS (10 * MS)

struct application {
	struct bridge bridge; /* first, because bridge_event() takes it from cti_data() */
	struct cti_app callbacks;
	struct sim_program *program; /* NULL once it has ended */
};

static struct {
	struct sim_topology *topology;
	struct db *db;
	struct sim_host *host;
	struct sim_history *history;
	size_t history_read;
	struct application apps[SIM_PROGRAMS_MAX];
	size_t apps_n;
	bool event_seen;
} cluster;

static struct bridge *select_bridge(struct application *app)
{
	printf("from %s\n", app->program->name);
	return &app->bridge;
}

static void on_start(struct cti *cti)
{
	struct application *app = cti_data(cti);

	app->bridge.cti = cti;
	cti_set_provider(cti, NULL); /* the jar opens its own */
}

static void on_event(struct cti *cti, const struct cti_event *event)
{
	select_bridge(cti_data(cti));
	bridge_event(cti, event);
	cluster.event_seen = true;
}

static void poll_applications(void)
{
	for (struct application *app = cluster.apps; app < cluster.apps + cluster.apps_n; app++) {
		if (app->program && app->program->state == SIM_DOWN) {
			printf("ended %s\n", app->program->name);
			app->program = NULL;
		}
		if (app->program && app->bridge.cti)
			bridge_report_unreachable(select_bridge(app));
	}
}

static bool is_set(void *flag)
{
	return *(bool *)flag;
}

/* Returns early at the end of the first burst of events, so that the applications can react. */
static int run_for(int64_t ns, struct sim_error *err)
{
	const struct sim_program *broken;

	do {
		cluster.event_seen = false;
		sim_host_until(cluster.host, is_set, &cluster.event_seen,
			       sim_host_now(cluster.host) + ns);
		ns = QUIET_NS;
	} while (cluster.event_seen);
	broken = sim_host_broken(cluster.host);
	return broken ? sim_fail(err, SIM_FAILED, "%s %s", broken->name, broken->end) : 0;
}

static void destroy_cluster(void)
{
	if (cluster.history)
		sim_history_destroy(&cluster.history);
	sim_host_destroy(&cluster.host);
	db_recycle(&cluster.db);
	sim_topology_destroy(&cluster.topology);
	for (size_t i = 0; i < cluster.apps_n; i++)
		json_decref(cluster.apps[i].bridge.asked);
	memset(&cluster, 0, sizeof(cluster));
}

/* Time stands still during a blocking JTAPI method, so getProvider needs an open that takes none. */
static void open_providers_at_once(struct sim_topology *t)
{
	static const struct sim_parameter times[] = { { "Provider Open Time", "0" },
						      { "Provider Open Time Per Device", "0" } };
	const size_t n = sizeof(times) / sizeof(times[0]);
	struct sim_parameter *all =
		sim_memory_alloc(t->memory, (t->parameters_n + n) * sizeof(*all));

	memcpy(all, times, sizeof(times));
	for (size_t i = 0; i < t->parameters_n; i++)
		all[n + i] = t->parameters[i];
	t->parameters = all;
	t->parameters_n += n;
}

/* up SEED TOPOLOGY: replaces the cluster. The topology is a name, a path or Lua text. */
static int do_up(const char *args, struct sim_call *call)
{
	char *source;
	struct sim_host_options options = { .seed = strtoull(args, &source, 10), .speed = 1 };
	struct sim_error *err = call->err;
	struct db_error db_error;

	destroy_cluster();
	source += strspn(source, " ");
	if ((strchr(source, '{') ? sim_topology_parse(&cluster.topology, "test", source, err)
				 : sim_topology_load(&cluster.topology, source, err)) < 0)
		return -1;
	if (db_memory(&cluster.db, &db_error))
		return sim_fail_db(err, NULL, &db_error);
	open_providers_at_once(cluster.topology);
	options.topology = cluster.topology;
	options.db = cluster.db;
	if (sim_topology_fill(cluster.topology, cluster.db, err) < 0 ||
	    sim_host_virtual(&cluster.host, &options, err) < 0 ||
	    sim_host_up(cluster.host, START_NS, err) < 0)
		return -1;
	cluster.history = sim_history_new(cluster.host);
	return run_for(500 * MS, err); /* the phones register */
}

/* attach NAME: starts a bridge as the program app:NAME. */
static int do_attach(const char *name, struct sim_call *call)
{
	struct application *app = &cluster.apps[cluster.apps_n];
	const struct sim_app_spec spec = { .name = name,
					   .ctimanagers = &cluster.topology->nodes[0].name,
					   .ctimanagers_n = 1,
					   .callbacks = &app->callbacks };

	app->callbacks =
		(struct cti_app){ .data = app, .on_start = on_start, .on_event = on_event };
	app->bridge = (struct bridge){ .topology = cluster.topology, .out = stdout };
	if (sim_host_app(cluster.host, &spec, &app->program, call->err) < 0)
		return -1;
	app->bridge.asked = json_object();
	cluster.apps_n++;
	return run_for(QUIET_NS, call->err);
}

/* request app:NAME JSON: gives a line to a bridge, unless that has ended. No time passes. */
static int do_request(const char *args, struct sim_call *call)
{
	size_t n = strcspn(args, " ");

	(void)call;
	for (struct application *app = cluster.apps; app < cluster.apps + cluster.apps_n; app++)
		if (app->program && !strncmp(app->program->name, args, n) && !app->program->name[n])
			bridge_request(select_bridge(app), args + n, strlen(args + n));
	return 0;
}

/* advance [MS]: by default, just long enough for the direct effects of what was done. */
static int do_advance(const char *ms, struct sim_call *call)
{
	return run_for(*ms ? strtoll(ms, NULL, 10) * MS : QUIET_NS, call->err);
}

static void print_scenario_event(const struct sim_event *event, bool with_call, FILE *out)
{
	JtapiEvent *e = jtapi_event__unpack(NULL, event->len, event->bytes);

	if (with_call)
		fprintf(out, "%u/%u ", (uint32_t)e->global_call_handle,
			(uint32_t)(e->global_call_handle >> 32));
	fputs(signal_def(event->number)->name + strlen("Jtapi"), out);
	if (e->address && *e->address)
		fprintf(out, " %s", e->address);
	if (e->terminal && *e->terminal)
		fprintf(out, " %s", e->terminal);
	fputc('\n', out);
	jtapi_event__free_unpacked(e, NULL);
}

/* scenario-events [calls]: prints the first application's jtapi.* events since the last time. With
 * "calls", each begins with the ID of its call. */
static int do_scenario_events(const char *args, struct sim_call *call)
{
	sim_history_update(cluster.history);
	while (cluster.history_read < sim_history_n(cluster.history)) {
		const struct sim_event *e = sim_history_at(cluster.history, cluster.history_read++);

		if (e->kind == SIM_EVENT_JTAPI && e->to.node == cluster.apps[0].program->node)
			print_scenario_event(e, *args != '\0', call->out);
	}
	return 0;
}

/* rehome's own alarms and admin commands need a run directory. */
static int do_alarms(const char *args, struct sim_call *call)
{
	char *alarms = sim_host_alarms(cluster.host);

	(void)args;
	fputs(alarms, call->out);
	free(alarms);
	return 0;
}

static int do_admin(const char *args, struct sim_call *call)
{
	call->verb = sim_verb(SIM_ON_CLUSTER, "administer");
	call->args[0] = args;
	return sim_verb_run(call);
}

static int run_show(struct sim_call *call)
{
	call->verb = sim_verb(SIM_ON_PHONE, "show");
	return call->verb->run(call);
}

/* show PHONE: rehome's own command is for the real-time backend only. */
static int do_show(const char *phone, struct sim_call *call)
{
	static struct sim_verb show;

	show = *sim_verb(SIM_ON_PHONE, "show");
	show.where |= SIM_VIRTUAL;
	show.run = run_show;
	call->verb = &show;
	call->subject = phone;
	call->watch = true;
	return sim_verb_run(call);
}

static int do_rehome(const char *line, struct sim_call *call)
{
	struct sim_command command = { 0 };
	struct shell_words words;
	const char *why = "the command is empty";
	int result = -1;

	if (shell_words_read(&words, line, &why) < 0 || !words.n) {
		sim_fail(call->err, SIM_USAGE, "%s", why);
	} else if (sim_command_parse(&command, (int)words.n, words.word, call->err) == 0) {
		call->verb = command.verb;
		call->subject = command.subject;
		memcpy(call->args, command.args, sizeof(call->args));
		result = sim_verb_run(call);
	}
	free(command.rest);
	shell_words_free(&words);
	return result;
}

static const struct {
	const char *name;
	int (*run)(const char *args, struct sim_call *call);
} commands[] = {
	{ "up", do_up },
	{ "attach", do_attach },
	{ "request", do_request },
	{ "advance", do_advance },
	{ "scenario-events", do_scenario_events },
	{ "alarms", do_alarms },
	{ "admin", do_admin },
	{ "show", do_show },
};

static int dispatch(const char *line, struct sim_call *call)
{
	size_t n = strcspn(line, " ");

	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++)
		if (!strncmp(commands[i].name, line, n) && !commands[i].name[n])
			return commands[i].run(line + n + strspn(line + n, " "), call);
	return do_rehome(line, call);
}

static void serve(const char *line)
{
	struct sim_error err = { 0 };
	struct sim_call call = { .host = cluster.host, .subject = "", .err = &err };
	char *output, *rest;
	size_t size;
	bool failed;

	call.out = open_memstream(&output, &size);
	if (!call.out)
		abort();
	failed = dispatch(line, &call) < 0;
	fclose(call.out);
	poll_applications();
	for (char *text = strtok_r(failed ? err.text : output, "\n", &rest); text;
	     text = strtok_r(NULL, "\n", &rest))
		printf("text %s\n", text);
	free(output);
	printf("%s %lld\n", failed ? "failed" : "ok",
	       cluster.host ? sim_host_now(cluster.host) / MS : 0);
	fflush(stdout);
}

int main(void)
{
	char *line = NULL;
	size_t size = 0;

	db_preload();
	while (getline(&line, &size, stdin) > 0) {
		line[strcspn(line, "\n")] = '\0';
		serve(line);
	}
	free(line);
	destroy_cluster();
	return 0;
}
