/*
 * gateway.h - what gateways do in a failure (GWY-01 to GWY-07).
 *
 * The audit's cluster has no gateways, because it fails thousands of branches without waiting for their
 * timers. These functions derive the results, and e2e/test_audit_gateways compares them with simulated
 * gateways. A gateway has the same index in audit.ways as in the topology.
 */
#ifndef SIM_AUDIT_GATEWAY_H
#define SIM_AUDIT_GATEWAY_H

#include "sim/tools/audit/simulate/service.h"

/* The first member of its group that the gateway can reach after the failure, or 0. */
unsigned audit_gateway_node(const struct audit *a, const struct audit_failure *f, size_t gateway);
/* The seconds that each call from the node waits for the gateway while that is dead; can be 0. */
int audit_gateway_wait_s(const struct audit *a, size_t gateway, unsigned node);
/* The member `gateways` of the result, and `gateway_moves` of a state. */
json_t *audit_gateways_json(struct audit *a);
json_t *audit_gateway_moves_json(const struct audit *a, const struct audit_failure *f);

/* ---- srst_call.c --------------------------------------------------------------------- */

struct audit_srst_call {
	enum audit_reach reach;	     /* AUDIT_WORKS, AUDIT_FAILS, or AUDIT_IN_SRST if not known */
	const struct audit_way *way; /* that has the closest pattern, or NULL */
	const struct audit_device *phone; /* that has the number, or NULL */
	const char *truncated; /* what that pattern leaves of the number, if too little; or NULL */
	const char *text;      /* as from audit_call_text */
};

/* Whether the dial plan of the site's router is known; and why not. */
bool audit_srst_is_known(const struct audit *a, const struct audit_site *site);
const char *audit_srst_doubt(const struct audit *a, const struct audit_site *site);
/* A phone of the site that is in SRST after the failure and has that number, or NULL. */
const struct audit_device *audit_srst_phone(const struct audit *a, const struct audit_failure *f,
					    const struct audit_site *site, const char *number);
/* The gateway whose SRST pattern is the closest match, or NULL. */
const struct audit_way *audit_srst_way(struct audit *a, const struct audit_failure *f,
				       const struct audit_site *site, const char *number);
/* Whether the router has two closest matches that treat the number differently. */
bool audit_srst_is_tied(struct audit *a, const struct audit_failure *f,
			const struct audit_site *site, const char *number);
/* The start of the number that an SRST pattern takes when it is dialed digit by digit, or NULL. */
const char *audit_srst_captured(struct audit *a, const struct audit_failure *f,
				const struct audit_site *site, const char *number);
/* Whether a dial pattern matches all of the number. */
bool audit_matches(const char *pattern, const char *number);
/* The result for those phones of the caller that are in SRST after the failure, and that dial
 * digit by digit or not. */
struct audit_srst_call audit_srst_call(struct audit *a, const struct audit_failure *f,
				       const struct audit_caller *c, size_t dial, bool keys);
/* The same for any number. `healthy` is the caller's call to it on the healthy cluster. */
struct audit_srst_call audit_srst_dial(struct audit *a, const struct audit_failure *f,
				       const struct audit_caller *c, const struct audit_dial *d,
				       const struct audit_call *healthy, bool keys);

#endif
