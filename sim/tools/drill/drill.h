/*
 * drill.h - `rehome drill`: tests the failover of any application without a hand-written scenario.
 *
 * matrix.c lists the rows, and numbers.c the further numbers to call. scenario.c writes each as a
 * scenario around probe() (sim/script/drill/probe.h), and schedule.c runs them with the runner of
 * `rehome run`. result.c and summary.c derive what table.c, page.c and the JSON and JUnit output show.
 * command.c reads the options. See docs/reference/drill.md.
 */
#ifndef SIM_DRILL_DRILL_H
#define SIM_DRILL_DRILL_H

#include "ctimanager/client/cti.h"
#include "sim/host/run_dir.h"
#include "sim/script/drill/probe_limits.h"
#include "sim/tools/run/series.h"
#include "sim/verb/command.h"

#define DRILL_MANY_FAILOVERS 24
#define DRILL_MATRIX_LINES   9
#define DRILL_MATRIX_COLUMNS 3
#define DRILL_NOT_ATTACHED   "Not possible with --attach: the drill must start the application."
#define DRILL_OTHERS	     (PROBE_NUMBERS_MAX - 1)
/* The probe waits for servers itself, so that it judges the application meanwhile. */
#define DRILL_NO_WAIT "{ no_wait = true }"

enum drill_kind {
	DRILL_HEALTHY,
	DRILL_FAILOVER,
	DRILL_FALLBACK,
	DRILL_GROUP_DOWN,
	DRILL_RESTART,
	DRILL_START,
	DRILL_LOGIN,
	DRILL_START_IN_OUTAGE,
	DRILL_REPEATED,
	DRILL_MANY,
	DRILL_LONG,
	DRILL_DIRECTORY,
	DRILL_RANDOM,
	DRILL_POWER_LOSS,
	DRILL_WAN_FAILURE,
	DRILL_OVERLOAD,
	DRILL_ROLLING_RESTART,
	DRILL_LOST_REQUEST,
	DRILL_AGENTS
};
enum drill_target { DRILL_CALLMANAGER, DRILL_CTIMANAGER, DRILL_NODE };
enum drill_fault { DRILL_KILLED, DRILL_FROZEN, DRILL_PARTITIONED };
enum drill_state { DRILL_IDLE, DRILL_RINGING, DRILL_CONNECTED, DRILL_LOADED };

struct drill_row {
	char name[40], title[100];
	enum drill_kind kind;
	enum drill_target target;
	enum drill_fault fault;
	enum drill_state state;

	const char *number, *keys; /* of a healthy run; keys may be NULL */

	uint64_t seed; /* of a random row */
	unsigned steps,
		shortest; /* a bit for each of its steps: those to run, and those that repeat its failure */
	bool tried;	     /* to repeat it */
	char *shortest_path; /* owned; may be NULL */

	/* From drill_plan: where the call is, in that state. */
	const struct sim_device *device;
	const char *callmanager, *ctimanager;	  /* nodes */
	bool spare_callmanager, spare_ctimanager; /* whether there is a backup for each */
	const struct db_device_profile *profile;  /* that DRILL_LOGIN uses at the device */
	char profile_dn[CTI_DN_MAX + 1];	  /* its first line */
	bool hands_over;   /* the application redirects calls to its own ports */
	char skipped[300]; /* why the row does not apply; "" = it does */

	char *path;		     /* of its scenario; owned */
	struct series_result result; /* told is owned, and NULL until the verdict is final */
};

struct drill {
	const char *cluster; /* a topology or a database file, as the user named it */
	struct sim_topology *topology;
	const char *const *command; /* ends with NULL */
	const char *application;    /* Lua statements that define `app` in place of the command */
	const char *user, *number;
	const char *password, *caller, *hosts;		  /* may be NULL */
	const char *ctimanagers[CTI_CTIMANAGERS_MAX + 1]; /* of --ctimanagers; ends with NULL */
	const char *keys[DRILL_OTHERS + 1];		  /* each is one way through a menu */
	size_t keys_n;
	int64_t startup_ms, recovery_ms, pause_ms;
	int64_t timeout_ms;   /* 0 = none */
	unsigned heartbeat_s; /* of --heartbeat; 0 = the application keeps its own */
	unsigned jobs;
	int clock_rate;	      /* as in struct sim_run_options */
	unsigned numbers_max; /* besides `number` */

	struct sim_relay_options relay; /* of each row's cluster */
	int supervisor;			/* the connection of --attach, or 0 */
	char own[32];			/* the cluster that the drill has started; "" = none */
	char database[SIM_RUN_DIR_SIZE + 16];
	json_t *found;	   /* the applications; see attach.c */
	const char *app;   /* its name, in found; NULL = it is started as "drill" */
	char stopped[200]; /* why no further row can run */

	char report[400];      /* the directory of the bundles and the page */
	const char *scenarios; /* the directory of the scenarios */
	bool json, terminal;
	json_t *last_failed; /* with --last-failed: the rows of the previous drill, with their seeds */
	json_t *missing_groups; /* sentences; see drill_find_missing_groups */

	struct {
		unsigned n;
		const struct sim_device *like; /* they get its pool and search space */
		bool reach_all;		       /* they get all partitions instead */
	} added;			       /* phones to call from */

	struct drill_row healthy, *rows;
	struct drill_row others[DRILL_OTHERS]; /* the healthy runs of further numbers and keys */
	size_t rows_n, others_n;
	char shrinking[80]; /* for the progress; "" = the rows are running */
	int64_t shown_ns;   /* of the last progress line, without a terminal */
	bool exclusive;	    /* two instances of the application got in each other's way */
	int64_t began_ns;
};

int drill_command(struct sim_command *command, struct sim_error *err);
void drill_free(struct drill *d);
void drill_free_rows(struct drill_row *rows, size_t n);

/* ---- attach.c ------------------------------------------------------------------------ */

/* Whether the options ask for a cluster that is already running. */
bool drill_finds_cluster(const struct sim_command *c);
/* These find or start the cluster, and wait for the application. */
int drill_connect(struct drill *d, const struct sim_command *c, struct sim_error *err);
int drill_choose(struct drill *d, const struct sim_command *c, struct sim_error *err);
/* Consumes the request. Returns NULL if the supervisor has gone. */
json_t *drill_ask(const struct drill *d, json_t *request);
/* Returns when the cluster is restored, or removed if it is the drill's own. */
void drill_detach(struct drill *d);
void drill_serve(int fd, struct sim_host *host);

/* ---- matrix.c ------------------------------------------------------------------------ */

/* Fills in the rows. names: parts of names, or patterns, separated by commas; NULL = all. */
int drill_select(struct drill *d, const char *names, struct sim_error *err);
/* Leaves out the rows that concern a feature which the application does not use, unless no other is left. */
void drill_narrow(struct drill *d);
/* Chooses the target of each row from the result of the healthy run, or skips the row. */
void drill_plan(struct drill *d);
/* The number of activated CallManagers in the device's group, apart from the one on that node. */
unsigned drill_callmanagers(const struct drill *d, const struct sim_device *device,
			    const char *except);
bool drill_shortens_heartbeat(const struct drill *d, const struct drill_row *row);
/* The nodes of the device's group and of the application's CTIManagers. Returns their number. */
size_t drill_used_nodes(const struct drill *d, const struct drill_row *row,
			const struct sim_node *nodes[SIM_TOPOLOGY_NODES]);
/* The names of the nodes that the rolling restart reboots, in order. Returns their number. */
size_t drill_rolling_order(const struct drill *d, const struct drill_row *row,
			   const char *nodes[SIM_TOPOLOGY_NODES]);

/* ---- callers.c ----------------------------------------------------------------------- */

/* Adds phones if the healthy run had too few, and returns whether it must therefore be repeated. */
bool drill_add_callers(struct drill *d);
void drill_write_callers(const struct drill *d, FILE *f);

/* ---- duration.c ---------------------------------------------------------------------- */

/* Estimates, in cluster time, from the result of the healthy run. */
long long drill_row_seconds(const struct drill *d, const struct drill_row *row);
long long drill_seconds(const struct drill *d);

/* ---- last_failed.c ------------------------------------------------------------------- */

/* Keeps only the rows that did not pass in the previous drill. Unless options have narrowed the
 * selection, random sequences that failed replace the rows. */
int drill_select_failed(struct drill *d, const char *report, bool narrowed, struct sim_error *err);
int drill_write_failed(const struct drill *d, struct sim_error *err);

/* ---- numbers.c ----------------------------------------------------------------------- */

const struct sim_device *drill_device(const struct drill *d, const char *line);
/* Fills in d->others from the result of the healthy run. */
void drill_plan_others(struct drill *d);
/* Whether the rows check the work that this healthy run has learned. */
bool drill_checks(const struct drill *d, const struct drill_row *healthy);
/* Appends a sentence for the numbers that the rows do not call. */
void drill_unchecked_numbers(const struct drill *d, json_t *sentences);

/* ---- scenario.c, schedule.c ---------------------------------------------------------- */

#define DRILL_RERUN_SIZE 80
/* The command that runs a scenario as the drill does, without the file name; returns text. */
const char *drill_rerun(const struct drill *d, char text[DRILL_RERUN_SIZE]);
void drill_write_scenario(const struct drill *d, const struct drill_row *row, FILE *f);
/* Runs the healthy scenarios and, if the first passes, the rows. After a signal or the timeout, all that
 * have not finished are unknown. Fails only if a file cannot be written. */
int drill_run(struct drill *d, struct sim_error *err);

/* Writes the row's scenario into the directory, and sets its path. */
int drill_save(const struct drill *d, struct drill_row *row, const char *directory,
	       struct sim_error *err);
/* Why nothing more is run; NULL = it goes on. */
const char *drill_stopped(const struct drill *d);

/* ---- random.c ------------------------------------------------------------------------ */

void drill_select_random(struct drill *d, unsigned n, uint64_t seed);
/* Writes the row's faults and then the repairs that are left, as Lua. */
void drill_write_steps(const struct drill *d, const struct drill_row *row, FILE *f);
/* The chosen steps as an array of commands. */
json_t *drill_steps_json(const struct drill *d, const struct drill_row *row, unsigned chosen);
/* Runs rows that are not part of the result, and leaves no files of them. */
typedef int drill_runner(struct drill *d, struct drill_row *rows, size_t n, struct sim_error *err);
/* Finds and saves the shortest sequence for each cause of failure. */
int drill_shrink(struct drill *d, drill_runner *run, struct sim_error *err);

/* ---- failure.c ----------------------------------------------------------------------- */

/* An array with an object for each cause; docs/reference/drill.md lists the keys. */
json_t *drill_failures(const struct drill *d);
/* One of them as sentences, one paragraph per line, without its rows and output. Free the result. */
char *drill_failure_text(const json_t *group);
bool drill_in_matrix(const struct drill_row *row);
/* NULL if that row was not selected. */
const struct drill_row *drill_matrix_cell(const struct drill *d, unsigned line, unsigned column);
/* Returns the length of the line's label in *name, or 0 if it has no row. */
int drill_matrix_label(const struct drill *d, unsigned line, const char **name);

/* ---- result.c ------------------------------------------------------------------------ */

/* A finding of the row's probe; NULL, "" or 0 if there is none. */
json_t *drill_finding(const struct drill_row *row, const char *key);
const char *drill_text(const struct drill_row *row, const char *key);
long long drill_number(const struct drill_row *row, const char *key);

/* A number of the healthy run's finding "work". */
long long drill_work(const struct drill_row *healthy, const char *key);

/* A row in words. */
struct drill_cells {
	const char *verdict; /* passed, failed, unknown or skipped */
	const char *result;  /* the same for the table */
	char detected[24], service[24], lost[32], not_reopened[48];
	const char *code, *cause;	      /* "" if it has passed */
	const struct drill_row *explained_by; /* the row that has found that cause */
};
void drill_cells(const struct drill *d, const struct drill_row *row, struct drill_cells *cells);
unsigned drill_count(const struct drill *d, const char *verdict);
json_t *drill_json(const struct drill *d);
int drill_write_junit(struct drill *d, const char *path, struct sim_error *err);

/* ---- summary.c ----------------------------------------------------------------------- */

/* Sentences, one paragraph per line, which the caller frees: what the healthy run has shown, and how to
 * read the results. */
char *drill_profile(const struct drill *d);
char *drill_notes(const struct drill *d);
/* Whether --heartbeat has applied to a row that was run. */
bool drill_used_shortcut(const struct drill *d);
#define DRILL_TOTALS_SIZE 120
/* The number of rows with each verdict, and the shortcut if one was used; returns text. */
const char *drill_totals(const struct drill *d, char text[DRILL_TOTALS_SIZE]);
/* A line that explains the table of rows, or "". */
const char *drill_table_note(const struct drill *d);
/* An array of sentences that say what the verdicts do not cover. The caller frees it. */
json_t *drill_unchecked(const struct drill *d);
/* Finds the groups that the phones of the application require, and its user lacks. */
int drill_find_missing_groups(struct drill *d, struct sim_error *err);

/* ---- table.c, page.c ----------------------------------------------------------------- */

void drill_show_begin(const struct drill *d);
/* Says how long the rows will take, if the clock cannot skip. */
void drill_show_duration(const struct drill *d);
void drill_show_progress(struct drill *d, const struct series *s, const struct series_job *jobs);
void drill_show_missing_groups(const struct drill *d, FILE *out);
void drill_show_end(const struct drill *d, const char *page);
int drill_write_page(const struct drill *d, const char *path, struct sim_error *err);

#endif
