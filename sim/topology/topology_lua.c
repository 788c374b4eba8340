/* Reads the Lua table of a topology. */
#include "sim/topology/topology_reader.h"

#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/data_check.h"
#include "sim/base/secret.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_list.h"
#include "sim/topology/topology_record.h"
#include "sim/topology/topology_sip.h"
#include "sim/topology/topology_unused.h"

#define SPACE_PARTITIONS_MAX 1000 /* storing them takes quadratic time */
#define TRIED_MAX	     5000 /* devices, users and sites; storing more would delay the report */

static void read_node(struct loader *l, size_t i, void *nodes)
{
	struct sim_node *node = (struct sim_node *)nodes + i;

	*node = (struct sim_node){ .name = "", .callmanager = true, .ctimanager = true };
	if (lua_rawgeti(l->d.L, -1, (lua_Integer)i + 1) == LUA_TTABLE) {
		if (lua_rawgeti(l->d.L, -1, 1) == LUA_TSTRING)
			l->d.anchor = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
		lua_pop(l->d.L, 1);
		topology_only(l, "a node", "node", 1);
		topology_read_members(l, "a node", "node", node);
		lua_rawgeti(l->d.L, -1, 1);
	}
	if (lua_type(l->d.L, -1) != LUA_TSTRING)
		data_stop(&l->d, "nodes", "node %zu needs a name", i + 1);
	node->name = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
}

static void read_nodes(struct loader *l)
{
	topology_enter(&l->mistakes, NULL, NULL, 0);
	lua_getfield(l->d.L, -1, "nodes");
	if (!lua_istable(l->d.L, -1) || lua_rawlen(l->d.L, -1) == 0)
		data_stop(&l->d, "nodes", "a topology needs nodes = { \"ccm1\", ... }");
	l->t->nodes_n = data_list_length(&l->d, "nodes");
	if (l->t->nodes_n > SIM_TOPOLOGY_NODES)
		data_stop(&l->d, "nodes", "%zu nodes: a cluster has at most %d", l->t->nodes_n,
			  SIM_TOPOLOGY_NODES);
	l->t->nodes = sim_topology_alloc(l->t, l->t->nodes_n * sizeof(*l->t->nodes));
	topology_each_entry(l, "nodes", NULL, l->t->nodes_n, read_node, l->t->nodes);
	lua_pop(l->d.L, 1);
}

/* Reads the map in field `key` into an array of structs that start with their name. */
static void *read_map(struct loader *l, const char *key, size_t size, size_t *n,
		      void (*read)(struct loader *l, size_t i, void *elements))
{
	const char **names = data_names(&l->d, key, n);
	char *elements = sim_topology_alloc(l->t, (*n + 1) * size);

	for (size_t i = 0; i < *n; i++)
		memcpy(elements + i * size, &names[i], sizeof(names[i]));
	topology_each_entry(l, key, names, *n, read, elements);
	lua_pop(l->d.L, 1);
	return elements;
}
#define READ_MAP(l, key, array, read)                                                              \
	((array) = read_map(l, key, sizeof(*(array)), &array##_n, read))

static void read_group(struct loader *l, size_t i, void *groups)
{
	struct sim_group *g = (struct sim_group *)groups + i;
	char what[200];
	const char **nodes;
	size_t n;

	snprintf(what, sizeof(what), "group %s", g->name);
	lua_getfield(l->d.L, -1, g->name);
	nodes = data_texts_here(&l->d, what, &n);
	if (n < 1 || n > SIM_TOPOLOGY_MEMBERS)
		data_stop(&l->d, NULL, "group %s has %zu members; it must have 1 to %d", g->name, n,
			  SIM_TOPOLOGY_MEMBERS);
	memcpy(g->nodes, nodes, n * sizeof(*nodes));
	g->nodes_n = n;
}

static void read_pool(struct loader *l, size_t i, void *pools)
{
	struct sim_pool *p = (struct sim_pool *)pools + i;
	const int type = lua_getfield(l->d.L, -1, p->name);

	if (type == LUA_TSTRING) {
		p->group = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
	} else if (type == LUA_TTABLE) {
		topology_read_members(l, p->name, "pool", p);
	}
	if (!p->group)
		data_stop(&l->d, NULL, "pool %s: write %s = \"GROUP\"", p->name, p->name);
	if (type == LUA_TTABLE)
		topology_only(l, p->name, "pool", 0);
}

/* Names of parameters ignore case, so Lua does not see every repetition. */
static void check_parameter(struct loader *l, const struct sim_parameter *all, size_t i)
{
	const char *name = all[i].name, *value = all[i].value;
	const enum param_id id = param_by_name(NULL, name);

	if (id == PARAM_IDS)
		return;
	if (param_def(id)->text)
		data_check_text(&l->d, name);
	else
		data_check_number(&l->d, name);
	while (i--)
		if (all[i].value && !strcasecmp(all[i].name, name) &&
		    strcasecmp(all[i].value, value) != 0)
			data_stop(&l->d, name,
				  "parameter '%s' is given twice, also as '%s'; remove one of them",
				  name, all[i].name);
}

static void read_parameter(struct loader *l, size_t i, void *parameters)
{
	struct sim_parameter *p = (struct sim_parameter *)parameters + i;

	if (lua_getfield(l->d.L, -1, p->name) == LUA_TBOOLEAN)
		p->value = lua_toboolean(l->d.L, -1) ? "True" : "False";
	else if (lua_type(l->d.L, -1) == LUA_TSTRING || lua_isinteger(l->d.L, -1))
		p->value = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
	else
		data_stop(&l->d, NULL,
			  "parameter %s must be a string, whole number or boolean, not a %s",
			  p->name, luaL_typename(l->d.L, -1));
	lua_pop(l->d.L, 1);
	check_parameter(l, parameters, i);
	sim_topology_apply(l->t, p);
}

/* password = false means that the user has none. */
static void read_password(struct loader *l, const char *what, struct sim_user *u)
{
	const bool none = topology_is_false(l, "password");

	u->password = none ? NULL : topology_string(l, what, "password");
	if (!none && !u->password && !u->password_hash)
		data_stop(&l->d, NULL, "%s needs a password", what);
	if (u->password_hash && (none || u->password || !db_is_password_hash(u->password_hash)))
		data_stop(&l->d, "password_hash",
			  "%s: set either password, or the password_hash that 'rehome save' wrote",
			  what);
}

static void read_user(struct loader *l, size_t i, void *users)
{
	struct sim_user *u = (struct sim_user *)users + i;
	char what[200];

	snprintf(what, sizeof(what), "user %s", u->name);
	sim_secret_exempt(u->name);
	if (lua_getfield(l->d.L, -1, u->name) != LUA_TTABLE)
		data_stop(&l->d, NULL, "%s: write %s = { ... }", what, u->name);
	topology_only(l, what, "user", 0);
	topology_read_members(l, what, "user", u);
	read_password(l, what, u);
	if (u->display && u->application)
		data_stop(&l->d, "display",
			  "%s is an application user; only end users have a display name", what);
}

/* ---- the dial plan ------------------------------------------------------------------- */

static void read_space(struct loader *l, size_t i, void *spaces)
{
	struct sim_space *s = (struct sim_space *)spaces + i;

	s->partitions = data_texts(&l->d, "search_spaces", s->name, &s->partitions_n);
	if (s->partitions_n > SPACE_PARTITIONS_MAX)
		data_stop(&l->d, NULL, "search space %s has %zu partitions; the limit is %d",
			  s->name, s->partitions_n, SPACE_PARTITIONS_MAX);
}

static void read_dial_rules(struct loader *l, size_t i, void *sets)
{
	struct sim_dial_rules *r = (struct sim_dial_rules *)sets + i;

	r->rules = data_texts(&l->d, "dial_rules", r->name, &r->rules_n);
}

static void read_pickup_group(struct loader *l, const char *name, void *element, const void *arg)
{
	struct sim_pickup_group *g = element;

	(void)arg;
	g->name = name;
	topology_read_members(l, name, "pickup", g);
	if (!g->number)
		data_stop(&l->d, name, "pickup group %s needs a number", name);
	g->partition = REFERENCE(l, name, "partition", g->partition, l->t->partitions);
}

/* ---- the whole ----------------------------------------------------------------------- */

static void read_topology(struct sim_data *d, void *arg)
{
	struct loader *l = arg;

	lua_getfield(d->L, -1, "sites");
	lua_setfield(d->L, LUA_REGISTRYINDEX, "sites"); /* for topology_location */
	topology_only(l, "a topology", "topology", 0);
	if (!topology_flag(l, "a topology", "topology", "realistic"))
		l->t->retired = "realistic";
	l->t->auto_restart = topology_flag(l, "a topology", "topology", "auto_restart");
	read_nodes(l);
	if (topology_flag(l, "a topology", "topology", "management"))
		for (size_t i = 0; i < l->t->nodes_n; i++)
			l->t->nodes[i].management = true;
	READ_MAP(l, "groups", l->t->groups, read_group);
	READ_MAP(l, "pools", l->t->pools, read_pool);
	topology_enter(&l->mistakes, "partitions", NULL, 0);
	l->t->partitions = data_texts(&l->d, "topology", "partitions", &l->t->partitions_n);
	topology_enter(&l->mistakes, NULL, NULL, 0);
	READ_MAP(l, "search_spaces", l->t->spaces, read_space);
	READ_MAP(l, "dial_rules", l->t->dial_rules, read_dial_rules);
	topology_read_records(l, TOPOLOGY_AFTER_POOLS);
	topology_read_trunks(l);
	topology_read_records(l, TOPOLOGY_AFTER_ROUTES);
	l->t->pickup_groups =
		topology_read_list(l, "pickup_groups", "pickup", sizeof(*l->t->pickup_groups),
				   &l->t->pickup_groups_n, read_pickup_group, NULL);
	topology_read_devices(l, SIM_PHONE, "phones");
	topology_read_devices(l, SIM_ROUTE_POINT, "route_points");
	topology_read_devices(l, SIM_PORT, "ports");
	topology_read_devices(l, SIM_PHONE, "voice_mail_ports");
	topology_read_numbers(l);
	topology_read_records(l, TOPOLOGY_AFTER_DEVICES);
	READ_MAP(l, "users", l->t->users, read_user);
	topology_read_apps(l);
	topology_read_sites(l);
	if (topology_flag(l, "a topology", "topology", "assumed_sites"))
		sim_sites_assume(l->t);
	READ_MAP(l, "parameters", l->t->parameters, read_parameter);
	sim_topology_drop_retired(l->t);
	l->complete = true;
}

static void collect(struct sim_data *d, const struct data_mistake *x)
{
	struct loader *l = (struct loader *)d;

	if (d->anchor)
		l->mistakes.entry.name = d->anchor;
	l->faulty_section |= !x->line && !l->mistakes.entry.name && !l->mistakes.entry.position;
	if (x->line)
		topology_finding(&l->mistakes, x->line, x->word, x->text);
	else if (!x->stops || !l->mistakes.faulty)
		topology_mistake(&l->mistakes, x->word, "%s%s", x->text,
				 l->checking_fields ? " (see 'rehome reference topologies')" : "");
}

int topology_parse(struct sim_topology **topology, const char *name, const char *text, bool warns,
		   struct sim_error *err)
{
	struct loader l = { .t = sim_topology_new(), .mistakes = { .path = name, .source = text } };
	int result;

	l.d = (struct sim_data){ .memory = l.t->memory,
				 .err = err,
				 .name = name,
				 .text = text,
				 .collect = collect,
				 .library = true };
	l.t->name = l.t->path = sim_topology_text(l.t, name);
	l.t->source = sim_topology_text(l.t, text);
	result = sim_data_read(&l.d, read_topology, &l);
	if (l.complete)
		topology_check(&l);
	/* The caller will not get as far as its own database. */
	if (l.complete && l.mistakes.n && !l.mistakes.stopped &&
	    l.t->devices_n + l.t->users_n + l.t->sites_n <= TRIED_MAX)
		topology_try_fill(l.t, &l.mistakes);
	if (topology_mistakes_end(&l.mistakes, err) < 0)
		result = -1;
	if (result < 0) {
		sim_secret_add_from(text);
		sim_secret_hide_in(err->text, sizeof(err->text), SIM_TEXT_PROSE);
		sim_topology_destroy(&l.t);
	} else {
		sim_topology_warn_unused(l.t);
		topology_merge_shared_lines(l.t, warns);
	}
	*topology = l.t;
	return result;
}

int sim_topology_parse(struct sim_topology **topology, const char *name, const char *text,
		       struct sim_error *err)
{
	return topology_parse(topology, name, text, false, err);
}
