/* SIPD: one SIP trunk on one node. It pings the destinations, raises the alarms of the trunk's
 * service state, and creates a SIPCdpc for each outgoing call. A reset drops the trunk's calls and
 * stops it for RESET_NS. */
#include "callmanager/trunk/trunk.h"

#include <stdio.h>
#include <string.h>

#include "callmanager/route/facts.h"
#include "callmanager/route/trunk_plan.h"
#include "callmanager/trunk/sip_cdpc.h"
#include "callmanager/wire/wire.h"
#include "sdl/view/text.h"

enum { INITIAL = 0, RUNNING = 1, RESETTING = 2 };

#define RESET_NS INT64_C(2000000000)

static const struct sdl_state states[] = {
	[INITIAL] = { "initial", 0, PARAM_NONE, "its name, sent with its creation" },
	[RUNNING] = { "running", 0, PARAM_NONE, "" },
	[RESETTING] = { "resetting", 0, PARAM_NONE, "the end of its reset, for 2 s" },
};

static sdl_handler on_start, on_config, on_setup, on_ping_due, on_ping_response, on_reset,
	on_config_in_reset, on_reset_over;

static const struct sdl_row rows[] = {
	{ INITIAL, SIG_CcTrunkConfigInd, on_start, TO(RUNNING) | TO_STOP },
	{ RUNNING, SIG_CcTrunkConfigInd, on_config, TO_STOP },
	{ RUNNING, SIG_CcSetupReq, on_setup, 0 },
	{ RUNNING, SIG_SipOptionsPingTimer, on_ping_due, 0 },
	{ RUNNING, SIG_SipWireResponse, on_ping_response, 0 },
	{ RUNNING, SIG_CcResetInd, on_reset, TO(RESETTING) },
	{ RESETTING, SIG_CcTrunkConfigInd, on_config_in_reset, TO_STOP },
	{ RESETTING, SIG_SipTrunkResetTimer, on_reset_over, TO(RUNNING) | TO_STOP },
	{ RESETTING, SIG_CcSetupReq, on_setup, 0 }, /* it was queued; its SIPCdpc reroutes it */
	{ RESETTING, SIG_SipWireResponse, sdl_ignore, 0 },
	{ RESETTING, SIG_CcResetInd, sdl_ignore, 0 },
};

#define T2_MS	  4000
#define TEXT_SIZE 64 /* of a destination; a longer host name is cut */

/* The local reason codes of the alarms. A larger reason is a SIP status. */
enum { REASON_TIMEOUT = 1, REASON_NO_CONNECTION = 2 };

enum health { UNKNOWN, UP, DOWN };

struct destination {
	struct sdl_address address;
	char text[TEXT_SIZE];
	enum health health;
	uint32_t reason;     /* why it is down */
	const char *refusal; /* why nothing may be sent to the address, or NULL */
	struct sdl_pid ping; /* the transaction in progress */
	int64_t checked_ns;  /* when the last ping ended */
	int64_t changed_ns;
};

struct sipd {
	const char *name; /* the label */
	struct destination destination[CM_TRUNK_DESTINATIONS_MAX];
	size_t n;
	bool ping, udp;
	bool reported; /* an alarm has the present state */
};

bool cm_trunks_exist(const struct sdl_process *self)
{
	const struct cm_trunk *trunk;

	for (uint32_t at = 0; (trunk = cm_trunk_plan_next(cm_context(self)->trunk_plan, &at));)
		if (trunk->runs_here && !trunk->config->gateway)
			return true;
	return cm_trunk_plan_calls(cm_context(self)->trunk_plan)->n > 0;
}

void cm_trunks_start(struct sdl_process *self)
{
	struct cm_trunk *trunk;

	for (uint32_t at = 0; (trunk = cm_trunk_plan_next(cm_context(self)->trunk_plan, &at));) {
		CcRouteStep ind = CC_ROUTE_STEP__INIT;

		if (!trunk->runs_here || trunk->config->gateway || !sdl_pid_none(trunk->sipd))
			continue;
		trunk->sipd = sdl_create(self, &cm_sipd);
		ind.trunk = trunk->config->name;
		sdl_send(self, trunk->sipd, SIG_CcTrunkConfigInd, &ind);
	}
}

/* NULL if the trunk no longer runs here; a CcTrunkConfigInd is then on its way. */
static struct cm_trunk *trunk_of(struct sdl_process *self)
{
	const struct sipd *d = sdl_data(self);
	struct cm_trunk *trunk = cm_trunk_plan_find(cm_context(self)->trunk_plan, d->name);

	return trunk && sdl_pid_equal(trunk->sipd, sdl_self(self)) ? trunk : NULL;
}

/* ---- the service state ---------------------------------------------------------------------- */

static size_t count(const struct sipd *d, enum health health)
{
	size_t n = 0;

	for (size_t i = 0; i < d->n; i++)
		n += d->destination[i].health == health;
	return n;
}

static const char *service(const struct sipd *d)
{
	if (count(d, DOWN) == d->n)
		return "none";
	if (count(d, DOWN))
		return "partial";
	return count(d, UNKNOWN) ? "unknown" : "full";
}

static void put_reason(struct sdl_text *text, const struct destination *to)
{
	if (to->refusal)
		sdl_text_put(text, " %s", to->refusal);
	else if (to->reason == REASON_TIMEOUT)
		sdl_text_put(text, " no response");
	else if (to->reason == REASON_NO_CONNECTION)
		sdl_text_put(text, " no connection");
	else
		sdl_text_put(text, " responds with %u", to->reason);
}

static void facts(struct sdl_process *self, struct sdl_facts *f)
{
	const struct sipd *d = sdl_data(self);

	SDL_FACT(f, SETTING, NULL, CM_FACT_SIPD, d->name, sdl_self(self).node, (unsigned)d->n,
		 d->udp, d->ping);
	for (unsigned i = 0; i < d->n; i++)
		SDL_FACT(f, SETTING, NULL, CM_FACT_DESTINATION, i, d->name,
			 d->destination[i].address.ip, d->destination[i].address.port);
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	static const char *const words[] = { [UNKNOWN] = "unknown", [UP] = "up", [DOWN] = "down" };
	const struct sipd *d = sdl_data(self);

	sdl_text_put(text, "service %s\nping %s\n", service(d), d->ping ? "on" : "off");
	if (sdl_state(self) == RESETTING)
		sdl_text_put(text, "resetting 1\n");
	for (const struct destination *to = d->destination; to < d->destination + d->n; to++) {
		sdl_text_put(text, "destination %s %s %lld", to->text, words[to->health],
			     (long long)to->changed_ns);
		if (to->health == DOWN)
			put_reason(text, to);
		sdl_text_put(text, "\n");
	}
}

#define PEERS_SIZE (CM_TRUNK_DESTINATIONS_MAX * (TEXT_SIZE + sizeof("; remote=503, ")))

static const char *list_peers(const struct sipd *d, bool down, char list[PEERS_SIZE])
{
	struct sdl_text text = sdl_text_in(list, PEERS_SIZE);

	for (const struct destination *to = d->destination; to < d->destination + d->n; to++) {
		if ((to->health == DOWN) != down)
			continue;
		if (*list)
			sdl_text_put(&text, "; ");
		if (down)
			sdl_text_put(&text, "%s=%u, ", to->reason < 100 ? "local" : "remote",
				     to->reason);
		sdl_text_put(&text, "%s", to->text);
	}
	return list;
}

static void report(struct sdl_process *self)
{
	struct sipd *d = sdl_data(self);
	char up[PEERS_SIZE] = "", down[PEERS_SIZE] = "";
	struct alarm_param params[3] = { { "DeviceName", d->name } };
	enum alarm_id alarm = ALARM_SIPTrunkPartiallyISV;
	size_t n = 1;

	if (*list_peers(d, false, up))
		params[n++] = (struct alarm_param){ "AvailableRemotePeers", up };
	if (*list_peers(d, true, down))
		params[n++] = (struct alarm_param){ "UnavailableRemotePeersWithReasonCode", down };
	if (!*up)
		alarm = ALARM_SIPTrunkOOS;
	else if (!*down)
		alarm = ALARM_SIPTrunkISV;
	sdl_alarm(self, alarm, params, n);
	d->reported = true;
}

/* No alarm is raised while a first ping is outstanding, because it may change the state at once. */
static void publish(struct sdl_process *self, struct cm_trunk *trunk)
{
	const struct sipd *d = sdl_data(self);

	trunk->down = 0;
	for (size_t i = 0; i < d->n; i++)
		trunk->down |= (uint32_t)(d->destination[i].health == DOWN) << i;
	if (!d->reported && (!count(d, UNKNOWN) || (!d->ping && count(d, DOWN))))
		report(self);
}

/* ---- OPTIONS ping --------------------------------------------------------------------------- */

/* The interval between retries doubles up to T2, and one more interval follows the last retry. */
static uint32_t ping_timeout_ms(const TrunkConfig *config)
{
	uint32_t total_ms = 0, interval_ms = config->ping_retry_ms;

	for (uint32_t i = 0; i <= config->ping_retries; i++) {
		total_ms += interval_ms;
		interval_ms = 2 * interval_ms < T2_MS ? 2 * interval_ms : T2_MS;
	}
	return total_ms;
}

static void send_ping(struct sdl_process *self, const TrunkConfig *config, struct destination *to)
{
	const struct wire_target target = { .handler = cm_context(self)->sip_handler,
					    .flow = { .tcp = !config->udp, .remote = to->address },
					    .label = config->name,
					    .t1_ms = config->ping_retry_ms,
					    .timeout_ms = ping_timeout_ms(config) };
	WireMessage request = WIRE_MESSAGE__INIT;

	request.method = WIRE_METHOD__WIRE_OPTIONS;
	request.has_max_forwards = true; /* 0: the next hop must answer itself */
	to->ping = wire_request(self, &target, &request);
}

/* Sends the pings that are due, and sets the timer for the next one. */
static void ping(struct sdl_process *self, const TrunkConfig *config)
{
	struct sipd *d = sdl_data(self);
	int64_t next_ns = INT64_MAX;

	for (struct destination *to = d->destination; d->ping && to < d->destination + d->n; to++) {
		const int64_t interval_s =
			to->health == UP ? config->ping_up_s : config->ping_down_s;
		const int64_t due_ns =
			to->checked_ns + interval_s * 1000000000 / sdl_params(self)->speed;

		if (to->refusal || !sdl_pid_none(to->ping))
			continue;
		if (to->health == UNKNOWN || due_ns <= sdl_now(self))
			send_ping(self, config, to);
		else if (due_ns < next_ns)
			next_ns = due_ns;
	}
	if (next_ns == INT64_MAX)
		sdl_timer_stop(self, SIG_SipOptionsPingTimer);
	else
		sdl_timer_start(self, SIG_SipOptionsPingTimer, next_ns - sdl_now(self));
}

/* 0 if the destination is up. */
static uint32_t reason_of(const SipWireResponse *res)
{
	if (!res->message)
		return res->status == 408 ? REASON_TIMEOUT : REASON_NO_CONNECTION;
	return res->status == 408 || res->status == 503 ? res->status : 0;
}

/* ---- handlers ------------------------------------------------------------------------------- */

static struct destination new_destination(struct sdl_process *self, const struct cm_trunk *trunk,
					  size_t i)
{
	struct destination to = { .address = trunk->destination[i], .changed_ns = sdl_now(self) };

	if (to.address.ip)
		sdl_address_text(to.address, to.text);
	else
		snprintf(to.text, sizeof(to.text), "%.50s:%u",
			 trunk->config->destination[i]->address, to.address.port);
	to.refusal = to.address.ip ? sdl_destination_refusal(self, to.address)
				   : "host names are not resolved; use an IPv4 address";

	if (to.refusal) {
		to.health = DOWN;
		to.reason = REASON_NO_CONNECTION;
	}
	return to;
}

/* A destination keeps its state unless the way in which it is pinged has changed, or the user has
 * allowed it. */
static void configure(struct sdl_process *self, const struct cm_trunk *trunk)
{
	struct sipd *d = sdl_data(self);
	const struct sipd before = *d;
	const bool same_ping = d->ping == trunk->config->ping && d->udp == trunk->config->udp;

	d->ping = trunk->config->ping;
	d->udp = trunk->config->udp;
	d->n = trunk->destinations_n;
	d->reported = d->reported && same_ping && d->n == before.n;
	for (size_t i = 0; i < d->n; i++) {
		size_t k = same_ping ? 0 : before.n;

		d->destination[i] = new_destination(self, trunk, i);
		while (k < before.n &&
		       strcmp(before.destination[k].text, d->destination[i].text) != 0)
			k++;
		if (k < before.n && before.destination[k].refusal == d->destination[i].refusal)
			d->destination[i] = before.destination[k];
		else
			d->reported = false;
	}
}

/* The state is unknown until one of the other alarms follows. */
static void announce(struct sdl_process *self, const struct cm_trunk *trunk)
{
	char address[SDL_ADDRESS_SIZE];
	const struct alarm_param params[] = { { "DeviceName", trunk->config->name },
					      { "IPAddress", address } };

	sdl_address_text((struct sdl_address){ .ip = trunk->destination[0].ip }, address);
	sdl_alarm(self, ALARM_SIPStarted, params, trunk->destination[0].ip ? 2 : 1);
}

static int on_start(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sipd *d = sdl_data(self);
	const CcRouteStep *ind = sig->msg;

	d->name = sdl_label(self, ind->trunk);
	return on_config(self, sig);
}

static int on_config(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sipd *d = sdl_data(self);
	struct cm_trunk *trunk = trunk_of(self);
	const bool reported = d->reported;

	(void)sig;
	if (!trunk) {
		sdl_alarm(self, ALARM_SIPStopped, &(struct alarm_param){ "DeviceName", d->name },
			  1);
		return SDL_STOP;
	}
	configure(self, trunk);
	if (sdl_state(self) != RUNNING || reported != d->reported)
		announce(self, trunk);
	publish(self, trunk);
	ping(self, trunk->config);
	return RUNNING;
}

static int on_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_relay(self, sdl_create(self, &cm_sip_cdpc), sig);
	return sdl_state(self);
}

static int on_ping_due(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cm_trunk *trunk = trunk_of(self);

	(void)sig;
	if (trunk)
		ping(self, trunk->config);
	return RUNNING;
}

static int on_ping_response(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sipd *d = sdl_data(self);
	struct cm_trunk *trunk = trunk_of(self);
	const uint32_t reason = reason_of(sig->msg);
	const enum health health = reason ? DOWN : UP;

	for (struct destination *to = d->destination; to < d->destination + d->n; to++) {
		if (!sdl_pid_equal(to->ping, sig->from))
			continue;
		if (to->health != health) {
			to->changed_ns = sdl_now(self);
			d->reported = false;
		}
		to->health = health;
		to->reason = reason;
		to->ping = (struct sdl_pid){ 0 };
		to->checked_ns = sdl_now(self);
	}
	if (trunk) {
		publish(self, trunk);
		ping(self, trunk->config);
	}
	return RUNNING;
}

/* A restart does the same. The destinations are forgotten, so that each is pinged again afterward. */
static int on_reset(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sipd *d = sdl_data(self);
	struct cm_trunk *trunk = trunk_of(self);

	(void)sig;
	if (!trunk)
		return RUNNING;
	trunk->resetting = true;
	d->n = 0;
	d->reported = false;
	cm_trunk_calls_drop(self, sdl_self(self));
	sdl_alarm(self, ALARM_SIPStopped, &(struct alarm_param){ "DeviceName", d->name }, 1);
	sdl_timer_stop(self, SIG_SipOptionsPingTimer);
	sdl_timer_start(self, SIG_SipTrunkResetTimer, RESET_NS / sdl_params(self)->speed);
	return RESETTING;
}

/* The configuration is read when the reset ends. */
static int on_config_in_reset(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return trunk_of(self) ? RESETTING : SDL_STOP;
}

static int on_reset_over(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_trunk *trunk = trunk_of(self);

	if (!trunk)
		return SDL_STOP;
	trunk->resetting = false;
	return on_config(self, sig);
}

const struct sdl_type cm_sipd = {
	.name = "SIPD",
	.number = CM_SIPD,
	.size = sizeof(struct sipd),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.about = about,
	.facts = facts,
};
