/* The survival table as JSON: its columns, its failures, and the rows into which they fold. */
#include "sim/tools/audit/output/survival.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/tools/audit/findings/finding.h"
#include "sim/tools/audit/output/view.h"
#include "sim/tools/audit/simulate/sites.h"

#define TESTS_MAX  100
#define LABELS_MAX 3 /* in the label of a row */

/* Failures of one family can share a row. A label is a name and `suffix`. */
static const struct kind {
	const char *name, *family, *suffix;
} kinds[] = {
	{ "node", "servers", "" },
	{ "callmanager", "servers", " CallManager" },
	{ "ctimanager", "servers", " CTIManager" },
	{ "wan", "sites", " WAN" },
	{ "gateway", "gateways", "" },
	{ "far_end", "far ends", " (far end)" },
	{ "media_resource", "media resources", "" },
	{ "application", "applications", "" },
};

struct row {
	struct audit_indexes trials;
	json_t *cells;
	long long lost, doubts, reduced; /* in the cells of its first failure; lost counts phones */
};

static const struct kind *kind_of(const struct audit_failure *f)
{
	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++)
		if (!strcmp(kinds[i].name, f->kind))
			return &kinds[i];
	return NULL;
}

/* ---- failures ------------------------------------------------------------------------ */

static unsigned node_of(const struct audit_failure *f)
{
	return (unsigned)__builtin_ctz(f->nodes | f->callmanagers | f->ctimanagers);
}

static const char *label_of(struct audit *a, const struct audit_failure *f)
{
	return audit_format(a, "%s%s",
			    f->wan    ? f->wan->name
			    : f->app  ? f->app->name
			    : f->host ? f->host
				      : audit_node(a, node_of(f)),
			    kind_of(f)->suffix);
}

static json_t *command(const char *verb, const char *argument, const char *value)
{
	return json_pack("{s:s, s:{s:o}}", "verb", verb, "args", argument, sim_json_text(value));
}

/* Null if no command causes it: far ends are not simulated, and not every site has a link. */
static json_t *fault_of(struct audit *a, const struct audit_failure *f)
{
	if (f->wan)
		return audit_site_number(a, f->wan) ? command("fail_wan", "site", f->wan->name)
						    : json_null();
	if (f->app)
		return command("kill", "target", audit_format(a, "app:%s", f->app->name));
	if (!f->host)
		return command("kill", "target", f->name);
	return strcmp(f->kind, "far_end") ? command("unplug", "phone", f->host) : json_null();
}

static json_t *failure_json(struct audit *a, const struct audit_trial *t, json_int_t *survived,
			    json_int_t *not_checked)
{
	const struct audit_failure *f = t->failure;
	const struct audit_site *site =
		f->scope == AUDIT_SINGLE ? audit_node_site(a, node_of(f)) : audit_failure_site(f);
	bool lost = false, doubt = false;

	AUDIT_EACH_OF (cell, t->cells) {
		lost = lost || audit_is(cell, "result", "lost");
		doubt = doubt || audit_is(cell, "result", "not_checked");
	}
	*survived += !lost && !doubt;
	*not_checked += !lost && doubt;
	return json_pack("{s:o, s:s, s:o, s:o, s:b, s:o, s:O}", "name", sim_json_text(f->name),
			 "kind", f->kind, "label", sim_json_text(label_of(a, f)), "site",
			 sim_json_text(site ? site->name : NULL), "survived", !lost && !doubt,
			 "fault", fault_of(a, f), "cells", t->cells);
}

/* ---- rows ---------------------------------------------------------------------------- */

static struct row row_of(const struct audit_trial *t)
{
	const struct audit_site *site = audit_failure_site(t->failure);
	struct row row = { .cells = json_array() };

	AUDIT_EACH_OF (cell, t->cells) {
		const bool lost = audit_is(cell, "result", "lost");
		const bool own = lost && site && audit_is(cell, "word", site->name);

		json_array_append_new(
			row.cells, json_pack("{s:s, s:s}", "result", audit_text(cell, "result"),
					     "word", own ? "That site" : audit_text(cell, "word")));
		row.lost += lost ? audit_number(cell, "phones") : 0;
		row.doubts += audit_is(cell, "result", "not_checked");
		row.reduced += audit_is(cell, "result", "reduced");
	}
	return row;
}

static int worst_first(const void *left, const void *right)
{
	const struct row *l = left, *r = right;
	const long long order = l->lost != r->lost	 ? r->lost - l->lost
				: l->doubts != r->doubts ? r->doubts - l->doubts
							 : r->reduced - l->reduced;

	return order ? (order > 0) - (order < 0) : (int)l->trials.of[0] - (int)r->trials.of[0];
}

static size_t fold(struct audit *a, const struct audit_trial *trials, size_t n, struct row *rows)
{
	json_t *index = audit_json_scratch(a, json_object());
	size_t rows_n = 0;

	for (size_t i = 0; i < n; i++) {
		const struct row row = row_of(&trials[i]);
		char *cells = json_dumps(audit_json_scratch(a, row.cells), JSON_COMPACT);
		const char *key =
			audit_format(a, "%s%s", kind_of(trials[i].failure)->family, cells);

		if (!json_object_get(index, key)) {
			json_object_set_new(index, key, json_integer((json_int_t)rows_n));
			rows[rows_n++] = row;
		}
		audit_add_index(a, &rows[audit_number(index, key)].trials, i);
		free(cells);
	}
	qsort(rows, rows_n, sizeof(*rows), worst_first);
	return rows_n;
}

/* A node stands for its programs. A row of one site names it. */
static json_t *row_json(struct audit *a, const struct audit_trial *trials, const struct row *row)
{
	const struct audit_trial *first = &trials[row->trials.of[0]];
	json_t *labels = audit_json_scratch(a, json_array()), *indexes = json_array();
	bool one_site = true, programs = false;
	const char *label = "";
	uint32_t nodes = 0;

	AUDIT_EACH_INDEX (i, &row->trials) {
		const struct audit_failure *f = trials[i].failure;
		const bool program = f->scope == AUDIT_SINGLE && !f->nodes;

		json_array_append_new(indexes, json_integer((json_int_t)i));
		one_site = one_site && audit_failure_site(f) == audit_failure_site(first->failure);
		nodes |= f->nodes;
		if (program && audit_has(nodes, node_of(f)))
			continue;
		programs = programs || program;
		json_array_append_new(labels, sim_json_text(label_of(a, f)));
	}
	for (size_t i = 0; one_site && i < json_array_size(row->cells); i++)
		json_object_update_existing(json_array_get(row->cells, i),
					    json_array_get(first->cells, i));
	for (size_t i = 0; i < json_array_size(labels) && i < LABELS_MAX; i++)
		label = audit_format(a, "%s%s%s", label, i ? ", " : "",
				     json_string_value(json_array_get(labels, i)));
	if (json_array_size(labels) > LABELS_MAX)
		label = audit_format(a, "%s%zu %s%s", first->failure->wan ? "WAN of " : "",
				     json_array_size(labels), kind_of(first->failure)->family,
				     programs ? " or services" : "");
	return json_pack("{s:o, s:o, s:O}", "label", sim_json_text(label), "failures", indexes,
			 "cells", row->cells);
}

/* ---- tests --------------------------------------------------------------------------- */

/* With a path, it also writes them to files whose names start so. */
static int add_tests(struct audit *a, const struct audit_trial *t, size_t *left, const char *path,
		     struct sim_error *err)
{
	json_t *cell;

	for (size_t i = 0; *left && (cell = json_array_get(t->cells, i)); i++) {
		const char *file = audit_format(a, "%s-%zu.lua", path ? path : "", i + 1);
		struct sim_output out;

		if (!json_is_null(json_object_get(cell, "test")))
			continue;
		--*left;
		json_object_set_new(
			cell, "test",
			audit_scenario_cell(
				a, &t->examples[i], cell,
				t->failure->scope == AUDIT_HEALTHY
					? NULL
					: audit_json_scratch(a, fault_of(a, t->failure))));
		if (!path || !*audit_text(cell, "test"))
			continue;
		if (sim_output_open(&out, file, SIM_OUTPUT_REPLACE, err) < 0)
			return -1;
		fputs(audit_text(cell, "test"), out.file);
		if (sim_output_commit(&out, err) < 0)
			return -1;
		json_object_set_new(cell, "scenario", sim_json_text(file));
	}
	return 0;
}

/* ---- the whole ----------------------------------------------------------------------- */

static json_t *columns_json(struct audit *a)
{
	json_t *abilities = json_array(), *absent = json_array(), *omitted = json_array();
	json_t *all = json_pack("{s:o, s:o, s:o}", "abilities", abilities, "absent", absent,
				"omitted", omitted);

	for (const struct audit_ability *b = a->plan->abilities;
	     b < a->plan->abilities + a->plan->abilities_n; b++) {
		const char *what = b->kind == AUDIT_EMERGENCY
					   ? audit_text(sim_best_number(b->numbers, NULL), "number")
					   : b->key;

		json_array_append_new(
			abilities,
			json_pack("{s:o, s:s, s:o}", "key", sim_json_text(b->key), "kind",
				  b->app ? "application" : b->key, "label",
				  sim_json_text(b->app ? what : audit_format(a, "Call %s", what))));
	}
	if (!audit_member(all, "abilities", "kind", "out"))
		audit_add_name(absent, "out");
	if (!audit_member(all, "abilities", "kind", "emergency"))
		audit_add_name(absent, "emergency");
	for (size_t i = 0; i < a->apps_n; i++)
		if (a->apps[i].user && !a->apps[i].death)
			json_array_append_new(omitted, sim_json_text(a->apps[i].name));
	return all;
}

int audit_add_survival(struct audit *a, json_t *result, const char *directory,
		       struct sim_error *err)
{
	struct audit_trial *healthy = audit_alloc(a, a->failures_n + a->apps_n, sizeof(*healthy));
	struct audit_trial *trials = healthy + 1;
	struct row *rows = audit_alloc(a, a->failures_n + a->apps_n, sizeof(*rows));
	json_t *table = columns_json(a), *failures = json_array(), *folded = json_array();
	json_int_t survived = 0, not_checked = 0;
	size_t n = 0, left = TESTS_MAX;
	int rc = 0;

	healthy->failure = a->failures;
	for (size_t i = 0; i < a->failures_n; i++)
		if (kind_of(&a->failures[i]))
			trials[n++].failure = &a->failures[i];
	for (size_t i = 0; i < a->apps_n; i++)
		if (a->apps[i].death)
			trials[n++].failure = a->apps[i].death;
	audit_judge_cells(a, result, healthy, n + 1);
	for (size_t i = 0; i < n; i++)
		json_array_append_new(failures,
				      failure_json(a, &trials[i], &survived, &not_checked));
	for (size_t i = 0, rows_n = fold(a, trials, n, rows); i <= rows_n; i++) {
		const struct audit_trial *first = i ? &trials[rows[i - 1].trials.of[0]] : healthy;

		audit_add_failure(a, &a->rows, first->failure);
		if (i)
			json_array_append_new(folded, row_json(a, trials, &rows[i - 1]));
		if (rc == 0)
			rc = add_tests(a, first, &left,
				       directory ? audit_format(a, "%s/survival-%zu", directory, i)
						 : NULL,
				       err);
	}
	for (size_t i = 0; i < n; i++)
		add_tests(a, &trials[i], &left, NULL, err);
	json_object_update_new(table,
			       json_pack("{s:{s:O}, s:o, s:o, s:I, s:I}", "healthy", "cells",
					 healthy->cells, "failures", failures, "rows", folded,
					 "survived", survived, "not_checked", not_checked));
	json_object_set_new(result, "survival", table);
	return rc;
}
