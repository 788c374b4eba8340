/* A table of data, written down again: { "a", b = 1 }. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/data.h"
#include "sim/base/data_check.h"

#define DEPTH_MAX 20
#define NAMES_MAX 200

static void print_text(FILE *out, const char *text, size_t n)
{
	fputc('"', out);
	for (size_t i = 0; i < n; i++) {
		unsigned char c = (unsigned char)text[i];

		if (c == '"' || c == '\\' || c < 32)
			fprintf(out, "\\%03d", c);
		else
			fputc(c, out);
	}
	fputc('"', out);
}

static int by_name(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The names in the table on top, sorted; they stay its own. False: there are keys that are neither
 * names nor places of a list. */
static bool names_of(lua_State *L, const char *names[NAMES_MAX], size_t *n)
{
	size_t places = 0;
	bool data = true;

	*n = 0;
	for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) {
		if (lua_type(L, -2) != LUA_TSTRING)
			places++;
		else if (*n < NAMES_MAX && strlen(lua_tostring(L, -2)) == lua_rawlen(L, -2))
			names[(*n)++] = lua_tostring(L, -2);
		else
			data = false;
	}
	qsort(names, *n, sizeof(*names), by_name);
	return data && places == lua_rawlen(L, -1);
}

static bool print(lua_State *L, FILE *out, int depth);

static bool print_table(lua_State *L, FILE *out, int depth)
{
	const char *names[NAMES_MAX];
	size_t n;
	bool data = depth < DEPTH_MAX && lua_checkstack(L, 6) && names_of(L, names, &n);

	fputs("{ ", out);
	for (lua_Integer i = 1; data && i <= (lua_Integer)lua_rawlen(L, -1); i++) {
		lua_rawgeti(L, -1, i);
		data = print(L, out, depth + 1);
		fputs(", ", out);
		lua_pop(L, 1);
	}
	for (size_t i = 0; data && i < n; i++) {
		size_t length;
		const char *spelling = data_take_spelling(L, names[i], &length);

		fputc('[', out);
		print_text(out, names[i], strlen(names[i]));
		fputs("] = ", out);
		if (lua_getfield(L, -1, names[i]) == LUA_TNUMBER && spelling)
			fwrite(spelling, 1, length,
			       out); /* only its reader knows whether 0123 is valid */
		else
			data = print(L, out, depth + 1);
		fputs(", ", out);
		lua_pop(L, 1);
	}
	fputc('}', out);
	return data;
}

static bool print(lua_State *L, FILE *out, int depth)
{
	size_t n;
	const char *text;

	/* A table can have the same table many times, so its size does not bound the text. */
	if (ftell(out) > SIM_DATA_BYTES_MAX)
		return false;
	switch (lua_type(L, -1)) {
	case LUA_TSTRING:
		text = lua_tolstring(L, -1, &n);
		if (n > SIM_DATA_BYTES_MAX)
			return false;
		print_text(out, text, n);
		return true;
	case LUA_TNUMBER:
		if (lua_isinteger(L, -1))
			fprintf(out, "%lld", (long long)lua_tointeger(L, -1));
		else
			fprintf(out, "%.17g", lua_tonumber(L, -1));
		return true;
	case LUA_TBOOLEAN:
		fputs(lua_toboolean(L, -1) ? "true" : "false", out);
		return true;
	case LUA_TTABLE:
		return print_table(L, out, depth);
	default:
		return false;
	}
}

char *sim_data_print(lua_State *L, int table)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	bool data;

	if (!out)
		abort();
	lua_pushvalue(L, table);
	fputs("return ", out);
	data = print(L, out, 0);
	fclose(out);
	lua_pop(L, 1);
	if (!data || size > SIM_DATA_BYTES_MAX) {
		free(text);
		text = NULL;
	}
	return text;
}
