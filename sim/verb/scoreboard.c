/* Decides when a cluster is scored, and puts the values into its film. */
#include "sim/verb/scoreboard.h"

#include <stdlib.h>
#include <sys/param.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/state/effects.h"
#include "sim/topology/abilities.h"
#include "sim/topology/site.h"
#include "sim/verb/score_calls.h"
#include "sim/verb/twin.h"

#define BURST_NS    INT64_C(50000000) /* without a change, after which a burst is over */
#define PHONES_MAX  200		      /* a cluster above either limit is scored only on request */
#define CALLS_MAX   40		      /* when all phones of a site are in the same state */
#define LIVE_MAX    2		      /* rounds without a result */
#define PLAYED_MAX  64
#define SCORES_SIZE (1u << 20)

/* The calls for one state of the cluster. */
struct round {
	struct sim_copy *copy;
	int64_t from_ns, until_ns; /* until_ns: 0 = the state still lasts */
	struct round *next;
};

struct sim_scoreboard {
	struct sim_film *film;
	struct film_thing *thing;
	enum sim_scoring scoring;
	struct score_plan plan;
	bool planned, on_request;
	bool tried; /* the present state has a round, or has had one */
	bool known;
	int64_t changed_ns;
	struct round *rounds; /* those without a result, oldest first */
	size_t rounds_n;
};

/* ---- the film ---- */

static void set_at(struct sim_film *f, struct film_thing *thing, int64_t at_ns, json_t *value)
{
	const int64_t now_ns = f->now_ns;

	f->now_ns = MAX(at_ns, thing->changed_ns);
	film_set_json(f, thing, value);
	f->now_ns = now_ns;
}

static void set_known(struct sim_scoreboard *b, int64_t at_ns, bool known)
{
	b->known = known;
	set_at(b->film, b->thing, at_ns,
	       json_pack("{s:b, s:b}", "known", known, "on_request", b->on_request));
}

static struct film_thing *thing_of(struct sim_film *f, const char *kind, const char *name)
{
	char key[SIM_NOTE_SIZE];

	snprintf(key, sizeof(key), "%s %s", kind, name);
	return film_thing(f, FILM_SCORE, key, json_pack("[s, o]", kind, sim_json_text(name)));
}

static void outdate(struct sim_scoreboard *b, bool configuration)
{
	b->changed_ns = b->film->now_ns;
	b->planned &= !configuration;
	for (struct round *r = b->rounds; r && b->tried; r = r->next)
		r->until_ns = r->until_ns ? r->until_ns : b->changed_ns;
	b->tried = false;
	if (b->known)
		set_known(b, b->changed_ns, false);
}

/* Ends the oldest round. Takes the scores, which may be NULL. */
static void record(struct sim_scoreboard *b, json_t *scores)
{
	struct round *r = b->rounds;
	const char *name;
	json_t *calls;

	json_object_foreach(scores, name, calls)
		set_at(b->film, thing_of(b->film, "score", name), r->from_ns, json_incref(calls));
	if (scores)
		set_known(b, r->from_ns, true);
	if (scores && r->until_ns)
		set_known(b, r->until_ns, false);
	json_decref(scores);
	b->rounds = r->next;
	b->rounds_n--;
	free(r);
}

/* ---- the plan ---- */

/* An application may use only some of the devices that its user controls. */
static void prefer_opened(const struct sim_scoreboard *b)
{
	json_t *ability, *number;

	for (size_t i = 0; (ability = json_array_get(b->plan.abilities, i)); i++) {
		const struct sim_program *app =
			sim_host_program(b->film->host, sim_json_string(ability, "name"));
		const json_t *numbers = json_object_get(ability, "numbers");

		for (size_t k = 0; app && (number = json_array_get(numbers, k)); k++) {
			const struct film_thing *d =
				film_find(b->film, FILM_DEVICE, sim_json_string(number, "device"));

			if (d)
				json_integer_set(
					json_object_get(number, "rank"),
					4 * (d->opener == app->node) +
						(d->device == FILM_ROUTE_POINT
							 ? 2
							 : !(d->calls && d->calls->value)));
		}
	}
}

/* Returns the number of the site's phones. */
static int list_abilities(struct sim_scoreboard *b, unsigned site)
{
	json_t *list = json_array(), *caller, *ability;
	const json_t *first = NULL;
	const char *name;
	int phones = 0;

	json_object_foreach(b->plan.callers, name, caller)
	{
		const struct film_thing *phone = score_phone(&b->plan, name);

		if (phone && phone->site == site && !phones++)
			first = caller;
	}
	for (size_t i = 0; first && (ability = json_array_get(b->plan.abilities, i)); i++)
		json_array_append_new(
			list,
			json_pack("{s:O, s:O, s:s}", "kind", json_object_get(ability, "kind"),
				  "name", json_object_get(ability, "name"), "number",
				  sim_json_string(sim_ability_number(ability, first), "number")));
	set_at(b->film,
	       thing_of(b->film, "abilities", sim_site_name(b->film->host->options.topology, site)),
	       b->changed_ns, json_pack("{s:i, s:o}", "phones", phones, "list", list));
	return phones;
}

static void make_plan(struct sim_scoreboard *b)
{
	struct sim_host *host = b->film->host;
	size_t calls = 0;

	json_decref(b->plan.callers);
	json_decref(b->plan.abilities);
	b->plan.callers = sim_callers(host->options.db);
	b->plan.abilities = sim_abilities(host->options.db, b->plan.callers);
	for (size_t i = 0; i < host->programs_n; i++)
		if (host->apps[i] && host->apps[i]->user && host->programs[i].app == SDL_APP_CTI)
			sim_abilities_add(b->plan.abilities, host->options.db,
					  host->programs[i].name, host->apps[i]->user);
	prefer_opened(b);
	for (unsigned site = 0; site <= host->options.topology->sites_n; site++)
		calls += list_abilities(b, site) ? json_array_size(b->plan.abilities) : 0;
	b->on_request = b->scoring != SIM_SCORE_ALL &&
			(json_object_size(b->plan.callers) > PHONES_MAX || calls > CALLS_MAX);
	b->planned = true;
	if (!b->rounds)
		set_known(b, b->changed_ns, false);
}

/* ---- rounds ---- */

static json_t *score_copy(struct sim_host *copy, void *plan)
{
	return score_calls(copy, NULL, plan);
}

static json_t *score_twin(struct sim_host *twin, const struct sim_host *real, void *plan)
{
	return score_calls(twin, real, plan);
}

static void collect(struct sim_scoreboard *b)
{
	while (b->rounds && b->rounds->copy &&
	       (b->scoring == SIM_SCORE_ALL || sim_copy_has_ended(b->rounds->copy)))
		record(b, sim_copy_end(b->rounds->copy, true));
}

static void score(struct sim_scoreboard *b, bool requested)
{
	struct sim_host *host = b->film->host;
	const bool simulated = sim_host_is_virtual(host);
	struct sim_error unread;
	struct round *r;

	if (!b->planned)
		make_plan(b);
	if (b->tried || (b->on_request && !requested) ||
	    b->rounds_n == (!simulated			   ? 1
			    : b->scoring == SIM_SCORE_LIVE ? LIVE_MAX
							   : PLAYED_MAX))
		return;
	prefer_opened(b);
	r = checked_calloc(1, sizeof(*r));
	r->from_ns = b->changed_ns;
	LL_APPEND(b->rounds, r);
	b->rounds_n++;
	b->tried = true;
	if (simulated) {
		effects_of(host, false); /* so that each copy need not read the whole event log */
		r->copy = sim_copy_begin(host, score_copy, &b->plan, SCORES_SIZE);
		collect(b);
	} else {
		json_t *scores = sim_twin_ask(host, score_twin, &b->plan, SCORES_SIZE, &unread);

		sim_film_events(b->film); /* finds out whether the state has lasted */
		record(b, scores);
	}
}

/* A burst is over if the last change is long enough ago when the next program runs. Time may then pass
 * up to the next fault without another call of this function. */
static void follow(struct sim_scoreboard *b)
{
	const struct sim_host *host = b->film->host;

	if (!b->tried && sim_host_is_virtual(host) && !sim_host_standing(host) &&
	    host->ops->next(host) > b->changed_ns + BURST_NS)
		score(b, false);
}

static void destroy(struct sim_scoreboard *b)
{
	for (struct round *next; b->rounds; b->rounds = next) {
		next = b->rounds->next;
		json_decref(sim_copy_end(b->rounds->copy, false));
		free(b->rounds);
	}
	json_decref(b->plan.callers);
	json_decref(b->plan.abilities);
	free(b);
}

void sim_scoreboard_keep(struct sim_host *host, enum sim_scoring scoring)
{
	static const struct film_scorer scorer = { outdate, follow, collect, destroy };
	struct sim_film *f = sim_film(host, sim_host_is_virtual(host));

	if (f->board)
		return;
	sim_film_events(f);
	f->scorer = &scorer;
	f->board = checked_calloc(1, sizeof(*f->board));
	*f->board = (struct sim_scoreboard){ f, thing_of(f, "scoreboard", ""), scoring,
					     .plan.film = f, .changed_ns = f->now_ns };
	make_plan(f->board);
}

void sim_scoreboard_update(struct sim_host *host, bool requested)
{
	struct sim_scoreboard *b = host->film ? host->film->board : NULL;

	if (!b)
		return;
	sim_film_events(b->film);
	collect(b);
	score(b, requested);
}
