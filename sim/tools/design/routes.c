/* Gateways and SRST routers, and their places in the dial plan. */
#include "sim/tools/design/edit.h"

#include <fnmatch.h>

#include "sim/topology/abilities.h"

#define SRST_PATTERN_BYTES 50
#define OUTSIDE		   "outside" /* the route list of a new dial plan */

/* What a local route group should stand for at a site: a route group with a gateway there. */
static const char *route_group_at(struct edit *e, const char *site, const char *local)
{
	TEXT_EACH (entry, e->m, TEXT_POOL_GROUP) {
		const char *group = text_get(entry, "route_group");
		const struct db_names trunks =
			text_get_list(text_find(e->m, TEXT_ROUTE_GROUP, group), "trunks");

		for (size_t i = 0; i < trunks.n && text_same(text_get(entry, "local_group"), local);
		     i++) {
			const char *pool = text_get(
				text_referred(e->m, ADMIN_REF_WAYOUT, trunks.names[i]), "pool");

			if (!strcmp(edit_site_of(text_find(e->m, TEXT_POOL, pool)), site))
				return group;
		}
	}
	return NULL;
}

static const char *route_of(struct edit *e, const char *pool, const char *local)
{
	return text_get(text_find(e->m, TEXT_POOL_GROUP, edit_format(e, "%s/%s", pool, local)),
			"route_group");
}

static void route(struct edit *e, const char *pool, const char *local, const char *group)
{
	const char *old = route_of(e, pool, local);

	if (group && !text_same(old, group))
		ADMIN(e, old ? "change" : "add", "poolroutegroup", pool, local, "--route-group",
		      group);
}

void edit_route_pool(struct edit *e, const char *pool, const char *site, const char *only)
{
	TEXT_EACH (local, e->m, TEXT_LOCAL_GROUP) {
		const struct text_object *any =
			text_having(e->m, TEXT_POOL_GROUP, "local_group", local->key);
		const char *group = route_group_at(e, site, local->key);

		group = group ? group : route_group_at(e, SIM_MAIN_SITE, local->key);
		if (!only || !strcmp(only, local->key))
			route(e, pool, local->key, group ? group : text_get(any, "route_group"));
	}
}

/* Returns the emergency numbers of the dial plan, and whether it has outside calls. */
static struct db_names emergency_numbers(struct edit *e, bool *calls_out)
{
	json_t *abilities = sim_abilities(e->admin.db), *sample;
	struct db_names numbers = EDIT_NONE;
	size_t i;

	json_array_foreach(json_object_get(abilities, "emergency"), i, sample) numbers =
		edit_with(e, numbers, edit_format(e, "%s", sim_json_string(sample, "number")));
	*calls_out = json_object_get(abilities, "out");
	json_decref(abilities);
	return numbers;
}

/* Adds the emergency numbers and then the outside patterns, as far as a router accepts them. */
static const char *srst_patterns(struct edit *e, struct db_names list, struct db_names wanted)
{
	TEXT_EACH (p, e->m, TEXT_ROUTE_PATTERN)
		if (text_get(p, "trunk") && !text_get(p, "block") && strpbrk(p->values[0], "X!["))
			wanted = edit_with(e, wanted, p->values[0]);
	for (size_t i = 0; i < wanted.n; i++) {
		const char *p = wanted.names[i];
		/* A dot can follow only the first digit, and brackets can hold only one range. */
		const bool simple = !p[strspn(p, "0123456789*#X!.[]-")] && fnmatch("??*.*", p, 0) &&
				    fnmatch("*[[]?[!-]*", p, 0) && fnmatch("*-?[!]]*", p, 0);

		if (simple && !edit_has(list, p) &&
		    strlen(edit_join(e, edit_with(e, list, p), ",")) <= SRST_PATTERN_BYTES)
			list = edit_with(e, list, p);
	}
	return edit_join(e, list, ",");
}

static const char *add_route_list(struct edit *e, const char *name, const char *pool,
				  const char *group)
{
	name = edit_unused(e, TEXT_ROUTE_LIST, name, NULL);
	ADMIN(e, "add", "routelist", name, "--group",
	      text_get(text_find(e->m, TEXT_POOL, pool), "group"), "--all-nodes", "t",
	      "--route-groups", group);
	return name;
}

/* Returns the emergency numbers. Adds 911 if there is none, and then outside calls if those lack too. */
static struct db_names complete_dial_plan(struct edit *e, const char *pool)
{
	const struct text_object *first = e->m->objects[TEXT_LOCAL_GROUP];
	const char *local = first ? first->key : "Local";
	bool calls_out;
	const struct db_names numbers = emergency_numbers(e, &calls_out);

	if (numbers.n)
		return numbers;
	if (!first)
		ADMIN(e, "add", "localroutegroup", local);
	ADMIN(e, "add", "routepattern", "911", "--trunk",
	      add_route_list(e, "emergency", pool, local), "--urgent", "t");
	if (!calls_out)
		ADMIN(e, "add", "routepattern", "9.1[2-9]XXXXXXXXX", "--trunk",
		      add_route_list(e, OUTSIDE, pool, local), "--discard", "PreDot");
	edit_refresh(e);
	return edit_with(e, numbers, "911");
}

static bool reaches(struct edit *e, const char *css, const char *partition)
{
	return !partition ||
	       edit_has(text_get_list(text_find(e->m, TEXT_SPACE, css), "partitions"), partition);
}

/* The first route group of the line's emergency calls. A lone gateway is put into a route list. */
static const char *emergency_group(struct edit *e, const char *pool, const struct text_object *line,
				   struct db_names numbers)
{
	const char *target = NULL, *group, *list;

	TEXT_EACH (p, e->m, TEXT_ROUTE_PATTERN) {
		const char *name = p->values[0], *dot = strchrnul(name, '.'),
			   *partition = text_get(p, "partition");

		if (!target && !text_get(p, "block") &&
		    edit_has(numbers, edit_format(e, "%.*s%s", (int)(dot - name), name,
						  dot + (*dot == '.'))) &&
		    (reaches(e, text_get(line ? line->number : NULL, "css"), partition) ||
		     reaches(e, text_get(line ? line->device : NULL, "device_css"), partition)))
			target = text_get(p, "trunk");
	}
	if (!text_referred(e->m, ADMIN_REF_WAYOUT, target)) {
		const struct db_names groups =
			text_get_list(text_find(e->m, TEXT_ROUTE_LIST, target), "route_groups");

		return groups.n ? groups.names[0]
				: edit_refuse(e,
					      "pool %s has no route for emergency calls that a "
					      "gateway could join",
					      pool);
	}
	group = edit_unused(e, TEXT_ROUTE_GROUP, edit_plain(e, target), NULL);
	ADMIN(e, "add", "routegroup", group, "--trunks", target);
	list = add_route_list(e, edit_format(e, "%s-list", group), pool, group);
	TEXT_EACH (p, e->m, TEXT_ROUTE_PATTERN)
		if (text_same(text_get(p, "trunk"), target))
			ADMIN(e, "change", "routepattern", p->key, "--trunk", list);
	edit_refresh(e);
	return group;
}

/* Gives a site's first gateway a route group. That of the main site also serves the other sites. */
static void add_route_group(struct edit *e, const char *site, const char *gateway,
			    const char *local)
{
	const char *group = edit_unused(e, TEXT_ROUTE_GROUP, edit_plain(e, site), NULL);
	const struct db_names outside =
		text_get_list(text_find(e->m, TEXT_ROUTE_LIST, OUTSIDE), "route_groups");
	const bool is_main = !strcmp(site, SIM_MAIN_SITE);

	ADMIN(e, "add", "routegroup", group, "--trunks", gateway, "--algorithm", "Top Down");
	TEXT_EACH (pool, e->m, TEXT_POOL)
		if (edit_servers_of(e, pool).n &&
		    (edit_is_pool_at(e, pool, site) || !route_of(e, pool->key, local) ||
		     (is_main && !route_group_at(e, edit_site_of(pool), local))))
			route(e, pool->key, local, group);
	if (is_main && outside.n == 1 && edit_has(outside, local))
		ADMIN(e, "change", "routelist", OUTSIDE, "--route-groups",
		      edit_join(e, edit_with(e, outside, group), ","));
}

/* Outside callers reach the phones as through another gateway, or else by their numbers. */
static void add_gateway(struct edit *e, const char *name, const char *pool, const char *patterns)
{
	const struct text_object *line = edit_model_line(e, pool, TEXT_PHONE);
	const struct text_object *like = text_having(e->m, TEXT_GATEWAY, "pool", pool);
	const char *dn = line ? text_get(line, "dn") : "1000";
	const char *digits = *dn == '+' ? NULL : edit_format(e, "%zu", strlen(dn));
	const char *css = text_get(line ? line->device : NULL, "device_css");

	like = like ? like : e->m->objects[TEXT_GATEWAY];
	css = css || !line ? css : text_get(line->number, "css");
	ADMIN(e, "add", "gateway", name, "--protocol", "MGCP", "--pool", pool, "--answer", "t",
	      "--css", like ? text_get(like, "css") : css, "--significant-digits",
	      like ? text_get(like, "significant_digits") : digits, "--prefix",
	      text_get(like, "prefix"), "--srst-patterns", patterns);
}

const char *edit_add_gateway(struct edit *e, const char *site, const char *name, const char *pool)
{
	const struct db_names numbers = complete_dial_plan(e, pool);
	const char *first = emergency_group(e, pool, edit_model_line(e, pool, TEXT_PHONE), numbers);
	const char *stem = edit_format(e, "%s-gw", edit_plain(e, site));
	const bool is_local = text_find(e->m, TEXT_LOCAL_GROUP, first);
	const struct text_object *group = text_find(
		e->m, TEXT_ROUTE_GROUP, is_local ? route_group_at(e, site, first) : first);
	const struct db_names trunks = text_get_list(group, "trunks");

	name = name ? name : edit_unused(e, TEXT_GATEWAY, stem, stem);
	add_gateway(e, name, pool, srst_patterns(e, EDIT_NONE, numbers));
	if (group) /* Top Down makes the second gateway a backup. */
		CHANGE(e, group, "--trunks", edit_join(e, edit_with(e, trunks, name), ","),
		       "--algorithm", trunks.n < 2 ? "Top Down" : NULL);
	if (group && is_local)
		route(e, pool, first, group->key);
	else if (is_local)
		add_route_group(e, site, name, first);
	return name;
}

const char *edit_add_router(struct edit *e, const char *site)
{
	const struct db_names numbers = emergency_numbers(e, &(bool){ false });
	const char *srst = edit_srst_at(e, site);

	if (!strcmp(site, SIM_MAIN_SITE))
		return edit_refuse(e, "the main site cannot have an SRST router, because it is not "
				      "behind a WAN link");
	TEXT_EACH (pool, e->m, TEXT_POOL)
		if (edit_is_pool_at(e, pool, site) && !text_get(pool, "srst"))
			CHANGE(e, pool, "--srst", srst ? srst : "true", "--site",
			       srst ? NULL : site);
	TEXT_EACH (gateway, e->m, TEXT_GATEWAY) {
		const struct db_names old = text_get_list(gateway, "srst_patterns");
		const char *patterns = srst_patterns(e, old, numbers);

		if (edit_is_pool_at(e, text_find(e->m, TEXT_POOL, text_get(gateway, "pool")),
				    site) &&
		    strcmp(patterns, edit_join(e, old, ",")) != 0)
			CHANGE(e, gateway, "--srst-patterns", patterns);
	}
	if (!json_object_get(e->result, "commands"))
		edit_refuse(e, srst ? "%s already has an SRST router" : "add a pool at %s first",
			    site);
	return edit_format(e, "added an SRST router at %s", site);
}
