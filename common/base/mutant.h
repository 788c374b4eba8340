/* mutant: known-bad switches, from the one table mutant.def.
 *
 * A test that cannot fail proves nothing: each switch makes one mistake on purpose, in one line of
 * the code that would make it, and something has to find it. Code asks with
 * sdl_mutant(self, MUTANT_REHOME_DURING_CALL). Only virtual time and replay enable mutants. Both run inside
 * `rehome`; libcti and all other programs are compiled with REHOME_NO_MUTANTS, which removes the switches.
 */
#ifndef COMMON_BASE_MUTANT_H
#define COMMON_BASE_MUTANT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum mutant_id {
#define MUTANT(number, id, name, program, clause, seeds, text) MUTANT_##id = (number),
#include "common/base/mutant.def"
#undef MUTANT
#define MUTANT(...) +1
	MUTANTS = 0
#include "common/base/mutant.def"
#undef MUTANT
};

struct mutant {
	const char *name;    /* "rehome-during-call" */
	const char *program; /* where it is */
	const char *clause;  /* what it breaks */
	const char *text;    /* what it does wrong: one line */
	uint64_t seeds;	     /* of explore, within which it must be found */
};

const struct mutant *mutant(enum mutant_id id);

/* All zero is the empty set. */
struct mutant_set {
	uint8_t bits[(MUTANTS + 7) / 8];
};

#define MUTANTS_NONE ((struct mutant_set){ { 0 } })

struct mutant_set mutants_only(enum mutant_id id);
void mutants_add(struct mutant_set *set, enum mutant_id id);
bool mutants_has(const struct mutant_set *set, enum mutant_id id);
bool mutants_any(const struct mutant_set *set);

/* Adds comma-separated names to the set. Returns 0, or -1 with *unknown at the first unknown name. */
int mutants_by_name(const char *names, struct mutant_set *set, const char **unknown);
/* The names with commas, truncated at size. */
#define MUTANTS_NAMES_SIZE (MUTANTS * 32)
void mutants_names(struct mutant_set set, char *names, size_t size);

/* Bundles store a set as a decimal number of any length, in which bit n is mutant n. */
#define MUTANTS_DECIMAL_SIZE (3 * sizeof(struct mutant_set) + 1)
void mutants_to_decimal(struct mutant_set set, char text[MUTANTS_DECIMAL_SIZE]);
/* Returns -1 if text is not a number or includes a mutant that this build does not have. */
int mutants_from_decimal(const char *text, struct mutant_set *set);

#endif
