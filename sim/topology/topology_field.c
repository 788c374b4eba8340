#include "sim/topology/topology_field.h"

#include <string.h>

#include "common/base/dial_rule.h"
#include "common/db/db_field.h"
#include "common/db/db_sip.h"
#include "sim/base/data_check.h"
#include "sim/base/secret.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_record.h"

#define QUOTE(x) #x
#define TEXT(x)	 QUOTE(x)

const struct topology_field topology_fields[] = {
#define ROW(in, key, kind, text, range, ...)                                                       \
	{ .table = (in),                                                                           \
	  .name = (key),                                                                           \
	  .type = (kind),                                                                          \
	  .default_text = (text),                                                                  \
	  .limits = (range),                                                                       \
	  __VA_ARGS__ },
#define OWN .own = true
#define AT(how, member, ...)                                                                       \
	.holds = TOPOLOGY_##how, .offset = offsetof(struct OF, member), .column = __VA_ARGS__
#define WORD_IN(table, name, text, limits, member)                                                 \
	ROW(table, name, "string", text, limits, AT(ELSEWHERE, member, NULL))
#define AS_FLAG(table, name, text, value, ...)                                                     \
	ROW(table, name, "boolean", "`" text "`", "", .default_value = (value), .max = 1,          \
	    __VA_ARGS__)
#define AS_NUMBER(table, name, value, least, most, ...)                                            \
	ROW(table, name, "integer",                                                                \
	    (value) < 0 ? "all"                                                                    \
	    : (value)	? #value                                                                   \
			: "automatic",                                                               \
	    TEXT(least) " to " TEXT(most), .default_value = (value), .min = (least),               \
	    .max = (most), __VA_ARGS__)
#define FIELD(table, name, type, text, limits) ROW(table, name, type, text, limits, .column = NULL)
#define FLAG(table, name, value)	       AS_FLAG(table, name, #value, value, .column = NULL)
#define NUMBER(table, name, value, min, max)   AS_NUMBER(table, name, value, min, max, .column = NULL)
#define STRING_IN(table, name, text, limits, ...)                                                  \
	ROW(table, name, "string", text, limits, AT(STRING, __VA_ARGS__))
#define LIST_IN(table, name, ...)                                                                  \
	ROW(table, name, "list of strings", "none", "", AT(LIST, __VA_ARGS__))
#define FLAG_IN(table, name, value, ...) AS_FLAG(table, name, #value, value, AT(FLAG, __VA_ARGS__))
#define NUMBER_IN(table, name, value, min, max, ...)                                               \
	AS_NUMBER(table, name, value, min, max, AT(INTEGER, __VA_ARGS__))
#include "sim/topology/topology_field.def"
	{ 0 },
};

const struct topology_field *topology_field(const char *table, const char *name)
{
	for (const struct topology_field *f = topology_fields; f->name; f++)
		if (*f->name == *name && !strcmp(f->name, name) && !strcmp(f->table, table))
			return f;
	return NULL;
}

void topology_each_field(topology_visit *visit, void *arg)
{
	for (const struct topology_field *f = topology_fields; f->name; f++)
		visit(arg, f);
	topology_each_record_field(visit, arg);
}

/* The fields of a table. The loader keeps a list of these. */
struct allowed {
	struct allowed *next;
	const char *table;
	const char *names[sizeof(topology_fields) / sizeof(topology_fields[0])];
	size_t n;
};

static void allow(void *arg, const struct topology_field *f)
{
	struct allowed *a = arg;

	/* A device with one line holds that line's fields itself. Both have cti_restricted. */
	if (!strcmp(f->table, a->table) ||
	    (!strcmp(f->table, "line") && !strcmp(a->table, "device") &&
	     strcmp(f->name, "cti_restricted") != 0))
		a->names[a->n++] = f->name;
}

void topology_only(struct loader *l, const char *what, const char *table, int positions)
{
	struct allowed *a = l->allowed;

	while (a && strcmp(a->table, table) != 0)
		a = a->next;
	if (!a) {
		a = sim_topology_alloc(l->t, sizeof(*a));
		*a = (struct allowed){ .next = l->allowed, .table = table };
		l->allowed = a;
		for (const struct topology_field *f = topology_fields; f->name; f++)
			allow(a, f);
		topology_each_record_field(allow, a);
	}
	l->checking_fields = true;
	data_only(&l->d, what, a->names, positions);
	l->checking_fields = false;
}

int topology_number(struct loader *l, const char *what, const char *table, const char *name)
{
	const struct topology_field *f = topology_field(table, name);

	return topology_integer(l, what, name, f->default_value, f->min, f->max);
}

int topology_integer(struct loader *l, const char *what, const char *name, int none, int min,
		     int max)
{
	int type = lua_getfield(l->d.L, -1, name), whole;
	lua_Integer n = lua_tointegerx(l->d.L, -1, &whole);

	lua_pop(l->d.L, 1);
	data_check_number(&l->d, name);
	if (type == LUA_TNIL)
		return none;
	if (type != LUA_TNUMBER)
		data_mistake(&l->d, name, "%s: %s must be an integer, not a %s", what, name,
			     lua_typename(l->d.L, type));
	else if (!whole || n < min || n > max)
		data_mistake(&l->d, name, "%s: %s must be an integer from %d to %d", what, name,
			     min, max);
	else
		return (int)n;
	return none;
}

static bool has_default(const char *name)
{
	for (const struct topology_field *f = topology_fields; f->name; f++)
		if (!strcmp(f->name, name) && strcmp(f->default_text, "none") != 0 &&
		    strcmp(f->default_text, "required") != 0)
			return true;
	return false;
}

const char *topology_string(struct loader *l, const char *what, const char *name)
{
	const int type = lua_getfield(l->d.L, -1, name);
	const bool text = type == LUA_TSTRING || lua_isinteger(l->d.L, -1);

	lua_pop(l->d.L, 1);
	if (text) {
		const char *value = data_text(&l->d, what, name);

		sim_secret_add_field(name, value);
		return value;
	}
	if (type != LUA_TNIL) {
		data_check_text(&l->d, name);
		data_mistake(&l->d, name, "%s: %s must be a string, not a %s", what, name,
			     lua_typename(l->d.L, type));
	} else if (data_is_unquoted(&l->d, name) && has_default(name)) {
		data_check_default(&l->d, name);
	}
	return NULL;
}

bool topology_flag(struct loader *l, const char *what, const char *table, const char *name)
{
	return data_flag(&l->d, what, name, topology_field(table, name)->default_value);
}

bool topology_is_false(struct loader *l, const char *name)
{
	const bool is =
		lua_getfield(l->d.L, -1, name) == LUA_TBOOLEAN && !lua_toboolean(l->d.L, -1);

	lua_pop(l->d.L, 1);
	return is;
}

void topology_read_members(struct loader *l, const char *what, const char *table, void *entry)
{
	const struct topology_field *first = topology_fields;

	/* The fields of a table are neighbors. */
	while (*first->table != *table || strcmp(first->table, table) != 0)
		first++;
	for (const struct topology_field *f = first;
	     f->name && (f->table == first->table || !strcmp(f->table, table)); f++) {
		if (!f->holds)
			continue;
		if (f->holds == TOPOLOGY_STRING)
			*DB_SET(const char *, entry, f) = topology_string(l, what, f->name);
		else if (f->holds == TOPOLOGY_INTEGER)
			*DB_SET(int, entry, f) = topology_integer(l, what, f->name,
								  f->default_value, f->min, f->max);
		else if (f->holds == TOPOLOGY_FLAG)
			*DB_SET(bool, entry, f) = data_flag(&l->d, what, f->name, f->default_value);
		else
			DB_SET(struct db_names, entry, f)->names = data_texts(
				&l->d, what, f->name, &DB_SET(struct db_names, entry, f)->n);
	}
}
