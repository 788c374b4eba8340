/* Lessons and other scenarios at the page: taken, answered, left. */
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/tools/console/console_private.h"
#include "sim/base/json_text.h"
#include "sim/tools/lesson/lesson.h"

void console_on_lessons(void *arg, const struct web_request *request)
{
	struct sim_error err;
	json_t *all = lesson_list(lesson_progress(), &err);

	if (!all) {
		console_refuse(arg, request->id, &err);
		return;
	}
	console_answer(arg, request->id, json_pack("{s:i, s:o}", "status", 0, "lessons", all));
}

static int take(struct console *c, const char *name, struct sim_error *err)
{
	struct scene lesson = console_scene();
	struct story *story;

	/* A file would be run as Lua. */
	if (c->remote && (strchr(name, '/') || access(name, F_OK) == 0)) {
		console_forget(&lesson);
		return sim_fail(err, SIM_USAGE, "this console plays only the listed lessons");
	}
	if (story_new(&story, name, true, err) < 0 ||
	    stage_story(&lesson.stage, &story, lesson.news, err) < 0) {
		console_forget(&lesson);
		return -1;
	}
	if (c->home.stage)
		console_forget(&c->now);
	else
		c->home = c->now;
	c->now = lesson;
	return 0;
}

static int go_home(struct console *c, struct sim_error *err)
{
	if (!c->home.stage)
		return sim_fail(err, SIM_USAGE, "no lesson is open");
	console_forget(&c->now);
	c->now = c->home;
	c->home = (struct scene){ 0 };
	c->now.stage->ops->read(c->now.stage, c->now.news); /* what happened there meanwhile */
	return 0;
}

void console_on_lesson(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	const char *name;
	struct sim_error err = { 0 };

	sim_json_token(o, "name");
	name = json_string_value(json_object_get(o, "name"));
	if ((name ? take(c, name, &err) : go_home(c, &err)) < 0) {
		console_refuse(c, request->id, &err);
	} else {
		if (name && c->own_lessons)
			story_set_place(c->now.stage->story, o);
		console_answer(c, request->id, json_pack("{s:i}", "status", 0));
		console_show(c);
	}
	json_decref(o);
}

void console_on_answer(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	struct story *story = c->now.stage->story;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	const size_t question = (size_t)json_integer_value(json_object_get(o, "question"));
	const char *answer;
	struct sim_error err = { 0 };

	sim_json_token(o, "answer");
	answer = json_string_value(json_object_get(o, "answer"));
	if (!story)
		sim_fail(&err, SIM_USAGE, "no lesson is open");
	if (!answer && !json_is_true(json_object_get(o, "skip")))
		answer = "";
	if (err.status || story_answer(story, question, answer, &err) < 0)
		console_refuse(c, request->id, &err);
	else
		console_answer(c, request->id, json_pack("{s:i}", "status", 0));
	json_decref(o);
	console_follow_story(c);
}

static void tell(struct console *c, uint64_t follower, bool all)
{
	struct story *story = c->now.stage->story;
	char *text = story ? story_tell(story, c->now.stage->now_ns, all) : NULL;

	if (text)
		console_send(c, follower, "story", text);
	free(text);
}

void console_tell_story(struct console *c, uint64_t follower)
{
	tell(c, follower, true);
}

void console_follow_story(struct console *c)
{
	const struct stage *stage = c->now.stage;

	if (stage->story && story_over(stage->story) && !session_is_after(c->now.session))
		session_after(c->now.session, story_path(stage->story),
			      story_ended_ns(stage->story));
	tell(c, 0, false);
}
