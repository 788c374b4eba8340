/* Finds the fault that explains a failed step of a call. */
#include "sim/state/effects_private.h"

#include "common/base/srst.h"
#include "common/msg/address.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/topology/trunk_place.h"

#define LINE_MAX_DEVICES 4

struct effect *effects_fault_of_way(struct effects *all, const char *name, uint8_t node)
{
	const struct uses u = { .programs = { state_program_at(all->state, node,
							       SDL_APP_CALLMANAGER) },
				.devices = { name, SIM_OUTSIDE },
				.programs_n = 1,
				.devices_n = 2 };

	return blame_break(all, &u);
}

/* What keeps that node from a device. */
static struct effect *fault_of_device(struct effects *all, const char *name, uint8_t node)
{
	const struct device *d = effects_device(all, name, false);
	struct uses u = { 0 };

	if (service_owner_fault(d))
		return service_owner_fault(d);
	uses_add(&u, state_program_at(all->state, node, SDL_APP_CALLMANAGER));
	for (const struct view *v = d ? d->views : NULL; v; v = v->next) {
		if (view_only_watches(v))
			continue;
		if (v->blamed)
			return v->blamed;
		if (!v->is.closed)
			view_uses(all, v, v->is.was_at, &u);
	}
	return blame_break(all, &u);
}

/* The newest fault that keeps that node from a resource of that type. */
static struct effect *fault_of_resources(struct effects *all, unsigned type, uint8_t node)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	struct effect *e = NULL;

	for (size_t i = 0; i < t->media_resources_n; i++) {
		const struct db_media_resource *r = &t->media_resources[i];
		struct effect *own = r->type == type ? fault_of_device(all, r->name, node) : NULL;

		e = own && (!e || own->index > e->index) ? own : e;
	}
	return e;
}

struct effect *effects_fault_of_step(struct effects *all, const struct call *c,
				     const struct call_step *step, struct effect *touched)
{
	const struct state_program *own =
		state_program_at(all->state, step->node, SDL_APP_CALLMANAGER);
	const struct sim_device *devices[LINE_MAX_DEVICES];
	const CallNote *note = step->note;
	struct uses u = { 0 };
	struct effect *e = NULL;

	uses_add(&u, own);
	switch (note->kind) {
	case NOTED(NO_MATCH): /* a phone in SRST has lost the rest of the dial plan */
		return srst_is_router(step->node) && routes_has_number(all, note->number)
			       ? blame_nodes(all, &u, (UINT64_C(2) << SDL_NODES_MAX) - 2, false)
			       : NULL;
	case NOTED(CODE_YELLOW):
		for (size_t i = all->n; i-- > 0 && !e;)
			if (all->list[i]->code_yellow &&
			    effect_concerns(all, all->list[i], &u, false, false))
				e = all->list[i];
		return e;
	case NOTED(TRUNK_DOWN):
	case NOTED(DESTINATION_FAILED):
		return effects_fault_of_way(all, note->device, step->node);
	case NOTED(RELEASED):
	case NOTED(GATEWAY_ABSENT):
		if (note->kind == NOTED(RELEASED) && !call_cause_is_failure(note->cause))
			return NULL;
		e = fault_of_device(all, note->device, step->node);
		return e ? e : effects_fault_of_way(all, note->device, step->node);
	case NOTED(UNREGISTERED):
	case NOTED(MEMBER):
	case NOTED(NOT_ACCEPTED):
	case NOTED(DEVICE_LOST):
	case NOTED(APPLICATION_LOST):
	case NOTED(NO_SERVICE):
	case NOTED(NO_MEDIA):
		for (size_t n = call_line_devices(sim_host_options(all->host)->topology, NULL, note,
						  devices, LINE_MAX_DEVICES);
		     n-- > 0 && !e;)
			e = fault_of_device(all, devices[n]->name, step->node);
		return e;
	case NOTED(NO_RESOURCE):
		return fault_of_resources(all, note->value, step->node);
	case NOTED(RESOURCE_LOST):
		uses_add(&u, state_program_at(all->state,
					      (uint8_t)__builtin_ffsll((long long)note->nodes >> 1),
					      SDL_APP_CALLMANAGER));
		u.devices[u.devices_n++] = note->group;
		return blame_break(all, &u);
	case NOTED(RESOURCE_OFF):
	case NOTED(RESOURCE_CUT_OFF):
		u = note->kind == NOTED(RESOURCE_OFF) ? u : call_uses(all, c);
		u.devices_n -= u.devices_n == sizeof(u.devices) / sizeof(u.devices[0]);
		u.devices[u.devices_n++] = note->group;
		return blame_break(all, &u);
	case NOTED(DROPPED):
		return touched;
	default:
		return blame_nodes(all, &u, note->nodes, false);
	}
}
