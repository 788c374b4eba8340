/* Reads the Lua table of a topology. */
#include "sim/topology/topology_reader.h"

#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/data_check.h"
#include "sim/topology/topology_record.h"
#include "sim/topology/topology_sip.h"
#include "sim/topology/topology_unused.h"

static void read_nodes(struct loader *l)
{
	lua_getfield(l->d.L, -1, "nodes");
	if (!lua_istable(l->d.L, -1) || lua_rawlen(l->d.L, -1) == 0)
		data_stop(&l->d, "nodes", "a topology needs nodes = { \"ccm1\", ... }");
	l->t->nodes_n = data_list_length(&l->d, "nodes");
	if (l->t->nodes_n > SIM_TOPOLOGY_NODES)
		data_stop(&l->d, "nodes", "%zu nodes: a cluster has at most %d", l->t->nodes_n,
			  SIM_TOPOLOGY_NODES);
	l->t->nodes = sim_topology_alloc(l->t, l->t->nodes_n * sizeof(*l->t->nodes));
	for (size_t i = 0; i < l->t->nodes_n; i++) {
		struct sim_node *node = &l->t->nodes[i];

		node->callmanager = node->ctimanager = true;
		lua_rawgeti(l->d.L, -1, (lua_Integer)i + 1);
		if (lua_istable(l->d.L, -1)) {
			topology_only(l, "a node", "node", 1);
			node->callmanager = topology_flag(l, "a node", "node", "callmanager");
			node->ctimanager = topology_flag(l, "a node", "node", "ctimanager");
			node->webdialer = topology_flag(l, "a node", "node", "webdialer");
			node->management = topology_flag(l, "a node", "node", "management");
			lua_rawgeti(l->d.L, -1, 1);
			lua_remove(l->d.L, -2);
		}
		if (lua_type(l->d.L, -1) != LUA_TSTRING)
			data_stop(&l->d, "nodes", "node %zu needs a name", i + 1);
		node->name = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
		lua_pop(l->d.L, 1);
	}
	lua_pop(l->d.L, 1);
}

static void read_groups(struct loader *l)
{
	const char **names = data_names(&l->d, "groups", &l->t->groups_n);

	l->d.section = "groups";
	l->t->groups = sim_topology_alloc(l->t, (l->t->groups_n + 1) * sizeof(*l->t->groups));
	for (size_t i = 0; i < l->t->groups_n; i++) {
		struct sim_group *g = &l->t->groups[i];
		char what[200];
		const char **nodes;

		l->d.anchor = g->name = names[i];
		snprintf(what, sizeof(what), "group %s", g->name);
		lua_getfield(l->d.L, -1, g->name);
		nodes = data_texts_here(&l->d, what, &g->nodes_n);
		if (g->nodes_n < 1 || g->nodes_n > SIM_TOPOLOGY_MEMBERS)
			data_stop(&l->d, NULL, "group %s has %zu members; it must have 1 to %d",
				  g->name, g->nodes_n, SIM_TOPOLOGY_MEMBERS);
		for (size_t m = 0; m < g->nodes_n; m++)
			g->nodes[m] = nodes[m];
		lua_pop(l->d.L, 1);
	}
	l->d.anchor = l->d.section = NULL;
	lua_pop(l->d.L, 1);
}

static void read_pools(struct loader *l)
{
	const char **names = data_names(&l->d, "pools", &l->t->pools_n);

	l->t->pools = sim_topology_alloc(l->t, (l->t->pools_n + 1) * sizeof(*l->t->pools));
	for (size_t i = 0; i < l->t->pools_n; i++) {
		lua_getfield(l->d.L, -1, names[i]);
		if (lua_type(l->d.L, -1) != LUA_TSTRING)
			data_stop(&l->d, names[i], "pool %s: write %s = \"GROUP\"", names[i],
				  names[i]);
		l->t->pools[i].name = names[i];
		l->t->pools[i].group = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
		lua_pop(l->d.L, 1);
	}
	lua_pop(l->d.L, 1);
}

/* Names of parameters ignore case, so Lua does not see every repetition. */
static void check_parameter(struct loader *l, size_t i, size_t given[PARAM_IDS])
{
	const char *name = l->t->parameters[i].name, *value = l->t->parameters[i].value;
	const enum param_id id = param_by_name(NULL, name);

	if (id == PARAM_IDS)
		return;
	if (param_def(id)->text)
		data_check_text(&l->d, name);
	else
		data_check_number(&l->d, name);
	if (given[id] && strcasecmp(l->t->parameters[given[id] - 1].value, value) != 0)
		data_stop(&l->d, name,
			  "parameter '%s' is given twice, also as '%s'; remove one of them", name,
			  l->t->parameters[given[id] - 1].name);
	given[id] = i + 1;
}

static void read_parameters(struct loader *l)
{
	size_t given[PARAM_IDS] = { 0 };
	const char **names = data_names(&l->d, "parameters", &l->t->parameters_n);

	l->t->parameters =
		sim_topology_alloc(l->t, (l->t->parameters_n + 1) * sizeof(*l->t->parameters));
	for (size_t i = 0; i < l->t->parameters_n; i++) {
		l->t->parameters[i].name = names[i];
		lua_getfield(l->d.L, -1, names[i]);
		if (lua_isboolean(l->d.L, -1))
			l->t->parameters[i].value = lua_toboolean(l->d.L, -1) ? "True" : "False";
		else if (lua_type(l->d.L, -1) == LUA_TSTRING || lua_isinteger(l->d.L, -1))
			l->t->parameters[i].value =
				sim_topology_text(l->t, lua_tostring(l->d.L, -1));
		else
			data_stop(
				&l->d, names[i],
				"parameter %s must be a string, whole number or boolean, not a %s",
				names[i], luaL_typename(l->d.L, -1));
		lua_pop(l->d.L, 1);
		check_parameter(l, i, given);
	}
	lua_pop(l->d.L, 1);
}

static void read_users(struct loader *l)
{
	const char **names = data_names(&l->d, "users", &l->t->users_n);

	l->d.section = "users";
	l->t->users = sim_topology_alloc(l->t, (l->t->users_n + 1) * sizeof(*l->t->users));
	for (size_t i = 0; i < l->t->users_n; i++) {
		struct sim_user *u = &l->t->users[i];
		char what[200];

		l->d.anchor = u->name = names[i];
		snprintf(what, sizeof(what), "user %s", u->name);
		lua_getfield(l->d.L, -1, u->name);
		if (!lua_istable(l->d.L, -1))
			data_stop(&l->d, NULL, "%s: write %s = { ... }", what, u->name);
		topology_only(l, what, "user", 0);
		u->application = topology_flag(l, what, "user", "application");
		u->password = topology_string(l, what, "password");
		if (!u->password)
			data_stop(&l->d, NULL, "%s needs a password", what);
		u->display = topology_string(l, what, "display");
		if (u->display && u->application)
			data_stop(&l->d, "display",
				  "%s is an application user; only end users have a display name",
				  what);
		u->groups = data_texts(&l->d, what, "groups", &u->groups_n);
		u->devices = data_texts(&l->d, what, "devices", &u->devices_n);
		lua_pop(l->d.L, 1);
	}
	l->d.anchor = l->d.section = NULL;
	lua_pop(l->d.L, 1);
}

/* ---- the dial plan ------------------------------------------------------------------- */

static void read_spaces(struct loader *l)
{
	const char **names = data_names(&l->d, "search_spaces", &l->t->spaces_n);

	l->t->spaces = sim_topology_alloc(l->t, (l->t->spaces_n + 1) * sizeof(*l->t->spaces));
	for (size_t i = 0; i < l->t->spaces_n; i++) {
		struct sim_space *s = &l->t->spaces[i];

		s->name = names[i];
		s->partitions = data_texts(&l->d, "search_spaces", names[i], &s->partitions_n);
	}
	lua_pop(l->d.L, 1);
}

static void read_dial_rules(struct loader *l)
{
	const char **names = data_names(&l->d, "dial_rules", &l->t->dial_rules_n);

	l->t->dial_rules =
		sim_topology_alloc(l->t, (l->t->dial_rules_n + 1) * sizeof(*l->t->dial_rules));
	for (size_t i = 0; i < l->t->dial_rules_n; i++) {
		struct sim_dial_rules *r = &l->t->dial_rules[i];

		r->name = names[i];
		r->rules = data_texts(&l->d, "dial_rules", names[i], &r->rules_n);
	}
	lua_pop(l->d.L, 1);
}

static void read_pattern(struct loader *l, const char *key, struct sim_pattern *p)
{
	const char *what;

	if (!lua_istable(l->d.L, -1))
		data_stop(&l->d, key, "%s: each entry must be a table such as { \"9.XXXX\", ... }",
			  key);
	topology_only(l, key, "pattern", 1);
	lua_rawgeti(l->d.L, -1, 1);
	if (lua_type(l->d.L, -1) != LUA_TSTRING)
		data_stop(&l->d, key, "%s: each entry must start with a pattern in quotes", key);
	p->pattern = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
	lua_pop(l->d.L, 1);
	what = *p->pattern ? p->pattern : "the empty pattern";
	p->partition = topology_string(l, what, "partition");
	p->discard = topology_string(l, what, "discard");
	p->called_mask = topology_string(l, what, "mask");
	p->prefix = topology_string(l, what, "prefix");
	p->calling_mask = topology_string(l, what, "calling_mask");
	p->css = topology_string(l, what, "css");
	p->block = topology_flag(l, what, "pattern", "block");
	p->urgent = topology_flag(l, what, "pattern", "urgent");
	topology_read_route(l, what, p);
}

static void read_patterns(struct loader *l, const char *key, bool route)
{
	struct sim_topology *t = l->t;
	struct sim_pattern *old = t->patterns;
	size_t n;

	lua_getfield(l->d.L, -1, key);
	if (!lua_isnil(l->d.L, -1) && !lua_istable(l->d.L, -1))
		data_stop(&l->d, key, "%s must be a list", key);
	n = data_list_length(&l->d, key);
	t->patterns = sim_topology_alloc(t, (t->patterns_n + n + 1) * sizeof(*t->patterns));
	if (t->patterns_n)
		memcpy(t->patterns, old, t->patterns_n * sizeof(*old));
	for (size_t i = 0; i < n; i++) {
		lua_rawgeti(l->d.L, -1, (lua_Integer)i + 1);
		t->patterns[t->patterns_n].route = route;
		read_pattern(l, key, &t->patterns[t->patterns_n++]);
		lua_pop(l->d.L, 1);
	}
	lua_pop(l->d.L, 1);
}

/* ---- the whole ----------------------------------------------------------------------- */

static void read_topology(struct sim_data *d, void *arg)
{
	struct loader *l = arg;

	(void)d;
	topology_only(l, "a topology", "topology", 0);
	l->t->realistic = topology_flag(l, "a topology", "topology", "realistic");
	l->t->auto_restart = topology_flag(l, "a topology", "topology", "auto_restart");
	read_nodes(l);
	if (topology_flag(l, "a topology", "topology", "management"))
		for (size_t i = 0; i < l->t->nodes_n; i++)
			l->t->nodes[i].management = true;
	read_groups(l);
	read_pools(l);
	l->t->partitions = data_texts(&l->d, "topology", "partitions", &l->t->partitions_n);
	read_spaces(l);
	read_dial_rules(l);
	topology_read_trunks(l);
	read_patterns(l, "translations", false);
	read_patterns(l, "route_patterns", true);
	topology_read_park_numbers(l);
	topology_read_pickup_groups(l);
	topology_read_devices(l, SIM_PHONE, "phones");
	topology_read_devices(l, SIM_ROUTE_POINT, "route_points");
	topology_read_devices(l, SIM_PORT, "ports");
	topology_read_devices(l, SIM_PHONE, "voice_mail_ports");
	topology_read_records(l, TOPOLOGY_AFTER_DEVICES);
	read_users(l);
	topology_read_apps(l);
	topology_read_sites(l);
	read_parameters(l);
	for (size_t i = 0; i < l->t->parameters_n; i++)
		sim_topology_apply(l->t, &l->t->parameters[i]);
}

int sim_topology_parse(struct sim_topology **topology, const char *name, const char *text,
		       struct sim_error *err)
{
	struct loader l = { .t = sim_topology_new() };
	int result;

	l.d = (struct sim_data){ .memory = l.t->memory, .err = err, .name = name, .text = text };
	result = sim_data_read(&l.d, read_topology, &l);
	if (l.checking_fields) {
		size_t n = strlen(err->text);

		snprintf(err->text + n, sizeof(err->text) - n,
			 " (see 'rehome reference topologies')");
	}
	if (result == 0) {
		l.t->name = sim_topology_text(l.t, name);
		l.t->path = l.t->name;
		l.t->source = sim_topology_text(l.t, text);
		result = sim_topology_check(l.t, err);
	}
	if (result < 0)
		sim_topology_destroy(&l.t);
	else
		sim_topology_warn_unused(l.t);
	*topology = l.t;
	return result;
}
