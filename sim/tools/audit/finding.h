/*
 * finding.h - weaknesses that the results of an audit show, each with a fix and a scenario.
 *
 * A finding is made for the mildest failure that shows it: none, a single one, a site, or a pair.
 * Its scenario states what should happen, so it fails until the configuration is fixed.
 */
#ifndef SIM_AUDIT_FINDING_H
#define SIM_AUDIT_FINDING_H

#include "common/base/param.h"
#include "sim/tools/audit/audit.h"

enum audit_severity { AUDIT_CRITICAL, AUDIT_WARNING, AUDIT_NOTE };

struct audit_finding {
	enum audit_severity severity;
	size_t order; /* of creation */
	const char *kind, *subject;
	const char *summary, *advice;
	bool emergency;			       /* emergency calls fail */
	json_t *devices, *failures, *commands; /* arrays of strings */
	json_t *cucm, *about;		       /* the same; see menu.c and audit_finding_about */
	char *scenario;			       /* NULL: no scenario can show it */
	size_t scenario_size;
	const char *path; /* of the scenario, once it is written */
};

/* ---- findings.c ---------------------------------------------------------------------- */

/* Critical for the healthy cluster and single failures. The result is valid until the next call. */
struct audit_finding *audit_finding_add(struct audit *a, enum audit_scope scope, const char *kind,
					const char *subject);
void audit_findings_free(struct audit *a);
void audit_finding_failure(struct audit_finding *finding, const struct audit_failure *f);
/* --baseline identifies a finding by its kind and subject. Where the subject is ambiguous or can change
 * (it lists several objects, or has a count), call this with a stable name for each object instead. */
void audit_finding_about(struct audit_finding *finding, const char *name);
/* Adds a `rehome admin` command and its place in CUCM Administration. The words end with NULL. */
void audit_fix(struct audit *a, struct audit_finding *finding, const char *const *words);
#define AUDIT_FIX(a, finding, ...) audit_fix(a, finding, (const char *const[]){ __VA_ARGS__, NULL })
/* Adds the command that sets a limit of the node to needed[node]. Findings that raise the same limit
 * must pass the same array, so that their commands can run in any order. */
void audit_fix_limit(struct audit *a, struct audit_finding *finding, enum param_id limit,
		     unsigned node, const int64_t needed[AUDIT_NODES]);
/* Adds the commands that make the service run on a node other than those in `avoid`, and returns that
 * node's name; NULL if the cluster is full. */
const char *audit_fix_service(struct audit *a, struct audit_finding *finding, const char *service,
			      uint32_t avoid);
/* One word of a shell command. */
const char *audit_quoted(struct audit *a, const char *word);
/* "1 device", "2 devices". */
const char *audit_count(struct audit *a, size_t n, const char *noun);
/* "when ccm1 fails", or "even without a failure". */
const char *audit_when(struct audit *a, const struct audit_failure *f);

/* ---- menu.c -------------------------------------------------------------------------- */

/* Names the place in CUCM Administration for a fix without a command. kind is a type of `rehome admin`,
 * or "application" for a setting outside CUCM. field is one of its columns, or a label that starts with
 * a capital letter. object and field may be NULL. */
void audit_fix_menu(struct audit *a, struct audit_finding *finding, const char *kind,
		    const char *object, const char *field);
void audit_menu_of_command(struct audit *a, struct audit_finding *finding,
			   const char *const *words);

/* ---- finding_*.c --------------------------------------------------------------------- */

void audit_find_in_groups(struct audit *a);
void audit_find_in_sites(struct audit *a);
void audit_find_in_maintenance(struct audit *a);
void audit_find_in_applications(struct audit *a);
void audit_find_in_route_points(struct audit *a);
void audit_find_in_trunks(struct audit *a);
/* These two build on the findings above, in this order. */
void audit_find_in_dialed(struct audit *a);
void audit_find_in_services(struct audit *a);
/* Sets the fix for a call from that pool that has no way out; `healthy` is the same call before. */
void audit_fix_route(struct audit *a, struct audit_finding *finding, const struct audit_failure *f,
		     const struct audit_call *call, const struct audit_call *healthy,
		     const char *pool);

/* ---- finding_site.c: these change the summary, and need finding->devices -------------- */

/* Says how many of the devices are in SRST after the failure. */
void audit_mention_srst(struct audit *a, struct audit_finding *finding,
			const struct audit_failure *f);
/* Makes the summary conditional if the site of one of these nodes is only assumed. */
void audit_mention_places(struct audit *a, struct audit_finding *finding, uint32_t nodes);
/* The same for the findings from index `first` on, if the first of their failures is a WAN failure. */
void audit_mention_wan_places(struct audit *a, size_t first);
/* Rewords all findings so far whose devices are in a placeholder pool or group. */
void audit_mention_placeholders(struct audit *a);

/* ---- result_outage.c: each adds members to the JSON object ---------------------------- */

void audit_describe_outage(struct audit *a, const struct audit_failure *f, json_t *state);
void audit_describe_sites(struct audit *a, json_t *result);

/* ---- scenario.c: each sets finding->scenario; the summary must be set ---------------- */

/* Opens the scenario, and writes it up to the options of cluster(). The caller closes it. */
FILE *audit_scenario_begin(struct audit *a, struct audit_finding *finding);
/* The device must be in service after the failure. */
void audit_scenario_device(struct audit *a, struct audit_finding *finding,
			   const struct audit_failure *f, const struct audit_device *d);
/* No CallManager may refuse a device. */
void audit_scenario_capacity(struct audit *a, struct audit_finding *finding,
			     const struct audit_failure *f);
/* The applications must be in service after the failure; or, with an alarm, must not cause it. */
void audit_scenario_applications(struct audit *a, struct audit_finding *finding,
				 const struct audit_failure *f, const struct audit_app *const *apps,
				 size_t n, const char *alarm);
/* A call to the number must ring after the failure. NULL: the route point's application fails. */
void audit_scenario_call(struct audit *a, struct audit_finding *finding,
			 const struct audit_failure *f, const struct audit_number *n);
/* A call to the number, whose key is given, must ring without its internal forward. */
void audit_scenario_external_call(struct audit *a, struct audit_finding *finding,
				  const struct audit_number *n, const char *key);

#endif
