/* What the user of a desk does. */
#include "sim/apps/desk/command.h"

#include <stdio.h>
#include <string.h>

#include <utlist.h>

#include "common/base/cti_error.h"
#include "common/base/utf8.h"

#define IN(state) (1u << CTI_##state)
#define RINGS	  (IN(OFFERING) | IN(ACCEPTED))
#define TALKS	  (IN(CONNECTED) | IN(ONHOLD))
#define TOLD_MAX  10
#define ANY	  (~IN(IDLE))

static const char *text(const char *t)
{
	return t ? t : "";
}

static const char *number(const AppCommand *m)
{
	return *text(m->destination) ? m->destination : NULL;
}

/* ---- questions ----------------------------------------------------------------------- */

uint32_t sim_desk_asks(struct sim_desk *desk, int seq, const char *verb, uint64_t call)
{
	if (seq <= 0)
		return seq == CTI_PROVIDER_NOT_OPEN ? CTIERR_PROVIDER_NOT_OPEN
						    : CTIERR_INVALID_PARAMETER;
	desk->asked[desk->asked_n++ % DESK_ASKED_MAX] =
		(struct desk_asked){ .seq = seq, .verb = verb, .call = call };
	return CTIERR_SUCCESS;
}

/* Is it for somebody who is told by name? That has to be looked up first. */
static bool is_name(const char *number)
{
	return number[strspn(number, "0123456789*#+")] != '\0';
}

/* `handle`: of the call or the line. */
static uint32_t look_up(struct sim_desk *desk, struct cti *cti, const char *name, const char *verb,
			uint64_t handle)
{
	size_t asked = desk->asked_n;
	uint32_t result = sim_desk_asks(desk, cti_provider_get_directory(cti, desk->provider, name),
					verb, handle);

	if (!result)
		desk->asked[asked % DESK_ASKED_MAX].named = true;
	return result;
}

static void on_forwarded(struct sim_desk *desk, struct cti *cti, uint64_t line_handle,
			 const struct cti_event *e)
{
	struct desk_line *line;

	DL_FOREACH(desk->lines, line)
	if (line->handle == line_handle && !e->result) {
		snprintf(line->forward, sizeof(line->forward), "%s", e->number);
		sim_desk_line_is_there(desk, cti, line);
	}
}

static void put_person(struct desk_person *p, const struct cti_event *e, size_t i)
{
	snprintf(p->name, sizeof(p->name), "%s", e->names[i]);
	snprintf(p->number, sizeof(p->number), "%s", e->numbers[i]);
}

static void on_found(struct sim_desk *desk, const struct cti_event *e)
{
	desk->found_n = 0;
	desk->found_more = e->more || e->names_n > DESK_FOUND_MAX;
	strcpy(desk->sought, e->seq == desk->seeks_seq ? desk->seeks : "");
	for (size_t i = 0; i < e->names_n && i < DESK_FOUND_MAX; i++)
		put_person(&desk->found[desk->found_n++], e, i);
}

#define FOUND_TEXT (TOLD_MAX * (DESK_NAME_MAX + CTI_DN_MAX + 4) + 4)

static const char *found_text(const struct sim_desk *desk, char text[FOUND_TEXT])
{
	size_t n = (size_t)snprintf(text, FOUND_TEXT, "%s",
				    desk->found_n ? "" : "nobody by that name or number");

	for (size_t i = 0; i < desk->found_n && i < TOLD_MAX; i++)
		n += (size_t)snprintf(text + n, FOUND_TEXT - n, "%s%s %s", i ? ", " : "",
				      desk->found[i].number, desk->found[i].name);
	snprintf(text + n, FOUND_TEXT - n, "%s",
		 desk->found_more || desk->found_n > TOLD_MAX ? " ..." : "");
	return text;
}

static void on_who(struct cti *cti, struct desk_call *c, const struct cti_event *e)
{
	struct desk_person p;

	for (size_t i = 0; c && i < e->names_n; i++) {
		put_person(&p, e, i);
		if (strcmp(p.number, c->party) != 0)
			continue;
		memcpy(c->name, p.name, sizeof(c->name));
		sim_app_show(cti, NULL, "%s is %s", p.number, p.name);
		return;
	}
}

/* ---- with a call --------------------------------------------------------------------- */

static int do_answer(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	(void)m;
	c->unmuted = true;
	return cti_call_answer(cti, c->call);
}

static int do_dial(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	return (c->state == CTI_CONNECTED ? cti_call_play_dtmf
					  : cti_call_dial)(cti, c->call, text(m->destination));
}

static int do_hold(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	(void)m;
	return cti_call_hold(cti, c->call);
}

static int do_retrieve(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	(void)m;
	return cti_call_retrieve(cti, c->call);
}

static int do_transfer(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	return c->consult && !number(m) ? cti_call_complete_transfer(cti, c->call, c->consult)
					: cti_call_setup_transfer(cti, c->call, number(m));
}

static int do_conference(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	return c->consult && !number(m) ? cti_call_complete_conference(cti, c->call, c->consult)
					: cti_call_setup_conference(cti, c->call, number(m));
}

static int do_park(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	(void)m;
	return cti_call_park(cti, c->call);
}

static int do_redirect(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	return (RINGS & 1u << c->state ? cti_call_redirect : cti_call_blind_transfer)(
		cti, c->call, text(m->destination));
}

static int do_hangup(struct cti *cti, struct desk_call *c, const AppCommand *m)
{
	(void)m;
	return cti_call_disconnect(cti, c->call);
}

/* In the order of enum desk_act. */
static const struct {
	const char *name;
	unsigned states; /* in which it can be done */
	int (*run)(struct cti *cti, struct desk_call *c, const AppCommand *m);
	bool party; /* it is done with somebody's number, or name */
} acts[DESK_ACTS] = {
	[DESK_ANSWER] = { "answer", RINGS, do_answer, false },
	[DESK_DIAL] = { "dial", IN(DIALTONE) | IN(DIALING) | IN(CONNECTED), do_dial, false },
	[DESK_HOLD] = { "hold", IN(CONNECTED), do_hold, false },
	[DESK_RETRIEVE] = { "retrieve", IN(ONHOLD), do_retrieve, false },
	[DESK_TRANSFER] = { "transfer", TALKS, do_transfer, true },
	[DESK_CONFERENCE] = { "conference", TALKS, do_conference, true },
	[DESK_PARK] = { "park", TALKS, do_park, false },
	[DESK_REDIRECT] = { "redirect", RINGS | TALKS, do_redirect, true },
	[DESK_HANGUP] = { "hangup", ANY, do_hangup, false },
	[DESK_NOTE] = { "note", ANY, NULL, false },
};

const char *sim_desk_act_name(enum desk_act act)
{
	return acts[act].name;
}

unsigned sim_desk_may(const struct desk_call *call)
{
	unsigned may = 1u << DESK_NOTE;

	if (call->care == DESK_VOICE && !call->line->watched)
		return may | 1u << DESK_HANGUP;
	for (unsigned i = 0; i < DESK_ACTS && call->care == DESK_CONTROLLED; i++)
		if (acts[i].states & 1u << call->state)
			may |= 1u << i;
	return may;
}

/* Which call is meant unless it is said: the one for which another was made, the present one, the newest. */
static int rank(const struct desk_call *c, unsigned act)
{
	bool completes = act == DESK_TRANSFER || act == DESK_CONFERENCE;

	return completes && c->consult ? 2 : c->state == CTI_CONNECTED;
}

static struct desk_call *call_for(const struct sim_desk *desk, const AppCommand *m, unsigned act)
{
	struct desk_call *found = NULL;

	if (m->has_call_handle && m->call_handle)
		return sim_desk_call(desk, m->call_handle);
	for (struct desk_call *c = desk->calls; c; c = c->hh.next)
		if (sim_desk_may(c) & 1u << act && (!m->dn || !strcmp(m->dn, c->line->dn)) &&
		    (!m->party || !strcmp(m->party, c->party)) &&
		    (!found || rank(c, act) >= rank(found, act)))
			found = c;
	return found;
}

/* Who takes another call does not leave the one that he has: it is put on hold first. False: he has none. */
static bool hold_first(struct sim_desk *desk, struct cti *cti, const struct desk_line *line,
		       const struct desk_next *next)
{
	for (const struct desk_call *c = desk->calls; c && !desk->held; c = c->hh.next) {
		if (c->call == next->call || strcmp(c->line->device, line->device) != 0 ||
		    !(sim_desk_may(c) & 1u << DESK_HOLD))
			continue;
		desk->next = *next;
		return !sim_desk_asks(desk, cti_call_hold(cti, c->call), DESK_NEXT, c->call);
	}
	return false;
}

static uint32_t command(struct sim_desk *desk, struct cti *cti, const AppCommand *m);

/* What was possible as far as we knew. */
static void fail(struct cti *cti, const struct sim_app_asker *asker, const char *verb,
		 uint32_t result, const char *why)
{
	sim_app_show(cti, NULL, "%s: %s", verb, why);
	sim_app_late_begin(cti, asker);
	sim_app_late_end(cti, asker, result, why);
}

/* The second part of a command: whoever gave it waits for that. */
static void go_on(struct sim_desk *desk, struct cti *cti, const AppCommand *m,
		  const struct sim_app_asker *asker)
{
	size_t asked = desk->asked_n;
	uint32_t result = command(desk, cti, m);

	if (result)
		fail(cti, asker, m->verb, result, cti_error_text(result));
	else if (desk->asked_n != asked)
		desk->asked[asked % DESK_ASKED_MAX].asker = *asker;
}

static void do_next(struct sim_desk *desk, struct cti *cti, const struct sim_app_asker *asker)
{
	AppCommand m = APP_COMMAND__INIT;
	struct desk_next next = desk->next;

	m.verb = (char *)(uintptr_t)next.verb;
	m.dn = next.dn;
	m.destination = next.destination;
	m.has_call_handle = next.call != 0;
	m.call_handle = next.call;
	desk->held = true;
	go_on(desk, cti, &m, asker);
	desk->held = false;
}

void sim_desk_keep_note(struct desk_call *call, const char *note)
{
	/* The other side's text cannot be refused, so a long one is marked as shortened. */
	const char *mark = strlen(note) > DESK_NOTE_MAX ? "..." : "";
	const size_t room = DESK_NOTE_MAX - strlen(mark);
	size_t n = 0;

	for (size_t letter; *note && (letter = utf8_letter(note)) && n + letter <= room;
	     note += letter, n += letter)
		memcpy(call->note + n, note, letter);
	strcpy(call->note + n, mark);
}

/* It is kept in any case, and shared if that is possible now. */
static uint32_t do_note(struct sim_desk *desk, struct cti *cti, struct desk_call *c,
			const char *note)
{
	int seq;

	if (strlen(note) > DESK_NOTE_MAX)
		return sim_app_refuse(cti, CTIERR_INVALID_PARAMETER,
				      "the note has %zu bytes; shorten it to %d", strlen(note),
				      DESK_NOTE_MAX);
	sim_desk_keep_note(c, note);
	seq = sim_app_write(cti, c->call, c->note);
	if (seq > 0)
		return sim_desk_asks(desk, seq, acts[DESK_NOTE].name, c->call);
	if (seq < 0)
		sim_app_show(cti, NULL,
			     "the note is kept; the other side sees what is noted while you talk");
	return CTIERR_SUCCESS;
}

/* No call is there with which that can be done now: which one was meant, and how is it? */
static uint32_t refuse(const struct sim_desk *desk, struct cti *cti, const AppCommand *m)
{
	const struct desk_call *c = call_for(desk, m, DESK_NOTE);
	uint32_t result = CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;

	if (!c)
		return sim_app_refuse(cti, result, "there is no %scall",
				      desk->calls ? "such " : "");
	return sim_app_refuse(cti, result, "not now; the call with %s: %s%s",
			      *c->party ? c->party : "somebody", sim_desk_call_text(c),
			      c->care == DESK_VOICE && c->line->watched ? ", hang up at the phone"
									: "");
}

static uint32_t do_act(struct sim_desk *desk, struct cti *cti, const AppCommand *m, unsigned act)
{
	struct desk_call *c = call_for(desk, m, act);
	size_t asked = desk->asked_n;
	struct desk_next next;
	uint32_t result;

	if (!c || !(sim_desk_may(c) & 1u << act))
		return refuse(desk, cti, m);
	desk->changes++;
	if (act == DESK_NOTE)
		return do_note(desk, cti, c, text(m->destination));
	if (act == DESK_HANGUP && c->care == DESK_VOICE) {
		sim_app_hang_up(cti, c->call);
		sim_desk_left(desk, cti);
		return CTIERR_SUCCESS;
	}
	if (acts[act].party && is_name(text(m->destination)))
		return look_up(desk, cti, m->destination, acts[act].name, c->call);
	if (act == DESK_DIAL && sim_app_send_digits(cti, c->call, text(m->destination)))
		return CTIERR_SUCCESS;
	next = (struct desk_next){ .verb = acts[act].name, .call = c->call };
	if ((act == DESK_ANSWER || act == DESK_RETRIEVE) && hold_first(desk, cti, c->line, &next))
		return CTIERR_SUCCESS;
	result = sim_desk_asks(desk, acts[act].run(cti, c, m), acts[act].name, c->call);
	if (!result)
		desk->asked[asked % DESK_ASKED_MAX].bare = !number(m);
	return result;
}

/* ---- with a line --------------------------------------------------------------------- */

static int do_call(struct cti *cti, const struct desk_line *line, const AppCommand *m)
{
	return cti_line_call_initiate(cti, line->handle, number(m));
}

static int do_unpark(struct cti *cti, const struct desk_line *line, const AppCommand *m)
{
	return cti_line_call_unpark(cti, line->handle, text(m->destination));
}

static int do_pickup(struct cti *cti, const struct desk_line *line, const AppCommand *m)
{
	return cti_line_call_pickup(cti, line->handle, number(m));
}

static int do_forward(struct cti *cti, const struct desk_line *line, const AppCommand *m)
{
	return cti_line_set_forward(cti, line->handle, number(m));
}

/* Somebody was looked up: what was to be done with his number. */
static void do_named(struct sim_desk *desk, struct cti *cti, const struct desk_asked *a,
		     const struct cti_event *e)
{
	AppCommand m = APP_COMMAND__INIT;
	struct desk_line *line;
	char text[FOUND_TEXT], why[FOUND_TEXT + 40];

	on_found(desk, e);
	if (desk->found_n != 1 || is_name(desk->found[0].number)) {
		snprintf(why, sizeof(why), "%s%s%s", desk->found_n > 1 ? "which one? " : "",
			 found_text(desk, text),
			 desk->found_n == 1 ? ": that number cannot be dialled" : "");
		fail(cti, &a->asker, a->verb, CTIERR_INVALID_PARAMETER, why);
		return;
	}
	m.verb = (char *)(uintptr_t)a->verb;
	m.destination = desk->found[0].number;
	m.has_call_handle = true;
	m.call_handle = a->call;
	DL_FOREACH(desk->lines, line)
	if (line->handle == a->call)
		m.dn = line->dn;
	go_on(desk, cti, &m, &a->asker);
}

static const struct {
	const char *name;
	int (*run)(struct cti *cti, const struct desk_line *line, const AppCommand *m);
	bool takes; /* another call */
	bool party; /* as for acts */
} line_acts[] = {
	{ "call", do_call, true, true },
	{ "unpark", do_unpark, true, false },
	{ "pickup", do_pickup, true, false },
	{ "forward", do_forward, false, true },
};

static const struct desk_line *line_for(const struct sim_desk *desk, const AppCommand *m)
{
	const struct desk_line *line;

	DL_FOREACH(desk->lines, line)
	if (line->handle && (!m->dn || !strcmp(m->dn, line->dn)) &&
	    (!m->device || !strcmp(m->device, line->device)))
		return line;
	return NULL;
}

static void tell_history(const struct sim_desk *desk, struct cti *cti)
{
	for (size_t i = 0; i < desk->past_n && i < TOLD_MAX; i++) {
		const struct desk_past *p = &desk->past[i];

		sim_app_show(cti, NULL, "%s: %s%s%s, %u:%02u%s%s", sim_desk_past_text(p->kind),
			     *p->party ? p->party : "somebody", *p->name ? " " : "", p->name,
			     p->seconds / 60, p->seconds % 60, *p->note ? ", " : "", p->note);
	}
	if (desk->past_n > TOLD_MAX)
		sim_app_show(cti, NULL, "older calls are not shown");
	if (!desk->past_n)
		sim_app_show(cti, NULL, "no calls yet");
}

static uint32_t command(struct sim_desk *desk, struct cti *cti, const AppCommand *m)
{
	if (!strcmp(m->verb, "history")) {
		tell_history(desk, cti);
		return CTIERR_SUCCESS;
	}
	if (!strcmp(m->verb, "search")) {
		snprintf(desk->seeks, sizeof(desk->seeks), "%s", text(m->destination));
		desk->seeks_seq =
			cti_provider_get_directory(cti, desk->provider, text(m->destination));
		return sim_desk_asks(desk, desk->seeks_seq, "search", 0);
	}
	for (unsigned i = 0; i < DESK_ACTS; i++)
		if (!strcmp(acts[i].name, m->verb))
			return do_act(desk, cti, m, i);
	for (size_t i = 0; i < sizeof(line_acts) / sizeof(line_acts[0]); i++) {
		const struct desk_line *line = line_for(desk, m);
		struct desk_next next;

		if (strcmp(line_acts[i].name, m->verb) != 0)
			continue;
		if (!line || !line->in_service)
			return CTIERR_LINE_OUT_OF_SERVICE;
		if (line_acts[i].party && is_name(text(m->destination)))
			return look_up(desk, cti, m->destination, line_acts[i].name, line->handle);
		next = (struct desk_next){ .verb = line_acts[i].name };
		snprintf(next.dn, sizeof(next.dn), "%s", line->dn);
		snprintf(next.destination, sizeof(next.destination), "%s", text(m->destination));
		if (line_acts[i].takes && hold_first(desk, cti, line, &next))
			return CTIERR_SUCCESS;
		return sim_desk_asks(desk, line_acts[i].run(cti, line, m), line_acts[i].name, 0);
	}
	return CTIERR_OPERATION_NOT_ALLOWED;
}

uint32_t sim_desk_command(struct sim_desk *desk, struct cti *cti, const AppCommand *m)
{
	size_t asked = desk->asked_n;
	uint32_t result = command(desk, cti, m);

	if (!result && desk->asked_n != asked)
		desk->asked[asked % DESK_ASKED_MAX].asker = sim_app_later(cti);
	return result;
}

/* ---- what came of it ------------------------------------------------------------------ */

/* What the user can do, where the error itself does not say it; "" = nothing more. */
static const char *advice(const struct desk_asked *a, const struct desk_call *c, uint32_t result)
{
	if (c && c->state == CTI_CONNECTED &&
	    result == CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE)
		return "; if the other side's CallManager has failed, you can go on talking, and "
		       "hang up";
	return strcmp(a->verb, acts[DESK_NOTE].name) != 0
		       ? ""
		       : "; it is kept, and the other side does not see it";
}

static void on_failure(struct cti *cti, const struct desk_asked *a, const struct desk_call *c,
		       uint32_t result)
{
	/* The only parameter that may be missing there. */
	bool no_group = !strcmp(a->verb, "pickup") && result == CTIERR_INVALID_PARAMETER;
	char why[300];

	snprintf(why, sizeof(why), "%s%s",
		 no_group ? "this line is in no pickup group; say the number of another one"
			  : cti_error_text(result),
		 advice(a, c, result));
	fail(cti, &a->asker, *a->verb == '\t' ? "hold" : a->verb, result, why);
}

/* The consult call was made at the phone itself, or by an application that has died: of the line's calls one is on
 * hold for the other. */
static void complete(struct sim_desk *desk, struct cti *cti, const struct desk_asked *a,
		     const struct desk_call *asked)
{
	struct desk_call *held = NULL, *consult = NULL;
	AppCommand m = APP_COMMAND__INIT;

	for (struct desk_call *c = desk->calls; c && asked; c = c->hh.next)
		if (c->line == asked->line && c->state == CTI_ONHOLD)
			held = c;
		else if (c->line == asked->line && c->outgoing)
			consult = c;
	if (!held || !consult) {
		on_failure(cti, a, asked, CTIERR_CONSULTCALL_ALREADY_OUTSTANDING);
		return;
	}
	held->consult = consult->call;
	held->conference = *a->verb == 'c';
	m.verb = (char *)(uintptr_t)a->verb;
	m.has_call_handle = true;
	m.call_handle = held->call;
	go_on(desk, cti, &m, &a->asker);
}

static void on_success(struct sim_desk *desk, struct cti *cti, const struct desk_asked *a,
		       struct desk_call *c, const struct cti_event *e)
{
	struct desk_call *placed = sim_desk_call(desk, e->call);
	char text[FOUND_TEXT];

	/* The response may come before or after the call's first event. */
	if (e->call && e->call != a->call) {
		desk->placed = e->call;
		if (placed)
			placed->unmuted = true;
	}
	sim_app_late_begin(cti, &a->asker);
	if (!strcmp(a->verb, "search")) {
		on_found(desk, e);
		if (!desk->silent)
			sim_app_show(cti, NULL, "%s", found_text(desk, text));
	} else if (!strcmp(a->verb, "park")) {
		sim_app_show(cti, NULL, "parked at %s", e->number);
	} else if (c && !strncmp(e->request, "CallSetup", 9)) {
		c->consult = e->call;
		c->conference = *a->verb == 'c';
	}
	sim_app_late_end(cti, &a->asker, CTIERR_SUCCESS, cti_error_text(CTIERR_SUCCESS));
}

/* The answer may come before the call is closed, or after that. */
static bool is_over(const struct desk_call *c, uint32_t result)
{
	return !c || result == CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL;
}

static void on_answer(struct sim_desk *desk, struct cti *cti, const struct desk_asked *a,
		      const struct cti_event *e)
{
	struct desk_call *c = sim_desk_call(desk, a->call);

	if (!*a->verb) /* what nobody is told when it fails */
		on_forwarded(desk, cti, a->call, e);
	else if (*a->verb == ' ')
		on_who(cti, c, e);
	else if (*a->verb == '\t' && (!e->result || is_over(c, e->result)))
		do_next(desk, cti, &a->asker);
	else if (a->bare && e->result == CTIERR_CONSULTCALL_ALREADY_OUTSTANDING)
		complete(desk, cti, a, c);
	else if (e->result)
		on_failure(cti, a, c, e->result);
	else if (a->named)
		do_named(desk, cti, a, e);
	else
		on_success(desk, cti, a, c, e);
}

void sim_desk_answered(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	for (size_t i = 0; i < DESK_ASKED_MAX; i++) {
		struct desk_asked a = desk->asked[i];

		if (a.seq != e->seq || !a.seq)
			continue;
		desk->asked[i].seq = 0;
		on_answer(desk, cti, &a, e);
		desk->changes++;
		return;
	}
}
