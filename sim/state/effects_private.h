/* effects_private.h - what the parts of the tracker share. */
#ifndef SIM_STATE_EFFECTS_PRIVATE_H
#define SIM_STATE_EFFECTS_PRIVATE_H

#include "sdl/view/text.h"
#include "sim/state/effects.h"
#include "sim/state/effects_film.h"
#include "sim/state/explain.h"
#include "sim/state/state_private.h"

#define RECENT_MAX   200  /* faults that are searched */
#define NEWEST_MAX   16	  /* the same for each view or call */
#define COMMANDS_MAX 1000 /* that inject faults, and are kept */

#define FAULT_BREAKS (FAULT_STOPS | FAULT_DIVIDES | FAULT_DISCONNECTS) /* see effects_blame.c */

/* What a device, provider or call depends on. */
struct uses {
	const struct state_program *programs[12];
	const char *devices[4];
	unsigned programs_n, devices_n;
	bool outside; /* it may have a party outside the cluster */
};

/* What one log entry of a fault or repair names. */
struct target {
	enum sim_fault_kind kind;
	const struct state_program *a, *b; /* b: the other end of a link */
	char *name;			   /* of a phone, or of the outside end of a link */
	unsigned site;
	uint8_t node; /* of FAULT_ON_NODE */
	bool repairs;
	bool replaced;	  /* by a newer entry of the same kind, such as another delay */
	int64_t ended_ns; /* 0 = it lasts */
	struct target *next;
};

enum noun {
	NOUN_PHONE,
	NOUN_PORT,
	NOUN_ROUTE_POINT,
	NOUN_GATEWAY,
	NOUN_PROVIDER,
	NOUN_TRUNK,
	NOUN_HUNT_LIST,
	NOUN_RESOURCE,
	NOUN_NONE
};

/* Devices or providers that had the same fate. */
struct tally {
	enum noun noun;
	enum tally_fate {
		MOVED,
		RETURNED,
		MOVED_AFTER_CALL,
		OUT_FOR,
		OUT,
		OUT_IN_CALL,
		UNAWARE,
		REGISTERING,
		STOPPED, /* from here on, they are those of effects_route.c */
		STARTED,
		TAKEN_OVER,
		LOST_NODE,
		UNREACHABLE
	} fate;
	uint8_t node;
	unsigned count;
	int64_t began_ns; /* when the first had that fate; 0 = not known */
	int64_t longest_ns;
	struct tally *next;
};

struct effect {
	size_t index;
	uint32_t number; /* see effects_number() */
	char *text;	 /* NULL in a film's tracker */
	int line;
	uint64_t seq; /* of its first entry */
	int64_t at_ns;
	int64_t failover_ns; /* the longest that one takes after it; 0 = not computed yet */
	struct target *targets;
	bool is_fault, incomplete, code_yellow;
	bool breaks, ends_break; /* it begins or ends a break */
	unsigned command;	 /* see effects_injects(); 0 = the fault came later, or by itself */
	struct tally *tallies;
	unsigned open; /* outages that last */
	unsigned links, preserved, dropped, silenced;
	unsigned failed, rerouted;	  /* calls that it has kept from a destination */
	unsigned logins;		  /* that it has kept from the directory */
	uint32_t down_before, down_after; /* CallManagers, as bits by node */
};

struct order {
	enum effect_command kind;
	char *text;
	int line;
	int64_t at_ns;
	uint64_t after, last; /* the sequence numbers of its entries: after < seq <= last */
	struct effect *effect;
	unsigned command; /* as in an effect */
	struct order *prev, *next;
};

/* The effects that something has felt, in the order of time. */
struct felt {
	const struct effect **effects;
	size_t n;
};

struct view {
	struct effect_service is;
	struct device *device;
	enum state_role role;
	const struct state_program *program; /* the newest that held it */
	uint64_t id;			     /* of a provider */
	bool preserved;			     /* during this outage, the phone has kept a call */
	int64_t first_ns;		     /* of its first arrival */
	uint64_t opened_seq;
	struct effect *blamed;	       /* for this outage */
	const struct effect *returned; /* the cause of its last return, or NULL */
	const struct tally **counted;  /* the tallies that include it */
	size_t counted_n;
	struct view *next;
};

/* Providers are filed under their program's name, and those without a log under their user. */
struct device {
	struct view *views;
	enum noun noun;
	uint8_t client; /* of a user: the node number of the last program with a log that logged in */
	const struct effect *cause; /* of the last change of a view, which was at changed_ns */
	int64_t changed_ns;
	struct effect_calls calls;
	struct felt felt;
	struct felt harms; /* of those, the ones from which it had to recover */
	UT_hash_handle hh;
	char name[];
};

/* Something that a test has looked at; see effects_checked(). */
struct witness {
	uint64_t seq; /* effects_seq() at the end of the last check */
	UT_hash_handle hh;
	char name[];
};

struct span {
	int64_t from_ns, to_ns;
};

struct fault_command {
	char *text;
	int line;
	bool later;
	uint64_t after; /* as in its order */
};

struct effects {
	struct sim_host *host;
	struct sim_reader *reader; /* NULL until the first question, and in a film's tracker */
	struct cluster_state *state;
	bool busy, ever_lost;
	uint64_t lost, seq; /* bytes; of the newest fault entry that has been read */
	int64_t read_ns;
	uint64_t changes;     /* see effects_changes() */
	struct order *orders; /* those that have not been read yet, oldest first */
	unsigned depth;	      /* of effects_begin() */
	int placed_line;
	int64_t configured_ns;
	struct effect **list;
	size_t n;
	struct device *devices;
	uint32_t down; /* as in an effect */

	struct effect_watcher *watchers;
	struct witness *witnesses;
	struct span *spans; /* the times that any check has covered */
	size_t spans_n;
	uint64_t whole_seq; /* effects_seq() when everything was last checked */
	struct fault_command commands[COMMANDS_MAX];
	unsigned commands_n; /* may be more than are kept */
	struct effect_rerun rerun;
};

/* ---- effects.c ---- */

/* Creates the tracker if necessary, but reads nothing. */
struct effects *effects_tracker(struct sim_host *host);
struct device *effects_device(struct effects *all, const char *name, bool make);
void effect_feel(struct felt *felt, const struct effect *e);
bool effect_is_felt(const struct felt *felt, const struct effect *e);
/* The device feels the effect, and has to recover from it. */
void effect_harm(struct device *d, const struct effect *e);

/* ---- effects_target.c ---- */

void effect_add_targets(struct effects *all, struct effect *e, const struct sim_fault *f);
void uses_add(struct uses *u, const struct state_program *p);
bool effect_target_is_used(const struct effects *all, const struct target *t, const struct uses *u);
/* Whether a target of the effect, a repair or not, is among the things used. With `lasting`, a fault
 * that has ended does not count. */
bool effect_concerns(const struct effects *all, const struct effect *e, const struct uses *u,
		     bool repairs, bool lasting);
/* Whether a fault of the effect with any of those properties lasts. */
bool effect_lasts(const struct effect *e, unsigned properties);

/* ---- effects_blame.c: these return NULL if no fault explains it ---- */

/* The lasting break among those things. */
struct effect *blame_break(const struct effects *all, const struct uses *u);
/* The same for CallManagers, as bits by node, of which any would do: the break that took the last
 * one away. With `each`, all of them must be unreachable, and the first break of each counts. */
struct effect *blame_nodes(const struct effects *all, const struct uses *u, uint64_t nodes,
			   bool each);
/* Whether one of the programs has ended without a fault, as when it is killed by hand, after both that
 * effect and that time. */
bool blame_is_superseded(const struct effects *all, const struct effect *e, const struct uses *u,
			 int64_t since_ns);
/* The newest repair, or the newest fault that lasts or has begun since that time. */
struct effect *blame_newest(const struct effects *all, const struct uses *u, int64_t since_ns,
			    bool repairs);
/* Why a CallManager is in Code Yellow. */
struct effect *blame_overload(const struct effects *all, const struct state_program *p);
/* Why `near` loses a link that has been up since that time. */
struct effect *blame_link(const struct effects *all, const struct state_program *near,
			  const struct state_program *far, int64_t since_ns);
/* Why the view loses that node. Without `past`, only a lasting break counts. */
struct effect *blame_view(struct effects *all, const struct view *v, uint8_t node, bool past);
/* Why a view whose outage has a fault comes back at another node. */
struct effect *blame_move(struct effects *all, const struct view *v);
/* The break since which a phone or gateway can reach no member of its group. */
struct effect *blame_isolation(struct effects *all, const struct view *v);

/* ---- effects_service.c ---- */

/* The repair that has brought the view to that node, or NULL. */
struct effect *service_repair(struct effects *all, const struct view *v, uint8_t node);
void service_changed(struct effects *all, const struct state_process *p);
/* A new break takes over the outages that would have ended without it. */
void service_touch(struct effects *all, const struct effect *e);
/* The CTIManager on the view's way to that node, or NULL. */
const struct state_program *view_ctimanager(struct effects *all, const struct view *v,
					    uint8_t node);
/* Whether it is an application's view of a phone, which works without that application. */
static inline bool view_only_watches(const struct view *v)
{
	return v->device->noun == NOUN_PHONE &&
	       (v->role == ROLE_OBSERVER || v->role == ROLE_CONTROLLER);
}
/* Adds what the view depends on when it is at that node. */
void view_uses(struct effects *all, const struct view *v, uint8_t node, struct uses *u);
/* Adds only its device and its own program. */
void view_own(const struct view *v, struct uses *u);
/* The fault that has taken a port or route point from its application, or NULL. */
struct effect *service_owner_fault(const struct device *d);
/* NOUN_NONE if another view counts for it. */
enum noun view_noun(const struct view *v);
/* Returns the tally in the list, or NULL for NOUN_NONE. */
struct tally *tally_add(struct tally **list, struct tally like);

/* ---- effects_call.c ---- */

struct uses call_uses(struct effects *all, const struct call *c);
/* A fault has begun or, with NULL, one has ended. */
void calls_touch(struct effects *all, struct effect *e);
/* A switchback touches calls although it follows a repair. */
void calls_gateway_moves(struct effects *all, const struct view *v, uint8_t to, struct effect *e);
/* Adds the calls that go on, and that have outlasted their fault so far, to counts[effect's index],
 * or to `silenced` while it keeps their audio from passing. */
void calls_count_preserved(struct effects *all, unsigned *counts, unsigned *silenced);

/* ---- effects_obstacle.c ---- */

/* The lasting fault that keeps a node from a trunk or gateway, or NULL. */
struct effect *effects_fault_of_way(struct effects *all, const char *name, uint8_t node);
/* The fault that explains the step, or NULL. `touched` is the one that has touched the call. */
struct effect *effects_fault_of_step(struct effects *all, const struct call *c,
				     const struct call_step *step, struct effect *touched);

/* ---- effects_route.c ---- */

void routes_follow_fault(struct effects *all, struct effect *e, const struct target *t);
void routes_trunk_changed(struct effects *all, const struct state_process *p);
/* Adds the CallManagers that run a hunt list, route list, trunk or H.323 gateway, or would if they were up. */
void routes_uses(struct effects *all, const char *name, struct uses *u);
/* Whether the digits are, or begin, a number or pattern of the cluster in any partition. */
bool routes_has_number(const struct effects *all, const char *digits);
/* Adds to lists[effect's index]. */
void routes_count(struct effects *all, struct tally **lists);

/* ---- effects_text.c ---- */

/* "ccm1:callmanager and ccm2:ctimanager", without the phones and the program `except`. */
void uses_print(const struct uses *u, const char *except, struct sdl_text *text);
struct state_text effect_duration(int64_t ns);

#endif
