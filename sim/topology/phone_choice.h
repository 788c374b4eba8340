/* phone_choice.h - the simulated phones of a pool or site. */
#ifndef SIM_TOPOLOGY_PHONE_CHOICE_H
#define SIM_TOPOLOGY_PHONE_CHOICE_H

#include <jansson.h>

#include "sim/topology/topology.h"

struct sim_phone_choice {
	const char *pool, *site; /* NULL = any */
};

/* Appends their names to the array. It is an error if there are none. */
int sim_phones_choose(const struct sim_topology *t, struct sim_phone_choice choice, json_t *names,
		      struct sim_error *err);

#endif
