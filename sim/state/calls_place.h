/*
 * calls_place.h - places a call in a simulation as a user would, and follows it to its end.
 *
 * The caller hangs up any other call and dials. The first device that really rings answers, and both
 * ends then listen. All this changes the cluster, so a prediction does it in a copy (sim/host/copy.h).
 */
#ifndef SIM_STATE_CALLS_PLACE_H
#define SIM_STATE_CALLS_PLACE_H

#include "sim/state/calls.h"

#define CALL_PATIENCE_S	 200
#define CALL_ANSWERS_MAX 8

/* How far a call was followed. */
enum call_reach {
	REACH_END,
	REACH_CALLMANAGER, /* by a trial */
	REACH_APPLICATION,
	REACH_FAR_END,
};

struct call_order {
	const char *caller; /* see call_has_keys() */
	unsigned line;	    /* the line's index; 0 = the phone chooses */
	const char *number;
	/* Stop at any application, and at a trunk whose far end is not simulated. Otherwise it stops only
	 * at an application that has been offered the call and does nothing. */
	bool stays_inside;
	uint8_t application; /* the node of the only application that counts; 0 = any */
};

struct call_placed {
	struct call *call; /* NULL if it reached no CallManager */
	enum call_reach reach;
	bool connected; /* as the caller sees it */
	bool works;	/* it was answered, and audio flows in both directions */
	bool held; /* it works, but the other party has it on hold, so that audio is not checked */
	bool hung_up; /* the caller had to end another call first */
	/* The device that answered or at which it was left, and the number there; "" = none. */
	char device[SIM_NAME_SIZE], number[CALL_NUMBER_SIZE];
	int64_t dialed_ns, arrived_ns, ended_ns; /* it arrives at that device, or fails */
	struct call_answer {
		char device[SIM_NAME_SIZE];
		int64_t at_ns;
	} answers[CALL_ANSWERS_MAX]; /* each press of the answer key */
	size_t answers_n;
};

/* Whether the device is a simulated phone, gateway or outside peer. */
bool call_has_keys(const struct sim_host *host, const char *device);
/* What such a device displays, as a state that has only that one process, if any. */
struct cluster_state *call_display(struct sim_host *host, const char *device);
const struct state_shown *call_shown(const struct cluster_state *display);
void call_press(struct sim_host *host, const char *device, const char *key, const char *number,
		unsigned line);

void calls_place(struct sim_host *host, const struct call_order *order, struct call_placed *r);

/* calls_headline.c: "A call from 1001 to 1002 would ...". Without a full stop. */
void call_forecast(const struct call_names *names, const struct call_placed *r,
		   struct sdl_text *text);

#endif
