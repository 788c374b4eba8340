/*
 * service.h - the test calls of an audit: who calls what, and what the configuration leaves unknown.
 *
 *	dial_plan.c	patterns, search spaces, and what an import could not represent
 *	dial.c		the callers, and the numbers that all of them dial
 *	service.c	calls that exercise patterns, voice mail pilots and forwards
 *	emergency.c	the emergency numbers, and which of them a caller needs
 *	caller.c	makes the calls; see simulation.h
 *	calls.c		finds their results
 *	result_call.c	describes their results
 *
 * Route points and hunt pilots are in audit.numbers.
 */
#ifndef SIM_AUDIT_SERVICE_H
#define SIM_AUDIT_SERVICE_H

#include "sim/base/data.h"
#include "sim/tools/audit/audit.h"
#include "sim/topology/abilities.h"

#define AUDIT_DIGITS_MIN 3  /* of an emergency number */
#define AUDIT_DIALS_MAX	 64 /* half of them from --dial */

/* A route pattern or translation pattern. Strings are "" if not set. */
struct audit_pattern {
	const char *pattern, *partition, *description;
	const char *target;		     /* a trunk, gateway or route list */
	const char *css;		     /* of a translation */
	const char *discard, *mask, *prefix; /* these change the called number */
	bool translation, blocked;
	bool emergency, needs_code; /* it is marked as an emergency number; it asks for a code */
	bool originator;	    /* its result is looked up in the caller's search spaces */
	const char *unchecked;	    /* why the audit cannot follow it, or NULL */
};

/* The phones that have a line with one combination of pool and search spaces, and that have the same
 * need for media resources. With `profile`, they have that line only after a login. */
struct audit_caller {
	const char *pool;
	const struct audit_site *site;
	const char *css[2]; /* of the line and of the device; "" = none */
	size_t *devices;
	size_t devices_n;
	struct audit_indexes phones; /* those of the devices whose first line that is */
	const char *profile;	     /* the first device profile that has such a line, or NULL */
};

struct audit_dial {
	const char *number;
	enum sim_certainty standing;
	bool emergency;
	bool implied;  /* the dial plan has it only after an access code */
	bool required; /* given with --dial; otherwise one working emergency number is enough */
};

enum audit_service_kind {
	AUDIT_ROUTE,
	AUDIT_TRANSLATION,
	AUDIT_VOICE_MAIL,
	AUDIT_FORWARD,
	AUDIT_REMOTE_PHONE /* with Forward Unregistered, called from the main site */
};

struct audit_service {
	enum audit_service_kind kind;
	const char *dial;
	const struct audit_pattern *pattern; /* that is exercised, or NULL */
	const struct audit_caller *caller;   /* NULL: the call starts at the main site */
	const struct audit_site *site;	     /* of a remote phone */
	const char *css[2], *pool;
	const char *forward; /* the column, such as "cfurdestination" */
	const char *devices; /* and hunt pilots that have the forward, for display */
	const json_t *names; /* of those devices; null stands for the pilots */
	const char *pilot;   /* the lowest of them, or "" */
	bool local; /* its route has a local route group, so only callers of that pool are alike */
	bool bare;  /* the forward has no search space, although its line has one */
	const char *skipped; /* why no call exercises it, or NULL */
};

struct audit_plan {
	struct audit_pattern *patterns;
	size_t patterns_n;
	json_t *index;			  /* of patterns, search spaces and unchecked objects */
	bool lacks_patterns, lacks_lines; /* the import left out invalid rows with these */
	bool profiles_sampled; /* not every device profile is tried on every kind of phone */
	bool has_macro;	       /* a pattern has @ */
	struct audit_caller *callers;
	size_t callers_n;
	struct audit_dial dials[AUDIT_DIALS_MAX];
	size_t dials_n;
	struct audit_ability *abilities; /* see ability.h */
	size_t abilities_n;
	json_t *table;	     /* the member `survival` of the result, begun with the abilities */
	const char *dropped; /* an emergency number that did not fit, or NULL */
	struct audit_finding **losses;	/* by caller and dial: a finding about that call, or NULL */
	uint8_t *worst;			/* by device: scratch space of result_call.c */
	uint8_t *needs;			/* by caller and dial: enum audit_need */
	struct audit_service *services; /* forwards come last, and are only called when healthy */
	size_t services_n, forwards_n;
	struct audit_indexes translations; /* in services */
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
/* The names of its partitions in order, as a JSON array or NULL. */
const json_t *audit_partitions_of(const struct audit *a, const char *css);
/* Why a number that this search space does not reach may exist all the same, or NULL. */
const char *audit_gap(const struct audit *a, const char *css);
#define AUDIT_GAP "the import is incomplete, so the number may exist"
/* A number that the pattern matches, with that digit for its wildcards. */
const char *audit_instance(struct audit *a, const char *pattern, unsigned digit);
/* The index of the partition in audit.partitions, which each get a search space of their own. */
size_t audit_partition(struct audit *a, const char *partition);
/* The same, but 0 if it is not there yet. */
size_t audit_known_partition(const struct audit *a, const char *partition);
const char *audit_partition_css(struct audit *a, size_t partition);
/* "911/Emergency", as `rehome admin` names it. */
const char *audit_key(struct audit *a, const char *pattern, const char *partition);

/* ---- dial.c -------------------------------------------------------------------------- */

/* SQL: the login services that not all phones have; and whether device d has one with a node. */
#define AUDIT_NOT_FOR_ALL                                                                          \
	"(SELECT fkloginservice FROM rehomeloginphone UNION ALL SELECT owner FROM rehomeaxl"       \
	" WHERE element = 'enterpriseSubscription')"
#define AUDIT_HAS_LOGIN_NODE                                                                       \
	"EXISTS (SELECT 1 FROM rehomeloginnode WHERE fkloginservice NOT IN " AUDIT_NOT_FOR_ALL     \
	" OR fkloginservice IN (SELECT fkloginservice FROM rehomeloginphone WHERE fkdevice = "     \
	"d.pkid))"

/* Applies one --dial option. */
int audit_add_dial(struct audit *a, const char *option, struct sim_error *err);
/* Call this after the options. It also adds the emergency numbers. */
void audit_list_callers(struct audit *a);
/* Whether the phone can dial digit by digit. */
static inline bool audit_keys(const struct audit_device *d)
{
	return !d->is->enbloc && !d->is->outside;
}
/* " after a login with device profile P", or "". */
const char *audit_login_text(struct audit *a, const struct audit_caller *c);

/* ---- emergency.c --------------------------------------------------------------------- */

/* Adds the emergency numbers of the dial plan to the dials. */
void audit_add_emergency_numbers(struct audit *a);
/* Adds those of another audit that are more than a guess. */
void audit_share_emergency_numbers(struct audit *a, const struct audit *other);
/* Adds those that an earlier audit dialed, so that the loss of their pattern shows. */
void audit_add_baseline_numbers(struct audit *a, const json_t *baseline);
/* Whether that is one of the emergency numbers, and more than a guess. */
bool audit_is_emergency_number(const struct audit *a, const char *number);
/* Whether it is 911 or 112, with or without an access code. */
bool audit_is_unambiguous(const char *number);
/* Says that the dial plan should have an emergency number but has none; or NULL. */
const char *audit_emergency_doubt(struct audit *a);
/* Whether only a word or a wildcard suggests it, although the plan has other emergency numbers. */
bool audit_is_side_number(const struct audit *a, const struct audit_dial *d);
/* Sets `diverted` or `unchecked` if the call works, but not as an emergency call. */
void audit_judge_call(const struct audit *a, const struct audit_dial *d, struct audit_call *call);
/* Whether it is diverted because its own pattern leaves too few digits. */
bool audit_is_mangled(const struct audit_call *call);

/* A dial plan for several countries has numbers that only some phones need. */
enum audit_need { AUDIT_NEEDED, AUDIT_PERHAPS_REPLACED, AUDIT_REPLACED };
/* Fills in plan->needs from the calls of the healthy cluster. */
void audit_find_needs(struct audit *a);

/* ---- calls.c ------------------------------------------------------------------------- */

/* The test calls are numbered in this order: audit.numbers from inside, the same from a trunk, each
 * dial of each caller, each ability of each caller, and the services. These return the first index of
 * a part, and the total. */
size_t audit_first_dialed(const struct audit *a);
size_t audit_first_ability(const struct audit *a);
size_t audit_first_service(const struct audit *a);
size_t audit_calls_n(const struct audit *a);
size_t audit_dial_index(const struct audit *a, const struct audit_caller *c, size_t dial);
/* Who makes the call, if it is that of a dial or an ability; otherwise NULL. */
const struct audit_caller *audit_dialer(const struct audit *a, size_t index);

const struct audit_call *audit_call_in(const struct audit *a, const struct audit_state *s,
				       size_t index);
const struct audit_call *audit_number_call(const struct audit *a, const struct audit_state *s,
					   size_t number, bool external);
const struct audit_call *audit_dial_call(const struct audit *a, const struct audit_state *s,
					 const struct audit_caller *c, size_t dial);
const struct audit_call *audit_service_call(const struct audit *a, const struct audit_state *s,
					    size_t i);
/* Why the call is not checked in some state, or NULL. */
const char *audit_call_doubt(const struct audit *a, size_t index);
const char *audit_number_doubt(const struct audit *a, size_t number); /* from inside or a trunk */

/* Sets `calls` in each local failure, from the calls of the healthy cluster. */
void audit_find_affected_calls(struct audit *a);
/* Fills in audit.changed_by, when all failures have been simulated. */
void audit_index_changes(struct audit *a);
/* Appends the failure, unless it is the last one already. */
void audit_add_failure(struct audit *a, struct audit_failures *list, const struct audit_failure *f);
/* Declares `f` for each element of a struct audit_failures. */
#define AUDIT_EACH_FAILURE(f, list)                                                                \
	for (const struct audit_failure *const *f##_at = (list).of, *(f);                          \
	     f##_at && f##_at < (list).of + (list).n && ((f) = *f##_at, true); f##_at++)

/* In order of severity. */
enum audit_reach {
	AUDIT_NOT_DIALABLE, /* an emergency number that the caller does not need */
	AUDIT_WORKS,
	AUDIT_UNKNOWN,
	AUDIT_IN_SRST,
	AUDIT_NO_SERVICE,
	AUDIT_FAILS,
};

/* Whether that phone of the caller can call the number. */
enum audit_reach audit_reach(const struct audit *a, const struct audit_state *s,
			     const struct audit_caller *c, size_t device, size_t dial);

/* ---- service.c ----------------------------------------------------------------------- */

void audit_list_services(struct audit *a);
/* Given the result of a call on the healthy cluster, selects a better number for the service, and
 * returns true if there is one. attempt counts from 0. */
bool audit_service_retry(struct audit *a, struct audit_service *s, const struct audit_call *call,
			 unsigned attempt);
/* Finds the number that the translation of that service turns into `dn`. False if there is none. */
bool audit_untranslate(const struct audit_service *s, const char *dn, char number[DB_DN]);
/* Whether the service is a translation that leads to another, which audit_untranslate ignores. */
bool audit_is_chained(const struct audit *a, size_t service);
#define AUDIT_CHAIN "they can pass through several translation patterns"
bool audit_has_local_group(struct audit *a, const char *route_list);
/* Whether the dial plan itself loses the call, whatever is in service. */
bool audit_is_dead_end(const struct audit_call *call);
/* Whether the call of a forward has failed because the forward has no search space. */
bool audit_lacks_search_space(const struct audit_service *s, const struct audit_call *call);
/* Whether the failure makes that service fail. For the healthy cluster: whether it never works. */
bool audit_service_lost(const struct audit *a, const struct audit_failure *f, size_t i);

/* ---- result_call.c ------------------------------------------------------------------- */

/* Adds the calls that differ from `healthy`, which may be NULL, to a state; and what describes the calls
 * to the whole result. */
void audit_describe_calls(struct audit *a, const struct audit_failure *f, const json_t *healthy,
			  json_t *state);
void audit_describe_plan(struct audit *a, json_t *result);

#endif
