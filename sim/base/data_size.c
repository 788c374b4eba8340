/* Bounds what a data file describes. A small file can refer to one table many times, so readers are
 * safe only if the limits count each use of a table. */
#include "sim/base/data_size.h"

#include <lauxlib.h>
#include <sys/param.h>

#define DEPTH_MAX 32 /* readers refuse deeper tables without descending into them */

enum quantity { ENTRIES, NAMES, VALUES, BYTES, QUANTITIES };

static const struct {
	uint64_t max;
	const char *unit;
} limits[QUANTITIES] = {
	[ENTRIES] = { 200000, "entries in one table" },
	[NAMES] = { 1000000, "names in lists" },
	[VALUES] = { 4000000, "values" },
	[BYTES] = { 32 << 20, "bytes in strings" },
};

struct size {
	uint64_t of[QUANTITIES];
};

/* The first quantity that is over its limit, or QUANTITIES. */
static enum quantity exceeded(const struct size *size)
{
	enum quantity q = 0;

	while (q < QUANTITIES && size->of[q] <= limits[q].max)
		q++;
	return q;
}

/* Adds the key and the value on top of the stack. Stops at the first limit that is exceeded. */
static void add_entry(lua_State *L, struct size *size, int depth)
{
	const int value = lua_gettop(L), key = value - 1;
	uint64_t entries = 0;

	size->of[VALUES]++;
	if (lua_type(L, key) == LUA_TSTRING)
		size->of[BYTES] += lua_rawlen(L, key);
	if (lua_type(L, value) == LUA_TSTRING) {
		size->of[BYTES] += lua_rawlen(L, value);
		size->of[NAMES] += lua_type(L, key) == LUA_TNUMBER;
	}
	if (!lua_istable(L, value) || depth == DEPTH_MAX)
		return;
	/* The length of a list with gaps can be far more than the number of its entries. */
	size->of[ENTRIES] = MAX(size->of[ENTRIES], lua_rawlen(L, value));
	luaL_checkstack(L, 3, NULL);
	for (lua_pushnil(L); exceeded(size) == QUANTITIES && lua_next(L, value); lua_pop(L, 1)) {
		entries++;
		size->of[ENTRIES] = MAX(size->of[ENTRIES], entries);
		add_entry(L, size, depth + 1);
	}
	lua_settop(L, value);
}

/* Pushes the name of the field that has the most of the quantity, or nil. */
static void push_largest_field(lua_State *L, int table, enum quantity q)
{
	const int largest = lua_gettop(L) + 1;
	uint64_t most = 0, work = 0;

	lua_pushnil(L);
	for (lua_pushnil(L); work <= 2 * limits[VALUES].max && lua_next(L, table); lua_pop(L, 1)) {
		struct size size = {};

		add_entry(L, &size, 1);
		work += size.of[VALUES];
		if (size.of[q] > most && lua_type(L, -2) == LUA_TSTRING) {
			most = size.of[q];
			lua_copy(L, -2, largest);
		}
	}
	lua_settop(L, largest);
}

void data_check_size(struct sim_data *d)
{
	const int table = lua_gettop(d->L);
	struct size size = {};
	enum quantity q;
	const char *field;

	lua_pushnil(d->L);
	lua_pushvalue(d->L, table);
	add_entry(d->L, &size, 0);
	lua_settop(d->L, table);
	q = exceeded(&size);
	if (q == QUANTITIES)
		return;
	push_largest_field(d->L, table, q);
	field = lua_tostring(d->L, -1);
	data_stop(d, field, "the file exceeds the limit of %llu %s%s; make %.100s smaller",
		  (unsigned long long)limits[q].max, limits[q].unit,
		  q == ENTRIES ? "" : ", counting each use of a table", field ? field : "it");
}
