/* The server of the page, and its loop. */
#include "sim/tools/console/console_private.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "common/base/shell_text.h"
#include "sim/base/json_text.h"
#include "sim/host/run_dir.h"
#include "sim/tools/console/rows.h"
#include "sim/tools/console/student.h"

#define BATCH_NS      40000000 /* how often a page is told; a picture of film */
#define PROGRAMS_NS   1000000000LL
#define FILM_BATCHES  3		 /* a real cluster is asked less often */
#define FILM_SENT_MAX (16 << 20) /* then pages start again from the film, whose size is bounded */
#define CHART_BATCHES 8		 /* the whole chart is sent, so less often */

const char console_page[] =
#include "page/tools/console/console.html.inc"
	;
const char console_style[] =
#include "report.css.inc"
#include "page/map/map.css.inc"
#include "page/tools/console/console.css.inc"
#include "page/tools/console/class.css.inc"
	;
const char console_script[] =
#include "sim/map/scripts.def"
#include "page/tools/console/model.js.inc"
#include "page/tools/console/menus.js.inc"
#include "chart.js.inc"
#include "page/tools/console/ladder.js.inc"
#include "page/tools/console/calls.js.inc"
#include "page/tools/console/trunks.js.inc"
#include "page/tools/console/phone.js.inc"
#include "page/tools/console/lesson.js.inc"
#include "page/tools/console/story.js.inc"
#include "page/tools/console/student.js.inc"
#include "page/tools/console/console.js.inc"
	;

static void tell_time(struct console *c, uint64_t id);

static bool is_watched(const struct console *c)
{
	return c->student ? !c->away : web_followers(c->web, CONSOLE_NEWS) > 0;
}

void console_send(struct console *c, uint64_t follower, const char *event, const char *text)
{
	if (c->student)
		console_tell_class(follower, event, text);
	else if (follower)
		web_tell_one(c->web, follower, event, text);
	else
		web_tell(c->web, CONSOLE_NEWS, event, text);
}

/* Takes the value. */
static void send_json(struct console *c, uint64_t follower, const char *event, json_t *value)
{
	char *text = json_dumps(value, JSON_COMPACT | JSON_REAL_PRECISION(15));

	if (!text)
		abort();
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
	struct pending *p = calloc(1, sizeof(*p));

	if (!p)
		abort();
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
	if (json_is_true(json_object_get(snapshot, "realistic")))
		session_realistic(c->now.session);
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

static void ask_snapshot(struct console *c, uint64_t follower)
{
	ask_status(c, "json", follower, "snapshot");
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
	if (!c->student)
		web_follow(request, CONSOLE_NEWS);
	tell_session(c, request->id);
	tell_time(c, request->id);
	console_tell_story(c, request->id);
	send_history(c, request->id);
	ask_snapshot(c, request->id);
	ask_film(c, true);
}

void console_answer(struct console *c, uint64_t id, json_t *o)
{
	char *text = json_dumps(o, JSON_COMPACT);

	if (c->student)
		console_tell_class(id, "=", text ? text : "{}");
	else
		web_answer(c->web, id,
			   &(struct web_answer){ .type = "application/json",
						 .text = text ? text : "{}" });
	free(text);
	json_decref(o);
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
	char *text = session_text(c->now.session);

	web_answer(c->web, request->id, &(struct web_answer){ .text = text });
	free(text);
}

static void on_save(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	const char *name = json_string_value(json_object_get(o, "name"));
	struct sim_error err = { 0 };
	char said[200];

	if (session_save(c->now.session, name ? name : "", c->remote ? NULL : said, sizeof(said),
			 &err) < 0)
		console_refuse(c, request->id, &err);
	else if (c->remote)
		console_answer(c, request->id,
			       json_pack("{s:i, s:o, s:b}", "status", 0, "output",
					 json_sprintf("rehome run %s.lua --host=virtual",
						      SHELL_WORD(name)),
					 "download", true));
	else
		console_answer(c, request->id,
			       json_pack("{s:i, s:s}", "status", 0, "output", said));
	json_decref(o);
}

static void tell_time(struct console *c, uint64_t id)
{
	const struct stage *stage = c->now.stage;
	json_t *time;

	if (!stage->ops->move)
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

static void on_time(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	const char *how = json_string_value(json_object_get(o, "time"));
	struct sim_error err = { 0 };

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
	/* A batch has only the last few of the signals that were just simulated. */
	if (how && (!strcmp(how, "ahead") || !strcmp(how, "skip"))) {
		send_news(c);
		send_history(c, 0);
	}
	json_decref(o);
	console_tick(c);
}

static void on_clear(void *arg, const struct web_request *request)
{
	struct console *c = arg;

	session_clear(c->now.session);
	tell_session(c, 0);
	console_answer(c, request->id, json_pack("{s:i}", "status", 0));
}

const struct web_route console_routes[] = {
	{ "GET", "/", .text = console_page, .type = "text/html; charset=utf-8" },
	{ "GET", "/console.css", .text = console_style, .type = "text/css; charset=utf-8" },
	{ "GET", "/console.js", .text = console_script, .type = "text/javascript; charset=utf-8" },
	{ "GET", "/events", .handler = on_events, .access = WEB_TOKEN },
	{ "GET", "/scenario", .handler = on_scenario, .access = WEB_TOKEN },
	{ "POST", "/do", .handler = on_do },
	{ "POST", "/save", .handler = on_save },
	{ "POST", "/time", .handler = on_time },
	{ "POST", "/clear", .handler = on_clear },
	{ "GET", "/lessons", .handler = console_on_lessons, .access = WEB_TOKEN },
	{ "POST", "/lesson", .handler = console_on_lesson },
	{ "POST", "/answer", .handler = console_on_answer },
	{ 0 }
};

/* ---- the loop ---------------------------------------------------------------------------------- */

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
	ask_snapshot(c, 0);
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
	send_news(c);
	if (++c->ticks % CHART_BATCHES == 0 && is_watched(c) &&
	    report_chart_changed(news_chart(c->now.news)))
		send_chart(c, 0);
	if (is_watched(c) && (c->now.stage->ops->move || c->ticks % FILM_BATCHES == 0))
		ask_film(c, false);
	console_follow_story(c);
	if (c->stale || c->now.stage->now_ns - c->programs_ns > PROGRAMS_NS)
		ask_programs(c);
	if (c->now.stage->ops->move)
		tell_time(c, 0);
}

static int ends_fd(void)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGINT);
	sigaddset(&set, SIGTERM);
	return signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
}

static void serve(struct console *c)
{
	const struct itimerspec often = { { 0, BATCH_NS }, { 0, BATCH_NS } };
	int timer = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
	struct pollfd fds[4] = { { .fd = web_fd(c->web), .events = POLLIN },
				 { .fd = timer, .events = POLLIN },
				 { .fd = c->now.stage->ops->fd(c->now.stage), .events = POLLIN },
				 { .fd = ends_fd(), .events = POLLIN } };
	uint64_t times;

	timerfd_settime(timer, 0, &often, NULL);
	while (!fds[3].revents && !c->over) {
		fds[2].fd = c->now.stage->ops->fd(c->now.stage); /* the scene may change */
		if (poll(fds, 4, -1) < 0 && errno != EINTR)
			break;
		if (fds[2].revents)
			c->now.stage->ops->dispatch(c->now.stage);
		if (read(timer, &times, sizeof(times)) > 0)
			console_tick(c);
		web_dispatch(c->web);
	}
	web_dispatch(c->web); /* pages are told why */
	close(timer);
	close(fds[3].fd);
}

static int play(struct console *c, const char *scenario, struct sim_error *err)
{
	/* Anything that does not look like a path may name a lesson. */
	bool lesson = !strpbrk(scenario, "./");
	struct story *story;

	return story_new(&story, scenario, lesson, err) < 0
		       ? -1
		       : stage_story(&c->now.stage, &story, c->now.news, err);
}

static int open_stage(struct console *c, struct sim_command *command, struct sim_error *err)
{
	const char *host = sim_command_value(command, "host");
	const char *topology = sim_command_value(command, "topology");
	const char *scenario = sim_command_value(command, "play");
	bool realistic = sim_command_value(command, "realistic") != NULL;
	bool real = host ? strcmp(host, "virtual") != 0 : !realistic;

	if (scenario && (topology || (host && real)))
		return sim_fail(
			err, SIM_USAGE,
			"console: --play cannot be combined with a topology or --host=real");
	if (realistic && (scenario || real))
		return sim_fail(
			err, SIM_USAGE, "console: --realistic cannot be combined with %s",
			scenario ? "--play; set realistic = true in the scenario's cluster"
				 : "--host=real; start the cluster with 'rehome up --realistic'");
	if (scenario)
		return play(c, scenario, err);
	if (!real)
		return stage_virtual(&c->now.stage, topology, realistic, c->now.news, err);
	if (topology)
		return sim_fail(err, SIM_USAGE,
				"console: a topology or database requires --host=virtual; "
				"omit it to show the running cluster");
	return stage_real(&c->now.stage, sim_cluster_name(command->cluster), c->now.news, err);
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

static void end(struct console *c)
{
	console_forget(&c->home); /* its last answers still ask what is shown now */
	console_forget(&c->now);
	if (c->web)
		web_destroy(&c->web);
	json_decref(c->time);
}

int sim_console_command(struct sim_command *command, struct sim_error *err)
{
	const char *port = sim_command_value(command, "port");
	const char *address = sim_command_value(command, "listen");
	struct console c = { .now = console_scene(), .remote = address != NULL };
	struct web_options o = { .address = address,
				 .published = c.remote,
				 .routes = console_routes,
				 .arg = &c,
				 .https = sim_command_value(command, "https") != NULL,
				 .tls_min = "1.2" };
	char dir[SIM_RUN_DIR_SIZE], url[320], file[SIM_RUN_DIR_SIZE + 20] = "";
	unsigned long number = port ? strtoul(port, NULL, 10) : 0;
	int result = 0;

	o.port = (uint16_t)number;
	web_hold_signals();
	if (number > 65535)
		result = sim_fail(err, SIM_USAGE,
				  "console: --port must be 0 to 65535 (0 selects a free port)");
	else
		result = open_stage(&c, command, err);
	/* A running cluster has a certificate authority. */
	if (result == 0 && c.now.stage->ops->gone) {
		result = sim_run_dir_find(dir, sim_cluster_name(command->cluster), err);
		o.authority = dir;
	}
	if (result == 0)
		result = web_new(&c.web, &o, err);
	if (result == 0) {
		snprintf(url, sizeof(url), "%s/#%s", web_address(c.web), web_token(c.web));
		if (c.remote && o.authority) { /* for `rehome env` */
			snprintf(file, sizeof(file), "%s/" SIM_CONSOLE_LINK, dir);
			unlink(file);
			if (symlink(url, file) < 0)
				perror(file);
		}
		printf("the console is at %s\n", url);
		fflush(stdout);
		ask_snapshot(&c,
			     UINT64_MAX); /* for nobody: the topology, of which sessions speak */
		serve(&c);
		if (c.over)
			fputs("rehome: " STAGE_GONE "\n", stderr);
		else if (*file)
			unlink(file);
	}
	end(&c);
	return result;
}
