/*
 * media.h - the streams of an endpoint program: phones, CTI applications.
 *
 * A stream is one end of a call's media: our address (ip, port), what we send to the other end and
 * what we hear from it. Simulated ends need no voice: each sends a numbered tick at once
 * and then one per Media Tick Interval (500 ms), directly to the other program, never through a
 * CallManager. So a stream goes on when CallManagers die (CAL-02), and its end travels the same way
 * (CAL-04): the last tick says that it is the last, and three missing ticks mean the same, also
 * when both directions are open and nothing was heard yet.
 *
 * Toward a real peer, the stream is RTP (rtp.h). Such a peer may be silent, so its stream counts as
 * ended only when it sends nothing and its port refuses our packets for the time of three ticks.
 *
 * Use: list `&sim_media` and the types of rtp.h among the program's types. A process that owns a stream (a phone, the
 * application) calls the functions below; each posts one signal to the Media process of its
 * program. It gets back, as signals with a MediaStreamEvent:
 *	MediaStreamStarted	the first tick from the other side was heard
 *	MediaStreamStopped	the other side's stream ended (reason), with what was counted
 * and, as in rtp.h, RtpDigit and the RtpDone of a prompt.
 * None is sent after reception was stopped (one may still be under way). Another sender at the
 * same port gives a new MediaStreamStarted. Hold and retrieve stop and start both directions.
 *
 * ip is in host order, 127.c.0.node; its low byte finds the program. port is 1..65535 and names the
 * stream within the program: the owner chooses it and must not use it twice at a time. An owner
 * that ends has to close its streams first.
 */
#ifndef SIM_MEDIA_H
#define SIM_MEDIA_H

#include "sim/media/rtp.h"

/* What a simulated phone plays by default. */
#define SIM_MEDIA_TONE_HZ 440

/* Type number ENDPOINT_MEDIA, one per program, created with it. */
extern const struct sdl_type sim_media;

struct sim_stream {
	uint32_t ip;
	uint32_t port;
	const char *device; /* borrowed; for the events */
	uint16_t site;	    /* see network.h; 0 = that of the program's node */
};

/* The other end, as the CallManager describes it. */
struct sim_peer {
	uint32_t ip;
	uint32_t port;
	uint32_t codec;
	bool encrypted;
	bool rtp;		/* it is an outside device */
	uint32_t event_payload; /* with rtp; 0: it takes no RFC 4733 digits */
};

/* Is ip that of an endpoint program in the same cluster as own_ip? */
bool sim_media_is_simulated(uint32_t own_ip, uint32_t ip);
/* Does the peer get RTP? An outside device does, and so does an application that has registered an
 * address of its own for unencrypted G.711. */
bool sim_media_is_real(const struct sim_stream *own, const struct sim_peer *peer);

/* An application's address, 127.c.0.node, does not tell whether the application is built in. Such a
 * peer gets RTP if no tick comes from it in the first 60 ms. */
bool sim_media_may_be_real(const struct sdl_process *self, uint32_t ip);

/* 127.cluster.0.node. */
uint32_t sim_media_ip(uint8_t cluster, uint8_t node);

void sim_media_receive(struct sdl_process *self, const struct sim_stream *own);
/* Anew with another far end: the old one gets its last tick first. */
void sim_media_transmit(struct sdl_process *self, const struct sim_stream *own,
			const struct sim_peer *peer);
/* After sim_media_transmit(), in an application with a sound device: makes the stream live. Its ticks
 * ask a simulated peer to exchange RTP beside them, and that peer's owner gets another
 * MediaStreamStarted, with the flag rtp. */
void sim_media_go_live(struct sdl_process *self, const struct sim_stream *own,
		       const struct sim_peer *peer);
/* For a receiving stream of a conference bridge: from now on, it carries real audio and plays what the
 * other streams of the room receive, whether or not it transmits ticks. room 0 ends that. */
void sim_media_mix(struct sdl_process *self, const struct sim_stream *own,
		   const struct sim_peer *peer, uint64_t room);
void sim_media_stop_receiving(struct sdl_process *self, uint32_t port);
/* The far end gets the last tick. */
void sim_media_stop_transmitting(struct sdl_process *self, uint32_t port);
/* For such a stream whose peer may be real. If it is, the stream joins the room, and its
 * MediaStreamStarted has the flag rtp. sim_media_transmit() does the same for other streams. */
void sim_media_probe(struct sdl_process *self, const struct sim_stream *own,
		     const struct sim_peer *peer, uint64_t room);
struct sim_prompt {
	const char *words;
	const char *file;    /* a recording of them, or NULL */
	const char *preface; /* the first words, if the recording lacks them; may be NULL */
};
/* A simulated far end gets MediaHeard with the words. A real one hears them. */
void sim_media_say(struct sdl_process *self, uint32_t port, const struct sim_prompt *prompt);
/* The far end reads it, beside the voice, as real-time text; it gets MediaRead. */
void sim_media_write(struct sdl_process *self, uint32_t port, const char *text);
/* Applications that control a phone write and read by way of it (DEV-12): as data of this form. Returns its length, and
 * whether it is such data. Texts may be empty; more than SIM_TEXT_MAX bytes are cut off. */
#define SIM_TEXT_MAX	  1000
#define SIM_TEXT_DATA_MAX (SIM_TEXT_MAX + 8)
size_t sim_media_text_to_data(const char *text, uint8_t data[SIM_TEXT_DATA_MAX]);
bool sim_media_text_of_data(const uint8_t *data, size_t n, char text[SIM_TEXT_MAX + 1]);
/* Both. Harmless where there is no such stream. */
void sim_media_close(struct sdl_process *self, uint32_t port);
/* The same without a last tick, as when the device loses power. */
void sim_media_vanish(struct sdl_process *self, uint32_t port);

#endif
