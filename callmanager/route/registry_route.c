/* Digit analysis: who is meant by digits, as far as the caller may know. */
#include "callmanager/route/registry_private.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "common/base/srst.h"
#include "common/base/quick_text.h"

/* So many translations on the way: a circle of them ends. */
#define TRANSLATIONS_MAX 12
#define UNREACHABLE	 CM_UNREACHABLE
#define LAST		 (UINT16_MAX - 1)

/* ---- whom the caller reaches ---------------------------------------------------------------- */

static void reach_partition(struct cm_registry *r, uint16_t id)
{
	if (!id || r->turns[id] == r->turn)
		return;
	r->turns[id] = r->turn;
	r->ranks[id] = (uint16_t)r->reached_n;
	r->reached[r->reached_n++] = id;
}

static void reach(struct cm_registry *r, const struct cm_scope *scope)
{
	r->turn++;
	r->reached_n = 0;
	if (scope->partition)
		reach_partition(r, registry_partition(r, scope->partition));
	for (size_t i = 0; i < scope->n; i++) {
		const struct space *space = registry_space(r, scope->css[i]);

		for (size_t k = 0; space && k < space->n; k++)
			reach_partition(r, space->partitions[k]);
		/* A router has no search spaces. Its lines name the partition of their site. */
		if (srst_is_router(r->node))
			reach_partition(r, registry_partition(r, scope->css[i]));
	}
}

static uint16_t rank_of(const struct cm_registry *r, uint16_t partition)
{
	if (!partition)
		return LAST;
	return r->turns[partition] == r->turn ? r->ranks[partition] : UNREACHABLE;
}

/* ---- the closest match ---------------------------------------------------------------------- */

struct search {
	const struct cm_registry *r;
	const struct number *best;
	unsigned looseness;
	uint16_t rank;
	unsigned skipped; /* so many of the caller's first partitions do not count */
};

/* Among the numbers with the digits of `first`, the one in the caller's first partition, or NULL.
 * A dial plan can have 911 in a partition for each site, so a long list is not read to its end. */
static const struct number *best_of(const struct search *s, struct number *first)
{
	const struct cm_registry *r = s->r;
	const struct number *best = NULL, *n = first;

	for (size_t left = 2 * r->reached_n + 2; n && left; n = n->next_of_dn, left--)
		if (rank_of(r, n->partition) >= s->skipped &&
		    rank_of(r, n->partition) < (best ? rank_of(r, best->partition) : UNREACHABLE))
			best = n;
	if (!n)
		return best;
	for (size_t i = s->skipped; i < r->reached_n; i++)
		if ((n = registry_in_partition(r, first, r->reached[i])))
			return n;
	return registry_in_partition(r, first, 0);
}

static void match(void *arg, void *what, unsigned looseness)
{
	struct search *s = arg;
	const struct number *n = best_of(s, what);
	const uint16_t rank = n ? rank_of(s->r, n->partition) : UNREACHABLE;

	if (n && (!s->best || looseness < s->looseness ||
		  (looseness == s->looseness && rank < s->rank))) {
		s->best = n;
		s->looseness = looseness;
		s->rank = rank;
	}
}

static bool counts(void *arg, void *what)
{
	return best_of(arg, what) != NULL;
}

/* Does a longer number of the partition begin with these digits? */
static bool longer_in(const struct partition *p, const char *digits)
{
	size_t low = 0, high = p->sorted_n;

	while (low < high) { /* the first one that sorts behind digits */
		size_t mid = low + (high - low) / 2;

		if (strcmp(p->sorted[mid]->dn, digits) <= 0)
			low = mid + 1;
		else
			high = mid;
	}
	return low < p->sorted_n && strncmp(p->sorted[low]->dn, digits, strlen(digits)) == 0;
}

static bool longer_exists(const struct cm_registry *r, const char *digits)
{
	for (size_t i = 0; i < r->reached_n; i++)
		if (longer_in(r->by_id[r->reached[i]], digits))
			return true;
	return r->partitions_n && longer_in(r->by_id[0], digits);
}

/* Needs only the trie. True if a pattern could match with more digits. */
static bool closest(struct search *s, struct cm_registry *r, const char *digits, unsigned skipped)
{
	const struct cm_trie_walk walk = { match, counts, s };

	*s = (struct search){ .r = r, .skipped = skipped };
	if (!cm_pattern_is_one(digits)) /* a pattern's own text is no number */
		match(s, registry_first_of(r, digits), 0);
	return cm_trie_find(&r->trie, digits, &walk);
}

/* True if more digits could make another number of it. */
static bool search(struct search *s, struct cm_registry *r, const char *digits)
{
	return closest(s, r, digits, 0) || longer_exists(r, digits);
}

/* ---- where it is ---------------------------------------------------------------------------- */

static struct cm_forward forward_to(const struct forwards *f, NoteForward kind,
				    const struct forwarded *to)
{
	struct cm_forward forward = { .to = to->to, .from_name = f->name, .kind = kind };

	if (to->css) {
		forward.scope = (struct cm_scope){ .css = { to->css }, .n = 1 };
		return forward;
	}
	if (kind != FORWARD(ALL))
		return forward;
	while (forward.scope.n < CM_SCOPE_MAX && f->css[forward.scope.n]) {
		forward.scope.css[forward.scope.n] = f->css[forward.scope.n];
		forward.scope.n++;
	}
	return forward;
}

/* Of a number that is registered nowhere. CFUR is for phones; ports and route points have CFNA for
 * that (APF-04), and CFUR where it is not set. */
static struct cm_forward forward_of(const struct number *n, bool external, FeatureReason *reason)
{
	const struct forwards *f = n->forwards;
	const struct forwarded *cfna;
	bool cti = n->kind == DEVICE_KIND__DEVICE_CTI_PORT ||
		   n->kind == DEVICE_KIND__DEVICE_ROUTE_POINT;

	*reason = FEATURE_REASON__FORWARDNOANSWER;
	if (!f)
		return (struct cm_forward){ .kind = FORWARD(UNREGISTERED) };
	if (f->cfa.to) {
		*reason = FEATURE_REASON__FORWARDALL;
		return forward_to(f, FORWARD(ALL), &f->cfa);
	}
	cfna = external && f->external ? &f->external->cfna : &f->cfna;
	if (cti && cfna->to)
		return forward_to(f, FORWARD(NO_ANSWER), cfna);
	return forward_to(f, FORWARD(UNREGISTERED),
			  external && f->external ? &f->external->cfur : &f->cfur);
}

static const struct cm_registration *is(const struct line *l)
{
	return &registry_place_of(l)->is;
}

/* The first line of its device in the list that takes calls? */
static bool first_of_device(const struct number *n, const struct line *line)
{
	for (const struct line *l = n->lines; l != line; l = l->next_of_number)
		if (!is(l)->dormant && strcmp(is(l)->device, is(line)->device) == 0)
			return false;
	return !is(line)->dormant;
}

static size_t devices_of(const struct number *n)
{
	size_t devices = 0;

	for (const struct line *l = n->lines; l; l = l->next_of_number)
		devices += first_of_device(n, l);
	return devices;
}

/* What the call would reach without its match n, or NULL. */
static const struct number *hidden_by(struct cm_registry *r, const struct cm_query *q,
				      const struct number *n)
{
	struct search won, later;

	if (q->keys) {
		closest(&won, r, q->keys, 0);
		return won.best == n ? NULL : won.best;
	}
	if (!n || rank_of(r, n->partition) >= LAST)
		return NULL;
	closest(&later, r, q->digits, rank_of(r, n->partition) + 1u);
	if (!later.best)
		return NULL;
	closest(&won, r, q->digits, 0);
	return later.looseness == won.looseness ? later.best : NULL;
}

/* Notes what the digits match. */
static void note(struct cm_registry *r, const struct cm_query *q, const struct number *n,
		 CallNote *is)
{
	const struct number *hidden = q->notes ? hidden_by(r, q, n) : NULL;

	if (hidden) {
		is->hidden = (char *)hidden->dn;
		is->hidden_partition = (char *)registry_partition_name(r, hidden->partition);
		is->hidden_usage = hidden->usage;
	}
	is->keys = (char *)q->keys;
	is->number = (char *)q->digits;
	is->pattern = n ? (char *)n->dn : NULL;
	is->partition = n ? (char *)registry_partition_name(r, n->partition) : NULL;
	cm_notes_add(q->notes, is);
}

static void found(struct cm_route *route, struct cm_registry *r, const struct number *n,
		  const struct cm_query *q)
{
	const struct cm_registration *best = NULL;
	size_t devices = devices_of(n);

	route->dn = n->dn;
	route->partition = registry_partition_name(r, n->partition);
	if (devices > 1) {
		route->result = DA_RESULT__DA_SHARED;
		note(r, q, n, CM_NOTE_OF(SHARED_LINE, .value = (uint32_t)devices));
		return;
	}
	for (const struct line *l = n->lines; l; l = l->next_of_number)
		if (!is(l)->dormant && (!best || cm_registration_prefers(is(l), best)))
			best = is(l);
	if (best) {
		route->result = DA_RESULT__DA_ROUTE;
		route->node = best->node;
		note(r, q, n,
		     CM_NOTE_OF(LINE, .device = (char *)best->device, .node = best->node,
				.device_kind = (DeviceKind)best->kind));
		return;
	}
	route->forward = forward_of(n, q->external, &route->reason);
	route->result = route->forward.to ? DA_RESULT__DA_FORWARD : DA_RESULT__DA_NONE;
	/* Taken from its last device, a number is still there, and nobody's. */
	route->cause = n->kind == DEVICE_KIND__DEVICE_UNKNOWN ? CAUSE_CALL_UNALLOCATEDNUMBER
							      : CAUSE_CALL_DESTINATIONOUTOFORDER;
	note(r, q, n,
	     &(CallNote){ .kind = n->kind ? NOTED(UNREGISTERED) : NOTED(NO_DEVICE),
			  .device_kind = (DeviceKind)n->kind,
			  .forward = route->forward.kind,
			  .to = (char *)route->forward.to });
}

/* ---- the nearest miss ----------------------------------------------------------------------- */

static void match_anywhere(void *arg, void *what, unsigned looseness)
{
	struct search *s = arg;

	if (what && (!s->best || looseness < s->looseness)) {
		s->best = what;
		s->looseness = looseness;
	}
}

static bool begins_anywhere(void *arg, void *what)
{
	struct search *s = arg;

	if (!best_of(s, what))
		match_anywhere(s, what, UINT_MAX);
	return s->best != NULL;
}

/* Finds what the digits would match in a partition that the caller lacks. A phone that sends single
 * keys fails at the first one that leads nowhere, so the start of a pattern counts too. */
static void note_no_match(struct cm_registry *r, const struct cm_query *q)
{
	struct search s = { .r = r };
	const struct cm_trie_walk walk = { match_anywhere, begins_anywhere, &s };

	if (!q->notes)
		return;
	if (!cm_pattern_is_one(q->digits))
		match_anywhere(&s, registry_first_of(r, q->digits), 0);
	cm_trie_find(&r->trie, q->digits, &walk);
	note(r, q, s.best,
	     CM_NOTE_OF(NO_MATCH, .css = (char **)q->scope.css, .n_css = q->scope.n,
			.value = s.best ? s.best->usage : 0, .prefix = s.looseness == UINT_MAX));
}

/* ---- patterns ------------------------------------------------------------------------------- */

static const char *set(const char *text)
{
	return text && text[0] ? text : NULL;
}

/* Discard, mask, prefix, in this order. False: nothing that can be dialled is left. */
static bool transform(const struct number *n, char called[CM_DN_SIZE])
{
	const PatternConfig *p = n->pattern;
	char digits[CM_DN_SIZE], masked[CM_DN_SIZE];
	size_t drop = p->discard_predot ? cm_pattern_predot(n->dn, called) : 0;
	size_t keep = strlen(called) - drop;
	int len;

	if (p->discard_trailing_hash && keep && called[drop + keep - 1] == '#')
		keep--;
	snprintf(digits, sizeof digits, "%.*s", (int)keep, called + drop);
	snprintf(masked, sizeof masked, "%s", digits);
	if (set(p->called_mask) && !cm_pattern_mask(masked, sizeof masked, p->called_mask, digits))
		return false;
	len = snprintf(called, CM_DN_SIZE, "%s%s", p->prefix ? p->prefix : "", masked);
	return len > 0 && len < CM_DN_SIZE;
}

static void show_as(const struct number *n, char calling[CM_DN_SIZE])
{
	char masked[CM_DN_SIZE];

	if (calling[0] && set(n->pattern->calling_mask) &&
	    cm_pattern_mask(masked, sizeof masked, n->pattern->calling_mask, calling))
		snprintf(calling, CM_DN_SIZE, "%s", masked);
}

static bool is_pattern(const struct number *n)
{
	return n->pattern &&
	       (n->usage == DB_USAGE_ROUTE || n->usage == DB_USAGE_TRANSLATION || n->pattern->hunt);
}

static bool urgent(const struct number *n)
{
	return is_pattern(n) && n->pattern->has_urgent && n->pattern->urgent;
}

static bool blocked(const struct number *n)
{
	return n->pattern->has_block && n->pattern->block;
}

static struct cm_route nowhere(uint32_t cause)
{
	return (struct cm_route){ .result = DA_RESULT__DA_NONE, .cause = cause };
}

static bool has_own_css(const struct number *n)
{
	return n->usage == DB_USAGE_TRANSLATION && !n->pattern->use_originator_css;
}

static void note_pattern(struct cm_registry *r, const struct cm_query *q, const struct number *n,
			 struct cm_route *to)
{
	PatternConfig *p = n->pattern;

	note(r, q, n,
	     &(CallNote){ .kind = blocked(n)			     ? NOTED(BLOCKED)
				  : n->usage == DB_USAGE_TRANSLATION ? NOTED(TRANSLATED)
								     : NOTED(ROUTE_PATTERN),
			  .to = to->called,
			  .calling = to->calling,
			  .device = p->trunk,
			  .group = p->route_list,
			  .css = &p->css,
			  .n_css = set(p->css) ? 1 : 0,
			  .own_css = has_own_css(n) && !blocked(n),
			  .value = n->usage });
}

/* A pattern's result is analyzed in the same search space, unless it is a translation with its own
 * or leads to a trunk. Once the digits match a pattern, its result does not wait for more. */
static struct cm_route route(struct cm_registry *r, const struct cm_query *q, int translations)
{
	struct cm_route to = { .result = DA_RESULT__DA_NONE, .scope = q->scope };
	struct cm_query next = *q;
	struct search s;
	bool more;

	reach(r, &q->scope);
	more = search(&s, r, q->digits);
	if (!q->complete && more && !(s.best && urgent(s.best)))
		return (struct cm_route){ .result = DA_RESULT__DA_MORE };
	text_copy(to.called, sizeof to.called, q->digits);
	text_copy(to.calling, sizeof to.calling, q->calling);
	if (!s.best) {
		to.cause = CAUSE_CALL_UNALLOCATEDNUMBER;
		note_no_match(r, q);
		return to;
	}
	if (!is_pattern(s.best)) {
		found(&to, r, s.best, q);
		return to;
	}
	if (s.best->pattern->hunt && !blocked(s.best)) {
		to.result = DA_RESULT__DA_HUNT;
		to.hunt = s.best->pattern->hunt;
		to.dn = s.best->dn;
		to.partition = registry_partition_name(r, s.best->partition);
		note(r, q, s.best, CM_NOTE_OF(HUNT_PILOT, .group = to.hunt->hunt_list));
		return to;
	}
	if (blocked(s.best))
		note_pattern(r, q, s.best, &to);
	else if (translations == TRANSLATIONS_MAX)
		note(r, q, s.best, CM_NOTE_OF(TRANSLATION_LOOP, .value = s.best->usage));
	if (blocked(s.best) || translations == TRANSLATIONS_MAX)
		return nowhere(CAUSE_CALL_NOROUTETODDESTINATION);
	if (!transform(s.best, to.called)) {
		note(r, q, s.best, CM_NOTE_OF(NO_DIGITS_LEFT, .value = s.best->usage));
		return nowhere(CAUSE_CALL_INVALIDNUMBERFORMAT);
	}
	show_as(s.best, to.calling);
	note_pattern(r, q, s.best, &to);
	if (s.best->pattern->trunk || s.best->pattern->route_list) {
		to.result = DA_RESULT__DA_TRUNK;
		to.pattern = s.best->pattern;
		to.dn = s.best->dn;
		to.partition = registry_partition_name(r, s.best->partition);
		return to;
	}
	next.digits = to.called;
	next.keys = NULL;
	next.calling = to.calling;
	next.complete = true;
	if (has_own_css(s.best))
		next.scope = cm_scope((char *[]){ s.best->pattern->css },
				      set(s.best->pattern->css) ? 1 : 0);
	return route(r, &next, translations + 1);
}

struct cm_route cm_registry_route(struct cm_registry *r, const struct cm_query *q)
{
	registry_refresh(r);
	return route(r, q, 0);
}

unsigned cm_registry_rank(struct cm_registry *r, const struct cm_scope *scope,
			  const char *partition)
{
	uint16_t id;

	if (!*partition)
		return LAST;
	registry_refresh(r);
	reach(r, scope);
	id = registry_partition(r, partition);
	return id ? rank_of(r, id) : UNREACHABLE;
}

bool cm_registry_expects(struct cm_registry *r, const struct cm_scope *scope, const char *digits)
{
	struct search s;

	registry_refresh(r);
	reach(r, scope);
	return search(&s, r, digits) || s.best;
}

size_t cm_registry_urgent(struct cm_registry *r, const struct cm_scope *scope, const char *keys)
{
	char start[CM_DN_SIZE] = "";
	struct search s;

	registry_refresh(r);
	reach(r, scope);
	for (size_t n = 1; n < CM_DN_SIZE && keys[n - 1] && keys[n]; n++) {
		start[n - 1] = keys[n - 1];
		closest(&s, r, start, 0);
		if (s.best && urgent(s.best))
			return n;
	}
	return 0;
}

enum cm_hotline cm_registry_hotline(struct cm_registry *r, const struct cm_scope *scope)
{
	struct search s;
	bool more;

	/* Each registration asks this, and at an SRST router each adds a number, so it does not sort. */
	registry_refresh_trie(r);
	reach(r, scope);
	closest(&s, r, "", 0);
	if (!s.best)
		return CM_HOTLINE_NONE;
	registry_refresh(r);
	more = search(&s, r, "");
	return more && !urgent(s.best) ? CM_HOTLINE_DELAYED : CM_HOTLINE_IMMEDIATE;
}

/* ---- lines ---------------------------------------------------------------------------------- */

void cm_registry_each_appearance(const struct cm_registry *r, const char *dn, const char *partition,
				 void (*each)(void *arg, const struct cm_registration *is),
				 void *arg)
{
	const struct number *n = registry_number(r, dn, partition);

	for (const struct line *l = n ? n->lines : NULL; l; l = l->next_of_number)
		if (first_of_device(n, l))
			each(arg, cm_registry_device(r, is(l)->device, 0));
}

void cm_registry_each_registration(const struct cm_registry *r, const char *dn,
				   const char *partition,
				   void (*each)(void *arg, const struct cm_registration *is),
				   void *arg)
{
	const struct number *n = registry_number(r, dn, partition);

	for (const struct line *l = n ? n->lines : NULL; l; l = l->next_of_number)
		each(arg, is(l));
}

struct sdl_pid cm_registry_line(const struct cm_registry *r, const char *dn, const char *partition,
				const char *device)
{
	const struct number *n = registry_number(r, dn, partition);

	for (const struct line *l = n ? n->lines : NULL; l; l = l->next_of_number)
		if (is(l)->node == r->node && !is(l)->dormant &&
		    (!device || strcmp(is(l)->device, device) == 0))
			return l->control;
	return (struct sdl_pid){ 0 };
}

void cm_registry_each_here(const struct cm_registry *r, const char *dn,
			   void (*each)(void *arg, const char *device), void *arg)
{
	for (const struct number *n = registry_first_of(r, dn); n; n = n->next_of_dn)
		for (const struct line *l = n->lines; l; l = l->next_of_number)
			if (is(l)->node == r->node)
				each(arg, is(l)->device);
}

void cm_registry_each_of(const struct cm_registry *r, const char *dn, const char *partition,
			 void (*each)(void *arg, const struct cm_registration *is), void *arg)
{
	const struct number *n = registry_number(r, dn, partition);

	for (const struct line *l = n ? n->lines : NULL; l; l = l->next_of_number)
		if (is(l)->node == r->node)
			each(arg, is(l));
}

struct cm_forward cm_registry_forward(const struct cm_registry *r, const char *dn,
				      const char *partition, bool external, FeatureReason *reason)
{
	const struct number *n = registry_number(r, dn, partition);

	*reason = FEATURE_REASON__FORWARDNOANSWER;
	return n ? forward_of(n, external, reason) : (struct cm_forward){ .to = NULL };
}
