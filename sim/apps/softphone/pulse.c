#include "sim/apps/softphone/pulse.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/library/pulse.h"
#include "common/rtp/g711.h"
#include "common/rtp/packet.h"
#include "sim/apps/framework/kind.h"

#define RECONNECT_NS INT64_C(3000000000)

enum {
	FRAME_BYTES = RTP_FRAME_SAMPLES * sizeof(int16_t),
	DELAY_BYTES = 3 * FRAME_BYTES,	    /* absorbs jitter */
	DELAY_MAX_BYTES = 10 * FRAME_BYTES, /* beyond it, audio is dropped */
	EVENTS_MAX = 100,		    /* in one pulse_run() */
};

struct channel {
	const char *name;
	pa_stream *stream; /* NULL: closed */
	bool failed;	   /* the user has been told */
};

struct pulse {
	struct sdl_real *program;
	pa_mainloop *loop;
	pa_context *context; /* NULL until reconnect_ns */
	int64_t reconnect_ns;
	bool lost; /* the user has been told */
	struct channel speaker, microphone;
	uint8_t recorded[DELAY_MAX_BYTES];
	size_t recorded_bytes;
};

/* ---- streams -------------------------------------------------------------------------------- */

static bool is_ready(const struct channel *c)
{
	return c->stream && pa_stream_get_state(c->stream) == PA_STREAM_READY;
}

static void report(const struct pulse *p, const char *what, const char *advice)
{
	char text[200];

	snprintf(text, sizeof(text), "no %s: %s%s", what, pa_strerror(pa_context_errno(p->context)),
		 advice);
	sim_app_notify(p->program, text);
}

static void open_channel(struct pulse *p, struct channel *c)
{
	static const pa_sample_spec format = { PA_SAMPLE_S16NE, G711_RATE_HZ, 1 };
	static const pa_buffer_attr sizes = { .maxlength = UINT32_MAX,
					      .tlength = DELAY_MAX_BYTES,
					      .prebuf = DELAY_BYTES,
					      .minreq = FRAME_BYTES,
					      .fragsize = FRAME_BYTES };

	c->stream = pa_stream_new(p->context, c->name, &format, NULL);
	if (c->stream && c == &p->speaker)
		pa_stream_connect_playback(c->stream, NULL, &sizes, PA_STREAM_EARLY_REQUESTS, NULL,
					   NULL);
	else if (c->stream)
		pa_stream_connect_record(c->stream, NULL, &sizes, PA_STREAM_ADJUST_LATENCY);
}

static void close_channel(struct channel *c)
{
	if (!c->stream)
		return;
	pa_stream_disconnect(c->stream);
	pa_stream_unref(c->stream);
	c->stream = NULL;
}

/* A stream that has failed is not opened again until it is next wanted. */
static void set_channel(struct pulse *p, struct channel *c, bool wanted)
{
	const pa_stream_state_t state =
		c->stream ? pa_stream_get_state(c->stream) : PA_STREAM_UNCONNECTED;

	if (state == PA_STREAM_FAILED && !c->failed)
		report(p, c->name, "");
	if (state == PA_STREAM_FAILED || state == PA_STREAM_READY)
		c->failed = state == PA_STREAM_FAILED;
	if (wanted && !c->stream)
		open_channel(p, c);
	/* libpulse cannot disconnect a stream that is being created, and would leave it open. */
	else if (!wanted && state != PA_STREAM_CREATING)
		close_channel(c);
}

void pulse_play(struct pulse *p, const int16_t *frame)
{
	if (is_ready(&p->speaker) && pa_stream_writable_size(p->speaker.stream) >= FRAME_BYTES)
		pa_stream_write(p->speaker.stream, frame, FRAME_BYTES, NULL, 0, PA_SEEK_RELATIVE);
}

static void forget_recorded(struct pulse *p, size_t bytes)
{
	p->recorded_bytes -= bytes;
	memmove(p->recorded, p->recorded + bytes, p->recorded_bytes);
}

static void keep_recorded(struct pulse *p, const uint8_t *data, size_t bytes)
{
	const size_t kept = bytes < DELAY_MAX_BYTES ? bytes : DELAY_MAX_BYTES;

	if (p->recorded_bytes + kept > DELAY_MAX_BYTES)
		p->recorded_bytes = 0;
	memcpy(p->recorded + p->recorded_bytes, data + bytes - kept, kept);
	p->recorded_bytes += kept;
}

void pulse_record(struct pulse *p, int16_t *frame)
{
	const void *data;
	size_t bytes;

	while (is_ready(&p->microphone) &&
	       pa_stream_peek(p->microphone.stream, &data, &bytes) == 0 && bytes > 0) {
		if (data) /* NULL is a hole */
			keep_recorded(p, data, bytes);
		pa_stream_drop(p->microphone.stream);
	}
	if (p->recorded_bytes < FRAME_BYTES)
		return;
	memcpy(frame, p->recorded, FRAME_BYTES);
	forget_recorded(p, FRAME_BYTES);
}

/* ---- the connection ------------------------------------------------------------------------- */

static void connect_server(struct pulse *p)
{
	p->context = pa_context_new(pa_mainloop_get_api(p->loop), "Rehome softphone");
	if (p->context)
		pa_context_connect(p->context, NULL, PA_CONTEXT_NOAUTOSPAWN, NULL);
}

static void disconnect_server(struct pulse *p)
{
	close_channel(&p->speaker);
	close_channel(&p->microphone);
	if (p->context) {
		pa_context_disconnect(p->context);
		pa_context_unref(p->context);
	}
	p->context = NULL;
	p->reconnect_ns = sdl_real_now() + RECONNECT_NS;
}

void pulse_run(struct pulse *p, bool speaker, bool microphone)
{
	pa_context_state_t state;

	if (!p->context && sdl_real_now() >= p->reconnect_ns)
		connect_server(p);
	for (int i = 0; p->context && i < EVENTS_MAX && pa_mainloop_iterate(p->loop, 0, NULL) > 0;
	     i++)
		;
	state = p->context ? pa_context_get_state(p->context) : PA_CONTEXT_UNCONNECTED;
	if (state == PA_CONTEXT_READY) {
		if (p->lost)
			sim_app_notify(p->program, "connected to the sound server");
		p->lost = false;
		set_channel(p, &p->speaker, speaker);
		set_channel(p, &p->microphone, microphone);
	} else if (p->context && !PA_CONTEXT_IS_GOOD(state)) {
		if (!p->lost)
			report(p, "sound", "; is PulseAudio or PipeWire running?");
		p->lost = true;
		disconnect_server(p);
	}
	if (!microphone)
		p->recorded_bytes = 0;
}

bool pulse_is_lost(const struct pulse *p)
{
	return p->lost;
}

bool pulse_is_recording(const struct pulse *p)
{
	return is_ready(&p->microphone);
}

struct pulse *pulse_new(struct sdl_real *program)
{
	pa_mainloop *loop = library_load(SONAME_pulse) ? pa_mainloop_new() : NULL;
	struct pulse *p;

	if (!loop)
		return NULL;
	p = checked_malloc(sizeof(*p));
	*p = (struct pulse){ .program = program,
			     .loop = loop,
			     .speaker.name = "speaker",
			     .microphone.name = "microphone" };
	return p;
}

void pulse_destroy(struct pulse **pulse)
{
	disconnect_server(*pulse);
	pa_mainloop_free((*pulse)->loop);
	free(*pulse);
	*pulse = NULL;
}
