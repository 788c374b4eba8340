/* Who holds whom for alive: links, heartbeats. */
#include "sim/verify/invariants/watch_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/hash.h"
#include "common/msg/address.h"
#include "ctimanager/client/provider.h"
#include "ctimanager/process.h"
#include "sdl/view/fields.h"

#define HANDLER_READY 6 /* of a CTIHandler: its provider is open */
/* What a program's own clock says is rounded each time that it is worked out. */
#define ROUNDED_NS 1000

struct program {
	uint8_t node;
	uint16_t app;
	int64_t frozen_ns; /* since; 0 = it is not */
	int64_t runs_ns;   /* since it was started or thawed */
};

/* A link as one side holds it. */
#define LATEST 64 /* enough for the longest batch of requests */

struct link {
	uint8_t node, peer_node;
	uint16_t app, peer_app;
	bool up;
	uint64_t latest[LATEST]; /* what came last while it was up, in a ring */
	unsigned next;
};

/* Who hears heartbeats: a CTIHandler its application, a CtiProvider its CTIManager. */
struct hearer {
	struct sdl_pid pid;
	int64_t interval_ns;
	int64_t heard_ns; /* by its own clock */
	int64_t sent_ns;  /* its last heartbeat or the login, likewise */
};

struct watch_lives {
	struct program *programs;
	size_t programs_n;
	struct link *links;
	size_t links_n;
	struct hearer *hearers;
	size_t hearers_n;
	/* The handler that runs. */
	struct sdl_pid running;
	uint16_t handling;
	int64_t silence_ns; /* of a heartbeat timer */
	int64_t interval_ns;
	bool must_end, may_end; /* that timer */
	bool told;		/* the handler has sent ProviderClosed */
};

struct watch_lives *watch_lives_new(void)
{
	return checked_calloc(1, sizeof(struct watch_lives));
}

void watch_lives_free(struct watch_lives *l)
{
	free(l->programs);
	free(l->links);
	free(l->hearers);
	free(l);
}

static bool is_of(struct sdl_pid pid, uint8_t node, uint16_t app)
{
	return pid.node == node && pid.app == app;
}

void watch_life_gone(struct watch_lives *l, uint8_t node, uint16_t app)
{
	for (size_t i = l->programs_n; i > 0; i--)
		if (l->programs[i - 1].node == node && l->programs[i - 1].app == app)
			l->programs[i - 1] = l->programs[--l->programs_n];
	for (size_t i = l->links_n; i > 0; i--)
		if (l->links[i - 1].node == node && l->links[i - 1].app == app)
			l->links[i - 1] = l->links[--l->links_n];
	for (size_t i = l->hearers_n; i > 0; i--)
		if (is_of(l->hearers[i - 1].pid, node, app))
			l->hearers[i - 1] = l->hearers[--l->hearers_n];
	l->must_end = false;
	l->running = (struct sdl_pid){ 0 };
}

/* ---- links ------------------------------------------------------------------------------- */

static struct program *program_at(struct watch_lives *l, uint8_t node, uint16_t app)
{
	for (size_t i = 0; i < l->programs_n; i++)
		if (l->programs[i].node == node && l->programs[i].app == app)
			return &l->programs[i];
	l->programs = watch_more(l->programs, l->programs_n, sizeof(*l->programs));
	l->programs[l->programs_n].node = node;
	l->programs[l->programs_n].app = app;
	return &l->programs[l->programs_n++];
}

static struct link *link_of(struct watch_lives *l, uint8_t node, uint16_t app, struct sdl_pid peer)
{
	for (size_t i = 0; i < l->links_n; i++) {
		struct link *k = &l->links[i];

		if (k->node == node && k->app == app && k->peer_node == peer.node &&
		    k->peer_app == peer.app)
			return k;
	}
	return NULL;
}

static void link_changed(struct watch_lives *l, const struct sdl_record_entry *e)
{
	struct link *k = link_of(l, e->node, e->app, e->to);

	if (!k) {
		l->links = watch_more(l->links, l->links_n, sizeof(*l->links));
		k = &l->links[l->links_n++];
		k->node = e->node;
		k->app = e->app;
		k->peer_node = e->to.node;
		k->peer_app = e->to.app;
	}
	k->up = e->state == 1;
}

/* The link timeout, whatever the speed, with a margin for the interval and the frames on their way. */
static int64_t silent_ns(const struct watch *w)
{
	struct param_set params;

	sim_host_params(w->host, 0, &params);
	return param_ns(&params, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT) +
	       2 * param_ns(&params, PARAM_SDL_LINK_KEEPALIVE_INTERVAL);
}

/* Who has run all the time must have noticed. */
static void was_silent(struct watch *w, const struct program *p)
{
	struct watch_lives *l = w->lives;
	int64_t since = p->frozen_ns, limit_ns = since ? silent_ns(w) : 0;

	if (!since || w->now_ns - since < limit_ns)
		return;
	for (size_t i = 0; i < l->links_n; i++) {
		const struct link *k = &l->links[i];
		const struct program *q;

		if (k->peer_node != p->node || k->peer_app != p->app ||
		    watch_link_outlasts_silence(k->app, k->peer_app))
			continue;
		q = program_at(l, k->node, k->app);
		if (q->frozen_ns || q->runs_ns > w->now_ns - limit_ns)
			continue;
		watch_check(w, WATCH_LINK_SILENT, !k->up,
			    "node %u application %u keeps its link to node %u application %u, "
			    "frozen for %lld ms",
			    k->node, k->app, k->peer_node, k->peer_app,
			    (long long)(w->now_ns - since) / 1000000);
	}
}

void watch_life_struck(struct watch *w, bool frozen, uint8_t node, uint16_t app)
{
	struct program p = *program_at(w->lives, node, app);

	if (frozen) {
		program_at(w->lives, node, app)->frozen_ns = w->now_ns;
		return;
	}
	was_silent(w, &p);
	program_at(w->lives, node, app)->frozen_ns = 0;
	program_at(w->lives, node, app)->runs_ns = w->now_ns;
}

static bool came_in_time(const struct link *k, uint64_t what)
{
	bool found = k->up;

	for (size_t i = 0; i < LATEST && !found; i++)
		found = k->latest[i] == what;
	return found;
}

/* Who took a signal from the link may have relayed it to another process of its program when the link ended
 * in that very moment. It is handled there: who gets it watches the peer, and is told. */
static void came_in(struct watch *w, const struct sdl_record_entry *e)
{
	struct link *k = link_of(w->lives, e->node, e->app, e->from);
	uint64_t what;

	if (!k || signal_def(e->number)->reach != REACH_LINK)
		return;
	what = hash64(e->number, e->payload, e->payload_len);
	watch_check(w, WATCH_LINK_OVER, came_in_time(k, what),
		    "node %u application %u handled %s from node %u application %u after the link "
		    "closed",
		    e->node, e->app, signal_def(e->number)->name, e->from.node, e->from.app);
	if (k->up)
		k->latest[k->next++ % LATEST] = what;
}

/* ---- heartbeats -------------------------------------------------------------------------- */

static struct hearer *hearer_of(struct watch_lives *l, struct sdl_pid pid)
{
	for (size_t i = 0; i < l->hearers_n; i++)
		if (sdl_pid_equal(l->hearers[i].pid, pid))
			return &l->hearers[i];
	l->hearers = watch_more(l->hearers, l->hearers_n, sizeof(*l->hearers));
	l->hearers[l->hearers_n].pid = pid;
	return &l->hearers[l->hearers_n++];
}

static bool is_handler(struct sdl_pid pid)
{
	return pid.app == SDL_APP_CTIMANAGER && pid.type == CTIM_CTI_HANDLER;
}

static bool is_provider(struct sdl_pid pid)
{
	return pid.app == SDL_APP_CTI && pid.type == CTI_TYPE_PROVIDER;
}

/* The interval that was granted. */
static void granted(struct watch *w, const struct sdl_record_entry *e, struct sdl_pid pid)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const Response *r = (const Response *)m;

	if (r && r->has_heartbeat_s && r->heartbeat_s)
		hearer_of(w->lives, pid)->interval_ns =
			(int64_t)r->heartbeat_s * 1000000000 / sim_host_options(w->host)->speed;
	sdl_fields_free(&m);
}

static void timer_fires(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_lives *l = w->lives;
	const struct hearer *h = hearer_of(l, e->to);
	bool open = is_handler(e->to) ? e->state == HANDLER_READY : e->state == PROVIDER_IN_SERVICE;
	int64_t ran_ns;

	l->silence_ns = watch_own_ns(w, e->to, e->time_ns) - h->heard_ns;
	if (!open || !h->interval_ns)
		return;
	l->interval_ns = h->interval_ns;
	l->may_end = l->silence_ns + ROUNDED_NS >= 2 * h->interval_ns;
	/* A CTIManager that stood still meanwhile listens once more. */
	ran_ns = program_at(l, e->to.node, e->to.app)->runs_ns;
	if (is_provider(e->to) && watch_own_ns(w, e->to, ran_ns) <= h->heard_ns)
		watch_check(
			w, WATCH_HEARTBEATS, l->silence_ns <= 3 * h->interval_ns,
			"node %u: an application stays with a CTIManager after %lld ms of silence",
			e->node, (long long)(l->silence_ns / 1000000));
	l->must_end =
		is_handler(e->to) && l->may_end && watch_own_ns(w, e->to, ran_ns) <= h->heard_ns;
}

static void heartbeat_sent(struct watch *w, const struct sdl_record_entry *e)
{
	struct hearer *h = hearer_of(w->lives, e->from);
	int64_t now_ns = watch_own_ns(w, e->from, e->time_ns), gap_ns = now_ns - h->sent_ns;

	if (h->sent_ns && h->interval_ns)
		watch_check(w, WATCH_HEARTBEATS,
			    gap_ns >= h->interval_ns / 2 &&
				    (w->split || gap_ns <= h->interval_ns + h->interval_ns / 10),
			    "node %u: %s after %lld ms; the interval is %lld ms", e->node,
			    signal_def(e->number)->name, (long long)(gap_ns / 1000000),
			    (long long)(h->interval_ns / 1000000));
	h->sent_ns = now_ns;
}

static void ends_on_timer(struct watch *w, enum watch_rule rule)
{
	const struct watch_lives *l = w->lives;

	watch_check(w, WATCH_NO_TIMEOUT, w->split, "node %u: heartbeats have stopped",
		    l->running.node);
	if (l->interval_ns)
		watch_check(w, rule, l->may_end,
			    "node %u: application declared dead after %lld ms of silence; the "
			    "interval is %lld ms",
			    l->running.node, (long long)(l->silence_ns / 1000000),
			    (long long)(l->interval_ns / 1000000));
}

/* ---- entries ----------------------------------------------------------------------------- */

static void handler_done(struct watch *w)
{
	struct watch_lives *l = w->lives;

	if (l->must_end)
		watch_check(w, WATCH_APP_SILENT, false,
			    "node %u: application not declared dead after %lld ms of silence; the "
			    "interval is %lld ms",
			    l->running.node, (long long)(l->silence_ns / 1000000),
			    (long long)(l->interval_ns / 1000000));
	l->must_end = false;
	l->interval_ns = 0;
}

static void begins(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_lives *l = w->lives;

	handler_done(w);
	l->running = e->to;
	l->handling = e->number;
	l->told = false;
	if (e->kind == SDL_REC_IN)
		came_in(w, e);
	if (e->kind == SDL_REC_IN && (is_handler(e->to) || is_provider(e->to)))
		hearer_of(l, e->to)->heard_ns = watch_own_ns(w, e->to, e->time_ns);
	if (e->number == SIG_Response && is_provider(e->to))
		granted(w, e, e->to);
	if (e->number == SIG_CtiHeartbeatTimer || e->number == SIG_ClientHeartbeatTimer)
		timer_fires(w, e);
}

static void changes(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_lives *l = w->lives;
	bool own = sdl_pid_equal(e->to, l->running);

	if (is_provider(e->to) ? e->state == PROVIDER_IN_SERVICE
			       : is_handler(e->to) && e->state == HANDLER_READY) {
		struct hearer *h = hearer_of(l, e->to);

		h->heard_ns = h->sent_ns = watch_own_ns(w, e->to, e->time_ns);
	}
	if (own && is_provider(e->to) && e->number == PROVIDER_IN_SERVICE &&
	    l->handling == SIG_ClientHeartbeatTimer)
		ends_on_timer(w, WATCH_APP_STAYS);
}

static void ends(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_lives *l = w->lives;
	struct hearer *h;

	if (!is_handler(e->to) && !is_provider(e->to))
		return;
	if (sdl_pid_equal(e->to, l->running) && l->handling == SIG_CtiHeartbeatTimer) {
		ends_on_timer(w, WATCH_APP_LIVES);
		watch_check(w, WATCH_HEARTBEATS, l->told,
			    "node %u: a silent application was dropped without ProviderClosed",
			    e->node);
	}
	if (l->must_end)
		watch_check(w, WATCH_APP_SILENT, true, "declared dead");
	l->must_end = false;
	h = hearer_of(l, e->to); /* may move the list */
	*h = l->hearers[--l->hearers_n];
}

void watch_life_entry(struct watch *w, const struct sdl_record_entry *e)
{
	switch (e->kind) {
	case SDL_REC_START:
		program_at(w->lives, e->node, e->app)->runs_ns = e->time_ns;
		break;
	case SDL_REC_SIGNAL:
	case SDL_REC_IN:
		begins(w, e);
		break;
	case SDL_REC_LOST:
		w->lives->told |= e->number == SIG_ProviderClosed;
		break;
	case SDL_REC_OUT:
		w->lives->told |= e->number == SIG_ProviderClosed;
		if (e->number == SIG_Response && is_handler(e->from))
			granted(w, e, e->from);
		if (e->number == SIG_Heartbeat || e->number == SIG_ServerHeartbeat)
			heartbeat_sent(w, e);
		break;
	case SDL_REC_LINK:
		link_changed(w->lives, e);
		break;
	case SDL_REC_STATE:
		changes(w, e);
		break;
	case SDL_REC_STOPPED:
		ends(w, e);
		break;
	default:
		break;
	}
}
