/* sip_mtp.h - the MTP of a call on a SIP trunk, for SIPCdpc.
 *
 * The far end and the other party each know only one address of a relay. The first is known before the
 * call is answered, so the INVITE can have an offer. Until the relay is open, and if it fails to open, the
 * functions leave all addresses as they are.
 *
 * Source: MRS-06.
 */
#ifndef CALLMANAGER_SIP_MTP_H
#define CALLMANAGER_SIP_MTP_H

#include "callmanager/sip/sip_call.h"

struct sip_mtp {
	MtpStreams parties; /* as the relay was last told */
	MtpStreams at;	    /* ports 0: it has not responded */
	bool asked;
	bool guessed; /* the offer had formats that the caller may lack */
};

/* The response is MtpOpened or MediaExchangeTimer. */
void sip_mtp_open(struct sdl_process *self, struct sip_mtp *mtp);
/* Handles one of those. Returns true if it is that response. */
bool sip_mtp_opened(struct sdl_process *self, struct sip_mtp *mtp, const struct sdl_signal *sig);
void sip_mtp_close(struct sdl_process *self, struct sip_mtp *mtp);

/* These stand for sip_call_offer(), sip_call_dial(), sip_call_signal() and the hook `listening`. */
void sip_mtp_offer(struct sdl_process *self, struct sip_mtp *mtp, struct sip_call *call,
		   SipInvite *invite, const CcMedia *offer, struct sip_sdp *sdp);
void sip_mtp_dial(struct sdl_process *self, struct sip_mtp *mtp, const struct sip_call *call,
		  const char *number);
void sip_mtp_signal(struct sdl_process *self, struct sip_mtp *mtp, struct sip_call *call,
		    const struct sdl_signal *sig);
void sip_mtp_listening(struct sdl_process *self, struct sip_mtp *mtp, const struct sip_call *call,
		       CcMediaOpened *res);

#endif
