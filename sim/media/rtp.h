/*
 * rtp.h - the RTP engine: real audio for the streams of an endpoint program.
 *
 * An open stream has a UDP socket and sends a G.711 packet every 20 ms. The engine is an unrecorded
 * process, so neither packets nor the requests below appear in the event log. What it reports is
 * recorded input of the receiver (messages in rtp.proto):
 *
 *	RtpPeerChanged	the peer is heard, silent or gone; the first comes within 200 ms of opening
 *	RtpDigit	an RFC 4733 digit, once for each key press
 *	RtpStatistics	the response to sim_rtp_ask()
 *	RtpDone		the outcome of sim_rtp_play_file(), sim_rtp_prompt() or sim_rtp_record()
 *
 * The first two go to the stream's owner, and the others to the process that asked.
 *
 * A stream is named by its own address. Its sound, recording and statistics belong to that address:
 * they can be set before the stream opens, and outlast it. Simulated phones and applications do not
 * open streams here; media.h does that for them.
 *
 * Use: list `&sim_rtp` and `&sim_sound_files` among the program's types.
 */
#ifndef SIM_MEDIA_RTP_H
#define SIM_MEDIA_RTP_H

#include "sdl/socket.h"

/* Type number ENDPOINT_RTP, one per program. It has no timer while no stream is open. */
extern const struct sdl_type sim_rtp;
/* Type number ENDPOINT_SOUND_FILES: the worker that reads and writes files for the engine. */
extern const struct sdl_type sim_sound_files;
/* From now on, the workers of this process discard what they should write. */
void sim_sound_files_mute(void);

/* Codec numbers, as in CTI. */
enum { SIM_RTP_ALAW = 2, SIM_RTP_ULAW = 4 };

struct sim_rtp_stream {
	struct sdl_address own;
	struct sdl_address peer; /* port 0: not known yet; the stream only receives */
	uint32_t codec;		 /* what it sends; it receives both laws */
	uint32_t event_payload;	 /* of RFC 4733 digits; 0: none */
	bool send;		 /* false: it only receives */
	uint32_t tone_hz;	 /* what it plays by default; 0: silence */
	uint64_t room;		 /* not 0: it plays what the room's other streams receive */
	/* own is the address of a simulated endpoint, to which sdl_public_address() applies. */
	bool simulated;
	struct sdl_pid owner; /* none: the caller */
};

/* Also changes an open stream. Its statistics start again, unless it was open to the same peer. */
void sim_rtp_open(struct sdl_process *self, const struct sim_rtp_stream *stream);
/* Has no effect on a stream that is not open. */
void sim_rtp_close(struct sdl_process *self, struct sdl_address own);

/* hz is 0 for silence, or from TONE_MIN_HZ to TONE_MAX_HZ of common/rtp/tone.h. */
void sim_rtp_play_tone(struct sdl_process *self, struct sdl_address own, uint32_t hz);
/* Plays the file in a loop, from its start in each call. After an error, the sound is unchanged.
 * asker is returned in the response, and may be none. */
void sim_rtp_play_file(struct sdl_process *self, struct sdl_address own, const char *path,
		       struct sdl_pid asker);
/* Interrupts an open stream's sound or previous prompt to speak the words and then play the file.
 * Either may be NULL. The response is an RtpDone with the length. */
void sim_rtp_prompt(struct sdl_process *self, struct sdl_address own, const char *words,
		    const char *path);
/* Makes the next sim_rtp_close() wait for the end of the prompt. */
void sim_rtp_finish(struct sdl_process *self, struct sdl_address own);
/* Sends 0-9 * # A-D after those that still wait, 160 ms for each. Needs an event_payload. */
void sim_rtp_digits(struct sdl_process *self, struct sdl_address own, const char *digits);
/* Writes what the stream receives, whenever it is open, to a new WAV file. path NULL stops. */
void sim_rtp_record(struct sdl_process *self, struct sdl_address own, const char *path,
		    struct sdl_pid asker);
/* With reset, the statistics start again after the response. */
void sim_rtp_ask(struct sdl_process *self, struct sdl_address own, bool reset,
		 struct sdl_pid asker);

/* A speaker and a microphone for all streams of a program. The functions must not block. */
struct sim_rtp_device {
	/* Called every 20 ms while a stream is open. It plays the frame `heard`, and may replace the
	 * silence in the frame `spoken`, which the streams send. */
	void (*frame)(void *arg, const int16_t *heard, int16_t *spoken);
	void (*stop)(void *arg); /* the last stream has been closed */
	void *arg;
	bool works; /* false: simulated peers are not asked for audio */
};
struct sdl_program;
/* Call it between two turns. The device is borrowed for the life of the program. */
void sim_rtp_attach(struct sdl_program *program, const struct sim_rtp_device *device);

#define SIM_RTP_DESCRIPTION_SIZE 256
struct RtpStatistics;
/* One line for users. */
void sim_rtp_describe(const struct RtpStatistics *m, char line[SIM_RTP_DESCRIPTION_SIZE]);

#endif
