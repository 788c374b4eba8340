/* The rows of a phone for silent CallManagers, polls, and changes to its network and power. */
#include "sim/phone/registration.h"

static int give_up(struct sdl_process *self)
{
	sim_connection_abandon(self);
	return sim_phone_lose(self);
}

/* The phone has learned something about its members. */
static int reconsider(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);

	if (sdl_state(self) == PHONE_UNREGISTERED && !phone->place.booting)
		return sim_phone_choose(self);
	return sim_phone_settle(self);
}

int sim_phone_on_keepalive_due(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sim_phone *phone = sdl_data(self);

	(void)sig;
	sim_connection_keepalive(self);
	phone->protocol->keepalive(self);
	return sdl_state(self);
}

int sim_phone_on_keepalive_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	if (sim_phone_from_station(self, sig)) {
		phone->place.missed = 0;
		sdl_timer_stop(self, SIG_StationSilenceTimer);
	}
	return sdl_state(self);
}

int sim_phone_on_silence(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sim_phone *phone = sdl_data(self);

	if (sig->number == SIG_StationRetransmitTimer)
		sdl_info(self, "CallManager %u cannot be reached", (unsigned)phone->place.at);
	else
		sim_connection_missed(self);
	return give_up(self);
}

int sim_phone_on_no_answer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	struct phone_place *place = &phone->place;
	const bool token = sdl_state(self) == PHONE_TOKEN;
	const uint8_t node = token ? place->target : place->at;

	(void)sig;
	sdl_info(self, "no answer from CallManager %u", (unsigned)node);
	/* An interrupted path may be this phone's alone. */
	sim_place_done(self, place, node == place->turn && sim_connection_reaches(self, node));
	if (!token)
		return give_up(self);
	sim_connection_mark_down(self, node);
	return sim_phone_drop_target(self);
}

int sim_phone_on_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	return sim_phone_from_station(self, sig) ? sim_phone_lose(self) : sdl_state(self);
}

int sim_phone_on_link_out(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const uint8_t node = (uint8_t)((const SdlLinkStatus *)sig->msg)->node;
	const int state = sdl_state(self);

	if (node == phone->place.target) /* another member may also be better */
		return sim_phone_settle_in(self, sim_phone_drop_target(self));
	if (node != phone->place.at)
		return state;
	if (state != PHONE_QUEUED && !sim_connection_reaches(self, node)) {
		phone->connection.closed = true;
		return state;
	}
	sim_connection_mark_down(self, node);
	return sim_phone_lose(self);
}

int sim_phone_on_poll_due(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	sim_connection_poll(self);
	return sim_phone_settle(self);
}

int sim_phone_on_poll_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sim_phone *phone = sdl_data(self);
	const bool was_down = phone->connection.down & PHONE_NODE_BIT(sig->from.node);

	return sim_connection_answered(self, sig) && was_down ? reconsider(self) : sdl_state(self);
}

int sim_phone_on_probe(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	if (sim_phone_from_station(self, sig)) {
		phone->connection.reported = false;
		sdl_send(self, sig->from, SIG_StationPathAck, NULL);
	}
	return sdl_state(self);
}

int sim_phone_on_network(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const int state = sdl_state(self);

	if (phone->place.at && sim_connection_reaches(self, phone->place.at)) {
		if (phone->connection.closed)
			return give_up(self);
		/* Without a turn, it has not sent its request yet. */
		if (state == PHONE_REGISTERING && !phone->place.turn)
			return sim_phone_choose(self);
		sim_connection_resume(self);
	} else {
		sim_connection_interrupt(self);
	}
	if (state == PHONE_OFF || state == PHONE_UNPLUGGED)
		return state;
	/* A phone learns of its network only by polling, but it is told its router. */
	return sig->number == SIG_PhoneWiring ? reconsider(self) : state;
}

static int power_off(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	sim_connection_interrupt(self);
	if (phone->voice.receiving || phone->voice.transmitting)
		sim_media_vanish(self, phone->voice.port);
	phone->voice.receiving = phone->voice.transmitting = false;
	phone->protocol->clear_calls(self, false);
	phone->place.paced = true;
	sim_place_none(self, &phone->place);
	sim_connection_reset(self);
	return phone->unplug_due ? sim_phone_choose(self) : PHONE_OFF;
}

int sim_phone_on_wiring(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const PhoneWiring *wiring = sig->msg;

	phone->voice.site = (uint16_t)wiring->site;
	sim_srst_configure(self, wiring->srst);
	if (wiring->off)
		return power_off(self);
	if (sdl_state(self) != PHONE_OFF)
		return sim_phone_on_network(self, sig);
	phone->place.starts_anew = true;
	sim_place_boot(self, &phone->place);
	return PHONE_UNREGISTERED;
}

static bool has_no_callmanager(struct sdl_process *self)
{
	return sdl_state(self) == PHONE_UNREGISTERED || sim_srst_active(self);
}

int sim_phone_on_group(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const PhoneGroup *m = sig->msg;

	sim_place_configure(&phone->place, m->group, m->n_group);
	if (has_no_callmanager(self))
		sim_place_plan_reboot(self, &phone->place);
	return sdl_state(self);
}

/* A real phone keeps rebooting. That shows only if it then finds a CallManager, so this one waits. */
int sim_phone_on_reboot_due(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phone_place *place = &((struct sim_phone *)sdl_data(self))->place;

	(void)sig;
	if (!has_no_callmanager(self))
		return sdl_state(self);
	sim_place_plan_reboot(self, place);
	if (!sim_place_reboot_helps(self, place))
		return sdl_state(self);
	place->starts_anew = place->reset_due = true;
	if (sdl_state(self) != PHONE_UNREGISTERED)
		return sim_phone_settle(self);
	sim_place_boot(self, place);
	return PHONE_UNREGISTERED;
}
