#include "sim/topology/topology_list.h"

#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/data_check.h"
#include "sim/topology/nearest.h"

/* The sorted names of an array. */
struct name_index {
	struct name_index *next;
	const void *items;
	const char *names[];
};

static const char *name_at(const void *items, size_t i, size_t size)
{
	return *(const char *const *)((const char *)items + i * size);
}

static int by_name(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

bool topology_has(struct loader *l, const char *name, const void *items, size_t n, size_t size)
{
	struct name_index *index = l->indexes;

	if (!name || !items)
		return false;
	while (index && index->items != items)
		index = index->next;
	if (!index) {
		index = sim_topology_alloc(l->t, sizeof(*index) + n * sizeof(*index->names));
		index->next = l->indexes;
		index->items = items;
		for (size_t i = 0; i < n; i++)
			index->names[i] = name_at(items, i, size);
		qsort(index->names, n, sizeof(*index->names), by_name);
		l->indexes = index;
	}
	return bsearch(&name, index->names, n, sizeof(*index->names), by_name);
}

void topology_require(struct loader *l, const char *owner, const char *what, const char *name,
		      const void *items, size_t n, size_t size)
{
	struct sim_nearest near;

	if (l->mistakes.stopped || topology_has(l, name, items, n, size))
		return;
	/* It may be an entry without a name, or be in a section that could not be read. */
	if (l->mistakes.n &&
	    (n ? *name && topology_has(l, "", items, n, size) : l->faulty_section)) {
		l->mistakes.faulty = true;
		return;
	}
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < n && l->mistakes.n < TOPOLOGY_HINTS_MAX; i++)
		sim_nearest_try(&near, name_at(items, i, size));
	data_mistake(&l->d, name, "%s: there is no %s %s%s", owner, what, name,
		     n ? sim_nearest_says(&near) : "; the topology defines none");
}

const char *topology_reference(struct loader *l, const char *owner, const char *what,
			       const char *name, const void *items, size_t n, size_t size)
{
	if (!name || !*name)
		return NULL;
	topology_require(l, owner, what, name, items, n, size);
	return name;
}

struct call {
	struct loader *l;
	void (*read)(struct loader *l, size_t i, void *arg);
	size_t i;
	void *arg;
};

static int call_read(lua_State *L)
{
	const struct call *c = lua_touserdata(L, 1);

	c->read(c->l, c->i, c->arg);
	return 0;
}

void topology_each_entry(struct loader *l, const char *section, const char **names, size_t n,
			 void (*read)(struct loader *l, size_t i, void *arg), void *arg)
{
	lua_State *L = l->d.L;
	const int top = lua_gettop(L);

	l->d.section = section;
	for (size_t i = 0; i < n; i++) {
		l->d.anchor = names ? names[i] : NULL;
		if (!topology_enter(&l->mistakes, section, l->d.anchor, names ? 0 : i + 1))
			break;
		lua_pushcfunction(L, call_read);
		lua_pushlightuserdata(L, &(struct call){ l, read, i, arg });
		lua_pushvalue(L, top);
		/* data_stop() raises nil. */
		if (lua_pcall(L, 2, 0, 0) != LUA_OK && (!l->d.collect || !lua_isnil(L, -1)))
			lua_error(L);
		lua_settop(L, top);
	}
	l->d.anchor = l->d.section = NULL;
	if (!topology_enter(&l->mistakes, NULL, NULL, 0))
		data_stop(&l->d, NULL, "too many mistakes");
}

void topology_exceeds(struct loader *l, const char *word, size_t max, const char *what)
{
	data_mistake(&l->d, word, "more than %zu %s, which is the limit of a topology", max, what);
	l->mistakes.stopped = true;
	data_stop(&l->d, NULL, "too many %s", what);
}

size_t topology_push_list(struct loader *l, const char *key)
{
	topology_enter(&l->mistakes, key, NULL, 0);
	if (lua_getfield(l->d.L, -1, key) != LUA_TNIL && !lua_istable(l->d.L, -1))
		data_mistake(&l->d, key, "%s must be a list", key);
	return data_list_length(&l->d, key);
}

struct list {
	const char *table;
	char *elements;
	size_t size;
	topology_read_entry *read;
	const void *arg;
};

static void read_element(struct loader *l, size_t i, void *arg)
{
	const struct list *list = arg;
	const char **element = (void *)(list->elements + i * list->size);
	lua_State *L = l->d.L;

	*element = "";
	if (lua_rawgeti(L, -1, (lua_Integer)i + 1) != LUA_TTABLE ||
	    lua_rawgeti(L, -1, 1) != LUA_TSTRING)
		data_stop(&l->d, l->d.section,
			  "%s: each entry must be a table that starts with a name or number in "
			  "quotes",
			  l->d.section);
	l->d.anchor = *element = sim_topology_text(l->t, lua_tostring(L, -1));
	lua_pop(L, 1);
	topology_only(l, l->d.anchor, list->table, 1);
	list->read(l, l->d.anchor, element, list->arg);
}

void *topology_read_list(struct loader *l, const char *key, const char *table, size_t size,
			 size_t *n, topology_read_entry *read, const void *arg)
{
	struct list list = { table, NULL, size, read, arg };

	*n = topology_push_list(l, key);
	list.elements = sim_topology_alloc(l->t, (*n + 1) * size);
	topology_each_entry(l, key, NULL, *n, read_element, &list);
	lua_pop(l->d.L, 1);
	return list.elements;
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
