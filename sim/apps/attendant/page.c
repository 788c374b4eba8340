/* The attendant's page: its server, in the program's loop. What it shows is in state.c. */
#include "sim/apps/attendant/state.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "sim/base/json_text.h"

#define NEWS	 "news"
#define LOOK_MS	 50 /* how soon a change is seen */
#define SAID_MAX 30

/* The program is one, and so is its page. */
static struct {
	struct web *web;
	struct sdl_real *program;
	struct sim_app *app;
	int events, timer;
	unsigned told; /* what had changed by then */
	json_t *said;  /* the latest sentences */
} page = { .events = -1, .timer = -1 };

static const char html[] =
#include "page/apps/attendant/attendant.html.inc"
	;
static const char style[] =
#include "report.css.inc"
#include "page/apps/attendant/attendant.css.inc"
	;
static const char script[] =
#include "page/apps/attendant/attendant.js.inc"
	;

/* ---- what the page is told ------------------------------------------------------------- */

static void look_often(bool often)
{
	struct itimerspec every = { .it_interval.tv_nsec = often ? LOOK_MS * 1000000L : 0,
				    .it_value.tv_nsec = often ? LOOK_MS * 1000000L : 0 };

	timerfd_settime(page.timer, 0, &every, NULL);
}

static void tell(const char *event, json_t *what, uint64_t follower)
{
	char *text = json_dumps(what, JSON_COMPACT);

	if (text && follower)
		web_tell_one(page.web, follower, event, text);
	else if (text)
		web_tell(page.web, NEWS, event, text);
	free(text);
}

static void tell_state(uint64_t follower)
{
	json_t *state = attendant_state(cti_data(sim_app_cti(page.app)), sdl_real_now() / 1000000);

	tell("state", state, follower);
	json_decref(state);
}

static void on_events(void *arg, const struct web_request *request)
{
	(void)arg;
	web_follow(request, NEWS);
	tell_state(request->id);
	tell("said", page.said, request->id);
	look_often(true);
}

/* ---- what it asks ---------------------------------------------------------------------- */

static void on_do(void *arg, const struct web_request *request)
{
	json_t *o = sim_json_parse(request->body, request->body_n, 0, NULL);
	char why[300];
	AppCommand m;

	(void)arg;
	sim_json_token(o, "to");
	sim_json_token(o, "call");
	if (attendant_command(o, &m, why, sizeof(why))) {
		sim_app_do(page.program, &m);
		web_say(request, 202, "accepted");
	} else {
		web_say(request, 400, "%s", why);
	}
	json_decref(o);
}

static const struct web_route routes[] = {
	{ "GET", "/", .text = html, .type = "text/html; charset=utf-8" },
	{ "GET", "/attendant.css", .text = style, .type = "text/css; charset=utf-8" },
	{ "GET", "/attendant.js", .text = script, .type = "text/javascript; charset=utf-8" },
	{ "GET", "/events", .handler = on_events, .access = WEB_TOKEN },
	{ "POST", "/do", .handler = on_do },
	{ 0 }
};

/* ---- in the program's loop --------------------------------------------------------------- */

static void wait_for(int fd)
{
	struct epoll_event e = { .events = EPOLLIN, .data.fd = fd };

	epoll_ctl(page.events, EPOLL_CTL_ADD, fd, &e);
}

/* At the place of the one before, if it is free: then a page that is open goes on. */
static int serve(struct attendant_lasting *l, struct sim_error *err)
{
	struct web_options o = { .routes = routes,
				 .port = l->port,
				 .token = *l->token ? l->token : NULL };

	if (l->port && web_new(&page.web, &o, err) == 0)
		return 0;
	o.port = 0;
	return web_new(&page.web, &o, err);
}

static int open_page(struct sim_app *app, struct sdl_real *real)
{
	struct attendant_lasting *l = sim_app_kept_data(app);
	struct sim_error err;

	page.app = app;
	page.program = real;
	page.said = json_array();
	if (serve(l, &err) < 0) {
		fprintf(stderr, "attendant: cannot serve the page: %s\n", err.text);
		return -1;
	}
	snprintf(l->address, sizeof(l->address), "%s", web_address(page.web));
	snprintf(l->token, sizeof(l->token), "%s", web_token(page.web));
	l->port = (uint16_t)strtoul(strrchr(l->address, ':') + 1, NULL, 10);
	printf("the console is at %s/#%s\n", l->address, l->token);
	fflush(stdout);
	page.events = epoll_create1(EPOLL_CLOEXEC);
	page.timer = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
	wait_for(web_fd(page.web));
	wait_for(page.timer);
	return page.events;
}

static void ready(struct sim_app *app, struct sdl_real *real)
{
	unsigned changes = attendant_changes(cti_data(sim_app_cti(app)));
	uint64_t times;

	(void)real;
	if (read(page.timer, &times, sizeof(times)) > 0 && changes != page.told) {
		page.told = changes;
		tell_state(0);
	}
	web_dispatch(page.web);
	if (!web_followers(page.web, NEWS))
		look_often(false);
}

static void shown(struct sim_app *app, const Shown *m)
{
	int minute = (int)(sim_app_week_ms(sim_app_cti(app)) / 60000 % (24 * 60));
	char time[8];
	json_t *said;

	snprintf(time, sizeof(time), "%02d:%02d", minute / 60, minute % 60);
	printf("%s  %s\n", time, m->text);
	fflush(stdout);
	if (!page.web)
		return;
	said = json_pack("[s, o]", time, sim_json_text(m->text));
	if (json_array_size(page.said) == SAID_MAX)
		json_array_remove(page.said, 0);
	json_array_append(page.said, said);
	tell("shown", said, 0);
	json_decref(said);
}

const struct sim_app_desk attendant_page = { .open = open_page, .ready = ready, .shown = shown };
