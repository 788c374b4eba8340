/* No error of a scenario's code is dropped, wherever that code runs. */
#include <stdio.h>

#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

/* Line 1. */
#define START                                                                                      \
	"strict() local c = cluster 'three-nodes' "                                                \
	"local function closing(f) return setmetatable({}, { __close = f }) end "
#define END "\nc:phone('1001'):wait_for_node 'ccm1'"

/* Between the two parts, line 2 has first a failed check and then a mistake. */
static void fails_in(const char *before, const char *after)
{
	char text[1000];

	snprintf(text, sizeof(text),
		 START "%s\nassert(c:node '1001' == 'ccm3', 'not there')\n%s" END, before, after);
	scenario_ends(text, SIM_FAILED, 2, "not there");
	snprintf(text, sizeof(text), START "%s\nsay(c:node('1001').x.y)\n%s" END, before, after);
	scenario_ends(text, SIM_USAGE, 2, "attempt to index");
}

#define HANDLER	    "every('1s', function() local x <close> = closing(function()"
#define HANDLER_END "end) advance '10s' end) "

START_TEST(an_error_in_a_close_variable_fails_the_run_however_its_handler_ends)
{
	fails_in("local h = " HANDLER, HANDLER_END "advance '2s' h:stop()");
	fails_in("local h = " HANDLER,
		 HANDLER_END "advance '2s' local ok = pcall(h.stop, h) say(tostring(ok))");
	fails_in("do local h <close> = " HANDLER, HANDLER_END "advance '2s' end");
	fails_in(HANDLER, HANDLER_END "advance '2s'");
	fails_in("parallel { function() " HANDLER, HANDLER_END "advance '2s' end }");
	fails_in("local h h = " HANDLER, "end) h:stop() advance '10s' end) advance '2s'");
	fails_in("local h = every('1s', function() " HANDLER,
		 HANDLER_END "advance '10s' end) advance '3s' h:stop()");
}
END_TEST

START_TEST(an_error_in_a_condition_a_metamethod_or_a_late_handler_fails_the_run)
{
	fails_in("eventually(function()", "end, within '1s')");
	fails_in("every('1s', function() always(function()", "end, within '1s') end) advance '1s'");
	fails_in("tostring(setmetatable({}, { __tostring = function()", "end }))");
	fails_in("every('1s', function() never(c, 'ServiceFailed', within '5s')",
		 "end) advance '2s'");
}
END_TEST

/* The first handler runs first, and stops the second when that has just seen its failure. */
#define STOPPED_ON_FAILURE                                                                         \
	START "local h on(c, 'ServiceFailed', function() h:stop() end) h = every('1s', "           \
	      "function()\n"
#define FAILURE "\nend) advance '2s' c:kill 'ccm3:callmanager' advance '1s'" END

START_TEST(stopping_a_handler_does_not_hide_a_failure_that_it_has_seen)
{
	scenario_ends(STOPPED_ON_FAILURE "never(c, 'ServiceFailed', within '5s')" FAILURE,
		      SIM_FAILED, 2, "violated");
	scenario_ends(STOPPED_ON_FAILURE
		      "eventually(function() assert(seen(c, 'ServiceFailed') == 0, 'died') end, "
		      "within '5s')" FAILURE,
		      SIM_FAILED, 2, "died");
}
END_TEST

#define FAILING START "local function f() error 'oops' end local co = coroutine.create(f)\n"

START_TEST(a_caught_error_that_nothing_looks_at_fails_the_run)
{
	static const char *const uses[] = {
		"coroutine.resume(co)",
		"local ok = coroutine.resume(co)",
		"local _, value = coroutine.resume(co) say(value)",
		"while coroutine.resume(co) do end",
		"local resume = coroutine.resume resume(co)",
		"pcall(f)",
		"local ok, why = pcall(f)",
		"parallel { function() pcall(function() advance '1s' f() end) end }",
	};
	char text[600];

	for (size_t i = 0; i < sizeof(uses) / sizeof(uses[0]); i++) {
		snprintf(text, sizeof(text), FAILING "%s" END, uses[i]);
		scenario_ends(text, SIM_FAILED, 2, "its result is not checked: scenario:1: oops");
	}
	scenario_ends("strict() -- no cluster\npcall(assert, false)", SIM_FAILED, 2, "not checked");
}
END_TEST

START_TEST(a_scenario_can_handle_an_error)
{
	static const char *const uses[] = {
		"assert(not coroutine.resume(co)) coroutine.status(co)\ncoroutine.resume(co)",
		"local ok, why = coroutine.resume(co) assert(not ok and why:find 'oops')",
		"local _, why = pcall(f) assert(why:find 'oops')",
		"if pcall(f) then say 'no' end",
		"pcall(f) -- nowarn",
		"local g = coroutine.create(coroutine.yield) while coroutine.resume(g) do end",
	};
	char text[600];

	for (size_t i = 0; i < sizeof(uses) / sizeof(uses[0]); i++) {
		snprintf(text, sizeof(text), FAILING "%s" END, uses[i]);
		scenario_passes(text);
	}
}
END_TEST

START_TEST(a_handler_cannot_be_resumed_past_its_check)
{
	scenario_ends(START "local co every('1s', function() co = coroutine.running() "
			    "never(c, 'ServiceFailed', within '5s') end) advance '2s'\n"
			    "coroutine.resume(co)",
		      SIM_USAGE, 2, "only a coroutine from coroutine.create");
}
END_TEST

START_TEST(with_down_refuses_an_option_that_it_would_ignore)
{
	scenario_refused(CLUSTER "with_down('ccm1', { bye = 'term' }, function() end)", 2,
			 "no option 'bye'");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(an_error_in_a_close_variable_fails_the_run_however_its_handler_ends),
		CASE(an_error_in_a_condition_a_metamethod_or_a_late_handler_fails_the_run),
		CASE(stopping_a_handler_does_not_hide_a_failure_that_it_has_seen),
		CASE(a_caught_error_that_nothing_looks_at_fails_the_run),
		CASE(a_scenario_can_handle_an_error),
		CASE(a_handler_cannot_be_resumed_past_its_check),
		CASE(with_down_refuses_an_option_that_it_would_ignore),
	};

	return suite_main(argc, argv, "cluster/test_script_errors", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
