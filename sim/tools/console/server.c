/* `rehome console`: the console over HTTP, and its loop. */
#include "sim/tools/console/console_private.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "sim/host/run_dir.h"
#include "sim/tools/console/student.h"

#define NEWS  "news" /* the channel of all pages */
#define FILES 3	     /* the page, its style and its script */

const char console_page[] =
#include "page/tools/console/console.html.inc"
	;
const char console_style[] =
#include "sim/tools/console/styles.def"
#include "page/tools/console/class.css.inc"
	;
const char console_script[] =
#include "sim/tools/console/scripts.def"
#include "page/tools/console/student.js.inc"
#include "page/tools/console/http.js.inc"
	;

/* The argument of the transport is the address of the server. */
static bool is_watched(void *web)
{
	return web_followers(*(struct web **)web, NEWS) > 0;
}

static void follow(const struct web_request *request)
{
	web_follow(request, NEWS);
}

static void send_event(void *web, uint64_t follower, const char *event, const char *text)
{
	if (follower)
		web_tell_one(*(struct web **)web, follower, event, text);
	else
		web_tell(*(struct web **)web, NEWS, event, text);
}

static void answer(void *web, uint64_t id, const char *type, const char *text)
{
	web_answer(*(struct web **)web, id, &(struct web_answer){ .type = type, .text = text });
}

static const struct console_transport http = { is_watched, follow, send_event, answer };

static int ends_fd(void)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGINT);
	sigaddset(&set, SIGTERM);
	return signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
}

static void serve(struct console *c, struct web *web)
{
	const struct itimerspec often = { { 0, CONSOLE_TICK_MS * 1000000L },
					  { 0, CONSOLE_TICK_MS * 1000000L } };
	int timer = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
	struct pollfd fds[4] = { { .fd = web_fd(web), .events = POLLIN },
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
		web_dispatch(web);
	}
	web_dispatch(web); /* pages are told why */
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
	bool real = host ? strcmp(host, "virtual") != 0 : !sim_command_value(command, "realistic");

	if (scenario && (topology || (host && real)))
		return sim_fail(
			err, SIM_USAGE,
			"console: --play cannot be combined with a topology or --host=real");
	if (scenario)
		return play(c, scenario, err);
	if (!real)
		return stage_virtual(&c->now.stage, topology, c->now.news, err);
	if (topology)
		return sim_fail(err, SIM_USAGE,
				"console: a topology or database requires --host=virtual; "
				"omit it to show the running cluster");
	return stage_real(&c->now.stage, sim_cluster_name(command->cluster), c->now.news, err);
}

static void end(struct console *c, struct web *web)
{
	console_forget(&c->home); /* its last answers still ask what is shown now */
	console_forget(&c->now);
	if (web)
		web_destroy(&web);
	json_decref(c->time);
}

int sim_console_command(struct sim_command *command, struct sim_error *err)
{
	const char *port = sim_command_value(command, "port");
	const char *address = sim_command_value(command, "listen");
	struct web *web = NULL;
	struct console c = {
		.transport = &http, .arg = &web, .now = console_scene(), .remote = address != NULL
	};
	struct web_route routes[FILES + CONSOLE_ROUTES] = {
		{ "GET", "/", .text = console_page, .type = "text/html; charset=utf-8" },
		{ "GET", "/console.css", .text = console_style, .type = "text/css; charset=utf-8" },
		{ "GET", "/console.js", .text = console_script,
		  .type = "text/javascript; charset=utf-8" },
	};
	struct web_options o = { .address = address,
				 .published = c.remote,
				 .routes = routes,
				 .arg = &c,
				 .https = sim_command_value(command, "https") != NULL,
				 .tls_min = "1.2" };
	char dir[SIM_RUN_DIR_SIZE], url[320], file[SIM_RUN_DIR_SIZE + 20] = "";
	unsigned long number = port ? strtoul(port, NULL, 10) : 0;
	int result = 0;

	memcpy(routes + FILES, console_routes, sizeof(console_routes));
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
		result = web_new(&web, &o, err);
	if (result == 0) {
		snprintf(url, sizeof(url), "%s/#%s", web_address(web), web_token(web));
		if (c.remote && o.authority) { /* for `rehome env` */
			snprintf(file, sizeof(file), "%s/" SIM_CONSOLE_LINK, dir);
			unlink(file);
			if (symlink(url, file) < 0)
				perror(file);
		}
		printf("the console is at %s\n", url);
		fflush(stdout);
		console_ask_snapshot(
			&c, UINT64_MAX); /* for nobody: the topology, of which sessions speak */
		serve(&c, web);
		if (c.over)
			fputs("rehome: " STAGE_GONE "\n", stderr);
		else if (*file)
			unlink(file);
	}
	end(&c, web);
	return result;
}
