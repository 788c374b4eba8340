/* topology_record.h - the lists of a topology whose entries are records (common/db/db_record.h). */
#ifndef SIM_TOPOLOGY_TOPOLOGY_RECORD_H
#define SIM_TOPOLOGY_TOPOLOGY_RECORD_H

#include "common/db/db_record.h"
#include "sim/topology/topology_field.h"
#include "sim/topology/topology_reader.h"

/* What `rehome save` writes first. It identifies a saved cluster, so it must not change. */
#define TOPOLOGY_SAVED_HEADING                                                                     \
	"-- A Rehome cluster. 'rehome reference topologies' describes the fields."

/* A list can refer only to what has been read and written before its stage. */
enum topology_stage {
	TOPOLOGY_AFTER_POOLS,
	TOPOLOGY_AFTER_TRUNKS,
	TOPOLOGY_AFTER_ROUTES, /* these are not loaded from a database */
	TOPOLOGY_AFTER_DEVICES,
};

/* Reads the lists from the Lua table. */
void topology_read_records(struct loader *l, enum topology_stage stage);
/* Reads the field "codecs", which a trunk has as a gateway does. */
unsigned topology_read_codecs(struct loader *l, const char *owner);
bool topology_is_profile(const struct sim_topology *t, const char *name);
/* Writes the lists into the database, and collects what it refuses. */
void topology_fill_records(const struct sim_topology *t, enum topology_stage stage, struct db *db,
			   struct db_error *e, struct topology_mistakes *m);
/* Replaces the lists with those of the database. Returns 0 or one of DB_CODES. */
int topology_load_records(struct sim_topology *t, enum topology_stage stage, struct db *db,
			  struct db_error *e);
/* The part of topology_each_field() for these lists. */
void topology_each_record_field(topology_visit *visit, void *arg);

struct topology_records {
	const char *key; /* in the file */
	const char *items;
	size_t n;
};
/* t may be NULL, to get only the key. */
struct topology_records topology_records(const struct sim_topology *t, enum db_record type);
/* The key that a file uses instead of `key` to refer to records of that type, or `key`. */
const char *topology_alias(const char *key, enum db_record type);

#endif
