/* The columns of a call detail record, as in "CDR Field Descriptions" of Cisco's Call Reporting and
 * Billing Administration Guide. sim/host/cdr_format.c adds pkid and duration. */
#include "callmanager/call/leg.h"

#include <stdio.h>

#include "common/base/quick_text.h"
#include "common/msg/cdr_column.h"
#include "common/sip/message.h"

#define PACKET_MS 20

enum { DTMF_OUT_OF_BAND = 1, DTMF_RFC2833 = 2 };
enum { SECURED_ENCRYPTED = 2 };
enum { USAGE_PARK = 0, USAGE_CONFERENCE = 1, USAGE_DEVICE = 2, USAGE_ROUTE = 5, USAGE_HUNT = 7 };

struct columns {
	int64_t number[CDR_COLUMNS];
	const char *text[CDR_COLUMNS];
	char ip[2][16], pilot[CM_DN_SIZE + DB_NAME], bridge[16];
};

#define OF(orig, name) ((orig) ? CDR_orig##name : CDR_dest##name)

/* ---- devices -------------------------------------------------------------------------------- */

/* As JTAPI's CiscoConnectionID. */
static uint32_t cluster_id(uint32_t node, uint32_t id)
{
	return id ? node << 24 | (id & 0xffffff) : 0;
}

static void put_address(struct columns *c, bool orig, uint32_t ip)
{
	c->number[OF(orig, IpAddr)] = (int32_t)__builtin_bswap32(ip);
	c->text[OF(orig, Ipv4v6Addr)] = ip ? sip_ipv4_text(ip, c->ip[orig]) : NULL;
}

static void put_side(struct columns *c, bool orig, uint32_t node, const CcIdentity *id)
{
	c->number[OF(orig, NodeId)] = node;
	c->number[OF(orig, PrecedenceLevel)] = 4;
	c->text[OF(orig, RSVPAudioStat)] = c->text[OF(orig, RSVPVideoStat)] = "0";
	if (!id)
		return;
	c->number[orig ? CDR_origLegCallIdentifier : CDR_destLegIdentifier] =
		cluster_id(node, id->ci);
	c->number[OF(orig, Span)] =
		id->protocol == CDR_PROTOCOL_H323 ? cluster_id(node, id->ci) : 0;
	c->number[orig ? CDR_IncomingProtocolID : CDR_OutgoingProtocolID] = id->protocol;
	c->text[OF(orig, DeviceName)] = id->device;
	c->text[orig ? CDR_callingPartyUnicodeLoginUserID
		     : CDR_finalCalledPartyUnicodeLoginUserID] = id->user;
	put_address(c, orig, id->ip);
}

/* A bridge or an application's port has no other address than that of its media. */
static void put_media(struct columns *c, bool orig, uint32_t ip, uint32_t port, uint32_t codec,
		      bool events)
{
	static const uint8_t kbps[] = {
		[2] = 64, [3] = 56,  [4] = 64, [5] = 56, [6] = 64, [7] = 56, [8] = 48,
		[9] = 7,  [10] = 16, [11] = 8, [12] = 8, [15] = 8, [16] = 8
	};

	if (!ip)
		return;
	if (!c->number[OF(orig, IpAddr)])
		put_address(c, orig, ip);
	c->number[OF(orig, MediaTransportAddress_IP)] = (int32_t)__builtin_bswap32(ip);
	c->number[OF(orig, MediaTransportAddress_Port)] = port;
	c->number[OF(orig, MediaCap_payloadCapability)] = codec;
	c->number[OF(orig, MediaCap_maxFramesPerPacket)] = PACKET_MS;
	c->number[OF(orig, MediaCap_Bandwidth)] = codec < sizeof kbps ? kbps[codec] : 0;
	c->number[OF(orig, DTMFMethod)] = events ? DTMF_RFC2833 : DTMF_OUT_OF_BAND;
}

/* ---- numbers -------------------------------------------------------------------------------- */

/* The columns of one called party. */
struct called {
	const char *number, *partition, *pattern;
};

static struct called called_of(const struct cm_kept_party *party)
{
	const CtiParty *line = party->line;

	return (struct called){ party->number, line ? line->partition : NULL,
				line ? line->dn : party->number };
}

#define PUT_CALLED(c, column, pattern_column, party)                                               \
	((c)->text[column] = (party).number, (c)->text[column##Partition] = (party).partition,     \
	 (c)->text[pattern_column] = (party).pattern)

static const char *bridge_number(struct columns *c, const struct leg_record *r)
{
	snprintf(c->bridge, sizeof c->bridge, "b%03u9901001", r->bridge_node);
	return c->bridge;
}

/* Also sets the columns that depend on what kind of number it is. */
static struct called final_called(struct columns *c, struct leg *leg)
{
	const struct leg_record *r = &leg->record;
	const struct cm_kept_party *party = r->originates ? leg_far(leg) : leg_own(leg);
	const uint32_t kind = party->line ? party->line->kind : CM_PARTY_INTERNAL;
	const bool hunted = party->line && party->line->pilot;
	struct called final = called_of(party);
	int64_t *usage = &c->number[CDR_calledPartyPatternUsage];
	char *pilot = c->pilot;

	*usage = r->far_node && kind == CM_PARTY_INTERNAL ? USAGE_DEVICE : USAGE_ROUTE;
	if (kind == CM_PARTY_PARK_NUMBER || r->join.reason == CDR_REASON_PARK)
		*usage = USAGE_PARK;
	if (hunted) {
		text_copy(pilot, sizeof c->pilot, party->line->pilot);
		final.number = final.pattern = strsep(&pilot, "/");
		final.partition = pilot;
		*usage = USAGE_HUNT;
	} else if (!strcmp(party->number, CM_CONFERENCE_NUMBER)) {
		final = (struct called){ .number = bridge_number(c, r) };
		c->number[CDR_destConversationId] =
			cluster_id((uint32_t)(leg->gci >> 32), (uint32_t)leg->gci);
		*usage = USAGE_CONFERENCE;
	} else if (!r->far_node && *leg->digits) {
		final.number = final.pattern = leg->digits;
	}
	if (r->analysis && r->originates) { /* it describes the far party */
		final.number = r->analysis->hunt ? r->analysis->called : final.number;
		final.pattern = r->analysis->dn;
		final.partition = r->analysis->partition;
		*usage = r->analysis->hunt ? USAGE_HUNT : USAGE_ROUTE;
	}
	if (hunted && r->connected_ns) {
		c->text[CDR_huntPilotDN] = final.number;
		c->text[CDR_huntPilotPartition] = final.partition;
		c->text[CDR_huntPilotPattern] = final.pattern;
	}
	return final;
}

/* During a redirect, the leg's own fields already describe the next record. */
static void put_parties(struct columns *c, struct leg *leg)
{
	const struct leg_record *r = &leg->record;
	const struct leg_undo *undo = leg->undo;
	const struct called calling = called_of(r->originates ? leg_own(leg) : leg_far(leg));
	const char *presented = undo ? undo->presented : leg->presented;
	const struct called final = final_called(c, leg);
	struct called original = final, last = final;

	if (r->first.reason && !r->join.replaces)
		original = called_of(undo ? &undo->original_called : &leg->original_called);
	if (r->last.by == CDR_BY_CONFERENCE)
		last = (struct called){ .number = bridge_number(c, r) };
	else if (r->last.reason)
		last = called_of(undo ? &undo->last_redirecting : &leg->last_redirecting);
	c->text[CDR_callingPartyNumber] = r->originates && *presented ? presented : calling.number;
	c->text[CDR_callingPartyNumberPartition] = calling.partition;
	PUT_CALLED(c, CDR_finalCalledPartyNumber, CDR_finalCalledPartyPattern, final);
	PUT_CALLED(c, CDR_originalCalledPartyNumber, CDR_originalCalledPartyPattern, original);
	PUT_CALLED(c, CDR_lastRedirectDn, CDR_lastRedirectingPartyPattern, last);
}

/* Of the features that replace the called party, only a conference and a park reversion also count as
 * redirects of the original one. */
static void put_redirects(struct columns *c, const struct leg_record *r)
{
	struct leg_redirect first = r->join.replaces ? (struct leg_redirect){ 0 } : r->first;

	if (r->join.reason == CDR_REASON_REVERSION)
		first = (struct leg_redirect){ .reason = CDR_REASON_PARK, .by = CDR_BY_PARK };
	else if (r->join.by == CDR_BY_CONFERENCE && c->number[CDR_destConversationId])
		first.by = CDR_BY_CONFERENCE;
	c->number[CDR_origCalledPartyRedirectReason] = first.reason;
	c->number[CDR_origCalledPartyRedirectOnBehalfOf] = first.by;
	c->number[CDR_lastRedirectRedirectReason] = r->last.reason;
	c->number[CDR_lastRedirectRedirectOnBehalfOf] = r->last.by;
	c->number[CDR_joinOnBehalfOf] = r->join.by;
}

void leg_record_send(struct sdl_process *self, bool orig, uint32_t cause, uint8_t by)
{
	const struct sdl_pid harness = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS };
	struct leg *leg = sdl_data(self);
	struct leg_record *r = &leg->record;
	const struct leg_media *m = &leg->media;
	const bool other = cause == CAUSE_CALL_CALLSPLIT ? !orig : orig;
	const bool events = m->peer_rtp.event_payload && m->rtp.event_payload;
	const CcIdentity own = leg_identity(self);
	CcIdentity *far = r->far;
	CdrRecord msg = CDR_RECORD__INIT;
	struct columns c = { .number[CDR_cdrRecordType] = 1, .text[CDR_comment] = r->comment };

	c.number[CDR_globalCallID_callManagerId] = (int64_t)(leg->gci >> 32);
	c.number[CDR_globalCallID_callId] = (uint32_t)leg->gci;
	c.number[CDR_dateTimeOrigination] = r->began_ns;
	c.number[CDR_dateTimeConnect] = r->connected_ns;
	c.number[CDR_dateTimeDisconnect] = sdl_now(self);
	c.number[OF(orig, Cause_value)] = c.number[OF(other, Cause_value)] = cause;
	c.number[OF(orig, CallTerminationOnBehalfOf)] = by;
	c.number[OF(other, CallTerminationOnBehalfOf)] = by;
	c.text[CDR_globalCallId_ClusterID] = param_text(sdl_params(self), PARAM_CLUSTER_ID);
	if (far) /* it may have come while no node wrote records */
		leg_identity_complete(self, far);
	put_side(&c, r->originates, sdl_self(self).node, &own);
	put_side(&c, !r->originates, r->far_node, far);
	if (r->connected_ns)
		put_media(&c, r->originates, m->ip, m->port, m->codec, events);
	if (r->connected_ns && far) {
		put_media(&c, !r->originates, m->peer_ip, m->peer_port, m->peer_codec, events);
		c.number[CDR_callSecuredStatus] =
			m->keyed && m->peer_srtp.keyed ? SECURED_ENCRYPTED : 0;
	}
	put_parties(&c, leg);
	put_redirects(&c, r);
	for (int i = 0; i < CDR_COLUMNS; i++)
		c.text[i] = c.text[i] ? c.text[i] : "";
	msg.n_number = msg.n_text = CDR_COLUMNS;
	msg.number = c.number;
	msg.text = (char **)c.text;
	sdl_send(self, harness, SIG_CdrInd, &msg);
}
