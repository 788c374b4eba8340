/* The effect of a fault in words, and the reason why a test has not noticed it. */
#include "sim/state/effects_private.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sim/base/json_text.h"
#include "sim/state/explain.h"

#define MS_NS	      INT64_C(1000000)
#define BRIEF_NS      (1000 * MS_NS) /* after a shorter fault, only the recovery can be checked */
#define HIDDEN_MAX    16	     /* faults that are searched for each view */
#define WITNESSES_MAX 3		     /* in a sentence */

static struct state_text duration(int64_t ns)
{
	struct state_text t;

	if (ns >= 1000 * MS_NS)
		return state_seconds(ns);
	snprintf(t.text, sizeof(t.text), "%lld ms", (long long)((ns + MS_NS - 1) / MS_NS));
	return t;
}

void uses_print(const struct uses *u, const char *except, struct sdl_text *text)
{
	unsigned n = 0, shown = 0;

	for (unsigned i = 0; i < u->programs_n; i++)
		n += u->programs[i]->app != SDL_APP_PHONES &&
		     strcmp(u->programs[i]->name, except) != 0;
	for (unsigned i = 0; i < u->programs_n; i++)
		if (u->programs[i]->app != SDL_APP_PHONES &&
		    strcmp(u->programs[i]->name, except) != 0) {
			shown++;
			sdl_text_put(text, "%s%s",
				     shown == 1	  ? ""
				     : shown == n ? " and "
						  : ", ",
				     u->programs[i]->name);
		}
}

static void put_count(struct sdl_text *text, unsigned n, const char *noun, const char *verb)
{
	if (n)
		sdl_text_put(text, "%s%u %s%s %s", text->wanted ? "; " : "", n, noun,
			     n == 1 ? "" : "s", verb);
}

static void put_tally(const struct effects *all, const struct tally *t, struct sdl_text *text)
{
	static const char *const nouns[] = { "phone",	 "port",  "route point", "gateway",
					     "provider", "trunk", "hunt list" };
	static const char *const verbs[] = { "moved to",
					     "returned to",
					     "registered with",
					     "lost service",
					     "still out of service",
					     "unregistered",
					     "not yet aware of it",
					     "still registering",
					     "went out of service",
					     "back in service",
					     "moved to",
					     "lost a node",
					     "became unreachable" };

	put_count(text, t->count, nouns[t->noun], verbs[t->fate]);
	if (t->node)
		sdl_text_put(text, " %s", state_node_name(all->state, t->node).text);
	if (t->fate == MOVED_AFTER_CALL)
		sdl_text_put(text, " after %s", t->count == 1 ? "its call" : "their calls");
	else if (t->fate == OUT_IN_CALL)
		sdl_text_put(text, " during %s", t->count == 1 ? "its call" : "their calls");
	else if (t->fate < OUT)
		sdl_text_put(text, " %s %s", t->fate == OUT_FOR ? "for" : "in",
			     duration(t->longest_ns).text);
}

/* open: the outages that last, which are freed. */
static void describe(const struct effects *all, const struct effect *e, struct tally *open,
		     unsigned preserved, struct sdl_text *text)
{
	for (const struct tally *t = e->tallies; t; t = t->next)
		put_tally(all, t, text);
	for (const struct tally *t = open; t; t = t->next)
		put_tally(all, t, text);
	FREE_LIST(open);
	if (!text->wanted)
		put_count(text, e->links, "link", "lost");
	if (e->code_yellow)
		sdl_text_put(text, "%sCode Yellow began", text->wanted ? "; " : "");
	put_count(text, e->preserved + preserved, "call", "preserved");
	put_count(text, e->dropped, "call", "dropped");
	put_count(text, e->rerouted, "call", "rerouted");
	put_count(text, e->failed, "new call", "failed");
	if (!text->wanted && e->is_fault && !e->incomplete)
		sdl_text_put(text, "no registration, provider or existing call was affected");
	if (e->incomplete)
		sdl_text_put(text, "%sthe event log overflowed, so %s", text->wanted ? "; " : "",
			     text->wanted ? "there may be more" : "the effect is not known");
}

/* A view that is in service, although what it uses has stopped or cannot be reached. */
static const struct effect *hidden_from(struct effects *all, const struct view *v)
{
	struct uses u = { 0 };

	view_uses(all, v, v->is.at, &u);
	for (size_t i = all->n;
	     i-- > 0 && i + HIDDEN_MAX > all->n && all->list[i]->at_ns >= v->is.since_ns;)
		if (effect_lasts(all->list[i], FAULT_STOPS | FAULT_DIVIDES) &&
		    effect_concerns(all, all->list[i], &u, false, true))
			return all->list[i];
	return NULL;
}

/* A CallManager counts a phone as registered a moment before the phone itself does. */
static bool is_registering(const struct effects *all, const struct view *v)
{
	STATE_EACH (station, all->state, v->device->name, ROLE_STATION)
		if (v->role == ROLE_PHONE && station->born_ns >= v->is.left_ns)
			return true;
	return false;
}

static void count_open(struct effects *all, const struct view *v, struct tally **open)
{
	const struct effect *e = v->is.at ? hidden_from(all, v) : v->is.closed ? NULL : v->blamed;

	if (e)
		tally_add(&open[e->index],
			  (struct tally){ .noun = view_noun(v),
					  .fate = v->is.at ? UNAWARE
						  : v->preserved && v->device->calls.live
							  ? OUT_IN_CALL
						  : is_registering(all, v) ? REGISTERING
									   : OUT,
					  .count = 1 });
}

json_t *effects_json(struct effects *all, size_t from)
{
	struct tally **open = checked_calloc(all->n + 1, sizeof(struct tally *));
	unsigned *preserved = checked_calloc(all->n + 1, sizeof(*preserved));
	json_t *list = json_array();

	for (const struct device *d = all->devices; d; d = d->hh.next)
		for (const struct view *v = d->views; v; v = v->next)
			count_open(all, v, open);
	routes_count(all, open);
	calls_count_preserved(all, preserved);
	for (size_t i = 0; i < all->n; i++) {
		const struct effect *e = all->list[i];
		char line[EFFECT_TEXT_SIZE];
		struct sdl_text text = sdl_text_in(line, sizeof(line));

		describe(all, e, open[i], preserved[i], &text);
		if (text.wanted && i >= from)
			json_array_append_new(list, json_pack("{s:o, s:o, s:i, s:I}", "fault",
							      sim_json_text(e->text), "effect",
							      sim_json_text(line), "line", e->line,
							      "index", (json_int_t)i));
	}
	free(preserved);
	free(open);
	return list;
}

/* ---- witnesses ---- */

struct witness {
	struct uses uses;
	bool known;   /* the tracker has a view of it */
	bool later;   /* it came into service during the fault, which is then its setting */
	bool exposed; /* it uses what the fault names */
};

static struct witness examine(struct effects *all, const struct effect *e, const char *name)
{
	struct witness w = { 0 };

	for (const struct device *d = all->devices; d; d = d->hh.next)
		for (const struct view *v = d->views; v; v = v->next) {
			struct uses own = { 0 };

			if (v->role == ROLE_CONTROLLER || v->is.closed ||
			    strcmp(v->role == ROLE_OBSERVER ? v->program->name : d->name, name) !=
				    0)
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
		if (sim_fault_def(t->kind)->properties &
			    (FAULT_STOPS | FAULT_DIVIDES | FAULT_DISCONNECTS) &&
		    !(t->a && t->name))
			return true;
	return false;
}

static const char *short_name(const char *name)
{
	return strncmp(name, "app:", 4) ? name : name + 4;
}

/* False if a witness has noticed the fault, or may have. */
static bool explain_unnoticed(struct effects *all, const struct effect *e,
			      const struct effect_checks *checks, struct sdl_text *text)
{
	char list[EFFECT_TEXT_SIZE];
	struct sdl_text uses = sdl_text_in(list, sizeof(list));
	const char *exposed = NULL;
	bool servers = false;
	unsigned shown = 0;

	for (size_t i = 0; i < checks->witnesses_n; i++) {
		const char *name = checks->witnesses[i].name;
		struct witness w;

		if (checks->witnesses[i].seq < e->seq)
			continue;
		servers |= !*name;
		if (!*name)
			continue;
		if (e->met || !interrupts_service(e) || is_noticed(all, e, name))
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
	sdl_text_put(text,
		     "no checked %s noticed '%s': ", servers ? "phone or application" : "actor",
		     e->text);
	if (!shown)
		sdl_text_put(text, "no check follows it");
	else if (!exposed)
		sdl_text_put(text, "%s", list);
	else if (effect_lasts(e, 0))
		sdl_text_put(text, "the run ended %s later, before %s had detected it; wait longer",
			     duration(sim_host_now(all->host) - e->at_ns).text, exposed);
	else
		sdl_text_put(text, "it ended before %s had detected it", exposed);
	return true;
}

static bool is_covered(const struct effect *e, const struct effect_checks *checks)
{
	const int64_t ended_ns = end_of(e);

	for (size_t i = 0; i < checks->spans_n; i++)
		if (checks->spans[i].from_ns <= ended_ns && checks->spans[i].to_ns > e->at_ns)
			return true;
	return ended_ns == INT64_MAX || ended_ns - e->at_ns < BRIEF_NS;
}

int effects_unnoticed(struct effects *all, size_t index, const struct effect_checks *checks,
		      char line[EFFECT_TEXT_SIZE])
{
	const struct effect *e = all->list[index];
	struct sdl_text text = sdl_text_in(line, EFFECT_TEXT_SIZE);

	if (!e->is_fault || e->incomplete || checks->whole_seq >= e->seq)
		return 0;
	if (explain_unnoticed(all, e, checks, &text))
		return e->line;
	if (!e->tallies || is_covered(e, checks))
		return 0;
	sdl_text_put(&text,
		     "nothing was checked while '%s' lasted, so only the recovery was tested",
		     e->text);
	return e->line;
}
