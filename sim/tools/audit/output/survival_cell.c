/* The cells of the survival table: who loses an ability in a failure, and why. */
#include "sim/tools/audit/output/survival.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/findings/check.h"
#include "sim/tools/audit/output/view.h"
#include "sim/tools/audit/simulate/sites.h"

#define FINDINGS_MAX 5
#define SERVERS	     " node-capacity group-redundancy site-server "

enum result { OK, REDUCED, NOT_CHECKED, LOST, RESULTS };

/* A title is who, `before`, the ability and `after`. `checks` are those whose findings can be the cause. */
static const struct fate {
	enum result result;
	const char *word, *before, *after, *checks;
} fates[] = {
	[AUDIT_ABLE] = { OK, "", "", "", "" },
	[AUDIT_ON_HOOK] = { REDUCED, "On hook", "can", " only by dialing on hook", " srst-calls " },
	[AUDIT_OTHER_NUMBER] = { REDUCED, "Partly", "can", " only at another number", SERVERS },
	[AUDIT_VIA] = { REDUCED, "Via", "can", " only through another site", " emergency-site " },
	[AUDIT_ONLY_SRST] = { REDUCED, "In SRST", "can", " only in SRST", SERVERS },
	[AUDIT_LOCAL] = { REDUCED, "Local", "can", " only within the site", SERVERS },
	[AUDIT_FORWARDED] = { REDUCED, "Forwarded", "cannot", ", but the call is forwarded",
			      SERVERS "ctimanager-redundancy application-wan application-login " },
	[AUDIT_UNTRIED] = { NOT_CHECKED, "?", "may be unable to", "", "" },
	[AUDIT_CALL_FAILS] = { LOST, "", "cannot", "", " media-failover site-media " },
	[AUDIT_SRST_FAILS] = { LOST, "", "cannot", "", SERVERS "srst-calls srst-phones " },
	[AUDIT_UNREGISTERED] = { LOST, "", "cannot", "", SERVERS "site-srst device-service " },
};

/* The further checks for AUDIT_CALL_FAILS. */
static const char *const call_checks[] = {
	[AUDIT_INSIDE] = " hidden-number ",
	[AUDIT_OUT] = " route route-list route-list-nodes gateway-nodes trunk-nodes ",
	[AUDIT_EMERGENCY] = " emergency-dialing emergency-failover route-point ",
	[AUDIT_APPLICATION] = SERVERS "route-point ctimanager-redundancy application-wan ",
};

/* The phones that have one result, and the worst of them. */
struct tally {
	size_t phones, site_phones; /* the latter: all at `last` */
	json_t *sites;
	const struct audit_site *last;
	struct audit_example worst;
};

struct column {
	const struct audit_ability *ability;
	bool *never;	 /* by device: it lacks the ability even without a failure */
	size_t able;	 /* the number of the other phones */
	json_t *unknown; /* the cell of a failure that leaves the healthy cluster's doubt, or NULL */
};

struct table {
	struct audit *audit;
	const json_t *result;
	struct column *columns;
	json_t *ok;
	json_t *by_failure;	/* the indexes of the shown findings, by name of failure or "" */
	size_t *visited, visit; /* by site */
};

/* ---- counting ------------------------------------------------------------------------ */

static void count(struct tally *t, const struct audit_example *e)
{
	if (t->last != e->caller->site) {
		t->sites = t->sites ? t->sites : json_array();
		json_array_append_new(t->sites, sim_json_text(e->caller->site->name));
	}
	t->last = e->caller->site;
	if (!t->phones++ || e->attempt.fate > t->worst.attempt.fate)
		t->worst = *e;
}

/* Phones of one caller that are in the same state share an attempt. */
static void count_site(struct table *t, const struct audit_failure *f, struct column *column,
		       const struct audit_site *site, struct tally tallies[RESULTS])
{
	struct audit *a = t->audit;
	size_t phones = 0;

	if (!site || t->visited[site - a->sites] == t->visit)
		return;
	t->visited[site - a->sites] = t->visit;
	AUDIT_EACH_INDEX (k, &site->callers) {
		struct audit_example e = { f, column->ability, .caller = &a->plan->callers[k] };
		int known = -1;

		phones += e.caller->phones.n;
		AUDIT_EACH_INDEX (i, &e.caller->phones) {
			const int state = 4 * !audit_at(a, f->state, i) +
					  2 * audit_in_srst(a, f->state, i) +
					  audit_keys(&a->devices[i]);

			if (column->never[i])
				continue;
			if (state != known)
				e.attempt = audit_attempt(a, f, e.caller, e.ability, i);
			known = state;
			e.phone = &a->devices[i];
			if (e.attempt.fate != AUDIT_ABLE)
				count(&tallies[fates[e.attempt.fate].result], &e);
			if (f->scope != AUDIT_HEALTHY)
				continue;
			column->never[i] =
				e.attempt.fate > AUDIT_UNTRIED || e.attempt.fate == AUDIT_FORWARDED;
			column->able += !column->never[i];
		}
	}
	for (enum result r = 0; r < RESULTS; r++)
		tallies[r].site_phones = tallies[r].last == site ? phones : tallies[r].site_phones;
}

/* A local failure can affect only its own site, and those whose calls it changes. */
static void count_sites(struct table *t, const struct audit_failure *f, struct column *column,
			struct tally tallies[RESULTS])
{
	const struct audit *a = t->audit;
	const bool everywhere = !audit_is_local(f) || (f->app && f->app == column->ability->app);

	t->visit++;
	count_site(t, f, column, f->wan, tallies);
	for (size_t i = 0; i < (everywhere ? a->sites_n : f->state->changes_n); i++) {
		const struct audit_caller *c =
			everywhere ? NULL : audit_dialer(a, f->state->changes[i].index);

		count_site(t, f, column, everywhere ? &a->sites[i] : c ? c->site : NULL, tallies);
	}
}

/* ---- a cell -------------------------------------------------------------------------- */

static bool explains(struct audit *a, const json_t *finding, const struct audit_example *e)
{
	const char *check = audit_format(a, " %s ", audit_text(finding, "check"));
	const struct audit_device *d = audit_device(a, audit_text(finding, "subject"));

	if (e->failure->app || (d && d->owner && !d->phone_site))
		return d && d->owner == (e->failure->app ? e->failure->app : e->ability->app) &&
		       !e->attempt.text && e->attempt.fate != AUDIT_UNREGISTERED;
	if (e->attempt.fate == AUDIT_SRST_FAILS && e->ability->app)
		return strstr(SERVERS, check);
	if (e->attempt.fate == AUDIT_CALL_FAILS && !e->attempt.call->lacks)
		return strstr(call_checks[e->ability->kind], check);
	return strstr(fates[e->attempt.fate].checks, check);
}

/* Those that name the phone or its site come first, and each follows its own cause. */
static json_t *findings_of(struct table *t, const struct audit_example *e)
{
	const bool own = e->failure->scope != AUDIT_HEALTHY && !e->failure->app;
	const json_t *shown = json_object_get(t->by_failure, own ? e->failure->name : "");
	json_t *list = json_array();

	for (int rank = 0; rank < 4; rank++)
		AUDIT_EACH_OF (index, shown) {
			const json_t *k = audit_finding_at(t->result, index);

			if (json_array_size(list) < FINDINGS_MAX && explains(t->audit, k, e) &&
			    rank == 2 * !audit_lists(json_object_get(k, "devices"),
						     e->phone->is->name) +
					    !!audit_number(k, "caused_by"))
				json_array_append_new(list, json_deep_copy(index));
		}
	return list;
}

static const char *reason(struct audit *a, const struct audit_example *e)
{
	const char *number = audit_sample(a, e->failure->state, e->caller, e->ability);

	if (e->attempt.fate == AUDIT_UNREGISTERED)
		return audit_format(a, "Phones of pool %s have no CallManager and no SRST %s.",
				    e->caller->pool, audit_when(a, e->failure));
	if (!number)
		return audit_format(a, "%s has no colleague with service to call %s.",
				    e->phone->first.dn, audit_when(a, e->failure));
	return audit_format(a, "A call from %s to %s %s, %s.", e->phone->first.dn, number,
			    e->attempt.text ? e->attempt.text
					    : audit_call_text(a, NULL, e->attempt.call),
			    audit_when(a, e->failure));
}

static const char *word(struct audit *a, const struct column *column, const struct tally *t)
{
	const struct audit_example *e = &t->worst;
	const bool own = t->last == audit_failure_site(e->failure);

	if (e->attempt.fate == AUDIT_VIA)
		return audit_format(a, "Via %s", e->attempt.call->way->location->name);
	if (*fates[e->attempt.fate].word)
		return fates[e->attempt.fate].word;
	if (e->failure->scope == AUDIT_HEALTHY ? !column->able
					       : t->phones == column->able && !e->failure->wan)
		return "All";
	if (json_array_size(t->sites) > 1)
		return audit_count(a, json_array_size(t->sites), "site");
	return own || t->phones == t->site_phones ? t->last->name
						  : audit_count(a, t->phones, "phone");
}

static json_t *describe(struct table *t, const struct column *column, const struct tally *tally)
{
	static const char *const results[] = { "ok", "reduced", "not_checked", "lost" };
	struct audit *a = t->audit;
	const struct audit_example *e = &tally->worst;
	const struct fate *fate = &fates[e->attempt.fate];
	const size_t sites = json_array_size(tally->sites);
	const char *who = sites > 1 ? audit_count(a, sites, "site") : tally->last->name;
	const char *what = e->ability->app ? e->ability->key
			   : e->ability->kind == AUDIT_EMERGENCY
				   ? audit_sample(a, NULL, e->caller, e->ability)
				   : e->ability->key;
	json_t *cell;

	if (sites > 1 || tally->phones < tally->site_phones || tally->last == a->sites)
		who = audit_format(a, "%s at %s", audit_count(a, tally->phones, "phone"), who);
	cell = json_pack("{s:s, s:o, s:o, s:o, s:O, s:I, s:o}", "result", results[fate->result],
			 "word", sim_json_text(word(a, column, tally)), "title",
			 sim_json_text(audit_format(a, "%s %s call %s%s", who, fate->before, what,
						    fate->after)),
			 "text", sim_json_text(reason(a, e)), "sites", tally->sites, "phones",
			 (json_int_t)tally->phones, "findings", findings_of(t, e));
	if (fate->result == LOST)
		json_object_set_new(cell, "test", json_null());
	return cell;
}

static json_t *cell_of(struct table *t, const struct audit_failure *f, struct column *column,
		       struct audit_example *example)
{
	struct tally tallies[RESULTS] = { 0 };
	enum result worst = LOST;
	json_t *cell;

	count_sites(t, f, column, tallies);
	while (worst != OK && !tallies[worst].phones)
		worst--;
	if (f->scope == AUDIT_HEALTHY && tallies[NOT_CHECKED].phones)
		column->unknown =
			audit_json_scratch(t->audit, describe(t, column, &tallies[NOT_CHECKED]));
	else if (f->scope == AUDIT_HEALTHY && !column->able)
		column->unknown = audit_json_scratch(
			t->audit, json_pack("{s:s, s:s, s:s, s:s, s:[], s:i, s:[]}", "result",
					    "not_checked", "word", "?", "title", "Not checked",
					    "text", "No phone can do this even without a failure.",
					    "sites", "phones", 0, "findings"));
	if (worst < NOT_CHECKED && column->unknown && (f->scope != AUDIT_HEALTHY || worst == OK))
		cell = json_incref(column->unknown);
	else
		cell = worst == OK ? json_incref(t->ok) : describe(t, column, &tallies[worst]);
	*example = tallies[worst].worst;
	for (enum result r = 0; r < RESULTS; r++)
		json_decref(tallies[r].sites);
	return cell;
}

void audit_judge_cells(struct audit *a, const json_t *result, struct audit_trial *trials, size_t n)
{
	const size_t columns = a->plan->abilities_n;
	struct table t = {
		.audit = a,
		.result = result,
		.columns = audit_alloc(a, columns, sizeof(*t.columns)),
		.ok = audit_json_scratch(a, json_pack("{s:s}", "result", "ok")),
		.by_failure = audit_json_scratch(a, json_object()),
		.visited = audit_alloc(a, a->sites_n, sizeof(*t.visited)),
	};

	AUDIT_EACH (k, result, "findings")
		for (size_t i = 0; !i || i < audit_size(k, "failures"); i++) {
			const json_t *name = json_array_get(json_object_get(k, "failures"), i);

			sim_json_append(t.by_failure, name ? json_string_value(name) : "",
					json_integer((json_int_t)k_index));
		}
	for (size_t k = 0; k < columns; k++)
		t.columns[k] = (struct column){ &a->plan->abilities[k],
						.never = audit_alloc(a, a->devices_n, 1) };
	for (struct audit_trial *trial = trials; trial < trials + n; trial++) {
		trial->cells = audit_json_scratch(a, json_array());
		trial->examples = audit_alloc(a, columns, sizeof(*trial->examples));
		for (size_t k = 0; k < columns; k++)
			json_array_append_new(
				trial->cells,
				cell_of(&t, trial->failure, &t.columns[k], &trial->examples[k]));
	}
}
