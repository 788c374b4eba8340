/* Where a media resource is registered, and what its failure means for calls. */
#include "sim/state/explain_private.h"

#include "common/base/media_type.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/wiring.h"
#include "sim/topology/trunk_place.h"

static void explain_group(struct state_explanation *x, const struct state_process *self,
			  unsigned site)
{
	uint8_t better = 0;

	if (self->at && explain_obstacle(x, self->program, site, self->at, SDL_APP_CALLMANAGER)) {
		NEXT(TIMER, -1, "It leaves %s when its keepalives have gone unanswered.",
		     NODE(self->at));
		return;
	}
	x->server = state_program_at(x->state, self->at, SDL_APP_CALLMANAGER);
	x->standing = !self->at			   ? STANDING_OUT
		      : state_rank(self, self->at) ? STANDING_AWAY
						   : STANDING_HOME;
	for (unsigned i = 0; i < state_rank(self, self->at) && !better; i++)
		if (!explain_obstacle(x, self->program, site, self->group[i], SDL_APP_CALLMANAGER))
			better = self->group[i];
	if (x->standing == STANDING_HOME)
		return;
	if (!self->group_n)
		STEP(CONFIGURATION, ADMINISTRATOR, -1, "Its CallManager group has no members.");
	else if (!better)
		NEXT(SERVER, -1, "It waits for a %snode of its group.", self->at ? "better " : "");
	else if (self->at && self->details->streams)
		STEP(CALL, CALL, -1, "It returns to %s when it is idle.", NODE(better));
	else
		STEP(UNDER_WAY, ANSWER, -1, "It registers when %s responds.", NODE(better));
}

void explain_resource(struct state_explanation *x, const struct db_media_resource *is)
{
	const struct sim_host *host = x->state->host;
	const struct sim_topology *t = sim_host_options(host)->topology;
	const struct state_process *self = state_next(x->state, NULL, is->name, ROLE_RESOURCE);
	const struct state_program *phones =
		state_program_at(x->state, SIM_NODE_PHONES, SDL_APP_PHONES);
	const uint8_t server = sim_resource_host(t, is), at = self ? self->at : 0;

	x->standing = STANDING_OUT;
	if (at)
		FACT("The %s %s is registered with %s, and %u of its %d streams are in use.",
		     media_type(is->type, server)->noun, is->name, NODE(at), self->details->streams,
		     is->capacity);
	else
		FACT("The %s %s is not registered, so new calls do not use it.",
		     media_type(is->type, server)->noun, is->name);
	if (sim_host_is_unplugged(host, is->name))
		explain_unplugged(x, is->name);
	else if (server && sim_host_power(host, server) != SIM_POWER_ON)
		STEP(DOWN, SERVER, -1, "It runs on %s, which %s.", NODE(server),
		     sim_host_power(host, server) == SIM_POWER_OFF ? "has no power" : "is booting");
	else if (phones && explain_failure(x, phones))
		NEXT(SERVER, -1, "That program simulates the resource.");
	else if (!self)
		STEP(UNDER_WAY, ANSWER, -1, "It is starting.");
	else
		explain_group(x, self, sim_resource_site(t, is));
	if (at && self->phase == PHASE_OFF)
		FACT("%s has not noticed that yet, so new calls still get it, and have no audio.",
		     NODE(at));
	else if (server && x->standing != STANDING_OUT)
		FACT("It runs on %s. Its streams survive a CallManager failure, but not a power "
		     "loss there.",
		     NODE(server));
}
