/*
 * turns.h - PhoneInit's queues of the phones that want to register, one per CallManager.
 *
 * A phone asks with PhoneRegisterReq, gets PhoneRegisterGrant and ends its turn with
 * PhoneRegisterDone. At most 256 turns are under way at one CallManager, and paced ones begin no faster
 * than the Station Registration Rate. If a CallManager leaves a phone without an answer, all that wait
 * for it are told to look elsewhere. A phone that is removed sends PhoneRegisterDone for node 0, which
 * ends all its turns. A zeroed struct is empty.
 */
#ifndef SIM_PHONE_TURNS_H
#define SIM_PHONE_TURNS_H

#include "sim/phone/phone.h"

struct phone_turn;

struct phone_window {
	struct phone_turn *queue, *granted; /* oldest first; owned */
	uint32_t under_way;		    /* the length of `granted` */
	int64_t next_ns;		    /* no paced turn begins earlier */
};

struct phone_turns {
	struct phone_window window[PHONE_NODES_MAX + 1];
	int64_t timer_ns; /* when PhonePaceTimer fires, if it runs */
};

void sim_turns_request(struct sdl_process *self, struct phone_turns *turns,
		       const struct sdl_signal *sig);
void sim_turns_done(struct sdl_process *self, struct phone_turns *turns,
		    const struct sdl_signal *sig);
/* Handles PhonePaceTimer. */
void sim_turns_resume(struct sdl_process *self, struct phone_turns *turns);
/* Empties the queue of a CallManager whose link is lost. The phones watch the link themselves. */
void sim_turns_clear(struct phone_turns *turns, uint8_t node);
void sim_turns_free(struct phone_turns *turns);
/* Whether PhoneInit has a turn for that node that is queued or under way. */
bool sim_phone_init_busy(struct sdl_process *init, uint8_t node);

#endif
