/* HuntListCdrc: one call to a hunt pilot, at the caller's node.
 *
 * It is a SharedLine whose appearances change. At each step it asks the hunt list's node for the
 * next members and offers the call to their devices. When none of them is left, it takes the next
 * step instead of ending. Answers, redirects and transfers are handled as for any shared line, so
 * after an answer only the two legs remain (CAL-02). */
#include "callmanager/call/shared_line.h"

#include <stdio.h>
#include <string.h>

#include "callmanager/route/hunt_plan.h"
#include "callmanager/route/registry.h"
#include "common/base/same_text.h"

#define MAX_HUNT_DEFAULT_S 1800

static const struct sdl_state states[] = {
	[OFFERING] = { "offering", 0, PARAM_NONE, "the hunt list, or the members that it named" },
	[RINGING] = { "ringing", 0, PARAM_NONE, "an answer, the RNA timer, or the hunt list" },
	[REDIRECTING] = { "redirecting", 0, PARAM_NONE, "the caller's leg" },
	[ANSWERING] = { "answering", 0, PARAM_NONE, "the caller's leg, at this node" },
	[MOVING] = { "moving", 0, PARAM_NONE, "the coordinator of the caller's transfer" },
	[JOINING] = { "joining", 0, PARAM_NONE, "the caller and the member that answered" },
	[ENDING] = { "ending", 0, PARAM_NONE, "members that have not responded yet" },
};

static sdl_handler on_init, on_step, on_rna_timeout, on_max_hunt, on_link_down;

#define NONE_LEFT    (TO(RINGING) | TO(REDIRECTING) | ANY_END)
#define ON_LINK_DOWN on_link_down

static const struct sdl_row rows[] = {
	{ OFFERING, SIG_CcHuntInit, on_init, TO_STOP },
	{ OFFERING, SIG_CcHuntNextRes, on_step, ANY_END },
	{ OFFERING, SIG_RnaReversionTimer, on_rna_timeout, ANY_END },
	{ OFFERING, SIG_MaxHuntTimer, on_max_hunt, ANY_END },
	{ RINGING, SIG_CcHuntNextRes, on_step, NONE_LEFT },
	{ RINGING, SIG_RnaReversionTimer, on_rna_timeout, NONE_LEFT },
	{ RINGING, SIG_MaxHuntTimer, on_max_hunt, NONE_LEFT },
	/* These count if the call rings on afterward. */
	{ SDL_ANY, SIG_CcHuntNextRes, sdl_save, 0 },
	{ SDL_ANY, SIG_RnaReversionTimer, sdl_save, 0 },
	{ SDL_ANY, SIG_MaxHuntTimer, sdl_save, 0 },
#include "callmanager/call/shared_line_rows.def"
};

struct hunt_list_cdrc {
	struct shared_line line; /* must be first */
	CcHunt *call;		 /* own copy */
	CcHuntCursor *cursor;	 /* own copy; NULL before the first step */
	struct cm_party pilot;
	uint8_t asked;	  /* the node whose response is awaited, or 0 */
	uint32_t refused; /* nodes, as bits, that do not run the hunt list */
	uint16_t members; /* how many have been tried */
	HuntOutcome last; /* of the current step */
	HuntOutcome overall;
	bool out_of_service;
	bool over; /* no further step is taken */
};

static void stop(struct sdl_process *self)
{
	struct hunt_list_cdrc *h = sdl_data(self);

	if (h->call && !h->call->setup->trial) {
		const char *list = h->call->pilot->hunt_list;

		--*sdl_tally(self, "Cisco Hunt Lists", list, "CallsInProgress");
		if (!h->over && !h->line.chosen)
			++*sdl_tally(self, "Cisco Hunt Lists", list, "CallsAbandoned");
		else if (h->over && h->overall != HUNT_OUTCOME__HUNT_NOT_AVAILABLE)
			++*sdl_tally(self, "Cisco Hunt Lists", list,
				     h->overall == HUNT_OUTCOME__HUNT_BUSY ? "CallsBusyAttempts"
									   : "CallsRingNoAnswer");
	}
	shared_line_stop(self);
	free(h->call);
	free(h->cursor);
}

static int64_t scaled_ns(const struct sdl_process *self, uint32_t seconds)
{
	return (int64_t)seconds * 1000000000 / sdl_params(self)->speed;
}

/* ---- the end of hunting --------------------------------------------------------------------- */

static CcScope scope_of(char **css)
{
	CcScope scope = CC_SCOPE__INIT;

	scope.css = css;
	scope.n_css = *css ? 1 : 0;
	return scope;
}

static void note_over(struct sdl_process *self, NoteForward forward, char *to)
{
	struct hunt_list_cdrc *h = sdl_data(self);

	CM_NOTE(self, shared_line_gci(&h->line), HUNT_OVER, .number = h->pilot.number,
		.pattern = h->pilot.dn, .partition = h->pilot.partition, .forward = forward,
		.to = to);
}

/* No member has had the call, so the caller is still waiting for a response to its setup. */
static int reject(struct sdl_process *self)
{
	struct hunt_list_cdrc *h = sdl_data(self);
	HuntPilotConfig *pilot = h->call->pilot;
	const bool unanswered = h->overall == HUNT_OUTCOME__HUNT_NO_ANSWER;
	CcScope scope = scope_of(unanswered ? &pilot->cfna_css : &pilot->cfb_css);
	CcSetupRej rej = CC_SETUP_REJ__INIT;

	rej.setup = h->line.setup->setup;
	rej.cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
	if (unanswered)
		rej.cause = CAUSE_CALL_NOANSWERFROMUSER;
	else if (h->overall == HUNT_OUTCOME__HUNT_BUSY)
		rej.cause = CAUSE_CALL_USERBUSY;
	if (!h->out_of_service) {
		rej.forward = unanswered ? pilot->cfna : pilot->cfb;
		note_over(self, unanswered ? FORWARD(HUNT_NO_ANSWER) : FORWARD(HUNT_BUSY),
			  rej.forward);
	}
	rej.has_reason = rej.forward != NULL;
	rej.reason = unanswered ? FEATURE_REASON__FORWARDNOANSWER : FEATURE_REASON__FORWARDBUSY;
	rej.scope = rej.forward ? &scope : NULL;
	rej.dn = h->pilot.number;
	rej.party = cm_party_message(&h->pilot);
	sdl_send(self, h->line.caller, SIG_CcSetupRej, &rej);
	return shared_line_end(self);
}

static int give_up(struct sdl_process *self)
{
	struct hunt_list_cdrc *h = sdl_data(self);
	const CcSetup *setup = h->line.setup;
	CcScope scope = scope_of(&h->call->pilot->cfna_css);
	CcRedirect req = CC_REDIRECT__INIT;

	h->over = true;
	if (sdl_state(self) == OFFERING)
		return reject(self);
	note_over(self, FORWARD(HUNT_NO_ANSWER), h->call->pilot->cfna);
	if (!h->call->pilot->cfna)
		return shared_line_release_caller(self, CAUSE_CALL_NOANSWERFROMUSER);
	req.destination = h->call->pilot->cfna;
	req.scope = &scope;
	req.reason = FEATURE_REASON__FORWARDNOANSWER;
	req.from = h->pilot.number;
	req.from_party = cm_party_message(&h->pilot);
	req.original_called = setup->original_called;
	req.original_called_party = setup->original_called_party;
	sdl_send(self, h->line.caller, SIG_CcRedirectReq, &req);
	h->line.chosen = NULL;
	return REDIRECTING;
}

/* ---- asking the hunt list ------------------------------------------------------------------- */

/* Asks the first node of the hunt list's group that is in service (HNT-10). */
static void ask(struct sdl_process *self)
{
	struct hunt_list_cdrc *h = sdl_data(self);
	const HuntPilotConfig *pilot = h->call->pilot;
	CcHuntNext req = CC_HUNT_NEXT__INIT;

	for (size_t i = 0; i < pilot->n_node && !h->asked; i++)
		if (pilot->node[i] <= SDL_NODES_MAX && !(h->refused & 1u << pilot->node[i]) &&
		    sdl_link_up(self, (uint8_t)pilot->node[i], SDL_APP_CALLMANAGER))
			h->asked = (uint8_t)pilot->node[i];
	if (!h->asked) {
		CallNote why = { .kind = h->refused ? NOTED(HUNT_LIST_DISABLED)
						    : NOTED(HUNT_LIST_DOWN),
				 .group = pilot->hunt_list };

		for (size_t i = 0; i < pilot->n_node && !h->refused; i++)
			why.nodes |= cm_node_bit(pilot->node[i]);
		cm_note(self, shared_line_gci(&h->line), &why);
		sdl_info(self, "hunt list %s is out of service", pilot->hunt_list);
		h->out_of_service = h->over = true;
		return;
	}
	if (h->asked != sdl_self(self).node)
		sdl_watch(self, h->asked, SDL_APP_CALLMANAGER);
	req.hunt_list = pilot->hunt_list;
	req.cursor = h->cursor;
	req.last = h->last;
	req.overall = h->overall;
	req.has_gci = true;
	req.gci = shared_line_gci(&h->line);
	req.has_trial = req.trial = h->line.setup->trial;
	sdl_send(self, cm_singleton(h->asked, CM_HUNT_LIST_CONTROL), SIG_CcHuntNextReq, &req);
}

static void note(struct hunt_list_cdrc *h, HuntOutcome outcome)
{
	if (outcome > h->last)
		h->last = outcome;
	if (outcome > h->overall)
		h->overall = outcome;
}

/* A member that declines the call counts as busy. */
static void member_failed(struct sdl_process *self, uint32_t cause)
{
	if (cause == CAUSE_CALL_USERBUSY || cause == CAUSE_CALL_CALLREJECTED)
		note(sdl_data(self), HUNT_OUTCOME__HUNT_BUSY);
}

static int next_step(struct sdl_process *self)
{
	struct hunt_list_cdrc *h = sdl_data(self);

	sdl_timer_stop(self, SIG_RnaReversionTimer);
	if (sdl_state(self) != OFFERING)
		h->overall = HUNT_OUTCOME__HUNT_NO_ANSWER;
	if (!h->asked && !h->over)
		ask(self);
	if (h->over)
		return give_up(self);
	return sdl_state(self) == OFFERING ? OFFERING : RINGING;
}

/* ---- offering the call ---------------------------------------------------------------------- */

struct offer {
	struct sdl_process *self;
	CcSetup setup;
	uint32_t devices;
};

static void offer_to_device(void *arg, const struct cm_registration *is)
{
	struct offer *o = arg;

	o->devices++;
	shared_line_offer(o->self, &o->setup, is->node, is->device);
}

static void offer_to_member(struct sdl_process *self, const char *member, const CcHuntStep *step)
{
	struct hunt_list_cdrc *h = sdl_data(self);
	const CcTransfer *transferred = h->line.now;
	struct offer o = { self, *h->line.setup, 0 };
	struct sdl_pid id = sdl_self(self);
	char dn[CM_MEMBER_SIZE];

	snprintf(dn, sizeof dn, "%s", member);
	o.setup.called = dn;
	o.setup.dn = NULL;
	o.setup.partition = strchr(dn, '/');
	if (o.setup.partition)
		*o.setup.partition++ = '\0';
	o.setup.has_idle_only = o.setup.idle_only = step->idle_only;
	/* To the devices of a shared line, each attempt is a call of its own. */
	id.app = (uint16_t)(0x8000 | ++h->members);
	o.setup.pilot = h->pilot.pilot;
	o.setup.has_hunted = true;
	o.setup.hunted = cm_line_call_id(self, id);
	if (transferred) {
		o.setup.gci = transferred->gci;
		o.setup.calling = transferred->number;
		o.setup.calling_party = transferred->party;
		o.setup.has_consults = false;
	} else if (same_text(dn, h->call->dn) && same_text(o.setup.partition, h->call->partition)) {
		o.setup.own_device = h->call->device;
	}
	cm_registry_each_appearance(cm_context(self)->registry, dn, o.setup.partition,
				    offer_to_device, &o);
	CM_NOTE(self, o.setup.gci, MEMBER, .number = dn, .pattern = dn,
		.partition = o.setup.partition, .group = step->line_group, .value = o.devices);
}

/* ---- handlers ------------------------------------------------------------------------------- */

static int on_init(struct sdl_process *self, const struct sdl_signal *sig)
{
	static const struct shared_line_hooks hooks = { member_failed, next_step };
	struct hunt_list_cdrc *h = sdl_data(self);
	const CcHunt *init = sig->msg;
	CcSetup setup = *init->setup;
	CtiParty line = CTI_PARTY__INIT;
	const uint32_t max_s = init->pilot->max_hunt_s;

	if (h->call || !sdl_pid_equal(sig->from, sdl_parent(self)))
		return cm_stranger(self, sig);
	h->call = msg_clone(init);
	line.dn = setup.dn ? setup.dn : setup.called;
	line.partition = setup.partition;
	line.name = line.alerting_name = init->pilot->alerting_name;
	cm_party_set(&h->pilot, setup.called, &line);
	snprintf(h->pilot.pilot, sizeof h->pilot.pilot, "%s%s%s", line.dn,
		 line.partition ? "/" : "", line.partition ? line.partition : "");
	if (!setup.original_called_party && same_text(setup.original_called, setup.called))
		setup.original_called_party = cm_party_message(&h->pilot);
	h->line.hooks = &hooks;
	h->line.pilot = &h->pilot;
	h->line.caller = sig->from;
	h->line.setup = msg_clone(&setup);
	sdl_label(self, init->pilot->hunt_list);
	if (!setup.trial)
		++*sdl_tally(self, "Cisco Hunt Lists", init->pilot->hunt_list, "CallsInProgress");
	sdl_timer_start(self, SIG_MaxHuntTimer,
			scaled_ns(self, max_s ? max_s : MAX_HUNT_DEFAULT_S));
	return next_step(self);
}

static int on_step(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct hunt_list_cdrc *h = sdl_data(self);
	const CcHuntStep *step = sig->msg;

	/* A saved response can be from a node that has been lost since. */
	if (!h->asked || !sdl_pid_equal(sig->from, cm_singleton(h->asked, CM_HUNT_LIST_CONTROL)))
		return cm_stranger(self, sig);
	h->asked = 0;
	if (!step->in_service) {
		h->refused |= 1u << sig->from.node;
		return next_step(self);
	}
	if (!step->n_member)
		return give_up(self);
	free(h->cursor);
	h->cursor = msg_clone(step->cursor);
	h->last = HUNT_OUTCOME__HUNT_NOT_AVAILABLE;
	for (size_t i = 0; i < step->n_member; i++)
		offer_to_member(self, step->member[i], step);
	if (shared_line_none_left(&h->line))
		return next_step(self);
	sdl_timer_start(self, SIG_RnaReversionTimer, scaled_ns(self, step->rna_timeout_s));
	return sdl_state(self);
}

static int on_rna_timeout(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct hunt_list_cdrc *h = sdl_data(self);

	(void)sig;
	/* It was saved, and its step has ended in another way. */
	if (h->asked || sdl_timer_running(self, SIG_RnaReversionTimer))
		return sdl_state(self);
	note(h, HUNT_OUTCOME__HUNT_NO_ANSWER);
	CM_NOTE(self, shared_line_gci(&h->line), RNA_TIMEOUT, .group = h->call->pilot->hunt_list);
	if (sdl_mutant(self, MUTANT_HUNT_RINGS_ON))
		return sdl_state(self);
	shared_line_withdraw(self);
	return next_step(self);
}

static int on_max_hunt(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct hunt_list_cdrc *h = sdl_data(self);

	(void)sig;
	note(h, HUNT_OUTCOME__HUNT_NO_ANSWER);
	CM_NOTE(self, shared_line_gci(&h->line), MAX_HUNT, .group = h->call->pilot->hunt_list);
	shared_line_withdraw(self);
	return give_up(self);
}

static int on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct hunt_list_cdrc *h = sdl_data(self);
	const SdlLinkStatus *status = sig->msg;

	/* No member has the call while a request is pending, so next_step() follows and repeats it. */
	if (status->node == h->asked)
		h->asked = 0;
	return shared_line_on_link_down(self, sig);
}

const struct sdl_type cm_hunt_list_cdrc = {
	.name = "HuntListCdrc",
	.number = CM_HUNT_LIST_CDRC,
	.size = sizeof(struct hunt_list_cdrc),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = stop,
};
