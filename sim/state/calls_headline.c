/* The first sentence of a story: who called whom, and the outcome. */
#include "sim/state/calls_text.h"

#include <string.h>

#include "common/base/cause.h"
#include "sim/state/calls_place.h"

#define DAY_S	   86400
#define NOTABLE_NS INT64_C(2000000000) /* a delay that a caller notices */

static void put_time(const struct telling *t, int64_t at_ns)
{
	const int s = (int)((t->names->day_ns + at_ns) / 1000000000 % DAY_S);

	PUT("%02d:%02d:%02d", s / 3600, s / 60 % 60, s % 60);
}

static void put_failure(const struct telling *t)
{
	const uint32_t cause = t->call->cause;

	if (!cause)
		return;
	PUT(" with %s tone (",
	    cause == CAUSE_CALL_USERBUSY || cause == CAUSE_CALL_CALLREJECTED ? "busy" : "reorder");
	tell_cause(t, cause);
	PUT(")");
}

static unsigned put_parties(const struct telling *t, const char *words, CtiCallState state)
{
	unsigned n = 0;
	const char *last = "";

	for (const struct call_party *p = t->call->parties; p; p = p->next)
		if (call_party_is_present(p) && p->role && p->role != ROLE_GATEWAY_CALL &&
		    p->state == state && strcmp(last, p->line) != 0)
			PUT("%s%s", n++ ? " and " : words, last = p->line);
	return n;
}

static void put_question(const struct telling *t)
{
	const struct call *c = t->call;

	PUT("A call %s%s%sto %s would ", *c->calling ? "from " : "", c->calling,
	    *c->calling ? " " : "", c->dialed);
}

static void put_trial(const struct telling *t)
{
	const struct call *c = t->call;
	const char *last = "";

	put_question(t);
	if (c->outcome == CALL_FAILED) {
		PUT("fail");
		put_failure(t);
	} else if (!call_is_over(c)) {
		PUT("wait for a node that does not respond");
	}
	for (const struct call_step *s = c->steps; s && call_is_over(c) && !c->cause; s = s->next) {
		const struct telling offer = { t->names, c, s, s->note, t->text };

		if (s->note->kind != NOTED(OFFERED) || !strcmp(last, s->note->number))
			continue;
		if (tell_is_way(&offer))
			PUT("leave through the %s %s", tell_way_noun(&offer), s->note->device);
		else if (s->note->feature)
			PUT("retrieve the call with %s", s->note->calling);
		else
			PUT("%s%s", *last ? " and " : "be offered to ", s->note->number);
		last = s->note->number;
	}
	PUT(".");
}

static const struct call_step *step_of(const struct call *c, NoteKind kind)
{
	const struct call_step *s = c->steps;

	while (s && s->note->kind != kind)
		s = s->next;
	return s;
}

static void put_delay(const struct telling *t, const struct call_placed *r)
{
	if (r->arrived_ns - r->dialed_ns >= NOTABLE_NS)
		PUT(" after %s", state_duration(r->arrived_ns - r->dialed_ns).text);
}

static void put_destination(const struct telling *t, const struct call_placed *r)
{
	const struct call_route route = call_route(t->call);

	if (route.gateway && !strcmp(route.gateway, r->device))
		PUT("leave through the %s %s as %s", route.is_trunk ? "trunk" : "gateway",
		    route.gateway, route.sent);
	else if (step_of(t->call, NOTED(JOINED)) && step_of(t->call, NOTED(PARK_NUMBER)))
		PUT("retrieve the call with %s", r->number);
	else
		PUT("be offered to %s", r->number);
	put_delay(t, r);
}

void call_forecast(const struct call_names *names, const struct call_placed *r,
		   struct sdl_text *text)
{
	const struct telling telling = { names, r->call, .text = text }, *t = &telling;
	const struct call *c = r->call;

	put_question(t);
	if (r->works || r->reach) {
		put_destination(t, r);
		PUT(!r->works	   ? ""
		    : r->held	   ? ", and be put on hold"
		    : r->answers_n ? ", and connect with audio when answered"
				   : ", and connect with audio");
	} else if (c->answered || r->connected || r->answers_n) {
		PUT((call_is_over(c) && !step_of(c, NOTED(JOINED))) || call_is_lost(c) ||
				    c->outcome == CALL_FAILED
			    ? "fail: it would be dropped when answered"
		    : r->connected ? "fail: it would connect, but without audio in both directions"
				   : "fail: it would ring, but an answer would not connect it");
	} else if (r->ended_ns - r->dialed_ns >= CALL_PATIENCE_S * INT64_C(1000000000)) {
		PUT("fail: nothing would ring within %d" STATE_NBSP "s", CALL_PATIENCE_S);
	} else {
		PUT("fail");
		put_failure(t);
		put_delay(t, r);
	}
}

void call_headline(const struct call_names *names, const struct call *c, struct sdl_text *text)
{
	const struct telling telling = { names, c, .text = text }, *t = &telling;

	if (c->trial) {
		put_trial(t);
		return;
	}
	if (!*c->calling)
		PUT("The story begins");
	else
		PUT(*c->dialed ? "%s called %s" : "%s began a call%s", c->calling, c->dialed);
	PUT(" at ");
	put_time(t, c->began_ns);
	if (c->gci)
		PUT(". Call %u|%u ", (unsigned)(c->gci >> 32), (unsigned)c->gci);
	else
		PUT(". The call ");
	if (c->outcome == CALL_NOT_KNOWN) {
		PUT("could not be followed to its end, because an event log overflowed");
	} else if (c->outcome == CALL_FAILED) {
		PUT("failed");
		put_failure(t);
	} else if (call_is_over(c)) {
		PUT(c->outcome == CALL_DROPPED ? "was dropped at "
		    : c->answered	       ? "ended at "
					       : "ended unanswered at ");
		put_time(t, c->ended_ns);
	} else if (call_is_lost(c)) {
		PUT("was dropped at one end");
	} else if (!put_parties(t, "rings at ", CTI_CALL_STATE__ACCEPTED) &&
		   !put_parties(t, "is being offered to ", CTI_CALL_STATE__OFFERING) &&
		   !put_parties(t, "is held by ", CTI_CALL_STATE__ONHOLD) &&
		   !put_parties(t, "connects ", CTI_CALL_STATE__CONNECTED)) {
		PUT(c->steps ? "is being set up"
			     : "waits for more digits, or for the T302 Timer to end the number");
	}
	PUT((c->silenced || (c->severed && !call_is_lost(c))) && !call_is_over(c)
		    ? ", without audio."
		    : ".");
}
