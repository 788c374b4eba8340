/* Phones: what each would hear and say on its one voice path, and whether it keeps that when its
 * CallManager is lost. */
#include "sim/verify/invariants/watch_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sim/phone/phone.h"

/* What a phone would see of its one voice path, by call. */
struct voice {
	struct sdl_pid pid;
	uint32_t hears, speaks, connected;
	uint64_t offered; /* SIP: the call that has the phone's port */
	bool silent;	  /* the other side's stream has ended, and none has begun */
};

struct watch_voices {
	struct voice *voices;
	size_t n;
	/* The phone whose handler runs has to keep its stream. */
	struct sdl_pid running;
	bool must_keep;
};

struct watch_voices *watch_voices_new(void)
{
	return checked_calloc(1, sizeof(struct watch_voices));
}

void watch_voices_free(struct watch_voices *v)
{
	free(v->voices);
	free(v);
}

void watch_voices_gone(struct watch_voices *v, uint8_t node)
{
	for (size_t i = v->n; i > 0; i--)
		if (v->voices[i - 1].pid.node == node)
			v->voices[i - 1] = v->voices[--v->n];
	v->must_keep = false;
}

static bool is_phone(struct sdl_pid pid)
{
	return pid.app == SDL_APP_PHONES &&
	       (pid.type == PHONES_SCCP_PHONE || pid.type == PHONES_SIP_PHONE);
}

static struct voice *voice_of(struct watch_voices *l, struct sdl_pid pid)
{
	for (size_t i = 0; i < l->n; i++)
		if (sdl_pid_equal(l->voices[i].pid, pid))
			return &l->voices[i];
	l->voices = watch_more(l->voices, l->n, sizeof(*l->voices));
	l->voices[l->n].pid = pid;
	return &l->voices[l->n++];
}

static const char *state_name(struct watch *w, const struct sdl_record_entry *e)
{
	const struct sdl_type *type = watch_type_of(w, e);

	return type && e->state < type->states_n ? type->states[e->state].name : "";
}

static uint8_t place_of(const struct watch *w, struct sdl_pid pid)
{
	for (size_t i = 0; i < w->topology->devices_n; i++)
		if (w->places[i].pid == sdl_pid_pack(pid))
			return w->places[i].node;
	return 0;
}

static bool is_hang_up(const ProtobufCMessage *m)
{
	const char *verb = ((const PhoneCommand *)m)->verb;

	return !strcmp(verb, "hangup") || !strcmp(verb, "onhook");
}

/* A SIP phone speaks (there is a call that it has not ended) and hears from an answer on that has
 * an address, until anything else happens. */
static void sip_handles(struct voice *v, const struct sdl_record_entry *e,
			const ProtobufCMessage *m)
{
	const SipSdp *sdp = NULL;

	if (e->number == SIG_SipAck && ((const SipDialog *)m)->call_id == v->offered)
		sdp = ((const SipDialog *)m)->sdp;
	else if (e->number == SIG_SipOk && ((const SipResponse *)m)->call_id == v->offered)
		sdp = ((const SipResponse *)m)->sdp;
	v->hears = sdp && sdp->direction == SIP_DIRECTION__SIP_SENDRECV;
	if (e->number == SIG_SipInvite || e->number == SIG_SipTrying)
		v->speaks = 1;
	else if (e->number == SIG_SipBye || e->number == SIG_SipCancel ||
		 e->number == SIG_SipFailure || (e->number == SIG_PhoneCommand && is_hang_up(m)))
		v->speaks = 0;
	v->connected = v->hears;
}

/* A SIP phone has one port, which belongs to the call that it last offered it to. */
static void sip_offers(struct voice *v, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const bool invite = e->number == SIG_SipInvite;
	const SipSdp *sdp;

	if (!m)
		return;
	sdp = invite ? ((const SipInvite *)m)->sdp : ((const SipResponse *)m)->sdp;
	if (sdp && sdp->direction == SIP_DIRECTION__SIP_SENDRECV)
		v->offered = invite ? ((const SipInvite *)m)->call_id
				    : ((const SipResponse *)m)->call_id;
	sdl_fields_free(&m);
}

static void phone_handles(struct watch *w, const struct sdl_record_entry *e,
			  const ProtobufCMessage *m)
{
	struct watch_voices *l = w->voices;
	struct voice *v = voice_of(l, e->to);

	/* A channel that is opened again hears the same silence, unless it was closed before. */
	if (e->number == SIG_MediaStreamStopped)
		v->silent = true;
	else if (e->number == SIG_MediaStreamStarted || e->number == SIG_StationCloseReceiveChannel)
		v->silent = false;
	if (e->number == SIG_MediaStreamStarted)
		return;
	if (e->to.type == PHONES_SIP_PHONE && e->number != SIG_SdlLinkOutOfService) {
		sip_handles(v, e, m);
		return;
	}
	switch (e->number) {
	case SIG_StationOpenReceiveChannel:
		v->hears = ((const StationOpenReceiveChannel *)m)->call_reference;
		break;
	case SIG_StationStartMediaTransmission:
		v->speaks = ((const StationStartMediaTransmission *)m)->call_reference;
		break;
	case SIG_StationCallState: {
		const StationCallState *s = (const StationCallState *)m;

		if (s->state == STATION_CALL_STATE_VALUE__Connected)
			v->connected = s->call_reference;
		else if (v->connected == s->call_reference)
			v->connected = 0;
		break;
	}
	case SIG_SdlLinkOutOfService:
		l->must_keep = ((const SdlLinkStatus *)m)->node == place_of(w, e->to) &&
			       !strcmp(state_name(w, e), "registered") && v->connected &&
			       v->hears == v->connected && v->speaks == v->connected && !v->silent;
		break;
	default: /* keys, ends of streams: whether it still speaks is not known */
		v->hears = v->speaks = v->connected = 0;
		break;
	}
}

static bool phone_matters(uint16_t number)
{
	switch (number) {
	case SIG_StationOpenReceiveChannel:
	case SIG_StationStartMediaTransmission:
	case SIG_StationCallState:
	case SIG_SdlLinkOutOfService:
	case SIG_StationCloseReceiveChannel:
	case SIG_StationStopMediaTransmission:
	case SIG_StationMediaFailureTimer:
	case SIG_MediaStreamStopped:
	case SIG_MediaStreamStarted:
	case SIG_PhoneCommand:
	case SIG_SipTrying:
	case SIG_SipInvite:
	case SIG_SipOk:
	case SIG_SipFailure:
	case SIG_SipAck:
	case SIG_SipBye:
	case SIG_SipCancel:
	case SIG_SipRefer:
	case SIG_SipDialTimer:
		return true;
	default:
		return false;
	}
}

static void begins(struct watch *w, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;

	w->voices->must_keep = false;
	w->voices->running = e->to;
	if (!is_phone(e->to) || !phone_matters(e->number))
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m)
		phone_handles(w, e, m);
	sdl_fields_free(&m);
}

void watch_voice_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_voices *l = w->voices;

	if (e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN)
		begins(w, e);
	if (e->kind == SDL_REC_OUT && is_phone(e->from) &&
	    (e->number == SIG_SipInvite || e->number == SIG_SipOk))
		sip_offers(voice_of(l, e->from), e);
	/* The phone also ends a call that is answered after it was cancelled. */
	if (e->kind == SDL_REC_OUT && e->number == SIG_SipBye && is_phone(e->from))
		voice_of(l, e->from)->speaks = 0;
	if (e->kind == SDL_REC_STATE && is_phone(e->to) && !strcmp(state_name(w, e), "off"))
		*voice_of(l, e->to) = (struct voice){ .pid = e->to };
	if (e->kind != SDL_REC_STATE || !l->must_keep || !sdl_pid_equal(e->to, l->running))
		return;
	watch_check(w, WATCH_STREAM_STAYS, !strcmp(state_name(w, e), "preserved"),
		    "a phone with a stream loses its CallManager and is %s", state_name(w, e));
	l->must_keep = false;
}
