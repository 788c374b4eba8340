#include "sim/verify/invariants/watch_copies.h"

#include <stdlib.h>
#include <sys/param.h>

#include "sim/host/fault/replication.h"
#include "sim/verify/invariants/fact_set.h"
#include "sim/verify/invariants/progress.h"

#define LOOK_NS	     INT64_C(500000000)
#define LOOK_SIGNALS 200 /* between two comparisons, unless the first has found a difference */
#define LASTS_LOOKS  3	 /* two can each fall between a change and its announcement */
#define LASTS_NS     INT64_C(3000000000)  /* a failed read of the database is repeated after 1 s */
#define WAIT_NS	     INT64_C(20000000000) /* for programs to start and links to come up */

struct watch_copies {
	int64_t next_ns;
	uint64_t next_signals;
	uint64_t suspect;  /* the key of a difference, or 0 */
	int64_t since_ns;  /* when it was found */
	unsigned looks;	   /* that have found it */
	int64_t agreed_ns; /* at the end of watch_copies_check() */
	bool urgent;	   /* watch_copies_check() waits for the result */
	bool compared;	   /* at the last look */
};

/* ---- comparing ------------------------------------------------------------------------------ */

/* The first server of that kind that has none of the facts, not counting originals; or NULL. */
static const struct sim_program *lacking(const struct watch *w, uint16_t app, const struct fact *f,
					 const struct fact *end)
{
	uint64_t nodes = 0;
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);

	for (; f < end; f++)
		if (f->program && f->program->app == app && f->kind != SDL_FACT_SETTING &&
		    f->kind != SDL_FACT_FOR_CALLMANAGERS)
			nodes |= UINT64_C(1) << f->program->node;
	for (size_t i = 0; i < n; i++)
		if (p[i].app == app && fact_set_covers(&p[i]) && !(nodes >> p[i].node & 1))
			return &p[i];
	return NULL;
}

static const char *owner(const struct fact *f)
{
	return f->program ? f->program->name : "the database";
}

/* Long values are shown from the first word that differs. */
static void describe(const struct fact *a, const struct fact *b, char *why, size_t size)
{
	int same = 0;

	for (int i = 0; a->text[i] && a->text[i] == b->text[i]; i++)
		same = a->text[i] == ' ' ? i : same;
	snprintf(why, size, "%.*s ... %s has '%.100s', but %s has '%.100s'", MIN(same, 80), a->text,
		 owner(a), a->text + same, owner(b), b->text + same);
}

/* Judges the facts with one key. `why` may be NULL, and needs their text otherwise. */
static bool agree(const struct watch *w, const struct fact *f, const struct fact *end, char *why,
		  size_t size)
{
	const struct sim_program *without = NULL;
	unsigned kinds = 0;

	for (const struct fact *each = f; each < end; each++)
		kinds |= 1u << each->kind;
	if (kinds & (1u << SDL_FACT_LOADED | 1u << SDL_FACT_SETTING) &&
	    sim_host_has_replicas(w->host))
		return true;
	if (f->value != end[-1].value) {
		if (why)
			describe(f, end - 1, why, size);
		return false;
	}
	if (kinds & 1u << SDL_FACT_FOR_CTIMANAGERS)
		without = lacking(w, SDL_APP_CTIMANAGER, f, end);
	else if (kinds & ~(1u << SDL_FACT_SETTING | 1u << SDL_FACT_COPY))
		without = lacking(w, SDL_APP_CALLMANAGER, f, end);
	if (!without && kinds != 1u << SDL_FACT_COPY)
		return true;
	if (why)
		snprintf(why, size, "%s has '%s', but %s does not", owner(f), f->text,
			 without ? without->name : "its owner");
	return false;
}

/* Identifies a difference, preferably `suspect`; 0 if there is none. It includes the values, because
 * each look can catch another update of a row on its way. */
static uint64_t compare(const struct watch *w, unsigned how, uint64_t suspect, char *why,
			size_t size)
{
	struct fact_set set =
		fact_set_read(w->host, how | (why ? FACTS_WITH_TEXT : 0) |
					       (w->replicas.any ? FACTS_AFTER_STALE : 0));
	uint64_t found = 0;

	for (size_t i = 0, end = 0; i < set.n; i = end) {
		const uint64_t key = set.facts[i].key;
		uint64_t id;

		while (end < set.n && set.facts[end].key == key)
			end++;
		id = key ^ (set.facts[i].value + 3 * set.facts[end - 1].value);
		if ((!found || id == suspect) &&
		    !agree(w, &set.facts[i], &set.facts[end], why, size))
			found = id;
	}
	fact_set_free(&set);
	return found;
}

bool watch_copies_agree(const struct watch *w, char *why, size_t size)
{
	return !compare(w, FACTS_AT_REST, 0, NULL, 0) || !compare(w, FACTS_AT_REST, 0, why, size);
}

/* ---- when to compare ------------------------------------------------------------------------ */

/* Whether the link from a running server is up, or rightly down because the peer is. */
static bool is_settled(const struct watch *w, const struct sim_program *from,
		       const struct sim_program *to)
{
	const bool linked = sdl_program_linked(sim_host_running(w->host, from), to->node, to->app);

	return fact_set_covers(to)
		       ? linked && progress_path(w, from, to->node, to->app) == PROGRESS_WORKS
		       : !linked;
}

static bool is_undisturbed(const struct watch *w)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);

	for (const struct sim_program *a = p; a < p + n; a++) {
		if (!fact_set_covers(a))
			continue;
		if (!progress_running(w, a->node, a->app) || a->overload_ms)
			return false;
		for (const struct sim_program *b = p; b < p + n; b++)
			if (a != b && b->node <= SDL_NODES_MAX && b->app <= SDL_APP_CTIMANAGER &&
			    (a->app == SDL_APP_CALLMANAGER || b->app == SDL_APP_CALLMANAGER) &&
			    !is_settled(w, a, b))
				return false;
	}
	return sim_host_now(w->host) >= MAX(w->delayed_ns, w->progress->unsure_ns) &&
	       !sim_host_damaged(w->host);
}

void watch_copies_look(struct watch *w)
{
	const int64_t now_ns = sim_host_now(w->host);
	struct watch_copies *c =
		w->copies ? w->copies : (w->copies = checked_calloc(1, sizeof(*c)));
	char why[sizeof(w->breach.text)] = "";
	uint64_t found;

	if (now_ns < c->next_ns || sim_host_signals(w->host) < c->next_signals)
		return;
	/* A difference counts only from the last fault on, and most are gone a moment after it. */
	if (!c->urgent && now_ns < w->faulted_ns + LOOK_NS)
		return;
	c->compared = is_undisturbed(w);
	found = c->compared ? compare(w, 0, c->suspect, NULL, 0) : 0;
	if (found != c->suspect || w->faulted_ns > c->since_ns) {
		c->since_ns = now_ns;
		c->looks = 0;
	}
	c->suspect = found;
	c->next_ns = now_ns + (c->urgent || found ? LOOK_NS : LASTS_NS);
	if (!c->compared)
		return;
	c->next_signals = found ? 0 : sim_host_signals(w->host) + LOOK_SIGNALS;
	if (found && ++c->looks >= LASTS_LOOKS && now_ns - c->since_ns >= LASTS_NS)
		compare(w, 0, found, why, sizeof(why));
	watch_check(w, WATCH_PEERS, !*why, "%s", why);
}

static bool is_broken(void *arg)
{
	watch_look(arg);
	return watch_breach(arg)->broken;
}

int64_t watch_copies_check(struct watch *w, bool waits)
{
	struct watch_copies *c = w->copies;
	const int64_t began_ns = sim_host_now(w->host);

	if (c->agreed_ns > w->faulted_ns && !watch_troubled(w))
		return 0;
	c->next_ns = 0;
	c->next_signals = 0;
	c->urgent = true;
	while (!is_broken(w) && sim_host_now(w->host) - began_ns < WAIT_NS &&
	       !sim_host_interrupted(w->host) && (c->suspect || (waits && !c->compared)))
		if (sim_host_until(w->host, is_broken, w, c->next_ns) == SIM_BROKEN) {
			const struct sim_program *p = sim_host_broken(w->host);

			watch_break(w, WATCH_ENDED, "%s %s", p->name, p->end);
		}
	c->urgent = false;
	if (c->compared && !c->suspect)
		c->agreed_ns = sim_host_now(w->host);
	return sim_host_now(w->host) - began_ns;
}

void watch_copies_free(struct watch_copies *copies)
{
	free(copies);
}
