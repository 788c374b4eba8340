/* When phones leave a CallManager, return to it and are given up. All limits follow from the
 * parameters that the phones program has logged, so they apply only if no CallManager has others. */
#include "sim/verify/invariants/watch_private.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/srst.h"
#include "common/base/station_timer.h"
#include "sdl/view/fields.h"
#include "sim/phone/sccp_phone.h"
#include "sim/phone/sip_phone.h"

#define NS_PER_MS	INT64_C(1000000)
#define SIP_POLL_MAX_NS (300000 * NS_PER_MS)
#define SLACK_NS	(100 * NS_PER_MS)

bool watch_link_outlasts_silence(uint16_t app, uint16_t peer_app)
{
	return app == SDL_APP_PHONES || peer_app == SDL_APP_PHONES;
}

static int64_t interval_ns(const struct watch *w, const struct watch_keepalive *k)
{
	return param_ns(&w->phone_params, k->sip ? PARAM_SIP_STATION_KEEPALIVE_INTERVAL
						 : PARAM_STATION_KEEPALIVE_INTERVAL);
}

static int64_t retransmit_ns(const struct watch *w, const struct watch_keepalive *k)
{
	return k->sip ? 1000 * NS_PER_MS * STATION_SIP_TRANSACTION_S / w->phone_params.speed
		      : param_ns(&w->phone_params, PARAM_STATION_TCP_RETRY_TIME);
}

/* From the first unanswered keepalive until the phone leaves a hung CallManager. */
static int64_t patience_ns(const struct watch *w, const struct watch_keepalive *k)
{
	const int64_t most = param_value(&w->phone_params, PARAM_STATION_KEEPALIVES_MISSED_MAX);

	return k->sip ? retransmit_ns(w, k) : (most > 1 ? most - 1 : 1) * interval_ns(w, k);
}

/* A node can have values of its own, and a phone takes its interval from its node. */
static void note_timers(struct watch *w, const struct param_set *params)
{
	static const enum param_id timers[WATCH_KEEPALIVE_TIMERS] = {
		PARAM_STATION_KEEPALIVE_INTERVAL,    PARAM_SIP_STATION_KEEPALIVE_INTERVAL,
		PARAM_STATION_KEEPALIVES_MISSED_MAX, PARAM_STATION_TCP_RETRY_TIME,
		PARAM_SDL_LINK_KEEPALIVE_TIMEOUT,
	};
	struct watch_keepalive_timers *first = &w->keepalive_timers;

	for (size_t i = 0; i < WATCH_KEEPALIVE_TIMERS; i++) {
		const int64_t value = param_value(params, timers[i]);

		if (!first->known)
			first->value[i] = value;
		else if (first->value[i] != value)
			first->differ = true;
	}
	first->known = true;
}

static void read_params(struct param_set *params, const struct sdl_record_entry *e)
{
	char why[200];

	param_set_defaults(params);
	param_set_read(params, (const char *)e->payload, e->payload_len, why, sizeof(why));
}

static const char *name_of(const struct watch *w, const struct watch_place *p)
{
	return w->topology->devices[p - w->places].name;
}

static void gives_up(struct watch *w, const struct sdl_record_entry *e, struct watch_place *p,
		     int64_t now_ns)
{
	struct watch_keepalive *k = &p->keepalive;
	const bool hung = e->number == SIG_StationSilenceTimer;
	const int64_t waited_ns = now_ns - (hung ? k->asked_ns : k->heard_ns);
	const int64_t due_ns = hung ? patience_ns(w, k) : retransmit_ns(w, k);
	const bool waited = w->keepalive_timers.differ || waited_ns + SLACK_NS >= due_ns;

	watch_check(w, WATCH_PHONE_WAITS, (k->asked_ns || !hung) && waited,
		    "%s leaves node %u after %lld ms", name_of(w, p), p->node,
		    (long long)(waited_ns / NS_PER_MS));
	k->lost |= UINT64_C(1) << p->node;
	/* The path of an unanswered keepalive may have been interrupted since. */
	k->hung = hung && !k->sip && !w->phones_isolated ? p->node : 0;
	k->left_ns = now_ns;
}

/* A timer that expires during a freeze is handled at the thaw. If that is soon, its next period
 * counts from its expiry, which is not logged. */
static void recurs(struct watch *w, const struct sdl_record_entry *e, int64_t *last_ns,
		   int64_t period_ns)
{
	const int64_t now_ns = watch_own_ns(w, e->to, e->time_ns);

	if (*last_ns && w->troubled_ns != w->now_ns && !w->administered_ns &&
	    !w->keepalive_timers.differ && !sim_host_options(w->host)->busy_ns)
		watch_check(w, WATCH_PHONE_INTERVALS,
			    llabs(now_ns - *last_ns - period_ns) < NS_PER_MS,
			    "%s of %s expires after %lld ms", signal_def(e->number)->name,
			    name_of(w, watch_place_of(w, e->to)),
			    (long long)((now_ns - *last_ns) / NS_PER_MS));
	*last_ns = w->troubled_ns == w->now_ns ? 0 : now_ns;
}

static void handles(struct watch *w, const struct sdl_record_entry *e, struct watch_place *p)
{
	struct watch_keepalive *k = &p->keepalive;
	const int64_t now_ns = watch_own_ns(w, e->to, e->time_ns);
	const int64_t delta_ns = param_ns(&w->phone_params, PARAM_SIP_STATION_KEEPALIVE_DELTA);

	k->sip = e->to.type == PHONES_SIP_PHONE;
	switch (e->number) {
	case SIG_StationRegisterAck:
	case SIG_StationKeepAliveAck:
	case SIG_SipRegisterOk:
		k->heard_ns = now_ns;
		k->asked_ns = 0;
		break;
	case SIG_StationKeepAliveTimer:
		k->asked_ns = k->asked_ns ? k->asked_ns : now_ns;
		recurs(w, e, &k->sent_ns,
		       interval_ns(w, k) - k->sip * MIN(delta_ns, interval_ns(w, k) / 2));
		break;
	case SIG_StationPollTimer:
		if (p->node && !srst_is_router(p->node))
			recurs(w, e, &k->polled_ns,
			       k->sip ? MIN(interval_ns(w, k),
					    SIP_POLL_MAX_NS / w->phone_params.speed)
				      : param_ns(&w->phone_params,
						 PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL));
		break;
	case SIG_StationSilenceTimer:
	case SIG_StationRetransmitTimer:
		gives_up(w, e, p, now_ns);
		break;
	case SIG_StationPollAck:
		k->lost &= ~(UINT64_C(1) << e->from.node);
		break;
	default:
		break;
	}
}

static void sends(struct watch *w, const struct sdl_record_entry *e, struct watch_place *p)
{
	const struct watch_keepalive *k = &p->keepalive;
	const int64_t since_ns = watch_own_ns(w, e->from, e->time_ns) - k->left_ns;

	watch_check(w, WATCH_UNPLUGGED, !k->off_ns, "%s sends %s while it is unplugged",
		    name_of(w, p), signal_def(e->number)->name);
	if (e->number != SIG_StationRegisterTokenReq && e->number != SIG_SipToken)
		return;
	watch_check(w, WATCH_PHONE_RETURNS, !(k->lost >> e->to.node & 1),
		    "%s returns to node %u, which has not answered a poll", name_of(w, p),
		    e->to.node);
	watch_check(w, WATCH_PHONE_RETURNS,
		    e->to.node != k->hung || watch_regrouped(w) ||
			    since_ns >= param_ns(&w->phone_params, PARAM_STATION_AVOID_TIME),
		    "%s returns to node %u, which it left %lld ms ago", name_of(w, p), e->to.node,
		    (long long)(since_ns / NS_PER_MS));
}

static void check_state(void *w, struct sdl_process *process)
{
	const struct sim_phone *p = sdl_data(process);
	const struct phones_context *context = sdl_context(process);
	const int type = sdl_self(process).type, state = sdl_state(process);
	const char *has = "";

	if ((type != PHONES_SCCP_PHONE && type != PHONES_SIP_PHONE) || state == PHONE_UNPLUGGED)
		return;
	if (state == PHONE_REGISTERED || state == PHONE_TOKEN || state == PHONE_UNREGISTERING) {
		if (*p->refused || p->place.refused >> p->place.target & 1)
			has = "a rejection";
		if (!srst_is_router(p->place.at) &&
		    (p->srst.answers_since_ns[0] ||
		     sdl_timer_running(process, SIG_StationSrstTimer) ||
		     sdl_timer_running(process, SIG_StationConnectionMonitorTimer)))
			has = "an SRST timer";
	} else if (p->place.target || sdl_timer_running(process, SIG_StationTokenTimer)) {
		has = "a fallback";
	} else if (!sdl_pid_none(p->place.station) ||
		   (p->place.at && state != PHONE_QUEUED && state != PHONE_REGISTERING)) {
		has = "a connection";
	} else if (type == PHONES_SIP_PHONE ? ((const struct sip_phone *)p)->calls_n
					    : ((const struct sccp_phone *)p)->calls_n) {
		has = state == PHONE_PRESERVED ? "" : "a call";
	} else if (!p->place.paced && (p->place.booting || context->incarnation > 1)) {
		has = "an exemption from the Station Registration Rate";
	}
	watch_check(w, WATCH_PHONE_STATE, !*has, "%s is %s, but has %s", p->name,
		    sim_phone_states[state].name, has);
}

void watch_keepalive_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool out = e->kind == SDL_REC_OUT;
	struct watch_place *p;

	if (e->kind == SDL_REC_PARAMS) {
		read_params(&w->phone_params, e);
		note_timers(w, &w->phone_params);
		for (int sip = 0; sip < 2; sip++) {
			const struct watch_keepalive k = { .sip = sip };

			w->phone_limit_ns[sip] = interval_ns(w, &k) + patience_ns(w, &k);
		}
	}
	w->phones_isolated |= e->number == SIG_SimNetwork && e->kind == SDL_REC_IN;
	p = w->phone_params.speed ? watch_place_of(w, out ? e->from : e->to) : NULL;
	if (!p)
		return;
	w->phone_states_changed |= e->kind == SDL_REC_STATE;
	if (e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN)
		handles(w, e, p);
	else if (out && e->to.app == SDL_APP_CALLMANAGER && e->number != SIG_StationPathLost)
		sends(w, e, p);
	else if (e->kind == SDL_REC_STATE && e->state == PHONE_OFF)
		p->keepalive = (struct watch_keepalive){ .sip = p->keepalive.sip,
							 .off_ns = e->time_ns,
							 .off_node = p->node };
	else if (e->kind == SDL_REC_STATE)
		p->keepalive.off_ns = p->keepalive.sent_ns = p->keepalive.polled_ns = 0;
}

/* Whether the phone was unplugged after it had registered, and the station must know that by now. */
static bool is_unplugged(const struct watch *w, const struct watch_station *s)
{
	const struct watch_keepalive *k = &w->places[s->device - w->topology->devices].keepalive;

	return k->off_ns && k->off_node == s->pid.node && k->off_ns > s->since_ns &&
	       w->now_ns > MAX(MAX(k->off_ns, w->troubled_ns), w->delayed_ns) + SLACK_NS &&
	       !watch_troubled(w) && !sim_host_options(w->host)->busy_ns;
}

static void check_ringing(struct watch *w, const struct sdl_record_entry *e,
			  const struct watch_station *s)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const CcCallInd *ind = (const CcCallInd *)m;

	watch_check(w, WATCH_NO_RINGBACK,
		    ind->kind != CALL_IND_KIND__CALL_STATE ||
			    ind->call->state != CTI_CALL_STATE__ACCEPTED,
		    "a call rings at %s, which is unplugged", s->device->name);
	sdl_fields_free(&m);
}

void watch_keepalive_station_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool out = e->kind == SDL_REC_OUT && e->to.app == SDL_APP_PHONES &&
			 e->number != SIG_StationPathProbe;

	if (e->kind == SDL_REC_PARAMS && !srst_is_router(e->node)) {
		struct param_set params;

		read_params(&params, e);
		note_timers(w, &params);
	}
	if (!out && (e->kind != SDL_REC_SIGNAL || e->number != SIG_CcCallInd))
		return;
	for (size_t i = 0; i < w->stations_n; i++) {
		struct watch_station *s = &w->stations[i];

		if (!sdl_pid_equal(s->pid, out ? e->from : e->to) || !s->device ||
		    !is_unplugged(w, s))
			continue;
		if (!out)
			check_ringing(w, e, s);
		else if (!s->unsent_ns)
			s->unsent_ns = w->now_ns;
	}
}

static void look_at_station(struct watch *w, const struct watch_station *s)
{
	const struct watch_keepalive *k = &w->places[s->device - w->topology->devices].keepalive;
	const int64_t limit_ns = k->sip ? interval_ns(w, k) + 1000 * NS_PER_MS *
								      STATION_SIP_GRACE_S /
								      w->phone_params.speed
					: w->phone_limit_ns[0];
	const int64_t link_ns =
		s->unsent_ns ? param_ns(&w->phone_params, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT) : 0;
	const int64_t since_ns = MAX(MAX(k->off_ns, w->troubled_ns), w->delayed_ns);

	/* A skewed clock runs a few percent slow. */
	if (s->unsent_ns && !watch_troubled(w))
		watch_check(w, WATCH_SEND_FAILS,
			    w->now_ns - MAX(s->unsent_ns, w->troubled_ns + link_ns) <=
				    retransmit_ns(w, k) * 11 / 10 + SLACK_NS,
			    "node %u still has %s, %lld ms after a failed send", s->pid.node,
			    s->device->name, (long long)((w->now_ns - s->unsent_ns) / NS_PER_MS));
	if (k->off_ns && !watch_troubled(w))
		watch_check(w, WATCH_UNPLUGGED,
			    w->now_ns - since_ns <= limit_ns + limit_ns / 10 + SLACK_NS,
			    "node %u still has %s, unplugged for %lld ms", s->pid.node,
			    s->device->name, (long long)((w->now_ns - k->off_ns) / NS_PER_MS));
}

void watch_keepalive_look(struct watch *w)
{
	const struct sdl_pid phones = { .node = SIM_NODE_PHONES, .app = SDL_APP_PHONES };
	const struct sim_program *program;
	int64_t now_ns, since_ns;

	/* Most turns only pass a heartbeat, which is not logged and changes nothing below. */
	if (w->phones_seen_ns == w->now_ns)
		return;
	w->phones_seen_ns = w->now_ns;
	program = sim_host_program_at(w->host, phones.node, phones.app);
	if (!w->phone_params.speed || !program)
		return;
	/* Once for all new entries, because it examines every phone as it is now. */
	if (w->phone_states_changed && sim_host_running(w->host, program))
		sdl_program_each(sim_host_running(w->host, program), check_state, w);
	w->phone_states_changed = false;
	if (program->state != SIM_READY || w->keepalive_timers.differ)
		return;
	now_ns = watch_own_ns(w, phones, w->now_ns);
	since_ns = watch_own_ns(w, phones, program->since_ns);
	for (size_t i = 0; i < w->topology->devices_n; i++) {
		const struct watch_place *p = &w->places[i];
		const struct watch_keepalive *k = &p->keepalive;
		const int64_t silent_ns = now_ns - MAX(k->heard_ns, since_ns);

		if (p->node)
			watch_check(w, WATCH_PHONE_LEAVES,
				    silent_ns <= w->phone_limit_ns[k->sip] + SLACK_NS,
				    "%s stays with node %u after %lld ms of silence", name_of(w, p),
				    p->node, (long long)(silent_ns / NS_PER_MS));
	}
	for (size_t i = 0; i < w->stations_n; i++)
		if (w->stations[i].serves && w->stations[i].device)
			look_at_station(w, &w->stations[i]);
}

bool watch_phones_astray(const struct watch *w)
{
	for (size_t i = 0; w->split && i < w->stations_n; i++) {
		const struct watch_station *s = &w->stations[i];

		if (s->serves && s->device && sim_device_simulated(s->device) &&
		    watch_phone_node(w, s->device) != s->pid.node)
			return true;
	}
	return false;
}
