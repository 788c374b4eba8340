/* Lists of servers, moves and renames. */
#include "sim/tools/design/edit.h"

/* Whether anything but the pool depends on the servers of its group. */
static bool is_shared(struct edit *e, const char *group, const struct text_object *pool)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		TEXT_EACH (o, e->m, id)
			if (o != pool && text_same(text_get(o, "group"), group) &&
			    !text_get(o, "all_nodes"))
				return true;
	return !strcmp(group, TEXT_DEFAULT);
}

static void set_pool_servers(struct edit *e, const struct text_object *pool, const char *nodes)
{
	const char *group = NULL;

	if (!is_shared(e, text_get(pool, "group"), pool)) {
		ADMIN(e, "change", "group", text_get(pool, "group"), "--nodes", nodes);
		return;
	}
	TEXT_EACH (other, e->m, TEXT_GROUP)
		if (!group && !strcmp(edit_join(e, text_get_list(other, "nodes"), ","), nodes))
			group = other->key;
	if (!group) {
		group = edit_unused(e, TEXT_GROUP, pool->key, NULL);
		ADMIN(e, "add", "group", group, "--nodes", nodes);
	}
	CHANGE(e, pool, "--group", group);
}

const char *edit_servers(struct edit *e)
{
	const struct text_object *o = edit_need(e, e->kind, edit_member(e, "name"));
	const struct db_names names =
		edit_strings(e, json_object_get(e->request, "servers"), "the servers");
	const bool is_pool = !strcmp(e->kind, "pool");
	const struct db_names old =
		is_pool ? edit_servers_of(e, o) : text_get_list(o, "ctimanagers");
	const struct db_names added = edit_replaced(e, names, old, EDIT_NONE),
			      gone = edit_replaced(e, old, names, EDIT_NONE);

	if (!o || (!is_pool && strcmp(e->kind, "application") != 0))
		return edit_refuse(e, "only pools and applications list servers");
	if (!names.n)
		return edit_refuse(e, "%s needs at least one server", edit_title(e, o));
	if (is_pool && names.n > EDIT_POOL_SERVERS)
		return edit_refuse(e, "a pool can have at most three servers; remove one first");
	for (size_t i = 0; i < names.n; i++)
		if (edit_has((struct db_names){ names.names, i }, names.names[i]))
			edit_refuse(e, "%s would list %s twice", edit_title(e, o), names.names[i]);
	for (size_t i = 0; i < added.n; i++)
		if (text_get(edit_need(e, "server", added.names[i]),
			     is_pool ? "callmanager" : "ctimanager"))
			edit_refuse(e, "%s does not run a %s", added.names[i],
				    is_pool ? "CallManager" : "CTIManager");
	if (is_pool)
		set_pool_servers(e, o, edit_join(e, names, ","));
	else
		CHANGE(e, o, "--ctimanagers", edit_join(e, names, ","));
	if (!added.n && !gone.n)
		return edit_format(e, "reordered the servers of %s", edit_title(e, o));
	return edit_format(e, added.n ? "added %s to %s" : "removed %s from %s",
			   edit_join(e, added.n ? added : gone, " and "), edit_title(e, o));
}

/* After an import, a server is at a site only while that has pools, and a name that is in the server's. */
void edit_pin_servers(struct edit *e, const char *site, const struct text_object *leaving)
{
	TEXT_EACH (pool, e->m, TEXT_POOL)
		if (leaving && pool != leaving && edit_is_pool_at(e, pool, site))
			return;
	TEXT_EACH (node, e->m, TEXT_NODE)
		if (!strcmp(edit_site_of(node), site) &&
		    text_get(text_find(e->m, TEXT_SITE, site), "assumed"))
			CHANGE(e, node, "--site", site);
}

static void move_pool(struct edit *e, const struct text_object *pool, const char *site)
{
	const char *srst = edit_srst_at(e, site);

	edit_pin_servers(e, edit_site_of(pool), pool);
	CHANGE(e, pool, "--site", edit_location(site), "--srst", srst ? srst : "");
	/* A pool without a location is at that of its devices. */
	for (enum text_id id = TEXT_TRUNK; text_same(site, SIM_MAIN_SITE) && id < TEXT_NUMBER; id++)
		TEXT_EACH (o, e->m, id)
			if (edit_kind(id) && text_same(text_get(o, "pool"), pool->key))
				CHANGE(e, o, "--location", EDIT_HUB);
	if (!text_having(e->m, TEXT_GATEWAY, "pool", pool->key) &&
	    !text_having(e->m, TEXT_TRUNK, "pool", pool->key))
		edit_route_pool(e, pool->key, site, NULL);
	edit_release_srst(e, text_get(pool, "srst"));
}

const char *edit_move(struct edit *e)
{
	const struct text_object *o = edit_need(e, e->kind, edit_member(e, "name"));
	const struct text_object *first = e->m->objects[TEXT_SITE];
	const char *site = edit_need_site(e, "site");
	const bool to_main = text_same(site, SIM_MAIN_SITE);

	if (!o || !site || text_field(o->type, "site") < 0)
		return edit_refuse(e, "only servers, pools and applications can move");
	if (!strcmp(edit_site_of(o), site))
		return edit_refuse(e, "%s is there already", edit_title(e, o));
	/* While the sites are assumed, the name of a server would put it back. */
	if (text_id(o->type) == TEXT_NODE && to_main && text_get(first, "assumed")) {
		TEXT_EACH (other, e->m, TEXT_SITE)
			edit_pin_servers(e, other->key, NULL);
		CHANGE(e, first, "--assumed", "f");
	}
	if (text_id(o->type) == TEXT_POOL)
		move_pool(e, o, site);
	else
		CHANGE(e, o, "--site", edit_location(site));
	return edit_format(e, "moved %s to %s", edit_title(e, o), to_main ? "the main site" : site);
}

/* Whether an addition puts this after the name of a site or pool: "-gw2", ":srst", or a site's "-2". */
static bool is_suffix(const char *rest, bool of_site)
{
	const size_t n = !strncmp(rest, "-gw", 3) ? 3 : of_site && *rest == '-' ? 1 : 0;

	if (n)
		return !rest[n + strspn(rest + n, "0123456789")];
	return !*rest || !strcmp(rest, SIM_ROUTER_SUFFIX);
}

/* Renames the objects of a type that were named after a site or pool. */
static void rename_along(struct edit *e, enum text_id id, const struct text_object *renamed)
{
	const bool any_name = id == TEXT_POOL || id == TEXT_GROUP;
	const char *old = any_name ? renamed->key : edit_plain(e, renamed->key);
	const char *new = any_name ? e->object : edit_plain(e, e->object);
	const size_t n = strlen(old);

	TEXT_EACH (o, e->m, id)
		if (!strncasecmp(o->key, old, n) && strcmp(o->key, TEXT_DEFAULT) != 0 &&
		    is_suffix(o->key + n, text_id(renamed->type) == TEXT_SITE)) {
			const char *name = edit_format(e, "%s%s", new, o->key + n);

			if (!edit_is_taken(e, id, name))
				CHANGE(e, o, "--name", name);
		}
}

const char *edit_rename(struct edit *e)
{
	const struct text_object *o;
	enum text_id id;

	if (!strcmp(e->kind, "router"))
		return edit_refuse(e, "a router has the name of its site; rename the site");
	o = edit_need(e, e->kind, edit_member(e, "name"));
	if (!o || !(e->object = edit_new_name(e, "to")))
		return NULL;
	id = text_id(o->type);
	if (id == TEXT_POOL && !strcmp(o->key, TEXT_DEFAULT))
		return edit_refuse(e, "the pool Default is built in, and must stay");
	if (id == TEXT_SITE)
		edit_pin_servers(e, o->key, NULL);
	/* The user of an application and the site of a server can follow from the old name. */
	CHANGE(e, o, "--name", e->object, "--user",
	       id == TEXT_APP && !text_get(o, "user") ? o->key : NULL, "--site",
	       id == TEXT_NODE ? edit_location(edit_site_of(o)) : NULL);
	if (text_is_device(id))
		edit_replace_device(e, o->key, (struct db_names){ &e->object, 1 });
	if (id == TEXT_SITE) {
		rename_along(e, TEXT_POOL, o);
		rename_along(e, TEXT_SRST, o);
	}
	if (id == TEXT_SITE || id == TEXT_POOL) {
		rename_along(e, TEXT_GROUP, o);
		rename_along(e, TEXT_ROUTE_GROUP, o);
		rename_along(e, TEXT_GATEWAY, o);
	}
	return edit_format(e, "renamed %s to %s", edit_title(e, o), e->object);
}
