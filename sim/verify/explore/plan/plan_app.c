/* What applications do. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <string.h>

static const struct plan_app *an_app(struct plan_steps *s)
{
	return &s->d->plan->apps[plan_roll(&s->dice, (unsigned)s->d->plan->apps_n)];
}

/* A device of the application's user as a rule, sometimes any. */
static void draw_device(struct plan_steps *s, const struct plan_app *a, char *device, size_t size)
{
	const char *spare, *dn;
	const struct sim_topology *t = s->d->plan->topology;
	const struct sim_user *u = sim_topology_user(t, a->user);

	if (plan_spare(s, false, &spare, &dn))
		snprintf(device, size, "%s", spare);
	else if (u->devices_n && !plan_chance(&s->dice, 3))
		snprintf(device, size, "%s",
			 u->devices[plan_roll(&s->dice, (unsigned)u->devices_n)]);
	else
		snprintf(device, size, "%s",
			 t->devices[plan_roll(&s->dice, (unsigned)t->devices_n)].name);
}

void plan_app_opens(struct plan_steps *s, const struct plan_app *a, const char *device)
{
	static const char *const media[] = { "", "", "", "static", "dynamic", "none", "watch" };
	bool accept = plan_chance(&s->dice, 25);
	bool phone = !strncmp(device, "SEP", 3);
	const char *how = media[plan_roll(&s->dice, sizeof(media) / sizeof(media[0]))];

	/* Only this can be shared by several applications. */
	if (s->d->redundant && plan_chance(&s->dice, 35))
		how = "dynamic";
	plan_add(s, SIM_ON_APP, a->name, "open", device, "", phone ? "" : how,
		 accept && !phone ? "true" : "", NULL);
}

static void add_auto(struct plan_steps *s, const struct plan_app *a, const char *device)
{
	static const char *const what[] = { "answer", "accept", "off" };
	char redirect[20];
	unsigned i = plan_roll(&s->dice, 4);

	/* To phones only: two route points that redirect to each other never end. */
	snprintf(redirect, sizeof(redirect), "redirect:%u",
		 1001 + plan_roll(&s->dice, s->d->phones));
	plan_add(s, SIM_ON_APP, a->name, "auto", i < 3 ? what[i] : redirect,
		 strncmp(device, "SEP", 3) != 0 ? device : "", NULL);
}

struct plan_asked plan_draw_asked(struct plan_steps *s)
{
	struct plan_asked a = { .app = an_app(s) };
	const char *spare, *dn;

	draw_device(s, a.app, a.device, sizeof(a.device));
	plan_number(s->d, &s->dice, a.dn, sizeof(a.dn));
	if (plan_spare(s, false, &spare, &dn))
		snprintf(a.dn, sizeof(a.dn), "%s", dn);
	return a;
}

bool plan_has_apps(const struct plan_steps *s)
{
	return s->d->plan->apps_n > 0;
}

static bool user_in(const struct sim_user *u, const char *group)
{
	for (size_t i = 0; i < u->groups_n; i++)
		if (!strcmp(u->groups[i], group))
			return true;
	return false;
}

/* Most ask for what their groups allow. */
static void add_filter(struct plan_steps *s, const struct plan_app *a, const struct sim_user *u)
{
	bool park = user_in(u, "Standard CTI Allow Call Park Monitoring");
	bool keys = user_in(u, "Standard CTI Allow Reception of SRTP Key Material");

	if ((park || keys) && plan_chance(&s->dice, 70))
		plan_add(s, SIM_ON_APP, a->name, "filter",
			 park && keys ? "both"
			 : park	      ? "park"
				      : "keys",
			 NULL);
}

void plan_app_begin(struct plan_steps *s, const struct plan_app *a)
{
	const struct sim_user *u = sim_topology_user(s->d->plan->topology, a->user);

	add_filter(s, a, u);
	for (size_t k = 0; k < u->devices_n; k++)
		if (plan_chance(&s->dice, 70))
			plan_app_opens(s, a, u->devices[k]);
	if (plan_chance(&s->dice, 50))
		add_auto(s, a, "SEP");
	if (plan_chance(&s->dice, 70))
		plan_add(s, SIM_ON_APP, a->name, "devices", NULL);
}

void plan_app_open(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);

	plan_app_opens(s, a.app, a.device);
}

static void add_register(struct plan_steps *s, const struct plan_app *a, const char *device)
{
	static const char *const media[] = { "", "static", "dynamic", "none" };

	if (plan_chance(&s->dice, 40))
		plan_add(s, SIM_ON_APP, a->name, "unregister", device, NULL);
	else
		plan_add(s, SIM_ON_APP, a->name, "register", device, media[plan_roll(&s->dice, 4)],
			 NULL);
	if (plan_chance(&s->dice, 40)) { /* another change, before that one has its response */
		plan_add(s, SIM_ON_APP, a->name, "register", device, NULL);
		plan_wait(s, 0);
	}
}

void plan_app_register(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);

	/* Mostly a port or route point. */
	for (int i = 0; i < 3 && !strncmp(a.device, "SEP", 3); i++)
		draw_device(s, a.app, a.device, sizeof(a.device));
	add_register(s, a.app, a.device);
}

static void add_line_request(struct plan_steps *s, const struct plan_app *a, const char *device,
			     const char *verb)
{
	unsigned line = plan_draw_line(s, device);
	const struct sim_device *d = sim_topology_device(s->d->plan->topology, device);

	if (d)
		plan_add(s, SIM_ON_APP, a->name, verb, device, d->lines[line - 1].dn, NULL);
}

void plan_app_configures(struct plan_steps *s, const struct plan_app *a, const char *device)
{
	static const unsigned weights[] = { 6, 5, 3, 2, 2, 2 };

	switch (plan_weighted(&s->dice, weights, sizeof(weights) / sizeof(weights[0]))) {
	case 0:
		plan_app_opens(s, a, device);
		break;
	case 1:
		plan_add(s, SIM_ON_APP, a->name, "close", device, NULL);
		break;
	case 2:
		add_register(s, a, device);
		break;
	case 3:
		add_line_request(s, a, device, "lineopen");
		break;
	case 4:
		add_line_request(s, a, device, "lineclose");
		break;
	default:
		plan_add(s, SIM_ON_APP, a->name, "autoaccept", device,
			 plan_chance(&s->dice, 60) ? "on" : "off", NULL);
		break;
	}
}

void plan_app_auto(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);

	add_auto(s, a.app, a.device);
}

unsigned plan_draw_line(struct plan_steps *s, const char *device)
{
	const struct sim_device *d = sim_topology_device(s->d->plan->topology, device);

	return d && d->lines_n > 1 && plan_chance(&s->dice, 30) ? 2 : 1;
}

void plan_app_call(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);

	unsigned line = plan_draw_line(s, a.device);
	const struct sim_device *d = sim_topology_device(s->d->plan->topology, a.device);

	plan_add(s, SIM_ON_APP, a.app->name, "call", a.device, a.dn,
		 line > 1 ? d->lines[line - 1].dn : NULL, NULL);
}

void plan_app_line(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);
	const char *verb = plan_chance(&s->dice, 50) ? "lineclose" : "lineopen";

	add_line_request(s, a.app, a.device, verb);
}

void plan_app_provider(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);
	bool closes = plan_chance(&s->dice, 40);
	const char *verb = plan_chance(&s->dice, 15) ? "capabilities"
			   : closes		     ? "provider_close"
						     : "provider_open";

	plan_add(s, SIM_ON_APP, a.app->name, verb, NULL);
	if (!closes)
		plan_add(s, SIM_ON_APP, a.app->name, "devices", NULL);
	if (!closes || plan_chance(&s->dice, 30))
		return;
	plan_add(s, SIM_ON_APP, a.app->name, "provider_open", NULL);
	plan_app_begin(s, a.app);
}

/* What its user may not, is refused. */
void plan_app_acquire(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);
	const struct sim_topology *t = s->d->plan->topology;
	const char *device = t->devices[plan_roll(&s->dice, (unsigned)t->devices_n)].name;
	const char *verb = plan_chance(&s->dice, 60) ? "acquire" : "deacquire";

	plan_add(s, SIM_ON_APP, a.app->name, verb, device, NULL);
}

void plan_app_filter(struct plan_steps *s)
{
	static const char *const what[] = { "none", "park", "keys", "both", "park", "both" };
	struct plan_asked a = plan_draw_asked(s);
	unsigned i = plan_roll(&s->dice, sizeof(what) / sizeof(what[0]));

	plan_add(s, SIM_ON_APP, a.app->name, "filter", what[i], NULL);
}

void plan_app_close(struct plan_steps *s)
{
	struct plan_asked a = plan_draw_asked(s);

	plan_add(s, SIM_ON_APP, a.app->name, "close", a.device, NULL);
}
