/*
 * sites.h - where the pools, nodes and applications of an audit are.
 *
 * The sites are those of the topology or database (sim/topology/site.h). --site can place nodes and add
 * sites. audit.sites[0] is the main site.
 */
#ifndef SIM_AUDIT_SITES_H
#define SIM_AUDIT_SITES_H

#include "common/db/db_site.h"
#include "sim/tools/audit/audit.h"

#define AUDIT_HUB "Hub_None" /* the location of everything that has no other */

struct audit_site {
	const char *name;
	const char *from;	 /* "topology", "location", "srst" or "option" */
	const char *alias;	 /* of the main site: the location that it stands for, or NULL */
	uint32_t nodes, assumed; /* as bits; the assumed nodes are a subset */
	uint32_t
		named; /* those that are assumed because their name or description has that of the site */
	size_t devices_n; /* includes trunks and gateways */
	struct audit_indexes phones, callers, ways;
	size_t rank; /* among the sites with callers, in the order of their first ones */
	struct audit_indexes gateways; /* of its pools, whatever their own location */
	bool srst;		       /* one of its pools has it */
	struct audit_failure *wan;     /* NULL if it has no WAN link */
};

/* One for each pool, including those without devices. */
struct audit_place {
	const char *pool;
	struct audit_site *site;
	const char *srst; /* the name of its SRST reference, or NULL */
	int monitor_s;	  /* its Connection Monitor Duration; -1 = the enterprise parameter */
	size_t elsewhere; /* devices whose own location is another site */
};

/* Whether it has a WAN link, but no nodes or applications. site may be NULL. */
static inline bool audit_is_branch(const struct audit_site *site)
{
	return site && site->wan && site->wan->branch;
}

/* Fills in audit.sites and audit.places, and the place of each pool. */
void audit_read_sites(struct audit *a);
/* Records one --site option. It is an error to put a node at two proposed sites. */
int audit_place_nodes(struct audit *a, const char *site, uint32_t nodes, struct sim_error *err);
/* Places the remaining nodes and the applications. Call it after all options. */
void audit_complete_sites(struct audit *a);

/* The main site for NULL or an unknown pool. */
struct audit_site *audit_pool_site(const struct audit *a, const char *pool);
/* Whether the main site stands for a location only because that is the largest without SRST. */
bool audit_main_is_guessed(const struct audit *a);
/* Whether the topology or database has that site, with the same nodes. */
bool audit_site_is_stored(const struct audit *a, const struct audit_site *site);
/* Its number in the topology; 0 for the main site, and for one that only --site defines. */
unsigned audit_site_number(const struct audit *a, const struct audit_site *site);
struct audit_site *audit_node_site(const struct audit *a, unsigned node);
/* Where a phone is, or the application that opens another device. */
const struct audit_site *audit_device_site(const struct audit_device *d);
/* "ccm1, ccm2" */
const char *audit_node_names(struct audit *a, uint32_t nodes);
/* "ccm1 is at site main and ccm3 is at site West", for those of the nodes that --site or the topology
 * does not place; NULL if there are none. */
const char *audit_assumed_places(struct audit *a, uint32_t nodes);
/* The nodes that something at this site cannot reach during the failure, as bits. */
uint32_t audit_cut_off(const struct audit_failure *f, const struct audit_site *site);

#endif
