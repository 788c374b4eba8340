#include "sim/verify/explore/sweep.h"

#include <stdio.h>
#include <string.h>

#include "sim/host/process_types.h"

#define MS_NS	       INT64_C(1000000)
#define RECOVERY_STEPS 3 /* the waits after a fault that are recorded */
#define FURTHER_STEPS  6 /* that a variation keeps after its fault, if they follow quickly */

/* A program cannot pause at the signals of its database workers. */
static bool is_point(const struct sdl_record_entry *e)
{
	const struct sdl_type *type = e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN
					      ? sim_type_of(NULL, e->app, e->to.type)
					      : NULL;

	return type && !type->serve;
}

static void take(void *arg, const struct sdl_record_entry *e)
{
	struct sweep *s = arg;
	const struct sim_program *p;
	struct sweep_point point = { s->steps, e->time_ns - s->step_ns, 0, e->number, 1 };

	if (s->aim)
		aim_record(s->aim, e, s->steps, s->step_ns);
	if (s->aim || s->steps >= s->recovery_ends || s->points_n == SWEEP_POINTS_MAX ||
	    !is_point(e) || !(p = sim_host_program_at(s->host, e->node, e->app)))
		return;
	while (point.program < s->programs_n && strcmp(s->programs[point.program], p->name) != 0)
		point.program++;
	if (point.program == SWEEP_PROGRAMS_MAX)
		return;
	if (point.program == s->programs_n)
		snprintf(s->programs[s->programs_n++], sizeof(s->programs[0]), "%.31s", p->name);
	for (size_t i = s->points_n; i-- > 0 && s->points[i].steps == s->steps;)
		point.nth +=
			s->points[i].program == point.program && s->points[i].signal == e->number;
	s->points[s->points_n++] = point;
}

static void skip(void *arg, const struct sdl_record_entry *e)
{
	(void)arg;
	(void)e;
}

void sweep_record(struct sweep *s, struct sim_host *host, const struct plan *plan, size_t steps,
		  bool begins)
{
	if (!s->reader)
		s->reader = sim_reader_new(host);
	s->host = host;
	s->steps = steps;
	sim_reader_read(s->reader, begins ? skip : take, s);
	if (!begins)
		return;
	s->step_ns = sim_host_now(host);
	if (plan->steps[steps - 1].verb->where & SIM_FAULT)
		s->recovery_ends = steps + RECOVERY_STEPS;
}

size_t sweep_draw(const struct sweep *s, struct prng *dice)
{
	unsigned times[SIGNAL_COUNT] = { 0 };
	size_t chosen = 0, signals = 0;

	for (size_t i = 0; i < s->points_n; i++) {
		const uint16_t signal = s->points[i].signal;

		if (times[signal]++
			    ? signal == s->points[chosen].signal && !prng_below(dice, times[signal])
			    : !prng_below(dice, ++signals))
			chosen = i;
	}
	return chosen;
}

bool sweep_vary(const struct sweep *s, struct plan *p, size_t point, unsigned victim,
		enum sweep_fault fault)
{
	const struct sweep_point *at = &s->points[point];
	const char *program = s->programs[at->program], *name = s->programs[victim];
	int64_t wait_ns = at->wait_ns + 2 * MS_NS;
	struct plan_step *step;
	size_t n = at->steps;

	if ((fault == SWEEP_CUT && victim == at->program) || n + FURTHER_STEPS + 2 > PLAN_STEPS_MAX)
		return false;
	for (;
	     n < p->steps_n && n < at->steps + FURTHER_STEPS && p->steps[n].after_ns < 100 * MS_NS;
	     n++)
		wait_ns = 2 * MS_NS;
	p->steps_n = n;
	step = plan_insert(p, at->steps, "at", program);
	snprintf(step->args[1], PLAN_ARG_SIZE, "%s", signal_def(at->signal)->name);
	if (fault == SWEEP_CUT)
		snprintf(step->args[2], PLAN_ARG_SIZE, "cut %.28s %.28s", program, name);
	else
		snprintf(step->args[2], PLAN_ARG_SIZE, "%s %s",
			 fault == SWEEP_KILL ? "kill" : "freeze", name);
	snprintf(step->args[3], PLAN_ARG_SIZE, "%u", at->nth);
	p->rest_ns = (wait_ns / MS_NS + 1) * MS_NS + (fault == SWEEP_PAUSE ? 0 : plan_quiet_ns(p));
	if (fault == SWEEP_PAUSE || fault == SWEEP_FREEZE) {
		step = plan_insert(p, p->steps_n, "thaw", name);
		snprintf(step->args[2], PLAN_ARG_SIZE, "true");
		step->after_ns = p->rest_ns;
		p->rest_ns = 0;
	}
	return true;
}
