/* Predicts a call while the faults are still in force, and then makes it with the same keys at the same
 * times. The displays of the phones and gateways decide whether the prediction was right. */
#include "sim/verify/invariants/watch_private.h"

#include <string.h>

#include "common/base/quick_text.h"
#include "common/db/db.h"
#include "sim/base/json_text.h"
#include "sim/host/copy.h"
#include "sim/host/fault/clear.h"
#include "sim/host/outside.h"
#include "sim/state/calls_place.h"
#include "sim/topology/trunk_place.h"

#define SETTLE_NS   INT64_C(3000000)
#define LOOK_NS	    INT64_C(2000000000)
#define RESULT_SIZE 8192

struct check {
	struct watch *w;
	struct call_order order;
	char number[DB_DN];
	unsigned calls_before, ringing_before, connected_before;
	int64_t pressed_ns;
	bool alone, rang;
};

static const char *or_none(const char *text)
{
	return text ? text : "";
}

static json_t *predict(struct sim_host *copy, void *arg)
{
	const struct check *x = arg;
	json_t *answers = json_array();
	struct call_route route = { 0 };
	struct call_placed r;

	calls_place(copy, &x->order, &r);
	if (r.call)
		route = call_route(r.call);
	for (size_t i = 0; i < r.answers_n; i++)
		json_array_append_new(answers,
				      json_pack("{s:s, s:I}", "device", r.answers[i].device, "at",
						(json_int_t)r.answers[i].at_ns));
	return json_pack("{s:b, s:b, s:b, s:s, s:s, s:s, s:i, s:I, s:o}", "works", r.works, "held",
			 r.held, "hung_up", r.hung_up, "device", r.device, "gateway",
			 or_none(route.gateway), "sent", or_none(route.sent), "cause",
			 r.call ? (int)r.call->cause : 0, "at", (json_int_t)r.ended_ns, "answers",
			 answers);
}

/* The calls in that state on one device or, with NULL, on all phones and gateways. An outside peer
 * also shows a call as ringing if it has only sent 100 Trying. */
static unsigned count(struct sim_host *host, const char *device, enum display_state state,
		      enum display_audio audio)
{
	struct cluster_state *s = state_new(host);
	struct state_program *phones = state_program_at(s, SIM_NODE_PHONES, SDL_APP_PHONES);
	unsigned n = 0;

	if (phones)
		state_look(s, phones, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT, ROLE_ANY, device);
	STATE_EACH (p, s, device, ROLE_ANY)
		for (const struct state_shown *call = p->details->shown; call; call = call->next)
			n += call->state == state && call->audio >= audio &&
			     (device || p->role != ROLE_OUTSIDE_PEER);
	state_destroy(&s);
	return n;
}

static const struct call *placed(const struct check *x)
{
	const struct calls *all = x->w->story->calls;

	for (unsigned n = all->made; n > x->calls_before; n--) {
		const struct call *c = calls_numbered(all, n);

		if (c && c->parties && c->parties->outgoing &&
		    !strcmp(c->parties->device->name, x->order.caller))
			return c;
	}
	return NULL;
}

/* Whether a new call has joined the caller to an older one with audio, such as a parked call. */
static bool has_retrieved(const struct check *x)
{
	const struct calls *all = x->w->story->calls;
	const struct call_device *d = calls_device(all, x->order.caller);
	const struct call *old = d ? calls_numbered(all, d->last_call) : NULL;

	for (unsigned n = all->made; old && n > x->calls_before; n--) {
		const struct call *c = calls_numbered(all, n);

		for (const struct call_step *s = c && c != old ? c->steps : NULL; s; s = s->next)
			if (s->note->kind == NOTED(JOINED) && s->note->gci == old->gci)
				return call_route(old).audio == CALL_AUDIO_BOTH;
	}
	return false;
}

static bool is_broken(void *w)
{
	watch_look(w);
	return ((struct watch *)w)->breach.broken;
}

/* A call that has ended for its caller can still reach a phone over a slow link. */
static bool has_straggler(const struct check *x)
{
	for (unsigned n = x->calls_before; n; n--) {
		const struct call *c = calls_numbered(x->w->story->calls, n);

		if (c && c->steps && c->steps->prev->at_ns >= x->pressed_ns)
			return true;
	}
	return false;
}

static bool pass(struct check *x, const json_t *moment)
{
	const int64_t at_ns = json_integer_value(json_object_get(moment, "at"));
	struct sim_host *host = x->w->host;

	while (sim_host_now(host) < at_ns) {
		const int64_t next_ns = sim_host_now(host) + LOOK_NS;

		if (sim_host_until(host, is_broken, x->w, next_ns < at_ns ? next_ns : at_ns) ==
			    SIM_BROKEN ||
		    x->w->breach.broken)
			return false;
		x->rang |= x->alone && x->w->story->calls->made == x->calls_before + 1 &&
			   placed(x) && !has_straggler(x) &&
			   count(host, NULL, DISPLAY_RINGING, DISPLAY_SILENT) > x->ringing_before;
	}
	sim_host_until(host, NULL, NULL, at_ns);
	return !is_broken(x->w);
}

/* Returns what is wrong, or NULL. */
static const char *judge(const struct check *x, const json_t *said)
{
	struct sim_host *host = x->w->host;
	const struct call *c = placed(x);
	const struct call_route route = c ? call_route(c) : (struct call_route){ 0 };
	const char *device = sim_json_string(said, "device");
	const bool talks = count(host, x->order.caller, DISPLAY_CONNECTED, DISPLAY_OPEN) &&
			   (route.audio == CALL_AUDIO_BOTH || has_retrieved(x));

	if (c && (strcmp(or_none(route.gateway), sim_json_string(said, "gateway")) != 0 ||
		  strcmp(or_none(route.sent), sim_json_string(said, "sent")) != 0))
		return "it has another gateway or number";
	if (c && c->cause != json_integer_value(json_object_get(said, "cause")))
		return "it has another cause";
	if (json_is_true(json_object_get(said, "held")))
		return count(host, x->order.caller, DISPLAY_CONNECTED, DISPLAY_SILENT) &&
				       (!call_has_keys(host, device) ||
					count(host, device, DISPLAY_ONHOLD, DISPLAY_SILENT))
			       ? NULL
			       : "the caller is not on hold";
	if (json_is_true(json_object_get(said, "works")))
		return !talks ? "the caller has no connected call with audio"
		       : call_has_keys(host, device) &&
				       !count(host, device, DISPLAY_CONNECTED, DISPLAY_OPEN)
			       ? "the called device has no connected call with audio"
			       : NULL;
	if (c &&
	    count(host, x->order.caller, DISPLAY_CONNECTED, DISPLAY_HEARD) > x->connected_before &&
	    talks && count(host, or_none(route.answered_by), DISPLAY_CONNECTED, DISPLAY_HEARD))
		return "it works";
	return x->rang && !json_array_size(json_object_get(said, "answers")) ? "a phone has rung"
									     : NULL;
}

static void call(struct check *x, const json_t *said)
{
	struct sim_host *host = x->w->host;
	const char *wrong = NULL;
	const json_t *answer;
	char *text;
	size_t i;

	x->calls_before = x->w->story->calls->made;
	x->alone = !x->w->story->calls->live;
	x->ringing_before = count(host, NULL, DISPLAY_RINGING, DISPLAY_SILENT);
	x->connected_before = count(host, x->order.caller, DISPLAY_CONNECTED, DISPLAY_HEARD);
	x->pressed_ns = sim_host_now(host);
	call_press(host, x->order.caller, "call", x->number, 0);
	json_array_foreach(json_object_get(said, "answers"), i, answer)
	{
		if (!pass(x, answer))
			return;
		if (!count(host, sim_json_string(answer, "device"), DISPLAY_RINGING,
			   DISPLAY_SILENT))
			wrong = "the device does not ring";
		sim_host_press(host, sim_json_string(answer, "device"), "answer");
	}
	if (!pass(x, said))
		return;
	wrong = wrong ? wrong : judge(x, said);
	text = json_dumps(said, JSON_COMPACT);
	watch_check(x->w, WATCH_WHY_FROM, !wrong, "%s calls %s: %s; predicted: %s", x->order.caller,
		    x->number, or_none(wrong), text);
	free(text);
}

struct choice {
	uint64_t dice;
	unsigned numbers;
	char *number;
};

/* Chooses among all numbers and patterns with equal chances, and makes digits of a pattern. */
static int choose_number(void *arg, const struct db_number *n)
{
	struct choice *x = arg;
	char *digit = x->number;

	x->dice = x->dice * 6364136223846793005U + 1442695040888963407U;
	if ((x->dice >> 33) % ++x->numbers || !*n->dn)
		return 0;
	for (const char *c = n->dn; *c; c++)
		if (strchr("0123456789", *c))
			*digit++ = *c;
		else if (*c == 'X' || *c == '!')
			*digit++ = '0';
	*digit = '\0';
	return 0;
}

static bool choose_any_number(const struct watch *w, uint64_t dice, char *number)
{
	struct db_error unread;

	text_copy(number, DB_DN, "9999");
	db_each_number(sim_host_options(w->host)->db, choose_number,
		       &(struct choice){ dice, 1, number }, &unread);
	return *number;
}

/* Half of the calls come from a gateway or an outside peer, if there is one. */
static const char *choose_caller(const struct watch *w, uint64_t dice)
{
	const struct sim_topology *t = sim_host_options(w->host)->topology;

	if (dice & 1 && t->gateways_n)
		return t->gateways[dice / 2 % t->gateways_n].name;
	if (dice & 1 && sim_host_outside_at(w->host, dice / 2 % 2))
		return sim_host_outside_at(w->host, dice / 2 % 2)->phone;
	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[(dice / 2 + i) % t->devices_n];
		const struct sim_device *first = sim_topology_device(w->topology, d->name);

		/* The other checkers know only the model that a phone had at the start. */
		if (sim_device_simulated(d) && first && first->model == d->model)
			return d->name;
	}
	return NULL;
}

/* In one seed of five, because the copy costs a quarter of a seed. */
void watch_prediction(struct watch *w)
{
	const uint64_t hash = sim_host_trace_hash(w->host);
	struct check x = { .w = w, .order = { choose_caller(w, hash >> 24), .number = x.number } };
	struct sim_error err;
	json_t *said;

	if (!w->story || w->breach.broken || !x.order.caller || (hash >> 8) % 5 ||
	    !choose_any_number(w, hash, x.number))
		return;
	/* A request of the last step could otherwise make a call that is taken for this one. */
	if (sim_host_until(w->host, is_broken, w, sim_host_now(w->host) + SETTLE_NS) == SIM_DONE)
		return;
	said = sim_host_in_copy(w->host, predict, &x, RESULT_SIZE, &err);
	if (!said)
		watch_break(w, WATCH_WHY_FROM, "%.300s", err.text);
	else if (!json_is_true(json_object_get(said, "hung_up")))
		call(&x, said);
	json_decref(said);
}
