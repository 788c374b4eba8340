/* The options, output files and exit status of `rehome audit`. */
#include "sim/tools/audit/findings/finding.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sdl/database.h"
#include "sim/base/job.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/host/run_dir.h"
#include "sim/tools/audit/simulate/ability.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/media.h"
#include "sim/tools/audit/simulate/moment.h"
#include "sim/tools/audit/output/loss.h"
#include "sim/tools/audit/output/verdict.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/run/series.h"

#define JOBS_BY_DEFAULT 4 /* at most; each needs its own memory */

unsigned audit_default_jobs(void)
{
	long processors = sysconf(_SC_NPROCESSORS_ONLN);

	return processors < 1		      ? 1
	       : processors > JOBS_BY_DEFAULT ? JOBS_BY_DEFAULT
					      : (unsigned)processors;
}

/* database receives the path of a running cluster's database. */
static int read_source(struct audit *a, const struct sim_command *c, char *database, size_t size,
		       struct sim_error *err)
{
	const char *topology = sim_command_value(c, "topology");
	char dir[SIM_RUN_DIR_SIZE];

	a->source = topology ? topology : sim_command_value(c, "database");
	if (!!topology + !!sim_command_value(c, "database") + !!c->cluster > 1)
		return sim_fail(err, SIM_USAGE,
				"audit: give only one of a topology, --database and --cluster");
	a->on_database = !topology || sim_topology_names_database(topology);
	if (a->source && !sim_is_database(a->source) && sim_topology_names_export(a->source))
		return sim_fail(
			err, SIM_USAGE,
			"audit: %s is not a topology or database; to audit an export, first "
			"run 'rehome import EXPORT --database FILE'",
			a->source);
	if (a->source)
		return 0;
	a->cluster = sim_cluster_name(c->cluster);
	if (sim_run_dir_find(dir, a->cluster, err) < 0) {
		sim_error_append(err, "\nTo audit a configuration that is not running, give a "
				      "topology or --database FILE.");
		err->status = SIM_USAGE;
		return -1;
	}
	snprintf(database, size, "%s/" SDL_DATABASE_FILE, dir);
	a->source = database;
	return 0;
}

static void remember(struct audit *a, const char *option, const char *value)
{
	a->command = audit_format(a, "%s%s %s", a->command, option, audit_quoted(a, value));
}

/* A list for one application overrides the list for all, in whatever order they are given. */
static int read_options(struct audit *a, const struct sim_command *c, struct sim_error *err)
{
	const char *value;

	a->command = "rehome audit";
	if (a->cluster)
		remember(a, " --cluster", a->cluster);
	else
		remember(a, a->on_database ? " --database" : "", a->source);
	for (int named = 0; named < 2; named++)
		for (size_t i = 0; (value = sim_command_nth(c, "ctimanagers", i)); i++) {
			if (!!audit_find_equals(a, value) != named)
				continue;
			if (audit_set_ctimanagers(a, value, err) < 0)
				return -1;
			remember(a, " --ctimanagers", value);
		}
	for (size_t i = 0; (value = sim_command_nth(c, "site", i)); i++)
		if (audit_add_site(a, value, err) < 0)
			return -1;
	audit_add_topology_sites(a);
	audit_add_ways(a);
	audit_read_media(a);
	for (size_t i = 0; (value = sim_command_nth(c, "dial", i)); i++) {
		if (audit_add_dial(a, value, err) < 0)
			return -1;
		remember(a, " --dial", value);
	}
	audit_list_callers(a);
	audit_list_services(a);
	if (sim_command_value(c, "pairs"))
		audit_add_pairs(a);
	if (sim_command_nth(c, "maintenance", 1))
		return sim_fail(err, SIM_USAGE,
				"audit: give --maintenance once, with the whole order");
	value = sim_command_value(c, "maintenance");
	return value ? audit_plan_maintenance(a, value, err) : 0;
}

static enum audit_length length_of(const struct sim_command *c)
{
	if (sim_command_value(c, "details"))
		return AUDIT_DETAILS;
	if (sim_command_value(c, "baseline") || sim_command_value(c, "brief"))
		return AUDIT_BRIEF;
	return AUDIT_NORMAL;
}

/* directory is "" with --no-report; baseline may be NULL. */
static int run(struct audit *a, const struct sim_command *c, const char *directory,
	       const json_t *baseline, struct sim_error *err)
{
	const char *page = *directory ? audit_format(a, "%s/index.html", directory) : NULL, *junit;
	int64_t began_ns = series_now();
	struct audit_score score;
	bool unwritten;
	json_t *result;
	int status;

	audit_add_baseline_numbers(a, baseline);
	audit_list_abilities(a);
	if (series_read_output(c, "junit", &junit, err) < 0 ||
	    (junit && sim_job_expect(junit, SIM_JOB_JUNIT, err) < 0) ||
	    (page && sim_job_expect(page, SIM_JOB_PAGE, err) < 0) || audit_run(a, err) < 0)
		return -1;
	sim_job_checked(a->failures_n);
	sim_progress_show(&a->progress, "Checking the results");
	audit_check_all(a);
	unwritten = page && audit_write_scenarios(a, directory, err) < 0;
	result = audit_result(a);
	if (baseline)
		audit_baseline_apply(result, baseline, sim_command_value(c, "baseline"));
	audit_drop_repeated_additions(result);
	audit_decide(result);
	unwritten |= audit_add_survival(a, result, baseline, &score,
					page && !unwritten ? directory : NULL, err) < 0;
	audit_conclude(result, &score, sim_command_value(c, "fail-on"));
	json_object_set_new(result, "report", sim_json_text(page));
	if (page &&
	    (unwritten || audit_write_page(result, audit_json_scratch(a, audit_moments(a, result)),
					   page, err) < 0)) {
		unwritten = true;
		json_object_set_new(result, "report", sim_json_text(NULL));
	}
	/* After an error, the JUnit file reports that error. */
	unwritten =
		unwritten || (junit && audit_write_junit(result, &score, junit, began_ns, err) < 0);
	if (unwritten)
		json_object_set_new(result, "exit_status", json_integer(SIM_UNKNOWN));
	sim_progress_clear(&a->progress);
	if (sim_command_value(c, "json"))
		audit_print_json(result);
	else
		audit_show(result, length_of(c));
	status = (int)audit_number(result, "exit_status");
	json_decref(result);
	return status;
}

/* Reads a database for an audit without options or a report. */
static int read_side(struct audit *a, const char *database, struct sim_error *err)
{
	const struct sim_command plain = { .verb = sim_verb(SIM_ON_CLUSTER, "audit") };

	*a = (struct audit){ .progress = sim_progress_on(STDERR_FILENO),
			     .jobs = audit_default_jobs(),
			     .source = database,
			     .on_database = true,
			     .by_site = true };
	return audit_read(a, err) < 0 ? -1 : read_options(a, &plain, err);
}

/* Each audit also dials the other's emergency numbers, so that the loss of a pattern shows. */
int audit_changes(const char *before, const char *after, struct sim_error *err)
{
	struct audit sides[2] = { { 0 } };
	json_t *results[2] = { 0 }, *losses[2] = { 0 };
	int rc = read_side(&sides[0], before, err) < 0 ? -1 : read_side(&sides[1], after, err);

	for (size_t i = 0; i < 2 && rc == 0; i++)
		audit_share_emergency_numbers(&sides[i], &sides[!i]);
	for (size_t i = 0; i < 2; i++) {
		if (rc == 0 && (rc = audit_run(&sides[i], err)) == 0) {
			audit_check_all(&sides[i]);
			results[i] = audit_result(&sides[i]);
			losses[i] = audit_losses(&sides[i]);
		}
		sim_progress_clear(&sides[i].progress);
		audit_free(&sides[i]);
	}
	if (rc == 0) {
		audit_baseline_apply(results[1], results[0], before);
		audit_baseline_note_additions(results[1], results[0]);
		audit_show_changes(results[1], losses[0], losses[1]);
	}
	for (size_t i = 0; i < 2; i++) {
		json_decref(results[i]);
		json_decref(losses[i]);
	}
	return rc;
}

int audit_command(struct sim_command *command, struct sim_error *err)
{
	struct audit a = { .progress = sim_progress_on(STDERR_FILENO) };
	char database[SIM_RUN_DIR_SIZE + sizeof(SDL_DATABASE_FILE) + 1];
	const char *report = sim_command_value(command, "report");
	const char *old = sim_command_value(command, "baseline");
	json_t *baseline = NULL;
	char directory[PATH_MAX] = "";
	int status = -1;

	if (series_read_count(command, "jobs", audit_default_jobs(), SERIES_JOBS_MAX, &a.jobs,
			      err) == 0 &&
	    read_source(&a, command, database, sizeof(database), err) == 0 &&
	    (!old || (baseline = audit_baseline_read(old, err))) && audit_read(&a, err) == 0 &&
	    read_options(&a, command, err) == 0 &&
	    (sim_command_value(command, "no-report") ||
	     sim_job_folder(report ? report : "rehome-report", "audit", directory,
			    sizeof(directory), err) == 0))
		status = run(&a, command, directory, baseline, err);
	sim_progress_clear(&a.progress);
	json_decref(baseline);
	/* Status 1 is the verdict, never an error. */
	if (status < 0 && err->status == SIM_FAILED)
		err->status = SIM_UNKNOWN;
	audit_free(&a);
	return status;
}
