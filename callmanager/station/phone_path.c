/* A registered phone that cannot be reached (PHN-13, PHN-14).
 *
 * Simulated phones share one SDL link, so they have no TCP acknowledgments of their own. These are
 * imitated only during a fault, which keeps them out of normal calls. The path is lost if the link is
 * cut, or if the simulation of the phone reports StationPathLost. The station then sends one
 * StationPathProbe, which the phone answers when the path returns. Until then, any other signal to the
 * phone starts the retransmission timer. An idle phone stays registered until its keepalives are missed.
 *
 * The station passes both changes on to its lines. A leg that they create meanwhile does not ring, but
 * sends StationPathProbe to the station and waits for StationPathAck. So does the leg of an outside
 * phone that has not sent 180, for which any provisional response counts. */
#include "callmanager/station/phone.h"

#include "common/base/station_timer.h"

bool cm_phone_unreachable(struct sdl_process *self)
{
	const struct cm_phone *p = sdl_data(self);

	return p->path_lost || sdl_link_cut(self, SDL_APP_PHONES);
}

static void set_path_lost(struct sdl_process *self, bool lost)
{
	struct cm_phone *p = sdl_data(self);

	if (p->path_lost == lost)
		return;
	p->path_lost = lost;
	for (size_t i = 0; i < p->station.lines_n; i++)
		sdl_send(self, p->station.lines[i].control,
			 lost ? SIG_StationPathLost : SIG_StationPathAck, NULL);
	if (lost)
		sdl_send(self, p->pid, SIG_StationPathProbe, NULL);
}

static int64_t retransmit_ns(struct sdl_process *self)
{
	const struct cm_phone *p = sdl_data(self);
	const struct param_set *params = sdl_params(self);

	if (p->station.kind == DEVICE_KIND__DEVICE_SIP_PHONE)
		return STATION_SIP_TRANSACTION_S * INT64_C(1000000000) / params->speed;
	return param_ns(params, PARAM_STATION_TCP_RETRY_TIME);
}

void cm_phone_sent(struct sdl_process *self, struct sdl_pid to, uint16_t number)
{
	if (to.app != SDL_APP_PHONES || number == SIG_StationPathProbe ||
	    sdl_state(self) == STATION_LEAVING || !cm_phone_unreachable(self))
		return;
	set_path_lost(self, true);
	if (!sdl_timer_running(self, SIG_StationRetransmitTimer))
		sdl_timer_start(self, SIG_StationRetransmitTimer, retransmit_ns(self));
}

void cm_phone_reached(struct sdl_process *self, struct cm_station_call *call)
{
	if (call->probed)
		sdl_send(self, call->leg, SIG_StationPathAck, NULL);
	call->reached = true;
	call->probed = false;
	if (call->answer_due && cm_phone_call_waits(call))
		cm_phone_auto_answer(self, call);
}

int cm_phone_on_path_lost(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	set_path_lost(self, true);
	return sdl_state(self);
}

int cm_phone_on_path_probe(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cm_phone *p = sdl_data(self);

	for (struct cm_station_call *call = p->station.calls; call; call = call->next) {
		if (!sdl_pid_equal(call->leg, sig->from))
			continue;
		call->probed = true;
		if (p->station.outside ? call->reached : !cm_phone_unreachable(self))
			cm_phone_reached(self, call);
	}
	return sdl_state(self);
}

int cm_phone_on_path_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cm_phone *p = sdl_data(self);

	(void)sig;
	sdl_timer_stop(self, SIG_StationRetransmitTimer);
	set_path_lost(self, false);
	for (struct cm_station_call *call = p->station.calls; call; call = call->next)
		cm_phone_reached(self, call);
	return sdl_state(self);
}

/* The phone gets the close if its path returns before it has given up too. */
int cm_phone_on_send_failed(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cm_phone *p = sdl_data(self);
	StationClosed closed = STATION_CLOSED__INIT;

	(void)sig;
	sdl_info(self, "%s cannot be reached", p->station.name);
	closed.device_name = p->station.name;
	closed.below = p->connection ? p->connection + 1 : 0;
	sdl_send(self, p->pid, SIG_StationClosed, &closed);
	return cm_phone_leave(self, OUT_OF_SERVICE_CAUSE__DEVICE_FAILURE,
			      CAUSE_UNREG_CONNECTIVITY_ERROR);
}
