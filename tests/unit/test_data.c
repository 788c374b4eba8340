/* Files that are data: fields, errors with their lines, and tables written down again. */
#include "sim/base/data.h"
#include "tests/lib/suite.h"

#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>

struct thing {
	const char *name;
	int size;
	bool large;
	const char **parts;
	size_t parts_n;
};

static void read_thing(struct sim_data *d, void *arg)
{
	static const char *const keys[] = { "name", "size", "large", "parts", NULL };
	struct thing *t = arg;

	data_only(d, "a thing", keys, 0);
	t->name = data_text(d, "a thing", "name");
	t->size = data_number(d, "a thing", "size", 7, 1, 10);
	t->large = data_flag(d, "a thing", "large", false);
	t->parts = data_texts(d, "a thing", "parts", &t->parts_n);
}

/* Lua's own errors have no room for it. */
#define NAME "in/a/place/with/a/path/as/long/as/those/of/pipelines/usually/are/t.lua"

static struct sim_error err;

static int parse(struct sim_memory *memory, const char *text, struct thing *t)
{
	struct sim_data d = { .memory = memory, .err = &err, .name = NAME, .text = text };

	return sim_data_read(&d, read_thing, t);
}

static void says(const char *text, const char *what)
{
	struct sim_memory *memory = sim_memory_new();
	struct thing t;

	ck_assert_int_eq(parse(memory, text, &t), -1);
	ck_assert_int_eq(err.status, SIM_USAGE);
	ck_assert_msg(!strncmp(err.text, NAME ":", strlen(NAME ":")), "%s", err.text);
	ck_assert_msg(strstr(err.text, what) != NULL, "'%s' does not say '%s'", err.text, what);
	sim_memory_free(&memory);
}

START_TEST(fields_are_read_and_have_values_where_they_are_absent)
{
	struct sim_memory *memory = sim_memory_new();
	struct thing t;

	ck_assert_int_eq(parse(memory, "return { name = 'a' .. 1, parts = { 'x', 'y' } }", &t), 0);
	ck_assert_str_eq(t.name, "a1");
	ck_assert_int_eq(t.size, 7);
	ck_assert(!t.large);
	ck_assert_uint_eq(t.parts_n, 2);
	ck_assert_str_eq(t.parts[1], "y");
	sim_memory_free(&memory);
}
END_TEST

START_TEST(an_error_names_the_line_and_what_is_wrong)
{
	says("return {\n\tname = 'a',\n\tsise = 3,\n}", "t.lua:3: a thing has no field 'sise'");
	says("return {\n\tsize = 11 }", "t.lua:2: a thing: size = 11: allowed is 1 to 10");
	says("return {\n\tname = {} }", "name has to be a text");
	says("return 5", "has to return a table");
	says("return { name = }", "t.lua:1:");
	says("while true do end", "runs for too long");
	says("return { name = os.time() }", "t.lua:1:");
}
END_TEST

START_TEST(a_table_that_is_written_down_reads_the_same)
{
	struct sim_memory *memory = sim_memory_new();
	lua_State *L = luaL_newstate();
	struct thing t;
	char *text;

	ck_assert_int_eq(luaL_dostring(L, "return { parts = { 'a\\\"\\\\\\n', 'b' }, name = 'x', "
					  "large = true, size = 3 }"),
			 0);
	text = sim_data_print(L, lua_gettop(L));
	ck_assert_ptr_nonnull(text);
	ck_assert_msg(parse(memory, text, &t) == 0, "%s: %s", text, err.text);
	ck_assert_str_eq(t.parts[0], "a\"\\\n");
	ck_assert_int_eq(t.size, 3);
	ck_assert(t.large);
	free(text);
	ck_assert_int_eq(luaL_dostring(L, "return { f = function() end }"), 0);
	ck_assert_ptr_null(sim_data_print(L, lua_gettop(L)));
	ck_assert_int_eq(luaL_dostring(L, "local t = {} t.t = t return t"), 0);
	ck_assert_ptr_null(sim_data_print(L, lua_gettop(L)));
	lua_close(L);
	sim_memory_free(&memory);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(fields_are_read_and_have_values_where_they_are_absent),
		SUITE_CASE(an_error_names_the_line_and_what_is_wrong),
		SUITE_CASE(a_table_that_is_written_down_reads_the_same),
	};

	return suite_main(argc, argv, "unit/test_data", cases, sizeof(cases) / sizeof(cases[0]));
}
