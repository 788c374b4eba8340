/*
 * The phones of webdialer's users: opened when somebody wants to make or end a call there, and let go when
 * no request needs them and no call that was made here is up.
 *
 * What a request waits for, in this order: the device is open, all lines have told their calls, the
 * CTIManager has answered, and the call rings somewhere.
 */
#include "sim/apps/webdialer/webdialer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "common/base/cti_error.h"

#define AWAY_MS		2000 /* that a phone may be out of service before its user is told so */
#define OUT_OF_ORDER_MS 250  /* to wait for the event that shows which device failed */

struct line {
	char dn[CTI_DN_MAX + 1];
	char partition[CTI_DN_MAX + 1];
	uint64_t handle;
	int seq;   /* of its opening, until that is answered */
	bool told; /* its calls are known */
};

struct call {
	uint64_t handle;
	char dn[CTI_DN_MAX + 1];
	bool outgoing;
	bool ours;	 /* made here */
	bool unobserved; /* the CTIManager that told of it is gone */
	UT_hash_handle hh;
};

struct wd_phone {
	char name[CTI_DEVICE_MAX + 1];
	uint64_t handle; /* 0 = not open */
	int seq;	 /* of its opening or closing, until that is answered */
	bool closing;
	struct line *lines;
	size_t lines_n;
	struct call *calls; /* the newest is the last */
	UT_hash_handle hh;
};

static void *zeroed(size_t n, size_t size)
{
	return checked_calloc(n + 1, size);
}

static struct wd_phone *phone_of(const struct webdialer *wd, const char *name)
{
	struct wd_phone *p;

	HASH_FIND_STR(wd->phones, name, p);
	return p;
}

static void forget_calls(struct wd_phone *p, const char *dn, bool unobserved)
{
	struct call *c, *next;

	HASH_ITER (hh, p->calls, c, next)
		if ((!dn || !strcmp(c->dn, dn)) && (!unobserved || c->unobserved)) {
			HASH_DEL(p->calls, c);
			free(c);
		}
}

static void forget_lines(struct wd_phone *p)
{
	free(p->lines);
	p->lines = NULL;
	p->lines_n = 0;
	forget_calls(p, NULL, false);
}

static void forget(struct webdialer *wd, struct wd_phone *p)
{
	forget_lines(p);
	HASH_DEL(wd->phones, p);
	free(p);
}

void wd_phones_free(struct webdialer *wd)
{
	while (wd->phones)
		forget(wd, wd->phones);
}

/* ---- open as long as it is needed ------------------------------------------------------- */

static void open_phone(struct cti *cti, struct wd_phone *p)
{
	const struct cti_media watch = { .registration = CTI_WATCH };

	p->closing = false;
	p->seq = cti_device_open(cti, wd_of(cti)->provider, p->name, &watch);
}

static bool is_needed(const struct webdialer *wd, const struct wd_phone *p)
{
	for (const struct wd_request *r = wd->requests; r; r = r->hh.next)
		if (r->phone == p)
			return true;
	for (const struct call *c = p->calls; c; c = c->hh.next)
		if (c->ours)
			return true;
	return false;
}

/* What cannot be closed now is looked at again when something happens to it. */
static void let_go(struct cti *cti, struct wd_phone *p)
{
	struct webdialer *wd = wd_of(cti);

	if (!p->handle || p->closing || !wd->provider || is_needed(wd, p))
		return;
	p->seq = cti_device_close(cti, p->handle);
	p->closing = p->seq > 0;
}

void wd_phone_leave(struct cti *cti, struct wd_request *r)
{
	struct wd_phone *p = r->phone;

	r->phone = NULL;
	if (p)
		let_go(cti, p);
}

/* All who wait for this phone hear the same. */
static void refuse_all(struct cti *cti, struct wd_phone *p, enum wd_result result, const char *why)
{
	struct wd_request *r, *next;

	HASH_ITER (hh, wd_of(cti)->requests, r, next)
		if (r->phone == p)
			wd_answer(cti, r, result, "%s", why);
}

/* ---- what a request does there ------------------------------------------------------------ */

/* A phone can have a number in several partitions. Their lines differ by partition and handle; if
 * neither fits, this is the first with the number. */
static struct line *line_of(const struct wd_phone *p, const char *dn, const char *partition,
			    uint64_t handle)
{
	struct line *first = NULL;

	for (size_t i = 0; i < p->lines_n; i++) {
		struct line *l = &p->lines[i];

		if (strcmp(l->dn, dn) != 0)
			continue;
		if (partition ? !strcmp(l->partition, partition) : l->handle == handle)
			return l;
		first = first ? first : l;
	}
	return first;
}

static struct call *call_of(const struct wd_phone *p, uint64_t handle)
{
	struct call *c;

	HASH_FIND(hh, p->calls, &handle, sizeof(handle), c);
	return c;
}

static struct call *add_call(struct wd_phone *p, uint64_t handle, const char *dn)
{
	struct call *c = call_of(p, handle);

	if (c)
		return c;
	c = zeroed(1, sizeof(*c));
	c->handle = handle;
	snprintf(c->dn, sizeof(c->dn), "%s", dn);
	HASH_ADD(hh, p->calls, handle, sizeof(c->handle), c);
	return c;
}

/* One that was made here, else the newest that the phone has made: webdialer may have been started anew. */
static const struct call *call_to_end(const struct wd_phone *p)
{
	const struct call *found = NULL;

	for (const struct call *c = p->calls; c; c = c->hh.next)
		if (c->outgoing && (c->ours || !found || !found->ours))
			found = c;
	return found;
}

static bool all_told(const struct wd_phone *p)
{
	for (size_t i = 0; i < p->lines_n; i++)
		if (!p->lines[i].told)
			return false;
	return p->lines_n > 0;
}

static void carry_out(struct cti *cti, struct wd_request *r)
{
	struct wd_phone *p = r->phone;
	const struct line *line = line_of(p, r->dn, r->partition, 0);
	const struct call *call;

	if (r->seq || p->closing || !p->handle || !all_told(p))
		return;
	if (r->wish == WD_END_CALL) {
		call = call_to_end(p);
		if (!call) {
			wd_answer(cti, r, WD_CALL_FAILURE, "There is no call to end on %s.",
				  p->name);
			return;
		}
		r->call = call->handle;
		r->seq = cti_call_disconnect(cti, r->call);
	} else if (line) {
		r->seq = cti_line_call_initiate(cti, line->handle, r->destination);
	}
	cti_timer_start(cti, r->number, WD_ANSWER_MS);
	if (r->seq <= 0)
		wd_answer(cti, r, WD_UNAVAILABLE, "Line %s of %s cannot be used now.", r->dn,
			  p->name);
}

static void carry_out_all(struct cti *cti, struct wd_phone *p)
{
	struct wd_request *r, *next;

	HASH_ITER (hh, wd_of(cti)->requests, r, next)
		if (r->phone == p)
			carry_out(cti, r);
	let_go(cti, p);
}

void wd_phone_ask(struct cti *cti, struct wd_request *r)
{
	struct webdialer *wd = wd_of(cti);
	struct wd_phone *p = phone_of(wd, r->device);

	if (!p) {
		p = zeroed(1, sizeof(*p));
		snprintf(p->name, sizeof(p->name), "%s", r->device);
		HASH_ADD_STR(wd->phones, name, p);
		open_phone(cti, p);
	}
	r->phone = p;
	carry_out(cti, r);
}

bool wd_phone_calls(const struct webdialer *wd, const char *device)
{
	const struct wd_phone *p = phone_of(wd, device);

	for (const struct call *c = p ? p->calls : NULL; c; c = c->hh.next)
		if (c->ours)
			return true;
	return false;
}

/* ---- what the CTIManager answers -------------------------------------------------------- */

static enum wd_result result_of(uint32_t error)
{
	switch (error) {
	case CTIERR_DEVICE_RESTRICTED:
	case CTIERR_LINE_RESTRICTED:
	case CTIERR_ILLEGAL_DEVICE_TYPE:
	case CTIERR_DB_ILLEGAL_DEVICE_TYPE:
	case CTIERR_INVALID_DEVICE_NAME:
		return WD_NO_DEVICE;
	case CTIERR_DESTINATION_UNKNOWN:
	case CTIERR_DESTINATION_BUSY:
		return WD_UNREACHABLE;
	case CTIERR_ACCESS_TO_DEVICE_DENIED:
	case CTIERR_INVALID_PARAMETER:
		return WD_SERVICE;
	case CTIERR_MAXCALL_LIMIT_REACHED:
	case CTIERR_CALL_ALREADY_EXISTS:
	case CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL:
	case CTIERR_ILLEGAL_CALLSTATE:
		return WD_CALL_FAILURE;
	default:
		return WD_UNAVAILABLE;
	}
}

static void on_opened(struct cti *cti, struct wd_phone *p, const struct cti_event *e)
{
	char why[300];

	if (e->result) {
		snprintf(why, sizeof(why), "%s cannot be used: %s.", p->name,
			 cti_error_text(e->result));
		refuse_all(cti, p, result_of(e->result), why);
		forget(wd_of(cti), p);
		return;
	}
	p->handle = e->device_handle;
	p->lines = zeroed(e->names_n, sizeof(*p->lines));
	p->lines_n = e->names_n;
	for (size_t i = 0; i < p->lines_n; i++) {
		snprintf(p->lines[i].dn, sizeof(p->lines[i].dn), "%s", e->names[i]);
		p->lines[i].seq = cti_line_open(cti, p->handle, e->names[i], false);
	}
}

static void on_closed(struct cti *cti, struct wd_phone *p, const struct cti_event *e)
{
	p->closing = false;
	if (e->result) /* it is open still */
		return;
	p->handle = 0;
	forget_lines(p);
	if (is_needed(wd_of(cti), p))
		open_phone(cti, p);
	else
		forget(wd_of(cti), p);
}

/* A line that cannot be opened, or is closed, is none; the others are as good as before. */
static void drop_line(struct cti *cti, struct wd_phone *p, struct line *line, uint32_t error)
{
	struct wd_request *r, *next;
	char dn[CTI_DN_MAX + 1];

	memcpy(dn, line->dn, sizeof(dn));
	*line = p->lines[--p->lines_n];
	forget_calls(p, dn, false);
	HASH_ITER (hh, wd_of(cti)->requests, r, next)
		if (r->phone == p && !strcmp(r->dn, dn))
			wd_answer(cti, r, result_of(error), "Line %s of %s cannot be used: %s.", dn,
				  p->name, cti_error_text(error));
	carry_out_all(cti, p);
}

static void on_line_opened(struct cti *cti, struct wd_phone *p, struct line *line,
			   const struct cti_event *e)
{
	line->seq = 0;
	line->handle = e->line_handle;
	snprintf(line->partition, sizeof(line->partition), "%s", e->partition);
	if (e->result)
		drop_line(cti, p, line, e->result);
}

static void on_asked(struct cti *cti, struct wd_request *r, const struct cti_event *e)
{
	if (e->result == CTIERR_PROVIDER_CLOSED && r->wish == WD_MAKE_CALL)
		return; /* it may have been made all the same */
	if (e->result) {
		wd_answer(cti, r, result_of(e->result), "The call could not be %s: %s.",
			  r->wish == WD_END_CALL ? "ended" : "made", cti_error_text(e->result));
		return;
	}
	if (r->wish == WD_END_CALL) {
		wd_answer(cti, r, WD_SUCCESS, "The call has ended.");
		return;
	}
	r->call = e->call;
	add_call(r->phone, e->call, r->dn)->ours = true;
}

static void on_response(struct cti *cti, const struct cti_event *e)
{
	struct webdialer *wd = wd_of(cti);
	struct wd_request *r, *next_request;
	struct wd_phone *p, *next;

	HASH_ITER (hh, wd->requests, r, next_request)
		if (r->seq == e->seq) {
			on_asked(cti, r, e);
			return;
		}
	HASH_ITER (hh, wd->phones, p, next) {
		if (p->seq == e->seq) {
			p->seq = 0;
			(p->closing ? on_closed : on_opened)(cti, p, e);
			return;
		}
		for (size_t i = 0; i < p->lines_n; i++)
			if (p->lines[i].seq == e->seq) {
				on_line_opened(cti, p, &p->lines[i], e);
				return;
			}
	}
}

/* ---- what happens there --------------------------------------------------------------- */

static struct wd_request *maker_of(const struct webdialer *wd, uint64_t call)
{
	struct wd_request *r = wd->requests;

	while (r && (r->call != call || r->wish != WD_MAKE_CALL))
		r = r->hh.next;
	return r;
}

/* One that a lost CTIManager was to make is told by the next one. */
static void find_again(const struct webdialer *wd, const struct wd_phone *p,
		       const struct cti_event *e)
{
	for (struct wd_request *r = wd->requests; r; r = r->hh.next)
		if (r->lost && r->phone == p && !strcmp(r->dn, e->dn) &&
		    (r->call ? r->call == e->call : e->outgoing && !call_of(p, e->call))) {
			r->call = e->call;
			r->lost = false;
			return;
		}
}

/* All calls of the line are told, and his is not among them. */
static void not_found(struct cti *cti, const struct wd_phone *p, const char *dn)
{
	struct wd_request *r, *next;

	HASH_ITER (hh, wd_of(cti)->requests, r, next)
		if (r->lost && r->phone == p && !strcmp(r->dn, dn))
			wd_answer(cti, r, WD_UNAVAILABLE, NULL);
}

void wd_answer_unreachable(struct cti *cti, struct wd_request *r, bool busy)
{
	wd_answer(cti, r, WD_UNREACHABLE, busy ? "%s is busy." : "%s cannot be reached.",
		  r->destination);
}

/* The user is told when it rings, or why it does not; a phone is not left with a busy tone. */
static void on_call(struct cti *cti, struct wd_phone *p, const struct cti_event *e)
{
	struct wd_request *r;
	struct call *c;

	find_again(wd_of(cti), p, e);
	r = maker_of(wd_of(cti), e->call);
	c = add_call(p, e->call, e->dn);
	c->ours = c->ours || r;
	c->outgoing = e->outgoing || c->ours;
	c->unobserved = false;
	if (!r)
		return;
	switch (e->state) {
	case CTI_RINGBACK:
	case CTI_CONNECTED:
		wd_answer(cti, r, WD_SUCCESS, "Calling %s from %s, line %s.", r->destination,
			  p->name, r->dn);
		break;
	case CTI_BUSY:
	case CTI_REORDER:
		cti_call_disconnect(cti, e->call);
		wd_answer_unreachable(cti, r, e->state == CTI_BUSY);
		break;
	default:
		break;
	}
}

static void answer_failure(struct cti *cti, struct wd_request *r)
{
	wd_answer(cti, r, WD_CALL_FAILURE, "The call to %s ended before it rang.", r->destination);
}

/* Answers a request whose call ended before it rang. A SIP phone has no busy or reorder state
 * (DEV-09), so only the cause tells that the destination was the reason. */
static void answer_ended(struct cti *cti, struct wd_request *r, uint32_t cause)
{
	switch (cause) {
	case CAUSE_CALL_CTIMANAGER_FAILURE:
	case CAUSE_CALL_CALLMANAGER_FAILURE:
		wd_answer(cti, r, WD_UNAVAILABLE, NULL);
		break;
	case CAUSE_CALL_DESTINATIONOUTOFORDER:
		/* Also the cause if the caller's phone fails, whose out-of-service event follows. */
		r->out_of_order = true;
		cti_timer_start(cti, r->number, OUT_OF_ORDER_MS);
		break;
	case CAUSE_CALL_USERBUSY:
	case CAUSE_CALL_CALLREJECTED:
		wd_answer_unreachable(cti, r, true);
		break;
	case CAUSE_CALL_UNALLOCATEDNUMBER:
	case CAUSE_CALL_NOROUTETODDESTINATION:
	case CAUSE_CALL_NOUSERRESPONDING:
	case CAUSE_CALL_NOANSWERFROMUSER:
	case CAUSE_CALL_INVALIDNUMBERFORMAT:
	case CAUSE_CALL_NOCIRCAVAIL:
	case CAUSE_CALL_TEMPORARYFAILURE:
	case CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION:
		wd_answer_unreachable(cti, r, false);
		break;
	default:
		answer_failure(cti, r);
		break;
	}
}

static void on_call_over(struct cti *cti, struct wd_phone *p, const struct cti_event *e)
{
	struct wd_request *r = maker_of(wd_of(cti), e->call);
	struct call *c = call_of(p, e->call);

	if (c) {
		HASH_DEL(p->calls, c);
		free(c);
	}
	if (r)
		answer_ended(cti, r, e->call_cause);
	let_go(cti, p);
}

static void on_line(struct cti *cti, struct wd_phone *p, const struct cti_event *e)
{
	struct line *line = line_of(p, e->dn, NULL, e->line_handle);

	if (!line)
		return;
	line->told = e->kind == CTI_EXISTING_CALL_COMPLETED;
	if (!line->told)
		return;
	forget_calls(p, e->dn, true);
	not_found(cti, p, e->dn);
	carry_out_all(cti, p);
}

/* It may be on its way to another CallManager: that takes a moment. */
static void on_phone_away(struct cti *cti, const struct wd_phone *p)
{
	struct wd_request *r, *next;

	HASH_ITER (hh, wd_of(cti)->requests, r, next)
		if (r->phone == p && r->out_of_order)
			answer_failure(cti, r);
		else if (r->phone == p)
			cti_timer_start(cti, r->number, AWAY_MS);
}

static void on_phone_closed(struct cti *cti, struct wd_phone *p)
{
	char why[200];

	snprintf(why, sizeof(why), "%s cannot be used now; please try again.", p->name);
	refuse_all(cti, p, WD_UNAVAILABLE, why);
	forget(wd_of(cti), p);
}

void wd_phone_event(struct cti *cti, const struct cti_event *e)
{
	struct wd_phone *p = phone_of(wd_of(cti), e->device);
	struct call *c;

	if (e->kind == CTI_RESPONSE)
		on_response(cti, e);
	if (!p)
		return;
	switch (e->kind) {
	case CTI_DEVICE_OUT_OF_SERVICE:
		on_phone_away(cti, p);
		break;
	case CTI_DEVICE_CLOSED:
		on_phone_closed(cti, p);
		break;
	case CTI_EXISTING_CALL_COMPLETED:
	case CTI_LINE_OUT_OF_SERVICE:
		on_line(cti, p, e);
		break;
	case CTI_LINE_CLOSED:
		if (line_of(p, e->dn, NULL, e->line_handle))
			drop_line(cti, p, line_of(p, e->dn, NULL, e->line_handle), e->result);
		break;
	case CTI_NEW_CALL:
	case CTI_EXISTING_CALL:
	case CTI_CALL_STATE_CHANGED:
		on_call(cti, p, e);
		break;
	case CTI_CALL_OBSERVATION_ENDED:
		c = call_of(p, e->call);
		if (c)
			c->unobserved = true;
		break;
	case CTI_CALL_CLOSED:
		on_call_over(cti, p, e);
		break;
	default:
		break;
	}
}
