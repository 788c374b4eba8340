/* sip_calls.c - the calls that a SIP phone has. What is said about each of them is in sip_dialog.c. */
#include "sim/phone/sip_phone.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "sdl/view/text.h"

struct sip_call *sim_sip_call(struct sip_phone *phone, uint64_t id)
{
	for (unsigned i = 0; i < phone->calls_n; i++)
		if (phone->calls[i].id == id)
			return &phone->calls[i];
	return NULL;
}

bool sim_sip_active(const struct sip_call *call)
{
	return call->state != SIP_CANCELLING && call->state != SIP_RINGING &&
	       call->state != SIP_HELD;
}

bool sim_sip_idle(struct sdl_process *self)
{
	const struct sip_phone *phone = sdl_data(self);

	return phone->calls_n == 0 && !phone->off_hook;
}

bool sim_sip_streaming(struct sdl_process *self)
{
	struct sip_phone *phone = sdl_data(self);
	const struct sip_call *call = sim_sip_call(phone, phone->base.voice.call);

	return call && call->state == SIP_CONNECTED && sim_voice_streaming(&phone->base.voice);
}

struct sip_call *sim_sip_add_call(struct sip_phone *phone, uint64_t id, uint32_t line,
				  enum sip_call_state state)
{
	struct sip_call *call;

	if (phone->calls_n == UINT8_MAX)
		return NULL;
	if (phone->calls_n == phone->calls_size) {
		unsigned size = phone->calls_size ? 2u * phone->calls_size : 2;

		phone->calls_size = size > UINT8_MAX ? UINT8_MAX : (uint8_t)size;
		phone->calls = realloc(phone->calls, phone->calls_size * sizeof(*phone->calls));
		if (!phone->calls)
			abort();
	}
	call = &phone->calls[phone->calls_n++];
	*call = (struct sip_call){ .id = id,
				   .line = (uint8_t)(line ? line : 1),
				   .state = (uint8_t)state };
	return call;
}

void sim_sip_remove_call(struct sdl_process *self, struct sip_call *call)
{
	struct sip_phone *phone = sdl_data(self);
	size_t after = (size_t)(phone->calls + phone->calls_n - (call + 1));

	if (phone->base.voice.call == call->id)
		sim_voice_close(self, &phone->base.voice);
	memmove(call, call + 1, after * sizeof(*call));
	if (--phone->calls_n > 0)
		return;
	free(phone->calls);
	phone->calls = NULL;
	phone->calls_size = 0;
}

void sim_sip_clear_calls(struct sdl_process *self, bool keep_streaming)
{
	struct sip_phone *phone = sdl_data(self);
	uint64_t kept = keep_streaming ? phone->base.voice.call : 0;

	for (unsigned i = phone->calls_n; i > 0; i--)
		if (phone->calls[i - 1].id != kept)
			sim_sip_remove_call(self, &phone->calls[i - 1]);
	phone->off_hook = false;
	phone->refer = 0;
	phone->digits[0] = '\0';
	sdl_timer_stop(self, SIG_SipDialTimer);
	sdl_timer_stop(self, SIG_SipRetryTimer);
	sim_sip_play(self, STATION_TONE__Silence, 0);
}

/* ---- voice --------------------------------------------------------------------------------- */

void sim_sip_media_failure(struct sdl_process *self)
{
	const struct sip_phone *phone = sdl_data(self);
	SipNotify notify = SIP_NOTIFY__INIT;

	notify.event = SIP_EVENT__SIP_MEDIA_FAILURE;
	notify.has_call_id = notify.has_last_tick = true;
	notify.call_id = phone->base.voice.call;
	notify.last_tick = phone->base.voice.ended;
	sim_phone_to_station(self, SIG_SipNotify, &notify);
}

/* ---- show ---------------------------------------------------------------------------------- */

void sim_sip_describe(struct sdl_process *self, struct sdl_text *text)
{
	const struct sip_phone *phone = sdl_data(self);
	static const char *const states[] = { "calling", "ringback", "cancelling",
					      "ringing", "answered", "connected",
					      "holding", "held",     "resuming" };
	const ProtobufCEnumValue *tone =
		protobuf_c_enum_descriptor_get_value(&station_tone__descriptor, phone->tone);

	if (phone->off_hook)
		sdl_text_put(text, ", off hook%s%s", phone->digits[0] ? ": " : "", phone->digits);
	for (unsigned i = 0; i < phone->calls_n; i++)
		sdl_text_put(text, ", call %llu on line %u %s",
			     (unsigned long long)phone->calls[i].id, (unsigned)phone->calls[i].line,
			     states[phone->calls[i].state]);
	sim_voice_describe(&phone->base.voice, text);
	if (phone->tone)
		sdl_text_put(text, ", %s", tone ? tone->name : "tone");
}

void sim_sip_display(struct sdl_process *self, struct sdl_text *text)
{
	static const enum display_state states[] = {
		[SIP_CALLING] = DISPLAY_DIALING,     [SIP_RINGBACK] = DISPLAY_RINGBACK,
		[SIP_CANCELLING] = DISPLAY_CHANGING, [SIP_RINGING] = DISPLAY_RINGING,
		[SIP_ANSWERED] = DISPLAY_CHANGING,   [SIP_CONNECTED] = DISPLAY_CONNECTED,
		[SIP_HOLDING] = DISPLAY_CHANGING,    [SIP_HELD] = DISPLAY_ONHOLD,
		[SIP_RESUMING] = DISPLAY_CHANGING,
	};
	const struct sip_phone *phone = sdl_data(self);

	if (phone->off_hook)
		display_put(text, 0, DISPLAY_DIALING, DISPLAY_SILENT);
	for (unsigned i = 0; i < phone->calls_n; i++)
		display_put(text, phone->calls[i].id, states[phone->calls[i].state],
			    sim_voice_audio(&phone->base.voice, phone->calls[i].id));
	sim_voice_display_tone(phone->tone, text);
}
