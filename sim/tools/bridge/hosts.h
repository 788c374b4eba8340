/*
 * hosts.h - maps the host names that an application uses to a running cluster and its nodes.
 *
 * A host is an address 127.C.0.N, a node name, or an alias of either. Case is ignored. Names are
 * never resolved through DNS, so an application cannot reach a real cluster by mistake.
 */
#ifndef SIM_TOOLS_BRIDGE_HOSTS_H
#define SIM_TOOLS_BRIDGE_HOSTS_H

#include "sim/host/run_dir.h"

/* Environment variables: the aliases, and the name of the cluster. */
#define BRIDGE_ALIASES_VARIABLE "REHOME_HOSTS"

#define BRIDGE_HOST_SIZE 256

/* Copies the target of the first alias for host, or host itself if there is none. aliases is NULL or
 * "ALIAS=TARGET,ALIAS=TARGET". Returns -1 if any entry is malformed. */
int bridge_unalias(const char *aliases, const char *host, char target[BRIDGE_HOST_SIZE],
		   struct sim_error *err);
/* The number of the node that host refers to, or -1. topology may be NULL. */
int bridge_host_node(const struct sim_topology *topology, const char *host, struct sim_error *err);
/* Finds the run directory of the first that applies: the named cluster, the run that started the
 * application, the cluster named in the environment, the cluster of host, the default cluster.
 * name and host may be NULL. */
int bridge_find_cluster(char dir[SIM_RUN_DIR_SIZE], const char *name, const char *host,
			struct sim_error *err);

#endif
