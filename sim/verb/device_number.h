/* device_number.h - lets a directory number stand for the device that has it. */
#ifndef SIM_VERB_DEVICE_NUMBER_H
#define SIM_VERB_DEVICE_NUMBER_H

#include "common/db/db.h"
#include "sim/base/error.h"
#include "sim/topology/topology.h"

/*
 * If *name is a device's name in another case, or the number of exactly one device, replaces it with
 * that device's name, which the topology owns. Returns -1 with *err if several devices have the
 * number. An unknown name is left unchanged, for the caller to report.
 *
 * Numbers are read from db, so that changes to a running cluster are seen. The topology's lines are
 * used if db is NULL or cannot be read.
 */
int sim_device_resolve(const struct sim_topology *topology, struct db *db, const char **name,
		       struct sim_error *err);
/* The same, ignoring CTI ports and route points. */
int sim_phone_resolve(const struct sim_topology *topology, struct db *db, const char **name,
		      struct sim_error *err);
/* The first number of a device, or of the profile that is logged in at it, which is copied to `room`. */
const char *sim_device_number(const struct sim_topology *topology, struct db *db,
			      const struct sim_device *device, char room[DB_NAME]);
/* Reports that name is not a phone, with the valid choices. Returns -1. */
int sim_phone_unknown(const struct sim_topology *topology, const char *name, struct sim_error *err);
int sim_gateway_unknown(const struct sim_topology *topology, const char *name,
			struct sim_error *err);

#endif
