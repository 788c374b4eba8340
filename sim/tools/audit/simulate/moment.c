#include "sim/tools/audit/simulate/moment.h"

#include <string.h>

#include "sim/base/fork.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/state/film.h"
#include "sim/tools/audit/findings/check.h"
#include "sim/tools/audit/output/view.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/simulation.h"
#include "sim/tools/audit/simulate/sites.h"

#define FILM_SIZE	(1u << 20)
#define TAKES_MAX	(2 * AUDIT_MOMENTS_MAX + 1) /* decisions, rows and the healthy cluster */
#define DEVICES_BY_NAME 12			    /* for more, their pools are highlighted */

/* What one film shows. */
struct take {
	struct audit_cluster *cluster;
	const struct audit_failure *failure; /* or the healthy cluster */
	const struct audit_app *app;	     /* that is killed, or NULL */
	char *film;			     /* shared with the fork; "" if there is none */
	struct sim_fork fork;
};

/* ---- filming ------------------------------------------------------------------------- */

static struct sim_program *program_of(const struct audit_cluster *c, const struct audit_app *app)
{
	return sim_host_program_at(c->host, audit_stand_in_node(c, (size_t)(app - c->audit->apps)),
				   SDL_APP_CTI);
}

static int inject(struct audit_cluster *c, const struct take *t, struct sim_error *err)
{
	const struct audit *a = c->audit;
	const struct audit_failure *f = t->failure;

	if (t->app)
		return sim_host_kill(c->host, program_of(c, t->app), err);
	if (f->wan) {
		const unsigned site = audit_site_number(a, f->wan);

		c->isolated = f->wan;
		return site ? sim_wan_set(c->host, site, true, err) : -1;
	}
	AUDIT_EACH_OF (name, f->unplugs)
		if (sim_host_unplug_gateway(c->host, json_string_value(name), true, err) < 0)
			return -1;
	return audit_cluster_inject(c, f, err);
}

static struct audit_state new_state(struct audit *a)
{
	return (struct audit_state){
		.at = audit_alloc(a, a->devices_n, 1),
		.srst = audit_alloc(a, a->devices_n, sizeof(bool)),
		.apps = audit_alloc(a, a->apps_n, sizeof(struct audit_app_state)),
	};
}

/* Only the numbers are compared, because timing decides which devices a full node refuses. */
static bool agrees(const struct audit *a, const struct audit_state *x, const struct audit_state *y)
{
	long in_service = 0, in_srst = 0;

	for (size_t i = 0; i < a->devices_n; i++) {
		in_service += !!audit_at(a, x, i) - !!audit_at(a, y, i);
		in_srst += audit_in_srst(a, x, i) - audit_in_srst(a, y, i);
	}
	return !in_service && !in_srst;
}

/* Runs in a fork. A film that would contradict the audit is dropped. */
static int record(void *arg)
{
	const struct take *t = arg;
	struct audit_cluster *c = t->cluster;
	struct audit_state state = new_state(c->audit);
	struct sim_error err = { 0 };
	char *film;

	sim_film_mark(c->host, json_pack("{s:b}", "ready", true));
	if (audit_cluster_advance(c, AUDIT_SECOND_NS, &err) < 0 || inject(c, t, &err) < 0 ||
	    audit_cluster_settle(c, audit_cluster_silence_ns(c), &state, &err) < 0 ||
	    (!t->app && !agrees(c->audit, &state, t->failure->state)))
		return SIM_UNKNOWN;
	film = sim_film_json(sim_film(c->host, true), 0);
	if (strlen(film) < FILM_SIZE)
		memcpy(t->film, film, strlen(film));
	free(film);
	return 0;
}

static void record_all(struct audit *a, struct take *takes, size_t n)
{
	for (size_t started = 0, done = 0; done < n; done++) {
		for (; started < n && started - done < a->jobs; started++)
			if (sim_fork_start(&takes[started].fork, record, &takes[started]) < 0)
				takes[started].cluster = NULL;
		if (takes[done].cluster &&
		    (sim_fork_wait(&takes[done].fork) < 0 || takes[done].fork.signal))
			*takes[done].film = '\0';
	}
}

/* ---- what a finding shows ------------------------------------------------------------ */

static const struct audit_finding *first_finding(const struct audit *a, const json_t *result,
						 const json_t *decision)
{
	const json_t *first =
		audit_finding_at(result, json_array_get(json_object_get(decision, "findings"), 0));
	const struct audit_finding *k = a->findings;

	while (k->number != (size_t)audit_number(first, "number"))
		k = k->next;
	return k;
}

static bool is_far_end(const struct audit_failure *f)
{
	return !strcmp(f->kind, "far_end");
}

/* The failure that the summary names, or else the first. */
static const struct audit_failure *failure_of(struct audit *a, const struct audit_finding *k)
{
	AUDIT_EACH_FAILURE (f, k->failures)
		if (strstr(k->summary, audit_when(a, f)))
			return f;
	return k->failures.n ? k->failures.of[0] : a->failures;
}

/* A finding about a route point that has no failure of its own is about that of the application. */
static const struct audit_app *failing_app(struct audit *a, const struct audit_finding *k)
{
	const struct audit_device *d = audit_device(a, k->subject);

	return !k->failures.n && d && !strcmp(k->check->name, "route-point") ? d->owner : NULL;
}

static const char *shown(struct audit *a, const struct audit_failure *f, const struct take *t)
{
	if (!*t->film)
		return "The map cannot show this.";
	if (t->app)
		return audit_format(a, "The map shows the cluster after application %s has failed.",
				    t->app->name);
	if (t->failure->step)
		return audit_format(a, "The map shows the cluster during the %s.",
				    t->failure->name);
	if (t->failure->scope != AUDIT_HEALTHY)
		return audit_format(a, "The map shows the cluster %s.", audit_when(a, t->failure));
	return is_far_end(f) ? "The map does not draw far ends, so it shows no failure."
			     : "The map shows the cluster without a failure.";
}

/* Of a failure at one site, the finding's devices at other sites belong to its other failures. */
static json_t *names_of(const struct audit_cluster *c, const struct audit_finding *k,
			const struct take *t)
{
	struct audit *a = c->audit;
	const struct audit_failure *f = failure_of(a, k);
	const struct audit_site *site = f->branch ? f->wan : f->host_site;
	json_t *names = json_pack("[o]", sim_json_text(k->subject));

	for (const struct audit_app *app = a->apps; app < a->apps + a->apps_n; app++)
		if (app == t->app || !strcmp(app->name, k->subject))
			audit_add_name(names, program_of(c, app)->name);
	for (const struct audit_way *way = a->ways; way < a->ways + a->ways_n; way++)
		if (way->needs == f)
			audit_add_name(names, way->name);
	for (size_t i = 0; i < json_array_size(k->devices); i++) {
		const struct audit_device *d = audit_nth_device(a, k, i);

		if (d && (!site || audit_device_site(d) == site))
			audit_add_name(names, json_array_size(k->devices) <= DEVICES_BY_NAME
						      ? d->is->name
						      : d->pool->name);
	}
	return names;
}

/* ---- the whole ----------------------------------------------------------------------- */

/* Adds the take, unless one shows the same. */
static const struct take *add_take(const struct audit *a, struct take *takes, size_t *n,
				   const struct audit_failure *f, const struct audit_app *app)
{
	f = f->app || is_far_end(f) ? a->failures : f;
	for (size_t i = 0; i < *n; i++)
		if (takes[i].failure == f && takes[i].app == app)
			return &takes[i];
	takes[*n].failure = f;
	takes[*n].app = app;
	return &takes[(*n)++];
}

static json_t *scene(struct audit *a, const struct audit_failure *f, const struct take *t,
		     const struct take *takes)
{
	return json_pack("{s:o, s:o*}", "shown", sim_json_text(shown(a, f, t)), "film",
			 *t->film ? json_integer(t - takes) : NULL);
}

static json_t *film_findings(struct audit_cluster *c, const json_t *result, char *shared)
{
	struct audit *a = c->audit;
	const json_t *decisions = json_object_get(result, "decisions");
	const struct audit_finding *findings[AUDIT_MOMENTS_MAX];
	const struct take *take_of_moment[AUDIT_MOMENTS_MAX], *take_of_row[AUDIT_MOMENTS_MAX + 1];
	struct take takes[TAKES_MAX];
	size_t n = 0, rows_n = 0, takes_n = 0;
	json_t *moments = json_array(), *rows = json_array(), *films = json_array();

	for (size_t i = 0; i < TAKES_MAX; i++)
		takes[i] = (struct take){ c, .film = shared + i * FILM_SIZE };
	for (; n < json_array_size(decisions) && n < AUDIT_MOMENTS_MAX; n++) {
		findings[n] = first_finding(a, result, json_array_get(decisions, n));
		take_of_moment[n] = add_take(a, takes, &takes_n, failure_of(a, findings[n]),
					     failing_app(a, findings[n]));
	}
	for (; rows_n < a->rows.n && rows_n <= AUDIT_MOMENTS_MAX; rows_n++)
		take_of_row[rows_n] =
			add_take(a, takes, &takes_n, a->rows.of[rows_n], a->rows.of[rows_n]->app);
	record_all(a, takes, takes_n);
	for (size_t i = 0; i < takes_n; i++)
		json_array_append_new(films, json_string(takes[i].film));
	for (size_t i = 0; i < n; i++) {
		json_t *moment = scene(a, failure_of(a, findings[i]), take_of_moment[i], takes);

		json_object_set(moment, "title",
				json_object_get(json_array_get(decisions, i), "title"));
		json_object_set_new(moment, "summary", sim_json_text(findings[i]->summary));
		json_object_set_new(moment, "names", names_of(c, findings[i], take_of_moment[i]));
		json_array_append_new(moments, moment);
	}
	for (size_t i = 0; i < rows_n; i++)
		json_array_append_new(rows, scene(a, a->rows.of[i], take_of_row[i], takes));
	return json_pack("{s:{s:o, s:o}, s:o}", "scenes", "moments", moments, "rows", rows, "films",
			 films);
}

json_t *audit_moments(struct audit *a, const json_t *result)
{
	const size_t size = (size_t)TAKES_MAX * FILM_SIZE;
	struct audit_cluster c = { 0 };
	struct sim_error err = { .text = "there is not enough memory" };
	struct audit_state state;
	json_t *moments = NULL;
	char *shared;

	if (a->devices_n + a->ways_n > AUDIT_MAP_DEVICES_MAX || a->apps_n > AUDIT_MAP_APPS_MAX)
		return json_pack(
			"{s:s}", "omitted",
			audit_format(a, "it is drawn for up to %d devices and %d applications",
				     AUDIT_MAP_DEVICES_MAX, AUDIT_MAP_APPS_MAX));
	sim_progress_show(&a->progress, "Drawing the map");
	state = new_state(a);
	shared = sim_shared_new(size);
	if (shared && audit_cluster_start(&c, a, true, &err) == 0 &&
	    audit_cluster_settle(&c, AUDIT_SECOND_NS, &state, &err) == 0)
		moments = film_findings(&c, result, shared);
	audit_cluster_stop(&c);
	if (shared)
		sim_shared_free(shared, size);
	return moments ? moments : json_pack("{s:o}", "omitted", sim_json_text(err.text));
}
