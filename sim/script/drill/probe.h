/*
 * probe.h - probe(): checks that any application is in service and handles calls as it normally does.
 *
 * docs/reference/drill.md describes the functions and the rules. probe.c and probe_options.c have the Lua
 * interface. probe_service.c judges providers and lines, probe_call.c single calls, probe_load.c series
 * of calls, and probe_recover.c the call that a fault interrupts.
 * probe_timers.c derives the deadlines from the cluster's parameters.
 * probe_learn.c and probe_sample.c find out what is normal, and probe_work.c compares.
 * Steps run in the scenario's main function and let time pass with probe_tick. A step that fails does
 * not return. The findings go to run->probe.
 */
#ifndef SIM_SCRIPT_PROBE_PROBE_H
#define SIM_SCRIPT_PROBE_PROBE_H

#include "sim/script/engine.h"
#include "sim/script/drill/probe_limits.h"
#include "sim/script/drill/probe_view.h"

#define PROBE_SECOND INT64_C(1000000000)
/* The time that an application gets to process an event. */
#define PROBE_SETTLE_NS PROBE_SECOND
/* An application that opens nothing for this long has finished its startup. */
#define PROBE_IDLE_NS (5 * PROBE_SECOND)
/* The time that it gets to finish with a call that the caller has ended. */
#define PROBE_RELEASE_NS   (PROBE_SECOND / 5)
#define PROBE_FIRST_KEY_NS (PROBE_SECOND / 2) /* after the call is connected */
/* The time that the cluster gets to respond to a request. */
#define PROBE_MOMENT_NS (PROBE_SECOND / 50)
#define PROBE_TEXT_SIZE 160
#define PROBE_STEPS_MAX 16

/*
 * What the application normally does with the calls to one number. A step is an action with its
 * destination or digits, such as "redirect 6001". A set is a JSON object of which only the keys matter.
 */
struct probe_work {
	char number[CTI_DN_MAX + 1], keys[PROBE_KEYS_MAX + 1];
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
};

/* The interface that the application uses. Python and the JSON bridge have the names of the events. */
enum probe_api { PROBE_EVENTS, PROBE_LIBCTI, PROBE_JTAPI, PROBE_TAPI, PROBE_APIS };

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

	/* The call that was in progress at the fault. */
	struct {
		unsigned callmanager; /* 0 = the application had none */
		uint64_t incarnation; /* of the application */
		bool connected;
		bool dependent;	  /* it needs the application, and the caller has not hung up */
		bool finished;	  /* the application had done its work on it */
		bool unseen;	  /* it began or ended during the outage */
		bool burst;	  /* there were several */
		uint32_t waiting; /* a bit for each call of a burst that was in a queue */
		size_t acts_n;
	} interrupted;
	struct {
		bool on, was_on;
		bool waiting; /* the callers neither call nor hang up */
		struct probe_caller {
			bool calling;
			int64_t due_ns;
		} callers[PROBE_CALLS_MAX];
	} traffic;
	struct {
		uint64_t incarnation; /* of the application, when it last handled a call */
		unsigned excused;     /* calls; see probe_excuses_first_call */
	} warm;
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

	const char *answered; /* the phone that the probe has answered; NULL = none */
	bool faulted;
	unsigned faults;
	json_int_t lost;	  /* calls, before the last fault or repair */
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
/* Why the clock cannot skip, as a clause; NULL = it can. */
const char *probe_obstacle(const struct probe *p);
/* Records a finding, and takes the value. */
void probe_found(struct probe *p, const char *key, json_t *value);
json_t *probe_ms(int64_t ns);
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
/* Ends the run because the latest call, which the phrase names, was not handled normally. */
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

/* ---- probe_call.c -------------------------------------------------------------------- */

void probe_key(struct probe *p, const char *phone, const char *key, const char *number);
/* The gateway's caller with that index. NULL if there is no such gateway or channel,
 * or if another gateway is in use. */
const struct sim_device *probe_gateway_caller(struct probe *p, const char *name, size_t nth);
/* Like probe_key, for a phone or such a caller. */
void probe_caller_key(struct probe *p, const struct sim_device *caller, const char *key,
		      const char *number);
/* Places a call, alone or in addition to those in progress. Its caller presses no keys yet. */
void probe_place(struct probe *p, const struct sim_device *caller, bool alone);
/* Waits until the latest call is offered, or has been elsewhere for grace_ns. Returns the former. */
bool probe_await_offer(struct probe *p, int64_t grace_ns);
/* Places a single call. Returns whether it has reached the application. */
bool probe_dial(struct probe *p);
/* Presses the keys that are due. Returns whether there was one. */
bool probe_press_keys(struct probe *p);
/* Whether the caller has no key left to press, and nothing has happened on the call for a moment. */
bool probe_is_quiet(const struct probe *p, const struct probe_call *call);
/* Whether the application has had enough time for the latest call. */
bool probe_is_over(const struct probe *p, int64_t since_ns);
/* Returns whether the application has completed its normal actions in time. */
bool probe_await_actions(struct probe *p, int64_t since_ns);
/* The same for all of its normal work. It must then do nothing more for watch_ns. */
bool probe_await_work(struct probe *p, int64_t since_ns, int64_t watch_ns, bool busy);
/* Answers the phone that rings, if necessary. Returns whether the caller is connected. */
bool probe_connect(struct probe *p);
void probe_hang_up(struct probe *p);
/* Hangs up, and waits until the application is ready for the next call. */
void probe_end_calls(struct probe *p);
/* Places a call and leaves it ringing or connected. */
void probe_begin_call(struct probe *p, bool connected);
/* Places a call and leaves it ringing at the second line that it reaches. */
void probe_begin_redirected(struct probe *p);
/* Ends one of several calls, without waiting. */
void probe_end_call(struct probe *p, struct probe_call *call);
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

/* ---- probe_recover.c ----------------------------------------------------------------- */

/* Ends the call, or places one, while the application cannot see that. */
void probe_leave_unseen(struct probe *p);
void probe_arrive_unseen(struct probe *p);
/* Waits for service after a fault or repair, and judges and ends the call that was in progress. */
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
/* The calls that the application has, and has neither connected nor passed on; a bit for each. */
uint32_t probe_waiting(const struct probe *p);
/* Ends all other calls. Returns whether the application then takes one of these, in time. */
bool probe_serves_queue(struct probe *p, uint32_t waiting, int64_t patience_ns);
/* Places a burst and leaves it in progress. queue: the calls that wait must be taken later. */
void probe_begin_burst(struct probe *p, bool queue);
/* Adds the steps of the call to p->used. */
void probe_note_use(struct probe *p, const struct probe_call *call);
/* Checks the work on every number: with single calls, simultaneous calls and each destination. */
void probe_check_work(struct probe *p);

/* ---- probe_learn.c ------------------------------------------------------------------- */

void probe_learn(struct probe *p);
/* Fills in phones for simultaneous calls, after the first caller. avoid is a set of numbers. */
void probe_choose_callers(struct probe *p, const json_t *avoid);

/* ---- probe_sample.c ------------------------------------------------------------------ */

/* Starts a new sample with the latest call, which the application has finished with. */
void probe_sample_begin(struct probe *p);
/* The set of all numbers to which it has sent calls, in any sample. */
json_t *probe_sample_destinations(struct probe *p);
/* Places single calls until it is clear what varies. Returns false early if one is sent to the caller. */
bool probe_sample_calls(struct probe *p, bool any_caller);
/* Places simultaneous calls, and completes p->work. */
void probe_sample_end(struct probe *p);
void probe_sample_free(struct probe *p);

#endif
