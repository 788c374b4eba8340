/* The console's requests and events, for any transport. */
#include "sim/tools/console/console_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/base/json_text.h"
#include "sim/tools/console/rows.h"

#define PROGRAMS_NS   1000000000LL
#define FILM_BATCHES  3		 /* a real cluster is asked less often */
#define FILM_SENT_MAX (16 << 20) /* then pages start again from the film, whose size is bounded */
#define TIME_MS	      250	 /* a page redraws for each new time, even if nothing happens */
#define CHART_BATCHES 8		 /* the whole chart is sent, so less often */

static constexpr int ADVANCE_MAX_S = 900;

static void tell_time(struct console *c, uint64_t id);

static bool is_watched(const struct console *c)
{
	return c->transport->is_watched(c->arg);
}

void console_send(struct console *c, uint64_t follower, const char *event, const char *text)
{
	c->transport->send(c->arg, follower, event, text);
}

/* Takes the value. */
static void send_json(struct console *c, uint64_t follower, const char *event, json_t *value)
{
	char *text = checked_pointer(json_dumps(value, JSON_COMPACT | JSON_REAL_PRECISION(15)));

	console_send(c, follower, event, text);
	free(text);
	json_decref(value);
}

static void send_news(struct console *c)
{
	json_t *batch = news_tell(c->now.news, c->now.stage->now_ns);

	if (batch && is_watched(c)) {
		c->stale = c->stale || json_is_true(json_object_get(batch, "programs"));
		send_json(c, 0, "news", batch);
	} else {
		json_decref(batch);
	}
}

static void send_chart(struct console *c, uint64_t follower)
{
	send_json(c, follower, "chart", report_chart_json(news_chart(c->now.news), 0));
}

static void send_history(struct console *c, uint64_t follower)
{
	json_t *history = news_history(c->now.news);

	json_object_set_new(history, "can_leave", json_boolean(c->home.stage));
	json_object_set_new(history, "epoch", rows_ms(c->now.stage->epoch_ns));
	send_json(c, follower, "history", history);
	send_chart(c, follower);
}

/* ---- a request whose answer is awaited ------------------------------------------------------ */

struct pending {
	struct console *console;
	uint64_t id;	   /* of the browser's request, or its stream */
	const char *event; /* what a stream is told */
	char *line;
	struct session *session;
	size_t number; /* of the line there */
	int64_t asked_ns;
};

static struct pending *pending_new(struct console *c, uint64_t id, const char *event, char *line)
{
	struct pending *p = checked_calloc(1, sizeof(*p));

	*p = (struct pending){ c, id, event, line, c->now.session, 0, c->now.stage->now_ns };
	return p;
}

static void note_snapshot(struct console *c, const char *output, int64_t asked_ns)
{
	json_t *snapshot = json_loads(output, 0, NULL);
	const json_t *t = json_object_get(snapshot, "topology");
	const char *name = json_string_value(json_object_get(t, "name"));

	if (t)
		session_topology(c->now.session, name ? name : "",
				 json_string_value(json_object_get(t, "text")));
	session_speed(c->now.session, (int)json_integer_value(json_object_get(snapshot, "speed")));
	if (!c->remote)
		session_database(c->now.session, c->now.stage->database, false);
	report_chart_recover(news_chart(c->now.news), snapshot, asked_ns);
	json_decref(snapshot);
}

static void on_gone(void *arg, json_t *answer)
{
	struct console *c = arg;

	send_json(c, 0, "gone", json_incref(answer));
	c->over = true;
}

static void on_looked(void *arg, json_t *o)
{
	struct pending *p = arg;
	struct console *c = p->console;
	const char *output = json_string_value(json_object_get(o, "output"));
	bool fine = json_integer_value(json_object_get(o, "status")) == 0 && output && *output;

	if (!strcmp(p->event, "programs"))
		c->asking = false;
	else if (fine)
		note_snapshot(c, output, p->asked_ns);
	if (fine)
		console_send(c, p->id, p->event, output);
	else
		on_gone(c, o);
	free(p);
}

static void ask_status(struct console *c, const char *option, uint64_t follower, const char *event)
{
	json_t *request = json_pack("{s:s, s:{s:s}}", "verb", "status", "args", option, "true");

	c->now.stage->ops->ask(c->now.stage, request, on_looked,
			       pending_new(c, follower, event, NULL));
	json_decref(request);
}

static void ask_programs(struct console *c)
{
	if (c->asking)
		return;
	c->asking = true;
	c->stale = false;
	c->programs_ns = c->now.stage->now_ns;
	ask_status(c, "programs", 0, "programs");
}

static void on_film(void *arg, json_t *o)
{
	struct pending *p = arg;
	struct console *c = p->console;
	const char *output = sim_json_string(o, "output");
	json_t *film = p->id == c->film_asked ? json_loads(output, 0, NULL) : NULL;
	const json_int_t next = json_integer_value(json_object_get(film, "next"));

	c->film_due &= p->id != c->film_asked;
	if (film && next != c->film_next) {
		c->film_sent = c->film_next ? c->film_sent + strlen(output) : 0;
		c->film_next = c->film_sent < FILM_SENT_MAX ? next : 0;
		console_send(c, 0, "film", output);
	}
	json_decref(film);
	free(p);
}

/* All pages get the same parts of the film. When one of them needs the whole, they all get that. */
static void ask_film(struct console *c, bool whole)
{
	json_t *request;

	if (c->film_due && !whole)
		return;
	c->film_next = whole ? 0 : c->film_next;
	c->film_due = true;
	request = json_pack("{s:s, s:{s:o}}", "verb", "status", "args", "film",
			    json_sprintf("%" JSON_INTEGER_FORMAT, c->film_next));
	c->now.stage->ops->ask(c->now.stage, request, on_film,
			       pending_new(c, ++c->film_asked, NULL, NULL));
	json_decref(request);
}

void console_ask_snapshot(struct console *c, uint64_t follower)
{
	ask_status(c, "passwords", follower, "snapshot");
}

/* ---- what the page asks ---------------------------------------------------------------------- */

static void tell_session(struct console *c, uint64_t id)
{
	char *text = session_json(c->now.session);

	console_send(c, id, "session", text);
	free(text);
}

static void on_events(void *arg, const struct web_request *request)
{
	struct console *c = arg;

	send_news(c); /* the new page gets these rows with the history */
	if (c->transport->follow)
		c->transport->follow(request);
	tell_session(c, request->id);
	tell_time(c, request->id);
	console_tell_story(c, request->id);
	send_history(c, request->id);
	console_ask_snapshot(c, request->id);
	c->now.stage->ops->score(c->now.stage, false); /* the first film must have a scoreboard */
	ask_film(c, true);
}

void console_answer(struct console *c, uint64_t id, json_t *answer)
{
	char *text = json_dumps(answer, JSON_COMPACT);

	c->transport->answer(c->arg, id, "application/json", text ? text : "{}");
	free(text);
	json_decref(answer);
}

void console_refuse(struct console *c, uint64_t id, const struct sim_error *err)
{
	console_answer(c, id,
		       json_pack("{s:i, s:s, s:o}", "status", err->status, "output", "", "error",
				 sim_json_text(err->text)));
}

static void on_done(void *arg, json_t *o)
{
	struct pending *p = arg;
	bool fine = json_integer_value(json_object_get(o, "status")) == 0;

	if (p->line)
		session_end(p->session, p->number, p->console->now.stage->now_ns,
			    p->console->now.stage->deeds, fine);
	if (p->line && fine) {
		json_object_set_new(o, "line", json_string(p->line));
		tell_session(p->console, 0);
		p->console->stale = true;
	}
	console_answer(p->console, p->id, json_incref(o));
	free(p->line);
	free(p);
}

static void on_do(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	struct sim_error err = { 0 };
	const char *key = json_string_value(json_object_get(json_object_get(o, "args"), "key"));
	struct pending *p;
	char *line;

	if (c->remote && key && strchr(key, '/'))
		sim_fail(&err, SIM_USAGE, "this console accepts no paths; give the key's name");
	if (err.status || session_line(o, &line, &err) < 0) {
		console_refuse(c, request->id, &err);
	} else {
		p = pending_new(c, request->id, NULL, line);
		if (line)
			p->number = session_begin(c->now.session, c->now.stage->now_ns, line,
						  c->now.stage->paused);
		c->now.stage->ops->ask(c->now.stage, o, on_done, p);
	}
	json_decref(o);
}

static void on_scenario(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	char *text = session_text(c->now.session, c->now.stage->now_ns);

	c->transport->answer(c->arg, request->id, NULL, text);
	free(text);
}

static void on_save(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	const char *name = json_string_value(json_object_get(o, "name"));
	struct sim_error err = { 0 };
	char said[200];

	if (session_save(c->now.session, c->now.stage->now_ns, name ? name : "",
			 c->remote ? NULL : said, sizeof(said), &err) < 0)
		console_refuse(c, request->id, &err);
	else if (c->remote)
		console_answer(c, request->id,
			       json_pack("{s:i, s:o, s:b, s:s*}", "status", 0, "output",
					 json_sprintf("rehome run %s.lua --host=virtual",
						      SHELL_WORD(name)),
					 "download", true, "needs", session_needs(c->now.session)));
	else
		console_answer(c, request->id,
			       json_pack("{s:i, s:s}", "status", 0, "output", said));
	json_decref(o);
}

static void tell_time(struct console *c, uint64_t id)
{
	const struct stage *stage = c->now.stage;
	const json_t *told = json_object_get(c->time, "now");
	json_t *time;

	if (!stage->ops->move ||
	    (!id && !stage->paused && told &&
	     (double)stage->now_ns / 1e6 < json_number_value(told) + TIME_MS * stage->speed))
		return;
	time = json_pack("{s:b, s:f, s:o}", "paused", stage->paused, "speed", stage->speed, "now",
			 rows_ms(stage->now_ns));
	if (id || !json_equal(time, c->time))
		send_json(c, id, "time", json_incref(time));
	if (!id) {
		json_decref(c->time);
		c->time = json_incref(time);
	}
	json_decref(time);
}

/* A batch has only the last few of the signals that were just simulated. */
static void send_simulated(struct console *c)
{
	send_news(c);
	send_history(c, 0);
}

static void on_time(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	const char *how = json_string_value(json_object_get(o, "time"));
	struct sim_error err = { 0 };

	json_object_clear(c->time); /* so that the result is told at once */
	if (how && !strcmp(how, "back"))
		session_forget_alarms(c->now.session);
	if (!c->now.stage->ops->move)
		sim_fail(&err, SIM_USAGE, "time controls require --host=virtual");
	else if (c->now.stage->ops->move(c->now.stage, how ? how : "", &err) == 0)
		err.text[0] = '\0';
	if (err.text[0])
		console_refuse(c, request->id, &err);
	else
		console_answer(c, request->id, json_pack("{s:i}", "status", 0));
	if (how && (!strcmp(how, "ahead") || !strcmp(how, "skip")))
		send_simulated(c);
	json_decref(o);
	console_tick(c);
}

static void on_advance(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	const json_int_t seconds = json_integer_value(json_object_get(o, "seconds"));
	struct stage *stage = c->now.stage;
	struct sim_error err = { 0 };

	json_decref(o);
	if (seconds < 1 || seconds > ADVANCE_MAX_S) {
		sim_fail(&err, SIM_USAGE, "seconds must be an integer from 1 to %d", ADVANCE_MAX_S);
		console_refuse(c, request->id, &err);
		return;
	}
	stage->ops->advance(stage, (int)seconds, on_done, pending_new(c, request->id, NULL, NULL));
	if (!stage->ops->move)
		return; /* a running cluster has only begun to skip */
	json_object_clear(c->time);
	send_simulated(c);
	console_tick(c);
}

static void on_clear(void *arg, const struct web_request *request)
{
	struct console *c = arg;

	session_clear(c->now.session);
	if (!c->remote)
		session_database(c->now.session, c->now.stage->database, true);
	tell_session(c, 0);
	console_answer(c, request->id, json_pack("{s:i}", "status", 0));
}

static void on_scores(void *arg, const struct web_request *request)
{
	struct console *c = arg;

	c->now.stage->ops->score(c->now.stage, true);
	console_answer(c, request->id, json_pack("{s:i}", "status", 0));
}

const struct web_route console_routes[CONSOLE_ROUTES] = {
	{ "GET", "/events", .handler = on_events, .access = WEB_TOKEN },
	{ "GET", "/scenario", .handler = on_scenario, .access = WEB_TOKEN },
	{ "POST", "/do", .handler = on_do },
	{ "POST", "/save", .handler = on_save },
	{ "POST", "/time", .handler = on_time },
	{ "POST", "/advance", .handler = on_advance },
	{ "POST", "/clear", .handler = on_clear },
	{ "POST", "/scores", .handler = on_scores },
	{ "GET", "/lessons", .handler = console_on_lessons, .access = WEB_TOKEN },
	{ "POST", "/lesson", .handler = console_on_lesson },
	{ "POST", "/answer", .handler = console_on_answer },
	{ 0 }
};

bool console_request(struct console *c, uint64_t id, const char *path, const char *body)
{
	const struct web_route *r = console_routes;

	while (r->method && strcmp(r->path, path) != 0)
		r++;
	if (r->method)
		r->handler(c,
			   &(struct web_request){ .id = id, .body = body, .body_n = strlen(body) });
	return r->method;
}

/* ---- scenes and ticks -------------------------------------------------------------------------- */

static void on_alarm(void *arg, const struct sdl_record_entry *e)
{
	session_alarm(arg, e->time_ns, (const char *)e->payload, e->payload_len);
}

void console_show(struct console *c)
{
	json_decref(news_tell(c->now.news, 0)); /* the history and the snapshot cover it */
	c->now.stage->anew = false;
	c->stale = c->asking = false;
	tell_session(c, 0);
	send_json(c, 0, "anew", json_object());
	send_history(c, 0);
	json_object_clear(c->time);
	console_tell_story(c, 0);
	console_ask_snapshot(c, 0);
	ask_film(c, true);
	c->programs_ns = c->now.stage->now_ns; /* which may be earlier than it was */
}

void console_tick(struct console *c)
{
	const struct stage *cluster = c->home.stage ? c->home.stage : c->now.stage;

	if (cluster->ops->gone && cluster->ops->gone(cluster)) {
		stage_refuse(on_gone, c, SIM_UNKNOWN, STAGE_GONE);
		return;
	}
	if (c->now.stage->story && !is_watched(c))
		return; /* it waits for somebody to look */
	c->now.stage->ops->read(c->now.stage, c->now.news);
	if (c->now.stage->anew) {
		session_cut(c->now.session, c->now.stage->deeds);
		console_show(c);
	}
	if (c->now.stage->rerun)
		ask_film(c, true);
	c->now.stage->rerun = false;
	send_news(c);
	if (++c->ticks % CHART_BATCHES == 0 && is_watched(c) &&
	    report_chart_changed(news_chart(c->now.news)))
		send_chart(c, 0);
	if (is_watched(c) && (c->now.stage->ops->move || c->ticks % FILM_BATCHES == 0)) {
		c->now.stage->ops->score(c->now.stage, false);
		ask_film(c, false);
	}
	console_follow_story(c);
	if (c->stale || c->now.stage->now_ns - c->programs_ns > PROGRAMS_NS)
		ask_programs(c);
	if (c->now.stage->ops->move)
		tell_time(c, 0);
}

struct scene console_scene(void)
{
	struct scene scene = { .session = session_new(), .news = news_new() };

	news_alarms(scene.news, on_alarm, scene.session);
	return scene;
}

void console_forget(struct scene *scene)
{
	if (scene->stage)
		scene->stage->ops->destroy(scene->stage);
	session_destroy(&scene->session);
	news_destroy(&scene->news);
	scene->stage = NULL;
}
