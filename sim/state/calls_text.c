/* The sentence of each step of a call. A trial is told in the present tense, and any other call in the past. */
#include "sim/state/calls_text.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/same_text.h"
#include "common/base/srst.h"
#include "common/db/db_login.h"
#include "sim/topology/trunk_place.h"

/* Leaves out the nodes that do not exist. Returns how many it has written. */
unsigned tell_nodes(const struct telling *t, uint64_t nodes)
{
	unsigned n = 0;

	for (uint8_t node = 1; node < 64; node++)
		if (!state_program_at(t->names->state, node, SDL_APP_CALLMANAGER))
			nodes &= ~(UINT64_C(1) << node);
	for (; nodes; nodes &= nodes - 1)
		PUT("%s%s",
		    !n++		  ? ""
		    : nodes & (nodes - 1) ? ", "
					  : " or ",
		    NODE((unsigned)__builtin_ctzll(nodes)));
	return n;
}

void tell_cause(const struct telling *t, uint32_t cause)
{
	const char *name = cause_name(CAUSE_CALL, (int)cause);

	PUT("cause %u%s%s", cause, name ? ", " : "", name ? name : "");
}

const char *tell_way_noun(const struct telling *t)
{
	const struct cluster_state *s = t->names->state;
	const struct sim_topology *topology =
		s->host ? sim_host_options(s->host)->topology : t->names->topology;

	return topology && sim_topology_gateway(topology, t->n->device) ? "gateway" : "trunk";
}

bool tell_is_way(const struct telling *t)
{
	return t->n->device_kind == DEVICE_KIND__DEVICE_SIP_TRUNK;
}

/* The party whose leg has logged the note, at the start of a sentence. */
void tell_party(const struct telling *t)
{
	if (tell_is_way(t))
		PUT("The %s %s", tell_way_noun(t), t->n->device);
	else if (t->n->device_kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE)
		PUT("The conference");
	else
		PUT("%s", t->n->number);
}

/* ---- forwards ---- */

const char *call_forward_name(NoteForward forward)
{
	static const char *const names[] = {
		[FORWARD(ALL)] = "Forward All",
		[FORWARD(BUSY)] = "Forward Busy",
		[FORWARD(NO_ANSWER)] = "Forward No Answer",
		[FORWARD(UNREGISTERED)] = "Forward Unregistered",
		[FORWARD(ON_FAILURE)] = "Forward on CTI Failure",
		[FORWARD(HUNT_BUSY)] = "Forward Hunt Busy",
		[FORWARD(HUNT_NO_ANSWER)] = "Forward Hunt No Answer",
		[FORWARD(BY_DEVICE)] = "The phone's own forward",
	};

	return forward && forward <= FORWARD(BY_DEVICE) ? names[forward] : "A forward";
}

const struct call_step *call_forward_step(const struct call *c, const struct call_step *step)
{
	const char *to = step->note->to;

	while (step != c->steps && (step = step->prev)->note->kind != NOTED(SENT_ON))
		if (step->note->forward && !strcmp(step->note->to, to))
			return step;
	return NULL;
}

const struct call_step *call_scope_step(const struct call *c, const struct call_step *step)
{
	while (step != c->steps)
		if ((step = step->prev)->note->own_css || step->note->kind == NOTED(SENT_ON))
			return step->note->feature == FEATURE_REASON__REDIRECT ? NULL : step;
	return NULL;
}

/* A pattern that lengthens its own result never gets the same digits twice. */
static bool comes_again(const CallNote *first, const CallNote *again)
{
	if (strcmp(first->pattern, again->pattern) != 0 ||
	    strcmp(first->partition, again->partition) != 0)
		return false;
	return !strcmp(first->number, again->number) ||
	       (!again->forward && strlen(again->number) > strlen(first->number));
}

const struct call_step *call_loop_step(const struct call *c, const struct call_step *limit)
{
	const bool forwards = limit->note->kind == NOTED(TOO_MANY_FORWARDS);
	const struct call_step *last = forwards ? NULL : limit;

	for (const struct call_step *s = limit; s != c->steps;) {
		const CallNote *n = (s = s->prev)->note;

		/* The count begins again with each analysis, or with each transfer or redirect. */
		if (forwards ? n->kind == NOTED(SENT_ON) && !call_forward_step(c, s)
			     : n->kind != NOTED(TRANSLATED) && n->kind != NOTED(ROUTE_PATTERN))
			break;
		if (forwards && !(n->forward && *n->to))
			continue;
		if (last && comes_again(n, last->note))
			return last;
		last = last ? last : s;
	}
	return NULL;
}

static void put_sent_on(const struct telling *t)
{
	const CallNote *n = t->n;
	const struct call_step *forward = call_forward_step(t->call, t->step);

	if (forward)
		PUT("%s of %s %s the call to %s.", call_forward_name(forward->note->forward),
		    n->number, TENSE("sent", "sends"), n->to);
	else if (n->feature == FEATURE_REASON__CALLPICKUP)
		PUT("%s %s up the call from %s.", n->to, TENSE("picked", "picks"), n->number);
	else if (n->feature == FEATURE_REASON__PARKREMINDER)
		PUT("Nobody %s the call from %s in time, so it %s back to %s.",
		    TENSE("retrieved", "retrieves"), n->number, TENSE("went", "goes"), n->to);
	else if (*n->device)
		PUT("%s %s the call on %s.", n->to, TENSE("resumed", "resumes"), n->device);
	else
		PUT("%s %s the call to %s.", n->number,
		    n->feature == FEATURE_REASON__REDIRECT ? TENSE("redirected", "redirects")
							   : TENSE("transferred", "transfers"),
		    n->to);
}

static void put_joined(const struct telling *t)
{
	const CallNote *n = t->n;

	if (n->feature == FEATURE_REASON__CONFERENCE && !strcmp(n->to, "Conference"))
		PUT("%s %s a conference", n->number, TENSE("joined", "joins"));
	else if (n->feature == FEATURE_REASON__PARK)
		PUT("%s %s %s at %s", n->calling, TENSE("parked", "parks"), n->number, n->to);
	else if (n->feature == FEATURE_REASON__UNPARK)
		PUT("%s and %s %s connected through the park number %s", n->number, n->to,
		    TENSE("were", "are"), n->calling);
	else if (n->feature == FEATURE_REASON__TRANSFER)
		PUT("%s %s %s and %s", n->calling,
		    TENSE("transferred the call, which connected",
			  "transfers the call, which connects"),
		    n->number, n->to);
	else
		PUT("%s %s connected directly to %s", n->number, WAS, n->to);
	if (n->gci != t->call->gci && !t->call->trial)
		PUT(", in call %u|%u", (unsigned)(n->gci >> 32), (unsigned)n->gci);
	PUT(".");
}

/* ---- everything else ---- */

/* The kinds whose sentence has a subject, and then words that need nothing else from the note. */
static const struct phrase {
	NoteKind kind;
	enum {
		OF_PARTY,
		OF_NUMBER,
		OF_WAY,
		OF_HUNT_LIST,
		OF_ROUTE_LIST,
		OF_GROUP,
		OF_NODE
	} subject;
	const char *past, *present;
} phrases[] = {
	{ NOTED(OWN_LINE), OF_NUMBER, "is the caller's own line, so it was busy",
	  "is the caller's own line, so it is busy" },
	{ NOTED(IN_USE), OF_NUMBER, "was busy with another call", "is busy with another call" },
	{ NOTED(HUNT_LOGGED_OUT), OF_NUMBER, "was logged out of hunt groups",
	  "is logged out of hunt groups" },
	{ NOTED(NOTHING_PARKED), OF_NUMBER, "had no parked call", "has no parked call" },
	{ NOTED(RNA_TIMEOUT), OF_HUNT_LIST, "got no answer within the RNA reversion timeout",
	  "gets no answer within the RNA reversion timeout" },
	{ NOTED(MAX_HUNT), OF_HUNT_LIST, "got no answer within the pilot's maximum hunt time",
	  "gets no answer within the pilot's maximum hunt time" },
	{ NOTED(HUNT_EXHAUSTED), OF_HUNT_LIST, "had no member left to try",
	  "has no member left to try" },
	{ NOTED(HUNT_LIST_DISABLED), OF_HUNT_LIST, "was disabled", "is disabled" },
	{ NOTED(NO_MEMBERS), OF_GROUP, "had no members, which ends the hunt",
	  "has no members, which ends the hunt" },
	{ NOTED(ROUTE_LIST_DISABLED), OF_ROUTE_LIST, "was disabled", "is disabled" },
	{ NOTED(TRUNK_DOWN), OF_WAY, "had no destination that answered its OPTIONS pings",
	  "has no destination that answers its OPTIONS pings" },
	{ NOTED(TRUNK_STOPPED), OF_WAY, "was being reset, or not running",
	  "is being reset, or not running" },
	{ NOTED(GATEWAY_ABSENT), OF_WAY, "was not registered, or could not be reached",
	  "is not registered, or cannot be reached" },
	{ NOTED(HUNG_UP), OF_PARTY, "hung up", "hangs up" },
	{ NOTED(LEFT), OF_PARTY, "passed the call on, and left it",
	  "passes the call on, and leaves it" },
	{ NOTED(DECLINED), OF_PARTY, "declined the call", "declines the call" },
	{ NOTED(NO_ANSWER), OF_PARTY, "did not answer in time", "does not answer in time" },
	{ NOTED(NOT_ACCEPTED), OF_PARTY,
	  "was not accepted by its application within the CTI New Call Accept Timer",
	  "is not accepted by its application within the CTI New Call Accept Timer" },
	{ NOTED(APPLICATION_LOST), OF_PARTY, "lost the application that had its device open",
	  "loses the application that has its device open" },
	{ NOTED(CONSULT_LOST), OF_PARTY, "lost the other call of its transfer or conference",
	  "loses the other call of its transfer or conference" },
	{ NOTED(STREAM_LOST), OF_PARTY, "ended the preserved call", "ends the preserved call" },
	{ NOTED(NOTHING_DIALED), OF_PARTY, "dialed nothing in time", "dials nothing in time" },
	{ NOTED(INVALID_NUMBER), OF_PARTY,
	  "dialed a number that is too long or has invalid characters",
	  "dials a number that is too long or has invalid characters" },
	{ NOTED(CODE_YELLOW), OF_NODE, "was overloaded (Code Yellow), and refused new calls",
	  "is overloaded (Code Yellow), and refuses new calls" },
	{ NOTED(NO_MEDIA), OF_PARTY, "gave no media address in time",
	  "gives no media address in time" },
	{ NOTED(NO_COMMON_CODEC), OF_PARTY, "had no codec in common with the other party",
	  "has no codec in common with the other party" },
	{ NOTED(RESOURCE_REQUIRED), OF_PARTY, "could not do without one, and lost the call",
	  "cannot do without one, and loses the call" },
	{ NOTED(NO_FEATURES), OF_PARTY,
	  "went on without one, so the call could not be held, transferred or conferenced",
	  "goes on without one, so the call cannot be held, transferred or conferenced" },
	{ NOTED(NO_DIGITS), OF_PARTY,
	  "went on without one, so it got no digits from the other party",
	  "goes on without one, so it gets no digits from the other party" },
	{ NOTED(NOT_HELD), OF_PARTY,
	  "could not hold the call without an MTP, so it ended when its audio stopped",
	  "cannot hold the call without an MTP, so it ends when its audio stops" },
	{ NOTED(TOO_LONG), OF_PARTY, "reached the Maximum Call Duration Timer",
	  "reaches the Maximum Call Duration Timer" },
	{ NOTED(HELD_TOO_LONG), OF_PARTY, "reached the Maximum Hold Duration Timer",
	  "reaches the Maximum Hold Duration Timer" },
	{ NOTED(NO_SERVICE), OF_PARTY, "was not registered, so it could not call",
	  "is not registered, so it cannot call" },
	{ NOTED(HELD), OF_PARTY, "put the call on hold", "puts the call on hold" },
	{ NOTED(RESUMED), OF_PARTY, "resumed the call", "resumes the call" },
	{ NOTED(DROPPED), OF_PARTY, "lost its CallManager or its audio, and dropped the call",
	  "loses its CallManager or its audio, and drops the call" },
};

static void put_phrase(const struct telling *t)
{
	const struct phrase *p = phrases, *end = phrases + sizeof(phrases) / sizeof(phrases[0]);

	while (p < end && p->kind != t->n->kind)
		p++;
	if (p == end)
		return;
	if (p->subject == OF_PARTY)
		tell_party(t);
	else if (p->subject == OF_NUMBER)
		PUT("%s", t->n->number);
	else if (p->subject == OF_WAY)
		PUT("At %s, the %s %s", NODE(t->step->node), tell_way_noun(t), t->n->device);
	else if (p->subject == OF_NODE)
		PUT("%s", NODE(t->step->node));
	else
		PUT("The %s %s",
		    p->subject == OF_GROUP	 ? "line group"
		    : p->subject == OF_HUNT_LIST ? "hunt list"
						 : "route list",
		    t->n->group);
	PUT(" %s.", TENSE(p->past, p->present));
}

/* The note's value is 1 if the trunk waits for `rehome allow`. */
static void put_trunk_down(const struct telling *t)
{
	if (t->n->value)
		PUT("At %s, the trunk %s %s no destination that Rehome %s allowed to contact.",
		    NODE(t->step->node), t->n->device, HAD, WAS);
	else
		put_phrase(t);
}

static bool earlier(const struct telling *t, NoteKind kind)
{
	for (const struct call_step *s = t->call->steps; s != t->step; s = s->next)
		if (s->note->kind == kind)
			return true;
	return false;
}

static void put_step(const struct telling *t)
{
	const CallNote *n = t->n, *next = t->step->next ? t->step->next->note : NULL;

	switch (n->kind) {
	case NOTED(TRANSLATED):
	case NOTED(ROUTE_PATTERN):
	case NOTED(BLOCKED):
	case NOTED(NO_DIGITS_LEFT):
		tell_transformed(t);
		break;
	case NOTED(NO_MATCH):
		tell_no_match(t);
		break;
	case NOTED(LINE):
	case NOTED(SHARED_LINE):
	case NOTED(HUNT_PILOT):
	case NOTED(PARK_NUMBER):
	case NOTED(NO_DEVICE):
	case NOTED(UNREGISTERED):
	case NOTED(AWAITS_DIGITS):
		tell_analysis(t);
		break;
	case NOTED(OFFERED):
		tell_offered(t);
		break;
	case NOTED(BUSY_TRIGGER):
	case NOTED(MAX_CALLS):
		PUT(n->kind == NOTED(MAX_CALLS) ? "%s %s busy: it %s reached its %s (%u)."
						: "%s %s busy: it %s reached its %s of %u.",
		    n->number, WAS, HAD,
		    n->kind == NOTED(MAX_CALLS) ? "maximum number of calls" : "busy trigger",
		    n->value);
		break;
	case NOTED(GATEWAY_ABSENT): /* it is no obstacle if another node has the gateway */
		if (t->step->fault || !same_text(call_route(t->call).gateway, n->device))
			put_phrase(t);
		break;
	case NOTED(TRUNK_DOWN):
		put_trunk_down(t);
		break;
	case NOTED(SENT_ON):
		put_sent_on(t);
		break;
	case NOTED(TOO_MANY_FORWARDS):
		PUT("The call %s forwarded more than %u times%s.", WAS, n->value,
		    call_loop_step(t->call, t->step) ? ": the forwards form a loop"
						     : ", which is the limit");
		break;
	case NOTED(TRANSLATION_LOOP):
		PUT("%s %s translated too often: the patterns form a %s.", n->number, WAS,
		    call_loop_step(t->call, t->step) ? "loop" : "chain that is too long");
		break;
	case NOTED(JOINED):
		put_joined(t);
		break;
	case NOTED(MEMBER):
	case NOTED(HUNT_OPTION):
	case NOTED(HUNT_LIST_DOWN):
	case NOTED(ROUTE_LIST_DOWN):
	case NOTED(NODE_UNREACHABLE):
	case NOTED(NODE_LOST):
	case NOTED(DESTINATION_FAILED):
	case NOTED(NO_TRUNKS):
	case NOTED(ROUTE_EXHAUSTED):
		tell_routing(t);
		break;
	case NOTED(RESOURCE_USED):
	case NOTED(NO_RESOURCE):
	case NOTED(RESOURCE_LOST):
	case NOTED(RESOURCE_OFF):
	case NOTED(RESOURCE_CUT_OFF):
		tell_resource(t);
		break;
	case NOTED(RELEASED):
		tell_party(t);
		/* The CallManager also logs this when it gives up on a far end. */
		if (t->step->fault || n->cause == CAUSE_CALL_TEMPORARYFAILURE ||
		    t->step->prev->note->kind == NOTED(DESTINATION_FAILED))
			PUT(" %s carry the call: ", TENSE("could not", "cannot"));
		else
			PUT(" %s the call with ", TENSE("released", "releases"));
		tell_cause(t, n->cause);
		PUT(".");
		if (n->value)
			PUT(" The parameter %s lists that cause, so the route list %s no other "
			    "member.",
			    param_def(PARAM_STOP_ROUTING_ON_CAUSES)->name, TENSE("tried", "tries"));
		break;
	case NOTED(PRESERVED):
		tell_party(t);
		if ((call_is_lost(t->call) && earlier(t, NOTED(DROPPED))) || t->call->silenced ||
		    t->step->severed)
			PUT(" %s in the call, without audio.", TENSE("stayed", "stays"));
		else
			PUT(" %s the call: the audio %s on, without features.",
			    TENSE("preserved", "preserves"), TENSE("went", "goes"));
		break;
	case NOTED(ANSWERED):
		tell_party(t);
		PUT(earlier(t, NOTED(SHARED_LINE)) ? " %s on %s." : " %s.",
		    TENSE("answered", "answers"), n->device);
		break;
	case NOTED(NOT_SENT_ON):
		if (t->call->outcome != CALL_FAILED || (next && next->kind != NOTED(HUNG_UP)))
			PUT(TENSE("That failed, so the call stayed where it was.",
				  "That fails, so the call stays where it is."));
		break;
	case NOTED(DEVICE_LOST):
		PUT("%s %s contact with %s, which %s the call for %s.", NODE(t->step->node),
		    TENSE("lost", "loses"), n->device, HAD, n->number);
		break;
	case NOTED(NODE_ENDED):
		PUT("The CallManager on %s, which %s the call for %s, %s.", NODE(t->step->node),
		    HAD, tell_is_way(t) ? n->device : n->number, TENSE("ended", "ends"));
		break;
	default:
		put_phrase(t);
	}
}

/* An SRST router makes up its partitions, route lists and route groups. */
static CallNote without_internal_names(const struct call_step *step)
{
	CallNote n = *step->note;

	if (srst_is_router(step->node) && !call_step_has_resource(step))
		n.partition = n.hidden_partition = n.group = (char *)"";
	return n;
}

void call_step_text(const struct call_names *names, const struct call *c,
		    const struct call_step *step, struct sdl_text *text)
{
	const CallNote shown = without_internal_names(step), *n = &shown;
	const struct telling telling = { names, c, step, n, text }, *t = &telling;
	const size_t before = text->wanted;
	struct db_login l;
	bool blamed = step->fault && n->kind == NOTED(UNREGISTERED) && tell_is_displaced(*t, &l);

	put_step(t);
	for (const struct call_step *s = c->steps; s != step; s = s->next)
		blamed |= s->fault == step->fault;
	if (step->fault && *step->fault && !blamed && text->wanted > before)
		PUT(" That %s due to '%s'.", WAS, step->fault);
	if (n->forward && !*n->to && n->kind != NOTED(OFFERED))
		PUT("%s%s %s no %s destination.", text->wanted > before ? " " : "", n->number, HAD,
		    call_forward_name(n->forward));
	tell_hidden(t);
}

bool call_step_repeats(const struct call *c, const struct call_step *step)
{
	const CallNote *n = step->note;
	bool loop = false, seen = false;

	for (const struct call_step *s = step; s; s = s->next)
		loop |= s->note->kind == NOTED(TOO_MANY_FORWARDS) ||
			s->note->kind == NOTED(TRANSLATION_LOOP);
	/* Both of the parties that stay log the same transfer, and so does the one that leaves. */
	for (const struct call_step *s = c->steps; s && (s != step || n->kind == NOTED(LEFT));
	     s = s->next)
		if (s->note->kind == NOTED(JOINED) &&
		    llabs(step->at_ns - s->at_ns) < INT64_C(1000000000))
			seen |= n->kind == NOTED(LEFT) || (n->kind == NOTED(JOINED) &&
							   (!strcmp(s->note->number, n->number) ||
							    (!strcmp(s->note->number, n->to) &&
							     !strcmp(s->note->to, n->number))) &&
							   s->note->feature == n->feature);
	for (const struct call_step *s = c->steps; loop && s && s != step; s = s->next)
		seen |= s->note->kind == n->kind && !strcmp(s->note->number, n->number) &&
			!strcmp(s->note->device, n->device);
	/* Each leg logs a lost node, and a hangup can be seen at the phone and at its leg. */
	for (const struct call_step *s = c->steps; s && s != step; s = s->next)
		if (s->note->kind == NOTED(NODE_LOST))
			seen |= n->kind == NOTED(NODE_LOST) && s->node == step->node &&
				s->note->nodes == n->nodes &&
				step->at_ns - s->at_ns < INT64_C(1000000000);
		else if (s->note->kind == NOTED(NODE_ENDED) ||
			 s->note->kind == NOTED(DEVICE_LOST) || s->note->kind == NOTED(HUNG_UP))
			seen |= (n->kind == s->note->kind || (n->kind == NOTED(STREAM_LOST) &&
							      s->note->kind == NOTED(HUNG_UP))) &&
				!strcmp(s->note->device, n->device);
	return seen;
}
