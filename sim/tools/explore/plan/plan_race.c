/* Races: a call feature is performed step by step, and other requests and faults arrive during one of
 * its steps. A slow link between two CallManagers lengthens the states that wait for another node,
 * and pausing a CallManager at a signal reaches those that last only a few signals. */
#include "sim/tools/explore/plan/plan_private.h"

#include <stdlib.h>
#include <string.h>

#define MS_NS	 INT64_C(1000000)
#define COUNT(a) (sizeof(a) / sizeof((a)[0]))

#define SETTLED_NS (150 * MS_NS) /* several round trips on the slow link */
#define SLOW_MS	   15
#define ROLES	   "ABCDST"

/* Steps are "ROLE action" or "ROLE action NUMBER". S and T are two phones that ring for the number G,
 * a shared line or a hunt pilot. A number is also a role, P for B's park number, or digits. A * marks
 * the steps at which a race can begin, and a ~ those before which a timer of PLAN_RACE_TIMER_S is
 * about to expire. The rivals are the interruptions that suit the scene best. */
#define TALK "A call B,B answer,"
#define BOTH TALK "A consult D,D answer,B consult C,"
static const struct scene {
	const char *steps, *rivals;
} scenes[] = {
	{ "*A call B,*B answer,*A dtmf 5,*B drop", "A drop,B drop,B dtmf 7" },
	{ "*A offhook,*A dial 1,*A dial 0,A dial 05", "A drop,A offhook,A call B" },
	{ "*A restart", "A offhook,A call B,A unpark P,A drop,A restart,B call A" },
	{ "*A call B", "A restart,A drop,A dtmf 5,A call C" },
	{ TALK "B hold,B call C,C answer,B offhook,*B drop", "A drop,C drop" },
	{ TALK "*B hold,*B resume", "A hold,A redirect C,A drop" },
	{ TALK "*B redirect C,*C answer", "A redirect D,A hold,A drop,B hold,B drop" },
	{ TALK "A hold,B hold,~B redirect C,C answer", "A resume,B resume,C redirect D" },
	{ TALK "*B consult C,C answer,*B transfer",
	  "A hold,A drop,A redirect D,B hold,C hold,C drop" },
	{ TALK "A hold,B consult C,C answer,*B transfer", "A resume,C hold,C redirect D" },
	{ TALK "B consult C,*B transfer,*C answer", "A hold,A drop,C accept,C redirect D,C drop" },
	{ TALK "*B consult C,*B transfer,C accept,C answer", "A hold,A consult D,B drop" },
	{ TALK "A hold,B consult C,C answer,~B transfer", "A resume,A drop,C hold" },
	{ BOTH "C answer,*B transfer,A transfer", "A drop,C drop,D drop,D hold" },
	{ BOTH "B transfer,*C answer,A transfer", "A drop,C drop,D drop" },
	{ TALK "B hold,B call C,C answer,B select A,*B direct", "A drop,C drop,B drop,B join" },
	{ TALK "B hold,B call C,C answer,B select A,*B join,*B remove", "A drop,C drop,B drop" },
	{ TALK "B invite C,C answer,*B conference,*A drop", "B remove,C drop,C consult D,C park" },
	{ TALK "B invite C,C answer,B conference,B invite D,D answer,*B conference,*C drop",
	  "A drop,A blind S,A hold,B remove,C drop" },
	{ TALK "*B park,*C call P", "A drop,A hold,B drop,C drop,D call P" },
	{ TALK "B park,~C call P", "A drop,D call P,B answer" },
	{ TALK "B park,A consult C,C answer,*A transfer,*D call P", "C drop,C consult S,S call P" },
	{ TALK "B park,A consult C,*A transfer,*C answer", "C drop,D call P" },
	{ "A call B,*C pickup,*C answer", "A drop,B answer,D pickup" },
	{ "*A call G,*S answer,T answer", "A drop,S drop,T drop,T redirect B" },
	{ "T call D,D answer,*A call G,*S answer", "A drop,S redirect B" },
	{ "T call D,D answer,*A call G,*S redirect B", "A drop,S drop" },
	{ TALK "T call D,D answer,*B consult G,*B transfer,*S answer", "A drop,S drop" },
	{ "*A call G,*S redirect B,T answer", "A drop,T drop,T redirect C" },
	{ "A call G,S answer,*S hold,*T resume", "A drop,S resume,T blind B,T drop,T redirect B" },
	{ TALK "*B consult G,*B transfer,*S answer,T answer", "A drop,S drop,T drop,T redirect C" },
	{ TALK "A consult D,D answer,*B consult G,*B transfer,*S answer,A transfer",
	  "A transfer,A drop,D drop,T answer,T redirect C" },
};

#define PLACED	 "CcLegInit,DaReq,DaRes,CcSetupReq,CcSetupAck,CcAlertInd"
#define ANSWERED "CcConnectInd,CcTakeInd,CcTransferReq,CcTransferRes,CcMediaOpenReq"
#define RELEASED "CtiLineCallDisconnectReq,CcReleaseInd,CcLegUseInd"
#define MOVED	 "CcRedirectReq,DaRes,CcSetupReq,CcSetupAck,CcRedirectRes"
#define JOINED	 "CcTransferLockReq,CcTransferLockRes,CcTransferReq,CcTransferRes,CcTransferCommit"

/* An action's key and CTI request (neither: the administrator), and the signals that follow. */
static const struct action {
	const char *name, *key, *request;
	bool dials;
	const char *signals;
} actions[] = {
	{ "accept", NULL, "accept", false, "CcAlertInd" },
	{ "answer", "answer", "answer", false, ANSWERED },
	{ "auto", NULL, "autoaccept", true, NULL },
	{ "blind", NULL, "transfer", true, MOVED },
	{ "call", "call", "call", true, PLACED },
	{ "conference", "conference", "complete", false, JOINED },
	{ "consult", "transfer", "consult", true, "CcConsultReq,CcConsultRes," PLACED },
	{ "detect", NULL, "detect_dtmf", true, NULL },
	{ "dial", "dial", "dial", true, "CcDigitsInd,DaRes" },
	{ "direct", "dirtrfr", "direct_transfer", false, JOINED },
	{ "drop", "hangup", "drop", false, RELEASED },
	{ "dtmf", "dial", "dtmf", true, "CcDtmfInd" },
	{ "forward", NULL, "forward", false, NULL },
	{ "forwarded", NULL, "forwarded", false, NULL },
	{ "hold", "hold", "hold", false, "CtiLineCallHoldReq,CcHoldInd" },
	{ "invite", "conference", "conference", true, PLACED },
	{ "join", "join", "join", false, JOINED },
	{ "lamp", NULL, "mwi_on", true, NULL },
	{ "offhook", "offhook", "call", false, "CcLegInit" },
	{ "park", "park", "park", false, "CcParkNumberRes," JOINED },
	{ "pickup", "pickup", "pickup", false, "CcPickupQueryRes,CcPickupTakeReq," MOVED },
	{ "redirect", NULL, "redirect", true, MOVED },
	{ "remove", "rmlstc", NULL, false, RELEASED },
	{ "restart", NULL, NULL, false,
	  "CcResetInd,CcLineCloseReq,CcLineCloseRes,DaUnregisterRes" },
	{ "resume", "resume", "retrieve", false, "CcPullReq,CcRetrieveInd,CcRedirectReq" },
	{ "rtp", NULL, "setrtp", false, NULL },
	{ "select", "select", NULL, true, NULL },
	{ "send", NULL, "passthrough", true, NULL },
	{ "transfer", "transfer", "complete", false, JOINED },
	{ "unlamp", NULL, "mwi_off", true, NULL },
	{ "unpark", NULL, "unpark", true, NULL },
};

struct move {
	unsigned role;
	const struct action *action;
	char number[8];
	bool begins, timed;
};

struct race {
	struct plan_steps *s;
	const char *app;
	const struct sim_device *device[sizeof(ROLES) - 1];
	bool by_app[sizeof(ROLES) - 1]; /* otherwise the user presses keys */
	bool used[sizeof(ROLES) - 1];
	const char *group;
	const struct sim_device *closed; /* by an interruption */
	bool damaged;
};

static unsigned roll(const struct race *r, size_t below)
{
	return plan_roll(&r->s->dice, (unsigned)below);
}

static bool chance(const struct race *r, unsigned percent)
{
	return plan_chance(&r->s->dice, percent);
}

/* ---- parties and their moves --------------------------------------------------------- */

/* The place of the role's CallManager among the programs. */
static unsigned callmanager_of(const struct race *r, unsigned role)
{
	const struct sim_topology *t = r->s->d->plan->topology;
	const char *node = sim_topology_group_of(t, r->device[role])->nodes[0];

	return 2 * (unsigned)(sim_topology_node(t, node) - 1);
}

static void cast(struct race *r)
{
	const struct sim_topology *t = r->s->d->plan->topology;
	const bool hunts = chance(r, 45);
	const unsigned pair = hunts ? PLAN_RACE_PHONES - 2 : 0;
	const struct sim_device *others[PLAN_RACE_PHONES + PLAN_RACE_PORTS];
	size_t n = 0;

	r->group = hunts ? "7100" : "1001";
	for (size_t i = 0; i < COUNT(others); i++)
		if (i != pair && i != pair + 1)
			others[n++] = &t->devices[i];
	for (size_t role = 0; role < 4; role++) {
		size_t i = roll(r, n);

		r->device[role] = others[i];
		others[i] = others[--n];
	}
	/* A call to G waits at the caller's node, and usually for T. */
	for (unsigned tries = 3, caller = roll(r, 2); tries > 0; tries--) {
		r->device[4] = &t->devices[pair + tries % 2];
		r->device[5] = &t->devices[pair + 1 - tries % 2];
		if (callmanager_of(r, 4) == callmanager_of(r, caller))
			break;
	}
	for (size_t role = 0; role < COUNT(r->device); role++)
		r->by_app[role] = chance(r, 60) || r->device[role]->kind != SIM_PHONE;
}

static unsigned role_of(char letter)
{
	return (unsigned)(strchr(ROLES, letter) - ROLES);
}

static void resolve(const struct race *r, const char *word, struct move *m)
{
	if (*word == 'P')
		snprintf(m->number, sizeof(m->number), "88%u0", 1 + callmanager_of(r, 1) / 2 % 9);
	else
		snprintf(m->number, sizeof(m->number), "%.7s",
			 *word == 'G'	? r->group
			 : *word >= 'A' ? r->device[role_of(*word)]->lines[0].dn
					: word);
}

static size_t parse(const struct race *r, const char *text, struct move *moves)
{
	size_t n = 0;

	for (; *text; text += strcspn(text, ","), text += *text == ',') {
		struct move *m = &moves[n++];
		char name[12] = "", word[8] = "";

		*m = (struct move){ .action = actions, .timed = *text == '~' };
		m->begins = m->timed || *text == '*';
		m->role = role_of(text[m->begins]);
		sscanf(text + m->begins + 2, "%11[a-z] %7[0-9A-Z]", name, word);
		while (strcmp(m->action->name, name) != 0)
			if (++m->action == actions + COUNT(actions))
				abort();
		resolve(r, word, m);
	}
	return n;
}

static void perform(struct race *r, const struct move *m, bool by_app, int64_t wait_ns)
{
	const struct action *a = m->action;
	const struct sim_device *d = r->device[m->role];
	const bool switches = !strcmp(a->name, "auto") || !strcmp(a->name, "detect");
	const char *number = switches ? "on" : a->dials ? m->number : NULL;

	r->damaged |= !a->key && !a->request;
	if (!a->key && !a->request)
		plan_add(r->s, SIM_ON_CLUSTER, "", "reset", d->name, "", "true", NULL);
	else if (a->request && (by_app || !a->key || d->kind != SIM_PHONE))
		plan_add(r->s, SIM_ON_APP, r->app, a->request, d->name, number, NULL);
	else if (d->kind == SIM_PHONE)
		plan_add(r->s, SIM_ON_PHONE, d->name, a->key, number, NULL);
	else
		return;
	plan_wait(r->s, wait_ns);
	r->used[m->role] = true;
}

/* ---- interruptions ------------------------------------------------------------------- */

/* From 30 microseconds to 60 milliseconds, evenly over the orders of magnitude. */
static int64_t moment(const struct race *r)
{
	unsigned us = 30u << roll(r, 11);

	return (int64_t)(us + roll(r, us)) * 1000;
}

/* Many requests at once. The application sends those that suit the calls that it sees. */
static void flurry(struct race *r, unsigned role)
{
	const bool by_app = chance(r, 80);

	for (size_t n = 10, i = roll(r, COUNT(actions)); n > 0; n--, i += 1 + roll(r, 4)) {
		struct move m = { .role = role, .action = &actions[i % COUNT(actions)] };

		resolve(r, "D", &m);
		if (by_app ? m.action->request : m.action->key)
			perform(r, &m, by_app, 0);
	}
}

static void fault(struct race *r, unsigned role)
{
	struct plan_steps *s = r->s;
	const unsigned own = callmanager_of(r, role), what = roll(r, 10);
	const unsigned other = (own + 2 + 2 * roll(r, s->d->nodes - 1)) % s->servers_n;
	const char *peer = what < 5 ? "phones" : s->programs[other].name;

	if (r->device[role]->kind != SIM_PHONE && what < 5 && !r->closed) {
		r->closed = r->device[role];
		plan_add(s, SIM_ON_APP, r->app, "close", r->closed->name, NULL);
	} else {
		plan_add(s, SIM_ON_CLUSTER, "", "drop_link", s->programs[own].name, peer, NULL);
	}
	plan_wait(s, moment(r));
	r->damaged = true;
}

/* Returns the name of the CallManager that pauses, at once or at a signal of the move. */
static const char *pause_for(struct race *r, const struct move *m, unsigned role)
{
	const char *name = r->s->programs[callmanager_of(r, role)].name;
	const char *at = m->action->signals;
	char signal[40], freeze[PLAN_ARG_SIZE];
	unsigned n = 1;

	if (chance(r, 30)) {
		plan_add(r->s, SIM_ON_CLUSTER, "", "freeze", name, NULL);
		return name;
	}
	for (const char *c = at; *c; c++)
		n += *c == ',';
	for (n = roll(r, n); n > 0; n--)
		at = strchr(at, ',') + 1;
	snprintf(signal, sizeof(signal), "%.*s", (int)strcspn(at, ","), at);
	snprintf(freeze, sizeof(freeze), "freeze %s", name);
	plan_add(r->s, SIM_ON_CLUSTER, "", "at", name, signal, freeze, "1", "before_handled", NULL);
	return name;
}

/* Performs the moves from `first` on in quick succession, and interrupts them. */
static void run(struct race *r, const struct scene *scene, const struct move *moves, size_t first,
		size_t n)
{
	const struct move *m = &moves[first];
	const int64_t timer_ns = PLAN_RACE_TIMER_S * (1000 * MS_NS) / r->s->d->plan->speed;
	int64_t lead_ns = m->timed ? timer_ns - roll(r, 2) * SETTLED_NS - moment(r) : SETTLED_NS;
	struct move rivals[8];
	const size_t rivals_n = parse(r, scene->rivals, rivals);
	size_t next = first;
	const char *paused = NULL;

	/* The race may overtake the steps before it, whose signals are still on the slow link. */
	for (; next + 1 < n && m[1].begins && chance(r, 60);
	     lead_ns = 4 * MS_NS, m = &moves[++next])
		perform(r, m, r->by_app[m->role], lead_ns);
	if (chance(r, 80)) {
		paused = pause_for(r, m, chance(r, 40) ? m->role : moves[roll(r, n)].role);
		plan_wait(r->s, lead_ns);
	}
	perform(r, m, r->by_app[m->role], paused ? 0 : lead_ns);
	next++;
	for (unsigned left = 1 + roll(r, 3); left > 0;) {
		const unsigned role = moves[roll(r, n)].role, what = roll(r, 100);

		if (next < n && chance(r, 45)) {
			m = &moves[next++];
			perform(r, m, r->by_app[m->role], moment(r));
			continue;
		}
		left--;
		if (what < 80) {
			const bool by_app = chance(r, 50);

			m = &rivals[roll(r, rivals_n)];
			perform(r, m, by_app, moment(r));
		} else {
			fault(r, role);
		}
		if (chance(r, what < 80 ? 10 : 50))
			flurry(r, what < 80 ? m->role : role);
	}
	if (paused) {
		plan_add(r->s, SIM_ON_CLUSTER, "", "thaw", paused, "", "true", NULL);
		plan_wait(r->s, (chance(r, 50) ? 2 : 2 * SLOW_MS) * MS_NS + moment(r));
	}
}

/* ---- a seed of races ----------------------------------------------------------------- */

static void race(struct plan_steps *s)
{
	struct race r = { .s = s, .app = s->d->plan->apps[0].name };
	const struct scene *scene = &scenes[roll(&r, COUNT(scenes))];
	struct move moves[12] = { 0 }, drop = { 0 };
	size_t n, first;

	if (!strchr(scene->steps, 'G')) /* those have the most states */
		scene = &scenes[roll(&r, COUNT(scenes))];
	cast(&r);
	n = parse(&r, scene->steps, moves);
	do
		first = roll(&r, n);
	while (!moves[first].begins);
	for (size_t i = 0; i < first; i++)
		perform(&r, &moves[i], r.by_app[moves[i].role], SETTLED_NS);
	run(&r, scene, moves, first, n);

	parse(&r, "A drop", &drop);
	for (int64_t wait_ns = SETTLED_NS; drop.role < COUNT(r.used); drop.role++)
		if (r.used[drop.role]) {
			perform(&r, &drop, !r.damaged, wait_ns);
			wait_ns = 30 * MS_NS;
		}
	if (r.damaged) {
		plan_app_opens(s, &s->d->plan->apps[0], (r.closed ? r.closed : r.device[0])->name);
		plan_wait(s, 3000 * MS_NS);
	}
}

void plan_races(struct plan_steps *s)
{
	const struct plan *p = s->d->plan;
	char delay[12];

	for (size_t i = 0; i < p->topology->devices_n; i++) {
		plan_add(s, SIM_ON_APP, p->apps[0].name, "open", p->topology->devices[i].name,
			 NULL);
		plan_wait(s, MS_NS);
	}
	snprintf(delay, sizeof(delay), "%dms", SLOW_MS);
	if (plan_chance(&s->dice, 70))
		plan_impair(s, 0, 2, delay);
	while (p->steps_n < PLAN_STEPS_MAX - 20)
		race(s);
}
