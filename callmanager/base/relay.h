/* relay.h - the relays that carry the RTP of an MTP; see sim/phone/mtp.c.
 *
 * A process has at most one. It sends MtpOpen to CM_PHONE_INIT, again whenever a party's address changes,
 * and MtpClose at the end. MtpOpened has the relay's addresses. */
#ifndef CALLMANAGER_RELAY_H
#define CALLMANAGER_RELAY_H

#include "callmanager/base/process.h"

/* Starts MediaExchangeTimer for the first MtpOpened, which does not come if no relay is free. */
static inline void cm_relay_await(struct sdl_process *self)
{
	sdl_timer_start(self, SIG_MediaExchangeTimer,
			sdl_link_up(self, CM_PHONE_INIT.node, SDL_APP_PHONES) ? 1000000000 : 0);
}

#endif
