/* Set-up of a leg: from digits to the other leg, with forwards on the way, and redirects, which are
 * a set-up made anew by the leg that stays. */
#include "callmanager/call/leg.h"

#include <string.h>

#include "callmanager/route/registry.h"
#include "common/base/same_text.h"
#include "common/base/srst.h"

bool leg_number_valid(const char *number)
{
	size_t n = number ? strspn(number, "0123456789*#+ABCD") : 0;

	return n > 0 && n < CM_DN_SIZE && number[n] == '\0';
}

static void analyse(struct sdl_process *self, bool complete, const struct cm_scope *scope,
		    size_t urgent)
{
	struct leg *leg = sdl_data(self);
	DaReq req = DA_REQ__INIT;
	CcScope msg = cm_scope_message(scope);

	req.digits = leg->digits;
	req.complete = complete;
	req.has_external = req.external = leg_is_trunk(leg);
	req.pool = leg->is->line->pool;
	req.has_trial = req.trial = leg->trial;
	req.has_urgent = urgent != 0;
	req.urgent = (uint32_t)urgent;
	req.scope = scope->n || scope->partition ? &msg : NULL;
	req.calling = leg->presented[0] ? leg->presented : leg->is->line->dn;
	sdl_send(self, sdl_local(self, CM_DA), SIG_DaReq, &req);
}

void leg_analyse(struct sdl_process *self, bool complete)
{
	struct leg *leg = sdl_data(self);
	struct cm_scope own = cm_scope(leg->is->line->css, leg->is->line->n_css);

	analyse(self, complete, &own, 0);
}

/* Keys can arrive faster than Da responds, and only the response to the last one counts. */
void leg_analyse_keys(struct sdl_process *self, bool complete)
{
	struct leg *leg = sdl_data(self);
	struct cm_scope own = cm_scope(leg->is->line->css, leg->is->line->n_css);

	analyse(self, complete, &own,
		cm_registry_urgent(cm_context(self)->registry, &own, leg->digits));
}

void leg_route(struct sdl_process *self, const char *number, bool complete)
{
	struct leg *leg = sdl_data(self);

	leg_text(leg->digits, number);
	leg_analyse(self, complete);
}

void leg_route_in(struct sdl_process *self, const char *number, const struct cm_scope *scope)
{
	struct leg *leg = sdl_data(self);

	leg_text(leg->digits, number);
	analyse(self, true, scope, 0);
}

static bool watches(const struct leg *leg, uint8_t node)
{
	return leg->watched == node || leg->watched_target == node || leg->watched_new == node;
}

/* The loss of a link can overtake a signal from that node that is relayed to this leg. */
static void begin_watch(struct sdl_process *self, uint8_t node)
{
	SdlLinkStatus lost = SDL_LINK_STATUS__INIT;

	sdl_watch(self, node, SDL_APP_CALLMANAGER);
	if (sdl_link_up(self, node, SDL_APP_CALLMANAGER))
		return;
	lost.node = node;
	lost.app = SDL_APP_CALLMANAGER;
	sdl_send(self, sdl_self(self), SIG_SdlLinkOutOfService, &lost);
}

/* Three nodes can matter: the peer's, the one that a set-up is under way to, and that of who is to
 * be the peer. */
static void watch(struct sdl_process *self, uint8_t *slot, uint8_t node)
{
	const struct leg *leg = sdl_data(self);
	uint8_t before = *slot;

	if (node == sdl_self(self).node)
		node = 0;
	if (node == before)
		return;
	if (node && !watches(leg, node))
		begin_watch(self, node);
	*slot = node;
	if (before && !watches(leg, before))
		sdl_unwatch(self, before, SDL_APP_CALLMANAGER);
}

void leg_watch(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);

	watch(self, &leg->watched_target, leg->target);
	watch(self, &leg->watched_new,
	      leg->transfer ? sdl_pid_unpack(leg->transfer->new_peer).node : 0);
	watch(self, &leg->watched, leg->peer.node);
}

void leg_set_peer(struct sdl_process *self, struct sdl_pid peer)
{
	struct leg *leg = sdl_data(self);

	leg->peer = peer;
	leg->answers = (struct cm_answers){ 0 };
	leg->target = 0;
	leg_media_new_peer(leg);
	leg_set_members(leg, NULL, 0);
	leg_watch(self);
}

void leg_redirect_res(struct sdl_process *self, uint32_t cause)
{
	struct leg *leg = sdl_data(self);
	CcRedirectResult res = CC_REDIRECT_RESULT__INIT;

	res.cause = cause;
	sdl_send(self, leg->peer, SIG_CcRedirectRes, &res);
}

void leg_forget_undo(struct leg *leg)
{
	if (!leg->undo)
		return;
	free(leg->undo->original_called.line);
	free(leg->undo->last_redirecting.line);
	free(leg->undo->analysis);
	free(leg->undo);
	leg->undo = NULL;
}

static void save_undo(struct leg *leg, uint8_t hops)
{
	leg_forget_undo(leg);
	leg->undo = calloc(1, sizeof *leg->undo);
	if (!leg->undo)
		abort();
	leg_text(leg->undo->presented, leg->presented);
	cm_kept_party_copy(&leg->undo->last_redirecting, &leg->last_redirecting);
	cm_kept_party_copy(&leg->undo->original_called, &leg->original_called);
	leg->undo->reason = leg->reason;
	leg->undo->hops = hops;
}

int leg_stay(struct sdl_process *self, uint32_t cause)
{
	struct leg *leg = sdl_data(self);

	leg->pickup = false;
	leg_text(leg->presented, leg->undo->presented);
	cm_kept_party_copy(&leg->last_redirecting, &leg->undo->last_redirecting);
	cm_kept_party_copy(&leg->original_called, &leg->undo->original_called);
	leg->reason = leg->undo->reason;
	leg->hops = leg->undo->hops;
	leg_forget_undo(leg);
	leg_note(self, CM_NOTE_OF(NOT_SENT_ON, .cause = cause));
	leg_redirect_res(self, cause);
	return (int)leg->before;
}

int leg_not_routed(struct sdl_process *self, uint32_t cause)
{
	struct leg *leg = sdl_data(self);

	leg->target = 0;
	leg_watch(self);
	if (sdl_state(self) != LEG_REROUTING)
		return leg_fail(self, cause);
	return leg_stay(self, cause);
}

/* from: who forwards. */
static int hop(struct sdl_process *self, const struct cm_forward *to, FeatureReason reason,
	       const char *from, const CtiParty *line)
{
	struct leg *leg = sdl_data(self);

	if (!leg->original_called.number[0])
		cm_kept_party_set(&leg->original_called, from, line);
	if (++leg->hops > CM_FORWARD_HOPS_MAX && !sdl_mutant(self, MUTANT_FORWARDED_FOR_EVER)) {
		sdl_info(self, "forwarded too often, last to %s", to->to);
		leg_note(self, CM_NOTE_OF(TOO_MANY_FORWARDS, .value = CM_FORWARD_HOPS_MAX));
		return leg_not_routed(self, CAUSE_CALL_NOROUTETODDESTINATION);
	}
	CM_NOTE(self, leg->gci, SENT_ON, .number = (char *)from, .to = (char *)to->to,
		.partition = line ? line->partition : NULL, .feature = reason);
	leg->reason = reason;
	leg_record_forwarded(leg, reason, to->kind);
	cm_kept_party_set(&leg->last_redirecting, from, line);
	leg_route_in(self, to->to, &to->scope);
	return sdl_state(self);
}

/* The number is registered nowhere. */
static int hop_unregistered(struct sdl_process *self, const DaRes *res)
{
	struct leg *leg = sdl_data(self);
	struct cm_forward forward = { .to = res->forward, .scope = cm_scope_of(res->scope) };
	CtiParty line = CTI_PARTY__INIT;

	line.dn = res->dn;
	line.partition = res->partition;
	line.name = res->name;
	if (res->n_note)
		forward.kind = res->note[res->n_note - 1]->forward;
	return hop(self, &forward, res->reason, leg->digits, &line);
}

/* The rest says which line it is for. The message points into calling. */
static void fill_setup(struct leg *leg, CcSetup *setup, const DaRes *res, struct cm_party *calling)
{
	leg_as_party(leg, calling, leg->presented[0] ? leg->presented : leg->is->line->dn, false);
	cm_party_withhold(calling, leg->withheld);
	setup->setup = ++leg->setup;
	setup->gci = leg->gci;
	setup->calling = calling->number;
	setup->calling_party = cm_party_message(calling);
	setup->called = leg->digits;
	setup->dn = strcmp(res->dn, leg->digits) != 0 ? res->dn : NULL;
	setup->partition = res->partition;
	if (same_text(res->dn, leg->is->line->dn) &&
	    same_text(res->partition, leg->is->line->partition))
		setup->own_device = leg->is->device;
	setup->original_called =
		leg->original_called.number[0] ? leg->original_called.number : leg->digits;
	setup->original_called_party = leg->original_called.line;
	setup->last_redirecting =
		leg->last_redirecting.number[0] ? leg->last_redirecting.number : NULL;
	setup->last_redirecting_party = leg->last_redirecting.line;
	setup->has_reason = true;
	setup->reason = leg->reason;
	setup->offer = leg->media.offer;
	setup->has_max_forwards = leg_is_trunk(leg);
	setup->max_forwards =
		leg->is->trunk_call ? leg->is->trunk_call->max_forwards : CM_MAX_FORWARDS;
	setup->has_trial = setup->trial = leg->trial;
	setup->has_hops = true;
	setup->hops = leg->hops;
	setup->has_consults = setup->consults = leg->setup_consults = leg_consults(leg);
}

static bool reaches(struct sdl_process *self, uint32_t node)
{
	const struct leg *leg = sdl_data(self);

	if (node <= SRST_NODE_LAST && sdl_link_up(self, (uint8_t)node, SDL_APP_CALLMANAGER))
		return true;
	CM_NOTE(self, leg->gci, NODE_UNREACHABLE, .nodes = cm_node_bit(node));
	return false;
}

static int set_up(struct sdl_process *self, const DaRes *res)
{
	struct leg *leg = sdl_data(self);
	CcSetup setup = CC_SETUP__INIT;
	struct cm_party calling;

	if (!reaches(self, res->node))
		return leg_not_routed(self, CAUSE_CALL_TEMPORARYFAILURE);
	leg->target = (uint8_t)res->node;
	leg_watch(self);
	fill_setup(leg, &setup, res, &calling);
	sdl_send(self, cm_singleton(leg->target, CM_DA), SIG_CcSetupReq, &setup);
	return sdl_state(self);
}

/* Several devices have the number: a process of this node is the called line for all of them. */
static int set_up_shared(struct sdl_process *self, const DaRes *res)
{
	struct leg *leg = sdl_data(self);
	CcSetup setup = CC_SETUP__INIT;
	struct cm_party calling;
	CcShared init = CC_SHARED__INIT;

	leg->target = sdl_self(self).node;
	leg_watch(self);
	fill_setup(leg, &setup, res, &calling);
	init.setup = &setup;
	init.appearance = res->appearance;
	init.n_appearance = res->n_appearance;
	sdl_send(self, sdl_create(self, &cm_shared_line), SIG_CcSharedInit, &init);
	return sdl_state(self);
}

/* A process of this node stands for the members of the hunt list, until one of them answers. */
static int set_up_hunt(struct sdl_process *self, const DaRes *res)
{
	struct leg *leg = sdl_data(self);
	CcSetup setup = CC_SETUP__INIT;
	struct cm_party calling;
	CcHunt init = CC_HUNT__INIT;

	leg->target = sdl_self(self).node;
	leg_watch(self);
	fill_setup(leg, &setup, res, &calling);
	init.setup = &setup;
	init.pilot = res->hunt;
	init.device = leg->is->device;
	init.dn = leg->is->line->dn;
	init.partition = leg->is->line->partition;
	sdl_send(self, sdl_create(self, &cm_hunt_list_cdrc), SIG_CcHuntInit, &init);
	return sdl_state(self);
}

void leg_set_up_trunk(struct sdl_process *self, uint8_t node, CcRoute *route)
{
	struct leg *leg = sdl_data(self);
	CcSetup setup = CC_SETUP__INIT;
	struct cm_party calling;
	DaRes res = DA_RES__INIT;

	leg->target = node;
	leg_watch(self);
	res.dn = leg->digits;
	fill_setup(leg, &setup, &res, &calling);
	setup.route = route;
	sdl_send(self, cm_singleton(node, CM_DA), SIG_CcSetupReq, &setup);
}

int leg_on_da_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const DaRes *res = sig->msg;

	if (leg->target || strcmp(res->digits, leg->digits) != 0)
		return sdl_state(self); /* for digits to which others came meanwhile */
	for (size_t i = 0; i < res->n_note; i++)
		cm_note(self, leg->gci, res->note[i]);
	if (res->called)
		leg_text(leg->digits, res->called);
	if (res->calling)
		leg_text(leg->presented, res->calling);
	leg_record_analyzed(self, res);
	switch (res->result) {
	case DA_RESULT__DA_ROUTE:
		return set_up(self, res);
	case DA_RESULT__DA_SHARED:
		return set_up_shared(self, res);
	case DA_RESULT__DA_HUNT:
		return set_up_hunt(self, res);
	case DA_RESULT__DA_TRUNK:
		leg_set_route(self, res->route);
		return leg_try_trunk(self);
	case DA_RESULT__DA_FORWARD:
		return hop_unregistered(self, res);
	case DA_RESULT__DA_NONE:
		return leg_not_routed(self, res->cause);
	default:
		if (!leg->trial)
			return sdl_state(self);
		CM_NOTE(self, leg->gci, AWAITS_DIGITS, .number = leg->digits);
		return leg_on_digits_complete(self, sig);
	}
}

int leg_on_setup_rej(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcSetupRej *rej = sig->msg;
	struct cm_forward forward = { .to = rej->forward,
				      .scope = cm_scope_of(rej->scope),
				      .kind = rej->setting };

	if (!leg->target || rej->setup != leg->setup)
		return sdl_state(self);
	leg->target = 0;
	leg_watch(self);
	if (rej->would_take)
		return leg_clear(self, 0);
	if (leg->route && rej->cause == CAUSE_CALL_RESOURCESNAVAIL) {
		leg->route->has_cause = true;
		leg->route->cause = rej->cause;
	}
	if (leg->route)
		return leg_try_trunk(self);
	if (!rej->forward || leg->pickup)
		return leg_not_routed(self, rej->cause);
	return hop(self, &forward, rej->reason, rej->dn ? rej->dn : leg->digits, rej->party);
}

/* Somebody has the call: the one party is left, the other joined, in one step. */
int leg_on_setup_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcSetupAck *ack = sig->msg;

	if (!leg->target || ack->setup != leg->setup)
		return sdl_state(self);
	if (sdl_state(self) == LEG_REROUTING) {
		leg_media_stop(self);
		leg_redirect_res(self, 0);
		leg->stays_held = leg->stays_held || leg->before == LEG_HOLD;
		if (!leg->stays_held)
			leg_use(self, LEG_USE__LEG_ACTIVE);
	}
	leg->pickup = false;
	leg_record_routed(self, ack, sig->from.node);
	leg_forget_route(leg);
	leg_forget_undo(leg);
	leg_set_peer(self, sig->from);
	if (!leg_is_trunk(leg))
		leg_resources_reserve(self, false);
	leg_count(self, true); /* as the caller of whom it was sent to */
	leg->peer_consults = false;
	leg->told_consults = leg->setup_consults;
	leg_tell_consulting(self);
	cm_kept_party_set(leg_far(leg), ack->dn, ack->party);
	if (!leg->original_called.number[0] ||
	    (same_text(leg->original_called.number, ack->dn) && !leg->original_called.line))
		cm_kept_party_copy(&leg->original_called, leg_far(leg));
	leg_tell(self, CTI_CALL_STATE__PROCEEDING, 0);
	return LEG_CALL_PROCEEDING;
}

/* ---- several devices ------------------------------------------------------------------------ */

/* Should its node have been lost just now, the SharedLine hears of it, too, and goes on. */
int leg_on_take(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcTake *take = sig->msg;
	struct sdl_pid winner = sdl_pid_unpack(take->leg);

	if (!leg_from_peer(leg, sig))
		return sdl_state(self);
	if (!sdl_link_up(self, winner.node, SDL_APP_CALLMANAGER)) {
		sdl_send(self, sig->from, SIG_CcTakeRej, NULL);
		return sdl_state(self);
	}
	leg_set_peer(self, winner);
	leg_record_identify(self, take->identity);
	cm_kept_party_set(leg_far(leg), take->number ? take->number : leg_far(leg)->number,
			  take->party);
	sdl_send(self, winner, SIG_CcTakeRes, NULL);
	sdl_send(self, sig->from, SIG_CcTakeRes, NULL);
	leg->told_consults = leg->setup_consults;
	leg_tell_consulting(self);
	return leg_connected(self);
}

int leg_on_taken(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	leg->shared = false;
	leg_set_peer(self, sig->from);
	leg_answer_redirect(self, CTIERR_SUCCESS);
	return leg_connected(self);
}

/* It has hung up before it knew that it had got the call. */
int leg_on_taken_late(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	CcRelease rel = CC_RELEASE__INIT;

	rel.cause = CAUSE_CALL_NORMALCALLCLEARING;
	if (sig->number == SIG_CcTakeRes)
		sdl_send(self, sig->from, SIG_CcReleaseInd, &rel);
	if (leg->awaits_take)
		leg->target = 0;
	return leg_finish(self);
}

/* ---- redirect ------------------------------------------------------------------------------- */

/* Straight to that line of that device, wherever calls to its number go. */
static int to_line(struct sdl_process *self, const CcRedirect *req)
{
	const CcPicker *picker = req->picker;
	struct leg *leg = sdl_data(self);
	CcSetup setup = CC_SETUP__INIT;
	struct cm_party calling;
	DaRes res = DA_RES__INIT;

	if (!reaches(self, picker->node))
		return leg_stay(self, CAUSE_CALL_TEMPORARYFAILURE);
	leg_text(leg->digits, picker->dn);
	leg->pickup = true;
	leg->target = (uint8_t)picker->node;
	leg_watch(self);
	res.dn = picker->dn;
	res.partition = picker->partition;
	fill_setup(leg, &setup, &res, &calling);
	setup.device = picker->device;
	setup.has_pickup = !req->resume;
	setup.pickup = picker->pickup;
	setup.has_resume = setup.resume = req->resume;
	setup.resumed = req->resumed;
	sdl_send(self, cm_singleton(leg->target, CM_DA), SIG_CcSetupReq, &setup);
	return LEG_REROUTING;
}

/* The parties of the call do not change. */
static int to_next_trunk(struct sdl_process *self, const CcRedirect *req)
{
	struct leg *leg = sdl_data(self);
	uint32_t cause;

	leg_text(leg->digits, req->destination);
	leg_set_route(self, req->route);
	cause = leg_offer_to_trunk(self);
	return cause ? leg_stay(self, cause) : LEG_REROUTING;
}

/* By a line's configuration, and not by an application or a user. */
static bool forwarded(FeatureReason reason)
{
	return reason == FEATURE_REASON__FORWARDALL || reason == FEATURE_REASON__FORWARDBUSY ||
	       reason == FEATURE_REASON__FORWARDNOANSWER;
}

static void note_redirect(struct leg *leg, const CcRedirect *req)
{
	cm_kept_party_set(&leg->last_redirecting, req->from, req->from_party);
	/* If this leaves it empty, the destination fills it in. */
	if (req->original_called || req->reset_original_called)
		cm_kept_party_set(&leg->original_called, req->original_called,
				  req->original_called_party);
	else
		cm_kept_party_copy(&leg->original_called, &leg->last_redirecting);
}

/* The peer leaves. Until somebody new has taken the call it stays the peer. */
int leg_on_redirect_by_peer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcRedirect *req = sig->msg;
	const uint8_t hops = leg->hops;

	if (!leg_from_peer(leg, sig))
		return sdl_state(self);
	/* Forwards add up; whom somebody sends where is his own affair. */
	if (!req->route)
		leg->hops = forwarded(req->reason) ? (uint8_t)(leg->hops + 1) : 0;
	if (leg->hops > CM_FORWARD_HOPS_MAX) {
		leg_note(self, CM_NOTE_OF(TOO_MANY_FORWARDS, .value = CM_FORWARD_HOPS_MAX));
		leg_redirect_res(self, CAUSE_CALL_NOROUTETODDESTINATION);
		return sdl_state(self);
	}
	leg->before = (enum leg_state)sdl_state(self);
	save_undo(leg, hops);
	leg->undo->asked = req->route ? FEATURE_REASON__REASON_NONE : req->reason;
	leg->undo->setting = req->setting;
	if (req->route)
		return to_next_trunk(self, req);
	CM_NOTE(self, leg->gci, SENT_ON, .number = req->from, .to = req->destination,
		.partition = req->from_party ? req->from_party->partition : NULL,
		.device = req->picker ? req->picker->device : NULL, .feature = req->reason);
	leg->reason = req->reason;
	if (req->calling)
		leg_text(leg->presented, req->calling);
	if (!req->resume)
		note_redirect(leg, req);
	if (req->picker)
		return to_line(self, req);
	if (req->scope) {
		struct cm_scope scope = cm_scope_of(req->scope);

		leg_route_in(self, req->destination, &scope);
	} else {
		leg_route(self, req->destination, true);
	}
	return LEG_REROUTING;
}
