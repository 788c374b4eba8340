/* The story of a call in sentences. A trial is told in the present tense, and any other call in the past. */
#include "common/db/db_login.h"
#include "sim/host/fault/replication.h"
#include "sim/state/calls.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/media_type.h"
#include "common/base/srst.h"
#include "common/db/db_hunt.h"
#include "sim/state/explain.h"
#include "sim/topology/trunk_place.h"

#define DEVICES_MAX 3
#define DAY_S	    86400

struct telling {
	const struct call_names *names;
	const struct call *call;
	const struct call_step *step;
	const CallNote *n;
	struct sdl_text *text;
};

#define PUT(...)	     sdl_text_put(t->text, __VA_ARGS__)
#define TENSE(past, present) (t->call->trial ? (present) : (past))
#define WAS		     TENSE("was", "is")
#define HAD		     TENSE("had", "has")
#define NODE(number)	     state_node_name(t->names->state, (uint8_t)(number)).text

/* Leaves out the nodes that do not exist. Returns how many it has written. */
static unsigned put_nodes(const struct telling *t, uint64_t nodes)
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

static void put_cause(const struct telling *t, uint32_t cause)
{
	const char *name = cause_name(CAUSE_CALL, (int)cause);

	PUT("cause %u%s%s", cause, name ? ", " : "", name ? name : "");
}

/* ---- lines and their devices ---- */

struct owners {
	const struct sim_topology *topology;
	const CallNote *note;
	const struct sim_device **devices;
	size_t n, max;
};

static void add_owner(struct owners *o, const char *dn, const char *partition, const char *device)
{
	if (o->n == o->max || strcmp(dn, o->note->pattern) != 0 ||
	    strcmp(partition ? partition : "", o->note->partition) != 0)
		return;
	o->devices[o->n] = sim_topology_device(o->topology, device);
	o->n += o->devices[o->n] != NULL;
}

static int on_number(void *arg, const struct db_number *number)
{
	add_owner(arg, number->dn, number->partition, number->device);
	return 0;
}

size_t call_line_devices(const struct sim_topology *t, struct db *db, const CallNote *note,
			 const struct sim_device **devices, size_t max)
{
	struct owners o = { t, note, devices, 0, max };
	struct db_error unread;

	if (*note->device)
		return (*devices = sim_topology_device(t, note->device)) != NULL;
	if (note->kind != NOTED(UNREGISTERED) && note->kind != NOTED(MEMBER))
		return 0;
	if (!db || db_each_number(db, on_number, &o, &unread) < 0)
		for (const struct sim_device *d = t->devices; d && d < t->devices + t->devices_n;
		     d++)
			for (size_t i = 0; i < d->lines_n; i++)
				add_owner(&o, d->lines[i].dn, d->lines[i].partition, d->name);
	return o.n;
}

static size_t devices_of(const struct telling *t, const struct sim_device *devices[DEVICES_MAX])
{
	const struct sim_host_options *o =
		t->names->state->host ? sim_host_options(t->names->state->host) : NULL;

	return o ? call_line_devices(o->topology, o->db, t->n, devices, DEVICES_MAX) : 0;
}

static const char *noun_of(const struct sim_device *d)
{
	return d->kind == SIM_PHONE ? "phone" : d->kind == SIM_PORT ? "CTI port" : "route point";
}

/* "1002", or "1002 (10XX in partition Staff)" */
static void put_number(const struct telling *t)
{
	const CallNote *n = t->n;
	const bool pattern = *n->pattern && strcmp(n->pattern, n->number) != 0;

	PUT("%s", n->number);
	if (pattern || *n->partition)
		PUT(" (%s%s%s%s)", pattern ? n->pattern : "", pattern && *n->partition ? " " : "",
		    *n->partition ? "in partition " : "", n->partition);
}

static void put_pattern(const struct telling *t, const char *noun)
{
	PUT("the %s %s%s%s", noun, *t->n->pattern ? t->n->pattern : "without digits",
	    *t->n->partition ? " in partition " : "", t->n->partition);
}

static const char *usage_noun(uint32_t usage)
{
	return usage == DB_USAGE_TRANSLATION  ? "translation pattern"
	       : usage == DB_USAGE_ROUTE      ? "route pattern"
	       : usage == DB_USAGE_HUNT_PILOT ? "hunt pilot"
	       : usage == DB_USAGE_CALL_PARK  ? "park number"
					      : "directory number";
}

static const char *way_noun(const struct telling *t)
{
	const struct cluster_state *s = t->names->state;
	const struct sim_topology *topology =
		s->host ? sim_host_options(s->host)->topology : t->names->topology;

	return topology && sim_topology_gateway(topology, t->n->device) ? "gateway" : "trunk";
}

static bool is_way(const struct telling *t)
{
	return t->n->device_kind == DEVICE_KIND__DEVICE_SIP_TRUNK;
}

/* The party whose leg has logged the note, at the start of a sentence. */
static void put_party(const struct telling *t)
{
	if (is_way(t))
		PUT("The %s %s", way_noun(t), t->n->device);
	else if (t->n->device_kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE)
		PUT("The conference");
	else
		PUT("%s", t->n->number);
}

/* Whether the phone of a login is without the number. */
static int lacks_number(void *telling, const struct db_login *l)
{
	const struct telling *t = telling;
	struct db_device d;
	bool has = false;

	if (db_device_by_name(sim_host_database(t->names->state->host, t->step->node), l->phone, &d,
			      NULL))
		return 0;
	for (size_t i = 0; i < d.n_lines; i++)
		has |= !strcmp(d.lines[i].dn, t->n->pattern) &&
		       !strcmp(d.lines[i].partition, t->n->partition);
	db_device_free(&d);
	return !has;
}

/* Whether a login has taken the number from its only phone. */
static bool is_displaced(struct telling t, struct db_login *l)
{
	const struct sim_device *devices[DEVICES_MAX];
	const struct sim_host *host = t.names->state->host;
	struct db *db = host ? sim_host_database(host, t.step->node) : NULL;

	return db && devices_of(&t, devices) == 1 && !db_login_of(db, devices[0]->name, l, NULL) &&
	       *l->user && lacks_number(&t, l);
}

static void put_unregistered(const struct telling *t)
{
	const struct sim_device *devices[DEVICES_MAX];
	const size_t n = devices_of(t, devices);
	const struct sim_host *host = t->names->state->host;
	struct db *db = host ? sim_host_database(host, t->step->node) : NULL;
	char profile[DB_NAME];
	struct db_login l;

	if (!n && db && !db_profile_with(db, t->n->pattern, t->n->partition, profile, NULL)) {
		if (db_each_login(db, NULL, profile, lacks_number, (void *)(uintptr_t)t, NULL) > 0)
			PUT(" is a line of the device profile %s, which has more lines than the "
			    "phone that it is logged in at.",
			    profile);
		else
			PUT(" is a line of the device profile %s, which %s not logged in at any "
			    "phone that "
			    "%s could reach.",
			    profile, WAS, NODE(t->step->node));
		return;
	}
	if (is_displaced(*t, &l)) {
		PUT(" is a line of the phone %s, which does not have it while %s is logged in.",
		    l.phone, l.user);
		return;
	}
	for (size_t i = 0; i < n; i++)
		PUT("%sthe %s %s", i ? " and " : " is a line of ", noun_of(devices[i]),
		    devices[i]->name);
	PUT("%s %s not registered", n ? ", which" : "", n > 1 ? TENSE("were", "are") : WAS);
	PUT(" with %s or a node that it could reach.", NODE(t->step->node));
	if (n && devices[0]->kind != SIM_PHONE)
		PUT(" A %s is registered only while an application has it open.",
		    noun_of(devices[0]));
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

static void put_sent_on(const struct telling *t)
{
	const CallNote *n = t->n;
	const struct call_step *forward = call_forward_step(t->call, t->step);

	if (forward)
		PUT("%s of %s %s the call to %s.", call_forward_name(forward->note->forward),
		    n->number, TENSE("sent", "sends"), n->to);
	else if (n->feature == FEATURE_REASON__CALLPICKUP)
		PUT("%s picked up the call from %s.", n->to, n->number);
	else if (n->feature == FEATURE_REASON__PARKREMINDER)
		PUT("Nobody retrieved the call from %s in time, so it went back to %s.", n->number,
		    n->to);
	else if (*n->device)
		PUT("%s resumed the call on %s.", n->to, n->device);
	else
		PUT("%s %s the call to %s.", n->number,
		    n->feature == FEATURE_REASON__REDIRECT ? "redirected" : "transferred", n->to);
}

static void put_joined(const struct telling *t)
{
	const CallNote *n = t->n;

	if (n->feature == FEATURE_REASON__CONFERENCE && !strcmp(n->to, "Conference"))
		PUT("%s joined a conference", n->number);
	else if (n->feature == FEATURE_REASON__PARK)
		PUT("%s parked %s at %s", n->calling, n->number, n->to);
	else if (n->feature == FEATURE_REASON__UNPARK)
		PUT("%s and %s were connected through the park number %s", n->number, n->to,
		    n->calling);
	else if (n->feature == FEATURE_REASON__TRANSFER)
		PUT("%s transferred the call, which connected %s and %s", n->calling, n->number,
		    n->to);
	else
		PUT("%s was connected directly to %s", n->number, n->to);
	if (n->gci != t->call->gci)
		PUT(", in call %u|%u", (unsigned)(n->gci >> 32), (unsigned)n->gci);
	PUT(".");
}

/* ---- digit analysis ---- */

static void put_scope(const struct telling *t)
{
	const struct call_step *by = call_scope_step(t->call, t->step);
	const CallNote *n = t->n;

	if (n->n_css)
		PUT("its partition %s %s not in the search space %s%s%s", n->partition, WAS,
		    n->css[0], n->n_css > 1 ? " or " : "", n->n_css > 1 ? n->css[1] : "");
	else
		PUT("it %s in partition %s, and no search space %s set", WAS, n->partition, WAS);
	if (!by)
		PUT(" %s the caller.", n->n_css ? "of" : "for");
	else if (by->note->own_css)
		PUT(" %s the translation pattern %s.", n->n_css ? "of" : "for", by->note->pattern);
	else
		PUT(" %s the %s of %s.", n->n_css ? "that applies to" : "for",
		    call_forward_step(t->call, by) ? "forward" : "transfer", by->note->number);
}

static void put_no_match(const struct telling *t)
{
	const CallNote *n = t->n;

	if (srst_is_router(t->step->node)) {
		PUT("The SRST router %s %s no route for %s. It reaches only the phones that are "
		    "registered with it, and the SRST patterns of its site's gateways.",
		    NODE(t->step->node), HAD, n->number);
	} else if (*n->partition) {
		PUT("%s %s the %s %s, but ", n->number,
		    n->prefix ? TENSE("was the start of", "is the start of")
			      : TENSE("matched", "matches"),
		    usage_noun(n->value), n->pattern);
		put_scope(t);
	} else {
		PUT("No number or pattern in any partition %s %s.", TENSE("matched", "matches"),
		    n->number);
	}
}

static void put_transformed(const struct telling *t)
{
	const CallNote *n = t->n;

	PUT("%s %s ", n->number, TENSE("matched", "matches"));
	put_pattern(t, usage_noun(n->value));
	if (n->kind == NOTED(BLOCKED))
		PUT(", which is set to block calls");
	else if (n->kind == NOTED(NO_DIGITS_LEFT))
		PUT(", whose discard, mask and prefix leave no valid number");
	else if (*n->group)
		PUT(", which %s it to the route list %s as %s", TENSE("sent", "sends"), n->group,
		    n->to);
	else if (*n->device)
		PUT(", which %s it to the %s %s as %s", TENSE("sent", "sends"), way_noun(t),
		    n->device, n->to);
	else
		PUT(", which %s it to %s", TENSE("changed", "changes"), n->to);
	PUT(".");
}

static void put_analysis(const struct telling *t)
{
	const CallNote *n = t->n;
	const struct sim_device *devices[DEVICES_MAX];

	put_number(t);
	switch (n->kind) {
	case NOTED(LINE):
		PUT(" is a line of the %s %s, which %s registered with %s.",
		    devices_of(t, devices) ? noun_of(devices[0]) : "device", n->device, WAS,
		    NODE(n->node));
		break;
	case NOTED(SHARED_LINE):
		PUT(" is a shared line, of which %u devices %s registered.", n->value,
		    TENSE("were", "are"));
		break;
	case NOTED(HUNT_PILOT):
		PUT(" is a hunt pilot of the hunt list %s.", n->group);
		break;
	case NOTED(PARK_NUMBER):
		PUT(" is a park number of %s.", NODE(n->node));
		break;
	case NOTED(NO_DEVICE):
		PUT(" is an unassigned number: it %s on no device.", WAS);
		break;
	case NOTED(AWAITS_DIGITS):
		PUT(" is also the start of a longer number. Unless the phone sends it as a whole, "
		    "the "
		    "call first waits for the T302 Timer.");
		break;
	default:
		put_unregistered(t);
	}
}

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

static void put_offered(const struct telling *t)
{
	const CallNote *n = t->n;
	const struct sim_device *devices[DEVICES_MAX];

	if (n->feature == FEATURE_REASON__UNPARK)
		PUT("A call with %s is parked there.", n->calling);
	else if (is_way(t))
		PUT("%s %s the call to the %s %s.", NODE(t->step->node), TENSE("offered", "offers"),
		    way_noun(t), n->device);
	else
		PUT("%s %s the call to %s on %s%s.", NODE(t->step->node),
		    TENSE("offered", "offers"), n->number, n->device,
		    devices_of(t, devices) && devices[0]->kind != SIM_PHONE
			    ? ", for its application"
			    : "");
	if (n->forward && *n->to)
		PUT(" Without an answer in %u" STATE_NBSP "s, %s sends it to %s.", n->value,
		    call_forward_name(n->forward), n->to);
}

static void put_routing(const struct telling *t)
{
	const CallNote *n = t->n;
	const struct sdl_text before = *t->text;

	switch (n->kind) {
	case NOTED(MEMBER):
		PUT("The line group %s %s ", n->group, TENSE("tried", "tries"));
		put_number(t);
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
		PUT(put_nodes(t, n->nodes) ? ")." : "it has none).");
		break;
	case NOTED(NODE_UNREACHABLE):
	case NOTED(NODE_LOST):
		PUT("%s %s ", NODE(t->step->node),
		    n->kind == NOTED(NODE_LOST) ? TENSE("lost its link to", "loses its link to")
						: TENSE("had no link to", "has no link to"));
		if (put_nodes(t, n->nodes)) {
			if (n->kind == NOTED(NODE_UNREACHABLE) && *n->device)
				PUT(", one of the nodes of the %s %s", way_noun(t), n->device);
			PUT(".");
		} else {
			*t->text = before;
			PUT("%s", "");
		}
		break;
	case NOTED(DESTINATION_FAILED):
		PUT("The destination %s of the trunk %s ", n->to, n->device);
		if (n->cause == CAUSE_CALL_RECOVERYONTIMEREXPIRY)
			PUT("did not respond in time.");
		else
			PUT("failed with SIP status %u%s.", n->value,
			    n->value == 503 ? ": it is unavailable, or refuses connections" : "");
		break;
	case NOTED(NO_TRUNKS):
		PUT("The route group %s %s no trunk or gateway.", n->group, HAD);
		if (*n->device)
			PUT(" If it is a local route group, the caller's device pool %s does not "
			    "set it.",
			    n->device);
		break;
	default:
		PUT("The route %s%s %s no trunk or gateway left to try.",
		    *n->group ? "list " : "pattern", n->group, HAD);
	}
}

/* ---- media resources ---- */

static void put_no_resource(const struct telling *t, const char *noun)
{
	const CallNote *n = t->n;

	PUT("%s found no registered %s with free streams ", NODE(t->step->node), noun);
	if (*n->group)
		PUT("in the list %s or outside all groups", n->group);
	else
		PUT("outside the groups, and the device has no media resource group list");
	PUT(n->value == MEDIA_TYPE__MEDIA_MUSIC ? ", so %s heard a tone." : ".", n->number);
	if (*n->pattern)
		PUT(" %s was full.", n->pattern);
	if (*n->to)
		PUT(" %s was registered, but only in other groups.", n->to);
}

static void put_resource(const struct telling *t)
{
	const CallNote *n = t->n;
	const char *noun = media_type(n->value, n->node)->noun;
	const bool music = n->value == MEDIA_TYPE__MEDIA_MUSIC;

	if (n->kind == NOTED(NO_RESOURCE)) {
		put_no_resource(t, noun);
		return;
	}
	if (n->kind == NOTED(RESOURCE_USED) && music)
		PUT("%s heard the %s %s", n->number, noun, n->group);
	else
		PUT(n->kind == NOTED(RESOURCE_USED) ? "The audio went through the %s %s"
						    : "The %s %s",
		    noun, n->group);
	if (n->node)
		PUT(" on %s", NODE(n->node));
	if (n->kind == NOTED(RESOURCE_LOST)) {
		PUT(" was no longer registered with ");
		PUT(put_nodes(t, n->nodes) ? ", as far as %s knew" : "a node", NODE(t->step->node));
	} else if (n->kind != NOTED(RESOURCE_USED)) {
		PUT(" %s, so the %s stopped",
		    n->kind == NOTED(RESOURCE_OFF) ? n->cause ? "was removed" : "had no power"
						   : "was cut off from a party",
		    music ? "music" : "audio");
	}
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
	const char *past, *present; /* the second is NULL if it is the same, or never in a trial */
} phrases[] = {
	{ NOTED(TRANSLATION_LOOP), OF_NUMBER, "was translated too often: the patterns form a loop",
	  "is translated too often: the patterns form a loop" },
	{ NOTED(OWN_LINE), OF_NUMBER, "is the caller's own line, so it was busy",
	  "is the caller's own line, so it is busy" },
	{ NOTED(IN_USE), OF_NUMBER, "was busy with another call", "is busy with another call" },
	{ NOTED(HUNT_LOGGED_OUT), OF_NUMBER, "was logged out of hunt groups",
	  "is logged out of hunt groups" },
	{ NOTED(NOTHING_PARKED), OF_NUMBER, "had no parked call", "has no parked call" },
	{ NOTED(RNA_TIMEOUT), OF_HUNT_LIST, "got no answer within the RNA reversion timeout",
	  NULL },
	{ NOTED(MAX_HUNT), OF_HUNT_LIST, "got no answer within the pilot's maximum hunt time",
	  NULL },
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
	{ NOTED(HUNG_UP), OF_PARTY, "hung up", NULL },
	{ NOTED(LEFT), OF_PARTY, "passed the call on, and left it", NULL },
	{ NOTED(DECLINED), OF_PARTY, "declined the call", NULL },
	{ NOTED(NO_ANSWER), OF_PARTY, "did not answer in time", NULL },
	{ NOTED(NOT_ACCEPTED), OF_PARTY,
	  "was not accepted by its application within the CTI New Call Accept Timer", NULL },
	{ NOTED(APPLICATION_LOST), OF_PARTY, "lost the application that had its device open",
	  NULL },
	{ NOTED(CONSULT_LOST), OF_PARTY, "lost the other call of its transfer or conference",
	  NULL },
	{ NOTED(STREAM_LOST), OF_PARTY, "ended the preserved call", NULL },
	{ NOTED(NOTHING_DIALED), OF_PARTY, "dialed nothing in time", NULL },
	{ NOTED(INVALID_NUMBER), OF_PARTY,
	  "dialed a number that is too long or has invalid characters",
	  "dials a number that is too long or has invalid characters" },
	{ NOTED(CODE_YELLOW), OF_NODE, "was overloaded (Code Yellow), and refused new calls",
	  "is overloaded (Code Yellow), and refuses new calls" },
	{ NOTED(NO_MEDIA), OF_PARTY, "gave no media address in time", NULL },
	{ NOTED(NO_COMMON_CODEC), OF_PARTY, "had no codec in common with the other party", NULL },
	{ NOTED(RESOURCE_REQUIRED), OF_PARTY, "could not do without one, and lost the call", NULL },
	{ NOTED(NO_FEATURES), OF_PARTY,
	  "went on without one, so the call could not be held, transferred or conferenced", NULL },
	{ NOTED(NOT_HELD), OF_PARTY,
	  "could not hold the call without an MTP, so it ended when its audio stopped", NULL },
	{ NOTED(TOO_LONG), OF_PARTY, "reached the Maximum Call Duration Timer", NULL },
	{ NOTED(HELD_TOO_LONG), OF_PARTY, "reached the Maximum Hold Duration Timer", NULL },
	{ NOTED(NO_SERVICE), OF_PARTY, "was not registered, so it could not call",
	  "is not registered, so it cannot call" },
	{ NOTED(HELD), OF_PARTY, "put the call on hold", NULL },
	{ NOTED(RESUMED), OF_PARTY, "resumed the call", NULL },
	{ NOTED(DROPPED), OF_PARTY, "lost its CallManager or its audio, and dropped the call",
	  NULL },
};

static void put_phrase(const struct telling *t)
{
	const struct phrase *p = phrases, *end = phrases + sizeof(phrases) / sizeof(phrases[0]);

	while (p < end && p->kind != t->n->kind)
		p++;
	if (p == end)
		return;
	if (p->subject == OF_PARTY)
		put_party(t);
	else if (p->subject == OF_NUMBER)
		PUT("%s", t->n->number);
	else if (p->subject == OF_WAY)
		PUT("At %s, the %s %s", NODE(t->step->node), way_noun(t), t->n->device);
	else if (p->subject == OF_NODE)
		PUT("%s", NODE(t->step->node));
	else
		PUT("The %s %s",
		    p->subject == OF_GROUP	 ? "line group"
		    : p->subject == OF_HUNT_LIST ? "hunt list"
						 : "route list",
		    t->n->group);
	PUT(" %s.", p->present && t->call->trial ? p->present : p->past);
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
	const CallNote *n = t->n;

	switch (n->kind) {
	case NOTED(TRANSLATED):
	case NOTED(ROUTE_PATTERN):
	case NOTED(BLOCKED):
	case NOTED(NO_DIGITS_LEFT):
		put_transformed(t);
		break;
	case NOTED(NO_MATCH):
		put_no_match(t);
		break;
	case NOTED(LINE):
	case NOTED(SHARED_LINE):
	case NOTED(HUNT_PILOT):
	case NOTED(PARK_NUMBER):
	case NOTED(NO_DEVICE):
	case NOTED(UNREGISTERED):
	case NOTED(AWAITS_DIGITS):
		put_analysis(t);
		break;
	case NOTED(OFFERED):
		put_offered(t);
		break;
	case NOTED(BUSY_TRIGGER):
	case NOTED(MAX_CALLS):
		PUT("%s %s busy: it %s reached its %s of %u.", n->number, WAS, HAD,
		    n->kind == NOTED(MAX_CALLS) ? "maximum number of calls" : "busy trigger",
		    n->value);
		break;
	case NOTED(SENT_ON):
		put_sent_on(t);
		break;
	case NOTED(TOO_MANY_FORWARDS):
		PUT("The call %s forwarded more than %u times: the forwards form a loop.", WAS,
		    n->value);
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
		put_routing(t);
		break;
	case NOTED(RESOURCE_USED):
	case NOTED(NO_RESOURCE):
	case NOTED(RESOURCE_LOST):
	case NOTED(RESOURCE_OFF):
	case NOTED(RESOURCE_CUT_OFF):
		put_resource(t);
		break;
	case NOTED(RELEASED):
		put_party(t);
		PUT(" released the call with ");
		put_cause(t, n->cause);
		PUT(".");
		if (n->value)
			PUT(" The parameter %s lists that cause, so the route list tried no other "
			    "member.",
			    param_def(PARAM_STOP_ROUTING_ON_CAUSES)->name);
		break;
	case NOTED(PRESERVED):
		put_party(t);
		PUT((t->call->lost && earlier(t, NOTED(DROPPED))) || t->call->silenced
			    ? " stayed in the call, without audio."
			    : " preserved the call: the audio went on, without features.");
		break;
	case NOTED(ANSWERED):
		put_party(t);
		PUT(earlier(t, NOTED(SHARED_LINE)) ? " answered on %s." : " answered.", n->device);
		break;
	case NOTED(NOT_SENT_ON):
		PUT("That failed, so the call stayed where it was.");
		break;
	case NOTED(DEVICE_LOST):
		PUT("%s lost contact with %s, which had the call for %s.", NODE(t->step->node),
		    n->device, n->number);
		break;
	case NOTED(NODE_ENDED):
		PUT("The CallManager on %s, which had the call for %s, ended.", NODE(t->step->node),
		    is_way(t) ? n->device : n->number);
		break;
	default:
		put_phrase(t);
	}
}

void call_step_text(const struct call_names *names, const struct call *c,
		    const struct call_step *step, struct sdl_text *text)
{
	const struct telling telling = { names, c, step, step->note, text }, *t = &telling;
	const size_t before = text->wanted;
	const CallNote *n = step->note;
	struct db_login l;
	bool blamed = step->fault && n->kind == NOTED(UNREGISTERED) && is_displaced(*t, &l);

	put_step(t);
	for (const struct call_step *s = c->steps; s != step; s = s->next)
		blamed |= s->fault == step->fault;
	if (step->fault && !blamed && text->wanted > before)
		PUT(" That %s due to '%s'.", WAS, step->fault);
	if (n->forward && !*n->to && n->kind != NOTED(OFFERED))
		PUT("%s%s %s no %s destination.", text->wanted > before ? " " : "", n->number, HAD,
		    call_forward_name(n->forward));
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

/* ---- the headline ---- */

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
	put_cause(t, cause);
	PUT(")");
}

static unsigned put_parties(const struct telling *t, const char *words, CtiCallState state)
{
	unsigned n = 0;
	const char *last = "";

	for (const struct call_party *p = t->call->parties; p; p = p->next)
		if (!p->gone && p->role && p->role != ROLE_GATEWAY_CALL && p->state == state &&
		    strcmp(last, p->line) != 0)
			PUT("%s%s", n++ ? " and " : words, last = p->line);
	return n;
}

static void put_trial(const struct telling *t)
{
	const struct call *c = t->call;
	const char *last = "";

	PUT("A call %s%s%sto %s would ", *c->calling ? "from " : "", c->calling,
	    *c->calling ? " " : "", c->dialed);
	if (c->outcome == CALL_FAILED) {
		PUT("fail");
		put_failure(t);
	} else if (!c->over) {
		PUT("wait for a node that does not respond");
	}
	for (const struct call_step *s = c->steps; s && c->over && !c->cause; s = s->next) {
		const struct telling offer = { t->names, c, s, s->note, t->text };

		if (s->note->kind != NOTED(OFFERED) || !strcmp(last, s->note->number))
			continue;
		if (is_way(&offer))
			PUT("leave through the %s %s", way_noun(&offer), s->note->device);
		else if (s->note->feature)
			PUT("retrieve the call with %s", s->note->calling);
		else
			PUT("%s%s", *last ? " and " : "be offered to ", s->note->number);
		last = s->note->number;
	}
	PUT(".");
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
	} else if (c->over) {
		PUT(c->outcome == CALL_DROPPED ? "was dropped at "
		    : c->answered	       ? "ended at "
					       : "ended unanswered at ");
		put_time(t, c->ended_ns);
	} else if (c->lost) {
		PUT("was dropped at one end");
	} else if (!put_parties(t, "rings at ", CTI_CALL_STATE__ACCEPTED) &&
		   !put_parties(t, "is being offered to ", CTI_CALL_STATE__OFFERING) &&
		   !put_parties(t, "is held by ", CTI_CALL_STATE__ONHOLD) &&
		   !put_parties(t, "connects ", CTI_CALL_STATE__CONNECTED)) {
		PUT(c->steps ? "is being set up"
			     : "waits for more digits, or for the T302 Timer to end the number");
	}
	PUT(c->silenced && !c->over ? ", without audio." : ".");
}
