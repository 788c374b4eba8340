/*
 * moment.h - films of the main findings and failures, for the map on the audit's page.
 *
 * The cluster that the audit measures has simplified sites, no gateways and shared application programs,
 * so it cannot be drawn. The films come from a second cluster, which repeats only these failures.
 */
#ifndef SIM_AUDIT_MOMENT_H
#define SIM_AUDIT_MOMENT_H

#include "sim/tools/audit/audit.h"

#define AUDIT_MOMENTS_MAX     6
#define AUDIT_MAP_DEVICES_MAX 1000 /* includes gateways and trunks */
#define AUDIT_MAP_APPS_MAX    32

/*
 * Returns { "scenes": { "moments", "rows" }, "films" } for the first decisions and the first rows of the
 * survival table, after the healthy cluster; or { "omitted": reason }. A row has only "shown" and "film".
 * A film is the text of sim_film_json(), with a "ready" mark before its failure.
 * A moment has the decision's "title", the "summary" of its first finding, a sentence about what is
 * "shown", the "names" to highlight, and the index of its "film", which is absent if there is none.
 */
json_t *audit_moments(struct audit *a, const json_t *result);

#endif
