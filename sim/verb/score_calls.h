/* score_calls.h - the calls of a scoreboard (scoreboard.h): who calls whom, and what counts as success. */
#ifndef SIM_VERB_SCORE_CALLS_H
#define SIM_VERB_SCORE_CALLS_H

#include "sim/state/film_private.h"

struct score_plan {
	const struct sim_film *film; /* has the state of the phones */
	json_t *callers, *abilities; /* see sim/topology/abilities.h */
};

/* The film's phone with that name, or NULL if it is not a person's phone. */
const struct film_thing *score_phone(const struct score_plan *plan, const char *name);
/* Places all calls, each in a copy of `host`, and returns the values of the film's scores by their
 * names. real: the cluster that `host` is the twin of, or NULL. */
json_t *score_calls(struct sim_host *host, const struct sim_host *real,
		    const struct score_plan *plan);

#endif
