/*
 * phones.h - the program `phones`: simulated telephones, any number of them in one program.
 *
 * Both hosts make it the same way: set name and incarnation of the config, call phones_program(),
 * link it to every CallManager of the cluster, post PhonePlug to PhoneInit (SDL_APP_PHONES, type
 * PHONES_PHONE_INIT, instance 1) for each phone and PhoneCommand for each key that a user presses.
 * A PhonePlug is answered only when it is refused, a PhoneCommand always, by CommandResult.
 * SimNetwork and PhoneWiring, also to PhoneInit, change what the phones can reach (connection.h).
 *
 * Verbs of PhoneCommand are those of sim/phone/keys.c, the same on all phones: offhook, onhook, dial
 * (number: the keys one by one; an enbloc phone and a SIP phone collect them), call (number: off
 * hook and dial), answer, hangup, hold, resume, show ... hangup and onhook are the same. number is
 * of 0-9, *, #. line 0 = the line that the verb suits, else the first.
 *
 * Each phone bears its device name as label; what reaches its screen, ringer and loudspeaker are
 * the Station... or Sip... signals that it handles, and PhoneTone for the tones that a SIP phone
 * makes by itself.
 */
#ifndef SIM_PHONES_H
#define SIM_PHONES_H

#include <stdbool.h>
#include <stdint.h>

#include "sdl/program.h"
#include "sim/media/network.h"

/* The highest node number of anything that a phone registers with. */
#define PHONE_NODES_MAX SIM_NETWORK_MAX
#define MTP_CALLS_MAX	512
/* Parties at one bridge, and at all together. */
#define BRIDGE_PORTS	 128
#define ALL_BRIDGE_PORTS (SDL_NODES_MAX * BRIDGE_PORTS)
/* Connected calls of all gateways together. */
#define GATEWAY_PORTS 900

/* Zero it, then set what the host sets. Has to live as long as the program. */
struct phones_context {
	uint8_t cluster;      /* c of 127.c.0.node: where the media of the phones live; 0 = 1 */
	uint64_t incarnation; /* taken over from the config by phones_program() */
	/* Nodes whose CallManager said CcmInService over the present link; PhoneInit writes it. */
	bool in_service[PHONE_NODES_MAX + 1];
	struct sim_isolation network; /* PhoneInit writes it */
	struct mtp_call {
		struct sdl_pid leg; /* none: free */
		MtpStreams parties;
		/* By side: the outside party, then the application. */
		bool heard[2], was_heard[2], shut[2];
		bool dead;     /* its configured MTP has lost power */
		bool followed; /* Media waits to learn that it is idle */
		int64_t changed_ns;
	} mtp[MTP_CALLS_MAX];			 /* see mtp.c */
	bool bridge_port_used[ALL_BRIDGE_PORTS]; /* ConferenceBridge */
	bool gateway_port_used[GATEWAY_PORTS];	 /* GatewayChannel writes these two */
	unsigned gateway_ports_taken;
};

/* Fills types, types_n, accept_type and context of the config; all else is the host's. */
void phones_program(struct sdl_config *config, struct phones_context *context);

#endif
