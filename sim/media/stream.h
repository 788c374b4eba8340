/* stream.h - a stream of the Media process; private to sim/media. */
#ifndef SIM_MEDIA_STREAM_H
#define SIM_MEDIA_STREAM_H

#include <uthash.h>

#include "common/msg/messages.h"
#include "sim/media/media.h"

/* The node number of the phones. Those of applications follow. */
#define PHONES_NODE 101

struct stream_rtp {
	bool open;
	bool beside_ticks; /* the other side is simulated, and its ticks count */
	bool probed;	   /* its address is that of a simulated end, but it has sent no tick */
	bool mixed;	/* the owner wants RTP even if the other side turns out to be simulated */
	bool live;	/* see sim_media_go_live() */
	bool live_peer; /* the other side's stream is live, and the owner knows it */
	bool audible;	/* live: the other side's packets arrive */
	uint64_t room;
	uint32_t to_ip, to_port;
	bool present; /* the other side is heard or silent, but not gone */
};

struct stream {
	uint32_t port; /* key */
	uint32_t ip;
	char device[16];
	struct sdl_pid owner;
	uint16_t site; /* as in struct sim_stream */
	bool transmitting;
	uint32_t to_ip;
	uint32_t to_port;
	uint32_t next; /* number of the next tick sent */
	bool receiving;
	bool hearing; /* the sender below is there */
	bool ticking; /* and it sends ticks */
	bool ended;   /* its last tick was seen: older ones mean nothing */
	bool awaited; /* but another one is to come instead */
	uint32_t from_ip;
	uint32_t from_port;
	uint32_t newest; /* number of the newest tick heard */
	uint32_t received;
	uint32_t lost;
	unsigned silent; /* intervals since then */
	char *said;	 /* by us; NULL = nothing more */
	bool written;	 /* it is text */
	uint32_t speech; /* its number */
	unsigned saying; /* ticks that are still to carry it */
	uint32_t heard;	 /* number of the last speech of the other side */
	char *file;	 /* and preface: what an RTP peer hears in place of said */
	char *preface;
	bool tickless; /* the other side takes only RTP */
	struct stream_rtp rtp;
	UT_hash_handle hh;
};

/* ---- stream_rtp.c: its counterpart in the RTP engine ---------------------------------------- */
/* Applies a MediaRtp signal, unless the stream has moved on since it was sent. */
void stream_rtp_set(struct sdl_process *self, struct stream *s, const MediaStream *req);
/* The other side has sent a tick, so it needs no probe. */
void stream_rtp_cancel_probe(struct sdl_process *self, const struct stream *s);
/* Opens or closes it as a tick says. Returns true for the first tick of a live peer. */
bool stream_rtp_follow(struct sdl_process *self, struct stream *s, const MediaTick *tick);
void stream_rtp_close(struct sdl_process *self, struct stream *s);
/* Plays what the stream is saying. */
void stream_rtp_say(struct sdl_process *self, const struct stream *s);
/* Returns true if the change means that the other side's stream has started. */
bool stream_rtp_changed(struct sdl_process *self, struct stream *s, const RtpPeerChanged *change);

#endif
