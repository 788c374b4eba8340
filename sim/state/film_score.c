/* Which states of a film are scored, and for how long their scores hold. */
#include "sim/state/film_private.h"

#include <stdlib.h>
#include <sys/param.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/topology/abilities.h"

#define CALLS_MAX  30 /* sites times abilities; above that, or FILM_SMALL_MAX, only on request */
#define LIVE_MAX   2  /* rounds without a result */
#define PLAYED_MAX 100

static void set_at(struct sim_film *f, int64_t at_ns, const char *name, json_t *value)
{
	struct film_thing *thing = film_thing(
		f, FILM_SCORE, name, json_pack("[s, s]", *name ? "score" : "scoreboard", name));
	const int64_t now_ns = f->now_ns;

	f->now_ns = MAX(at_ns, thing->changed_ns);
	film_set_json(f, thing, value);
	f->now_ns = now_ns;
}

json_t *film_abilities(const struct sim_film *f, struct db *db)
{
	json_t *all = sim_abilities(db);

	for (size_t i = 0; i < f->host->programs_n; i++)
		if (f->host->programs[i].app == SDL_APP_CTI && f->host->apps[i])
			sim_abilities_add(all, db, f->host->programs[i].name,
					  f->host->apps[i]->user);
	return all;
}

static void set_known(struct sim_film *f, int64_t at_ns, bool known)
{
	f->known = known;
	set_at(f, at_ns, "",
	       json_pack("{s:b, s:b, s:O*}", "known", known, "on_request", f->on_request,
			 "abilities", f->abilities));
}

void film_outdate(struct sim_film *f)
{
	f->outdated_ns = f->now_ns;
	for (struct film_round *r = f->rounds; r && f->tried; r = r->next)
		r->until_ns = r->until_ns ? r->until_ns : f->now_ns;
	f->tried = false;
	if (f->known)
		set_known(f, f->now_ns, false);
}

void film_read_abilities(struct sim_film *f)
{
	json_t *all = f->abilities ? NULL : film_abilities(f, f->host->options.db), *numbers;
	const size_t calls = json_object_size(all) * (f->host->options.topology->sites_n + 1);
	const char *name;

	if (!all)
		return;
	f->abilities = json_object();
	json_object_foreach(all, name, numbers) json_object_set_new(
		f->abilities, name,
		json_string(sim_json_string(sim_best_number(numbers, NULL), "number")));
	json_decref(all);
	f->on_request =
		f->scoring != SIM_SCORE_ALL && (f->devices_n > FILM_SMALL_MAX || calls > CALLS_MAX);
	if (!f->rounds)
		set_known(f, f->outdated_ns, false);
}

struct film_round *film_begin_round(struct sim_film *f, bool requested)
{
	const int most = !sim_host_is_virtual(f->host)	? 1
			 : f->scoring == SIM_SCORE_LIVE ? LIVE_MAX
							: PLAYED_MAX;
	struct film_round *r;
	int waiting;

	film_read_abilities(f);
	LL_COUNT(f->rounds, r, waiting);
	if (f->tried || (f->on_request && !requested) || waiting == most)
		return NULL;
	f->tried = true;
	r = checked_calloc(1, sizeof(*r));
	r->from_ns = f->outdated_ns;
	LL_APPEND(f->rounds, r);
	return r;
}

void film_end_round(struct sim_film *f, json_t *scores)
{
	struct film_round *r = f->rounds;
	const char *name;
	json_t *calls;

	json_object_foreach(scores, name, calls) set_at(f, r->from_ns, name, json_incref(calls));
	if (json_object_size(scores))
		set_known(f, r->from_ns, true);
	if (f->known && r->until_ns)
		set_known(f, r->until_ns, false);
	json_decref(scores);
	f->rounds = r->next;
	free(r);
}

void film_collect(struct sim_film *f, bool cancels)
{
	for (char *text; f->rounds && f->rounds->copy.pid &&
			 (text = sim_fork_collect(&f->rounds->copy, cancels));
	     free(text))
		film_end_round(f, json_loads(text, 0, NULL));
}
