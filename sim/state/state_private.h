/* state_private.h - what the two sources of a cluster_state share. */
#ifndef SIM_STATE_STATE_PRIVATE_H
#define SIM_STATE_STATE_PRIVATE_H

#include "sim/state/state.h"

/* Lookups in a large cluster mostly wait for memory, so tables grow before their chains get long. */
#undef HASH_BKT_CAPACITY_THRESH
#define HASH_BKT_CAPACITY_THRESH 4U

/* Frees a list whose elements have a member `next`. */
#define FREE_LIST(head)                                                                            \
	for (void *next_; (head); (head) = next_) {                                                \
		next_ = (head)->next;                                                              \
		free(head);                                                                        \
	}

/* The processes that have one label. */
struct state_subject {
	struct state_process *first;
	struct state_program *server; /* that counts it in `serving` */
	struct film_thing *filmed; /* the device in a film that follows this state; may be NULL */
	int64_t changed_ns;
	UT_hash_handle hh;
	char name[];
};

/* The id is the packed pid, or an observer's device handle. */
struct state_process *state_add(struct cluster_state *s, struct state_program *program, uint64_t id,
				enum state_role role, const char *label);
struct state_process *state_find(const struct cluster_state *s, const struct state_program *program,
				 uint64_t id);
void state_remove(struct cluster_state *s, struct state_process *p);

const struct state_process *state_server_of(const struct state_subject *device);
/* Replaces the programs and processes of a state that follows the log with *answers, which is destroyed.
 * Reports the ends of those that are gone, and then each process as a change. */
void state_replace(struct cluster_state *s, struct cluster_state **answers);

/* The process's details, to be changed. */
struct state_details *state_details_of(struct state_process *p);
/* The service of a trunk after that alarm; SERVICES if the alarm is about something else. */
enum state_service state_service_of(enum alarm_id alarm);

/* Reads a new process's description of itself, which may be NULL, and keeps that memory. */
void state_describe(struct state_process *p, char *lines);
/* Sets the process's type, state, phase and what it waits for. */
void state_enter(struct state_process *p, uint16_t state);
/* The number of the state with that name. */
uint16_t state_number(struct sdl_pid pid, const char *name);
/* The nth process type of a program that has the role, or 0. */
uint8_t state_type_with(uint16_t app, enum state_role role, unsigned nth);

#endif
