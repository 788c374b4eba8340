/*
 * The agents of ivr: who is free, who gets the next caller, and what he is shown.
 *
 * ivr watches their phones. A caller goes to the agent of the group who has been free for longest, or waits
 * until there is one. As soon as the call is at the agent's phone, its display has the caller's record and
 * what he has keyed in.
 */
#include "sim/apps/ivr/ivr.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"

#define COMES_MS    5000       /* from the redirect to the call at the agent's phone, at most */
#define TIMER_COMES 0x20000000 /* above those of sim/apps/voice */

static struct ivr *ivr_of(const struct cti *cti)
{
	return cti_data(cti);
}

static struct agent *agent_with(struct ivr *ivr, const char *phone)
{
	for (size_t i = 0; i < ivr->agents_n; i++)
		if (!strcmp(ivr->agents[i].phone, phone))
			return &ivr->agents[i];
	return NULL;
}

/* ---- who is next --------------------------------------------------------------------- */

static bool is_free(const struct agent *a)
{
	return a->in_service && !a->calls && !a->promised_ms;
}

static struct agent *next_agent(struct ivr *ivr, size_t group)
{
	const struct voice_group *g = &ivr->voice.file->groups[group];
	struct agent *best = NULL;

	for (size_t i = 0; i < g->phones_n; i++) {
		struct agent *a = agent_with(ivr, g->phones[i]);

		if (is_free(a) && (!best || a->free_ms < best->free_ms))
			best = a;
	}
	return best;
}

/* "name: Ada Lovelace, order: 4711": what the agent sees. */
static char *record_of(const struct caller *c)
{
	size_t size = 1, n = 0;
	char *text;

	for (size_t i = 0; i < c->facts_n; i++)
		size += strlen(c->facts[i].name) + strlen(c->facts[i].value) + strlen(", : ");
	text = checked_calloc(1, size);
	for (size_t i = 0; i < c->facts_n; i++)
		n += (size_t)snprintf(text + n, size - n, "%s%s: %s", i ? ", " : "",
				      c->facts[i].name, c->facts[i].value);
	return text;
}

static void send_to(struct cti *cti, struct caller *c, struct agent *a)
{
	if (!a->record || !sdl_mutant(cti_process(cti), MUTANT_RECORD_OF_ANOTHER)) {
		free(a->record);
		a->record = record_of(c);
	}
	a->promised = c->global_call;
	a->promised_ms = cti_now_ms(cti);
	cti_timer_start(cti, TIMER_COMES, COMES_MS);
	voice_go(cti, c, a->dn);
}

static void hold(struct cti *cti, struct caller *c)
{
	c->state = CALLER_HELD;
	menu_timer(cti, c);
}

void agents_take(struct cti *cti, struct caller *c, size_t group)
{
	const struct voice_file *file = ivr_of(cti)->voice.file;
	struct agent *a = next_agent(ivr_of(cti), group);

	c->group = group;
	if (a) {
		send_to(cti, c, a);
		return;
	}
	if (c->state == CALLER_HELD)
		return;
	sim_app_show(cti, NULL, "%s waits for an agent of %s", c->number, file->groups[group].name);
	voice_say(cti, c, "All our agents are busy. Please hold the line.");
	hold(cti, c);
}

static bool at_work(struct ivr *ivr, size_t group)
{
	const struct voice_group *g = &ivr->voice.file->groups[group];

	for (size_t i = 0; i < g->phones_n; i++)
		if (agent_with(ivr, g->phones[i])->in_service)
			return true;
	return false;
}

/* As long as somebody of the group is at work his turn will come; else he is not left waiting for ever. */
void agents_waited(struct cti *cti, struct caller *c)
{
	const struct voice_action again = { .act = VOICE_AGENTS, .index = c->group };

	hold(cti, c);
	if (at_work(ivr_of(cti), c->group))
		return;
	sim_app_show(cti, NULL, "nobody of %s is at work for %s",
		     ivr_of(cti)->voice.file->groups[c->group].name, c->number);
	menu_fail(cti, c, &again, "");
}

/* Who has waited for longest comes first; who waits for a group in which nobody is free stays. */
static void serve_waiting(struct cti *cti)
{
	for (struct caller *c = ivr_of(cti)->voice.callers, *next; c; c = next) {
		next = c->hh.next;
		if (c->state == CALLER_HELD && !c->unobserved)
			agents_take(cti, c, c->group);
	}
}

/* A caller who has hung up on the way does not come. */
static void look_at_promises(struct cti *cti)
{
	struct ivr *ivr = ivr_of(cti);
	bool more = false;

	for (size_t i = 0; i < ivr->agents_n; i++) {
		struct agent *a = &ivr->agents[i];

		if (a->promised_ms && cti_now_ms(cti) - a->promised_ms >= COMES_MS)
			a->promised_ms = 0;
		more = more || a->promised_ms;
	}
	if (more)
		cti_timer_start(cti, TIMER_COMES, COMES_MS);
	serve_waiting(cti);
}

/* The agent took another call meanwhile: he counts as busy until that is told. Who cannot go to one so often is back
 * in the menu. */
bool agents_refused(struct cti *cti, struct caller *c, uint32_t result)
{
	struct ivr *ivr = ivr_of(cti);

	(void)result;
	if (++c->tries >= 2 * ivr->voice.file->menus[c->menu].tries)
		return false;
	for (size_t i = 0; i < ivr->agents_n; i++) {
		if (strcmp(ivr->agents[i].dn, c->going) != 0)
			continue;
		hold(cti, c);
		agents_take(cti, c, c->group);
		return true;
	}
	return false;
}

/* ---- what he sees -------------------------------------------------------------------- */

static void show_record(struct cti *cti, struct agent *a)
{
	if (!a->record)
		return;
	sim_app_show(cti, a->dn, "%s", a->record);
	a->shown_seq = cti_device_data_pass_through(cti, a->device, (const uint8_t *)a->record,
						    strlen(a->record));
	free(a->record);
	a->record = NULL;
}

/* APP-09 */
static void on_response(struct cti *cti, const struct cti_event *e)
{
	struct ivr *ivr = ivr_of(cti);

	for (size_t i = 0; i < ivr->agents_n && e->result; i++) {
		struct agent *a = &ivr->agents[i];

		if (a->shown_seq != e->seq)
			continue;
		a->shown_seq = 0;
		if (e->result == CTIERR_UDP_PASS_THROUGH_NOT_SUPPORTED)
			sim_app_show(
				cti, NULL,
				"%s shows no records: it speaks SIP over UDP; SCCP phones and SIP "
				"phones over TCP do",
				a->phone);
		else
			sim_app_show(cti, NULL, "%s shows no record: %s", a->phone,
				     cti_error_text(e->result));
	}
}

/* ---- events -------------------------------------------------------------------------- */

static void on_call(struct cti *cti, struct agent *a, const struct cti_event *e)
{
	a->calls++;
	if (!a->promised_ms || e->global_call != a->promised)
		return;
	a->promised_ms = 0;
	show_record(cti, a);
}

static void on_call_over(struct cti *cti, struct agent *a)
{
	a->calls -= a->calls > 0;
	if (a->calls)
		return;
	a->free_ms = cti_now_ms(cti);
	serve_waiting(cti);
}

static void on_line(struct cti *cti, struct agent *a, const struct cti_event *e, bool in_service)
{
	if (e->kind == CTI_LINE_CLOSED)
		a->calls = 0; /* their ends are not told any more */
	if (*a->dn && strcmp(a->dn, e->dn) != 0)
		return; /* callers go to the first line of his phone */
	a->in_service = in_service;
	if (e->kind == CTI_LINE_CLOSED)
		a->dn[0] = '\0';
	if (!in_service)
		return;
	snprintf(a->dn, sizeof(a->dn), "%s", e->dn);
	serve_waiting(cti);
}

static void all_closed(struct ivr *ivr)
{
	for (size_t i = 0; i < ivr->agents_n; i++) {
		ivr->agents[i].in_service = false;
		ivr->agents[i].dn[0] = '\0';
		ivr->agents[i].calls = 0;
	}
}

void agents_event(struct cti *cti, const struct cti_event *e)
{
	struct agent *a = agent_with(ivr_of(cti), e->device);

	if (e->kind == CTI_RESPONSE)
		on_response(cti, e);
	if (e->kind == CTI_TIMER && e->timer == TIMER_COMES)
		look_at_promises(cti);
	if (e->kind == CTI_PROVIDER_CLOSED)
		all_closed(ivr_of(cti));
	if (e->kind == CTI_EXISTING_CALL_COMPLETED)
		serve_waiting(
			cti); /* callers of whom nothing was heard for a while are back, maybe */
	if (!a)
		return;
	switch (e->kind) {
	case CTI_DEVICE_IN_SERVICE:
		a->device = e->device_handle;
		break;
	case CTI_NEW_CALL:
	case CTI_EXISTING_CALL:
		on_call(cti, a, e);
		break;
	case CTI_CALL_CLOSED:
	case CTI_CALL_OBSERVATION_ENDED:
		on_call_over(cti, a);
		break;
	case CTI_LINE_IN_SERVICE:
	case CTI_LINE_OUT_OF_SERVICE:
	case CTI_LINE_CLOSED:
		on_line(cti, a, e, e->kind == CTI_LINE_IN_SERVICE);
		break;
	default:
		break;
	}
}

/* ---- life ---------------------------------------------------------------------------- */

void agents_begin(struct cti *cti, struct ivr *ivr)
{
	const struct voice_file *f = ivr->voice.file;
	size_t all = 0;

	for (size_t g = 0; g < f->groups_n; g++)
		all += f->groups[g].phones_n;
	ivr->agents = checked_calloc(all + 1, sizeof(*ivr->agents));
	for (size_t g = 0; g < f->groups_n; g++)
		for (size_t i = 0; i < f->groups[g].phones_n; i++) {
			struct sim_app_device phone = { .name = f->groups[g].phones[i],
							.media = CTI_WATCH };

			if (agent_with(ivr, phone.name))
				continue; /* in several groups */
			ivr->agents[ivr->agents_n++].phone = phone.name;
			sim_app_open(cti, &phone);
		}
}

const char *agents_left(const struct ivr *ivr)
{
	for (size_t i = 0; i < ivr->agents_n; i++)
		if (ivr->agents[i].calls || ivr->agents[i].promised_ms)
			return "an agent for somebody";
	return NULL;
}

void agents_end(struct ivr *ivr)
{
	for (size_t i = 0; i < ivr->agents_n; i++)
		free(ivr->agents[i].record);
	free(ivr->agents);
}
