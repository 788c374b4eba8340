/* The order and rate in which phones register. */
#include "sim/phone/turns.h"

#include <stdlib.h>

#define REGISTRATIONS_MAX 256
#define NS_PER_S	  INT64_C(1000000000)

static void push(struct phone_window *w, struct phone_turn turn)
{
	if (w->length == w->size) {
		uint32_t size = w->size ? 2 * w->size : 64;
		struct phone_turn *queue = calloc(size, sizeof(*queue));

		if (!queue)
			abort();
		for (uint32_t i = 0; i < w->length; i++)
			queue[i] = w->queue[(w->head + i) % w->size];
		free(w->queue);
		w->queue = queue;
		w->size = size;
		w->head = 0;
	}
	w->queue[(w->head + w->length++) % w->size] = turn;
}

static void answer_first(struct sdl_process *self, struct phone_window *w, uint8_t node,
			 bool silent)
{
	const struct phone_turn turn = w->queue[w->head];
	PhoneRegistration grant = PHONE_REGISTRATION__INIT;

	w->head = (w->head + 1) % w->size;
	w->length--;
	w->under_way += !silent;
	grant.node = node;
	grant.has_paced = grant.paced = turn.paced;
	grant.has_silent = grant.silent = silent;
	sdl_send(self, turn.phone, SIG_PhoneRegisterGrant, &grant);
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

	while (w->length > 0 && w->under_way < concurrency(self, &w->queue[w->head]) &&
	       (!w->queue[w->head].paced || take_slot(self, turns, w)))
		answer_first(self, w, node, false);
}

/* Phones ask for members of their groups, which were checked. Other requests are ignored. */
static struct phone_window *window_of(struct sdl_process *self, struct phone_turns *turns,
				      const PhoneRegistration *about)
{
	if (about->node > 0 && about->node <= PHONE_NODES_MAX)
		return &turns->window[about->node];
	sdl_info(self, "there is no node %u", (unsigned)about->node);
	return NULL;
}

void sim_turns_request(struct sdl_process *self, struct phone_turns *turns,
		       const struct sdl_signal *sig)
{
	const PhoneRegistration *req = sig->msg;
	struct phone_window *w = window_of(self, turns, req);

	/* If the link was lost since the phone asked, the phone has been told or is about to be. */
	if (!w || !sim_phone_cm_usable(self, (uint8_t)req->node))
		return;
	push(w, (struct phone_turn){ sig->from, req->paced });
	grant(self, turns, (uint8_t)req->node);
}

void sim_turns_done(struct sdl_process *self, struct phone_turns *turns,
		    const PhoneRegistration *done)
{
	struct phone_window *w = window_of(self, turns, done);

	if (!w)
		return;
	if (w->under_way > 0)
		w->under_way--;
	if (done->paced)
		w->next_ns = sdl_now(self);
	while (done->silent && w->length > 0)
		answer_first(self, w, (uint8_t)done->node, true);
	grant(self, turns, (uint8_t)done->node);
}

void sim_turns_withdraw(struct phone_turns *turns, struct sdl_pid phone)
{
	for (struct phone_window *w = turns->window; w <= &turns->window[PHONE_NODES_MAX]; w++) {
		uint32_t kept = 0;

		for (uint32_t i = 0; i < w->length; i++)
			if (!sdl_pid_equal(w->queue[(w->head + i) % w->size].phone, phone))
				w->queue[(w->head + kept++) % w->size] =
					w->queue[(w->head + i) % w->size];
		w->length = kept;
	}
}

void sim_turns_resume(struct sdl_process *self, struct phone_turns *turns)
{
	for (uint8_t node = 1; node <= PHONE_NODES_MAX; node++)
		grant(self, turns, node);
}

void sim_turns_clear(struct phone_turns *turns, uint8_t node)
{
	turns->window[node].under_way = 0;
	turns->window[node].length = 0;
}

void sim_turns_free(struct phone_turns *turns)
{
	for (size_t i = 0; i <= PHONE_NODES_MAX; i++)
		free(turns->window[i].queue);
}
