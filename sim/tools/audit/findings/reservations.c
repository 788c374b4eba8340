/* What a finding must say about SRST, guesses, placeholders, assumed settings and emergency calls. */
#include "sim/tools/audit/findings/check.h"

#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

const struct audit_device *audit_nth_device(const struct audit *a,
					    const struct audit_finding *finding, size_t i)
{
	return audit_device(a, json_string_value(json_array_get(finding->devices, i)));
}

void audit_mention_srst(struct audit *a, struct audit_finding *finding,
			const struct audit_failure *f)
{
	size_t n = 0;

	for (size_t i = 0; i < json_array_size(finding->devices); i++)
		n += audit_in_srst(a, f->state,
				   (size_t)(audit_nth_device(a, finding, i) - a->devices));
	if (n)
		finding->summary = audit_format(
			a, "%s %s back to SRST, which provides only basic calls.", finding->summary,
			n == 1 ? "1 phone falls" : audit_format(a, "%zu phones fall", n));
}

/* ---- guesses ------------------------------------------------------------------------- */

static void make_conditional(struct audit *a, struct audit_finding *finding, const char *condition,
			     const char *settle)
{
	const char *s = finding->summary;
	const bool is_name = !strncmp(s, finding->subject, strlen(finding->subject));

	finding->summary = audit_format(a, "If %s, as assumed, then %c%s", condition,
					is_name ? *s : tolower((unsigned char)*s), s + 1);
	finding->settle =
		finding->settle ? audit_format(a, "%s %s", settle, finding->settle) : settle;
}

#define SETTLE_SITES "Say where the servers are with --site SITE=NODE,NODE."

void audit_mention_places(struct audit *a, struct audit_finding *finding, uint32_t nodes)
{
	const char *places = audit_assumed_places(a, nodes);

	finding->placed = true;
	if (places)
		make_conditional(a, finding, places, SETTLE_SITES);
}

static void mention_wan(struct audit *a, struct audit_finding *k)
{
	const struct audit_site *site = k->failures.n && !k->placed ? k->failures.of[0]->wan : NULL;

	if (site && site->nodes)
		audit_mention_places(a, k, site->nodes);
	else if (site)
		make_conditional(a, k, audit_format(a, "site %s has no server", site->name),
				 SETTLE_SITES);
}

void audit_mention_guess(struct audit *a, struct audit_finding *finding, const struct audit_dial *d)
{
	if (!audit_is_side_number(a, d))
		return;
	make_conditional(
		a, finding, audit_format(a, "%s is an emergency number", d->number),
		audit_format(a, "If it is one, give --dial %s.", audit_quoted(a, d->number)));
	finding->severity = AUDIT_NOTE;
	finding->emergency = false;
}

/* ---- incomplete exports -------------------------------------------------------------- */

const char *audit_placeholder(struct audit *a, const struct audit_pool *p)
{
	if (audit_unchecked(a, "devicepool", p->name))
		return audit_format(a, "device pool %s", p->name);
	if (p->group && audit_unchecked(a, "group", p->group->name))
		return audit_format(a, "group %s", p->group->name);
	return NULL;
}

/* `names` has the placeholder of each pool. */
static void mention_placeholders(struct audit *a, struct audit_finding *k, const char **names)
{
	const char *first = NULL, *text;
	size_t n = 0;

	for (size_t i = 0; i < json_array_size(k->devices); i++) {
		const char *name = names[audit_nth_device(a, k, i)->pool - a->pools];

		first = first ? first : name;
		n += name != NULL;
	}
	if (!n)
		return;
	text = audit_format(a,
			    "The redundancy of %s is unknown, because the export does not "
			    "define %s.",
			    audit_count(a, n, "device"), first);
	if (n < json_array_size(k->devices)) {
		k->summary = audit_format(a, "%s %s", k->summary, text);
		return;
	}
	k->summary = audit_format(a, "%s The import's placeholder does not keep %s in service.",
				  text, n == 1 ? "it" : "them");
	k->advice = "Import the device pools, CallManager groups and servers, and audit again.";
	k->undefined = true;
	json_array_clear(k->objects);
	for (size_t i = 0; i < n; i++)
		audit_add_name(k->objects, names[audit_nth_device(a, k, i)->pool - a->pools]);
	json_array_clear(k->commands);
	json_array_clear(k->cucm);
	audit_fix_menu(a, k, "Bulk Administration > Import/Export > Export", NULL, NULL);
	free(k->scenario);
	k->scenario = NULL;
	k->emergency = false;
}

/* Patterns for the kind of a finding, and for a setting that decides it. */
static const char *const dependencies[][2] = {
	{ "trunk-[io]n-*", "siptrunk.runonallnodes" },
	{ "route-list-[io]n-*", "routelist.runonallnodes" },
	{ "*call-lost", "*.runonallnodes" },
	{ "route-lost", "*.runonallnodes" },
	{ "*-empty", "route*.members" },
	{ "hunt-pilot-*", "[hl]*.members" },
	{ "no-failure-forward", "*.cfnadestination" },
	{ "internal-forward-only", "*.cfnadestination" },
	{ "*-fail*", "*.fkcallingsearchspace*" },
	{ "not-dialable-*", "*.fkcallingsearchspace" },
	{ "route-pattern-fails", "routepattern.destination" },
	{ "site-without-srst", "devicepool.fksrst" },
};

static void qualify(struct audit *a, struct audit_finding *k, const char **settings, size_t n)
{
	if ((strstr(k->kind, "forward") || strstr(k->kind, "ping") || strstr(k->kind, "inbound")) &&
	    audit_unchecked(a, "database", "earlier import"))
		k->summary = audit_format(a,
					  "%s If an older Rehome imported this database, import "
					  "the export again first.",
					  k->summary);
	for (size_t i = 0; i < sizeof(dependencies) / sizeof(dependencies[0]); i++)
		for (size_t s = 0; s < n && fnmatch(dependencies[i][0], k->kind, 0) == 0; s++)
			if (fnmatch(dependencies[i][1], settings[s], 0) == 0) {
				k->summary = audit_format(a,
							  "%s This assumes the default for %s, "
							  "which the export lacks.",
							  k->summary, settings[s]);
				return;
			}
}

/* ---- phones without service ---------------------------------------------------------- */

/* By device: whether it may be able to make emergency calls on the healthy cluster. */
static bool *emergency_callers(struct audit *a, const char **placeholders)
{
	const struct audit_plan *plan = a->plan;
	bool *can_call = audit_alloc(a, a->devices_n, sizeof(bool));

	for (const struct audit_caller *c = plan->callers; c < plan->callers + plan->callers_n; c++)
		for (size_t k = 0;
		     k < plan->dials_n && !placeholders[a->devices[c->devices[0]].pool - a->pools];
		     k++)
			for (size_t i = 0; plan->dials[k].emergency && i < c->devices_n; i++) {
				const enum audit_reach reach =
					audit_reach(a, audit_healthy(a), c, c->devices[i], k);

				can_call[c->devices[i]] |=
					reach == AUDIT_WORKS || reach == AUDIT_UNKNOWN;
			}
	return can_call;
}

static bool silences(const struct audit *a, const struct audit_finding *k, const bool *can_call)
{
	for (size_t n = 0; n < json_array_size(k->devices); n++) {
		const size_t i = (size_t)(audit_nth_device(a, k, n) - a->devices);

		AUDIT_EACH_FAILURE (f, k->failures)
			if (can_call[i] && !f->step && !audit_at(a, f->state, i) &&
			    !audit_in_srst(a, f->state, i))
				return true;
	}
	return false;
}

void audit_add_reservations(struct audit *a)
{
	const char **names = (const char **)audit_alloc(a, a->pools_n, sizeof(*names));
	const bool guessed = audit_assumed_places(a, UINT32_MAX) != NULL;
	size_t n;
	const char **settings =
		audit_query(a, "SELECT name FROM rehomeunchecked WHERE kind = 'setting'", NULL, &n);
	const bool *can_call;

	for (size_t i = 0; i < a->pools_n; i++)
		names[i] = audit_placeholder(a, &a->pools[i]);
	can_call = emergency_callers(a, names);
	for (struct audit_finding *k = a->findings; k; k = k->next) {
		if (k->check->registration)
			mention_placeholders(a, k, names);
		if (k->check->registration && silences(a, k, can_call)) {
			k->emergency = true;
			k->summary = audit_format(
				a, "%s Phones without service cannot make emergency calls.",
				k->summary);
		}
		if (guessed)
			mention_wan(a, k);
		qualify(a, k, settings, n);
	}
}
