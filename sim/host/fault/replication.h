/*
 * replication.h - the configuration that each node sees (REP).
 *
 * All nodes normally use the shared database, which is the publisher's. A node that misses changes
 * is stale: its programs use a replica (common/db/db_replica.h) that is made when it becomes stale
 * and discarded when it has caught up. The harness carries Call Forward All between these databases.
 *
 * The event log gets the notes "stale NODE" and "caught_up NODE".
 */
#ifndef SIM_HOST_REPLICATION_H
#define SIM_HOST_REPLICATION_H

#include "sim/host/host.h"

enum sim_replica_state {
	SIM_REPLICA_CURRENT,
	SIM_REPLICA_ISOLATED, /* the node or the publisher is down, or they are cut off */
	SIM_REPLICA_BROKEN,   /* by break_replication */
	SIM_REPLICA_CATCHING_UP,
};

struct sim_replica {
	enum sim_replica_state state;
	int64_t since_ns; /* when the node became stale */
	int64_t due_ns;	  /* when it will have caught up, if it is catching up */
	int64_t missed;	  /* rows that have changed at the publisher meanwhile */
};

/* The number of the publisher: the lowest node. */
uint8_t sim_host_publisher(const struct sim_host *host);
/* Whether the servers of two nodes reach each other; with a == b, whether the server is up.
 * A node without programs fails only by losing power or its WAN. */
bool sim_host_nodes_connected(const struct sim_host *host, uint8_t a, uint8_t b);
/* When their oldest open path opened; INT64_MAX if they are not connected. */
int64_t sim_host_nodes_connected_since(const struct sim_host *host, uint8_t a, uint8_t b);

struct sim_replica sim_host_replica(const struct sim_host *host, uint8_t node);
/* Whether any node is stale. */
bool sim_host_has_replicas(const struct sim_host *host);
/* The database that the node's programs see now. Do not keep it while time passes. */
struct db *sim_host_database(const struct sim_host *host, uint8_t node);

/* Fails unless the configuration can be changed from that node; 0 stands for the publisher. */
int sim_host_may_configure(struct sim_host *host, uint8_t node, const char *verb,
			   struct sim_error *err);
/* The same for the cluster in a run directory, from another process. */
int sim_run_dir_may_configure(const char *dir, uint8_t node, struct sim_error *err);
/* sim_host_has_replicas, likewise. */
bool sim_run_dir_has_replicas(const char *dir);

int sim_host_break_replication(struct sim_host *host, uint8_t node, bool broken,
			       struct sim_error *err);

/* Brings the replicas in line with the faults, the time and the forwards written so far. It is cheap
 * if none of these has changed. Fails if a replica cannot be made. */
int sim_host_replicate(struct sim_host *host, struct sim_error *err);

/* ---- for the files of sim/host ---- */
/* A program's state or the configuration has changed. */
void sim_replication_changed(struct sim_host *host);
/* When sim_host_replicate must be called next, or INT64_MAX. */
int64_t sim_replication_next(const struct sim_host *host);
/* Whether processes can write forwards to replicas, which only sim_host_replicate notices. */
bool sim_replication_has_replicas(const struct sim_host *host);
/* Applies the bits of db_break to the harness's connections. */
void sim_replication_damage(const struct sim_host *host, unsigned how);
struct sim_replication *sim_replication_new(void);
/* Saves the forwards that only replicas have. */
void sim_replication_free(struct sim_host *host);

#endif
