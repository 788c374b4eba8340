/* topology_list.h - helpers for lists of structs that start with a name, such as hunt lists. */
#ifndef SIM_TOPOLOGY_TOPOLOGY_LIST_H
#define SIM_TOPOLOGY_TOPOLOGY_LIST_H

#include "sim/topology/topology_reader.h"

/* Whether one of n elements of `size` bytes has the name. The array must not change afterwards. */
bool topology_has(struct loader *l, const char *name, const void *items, size_t n, size_t size);
/* Reports a mistake unless it has. */
void topology_require(struct loader *l, const char *owner, const char *what, const char *name,
		      const void *items, size_t n, size_t size);
#define REQUIRE(l, owner, what, name, array)                                                       \
	topology_require(l, owner, what, name, array, array##_n, sizeof(*(array)))
/* The same for an optional reference. Returns the name, or NULL if it is empty. */
const char *topology_reference(struct loader *l, const char *owner, const char *what,
			       const char *name, const void *items, size_t n, size_t size);
#define REFERENCE(l, owner, what, name, array)                                                     \
	topology_reference(l, owner, what, name, array, array##_n, sizeof(*(array)))

typedef void topology_read_entry(struct loader *l, const char *name, void *element,
				 const void *arg);
/* Reads the list in field `key`, whose entries have the fields of `table`. */
void *topology_read_list(struct loader *l, const char *key, const char *table, size_t size,
			 size_t *n, topology_read_entry *read, const void *arg);

/* Makes room for element n. The capacity doubles whenever n is a power of two. */
void *topology_grown(struct sim_topology *t, void *array, size_t n, size_t size);
/* Copies that live as long as the topology. */
const char *topology_kept(struct sim_topology *t, const char *text);
const char **topology_kept_list(struct sim_topology *t, const char **names, size_t n);

#endif
