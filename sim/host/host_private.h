/* host_private.h - what the two hosts fill in, and what they share. */
#ifndef SIM_HARNESS_HOST_PRIVATE_H
#define SIM_HARNESS_HOST_PRIVATE_H

#include "sim/host/fault/fault.h"
#include "sim/host/host.h"
#include "sim/host/login.h"
#include "sim/host/fault/network.h"
#include "sim/host/outside.h"
#include "sim/host/fault/power_private.h"
#include "sim/host/fault/directory.h"
#include "sim/host/fault/wan.h"
#include "sim/host/wine.h"
#include "sim/outside/outside.h"
#include "sim/host/fault/outside_cut.h"

/* The only times at which a program is waited for inside a fault: it was told by a signal of the
 * operating system that cannot be refused. */
#define SIM_STRIKE_NS 5000000000LL

#define SIM_PASSWORD_SIZE 33

struct sim_host_ops { /* those that one host has not are NULL there */
	bool is_virtual;
	/* The program's state and `ordered` are set by the caller. */
	int (*start)(struct sim_host *host, struct sim_program *program, struct sim_error *err);
	int (*kill)(struct sim_host *host, struct sim_program *program, struct sim_error *err);
	int (*term)(struct sim_host *host, struct sim_program *program, struct sim_error *err);
	int (*freeze)(struct sim_host *host, struct sim_program *program, struct sim_error *err);
	int (*thaw)(struct sim_host *host, struct sim_program *program, struct sim_error *err);
	/* While the node has no power, peers that barriers do not cover must get no answer from it. */
	void (*silence)(struct sim_host *host, uint8_t node, bool silent);
	/* Optional: puts what has arrived for a frozen program into its queues. */
	void (*read_ahead)(struct sim_host *host, struct sim_program *program);
	int (*post)(struct sim_host *host, struct sim_program *program,
		    const struct sdl_envelope *e, struct sim_error *err);
	/* Virtual host: a LinkFault or CrashPoint is in force when the call returns. */
	void (*line)(struct sim_host *host, struct sim_program *program,
		     const struct LinkFault *fault);
	void (*point)(struct sim_host *host, struct sim_program *program,
		      const struct CrashPoint *point);
	/* Real host: waits, not for ever, until the program has taken what was posted. */
	void (*taken)(struct sim_host *host, struct sim_program *program);
	/* Real host: a program that stands at a point may go on. */
	void (*go_on)(struct sim_host *host, struct sim_program *program);
	/* The database of that program; NULL: its programs share that of the harness. */
	void (*damage)(struct sim_host *host, struct sim_program *program, unsigned how);
	/* NULL: its programs have the machine's clock. */
	void (*skew)(struct sim_host *host, struct sim_program *program, int32_t ppm);
	/* NULL: its network is the machine's. */
	void (*noise)(struct sim_host *host, const struct sim_noise *noise);
	int64_t (*now)(const struct sim_host *host);
	int64_t (*next)(const struct sim_host *host); /* virtual host: when a program next runs */
	/* Goes on until something happened (SIM_DONE) or the deadline has come; `watched`: somebody
	 * looks at records, which grow without an event. */
	enum sim_until (*turn)(struct sim_host *host, int64_t deadline_ns, bool watched);
	int (*fd)(const struct sim_host *host);
	void (*poke)(struct sim_host *host);
	struct sdl_program *(*running)(struct sim_host *host, const struct sim_program *program);
	uint64_t (*hash)(const struct sim_host *host);
	uint64_t (*signals)(const struct sim_host *host);
	char *(*alarms)(struct sim_host *host);
	/* Stamps one of the host's own alarms and appends it to the log. */
	void (*alarm)(struct sim_host *host, uint64_t sequence, const char *line);
	void (*end)(struct sim_host *host); /* NULL = destroy does it */
	/* Names of programs that are of another build; false: none. */
	bool (*differ)(struct sim_host *host, char *names, size_t size);
	/* All programs of the topology are ready. */
	int (*up)(struct sim_host *host, struct sim_error *err);
	/* There are nodes or users that are new. */
	int (*grown)(struct sim_host *host, struct sim_error *err);
	void (*destroy)(struct sim_host *host);
};

/* An application as it was asked for; its texts are owned. */
struct sim_app {
	char *name;
	char *user;
	char *password;
	char *instance;
	char *key;	  /* NULL = in the clear */
	const char *gate; /* the only folder that its configuration may read, or NULL */
	uint8_t ctimanagers[10];
	size_t ctimanagers_n;
	int heartbeat_s;
	bool extended;
	int kind; /* enum cti_kind */
	/* One that ships with the cluster; NULL: it takes commands. */
	const struct sim_app_kind *shipped;
	struct sim_memory *memory; /* of its settings */
	const void *settings;
	void *lasting;			 /* what outlives it on the virtual host */
	char *config;			 /* the text of its file */
	char *clock;			 /* NULL = the host's */
	const struct cti_app *callbacks; /* borrowed; NULL = the one that takes commands */
	char **command;			 /* a program of somebody's; NULL = one of ours */
	char **environment;		 /* what it is told in addition */
	bool open_stdin;
	struct sim_wine wine;
	bool remote;			  /* see sim_host_remote */
	int connection;			  /* borrowed until its bridge has started; then 0 */
	struct sim_given_password *given; /* also to earlier applications of this name */
};

/* One record; on the real host there is one for each incarnation of each program. */
struct sim_log {
	struct sdl_record *record; /* NULL: its file is not there yet */
	char path[256];		   /* "": in memory */
	char name[SIM_NAME_SIZE * 2];
	const struct sim_program *program; /* its writer; NULL = the harness, or all */
};

/* How the host drives the collector, which belongs to a higher layer (sim/state/collector.h). */
struct sim_collector;
struct sim_collecting {
	void (*start)(struct sim_host *host);
	void (*follow)(struct sim_collector *collector);
	void (*destroy)(struct sim_collector **collector);
};

/* The same for the film (sim/state/film.h). */
struct sim_film;
struct sim_filming {
	void (*follow)(struct sim_film *film);
	void (*destroy)(struct sim_film *film);
	bool continuous; /* it follows whenever time passes */
};

/* The same for the effects of faults (sim/state/effects.h). Without `now`, follow may skip a turn. */
struct effects;
struct sim_tracking {
	void (*follow)(struct effects *effects, bool now);
	void (*destroy)(struct effects *effects);
	bool continuous;
};

/* The same for callers and agents (sim/traffic/traffic.h). The other members count only with a traffic. */
struct sim_people {
	struct traffic *traffic;
	void (*act)(struct sim_host *host);
	void (*stop)(struct sim_host *host); /* no more callers arrive */
	void (*destroy)(struct sim_host *host);
	int64_t due_ns, look_ns; /* they must act by the earlier of these */
	bool watching;		 /* and whenever the logs have grown */
	unsigned started, outside_callers;
};

struct sim_device;
struct sim_app_kind;
struct sim_memory;

struct sim_host {
	const struct sim_host_ops *ops;
	struct sim_host_options options;
	struct sim_program programs[SIM_PROGRAMS_MAX];
	struct sim_app *apps[SIM_PROGRAMS_MAX]; /* of programs that are applications */
	/* Of the generated users; "" = not made yet. */
	char service_password[SIM_PASSWORD_SIZE], administrator_password[SIM_PASSWORD_SIZE];
	size_t programs_n;
	struct sim_log *logs; /* the first one is the harness's own, or the one that all share */
	size_t logs_n;
	struct sim_reader *readers;
	const struct sim_collecting *collecting;
	struct sim_collector *collector; /* NULL until it is needed */
	struct sim_film *film;		 /* likewise */
	struct sim_filming filming;
	struct effects *effects; /* likewise */
	struct sim_tracking tracking;
	struct sim_people people;
	struct sim_replication *replication;
	struct sim_cdr *cdr;
	int64_t cdr_agent_ns[SDL_NODES_MAX + 1]; /* service.c: when each was last restarted */
	struct sim_login_result *logins;	 /* login.c: the latest of each phone */
	struct sim_login_counts login_counts[DB_NODES_MAX + 1];
	int64_t login_due_ns;	   /* when a login may reach its time limit; 0 = never */
	struct sim_wiring *wiring; /* NULL until it is needed */
	struct sim_program *broken;
	bool restart; /* a service is to be started again */
	bool ending;  /* nothing is, any more */
	struct pace {
		int64_t ready_ns; /* how long it took until all programs were ready */
		int64_t lag_ns;	 /* how much later than asked for the harness was woken, at worst */
		int64_t late_ns; /* the last lag that was too much, and when it was */
		int64_t late_at_ns;
		/* How long each program had waited for a processor at the last look, in real time. */
		int64_t waited_ns[SIM_PROGRAMS_MAX];
		pid_t pids[SIM_PROGRAMS_MAX];
		int64_t looked_ns;
	} pace;
	/* See follow.c: the topology as it is by now, NULL = as it was; up to where changes of the database
	 * were followed. */
	struct sim_topology *live;
	size_t live_room;
	const struct sim_topology *first; /* the one that the cluster started with */
	uint64_t pool_locations;	  /* a hash; see follow_pools_moved */
	int64_t change;
	struct { /* change.c */
		struct sim_change *of;
		size_t n;
		struct sim_memory *strings;
	} changes;
	bool plug;	/* the phones program has become ready: its phones are to be plugged in */
	bool plug_held; /* ... but not before all servers are in service */
	/* A set of the phones that could not be plugged in, because their groups were empty. */
	struct json_t *groupless;
	OutsidePlug *outside[OUTSIDE_PEERS_MAX]; /* outside.c; the rest are NULL */
	sim_listener *listener;
	void *listener_arg;
	uint64_t fault_seq;
	bool faults_logged[FAULT_KINDS];
	uint64_t service_alarms[SDL_NODES_MAX + 1]; /* how many each node has raised */
	uint32_t command; /* identifies the fault or configuration command that is running, or 0 */
	uint32_t trials;  /* see calls_try() */
	/* Real host, for a twin (sim/verb/twin.h): what it must repeat, when the cluster became ready, and
	 * when the database and its parameters last changed. */
	struct json_t *journal;
	int64_t up_ns, changed_ns, parameters_changed_ns;
	struct sim_outside_cut outside_cuts[SIM_OUTSIDE_CUTS_MAX];
	bool gateway_was_cut;
	const struct sim_program *leaked_close; /* see sim_host_leaked_close() */
	struct sim_network network;
	struct sim_power_state power;
	struct sim_wan wan;
	struct sim_directory directory;
	struct sim_relay relay;
	struct sim_point *points; /* point.c; a point's number is its place here and one */
	size_t points_n;
	struct sim_met { /* by programs that stand there until it is their turn */
		struct sim_program *program;
		uint32_t point;
	} * met;
	size_t met_n;
	/* During an attached drill: its application, and the parameters that it has set; 0 = not set. */
	struct sim_program *drilled;
	unsigned clock_holds; /* waits for work that the clock cannot see, which forbid a skip */
	int64_t overrides[PARAM_TEXTS_FIRST];
	bool secure_links; /* fixed at cluster start: both ends of a link must agree */
	bool standing;
	bool separate; /* a point has been set at a signal that a mass failover would combine */
	unsigned damage;
	bool noisy;    /* see sim_host_noise */
	bool unpolled; /* the programs must look at the database soon */
};

/* Fills what both hosts share; declares the programs of the topology. */
void sim_host_init(struct sim_host *host, const struct sim_host_ops *ops,
		   const struct sim_host_options *options);
void sim_host_free(struct sim_host *host);
/* A program that does not run yet; NULL: there are too many. */
struct sim_program *sim_host_declare(struct sim_host *host, uint8_t node, uint16_t app,
				     const char *name, const char *suffix);

#define SIM_JOURNAL_MAX 10000
/* Takes the entry, and adds the time as "at". A full journal stays as it is. */
void sim_host_journal(struct sim_host *host, struct json_t *entry);

/* When the host itself has something to do next, such as ending a boot; INT64_MAX = never. */
int64_t sim_host_deadline(const struct sim_host *host);
/* Does what is due. */
void sim_host_advance(struct sim_host *host);

/* The programs that this one links to from its start. Returns how many. */
unsigned sim_host_links(const struct sim_host *host, const struct sim_program *program,
			struct sdl_pid *peers, unsigned max);
bool sim_host_links_to(const struct sim_host *host, const struct sim_program *program,
		       const struct sim_program *peer);
/* Plugs the conference bridge of a node into the program phones. */
void sim_host_plug_bridge(struct sim_host *host, uint8_t node);
/* The interface that it uses: "JTAPI", "TAPI", "DIRECT". */
const char *sim_app_interface(const struct sim_app *app);
/* Its program: "ctiapp", "autoattendant". */
const char *sim_app_program_name(const struct sim_app *app);
void sim_app_free(struct sim_app *app); /* may be NULL */
struct sim_app *sim_host_app_of(const struct sim_host *host, const struct sim_program *program);
/* Somebody's program (c:spawn): what it does, and when it ends, is its own affair. */
bool sim_host_spawned(const struct sim_host *host, const struct sim_program *program);

/* The client's IP address; "" if the program is not a remote application. */
const char *sim_host_remote_address(const struct sim_host *host, const struct sim_program *program);
/* The nth connection of a remote application, from 0: NAME, NAME-2 and so on, if it has the same address.
 * NULL = there is none. */
struct sim_program *sim_host_connection(struct sim_host *host, const struct sim_program *first,
					unsigned nth);
/* Real host: puts host->overrides in force in a running program, or restores its own values. */
void sim_host_override(struct sim_host *host, const struct sim_program *program, bool restore);

/* The program is a service of its node that is an application of that kind (webdialer). */
int sim_host_service(struct sim_host *host, struct sim_program *program, const char *kind,
		     struct sim_error *err);
/* accounts.c: these create the user, or give an existing one a new password, once per run. */
int sim_host_make_service_user(struct sim_host *host, struct sim_error *err);
int sim_host_make_administrator(struct sim_host *host, struct sim_error *err);
/* sim_host_app for an application of the topology. */
struct sim_application;
int sim_host_stored_app(struct sim_host *host, const struct sim_application *app,
			struct sim_program **program, struct sim_error *err);
/* Starts an application of `real` in its twin, unless it is an external program. */
void sim_host_adopt_app(struct sim_host *twin, struct sim_host *real, const char *name);
/* Starts the applications of the topology, and waits until they run. */
int sim_host_start_apps(struct sim_host *host, int64_t deadline_ns, struct sim_error *err);

/* Plugs the bridges and phones of the topology in, if the program phones is ready. */
void sim_host_plug_phones(struct sim_host *host);

/* point.c: what a program that stands there waits for; the same for all that have said so; PointMet. */
void sim_host_do_point(struct sim_host *host, struct sim_program *program, uint32_t number);
void sim_host_do_points(struct sim_host *host);
/* If host->separate is set and the program is a CTIManager, turns its combined signals off. */
void sim_host_keep_separate(struct sim_host *host, struct sim_program *program);
void sim_host_point_met(struct sim_host *host, struct sim_program *program,
			const struct sdl_envelope *e);
void sim_host_points_free(struct sim_host *host);

/* network.c: puts a fault in force in a. b is the program at the other end, or NULL for outside peers. */
struct LinkFault;
int sim_host_link_fault(struct sim_host *host, struct sim_program *a, const struct sim_program *b,
			const struct LinkFault *fault, struct sim_error *err);

/* restart.c: it ended, and may have to be started again; those that have to be, are. */
void sim_host_died(struct sim_host *host, struct sim_program *program);
void sim_host_restart(struct sim_host *host);

/* The harness was woken so much later than it had asked for. */
void sim_host_late(struct sim_host *host, int64_t late_ns);

/* What hosts report. */
void sim_host_control(struct sim_host *host, struct sim_program *program,
		      const struct sdl_envelope *e);
void sim_host_ended(struct sim_host *host, struct sim_program *program, struct sim_fate fate,
		    const char *how);
void sim_host_state(struct sim_host *host, struct sim_program *program, enum sim_state state);

/* A reader of those entries of the servers' logs that `wants` accepts. */
struct sim_reader *sim_reader_of_servers(struct sim_host *host,
					 bool (*wants)(const struct sdl_record_entry *entry));
/* sim_reader_lost for the logs that the program writes to. */
uint64_t sim_reader_lost_of(const struct sim_reader *reader, const struct sim_program *program);
/* Adds a log; its record may come later. */
struct sim_log *sim_host_log(struct sim_host *host, struct sdl_record *record, const char *path,
			     const char *name);
/* Shrinks the records of a program's earlier starts, and deletes the oldest beyond the limits. */
void sim_host_prune_logs(struct sim_host *host, const struct sim_program *program);

#endif
