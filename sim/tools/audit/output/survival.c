/* The survival table as JSON: who loses which ability in each single failure, and why. */
#include <ctype.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/findings/finding.h"
#include "sim/tools/audit/output/loss.h"
#include "sim/tools/audit/output/view.h"
#include "sim/tools/audit/simulate/ability.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/sites.h"

#define FINDINGS_MAX 5 /* of a cell */
#define LABELS_MAX   3 /* in the label of a row */
#define LABEL_WIDTH  24
#define TESTS_MAX    60 /* twice as many, to give one to the first failure of each row */
#define SERVERS	     " node-capacity group-redundancy site-server "
#define CTI	     SERVERS "ctimanager-redundancy application-wan application-login "

enum result { OK, REDUCED, NOT_CHECKED, LOST };

/* A title has `before` and `after` around the ability. The findings of `checks` can be the cause. */
static const struct fate {
	enum result result;
	const char *word, *before, *after, *checks;
} fates[] = {
	[AUDIT_VIA] = { REDUCED, NULL, "can", " only through another site", " emergency-site " },
	[AUDIT_ONLY_SRST] = { REDUCED, "In SRST", "can", " only in SRST", SERVERS },
	[AUDIT_LOCAL] = { REDUCED, "Local", "can", " only within the site", SERVERS },
	[AUDIT_FORWARDED] = { REDUCED, "Forwarded", "cannot", ", but the call is forwarded", CTI },
	[AUDIT_GUESSED] = { NOT_CHECKED, "?", "may be unable to", "", "" },
	[AUDIT_UNTRIED] = { NOT_CHECKED, "?", "may be unable to", "", "" },
	[AUDIT_CALL_FAILS] = { LOST, NULL, "cannot", "", " media-failover site-media " },
	[AUDIT_SRST_FAILS] = { LOST, NULL, "cannot", "", SERVERS "srst-calls srst-phones " },
	[AUDIT_UNREGISTERED] = { LOST, NULL, "cannot", "", SERVERS "site-srst device-service " },
};

/* The checks for AUDIT_CALL_FAILS, unless the call lacks a media resource. */
static const char *const call_checks[] = {
	[AUDIT_INSIDE] = " hidden-number ",
	[AUDIT_OUT] = " route route-list route-list-nodes gateway-nodes trunk-nodes ",
	[AUDIT_EMERGENCY] = " emergency-dialing emergency-failover route-point ",
	[AUDIT_APP] = CTI "route-point ",
};

/* The failures in the table. Those of one family can share a row. A label ends with `suffix`. */
static const struct kind {
	const char *name, *family, *suffix;
} kinds[] = {
	{ "node", "servers", "" },
	{ "callmanager", "servers", " CallManager" },
	{ "ctimanager", "servers", " CTIManager" },
	{ "site", "site outages", "" },
	{ "wan", "sites", " WAN" },
	{ "gateway", "gateways", "" },
	{ "far_end", "far ends", " (far end)" },
	{ "media_resource", "media resources", "" },
	{ "application", "applications", "" },
};

struct column {
	const struct audit_ability *ability;
	bool *never;	   /* by device: it lacks the ability even without a failure */
	size_t able;	   /* the number of the other phones */
	const char *doubt; /* why it is not known for some of those, or NULL */

	/* Of the latest failure: the phones that have the worst result, and their worst attempt. */
	size_t phones;
	json_t *sites;
	const struct audit_site *last; /* of those sites */
	struct audit_attempt worst;
};

struct row {
	const struct audit_failure *first;
	json_t *cells, *failures, *labels; /* the cells are those of the first failure */
	json_t *verdict;		   /* its cell in the last column */
	uint32_t nodes; /* that fail as a whole, and so stand for their programs */
	bool several_sites;
	long long weight;
	UT_hash_handle hh;
};

struct table {
	struct audit *audit;
	const json_t *result;
	json_t *json;
	const char *directory; /* for the tests, or NULL */
	struct column *columns;
	struct row *rows;
	int tests;
	struct audit_judge *judge;
	struct audit_score *score;
	const json_t *healthy;	/* its cells */
	json_t *by_failure;	/* the indexes of findings, by the name of a failure or "" */
	size_t *visited, visit; /* by site */
	size_t unnamed;		/* failures of programs that their node's label stands for */
};

static const struct audit_site *site_of(const struct audit_failure *f)
{
	return f->wan ? f->wan : f->app ? f->app->site : f->host_site;
}

static const char *reason(struct audit *a, const struct audit_attempt *e)
{
	const char *number = audit_sample(a, e->failure, e->caller, e->ability);
	const char *from = a->devices[e->phone].first.dn, *when = audit_when(a, e->failure);

	if (e->fate == AUDIT_GUESSED)
		return e->text;
	if (e->fate == AUDIT_UNREGISTERED)
		return audit_format(a, "Phones of pool %s have no CallManager and no SRST %s.",
				    e->caller->pool, when);
	if (!number)
		return audit_format(a, "%s has no colleague with service to call %s.", from, when);
	return audit_format(a, "%c%s, a call from %s to %s %s.", toupper(*when), when + 1, from,
			    number, e->text ? e->text : audit_call_text(a, NULL, e->call));
}

static void count(struct audit *a, struct column *column, const struct audit_attempt *e)
{
	const enum result result = fates[e->fate].result, before = fates[column->worst.fate].result;

	if (e->failure->scope == AUDIT_HEALTHY) {
		column->never[e->phone] = result == LOST || e->fate == AUDIT_FORWARDED;
		column->able += !column->never[e->phone];
		if (result == NOT_CHECKED && !column->doubt)
			column->doubt = reason(a, e);
	}
	if (result == OK || result < before)
		return;
	if (result > before) {
		column->phones = 0;
		column->sites = audit_json_scratch(a, json_array());
	}
	if (!column->phones++ || column->last != e->caller->site)
		json_array_append_new(column->sites, sim_json_text(e->caller->site->name));
	column->last = e->caller->site;
	if (e->fate > column->worst.fate)
		column->worst = *e;
}

/* Phones of one caller that are in the same state share an attempt. */
static void count_site(struct table *t, const struct audit_failure *f, struct column *column,
		       const struct audit_site *site)
{
	struct audit *a = t->audit;

	if (!site || t->visited[site - a->sites] == t->visit)
		return;
	t->visited[site - a->sites] = t->visit;
	AUDIT_EACH_INDEX (k, &site->callers) {
		struct audit_attempt e = { f, column->ability, .caller = &a->plan->callers[k] };
		int known = -1;

		AUDIT_EACH_INDEX (i, &e.caller->phones) {
			const int state = 4 * !audit_at(a, f->state, i) +
					  2 * audit_in_srst(a, f->state, i) +
					  audit_keys(&a->devices[i]);

			e.phone = i;
			if (state != known)
				audit_try(a, &e);
			known = state;
			if (!column->never[i])
				count(a, column, &e);
		}
	}
}

/* A local failure can affect only its own site, and those whose calls it changes. */
static void count_sites(struct table *t, const struct audit_failure *f, struct column *column)
{
	const struct audit *a = t->audit;
	const bool everywhere = !audit_is_local(f) || (f->app && f->app == column->ability->app);

	t->visit++;
	column->worst.fate = AUDIT_ABLE;
	count_site(t, f, column, f->wan);
	for (size_t i = 0; everywhere && i < a->sites_n; i++)
		count_site(t, f, column, &a->sites[i]);
	for (size_t i = 0; !everywhere && i < f->state->changes_n; i++) {
		const struct audit_caller *c = audit_dialer(a, f->state->changes[i].index);

		count_site(t, f, column, c ? c->site : NULL);
	}
}

/* ---- a cell -------------------------------------------------------------------------- */

static bool explains(struct audit *a, const json_t *finding, const struct audit_attempt *e)
{
	const struct audit_device *d = audit_device(a, audit_text(finding, "subject"));
	const char *checks = fates[e->fate].checks;
	char check[64];

	if (e->failure->app)
		return d && d->owner == e->failure->app && e->fate != AUDIT_FORWARDED;
	if (e->fate == AUDIT_SRST_FAILS && e->ability->app)
		checks = SERVERS;
	if (e->fate == AUDIT_CALL_FAILS && !e->call->lacks)
		checks = call_checks[e->ability->kind];
	snprintf(check, sizeof(check), " %s ", audit_text(finding, "check"));
	return strstr(checks, check) != NULL;
}

/* A cause comes before its consequences. Of a failure that can hit several sites, the findings that name
 * the phone come first. */
static json_t *findings_of(struct table *t, const struct audit_attempt *e)
{
	const struct audit_failure *f = e->failure;
	const char *phone = t->audit->devices[e->phone].is->name;
	json_t *list = json_array();

	for (int rank = 0; rank < 4; rank++)
		AUDIT_EACH (index, t->by_failure,
			    f->scope == AUDIT_HEALTHY || f->app ? "" : f->name) {
			const json_t *k = audit_finding_at(t->result, index);

			if (json_array_size(list) < FINDINGS_MAX &&
			    rank % 2 == !!audit_number(k, "caused_by") &&
			    explains(t->audit, k, e) &&
			    (rank < 2) == (audit_is_local(f) ||
					   audit_lists(json_object_get(k, "devices"), phone)))
				json_array_append_new(list, json_deep_copy(index));
		}
	return list;
}

static const char *word(struct audit *a, const struct column *c)
{
	const struct audit_failure *f = c->worst.failure;

	if (fates[c->worst.fate].word)
		return fates[c->worst.fate].word;
	if (c->worst.fate == AUDIT_VIA)
		return audit_format(a, "Via %s", c->worst.call->way->location->name);
	if (f->scope == AUDIT_HEALTHY ? !c->able : c->phones == c->able && !f->wan)
		return "All";
	if (json_array_size(c->sites) > 1)
		return audit_count(a, json_array_size(c->sites), "site");
	if (c->last != site_of(f) && c->phones < c->last->phones.n)
		return audit_count(a, c->phones, "phone");
	return c->last->name;
}

static json_t *title(struct audit *a, const struct column *c)
{
	const struct fate *fate = &fates[c->worst.fate];
	const size_t sites = json_array_size(c->sites);
	const char *who = sites > 1 ? audit_count(a, sites, "site") : c->last->name;
	const char *what = c->ability->key;

	if (c->ability->kind == AUDIT_EMERGENCY)
		what = audit_sample(a, c->worst.failure, c->worst.caller, c->ability);
	if (sites > 1 || c->phones < c->last->phones.n || c->last == a->sites)
		who = audit_format(a, "%s at %s", audit_count(a, c->phones, "phone"), who);
	return sim_json_text(
		audit_format(a, "%s %s call %s%s", who, fate->before, what, fate->after));
}

/* The call that shows the result, or NULL if the phone has nobody to call. */
static json_t *call_json(struct audit *a, const struct audit_attempt *e)
{
	const char *number = audit_sample(a, e->failure, e->caller, e->ability);

	return number ? json_pack("{s:O, s:o}", "phone", a->devices[e->phone].name, "number",
				  sim_json_text(number))
		      : NULL;
}

static json_t *cell_of(struct table *t, const struct audit_failure *f, struct column *c)
{
	static const char *const results[] = { "ok", "reduced", "not_checked", "lost" };
	enum result result;

	count_sites(t, f, c);
	result = fates[c->worst.fate].result;
	if (result < NOT_CHECKED && (c->doubt || (!c->able && result == OK)))
		return json_pack("{s:s, s:s, s:s, s:o, s:[], s:i, s:[]}", "result", "not_checked",
				 "word", "?", "title", "Not checked", "text",
				 sim_json_text(c->doubt ? c->doubt : "No phone can ever do this."),
				 "sites", "phones", 0, "findings");
	if (result == OK)
		return json_pack("{s:s}", "result", "ok");
	return json_pack("{s:s, s:o, s:o, s:o, s:O, s:I, s:o, s:o*, s:o*}", "result",
			 results[result], "word", sim_json_text(word(t->audit, c)), "title",
			 title(t->audit, c), "text", sim_json_text(reason(t->audit, &c->worst)),
			 "sites", c->sites, "phones", (json_int_t)c->phones, "findings",
			 findings_of(t, &c->worst), "call", call_json(t->audit, &c->worst), "test",
			 result == LOST ? json_null() : NULL);
}

static json_t *cells_of(struct table *t, const struct audit_failure *f)
{
	json_t *cells = json_array();

	for (size_t i = 0; i < t->audit->plan->abilities_n; i++)
		json_array_append_new(cells, cell_of(t, f, &t->columns[i]));
	return cells;
}

/* What fails on the healthy cluster also fails after each failure, which adds no phones. If only some
 * phones lack an ordinary call, that is usually their class of service, and must not hide real losses. */
static json_t *inherited_cell(const struct column *c, json_t *healthy, const json_t *own)
{
	const bool restricted = c->able && c->ability->kind != AUDIT_EMERGENCY;
	json_t *cell;

	if (restricted && !audit_is(own, "result", "ok"))
		return nullptr;
	cell = json_copy(healthy);
	json_object_del(cell, "scenario");
	json_object_set_new(cell, "test", json_null());
	json_object_set_new(cell, "sites", json_array());
	json_object_set_new(cell, "phones", json_integer(0));
	if (restricted)
		json_object_update_new(
			cell, json_pack("{s:s, s:s}", "result", "reduced", "word", "Not all"));
	return cell;
}

/* A column follows one number from each phone's first line, and leaves out the phones that never have
 * the ability. Its cell must not say "works" if other calls of its kind fail. */
static void add_hidden_losses(const struct table *t, json_t *cells, json_t *emergency)
{
	AUDIT_EACH_OF (cell, cells) {
		const struct column *c = &t->columns[cell_index];
		json_t *healthy = json_array_get(t->healthy, cell_index), *worse = nullptr;

		if (audit_is(cell, "result", "lost"))
			continue;
		if (emergency && c->ability->kind == AUDIT_EMERGENCY)
			worse = json_incref(emergency);
		else if (audit_is(healthy, "result", "lost"))
			worse = inherited_cell(c, healthy, cell);
		if (!worse)
			continue;
		json_object_set(worse, "besides", json_object_get(cell, "result"));
		json_array_set_new(cells, cell_index, worse);
	}
}

static void add_to_trial(struct audit_trial *trial, const struct audit_ability *ability,
			 const json_t *cell)
{
	if (audit_is(cell, "result", "not_checked") && !trial->doubt)
		trial->doubt = audit_text(cell, "text");
	if (!audit_is(cell, "result", "lost"))
		return;
	if (ability->kind != AUDIT_EMERGENCY) {
		trial->other_calls_lost = true;
	} else if (!trial->loss) {
		trial->emergency_lost = true;
		trial->loss = audit_text(cell, "text");
	}
}

/* Returns the cells of the state. The trial refers to their texts. */
static json_t *judge(struct table *t, const struct audit_failure *f, struct audit_trial *trial)
{
	json_t *cells = cells_of(t, f), *emergency;

	*trial = audit_judge_state(t->judge, f, &emergency);
	add_hidden_losses(t, cells, emergency);
	AUDIT_EACH_OF (cell, cells)
		add_to_trial(trial, t->columns[cell_index].ability, cell);
	return cells;
}

/* For the latest cells. Those of the first failure of a row also become files. */
static int add_tests(struct table *t, const json_t *cells, bool first, struct sim_error *err)
{
	struct audit *a = t->audit;
	json_t *cell;

	for (size_t i = 0; (cell = json_array_get(cells, i)); i++) {
		const char *path;

		if (!audit_is(cell, "result", "lost") || json_object_get(cell, "besides"))
			continue;
		if (t->tests >= TESTS_MAX * (1 + first))
			continue;
		json_object_set_new(cell, "test",
				    audit_scenario_attempt(a, &t->columns[i].worst, cell));
		t->tests++;
		if (!first || !t->directory || !*audit_text(cell, "test"))
			continue;
		path = audit_format(a, "%s/survival-%d.lua", t->directory, t->tests);
		if (audit_write_scenario(path, audit_text(cell, "test"), err) < 0)
			return -1;
		json_object_set_new(cell, "scenario", sim_json_text(path));
	}
	return 0;
}

/* ---- failures and rows --------------------------------------------------------------- */

static json_t *command(const char *verb, const char *argument, const char *value)
{
	return json_pack("{s:s, s:{s:o}}", "verb", verb, "args", argument, sim_json_text(value));
}

/* NULL if no single command causes it, as for a far end or an application that is not configured. */
static json_t *fault_of(struct audit *a, const struct audit_failure *f)
{
	if (f->wan && f->wan != a->sites)
		return command("fail_wan", "site", f->wan->name);
	if (json_array_size(f->unplugs) == 1)
		return command("unplug", "phone", json_string_value(json_array_get(f->unplugs, 0)));
	if (f->app && f->app < a->apps + a->topology->apps_n)
		return command("kill", "target", audit_format(a, "app:%s", f->app->name));
	if (f->hosts_media)
		return command("power_off", "node", f->name);
	return f->scope == AUDIT_SINGLE ? command("kill", "target", f->name) : NULL;
}

/* Failures at different sites can share this word. */
static const char *common_word(const struct audit_failure *f, const json_t *cell)
{
	const bool own = site_of(f) && audit_is(cell, "word", site_of(f)->name);

	return own && audit_is(cell, "result", "lost") ? "That site" : audit_text(cell, "word");
}

static const struct kind *kind_of(const struct audit_failure *f)
{
	for (size_t i = 0; f && i < sizeof(kinds) / sizeof(kinds[0]); i++)
		if (!strcmp(kinds[i].name, f->kind))
			return &kinds[i];
	return NULL;
}

/* The row with these results. A lost emergency call weighs most, and a reduced ability least. */
static struct row *fold(struct table *t, const struct audit_failure *f, json_t *cells,
			json_t *verdict)
{
	struct audit *a = t->audit;
	const char *key =
		audit_format(a, "%s\n%s", kind_of(f)->family, audit_text(verdict, "word"));
	long long weight = (long long)audit_is(verdict, "result", "lost") << 39;
	struct row *row;

	AUDIT_EACH_OF (cell, cells) {
		const bool emergency = t->columns[cell_index].ability->kind == AUDIT_EMERGENCY;

		key = audit_format(a, "%s\n%s %s", key, audit_text(cell, "result"),
				   common_word(f, cell));
		if (audit_is(cell, "result", "lost"))
			weight += audit_number(cell, "phones") << (emergency ? 40 : 16);
		weight += 256 * audit_is(cell, "result", "not_checked") +
			  audit_is(cell, "result", "reduced");
	}
	weight = audit_is(verdict, "result", "no_effect") ? -1 : weight;
	HASH_FIND_STR(t->rows, key, row);
	if (!row) {
		row = audit_alloc(a, 1, sizeof(*row));
		*row =
			(struct row){ f,       cells,		json_array(), json_array(),
				      verdict, .weight = weight };
		HASH_ADD_KEYPTR(hh, t->rows, key, strlen(key), row);
	}
	row->several_sites |= site_of(f) != site_of(row->first);
	return row;
}

static const char *label_of(struct audit *a, const struct audit_failure *f, unsigned node)
{
	const char *name = f->name;

	if (node)
		name = audit_node(a, node);
	else if (f->wan)
		name = f->wan->name;
	else if (f->app)
		name = f->app->name;
	else if (f->host)
		name = f->host;
	return audit_format(a, "%s%s", name, kind_of(f)->suffix);
}

static int add_failure(struct table *t, const struct audit_failure *f, struct sim_error *err)
{
	struct audit *a = t->audit;
	const uint32_t nodes = f->nodes | f->callmanagers | f->ctimanagers;
	const unsigned node = f->scope == AUDIT_SINGLE ? (unsigned)__builtin_ctz(nodes) : 0;
	const struct audit_site *site = node ? audit_node_site(a, node) : site_of(f);
	struct audit_trial *trial = &t->score->failures[t->score->failures_n++];
	json_t *label = sim_json_text(label_of(a, f, node));
	json_t *cells = judge(t, f, trial);
	json_t *verdict = audit_trial_cell(t->score, trial);
	json_t *json = json_pack("{s:o, s:s, s:o, s:o, s:o?, s:o, s:o, s:b}", "name",
				 sim_json_text(f->name), "kind", f->kind, "label", label, "site",
				 sim_json_text(site ? site->name : NULL), "fault", fault_of(a, f),
				 "cells", cells, "verdict", verdict, "survived",
				 audit_standing(t->score, trial) == AUDIT_SURVIVED);
	struct row *row = fold(t, f, cells, verdict);

	if (!audit_has(row->nodes, node))
		json_array_append(row->labels, label);
	else
		t->unnamed++;
	row->nodes |= f->nodes;
	json_array_append_new(row->failures,
			      json_integer((json_int_t)audit_size(t->json, "failures")));
	sim_json_append(t->json, "failures", json);
	return add_tests(t, cells, row->first == f, err);
}

static int worst_first(const struct row *l, const struct row *r)
{
	return (l->weight < r->weight) - (l->weight > r->weight);
}

static json_t *row_json(struct audit *a, struct row *row)
{
	const struct audit_failure *f = row->first;
	const size_t n = json_array_size(row->labels);
	const bool programs =
		f->scope == AUDIT_SINGLE && n > (size_t)__builtin_popcount(row->nodes);
	const char *label = audit_some_names(a, row->labels);
	json_t *cells = json_array();

	if (n > LABELS_MAX || (n > 1 && strlen(label) > LABEL_WIDTH))
		label = audit_format(a, "%s%zu %s%s", f->wan ? "WAN of " : "", n,
				     kind_of(f)->family, programs ? " or services" : "");
	json_decref(row->labels);
	AUDIT_EACH_OF (cell, row->cells) {
		const char *text =
			row->several_sites ? common_word(f, cell) : audit_text(cell, "word");

		json_array_append_new(cells, json_pack("{s:s, s:s}", "result",
						       audit_text(cell, "result"), "word", text));
	}
	return json_pack("{s:s, s:o, s:o, s:O}", "label", label, "failures", row->failures, "cells",
			 cells, "verdict", row->verdict);
}

/* Explains the symbols, and says what the table does not show. */
static json_t *note(struct audit *a, const json_t *table, size_t unnamed)
{
	const char *text =
		"\u2713 works, \u25d0 reduced, \u2717 lost, \u2013 not checked, = not counted. "
		"A failure is survived if no device loses service and no emergency call fails.";

	if (audit_member(table, "failures", "kind", "application"))
		text = audit_format(a,
				    "%s An application's own ports and route points stop with it, "
				    "so only its calls count.",
				    text);
	if (unnamed)
		text = audit_format(
			a, "%s The servers' rows include %s of only a CallManager or CTIManager.",
			text, audit_count(a, unnamed, "failure"));
	AUDIT_EACH (kind, table, "absent")
		text = audit_format(a, "%s No %s number was found.", text,
				    strcmp(json_string_value(kind), "out") ? "emergency"
									   : "outside");
	if (audit_size(table, "omitted"))
		text = audit_format(a, "%s Left out: %s.", text,
				    audit_some_names(a, json_object_get(table, "omitted")));
	return json_string(text);
}

/* The outage of a site with one server repeats that server's row. An application without a user or a
 * column has a row only if test calls reach it. */
static bool has_row(const struct table *t, const struct audit_failure *f)
{
	if (f->scope == AUDIT_SITE && __builtin_popcount(f->nodes) == 1)
		return false;
	if (!f->app || f->calls.n)
		return kind_of(f) != nullptr;
	return f->app->user && !audit_lists(json_object_get(t->json, "omitted"), f->app->name);
}

static int add_states(struct table *t, struct sim_error *err)
{
	struct audit *a = t->audit;
	struct audit_score *score = t->score;
	json_t *healthy = judge(t, a->failures, &score->healthy), *unused;
	int rc = add_tests(t, healthy, true, err);

	t->healthy = healthy;
	json_object_set_new(t->json, "healthy",
			    json_pack("{s:o, s:o}", "cells", healthy, "verdict",
				      audit_trial_cell(score, &score->healthy)));
	for (size_t i = 0; i < a->failures_n + a->apps_n; i++) {
		const struct audit_failure *f =
			i < a->failures_n ? &a->failures[i] : a->apps[i - a->failures_n].death;

		if (has_row(t, f) && add_failure(t, f, err) < 0)
			rc = -1;
	}
	for (size_t i = 0; i < a->steps_n; i++)
		score->steps[i] = audit_judge_state(t->judge, &a->steps[i].down, &unused);
	return rc;
}

int audit_add_survival(struct audit *a, json_t *result, const json_t *baseline,
		       struct audit_score *score, const char *directory, struct sim_error *err)
{
	struct table t = {
		.audit = a,
		.result = result,
		.directory = directory,
		.columns = audit_alloc(a, a->plan->abilities_n, sizeof(*t.columns)),
		.json = json_incref(a->plan->table),
		.by_failure = audit_json_scratch(a, json_object()),
		.visited = audit_alloc(a, a->sites_n, sizeof(*t.visited)),
		.judge = audit_judge_new(a, result, baseline),
		.score = score,
	};
	int rc;

	*score = (struct audit_score){
		.failures = audit_alloc(a, a->failures_n + a->apps_n, sizeof(*score->failures)),
		.steps = audit_alloc(a, a->steps_n, sizeof(*score->steps)),
		.steps_n = a->steps_n,
		.has_baseline = baseline != nullptr,
		.doubt = audit_emergency_doubt(a),
	};
	for (size_t i = 0; i < a->plan->abilities_n; i++)
		t.columns[i] = (struct column){ &a->plan->abilities[i],
						.never = audit_alloc(a, a->devices_n, 1) };
	AUDIT_EACH (k, result, "findings")
		for (size_t i = 0; !i || i < audit_size(k, "failures"); i++) {
			const json_t *name = json_array_get(json_object_get(k, "failures"), i);

			sim_json_append(t.by_failure, name ? json_string_value(name) : "",
					json_integer((json_int_t)k_index));
		}
	rc = add_states(&t, err);
	audit_add_failure(a, &a->rows, a->failures);
	HASH_SORT(t.rows, worst_first);
	for (struct row *row = t.rows; row; row = row->hh.next) {
		sim_json_append(t.json, "rows", row_json(a, row));
		audit_add_failure(a, &a->rows, row->first);
	}
	HASH_CLEAR(hh, t.rows);
	audit_describe_score(score, t.json);
	json_object_set_new(t.json, "note", note(a, t.json, t.unnamed));
	json_object_set_new(result, "survival", t.json);
	return rc;
}
