/*
 * connection.h - a phone's own connection to its CallManager, and what it knows of the other members
 * of its group.
 *
 * All phones share one SDL link per CallManager. A phone whose path to a node is interrupted (see
 * sim/media/network.h) imitates TCP on top of that link: signals are held in both directions until
 * the path returns, a closed link goes unnoticed, and what is held is discarded if the phone gives up.
 *
 * A member is "down" from when the phone loses it or finds it silent until it answers a poll.
 * A phone always polls the members that it is not registered with.
 *
 * Source: PHN-01..09. The functions are for processes whose data begins with a struct sim_phone.
 */
#ifndef SIM_PHONE_CONNECTION_H
#define SIM_PHONE_CONNECTION_H

#include "sim/phone/phone.h"

/* Notes in the event log, by which a scenario follows a key press that the phone could not send. */
#define PHONE_NOTE_HELD	     "connection: signal held"
#define PHONE_NOTE_SENT	     "connection: held signals sent"
#define PHONE_NOTE_DISCARDED "connection: held signals discarded"

struct phone_held;

struct phone_connection {
	uint64_t number;			 /* see StationClosed; 0 until the first one */
	uint64_t down;				 /* a bit per node */
	uint64_t polled;			 /* a bit per node whose answer is outstanding */
	struct phone_held *held;		 /* outgoing signals, oldest first; owned */
	int64_t avoid_until_ns[PHONE_GROUP_MAX]; /* by rank in the group */
	bool closed;   /* by the CallManager, which the phone cannot know yet */
	bool reported; /* StationPathLost was sent, and its probe has not arrived */
};

/* 0 for a number that cannot be a node of a phone. */
#define PHONE_NODE_BIT(node) ((node) < 64 ? UINT64_C(1) << (node) : 0)

/* Whether packets get from this phone to that node, and back. */
bool sim_connection_reaches(struct sdl_process *self, uint8_t node);
/* Whether the phone would try that node now. A refusal marks it down. */
bool sim_connection_usable(struct sdl_process *self, uint8_t node);
/* Whether the Station Failed Node Avoid Time of that node is running. */
bool sim_connection_avoids(struct sdl_process *self, uint8_t node);
/* How long the phone waits for the answer to a request or poll. */
int64_t sim_connection_answer_ns(struct sdl_process *self);

/* Begins a new connection to `at`. */
void sim_connection_open(struct sdl_process *self);
/* Sends to the phone's process in its CallManager, or holds the signal. */
void sim_phone_to_station(struct sdl_process *self, uint16_t number, const void *msg);
/* Notifies the phone's process in its CallManager that TCP would get no acknowledgments from now on.
 * This is part of the simulation, so it needs neither power nor a path. */
void sim_connection_interrupt(struct sdl_process *self);
/* The path to `at` is open again: sends what is held. */
void sim_connection_resume(struct sdl_process *self);
/* The connection is over: discards what is held, and stops its timers. */
void sim_connection_end(struct sdl_process *self);
/* The phone gives `at` up, and says so if it can. */
void sim_connection_abandon(struct sdl_process *self);
/* The phone has lost power, and forgets what it knew. Its connection must have ended. */
void sim_connection_reset(struct sdl_process *self);
void sim_connection_free(struct phone_connection *connection);

/* Starts the keepalives of a new registration, and the polls, each at a random phase. */
void sim_connection_supervise(struct sdl_process *self);
/* A keepalive is due. The first one that is outstanding starts StationSilenceTimer. */
void sim_connection_keepalive(struct sdl_process *self);
/* The CallManager has stopped answering keepalives. */
void sim_connection_missed(struct sdl_process *self);

void sim_connection_mark_down(struct sdl_process *self, uint8_t node);
/* Polls the members that are due, and starts the timer for the next time. */
void sim_connection_poll(struct sdl_process *self);
/* Starts that timer, if there is anything to poll. */
void sim_connection_poll_later(struct sdl_process *self);
/* Handles StationPollAck. False: it came too late to count. */
bool sim_connection_answered(struct sdl_process *self, const struct sdl_signal *sig);

/* sdl_type.admit of phones. */
enum sdl_admission sim_connection_admit(struct sdl_process *self, const struct sdl_signal *sig);

#endif
