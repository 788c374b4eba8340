/* Call park and call pickup. */
#include "sim/verify/invariants/call/contract.h"

#include "common/db/db_record.h"

#include "callmanager/feature/park_slot.h"

/* ---- ParkSlot -------------------------------------------------------------------------------- */

struct slot {
	struct contract c;
	int state;
	const CcParkInit *is;
	char *number;
	struct party parker;
	CcTransfer parked,
		other; /* new_peer is the leg; other retrieves or replaces the parked party */
	const CcTransferResult *parked_says, *other_says;
	unsigned unanswered; /* requests to the parked party */
	bool gone, rings;
};

static void must_report(struct slot *s, ParkStatus status, uint32_t cause)
{
	SENDS(s, NO_PID, CcParkStatusInd, CcParkStatus, .status = status, .gci = s->parked.gci,
	      .parked = s->parked.number, .parked_by = s->is->dn, .cause = cause,
	      .retrieved_by = status == PARK_STATUS__CALLUNPARK && !cause ? s->other.number : "");
	s->state = status == PARK_STATUS__CALLPARK ? SLOT_PARKED : SLOT_OVER;
}

static void must_respond(struct slot *s, uint32_t result)
{
	SENDS(s, sdl_pid_unpack(s->is->asker), CtiLineCallParkRes, CtiLineCallRes,
	      .async_response = s->is->async_response, .result = result, .ci = s->is->ci,
	      .number = result ? "" : s->number);
	if (result && s->state != SLOT_LOCKING && !s->gone)
		SENDS_AS(s, sdl_pid_unpack(s->is->leg), CcTransferCancel, NULL);
	s->state = SLOT_OVER;
}

static void prepared(struct slot *s, const CcTransferResult *m)
{
	if (m->cause == CAUSE_CALL_RESOURCESNAVAIL) {
		must_respond(s, CTIERR_UNSUPPORTED_CALL_PARK_TYPE);
	} else if (m->cause && m->cause != CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION) {
		must_respond(s, CTIERR_CALL_DROPPED);
	} else if (m->cause || !is_connected(m->stand)) {
		must_respond(s, CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE);
	} else {
		SENDS(s, NO_PID, CcTransferCommit, CcTransferCommit, .stand = LEG_STAND__STAND_HELD,
		      .reason = FEATURE_REASON__PARK);
		SENDS(s, NO_PID, CcParkedInd, CcParked, .number = s->number);
		must_respond(s, CTIERR_SUCCESS);
		must_report(s, PARK_STATUS__CALLPARK, 0);
		if (!s->c.node->reaches[sdl_pid_unpack(s->parked.new_peer).node])
			must_report(s, PARK_STATUS__CALLUNPARK, CAUSE_CALL_CALLMANAGER_FAILURE);
	}
}

static void parking(struct slot *s, const struct turn *t)
{
	const CcTransferLocked *m = t->msg;

	if (t->signal == SIG_CcParkInit) {
		s->is = t->msg;
	} else if (t->signal == SIG_CcTransferLockRes && m->result) {
		must_respond(s, m->result);
	} else if (t->signal == SIG_CcTransferLockRes) {
		s->parked = (CcTransfer){
			.new_peer = m->peer, .gci = m->gci, .number = m->number, .party = m->party
		};
		s->parker = contract_party(s, s->is->dn, m->own_party);
		s->state = SLOT_NUMBERING;
		if (s->is->n_css)
			SENDS(s, NO_PID, CcParkScopedNumberReq, CcScope, .css = s->is->css,
			      .n_css = s->is->n_css);
		else
			SENDS_AS(s, NO_PID, CcParkNumberReq, NULL);
	} else if (t->signal == SIG_CcParkNumberRes) {
		s->number = ((CcParkNumber *)t->msg)->number;
		s->state = SLOT_PREPARING;
		if (s->gone || !s->number)
			must_respond(s, s->gone ? CTIERR_CALL_DROPPED : CTIERR_CALL_PARK_NO_DN);
		else
			SENDS(s, NO_PID, CcTransferReq, CcTransfer, .new_peer = sdl_pid_pack(t->to),
			      .gci = s->parked.gci, .number = s->number, .from = s->parker.number,
			      .from_party = s->parker.line, .reason = FEATURE_REASON__PARK);
	} else if (t->signal == SIG_CcTransferRes && s->state == SLOT_NUMBERING) {
		s->gone = true;
	} else if (t->signal == SIG_CcTransferRes && s->state == SLOT_PREPARING) {
		prepared(s, t->msg);
	} else if (t->signal == SIG_CcReleaseInd && s->state == SLOT_PREPARING) {
		must_respond(s, CTIERR_CALL_DROPPED);
	}
}

static void must_introduce(struct slot *s, const CcTransfer *who, const CcTransfer *to)
{
	SENDS(s, sdl_pid_unpack(to->new_peer), CcTransferReq, CcTransfer, .new_peer = who->new_peer,
	      .gci = s->parked.gci, .number = who->number, .party = who->party, .from = s->number,
	      .reason = FEATURE_REASON__UNPARK);
}

static void must_reject(void *contract, const struct turn *t, const CcSetup *m)
{
	SENDS(contract, t->from, CcSetupRej, CcSetupRej, .setup = m->setup,
	      .cause = CAUSE_CALL_UNALLOCATEDNUMBER, .dn = m->called);
}

static void dialed(struct slot *s, const struct turn *t, const CcSetup *m)
{
	SENDS(s, t->from, CcSetupAck, CcSetupAck, .setup = m->setup, .dn = s->number,
	      .party = &(CtiParty){ .kind = CM_PARTY_PARK_NUMBER });
	s->other = (CcTransfer){ .new_peer = sdl_pid_pack(t->from),
				 .number = m->calling,
				 .party = m->calling_party };
	must_introduce(s, &s->parked, &s->other);
	must_introduce(s, &s->other, &s->parked);
	s->parked_says = s->other_says = NULL;
	s->unanswered++;
	s->state = SLOT_RETRIEVING;
}

static void retrieving(struct slot *s, const struct turn *t, struct sdl_pid parked,
		       struct sdl_pid other)
{
	const bool by_parked = sdl_pid_equal(t->from, parked);
	const CcTransferResult *m =
		t->signal == SIG_CcTransferRes &&
				(by_parked ? !s->unanswered : sdl_pid_equal(t->from, other))
			? t->msg
			: NULL;

	if (m)
		*(by_parked ? &s->parked_says : &s->other_says) = m;
	if (m ? m->cause : contract_gone(t, other)) {
		SENDS_AS(s, parked, CcTransferCancel, NULL);
		if (m)
			contract_release(s, other, CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION);
		s->state = SLOT_PARKED;
	} else if (s->parked_says && s->other_says) {
		SENDS(s, other, CcTransferCommit, CcTransferCommit, .stand = s->parked_says->stand,
		      .reason = FEATURE_REASON__UNPARK);
		SENDS(s, parked, CcTransferCommit, CcTransferCommit,
		      .stand = LEG_STAND__STAND_CONNECTED, .reason = FEATURE_REASON__UNPARK);
		must_report(s, PARK_STATUS__CALLUNPARK, 0);
	}
}

static void asked_to_move(struct slot *s, const struct turn *t, const CcTransfer *m)
{
	const struct sdl_pid next = sdl_pid_unpack(m->new_peer);
	CcTransferResult res = { .cause = CAUSE_CALL_TEMPORARYFAILURE };

	if (s->state != SLOT_PARKED || !is_from(t, s->parked.new_peer) ||
	    next.type == CM_PARK_SLOT || m->reason == FEATURE_REASON__CONFERENCE) {
		res.cause = CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION;
	} else if (s->c.node->reaches[next.node]) {
		res = (CcTransferResult){ .stand = LEG_STAND__STAND_HELD };
		s->other = *m;
		s->gone = false;
		s->state = SLOT_MOVING;
	}
	SENDS_AS(s, t->from, CcTransferRes, &res);
}

static void by_parked(struct slot *s, const struct turn *t)
{
	const CcRedirectResult *res = t->msg;

	if (t->signal == SIG_CcTransferCommit && s->state == SLOT_MOVING) {
		s->parked = s->other;
		s->rings = !is_connected(((CcTransferCommit *)t->msg)->stand);
		s->state = SLOT_PARKED;
		if (s->gone)
			must_report(s, PARK_STATUS__CALLUNPARK, CAUSE_CALL_NORMALCALLCLEARING);
	} else if (t->signal == SIG_CcTransferCancel && s->state == SLOT_MOVING) {
		s->state = SLOT_PARKED;
	} else if (t->signal == SIG_CcRedirectRes && s->state == SLOT_REVERTING) {
		s->state = SLOT_PARKED;
		if (!res->cause) {
			must_report(s, PARK_STATUS__CALLPARKREMINDER, 0);
		} else if (res->cause == CAUSE_CALL_UNALLOCATEDNUMBER) {
			contract_release(s, t->from, res->cause);
			must_report(s, PARK_STATUS__CALLUNPARK, CAUSE_CALL_NORMALCALLCLEARING);
		}
	}
}

static void judge_slot(void *contract, const struct turn *t)
{
	struct slot *s = contract;
	const struct sdl_pid parked = sdl_pid_unpack(s->parked.new_peer),
			     other = sdl_pid_unpack(s->other.new_peer);
	const uint32_t cause = t->signal == SIG_SdlLinkOutOfService ? CAUSE_CALL_CALLMANAGER_FAILURE
								    : CAUSE_CALL_NORMALCALLCLEARING;

	s->unanswered -=
		t->signal == SIG_CcTransferRes && sdl_pid_equal(t->from, parked) && s->unanswered;
	s->rings &= t->signal != SIG_CcConnectInd || !sdl_pid_equal(t->from, parked);
	if (t->signal == SIG_CcSetupReq && s->state == SLOT_PARKED) {
		dialed(s, t, t->msg);
	} else if (t->signal == SIG_CcSetupReq) {
		must_reject(s, t, t->msg);
	} else if (t->signal == SIG_CcRedirectReq) {
		SENDS(s, t->from, CcRedirectRes, CcRedirectResult,
		      .cause = CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION);
	} else if (t->signal == SIG_CcTransferReq) {
		asked_to_move(s, t, t->msg);
	} else if (s->state < SLOT_PARKED || s->state == SLOT_OVER) {
		parking(s, t);
	} else if (contract_gone(t, parked) || (s->state == SLOT_MOVING && loses(t, other.node))) {
		if (s->state == SLOT_MOVING)
			contract_release(s, parked, cause);
		if (IN(s->state, SLOT_MOVING, SLOT_RETRIEVING))
			contract_release(s, other, cause);
		must_report(s, PARK_STATUS__CALLUNPARK, cause);
	} else if (s->state == SLOT_RETRIEVING) {
		retrieving(s, t, parked, other);
	} else if (t->signal == SIG_CallParkReversionTimer && !s->rings) {
		SENDS(s, parked, CcRedirectReq, CcRedirect, .destination = s->is->dn,
		      .reason = FEATURE_REASON__PARKREMINDER, .from = s->number,
		      .original_called = s->is->dn, .original_called_party = s->parker.line,
		      .scope = &(CcScope){ .partition = s->is->partition });
		s->state = SLOT_REVERTING;
	} else if (sdl_pid_equal(t->from, parked)) {
		by_parked(s, t);
	} else {
		s->gone |= contract_gone(t, other) != 0;
	}
	contract_require(s, t->after == s->state, "be in another state");
}

const struct contract_kind contract_slot = { sizeof(struct slot), judge_slot, NULL };

/* ---- ParkManager and PickupManager ----------------------------------------------------------- */

/* The parked or ringing calls of a node, oldest first. */
struct directory {
	struct contract c;
	struct entry {
		struct entry *next;
		const struct turn *turn; /* the last one from its slot or leg */
		char *number;
	} * entries;
};

/* The link to that process's entry, or the end of the list. */
static struct entry **entry_of(struct directory *d, struct sdl_pid pid)
{
	struct entry **at = &d->entries;

	while (*at && !sdl_pid_equal((*at)->turn->from, pid))
		at = &(*at)->next;
	return at;
}

static void must_announce(struct directory *d, const struct entry *e, uint8_t node, bool existing)
{
	const struct sdl_pid to = { node, CTIM_PARK_MONITOR, SDL_APP_CTIMANAGER, 1 };
	const CcParkStatus *m = e->turn->msg;

	if (d->c.node->reports_to[node] && e->turn->signal == SIG_CcParkStatusInd &&
	    (!existing || m->status == PARK_STATUS__CALLPARK))
		SENDS(d, to, CtiCallParkNotify, CtiCallParkNotify, .number = e->number,
		      .status = m->status, .gci = m->gci, .parked = m->parked,
		      .parked_by = m->parked_by, .retrieved_by = m->retrieved_by, .cause = m->cause,
		      .existing = existing);
}

static bool is_taken(const struct directory *d, const char *number)
{
	const struct entry *e = d->entries;

	while (e && !same_text(e->number, number))
		e = e->next;
	return e;
}

/* Whether the topology has a number that every line of this node can park a call at. */
static bool has_public_number(const struct directory *d)
{
	const struct watch *w = d->c.node->watch;

	for (size_t i = 0; i < w->topology->park_numbers_n; i++) {
		const struct db_park_number *p = &w->topology->park_numbers[i];

		if (same_text(p->partition, "") &&
		    sim_topology_node(w->topology, p->node) == d->c.pid.node)
			return !w->administered_ns && !w->split;
	}
	return false;
}

static void judge_park(void *contract, const struct turn *t)
{
	struct directory *d = contract;
	struct entry **at = entry_of(d, t->from);

	if (t->signal == SIG_CcParkNumberReq || t->signal == SIG_CcParkScopedNumberReq) {
		const struct turn *res = SENDS_AS(d, t->from, CcParkNumberRes, NULL);
		char *number = res ? ((CcParkNumber *)res->msg)->number : NULL;

		contract_require(
			d, number ? !is_taken(d, number) : d->entries || !has_public_number(d),
			"choose a free number");
		if (number)
			*at = contract_keep(d, &(struct entry){ NULL, t, number }, sizeof(**at));
	} else if (t->signal == SIG_CcParkOverInd && *at) {
		*at = (*at)->next;
	} else if (t->signal == SIG_CcParkStatusInd && *at) {
		(*at)->turn = t;
		for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
			must_announce(d, *at, node, false);
	} else if (t->signal == SIG_SdlLinkInService) {
		for (const struct entry *e = d->entries; e; e = e->next)
			must_announce(d, e, (uint8_t)((SdlLinkStatus *)t->msg)->node, true);
	} else if (t->signal == SIG_CcSetupReq && !is_taken(d, ((CcSetup *)t->msg)->called)) {
		must_reject(d, t, t->msg);
	} else if (t->signal == SIG_CcSetupReq && d->c.node->watch->topology->partitions_n) {
		MAY_SEND(d, t->from, CcSetupRej); /* it may be parked in another partition */
	}
}

const struct contract_kind contract_park = { sizeof(struct directory), judge_park, NULL };

static void queried(struct directory *d, const struct turn *t, const CcPickupQuery *m)
{
	const struct turn *res = SENDS_AS(d, t->from, CcPickupQueryRes, NULL);
	const struct entry *e = d->entries;

	while (e && (!same_text(e->number, m->group) ||
		     same_text(((CcPickupRing *)e->turn->msg)->device, m->device)))
		e = e->next;
	contract_require(d,
			 res && ((CcPickupQueryResult *)res->msg)->leg ==
					 (e ? sdl_pid_pack(e->turn->from) : 0),
			 "name the call that has rung longest");
	if (res && e && t->at_ns - e->turn->at_ns > INT64_C(1000000))
		contract_require(d, ((CcPickupQueryResult *)res->msg)->rings_us,
				 "say how long it has rung");
}

static void judge_ringing(void *contract, const struct turn *t)
{
	struct directory *d = contract;
	struct entry **at = entry_of(d, t->signal == SIG_CcPickupTakeReq
						? sdl_pid_unpack(((CcPickupTake *)t->msg)->leg)
						: t->from);

	if (t->signal == SIG_CcPickupRingInd)
		*at = contract_keep(d, &(struct entry){ NULL, t, ((CcPickupRing *)t->msg)->group },
				    sizeof(**at));
	else if (t->signal == SIG_CcPickupGoneInd && *at)
		*at = (*at)->next;
	else if (t->signal == SIG_CcPickupQueryReq)
		queried(d, t, t->msg);
	else if (t->signal == SIG_CcPickupTakeReq && !*at)
		contract_respond(d, t, CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL, 0);
}

const struct contract_kind contract_ringing = { sizeof(struct directory), judge_ringing, NULL };

/* ---- Pickup ---------------------------------------------------------------------------------- */

enum { PICKUP_TRIES = 5 };

struct picking {
	struct contract c;
	const CcPickupInit *is;
	CcPickupQueryResult oldest;
	uint32_t asked, tries, ci; /* asked: nodes, as bits */
};

static void must_finish(struct picking *p, uint32_t result)
{
	SENDS(p, sdl_pid_unpack(p->is->asker), CtiLineCallPickupRes, CtiLineCallRes,
	      .async_response = p->is->async_response, .result = result, .ci = result ? 0 : p->ci);
}

static void must_ask(struct picking *p)
{
	p->oldest.leg = p->ci = 0;
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (p->c.node->reaches[node] &&
		    SENDS(p, NO_PID, CcPickupQueryReq, CcPickupQuery, .group = p->is->group,
			  .device = p->is->device))
			p->asked |= 1u << node;
}

static void heard_from(struct picking *p, uint32_t node, const CcPickupQueryResult *m)
{
	CcPicker picker = { .node = p->c.pid.node,
			    .device = p->is->device,
			    .dn = p->is->dn,
			    .partition = p->is->partition,
			    .pickup = sdl_pid_pack(p->c.pid) };

	if (node > SDL_NODES_MAX || !(p->asked >> node & 1))
		return;
	if (m && m->leg && (!p->oldest.leg || m->rings_us > p->oldest.rings_us))
		p->oldest = *m;
	if (p->asked ^= 1u << node)
		return;
	if (p->c.node->reaches[sdl_pid_unpack(p->oldest.leg).node])
		SENDS(p, NO_PID, CcPickupTakeReq, CcPickupTake, .leg = p->oldest.leg,
		      .picker = &picker);
	else
		must_finish(p, CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE);
}

static void judge_pickup(void *contract, const struct turn *t)
{
	struct picking *p = contract;
	const CtiLineCallRes *res = t->signal == SIG_CcPickupTakeRes ? t->msg : NULL;

	if (t->signal == SIG_CcPickupInit) {
		p->is = t->msg;
		must_ask(p);
	} else if (t->signal == SIG_CcPickupQueryRes) {
		heard_from(p, t->from.node, t->msg);
	} else if (t->signal == SIG_SdlLinkOutOfService && p->asked) {
		heard_from(p, ((SdlLinkStatus *)t->msg)->node, NULL);
	} else if (loses(t, sdl_pid_unpack(p->oldest.leg).node)) {
		must_finish(p, CTIERR_CLUSTER_LINK_FAILURE);
	} else if (t->signal == SIG_CcPickupLegInd && !p->asked) {
		p->ci = ((CcPickupLeg *)t->msg)->ci;
	} else if (res && (!res->result || res->result == CTIERR_REDIRECT_CALL_DESTINATION_BUSY)) {
		must_finish(p, res->result ? CTIERR_MAXCALL_LIMIT_REACHED : CTIERR_SUCCESS);
	} else if (res && ++p->tries < PICKUP_TRIES) {
		must_ask(p);
	} else if (res) {
		must_finish(p, CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE);
	}
}

const struct contract_kind contract_pickup = { sizeof(struct picking), judge_pickup, NULL };
