/* trunk.h - SIP trunks and gateways. docs/reference/trunks.md and docs/reference/gateways.md describe their behavior.
 *
 *	SIPD	one trunk on one node: its OPTIONS ping and service state
 *	SIPCdpc	one call on a trunk: the device of one leg, and the user of one dialog at a time
 *	MGCPD	the registration of one MGCP gateway
 *	GatewayCdpc one call through a gateway: the device of one leg
 *	FarEnd	one test call: the device of a leg, without a protocol
 *
 * A call carries the trunks that it has yet to try (CcRoute), so a route list needs no process.
 */
#ifndef CALLMANAGER_TRUNK_H
#define CALLMANAGER_TRUNK_H

#include "callmanager/base/process.h"

/* Whether this node runs a trunk or still has a call on one, and so needs the SIP port. */
bool cm_trunks_exist(const struct sdl_process *self);
/* Starts the trunks that are new on this node. Call it after each load, with the SIP port open. */
void cm_trunks_start(struct sdl_process *self);
/* sig is the SipWireRequest of an INVITE. Returns true if it comes from a trunk's address; it has then
 * been admitted or refused. */
bool cm_trunk_take(struct sdl_process *self, const struct sdl_signal *sig);

#endif
