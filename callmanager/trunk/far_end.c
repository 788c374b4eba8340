/* FarEnd: a party that has no protocol. It creates a leg and acts as its device.
 *
 * As a gateway, it rings until the call ends. As the caller of a test call, it dials and hangs up
 * after the given time. It never sends or receives media. */
#include "callmanager/trunk/trunk.h"

#include <stdio.h>

#include "sdl/view/text.h"

enum { INITIAL = 0, AWAITING_LEG = 1, IN_CALL = 2 };

static const struct sdl_state states[] = {
	[INITIAL] = { "initial", 0, PARAM_NONE, "its call, sent with its creation" },
	[AWAITING_LEG] = { "awaiting_leg", 0, PARAM_NONE, "its leg, which always reports" },
	[IN_CALL] = { "in_call", 0, PARAM_NONE, "" },
};

static sdl_handler on_setup, on_test_call, on_leg_created, on_leg, on_held_long_enough;

static const struct sdl_row rows[] = {
	{ INITIAL, SIG_CcSetupReq, on_setup, TO(AWAITING_LEG) },
	{ INITIAL, SIG_CcTestCallReq, on_test_call, TO(AWAITING_LEG) },
	{ AWAITING_LEG, SIG_CcCallInd, on_leg_created, TO(IN_CALL) },
	{ AWAITING_LEG, SIG_CcTestCallTimer, sdl_save, 0 },
	{ IN_CALL, SIG_CcCallInd, on_leg, TO_STOP },
	{ IN_CALL, SIG_CcTestCallTimer, on_held_long_enough, 0 },
	{ IN_CALL, SIG_CtiLineCallAcceptRes, sdl_ignore, 0 },
	{ IN_CALL, SIG_CtiLineCallDisconnectRes, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcFeatureInd, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcMediaOpenReq, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcMediaCloseReq, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcMediaSendReq, sdl_ignore, 0 },
	{ IN_CALL, SIG_CcMediaSendStopReq, sdl_ignore, 0 },
};

struct far_end {
	CcTestCall *test; /* own copy; NULL for a gateway */
	struct sdl_pid leg;
	uint32_t ci;
	char parties[2 * CM_DN_SIZE]; /* of a gateway: "CALLED CALLING" */
};

static int create_leg(struct sdl_process *self, const char *device, DeviceKind kind,
		      LineConfig *line)
{
	struct far_end *f = sdl_data(self);
	CcLegInit init = CC_LEG_INIT__INIT;

	line->index = 1;
	init.device = (char *)sdl_label(self, device);
	init.kind = kind;
	init.device_pid = sdl_pid_pack(sdl_self(self));
	init.line = line;
	init.has_outside = init.outside = true;
	f->leg = sdl_create(self, &cm_line_cdpc);
	sdl_send(self, f->leg, SIG_CcLegInit, &init);
	return AWAITING_LEG;
}

static void ask_leg(struct sdl_process *self, uint16_t number)
{
	const struct far_end *f = sdl_data(self);
	CtiLineCallReq req = CTI_LINE_CALL_REQ__INIT;

	req.ci = f->ci;
	sdl_send(self, f->leg, number, &req);
}

static int on_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct far_end *f = sdl_data(self);
	const CcSetup *setup = sig->msg;
	LineConfig line = LINE_CONFIG__INIT;

	snprintf(f->parties, sizeof(f->parties), "%s %s", setup->called, setup->calling);
	line.dn = setup->called;
	create_leg(self, setup->route->step[0]->trunk, DEVICE_KIND__DEVICE_SIP_TRUNK, &line);
	sdl_relay(self, f->leg, sig);
	return AWAITING_LEG;
}

static int on_test_call(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct far_end *f = sdl_data(self);
	const CcTestCall *call = f->test = msg_clone(sig->msg);
	LineConfig line = LINE_CONFIG__INIT;

	line.dn = (char *)"anonymous";
	line.css = call->css;
	line.n_css = call->n_css;
	line.pool = call->pool;
	create_leg(self, call->device,
		   call->external ? DEVICE_KIND__DEVICE_SIP_TRUNK : DEVICE_KIND__DEVICE_SIP_PHONE,
		   &line);
	sdl_send(self, f->leg, SIG_CcOffHookReq, NULL);
	sdl_timer_start(self, SIG_CcTestCallTimer, (int64_t)call->duration_ms * 1000000);
	return AWAITING_LEG;
}

static int on_leg_created(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct far_end *f = sdl_data(self);
	CcDigits digits = CC_DIGITS__INIT;

	f->ci = ((const CcCallInd *)sig->msg)->call->ci;
	if (!f->test) {
		ask_leg(self, SIG_CtiLineCallAcceptReq);
		return IN_CALL;
	}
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
	(void)sig;
	ask_leg(self, SIG_CtiLineCallDisconnectReq);
	return IN_CALL;
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct far_end *f = sdl_data(self);

	if (sdl_state(self) == IN_CALL && !f->test)
		sdl_text_put(text, "gateway %u|%u ACCEPTED %s\n", sdl_self(self).node, f->ci,
			     f->parties);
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
	.about = about,
	.stop = stop,
};
