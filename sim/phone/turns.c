/* The order and rate in which phones register. */
#include "sim/phone/turns.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/base/checked.h"

#define REGISTRATIONS_MAX 256
#define NS_PER_S	  INT64_C(1000000000)

struct phone_turn {
	struct phone_turn *prev, *next;
	struct sdl_pid phone;
	bool paced;
};

static void discard(struct phone_turn **list, struct phone_turn *turn)
{
	DL_DELETE(*list, turn);
	free(turn);
}

/* Removes the phone's oldest turn from a list. Returns whether it had one. */
static bool take(struct phone_turn **list, struct sdl_pid phone)
{
	struct phone_turn *turn = *list;

	while (turn && !sdl_pid_equal(turn->phone, phone))
		turn = turn->next;
	if (turn)
		discard(list, turn);
	return turn != NULL;
}

static void answer_first(struct sdl_process *self, struct phone_window *w, uint8_t node,
			 bool silent)
{
	struct phone_turn *turn = w->queue;
	PhoneRegistration grant = PHONE_REGISTRATION__INIT;

	grant.node = node;
	grant.has_paced = grant.paced = turn->paced;
	grant.has_silent = grant.silent = silent;
	sdl_send(self, turn->phone, SIG_PhoneRegisterGrant, &grant);
	if (silent) {
		discard(&w->queue, turn);
		return;
	}
	DL_DELETE(w->queue, turn);
	DL_APPEND(w->granted, turn);
	w->under_way++;
}

/* Whether a paced turn may begin now. If not, the timer runs until one may. */
static bool take_slot(struct sdl_process *self, struct phone_turns *turns, struct phone_window *w)
{
	const struct param_set *params = sdl_params(self);
	const int64_t rate = param_value(params, PARAM_STATION_REGISTRATION_RATE) * params->speed;
	const int64_t now = sdl_now(self), gap = rate ? NS_PER_S / rate : 0;

	if (now >= w->next_ns) {
		/* A timer that fires a little late does not lower the rate. */
		w->next_ns = (now - w->next_ns < gap ? w->next_ns : now) + gap;
		return true;
	}
	if (!sdl_timer_running(self, SIG_PhonePaceTimer) || w->next_ns < turns->timer_ns) {
		turns->timer_ns = w->next_ns;
		sdl_timer_start(self, SIG_PhonePaceTimer, w->next_ns - now);
	}
	return false;
}

/* At the first start, phones that found their backup first must return at once, so their requests for
 * tokens must all fit into the fallback queue. */
static int64_t concurrency(struct sdl_process *self, const struct phone_turn *turn)
{
	const struct param_set *params = sdl_params(self);
	const int64_t depth = param_value(params, PARAM_FALLBACK_QUEUE_DEPTH);

	if (turn->paced || !param_value(params, PARAM_STATION_REGISTRATION_RATE))
		return REGISTRATIONS_MAX;
	return depth > 0 && depth < REGISTRATIONS_MAX ? depth : REGISTRATIONS_MAX;
}

static void grant(struct sdl_process *self, struct phone_turns *turns, uint8_t node)
{
	struct phone_window *w = &turns->window[node];

	while (w->queue && w->under_way < concurrency(self, w->queue) &&
	       (!w->queue->paced || take_slot(self, turns, w)))
		answer_first(self, w, node, false);
}

void sim_turns_request(struct sdl_process *self, struct phone_turns *turns,
		       const struct sdl_signal *sig)
{
	const PhoneRegistration *req = sig->msg;
	const uint8_t node = (uint8_t)req->node;
	struct phone_turn *turn;

	/* If the link was lost since the phone asked, the phone has been told or is about to be. */
	if (!sim_phone_cm_usable(self, node))
		return;
	turn = checked_malloc(sizeof(*turn));
	*turn = (struct phone_turn){ .phone = sig->from, .paced = req->paced };
	DL_APPEND(turns->window[node].queue, turn);
	grant(self, turns, node);
}

static void withdraw(struct sdl_process *self, struct phone_turns *turns, struct sdl_pid phone)
{
	for (struct phone_window *w = turns->window; w <= &turns->window[PHONE_NODES_MAX]; w++) {
		while (take(&w->queue, phone))
			;
		while (take(&w->granted, phone))
			w->under_way--;
	}
	sim_turns_resume(self, turns);
}

void sim_turns_done(struct sdl_process *self, struct phone_turns *turns,
		    const struct sdl_signal *sig)
{
	const PhoneRegistration *done = sig->msg;
	struct phone_window *w;

	if (!done->node || done->node > PHONE_NODES_MAX) {
		withdraw(self, turns, sig->from);
		return;
	}
	w = &turns->window[done->node];
	w->under_way -= take(&w->granted, sig->from);
	if (done->paced)
		w->next_ns = sdl_now(self);
	while (done->silent && w->queue)
		answer_first(self, w, (uint8_t)done->node, true);
	grant(self, turns, (uint8_t)done->node);
}

void sim_turns_resume(struct sdl_process *self, struct phone_turns *turns)
{
	for (uint8_t node = 1; node <= PHONE_NODES_MAX; node++)
		grant(self, turns, node);
}

void sim_turns_clear(struct phone_turns *turns, uint8_t node)
{
	struct phone_window *w = &turns->window[node];

	w->under_way = 0;
	while (w->queue)
		discard(&w->queue, w->queue);
	while (w->granted)
		discard(&w->granted, w->granted);
}

void sim_turns_free(struct phone_turns *turns)
{
	for (uint8_t node = 1; node <= PHONE_NODES_MAX; node++)
		sim_turns_clear(turns, node);
}
