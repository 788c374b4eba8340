/*
 * CTIDeviceLineMgr - one device that applications have open through this CTIManager, with its lines.
 *
 *	looking_up --CtiDbDeviceRes--> watching --CmStatusNotify of each member--> opening
 *	opening --CtiDeviceOpenDeviceRes--> lineState_opening --all lines--> in_service
 *	in_service <--> await_rehome	a better member came: as soon as no call is on the device
 *	in_service, await_rehome --member gone, unregistered--> opening | waiting
 *	opening --nobody left to ask--> waiting --a member comes, a phone registers--> opening
 *	any --last opener gone--> closing --CtiDeviceCloseDeviceRes--> gone --CtiDeviceIdleAck--> end
 *
 * Ports and route points are opened at the best member of the group that takes them, one member at
 * a time, each time by turn (CmLink). Phones register themselves: every member is told of the
 * interest, and the one that has the phone says so. In opening a device holds its turn until its
 * lines are open, and applications hear nothing until then: device, then lines, then snapshot
 * (CMF-06). Who opened the device while it was on its way is answered when it has arrived, or when
 * it turns out that there is nothing to wait for (CTF-04, CMF-10).
 *
 * Here are the table, what the database says, and what happens to members and openers. The rest by
 * what the device is about: device_opening.c looks for a member, device_arriving.c brings the device
 * into service there and onwards, device_requests.c serves applications meanwhile, device_leaving.c
 * takes it away. device.c keeps the data, device_events.c tells the applications.
 */
#include "ctimanager/process.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/station_timer.h"
#include "common/msg/device_list.h"
#include "ctimanager/device.h"
#include "sdl/view/text.h"

static const struct sdl_state states[] = {
	[LOOKING_UP] = { "looking_up", .waits = "the database" },
	[WATCHING] = { "watching", .waits = "CmLink of each member" },
	[OPENING] = { "opening", .waits = "a turn, then the CallManager or the end of its link" },
	[LINES_OPENING] = { "lineState_opening",
			    .waits = "the CallManager or the end of its link" },
	[IN_SERVICE] = { "in_service", .waits = "" },
	[AWAIT_REHOME] = { "await_rehome", .waits = "the end of the last call" },
	[WAITING] = { "waiting", .waits = "a CallManager of the group, or the phone" },
	[CLOSING] = { "closing", SIG_CtiDeviceCloseTimer, PARAM_CTI_REQUEST_TIMER, "" },
	[GONE] = { "gone", .waits = "CtiManager" },
};

static sdl_handler on_open, on_db_device, on_config_changed, on_caught_up, on_cm_status,
	on_register_notify, on_unregister_notify;

#define SEEKING (TO(LOOKING_UP) | TO(WATCHING) | TO(OPENING) | TO(WAITING))
#define ARRIVED (TO(LINES_OPENING) | TO(IN_SERVICE) | TO(AWAIT_REHOME))
#define ENDED	(TO(CLOSING) | TO(GONE))

static const struct sdl_row rows[] = {
	{ SDL_ANY, SIG_CtiHandlerDeviceOpen, on_open, 0 },
	{ SDL_ANY, SIG_CtiHandlerDeviceRelease, ctim_device_on_release, ARRIVED | ENDED },
	{ SDL_ANY, SIG_DeviceClose, ctim_device_on_close, ARRIVED | ENDED },
	{ SDL_ANY, SIG_CtiDbDeviceRes, on_db_device, SEEKING | ARRIVED | ENDED },
	{ SDL_ANY, SIG_CtiDeviceConfigChanged, on_config_changed,
	  TO(LOOKING_UP) | TO(AWAIT_REHOME) },
	{ SDL_ANY, SIG_CtiUserConfigChanged, ctim_device_on_login, SEEKING | ARRIVED | ENDED },
	{ SDL_ANY, SIG_DbCaughtUpInd, on_caught_up, 0 },
	{ SDL_ANY, SIG_CmStatusNotify, on_cm_status, SEEKING | ARRIVED | ENDED },
	{ SDL_ANY, SIG_CmOpenTurn, ctim_device_on_open_turn, 0 },
	{ SDL_ANY, SIG_CtiDeviceOpenDeviceRes, ctim_device_on_open_res, SEEKING | ARRIVED | ENDED },
	{ SDL_ANY, SIG_CtiOwnerCheckReq, ctim_device_on_owner_check, 0 },
	{ SDL_ANY, SIG_CtiOwnerCheckRes, ctim_device_on_owner_checked, SEEKING | ARRIVED | ENDED },
	{ SDL_ANY, SIG_CtiPortVacantNotify, ctim_device_on_vacant, 0 },
	{ SDL_ANY, SIG_CtiLineOpenLineRes, ctim_device_on_line_open_res,
	  SEEKING | ARRIVED | ENDED },
	{ SDL_ANY, SIG_CtiExistingCallCompletedNotify, ctim_device_on_existing_completed, ARRIVED },
	{ WAITING, SIG_CtiDeviceRetryTimer, ctim_device_on_retry, SEEKING | ENDED },
	{ IN_SERVICE, SIG_CtiDeviceRetryTimer, ctim_device_on_retry, TO(AWAIT_REHOME) },
	{ SDL_ANY, SIG_CtiDeviceRetryTimer, sdl_ignore, 0 },
	{ SDL_ANY, SIG_CtiDeviceRegisterNotifyWithLineInfo, on_register_notify,
	  SEEKING | ARRIVED | ENDED },
	{ SDL_ANY, SIG_CtiDeviceUnregisterNotify, on_unregister_notify, SEEKING | ARRIVED | ENDED },
	/* Of registrations that were given up. */
	{ SDL_ANY, SIG_CtiDeviceCloseDeviceRes, sdl_ignore, 0 },
	{ SDL_ANY, SIG_CtiLineCloseLineRes, sdl_ignore, 0 },

	/* Requests of applications and their answers. */
	{ SDL_ANY, SIG_DeviceRegister, ctim_device_on_register, 0 },
	{ SDL_ANY, SIG_CtiHandlerLineOpen, ctim_device_on_line_open, 0 },
	{ SDL_ANY, SIG_LineClose, ctim_device_on_line_close, ARRIVED },
	{ SDL_ANY, SIG_DeviceGetSnapShot, ctim_device_on_snapshot, 0 },
#define CTI_REQUEST(request, callmanager, subject)                                                 \
	{ SDL_ANY, SIG_##request, ctim_device_on_request, 0 },                                     \
		{ SDL_ANY, SIG_##callmanager##Res, ctim_device_on_res, 0 },
#include "common/msg/cti_relay.def"
	{ SDL_ANY, SIG_CtiRequestTimer, ctim_device_on_request_timer, 0 },

	/* Events. */
	{ SDL_ANY, SIG_CtiExistingCallNotify, ctim_device_on_existing_call, 0 },
	{ SDL_ANY, SIG_CtiCallMembersNotify, ctim_device_on_call_notify, 0 },
	{ SDL_ANY, SIG_CtiCallPreservedNotify, ctim_device_on_call_preserved, 0 },
	{ SDL_ANY, SIG_CtiRemoteCallNotify, ctim_device_on_remote_call, 0 },
#define CTI_CALL_EVENT(signal, kind, callback, notify, ...)                                        \
	{ SDL_ANY, SIG_##notify, ctim_device_on_call_notify, 0 },
#define CTI_RELAYED_EVENT(signal, kind, callback, notify, ...)                                     \
	{ SDL_ANY, SIG_##notify, ctim_device_on_notify, 0 },
#include "common/msg/cti_event.def"

	/* Nobody has it open any more. */
	{ CLOSING, SIG_CtiHandlerDeviceOpen, sdl_save, 0 },
	{ CLOSING, SIG_CtiHandlerDeviceRelease, sdl_save, 0 },
	{ CLOSING, SIG_CtiDeviceCloseDeviceRes, ctim_device_on_close_res, TO(GONE) },
	{ CLOSING, SIG_CmStatusNotify, ctim_device_on_status_when_closing, TO(GONE) },
	{ CLOSING, SIG_CtiDeviceCloseTimer, ctim_device_on_close_timeout, TO(GONE) },
	{ CLOSING, SIG_CmOpenTurn, sdl_ignore, 0 },
	{ CLOSING, SIG_CtiDeviceOpenDeviceRes, ctim_device_on_opened_too_late, 0 },
	{ CLOSING, SIG_CtiDeviceRegisterNotifyWithLineInfo, sdl_ignore, 0 },
	{ CLOSING, SIG_CtiDeviceUnregisterNotify, sdl_ignore, 0 },
	{ CLOSING, SIG_CtiDbDeviceRes, sdl_ignore, 0 },
	{ CLOSING, SIG_CtiDeviceConfigChanged, sdl_ignore, 0 },
	{ CLOSING, SIG_CtiUserConfigChanged, sdl_ignore, 0 },
	{ CLOSING, SIG_CtiDeviceRetryTimer, sdl_ignore, 0 },
	{ CLOSING, SIG_CtiRequestTimer, sdl_ignore, 0 },

	{ GONE, SIG_CtiHandlerDeviceOpen, ctim_device_on_opener_too_late, 0 },
	{ GONE, SIG_CtiHandlerDeviceRelease, ctim_device_on_opener_too_late, 0 },
	{ GONE, SIG_CtiDeviceIdleAck, ctim_device_on_idle_ack, TO_STOP },
	{ GONE, SIG_CmStatusNotify, ctim_device_on_unwanted_status, 0 },
	{ GONE, SIG_CmOpenTurn, sdl_ignore, 0 },
	{ GONE, SIG_CtiDeviceOpenDeviceRes, ctim_device_on_opened_too_late, 0 },
	{ GONE, SIG_CtiDeviceRegisterNotifyWithLineInfo, sdl_ignore, 0 },
	{ GONE, SIG_CtiDeviceUnregisterNotify, sdl_ignore, 0 },
	{ GONE, SIG_CtiDbDeviceRes, sdl_ignore, 0 },
	{ GONE, SIG_CtiDeviceConfigChanged, sdl_ignore, 0 },
	{ GONE, SIG_CtiUserConfigChanged, sdl_ignore, 0 },
	{ GONE, SIG_CtiDeviceRetryTimer, sdl_ignore, 0 },
	{ GONE, SIG_CtiRequestTimer, sdl_ignore, 0 },
};

/* ---- what happens to CallManagers and devices ----------------------------------------------- */

static void look_up(struct sdl_process *self, const struct opener *o)
{
	const struct device *d = sdl_data(self);
	CtiHandlerDeviceOpen *asked = ctim_opener_unpack(o);
	CtiDbDeviceReq req = CTI_DB_DEVICE_REQ__INIT;

	req.has_mobility = req.mobility = d->mobility;
	req.cookie = o->id;
	req.user = asked->login_id;
	req.device = asked->name ? asked->name : asked->open->device;
	sdl_send(self, sdl_local(self, CTIM_DB_ACCESS), SIG_CtiDbDeviceReq, &req);
	cti_handler_device_open__free_unpacked(asked, NULL);
}

/* One whose own question is not answered yet may be refused: then nobody would ask for the rest. */
static const struct opener *admitted(const struct device *d)
{
	const struct opener *o = d->openers;

	while (o && o->state == OPENER_LOOKUP)
		o = o->next;
	return o ? o : d->openers;
}

int ctim_device_seek_anew(struct sdl_process *self)
{
	struct device *d = sdl_data(self);

	ctim_device_begin_round(d);
	if ((!d->stale && !d->login_due) || !d->openers)
		return ctim_device_seek(self);
	look_up(self, admitted(d));
	return LOOKING_UP;
}

static int member_up(struct sdl_process *self, struct member *m)
{
	struct device *d = sdl_data(self);

	m->newer = true;
	switch (sdl_state(self)) {
	case OPENING:
		return ctim_device_is_phone(d) ? ctim_device_seek(self) : OPENING;
	case WAITING:
		if (sdl_mutant(self, MUTANT_WAITS_FOR_EVER))
			return WAITING;
		return ctim_device_seek_anew(self);
	case IN_SERVICE:
	case AWAIT_REHOME:
		if (ctim_device_is_phone(d)) {
			ctim_device_ask_turn(self, m);
			return sdl_state(self);
		}
		if (sdl_mutant(self, MUTANT_NEVER_REHOMES))
			return sdl_state(self);
		return ctim_device_rehome_or_stay(self);
	default:
		return sdl_state(self);
	}
}

static int member_down(struct sdl_process *self, struct member *m)
{
	struct device *d = sdl_data(self);

	m->turn = TURN_NONE;
	m->phone = 0;
	m->interest = m->may_have = m->refused = m->elsewhere = m->no_rehome = false;
	ctim_device_forget_opens(d, m->node);
	if (ctim_device_attached(self) && d->node == m->node) {
		d->lost = m->node;
		ctim_device_leave(self,
				  ctim_device_member_in_service(d)
					  ? OUT_OF_SERVICE_CAUSE__CALLMANAGER_FAILURE
					  : OUT_OF_SERVICE_CAUSE__NOCALLMANAGER_AVAILABLE,
				  CTIERR_CLUSTER_LINK_FAILURE, CAUSE_CALL_CALLMANAGER_FAILURE);
		return ctim_device_seek_anew(self);
	}
	switch (sdl_state(self)) {
	case OPENING:
		return ctim_device_is_phone(d) || d->candidate == m->node ? ctim_device_seek(self)
									  : OPENING;
	case WAITING:
		return ctim_device_member_in_service(d)
			       ? WAITING
			       : ctim_device_wait(self,
						  OUT_OF_SERVICE_CAUSE__NOCALLMANAGER_AVAILABLE);
	case IN_SERVICE:
	case AWAIT_REHOME:
		return ctim_device_rehome_or_stay(self);
	default:
		return sdl_state(self);
	}
}

/* All members have said whether they are in service: the first round begins. */
static bool all_known(const struct device *d)
{
	for (uint8_t i = 0; i < d->members_n; i++)
		if (sdl_pid_none(d->members[i].link))
			return false;
	return true;
}

static int on_cm_status(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CmStatusNotify *status = sig->msg;
	struct member *m = ctim_device_member(d, (uint8_t)status->node);
	bool was;

	if (!m)
		return ctim_device_on_unwanted_status(self, sig);
	was = m->in_service;
	m->link = sig->from;
	m->in_service = status->in_service;
	m->met = status->met;
	if (m->in_service && d->lost == m->node)
		d->lost = 0;
	if (sdl_state(self) == WATCHING) {
		if (was && !m->in_service)
			member_down(self, m);
		return all_known(d) ? ctim_device_seek(self) : WATCHING;
	}
	if (was == m->in_service)
		return sdl_state(self);
	d->backlog = status->backlog;
	d->rehomes = 0;
	return m->in_service ? member_up(self, m) : member_down(self, m);
}

/* node is a member. */
static bool better(const struct device *d, uint8_t node, uint8_t than)
{
	uint8_t i = 0;

	while (d->members[i].node != node && d->members[i].node != than)
		i++;
	return d->members[i].node == node;
}

/* The phone is elsewhere than we took it to be. Going down its group it has lost its CallManager, of
 * which we hear only now (CMF-04). */
static void leave_unnoticed(struct sdl_process *self, uint8_t node)
{
	const struct device *d = sdl_data(self);
	bool lost = d->node != node;

	ctim_device_leave(self,
			  lost ? OUT_OF_SERVICE_CAUSE__CALLMANAGER_FAILURE
			       : OUT_OF_SERVICE_CAUSE__DEVICE_UNREGISTERED,
			  lost ? CTIERR_CLUSTER_LINK_FAILURE : CTIERR_DEVICE_OUT_OF_SERVICE,
			  lost ? CAUSE_CALL_CALLMANAGER_FAILURE : CAUSE_CALL_DESTINATIONOUTOFORDER);
}

/* A phone has registered. Going up its group it has taken leave of its old CallManager, whose link may be
 * slower: what became of its calls comes from there, and then that it is gone (CMF-15). */
static int on_register_notify(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiDeviceRegisterNotifyWithLineInfo *notify = sig->msg;
	uint8_t node = sig->from.node;
	struct sdl_pid pid = sdl_pid_unpack(notify->device_pid);

	if (!ctim_device_is_phone(d) || !ctim_device_member(d, node))
		return sdl_state(self);
	ctim_device_member(d, node)->phone = notify->device_pid;
	ctim_device_member(d, node)->ip = notify->ip;
	if (ctim_device_attached(self)) {
		if (d->node == node ? sdl_pid_equal(d->pid, pid) : better(d, node, d->node))
			return sdl_state(self);
		leave_unnoticed(self, node);
	}
	ctim_device_note_lines(d, msg_lines_hash(notify->line, notify->n_line));
	if (d->mobility && sdl_state(self) == LOOKING_UP)
		return LOOKING_UP;
	if (d->login_due && d->openers)
		return ctim_device_seek_anew(self);
	return ctim_device_attach(self, node, notify->device_pid);
}

static int on_unregister_notify(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiDeviceUnregisterNotify *notify = sig->msg;
	struct member *m = ctim_device_member(d, sig->from.node);

	if (m)
		m->phone = 0;
	if (!ctim_device_attached(self) || sig->from.node != d->node)
		return sdl_state(self);
	if (notify->cause != OUT_OF_SERVICE_CAUSE__REHOME_TO_HIGHER_PRIORITY_CM)
		d->rehomes = 0;
	else if (d->rehomes < STATION_PROMPT_MOVES && !ctim_device_is_phone(d))
		d->rehomes++;
	ctim_device_leave(self, notify->cause,
			  notify->cause == OUT_OF_SERVICE_CAUSE__CALLMANAGER_FAILURE
				  ? CTIERR_CLUSTER_LINK_FAILURE
				  : CTIERR_DEVICE_OUT_OF_SERVICE,
			  CAUSE_CALL_DESTINATIONOUTOFORDER);
	if (notify->has_target_node)
		d->target = (uint8_t)notify->target_node;
	/* Sent away to register anew: it may have other lines now, or be no more. */
	if (notify->cause == OUT_OF_SERVICE_CAUSE__DEVICE_UNREGISTERED)
		d->stale = true;
	return ctim_device_seek_anew(self);
}

/* CMF-07: a member that has refused a line may decide otherwise with another configuration. */
static int reconsider(struct sdl_process *self)
{
	if (ctim_device_forget_line_refusals(sdl_data(self)) && ctim_device_in_service(self))
		return ctim_device_rehome_or_stay(self);
	return sdl_state(self);
}

static int on_config_changed(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	bool was_stale = d->stale;

	(void)sig;
	d->stale = true;
	if (!was_stale && ctim_device_attached(self))
		ctim_device_report_stale(self);
	/* It is registered nowhere, and waits for what may not be its group any more. */
	return sdl_state(self) == WAITING ? ctim_device_seek_anew(self) : reconsider(self);
}

/* The changes that this node has missed follow. A CallManager may have been notified of them before
 * it took the old configuration from an open. */
static int on_caught_up(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);

	(void)sig;
	for (uint8_t i = 0; i < d->members_n; i++)
		d->members[i].newer = true;
	if (ctim_device_attached(self))
		ctim_device_report_stale(self);
	return sdl_state(self);
}

/* ---- the database --------------------------------------------------------------------------- */

static void watch_members(struct sdl_process *self)
{
	const struct device *d = sdl_data(self);

	for (uint8_t i = 0; i < d->members_n; i++) {
		CmWatchReq req = CM_WATCH_REQ__INIT;

		req.node = d->members[i].node;
		if (sdl_pid_none(d->members[i].link))
			sdl_send(self, sdl_local(self, CTIM_CTI_MANAGER), SIG_CmWatchReq, &req);
	}
}

/* Members that are not in the group any more are not listened to any longer. */
static void adopt(struct sdl_process *self, const DeviceConfig *config)
{
	struct device *d = sdl_data(self);
	struct member old[GROUP_MAX];
	uint8_t old_n = d->members_n;
	bool changed = false;

	memcpy(old, d->members, sizeof(old));
	ctim_device_adopt(d, config);
	/* CallManagers that know of the interest in a phone hear of its new group. */
	for (uint8_t i = 0; i < d->members_n; i++)
		changed |= d->members_n != old_n || d->members[i].node != old[i].node;
	if (changed)
		d->rehomes = 0;
	for (uint8_t i = 0; i < d->members_n && changed; i++)
		d->members[i].interest = false;
	for (uint8_t i = 0; i < old_n; i++) {
		if (ctim_device_member(d, old[i].node))
			continue;
		ctim_device_forget_opens(d, old[i].node);
		if (!sdl_pid_none(old[i].link))
			sdl_send(self, old[i].link, SIG_CmUnwatchReq, NULL);
	}
	watch_members(self);
}

static uint32_t verdict(struct sdl_process *self, const struct opener *o, const CtiDbDeviceRes *res)
{
	const struct device *d = sdl_data(self);
	bool controlled = res->controlled || sdl_mutant(self, MUTANT_CONTROL_WITHOUT_ASSOCIATION);
	CtiHandlerDeviceOpen *asked;
	uint32_t error;

	if (res->result == DB_RESULT__DB_NOT_FOUND)
		return CTIERR_INVALID_DEVICE_NAME;
	if (res->result != DB_RESULT__DB_OK || !res->device)
		return CTIERR_DB_ERROR;
	asked = ctim_opener_unpack(o);
	error = ctim_device_admits(asked, res->device, controlled, res->missing_group);
	cti_handler_device_open__free_unpacked(asked, NULL);
	return error ? error : ctim_device_media_conflict(d, o);
}

/* An opener has been found good: it waits for the device with the others, or has it at once. */
static int admit_opener(struct sdl_process *self, struct opener *o, const DeviceConfig *config)
{
	struct device *d = sdl_data(self);
	const struct member *asked = ctim_device_member(d, d->candidate);

	o->state = OPENER_WAITING;
	if (sdl_state(self) != LOOKING_UP)
		ctim_device_adopt_restrictions(d, config);
	switch (sdl_state(self)) {
	case LOOKING_UP:
		adopt(self, config);
		return all_known(d) ? ctim_device_seek_anew(self) : WATCHING;
	case OPENING:
		/* The turn was given back if it came while nobody was admitted. */
		return asked && asked->turn == TURN_NONE ? ctim_device_seek(self) : OPENING;
	case IN_SERVICE:
	case AWAIT_REHOME:
		ctim_device_settle_opener(self, o);
		return sdl_state(self);
	case WAITING:
		return ctim_device_wait(self, d->cause);
	default:
		return sdl_state(self);
	}
}

static bool spelled_otherwise(const CtiDbDeviceRes *res)
{
	return res->device && strcmp(res->device->name, res->name) != 0;
}

/* Each device has one manager, which bears its configured name. */
static void return_to_handler(struct sdl_process *self, struct opener *o, char *name)
{
	CtiHandlerDeviceOpen *asked = ctim_opener_unpack(o);
	CtiHandlerDeviceOpen again = *asked;

	again.name = name;
	sdl_send(self, o->handler, SIG_CtiHandlerDeviceOpen, &again);
	cti_handler_device_open__free_unpacked(asked, NULL);
	ctim_device_remove_opener(sdl_data(self), o);
}

/* The configuration of a device that is open already was asked for once more. */
static int readopt(struct sdl_process *self, const CtiDbDeviceRes *res)
{
	struct device *d = sdl_data(self);

	if (sdl_state(self) != LOOKING_UP)
		return sdl_state(self);
	d->stale = d->stale && !res->device;
	d->login_due = false;
	if (res->result == DB_RESULT__DB_NOT_FOUND || spelled_otherwise(res)) {
		d->last_error = CTIERR_INVALID_DEVICE_NAME;
		return ctim_device_give_up(self);
	}
	if (res->device && res->device->has_cti_allowed && !res->device->cti_allowed) {
		d->last_error = CTIERR_DEVICE_RESTRICTED;
		return ctim_device_give_up(self);
	}
	if (res->device) {
		ctim_device_tell_login(self, NULL, res);
		ctim_device_drop_lines(self, res->device);
		adopt(self, res->device);
	} else {
		/* The database does not answer now: who waits asks once more. */
		sdl_timer_start_param(self, SIG_CtiDeviceRetryTimer, PARAM_STATION_RETRY_INTERVAL);
	}
	return all_known(d) ? ctim_device_seek(self) : WATCHING;
}

static int on_db_device(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiDbDeviceRes *res = sig->msg;
	struct opener *o = ctim_device_opener(d, (uint32_t)res->cookie);

	/* Who asked for all has gone meanwhile. */
	if (!o && sdl_state(self) == LOOKING_UP && d->openers)
		look_up(self, admitted(d));
	if (!o)
		return sdl_state(self);
	if (o->state != OPENER_LOOKUP)
		return readopt(self, res);
	if (spelled_otherwise(res)) {
		return_to_handler(self, o, res->device->name);
	} else {
		uint32_t error = verdict(self, o, res);

		if (!error) {
			ctim_device_tell_login(self, o, res);
			return admit_opener(self, o, res->device);
		}
		ctim_device_refuse_open(self, o, error, ctim_device_refusal(error, res));
	}
	return d->openers ? sdl_state(self) : ctim_device_retire(self);
}

/* ---- openers come and go -------------------------------------------------------------------- */

static int on_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiHandlerDeviceOpen *req = sig->msg;

	if (!d->name)
		d->name = (char *)sdl_label(self, req->name ? req->name : req->open->device);
	if (ctim_device_opener_of(d, sig->from)) {
		ctim_device_respond(self, ctim_device_opener_of(d, sig->from), req->open->seq,
				    CTIERR_DEVICE_ALREADY_OPENED);
		return sdl_state(self);
	}
	look_up(self, ctim_device_add_opener(d, sig->from, req));
	return sdl_state(self);
}

static void stop(struct sdl_process *self)
{
	ctim_device_free(sdl_data(self));
}

/* For rehome why, and for the RIS collector. */
static void facts(struct sdl_process *self, struct sdl_facts *f)
{
	const struct device *d = sdl_data(self);

	if (sdl_state(self) == IN_SERVICE)
		SDL_FACT(f, COPY, NULL, "%s at node %u is process %u", d->name, d->node,
			 d->pid.inst);
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct device *d = sdl_data(self);

	sdl_text_put(text, "group");
	for (unsigned i = 0; i < d->members_n; i++)
		sdl_text_put(text, " %u", d->members[i].node);
	sdl_text_put(text, "\nat %u\ncandidate %u\ntarget %u\n", d->node, d->candidate, d->target);
	if (!d->node && d->cause)
		sdl_text_put(text, "cause %d\n", (int)d->cause);
	if (d->last_error)
		sdl_text_put(text, "refused %s\n", cti_error_name(d->last_error));
	for (const struct call *c = d->calls; c; c = c->next)
		if (!c->remote)
			sdl_text_put(text, "call %u|%u\n", d->node, c->ci);
	for (const struct opener *o = d->openers; o; o = o->next) {
		if (o->state == OPENER_OPEN)
			sdl_text_put(text, "opener %u %d\n", o->provider_id, o->registered);
		for (const struct line_user *u = o->lines; u; u = u->next)
			if (u->answered)
				sdl_text_put(text, "opened %u %s %s\n", o->provider_id, u->line->dn,
					     u->line->partition);
	}
}

const struct sdl_type ctim_cti_device_line_mgr = {
	.name = "CTIDeviceLineMgr",
	.number = CTIM_CTI_DEVICE_LINE_MGR,
	.size = sizeof(struct device),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.stop = stop,
	.about = about,
	.facts = facts,
};
