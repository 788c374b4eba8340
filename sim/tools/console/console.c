/* The server of the page, and its loop. */
#include "sim/tools/console/console_private.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "sim/base/json_text.h"
#include "sim/host/run_dir.h"

#define BATCH_NS    40000000 /* how often a page is told; a picture of film */
#define PROGRAMS_NS 1000000000LL

static const char page[] =
#include "page/tools/console/console.html.inc"
	;
static const char style[] =
#include "report.css.inc"
#include "page/tools/console/console.css.inc"
	;
static const char script[] =
#include "page/tools/console/model.js.inc"
#include "page/tools/console/picture.js.inc"
#include "page/tools/console/ladder.js.inc"
#include "page/tools/console/phone.js.inc"
#include "page/tools/console/lesson.js.inc"
#include "page/tools/console/console.js.inc"
	;

static void tick(struct console *c);
static void tell_time(struct console *c, uint64_t id);

/* ---- a request whose answer is awaited ------------------------------------------------------ */

struct pending {
	struct console *console;
	uint64_t id;	   /* of the browser's request, or its stream */
	const char *event; /* what a stream is told */
	char *line;
	struct session *session;
	size_t number; /* of the line there */
};

static struct pending *pending_new(struct console *c, uint64_t id, const char *event, char *line)
{
	struct pending *p = calloc(1, sizeof(*p));

	if (!p)
		abort();
	*p = (struct pending){ c, id, event, line, c->now.session, 0 };
	return p;
}

static void note_topology(struct console *c, const char *output)
{
	json_t *snapshot = json_loads(output, 0, NULL);
	const json_t *t = json_object_get(snapshot, "topology");
	const char *name = json_string_value(json_object_get(t, "name"));

	if (t)
		session_topology(c->now.session, name ? name : "",
				 json_string_value(json_object_get(t, "text")));
	json_decref(snapshot);
}

static void on_looked(void *arg, const char *answer)
{
	struct pending *p = arg;
	struct console *c = p->console;
	json_t *o = json_loads(answer, 0, NULL);
	const char *output = json_string_value(json_object_get(o, "output"));
	bool fine = json_integer_value(json_object_get(o, "status")) == 0 && output && *output;
	const char *event = fine ? p->event : "gone";

	if (!strcmp(p->event, "programs"))
		c->asking = false;
	else if (fine)
		note_topology(c, output);
	if (p->id)
		web_tell_one(c->web, p->id, event, fine ? output : answer);
	else
		web_tell(c->web, CONSOLE_NEWS, event, fine ? output : answer);
	c->over = c->over || !fine;
	json_decref(o);
	free(p);
}

static void ask_programs(struct console *c)
{
	if (c->asking)
		return;
	c->asking = true;
	c->stale = false;
	c->programs_ns = c->now.stage->now_ns;
	c->now.stage->ops->ask(c->now.stage,
			       "{\"verb\":\"status\",\"args\":{\"programs\":\"true\"}}", on_looked,
			       pending_new(c, 0, "programs", NULL));
}

static void ask_snapshot(struct console *c, uint64_t follower)
{
	c->now.stage->ops->ask(c->now.stage, "{\"verb\":\"status\",\"args\":{\"json\":\"true\"}}",
			       on_looked, pending_new(c, follower, "snapshot", NULL));
}

/* ---- what the page asks ---------------------------------------------------------------------- */

static void tell_session(struct console *c, uint64_t id)
{
	char *text = session_json(c->now.session);

	if (id)
		web_tell_one(c->web, id, "session", text);
	else
		web_tell(c->web, CONSOLE_NEWS, "session", text);
	free(text);
}

static void on_events(void *arg, const struct web_request *request)
{
	struct console *c = arg;

	web_follow(request, CONSOLE_NEWS);
	tell_session(c, request->id);
	tell_time(c, request->id);
	console_tell_story(c, request->id);
	c->now.stage->ops->ask(c->now.stage, "{\"verb\":\"status\",\"args\":{\"json\":\"true\"}}",
			       on_looked, pending_new(c, request->id, "snapshot", NULL));
}

void console_answer(struct console *c, uint64_t id, json_t *o)
{
	char *text = json_dumps(o, JSON_COMPACT);

	web_answer(c->web, id,
		   &(struct web_answer){ .type = "application/json", .text = text ? text : "{}" });
	free(text);
	json_decref(o);
}

void console_refuse(struct console *c, uint64_t id, const struct sim_error *err)
{
	console_answer(c, id,
		       json_pack("{s:i, s:s, s:s}", "status", err->status, "output", "", "error",
				 err->text));
}

static void on_done(void *arg, const char *answer)
{
	struct pending *p = arg;
	json_t *o = json_loads(answer, 0, NULL);

	bool fine;

	if (!o)
		o = json_pack("{s:i, s:s}", "status", SIM_UNKNOWN, "error", "there is no answer");
	fine = json_integer_value(json_object_get(o, "status")) == 0;
	if (p->line)
		session_end(p->session, p->number, p->console->now.stage->now_ns,
			    p->console->now.stage->deeds, fine);
	if (p->line && fine) {
		json_object_set_new(o, "line", json_string(p->line));
		tell_session(p->console, 0);
		p->console->stale = true;
	}
	console_answer(p->console, p->id, o);
	free(p->line);
	free(p);
}

static void on_do(void *arg, const struct web_request *request)
{
	struct console *c = arg;
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	struct sim_error err = { 0 };
	struct pending *p;
	char *line, *text;

	if (session_line(o, &line, &err) < 0) {
		console_refuse(c, request->id, &err);
	} else {
		text = json_dumps(o, JSON_COMPACT);
		p = pending_new(c, request->id, NULL, line);
		if (line)
			p->number = session_begin(c->now.session, c->now.stage->now_ns, line,
						  c->now.stage->paused);
		c->now.stage->ops->ask(c->now.stage, text, on_done, p);
		free(text);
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

	if (session_save(c->now.session, name ? name : "", said, sizeof(said), &err) < 0)
		console_refuse(c, request->id, &err);
	else
		console_answer(c, request->id,
			       json_pack("{s:i, s:s}", "status", 0, "output", said));
	json_decref(o);
}

static void tell_time(struct console *c, uint64_t id)
{
	char text[sizeof(c->time)];

	if (!c->now.stage->ops->move)
		return;
	snprintf(text, sizeof(text), "{\"paused\":%s,\"speed\":%g,\"now\":%.3f}",
		 c->now.stage->paused ? "true" : "false", c->now.stage->speed,
		 (double)c->now.stage->now_ns / 1e6);
	if (id)
		web_tell_one(c->web, id, "time", text);
	else if (strcmp(text, c->time) != 0)
		web_tell(c->web, CONSOLE_NEWS, "time", text);
	if (!id)
		memcpy(c->time, text, sizeof(text));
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
		sim_fail(&err, SIM_USAGE, "real time passes by itself");
	else if (c->now.stage->ops->move(c->now.stage, how ? how : "", &err) == 0)
		err.text[0] = '\0';
	if (err.text[0])
		console_refuse(c, request->id, &err);
	else
		console_answer(c, request->id, json_pack("{s:i}", "status", 0));
	json_decref(o);
	tick(c);
}

static void on_clear(void *arg, const struct web_request *request)
{
	struct console *c = arg;

	session_clear(c->now.session);
	tell_session(c, 0);
	console_answer(c, request->id, json_pack("{s:i}", "status", 0));
}

static const struct web_route routes[] = {
	{ "GET", "/", .text = page, .type = "text/html; charset=utf-8" },
	{ "GET", "/console.css", .text = style, .type = "text/css; charset=utf-8" },
	{ "GET", "/console.js", .text = script, .type = "text/javascript; charset=utf-8" },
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
	struct console *c = arg;

	session_alarm(c->now.session, e->time_ns, (const char *)e->payload, e->payload_len);
}

void console_show(struct console *c)
{
	free(news_tell(c->news, 0)); /* of another scene, or of what is not so any more */
	c->now.stage->anew = false;
	c->stale = c->asking = false;
	tell_session(c, 0);
	web_tell(c->web, CONSOLE_NEWS, "anew", "{}");
	console_tell_story(c, 0);
	ask_snapshot(c, 0);
	c->programs_ns = c->now.stage->now_ns; /* which may be earlier than it was */
}

static void tick(struct console *c)
{
	char *text;

	if (c->now.stage->story && !web_followers(c->web, CONSOLE_NEWS))
		return; /* it waits for somebody to look */
	c->now.stage->ops->read(c->now.stage, c->news);
	if (c->now.stage->anew) {
		session_cut(c->now.session, c->now.stage->deeds);
		console_show(c);
	}
	text = news_tell(c->news, c->now.stage->now_ns);
	if (text && web_followers(c->web, CONSOLE_NEWS)) {
		if (strstr(text, "\"programs\":true"))
			c->stale = true;
		web_tell(c->web, CONSOLE_NEWS, "news", text);
	}
	free(text);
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
			tick(c);
		web_dispatch(c->web);
	}
	web_dispatch(c->web); /* pages are told why */
	close(timer);
	close(fds[3].fd);
}

static int play(struct console *c, const char *scenario, struct sim_error *err)
{
	struct story *story;

	return story_new(&story, scenario, false, err) < 0
		       ? -1
		       : stage_story(&c->now.stage, &story, c->news, err);
}

static int open_stage(struct console *c, struct sim_command *command, struct sim_error *err)
{
	const char *host = sim_command_value(command, "host");
	const char *topology = sim_command_value(command, "topology");
	const char *scenario = sim_command_value(command, "play");
	bool real = !host || strcmp(host, "virtual") != 0;

	if (scenario && (topology || (host && real)))
		return sim_fail(
			err, SIM_USAGE,
			"console: --play shows the scenario's own cluster, in virtual time");
	if (scenario)
		return play(c, scenario, err);
	if (!real)
		return stage_virtual(&c->now.stage, topology, c->news, err);
	if (topology)
		return sim_fail(
			err, SIM_USAGE,
			"console: the running cluster has its topology; with --host=virtual "
			"one can be chosen");
	return stage_real(&c->now.stage, command->cluster ? command->cluster : SIM_CLUSTER_DEFAULT,
			  err);
}

void console_forget(struct scene *scene)
{
	if (scene->stage)
		scene->stage->ops->destroy(scene->stage);
	session_destroy(&scene->session);
	scene->stage = NULL;
}

static void end(struct console *c)
{
	console_forget(&c->home); /* its last answers still ask what is shown now */
	console_forget(&c->now);
	if (c->web)
		web_destroy(&c->web);
	news_destroy(&c->news);
}

int sim_console_command(struct sim_command *command, struct sim_error *err)
{
	const char *port = sim_command_value(command, "port");
	struct console c = { .news = news_new(), .now.session = session_new() };
	struct web_options o = { .routes = routes, .arg = &c };
	unsigned long number = port ? strtoul(port, NULL, 10) : 0;
	int result = 0;

	o.port = (uint16_t)number;
	web_hold_signals();
	if (number > 65535)
		result = sim_fail(err, SIM_USAGE, "console: --port is 0 to 65535 (0: any)");
	else if (open_stage(&c, command, err) < 0 || web_new(&c.web, &o, err) < 0)
		result = -1;
	if (result == 0) {
		news_alarms(c.news, on_alarm, &c);
		printf("the console is at %s/#%s\n", web_address(c.web), web_token(c.web));
		fflush(stdout);
		ask_snapshot(&c,
			     UINT64_MAX); /* for nobody: the topology, of which sessions speak */
		serve(&c);
		if (c.over)
			fputs("rehome: the cluster has ended\n", stderr);
	}
	end(&c);
	return result;
}
