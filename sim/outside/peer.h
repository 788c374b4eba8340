/* peer.h - the parts of OutsidePeer. Private to sim/outside. */
#ifndef SIM_OUTSIDE_PEER_H
#define SIM_OUTSIDE_PEER_H

#include "callmanager/wire/wire.h"
#include "common/sip/digest.h"
#include "sim/outside/outside.h"

enum { PEER_NEW, PEER_ON, PEER_OFF };
enum { PEER_CALLS_MAX = 8, PEER_NUMBER_SIZE = 64, PEER_HEADERS_SIZE = 256 };
enum { PEER_FIRST_PORT = 20000, PEER_SCRIPT_PORTS = 6, PEER_SCRIPT_NONCES = 4 };

enum peer_phase {
	PEER_CALLING,
	PEER_RING_OUT,
	PEER_RING_IN,
	PEER_ANSWERED, /* waits for the first ACK */
	PEER_CONNECTED,
};

struct peer_call {
	struct sdl_pid dialog;
	uint64_t id;
	uint32_t serial;   /* lasts while the call is tried at several nodes */
	uint32_t consults; /* the serial of the call that this one is to transfer; 0: none */
	enum peer_phase phase;
	uint8_t node;
	uint32_t tried;	     /* nodes, as bits */
	unsigned challenges; /* answered at this node */
	uint32_t cseq;	     /* of our latest INVITE */
	uint32_t their_cseq; /* of the peer's latest INVITE */
	bool offering;	     /* our re-INVITE is pending */
	bool offered_hold;   /* what that re-INVITE says */
	bool awaits_ack;
	bool referring;
	bool hold;
	char party[PEER_NUMBER_SIZE], called[PEER_NUMBER_SIZE];
	char headers[PEER_HEADERS_SIZE]; /* as given to send_invite */
	struct peer_media {
		struct sdl_address own, remote;
		bool known;		/* the peer's description has arrived */
		SipDirection direction; /* as the peer states it */
		uint32_t codec, event_payload;
		bool open, recorded;
	} media;
	/* What the last OutsideCall said; state -1 forces the next one. */
	int shown_state;
};

/* A phone's registration with one node. */
struct peer_binding {
	uint8_t node;
	bool registered;
	bool refused; /* the last attempt failed, which has been reported */
	bool answers_challenge;
	struct sdl_pid transaction; /* none: no request is pending */
	int64_t due_ns;
	uint32_t cseq, expires_s;
	char call_id[40];
	struct peer_digest {
		char realm[64], nonce[128]; /* "": not challenged yet */
		bool qop;
		uint32_t uses;
	} digest;
};

struct peer {
	OutsidePlug *plug;
	struct sdl_pid handler;
	bool reopening; /* the handler has been closed, and the next one is not up yet */
	struct sdl_address address;
	uint32_t serial;		  /* of the latest call */
	char replaces[PEER_HEADERS_SIZE]; /* the header that names the latest incoming call */
	struct sdl_address last_stream;
	struct peer_binding bindings[SDL_NODES_MAX];
	struct peer_call calls[PEER_CALLS_MAX]; /* oldest first */
	unsigned calls_n;
	struct peer_script { /* the state of send_sip */
		char text[PEER_HEADERS_SIZE];
		struct sdl_pid handlers[PEER_SCRIPT_PORTS], request, dialog;
		struct peer_digest digests[PEER_SCRIPT_NONCES], *challenge; /* for the next 401 */
		uint32_t handlers_n, cseq;
		bool answers_challenge;
	} script;
};

static inline bool peer_is_trunk(const struct peer *peer)
{
	return !peer->plug->user;
}

/* peer.c */
struct wire_target peer_target(struct sdl_process *self, uint8_t node);
/* result is 0 or a CTIERR code, and text may be NULL. */
void peer_result(struct sdl_process *self, struct sdl_pid to, const char *verb, uint32_t result,
		 const char *text);
/* The node whose SIP port has that address, or 0. */
uint8_t peer_node_at(struct sdl_process *self, uint32_t ip, uint32_t port);

/* registration.c */
void peer_register(struct sdl_process *self);
void peer_forget_registrations(struct sdl_process *self);
/* Sends the REGISTERs that are due. */
void peer_refresh(struct sdl_process *self);
void peer_connection_lost(struct sdl_process *self, uint8_t node);
/* Returns false if the response is not to a REGISTER. */
bool peer_register_response(struct sdl_process *self, const struct sdl_signal *sig);
struct peer_binding *peer_binding_at(struct peer *peer, uint8_t node);

/* The credentials of one request. They point into this structure and the challenge. */
struct peer_credentials {
	WireDigest digest, *list[1];
	char nc[9], cnonce[17], response[SIP_DIGEST_SIZE];
};
/* Keeps the challenge of a 401. Returns false if the response has no usable one. */
bool peer_take_challenge(struct peer_digest *d, const SipWireResponse *response);
/* Adds credentials to a request whose URI has text, if the node has sent a challenge. */
void peer_authorize(struct sdl_process *self, struct peer_digest *d, char *user, const char *ha1,
		    WireMessage *request, struct peer_credentials *credentials);

/* script.c: sends script.text, with credentials if it has been challenged. */
void peer_script_send(struct sdl_process *self, bool challenged);

/* media.c */
void peer_media_init(struct sdl_process *self, struct peer_call *call);
/* Returns false if the description has no codec that this peer accepts. */
bool peer_media_take(const struct peer *peer, struct peer_call *call, const SipSdp *sdp);
struct peer_sdp {
	SipSdp sdp;
	uint32_t law[2];
};
SipSdp *peer_media_describe(const struct peer *peer, const struct peer_call *call, bool offer,
			    struct peer_sdp *space);
/* Opens, changes or closes the call's stream to match its state. */
void peer_media_update(struct sdl_process *self, struct peer_call *call);
void peer_media_close(struct sdl_process *self, struct peer_call *call);
bool peer_media_held(const struct peer_call *call);

/* Carries out play, record or audio, which send their own CommandResult. Returns false for any other
 * command. */
bool peer_media_command(struct sdl_process *self, const struct sdl_signal *sig);
sdl_handler peer_on_statistics, peer_on_audio_done;

/* calls.c. Ending a call invalidates the pointers to all calls. */
struct peer_call *peer_call_numbered(struct peer *peer, uint32_t serial);
/* The number may be followed by ? and headers, as for send_invite. */
struct peer_call *peer_dial(struct sdl_process *self, const char *number);
void peer_answer(struct sdl_process *self, struct peer_call *call);
void peer_reject(struct sdl_process *self, struct peer_call *call, uint32_t status);
void peer_hang_up(struct sdl_process *self, struct peer_call *call);
void peer_hold(struct sdl_process *self, struct peer_call *call, bool hold);
/* Forgets a call whose dialog has ended. status is that of a refusal, or 0. */
void peer_call_end(struct sdl_process *self, struct peer_call *call, uint32_t status);
void peer_call_challenged(struct sdl_process *self, const struct sdl_signal *sig);
void peer_call_offered(struct sdl_process *self, const struct sdl_signal *sig);
sdl_handler peer_on_invite, peer_on_ringing, peer_on_ok, peer_on_failure, peer_on_ack, peer_on_bye,
	peer_on_refer, peer_on_refer_response, peer_on_notify;

/* keys.c: returns 0, or a CTIERR code with the reason in *why. */
uint32_t peer_press(struct sdl_process *self, const PhoneCommand *command, const char **why);

#endif
