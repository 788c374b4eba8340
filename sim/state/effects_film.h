/*
 * effects_film.h - the causes that a film records.
 *
 * A film reads the logs by itself, so it has a tracker of its own that shares its state. A cause is
 * the number of a fault or repair, or 0 if there is none. It holds for the entry followed last.
 */
#ifndef SIM_STATE_EFFECTS_FILM_H
#define SIM_STATE_EFFECTS_FILM_H

#include "sim/state/calls.h"

struct effects;

/* The fault entries of one command have one number. */
static inline uint32_t effects_number(const struct sdl_record_entry *entry)
{
	return entry->tag.seq ? entry->tag.seq : (uint32_t)entry->seq;
}

/* The caller keeps the state, and passes its changes and call events on. */
struct effects *effects_new(struct sim_host *host, struct cluster_state *state);
void effects_destroy(struct effects *all);
/* Use this in place of state_follow(). */
void effects_follow(void *arg, const struct sdl_record_entry *entry);
state_change effects_on_change;
call_observer effects_on_call;

/* Why a device or an application's provider has changed. It has lost and gained those nodes, or 0. */
uint32_t effects_cause_of_device(struct effects *all, const char *name, uint8_t lost,
				 uint8_t gained);
/* The fault that has touched the device's newest call. */
uint32_t effects_cause_of_call(const struct effects *all, const char *device);
uint32_t effects_cause_of_program(const struct effects *all, const struct state_program *p);
/* The link had been in its previous state since that time. */
uint32_t effects_cause_of_link(const struct effects *all, const struct state_program *from,
			       const struct state_program *to, bool up, int64_t since_ns);

#endif
