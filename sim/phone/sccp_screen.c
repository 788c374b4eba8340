/*
 * sccp_screen.c - what the CallManager shows and plays on an SCCP phone, and its voice path.
 *
 * Only the process that registered the phone has a say: what comes from another one is of a
 * registration that is over.
 */
#include "sim/phone/sccp_phone.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sdl/view/text.h"

struct sccp_call *sim_sccp_call(struct sccp_phone *phone, uint32_t reference)
{
	for (unsigned i = 0; i < phone->calls_n; i++)
		if (phone->calls[i].reference == reference)
			return &phone->calls[i];
	return NULL;
}

bool sim_sccp_idle(struct sdl_process *self)
{
	const struct sccp_phone *phone = sdl_data(self);

	for (unsigned i = 0; i < phone->calls_n; i++)
		if (!phone->calls[i].remote)
			return false;
	return !phone->lifted;
}

bool sim_sccp_streaming(struct sdl_process *self)
{
	struct sccp_phone *phone = sdl_data(self);
	const struct phone_voice *voice = &phone->base.voice;
	const struct sccp_call *call = sim_sccp_call(phone, (uint32_t)voice->call);

	return call && call->state == STATION_CALL_STATE_VALUE__Connected &&
	       sim_voice_streaming(voice);
}

/* ---- calls --------------------------------------------------------------------------------- */

/* NULL when the phone has more calls than any line may have. */
static struct sccp_call *add_call(struct sccp_phone *phone, uint32_t reference, uint32_t line)
{
	if (phone->calls_n == UINT8_MAX)
		return NULL;
	if (phone->calls_n == phone->calls_size) {
		unsigned size = phone->calls_size ? 2u * phone->calls_size : 2;

		phone->calls_size = size > UINT8_MAX ? UINT8_MAX : (uint8_t)size;
		phone->calls =
			checked_realloc(phone->calls, phone->calls_size * sizeof(*phone->calls));
	}
	struct sccp_call *call = &phone->calls[phone->calls_n++];

	*call = (struct sccp_call){ .reference = reference, .line = (uint8_t)line };
	return call;
}

static void forget_digits(struct sccp_phone *phone)
{
	free(phone->digits);
	phone->digits = NULL;
}

static void remove_call(struct sdl_process *self, uint32_t reference)
{
	struct sccp_phone *phone = sdl_data(self);
	struct sccp_call *call = sim_sccp_call(phone, reference);

	if (!call && phone->given_up) {
		phone->given_up--;
		return;
	}
	if (!call) { /* off hook came to nothing */
		phone->lifted = false;
		forget_digits(phone);
		return;
	}
	if ((uint32_t)phone->base.voice.call == reference)
		sim_voice_close(self, &phone->base.voice);
	size_t after = (size_t)(phone->calls + phone->calls_n - (call + 1));

	memmove(call, call + 1, after * sizeof(*call));
	if (--phone->calls_n > 0)
		return;
	phone->ringing = false;
	phone->tone = STATION_TONE__Silence;
	free(phone->calls);
	phone->calls = NULL;
	phone->calls_size = 0;
}

void sim_sccp_show_call(struct sdl_process *self, const StationCallState *state)
{
	struct sccp_phone *phone = sdl_data(self);
	struct sccp_call *call = sim_sccp_call(phone, state->call_reference);
	bool rings = state->state == STATION_CALL_STATE_VALUE__RingIn ||
		     state->state == STATION_CALL_STATE_VALUE__CallWaiting;
	bool remote = !call && state->state == STATION_CALL_STATE_VALUE__CallRemoteMultiline;
	bool own = !call && !rings && !remote; /* what came of going off hook */

	if (state->state == STATION_CALL_STATE_VALUE__OnHook) {
		/* The CallManager sends nothing else if the call ends while it is being answered. */
		if (call && call->crossed && phone->given_up)
			phone->given_up--;
		else if (call && call->crossed)
			phone->unsure = phone->lifted;
		remove_call(self, state->call_reference);
		return;
	}
	/* An off hook that crossed the start of ringing has answered that call. */
	if (call && call->state == STATION_CALL_STATE_VALUE__RingIn &&
	    state->state == STATION_CALL_STATE_VALUE__Connected)
		own = phone->lifted || phone->given_up;
	if (!call)
		call = add_call(phone, state->call_reference, state->line);
	if (!call || call->state == CALL_RELEASING)
		return;
	call->crossed = state->state == STATION_CALL_STATE_VALUE__RingIn &&
			(call->state ? call->crossed : phone->lifted || phone->given_up);
	call->state = (uint8_t)state->state;
	call->remote = call->remote || remote;
	if (!own)
		return;
	if (phone->given_up) { /* what is dialled by now is for the next one */
		phone->given_up--;
		return;
	}
	phone->lifted = false;
	if (call->state == STATION_CALL_STATE_VALUE__OffHook)
		sim_sccp_dial_waiting(self, call);
	forget_digits(phone);
}

void sim_sccp_clear_calls(struct sdl_process *self, bool keep_streaming)
{
	struct sccp_phone *phone = sdl_data(self);
	uint32_t kept = keep_streaming ? (uint32_t)phone->base.voice.call : 0;

	for (unsigned i = phone->calls_n; i > 0; i--)
		if (!keep_streaming || phone->calls[i - 1].reference != kept)
			remove_call(self, phone->calls[i - 1].reference);
	phone->lifted = false;
	phone->given_up = 0;
	phone->ringing = false;
	phone->tone = STATION_TONE__Silence;
	forget_digits(phone);
}

/* Who is on the other side: shown, and of no further use to a simulated user. */
int sim_sccp_on_call_info(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return sdl_state(self);
}

/* A text takes the place of the one before; some go away by themselves. */
int sim_sccp_on_prompt(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sccp_phone *phone = sdl_data(self);
	const StationDisplayPrompt *prompt = sig->msg;

	if (!sim_phone_from_station(self, sig))
		return sdl_state(self);
	free(phone->prompt);
	phone->prompt = checked_strdup(prompt->text);
	if (prompt->has_timeout_ms)
		sdl_timer_start(self, SIG_StationPromptTimer,
				(int64_t)prompt->timeout_ms * 1000000);
	else
		sdl_timer_stop(self, SIG_StationPromptTimer);
	return sdl_state(self);
}

int sim_sccp_on_prompt_end(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sccp_phone *phone = sdl_data(self);

	(void)sig;
	free(phone->prompt);
	phone->prompt = NULL;
	return sdl_state(self);
}

/* Seen or heard, and of no further use to a simulated user. */
int sim_sccp_on_shown(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return sdl_state(self);
}

int sim_sccp_on_tone(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sccp_phone *phone = sdl_data(self);
	const StationToneMsg *tone = sig->msg;
	struct sccp_call *call = sim_sccp_call(phone, tone->call_reference);

	if (!sim_phone_from_station(self, sig))
		return sdl_state(self);
	phone->tone =
		sig->number == SIG_StationStopTone ? STATION_TONE__Silence : (uint8_t)tone->tone;
	if (call)
		call->tone = phone->tone;
	/* The end of one call's tone does not silence another call. */
	for (unsigned i = phone->calls_n; i-- > 0 && phone->tone == STATION_TONE__Silence;)
		phone->tone = phone->calls[i].tone;
	return sdl_state(self);
}

/* The ringer stays on while another call rings. */
int sim_sccp_on_ringer(struct sdl_process *self, const struct sdl_signal *sig)
{
	const StationSetRinger *ringer = sig->msg;
	struct sccp_phone *phone = sdl_data(self);

	if (!sim_phone_from_station(self, sig))
		return sdl_state(self);
	phone->ringing = ringer->on;
	for (unsigned i = 0; i < phone->calls_n && ringer->has_call_reference; i++)
		phone->ringing |= phone->calls[i].state == STATION_CALL_STATE_VALUE__RingIn &&
				  phone->calls[i].reference != ringer->call_reference;
	return sdl_state(self);
}

/* ---- voice path ---------------------------------------------------------------------------- */
/* There is one voice path: another call takes it over. What still flowed there has ended, which is the end of
 * a preserved call. false: there is no such call. */
static bool take_voice(struct sdl_process *self, uint32_t reference)
{
	struct sccp_phone *phone = sdl_data(self);
	const struct sccp_call *call = sim_sccp_call(phone, reference);

	if (!call || call->state == CALL_RELEASING)
		return false;
	if (sim_voice_streams_for_other(&phone->base.voice, reference))
		sim_sccp_media_failure(self);
	sim_voice_take(self, &phone->base.voice, reference);
	return true;
}

int sim_sccp_on_open_channel(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sccp_phone *phone = sdl_data(self);
	const StationOpenReceiveChannel *open = sig->msg;
	StationOpenReceiveChannelAck ack = STATION_OPEN_RECEIVE_CHANNEL_ACK__INIT;

	if (!sim_phone_from_station(self, sig))
		return sdl_state(self);
	ack.call_reference = open->call_reference;
	ack.ip = sim_voice_ip(self);
	ack.port = phone->base.voice.port;
	if (take_voice(self, open->call_reference))
		sim_voice_receive(self, &phone->base.voice);
	else
		ack.status = 1;
	sim_phone_to_station(self, SIG_StationOpenReceiveChannelAck, &ack);
	return sdl_state(self);
}

int sim_sccp_on_close_channel(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sccp_phone *phone = sdl_data(self);
	const StationMediaEnd *end = sig->msg;

	if (sim_phone_from_station(self, sig) && end->call_reference == phone->base.voice.call)
		sim_voice_stop_receiving(self, &phone->base.voice);
	return sdl_state(self);
}

int sim_sccp_on_start_transmission(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sccp_phone *phone = sdl_data(self);
	const StationStartMediaTransmission *start = sig->msg;
	const struct sim_peer peer = sim_voice_peer_of(start);

	/* The user may have gone on to another call since this one's channel was opened. */
	if (sim_phone_from_station(self, sig) && start->call_reference == phone->base.voice.call)
		sim_voice_transmit(self, &phone->base.voice, &peer);
	return sdl_state(self);
}

int sim_sccp_on_stop_transmission(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sccp_phone *phone = sdl_data(self);
	const StationMediaEnd *end = sig->msg;

	if (sim_phone_from_station(self, sig) && end->call_reference == phone->base.voice.call)
		sim_voice_stop_transmitting(self, &phone->base.voice);
	return sdl_state(self);
}

void sim_sccp_media_failure(struct sdl_process *self)
{
	const struct sccp_phone *phone = sdl_data(self);
	StationMediaTransmissionFailure failure = STATION_MEDIA_TRANSMISSION_FAILURE__INIT;

	failure.call_reference = (uint32_t)phone->base.voice.call;
	failure.last_tick = phone->base.voice.ended;
	sim_phone_to_station(self, SIG_StationMediaTransmissionFailure, &failure);
}

/* ---- show ---------------------------------------------------------------------------------- */
static const char *name_in(const ProtobufCEnumDescriptor *names, int value)
{
	const ProtobufCEnumValue *v = protobuf_c_enum_descriptor_get_value(names, value);

	return v ? v->name : "releasing";
}

void sim_sccp_describe(struct sdl_process *self, struct sdl_text *text)
{
	const struct sccp_phone *phone = sdl_data(self);

	for (unsigned i = 0; i < phone->calls_n; i++)
		sdl_text_put(text, ", call %u on line %u %s", (unsigned)phone->calls[i].reference,
			     (unsigned)phone->calls[i].line,
			     name_in(&station_call_state_value__descriptor, phone->calls[i].state));
	sim_voice_describe(&phone->base.voice, text);
	if (phone->ringing)
		sdl_text_put(text, ", ringing");
	if (phone->prompt)
		sdl_text_put(text, ", \"%s\"", phone->prompt);
	if (phone->tone)
		sdl_text_put(text, ", %s", name_in(&station_tone__descriptor, phone->tone));
}

static enum display_state display_of(uint8_t state)
{
	switch (state) {
	case STATION_CALL_STATE_VALUE__OffHook:
	case STATION_CALL_STATE_VALUE__Proceed:
		return DISPLAY_DIALING;
	case STATION_CALL_STATE_VALUE__RingOut:
		return DISPLAY_RINGBACK;
	case STATION_CALL_STATE_VALUE__RingIn:
	case STATION_CALL_STATE_VALUE__CallWaiting:
		return DISPLAY_RINGING;
	case STATION_CALL_STATE_VALUE__Connected:
		return DISPLAY_CONNECTED;
	case STATION_CALL_STATE_VALUE__Hold:
		return DISPLAY_ONHOLD;
	case STATION_CALL_STATE_VALUE__Busy:
		return DISPLAY_BUSY;
	case STATION_CALL_STATE_VALUE__Congestion:
	case STATION_CALL_STATE_VALUE__InvalidNumber:
		return DISPLAY_REORDER;
	case STATION_CALL_STATE_VALUE__CallRemoteMultiline:
		return DISPLAY_REMOTE;
	default:
		return DISPLAY_CHANGING;
	}
}

void sim_sccp_display(struct sdl_process *self, struct sdl_text *text)
{
	const struct sccp_phone *phone = sdl_data(self);

	if (phone->lifted)
		display_put(text, 0, DISPLAY_DIALING, DISPLAY_SILENT);
	for (unsigned i = 0; i < phone->calls_n; i++)
		display_put(text, phone->calls[i].reference, display_of(phone->calls[i].state),
			    sim_voice_audio(&phone->base.voice, phone->calls[i].reference));
	sim_voice_display_tone(phone->tone, text);
}
