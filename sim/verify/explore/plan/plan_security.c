/* Who has to connect encrypted, and how applications connect: as they should, as a rule. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <string.h>

void plan_security(struct plan_drawn *d)
{
	struct prng dice;

	prng_key(&dice, d->plan->seed, "explore", "security");
	d->secure = plan_chance(&dice, 50);
	for (unsigned u = 0; u < 2; u++)
		d->guarded[u] = plan_chance(&dice, 50);
}

/* Of their own stream: seeds without it are as they were. */
static bool guesses(const struct plan_drawn *d, unsigned *app, unsigned *times)
{
	struct prng dice;
	bool any;

	prng_key(&dice, d->plan->seed, "explore", "guesses");
	any = plan_chance(&dice, 5);
	*app = plan_roll(&dice, PLAN_APPS_MAX);
	*times = 4 + plan_roll(&dice, 5);
	return any;
}

void plan_security_guesses(struct plan_steps *s)
{
	const struct plan *p = s->d->plan;
	unsigned app, times;

	if (!guesses(s->d, &app, &times) || !p->apps_n)
		return;
	app %= (unsigned)p->apps_n;
	plan_add(s, SIM_ON_APP, p->apps[app].name, "provider_close", NULL);
	for (unsigned i = 0; i < times; i++)
		plan_add(s, SIM_ON_APP, p->apps[app].name, "provider_open", "", "guess", NULL);
	plan_add(s, SIM_ON_APP, p->apps[app].name, "provider_open", NULL);
}

void plan_security_parameters(const struct plan_drawn *d, FILE *f)
{
	struct prng dice;
	unsigned app, times;

	prng_key(&dice, d->plan->seed, "explore", "connections");
	if (guesses(d, &app, &times))
		fprintf(f, "\t\t[\"Maximum Failed Logins\"] = 2,\n");
	if (d->secure)
		fprintf(f, "\t\t[\"Cluster Security Mode\"] = 1,\n");
	if (plan_chance(&dice, 10))
		fprintf(f, "\t\t[\"Maximum CTI Connections\"] = %u,\n", 1 + plan_roll(&dice, 3));
}

void plan_security_groups(const struct plan_drawn *d, FILE *f, unsigned user)
{
	if (d->guarded[user])
		fprintf(f, ", \"Standard CTI Secure Connection\"");
}

void plan_security_app(const struct plan_drawn *d, size_t app)
{
	static const char *const keys[] = { "user1", "user2", "nobody" };
	const bool sound = d->redundant || d->races; /* these seeds need their applications */
	struct plan_app *a = &d->plan->apps[app];
	struct prng dice;
	char stream[32];
	unsigned own, other, which;

	snprintf(stream, sizeof(stream), "connection %u", (unsigned)app);
	prng_key(&dice, d->plan->seed, "explore", stream);
	own = plan_roll(&dice, 100);
	other = plan_roll(&dice, 100);
	which = plan_roll(&dice, 3);
	if (own < (d->secure && d->guarded[a->user[4] - '1'] ? (sound ? 100u : 80u) : 30u))
		memcpy(a->key, a->user, sizeof(a->key));
	if (sound)
		return;
	if (other < 8)
		snprintf(a->key, sizeof(a->key), "%s", keys[which]);
	a->wrong_password = plan_chance(&dice, 4);
}
