/* rtp_private.h - what the files of the RTP engine share. */
#ifndef SIM_MEDIA_RTP_PRIVATE_H
#define SIM_MEDIA_RTP_PRIVATE_H

#include <uthash.h>

#include "common/msg/messages.h"
#include "common/rtp/receiver.h"
#include "common/rtp/sender.h"
#include "sim/media/rtp.h"

enum { RTP_DIGITS_KEPT = 32 };

struct rtp_sound {
	int16_t *samples;
	size_t n;
	size_t at;
	uint32_t job; /* of the worker that is filling it; 0: none */
};

struct rtp_socket {
	uint32_t number;
	struct rtp_end *end;
	UT_hash_handle hh;
};

/* What exists only while a stream is open. */
struct rtp_session {
	RtpStream config;
	struct sdl_flow flow; /* socket 0: it could not be opened */
	struct rtp_socket socket;
	struct rtp_sender sender;
	struct rtp_receiver receiver;
	struct sdl_address source; /* of the packets that are accepted */
	int64_t opened_ms;
	int64_t refused_ms; /* -1: never */
	uint32_t unrefused; /* frames sent since then */
	uint32_t frames;
	uint32_t retry_frame; /* the next that is sent to a closed port on this machine */
	bool reported;
	RtpPeerState state;
	bool finishes; /* a close waits for the end of the prompt */
	bool closing;
	int16_t heard[RTP_FRAME_SAMPLES]; /* in this frame, if it is mixed, recorded or played */
};

/* One address of this program. */
struct rtp_end {
	uint64_t key;
	struct sdl_address own;
	struct rtp_session *session;
	struct rtp_end *prev, *next; /* among the open ones */
	RtpStatistics last;	     /* of the previous session */
	char digits[RTP_DIGITS_KEPT + 1];

	bool chosen; /* tone_hz or loop replaces the default tone */
	uint32_t tone_hz;
	struct rtp_sound loop;
	struct rtp_sound loading; /* the next loop */
	struct rtp_sound prompt;
	unsigned prompt_parts; /* that the worker has not finished */
	char *recording;       /* its path */
	uint32_t creation;     /* the job that creates the next recording */
	struct sdl_pid recorder;
	struct rtp_sound unwritten;
	UT_hash_handle hh;
};

/* A MediaRtp signal that is held back while Media waits for a tick. */
struct rtp_probe {
	struct rtp_probe *prev, *next;
	MediaStream request;
	int64_t due_ns;
};

struct rtp_engine {
	struct rtp_end *ends;
	struct rtp_end *open;
	struct rtp_socket *sockets;
	struct rtp_probe *probes; /* oldest first */
	struct media_path *paths; /* that are blocked */
	int64_t due_ns;		  /* of the next frame */
	bool sleeping;		  /* the timer is set for a later frame than that */
	uint32_t jobs;
	const struct sim_rtp_device *device; /* may be NULL */
};

/* Creates it if necessary. */
struct rtp_end *rtp_end_at(struct sdl_process *self, uint32_t ip, uint32_t port);
/* Call it before a change that may give the next frame something to do. */
void rtp_wake(struct sdl_process *self);

/* ---- rtp_probe.c: MediaRtp ------------------------------------------------------------------- */
sdl_handler rtp_on_for_media, rtp_on_probe_timer;
void rtp_probes_free(struct rtp_engine *engine);

/* ---- rtp_sound.c: what an end plays and records --------------------------------------------- */
sdl_handler rtp_on_play, rtp_on_record, rtp_on_samples, rtp_on_job_done;
void rtp_sound_next(struct rtp_end *end, int16_t samples[RTP_FRAME_SAMPLES]);
/* Passes over frames while there is no prompt. */
void rtp_sound_skip(struct rtp_end *end, uint32_t frames);
bool rtp_sound_prompting(const struct rtp_end *end);
/* Adds session->heard to the recording. */
void rtp_sound_record(struct sdl_process *self, struct rtp_end *end);
/* The stream has been closed. */
void rtp_sound_stop(struct sdl_process *self, struct rtp_end *end);
void rtp_sound_free(struct rtp_end *end);

#endif
