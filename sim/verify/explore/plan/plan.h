/*
 * plan.h - what a seed means: a cluster, its applications, and what users, applications and faults
 * do, step by step. Nothing runs here; each draw comes from its own stream of the seed.
 */
#ifndef SIM_EXPLORE_PLAN_H
#define SIM_EXPLORE_PLAN_H

#include "common/base/checked.h"
#include "common/base/prng.h"
#include "sim/verb/verb.h"
#include "sim/verify/explore/plan/plan_pair.h"

#define PLAN_APPS_MAX	 3
#define PLAN_STEPS_MAX	 320
#define PLAN_STEPS_USUAL 160 /* the limit except for races and models, whose steps are cheap */
#define PLAN_ARGS_MAX	 16
#define PLAN_ARG_SIZE	 192 /* predictions are long */

struct plan_app {
	char name[16];
	char user[16];
	char managers[SIM_TOPOLOGY_NODES][16];
	size_t managers_n;
	int heartbeat_s;
	char key[16]; /* of the encrypted connection; "" = in the clear */
	bool wrong_password;
	bool extended;
	bool tapi;
};

/* A verb of the table, that long after the step before it. */
struct plan_step {
	int64_t after_ns;
	const struct sim_verb *verb;
	char subject[20];
	char args[PLAN_ARGS_MAX][PLAN_ARG_SIZE]; /* "" = not given */
	struct plan_cell cell; /* of a pair's faults; the first one's has no second */
};

struct plan {
	uint64_t seed;
	int speed;
	bool default_timers; /* see plan_timers.c */
	bool history;	     /* see plan_history.c */
	bool races;	     /* see plan_race.c */
	char *source;	     /* of the topology */
	struct sim_topology *topology;
	struct plan_app apps[PLAN_APPS_MAX];
	size_t apps_n;
	size_t steps_n;
	int64_t rest_ns;			/* passes between the last step and rest */
	struct plan_step steps[PLAN_STEPS_MAX]; /* last, because the unused ones are not cleared */
};

/* 0, or -1 with what is wrong with the cluster that was drawn: a mistake here. */
int plan_draw(struct plan *plan, uint64_t seed, struct sim_error *err);
/* Changes a few of the steps shortly before that many are done: their waits and order, and which
 * other steps of the plan come between them. */
void plan_vary(struct plan *plan, size_t after, struct prng *dice);
/* Inserts a cluster command without a wait. A plan that is full loses its last step. */
struct plan_step *plan_insert(struct plan *plan, size_t at, const char *verb, const char *target);
/* Fills only the steps, with faults and repairs of those nodes and of the application's links. They
 * begin with a pair of faults. active: which of the nodes have its CallManager and its CTIManager. */
void plan_draw_outages(struct plan *plan, uint64_t seed, const struct sim_node *const *nodes,
		       size_t n, const unsigned active[2], const char *application,
		       size_t steps_max);
void plan_free(struct plan *plan);
/* Whether the cluster of that seed has outside phones. */
bool plan_seed_has_outside(uint64_t seed);
/* The model against which it is checked; see probe.h. The steps of such a seed cannot be varied. */
enum plan_model {
	PLAN_NO_MODEL,
#define MODEL(id, ...) PLAN_##id,
#include "sim/verify/explore/model/model.def"
#undef MODEL
	PLAN_MODELS
};
enum plan_model plan_seed_model(uint64_t seed);
int plan_model_named(const char *name, enum plan_model *model, struct sim_error *err);
/* Whether it keeps the default timers. Other seeds set shorter ones in their topology. */
bool plan_seed_has_default_timers(uint64_t seed);
/* Lengthens some waits of a plan with default timers. */
void plan_spread(struct plan *plan);
/* Long enough for a failed link to be detected, and for the deadlines that then begin. */
int64_t plan_quiet_ns(const struct plan *plan);
/* Makes each start return at once, and gives the next step a fixed wait instead. A saved scenario would
 * otherwise wait until the cluster is ready, and no fault could overlap the recovery. */
void plan_time_starts(struct plan *plan);
/* Lengthens some waits after faults, so that deadlines expire while those faults are in force. */
void plan_leave_quiet(struct plan *plan);

#endif
