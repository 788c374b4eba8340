/* MGCPD: the registration of one MGCP gateway at this node (GWY-01). Its calls supervise themselves. */
#include "callmanager/trunk/trunk.h"

#include "callmanager/route/trunk_plan.h"
#include "common/base/gateway_timer.h"
#include "sdl/view/text.h"

enum { INITIAL = 0, REGISTERED = 1 };

static const struct sdl_state states[] = {
	[INITIAL] = { "initial", 0, PARAM_NONE, "its gateway, sent with its creation" },
	[REGISTERED] = { "registered", 0, PARAM_NONE, "" },
};

static sdl_handler on_register, on_keepalive, on_audit, on_config, on_silence, on_closed;

static const struct sdl_row rows[] = {
	{ INITIAL, SIG_GatewayRegister, on_register, TO(REGISTERED) | TO_STOP },
	{ REGISTERED, SIG_GatewayKeepAlive, on_keepalive, 0 },
	{ REGISTERED, SIG_GatewayAuditRes, on_audit, 0 },
	{ REGISTERED, SIG_CcTrunkConfigInd, on_config, TO_STOP },
	{ REGISTERED, SIG_GatewaySilenceTimer, on_silence, TO_STOP },
	{ REGISTERED, SIG_GatewayClosed, on_closed, TO_STOP },
	{ REGISTERED, SIG_SdlLinkOutOfService, on_closed, TO_STOP },
	{ REGISTERED, SIG_SdlLinkInService, sdl_ignore, 0 },
};

struct mgcpd {
	const char *name; /* the label */
	struct sdl_pid gateway;
	uint32_t connections;
};

/* NULL if the gateway no longer belongs here, or has registered again. */
static struct cm_trunk *trunk_of(struct sdl_process *self)
{
	const struct mgcpd *d = sdl_data(self);
	struct cm_trunk *trunk = cm_trunk_plan_find(cm_context(self)->trunk_plan, d->name);

	return trunk && sdl_pid_equal(trunk->mgcpd, sdl_self(self)) ? trunk : NULL;
}

static void count(struct sdl_process *self, int64_t sign)
{
	const struct mgcpd *d = sdl_data(self);

	*sdl_tally(self, COUNTER_OF_MGCP_ENDPOINT, d->name, "CallsActive") += sign * d->connections;
}

static void supervise(struct sdl_process *self)
{
	sdl_timer_start(self, SIG_GatewaySilenceTimer, gateway_silence_ns(sdl_params(self), true));
}

static int on_register(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct mgcpd *d = sdl_data(self);

	d->name = sdl_label(self, ((const GatewayName *)sig->msg)->gateway);
	d->gateway = sig->from;
	sdl_alarm(self, ALARM_MGCPGatewayGainedComm, &(struct alarm_param){ "DeviceName", d->name },
		  1);
	if (!sdl_link_up(self, sig->from.node, SDL_APP_PHONES))
		return on_closed(self, sig);
	sdl_watch(self, sig->from.node, SDL_APP_PHONES);
	sdl_send(self, d->gateway, SIG_GatewayRegisterAck, NULL);
	sdl_send(self, d->gateway, SIG_GatewayAuditReq, NULL);
	supervise(self);
	return REGISTERED;
}

static int on_keepalive(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_send(self, sig->from, SIG_GatewayKeepAliveAck, NULL);
	supervise(self);
	return REGISTERED;
}

static int on_audit(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct mgcpd *d = sdl_data(self);
	const GatewayAudit *audit = sig->msg;

	count(self, -1);
	d->connections = audit->connections;
	count(self, 1);
	return REGISTERED;
}

static int on_config(struct sdl_process *self, const struct sdl_signal *sig)
{
	return trunk_of(self) ? REGISTERED : on_silence(self, sig);
}

static int on_silence(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct mgcpd *d = sdl_data(self);

	sdl_send(self, d->gateway, SIG_GatewayClosed, NULL);
	return on_closed(self, sig);
}

static int on_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct mgcpd *d = sdl_data(self);
	struct cm_trunk *trunk = trunk_of(self);

	(void)sig;
	if (trunk)
		trunk->mgcpd = (struct sdl_pid){ 0 };
	count(self, -1);
	sdl_alarm(self, ALARM_MGCPGatewayLostComm, &(struct alarm_param){ "DeviceName", d->name },
		  1);
	return SDL_STOP;
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	(void)self;
	sdl_text_put(text, "service full\n");
}

const struct sdl_type cm_mgcpd = {
	.name = "MGCPD",
	.number = CM_MGCPD,
	.size = sizeof(struct mgcpd),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.about = about,
};
