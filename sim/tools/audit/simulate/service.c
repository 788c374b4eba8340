/* Selects the test calls that exercise patterns, voice mail pilots and the forwards of lines. */
#include "sim/tools/audit/simulate/service.h"

#include <string.h>
#include <sys/param.h>

#include "callmanager/route/dial_pattern.h"
#include "common/base/cause.h"
#include "common/base/discard.h"
#include "common/base/e164.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/tools/audit/output/view.h"

#define SAMPLES	   10
#define LIKE_SITES 2 /* so that one is left when the WAN of the other fails */

static struct audit_service *add(struct audit *a, struct audit_service service)
{
	struct audit_plan *plan = a->plan;

	plan->services = audit_grow(a, plan->services, plan->services_n, sizeof(service));
	plan->services[plan->services_n] = service;
	if (service.kind == AUDIT_TRANSLATION)
		audit_add_index(a, &plan->translations, plan->services_n);
	return &plan->services[plan->services_n++];
}

/* ---- patterns ------------------------------------------------------------------------ */

/* The pattern's own partition is searched alone, so that a class of service cannot block the call.
 * That does not suit a pattern that goes on in the caller's search spaces. */
static struct audit_service *add_pattern(struct audit *a, const struct audit_pattern *p,
					 const struct audit_caller *c, bool local)
{
	struct audit_service *s = add(
		a, (struct audit_service){
			   .kind = p->translation ? AUDIT_TRANSLATION : AUDIT_ROUTE,
			   .dial = audit_instance(a, p->pattern, 0),
			   .pattern = p,
			   .caller = c,
			   .local = local,
			   .css = { audit_partition_css(a, audit_partition(a, p->partition)), "" },
			   .pool = c ? c->pool : "" });

	if (c && p->originator && !*p->target)
		memcpy(s->css, c->css, sizeof(s->css));
	return s;
}

/* Returns how often this pair has been counted before. */
static json_int_t count(json_t *seen, const char *first, const char *second)
{
	json_t *row = json_object_get(seen, first);
	const json_int_t before = json_integer_value(json_object_get(row, second));

	if (!row)
		json_object_set_new_nocheck(seen, first, row = json_object());
	json_object_set_new_nocheck(row, second, json_integer(before + 1));
	return before;
}

/* The callers that reach each of audit.partitions. */
static struct audit_indexes *callers_by_partition(struct audit *a)
{
	struct audit_indexes *by;

	for (size_t i = 0; i < a->plan->patterns_n; i++)
		if (!a->plan->patterns[i].blocked && !a->plan->patterns[i].unchecked)
			audit_partition(a, a->plan->patterns[i].partition);
	by = audit_alloc(a, a->partitions_n, sizeof(*by));
	for (size_t i = 0; i < a->plan->callers_n; i++) {
		audit_add_index(a, by, i);
		for (size_t k = 0; k < 2; k++)
			AUDIT_EACH_OF (name, audit_partitions_of(a, a->plan->callers[i].css[k]))
				audit_add_index(
					a, &by[audit_known_partition(a, json_string_value(name))],
					i);
	}
	return by;
}

bool audit_has_local_group(struct audit *a, const char *route_list)
{
	size_t n;

	audit_query(
		a,
		"SELECT 1 FROM device d JOIN routelist l ON l.fkdevice = d.pkid JOIN routegroup g "
		"ON g.pkid = l.fkroutegroup WHERE d.name = ?1 AND g.islocalroutegroup = 't'",
		route_list, &n);
	return n > 0;
}

/* Branches with the same group reach a route alike, so that some of them stand for all. */
static bool is_new_caller(struct audit *a, json_t *seen, const char *target,
			  const struct audit_caller *c, bool local)
{
	if (local)
		return !count(json_object_get(seen, "pools"), target, c->pool);
	if (!audit_is_branch(c->site) || a->by_site)
		return !count(json_object_get(seen, "sites"), target, c->site->name);
	return !count(json_object_get(seen, "sites"), target, c->site->name) &&
	       count(json_object_get(seen, "groups"), target,
		     a->devices[c->devices[0]].pool->group->name) < LIKE_SITES;
}

/* Each pattern is called once. Each target is also called from the sites whose phones can reach it,
 * or from each pool if it has local route groups. */
static void list_pattern(struct audit *a, const struct audit_pattern *p,
			 const struct audit_indexes *callers, json_t *seen)
{
	const bool everywhere =
		*p->target && !count(json_object_get(seen, "partitions"), p->target, p->partition);
	const bool local = *p->target && audit_has_local_group(a, p->target);

	for (size_t i = 0; i < callers->n && (everywhere || !i); i++) {
		const struct audit_caller *c = &a->plan->callers[callers->of[i]];

		if ((everywhere && is_new_caller(a, seen, p->target, c, local)) || !i)
			add_pattern(a, p, c, local);
	}
	if (!callers->n)
		add_pattern(a, p, NULL, false)->skipped =
			local || (p->translation && p->originator)
				? "their result depends on the caller, and no phone can dial them"
				: NULL;
}

/* ---- finding a number that exercises a pattern --------------------------------------- */

/* A translation of a range is tried with a number that exists, if its last digits are kept. Returns
 * NULL if that cannot be told, and "" if no number of the range exists. */
static const char *existing_number(struct audit *a, const struct audit_service *s,
				   const char *result)
{
	const char *pattern = s->pattern->pattern, **row;
	const size_t fixed = strcspn(pattern, "X![?"), kept = strspn(pattern + fixed, "X");
	const size_t dialed = strlen(s->dial), length = strlen(result);
	size_t n;

	if (pattern[fixed + kept] || length < kept ||
	    strcmp(result + length - kept, s->dial + dialed - kept) != 0)
		return NULL;
	row = audit_query(
		a,
		audit_format(a,
			     "WITH spelling(start) AS (VALUES (?1), ('\\' || ?1)) "
			     "SELECT dnorpattern FROM spelling JOIN numplan ON dnorpattern "
			     "BETWEEN start AND start || '~' "
			     "WHERE length(ltrim(dnorpattern, '\\')) = %zu "
			     "ORDER BY dnorpattern GLOB '*[X![]*', 1 LIMIT 1",
			     length),
		audit_format(a, "%.*s", (int)(length - kept), result), &n);
	if (!n)
		return "";
	result = audit_instance(a, row[0], 0);
	return strlen(result) == length ? audit_format(a, "%.*s%s", (int)(dialed - kept), s->dial,
						       result + length - kept)
					: NULL;
}

bool audit_service_retry(struct audit *a, struct audit_service *s, const struct audit_call *call,
			 unsigned attempt)
{
	const struct audit_pattern *p = s->pattern;
	const bool wild = p && strpbrk(p->pattern, "X![?");
	const char *next = NULL;

	if (!p || (call->first_pattern == p && !(wild && call->unmatched && !call->forwards_n)))
		return false;
	if (call->first_pattern == p && call->pattern == p)
		next = existing_number(a, s, call->digits);
	if (next && (!*next || !strcmp(next, s->dial)))
		return false;
	if (!next)
		next = audit_instance(a, p->pattern, (attempt + 1) % SAMPLES);
	if (wild && attempt + 1 < SAMPLES) {
		s->dial = next;
		return true;
	}
	s->skipped = call->first_pattern == p ? "the numbers that were tried lead to no extension"
					      : "other patterns take the numbers that were tried";
	return false;
}

/* Takes the digits that the translation keeps from dn, and the others from the sample. */
bool audit_untranslate(const struct audit_service *s, const char *dn, char number[DB_DN])
{
	const struct audit_pattern *p = s->pattern;
	const char *rest = e164_plain(dn), *from_x = p->mask + strcspn(p->mask, "X");
	size_t start = strlen(s->dial), kept, dropped;
	struct discard discard;
	char masked[DB_DN];
	bool hash;

	if (strncmp(rest, p->prefix, strlen(p->prefix)) != 0)
		return false;
	rest += strlen(p->prefix);
	if (strlen(rest) == strlen(p->mask) &&
	    strncmp(rest, p->mask, (size_t)(from_x - p->mask)) != 0)
		return false; /* only saves time */
	discard_parse(&discard, p->discard);
	hash = discard.trailing_hash && start && s->dial[start - 1] == '#';
	start -= hash;
	dropped = discard.predot ? cm_pattern_predot(p->pattern, s->dial) : 0;
	kept = *p->mask ? MIN(strlen(from_x), strlen(rest)) : strlen(rest);
	start = !*p->mask ? dropped
			  : start - MIN(start, kept && strchr(p->pattern, '!') ? 1 : kept);
	if (snprintf(number, DB_DN, "%.*s%s#", (int)start, s->dial, rest + strlen(rest) - kept) >=
	    DB_DN)
		return false;
	number[start + kept] = '\0';
	if (*p->mask && (!cm_pattern_mask(masked, DB_DN, p->mask, number + MIN(dropped, start)) ||
			 strcmp(masked, rest) != 0))
		return false;
	number[start + kept] = hash ? '#' : '\0';
	return audit_matches(p->pattern, number);
}

bool audit_is_chained(const struct audit *a, size_t service)
{
	const struct audit_pattern *last =
		audit_service_call(a, audit_healthy(a), service)->pattern;

	return last && last != a->plan->services[service].pattern && last->translation;
}

/* ---- voice mail and forwards --------------------------------------------------------- */

/* A call without a pool would skip all local route groups. */
static const char *any_pool(const struct audit *a)
{
	return a->plan->callers_n ? a->plan->callers->pool : "";
}

static void list_voice_mail(struct audit *a)
{
	size_t n;
	const char **row =
		audit_query(a,
			    "SELECT v.directorynumber, s.name FROM voicemessagingpilot v LEFT JOIN "
			    "callingsearchspace s ON s.pkid = v.fkcallingsearchspace "
			    "WHERE v.directorynumber <> '' ORDER BY 1, 2",
			    NULL, &n);

	for (size_t i = 0; i < n; i++, row += 2)
		add(a, (struct audit_service){ .kind = AUDIT_VOICE_MAIL,
					       .dial = e164_plain(row[0]),
					       .css = { row[1], "" },
					       .pool = any_pool(a) });
}

/* Forward Unregistered matters when a WAN link fails. For each pool, one line stands for those whose
 * destinations have the same search space, length and first digit. */
static void list_remote_phones(struct audit *a)
{
	enum { DN, PARTITION, POOL, COLUMNS };
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT min(dn), partition, pool FROM (SELECT n.dnorpattern AS dn, r.name AS "
		"partition, "
		"p.name AS pool, coalesce(nullif(n.cfurintdestination, ''), n.cfurdestination) AS "
		"target, "
		"n.fkcallingsearchspace_cfurint AS inside, n.fkcallingsearchspace_cfur AS outside "
		"FROM numplan n JOIN devicenumplanmap m ON m.fknumplan = n.pkid "
		"JOIN device d ON d.pkid = m.fkdevice JOIN devicepool p ON p.pkid = d.fkdevicepool "
		"LEFT JOIN routepartition r ON r.pkid = n.fkroutepartition "
		"WHERE d.tkclass = 1 AND target <> '') "
		"GROUP BY pool, inside, outside, length(target), substr(target, 1, 1)",
		NULL, &n);

	for (; n; n--, row += COLUMNS) {
		const struct audit_site *site = audit_pool_site(a, row[POOL]);
		const struct audit_caller *c = NULL;

		AUDIT_EACH_INDEX (i, &a->sites->callers)
			if (!c && audit_reaches(a, a->plan->callers[i].css, row[PARTITION]))
				c = &a->plan->callers[i];
		if (c && site->wan && site != a->sites)
			add(a, (struct audit_service){ .kind = AUDIT_REMOTE_PHONE,
						       .dial = e164_plain(row[DN]),
						       .site = site,
						       .css = { c->css[0], c->css[1] },
						       .pool = c->pool });
	}
}

/* Lines with the same destination and search spaces share a call. Only Forward All uses those of its
 * line if it has none. The forwards that replace a route point's application have calls of their own. */
static void list_forwards(struct audit *a, const char *name)
{
	enum { DIAL, FIRST, SECOND, BORROWED, ROUTE_POINT, POOL, DEVICES, NAMES, PILOT, COLUMNS };
	const bool all = !strcmp(name, "cfa"), failure = !strcmp(name, "devicefailure");
	const char *column = failure ? "devicefailuredn" : audit_format(a, "%sdestination", name);
	const char *table = all ? "c" : "n";
	size_t n;
	const char **row = audit_query(
		a,
		audit_format(
			a,
			"SELECT %s, coalesce(f.name, l.name), iif(f.name IS NULL, s.name, ''), "
			"f.name IS NULL AND coalesce(l.name, s.name) NOT NULL, d.tkclass = 10, "
			"min(p.name), group_concat(DISTINCT iif(d.tkclass = 7, 'pilot ' || "
			"n.dnorpattern, d.name)), "
			"json_group_array(DISTINCT iif(d.tkclass = 7, NULL, d.name)), "
			"min(iif(d.tkclass = 7, n.dnorpattern, NULL)) FROM numplan n "
			"LEFT JOIN callforwarddynamic c ON c.fknumplan = n.pkid "
			"JOIN devicenumplanmap m ON m.fknumplan = n.pkid JOIN device d ON d.pkid = "
			"m.fkdevice LEFT JOIN devicepool p ON p.pkid = d.fkdevicepool "
			"LEFT JOIN callingsearchspace f ON f.pkid = %s.fkcallingsearchspace_%s "
			"LEFT JOIN callingsearchspace l ON l.pkid = "
			"n.fkcallingsearchspace_sharedlineappear "
			"LEFT JOIN callingsearchspace s ON s.pkid = d.fkcallingsearchspace "
			"WHERE %s <> '' AND %s.%svoicemailenabled IS NOT 't' "
			"GROUP BY 1, 2, 3, 4, 5 ORDER BY 1, 2, 3",
			column, table, name, column, table, failure ? "cfdf" : name),
		NULL, &n);
	const size_t before = a->plan->services_n;

	for (size_t i = 0; i < n; i++, row += COLUMNS) {
		struct audit_service s = { .kind = AUDIT_FORWARD,
					   .dial = row[DIAL],
					   .css = { row[FIRST], row[SECOND] },
					   .pool = *row[POOL] ? row[POOL] : any_pool(a),
					   .forward = column,
					   .devices = row[DEVICES],
					   .names = audit_json_scratch(
						   a, json_loads(row[NAMES], 0, NULL)),
					   .pilot = row[PILOT] };

		s.bare = *row[BORROWED] == '1' && !all;
		if (s.bare)
			s.css[0] = s.css[1] = "";
		if (*row[ROUTE_POINT] != '1' || !strncmp(name, "cfb", 3))
			add(a, s);
	}
	a->plan->forwards_n += a->plan->services_n - before;
}

void audit_list_services(struct audit *a)
{
	static const char *const forwards[] = { "cfa",	   "cfb",  "cfbint",  "cfna",
						"cfnaint", "cfur", "cfurint", "devicefailure" };
	json_t *seen =
		json_pack("{s:{}, s:{}, s:{}, s:{}}", "partitions", "pools", "sites", "groups");
	const struct audit_indexes *callers = callers_by_partition(a);

	for (const struct audit_pattern *p = a->plan->patterns;
	     p < a->plan->patterns + a->plan->patterns_n; p++)
		if (!p->blocked && !p->unchecked)
			list_pattern(a, p, &callers[audit_partition(a, p->partition)], seen);
	json_decref(seen);
	list_voice_mail(a);
	list_remote_phones(a);
	for (size_t i = 0; i < sizeof(forwards) / sizeof(forwards[0]); i++)
		list_forwards(a, forwards[i]);
}

/* ---- results ------------------------------------------------------------------------- */

bool audit_is_dead_end(const struct audit_call *call)
{
	return audit_call_lost(call) && (call->cause == CAUSE_CALL_UNALLOCATEDNUMBER ||
					 call->cause == CAUSE_CALL_NOROUTETODDESTINATION ||
					 call->cause == CAUSE_CALL_INVALIDNUMBERFORMAT ||
					 (!call->cause && call->forwards_n == AUDIT_FORWARDS_MAX));
}

bool audit_lacks_search_space(const struct audit_service *s, const struct audit_call *call)
{
	return s->bare && call->unmatched && !call->forwards_n && !call->pattern;
}

bool audit_service_lost(const struct audit *a, const struct audit_failure *f, size_t i)
{
	const struct audit_service *s = &a->plan->services[i];
	const struct audit_call *call = audit_service_call(a, f->state, i);

	if (!audit_call_lost(call) || (s->pattern && call->blocked))
		return false;
	if (s->site && f != s->site->wan)
		return false;
	/* Nobody at the main site may use a pattern that no phone can dial. */
	if (!audit_is_inside(f) && s->pattern && !s->caller)
		return false;
	return f->scope == AUDIT_HEALTHY ||
	       !audit_call_lost(audit_service_call(a, audit_healthy(a), i));
}
