/* The virtual host: its programs, and its time. Their lives and turns are in life.c, the network in net.c. */
#include "sdl/virt/host.h"

#include <stdlib.h>

#define DEFAULT_LATENCY 200000
#define DEFAULT_QUEUE	100000
#define DEFAULT_EVENTS	1000000

/* ---- life of the host ---------------------------------------------------------------------- */
struct sdl_virt *sdl_virt_new(const struct sdl_virt_options *options)
{
	struct sdl_virt *v = calloc(1, sizeof *v);

	if (!v)
		abort();
	v->options = *options;
	if (!v->options.latency_ns)
		v->options.latency_ns = DEFAULT_LATENCY;
	if (!v->options.queue_max)
		v->options.queue_max = DEFAULT_QUEUE;
	if (!v->options.events_max)
		v->options.events_max = DEFAULT_EVENTS;
	v->first_at = WAKE_UNKNOWN;
	prng_key(&v->prng, options->seed, "network", "delay");
	prng_key(&v->sockets.prng, options->seed, "network", "sockets");
	v->record = sdl_record_new(options->record_size ? options->record_size : 1 << 20);
	return v;
}

void sdl_virt_destroy(struct sdl_virt **virt)
{
	struct sdl_virt *v = *virt;

	if (!v)
		return;
	for (int i = 0; i < v->programs_n; i++)
		program_end(v, &v->programs[i]); /* looks at the lines of all others */
	for (int i = 0; i < v->programs_n; i++)
		free(v->programs[i].lines);
	events_free(&v->events);
	free(v->conns);
	free(v->programs);
	free(v->wakes);
	sdl_record_destroy(&v->record);
	free(v);
	*virt = NULL;
}

int sdl_virt_add(struct sdl_virt *v, const struct sdl_virt_program *spec)
{
	struct program *p;

	v->programs = realloc(v->programs, (size_t)(v->programs_n + 1) * sizeof *v->programs);
	v->wakes = realloc(v->wakes, (size_t)(v->programs_n + 1) * sizeof *v->wakes);
	if (!v->programs || !v->wakes)
		abort();
	v->wakes[v->programs_n] = INT64_MAX;
	p = &v->programs[v->programs_n];
	*p = (struct program){ .virt = v, .index = v->programs_n, .spec = *spec };
	return v->programs_n++;
}

void sdl_virt_update(struct sdl_virt *v, int program, const struct sdl_virt_program *spec)
{
	v->programs[program].spec = *spec;
}

int sdl_virt_find(const struct sdl_virt *v, uint8_t node, uint16_t app)
{
	for (int i = 0; i < v->programs_n; i++)
		if (v->programs[i].spec.node == node && v->programs[i].spec.app == app)
			return i;
	return -1;
}

/* ---- time ---------------------------------------------------------------------------------- */
static int64_t wake_of(const struct program *p)
{
	return p->running && !p->frozen ? sdl_program_deadline(p->running) : INT64_MAX;
}

/* The order of the times is unpredictable, so this is written to compile to conditional moves. */
static void find_first(struct sdl_virt *v)
{
	int64_t first_at = INT64_MAX;
	int first = -1;

	for (int i = 0; i < v->programs_n; i++) {
		if (v->wakes[i] == WAKE_UNKNOWN)
			v->wakes[i] = wake_of(&v->programs[i]);
		first = v->wakes[i] < first_at ? i : first;
		first_at = v->wakes[i] < first_at ? v->wakes[i] : first_at;
	}
	v->first = first;
	v->first_at = first_at;
}

/* The program that wants to be woken first; -1 = none. */
static inline int first_waker(struct sdl_virt *v, int64_t *at)
{
	if (v->first_at == WAKE_UNKNOWN)
		find_first(v);
	*at = v->first_at;
	return v->first;
}

int64_t sdl_virt_now(const struct sdl_virt *v)
{
	return v->now;
}

int64_t sdl_virt_next(struct sdl_virt *v)
{
	const struct event *e = events_first(&v->events);
	int64_t wake;

	first_waker(v, &wake);
	return e && e->at < wake ? e->at : wake;
}

static void come_to(struct sdl_virt *v, int64_t at)
{
	if (at != v->now)
		v->instant = 0;
	if (at > v->now)
		v->now = at;
}

static void defer(struct program *p, struct event *e)
{
	e->next = NULL;
	if (p->inbox_last)
		p->inbox_last->next = e;
	else
		p->inbox = e;
	p->inbox_last = e;
}

bool sdl_virt_step(struct sdl_virt *v)
{
	const struct event *first = events_first(&v->events);
	int64_t wake;
	int waker = first_waker(v, &wake);
	struct event *e;
	struct program *p;

	if (waker >= 0 && (!first || wake <= first->at)) {
		come_to(v, wake);
		turn(v, &v->programs[waker]);
		return true;
	}
	e = events_pop(&v->events);
	if (!e)
		return false;
	come_to(v, e->at);
	p = &v->programs[e->to];
	if (p->frozen && p->life == e->life) {
		defer(p, e);
		return true;
	}
	if (net_still_comes(v, e)) {
		p->inside = true;
		sdl_program_wake(p->running, v->now);
		net_deliver(v, p, e);
		turn(v, p);
	}
	free(e);
	return true;
}

void sdl_virt_advance(struct sdl_virt *v, int64_t until)
{
	while (sdl_virt_next(v) <= until)
		sdl_virt_step(v);
	if (until > v->now)
		v->now = until;
}

struct sdl_record *sdl_virt_record(struct sdl_virt *v)
{
	return v->record;
}

uint64_t sdl_virt_signals(const struct sdl_virt *v)
{
	uint64_t n = v->signals;

	for (int i = 0; i < v->programs_n; i++)
		if (v->programs[i].running)
			n += sdl_program_signals(v->programs[i].running);
	return n;
}

uint64_t sdl_virt_unexpected(const struct sdl_virt *v)
{
	uint64_t n = v->unexpected;

	for (int i = 0; i < v->programs_n; i++)
		if (v->programs[i].running)
			n += sdl_program_unexpected(v->programs[i].running);
	return n;
}
