/* MediaResourceManager: the node's built-in bridge, the registrations of configured media resources
 * (media_plan.h), and the node's conferences. Requests for a conference go through it, because the
 * conference may have ended meanwhile. */
#include "callmanager/base/note.h"
#include "callmanager/base/pids.h"
#include "callmanager/route/media_plan.h"

#include <stdio.h>

enum { READY = 0 };

static const struct sdl_state states[] = {
	[READY] = { "ready", 0, PARAM_NONE, "" },
};

static sdl_handler on_register, on_resource, on_keepalive, on_link_down, on_link_up, on_add,
	on_drop, on_gone;

static const struct sdl_row rows[] = {
	{ READY, SIG_StationRegister, on_register, 0 },
	{ READY, SIG_MediaResourceInd, on_resource, 0 },
	{ READY, SIG_MediaResourceKeepAlive, on_keepalive, 0 },
	{ READY, SIG_SdlLinkOutOfService, on_link_down, 0 },
	{ READY, SIG_SdlLinkInService, on_link_up, 0 },
	{ READY, SIG_CcConferenceAddReq, on_add, 0 },
	{ READY, SIG_CcConferenceDropReq, on_drop, 0 },
	{ READY, SIG_CcConferenceGoneInd, on_gone, 0 },
};

#define NAME_SIZE 16

struct media_resource_manager {
	struct sdl_pid bridge; /* none: no bridge is registered */
	char name[NAME_SIZE];
	struct cm_pids conferences;
	bool watches; /* it has heard of a configured resource */
};

static void stop(struct sdl_process *self)
{
	struct media_resource_manager *m = sdl_data(self);

	cm_pids_free(&m->conferences);
}

/* A software bridge of this node; one that comes anew takes its own place. */
static int on_register(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct media_resource_manager *m = sdl_data(self);
	const StationRegister *reg = sig->msg;

	if (sig->from.app != SDL_APP_PHONES)
		return cm_stranger(self, sig);
	if (!sdl_link_up(self, sig->from.node, sig->from.app))
		return READY;
	if (!sdl_pid_none(m->bridge))
		sdl_unwatch(self, m->bridge.node, m->bridge.app);
	m->bridge = sig->from;
	*sdl_tally(self, "Rehome", "", "Bridges") = 1;
	snprintf(m->name, sizeof m->name, "%.*s", NAME_SIZE - 1, reg->device_name);
	sdl_watch(self, m->bridge.node, m->bridge.app);
	sdl_info(self, "conference bridge %s is registered", m->name);
	return READY;
}

static int on_resource(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct media_resource_manager *m = sdl_data(self);

	if (!m->watches) {
		sdl_watch(self, 0, SDL_APP_CALLMANAGER);
		sdl_watch(self, CM_PHONE_INIT.node, SDL_APP_PHONES);
	}
	m->watches = true;
	if (sdl_link_up(self, sig->from.node, sig->from.app))
		cm_media_report(self,
				sig->from.app == SDL_APP_PHONES ? sdl_self(self).node
								: sig->from.node,
				sig->msg);
	return READY;
}

static int on_keepalive(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_send(self, sig->from, SIG_MediaResourceKeepAlive, NULL);
	return READY;
}

static int on_link_up(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SdlLinkStatus *status = sig->msg;

	if (status->app == SDL_APP_CALLMANAGER)
		cm_media_announce(self, (uint8_t)status->node);
	return READY;
}

static int on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct media_resource_manager *m = sdl_data(self);
	const SdlLinkStatus *status = sig->msg;

	cm_media_forget_node(self, status->app == SDL_APP_PHONES ? sdl_self(self).node
								 : (uint8_t)status->node);
	if (m->bridge.node != status->node || m->bridge.app != status->app)
		return READY;
	sdl_unwatch(self, m->bridge.node, m->bridge.app);
	m->bridge = (struct sdl_pid){ 0 };
	*sdl_tally(self, "Rehome", "", "Bridges") = 0;
	return READY;
}

static struct sdl_pid find(const struct media_resource_manager *m, uint32_t conference)
{
	for (uint32_t i = 0; i < m->conferences.n; i++)
		if (cm_pids_at(&m->conferences, i).inst == conference)
			return cm_pids_at(&m->conferences, i);
	return (struct sdl_pid){ 0 };
}

/* Without a resource, it uses the built-in bridge. */
static struct sdl_pid make(struct sdl_process *self, const MediaResource *resource)
{
	struct media_resource_manager *m = sdl_data(self);
	struct sdl_pid conference = sdl_create(self, &cm_conference);
	CcConferenceInit init = CC_CONFERENCE_INIT__INIT;

	init.bridge = resource ? resource->bridge : sdl_pid_pack(m->bridge);
	init.name = resource ? resource->name : m->name;
	init.resource = (MediaResource *)resource;
	sdl_send(self, conference, SIG_CcConferenceInit, &init);
	cm_pids_add(&m->conferences, conference);
	return conference;
}

static struct sdl_pid make_on_resource(struct sdl_process *self, const CcConferenceAdd *req)
{
	CallNote why_not;
	const MediaResource *r =
		cm_media_choose(self, MEDIA_TYPE__MEDIA_BRIDGE, cm_media_device(self, req->name),
				req->parties, &why_not);

	if (r)
		return make(self, r);
	cm_media_exhausted(self, &why_not);
	why_not.calling = req->name;
	cm_note(self, (uint64_t)sdl_self(self).node << 32 | req->ci, &why_not);
	return (struct sdl_pid){ 0 };
}

static int on_add(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct media_resource_manager *m = sdl_data(self);
	const CcConferenceAdd *req = sig->msg;
	struct sdl_pid conference = find(m, req->conference);
	CcConferenceAdded res = CC_CONFERENCE_ADDED__INIT;

	if (!sdl_pid_equal(sig->from, sdl_pid_unpack(req->device)))
		return cm_stranger(self, sig);
	if (req->conference == 0 && req->name)
		conference = make_on_resource(self, req);
	else if (req->conference == 0 && !sdl_pid_none(m->bridge))
		conference = make(self, NULL);
	if (!sdl_pid_none(conference)) {
		sdl_relay(self, conference, sig);
		return READY;
	}
	if (!req->conference)
		sdl_count(self, COUNTER_SW_CONFERENCE_OUT_OF_RESOURCES, 1);
	res.result = req->conference ? CTIERR_CONFERENCE_INACTIVE : CTIERR_NO_CONFERENCE_BRIDGE;
	sdl_send(self, sdl_pid_unpack(req->joiner), SIG_CcConferenceAddRes, &res);
	return READY;
}

static int on_drop(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcConference *req = sig->msg;
	struct sdl_pid conference = find(sdl_data(self), req->conference);

	if (!sdl_pid_none(conference))
		sdl_relay(self, conference, sig);
	return READY;
}

static int on_gone(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct media_resource_manager *m = sdl_data(self);

	for (uint32_t i = 0; i < m->conferences.n; i++)
		if (sdl_pid_equal(cm_pids_at(&m->conferences, i), sig->from)) {
			cm_pids_remove_at(&m->conferences, i);
			sdl_send(self, sig->from, SIG_CcConferenceGoneAck, NULL);
			return READY;
		}
	return cm_stranger(self, sig);
}

const struct sdl_type cm_media_resource_manager = {
	.name = "MediaResourceManager",
	.number = CM_MEDIA_RESOURCE_MANAGER,
	.at_start = true,
	.size = sizeof(struct media_resource_manager),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = stop,
};
