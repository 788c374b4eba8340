/* Timers: a 4-ary heap by (time, order of starting), so that the order never depends on luck. */
#include "sdl/core/core.h"

#include <stdlib.h>

#define CHILDREN 4

/* In real time a timer may be late by this share of its duration, so that thousands of long timers
 * do not each wake the program. */
#define SLACK_DIVISOR 256
#define SLACK_MAX_MS  20
#define VISITS_MAX    16
#define MS_NS	      INT64_C(1000000)

/* A periodic timer makes up for a lateness of up to this share of its duration. */
static constexpr int64_t CATCH_UP_DIVISOR = 16;

static bool earlier(struct timer_slot a, struct timer_slot b)
{
	return a.at != b.at ? a.at < b.at : a.timer->order < b.timer->order;
}

static void place(struct timers *ts, struct timer_slot slot, uint32_t index)
{
	ts->heap[index] = slot;
	slot.timer->index = index;
}

static void sift_up(struct timers *ts, struct timer_slot slot, uint32_t index)
{
	while (index > 0) {
		uint32_t parent = (index - 1) / CHILDREN;

		if (!earlier(slot, ts->heap[parent]))
			break;
		place(ts, ts->heap[parent], index);
		index = parent;
	}
	place(ts, slot, index);
}

static void sift_down(struct timers *ts, struct timer_slot slot, uint32_t index)
{
	for (;;) {
		const uint32_t first = CHILDREN * index + 1;
		uint32_t child = first;

		if (first >= ts->length)
			break;
		for (uint32_t i = first + 1; i < first + CHILDREN && i < ts->length; i++)
			if (earlier(ts->heap[i], ts->heap[child]))
				child = i;
		if (!earlier(ts->heap[child], slot))
			break;
		place(ts, ts->heap[child], index);
		index = child;
	}
	place(ts, slot, index);
}

static void heap_insert(struct timers *ts, struct timer *t)
{
	if (ts->length == ts->size) {
		ts->size = ts->size ? 2 * ts->size : 32;
		ts->heap = realloc(ts->heap, ts->size * sizeof *ts->heap);
		if (!ts->heap)
			abort();
	}
	ts->length++;
	sift_up(ts, (struct timer_slot){ t->at, t }, ts->length - 1);
}

static void heap_remove(struct timers *ts, struct timer *t)
{
	const struct timer_slot last = ts->heap[--ts->length];

	if (last.timer == t)
		return;
	if (earlier(last, ts->heap[t->index]))
		sift_up(ts, last, t->index);
	else
		sift_down(ts, last, t->index);
}

static struct timer **find(struct sdl_process *process, uint16_t number)
{
	struct timer **at = &process->timers;

	while (*at && (*at)->number != number)
		at = &(*at)->next;
	return at;
}

/* A timer that its own handler starts again counts from when it was due. Otherwise the slack of all
 * periods would add up. After a longer delay, such as a freeze, it counts from now. */
static int64_t start_of(const struct sdl_process *self, uint16_t number, int64_t delay_ns)
{
	const struct sdl_program *p = self->type->program;
	const int64_t due = p->timers.firing.at;

	if (p->timers.firing.process != self || p->timers.firing.number != number)
		return p->now;
	return p->now - due <= delay_ns / CATCH_UP_DIVISOR ? due : p->now;
}

void sdl_timer_start(struct sdl_process *self, uint16_t number, int64_t delay_ns)
{
	struct timers *ts = &self->type->program->timers;
	struct timer **at = find(self, number);
	struct timer *t = *at;
	const int64_t slack_ms = delay_ns > 0 ? delay_ns / SLACK_DIVISOR / MS_NS : 0;

	if (t) {
		heap_remove(ts, t);
	} else {
		t = malloc(sizeof *t); /* unlike calloc, it reuses the block that was freed last */
		if (!t)
			abort();
		*t = (struct timer){ .process = self, .number = number };
		*at = t;
	}
	t->at = start_of(self, number, delay_ns) + (delay_ns > 0 ? delay_ns : 0);
	t->slack_ms = (uint8_t)(slack_ms < SLACK_MAX_MS ? slack_ms : SLACK_MAX_MS);
	t->met = false;
	t->order = ++ts->started;
	heap_insert(ts, t);
}

void sdl_timer_start_param(struct sdl_process *self, uint16_t number, enum param_id param)
{
	sdl_timer_start(self, number, param_ns(sdl_params(self), param));
}

void sdl_timer_stop(struct sdl_process *self, uint16_t number)
{
	struct timer **at = find(self, number);
	struct timer *t = *at;

	if (!t)
		return;
	*at = t->next;
	heap_remove(&self->type->program->timers, t);
	free(t);
}

bool sdl_timer_running(const struct sdl_process *self, uint16_t number)
{
	for (const struct timer *t = self->timers; t; t = t->next)
		if (t->number == number)
			return true;
	return false;
}

void timer_stop_all(struct sdl_process *process)
{
	while (process->timers)
		sdl_timer_stop(process, process->timers->number);
}

int64_t timers_first(const struct timers *timers)
{
	return timers->length ? timers->heap[0].at : INT64_MAX;
}

/* `visits` bounds the work when very many timers expire together; they then get no slack. */
static int64_t latest_below(const struct timers *ts, uint32_t index, int64_t latest, int *visits)
{
	int64_t own;

	if (index >= ts->length || ts->heap[index].at >= latest)
		return latest;
	if (--*visits < 0)
		return ts->heap[index].at;
	own = ts->heap[index].at + ts->heap[index].timer->slack_ms * MS_NS;
	if (own < latest)
		latest = own;
	for (uint32_t i = 1; i <= CHILDREN; i++)
		latest = latest_below(ts, CHILDREN * index + i, latest, visits);
	return latest;
}

int64_t timers_latest(const struct timers *timers)
{
	int visits = VISITS_MAX;

	return latest_below(timers, 0, INT64_MAX, &visits);
}

struct timer *timers_due(struct sdl_program *p)
{
	struct timer *t;
	struct timer **at;

	if (timers_first(&p->timers) > p->now)
		return NULL;
	t = p->timers.heap[0].timer;
	at = find(t->process, t->number);
	*at = t->next;
	heap_remove(&p->timers, t);
	return t;
}

void timers_back(struct sdl_program *p, struct timer *t)
{
	t->next = t->process->timers;
	t->process->timers = t;
	heap_insert(&p->timers, t);
}

void timers_free(struct timers *timers)
{
	free(timers->heap);
}
