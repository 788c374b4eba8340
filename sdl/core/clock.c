/* A program's own clock: its skew, its stalls, and when it must be woken next. */
#include "sdl/core/core.h"

#include "common/msg/address.h"
#include "sdl/link/link.h"

#define LATENESS_MAX_NS 100000000 /* up to this, a late wake-up is ordinary scheduling delay */
#define STALL_CHECK_NS	1000000000

static int64_t part(int64_t ns, int32_t ppm)
{
	return ns / 1000000 * ppm + ns % 1000000 * ppm / 1000000;
}

int64_t sdl_skewed(const struct sdl_skew *skew, int64_t true_ns)
{
	int64_t passed = true_ns - skew->true_base;

	return skew->base + passed + (skew->ppm ? part(passed, skew->ppm) : 0);
}

/* The first moment at which the program's own clock has come so far. */
static int64_t by_true_clock(const struct sdl_program *p, int64_t own_ns)
{
	int64_t passed = own_ns - p->skew.base;
	int64_t at;

	if (own_ns == INT64_MAX)
		return INT64_MAX;
	if (!p->skew.ppm) /* the divisions below would dominate an idle simulation */
		return p->skew.true_base + passed;
	at = p->skew.true_base + passed / (1000000 + p->skew.ppm) * 1000000;
	at += passed % (1000000 + p->skew.ppm) * 1000000 / (1000000 + p->skew.ppm);
	while (sdl_skewed(&p->skew, at) < own_ns)
		at++;
	return at;
}

void sdl_program_skew(struct sdl_program *p, int32_t ppm)
{
	p->skew = (struct sdl_skew){ .ppm = ppm, .true_base = p->true_now, .base = p->now };
}

/* A missed deadline reveals a stall, whatever its cause, without a timer signal. */
static void count_stall(struct sdl_program *p, int64_t before)
{
	const int64_t due = p->wake_by > before ? p->wake_by : before;

	if (p->counters[COUNTER_CODE_YELLOW_ENTRY_EXIT])
		p->stalled += p->now - before;
	else if (p->now - due > LATENESS_MAX_NS)
		p->stalled += p->now - due;
}

void sdl_program_wake(struct sdl_program *p, int64_t now)
{
	if (now > p->true_now) {
		const int64_t before = p->now;

		p->true_now = now;
		p->now = sdl_skewed(&p->skew, now);
		count_stall(p, before);
	}
	links_wake(p->links);
}

int64_t sdl_program_deadline(struct sdl_program *p)
{
	int64_t timer = p->config.real_time ? timers_latest(&p->timers) : timers_first(&p->timers);
	int64_t link = links_deadline(p->links);

	p->wake_by = p->now;
	for (int k = 0; k < SIGNAL_CLASSES; k++)
		if (p->queues[k].length)
			return p->true_now;
	p->wake_by = timer < link ? timer : link;
	/* With the default SDL Link KeepAlive Interval, the links already wake it this often. */
	if (p->config.real_time && p->config.app == SDL_APP_CALLMANAGER &&
	    p->wake_by - p->now > STALL_CHECK_NS)
		p->wake_by = p->now + STALL_CHECK_NS;
	return by_true_clock(p, p->wake_by);
}

void sdl_program_stall(struct sdl_program *p, int64_t now)
{
	const int64_t own = sdl_skewed(&p->skew, now);

	if (own < p->wake_by)
		p->wake_by = own;
}
