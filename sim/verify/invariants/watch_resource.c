/* The invariants of media resources. */
#include "sim/verify/invariants/watch_gateway.h"

#include "sdl/view/fields.h"
#include "sim/phone/phone.h"
#include "sim/state/state.h"
#include "sim/topology/trunk_place.h"
#include "sim/verify/invariants/watch_private.h"

#define IN_FLIGHT_NS INT64_C(100000000)

struct watch_media_use {
	uint32_t resource; /* its instance */
	uint64_t id;
	uint32_t ports[2];
	int64_t dead_ns; /* 0: the resource has had power throughout */
};

static void on_use(struct watch *w, const struct sdl_record_entry *e, const MediaUse *m)
{
	struct watch_media_use *u = w->media_uses;

	while (u && u < w->media_uses + w->media_uses_n &&
	       (u->resource != e->to.inst || u->id != m->id))
		u++;
	if (!u || u == w->media_uses + w->media_uses_n) {
		w->media_uses = checked_realloc(w->media_uses, ++w->media_uses_n * sizeof(*u));
		*(u = &w->media_uses[w->media_uses_n - 1]) =
			(struct watch_media_use){ .resource = e->to.inst, .id = m->id };
	}
	u->ports[0] = m->port;
	u->ports[1] = m->peer_port;
	if (!u->dead_ns && state_phase_of(e->to, e->state) == PHASE_OFF)
		u->dead_ns = w->now_ns;
	if (!m->streams)
		*u = w->media_uses[--w->media_uses_n];
}

static void on_signal(struct watch *w, const struct sdl_record_entry *e, const void *msg)
{
	const MediaResource *resource = msg;
	const MediaStreamEvent *heard = msg;

	if (e->number == SIG_MediaUseInd)
		on_use(w, e, msg);
	for (size_t node = 1; e->number == SIG_MediaResourceInd && node < resource->n_streams;
	     node++)
		watch_check(w, WATCH_RESOURCE_CAPACITY,
			    !resource->capacity || resource->streams[node] <= resource->capacity,
			    "node %zu takes %u of the %u streams of %s", node,
			    resource->streams[node], resource->capacity, resource->name);
	for (size_t i = 0; i < w->media_uses_n; i++) {
		struct watch_media_use *u = &w->media_uses[i];

		if (e->number == SIG_MediaResourcePlug && resource->off && !u->dead_ns &&
		    u->resource == e->to.inst)
			u->dead_ns = w->now_ns;
		if (e->number == SIG_MediaStreamStarted && !heard->rtp &&
		    heard->port == u->ports[0] && heard->from_port == u->ports[1])
			watch_check(w, WATCH_RESOURCE_CARRIES,
				    !u->dead_ns || w->now_ns < u->dead_ns + IN_FLIGHT_NS,
				    "%s hears audio through a resource that has lost power",
				    heard->device);
	}
}

void watch_resource_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool handled = e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN;
	ProtobufCMessage *m;

	if (e->kind == SDL_REC_START)
		w->media_uses_n = 0;
	if (e->kind == SDL_REC_OUT ? e->number != SIG_MediaResourceInd
	    : e->to.type == PHONES_MEDIA_RESOURCE
		    ? !handled ||
			      (e->number != SIG_MediaUseInd && e->number != SIG_MediaResourcePlug)
		    : !handled || !w->media_uses_n || e->number != SIG_MediaStreamStarted)
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m)
		on_signal(w, e, m);
	sdl_fields_free(&m);
}

bool watch_resources_rest(const struct watch *w, char *why, size_t size)
{
	const struct sim_topology *t = sim_host_options(w->host)->topology;
	const char *flaw = NULL;

	for (size_t i = 0; i < t->media_resources_n && !flaw; i++) {
		const struct db_media_resource *r = &t->media_resources[i];
		struct cluster_state *s = state_read(w->host, r->name);
		const struct state_process *self = state_next(s, NULL, r->name, ROLE_RESOURCE);
		uint32_t nodes[SIM_TOPOLOGY_MEMBERS], best = 0;

		for (size_t k = sim_resource_nodes(t, r, nodes); k-- > 0;) {
			const struct state_program *p =
				state_program_at(s, (uint8_t)nodes[k], SDL_APP_CALLMANAGER);

			best = p && p->state == SIM_READY ? nodes[k] : best;
		}
		if (self && self->details->streams)
			flaw = "still has streams";
		else if (!self || self->at != (self->phase == PHASE_OFF ? 0 : best))
			flaw = "is not at its best node";
		if (flaw)
			snprintf(why, size, "%s %s", r->name, flaw);
		state_destroy(&s);
	}
	return !flaw;
}
