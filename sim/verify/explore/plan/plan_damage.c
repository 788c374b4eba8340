/* What fails around programs: the database, clocks, restarts, and any fault while a program stands at
 * a signal. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <string.h>

/* ---- the database, clocks ------------------------------------------------------------- */

void plan_fault_database(struct plan_steps *s)
{
	bool *kind = plan_chance(&s->dice, 60) ? &s->locked : &s->full;

	if (*kind)
		return;
	*kind = true;
	plan_add(s, SIM_ON_CLUSTER, "", kind == &s->locked ? "lock_database" : "fill_disk", NULL);
}

/* As wrong as clocks of machines are, and worse. */
void plan_fault_skew(struct plan_steps *s)
{
	static const char *const rates[] = { "300ppm", "-300ppm", "2%", "-2%", "10%", "-10%" };
	unsigned i = plan_roll(&s->dice, s->programs_n);
	const char *rate = rates[plan_roll(&s->dice, sizeof(rates) / sizeof(rates[0]))];

	s->programs[i].skewed = true;
	plan_add(s, SIM_ON_CLUSTER, "", "skew", s->programs[i].name, rate, NULL);
}

bool plan_damage_mend(struct plan_steps *s)
{
	if (s->locked || s->full) {
		bool *kind = s->locked ? &s->locked : &s->full;

		plan_add(s, SIM_ON_CLUSTER, "",
			 kind == &s->locked ? "unlock_database" : "free_disk", NULL);
		*kind = false;
		return true;
	}
	for (unsigned i = 0; i < s->programs_n; i++)
		if (s->programs[i].skewed) {
			s->programs[i].skewed = false;
			plan_add(s, SIM_ON_CLUSTER, "", "skew", s->programs[i].name, "0", NULL);
			return true;
		}
	return false;
}

/* ---- programs ------------------------------------------------------------------------- */

/* It is back before others have noticed that it was gone, or not quite. */
void plan_fault_restart(struct plan_steps *s)
{
	unsigned i = plan_roll(&s->dice, plan_chance(&s->dice, 85) ? s->servers_n : s->programs_n);

	if (s->programs[i].down)
		return;
	s->programs[i].frozen = s->programs[i].doomed = false;
	plan_add(s, SIM_ON_CLUSTER, "", "restart", s->programs[i].name, "", "true", NULL);
}

/* ---- at a signal ---------------------------------------------------------------------- */

/* What strikes, as it is typed; of programs that live as far as is known. */
static bool draw_fault(struct plan_steps *s, char *text, size_t size)
{
	static const char *const on_one[] = { "kill", "term", "freeze", "restart" };
	static const char *const on_two[] = { "cut", "drop_link" };
	unsigned kind = plan_roll(&s->dice, s->d->crashes_only ? 4 : 8);
	unsigned a = plan_roll(&s->dice, s->servers_n);
	unsigned b = plan_roll(&s->dice, s->servers_n + 1);
	bool one_way = plan_chance(&s->dice, 40);

	if (kind == 2 && s->d->crashes_only)
		kind = 0;
	if (kind < 4) {
		if (s->programs[a].down || s->programs[a].frozen)
			return false;
		s->programs[a].doomed = kind < 2;
		s->programs[a].frozen = kind == 2;
		snprintf(text, size, "%s %s%s", on_one[kind], s->programs[a].name,
			 kind == 3 ? " --no-wait" : "");
		return true;
	}
	if (kind < 7) {
		if (a == b)
			return false;
		snprintf(text, size, "%s %s %s%s", on_two[kind / 6], s->programs[a].name,
			 s->programs[b].name, one_way ? " --one-way" : "");
		return true;
	}
	if (s->locked)
		return false;
	s->locked = true;
	snprintf(text, size, "lock_database");
	return true;
}

void plan_fault_at(struct plan_steps *s)
{
	static const char *const moments[] = { "before_sent", "after_sent", "before_handled",
					       "after_handled" };
	unsigned i = plan_roll(&s->dice, s->servers_n + 1);
	const char *signal = plan_signal(s, i);
	const char *moment = moments[plan_roll(&s->dice, 4)];
	char fault[PLAN_ARG_SIZE], nth[12];

	snprintf(nth, sizeof(nth), "%u", 1 + plan_roll(&s->dice, 3));
	if (s->programs[i].down || !draw_fault(s, fault, sizeof(fault)))
		return;
	plan_add(s, SIM_ON_CLUSTER, "", "at", s->programs[i].name, signal, fault, nth, moment,
		 NULL);
}
