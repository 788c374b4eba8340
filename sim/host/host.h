/*
 * host.h - a running cluster, as the harness holds it; the same on the real and on the virtual
 * host.
 *
 * A host runs the programs that a topology and a run call for: per node a callmanager and a
 * ctimanager, one program for all phones, one per application. It starts and strikes them, posts
 * control signals into them and gives their records to whoever reads. All else is built on this
 * header: verbs, scenarios, reports, exploration.
 *
 *	sim_host_virtual(&host, &options, &err) or sim_host_real(...)
 *	sim_host_up(host, deadline, &err)		all programs are ready (sim/state/mesh.h)
 *	sim_host_app(host, &spec, &program, &err)	an application joins
 *	sim_host_kill(host, program, &err) ...		faults
 *	sim_host_until(host, done, arg, deadline)	time passes; nowhere else
 *	sim_host_destroy(&host)				nothing is left
 *
 * Time passes only inside sim_host_until: the virtual host then moves its clock from event to
 * event, the real host waits for what its programs do. Times are nanoseconds of the host's clock:
 * since 10:00:00.000 of the virtual day, or CLOCK_MONOTONIC plus what was skipped (sim/clock/clock.h).
 *
 * Functions return 0, or -1 with a sentence in *err, which also holds the exit status that suits.
 */
#ifndef SIM_HARNESS_HOST_H
#define SIM_HARNESS_HOST_H

#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "common/base/node_name.h"
#include "sdl/program.h"
#include "sdl/record.h"
#include "sim/base/error.h"
#include "sim/host/relay.h"
#include "sim/topology/app_spec.h"

struct cti_app;
struct db;
struct sim_device;
struct sim_host;
struct sim_topology;

/* ---- programs ------------------------------------------------------------------------ */

/* Where programs other than servers live. */
#define SIM_NODE_PHONES	   101
#define SIM_NODE_APP_FIRST 102
#define SIM_PROGRAMS_MAX   116
#define SIM_NAME_SIZE	   PROGRAM_NAME_SIZE
#define SIM_NOTE_SIZE	   (4 * SIM_NAME_SIZE + 100) /* a fault, which can name several programs */

enum sim_state {
	SIM_DOWN,     /* not started yet, ended, or killed */
	SIM_STARTING, /* runs, and has not said Ready */
	SIM_READY,
	SIM_FROZEN,
};

/* Why a program no longer runs. Decide by this, not by the text in sim_program.end, which quotes the
 * program's own output. */
struct sim_fate {
	enum { SIM_ALIVE, SIM_EXITED, SIM_KILLED, SIM_STOPPED, SIM_LIVELOCKED } how;
	int number; /* the exit status or the signal */
};

struct sim_program {
	char name[SIM_NAME_SIZE]; /* "ccm1:callmanager", "phones", "app:ivr" */
	uint8_t node;
	uint16_t app;
	enum sim_state state;
	bool was_ready;	      /* what it is when thawed */
	bool ordered;	      /* its present or coming end was ordered by a verb */
	bool stopping;	      /* that verb was term, so a SIGKILL is not what was ordered */
	bool ending;	      /* it speaks no more: its end will be known in a moment */
	bool doomed;	      /* it has a crash point: SIGKILL may come from itself */
	uint16_t doomed_at;   /* the signal of that point */
	uint32_t doomed_nth;  /* and which of them */
	bool unplugged;	      /* its machine was struck, not it alone */
	bool restart;	      /* it died, and is to be started again (topology: auto_restart) */
	unsigned restarts;    /* so often in a row, without anybody having asked */
	bool deactivated;     /* its service is not activated on the node: it may not be started */
	bool removed;	      /* its node is no more: it is shown no longer */
	int64_t since_ns;     /* in that state */
	int64_t started_ns;   /* of this incarnation */
	int64_t died_ns;      /* of its last end that no verb or fault had caused; 0 = none */
	uint64_t incarnation; /* 0 = never started */
	int32_t skew_ppm;
	uint32_t overload_ms;	    /* the delay injected into this incarnation; 0 = none */
	bool cut[SIM_PROGRAMS_MAX]; /* what it sends to the program with that index is held */
	bool shares_port; /* WebDialer: the management service has the port and forwards to it */
	pid_t pid;	  /* real host while it runs, else 0 */
	char end[300];	  /* how it ended: "killed by signal 9 (Killed)"; "" while it runs */
	struct sim_fate fate;
	uint8_t fault;		   /* the enum sim_fault_kind that has stopped it */
	struct sdl_record *record; /* of this incarnation; on the virtual host all share one */
	char record_path[200];	   /* real host */
};

static inline bool sim_exited_with(const struct sim_program *program, int status)
{
	return program->fate.how == SIM_EXITED && program->fate.number == status;
}

static inline bool sim_killed_by(const struct sim_program *program, int signal)
{
	return program->fate.how == SIM_KILLED && program->fate.number == signal;
}

/* The name of a state: "down", "starting", "ready", "frozen". */
const char *sim_state_name(enum sim_state state);

/* ---- life ---------------------------------------------------------------------------- */

/* Virtual host: told after each signal that a program is done with, in the middle of its turn. It
 * may look at everything and read records; it must not act. */
struct sim_watch {
	void (*stepped)(void *arg, struct sim_host *host);
	void *arg;
};

struct sim_host_options {
	const struct sim_topology *topology; /* borrowed while the host lives */
	struct db *db; /* holds the topology; borrowed; real host: <dir>/cluster.db */
	uint64_t seed;
	int speed; /* divides the scaled timers; 1 or more */
	/* Bytes of the one ring, 0 = 64 MiB or what the start needs; on the real host of that of each
	 * program, 0 = 16 MiB. */
	size_t record_size;
	bool whole_log;			/* virtual time: the ring grows instead of wrapping */
	bool all_alarms;		/* real time: alarms.log is not rotated */
	struct public_addresses listen; /* for SIP, RTP and HTTPS */
	struct allow_list allowed;	/* see sim/verb/allow.h */
	/* virtual host */
	struct mutant_set mutants;
	uint32_t events_max;	  /* at one instant; more are a livelock; 0 = sdl/virt.h has one */
	struct mutant_set *asked; /* gets the mutants that were asked for; may be NULL */
	const struct sim_watch *watch; /* borrowed while the host lives; NULL = nobody */
	int64_t busy_ns; /* so long programs wait for a processor now and then; 0 = never */
	/* real host */
	struct sim_relay_options relay;
	int clock_rate; /* as in struct sim_clock_options */
	bool live;	/* time is skipped only for a task that waits; see task.h */
	/* Called often while a wait cannot skip, with the time to its deadline; may be NULL. */
	void (*cannot_skip)(void *arg, const char *why, int64_t left_ns);
	void *cannot_skip_arg;
	const char *dir;      /* the run directory, made by sim_run_dir_new */
	const char *programs; /* directory of the programs; NULL = beside this one */
	int cluster;	      /* c: node n lives on 127.c.0.n */
	int number; /* the descriptor that holds c, 3 or more: each program keeps it, too; 0 = none */
	/* Nothing is waited for any more once it is not 0; NULL = never. */
	const volatile sig_atomic_t *interrupted;
};

int sim_host_virtual(struct sim_host **host, const struct sim_host_options *options,
		     struct sim_error *err);
int sim_host_real(struct sim_host **host, const struct sim_host_options *options,
		  struct sim_error *err);
/* Real host: ends whatever runs, by force if need be. True: one of them did not end as it should,
 * by a signal of its own or with a status that is not 0 (a sanitizer's, too); how tells which. */
bool sim_host_end(struct sim_host *host, char *how, size_t size);
/* Ends whatever runs, likewise; *host is NULL afterwards. */
void sim_host_destroy(struct sim_host **host);

bool sim_host_is_virtual(const struct sim_host *host);
const struct sim_host_options *sim_host_options(const struct sim_host *host);

/* The topology that the cluster started with. That of the options follows the database. */
const struct sim_topology *sim_host_first_topology(const struct sim_host *host);

/* Plugs a phone into the program phones. Its pool must be in the topology. */
void sim_host_plug(struct sim_host *host, struct sim_program *phones, const struct sim_device *d);
/* The parameters for a program that starts on `node` now, on either host: the database's values for
 * the cluster and that node, and the speed. */
void sim_host_params(const struct sim_host *host, uint8_t node, struct param_set *params);

/* The application user of WebDialer, which is created on demand. */
#define SIM_SERVICE_USER "WDSysUser"

/* The application user with all management rights, which is created on demand, and the file in the
 * run directory that has its password. */
#define SIM_ADMINISTRATOR      "RehomeAdmin"
#define SIM_ADMINISTRATOR_FILE "administrator.password"
/* "" until management has been activated on a node. */
const char *sim_host_administrator_password(const struct sim_host *host);

/* The kind that ships with the cluster, or NULL: no application, or one that does what verbs say. */
const char *sim_host_app_kind(struct sim_host *host, const struct sim_program *program);
/* The device at which such an application's user talks, or NULL. */
const char *sim_host_app_device(struct sim_host *host, const struct sim_program *program);
/* Declares and starts an application program; it is ready when it runs, its provider may open
 * later. */
int sim_host_app(struct sim_host *host, const struct sim_app_spec *spec,
		 struct sim_program **program, struct sim_error *err);
/* Whether the application is running that CTI library now, counted from 0; see SDL_JOIN_LIBRARIES. */
bool sim_host_app_library(struct sim_host *host, const struct sim_program *program,
			  unsigned library);
/* Shuts an external program down, with time for its children to clean up, and ignores its exit status. */
void sim_host_app_dismiss(struct sim_host *host, struct sim_program *program);

/* ---- faults: each is done when the call returns -------------------------------------- */
int sim_host_start(struct sim_host *host, struct sim_program *program, struct sim_error *err);
/* Waits, not for ever, for an answer: one that has killed itself a moment ago gives none, and is
 * known to be ending then. */
void sim_host_ask(struct sim_host *host, struct sim_program *program);
int sim_host_kill(struct sim_host *host, struct sim_program *program, struct sim_error *err);
/* Several at once, as when their machine loses power. */
int sim_host_kill_all(struct sim_host *host, struct sim_program *const *programs, size_t n,
		      struct sim_error *err);
/* Asks for an orderly end; sim_host_until sees it happen. */
int sim_host_term(struct sim_host *host, struct sim_program *program, struct sim_error *err);
int sim_host_freeze(struct sim_host *host, struct sim_program *program, struct sim_error *err);
int sim_host_thaw(struct sim_host *host, struct sim_program *program, struct sim_error *err);
/* The program queues everything that has arrived before it handles any of it, as real ones do. */
int sim_host_thaw_batch(struct sim_host *host, struct sim_program *program, struct sim_error *err);
enum sim_moment {
	SIM_BEFORE_SENT = 0,
	SIM_AFTER_SENT = 1,
	SIM_BEFORE_HANDLED = 2,
	SIM_AFTER_HANDLED = 3
};
/* That moment of the nth signal of that number that a program meets from now on. It may have eight
 * such points; they go with it. */
struct sim_place_of {
	uint16_t signal;
	uint32_t nth;
	enum sim_moment moment;
};
/* The program kills itself there. */
int sim_host_crash_at(struct sim_host *host, struct sim_program *program,
		      const struct sim_place_of *place, struct sim_error *err);
/* The program stands there while act(arg) is done, by the calls of this section and without waiting for
 * anything; on the virtual host the handler comes to its end before, and nothing leaves the program
 * meanwhile. arg is the host's from now on (free). */
typedef void sim_act(struct sim_host *host, void *arg);
int sim_host_at(struct sim_host *host, struct sim_program *program,
		const struct sim_place_of *place, sim_act *act, void *arg, struct sim_error *err);
/* What was to strike at a point and has not yet never does. (Points where a program kills itself stay.) */
void sim_host_forget_points(struct sim_host *host);
/* Where something was to strike and the program has not come: "ccm1:callmanager did not come to
 * CcSetupReq", the first such place; "" = there is none. */
void sim_host_unstruck(const struct sim_host *host, char *text, size_t size);
/* Is a program standing at a point just now, and this called by its act? */
bool sim_host_standing(const struct sim_host *host);
/* What a sends to b is held until healed. The other direction is another call. */
int sim_host_cut(struct sim_host *host, struct sim_program *a, struct sim_program *b, bool cut,
		 struct sim_error *err);
/* Whether a request from one program to the other would get a response: `to` is ready, and neither
 * direction is cut. */
bool sim_host_reaches(const struct sim_host *host, const struct sim_program *from,
		      const struct sim_program *to);
int sim_host_slow(struct sim_host *host, struct sim_program *a, struct sim_program *b,
		  int64_t delay_ns, struct sim_error *err);
/* What a and b have between them breaks, as a connection does, seen by a; it is made anew at once. */
int sim_host_drop(struct sim_host *host, struct sim_program *a, struct sim_program *b,
		  struct sim_error *err);
/* What is wrong with the database for all programs, and for the harness itself: bits of db_break. */
void sim_host_damage(struct sim_host *host, unsigned how);
unsigned sim_host_damaged(const struct sim_host *host);
/* Virtual host: the program's clock goes faster by so many millionths, also after it was started
 * anew. */
int sim_host_skew(struct sim_host *host, struct sim_program *program, int32_t ppm,
		  struct sim_error *err);

/* ---- looks and signals --------------------------------------------------------------- */
int64_t sim_host_now(const struct sim_host *host);
/* Replaces options.allowed with a list that has grown, and tells the running CallManagers. */
int sim_host_allow(struct sim_host *host, const struct allow_list *allowed, struct sim_error *err);
/* The address of a node, such as "127.1.0.2" or the one given with --listen. A simulation uses those
 * of cluster 1. */
#define SIM_ADDRESS_SIZE 16
void sim_host_address(const struct sim_host *host, uint8_t node, char text[SIM_ADDRESS_SIZE]);
/* Where a node's PUBLIC_PORT_SIP or PUBLIC_PORT_HTTPS is reached; see sdl_public_address. */
struct sdl_address sim_host_public_address(const struct sim_host *host, uint8_t node,
					   uint16_t port);

/* What verbs call the program of an application: "app:ivr"; a node's service as it is, "ccm1:webdialer". */
void sim_app_full_name(const char *name, char *full, size_t size);
/* What follows the node in the name of a server program: ":callmanager". Otherwise "". */
const char *sim_server_suffix(uint16_t app);
/* The programs, in the order of their creation; the array does not move. */
struct sim_program *sim_host_programs(struct sim_host *host, size_t *n);
struct sim_program *sim_host_program(struct sim_host *host, const char *name);
struct sim_program *sim_host_program_at(struct sim_host *host, uint8_t node, uint16_t app);

/* All programs that a target names: "ccm1" (the node), "ccm1:ctimanager", "app:ivr", "phones".
 * Returns how many, or -1 with what names there are. */
int sim_host_target(struct sim_host *host, const char *target,
		    struct sim_program *found[SIM_PROGRAMS_MAX], struct sim_error *err);

/* Posts a control signal in the harness's name: msg is packed at once. A program that is down: -1.
 */
int sim_host_post(struct sim_host *host, struct sim_program *program, uint8_t type, uint16_t number,
		  const void *msg, struct sim_error *err);

/* The same for an action of a scenario. Its number (0 = none) is in the tag of all resulting signals. */
int sim_host_post_action(struct sim_host *host, struct sim_program *program, uint8_t type,
			 uint16_t number, const void *msg, uint32_t action, struct sim_error *err);
uint32_t sim_tag_action(const struct sdl_tag *tag);

/* Whoever wants the signals that programs send to the harness (Ready is seen by the host itself).
 * One listener at a time; NULL = none. e lives until it returns. */
typedef void sim_listener(void *arg, struct sim_program *program, const struct sdl_envelope *e);
void sim_host_listen(struct sim_host *host, sim_listener *listener, void *arg);

/* Lets the cluster live until done(arg) says so; it is asked first, and again whenever something
 * may have changed. NULL = never. */
enum sim_until {
	SIM_DONE,
	SIM_DEADLINE, /* the time came first */
	SIM_AT_REST,  /* virtual host: nothing is pending any more, at any time */
	SIM_BROKEN,   /* a program ended that nobody had struck; see sim_host_broken */
};
enum sim_until sim_host_until(struct sim_host *host, bool (*done)(void *arg), void *arg,
			      int64_t deadline_ns);
/* Virtual host: the next turn of a program, if one is due until then (SIM_DONE); else time passes up to
 * there. */
enum sim_until sim_host_turn(struct sim_host *host, int64_t deadline_ns);
/* Whether sim_host_until has stopped waiting, because the run was interrupted. */
bool sim_host_interrupted(const struct sim_host *host);
/* The program that ended unordered since the last call, or NULL. */
struct sim_program *sim_host_broken(struct sim_host *host);

/* All programs look at once whether the database was changed. */
void sim_host_poke(struct sim_host *host);

/* ---- pace.c: what the machine itself adds (real host; the virtual one adds nothing) ------ */
/* How long programs had been kept waiting when somebody began to wait for something. */
struct sim_pace {
	int64_t began_ns;
	int64_t since_ns; /* when what is waited for began; the same, unless the caller knows better */
	int64_t waited_ns[SIM_PROGRAMS_MAX];
	pid_t pids[SIM_PROGRAMS_MAX];
};
void sim_host_pace_begin(struct sim_host *host, struct sim_pace *pace);
/* What a deadline of the protocol is given in addition, by what has been measured in this run: how
 * long the programs took to start, how late the harness was woken at worst, and how long programs
 * have been ready to run without a processor since then (pace; NULL: without that). */
int64_t sim_host_slack(const struct sim_host *host, const struct sim_pace *pace);
/* Real host: the part of that slack that is due to the machine's load. */
int64_t sim_host_delay(const struct sim_host *host, const struct sim_pace *pace);
/* The longest time that one program, or the harness, has waited for a processor since then. */
int64_t sim_host_stalled(const struct sim_host *host, const struct sim_pace *pace);
/* Programs or harness have been kept waiting so long since then that a deadline which was missed
 * says nothing; text tells by what. */
bool sim_host_overloaded(const struct sim_host *host, const struct sim_pace *pace, char *text,
			 size_t size);

/* Real host: becomes readable when a program has something for sim_host_until(host, NULL, NULL, 0).
 * -1: virtual. */
int sim_host_fd(const struct sim_host *host);

/* ---- records ------------------------------------------------------------------------- */
/* A place in all records. It begins at their oldest entries; records of programs that start later
 * are followed too. visit gets every entry since the last read, in the order of time as far as it
 * is known by now; the entry is valid until it returns. */
struct sim_reader;
struct sim_reader *sim_reader_new(struct sim_host *host);
void sim_reader_destroy(struct sim_reader **reader);
typedef void sim_visit(void *arg, const struct sdl_record_entry *entry);
void sim_reader_read(struct sim_reader *reader, sim_visit *visit, void *arg);
/* Bytes of records that were overwritten before this reader saw them. */
uint64_t sim_reader_lost(const struct sim_reader *reader);

/* Writes every record as a file of its own into dir, which exists: names end in ".rec". */
int sim_host_save_records(struct sim_host *host, const char *dir, struct sim_error *err);
/* The running program itself, to be looked at; NULL while it is down, and on the real host. */
struct sdl_program *sim_host_running(struct sim_host *host, const struct sim_program *program);
/* The hash over all signals; virtual host only. */
uint64_t sim_host_trace_hash(const struct sim_host *host);
/* Signals that all programs have handled so far; virtual host only. */
uint64_t sim_host_signals(const struct sim_host *host);

/* The alarm lines so far, oldest first, each ending in a line feed; owned by the caller (free). */
char *sim_host_alarms(struct sim_host *host);

#endif
