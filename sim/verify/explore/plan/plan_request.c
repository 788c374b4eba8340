/* Steps for the requests of common/msg/cti_relay.def. A request without a row here does not compile. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <string.h>

/* What usually precedes a request, because little is learned from one for a call that is not there. */
enum need {
	NOTHING,
	OFFER,
	TALK,
	HELD,
	TWO_CALLS,
	CONSULTATION,
	CONFERENCE,
	DIAL_TONE,
	PARKED,
	RINGS_ELSEWHERE,
	MEDIA_QUESTION,
	FORWARD_KNOWN,
};

static const char NUMBER[] = "a number", PARK[] = "a park number";

struct request {
	unsigned weight;
	enum need need;
	const char *verb[2];	 /* one of these, if there are two */
	const char *argument[2]; /* likewise */
};

/* clang-format off */
#define STEP_LineCallInitiate       { 3, NOTHING,         { "call" }, { NUMBER } }
#define STEP_CallAccept             { 3, OFFER,           { "accept" }, { "" } }
#define STEP_CallAnswer             { 5, OFFER,           { "answer" }, { "" } }
#define STEP_CallDisconnect         { 3, TALK,            { "drop" }, { "" } }
#define STEP_CallHold               { 2, TALK,            { "hold" }, { "" } }
#define STEP_CallRetrieve           { 3, HELD,            { "retrieve" }, { "" } }
#define STEP_CallRedirect           { 4, OFFER,           { "redirect" }, { NUMBER } }
#define STEP_CallBlindTransfer      { 2, TALK,            { "transfer" }, { NUMBER } }
#define STEP_CallSetupTransfer      { 1, TALK,            { "consult" }, { NUMBER, "" } }
#define STEP_CallCompleteTransfer   { 2, CONSULTATION,    { "complete" }, { "" } }
#define STEP_CallDirectTransfer     { 2, TWO_CALLS,       { "direct_transfer" }, { "" } }
#define STEP_CallSetupConference    { 1, TALK,            { "conference" }, { NUMBER, "" } }
#define STEP_CallCompleteConference { 2, CONFERENCE,      { "complete" }, { "" } }
#define STEP_CallJoin               { 2, TWO_CALLS,       { "join" }, { "" } }
#define STEP_CallPark               { 2, TALK,            { "park" }, { "" } }
#define STEP_CallDial               { 2, DIAL_TONE,       { "dial" }, { NUMBER } }
#define STEP_CallPlayDtmf           { 1, TALK,            { "dtmf" }, { "12#" } }
#define STEP_DeviceSetRTPForCall    { 1, MEDIA_QUESTION,  { "setrtp" }, { "" } }
#define STEP_LineCallUnPark         { 2, PARKED,          { "unpark" }, { PARK } }
#define STEP_LineCallPickup         { 2, RINGS_ELSEWHERE, { "pickup" }, { "7900" } }
#define STEP_LineSetForward         { 2, FORWARD_KNOWN,   { "forward" }, { NUMBER, "" } }
#define STEP_LineGetForwardInfo     { 1, NOTHING,         { "forwarded" }, { "" } }
#define STEP_LineSetMessageWaiting  { 1, NOTHING,         { "mwi_on", "mwi_off" }, { NUMBER } }
#define STEP_CallDetectDtmf         { 1, TALK,            { "detect_dtmf" }, { "on", "off" } }
#define STEP_LineAutoAcceptChange   { 1, NOTHING,         { "autoaccept" }, { "on", "off" } }
#define STEP_DeviceDataPassThrough  { 1, NOTHING,         { "passthrough" }, { "report" } }
/* clang-format on */

static const struct request requests[] = {
#define CTI_REQUEST(request, callmanager, subject) STEP_##request,
#include "common/msg/cti_relay.def"
};
enum { REQUESTS = sizeof(requests) / sizeof(requests[0]) };

static void ask(struct plan_steps *s, const struct plan_asked *a, const char *verb,
		const char *argument)
{
	plan_add(s, SIM_ON_APP, a->app->name, verb, a->device, argument, NULL);
}

static void call_from_a_phone(struct plan_steps *s, const char *dn)
{
	char phone[20];

	snprintf(phone, sizeof(phone), "SEP%012u", 1 + plan_roll(&s->dice, s->d->phones));
	plan_add(s, SIM_ON_PHONE, phone, "call", dn, NULL);
}

static bool offer(struct plan_steps *s, const struct plan_asked *a)
{
	const struct sim_device *d = sim_topology_device(s->d->plan->topology, a->device);

	if (d)
		call_from_a_phone(s, d->lines[0].dn);
	return d != NULL;
}

void plan_talk(struct plan_steps *s, const struct plan_asked *a)
{
	if (!offer(s, a))
		return;
	if (!strncmp(a->device, "SEP", 3))
		plan_add(s, SIM_ON_PHONE, a->device, "answer", NULL);
	else
		ask(s, a, "answer", NULL);
}

/* The number usually answers, if it is a phone's. */
static void second_call(struct plan_steps *s, const struct plan_asked *a, const char *verb)
{
	const struct sim_topology *t = s->d->plan->topology;
	const struct sim_device *d = t->devices;

	ask(s, a, verb, a->dn);
	while (d < t->devices + t->devices_n &&
	       (d->kind != SIM_PHONE || strcmp(d->lines[0].dn, a->dn) != 0))
		d++;
	if (d < t->devices + t->devices_n && plan_chance(&s->dice, 70))
		plan_add(s, SIM_ON_PHONE, d->name, "answer", NULL);
}

static void prepare(struct plan_steps *s, const struct plan_asked *a, enum need need)
{
	if (need == MEDIA_QUESTION)
		plan_add(s, SIM_ON_APP, a->app->name, "media", "hand", NULL);
	if ((need >= TALK && need <= CONFERENCE) || need == PARKED || need == MEDIA_QUESTION)
		plan_talk(s, a);
	if (need == HELD || need == TWO_CALLS)
		ask(s, a, "hold", NULL);
	if (need == OFFER)
		offer(s, a);
	else if (need == TWO_CALLS)
		second_call(s, a, "call");
	else if (need == CONSULTATION || need == CONFERENCE)
		second_call(s, a, need == CONFERENCE ? "conference" : "consult");
	else if (need == DIAL_TONE)
		ask(s, a, "call", NULL);
	else if (need == PARKED)
		ask(s, a, "park", NULL);
	else if (need == RINGS_ELSEWHERE)
		call_from_a_phone(s, a->dn);
	else if (need == MEDIA_QUESTION)
		plan_add(s, SIM_ON_APP, a->app->name, "media", "auto", NULL);
	else if (need == FORWARD_KNOWN)
		ask(s, a, "forwarded", NULL);
}

static const char *either(struct plan_steps *s, const char *const two[2])
{
	return two[1] && plan_chance(&s->dice, 50) ? two[1] : two[0];
}

static struct plan_asked request(struct plan_steps *s)
{
	const struct plan_asked a = plan_draw_asked(s);
	const struct request *r;
	unsigned weights[REQUESTS];
	const char *verb, *argument;
	char park[12];

	for (unsigned i = 0; i < REQUESTS; i++)
		weights[i] = requests[i].weight;
	r = &requests[plan_weighted(&s->dice, weights, REQUESTS)];
	if (plan_chance(&s->dice, 65))
		prepare(s, &a, r->need);
	verb = either(s, r->verb);
	argument = either(s, r->argument);
	plan_park_number(s, park);
	ask(s, &a, verb, argument == NUMBER ? a.dn : argument == PARK ? park : argument);
	return a;
}

void plan_app_request(struct plan_steps *s)
{
	request(s);
}

/* A device is opened again during whatever it does, so that the application gets a snapshot. */
void plan_app_reopen(struct plan_steps *s)
{
	const struct plan_asked a = request(s);

	ask(s, &a, "close", NULL);
	plan_app_opens(s, a.app, a.device);
}
