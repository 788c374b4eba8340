#include "sim/topology/topology_list.h"

#include <lauxlib.h>
#include <string.h>

#include "common/base/e164.h"
#include "sim/topology/nearest.h"

#define BLANKS " \t\r\n"

static const char *name_at(const void *items, size_t i, size_t size)
{
	return *(const char *const *)((const char *)items + i * size);
}

const char *topology_reference(struct loader *l, const char *owner, const char *what,
			       const char *name, const void *items, size_t n, size_t size)
{
	struct sim_nearest near;

	if (!name || !*name)
		return NULL;
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < n; i++) {
		const char *known = name_at(items, i, size);

		if (!strcmp(known, name))
			return name;
		sim_nearest_try(&near, known);
	}
	data_stop(&l->d, name, "%s: there is no %s %s%s", owner, what, name,
		  n ? sim_nearest_says(&near) : "; the topology defines none");
}

void *topology_read_list(struct loader *l, const char *key, const char *table, size_t size,
			 size_t *n, topology_read_entry *read, const void *arg)
{
	lua_State *L = l->d.L;
	char *elements;

	lua_getfield(L, -1, key);
	*n = lua_istable(L, -1) ? lua_rawlen(L, -1) : 0;
	if (!lua_isnil(L, -1) && !lua_istable(L, -1))
		data_stop(&l->d, key, "%s must be a list", key);
	if (lua_istable(L, -1))
		data_only(&l->d, key, (const char *const[]){ NULL }, -1);
	elements = sim_topology_alloc(l->t, (*n + 1) * size);
	l->d.section = key;
	for (size_t i = 0; i < *n; i++) {
		l->d.anchor = NULL;
		if (lua_rawgeti(L, -1, (lua_Integer)i + 1) != LUA_TTABLE ||
		    lua_rawgeti(L, -1, 1) != LUA_TSTRING)
			data_stop(
				&l->d, key,
				"%s: each entry must be a table that starts with a name or number "
				"in quotes",
				key);
		l->d.anchor = sim_topology_text(l->t, lua_tostring(L, -1));
		lua_pop(L, 1);
		topology_only(l, l->d.anchor, table, 1);
		read(l, l->d.anchor, elements + i * size, arg);
		lua_pop(L, 1);
	}
	l->d.anchor = l->d.section = NULL;
	lua_pop(L, 1);
	return elements;
}

/* Whether the brace at `at` opens a list entry that starts with `name`. Backslashes are ignored,
 * because Lua strings double them. */
static bool opens_entry(const char *source, const char *at, const char *name)
{
	const char *before = at;
	char quote;

	while (before > source && strchr(BLANKS, before[-1]))
		before--;
	at += 1 + strspn(at + 1, BLANKS);
	quote = *at;
	if ((before > source && before[-1] == '=') || (quote != '"' && quote != '\''))
		return false;
	for (at++;; at++, name++) {
		at += strspn(at, "\\");
		name += strspn(name, "\\");
		if (!*name || *name != *at)
			return !*name && *at == quote;
	}
}

int topology_entry_line(const char *source, const char *key, const void *items, size_t i,
			size_t size)
{
	const char *name = name_at(items, i, size);
	const char *at = source ? strstr(source, key) : NULL;
	size_t namesakes = 0;
	int line = 1;

	if (!at)
		return 0;
	for (size_t k = 0; k < i; k++)
		namesakes += !strcmp(e164_plain(name_at(items, k, size)), e164_plain(name));
	while ((at = strchr(at + 1, '{')))
		if (opens_entry(source, at, name) && namesakes-- == 0)
			break;
	if (!at)
		return sim_data_line(source, NULL, key);
	while (source < at)
		line += *source++ == '\n';
	return line;
}

void *topology_grown(struct sim_topology *t, void *array, size_t n, size_t size)
{
	void *more;

	if (n & (n - 1))
		return array;
	more = sim_topology_alloc(t, (n ? 2 * n : 1) * size);
	return n ? memcpy(more, array, n * size) : more;
}

const char *topology_kept(struct sim_topology *t, const char *text)
{
	return text ? sim_topology_text(t, text) : NULL;
}

const char **topology_kept_list(struct sim_topology *t, const char **names, size_t n)
{
	const char **copy = sim_topology_alloc(t, (n + 1) * sizeof(*copy));

	for (size_t i = 0; i < n; i++)
		copy[i] = topology_kept(t, names[i]);
	return copy;
}
