/* One run reports all independent mistakes of a topology, and nothing that follows from them. */
#include "sim/topology/topology.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/prng.h"
#include "common/db/db.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Each line of a correct file, then its faulty versions. A version that only the database refuses
 * must not refer to an entry that can be faulty, or it cannot be tried. */
static const char *const file[][6] = {
	{ "return {" },
	{ "realistic = false,", "realistic = 'no',", "realstic = false," },
	{ "nodes = { 'a', 'b'," },
	{ "{ 'c' },", "{ 'c', ctimanger = false },", "{ 'c', webdialer = 1 }," },
	{ "'d',", "'a',", "'d:e'," },
	{ "}, groups = { g = { 'a', 'b' }," },
	{ "h = { 'c' },", "h = { 'x' },", "h = {},", "h = 'c',", "h = { 'c', 'c' }," },
	{ "}, pools = { o = 'g', p = 'g'," },
	{ "q = 'h',", "q = 'nowhere',", "q = {},", "q = h," },
	{ "}, partitions = { 'in'," },
	{ "'out',", "'in',", "out," },
	{ "}, search_spaces = {" },
	{ "all = { 'in' },", "all = { 'ni' },", "all = 'in'," },
	{ "}, gateways = {" },
	{ "{ 'gw', protocol = 'MGCP', pool = 'q' },", "{ 'gw', protocol = 'SIP', pool = 'p' },",
	  "{ 'gw', protocol = 'MGCP', pol = 'q' },", "'gw',",
	  "{ 'gw', protocol = 'MGCP', pool = 'p', prefix = 'x y' }," },
	{ "}, route_groups = {" },
	{ "{ 'rg', trunks = { 'gw' } },", "{ 'rg', trunks = { 'gw' }, algorithm = 1 },",
	  "{ 'rg', trunks = { gw } }," },
	{ "}, route_lists = {" },
	{ "{ 'rl', route_groups = { 'rg' }, group = 'h' },", "{ 'rl', route_groups = { 'rg' } }," },
	{ "}, route_patterns = { { '911', route_list = 'rl', partition = 'in' }," },
	{ "{ '9.!', gateway = 'gw' },", "{ '9.!', gateway = 'gw', partition = 'none' }," },
	{ "{ '8XX' },", "{ '8[' },", "{ '8XX', discard = 'Dot' }," },
	{ "}, phones = {" },
	{ "{ 'SEP01', count = 3, dn = '101', pool = 'q', device_css = 'all' },",
	  "{ 'SEP01', cuont = 3, dn = '101', pool = 'q' },", "{ 'SEP01', count = 3, dn = '101' },",
	  "{ 'SEP01', count = 3, dn = '101', pool = 'r' },",
	  "{ 'SEP01', count = 3, dn = '101', pool = 'q', model = 1 }," },
	{ "{ 'SEP11', count = 3, dn = '201', partition = 'in', pool = 'p' },",
	  "{ 'SEP11', count = 3, dn = '201', partition = 'ni', pool = 'p' },",
	  "{ 'SEP11', count = 3, dn = '201', partition = 'in', pool = 'p', cfa = 'x y' },",
	  "{ 'SEP11', count = 3, nd = '201', partition = 'in', pool = 'p' }," },
	{ "{ 'SEP21', count = 2, dn = '301', pool = 'p' }," },
	{ "{ 'SEP31', count = 2, dn = '401', pool = 'p' },",
	  "{ 'SEP21', count = 2, dn = '401', pool = 'p' },",
	  "{ 'SEP31', count = 2, dn = 0401, pool = 'p' },",
	  "{ 'SEP3X', count = 2, dn = '401', pool = 'p' },",
	  "{ 'SEP31', count = 2, dn = '4 1', pool = 'p' }," },
	{ "}, line_groups = {" },
	{ "{ 'lg', members = { '103', '202/in' } },", "{ 'lg', members = { '103', '109' } }," },
	{ "}, hunt_lists = {" },
	{ "{ 'hl', line_groups = { 'lg' }, group = 'g' },", "{ 'hl', line_groups = { 'lg' } }," },
	{ "}, hunt_pilots = { { '700', hunt_list = 'hl' }," },
	{ "}, users = {" },
	{ "u = { password = 'x', devices = { 'SEP03', 'SEP12' } },", "u = { pasword = 'x' },",
	  "u = { password = 'x', devices = { 'SEP09' } },",
	  "u = { password = 'x', groups = { 'x' } },", "u = 1," },
	{ "}, apps = {" },
	{ "u = { ctimanagers = { 'c' } },", "u = { ctimanagers = { 'x' } },", "u = {}," },
	{ "}, sites = {" },
	{ "q = { nodes = { 'c' }, pools = { 'q' } },", "q = { pools = { 'r' } },",
	  "q = { pool = 'q' }," },
	{ "}, parameters = {" },
	{ "['T302 Timer'] = 5000,", "['T302 Timer'] = 1,", "T302 = 5000,", "['T302 Timer'] = {}," },
	{ "} }" },
};

/* What a command reports for the file, or "". */
static const char *report(const char *text)
{
	static struct sim_error err;
	struct sim_topology *t;
	struct db *db = NULL;
	int result = sim_topology_parse(&t, "t.lua", text, &err);

	if (result == 0) {
		ck_assert_int_eq(db_memory(&db, NULL), 0);
		result = sim_topology_fill(t, db, &err);
	}
	db_close(&db);
	sim_topology_destroy(&t);
	ck_assert(result == 0 || err.status == SIM_USAGE);
	return result ? err.text : "";
}

static void has_lines(const char *text, const char *expected)
{
	const char *said = report(text);
	char lines[200] = "";

	for (const char *at = said; (at = strstr(at, "t.lua:")); at++)
		sprintf(lines + strlen(lines), "%ld ", strtol(at + strlen("t.lua:"), NULL, 10));
	ck_assert_msg(!strcmp(lines, expected), "expected lines %s:\n%s\n%.2000s", expected, said,
		      text);
}

static void plant(const size_t version[COUNT(file)])
{
	char *text, expected[200] = "";
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	for (size_t i = 0; i < COUNT(file); i++) {
		fprintf(out, "%s\n", file[i][version[i]]);
		if (version[i])
			sprintf(expected + strlen(expected), "%zu ", i + 1);
	}
	fclose(out);
	has_lines(text, expected);
	free(text);
}

START_TEST(one_mistake_is_one_message)
{
	size_t version[COUNT(file)] = { 0 };

	plant(version);
	for (size_t i = 0; i < COUNT(file); version[i++] = 0)
		while (file[i][++version[i]])
			plant(version);
}
END_TEST

START_TEST(planted_mistakes_are_reported_on_exactly_their_lines)
{
	for (uint64_t seed = 1; seed <= 30; seed++) {
		size_t version[COUNT(file)] = { 0 };
		struct prng prng;

		prng_key(&prng, seed, "", "mistakes");
		for (int k = 0; k < 12; k++) {
			const size_t i = prng_below(&prng, COUNT(file));
			size_t n = 1;

			while (file[i][n])
				n++;
			version[i] = n > 1 ? 1 + prng_below(&prng, n - 1) : 0;
		}
		plant(version);
	}
}
END_TEST

#define HEAD "return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },\n"

START_TEST(an_entry_can_have_several_mistakes)
{
	has_lines(HEAD "phones = { { 'SEP1', dn = '1',\nmodle = 1,\nrnig = 1,\nring = 0,\npool = "
		       "'x' } } }",
		  "3 4 5 6 ");
}
END_TEST

START_TEST(a_faulty_section_hides_the_references_to_it)
{
	has_lines("return { nodes = { 'a' }, groups = { g = { 'a' } },\npols = { p = 'g' },\n"
		  "phones = { { 'SEP1', dn = '1' }, { 'SEP2', dn = '2', pool = 'p' },\n"
		  "{ 'SEP3', dn = '3', pool = 'p', ring = 0 } } }",
		  "2 4 ");
	has_lines(HEAD "phones = { SEP1 = { dn = '1' } },\n"
		       "users = { u = { password = 'x', devices = { 'SEP1' } },\nv = {} } }",
		  "2 4 ");
	has_lines("return { nodes = { 'a' },\ngroups = 1,\npools = { p = 'g' } }", "2 ");
	has_lines(HEAD
		  "phones = { {} },\nusers = { u = { password = 'x', devices = { 'SEP1' } } } }",
		  "2 ");
	has_lines(HEAD "route_groups = { 1 },\nroute_lists = { { 'l', route_groups = { 'r' } } } }",
		  "2 ");
	has_lines("return {\nnode = { 'a' },\ngroups = { g = { 'a' } } }", "2 ");
}
END_TEST

START_TEST(a_mistake_in_a_loop_is_one_message)
{
	has_lines("local phones = {}\nfor i = 1, 50 do\n"
		  "phones[i] = { 'SEP' .. i, dn = i, pool = 'nowhere' } end\n" HEAD
		  "phones = phones, users = {\nu = {} } }",
		  "3 6 ");
}
END_TEST

START_TEST(a_long_list_ends_with_the_number_of_the_rest)
{
	static const struct {
		int mistakes;
		const char *end;
	} cases[] = { { 21, ":22: SEP20: a line needs a number (dn)\nand 1 more mistake" },
		      { 5000, "(dn)\nand at least 180 more mistakes" } };

	for (size_t c = 0; c < COUNT(cases); c++) {
		char *text;
		size_t size;
		FILE *out = checked_memstream(&text, &size);
		const char *said;

		fputs(HEAD "phones = {\n", out);
		for (int i = 1; i <= cases[c].mistakes; i++)
			fprintf(out, "{ 'SEP%d' },\n", i);
		fputs("} }", out);
		fclose(out);
		said = report(text);
		ck_assert_str_eq(said + strlen(said) - strlen(cases[c].end), cases[c].end);
		free(text);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(one_mistake_is_one_message),
		SUITE_CASE(planted_mistakes_are_reported_on_exactly_their_lines),
		SUITE_CASE(an_entry_can_have_several_mistakes),
		SUITE_CASE(a_faulty_section_hides_the_references_to_it),
		SUITE_CASE(a_mistake_in_a_loop_is_one_message),
		SUITE_CASE(a_long_list_ends_with_the_number_of_the_rest),
	};

	return suite_main(argc, argv, "unit/test_topology_mistake", cases, COUNT(cases));
}
