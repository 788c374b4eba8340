/* outside_cut.h - cuts between a program and peers outside the cluster (sdl/socket.h). */
#ifndef SIM_HOST_OUTSIDE_CUT_H
#define SIM_HOST_OUTSIDE_CUT_H

#include "sdl/socket.h"
#include "sim/host/host.h"

/* The name of all outside peers in commands. */
#define SIM_OUTSIDE	     "outside"
#define SIM_OUTSIDE_CUTS_MAX 256
#define SIM_PEER_ADDRESSES   32

struct sim_outside_peer {
	char name[64];					  /* SIM_OUTSIDE, a device or an address */
	struct sdl_address addresses[SIM_PEER_ADDRESSES]; /* 0 matches any IP address or port */
	size_t addresses_n;
	bool gateway; /* its one address means nothing */
};

/* One direction between a program and one address. It ends with the program's incarnation. */
struct sim_outside_cut {
	struct sim_program *program; /* NULL: unused */
	uint64_t incarnation;
	char name[64];
	struct sdl_address address;
	bool received, gateway;
};

/* Blocks what the program sends to the peer or, with `received`, what it receives from it. */
int sim_host_cut_outside(struct sim_host *host, struct sim_program *program,
			 const struct sim_outside_peer *peer, bool received, struct sim_error *err);
/* Ends the cuts that were made under that name. SIM_OUTSIDE ends all of them. */
int sim_host_heal_outside(struct sim_host *host, struct sim_program *program, const char *name,
			  struct sim_error *err);
/* Applies the cuts that were made while the program's start was pending. */
void sim_host_restore_outside_cuts(struct sim_host *host, const struct sim_program *program);
/* Whether a cut blocks what the program sends to all outside peers. */
bool sim_host_sends_nothing_outside(const struct sim_host *host, const struct sim_program *program);
/* The program has ended, and is about to be marked as down. */
void sim_outside_cut_ended(struct sim_host *host, const struct sim_program *program);
/* The last program whose close was not held back by its outside cut, or NULL. */
const struct sim_program *sim_host_leaked_close(const struct sim_host *host);
bool sim_host_has_outside_cut(const struct sim_host *host);
/* Whether a cut of that name is in force for the program, in either direction. */
bool sim_host_is_cut_outside(const struct sim_host *host, const struct sim_program *program,
			     const char *name);

#endif
