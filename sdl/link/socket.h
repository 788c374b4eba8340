/* socket.h - the state of a program's raw sockets that does not depend on the host. Private. */
#ifndef SDL_LINK_SOCKET_H
#define SDL_LINK_SOCKET_H

#include "common/base/roster.h"
#include "sdl/program.h"

struct sockets {
	uint32_t opened[2]; /* by recorded and by unrecorded processes */
	struct socket_cut *cuts;
	struct socket_held *held; /* TCP traffic behind a cut, oldest first */
	size_t held_bytes;
	uint32_t refused[8]; /* the latest addresses in an OutsideAddressRefused */
	uint32_t refused_n;
	struct roster configured; /* of uint32_t: see sdl_destination_note() */
};

/* A LinkFault for SDL_APP_OUTSIDE. */
void sockets_fault(struct sdl_program *p, const struct LinkFault *fault);
void sockets_free(struct sockets *s);

#endif
