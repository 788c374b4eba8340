/*
 * state.h - the state of a cluster: its programs, links, devices, providers and calls.
 *
 * Two sources fill the same structs: the running programs (state_ask) and the event log
 * (state_follow). Each party's view is a separate state_process, because the views differ during an
 * outage: a phone can believe in a registration that its CallManager has given up, and the reverse.
 *
 *	struct cluster_state *s = state_read(host, "SEP000000000001");
 *
 *	STATE_EACH (station, s, "SEP000000000001", ROLE_STATION)
 *		...
 *	state_destroy(&s);
 *
 * Times are nanoseconds of the host's clock. All pointers belong to the state.
 */
#ifndef SIM_STATE_STATE_H
#define SIM_STATE_STATE_H

#include <uthash.h>

#include "common/msg/messages.h"
#include "sim/host/fault/fault.h"
#include "sim/base/display.h"
#include "sim/state/door.h"

#define STATE_GROUP_MAX 10 /* members of a CallManager group, or of a list of CTIManagers */
#define STATE_ANSWER_NS INT64_C(2000000000)

/* What a process represents. Its label is the name of the device, trunk or user. */
enum state_role {
	ROLE_ANY,
	ROLE_STATION,	 /* a device, in a CallManager or SRST router */
	ROLE_PHONE,	 /* a simulated phone itself */
	ROLE_CONTROLLER, /* an open device, in a CTIManager */
	ROLE_OBSERVER,	 /* an open device, in an application; only from the event log */
	ROLE_BINDING,	 /* the SIP registration of an outside phone at one node */
	ROLE_PROVIDER,	 /* a provider, in its application */
	ROLE_HANDLER,	 /* a provider, in its CTIManager */
	ROLE_LEG,
	ROLE_HUNT,
	ROLE_TRUNK, /* or the registration of an MGCP gateway */
	ROLE_TRUNK_CALL,
	ROLE_GATEWAY, /* a simulated gateway itself; it has its calls only from the event log */
	ROLE_GATEWAY_CALL,
	ROLE_CHANNEL, /* a call on a simulated gateway; its ID is the number of the channel */
	ROLE_SIP_PORT,
	ROLE_CALL_CONTROL,
	ROLE_OUTSIDE_PEER,
	ROLE_RESOURCE, /* a simulated media resource itself */
};

enum state_protocol { VIA_NONE, VIA_SCCP, VIA_SIP, VIA_CTI, VIA_MGCP };

enum state_phase {
	PHASE_STARTING, /* not in service yet; this is also any state that has no other phase */
	PHASE_QUEUED,	/* it waits for its turn to register */
	PHASE_JOINING,	/* it is registering or opening */
	PHASE_IN_SERVICE,
	PHASE_RETURNING, /* in service, and about to move to a better member */
	PHASE_LEAVING,	 /* in service, and unregistering */
	PHASE_KEPT,	 /* registered, but its owner's CTIManager is lost */
	PHASE_THROTTLED, /* Code Yellow */
	PHASE_STANDBY,
	PHASE_PRESERVED, /* out of service, with a call that goes on */
	PHASE_OUT,
	PHASE_OFF,
	PHASE_CLOSED,
	PHASE_ENDED, /* the process is being removed; seen only by a state_change */
};

enum state_source { SOURCE_NONE, SOURCE_ANSWER, SOURCE_LOG /* the last known state */ };

struct state_program {
	char name[SIM_NAME_SIZE];
	uint8_t node;
	uint16_t app;
	enum sim_state state;
	int64_t since_ns;
	enum sim_fault_kind fault; /* that has stopped it */
	enum state_source source;
	bool recalled, incomplete; /* its log has been read; older entries were overwritten */
	bool code_yellow;
	uint32_t login_error; /* from the log: the CTIERR code of an application's last login */
	bool provider_closed; /* instead, that code is why its CTIManager closed the provider */
	unsigned serving;     /* from the log: the devices whose state_server() it is */
	struct sim_door door; /* its links and counters, without processes */
	const struct sim_program *is; /* NULL without a host */
	struct state_program *next;
};

struct state_call {
	char id[24], gci[24];	  /* "2|17" */
	CtiCallState state;	  /* of a station's or trunk's call */
	uint32_t cause;		  /* from the log: of its last change */
	char line[64], party[64]; /* numbers */
	uint8_t node;		  /* this and the next: on a gateway itself */
	bool preserved;
	struct state_call *next;
};

enum state_service { SERVICE_NONE, SERVICE_PARTIAL, SERVICE_UNKNOWN, SERVICE_FULL, SERVICES };

/* A contact of a binding, a destination of a trunk, or what a provider has open at a controller. */
struct state_item {
	enum { ITEM_CONTACT, ITEM_DESTINATION, ITEM_OPEN_DEVICE, ITEM_OPEN_LINE } kind;
	const char *number, *partition, *address, *transport, *provider, *reason;
	enum state_service service; /* of a destination */
	int64_t ns;		    /* until a contact expires; when a destination changed */
	bool media;
	struct state_item *next;
};

/* A call as its phone shows it. */
struct state_shown {
	uint64_t id; /* 0 = the handset itself */
	enum display_state state;
	enum display_audio audio;
	struct state_shown *next;
};

/* What only a running program can tell. Text that does not apply is NULL. */
struct state_details {
	/* phones and controllers; these are nodes */
	uint8_t candidate, target, router;
	bool busy, booting, unreachable, knows_numbers;
	unsigned missed;		   /* keepalives */
	bool down[STATE_GROUP_MAX];	   /* by rank: it has not answered a poll */
	int64_t avoid_ns[STATE_GROUP_MAX]; /* by rank: for how much longer */
	int64_t monitor_ns;		   /* left of the Connection Monitor Duration */
	int64_t patience_ns; /* until a handler, or after its next beat a provider, gives up */
	unsigned streams;    /* of a media resource */
	unsigned devices, devices_out;		    /* of a provider */
	const char *user, *agent, *address, *error; /* providers, bindings and SIP ports */
	struct state_event {
		const char *text;
		int64_t at_ns; /* 0 = not known */
	} refused, ended, stranger;
	bool waiting;				/* a binding, for the end of its calls */
	const char *device, *partition, *pilot; /* of a leg */
	uint64_t peer;
	enum state_service service; /* of a trunk */
	bool alarmed;		    /* from the log: an alarm has reported that service */
	bool resetting;		    /* a trunk */
	struct state_item *items;
	struct state_shown *shown; /* of a phone or outside peer */
	char *text;		   /* private */
};

struct state_process {
	enum state_role role;
	enum state_phase phase;
	struct state_program *program;
	struct sdl_pid pid;
	const char *label;
	const char *type, *state, *waits; /* for display; the last may be NULL */
	char *timers;			  /* for display; see state_timer() */
	int64_t since_ns, born_ns;
	uint8_t at;	/* the node at which it is in service, or tries to be */
	uint8_t client; /* of a handler: the node of its application; 0 = not known */
	uint8_t group[STATE_GROUP_MAX], group_n;
	uint32_t cause;	 /* an OutOfServiceCause or, if it is closed, a CTIERR code */
	DeviceKind kind; /* of a station from the log */
	struct state_call *calls;
	const struct state_details *details; /* never NULL */
	/* private */
	struct state_subject *subject;
	struct state_process *next;
	struct state_key {
		const struct state_program *program;
		uint64_t id;
	} key;
	UT_hash_handle hh;
};

/* The event log has changed the process, which had that phase. It must not change the state. */
typedef void state_change(void *arg, const struct state_process *p, enum state_phase before);

struct cluster_state {
	struct sim_host *host; /* may be NULL */
	int64_t now_ns;	       /* of the last answer or log entry */
	struct state_program *programs;
	/* The caller may set these three, for state_follow(). */
	unsigned ignored; /* a bit for each role; ROLE_LEG stands for the calls of stations */
	state_change *changed;
	void *changed_arg;
	struct calls
		*calls; /* NULL unless it follows them (calls.h); its processes then have none */
	/* private */
	struct state_process *processes;
	struct state_subject *subjects;
	uint64_t unnumbered; /* processes without a pid, which get these IDs */
};

/* With a host, it has that host's programs, which have not been asked yet. */
struct cluster_state *state_new(struct sim_host *host);
void state_destroy(struct cluster_state **state);

/* ---- from the running programs: ask.c ---- */

/* Adds a program's answer; `what` has SIM_DOOR_ bits, and a NULL label selects all processes. Returns
 * false if it has not answered within the timeout. Time passes, also in a simulation. */
bool state_ask(struct cluster_state *s, struct state_program *p, int what, enum state_role role,
	       const char *label, int64_t timeout_ns);
/* The same, but in a simulation it takes no time and changes nothing, and reads frozen programs too. */
bool state_look(struct cluster_state *s, struct state_program *p, int what, enum state_role role,
		const char *label);
/* All that is known about that label, or about everything. A program that cannot be asked is recalled
 * from its log. A simulation is not changed. */
struct cluster_state *state_read(struct sim_host *host, const char *label);

/* ---- from the event log: log.c ---- */

void state_follow(struct cluster_state *s, const struct sdl_record_entry *entry);
void state_follow_fault(struct cluster_state *s, int64_t at_ns, const struct sim_fault *fault);
/* A change that no entry reports, such as the end of a program that was killed from outside. */
void state_follow_program(struct cluster_state *s, int64_t at_ns, struct state_program *program,
			  enum sim_state state);
/* After lost entries: the device was in service at that node (0 = nowhere) at that time. */
void state_correct(struct cluster_state *s, const char *device, uint8_t node, int64_t at_ns);
/* Reads a program's own log. Of one that has answered, it takes only what an answer lacks, and of one
 * that is down, only its last login and open devices. */
void state_recall(struct cluster_state *s, struct state_program *p);
/* Recalls each program that runs, but has not answered. */
void state_recall_silent(struct cluster_state *s);
/* The state at until_ns, as far as the logs reach back. on_change, which may be NULL, gets the changes
 * after from_ns. */
struct cluster_state *state_at(struct sim_host *host, int64_t from_ns, int64_t until_ns,
			       state_change *on_change, void *arg);

/* ---- questions: state.c ---- */

/* NULL if there is none; the second adds it, with that name if it has none yet. */
struct state_program *state_program_at(const struct cluster_state *s, uint8_t node, uint16_t app);
struct state_program *state_program_add(struct cluster_state *s, uint8_t node, uint16_t app,
					const char *name);
/* A link as `from` sees it, or NULL. */
const struct sim_door_link *state_link(const struct state_program *from,
				       const struct state_program *to);

/* The next process with that label (NULL = any) and role, in the order of their arrival. */
struct state_process *state_next(const struct cluster_state *s, const struct state_process *after,
				 const char *label, enum state_role role);
#define STATE_EACH(p, s, label, role)                                                              \
	for (const struct state_process *(p) = state_next(s, NULL, label, role); (p);              \
	     (p) = state_next(s, p, label, role))

/* Whether this party regards the device or provider as registered or in service. */
bool state_is_registered(const struct state_process *p);
/* The registration that serves a device, or NULL. It is the newest one in a program that is not
 * frozen, and a simulated phone must agree with it. */
const struct state_process *state_server(const struct cluster_state *s, const char *device);
/* The position of a node in the process's group; group_n if it is not a member. */
unsigned state_rank(const struct state_process *p, uint8_t node);
/* The time until that timer of the process expires; -1 if it is not running, or that is not known. */
int64_t state_timer(const struct state_process *p, uint16_t signal);

/* Like db_device_by_name(), but a simulated lock does not hide the device. db may be NULL. */
struct db_device;
bool state_configured(struct db *db, const char *name, struct db_device *device);

/* ---- process types: role.c ---- */

/* ROLE_ANY if the process has none. */
enum state_role state_role_of(struct sdl_pid pid);
enum state_protocol state_protocol_of(struct sdl_pid pid);
/* Processes without a role: the one that gets libcti's events, and an outside peer's SIP stack. */
bool state_is_application(struct sdl_pid pid);
bool state_is_peer_stack(struct sdl_pid pid);
enum state_phase state_phase_of(struct sdl_pid pid, uint16_t state);
/* "?" if it is not known. */
const char *state_name_of(struct sdl_pid pid, uint16_t state);
/* Virtual host: visits the stations of a CallManager without copying anything. */
typedef void state_station_visit(void *arg, const char *device, enum state_phase phase,
				 int64_t born_ns);
void state_each_station(struct sim_host *host, const struct sim_program *callmanager,
			state_station_visit *visit, void *arg);

/* The name of a protobuf enum's value, such as a call state, or "". */
const char *state_enum_name(const ProtobufCEnumDescriptor *type, int value);

#endif
