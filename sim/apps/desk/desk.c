/* What the desk hears of: lines, calls, and how they end. */
#include "sim/apps/desk/desk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "sim/apps/desk/command.h"
#include "sim/media/media.h"

#define REDIRECTED	 200 /* causes */
#define CALLMANAGER_DIED 508
#define WEEK_MS		 (INT64_C(7) * 24 * 3600 * 1000)

static const char *name_of(const struct desk_call *c)
{
	return *c->party ? c->party : "somebody";
}

#define TELL(desk, cti, ...)                                                                       \
	do {                                                                                       \
		if (!(desk)->silent)                                                               \
			sim_app_show(cti, NULL, __VA_ARGS__);                                      \
	} while (0)

/* ---- lines --------------------------------------------------------------------------- */

static struct desk_line *line_in(struct desk_line *lines, const struct cti_event *e)
{
	struct desk_line *line;

	DL_FOREACH(lines, line)
	if (!strcmp(line->device, e->device) && !strcmp(line->dn, e->dn))
		return line;
	return NULL;
}

static struct desk_line *line_of(const struct sim_desk *desk, const struct cti_event *e)
{
	return line_in(desk->lines, e);
}

static const struct desk_device *device_of(const struct sim_desk *desk, const char *name)
{
	for (size_t i = 0; i < desk->devices_n; i++)
		if (!strcmp(desk->devices[i].name, name))
			return &desk->devices[i];
	return NULL;
}

static struct desk_line *add_line(struct sim_desk *desk, const struct cti_event *e)
{
	struct desk_line *line = line_of(desk, e);

	if (line)
		return line;
	if ((line = line_in(desk->removed, e)))
		DL_DELETE(desk->removed, line);
	else
		line = checked_calloc(1, sizeof(*line));
	snprintf(line->device, sizeof(line->device), "%s", e->device);
	snprintf(line->dn, sizeof(line->dn), "%s", e->dn);
	line->watched = device_of(desk, e->device)->watched;
	DL_APPEND(desk->lines, line);
	return line;
}

/* ---- calls --------------------------------------------------------------------------- */

struct desk_call *sim_desk_call(const struct sim_desk *desk, uint64_t call)
{
	struct desk_call *c;

	HASH_FIND(hh, desk->calls, &call, sizeof(call), c);
	return c;
}

static void remember(struct sim_desk *desk, struct cti *cti, const struct desk_call *c)
{
	int64_t now = cti_now_ms(cti);
	struct desk_past *p = desk->past;

	memmove(p + 1, p, (DESK_HISTORY_MAX - 1) * sizeof(*p));
	desk->past_n += desk->past_n < DESK_HISTORY_MAX;
	p->kind = c->outgoing ? DESK_PLACED : c->talked_ms ? DESK_RECEIVED : DESK_MISSED;
	p->week_ms = sim_app_week_ms(cti) - (now - c->began_ms);
	if (p->week_ms < 0) /* it began last week */
		p->week_ms += WEEK_MS;
	p->seconds = c->talked_ms ? (uint32_t)((now - c->talked_ms) / 1000) : 0;
	memcpy(p->party, c->party, sizeof(p->party));
	memcpy(p->name, c->name, sizeof(p->name));
	memcpy(p->dn, c->line->dn, sizeof(p->dn));
	memcpy(p->note, c->note, sizeof(p->note));
	desk->missed += p->kind == DESK_MISSED;
	desk->history->n = (uint32_t)desk->past_n;
	desk->history->missed = desk->missed;
}

/* reason: of the last event. What the user parks is told by its answer. */
static void tell_end(struct sim_desk *desk, struct cti *cti, const struct desk_call *c,
		     uint32_t reason)
{
	if (c->joined)
		return;
	if (reason == FEATURE_REASON__TRANSFER)
		TELL(desk, cti, "%s is transferred", name_of(c));
	else if (reason == FEATURE_REASON__REDIRECT || reason == FEATURE_REASON__BLINDTRANSFER)
		TELL(desk, cti, "%s is sent on", name_of(c));
	else if (!c->outgoing && !c->talked_ms)
		TELL(desk, cti, "missed a call from %s", name_of(c));
	else if (reason != FEATURE_REASON__PARK)
		TELL(desk, cti, "the call with %s is over", name_of(c));
}

static void over(struct sim_desk *desk, struct cti *cti, struct desk_call *c, uint32_t reason)
{
	struct desk_call *other, *consult = sim_desk_call(desk, c->consult);

	if (consult && reason == FEATURE_REASON__TRANSFER)
		consult->joined = true;
	for (other = desk->calls; other; other = other->hh.next)
		if (other->consult == c->call) {
			c->joined = reason == FEATURE_REASON__CONFERENCE;
			other->consult = 0;
		}
	/* A line without a number dialled is no call. */
	if (!c->outgoing || *c->party) {
		remember(desk, cti, c);
		tell_end(desk, cti, c, reason);
	}
	HASH_DELETE(hh, desk->calls, c);
	free(c);
}

/* Of a phone only what is known of such calls can be said: one that is connected goes on, unless it is part of
 * a transfer (CAL-03). */
static bool phone_goes_on(const struct sim_desk *desk, const struct desk_call *c)
{
	bool alone = !c->consult;

	for (const struct desk_call *other = desk->calls; other; other = other->hh.next)
		alone = alone && other->consult != c->call;
	return alone && c->state == CTI_CONNECTED;
}

/* The CallManager of its device is lost: what is left of it? */
static void lost(struct sim_desk *desk, struct cti *cti, struct desk_call *c)
{
	bool goes_on = c->line->watched ? phone_goes_on(desk, c) : sim_app_hears(cti, c->call);

	if (!goes_on) {
		over(desk, cti, c, 0);
	} else if (c->care != DESK_VOICE) {
		c->care = DESK_VOICE;
		TELL(desk, cti,
		     "the CallManager of the call with %s has failed: you can go on talking, and "
		     "hang up%s",
		     name_of(c), c->line->watched ? " at the phone" : "");
	}
}

static void calls_lost(struct sim_desk *desk, struct cti *cti, const struct desk_line *line)
{
	struct desk_call *c, *next;

	HASH_ITER (hh, desk->calls, c, next)
		if (c->line == line && c->care == DESK_UNOBSERVED)
			lost(desk, cti, c);
}

void sim_desk_line_is_there(struct sim_desk *desk, struct cti *cti, const struct desk_line *line)
{
	struct desk_call *c, *next;

	HASH_ITER (hh, desk->calls, c, next)
		if (c->line == line && c->care == DESK_UNOBSERVED)
			over(desk, cti, c, 0);
}

/* The line is closed or cannot be opened, so no event will report the end of its calls. */
static void line_gone(struct sim_desk *desk, struct cti *cti, const struct desk_line *line)
{
	struct desk_call *c, *next;

	HASH_ITER (hh, desk->calls, c, next)
		if (c->line == line)
			over(desk, cti, c, 0);
}

static void on_line(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	struct desk_line *line = add_line(desk, e);

	line->handle = e->kind == CTI_LINE_CLOSED ? 0 : e->line_handle;
	line->in_service = e->kind == CTI_LINE_IN_SERVICE;
	line->node = line->in_service ? e->node : 0;
	line->cause = e->cause;
	if (e->kind == CTI_LINE_OUT_OF_SERVICE && e->cause != CTI_CTIMANAGER_FAILURE)
		calls_lost(desk, cti, line);
	if (e->kind == CTI_LINE_CLOSED)
		line_gone(desk, cti, line);
	if (e->kind == CTI_LINE_CLOSED && e->result == CTIERR_UNDEFINED_LINE) {
		DL_DELETE(desk->lines, line);
		DL_APPEND(desk->removed, line);
	}
	if (line->in_service)
		sim_desk_asks(desk, cti_line_get_forward_info(cti, line->handle), DESK_FORWARDED,
			      line->handle);
}

static void tell_state(struct sim_desk *desk, struct cti *cti, const struct desk_call *c)
{
	static const char *const before[CTI_UNKNOWN_CALL_STATE + 1] = {
		[CTI_RINGBACK] = "it rings at ",     [CTI_CONNECTED] = "connected with ",
		[CTI_ONHOLD] = "on hold: ",	     [CTI_BUSY] = "busy: ",
		[CTI_REORDER] = "no connection to ",
	};

	if (c->state <= CTI_UNKNOWN_CALL_STATE && before[c->state])
		TELL(desk, cti, "%s%s", before[c->state], name_of(c));
	else if (c->state == CTI_OFFERING)
		TELL(desk, cti, "%s calls %s", name_of(c), c->line->dn);
}

static struct desk_call *add_call(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	struct desk_call *c = checked_calloc(1, sizeof(*c));

	c->call = e->call;
	c->line = add_line(desk, e);
	c->state = CTI_UNKNOWN_CALL_STATE;
	c->began_ms = cti_now_ms(cti);
	c->unmuted = c->call == desk->placed;
	HASH_ADD(hh, desk->calls, call, sizeof(c->call), c);
	return c;
}

static bool is_over(enum cti_call_state state)
{
	return state == CTI_DISCONNECTED || state == CTI_IDLE;
}

static void on_call(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	struct desk_call *c = sim_desk_call(desk, e->call);
	const char *party = e->outgoing ? e->called : e->calling;
	enum cti_call_state was;
	bool other;

	if (!c)
		c = add_call(desk, cti, e);
	was = c->state;
	/* What it was like when its CallManager died is known when it is closed, right after this. */
	if (e->call_cause != CALLMANAGER_DIED || !is_over(e->state))
		c->state = e->state;
	c->outgoing = e->outgoing;
	other = *c->party && *party && strcmp(c->party, party) != 0;
	if (*party && strcmp(c->party, party) != 0) {
		snprintf(c->party, sizeof(c->party), "%s", party);
		*c->name = '\0';
		if (!desk->silent)
			sim_desk_asks(desk, cti_provider_get_directory(cti, desk->provider, party),
				      DESK_WHO, c->call);
	}
	if ((c->state == CTI_CONNECTED || c->state == CTI_ONHOLD) && !c->talked_ms)
		c->talked_ms = cti_now_ms(cti);
	if (c->care != DESK_CONTROLLED) {
		c->care = DESK_CONTROLLED;
		TELL(desk, cti, "the call with %s is back", name_of(c));
	}
	if (c->state != was || (other && c->state == CTI_CONNECTED))
		tell_state(desk, cti, c);
}

static void on_call_closed(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	struct desk_call *c = sim_desk_call(desk, e->call);
	bool sent =
		e->reason == FEATURE_REASON__REDIRECT || e->reason == FEATURE_REASON__BLINDTRANSFER;

	if (c && c->outgoing && !c->talked_ms && !c->joined) {
		desk->unanswered++;
		desk->unanswered_cause = e->call_cause;
	}
	if (c && e->call_cause == CALLMANAGER_DIED && c->line->watched) {
		/* Its own one, or that of the other side? If the line goes too, it was its own. */
		c->care = DESK_UNOBSERVED;
		sim_desk_asks(desk, cti_line_get_forward_info(cti, c->line->handle), DESK_FORWARDED,
			      c->line->handle);
	} else if (c && e->call_cause == CALLMANAGER_DIED)
		lost(desk, cti, c);
	else if (c) /* one that was sent here, and is over, has that reason, too */
		over(desk, cti, c, sent && e->call_cause != REDIRECTED ? 0 : e->reason);
}

static void on_unobserved(struct sim_desk *desk, const struct cti_event *e)
{
	struct desk_call *c = sim_desk_call(desk, e->call);

	if (c && c->care != DESK_VOICE)
		c->care = DESK_UNOBSERVED;
}

/* All calls of the line have been told: another one is over, or only its voice is left. */
static void on_snapshot(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	const struct desk_line *line = line_of(desk, e);
	struct desk_call *c, *next;

	if (sdl_mutant(cti_process(cti), MUTANT_CALL_STAYS_ON_SCREEN))
		return;
	HASH_ITER (hh, desk->calls, c, next)
		if (c->line != line || (c->care != DESK_UNOBSERVED && c->care != DESK_VOICE))
			continue;
		else if (line->watched)
			over(desk, cti, c, 0); /* a phone comes back when it is idle (CMF-14) */
		else
			lost(desk, cti, c);
}

static void all_over(struct sim_desk *desk, struct cti *cti, const char *device)
{
	struct desk_call *c, *next;

	HASH_ITER (hh, desk->calls, c, next)
		if (!strcmp(c->line->device, device))
			over(desk, cti, c, 0);
}

/* Closed to begin anew, because there is no other CTIManager: a phone's calls go on, and are found again. */
static void on_provider_closed(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	struct desk_call *c, *next;

	HASH_ITER (hh, desk->calls, c, next)
		if (e->result || !c->line->watched || c->care == DESK_CONTROLLED)
			over(desk, cti, c, 0);
}

/* ---- events -------------------------------------------------------------------------- */

static void on_forward(struct sim_desk *desk, const struct cti_event *e)
{
	struct desk_line *line = add_line(desk, e);

	snprintf(line->forward, sizeof(line->forward), "%s", e->number);
}

/* The other side shares its note. */
static void take_note(struct sim_desk *desk, struct cti *cti, struct desk_call *c, const char *note)
{
	if (!c)
		return;
	sim_desk_keep_note(c, note);
	desk->changes++;
	TELL(desk, cti, "%s notes: %s", name_of(c), c->note);
}

/* A phone passes on what it read in the call that has its voice. */
static void on_data(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	char text[SIM_TEXT_MAX + 1];
	struct desk_call *c = desk->calls;

	while (c && (c->state != CTI_CONNECTED || strcmp(c->line->device, e->device) != 0))
		c = c->hh.next;
	if (sim_media_text_of_data(e->data, e->data_n, text))
		take_note(desk, cti, c, text);
}

static void on_own_event(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	switch (e->kind) {
	case CTI_LINE_IN_SERVICE:
	case CTI_LINE_OUT_OF_SERVICE:
	case CTI_LINE_CLOSED:
		on_line(desk, cti, e);
		break;
	case CTI_DEVICE_CLOSED:
		all_over(desk, cti, e->device);
		break;
	case CTI_LINE_FORWARD:
		on_forward(desk, e);
		break;
	case CTI_NEW_CALL:
	case CTI_EXISTING_CALL:
	case CTI_CALL_STATE_CHANGED:
	case CTI_CALL_PARTY_INFO_CHANGED:
		on_call(desk, cti, e);
		break;
	case CTI_CALL_CLOSED:
		on_call_closed(desk, cti, e);
		break;
	case CTI_CALL_OBSERVATION_ENDED:
		on_unobserved(desk, e);
		break;
	case CTI_EXISTING_CALL_COMPLETED:
		on_snapshot(desk, cti, e);
		break;
	case CTI_DEVICE_DATA_PASS_THROUGH:
		on_data(desk, cti, e);
		break;
	default:
		return;
	}
	desk->changes++;
}

void sim_desk_event(struct sim_desk *desk, struct cti *cti, const struct cti_event *e)
{
	if (e->kind == CTI_RESPONSE) {
		sim_desk_answered(desk, cti, e);
		/* Its calls are not found again, if there were any before the provider was begun anew. */
		if (!strcmp(e->request, "DeviceOpen") && e->result &&
		    e->result != CTIERR_PROVIDER_CLOSED)
			all_over(desk, cti, e->device);
		if (!strcmp(e->request, "LineOpen") && e->result == CTIERR_LINE_RESTRICTED)
			line_gone(desk, cti, line_of(desk, e));
	} else if (e->kind == CTI_PROVIDER_IN_SERVICE || e->kind == CTI_PROVIDER_OUT_OF_SERVICE) {
		desk->ctimanager = e->kind == CTI_PROVIDER_IN_SERVICE ? e->node : 0;
		desk->provider = e->provider;
		desk->changes++;
	} else if (e->kind == CTI_PROVIDER_CLOSED) {
		desk->ctimanager = 0;
		on_provider_closed(desk, cti, e);
		desk->changes++;
	} else if (device_of(desk, e->device)) {
		on_own_event(desk, cti, e);
	}
	/* Many events can end a stream: a timer, a media stop, or a call that takes its port. */
	sim_desk_left(desk, cti);
}

void sim_desk_left(struct sim_desk *desk, struct cti *cti)
{
	struct desk_call *c, *next;

	HASH_ITER (hh, desk->calls, c, next)
		if (c->care == DESK_VOICE && !c->line->watched && !sim_app_hears(cti, c->call)) {
			over(desk, cti, c, 0);
			desk->changes++;
		}
}

void sim_desk_other(struct sim_desk *desk, struct cti *cti, const struct sdl_signal *sig)
{
	const MediaStreamEvent *m = sig->msg;
	const struct desk_call *c;

	if (sig->number == SIG_MediaRead)
		take_note(desk, cti, sim_desk_call(desk, sim_app_call_at(cti, m->port)), m->said);
	if (sig->number == SIG_MediaHeard &&
	    (c = sim_desk_call(desk, sim_app_call_at(cti, m->port))))
		TELL(desk, cti, "%s says: %s", name_of(c), m->said);
	if (sig->number == SIG_MediaStreamStopped)
		sim_desk_left(desk, cti);
}

/* ---- life ---------------------------------------------------------------------------- */

void sim_desk_begin(struct sim_desk *desk)
{
	struct desk_history *history = checked_calloc(1, sizeof(*history));

	*desk = (struct sim_desk){ 0 };
	sim_desk_lasts(desk, history);
	desk->own_history = true;
}

/* It may come from a file, written by whoever. */
void sim_desk_lasts(struct sim_desk *desk, struct desk_history *history)
{
	if (desk->own_history)
		free(desk->history);
	desk->own_history = false;
	desk->history = history;
	desk->past = history->past;
	desk->past_n = history->n <= DESK_HISTORY_MAX ? history->n : 0;
	desk->missed = history->missed;
	for (size_t i = 0; i < desk->past_n; i++) {
		struct desk_past *p = &desk->past[i];

		p->kind = p->kind <= DESK_PLACED ? p->kind : DESK_PLACED;
		p->week_ms = p->week_ms > 0 ? p->week_ms % WEEK_MS : 0;
		p->party[CTI_DN_MAX] = p->name[DESK_NAME_MAX] = '\0';
		p->dn[CTI_DN_MAX] = p->note[DESK_NOTE_MAX] = '\0';
	}
}

void sim_desk_open(struct sim_desk *desk, struct cti *cti, const struct sim_app_device *device)
{
	struct desk_device *d;

	desk->devices =
		checked_realloc(desk->devices, (desk->devices_n + 1) * sizeof(*desk->devices));
	d = &desk->devices[desk->devices_n++];
	snprintf(d->name, sizeof(d->name), "%s", device->name);
	d->watched = device->media == CTI_WATCH;
	sim_app_open(cti, device);
}

void sim_desk_end(struct sim_desk *desk)
{
	struct desk_line *line, *next_line;
	struct desk_call *c, *next;

	HASH_ITER (hh, desk->calls, c, next) {
		HASH_DELETE(hh, desk->calls, c);
		free(c);
	}
	DL_CONCAT(desk->lines, desk->removed);
	DL_FOREACH_SAFE (desk->lines, line, next_line)
		free(line);
	free(desk->devices);
	if (desk->own_history)
		free(desk->history);
}

/* ---- for people ---------------------------------------------------------------------- */

const char *sim_desk_call_text(const struct desk_call *call)
{
	static const char *const states[CTI_UNKNOWN_CALL_STATE + 1] = {
		[CTI_IDLE] = "idle",
		[CTI_OFFERING] = "calls",
		[CTI_ACCEPTED] = "calls",
		[CTI_DIALTONE] = "dial tone",
		[CTI_DIALING] = "dialing",
		[CTI_PROCEEDING] = "dialing",
		[CTI_RINGBACK] = "rings there",
		[CTI_CONNECTED] = "connected",
		[CTI_ONHOLD] = "on hold",
		[CTI_BUSY] = "busy",
		[CTI_REORDER] = "cannot be reached",
		[CTI_DISCONNECTED] = "hung up",
		[CTI_UNKNOWN_CALL_STATE] = "unknown",
	};

	if (call->care == DESK_UNOBSERVED)
		return "goes on unseen";
	if (call->care != DESK_CONTROLLED)
		return "voice only";
	return call->state <= CTI_UNKNOWN_CALL_STATE ? states[call->state] : "unknown";
}

const char *sim_desk_call_label(const struct desk_call *call)
{
	bool controlled = call->care == DESK_CONTROLLED;

	if (call->care == DESK_UNOBSERVED)
		return "not monitored";
	if (controlled && (call->state == CTI_OFFERING || call->state == CTI_ACCEPTED))
		return "incoming";
	return controlled && call->state == CTI_RINGBACK ? "ringing" : sim_desk_call_text(call);
}

const char *sim_desk_past_text(enum desk_past_kind kind)
{
	return kind == DESK_MISSED ? "missed" : kind == DESK_RECEIVED ? "received" : "placed";
}
