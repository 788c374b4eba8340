/* LineControl: one line of one device at its node. Lets calls in or not (busy trigger, maximum
 * calls, forwards) and makes a LineCdpc for each. */
#include "callmanager/route/forwarding.h"

#include <string.h>

#include "callmanager/base/party.h"
#include "callmanager/call/throttle.h"
#include "callmanager/route/facts.h"
#include "callmanager/route/hunt_plan.h"
#include "callmanager/route/registry.h"
#include "common/base/checked.h"

enum { INITIAL = 0, READY = 1, LOCKED = 2, CLOSED = 3 };

static const struct sdl_state states[] = {
	[INITIAL] = { "initial", 0, PARAM_NONE, "its configuration, sent with its creation" },
	[READY] = { "ready", 0, PARAM_NONE, "" },
	[LOCKED] = { "locked", 0, PARAM_NONE, "the device's decision to go, or to stay" },
	[CLOSED] = { "closed", 0, PARAM_NONE, "the end of its last leg, and of the device" },
};

static sdl_handler on_init, on_config, on_forward, on_path, on_setup, on_setup_closed, on_off_hook,
	on_initiate, on_initiate_closed, on_consult, on_consult_closed, on_leg_use, on_close,
	on_open, on_end, on_trial;

static const struct sdl_row rows[] = {
	{ INITIAL, SIG_CcLineInit, on_init, TO(READY) },
	{ READY, SIG_CcLineInit, on_config, 0 },
	{ READY, SIG_CcSetupReq, on_setup, 0 },
	{ READY, SIG_CcOffHookReq, on_off_hook, 0 },
	{ READY, SIG_CtiLineCallInitiateReq, on_initiate, 0 },
	{ READY, SIG_CtiLineCallUnParkReq, on_initiate, 0 },
	{ READY, SIG_CcConsultReq, on_consult, 0 },
	{ LOCKED, SIG_CcLineInit, sdl_save, 0 },
	{ LOCKED, SIG_CcSetupReq, sdl_save, 0 },
	{ LOCKED, SIG_CtiLineCallInitiateReq, sdl_save, 0 },
	{ LOCKED, SIG_CtiLineCallUnParkReq, sdl_save, 0 },
	{ LOCKED, SIG_CcLineOpenInd, on_open, TO(READY) },
	{ CLOSED, SIG_CcSetupReq, on_setup_closed, 0 },
	{ CLOSED, SIG_CtiLineCallInitiateReq, on_initiate_closed, 0 },
	{ CLOSED, SIG_CtiLineCallUnParkReq, on_initiate_closed, 0 },
	{ CLOSED, SIG_CcConsultReq, on_consult_closed, 0 },
	{ CLOSED, SIG_CcLineEndInd, on_end, TO_STOP },
	{ SDL_ANY, SIG_CcLineInit, sdl_ignore, 0 },
	{ SDL_ANY, SIG_CcTestCallReq, on_trial, 0 },
	{ SDL_ANY, SIG_CcForwardInd, on_forward, 0 },
	{ SDL_ANY, SIG_StationPathLost, on_path, 0 },
	{ SDL_ANY, SIG_StationPathAck, on_path, 0 },
	{ SDL_ANY, SIG_CcLegUseInd, on_leg_use, 0 },
	{ SDL_ANY, SIG_CcLineCloseReq, on_close, TO(LOCKED) | TO(CLOSED) },
	{ SDL_ANY, SIG_CcLineOpenInd, sdl_ignore, 0 },
};

struct line_control {
	uint8_t *
		init; /* its CcLineInit, packed: needed when calls come, and there are many lines */
	struct sdl_pid device;
	uint32_t init_len;
	uint32_t used[LEG_USE__LEG_ENDED]; /* legs that are active, held */
	bool closing;			   /* the device waits for the last leg */
	bool kept;			   /* a leg has kept a port or route point from moving */
	bool path_lost;			   /* see callmanager/station/phone_path.c */
};

static void stop(struct sdl_process *self)
{
	struct line_control *line = sdl_data(self);

	free(line->init);
}

static void configure(struct sdl_process *self, const uint8_t *packed, size_t len)
{
	struct line_control *line = sdl_data(self);

	free(line->init);
	line->init = memcpy(checked_malloc(len), packed, len);
	line->init_len = (uint32_t)len;
}

/* What it is; for this turn. */
static const CcLineInit *what(struct sdl_process *self)
{
	const struct line_control *line = sdl_data(self);

	return sdl_unpack(self, &cc_line_init__descriptor, line->init, line->init_len);
}

/* The same, with the forwards that apply to the caller of a CcSetupReq. */
static const CcLineInit *what_for(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcLineInit *is = what(self);

	if (((const CcSetup *)sig->msg)->has_max_forwards)
		cm_forward_externally(is->line);
	return is;
}

static int on_init(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct line_control *line = sdl_data(self);

	const CcLineInit *init = sig->msg;

	line->device = sig->from;
	configure(self, sig->packed, sig->packed_len);
	sdl_label(self, init->line->dn);
	return READY;
}

/* The number's settings have changed; calls that are there keep the old ones. */
static int on_config(struct sdl_process *self, const struct sdl_signal *sig)
{
	configure(self, sig->packed, sig->packed_len);
	return READY;
}

/* Its users have set call forward all, or cancelled it (USR-02). */
static int on_forward(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DaForward *ind = sig->msg;
	const CcLineInit *is = what(self);
	CcLineInit now = *is;
	LineConfig line = *is->line;
	uint8_t *packed;

	line.cfa = ind->number;
	line.cfa_css = ind->css;
	now.line = &line;
	packed = checked_malloc(cc_line_init__get_packed_size(&now));
	configure(self, packed, cc_line_init__pack(&now, packed));
	free(packed);
	return sdl_state(self);
}

static int on_path(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct line_control *line = sdl_data(self);

	line->path_lost = sig->number == SIG_StationPathLost;
	return sdl_state(self);
}

/* ---- calls ---------------------------------------------------------------------------------- */

static uint32_t calls(const struct line_control *line)
{
	return line->used[LEG_USE__LEG_ACTIVE] + line->used[LEG_USE__LEG_HELD];
}

/* A port's line carries one active media call (PRT-03). */
static bool port_taken(const struct line_control *line, const CcLineInit *is)
{
	return is->kind == DEVICE_KIND__DEVICE_CTI_PORT && line->used[LEG_USE__LEG_ACTIVE] > 0;
}

static bool full(const struct line_control *line, const LineConfig *config)
{
	return config->has_max_calls && config->max_calls && calls(line) >= config->max_calls;
}

static bool busy(const struct line_control *line, const CcLineInit *is)
{
	const LineConfig *config = is->line;

	return port_taken(line, is) || full(line, config) ||
	       (config->has_busy_trigger && config->busy_trigger &&
		calls(line) >= config->busy_trigger);
}

/* Who calls his own number is at the phone already; another device of the line may ring, and a route point,
 * where nobody is, takes any number of calls. */
static bool own(const CcSetup *setup, const CcLineInit *is)
{
	return is->kind != DEVICE_KIND__DEVICE_ROUTE_POINT && setup->own_device &&
	       !strcmp(setup->own_device, is->device);
}

static struct sdl_pid create_leg(struct sdl_process *self, const CcLineInit *is)
{
	const struct line_control *line = sdl_data(self);
	struct sdl_pid leg = sdl_create(self, &cm_line_cdpc);
	CcLegInit init = CC_LEG_INIT__INIT;

	init.device = is->device;
	init.kind = is->kind;
	init.device_pid = sdl_pid_pack(line->device);
	init.line = is->line;
	init.has_outside = init.outside = is->outside;
	init.has_unreachable = init.unreachable = line->path_lost;
	sdl_send(self, leg, SIG_CcLegInit, &init);
	return leg;
}

static struct sdl_pid new_leg(struct sdl_process *self, const CcLineInit *is)
{
	struct line_control *line = sdl_data(self);

	line->used[LEG_USE__LEG_ACTIVE]++;
	return create_leg(self, is);
}

/* Returns whether a new call of this line is refused for having too many. */
static bool refuses_own_call(struct sdl_process *self, const CcLineInit *is)
{
	if (!full(sdl_data(self), is->line))
		return false;
	CM_NOTE(self, 0, MAX_CALLS, .number = is->line->dn, .device = is->device,
		.value = is->line->max_calls);
	return true;
}

static bool throttles(struct sdl_process *self, const CcLineInit *is)
{
	return cm_throttle_call(self, 0, is->device, is->line->dn);
}

/* A hunt list ignores the forwards of its members. */
static void note(struct sdl_process *self, const CcSetup *setup, const CcLineInit *is,
		 NoteKind kind, const struct cm_forward *forward)
{
	const int64_t ring_s = cm_ring_duration_ns(sdl_params(self), is->line) / 1000000000;

	cm_note(self, setup->gci,
		&(CallNote){ .kind = kind,
			     .number = setup->called,
			     .pattern = is->line->dn,
			     .partition = is->line->partition,
			     .device = is->device,
			     .device_kind = is->kind,
			     .forward = setup->has_hunted ? FORWARD(NONE) : forward->kind,
			     .to = (char *)forward->to,
			     .value = kind == NOTED(OFFERED)	    ? (uint32_t)ring_s
				      : kind == NOTED(BUSY_TRIGGER) ? is->line->busy_trigger
								    : is->line->max_calls });
}

static NoteKind why_busy(const struct line_control *line, const CcSetup *setup,
			 const CcLineInit *is)
{
	return own(setup, is)				  ? NOTED(OWN_LINE)
	       : port_taken(line, is) || setup->idle_only ? NOTED(IN_USE)
	       : full(line, is->line)			  ? NOTED(MAX_CALLS)
							  : NOTED(BUSY_TRIGGER);
}

static void reject(struct sdl_process *self, const struct sdl_signal *sig, uint32_t cause,
		   struct cm_forward forward, FeatureReason reason)
{
	const CcSetup *setup = sig->msg;
	CcScope scope = cm_scope_message(&forward.scope);
	CcSetupRej rej = CC_SETUP_REJ__INIT;
	const CcLineInit *is = what(self);
	struct cm_party party;

	note(self, setup, is,
	     cause == CAUSE_CALL_DESTINATIONOUTOFORDER && setup->has_hunted && is->line->hunt_logout
		     ? NOTED(HUNT_LOGGED_OUT)
	     : cause == CAUSE_CALL_USERBUSY		 ? why_busy(sdl_data(self), setup, is)
	     : cause == CAUSE_CALL_DESTINATIONOUTOFORDER ? NOTED(UNREGISTERED)
							 : NOTED(FORWARDS_ALL),
	     &forward);
	cm_party_set_line(&party, setup->called, is->line, true);
	rej.party = cm_party_message(&party);
	rej.setup = setup->setup;
	rej.cause = cause;
	rej.forward = (char *)forward.to;
	rej.scope = forward.to ? &scope : NULL;
	rej.has_reason = forward.to != NULL;
	rej.reason = reason;
	CM_FORWARD_PUT(self, &rej, &forward);
	rej.dn = setup->called; /* the line's own number may be a pattern */
	sdl_send(self, sig->from, SIG_CcSetupRej, &rej);
}

/* A call that is asked for by who is there: forwards and the busy trigger are for others. */
static int on_picked_up(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct line_control *line = sdl_data(self);
	const CcLineInit *is = what_for(self, sig);
	static const struct cm_forward nowhere;

	if (full(line, is->line) || port_taken(line, is))
		reject(self, sig, CAUSE_CALL_USERBUSY, nowhere, FEATURE_REASON__CALLPICKUP);
	else
		sdl_relay(self, new_leg(self, is), sig);
	return READY;
}

static void end_trial(struct sdl_process *self, const struct sdl_signal *sig, const CcLineInit *is)
{
	const struct cm_forward later = cm_forward_no_answer(is->line);

	note(self, sig->msg, is, NOTED(OFFERED), &later);
	cm_end_trial(self, sig);
}

static int on_trial(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcLineInit *is = what(self);

	if (!refuses_own_call(self, is))
		sdl_relay(self, create_leg(self, is), sig);
	return sdl_state(self);
}

static int on_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct line_control *line = sdl_data(self);
	const CcLineInit *is = what_for(self, sig);
	const LineConfig *config = is->line;
	const CcSetup *setup = sig->msg;

	if (setup->has_pickup || setup->resume)
		return on_picked_up(self, sig);
	if (setup->has_hunted && config->hunt_logout)
		reject(self, sig, CAUSE_CALL_DESTINATIONOUTOFORDER, (struct cm_forward){ 0 },
		       FEATURE_REASON__FORWARDBUSY);
	else if (cm_forward_all(config).to &&
		 (!setup->has_hunted || sdl_mutant(self, MUTANT_HUNT_MEMBER_FORWARDS)))
		reject(self, sig, CAUSE_CALL_NORMALCALLCLEARING, cm_forward_all(config),
		       FEATURE_REASON__FORWARDALL);
	else if (own(setup, is) || (setup->idle_only && calls(line)) ||
		 (busy(line, is) && !sdl_mutant(self, MUTANT_PORT_NEVER_BUSY)))
		reject(self, sig, CAUSE_CALL_USERBUSY, cm_forward_busy(config),
		       FEATURE_REASON__FORWARDBUSY);
	else if (setup->trial)
		end_trial(self, sig, is);
	else
		sdl_relay(self, new_leg(self, is), sig);
	return READY;
}

/* From now on the line is as one that is registered nowhere (APF-04, CMF-16). */
static int on_setup_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcLineInit *is = what_for(self, sig);
	struct cm_forward forward = cm_forward_all(is->line);

	if (!forward.to)
		forward = cm_forward_unregistered(is->line, is->kind);
	reject(self, sig, CAUSE_CALL_DESTINATIONOUTOFORDER, forward,
	       FEATURE_REASON__FORWARDNOANSWER);
	return CLOSED;
}

static int on_off_hook(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcLineInit *is = what(self);
	CcRelease rej = CC_RELEASE__INIT;

	/* An SCCP phone needs a leg to hear reorder, so its leg throttles the call. */
	if (refuses_own_call(self, is))
		rej.cause = CAUSE_CALL_USERBUSY;
	else if (is->kind != DEVICE_KIND__DEVICE_SCCP_PHONE && throttles(self, is))
		rej.cause = CM_THROTTLED_CAUSE;
	if (rej.cause)
		sdl_send(self, sig->from, SIG_CcOffHookRej, &rej);
	else
		sdl_relay(self, new_leg(self, is), sig);
	return READY;
}

static void refuse(struct sdl_process *self, const struct sdl_signal *sig, uint32_t result)
{
	const CtiLineCallInitiateReq *req = sig->msg;
	CtiLineCallRes res = CTI_LINE_CALL_RES__INIT;

	res.async_response = req->async_response;
	res.result = result;
	sdl_send(self, sig->from, (uint16_t)(sig->number + 1), &res);
}

static int on_initiate(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct line_control *line = sdl_data(self);
	const CcLineInit *is = what(self);

	if (refuses_own_call(self, is))
		refuse(self, sig, CTIERR_MAXCALL_LIMIT_REACHED);
	else if (port_taken(line, is))
		refuse(self, sig, CTIERR_CALL_ALREADY_EXISTS);
	else if (throttles(self, is))
		refuse(self, sig, CM_THROTTLED_RESULT);
	else
		sdl_relay(self, new_leg(self, is), sig);
	return READY;
}

static int on_initiate_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	refuse(self, sig, CTIERR_LINE_OUT_OF_SERVICE);
	return CLOSED;
}

static int on_consult(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct line_control *line = sdl_data(self);
	const CcConsult *req = sig->msg;
	const CcLineInit *is = what(self);
	CcConsultGranted res = CC_CONSULT_GRANTED__INIT;
	uint32_t speaking = line->used[LEG_USE__LEG_ACTIVE] - (req->active ? 1 : 0);

	if (refuses_own_call(self, is)) {
		res.result = CTIERR_MAXCALL_LIMIT_REACHED;
	} else if (is->kind == DEVICE_KIND__DEVICE_CTI_PORT && speaking > 0) {
		res.result = CTIERR_CALL_ALREADY_EXISTS;
	} else if (throttles(self, is)) {
		res.result = CM_THROTTLED_RESULT;
	} else {
		res.result = CTIERR_SUCCESS;
		res.has_leg = true;
		res.leg = sdl_pid_pack(new_leg(self, is));
	}
	sdl_send(self, sig->from, SIG_CcConsultRes, &res);
	return READY;
}

static int on_consult_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	CcConsultGranted res = CC_CONSULT_GRANTED__INIT;

	res.result = CTIERR_LINE_OUT_OF_SERVICE;
	sdl_send(self, sig->from, SIG_CcConsultRes, &res);
	return CLOSED;
}

/* ---- the end -------------------------------------------------------------------------------- */

static void answer_close(struct sdl_process *self, bool closed)
{
	struct line_control *line = sdl_data(self);
	CcLineClosed res = CC_LINE_CLOSED__INIT;

	res.closed = closed;
	sdl_send(self, line->device, SIG_CcLineCloseRes, &res);
}

/* For the Longest Idle Time algorithm (HNT-04). */
static void report_idle(struct sdl_process *self)
{
	const struct cm_hunt_plan *plan = cm_context(self)->hunt_plan;
	CcHuntUse ind = CC_HUNT_USE__INIT;

	if (!cm_hunt_plan_has_members(plan))
		return;
	ind.member = (char *)cm_hunt_plan_member(plan, what(self)->line);
	if (ind.member)
		sdl_send(self, sdl_local(self, CM_HUNT_LIST_CONTROL), SIG_CcHuntIdleInd, &ind);
}

static int on_leg_use(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct line_control *line = sdl_data(self);
	const CcLegUse *use = sig->msg;

	line->used[use->before]--;
	if (use->now != LEG_USE__LEG_ENDED)
		line->used[use->now]++;
	if (calls(line) == 0)
		report_idle(self);
	if (line->closing && calls(line) == 0) {
		line->closing = false;
		answer_close(self, true);
	}
	/* A leg can end before it has reported its call, so the device may not know of it. */
	if (line->kept && calls(line) == 0) {
		line->kept = false;
		sdl_send(self, line->device, SIG_CcLineIdleInd, NULL);
	}
	return sdl_state(self);
}

static int on_close(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct line_control *line = sdl_data(self);
	const CcLineClose *req = sig->msg;

	if (req->if_idle) {
		line->kept = calls(line) > 0 && line->device.type == CM_CTI_STATION_D;
		answer_close(self, calls(line) == 0);
		return calls(line) == 0 ? LOCKED : sdl_state(self);
	}
	if (calls(line) == 0)
		answer_close(self, true);
	else
		line->closing = true;
	return CLOSED;
}

static int on_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)self;
	(void)sig;
	return READY;
}

static int on_end(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)self;
	(void)sig;
	return SDL_STOP;
}

static void facts(struct sdl_process *self, struct sdl_facts *f)
{
	const struct line_control *line = sdl_data(self);
	CcLineInit *is = cc_line_init__unpack(NULL, line->init_len, line->init);
	const struct cm_registration *at =
		is ? cm_registry_here(cm_context(self)->registry, is->device) : NULL;

	/* The settings of a device without an owner are checked when it is opened again. */
	if (is && sdl_state(self) == READY && !(at && at->orphan))
		cm_line_facts(is->device, is->line, f);
	cc_line_init__free_unpacked(is, NULL);
}

const struct sdl_type cm_line_control = {
	.name = "LineControl",
	.number = CM_LINE_CONTROL,
	.size = sizeof(struct line_control),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = stop,
	.facts = facts,
};
