#include "callmanager/trunk/trunk_call.h"

#include <string.h>

bool cm_trunk_inbound_number(const TrunkConfig *config, const char *dialed, char called[CM_DN_SIZE])
{
	const char *prefix = config->prefix ? config->prefix : "";

	if (config->has_significant_digits && strlen(dialed) > config->significant_digits)
		dialed += strlen(dialed) - config->significant_digits;
	if (strlen(prefix) + strlen(dialed) >= CM_DN_SIZE)
		return false;
	stpcpy(stpcpy(called, prefix), dialed);
	return true;
}

/* The search space applies to the calls that the outside party places, diverts or transfers. */
struct sdl_pid cm_trunk_create_leg(struct sdl_process *self, CcLegInit *init)
{
	const struct sdl_pid leg = sdl_create(self, &cm_line_cdpc);
	const struct cm_trunk *trunk =
		cm_trunk_plan_find(cm_context(self)->trunk_plan, init->device);

	init->line->index = 1;
	if (trunk) {
		init->line->pool = trunk->config->pool;
		init->line->css = trunk->config->css;
		init->line->n_css = trunk->config->n_css;
	}
	init->kind = DEVICE_KIND__DEVICE_SIP_TRUNK;
	init->device_pid = sdl_pid_pack(sdl_self(self));
	sdl_send(self, leg, SIG_CcLegInit, init);
	return leg;
}

void cm_trunk_dials(struct sdl_process *self, struct sdl_pid leg, uint32_t ip)
{
	CcIdentity ind = CC_IDENTITY__INIT;

	ind.device = (char *)"";
	ind.has_ip = true;
	ind.ip = ip;
	if (cm_context(self)->cdr.anywhere)
		sdl_send(self, leg, SIG_CcIdentityInd, &ind);
}

bool cm_trunk_reroutes(const struct sdl_process *self, uint32_t cause)
{
	switch (cause) {
	case CAUSE_CALL_UNALLOCATEDNUMBER:
		return !param_value(sdl_params(self), PARAM_STOP_ROUTING_ON_UNALLOCATED);
	case CAUSE_CALL_USERBUSY:
		return !param_value(sdl_params(self), PARAM_STOP_ROUTING_ON_BUSY);
	case CAUSE_CALL_OUTOFBANDWIDTH:
		return !param_value(sdl_params(self), PARAM_STOP_ROUTING_ON_BANDWIDTH);
	default: /* each hop of a loop would multiply the attempts */
		return cause != CAUSE_CALL_EXCHANGEROUTINGERROR;
	}
}

void cm_trunk_release(struct sdl_process *self, struct sdl_pid leg, uint32_t cause,
		      const CcRoute *route)
{
	CcDeviceRelease req = CC_DEVICE_RELEASE__INIT;
	CcRoute rest;

	req.cause = cause;
	if (route) {
		rest = *route;
		rest.step++;
		rest.n_step--;
		rest.has_cause = true;
		rest.cause = cause;
		req.route = &rest;
	}
	sdl_send(self, leg, SIG_CcDeviceReleaseReq, &req);
}

void cm_trunk_refused(struct sdl_process *self, struct sdl_pid leg, uint32_t cause,
		      const CcRoute *route)
{
	CcDeviceRelease req = CC_DEVICE_RELEASE__INIT;

	if (!route || !param_stops_routing(sdl_params(self), cause)) {
		cm_trunk_release(self, leg, cause, route);
		return;
	}
	req.cause = cause;
	req.has_stops_routing = req.stops_routing = route->n_step > 1;
	sdl_send(self, leg, SIG_CcDeviceReleaseReq, &req);
}

struct cm_trunk_tallies cm_trunk_count_call(struct sdl_process *self, const char *object,
					    const char *trunk)
{
	struct cm_trunk *known = cm_trunk_plan_find(cm_context(self)->trunk_plan, trunk);
	struct cm_trunk_tallies own = { 0 }, *t = known ? &known->tallies : &own;

	if (!t->attempted) {
		t->attempted = sdl_tally(self, object, trunk, "CallsAttempted");
		t->in_progress = sdl_tally(self, object, trunk, "CallsInProgress");
		t->active = sdl_tally(self, object, trunk, "CallsActive");
		t->completed = sdl_tally(self, object, trunk, "CallsCompleted");
	}
	++*t->attempted;
	++*t->in_progress;
	return *t;
}

void cm_trunk_count_end(const struct cm_trunk_tallies *tallies, bool answered)
{
	if (!tallies->attempted)
		return;
	--*tallies->in_progress;
	*tallies->active -= answered;
	*tallies->completed += answered;
}
