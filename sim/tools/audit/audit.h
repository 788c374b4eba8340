/*
 * audit.h - `rehome audit`: what each failure does to a configuration. See docs/reference/audit.md.
 *
 *	config.c, applications.c, failures.c	read what is to be simulated
 *	service.h				selects the test calls
 *	run.c					simulates it; see simulation.h
 *	checks.c and finding_*.c		judge the results; see check.h
 *	result.c				puts everything into one JSON object,
 *	survival.c				adds the survival table and its count (score.h) to it,
 *	terminal.c, page.c			which these show
 *	moment.h				films the main findings for the page
 *
 * Only the simulation decides where a device or a call goes, except for gateways (gateway.h) and
 * media resources (media.h). The other files read its results.
 */
#ifndef SIM_AUDIT_AUDIT_H
#define SIM_AUDIT_AUDIT_H

#include <jansson.h>
#include <uthash.h>

#include "common/db/db_hunt.h"
#include "ctimanager/client/cti.h"
#include "sim/base/progress.h"
#include "sim/topology/topology.h"
#include "sim/verb/command.h"

/* The user and other objects that the audit adds to its copy of the database. */
#define AUDIT_NAME	   "rehome-audit"
#define AUDIT_APPS_MAX	   4000
#define AUDIT_SITES_MAX	   64
#define AUDIT_FORWARDS_MAX 3
#define AUDIT_RINGING_MAX  8
#define AUDIT_NODES	   (SIM_TOPOLOGY_NODES + 1) /* the size of arrays indexed by node number */

/* ---- the configuration --------------------------------------------------------------- */

struct audit_pool {
	const char *name;
	const struct sim_group *group;
	size_t devices_n;
	const struct audit_place *place; /* its site and SRST; see sites.h */
};

struct audit_line {
	const char *dn, *partition;
};

struct audit_device {
	const struct sim_device *is;
	struct audit_pool *pool;
	const struct audit_site *phone_site; /* NULL if it is not a phone */
	const char *excluded;	     /* why it cannot register in any cluster; NULL = it can */
	struct audit_app *owner;     /* the first application that opens it, or NULL */
	const struct audit_end *end; /* see media.h */
	struct audit_line *lines;
	size_t lines_n;
	const struct audit_caller *caller; /* of one of its own lines; NULL if it has none */
	struct audit_line first;	   /* the first line of a phone; otherwise dn is NULL */
	bool forwarded;			   /* that line has Call Forward All */
	json_t *name;
	UT_hash_handle hh;
};

enum audit_source { AUDIT_ASSUMED, AUDIT_FROM_TOPOLOGY, AUDIT_FROM_OPTION };

struct audit_app {
	const char *name;
	const char *user; /* NULL: it stands in for whatever opens the devices that have no user */
	uint8_t ctimanagers[CTI_CTIMANAGERS_MAX]; /* node numbers, up to the first 0 */
	enum audit_source source;		  /* of that list */
	enum { AUDIT_ADMITTED, AUDIT_NO_USER, AUDIT_NO_ROLE, AUDIT_WRONG_PASSWORD } login;
	const struct audit_site *site;
	bool site_assumed;
	struct audit_device **devices;
	size_t devices_n;
	struct audit_failure *death; /* a row of the survival table, or NULL */
};

/* A line of a route point, or a hunt pilot. Strings are "" if not set. */
struct audit_number {
	struct audit_device *device; /* NULL for a pilot */
	const struct db_hunt_list *hunt_list;
	const struct sim_group *group;	 /* of the hunt list */
	const char *pattern, *partition; /* as configured */
	const char *dial;		 /* digits that match the pattern */
	const char *cfa, *cfna, *cfof;
	const char *cfna_external;
	bool voice_mail; /* a call that is ringing when the application fails goes there */
	size_t caller;	 /* the index of its partition in audit.partitions */
};

/* A way out of the cluster: a gateway or a trunk. */
struct audit_way {
	const char *name, *pool;
	const struct db_trunk *trunk;	   /* NULL for a gateway */
	struct audit_failure *needs;	   /* that of its only host, or NULL if it has several */
	const struct audit_site *site;	   /* of its pool */
	const struct audit_site *location; /* the site that it names itself, or else the same */
	const char *unchecked;		   /* why the destinations of a trunk are not all known */
	uint32_t nodes[SIM_TOPOLOGY_MEMBERS]; /* the group of a gateway, up to the first 0 */
	bool srst;			      /* it is a gateway with SRST patterns */
	uint32_t callmanagers;	  /* that can run it, as bits; none if it has no destination */
	const char *css, *prefix; /* these three apply to inbound calls */
	size_t significant_digits;
	const struct audit_end *end; /* see media.h */
	UT_hash_handle hh;
};

/* A list of indexes, in ascending order. */
struct audit_indexes {
	uint32_t *of;
	size_t n;
};

/* Declares `i` for each index of the list. */
#define AUDIT_EACH_INDEX(i, list)                                                                  \
	for (size_t i##_at = 0, i; i##_at < (list)->n && ((i) = (list)->of[i##_at], true); i##_at++)

/* ---- the results --------------------------------------------------------------------- */

/* Its pointers are to the configuration, so they are valid in every fork. */
struct audit_call {
	bool made;
	bool unmatched;	   /* the last number is not in the search space */
	bool blocked;	   /* by a pattern */
	bool no_way_out;   /* no trunk or gateway of its route takes it */
	bool voice_mail;   /* the last number forwards to voice mail */
	bool waits;	   /* if dialed digit by digit, it waits for more */
	uint8_t captured;  /* or an urgent pattern takes it after that many digits */
	bool hunted;	   /* it has reached a hunt pilot */
	bool diverted;	   /* an emergency call that something other than its own pattern takes */
	bool needs_media;  /* it fails without an MTP or transcoder */
	uint8_t lacks;	   /* the enum db_media_type that it cannot get, or 0 */
	const char *needy; /* the party whose media resource group list lacks that */
	uint32_t cause;	   /* Q.850, if nothing rings */
	const struct audit_way *way;	 /* on which it leaves the cluster, or NULL */
	const struct audit_way *in_turn; /* one at another site that shares such calls with it */
	/* If several ways take such calls in turn: their group, and their places in it as bits. */
	const struct db_route_group *circle;
	uint64_t turns[2];
	const char *timed_out; /* a way before that one, which does not respond */
	int wait_s;	       /* for all such ways that are gateways */
	const char *unchecked; /* why the result is not known, or NULL */
	const struct audit_pattern *first_pattern,
		*pattern;   /* of the dialed number; the last one */
	char digits[DB_DN]; /* the result of the last pattern */
	char forwards[AUDIT_FORWARDS_MAX][DB_DN];
	size_t forwards_n;
	struct audit_hunt_option {
		char group[DB_NAME]; /* whose hunt option has left members out, or "" */
		uint8_t outcome;     /* the HuntOutcome that it applies to */
	} hunt_option;
	uint32_t ringing[AUDIT_RINGING_MAX]; /* indexes of the first devices that get the call */
	size_t ringing_n;		     /* may exceed the array */
};

struct audit_load {
	int64_t registered, devices_open, connections;
};

struct audit_app_state {
	uint8_t ctimanager; /* 0 = out of service */
	size_t in_service;  /* devices */
};

/* How long the devices of one pool were without service. A phone in SRST counts as back. */
struct audit_recovery {
	uint32_t devices, in_srst, never; /* those that were interrupted, and where they end up */
	int32_t half_s, all_s;		  /* -1 = never */
};

struct audit_change {
	size_t index; /* of the test call; see audit_call_in */
	struct audit_call call;
};

/* The cluster once it has settled. */
struct audit_state {
	/* Read these with audit_at and audit_in_srst, because states can share them. */
	uint8_t *at;
	bool *srst;
	const struct audit_site
		*branch; /* if set, all but its phones are as on the healthy cluster */
	struct audit_recovery *recovery, *power_loss; /* by pool, or NULL; see `branch` */
	struct audit_app_state *apps;
	struct audit_change
		*changes; /* the calls that differ from the healthy state, which has all */
	size_t changes_n;
	struct audit_load load[AUDIT_NODES];
	int64_t recovery_s; /* until the last device came back; 0 if none moved */
	/* After a step of --maintenance, from its shutdown: until its services were ready, and until the
	 * devices without service were back (-1 = never). */
	int64_t ready_s, outage_s;
};

/* In order of importance. */
enum audit_scope { AUDIT_HEALTHY, AUDIT_SINGLE, AUDIT_SITE, AUDIT_PAIR };

struct audit_failure {
	const char *name; /* "ccm1", "ccm1:callmanager", "ccm1 + ccm2:ctimanager" */
	const char *kind; /* as in the JSON result */
	enum audit_scope scope;
	uint32_t callmanagers, ctimanagers; /* those that fail, as bits by node number */
	uint32_t nodes; /* the servers that fail as a whole, with their media resources */
	struct audit_state *state;
	/* The site that kind "wan" isolates. Its scope is AUDIT_SITE, and no program fails. */
	const struct audit_site *wan;
	bool branch; /* that site has no nodes or applications, so only its own phones move */
	/* The gateway, far end or media resource that fails, and its site. The scope is AUDIT_SITE, and
	 * nothing moves. */
	const char *host;
	const struct audit_site *host_site;
	bool hosts_media; /* kind "node": it has media resources, which killing its programs leaves */
	bool resource;	  /* the host is a media resource */
	json_t *unplugs; /* the gateway's endpoints, or the resource, by name; else NULL */
	json_t *inbound; /* the calls from outside that it loses, as in `services`; or NULL */
	struct audit_indexes calls; /* if audit_is_local: the only ones that it can change */
	/* Kind "maintenance", which is not in audit.failures: its step, and the state before that. */
	const struct audit_step *step;
	const struct audit_state *before;
	const struct audit_app *app; /* kind "application", which is not there either */
};

/* Calls to a route point whose applications fail. */
struct audit_forwarding {
	struct audit_call waiting;  /* it was ringing there (APF-03) */
	struct audit_call later;    /* it is made afterward (APF-04) */
	struct audit_call external; /* the same, from a trunk */
};

struct audit_failures {
	const struct audit_failure **of; /* in the order of audit.failures */
	size_t n;
};

struct audit {
	const char *source;  /* the topology or database, as the user named it */
	const char *cluster; /* the running cluster that the database belongs to, or NULL */
	const char *command; /* repeats this audit */
	bool on_database;
	bool by_site; /* each site makes all calls itself, and has its own findings about them */
	unsigned jobs;
	struct sim_progress progress;
	struct sim_memory *memory;
	struct sim_topology *topology;
	struct db *db; /* a copy in memory */

	struct param_set *params; /* by node, or 0 for the cluster; set by audit_run */
	struct audit_load limits[AUDIT_NODES];
	int64_t provider_limits[AUDIT_NODES];
	struct audit_pool *pools;
	size_t pools_n;
	struct audit_device *devices, *by_name; /* parallel to those of the topology */
	size_t devices_n;
	struct audit_indexes all_devices;
	struct audit_way *ways, *ways_by_name;
	size_t ways_n;
	struct audit_resource *resources; /* parallel to those of the topology; see media.h */
	json_t *media_needs;		  /* their names; set by audit_prepare_media */
	struct audit_number *numbers;	  /* those of route points, followed by the pilots */
	size_t numbers_n, pilots_n;
	struct audit_plan *plan; /* see service.h */
	const char **partitions; /* of the numbers and patterns; the first is "" */
	size_t partitions_n;
	struct audit_app *apps;
	size_t apps_n;
	struct audit_failure *failures; /* in order of scope; the first is the healthy cluster */
	size_t failures_n;
	struct audit_indexes
		wide_failures;	  /* those that are not audit_is_local; set by audit_run */
	struct audit_site *sites; /* see sites.h */
	size_t sites_n;
	struct audit_place *places;
	size_t places_n;
	json_t *site_commands;	  /* that store the answers of --site */
	struct audit_step *steps; /* see maintenance.h */
	size_t steps_n;

	struct audit_forwarding *forwarding; /* by number */
	void *shared;			     /* holds the results */
	size_t shared_size;
	struct audit_failures *changed_by; /* by test call */
	struct audit_failures rows;	/* of the survival table: healthy, then the first of each */
	struct audit_finding *findings; /* a list; see finding.h */
	size_t findings_n;
	const struct audit_check *check; /* the one that is running; see check.h */
	json_t *checks, *not_checked;
	json_t *scratch; /* holds the values of audit_json_scratch */
};

static inline const char *audit_node(const struct audit *a, unsigned node)
{
	return a->topology->nodes[node - 1].name;
}

static inline bool audit_has(uint32_t nodes, unsigned node)
{
	return nodes >> node & 1;
}

static inline const struct audit_state *audit_healthy(const struct audit *a)
{
	return a->failures[0].state;
}

/* The state that the failure changes. */
static inline const struct audit_state *audit_before(const struct audit *a,
						     const struct audit_failure *f)
{
	return f->before ? f->before : audit_healthy(a);
}

/* The node at which the device is in service, or 0. */
static inline unsigned audit_at(const struct audit *a, const struct audit_state *s, size_t device)
{
	return s->branch && a->devices[device].phone_site == s->branch ? 0 : s->at[device];
}

static inline bool audit_in_srst(const struct audit *a, const struct audit_state *s, size_t device)
{
	return (s->branch && a->devices[device].phone_site != s->branch ? audit_healthy(a) : s)
		->srst[device];
}

/* Whether the failure is that of one branch, gateway, far end or application. There can be thousands, so
 * their cost must not grow with the size of the cluster. */
static inline bool audit_is_local(const struct audit_failure *f)
{
	return f->branch || f->host || f->app;
}

/* Whether it is the healthy cluster or a failure of servers, which a scenario can repeat. */
static inline bool audit_is_inside(const struct audit_failure *f)
{
	return !f->wan && !f->host;
}

/* Whether one finding can cover both. */
static inline bool audit_is_like(const struct audit_failure *f, const struct audit_failure *g)
{
	return f->scope == g->scope && !f->wan == !g->wan && !f->host == !g->host;
}

/* Whether the failure takes the device out of service. For the healthy cluster: whether it never was.
 * SRST counts as service only in a WAN failure, for which it is the intended remedy. */
static inline bool audit_lost(const struct audit *a, const struct audit_failure *f, size_t device)
{
	return !audit_at(a, f->state, device) && !a->devices[device].excluded &&
	       !(f->wan && audit_in_srst(a, f->state, device)) &&
	       (f->scope == AUDIT_HEALTHY || audit_healthy(a)->at[device]);
}

static inline bool audit_call_lost(const struct audit_call *call)
{
	return call->made && !call->unchecked &&
	       (call->lacks || (!call->ringing_n && !call->way && !call->voice_mail));
}

/* Functions that take a struct sim_error return 0, or -1 with a message. */

/* ---- config.c ------------------------------------------------------------------------ */

/* Reads a->source, without changing it. Call audit_free afterward in any case. */
int audit_read(struct audit *a, struct sim_error *err);
void audit_free(struct audit *a);
struct audit_device *audit_device(const struct audit *a, const char *name);
/* The nodes that run the service, as bits. */
uint32_t audit_callmanagers(const struct audit *a);
uint32_t audit_ctimanagers(const struct audit *a);
uint32_t audit_members(const struct audit *a, const struct sim_group *group);
/* Reads a list of node names separated by commas. Returns their number. */
int audit_read_nodes(struct audit *a, const char *option, const char *list, uint8_t *nodes,
		     size_t max, struct sim_error *err);
/* The = of an option NAME=NODE,NODE, or NULL if it has no NAME. Names and nodes can contain =, too. */
const char *audit_find_equals(struct audit *a, const char *option);
/* These results live as long as the audit. */
void *audit_alloc(struct audit *a, size_t n, size_t size);
const char *audit_format(struct audit *a, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
json_t *audit_json_scratch(struct audit *a, json_t *value); /* takes over the reference */
/* Appends the index, unless it is the last one already. */
void audit_add_index(struct audit *a, struct audit_indexes *list, size_t index);
/* Makes room for one more element in an array that only this function has allocated. */
void *audit_grow(struct audit *a, void *array, size_t n, size_t size);
/* Runs a query with one optional parameter, and returns the cells of all rows; NULL becomes "". */
const char **audit_query(struct audit *a, const char *sql, const char *parameter, size_t *rows);

/* ---- applications.c, failures.c ------------------------------------------------------ */

int audit_find_applications(struct audit *a, struct sim_error *err);
/* Applies one --ctimanagers option: "A,B" for all applications, or "NAME=A,B". */
int audit_set_ctimanagers(struct audit *a, const char *option, struct sim_error *err);
/* The names of the application's CTIManagers. */
json_t *audit_app_ctimanagers(const struct audit *a, const struct audit_app *app);

/* Lists the healthy cluster and the single failures. Add sites next, and pairs last. */
void audit_list_failures(struct audit *a);
/* Applies one --site option: "NAME=A,B" or "A,B". */
int audit_add_site(struct audit *a, const char *option, struct sim_error *err);
/* Adds the outages of the stored sites that have several nodes, except those that --site has defined,
 * and the WAN failure of each site. */
void audit_add_topology_sites(struct audit *a);
void audit_add_pairs(struct audit *a);
/* The devices that the failure can affect. */
const struct audit_indexes *audit_affected(const struct audit *a, const struct audit_failure *f);

/* ---- way.c --------------------------------------------------------------------------- */

/* Reads the gateways and trunks, and adds the failure of each gateway and far end after the sites. */
void audit_add_ways(struct audit *a);
const struct audit_way *audit_way(const struct audit *a, const char *name);
/* Whether it still has its host and a CallManager. */
bool audit_way_is_up(const struct audit_way *way, const struct audit_failure *f);
/* Whether its significant digits and prefix can yield the number. */
bool audit_way_yields(const struct audit_way *way, const char *number);
/* The same, and its search space has the partition. */
bool audit_way_dials(const struct audit *a, const struct audit_way *way, const char *number,
		     const char *partition);
/* Iterates over the ways on which the call can leave; start with *at = 0. NULL at the end. */
const struct audit_way *audit_next_way(const struct audit *a, const struct audit_call *call,
				       size_t *at);
#define AUDIT_EACH_WAY(way, a, call)                                                               \
	for (size_t way##_at = 0; !way##_at; way##_at = 1)                                         \
		for (const struct audit_way *(way); ((way) = audit_next_way(a, call, &way##_at));)

/* ---- run.c --------------------------------------------------------------------------- */

/* Fills in the state of every failure, and a->forwarding. */
int audit_run(struct audit *a, struct sim_error *err);

/* ---- checks.c, findings.c, result.c, terminal.c, page.c ------------------------------- */

/* Runs all checks. */
void audit_check_all(struct audit *a);
#define AUDIT_EMERGENCY_CALLS "emergency calls" /* if they are not checked, the verdict says so */
/* Replaces the scenarios of an earlier audit in that directory. */
int audit_write_scenarios(struct audit *a, const char *directory, struct sim_error *err);
int audit_write_scenario(const char *path, const char *text, struct sim_error *err);
/* The result. Its failures have only the calls that change; audit_print_json adds the others. */
json_t *audit_result(struct audit *a);
void audit_print_json(const json_t *result);
/* Where a call ends up, in words. n is NULL unless the call is to a route point or hunt pilot. */
const char *audit_call_text(struct audit *a, const struct audit_number *n,
			    const struct audit_call *call);

enum audit_length { AUDIT_BRIEF, AUDIT_NORMAL, AUDIT_DETAILS };
void audit_show(const json_t *result, enum audit_length length);
/* Only what has changed since the baseline; `before` and `after` are results of audit_losses. */
void audit_show_changes(const json_t *result, const json_t *before, const json_t *after);
/* `map` is a result of audit_moments. */
int audit_write_page(const json_t *result, const json_t *map, const char *path,
		     struct sim_error *err);

/* ---- menu.c -------------------------------------------------------------------------- */

/* Where CUCM Administration has a type of `rehome admin`, and in *then what makes a change take effect;
 * and the label of one of its columns. Each is NULL if it is not known. */
const char *audit_menu_path(const char *kind, const char **then);
const char *audit_menu_label(const char *kind, const char *column);

/* ---- command.c ----------------------------------------------------------------------- */

unsigned audit_default_jobs(void);
/* Audits two databases, and prints what is worse or better in the second. */
int audit_changes(const char *before, const char *after, struct sim_error *err);
int audit_command(struct sim_command *command, struct sim_error *err);

#endif
