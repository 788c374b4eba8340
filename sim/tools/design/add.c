/* Additions. Each new object works at once, so it comes with whatever it needs. */
#include "sim/tools/design/edit.h"

#define NEW_DEVICES 4
#define COUNT_MAX   1000
/* No known password has this hash. The cluster's own applications need none to log in. */
#define NO_PASSWORD                                                                                \
	"$argon2id$v=19$m=8,t=1,p=1$AAAAAAAAAAAAAAAAAAAAAA$"                                       \
	"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
#define IVR_CONFIG                                                                                 \
	"return { route_point = \"%s\", ports = { \"%s\" }, menus = { welcome = { say = \"Thank "  \
	"you for calling.\", seconds = 60, tries = 100 } } }"

/* The first pool with phones at the site, or else the first one. */
static const struct text_object *home_pool(struct edit *e, const char *site)
{
	const struct text_object *first = NULL;

	TEXT_EACH (pool, e->m, TEXT_POOL)
		if (edit_is_pool_at(e, pool, site)) {
			if (text_having(e->m, TEXT_PHONE, "pool", pool->key))
				return pool;
			first = first ? first : pool;
		}
	return first;
}

/* Appends the servers that run a service, which a model marks only if it is off. NULL is any site. */
static struct db_names with_servers(struct edit *e, struct db_names list, const char *site,
				    const char *service)
{
	TEXT_EACH (node, e->m, TEXT_NODE)
		if ((!site || !strcmp(edit_site_of(node), site)) && !text_get(node, service) &&
		    !edit_has(list, node->key) && list.n < EDIT_POOL_SERVERS)
			list = edit_with(e, list, node->key);
	return list;
}

/* The pool gets the servers of the pool `like`, or else the nearest ones. */
static const char *add_pool(struct edit *e, const char *site, const char *name,
			    const struct text_object *like)
{
	const char *pool = name ? name : edit_unused(e, TEXT_POOL, site, NULL);
	const char *group = edit_unused(e, TEXT_GROUP, pool, NULL);
	struct db_names servers = edit_servers_of(e, like);

	if (!like)
		servers = with_servers(e, with_servers(e, servers, site, "callmanager"),
				       SIM_MAIN_SITE, "callmanager");
	if (!servers.n)
		servers = with_servers(e, servers, NULL, "callmanager");
	ADMIN(e, "add", "group", group, "--nodes", edit_join(e, servers, ","));
	ADMIN(e, "add", "devicepool", pool, "--group", group, "--site", edit_location(site),
	      "--srst", edit_srst_at(e, site));
	edit_route_pool(e, pool, site, NULL);
	return pool;
}

/* The pool for a new gateway or application. */
static const char *pool_at(struct edit *e, const char *site)
{
	const struct text_object *home = home_pool(e, site);
	const char *pool = home ? home->key : add_pool(e, site, NULL, NULL);

	if (!home)
		edit_refresh(e);
	return pool;
}

static const char *add_site(struct edit *e, const char *name)
{
	const char *site = name ? name : edit_unused(e, TEXT_SITE, "Branch1", "Branch");

	ADMIN(e, "add", "location", site, "--assumed",
	      text_get(e->m->objects[TEXT_SITE], "assumed") ? NULL : "f");
	edit_add_devices(e, add_pool(e, site, NULL, home_pool(e, SIM_MAIN_SITE)), TEXT_PHONE,
			 NEW_DEVICES, NULL);
	return site;
}

/* A phone gets the calls while the application is down. */
static void forward_to_phone(struct edit *e, const char *point, const struct text_object *line)
{
	const char *dn = text_get(line, "dn"), *css = text_get(line->number, "css");

	css = css ? css : text_get(line->device, "device_css");
	ADMIN(e, "change", "routepoint", point, "--cfna", dn, "--cfof", dn, "--cfna-css", css,
	      "--cfof-css", css);
}

static const char *add_application(struct edit *e, const char *site, const char *name)
{
	const char *pool = pool_at(e, site),
		   *app = name ? name : edit_unused(e, TEXT_APP, "IVR1", "IVR");
	const char *user =
		edit_unused(e, TEXT_APP_USER, edit_format(e, "%s-user", edit_plain(e, app)), NULL);
	const struct text_object *phone = edit_model_line(e, pool, TEXT_PHONE);
	const char *block = edit_free_block(e, pool, TEXT_PORT, NEW_DEVICES);
	const char *point = edit_add_devices(e, pool, TEXT_ROUTE_POINT, 1, block).names[0];
	const struct db_names ports = edit_add_devices(e, pool, TEXT_PORT, NEW_DEVICES, block);
	struct db_names servers = edit_servers_of(e, text_find(e->m, TEXT_POOL, pool));

	if (!servers.n || text_get(text_find(e->m, TEXT_NODE, servers.names[0]), "ctimanager"))
		servers = with_servers(e, EDIT_NONE, NULL, "ctimanager");
	if (!servers.n)
		return edit_refuse(e, "no server runs a CTIManager; add a server first");
	if (phone)
		forward_to_phone(e, point, phone);
	ADMIN(e, "add", "applicationuser", user, "--password-hash", NO_PASSWORD, "--groups",
	      "Standard CTI Enabled", "--devices", edit_join(e, edit_with(e, ports, point), ","));
	ADMIN(e, "add", "application", app, "--kind", "ivr", "--user", user, "--site",
	      edit_location(site), "--ctimanagers", servers.names[0], "--config",
	      edit_format(e, IVR_CONFIG, point, edit_join(e, ports, "\", \"")));
	return app;
}

/* Gives new ports to the users and applications that have the pool's last port. */
static void share_ports(struct edit *e, const char *pool, struct db_names ports)
{
	const char *last = NULL;
	struct db_names all = { &last, 1 };

	TEXT_EACH (port, e->m, TEXT_PORT)
		if (text_same(text_get(port, "pool"), pool))
			last = port->key;
	for (size_t i = 0; i < ports.n && last; i++) {
		all = edit_with(e, all, ports.names[i]);
		for (enum text_id id = TEXT_END_USER; id <= TEXT_APP_USER; id++)
			TEXT_EACH (user, e->m, id)
				if (edit_has(text_get_list(user, "devices"), last))
					ADMIN(e, "add", "controlled", user->key, ports.names[i]);
	}
	if (last)
		edit_replace_device(e, last, all);
}

static const char *add_to_pool(struct edit *e, enum text_id id)
{
	const struct text_object *pool = edit_need(e, "pool", edit_member(e, "pool"));
	const json_t *given = json_object_get(e->request, "count");
	struct db_names names;
	json_int_t count = 1;

	if (!pool ||
	    (given && (!sim_json_integer(given, &count) || count < 1 || count > COUNT_MAX)))
		return edit_refuse(e, "the count must be 1 to %d", COUNT_MAX);
	names = edit_add_devices(e, pool->key, id, (int)count, NULL);
	if (id == TEXT_PORT)
		share_ports(e, pool->key, names);
	return edit_format(e, "added %s to pool %s", edit_counted(e, names.n, text_type(id)->name),
			   pool->key);
}

const char *edit_add(struct edit *e)
{
	const char *name = json_object_get(e->request, "name") ? edit_new_name(e, "name") : NULL;
	const char *site =
		json_object_get(e->request, "site") ? edit_need_site(e, "site") : SIM_MAIN_SITE;

	if (e->failed)
		return NULL;
	if (!strcmp(e->kind, "phones") || !strcmp(e->kind, "ports"))
		return add_to_pool(e, strcmp(e->kind, "ports") ? TEXT_PHONE : TEXT_PORT);
	if (!strcmp(e->kind, "router"))
		return edit_add_router(e, e->object = site);
	if (!strcmp(e->kind, "site")) {
		e->object = add_site(e, name);
	} else if (!strcmp(e->kind, "server")) {
		e->object = name ? name : edit_unused(e, TEXT_NODE, "ccm1", "ccm");
		ADMIN(e, "add", "node", e->object, "--ctimanager", "t", "--site",
		      edit_location(site));
	} else if (!strcmp(e->kind, "pool")) {
		e->object = add_pool(e, site, name, home_pool(e, site));
		edit_add_devices(e, e->object, TEXT_PHONE, NEW_DEVICES, NULL);
	} else if (!strcmp(e->kind, "gateway")) {
		e->object = edit_add_gateway(e, site, name, pool_at(e, site));
	} else if (!strcmp(e->kind, "application")) {
		e->object = add_application(e, site, name);
	}
	return e->object ? edit_format(e, "added %s %s", e->kind, e->object)
			 : edit_refuse(e, "a %s cannot be added", e->kind);
}
