/* Findings about numbers that an urgent pattern or an earlier partition hides from a caller. A registry
 * of CallManager's own, with the dial plan but no devices, decides what the digits match. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "callmanager/route/dial_pattern.h"
#include "callmanager/route/registry.h"
#include "common/base/e164.h"
#include "sim/tools/audit/output/view.h"
#include "sim/tools/audit/simulate/service.h"

#define SAMPLES 10

/* ROLE tells what a row does to calls: d reaches a device, u is unassigned, h is a hunt
 * pilot, r a route pattern, t a translation, b blocks, p parks or picks up, and f is unassigned but
 * forwarded. LENGTH is that of a
 * translation's result. */
enum { PATTERN, PARTITION, ROLE, URGENT, LENGTH, COLUMNS };

static const char rows_sql[] =
	"SELECT n.dnorpattern, p.name, CASE WHEN n.tkpatternusage IN (3, 5, 7) THEN "
	"iif(n.blockenable = 't', 'b', substr('t r h', n.tkpatternusage - 2, 1)) "
	"WHEN n.tkpatternusage <> 2 THEN 'p' "
	"WHEN EXISTS (SELECT 1 FROM devicenumplanmap WHERE fknumplan = n.pkid) THEN 'd' "
	"WHEN coalesce(n.cfurdestination, '') || coalesce(n.cfurintdestination, '') <> '' "
	"OR 't' IN (n.cfurvoicemailenabled, n.cfurintvoicemailenabled) OR EXISTS (SELECT 1 FROM "
	"callforwarddynamic WHERE fknumplan = n.pkid AND (cfadestination <> '' OR "
	"cfavoicemailenabled = 't')) THEN 'f' ELSE 'u' END, "
	"n.tkpatternusage IN (3, 5, 7) AND n.patternurgency = 't', "
	"iif(n.tkpatternusage = 3, length(coalesce(n.prefixdigitsout, '')) || ' ' || "
	"length(coalesce(n.calledpartytransformationmask, '')), '') "
	"FROM numplan n LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition ORDER BY 1, 2";

struct search {
	struct audit *a;
	const char **rows;
	size_t n;
	struct cm_trie suspects;      /* the rows that can hide another */
	struct cm_registry *registry; /* loaded for the first suspicion */
	json_t *index;		      /* of the rows in it */
	const char **target;	      /* the row that may be hidden */
	size_t dialed, length;	      /* how many of how many digits */
	bool suspected;
	struct audit_finding *finding;
};

static bool has_role(const char *const *row, const char *roles)
{
	return strchr(roles, *row[ROLE]) != NULL;
}

static const char *key_of(struct audit *a, const char *const *row)
{
	return audit_key(a, row[PATTERN], row[PARTITION]);
}

/* Whether the row hides the target if it wins the digits that are dialed so far. A range of short codes
 * that expands to numbers of the target's length is how callers are meant to dial those. A target that
 * is a translation may be only for digits that arrive en bloc. */
static bool hides(const struct search *s, const char *const *row)
{
	char *mask;
	const size_t prefix = strtoul(row[LENGTH], &mask, 10), masked = strtoul(mask, NULL, 10);

	if (s->dialed < s->length)
		return *row[URGENT] == '1' && !has_role(s->target, "t") &&
		       !(*row[ROLE] == 't' && cm_pattern_is_one(row[PATTERN]) &&
			 prefix + (masked ? masked : s->dialed) == s->length);
	return row != s->target && has_role(row, has_role(s->target, "dhp") ? "urtb" : "u") &&
	       !strcmp(e164_plain(row[PATTERN]), e164_plain(s->target[PATTERN]));
}

static void suspect(void *arg, void *row, unsigned looseness)
{
	struct search *s = arg;

	(void)looseness;
	s->suspected = s->suspected || hides(s, (const char *const *)row);
}

static bool any(void *arg, void *row)
{
	(void)arg;
	(void)row;
	return true;
}

static bool is_suspected(struct search *s, const char *number)
{
	char digits[DB_DN];
	bool more = true;

	s->suspected = false;
	s->length = strlen(number);
	for (s->dialed = 1; more && !s->suspected && s->dialed <= s->length; s->dialed++) {
		snprintf(digits, sizeof(digits), "%.*s", (int)s->dialed, number);
		more = cm_trie_find(&s->suspects, digits,
				    &(struct cm_trie_walk){ suspect, any, s });
	}
	return s->suspected;
}

/* ---- digit analysis ------------------------------------------------------------------ */

/* Every pattern leads to a trunk, so that the analysis ends at the first match. */
static void load(struct search *s)
{
	size_t n;
	const char **names = audit_query(s->a, "SELECT name FROM callingsearchspace", NULL, &n);

	s->registry = cm_registry_new(1);
	s->index = audit_json_scratch(s->a, json_object());
	cm_registry_load_begin(s->registry);
	for (size_t i = 0; i < s->n; i++) {
		const char **row = s->rows + i * COLUMNS;
		NumberConfig number = NUMBER_CONFIG__INIT;
		PatternConfig pattern = PATTERN_CONFIG__INIT;

		number.dn = (char *)e164_plain(row[PATTERN]);
		number.partition = *row[PARTITION] ? (char *)row[PARTITION] : NULL;
		number.has_usage = pattern.has_urgent = has_role(row, "hrtb");
		number.usage = DB_USAGE_ROUTE;
		number.pattern = number.has_usage ? &pattern : NULL;
		pattern.urgent = *row[URGENT] == '1';
		pattern.trunk = (char *)AUDIT_NAME;
		cm_registry_load(s->registry, &number);
		json_object_set_new_nocheck(s->index, audit_key(s->a, number.dn, row[PARTITION]),
					    json_integer((json_int_t)i));
	}
	for (size_t i = 0; i < n; i++)
		AUDIT_EACH_OF (name, audit_partitions_of(s->a, names[i])) {
			SearchSpaceConfig space = SEARCH_SPACE_CONFIG__INIT;

			space.name = (char *)names[i];
			space.partition = (char *[]){ (char *)json_string_value(name) };
			space.n_partition = 1;
			cm_registry_load_space(s->registry, &space);
		}
	cm_registry_load_end(s->registry);
}

/* The row that takes the call from the target, or NULL. Sets s->dialed. */
static const char **hider(struct search *s, const char *const css[2], const char *number,
			  bool keyed)
{
	char digits[DB_DN];
	struct cm_query q = { digits, .scope = { .css = { css[0], css[1] }, .n = 2 } };
	struct cm_route route = { .result = DA_RESULT__DA_MORE };
	const json_t *index;
	const char **row;

	s->length = strlen(number);
	for (s->dialed = keyed ? 0 : s->length - 1; route.result == DA_RESULT__DA_MORE;) {
		snprintf(digits, sizeof(digits), "%.*s", (int)++s->dialed, number);
		q.complete = s->dialed == s->length;
		route = cm_registry_route(s->registry, &q);
	}
	index = route.dn ? json_object_get(s->index,
					   audit_key(s->a, route.dn,
						     route.partition ? route.partition : ""))
			 : NULL;
	row = index ? s->rows + json_integer_value(index) * COLUMNS : NULL;
	return row && hides(s, row) && !audit_unchecked(s->a, "schedule", row[PARTITION]) &&
			       !audit_unchecked(s->a, "number", e164_plain(row[PATTERN])) &&
			       !(*row[ROLE] == 'u' && s->a->plan->lacks_lines)
		       ? row
		       : NULL;
}

/* A number of the target, with that digit for its wildcards. A ! stands for several digits. */
static const char *sample(struct audit *a, const char *pattern, unsigned digit)
{
	const char *number = audit_instance(a, pattern, digit);

	return *pattern && pattern[strlen(pattern) - 1] == '!' && strlen(number) + 4 < DB_DN
		       ? audit_format(a, "%s%u%u%u%u", number, digit, digit, digit, digit)
		       : number;
}

/* A range is hidden only if all of its samples are; a caller has no key for +. */
static const char **hider_of_all(struct search *s, const char *const css[2], bool keyed)
{
	const char **row = NULL;

	for (unsigned n = cm_pattern_is_one(e164_plain(s->target[PATTERN])) ? SAMPLES : 1; n--;) {
		const char *number = sample(s->a, s->target[PATTERN], n);

		if (!(row = hider(s, css, number, keyed && *number != '+')))
			break;
	}
	return row;
}

/* ---- findings ------------------------------------------------------------------------ */

static bool is_dialed_as_emergency(const struct audit *a, const char *number)
{
	for (size_t i = 0; i < a->plan->dials_n; i++)
		if (a->plan->dials[i].emergency && a->plan->dials[i].standing != SIM_GUESSED &&
		    !strcmp(a->plan->dials[i].number, number))
			return true;
	return false;
}

static void report(struct search *s, const char **row, const char *caller)
{
	struct audit *a = s->a;
	const bool urgent = s->dialed < s->length;
	const char *kind = urgent ? "number-behind-urgent-pattern" : "number-behind-partition";
	const char *key = key_of(a, row), *target = key_of(a, s->target);
	const char *type = has_role(row, "u")	? "number"
			   : has_role(row, "h") ? "huntpilot"
			   : *row[LENGTH]	? "translation"
						: "routepattern";
	struct audit_finding *k = audit_finding_of(a, kind, key, NULL);

	if (!k) {
		k = audit_finding_add(a, AUDIT_SITE, kind, key);
		k->summary =
			urgent ? audit_format(a,
					      "Urgent pattern %s takes a call to %s after %s, when "
					      "%s dials it off hook.",
					      key, target, audit_count(a, s->dialed, "digit"),
					      caller)
			       : audit_format(a,
					      "Calls from %s do not reach %s, because %s %s comes "
					      "first in the search space.",
					      caller, target,
					      has_role(row, "u") ? "the unassigned number"
								 : "pattern",
					      key);
		k->advice = urgent ? "Change one of the numbers, or clear Urgent Priority unless "
				     "the pattern is for emergency calls."
				   : "Remove the first one, or change the order of the partitions.";
		audit_fix_menu(a, k, type, key, urgent ? "Urgent Priority" : NULL);
	}
	audit_finding_about(k, target);
	s->finding = k;
}

static const struct audit_device *keying_phone(const struct audit *a, const struct audit_caller *c)
{
	for (size_t i = 0; i < c->devices_n; i++)
		if (audit_keys(&a->devices[c->devices[i]]))
			return &a->devices[c->devices[i]];
	return NULL;
}

/* Whether the row is a translation that can lead to the target's partition. */
static bool leads_on(const struct search *s, const char *const *row)
{
	const struct audit_pattern *p = audit_pattern(s->a, row[PATTERN], row[PARTITION]);

	return has_role(row, "t") && p && *p->css &&
	       audit_reaches(s->a, (const char *const[]){ p->css, "" }, s->target[PARTITION]);
}

/* A block, or a translation of the same digits, is meant to hide a number from some callers. It is a
 * mistake only if nobody is left. A block of a route pattern never is. */
static void check_target(struct search *s)
{
	struct audit *a = s->a;
	const char **first = NULL, *first_caller = NULL;
	size_t first_dialed = 0;
	bool reached = false;

	for (size_t i = 0; i < a->plan->callers_n + a->ways_n; i++) {
		const struct audit_caller *c = i < a->plan->callers_n ? &a->plan->callers[i] : NULL;
		const struct audit_way *way = c ? NULL : &a->ways[i - a->plan->callers_n];
		const char *const css[2] = { c ? c->css[0] : way->css, c ? c->css[1] : "" };
		const struct audit_device *phone = c ? keying_phone(a, c) : NULL;
		const char **row, *caller;

		if (!audit_reaches(a, css, s->target[PARTITION]) ||
		    (way && !audit_way_yields(way, sample(a, s->target[PATTERN], 0))))
			continue;
		row = hider_of_all(s, css, phone != NULL);
		reached = reached || !row;
		if (!row || (has_role(row, "b") && has_role(s->target, "r")))
			continue;
		caller = way ? way->name
			     : audit_format(a, "%s%s",
					    (phone ? phone : &a->devices[*c->devices])->is->name,
					    audit_login_text(a, c));
		if (!has_role(row, s->dialed < s->length ? "b" : "bt")) {
			report(s, row, caller);
			return;
		}
		first = row;
		first_caller = caller;
		first_dialed = s->dialed;
	}
	if (first && !reached && !leads_on(s, first)) {
		s->dialed = first_dialed;
		report(s, first, first_caller);
	}
}

struct audit_outcome audit_check_hidden(struct audit *a, const struct audit_subject *subject)
{
	struct search s = { .a = a };

	(void)subject;
	s.rows = audit_query(a, rows_sql, NULL, &s.n);
	for (const char **row = s.rows; row && row < s.rows + s.n * COLUMNS; row += COLUMNS)
		if (*row[URGENT] == '1' ||
		    (has_role(row, "urtb") && !cm_pattern_is_one(e164_plain(row[PATTERN]))))
			cm_trie_add(&s.suspects, row[PATTERN], (void *)row);
	for (size_t i = 0; s.rows && i < s.n; i++) {
		const char *number;

		s.target = s.rows + i * COLUMNS;
		if (!has_role(s.target, "dhprt") || strchr(s.target[PATTERN], '@'))
			continue;
		number = sample(a, s.target[PATTERN], 0);
		/* emergency-urgency reports an emergency number. */
		if (!is_suspected(&s, number) || is_dialed_as_emergency(a, number))
			continue;
		if (!s.registry)
			load(&s);
		check_target(&s);
	}
	for (struct audit_finding *k = a->findings; k; k = k->next)
		if (k->check == a->check && json_array_size(k->about) > 1)
			k->summary = audit_format(a, "%s It hides %s.", k->summary,
						  audit_some_names(a, k->about));
	cm_trie_free(&s.suspects);
	if (s.registry)
		cm_registry_destroy(&s.registry);
	return audit_outcome(s.finding, NULL);
}
