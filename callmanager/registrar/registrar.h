/* registrar.h - registration of outside phones, and the decision who may call.
 *
 *	SIPRegistrar	owns the SIP port; authenticates requests and passes them on
 *	SIPBinding	one per phone; keeps its contacts, and decides whether this node serves it
 *
 * While this node serves a phone, its SIPBinding is registered through SIPStationInit, as a
 * simulated phone would be. docs/reference/sip.md describes the rules.
 */
#ifndef CALLMANAGER_REGISTRAR_H
#define CALLMANAGER_REGISTRAR_H

#include "callmanager/base/process.h"

extern const struct sdl_type cm_sip_registrar, cm_sip_binding;

/* Opens or closes the SIP port after the configuration has been loaded. Does nothing on a node that
 * has never had an outside phone or a trunk. */
void cm_sip_port_update(struct sdl_process *self);

#endif
