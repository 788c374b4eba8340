/*
 * Conferences. CTI has one call with a list of members. TAPI has a conference call, which here
 * takes over that CTI call, and one CONFERENCED call for each other member.
 */
#include "ctimanager/client/tapi/internal.h"

#define MEMBERS_MAX 128

static void move_leg(struct tapi_service *s, struct tapi_call *from, struct tapi_call *to)
{
	char wire[TAPI_WIRE_SIZE] = "";

	TAPI_COPY(wire, from->wire);
	tapi_set_wire(s, TAPI_KEY_CALL, from->wire, "", NULL);
	tapi_set_wire(s, TAPI_KEY_CALL, to->wire, wire, to);
	to->outgoing = from->outgoing;
	to->held_state = from->held_state;
}

void tapi_share_call_id(struct tapi_service *s, const struct tapi_call *conference)
{
	for (struct tapi_call *party = conference->line->calls; party; party = party->next) {
		if (party->conference == conference && party->id != conference->id) {
			party->id = conference->id;
			tapi_post_info(s, party, LINECALLINFOSTATE_CALLID);
		}
	}
}

static void join(struct tapi_service *s, struct tapi_call *conference, struct tapi_call *party)
{
	tapi_set_wire(s, TAPI_KEY_CALL, party->wire, "", NULL);
	*party->joining = *party->primary = '\0';
	party->conference = conference;
	tapi_share_call_id(s, conference);
	tapi_set_state(s, party, LINECALLSTATE_CONFERENCED, 0);
}

struct tapi_call *tapi_conference_of(struct tapi_service *s, struct tapi_call *call,
				     struct tapi_open *open, uint32_t handle)
{
	struct tapi_call *conference = call;
	struct tapi_view *view = NULL;

	if (!call->is_conference) {
		conference = tapi_call_new(s, call->line, "");
		conference->is_conference = true;
		conference->origin = LINECALLORIGIN_CONFERENCE;
		conference->id = call->id;
		move_leg(s, call, conference);
		tapi_set_state(s, conference, call->state, call->mode);
	}
	if (open)
		view = tapi_view_new(s, open, conference, handle, LINECALLPRIVILEGE_OWNER);
	if (conference != call) {
		tapi_announce(s, conference, call);
		join(s, conference, call);
	} else if (view) {
		tapi_post_state(s, view);
	}
	return conference;
}

/* Like tapi_conference_of(), for calls that the CallManager has joined. */
static struct tapi_call *joined(struct tapi_service *s, struct tapi_call *call)
{
	if (!call->is_conference)
		tapi_reply_early(s, call, TAPI_JOINED_CALLS);
	return call->conference ? call->conference : tapi_conference_of(s, call, NULL, 0);
}

bool tapi_absorb(struct tapi_service *s, struct tapi_call *call)
{
	struct tapi_call *target = tapi_get(s, TAPI_KEY_CALL, call->joining);

	if (!target || target == call || target->line != call->line || call->is_conference)
		return false;
	join(s, joined(s, target), call);
	return true;
}

/* The unmatched conferenced call with that number; with NULL, any. */
static struct tapi_call *find_party(const struct tapi_call *conference, const char *number)
{
	struct tapi_call *call = conference->line->calls;

	while (call && (call->conference != conference || call->matched ||
			(number && strcmp(call->member, number) != 0)))
		call = call->next;
	return call;
}

static void describe_party(struct tapi_service *s, struct tapi_call *conference,
			   struct tapi_call *party, struct tapi_json member)
{
	const char *number = tapi_json_text(member, "dn"), *name = tapi_json_text(member, "name");
	bool is_new = !party, changed;

	if (is_new) {
		party = tapi_call_new(s, conference->line, "");
		party->id = conference->id;
		party->origin = LINECALLORIGIN_CONFERENCE;
		tapi_set_party(&party->parties[TAPI_CALLER], party->line->dn, party->line->display);
		tapi_set_party(&party->parties[TAPI_CALLED], number, name);
	}
	party->matched = true;
	TAPI_COPY(party->member, number);
	changed = tapi_set_party(&party->parties[TAPI_CONNECTED], number, name);
	if (is_new) {
		join(s, conference, party);
		tapi_announce(s, party, conference);
	} else if (changed) {
		tapi_post_info(s, party, LINECALLINFOSTATE_CONNECTEDID);
	}
}

static void match_members(struct tapi_service *s, struct tapi_call *conference,
			  struct tapi_json members)
{
	const struct tapi_line *line = conference->line;
	struct tapi_json others[MEMBERS_MAX];
	struct tapi_call *party;
	size_t others_n = 0;
	bool own_seen = false;

	for (party = line->calls; party; party = party->next)
		party->matched = false;
	for (struct tapi_json member = { 0 }; (member = tapi_json_next(members, member)).reader;) {
		const char *number = tapi_json_text(member, "dn");

		if (!own_seen && !strcmp(number, line->dn) &&
		    !strcmp(tapi_json_text(member, "partition"), line->partition))
			own_seen = true;
		else if ((party = find_party(conference, number)))
			describe_party(s, conference, party, member);
		else if (others_n < MEMBERS_MAX)
			others[others_n++] = member;
	}
	/* A member can have another number than its call had, as after hunting or translation. */
	for (size_t i = 0; i < others_n; i++) {
		for (party = line->calls; party; party = party->next)
			if (!strcmp(party->joining, conference->wire) && tapi_absorb(s, party))
				break;
		party = find_party(conference, tapi_json_text(others[i], "dn"));
		describe_party(s, conference, party ? party : find_party(conference, NULL),
			       others[i]);
	}
	while ((party = find_party(conference, NULL)))
		tapi_end_call(s, party);
}

/* The conference has become a call between two parties again. */
static struct tapi_call *collapse(struct tapi_service *s, struct tapi_call *conference,
				  const char *other)
{
	struct tapi_call *call;

	for (call = conference->line->calls; call; call = call->next)
		call->matched = false;
	if (!(call = find_party(conference, other)) && !(call = find_party(conference, NULL)))
		call = tapi_call_new(s, conference->line, "");
	/* A consultation call can inherit the leg of an incoming call, and still is the caller. */
	call->reversed = !conference->outgoing && (call->outgoing || call->reversed);
	move_leg(s, conference, call);
	call->conference = NULL;
	tapi_end_call(s, conference);
	return call;
}

struct tapi_call *tapi_follow_members(struct tapi_service *s, struct tapi_call *call,
				      struct tapi_json event, const char *other)
{
	struct tapi_json members = tapi_json_member(event, "members");
	bool held = !strcmp(tapi_json_text(event, "state"), "ONHOLD");

	if (members.reader) {
		/* A call that is first seen in a conference is the conference call. */
		if (call->state == LINECALLSTATE_UNKNOWN && !call->is_conference) {
			call->is_conference = true;
			call->origin = LINECALLORIGIN_CONFERENCE;
			tapi_set_state(s, call,
				       held ? LINECALLSTATE_ONHOLD : LINECALLSTATE_CONNECTED,
				       held ? 0 : LINECONNECTEDMODE_ACTIVE);
			tapi_announce(s, call, NULL);
		}
		call = joined(s, call);
		call->has_members = true;
		match_members(s, call, members);
		return call;
	}
	if (call->is_conference && (call->has_members || !held))
		call = collapse(s, call, other);
	TAPI_COPY(call->member, other);
	return call;
}

static void mark_others(struct tapi_service *s, struct tapi_json event, const char *target)
{
	struct tapi_json others = tapi_json_member(event, "others");

	for (struct tapi_json other = { 0 }; (other = tapi_json_next(others, other)).reader;) {
		struct tapi_call *call = tapi_get(s, TAPI_KEY_CALL, tapi_json_value(other));

		if (call)
			TAPI_COPY(call->joining, target);
	}
}

void tapi_on_conference_started(struct tapi_service *s, struct tapi_json event)
{
	mark_others(s, event, tapi_json_text(event, "call"));
}

void tapi_on_conference_ended(struct tapi_service *s, struct tapi_json event)
{
	mark_others(s, event, "");
}
