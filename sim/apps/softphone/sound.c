#include "sim/apps/softphone/sound.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "common/rtp/tone.h"
#include "sim/apps/softphone/pulse.h"
#include "sim/media/rtp.h"

enum {
	KEY_FRAMES = 6,
	FAILURE_FRAMES = 150,
	LINGER_FRAMES = 50, /* the speaker stays open, so that the end of a sound is played */
	METER_FRAMES = 5,
	BURST_FRAMES = 10, /* the most that are played after a stall */
	FIRST_LEVEL = (INT16_MAX + 1) >> SOUND_LEVEL_MAX,
	TONE_DIVISOR = 2,
};

struct tone {
	uint32_t hz[2];
	uint32_t on_ms, period_ms;
};

/* Call progress tones are those of North America. */
static const struct tone ring = { { 800, 1000 }, 1000, 3000 };
static const struct tone call_waiting = { { 440, 0 }, 300, 10000 };
static const struct tone dial = { { 350, 440 }, 1000, 1000 };
static const struct tone ringback = { { 440, 480 }, 2000, 6000 };
static const struct tone busy = { { 480, 620 }, 500, 1000 };
static const struct tone reorder = { { 480, 620 }, 250, 500 };

struct sound {
	struct sim_rtp_device device;
	const struct sim_desk *desk;
	struct pulse *pulse;
	bool streaming; /* the RTP engine sets the pace, not sound_run() */
	const struct tone *tone;
	uint32_t tone_frames; /* that have been played */
	const struct tone *failure;
	unsigned unanswered; /* as in the desk */
	uint32_t key_hz[2];
	uint32_t key_frames; /* this and the next two: still to be played */
	uint32_t failure_frames;
	uint32_t linger_frames;
	uint64_t meter_frames;
	int microphone_peak, speaker_peak; /* within meter_frames */
	int microphone_level, speaker_level;
};

/* ---- the calls ------------------------------------------------------------------------------ */

static bool has_connected_call(const struct sound *s, bool unmuted)
{
	for (const struct desk_call *c = s->desk->calls; c; c = c->hh.next)
		if (c->state == CTI_CONNECTED && c->unmuted == unmuted)
			return true;
	return false;
}

/* All streams send the same audio, so one muted call mutes them all. */
static bool may_listen(const struct sound *s)
{
	return s->streaming && has_connected_call(s, true) && !has_connected_call(s, false);
}

/* A failed call of a CTI port ends at once, so its tone follows it. */
static void note_failure(struct sound *s)
{
	const uint32_t cause = s->desk->unanswered_cause;

	if (s->unanswered != s->desk->unanswered && cause != CAUSE_CALL_NOERROR &&
	    cause != CAUSE_CALL_NORMALCALLCLEARING) {
		s->failure = cause == CAUSE_CALL_USERBUSY || cause == CAUSE_CALL_CALLREJECTED
				     ? &busy
				     : &reorder;
		s->failure_frames = FAILURE_FRAMES;
	}
	s->unanswered = s->desk->unanswered;
}

static const struct tone *tone_of_calls(const struct sound *s)
{
	const struct tone *found = s->failure_frames ? s->failure : NULL;

	for (const struct desk_call *c = s->desk->calls; c; c = c->hh.next) {
		if (sim_desk_may(c) & 1U << DESK_ANSWER)
			return s->streaming ? &call_waiting : &ring;
		if (c->care == DESK_CONTROLLED && c->state == CTI_DIALTONE)
			found = &dial;
		else if (c->care == DESK_CONTROLLED && c->state == CTI_RINGBACK)
			found = &ringback;
	}
	/* While a stream is open, the other side provides the progress tones. */
	return s->streaming ? NULL : found;
}

/* ---- frames --------------------------------------------------------------------------------- */

static void add_tones(int16_t *frame, const uint32_t hz[2], uint32_t number)
{
	int16_t low[RTP_FRAME_SAMPLES];
	int16_t high[RTP_FRAME_SAMPLES];

	tone_fill(hz[0], number * RTP_FRAME_SAMPLES, low, RTP_FRAME_SAMPLES);
	tone_fill(hz[1], number * RTP_FRAME_SAMPLES, high, RTP_FRAME_SAMPLES);
	for (int i = 0; i < RTP_FRAME_SAMPLES; i++)
		frame[i] = (int16_t)((frame[i] + low[i] + high[i]) / TONE_DIVISOR);
}

static void note_peak(int *peak, const int16_t *frame)
{
	for (int i = 0; i < RTP_FRAME_SAMPLES; i++)
		*peak = abs(frame[i]) > *peak ? abs(frame[i]) : *peak;
}

/* Adds the tones to the frame, and plays it. */
static void play(struct sound *s, int16_t *frame)
{
	const struct tone *tone = tone_of_calls(s);

	s->tone_frames = tone == s->tone ? s->tone_frames + 1 : 0;
	s->tone = tone;
	s->failure_frames -= s->failure_frames > 0;
	if (tone || s->key_frames || s->streaming)
		s->linger_frames = LINGER_FRAMES;
	else if (s->linger_frames)
		s->linger_frames--;
	if (s->key_frames)
		add_tones(frame, s->key_hz, KEY_FRAMES - s->key_frames--);
	else if (tone && s->tone_frames * RTP_FRAME_MS % tone->period_ms < tone->on_ms)
		add_tones(frame, tone->hz, s->tone_frames);
	note_peak(&s->speaker_peak, frame);
	pulse_play(s->pulse, frame);
}

static void run_server(struct sound *s)
{
	pulse_run(s->pulse, s->linger_frames > 0, may_listen(s));
	s->device.works = !pulse_is_lost(s->pulse);
}

static void on_frame(void *arg, const int16_t *heard, int16_t *spoken)
{
	struct sound *s = arg;
	int16_t frame[RTP_FRAME_SAMPLES];

	s->streaming = true;
	memcpy(frame, heard, sizeof(frame));
	play(s, frame);
	run_server(s);
	if (may_listen(s))
		pulse_record(s->pulse, spoken);
	note_peak(&s->microphone_peak, spoken);
}

static void on_stop(void *arg)
{
	struct sound *s = arg;

	s->streaming = false;
}

static int take_level(int *peak)
{
	int level = 0;

	while (level < SOUND_LEVEL_MAX && *peak >= FIRST_LEVEL << level)
		level++;
	*peak = 0;
	return level;
}

bool sound_run(struct sound *s, uint64_t frames)
{
	if (!s)
		return false;
	note_failure(s);
	for (uint64_t i = 0; !s->streaming && i < frames && i < BURST_FRAMES; i++)
		play(s, (int16_t[RTP_FRAME_SAMPLES]){ 0 });
	run_server(s);
	s->meter_frames += frames;
	if (s->meter_frames < METER_FRAMES)
		return false;
	s->meter_frames = 0;
	s->microphone_level = take_level(&s->microphone_peak);
	s->speaker_level = take_level(&s->speaker_peak);
	return sound_view(s).in_call;
}

/* ---- the user ------------------------------------------------------------------------------- */

void sound_press(struct sound *s, int key)
{
	static const char keys[] = "123456789*0#";
	static const uint32_t row_hz[] = { 697, 770, 852, 941 };
	static const uint32_t column_hz[] = { 1209, 1336, 1477 };
	const char *at = key ? strchr(keys, key) : NULL;

	if (!s || !at)
		return;
	s->key_hz[0] = row_hz[(at - keys) / 3];
	s->key_hz[1] = column_hz[(at - keys) % 3];
	s->key_frames = KEY_FRAMES;
}

void sound_toggle_mute(struct sound *s)
{
	const struct sound_view view = sound_view(s);

	for (struct desk_call *c = view.in_call ? s->desk->calls : NULL; c; c = c->hh.next)
		if (c->state == CTI_CONNECTED)
			c->unmuted = view.muted;
}

struct sound_view sound_view(const struct sound *s)
{
	if (!s || pulse_is_lost(s->pulse))
		return (struct sound_view){ 0 };
	return (struct sound_view){
		.in_call = has_connected_call(s, true) || has_connected_call(s, false),
		.muted = has_connected_call(s, false),
		.listening = pulse_is_recording(s->pulse),
		.microphone = s->microphone_level,
		.speaker = s->speaker_level,
	};
}

struct sound *sound_new(struct sdl_real *program, const struct sim_desk *desk)
{
	/* A spawned command can get a terminal of its own, or open the user's. */
	const bool spawned = getenv(SDL_JOIN_TOKEN) != NULL;
	struct pulse *pulse = spawned ? NULL : pulse_new(program);
	struct sound *s;

	if (!pulse) {
		sim_app_notify(program, spawned ? "no sound: a scenario has started this softphone"
						: "no sound: libpulse is not installed");
		return NULL;
	}
	s = checked_malloc(sizeof(*s));
	*s = (struct sound){ .device = { .frame = on_frame, .stop = on_stop, .arg = s },
			     .desk = desk,
			     .pulse = pulse };
	sim_app_attach(sdl_real_program(program), &s->device);
	run_server(s);
	return s;
}

void sound_destroy(struct sound **sound)
{
	if (*sound)
		pulse_destroy(&(*sound)->pulse);
	free(*sound);
	*sound = NULL;
}
