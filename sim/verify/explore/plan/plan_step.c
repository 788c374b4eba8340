/* The steps of a plan: kinds of them by their weights, one after the other. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/verify/explore/plan/plan_wan.h"

#define MS_NS	       1000000LL
#define EPISODE_WEIGHT 120 /* all other kinds together have about 500 */

void plan_add(struct plan_steps *s, enum sim_subject subject, const char *who, const char *verb,
	      ...)
{
	struct plan *p = s->d->plan;
	struct plan_step *step;
	va_list ap;
	const char *text;
	unsigned i = 0;

	if (p->steps_n == PLAN_STEPS_MAX ||
	    (p->steps_n == PLAN_STEPS_USUAL && !s->d->races && !plan_seed_model(p->seed)))
		return;
	step = &p->steps[p->steps_n++];
	memset(step, 0, sizeof(*step));
	step->verb = sim_verb(subject, verb);
	snprintf(step->subject, sizeof(step->subject), "%s", who);
	va_start(ap, verb);
	while ((text = va_arg(ap, const char *)) && i < PLAN_ARGS_MAX)
		snprintf(step->args[i++], sizeof(step->args[0]), "%s", text);
	va_end(ap);
	switch (plan_roll(&s->dice, 10) + s->hurry * 2) {
	case 0:
		step->after_ns = (int64_t)plan_roll(&s->dice, 8000) * MS_NS;
		break;
	case 1:
	case 2:
	case 3:
		step->after_ns = (int64_t)plan_roll(&s->dice, 1000) * MS_NS;
		break;
	case 12:
	case 13:
		step->after_ns = 0;
		break;
	default:
		step->after_ns = (int64_t)plan_roll(&s->dice, 60000) * 1000;
		break;
	}
}

void plan_wait(struct plan_steps *s, int64_t ns)
{
	struct plan *p = s->d->plan;

	if (p->steps_n)
		p->steps[p->steps_n - 1].after_ns = ns;
}

void plan_name_programs(struct plan_steps *s)
{
	struct plan_drawn *d = s->d;

	for (unsigned n = 1; n <= d->nodes; n++) {
		snprintf(s->programs[s->programs_n++].name, 32, "ccm%u:callmanager", n);
		snprintf(s->programs[s->programs_n++].name, 32, "ccm%u:ctimanager", n);
	}
	s->servers_n = s->programs_n;
	snprintf(s->programs[s->programs_n++].name, 32, "phones");
	for (size_t i = 0; i < d->plan->apps_n; i++)
		snprintf(s->programs[s->programs_n++].name, 32, "app:%.16s", d->plan->apps[i].name);
	if (d->shipped)
		snprintf(s->programs[s->programs_n++].name, 32, "%s", plan_shipped_program(d));
}

/* Swarm: each seed has its own kinds of steps at its own rates. */
static void draw_weights(struct plan_steps *s, unsigned *weights)
{
	static const unsigned off_percent[] = { [PLAN_WORK] = 15,
						[PLAN_CHANGE] = 50,
						[PLAN_FAULT] = 45,
						[PLAN_DELAY] = 45,
						[PLAN_RECOVERY] = 15 };
	const struct plan_kind *kinds;
	size_t n = plan_kinds(&kinds);
	struct prng dice;
	bool calm;

	prng_key(&dice, s->d->plan->seed, "explore", "swarm");
	calm = plan_chance(&dice, 15) && !s->d->redundant;
	for (size_t i = 0; i < n; i++) {
		/* By its name, so that one more kind leaves the others as they are. */
		struct prng own;
		bool off;
		unsigned times;

		prng_key(&own, s->d->plan->seed, "swarm", kinds[i].name);
		off = plan_chance(&own, off_percent[kinds[i].class]);
		times = 1 + plan_roll(&own, 4);
		off = off || (calm && kinds[i].class >= PLAN_FAULT);
		off = off || (s->d->crashes_only && kinds[i].class == PLAN_DELAY);
		off = off || (s->d->unchanged && kinds[i].class == PLAN_CHANGE);
		/* Other seeds are as they would be without these kinds. */
		off = off || (kinds[i].possible == plan_has_shipped && !plan_has_shipped(s));
		off = off || (kinds[i].possible == plan_has_desk && !plan_has_desk(s));
		off = off || (kinds[i].possible == plan_has_hunting && !plan_has_hunting(s));
		off = off || (kinds[i].possible == plan_has_outside && !plan_has_outside(s));
		off = off || (kinds[i].possible == plan_has_sites && !plan_has_sites(s));
		off = off || (kinds[i].possible == plan_has_logins && !plan_has_logins(s));
		off = off || (kinds[i].possible == plan_has_directory && !plan_has_directory(s));
		weights[i] = off ? 0 : kinds[i].weight * times;
		if (kinds[i].class == PLAN_RECOVERY && !calm)
			weights[i] += 8;
		if (kinds[i].act == plan_episode)
			weights[i] = s->d->redundant ? EPISODE_WEIGHT * times : 0;
	}
	weights[0] += 1; /* never all of them are zero */
	s->hurry = plan_roll(&dice, 3);
}

void plan_steps(struct plan_drawn *d)
{
	struct plan_steps s = { .d = d };
	const struct plan_kind *kinds;
	size_t kinds_n = plan_kinds(&kinds);
	unsigned weights[PLAN_KINDS_MAX];
	unsigned n;

	prng_key(&s.dice, d->plan->seed, "explore", "steps");
	plan_name_programs(&s);
	if (d->races) {
		plan_races(&s);
		return;
	}
	draw_weights(&s, weights);
	for (size_t i = 0; i < d->plan->apps_n; i++)
		plan_app_begin(&s, &d->plan->apps[i]);
	plan_outside_begin(&s);
	n = d->redundant ? 5 + plan_roll(&s.dice, 35) : 10 + plan_roll(&s.dice, 90);
	for (unsigned i = 0; i < n; i++) {
		if (i == n / 2)
			plan_security_guesses(&s);
		const struct plan_kind *k =
			&kinds[plan_weighted(&s.dice, weights, (unsigned)kinds_n)];

		if (!k->possible || k->possible(&s))
			k->act(&s);
	}
}
