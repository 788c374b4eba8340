/*
 * place.h - where a phone is registered, or tries to be: what phones of any protocol share.
 *
 * Holds the CallManager group, the member it deals with, the better one it would fall back to, and
 * who has rejected it. Links of both members are watched. Registrations are paced by PhoneInit.
 */
#ifndef SIM_PHONE_PLACE_H
#define SIM_PHONE_PLACE_H

#include "common/msg/messages.h"
#include "sim/phone/phone.h"

struct phone_place {
	uint8_t group_n;
	uint8_t group[PHONE_GROUP_MAX]; /* first = primary */
	uint8_t at;			/* node where it is registered, or tries to be; 0 = none */
	uint8_t target;			/* node that it would fall back to; 0 = none */
	uint8_t turn;			/* node for which it holds a grant; 0 = none */
	bool paced;			/* this is not the first start of the cluster */
	uint64_t refused;		/* bit per node that rejected it in this round */
	struct sdl_pid station;		/* its process in the CallManager */
	bool reset_due;			/* to register anew, when its calls have ended */
	bool starts_anew;		/* ... and to start anew before */
	bool booting;			/* does so */
	uint8_t missed;			/* keepalives without an answer */
	uint8_t regroups;		/* responses in a row that gave it another group */
	uint32_t keepalive_s;

	/* The group that it reads when it boots; 0 = no member. */
	uint8_t configured[PHONE_GROUP_MAX];
};

/* True if that is another group than before. */
bool sim_place_take_group(struct phone_place *p, const uint32_t *group, size_t n);
/* Sets the group that it reads when it boots. */
void sim_place_configure(struct phone_place *p, const uint32_t *group, size_t n);
/* Starts the Station Reboot Timer if the configured group has a member that the phone does not know. */
void sim_place_plan_reboot(struct sdl_process *self, const struct phone_place *p);
/* Whether such a member is available. */
bool sim_place_reboot_helps(struct sdl_process *self, const struct phone_place *p);
/* Place in the group, first = 0; behind all members for a node that is none. */
unsigned sim_place_rank(const struct phone_place *p, uint8_t node);
/* Sets `at` or `target`; the links of both are watched. */
void sim_place_set(struct sdl_process *self, struct phone_place *p, uint8_t *which, uint8_t node);
/* Ends its turn, if it has one. silent: the CallManager did not answer. */
void sim_place_done(struct sdl_process *self, struct phone_place *p, bool silent);

/* Registers anew from the top of the group: false = there is no member to be had. Otherwise it
 * has asked for its turn at `at`, if it reaches that node. */
bool sim_place_choose(struct sdl_process *self, struct phone_place *p);
/* Starts anew, if it was told to: true = it is nowhere meanwhile. */
bool sim_place_boot(struct sdl_process *self, struct phone_place *p);
/* Idle, and not at the best member: asks for its turn there (CMF-15). */
void sim_place_improve(struct sdl_process *self, struct phone_place *p);
/* Registered by that process, which wants to hear of the phone at that interval. */
void sim_place_registered(struct sdl_process *self, struct phone_place *p, struct sdl_pid station,
			  uint32_t keepalive_s);
/* Stays at `at`, and asks the better member again after that time. */
void sim_place_stay(struct sdl_process *self, struct phone_place *p, int64_t wait_ns);
/* It has left `at` for `target`, where it registers now. */
void sim_place_move(struct sdl_process *self, struct phone_place *p);
/* It is registered nowhere, and waits for nothing. */
void sim_place_none(struct sdl_process *self, struct phone_place *p);

#endif
