/*
 * jtapi.h - what a JTAPI application would be told: a view derived from the CTI events of an
 * application, in the order of the field for a normal call.
 *
 * A JTAPI call is what CTI calls of one global call handle have in common. It has a connection per
 * party that is known, and a terminal connection per line of it that the application has open. Each
 * connection goes through its states in one direction, so whoever of two observed parties is told
 * first, an event comes once. A shared line has one connection, which lasts until its last terminal
 * connection is dropped. A remote call is a passive terminal connection, unless it is held.
 *
 * Providers, terminals and addresses have an event for each of theirs: in and out of service, created and
 * removed, what the user may, what is parked.
 *
 * Use: sim_jtapi_look for each event that the CtiApplication of a program handles; it tells what
 * follows from it. Expectations name these events jtapi.ConnCreatedEv and so on; their fields are those of
 * JtapiEvent.
 */
#ifndef SIM_SCRIPT_JTAPI_H
#define SIM_SCRIPT_JTAPI_H

#include <stdbool.h>
#include <stdint.h>

#include "common/msg/messages.h"

struct sim_jtapi;
struct sim_jtapi *sim_jtapi_new(void);
void sim_jtapi_destroy(struct sim_jtapi **jtapi);

/* signal: SIG_Jtapi...; e lives until it returns. */
typedef void sim_jtapi_tell(void *arg, uint16_t signal, const JtapiEvent *e);
/* app: which application, by its node. Signals of which nothing follows say nothing. */
void sim_jtapi_look(struct sim_jtapi *jtapi, uint8_t app, uint16_t signal,
		    const ProtobufCMessage *msg, sim_jtapi_tell *tell, void *arg);
/* Of providers, terminals and addresses, which need no memory; false: it is none of theirs. */
bool sim_jtapi_provider(uint16_t signal, const ProtobufCMessage *msg, sim_jtapi_tell *tell,
			void *arg);
/* Does anything follow from that signal? */
bool sim_jtapi_wants(uint16_t signal);
/* The application has begun anew. */
void sim_jtapi_forget(struct sim_jtapi *jtapi, uint8_t app);

#endif
