/* No C pointer outlives its Lua value. Each script runs twice and must give the same results: normally,
 * and with a full garbage collection before every new object, and freed memory overwritten. */
#include <dlfcn.h>
#include <glob.h>
#include <lua.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/hash.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

/* ---- the collector; these two functions replace those of the Lua library ---- */

static bool collecting;
static unsigned long collections;

static struct allocator {
	struct allocator *next;
	lua_Alloc allocate;
	void *arg;
	bool started, refused;
} * allocators;

/* When it is refused memory for an object, Lua collects all garbage and asks again. */
static void *allocate(void *arg, void *block, size_t old, size_t size)
{
	struct allocator *a = arg;

	if (collecting && a->started && !block && old >= LUA_TSTRING) {
		a->refused = !a->refused;
		collections += a->refused;
		if (a->refused)
			return NULL;
	}
	if (collecting && block && !size)
		memset(block, '?', old);
	return a->allocate(a->arg, block, old, size);
}

lua_State *lua_newstate(lua_Alloc f, void *arg)
{
	typeof(lua_newstate) *original = dlsym(RTLD_NEXT, "lua_newstate");
	struct allocator *a = malloc(sizeof(*a));
	lua_State *L;

	*a = (struct allocator){ .next = allocators, .allocate = f, .arg = arg };
	allocators = a;
	L = original(allocate, a);
	a->started = true;
	return L;
}

lua_Alloc lua_getallocf(lua_State *L, void **arg)
{
	typeof(lua_getallocf) *original = dlsym(RTLD_NEXT, "lua_getallocf");
	struct allocator *a;

	original(L, (void **)&a);
	*arg = a->arg;
	return a->allocate;
}

/* ---- results ---- */

static void add(void *sum, const char *text)
{
	*(uint64_t *)sum = hash64_text(*(uint64_t *)sum, text ? text : "");
}

static void on_begin(void *sum, const struct sim_lesson *lesson, bool)
{
	add(sum, lesson->title);
	add(sum, lesson->text);
	add(sum, lesson->clause);
	add(sum, lesson->chapter);
	add(sum, lesson->recap);
}

static size_t on_ask(void *sum, const struct sim_question *question, size_t *)
{
	add(sum, question->text);
	add(sum, question->hint);
	for (size_t i = 0; i < question->choices_n; i++)
		add(sum, question->choices[i]);
	return 0;
}

static void on_reveal(void *sum, size_t, const char *const *answer, size_t n, const char *why)
{
	add(sum, why);
	for (size_t i = 0; i < n; i++)
		add(sum, answer[i]);
}

/* Runs the file, which must pass, and returns a hash of its events and texts. */
static uint64_t results_of(const char *path)
{
	static struct sim_run run;
	uint64_t sum = 0;
	const struct sim_lesson_taker taker = { .begin = on_begin,
						.ask = on_ask,
						.reveal = on_reveal,
						.arg = &sum,
						.plays_scenarios = true };
	const struct sim_run_options options = {
		.lesson = &taker, .seed = 1, .speed = 1, .quiet = true
	};

	sim_scenario_run(&run, path, &options);
	ck_assert_msg(run.verdict == SIM_PASSED, "%.900s", run.err.text);
	sum ^= run.trace_hash;
	for (size_t i = 0; i < run.judged_n; i++) {
		add(&sum, run.judged[i].text);
		add(&sum, run.judged[i].seen);
	}
	for (size_t i = 0; i < run.said_n; i++)
		add(&sum, run.said[i].text);
	for (size_t i = 0; i < run.steps_n; i++)
		add(&sum, run.steps[i].text);
	sim_run_free(&run);
	return sum;
}

static void compare(const char *path)
{
	const uint64_t normal = results_of(path);

	collecting = true;
	collections = 0;
	ck_assert_msg(results_of(path) == normal, "%s has other results", path);
	ck_assert_uint_gt(collections, 100);
	collecting = false;
}

/* Every share-th file. */
static void compare_files(const char *pattern, int share)
{
	glob_t files;

	ck_assert_int_eq(glob(pattern, 0, NULL, &files), 0);
	for (size_t i = (size_t)suite_offset(share); i < files.gl_pathc; i += (size_t)share)
		compare(files.gl_pathv[i]);
	globfree(&files);
}

/* fresh(t) computes each field of t as a string that nothing else refers to. */
static void compare_text(const char *text)
{
	FILE *file = fopen(scenario_path, "w");

	fprintf(file,
		"local function fresh(t)\n"
		"  return setmetatable({}, { __len = function() return #t end,\n"
		"    __index = function(_, key)\n"
		"      local v = t[key]\n"
		"      return type(v) == 'function' and v() or v and v:lower()\n"
		"    end })\n"
		"end\n" CLUSTER "%s",
		text);
	fclose(file);
	compare(scenario_path);
}

START_TEST(the_shipped_lessons)
{
	compare_files("sim/lessons/*.lua", suite_share("REHOME_TEST_REPEAT_SHARE"));
}
END_TEST

START_TEST(a_sample_of_the_shipped_scenarios)
{
	compare_files("sim/scenarios/*/*.lua", 20 * suite_share("REHOME_TEST_REPEAT_SHARE"));
}
END_TEST

START_TEST(choices_that_are_numbers_computed_or_changed_later)
{
	compare_text("lesson { title = 1, text = 2.5 }\n"
		     "local numbers = ask(7, { 0, 17, 23 })\n"
		     "local computed = ask_order('Which?', fresh { 'FIRST', 'SECOND' })\n"
		     "local list = { ('a'):rep(50), ('b'):rep(50) }\n"
		     "local changed = ask('Which?', list, 'an extra argument')\n"
		     "list[1], list[2] = nil\n"
		     "assert(choose('How many?', { 1, 2 }, 2) == '2')\n"
		     "reveal(numbers, 17, 'Because.')\n"
		     "reveal(computed, fresh { 'SECOND', 'FIRST' }, 'Because.')\n"
		     "reveal(changed, ('b'):rep(50), 'Because.')\n"
		     "goal('Win.', true, 'Because.', fresh { hint = 'A HINT', on = 'CCM1',\n"
		     "  shows = 'UP' })");
}
END_TEST

START_TEST(options_that_are_computed)
{
	compare_text(
		"local app = c:app('x', fresh { user = 'IVR', password = 'IVR', instance = 'I1',\n"
		"  ctimanagers = function() return { ('CCM2'):lower() } end })\n"
		"expect(app, 'ProviderInService', { node = 2 }, within '1s')\n"
		"with_down('ccm1', fresh { by = 'FREEZE' }, function()\n"
		"  c:phones(setmetatable({ pool = 'devices' }, {})):wait_for_node 'ccm2'\n"
		"end)\n"
		"c:phone('1001'):wait_for_node 'ccm1'");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(the_shipped_lessons),
		CASE(a_sample_of_the_shipped_scenarios),
		CASE(choices_that_are_numbers_computed_or_changed_later),
		CASE(options_that_are_computed),
	};

	return suite_main(argc, argv, "cluster/test_lua_lifetime", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
