/* Da's part in SIP trunks and gateways: it loads them, and hands calls to those of its node. */
#include "callmanager/route/da.h"

#include "callmanager/route/media_plan.h"
#include "callmanager/route/trunk_plan.h"

void da_trunks_loaded(struct sdl_process *self)
{
	struct cm_trunk_plan *plan = cm_context(self)->trunk_plan;
	const struct cm_trunk *trunk;

	/* The signals are handled after the new plan is in place. */
	for (uint32_t at = 0; (trunk = cm_trunk_plan_next(plan, &at));) {
		CcRouteStep ind = CC_ROUTE_STEP__INIT;

		ind.trunk = trunk->config->name;
		if (!sdl_pid_none(trunk->sipd))
			sdl_send(self, trunk->sipd, SIG_CcTrunkConfigInd, &ind);
		if (!sdl_pid_none(trunk->mgcpd))
			sdl_send(self, trunk->mgcpd, SIG_CcTrunkConfigInd, &ind);
	}
	cm_trunk_plan_load_end(plan);
	for (uint32_t at = 0; (trunk = cm_trunk_plan_next(plan, &at));) {
		GatewayName ind = GATEWAY_NAME__INIT;

		ind.gateway = trunk->config->name;
		if (trunk->config->mgcp && trunk->runs_here && !trunk->ran_here &&
		    cm_context(self)->initialization_state == CM_INITIALIZED)
			sdl_send(self, CM_PHONE_INIT, SIG_GatewayConfigured, &ind);
	}
}

/* Whether the trunk cannot take the call for lack of an MTP. If so, `note` becomes the reason. */
static bool lacks_mtp(struct sdl_process *self, const CcSetup *setup, CallNote *note)
{
	const MediaConfig *trunk = cm_media_device(self, note->device);
	CallNote why_not;

	if (!trunk->mtp_required || !param_value(sdl_params(self), PARAM_FAIL_CALL_WITHOUT_MTP) ||
	    cm_media_choose(self, MEDIA_TYPE__MEDIA_MTP, trunk, CM_MTP_STREAMS, &why_not))
		return false;
	if (!setup->trial)
		cm_media_exhausted(self, &why_not);
	why_not.device = note->device;
	why_not.device_kind = note->device_kind;
	*note = why_not;
	return true;
}

/* Whether no destination can be contacted, although the user could allow one. */
static bool is_blocked(const struct sdl_process *self, const struct cm_trunk *trunk)
{
	bool can_allow = false;

	for (size_t i = 0; i < trunk->destinations_n; i++) {
		const struct sdl_address to = trunk->destination[i];

		if (!to.ip || sdl_address_refusal(self, to.ip))
			continue;
		if (!sdl_destination_refusal(self, to))
			return false;
		can_allow = true;
	}
	return can_allow;
}

static void note_unavailable(const struct sdl_process *self, const struct cm_trunk *trunk,
			     CallNote *note)
{
	if (trunk->config->gateway) {
		note->kind = NOTED(GATEWAY_ABSENT);
	} else if (cm_trunk_started(trunk)) {
		note->kind = NOTED(TRUNK_DOWN);
		note->value = is_blocked(self, trunk);
	} else {
		note->kind = NOTED(TRUNK_STOPPED);
	}
}

int da_on_trunk_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_trunk_plan *plan = cm_context(self)->trunk_plan;
	const CcSetup *setup = sig->msg;
	const CcRouteStep *step = setup->route->n_step ? setup->route->step[0] : NULL;
	const struct cm_trunk *trunk = step ? cm_trunk_plan_find(plan, step->trunk) : NULL;
	const bool available = trunk && cm_trunk_available(self, trunk);
	CallNote is = { .kind = available ? NOTED(OFFERED) : NOTED(TRUNK_STOPPED),
			.number = setup->called,
			.device = step ? step->trunk : NULL,
			.device_kind = DEVICE_KIND__DEVICE_SIP_TRUNK };
	const bool lacks = available && lacks_mtp(self, setup, &is);
	CcSetupRej rej = CC_SETUP_REJ__INIT;

	if (trunk && !available)
		note_unavailable(self, trunk, &is);
	if (!available || lacks || setup->trial) {
		cm_note(self, setup->gci, &is);
		rej.has_would_take = rej.would_take = available && !lacks;
		rej.setup = setup->setup;
		rej.cause = lacks ? CAUSE_CALL_RESOURCESNAVAIL : CAUSE_CALL_TEMPORARYFAILURE;
		sdl_send(self, sig->from, SIG_CcSetupRej, &rej);
		return sdl_state(self);
	}
	if (step->group)
		da_tell_others(self, SIG_DaRouteUsedInd, cm_trunk_plan_used(plan, step));
	sdl_relay(self,
		  trunk->config->gateway ? sdl_create(self, cm_context(self)->gateway_cdpc)
					 : trunk->sipd,
		  sig);
	return sdl_state(self);
}

int da_on_route_used(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcRouteStep *step = sig->msg;

	if (step->group)
		cm_trunk_plan_used(cm_context(self)->trunk_plan, step);
	return sdl_state(self);
}

CcRoute *da_route(struct sdl_process *self, const PatternConfig *pattern, const DaReq *req,
		  struct cm_notes *notes)
{
	struct cm_trunk_plan *plan = cm_context(self)->trunk_plan;
	CcRoute *route = cm_trunk_plan_route(plan, self, pattern, req, notes);

	/* Calls that are analyzed in one burst must not all start at the same trunk. */
	if (route->n_step && route->step[0]->group && !req->trial)
		da_tell_others(self, SIG_DaRouteTurnInd, cm_trunk_plan_used(plan, route->step[0]));
	return route;
}

void da_share_turns(struct sdl_process *self)
{
	const CcRouteStep *turn;

	for (uint32_t at = 0; (turn = cm_trunk_plan_next_turn(cm_context(self)->trunk_plan, &at));)
		da_tell_others(self, SIG_DaRouteTurnInd, turn);
}

int da_on_allow(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DaAllow *allow = sig->msg;
	const struct cm_trunk *trunk;

	sdl_destination_allow(self, (struct sdl_address){ allow->ip, (uint16_t)allow->port });
	for (uint32_t at = 0; (trunk = cm_trunk_plan_next(cm_context(self)->trunk_plan, &at));) {
		CcRouteStep ind = CC_ROUTE_STEP__INIT;

		ind.trunk = trunk->config->name;
		if (!sdl_pid_none(trunk->sipd))
			sdl_send(self, trunk->sipd, SIG_CcTrunkConfigInd, &ind);
	}
	return sdl_state(self);
}

int da_on_test_call(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct da *da = sdl_data(self);
	const CcTestCall *call = sig->msg;
	const struct sdl_pid caller =
		call->dn ? cm_registry_line(da->registry, call->dn, call->partition, call->device)
			 : sdl_create(self, cm_context(self)->far_end);

	if (sdl_pid_none(caller))
		CM_NOTE(self, 0, NO_SERVICE, .number = call->dn, .device = call->device);
	else
		sdl_relay(self, caller, sig);
	return sdl_state(self);
}

int da_on_gateway_poll(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_send(self, sig->from, SIG_GatewayKeepAliveAck, NULL);
	return sdl_state(self);
}

/* A gateway that registers again has given its old registration up. */
int da_on_gateway_register(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_trunk *trunk = cm_trunk_plan_find(cm_context(self)->trunk_plan,
						    ((const GatewayName *)sig->msg)->gateway);

	if (!trunk || !trunk->config->mgcp || !trunk->runs_here) {
		sdl_send(self, sig->from, SIG_GatewayRegisterReject, NULL);
		return sdl_state(self);
	}
	if (!sdl_pid_none(trunk->mgcpd))
		sdl_send(self, trunk->mgcpd, SIG_GatewayClosed, NULL);
	trunk->mgcpd = sdl_create(self, cm_context(self)->mgcpd);
	sdl_relay(self, trunk->mgcpd, sig);
	return sdl_state(self);
}

int da_on_gateway_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_relay(self, sdl_create(self, cm_context(self)->gateway_cdpc), sig);
	return sdl_state(self);
}
