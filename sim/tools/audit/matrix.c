/* The matrices of an audit's page: failures by site for each dialed number, and failures by pool. */
#include "sim/tools/audit/page.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/xml_text.h"

#define PAIRS_MAX   4
#define COLUMNS_MAX 6 /* fit on a sheet of A4 */

struct matrix {
	const json_t *result;
	const json_t *columns; /* an array */
	const char *number;
	void (*heading)(FILE *f, const struct matrix *m, const json_t *column);
	void (*cell)(FILE *f, const struct matrix *m, const json_t *column, const json_t *state);
};

static bool is_wan_of(const json_t *state, const char *site)
{
	return site && audit_is(state, "kind", "wan") &&
	       !strcmp(audit_text(state, "name") + strlen("WAN of "), site);
}

/* Maps the HTML of each distinct row to the numbers of the states that have it; 0 is the healthy one. */
static json_t *distinct_rows(const struct matrix *m, size_t first, size_t end)
{
	json_t *rows = json_object();

	for (size_t i = 0; i <= audit_size(m->result, "failures"); i++) {
		const json_t *state = audit_state_at(m->result, i);
		bool own = false;
		size_t size;
		char *cells;
		FILE *f = audit_text_open(&cells, &size);

		for (size_t k = first; k < end; k++) {
			m->cell(f, m, json_array_get(m->columns, k), state);
			own = own ||
			      is_wan_of(state, json_string_value(json_array_get(m->columns, k)));
		}
		/* Readers look for the WAN failure of a site, so it has a row even without an effect. */
		fputs(own ? " " : "", f);
		fclose(f);
		if (!json_object_get(rows, cells))
			json_object_set_new(rows, cells, json_array());
		json_array_append_new(json_object_get(rows, cells), json_integer((json_int_t)i));
		free(cells);
	}
	return rows;
}

/* The heading of a row. Pairs can be hundreds, so most are only counted. */
static void put_failures(FILE *f, const struct matrix *m, const json_t *states)
{
	bool healthy = !json_integer_value(json_array_get(states, 0));
	size_t pairs = 0;

	for (size_t k = 0; k < (healthy ? 1 : json_array_size(states)); k++) {
		size_t i = (size_t)json_integer_value(json_array_get(states, k));
		const json_t *state = audit_state_at(m->result, i);

		if (k >= PAIRS_MAX && audit_is(state, "kind", "pair")) {
			pairs++;
			continue;
		}
		fprintf(f, "<a href=\"#failure-%zu\">", i);
		xml_put(f, "", i ? audit_text(state, "name") : "no failure", "</a>");
	}
	if (pairs)
		fprintf(f, "<small>and %zu more pair%s</small>", pairs, pairs == 1 ? "" : "s");
	if (healthy && json_array_size(states) > 1)
		fputs("<small>or any other that changes nothing here</small>", f);
}

static void put_table(FILE *f, const struct matrix *m, size_t first, size_t end)
{
	json_t *rows = distinct_rows(m, first, end), *states;
	const char *cells;

	fputs("<div class=\"matrix\" tabindex=\"0\"><table>\n<thead><tr><th>Failure</th>", f);
	for (size_t k = first; k < end; k++)
		m->heading(f, m, json_array_get(m->columns, k));
	fputs("</tr></thead>\n<tbody>\n", f);
	json_object_foreach(rows, cells, states)
	{
		fputs("<tr><th scope=\"row\">", f);
		put_failures(f, m, states);
		fprintf(f, "</th>%s</tr>\n", cells);
	}
	fputs("</tbody></table></div>\n", f);
	json_decref(rows);
}

/* A wide matrix becomes several tables of about the same width. */
static void put_matrix(FILE *f, const struct matrix *m)
{
	size_t n = json_array_size(m->columns), tables = (n + COLUMNS_MAX - 1) / COLUMNS_MAX;

	for (size_t i = 0; i < tables; i++)
		put_table(f, m, n * i / tables, n * (i + 1) / tables);
}

/* ---- failures by site ---------------------------------------------------------------- */

static void site_heading(FILE *f, const struct matrix *m, const json_t *site)
{
	long long phones = audit_number(
		audit_dial_entry(audit_state_at(m->result, 0), json_string_value(site), m->number),
		"phones");

	xml_put(f, "<th scope=\"col\">", json_string_value(site), "");
	fprintf(f, "<small>%lld phone%s</small></th>", phones, phones == 1 ? "" : "s");
}

static void site_cell(FILE *f, const struct matrix *m, const json_t *site, const json_t *state)
{
	const json_t *call = audit_dial_entry(state, json_string_value(site), m->number);
	const json_t *before =
		audit_dial_entry(audit_state_at(m->result, 0), json_string_value(site), m->number);
	char *words = audit_dial_words(call), *reason = strstr(words, ": the call ");

	fprintf(f, "<td class=\"%s\">",
		audit_dial_fails(call) ? "lost"
		: audit_is(call, "result", "srst") || audit_is(call, "result", "not_checked")
			? "doubt"
		: audit_same_dial(call, before) ? ""
						: "moved");
	if (reason || (reason = strstr(words, ", via ")))
		*reason = '\0';
	xml_put(f, "", words, "<small>");
	xml_put(f, "", reason ? reason + 2 : "", "</small></td>");
	free(words);
}

static bool same_results(const json_t *result, const char *one, const char *other)
{
	for (size_t i = 0; i <= audit_size(result, "failures"); i++)
		AUDIT_EACH (call, audit_state_at(result, i), "dial")
			if (audit_is(call, "number", one) &&
			    !audit_same_dial(call,
					     audit_dial_entry(audit_state_at(result, i),
							      audit_text(call, "site"), other)))
				return false;
	return true;
}

/* Numbers with the same results everywhere share a matrix. */
void audit_put_dial_matrices(FILE *f, const json_t *result)
{
	json_t *shown = json_object();

	AUDIT_EACH (number, result, "dial") {
		struct matrix m = { result, NULL, audit_text(number, "number"), site_heading,
				    site_cell };
		json_t *sites;

		if (json_object_get(shown, m.number))
			continue;
		xml_put(f,
			audit_flag(number, "emergency") ? "<h3>Emergency calls to "
							: "<h3>Calls to ",
			m.number, "");
		AUDIT_EACH (other, result, "dial")
			if (other_index > number_index &&
			    audit_flag(other, "emergency") == audit_flag(number, "emergency") &&
			    same_results(result, m.number, audit_text(other, "number"))) {
				xml_put(f, ", ", audit_text(other, "number"), "");
				json_object_set_new(shown, audit_text(other, "number"),
						    json_true());
			}
		fputs("</h3>\n", f);
		m.columns = sites = json_array();
		AUDIT_EACH (call, audit_state_at(result, 0), "dial")
			if (audit_is(call, "number", m.number))
				json_array_insert(
					sites,
					audit_is(call, "site", "main") ? 0 : json_array_size(sites),
					json_object_get(call, "site"));
		put_matrix(f, &m);
		json_decref(sites);
	}
	json_decref(shown);
}

/* ---- failures by pool ---------------------------------------------------------------- */

static void pool_heading(FILE *f, const struct matrix *m, const json_t *pool)
{
	(void)m;
	xml_put(f, "<th scope=\"col\">", audit_text(pool, "name"), "<small>");
	if (!json_object_get(pool, "counts"))
		fprintf(f, "%lld in group ", audit_number(pool, "devices"));
	xml_put(f, audit_text(pool, "counts"), audit_text(pool, "group"), "</small></th>");
}

static void pool_cell(FILE *f, const struct matrix *m, const json_t *pool, const json_t *state)
{
	const json_t *effect = audit_member(state, "pools", "name", audit_text(pool, "name"));
	long long lost = audit_number(effect, "out_of_service"),
		  moved = audit_number(effect, "moved"), srst = audit_number(effect, "in_srst");

	if (json_object_get(pool, "counts")) {
		const json_t *healthy = audit_state_at(m->result, 0);
		size_t n = audit_calls_lost(state) + audit_services_lost(healthy, healthy) +
			   (state == healthy ? 0 : audit_services_lost(state, healthy));

		n = audit_is(pool, "name", "Numbers") ? n : audit_apps_lost(state);
		fprintf(f, n ? "<td class=\"lost\">%zu</td>" : "<td>&ndash;</td>", n);
		return;
	}
	fprintf(f, "<td class=\"%s\">%s",
		lost	? "lost"
		: srst	? "doubt"
		: moved ? "moved"
			: "",
		effect ? "" : "&ndash;");
	if (lost)
		fprintf(f, "%lld without service", lost);
	if (srst)
		fprintf(f, "<div>%lld %sin SRST</div>", srst,
			audit_is(state, "kind", "wan") ? "" : "of them ");
	if (moved) {
		fprintf(f, "<div>%lld move to</div>", moved);
		audit_put_names(f, "<small>", effect, "to", SIZE_MAX, "</small>");
	}
	fputs("</td>", f);
}

void audit_put_pool_matrix(FILE *f, const json_t *result)
{
	json_t *columns = json_copy(json_object_get(result, "pools"));

	json_array_append_new(columns, json_pack("{s:s, s:s}", "name", "Applications", "counts",
						 "without service"));
	json_array_append_new(
		columns, json_pack("{s:s, s:s}", "name", "Numbers", "counts", "that lose calls"));
	put_matrix(f, &(struct matrix){ result, columns, NULL, pool_heading, pool_cell });
	json_decref(columns);
}
