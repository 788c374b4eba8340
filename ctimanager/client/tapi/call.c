/* Calls, their handles, and the TAPI messages for CTI call events. */
#include "ctimanager/client/tapi/internal.h"

#define HELD                                                                                       \
	(LINECALLSTATE_ONHOLD | LINECALLSTATE_ONHOLDPENDTRANSFER | LINECALLSTATE_ONHOLDPENDCONF)
#define SETTING_UP                                                                                 \
	(LINECALLSTATE_DIALTONE | LINECALLSTATE_DIALING | LINECALLSTATE_PROCEEDING |               \
	 LINECALLSTATE_RINGBACK)
#define UNROUTED	      (LINECALLSTATE_UNKNOWN | LINECALLSTATE_DIALTONE | LINECALLSTATE_DIALING)
#define REASON_REDIRECT	      6
#define REASON_BLIND_TRANSFER 7
#define REASON_CONFERENCE     9
#define REASON_PICKUP	      11
#define REASON_UNPARK	      16
#define CAUSE_QUIET_CLEAR     515 /* the call is preserved */
#define CALL_NUMBER_BITS      22  /* of dwCallID; JTAPI has 24 */

static const struct {
	const char *name;
	uint32_t state, mode;
} states[] = {
	{ "CONNECTED", LINECALLSTATE_CONNECTED, LINECONNECTEDMODE_ACTIVE },
	{ "DISCONNECTED", LINECALLSTATE_DISCONNECTED, 0 },
	{ "IDLE", LINECALLSTATE_IDLE, 0 },
	{ "OFFERING", LINECALLSTATE_OFFERING, LINEOFFERINGMODE_ACTIVE },
	{ "ACCEPTED", LINECALLSTATE_ACCEPTED, 0 },
	{ "DIALTONE", LINECALLSTATE_DIALTONE, LINEDIALTONEMODE_UNAVAIL },
	{ "DIALING", LINECALLSTATE_DIALING, 0 },
	{ "PROCEEDING", LINECALLSTATE_PROCEEDING, 0 },
	{ "RINGBACK", LINECALLSTATE_RINGBACK, 0 },
	{ "ONHOLD", LINECALLSTATE_ONHOLD, 0 },
	{ "BUSY", LINECALLSTATE_DISCONNECTED, 0 }, /* Cisco's provider has no BUSY state */
	{ "REORDER", LINECALLSTATE_DISCONNECTED, 0 },
};

/* From the call causes of docs/reference/codes.md. */
static const uint32_t disconnect_modes[][2] = {
	{ 0, LINEDISCONNECTMODE_NORMAL },	  { 1, LINEDISCONNECTMODE_BADADDRESS },
	{ 3, LINEDISCONNECTMODE_UNREACHABLE },	  { 16, LINEDISCONNECTMODE_NORMAL },
	{ 17, LINEDISCONNECTMODE_BUSY },	  { 18, LINEDISCONNECTMODE_NOANSWER },
	{ 19, LINEDISCONNECTMODE_NOANSWER },	  { 21, LINEDISCONNECTMODE_REJECT },
	{ 22, LINEDISCONNECTMODE_NUMBERCHANGED }, { 27, LINEDISCONNECTMODE_OUTOFORDER },
	{ 28, LINEDISCONNECTMODE_BADADDRESS },	  { 31, LINEDISCONNECTMODE_NORMAL },
	{ 34, LINEDISCONNECTMODE_CONGESTION },	  { 38, LINEDISCONNECTMODE_OUTOFORDER },
	{ 41, LINEDISCONNECTMODE_TEMPFAILURE },	  { 42, LINEDISCONNECTMODE_CONGESTION },
	{ 47, LINEDISCONNECTMODE_CONGESTION },	  { 65, LINEDISCONNECTMODE_INCOMPATIBLE },
	{ 200, LINEDISCONNECTMODE_FORWARDED },	  { 508, LINEDISCONNECTMODE_TEMPFAILURE },
};

/* By FeatureReason. The others are DIRECT. */
static const uint32_t reasons[] = {
	[2] = LINECALLREASON_TRANSFER, [3] = LINECALLREASON_FWDNOANSWER,
	[4] = LINECALLREASON_FWDBUSY,  [5] = LINECALLREASON_FWDUNCOND,
	[6] = LINECALLREASON_REDIRECT, [7] = LINECALLREASON_TRANSFER,
	[11] = LINECALLREASON_PICKUP,  [15] = LINECALLREASON_REMINDER,
	[16] = LINECALLREASON_UNPARK,  [24] = LINECALLREASON_UNKNOWN,
};

struct tapi_call *tapi_call_new(struct tapi_service *s, struct tapi_line *line, const char *wire)
{
	struct tapi_call *call = TAPI_NEW(struct tapi_call);

	call->line = line;
	call->state = LINECALLSTATE_UNKNOWN;
	call->held_state = LINECALLSTATE_ONHOLD;
	call->origin = LINECALLORIGIN_OUTBOUND;
	call->reason = LINECALLREASON_DIRECT;
	for (int role = 0; role < TAPI_ROLES; role++)
		call->parties[role].flags = LINECALLPARTYID_UNKNOWN;
	tapi_set_wire(s, TAPI_KEY_CALL, call->wire, wire, call);
	LL_APPEND(line->calls, call);
	return call;
}

struct tapi_view *tapi_view_new(struct tapi_service *s, struct tapi_open *open,
				struct tapi_call *call, uint32_t handle, uint32_t privilege)
{
	struct tapi_view *view = TAPI_NEW(struct tapi_view);

	view->handle = handle ? handle : tapi_new_handle(s);
	view->open = open;
	view->call = call;
	view->privilege = privilege;
	LL_APPEND(call->views, view);
	DL_APPEND2(open->views, view, before, after);
	tapi_set(s, TAPI_KEY_VIEW, &view->handle, view);
	return view;
}

void tapi_view_free(struct tapi_service *s, struct tapi_view *view)
{
	struct tapi_call *call = view->call;

	tapi_set(s, TAPI_KEY_VIEW, &view->handle, NULL);
	DL_DELETE2(view->open->views, view, before, after);
	LL_DELETE(call->views, view);
	free(view);
	if (call->state == LINECALLSTATE_IDLE && !call->views)
		free(call);
}

struct tapi_view *tapi_view_of(const struct tapi_call *call, const struct tapi_open *open)
{
	struct tapi_view *view;

	LL_SEARCH_SCALAR(call->views, view, open, open);
	return view;
}

uint32_t tapi_call_mode(const struct tapi_view *view)
{
	if (view->call->state == LINECALLSTATE_DISCONNECTED &&
	    view->open->api_version < TAPI_VERSION_2 &&
	    view->call->mode >= LINEDISCONNECTMODE_NUMBERCHANGED)
		return LINEDISCONNECTMODE_UNKNOWN; /* the others are new in 2.0 */
	return view->call->mode;
}

void tapi_post_state(struct tapi_service *s, struct tapi_view *view)
{
	const struct tapi_call *call = view->call;
	uint32_t mode = tapi_call_mode(view);

	if (call->state == LINECALLSTATE_CONFERENCED && call->conference) {
		const struct tapi_view *parent = tapi_view_of(call->conference, view->open);

		mode = parent ? parent->handle : 0;
	}
	tapi_post(s, view->open, view->handle, LINE_CALLSTATE, call->state, mode,
		  view->tell_privilege ? view->privilege : 0);
	view->tell_privilege = false;
}

/* As on Windows, one application owns a new call, and those that monitor the line see it. */
void tapi_announce(struct tapi_service *s, struct tapi_call *call, const struct tapi_call *like)
{
	const struct tapi_view *owner;
	bool owned;

	if (call->announced)
		return;
	LL_SEARCH_SCALAR(call->views, owner, privilege, LINECALLPRIVILEGE_OWNER);
	owned = owner || like;
	for (struct tapi_open *open = call->line->opens; open; open = open->next) {
		struct tapi_view *view = tapi_view_of(call, open);
		const struct tapi_view *model = like ? tapi_view_of(like, open) : NULL;
		uint32_t privilege = open->privileges & LINECALLPRIVILEGE_MONITOR;

		if (open->stage != TAPI_ACTIVE)
			continue;
		call->announced = true;
		if (model)
			privilege = model->privilege;
		else if (!owned && open->privileges & LINECALLPRIVILEGE_OWNER)
			privilege = LINECALLPRIVILEGE_OWNER;
		owned |= privilege == LINECALLPRIVILEGE_OWNER;
		if (!view && privilege) {
			view = tapi_view_new(s, open, call, 0, privilege);
			view->tell_privilege = true;
			if (open->api_version >= TAPI_VERSION_2)
				tapi_post(s, open, open->handle, LINE_APPNEWCALL, 0, view->handle,
					  privilege);
		}
		if (view)
			tapi_post_state(s, view);
	}
	tapi_post_line_state(s, call->line, LINEDEVSTATE_NUMCALLS, LINEADDRESSSTATE_NUMCALLS);
}

/* One message for each change, because some applications compare the flags with ==. */
void tapi_post_info(struct tapi_service *s, const struct tapi_call *call, uint32_t changes)
{
	for (; changes; changes &= changes - 1)
		for (const struct tapi_view *view = call->views; view; view = view->next)
			tapi_post(s, view->open, view->handle, LINE_CALLINFO, changes & -changes, 0,
				  0);
}

void tapi_set_state(struct tapi_service *s, struct tapi_call *call, uint32_t state, uint32_t mode)
{
	if (call->unanswered && state & (LINECALLSTATE_DISCONNECTED | LINECALLSTATE_IDLE)) {
		call->unanswered = false;
		tapi_set_state(s, call, LINECALLSTATE_DISCONNECTED, LINEDISCONNECTMODE_NOANSWER);
	}
	if (call->state == state && (call->mode == mode || state == LINECALLSTATE_DISCONNECTED))
		return;
	call->state = state;
	call->mode = mode;
	call->since = s->host.now(s->host.data);
	if (call->announced || state == LINECALLSTATE_IDLE)
		for (struct tapi_view *view = call->views; view; view = view->next)
			tapi_post_state(s, view);
}

void tapi_hold_for(struct tapi_service *s, struct tapi_call *primary, uint32_t held_state)
{
	primary->held_state = held_state;
	if (primary->state & HELD)
		tapi_set_state(s, primary, held_state, 0);
}

static void end_one(struct tapi_service *s, struct tapi_call *call)
{
	struct tapi_call *primary = tapi_get(s, TAPI_KEY_CALL, call->primary);
	struct tapi_line *line = call->line;

	tapi_set_wire(s, TAPI_KEY_CALL, call->wire, "", NULL);
	/* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): the call is in this list */
	LL_DELETE(line->calls, call);
	call->conference = NULL;
	tapi_set_state(s, call, LINECALLSTATE_IDLE, 0);
	if (primary && primary != call && line->in_service)
		tapi_hold_for(s, primary, LINECALLSTATE_ONHOLD);
	if (!call->views)
		free(call);
	tapi_post_line_state(s, line, LINEDEVSTATE_NUMCALLS, LINEADDRESSSTATE_NUMCALLS);
}

void tapi_end_call(struct tapi_service *s, struct tapi_call *call)
{
	for (struct tapi_call *party = call->line->calls, *next; call->is_conference && party;
	     party = next) {
		next = party->next;
		if (party->conference == call)
			end_one(s, party);
	}
	end_one(s, call);
}

void tapi_end_calls(struct tapi_service *s, struct tapi_line *line)
{
	while (line->calls)
		tapi_end_call(s, line->calls->conference ? line->calls->conference : line->calls);
}

bool tapi_set_party(struct tapi_party *party, const char *number, const char *name)
{
	bool blocked = !strcmp(number, "anonymous"), changed;
	uint32_t flags;

	changed = TAPI_COPY(party->number, blocked ? "" : number);
	changed |= TAPI_COPY(party->name, strcmp(name, "Anonymous") != 0 ? name : "");
	flags = (*party->number ? LINECALLPARTYID_ADDRESS : 0) |
		(*party->name ? LINECALLPARTYID_NAME : 0);
	if (!flags)
		flags = blocked ? LINECALLPARTYID_BLOCKED : LINECALLPARTYID_UNKNOWN;
	changed |= party->flags != flags;
	party->flags = flags;
	return changed;
}

static uint32_t update_party(struct tapi_call *call, enum tapi_role role, struct tapi_json event,
			     const char *field)
{
	static const uint32_t flags[TAPI_ROLES] = {
		LINECALLINFOSTATE_CALLERID,	 LINECALLINFOSTATE_CALLEDID,
		LINECALLINFOSTATE_CONNECTEDID,	 LINECALLINFOSTATE_REDIRECTIONID,
		LINECALLINFOSTATE_REDIRECTINGID,
	};
	char name_field[32] = "";
	size_t n = strlen(field);

	memcpy(name_field, field, n + 1);
	memcpy(name_field + n, "_name", sizeof("_name"));
	return tapi_set_party(&call->parties[role], tapi_json_text(event, field),
			      tapi_json_text(event, name_field))
		       ? flags[role]
		       : 0;
}

static uint32_t update_number(uint32_t *number, uint32_t value, uint32_t flag)
{
	bool changed = *number != value;

	*number = value;
	return changed ? flag : 0;
}

/* "[PROVIDER:]NODE|NUMBER" */
static uint32_t call_id(const char *global_call)
{
	const char *colon = strchr(global_call, ':');
	char *end;
	unsigned long node = strtoul(colon ? colon + 1 : global_call, &end, 10);
	unsigned long number = *end ? strtoul(end + 1, NULL, 10) : 0;

	return (uint32_t)(node << CALL_NUMBER_BITS | number % (1UL << CALL_NUMBER_BITS));
}

/* The origin and the reason say how the call came to the line. Later features change neither. */
static uint32_t set_origin(struct tapi_call *call, struct tapi_json event, uint32_t reason)
{
	if (call->outgoing || reason == REASON_PICKUP)
		call->origin = LINECALLORIGIN_OUTBOUND;
	else
		call->origin = tapi_json_number(event, "calling_kind") == 1
				       ? LINECALLORIGIN_EXTERNAL
				       : LINECALLORIGIN_INTERNAL;
	if (!call->outgoing && reason < TAPI_COUNT(reasons) && reasons[reason])
		call->reason = reasons[reason];
	return LINECALLINFOSTATE_ORIGIN | LINECALLINFOSTATE_REASON;
}

/* If the number is `fixed`, only its name can change. */
static uint32_t update_called(struct tapi_call *call, struct tapi_json event, bool fixed)
{
	const char *field =
		*tapi_json_text(event, "original_called") ? "original_called" : "called";

	if (fixed && strcmp(tapi_json_text(event, field), call->parties[TAPI_CALLED].number) != 0)
		return 0;
	return update_party(call, TAPI_CALLED, event, field);
}

/* Returns the LINECALLINFOSTATE_ flags of what has changed. */
static uint32_t update_info(struct tapi_call *call, struct tapi_json event, uint32_t state)
{
	bool redirected = *tapi_json_text(event, "last_redirecting") != '\0';
	bool is_new = call->state == LINECALLSTATE_UNKNOWN;
	uint32_t reason = tapi_json_number(event, "reason");
	uint32_t changes = update_number(&call->id, call_id(tapi_json_text(event, "global_call")),
					 is_new ? 0 : LINECALLINFOSTATE_CALLID);

	if (call->is_conference)
		return changes;
	is_new |= call->origin == LINECALLORIGIN_CONFERENCE; /* the last party of a conference */
	if (is_new)
		changes |= set_origin(call, event, reason);
	else if (!call->routed && reason == REASON_UNPARK)
		changes |= update_number(&call->reason, reasons[reason], LINECALLINFOSTATE_REASON);
	if (redirected) {
		changes |= update_party(call, TAPI_REDIRECTING, event, "last_redirecting");
		/* The target of a consultation transfer gets another ID, and stays the called party. */
		if (!call->outgoing && call->state & (LINECALLSTATE_CONNECTED | HELD) &&
		    changes == LINECALLINFOSTATE_REDIRECTINGID && reason != REASON_CONFERENCE)
			call->reversed = true;
		changes |= update_party(call, TAPI_REDIRECTION, event,
					call->reversed ? "calling" : "called");
	}
	changes |= update_party(call, TAPI_CALLER, event, call->reversed ? "called" : "calling");
	if (is_new && reason == REASON_BLIND_TRANSFER && !call->outgoing)
		changes |= update_party(call, TAPI_CALLED, event, "last_redirecting");
	else
		changes |= update_called(call, event,
					 call->routed || (!is_new && reason == REASON_REDIRECT));
	/* A remote call is CONNECTED while it is being dialed. */
	call->routed |=
		call->remote ? redirected : !(state & (UNROUTED | LINECALLSTATE_PROCEEDING));
	if (state == LINECALLSTATE_CONNECTED || state & HELD)
		changes |= update_party(call, TAPI_CONNECTED, event,
					call->outgoing ? "called" : "calling");
	else if (tapi_set_party(&call->parties[TAPI_CONNECTED], "", ""))
		changes |= LINECALLINFOSTATE_CONNECTEDID;
	return changes;
}

static uint32_t state_of(struct tapi_json event, uint32_t *mode)
{
	const char *name = tapi_json_text(event, "state");
	uint32_t state = LINECALLSTATE_UNKNOWN, cause = tapi_json_number(event, "call_cause");

	for (size_t i = 0; state == LINECALLSTATE_UNKNOWN && i < TAPI_COUNT(states); i++) {
		if (!strcmp(states[i].name, name)) {
			state = states[i].state;
			*mode = states[i].mode;
		}
	}
	if (state == LINECALLSTATE_DISCONNECTED) {
		*mode = LINEDISCONNECTMODE_UNKNOWN;
		for (size_t i = 0; i < TAPI_COUNT(disconnect_modes); i++)
			if (disconnect_modes[i][0] == cause)
				*mode = disconnect_modes[i][1];
	}
	if (state & (SETTING_UP | LINECALLSTATE_CONNECTED | LINECALLSTATE_DISCONNECTED) &&
	    tapi_json_flag(event, "remote")) {
		*mode = LINECONNECTEDMODE_INACTIVE;
		return LINECALLSTATE_CONNECTED;
	}
	return state;
}

static void link_consultation(struct tapi_service *s, struct tapi_call *call, const char *wire)
{
	struct tapi_call *primary = tapi_get(s, TAPI_KEY_CALL, wire);

	if (!TAPI_COPY(call->primary, wire) || !primary)
		return;
	/* A consultation that the phone's user has begun does not say what it is for. */
	if (primary->held_state == LINECALLSTATE_ONHOLD)
		tapi_hold_for(s, primary,
			      primary->is_conference ? LINECALLSTATE_ONHOLDPENDCONF
						     : LINECALLSTATE_ONHOLDPENDTRANSFER);
	else
		tapi_hold_for(s, primary, primary->held_state);
}

/* In CUCM the PickUp key makes a call, which ends before the picked-up call is offered. Rehome's
 * CallManager makes none, so this one gets the ID that is furthest from those in use. */
static void report_pickup_key(struct tapi_service *s, struct tapi_line *line,
			      struct tapi_json event)
{
	struct tapi_call *call = tapi_call_new(s, line, "");

	call->id = call_id(tapi_json_text(event, "global_call")) ^ 1U << (CALL_NUMBER_BITS - 1);
	tapi_set_party(&call->parties[TAPI_CALLER], line->dn, line->display);
	tapi_set_state(s, call, LINECALLSTATE_DIALTONE, LINEDIALTONEMODE_UNAVAIL);
	tapi_announce(s, call, NULL);
	tapi_set_state(s, call, LINECALLSTATE_PROCEEDING, 0);
	tapi_end_call(s, call);
}

/* Returns NULL unless the event is about an active call on an open line. */
static struct tapi_call *add_call(struct tapi_service *s, struct tapi_json event, const char *wire,
				  uint32_t state)
{
	struct tapi_line *line = tapi_get(s, TAPI_KEY_LINE, tapi_json_text(event, "line_handle"));
	struct tapi_call *call;

	if (!line || !*wire || state == LINECALLSTATE_IDLE)
		return NULL;
	call = tapi_call_new(s, line, wire);
	if (tapi_json_number(event, "reason") == REASON_PICKUP) {
		tapi_reply_early(s, call, TAPI_PICKED_UP_CALL);
		if (!call->views && state == LINECALLSTATE_OFFERING &&
		    !strcmp(tapi_json_text(event, "event"), "NewCall"))
			report_pickup_key(s, line, event);
	} else if (state == LINECALLSTATE_DIALTONE && !*tapi_json_text(event, "consult_of")) {
		tapi_reply_early(s, call, TAPI_UNPARKED_CALL);
	}
	return call;
}

void tapi_on_call(struct tapi_service *s, struct tapi_json event)
{
	const char *wire = tapi_json_text(event, "call"), *other;
	struct tapi_call *call = tapi_get(s, TAPI_KEY_CALL, wire);
	uint32_t mode = 0, state = state_of(event, &mode), changes, before;

	if (!call && !(call = add_call(s, event, wire, state)))
		return;
	before = call->state;
	if (state & (LINECALLSTATE_DISCONNECTED | LINECALLSTATE_IDLE)) {
		if (tapi_json_number(event, "reason") == REASON_CONFERENCE && tapi_absorb(s, call))
			return;
		if (state == LINECALLSTATE_IDLE) {
			tapi_end_call(s, call);
			return;
		}
		if (before & UNROUTED) {
			call->outgoing = tapi_json_flag(event, "outgoing");
			tapi_post_info(s, call, update_info(call, event, state));
		}
		tapi_set_state(s, call, state, mode);
		tapi_announce(s, call, NULL);
		return;
	}
	call->outgoing = tapi_json_flag(event, "outgoing");
	other = tapi_json_text(event, call->outgoing ? "called" : "calling");
	if (before == LINECALLSTATE_UNKNOWN) /* the parties of a conference take it over */
		call->id = call_id(tapi_json_text(event, "global_call"));
	call = tapi_follow_members(s, call, event, other);
	call->remote = tapi_json_flag(event, "remote");
	if (state == LINECALLSTATE_ONHOLD)
		state = call->held_state;
	else if (before & HELD)
		call->held_state = LINECALLSTATE_ONHOLD;
	changes = update_info(call, event, state);
	if (call->is_conference)
		tapi_share_call_id(s, call);
	if (tapi_json_number(event, "call_cause") == CAUSE_QUIET_CLEAR) {
		state = LINECALLSTATE_DISCONNECTED;
		mode = LINEDISCONNECTMODE_TEMPFAILURE;
	}
	link_consultation(s, call, tapi_json_text(event, "consult_of"));
	if (call->announced)
		tapi_post_info(s, call, changes);
	/* No message: the reply to lineSetupConference follows, and makes this call CONFERENCED. */
	if (state == LINECALLSTATE_ONHOLDPENDCONF && !call->is_conference) {
		call->state = state;
		call->mode = mode;
	}
	tapi_set_state(s, call, state, mode);
	if (!call->announced) {
		tapi_announce(s, call, NULL);
		tapi_post_info(s, call, changes);
	}
	if (state == LINECALLSTATE_ACCEPTED && before != state)
		tapi_post_line_state(s, call->line, LINEDEVSTATE_RINGING, 0);
}

void tapi_on_call_ended(struct tapi_service *s, struct tapi_json event)
{
	struct tapi_call *call = tapi_get(s, TAPI_KEY_CALL, tapi_json_text(event, "call"));

	if (call)
		tapi_end_call(s, call);
}

void tapi_on_digits(struct tapi_service *s, struct tapi_json event)
{
	const struct tapi_call *call = tapi_get(s, TAPI_KEY_CALL, tapi_json_text(event, "call"));

	for (const char *digit = tapi_json_text(event, "digits"); call && *digit; digit++)
		for (const struct tapi_view *view = call->views; view; view = view->next)
			if (view->digit_modes & LINEDIGITMODE_DTMF)
				tapi_post(s, view->open, view->handle, LINE_MONITORDIGITS,
					  (unsigned char)*digit, LINEDIGITMODE_DTMF, 0);
}
