/* Selects the test calls that exercise patterns, voice mail pilots and the forwards of lines. */
#include "sim/tools/audit/service.h"

#include <string.h>

#include "common/base/cause.h"
#include "common/base/e164.h"

#define SAMPLES 10

static struct audit_service *add(struct audit *a, struct audit_service service)
{
	struct audit_plan *plan = a->plan;

	if (!(plan->services_n & (plan->services_n - 1))) {
		void *more = audit_alloc(a, 2 * plan->services_n, sizeof(service));

		if (plan->services_n)
			memcpy(more, plan->services, plan->services_n * sizeof(service));
		plan->services = more;
	}
	plan->services[plan->services_n] = service;
	return &plan->services[plan->services_n++];
}

/* ---- patterns ------------------------------------------------------------------------ */

/* The pattern's own partition is searched alone, so that a class of service cannot block the call.
 * That does not suit a pattern that goes on in the caller's search spaces. */
static void add_pattern(struct audit *a, const struct audit_pattern *p,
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
}

/* Returns false if the key was there already. */
static bool is_new(struct audit *a, json_t *seen, const char *first, const char *second)
{
	const char *key = audit_format(a, "%s\n%s", first, second);

	return !json_object_get(seen, key) && !json_object_set_new_nocheck(seen, key, json_true());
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

/* Each pattern is called once. Each target is also called from each site whose phones can reach it,
 * or from each pool if it has local route groups. */
static void list_pattern(struct audit *a, const struct audit_pattern *p, json_t *seen)
{
	const struct audit_plan *plan = a->plan;
	const bool everywhere =
		*p->target && is_new(a, seen, p->target, audit_key(a, "", p->partition));
	const bool local = *p->target && audit_has_local_group(a, p->target);
	bool called = false;

	for (const struct audit_caller *c = plan->callers;
	     c < plan->callers + plan->callers_n && (everywhere || !called); c++) {
		if (!audit_reaches(a, c->css, p->partition))
			continue;
		if ((everywhere && is_new(a, seen, p->target, local ? c->pool : c->site)) ||
		    !called)
			add_pattern(a, p, c, local);
		called = true;
	}
	if (!called && (local || (p->translation && p->originator)))
		audit_not_checked(a, "patterns", audit_key(a, p->pattern, p->partition),
				  "their result depends on the caller, and no phone can dial them");
	else if (!called)
		add_pattern(a, p, NULL, false);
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
	row = audit_query(a,
			  "SELECT dnorpattern FROM numplan WHERE ltrim(dnorpattern, '\\') LIKE ?1 "
			  "ORDER BY dnorpattern GLOB '*[X![]*', 1 LIMIT 1",
			  audit_format(a, "%.*s%.*s", (int)(length - kept), result, (int)kept,
				       "__________________________________________________"),
			  &n);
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
	s->skipped = true;
	audit_not_checked(a, "patterns", audit_key(a, p->pattern, p->partition),
			  call->first_pattern == p
				  ? "the numbers that were tried lead to no extension"
				  : "other patterns take the numbers that were tried");
	return false;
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
			    "callingsearchspace s ON s.pkid = v.fkcallingsearchspace WHERE "
			    "v.directorynumber <> '' "
			    "ORDER BY 1, 2",
			    NULL, &n);

	for (size_t i = 0; i < n; i++, row += 2)
		add(a, (struct audit_service){ .kind = AUDIT_VOICE_MAIL,
					       .dial = e164_plain(row[0]),
					       .css = { row[1], "" },
					       .pool = any_pool(a) });
}

/* Lines with the same destination and search spaces share a call. A forward without a search space
 * uses those of its line here, but none in CUCM, unless it is Forward All; both ways are called. The
 * forwards that replace a route point's application have calls of their own. */
static void list_forwards(struct audit *a, const char *name)
{
	enum { DIAL, FIRST, SECOND, BORROWED, ROUTE_POINT, POOL, DEVICES, COLUMNS };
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
			"n.dnorpattern, d.name)) FROM numplan n "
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
					   .devices = row[DEVICES] };

		if (*row[ROUTE_POINT] != '1' || !strncmp(name, "cfb", 3))
			add(a, s);
		s.css[0] = s.css[1] = "";
		s.bare = true;
		if (*row[BORROWED] == '1' && !all)
			add(a, s);
	}
	a->plan->forwards_n += a->plan->services_n - before;
}

void audit_list_services(struct audit *a)
{
	static const char *const forwards[] = { "cfa",	   "cfb",  "cfbint",  "cfna",
						"cfnaint", "cfur", "cfurint", "devicefailure" };
	json_t *seen = json_object();

	for (size_t i = 0; i < a->plan->patterns_n; i++)
		if (!a->plan->patterns[i].blocked && !a->plan->patterns[i].unchecked)
			list_pattern(a, &a->plan->patterns[i], seen);
	json_decref(seen);
	list_voice_mail(a);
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

bool audit_service_lost(const struct audit *a, const struct audit_failure *f, size_t i)
{
	const struct audit_service *s = &a->plan->services[i];
	const struct audit_call *call = &f->state->services[i];

	if (!audit_call_lost(call) || (s->pattern && call->blocked) ||
	    (s->bare && (!call->unmatched || call->forwards_n || call->pattern)))
		return false;
	/* Nobody at the main site may use a pattern that no phone can dial. */
	if (f->wan && s->pattern && !s->caller)
		return false;
	return f->scope == AUDIT_HEALTHY || !audit_call_lost(&audit_healthy(a)->services[i]);
}
