/* trunk_state.h - the live state of trunks and route lists, for `status`, `why` and the console.
 *
 * docs/reference/trunks.md describes the JSON. The programs must have been asked with SIM_DOOR_ABOUT.
 */
#ifndef SIM_VERB_TRUNK_STATE_H
#define SIM_VERB_TRUNK_STATE_H

#include <jansson.h>

#include "sim/state/state.h"
#include "sim/topology/trunk_place.h"

static inline bool sim_has_trunks(const struct sim_topology *t)
{
	return t->sip_trunks_n || t->gateways_n || t->route_lists_n;
}

/* The caller owns the results. */
json_t *sim_trunk_state(const struct cluster_state *view, const struct db_trunk *trunk);
json_t *sim_gateway_state(const struct cluster_state *view, const struct db_gateway *gateway);
/* Of the trunk or gateway with that name; NULL if there is none. */
json_t *sim_member_state(const struct cluster_state *view, const char *name);
json_t *sim_route_list_state(const struct cluster_state *view, const struct db_route_list *list);
/* What follows the service of that trunk or gateway in a text; may be "". */
const char *sim_service_remark(const json_t *member);

/* Prints the tables of `rehome status`, each after an empty line. */
void sim_trunks_print(const struct cluster_state *view, FILE *out);

#endif
