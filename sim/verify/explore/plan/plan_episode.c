/*
 * Episodes: one device is made to fail over, rehome or be reopened, and further requests and faults
 * for that device arrive while it does.
 *
 * These phases last a few milliseconds, so independent random steps almost never meet them, and the
 * state table rows of their states would stay untaken. The waits within an episode are spread evenly
 * over the orders of magnitude from 30 microseconds to 60 milliseconds.
 */
#include "sim/verify/explore/plan/plan_private.h"

#include <string.h>

#define MS_NS 1000000LL

struct episode {
	struct plan_steps *s;
	const struct sim_device *device;
	const struct sim_group *group; /* as it was at first */
	const struct plan_app *app;    /* does most of the requests */
	int64_t scale_ns;	       /* the shortest wait */
};

bool plan_is_redundant(const struct plan_steps *s)
{
	return s->d->redundant;
}

static unsigned roll(const struct episode *e, size_t below)
{
	return plan_roll(&e->s->dice, (unsigned)below);
}

static bool chance(const struct episode *e, unsigned percent)
{
	return plan_chance(&e->s->dice, percent);
}

static const struct plan_app *any_app(const struct episode *e)
{
	return chance(e, 60) ? e->app : &e->s->d->plan->apps[roll(e, e->s->d->plan->apps_n)];
}

/* ---- the programs involved, by their place in the list ------------------------------- */

static unsigned callmanager_at(const struct episode *e, const char *node)
{
	return 2 * (unsigned)(sim_topology_node(e->s->d->plan->topology, node) - 1);
}

static bool runs(const struct episode *e, unsigned program)
{
	return !e->s->programs[program].down && !e->s->programs[program].frozen;
}

/* Usually the one that has the device. */
static unsigned a_member(const struct episode *e)
{
	size_t i = chance(e, 70) ? 0 : roll(e, e->group->nodes_n);

	while (i + 1 < e->group->nodes_n && !runs(e, callmanager_at(e, e->group->nodes[i])))
		i++;
	return callmanager_at(e, e->group->nodes[i]);
}

/* Usually one that an application is using. */
static unsigned a_ctimanager(const struct episode *e)
{
	const struct plan_app *a = any_app(e);
	size_t i = chance(e, 60) ? 0 : roll(e, a->managers_n);

	while (i + 1 < a->managers_n && !runs(e, callmanager_at(e, a->managers[i]) + 1))
		i++;
	return callmanager_at(e, a->managers[i]) + 1;
}

static unsigned an_app(const struct episode *e)
{
	return e->s->servers_n + 1 + (unsigned)(any_app(e) - e->s->d->plan->apps);
}

/* A link that carries the device's signals, or its registration between members. */
static void a_link(const struct episode *e, unsigned *a, unsigned *b)
{
	unsigned kind = roll(e, 10);

	*a = kind < 2 ? a_ctimanager(e) : a_member(e);
	*b = kind < 2	? an_app(e)
	     : kind < 7 ? a_ctimanager(e)
	     : kind < 9 ? callmanager_at(e, e->group->nodes[roll(e, e->group->nodes_n)])
			: e->s->servers_n;
	if (chance(e, 50)) {
		unsigned first = *a;

		*a = *b;
		*b = first;
	}
}

/* ---- what sets the device in motion -------------------------------------------------- */

static void end_program(const struct episode *e, unsigned program)
{
	unsigned how = roll(e, 10);

	if (!runs(e, program))
		plan_strike(e->s, program, e->s->programs[program].frozen ? "thaw" : "start");
	else if (how < 2 && program < e->s->servers_n)
		plan_add(e->s, SIM_ON_CLUSTER, "", "restart", e->s->programs[program].name, "",
			 "true", NULL);
	else
		plan_strike(e->s, program, how < 8 ? "kill" : "term");
}

/* The best member returns, which starts a rehome. */
static bool start_member(const struct episode *e)
{
	for (size_t i = 0; i < e->group->nodes_n; i++) {
		unsigned member = callmanager_at(e, e->group->nodes[i]);

		if (!runs(e, member)) {
			end_program(e, member);
			return true;
		}
	}
	return false;
}

static void break_link(const struct episode *e)
{
	unsigned a, b;

	a_link(e, &a, &b);
	if (chance(e, 50))
		plan_impair(e->s, a, b, NULL);
	else if (a != b)
		plan_add(e->s, SIM_ON_CLUSTER, "", "drop_link", e->s->programs[a].name,
			 e->s->programs[b].name, chance(e, 30) ? "true" : "", NULL);
}

static void reconfigure(const struct episode *e)
{
	const char *name = e->device->name;
	unsigned what = roll(e, 12);
	const char *user = any_app(e)->user;
	char nodes[32];

	plan_members(e->s->d, &e->s->dice, nodes, sizeof(nodes));
	if (what < 3)
		plan_add(e->s, SIM_ON_CLUSTER, "", "set_group", e->group->name, nodes, NULL);
	else if (what < 4)
		plan_add(e->s, SIM_ON_CLUSTER, "", "set_device", name, "",
			 chance(e, 50) ? "restricted" : "allowed", NULL);
	else if (what < 6)
		plan_add(e->s, SIM_ON_CLUSTER, "", chance(e, 60) ? "dissociate" : "associate", user,
			 name, NULL);
	else if (what < 10)
		plan_change_line(e->s, e->device);
	else
		plan_add(e->s, SIM_ON_CLUSTER, "", "reset", name, NULL);
}

static void disturb(const struct episode *e)
{
	bool delays = !e->s->d->crashes_only;
	const unsigned weights[] = {
		6, 8, 4, 2, 2, delays ? 6 : 0, delays ? 1 : 0, e->s->d->unchanged ? 0 : 4
	};
	unsigned program;

	switch (plan_weighted(&e->s->dice, weights, sizeof(weights) / sizeof(weights[0]))) {
	case 0:
		end_program(e, a_member(e));
		break;
	case 1:
		if (!start_member(e))
			end_program(e, a_member(e));
		break;
	case 2:
		end_program(e, a_ctimanager(e));
		break;
	case 3:
		end_program(e, chance(e, 75) ? an_app(e) : e->s->servers_n);
		break;
	case 4:
		plan_fault_recover(e->s);
		break;
	case 5:
		break_link(e);
		break;
	case 6:
		program = chance(e, 50) ? a_member(e) : a_ctimanager(e);
		if (runs(e, program))
			plan_strike(e->s, program, "freeze");
		break;
	default:
		reconfigure(e);
		break;
	}
}

/* ---- what happens to it meanwhile ---------------------------------------------------- */

static void any_phone(const struct episode *e, const char *verb, const char *number)
{
	char phone[20];

	snprintf(phone, sizeof(phone), "SEP%012u", 1 + roll(e, e->s->d->phones));
	plan_add(e->s, SIM_ON_PHONE, phone, verb, number, NULL);
}

static void use_calls(const struct episode *e)
{
	static const char *const verbs[] = { "answer", "answer", "drop", "drop", "hold" };
	const char *app = any_app(e)->name;
	unsigned what = roll(e, 10);
	char dn[12];

	snprintf(dn, sizeof(dn), "%u", 1001 + roll(e, e->s->d->phones));
	if (what < 3)
		any_phone(e, "call", e->device->lines[0].dn);
	else if (what < 4)
		any_phone(e, "hangup", NULL);
	else if (what < 5)
		plan_add(e->s, SIM_ON_APP, app, "call", e->device->name, dn, NULL);
	else
		plan_add(e->s, SIM_ON_APP, app, verbs[what - 5], e->device->name, NULL);
}

/* Gives the steps from `first` on the short waits of the episode. */
static void hurry(const struct episode *e, size_t first)
{
	struct plan *p = e->s->d->plan;

	for (size_t i = first; i < p->steps_n; i++) {
		int64_t ns = e->scale_ns << roll(e, chance(e, 70) ? 6 : 11);

		p->steps[i].after_ns = (ns + ns * roll(e, 100) / 100) / 1000 * 1000;
	}
}

/* ---- the kinds of episodes ----------------------------------------------------------- */

/* A slow link keeps the device in its transient states for longer. */
static void slow_down(struct episode *e, unsigned a, unsigned b, unsigned ms)
{
	char delay[20];

	snprintf(delay, sizeof(delay), "%ums", ms);
	plan_impair(e->s, a, b, delay);
	e->scale_ns = ms * MS_NS / 16;
}

static void meanwhile(const struct episode *e, unsigned disturb_percent)
{
	for (unsigned n = 1 + roll(e, 6); n > 0; n--)
		if (chance(e, disturb_percent))
			disturb(e);
		else if (chance(e, 60))
			plan_app_configures(e->s, any_app(e), e->device->name);
		else
			use_calls(e);
}

static void any_trigger(struct episode *e)
{
	unsigned a, b;
	size_t first;

	a_link(e, &a, &b);
	if (!e->s->d->crashes_only && chance(e, 40))
		slow_down(e, a, b, 5u << roll(e, 8));
	first = e->s->d->plan->steps_n + 1;
	if (chance(e, 25))
		plan_app_configures(e->s, any_app(e), e->device->name);
	else
		disturb(e);
	meanwhile(e, 20);
	hurry(e, first);
}

/* The application changes its mind, and loses further CTIManagers, while its devices are reopened. */
static void reopening(struct episode *e)
{
	unsigned app = e->s->servers_n + 1 + (unsigned)(e->app - e->s->d->plan->apps);
	unsigned ms = 5u << roll(e, 6);
	size_t first;

	for (size_t i = 0; i < e->app->managers_n && !e->s->d->crashes_only; i++)
		slow_down(e, app, callmanager_at(e, e->app->managers[i]) + 1, ms);
	e->scale_ns *= 4;
	first = e->s->d->plan->steps_n + 1;
	for (unsigned n = 1 + roll(e, 2); n > 0; n--) {
		end_program(e, a_ctimanager(e));
		meanwhile(e, 10);
	}
	hurry(e, first);
}

/* A program that pauses briefly then finds many signals in its queue, and interleaves their handling.
 * Otherwise a simulated program finishes with each signal before the next one arrives. */
static void backlog(struct episode *e)
{
	unsigned program = chance(e, 65) ? a_member(e) : a_ctimanager(e);
	size_t first = e->s->d->plan->steps_n + 1;

	if (!runs(e, program))
		return;
	plan_add(e->s, SIM_ON_CLUSTER, "", "freeze", e->s->programs[program].name, NULL);
	if (chance(e, 50) && !start_member(e) && !e->s->d->unchanged)
		reconfigure(e);
	meanwhile(e, 15);
	plan_add(e->s, SIM_ON_CLUSTER, "", "thaw", e->s->programs[program].name, "", "true", NULL);
	e->scale_ns = 300000;
	hurry(e, first);
}

static void close_everywhere(const struct episode *e)
{
	const struct plan *p = e->s->d->plan;

	for (size_t i = 0; i < p->apps_n; i++)
		plan_add(e->s, SIM_ON_APP, p->apps[i].name, "close", e->device->name, NULL);
}

/* A program pauses in the middle of giving up the device. Requests then arrive between two of its
 * internal signals, as they can on a real machine. */
static void interruption(struct episode *e)
{
	static const char *const callmanager[] = { "CcLineCloseReq", "CcLineCloseRes",
						   "DaUnregisterReq", "DaUnregisterRes" };
	static const char *const ctimanager[] = { "CtiDeviceCloseDeviceRes",
						  "CtiDeviceUnregisterNotify", "DeviceClose" };
	bool member = chance(e, 75);
	unsigned program = member ? a_member(e) : a_ctimanager(e);
	const char *name = e->s->programs[program].name;
	const char *signal = member ? callmanager[roll(e, 4)] : ctimanager[roll(e, 3)];
	char fault[PLAN_ARG_SIZE];
	size_t first;

	if (!runs(e, program))
		return;
	if (chance(e, 70))
		plan_app_opens(e->s, e->app, e->device->name);
	snprintf(fault, sizeof(fault), "freeze %s", name);
	plan_add(e->s, SIM_ON_CLUSTER, "", "at", name, signal, fault, "1", "before_handled", NULL);
	first = e->s->d->plan->steps_n;
	if (chance(e, 40))
		close_everywhere(e);
	else if (!start_member(e))
		plan_add(e->s, SIM_ON_CLUSTER, "", "reset", e->device->name, NULL);
	meanwhile(e, 5);
	plan_add(e->s, SIM_ON_CLUSTER, "", "thaw", name, "", "true", NULL);
	e->scale_ns = 2 * MS_NS;
	hurry(e, first);
}

void plan_episode(struct plan_steps *s)
{
	struct plan *p = s->d->plan;
	struct episode e = { .s = s, .scale_ns = 30000 };
	unsigned kind = roll(&e, s->d->crashes_only ? 7 : 14);
	size_t n;

	e.app = &p->apps[roll(&e, p->apps_n)];
	e.device = &p->topology->devices[roll(&e, p->topology->devices_n)];
	if (e.device->kind == SIM_PHONE && chance(&e, 50))
		e.device = &p->topology->devices[roll(&e, p->topology->devices_n)];
	e.group = sim_topology_group_of(p->topology, e.device);
	if (chance(&e, 35)) {
		any_phone(&e, "call", e.device->lines[0].dn);
		if (chance(&e, 60))
			plan_add(s, SIM_ON_APP, any_app(&e)->name, "answer", e.device->name, NULL);
	}
	if (kind < 5)
		any_trigger(&e);
	else if (kind < 7)
		reopening(&e);
	else if (kind < 10)
		backlog(&e);
	else
		interruption(&e);
	n = p->steps_n;
	if (!s->d->crashes_only && chance(&e, 35))
		plan_fault_recover(s);
	/* Long enough for a cut or a freeze to be detected. */
	if (p->steps_n > n)
		p->steps[n].after_ns = (3000 + roll(&e, 6000)) * MS_NS;
}
