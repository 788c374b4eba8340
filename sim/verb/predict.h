/*
 * predict.h - what calls would do now, as `rehome why NUMBER --from DEVICE` tells it.
 *
 * Each call is placed by itself, in a copy of the simulation or in a twin of a real cluster, and the
 * cluster does not change. Only where a twin cannot be trusted does a real CallManager route a trial.
 */
#ifndef SIM_VERB_PREDICT_H
#define SIM_VERB_PREDICT_H

#include <jansson.h>

#include "sim/state/calls_place.h"
#include "sim/verb/verb.h"

struct sim_dialed {
	const char *number;
	const char *from; /* a device, line, trunk or gateway */
};

/* Returns an array with the object of `rehome why --json` for each call, or NULL with *call->err. Its
 * sentences have STATE_NBSP. */
json_t *sim_predict(struct sim_call *call, const struct sim_dialed *asked, size_t n);

/* Places one call in call->host, which must be a copy. Returns its "says" and "suspects"; and its
 * "story", unless it has reached no CallManager. from: what to call the caller. */
json_t *sim_predict_here(struct sim_call *call, const struct call_order *order, const char *from,
			 struct call_placed *r);

#endif
