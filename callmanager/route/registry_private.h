/* registry_private.h - what the files of the registry share: registry.c has the devices,
 * registry_numbers.c the numbers, registry_route.c looks for them.
 */
#ifndef CALLMANAGER_REGISTRY_PRIVATE_H
#define CALLMANAGER_REGISTRY_PRIVATE_H

#include "callmanager/route/dial_pattern.h"
#include "callmanager/route/facts.h"
#include "callmanager/route/registry.h"
#include "common/base/roster.h"
#include "common/db/db.h"

/* Every node has one of each number and device of the cluster: they are kept small, and most numbers
 * forward nowhere. */
struct line {
	struct line *next_of_number;
	struct number *number;
	struct sdl_pid control;
	uint16_t index; /* among the lines of its place */
};

struct forwarded {
	char *to, *css;
};

struct forwards {
	struct forwarded cfa, cfna, cfur;
	struct external_forwards {
		struct forwarded cfna, cfur;
	} * external;		 /* NULL: the same as for internal calls */
	char *name;		 /* of the number */
	char *css[CM_SCOPE_MAX]; /* for a Forward All that has none of its own */
};

/* In a partition. */
struct number {
	struct number *next_of_dn; /* the same in another partition */
	struct line *lines;
	struct forwards *forwards; /* NULL: none */
	PatternConfig *pattern;	   /* of route and translation patterns */
	uint8_t usage;		   /* enum db_usage */
	uint8_t kind;		   /* DeviceKind */
	bool configured;
	bool seen;	    /* in the load under way */
	bool marked;	    /* its forward was set here */
	uint16_t partition; /* 0 = none; with dn, the key in cm_registry.later */
	char dn[];
};

struct partition {
	uint16_t id; /* from 1 */
	struct number **sorted;
	size_t sorted_n;
	char name[];
};

struct space {
	uint16_t *partitions; /* in order */
	size_t n;
	bool seen;
	char name[];
};

struct place {
	struct place *next; /* of the same device */
	struct cm_registration is;
	struct line lines[]; /* the device's name follows */
};

struct cm_registry {
	uint8_t node;
	struct roster numbers; /* the first of each dn */
	struct roster later;   /* those that were not the first of their dn, by partition and dn */
	size_t numbers_n;
	struct roster devices;	  /* the first place of each */
	struct roster partitions; /* by name */
	struct partition **by_id; /* [0] stands for none */
	uint16_t partitions_n;	  /* with it */
	struct roster spaces;
	struct cm_trie trie;	/* of numbers that are no single one */
	bool stale, trie_stale; /* what is sorted, and the trie */
	/* The analysis under way: the partitions that count, and the place of each in their order. */
	uint32_t turn;
	uint32_t *turns;
	uint16_t *ranks;
	uint16_t *reached;
	size_t reached_n;
};

static inline const struct place *registry_place_of(const struct line *line)
{
	const void *first = line - line->index;

	return (const void *)((const char *)first - offsetof(struct place, lines));
}

/* registry_numbers.c. partition: its name, or NULL. */
struct number *registry_number(const struct cm_registry *r, const char *dn, const char *partition);
struct number *registry_first_of(const struct cm_registry *r, const char *dn);
/* The number with the digits of `first`, which may be NULL, in that partition; or NULL. */
struct number *registry_in_partition(const struct cm_registry *r, struct number *first,
				     uint16_t id);
/* Made if it is not there. */
struct number *registry_number_get(struct cm_registry *r, const char *dn, const char *partition);
/* Forgets a number that is neither configured nor registered. */
void registry_number_put(struct cm_registry *r, struct number *n);
const char *registry_partition_name(const struct cm_registry *r, uint16_t id);
uint16_t registry_partition(const struct cm_registry *r, const char *name); /* 0: there is none */
const struct space *registry_space(const struct cm_registry *r, const char *name);
/* Sorts, and fills the trie, if something has changed. */
void registry_refresh(struct cm_registry *r);
void registry_refresh_trie(struct cm_registry *r);
void registry_numbers_facts(const struct cm_registry *r, struct sdl_facts *f);
void registry_numbers_free(struct cm_registry *r);

#endif
