/* topology_sip.h - outside phones, SIP trunks, route groups and route lists in a topology. */
#ifndef SIM_TOPOLOGY_TOPOLOGY_SIP_H
#define SIM_TOPOLOGY_TOPOLOGY_SIP_H

#include "common/db/db_sip.h"
#include "sim/topology/topology_reader.h"

/* Reads trunks, route groups and route lists. Call it before the route patterns are read. */
void topology_read_trunks(struct loader *l);
/* Checks the digest fields of a device, and sets d->outside. */
void topology_check_digest(struct loader *l, struct sim_device *d);
/* The hash of an outside phone's digest password. */
void topology_digest_hash(const struct sim_device *d, char ha1[DB_DIGEST_SIZE]);

/* These two collect what the database refuses. */
void topology_fill_trunks(const struct sim_topology *t, struct db *db, struct db_error *e,
			  struct topology_mistakes *m);
/* Call it after the devices and users have been written. */
void topology_fill_digest_users(const struct sim_topology *t, struct db *db, struct db_error *e,
				struct topology_mistakes *m);
/* Replaces the topology's trunks, route groups and route lists with those of the database. Returns 0
 * or one of DB_CODES. */
int topology_load_trunks(struct sim_topology *t, struct db *db, struct db_error *e);

/* Adds a trunk of which only the name is known; see sim_topology_expect(). */
void topology_expect_trunk(struct sim_topology *t, const char *name);

#endif
