/* topology_list.h - helpers for lists of structs that start with a name, such as hunt lists. */
#ifndef SIM_TOPOLOGY_TOPOLOGY_LIST_H
#define SIM_TOPOLOGY_TOPOLOGY_LIST_H

#include "sim/topology/topology_reader.h"

/* Checks a reference to one of n elements of `size` bytes. Returns NULL for an empty name. */
const char *topology_reference(struct loader *l, const char *owner, const char *what,
			       const char *name, const void *items, size_t n, size_t size);
#define REFERENCE(l, owner, what, name, array)                                                     \
	topology_reference(l, owner, what, name, array, array##_n, sizeof(*(array)))

typedef void topology_read_entry(struct loader *l, const char *name, void *element,
				 const void *arg);
/* Reads the list in field `key`, whose entries have the fields of `table`. */
void *topology_read_list(struct loader *l, const char *key, const char *table, size_t size,
			 size_t *n, topology_read_entry *read, const void *arg);

/* The line of element i of the list in field `key`, or of that field if the name is computed. */
int topology_entry_line(const char *source, const char *key, const void *items, size_t i,
			size_t size);
#define ENTRY_LINE(t, list, i)                                                                     \
	topology_entry_line((t)->source, #list, (t)->list, i, sizeof(*(t)->list))

/* Makes room for element n. The capacity doubles whenever n is a power of two. */
void *topology_grown(struct sim_topology *t, void *array, size_t n, size_t size);
/* Copies that live as long as the topology. */
const char *topology_kept(struct sim_topology *t, const char *text);
const char **topology_kept_list(struct sim_topology *t, const char **names, size_t n);

#endif
