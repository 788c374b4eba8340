/* park_numbers.h - the call park numbers of the cluster: which there are, and which node has which.
 *
 * Plain data without signals: ParkManager writes it, others of the program read. A park number is
 * configured alone ("7701") or in ranges ("77XX", X = any digit), each at one node, where calls are
 * parked by parties of that node. A party uses only the numbers whose partition it can reach, and
 * prefers the partitions in the order of its calling search spaces.
 *
 * Source: domain.md 8 (numplan with tkpatternusage 0 and fkcallmanager); CAL-01.
 */
#ifndef CALLMANAGER_PARK_NUMBERS_H
#define CALLMANAGER_PARK_NUMBERS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "callmanager/route/registry.h"

#define CM_PARK_PARTITION_SIZE 256

struct cm_park_numbers;

/* The party that parks or dials. Where it is NULL, all partitions count. */
struct cm_park_caller {
	struct cm_registry *registry;
	struct cm_scope scope;
};

struct cm_park_numbers *cm_park_numbers_new(void);
void cm_park_numbers_destroy(struct cm_park_numbers **p);
void cm_park_numbers_facts(const struct cm_park_numbers *p, struct sdl_facts *f);

/* Begin, any number of them, end; those not added in between are there no more. False: the pattern
 * holds something else than keys and X, or too many X to be counted through. */
void cm_park_numbers_begin(struct cm_park_numbers *p);
bool cm_park_numbers_add(struct cm_park_numbers *p, const char *pattern, const char *partition,
			 uint8_t node);
void cm_park_numbers_end(struct cm_park_numbers *p);

/* The node that has the number, 0: it is no park number. Optionally gives its partition (NULL: none). */
uint8_t cm_park_numbers_node(const struct cm_park_numbers *p, const struct cm_park_caller *caller,
			     const char *number, const char **partition);
/* Whether the node has the number in that partition (NULL: none). */
bool cm_park_numbers_has(const struct cm_park_numbers *p, uint8_t node, const char *number,
			 const char *partition);
/* Does a park number begin with these digits and have more? */
bool cm_park_numbers_longer(const struct cm_park_numbers *p, const struct cm_park_caller *caller,
			    const char *digits);
/* The first number of the node, by partition and then in the order of the ranges, for which taken says
 * false; written to number (`size` bytes). Returns its partition ("": none), or NULL if none is free. */
const char *cm_park_numbers_free(const struct cm_park_numbers *p,
				 const struct cm_park_caller *caller, uint8_t node, char *number,
				 size_t size, bool (*taken)(void *arg, const char *number),
				 void *arg);

#endif
