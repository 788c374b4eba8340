/*
 * alarms.c - appends a program's alarms to alarms.log.
 *
 * The first alarms of a turn are written at once. A mass failover raises thousands, so the rest are
 * collected and written when the buffer is full, a frame is sent or the turn ends. An alarm thus
 * precedes those that it causes in other programs. If the program is killed meanwhile, they are only in
 * its event log. A burst takes many turns, and while it lasts, their first alarms are collected too.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "sdl/log_file.h"
#include "sdl/real/host.h"

#define UNBUFFERED_PER_TURN 16
#define BURST_PER_TURN	    32 /* a turn with more alarms is part of a burst */
#define BUFFER_SIZE	    65536

int alarms_open(struct sdl_real *r, char *why, size_t why_size)
{
	struct alarms *a = &r->alarms;

	snprintf(a->path, sizeof(a->path), "%s/alarms.log", r->options->run_dir);
	a->fd = sdl_log_open(a->path);
	if (a->fd < 0) {
		snprintf(why, why_size, "cannot write %.200s: %s", a->path, strerror(errno));
		return -1;
	}
	a->buffer = malloc(BUFFER_SIZE);
	if (!a->buffer)
		abort();
	return 0;
}

/* Each write has whole lines, so the lines of several programs do not mix. */
void alarms_write(struct sdl_real *r)
{
	struct alarms *a = &r->alarms;

	if (!a->len)
		return;
	sdl_log_rotate(a->fd, a->path);
	if (write(a->fd, a->buffer, a->len) < 0)
		fprintf(stderr, "%s: cannot write alarms.log: %s\n", r->config.name,
			strerror(errno));
	a->len = 0;
}

static const char *time_now(struct alarms *a)
{
	struct timespec now;
	int64_t ms;

	if (a->in_turn > BURST_PER_TURN && a->in_turn % 16) /* microseconds since the last one */
		return a->time;
	clock_gettime(CLOCK_REALTIME, &now);
	ms = (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
	if (ms != a->time_ms)
		alarm_time(a->time, ms);
	a->time_ms = ms;
	return a->time;
}

void alarms_raise(void *w, const char *line)
{
	struct sdl_real *r = w;
	struct alarms *a = &r->alarms;

	if (a->fd < 0)
		return;
	a->len += alarm_stamp_at(a->buffer + a->len, time_now(a), a->raised++, line);
	a->buffer[a->len++] = '\n';
	if ((++a->in_turn <= UNBUFFERED_PER_TURN && !a->burst) ||
	    a->len + ALARM_STAMPED_MAX > BUFFER_SIZE)
		alarms_write(r);
}

void alarms_flush(struct sdl_real *r)
{
	alarms_write(r);
	if (r->alarms.in_turn)
		r->alarms.burst = r->alarms.in_turn > BURST_PER_TURN;
	r->alarms.in_turn = 0;
}

void alarms_close(struct sdl_real *r)
{
	if (r->alarms.fd < 0)
		return;
	alarms_write(r);
	close(r->alarms.fd);
	free(r->alarms.buffer);
}
