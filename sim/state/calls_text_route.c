/* The sentences of hunt lists, route lists, trunks and media resources. */
#include "sim/state/calls_text.h"

#include "common/base/cause.h"
#include "common/base/media_type.h"
#include "common/base/srst.h"
#include "common/db/db_hunt.h"

/* ---- hunting and trunks ---- */

static void put_hunt_option(const struct telling *t)
{
	static const char *const outcomes[] = { "Not Available", "Busy", "No Answer" };
	const CallNote *n = t->n;

	PUT("The %s hunt option of the line group %s %s.", outcomes[n->cause % 3], n->group,
	    n->value == DB_HUNT_STOP	     ? "is 'stop', so no other member is tried"
	    : n->value == DB_HUNT_THIS_GROUP ? "is 'this-group', so no other line group is tried"
					     : "is 'next-group', so its other members are skipped");
}

void tell_routing(const struct telling *t)
{
	const CallNote *n = t->n;
	const struct sdl_text before = *t->text;

	switch (n->kind) {
	case NOTED(MEMBER):
		PUT("The line group %s %s ", n->group, TENSE("tried", "tries"));
		tell_number(t);
		if (!n->value)
			PUT(", which %s not registered", WAS);
		PUT(".");
		break;
	case NOTED(HUNT_OPTION):
		put_hunt_option(t);
		break;
	case NOTED(HUNT_LIST_DOWN):
	case NOTED(ROUTE_LIST_DOWN):
		PUT("The %s list %s %s out of service, because %s %s no node of its CallManager "
		    "group (",
		    n->kind == NOTED(HUNT_LIST_DOWN) ? "hunt" : "route", n->group, WAS,
		    NODE(t->step->node), TENSE("could reach", "can reach"));
		PUT(tell_nodes(t, n->nodes) ? ")." : "it has none).");
		break;
	case NOTED(NODE_UNREACHABLE):
	case NOTED(NODE_LOST):
		PUT("%s %s ", NODE(t->step->node),
		    n->kind == NOTED(NODE_LOST) ? TENSE("lost its link to", "loses its link to")
						: TENSE("had no link to", "has no link to"));
		if (tell_nodes(t, n->nodes)) {
			if (n->kind == NOTED(NODE_UNREACHABLE) && *n->device)
				PUT(", one of the nodes of the %s %s", tell_way_noun(t), n->device);
			PUT(".");
		} else {
			*t->text = before;
			PUT("%s", "");
		}
		break;
	case NOTED(DESTINATION_FAILED):
		PUT("The destination %s of the trunk %s ", n->to, n->device);
		if (n->cause == CAUSE_CALL_RECOVERYONTIMEREXPIRY)
			PUT("%s not respond in time.", TENSE("did", "does"));
		else if (!n->value)
			PUT("%s be reached.", TENSE("could not", "cannot"));
		else
			PUT("%s with SIP status %u%s.", TENSE("failed", "fails"), n->value,
			    n->value == 503 ? ": it is unavailable" : "");
		break;
	case NOTED(NO_TRUNKS):
		PUT("The route group %s %s no trunk or gateway.", n->group, HAD);
		if (*n->device)
			PUT(" If it is a local route group, the caller's device pool %s does not "
			    "set it.",
			    n->device);
		break;
	default:
		if (srst_is_router(t->step->node))
			PUT("The SRST router %s no gateway left to try.", HAD);
		else
			PUT("The route %s%s %s no trunk or gateway left to try.",
			    *n->group ? "list " : "pattern", n->group, HAD);
	}
}

/* ---- media resources ---- */

static void put_no_resource(const struct telling *t, const char *noun)
{
	const CallNote *n = t->n;
	const char *owner = *n->calling ? n->calling : n->device;

	PUT("%s %s no registered %s with free streams ", NODE(t->step->node),
	    TENSE("found", "finds"), noun);
	if (*n->pool_list)
		PUT("in the lists %s and %s, or outside all groups", n->group, n->pool_list);
	else if (*n->group)
		PUT("in the list %s or outside all groups", n->group);
	else
		PUT("outside the groups, and %s has no media resource group list",
		    *owner ? owner : "the device");
	PUT(n->value == MEDIA_TYPE__MEDIA_MUSIC ? ", so %s %s a tone." : ".", n->number,
	    TENSE("heard", "hears"));
	if (n->value == MEDIA_TYPE__MEDIA_TRANSCODER && *n->calling)
		PUT(" Only the list of %s counts, because that side uses G.711.", owner);
	if (*n->pattern)
		PUT(" %s %s full.", n->pattern, WAS);
	if (*n->to)
		PUT(" %s %s registered, but only in other groups.", n->to, WAS);
}

void tell_resource(const struct telling *t)
{
	const CallNote *n = t->n;
	const char *noun = media_type(n->value, n->node)->noun;
	const bool music = n->value == MEDIA_TYPE__MEDIA_MUSIC;

	if (n->kind == NOTED(NO_RESOURCE)) {
		put_no_resource(t, noun);
		return;
	}
	if (n->kind == NOTED(RESOURCE_USED) && music)
		PUT("%s %s the %s %s", n->number, TENSE("heard", "hears"), noun, n->group);
	else if (n->kind == NOTED(RESOURCE_USED))
		PUT("The audio %s through the %s %s", TENSE("went", "goes"), noun, n->group);
	else
		PUT("The %s %s", noun, n->group);
	if (n->node)
		PUT(" on %s", NODE(n->node));
	if (n->kind == NOTED(RESOURCE_LOST)) {
		PUT(" %s no longer registered with ", WAS);
		PUT(tell_nodes(t, n->nodes) ? ", as far as %s %s" : "a node", NODE(t->step->node),
		    TENSE("knew", "knows"));
	} else if (n->kind != NOTED(RESOURCE_USED)) {
		PUT(" %s %s, so the %s %s", n->kind == NOTED(RESOURCE_OFF) && !n->cause ? HAD : WAS,
		    n->kind == NOTED(RESOURCE_OFF) ? n->cause ? "removed" : "no power"
						   : "cut off from a party",
		    music ? "music" : "audio", TENSE("stopped", "stops"));
	}
	PUT(".");
}
