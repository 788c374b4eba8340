/* explore_private.h - what the parent and its workers share. */
#ifndef SIM_EXPLORE_EXPLORE_PRIVATE_H
#define SIM_EXPLORE_EXPLORE_PRIVATE_H

#include <jansson.h>
#include <stdatomic.h>
#include <sys/types.h>

#include "sim/verify/explore/explore.h"
#include "sim/verify/explore/trial.h"

#define EXPLORE_JOBS_MAX 256
/* Breaches of one rule that are shrunk; more of them would be the same story again. */
#define EXPLORE_SHRUNK_MAX 3

/* What a process does with the seed in its hand: nothing, lives through it, leaves what is needed to
 * see its breach again; has to leave that of the process before, which it has killed. */
enum explore_doing { EXPLORE_NOTHING, EXPLORE_LIVES, EXPLORE_LEAVES, EXPLORE_INHERITS };

/* Lies in shared memory. */
struct explore_shared {
	_Atomic uint64_t next; /* seed not taken yet, counted from the first */
	_Atomic uint64_t done, broken, signals, variations, interruptions;
	_Atomic uint64_t resumed; /* selected seeds that already had a result */
	_Atomic bool stop;
	_Atomic int unwritten; /* why a result could not be written, an errno; 0 = all were */
	_Atomic bool unsaved;  /* a scenario or bundle could not be written */
	_Atomic unsigned shrunk[WATCH_RULES];
	struct explore_job {
		_Atomic enum explore_doing doing;
		_Atomic uint64_t seed;
		_Atomic int status; /* with which its process died of that seed */
		size_t varied_n;    /* the steps of the variation that is running; 0 = none */
		int64_t varied_rest_ns;
		struct plan_step varied[PLAN_STEPS_MAX];
	} job[EXPLORE_JOBS_MAX];
	struct watch_coverage coverage;
	_Atomic unsigned cells[PAIR_SUBJECTS][FAULT_KINDS]
			      [FAULT_KINDS]; /* by first, second fault */
	_Atomic unsigned cells_filled;
};

struct explore {
	uint64_t first, last; /* seeds, both included */
	uint64_t shard, shards;
	unsigned jobs;
	int64_t time_ns; /* 0 = until all seeds are done */
	int out;	 /* results, appended; -1 = nowhere */
	const char *bundles;
	bool leaves; /* mutants, too, leave the scenario of what they broke */
	char commit[80];
	uint64_t *known, *failed; /* seeds done before, and those of them that failed; sorted */
	size_t known_n, known_failed;
	const char *resumed; /* the file that they come from, or NULL */
	size_t foreign_n;    /* its results of other commits */
	bool outside_only, default_timers_only;
	enum plan_model model; /* the only one to run, if any */
	bool steer;
	bool torn; /* the last line of the results has no end */
	struct explore_shared *shared;
};

/* explore.c */
/* After an interruption, tells the workers once to finish their current seeds. */
void explore_pass_on_signal(const pid_t *pids, unsigned n, bool *sent);

/* explore_result.c */
/* Appends one line to the results, if there are any, and frees it. Returns 0 or an errno value. */
int explore_append(const struct explore *x, json_t *line);
/* 0, or -1: there are no results to resume, or they cannot be read. */
int explore_resume(struct explore *x, const char *path, struct sim_error *err);
bool explore_known(const struct explore *x, uint64_t seed);
/* Frees the pairs. */
void explore_write(const struct explore *x, uint64_t seed, const struct trial *trial, json_t *pairs,
		   double ms);

/* explore_cells.c */
/* Counts the pairs of faults that the trial has injected, which needs its `failed`. Returns their names. */
json_t *explore_count_cells(struct explore_shared *s, const struct trial *trial);
void explore_report_cells(const struct explore_shared *s);
void explore_print_cells(const struct explore_shared *s);

/* explore_worker.c */
int64_t explore_now(void);
/* Never returns to its caller's life: the process of job number `job`. */
void explore_worker(struct explore *x, unsigned job);
/* The breach of a seed that has ended its process with that status. */
struct watch_breach explore_death(int status);

/* explore_bundle.c */
/* Reserves the name in x->bundles. */
void explore_path(const struct explore *x, const char *name, char *path, size_t size);
/* Tells of the breach and leaves what is needed to see it again: SEED-RULE.lua and the bundle
 * SEED-RULE of its run, below x->bundles. The plan shrinks. */
void explore_bundle(struct explore *x, struct plan *plan, const struct watch_breach *found);
/* The scenario of that breach, as short as it gets (shrink: as it was), and the bundle of its run.
 * True if it fails with the same rule. Sets *unsaved if a file could not be written. */
bool explore_leave(struct plan *plan, const struct watch_breach *found, struct mutant_set mutants,
		   bool shrink, const char *path, _Atomic bool *unsaved);
/* Reports that a failure could not be saved. Returns -1 with SIM_UNKNOWN. */
int explore_unsaved(const struct explore *x, struct sim_error *err);

/* explore_mutants.c */
/* Hunts each mutant (names: those only) from seed x->first on, as far as its row in the table
 * allows; ranged: as far as x->last. Those of names leave their scenarios, below x->bundles.
 * SIM_PASSED if all are found. */
int explore_mutants(const struct explore *x, const char *names, bool ranged, struct sim_error *err);

/* explore_report.c */
/* True once a second on a terminal, otherwise every ten seconds. */
bool explore_progress_due(int64_t *shown_ns);
void explore_progress(const struct explore *x, int64_t began_ns);
void explore_report(const struct explore *x, int64_t began_ns, const struct sim_command *command);

#endif
