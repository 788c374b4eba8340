/* directory.h - the servers that check the passwords of end users (DIR).
 *
 * They are not programs. The harness works out which of them each node reaches, and the node's
 * database connections report it (db_cluster.directory_skipped). */
#ifndef SIM_HOST_FAULT_DIRECTORY_H
#define SIM_HOST_FAULT_DIRECTORY_H

#include "common/db/db_cluster.h"
#include "common/db/db_record.h"
#include "sim/host/host.h"

/* Fails or restores a server, or all if name is NULL. It is an input error if nothing would change. */
int sim_directory_set(struct sim_host *host, const char *name, bool failed, struct sim_error *err);
bool sim_directory_failed(const struct sim_host *host, const struct db_directory_server *server);
unsigned sim_directory_site(const struct sim_topology *t, const struct db_directory_server *server);
/* The first server that works and that the node reaches, or NULL. */
const struct db_directory_server *sim_directory_used(const struct sim_host *host, uint8_t node);
/* Whether the cluster has servers, and the node can use none. */
bool sim_directory_lost(const struct sim_host *host, uint8_t node);
/* The node's db_cluster.directory_skipped. */
unsigned sim_directory_skipped(const struct sim_host *host, uint8_t node);
/* Whether CTI logins of end users fail at the node: it is lost, or the wait for the servers that it
 * skips uses up the Directory Login Timer. */
bool sim_directory_times_out(const struct sim_host *host, uint8_t node);

/* ---- for sim/host ---- */

struct sim_directory {
	char failed[DB_DIRECTORY_SERVERS][64]; /* names, or "" */
	uint8_t skipped[SDL_NODES_MAX + 1];
};

/* Also removes the marks that an earlier run has left in the run directory. */
void sim_directory_init(struct sim_host *host);
/* The servers, the sites or the WAN links have changed. */
void sim_directory_update(struct sim_host *host);

#endif
