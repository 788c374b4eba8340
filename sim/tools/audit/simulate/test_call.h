/* test_call.h - one test call. A CallManager places it for a caller that has no phone (FarEnd). */
#ifndef SIM_AUDIT_TEST_CALL_H
#define SIM_AUDIT_TEST_CALL_H

#include <string.h>

#include "sim/state/calls.h"
#include "sim/tools/audit/simulate/simulation.h"
#include "sim/tools/audit/simulate/sites.h"

#define STEP_MS 30 /* ample for a chain of forwards */
#define STEP_NS (STEP_MS * AUDIT_SECOND_NS / 1000)

struct request {
	unsigned node; /* 0: the call cannot be made */
	const char *number;
	const char *css[2], *pool; /* NULL or "": none */
	bool external, incomplete;
	const struct audit_caller *caller;   /* of a dialed number */
	const struct audit_dial *emergency;  /* the number, if it is one */
	const struct audit_ability *ability; /* that the call tries, or NULL */
	bool forward; /* to a route point or hunt pilot, whose findings mention an older import */
};

struct test_call {
	struct audit_cluster *cluster;
	struct sim_program *callmanager;
	struct calls *calls; /* while it is watched */
	unsigned analyses;
	bool external, emergency;
	const char *gap;   /* why the current search spaces may lack a number, or NULL */
	bool dialed;	   /* the first number has been analyzed */
	bool over;	   /* nothing more can happen in the cluster */
	const char *doubt; /* why a failure may not be one in the real cluster */
	struct audit_call *result;
	struct sdl_record_cursor cursor;
};

static inline bool is_isolated(const struct audit_cluster *c, unsigned node)
{
	return c->isolated && audit_has(c->isolated->nodes, node);
}

/* Dials and watches for one step. The caller hangs up after `steps`. */
int audit_call_dial(struct test_call *t, struct audit_cluster *c, const struct request *r,
		    unsigned steps, struct audit_call *result, struct sim_error *err);
/* Lets the call proceed for one step, and writes what happens to it from now on into the result. */
int audit_call_watch(struct test_call *t, struct audit_call *result, struct sim_error *err);

#endif
