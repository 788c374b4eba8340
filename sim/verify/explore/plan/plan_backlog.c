/*
 * Backlogs: a program is frozen while a phone or a provider is about to change its state, and then
 * finds the requests and keys of that time in its queue, behind the timers that have expired.
 */
#include "sim/verify/explore/plan/plan_private.h"

#include <string.h>

#define MS_NS	 INT64_C(1000000)
#define COUNT(a) (unsigned)(sizeof(a) / sizeof((a)[0]))

struct backlog {
	struct plan_steps *s;
	const struct plan_app *app;
	const struct sim_device *device, *caller, *third;
};

static unsigned roll(const struct backlog *b, unsigned below)
{
	return plan_roll(&b->s->dice, below);
}

static void request(const struct backlog *b, const char *verb, const char *number, int64_t wait_ms)
{
	plan_add(b->s, SIM_ON_APP, b->app->name, verb, b->device->name, number, NULL);
	plan_wait(b->s, wait_ms * MS_NS);
}

static void press(const struct backlog *b, const struct sim_device *phone, const char *key,
		  const char *number, int64_t wait_ms)
{
	plan_add(b->s, SIM_ON_PHONE, phone->name, key, number, NULL);
	plan_wait(b->s, wait_ms * MS_NS);
}

/* Up to a held call and a second one, because an application sends only what suits its calls. */
static void make_calls(const struct backlog *b, unsigned stage)
{
	if (stage > 0)
		press(b, b->caller, "call", b->device->lines[0].dn, 20);
	if (stage > 1)
		request(b, "answer", NULL, 20);
	if (stage > 3)
		request(b, roll(b, 2) ? "consult" : "conference",
			stage > 4 ? b->third->lines[0].dn : NULL, 20);
	if (stage > 5)
		press(b, b->third, "answer", NULL, 20);
}

/* A trailing '+' marks those that take a number. */
static void burst(const struct backlog *b, unsigned n)
{
	static const char *const requests[] = {
		"accept",	"answer",    "drop",	 "hold",	"retrieve",
		"redirect+",	"transfer+", "consult+", "conference+", "complete",
		"join",		"park",	     "dial+",	 "dtmf+",	"direct_transfer",
		"setrtp",	"unpark+",   "pickup",	 "forward",	"call+",
		"passthrough+", "forwarded"
	};
	static const char *const keys[] = { "offhook", "dial+",	 "call+",    "answer",	"hangup",
					    "hold",    "resume", "transfer", "dirtrfr", "park" };
	const unsigned first = roll(b, COUNT(requests)), pressed = roll(b, 6);

	for (unsigned i = 0; i < n; i++) {
		const bool key = b->device->kind == SIM_PHONE && roll(b, 8) < pressed;
		const char *what = key ? keys[roll(b, COUNT(keys))]
				       : requests[(first + 5 * i) % COUNT(requests)];
		const char *number = strchr(what, '+') ? b->third->lines[0].dn : NULL;
		char verb[20];

		snprintf(verb, sizeof(verb), "%.*s", (int)strcspn(what, "+"), what);
		if (key)
			press(b, roll(b, 4) ? b->device : b->caller, verb, number, 1);
		else
			request(b, verb, number, 1);
	}
}

static void on_cluster(const struct backlog *b, const char *verb, const char *what,
		       const char *other)
{
	plan_add(b->s, SIM_ON_CLUSTER, "", verb, what, other, NULL);
	plan_wait(b->s, 5 * MS_NS);
}

/* NULL: at once. */
static void freeze_at(const struct backlog *b, const char *program, const char *signal)
{
	char fault[PLAN_ARG_SIZE];

	snprintf(fault, sizeof(fault), "freeze %s", program);
	if (signal)
		plan_add(b->s, SIM_ON_CLUSTER, "", "at", program, signal, fault, NULL);
	else
		plan_add(b->s, SIM_ON_CLUSTER, "", "freeze", program, NULL);
	plan_wait(b->s, 20 * MS_NS);
}

static void thaw_after(const struct backlog *b, const char *program, int64_t scaled_s)
{
	plan_add(b->s, SIM_ON_CLUSTER, "", "thaw", program, "", "true", NULL);
	plan_wait(b->s, (5 + scaled_s * 1000 / b->s->d->plan->speed) * MS_NS);
}

/* The CallManager is frozen while the device leaves it or starts a call. */
static void at_callmanager(const struct backlog *b, const char *member)
{
	static const char *const leaving[] = { "CcResetInd", "CcLineCloseRes", "DaUnregisterRes" };
	const bool phone = b->device->kind == SIM_PHONE;
	/* The phone's keepalives run out meanwhile. Other seeds keep their waits short. */
	const bool expires = phone && b->s->d->plan->default_timers && roll(b, 4);
	const unsigned how = roll(b, phone ? 4 : 1);

	make_calls(b, expires || how > 1 ? roll(b, 8) : how * roll(b, 3));
	if (expires) {
		freeze_at(b, member, NULL);
	} else if (how == 0) {
		freeze_at(b, member,
			  phone && roll(b, 2) ? "CcLineCloseReq"
					      : leaving[roll(b, COUNT(leaving))]);
		on_cluster(b, "reset", b->device->name, NULL);
	} else if (how == 1) {
		freeze_at(b, member, NULL);
		request(b, "call", b->third->lines[0].dn, 1);
	} else {
		freeze_at(b, member, NULL);
		on_cluster(b, "drop_link", member, "phones");
	}
	if (!roll(b, 3))
		on_cluster(b, "reset", b->device->name, NULL);
	burst(b, 4 + roll(b, 8));
	thaw_after(b, member, expires ? 95 + 60 * roll(b, 2) : 0);
}

/* The phones are frozen while one registers, so the signals of a call overtake the response. */
static void at_registration(const struct backlog *b, const char *member)
{
	static const char *const verbs[] = { "answer", "answer", "drop", "call", "passthrough" };
	struct backlog port = *b;

	port.device = sim_topology_device(b->s->d->plan->topology, "CTIP_6001");
	if (port.device)
		request(&port, "open", NULL, 20);
	plan_add(b->s, SIM_ON_CLUSTER, "", "at", member,
		 b->device->sip ? "SipRegister" : "StationRegister", "freeze phones", NULL);
	plan_add(b->s, SIM_ON_CLUSTER, "", "reset", b->device->name, "", "true", NULL);
	plan_wait(b->s, 0);
	if (port.device)
		request(&port, "call", b->device->lines[0].dn, 100);
	for (unsigned n = 1 + roll(b, 3); n > 0; n--) {
		const unsigned i = roll(b, COUNT(verbs));

		request(b, verbs[i], i > 2 ? b->third->lines[0].dn : NULL, 20);
	}
	if (port.device && roll(b, 2))
		request(&port, "dtmf", "5", 20);
	if (port.device)
		request(&port, "drop", NULL, 20);
	if (!roll(b, 3))
		on_cluster(b, "reset", b->device->name, NULL);
	thaw_after(b, "phones", 0);
}

/* The CTIManager is frozen during a login, for longer than its timers. */
static void at_login(const struct backlog *b)
{
	static const char *const signals[] = { "SdlConnAccepted", "CtiHandlerStart",
					       "CtiProceedWithAppLogin", "CtiLoginCheckRes" };
	char ctimanager[32];

	snprintf(ctimanager, sizeof(ctimanager), "%s:ctimanager", b->app->managers[0]);
	plan_add(b->s, SIM_ON_APP, b->app->name, "provider_close", NULL);
	freeze_at(b, ctimanager, signals[roll(b, COUNT(signals))]);
	plan_add(b->s, SIM_ON_APP, b->app->name, "provider_open", NULL);
	plan_wait(b->s, 0);
	thaw_after(b, ctimanager, 11 * (int64_t)roll(b, 3));
	plan_app_begin(b->s, b->app);
	/* It learns of a change to its user, but cannot read it yet. */
	if (b->s->d->unchanged || b->s->locked || roll(b, 2))
		return;
	on_cluster(b, "associate", b->app->user, b->device->name);
	plan_add(b->s, SIM_ON_CLUSTER, "", "lock_database", NULL);
	plan_wait(b->s, 0);
	plan_add(b->s, SIM_ON_CLUSTER, "", "unlock_database", NULL);
}

void plan_backlog(struct plan_steps *s)
{
	const struct plan *p = s->d->plan;
	const struct sim_topology *t = p->topology;
	struct backlog b = { .s = s };
	const unsigned phones = s->d->phones;
	unsigned first = roll(&b, phones);
	const struct sim_group *group;

	/* Fewer phones speak SIP. */
	for (int i = 0; i < 2 && !t->devices[first].sip; i++)
		first = roll(&b, phones);
	b.app = &p->apps[roll(&b, (unsigned)p->apps_n)];
	b.device = &t->devices[roll(&b, 4) ? first : roll(&b, (unsigned)t->devices_n)];
	b.caller = &t->devices[(first + 1) % phones];
	b.third = &t->devices[(first + phones - 1) % phones];
	group = sim_topology_group_of(t, b.device);
	if (!roll(&b, 6)) {
		at_login(&b);
		return;
	}
	request(&b, "open", NULL, 20);
	for (size_t i = 0; i < group->nodes_n; i++) {
		const int member = 2 * (sim_topology_node(t, group->nodes[i]) - 1);

		if (s->programs[member].down || s->programs[member].frozen)
			continue;
		if (b.device->kind == SIM_PHONE && !roll(&b, 4))
			at_registration(&b, s->programs[member].name);
		else
			at_callmanager(&b, s->programs[member].name);
		return;
	}
}
