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
	const struct audit_check *check;
	const char *kind, *subject;
	const char *summary, *advice;
	bool emergency;			/* emergency calls fail */
	struct audit_failures failures; /* that show it; none: the healthy cluster does */
	json_t *devices, *commands;	/* arrays of strings */
	json_t *cucm, *about;		/* the same; see menu.c and audit_finding_about */
	json_t *listed;			/* see audit_finding_device */
	json_t *command_set, *cucm_set; /* see audit_add_once */
	json_t *objects;		/* the same: what its decision names, if not the subject */
	json_t *words, *fix;		/* of its admin commands; and those as an edit, or NULL */
	const char *label;		/* of the fix; by default the action of the check */
	const struct audit_finding **first; /* those whose fixes must be a part of its own */
	size_t first_n;
	size_t backups_n;   /* the gateways that its fix adds */
	bool doubtful;	    /* the commands may not suffice, or make another finding */
	const char *unless; /* they are doubtful if there is a finding of this kind */
	/* Another, whose fix is likely to resolve this one too, or NULL. */
	const struct audit_finding *cause;
	bool shares_fix;    /* that fix is certain to, and is its own too */
	bool no_route;	    /* its subject is a way out that carries no calls at all */
	bool undefined;	    /* it follows from placeholders alone, which are its objects */
	const char *settle; /* if the summary has a condition: how to settle that */
	bool placed; /* the summary has what conditions it needs about the sites of servers */
	struct audit_raise {
		const int64_t *needed;
		unsigned node;
	} raise; /* of a limit on registered devices, which later findings can raise further */
	char *scenario; /* NULL: no scenario can show it */
	size_t scenario_size;
	const char *path; /* of the scenario, once it is written */
	size_t number;	  /* in the sorted list, from 1 */
	struct audit_finding *prev, *next;
};

/* ---- findings.c ---------------------------------------------------------------------- */

/* Critical for the healthy cluster and single failures. Only a running check may call it. */
struct audit_finding *audit_finding_add(struct audit *a, enum audit_scope scope, const char *kind,
					const char *subject);
void audit_findings_free(struct audit *a);
/* Adds the reservations and commands that depend on all findings, and sorts them. */
void audit_complete_findings(struct audit *a);
void audit_finding_failure(struct audit *a, struct audit_finding *finding,
			   const struct audit_failure *f);
/* Adds the device, unless this function has done so before. */
void audit_finding_device(struct audit *a, struct audit_finding *finding, size_t device);
bool audit_finding_shows(const struct audit_finding *finding, const struct audit_failure *f);
/* The first finding of that kind, or whose kind starts so, that covers the failure, or NULL. A subject or
 * failure of NULL matches all. */
struct audit_finding *audit_finding_of(const struct audit *a, const char *kind, const char *subject,
				       const struct audit_failure *f);
/* The latest finding of the running check, or NULL. */
struct audit_finding *audit_last_finding(const struct audit *a);
/* Adds a name to an array of strings, unless it is there. */
void audit_add_name(json_t *list, const char *name);
/* The same for a long list, with `*set` as its index. Takes `text`, and returns whether it was new. */
bool audit_add_once(struct audit *a, json_t *list, json_t **set, json_t *text);
/* "A, B, C and 7 more". */
const char *audit_some_names(struct audit *a, const json_t *list);
/* --baseline identifies a finding by its kind and subject. Where the subject is ambiguous or can change
 * (it lists several objects, or has a count), call this with a stable name for each object instead. */
void audit_finding_about(struct audit_finding *finding, const char *name);
/* A `rehome admin` command, as a JSON string. The words end with NULL. */
json_t *audit_admin_command(struct audit *a, const char *const *words);
#define AUDIT_COMMAND(a, ...) audit_admin_command(a, (const char *const[]){ __VA_ARGS__, NULL })
/* Adds a `rehome admin` command, unless the finding has it. Returns whether it does. */
bool audit_add_command(struct audit *a, struct audit_finding *finding, const char *const *words);
#define AUDIT_ADD(a, k, ...) audit_add_command(a, k, (const char *const[]){ __VA_ARGS__, NULL })
/* The same, with its place in CUCM Administration. */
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
/* A free name for a device or route group: OWNER-ROLE. The index replaces an unsuitable owner. */
const char *audit_new_name(struct audit *a, const char *owner, size_t index, const char *role);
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
#define AUDIT_MENU(a, finding, ...)                                                                \
	audit_menu_of_command(a, finding, (const char *const[]){ __VA_ARGS__, NULL })

/* ---- finding_dial.c ------------------------------------------------------------------ */

/* Sets the fix for a call from that pool that has no way out; `healthy` is the same call before. */
void audit_fix_route(struct audit *a, struct audit_finding *finding, const struct audit_failure *f,
		     const struct audit_call *call, const struct audit_call *healthy,
		     const char *pool);
/* The finding that explains why the failure leaves that call without a way out, or NULL. */
struct audit_finding *audit_cause_of(const struct audit *a, const struct audit_failure *f,
				     const struct audit_call *call,
				     const struct audit_call *healthy);

/* finding_trunk.c: these add the commands for a second gateway beside that one; for a way to be the
 * first choice of a call; and for emergency calls in SRST, with a new gateway if the site has none. */
void audit_fix_backup(struct audit *a, struct audit_finding *k, const struct audit_way *way);
void audit_fix_choice(struct audit *a, struct audit_finding *k, const struct audit_caller *c,
		      const struct audit_call *call, const char *way);
void audit_fix_srst(struct audit *a, struct audit_finding *k, const struct audit_site *site);

/* finding_media.c: the finding that explains why the call lacks a resource in that failure, or NULL. */
struct audit_finding *audit_media_cause(const struct audit *a, const struct audit_failure *f,
					const struct audit_call *call);

/* finding_reach.c: why the gateway or trunk may reach more numbers than it does here, or NULL. */
const char *audit_inbound_doubt(const struct audit *a, size_t way);

/* finding_service.c: the finding about dialed numbers that has the loss of that service, or NULL. */
struct audit_finding *audit_dialed_loss(const struct audit *a, const struct audit_failure *f,
					size_t service);

/* finding_design.c: the nodes whose first backup is that one. The guides limit their number. */
uint32_t audit_primaries_of(const struct audit *a, unsigned backup);
#define AUDIT_PRIMARIES_MAX 2
/* The CallManagers that groups use, without a publisher that the guides keep free of phones. */
uint32_t audit_phone_servers(struct audit *a);

/* ---- reservations.c: these change the summary, and need finding->devices -------------- */

/* Says how many of the devices are in SRST after the failure. */
void audit_mention_srst(struct audit *a, struct audit_finding *finding,
			const struct audit_failure *f);
/* Makes the summary conditional if the site of one of these nodes is only assumed. */
void audit_mention_places(struct audit *a, struct audit_finding *finding, uint32_t nodes);
/* The same, and only a note, if the number may not be an emergency number. */
struct audit_dial;
void audit_mention_guess(struct audit *a, struct audit_finding *finding,
			 const struct audit_dial *d);
/* Adds to all findings what follows from placeholders, assumptions and phones without service. */
void audit_add_reservations(struct audit *a);
/* "device pool P" or "group G", if such a placeholder decides the pool's redundancy; or NULL. */
const char *audit_placeholder(struct audit *a, const struct audit_pool *p);
#define AUDIT_PLACEHOLDER "the export does not define its pool or group"
const struct audit_device *audit_nth_device(const struct audit *a,
					    const struct audit_finding *finding, size_t i);

/* ---- result_outage.c: each adds members to the JSON object ---------------------------- */

void audit_describe_outage(struct audit *a, const struct audit_failure *f, json_t *state);
void audit_describe_sites(struct audit *a, json_t *result);

/* ---- scenario.c: each sets finding->scenario; the summary must be set ---------------- */

/* Opens the scenario, and writes it up to the options of cluster(). The caller closes it. */
FILE *audit_scenario_begin(struct audit *a, struct audit_finding *finding);
/* Writes the wait that follows a failure. */
void audit_scenario_wait(const struct audit *a, FILE *out);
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
/* The caller must reach the number without the failure's gateway, or in SRST if its site is stored.
 * The call must not leave with the digits `misled`, which may be NULL. */
struct audit_caller;
void audit_scenario_dial(struct audit *a, struct audit_finding *finding,
			 const struct audit_failure *f, const struct audit_caller *c,
			 const char *number, const char *misled);

#endif
