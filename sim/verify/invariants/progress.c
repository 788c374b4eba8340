/* The model of paths and deadlines, and the progress of links and of call routing. */
#include "sim/verify/invariants/progress.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/db/db.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sim/host/barrier.h"
#include "sim/host/fault/power.h"
#include "sim/verify/invariants/watch_app_private.h"

#define TRANSIT_NS	   INT64_C(250000000)  /* far more than any exchange that needs no timer */
#define HELLO_NS	   INT64_C(1000000000) /* a link that is down is tried at this interval */
#define HALF_OPEN_TIMEOUTS 10
#define PPM		   1000000.0

struct watch_progress *watch_progress_new(const struct watch *w)
{
	return checked_calloc(1, sizeof(struct watch_progress) +
					 w->topology->devices_n * sizeof(struct progress_phone));
}

/* ---- the model ----------------------------------------------------------------------- */

static bool is_running(const struct sim_program *p)
{
	return p && p->state == SIM_READY && !p->ordered && !p->ending;
}

struct sim_program *progress_running(const struct watch *w, uint8_t node, uint16_t app)
{
	struct sim_program *p = sim_host_program_at(w->host, node, app);

	return is_running(p) && sim_host_running(w->host, p) ? p : NULL;
}

static bool is_slow(const struct watch *w, const char *a, const char *b)
{
	for (const struct watch_line *l = w->lines; l && l < w->lines + w->lines_n; l++)
		if (l->slow && ((!strcmp(l->a, a) && !strcmp(l->b, b)) ||
				(!strcmp(l->a, b) && !strcmp(l->b, a))))
			return true;
	return false;
}

static enum progress_path path_to(const struct watch *w, const struct sim_program *from,
				  const struct sim_program *to)
{
	if (!to || is_slow(w, from->name, to->name))
		return PROGRESS_UNSURE;
	if (to->state == SIM_FROZEN || sim_host_is_blocked(w->host, from, to) ||
	    sim_host_is_blocked(w->host, to, from))
		return PROGRESS_SILENT;
	if (to->state == SIM_DOWN || sim_host_start_pending(w->host, to))
		return PROGRESS_REFUSED;
	return is_running(to) ? PROGRESS_WORKS : PROGRESS_UNSURE;
}

enum progress_path progress_path(const struct watch *w, const struct sim_program *from,
				 uint8_t node, uint16_t app)
{
	return path_to(w, from, sim_host_program_at(w->host, node, app));
}

int64_t progress_timer(const struct watch *w, enum param_id id)
{
	return param_ns(&w->phone_params, id);
}

bool progress_due(struct watch *w, bool met, int64_t since_ns, int64_t timers_ns)
{
	struct watch_progress *g = w->progress;
	const int64_t due_ns =
		since_ns + TRANSIT_NS + (int64_t)((double)timers_ns * PPM / (PPM + g->slowest_ppm));

	if (!met && due_ns > g->now_ns)
		g->next_ns = MIN(g->next_ns, due_ns);
	return due_ns <= g->now_ns;
}

void progress_step(struct watch *w, int64_t *when_ns)
{
	*when_ns = MAX(*when_ns, w->now_ns);
	w->progress->next_ns = MIN(w->progress->next_ns, w->now_ns + TRANSIT_NS);
}

/* ---- links --------------------------------------------------------------------------- */

static bool keeps_link(const struct sim_program *cm, const struct sim_program *peer)
{
	if (cm->app != SDL_APP_CALLMANAGER || cm == peer || cm->removed || peer->removed)
		return false;
	return peer->app == SDL_APP_PHONES ||
	       (!srst_is_router(cm->node) && !srst_is_router(peer->node) &&
		(peer->app == SDL_APP_CALLMANAGER || peer->app == SDL_APP_CTIMANAGER));
}

static int64_t detection_ns(const struct watch *w)
{
	return progress_timer(w, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT) + HELLO_NS;
}

static bool is_linked(const struct watch *w, const struct sim_program *p,
		      const struct sim_program *peer)
{
	return sdl_program_linked(sim_host_running(w->host, p), peer->node, peer->app);
}

static void check_link(struct watch *w, const struct sim_program *p, const struct sim_program *peer)
{
	struct watch_progress *g = w->progress;
	const enum progress_path path = path_to(w, p, peer);
	const bool works = path == PROGRESS_WORKS, met = works == is_linked(w, p, peer);
	const int64_t retry_ns = progress_timer(w, PARAM_SDL_LINK_TCP_RETRY_TIME);
	int64_t timers_ns = path == PROGRESS_SILENT || w->split ? detection_ns(w) : 0;

	if (path == PROGRESS_SILENT && watch_link_outlasts_silence(p->app, peer->app))
		return;
	g->settled &= met && path != PROGRESS_UNSURE;
	/* A hello may have been lost, or the peer may not have noticed yet that the link is broken. */
	if (works && !met)
		timers_ns = is_linked(w, peer, p) ? detection_ns(w) : (1 + w->split) * HELLO_NS;
	/* After a cut in one direction, the sender still hears hellos, or has heard them lately. */
	if (path == PROGRESS_SILENT && !met &&
	    (is_running(peer) ||
	     (peer->state == SIM_STARTING && sim_host_running(w->host, peer))) &&
	    !is_linked(w, peer, p) && !sim_host_is_blocked(w->host, peer, p))
		timers_ns *= HALF_OPEN_TIMEOUTS;
	if (path == PROGRESS_SILENT && retry_ns &&
	    (sim_host_is_blocked(w->host, p, peer) || sim_host_is_blocked(w->host, peer, p)))
		timers_ns = MAX(retry_ns, progress_timer(w, PARAM_SDL_LINK_KEEPALIVE_INTERVAL)) +
			    HELLO_NS;
	if (path != PROGRESS_UNSURE &&
	    progress_due(w, met, works ? g->settled_ns : g->paths_ns, timers_ns))
		watch_check(w, works ? WATCH_LINK_RETURNS : WATCH_LINK_LOST, met,
			    "the link from %s to %s is still %s service", p->name, peer->name,
			    works ? "out of" : "in");
}

/* ---- calls --------------------------------------------------------------------------- */

static bool has_number(const struct sim_device *d, const DaRes *m)
{
	for (const struct sim_line *l = d->lines; l < d->lines + d->lines_n; l++)
		if (!strcmp(l->dn, m->dn) &&
		    !strcmp(l->partition ? l->partition : "", m->partition ? m->partition : ""))
			return true;
	return false;
}

/* MED-07: a port that no application has registered may take no calls. */
static bool takes_calls(const struct watch *w, const struct watch_station *s)
{
	for (struct watch_app *a = w->apps; a && s->device->kind == SIM_PORT; a = a->next) {
		const struct app_device *d = watch_device_named(a, s->device->name);

		if (d && !a->extended && d->service == TOLD_IN_SERVICE && d->node == s->pid.node)
			return !w->split && w->now_ns - w->progress->device_ns > TRANSIT_NS;
	}
	return s->device->kind != SIM_PORT;
}

/* This check uses only the log, so it waits until a link would have shown a fault. */
static void check_route(struct watch *w, uint8_t node, const DaRes *m)
{
	const struct watch_progress *g = w->progress;
	const int64_t calm_ns = MAX(MAX(g->fault_ns, g->link_ns), w->delayed_ns) +
				(w->split ? 2 * detection_ns(w) : 0);
	const bool unregistered =
		m->result == DA_RESULT__DA_NONE || m->result == DA_RESULT__DA_FORWARD;

	for (size_t i = 0; i < w->lines_n; i++)
		if (w->lines[i].slow)
			return;
	for (const struct watch_station *s = w->stations; s && s < w->stations + w->stations_n; s++)
		if (s->serves && w->now_ns > MAX(calm_ns, s->since_ns) + TRANSIT_NS &&
		    (s->pid.node == node ||
		     (g->linked[node] >> s->pid.node & g->linked[s->pid.node] >> node & 1)) &&
		    has_number(s->device, m) && takes_calls(w, s))
			watch_check(w, WATCH_CALL_ROUTED,
				    !unregistered || watch_lines_changed(w, s->device),
				    "node %u treats %s as unregistered, but %s is at node %u", node,
				    m->dn, s->device->name, s->pid.node);
}

/* ---- entries and checks -------------------------------------------------------------- */

/* Nodes may have parameters of their own in a database, and --busy delays programs at random. */
static bool is_predictable(const struct watch *w)
{
	return w->phone_params.speed && !w->administered_ns && !w->topology->from_database &&
	       sim_host_is_virtual(w->host) && !sim_host_options(w->host)->busy_ns;
}

static void on_fault(struct watch *w, const struct sim_fault *f)
{
	struct watch_progress *g = w->progress;
	int64_t unsure_ns = 0;

	progress_step(w, &g->fault_ns);
	if (!w->phone_params.speed)
		return;
	if (sim_fault_def(f->kind)->target == FAULT_ON_DATABASE) {
		unsure_ns = 2 * progress_timer(w, PARAM_DATABASE_POLL_INTERVAL);
		g->database_ns = w->now_ns;
	}
	/* Only a later heartbeat reveals a frame that was lost with its connection. */
	if (sim_fault_has(f, FAULT_DISCONNECTS))
		unsure_ns = detection_ns(w);
	if (sim_fault_has(f, FAULT_DISCONNECTS) && (strstr(f->a, "app:") || strstr(f->b, "app:")))
		g->dropped_ns = w->now_ns;
	g->unsure_ns = MAX(g->unsure_ns, w->now_ns + unsure_ns);
}

static void on_link(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_progress *g = w->progress;

	progress_step(w, &g->link_ns);
	if (e->app == SDL_APP_CALLMANAGER && e->to.app == e->app && e->node <= SDL_NODES_MAX &&
	    e->to.node <= SDL_NODES_MAX)
		g->linked[e->node] = (g->linked[e->node] & ~(UINT64_C(1) << e->to.node)) |
				     (uint64_t)(e->state == 1) << e->to.node;
}

void watch_progress_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_progress *g = w->progress;
	const bool server = e->app == SDL_APP_CALLMANAGER && e->node <= SDL_NODES_MAX;

	if (e->kind == SDL_REC_FAULT) {
		on_fault(w, &w->fault);
	} else if (e->kind == SDL_REC_START || e->kind == SDL_REC_END) {
		progress_step(w, &g->fault_ns);
		if (server)
			g->linked[e->node] = 0;
	} else if (e->kind == SDL_REC_LINK) {
		on_link(w, e);
	} else if (e->app == SDL_APP_PHONES) {
		progress_phone_entry(w, e);
	} else if (e->kind == SDL_REC_SIGNAL && e->number == SIG_DaRes && server) {
		ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

		if (m && ((const DaRes *)m)->dn && is_predictable(w))
			check_route(w, e->node, (const DaRes *)m);
		sdl_fields_free(&m);
	} else {
		progress_cti_entry(w, e);
	}
}

void watch_progress_look(struct watch *w)
{
	struct watch_progress *g = w->progress;
	struct sim_program *p;
	size_t n;

	g->now_ns = sim_host_now(w->host);
	if (g->now_ns < g->next_ns)
		return;
	g->next_ns = INT64_MAX;
	if (!is_predictable(w))
		return;
	g->paths_ns = MAX(MAX(g->fault_ns, g->unsure_ns), w->delayed_ns);
	g->slowest_ppm = 0;
	p = sim_host_programs(w->host, &n);
	for (size_t i = 0; i < n; i++) {
		g->paths_ns = MAX(g->paths_ns, p[i].since_ns);
		g->slowest_ppm = MIN(g->slowest_ppm, p[i].skew_ppm);
	}
	if (!progress_due(w, false, g->paths_ns, 0))
		return;
	g->settled_ns = MAX(g->paths_ns, g->link_ns);
	g->settled = true;
	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < n && is_running(&p[i]); k++)
			if (keeps_link(&p[i], &p[k]) || keeps_link(&p[k], &p[i]))
				check_link(w, &p[i], &p[k]);
	/* Without its database, a program may be unable to accept anything. */
	if (sim_host_damaged(w->host) & DB_LOCKED)
		return;
	progress_cti_check(w);
	progress_phone_check(w);
}
