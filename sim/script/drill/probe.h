/*
 * probe.h - probe(): checks that any application is in service and handles calls as it normally does.
 *
 * docs/reference/drill.md describes the functions and the rules. probe.c and probe_options.c have the Lua
 * interface. probe_service.c judges providers and lines, probe_call.c single calls, probe_load.c series
 * of calls, probe_crowd.c callers who wait for their turn, and probe_recover.c the calls that a fault
 * interrupts. The callers and agents are a traffic (probe_caller.c), whose ledger tells who is stranded.
 * probe_timers.c derives the deadlines from the cluster's parameters. probe_learn.c, probe_sample.c and
 * probe_learn_crowd.c find out what is normal, and probe_work.c compares.
 * Steps run in the scenario's main function and let time pass with probe_tick. A step that fails does
 * not return. The findings go to run->probe.
 */
#ifndef SIM_SCRIPT_PROBE_PROBE_H
#define SIM_SCRIPT_PROBE_PROBE_H

#include "sdl/view/text.h"
#include "sim/script/engine.h"
#include "sim/script/drill/probe_limits.h"
#include "sim/script/drill/probe_view.h"

#define PROBE_SECOND INT64_C(1000000000)
/* The time that an application gets to process an event. */
#define PROBE_SETTLE_NS PROBE_SECOND
/* An application that opens nothing for this long has finished its startup. */
#define PROBE_IDLE_NS (5 * PROBE_SECOND)
/* The time that it gets to finish with a call that the caller has ended. */
#define PROBE_RELEASE_NS (PROBE_SECOND / 5)
/* The time that the cluster gets to respond to a request. */
#define PROBE_MOMENT_NS	 (PROBE_SECOND / 50)
#define PROBE_TEXT_SIZE	 160
#define PROBE_STEPS_MAX	 16
#define PROBE_CAUSE_SIZE 1500
/* This many callers wait in the queue at a fault. */
#define PROBE_QUEUED 3

/*
 * What the application normally does with the calls to one number. A step is an action with its
 * destination or digits, such as "redirect 6001". A set is a JSON object of which only the keys matter.
 */
struct probe_work {
	char number[CTI_DN_MAX + 1], keys[TRAFFIC_KEYS_MAX + 1];
	const struct sim_device *callers[PROBE_CALLS_MAX]; /* the first places single calls */
	size_t callers_n;
	const struct sim_device
		*needs[PROBE_CALLS_MAX]; /* one of each group that the calls reach */
	size_t needs_n;
	unsigned actions; /* on every call */
	unsigned extras;  /* the PROBE_EXTRAS that are compared */
	int64_t takes_ns; /* from the offer to the last action */
	int64_t rests_ns; /* that it needs between two calls */
	json_t *forms; /* set: the actions of a call, with repetitions; empty = only `actions` counts */
	json_t *steps;	  /* set: the steps, or their wildcards, that any call may have */
	json_t *overflow; /* set: further ones while it has other calls */
	json_t *uses; /* step: the number of calls within which it must recur; 0 = simultaneous ones */
	unsigned capacity; /* calls that it takes at once */
	unsigned repeats;  /* requests per call that only repeat an earlier one */
	unsigned burst; /* simultaneous calls that check the capacity; 0 = one from each caller */

	/* What becomes of callers who stay on the line. */
	bool agents;	   /* a person serves them, and not the application */
	bool doubles;	   /* it sends calls to agents who are busy, or to several in turn */
	unsigned serves;   /* at once; 0 = not known, so a fault finds a single call */
	unsigned queue;	   /* further callers who can wait */
	int64_t answer_ns; /* until a caller gets to an agent who is free */
	int64_t waits_ns;  /* it is known to keep a caller waiting this long */
};

/* The interface that the application uses. Python and the JSON bridge have the names of the events. */
enum probe_api { PROBE_EVENTS, PROBE_LIBCTI, PROBE_JTAPI, PROBE_TAPI, PROBE_APIS };

/* What the application's library has said about it; see probe_inspect.c. */
struct probe_inspection {
	bool done;
	bool blocked; /* it has stopped reading events */
	bool stale;   /* the failed request was for an object from before a failover */
	int64_t blocked_ns;
	/* The last ones since the first fault, with their place in the source; "" = none. */
	char request_error[400], handler_error[400];
};

struct probe {
	struct engine *e;
	const struct sim_topology *topology;
	const struct sim_device *devices;
	struct probe_view view;
	struct param_set params;
	int64_t recovery_ns; /* allowed from the detection of a fault */
	int64_t pause_ns;    /* after this long without an action, it has finished with a call */

	/* Its normal behavior. */
	struct probe_work works[PROBE_NUMBERS_MAX],
		*work; /* work is that of the number being called */
	size_t works_n;
	struct probe_sample *sample; /* while it is being learned */
	json_t *used;	   /* set: the steps of the calls to that number since the last fault */
	int64_t reacts_ns; /* from the offer to its first action */
	int64_t keeps_ns;  /* it is known to keep a connected call this long */

	/* The ledger of `people` has the callers who stay on the line. The others only sample the work. */
	struct traffic *people, *samplers;
	struct traffic *placing; /* the one that the next call belongs to */
	bool agents_rest;	 /* they have answered since the last pause */
	struct probe_call *call; /* the one that is being judged, or else the latest */

	/* The calls that were in progress at the fault. */
	struct {
		bool now, ever;	      /* there were some at the last fault, and at any */
		bool unjudged;	      /* they are only a load */
		bool agents_fail;     /* it may then turn its waiting callers away */
		uint64_t incarnation; /* of the application */
		unsigned doubled;     /* see probe_doubled */
	} interrupted;
	struct {
		bool on, was_on;
		bool waiting; /* the callers neither call nor hang up */
		struct probe_caller {
			struct caller *calling; /* NULL = it has hung up */
			int64_t due_ns;
		} callers[PROBE_CALLS_MAX];
	} traffic;
	struct {
		uint64_t incarnation; /* of the application, when it last handled a call */
		unsigned excused;     /* calls; see probe_excuses_first_call */
	} warm;
	bool needs_keys;   /* the healthy run fails if they have no effect */
	bool supervised;   /* it may exit, and is then started again */
	unsigned revivals; /* how often that was done */
	bool served;	   /* it has been in service */
	enum probe_api api;
	int64_t faulted_ns; /* the first fault */
	struct {
		int64_t ns, at_ns; /* the last result of sim_host_stalled, and its time */
	} stalled;

	int64_t wake_ns;   /* the earliest time that a step has asked about since the last tick */
	uint64_t progress; /* a digest of what had happened when the tick began */

	struct probe_inspection inspection;
	bool faulted;
	unsigned faults;
	json_int_t earlier_ms[2]; /* the times that were found before it; 0 = none */
	size_t step;		  /* its place in run->judged */
	int64_t step_ns;	  /* when it began */
	struct sim_pace pace;	  /* since the last fault or repair */
};

/* ---- probe.c ------------------------------------------------------------------------- */

int64_t probe_now(const struct probe *p);
/*
 * Waits for an event, or for the earliest time about which probe_reached or probe_expired has returned
 * false since the last tick. A loop must therefore test time only with those two, and before each tick.
 * Updates the view, and fails if the application has exited.
 */
void probe_tick(struct probe *p);
bool probe_reached(const struct probe *p, int64_t at_ns);
/* Whether span has passed since then, not counting the time spent waiting for a processor. */
bool probe_expired(const struct probe *p, int64_t since_ns, int64_t span_ns);
void probe_pause(struct probe *p, int64_t span_ns);
/* Ends the run as unknown if the machine was too busy to judge the application. */
void probe_check_load(struct probe *p);
/* Ends the run. code is a stable name for the cause; docs/reference/drill.md lists them. */
__attribute__((noreturn, format(printf, 4, 5))) void
probe_fail(struct probe *p, enum sim_exit verdict, const char *code, const char *format, ...);
/* Tells the progress display what the healthy run is looking at. */
__attribute__((format(printf, 2, 3))) void probe_show(struct probe *p, const char *format, ...);
/* Why the clock cannot skip, as a clause; NULL = it can. */
const char *probe_obstacle(const struct probe *p);
/* Records a finding, and takes the value. */
void probe_found(struct probe *p, const char *key, json_t *value);
json_t *probe_ms(int64_t ns);
/* requirement: the one that makes the loss unavoidable; NULL = the application is to blame. */
void probe_count_loss(struct probe *p, struct probe_call *call, const char *requirement);
/* Adds a sentence to the findings that says what the verdict does not cover. */
__attribute__((format(printf, 2, 3))) void probe_unchecked(struct probe *p, const char *format,
							   ...);
/* " CallAnswer was refused with X.", or ""; returns text. */
const char *probe_refusal_text(const struct probe *p, char text[PROBE_TEXT_SIZE]);

/* ---- probe_options.c ----------------------------------------------------------------- */

/* Reads the table at stack index 2. */
void probe_read_options(lua_State *L, struct probe *p);
/* Marks the lines in the list on top of the stack as wanted. */
void probe_read_lines(lua_State *L, struct probe *p, bool by_login);
/* The options that describe the work, for a scenario that is to check it. */
json_t *probe_work_json(const struct probe_work *work);

/* ---- probe_work.c -------------------------------------------------------------------- */

/* The successful requests for a call. All of its digits are one step. */
struct probe_outline {
	char form[PROBE_TEXT_SIZE];	/* "redirect, answer, dtmf" */
	char text[2 * PROBE_TEXT_SIZE]; /* "redirect 6001, answer, dtmf 7" */
	struct probe_step {
		unsigned action;
		char text[PROBE_TEXT_SIZE];
	} steps[PROBE_STEPS_MAX]; /* those with a destination or digits */
	size_t steps_n;
};

/* "answer, media"; returns text. */
const char *probe_actions_text(unsigned actions, char text[PROBE_TEXT_SIZE]);
void probe_outline(const struct probe *p, const struct probe_call *call, struct probe_outline *o);
const char *probe_argument(const struct probe_step *step);
/* The step as one of a class: "redirect PORT" for a port of the application; NULL = it has none. */
const char *probe_own_step(const struct probe *p, const struct probe_step *step,
			   char text[PROBE_TEXT_SIZE]);
/* The wildcard for any destination, or for any digits of that length. */
const char *probe_any_step(unsigned action, size_t length, char text[PROBE_TEXT_SIZE]);
/* The first step that is not normal; NULL = none. busy: the application has other calls. */
const struct probe_step *probe_wrong_step(const struct probe *p, const struct probe_outline *o,
					  bool busy);
/* Whether the application has taken the actions that it takes on every call. */
bool probe_is_handled(const struct probe *p, const struct probe_call *call);
/* Whether it has also done exactly the work of some normal call. */
bool probe_is_normal(const struct probe *p, const struct probe_call *call, bool busy);
/* Whether some normal call has that action. */
bool probe_is_usual(const struct probe *p, unsigned action);
/* The number of requests that only repeat a successful one. */
unsigned probe_repeats(const struct probe_call *call);
/* Ends the run because p->call, which the phrase names, was not handled normally. */
[[noreturn]] void probe_fail_work(struct probe *p, const char *phrase, bool busy);

/* ---- probe_timers.c: the longest times that are not the application's fault ----------- */

/* Until a server notices that another is silent. */
int64_t probe_link_ns(const struct probe *p);
/* Until the cluster or libcti notices a silent server (CMF-12). */
int64_t probe_detection_ns(const struct probe *p);
/* Until all devices are on their best CallManagers, once those are running. */
int64_t probe_rehoming_ns(const struct probe *p);
/* The timers from which the drill estimates the length of its rows, in seconds. */
json_t *probe_timers_json(const struct probe *p);
/* For opening a provider. */
int64_t probe_opening_ns(const struct probe *p);
/* Between two attempts to connect. */
int64_t probe_retry_ns(const struct probe *p);
/* Until libcti has a provider at a working CTIManager. */
int64_t probe_connecting_ns(const struct probe *p);

/* ---- probe_service.c ----------------------------------------------------------------- */

/* Waits until the wanted lines are in service or, if none is wanted, until any line is. */
void probe_await_start(struct probe *p, int64_t within_ns);
bool probe_is_restarted(const struct probe *p);
/* Waits until no working server is booting or starting. During traffic, all servers count. */
void probe_await_servers(struct probe *p);
void probe_await_detection(struct probe *p);
/* Waits until each wanted line and each phone is on its best working CallManager, if it has one. */
void probe_await_service(struct probe *p);
/* The names of the devices that should be in service and are not. */
json_t *probe_missing_devices(const struct probe *p);
[[noreturn]] void probe_fail_exited(struct probe *p);

/* ---- probe_tapi.c -------------------------------------------------------------------- */

/* Appends to the cause of a failure with that code. */
void probe_explain_tapi(const struct probe *p, const char *code, char *cause, size_t size);

/* ---- probe_missed.c ------------------------------------------------------------------ */

void probe_find_api(struct probe *p);
/* These add the findings that probe_clue.h describes. */
void probe_report_suspects(struct probe *p, const char *code);
void probe_report_tolerated(struct probe *p);

/* ---- probe_inspect.c ----------------------------------------------------------------- */

/* Fills in p->inspection, and the finding "stacks". It asks only once in a run. */
void probe_inspect(struct probe *p);

/* ---- probe_stranded.c: causes that the events show ----------------------------------- */

/* Ends the run because p->call is still waiting, or has left after waiting in vain. */
[[noreturn]] void probe_fail_stranded(struct probe *p);
/* Each of these appends sentences, after a space, or nothing if there is no evidence. */
void probe_tell_idle_lines(const struct probe *p, struct sdl_text *text);
void probe_tell_errors(const struct probe *p, struct sdl_text *text);

/* ---- probe_traffic.c ----------------------------------------------------------------- */

/* All callers call and hang up at random, in probe_tick, until the end. */
void probe_traffic_begin(struct probe *p);
/* Returns whether a caller has done something. */
bool probe_traffic_tick(struct probe *p);
/* The callers do nothing for that long, and then until no server is starting. */
void probe_traffic_wait(struct probe *p, int64_t span_ns);
void probe_traffic_end(struct probe *p);
/* Waits until an application that is started during an outage has tried to log in, or has exited. */
void probe_try_start(struct probe *p, int64_t within_ns);
/* Starts such an application again if it has exited. */
void probe_revive(struct probe *p);

/* ---- probe_caller.c ------------------------------------------------------------------ */

void probe_callers_begin(struct probe *p);
void probe_callers_end(struct probe *p);
/* Brings the ledgers and the view up to date. */
void probe_update(struct probe *p);
void probe_key(struct probe *p, const char *phone, const char *key);
/* The gateway's caller with that index. NULL if there is no such gateway or channel,
 * or if another gateway is in use. */
const struct sim_device *probe_gateway_caller(struct probe *p, const char *name, size_t nth);
/* The calls that are placed until probe_hang_up go into the ledger of p->people. */
void probe_account(struct probe *p);
/* Places a call, alone or in addition to those in progress. Its caller presses no keys yet. */
void probe_place(struct probe *p, const struct sim_device *caller, bool alone);
/* The caller presses the keys of p->work as soon as the call is answered. */
void probe_give_keys(struct probe *p, struct probe_call *call);
bool probe_has_keys_left(const struct probe_call *call);
/* Has the phone that rings answered, if necessary. Returns whether the caller is connected. */
bool probe_connect(struct probe *p);
/* Ends one of several calls, without waiting. */
void probe_end_call(struct probe_call *call);
void probe_hang_up(struct probe *p);
/* Waits until the application and its agents are ready for the next call. */
void probe_rest(struct probe *p);
/* Hangs up, and then does that. */
void probe_end_calls(struct probe *p);

/* ---- probe_call.c -------------------------------------------------------------------- */

/* Waits until the latest call is offered, or has been elsewhere for grace_ns. Returns the former. */
bool probe_await_offer(struct probe *p, int64_t grace_ns);
/* Places a single call. Returns whether it has reached the application. */
bool probe_dial(struct probe *p);
/* Whether the caller has no key left to press, and nothing has happened on the call for a moment. */
bool probe_is_quiet(const struct probe *p, const struct probe_call *call);
/* Whether the application has had enough time for p->call. */
bool probe_is_over(const struct probe *p, int64_t since_ns);
/* Returns whether it has done its normal work in time. It must then do nothing more for watch_ns. */
bool probe_await_work(struct probe *p, int64_t since_ns, int64_t watch_ns, bool busy);
/* Ends the run because a new call, p->call, was not handled. */
[[noreturn]] void probe_fail_call(struct probe *p);
/* Places a call and leaves it ringing or connected. */
void probe_begin_call(struct probe *p, bool connected);
/* Places a call and leaves it ringing at the second line that it reaches. */
void probe_begin_redirected(struct probe *p);
/* Waits in case the application logs in again after a delay. Returns whether it has done so. */
bool probe_starts_over(struct probe *p, int64_t since_ns);
/* Whether the application has ended a call that it normally keeps. */
bool probe_is_dropped(const struct probe *p);
/*
 * An application can need much processor time for its first call, as a JVM does to load classes, and
 * the cluster's accept timer does not wait for a busy machine. Returns whether that has happened to
 * the latest call, which must then be placed again.
 */
bool probe_excuses_first_call(struct probe *p);
/* Places a call, which the application must handle normally, and ends it. */
void probe_check_call(struct probe *p, int64_t watch_ns);

/* ---- probe_crowd.c ------------------------------------------------------------------- */

enum probe_place {
	PROBE_AWAY, /* it has left without being served */
	PROBE_WAITING,
	PROBE_DELIVERED, /* to an agent or, if there are none, the application has handled it */
};

enum probe_place probe_place_of(const struct probe *p, const struct probe_call *call);
/* Of the calls whose callers have not hung up. The first is NULL if there is none. */
struct probe_call *probe_first_at(struct probe *p, enum probe_place place);
unsigned probe_count_at(const struct probe *p, enum probe_place place);
/* A caller of p->work who is not calling and is no agent; NULL = none. */
const struct sim_device *probe_free_caller(const struct probe *p);
/* How often agents were offered a call while they had one, or after another agent. */
unsigned probe_doubled(const struct probe *p);
/* The time within which a caller must get to an agent who is free. */
int64_t probe_patience_ns(const struct probe *p);
/* Adds a caller, and returns whether it is delivered within that time. An agent then answers. */
bool probe_add_served(struct probe *p, bool first, int64_t patience_ns);
/* Adds a caller who is expected to wait. */
void probe_add_waiting(struct probe *p, bool with_keys);
/* Waits until fewer callers are waiting. Returns whether that has happened within that time. */
bool probe_await_turn(struct probe *p, int64_t patience_ns);
/* Waits until the agents whose phones ring have answered. */
void probe_await_answers(struct probe *p);
/* Leaves callers at every stage. full: also without a queue, as many as the application serves. */
void probe_begin_crowd(struct probe *p, bool full, bool holds);
/* Leaves as many callers talking as the application serves. */
void probe_fill_agents(struct probe *p);
/* Lets those who are served hang up in turn, until nobody waits. Calls judge for each call just before
 * it ends. Fails if a caller is stranded. */
void probe_serve_callers(struct probe *p, void (*judge)(struct probe *p));
/* Checks that the application serves and queues as many callers as in the healthy run. */
void probe_check_queue(struct probe *p);

/* ---- probe_recover.c ----------------------------------------------------------------- */

/* Records the state of the calls. The view must know which servers are to fail, but be from before. */
void probe_interrupt(struct probe *p);
/* Ends the first call that is at that place, while the application cannot see that. */
void probe_one_leaves_unseen(struct probe *p, enum probe_place place);
/* Places a call in the same way, in place of the others or in addition. */
void probe_arrive_unseen(struct probe *p, bool alone);
/* Places a call during which the fault is to come. Returns whether the application has noticed one. */
bool probe_begin_interrupted(struct probe *p);
/* Waits for service after a fault or repair, and judges and ends the calls that were in progress. */
void probe_recover(struct probe *p);

/* ---- probe_load.c -------------------------------------------------------------------- */

/* What became of simultaneous calls. */
struct probe_burst {
	unsigned placed, served; /* served: handled normally */
	unsigned peak;		 /* the most served calls that the application had at one time */
	bool limited;		 /* a call was not served, or had to wait */
	bool bounced;		 /* another was not served because its destination was busy */
	const struct probe_call *unserved; /* the first; NULL = none */
};

/* Places another call of a burst, and waits until the application has it. */
void probe_add_call(struct probe *p, const struct sim_device *caller, bool first);
/* Lets the callers press their keys, and waits until each call is served or has had patience_ns. */
void probe_await_burst(struct probe *p, int64_t patience_ns,
		       bool (*served)(const struct probe *p, const struct probe_call *call),
		       struct probe_burst *b);
/* Whether the application tried to pass the call on, but the destination was busy. */
bool probe_is_bounced(const struct probe_call *call);
/* Places a burst and leaves it in progress. */
void probe_begin_burst(struct probe *p);
/* A line or phone that the work needs, but that has no working CallManager; NULL = none. */
const struct sim_device *probe_missing_need(const struct probe *p);
/* Adds the steps of the call to p->used. */
void probe_note_use(struct probe *p, const struct probe_call *call);
/* Checks the work on every number: with single calls, simultaneous calls and each destination. */
void probe_check_work(struct probe *p);

/* ---- probe_learn.c ------------------------------------------------------------------- */

void probe_learn(struct probe *p);
/* Fills in phones for simultaneous calls, after the first caller. avoid is a set of numbers. */
void probe_choose_callers(struct probe *p, const json_t *avoid);

/* ---- probe_learn_crowd.c ------------------------------------------------------------- */

/* Records the requests that have moved the call on, which a fault can cut off. */
void probe_report_requests(struct probe *p, const struct probe_call *call);
/* Places a call and stays on the line. Returns whether an agent has answered, and leaves it so. */
bool probe_find_agents(struct probe *p);
/* Adds callers to that one, to learn how many the application serves and queues. */
void probe_learn_crowd(struct probe *p);

/* ---- probe_sample.c ------------------------------------------------------------------ */

/* Starts a new sample with the latest call, which the application has finished with. */
void probe_sample_begin(struct probe *p);
/* The set of all numbers to which it has sent calls, in any sample. */
json_t *probe_sample_destinations(struct probe *p);
/* Records the devices and numbers that the call has reached. */
void probe_sample_route(struct probe *p, const struct probe_call *call);
/* Places single calls until it is clear what varies. Returns false early if one is sent to the caller. */
bool probe_sample_calls(struct probe *p, bool any_caller);
/* Places simultaneous calls, and completes p->work. */
void probe_sample_end(struct probe *p);
void probe_sample_free(struct probe *p);

#endif
