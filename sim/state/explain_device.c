/* What all kinds of device share: where they are registered, and their configured group. */
#include "sim/state/explain_private.h"
#include "sim/topology/trunk_place.h"

#include <stdio.h>
#include <string.h>

#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sdl/view/text.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/host/process_types.h"

struct state_text state_calls_text(const struct cluster_state *s, const char *device)
{
	struct state_text calls = { "" };
	struct sdl_text t = sdl_text_in(calls.text, sizeof(calls.text));

	STATE_EACH (station, s, device, ROLE_STATION)
		for (const struct state_call *c = station->calls;
		     c && station->program->source == SOURCE_ANSWER; c = c->next)
			sdl_text_put(&t, t.wanted ? ", %s" : "call %s", c->id);
	if (!t.wanted)
		sdl_text_put(&t, "its call");
	return calls;
}

/* The Python package of version 0.2.0 looks for "on NODE since". */
static void say_registered(struct state_explanation *x, const struct state_process *station)
{
	const int64_t day_ns = sim_host_day_ns(x->state->host);
	const int64_t s = ((day_ns + station->born_ns) / 1000000000 % 86400 + 86400) % 86400;

	FACT("%s has been registered on" STATE_NBSP "%s" STATE_NBSP
	     "since %02d:%02d:%02d (%s ago).",
	     station->label, NODE(station->at), (int)(s / 3600), (int)(s / 60 % 60), (int)(s % 60),
	     AGO(station->born_ns));
}

static bool is_silent(const struct state_program *p)
{
	return p && p->state != SIM_DOWN && p->state != SIM_STARTING && p->source != SOURCE_ANSWER;
}

/* `party` decides where the device goes: the phone, a CTIManager, or NULL. */
static void say_place(struct state_explanation *x, const char *name,
		      const struct state_process *party)
{
	const struct state_process *server = state_server(x->state, name);
	uint8_t last = party && state_is_registered(party) ? party->at : 0;
	bool unasked = false;

	STATE_EACH (station, x->state, name, ROLE_STATION)
		if (!party && state_is_registered(station))
			last = station->at;
	for (const struct state_program *p = x->state->programs; p; p = p->next)
		unasked |= p->app == SDL_APP_CALLMANAGER && is_silent(p);
	if (sim_host_is_unplugged(x->state->host, name)) {
		FACT("%s is not registered.", name);
	} else if (server && server->program->source == SOURCE_ANSWER) {
		x->server = server->program;
		say_registered(x, server);
	} else if (last && is_silent(state_program_at(x->state, last, SDL_APP_CALLMANAGER))) {
		FACT("%s was last known to be registered on %s, which cannot be asked now.", name,
		     NODE(last));
	} else if (last && party && party->program->source == SOURCE_ANSWER) {
		FACT("%s is not registered, although %s still believes that it is on %s.", name,
		     party->role == ROLE_PHONE ? "the phone" : TITLE(party->program), NODE(last));
	} else {
		FACT("%s is not registered%s.", name,
		     unasked && !(party && party->role == ROLE_PHONE && !is_silent(party->program))
			     ? " on any CallManager that can be asked"
			     : "");
	}
}

static void say_other_places(struct state_explanation *x, const char *name,
			     const struct state_process *party)
{
	STATE_EACH (station, x->state, name, ROLE_STATION) {
		const int64_t left_ns = state_timer(station, SIG_StationKeepAliveTimer);

		if (!state_is_registered(station) || station->program == x->server ||
		    station->program->source != SOURCE_ANSWER ||
		    (party && party->phase == PHASE_JOINING && party->at == station->at))
			continue;
		if (left_ns >= 0 && station->phase != PHASE_LEAVING)
			FACT("%s still lists it as registered, for up to %s more.",
			     TITLE(station->program), LASTS(left_ns));
		else
			FACT("%s still lists it as registered.", TITLE(station->program));
	}
}

/* A device keeps the group that it had when it last registered. */
static void say_group(struct state_explanation *x, const struct db_device *d,
		      const struct state_process *configured, const struct state_process *party)
{
	const bool differs = party && party->group_n &&
			     (party->group_n != configured->group_n ||
			      memcmp(party->group, configured->group, party->group_n) != 0);
	bool gone = differs && party->role == ROLE_PHONE;

	if (!configured->group_n) {
		BECAUSE(CONFIGURATION, NULL,
			"The CallManager group %s of its device pool %s has no members.",
			d->group.name, d->device_pool);
		NEXT(ADMINISTRATOR, -1,
		     "%s until the group has a member; run 'rehome admin change group %s'.",
		     x->server ? "When it next registers, it stays out of service"
			       : "It cannot register",
		     SHELL_ARGUMENTS(d->group.name, "--nodes", "NODE"));
		return;
	}
	if (!differs)
		return;
	BECAUSE(CONFIGURATION, NULL,
		"Its CallManager group %s consists of %s, but %s still uses %s.", d->group.name,
		explain_nodes(x, configured->group, configured->group_n).text,
		party->role == ROLE_PHONE ? "the phone" : TITLE(party->program),
		explain_nodes(x, party->group, party->group_n).text);
	for (unsigned i = 0; i < party->group_n; i++) {
		const struct state_program *p =
			state_program_at(x->state, party->group[i], SDL_APP_CALLMANAGER);

		gone = gone && (!p || p->fault == FAULT_REMOVE);
	}
	if (gone)
		NEXT(ADMINISTRATOR, -1,
		     "A phone learns of a new group only from a member of its old one, so it stays "
		     "unregistered until you remove it and its lines, and add them again.");
	else if (x->server)
		NEXT(ADMINISTRATOR, -1,
		     "The change takes effect when it next registers; 'rehome reset %s' makes it "
		     "do so as soon as it is idle.",
		     SHELL_ARGUMENTS(d->name));
	else
		NEXT(SERVER, -1,
		     "It learns of the change when it next reaches a member of its old group.");
}

/* Nobody is trying to register the device. If no member works, that is a second cause. */
static void say_members(struct state_explanation *x, const struct state_process *group,
			unsigned site)
{
	for (unsigned i = 0; i < group->group_n; i++)
		if (!explain_is_blocked(x->state, NULL, site, group->group[i], SDL_APP_CALLMANAGER))
			return;
	for (unsigned i = 0; i < group->group_n; i++)
		explain_obstacle(x, NULL, site, group->group[i], SDL_APP_CALLMANAGER);
	if (group->group_n)
		NEXT(SERVER, -1,
		     "It also needs a member of its CallManager group to be available.");
}

/* The phone itself, or else a CTIManager that has the device in service, or any that has it open. */
static const struct state_process *party_of(const struct cluster_state *s, const char *name,
					    bool phone)
{
	const struct state_process *party = NULL;

	STATE_EACH (p, s, name, phone ? ROLE_PHONE : ROLE_CONTROLLER)
		if (!party || (state_is_registered(p) && !is_silent(p->program)))
			party = p;
	return party;
}

static void explain_simulated(struct state_explanation *x, const char *name,
			      const struct state_process *phone, bool has_group, unsigned site)
{
	const struct state_program *phones =
		state_program_at(x->state, SIM_NODE_PHONES, SDL_APP_PHONES);

	if (sim_host_is_unplugged(x->state->host, name)) {
		STEP(UNPLUGGED, ADMINISTRATOR, -1,
		     "The phone is unplugged. It boots and registers after 'rehome plug %s'.",
		     SHELL_ARGUMENTS(name));
	} else if (phones && explain_failure(x, phones)) {
		x->standing = STANDING_OUT;
		NEXT(SERVER, -1,
		     "That program simulates the phone, which does nothing until the program "
		     "runs.");
	} else if (phone) {
		explain_phone(x, phone, site);
	} else if (has_group) {
		STEP(UNDER_WAY, TURN, -1, "The phone has not been started yet.");
	}
}

static void explain_station(struct state_explanation *x, const char *name)
{
	struct sim_host *host = x->state->host;
	const struct sim_device *device =
		sim_topology_device(sim_host_options(host)->topology, name);
	const bool phone = device ? device->kind == SIM_PHONE
				  : state_next(x->state, NULL, name, ROLE_PHONE) != NULL;
	const bool outside = device && device->outside;
	const unsigned site = device ? sim_wan_site_of_device(host, device, NULL) : 0;
	const struct state_process *party = outside ? NULL : party_of(x->state, name, phone);
	struct state_process configured = { 0 };
	struct db_device d;
	const bool known = state_configured(sim_host_options(host)->db, name, &d);

	for (; known && configured.group_n < d.group.n_members; configured.group_n++)
		configured.group[configured.group_n] = (uint8_t)d.group.members[configured.group_n];
	say_place(x, name, party);
	x->standing = !x->server					 ? STANDING_OUT
		      : !known || x->server->node == configured.group[0] ? STANDING_HOME
									 : STANDING_AWAY;
	if (outside)
		explain_outside(x, device, &configured, site);
	else if (phone)
		explain_simulated(x, name, party, configured.group_n, site);
	else
		explain_cti_device(x, name);
	if (phone && x->standing != STANDING_OUT)
		explain_controllers(x, name);
	if (!outside && !x->server && (!party || is_silent(party->program)))
		say_members(x, &configured, site);
	say_other_places(x, name, party);
	if (known) {
		say_group(x, &d, &configured, party);
		db_device_free(&d);
	}
	if (!known && x->standing != STANDING_HOME)
		STEP(CONFIGURATION, ADMINISTRATOR, -1,
		     "It has been removed from the database, so it cannot register.");
	if (x->standing != STANDING_HOME)
		explain_database(x);
}

void state_explain_device(struct state_explanation *x, const char *name)
{
	const struct db_media_resource *resource =
		sim_topology_resource(sim_host_options(x->state->host)->topology, name);

	if (resource)
		explain_resource(x, resource);
	else
		explain_station(x, name);
}
