/* When a call detail record begins and ends, and which redirects it shows. */
#include "callmanager/call/leg.h"

#include <stdio.h>

#include "common/base/checked.h"

/* The codes of a feature. A forward's setting, if known, says more than the reason that devices see. */
static struct leg_redirect redirect_of(FeatureReason reason, NoteForward setting)
{
	static const struct leg_redirect settings[] = {
		[FORWARD(ALL)] = { 15, CDR_BY_FORWARD, false },
		[FORWARD(UNREGISTERED)] = { 178, CDR_BY_FORWARD, false },
		[FORWARD(ON_FAILURE)] = { 82, CDR_BY_FORWARD, false },
		[FORWARD(BY_DEVICE)] = { 162, CDR_BY_REDIRECTION, false },
	};
	static const struct leg_redirect features[] = {
		[FEATURE_REASON__TRANSFER] = { 4, CDR_BY_TRANSFER, true },
		[FEATURE_REASON__FORWARDNOANSWER] = { 2, CDR_BY_FORWARD, false },
		[FEATURE_REASON__FORWARDBUSY] = { 1, CDR_BY_FORWARD, false },
		[FEATURE_REASON__FORWARDALL] = { 15, CDR_BY_FORWARD, false },
		[FEATURE_REASON__REDIRECT] = { 130, CDR_BY_CTI, false },
		[FEATURE_REASON__BLINDTRANSFER] = { 34, CDR_BY_TRANSFER, true },
		[FEATURE_REASON__CONFERENCE] = { 98, CDR_BY_CONFERENCE, true },
		[FEATURE_REASON__PARK] = { CDR_REASON_PARK, CDR_BY_PARK, true },
		[FEATURE_REASON__CALLPICKUP] = { 5, CDR_BY_PICKUP, false },
		[FEATURE_REASON__PARKREMINDER] = { CDR_REASON_REVERSION, CDR_BY_PARK, true },
		[FEATURE_REASON__UNPARK] = { 8, CDR_BY_PARK, true },
		[FEATURE_REASON__REFER] = { 130, CDR_BY_REFER, true },
	};

	/* An enum in a message can have any value. */
	if ((size_t)setting < sizeof settings / sizeof settings[0] && settings[setting].reason)
		return settings[setting];
	return features[(size_t)reason < sizeof features / sizeof features[0] ? reason : 0];
}

static bool is_forward(struct leg_redirect redirect)
{
	return redirect.by == CDR_BY_FORWARD || redirect.by == CDR_BY_REDIRECTION;
}

static void open_record(struct sdl_process *self, struct leg_redirect join, bool originates)
{
	struct leg *leg = sdl_data(self);
	struct leg_record *r = &leg->record;

	r->open = !leg->trial;
	r->began_ns = sdl_now(self);
	r->originates = originates;
	r->join = join;
	r->first = r->last = redirect_of(leg->reason, FORWARD(NONE));
	r->noted = r->open && cm_context(self)->cdr.enabled;
	if (r->noted)
		leg_note(self, &(CallNote){ .kind = NOTED(RECORD_OPENED) });
	if (cm_context(self)->cdr.anywhere)
		leg_identity(self); /* fixes the address */
}

void leg_record_open(struct sdl_process *self)
{
	open_record(self, (struct leg_redirect){ 0 }, true);
}

void leg_record_clear(struct leg_record *record)
{
	free(record->far);
	free(record->analysis);
	free(record->comment);
	*record = (struct leg_record){ 0 };
}

/* Only a route pattern or a hunt pilot says more about the called number than its party does. */
void leg_record_analyzed(struct sdl_process *self, const DaRes *res)
{
	struct leg *leg = sdl_data(self);
	DaRes **kept = leg->undo ? &leg->undo->analysis : &leg->record.analysis;

	free(*kept);
	*kept = cm_context(self)->cdr.enabled && (res->route || res->hunt) ? msg_clone(res) : NULL;
}

static void add_redirect(struct leg_record *r, struct leg_redirect redirect)
{
	r->last = redirect;
	if (!r->first.reason)
		r->first = redirect;
	if (redirect.by == CDR_BY_REDIRECTION && !r->join.by)
		r->join = redirect;
}

void leg_record_forwarded(struct leg *leg, FeatureReason reason, NoteForward setting)
{
	DaRes **kept = leg->undo ? &leg->undo->analysis : &leg->record.analysis;

	free(*kept); /* the call can end before its new number is analyzed */
	*kept = NULL;
	if (leg->undo) /* a redirect counts once it has succeeded */
		leg->undo->then = redirect_of(reason, setting);
	else
		add_redirect(&leg->record, redirect_of(reason, setting));
}

/* A redirect has succeeded. An unanswered call keeps its record if it is forwarded, or moves on to
 * another trunk. */
static void redirected(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	struct leg_record *r = &leg->record;
	const FeatureReason reason = leg->undo->asked;
	const struct leg_redirect asked = redirect_of(reason, leg->undo->setting);
	const bool moves = reason == FEATURE_REASON__NORMAL; /* within a shared line */
	DaRes *analysis = msg_clone(reason ? leg->undo->analysis : r->analysis);

	if (!r->open || r->connected_ns || (reason && !is_forward(asked))) {
		/* After a transfer, the leg that had the record may be the trunk that has failed. */
		const struct leg_redirect join =
			r->open || reason ? asked : redirect_of(leg->reason, FORWARD(NONE));
		/* A move within a shared line must not bring back a party that was replaced. */
		const struct leg_redirect first =
			r->first.reason && !(moves && r->join.replaces) ? r->first : join;

		leg_record_split(self, reason);
		/* A call that is resumed on another device keeps its direction. */
		open_record(self, join, !moves || leg->outgoing);
		r->first = first;
	}
	free(r->analysis);
	r->analysis = analysis;
	if (reason)
		add_redirect(r, asked);
	if (leg->undo->then.reason)
		r->last = leg->undo->then;
}

/* A struct cm_identity limits the names, but is too large to keep in every leg. */
static void set_far(struct leg_record *r, uint8_t node, const CcIdentity *far)
{
	struct cm_identity limited;

	cm_identity_set(&limited, far);
	free(r->far);
	r->far = msg_clone(cm_identity_message(&limited));
	r->far_node = node;
}

void leg_record_routed(struct sdl_process *self, const CcSetupAck *ack, uint8_t node)
{
	struct leg *leg = sdl_data(self);

	if (leg->undo)
		redirected(self);
	set_far(&leg->record, node, ack->leg);
}

/* The calling party is the one from the surviving call, or the one that retrieves a parked call. It is
 * never a conference or a party that rings. */
void leg_record_joined(struct sdl_process *self, uint64_t old_gci, uint8_t old_node,
		       const CcTransferCommit *commit, const CcIdentity *peer)
{
	static const char format[] = "ConfControllerDn=%s;ConfControllerDeviceName=%s";
	struct leg *leg = sdl_data(self);
	struct leg_record *r = &leg->record;
	const bool far_rings = commit->stand == LEG_STAND__STAND_OFFERED ||
			       commit->stand == LEG_STAND__STAND_RINGING;
	const bool seat = leg->is->kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE;
	const bool far_seat = !strcmp(leg_far(leg)->number, CM_CONFERENCE_NUMBER);
	const bool leads = (old_gci == leg->gci) != (leg->reason == FEATURE_REASON__UNPARK);
	const bool called = seat || (!leg->outgoing && !leg->connected_once);

	if (!leg->counts)
		return;
	open_record(self, redirect_of(leg->reason, FORWARD(NONE)),
		    (leads || far_rings || far_seat) && !called);
	leg_record_identify(self, peer);
	r->bridge_node = seat ? sdl_self(self).node : far_seat ? leg->peer.node : old_node;
	if (commit->controller_dn && commit->controller_device) {
		const size_t size = sizeof format + CM_DN_SIZE + DB_NAME;

		snprintf(r->comment = checked_malloc(size), size, format, commit->controller_dn,
			 commit->controller_device);
	}
	if (leg->before == LEG_HOLD && !far_rings)
		leg_record_connected(self);
}

void leg_record_identify(struct sdl_process *self, const CcIdentity *peer)
{
	struct leg *leg = sdl_data(self);

	set_far(&leg->record, leg->peer.node, peer);
}

void leg_record_connected(struct sdl_process *self)
{
	struct leg_record *r = &((struct leg *)sdl_data(self))->record;

	if (r->open && !r->connected_ns)
		r->connected_ns = sdl_now(self);
}

static void close_record(struct sdl_process *self, bool own, uint32_t cause, uint8_t by)
{
	struct leg_record *r = &((struct leg *)sdl_data(self))->record;
	const struct cm_cdr *flags = &cm_context(self)->cdr;

	if (!r->open)
		return;
	if (flags->enabled &&
	    ((cause != CAUSE_CALL_NORMALCALLCLEARING && cause != CAUSE_CALL_CALLSPLIT) ||
	     (r->connected_ns && sdl_now(self) - r->connected_ns >= 1000000000) ||
	     flags->zero_duration))
		leg_record_send(self, own == r->originates, cause, by);
	if (r->noted)
		leg_note(self, &(CallNote){ .kind = NOTED(RECORD_CLOSED) });
	leg_record_clear(r);
}

void leg_record_end(struct sdl_process *self, bool own, uint32_t cause)
{
	const struct leg *leg = sdl_data(self);

	/* CUCM charges a wrong number to the caller. */
	if (cause == CAUSE_CALL_UNALLOCATEDNUMBER || cause == CAUSE_CALL_INVALIDNUMBERFORMAT)
		own = own || !leg->record.far_node;
	if (cause == CAUSE_CALL_CALLMANAGER_FAILURE)
		close_record(self, false, CAUSE_CALL_TEMPORARYFAILURE, CDR_BY_CALL_CONTROL);
	else
		close_record(self, own, cause,
			     cause == CAUSE_CALL_NORMALCALLCLEARING ? CDR_BY_DEVICE
								    : CDR_BY_CALL_CONTROL);
}

void leg_record_split(struct sdl_process *self, FeatureReason feature)
{
	close_record(self, true, CAUSE_CALL_CALLSPLIT, redirect_of(feature, FORWARD(NONE)).by);
}
