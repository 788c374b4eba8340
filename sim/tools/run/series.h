/*
 * series.h - what the parts of `rehome run` share.
 *
 * select.c finds the scenarios; series.c runs them, job.c one of them, in a process whose side is
 * worker.c; show.c tells people, machine.c programs (TAP, JSON), junit.c and summary.c write files.
 */
#ifndef SIM_RUN_SERIES_H
#define SIM_RUN_SERIES_H

#include <jansson.h>
#include <sys/types.h>

#include "sim/script/script.h"

#define SERIES_JOBS_MAX 64

/* A scenario that was chosen. */
struct series_item {
	char *path;
	char *error;  /* its input error; NULL = none */
	char *bundle; /* the name of its bundles where others are called the same; NULL = its own */
	bool seeded;  /* it sets the seed of its virtual runs itself */
	uint64_t seed;
};

/* A scenario that was selected but not run. */
struct series_skip {
	char *path;
	const char *reason;
};

/* One run, told. */
struct series_result {
	const struct series_item *item;
	size_t number; /* from 1, in the order of the list, again in each round */
	uint64_t seed;
	unsigned attempt; /* from 1 */
	enum sim_exit verdict;
	json_t *told;  /* what the worker told: see worker.c */
	char *output;  /* what the run printed */
	double took_s; /* on the wall */
};

enum series_form {
	SERIES_LINES,
	SERIES_TAP,
	SERIES_JSON,
	SERIES_OBSERVED, /* nothing is printed; the observer is called */
};

/* What passed runs keep. By default, that depends on the length of the series. */
enum series_bundles { BUNDLES_DEFAULT, BUNDLES_SMALL, BUNDLES_FULL };

struct series;
struct series_job;

/* For a command that presents the runs in its own way. */
struct series_observer {
	/* The last attempt of a run has ended. Returns whether further runs may start. */
	bool (*result)(void *arg, const struct series_result *r);
	/* Whether another run should start now. Not called while nothing runs. */
	bool (*has_room)(void *arg, const struct series_job *jobs);
	/* Called several times a second. */
	void (*status)(void *arg, const struct series *s, const struct series_job *jobs);
	void *arg;
	json_t *(*delegate)(void *arg, const char *path); /* optional: replaces the worker's run */
};

struct series {
	struct sim_run_options options; /* of each run, but for the seed */
	struct series_item *items;
	size_t items_n;
	unsigned jobs, rounds, retries;
	bool until_fail;  /* no round after one with a failure; rounds 0: no end */
	bool parity;	  /* on both hosts, and compared */
	bool keep;	  /* the first failed cluster stays */
	int64_t limit_ns; /* of all together; 0 = none */
	bool list;	  /* only say what would run */

	enum series_bundles bundles;
	enum series_form form;
	const struct series_observer *observer;
	bool terminal; /* somebody watches: what runs is shown below what has been */
	bool stream;   /* one at a time, and what it prints is shown at once */
	bool brief;    /* with stream: no heading, and no summary unless the run fails */
	const char *junit, *summary, *trace;
	const char *junit_class; /* NULL = the backend */

	struct series_skip *skips;
	size_t skips_n;

	struct series_result *results;
	size_t results_n, results_size;
	unsigned count[4]; /* by verdict, of the last attempts */
	int64_t began_ns;
	bool timed_out;
	char kept[SIM_NAME_SIZE]; /* the cluster that stays; "" = none */
};

int64_t series_now(void);
/* reason is a constant. */
void series_skip(struct series *s, const char *path, const char *reason);
/* The value of a text in what was told; "" = there is none. */
const char *series_text(const struct series_result *r, const char *key);
const char *series_verdict(enum sim_exit verdict);

/* ---- command.c ----------------------------------------------------------------------------- */

/* Whether standard output can show a status area. */
bool series_on_terminal(void);
/* Read and check an option. */
int series_read_count(const struct sim_command *c, const char *name, unsigned none, unsigned max,
		      unsigned *value, struct sim_error *err);
int series_read_clock_rate(const struct sim_command *c, int *rate, struct sim_error *err);
int series_read_output(const struct sim_command *c, const char *name, const char **path,
		       struct sim_error *err);

/* ---- select.c ------------------------------------------------------------------------------ */

struct series_choice {
	const char *names;   /* "a,b*": parts of the path, or patterns; NULL = all */
	const char *clauses; /* "CMF-06,CTF": ids, or areas; NULL = all */
	unsigned shard, shards;
};

int series_read_shard(const struct sim_command *c, struct series_choice *choice,
		      struct sim_error *err); /* command.c */

/* Checks all and keeps the chosen. After an error, items and skips have what was found. */
int series_select(struct series *s, const struct series_choice *choice, const char *const *paths,
		  size_t paths_n, struct sim_error *err);
void series_forget(struct series *s);
/* pattern is a part of the name or, with wildcards, matches all of it. */
bool series_name_matches(const char *path, const char *pattern);

/* ---- series.c ------------------------------------------------------------------------------ */

/* Runs nothing: items with an input error become results, and the others are skipped. */
void series_reject(struct series *s);
/* The exit status. */
int series_run(struct series *s, const volatile sig_atomic_t *interrupted);

/* ---- bundle_names.c ------------------------------------------------------------------------ */

#define SERIES_PATH_SIZE 1200

/* Reserves the bundles of all runs, and deletes those in which an earlier job passed. */
void series_claim_bundles(const struct series *s);
/* Writes the path of a bundle. Returns whether it is another than sim_scenario_run would choose. */
bool series_bundle(const struct series *s, const struct series_item *item, bool real, uint64_t seed,
		   char path[SERIES_PATH_SIZE]);

/* ---- retention.c --------------------------------------------------------------------------- */

enum series_retention { RETAIN_ALL, RETAIN_SMALL, RETAIN_BRIEF, RETAIN_NOTHING };

/* How much of its bundle the run with that number keeps if it passes. */
enum series_retention series_retention(const struct series *s, size_t number);
/* Deletes the rest. Does nothing unless the run has passed. */
void series_retain(struct sim_run *run, enum series_retention retention);

/* ---- job.c --------------------------------------------------------------------------------- */

/* A page that a run writes while it goes on, for those who watch it. */
struct series_page {
	char doing[SIM_DOING_SIZE];
};

struct series_job {
	pid_t pid; /* 0 = free */
	int told;  /* descriptors; -1 = closed */
	int output;
	char *told_text;
	size_t told_n;
	char *output_text;
	size_t output_n, shown_n;
	int64_t began_ns;
	int64_t ended_ns; /* when it was told to end; 0 = not */
	bool killed;
	struct series_page *page;
	struct series_result result;
};

/* Whether there may be a prompt in the middle of a run: the terminal is then its own. */
bool job_talks(const struct series *s);
int job_start(struct series *s, struct series_job *job);
/* Something may have come. True: it has ended, and its result is complete. */
bool job_look(struct series *s, struct series_job *job);
void job_end(struct series_job *job, int signal);
/* The next line of output that was not shown yet, NULL = none; rest: also one without its end. */
char *job_line(struct series_job *job, bool rest);

/* ---- worker.c ------------------------------------------------------------------------------ */

__attribute__((noreturn)) void worker_run(const struct series *s, const struct series_job *job,
					  int told);
/* Writes the result of a run, and closes the descriptor. */
void worker_tell(const struct sim_run *run, const char *kept, int to);

/* ---- parity.c ------------------------------------------------------------------------------ */

/* Runs it on both hosts; it has failed if applications were told different things. bundles: in place of
 * options->bundle, of the virtual and of the real run; NULL = the usual ones. */
void parity_run(struct sim_run *run, const char *path, const struct sim_run_options *options,
		const char *const bundles[2], enum series_retention retention);
/* Writes run->repeat. */
void parity_repeat(struct sim_run *run, struct mutant_set mutants);

/* ---- challenge.c --------------------------------------------------------------------------- */

/* Adds notes to a run that has passed. If it is cut short, the run becomes unknown. */
void challenge_run(struct sim_run *run);

/* ---- saved.c ------------------------------------------------------------------------------- */

/* The state of the command's scenarios and of the inputs so far, as a new object. */
json_t *saved_look(const struct sim_command *c);
/* Consumes that. Returns a new object whose keys are the files that have changed; none after a signal. */
json_t *saved_wait(const struct sim_command *c, json_t *before);
/* Keeps the scenarios that those changes concern. changed may be NULL. */
void saved_select(struct series *s, const json_t *changed);

/* ---- show.c -------------------------------------------------------------------------------- */

void show_begin(const struct series *s);
void show_started(const struct series *s, struct series_job *job);
void show_output(const struct series *s, struct series_job *job, bool rest);
void show_result(const struct series *s, const struct series_result *r);
/* What runs, below all else, and its taking away. */
void show_status(const struct series *s, const struct series_job *jobs);
void show_status_line(unsigned columns, const char *text);
void show_clear(void);
void show_end(const struct series *s);
/* What happened in a run that did not pass: for lines, TAP, JUnit. columns: trace records are cut
 * to them, 0 = not. Owned by the caller. */
char *show_failure(const struct series_result *r, unsigned columns);
/* Why its verdict says little, whatever that is, a line each: a fault that never struck, a scenario that
 * expects nothing. Owned by the caller. */
char *show_remarks(const struct series_result *r);
/* Its refused actions, one "file:line: ..." per line. Owned by the caller. */
char *show_refusals(const struct series_result *r);
/* The same for its warnings and notes, and for both lists. */
char *show_warnings(const struct series_result *r);
char *show_problems(const struct series_result *r);
/* The same for its faults and their effects. */
char *show_faults(const struct series_result *r, size_t lines_max);

/* ---- machine.c ----------------------------------------------------------------------------- */

void tap_begin(void);
void tap_result(const struct series_result *r);
/* A comment for an attempt that is repeated. */
void tap_retried(const struct series_result *r);
void tap_end(const struct series *s);
void json_listed(const struct series_item *item);
void json_started(const struct series_result *r);
void json_result(const struct series_result *r);
void json_end(const struct series *s);

/* ---- junit.c, summary.c -------------------------------------------------------------------- */

int junit_write(const struct series *s, struct sim_error *err);
int summary_write(const struct series *s, struct sim_error *err);

#endif
