/* Scenarios in which several things go on: parallel, every, on, with_down; and after. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <string.h>

#define IVR                                                                                        \
	PHONES                                                                                     \
	"local ivr = c:app(\"ivr\", { ctimanagers = { \"ccm1\", \"ccm2\" } })\n"                   \
	"ivr:open \"CTIRP_5000\"\n"                                                                \
	"expect(ivr, \"DeviceInService\", { device = \"CTIRP_5000\" }, within \"2s\")\n"

START_TEST(actors_wait_beside_each_other_each_with_its_own_history)
{
	scenario_passes(PHONES
			"local order = ''\n"
			"local m = mark()\n"
			"parallel {\n"
			"  function() a:call \"1002\"\n"
			"    expect(a, \"StationCallState\", { state = \"Connected\" }, within "
			"\"20s\")\n"
			"    order = order .. 'a' end,\n"
			"  callee = function()\n"
			"    expect(b, \"StationCallState\", { state = \"RingIn\" }, within "
			"\"2s\", from(m))\n"
			"    advance \"3s\"\n"
			"    b:answer()\n"
			"    order = order .. 'b' end,\n"
			"  function() advance \"1s\"; order = order .. 'c' end,\n"
			"}\n"
			"assert(order == 'cba', order)");
}
END_TEST

START_TEST(one_actor_fails_all_stop_at_once_and_the_error_names_it)
{
	scenario_ends(PHONES "parallel {\n"
			     "caller = function() a:call \"1002\"\n"
			     "expect(a, \"StationCallState\", { state = \"Busy\" }, within \"3s\", "
			     "clause \"CAL-01\") end,\n"
			     "function() advance \"1h\"; error 'never here' end }",
		      SIM_FAILED, 5, "actor caller: CAL-01: timed out waiting for");
	scenario_ends(PHONES "parallel { function() advance \"1s\"\nlocal x = nil + 1 end }",
		      SIM_USAGE, 4, "actor 1: attempt to perform arithmetic");
	scenario_ends(PHONES "pcall(parallel, { function() advance \"1s\"\nerror 'no' end })",
		      SIM_FAILED, 4, "actor 1: no");
}
END_TEST

START_TEST(an_actor_may_begin_others_and_catch_its_own_errors)
{
	scenario_passes(PHONES
			"local n = 0\n"
			"parallel { function()\n"
			"  parallel { function() advance \"1s\"; n = n + 1 end,\n"
			"             function() advance \"2s\"; n = n + 1 end }\n"
			"  assert(n == 2)\n"
			"  local ok, why = pcall(function() advance \"1s\"; error('x', 0) end)\n"
			"  assert(not ok and why == 'x')\n"
			"  n = n + 1\n"
			"end }\n"
			"assert(n == 3)");
}
END_TEST

START_TEST(every_repeats_an_action_until_its_scope_ends)
{
	scenario_passes(PHONES
			"local n, k, j = 0, 0, 0\n"
			"do local beat <close> = every(\"1s\", function() n = n + 1 end)\n"
			"  advance \"3500ms\"\n"
			"end\n"
			"local beat = every(\"1s\", function() k = k + 1; advance \"1500ms\" end)\n"
			"parallel { function() every(\"1s\", function() j = j + 1 end)\n"
			"  advance \"2500ms\" end }\n"
			"advance \"4s\"\n"
			"beat:stop()\n"
			"advance \"4s\"\n"
			"assert(n == 3, n)\n"
			"assert(k == 3, k)\n"
			"assert(j == 2, j)");
	scenario_refused(PHONES "every(\"soon\", function() end)", 3, "every: write a time");
	scenario_refused(PHONES "every(\"1s\", function() a:call \"x\" end)", 3,
			 "not a number to dial");
}
END_TEST

START_TEST(an_action_runs_whenever_its_event_is_seen)
{
	scenario_passes(IVR
			"local seen_n = 0\n"
			"on(ivr, \"NewCall\", { device = \"CTIRP_5000\" }, function(call)\n"
			"  seen_n = seen_n + 1\n"
			"  assert(call.device == 'CTIRP_5000')\n"
			"  ivr:redirect(call.device, \"1002\")\n"
			"end)\n"
			"for i = 1, 2 do\n"
			"  local m = mark()\n"
			"  a:call \"5000\"\n"
			"  expect(b, \"StationCallState\", { state = \"RingIn\" }, within \"2s\", "
			"from(m))\n"
			"  a:hangup()\n"
			"  settle \"10s\"\n"
			"end\n"
			"assert(seen_n == 2, seen_n)");
	scenario_passes(IVR "local n = 0\n"
			    "on(ivr, \"NewCall\", times(1), function() n = n + 1 end)\n"
			    "for i = 1, 2 do a:call \"5000\"; advance \"1s\"; a:hangup(); advance "
			    "\"1s\" end\n"
			    "assert(n == 1, n)");
	scenario_ends(IVR
		      "on(ivr, \"NewCall\", function()\nivr:redirect(\"CTIRP_5000\", \"1002\")\n"
		      "expect(b, \"StationCallState\", { state = \"Busy\" }, within \"1s\")\nend)\n"
		      "a:call \"5000\"\nadvance \"5s\"",
		      SIM_FAILED, 8, "on NewCall: timed out waiting for");
	scenario_refused(IVR "on(ivr, \"NewCal\", function() end)", 6, "no event");
	scenario_refused(IVR "on(ivr, \"NewCall\", function(call) ivr:answr(call.device) end)", 6,
			 "no command 'answr'");
}
END_TEST

START_TEST(what_is_down_comes_up_again_also_after_an_error)
{
	scenario_passes(
		CLUSTER
		"local m = mark()\n"
		"with_down(\"ccm2\", function()\n"
		"  expect(c, \"SDLLinkOOS\", { NodeID = \"ccm1\" }, within \"5s\", from(m))\n"
		"end)\n"
		"expect(c, \"SDLLinkISV\", { NodeID = \"ccm1\" }, within \"5s\", from(m))\n"
		"m = mark()\n"
		"local ok, why = pcall(with_down, \"ccm2:callmanager\", { by = \"term\" },\n"
		"  function() advance \"2s\"; error('mine', 0) end)\n"
		"assert(not ok and why == 'mine')\n"
		"expect(c, \"SDLLinkISV\", { NodeID = \"ccm1\" }, from(m))\n"
		"parallel { function() with_down(\"ccm3\", { by = \"freeze\" }, function()\n"
		"  advance \"1s\" end) end }\n"
		"settle \"20s\"");
	scenario_refused(CLUSTER "with_down(\"ccm9\", function() end)", 2, "no target 'ccm9'");
	scenario_refused(CLUSTER "with_down(\"ccm1\", { by = \"magic\" }, function() end)", 2,
			 "kill, term, freeze or power_off");
}
END_TEST

START_TEST(what_was_down_may_be_up_before_its_action_has_ended)
{
	scenario_passes("local c = cluster \"auto-restart\"\n"
			"with_down(\"ccm2:callmanager\", function() advance \"2s\" end)\n");
	scenario_passes(CLUSTER "with_down(\"ccm2\", function() c:start(\"ccm2\") end)\n"
				"with_down(\"ccm2:callmanager\", { by = \"freeze\" },\n"
				"  function() c:thaw(\"ccm2:callmanager\") end)");
}
END_TEST

START_TEST(after_counts_from_an_event_that_was_seen_or_a_mark)
{
	scenario_passes(
		IVR
		"a:call \"5000\"\n"
		"local new = expect(ivr, \"NewCall\", within \"2s\")\n"
		"advance \"1s\"\n"
		"ivr:redirect(\"CTIRP_5000\", \"1002\")\n"
		"local ring = expect(b, \"StationCallState\", { state = \"RingIn\" }, after(new), "
		"within \"2s\")\n"
		"assert(ring.took >= 1000 and ring.took < 2000, ring.took)\n"
		"never(ivr, \"NewCall\", after(new), within \"1s\")\n"
		"assert(seen(ivr, \"NewCall\", after(new)) == 0)");
	scenario_ends(IVR
		      "a:call \"5000\"\nlocal new = expect(ivr, \"NewCall\", within \"2s\")\n"
		      "advance \"3s\"\nivr:redirect(\"CTIRP_5000\", \"1002\")\n"
		      "expect(b, \"StationCallState\", { state = \"RingIn\" }, after(new), within "
		      "\"2s\")",
		      SIM_FAILED, 10, "timed out waiting for");
	/* What comes later than that after the mark was not meant, however late one looks. */
	scenario_passes(IVR "local m = mark()\nadvance \"900ms\"\na:call \"5000\"\n"
			    "expect(ivr, \"NewCall\", within \"2s\")\n"
			    "never(ivr, \"NewCall\", after(m), within \"500ms\")");
	scenario_refused(IVR "after(1)", 6, "expected an event");
}
END_TEST

START_TEST(what_goes_on_beside_others_cannot_wait_where_lua_cannot_be_left)
{
	scenario_ends(PHONES
		      "parallel { function()\ntable.sort({ 1, 2 }, function() advance \"1s\" "
		      "end) end }",
		      SIM_USAGE, 4, "actor 1: a concurrent actor or handler cannot wait");
	scenario_ends(PHONES "eventually(function() advance \"1s\" end, within \"2s\")", SIM_USAGE,
		      3, "eventually or always cannot wait");
	scenario_ends(PHONES "parallel { function() coroutine.yield() end }", SIM_USAGE, 1,
		      "cannot yield");
}
END_TEST

START_TEST(a_run_with_actors_depends_on_the_seed_alone)
{
	static const char text[] = PHONES
		"strict(false) local m = mark()\n"
		"every(\"700ms\", function() b:call \"1003\"; advance \"200ms\"; b:hangup() end)\n"
		"parallel { function() for i = 1, 3 do a:call \"1004\"; advance \"900ms\"; "
		"a:hangup() end end,\n"
		"function() advance(math.random(500) .. \"ms\"); c:kill(\"ccm1\", "
		"\"callmanager\") "
		"end }\nadvance \"3s\"\nassert(seen(c, \"SDLLinkOOS\", m) > 0)";
	struct sim_run *one = scenario_run(text, 3);
	struct sim_run *two = scenario_run(text, 3);

	ck_assert_msg(one->verdict == SIM_PASSED, "%s", one->err.text);
	ck_assert_uint_eq(one->trace_hash, two->trace_hash);
	scenario_done(one);
	scenario_done(two);
}
END_TEST

START_TEST(what_a_scenario_asserts_itself_is_a_verdict)
{
	scenario_ends(CLUSTER "advance \"1s\"\nassert(1 == 2, 'one is not two')", SIM_FAILED, 3,
		      "one is not two");
	scenario_ends(CLUSTER "advance \"1s\"\nerror 'wrong'", SIM_FAILED, 3, "wrong");
	scenario_ends(CLUSTER "advance \"1s\"\nerror()", SIM_FAILED, 3, "without a message");
	scenario_ends(CLUSTER "advance \"1s\"\nerror { 7 }", SIM_FAILED, 3, "without a message");
	scenario_ends(CLUSTER "advance \"1s\"\nassert(false, {})", SIM_FAILED, 3,
		      "without a message");
	scenario_ends(CLUSTER "parallel {\nfunction() error {} end }", SIM_FAILED, 3,
		      "without a message");
	scenario_passes(CLUSTER "local ok, e = pcall(error, { 7 })\nassert(e[1] == 7)");
	scenario_ends(PHONES "a:call \"1002\"\n"
			     "local e = expect(b, \"StationCallState\", within \"2s\")\n"
			     "assert(e.state == \"Busy\", e.state)",
		      SIM_FAILED, 5, "RingIn");
	scenario_ends(PHONES "a:call \"1002\"\n"
			     "local e = expect(b, \"StationCallState\", within \"2s\")\n"
			     "local x = e.state + 1",
		      SIM_USAGE, 5, "attempt to add");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(actors_wait_beside_each_other_each_with_its_own_history),
		CASE(one_actor_fails_all_stop_at_once_and_the_error_names_it),
		CASE(an_actor_may_begin_others_and_catch_its_own_errors),
		CASE(every_repeats_an_action_until_its_scope_ends),
		CASE(an_action_runs_whenever_its_event_is_seen),
		CASE(what_is_down_comes_up_again_also_after_an_error),
		CASE(what_was_down_may_be_up_before_its_action_has_ended),
		CASE(after_counts_from_an_event_that_was_seen_or_a_mark),
		CASE(what_goes_on_beside_others_cannot_wait_where_lua_cannot_be_left),
		CASE(a_run_with_actors_depends_on_the_seed_alone),
		CASE(what_a_scenario_asserts_itself_is_a_verdict),
	};

	return suite_main(argc, argv, "cluster/test_actors", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
