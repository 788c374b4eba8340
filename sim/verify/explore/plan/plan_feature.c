/* What applications and users do with calls beyond making and ending them: transfer, conference,
 * forwarding, data. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <string.h>

void plan_app_redirect_held(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);
	const char *css = plan_chance(&s->dice, 50) ? "address" : "";
	unsigned original = plan_roll(&s->dice, 3);

	if (plan_chance(&s->dice, 70))
		plan_talk(s, &a);
	plan_add(s, SIM_ON_APP, a.app->name, "hold", a.device, NULL);
	plan_add(s, SIM_ON_APP, a.app->name, "redirect", a.device, a.dn, "", "", "", css,
		 original == 1 ? "1001" : "", original == 2 ? "true" : "", NULL);
}

/* ---- shared lines -------------------------------------------------------------------- */

/* The next device after that index, in a circle, that has the first phone's number. */
static size_t next_sharer(const struct sim_topology *t, size_t i)
{
	do
		i = (i + 1) % t->devices_n;
	while (strcmp(t->devices[i].lines[0].dn, t->devices[0].lines[0].dn) != 0);
	return i;
}

bool plan_has_shared_line(const struct plan_steps *s)
{
	return plan_has_apps(s) && next_sharer(s->d->plan->topology, 0) != 0;
}

/* One phone holds a call, and another one of the line does something with it. */
void plan_shared_move(struct plan_steps *s)
{
	const struct sim_topology *t = s->d->plan->topology;
	struct plan_asked a = plan_draw_asked(s);
	size_t holder = next_sharer(t, plan_roll(&s->dice, s->d->phones));
	const char *other = t->devices[next_sharer(t, holder)].name;
	unsigned what = plan_roll(&s->dice, 8);

	snprintf(a.device, sizeof(a.device), "%s", t->devices[holder].name);
	if (plan_chance(&s->dice, 70))
		plan_talk(s, &a);
	plan_add(s, SIM_ON_PHONE, a.device, "hold", NULL);
	if (what < 2)
		plan_add(s, SIM_ON_APP, a.app->name, what ? "redirect" : "transfer", other, a.dn,
			 NULL);
	else if (what < 6)
		plan_add(s, SIM_ON_APP, a.app->name, what == 2 ? "drop" : "retrieve", other, NULL);
	else
		plan_add(s, SIM_ON_PHONE, other, "resume", NULL);
}

/* ---- lines and devices --------------------------------------------------------------- */

static void any_phone(struct plan_steps *s, char *phone, size_t size)
{
	snprintf(phone, size, "SEP%012u", 1 + plan_roll(&s->dice, s->d->phones));
}

void plan_phone_qrt(struct plan_steps *s)
{
	char phone[20];

	any_phone(s, phone, sizeof(phone));
	plan_add(s, SIM_ON_PHONE, phone, "qrt", "2", NULL);
}
