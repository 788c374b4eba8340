/* replication_private.h - what replication.c and replica_forward.c share. */
#ifndef SIM_HOST_REPLICATION_PRIVATE_H
#define SIM_HOST_REPLICATION_PRIVATE_H

#include "common/db/db_replica.h"
#include "sim/host/host_private.h"
#include "sim/host/fault/replication.h"

#define SHARED	     0 /* the index of the shared database; replicas have their node's number */
#define STORES	     (DB_NODES_MAX + 1)
#define REFUSAL_SIZE (2 * SIM_NAME_SIZE + 80)

struct store {
	enum sim_fault_kind stopped_by; /* see server.h */
	struct db *db;			/* NULL: the node uses the shared database */
	char path[256];			/* "" in memory */
	int64_t base;			/* see db_replica_base */
	int64_t cursor;			/* the last change that was searched for forwards */
	int64_t written;		/* db_rows_written at that time */
	bool broken;
	char refusal[REFUSAL_SIZE]; /* why the node cannot change the configuration, or "" */
	struct sim_replica replica;
};

struct sim_replication {
	struct store stores[STORES];
	unsigned replicas;
	struct forward *forwards;
	uint64_t writes, copies; /* so far */
	uint64_t fault_seq;	 /* of the last fault that was taken into account */
	int64_t due_ns;		 /* the next catch-up */
	bool changed;
	bool undelivered; /* a database may lack a forward that it can receive */
};

/* ---- replica_forward.c ---- */

/* Whether a database has been written since it was last collected. */
bool sim_forwards_pending(const struct sim_host *host);
/* Notes the forwards that have been written to a database. Returns 0 or a negative db_code. */
int sim_forwards_collect(struct sim_host *host, uint8_t store);
/* Copies the later writes of one database to another. Returns whether there were any, or -1. */
int sim_forwards_deliver(struct sim_host *host, uint8_t to, uint8_t from);
/* Stale nodes that reach each other exchange their forwards. Returns whether any were written. */
bool sim_forwards_exchange(struct sim_host *host);
/* A new replica has the forwards of the shared database. */
void sim_forwards_inherit(struct sim_replication *r, uint8_t node);
void sim_forwards_clear(struct sim_replication *r);

#endif
