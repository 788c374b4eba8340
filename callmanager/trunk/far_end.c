/* FarEnd: the caller of a test call. It creates a leg and acts as its device: it dials, and hangs up
 * after the given time. It never sends or receives media. */
#include "callmanager/trunk/trunk.h"

#include "callmanager/trunk/trunk_call.h"

enum { INITIAL = 0, AWAITING_LEG = 1, IN_CALL = 2 };

static const struct sdl_state states[] = {
	[INITIAL] = { "initial", 0, PARAM_NONE, "its call, sent with its creation" },
	[AWAITING_LEG] = { "awaiting_leg", 0, PARAM_NONE, "its leg, which always reports" },
	[IN_CALL] = { "in_call", 0, PARAM_NONE, "" },
};

static sdl_handler on_test_call, on_leg_created, on_leg, on_held_long_enough;

static const struct sdl_row rows[] = {
	{ INITIAL, SIG_CcTestCallReq, on_test_call, TO(AWAITING_LEG) | TO_STOP },
	{ AWAITING_LEG, SIG_CcCallInd, on_leg_created, TO(IN_CALL) },
	{ AWAITING_LEG, SIG_CcTestCallTimer, sdl_save, 0 },
	{ IN_CALL, SIG_CcCallInd, on_leg, TO_STOP },
	{ IN_CALL, SIG_CcTestCallTimer, on_held_long_enough, 0 },
	{ IN_CALL, SIG_CtiLineCallDisconnectRes, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcFeatureInd, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcMediaOpenReq, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcMediaCloseReq, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcMediaSendReq, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcMediaSendStopReq, sdl_ignore, 0 },
};

struct far_end {
	CcTestCall *test; /* own copy */
	struct sdl_pid leg;
	uint32_t ci;
};

/* The leg of a trial needs no device. */
static int start_trial(struct sdl_process *self, CcLegInit *init)
{
	CcTestCall call = *((struct far_end *)sdl_data(self))->test;
	const struct cm_trunk *trunk =
		cm_trunk_plan_find(cm_context(self)->trunk_plan, call.device);
	char called[CM_DN_SIZE];
	struct sdl_pid leg;

	if (trunk && cm_trunk_inbound_number(trunk->config, call.called, called))
		call.called = called;
	if (trunk)
		leg = cm_trunk_create_leg(self, init);
	else
		sdl_send(self, leg = sdl_create(self, &cm_line_cdpc), SIG_CcLegInit, init);
	sdl_send(self, leg, SIG_CcTestCallReq, &call);
	return SDL_STOP;
}

static int on_test_call(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct far_end *f = sdl_data(self);
	const CcTestCall *call = f->test = msg_clone(sig->msg);
	LineConfig line = LINE_CONFIG__INIT;
	CcLegInit init = CC_LEG_INIT__INIT;

	line.index = 1;
	line.dn = (char *)"anonymous";
	line.css = call->css;
	line.n_css = call->n_css;
	line.pool = call->pool;
	init.device = (char *)sdl_label(self, call->device);
	init.kind = call->external ? DEVICE_KIND__DEVICE_SIP_TRUNK : DEVICE_KIND__DEVICE_SIP_PHONE;
	init.device_pid = sdl_pid_pack(sdl_self(self));
	init.line = &line;
	init.has_outside = init.outside = true;
	if (call->trial)
		return start_trial(self, &init);
	f->leg = sdl_create(self, &cm_line_cdpc);
	sdl_send(self, f->leg, SIG_CcLegInit, &init);
	sdl_send(self, f->leg, SIG_CcOffHookReq, NULL);
	sdl_timer_start(self, SIG_CcTestCallTimer, (int64_t)call->duration_ms * 1000000);
	return AWAITING_LEG;
}

static int on_leg_created(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct far_end *f = sdl_data(self);
	CcDigits digits = CC_DIGITS__INIT;

	f->ci = ((const CcCallInd *)sig->msg)->call->ci;
	digits.digits = f->test->called;
	digits.complete = f->test->complete;
	sdl_send(self, f->leg, SIG_CcDigitsInd, &digits);
	return IN_CALL;
}

static int on_leg(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (((const CcCallInd *)sig->msg)->kind != CALL_IND_KIND__CALL_CLOSED)
		return IN_CALL;
	sdl_send(self, sig->from, SIG_CcCallClosedAck, NULL);
	return SDL_STOP;
}

static int on_held_long_enough(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct far_end *f = sdl_data(self);
	CtiLineCallReq req = CTI_LINE_CALL_REQ__INIT;

	(void)sig;
	req.ci = f->ci;
	sdl_send(self, f->leg, SIG_CtiLineCallDisconnectReq, &req);
	return IN_CALL;
}

static void stop(struct sdl_process *self)
{
	const struct far_end *f = sdl_data(self);

	free(f->test);
}

const struct sdl_type cm_far_end = {
	.name = "FarEnd",
	.number = CM_FAR_END,
	.size = sizeof(struct far_end),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.stop = stop,
};
