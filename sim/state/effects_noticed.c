/* What a test has checked, and the reason why it has not noticed a fault. */
#include "sim/state/effects_private.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"

#define BRIEF_NS      INT64_C(1000000000) /* after a shorter fault, only the recovery can be checked */
#define WITNESSES_MAX 3			  /* in a sentence */

static void cover(struct effects *all, struct span span)
{
	for (; all->spans_n && all->spans[all->spans_n - 1].to_ns >= span.from_ns; all->spans_n--) {
		span.from_ns = MIN(span.from_ns, all->spans[all->spans_n - 1].from_ns);
		span.to_ns = MAX(span.to_ns, all->spans[all->spans_n - 1].to_ns);
	}
	all->spans = checked_realloc(all->spans, ++all->spans_n * sizeof(span));
	all->spans[all->spans_n - 1] = span;
}

void effects_checked(struct sim_host *host, const char *name, int64_t from_ns, bool lasting)
{
	const uint64_t seq = lasting ? UINT64_MAX : effects_seq(host);
	const size_t len = name ? strlen(name) : 0;
	struct effects *all = effects_tracker(host);
	struct witness *w;

	cover(all, (struct span){ from_ns, lasting ? INT64_MAX : sim_host_now(host) });
	if (!name) {
		all->whole_seq = seq;
		return;
	}
	HASH_FIND(hh, all->witnesses, name, len, w);
	if (!w) {
		w = checked_calloc(1, sizeof(*w) + len + 1);
		memcpy(w->name, name, len);
		HASH_ADD_KEYPTR(hh, all->witnesses, w->name, len, w);
	}
	w->seq = MAX(w->seq, seq);
}

void effects_applications_checked(struct effects *all)
{
	bool unlogged = false; /* what such an application watches is not known */

	for (const struct device *d = all->devices; d; d = d->hh.next)
		for (const struct view *v = d->views; v; v = v->next) {
			unlogged |= v->role == ROLE_HANDLER;
			if (v->role == ROLE_HANDLER || v->role == ROLE_PROVIDER)
				effects_checked(all->host, d->name, 0, true);
		}
	for (const struct device *d = all->devices; d && unlogged; d = d->hh.next)
		if (d->felt.n)
			effects_checked(all->host, d->name, 0, true);
}

bool effects_still_checked(const struct effects *all)
{
	return all->spans_n && all->spans[all->spans_n - 1].to_ns == INT64_MAX;
}

const char *effects_fault_between(const struct effects *all, int64_t from_ns, int64_t to_ns)
{
	for (size_t i = 0; i < all->n; i++)
		if (all->list[i]->is_fault && all->list[i]->at_ns > from_ns &&
		    all->list[i]->at_ns < to_ns)
			return all->list[i]->text;
	return NULL;
}

/* A device or provider that uses what the fault names may not have detected it yet. */
static bool exposes_any(struct effects *all, const struct effect *e)
{
	for (const struct device *d = all->devices; d; d = d->hh.next)
		for (const struct view *v = d->views; v; v = v->next) {
			struct uses uses = { 0 };

			if (v->is.closed)
				continue;
			view_uses(all, v, v->is.was_at, &uses);
			if (effect_concerns(all, e, &uses, false, false))
				return true;
		}
	return false;
}

static bool is_outage(struct effects *all, const struct effect *e)
{
	if (!e->is_fault)
		return false;
	if (e->incomplete || e->open || e->preserved || e->dropped || e->silenced)
		return true;
	for (const struct tally *t = e->tallies; t; t = t->next)
		if (t->noun <= NOUN_PROVIDER)
			return true;
	return exposes_any(all, e);
}

const char *effects_outage_between(struct effects *all, int64_t from_ns, int64_t to_ns)
{
	for (size_t i = 0; i < all->n; i++)
		if (all->list[i]->at_ns > from_ns && all->list[i]->at_ns < to_ns &&
		    is_outage(all, all->list[i]))
			return all->list[i]->text;
	return NULL;
}

bool effects_fault_before(const struct effects *all, size_t first, int64_t ns)
{
	for (size_t i = first; i < all->n; i++)
		if (all->list[i]->is_fault && all->list[i]->at_ns < ns)
			return true;
	return false;
}

struct exposure {
	struct uses uses;
	bool known;   /* the tracker has a view of it */
	bool later;   /* it came into service during the fault, which is then its setting */
	bool exposed; /* it uses what the fault names */
};

/* A port or route point is seen as its applications see it. */
static bool speaks_for(const struct view *v, const char *name)
{
	if (v->role == ROLE_OBSERVER && !strcmp(v->program->name, name))
		return true;
	return !strcmp(v->device->name, name) &&
	       (v->role != ROLE_OBSERVER || v->device->noun != NOUN_PHONE);
}

static struct exposure examine(struct effects *all, const struct effect *e, const char *name)
{
	struct exposure w = { 0 };

	for (const struct device *d = all->devices; d; d = d->hh.next)
		for (const struct view *v = d->views; v; v = v->next) {
			struct uses own = { 0 };

			if (v->is.closed || !speaks_for(v, name))
				continue;
			view_uses(all, v, v->is.was_at, &own);
			view_uses(all, v, v->is.was_at, &w.uses);
			w.known = true;
			w.later |= !v->is.was_at ||
				   (v->first_ns >= e->at_ns && v->opened_seq >= e->seq);
			w.exposed |= effect_concerns(all, e, &own, false, false);
		}
	return w;
}

/* INT64_MAX if the fault lasts. */
static int64_t end_of(const struct effect *e)
{
	int64_t ended_ns = 0;

	for (const struct target *t = e->targets; t; t = t->next)
		if (!t->repairs)
			ended_ns = MAX(ended_ns, t->ended_ns ? t->ended_ns : INT64_MAX);
	return ended_ns;
}

/* A fault that still lasts when another one is noticed may have prepared that one. */
static bool is_noticed(struct effects *all, const struct effect *e, const char *name)
{
	const struct device *d = effects_device(all, name, false);
	const int64_t ended_ns = end_of(e);

	for (size_t i = 0; d && i < d->felt.n; i++)
		if (d->felt.effects[i] == e ||
		    (d->felt.effects[i]->is_fault && d->felt.effects[i]->at_ns >= e->at_ns &&
		     d->felt.effects[i]->at_ns <= ended_ns))
			return true;
	return false;
}

/* Others show only in what a test does next, such as a configuration change or a call. */
static bool interrupts_service(const struct effect *e)
{
	for (const struct target *t = e->targets; t; t = t->next)
		if (sim_fault_def(t->kind)->properties & FAULT_BREAKS && !(t->a && t->name))
			return true;
	return false;
}

static const char *short_name(const char *name)
{
	return strncmp(name, "app:", 4) ? name : name + 4;
}

/* False if a witness has noticed the fault, or may have. */
static bool explain_unnoticed(struct effects *all, const struct effect *e, struct sdl_text *text)
{
	char list[EFFECT_TEXT_SIZE];
	struct sdl_text uses = sdl_text_in(list, sizeof(list));
	const char *exposed = NULL;
	bool servers = false;
	unsigned shown = 0;

	for (const struct witness *each = all->witnesses; each; each = each->hh.next) {
		const char *name = each->name;
		struct exposure w;

		if (each->seq < e->seq)
			continue;
		servers |= !*name;
		if (!*name)
			continue;
		if (!interrupts_service(e) || is_noticed(all, e, name))
			return false;
		w = examine(all, e, name);
		if (!w.known || w.later)
			return false;
		exposed = w.exposed ? short_name(name) : exposed;
		if (shown++ >= WITNESSES_MAX)
			continue;
		sdl_text_put(&uses, "%s%s uses ", shown > 1 ? "; " : "", short_name(name));
		uses_print(&w.uses, name, &uses);
	}
	if (servers && !shown)
		return false;
	sdl_text_put(text, "no checked phone or application noticed '%s': ", e->text);
	if (!shown)
		sdl_text_put(text, "no check follows it");
	else if (!exposed)
		sdl_text_put(text, "%s", list);
	else if (effect_lasts(e, 0))
		sdl_text_put(text, "the run ended %s later, before %s had detected it; wait longer",
			     effect_duration(sim_host_now(all->host) - e->at_ns).text, exposed);
	else
		sdl_text_put(text, "it ended before %s had detected it", exposed);
	return true;
}

static bool is_covered(const struct effects *all, const struct effect *e)
{
	const int64_t ended_ns = end_of(e);

	for (size_t i = 0; i < all->spans_n; i++)
		if (all->spans[i].from_ns <= ended_ns && all->spans[i].to_ns > e->at_ns)
			return true;
	return ended_ns == INT64_MAX || ended_ns - e->at_ns < BRIEF_NS;
}

bool effects_unnoticed(struct effects *all, size_t index, int *line, char text[EFFECT_TEXT_SIZE])
{
	const struct effect *e = all->list[index];
	struct sdl_text out = sdl_text_in(text, EFFECT_TEXT_SIZE);

	*line = e->line;
	if (!e->is_fault || e->incomplete || all->whole_seq >= e->seq)
		return false;
	if (explain_unnoticed(all, e, &out))
		return true;
	if (!e->tallies || is_covered(all, e))
		return false;
	sdl_text_put(&out, "nothing was checked while '%s' lasted, so only the recovery was tested",
		     e->text);
	return true;
}
