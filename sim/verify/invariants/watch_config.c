/* The configuration over time: that of the topology, and the changes since (sim/host/change.h). After a
 * CHANGE_UNKNOWN, any earlier value is possible, and the database has the current ones. */
#include "sim/verify/invariants/watch_private.h"

#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/same_text.h"
#include "common/db/db.h"
#include "common/msg/address.h"

/* A change is told within that, and what was under way goes on with what it has read. */
#define SETTLE_NS 2000000000LL

#define PLENTY 10 /* devices beyond the topology's: those added later, and duplicates */

static const struct sim_change *change(const struct watch *w, size_t i)
{
	size_t n;

	return &sim_changes(w->host, &n)[i];
}

static bool same_setting(const struct sim_change *a, const struct sim_change *b)
{
	return a->kind == b->kind && a->line == b->line && same_text(a->name, b->name) &&
	       same_text(a->member, b->member);
}

/* Whether none of the changes before that one is to the same setting. */
static bool is_first(const struct watch *w, size_t i)
{
	for (size_t k = 0; k < i; k++)
		if (same_setting(change(w, k), change(w, i)))
			return false;
	return true;
}

static bool regroups(const struct sim_change *c)
{
	return c->kind == CHANGE_GROUP_MEMBERS || c->kind == CHANGE_POOL_GROUP ||
	       c->kind == CHANGE_DEVICE_POOL;
}

void watch_config_follow(struct watch *w, int64_t until_ns)
{
	size_t n;
	const struct sim_change *all = sim_changes(w->host, &n);

	for (; w->changes_n < n && all[w->changes_n].at_ns <= until_ns; w->changes_n++) {
		const struct sim_change *c = &all[w->changes_n];

		/* Once the database is the reference, it holds only for later registrations. */
		if (c->kind == CHANGE_UNKNOWN || (w->administered_ns && regroups(c)))
			w->administered_ns = c->at_ns;
		w->settings_n += c->kind != CHANGE_UNKNOWN && is_first(w, w->changes_n);
	}
}

int64_t watch_since(const struct watch *w, int64_t at_ns)
{
	/* Who is frozen, cut off or stale hears of nothing. */
	return w->split || w->replicas.any ? 0 : at_ns - SETTLE_NS;
}

typedef bool value_test(const struct watch *w, const void *arg, const struct sim_change *value);

/* Whether a value that was in force at since_ns or later passes the test. `first` is the setting as the
 * cluster started. */
static bool any(const struct watch *w, const struct sim_change *first, int64_t since_ns,
		value_test *is, const void *arg)
{
	const struct sim_change *value = first;

	if (w->administered_ns)
		return true;
	for (size_t i = 0; i < w->changes_n; i++) {
		const struct sim_change *next = change(w, i);

		if (!same_setting(next, first))
			continue;
		if (next->at_ns > since_ns && is(w, arg, value))
			return true;
		value = next;
	}
	return is(w, arg, value);
}

static bool same_value(const struct watch *w, const void *arg, const struct sim_change *value)
{
	const struct sim_change *wanted = arg;

	(void)w;
	return value->on == wanted->on && same_text(value->to, wanted->to);
}

static bool was(const struct watch *w, const struct sim_change *first, int64_t since_ns, bool on)
{
	return any(w, first, since_ns, same_value, SIM_CHANGE(first->kind, .on = on));
}

bool watch_config_had(const struct watch *w, const struct sim_change *first, int64_t until_ns,
		      const struct sim_change *value)
{
	for (size_t i = 0; i < w->changes_n && change(w, i)->at_ns <= until_ns; i++)
		if (same_setting(change(w, i), first) && same_value(w, value, change(w, i)))
			return true;
	return w->administered_ns || same_value(w, value, first);
}

bool watch_lines_changed(const struct watch *w, const struct sim_device *d)
{
	for (size_t i = 0; i < w->changes_n; i++)
		if (change(w, i)->kind == CHANGE_LINES &&
		    !fnmatch(change(w, i)->name, d->name, FNM_CASEFOLD))
			return true;
	return w->administered_ns != 0;
}

void watch_each_added(const struct watch *w, void (*device)(void *arg, const char *name), void *arg)
{
	for (size_t i = 0; i < w->changes_n; i++)
		if (change(w, i)->kind == CHANGE_DEVICE_EXISTS && is_first(w, i))
			device(arg, change(w, i)->name);
}

bool watch_there(const struct watch *w, const char *device)
{
	const bool first = sim_topology_device(sim_host_first_topology(w->host), device);

	return was(w, SIM_CHANGE(CHANGE_DEVICE_EXISTS, .name = device, .on = first), INT64_MAX,
		   true);
}

/* ---- groups -------------------------------------------------------------------------- */

struct looking {
	int64_t since_ns;
	uint32_t node;
	bool home; /* the first one that is activated and not full; else any member */
	bool phone;
	uint8_t *members; /* if set, it only receives the members */
};

bool watch_crowded(const struct watch *w)
{
	return watch_parameter(w, "Maximum Number of Registered Devices", UINT_MAX) <
	       w->topology->devices_n + PLENTY;
}

/* A phone keeps asking a full member. A port or route point does not (CMF-11). */
static bool is_full(const struct watch *w, const struct looking *l, uint32_t node)
{
	unsigned devices = 0;

	if (!l->phone)
		return watch_was_full(w, node);
	for (size_t i = 0; i < w->stations_n; i++)
		devices += w->stations[i].pid.node == node;
	return devices >= watch_parameter(w, "Maximum Number of Registered Devices", UINT_MAX);
}

static bool in_members(const struct watch *w, const void *arg, const struct sim_change *group)
{
	const struct looking *l = arg;

	for (size_t i = 0; i < SIM_TOPOLOGY_MEMBERS && group->nodes[i]; i++) {
		int node = sim_topology_node(w->topology, group->nodes[i]);

		if (l->members)
			l->members[i] = (uint8_t)node;
		if ((uint32_t)node == l->node)
			return true;
		if (!l->home || !node || !w->topology->nodes[node - 1].callmanager ||
		    (w->partial && !watch_ran(w, (uint32_t)node, SDL_APP_CALLMANAGER, INT64_MAX)))
			continue;
		if (!is_full(w, l, (uint32_t)node))
			return false;
		if (l->phone && l->node) /* it asks only its best member for a token */
			return true;
	}
	return !l->node;
}

static bool in_group(const struct watch *w, const void *arg, const struct sim_change *pool)
{
	const struct looking *l = arg;
	const struct sim_topology *t = sim_host_first_topology(w->host);
	struct sim_change first = { .kind = CHANGE_GROUP_MEMBERS, .name = pool->to };

	for (const struct sim_group *g = t->groups; g < t->groups + t->groups_n; g++)
		if (same_text(g->name, first.name))
			memcpy(first.nodes, g->nodes, g->nodes_n * sizeof(*g->nodes));
	return any(w, &first, l->since_ns, in_members, arg);
}

static bool in_pool(const struct watch *w, const void *arg, const struct sim_change *device)
{
	const struct looking *l = arg;
	const struct sim_topology *t = sim_host_first_topology(w->host);
	const struct sim_pool *p = sim_topology_pool(t, device->to);

	return any(w, SIM_CHANGE(CHANGE_POOL_GROUP, .name = device->to, .to = p ? p->group : NULL),
		   l->since_ns, in_group, arg);
}

static bool runs(const struct watch *w, int node, uint16_t app)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n; i++)
		if (p[i].node == node && p[i].app == app)
			return !p[i].deactivated;
	return false;
}

static bool in_database(const struct watch *w, const struct sim_device *d, const struct looking *l)
{
	struct db *db = sim_host_options(w->host)->db;
	struct db_device now;
	struct db_error unread;
	bool passed = false, found = false;

	if (!db || db_device_by_name(db, d->name, &now, &unread) < 0)
		return true;
	for (int i = 0; i < now.group.n_members && !passed && !found; i++) {
		const uint32_t node = (uint32_t)now.group.members[i];
		const bool better = l->home && runs(w, (int)node, SDL_APP_CALLMANAGER);

		passed = better && !is_full(w, l, node);
		found = node == l->node || (better && !passed && l->phone && l->node);
	}
	db_device_free(&now);
	return found || (!l->node && !passed);
}

static bool looked(const struct watch *w, const struct sim_device *d, struct looking *l)
{
	const struct sim_device *first =
		sim_topology_device(sim_host_first_topology(w->host), d->name);

	if (w->administered_ns)
		return l->since_ns <= w->administered_ns || in_database(w, d, l);
	return any(w,
		   SIM_CHANGE(CHANGE_DEVICE_POOL, .name = d->name, .to = (first ? first : d)->pool),
		   l->since_ns, in_pool, l);
}

bool watch_in_group(const struct watch *w, const struct sim_device *d, uint32_t node, int64_t at_ns)
{
	struct looking l = { .since_ns = watch_since(w, at_ns), .node = node };

	return looked(w, d, &l);
}

bool watch_is_home(const struct watch *w, const struct sim_device *d, uint32_t node, int64_t at_ns)
{
	struct looking l = { .since_ns = watch_since(w, at_ns),
			     .node = node,
			     .home = true,
			     .phone = d->kind == SIM_PHONE };

	return looked(w, d, &l);
}

void watch_members(const struct watch *w, const struct sim_device *d, uint8_t *members)
{
	struct looking l = { .since_ns = INT64_MAX, .node = UINT32_MAX, .members = members };

	looked(w, d, &l);
}

bool watch_has_room(const struct watch *w, const struct sim_device *d)
{
	struct looking l = { .since_ns = watch_since(w, w->now_ns), .home = true, .phone = true };

	return !looked(w, d, &l);
}

bool watch_has_member(const struct watch *w, const struct sim_device *d)
{
	for (uint32_t node = 1; node <= w->topology->nodes_n; node++)
		if (watch_ran(w, node, SDL_APP_CALLMANAGER, INT64_MAX) &&
		    watch_in_group(w, d, node, w->now_ns))
			return true;
	return false;
}

/* The time of the last change of a group, a pool or the pool of a device; -1 = never. */
static int64_t regrouped_ns(const struct watch *w)
{
	int64_t at_ns = w->administered_ns ? w->administered_ns : -1;

	for (size_t i = 0; i < w->changes_n; i++)
		if (regroups(change(w, i)))
			at_ns = MAX(at_ns, change(w, i)->at_ns);
	return at_ns;
}

bool watch_regrouped(const struct watch *w)
{
	return regrouped_ns(w) >= 0;
}

bool watch_regrouped_since(const struct watch *w, int64_t at_ns)
{
	if (!watch_regrouped(w))
		return false;
	for (size_t node = 1; node <= w->topology->nodes_n; node++)
		if (w->replicas.stale[node])
			return true;
	return MAX(regrouped_ns(w), w->replicas.caught_up_ns) > at_ns - SETTLE_NS;
}

/* ---- users, lines -------------------------------------------------------------------- */

static bool is_password(const struct watch *w, const struct sim_user *u, const char *password)
{
	struct db_user stored = { 0 };

	if (!u->password_hash)
		return u->password && !strcmp(u->password, password);
	snprintf(stored.secret, sizeof(stored.secret), "%s", u->password_hash);
	return db_session_password_matches(sim_host_options(w->host)->db, &stored, password) ||
	       db_password_matches(&stored, password);
}

/* Who has come since has none that is known. */
bool watch_password(const struct watch *w, const struct sim_user *u, const char *password,
		    bool that)
{
	return w->administered_ns || (u && password && is_password(w, u, password)) == that;
}

static bool was_in(const struct watch *w, const struct sim_user *u, const char *group,
		   int64_t since_ns, bool in)
{
	struct sim_change first = { .kind = CHANGE_USER_GROUP, .name = u->name, .member = group };

	for (size_t i = 0; i < u->groups_n; i++)
		first.on = first.on || !strcmp(u->groups[i], group);
	return was(w, &first, since_ns, in);
}

static bool controlled(const struct watch *w, const struct sim_user *u, const char *device,
		       int64_t since_ns)
{
	struct sim_change first = { .kind = CHANGE_USER_DEVICE, .name = u->name, .member = device };

	if (was_in(w, u, "Standard CTI Allow Control of All Devices", since_ns, true))
		return true;
	for (size_t i = 0; i < u->devices_n; i++)
		first.on = first.on || !strcmp(u->devices[i], device);
	return was(w, &first, since_ns, true);
}

bool watch_in_user_group(const struct watch *w, const struct sim_user *u, const char *group,
			 int64_t at_ns)
{
	return was_in(w, u, group, watch_since(w, at_ns), true);
}

bool watch_outside_user_group(const struct watch *w, const struct sim_user *u, const char *group,
			      int64_t at_ns)
{
	return was_in(w, u, group, watch_since(w, at_ns), false);
}

bool watch_in_user_group_now(const struct watch *w, const struct sim_user *u, const char *group)
{
	return was_in(w, u, group, INT64_MAX, true);
}

bool watch_controls(const struct watch *w, const struct sim_user *u, const char *device,
		    int64_t at_ns)
{
	return controlled(w, u, device, watch_since(w, at_ns));
}

bool watch_controls_now(const struct watch *w, const struct sim_user *u, const char *device)
{
	return controlled(w, u, device, INT64_MAX);
}

static bool unrestricted(const struct watch *w, const struct sim_device *d, int64_t since_ns)
{
	return was(w, SIM_CHANGE(CHANGE_DEVICE_CTI, .name = d->name, .on = !d->cti_restricted),
		   since_ns, true);
}

bool watch_unrestricted(const struct watch *w, const struct sim_device *d, int64_t at_ns)
{
	return unrestricted(w, d, watch_since(w, at_ns));
}

bool watch_unrestricted_now(const struct watch *w, const struct sim_device *d)
{
	return unrestricted(w, d, INT64_MAX);
}

bool watch_forwarded(const struct watch *w, const struct sim_device *d, const struct sim_line *l,
		     enum sim_change_kind forward, const char *dn, int64_t at_ns)
{
	const struct sim_change first = { .kind = forward,
					  .name = d->name,
					  .line = l->index ? l->index : (int)(l - d->lines) + 1,
					  .to = forward == CHANGE_CFOF ? l->cfof : l->cfna };

	return any(w, &first, watch_since(w, at_ns), same_value, SIM_CHANGE(forward, .to = dn));
}

/* ---- services, parameters ------------------------------------------------------------ */

bool watch_serves(const struct watch *w, size_t node)
{
	return runs(w, (int)node, SDL_APP_CTIMANAGER) &&
	       (!w->partial || watch_ran(w, (uint32_t)node, SDL_APP_CTIMANAGER, INT64_MAX));
}

struct wanted {
	const char *name;
	unsigned value;
};

static int take_parameter(void *arg, const struct db_parameter *p)
{
	struct wanted *wanted = arg;

	if (!strcmp(p->name, wanted->name) && p->value)
		wanted->value = (unsigned)strtoul(p->value, NULL, 10);
	return 0;
}

unsigned watch_parameter(const struct watch *w, const char *name, unsigned none)
{
	const struct sim_topology *t = w->topology;
	struct db *db = sim_host_options(w->host)->db;
	struct wanted wanted = { name, none };
	struct db_error unread;

	if (w->administered_ns && db) {
		db_each_parameter(db, take_parameter, &wanted, &unread);
		return wanted.value;
	}
	for (size_t i = 0; i < t->parameters_n; i++)
		if (!strcmp(t->parameters[i].name, name))
			return (unsigned)strtoul(t->parameters[i].value, NULL, 10);
	return none;
}
