/*
 * outside.h - OutsidePeer: a simulated third-party phone, or the far end of a trunk.
 *
 * It runs in the phones program, but reaches the cluster only as a real one would: by SIP through
 * its own instance of the stack (callmanager/wire/wire.h), and by RTP. Its creator sends it
 * OutsidePlug, and then any number of PhoneCommands, each of which gets a CommandResult. Another
 * OutsidePlug restarts it. After PhoneUnplug it sends PhoneUnplugged to its creator and stops.
 *
 * A phone registers with all of its nodes at once, so that all but one are standbys. A call goes to
 * the first node that responds. A phone has one active call; a trunk peer can have several.
 */
#ifndef SIM_OUTSIDE_OUTSIDE_H
#define SIM_OUTSIDE_OUTSIDE_H

#include "sdl/socket.h"

enum { PHONES_OUTSIDE_PEER = 13 };
extern const struct sdl_type sim_outside_peer;

/* Peers have the addresses 127.c.0.21 and up. */
enum { OUTSIDE_FIRST_HOST = 21, OUTSIDE_PEERS_MAX = 64 };
/* Values of OutsidePlug.respond other than a failure. */
enum { OUTSIDE_TRYING = 100, OUTSIDE_RING = 180, OUTSIDE_ANSWER = 200 };

/* Converts "trying", "ring", "answer" or a status from 400 to 699. Returns 0 for any other text. */
uint32_t sim_outside_response(const char *text);

/* A call as the invariant checker sees it. */
struct sim_outside_view {
	const char *name;
	struct sdl_pid dialog;
	uint8_t node;
	bool connected; /* answered, and no offer is pending */
	bool hold;
	bool streaming; /* it sends and receives audio */
	struct sdl_address own, remote;
};

/* Fills in the call with that index, from 0. Returns false if there is none. */
bool sim_outside_view(struct sdl_process *peer, unsigned index, struct sim_outside_view *view);

#endif
