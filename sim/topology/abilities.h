/*
 * abilities.h - what the phones of a configuration should be able to call, and the numbers that test it.
 *
 * An ability is {kind, name, numbers}. Its kind is "inside", "out", "emergency" or "application"; only
 * the last has a name. Each of its numbers is {number, partition, rank}, with the "device" of an
 * application. "inside" has no numbers, because the callee depends on the state of the cluster.
 */
#ifndef SIM_TOPOLOGY_ABILITIES_H
#define SIM_TOPOLOGY_ABILITIES_H

#include <jansson.h>

#include "common/db/db.h"

/* The phones that have a line, by name: {number, index, partition, forwarded, partitions, rights}.
 * These describe the first line. Phones with equal "rights" have their calls routed alike. */
json_t *sim_callers(struct db *db);
bool sim_caller_reaches(const json_t *caller, const json_t *number);

/* The abilities that the dial plan has, without those of applications. */
json_t *sim_abilities(struct db *db, const json_t *callers);
/* Adds an application, if its user controls a route point or port. */
void sim_abilities_add(json_t *abilities, struct db *db, const char *name, const char *user);
/* The number with the highest rank among those that the caller reaches, or else among all. */
const json_t *sim_ability_number(const json_t *ability, const json_t *caller);

#endif
