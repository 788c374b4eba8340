/* topology_field.h - the fields of a topology file, for its reader and for the reference. */
#ifndef SIM_TOPOLOGY_TOPOLOGY_FIELD_H
#define SIM_TOPOLOGY_TOPOLOGY_FIELD_H

struct topology_field {
	const char *table, *name;
	const char *type, *default_text, *limits; /* as the reference shows them */
	int default_value, min, max;		  /* of a number or flag */
};

/* Ends with an entry whose name is NULL. */
extern const struct topology_field topology_fields[];

/* NULL if the table has no such field. */
const struct topology_field *topology_field(const char *table, const char *name);

/* Calls visit with the name of each shipped topology, in alphabetical order. */
void topology_each_shipped(void (*visit)(void *arg, const char *name), void *arg);

#endif
