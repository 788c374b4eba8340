/* HuntListControl: runs the hunt lists of its node. For each step of a call, it applies the hunt
 * options and the distribution algorithm, and names the members to try (HNT-02 to HNT-07).
 *
 * It keeps nothing per call: the position of a call travels with each request, so the next node of
 * the hunt list's group can take over at any step. What it does keep is when each member and each
 * circular line group was last used. Every node has a copy of that, ordered by a Lamport clock. */
#include "callmanager/route/hunt_plan.h"

#include <stdio.h>
#include <string.h>

#include "callmanager/base/note.h"
#include "common/base/roster.h"
#include "common/db/db_hunt.h"

enum { READY = 0 };

static const struct sdl_state states[] = {
	[READY] = { "ready", 0, PARAM_NONE, "" },
};

static sdl_handler on_next, on_idle, on_used, on_link_up, on_link_down;

static const struct sdl_row rows[] = {
	{ READY, SIG_CcHuntNextReq, on_next, 0 },
	{ READY, SIG_CcHuntIdleInd, on_idle, 0 },
	{ READY, SIG_CcHuntUsedInd, on_used, 0 },
	{ READY, SIG_CcHuntKnownInd, on_used, 0 },
	{ READY, SIG_SdlLinkInService, on_link_up, 0 },
	{ READY, SIG_SdlLinkOutOfService, on_link_down, 0 },
};

struct hunt_list_control {
	struct roster members, groups; /* of CcHuntUse pointers, own copies */
	uint64_t clock;
};

/* ---- last use ------------------------------------------------------------------------------- */

static const char *name_of(const CcHuntUse *use)
{
	return use->line_group ? use->line_group : use->member;
}

static struct roster_key key_of(const void *row)
{
	const char *name = name_of(*(CcHuntUse *const *)row);

	return (struct roster_key){ name, strlen(name) };
}

static const struct roster_kind by_name = { sizeof(CcHuntUse *), key_of };

static CcHuntUse **find(const struct roster *table, const char *name)
{
	return roster_find(&by_name, table, name, strlen(name));
}

static void clear(struct roster *table)
{
	CcHuntUse **row;

	for (uint32_t at = 0; (row = roster_next(&by_name, table, &at));)
		free(*row);
	roster_free(table);
}

static void stop(struct sdl_process *self)
{
	struct hunt_list_control *c = sdl_data(self);

	clear(&c->members);
	clear(&c->groups);
}

/* Two nodes can use the same clock value. The names then decide, so that all copies agree. */
static bool is_later(const CcHuntUse *a, const CcHuntUse *b)
{
	return a->clock != b->clock ? a->clock > b->clock : strcmp(a->member, b->member) > 0;
}

static void store(struct sdl_process *self, const CcHuntUse *use)
{
	struct hunt_list_control *c = sdl_data(self);
	struct roster *table = use->line_group ? &c->groups : &c->members;
	CcHuntUse **row = find(table, name_of(use));
	CcHuntUse *copy;

	if (row && !is_later(use, *row))
		return;
	if (!c->members.n && !c->groups.n) /* there is now something to tell a new link */
		sdl_watch(self, 0, SDL_APP_CALLMANAGER);
	if (use->clock > c->clock)
		c->clock = use->clock;
	copy = msg_clone(use);
	if (row) {
		free(*row);
		*row = copy;
	} else {
		roster_add(&by_name, table, &copy);
	}
}

/* line_group: the circular group whose turn it was, or NULL for the member's idle time. */
static void record_use(struct sdl_process *self, char *line_group, char *member)
{
	const struct hunt_list_control *c = sdl_data(self);
	CcHuntUse use = CC_HUNT_USE__INIT;

	use.line_group = line_group;
	use.member = member;
	use.clock = c->clock + 1;
	store(self, &use);
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (node != sdl_self(self).node && sdl_link_up(self, node, SDL_APP_CALLMANAGER))
			sdl_send(self, cm_singleton(node, CM_HUNT_LIST_CONTROL), SIG_CcHuntUsedInd,
				 &use);
}

/* ---- distribution --------------------------------------------------------------------------- */

static bool was_tried(const CcHuntCursor *at, const char *member)
{
	for (size_t i = 0; i < at->n_tried; i++)
		if (!strcmp(at->tried[i], member))
			return true;
	return false;
}

/* A call continues from its own last member, whatever other calls have done since. */
static size_t circular_start(const struct hunt_list_control *c, const LineGroupConfig *g,
			     const CcHuntCursor *at)
{
	CcHuntUse **row = find(&c->groups, g->name);
	const char *last = row ? (*row)->member : "";

	if (at->n_tried)
		last = at->tried[at->n_tried - 1];
	for (size_t i = 0; i < g->n_member; i++)
		if (!strcmp(g->member[i], last))
			return i + 1;
	return 0;
}

static uint64_t last_use(const struct hunt_list_control *c, const char *member)
{
	CcHuntUse **row = find(&c->members, member);

	return row ? (*row)->clock : 0;
}

/* The next member of a group that rings one at a time, or NULL. */
static char **next_member(const struct hunt_list_control *c, const LineGroupConfig *g,
			  const CcHuntCursor *at)
{
	const size_t start = g->algorithm == DB_CIRCULAR ? circular_start(c, g, at) : 0;
	char **best = NULL;

	for (size_t i = 0; i < g->n_member; i++) {
		char **member = &g->member[(start + i) % g->n_member];

		if (was_tried(at, *member))
			continue;
		if (g->algorithm != DB_LONGEST_IDLE)
			return member;
		if (!best || last_use(c, *member) < last_use(c, *best))
			best = member;
	}
	return best;
}

/* Puts the group's next members into the response and the cursor. False if none is left. */
static bool choose(struct sdl_process *self, const LineGroupConfig *g, bool trial, CcHuntStep *step)
{
	CcHuntCursor *at = step->cursor;

	if (at->n_tried >= DB_LINE_GROUP_MAX)
		return false;
	if (g->algorithm == DB_BROADCAST) {
		step->member = g->member;
		step->n_member = at->n_tried ? 0 : g->n_member;
	} else {
		step->member = next_member(sdl_data(self), g, at);
		step->n_member = step->member ? 1 : 0;
	}
	if (!step->n_member)
		return false;
	at->tried[at->n_tried++] = step->member[0];
	step->rna_timeout_s = g->rna_timeout_s;
	step->idle_only = g->algorithm == DB_LONGEST_IDLE;
	step->line_group = g->name;
	if (trial)
		return true;
	/* The turn is taken now, so that simultaneous calls go to different members. */
	if (g->algorithm == DB_CIRCULAR)
		record_use(self, g->name, step->member[0]);
	else if (g->algorithm == DB_LONGEST_IDLE)
		record_use(self, NULL, step->member[0]);
	return true;
}

/* ---- hunt options --------------------------------------------------------------------------- */

static uint32_t option_for(const LineGroupConfig *g, HuntOutcome outcome)
{
	if (outcome == HUNT_OUTCOME__HUNT_BUSY)
		return g->busy;
	return outcome == HUNT_OUTCOME__HUNT_NO_ANSWER ? g->no_answer : g->not_available;
}

/* Notes the outcome of the last step, and returns whether the group's other members are tried.
 * Longest Idle Time considers idle members only, so the others count only if none was idle. */
static bool stays_in_group(const LineGroupConfig *g, CcHuntCursor *at, HuntOutcome outcome)
{
	const uint32_t option = option_for(g, outcome);

	if (g->algorithm == DB_LONGEST_IDLE && outcome != HUNT_OUTCOME__HUNT_NO_ANSWER) {
		if (outcome > at->outcome)
			at->outcome = outcome;
		return true;
	}
	at->outcome = outcome;
	return option == DB_HUNT_NEXT_MEMBER || option == DB_HUNT_THIS_GROUP;
}

/* False if hunting is over. As in CUCM, a line group without members ends it. */
static bool advance(struct sdl_process *self, const HuntListConfig *list, const CcHuntNext *req,
		    CcHuntStep *step)
{
	CcHuntCursor *at = step->cursor;

	for (; at->group < list->n_line_group; at->group++) {
		const LineGroupConfig *g = cm_hunt_plan_group(cm_context(self)->hunt_plan,
							      list->line_group[at->group]);
		uint32_t option;
		bool ends, skips;

		if (!g || !g->n_member) {
			CM_NOTE(self, req->gci, NO_MEMBERS, .group = list->line_group[at->group]);
			return false;
		}
		if ((!at->n_tried || stays_in_group(g, at, req->last)) &&
		    choose(self, g, req->trial, step))
			return true;
		option = option_for(g, at->outcome);
		ends = option == DB_HUNT_THIS_GROUP || option == DB_HUNT_STOP;
		skips = g->algorithm != DB_BROADCAST && at->n_tried < g->n_member;
		/* The option matters only if it leaves somebody out. */
		if (skips || (ends && at->group + 1 < list->n_line_group))
			CM_NOTE(self, req->gci, HUNT_OPTION, .group = g->name, .value = option,
				.cause = at->outcome);
		else if (at->group + 1 == list->n_line_group)
			CM_NOTE(self, req->gci, HUNT_EXHAUSTED, .group = list->name);
		if (ends)
			return false;
		at->n_tried = 0;
		at->outcome = HUNT_OUTCOME__HUNT_NOT_AVAILABLE;
	}
	if (!list->n_line_group)
		CM_NOTE(self, req->gci, HUNT_EXHAUSTED, .group = list->name);
	return false;
}

static void raise_exhausted(struct sdl_process *self, const char *list, HuntOutcome outcome)
{
	static const char *const reasons[] = {
		[HUNT_OUTCOME__HUNT_NOT_AVAILABLE] = "NotAvailable",
		[HUNT_OUTCOME__HUNT_BUSY] = "Busy",
		[HUNT_OUTCOME__HUNT_NO_ANSWER] = "NoAnswer",
	};
	const size_t reason = (size_t)outcome < sizeof reasons / sizeof reasons[0] ? outcome : 0;
	const struct alarm_param params[] = { { "HuntListName", list },
					      { "Reason", reasons[reason] } };

	sdl_alarm(self, ALARM_HuntListExhausted, params, 2);
}

/* ---- handlers ------------------------------------------------------------------------------- */

static int on_next(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcHuntNext *req = sig->msg;
	const HuntListConfig *list = cm_hunt_plan_list(cm_context(self)->hunt_plan, req->hunt_list);
	CcHuntCursor at = CC_HUNT_CURSOR__INIT;
	CcHuntStep step = CC_HUNT_STEP__INIT;
	char *tried[DB_LINE_GROUP_MAX];

	if (req->cursor)
		at = *req->cursor;
	if (at.n_tried > DB_LINE_GROUP_MAX)
		at.n_tried = DB_LINE_GROUP_MAX;
	for (size_t i = 0; i < at.n_tried; i++)
		tried[i] = at.tried[i];
	at.tried = tried;
	step.cursor = &at;
	step.in_service = list != NULL;
	if (list && !advance(self, list, req, &step) && !req->trial)
		raise_exhausted(self, list->name, req->overall);
	sdl_send(self, sig->from, SIG_CcHuntNextRes, &step);
	return READY;
}

/* A member's last call at this node has ended. */
static int on_idle(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcHuntUse *use = sig->msg;

	record_use(self, NULL, use->member);
	return READY;
}

static int on_used(struct sdl_process *self, const struct sdl_signal *sig)
{
	store(self, sig->msg);
	return READY;
}

static void send_tables(struct sdl_process *self, uint8_t node, uint16_t number)
{
	const struct hunt_list_control *c = sdl_data(self);
	const struct sdl_pid to = cm_singleton(node, CM_HUNT_LIST_CONTROL);
	CcHuntUse **row;

	for (uint32_t at = 0; (row = roster_next(&by_name, &c->members, &at));)
		sdl_send(self, to, number, *row);
	for (uint32_t at = 0; (row = roster_next(&by_name, &c->groups, &at));)
		sdl_send(self, to, number, *row);
}

static int on_link_up(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SdlLinkStatus *status = sig->msg;

	send_tables(self, (uint8_t)status->node, SIG_CcHuntUsedInd);
	return READY;
}

/* The lost node may have reported its last uses to only some of the others. */
static int on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (node != sdl_self(self).node && sdl_link_up(self, node, SDL_APP_CALLMANAGER))
			send_tables(self, node, SIG_CcHuntKnownInd);
	return READY;
}

static void facts(struct sdl_process *self, struct sdl_facts *f)
{
	const struct hunt_list_control *c = sdl_data(self);
	CcHuntUse **row;

	for (uint32_t at = 0; (row = roster_next(&by_name, &c->members, &at));)
		SDL_FACT(f, SHARED, *row, "last use of %s", name_of(*row));
	for (uint32_t at = 0; (row = roster_next(&by_name, &c->groups, &at));)
		SDL_FACT(f, SHARED, *row, "turn of line group %s", name_of(*row));
}

const struct sdl_type cm_hunt_list_control = {
	.name = "HuntListControl",
	.number = CM_HUNT_LIST_CONTROL,
	.at_start = true,
	.size = sizeof(struct hunt_list_control),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = stop,
	.facts = facts,
};
