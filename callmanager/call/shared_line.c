/* SharedLine: one call to a number that several devices have. It lives at the node of who called first:
 * to the caller's leg it is the called line and then the peer, to the leg of each appearance the
 * caller. It ends when the caller has one of them as its peer, or none is left.
 *
 *   offering --the first appearance has it--> ringing --one answers--> answering --taken--> (end)
 *      |                                      |     ^                      |
 *      |                                      |     +--its node is lost----+
 *      |                                      +--one sends it on--> redirecting --done--> (end)
 *      |                                      +--the caller transfers it--> moving --> ringing
 *      +--none takes it--> (end)              +--the caller, or the last one, is gone--> (end)
 *
 * The caller's leg decides: who answers is proposed to it, and told by it that it has been taken; so
 * of two that answer at once one wins. Appearances that have not said yet whether they take the call
 * are waited for at the end, too, and released.
 *
 * After a transfer the caller may be at any node, and who answers is joined with him in two steps
 * (shared_line_caller.c): ringing --one answers--> joining --both agree--> (end) */
#include "callmanager/call/shared_line.h"
#include "common/base/srst.h"

static const struct sdl_state states[] = {
	[OFFERING] = { "offering", 0, PARAM_NONE,
		       "the appearances, whose nodes' loss it hears of" },
	[RINGING] = { "ringing", 0, PARAM_NONE, "the appearances, which have the ring timers" },
	[REDIRECTING] = { "redirecting", 0, PARAM_NONE,
			  "the caller's leg, whose node's loss it hears of" },
	[ANSWERING] = { "answering", 0, PARAM_NONE, "the caller's leg, at this node" },
	[MOVING] = { "moving", 0, PARAM_NONE,
		     "the caller's coordinator, whose node's loss it hears of" },
	[JOINING] = { "joining", 0, PARAM_NONE, "the two, whose nodes' loss it hears of" },
	[ENDING] = { "ending", 0, PARAM_NONE, "appearances that have not answered yet" },
};

static sdl_handler on_init, on_caller_gone;

#define NONE_LEFT    TO_STOP
#define ON_LINK_DOWN shared_line_on_link_down

static const struct sdl_row rows[] = {
	{ OFFERING, SIG_CcSharedInit, on_init, TO_STOP },
#include "callmanager/call/shared_line_rows.def"
};

void shared_line_stop(struct sdl_process *self)
{
	struct shared_line *s = sdl_data(self);

	free(s->setup);
	free(s->why);
	free(s->next);
	free(s->now);
	free(s->all);
}

/* ---- the appearances ------------------------------------------------------------------------ */

/* Who answers is of its node, and has not answered yet; else NULL. */
static struct appearance *of_setup(struct shared_line *s, const struct sdl_signal *sig,
				   uint32_t setup)
{
	struct appearance *a = setup >= 1 && setup <= s->n ? &s->all[setup - 1] : NULL;

	return a && (a->place == ASKED || a->place == WITHDRAWN) && a->node == sig->from.node &&
			       sig->from.app == SDL_APP_CALLMANAGER
		       ? a
		       : NULL;
}

static struct appearance *of_leg(struct shared_line *s, const struct sdl_signal *sig)
{
	for (size_t i = 0; i < s->n; i++)
		if (s->all[i].place == HAS_IT && sdl_pid_equal(s->all[i].leg, sig->from))
			return &s->all[i];
	return NULL;
}

static size_t count(const struct shared_line *s, enum place place)
{
	size_t n = 0;

	for (size_t i = 0; i < s->n; i++)
		n += s->all[i].place == place;
	return n;
}

static void release(struct sdl_process *self, struct appearance *a, uint32_t cause)
{
	const struct shared_line *s = sdl_data(self);
	CcRelease rel = CC_RELEASE__INIT;

	rel.cause = cause;
	rel.has_passed_over = rel.passed_over = a->place == WITHDRAWN;
	rel.has_taken = rel.taken = s->taken && a->hunted == s->chosen->hunted;
	sdl_send(self, a->leg, SIG_CcReleaseInd, &rel);
	a->place = GONE;
}

/* An appearance has released the call or is lost. */
static void leave(struct sdl_process *self, struct appearance *a, const struct sdl_signal *sig)
{
	if (sig->number == SIG_CcReleaseInd && ((const CcRelease *)sig->msg)->answered)
		release(self, a, CAUSE_CALL_NORMALCALLCLEARING);
	a->place = GONE;
}

void shared_line_release_all(struct sdl_process *self, const struct appearance *but, uint32_t cause)
{
	struct shared_line *s = sdl_data(self);

	for (size_t i = 0; i < s->n; i++)
		if (&s->all[i] != but && s->all[i].place == HAS_IT)
			release(self, &s->all[i], cause);
}

int shared_line_end(struct sdl_process *self)
{
	const struct shared_line *s = sdl_data(self);

	return count(s, ASKED) || count(s, WITHDRAWN) ? ENDING : SDL_STOP;
}

void shared_line_withdraw(struct sdl_process *self)
{
	struct shared_line *s = sdl_data(self);

	for (size_t i = 0; i < s->n; i++) {
		const enum place was = s->all[i].place;

		if (was == ASKED || was == HAS_IT)
			s->all[i].place = WITHDRAWN;
		if (was == HAS_IT)
			release(self, &s->all[i], CAUSE_CALL_NORMALCALLCLEARING);
	}
}

int shared_line_release_caller(struct sdl_process *self, uint32_t cause)
{
	const struct shared_line *s = sdl_data(self);
	CcRelease rel = CC_RELEASE__INIT;

	rel.cause = cause;
	sdl_send(self, s->caller, SIG_CcReleaseInd, &rel);
	return shared_line_end(self);
}

/* ---- the beginning -------------------------------------------------------------------------- */

static int nobody(struct sdl_process *self);

void shared_line_offer(struct sdl_process *self, const CcSetup *call, uint8_t node,
		       const char *device)
{
	struct shared_line *s = sdl_data(self);
	CcSetup setup = *call;

	if (node < 1 || node > SRST_NODE_LAST || !sdl_link_up(self, node, SDL_APP_CALLMANAGER)) {
		CM_NOTE(self, call->gci, NODE_UNREACHABLE, .nodes = cm_node_bit(node));
		return;
	}
	if (node != sdl_self(self).node)
		sdl_watch(self, node, SDL_APP_CALLMANAGER);
	s->chosen = NULL;
	s->all = realloc(s->all, (s->n + 1) * sizeof *s->all);
	if (!s->all)
		abort();
	s->all[s->n++] =
		(struct appearance){ .place = ASKED, .node = node, .hunted = call->hunted };
	setup.setup = (uint32_t)s->n;
	setup.device = (char *)device;
	setup.has_shared = setup.shared = setup.has_line_call = true;
	setup.line_call = cm_line_call_id(self, sdl_self(self));
	sdl_send(self, cm_singleton(node, CM_DA), SIG_CcSetupReq, &setup);
}

static int on_init(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	const CcShared *init = sig->msg;

	if (s->setup || !sdl_pid_equal(sig->from, sdl_parent(self)))
		return cm_stranger(self, sig);
	s->caller = sig->from;
	s->setup = msg_clone(init->setup);
	sdl_label(self, s->setup->dn ? s->setup->dn : s->setup->called);
	for (size_t i = 0; i < init->n_appearance; i++)
		shared_line_offer(self, s->setup, (uint8_t)init->appearance[i]->node,
				  init->appearance[i]->device);
	return count(s, ASKED) ? OFFERING : nobody(self);
}

/* The caller hears of it once. Who was asked for the first one is told who calls now. */
int shared_line_on_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	const CcSetupAck *ack = sig->msg;
	struct appearance *a = of_setup(s, sig, ack->setup);
	CcSetupAck mine = CC_SETUP_ACK__INIT;

	if (!a)
		return cm_stranger(self, sig);
	a->leg = sig->from;
	if (a->place == WITHDRAWN) {
		release(self, a, CAUSE_CALL_NORMALCALLCLEARING);
		return sdl_state(self);
	}
	a->place = HAS_IT;
	cm_party_set(&a->party, ack->dn, ack->party);
	cm_identity_set(&a->identity, ack->leg);
	if (s->now)
		sdl_send(self, a->leg, SIG_CcCallerInd, s->now);
	if (sdl_state(self) != OFFERING)
		return sdl_state(self);
	mine.setup = s->setup->setup;
	mine.dn = s->pilot ? s->pilot->number : ack->dn;
	mine.party = s->pilot ? cm_party_message(s->pilot) : ack->party;
	sdl_send(self, s->caller, SIG_CcSetupAck, &mine);
	return RINGING;
}

/* Busy says more than out of order, and where to go instead more than either. */
static unsigned weight(const CcSetupRej *rej)
{
	return (rej->would_take ? 4u : 0u) + (rej->forward ? 2u : 0u) +
	       (rej->cause == CAUSE_CALL_USERBUSY ? 1u : 0u);
}

/* Nobody is left. The caller goes on to where the line forwards, as long as nobody has had the
 * call. */
static int nobody(struct sdl_process *self)
{
	struct shared_line *s = sdl_data(self);
	CcSetupRej none = CC_SETUP_REJ__INIT;

	if (s->hooks && !(s->why && s->why->would_take))
		return s->hooks->none_left(self);
	none.cause = CAUSE_CALL_TEMPORARYFAILURE;
	if (!s->why)
		s->why = msg_clone(&none);
	if (sdl_state(self) == OFFERING) {
		s->why->setup = s->setup->setup;
		sdl_send(self, s->caller, SIG_CcSetupRej, s->why);
		return SDL_STOP;
	}
	return shared_line_release_caller(self, s->why->cause);
}

bool shared_line_none_left(const struct shared_line *s)
{
	return count(s, GONE) + count(s, WITHDRAWN) == s->n;
}

/* What the caller's leg is about decides, before that nobody is left. */
static int go_on(struct sdl_process *self)
{
	int state = sdl_state(self);

	if (state == JOINING)
		return shared_line_joining(self);
	if (!shared_line_none_left(sdl_data(self)) || state == REDIRECTING || state == ANSWERING ||
	    state == MOVING)
		return state;
	return nobody(self);
}

int shared_line_ring_on(struct sdl_process *self)
{
	struct shared_line *s = sdl_data(self);

	for (size_t i = 0; s->now && i < s->n; i++)
		if (s->all[i].place == HAS_IT && s->all[i].answered) {
			s->chosen = &s->all[i];
			return shared_line_join(self);
		}
	s->chosen = NULL;
	return shared_line_none_left(s) ? nobody(self) : RINGING;
}

static void remember(struct sdl_process *self, const CcSetupRej *rej)
{
	struct shared_line *s = sdl_data(self);

	if (s->hooks)
		s->hooks->failed(self, rej->cause);
	if (s->why && weight(s->why) >= weight(rej))
		return;
	free(s->why);
	s->why = msg_clone(rej);
}

int shared_line_on_reject(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	const CcSetupRej *rej = sig->msg;
	struct appearance *a = of_setup(s, sig, rej->setup);

	if (!a)
		return cm_stranger(self, sig);
	if (a->place == ASKED)
		remember(self, rej);
	a->place = GONE;
	return go_on(self);
}

int shared_line_on_alert(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);

	if (!of_leg(s, sig))
		return sdl_state(self);
	if (!s->alerted)
		sdl_send(self, s->caller, SIG_CcAlertInd, NULL);
	s->alerted = true;
	return sdl_state(self);
}

/* ---- somebody answers ----------------------------------------------------------------------- */

int shared_line_on_connect(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	CcTake take = CC_TAKE__INIT;

	s->chosen = of_leg(s, sig);
	if (!s->chosen)
		return RINGING;
	s->chosen->answered = true;
	if (s->now)
		return shared_line_join(self);
	take.leg = sdl_pid_pack(s->chosen->leg);
	take.number = s->pilot ? s->chosen->party.number : NULL;
	take.party = cm_party_message(&s->chosen->party);
	take.identity = cm_identity_message(&s->chosen->identity);
	sdl_send(self, s->caller, SIG_CcTakeInd, &take);
	return ANSWERING;
}

/* The caller has it as its peer: the rest is between the two. */
int shared_line_on_taken(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);

	if (!sdl_pid_equal(sig->from, s->caller))
		return sdl_state(self);
	s->taken = s->chosen && s->chosen->place == HAS_IT;
	if (s->chosen)
		s->chosen->place = GONE;
	if (!sdl_mutant(self, MUTANT_SHARED_LINE_RINGS_ON))
		shared_line_release_all(self, NULL, CAUSE_CALL_NORMALCALLCLEARING);
	return shared_line_end(self);
}

/* The node of the chosen appearance was lost before the caller could take it. */
int shared_line_on_not_taken(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);

	if (!sdl_pid_equal(sig->from, s->caller))
		return ANSWERING;
	if (!s->chosen) { /* its release has been relayed to the caller */
		shared_line_release_all(self, NULL, CAUSE_CALL_NORMALCALLCLEARING);
		return shared_line_end(self);
	}
	s->chosen->place = GONE;
	return shared_line_ring_on(self);
}

/* The caller may have taken it already: to him it is his peer that is gone. */
int shared_line_on_winner_gone(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	struct appearance *a = of_leg(s, sig);

	if (sdl_pid_equal(sig->from, s->caller))
		return on_caller_gone(self, sig);
	if (!a)
		return ANSWERING;
	leave(self, a, sig);
	if (a == s->chosen) {
		sdl_relay(self, s->caller, sig);
		s->chosen = NULL;
	}
	return ANSWERING;
}

/* ---- it goes elsewhere, or ends ------------------------------------------------------------- */

int shared_line_on_redirect(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	const CcRedirect *req = sig->msg;
	CcRedirectResult res = CC_REDIRECT_RESULT__INIT;

	s->chosen = of_leg(s, sig);
	if (!s->chosen)
		return RINGING;
	if (req->alone && count(s, HAS_IT) + count(s, ASKED) > 1) { /* the others ring on */
		CcSetupRej why = CC_SETUP_REJ__INIT;

		/* Its release may come after the same request of the last one, which must succeed. */
		s->chosen->place = GONE;
		s->chosen = NULL;
		why.cause = res.cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
		remember(self, &why);
		sdl_send(self, sig->from, SIG_CcRedirectRes, &res);
		return RINGING;
	}
	sdl_forward(self, s->caller, sig);
	return REDIRECTING;
}

int shared_line_on_redirected(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	const CcRedirectResult *res = sig->msg;

	if (!sdl_pid_equal(sig->from, s->caller))
		return REDIRECTING;
	if (!s->chosen) /* the pilot's forward, which was the last resort */
		return res->cause ? shared_line_release_caller(self, res->cause)
				  : shared_line_end(self);
	if (s->chosen->place == HAS_IT)
		sdl_forward(self, s->chosen->leg, sig);
	if (res->cause == 0) {
		shared_line_release_all(self, s->chosen, CAUSE_CALL_NORMALCALLCLEARING);
		return shared_line_end(self);
	}
	return shared_line_ring_on(self);
}

/* Or who was to be it: the other one of the two is told. */
static int on_caller_gone(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct shared_line *s = sdl_data(self);
	CcRelease rel = CC_RELEASE__INIT;

	rel.cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
	if (sig->number == SIG_CcReleaseInd)
		rel.cause = ((const CcRelease *)sig->msg)->cause;
	else if (sig->number == SIG_SdlLinkOutOfService)
		rel.cause = CAUSE_CALL_CALLMANAGER_FAILURE;
	if (s->next) {
		sdl_send(self, s->caller, SIG_CcReleaseInd, &rel);
		sdl_send(self, sdl_pid_unpack(s->next->new_peer), SIG_CcReleaseInd, &rel);
	}
	shared_line_release_all(self, NULL, rel.cause);
	return shared_line_end(self);
}

/* The end of who is to be the caller counts from the commit on. */
int shared_line_on_released(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	struct appearance *a = of_leg(s, sig);
	CcSetupRej why = CC_SETUP_REJ__INIT;

	if (sdl_pid_equal(sig->from, s->caller))
		return on_caller_gone(self, sig);
	if (s->next && sdl_pid_equal(sig->from, sdl_pid_unpack(s->next->new_peer)))
		s->next_gone = true;
	if (!a)
		return sdl_state(self);
	leave(self, a, sig);
	why.cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
	if (sig->number == SIG_CcReleaseInd)
		why.cause = ((const CcRelease *)sig->msg)->cause;
	remember(self, &why);
	return go_on(self);
}

int shared_line_on_late(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	bool has_it = sig->number == SIG_CcSetupAck;
	struct appearance *a = of_setup(s, sig,
					has_it ? ((const CcSetupAck *)sig->msg)->setup
					       : ((const CcSetupRej *)sig->msg)->setup);

	if (!a)
		return cm_stranger(self, sig);
	a->place = GONE;
	a->leg = sig->from;
	if (has_it)
		release(self, a, CAUSE_CALL_NORMALCALLCLEARING);
	return shared_line_end(self);
}

/* The appearances there are gone; the others go on, unless the caller is there, too. If one was
 * proposed to the caller, the caller's response decides what follows. */
int shared_line_on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	const SdlLinkStatus *status = sig->msg;
	const bool of_caller = status->node == s->caller.node ||
			       (s->next && status->node == sdl_pid_unpack(s->next->new_peer).node);
	bool used = of_caller;

	for (size_t i = 0; i < s->n; i++)
		if (s->all[i].node == status->node) {
			used |= s->all[i].place == ASKED || s->all[i].place == HAS_IT;
			s->all[i].place = GONE;
		}
	if (used)
		CM_NOTE(self, shared_line_gci(s), NODE_LOST, .nodes = cm_node_bit(status->node));
	if (sdl_state(self) == ENDING)
		return shared_line_end(self);
	if (of_caller)
		return on_caller_gone(self, sig);
	return go_on(self);
}

const struct sdl_type cm_shared_line = {
	.name = "SharedLine",
	.number = CM_SHARED_LINE,
	.size = sizeof(struct shared_line),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = shared_line_stop,
};
