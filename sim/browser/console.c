/* The console's transport to the page that started this Worker. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/csv.h"
#include "sim/base/data.h"
#include "sim/base/json_text.h"
#include "sim/base/lua_token.h"
#include "sim/browser/browser.h"
#include "sim/tools/console/console_private.h"
#include "sim/tools/console/play.h"
#include "sim/tools/lesson/lesson.h"

static bool is_watched(void *arg)
{
	(void)arg;
	return true;
}

static void send_event(void *arg, uint64_t follower, const char *event, const char *text)
{
	(void)arg;
	(void)follower;
	browser_event(event, text);
}

static void answer(void *arg, uint64_t id, const char *type, const char *text)
{
	(void)arg;
	(void)type;
	browser_answer((unsigned)id, text);
}

static const struct console_transport worker = { is_watched, NULL, send_event, answer };
static struct console console = { .transport = &worker, .remote = true };

/* Returns 1 for a topology or database, 0 for a scenario, or -1 with *err. */
static int is_topology(const char *path, struct sim_error *err)
{
	struct sim_run *run;
	char *text;
	int result;

	if (sim_topology_names_database(path))
		return 1;
	text = sim_data_file(path, "topology or scenario", err);
	if (!text)
		return -1;
	/* So that a mistake in a topology is explained as one. */
	result = sim_lua_token_in((struct sim_lua_token[]){ sim_lua_token(text) }, "return");
	free(text);
	if (result)
		return 1;
	run = checked_calloc(1, sizeof(*run));
	result = sim_scenario_check(run, path, err) < 0 ? -1 : run->is_data;
	if (run->spawns) {
		run->options = (struct sim_run_options){ .real = true,
							 .seed = PLAY_SEED,
							 .relay.on = run->attaches };
		sim_run_repeat(run);
		result = sim_fail(
			err, SIM_USAGE,
			"%s uses programs outside the cluster, which a web page cannot run. "
			"Install Rehome and run: %s",
			path, run->repeat);
	}
	sim_run_free(run);
	free(run);
	return result;
}

int browser_console(struct sim_command *command, struct sim_error *err)
{
	const char *path = sim_command_value(command, "topology");
	const int topology = is_topology(path, err);
	struct story *story;

	if (topology < 0)
		return -1;
	console.now = console_scene();
	if (!topology)
		browser_event("scenario", "");
	if (topology) {
		if (stage_virtual(&console.now.stage, path, console.now.news, err) < 0)
			return -1;
		if (!sim_topology_names_database(path))
			unlink(path); /* so that a recorded scenario contains its text */
	} else if (story_new(&story, path, false, err) < 0 ||
		   stage_story(&console.now.stage, &story, console.now.news, err) < 0) {
		return -1;
	}
	return 0;
}

int browser_map(const char *topology, struct sim_error *err)
{
	console.now = console_scene();
	return stage_unscored(&console.now.stage, topology, console.now.news, err);
}

/* A row for each lesson and exercise, for the teacher. The body is { student, exercises }. */
static void answer_scores(unsigned id, const char *body)
{
	static const char *const headings[] = { "name", "lesson", "title", "points", "of" };
	struct sim_error unread;
	json_t *all = lesson_list(lesson_progress(), &unread);
	json_t *request = json_loads(body, 0, NULL);
	const char *student = sim_json_string(request, "student");
	char *text = NULL;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	json_array_extend(all, json_object_get(request, "exercises"));
	csv_write(f, headings, 5);
	for (size_t i = 0; i < json_array_size(all); i++) {
		const json_t *one = json_array_get(all, i), *best = json_object_get(one, "points");
		char points[24] = "", max[24];

		if (json_is_integer(best))
			snprintf(points, sizeof(points), "%lld", json_integer_value(best));
		snprintf(max, sizeof(max), "%lld", json_integer_value(json_object_get(one, "max")));
		csv_write(f,
			  (const char *[]){ student, sim_json_string(one, "name"),
					    sim_json_string(one, "title"), points, max },
			  5);
	}
	fclose(f);
	browser_answer(id, text);
	free(text);
	json_decref(all);
	json_decref(request);
}

void browser_request(unsigned id, const char *path, const char *body)
{
	if (!strcmp(path, "/grades"))
		answer_scores(id, body);
	else if (!console_request(&console, id, path, body))
		abort();
}

void browser_tick(void)
{
	console_tick(&console);
}
