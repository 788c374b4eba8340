/* callmanager.h - the call-processing program of a node.
 *
 * A host fills an sdl_config (node, incarnation, name, parameters ...), lets cm_program() put in
 * what makes the program a CallManager, and makes it with sdl_program_new(). Its served type Db
 * wants a `struct db *` as resource; DbChangeNotify goes to instance 1 of CM_DEVICE_MANAGER. It
 * says Ready to the harness when its initialization is complete. Links to the other CallManagers
 * and to the CTIManagers are the host's to set up.
 *
 * Source: design.md 4; the order of start-up is that of the counter InitializationState.
 */
#ifndef CALLMANAGER_CALLMANAGER_H
#define CALLMANAGER_CALLMANAGER_H

#include "sdl/program.h"

struct cm_registry;
struct cm_park_numbers;
struct cm_hunt_plan;
struct cm_trunk_plan;
struct cm_outside_phones;
struct cm_media_plan;

/* What all processes of one CallManager may read. One process writes each field; the host owns the
 * struct, zeroed, and keeps it until the program is destroyed. */
struct cm_context {
	uint64_t incarnation; /* cm_program, from the configuration */
	/* cm_program; Da creates these, but is in a lower layer */
	const struct sdl_type *far_end, *mgcpd, *gateway_cdpc;
	struct cm_registry *registry;		  /* Da: numbers, and where they are registered */
	struct cm_hunt_plan *hunt_plan;		  /* Da */
	struct cm_trunk_plan *trunk_plan;	  /* Da; see trunk_plan.h for other writers */
	struct cm_media_plan *media_plan;	  /* Da; see media_plan.h for other writers */
	struct cm_park_numbers *park_numbers;	  /* ParkManager */
	struct cm_outside_phones *outside_phones; /* Da; see outside_phones.h for other writers */
	struct sdl_pid sip_registrar;  /* DeviceManager; none until the node needs a SIP port */
	struct sdl_pid sip_handler;    /* SIPRegistrar; none while the SIP port is closed */
	uint32_t sip_bindings;	       /* SIPBinding: how many exist */
	uint32_t ci_base;	       /* Cc: call identifiers of this incarnation lie above it */
	uint32_t appearances;	       /* device processes: identifiers given to remote calls */
	uint32_t devices;	       /* admission.c: those that count toward the limit */
	uint32_t initialization_state; /* DeviceManager: 1..14, 100 */
	bool code_yellow;	       /* Cc */
	uint32_t calls_throttled;      /* cm_throttle_call: in this Code Yellow */
	struct cm_cdr {
		bool enabled, zero_duration; /* this node's flags */
		bool anywhere; /* some node writes records, so signals carry what they need */
	} cdr;		       /* Da */
};

/* The exit status after Code Red, which asks the host for a restart. */
#define CM_EXIT_CODE_RED 75

/* Puts types, types_n, accept_type and context into config, whose incarnation must be set already.
 */
void cm_program(struct sdl_config *config, struct cm_context *context);

#endif
