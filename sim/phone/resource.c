/*
 * MediaResource - a configured bridge, MTP, transcoder or music source: its registration and its load.
 *
 * Audio is not relayed. The resource tells Media which streams pass through it, and Media drops them
 * while they could not (sim/media/path.h). A bridge has a ConferenceBridge for its ports.
 *
 * It polls its group, and leaves a node that has stopped answering. The node is told over the link,
 * which stands in for the node's own timeout.
 */
#include "sim/phone/phone.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/msg/clone.h"
#include "sdl/view/text.h"

enum { OFF = 0, UNREGISTERED = 1, REGISTERED = 2 };

static const struct sdl_state states[] = {
	[OFF] = { "off", 0, PARAM_NONE, "power" },
	[UNREGISTERED] = { "unregistered", 0, PARAM_NONE, "a node of its group" },
	[REGISTERED] = { "registered", 0, PARAM_NONE, "" },
};

static sdl_handler on_plug, on_network, on_link_down, on_timer, on_keepalive, on_use;

#define TO_EACH (TO(OFF) | TO(UNREGISTERED) | TO(REGISTERED))

static const struct sdl_row rows[] = {
	{ SDL_ANY, SIG_MediaResourcePlug, on_plug, TO_EACH },
	{ SDL_ANY, SIG_GatewayNetworkChanged, on_network, TO_EACH },
	{ SDL_ANY, SIG_SdlLinkOutOfService, on_link_down, TO_EACH },
	{ SDL_ANY, SIG_MediaResourceTimer, on_timer, TO_EACH },
	{ SDL_ANY, SIG_MediaResourceKeepAlive, on_keepalive, TO_EACH },
	{ SDL_ANY, SIG_MediaUseInd, on_use, TO_EACH },
	{ SDL_ANY, SIG_MediaResourceRegistered, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SdlLinkInService, sdl_ignore, 0 },
};

struct use {
	MediaUse is;
	uint8_t node;
	bool dead; /* the resource has been without power since it began */
	struct use *next;
};

struct resource {
	MediaResource *is; /* own copy */
	struct sdl_pid bridge;
	uint8_t at;
	uint8_t unanswered[SDL_NODES_MAX + 1]; /* polls, by node */
	struct use *uses;
};

static bool is_off(const struct resource *r)
{
	return r->is->off || !r->is->capacity;
}

static bool reaches(struct sdl_process *self, uint32_t node)
{
	const struct sim_isolation *network =
		&((const struct phones_context *)sdl_context(self))->network;
	const struct resource *r = sdl_data(self);

	return !is_off(r) && !(network->lost >> node & 1) &&
	       !sim_isolation_separates(network, r->is->site, network->site[node]) &&
	       sim_phone_cm_usable(self, (uint8_t)node);
}

static struct sdl_pid manager(uint32_t node)
{
	return (struct sdl_pid){ .node = (uint8_t)node,
				 .app = SDL_APP_CALLMANAGER,
				 .type = CM_MEDIA_RESOURCE_MANAGER,
				 .inst = 1 };
}

/* Returns whether it is idle. */
static bool report(struct sdl_process *self, struct sdl_pid to, uint16_t number)
{
	const struct resource *r = sdl_data(self);
	uint32_t streams[SDL_NODES_MAX + 1] = { 0 };
	MediaResource m = *r->is;

	m.has_at = m.has_pid = m.has_bridge = true;
	m.at = r->at;
	m.pid = sdl_pid_pack(sdl_self(self));
	m.bridge = m.type == MEDIA_TYPE__MEDIA_BRIDGE ? sdl_pid_pack(r->bridge) : 0;
	m.streams = streams;
	for (const struct use *u = r->uses; u; u = u->next) {
		const size_t i = u->is.kept ? 0 : u->node;

		streams[i] += u->dead ? 0 : u->is.streams;
		m.n_streams = streams[i] && i >= m.n_streams ? i + 1 : m.n_streams;
	}
	if (to.node)
		sdl_send(self, to, number, &m);
	return !m.n_streams;
}

static void move_to(struct sdl_process *self, uint32_t node)
{
	struct resource *r = sdl_data(self);
	const uint8_t left = r->at;

	if (node == left)
		return;
	r->at = (uint8_t)node;
	report(self, manager(left), SIG_MediaResourceInd);
	report(self, manager(node), SIG_MediaResourceInd);
	report(self, sdl_self(self), SIG_MediaResourceRegistered);
}

static int review(struct sdl_process *self)
{
	struct resource *r = sdl_data(self);
	const int64_t patience = param_value(sdl_params(self), PARAM_STATION_KEEPALIVES_MISSED_MAX);
	uint32_t best = 0;

	for (size_t i = r->is->n_group; i-- > 0;)
		if (reaches(self, r->is->group[i]) &&
		    (r->unanswered[r->is->group[i]] <= 1 || r->is->group[i] == r->at))
			best = r->is->group[i];
	if (r->at && (r->is->capacity ? r->unanswered[r->at] > patience : !reaches(self, r->at))) {
		move_to(self, 0);
		return review(self);
	}
	if (best && (!r->at || (reaches(self, r->at) && report(self, manager(0), 0))))
		move_to(self, best);
	if (is_off(r))
		return OFF;
	return r->at ? REGISTERED : UNREGISTERED;
}

static void tell_media(struct sdl_process *self, const struct use *u)
{
	MediaResource resource = *((const struct resource *)sdl_data(self))->is;
	MediaUse m = u->is;

	resource.has_off = true;
	resource.off = u->dead;
	m.resource = &resource;
	m.has_relayed = m.relayed = m.kept && sim_mtp_follow(self, &m, u->dead);
	sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), SIG_MediaUseInd, &m);
}

static void poll(struct sdl_process *self, bool counts)
{
	struct resource *r = sdl_data(self);

	for (uint32_t node = 1; node <= SDL_NODES_MAX; node++) {
		bool polled = node == r->at;

		for (size_t i = 0; i < r->is->n_group; i++)
			polled |= r->is->group[i] == node;
		if (polled && counts && r->unanswered[node] < UINT8_MAX)
			r->unanswered[node]++;
		if (polled && reaches(self, node))
			sdl_send(self, manager(node), SIG_MediaResourceKeepAlive, NULL);
	}
	if (r->is->capacity && !sdl_timer_running(self, SIG_MediaResourceTimer))
		sdl_timer_start_param(self, SIG_MediaResourceTimer,
				      PARAM_STATION_KEEPALIVE_INTERVAL);
}

static void wire_bridge(struct sdl_process *self)
{
	struct resource *r = sdl_data(self);
	PhoneWiring wiring = PHONE_WIRING__INIT;
	PhoneStart start = PHONE_START__INIT;

	start.phone = wiring.phone = r->is->name;
	start.port = BRIDGE_FIRST_PORT;
	wiring.has_off = wiring.has_site = true;
	wiring.off = is_off(r);
	wiring.site = r->is->site;
	if (sdl_pid_none(r->bridge)) {
		r->bridge = sdl_create(self, &sim_conference_bridge);
		sdl_send(self, r->bridge, SIG_PhoneStart, &start);
	}
	sdl_send(self, r->bridge, SIG_PhoneWiring, &wiring);
	if (r->is->capacity > BRIDGE_PORTS)
		r->is->capacity = BRIDGE_PORTS;
}

static int on_plug(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct resource *r = sdl_data(self);
	const MediaResource *plug = sig->msg;
	const bool was_off = !r->is || is_off(r);
	const MediaType type = r->is ? r->is->type : plug->type;

	if (!r->is) {
		sdl_label(self, plug->name);
		sdl_watch(self, 0, SDL_APP_CALLMANAGER);
	}
	free(r->is);
	r->is = msg_clone(plug);
	if (!plug->capacity)
		r->is->type = type;
	if (r->is->type == MEDIA_TYPE__MEDIA_BRIDGE)
		wire_bridge(self);
	for (struct use *u = r->uses; u; u = u->next) {
		u->dead |= is_off(r);
		tell_media(self, u);
	}
	if ((was_off && !is_off(r)) || type != r->is->type) /* it has restarted */
		move_to(self, 0);
	if (reaches(self, r->at))
		report(self, manager(r->at), SIG_MediaResourceInd);
	return on_network(self, sig);
}

/* No release will come from that node. */
static void keep_uses(struct sdl_process *self, uint64_t nodes)
{
	for (struct use *u = ((struct resource *)sdl_data(self))->uses; u; u = u->next)
		if (!u->is.kept && (nodes >> u->node & 1)) {
			u->is.kept = true;
			tell_media(self, u);
		}
}

static int on_network(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	keep_uses(self, ((const struct phones_context *)sdl_context(self))->network.lost);
	poll(self, false);
	return review(self);
}

static int on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct resource *r = sdl_data(self);
	const uint32_t node = ((const SdlLinkStatus *)sig->msg)->node;

	keep_uses(self, UINT64_C(1) << node % 64);
	if (node == r->at)
		move_to(self, 0);
	else if (reaches(self, r->at))
		report(self, manager(r->at), SIG_MediaResourceInd);
	return review(self);
}

static int on_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	poll(self, true);
	return review(self);
}

static int on_keepalive(struct sdl_process *self, const struct sdl_signal *sig)
{
	((struct resource *)sdl_data(self))->unanswered[sig->from.node % (SDL_NODES_MAX + 1)] = 0;
	return review(self);
}

/* From its user or, when the audio of a kept one has ended, from Media. */
static int on_use(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct resource *r = sdl_data(self);
	const MediaUse *m = sig->msg;
	const bool from_user = sig->from.node <= SDL_NODES_MAX;
	struct use *u = r->uses;

	while (u && u->is.id != m->id)
		u = u->next;
	if (!from_user && !(u && u->is.kept))
		return sdl_state(self);
	if (!u) {
		u = checked_calloc(1, sizeof(*u));
		LL_PREPEND(r->uses, u);
	}
	u->is = *m;
	u->is.base = (ProtobufCMessage)PROTOBUF_C_MESSAGE_INIT(&media_use__descriptor);
	u->node = sig->from.node;
	u->dead |= is_off(r);
	if (from_user) {
		u->is.kept |= !sdl_link_up(self, u->node, SDL_APP_CALLMANAGER);
		tell_media(self, u);
	}
	if (!m->streams) {
		LL_DELETE(r->uses, u);
		free(u);
	}
	if (reaches(self, r->at))
		report(self, manager(r->at), SIG_MediaResourceInd);
	return review(self);
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct resource *r = sdl_data(self);
	unsigned streams = 0;

	if (!r->is)
		return;
	for (const struct use *u = r->uses; u; u = u->next)
		streams += u->dead ? 0 : u->is.streams;
	sdl_text_put(text, "at %u\nstreams %u\ngroup", r->at, streams);
	for (size_t i = 0; i < r->is->n_group; i++)
		sdl_text_put(text, " %u", r->is->group[i]);
	sdl_text_put(text, "\n");
}

static void stop(struct sdl_process *self)
{
	struct resource *r = sdl_data(self);
	struct use *u, *next;

	LL_FOREACH_SAFE(r->uses, u, next)
	free(u);
	free(r->is);
}

const struct sdl_type sim_media_resource = {
	.name = "MediaResource",
	.number = PHONES_MEDIA_RESOURCE,
	.size = sizeof(struct resource),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.stop = stop,
	.about = about,
};
