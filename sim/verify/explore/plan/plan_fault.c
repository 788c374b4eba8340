/* What fails, and what is mended. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <string.h>

void plan_strike(struct plan_steps *s, unsigned i, const char *verb)
{
	size_t app = i - s->servers_n - 1;

	if (s->programs[i].unpowered) {
		if (!strcmp(verb, "start"))
			plan_boot(s, i / 2);
		return;
	}
	s->programs[i].down = !strcmp(verb, "kill") || !strcmp(verb, "term");
	s->programs[i].frozen = !strcmp(verb, "freeze");
	s->programs[i].doomed = false;
	if (!strcmp(verb, "thaw") && plan_chance(&s->dice, 60))
		plan_add(s, SIM_ON_CLUSTER, "", verb, s->programs[i].name, "", "true", NULL);
	else
		plan_add(s, SIM_ON_CLUSTER, "", verb, s->programs[i].name, NULL);
	if (!strcmp(verb, "start") && i > s->servers_n && app < s->d->plan->apps_n &&
	    plan_chance(&s->dice, 80))
		plan_app_begin(s, &s->d->plan->apps[app]);
}

static void add_strike(struct plan_steps *s, unsigned from, unsigned to, const char *verb)
{
	unsigned i = from + plan_roll(&s->dice, to - from);

	if (s->programs[i].down || s->programs[i].frozen)
		return;
	plan_strike(s, i, verb);
}

/* Both programs of a node crash at once. */
static void add_node_crash(struct plan_steps *s)
{
	unsigned node = plan_roll(&s->dice, s->d->nodes);

	if (s->programs[2 * node].down || s->programs[2 * node + 1].down)
		return;
	plan_strike(s, 2 * node, "kill");
	plan_strike(s, 2 * node + 1, "kill");
	plan_wait(s, 0);
}

void plan_impair(struct plan_steps *s, unsigned a, unsigned b, const char *delay)
{
	if (a == b || s->lines_n == PLAN_STEPS_MAX)
		return;
	s->lines[s->lines_n].a = a;
	s->lines[s->lines_n].b = b;
	s->lines[s->lines_n++].slow = delay != NULL;
	if (delay)
		plan_add(s, SIM_ON_CLUSTER, "", "slow", s->programs[a].name, s->programs[b].name,
			 delay, NULL);
	else
		plan_add(s, SIM_ON_CLUSTER, "", "cut", s->programs[a].name, s->programs[b].name,
			 plan_chance(&s->dice, 30) ? "true" : "", NULL);
}

static void add_line(struct plan_steps *s, bool slow)
{
	unsigned a = plan_roll(&s->dice, s->servers_n);
	unsigned b = plan_roll(&s->dice, s->servers_n + 1); /* the phones are the next one */
	char delay[20];

	snprintf(delay, sizeof(delay), "%ums", 1 + plan_roll(&s->dice, 2000));
	plan_impair(s, a, b, slow ? delay : NULL);
}

/* An application and a CTIManager; that it is one of its list is likely. */
void plan_fault_cut_app(struct plan_steps *s)
{
	unsigned app = plan_roll(&s->dice, (unsigned)s->d->plan->apps_n);
	const struct plan_app *a = &s->d->plan->apps[app];
	const char *manager = a->managers[plan_roll(&s->dice, (unsigned)a->managers_n)];
	unsigned node = (unsigned)sim_topology_node(s->d->plan->topology, manager);

	plan_impair(s, s->servers_n + 1 + app, 2 * node - 1, NULL);
}

static void mend_line(struct plan_steps *s)
{
	unsigned i;
	const char *a, *b;

	if (!s->lines_n)
		return;
	i = plan_roll(&s->dice, s->lines_n);
	a = s->programs[s->lines[i].a].name;
	b = s->programs[s->lines[i].b].name;
	if (s->lines[i].slow)
		plan_add(s, SIM_ON_CLUSTER, "", "slow", a, b, "0", NULL);
	else
		plan_add(s, SIM_ON_CLUSTER, "", "heal", a, b, NULL);
	s->lines[i] = s->lines[--s->lines_n];
}

void plan_fault_recover(struct plan_steps *s)
{
	unsigned from = plan_roll(&s->dice, s->programs_n);

	if (plan_chance(&s->dice, 30)) {
		mend_line(s);
		return;
	}
	if (plan_chance(&s->dice, 40) && plan_damage_mend(s))
		return;
	for (unsigned k = 0; k < s->programs_n; k++) {
		unsigned i = (from + k) % s->programs_n;

		if (!s->programs[i].down && !s->programs[i].frozen && !s->programs[i].doomed)
			continue;
		plan_strike(s, i, s->programs[i].frozen ? "thaw" : "start");
		return;
	}
}

static void strike_app(struct plan_steps *s, unsigned from, unsigned to)
{
	add_strike(s, from, to,
		   plan_chance(&s->dice, 50)			     ? "kill"
		   : plan_chance(&s->dice, 50) || s->d->crashes_only ? "term"
								     : "freeze");
}

void plan_fault_app(struct plan_steps *s)
{
	strike_app(s, s->servers_n + 1, s->programs_n);
}

void plan_fault_shipped(struct plan_steps *s)
{
	strike_app(s, s->programs_n - 1, s->programs_n);
}

void plan_fault_kill(struct plan_steps *s)
{
	if (plan_chance(&s->dice, 20))
		add_node_crash(s);
	else
		add_strike(s, 0, s->servers_n + plan_chance(&s->dice, 10), "kill");
}

void plan_fault_term(struct plan_steps *s)
{
	add_strike(s, 0, s->servers_n, "term");
}

void plan_fault_freeze(struct plan_steps *s)
{
	add_strike(s, 0, s->servers_n + 1, "freeze");
}

void plan_fault_cut(struct plan_steps *s)
{
	add_line(s, false);
}

/* They connect again at once. */
void plan_fault_drop(struct plan_steps *s)
{
	unsigned a = plan_roll(&s->dice, s->servers_n);
	unsigned b = plan_roll(&s->dice, s->servers_n + 1);
	bool one_way = plan_chance(&s->dice, 30);

	if (a != b)
		plan_add(s, SIM_ON_CLUSTER, "", "drop_link", s->programs[a].name,
			 s->programs[b].name, one_way ? "true" : "", NULL);
}

void plan_fault_slow(struct plan_steps *s)
{
	add_line(s, true);
}

/* ---- at a signal --------------------------------------------------------------------- */

/* Where programs are in the middle of something: links, registrations, rehomes, calls. */
static const char *const callmanager_signals[] = {
	"SdlLinkInService",
	"SdlLinkOutOfService",
	"CtiDeviceOpenDeviceReq",
	"CtiDeviceOpenDeviceRes",
	"CtiDeviceRehomeReq",
	"CtiDeviceUnregisterNotify",
	"CtiDeviceCloseDeviceReq",
	"CtiLineOpenLineReq",
	"CcLineCloseReq",
	"CcLineCloseRes",
	"CcDeviceGoneInd",
	"DaRegisterReq",
	"DaRegisterInd",
	"DaUnregisterInd",
	"DaDuplicateInd",
	"StationRegister",
	"StationRegisterAck",
	"StationUnregister",
	"StationRegisterTokenReq",
	"SipRegister",
	"SipInvite",
	"SipOk",
	"SipBye",
	"SipDialogCheck",
	"DbDeviceRes",
	"CcmInService",
	"CcSetupReq",
	"CcAlertInd",
	"CcConnectInd",
	"CcMediaInd",
	"CcReleaseInd",
	"CcRedirectReq",
	"CcHoldInd",
	"CcRetrieveInd",
	"CtiLineCallAnswerReq",
	"CtiNewCallNotify",
	"CtiNewCallAcceptTimer",
	"CtiLineCallRedirectReq",
	"CtiDeviceSetRTPForCallReq",
	"CcConsultInit",
	"CcTransferLockReq",
	"CcTransferReq",
	"CcTransferRes",
	"CcTransferCommit",
	"CcTransferCancel",
	"CcConferenceAddRes",
};
static const char *const hunt_signals[] = {
	"CcHuntInit",	     "CcHuntNextReq", "CcHuntNextRes",
	"RnaReversionTimer", "CcHuntUsedInd", "CcTakeInd",
};
static const char *const outside_signals[] = {
	"SipWireRequest", "SipWireAdmit", "SipInvite", "SipRinging",
	"SipOk",	  "SipAck",	  "SipBye",    "SipRefer",
};
static const char *const ctimanager_signals[] = {
	"SdlLinkInService",
	"SdlLinkOutOfService",
	"SdlConnAccepted",
	"SdlConnDown",
	"ProviderOpen",
	"DeviceOpen",
	"LineOpen",
	"CtiDbDeviceRes",
	"CmStatusNotify",
	"CmOpenTurn",
	"CtiDeviceOpenDeviceRes",
	"CtiLineOpenLineRes",
	"DeviceServiceChanged",
	"CtiDeviceRehomeReq",
	"CtiDeviceUnregisterNotify",
	"CtiDeviceCloseDeviceReq",
	"CcmInService",
	"CtiNewCallNotify",
	"CallAnswer",
	"CtiLineCallAnswerRes",
	"CtiHandlerDeviceRelease",
	"DeviceClose",
	"CtiOpenLogicalChannelNotify",
};
static const char *const phones_signals[] = {
	"StationRegisterAck",
	"StationUnregisterAck",
	"StationRegisterTokenAck",
	"StationCallState",
	"StationOpenReceiveChannel",
	"SdlLinkOutOfService",
	"StationStartMediaTransmission",
	"SipRegisterOk",
	"SipInvite",
	"SipAck",
	"SipRefer",
};
static const char *const app_signals[] = {
	"ProviderInService", "ProviderOutOfService",
	"DeviceInService",   "DeviceOutOfService",
	"NewCall",	     "CallStateChanged",
	"Response",	     "CallObservationEnded",
	"ExistingCall",	     "DeviceCallOpenLogicalChannel",
};

static const char *any_of(struct plan_steps *s, const char *const *signals, size_t n)
{
	return signals[plan_roll(&s->dice, (unsigned)n)];
}

#define ANY_OF(s, signals) any_of(s, signals, sizeof(signals) / sizeof((signals)[0]))

const char *plan_signal(struct plan_steps *s, unsigned i)
{
	if (i == s->servers_n)
		return ANY_OF(s, phones_signals);
	if (i > s->servers_n)
		return ANY_OF(s, app_signals);
	if (i % 2 == 0 && plan_has_hunting(s) && plan_chance(&s->dice, 40))
		return ANY_OF(s, hunt_signals);
	if (i % 2 == 0 && plan_has_outside(s) && plan_chance(&s->dice, 40))
		return ANY_OF(s, outside_signals);
	return i % 2 == 0 ? ANY_OF(s, callmanager_signals) : ANY_OF(s, ctimanager_signals);
}

void plan_fault_crash(struct plan_steps *s)
{
	static const char *const moments[] = { "before_sent", "after_sent", "before_handled",
					       "after_handled" };
	/* Servers, as a rule. */
	unsigned i = plan_roll(&s->dice, plan_chance(&s->dice, 80) ? s->servers_n : s->programs_n);
	const char *signal = plan_signal(s, i);
	char nth[12];
	const char *moment;
	unsigned most;

	if (s->programs[i].down || s->programs[i].doomed)
		return;
	most = plan_chance(&s->dice, 50) ? 1 : 6;
	snprintf(nth, sizeof(nth), "%u", 1 + plan_roll(&s->dice, most));
	moment = moments[plan_roll(&s->dice, 4)];
	plan_add(s, SIM_ON_CLUSTER, "", "crash_at", s->programs[i].name, signal, nth, moment, NULL);
	s->programs[i].doomed = true;
}
