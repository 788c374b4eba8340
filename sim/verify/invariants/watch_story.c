/* Checks the call model: that each call ends for a reason, and that a trial predicts a call. */
#include "sim/verify/invariants/watch_private.h"

#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/quick_text.h"
#include "common/base/srst.h"
#include "common/db/db.h"

#include "sim/host/fault/clear.h"
#include "sim/state/calls_place.h"

#define TRIAL_ONE_IN 4 /* a comparison adds 5% to the time of a seed */
#define TRIAL_NS     INT64_C(1000000000)
#define DIALED_NS    INT64_C(30000000000) /* includes the interdigit timers */
#define OFFERS_NS    INT64_C(50000000)	  /* until all devices of a line have the call */

void watch_story_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (!w->story) {
		w->story = state_new(NULL);
		w->story->ignored = ~(1U << ROLE_STATION | 1U << ROLE_PHONE | 1U << ROLE_GATEWAY);
		state_follow_calls(w->story, NULL, NULL);
	}
	if (e->app != SDL_APP_CTIMANAGER && e->app != SDL_APP_CTI && e->kind != SDL_REC_OUT)
		state_follow(w->story, e);
}

static const char *story_of(const struct watch *w, const struct call *c, char *buf, size_t size)
{
	const struct call_names names = { .state = w->story };
	struct sdl_text text = sdl_text_in(buf, size);

	call_headline(&names, c, &text);
	for (const struct call_step *s = c->steps; s; s = s->next) {
		sdl_text_put(&text, " ");
		call_step_text(&names, c, s, &text);
	}
	return buf;
}

void watch_reasons(struct watch *w)
{
	char said[sizeof(w->breach.text)];

	for (struct call *c = w->story ? w->story->calls->ended : NULL; c; c = c->next) {
		const struct call_step *reason = c->mark ? NULL : call_reason(c);
		struct sdl_text text = sdl_text_in(said, sizeof(said));

		if (c->mark || (c->trial && !c->cause))
			continue;
		c->mark = checked_malloc(1);
		if (reason)
			call_step_text(&(struct call_names){ .state = w->story }, c, reason, &text);
		watch_check(w, WATCH_CALL_REASON, text.wanted, "%s",
			    text.wanted ? "" : story_of(w, c, said, sizeof(said)));
	}
}

/* ---- a trial, and then the call ---- */

struct comparison {
	struct watch *w;
	const char *caller;
	unsigned before;
	char number[DB_DN];
	uint32_t trial;
};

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

bool watch_choose_number(const struct watch *w, uint64_t dice, char *number)
{
	struct db_error unread;

	text_copy(number, DB_DN, "9999");
	db_each_number(sim_host_options(w->host)->db, choose_number,
		       &(struct choice){ dice, 1, number }, &unread);
	return *number;
}

static bool is_tried(void *arg)
{
	const struct comparison *x = arg;
	const struct call *c;

	watch_look(x->w);
	c = calls_trial(x->w->story->calls, x->trial);
	return x->w->breach.broken || (c && call_is_over(c));
}

static const struct call *placed(const struct comparison *x)
{
	const struct call_device *d = calls_device(x->w->story->calls, x->caller);

	return d && d->last_call > x->before ? calls_numbered(x->w->story->calls, d->last_call)
					     : NULL;
}

static bool is_routed(void *arg)
{
	const struct comparison *x = arg;

	watch_look(x->w);
	return x->w->breach.broken || (placed(x) && placed(x)->outcome != CALL_DIALING);
}

static bool has_step(const struct call *c, const struct call_step *like)
{
	for (const struct call_step *s = c->steps; s; s = s->next)
		if (s->note->kind == like->note->kind && s->node == like->node &&
		    !strcmp(s->note->device, like->note->device))
			return true;
	return false;
}

/* The call may go on after it was offered. A trial that would retrieve a parked call is not compared. */
static bool agree(const struct call *trial, const struct call *c)
{
	for (const struct call_step *s = trial->steps; s; s = s->next)
		if (s->note->kind != NOTED(AWAITS_DIGITS) && !s->note->feature && !has_step(c, s))
			return false;
	return trial->outcome != CALL_FAILED ||
	       (c->outcome == CALL_FAILED && c->cause == trial->cause);
}

static const struct sim_device *choose_caller(const struct watch *w, uint64_t dice)
{
	const struct sim_topology *t = w->topology;

	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[(dice + i) % t->devices_n];

		if (sim_device_simulated(d) && state_server(w->story, d->name) &&
		    !srst_is_router(state_server(w->story, d->name)->at))
			return d;
	}
	return NULL;
}

static void place(struct comparison *x)
{
	struct sim_host *host = x->w->host;

	x->before = x->w->story->calls->made;
	call_press(host, x->caller, "call", x->number, 0);
	sim_host_until(host, is_routed, x, sim_host_now(host) + DIALED_NS);
	sim_host_until(host, NULL, NULL, sim_host_now(host) + OFFERS_NS);
	watch_look(x->w);
}

bool watch_trial(struct watch *w)
{
	struct db *db = sim_host_options(w->host)->db;
	const struct sim_device *caller = choose_caller(w, sim_host_trace_hash(w->host));
	struct comparison x = { w, .caller = caller ? caller->name : NULL };
	const uint64_t dice = sim_host_trace_hash(w->host);
	const unsigned ends = w->ends;
	CcTestCall request = CC_TEST_CALL__INIT;
	char said[2][sizeof(w->breach.text) / 2];
	const struct call *trial;
	struct sim_error ignored;
	struct db_error unread;
	struct db_device d;

	if (!caller || (dice >> 16) % TRIAL_ONE_IN ||
	    db_device_by_name(db, caller->name, &d, &unread) < 0)
		return false;

	/* The other checkers know only the model that the phone had at the start. */
	if (d.n_lines && watch_choose_number(w, dice, x.number) && d.model == caller->model) {
		request.device = (char *)caller->name;
		request.called = x.number;
		request.dn = (char *)e164_plain(d.lines[0].dn);
		request.partition = *d.lines[0].partition ? d.lines[0].partition : NULL;
		x.trial = calls_try(w->host, state_server(w->story, caller->name)->at, &request,
				    &ignored);
	}
	db_device_free(&d);
	if (!x.trial)
		return false;
	sim_host_until(w->host, is_tried, &x, sim_host_now(w->host) + TRIAL_NS);
	place(&x);
	trial = calls_trial(w->story->calls, x.trial);
	/* A crash point may still have been set. */
	if (w->ends == ends)
		watch_check(w, WATCH_WHY_FROM,
			    trial && call_is_over(trial) && placed(&x) && agree(trial, placed(&x)),
			    "%s calls %s: %s But: %s", caller->name, x.number,
			    trial ? story_of(w, trial, said[0], sizeof(said[0])) : "no trial.",
			    placed(&x) ? story_of(w, placed(&x), said[1], sizeof(said[1]))
				       : "no call");
	sim_host_press(w->host, caller->name, "hangup");
	return true;
}
