/* The configuration as it was and is: the topology's, and what verbs have set since. Once an administrator
 * has changed something else, nobody knows what was in force before that, and the database what is. */
#include "sim/verify/invariants/watch_private.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"
#include "common/msg/address.h"

/* A change is told within that, and what was under way goes on with what it has read. */
#define SETTLE_NS 2000000000LL

#define PLENTY	   10  /* devices beyond the topology's: those added later, and duplicates */
#define VALUE_SIZE 400 /* the longest value is a list of three nodes */

struct version {
	int64_t from_ns;
	char value[VALUE_SIZE];
};

struct watch_setting {
	char key[80];
	struct version *versions; /* oldest first; before them it is as the topology has it */
	size_t versions_n;
};

static struct watch_setting *setting(const struct watch *w, const char *key)
{
	for (size_t i = 0; i < w->settings_n; i++)
		if (!strcmp(w->settings[i].key, key))
			return &w->settings[i];
	return NULL;
}

void watch_config_set(struct watch *w, const char *text)
{
	char key[80], value[VALUE_SIZE];
	struct watch_setting *s;
	struct version *v;

	if (sscanf(text, "%79s %399s", key, value) != 2)
		return;
	/* Once the database is the reference, it holds only for later registrations. */
	if (w->administered_ns && (!strncmp(key, "group/", 6) || strstr(key, "pool")))
		w->administered_ns = w->now_ns;
	s = setting(w, key);
	if (!s) {
		w->settings = watch_more(w->settings, w->settings_n, sizeof(*s));
		s = &w->settings[w->settings_n++];
		snprintf(s->key, sizeof(s->key), "%s", key);
	}
	s->versions = watch_more(s->versions, s->versions_n, sizeof(*v));
	v = &s->versions[s->versions_n++];
	v->from_ns = w->now_ns;
	snprintf(v->value, sizeof(v->value), "%s", value);
}

/* Devices come and go without a change for others. */
void watch_config_administered(struct watch *w, const char *text)
{
	char verb[12] = "", kind[20] = "", name[40] = "", set[100];
	const char *options = strstr(text, " --");
	bool device, known;

	sscanf(text, "%11s %19s %39s", verb, kind, name);
	if (!strcmp(kind, "linegroup") || !strcmp(kind, "huntlist")) /* no setting here changes */
		return;
	if (!strcmp(kind, "line"))
		watch_config_set(w, "lines changed");
	if (options && !strcmp(kind, "line") &&
	    (!strcmp(options, " --allowcticontrolflag t") ||
	     !strcmp(options, " --allowcticontrolflag f")))
		return;
	device = !strcmp(kind, "phone") || !strcmp(kind, "port") || !strcmp(kind, "routepoint");
	known = !strcmp(verb, "add") || !strcmp(verb, "remove");
	if (!known || (!device && strcmp(kind, "line") != 0))
		w->administered_ns = w->now_ns;
	if (!known || !device)
		return;
	snprintf(set, sizeof(set), "device/%s/there %s", name,
		 strcmp(verb, "remove") != 0 ? "yes" : "no");
	watch_config_set(w, set);
}

void watch_config_free(struct watch *w)
{
	for (size_t i = 0; i < w->settings_n; i++)
		free(w->settings[i].versions);
	free(w->settings);
}

int64_t watch_since(const struct watch *w, int64_t at_ns)
{
	/* Who is frozen, cut off or stale hears of nothing. */
	return w->split || w->replicas.any ? 0 : at_ns - SETTLE_NS;
}

/* Is one of the values that were in force at that time or later as `is` wants it? */
static bool any(const struct watch *w, const char *key, const char *first, int64_t since_ns,
		bool (*is)(const struct watch *w, void *arg, const char *value), void *arg)
{
	const struct watch_setting *s = setting(w, key);
	size_t n = s ? s->versions_n : 0;

	if (w->administered_ns)
		return true;
	if ((n == 0 || s->versions[0].from_ns > since_ns) && is(w, arg, first))
		return true;
	for (size_t i = 0; i < n; i++)
		if ((i + 1 == n || s->versions[i + 1].from_ns > since_ns) &&
		    is(w, arg, s->versions[i].value))
			return true;
	return false;
}

static bool same(const struct watch *w, void *arg, const char *value)
{
	(void)w;
	return !strcmp(value, arg);
}

static bool was(const struct watch *w, const char *key, const char *first, int64_t since_ns,
		const char *value)
{
	return any(w, key, first, since_ns, same, (void *)(uintptr_t)value);
}

bool watch_config_had(const struct watch *w, const char *key, const char *first, int64_t until_ns,
		      const char *value)
{
	const struct watch_setting *s = setting(w, key);

	for (size_t i = 0; s && i < s->versions_n && s->versions[i].from_ns <= until_ns; i++)
		if (!strcmp(s->versions[i].value, value))
			return true;
	return w->administered_ns || !strcmp(first, value);
}

void watch_each_added(const struct watch *w, void (*device)(void *arg, const char *name), void *arg)
{
	for (size_t i = 0; i < w->settings_n; i++) {
		char name[40], what[8];

		if (sscanf(w->settings[i].key, "device/%39[^/]/%7s", name, what) == 2 &&
		    !strcmp(what, "there"))
			device(arg, name);
	}
}

bool watch_there(const struct watch *w, const char *device)
{
	char key[80];

	snprintf(key, sizeof(key), "device/%.50s/there", device);
	return was(w, key, "no", INT64_MAX, "yes");
}

/* ---- groups -------------------------------------------------------------------------- */

struct looking {
	int64_t since_ns;
	uint32_t node;
	bool home; /* the first one that is activated; else any member */
};

bool watch_crowded(const struct watch *w)
{
	return watch_parameter(w, "Maximum Number of Registered Devices", UINT_MAX) <
	       w->topology->devices_n + PLENTY;
}

bool watch_was_full(const struct watch *w, uint32_t node)
{
	struct sim_program *p = sim_host_program_at(w->host, (uint8_t)node, SDL_APP_CALLMANAGER);
	const struct sdl_program *running = p ? sim_host_running(w->host, p) : NULL;

	return running && sdl_program_alarms(running, ALARM_NumDevRegExceeded);
}

static bool in_members(const struct watch *w, void *arg, const char *members)
{
	const struct looking *l = arg;
	char names[VALUE_SIZE];
	char *rest = names;

	snprintf(names, sizeof(names), "%s", members);
	for (char *name; (name = strtok_r(rest, ",", &rest));) {
		int node = sim_topology_node(w->topology, name);

		if ((uint32_t)node == l->node)
			return true;
		if (l->home && node && w->topology->nodes[node - 1].callmanager &&
		    (!w->partial || watch_ran(w, (uint32_t)node, SDL_APP_CALLMANAGER, INT64_MAX)) &&
		    !watch_was_full(w, (uint32_t)node))
			return false;
	}
	return false;
}

static bool in_group(const struct watch *w, void *arg, const char *name)
{
	const struct looking *l = arg;
	const struct sim_topology *t = sim_host_first_topology(w->host);
	char key[80], members[VALUE_SIZE] = "";
	size_t n = 0;

	for (size_t i = 0; i < t->groups_n; i++)
		for (size_t k = 0; !strcmp(t->groups[i].name, name) && k < t->groups[i].nodes_n &&
				   n < sizeof(members);
		     k++)
			n += (size_t)snprintf(members + n, sizeof(members) - n, "%s%s",
					      k ? "," : "", t->groups[i].nodes[k]);
	snprintf(key, sizeof(key), "group/%.60s", name);
	return any(w, key, members, l->since_ns, in_members, arg);
}

static bool in_pool(const struct watch *w, void *arg, const char *name)
{
	const struct looking *l = arg;
	const struct sim_topology *t = sim_host_first_topology(w->host);
	const char *group = "";
	char key[80];

	for (size_t i = 0; i < t->pools_n; i++)
		if (!strcmp(t->pools[i].name, name))
			group = t->pools[i].group;
	snprintf(key, sizeof(key), "pool/%.60s", name);
	return any(w, key, group, l->since_ns, in_group, arg);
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
		found = (uint32_t)now.group.members[i] == l->node;
		passed = l->home && runs(w, now.group.members[i], SDL_APP_CALLMANAGER) &&
			 !watch_was_full(w, (uint32_t)now.group.members[i]);
	}
	db_device_free(&now);
	return found;
}

static bool looked(const struct watch *w, const struct sim_device *d, struct looking *l)
{
	const struct sim_device *first =
		sim_topology_device(sim_host_first_topology(w->host), d->name);
	char key[80];

	if (w->administered_ns)
		return l->since_ns <= w->administered_ns || in_database(w, d, l);
	snprintf(key, sizeof(key), "device/%.50s/pool", d->name);
	return any(w, key, (first ? first : d)->pool, l->since_ns, in_pool, l);
}

bool watch_in_group(const struct watch *w, const struct sim_device *d, uint32_t node, int64_t at_ns)
{
	struct looking l = { .since_ns = watch_since(w, at_ns), .node = node };

	return looked(w, d, &l);
}

bool watch_is_home(const struct watch *w, const struct sim_device *d, uint32_t node, int64_t at_ns)
{
	struct looking l = { .since_ns = watch_since(w, at_ns), .node = node, .home = true };

	return looked(w, d, &l);
}

bool watch_has_member(const struct watch *w, const struct sim_device *d)
{
	for (uint32_t node = 1; node <= w->topology->nodes_n; node++)
		if (watch_ran(w, node, SDL_APP_CALLMANAGER, INT64_MAX) &&
		    watch_in_group(w, d, node, w->now_ns))
			return true;
	return false;
}

bool watch_regrouped(const struct watch *w)
{
	for (size_t i = 0; i < w->settings_n; i++)
		if (!strncmp(w->settings[i].key, "group/", 6) || strstr(w->settings[i].key, "pool"))
			return true;
	return w->administered_ns != 0;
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
		   int64_t since_ns, const char *where)
{
	bool in = false;
	char key[80];
	int n = snprintf(key, sizeof(key), "user/%.30s/", u->name);

	for (size_t i = 0; i < u->groups_n; i++)
		in = in || !strcmp(u->groups[i], group);
	for (const char *c = group; *c && n < (int)sizeof(key) - 1; c++)
		if (*c != ' ')
			key[n++] = *c;
	key[n] = '\0';
	return was(w, key, in ? "in" : "out", since_ns, where);
}

static bool controlled(const struct watch *w, const struct sim_user *u, const char *device,
		       int64_t since_ns)
{
	bool has = false;
	char key[80];

	if (was_in(w, u, "Standard CTI Allow Control of All Devices", since_ns, "in"))
		return true;
	for (size_t i = 0; i < u->devices_n; i++)
		has = has || !strcmp(u->devices[i], device);
	snprintf(key, sizeof(key), "user/%.30s/%.40s", u->name, device);
	return was(w, key, has ? "controls" : "not", since_ns, "controls");
}

bool watch_in_user_group(const struct watch *w, const struct sim_user *u, const char *group,
			 int64_t at_ns)
{
	return was_in(w, u, group, watch_since(w, at_ns), "in");
}

bool watch_outside_user_group(const struct watch *w, const struct sim_user *u, const char *group,
			      int64_t at_ns)
{
	return was_in(w, u, group, watch_since(w, at_ns), "out");
}

bool watch_in_user_group_now(const struct watch *w, const struct sim_user *u, const char *group)
{
	return was_in(w, u, group, INT64_MAX, "in");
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
	char key[80];

	snprintf(key, sizeof(key), "device/%.50s/cti", d->name);
	return was(w, key, d->cti_restricted ? "restricted" : "allowed", since_ns, "allowed");
}

bool watch_unrestricted(const struct watch *w, const struct sim_device *d, int64_t at_ns)
{
	return unrestricted(w, d, watch_since(w, at_ns));
}

bool watch_unrestricted_now(const struct watch *w, const struct sim_device *d)
{
	return unrestricted(w, d, INT64_MAX);
}

static const char *or_off(const char *dn)
{
	return dn && *dn ? dn : "off";
}

bool watch_forwarded(const struct watch *w, const struct sim_device *d, const struct sim_line *l,
		     const char *forward, const char *dn, int64_t at_ns)
{
	const char *first = !strcmp(forward, "cfof") ? l->cfof : l->cfna;
	char key[80];

	snprintf(key, sizeof(key), "line/%.40s/%d/%.8s", d->name,
		 l->index ? l->index : (int)(l - d->lines) + 1, forward);
	return was(w, key, or_off(first), watch_since(w, at_ns), or_off(dn));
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
