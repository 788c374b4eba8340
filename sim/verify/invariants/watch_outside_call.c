/* Compares each call of an outside peer with its leg in CallManager. */
#include <stdlib.h>
#include <string.h>

#include "callmanager/call/leg.h"
#include "sim/phone/phones.h"
#include "sim/verify/invariants/watch_outside.h"
#include "sim/verify/invariants/watch_private.h"

/* A SIP transaction can take 32 s, and one change of a call needs two in a row at most. */
#define AGREE_NS INT64_C(70000000000)

/* The calls that the two sides have. Their RTP addresses tell which belong together. */
struct both_sides {
	struct watch *w;
	const struct phones_context *phones;
	struct sim_outside_view *views;
	size_t views_n;
	struct sdl_process **legs;
	size_t legs_n;
	struct outside_suspect *suspects;
	size_t suspects_n;
};

static void collect(void *arg, struct sdl_process *process)
{
	struct both_sides *b = arg;
	struct sdl_pid pid = sdl_self(process);
	struct sim_outside_view view;

	if (pid.app == SDL_APP_CALLMANAGER && pid.type == CM_LINE_CDPC) {
		const struct leg *leg = sdl_data(process);

		if (!leg->is || !leg->is->outside)
			return;
		b->legs = watch_more(b->legs, b->legs_n, sizeof(struct sdl_process *));
		b->legs[b->legs_n++] = process;
	}
	for (unsigned i = 0;
	     sdl_process_type(process) == &sim_outside_peer && sim_outside_view(process, i, &view);
	     i++) {
		b->views = watch_more(b->views, b->views_n, sizeof(*b->views));
		b->views[b->views_n++] = view;
		b->phones = sdl_context(process);
	}
}

/* The parties of the relay that stands between a trunk's leg and its far end, or NULL. */
static const MtpStreams *relayed(const struct both_sides *b, const struct leg *leg)
{
	for (size_t i = 0; i < MTP_CALLS_MAX && leg->media.port > UINT16_MAX - 4 * MTP_CALLS_MAX;
	     i++)
		if (sdl_pid_equal(b->phones->mtp[i].leg, leg->device))
			return &b->phones->mtp[i].parties;
	return NULL;
}

static bool same_call(const struct both_sides *b, const struct sim_outside_view *view,
		      struct sdl_process *process)
{
	const struct leg *leg = sdl_data(process);
	const MtpStreams *relay = relayed(b, leg);

	return view->node == sdl_self(process).node &&
	       view->own.ip == (relay ? relay->outside_ip : leg->media.ip) &&
	       view->own.port == (relay ? relay->outside_port : leg->media.port);
}

/* Returns how the peer's call differs from its leg, or NULL. */
static const char *difference(const struct both_sides *b, const struct sim_outside_view *view,
			      struct sdl_process *process)
{
	const struct leg *leg = sdl_data(process);
	const struct leg_media *m = &leg->media;
	bool flows = m->sending && !m->local_hold && !m->remote_hold;
	const MtpStreams *relay = relayed(b, leg);
	/* A relay's port for the far end is just below that for the other party. */
	const uint32_t host = (relay ? m->ip : m->peer_ip) & 255,
		       port = relay ? m->port - 2 : m->peer_port;

	if (sdl_state(process) != LEG_ACTIVE10 && sdl_state(process) != LEG_HOLD)
		return NULL;
	if (!view->connected)
		return flows ? "is connected, but the peer still waits for a message" : NULL;
	if (view->hold != m->local_hold)
		return view->hold ? "is held only at the peer" : "is held only in CallManager";
	if (m->remote_hold && view->streaming)
		return "is held by the other party, but the peer still sends";
	if (flows && !view->streaming)
		return "has media in CallManager, but not at the peer";
	if (flows && (view->remote.port != port || (view->remote.ip & 255) != host ||
		      (relay && (relay->app_ip != m->peer_ip || relay->app_port != m->peer_port))))
		return "has its audio sent to the wrong address";
	return NULL;
}

static void judge(struct both_sides *b, struct sdl_pid pid, const char *name, const char *what)
{
	const struct watch_outside *o = &b->w->outside;
	struct outside_suspect suspect = { pid, what, b->w->now_ns };

	for (size_t i = 0; i < o->suspects_n; i++)
		if (sdl_pid_equal(o->suspects[i].pid, pid) && o->suspects[i].what == what)
			suspect = o->suspects[i];
	watch_check(b->w, WATCH_OUTSIDE_AGREES, b->w->now_ns - suspect.since_ns < AGREE_NS,
		    "a call of %s %s", name, what ? what : "");
	if (!what)
		return;
	b->suspects = watch_more(b->suspects, b->suspects_n, sizeof(*b->suspects));
	b->suspects[b->suspects_n++] = suspect;
}

static void judge_leg(struct both_sides *b, struct sdl_process *process)
{
	const struct leg *leg = sdl_data(process);
	bool excused = watch_outside_may_lose_bye(b->w) || !leg->media.sending;
	const char *what = excused ? NULL : "exists only in CallManager";

	/* A peer that has forgotten the call can use its RTP address for a new one. */
	for (size_t i = 0; i < b->views_n; i++)
		if (same_call(b, &b->views[i], process) &&
		    !watch_outside_forgot(b->w, b->views[i].name, sdl_self(process)))
			what = difference(b, &b->views[i], process);
	judge(b, sdl_self(process), leg->is->device, what);
}

static void judge_view(struct both_sides *b, const struct sim_outside_view *view)
{
	const struct sim_program *p =
		sim_host_program_at(b->w->host, view->node, SDL_APP_CALLMANAGER);
	/* A preserved call has lost its leg. */
	bool agrees = !view->connected || b->w->split || !p || p->incarnation > 1 ||
		      p->state != SIM_READY;

	for (size_t i = 0; i < b->legs_n; i++) {
		const struct leg *leg = sdl_data(b->legs[i]);

		/* A leg learns the address only when it opens its channel. */
		agrees = agrees || same_call(b, view, b->legs[i]) ||
			 (!leg->media.sending && !strcmp(leg->is->device, view->name));
	}
	judge(b, view->dialog, view->name, agrees ? NULL : "exists only at the peer");
}

void watch_outside_look(struct watch *w)
{
	struct both_sides b = { .w = w };
	size_t n;
	struct sim_program *p = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n && w->outside.listeners_n && !watch_troubled(w); i++)
		if (sim_host_running(w->host, &p[i]))
			sdl_program_each(sim_host_running(w->host, &p[i]), collect, &b);
	for (size_t i = 0; i < b.legs_n; i++)
		judge_leg(&b, b.legs[i]);
	for (size_t i = 0; i < b.views_n; i++)
		judge_view(&b, &b.views[i]);
	free(w->outside.suspects);
	w->outside.suspects = b.suspects;
	w->outside.suspects_n = b.suspects_n;
	free(b.views);
	free((void *)b.legs);
}

bool watch_outside_suspects(const struct watch *w)
{
	return w->outside.suspects_n > 0;
}
