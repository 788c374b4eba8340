/* The options of probe(), and the same values as findings of a healthy run. */
#include "sim/script/drill/probe.h"

#include <lauxlib.h>
#include <string.h>

#include "sim/base/json_text.h"

#define PAUSE_NS    (5 * PROBE_SECOND)
#define RECOVERY_NS (15 * PROBE_SECOND)
#define COUNT_MAX   10000

#define WORK_OPTIONS                                                                               \
	"number", "keys", "caller", "callers", "actions", "extras", "takes", "rests", "forms",     \
		"steps", "overflow", "uses", "capacity", "repeats", "needs", "burst", "agents",    \
		"doubles", "serves", "queue", "answer", "waits"

static int64_t read_time(lua_State *L, int table, const char *key, int64_t otherwise)
{
	int64_t ns = lua_getfield(L, table, key) == LUA_TNIL ? otherwise
							     : engine_time(L, lua_gettop(L), key);

	lua_pop(L, 1);
	return ns;
}

/* Pops the value of that option. */
static unsigned pop_count(lua_State *L, const char *key)
{
	lua_Integer n = lua_isinteger(L, -1) ? lua_tointeger(L, -1) : lua_isnil(L, -1) ? 0 : -1;

	if (n < 0 || n > COUNT_MAX)
		engine_blame(L, key, "probe: %s needs a whole number from 0 to %d", key, COUNT_MAX);
	lua_pop(L, 1);
	return (unsigned)n;
}

static unsigned read_actions(lua_State *L, int table, const char *key)
{
	const char *text = engine_option_text(L, table, key);
	char words[2 * PROBE_TEXT_SIZE], name[PROBE_TEXT_SIZE];
	unsigned actions = 0;

	snprintf(words, sizeof(words), "%s", text ? text : "");
	for (char *rest = words, *word; (word = strtok_r(rest, ", ", &rest));) {
		unsigned action = 1;

		while (*probe_actions_text(action, name) && strcmp(name, word) != 0)
			action <<= 1;
		if (!*name)
			engine_blame(L, word, "probe: there is no action '%s'; valid choices: %s",
				     word, probe_actions_text(~0U, name));
		actions |= action;
	}
	return actions;
}

/* Pushes the option, or an empty table if it is absent. */
static void push_table(lua_State *L, int table, const char *key, const char *example)
{
	if (lua_getfield(L, table, key) == LUA_TNIL) {
		lua_pop(L, 1);
		lua_newtable(L);
	} else if (!lua_istable(L, -1)) {
		engine_blame(L, key, "probe: write %s = { %s }", key, example);
	}
}

/* Element i of the list on top of the stack, which keeps the string alive; NULL = past the end. */
static const char *text_at(lua_State *L, int i, const char *key)
{
	int type = lua_rawgeti(L, -1, i);
	const char *text = type == LUA_TSTRING ? lua_tostring(L, -1) : NULL;

	if (!text && type != LUA_TNIL)
		engine_blame(L, key, "probe: %s must be a list of strings", key);
	lua_pop(L, 1);
	return text;
}

static void read_set(lua_State *L, int table, const char *key, const char *example, json_t *set)
{
	const char *text;

	push_table(L, table, key, example);
	for (int i = 1; (text = text_at(L, i, key)); i++)
		json_object_set_new_nocheck(set, text, json_true());
	lua_pop(L, 1);
}

static void read_uses(lua_State *L, int table, json_t *uses)
{
	static const char example[] = "[\"redirect 1003\"] = 8";

	push_table(L, table, "uses", example);
	/* In key order, so that a failure names the same step in every run. */
	lua_pushnil(L);
	for (;;) {
		unsigned within;

		lua_pushcfunction(L, sim_lua_next);
		lua_pushvalue(L, -3);
		lua_rotate(L, -3, -1);
		lua_call(L, 2, 2);
		if (lua_isnil(L, -2))
			break;
		if (lua_type(L, -2) != LUA_TSTRING)
			engine_blame(L, "uses", "probe: write uses = { %s }", example);
		within = pop_count(L, "uses");
		json_object_set_new_nocheck(uses, lua_tostring(L, -1), json_integer(within));
	}
	lua_pop(L, 3);
}

static void add_caller(lua_State *L, struct probe *p, struct probe_work *w, const char *name)
{
	const struct sim_device *d;

	if (w->callers_n == PROBE_CALLS_MAX)
		engine_blame(L, name, "probe: give at most %d callers", PROBE_CALLS_MAX);
	d = sim_topology_device(p->topology, engine_phone(L, name));
	d = d ? d : probe_gateway_caller(p, name, w->callers_n);
	/* The check pass does not know the lines of a phone that the scenario adds. */
	if (!d || (p->e->host && !d->lines_n))
		engine_blame(L, name,
			     "probe: the caller '%s' must be a phone of %s with a line, or a free "
			     "channel of one gateway",
			     name, p->topology->name);
	w->callers[w->callers_n++] = d;
}

static void read_needs(lua_State *L, int table, struct probe *p, struct probe_work *w)
{
	const char *name;

	push_table(L, table, "needs", "\"CTIP_6001\"");
	for (int i = 1; (name = text_at(L, i, "needs")); i++) {
		const struct sim_device *d = sim_topology_device(p->topology, name);

		if (!d || w->needs_n == PROBE_CALLS_MAX)
			engine_blame(L, name, "probe: needs must name at most %d devices of %s",
				     PROBE_CALLS_MAX, p->topology->name);
		w->needs[w->needs_n++] = d;
	}
	lua_pop(L, 1);
}

static bool read_flag(lua_State *L, int table, const char *key)
{
	const int type = lua_getfield(L, table, key);
	const bool flag = lua_toboolean(L, -1);

	if (type != LUA_TNIL && type != LUA_TBOOLEAN)
		engine_blame(L, key, "probe: %s must be true or false", key);
	lua_pop(L, 1);
	return flag;
}

static unsigned read_count(lua_State *L, int table, const char *key)
{
	lua_getfield(L, table, key);
	return pop_count(L, key);
}

static void read_crowd(lua_State *L, int table, struct probe_work *w)
{
	w->agents = read_flag(L, table, "agents");
	w->doubles = read_flag(L, table, "doubles");
	w->serves = read_count(L, table, "serves");
	w->queue = read_count(L, table, "queue");
	w->answer_ns = read_time(L, table, "answer", 0);
	w->waits_ns = read_time(L, table, "waits", 0);
	if (w->queue && !w->serves)
		engine_blame(L, "queue", "probe: queue also needs serves");
	if (w->serves + w->queue > w->callers_n)
		engine_blame(L, "serves", "probe: serves and queue need %u callers",
			     w->serves + w->queue);
}

static void read_work(lua_State *L, int table, struct probe *p)
{
	const char *number = engine_option_text(L, table, "number");
	const char *keys = engine_option_text(L, table, "keys");
	const char *caller = engine_option_text(L, table, "caller");
	struct probe_work *w = &p->works[p->works_n++];

	*w = (struct probe_work){ .forms = json_object(),
				  .steps = json_object(),
				  .overflow = json_object(),
				  .uses = json_object() };
	if (!number)
		engine_raise(L, SIM_USAGE, "probe: the number to call is required");
	if (strlen(number) > CTI_DN_MAX)
		engine_blame(L, number, "probe: the number is longer than %d digits", CTI_DN_MAX);
	if (keys && (strlen(keys) > TRAFFIC_KEYS_MAX || keys[strspn(keys, TRAFFIC_KEYS)]))
		engine_blame(L, keys, "probe: keys must be at most %d of the characters %s",
			     TRAFFIC_KEYS_MAX, TRAFFIC_KEYS);
	snprintf(w->number, sizeof(w->number), "%s", number);
	snprintf(w->keys, sizeof(w->keys), "%s", keys ? keys : "");
	if (caller)
		add_caller(L, p, w, caller);
	push_table(L, table, "callers", "\"1007\"");
	for (int i = 1; (caller = text_at(L, i, "callers")); i++)
		add_caller(L, p, w, caller);
	lua_pop(L, 1);
	read_needs(L, table, p, w);
	w->actions = read_actions(L, table, "actions");
	w->extras = read_actions(L, table, "extras") & PROBE_EXTRAS;
	w->takes_ns = read_time(L, table, "takes", 0);
	w->rests_ns = read_time(L, table, "rests", 0);
	read_set(L, table, "forms", "\"redirect, answer\"", w->forms);
	read_set(L, table, "steps", "\"redirect 6001\"", w->steps);
	read_set(L, table, "overflow", "\"redirect 1007\"", w->overflow);
	read_uses(L, table, w->uses);
	w->capacity = read_count(L, table, "capacity");
	w->repeats = read_count(L, table, "repeats");
	w->burst = read_count(L, table, "burst");
	read_crowd(L, table, w);
	if (w->burst > w->callers_n)
		engine_blame(L, "burst", "probe: a burst of %u needs that many callers", w->burst);
	if (w->capacity > w->callers_n)
		engine_blame(L, "capacity", "probe: a capacity of %u needs that many callers",
			     w->capacity);
}

static void read_others(lua_State *L, struct probe *p)
{
	static const char *const known[] = { WORK_OPTIONS, NULL };
	static const char example[] = "{ number = \"5001\", caller = \"1008\" }";

	push_table(L, 2, "others", example);
	for (int i = 1; lua_rawgeti(L, 3, i) != LUA_TNIL; i++) {
		if (!lua_istable(L, 4))
			engine_blame(L, "others", "probe: write others = { %s }", example);
		if (p->works_n == PROBE_NUMBERS_MAX)
			engine_blame(L, "others", "probe: give at most %d other numbers",
				     PROBE_NUMBERS_MAX - 1);
		engine_check_options(L, 4, known);
		read_work(L, 4, p);
		lua_settop(L, 3);
	}
	lua_settop(L, 2);
}

void probe_read_lines(lua_State *L, struct probe *p, bool by_login)
{
	int type = lua_type(L, -1);

	if (type != LUA_TTABLE && type != LUA_TNIL)
		engine_blame(L, "lines", "probe: write lines = { \"DEVICE/NUMBER\" }");
	for (int i = 1; type == LUA_TTABLE && lua_rawgeti(L, -1, i) != LUA_TNIL; i++) {
		const char *name = luaL_tolstring(L, -1, NULL);
		size_t n = strcspn(name, "/");
		const char *device = lua_pushlstring(L, name, n);

		if (!name[n] || !sim_topology_device(p->topology, device))
			engine_blame(
				L, name,
				"probe: the line '%s' must be DEVICE/NUMBER, with a device of %s",
				name, p->topology->name);
		if (p->e->host) {
			struct probe_line *line = probe_view_line(&p->view, device, name + n + 1);

			line->wanted = true;
			line->by_login = by_login;
		}
		lua_pop(L, 3);
	}
	lua_settop(L, 2);
}

void probe_read_options(lua_State *L, struct probe *p)
{
	static const char *const known[] = { WORK_OPTIONS, "lines",	 "reacts",
					     "keeps",	   "recovery",	 "pause",
					     "others",	   "needs_keys", NULL };

	lua_settop(L, 2);
	engine_check_options(L, 2, known);
	read_work(L, 2, p);
	p->reacts_ns = read_time(L, 2, "reacts", 0);
	p->needs_keys = read_flag(L, 2, "needs_keys");
	p->keeps_ns = read_time(L, 2, "keeps", 0);
	p->recovery_ns = read_time(L, 2, "recovery", RECOVERY_NS);
	p->pause_ns = read_time(L, 2, "pause", PAUSE_NS);
	lua_settop(L, 2);
	read_others(L, p);
	lua_getfield(L, 2, "lines");
	probe_read_lines(L, p, false);
}

static json_t *list_of(json_t *set)
{
	json_t *list = json_array();

	for (void *at = json_object_iter(set); at; at = json_object_iter_next(set, at))
		json_array_append_new(list, sim_json_text(json_object_iter_key(at)));
	return list;
}

static json_t *names_of(const struct sim_device *const *devices, size_t n)
{
	json_t *names = json_array();

	for (size_t i = 0; i < n; i++)
		json_array_append_new(names, sim_json_text(devices[i]->name));
	return names;
}

json_t *probe_work_json(const struct probe_work *w)
{
	char extras[PROBE_TEXT_SIZE];
	json_t *json = json_pack(
		"{s:o, s:o, s:o, s:O, s:s, s:i, s:i, s:o, s:o}", "forms", list_of(w->forms),
		"steps", list_of(w->steps), "overflow", list_of(w->overflow), "uses", w->uses,
		"extras", probe_actions_text(w->extras, extras), "repeats", (int)w->repeats,
		"capacity", (int)w->capacity, "callers", names_of(w->callers + 1, w->callers_n - 1),
		"needs", names_of(w->needs, w->needs_n));

	json_object_update_new(json, json_pack("{s:i, s:b, s:b, s:i, s:i, s:o, s:o}", "burst",
					       (int)w->burst, "agents", w->agents, "doubles",
					       w->doubles, "serves", (int)w->serves, "queue",
					       (int)w->queue, "answer_ms", probe_ms(w->answer_ns),
					       "waits_ms", probe_ms(w->waits_ns)));
	return json;
}
