/* A phone's path to its CallManagers, its keepalives and its polls. */
#include "sim/phone/connection.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/base/station_timer.h"
#include "sdl/program.h"
#include "sim/phone/registration.h"

#define NS_PER_MS INT64_C(1000000)
#define NS_PER_S  INT64_C(1000000000)
/* --speed does not make a CallManager answer faster. */
#define ANSWER_MIN_NS (5 * NS_PER_S)
/* The longest interval between the polls of a SIP phone. */
#define SIP_POLL_MAX_S 300

struct phone_held {
	struct phone_held *next;
	uint16_t number;
	size_t len;
	uint8_t bytes[];
};

static int64_t parameter_ns(const struct sdl_process *self, enum param_id id)
{
	return param_ns(sdl_params(self), id);
}

static int64_t scaled_ns(const struct sdl_process *self, int64_t seconds)
{
	return seconds * NS_PER_S / sdl_params(self)->speed;
}

static bool is_sip(const struct sdl_process *self)
{
	return sdl_self(self).type == PHONES_SIP_PHONE;
}

bool sim_connection_reaches(struct sdl_process *self, uint8_t node)
{
	const struct sim_phone *phone = sdl_data(self);
	const struct phones_context *context = sdl_context(self);
	const struct sim_isolation *network = &context->network;

	return node <= PHONE_NODES_MAX && !(network->lost & PHONE_NODE_BIT(node)) &&
	       (node == SRST_NODE_SHARED ||
		!sim_isolation_separates(network, phone->voice.site, network->site[node]));
}

bool sim_connection_usable(struct sdl_process *self, uint8_t node)
{
	const struct sim_phone *phone = sdl_data(self);

	if (phone->connection.down & PHONE_NODE_BIT(node))
		return false;
	if (!sim_connection_reaches(self, node))
		return true; /* it cannot know yet */
	if (sim_phone_cm_usable(self, node))
		return true;
	sim_connection_mark_down(self, node);
	return false;
}

bool sim_connection_avoids(struct sdl_process *self, uint8_t node)
{
	const struct sim_phone *phone = sdl_data(self);
	const unsigned rank = sim_place_rank(&phone->place, node);

	return rank < phone->place.group_n &&
	       sdl_now(self) < phone->connection.avoid_until_ns[rank];
}

/* How long the phone retransmits what is not acknowledged. */
static int64_t retransmit_ns(const struct sdl_process *self)
{
	return is_sip(self) ? scaled_ns(self, STATION_SIP_TRANSACTION_S)
			    : parameter_ns(self, PARAM_STATION_TCP_RETRY_TIME);
}

int64_t sim_connection_answer_ns(struct sdl_process *self)
{
	return retransmit_ns(self) > ANSWER_MIN_NS ? retransmit_ns(self) : ANSWER_MIN_NS;
}

/* ---- the connection ------------------------------------------------------------------------ */

/* Numbers also grow across a restart of the program. */
static void begin_numbering(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);
	const struct phones_context *context = sdl_context(self);

	if (!phone->connection.number)
		phone->connection.number = context->incarnation << 32;
}

void sim_connection_open(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	begin_numbering(self);
	if (phone->connection.number)
		phone->connection.number++;
}

void sim_phone_to_station(struct sdl_process *self, uint16_t number, const void *msg)
{
	struct sim_phone *phone = sdl_data(self);
	struct phone_connection *c = &phone->connection;
	struct phone_held *held;
	size_t len;

	if (sdl_pid_none(phone->place.station) ||
	    (!c->held && !c->closed && sim_connection_reaches(self, phone->place.at))) {
		sdl_send(self, phone->place.station, number, msg);
		return;
	}
	len = msg ? protobuf_c_message_get_packed_size(msg) : 0;
	held = checked_malloc(sizeof(*held) + len);
	*held = (struct phone_held){ NULL, number, len };
	sdl_pack(number, msg, held->bytes, len);
	if (!c->held)
		sdl_timer_start(self, SIG_StationRetransmitTimer, retransmit_ns(self));
	LL_APPEND(c->held, held);
	sdl_info(self, PHONE_NOTE_HELD);
}

void sim_connection_free(struct phone_connection *connection)
{
	while (connection->held) {
		struct phone_held *held = connection->held;

		connection->held = held->next;
		free(held);
	}
}

void sim_connection_interrupt(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	if (sdl_pid_none(phone->place.station) || phone->connection.reported ||
	    phone->connection.closed)
		return;
	phone->connection.reported = true;
	sdl_send(self, phone->place.station, SIG_StationPathLost, NULL);
}

void sim_connection_resume(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	if (phone->connection.held)
		sdl_info(self, PHONE_NOTE_SENT);
	for (const struct phone_held *held = phone->connection.held; held; held = held->next)
		sdl_send(self, phone->place.station, held->number,
			 sdl_unpack(self, signal_def(held->number)->message, held->bytes,
				    held->len));
	sim_connection_free(&phone->connection);
	sdl_timer_stop(self, SIG_StationRetransmitTimer);
	sdl_release_saved(self);
}

void sim_connection_end(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	phone->place.station = (struct sdl_pid){ 0 };
	phone->connection.closed = phone->connection.reported = false;
	if (phone->connection.held)
		sdl_info(self, PHONE_NOTE_DISCARDED);
	sim_connection_free(&phone->connection);
	sdl_timer_stop(self, SIG_StationKeepAliveTimer);
	sdl_timer_stop(self, SIG_StationSilenceTimer);
	sdl_timer_stop(self, SIG_StationRetransmitTimer);
}

void sim_connection_abandon(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);
	const uint8_t at = phone->place.at;
	StationClosed closed = STATION_CLOSED__INIT;

	begin_numbering(self);
	closed.device_name = phone->name;
	closed.below = phone->connection.number + 1;
	if (sim_connection_reaches(self, at) && sim_phone_cm_usable(self, at))
		sdl_send(self, sim_phone_door(self, at), SIG_StationClosed, &closed);
	sim_connection_mark_down(self, at);
}

void sim_connection_reset(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	begin_numbering(self);
	phone->connection = (struct phone_connection){ .number = phone->connection.number };
	sdl_timer_stop(self, SIG_StationPollTimer);
}

/* ---- keepalives ---------------------------------------------------------------------------- */

static int64_t keepalive_ns(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);
	const int64_t whole = scaled_ns(self, phone->place.keepalive_s);
	const int64_t delta =
		is_sip(self) ? parameter_ns(self, PARAM_SIP_STATION_KEEPALIVE_DELTA) : 0;

	return whole - (delta < whole / 2 ? delta : whole / 2);
}

/* Phones that registered together must not act together for ever. */
static void start_early(struct sdl_process *self, uint16_t timer, int64_t interval_ns,
			int64_t spread_ns)
{
	const struct sim_phone *phone = sdl_data(self);
	const uint64_t key = (uint64_t)timer << 8 | phone->place.at;
	const uint64_t early_ms =
		sdl_random_for(self, phone->name, key, (uint64_t)(spread_ns / NS_PER_MS) + 1);

	sdl_timer_start(self, timer, interval_ns - (int64_t)early_ms * NS_PER_MS);
}

void sim_connection_supervise(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);
	const int64_t interval_ns = keepalive_ns(self);

	phone->connection.polled &= ~PHONE_NODE_BIT(phone->place.at);
	start_early(self, SIG_StationKeepAliveTimer, interval_ns, interval_ns);
	sim_connection_poll_later(self);
}

void sim_connection_keepalive(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);
	const int64_t most = param_value(sdl_params(self), PARAM_STATION_KEEPALIVES_MISSED_MAX);
	/* An SCCP phone gives up just after the last keepalive of the series. */
	const int64_t patience_ns =
		is_sip(self) ? retransmit_ns(self)
			     : (most > 1 ? most - 1 : 1) * keepalive_ns(self) + NS_PER_MS;

	if (!phone->place.missed)
		sdl_timer_start(self, SIG_StationSilenceTimer, patience_ns);
	phone->place.missed++;
	sdl_timer_start(self, SIG_StationKeepAliveTimer, keepalive_ns(self));
}

void sim_connection_missed(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);
	const unsigned rank = sim_place_rank(&phone->place, phone->place.at);

	sdl_info(self, "no answer to %u keepalives", (unsigned)phone->place.missed);
	if (!is_sip(self) && rank < phone->place.group_n &&
	    sim_connection_reaches(self, phone->place.at))
		phone->connection.avoid_until_ns[rank] =
			sdl_now(self) + parameter_ns(self, PARAM_STATION_AVOID_TIME);
}

/* ---- polls --------------------------------------------------------------------------------- */

static int64_t poll_ns(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);
	const int64_t sip_s = param_value(sdl_params(self), PARAM_SIP_STATION_KEEPALIVE_INTERVAL);

	if (!phone->place.at || sim_srst_monitors(self))
		return parameter_ns(self, PARAM_STATION_RETRY_INTERVAL);
	if (is_sip(self))
		return scaled_ns(self, sip_s < SIP_POLL_MAX_S ? sip_s : SIP_POLL_MAX_S);
	return parameter_ns(self, PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL);
}

void sim_connection_poll_later(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);

	for (unsigned i = 0; i < phone->place.group_n; i++)
		if (phone->place.group[i] != phone->place.at) {
			start_early(self, SIG_StationPollTimer, poll_ns(self), poll_ns(self));
			return;
		}
}

void sim_connection_mark_down(struct sdl_process *self, uint8_t node)
{
	struct sim_phone *phone = sdl_data(self);

	phone->connection.down |= PHONE_NODE_BIT(node);
	sim_srst_interrupted(self, node);
	if (!sdl_timer_running(self, SIG_StationPollTimer))
		sdl_timer_start(self, SIG_StationPollTimer, poll_ns(self));
}

static void poll_node(struct sdl_process *self, uint8_t node)
{
	struct sim_phone *phone = sdl_data(self);
	const bool open = sim_connection_reaches(self, node) && sim_phone_cm_usable(self, node);
	StationPoll poll = STATION_POLL__INIT;

	if (!open || (phone->connection.polled & PHONE_NODE_BIT(node)))
		sim_connection_mark_down(self, node);
	if (!open)
		return;
	phone->connection.polled |= PHONE_NODE_BIT(node);
	poll.sent_ns = sdl_now(self);
	sdl_send(self, sim_phone_door(self, node), SIG_StationPoll, &poll);
}

void sim_connection_poll(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);

	for (unsigned i = 0; i < phone->place.group_n; i++)
		if (phone->place.group[i] != phone->place.at) {
			sdl_timer_start(self, SIG_StationPollTimer, poll_ns(self));
			poll_node(self, phone->place.group[i]);
		}
}

bool sim_connection_answered(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const StationPoll *poll = sig->msg;

	if (poll->sent_ns < sdl_now(self) - sim_connection_answer_ns(self))
		return false;
	phone->connection.polled &= ~PHONE_NODE_BIT(sig->from.node);
	phone->connection.down &= ~PHONE_NODE_BIT(sig->from.node);
	sim_srst_answered(self, sig->from.node, poll->sent_ns);
	return true;
}

/* ---- input --------------------------------------------------------------------------------- */

/* A key waits while the phone is about to be registered, unless that can take long. */
static bool key_waits(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);

	if (sdl_state(self) != PHONE_QUEUED && sdl_state(self) != PHONE_REGISTERING)
		return false;
	return !phone->place.paced;
}

enum sdl_admission sim_connection_admit(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sim_phone *phone = sdl_data(self);
	const bool from_at = sig->from.node == phone->place.at;

	if (sig->number == SIG_PhoneCommand)
		return key_waits(self) ? SDL_DEFER : SDL_ADMIT;
	if (sig->from.app != SDL_APP_CALLMANAGER)
		return SDL_ADMIT;
	if (sdl_state(self) == PHONE_OFF || (from_at && phone->connection.closed))
		return SDL_DISCARD;
	if (!sim_connection_reaches(self, sig->from.node))
		return from_at ? SDL_DEFER : SDL_DISCARD;
	if (!phone->connection.number || sim_phone_from_station(self, sig) ||
	    (from_at && sdl_state(self) == PHONE_REGISTERING))
		return SDL_ADMIT;
	/* Anything else belongs to a connection that the phone has left behind. */
	return sig->number == SIG_StationPollAck || (sig->from.type == phone->protocol->door &&
						     sig->from.node == phone->place.target)
		       ? SDL_ADMIT
		       : SDL_DISCARD;
}
