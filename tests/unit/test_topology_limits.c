/* A small file that describes too much is refused before its memory is allocated. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/topology/topology.h"
#include "tests/lib/suite.h"

static struct sim_error err;

/* The statements are line 2, and change the topology t. */
static int parse(const char *statements)
{
	struct sim_topology *t;
	char *text;
	int result;

	ck_assert(asprintf(&text,
			   "local t = { nodes = { 'a' }, groups = { g = { 'a' } }, "
			   "pools = { p = 'g' }, users = { u = { password = 'x' } } } "
			   "local function list(n, v) local l = {} "
			   "for i = 1, n do l[i] = v or 'n' .. i end return l end "
			   "local function map(n, v) local m = {} "
			   "for i = 1, n do m['n' .. i] = v end return m end\n%s\nreturn t",
			   statements) > 0);
	result = sim_topology_parse(&t, "t.lua", text, &err);
	sim_topology_destroy(&t);
	free(text);
	return result;
}

static const struct {
	const char *statements, *error;
} too_large[] = {
	{ "t.partitions = list(200001, 'p')", "200000 entries in one table; make partitions" },
	{ "t.phones = {} for i = 40, 0, -1 do t.phones[1 << i] = {} end",
	  "200000 entries in one table; make phones" },
	{ "t.search_spaces = map(2000, list(900))", "1000000 names in lists" },
	{ "t.users = map(5000, { password = 'x', devices = list(5000) })", "make users smaller" },
	{ "t.line_groups = list(20000, { 'g', members = list(100) })", "make line_groups smaller" },
	{ "t.partitions = list(1000, ('x'):rep(100000))", "33554432 bytes in strings" },
	{ "local c = {} for _ = 1, 15 do c = { c, c, c, c } end t.apps = { u = { config = c } }",
	  "4000000 values, counting each use of a table; make apps" },
	{ "t.ports = { t, t, t }", "4000000 values" },
	{ "t.phones = { { 'P1', model = 9871, count = 200000, lines = list(128, { dn = '1' }) } }",
	  "more than 500000 lines" },
	{ "t.ports = { { 'P1', dn = '1', count = 200000 }, { 'Q', dn = '1' } }",
	  "more than 200000 devices" },
	{ "t.partitions = list(1001) t.search_spaces = { s = t.partitions }",
	  "search space s has 1001 partitions; the limit is 1000" },
	{ "t.apps = map(1001, { user = 'u', ctimanagers = { 'a' } })",
	  "more than 1000 applications" },
	{ "t.apps = { u = { ctimanagers = { 'a' }, config = list(17, ('x'):rep(1 << 20)) } }",
	  "up to 16 MiB in all" },
	{ "t.apps = map(3, { user = 'u', kind = 'ivr', ctimanagers = { 'a' }, "
	  "config = { ('x'):rep(6 << 20) } })",
	  "bytes in the configurations of all applications" },
};

START_TEST(what_a_topology_can_multiply_has_a_limit)
{
	ck_assert_int_eq(parse(too_large[_i].statements), -1);
	ck_assert_int_eq(err.status, SIM_USAGE);
	ck_assert_msg(strstr(err.text, too_large[_i].error), "%.500s", err.text);
}
END_TEST

START_TEST(copying_long_strings_has_a_limit)
{
	ck_assert_int_eq(parse("local s = ('x'):rep(1e6) for i = 1, 1e7 do local _ = s .. i end"),
			 -1);
	ck_assert_msg(strstr(err.text, "2 GiB in total"), "%.500s", err.text);
}
END_TEST

START_TEST(the_fields_that_a_file_spells_out_have_a_limit)
{
	char *text;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	fputs("t.phones = {", out);
	for (int i = 0; i < 2000001; i++)
		fputs("t,", out);
	fputs("}", out);
	fclose(out);
	ck_assert_int_eq(parse(text), -1);
	ck_assert_msg(strstr(err.text, "2000000 written fields"), "%.500s", err.text);
	free(text);
}
END_TEST

START_TEST(a_cluster_of_160000_phones_and_users_fits)
{
	const int result = parse(
		"t.partitions, t.search_spaces, t.phones = { 'in' }, { all = { 'in' } }, {}\n"
		"for i = 1, 160000 do\n"
		"  t.phones[i] = { 'P' .. i, model = 8845, description = 'Desk ' .. i, lines = {\n"
		"    { dn = '1' .. i, partition = 'in', css = 'all' }, { dn = '2' .. i } } }\n"
		"  t.users['u' .. i] = { password = 'x', devices = { 'P' .. i },\n"
		"    groups = { 'Standard CTI Enabled' } }\n"
		"end");

	ck_assert_msg(result == 0, "%.500s", err.text);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(what_a_topology_can_multiply_has_a_limit, 0,
			   sizeof(too_large) / sizeof(too_large[0])),
		SUITE_STRESS(copying_long_strings_has_a_limit, NULL, NULL),
		SUITE_STRESS(the_fields_that_a_file_spells_out_have_a_limit, NULL, NULL),
		SUITE_STRESS(a_cluster_of_160000_phones_and_users_fits, NULL, NULL),
	};

	return suite_main(argc, argv, "unit/test_topology_limits", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
