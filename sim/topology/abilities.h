/* abilities.h - what the phones of a configuration should be able to call, and sample numbers for it. */
#ifndef SIM_TOPOLOGY_ABILITIES_H
#define SIM_TOPOLOGY_ABILITIES_H

#include <jansson.h>

#include "common/db/db.h"

/* A route pattern or translation pattern. Strings are "" if not set. */
struct sim_pattern {
	const char *pattern, *partition, *description;
	bool translation, blocked, emergency; /* the last: it is marked as an emergency number */
};

/* Why a number is taken for an emergency number. */
enum sim_certainty {
	SIM_GUESSED, /* a description has a word, or a wildcard matches */
	SIM_LITERAL, /* a pattern is that number, which can also be an extension, as 110 can */
	SIM_CERTAIN,
};
typedef void sim_number_found(void *arg, const char *number, enum sim_certainty certainty);

/* A number that the pattern matches, with that digit for its wildcards. */
void sim_pattern_instance(const char *pattern, unsigned digit, char number[DB_DN]);
void sim_emergency_numbers(const struct sim_pattern *p, sim_number_found *add, void *arg);
bool sim_is_known_emergency_number(const char *digits); /* they may have a prefix */

/* The sample numbers, each {number, partition, rank}, by ability: "inside", which has none, and "out"
 * and "emergency" if the dial plan has them. A higher rank is a better sample. */
json_t *sim_abilities(struct db *db);
/* Adds an application if its user controls route points or ports. Its numbers also have "device". */
void sim_abilities_add(json_t *abilities, struct db *db, const char *name, const char *user);
/* Each phone's first line: [{device, number, index, partition, forwarded, partitions, rights}]. Phones
 * with equal "rights" have their calls routed alike. */
json_t *sim_callers(struct db *db);
bool sim_caller_reaches(const json_t *caller, const json_t *number);
/* The best one that the caller, who may be NULL, reaches; or else the best. Skips a negative rank. */
const json_t *sim_best_number(const json_t *numbers, const json_t *caller);
/* The same, with other ranks than the numbers' own. */
typedef json_int_t sim_number_rank(const void *arg, const json_t *number);
const json_t *sim_best_number_by(const json_t *numbers, const json_t *caller,
				 sim_number_rank *rank_of, const void *arg);

#endif
