/*
 * service.h - the test calls of an audit: who calls what, and what the configuration leaves unknown.
 *
 *	dial_plan.c	patterns, search spaces, and what an import could not represent
 *	dial.c		the callers, and the numbers that all of them dial
 *	service.c	calls that exercise patterns, voice mail pilots and forwards
 *	caller.c	makes the calls; see simulation.h
 *	result_call.c	describes their results
 *	unchecked.c	lists what they leave open
 *
 * Route points and hunt pilots are in audit.numbers.
 */
#ifndef SIM_AUDIT_SERVICE_H
#define SIM_AUDIT_SERVICE_H

#include "sim/base/data.h"
#include "sim/tools/audit/audit.h"

#define AUDIT_DIALS_MAX 64 /* half of them from --dial */

/* A route pattern or translation pattern. Strings are "" if not set. */
struct audit_pattern {
	const char *pattern, *partition, *description;
	const char *target; /* a trunk, gateway or route list */
	const char *css;    /* of a translation */
	bool translation, blocked;
	bool emergency, needs_code; /* it is marked as an emergency number; it asks for a code */
	bool originator;	    /* its result is looked up in the caller's search spaces */
	const char *unchecked;	    /* why the audit cannot follow it, or NULL */
};

/* The phones that have a line with one combination of pool and search spaces. */
struct audit_caller {
	const char *pool, *site;
	const char *css[2]; /* of the line and of the device; "" = none */
	size_t *devices;
	size_t devices_n;
};

struct audit_dial {
	const char *number;
	bool emergency;
	bool required; /* given with --dial; otherwise one working emergency number is enough */
};

enum audit_service_kind { AUDIT_ROUTE, AUDIT_TRANSLATION, AUDIT_VOICE_MAIL, AUDIT_FORWARD };

struct audit_service {
	enum audit_service_kind kind;
	const char *dial;
	const struct audit_pattern *pattern; /* that is exercised, or NULL */
	const struct audit_caller *caller;   /* NULL: the call starts at the main site */
	const char *css[2], *pool;
	const char *forward; /* the column, such as "cfurdestination" */
	const char *devices; /* that have the forward, separated by commas */
	bool local; /* its route has a local route group, so only callers of that pool are alike */
	bool bare;  /* the forward has no search space, and is called as in CUCM: without any */
	bool skipped; /* no number was found that exercises it */
};

struct audit_plan {
	struct audit_pattern *patterns;
	size_t patterns_n;
	json_t *index;	     /* of patterns, search spaces and unchecked objects */
	const char *partial; /* why a number may be missing from the dial plan, or NULL */
	bool has_macro;	     /* a pattern has @ */
	struct audit_caller *callers;
	size_t callers_n;
	struct audit_dial dials[AUDIT_DIALS_MAX];
	size_t dials_n;
	struct audit_service *services; /* forwards come last, and are only called when healthy */
	size_t services_n, forwards_n;
};

/* ---- dial_plan.c --------------------------------------------------------------------- */

void audit_read_plan(struct audit *a);
const struct audit_pattern *audit_pattern(const struct audit *a, const char *pattern,
					  const char *partition);
/* Why the import could not represent the object in full, or NULL. The kinds are those of
 * rehomeunchecked and rehomeplaceholder. */
const char *audit_unchecked(const struct audit *a, const char *kind, const char *name);
/* Whether the number forwards such calls to voice mail. */
bool audit_has_voice_mail(const struct audit *a, const char *number, const char *partition,
			  bool external);
bool audit_reaches(const struct audit *a, const char *const css[2], const char *partition);
/* A number that the pattern matches, with that digit for its wildcards. */
const char *audit_instance(struct audit *a, const char *pattern, unsigned digit);
/* The index of the partition in audit.partitions, which each get a search space of their own. */
size_t audit_partition(struct audit *a, const char *partition);
const char *audit_partition_css(struct audit *a, size_t partition);
/* "911/Emergency", as `rehome admin` names it. */
const char *audit_key(struct audit *a, const char *pattern, const char *partition);

/* ---- dial.c -------------------------------------------------------------------------- */

/* Applies one --dial option. */
int audit_add_dial(struct audit *a, const char *option, struct sim_error *err);
/* Call this after the options. It also adds the emergency numbers. */
void audit_list_callers(struct audit *a);

/* In order of severity. */
enum audit_reach {
	AUDIT_NOT_DIALABLE, /* an emergency number that the caller does not need */
	AUDIT_WORKS,
	AUDIT_UNKNOWN,
	AUDIT_IN_SRST,
	AUDIT_NO_SERVICE,
	AUDIT_FAILS,
};

static inline struct audit_call *audit_dial_call(const struct audit *a, const struct audit_state *s,
						 const struct audit_caller *c, size_t dial)
{
	return &s->dialed[(size_t)(c - a->plan->callers) * a->plan->dials_n + dial];
}

/* Whether that phone of the caller can call the number. */
enum audit_reach audit_reach(const struct audit *a, const struct audit_state *s,
			     const struct audit_caller *c, size_t device, size_t dial);

/* ---- service.c ----------------------------------------------------------------------- */

void audit_list_services(struct audit *a);
/* How many of the services the state has results for. */
static inline size_t audit_services_in(const struct audit *a, const struct audit_state *s)
{
	return a->plan->services_n - (s == audit_healthy(a) ? 0 : a->plan->forwards_n);
}
/* Given the result of a call on the healthy cluster, selects a better number for the service, and
 * returns true if there is one. attempt counts from 0. */
bool audit_service_retry(struct audit *a, struct audit_service *s, const struct audit_call *call,
			 unsigned attempt);
bool audit_has_local_group(struct audit *a, const char *route_list);
/* Whether the dial plan itself loses the call, whatever is in service. */
bool audit_is_dead_end(const struct audit_call *call);
/* Whether the failure makes that service fail. For the healthy cluster: whether it never works. */
bool audit_service_lost(const struct audit *a, const struct audit_failure *f, size_t i);

/* ---- result_call.c ------------------------------------------------------------------- */

/* Adds the results of the calls to a state, and what describes them to the whole result. */
void audit_describe_calls(struct audit *a, const struct audit_failure *f, json_t *state);
void audit_describe_plan(struct audit *a, json_t *result);

/* ---- unchecked.c --------------------------------------------------------------------- */

void audit_list_unchecked(struct audit *a);

#endif
