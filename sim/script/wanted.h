/* wanted.h - an expectation: who, which events in order, with which fields. */
#ifndef SIM_SCRIPT_WANTED_H
#define SIM_SCRIPT_WANTED_H

#include "sim/script/engine.h"

#define WANTED_STEPS  16
#define WANTED_FIELDS 16

struct wanted_step {
	uint16_t signal;  /* SIG_NONE: an alarm */
	const char *name; /* of the signal or alarm */
	const char *fields[WANTED_FIELDS];
	const char *values[WANTED_FIELDS];
	unsigned fields_n;
};

struct wanted {
	struct actor actor;
	const struct sim_topology *topology; /* borrowed; names of nodes */
	struct wanted_step steps[WANTED_STEPS];
	unsigned steps_n;
	unsigned times; /* how often all steps have to be met */
	bool times_said;
	int64_t within_ns; /* -1 = not said */
	bool has_after;	   /* from_ns is when an event was: within counts from there */
	bool has_from;
	size_t from;
	int64_t from_ns;
	char clause[40];
	char texts[4096]; /* values, kept here: Lua's may go */
	size_t texts_n;
};

/* Reads the arguments 1 to n of expect, never, seen, on (1 = who); raises what is wrong with
 * them. */
void wanted_read(lua_State *L, int n, struct wanted *w);
/* "ivr: DeviceInService CTIRP_5000 at ccm1". */
void wanted_print(const struct wanted *w, char *buf, size_t size);
/* One event of it, without what the event before it has said already. */
void wanted_print_step(const struct wanted *w, unsigned i, char *buf, size_t size);
/* What the step wants there; "" = anything. */
const char *wanted_field(const struct wanted_step *step, const char *field);

/* The device that it is about, "" = none or several. */
const char *wanted_device(const struct wanted *w);

#endif
