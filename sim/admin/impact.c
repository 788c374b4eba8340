#include "sim/admin/impact.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sim/base/grow.h"
#include "sim/topology/site.h"

#define RESETS_SHOWN 5
#define MOVES_SHOWN  5

/* A pool, with one row for each member of its group in order, or one row without a member. */
static const char pools_sql[] =
	"SELECT p.pkid, p.name, g.pkid, g.name, c.ctiid, n.name, EXISTS (SELECT 1"
	" FROM processnodeservice WHERE fkprocessnode = n.pkid AND tkservice = 0 AND isactive = "
	"'t'), (SELECT name FROM location WHERE pkid = p.fklocation)"
	" FROM devicepool AS p JOIN callmanagergroup AS g ON g.pkid = p.fkcallmanagergroup"
	" LEFT JOIN callmanagergroupmember AS m ON m.fkcallmanagergroup = g.pkid"
	" LEFT JOIN callmanager AS c ON c.pkid = m.fkcallmanager"
	" LEFT JOIN processnode AS n ON n.pkid = c.fkprocessnode ORDER BY p.pkid, m.priority";
enum {
	POOL_PKID,
	POOL_NAME,
	GROUP_PKID,
	GROUP_NAME,
	NODE_NUMBER,
	NODE_NAME,
	NODE_ACTIVATED,
	POOL_LOCATION
};

static const char devices_sql[] =
	"SELECT ctiid, fkdevicepool FROM device WHERE " ADMIN_REGISTERS " ORDER BY ctiid";

struct pool {
	char pkid[DB_PKID], group_pkid[DB_PKID];
	char *name, *group, *location;
	char *primary; /* NULL if the group is empty */
	uint8_t members[DB_GROUP_MAX];
	size_t members_n;
	bool served; /* a member's CallManager is activated */
	size_t devices_n;
	/* Results of the comparison */
	bool members_changed, group_changed, newly_unserved;
	size_t moved_in;
	int64_t moved_id; /* of the last of those devices */
};

struct device {
	int64_t id;
	struct pool *pool;
};

struct admin_placement {
	struct pool *pools; /* in order of pkid */
	size_t pools_n;
	struct device *devices; /* in order of id */
	size_t devices_n;
	struct sim_topology *sites; /* NULL if they cannot be read */
};

/* ---- reading --------------------------------------------------------------------------------- */

static const char *text_of(sqlite3_stmt *row, int column)
{
	const char *text = (const char *)sqlite3_column_text(row, column);

	return text ? text : "";
}

static void take_member(struct admin_placement *p, sqlite3_stmt *row)
{
	struct pool *pool = p->pools_n ? &p->pools[p->pools_n - 1] : NULL;

	if (!pool || strcmp(pool->pkid, text_of(row, POOL_PKID)) != 0) {
		p->pools = sim_grow(p->pools, p->pools_n, sizeof(*p->pools));
		pool = &p->pools[p->pools_n++];
		*pool = (struct pool){ .name = checked_strdup(text_of(row, POOL_NAME)),
				       .group = checked_strdup(text_of(row, GROUP_NAME)),
				       .location = checked_strdup(text_of(row, POOL_LOCATION)) };
		snprintf(pool->pkid, DB_PKID, "%s", text_of(row, POOL_PKID));
		snprintf(pool->group_pkid, DB_PKID, "%s", text_of(row, GROUP_PKID));
	}
	if (sqlite3_column_type(row, NODE_NUMBER) == SQLITE_NULL || pool->members_n == DB_GROUP_MAX)
		return;
	if (!pool->primary)
		pool->primary = checked_strdup(text_of(row, NODE_NAME));
	pool->members[pool->members_n++] = (uint8_t)sqlite3_column_int(row, NODE_NUMBER);
	pool->served = pool->served || sqlite3_column_int(row, NODE_ACTIVATED);
}

static int compare_pkid(const void *pkid, const void *pool)
{
	return strcmp(pkid, ((const struct pool *)pool)->pkid);
}

static void take_device(struct admin_placement *p, sqlite3_stmt *row)
{
	struct pool *pool = p->pools_n ? bsearch(text_of(row, 1), p->pools, p->pools_n,
						 sizeof(*p->pools), compare_pkid)
				       : NULL;

	if (!pool)
		return;
	pool->devices_n++;
	p->devices = sim_grow(p->devices, p->devices_n, sizeof(*p->devices));
	p->devices[p->devices_n++] = (struct device){ sqlite3_column_int64(row, 0), pool };
}

static bool read_rows(struct admin_placement *p, struct db *db, const char *sql,
		      void (*take)(struct admin_placement *p, sqlite3_stmt *row))
{
	sqlite3_stmt *rows = NULL;
	int rc = sqlite3_prepare_v2(db_sqlite(db), sql, -1, &rows, NULL);

	while (rows && (rc = sqlite3_step(rows)) == SQLITE_ROW)
		take(p, rows);
	sqlite3_finalize(rows);
	return rc == SQLITE_DONE;
}

struct admin_placement *admin_placement_read(struct db *db)
{
	struct admin_placement *p = checked_calloc(1, sizeof(*p));

	p->sites = sim_topology_only_sites(db);
	if (!read_rows(p, db, pools_sql, take_member) ||
	    !read_rows(p, db, devices_sql, take_device))
		admin_placement_destroy(&p);
	return p;
}

void admin_placement_destroy(struct admin_placement **placement)
{
	struct admin_placement *p = *placement;

	if (!p)
		return;
	for (size_t i = 0; i < p->pools_n; i++) {
		free(p->pools[i].name);
		free(p->pools[i].group);
		free(p->pools[i].location);
		free(p->pools[i].primary);
	}
	sim_topology_destroy(&p->sites);
	free(p->pools);
	free(p->devices);
	free(p);
	*placement = NULL;
}

/* ---- comparing ------------------------------------------------------------------------------- */

/* Marks the device's pool with what has happened to it, and returns whether it waits for a reset.
 * was is NULL for a new device. A reset helps only a device that has CallManagers on both sides. */
static bool compare_device(const struct pool *was, const struct device *device)
{
	struct pool *now = device->pool;

	if (!now->served && (!was || was->served))
		now->newly_unserved = true;
	if (!was || !was->served || !now->served ||
	    !memcmp(was->members, now->members, sizeof(now->members)))
		return false;
	if (strcmp(was->pkid, now->pkid) != 0) {
		now->moved_in++;
		now->moved_id = device->id;
	} else if (strcmp(was->group_pkid, now->group_pkid) != 0) {
		now->group_changed = true;
	} else {
		now->members_changed = true;
	}
	return true;
}

static size_t compare(const struct admin_placement *before, const struct admin_placement *after)
{
	size_t waiting = 0, k = 0;

	for (size_t i = 0; i < after->devices_n; i++) {
		const struct device *device = &after->devices[i];
		const struct pool *was = NULL;

		while (k < before->devices_n && before->devices[k].id < device->id)
			k++;
		if (k < before->devices_n && before->devices[k].id == device->id)
			was = before->devices[k].pool;
		waiting += compare_device(was, device);
	}
	return waiting;
}

/* ---- messages -------------------------------------------------------------------------------- */

__attribute__((format(printf, 2, 3))) static void add(struct name_list *list, const char *format,
						      ...)
{
	va_list ap;
	char *text;

	va_start(ap, format);
	if (vasprintf(&text, format, ap) < 0)
		abort();
	va_end(ap);
	name_list_add(list, text);
	free(text);
}

/* NULL if it cannot be read. The caller frees it. */
static char *device_name(struct db *db, int64_t id)
{
	sqlite3_stmt *row = NULL;
	char *name = NULL;

	if (!sqlite3_prepare_v2(db_sqlite(db), "SELECT name FROM device WHERE ctiid = ?1", -1, &row,
				NULL) &&
	    !sqlite3_bind_int64(row, 1, id) && sqlite3_step(row) == SQLITE_ROW)
		name = checked_strdup(text_of(row, 0));
	sqlite3_finalize(row);
	return name;
}

/* Adds the narrowest single command that covers the pool's waiting devices. */
static void add_reset(struct admin_impact *impact, const struct pool *pool, struct db *db,
		      const char *options)
{
	const bool single = pool->moved_in == 1 && !pool->members_changed && !pool->group_changed;
	char *device = single ? device_name(db, pool->moved_id) : NULL;
	const char *name = device ? device : pool->members_changed ? pool->group : pool->name;

	name_list_add(device		      ? &impact->devices
		      : pool->members_changed ? &impact->groups
					      : &impact->pools,
		      name);
	if (device)
		add(&impact->resets, "rehome reset%s %s%s", options, *name == '-' ? "-- " : "",
		    SHELL_WORD(name));
	else
		add(&impact->resets, "rehome reset%s --%s%c%s", options,
		    pool->members_changed ? "group" : "pool", *name == '-' ? '=' : ' ',
		    SHELL_WORD(name));
	free(device);
}

static char *note_of(const struct admin_impact *impact)
{
	const struct name_list *resets = &impact->resets;
	char *text;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	fprintf(out, "%zu %s", impact->waiting,
		impact->waiting == 1
			? "device keeps its current CallManagers until it is reset"
			: "devices keep their current CallManagers until they are reset");
	for (size_t i = 0; i < resets->n && i < RESETS_SHOWN; i++)
		fprintf(out, "%s %s", i ? ";" : ":", resets->name[i]);
	if (resets->n > RESETS_SHOWN)
		fprintf(out, " (and %zu more)", resets->n - RESETS_SHOWN);
	fclose(out);
	return text;
}

/* Pools of the same group give the same text, which the list keeps once. */
static void add_warning(struct admin_impact *impact, const struct admin_placement *p,
			const struct pool *pool, const char *options)
{
	const char *name = pool->primary ? pool->primary : pool->group;
	const char *end_of_options = *name == '-' ? "-- " : "";
	const char *have;
	size_t n = 0;

	for (size_t i = 0; i < p->pools_n; i++)
		if (!strcmp(p->pools[i].group_pkid, pool->group_pkid))
			n += p->pools[i].devices_n;
	have = n == 1 ? "device has" : "devices have";
	if (pool->primary)
		add(&impact->warnings,
		    "%zu %s no CallManager, because none is activated in group '%s'; "
		    "\"rehome admin%s change node --callmanager t %s%s\" activates one",
		    n, have, pool->group, options, end_of_options, SHELL_WORD(name));
	else
		add(&impact->warnings,
		    "%zu %s no CallManager, because group '%s' is empty; "
		    "\"rehome admin%s change group --nodes NODE %s%s\" adds one",
		    n, have, pool->group, options, end_of_options, SHELL_WORD(name));
}

static void add_move(struct admin_impact *impact, const char *kind, const char *name,
		     const char *was, const char *now, const char *options)
{
	if (strcmp(was, now) != 0 && impact->warnings.n < MOVES_SHOWN)
		add(&impact->warnings,
		    "%s '%s' has no site of its own, and is now assumed to be at %s instead of %s; "
		    "\"rehome admin%s change %s --site SITE %s%s\" places it",
		    kind, name, now, was, options, kind, *name == '-' ? "-- " : "",
		    SHELL_WORD(name));
}

/* Warns of nodes and pools that the change has moved to another site without naming that site. */
static void add_moves(struct admin_impact *impact, const struct sim_topology *was,
		      const struct admin_placement *after, const char *options)
{
	const struct sim_topology *now = after->sites;

	for (size_t i = 0; i < now->nodes_n && i < was->nodes_n; i++)
		if (now->nodes_assumed & was->nodes_assumed & 1u << (i + 1))
			add_move(impact, "node", now->nodes[i].name,
				 sim_site_name(was, sim_site_of_node(was, was->nodes[i].name)),
				 sim_site_name(now, sim_site_of_node(now, now->nodes[i].name)),
				 options);
	for (size_t i = 0; i < after->pools_n; i++) {
		const struct pool *pool = &after->pools[i];
		const unsigned site = sim_site_of_pool(now, pool->name, NULL);

		if (site && now->sites[site - 1].origin == SIM_SITE_LOCATION &&
		    strcmp(pool->location, sim_site_name(now, site)) != 0 &&
		    sim_topology_pool(was, pool->name))
			add_move(impact, "pool", pool->name,
				 sim_site_name(was, sim_site_of_pool(was, pool->name, NULL)),
				 sim_site_name(now, site), options);
	}
}

void admin_impact_find(struct admin_impact *impact, struct admin_placement **before, struct db *db,
		       const char *options, bool running)
{
	struct admin_placement *after = *before ? admin_placement_read(db) : NULL;
	const size_t waiting = after ? compare(*before, after) : 0;

	*impact = (struct admin_impact){ .waiting = running ? waiting : 0 };
	for (size_t i = 0; after && i < after->pools_n; i++) {
		const struct pool *pool = &after->pools[i];

		if (pool->newly_unserved)
			add_warning(impact, after, pool, options);
		if (running && (pool->members_changed || pool->group_changed || pool->moved_in))
			add_reset(impact, pool, db, options);
	}
	if (after && after->sites && (*before)->sites)
		add_moves(impact, (*before)->sites, after, options);
	if (impact->waiting)
		impact->note = note_of(impact);
	admin_placement_destroy(&after);
	admin_placement_destroy(before);
}

void admin_impact_print(const struct admin_impact *impact, FILE *out)
{
	for (size_t i = 0; i < impact->warnings.n; i++)
		fprintf(out, "warning: %s\n", impact->warnings.name[i]);
	if (impact->note)
		fprintf(out, "%s\n", impact->note);
}

void admin_impact_free(struct admin_impact *impact)
{
	name_list_free(&impact->resets);
	name_list_free(&impact->devices);
	name_list_free(&impact->pools);
	name_list_free(&impact->groups);
	name_list_free(&impact->warnings);
	free(impact->note);
	*impact = (struct admin_impact){ 0 };
}
