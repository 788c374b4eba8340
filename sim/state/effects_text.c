/* The effect of a fault in words. */
#include "sim/state/effects_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sim/base/json_text.h"

#define MS_NS INT64_C(1000000)

struct state_text effect_duration(int64_t ns)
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
					     "provider", "trunk", "hunt list",	 "media resource" };
	static const char *const verbs[] = { "moved to",
					     "returned to",
					     "registered with",
					     "lost service",
					     "lost service (not yet restored)",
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
			     effect_duration(t->longest_ns).text);
}

/* open: the outages that last, which are freed. */
static void describe(const struct effects *all, const struct effect *e, struct tally *open,
		     unsigned preserved, unsigned silenced, struct sdl_text *text)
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
	put_count(text, e->silenced + silenced, "call", "silenced");
	put_count(text, e->rerouted, "call", "rerouted");
	put_count(text, e->failed, "new call", "failed");
	put_count(text, e->logins, "end user login", "failed");
	if (!text->wanted && e->is_fault && !e->incomplete)
		sdl_text_put(text, "no registration, provider or existing call was affected");
	if (e->incomplete)
		sdl_text_put(text, "%sthe event log overflowed, so %s", text->wanted ? "; " : "",
			     text->wanted ? "there may be more" : "the effect is not known");
}

/* A view that is in service, although what it uses has stopped or cannot be reached. */
static const struct effect *hidden_from(struct effects *all, const struct view *v)
{
	const struct effect *e = blame_view(all, v, v->is.at, false);

	return e && e->at_ns >= v->is.since_ns ? e : NULL;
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
	unsigned *preserved = checked_calloc(2 * all->n + 1, sizeof(*preserved));
	unsigned *silenced = preserved + all->n;
	json_t *list = json_array();

	for (const struct device *d = all->devices; d; d = d->hh.next)
		for (const struct view *v = d->views; v; v = v->next)
			count_open(all, v, open);
	routes_count(all, open);
	calls_count_preserved(all, preserved, silenced);
	for (size_t i = 0; i < all->n; i++) {
		const struct effect *e = all->list[i];
		char line[EFFECT_TEXT_SIZE];
		struct sdl_text text = sdl_text_in(line, sizeof(line));

		describe(all, e, open[i], preserved[i], silenced[i], &text);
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
