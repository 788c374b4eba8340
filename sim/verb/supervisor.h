/*
 * supervisor.h - the process that owns a running cluster.
 *
 * `rehome up` leaves one: in a session of its own, it holds the run directory, the number and all
 * programs, serves the control socket and ends on the verb down, SIGTERM or SIGINT. When it is
 * killed its programs die with it (they asked for that at their start), and the next `up` keeps
 * its unsaved changes and removes the directory.
 */
#ifndef SIM_HARNESS_SUPERVISOR_H
#define SIM_HARNESS_SUPERVISOR_H

#include "common/base/allow_list.h"
#include "common/base/public_address.h"
#include "sim/host/relay.h"
#include "sim/topology/topology.h"

struct sim_up {
	const struct sim_topology *topology;
	const char *cluster; /* name; NULL = the default */
	/* Absolute path of a database that is there and holds the topology: it is used in place, and
	 * stays. NULL: one is made and goes with the cluster. */
	const char *database;
	const char *source; /* absolute path of the topology's file, or NULL */
	bool copy;	    /* run on a copy of that database */
	/* The ID of a process whose exit ends the cluster, or NULL. By default such a cluster has a
	 * unique name. */
	const char *owner;
	struct public_addresses listen;
	struct allow_list allowed;
	struct sim_relay_options relay;
	const char *notes; /* printed when the cluster is ready; may be NULL */
	const char *rerun; /* a file for sim_rerun_load(), or NULL */
	int speed;
	bool foreground;
	bool management; /* activate it on all nodes of the database, as the topology already has it */
};

/* Starts the cluster. Prints how long readiness took; in the foreground it returns at the end of
 * the cluster. Returns the exit status; *err has a text when it is not 0. */
int sim_up(const struct sim_up *up, struct sim_error *err);

/* The database of a run directory, filled from the topology or copied from its file:
 * <dir>/cluster.db. NULL with *err. */
struct db *sim_database_make(const char *dir, const struct sim_topology *topology,
			     struct sim_error *err);

#endif
