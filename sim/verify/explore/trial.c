#include "sim/verify/explore/trial.h"

#include <fcntl.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <unistd.h>

#include "common/db/db_bulk.h"
#include "common/db/db_recycle.h"
#include "sim/admin/admin.h"
#include "sim/base/output.h"
#include "sim/state/mesh.h"
#include "sim/verify/invariants/proof.h"
#include "sim/verify/invariants/rest.h"
#include "sim/verify/invariants/watch_private.h"

#define TRIAL_S	  120 /* of CPU time; a run takes milliseconds */
#define WHY_EVERY 32  /* steps between two checks of rehome why */
#define UP_NS	  30000000000LL
/* At one instant. A frozen program can collect many minutes of media. */
#define EVENTS_MAX 400000

struct running {
	struct trial *trial;
	struct sim_host *host;
	struct db *db;
	struct watch *watch;
};

static bool look(void *arg)
{
	struct running *r = arg;

	watch_look(r->watch);
	return watch_breach(r->watch)->broken;
}

static bool all_home(void *arg)
{
	struct running *r = arg;
	const struct sim_topology *t = r->trial->plan->topology;

	if (look(r))
		return true;
	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[i];

		if (sim_device_simulated(d) &&
		    watch_phone_node(r->watch, d) !=
			    sim_topology_node(t, sim_topology_group_of(t, d)->nodes[0]))
			return false;
	}
	return true;
}

static int up(struct running *r, struct sim_error *err)
{
	const struct plan *p = r->trial->plan;
	struct sim_host_options o = { .topology = p->topology,
				      .seed = p->seed,
				      .speed = p->speed,
				      .mutants = r->trial->mutants,
				      .asked = r->trial->asked,
				      .events_max = EVENTS_MAX,
				      .record_size = TRIAL_RECORD_SIZE };
	struct db_error why = { 0 };
	int rc;

	if (db_memory(&r->db, &why) < 0)
		return sim_fail(err, SIM_UNKNOWN, "cannot create the database: %s", why.text);
	db_seed(r->db, p->seed);
	db_journal(r->db, false);
	rc = sim_topology_fill(p->topology, r->db, err);
	db_journal(r->db, true);
	if (rc < 0)
		return -1;
	o.db = r->db;
	if (sim_host_virtual(&r->host, &o, err) < 0)
		return -1;
	r->watch = watch_new(r->host, r->trial->coverage);
	if (sim_host_up(r->host, UP_NS, err) < 0)
		return -1;
	if (sim_host_until(r->host, all_home, r, sim_host_now(r->host) + UP_NS) != SIM_DONE)
		watch_break(r->watch, WATCH_UP,
			    "some phones have not registered with their primary CallManager after "
			    "30 s");
	return 0;
}

static int start_apps(struct running *r, struct sim_error *err)
{
	const struct plan *p = r->trial->plan;

	for (size_t i = 0; i < p->apps_n; i++) {
		const struct plan_app *a = &p->apps[i];
		const char *managers[SIM_TOPOLOGY_NODES];
		struct sim_app_spec spec = { .name = a->name,
					     .user = a->user,
					     .ctimanagers = managers,
					     .ctimanagers_n = a->managers_n,
					     .heartbeat_s = a->heartbeat_s,
					     .key = *a->key ? a->key : NULL,
					     .extended = a->extended,
					     .kind = a->tapi ? "TAPI" : NULL,
					     .password = a->wrong_password ? "guess" : NULL };
		struct sim_program *program;

		for (size_t k = 0; k < a->managers_n; k++)
			managers[k] = a->managers[k];
		if (sim_host_app(r->host, &spec, &program, err) < 0)
			return -1;
	}
	return 0;
}

/* What cannot be done as things are is not done. */
static void act(struct running *r, size_t i)
{
	const struct plan_step *s = &r->trial->plan->steps[i];
	bool failed = false;
	struct sim_error err = { 0 };
	struct sim_call call = {
		.verb = s->verb, .host = r->host, .subject = s->subject, .out = stdout, .err = &err
	};

	for (unsigned k = 0; k < PLAN_ARGS_MAX; k++)
		call.args[k] = *s->args[k] ? s->args[k] : NULL;
	/* The command would read the whole log again, with a watch of its own. */
	if (s->verb->run == sim_do_rest)
		proof_services(r->watch);
	else
		failed = sim_verb_run(&call) < 0;
	if (r->trial->failed)
		r->trial->failed[i] = failed;
}

/* False: it is over. */
static bool pass(struct running *r, int64_t ns)
{
	struct sim_program *p;

	switch (sim_host_until(r->host, look, r, sim_host_now(r->host) + ns)) {
	case SIM_DONE:
		return false;
	case SIM_BROKEN:
		p = sim_host_broken(r->host);
		watch_break(r->watch, WATCH_ENDED, "%s %s", p->name, p->end);
		return false;
	default:
		return true;
	}
}

static bool explains(struct running *r)
{
	watch_why(r->watch);
	return !look(r);
}

/* The wait after that many steps. False: it is over. */
static bool wait_after(struct running *r, size_t steps, int64_t ns)
{
	struct trial *t = r->trial;
	const int64_t began_ns = sim_host_now(r->host);

	t->steps_done = steps;
	if (t->sweep && steps)
		sweep_record(t->sweep, r->host, t->plan, steps, true);
	if (!pass(r, ns) || (steps && (t->plan->seed + steps) % WHY_EVERY == 0 && !explains(r))) {
		t->waited_ns = sim_host_now(r->host) - began_ns;
		return false;
	}
	if (t->sweep && steps)
		sweep_record(t->sweep, r->host, t->plan, steps, false);
	return true;
}

static void live(struct running *r)
{
	const struct plan *p = r->trial->plan;
	const int unused = open("/", O_RDONLY | O_CLOEXEC); /* the next to be allocated */
	unsigned rare = watch_rare(r->watch);

	close(unused);
	for (size_t i = 0; i < p->steps_n; i++) {
		if (!wait_after(r, i, p->steps[i].after_ns))
			return;
		act(r, i);
		if (watch_rare(r->watch) > rare)
			r->trial->rare_after = i + 1;
		rare = watch_rare(r->watch);
	}
	r->trial->steps_done = p->steps_n;
	if (p->rest_ns && !wait_after(r, p->steps_n, p->rest_ns))
		return;
	if (!explains(r))
		return;
	proof_run(r->host, r->watch, sim_admin_random_change);
	if (plan_seed_model(p->seed) == PLAN_REPLICATION)
		watch_check(r->watch, WATCH_REST_REPLICAS, fcntl(unused, F_GETFD) < 0,
			    "the image of a replica is still open");
}

static void leave_pending(struct running *r)
{
	char path[1100];
	struct sim_output out;
	struct sim_error ignored;

	snprintf(path, sizeof(path), "%.1000s/pending.txt", r->trial->bundle);
	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, &ignored) < 0)
		return;
	fprintf(out.file, "%s: %s\n", watch_rule_clause(r->trial->breach.rule),
		r->trial->breach.text);
	rest_pending(r->host, out.file);
	out.secret = true; /* like the rest of the bundle */
	sim_output_commit(&out, &ignored);
}

/* Rules of a whole life, which this one has kept. */
static void count_whole(struct watch *watch)
{
	for (int rule = WATCH_UNEXPECTED; rule < WATCH_PROOF_OFFERED; rule++)
		watch_check(watch, (enum watch_rule)rule, true, "kept");
}

/* Keeps freed memory, above all the event log, or each seed faults its pages in again. So does each
 * seed that follows a fork, unless they are huge pages. */
void trial_prepare_heap(void)
{
	static bool prepared;
	char *from;
	void *volatile grown;

	if (prepared)
		return;
	prepared = true;
	from = sbrk(0);
	mallopt(M_MMAP_THRESHOLD, TRIAL_RECORD_SIZE * 3 / 2);
	mallopt(M_TRIM_THRESHOLD, TRIAL_RECORD_SIZE * 16);
	mallopt(M_TOP_PAD, TRIAL_RECORD_SIZE * 4);
	grown = malloc(TRIAL_RECORD_SIZE);
	madvise(from, (size_t)((char *)sbrk(0) - from), MADV_HUGEPAGE);
	free(grown);
}

void trial_run(struct trial *trial)
{
	struct running r = { .trial = trial };
	struct sim_error err = { 0 };
	bool begun;

	trial_prepare_heap();
	setitimer(ITIMER_PROF, &(struct itimerval){ .it_value.tv_sec = TRIAL_S }, NULL);
	trial->rare_after = 0;
	trial->waited_ns = -1;
	begun = up(&r, &err) == 0 && start_apps(&r, &err) == 0;
	memset(&trial->breach, 0, sizeof(trial->breach));
	if (begun)
		live(&r);
	else if (r.watch)
		watch_break(r.watch, WATCH_UP, "%.300s", err.text);
	if (r.watch) {
		trial->breach = *watch_breach(r.watch);
		if (!trial->breach.broken)
			count_whole(r.watch);
		trial->hash = sim_host_trace_hash(r.host);
		trial->virtual_ns = sim_host_now(r.host);
		trial->signals = sim_host_signals(r.host);
		if (trial->breach.broken && trial->bundle)
			leave_pending(&r);
		if (trial->over)
			trial->over(r.host);
	} else {
		trial->breach = (struct watch_breach){ .broken = true, .rule = WATCH_UP };
		snprintf(trial->breach.text, sizeof(trial->breach.text), "%.390s", err.text);
	}
	if (trial->sweep)
		sim_reader_destroy(&trial->sweep->reader);
	watch_destroy(&r.watch);
	sim_host_destroy(&r.host);
	db_recycle(&r.db);
	setitimer(ITIMER_PROF, &(struct itimerval){ 0 }, NULL);
}
