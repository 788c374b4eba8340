/* wire.h - the SIP stack: transport, transactions and dialogs (RFC 3261). It knows no devices, and
 * uses neither the program's context nor its parameters.
 *
 *	SIPHandler	one UDP and TCP port; parses, enforces the limits and distributes
 *	SIPTransaction	one request outside a dialog, in either direction
 *	SIPDialog	one call, with all of its transactions
 *
 * A program lists the three types, and can open several handlers. The process that opens one is its
 * owner. The messages are in common/proto/sip_stack.proto.
 *
 * THE OWNER receives:
 *
 *	SipWireRequest	(SipWireData) a REGISTER, OPTIONS, SUBSCRIBE, NOTIFY or REFER outside a dialog,
 *			or an INVITE that starts one. Any process answers sig->from with
 *			wire_respond() or, for an INVITE, wire_admit(). Retransmissions, malformed
 *			requests, other methods and unsupported extensions never get this far.
 *	SipWireDown	(SocketEvent) a connection to a known peer has ended. With remote_port 0, the
 *			port could not be opened and text says why; the handler keeps trying. It also
 *			follows an answer to a known peer whose connection has already ended.
 *	SipWireUp	(SocketEvent) the port is open.
 *
 * THE USER of a dialog exchanges the signals of sip.proto with it, as with a simulated phone. In the
 * user's own requests, cseq is any number, and the responses repeat it. The same signals go both ways:
 *
 *	SipInvite	the first INVITE (only received; send it with wire_dial()) or a re-INVITE; with
 *			update (only received), an UPDATE with an offer. to: the Request-URI's user.
 *	SipTrying	100. The dialog sends its own, and ignores the user's.
 *	SipRinging	any other provisional response.
 *	SipOk		2xx to a SipInvite. The receiver sends SipAck, with the answer if the 2xx
 *			brought the offer.
 *	SipFailure	3xx to 6xx to a SipInvite; the dialog acknowledges it. text is set only if no
 *			response came: the status is then 408 (timeout) or 503 (transport, limits).
 *			Failure of the first INVITE ends the dialog. After a later one, the user decides.
 *	SipCancel	ends an unanswered call. The dialog sends the 200 and 487 itself.
 *	SipBye		ends the call in any state: the dialog sends BYE, CANCEL or a failure, as needed;
 *			with silent, it sends nothing.
 *			The user receives it with silent if the peer did not send BYE but stopped
 *			responding (no ACK, session expired).
 *	SipInfo		digits in INFO requests.
 *	SipRefer	SIP_REFER_TRANSFER; other kinds get 501. Answered by SipReferRes. After a 202,
 *			SipNotify (SIP_REFER_STATUS) reports the progress.
 *
 * Once a dialog has ended in one of these ways, the user can forget it. The dialog completes the
 * protocol, including a 2xx that crosses a CANCEL, and sends nothing more. A user must end its
 * dialogs before it stops. Losing a TCP connection does not end an established dialog.
 *
 * The dialog handles retransmission, session timers, UPDATE without an offer, OPTIONS, SDP versions
 * and unused m= lines. It refuses an offer without G.711 with 488. It delays a user's re-INVITE until
 * no other is in progress, and repeats it after a 491. If the peer's re-INVITE arrives first, the user
 * receives SipFailure 491 and then that SipInvite, and can try again at any time. If the peer answers
 * a session refresh with another address, the dialog asks it for an offer, which the user receives
 * like an UPDATE.
 *
 * A simulated peer can send SipWireIgnoreRefresh right after wire_dial() or wire_admit(). The dialog then
 * has no session timer, and does not respond to an UPDATE without an offer.
 */
#ifndef CALLMANAGER_WIRE_WIRE_H
#define CALLMANAGER_WIRE_WIRE_H

#include "common/msg/messages.h"
#include "sdl/socket.h"

enum { WIRE_HANDLER = 29, WIRE_TRANSACTION = 30, WIRE_DIALOG = 31 };
extern const struct sdl_type wire_handler, wire_transaction, wire_dialog;

/* Default limits of one handler. */
#define WIRE_CONNECTIONS_MAX  10000
#define WIRE_STRANGERS_MAX    1000 /* of these connections, those of peers that are not known */
#define WIRE_TRANSACTIONS_MAX 20000
#define WIRE_DIALOGS_MAX      20000

/* The Allow header of this stack. */
#define WIRE_ALLOW "INVITE, ACK, CANCEL, BYE, OPTIONS, INFO, UPDATE, REFER, NOTIFY"

/* Creates a handler that listens on the address. Not in the start() of an at_start type. */
struct sdl_pid wire_open(struct sdl_process *self, struct sdl_address local);
/* Closes its sockets and stops its transactions and dialogs. The user of a call receives SipBye
 * (silent). Signals that were sent to a dialog before are carried out first. */
void wire_close(struct sdl_process *self, struct sdl_pid handler);

/* Answers the request of a SIPTransaction, or refuses that of a SIPDialog. Set only the status and
 * the additional headers; the stack adds Via, From, To, Call-ID and CSeq, and the capabilities in a
 * 200 to OPTIONS. A request that is not answered within 32 s gets 500.
 *
 * known says that the sender is a configured device. Its connection is then not closed to make room,
 * nor when it is idle for less than two hours. */
void wire_respond(struct sdl_process *self, struct sdl_pid to, const WireMessage *response,
		  bool known);
void wire_respond_status(struct sdl_process *self, struct sdl_pid to, uint32_t status, bool known);

/* Accepts an INVITE from a known peer. user receives SipInvite from the dialog, with this line and
 * the call_id wire_call_id(dialog). If the INVITE has no usable offer or has timed out, user
 * receives only SipCancel. label names the device in traces, and may be NULL. */
void wire_admit(struct sdl_process *self, struct sdl_pid dialog, struct sdl_pid user, uint32_t line,
		const char *label);

static inline uint64_t wire_call_id(struct sdl_pid dialog)
{
	return UINT64_C(1) << 32 | dialog.inst;
}

/* Where and how to send a first request. */
struct wire_target {
	struct sdl_pid handler;
	/* Only tcp and remote are required. The connection in socket is used while it exists; otherwise
	 * one to remote is reused or opened. */
	struct sdl_flow flow;
	const char *label;   /* optional */
	uint32_t t1_ms;	     /* first retransmission interval; 0: 500 */
	uint32_t timeout_ms; /* without any response; 0: 64 * T1 */
	bool wants_refusal; /* wire_dial(): SipWireResponse precedes the first INVITE's SipFailure */
};

/* Starts a call, whose user is the caller, and returns its SIPDialog, which takes signals at once.
 *
 * head is optional, and overrides what is otherwise derived from the invite: uri (invite->to at the
 * remote address), from, to, contact, call_id, cseq and max_forwards. Its other headers are added. */
struct sdl_pid wire_dial(struct sdl_process *self, const struct wire_target *target,
			 const SipInvite *invite, const WireMessage *head);

/* Sends a request outside a dialog and returns its SIPTransaction, from which the caller receives
 * exactly one SipWireResponse. Only the method is required; the stack supplies a missing uri, from,
 * From tag, to, call_id and cseq. In uri, from, to and contact, a missing host is filled in too. */
struct sdl_pid wire_request(struct sdl_process *self, const struct wire_target *target,
			    const WireMessage *request);

/* Like sending SipRefer to dialog, but the transfer replaces the call of the dialog consult. */
void wire_refer_replacing(struct sdl_process *self, struct sdl_pid dialog, struct sdl_pid consult,
			  const SipRefer *refer);

#endif
