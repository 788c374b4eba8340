/*
 * registration.c - the life of a phone; its rows are in registration_rows.def.
 *
 *   unplugged --PhoneStart--> unregistered <----------------- no member to be had --------------+
 *                                  |  a member is in service                                      |
 *                                  v                                                              |
 *            +------------------ queued --granted--> registering --rejected by this one--> (next) +
 *            |                     ^                     | registered                             |
 *            |                     |                     v                                        |
 *            |     unregistering --+<-- granted-- token <--> registered --lost, no stream---------+
 *            |                                    (a better member, and idle)  |
 *            |                                                                 v lost, streaming
 *            +<----------------- hung up, or the other side's stream ended -- preserved
 *
 * From any state, the loss of power leads to "off", and its return from there to "unregistered".
 */
#include "sim/phone/registration.h"

#include <stdio.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/base/station_timer.h"

#define NS_PER_S INT64_C(1000000000)

const struct sdl_state sim_phone_states[PHONE_STATES] = {
	[PHONE_UNPLUGGED] = { .name = "unplugged", .waits = "PhoneInit to say what it is" },
	[PHONE_UNREGISTERED] = { .name = "unregistered", .waits = "" },
	[PHONE_QUEUED] = { .name = "queued", .waits = "its turn, or the loss of the CallManager" },
	[PHONE_REGISTERING] = { "registering", SIG_StationAnswerTimer, PARAM_NONE, "the answer" },
	[PHONE_REGISTERED] = { .name = "registered", .waits = "" },
	[PHONE_TOKEN] = { "token", SIG_StationAnswerTimer, PARAM_NONE, "the answer" },
	[PHONE_UNREGISTERING] = { "unregistering", SIG_StationAnswerTimer, PARAM_NONE,
				  "the answer" },
	[PHONE_PRESERVED] = { .name = "preserved",
			      .waits = "the user or the other side to hang up" },
	[PHONE_OFF] = { .name = "off", .waits = "power" },
};

struct sdl_pid sim_phone_door(struct sdl_process *self, uint8_t node)
{
	const struct sim_phone *phone = sdl_data(self);

	return (struct sdl_pid){
		.node = node, .type = phone->protocol->door, .app = SDL_APP_CALLMANAGER, .inst = 1
	};
}

bool sim_phone_from_station(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sim_phone *phone = sdl_data(self);

	return sdl_pid_equal(sig->from, phone->place.station);
}

bool sim_phone_awaits(struct sdl_process *self, const struct sdl_signal *sig, uint64_t connection)
{
	const struct sim_phone *phone = sdl_data(self);

	return sig->from.node == phone->place.at && connection == phone->connection.number;
}

static int await_answer(struct sdl_process *self, int state)
{
	sdl_timer_start(self, SIG_StationAnswerTimer, sim_connection_answer_ns(self));
	return state;
}

/* On an interrupted path the phone only loses time, and needs no turn for that. */
static int enrol(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	sim_connection_open(self);
	if (sim_srst_active(self))
		sim_srst_send_numbers(self);
	if (sim_connection_reaches(self, phone->place.at))
		phone->protocol->enrol(self);
	else
		sim_place_done(self, &phone->place, false);
	return await_answer(self, PHONE_REGISTERING);
}

int sim_phone_choose(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	if (phone->unplug_due) {
		PhoneUnplug gone = PHONE_UNPLUG__INIT;
		const PhoneRegistration all = PHONE_REGISTRATION__INIT;

		sdl_send(self, sdl_local(self, PHONES_PHONE_INIT), SIG_PhoneRegisterDone, &all);
		gone.phone = phone->name;
		sdl_send(self, sdl_local(self, PHONES_PHONE_INIT), SIG_PhoneUnplugged, &gone);
		return SDL_STOP;
	}
	if (!sim_place_choose(self, &phone->place))
		return PHONE_UNREGISTERED;
	return sim_connection_reaches(self, phone->place.at) ? PHONE_QUEUED : enrol(self);
}

static int unregister(struct sdl_process *self, bool falls_back)
{
	const struct sim_phone *phone = sdl_data(self);

	phone->protocol->unregister(self, falls_back);
	return await_answer(self, PHONE_UNREGISTERING);
}

/* Registered and idle: is there something better to do than to stay? */
int sim_phone_settle_in(struct sdl_process *self, int state)
{
	struct sim_phone *phone = sdl_data(self);

	if (state != PHONE_REGISTERED || !phone->protocol->idle(self))
		return state;
	if (phone->place.reset_due || phone->unplug_due) {
		phone->place.paced = true;
		sim_phone_drop_target(self);
		return unregister(self, false);
	}
	sim_place_improve(self, &phone->place);
	return PHONE_REGISTERED;
}

int sim_phone_settle(struct sdl_process *self)
{
	return sim_phone_settle_in(self, sdl_state(self));
}

int sim_phone_drop_target(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	sim_place_done(self, &phone->place, false);
	sim_place_set(self, &phone->place, &phone->place.target, 0);
	return sdl_state(self) == PHONE_TOKEN ? PHONE_REGISTERED : sdl_state(self);
}

/* The CallManager is gone, whichever way it was noticed. */
int sim_phone_lose(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);
	bool streaming =
		phone->protocol->streaming(self) && !sdl_mutant(self, MUTANT_PHONE_MOVES_STREAMING);

	phone->place.paced = true;
	phone->place.regroups = 0;
	phone->protocol->clear_calls(self, streaming);
	if (!streaming)
		return sim_phone_choose(self);
	sdl_info(self, "CallManager %u is lost: the stream is kept", (unsigned)phone->place.at);
	sim_place_none(self, &phone->place);
	return PHONE_PRESERVED;
}

/* ---- the protocol's answers ---------------------------------------------------------------- */

static void take_group(struct sdl_process *self, const uint32_t *group, size_t group_n)
{
	struct sim_phone *phone = sdl_data(self);
	const uint64_t refused = phone->place.refused;

	if (sim_srst_active(self) || !sim_place_take_group(&phone->place, group, group_n)) {
		phone->place.regroups = 0;
		return;
	}
	if (phone->place.regroups < STATION_PROMPT_MOVES)
		phone->place.regroups++;
	else /* those that have rejected it are asked again only after the retry interval */
		phone->place.refused = refused;
	memset(phone->connection.avoid_until_ns, 0, sizeof(phone->connection.avoid_until_ns));
}

int sim_phone_registered(struct sdl_process *self, struct sdl_pid station, const uint32_t *group,
			 size_t group_n, uint32_t keepalive_s)
{
	struct sim_phone *phone = sdl_data(self);

	phone->refused[0] = '\0';
	phone->lamps = 0; /* the CallManager sends those that are on */
	take_group(self, group, group_n);
	sim_place_registered(self, &phone->place, station, keepalive_s);
	if (phone->place.regroups == STATION_PROMPT_MOVES)
		sdl_timer_start_param(self, SIG_StationTokenTimer, PARAM_STATION_RETRY_INTERVAL);
	/* A better member may have come into service on the way. */
	return sim_phone_settle_in(self, PHONE_REGISTERED);
}

int sim_phone_rejected(struct sdl_process *self, const char *why, const uint32_t *group,
		       size_t group_n)
{
	struct sim_phone *phone = sdl_data(self);

	snprintf(phone->refused, sizeof(phone->refused), "%s", why ? why : "no reason");
	take_group(self, group, group_n);
	phone->place.refused |= PHONE_NODE_BIT(phone->place.at);
	return sim_phone_choose(self);
}

int sim_phone_on_token(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	if (sig->from.node != phone->place.target)
		return PHONE_TOKEN;
	return phone->protocol->idle(self) ? unregister(self, true) : sim_phone_drop_target(self);
}

int sim_phone_token_refused(struct sdl_process *self, const struct sdl_signal *sig, uint32_t wait_s,
			    bool full)
{
	struct sim_phone *phone = sdl_data(self);

	if (sig->from.node != phone->place.target)
		return PHONE_TOKEN;
	/* WAN-08: another member may have room. */
	if (full && sim_srst_active(self)) {
		phone->place.refused |= PHONE_NODE_BIT(phone->place.target);
		return sim_phone_settle_in(self, sim_phone_drop_target(self));
	}
	sim_place_stay(self, &phone->place, (int64_t)wait_s * NS_PER_S / sdl_params(self)->speed);
	return PHONE_REGISTERED;
}

int sim_phone_unregistered(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	phone->protocol->clear_calls(self, false); /* what it was shown of other phones' */
	if (!phone->place.target)
		return sim_place_boot(self, &phone->place) ? PHONE_UNREGISTERED
							   : sim_phone_choose(self);
	sim_place_move(self, &phone->place);
	return enrol(self);
}

int sim_phone_stays(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);

	sim_place_stay(self, &phone->place,
		       param_ns(sdl_params(self), PARAM_STATION_RETRY_INTERVAL));
	return PHONE_REGISTERED;
}

int sim_phone_reset(struct sdl_process *self, const struct sdl_signal *sig, bool restart_only)
{
	struct sim_phone *phone = sdl_data(self);

	if (sim_phone_from_station(self, sig)) {
		phone->place.reset_due = true;
		phone->place.regroups = 0;
		phone->place.starts_anew |= !restart_only;
	}
	return sim_phone_settle(self);
}

/* ---- rows, in their order ------------------------------------------------------------------ */

int sim_phone_on_start(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const struct phones_context *context = sdl_context(self);
	const PhoneStart *start = sig->msg;

	strncpy(phone->name, start->phone, PHONE_NAME_MAX);
	phone->model = (uint16_t)start->model;
	phone->voice.port = start->port;
	phone->voice.device = phone->name;
	phone->protocol->start(self, start);
	sim_place_take_group(&phone->place, start->group, start->n_group);
	sim_place_configure(&phone->place, start->group, start->n_group);
	sdl_label(self, phone->name);
	phone->voice.site = start->wiring ? (uint16_t)start->wiring->site : 0;
	sim_srst_configure(self, start->wiring ? start->wiring->srst : NULL);
	phone->place.paced = context->incarnation > 1;
	return start->wiring && start->wiring->off ? PHONE_OFF : sim_phone_choose(self);
}

/* The plug is pulled with care: no call is cut off by it. */
int sim_phone_on_unplug(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	(void)sig;
	phone->unplug_due = true;
	if (sdl_state(self) == PHONE_UNREGISTERED || sdl_state(self) == PHONE_OFF)
		return sim_phone_choose(self);
	return sim_phone_settle(self);
}

int sim_phone_on_cm_in_service(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const uint8_t node = (uint8_t)((const PhoneCmInService *)sig->msg)->node;
	int state = sdl_state(self);

	phone->place.refused &= ~PHONE_NODE_BIT(node); /* it may have been started anew */
	if (sim_connection_reaches(self, node))
		phone->connection.down &= ~PHONE_NODE_BIT(node);
	sim_srst_interrupted(self, node);
	if ((state != PHONE_UNREGISTERED && state != PHONE_QUEUED) || phone->place.booting)
		return sim_phone_settle(self);
	/* Without a member, `at` ranks last. */
	if (sim_place_rank(&phone->place, node) < sim_place_rank(&phone->place, phone->place.at))
		return sim_phone_choose(self);
	return state;
}

int sim_phone_on_retry(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	(void)sig;
	phone->place.refused = 0;
	return sim_phone_choose(self);
}

int sim_phone_on_grant(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const PhoneRegistration *granted = sig->msg;

	if (granted->node != phone->place.at)
		return sim_phone_on_useless_grant(self, sig);
	if (granted->silent) {
		sim_connection_mark_down(self, phone->place.at);
		return sim_phone_choose(self);
	}
	phone->place.turn = phone->place.at;
	return enrol(self);
}

int sim_phone_on_fallback_grant(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const PhoneRegistration *granted = sig->msg;
	const uint8_t target = phone->place.target;
	bool silent;

	if (granted->node != target)
		return sim_phone_on_useless_grant(self, sig);
	silent = granted->silent || !sim_connection_reaches(self, target);
	if (silent)
		sim_connection_mark_down(self, target);
	if (silent || !phone->protocol->idle(self)) { /* it asks again when it is */
		sim_phone_drop_target(self);
		return sim_phone_on_useless_grant(self, sig);
	}
	phone->place.turn = target;
	phone->protocol->ask_token(self);
	return await_answer(self, PHONE_TOKEN);
}

/* The place in the queue is of no use any more: it is given back. */
int sim_phone_on_useless_grant(struct sdl_process *self, const struct sdl_signal *sig)
{
	const PhoneRegistration *granted = sig->msg;

	if (!granted->silent)
		sdl_send(self, sdl_local(self, PHONES_PHONE_INIT), SIG_PhoneRegisterDone, granted);
	return sdl_state(self);
}

int sim_phone_on_token_retry(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	(void)sig;
	phone->place.refused = 0;
	return sim_phone_settle(self);
}

/* The end of a preserved call: the user has hung up, or the other side has. */
static int end_preserved(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);

	phone->protocol->clear_calls(self, false);
	return sim_phone_choose(self);
}

int sim_phone_on_preserved_stream_stopped(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sim_phone *phone = sdl_data(self);

	(void)sig;
	return phone->voice.receiving ? end_preserved(self) : PHONE_PRESERVED;
}

int sim_phone_on_stream_stopped(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	sim_voice_stopped(self, &phone->voice, sig->msg);
	return sdl_state(self);
}

int sim_phone_on_stream_started(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	(void)sig;
	sim_voice_heard(self, &phone->voice);
	return sdl_state(self);
}

/* The CallManager knows whether that ends the call. */
int sim_phone_on_media_failure(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	(void)sig;
	if (!sdl_pid_none(phone->place.station) && sim_voice_failed(self, &phone->voice))
		phone->protocol->media_failure(self);
	return sdl_state(self);
}

int sim_phone_on_lamp(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	if (sim_phone_from_station(self, sig))
		phone->lamps =
			(uint8_t)(phone->lamps + (((const StationSetLamp *)sig->msg)->on ? 1 : -1));
	return sdl_state(self);
}

/* "registered at 1 (ccm1), call 17 on line 1 connected": what a user sees. */
static void describe(struct sdl_process *self, const PhoneCommand *show, char *buf, size_t size)
{
	const struct sim_phone *phone = sdl_data(self);
	struct sdl_text text = sdl_text_in(buf, size);

	if (!sdl_pid_none(phone->place.station) && sim_srst_active(self)) {
		sdl_text_put(&text, "registered at its SRST router, in fallback");
	} else if (!sdl_pid_none(phone->place.station)) {
		sdl_text_put(&text, "registered at ");
		display_put_node(&text, show, phone->place.station.node);
	} else {
		sdl_text_put(&text,
			     sdl_state(self) == PHONE_OFF ? "unplugged" : "registered nowhere");
	}
	if (phone->lamps && !sdl_pid_none(phone->place.station))
		sdl_text_put(&text, ", message waiting");
	phone->protocol->describe(self, &text);
}

int sim_phone_on_command(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);
	const PhoneCommand *command = sig->msg;
	enum phone_key key = sim_phone_key(command->verb);
	char text[320] = "";
	uint32_t result = CTIERR_SUCCESS;
	int next = sdl_state(self);

	if (sim_phone_audio_command(self, sig))
		return next;
	if (key == KEY_NONE) {
		result = CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE;
		snprintf(text, sizeof(text), "%s", sim_phone_keys());
	} else if (key == KEY_SHOW) {
		describe(self, command, text, sizeof(text));
	} else if (next == PHONE_PRESERVED && key != KEY_HANG_UP) {
		result = CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;
		strcpy(text, "the CallManager is lost: a preserved call can only be ended");
	} else if (next == PHONE_PRESERVED) {
		next = end_preserved(self);
	} else if (next != PHONE_REGISTERED && next != PHONE_TOKEN) {
		result = CTIERR_DEVICE_OUT_OF_SERVICE;
		strcpy(text, next == PHONE_OFF ? "the phone is unplugged"
					       : "the phone is registered nowhere");
	} else {
		result = phone->protocol->press(self, key, command, text, sizeof(text));
		next = sim_phone_settle_in(self, next);
	}
	sim_phone_result(self, sig->from, command->verb, phone->name, result, *text ? text : NULL);
	return next;
}

void sim_phone_about(struct sdl_process *self, struct sdl_text *text)
{
	const struct sim_phone *phone = sdl_data(self);
	const struct phone_place *at = &phone->place;

	sdl_text_put(text, "group");
	for (unsigned i = 0; i < at->group_n; i++)
		sdl_text_put(text, " %u", at->group[i]);
	sdl_text_put(text, "\nat %u\ntarget %u\n", at->at, at->target);
	if (!phone->protocol->idle(self))
		sdl_text_put(text, "busy yes\n");
	if (*phone->refused)
		sdl_text_put(text, "refused %s\n", phone->refused);
	sim_srst_about(self, text);
	phone->protocol->display(self, text);
	if (phone->place.booting)
		sdl_text_put(text, "booting yes\n");
	if (at->at && at->missed)
		sdl_text_put(text, "missed %u\n", at->missed);
	if (at->at && !sim_connection_reaches(self, at->at))
		sdl_text_put(text, "unreachable yes\n");
	for (unsigned i = 0; i < at->group_n; i++) {
		const int64_t left_ns = phone->connection.avoid_until_ns[i] - sdl_now(self);

		if (left_ns > 0 && at->group[i] != at->at)
			sdl_text_put(text, "avoids %u %lld\n", at->group[i], (long long)left_ns);
		if (phone->connection.down & PHONE_NODE_BIT(at->group[i]))
			sdl_text_put(text, "down %u\n", at->group[i]);
	}
}
