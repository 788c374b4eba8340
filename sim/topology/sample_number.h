/* sample_number.h - the numbers to dial for a pattern, and which of them are emergency numbers. */
#ifndef SIM_TOPOLOGY_SAMPLE_NUMBER_H
#define SIM_TOPOLOGY_SAMPLE_NUMBER_H

#include "common/db/db.h"

/* A route pattern or translation pattern. Strings are "" if not set. */
struct sim_pattern {
	const char *pattern, *partition, *description;
	bool translation, blocked;
	bool emergency; /* it is marked as an emergency number */
};

/* Why a number is taken for an emergency number. */
enum sim_certainty {
	SIM_GUESSED, /* a description has a word, or a wildcard matches */
	SIM_LITERAL, /* a pattern is that number, which can also be an extension, as 110 can */
	SIM_CERTAIN,
};

/* A number that the pattern matches, with that digit for its wildcards. */
void sim_pattern_instance(const char *pattern, unsigned digit, char number[DB_DN]);
/* Calls `add` for each emergency number that the pattern stands for, possibly more than once. */
void sim_emergency_numbers(const struct sim_pattern *p,
			   void (*add)(void *arg, const char *number, enum sim_certainty),
			   void *arg);
/* The digits may have a prefix. */
bool sim_is_known_emergency_number(const char *digits);

#endif
