/* Call detail records. The leg that stands for a call in the counters (leg_count.c) keeps its record,
 * and sends it to the harness (sim/host/cdr.h) when the call ends or gets another party. */
#include "callmanager/call/leg.h"

#include <stdio.h>

#include "common/base/checked.h"
#include "common/base/quick_text.h"
#include "common/base/srst.h"
#include "common/msg/cdr_column.h"
#include "common/sip/message.h"

struct leg_record {
	int64_t began_ns, connected_ns;
	bool originates;		 /* this leg is the calling party */
	FeatureReason join, first, last; /* what began the record, and the call's redirects */
	uint8_t far_node;		 /* 0: nobody has been reached */
	uint32_t far_ci;
	char far_device[DB_NAME];
};

enum { BY_FORWARD = 5, BY_DEVICE = 12, BY_CALL_CONTROL = 13 };

/* CUCM's redirect reason and "on behalf of" code. A feature that replaces the called party also
 * replaces the original called number. */
static const struct {
	uint8_t reason, by;
	bool replaces;
} features[] = {
	[FEATURE_REASON__TRANSFER] = { 4, 10, true },
	[FEATURE_REASON__FORWARDNOANSWER] = { 2, BY_FORWARD, false },
	[FEATURE_REASON__FORWARDBUSY] = { 1, BY_FORWARD, false },
	[FEATURE_REASON__FORWARDALL] = { 15, BY_FORWARD, false },
	[FEATURE_REASON__REDIRECT] = { 130, 1, false },
	[FEATURE_REASON__BLINDTRANSFER] = { 4, 10, true },
	[FEATURE_REASON__CONFERENCE] = { 98, 4, true },
	[FEATURE_REASON__PARK] = { 7, 3, true },
	[FEATURE_REASON__CALLPICKUP] = { 5, 16, false },
	[FEATURE_REASON__PARKREMINDER] = { 11, 3, true },
	[FEATURE_REASON__UNPARK] = { 8, 3, true },
	[FEATURE_REASON__REFER] = { 130, 17, true },
};

/* An enum in a message can have any value. */
static FeatureReason known(FeatureReason reason)
{
	return (size_t)reason < sizeof features / sizeof features[0] ? reason : 0;
}

struct leg_record *leg_record_open(struct sdl_process *self, FeatureReason join, bool originates)
{
	struct leg *leg = sdl_data(self);

	if (!sdl_params(self)->value[PARAM_CDR_ENABLED] || leg->trial ||
	    srst_is_router(sdl_self(self).node))
		return NULL;
	leg->record = checked_calloc(1, sizeof *leg->record);
	leg->record->began_ns = sdl_now(self);
	leg->record->originates = originates;
	leg->record->join = known(join);
	leg->record->first = leg->record->last = known(leg->reason);
	leg_note(self, &(CallNote){ .kind = NOTED(RECORD_OPENED) });
	return leg->record;
}

void leg_record_forwarded(struct leg *leg, FeatureReason reason)
{
	if (!leg->record || leg->undo) /* a redirect counts once it has succeeded */
		return;
	leg->record->last = known(reason);
	if (!features[leg->record->first].reason)
		leg->record->first = known(reason);
}

static void set_far(struct leg_record *r, uint8_t node, const CcIdentity *far)
{
	r->far_node = node;
	r->far_ci = far ? far->ci : 0;
	text_copy(r->far_device, sizeof r->far_device, far ? far->device : NULL);
}

/* An unanswered call keeps its record if it is forwarded, or moves on to another trunk. */
void leg_record_routed(struct sdl_process *self, const CcSetupAck *ack, uint8_t node)
{
	struct leg *leg = sdl_data(self);
	struct leg_record *r = leg->record;
	const FeatureReason asked = leg->undo ? known(leg->undo->asked) : 0;

	if (leg->undo && (!r || r->connected_ns || (asked && features[asked].by != BY_FORWARD))) {
		/* A move within a shared line must not bring back a party that was replaced. */
		const bool replaced =
			r && asked == FEATURE_REASON__NORMAL && features[r->join].replaces;
		/* After a transfer, the leg that had the record may be the trunk that has failed. */
		const FeatureReason join = r || asked ? asked : known(leg->reason);
		const FeatureReason first =
			r && features[r->first].reason && !replaced ? r->first : join;

		leg_record_split(self, asked);
		/* A call that is resumed on another device keeps its direction. */
		r = leg_record_open(self, join, asked != FEATURE_REASON__NORMAL || leg->outgoing);
		if (r)
			r->first = first;
	}
	if (!r)
		return;
	if (!features[r->first].reason)
		r->first = asked;
	r->last = known(leg->reason);
	set_far(r, node, ack->leg);
}

/* The calling party is the one from the surviving call, but never a conference or one that rings. */
void leg_record_joined(struct sdl_process *self, uint64_t old_gci, LegStand far,
		       const CcIdentity *peer)
{
	struct leg *leg = sdl_data(self);
	const bool far_rings = far == LEG_STAND__STAND_OFFERED || far == LEG_STAND__STAND_RINGING;
	const bool called = leg->is->kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE ||
			    (!leg->outgoing && !leg->connected_once);
	const bool calling = old_gci == leg->gci || far_rings ||
			     !strcmp(leg_far(leg)->number, CM_CONFERENCE_NUMBER);

	if (!leg->counts || !leg_record_open(self, leg->reason, calling && !called))
		return;
	leg_record_identify(leg, peer);
	if (leg->before == LEG_HOLD && !far_rings)
		leg_record_connected(self);
}

void leg_record_identify(struct leg *leg, const CcIdentity *peer)
{
	if (leg->record)
		set_far(leg->record, leg->peer.node, peer);
}

void leg_record_connected(struct sdl_process *self)
{
	const struct leg *leg = sdl_data(self);

	if (leg->record && !leg->record->connected_ns)
		leg->record->connected_ns = sdl_now(self);
}

/* ---- writing -------------------------------------------------------------------------------- */

struct columns {
	int64_t number[CDR_COLUMNS];
	const char *text[CDR_COLUMNS];
	char ip[2][16], pilot[CM_DN_SIZE + DB_NAME], bridge[16];
};

#define OF(orig, name) ((orig) ? CDR_orig##name : CDR_dest##name)

static void put_side(struct columns *c, bool orig, uint32_t node, uint32_t ci, const char *device)
{
	c->number[OF(orig, NodeId)] = node;
	c->number[orig ? CDR_origLegCallIdentifier : CDR_destLegIdentifier] =
		ci ? node << 24 | (ci & 0xffffff) : 0; /* as JTAPI's CiscoConnectionID */
	c->number[OF(orig, PrecedenceLevel)] = 4;
	c->text[OF(orig, RSVPAudioStat)] = c->text[OF(orig, RSVPVideoStat)] = "0";
	c->text[OF(orig, DeviceName)] = device;
}

static void put_media(struct columns *c, bool orig, uint32_t ip, uint32_t port, uint32_t codec)
{
	c->number[OF(orig, IpAddr)] = c->number[OF(orig, MediaTransportAddress_IP)] =
		(int32_t)__builtin_bswap32(ip);
	c->number[OF(orig, MediaTransportAddress_Port)] = port;
	c->number[OF(orig, MediaCap_payloadCapability)] = codec;
	c->text[OF(orig, Ipv4v6Addr)] = ip ? sip_ipv4_text(ip, c->ip[orig]) : NULL;
}

#define PUT_PARTY(c, column, party)                                                                \
	((c)->text[column] = (party)->number,                                                      \
	 (c)->text[column##Partition] = (party)->line ? (party)->line->partition : NULL)

/* During a redirect, the leg's own fields already describe the next record. */
static void put_parties(struct columns *c, struct leg *leg)
{
	const struct leg_record *r = leg->record;
	const struct leg_undo *undo = leg->undo;
	const struct cm_kept_party *called = r->originates ? leg_far(leg) : leg_own(leg);
	const char *presented = undo ? undo->presented : leg->presented;
	const FeatureReason first = features[r->join].replaces ? 0 : r->first;
	const char **t = c->text;
	char *pilot = c->pilot;

	PUT_PARTY(c, CDR_callingPartyNumber, r->originates ? leg_own(leg) : leg_far(leg));
	if (r->originates && *presented)
		t[CDR_callingPartyNumber] = presented;
	PUT_PARTY(c, CDR_finalCalledPartyNumber, called);
	if (called->line && called->line->pilot) {
		text_copy(pilot, sizeof c->pilot, called->line->pilot);
		t[CDR_finalCalledPartyNumber] = t[CDR_huntPilotDN] = strsep(&pilot, "/");
		t[CDR_finalCalledPartyNumberPartition] = t[CDR_huntPilotPartition] = pilot;
	} else if (!strcmp(called->number, CM_CONFERENCE_NUMBER)) {
		snprintf(c->bridge, sizeof c->bridge, "b%03u9901001",
			 (uint8_t)c->number[CDR_destNodeId]);
		t[CDR_finalCalledPartyNumber] = c->bridge;
	} else if (!r->far_node && *leg->digits) {
		t[CDR_finalCalledPartyNumber] = leg->digits;
	}
	t[CDR_originalCalledPartyNumber] = t[CDR_lastRedirectDn] = t[CDR_finalCalledPartyNumber];
	t[CDR_originalCalledPartyNumberPartition] = t[CDR_lastRedirectDnPartition] =
		t[CDR_finalCalledPartyNumberPartition];
	if (features[first].reason)
		PUT_PARTY(c, CDR_originalCalledPartyNumber,
			  undo ? &undo->original_called : &leg->original_called);
	if (features[r->last].reason)
		PUT_PARTY(c, CDR_lastRedirectDn,
			  undo ? &undo->last_redirecting : &leg->last_redirecting);
	c->number[CDR_origCalledPartyRedirectReason] = features[first].reason;
	c->number[CDR_origCalledPartyRedirectOnBehalfOf] = features[first].by;
	c->number[CDR_lastRedirectRedirectReason] = features[r->last].reason;
	c->number[CDR_lastRedirectRedirectOnBehalfOf] = features[r->last].by;
	c->number[CDR_joinOnBehalfOf] = features[r->join].by;
}

/* The cause is that of the calling side, the called side or, in a split, both. */
static void send_record(struct sdl_process *self, bool orig, uint32_t cause, uint8_t by)
{
	const struct sdl_pid harness = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS };
	struct leg *leg = sdl_data(self);
	const struct leg_record *r = leg->record;
	const struct leg_media *m = &leg->media;
	const bool other = cause == CAUSE_CALL_CALLSPLIT ? !orig : orig;
	CdrRecord msg = CDR_RECORD__INIT;
	struct columns c = { .number[CDR_cdrRecordType] = 1 };

	c.number[CDR_globalCallID_callManagerId] = (int64_t)(leg->gci >> 32);
	c.number[CDR_globalCallID_callId] = (uint32_t)leg->gci;
	c.number[CDR_dateTimeOrigination] = r->began_ns;
	c.number[CDR_dateTimeConnect] = r->connected_ns;
	c.number[CDR_dateTimeDisconnect] = sdl_now(self);
	c.number[OF(orig, Cause_value)] = c.number[OF(other, Cause_value)] = cause;
	c.number[OF(orig, CallTerminationOnBehalfOf)] = by;
	c.number[OF(other, CallTerminationOnBehalfOf)] = by;
	c.text[CDR_globalCallId_ClusterID] = param_text(sdl_params(self), PARAM_CLUSTER_ID);
	put_side(&c, r->originates, sdl_self(self).node, leg->ci, leg->is->device);
	put_side(&c, !r->originates, r->far_node, r->far_ci, r->far_device);
	if (r->connected_ns) {
		put_media(&c, r->originates, m->ip, m->port, m->codec);
		put_media(&c, !r->originates, m->peer_ip, m->peer_port, m->peer_codec);
	}
	put_parties(&c, leg);
	for (int i = 0; i < CDR_COLUMNS; i++)
		c.text[i] = c.text[i] ? c.text[i] : "";
	msg.n_number = msg.n_text = CDR_COLUMNS;
	msg.number = c.number;
	msg.text = (char **)c.text;
	sdl_send(self, harness, SIG_CdrInd, &msg);
}

static void close_record(struct sdl_process *self, bool own, uint32_t cause, uint8_t by)
{
	struct leg *leg = sdl_data(self);
	const struct leg_record *r = leg->record;

	if (!r)
		return;
	if ((cause != CAUSE_CALL_NORMALCALLCLEARING && cause != CAUSE_CALL_CALLSPLIT) ||
	    (r->connected_ns && sdl_now(self) - r->connected_ns >= 1000000000) ||
	    sdl_params(self)->value[PARAM_CDR_ZERO_DURATION])
		send_record(self, own == r->originates, cause, by);
	free(leg->record);
	leg->record = NULL;
	leg_note(self, &(CallNote){ .kind = NOTED(RECORD_CLOSED) });
}

void leg_record_end(struct sdl_process *self, bool own, uint32_t cause)
{
	const struct leg *leg = sdl_data(self);

	/* CUCM charges a wrong number to the caller. */
	if (cause == CAUSE_CALL_UNALLOCATEDNUMBER || cause == CAUSE_CALL_INVALIDNUMBERFORMAT)
		own = own || (leg->record && !leg->record->far_node);
	if (cause == CAUSE_CALL_CALLMANAGER_FAILURE)
		close_record(self, false, CAUSE_CALL_TEMPORARYFAILURE, BY_CALL_CONTROL);
	else
		close_record(self, own, cause,
			     cause == CAUSE_CALL_NORMALCALLCLEARING ? BY_DEVICE : BY_CALL_CONTROL);
}

void leg_record_split(struct sdl_process *self, FeatureReason feature)
{
	close_record(self, true, CAUSE_CALL_CALLSPLIT, features[known(feature)].by);
}
