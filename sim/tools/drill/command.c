/* The options, output files and exit status of `rehome drill`. */
#include "sim/tools/drill/drill.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/base/e164.h"
#include "sim/base/job.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/topology/nearest.h"

#define EXAMPLE "rehome drill --user ivr --call 5000 -- java -cp jtapi.jar:. Ivr"

static int read_time(const struct sim_command *c, const char *name, const char *otherwise,
		     int64_t *ms, struct sim_error *err)
{
	const char *text = sim_command_value(c, name);

	*ms = sim_time_parse(text ? text : otherwise) / 1000000;
	if (*ms < 1000 || *ms > 3600000)
		return sim_fail(err, SIM_USAGE, "drill: --%s must be 1s to 60m", name);
	return 0;
}

static int read_options(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	const char *report = sim_command_value(c, "report"), *save = sim_command_value(c, "save");
	int64_t heartbeat_ms;

	d->command = c->rest;
	d->user = sim_command_value(c, "user");
	d->password = sim_command_value(c, "password");
	d->number = e164_plain(sim_command_value(c, "call"));
	d->caller = sim_command_value(c, "from");
	d->hosts = getenv("REHOME_HOSTS");
	d->terminal = !d->json && series_on_terminal();
	d->scenarios = save ? save : d->report;
	if (!sim_command_value(c, "application") || !d->user || !d->number)
		return sim_fail(err, SIM_USAGE, "drill: %s is required, as in\n  " EXAMPLE,
				!d->user     ? "--user"
				: !d->number ? "--call"
					     : "the application's command after --");
	if (c->cluster)
		return sim_fail(err, SIM_USAGE,
				"drill: it starts its own clusters; name a topology or --database "
				"in place of --cluster");
	if ((size_t)snprintf(d->report, sizeof(d->report), "%s/drill",
			     report ? report : "rehome-report") >= sizeof(d->report) ||
	    strlen(d->scenarios) >= sizeof(d->report))
		return sim_fail(err, SIM_USAGE,
				"drill: the path of --report or --save is too long");
	if (read_time(c, "startup", "30s", &d->startup_ms, err) < 0 ||
	    read_time(c, "recovery", "15s", &d->recovery_ms, err) < 0 ||
	    read_time(c, "pause", "5s", &d->pause_ms, err) < 0 ||
	    read_time(c, "heartbeat", "1s", &heartbeat_ms, err) < 0)
		return -1;
	d->heartbeat_s = (unsigned)((heartbeat_ms + 999) / 1000);
	return series_read_count(c, "jobs", 10, SERIES_JOBS_MAX, &d->jobs, err);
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
	d->cluster = database ? database : topology ? topology : "three-nodes";
	if ((database || sim_is_database(d->cluster)
		     ? sim_topology_read_only(&d->topology, d->cluster, err)
		     : sim_topology_load(&d->topology, d->cluster, err)) < 0) {
		err->status = SIM_USAGE;
		return -1;
	}
	sim_output_protect(d->topology->path);
	user = sim_topology_user(d->topology, d->user);
	if (!user)
		return sim_fail(err, SIM_USAGE, "drill: there is no user '%s' in %s%s", d->user,
				d->topology->name, sim_nearest_user(&near, d->topology, d->user));
	/* A database has only hashes, but most applications know their password. */
	if (!d->password && !user->password)
		d->password = "";
	for (const char *const *word = d->command; *word; word++)
		sim_output_protect(*word);
	return 0;
}

static void list(const struct drill *d)
{
	json_t *rows = d->json ? json_array() : NULL;

	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (rows)
			json_array_append_new(rows, json_pack("{s:s, s:s}", "name", row->name,
							      "title", row->title));
		else
			printf("%-33s  %s\n", row->name, row->title);
	if (rows)
		sim_json_print(stdout, rows);
}

/* Two drills in one directory would run each other's scenarios. Returns the descriptor of the lock. */
static int lock_report(const struct drill *d, struct sim_error *err)
{
	int fd;

	if (sim_output_folder(d->report, err) < 0)
		return -1;
	fd = open(d->report, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd >= 0 && (flock(fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK))
		return fd;
	sim_fail(err, SIM_USAGE, "drill: %s: %s; choose another directory with --report", d->report,
		 fd < 0 ? strerror(errno) : "another drill is using it");
	if (fd >= 0)
		close(fd);
	return -1;
}

static int explain_healthy(const struct drill *d, struct sim_error *err)
{
	const struct series_result *r = &d->healthy.result;
	struct drill_cells cells;

	drill_cells(d, &d->healthy, &cells);
	fprintf(stderr,
		"rehome: drill: the healthy run did not pass, so no fault was injected.\n%.*s\n%s",
		(int)strcspn(cells.cause, "\n"), cells.cause, series_text(r, "log"));
	if (d->password && !*d->password && strstr(cells.cause, "DIRECTORY_LOGIN_FAILED"))
		fputs("A database stores no readable passwords. Give --password to set "
		      "REHOME_PASSWORD.\n",
		      stderr);
	return sim_fail(err, r->verdict == SIM_UNKNOWN ? SIM_UNKNOWN : SIM_USAGE, "%s", "");
}

static int conclude(struct drill *d, const char *page, const char *junit, struct sim_error *err)
{
	if (d->json)
		sim_json_print(stdout, drill_json(d));
	if (junit && drill_write_junit(d, junit, err) < 0)
		return SIM_UNKNOWN;
	if (d->healthy.result.verdict != SIM_PASSED)
		return explain_healthy(d, err);
	if (drill_write_page(d, page, err) < 0)
		return SIM_UNKNOWN;
	if (!d->json)
		drill_show_end(d, page);
	if (drill_count(d, "failed"))
		return SIM_FAILED;
	for (size_t i = 0; i < d->rows_n; i++)
		if (!*d->rows[i].skipped && !d->rows[i].result.told)
			return sim_fail(err, SIM_UNKNOWN, "drill: %s was stopped", d->rows[i].name);
	return drill_count(d, "unknown") || !drill_count(d, "passed") ? SIM_UNKNOWN : SIM_PASSED;
}

static int run(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	const volatile sig_atomic_t *interrupted = sim_job_signal;
	char page[sizeof(d->report) + 16];
	const char *junit;
	int lock, status;

	snprintf(page, sizeof(page), "%s/index.html", d->report);
	if (series_read_output(c, "junit", &junit, err) < 0 ||
	    (junit && sim_output_prepare(junit, err) < 0) || sim_output_prepare(page, err) < 0)
		return -1;
	lock = lock_report(d, err);
	if (lock < 0)
		return -1;
	unlink(page); /* it must not outlive the reports that it links to */
	sim_job_interruptible();
	status = drill_run(d, interrupted, err);
	sim_job_checked(drill_count(d, "passed"));
	if (status == 0)
		status = conclude(d, page, junit, err);
	close(lock);
	return status;
}

void drill_free(struct drill *d)
{
	for (size_t i = 0; i <= d->rows_n; i++) {
		struct drill_row *row = i ? &d->rows[i - 1] : &d->healthy;

		free(row->path);
		json_decref(row->result.told);
	}
	sim_topology_destroy(&d->topology);
}

int drill_command(struct sim_command *command, struct sim_error *err)
{
	struct drill d = { .json = sim_command_value(command, "json") != NULL };
	int status = drill_select(&d, sim_command_value(command, "rows"), err);

	if (status == 0 && sim_command_value(command, "list"))
		list(&d);
	else if (status == 0)
		status = read_options(&d, command, err) < 0 || read_cluster(&d, command, err) < 0
				 ? -1
				 : run(&d, command, err);
	drill_free(&d);
	return status;
}
