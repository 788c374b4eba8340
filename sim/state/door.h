/*
 * door.h - what a program holds, asked through its door: processes with states and timers, links,
 * counters, alarms.
 */
#ifndef SIM_HARNESS_DOOR_H
#define SIM_HARNESS_DOOR_H

#include "sim/host/host.h"

struct sim_door_process {
	struct sdl_pid pid;
	char type[32];
	char state[40];
	char label[64];
	int64_t since_ns; /* in that state */
	int64_t born_ns;
	char timers[160]; /* "name 1234 ms, ..." */
	char *waits;	  /* what its state waits for; NULL: nothing, or not asked */
	char *about;	  /* what it says of itself, lines of "name value"; NULL likewise */
};

struct sim_door_link {
	uint8_t node;
	uint16_t app;
	bool in_service;
	int64_t since_ns;
	int reason; /* LinkReason */
	bool cut;
};

struct sim_door {
	bool complete; /* the program answered to the end */
	struct sim_door_process *processes;
	size_t processes_n;
	struct sim_door_link *links;
	size_t links_n;
	int64_t counters[COUNTER_COUNT];
	struct json_t *tallies;	    /* of sdl_tally: {"OBJECT\\NAME\\INSTANCE": value} */
	uint64_t alarms[ALARM_IDS]; /* how often each was raised since the program started */
	uint64_t signals;
	uint64_t unexpected;
};

enum {
	SIM_DOOR_PROCESSES = 1,
	SIM_DOOR_LINKS = 2,
	SIM_DOOR_COUNTERS = 4,
	SIM_DOOR_ALARMS = 8,
	SIM_DOOR_ABOUT = 16,
	SIM_DOOR_TALLIES = 32
};

/* Asks one program and waits for its answer, at most until the deadline; a program that does not
 * answer leaves complete = false. Free with sim_door_free in any case. type 0, label NULL: all. */
int sim_door_ask(struct sim_host *host, struct sim_program *program, int what, uint8_t type,
		 const char *label, int64_t deadline_ns, struct sim_door *door,
		 struct sim_error *err);
/* Asks for the processes of the named type, or for all if it is NULL. The program visits no others.
 * Returns door->complete. */
bool sim_door_ask_type(struct sim_host *host, struct sim_program *program, int what,
		       const char *type, int64_t timeout_ns, struct sim_door *door);
/* Virtual host: the same, looked at instead of asked: it changes nothing and takes no time. Counters and
 * alarms are not looked at. */
void sim_door_look(struct sim_host *host, const struct sim_program *program, int what,
		   struct sim_door *door);
/* Whether processes of that type represent a registered device, and have its name as their label. */
bool sim_door_is_station(const char *type);
/* Virtual host: visits each of those in a CallManager, without copying anything. */
typedef void sim_station_visit(void *arg, const char *device, const char *state, int64_t born_ns);
void sim_door_each_station(struct sim_host *host, const struct sim_program *callmanager,
			   sim_station_visit *visit, void *arg);
void sim_door_free(struct sim_door *door);
/* The value of the nth line "name value" of what a process says of itself, up to the line's end; NULL:
 * there is none. */
const char *sim_door_fact(const struct sim_door_process *process, const char *name, size_t nth);

/* Whether a list of a program's processes shows its Cc in Code Yellow. */
bool sim_in_code_yellow(const struct sim_door *door);

/* Describes an overloaded program, for status and why. Returns text. */
const char *sim_overload_text(const struct sim_program *program, const struct sim_door *door,
			      char *text, size_t size);

#endif
