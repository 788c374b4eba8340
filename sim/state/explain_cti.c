/* Applications, and the ports and route points that they open. */
#include "sim/state/explain_private.h"

#include <string.h>

#include "common/base/cti_error.h"
#include "common/base/shell_text.h"
#include "sim/host/host_private.h"

#define NAMED_MAX 3 /* devices that the explanation of an application names */

static void say_refusal(struct state_explanation *x, const char *what, uint32_t error)
{
	BECAUSE(REFUSED, NULL, "%s was refused with %s: %s.", what, cti_error_name(error),
		cti_error_text(error));
}

static void say_last_refusal(struct state_explanation *x, const char *what,
			     const struct state_process *p)
{
	uint32_t error;

	if (p->details->refused.text && cti_error_by_name(p->details->refused.text, &error) == 0)
		say_refusal(x, what, error);
}

/* ---- applications ---- */

static bool blocks(struct state_explanation *x, const struct state_program *app, uint8_t node)
{
	return explain_obstacle(x, app, sim_wan_site_of(x->state->host, app->node), node,
				SDL_APP_CTIMANAGER);
}

/* Whether the user cannot log in at that node for lack of a directory server. */
static bool lacks_directory(struct state_explanation *x, const char *name, uint8_t node)
{
	const struct sim_user *user =
		name && sim_directory_times_out(x->state->host, node)
			? sim_topology_user(sim_host_options(x->state->host)->topology, name)
			: NULL;

	return user && !user->application && state_explain_directory(x, node);
}

/* The provider believes in a CTIManager that it cannot use. */
static bool is_cut_off(const struct state_explanation *x, const struct state_process *p)
{
	return state_is_registered(p) &&
	       explain_is_blocked(x->state, p->program,
				  sim_wan_site_of(x->state->host, p->program->node), p->at,
				  SDL_APP_CTIMANAGER);
}

static void say_outage(struct state_explanation *x, const struct state_process *p)
{
	const int64_t retry_ns = state_timer(p, SIG_ClientRetryTimer);
	const int64_t answer_ns = state_timer(p, SIG_ClientConnectTimer) >= 0
					  ? state_timer(p, SIG_ClientConnectTimer)
					  : state_timer(p, SIG_ClientAnswerTimer);
	uint8_t usable = 0;

	for (unsigned i = 0; i < p->group_n; i++)
		if (!blocks(x, p->program, p->group[i]) &&
		    !lacks_directory(x, p->details->user, p->group[i]) && !usable)
			usable = p->group[i];
	say_last_refusal(x, "Its last login", p);
	explain_database(x);
	if (p->phase == PHASE_OUT && usable && !p->details->refused.text)
		BECAUSE(DISTRUST, NULL,
			"The CTIManager on %s works now, but did not at the last attempt.",
			NODE(usable));
	if (p->phase == PHASE_OUT)
		DUE_AT(p->program, NOTHING, "tries again", retry_ns,
		       "The provider tries %s again in %s.",
		       explain_nodes(x, p->group, p->group_n).text, LASTS(retry_ns));
	else if (p->phase == PHASE_JOINING)
		STEP(UNDER_WAY, ANSWER, answer_ns,
		     "The provider is logging in on %s, and waits up to %s more for an answer.",
		     NODE(p->at), LASTS(answer_ns));
	else
		STEP(UNDER_WAY, ANSWER, -1, "The application is %s the provider.",
		     p->phase == PHASE_CLOSED ? "closing" : "opening");
}

static void say_provider(struct state_explanation *x, const struct state_process *p)
{
	const bool blocked = is_cut_off(x, p);

	if (!state_is_registered(p)) {
		x->standing = STANDING_OUT;
		FACT("%s (user %s) is out of service.", TITLE(p->program), p->details->user);
		say_outage(x, p);
		return;
	}
	FACT("%s (user %s) %s in service on %s for %s.", TITLE(p->program), p->details->user,
	     blocked ? "believes that it has been" : "has been", NODE(p->at), AGO(p->since_ns));
	x->server = state_program_at(x->state, p->at, SDL_APP_CTIMANAGER);
	if (blocks(x, p->program, p->at)) {
		x->standing = STANDING_OUT;
		DUE(NOTHING, "gives up",
		    p->details->patience_ns + state_timer(p, SIG_ClientHeartbeatTimer),
		    "The provider has not noticed yet. It %s when its connection closes or "
		    "heartbeats go unanswered.",
		    p->group_n > 1 ? "tries another CTIManager" : "goes out of service");
	} else if (p->at != p->group[0]) {
		blocks(x, p->program, p->group[0]);
		FACT("Its CTIManagers are %s. A provider does not return to the first while "
		     "another works.",
		     explain_nodes(x, p->group, p->group_n).text);
	}
	if (!blocked && lacks_directory(x, p->details->user, p->at))
		FACT("The provider stays open, but could not log in there again.");
}

static void say_devices(struct state_explanation *x, struct state_program *app, unsigned open,
			unsigned out)
{
	unsigned named = 0;

	if (out && open > 1)
		FACT("It has %u devices open, of which %u %s out of service.", open, out,
		     out == 1 ? "is" : "are");
	else
		FACT("It has %u device%s open%s.", open, open == 1 ? "" : "s",
		     out ? ", which is out of service" : "");
	if (!out || x->standing == STANDING_OUT)
		return;
	state_recall(x->state, app);
	STATE_EACH (o, x->state, NULL, ROLE_OBSERVER)
		if (o->program == app && o->phase == PHASE_OUT && named++ < NAMED_MAX)
			FACT("%s has been out of service for %s; see 'rehome why %s'.", o->label,
			     AGO(o->since_ns), SHELL_ARGUMENTS(o->label));
	if (named > NAMED_MAX)
		FACT("The other %u are not listed.", named - NAMED_MAX);
}

static void say_no_provider(struct state_explanation *x, struct state_program *app)
{
	const struct sim_app *spec = sim_host_app_of(x->state->host, app->is);

	x->standing = STANDING_OUT;
	state_recall(x->state, app);
	BECAUSE(NOT_OPEN, app, "%s is running, but has no provider.", TITLE(app));
	if (app->provider_closed)
		BECAUSE(REFUSED, NULL, "Its provider was closed with %s: %s.",
			cti_error_name(app->login_error), cti_error_text(app->login_error));
	else if (app->login_error)
		say_refusal(x, "Its last login", app->login_error);
	for (size_t i = 0; spec && i < spec->ctimanagers_n; i++)
		if (!blocks(x, app, spec->ctimanagers[i]))
			lacks_directory(x, spec->user, spec->ctimanagers[i]);
	explain_database(x);
	NEXT(APPLICATION, -1, "It is out of service until it opens a new provider.");
}

void state_explain_application(struct state_explanation *x, struct state_program *app)
{
	const struct sim_app *spec = sim_host_app_of(x->state->host, app->is);
	unsigned providers = 0, open = 0, out = 0;

	if (app->source != SOURCE_ANSWER)
		state_recall(x->state, app);
	/* start-app ends an application whose login fails, so that kill is not the cause. */
	if (app->state == SIM_DOWN && app->login_error && !app->provider_closed) {
		x->standing = STANDING_OUT;
		BECAUSE(DOWN, app, "%s is not running.", TITLE(app));
		say_refusal(x, "Its last login", app->login_error);
		for (size_t i = 0; spec && i < spec->ctimanagers_n; i++)
			lacks_directory(x, spec->user, spec->ctimanagers[i]);
		NEXT(ADMINISTRATOR, -1, "Correct that, and then start it again.");
		return;
	}
	if (explain_failure(x, app)) {
		x->standing = STANDING_OUT;
		STATE_EACH (p, x->state, NULL, ROLE_PROVIDER)
			if (p->program == app && app->state != SIM_DOWN && state_is_registered(p))
				FACT("Its provider was last known to be in service on %s.",
				     NODE(p->at));
		STATE_EACH (h, x->state, NULL, ROLE_HANDLER)
			if (h->client == app->node && h->details->patience_ns)
				DUE(NOTHING, "times out", h->details->patience_ns,
				    "%s gives it up in %s.", TITLE(h->program),
				    LASTS(h->details->patience_ns));
		NEXT(APPLICATION, -1, "%s",
		     app->state == SIM_FROZEN
			     ? "Its CTIManager closes its provider when two "
			       "heartbeat intervals pass in silence."
			     : "When it runs again, it has to log in and open its devices.");
		return;
	}
	STATE_EACH (p, x->state, NULL, ROLE_PROVIDER)
		if (p->program == app) {
			say_provider(x, p);
			providers++;
			open += p->details->devices;
			out += p->details->devices_out;
		}
	if (providers)
		say_devices(x, app, open, out);
	else
		say_no_provider(x, app);
}

/* ---- ports and route points ---- */

static void say_in_service(struct state_explanation *x, const struct state_process *c,
			   unsigned usable)
{
	const unsigned rank = state_rank(c, c->at);
	const int64_t retry_ns = state_timer(c, SIG_CtiDeviceRetryTimer);

	if (explain_obstacle(x, c->program, sim_wan_site_of(x->state->host, c->program->node),
			     c->at, SDL_APP_CALLMANAGER)) {
		x->standing = STANDING_OUT;
		DUE_AT(c->program, NOTHING, "gives up",
		       explain_link_timeout(x, c->program,
					    sim_wan_site_of(x->state->host, c->program->node),
					    c->at),
		       "%s has not noticed yet. It tries the next member of the group when its "
		       "link "
		       "to %s fails.",
		       TITLE(c->program), NODE(c->at));
	} else if (c->phase == PHASE_RETURNING && c->calls) {
		STEP(CALL, CALL, -1,
		     "%s is available, but a device rehomes only when it is idle. It waits for the "
		     "end of %s.",
		     NODE(c->details->target), state_calls_text(x->state, c->label).text);
	} else if (c->phase == PHASE_RETURNING) {
		STEP(UNDER_WAY, ANSWER, -1, "It is rehoming to %s, and waits for %s to release it.",
		     NODE(c->details->target), NODE(c->at));
	} else if (!x->server || x->server->node != c->at) {
		STEP(UNDER_WAY, ANSWER, -1,
		     "%s opens it again when it learns that its registration on %s has ended.",
		     TITLE(c->program), NODE(c->at));
	} else if (usable < rank && retry_ns >= 0) {
		DUE_AT(c->program, REFUSED, "tries again", retry_ns,
		       "Its last attempt to move to %s was refused or undone. %s considers it "
		       "again "
		       "in %s.",
		       NODE(c->group[usable]), TITLE(c->program), LASTS(retry_ns));
	} else if (usable < rank && !explain_recent(x, c->program, c->group[usable])) {
		say_last_refusal(x, "An attempt to open it", c);
		STEP(REFUSED, ADMINISTRATOR, -1,
		     "%s has refused it, so it stays on %s until it fails over, or %s restarts.",
		     NODE(c->group[usable]), NODE(c->at), NODE(c->group[usable]));
	} else if (rank && usable == rank) {
		NEXT(SERVER, -1, "It rehomes when %s is available again.",
		     rank > 1 ? "a preferred CallManager" : NODE(c->group[0]));
	}
}

static void say_controller(struct state_explanation *x, const struct state_process *c)
{
	const unsigned site = sim_wan_site_of(x->state->host, c->program->node);
	const unsigned rank = state_is_registered(c) ? state_rank(c, c->at) : c->group_n;
	const int64_t retry_ns = state_timer(c, SIG_CtiDeviceRetryTimer);
	unsigned usable = rank;

	if (explain_failure(x, c->program)) {
		NEXT(APPLICATION, -1,
		     "That CTIManager was last known to have it open. Its application opens it "
		     "again after it has moved to another CTIManager.");
		return;
	}
	for (unsigned i = 0; i < rank && usable == rank; i++)
		if (!explain_obstacle(x, c->program, site, c->group[i], SDL_APP_CALLMANAGER))
			usable = i;
	if (state_is_registered(c)) {
		say_in_service(x, c, usable);
		return;
	}
	if (c->cause && c->phase == PHASE_OUT)
		FACT("%s reports it out of service with the cause %s.", TITLE(c->program),
		     state_enum_name(&out_of_service_cause__descriptor, (int)c->cause));
	say_last_refusal(x, "An attempt to open it", c);
	if (c->phase == PHASE_JOINING) {
		const uint8_t node = c->at ? c->at : c->details->candidate;

		if (node)
			explain_obstacle(x, c->program, site, node, SDL_APP_CALLMANAGER);
		STEP(UNDER_WAY, ANSWER, -1, "%s is opening it on %s, and waits for the answer.",
		     TITLE(c->program), NODE(node));
	} else if (c->phase != PHASE_OUT) {
		STEP(UNDER_WAY, ANSWER, -1, "%s is %s.", TITLE(c->program),
		     c->phase == PHASE_CLOSED ? "closing it" : "looking up its configuration");
	} else if (retry_ns >= 0) {
		DUE_AT(c->program, REFUSED, "tries again", retry_ns,
		       "%s could not open it at any member, and tries again in %s.",
		       TITLE(c->program), LASTS(retry_ns));
	} else if (usable == rank || !explain_recent(x, c->program, c->group[usable])) {
		NEXT(SERVER, -1, "%s opens it again when %s is available.", TITLE(c->program),
		     c->group_n == 1 ? NODE(c->group[0]) : "a member of its group");
	}
}

/* No CTIManager has it open. Returns whether an application has. */
static bool say_observers(struct state_explanation *x, const char *device)
{
	bool open = false;

	for (struct state_program *app = x->state->programs; app; app = app->next)
		if (app->app == SDL_APP_CTI)
			state_recall(x->state, app);
	STATE_EACH (o, x->state, device, ROLE_OBSERVER) {
		if (o->program->state == SIM_DOWN && o->phase != PHASE_CLOSED) {
			FACT("%s had it open.", TITLE(o->program));
			explain_failure(x, o->program);
			continue;
		}
		if (o->phase == PHASE_CLOSED) {
			BECAUSE(REFUSED, o->program, "It was closed for %s %s ago with %s: %s.",
				TITLE(o->program), AGO(o->since_ns), cti_error_name(o->cause),
				cti_error_text(o->cause));
			continue;
		}
		STATE_EACH (p, x->state, NULL, ROLE_PROVIDER) {
			if (p->program != o->program ||
			    (p->program->source == SOURCE_ANSWER && !p->details->devices))
				continue;
			open = true;
			if (explain_failure(x, p->program)) {
				NEXT(APPLICATION, -1,
				     "That application was last known to have it open, and opens "
				     "it again when it runs.");
			} else if (!state_is_registered(p)) {
				FACT("%s has it open, but its provider is out of service.",
				     TITLE(p->program));
				say_outage(x, p);
			} else {
				blocks(x, p->program, p->at);
				STEP(UNDER_WAY, APPLICATION, state_timer(p, SIG_ClientReopenTimer),
				     "%s has yet to reopen it at a CTIManager.", TITLE(p->program));
			}
		}
	}
	return open;
}

/* A CTIManager has it open for an application that cannot act on it. */
static void say_absent_owners(struct state_explanation *x, const char *device)
{
	STATE_EACH (p, x->state, NULL, ROLE_PROVIDER) {
		if (p->program->source == SOURCE_ANSWER && !is_cut_off(x, p))
			continue;
		state_recall(x->state, p->program);
		STATE_EACH (o, x->state, device, ROLE_OBSERVER)
			if (o->program == p->program && o->phase == PHASE_IN_SERVICE) {
				FACT("%s has it open, but cannot handle its calls now.",
				     TITLE(p->program));
				if (!explain_failure(x, p->program))
					blocks(x, p->program, p->at);
			}
	}
}

void explain_controllers(struct state_explanation *x, const char *phone)
{
	STATE_EACH (c, x->state, phone, ROLE_CONTROLLER) {
		const unsigned site = sim_wan_site_of(x->state->host, c->program->node);

		if (c->program->source != SOURCE_ANSWER ||
		    !explain_is_blocked(x->state, c->program, site, x->server->node,
					SDL_APP_CALLMANAGER))
			continue;
		NEXT(SERVER, -1,
		     "Applications that use %s cannot control it until that reaches %s again.",
		     TITLE(c->program), NODE(x->server->node));
		explain_obstacle(x, c->program, site, x->server->node, SDL_APP_CALLMANAGER);
	}
	say_absent_owners(x, phone);
}

void explain_cti_device(struct state_explanation *x, const char *device)
{
	bool open = false, served = false, unasked = false;

	STATE_EACH (c, x->state, device, ROLE_CONTROLLER) {
		say_controller(x, c);
		open = true;
		served |= state_is_registered(c) && c->program->source == SOURCE_ANSWER;
	}
	if (!served)
		x->standing = STANDING_OUT;
	STATE_EACH (station, x->state, device, ROLE_STATION)
		if (station->phase == PHASE_KEPT && station->program->source == SOURCE_ANSWER) {
			const int64_t left_ns = state_timer(station, SIG_OwnerAliveTimer);

			DUE_AT(station->program, DOWN, "releases it", left_ns,
			       "%s has lost the CTIManager that had it open, and keeps it "
			       "registered "
			       "for another %s in case its application returns.",
			       TITLE(station->program), LASTS(left_ns));
		}
	if (served)
		say_absent_owners(x, device);
	if (open || say_observers(x, device))
		return;
	for (const struct state_program *p = x->state->programs; p; p = p->next)
		unasked |= (p->app == SDL_APP_CTIMANAGER || p->app == SDL_APP_CTI) &&
			   p->source == SOURCE_LOG;
	STEP(NOT_OPEN, APPLICATION, -1,
	     "No application %s it open. A port or route point registers only when one opens it.",
	     unasked ? "is known to have" : "has");
}
