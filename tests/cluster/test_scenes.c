/* Plays the scenes in scenes/. Each runs in a cluster of its own, and ends with a check of all
 * invariants. REHOME_SCENE selects the scenes whose names contain its words. */
#include "tests/lib/short_timers.h"
#include "tests/lib/suite.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/log/alarm.h"
#include "common/msg/signal.h"
#include "sim/script/script.h"
#include "sim/verify/explore/trial.h"
#include "sim/verify/invariants/watch.h"
#include "tests/lib/sweep.h"

#define SCENES	"tests/cluster/scenes/"
#define SCENE_S 60 /* in real time; a scene takes milliseconds unless a program loops */

/* Parsing a whole file takes longer than playing one of its scenes. So unless `kept` is 0, this blanks
 * the unindented definitions of scenes, except for the one that begins at that line. */
static void append_file(FILE *to, const char *name, long kept)
{
	char path[100], *line = NULL;
	bool blank = false;
	size_t size = 0;
	FILE *from;

	snprintf(path, sizeof(path), SCENES "%s.lua", name);
	from = fopen(path, "r");
	ck_assert_msg(from, "cannot open %s", path);
	for (long number = 1; getline(&line, &size, from) > 0; number++) {
		if (!strncmp(line, "scene(", strlen("scene(")))
			blank = kept && number != kept;
		fputs(blank ? "\n" : line, to);
		blank = blank && strcmp(line, "end)\n") != 0;
	}
	free(line);
	fclose(from);
}

/* `scene` is an entry of the list of scenes, or NULL for a scenario that says that list. The subject
 * comes first, so that errors have its line numbers. */
static void write_scenario(const char *path, const char *subject, const char *scene)
{
	const char *words = getenv("REHOME_SCENE");
	FILE *f = fopen(path, "w");

	ck_assert_ptr_nonnull(f);
	fputs("strict(false) local function define_scenes() ", f);
	append_file(f, subject, scene ? strtol(scene, NULL, 10) : 0);
	fprintf(f, "end\nSHORT_TIMERS = { %s }\n", short_timers_lua);
	append_file(f, "library", 0);
	if (scene)
		fprintf(f, "define_scenes()\nplay(%s)\n", scene);
	else
		fprintf(f, "define_scenes()\nlist_scenes([[%s]])\n", words ? words : "");
	ck_assert_int_eq(fclose(f), 0);
}

/* What is learned while the cluster of a scene still runs. */
struct findings {
	int unused_fd; /* the next to be allocated when it was ready */
	bool leaks_fd;
	struct watch_breach breach;
	const char *failed_check;
};

static void on_ready(void *arg, struct sim_host *host)
{
	struct findings *found = arg;

	(void)host;
	found->unused_fd = open("/", O_RDONLY | O_CLOEXEC);
	close(found->unused_fd);
}

/* A scene says its name first. Each check then says its position, and a line for each signal or alarm
 * that it has watched. A violation is found only at the end, so its time identifies the check. */
static void on_over(void *arg, struct sim_run *run, struct sim_host *host,
		    const struct sim_run_dir *dir)
{
	struct findings *found = arg;
	struct watch *watch;

	(void)dir;
	found->leaks_fd = fcntl(found->unused_fd, F_GETFD) >= 0;
	if (run->verdict == SIM_PASSED)
		return;
	watch = watch_new(host, NULL);
	watch_look(watch);
	found->breach = *watch_breach(watch);
	watch_destroy(&watch);
	if (!found->breach.broken || found->breach.rule != WATCH_UP) /* the rule of all checks */
		return;
	for (size_t i = 1; i < run->said_n && !found->failed_check; i++)
		if (run->said[i].at_ns >= found->breach.at_ns)
			found->failed_check = run->said[i].text;
}

/* A check that forbids a misspelled name could never fail. */
static void require_known_names(const char *check)
{
	for (const char *line = strchr(check, '\n'); line && *++line; line = strchr(line, '\n')) {
		char name[80];

		snprintf(name, sizeof(name), "%.*s", (int)strcspn(line, "@ \n"), line);
		ck_assert_msg(signal_by_name(name) || alarm_by_name(name) != ALARM_IDS,
			      "%.*sthere is no signal or alarm %s", (int)strcspn(check, "\n"),
			      check, name);
	}
}

static void require_pass(const struct sim_run *run, const struct findings *found)
{
	char why[1500] = "";

	for (size_t i = 1; i < run->said_n; i++)
		require_known_names(run->said[i].text);
	if (found->failed_check)
		snprintf(why, sizeof(why), "%s\nin the check at %s", found->breach.text,
			 found->failed_check);
	else if (run->verdict != SIM_PASSED)
		snprintf(why, sizeof(why), "%.1400s", run->err.text);
	else if (*run->unstruck)
		snprintf(why, sizeof(why), "a fault was never injected: %s", run->unstruck);
	else if (found->leaks_fd)
		snprintf(why, sizeof(why), "a file is still open, such as the image of a replica");
	ck_assert_msg(!*why, "%s\n%s\nrepeat with: rehome run %s",
		      run->said_n ? run->said[0].text : "A scene cannot be played", why, run->path);
}

/* Stops at the first failure, and keeps its scenario. */
static void play(const char *subject)
{
	char directory[] = "/tmp/scenes-XXXXXX", path[100];
	static struct sim_run list, run;

	ck_assert_ptr_nonnull(mkdtemp(directory));
	snprintf(path, sizeof(path), "%s/%s.lua", directory, subject);
	write_scenario(path, subject, NULL);
	alarm(SCENE_S);
	sim_scenario_run(&list, path,
			 &(struct sim_run_options){ .seed = 1, .speed = 1, .quiet = true });
	ck_assert_msg(list.verdict == SIM_PASSED, "%s", list.err.text);
	for (size_t i = (size_t)sweep_first(); i < list.said_n; i += (size_t)sweep_share()) {
		struct findings found = { 0 };
		const struct sim_run_options options = { .seed = 1,
							 .speed = 1,
							 .quiet = true,
							 .record_size = TRIAL_RECORD_SIZE,
							 .ready = on_ready,
							 .over = on_over,
							 .over_arg = &found };

		write_scenario(path, subject, list.said[i].text);
		alarm(SCENE_S);
		sim_scenario_run(&run, path, &options);
		require_pass(&run, &found);
		sim_run_free(&run);
	}
	alarm(0);
	sim_run_free(&list);
	unlink(path);
	rmdir(directory);
}

START_TEST(the_provider_scenes_pass)
{
	play("provider");
}
END_TEST

START_TEST(the_device_scenes_pass)
{
	play("device");
}
END_TEST

START_TEST(the_registrar_scenes_pass)
{
	play("registrar");
}
END_TEST

START_TEST(the_trunk_scenes_pass)
{
	play("trunk");
}
END_TEST

START_TEST(the_hunting_scenes_pass)
{
	play("hunting");
}
END_TEST

START_TEST(the_replication_scenes_pass)
{
	play("replication");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_provider_scenes_pass),  SUITE_CASE(the_device_scenes_pass),
		SUITE_CASE(the_registrar_scenes_pass), SUITE_CASE(the_trunk_scenes_pass),
		SUITE_CASE(the_hunting_scenes_pass),   SUITE_CASE(the_replication_scenes_pass),
	};

	return suite_main(argc, argv, "cluster/test_scenes", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
