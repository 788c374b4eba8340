/* Findings about route points whose calls are lost when their application or a server fails. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

#define WORDS_MAX 20

/* A number, and the partition in which it is found. */
struct destination {
	const char *number, *partition;
};

struct change {
	const char *words[WORDS_MAX];
	size_t n;
};

/* ---- choosing a destination ---------------------------------------------------------- */

/* The best match for the number in any partition. */
static struct destination locate(struct audit *a, const char *number)
{
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT p.name FROM numplan n JOIN routepartition p ON p.pkid = n.fkroutepartition "
		"WHERE n.blockenable = 'f' AND n.tkpatternusage IN (2, 3, 7) AND ?1 GLOB "
		"replace(replace(replace(replace(n.dnorpattern, '\\', ''), '.', ''), 'X', "
		"'[0-9]'), "
		"'!', '*') ORDER BY n.dnorpattern GLOB '*[X![]*', p.name LIMIT 1",
		number, &n);

	return n ? (struct destination){ number, row[0] } : (struct destination){ 0 };
}

static bool survives(const struct audit *a, size_t device, enum audit_scope scope)
{
	if (scope == AUDIT_SITE && audit_is_branch(a->devices[device].phone_site))
		return false;
	for (const struct audit_failure *f = a->failures;
	     f < a->failures + a->failures_n && f->scope <= scope; f++)
		if (!audit_at(a, f->state, device))
			return false;
	return true;
}

static struct destination first_line(struct audit *a, const struct audit_device *d)
{
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT replace(n.dnorpattern, '\\', ''), p.name FROM device d "
		"JOIN devicenumplanmap m ON m.fkdevice = d.pkid JOIN numplan n ON n.pkid = "
		"m.fknumplan "
		"LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition WHERE d.name = ?1 "
		"AND n.dnorpattern NOT GLOB '*[X![]*' AND NOT EXISTS (SELECT 1 FROM "
		"callforwarddynamic WHERE fknumplan = n.pkid AND cfadestination <> '') "
		"ORDER BY m.numplanindex LIMIT 1",
		d->is->name, &n);

	return n ? (struct destination){ row[0], row[1] } : (struct destination){ 0 };
}

/* A phone that survives as much as possible, preferably in the route point's pool. */
static struct destination suggest(struct audit *a, const struct audit_number *n)
{
	for (int scope = AUDIT_SITE; scope >= AUDIT_HEALTHY; scope--)
		for (int anywhere = 0; anywhere < 2; anywhere++)
			for (size_t i = 0; i < a->devices_n; i++) {
				const struct audit_device *d = &a->devices[i];
				struct destination to;

				if (d->is->kind != SIM_PHONE || sim_device_is_voice_mail(d->is) ||
				    (!anywhere && d->pool != n->device->pool) ||
				    !survives(a, i, (enum audit_scope)scope))
					continue;
				to = first_line(a, d);
				if (to.number)
					return to;
			}
	return (struct destination){ "NUMBER", "" };
}

/* The narrowest search space that has the partition; adds one if there is none. */
static const char *search_space(struct audit *a, struct audit_finding *finding,
				const char *partition)
{
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT s.name FROM callingsearchspace s "
		"JOIN callingsearchspacemember m ON m.fkcallingsearchspace = s.pkid "
		"JOIN routepartition p ON p.pkid = m.fkroutepartition WHERE p.name = ?1 "
		"ORDER BY (SELECT count(*) FROM callingsearchspacemember "
		"WHERE fkcallingsearchspace = s.pkid), m.sortorder, s.name LIMIT 1",
		partition, &n);
	const char *name = n ? row[0] : audit_format(a, "%s-forwarding", partition);

	if (!n)
		AUDIT_FIX(a, finding, "add", "searchspace", name, partition);
	return name;
}

/* ---- the fix ------------------------------------------------------------------------- */

static void set(struct change *c, const char *option, const char *value)
{
	c->words[c->n++] = option;
	c->words[c->n++] = value;
}

/* The destination of whichever forward works when the application fails. */
static struct destination working_forward(struct audit *a, const struct audit_number *n)
{
	const struct audit_forwarding *calls = &a->forwarding[n - a->numbers];
	const struct audit_call *works =
		calls->later.ringing_n || calls->later.way ? &calls->later : &calls->waiting;
	struct destination to = { 0 };

	if (audit_call_lost(&calls->later) != audit_call_lost(&calls->waiting) &&
	    works->forwards_n) {
		to = locate(a, works->forwards[0]);
		to = (struct destination){ works->forwards[0], to.number ? to.partition : "" };
	}
	return to;
}

/* Keeps the configured destination if only its search space is wrong. */
static struct destination repair(struct audit *a, struct audit_finding *finding,
				 const struct audit_number *n, const char *configured,
				 const struct audit_call *call)
{
	struct destination to = { 0 };

	if (*configured && call->unmatched && call->forwards_n == 1)
		to = locate(a, configured);
	if (!to.number) {
		to = working_forward(a, n);
		to = to.number ? to : suggest(a, n);
		finding->doubtful |= !locate(a, to.number).number;
		finding->label = audit_format(a, "Forward its calls to %s", to.number);
		finding->advice = audit_format(
			a,
			"Forward it to a hunt pilot or phone that stays in service. The command "
			"uses %s; substitute the number that should take these calls.",
			to.number);
	} else if (!finding->advice) {
		finding->advice = audit_format(
			a, "Give the forward a search space that includes partition %s.",
			to.partition);
	}
	return to;
}

static void fix(struct audit *a, struct audit_finding *finding, const struct audit_number *n,
		const struct audit_call *later, const struct audit_call *waiting)
{
	struct change c = { { "change", "number", audit_key(a, n->pattern, n->partition) }, 3 };
	struct destination to;
	const char *css;

	if (*n->cfa) { /* it comes before the other forwards */
		to = repair(a, finding, n, n->cfa, later ? later : waiting);
		set(&c, "--cfa", to.number);
		if (*to.partition)
			set(&c, "--cfa-css", search_space(a, finding, to.partition));
		later = waiting = NULL;
	}
	if (later) {
		to = repair(a, finding, n, n->cfna, later);
		if (strcmp(to.number, n->cfna) != 0 || !*to.partition) {
			set(&c, "--cfna", to.number);
			set(&c, "--cfna-int", to.number);
		}
		if (*to.partition) {
			css = search_space(a, finding, to.partition);
			set(&c, "--cfna-css", css);
			set(&c, "--cfna-int-css", css);
		}
	}
	/* Without a destination of its own, forward on failure follows forward on no answer. */
	if (waiting && (*n->cfof || !later)) {
		to = repair(a, finding, n, n->cfof, waiting);
		if (strcmp(to.number, n->cfof) != 0 || !*to.partition)
			set(&c, "--cfof", to.number);
		if (*to.partition)
			set(&c, "--cfof-css", search_space(a, finding, to.partition));
	}
	finding->label = finding->label ? finding->label : "Set a working forward";
	audit_fix(a, finding, c.words);
}

static const char *internal_search_space(struct audit *a, const struct audit_number *number)
{
	size_t n;
	const char **row =
		audit_query(a,
			    "SELECT s.name FROM numplan n JOIN callingsearchspace s "
			    "ON s.pkid = n.fkcallingsearchspace_cfnaint "
			    "LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "
			    "WHERE n.dnorpattern || '/' || coalesce(p.name, '') = ?1",
			    audit_format(a, "%s/%s", number->pattern, number->partition), &n);

	return n ? row[0] : "";
}

/* Keeps the external destination if only its search space is wrong. */
static void fix_external(struct audit *a, struct audit_finding *finding, struct change *c,
			 const struct audit_number *n, const struct audit_forwarding *calls,
			 bool alone)
{
	const struct audit_call *call = &calls->external;
	const char *instead = calls->later.forwards[0];
	struct destination to = { 0 };

	if (*n->cfna_external && call->unmatched && call->forwards_n == 1)
		to = locate(a, n->cfna_external);
	if (to.number) {
		finding->advice = audit_format(
			a, "Give the forward a search space that includes partition %s.",
			to.partition);
	} else {
		set(c, "--cfna", instead);
		to = locate(a, instead);
	}
	/* --cfna-css also sets the internal search space, so the command repeats the current one. That
	 * would undo the fix of another finding about this forward. */
	if (to.number)
		set(c, alone ? "--cfna-css" : "--fkcallingsearchspace_cfna",
		    search_space(a, finding, to.partition));
	audit_menu_of_command(a, finding, c->words);
	if (to.number && alone)
		set(c, "--cfna-int-css", internal_search_space(a, n));
	audit_add_command(a, finding, c->words);
}

/* ---- the findings -------------------------------------------------------------------- */

static struct audit_finding *add(struct audit *a, const struct audit_number *n, const char *kind)
{
	struct audit_finding *finding =
		audit_finding_add(a, AUDIT_SINGLE, kind, n->device->is->name);

	finding->severity = AUDIT_WARNING;
	json_array_append(finding->devices, n->device->name);
	audit_finding_about(finding, audit_format(a, "%s %s%s%s", finding->subject, n->dial,
						  *n->partition ? "/" : "", n->partition));
	return finding;
}

static struct audit_finding *check_application_failure(struct audit *a,
						       const struct audit_number *n)
{
	const struct audit_forwarding *calls = &a->forwarding[n - a->numbers];
	const struct audit_call *later = audit_call_lost(&calls->later) ? &calls->later : NULL;
	const struct audit_call *waiting =
		audit_call_lost(&calls->waiting) ? &calls->waiting : NULL;
	struct audit_finding *finding;

	if (!later && !waiting)
		return NULL;
	finding = add(a, n, "no-failure-forward");
	finding->emergency = audit_is_emergency_number(a, n->dial);
	finding->summary = audit_format(
		a,
		"Route point %s has no working failure forward: when its application fails, a %s "
		"to %s %s.",
		n->device->is->name,
		!waiting ? "new call"
		: later	 ? "call"
			 : "ringing call",
		n->dial, audit_call_text(a, n, later ? later : waiting));
	fix(a, finding, n, later, waiting);
	if ((!later || later->blocked) && (!waiting || waiting->blocked) &&
	    audit_unchecked(a, "database", "earlier import")) {
		finding->severity = AUDIT_NOTE;
		finding->kind = "forward-leaves-cluster";
		finding->advice = audit_format(a, "Import the export again. If this remains: %s",
					       finding->advice);
	}
	audit_scenario_call(a, finding, NULL, n);
	return finding;
}

/* With `external`, calls from a trunk count too. */
static struct audit_finding *check_server_failures(struct audit *a, const struct audit_number *n,
						   bool external)
{
	size_t index = (size_t)(n - a->numbers);
	struct audit_finding *finding = NULL;

	for (const struct audit_failure *f = a->failures;
	     f < a->failures + a->failures_n && f->scope <= AUDIT_SITE; f++) {
		const bool outside =
			external && !audit_call_lost(audit_number_call(a, f->state, index, false));
		const struct audit_call *call = audit_number_call(a, f->state, index, outside);

		if (!audit_call_lost(call))
			continue;
		if (!finding) {
			finding = add(a, n, "forward-out-of-service");
			finding->summary = audit_format(
				a, "Route point %s loses calls %s: a call to %s%s %s.",
				n->device->is->name, audit_when(a, f), n->dial,
				outside ? " from a trunk" : "", audit_call_text(a, n, call));
			fix(a, finding, n, call, NULL);
			finding->advice = audit_format(a,
						       "Fix the other findings about this failure "
						       "first. If this one remains: %s",
						       finding->advice);
			finding->cause = audit_finding_of(a, "group-", NULL, f);
			if (audit_is_inside(f) && !outside)
				audit_scenario_call(a, finding, f, n);
		}
		audit_finding_failure(a, finding, f);
		if (f->scope == AUDIT_HEALTHY)
			break;
	}
	return finding;
}

static struct audit_finding *check_external_calls(struct audit *a, const struct audit_number *n,
						  bool alone)
{
	const struct audit_forwarding *calls = &a->forwarding[n - a->numbers];
	struct change c = { { "change", "number", audit_key(a, n->pattern, n->partition) }, 3 };
	struct audit_finding *finding = add(a, n,
					    calls->external.forwards_n ? "external-forward-fails"
								       : "internal-forward-only");

	finding->summary = calls->external.forwards_n
				   ? audit_format(a,
						  "Route point %s loses calls from outside when "
						  "its application has "
						  "failed: a call to %s %s.",
						  n->device->is->name, n->dial,
						  audit_call_text(a, n, &calls->external))
				   : audit_format(a,
						  "Route point %s forwards only internal calls "
						  "when its application has "
						  "failed, so calls to %s from outside are lost.",
						  n->device->is->name, n->dial);
	finding->advice = "Forward external calls to the same number as internal ones.";
	if (calls->later.forwards_n)
		fix_external(a, finding, &c, n, calls, alone);
	else
		audit_fix_menu(a, finding, "number", c.words[2], "cfnadestination");
	audit_scenario_external_call(a, finding, n, c.words[2]);
	return finding;
}

struct audit_outcome audit_check_route_point(struct audit *a, const struct audit_subject *s)
{
	const struct audit_number *n = &a->numbers[s->i];
	const struct audit_forwarding *calls = &a->forwarding[s->i];
	const bool external = audit_call_lost(&calls->external);
	struct audit_finding *finding = check_application_failure(a, n);

	if (!finding) {
		finding = check_server_failures(a, n, !external);
		finding = external ? check_external_calls(a, n, !finding) : finding;
	}
	return audit_outcome(finding, calls->later.unchecked	  ? calls->later.unchecked
				      : calls->external.unchecked ? calls->external.unchecked
				      : calls->waiting.unchecked  ? calls->waiting.unchecked
				      : !n->device->owner
					      ? "no application can open their route point"
					      : audit_number_doubt(a, s->i));
}
