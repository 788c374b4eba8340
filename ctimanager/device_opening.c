/* A CTIDeviceLineMgr looks for a CallManager that takes its device: who is asked, by turn, and what
 * the answers lead to. With a yes it goes on in device_arriving.c. The states are told in
 * cti_device_line_mgr.c. */
#include "ctimanager/process.h"

#include <utlist.h>

#include "common/msg/cti_relay.h"
#include "ctimanager/device.h"

/* ---- what is asked -------------------------------------------------------------------------- */

struct sdl_pid ctim_device_registrar(uint8_t node)
{
	return (struct sdl_pid){
		.node = node, .type = CM_CTI_REGISTRAR, .app = SDL_APP_CALLMANAGER, .inst = 1
	};
}

void ctim_device_ask_turn(struct sdl_process *self, struct member *m)
{
	if (m->turn != TURN_NONE)
		return;
	m->turn = TURN_ASKED;
	sdl_send(self, m->link, SIG_CmOpenTurnReq, NULL);
}

void ctim_device_end_turn(struct sdl_process *self, struct member *m)
{
	if (!m || m->turn == TURN_NONE)
		return;
	m->turn = TURN_NONE;
	sdl_send(self, m->link, SIG_CmOpenTurnDone, NULL);
}

void ctim_device_ask_open(struct sdl_process *self, const struct pending *p)
{
	struct device *d = sdl_data(self);
	struct opener *o = ctim_device_opener(d, p->opener);
	const DeviceConfig *config =
		sdl_unpack(self, &device_config__descriptor, d->config, d->config_len);
	const CtiHandlerDeviceOpen *asked =
		o ? sdl_unpack(self, &cti_handler_device_open__descriptor, o->request,
			       o->request_len)
		  : NULL;
	CtiDeviceOpenDeviceReq req = CTI_DEVICE_OPEN_DEVICE_REQ__INIT;
	struct combined_lines lines;

	req.async_response = p->async;
	req.device = (DeviceConfig *)config;
	req.has_mobility = req.mobility = d->mobility;
	req.has_lost_node = d->lost != 0;
	req.lost_node = d->lost;
	req.has_passive = p->kind == PENDING_OPEN && d->kind == DEVICE_KIND__DEVICE_CTI_PORT;
	if (req.has_passive)
		req.passive = d->passive = ctim_device_is_passive(d);
	if (asked) {
		const DeviceOpen *open = asked->open;

		o->registering = true;
		req.owner = asked->owner;
		req.has_registration = open->has_registration;
		req.registration = open->registration;
		req.has_ip = open->has_ip;
		req.ip = open->ip;
		req.has_port = open->has_port;
		req.port = open->port;
		req.n_codec = open->n_codec;
		req.codec = open->codec;
		req.has_extended = req.extended = o->extended;
		req.has_mtp = asked->has_mtp;
		req.mtp = asked->mtp;
		if (p->request == SIG_DeviceRegister)
			msg_carry(&o->changes->request, &req);
	}
	if (p->kind == PENDING_OPEN)
		ctim_device_add_lines(d, &req, &lines);
	sdl_send(self, ctim_device_registrar(p->node), SIG_CtiDeviceOpenDeviceReq, &req);
}

void ctim_device_send_open(struct sdl_process *self, uint8_t node, struct opener *o,
			   enum pending_kind kind)
{
	struct pending *p = ctim_device_add_pending(sdl_data(self), kind, node);

	p->opener = o ? o->id : 0;
	ctim_device_ask_open(self, p);
}

/* ---- whom to ask ---------------------------------------------------------------------------- */

/* A new round: everybody in service may be asked again. */
void ctim_device_begin_round(struct device *d)
{
	for (uint8_t i = 0; i < d->members_n; i++) {
		d->members[i].refused = d->members[i].elsewhere = false;
		d->members[i].retried = false;
	}
	d->last_error = CTIERR_SUCCESS;
}

/* The next of those whose media go along with the open of the device; without media, any. */
static struct opener *lead_opener(const struct device *d)
{
	struct opener *any = NULL;

	for (struct opener *o = d->openers; o; o = o->next) {
		if (o->state == OPENER_LOOKUP)
			continue;
		if (o->has_registration)
			return o;
		if (!any)
			any = o;
	}
	return any;
}

/* Out of service until something happens; those who wait for their device get it as it is. */
int ctim_device_wait(struct sdl_process *self, OutOfServiceCause cause)
{
	struct device *d = sdl_data(self);
	struct opener *o, *next;

	d->cause = cause;
	DL_FOREACH_SAFE (d->openers, o, next)
		if (o->state == OPENER_WAITING)
			ctim_device_answer_open(self, o, CTIERR_SUCCESS);
	ctim_device_tell_out_of_service(self);
	for (o = d->openers; o; o = o->next)
		ctim_device_run_changes(self, o);
	/* Its group may have changed while the members of the old one were asked. */
	if (sdl_state(self) == OPENING && d->stale &&
	    !sdl_timer_running(self, SIG_CtiDeviceRetryTimer))
		return ctim_device_seek_anew(self);
	return WAITING;
}

/* Phones: every member in service learns that we want to hear of it. One may have said that it has
 * the phone before another one has said that it is gone there: their links are not equally fast. */
static int seek_phone(struct sdl_process *self)
{
	struct device *d = sdl_data(self);
	bool asking = false;

	for (uint8_t i = 0; i < d->members_n; i++)
		if (d->members[i].in_service && d->members[i].phone)
			return ctim_device_attach(self, d->members[i].node, d->members[i].phone);
	for (uint8_t i = 0; i < d->members_n; i++) {
		struct member *m = &d->members[i];

		if (m->in_service && !m->interest && !m->refused)
			ctim_device_ask_turn(self, m);
		asking |= m->turn != TURN_NONE;
	}
	if (asking && d->cause == OUT_OF_SERVICE_CAUSE__CAUSE_NONE)
		return OPENING;
	if (!ctim_device_member_in_service(d))
		return ctim_device_wait(self, OUT_OF_SERVICE_CAUSE__NOCALLMANAGER_AVAILABLE);
	if (!asking && !ctim_device_best_member(d))
		return ctim_device_give_up(self);
	return ctim_device_wait(self,
				d->cause ? d->cause : OUT_OF_SERVICE_CAUSE__DEVICE_UNREGISTERED);
}

static bool somebody_is(const struct device *d, bool elsewhere)
{
	for (uint8_t i = 0; i < d->members_n; i++)
		if (elsewhere ? d->members[i].elsewhere : d->members[i].refused)
			return true;
	return false;
}

/* Whom a program that has just started has not met yet may be there all the same. */
static bool out_of_reach(const struct sdl_process *self, const struct member *m)
{
	int64_t age = sdl_now(self) - sdl_began(self);

	return !m->in_service &&
	       (m->met || age >= param_ns(sdl_params(self), PARAM_SDL_LINK_KEEPALIVE_TIMEOUT));
}

/* The members that were asked are full, but the first link to another may be about to come up. */
static bool may_find_room(struct sdl_process *self)
{
	const struct device *d = sdl_data(self);

	if (d->last_error != CTIERR_RESOURCE_NOT_AVAILABLE)
		return false;
	for (uint8_t i = 0; i < d->members_n; i++)
		if (!d->members[i].in_service && !out_of_reach(self, &d->members[i]))
			return true;
	return false;
}

/* Asks the best member that has not answered yet in this round. */
int ctim_device_seek(struct sdl_process *self)
{
	struct device *d = sdl_data(self);
	struct member *m;

	if (!d->openers)
		return ctim_device_retire(self);
	if (!lead_opener(d))
		return LOOKING_UP; /* for those who are left */
	if (ctim_device_is_phone(d))
		return seek_phone(self);
	m = sdl_mutant(self, MUTANT_IGNORE_GROUP_ORDER) ? ctim_device_last_member(d)
							: ctim_device_best_member(d);
	if (m) {
		d->candidate = m->node;
		ctim_device_ask_turn(self, m);
		return OPENING;
	}
	d->candidate = d->target = 0; /* the next round begins with the best member */
	if (somebody_is(d, true)) {
		/* Registered where we cannot reach it: the answer may change without a sign. */
		sdl_timer_start_param(self, SIG_CtiDeviceRetryTimer, PARAM_STATION_RETRY_INTERVAL);
		return ctim_device_wait(self, d->cause ? d->cause
						       : OUT_OF_SERVICE_CAUSE__CALLMANAGER_FAILURE);
	}
	if (may_find_room(self)) {
		sdl_timer_start_param(self, SIG_CtiDeviceRetryTimer, PARAM_STATION_RETRY_INTERVAL);
		return ctim_device_wait(
			self, d->cause ? d->cause : OUT_OF_SERVICE_CAUSE__NOCALLMANAGER_AVAILABLE);
	}
	if (somebody_is(d, false))
		return ctim_device_give_up(self);
	return ctim_device_wait(self, OUT_OF_SERVICE_CAUSE__NOCALLMANAGER_AVAILABLE);
}

int ctim_device_on_retry(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return sdl_state(self) == WAITING ? ctim_device_seek_anew(self) : ctim_device_arrive(self);
}

int ctim_device_on_open_turn(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	struct member *m = NULL;

	for (uint8_t i = 0; i < d->members_n; i++)
		if (sdl_pid_equal(d->members[i].link, sig->from))
			m = &d->members[i];
	if (!m || m->turn != TURN_ASKED) {
		if (!m || m->turn == TURN_NONE)
			sdl_send(self, sig->from, SIG_CmOpenTurnDone, NULL);
		return sdl_state(self);
	}
	m->turn = TURN_HELD;
	if (ctim_device_is_phone(d))
		ctim_device_send_open(self, m->node, NULL, PENDING_OPEN);
	else if (sdl_state(self) == OPENING && d->candidate == m->node && lead_opener(d))
		ctim_device_send_open(self, m->node, lead_opener(d), PENDING_OPEN);
	else
		ctim_device_end_turn(self, m);
	return sdl_state(self);
}

/* ---- what they answer ----------------------------------------------------------------------- */

/* The member that was asked has refused: CMF-11, the next one. */
int ctim_device_refused(struct sdl_process *self, uint8_t node, uint32_t error, bool for_line)
{
	struct device *d = sdl_data(self);
	struct member *m = ctim_device_member(d, node);

	d->last_error = error;
	/* Members that sent us here are asked again, or we would wait for them forever. */
	for (uint8_t i = 0; i < d->members_n; i++)
		d->members[i].elsewhere = false;
	m->refused = m->no_rehome = true;
	m->for_line = for_line;
	m->full = error == CTIERR_RESOURCE_NOT_AVAILABLE;
	ctim_device_end_turn(self, m);
	sdl_info(self, "node %u refuses: %s", node, cti_error_name(error));
	return ctim_device_seek(self);
}

bool ctim_device_forget_line_refusals(struct device *d)
{
	bool some = false;

	for (struct member *m = d->members; m < d->members + d->members_n; m++)
		if (m->for_line) {
			m->no_rehome = m->for_line = false;
			some = true;
		}
	return some;
}

/* Registered at another member: that one is asked. One that we cannot reach does not count, and the
 * one that named it is told so (CMF-17). */
static int sent_elsewhere(struct sdl_process *self, uint8_t node, uint8_t other)
{
	struct device *d = sdl_data(self);
	struct member *m = ctim_device_member(d, node);
	struct member *there = ctim_device_member(d, other);

	/* Another CTIManager may have found room there since. Ask once more, but not again: `node` may
	 * be out of date. */
	if (there && there->refused && there->full && !there->retried) {
		there->refused = false;
		there->retried = true;
	}
	/* CMF-11: the member that has refused a line still holds the device, at least until it has
	 * handled our close. Asking again would repeat that forever. */
	if (there && there->refused)
		return ctim_device_refused(self, node, d->last_error, there->for_line);
	if (there && out_of_reach(self, there) && d->lost != other) {
		d->lost = other;
		ctim_device_send_open(self, node, lead_opener(d), PENDING_OPEN);
		return OPENING;
	}
	m->elsewhere = true;
	ctim_device_end_turn(self, m);
	d->target = other;
	return ctim_device_seek(self);
}

static int on_phone_answer(struct sdl_process *self, uint8_t node,
			   const CtiDeviceOpenDeviceRes *res)
{
	struct device *d = sdl_data(self);
	struct member *m = ctim_device_member(d, node);

	ctim_device_end_turn(self, m);
	m->interest = res->result == CTIERR_SUCCESS;
	m->refused = res->result != CTIERR_SUCCESS;
	m->phone = m->interest && res->registered && res->has_device_pid ? res->device_pid : 0;
	m->ip = res->ip;
	if (res->has_lines_hash && !ctim_device_attached(self))
		ctim_device_note_lines(d, res->lines_hash);
	if (m->refused)
		d->last_error = res->result;
	/* Its group is being asked for, and may be another one: what was said counts then. */
	if (ctim_device_attached(self) || sdl_state(self) == LOOKING_UP)
		return sdl_state(self);
	return d->login_due && m->phone ? ctim_device_seek_anew(self) : ctim_device_seek(self);
}

/* An opener's media are refused: it is refused, the device goes on with the others. */
static int media_refused(struct sdl_process *self, const struct pending *asked, uint32_t error)
{
	struct device *d = sdl_data(self);
	struct opener *o = ctim_device_opener(d, asked->opener);

	if (o) {
		ctim_device_withdraw(self, o);
		ctim_device_tell_closed(self, o, error);
	}
	if (asked->kind == PENDING_OPEN) {
		ctim_device_end_turn(self, ctim_device_member(d, asked->node));
		return ctim_device_seek(self);
	}
	return d->openers ? ctim_device_arrive(self) : ctim_device_retire(self);
}

static int on_change_answer(struct sdl_process *self, struct opener *o, uint32_t result)
{
	bool was_asked = o->registration == MEDIA_REGISTRATION__DYNAMIC;

	ctim_device_end_change(self, o, result);
	if (!result) {
		o->registered = true;
		ctim_device_set_vacant(self, false);
	}
	for (const struct line_user *u = o->lines; u && !was_asked; u = u->next)
		if (u->line->state == LINE_OPEN)
			ctim_device_ask_for_media(self, o, u->line);
	ctim_device_run_changes(self, o);
	return sdl_state(self);
}

static int on_open_answer(struct sdl_process *self, const struct pending *asked,
			  const CtiDeviceOpenDeviceRes *res)
{
	struct device *d = sdl_data(self);
	struct opener *o = ctim_device_opener(d, asked->opener);

	if (o)
		o->registering = o->may_have = false;
	if (o && asked->request == SIG_DeviceRegister)
		return on_change_answer(self, o, res->result);
	if (asked->kind == PENDING_OPEN && res->result && res->has_other_node &&
	    res->other_node != asked->node)
		return sent_elsewhere(self, asked->node, (uint8_t)res->other_node);
	if (res->result && (asked->kind == PENDING_JOIN || ctim_device_error_is_media(res->result)))
		return media_refused(self, asked, res->result);
	if (res->result)
		return ctim_device_refused(self, asked->node, res->result, false);
	if (o)
		o->registered = true;
	ctim_device_set_vacant(self, res->vacant);
	if (asked->kind == PENDING_OPEN) {
		ctim_device_take_lines(self, res);
		return ctim_device_attach(self, asked->node, res->device_pid);
	}
	if (o && ctim_device_in_service(self))
		ctim_device_settle_opener(self, o);
	return ctim_device_arrive(self);
}

/* The device went from node while this was asked there, and is sought anew: CallManager has made it
 * again for us, which nobody would ever end (CMF-17). Kept if node has it, or is asked again. */
static void give_up_unasked(struct sdl_process *self, uint8_t node,
			    const CtiDeviceOpenDeviceRes *res)
{
	struct device *d = sdl_data(self);

	if (res->result || ctim_device_is_phone(d) || d->node == node)
		return;
	for (const struct pending *p = d->pending; p; p = p->next)
		if (p->node == node && (p->kind == PENDING_OPEN || p->kind == PENDING_JOIN))
			return;
	ctim_device_send_close(self, node, NULL, false);
}

/* The conflicting registration may be stale; see callmanager/cti/owner_check.h. */
static int check_owner(struct sdl_process *self, struct pending *p,
		       const CtiDeviceOpenDeviceRes *res)
{
	const struct device *d = sdl_data(self);
	CtiOwnerCheck check = CTI_OWNER_CHECK__INIT;

	p->refusal = res->result;
	check.async_response = p->async;
	check.device = d->name;
	check.owner_node = res->owner_node;
	sdl_send(self, ctim_device_registrar(p->node), SIG_CtiOwnerCheckReq, &check);
	return sdl_state(self);
}

int ctim_device_on_owner_check(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct device *d = sdl_data(self);
	CtiOwnerCheck check = *(const CtiOwnerCheck *)sig->msg;

	for (const struct opener *o = d->openers; o; o = o->next)
		if (o->has_registration && o->registered)
			check.has_registered = check.registered = true;
	sdl_send(self, sig->from, SIG_CtiOwnerCheckRes, &check);
	return sdl_state(self);
}

int ctim_device_on_owner_checked(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiOwnerCheck *check = sig->msg;
	struct pending *p = ctim_device_pending(d, check->async_response);
	CtiDeviceOpenDeviceRes res = CTI_DEVICE_OPEN_DEVICE_RES__INIT;
	struct pending asked;

	if (!p || !p->refusal || !d->openers)
		return sdl_state(self);
	if (!check->registered) {
		ctim_device_ask_open(self, p);
		return sdl_state(self);
	}
	asked = *p;
	ctim_device_remove_pending(d, p);
	res.result = asked.refusal;
	return on_open_answer(self, &asked, &res);
}

int ctim_device_on_open_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiDeviceOpenDeviceRes *res = sig->msg;
	struct pending *p = ctim_device_pending(d, res->async_response);
	struct pending asked;

	/* A pending open is always at a member; see ctim_device_forget_opens(). */
	if (!p || p->node != sig->from.node ||
	    (p->kind != PENDING_OPEN && p->kind != PENDING_JOIN)) {
		give_up_unasked(self, sig->from.node, res);
		return sdl_state(self);
	}
	if (res->result && res->has_owner_node && !p->refusal)
		return check_owner(self, p, res);
	asked = *p;
	ctim_device_remove_pending(d, p);
	if (ctim_device_is_phone(d))
		return on_phone_answer(self, asked.node, res);
	return on_open_answer(self, &asked, res);
}
