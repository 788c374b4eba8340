/* Data files that Lua accepts, but would read differently than they were meant. */
#include "sim/base/data_check.h"
#include "tests/lib/suite.h"

#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/prng.h"
#include "sim/topology/topology.h"

/* The argument is on line 3. */
#define TOP(fields)                                                                                \
	"return { nodes = { 'a', 'b' }, groups = { g = { 'a' } },\n pools = { p = 'g' },\n" fields \
	"\n}"
#define PHONE(fields) TOP("phones = { { 'SEP1', " fields " } }")
#define APP(config)                                                                                \
	TOP("ports = { { 'P1', dn = '1' } }, route_points = { { 'R', dn = '2' } }, users = { v = " \
	    "{ "                                                                                   \
	    "password = 'x' } }, apps = { v = { kind = 'ivr', ctimanagers = { 'a' }, config = "    \
	    "{ "                                                                                   \
	    "route_point = 'R', ports = { 'P1' }, " config " } } }")

enum outcome { QUIET, WARNED, REFUSED };

static const struct {
	enum outcome outcome;
	const char *text, *says;
} files[] = {
	{ WARNED, TOP("pools = { q = 'g' }"), ":3: 'pools' is given twice" },
	{ WARNED, TOP("['pools'] = {}"), "(the first is on line 2)" },
	{ WARNED, TOP("users = { u = { password = 'x' }, [\"\\117\"] = { password = 'y' } }"),
	  ":3: 'u' is given twice" },
	{ WARNED, PHONE("dn = '1', ['d' .. 'n'] = '2'"), ":3: 'dn' is given twice" },
	{ WARNED, PHONE("dn = '1', [1] = 'SEP2'"), ":3: '1' is given twice" },
	{ REFUSED, PHONE("dn = '1', name = 'SEP2'"), ":3: SEP1 has a second name" },
	{ REFUSED, TOP("parameters = { ['Cluster ID'] = 'x', ['cluster id'] = 'y' }"),
	  ":3: parameter 'cluster id' is given twice" },
	{ WARNED, PHONE("dn = 1001, dn = '1001'"), ":3: 'dn' is given twice; remove one" },
	{ WARNED,
	  TOP("users = { u = { password = 'x', display = 'U' }, u = { display = 'U', password = "
	      "'x' } }"),
	  ":3: 'u' is given twice" },

	{ REFUSED, "return {\nnodes = { a, 'b' } }",
	  ":2: a is not defined, so it is ignored; put a name in quotes: \"a\"" },
	{ REFUSED, TOP("users = { u = { password = 'x', devices = { SEP1 } } }"),
	  ":3: SEP1 is not" },
	{ REFUSED, TOP("users = { [u] = { password = 'x' } }"), ":3: the key in brackets" },
	{ REFUSED, PHONE("dn = '1', partition = inside"), ":3: inside is not defined" },
	{ REFUSED, PHONE("dn = '1', sip = True"),
	  ":3: True is not defined, so the field is ignored; write true" },
	{ REFUSED, "return { nodes = { 'a', { 'b', callmanager = no } } }", "write false" },
	{ REFUSED,
	  "return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g', q = 'g' "
	  "},\nphones = { { 'SEP1', dn = '1', pool = q } } }",
	  ":2: q is not defined" },
	{ REFUSED, PHONE("dn = '1', pool = main-office"), "in quotes" },
	{ WARNED, PHONE("dn = '1', pool = p"), ":3: p is not defined" },
	{ WARNED, PHONE("dn = '1', sip = False"), ":3: False is not defined" },
	{ WARNED, PHONE("dn = '1', cfa = None"), ":3: None is not defined" },
	{ WARNED, "local function f(c) return c end " PHONE("dn = '1', css = f(all)"),
	  ":3: all is not" },
	{ QUIET,
	  "local css = css or nil; n = '1'; local cfb " PHONE(
		  "dn = n, css = css, cfb = cfb, cfa = to or '2'"),
	  "" },

	{ REFUSED, PHONE("dn = 0123"),
	  ":3: dn = 0123 is read as the number 123; put it in quotes: dn = \"0123\"" },
	{ REFUSED, PHONE("dn = 5551-234"), ":3: dn = 5551-234 is read as the number 5317" },
	{ REFUSED, PHONE("dn = 9.1"), "dn = \"9.1\"" },
	{ REFUSED, PHONE("dn = 99999999999999999999"), "dn = \"99999999999999999999\"" },
	{ REFUSED, PHONE("dn = '9' .. 0123"), ":3: 0123 loses its leading zeros" },
	{ REFUSED, PHONE("dn = +1408"),
	  ":3: unexpected symbol near '+'; put names and phone numbers in quotes" },
	{ REFUSED, TOP("translations = { { '1', prefix = 00 } }"), ":3: prefix = 00 is read as" },
	{ REFUSED, TOP("parameters = { ['Cluster ID'] = 007 }"),
	  ":3: Cluster ID = 007 is read as" },
	{ REFUSED, APP("operator = 0100"), "config:1: operator = 0100 is read as" },
	{ WARNED, PHONE("dn = 0x10"), ":3: dn = 0x10 is read as the number 16" },
	{ WARNED, "local n = 0123 " PHONE("dn = n"), ":1: 0123 loses its leading zeros" },
	{ QUIET, PHONE("dn = 1000 + 1, cfa = 0, ring = 010, count = 08, max_calls = 2*2"), "" },

	{ REFUSED, PHONE("dn = “1”"),
	  ":3: a curly quote “ cannot start or end a string; replace it" },
	{ REFUSED, PHONE("dn = \"1”, pool = \"p\""), ":3: a curly quote ”" },
	{ REFUSED,
	  PHONE("dn = \x93"
		"1\x94"),
	  ":3: a curly quote cannot" },
	{ REFUSED, PHONE("dn = '1', display = \"A”, cfa = “2\""),
	  ":3: \"A”, cfa = “2\" is one string" },
	{ REFUSED, TOP("– the phones"), ":3: a typographic dash –" },
	{ WARNED, PHONE("dn = '1', display = '“A”'"), ":3: the curly quotes in" },
	{ QUIET, PHONE("dn = '1', display = 'O’Neil, “Al”' --[[ “x” = 01, ]]"), "" },

	{ REFUSED, TOP("phones = { SEP1 = { dn = '1' } }"),
	  ":3: phones is a list, so 'SEP1 = ...'" },
	{ REFUSED, TOP("phones = { { 'SEP1', dn = '1' } } },\n{ 'SEP2', dn = '2'"),
	  ":3: the table ends here" },
	{ REFUSED, PHONE("'1001'"), ":3: phones: '1001' has no field name" },
	{ REFUSED, TOP("# comment"), "start a comment with two hyphens" },
	{ REFUSED, PHONE("dn = '\\+1408'"), "double a backslash" },
	{ REFUSED, TOP("sites = { new-york = {} }"), "as [\"new-york\"] =" },
	{ REFUSED, TOP("partitions = { 'A', [3] = 'C' }"), ":3: topology: partitions: entry 3" },
	{ REFUSED, PHONE("lines = { { dn = '1' }, [3] = { dn = '3' } }"), ":3: lines: entry 3" },
	{ WARNED, TOP("phones = { { 'SEP1', dn = '1' }, n = 1 }"), ":3: phones is a list" },
};

START_TEST(a_doubtful_topology_gets_a_message_with_the_line_and_the_fix)
{
	FILE *log = tmpfile();
	const int saved = dup(STDERR_FILENO);
	char warnings[2000] = "";
	struct sim_topology *t;
	struct sim_error err = { 0 };
	int result;

	dup2(fileno(log), STDERR_FILENO);
	result = sim_topology_parse(&t, "t.lua", files[_i].text, &err);
	dup2(saved, STDERR_FILENO);
	ck_assert_int_ge(pread(fileno(log), warnings, sizeof(warnings) - 1, 0), 0);
	ck_assert_msg((result	   ? REFUSED
		       : *warnings ? WARNED
				   : QUIET) == files[_i].outcome &&
			      strstr(result ? err.text : warnings, files[_i].says),
		      "%s\n%s%s", files[_i].text, warnings, err.text);
	sim_topology_destroy(&t);
	fclose(log);
	close(saved);
}
END_TEST

#define PICK(prng, list) (list)[prng_below(prng, sizeof(list) / sizeof((list)[0]))]

/* Gives each key once, or repeats one with a different value if *repeat is set, and clears it. */
static void print_random_table(FILE *out, struct prng *prng, int depth, bool *repeat)
{
	static const char *const keys[] = { "k%c", "['k%c']", "[ [[k%c]] ]", "[id 'k' .. \"%c\"]" };
	static const char *const values[] = {
		"v",
		"2*3",
		"0x1p-1",
		"'}, ka = \\''",
		"[=[]], {]=]",
		"\"a\\z\n b\"",
		"id{ 1, v }",
		"#{ v, v }",
		"v == 7",
		"(function(a, b) if a then repeat b = 1, 2 until b end return b end)(v)"
	};
	static const char *const gaps[] = { ",", ";", " , -- ka = {\r", ", --[[ ka = 1, } ]]",
					    ",\n" };
	const int n = (int)prng_below(prng, 6);

	fputc('{', out);
	for (int i = 0; i < n; i++) {
		const char *key = PICK(prng, keys), *hole = strchr(key, '%');
		const bool keyed = prng_chance(prng, 2, 3);

		if (keyed)
			fprintf(out, "%.*s%c%s=", (int)(hole - key), key, 'a' + i, hole + 2);
		if (depth && prng_chance(prng, 1, 3))
			print_random_table(out, prng, depth - 1, repeat);
		else
			fputs(PICK(prng, values), out);
		fputs(PICK(prng, gaps), out);
		if (keyed && *repeat && prng_chance(prng, 1, 4)) {
			fprintf(out, "k%c = 'other',", 'a' + i);
			*repeat = false;
		}
	}
	fputs(prng_chance(prng, 1, 4) ? "id(1, 2)}" : "}", out);
}

static void print_data(struct sim_data *d, void *arg)
{
	*(char **)arg = sim_data_print(d->L, -1);
}

START_TEST(a_random_table_is_read_as_lua_reads_it_with_a_warning_for_a_repeated_key)
{
	lua_State *L = luaL_newstate();
	FILE *log = tmpfile();
	struct prng prng;

	dup2(fileno(log), STDERR_FILENO);
	for (uint64_t seed = 1; seed <= 1000; seed++) {
		char *text, *read = NULL, *expected;
		size_t size;
		FILE *out = checked_memstream(&text, &size);
		struct sim_error err = { 0 };
		bool repeat = seed % 2;
		char warning[200] = "", name[30];
		off_t logged;

		prng_key(&prng, seed, "", "table");
		fputs("local v = 7 local function id(...) return ... end return ", out);
		print_random_table(out, &prng, 3, &repeat);
		fclose(out);
		ck_assert_msg(luaL_dostring(L, text) == LUA_OK, "%s", text);
		expected = sim_data_print(L, -1);
		lua_settop(L, 0);
		logged = lseek(fileno(log), 0, SEEK_END);
		snprintf(name, sizeof(name), "t%d", (int)seed); /* a repeated warning is omitted */
		sim_data_read(&(struct sim_data){ .err = &err, .name = name, .text = text },
			      print_data, &read);
		ck_assert_int_ge(pread(fileno(log), warning, sizeof(warning) - 1, logged), 0);
		ck_assert_msg(!*err.text && !strcmp(read, expected), "%s\n%s", text, err.text);
		ck_assert_msg(seed % 2 && !repeat ? strstr(warning, "is given twice") != NULL
						  : !*warning,
			      "%s\n%s", text, warning);
		free(text);
		free(read);
		free(expected);
	}
	lua_close(L);
	fclose(log);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(a_doubtful_topology_gets_a_message_with_the_line_and_the_fix, 0,
			   sizeof(files) / sizeof(files[0])),
		SUITE_CASE(
			a_random_table_is_read_as_lua_reads_it_with_a_warning_for_a_repeated_key),
	};

	return suite_main(argc, argv, "unit/test_data_check", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
