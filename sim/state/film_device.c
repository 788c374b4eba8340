/* What a film records of a device: the views of the device itself, the CallManagers and the
 * applications. */
#include "sim/state/film_private.h"

#include <string.h>

#include "common/base/gateway_timer.h"
#include "common/base/srst.h"
#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/topology/trunk_place.h"

void film_touch(struct sim_film *f, struct film_thing *device)
{
	if (!device || device->dirty)
		return;
	device->dirty = true;
	device->next_dirty = f->dirty;
	f->dirty = device;
}

void film_touch_all(struct sim_film *f)
{
	for (size_t i = 0; i < f->things_n; i++)
		if (f->things[i]->kind == FILM_DEVICE && f->things[i]->cast)
			film_touch(f, f->things[i]);
}

void film_touch_gateways(struct sim_film *f)
{
	const struct sim_topology *t = f->host->options.topology;

	for (size_t i = 0; i < t->gateways_n; i++)
		film_touch(f, film_find(f, FILM_DEVICE, t->gateways[i].name));
}

bool film_is_cut_off(const struct sim_film *f, unsigned site, uint8_t node)
{
	const struct sim_topology *t = f->host->options.topology;
	const unsigned ends[2] = { site, sim_wan_site_seen(f->host, node, site) };

	for (const struct film_fault *fault = f->faults; fault; fault = fault->next)
		for (int i = 0; i < 2 && ends[0] != ends[1]; i++)
			if (fault->divides == FAULT_ON_SITE && ends[i] && ends[i] <= t->sites_n &&
			    !strcmp(fault->is.a, t->sites[ends[i] - 1].id))
				return true;
	return false;
}

static const struct state_process *first_of(const struct film_thing *device)
{
	return device->subject ? device->subject->first : NULL;
}

/* ---- where it is ---- */

/* Whether a gateway, which runs in that program, can send a call to the node. */
static bool reaches(const struct sim_film *f, const struct film_thing *gateway,
		    const struct state_program *own, uint8_t node)
{
	const struct state_program *p = state_program_at(f->state, node, SDL_APP_CALLMANAGER);
	const struct sim_door_link *link = p ? state_link(own, p) : NULL;

	if (!link || !link->in_service || p->state != SIM_READY ||
	    film_is_cut_off(f, gateway->site, node))
		return false;
	for (const struct film_fault *fault = f->faults; fault; fault = fault->next) {
		const int end =
			fault->divides == FAULT_ON_PAIR ? sim_fault_names(&fault->is, p->name) : 0;
		const char *other = end == 1 ? fault->is.b : fault->is.a;

		if (end && (!strcmp(other, own->name) || !strcmp(other, FILM_NAME(gateway))))
			return false;
	}
	return true;
}

/* A trunk runs on several nodes at once, and an H.323 gateway can be used from each member of its
 * group. */
static void place_route(const struct sim_film *f, const struct film_thing *thing,
			struct film_device *d)
{
	const struct state_process *gateway =
		state_next(f->state, NULL, FILM_NAME(thing),
			   thing->device == FILM_RESOURCE ? ROLE_RESOURCE : ROLE_GATEWAY);

	memcpy(d->group, thing->group, sizeof(d->group));
	STATE_EACH (p, f->state, FILM_NAME(thing), ROLE_TRUNK)
		if (p->details->service != SERVICE_NONE && p->program->state == SIM_READY)
			d->listed |= UINT64_C(1) << p->at;
	if (gateway && gateway->phase != PHASE_STANDBY) {
		d->at = gateway->at;
		d->listed |= (uint64_t)(srst_is_router(d->at) ||
					(d->at && thing->device == FILM_RESOURCE))
			     << d->at;
		d->phase = d->at			 ? PHASE_IN_SERVICE
			   : gateway->phase == PHASE_OFF ? PHASE_OFF
							 : PHASE_OUT;
		return;
	}
	for (const uint8_t *node = thing->group; gateway && *node; node++)
		d->listed |= (uint64_t)reaches(f, thing, gateway->program, *node) << *node;
	for (const uint8_t *node = thing->group; *node && !d->at; node++)
		d->at = d->listed >> *node & 1 ? *node : 0;
	if (gateway && !d->listed && thing->router)
		d->listed = UINT64_C(1) << thing->router;
	if (d->listed && !d->at)
		d->at = (uint8_t)__builtin_ctzll(d->listed);
	d->phase = d->at ? PHASE_IN_SERVICE : PHASE_OUT;
}

/* An open device is registered twice if two CTIManagers use different registrations of it. */
static uint64_t serving_nodes(const struct film_thing *thing, const struct film_device *d)
{
	uint64_t nodes = 0;

	for (const struct state_process *p = first_of(thing); p; p = p->next)
		if (p->role == ROLE_CONTROLLER && p->program->state == SIM_READY &&
		    state_is_registered(p))
			nodes |= d->listed & UINT64_C(1) << p->at;
	return nodes;
}

static void place(const struct film_thing *thing, struct film_device *d)
{
	const struct state_process *phone = NULL, *server = NULL, *controller = NULL;
	unsigned seen = 0;

	for (const struct state_process *p = first_of(thing); p; p = p->next) {
		if (p->role == ROLE_PHONE)
			phone = p;
		if (p->role == ROLE_STATION && state_is_registered(p))
			d->listed |= UINT64_C(1) << p->at;
		if (p->role == ROLE_CONTROLLER && (!controller || state_is_registered(p)))
			controller = p;
		if (p->role == ROLE_OBSERVER && p->phase != PHASE_CLOSED && seen < FILM_SEEN_MAX) {
			d->seen[seen][0] = p->program->node;
			d->seen[seen++][1] = p->at;
		}
	}
	if (thing->device == FILM_PHONE) {
		d->at = phone && state_is_registered(phone) ? phone->at : 0;
		d->phase = d->at ? PHASE_IN_SERVICE
			   : phone && (phone->phase == PHASE_PRESERVED || phone->phase == PHASE_OFF)
				   ? (uint8_t)phone->phase
				   : PHASE_OUT;
		return;
	}
	server = d->listed ? state_server_of(thing->subject) : NULL;
	/* A frozen CallManager has the device until its CTIManager gives that node up. */
	if (server)
		d->at = server->at;
	else if (controller && state_is_registered(controller) && d->listed >> controller->at & 1)
		d->at = controller->at;
	d->twice = serving_nodes(thing, d);
	if (__builtin_popcountll(d->twice) < 2)
		d->twice = 0;
	if (d->at && controller && state_is_registered(controller) && controller->at == d->at)
		d->controller = controller->program->node;
	if (d->at)
		d->phase = server && server->phase == PHASE_KEPT ? PHASE_KEPT : PHASE_IN_SERVICE;
	else
		d->phase = controller || seen || thing->device == FILM_OUTSIDE ? PHASE_OUT
									       : PHASE_CLOSED;
}

/* A node outside the group, such as a router, comes last. */
static size_t rank_of(const struct film_thing *thing, uint8_t node)
{
	size_t rank = 0;

	while (rank < STATE_GROUP_MAX && thing->group[rank] != node)
		rank++;
	return rank;
}

static enum film_move move_of(const struct film_thing *thing, uint8_t to)
{
	const uint8_t from = thing->last_at;

	if (!from || from == to ||
	    (rank_of(thing, from) == STATE_GROUP_MAX && !srst_is_router(from)))
		return FILM_REGISTERED;
	return rank_of(thing, to) < rank_of(thing, from) ? FILM_RETURNED : FILM_FAILED_OVER;
}

/* For how long an H.323 gateway waits for a silent node. */
static uint32_t setup_timeout_ms(const struct sim_film *f)
{
	struct param_set params;

	sim_host_params(f->host, SIM_NODE_PHONES, &params);
	return (uint32_t)(gateway_timeout_ns(&params, PARAM_H225_CONNECT_TIMEOUT) / 1000000);
}

/* A node that the first value has and the second lacks, or 0. */
static uint8_t lost_node(const struct film_device *from, const struct film_device *to)
{
	const uint64_t nodes = from->listed & ~to->listed;

	return nodes ? (uint8_t)__builtin_ctzll(nodes) : from->at && !to->at ? from->at : 0;
}

static void record(struct sim_film *f, struct film_thing *thing)
{
	struct film_device d, before;

	memset(&d, 0, sizeof(d)); /* its padding is compared too */
	before = thing->value ? *(const struct film_device *)(const void *)thing->value->bytes : d;
	if (thing->device >= FILM_TRUNK)
		place_route(f, thing, &d);
	else
		place(thing, &d);
	if (thing->per_call)
		d.move = FILM_ROUTES;
	else if (d.at && f->disturbed) /* at the start, a device may try a backup first */
		d.move = d.at == before.at ? before.move : (uint8_t)move_of(thing, d.at);
	if (d.at || d.phase == PHASE_CLOSED || d.phase == PHASE_OFF)
		thing->last_at = d.at;
	d.away = d.at && d.at != thing->group[0] && thing->device != FILM_TRUNK;
	if (d.away && thing->per_call)
		d.timeout_ms = d.at == before.at ? before.timeout_ms : setup_timeout_ms(f);
	d.drops = thing->drops;
	d.media = d.phase == PHASE_CLOSED ? 0 : thing->media;
	if (film_set(f, thing, &d, sizeof(d)))
		film_blame(f,
			   effects_cause_of_device(f->effects, FILM_NAME(thing),
						   lost_node(&before, &d), lost_node(&d, &before)));
	if (thing->wait && (d.at != before.at || d.phase != before.phase))
		film_set(f, thing->wait, NULL, 0);
	film_calls(f, thing);
}

void film_devices(struct sim_film *f)
{
	struct film_thing *ordered = NULL, *next;

	for (; f->dirty; f->dirty = next) {
		next = f->dirty->next_dirty;
		f->dirty->next_dirty = ordered;
		ordered = f->dirty;
	}
	for (; ordered; ordered = ordered->next_dirty) {
		ordered->dirty = false;
		if (ordered->cast)
			record(f, ordered);
	}
}

/* ---- JSON ---- */

json_t *film_group_json(const uint8_t group[STATE_GROUP_MAX])
{
	json_t *list = json_array();

	for (size_t i = 0; i < STATE_GROUP_MAX && group[i]; i++)
		json_array_append_new(list, json_integer(group[i]));
	return list;
}

json_t *film_nodes_json(uint64_t nodes)
{
	json_t *list = json_array();

	for (; nodes; nodes &= nodes - 1)
		json_array_append_new(list, json_integer(__builtin_ctzll(nodes)));
	return list;
}

json_t *film_device_json(const struct film_value *value)
{
	static const char *const phases[PHASE_ENDED] = {
		[PHASE_IN_SERVICE] = "in",	 [PHASE_KEPT] = "kept", [PHASE_OUT] = "out",
		[PHASE_PRESERVED] = "preserved", [PHASE_OFF] = "off",	[PHASE_CLOSED] = "closed",
	};
	const struct film_device *d = (const void *)value->bytes;
	static const char *const moves[] = { NULL, "failover", "return", "per call" };
	static const char *const media[] = { NULL, "static", "dynamic" };
	json_t *seen = json_array();

	for (size_t i = 0; i < FILM_SEEN_MAX && d->seen[i][0]; i++)
		json_array_append_new(seen, json_pack("[i, i]", d->seen[i][0], d->seen[i][1]));
	return json_pack(
		"{s:s, s:i, s:o, s:o, s:o*, s:s*, s:o*, s:o*, s:o*, s:s*, s:o*, s:o*}", "phase",
		phases[d->phase], "at", d->at, "listed", film_nodes_json(d->listed), "seen", seen,
		"group", *d->group ? film_group_json(d->group) : NULL, "move", moves[d->move],
		"away", d->away ? json_true() : NULL, "twice",
		d->twice ? film_nodes_json(d->twice) : NULL, "controller",
		d->controller ? json_integer(d->controller) : NULL, "media", media[d->media],
		"timeout", d->timeout_ms ? json_integer(d->timeout_ms) : NULL, "drops",
		d->drops ? json_true() : NULL);
}
