/* All scenarios on both hosts. On the real one most of their time is waiting, so several run beside
 * each other, each with a cluster of its own. */
#include "tests/lib/suite.h"

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/rehome.h"
#include "tests/lib/sweep.h"

/* On the real host at a time. Their programs do little; with sanitizers it is three times as much. */
#if defined(REHOME_SANITIZED)
#define AT_A_TIME "4"
#else
#define AT_A_TIME "8"
#endif
#define TOLD_MAX 4000 /* Check cuts longer messages */

/* What did not pass in the end: a line each for the test's message. */
static char told[TOLD_MAX];
static size_t told_n;

static const char *text(const json_t *o, const char *key)
{
	const char *value = json_string_value(json_object_get(o, key));

	return value ? value : "";
}

/* The reason begins with the file and line of the expectation, if it was one. */
static void tell(const json_t *run)
{
	const char *why = text(run, "why");
	const char *path = text(run, "scenario");
	bool has_path = strncmp(why, path, strlen(path)) == 0;

	told_n += (size_t)snprintf(told + told_n, TOLD_MAX - told_n, "\n\t%s (%s): %s%s%.*s",
				   text(run, "verdict"), text(run, "class"), has_path ? "" : path,
				   has_path ? "" : ": ", (int)strcspn(why, "\n"), why);
	if (told_n > TOLD_MAX - 1)
		told_n = TOLD_MAX - 1;
}

/* All that is known of it goes into the log, also of a run that is repeated. */
static void show(const json_t *run)
{
	printf("%s (%s), attempt %lld, after %.1f s: %s\n%s\n%s%s\n%s\nrepeat with: %s\n\n",
	       text(run, "verdict"), text(run, "class"),
	       json_integer_value(json_object_get(run, "attempt")),
	       json_number_value(json_object_get(run, "took_s")), text(run, "scenario"),
	       text(run, "why"), text(run, "output"), text(run, "last"), text(run, "state"),
	       text(run, "repeat"));
	fflush(stdout);
}

/* Runs one in `share` of them with those options; what does not pass is shown, and told at the end. */
static void all_pass(const char *options, int share, int first)
{
	json_t *last = json_object(); /* the run of each scenario that counts */
	char command[PATH_MAX + 300], *line = NULL;
	const char *path;
	json_t *run;
	size_t size = 0;
	FILE *f;
	int status;

	snprintf(command, sizeof(command),
		 "%s run sim/scenarios sim/lessons --json --no-report --shard %d/%d %s 2>&1",
		 rehome_program, 1 + first, share, options);
	f = popen(command, "re");
	ck_assert_ptr_nonnull(f);
	while (getline(&line, &size, f) > 0) {
		run = json_loads(line, 0, NULL);
		if (!run)
			printf("%s", line);
		if (!strcmp(text(run, "event"), "result")) {
			json_object_set(last, text(run, "scenario"), run);
			if (strcmp(text(run, "verdict"), "passed") != 0)
				show(run);
		}
		json_decref(run);
	}
	free(line);
	status = pclose(f);
	json_object_foreach(last, path, run) if (strcmp(text(run, "verdict"), "passed") != 0)
		tell(run);
	ck_assert_msg(status == 0 && !told_n, "%s\n\tAll that is known of them is above.", told);
	ck_assert_uint_gt(json_object_size(last), (size_t)(100 / share));
	json_decref(last);
}

static void repeats_pass(const char *options)
{
	const int share = suite_share("REHOME_TEST_REPEAT_SHARE");

	all_pass(options, share, suite_offset(share));
}

START_TEST(scenarios_pass_on_the_virtual_host)
{
	all_pass("--host=virtual --jobs 2", sweep_share(), sweep_first());
}
END_TEST

/* A scenario that takes for granted what only a fast machine gives it fails here, and not once in a
 * while on the real host, where timers are as short. */
START_TEST(scenarios_pass_on_the_virtual_host_however_late_programs_and_they_themselves_are)
{
	repeats_pass("--host=virtual --jobs 2 --speed 5 --busy 100ms --name '*.lua'");
}
END_TEST

/* What an overloaded machine left open is run again; what failed never is. */
START_TEST(scenarios_pass_on_the_real_host_the_long_timers_five_times_as_fast)
{
	repeats_pass("--host=real --speed 5 --retry-unknown 3 --jobs " AT_A_TIME);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(scenarios_pass_on_the_virtual_host, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(
			scenarios_pass_on_the_virtual_host_however_late_programs_and_they_themselves_are,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(scenarios_pass_on_the_real_host_the_long_timers_five_times_as_fast,
				rehome_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_scenarios", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
