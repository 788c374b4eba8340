/* The sentences of digit analysis: what a number is, and which devices have it. */
#include "sim/state/calls_text.h"

#include <string.h>

#include "common/base/srst.h"
#include "common/db/db_login.h"
#include "sim/host/fault/replication.h"

#define DEVICES_MAX 3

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
	if (sim_device_is_voice_mail(d))
		return "voice mail port";
	return d->kind == SIM_PHONE ? "phone" : d->kind == SIM_PORT ? "CTI port" : "route point";
}

/* "1002", or "1002 (10XX in partition Staff)" */
void tell_number(const struct telling *t)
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
bool tell_is_displaced(struct telling t, struct db_login *l)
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
	if (tell_is_displaced(*t, &l)) {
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

void tell_no_match(const struct telling *t)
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

void tell_transformed(const struct telling *t)
{
	const CallNote *n = t->n;

	PUT("%s %s ", n->number, TENSE("matched", "matches"));
	put_pattern(t, srst_is_router(t->step->node) ? "SRST pattern" : usage_noun(n->value));
	if (n->kind == NOTED(BLOCKED))
		PUT(", which is set to block calls");
	else if (n->kind == NOTED(NO_DIGITS_LEFT))
		PUT(", whose discard, mask and prefix leave no valid number");
	else if (srst_is_router(t->step->node))
		PUT(", which %s it to the site's gateways as %s", TENSE("sent", "sends"), n->to);
	else if (*n->group)
		PUT(", which %s it to the route list %s as %s", TENSE("sent", "sends"), n->group,
		    n->to);
	else if (*n->device)
		PUT(", which %s it to the %s %s as %s", TENSE("sent", "sends"), tell_way_noun(t),
		    n->device, n->to);
	else
		PUT(", which %s it to %s", TENSE("changed", "changes"), n->to);
	PUT(".");
}

void tell_analysis(const struct telling *t)
{
	const CallNote *n = t->n;
	const struct sim_device *devices[DEVICES_MAX];

	tell_number(t);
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

void tell_hidden(const struct telling *t)
{
	const CallNote *n = t->n;

	if (*n->keys)
		PUT(" The pattern is urgent, so it %s before the remaining keys of %s.",
		    TENSE("matched", "matches"), n->keys);
	if (!*n->hidden)
		return;
	PUT(" This match %s the %s %s", TENSE("hid", "hides"), usage_noun(n->hidden_usage),
	    n->hidden);
	if (*n->hidden_partition)
		PUT(" in partition %s", n->hidden_partition);
	else if (!*n->keys)
		PUT(" without a partition");
	PUT(*n->keys ? " from phones that send their keys singly."
		     : ", which comes later in the search space.");
}

void tell_offered(const struct telling *t)
{
	const CallNote *n = t->n;
	const struct sim_device *devices[DEVICES_MAX];

	if (n->feature == FEATURE_REASON__UNPARK)
		PUT("A call with %s is parked there.", n->calling);
	else if (tell_is_way(t))
		PUT("%s %s the call to the %s %s.", NODE(t->step->node), TENSE("offered", "offers"),
		    tell_way_noun(t), n->device);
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
