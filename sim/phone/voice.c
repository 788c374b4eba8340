#include "sim/phone/voice.h"

#include <string.h>

struct sim_peer sim_voice_peer_of(const StationStartMediaTransmission *start)
{
	return (struct sim_peer){ .ip = start->ip,
				  .port = start->port,
				  .codec = start->codec,
				  .encrypted = start->has_key,
				  .rtp = start->rtp,
				  .event_payload = start->event_payload };
}

uint32_t sim_voice_ip(const struct sdl_process *self)
{
	const struct phones_context *context = sdl_context(self);

	return sim_media_ip(context->cluster, sdl_self(self).node);
}

static struct sim_stream own_end(const struct sdl_process *self, const struct phone_voice *v)
{
	return (struct sim_stream){
		.ip = sim_voice_ip(self), .port = v->port, .device = v->device, .site = v->site
	};
}

void sim_voice_take(struct sdl_process *self, struct phone_voice *v, uint64_t call)
{
	if (v->call != call)
		sim_voice_close(self, v);
	v->call = call;
}

void sim_voice_receive(struct sdl_process *self, struct phone_voice *v)
{
	const struct sim_stream own = own_end(self, v);

	v->receiving = true;
	sim_media_receive(self, &own);
}

void sim_voice_transmit(struct sdl_process *self, struct phone_voice *v,
			const struct sim_peer *peer)
{
	const uint32_t ip = peer->ip, port = peer->port;
	const struct sim_stream own = own_end(self, v);
	bool same = (v->to_ip == ip && v->to_port == port) ||
		    (v->from_ip == ip && v->from_port == port);

	/* The end of the stream of before was that of another party's. */
	if (!same && v->silent) {
		v->silent = v->ended = false;
		sdl_timer_stop(self, SIG_StationMediaFailureTimer);
	}
	v->transmitting = true;
	v->to_ip = ip;
	v->to_port = port;
	v->events = peer->rtp && peer->event_payload;
	sim_media_transmit(self, &own, peer);
}

struct sdl_address sim_voice_address(const struct sdl_process *self, const struct phone_voice *v)
{
	return (struct sdl_address){ sim_voice_ip(self), (uint16_t)v->port };
}

bool sim_voice_send_digits(struct sdl_process *self, const struct phone_voice *v, uint64_t call,
			   const char *digits)
{
	/* The CallManager refuses +, which has no tone. */
	if (v->call != call || !v->transmitting || !v->events || strchr(digits, '+'))
		return false;
	sim_rtp_digits(self, sim_voice_address(self, v), digits);
	return true;
}

void sim_voice_stop_receiving(struct sdl_process *self, struct phone_voice *v)
{
	sdl_timer_stop(self, SIG_StationMediaFailureTimer);
	if (v->receiving)
		sim_media_stop_receiving(self, v->port);
	v->receiving = false;
	v->hearing = false;
	v->silent = false;
}

void sim_voice_stop_transmitting(struct sdl_process *self, struct phone_voice *v)
{
	if (v->transmitting)
		sim_media_stop_transmitting(self, v->port);
	v->transmitting = false;
}

void sim_voice_close(struct sdl_process *self, struct phone_voice *v)
{
	if (v->receiving || v->transmitting)
		sim_media_close(self, v->port);
	*v = (struct phone_voice){ .device = v->device, .port = v->port, .site = v->site };
	sdl_timer_stop(self, SIG_StationMediaFailureTimer);
}

bool sim_voice_streaming(const struct phone_voice *v)
{
	return v->receiving && v->transmitting && !v->silent;
}

bool sim_voice_streams_for_other(const struct phone_voice *v, uint64_t call)
{
	return v->call != call && sim_voice_streaming(v);
}

void sim_voice_heard(struct sdl_process *self, struct phone_voice *v)
{
	v->hearing = v->receiving;
	v->silent = false;
	sdl_timer_stop(self, SIG_StationMediaFailureTimer);
}

void sim_voice_stopped(struct sdl_process *self, struct phone_voice *v,
		       const MediaStreamEvent *event)
{
	if (!v->receiving)
		return;
	v->hearing = false;
	v->silent = true;
	v->from_ip = event->from_ip;
	v->from_port = event->from_port;
	v->ended = event->reason == MEDIA_STOP_REASON__MEDIA_LAST_TICK;
	sdl_timer_start_param(self, SIG_StationMediaFailureTimer, PARAM_MEDIA_TICK_INTERVAL);
}

bool sim_voice_failed(struct sdl_process *self, struct phone_voice *v)
{
	if (!v->receiving || v->hearing)
		return false;
	sdl_timer_start_param(self, SIG_StationMediaFailureTimer, PARAM_STATION_RETRY_INTERVAL);
	return true;
}

void sim_voice_describe(const struct phone_voice *v, struct sdl_text *text)
{
	if (v->receiving || v->transmitting)
		sdl_text_put(text, ", stream%s%s", v->transmitting ? " out" : "",
			     v->hearing ? " in" : "");
}

enum display_audio sim_voice_audio(const struct phone_voice *v, uint64_t call)
{
	if (v->call != call || !sim_voice_streaming(v))
		return DISPLAY_SILENT;
	return v->hearing ? DISPLAY_HEARD : DISPLAY_OPEN;
}

void sim_voice_display_tone(uint8_t tone, struct sdl_text *text)
{
	if (tone == STATION_TONE__LineBusyTone || tone == STATION_TONE__ReorderTone)
		display_put(text, 0,
			    tone == STATION_TONE__ReorderTone ? DISPLAY_REORDER : DISPLAY_BUSY,
			    DISPLAY_SILENT);
}
