/*
 * sound.h - what the user of the full-screen softphone hears, and when the microphone is open.
 *
 * The microphone is open only while a call is connected, unmuted and has a stream. A call begins
 * muted unless the user has placed or answered it, so no other application can open the microphone.
 * All functions accept NULL for a softphone without sound.
 */
#ifndef SIM_SOFTPHONE_SOUND_H
#define SIM_SOFTPHONE_SOUND_H

#include "common/rtp/packet.h"
#include "sim/apps/desk/desk.h"

enum { SOUND_LEVEL_MAX = 8 };

struct sound;

struct sound_view {
	bool in_call; /* a call is connected, and so is the sound server */
	bool muted;
	bool listening;		 /* the microphone is open */
	int microphone, speaker; /* peak levels in steps of 6 dB, up to SOUND_LEVEL_MAX */
};

/* Returns NULL, and says why, if this process cannot or must not have sound. */
struct sound *sound_new(struct sdl_real *program, const struct sim_desk *desk);
/* Call it only after the program has ended. */
void sound_destroy(struct sound **sound);

/* Plays the tones of the frames, of RTP_FRAME_MS each, that have passed since the last call.
 * Returns true if the view should be drawn again. */
bool sound_run(struct sound *sound, uint64_t frames);
/* Plays the DTMF tone of a key, if it has one. */
void sound_press(struct sound *sound, int key);
void sound_toggle_mute(struct sound *sound);

struct sound_view sound_view(const struct sound *sound);

#endif
