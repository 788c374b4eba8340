/*
 * probe.h - probe(): checks that any application is in service and handles calls as it normally does.
 *
 * docs/drill.md describes the functions and the rules. probe.c has the Lua interface, probe_service.c
 * judges providers and lines, probe_call.c judges calls, and probe_learn.c finds out what is normal.
 * Steps run in the scenario's main function and let time pass with probe_tick. A step that fails does
 * not return. The findings go to run->probe.
 */
#ifndef SIM_SCRIPT_PROBE_PROBE_H
#define SIM_SCRIPT_PROBE_PROBE_H

#include "sim/script/engine.h"
#include "sim/script/probe/probe_view.h"

#define PROBE_SECOND INT64_C(1000000000)
/* The time that an application gets to process an event. */
#define PROBE_SETTLE_NS PROBE_SECOND
/* An application that opens nothing for this long has finished its startup. */
#define PROBE_IDLE_NS	(5 * PROBE_SECOND)
#define PROBE_TEXT_SIZE 120

struct probe {
	struct engine *e;
	const struct sim_topology *topology;
	const struct sim_device *devices;
	struct probe_view view;
	struct param_set params;
	char number[CTI_DN_MAX + 1];
	int64_t recovery_ns; /* allowed from the detection of a fault */
	int64_t pause_ns;    /* after this long without an action, it has finished with a call */

	/* Its normal behavior. */
	unsigned actions;
	int64_t reacts_ns, takes_ns; /* from the offer to its first and its last action */
	int64_t keeps_ns;	     /* it is known to keep a connected call this long */

	/* The call that was in progress at the fault. */
	struct {
		unsigned callmanager; /* 0 = the application had none */
		uint64_t incarnation; /* of the application */
		bool connected;
		bool dependent; /* it needs the application, and the caller has not hung up */
	} interrupted;
	const char *answered; /* the phone that the probe has answered; NULL = none */
	bool faulted;
	size_t step;	      /* its place in run->judged */
	struct sim_pace pace; /* since the last fault or repair */
};

/* ---- probe.c ------------------------------------------------------------------------- */

int64_t probe_now(const struct probe *p);
/* Lets a moment pass and updates the view. Fails if the application has exited. */
void probe_tick(struct probe *p);
/* Whether span has passed since then, not counting the time spent waiting for a processor. */
bool probe_expired(const struct probe *p, int64_t since_ns, int64_t span_ns);
void probe_pause(struct probe *p, int64_t span_ns);
/* Ends the run as unknown if the machine was too busy to judge the application. */
void probe_check_load(struct probe *p);
/* Ends the run. code is a stable name for the cause; docs/drill.md lists them. */
__attribute__((noreturn, format(printf, 4, 5))) void
probe_fail(struct probe *p, enum sim_exit verdict, const char *code, const char *format, ...);
/* Records a finding, and takes the value. */
void probe_found(struct probe *p, const char *key, json_t *value);
json_t *probe_ms(int64_t ns);
/* "answer, media"; returns text. */
const char *probe_actions_text(unsigned actions, char text[PROBE_TEXT_SIZE]);
/* " CallAnswer was refused with X.", or ""; returns text. */
const char *probe_refusal_text(const struct probe *p, char text[PROBE_TEXT_SIZE]);

/* ---- probe_service.c ----------------------------------------------------------------- */

/* Waits until the wanted lines are in service or, if none is wanted, until any line is. */
void probe_await_start(struct probe *p, int64_t within_ns);
void probe_await_detection(struct probe *p);
/* Waits until each wanted line and each phone is on its best working CallManager, if it has one. */
void probe_await_service(struct probe *p);
/* The names of the devices that should be in service and are not. */
json_t *probe_missing_devices(const struct probe *p);
__attribute__((noreturn)) void probe_fail_exited(struct probe *p);

/* ---- probe_call.c -------------------------------------------------------------------- */

/* Places a call. Returns whether it has reached the application. */
bool probe_dial(struct probe *p);
/* Returns whether the application has completed its normal actions in time. */
bool probe_await_actions(struct probe *p, int64_t since_ns);
/* Answers the phone that rings, if necessary. Returns whether the caller is connected. */
bool probe_connect(struct probe *p);
void probe_hang_up(struct probe *p);
/* Places a call and leaves it ringing or connected. */
void probe_begin_call(struct probe *p, bool connected);
/* Waits for service after a fault or repair, and judges and ends the call that was in progress. */
void probe_recover(struct probe *p);
/* Places a call, which the application must handle normally, and ends it. */
void probe_check_call(struct probe *p);

/* ---- probe_learn.c ------------------------------------------------------------------- */

void probe_learn(struct probe *p);

#endif
