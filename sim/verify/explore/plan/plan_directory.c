/* Directory servers and their faults. */
#include "sim/verify/explore/plan/plan_wan.h"

void plan_directory(const struct plan_drawn *d, unsigned sites, FILE *f)
{
	struct prng dice;

	prng_key(&dice, d->plan->seed, "explore", "directory");
	if (d->races || !plan_chance(&dice, sites ? 50 : 20))
		return;
	fputs("\tdirectory_servers = {", f);
	for (unsigned i = 0, n = 1 + plan_roll(&dice, 3); i < n; i++)
		fprintf(f, " { \"ldap%u\"%s },", i + 1,
			sites && plan_chance(&dice, 40) ? ", site = \"site1\"" : "");
	fputs(" },\n", f);
}

bool plan_has_directory(const struct plan_steps *s)
{
	return s->d->plan->topology->directory_servers_n > 0;
}

/* An outage shows only at a login, so one is provoked. */
void plan_directory_fault(struct plan_steps *s)
{
	const bool fails = plan_chance(&s->dice, 60);
	char server[20] = "";

	if (plan_chance(&s->dice, 25))
		snprintf(server, sizeof(server), "ldap%u",
			 1 + plan_roll(&s->dice,
				       (unsigned)s->d->plan->topology->directory_servers_n));
	plan_add(s, SIM_ON_CLUSTER, "", fails ? "fail_directory" : "restore_directory", server,
		 NULL);
	if (fails && plan_has_apps(s)) {
		const struct plan_app *app = plan_draw_asked(s).app;
		char name[SIM_NAME_SIZE];

		snprintf(name, sizeof(name), "app:%.16s", app->name);
		plan_add(s, SIM_ON_CLUSTER, "", "drop_link", name, app->managers[0], NULL);
	}
}
