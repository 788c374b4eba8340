/* The progress of providers, of their requests, and of the devices that they have open. */
#include "sim/verify/invariants/progress.h"

#include <string.h>
#include <sys/param.h>

#include "callmanager/base/process.h"
#include "common/base/cti_error.h"
#include "common/db/db_cluster.h"
#include "common/msg/address.h"
#include "ctimanager/client/program.h"
#include "ctimanager/client/provider.h"
#include "ctimanager/process.h"
#include "sdl/view/fields.h"
#include "sim/apps/framework/kind.h"
#include "sim/host/barrier.h"
#include "sim/verify/invariants/watch_app_private.h"

/* In quarters of the heartbeat interval. */
#define BEATS_TO_FLUSH	 5  /* until both sides have sent a heartbeat */
#define BEATS_UNHEARD	 9  /* until libcti leaves a silent CTIManager */
#define BEATS_UNANSWERED 13 /* until a CTIManager closes the provider of a silent application */
#define BEATS_TO_REOPEN	 2  /* until libcti repeats an open that was refused for the moment */

struct subject {
	struct watch *w;
	struct watch_app *app;
	struct sim_program *program;
	unsigned providers;
	struct sdl_process *process; /* of the provider */
	const struct provider *provider;
	struct sim_program *ctimanager; /* at which it is in service, if that is reachable */
	int64_t since_ns, timers_ns;	/* the deadline of its devices */
};

/* Whether the entry ends a provider, or refuses its login for too many connections or failed logins. */
static bool is_refusal(const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;
	uint32_t result;

	if (e->app != SDL_APP_CTI || e->to.type != CTI_TYPE_PROVIDER)
		return false;
	if (e->kind != SDL_REC_IN || e->number != SIG_Response || e->state != PROVIDER_OPENING)
		return e->kind == SDL_REC_STOPPED;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	result = m ? ((const Response *)m)->result : CTIERR_SUCCESS;
	sdl_fields_free(&m);
	return result == CTIERR_MAX_NUMBER_OF_CTI_CONNECTIONS_REACHED ||
	       result == CTIERR_TEMPORARY_FAILURE;
}

void progress_cti_entry(struct watch *w, const struct sdl_record_entry *e)
{
	bool step = e->kind == SDL_REC_STOPPED;

	if (is_refusal(e))
		progress_step(w, &w->progress->refused_ns[e->node]);
	if (e->kind == SDL_REC_SIGNAL)
		switch (e->number) {
		case SIG_CtiDeviceRetryTimer:
			progress_step(w, &w->progress->retry_ns);
			break;
		case SIG_ClientProviderOpen:
		case SIG_ClientDeviceOpen:
		case SIG_DeviceRegister:
		case SIG_DeviceClose:
		case SIG_LineOpen:
		case SIG_LineClose:
		case SIG_ProviderInService:
		case SIG_ProviderOutOfService:
		case SIG_DeviceInService:
		case SIG_DeviceOutOfService:
		case SIG_ClientRequestTimer:
		case SIG_ClientReopenTimer:
			step = e->app == SDL_APP_CTI;
			break;
		default:
			break;
		}
	if (step || (e->kind == SDL_REC_CREATED && e->app == SDL_APP_CALLMANAGER &&
		     (e->to.type == CM_STATION_D || e->to.type == CM_SIP_STATION_D)))
		progress_step(w, &w->progress->device_ns);
}

/* ---- providers ----------------------------------------------------------------------- */

static int64_t own_timer(const struct subject *s, enum param_id id)
{
	return param_ns(&s->provider->params, id);
}

/* A round tries each CTIManager once. The provider waits for the retry interval only if the paths have
 * changed during the round, if it was refused, or if just the CTIManager that it has lost is left. */
static void check_return(const struct subject *s, bool met)
{
	struct watch *w = s->w;
	const struct provider *p = s->provider;
	const struct app_login *l = &s->app->login[p->number % WATCH_PROVIDERS];
	const int64_t paths_ns = MAX(w->progress->paths_ns, w->progress->refused_ns[s->app->node]);
	const int64_t open_ns = progress_timer(w, PARAM_PROVIDER_OPEN_TIME) +
				(int64_t)(w->topology->devices_n + w->settings_n) *
					progress_timer(w, PARAM_PROVIDER_OPEN_DEVICE_TIME);
	const int64_t attempt_ns = MAX(own_timer(s, PARAM_SOCKET_CONNECT_TIMEOUT),
				       own_timer(s, PARAM_CTI_REQUEST_TIMEOUT));
	/* An application that was frozen learns of the loss only now, but its round has begun. */
	const bool changed = paths_ns > l->lost_ns || s->program->since_ns >= l->lost_ns;
	bool works = false, backup = false;
	int64_t timers_ns = 0;

	/* The providers of an application share a certificate, which a CTIManager accepts once. */
	if (s->providers > 1 && p->last_refusal == CTIERR_PROVIDER_ALREADY_OPEN)
		return;
	for (unsigned i = 0; i < p->nodes_n; i++) {
		const enum progress_path path =
			progress_path(w, s->program, p->nodes[i], SDL_APP_CTIMANAGER);
		const unsigned skipped = watch_directory_skipped(w, l->user, p->nodes[i]);
		const int64_t wait_ns = skipped * progress_timer(w, PARAM_DIRECTORY_SERVER_TIMEOUT);

		if (path == PROGRESS_UNSURE)
			return;
		if (path == PROGRESS_WORKS &&
		    (skipped == DB_DIRECTORY_LOST ||
		     wait_ns >= progress_timer(w, PARAM_DIRECTORY_LOGIN_TIMER))) {
			timers_ns += attempt_ns;
			continue;
		}
		works |= path == PROGRESS_WORKS;
		backup |= path == PROGRESS_WORKS && p->nodes[i] != l->node;
		if (path == PROGRESS_SILENT)
			timers_ns += attempt_ns;
		else if (path == PROGRESS_WORKS)
			timers_ns += wait_ns;
	}
	if (!backup || changed)
		timers_ns = 2 * timers_ns + own_timer(s, PARAM_PROVIDER_RETRY_INTERVAL);
	if (w->split && changed)
		timers_ns += attempt_ns + open_ns;
	if (works && progress_due(w, met, MAX(paths_ns, l->lost_ns), timers_ns + open_ns))
		watch_check(w, WATCH_PROVIDER_RETURNS, met,
			    "%s can reach a CTIManager, but its provider is still %s", s->app->name,
			    watch_state_name(w, sdl_self(s->process), sdl_state(s->process)));
}

/* A built-in application opens a new provider whenever it has none. */
static void check_reopening(const struct subject *s)
{
	struct watch *w = s->w;
	const int64_t since_ns = MAX(w->progress->paths_ns, w->progress->refused_ns[s->app->node]);

	watch_check(w, WATCH_PROVIDER_RETURNS,
		    !progress_due(w, false, since_ns, SIM_APP_AGAIN_MS * INT64_C(1000000)),
		    "%s has no provider, and does not open one", s->app->name);
}

static void check_departure(const struct subject *s, enum progress_path path)
{
	struct watch *w = s->w;
	const struct app_login *l = &s->app->login[s->provider->number % WATCH_PROVIDERS];
	/* A connection may have been broken for one side only, or during a cut. */
	const int64_t beats = path == PROGRESS_SILENT ? BEATS_UNANSWERED
			      : w->split	      ? BEATS_UNHEARD
						      : 0;

	if (progress_due(w, false, MAX(w->progress->paths_ns, l->served_ns),
			 beats * s->provider->beat_ns))
		watch_check(w, WATCH_PROVIDER_LEAVES, false,
			    "%s stays with the CTIManager of node %u, which it cannot reach",
			    s->app->name, l->node);
	else
		watch_check(w, WATCH_PROVIDER_LEAVES, true, "in time");
}

/* ---- requests ------------------------------------------------------------------------ */

/* These wait for no party to a call. */
static bool is_setting(uint16_t signal)
{
	return signal == SIG_ClientDeviceOpen || signal == SIG_DeviceRegister ||
	       signal == SIG_DeviceClose || signal == SIG_LineOpen || signal == SIG_LineClose;
}

static void check_request(const struct subject *s, const struct app_request *r)
{
	int64_t since_ns = s->w->progress->paths_ns;
	int64_t timers_ns = own_timer(s, PARAM_CTI_REQUEST_TIMEOUT);

	if (r->signal == SIG_ClientProviderOpen) {
		timers_ns = own_timer(s, PARAM_PROVIDER_OPEN_REQUEST_TIMEOUT);
	} else if (r->signal == SIG_ClientProviderClose) {
		timers_ns = own_timer(s, PARAM_POST_CONDITION_TIMEOUT);
	} else if (r->signal == SIG_CallRedirect) {
		timers_ns = own_timer(s, PARAM_CTI_REDIRECT_REQUEST_TIMEOUT);
	} else if (is_setting(r->signal) && s->ctimanager) {
		since_ns = s->since_ns;
		timers_ns = s->timers_ns;
	} else if (is_setting(r->signal)) {
		timers_ns *= 2; /* it may first wait for a reopen */
	}
	watch_check(s->w, WATCH_ANSWER_DUE,
		    !progress_due(s->w, false, MAX(since_ns, r->asked_ns), timers_ns),
		    "%s: %s (%s) has no response", s->app->name, signal_def(r->signal)->name,
		    r->name);
}

/* ---- devices ------------------------------------------------------------------------- */

struct search {
	const char *device; /* NULL: any */
	bool found, retries;
};

static void find_manager(void *arg, struct sdl_process *process)
{
	struct search *search = arg;

	if (sdl_self(process).type != CTIM_CTI_DEVICE_LINE_MGR ||
	    (search->device && strcmp(sdl_process_label(process), search->device) != 0))
		return;
	search->found = true;
	search->retries |= sdl_timer_running(process, SIG_CtiDeviceRetryTimer);
}

static struct search search_at(const struct watch *w, const struct sim_program *ctimanager,
			       const char *device)
{
	struct search search = { .device = device };

	sdl_program_each(sim_host_running(w->host, ctimanager), find_manager, &search);
	return search;
}

static bool reaches(const struct watch *w, const struct sim_program *p, uint8_t node)
{
	return progress_path(w, p, node, SDL_APP_CALLMANAGER) == PROGRESS_WORKS;
}

/* The first member that the CTIManager reaches; 0 if there is none. */
static uint8_t place_of_port(const struct subject *s, const struct sim_device *d)
{
	uint8_t members[SIM_TOPOLOGY_MEMBERS + 1] = { 0 };
	const uint8_t *node = members;

	watch_members(s->w, d, members);
	while (*node && !reaches(s->w, s->ctimanager, *node))
		node++;
	return *node;
}

/* The node of its only registration, if the CTIManager reaches that; otherwise 0. */
static uint8_t place_of_phone(const struct subject *s, const struct sim_device *d)
{
	const struct watch *w = s->w;
	const uint8_t node = watch_phone_node(w, d);
	uint8_t members[SIM_TOPOLOGY_MEMBERS] = { 0 };
	bool serves = false;

	for (size_t i = 0; i < w->stations_n; i++) {
		if (w->stations[i].device != d)
			continue;
		if (w->stations[i].pid.node != node || !w->stations[i].serves)
			return 0;
		serves = true;
	}
	/* USR-07: during a call it stays at a node that has left its group. */
	watch_members(w, d, members);
	return serves && memchr(members, node, sizeof(members)) && reaches(w, s->ctimanager, node)
		       ? node
		       : 0;
}

static bool is_idle(const struct watch *w, const struct sim_device *d)
{
	for (size_t i = 0; i < w->stations_n; i++)
		if (w->stations[i].device == d && watch_calls_at(w->calls, w->stations[i].pid))
			return false;
	return true;
}

/* EXM-21: a profile's lines are refused until the phone restarts. A call delays that, and so can a
 * tone or a broken path that the CallManager does not know of. PEERS requires the restart. */
static bool awaits_restart(const struct watch *w, const struct sim_device *d)
{
	if (!d->extension_mobility)
		return false;
	for (size_t i = 0; i < w->stations_n; i++)
		if (w->stations[i].device == d && w->stations[i].refused_ns)
			return true;
	return !is_idle(w, d);
}

/* CMF-07: a CallManager releases a device only to a member that it has a link to. A member that has
 * refused it is not asked again (CMF-11), and a new group applies to the next round of attempts
 * (USR-07) before which the database can be read. */
static bool may_move(const struct watch *w, const struct app_device *d, uint8_t to)
{
	const struct sim_program *from = progress_running(w, (uint8_t)d->node, SDL_APP_CALLMANAGER);
	const int64_t registered_ns = watch_registered(w, d->device, d->node);
	const int64_t since_ns = d->lost_ns < registered_ns ? d->lost_ns : registered_ns;

	return is_idle(w, d->device) && (!from || d->node == to || reaches(w, from, to)) &&
	       !watch_was_full(w, to) &&
	       !watch_regrouped_since(w, w->progress->database_ns >= since_ns ? 0 : since_ns);
}

static void check_device(const struct subject *s, const struct app_device *d)
{
	struct watch *w = s->w;
	const bool phone = d->device->kind == SIM_PHONE;
	const uint8_t best = phone ? place_of_phone(s, d->device) : place_of_port(s, d->device);
	bool serves = d->service == TOLD_IN_SERVICE;
	uint8_t members[SIM_TOPOLOGY_MEMBERS] = { 0 };

	/* MED-07: otherwise it depends on the registrations of other applications. */
	if (!best ||
	    (s->app->extended && d->device->kind == SIM_PORT && (!d->registered || d->uncertain)))
		return;
	for (size_t i = 0; i < d->lines_n; i++)
		serves &= d->lines[i].service == TOLD_IN_SERVICE || awaits_restart(w, d->device);
	/* A registration with calls stays where it is, even out of the CTIManager's reach or its group. */
	watch_members(w, d->device, members);
	for (const struct watch_station *t = w->stations; t && t < w->stations + w->stations_n; t++)
		if (!serves && t->device == d->device && watch_calls_at(w->calls, t->pid) &&
		    (!reaches(w, s->ctimanager, t->pid.node) ||
		     !memchr(members, t->pid.node, sizeof(members))))
			return;
	if (!progress_due(w, serves && d->node == best, s->since_ns, s->timers_ns))
		return;
	watch_check(w, WATCH_DEVICE_RETURNS, serves && (!phone || d->node == best),
		    "%s: %s or a line of it is not in service at node %u", s->app->name, d->name,
		    best);
	if (!phone && may_move(w, d, best))
		watch_check(w, WATCH_DEVICE_REHOMES, d->node == best,
			    "%s: %s is idle at node %u, although node %u is reachable",
			    s->app->name, d->name, d->node, best);
}

/* Opens wait for a registration that is ending, and that waits for its calls. */
static bool some_device_is_leaving(const struct watch *w)
{
	for (size_t i = 0; i < w->stations_n; i++)
		if (!w->stations[i].serves && watch_calls_at(w->calls, w->stations[i].pid))
			return true;
	return false;
}

/* The retries of libcti count as steps. Those of the CTIManager get two rounds, after the link
 * timeout for which a new CTIManager waits for members that it has not met. */
static void set_deadline(struct subject *s)
{
	const struct watch_progress *g = s->w->progress;
	const int64_t healed_ns = MAX(sim_host_path_since(s->w->host, s->program, s->ctimanager),
				      sim_host_path_since(s->w->host, s->ctimanager, s->program));

	s->since_ns = MAX(g->settled_ns, g->device_ns);
	/* What a cut has held back on a connection leaves with its sender's next heartbeat at the latest. */
	if (healed_ns > s->app->login[s->provider->number % WATCH_PROVIDERS].served_ns)
		s->since_ns = MAX(s->since_ns, healed_ns + BEATS_TO_FLUSH * s->provider->beat_ns);
	if (g->dropped_ns)
		s->since_ns =
			MAX(s->since_ns, g->dropped_ns + BEATS_UNANSWERED * s->provider->beat_ns);
	s->timers_ns = sdl_timer_running(s->process, SIG_ClientReopenTimer)
			       ? BEATS_TO_REOPEN * s->provider->beat_ns
			       : 0;
	if (g->retry_ns >= s->since_ns || search_at(s->w, s->ctimanager, NULL).retries)
		s->timers_ns +=
			2 * progress_timer(s->w, PARAM_STATION_RETRY_INTERVAL) +
			MAX(0, s->ctimanager->since_ns +
				       progress_timer(s->w, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT) -
				       s->since_ns);
}

static bool is_provider(struct sdl_process *process)
{
	return sdl_self(process).type == CTI_TYPE_PROVIDER &&
	       ((const struct provider *)sdl_data(process))->number;
}

static void count_provider(void *arg, struct sdl_process *process)
{
	struct subject *s = arg;

	s->providers += is_provider(process);
}

static void check_provider(void *arg, struct sdl_process *process)
{
	struct subject *s = arg;
	struct watch *w = s->w;
	const struct provider *p = sdl_data(process);
	const bool serves = sdl_state(process) == PROVIDER_IN_SERVICE;
	enum progress_path path;

	if (!is_provider(process))
		return;
	s->process = process;
	s->provider = p;
	s->ctimanager = NULL;
	if (sdl_state(process) != PROVIDER_CLOSING)
		check_return(s, serves);
	path = progress_path(w, s->program, p->nodes[p->current], SDL_APP_CTIMANAGER);
	if (serves && (path == PROGRESS_REFUSED || path == PROGRESS_SILENT))
		check_departure(s, path);
	if (!serves || path != PROGRESS_WORKS || !w->progress->settled || some_device_is_leaving(w))
		return;
	s->ctimanager = progress_running(w, p->nodes[p->current], SDL_APP_CTIMANAGER);
	set_deadline(s);
	for (size_t i = 0; i < s->app->devices_n && !watch_regrouped_since(w, INT64_MAX); i++) {
		const struct app_device *d = &s->app->devices[i];

		if (d->open && d->device && !d->device->outside &&
		    watch_provider_of(d) == UINT64_C(1) << p->number % WATCH_PROVIDERS)
			check_device(s, d);
	}
}

void progress_cti_check(struct watch *w)
{
	for (struct watch_app *a = w->apps; a; a = a->next) {
		struct subject s = { .w = w, .app = a };

		s.program = progress_running(w, a->node, SDL_APP_CTI);
		if (!s.program)
			continue;
		sdl_program_each(sim_host_running(w->host, s.program), count_provider, &s);
		sdl_program_each(sim_host_running(w->host, s.program), check_provider, &s);
		if (!s.providers && a->shipped)
			check_reopening(&s);
		/* The log does not say which provider a request went to, so it gets its timeout. */
		if (s.providers > 1)
			s.ctimanager = NULL;
		for (size_t i = 0; s.providers && i < a->requests_n; i++)
			check_request(&s, &a->requests[i]);
	}
}
