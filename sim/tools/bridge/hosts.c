#include "sim/tools/bridge/hosts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sdl/real.h"
#include "sim/base/blank.h"
#include "sim/topology/nearest.h"
#include "sim/topology/topology.h"

/* Copies n bytes without surrounding blanks. False if they do not fit. */
static bool copy_trimmed(char *to, size_t size, const char *from, size_t n)
{
	if (n >= size)
		return false;
	memcpy(to, from, n);
	to[n] = '\0';
	sim_blank_trim(to);
	return true;
}

static bool copy_host(char to[BRIDGE_HOST_SIZE], const char *from, size_t n)
{
	return copy_trimmed(to, BRIDGE_HOST_SIZE, from, n) && *to && !strpbrk(to, "= \t");
}

int bridge_unalias(const char *aliases, const char *host, char target[BRIDGE_HOST_SIZE],
		   struct sim_error *err)
{
	bool found = false;

	if (!copy_trimmed(target, BRIDGE_HOST_SIZE, host, strlen(host)))
		return sim_fail(err, SIM_USAGE, "a host name has at most %d bytes",
				BRIDGE_HOST_SIZE - 1);
	while (aliases && *aliases) {
		const char *entry = aliases;
		size_t n = strcspn(entry, ",\n"), left = strcspn(entry, "=,\n");
		char alias[BRIDGE_HOST_SIZE], node[BRIDGE_HOST_SIZE];

		aliases += n + (entry[n] != '\0');
		if (sim_blank_end(entry, n) == 0)
			continue;
		if (left == n || !copy_host(alias, entry, left) ||
		    !copy_host(node, entry + left + 1, n - left - 1))
			return sim_fail(err, SIM_USAGE,
					"%s: '%.*s' is not of the form HOST=NODE; for example: "
					"cucm1.example.com=ccm1,10.1.1.5=ccm2",
					BRIDGE_ALIASES_VARIABLE, n < 80 ? (int)n : 80, entry);
		if (!found && strcasecmp(alias, target) == 0) {
			snprintf(target, BRIDGE_HOST_SIZE, "%s", node);
			found = true;
		}
	}
	return 0;
}

static bool read_address(const char *host, int *cluster, int *node)
{
	char c[4], n[3], rest;

	if (sscanf(host, "127.%3[0-9].0.%2[0-9]%c", c, n, &rest) != 2)
		return false;
	*cluster = (int)strtol(c, NULL, 10);
	*node = (int)strtol(n, NULL, 10);
	return *node >= 1 && *node <= SIM_TOPOLOGY_NODES;
}

static int node_named(const struct sim_topology *topology, const char *name)
{
	int node = sim_topology_node(topology, name);

	for (size_t i = 0; !node && *name && i < topology->nodes_n; i++)
		if (strcasecmp(topology->nodes[i].name, name) == 0)
			node = (int)i + 1;
	return node;
}

int bridge_host_node(const struct sim_topology *topology, const char *host, struct sim_error *err)
{
	char target[BRIDGE_HOST_SIZE];
	struct sim_nearest near;
	const char *choices;
	int cluster, node;

	if (bridge_unalias(getenv(BRIDGE_ALIASES_VARIABLE), host, target, err) < 0)
		return -1;
	node = topology ? node_named(topology, target) : 0;
	if (node || read_address(target, &cluster, &node))
		return node;
	choices = topology ? sim_nearest_node(&near, topology, target) : "";
	if (strcmp(target, host) != 0)
		return sim_fail(err, SIM_USAGE, "'%s' is an alias of '%s', which is not a node%s",
				host, target, choices);
	return sim_fail(err, SIM_USAGE, "'%s' is not a Rehome node; to alias it, set %s=%s=NODE%s",
			host, BRIDGE_ALIASES_VARIABLE, host, choices);
}

int bridge_find_cluster(char dir[SIM_RUN_DIR_SIZE], const char *name, const char *host,
			struct sim_error *err)
{
	const char *run = getenv(SDL_JOIN_RUN), *chosen = getenv(SIM_CLUSTER_VARIABLE);
	char target[BRIDGE_HOST_SIZE];
	int cluster, node;

	if (bridge_unalias(getenv(BRIDGE_ALIASES_VARIABLE), host ? host : "", target, err) < 0)
		return -1;
	if (name)
		return sim_run_dir_find(dir, name, err);
	if (run && *run && snprintf(dir, SIM_RUN_DIR_SIZE, "%s", run) < SIM_RUN_DIR_SIZE)
		return 0;
	if (chosen && *chosen)
		return sim_run_dir_find(dir, chosen, err);
	if (read_address(target, &cluster, &node) && cluster > 0)
		return sim_run_dir_find_number(dir, cluster, err);
	return sim_run_dir_find(dir, SIM_CLUSTER_DEFAULT, err);
}
