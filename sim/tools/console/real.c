/* A cluster that runs: its records are followed as they are written, its supervisor is asked without
 * waiting for it. */
#include "sim/tools/console/stage.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "sdl/database.h"
#include "sim/base/json_text.h"
#include "sim/verb/control.h"
#include "sim/verb/hint.h"
#include "sim/clock/clock.h"
#include "sim/host/process_types.h"
#include "sim/host/run_dir.h"

#define LOOK_NS 200000000LL /* how often new records are looked for */

struct source {
	char *name;
	struct sdl_record *record;
	struct sdl_record_cursor cursor;
	const struct sdl_record_entry *entry; /* the next one, during a read */
	uint64_t lost;
	UT_hash_handle hh;
};

struct asked {
	bool has_hints; /* the answer can suggest commands */
	int fd;
	char *text;
	size_t n, size;
	stage_answer *done;
	void *arg;
	struct asked *next;
};

struct real {
	struct stage stage;
	char dir[SIM_RUN_DIR_SIZE], database[SIM_RUN_DIR_SIZE + sizeof(SDL_DATABASE_FILE)];
	int dir_fd; /* held open so that a new cluster of the same name gets another inode */
	int epoll;
	struct asked *asked;
	struct source *sources;
	int64_t looked_ns;
	unsigned scoring; /* requests without an answer */
};

static struct real *real_of(const struct stage *stage)
{
	return (struct real *)(uintptr_t)stage;
}

/* ---- records ----------------------------------------------------------------------------- */

static void drop_source(struct real *r, struct source *s)
{
	HASH_DEL(r->sources, s);
	sdl_record_destroy(&s->record);
	free(s->name);
	free(s);
}

static void look_for_records(struct real *r)
{
	DIR *d = opendir(r->dir);
	struct dirent *e;

	while (d && (e = readdir(d))) {
		char path[SIM_RUN_DIR_SIZE + 300];
		size_t n = strlen(e->d_name);
		struct sdl_record *record;
		struct source *s;

		HASH_FIND_STR(r->sources, e->d_name, s);
		if (s || n < 5 || strcmp(e->d_name + n - 4, ".rec") != 0)
			continue;
		snprintf(path, sizeof(path), "%s/%s", r->dir, e->d_name);
		record = sdl_record_attach(path);
		if (!record)
			continue; /* it is just being made */
		s = checked_calloc(1, sizeof(*s));
		s->record = record;
		s->name = checked_strdup(e->d_name);
		HASH_ADD_KEYPTR(hh, r->sources, s->name, strlen(s->name), s);
	}
	if (d)
		closedir(d);
}

/* Merges the event logs by time: the ladder keeps the entries that it receives last. */
static void read_sources(struct real *r, struct news *news)
{
	for (struct source *s = r->sources; s; s = s->hh.next)
		s->entry = sdl_record_next(s->record, &s->cursor);
	for (;;) {
		struct source *oldest = NULL;

		for (struct source *s = r->sources; s; s = s->hh.next)
			if (s->entry && (!oldest || s->entry->time_ns < oldest->entry->time_ns))
				oldest = s;
		if (!oldest)
			return;
		news_take(news, oldest->entry);
		oldest->entry = sdl_record_next(oldest->record, &oldest->cursor);
	}
}

static void real_read(struct stage *stage, struct news *news)
{
	struct real *r = real_of(stage);
	int64_t now = sim_clock_real_ns();
	struct source *s, *next;

	if (now - r->looked_ns > LOOK_NS) {
		look_for_records(r);
		r->looked_ns = now;
	}
	read_sources(r, news);
	HASH_ITER (hh, r->sources, s, next) {
		if (s->cursor.lost != s->lost)
			news_lose(news, s->cursor.lost - s->lost);
		s->lost = s->cursor.lost;
		if (r->looked_ns == now && !sim_run_dir_has(r->dir, s->name))
			drop_source(r, s);
	}
	stage->now_ns = now + sim_clock_skipped_in(r->dir);
}

/* ---- requests ---------------------------------------------------------------------------- */

/* With error NULL, passes on the reply that was received. */
/* The name of a cluster needs no escapes, so it can be inserted into the JSON text. */
static void name_cluster_in_hints(struct asked *a)
{
	char *answer = a->text;
	FILE *out = checked_memstream(&a->text, &a->n);

	sim_hint_write(answer, out);
	fclose(out);
	free(answer);
}

static void finish(struct real *r, struct asked *a, const char *error)
{
	struct asked **at = &r->asked;

	while (*at != a)
		at = &(*at)->next;
	*at = a->next;
	close(a->fd);
	if (!error && a->has_hints)
		name_cluster_in_hints(a);
	if (error)
		stage_refuse(a->done, a->arg, SIM_UNKNOWN, error);
	else
		stage_reply(a->done, a->arg, a->text);
	free(a->text);
	free(a);
}

static void real_ask(struct stage *stage, const json_t *request, stage_answer *done, void *arg)
{
	struct real *r = real_of(stage);
	struct sim_error err = { 0 };
	struct asked *a;
	struct epoll_event e = { .events = EPOLLIN };
	int fd = sim_control_connect(r->dir, &err);
	char *line = checked_pointer(json_dumps(request, JSON_COMPACT));
	size_t n = strlen(line);
	/* A request fits into the socket, so this does not wait. */
	bool sent = fd >= 0 && n < SIM_CONTROL_MAX &&
		    send(fd, line, n, MSG_NOSIGNAL) == (ssize_t)n &&
		    send(fd, "\n", 1, MSG_NOSIGNAL) == 1;

	free(line);
	if (!sent) {
		if (fd >= 0)
			close(fd);
		stage_refuse(done, arg, SIM_UNKNOWN,
			     n < SIM_CONTROL_MAX ? STAGE_GONE : "the request is too long");
		return;
	}
	a = checked_calloc(1, sizeof(*a));
	a->fd = fd;
	a->has_hints = strcmp(sim_json_string(request, "verb"), "why") == 0;
	a->done = done;
	a->arg = arg;
	a->next = r->asked;
	r->asked = a;
	e.data.ptr = a;
	epoll_ctl(r->epoll, EPOLL_CTL_ADD, fd, &e);
}

static void on_scored(void *arg, json_t *answer)
{
	(void)answer;
	((struct real *)arg)->scoring--;
}

static void real_score(struct stage *stage, bool requested)
{
	struct real *r = real_of(stage);
	json_t *request;

	if (r->scoring && !requested)
		return;
	r->scoring++;
	request = json_pack("{s:s, s:{s:s}}", "verb", "status", "args", "scoreboard",
			    requested ? "now" : "auto");
	real_ask(stage, request, on_scored, r);
	json_decref(request);
}

static void real_advance(struct stage *stage, int seconds, stage_answer *done, void *arg)
{
	json_t *request = json_pack("{s:s, s:b, s:{s:o}}", "verb", "advance", "progress", true,
				    "args", "time", json_sprintf("%ds", seconds));

	real_ask(stage, request, done, arg);
	json_decref(request);
}

/* Time passes without the request too, so it is abandoned if the clock cannot skip. */
static void take_progress(struct real *r, struct asked *a)
{
	char error[SIM_CLOCK_NOTICE_SIZE] = "";
	json_t *report;

	while ((report = sim_control_take_progress(a->text, &a->n))) {
		const char *obstacle = json_string_value(json_object_get(report, "cannot_skip"));

		if (obstacle)
			snprintf(error, sizeof(error),
				 "the clock cannot skip idle time, because %s", obstacle);
		json_decref(report);
	}
	if (*error)
		finish(r, a, error);
}

static void take(struct real *r, struct asked *a)
{
	ssize_t got;

	if (a->size - a->n < 65536) {
		a->size = a->size * 2 + 131072;
		a->text = checked_realloc(a->text, a->size);
	}
	got = recv(a->fd, a->text + a->n, a->size - a->n - 1, MSG_DONTWAIT);
	if (got < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (got > 0) {
		a->n += (size_t)got;
		take_progress(r, a);
		return;
	}
	a->text[a->n] = '\0';
	finish(r, a, a->n ? NULL : STAGE_GONE);
}

static void real_dispatch(struct stage *stage)
{
	struct real *r = real_of(stage);
	struct epoll_event e;

	/* One at a time: an answer may lead to further requests. */
	while (epoll_wait(r->epoll, &e, 1, 0) == 1)
		take(r, e.data.ptr);
}

static int real_fd(const struct stage *stage)
{
	return real_of(stage)->epoll;
}

/* ---- life -------------------------------------------------------------------------------- */

static bool real_gone(const struct stage *stage)
{
	const struct real *r = real_of(stage);
	char dir[SIM_RUN_DIR_SIZE];
	struct stat ours, found;
	struct sim_error err;

	return fstat(r->dir_fd, &ours) < 0 || stat(r->dir, &found) < 0 ||
	       ours.st_ino != found.st_ino ||
	       sim_run_dir_find(dir, strrchr(r->dir, '/') + 1, &err) < 0;
}

static void real_destroy(struct stage *stage)
{
	struct real *r = real_of(stage);
	struct source *s, *next;

	while (r->asked)
		finish(r, r->asked, "the console has shut down");
	HASH_ITER (hh, r->sources, s, next)
		drop_source(r, s);
	close(r->dir_fd);
	close(r->epoll);
	free(r);
}

static const struct stage_ops real_ops = {
	.read = real_read,
	.ask = real_ask,
	.score = real_score,
	.fd = real_fd,
	.dispatch = real_dispatch,
	.advance = real_advance,
	.gone = real_gone,
	.destroy = real_destroy,
};

int stage_real(struct stage **stage, const char *cluster, struct news *news, struct sim_error *err)
{
	struct real *r = checked_calloc(1, sizeof(*r));

	r->stage.ops = &real_ops;
	if (sim_run_dir_find(r->dir, cluster, err) < 0) {
		free(r);
		return -1;
	}
	snprintf(r->database, sizeof(r->database), "%s/" SDL_DATABASE_FILE, r->dir);
	r->stage.database = r->database;
	r->stage.epoch_ns = sim_record_epoch_ns();
	r->epoll = epoll_create1(EPOLL_CLOEXEC);
	r->dir_fd = open(r->dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	real_read(&r->stage, news);
	*stage = &r->stage;
	return 0;
}
