#include "sim/topology/topology.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

#include "common/db/db.h"

static const char *const rest = ", groups = { g = { \"a\" } }, pools = { p = \"g\" } ";

/* Parses a topology that is wrong and gives what was said about it. */
static const char *complaint(const char *text)
{
	static struct sim_error err;
	struct sim_topology *t;

	ck_assert_int_eq(sim_topology_parse(&t, "t.lua", text, &err), -1);
	ck_assert_ptr_null(t);
	ck_assert_int_eq(err.status, SIM_USAGE);
	return err.text;
}

static void says(const char *text, const char *what)
{
	const char *said = complaint(text);

	ck_assert_msg(strstr(said, what) != NULL, "'%s' does not say '%s'", said, what);
}

START_TEST(the_topology_of_the_story_is_loaded_and_fills_a_database)
{
	struct sim_error err;
	struct sim_topology *t;
	struct db_error e;
	struct db_device d;
	struct db *db;

	ck_assert_msg(sim_topology_load(&t, "three-nodes", &err) == 0, "%s", err.text);
	ck_assert_uint_eq(t->nodes_n, 3);
	ck_assert_int_eq(sim_topology_node(t, "ccm3"), 3);
	ck_assert_uint_eq(t->devices_n, 8 + 1 + 4);
	ck_assert_str_eq(sim_topology_device(t, "SEP000000000008")->lines[0].dn, "1008");
	ck_assert_int_eq(db_memory(&db, &e), 0);
	ck_assert_msg(sim_topology_fill(t, db, &err) == 0, "%s", err.text);
	ck_assert_int_eq(db_device_by_name(db, "CTIRP_5000", &d, &e), 0);
	ck_assert_int_eq(d.group.members[0], 1);
	ck_assert_int_eq(d.group.members[1], 2);
	ck_assert_str_eq(d.lines[0].forwards.cfna, "1007");
	ck_assert_str_eq(d.lines[0].forwards.cfof, "1008");
	db_device_free(&d);
	ck_assert_int_eq(db_controls(db, "ivr", "SEP000000000001", &e), 1);
	ck_assert_int_eq(db_controls(db, "ivr", "SEP000000000002", &e), 0);
	db_close(&db);
	sim_topology_destroy(&t);
}
END_TEST

START_TEST(a_generated_topology_has_as_many_nodes_as_told)
{
	struct sim_error err;
	struct sim_topology *t;

	for (int n = 1; n <= SIM_TOPOLOGY_NODES; n++) {
		ck_assert_msg(sim_topology_generate(&t, n, &err) == 0, "%s", err.text);
		ck_assert_uint_eq(t->nodes_n, (size_t)n);
		sim_topology_destroy(&t);
	}
	ck_assert_int_eq(sim_topology_generate(&t, 0, &err), -1);
	ck_assert_int_eq(sim_topology_generate(&t, 21, &err), -1);
}
END_TEST

START_TEST(an_error_names_file_and_line)
{
	says("return {\n nodes = { \"a\" },\n groups = { g = { \"b\" } },\n}", "t.lua:3: group g");
	says("return {\n", "t.lua:2:");
	says("-- nodes: a and b\nreturn {\n nodes = { \"a\", \"a\" } }", "t.lua:3: node a");
	says("return { nodes = { \"a\" }, groups = { g = { \"a\" } }, pools = { p = \"g\" },\n"
	     "phones = {\n{ \"SEP1\", dn = \"1\", pool = \"x\" } } }",
	     "t.lua:3: SEP1: there is no pool x");
}
END_TEST

START_TEST(what_is_no_topology_is_refused)
{
	char text[400];

	says("return 3", "has to return a table");
	says("return {}", "needs nodes");
	says("return { nodes = { 'a' }, phones = { { 'S1', dn = 1, pool = {} } } }",
	     "S1: pool must be a string, not a table");
	says("return { nodes = { 'a' }, phones = { { 'S1', dn = 1, model = 'x' } } }",
	     "S1: there is no phone of model x");
	says("return { nodes = { 'a' }, phones = { { 'S1', dn = 1, model = 1.5 } } }",
	     "there is no phone of model 1.5");
	says("return { nodes = { 'a' },\nusers = { crm = { password = 'x' } },\napps = { crm = 1 } "
	     "}",
	     "t.lua:3: application crm");
	says("return { nodes = { 'west1' },\ngroups = { west = {} } }", "t.lua:2: group west");
	says("return { nodes = { \"a\", \"a\" } }", "twice");
	says("return { nodes = { \"a\" }, colour = 3 }", "no field 'colour'");
	says("return { nodes = { \"a:b\" } }", "cannot be the name");
	says("return { nodes = { \"a\" }, groups = { g = { \"a\", \"a\" } } }", "twice");
	says("return { nodes = { \"a\" }, parameters = { [\"No Such\"] = 1 } }", "no parameter");
	snprintf(text, sizeof(text), "return { nodes = { \"a\" }%s, phones = { { \"S1\" } } }",
		 rest);
	says(text, "needs a number");
	snprintf(text, sizeof(text),
		 "return { nodes = { \"a\" }%s, users = { u = { password = \"x\", devices = { "
		 "\"Z\" } } } }",
		 rest);
	says(text, "no device Z");
	snprintf(text, sizeof(text),
		 "return { nodes = { \"a\" }%s, users = { u = { password = \"x\", groups = { \"Z\" "
		 "} "
		 "} } }",
		 rest);
	says(text, "no user group 'Z'");
}
END_TEST

/* One phone, with these fields beside its number, unless they have lines, and these fields of the topology. */
static void phone_says(const char *fields, const char *more, const char *what)
{
	char text[400];

	snprintf(text, sizeof(text),
		 "return { nodes = { \"a\" }%s, %s phones = { { \"SEP1\", %s %s } } }", rest, more,
		 strstr(fields, "lines") ? "" : "dn = \"1\",", fields);
	says(text, what);
}

START_TEST(dev_02_a_phone_is_of_a_model_that_speaks_so_and_has_room)
{
	phone_says("model = 1234", "", "no phone of model 1234");
	phone_says("model = 'Cisco 8846'", "", "did you mean 'Cisco 8841'?");
	phone_says("model = true", "", "must be a number or a name");
	phone_says("model = 8845, sip = false", "", "a Cisco 8845 does not support SCCP");
	phone_says("model = 7920, sip = true", "", "a Cisco 7920 does not support SIP");
	phone_says("model = 7911, lines = { { dn = \"1\" }, { dn = \"2\" } }", "",
		   "room for 1 line");
	phone_says("cfna = \"1\", lines = { { dn = \"1\" }, { dn = \"2\" } }", "",
		   "cfna is a line field; move it into an entry of lines");
	phone_says("transport = \"udp\"", "", "for SIP phones");
	phone_says("sip = true, transport = \"tls\"", "", "\"tcp\" or \"udp\"");
}
END_TEST

START_TEST(dev_07_dial_rules_are_patterns_with_a_time)
{
	phone_says("sip = true, dial_rules = \"x\"", "", "no set of dial rules x");
	phone_says("dial_rules = \"x\"", "dial_rules = { x = { \"1\" } },", "for SIP phones");
	phone_says("sip = true", "dial_rules = { x = { \"1a\" } },", "a pattern can contain only");
	phone_says("sip = true", "dial_rules = { x = { \"1. soon\" } },", "a timeout of 0 to");
	phone_says("sip = true", "dial_rules = { x = { \"1. 121\" } },", "a timeout of 0 to");
	phone_says("sip = true", "dial_rules = { x = {} },", "1 to 64 patterns");
}
END_TEST

START_TEST(dev_07_a_sip_phone_gets_its_dial_rules_from_the_database)
{
	struct sim_error err;
	struct sim_topology *t;
	struct db_error e;
	struct db_device d;
	struct db *db;

	ck_assert_msg(sim_topology_load(&t, "sip-phones", &err) == 0, "%s", err.text);
	ck_assert_int_eq(db_memory(&db, &e), 0);
	ck_assert_msg(sim_topology_fill(t, db, &err) == 0, "%s", err.text);
	ck_assert_int_eq(db_device_by_name(db, "SEP000000000003", &d, &e), 0);
	ck_assert_int_eq(d.transport, DB_TRANSPORT_UDP);
	ck_assert_uint_eq(d.n_dial_rules, 4);
	ck_assert_str_eq(d.dial_rules[2].pattern, "8,.....");
	ck_assert_int_eq(d.dial_rules[2].timeout_s, 0);
	ck_assert_int_eq(d.dial_rules[3].timeout_s, 2);
	db_device_free(&d);
	ck_assert_int_eq(db_device_by_name(db, "SEP000000000004", &d, &e), 0);
	ck_assert_uint_eq(d.n_dial_rules, 0);
	db_device_free(&d);
	db_close(&db);
	sim_topology_destroy(&t);
}
END_TEST

START_TEST(usr_03_a_device_without_a_pool_is_refused)
{
	says("return { nodes = { \"a\" }, ports = { { \"P1\", dn = \"1\" } } }", "needs a pool");
}
END_TEST

START_TEST(a_group_of_four_is_refused)
{
	says("return { nodes = {\"a\",\"b\",\"c\",\"d\"}, groups = { g = {\"a\",\"b\",\"c\",\"d\"} "
	     "} }",
	     "it must have 1 to 3");
}
END_TEST

START_TEST(a_topology_is_data_and_runs_nothing)
{
	says("while true do end", "runs for too long");
	says("return { nodes = { os.getenv(\"HOME\") } }", "t.lua:1:");
	says("\x1bLua", "t.lua");
}
END_TEST

#define CLUSTER "nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' }, "

/* The code sets the variable s. */
static void computes(const char *code, const char *expected)
{
	struct sim_error err;
	struct sim_topology *t;
	char text[1000];

	snprintf(text, sizeof(text),
		 "local s = '' %s return { nodes = { { 'a', description = s } } }", code);
	ck_assert_msg(sim_topology_parse(&t, "t.lua", text, &err) == 0, "%s", err.text);
	ck_assert_str_eq(t->nodes[0].description, expected);
	sim_topology_destroy(&t);
}

START_TEST(a_topology_can_use_the_pure_functions_of_lua)
{
	computes("for i, v in ipairs { 'x', 'y' } do s = s .. ('%02d'):format(i) .. v:upper() end",
		 "01X02Y");
	computes("for k in pairs { z = 1, b = 1, [2] = 1, a = 1, [1] = 1 } do s = s .. k end",
		 "12abz");
	computes("s = table.concat({ math.floor(2.5), tonumber '7', type(1), (select(2, 1, 2)) }, "
		 "' ')",
		 "2 7 number 2");
	computes("s = tostring({}) .. string.format(' %s', pairs)", "table function");
	computes("for a, b, c, d in ('reno,1001,Alice Smith,second floor'):gmatch "
		 "'(%a+),(%d+),(.-),(.+)' do s = d .. b end",
		 "second floor1001");
	computes(
		"local t = ('reno, 1001, Alice Smith\\n'):rep(5000) local n = 0 "
		"for _ in t:gmatch '(%a+),%s*(%d+),%s*(.-)\\n' do n = n + 1 end "
		"s = n .. ' ' .. select(2, t:gsub('%s+%d+,%s+', '')) .. tostring(t:find '%d+|%d+')",
		"5000 5000nil");
	computes("local t = {} for i = 1, 40000 do table.insert(t, { i % 2, i }) end "
		 "table.sort(t, function(a, b) return a[1] < b[1] end) s = t[1][2] .. ' ' .. "
		 "t[40000][2]",
		 "2 39999");
	says("\nlocal s = ('%d'):format('x')", "t.lua:2: bad argument #1 to 'format'");
	says("local s = ('%p'):format({})", "addresses");
}
END_TEST

START_TEST(the_library_is_always_defined_and_a_topology_can_reuse_its_names)
{
	computes("s = type and 'defined' or 'undefined'", "defined");
	computes("pairs = {} pairs[1] = 'own' s = pairs[1]", "own");
	computes("function type() return 'own' end s = type():upper()", "OWN");
	computes("local string = tostring(1) s = ({ x = string }).x", "1");
	says("return { " CLUSTER "phones = { { 'A', dn = '1', partition = table } } }",
	     "put a name in quotes: \"table\"");
	says("return { " CLUSTER "phones = { { 'A', dn = tostring(1), partition = table } } }",
	     "put a name in quotes: \"table\"");
	says("return { nodes = { tostring(1), string } }", "put a name in quotes: \"string\"");
}
END_TEST

START_TEST(an_unavailable_function_gets_the_available_ones)
{
	static const char *const calls[] = {
		"os.time()",	     "require 'x'",	     "print(1)", "math.random()",
		"string.dump(type)", "(''):pack()",	     "load ''",	 "next {}",
		"pcall(type)",	     "setmetatable({}, {})", "_G.x()"
	};

	for (size_t i = 0; i < sizeof(calls) / sizeof(calls[0]); i++)
		says(calls[i], "a topology can use ipairs, pairs");
}
END_TEST

START_TEST(the_library_cannot_exceed_the_limits)
{
	says("(''):rep(1e15)", "runs for too long");
	says("('a'):rep(1e9)", "would exceed");
	says("('a'):rep(1e5):find '.-.-.-b'", "may take too long");
	says("('a'):rep(1e5):gsub('', ('%0'):rep(1e6))", "may take too long");
	says("('a'):rep(4e6):find(('a'):rep(2e6) .. 'b', 1, true)", "runs for too long");
	says("table.move({}, 1, 1e12, 2)", "more than");
	says("table.concat({}, '', 1, 1e15)", "runs for too long");
	says("while true do table.unpack({}, 1, 900000) end", "runs for too long");
	says("local s = ('a'):rep(1e6) while true do tonumber(s) end", "runs for too long");
	says("local s = ('a'):rep(1e6) while true do table.sort { s, s } end", "runs for too long");
	says("local f = ('a'):rep(3000):gmatch '.-b' while true do f() end", "runs for too long");
}
END_TEST

START_TEST(an_unknown_field_gets_the_nearest_name)
{
	ck_assert_str_eq(complaint("return { " CLUSTER "phone = {} }"),
			 "t.lua:1: a topology has no field 'phone'; did you mean 'phones'? (see "
			 "'rehome reference topologies')");
	ck_assert_str_eq(
		complaint("return { " CLUSTER "zzz = 1 }"),
		"t.lua:1: a topology has no field 'zzz' (see 'rehome reference topologies')");
	says("return { nodes = { { 'a', zzz = 1 } } }", "valid fields are: callmanager, ");
}
END_TEST

START_TEST(a_missing_return_is_named)
{
	says("-- a lab\n{ " CLUSTER "}", "t.lua:2: 'return' is missing");
	says("local t = { " CLUSTER "}", "'return' is missing");
	says("local n = 'a' local t = { nodes = { n } }", "'return' is missing");
}
END_TEST

START_TEST(a_shared_line_is_merged_before_its_defaults)
{
#define OWN   "cfb = '2', cfb_int = '3', cfb_css = 'S', cfb_int_css = 'T', ring = 9, css = 'S'"
#define OTHER "cfb = '2', cfb_css = 'S', css = ''"
	static const char *const forms[] = {
		"{ 'A', dn = '1', label = 'x', " OWN " }, { 'B', dn = '1', " OTHER " } }",
		"{ 'A', dn = '1', label = 'x', " OTHER " }, { 'B', dn = '1', " OWN " } }",
		"{ 'A', dn = '1', label = 'x', " OWN
		" }, { 'B', dn = '1' } }, numbers = { { '1', " OTHER " } }",
	};
	struct sim_error err;
	struct sim_topology *t;
	struct db_device d;
	struct db *db;
	char text[600];

	for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
		snprintf(text, sizeof(text),
			 "return { " CLUSTER "search_spaces = { S = {}, T = {} }, phones = { %s }",
			 forms[i]);
		ck_assert_msg(sim_topology_parse(&t, "t.lua", text, &err) == 0, "%s", err.text);
		for (size_t k = 0; k < 2; k++) {
			ck_assert_pstr_eq(t->devices[k].lines[0].cfb_int, "3");
			ck_assert_pstr_eq(t->devices[k].lines[0].css, "S");
			ck_assert_int_eq(t->devices[k].lines[0].ring_s, 9);
		}
		ck_assert_ptr_null(t->devices[1].lines[0].label);
		ck_assert_int_eq(db_memory(&db, NULL), 0);
		ck_assert_msg(sim_topology_fill(t, db, &err) == 0, "%s", err.text);
		ck_assert_int_eq(db_device_by_name(db, "B", &d, NULL), 0);
		ck_assert_str_eq(d.lines[0].forwards.cfb_int, "3");
		ck_assert_str_eq(d.lines[0].forwards.cfb_int_css, "T");
		db_device_free(&d);
		db_close(&db);
		sim_topology_destroy(&t);
	}
}
END_TEST

START_TEST(count_makes_devices_whose_names_and_numbers_are_counted_up)
{
	struct sim_error err;
	struct sim_topology *t;
	char text[300];

	snprintf(text, sizeof(text),
		 "return { nodes = { \"a\" }%s, ports = { { \"P0998\", count = 3, dn = \"70099\" } "
		 "} }",
		 rest);
	ck_assert_msg(sim_topology_parse(&t, "t.lua", text, &err) == 0, "%s", err.text);
	ck_assert_uint_eq(t->devices_n, 3);
	ck_assert_str_eq(t->devices[2].name, "P1000");
	ck_assert_str_eq(t->devices[2].lines[0].dn, "70101");
	sim_topology_destroy(&t);
}
END_TEST

static void says_of(const char *key, const char *what)
{
	char text[400];

	snprintf(text, sizeof(text), "return { nodes = { \"a\" }%s, %s }", rest, key);
	says(text, what);
}

START_TEST(park_numbers_belong_to_nodes_and_pickup_groups_have_numbers)
{
	says_of("park_numbers = 7", "park_numbers must be a list");
	says_of("park_numbers = { \"77XX\" }", "each entry must be a table");
	says_of("park_numbers = { { node = \"a\" } }",
		"each entry must be a table that starts with a name or number");
	says_of("park_numbers = { { \"77XX\" } }", "needs a node");
	says_of("park_numbers = { { \"77XX\", node = \"b\" } }", "there is no node b");
	says_of("park_numbers = { { \"77XX\", nodes = \"a\" } }", "nodes");
	says_of("pickup_groups = { \"sales\" }", "each entry must be a table");
	says_of("pickup_groups = { { number = \"8900\" } }",
		"each entry must be a table that starts with a name");
	says_of("pickup_groups = { { \"sales\" } }", "needs a number");
}
END_TEST

START_TEST(a_missing_topology_is_told_by_its_name)
{
	struct sim_error err;
	struct sim_topology *t;

	ck_assert_int_eq(sim_topology_load(&t, "no-such", &err), -1);
	ck_assert_ptr_nonnull(strstr(err.text, "no-such"));
	ck_assert_int_eq(sim_topology_load(&t, "/no/such.lua", &err), -1);
	ck_assert_ptr_nonnull(strstr(err.text, "No such file"));
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_topology_of_the_story_is_loaded_and_fills_a_database),
		SUITE_CASE(a_generated_topology_has_as_many_nodes_as_told),
		SUITE_CASE(an_error_names_file_and_line),
		SUITE_CASE(what_is_no_topology_is_refused),
		SUITE_CASE(dev_02_a_phone_is_of_a_model_that_speaks_so_and_has_room),
		SUITE_CASE(dev_07_dial_rules_are_patterns_with_a_time),
		SUITE_CASE(dev_07_a_sip_phone_gets_its_dial_rules_from_the_database),
		SUITE_CASE(usr_03_a_device_without_a_pool_is_refused),
		SUITE_CASE(a_group_of_four_is_refused),
		SUITE_CASE(a_topology_is_data_and_runs_nothing),
		SUITE_CASE(a_topology_can_use_the_pure_functions_of_lua),
		SUITE_CASE(the_library_is_always_defined_and_a_topology_can_reuse_its_names),
		SUITE_CASE(an_unavailable_function_gets_the_available_ones),
		SUITE_CASE(the_library_cannot_exceed_the_limits),
		SUITE_CASE(an_unknown_field_gets_the_nearest_name),
		SUITE_CASE(a_missing_return_is_named),
		SUITE_CASE(a_shared_line_is_merged_before_its_defaults),
		SUITE_CASE(count_makes_devices_whose_names_and_numbers_are_counted_up),
		SUITE_CASE(park_numbers_belong_to_nodes_and_pickup_groups_have_numbers),
		SUITE_CASE(a_missing_topology_is_told_by_its_name),
	};

	return suite_main(argc, argv, "unit/test_topology", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
