/* The progress of simulated phones. Each change of state starts a new deadline. A phone is judged by
 * the group and the router that it has been given; other invariants check that these are right. */
#include "sim/verify/invariants/progress.h"

#include <sys/param.h>

#include "common/base/srst.h"
#include "common/base/station_timer.h"
#include "common/msg/address.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/phone/registration.h"

#define NS_PER_S       INT64_C(1000000000)
#define ANSWER_MIN_NS  (5 * NS_PER_S) /* a phone waits at least so long for a response */
#define SIP_POLL_MAX_S 300

struct subject {
	struct watch *w;
	struct sdl_process *process;
	const struct sim_phone *phone;
	const struct progress_phone *times;
	bool sip;
	uint8_t best; /* the first member that it can reach; 0 = none */
	int64_t since_ns;
};

static bool is_phone(struct sdl_pid pid)
{
	return pid.app == SDL_APP_PHONES &&
	       (pid.type == PHONES_SCCP_PHONE || pid.type == PHONES_SIP_PHONE);
}

/* These recur while nothing changes, so they must not postpone a deadline. */
static bool is_periodic(uint16_t signal)
{
	return signal == SIG_StationKeepAliveTimer || signal == SIG_StationKeepAliveAck ||
	       signal == SIG_SipRegisterOk || signal == SIG_StationPollTimer ||
	       signal == SIG_StationPollAck || signal == SIG_StationSrstTimer ||
	       signal == SIG_StationConnectionMonitorTimer;
}

void progress_phone_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool handled = e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN;
	const struct sdl_pid pid = handled && e->number == SIG_PhoneRegisterReq ? e->from : e->to;
	const struct watch_place *place = is_phone(pid) && (handled || e->kind == SDL_REC_STATE)
						  ? watch_place_of(w, pid)
						  : NULL;
	struct progress_phone *times = place ? &w->progress->phones[place - w->places] : NULL;

	if (!times)
		return;
	if (!handled)
		times->state_ns = w->now_ns;
	if (!handled || !is_periodic(e->number))
		progress_step(w, &times->step_ns);
	else if (e->number == SIG_StationPollAck && e->from.node <= SDL_NODES_MAX)
		times->poll_ns[e->from.node] = w->now_ns;
}

/* ---- paths and timers ---------------------------------------------------------------- */

static enum progress_path path_to(const struct subject *s, uint8_t node)
{
	struct sim_host *host = s->w->host;

	if (sim_wan_between(host, s->phone->voice.site,
			    sim_wan_site_seen(host, node, s->phone->voice.site)))
		return PROGRESS_SILENT;
	return progress_path(s->w, sim_host_program_at(host, SIM_NODE_PHONES, SDL_APP_PHONES), node,
			     SDL_APP_CALLMANAGER);
}

static int64_t scaled_ns(const struct subject *s, int64_t seconds)
{
	return seconds * NS_PER_S / s->w->phone_params.speed;
}

static int64_t retry_ns(const struct subject *s)
{
	return progress_timer(s->w, PARAM_STATION_RETRY_INTERVAL);
}

static int64_t poll_ns(const struct subject *s)
{
	return MAX(retry_ns(s),
		   s->sip ? MIN(progress_timer(s->w, PARAM_SIP_STATION_KEEPALIVE_INTERVAL),
				scaled_ns(s, SIP_POLL_MAX_S))
			  : progress_timer(s->w, PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL));
}

/* No response can be lost in a run that has had only crashes. */
static int64_t answer_ns(const struct subject *s)
{
	if (!s->w->split)
		return 0;
	return MAX(ANSWER_MIN_NS, s->sip ? scaled_ns(s, STATION_SIP_TRANSACTION_S)
					 : progress_timer(s->w, PARAM_STATION_TCP_RETRY_TIME));
}

/* All other phones may be ahead of it in the queue. */
static int64_t turn_ns(const struct subject *s)
{
	const int64_t rate = param_value(&s->w->phone_params, PARAM_STATION_REGISTRATION_RATE);
	const int64_t phones = (int64_t)(s->w->topology->devices_n + s->w->settings_n);

	return rate ? scaled_ns(s, phones) / rate + answer_ns(s) : 0;
}

/* What was left of the Station Failed Node Avoid Time of the best member when the deadline began;
 * negative if it had ended. */
static int64_t avoid_ns(const struct subject *s)
{
	const unsigned rank = sim_place_rank(&s->phone->place, s->best);
	const int64_t left_ns = s->phone->connection.avoid_until_ns[rank] -
				watch_own_ns(s->w, sdl_self(s->process), s->since_ns);

	return MIN(left_ns, progress_timer(s->w, PARAM_STATION_AVOID_TIME));
}

/* ---- invariants ---------------------------------------------------------------------- */

static void expect(const struct subject *s, enum watch_rule rule, bool met, int64_t timers_ns)
{
	if (progress_due(s->w, met, s->since_ns, timers_ns))
		watch_check(s->w, rule, met,
			    "%s is still %s at node %u; its best reachable member is node %u",
			    s->phone->name, sim_phone_states[sdl_state(s->process)].name,
			    s->phone->place.at, s->best);
}

static void check_unregistered(const struct subject *s)
{
	const struct sim_phone *phone = s->phone;
	const int64_t boot_ns =
		phone->place.booting ? progress_timer(s->w, PARAM_STATION_BOOT_TIME) : 0;
	/* The SRST timer may restart the poll timer, and each of them may restart the retry timer. */
	const int64_t polls = phone->connection.down ? 1 + (phone->srst.node != 0) : 0;
	const int64_t retries = phone->place.refused ? 4 : polls;

	if (s->best)
		expect(s, WATCH_PHONE_REGISTERS, false, boot_ns + retries * retry_ns(s));
	else if (phone->srst.node && phone->srst.numbers &&
		 path_to(s, phone->srst.node) == PROGRESS_WORKS)
		expect(s, WATCH_SRST_ENTERS, false,
		       boot_ns + progress_timer(s->w, PARAM_SRST_REGISTRATION_TIME) + retry_ns(s));
}

static void check_fallback(const struct subject *s)
{
	const struct sim_phone *phone = s->phone;
	const bool met = sim_place_rank(&phone->place, phone->place.at) <=
			 sim_place_rank(&phone->place, s->best);
	const bool srst = srst_is_router(phone->place.at);
	int64_t timers_ns = MAX(0, avoid_ns(s)) + poll_ns(s);

	/* A poll may have started it. */
	if (sdl_timer_running(s->process, SIG_StationTokenTimer))
		timers_ns += 2 * retry_ns(s);
	/* However short the duration is, the phone may not look again before its next poll. */
	if (srst)
		timers_ns += MAX(retry_ns(s),
				 phone->srst.monitor_s < 0
					 ? progress_timer(s->w, PARAM_CONNECTION_MONITOR_DURATION)
					 : scaled_ns(s, phone->srst.monitor_s));
	if (phone->place.target)
		timers_ns += turn_ns(s);
	expect(s, srst ? WATCH_SRST_LEAVES : WATCH_PHONE_FALLS_BACK, met, timers_ns);
	if (srst)
		watch_check(s->w, WATCH_SRST_LEAVES, true, "in time");
}

static void check_standby(const struct subject *s, uint8_t node)
{
	const int64_t since_ns =
		MAX(MAX(s->w->progress->settled_ns, s->times->state_ns), s->times->poll_ns[node]);

	watch_check(s->w, WATCH_PHONE_STANDBY, !progress_due(s->w, false, since_ns, poll_ns(s)),
		    "%s has had no answer to a poll from node %u", s->phone->name, node);
}

static void check_registered(const struct subject *s)
{
	const struct phone_place *place = &s->phone->place;

	/* PHONE_LEAVES covers a CallManager that is silent. */
	expect(s, srst_is_router(place->at) ? WATCH_SRST_ENTERS : WATCH_PHONE_REGISTERS,
	       path_to(s, place->at) != PROGRESS_REFUSED, 0);
	if (s->best && s->phone->protocol->idle(s->process))
		check_fallback(s);
	for (unsigned i = 0; i < place->group_n; i++)
		if (place->group[i] != place->at && path_to(s, place->group[i]) == PROGRESS_WORKS)
			check_standby(s, place->group[i]);
}

static void check_phone(void *arg, struct sdl_process *process)
{
	struct watch *w = arg;
	const struct sdl_pid pid = sdl_self(process);
	const struct watch_place *place = is_phone(pid) ? watch_place_of(w, pid) : NULL;
	struct subject s = { .w = w, .process = process, .phone = sdl_data(process) };

	if (!place)
		return;
	s.times = &w->progress->phones[place - w->places];
	s.sip = pid.type == PHONES_SIP_PHONE;
	s.since_ns = MAX(w->progress->settled_ns, s.times->step_ns);
	for (unsigned i = 0; i < s.phone->place.group_n && !s.best; i++)
		if (path_to(&s, s.phone->place.group[i]) == PROGRESS_WORKS)
			s.best = s.phone->place.group[i];
	switch (sdl_state(process)) {
	case PHONE_UNREGISTERED:
		check_unregistered(&s);
		break;
	case PHONE_REGISTERED:
		check_registered(&s);
		break;
	case PHONE_QUEUED:
		expect(&s, WATCH_PHONE_REGISTERS, false, turn_ns(&s));
		break;
	case PHONE_OFF:
		expect(&s, WATCH_PHONE_REGISTERS, sim_host_is_unplugged(w->host, s.phone->name), 0);
		break;
	case PHONE_PRESERVED:
		break;
	default:
		expect(&s, WATCH_PHONE_REGISTERS, false, answer_ns(&s));
		break;
	}
}

void progress_phone_check(struct watch *w)
{
	const struct sim_program *phones = progress_running(w, SIM_NODE_PHONES, SDL_APP_PHONES);

	if (phones && w->progress->settled)
		sdl_program_each(sim_host_running(w->host, phones), check_phone, w);
}
