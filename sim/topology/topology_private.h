/* topology_private.h - what the files of the topology share. */
#ifndef SIM_HARNESS_TOPOLOGY_PRIVATE_H
#define SIM_HARNESS_TOPOLOGY_PRIVATE_H

#include "sim/topology/topology.h"

/* Memory that lives as long as the topology; zeroed. */
void *sim_topology_alloc(struct sim_topology *topology, size_t size);
const char *sim_topology_text(struct sim_topology *topology, const char *text);

/* Writes the entries that have no mistake into an empty database, and collects what it refuses. */
struct topology_mistakes;
void topology_try_fill(const struct sim_topology *t, struct topology_mistakes *m);
/* topology_enter() for the entry that defines the device. */
bool topology_enter_device(struct topology_mistakes *m, const struct sim_device *d);
/* sim_topology_parse, which can also warn of conflicts on shared lines. That is for files only:
 * explore gives the devices of a shared line different values on purpose. */
int topology_parse(struct sim_topology **topology, const char *name, const char *text, bool warns,
		   struct sim_error *err);
void topology_merge_shared_lines(struct sim_topology *t, bool warns);

struct sim_topology *sim_topology_new(void);

/* typemodel.enum of a device. */
int sim_topology_model(const struct sim_device *d);

/* site.c: gives each site with SRST a router, and takes it from the others. */
void sim_sites_assign_routers(struct sim_topology *t);

/* ---- reading a database: topology_read.c ------------------------------------------------ */
struct db;
struct db_device;
struct db_error;

struct sim_reading {
	struct sim_topology *t;
	struct db *db;
	size_t room; /* of t->devices */
	struct sim_error *err;
};
/* Sets r->err, and returns -1. */
int sim_reading_failed(struct sim_reading *r, const struct db_error *e);
/* The nodes, in place of those that were there: how many, or -1. */
int sim_reading_nodes(struct sim_reading *r);
/* The groups, in place of those that were there. */
int sim_reading_groups(struct sim_reading *r);
/* The pools and, with `sites`, the sites, likewise. A site that remains keeps its number. */
int sim_reading_pools(struct sim_reading *from, bool sites);
/* The applications, likewise. */
int sim_reading_apps(struct sim_reading *r);
/* The users, behind those that are known. */
int sim_reading_users(struct sim_reading *r);
/* The trunks, route groups and route lists, in place of those that were there. */
int sim_reading_trunks(struct sim_reading *r);
/* A phone, port or route point; false: it is none. */
bool sim_reading_device(struct sim_reading *r, const struct db_device *d, struct sim_device *to);
/* The name of a pool, as a string that lives as long as the topology. */
const char *sim_reading_pool(struct sim_reading *r, const char *name);
/* Its first line, as far as it is shown. */
void sim_reading_line(struct sim_reading *r, const char *dn, struct sim_device *to);
/* Behind the last device. */
struct sim_device *sim_reading_room(struct sim_reading *r);

#endif
