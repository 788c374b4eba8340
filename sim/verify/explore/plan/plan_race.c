/* Races: a call feature is performed step by step, and other requests and faults arrive during one of
 * its steps. A slow link between two CallManagers lengthens the states that wait for another node,
 * and pausing a CallManager at a signal reaches those that last only a few signals. */
#include "sim/verify/explore/plan/plan_private.h"

#include <string.h>

#define MS_NS	 INT64_C(1000000)
#define COUNT(a) (sizeof(a) / sizeof((a)[0]))

#define SETTLED_NS (150 * MS_NS) /* several round trips on the slow link */
#define SLOW_MS	   15

/* The roles, and the numbers that can be called. S and T are two phones that ring for GROUP, a shared
 * line or a hunt pilot. PARKED is the park number of B. */
enum party { A, B, C, D, S, T, ROLES, GROUP, PARKED };

/* clang-format off */
enum action {
	ACCEPT, ANSWER, AUTO, BLIND, CALL, CONFERENCE, CONSULT, DETECT, DIAL, DIRECT, DROP, DTMF, FORWARD,
	FORWARDED, HOLD, INVITE, JOIN, LAMP, OFFHOOK, PARK, PICKUP, REDIRECT, REMOVE, RESTART, RESUME, RTP,
	SELECT, SEND, SEVER, TRANSFER, UNLAMP, UNPARK, ACTIONS
};

struct move {
	enum { END, PREPARES, RACES, RACES_TIMER } kind;
	enum party role;
	enum action action;
	enum party to; /* if the action dials, and there are no digits */
	const char *digits;
};

/* A race can begin at RACE and LATE. Before LATE, a timer of PLAN_RACE_TIMER_S is about to expire. */
#define DO(...)   { .kind = PREPARES, __VA_ARGS__ }
#define RACE(...) { .kind = RACES, __VA_ARGS__ }
#define LATE(...) { .kind = RACES_TIMER, __VA_ARGS__ }
#define TALK      DO(A, CALL, B), DO(B, ANSWER)
#define THREE     TALK, DO(B, INVITE, C), DO(C, ANSWER), DO(B, CONFERENCE)
#define LONG      "0000000000000000000000000000000000000000000000000" /* one digit below the limit */
#define BOTH      TALK, DO(A, CONSULT, D), DO(D, ANSWER), DO(B, CONSULT, C)

/* The steps of a feature, and the interruptions that suit it best. */
static const struct scene {
	struct move steps[13], rivals[7];
} scenes[] = {
	/* A call is answered, gets a digit and ends. */
	{ { RACE(A, CALL, B), RACE(B, ANSWER), RACE(A, DTMF, .digits = "5"), RACE(B, DROP) },
	  { DO(A, DROP), DO(B, DROP), DO(B, DTMF, .digits = "7") } },
	/* A number is dialed digit by digit. */
	{ { RACE(A, OFFHOOK), RACE(A, DIAL, .digits = "1"), RACE(A, DIAL, .digits = "0"),
	    DO(A, DIAL, .digits = "05") },
	  { DO(A, DROP), DO(A, OFFHOOK), DO(A, CALL, B) } },
	/* A device restarts. */
	{ { RACE(A, RESTART) },
	  { DO(A, OFFHOOK), DO(A, CALL, B), DO(A, UNPARK, PARKED), DO(A, DROP), DO(A, RESTART),
	    DO(B, CALL, A) } },
	/* A call is placed. */
	{ { RACE(A, CALL, B) },
	  { DO(A, RESTART), DO(A, DROP), DO(A, DTMF, .digits = "5"), DO(A, CALL, C) } },
	/* A line with a held call, an active call and dial tone drops one. */
	{ { TALK, DO(B, HOLD), DO(B, CALL, C), DO(C, ANSWER), DO(B, OFFHOOK), RACE(B, DROP) },
	  { DO(A, DROP), DO(C, DROP) } },
	/* A call is held and resumed. */
	{ { TALK, RACE(B, HOLD), RACE(B, RESUME) },
	  { DO(A, HOLD), DO(A, REDIRECT, C), DO(A, DROP) } },
	/* A call is redirected. */
	{ { TALK, RACE(B, REDIRECT, C), RACE(C, ANSWER) },
	  { DO(A, REDIRECT, D), DO(A, HOLD), DO(A, DROP), DO(B, HOLD), DO(B, DROP) } },
	/* A call that both sides hold is redirected. */
	{ { TALK, DO(A, HOLD), DO(B, HOLD), LATE(B, REDIRECT, C), DO(C, ANSWER) },
	  { DO(A, RESUME), DO(B, RESUME), DO(C, REDIRECT, D) } },
	/* A call is transferred after a consultation. */
	{ { TALK, RACE(B, CONSULT, C), DO(C, ANSWER), RACE(B, TRANSFER) },
	  { DO(A, HOLD), DO(A, DROP), DO(A, REDIRECT, D), DO(B, HOLD), DO(C, HOLD), DO(C, DROP) } },
	/* A call that the other side holds is transferred. */
	{ { TALK, DO(A, HOLD), DO(B, CONSULT, C), DO(C, ANSWER), RACE(B, TRANSFER) },
	  { DO(A, RESUME), DO(C, HOLD), DO(C, REDIRECT, D) } },
	/* A call is transferred to a ringing line. */
	{ { TALK, DO(B, CONSULT, C), RACE(B, TRANSFER), RACE(C, ANSWER) },
	  { DO(A, HOLD), DO(A, DROP), DO(C, ACCEPT), DO(C, REDIRECT, D), DO(C, DROP) } },
	/* A call is transferred before its target accepts. */
	{ { TALK, RACE(B, CONSULT, C), RACE(B, TRANSFER), DO(C, ACCEPT), DO(C, ANSWER) },
	  { DO(A, HOLD), DO(A, CONSULT, D), DO(B, DROP) } },
	/* A held call is transferred just before its timer expires. */
	{ { TALK, DO(A, HOLD), DO(B, CONSULT, C), DO(C, ANSWER), LATE(B, TRANSFER) },
	  { DO(A, RESUME), DO(A, DROP), DO(C, HOLD) } },
	/* Both sides transfer a call. */
	{ { BOTH, DO(C, ANSWER), RACE(B, TRANSFER), DO(A, TRANSFER) },
	  { DO(A, DROP), DO(C, DROP), DO(D, DROP), DO(D, HOLD) } },
	/* Both sides transfer a call, one of them to a ringing line. */
	{ { BOTH, DO(B, TRANSFER), RACE(C, ANSWER), DO(A, TRANSFER) },
	  { DO(A, DROP), DO(C, DROP), DO(D, DROP) } },
	/* Two calls are joined by a direct transfer. */
	{ { TALK, DO(B, HOLD), DO(B, CALL, C), DO(C, ANSWER), DO(B, SELECT, A), RACE(B, DIRECT) },
	  { DO(A, DROP), DO(C, DROP), DO(B, DROP), DO(B, JOIN) } },
	/* Two calls are joined in a conference, and the last party is removed. */
	{ { TALK, DO(B, HOLD), DO(B, CALL, C), DO(C, ANSWER), DO(B, SELECT, A), RACE(B, JOIN),
	    RACE(B, REMOVE) },
	  { DO(A, DROP), DO(C, DROP), DO(B, DROP) } },
	/* A conference of three loses a party. */
	{ { TALK, DO(B, INVITE, C), DO(C, ANSWER), RACE(B, CONFERENCE), RACE(A, DROP) },
	  { DO(B, REMOVE), DO(C, DROP), DO(C, CONSULT, D), DO(C, PARK) } },
	/* A conference of four loses a party. */
	{ { TALK, DO(B, INVITE, C), DO(C, ANSWER), DO(B, CONFERENCE), DO(B, INVITE, D),
	    DO(D, ANSWER), RACE(B, CONFERENCE), RACE(C, DROP) },
	  { DO(A, DROP), DO(A, BLIND, S), DO(A, HOLD), DO(B, REMOVE), DO(C, DROP) } },
	/* A call is parked and retrieved. */
	{ { TALK, RACE(B, PARK), RACE(C, CALL, PARKED) },
	  { DO(A, DROP), DO(A, HOLD), DO(B, DROP), DO(C, DROP), DO(D, CALL, PARKED) } },
	/* A parked call is retrieved just before it reverts. */
	{ { TALK, DO(B, PARK), LATE(C, CALL, PARKED) },
	  { DO(A, DROP), DO(D, CALL, PARKED), DO(B, ANSWER) } },
	/* A parked party transfers its call, which is then retrieved. */
	{ { TALK, DO(B, PARK), DO(A, CONSULT, C), DO(C, ANSWER), RACE(A, TRANSFER),
	    RACE(D, CALL, PARKED) },
	  { DO(C, DROP), DO(C, CONSULT, S), DO(S, CALL, PARKED) } },
	/* A parked party transfers its call to a ringing line. */
	{ { TALK, DO(B, PARK), DO(A, CONSULT, C), RACE(A, TRANSFER), RACE(C, ANSWER) },
	  { DO(C, DROP), DO(D, CALL, PARKED) } },
	/* A ringing call is picked up. */
	{ { DO(A, CALL, B), RACE(C, PICKUP), RACE(C, ANSWER) },
	  { DO(A, DROP), DO(B, ANSWER), DO(D, PICKUP) } },
	/* The older of two ringing calls is picked up by a line that has calls. */
	{ { DO(C, CALL, T), DO(A, CALL, B), DO(D, CALL, GROUP), RACE(C, PICKUP), RACE(C, PICKUP) },
	  { DO(A, DROP), DO(B, DROP), DO(S, PICKUP) } },
	/* Requests name a party's own number, an unassigned one or a busy one. */
	{ { TALK, DO(B, REDIRECT, B), DO(B, BLIND, B), DO(B, BLIND, .digits = "777"),
	    DO(B, BLIND, A), RACE(B, REDIRECT, .digits = "777"), RACE(B, BLIND, C) },
	  { DO(A, BLIND, D), DO(A, DROP), DO(A, PARK), DO(B, DROP), DO(B, CONSULT, D) } },
	/* A ringing call is redirected in vain, and then successfully. */
	{ { DO(A, OFFHOOK), DO(A, DIAL, .digits = "10#"), DO(A, DROP), DO(A, CALL, B),
	    RACE(B, REDIRECT, .digits = "777"), RACE(B, REDIRECT, C), RACE(C, REDIRECT, A) },
	  { DO(A, DROP), DO(A, PARK), DO(D, PICKUP) } },
	/* A call is preserved, and its parties try to use features. */
	{ { TALK, DO(A, SEVER, B), DO(A, PARK), DO(B, BLIND, C), RACE(A, HOLD), RACE(B, CONSULT, C) },
	  { DO(A, REDIRECT, C), DO(B, DTMF, .digits = "5"), DO(A, INVITE, C), DO(B, DROP) } },
	/* A conference hears a digit, cannot be parked, and has a preserved party. */
	{ { THREE, DO(A, DTMF, .digits = "5"), DO(C, PARK), DO(A, SEVER, B), RACE(C, DROP) },
	  { DO(A, DROP), DO(B, REMOVE) } },
	/* A party of a conference tries to begin another one. */
	{ { THREE, DO(A, INVITE, D), DO(D, ANSWER), RACE(A, CONFERENCE) },
	  { DO(B, DROP), DO(C, DROP), DO(D, DROP), DO(A, DIRECT) } },
	/* A conference call moves to another phone of the group. */
	{ { DO(B, CALL, GROUP), DO(S, ANSWER), DO(B, INVITE, C), DO(C, ANSWER), DO(B, CONFERENCE),
	    DO(S, HOLD), RACE(T, RESUME) },
	  { DO(C, DROP), DO(B, REMOVE), DO(S, RESUME) } },
	/* A redirected call moves to another phone of the group. */
	{ { TALK, DO(B, REDIRECT, GROUP), DO(S, ANSWER), DO(S, HOLD), RACE(T, RESUME) },
	  { DO(A, HOLD), DO(S, CONSULT, C), DO(A, SEVER, T) } },
	/* An application retrieves a parked call, whose party cannot redirect it. */
	{ { TALK, DO(B, PARK), DO(A, REDIRECT, D), RACE(C, UNPARK, PARKED) },
	  { DO(A, PARK), DO(A, DROP), DO(C, DROP), DO(A, SEVER, B), DO(C, SEVER, B) } },
	/* A parked party's transfer is abandoned. */
	{ { TALK, DO(B, PARK), DO(A, CONSULT, C), DO(C, ANSWER), RACE(A, TRANSFER) },
	  { DO(A, DROP), DO(C, DROP), DO(C, REDIRECT, D), DO(A, SEVER, B), DO(C, SEVER, B) } },
	/* Numbers are empty, too long or as long as possible, and a key has no tone. */
	{ { DO(C, OFFHOOK), DO(C, DIAL, .digits = "#"), DO(D, OFFHOOK), TALK,
	    DO(A, DTMF, .digits = "+"), DO(D, DIAL, .digits = "3"), RACE(D, DIAL, .digits = LONG "#") },
	  { DO(D, DIAL, .digits = LONG "0"), DO(D, DROP) } },
	/* A party of two conferences tries to connect them. */
	{ { THREE, DO(B, HOLD), DO(B, CALL, D), DO(D, ANSWER), DO(D, INVITE, GROUP), DO(S, ANSWER),
	    DO(D, CONFERENCE), RACE(B, DIRECT) },
	  { DO(B, JOIN), DO(B, DIRECT), DO(A, DROP) } },
	/* A line with an active call consults for its held one. */
	{ { TALK, DO(B, HOLD), DO(B, CALL, C), RACE(B, CONSULT, D), RACE(B, DIRECT) },
	  { DO(B, RESTART), DO(A, REDIRECT, D), DO(B, JOIN) } },
	/* A call is redirected several times, also in vain. */
	{ { TALK, DO(B, REDIRECT, C), DO(C, REDIRECT, .digits = "777"), DO(C, ANSWER),
	    RACE(C, REDIRECT, D), RACE(D, ANSWER) },
	  { DO(A, HOLD), DO(B, PICKUP), DO(A, SEVER, B) } },
	/* A call is transferred to the group, and a phone that the caller cannot reach answers. */
	{ { TALK, DO(B, CONSULT, GROUP), DO(B, TRANSFER), DO(A, SEVER, T), RACE(T, ANSWER) },
	  { DO(S, ANSWER), DO(A, HOLD) } },
	/* Two phones answer a call to the group. */
	{ { RACE(A, CALL, GROUP), RACE(S, ANSWER), DO(T, ANSWER) },
	  { DO(A, DROP), DO(S, DROP), DO(T, DROP), DO(T, REDIRECT, B) } },
	/* One phone of the group is busy, and the other answers. */
	{ { DO(T, CALL, D), DO(D, ANSWER), RACE(A, CALL, GROUP), RACE(S, ANSWER) },
	  { DO(A, DROP), DO(S, REDIRECT, B) } },
	/* One phone of the group is busy, and the other redirects. */
	{ { DO(T, CALL, D), DO(D, ANSWER), RACE(A, CALL, GROUP), RACE(S, REDIRECT, B) },
	  { DO(A, DROP), DO(S, DROP) } },
	/* One phone of the group is busy, and a call is transferred to the group. */
	{ { TALK, DO(T, CALL, D), DO(D, ANSWER), RACE(B, CONSULT, GROUP), RACE(B, TRANSFER),
	    RACE(S, ANSWER) },
	  { DO(A, DROP), DO(S, DROP) } },
	/* One phone of the group redirects, and the other answers. */
	{ { RACE(A, CALL, GROUP), RACE(S, REDIRECT, B), DO(T, ANSWER) },
	  { DO(A, DROP), DO(T, DROP), DO(T, REDIRECT, C) } },
	/* One phone of the group holds a call, and the other resumes it. */
	{ { DO(A, CALL, GROUP), DO(S, ANSWER), RACE(S, HOLD), RACE(T, RESUME) },
	  { DO(A, DROP), DO(S, RESUME), DO(T, BLIND, B), DO(T, DROP), DO(T, REDIRECT, B) } },
	/* A call is transferred to the group, and two phones answer. */
	{ { TALK, RACE(B, CONSULT, GROUP), RACE(B, TRANSFER), RACE(S, ANSWER), DO(T, ANSWER) },
	  { DO(A, DROP), DO(S, DROP), DO(T, DROP), DO(T, REDIRECT, C) } },
	/* Both sides transfer a call, one of them to the group. */
	{ { TALK, DO(A, CONSULT, D), DO(D, ANSWER), RACE(B, CONSULT, GROUP), RACE(B, TRANSFER),
	    RACE(S, ANSWER), DO(A, TRANSFER) },
	  { DO(A, TRANSFER), DO(A, DROP), DO(D, DROP), DO(T, ANSWER), DO(T, REDIRECT, C) } },
};
/* clang-format on */

#define PLACED	 "CcLegInit,DaReq,DaRes,CcSetupReq,CcSetupAck,CcAlertInd"
#define ANSWERED "CcConnectInd,CcTakeInd,CcTransferReq,CcTransferRes,CcMediaOpenReq"
#define RELEASED "CtiLineCallDisconnectReq,CcReleaseInd,CcLegUseInd"
#define MOVED	 "CcRedirectReq,DaRes,CcSetupReq,CcSetupAck,CcRedirectRes"
#define JOINED	 "CcTransferLockReq,CcTransferLockRes,CcTransferReq,CcTransferRes,CcTransferCommit"

/* An action's key and CTI request (neither: the administrator), and the signals that follow. */
static const struct command {
	const char *key, *request;
	bool dials;
	const char *signals;
} actions[ACTIONS] = {
	[ACCEPT] = { NULL, "accept", false, "CcAlertInd" },
	[ANSWER] = { "answer", "answer", false, ANSWERED },
	[AUTO] = { NULL, "autoaccept", true, NULL },
	[BLIND] = { NULL, "transfer", true, MOVED },
	[CALL] = { "call", "call", true, PLACED },
	[CONFERENCE] = { "conference", "complete", false, JOINED },
	[CONSULT] = { "transfer", "consult", true, "CcConsultReq,CcConsultRes," PLACED },
	[DETECT] = { NULL, "detect_dtmf", true, NULL },
	[DIAL] = { "dial", "dial", true, "CcDigitsInd,DaRes" },
	[DIRECT] = { "dirtrfr", "direct_transfer", false, JOINED },
	[DROP] = { "hangup", "drop", false, RELEASED },
	[DTMF] = { "dial", "dtmf", true, "CcDtmfInd" },
	[FORWARD] = { NULL, "forward", false, NULL },
	[FORWARDED] = { NULL, "forwarded", false, NULL },
	[HOLD] = { "hold", "hold", false, "CtiLineCallHoldReq,CcHoldInd" },
	[INVITE] = { "conference", "conference", true, PLACED },
	[JOIN] = { "join", "join", false, JOINED },
	[LAMP] = { NULL, "mwi_on", true, NULL },
	[OFFHOOK] = { "offhook", "call", false, "CcLegInit" },
	[PARK] = { "park", "park", false, "CcParkNumberRes," JOINED },
	[PICKUP] = { "pickup", "pickup", false, "CcPickupQueryRes,CcPickupTakeReq," MOVED },
	[REDIRECT] = { NULL, "redirect", true, MOVED },
	[REMOVE] = { "rmlstc", NULL, false, RELEASED },
	[RESTART] = { NULL, NULL, false,
		      "CcResetInd,CcLineCloseReq,CcLineCloseRes,DaUnregisterRes" },
	[RESUME] = { "resume", "retrieve", false, "CcPullReq,CcRetrieveInd,CcRedirectReq" },
	[RTP] = { NULL, "setrtp", false, NULL },
	[SELECT] = { "select", NULL, true, NULL },
	[SEND] = { NULL, "passthrough", true, NULL },
	[SEVER] = { NULL, NULL, false, NULL }, /* the link between two parties' nodes */
	[TRANSFER] = { "transfer", "complete", false, JOINED },
	[UNLAMP] = { NULL, "mwi_off", true, NULL },
	[UNPARK] = { NULL, "unpark", true, PLACED "," ANSWERED },
};

struct race {
	struct plan_steps *s;
	const char *app;
	const struct sim_device *device[ROLES];
	bool by_app[ROLES]; /* otherwise the user presses keys */
	bool used[ROLES];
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

static size_t count(const struct move *moves)
{
	size_t n = 0;

	while (moves[n].kind != END)
		n++;
	return n;
}

static bool calls_group(const struct move *m)
{
	while (m->kind != END && m->to != GROUP)
		m++;
	return m->kind != END;
}

static const char *number_of(const struct race *r, const struct move *m, char park[8])
{
	snprintf(park, 8, "88%u0", 1 + callmanager_of(r, B) / 2 % 9);
	if (m->action == AUTO || m->action == DETECT)
		return "on";
	if (m->digits || !actions[m->action].dials)
		return m->digits;
	return m->to == PARKED ? park : m->to == GROUP ? r->group : r->device[m->to]->lines[0].dn;
}

static void redirect_with_options(struct race *r, const struct sim_device *d, const char *number)
{
	const char *const originals[] = { "", "", "4000", d->lines[0].dn };
	const unsigned original = roll(r, COUNT(originals)), options = roll(r, 4);

	plan_add(r->s, SIM_ON_APP, r->app, "redirect", d->name, number, "", "",
		 options & 1 ? "4100" : "", options & 2 ? "address" : "", originals[original],
		 original ? "" : "true", NULL);
}

static void perform(struct race *r, const struct move *m, bool by_app, int64_t wait_ns)
{
	const struct command *a = &actions[m->action];
	const struct sim_device *d = r->device[m->role];
	char park[8];
	const char *number = number_of(r, m, park);

	r->damaged |= !a->key && !a->request;
	if (m->action == SEVER)
		plan_add(r->s, SIM_ON_CLUSTER, "", "drop_link",
			 r->s->programs[callmanager_of(r, m->role)].name,
			 r->s->programs[callmanager_of(r, m->to)].name, NULL);
	else if (m->action == REDIRECT && chance(r, 40))
		redirect_with_options(r, d, number);
	else if (!a->key && !a->request)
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

	for (size_t n = 10, i = roll(r, ACTIONS); n > 0; n--, i += 1 + roll(r, 4)) {
		const struct move m = DO(role, i % ACTIONS, D);

		if (by_app ? actions[m.action].request : actions[m.action].key)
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
	const char *at = actions[m->action].signals;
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
static void run(struct race *r, const struct scene *scene, size_t first)
{
	const struct move *moves = scene->steps, *m = &moves[first];
	const size_t n = count(moves);
	const int64_t timer_ns = PLAN_RACE_TIMER_S * (1000 * MS_NS) / r->s->d->plan->speed;
	int64_t lead_ns = m->kind == RACES_TIMER ? timer_ns - roll(r, 2) * SETTLED_NS - moment(r)
						 : SETTLED_NS;
	size_t next = first;
	const char *paused = NULL;

	/* The race may overtake the steps before it, whose signals are still on the slow link. */
	for (; next + 1 < n && m[1].kind != PREPARES && chance(r, 60);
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

			m = &scene->rivals[roll(r, count(scene->rivals))];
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
	struct move drop = DO(A, DROP);
	size_t first;

	if (!calls_group(scene->steps)) /* those have the most states */
		scene = &scenes[roll(&r, COUNT(scenes))];
	cast(&r);
	do
		first = roll(&r, count(scene->steps));
	while (scene->steps[first].kind == PREPARES);
	for (const struct move *m = scene->steps; m < scene->steps + first; m++)
		perform(&r, m, r.by_app[m->role], SETTLED_NS);
	run(&r, scene, first);

	for (int64_t wait_ns = SETTLED_NS; drop.role < ROLES; drop.role++)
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
