#include "tests/lib/series.h"

#include <check.h>
#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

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

/* Appends the paths of the scenarios that --parity has left to real processes, as shell words. */
static void list_races(const json_t *end, FILE *paths)
{
	const json_t *skip;
	size_t i;

	json_array_foreach(json_object_get(end, "skipped"), i, skip)
	{
		if (strstr(text(skip, "reason"), "races = true"))
			fprintf(paths, " %s", text(skip, "scenario"));
	}
}

/* An overloaded machine cannot keep time to a second, however often it tries. */
static bool was_only_delayed(const json_t *run)
{
	return strstr(text(run, "why"), "The machine was overloaded, and this is within the slack");
}

/* Most runs must have passed, and the others may only have been delayed. */
static void assert_passed(json_t *runs, int status)
{
	constexpr size_t DELAYED_SHARE = 4;
	const char *path;
	json_t *run;
	size_t delayed = 0;

	json_object_foreach(runs, path, run)
	{
		if (was_only_delayed(run))
			delayed++;
		else if (strcmp(text(run, "verdict"), "passed") != 0)
			tell(run);
	}
	ck_assert_msg((status == 0 || delayed) && !told_n,
		      "%s\n\tAll that is known of them is above.", told);
	ck_assert_msg(delayed <= json_object_size(runs) / DELAYED_SHARE,
		      "the machine is too overloaded to compare the times of %zu scenarios",
		      delayed);
	if (delayed)
		printf("skipped series: the times of %zu scenarios, because the machine was "
		       "overloaded\n",
		       delayed);
}

/* `races` may be null. */
static size_t run_series(const char *arguments, FILE *races)
{
	json_t *last = json_object(); /* the run of each scenario that counts */
	char *command, *line = NULL;
	json_t *run;
	size_t size = 0;
	FILE *f;
	int status;

	ck_assert_int_gt(
		asprintf(&command, "%s run --json --no-report %s 2>&1", rehome_program, arguments),
		0);
	f = popen(command, "re");
	free(command);
	ck_assert_ptr_nonnull(f);
	while (getline(&line, &size, f) > 0) {
		run = json_loads(line, 0, NULL);
		if (!run)
			printf("%s", line);
		if (!strcmp(text(run, "event"), "result")) {
			json_object_set(last, text(run, "scenario"), run);
			if (strcmp(text(run, "verdict"), "passed") != 0)
				show(run);
			if (!strcmp(text(run, "class"), "overload"))
				printf("overloaded %s\n", text(run, "scenario"));
			else if (!strcmp(text(run, "verdict"), "unknown"))
				tell(run); /* a repetition must not hide a failure of the harness */
		}
		if (races && !strcmp(text(run, "event"), "end"))
			list_races(run, races);
		json_decref(run);
	}
	free(line);
	status = pclose(f);
	assert_passed(last, status);
	size = json_object_size(last);
	json_decref(last);
	return size;
}

size_t series_passes(const char *arguments)
{
	return run_series(arguments, nullptr);
}

void series_shipped_agree(const char *options, int share, int first)
{
	char arguments[250], *real_arguments;
	size_t size;
	FILE *races = open_memstream(&real_arguments, &size);
	const int options_size = fprintf(races, "--host=real %s", options);

	snprintf(arguments, sizeof(arguments),
		 "sim/scenarios sim/lessons --shard %d/%d --parity %s", 1 + first, share, options);
	ck_assert_uint_gt(run_series(arguments, races), (size_t)(100 / share));
	fclose(races);
	if (size > (size_t)options_size)
		series_passes(real_arguments);
	free(real_arguments);
}

void series_shipped_pass(const char *options, int share, int first)
{
	char arguments[250];

	snprintf(arguments, sizeof(arguments), "sim/scenarios sim/lessons --shard %d/%d %s",
		 1 + first, share, options);
	ck_assert_uint_gt(series_passes(arguments), (size_t)(100 / share));
}

int series_repeat_share(void)
{
	return suite_share("REHOME_TEST_REPEAT_SHARE");
}

/* The low digits of the offset have selected the case, so others are used. */
int series_repeat_first(void)
{
	return suite_offset(1000 * series_repeat_share()) / 1000;
}
