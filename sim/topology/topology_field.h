/* topology_field.h - the fields of a topology file, for its reader and for the reference. */
#ifndef SIM_TOPOLOGY_TOPOLOGY_FIELD_H
#define SIM_TOPOLOGY_TOPOLOGY_FIELD_H

#include <stdbool.h>
#include <stddef.h>

/* How the struct of an entry holds a field. */
enum topology_holds {
	TOPOLOGY_ELSEWHERE, /* in no single member, or in a form that needs its own reader */
	TOPOLOGY_STRING,    /* const char * */
	TOPOLOGY_INTEGER,   /* int */
	TOPOLOGY_FLAG,	    /* bool */
	TOPOLOGY_LIST,	    /* struct db_names */
};

struct topology_field {
	const char *table, *name;
	const char *type, *default_text, *limits; /* as the reference shows them */
	int default_value, min, max;		  /* of a number or flag */
	const char *help;			  /* stands in for a missing description, or NULL */
	enum topology_holds holds;
	size_t offset;
	const char *column; /* of its type in `rehome admin`, or NULL */
	bool own;	    /* of a line: each device has its own value */
};

/* The fields of topology_field.def. Ends with an entry whose name is NULL. */
extern const struct topology_field topology_fields[];

/* Visits those and the fields of records. Only the table and name outlast the call. */
typedef void topology_visit(void *arg, const struct topology_field *f);
void topology_each_field(topology_visit *visit, void *arg);

/* NULL if the table has no such field. */
const struct topology_field *topology_field(const char *table, const char *name);

/* Calls visit with the name of each shipped topology, in alphabetical order. */
void topology_each_shipped(void (*visit)(void *arg, const char *name), void *arg);

#endif
