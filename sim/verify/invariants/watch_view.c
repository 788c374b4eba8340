#include "sim/verify/invariants/watch_view.h"

#include <string.h>
#include <sys/param.h>

#include "callmanager/feature/park_slot.h"
#include "callmanager/station/appearance.h"
#include "common/base/same_text.h"
#include "common/msg/cti_relay.h"
#include "ctimanager/client/program.h"
#include "ctimanager/device.h"
#include "ctimanager/handler.h"
#include "sdl/view/fields.h"
#include "sim/host/barrier.h"
#include "sim/verify/invariants/progress.h"

#define QUIET_NS INT64_C(3000000)

/* An application, and a CallManager that its CTIManager hears. */
struct viewer {
	struct watch *w;
	struct watch_app *app;
	uint32_t provider;
	const struct sim_program *ctimanager, *callmanager;
	size_t parked; /* at that CallManager */
};

bool watch_is_station(struct sdl_pid pid)
{
	return pid.app == SDL_APP_CALLMANAGER &&
	       (pid.type == CM_STATION_D || pid.type == CM_SIP_STATION_D ||
		pid.type == CM_CTI_STATION_D);
}

void watch_view_entry(struct watch *w, const struct sdl_record_entry *e)
{
	w->view.active_ns = MAX(w->view.active_ns, e->time_ns);
	watch_relay_entry(w, e);
	if (e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN)
		return;
	if (e->number == SIG_ServerHeartbeat && watch_app_at(w, e->node))
		watch_app_at(w, e->node)->heard_ns = e->time_ns;
	if (watch_is_station(e->to) && e->number != SIG_StationKeepAlive &&
	    e->number != SIG_SipRegisterRefresh)
		w->view.changed = true;
	if (e->app == SDL_APP_CTI && e->to.type == APP_CTI_APPLICATION)
		w->view.changed = true;
	watch_event_entry(w, e);
	watch_screen_entry(w, e);
}

/* Whether both programs run and have received what the other has sent. arrived_ns is the last time
 * at which that is known to have been so. */
static bool is_drained(const struct watch *w, const struct sim_program *a,
		       const struct sim_program *b, int64_t arrived_ns)
{
	int64_t since_ns = MAX(w->progress->unsure_ns, w->delayed_ns);

	if (!a || !b || progress_path(w, a, b->node, b->app) != PROGRESS_WORKS)
		return false;
	if (a->app == SDL_APP_CTIMANAGER && /* it may have just started */
	    !sdl_program_linked(sim_host_running(w->host, a), b->node, b->app))
		return false;
	if (!w->split)
		return true;
	since_ns = MAX(since_ns, sim_host_path_since(w->host, a, b));
	since_ns = MAX(since_ns, sim_host_path_since(w->host, b, a));
	/* A connection is flushed by its heartbeats, and a link by its keepalives. */
	return arrived_ns > since_ns + QUIET_NS ||
	       (a->app != SDL_APP_CTI &&
		sim_host_now(w->host) >
			since_ns + 2 * progress_timer(w, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT));
}

/* ---- calls --------------------------------------------------------------------------- */

static void check_stream(const struct viewer *v, const struct app_view *c, const char *direction,
			 const struct app_stream *told, bool on, uint32_t ip, uint32_t port)
{
	if (told->known)
		watch_check(v->w, WATCH_VIEW,
			    told->on == on && (!on || (told->ip == ip && told->port == port)),
			    "%s: %s %s%s, but the events of call %llx say otherwise", v->app->name,
			    c->last->device, on ? "is " : "is not ", direction,
			    (unsigned long long)c->last->call_handle);
}

/* `own` is NULL for a call of another device. */
static void check_call(const struct viewer *v, const CtiCallNotify *is, const char *device,
		       const struct cm_station_call *own, bool alone)
{
	const uint64_t handle =
		(uint64_t)(v->provider - 1) << 56 | (uint64_t)v->callmanager->node << 32 | is->ci;
	const struct app_view *c = watch_view_of(v->app, handle);
	CallEvent e = CALL_EVENT__INIT;
	char told[150], real[150];

	watch_check(v->w, WATCH_VIEW, c != NULL, "%s does not know call %llx on %s, which is %s",
		    v->app->name, (unsigned long long)handle, device,
		    watch_call_state_name(is->state));
	if (!c)
		return;
	msg_carry(is, &e);
	msg_put_details(&e, is);
	e.global_call_handle = is->gci;
	e.remote = !own;
	e.consult_of = is->has_consult_of ? is->consult_of : 0;
	if (!e.consult_of && !watch_view_of(v->app, c->last->consult_of))
		e.consult_of = c->last->consult_of; /* it knows that that call has ended */
	if (!v->app->extended) { /* it gets the members only with other changes */
		e.n_members = c->last->n_members;
		e.members = c->last->members;
	}
	if (!watch_same_call(c->last, &e)) {
		sdl_fields_print(&c->last->base, told, sizeof(told));
		sdl_fields_print(&e.base, real, sizeof(real));
		watch_break(v->w, WATCH_VIEW, "%s was told %s; the CallManager has %s",
			    v->app->name, told, real);
	}
	if (!own)
		return;
	watch_check(v->w, WATCH_REFUSAL, !c->refusal || own->preserved || !alone,
		    "%s: a request for the %s call on %s failed with %s", v->app->name,
		    watch_call_state_name(is->state), device, cti_error_name(c->refusal));
	check_stream(v, c, "receiving", &c->reception, own->media.open, own->media.ip,
		     own->media.port);
	check_stream(v, c, "sending", &c->transmission, own->media.sending, own->media.far_ip,
		     own->media.far_port);
}

/* The CTIManager's record of the device, if the line reports to that. */
static const struct device *watcher_of(const struct viewer *v, const struct cm_station_line *line)
{
	for (uint32_t i = 0; line && i < line->watchers.n; i++) {
		const struct sdl_pid pid = cm_pids_at(&line->watchers, i);
		struct sdl_process *p =
			pid.node == v->ctimanager->node
				? sdl_program_process(sim_host_running(v->w->host, v->ctimanager),
						      pid)
				: NULL;

		if (p)
			return sdl_data(p);
	}
	return NULL;
}

/* The next application that opens the line is told what the CTIManager has. */
static void check_snapshot(const struct viewer *v, const struct cm_station_call *is,
			   const CtiCallNotify *now)
{
	const struct call *c = ctim_device_call(watcher_of(v, is->line), is->ci);

	watch_check(v->w, WATCH_VIEW,
		    c && c->state == is->state && c->gci == is->gci &&
			    c->preserved == is->preserved && !msg_parties_change(&c->parties, now),
		    "%s would tell a new application something else about call %u on %s",
		    v->ctimanager->name, is->ci, now->device);
}

static void check_line(const struct viewer *v, struct cm_station *s,
		       const struct cm_station_line *is, const struct app_line *l)
{
	size_t calls = 0, known = 0;

	for (struct cm_station_call *c = s->calls; c; c = c->next)
		if (c->line == is && c->state != CTI_CALL_STATE__IDLE &&
		    !cm_appearance_find(s, c->ci)) {
			const CtiCallNotify now = cm_station_describe(s, c);

			check_call(v, &now, s->name, c, !s->calls->next);
			check_snapshot(v, c, &now);
			calls++;
		}
	for (const struct cm_appearance *a = s->appearances; a && v->app->sees_remote; a = a->next)
		if (a->line == is && a->ci) {
			CtiCallNotify now = *a->report->call;

			now.ci = a->ci;
			now.has_consult_of = false;
			check_call(v, &now, s->name, NULL, false);
			calls++;
		}
	for (size_t i = 0; i < v->app->views_n; i++)
		known += v->app->views[i].last->line_handle == l->handle;
	watch_check(v->w, WATCH_VIEW, known == calls,
		    "%s sees %zu calls on line %s of %s, which has %zu", v->app->name, known, l->dn,
		    s->name, calls);
	watch_check(v->w, WATCH_VIEW, !l->forward_known || same_text(l->forward, is->cfa),
		    "%s sees line %s forwarded to '%s', but it is forwarded to '%s'", v->app->name,
		    l->dn, l->forward, is->cfa ? is->cfa : "");
	watch_check(v->w, WATCH_REFUSAL, !l->refusal,
		    "%s: line %s of %s is in service, but a request failed with %s", v->app->name,
		    l->dn, s->name, cti_error_name(l->refusal));
}

/* ---- devices and park numbers -------------------------------------------------------- */

static void check_station(const struct viewer *v, struct cm_station *s)
{
	struct app_device *d = s->name ? watch_device_named(v->app, s->name) : NULL;

	for (size_t i = 0; d && i < s->lines_n; i++) {
		const struct device *watcher = watcher_of(v, &s->lines[i]);

		watch_check(v->w, WATCH_VIEW,
			    !watcher || ctim_device_line(watcher, s->lines[i].dn,
							 s->lines[i].partition),
			    "line %s of %s still reports to %s, which has closed it",
			    s->lines[i].dn, s->name, v->ctimanager->name);
	}
	for (size_t i = 0; d && d->node == v->callmanager->node && i < d->lines_n; i++) {
		struct app_line *l = &d->lines[i];
		const struct cm_station_line *is = cm_station_line(s, l->dn, NULL);

		if (l->service != TOLD_IN_SERVICE || !watcher_of(v, is))
			continue;
		check_line(v, s, is, l);
		l->found = true;
	}
}

static bool monitors_parks(const struct viewer *v)
{
	const struct app_filter *f = &v->app->filter[v->provider];

	return f->parks && !f->uncertain && f->asked == f->granted && (f->granted & FILTER_PARK);
}

static void check_slot(struct viewer *v, const struct park_slot *slot)
{
	const struct app_parked *p =
		watch_parked_at(v->app, v->provider, v->callmanager->node, slot->number);

	v->parked++;
	watch_check(v->w, WATCH_VIEW, p && !p->doubtful,
		    "%s does not know that a call is parked at %s", v->app->name, slot->number);
}

static void check_process(void *arg, struct sdl_process *process)
{
	struct viewer *v = arg;

	if (watch_is_station(sdl_self(process)))
		check_station(v, sdl_data(process));
	else if (sdl_self(process).type == CM_PARK_SLOT && monitors_parks(v) &&
		 ((const struct park_slot *)sdl_data(process))->told)
		check_slot(v, sdl_data(process));
}

static void check_callmanager(struct viewer *v)
{
	struct watch_app *a = v->app;
	size_t parked = 0;

	v->parked = 0;
	sdl_program_each(sim_host_running(v->w->host, v->callmanager), check_process, v);
	for (struct app_device *d = a->devices; d && d < a->devices + a->devices_n; d++) {
		if (d->service != TOLD_IN_SERVICE || d->node != v->callmanager->node)
			continue;
		watch_event_drained(v->w, a, d);
		for (struct app_line *l = d->lines; l && l < d->lines + d->lines_n;
		     l->found = false, l++)
			watch_check(
				v->w, WATCH_VIEW, l->found || l->service != TOLD_IN_SERVICE,
				"%s sees line %s of %s in service, but node %u does not report it",
				a->name, l->dn, d->name, d->node);
	}
	for (size_t i = 0; i < a->parked_n; i++)
		parked += a->parked[i].node == v->callmanager->node && !a->parked[i].doubtful;
	watch_check(v->w, WATCH_VIEW, !monitors_parks(v) || parked == v->parked,
		    "%s sees %zu parked calls at node %u, which has %zu", a->name, parked,
		    v->callmanager->node, v->parked);
}

static void check_app(struct watch *w, struct watch_app *a)
{
	struct viewer v = { .w = w,
			    .app = a,
			    .provider = (uint32_t)__builtin_ctzll(a->in_service) };
	const struct app_login *login = &a->login[v.provider];

	v.ctimanager = progress_running(w, login->node, SDL_APP_CTIMANAGER);
	if (!is_drained(w, progress_running(w, a->node, SDL_APP_CTI), v.ctimanager,
			MAX(login->served_ns, a->heard_ns)))
		return;
	for (const struct app_device *d = a->devices; d && d < a->devices + a->devices_n; d++)
		for (size_t i = 0; d->service == TOLD_OUT_OF_SERVICE && i < d->lines_n; i++)
			watch_check(w, WATCH_VIEW,
				    !d->lines[i].open || d->lines[i].service != UNTOLD,
				    "%s was not told that line %s of %s is out of service", a->name,
				    d->lines[i].dn, d->name);
	for (uint8_t node = 1; node <= (uint8_t)w->topology->nodes_n; node++) {
		v.callmanager = progress_running(w, node, SDL_APP_CALLMANAGER);
		if (is_drained(w, v.ctimanager, v.callmanager, 0))
			check_callmanager(&v);
	}
}

static void check_phone(void *arg, struct sdl_process *process)
{
	if (watch_is_station(sdl_self(process)) && sdl_self(process).type != CM_CTI_STATION_D)
		watch_screen_check(arg, process);
}

void watch_view_look(struct watch *w)
{
	const struct sim_program *phones;

	if (!w->view.changed || sim_host_now(w->host) < w->view.active_ns + QUIET_NS ||
	    !sim_host_is_virtual(w->host) || sim_host_options(w->host)->busy_ns)
		return;
	w->view.changed = false;
	watch_relays_quiet(w);
	watch_results_quiet(w);
	/* The log does not say which of several providers a request went to. */
	for (struct watch_app *a = w->apps; a; a = a->next)
		if (__builtin_popcountll(a->in_service) == 1)
			check_app(w, a);
	phones = sim_host_program(w->host, "phones");
	for (uint8_t node = 1; node <= (uint8_t)w->topology->nodes_n; node++) {
		const struct sim_program *p = progress_running(w, node, SDL_APP_CALLMANAGER);

		if (is_drained(w, p, phones, 0))
			sdl_program_each(sim_host_running(w->host, p), check_phone, w);
	}
}
