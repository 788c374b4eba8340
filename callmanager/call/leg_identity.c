/* How a call detail record names a leg: its device, signaling address, protocol and user. */
#include "callmanager/call/leg.h"

#include "callmanager/route/outside_phones.h"
#include "callmanager/route/registry.h"
#include "callmanager/route/trunk_plan.h"
#include "common/base/phone_address.h"
#include "common/sip/message.h"
#include "sdl/socket.h"

static uint32_t simulated_address(const struct sdl_process *self, const char *device)
{
	return phone_address(device, sdl_loopback_address(self, CM_PHONE_INIT.node, 0).ip);
}

/* An H.323 gateway is usually named by its address. A SIP trunk first tries the first destination
 * that is in service. */
static uint32_t trunk_address(const struct sdl_process *self, const struct cm_trunk *trunk)
{
	const char *name = trunk->config->name;
	uint32_t ip;

	if (trunk->config->gateway)
		return sip_ipv4_parse(name, &ip) ? ip : simulated_address(self, name);
	for (size_t i = 0; i < trunk->destinations_n; i++)
		if (!(trunk->down >> i & 1))
			return trunk->destination[i].ip;
	return 0;
}

static void describe(const struct sdl_process *self, CcIdentity *id, DeviceKind kind)
{
	const struct cm_trunk *trunk = cm_trunk_plan_find(cm_context(self)->trunk_plan, id->device);
	const struct cm_contact *contact = cm_outside_contact(self, id->device, 1);

	id->has_ip = id->has_protocol = true;
	if (trunk) {
		id->ip = trunk_address(self, trunk);
		id->protocol = !trunk->config->gateway ? CDR_PROTOCOL_SIP
			       : trunk->config->mgcp   ? CDR_PROTOCOL_Q931
						       : CDR_PROTOCOL_H323;
	} else if (contact) {
		id->ip = contact->source.ip;
	} else if (kind == DEVICE_KIND__DEVICE_CTI_PORT ||
		   kind == DEVICE_KIND__DEVICE_ROUTE_POINT) {
		id->protocol = CDR_PROTOCOL_CTI;
	} else if (cm_is_phone(kind) && !cm_outside_phone(self, id->device)) {
		id->ip = simulated_address(self, id->device);
	}
}

void leg_identity_complete(const struct sdl_process *self, CcIdentity *identity)
{
	const struct cm_registration *device =
		cm_registry_device(cm_context(self)->registry, identity->device, 0);

	if (!identity->has_ip)
		describe(self, identity, device ? device->kind : DEVICE_KIND__DEVICE_UNKNOWN);
}

/* The leg keeps its first address, which may no longer be known when the call ends. */
CcIdentity leg_identity(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	CcIdentity identity = CC_IDENTITY__INIT;

	identity.ci = leg->ci;
	identity.device = leg->is->device;
	if (!cm_context(self)->cdr.anywhere)
		return identity;
	describe(self, &identity, leg->is->kind);
	if (!leg->ip)
		leg->ip = leg->is->trunk_call && leg->is->trunk_call->has_source
				  ? leg->is->trunk_call->source
				  : identity.ip;
	identity.ip = leg->ip;
	identity.user = leg->is->line->login_user;
	return identity;
}

int leg_on_identity(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcIdentity *ind = sig->msg;
	CcIdentity own;

	if (leg_from_peer(leg, sig)) {
		leg_record_identify(self, ind);
	} else if (sdl_pid_equal(sig->from, leg->device) && ind->ip != leg->ip) {
		leg->ip = ind->ip;
		own = leg_identity(self);
		if (leg->peer.type == CM_LINE_CDPC)
			sdl_send(self, leg->peer, SIG_CcIdentityInd, &own);
	}
	return sdl_state(self);
}
