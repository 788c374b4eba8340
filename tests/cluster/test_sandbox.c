/* What a scenario may use of Lua: the same in every run, and an end that nothing swallows. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <string.h>

START_TEST(pairs_and_next_go_by_the_order_of_keys)
{
	scenario_passes("local t = { z = 1, a = 2, [3] = 3, [1] = 4, [true] = 5, [1.5] = 6 }\n"
			"local s = \"\"\n"
			"for k in pairs(t) do s = s .. tostring(k) .. ' ' end\n"
			"assert(s == '1 1.5 3 a z true ', s)");
	scenario_passes(
		"assert(next({ b = 1, a = 2 }) == \"a\")\nassert(next({}) == nil)\n"
		"local k, v = next({ b = 1, a = 2 }, \"a\")\nassert(k == \"b\" and v == 1)");
	/* What is taken out meanwhile does not come. */
	scenario_passes("local t, n = { a = 1, b = 2, c = 3 }, 0\n"
			"for k in pairs(t) do t.b = nil; n = n + 1 end\nassert(n == 2)");
	scenario_ends("for k in pairs({ [{}] = 1 }) do end", SIM_USAGE, 1, "have no order");
}
END_TEST

START_TEST(sorting_keeps_equals_in_their_order_whatever_compares_them)
{
	scenario_passes("local t = {}\nfor i = 1, 500 do t[i] = { i % 7, i } end\n"
			"table.sort(t, function(x, y) return x[1] < y[1] end)\n"
			"for i = 2, 500 do local x, y = t[i - 1], t[i]\n"
			"assert(x[1] < y[1] or (x[1] == y[1] and x[2] < y[2])) end");
	/* A comparison that contradicts itself ends, too. */
	scenario_passes("local t = {}\nfor i = 1, 200 do t[i] = i end\n"
			"table.sort(t, function() return true end)\nassert(#t == 200)");
	scenario_passes(
		"local t = { 'b', 'a', 'c' }\ntable.sort(t)\nassert(table.concat(t) == 'abc')");
}
END_TEST

START_TEST(there_is_no_bytecode)
{
	scenario_refused("\x1bLua", 1, "attempt to load a binary chunk");
	scenario_refused("load(\"return 1\")", 1, "no 'load'");
	scenario_refused("loadfile(\"x\")", 1, "no 'loadfile'");
	scenario_refused("dofile(\"x\")", 1, "no 'dofile'");
	scenario_refused("require \"x\"", 1, "require: cannot read");
	scenario_ends("string.dump(pairs)", SIM_USAGE, 1, "field 'dump'");
}
END_TEST

START_TEST(nothing_acts_when_memory_is_collected)
{
	scenario_passes("assert(not pcall(setmetatable, {}, { __gc = function() end }))\n"
			"assert(not pcall(setmetatable, {}, { __mode = 'k' }))");
	/* Nor by a key that comes later, past the metatable's own metatable, or raw. */
	scenario_passes("local mt = {}\nsetmetatable({}, mt)\n"
			"assert(not pcall(function() mt.__mode = 'k' end))\n"
			"assert(not pcall(rawset, mt, '__mode', 'k'))\n"
			"mt.__index = { x = 1 }\n"
			"assert(setmetatable({}, mt).x == 1)\n"
			"setmetatable(mt, { __index = { y = 2 } })\n"
			"assert(mt.y == 2)\n"
			"assert(not pcall(function() mt.__mode = 'k' end))\n"
			"setmetatable(mt, nil)\n"
			"assert(not pcall(function() mt.__mode = 'k' end))");
	scenario_refused("collectgarbage()", 1, "no 'collectgarbage'");
}
END_TEST

START_TEST(classes_as_lua_has_them_work)
{
	scenario_passes(
		"local Base = {}\nBase.__index = Base\n"
		"function Base.new(x) return setmetatable({ x = x }, Base) end\n"
		"function Base:twice() return 2 * self.x end\n"
		"local Derived = setmetatable({}, { __index = Base })\nDerived.__index = Derived\n"
		"function Derived:thrice() return 3 * self.x end\n"
		"local d = setmetatable({ x = 5 }, Derived)\n"
		"assert(d:twice() == 10 and d:thrice() == 15)\n"
		"assert(Base.new(4):twice() == 8)");
}
END_TEST

START_TEST(nothing_shows_an_address)
{
	scenario_passes("assert(tostring({}) == 'table' and tostring(pairs) == 'function')\n"
			"assert(tostring(coroutine.create(function() end)) == 'thread')\n"
			"assert(string.format('%s %s', {}, say) == 'table function')\n"
			"assert(not pcall(string.format, '%p', {}))\n"
			"assert(not pcall(string.format, '%10p', {}))\n"
			"assert(string.format('%%p') == '%p')");
}
END_TEST

START_TEST(chance_is_the_scenarios_own_and_follows_from_the_seed)
{
	static const char text[] = CLUSTER "error(tostring(math.random(1000000)), 0)";
	struct sim_run *one = scenario_run(text, 5);
	struct sim_run *two = scenario_run(text, 5);
	struct sim_run *three = scenario_run(text, 6);

	ck_assert_str_eq(one->err.text, two->err.text);
	ck_assert_str_ne(one->err.text, three->err.text);
	scenario_done(one);
	scenario_done(two);
	scenario_done(three);
	scenario_ends("math.randomseed(1)", SIM_USAGE, 1, "field 'randomseed'");
}
END_TEST

START_TEST(nothing_reaches_the_machine)
{
	scenario_refused("os.exit(1)", 1, "no 'os'");
	scenario_refused("io.open(\"/etc/passwd\")", 1, "no 'io'");
	scenario_refused("debug.getinfo(1)", 1, "no 'debug'");
	scenario_refused("print 'x'", 1, "no 'print'");
	scenario_refused("getmetatable('').__index = nil", 1, "no 'getmetatable'");
}
END_TEST

START_TEST(instructions_end_and_no_pcall_swallows_it)
{
	scenario_refused("while true do end", 1, "infinite loop");
	scenario_refused("pcall(function() while true do end end)\nsay \"no\"", 1, "infinite loop");
	scenario_refused("while true do pcall(error) end", 1, "infinite loop");
	scenario_refused("local t = coroutine.create(function() while true do end end)\n"
			 "coroutine.resume(t)\nsay \"no\"",
			 1, "infinite loop");
	scenario_refused(
		"local t = setmetatable({}, { __index = function(t, k) return t[k .. 'x'] end })\n"
		"pcall(function() return t.a end)\nwhile true do end",
		3, "infinite loop");
}
END_TEST

#define NEARLY_ALL "for _ = 1, 49e6 do end "

/* Lua counts the instructions of each thread from zero. */
START_TEST(short_coroutines_count_toward_the_instructions)
{
	scenario_refused(NEARLY_ALL "local function f(n) if n > 0 then "
				    "coroutine.resume(coroutine.create(f), n - 1) "
				    "coroutine.resume(coroutine.create(f), n - 1) end end f(60)",
			 1, "instructions");
	scenario_refused(
		NEARLY_ALL
		"for _ = 1, 1000 do "
		"coroutine.resume(coroutine.create(function() for _ = 1, 9000 do end end)) end",
		1, "instructions");
	scenario_refused("coroutine.wrap(error)", 1, "field 'wrap'");
}
END_TEST

/* The check pass has no node, so only the run enters these loops. */
#define SPIN "if c:node '1001' == 'ccm1' then done = true while true do end end "

START_TEST(close_variables_of_a_handler_have_the_same_limit)
{
	scenario_ends(CLUSTER "every('1s', function() local done "
			      "local x <close> = setmetatable({}, { __close = function() " SPIN
			      "end }) "
			      "advance '5s' end) advance '2s'",
		      SIM_USAGE, 2, "instructions");
	/* Lua has switched off the hook of a thread that the hook has ended. */
	scenario_ends(CLUSTER "parallel { function() local done "
			      "local x <close> = setmetatable({}, { __close = function() while "
			      "done do end end }) " SPIN "end }",
		      SIM_USAGE, 2, "instructions");
}
END_TEST

START_TEST(patterns_are_bounded)
{
	/* One call of find could go on for a hundred years. */
	scenario_refused("local s = (\"a\"):rep(100000)\ns:find(\".-.-.-b\")", 2, "too long");
	scenario_refused("local s = (\"a\"):rep(100000)\nstring.gsub(s, \".-.-.-b\", \"\", 1)", 2,
			 "too long");
	scenario_refused("local n = 60\n(('a'):rep(n)):match(('a?'):rep(n) .. ('a'):rep(n))", 2,
			 "too long");
	scenario_refused("for _ = 1, 45e6 do end "
			 "while true do pcall(string.find, ('a'):rep(400), '.-.-b') end",
			 1, "infinite loop");
	scenario_passes(
		"local s = ('1001 called 911, and 12 heard it.\\n'):rep(3000) .. 'Call 2|17 '\n"
		"assert(s:match '(%d+|%d+)' == '2|17' and not s:find '%d+|%d+|%d+')\n"
		"assert(s:match '^%s*(.-)%s*$' == s:sub(1, -2))\n"
		"assert(s:match '(%d+) called (%d+).-Call%s+%d+|(%d+)' == '1001')\n"
		"assert(select(2, s:gsub('(%w+)%s+(%w+),', '%2 %1')) == 3000)\n"
		"local n = 0 for _ in s:gmatch '(.-)\\n' do n = n + 1 end assert(n == 3000)\n"
		"for _ = 1, 3000 do n = s:find('%s+%a+%.\\n', n - 2999) + 3000 end");
	scenario_passes("local s = (\"a-\"):rep(5000)\nassert(s:find('-a', 1, true) == 2)\n"
			"assert(('CTIRP_5000'):match('(%a+)_(%d+)') == 'CTIRP')\n"
			"assert(('a,b,c'):gsub(',', ';') == 'a;b;c')");
}
END_TEST

START_TEST(what_c_does_in_one_call_is_bounded)
{
	scenario_refused("table.move({}, 1, math.maxinteger - 1, 2)", 1, "move: more than");
	scenario_refused(
		"local t = setmetatable({}, { __len = function() return 1e15 // 1 | 0 end })\n"
		"table.insert(t, 1, 5)",
		2, "the list has more than");
	scenario_refused("local s = ('x'):rep(1 << 40)", 1, "rep: the string would exceed");
	scenario_refused("local t = {}\nfor i = 1, 900000 do t[i] = i end\n"
			 "while true do pcall(table.insert, t, 1, 0) end",
			 3, "infinite loop");
}
END_TEST

START_TEST(memory_ends_and_no_pcall_swallows_it_for_good)
{
	scenario_refused("local t = {}\nfor i = 1, 1e9 do t[i] = (\"x\"):rep(1000) .. i end", 1,
			 "not enough memory");
	scenario_refused("local t, s = {}, ('x'):rep(1000000)\n"
			 "assert(not pcall(function() for i = 1, 1e9 do t[i] = s .. i end end))",
			 2, "not enough memory");
	scenario_refused("local t, s = {}, ('x'):rep(1000000)\n"
			 "coroutine.resume(coroutine.create(function()\n"
			 "for i = 1, 1e9 do t[i] = s .. i end end))",
			 2, "not enough memory");
	/* What is given back and asked for again for ever. */
	scenario_refused("local s = ('x'):rep(1000000)\n"
			 "while true do pcall(string.rep, s, 10) end",
			 1, "not enough memory");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(pairs_and_next_go_by_the_order_of_keys),
		CASE(sorting_keeps_equals_in_their_order_whatever_compares_them),
		CASE(there_is_no_bytecode),
		CASE(nothing_acts_when_memory_is_collected),
		CASE(classes_as_lua_has_them_work),
		CASE(nothing_shows_an_address),
		CASE(chance_is_the_scenarios_own_and_follows_from_the_seed),
		CASE(nothing_reaches_the_machine),
		CASE(instructions_end_and_no_pcall_swallows_it),
		CASE(short_coroutines_count_toward_the_instructions),
		CASE(close_variables_of_a_handler_have_the_same_limit),
		CASE(patterns_are_bounded),
		CASE(what_c_does_in_one_call_is_bounded),
		SUITE_STRESS(memory_ends_and_no_pcall_swallows_it_for_good, scenario_set_up,
			     scenario_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_sandbox", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
