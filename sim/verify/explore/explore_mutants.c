/* rehome explore --mutants: how many seeds, and how long, until each mutant is found. Those that are
 * asked for by name leave the scenario of what they broke. */
#include "sim/verify/explore/explore_private.h"

#include <errno.h>
#include <jansson.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/mutant.h"
#include "common/base/shell_text.h"
#include "sim/base/job.h"
#include "sim/base/json_text.h"
#include "sim/base/table.h"

#define LOOK_MS	    50
#define SEEDS_KEPT  10000
#define BROKEN_TOLD 10

/* One mutant's hunt; lies in shared memory, written by one worker. */
struct hunt {
	enum mutant_id id;
	bool done;
	bool found;
	bool stopped;		   /* before its last seed */
	bool untold;		   /* no scenario shows it */
	uint64_t seeds;		   /* tried */
	uint64_t seed;		   /* the last of them */
	_Atomic pid_t pid;	   /* of the worker */
	int64_t began_ns, took_ns; /* CLOCK_MONOTONIC */
	_Atomic bool unsaved;	   /* its scenario or bundle could not be written */
	struct watch_breach breach;
};

/* A seed without any mutant, lived through once for all hunts. */
struct calm {
	_Atomic pid_t by; /* the worker that does it, or has done */
	_Atomic bool known;
	bool broken;		 /* without any, so no mutant can be found by it */
	struct mutant_set asked; /* the mutants that can break it; valid once known */
};

struct hunts {
	_Atomic unsigned next;
	unsigned n;
	struct hunt hunts[MUTANTS];
	struct calm calm[SEEDS_KEPT];
};

static void end(struct hunt *h, bool found)
{
	if (!h->took_ns)
		h->took_ns = explore_now() - h->began_ns;
	h->found = found;
	h->done = true;
}

/* The plan stays, to be freed. */
static bool breaks(struct plan *plan, uint64_t seed, struct trial *trial)
{
	struct sim_error err = { 0 };

	trial->plan = plan;
	if (plan_draw(plan, seed, &err) == 0)
		trial_run(trial);
	return trial->breach.broken;
}

static void live_through(struct calm *calm, struct plan *plan, uint64_t seed)
{
	struct mutant_set asked = MUTANTS_NONE;
	struct trial trial = { .asked = &asked };

	calm->broken = breaks(plan, seed, &trial);
	plan_free(plan);
	calm->asked = calm->broken ? MUTANTS_NONE : asked;
	atomic_store(&calm->known, true);
}

/* Nobody else does it, nor has done. */
static bool claim(struct calm *calm)
{
	pid_t nobody = 0;

	return atomic_compare_exchange_strong(&calm->by, &nobody, getpid());
}

/* The mutants whose place in the code that seed reaches; any other leaves it as it is. While another
 * worker finds out, this one goes ahead with those that will be needed next. */
static struct mutant_set reached(struct hunts *all, struct plan *plan, uint64_t first,
				 uint64_t seed)
{
	struct calm own = { .by = 0 };
	struct calm *calm = seed - first < SEEDS_KEPT ? &all->calm[seed - first] : &own;
	uint64_t ahead = seed - first;

	while (!atomic_load(&calm->known)) {
		if (claim(calm))
			live_through(calm, plan, seed);
		else if (++ahead >= SEEDS_KEPT)
			poll(NULL, 0, 1);
		else if (claim(&all->calm[ahead]))
			live_through(&all->calm[ahead], plan, first + ahead);
	}
	return calm->asked;
}

/* What is left of the seed in which it was found; the plan shrinks. */
static void leave(const struct explore *x, struct hunt *h, struct plan *plan)
{
	const char *name = mutant(h->id)->name;
	size_t steps_n = plan->steps_n;
	char path[1000];

	explore_path(x, name, path, sizeof(path));
	h->untold = true;
	h->untold = !explore_leave(plan, &h->breach, mutants_only(h->id), true, path, &h->unsaved);
	if (!h->untold)
		printf("%s: minimized to %zu of %zu steps; repeat with: rehome run --mutant %s "
		       "%s.lua\n",
		       name, plan->steps_n, steps_n, SHELL_WORD(name), SHELL_WORD(path));
	fflush(stdout);
}

static void hunt(const struct explore *x, struct hunts *all, struct hunt *h, uint64_t last)
{
	struct plan *plan = checked_malloc(sizeof(*plan));

	h->began_ns = explore_now();
	atomic_store(&h->pid, getpid());
	for (uint64_t seed = x->first; seed <= last && !h->found; seed++) {
		struct trial bad = { .mutants = mutants_only(h->id) };
		struct mutant_set asked;

		h->stopped = *sim_job_signal;
		if (h->stopped)
			break;
		h->seed = seed;
		h->seeds++;
		asked = reached(all, plan, x->first, seed);
		if (!mutants_has(&asked, h->id))
			continue;
		h->found = breaks(plan, seed, &bad);
		h->breach = bad.breach;
		if (h->found && x->leaves) {
			h->took_ns = explore_now() - h->began_ns; /* not of the shrinking */
			leave(x, h, plan);
		}
		plan_free(plan);
	}
	end(h, h->found);
	free(plan);
}

/* ---- workers ------------------------------------------------------------------------- */

static pid_t spawn(const struct explore *x, struct hunts *all, bool ranged)
{
	pid_t parent = getpid();
	pid_t pid;

	fflush(stdout);
	pid = fork();
	if (pid != 0)
		return pid;
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (getppid() != parent)
		_exit(0);
	while (!*sim_job_signal) {
		unsigned i = atomic_fetch_add(&all->next, 1);
		struct hunt *h = &all->hunts[i];

		if (i >= all->n)
			break;
		hunt(x, all, h, ranged ? x->last : x->first + mutant(h->id)->seeds - 1);
	}
	_exit(0);
}

static struct hunt *hunt_of(struct hunts *all, pid_t pid)
{
	for (unsigned i = 0; i < all->n; i++)
		if (!all->hunts[i].done && atomic_load(&all->hunts[i].pid) == pid)
			return &all->hunts[i];
	return NULL;
}

/* The seed without a mutant that a worker has died of: nobody need wait for it. */
static bool died_calmly(struct hunts *all, pid_t pid)
{
	for (unsigned i = 0; i < SEEDS_KEPT; i++) {
		struct calm *calm = &all->calm[i];

		if (atomic_load(&calm->by) != pid || atomic_load(&calm->known))
			continue;
		calm->broken = true;
		atomic_store(&calm->known, true);
		return true;
	}
	return false;
}

static bool look_after(const struct explore *x, struct hunts *all, bool ranged, pid_t *pid)
{
	struct hunt *h;
	int status;

	if (waitpid(*pid, &status, WNOHANG) != *pid)
		return true;
	h = hunt_of(all, *pid);
	if (!h)
		return false;
	/* A worker that a mutant has killed has found it. No mutant sends SIGKILL. */
	h->stopped = !h->found && WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL;
	if (!h->found)
		h->breach = explore_death(status);
	end(h, !died_calmly(all, *pid) && !h->stopped);
	*pid = spawn(x, all, ranged);
	return *pid > 0;
}

/* On a terminal, the cursor returns to the start of the line, so other output replaces it. */
static void show_progress(const struct hunts *all)
{
	unsigned long long seeds = 0;
	unsigned done = 0;

	for (unsigned i = 0; i < all->n; i++) {
		done += all->hunts[i].done;
		seeds += all->hunts[i].seeds;
	}
	fprintf(stderr, "%u of %u mutants, %llu seed%s tried%s", done, all->n, seeds,
		seeds == 1 ? "" : "s", isatty(2) ? "\r" : "\n");
	fflush(stderr);
}

static void run(const struct explore *x, struct hunts *all, bool ranged)
{
	pid_t pids[EXPLORE_JOBS_MAX] = { 0 };
	int64_t told_ns = explore_now();
	unsigned left = 0;
	bool sent = false;

	for (unsigned i = 0; i < x->jobs && i < all->n; i++) {
		pids[i] = spawn(x, all, ranged);
		left += pids[i] > 0;
	}
	while (left) {
		poll(NULL, 0, LOOK_MS);
		explore_pass_on_signal(pids, x->jobs, &sent);
		for (unsigned i = 0; i < x->jobs; i++)
			if (pids[i] > 0 && !look_after(x, all, ranged, &pids[i])) {
				pids[i] = 0;
				left--;
			}
		if (explore_progress_due(&told_ns))
			show_progress(all);
	}
	if (isatty(2))
		fputs("\033[K", stderr);
	fflush(stderr);
}

/* ---- results ------------------------------------------------------------------------- */

static int write_line(const struct explore *x, const struct hunt *h)
{
	const struct mutant *m = mutant(h->id);
	char seed[24];
	json_t *o;

	snprintf(seed, sizeof(seed), "%llu", (unsigned long long)h->seed);
	o = json_pack("{s:s, s:s, s:s, s:b, s:I, s:s, s:f, s:s, s:o}", "commit", x->commit,
		      "mutant", m->name, "clause", m->clause, "found", h->found, "seeds",
		      (json_int_t)h->seeds, "seed", h->found ? seed : "", "seconds",
		      (double)h->took_ns / 1e9, "rule",
		      h->found ? watch_rule_def(h->breach.rule)->name : "", "text",
		      sim_json_text(h->breach.text));
	return explore_append(x, o);
}

/* What fails without any mutant is no less a find. */
static unsigned report_calm(const struct explore *x, const struct hunts *all)
{
	unsigned lived = 0, broken = 0;

	for (unsigned i = 0; i < SEEDS_KEPT; i++) {
		unsigned long long seed = x->first + i;

		lived += all->calm[i].known;
		if (!all->calm[i].known || !all->calm[i].broken)
			continue;
		if (++broken <= BROKEN_TOLD)
			printf("seed %llu fails without any mutant: rehome explore --seeds %llu\n",
			       seed, seed);
	}
	printf("%u seed%s without any mutant, %u failed\n", lived, lived == 1 ? "" : "s", broken);
	return broken;
}

static int report(const struct explore *x, const struct hunts *all, struct sim_error *err)
{
	struct sim_table *t = sim_table_new();
	unsigned found = 0, lost = 0, untold = 0, broken;
	bool unsaved = false;
	int unwritten = 0;

	sim_table_row(t, "mutant\tclause\tseeds\tseconds\tfound by");
	for (unsigned i = 0; i < all->n; i++) {
		const struct hunt *h = &all->hunts[i];
		const struct mutant *m = mutant(h->id);

		if (!h->done || h->stopped)
			continue;
		found += h->found;
		lost += !h->found;
		untold += h->untold;
		unsaved = unsaved || atomic_load(&h->unsaved);
		if (!unwritten)
			unwritten = write_line(x, h);
		sim_table_row(t, "%s\t%s\t%llu\t%.2f\t%s%s%.90s%s", m->name, m->clause,
			      (unsigned long long)h->seeds, (double)h->took_ns / 1e9,
			      h->found ? watch_rule_clause(h->breach.rule) : "NOT FOUND",
			      h->found ? ": " : "", h->found ? h->breach.text : "",
			      h->found && strlen(h->breach.text) > 90 ? "..." : "");
	}
	sim_table_print(&t, stdout);
	broken = report_calm(x, all);
	if (found + lost < all->n)
		printf("interrupted: the search for %u of the mutants did not finish\n",
		       all->n - found - lost);
	printf("commit %s: %u mutants, %u found, %u not found\n", x->commit, all->n, found, lost);
	sim_job_checked(found);
	if (unwritten)
		return sim_fail(err, SIM_UNKNOWN, "the results cannot be written: %s",
				strerror(unwritten));
	if (unsaved)
		return explore_unsaved(x, err);
	return lost || untold || broken ? SIM_FAILED : found < all->n ? SIM_UNKNOWN : SIM_PASSED;
}

int explore_mutants(const struct explore *x, const char *names, bool ranged, struct sim_error *err)
{
	struct hunts *all =
		mmap(NULL, sizeof(*all), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	struct mutant_set chosen = MUTANTS_NONE;
	const char *unknown;
	int status;

	if (all == MAP_FAILED)
		return sim_fail(err, SIM_UNKNOWN, "cannot allocate shared memory: %s",
				strerror(errno));
	if (names && mutants_by_name(names, &chosen, &unknown) < 0)
		return sim_fail(err, SIM_USAGE,
				"explore: there is no mutant '%.60s'; 'rehome mutants' lists them",
				unknown);
	for (unsigned id = 0; id < MUTANTS; id++)
		if (!names || mutants_has(&chosen, (enum mutant_id)id))
			all->hunts[all->n++].id = (enum mutant_id)id;
	run(x, all, ranged);
	status = report(x, all, err);
	munmap(all, sizeof(*all));
	return status;
}
