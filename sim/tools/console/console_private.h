/* console_private.h - the console's server, and what its files do for each other. */
#ifndef SIM_CONSOLE_CONSOLE_PRIVATE_H
#define SIM_CONSOLE_CONSOLE_PRIVATE_H

#include "sim/tools/console/console.h"
#include "sim/tools/console/session.h"
#include "sim/tools/console/stage.h"
#include "sim/web/web.h"

#define CONSOLE_TICK_MS 40 /* how often to call console_tick */
#define CONSOLE_ROUTES	12 /* with the empty one at the end */

/* How requests arrive and events leave: HTTP (server.c), a class (student.c) or the web page
 * (sim/browser/console.c). A follower is the ID of a request for "/events"; 0 means all of them. */
struct console_transport {
	bool (*is_watched)(void *arg);
	void (*follow)(const struct web_request *request); /* may be NULL */
	void (*send)(void *arg, uint64_t follower, const char *event, const char *text);
	void (*answer)(void *arg, uint64_t id, const char *type, const char *text);
};

/* A cluster that is shown, and what was done there. */
struct scene {
	struct stage *stage;
	struct session *session;
	struct news *news;
};

struct console {
	const struct console_transport *transport;
	void *arg; /* of the transport */
	struct scene now;
	struct scene home; /* to go back to from a lesson; empty while it is now */
	int64_t programs_ns;
	json_t *time; /* as it was told */
	unsigned ticks;
	json_int_t film_next; /* the first change that pages lack */
	size_t film_sent;     /* bytes, since the whole film */
	uint64_t film_asked;  /* counts the requests; only the last one's answer is used */
	bool film_due;
	bool stale;	  /* programs are not as they were told */
	bool asking;	  /* for them */
	bool remote;	  /* the page may be on another machine, so it names and writes no files */
	bool own_lessons; /* requests say which lesson is next, as a class has its own list */
	bool over;	  /* the cluster is not there any more */
};

/* ---- console.c ------------------------------------------------------------------------------- */
extern const struct web_route console_routes[CONSOLE_ROUTES];
/* For a transport without HTTP. Returns false if there is no such path. */
bool console_request(struct console *console, uint64_t id, const char *path, const char *body);
void console_ask_snapshot(struct console *console, uint64_t follower);
void console_tick(struct console *console);
/* Another scene, or the same one anew: pages forget what they know, and are told all. */
void console_show(struct console *console);
/* A scene without a stage yet. */
struct scene console_scene(void);
void console_forget(struct scene *scene);
/* Sends an event to one page, or to all (0). */
void console_send(struct console *console, uint64_t follower, const char *event, const char *text);
/* The answer to a request of the page; takes the object. */
void console_answer(struct console *console, uint64_t id, json_t *answer);
void console_refuse(struct console *console, uint64_t id, const struct sim_error *err);

/* ---- lessons.c: stories in the console ------------------------------------------------------------ */
web_handler console_on_lessons; /* which there are */
web_handler console_on_lesson;	/* {"name"}: takes one; without a name: goes home */
web_handler console_on_answer;	/* {"answer"} */
/* The story as it is, to one who has come, or to all (0); and to all, if it has gone on. */
void console_tell_story(struct console *console, uint64_t follower);
void console_follow_story(struct console *console);

#endif
