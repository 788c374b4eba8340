/* site.h - the sites of a cluster, and SRST for their pools.
 *
 * A site is a set of nodes, device pools and applications behind one WAN link. A topology declares
 * sites, and a database stores them as locations. They are numbered from 1, at first in the order of
 * their names. Everything else is at the main site, number 0. A site in which a pool has SRST also has
 * a router: the program ID:srst or, if there are too many, the one that they share. */
#ifndef SIM_TOPOLOGY_SITE_H
#define SIM_TOPOLOGY_SITE_H

#include <stdint.h>

#include "sim/topology/topology.h"

#define SIM_SITES_MAX		   16000
#define SIM_CONNECTION_MONITOR_MAX 2592000 /* seconds, as for the parameter */
#define SIM_MAIN_SITE		   "main"
#define SIM_SHARED_ROUTER_SITE	   "shared"
#define SIM_ROUTER_SUFFIX	   ":srst"

struct sim_site_pool {
	const char *name;
	const char *srst;	  /* the name of its SRST reference, or NULL */
	int connection_monitor_s; /* -1: the enterprise parameter */
};

enum sim_site_origin { SIM_SITE_LOCATION, SIM_SITE_SRST };

struct sim_site {
	const char *name; /* "" if it has been removed from a running cluster */
	const char *id;	  /* for logs and programs: the name, changed to be valid for a node */
	enum sim_site_origin origin;
	const char **nodes;
	size_t nodes_n;
	struct sim_site_pool *pools;
	size_t pools_n;
	const char **apps; /* they need not exist yet */
	size_t apps_n;
	/* 0 and NULL without SRST. */
	uint8_t router; /* its node number */
	const char *router_name;
};

/* Checks a declared site and adds a copy of it, without a router. After an error the topology is
 * unchanged, and err->culprit is the offending name. */
int sim_topology_add_site(struct sim_topology *t, const struct sim_site *site,
			  struct sim_error *err);
/* Replaces the sites with those of a text such as "return { sites = { ... } }". An error message has
 * no file or line. */
int sim_topology_parse_sites(struct sim_topology *t, const char *text, struct sim_error *err);

/* Makes the sites undeclared, as after an import: nodes that no site lists are placed by their names. */
void sim_sites_assume(struct sim_topology *t);

/* Sets the site of each pool, after a change to t->sites or t->pools. */
void sim_sites_link(struct sim_topology *t);

/* Whether there is a site other than the main one. */
bool sim_has_sites(const struct sim_topology *t);
/* The number of a site, by its name or id, preferably in the same case; -1 with an input error that lists the sites. */
int sim_site_number(const struct sim_topology *t, const char *name, struct sim_error *err);
const char *sim_site_name(const struct sim_topology *t, unsigned site);
/* The id of a site other than the main one, or its name if the id has become the name of another. */
const char *sim_site_argument(const struct sim_topology *t, unsigned site);
unsigned sim_site_of_node(const struct sim_topology *t, const char *node);
/* The site of an application that asks for the site `wanted`, which may be NULL. -1 with an input error
 * if that does not exist, or if another site lists the application. */
int sim_site_for_app(const struct sim_topology *t, const char *app, const char *wanted,
		     struct sim_error *err);
/* Also gives the pool's entry, or NULL at the main site, unless `entry` is NULL. */
unsigned sim_site_of_pool(const struct sim_topology *t, const char *pool,
			  const struct sim_site_pool **entry);
/* The first site whose router has that node number, or 0. */
unsigned sim_site_of_router(const struct sim_topology *t, unsigned node);
/* The name of a node, or "SITE:srst" for a router; NULL if the number is neither. */
const char *sim_server_name(const struct sim_topology *t, unsigned node);
/* The reverse; 0 if the name is neither. */
unsigned sim_server_number(const struct sim_topology *t, const char *name);

#endif
