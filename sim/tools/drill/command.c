/* The options, output files and exit status of `rehome drill`. */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/e164.h"
#include "sim/base/job.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/base/secret.h"
#include "sim/host/wine.h"
#include "sim/topology/nearest.h"
#include "sim/traffic/traffic.h"
#include "sim/verb/listen.h"

#define NUMBERS_DEFAULT 8
#define JOBS_DEFAULT	24
#define RANDOM_MAX	10000
#define KEYS_MAX	8
#define NUMBERS_MAX	(DRILL_OTHERS - (KEYS_MAX - 1))
#define EXAMPLE		"rehome drill --user ivr --call 5000 -- java -cp jtapi.jar:. Ivr"

static int read_time(const struct sim_command *c, const char *name, const char *otherwise,
		     int64_t *ms, struct sim_error *err)
{
	const char *text = sim_command_value(c, name);

	*ms = sim_time_parse(text ? text : otherwise) / 1000000;
	if (*ms < 1000 || *ms > 3600000)
		return sim_fail(err, SIM_USAGE, "drill: --%s must be 1s to 60m", name);
	return 0;
}

static int read_keys(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	for (const char *keys; (keys = sim_command_nth(c, "keys", d->keys_n));) {
		if (!*keys || keys[strspn(keys, TRAFFIC_KEYS)] || strlen(keys) > TRAFFIC_KEYS_MAX)
			return sim_fail(err, SIM_USAGE,
					"drill: --keys '%s' must be 1 to %d of the characters 0-9, "
					"* and #, "
					"with a comma for a pause, as in --keys 1,42#",
					keys, TRAFFIC_KEYS_MAX);
		if (d->keys_n == KEYS_MAX)
			return sim_fail(err, SIM_USAGE, "drill: give --keys at most %d times",
					KEYS_MAX);
		d->keys[d->keys_n++] = keys;
	}
	return 0;
}

static int read_limits(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	const char *timeout = sim_command_value(c, "timeout");
	const char *numbers = sim_command_value(c, "numbers");
	unsigned long n = numbers ? strtoul(numbers, NULL, 10) : NUMBERS_DEFAULT;

	d->timeout_ms = timeout ? sim_time_parse(timeout) / 1000000 : 0;
	if (timeout && d->timeout_ms < 1)
		return sim_fail(err, SIM_USAGE, "drill: --timeout must be at least 1ms");
	if (n > NUMBERS_MAX)
		return sim_fail(err, SIM_USAGE, "drill: --numbers must be 0 to %d", NUMBERS_MAX);
	d->numbers_max = (unsigned)n;
	return 0;
}

/* The first required argument that was not given; NULL = none. */
static const char *first_missing(const struct drill *d, bool attach)
{
	if (!attach && !d->user)
		return "--user";
	if (!d->number)
		return "--call";
	return !attach && !*d->command ? "the application's command after --" : NULL;
}

/* Checks the options that depend on --attach. */
static int check_mode(const struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	const bool attach = sim_command_value(c, "attach");
	const char *missing = first_missing(d, attach);

	if (attach && (*d->command || d->password || sim_command_value(c, "clock-rate")))
		return sim_fail(err, SIM_USAGE,
				"drill: --attach takes no command, --password or --clock-rate");
	if (attach && sim_command_value(c, "ctimanagers"))
		return sim_fail(err, SIM_USAGE,
				"drill: with --attach, the application has chosen its CTIManagers; "
				"leave out --ctimanagers");
	if (!attach && sim_command_value(c, "app"))
		return sim_fail(err, SIM_USAGE, "drill: --app requires --attach");
	if (missing)
		return sim_fail(err, SIM_USAGE, "drill: %s is required, as in\n  " EXAMPLE,
				missing);
	if (c->cluster && !attach)
		return sim_fail(err, SIM_USAGE,
				"drill: it starts its own clusters; name a topology or --database "
				"in place of --cluster, or add --attach");
	return 0;
}

static int read_options(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	const char *save = sim_command_value(c, "save");
	static const char *const none[] = { NULL };
	const bool attach = sim_command_value(c, "attach");
	struct sim_wine wine;
	int64_t heartbeat_ms = 0;

	d->command = sim_command_value(c, "application") ? c->rest : none;
	d->user = sim_command_value(c, "user");
	d->password = sim_command_value(c, "password");
	d->number = e164_plain(sim_command_value(c, "call"));
	d->caller = sim_command_value(c, "from");
	d->hosts = getenv("REHOME_HOSTS");
	d->terminal = !d->json && series_on_terminal();
	d->scenarios = save ? save : d->report;
	if (check_mode(d, c, err) < 0)
		return -1;
	if (!attach && sim_listen_read_relay(c, &d->relay, err) < 0)
		return -1;
	if (sim_wine_inspect(&wine, d->command))
		d->relay.on = true;
	if (strlen(d->scenarios) >= sizeof(d->report))
		return sim_fail(err, SIM_USAGE, "drill: the path of --save is too long");
	if (read_keys(d, c, err) < 0 || read_limits(d, c, err) < 0 ||
	    series_read_clock_rate(c, &d->clock_rate, err) < 0)
		return -1;
	if (read_time(c, "startup", "30s", &d->startup_ms, err) < 0 ||
	    read_time(c, "recovery", "15s", &d->recovery_ms, err) < 0 ||
	    read_time(c, "pause", "5s", &d->pause_ms, err) < 0)
		return -1;
	if (sim_command_value(c, "heartbeat") &&
	    read_time(c, "heartbeat", NULL, &heartbeat_ms, err) < 0)
		return -1;
	d->heartbeat_s = (unsigned)((heartbeat_ms + 999) / 1000);
	return series_read_count(c, "jobs", JOBS_DEFAULT, SERIES_JOBS_MAX, &d->jobs, err);
}

static int read_ctimanagers(struct drill *d, const char *list, struct sim_error *err)
{
	const struct sim_topology *t = d->topology;
	struct sim_nearest near;
	size_t n = 0;

	for (size_t length; *(list += strspn(list, ", ")); list += length) {
		char name[SIM_NAME_SIZE];
		int node;

		length = strcspn(list, ", ");
		snprintf(name, sizeof(name), "%.*s", (int)length, list);
		node = sim_topology_node(t, name);
		if (!node)
			return sim_fail(err, SIM_USAGE,
					"drill: --ctimanagers: there is no node '%s' in %s%s", name,
					t->name, sim_nearest_node(&near, t, name));
		if (!t->nodes[node - 1].ctimanager)
			return sim_fail(err, SIM_USAGE,
					"drill: --ctimanagers: %s runs no CTIManager", name);
		if (n == CTI_CTIMANAGERS_MAX)
			break;
		d->ctimanagers[n++] = t->nodes[node - 1].name;
	}
	if (!n || *list)
		return sim_fail(err, SIM_USAGE,
				"drill: --ctimanagers needs 1 to %d nodes, primary first",
				CTI_CTIMANAGERS_MAX);
	return 0;
}

static int read_cluster(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	const char *topology = sim_command_value(c, "topology"),
		   *database = sim_command_value(c, "database");
	const struct sim_user *user;
	struct sim_nearest near;

	if (topology && database)
		return sim_fail(err, SIM_USAGE,
				"drill: --database cannot be combined with a topology");
	d->cluster = topology ? topology : "three-nodes";
	if (database)
		d->cluster = database;
	if (sim_command_value(c, "attach") && drill_connect(d, c, err) < 0)
		return -1;
	if ((database ? sim_topology_read_only(&d->topology, d->cluster, err)
		      : sim_topology_open(&d->topology, d->cluster, err)) < 0) {
		err->status = SIM_USAGE;
		return -1;
	}
	sim_output_protect(d->topology->path);
	user = d->user ? sim_topology_user(d->topology, d->user) : NULL;
	if (d->user && !user)
		return sim_fail(err, SIM_USAGE, "drill: there is no user '%s' in %s%s", d->user,
				d->topology->name, sim_nearest_user(&near, d->topology, d->user));
	for (const char *const *word = d->command; *word; word++)
		sim_output_protect(*word);
	sim_secret_add(d->password);
	sim_secret_add_from_words(d->command);
	return sim_command_value(c, "ctimanagers")
		       ? read_ctimanagers(d, sim_command_value(c, "ctimanagers"), err)
		       : 0;
}

static const char *condition_of(const struct drill_row *row)
{
	switch (row->kind) {
	case DRILL_LOGIN:
		return " (Only if the cluster has device profiles.)";
	case DRILL_DIRECTORY:
		return " (Only for an end user, with directory servers.)";
	case DRILL_AGENTS:
		return " (Only if their queue has another.)";
	default:
		return "";
	}
}

static void list(const struct drill *d)
{
	json_t *rows = d->json ? json_array() : NULL;

	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (rows)
			json_array_append_new(rows, json_pack("{s:s, s:s}", "name", row->name,
							      "title", row->title));
		else
			printf("%-33s  %s%s\n", row->name, row->title, condition_of(row));
	if (rows)
		sim_json_print(stdout, rows);
}

static int explain_healthy(const struct drill *d, struct sim_error *err)
{
	const struct series_result *r = &d->healthy.result;
	struct drill_cells cells;

	drill_cells(d, &d->healthy, &cells);
	fprintf(stderr,
		"rehome: drill: the healthy run did not pass, so no fault was injected.\n%.*s\n%s",
		(int)strcspn(cells.cause, "\n"), cells.cause, series_text(r, "log"));
	drill_show_missing_groups(d, stderr);
	return sim_fail(err, r->verdict == SIM_UNKNOWN ? SIM_UNKNOWN : SIM_USAGE, "%s", "");
}

/* Every result is written, even if another cannot be. */
static int conclude(struct drill *d, const char *page, const char *junit, struct sim_error *err)
{
	bool unwritten = junit && drill_write_junit(d, junit, err) < 0;

	unwritten = drill_write_page(d, page, err) < 0 || unwritten;
	unwritten = drill_write_failed(d, err) < 0 || unwritten;
	if (d->json)
		sim_json_print(stdout, drill_json(d));
	else if (d->healthy.result.verdict == SIM_PASSED)
		drill_show_end(d, page);
	if (unwritten)
		return SIM_UNKNOWN;
	if (d->healthy.result.verdict != SIM_PASSED)
		return explain_healthy(d, err);
	if (drill_count(d, "failed"))
		return SIM_FAILED;
	return drill_count(d, "unknown") || !drill_count(d, "passed") ? SIM_UNKNOWN : SIM_PASSED;
}

static const char *report_of(const struct sim_command *c)
{
	const char *report = sim_command_value(c, "report");

	return report ? report : "rehome-report";
}

static int run(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	const char *junit;
	char page[sizeof(d->report) + 16];

	if (series_read_output(c, "junit", &junit, err) < 0 ||
	    (junit && sim_job_expect(junit, SIM_JOB_JUNIT, err) < 0) ||
	    sim_job_folder(report_of(c), "drill", d->report, sizeof(d->report), err) < 0)
		return -1;
	snprintf(page, sizeof(page), "%s/index.html", d->report);
	if (sim_job_expect(page, SIM_JOB_PAGE, err) < 0)
		return -1;
	if (d->supervisor || (d->relay.fixed ? d->relay.port : d->relay.listen))
		d->jobs = 1; /* rows cannot share a cluster or a port */
	sim_job_interruptible();
	if (d->supervisor && drill_choose(d, c, err) < 0)
		return -1;
	drill_narrow(d);
	if (drill_find_missing_groups(d, err) < 0 || drill_run(d, err) < 0)
		return -1;
	sim_job_checked(drill_count(d, "passed"));
	return conclude(d, page, junit, err);
}

void drill_free_rows(struct drill_row *rows, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		free(rows[i].path);
		free(rows[i].shortest_path);
		json_decref(rows[i].result.told);
	}
}

void drill_free(struct drill *d)
{
	drill_free_rows(&d->healthy, 1);
	drill_free_rows(d->others, d->others_n);
	drill_free_rows(d->rows, d->rows_n);
	free(d->rows);
	d->rows = NULL;
	d->rows_n = 0;
	json_decref(d->missing_groups);
	json_decref(d->last_failed);
	d->missing_groups = d->last_failed = NULL;
	sim_topology_destroy(&d->topology);
}

static int select_rows(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	const char *seed = sim_command_value(c, "seed"), *names = sim_command_value(c, "rows");
	struct series_choice part;
	unsigned random = 0;
	size_t n = 0;

	if (drill_select(d, names, err) < 0 || series_read_shard(c, &part, err) < 0 ||
	    (sim_command_value(c, "random") &&
	     series_read_count(c, "random", 1, RANDOM_MAX, &random, err) < 0))
		return -1;
	if (random && (names || sim_command_value(c, "attach")))
		return sim_fail(err, SIM_USAGE,
				"drill: --random cannot be combined with --rows or --attach");
	if (seed && !random)
		return sim_fail(err, SIM_USAGE, "drill: --seed requires --random");
	if (random)
		drill_select_random(d, random, seed ? strtoull(seed, NULL, 10) : 1);
	for (size_t i = part.shard - 1; i < d->rows_n; i += part.shards)
		d->rows[n++] = d->rows[i];
	if (!n)
		return sim_fail(err, SIM_USAGE, "drill: --shard %u/%u has none of the %zu rows",
				part.shard, part.shards, d->rows_n);
	d->rows_n = n;
	/* After --shard, so that a row stays in its shard while the list of failures shrinks. */
	if (sim_command_value(c, "last-failed") &&
	    drill_select_failed(d, report_of(c), random || names || part.shards > 1, err) < 0)
		return -1;
	if (d->rows->kind == DRILL_RANDOM && sim_command_value(c, "attach"))
		return sim_fail(err, SIM_USAGE, "drill: --attach cannot repeat random sequences");
	return 0;
}

int drill_command(struct sim_command *command, struct sim_error *err)
{
	struct drill d = { .json = sim_command_value(command, "json") != NULL };
	int status = select_rows(&d, command, err);

	if (status == 0 && sim_command_value(command, "list"))
		list(&d);
	else if (status == 0)
		status = read_options(&d, command, err) < 0 || read_cluster(&d, command, err) < 0
				 ? -1
				 : run(&d, command, err);
	drill_detach(&d);
	drill_free(&d);
	return status;
}
