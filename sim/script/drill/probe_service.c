/* Whether the application's providers and lines are in service, and the likely cause if they are not. */
#include "sim/script/drill/probe.h"

#include "common/db/db.h"
#include "sdl/view/text.h"
#include "sim/base/json_text.h"
#include "sim/host/host_child.h"
#include "sim/host/fault/power.h"

#define WINE_BOOT_NS (300 * PROBE_SECOND) /* at most this is not counted against --startup */
#define START_ADVICE                                                                               \
	"It must try all of its CTIManagers, and open its devices when they become available."
#define STALE_STATE "Look for a lock file or other state that its previous process left behind."

static const char *notice(const struct probe *p)
{
	return p->view.period.notice ? p->view.period.notice : "the outage";
}

bool probe_is_restarted(const struct probe *p)
{
	return p->view.program->incarnation > 1 + p->revivals && !p->e->run->options.attached;
}

/* A device without a working CallManager stays out of service (CMF-05). */
static bool is_missing(const struct probe *p, const struct probe_line *line)
{
	return line->wanted && !line->callmanager && probe_view_home(&p->view, line->device);
}

static const struct probe_line *first_missing(const struct probe *p)
{
	const struct probe_line *line = p->view.lines;

	while (line && !is_missing(p, line))
		line = line->hh.next;
	return line;
}

json_t *probe_missing_devices(const struct probe *p)
{
	json_t *names = json_array(), *seen = json_object();

	for (const struct probe_line *line = p->view.lines; line; line = line->hh.next)
		if (is_missing(p, line) && !json_object_get(seen, line->device->name)) {
			json_object_set_new(seen, line->device->name, json_true());
			json_array_append_new(names, sim_json_text(line->device->name));
		}
	json_decref(seen);
	return names;
}

/* A device that the cluster has yet to move; NULL = none. */
static const struct sim_device *first_away(const struct probe *p)
{
	const struct probe_view *v = &p->view;

	/* A gateway need not switch back, but must have left a node that has failed. */
	if (v->gateway_node && probe_view_home(v, &v->outside->device) &&
	    (v->gateway_node > SDL_NODES_MAX || !(v->callmanagers & PROBE_NODE(v->gateway_node))))
		return &v->outside->device;
	for (const struct probe_phone *phone = v->phones; phone; phone = phone->hh.next) {
		unsigned home = probe_view_home(v, phone->device);

		if (home && home != phone->node)
			return phone->device;
	}
	for (const struct probe_line *line = v->lines; line; line = line->hh.next)
		if (line->callmanager && line->callmanager != probe_view_home(v, line->device))
			return line->device;
	return NULL;
}

/* ---- causes -------------------------------------------------------------------------- */

void probe_fail_exited(struct probe *p)
{
	const struct sim_fate *fate = &p->view.program->fate;
	char how[60], refusal[PROBE_TEXT_SIZE];

	snprintf(how, sizeof(how), "%s %d",
		 fate->how == SIM_EXITED ? "exited with status" : "was terminated by signal",
		 fate->number);
	probe_refusal_text(p, refusal);
	if (probe_is_restarted(p))
		probe_fail(p, SIM_FAILED, "no-restart",
			   "The application %s when it was started again.%s " STALE_STATE, how,
			   refusal);
	if (p->faulted && !p->served)
		probe_fail(p, SIM_FAILED, "no-start",
			   "The application %s when it was started %s.%s " START_ADVICE, how,
			   p->view.period.repair ? "after an outage" : "while a server was down",
			   refusal);
	if (p->faulted)
		probe_fail(p, SIM_FAILED, "exited",
			   "The application %s after %s.%s It must keep running and wait for the "
			   "in-service events.",
			   how, notice(p), refusal);
	if (!p->view.login_ns && first_missing(p))
		probe_fail(
			p, SIM_FAILED, "no-restart",
			"The application %s at startup, unlike in the healthy run.%s " STALE_STATE,
			how, refusal);
	probe_fail(p, SIM_FAILED, "exited", "The application %s before any fault.%s%s", how,
		   refusal,
		   fate->number || *refusal ? "" : " It must keep running, in the foreground.");
}

[[noreturn]] static void fail_no_backup(struct probe *p)
{
	char names[500] = "";
	struct sdl_text text = sdl_text_in(names, sizeof(names));

	for (unsigned i = 0; i < p->topology->nodes_n; i++)
		if (p->view.last_list & PROBE_NODE(i + 1))
			sdl_text_put(&text, "%s%s", *names ? " and " : "",
				     p->topology->nodes[i].name);
	if (!p->faulted)
		probe_fail(
			p, SIM_FAILED, "no-login",
			"The application tries to log in at %s, where no CTIManager is activated.",
			*names ? names : "an unknown node");
	probe_fail(p, SIM_FAILED, "no-backup",
		   "The application has no backup CTIManager: it only tries %s. List a second "
		   "CTIManager when it opens its provider (MGR-06).",
		   names);
}

static bool has_no_password(const struct probe *p)
{
	struct db *db = sim_host_options(p->e->host)->db;
	struct db_user user;

	return db && db_user_by_id(db, p->view.user, &user, NULL) == 0 && !*user.secret;
}

[[noreturn]] static void fail_start(struct probe *p)
{
	const struct probe_view *v = &p->view;
	const struct probe_line *line = first_missing(p);
	enum probe_login login = probe_view_login(v);
	double waited = (double)(probe_now(p) - v->period.began_ns) / 1e9;
	char refusal[PROBE_TEXT_SIZE];

	probe_refusal_text(p, refusal);
	if (probe_is_restarted(p))
		probe_fail(p, SIM_FAILED, "no-restart",
			   "The application was not in service %.0f s after it was started "
			   "again.%s " STALE_STATE,
			   waited, refusal);
	if (login == PROBE_STRANDED)
		fail_no_backup(p);
	if (p->faulted && !p->served)
		probe_fail(p, SIM_FAILED, "no-start",
			   "The application was started during an outage, and %s %.0f s after a "
			   "server was available.%s " START_ADVICE,
			   login == PROBE_LOGGED_IN ? "did not have its lines in service"
						    : "had not logged in",
			   waited, refusal);
	if (!v->login_ns && v->refused && has_no_password(p))
		probe_fail(p, SIM_FAILED, "no-login",
			   "The application cannot log in as '%s', because that user has no "
			   "password; a CUCM export contains none. Set one with 'rehome admin "
			   "--database FILE change applicationuser NAME --password -'.",
			   v->user);
	if (!v->login_ns && v->refused)
		probe_fail(p, SIM_FAILED, "no-login",
			   "The application cannot log in as '%s'.%s Check its password "
			   "(--password) and the user's groups.",
			   v->user, refusal);
	if (!v->login_ns)
		probe_fail(p, SIM_FAILED, "no-login",
			   "The application did not log in within %.0f s (--startup). If it has "
			   "host names built in, map them to nodes with REHOME_HOSTS.%s",
			   waited,
			   p->e->run->options.attached ? " If it logged in long ago, restart it."
						       : "");
	if (line)
		probe_fail(p, SIM_FAILED, "not-opened",
			   "The application logged in, but did not open %s within %.0f s.%s",
			   line->name, waited, refusal);
	probe_fail(p, SIM_FAILED, "not-opened",
		   "The application logged in as '%s', but had no line in service after %.0f s.%s",
		   v->user, waited, refusal);
}

[[noreturn]] static void fail_line(struct probe *p, const struct probe_line *line)
{
	const struct probe_view *v = &p->view;
	enum probe_login login = probe_view_login(v);
	double allowed = (double)p->recovery_ns / 1e9;
	const char *device = line->device->name;
	char refusal[PROBE_TEXT_SIZE];

	probe_refusal_text(p, refusal);
	if (login == PROBE_STRANDED ||
	    (login == PROBE_LOGGED_OUT && v->period.logged_in && !(v->last_list & v->ctimanagers)))
		fail_no_backup(p);
	if (login == PROBE_LOGGED_OUT)
		probe_fail(p, SIM_FAILED, "shut-down",
			   "The application shut its provider down after %s, and did not log in "
			   "again within %g s.%s A provider that is left open recovers by itself.",
			   notice(p), allowed, refusal);
	if (line->by_login && !line->open)
		probe_fail(p, SIM_FAILED, "old-lines",
			   "A login or logout gave the phone other lines, but the application did "
			   "not open %s within %g s.%s It must follow the phone's lines (EXM-20).",
			   line->name, allowed, refusal);
	if (line->closed_reason)
		probe_fail(p, SIM_UNKNOWN, "cluster",
			   "The cluster closed %s with %s (CMF-11). Check the limits of its backup "
			   "CallManager.",
			   device, cti_error_name(line->closed_reason));
	if (!line->open)
		probe_fail(p, SIM_FAILED, "not-reopened",
			   "The application %s after %s, and did not reopen %s within %g s.%s",
			   v->period.logged_in ? "logged in again" : "closed a device or line",
			   notice(p), device, allowed, refusal);
	probe_fail(p, SIM_FAILED, "stuck", "%s is open, but was still out of service after %g s.%s",
		   device, allowed, refusal);
}

/* ---- waiting ------------------------------------------------------------------------- */

/* There is no point in waiting for an application that does nothing more after an error. */
static bool has_given_up(const struct probe *p)
{
	const struct probe_view *v = &p->view;

	return v->period.logged_in && (v->refused || probe_view_login(v) == PROBE_STRANDED) &&
	       probe_expired(p, v->changed_ns, PROBE_IDLE_NS);
}

void probe_await_start(struct probe *p, int64_t within_ns)
{
	const struct probe_view *v = &p->view;
	int64_t since = v->period.began_ns, looked = since;

	/* libcti tries again only after its retry interval. */
	within_ns += p->supervised ? probe_retry_ns(p) : 0;
	while (!v->period.served_ns || first_missing(p)) {
		const int64_t now = probe_now(p);

		if (p->supervised && v->program->state == SIM_DOWN) {
			probe_await_servers(p);
			probe_revive(p);
			p->supervised = false;
			since = probe_now(p);
		}
		if (!v->period.logged_in && now - v->period.began_ns < WINE_BOOT_NS &&
		    probe_reached(p, looked + PROBE_SECOND)) {
			looked = now;
			since = sim_host_app_booting(p->e->host, v->program) ? now : since;
			continue;
		}
		if (probe_expired(p, since, within_ns + probe_opening_ns(p)) ||
		    (!p->faulted && has_given_up(p)))
			fail_start(p);
		probe_tick(p);
	}
	p->supervised = false;
	p->served = true;
}

static bool is_awaited(const struct probe *p, const struct sim_program *server)
{
	if (server->app == SDL_APP_CALLMANAGER)
		return p->traffic.on || p->view.callmanagers & PROBE_NODE(server->node);
	if (server->app == SDL_APP_CTIMANAGER)
		return p->traffic.on || p->view.ctimanagers & PROBE_NODE(server->node);
	return false;
}

static bool is_starting(const struct probe *p)
{
	size_t n;
	const struct sim_program *all = sim_host_programs(p->e->host, &n);

	for (size_t i = 0; i < n; i++)
		if (all[i].state == SIM_STARTING && sim_host_start_pending(p->e->host, &all[i]) &&
		    is_awaited(p, &all[i]))
			return true;
	return false;
}

void probe_await_servers(struct probe *p)
{
	if (!is_starting(p))
		return;
	while (is_starting(p))
		probe_tick(p);
	probe_pause(p,
		    param_ns(&p->params, PARAM_SDL_LINK_KEEPALIVE_INTERVAL)); /* for their links */
}

void probe_await_detection(struct probe *p)
{
	const struct probe_period *period = &p->view.period;

	while (!period->notice && !period->served_ns && (!period->optional || first_missing(p)) &&
	       probe_view_login(&p->view) != PROBE_LOGGED_OUT &&
	       !probe_expired(p, period->began_ns, probe_detection_ns(p)))
		probe_tick(p);
	if (period->notice)
		probe_found(p, "detected_ms", probe_ms(period->detected_ns - period->began_ns));
}

static bool is_settled(const struct probe *p)
{
	return !first_missing(p) && !first_away(p) &&
	       probe_expired(p, p->view.changed_ns, PROBE_SETTLE_NS);
}

/* With a short heartbeat, an application leaves a silent CTIManager before CallManager does, and cannot
 * have its devices until then. */
static bool is_ahead_of_cluster(const struct probe *p)
{
	const struct probe_period *period = &p->view.period;
	const bool silent = period->detected_ns - period->began_ns >= PROBE_SECOND;

	return silent && first_missing(p) && probe_view_login(&p->view) == PROBE_LOGGED_IN &&
	       !probe_reached(p, period->began_ns + probe_link_ns(p));
}

/* Whether the cluster or libcti is still at work, and has not taken too long since then. */
static bool is_excused(const struct probe *p, int64_t began_ns)
{
	const struct probe_view *v = &p->view;

	if (probe_view_login(v) == PROBE_CONNECTING &&
	    !probe_reached(p, began_ns + probe_connecting_ns(p)))
		return true;
	if (first_away(p) && !probe_reached(p, began_ns + probe_rehoming_ns(p)))
		return true;
	if (is_ahead_of_cluster(p))
		return true;
	return v->period.stranded && !probe_reached(p, v->period.began_ns + probe_retry_ns(p));
}

void probe_await_service(struct probe *p)
{
	const struct probe_view *v = &p->view;
	int64_t began = probe_now(p), since = began;

	while (!is_settled(p)) {
		const bool excused = is_excused(p, began);

		if (!excused && probe_expired(p, since, p->recovery_ns + PROBE_SETTLE_NS))
			break;
		probe_tick(p);
		if (excused)
			since = probe_now(p);
	}
	if (first_missing(p) && first_missing(p)->device != first_away(p))
		fail_line(p, first_missing(p));
	if (first_away(p))
		probe_fail(p, SIM_UNKNOWN, "cluster",
			   "%s did not move to its best CallManager. It may have a call of its own "
			   "(CMF-08), or the CallManager may be full.",
			   first_away(p)->name);
	if (!v->period.served_ns && v->period.optional)
		return;
	if (!v->period.served_ns && !v->period.notice)
		probe_fail(p, SIM_UNKNOWN, "unaffected",
			   "The fault did not affect the application. It must use the same "
			   "CTIManager at each start.");
	probe_found(p, "service_ms", probe_ms(v->period.served_ns - v->period.began_ns));
}
