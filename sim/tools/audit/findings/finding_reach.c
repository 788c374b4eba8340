/* Findings that follow from search spaces, without a call: park numbers, and what trunks can dial. */
#include "sim/tools/audit/findings/check.h"

#include <stdlib.h>

#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/output/view.h"

/* Why the search space may reach other numbers than it does here, or NULL. */
static const char *space_doubt(const struct audit *a, const char *css)
{
	const char *doubt = css ? audit_unchecked(a, "searchspace", css) : NULL;

	return doubt ? doubt : audit_gap(a, css);
}

/* ---- call park ----------------------------------------------------------------------- */

struct parking {
	uint32_t nodes;	   /* that have a park number which the caller can reach */
	const char *doubt; /* about the other nodes */
};

/* By caller. */
void *audit_prepare_park(struct audit *a)
{
	struct parking *all = audit_alloc(a, a->plan->callers_n, sizeof(*all));
	size_t n;
	const char **row = audit_query(a,
				       "SELECT n.dnorpattern, p.name, c.ctiid FROM numplan n "
				       "JOIN callmanager c ON c.pkid = n.fkcallmanager "
				       "LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "
				       "WHERE n.tkpatternusage = 0",
				       NULL, &n);
	json_t *by_partition = audit_json_scratch(a, json_object());

	for (size_t i = 0; i < n; i++, row += 3)
		json_object_set_new_nocheck(
			by_partition, row[1],
			json_integer(json_integer_value(json_object_get(by_partition, row[1])) |
				     (audit_unchecked(a, "parknumber", row[0])
					      ? UINT32_MAX
					      : 1u << strtoul(row[2], NULL, 10))));
	for (size_t k = 0; n && k < a->plan->callers_n; k++)
		for (size_t i = 0; i < 2; i++) {
			const char *css = a->plan->callers[k].css[i];

			all[k].nodes |=
				(uint32_t)json_integer_value(json_object_get(by_partition, ""));
			AUDIT_EACH_OF (name, audit_partitions_of(a, css))
				all[k].nodes |= (uint32_t)json_integer_value(
					json_object_get(by_partition, json_string_value(name)));
			all[k].doubt = all[k].doubt ? all[k].doubt : space_doubt(a, css);
		}
	return all;
}

/* Adds the caller's phones that are at the node in that failure. */
static void add_phones(struct audit *a, struct audit_finding **finding,
		       const struct audit_failure *f, const struct audit_caller *c, unsigned node)
{
	for (size_t i = 0; i < c->devices_n; i++) {
		if (f->state->at[c->devices[i]] != node)
			continue;
		if (!*finding) {
			*finding = audit_finding_add(
				a, f->scope == AUDIT_PAIR ? AUDIT_PAIR : AUDIT_SITE, "park-missing",
				audit_node(a, node));
			(*finding)->summary =
				audit_format(a,
					     "Phones register with %s %s, and cannot park calls "
					     "there, because it has no park "
					     "number that they can reach.",
					     audit_node(a, node), audit_when(a, f));
		}
		audit_finding_failure(a, *finding, f);
		audit_finding_device(a, *finding, c->devices[i]);
	}
}

/* A phone parks a call with the numbers of the node at which it is registered. */
struct audit_outcome audit_check_park(struct audit *a, const struct audit_subject *s)
{
	const unsigned node = (unsigned)s->i;
	const struct parking *all = s->prepared;
	const struct audit_failure *first = NULL;
	struct audit_finding *finding = NULL;
	const char *doubt = NULL;

	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++) {
		for (size_t k = 0; !audit_is_local(f) && (!first || audit_is_like(first, f)) &&
				   k < a->plan->callers_n;
		     k++)
			if (all[k].doubt)
				doubt = audit_has(audit_callmanagers(a), node) ? all[k].doubt
									       : NULL;
			else if (all[k].nodes && !audit_has(all[k].nodes, node))
				add_phones(a, &finding, f, &a->plan->callers[k], node);
		first = first || !finding ? first : f;
	}
	if (!finding)
		return audit_outcome(NULL, doubt);
	finding->advice = "Give that CallManager its own range of park numbers.";
	audit_fix_menu(a, finding, "parknumber", "Add New", "Cisco Unified Communications Manager");
	return audit_failed(finding);
}

/* ---- what trunks can dial ------------------------------------------------------------ */

/* The numbers inside the cluster that each trunk or gateway can dial. A pattern with more
 * than X for wildcards is not compared with the prefix and the significant digits. */
#define INBOUND                                                                                    \
	"WITH inbound AS (SELECT d.name, d.tkclass, d.fkcallingsearchspace AS css, "               \
	"coalesce(x.prefixdn, d.gatewayprefixdn, '') AS prefix, "                                  \
	"coalesce(x.sigdigits, d.gatewaysigdigits) AS digits FROM device d "                       \
	"LEFT JOIN sipdevice x ON x.fkdevice = d.pkid WHERE d.tkclass IN (2, 18)), "               \
	"inside AS NOT MATERIALIZED (SELECT *, replace(ltrim(dnorpattern, '\\'), '.', '') AS dn "  \
	"FROM numplan "                                                                            \
	"WHERE tkpatternusage IN (2, 3, 7)), "                                                     \
	"reached AS NOT MATERIALIZED (SELECT * FROM inbound i, inside n WHERE "                    \
	"(n.fkroutepartition IS NULL "                                                             \
	"OR n.fkroutepartition IN (SELECT fkroutepartition FROM callingsearchspacemember "         \
	"WHERE fkcallingsearchspace = i.css)) AND (dn GLOB '*[![?]*' OR (length(dn) <= "           \
	"length(prefix) + digits "                                                                 \
	"AND prefix LIKE replace(substr(dn, 1, length(prefix)), 'X', '_')))) "

const char *audit_inbound_doubt(const struct audit *a, size_t way)
{
	const char *doubt = space_doubt(a, a->ways[way].css);

	return doubt ? doubt : a->plan->lacks_lines ? AUDIT_GAP : NULL;
}

struct audit_outcome audit_check_inbound(struct audit *a, const struct audit_subject *s)
{
	struct audit_finding *finding;
	size_t n;

	if (audit_inbound_doubt(a, s->i))
		return audit_not_checked(audit_inbound_doubt(a, s->i));
	audit_query(a, INBOUND "SELECT 1 FROM reached WHERE name = ?1 LIMIT 1", s->name, &n);
	if (n)
		return audit_passed();
	finding = audit_finding_add(a, AUDIT_SITE, "inbound-calls-fail", s->name);
	finding->summary = audit_format(a,
					"Calls from %s reach no number inside the cluster, "
					"given its search space and inbound digits.",
					s->name);
	finding->advice = "If it should take inbound calls, correct its search space, "
			  "significant digits and prefix.";
	audit_fix_menu(a, finding, a->ways[s->i].trunk ? "siptrunk" : "gateway", s->name,
		       "fkcallingsearchspace");
	return audit_failed(finding);
}

/* Why a number that no way can dial may be reachable all the same, or NULL. */
void *audit_prepare_inbound(struct audit *a)
{
	size_t n;

	for (size_t i = 0; i < a->ways_n; i++)
		if (audit_inbound_doubt(a, i))
			return (void *)sim_memory_text(a->memory, audit_inbound_doubt(a, i));
	audit_query(a, INBOUND "SELECT 1 FROM reached WHERE tkpatternusage = 3 LIMIT 1", NULL, &n);
	return n ? (void *)sim_memory_text(a->memory,
					   "only a translation can lead there, and an export does "
					   "not say which numbers a carrier sends")
		 : NULL;
}

struct audit_outcome audit_check_inbound_number(struct audit *a, const struct audit_subject *s)
{
	struct audit_finding *finding = audit_last_finding(a);
	size_t n;

	audit_query(a, INBOUND "SELECT 1 FROM reached WHERE dnorpattern = ?1 LIMIT 1",
		    a->numbers[s->i].pattern, &n);
	if (n || !a->ways_n || audit_is_emergency_number(a, s->name))
		return audit_passed();
	if (s->prepared)
		return audit_not_checked(s->prepared);
	audit_query(a, INBOUND "SELECT 1 FROM reached LIMIT 1", NULL, &n);
	if (!n)
		return audit_failed(audit_finding_of(a, "inbound-calls-fail", NULL, NULL));
	if (!finding) {
		finding = audit_finding_add(a, AUDIT_PAIR, "not-dialable-from-trunks", "trunks");
		finding->advice =
			"If outside callers need these numbers, add their partitions to the "
			"inbound search space.";
		audit_fix_menu(a, finding, "siptrunk", NULL, "fkcallingsearchspace");
	}
	audit_finding_about(finding, s->name);
	audit_add_name(finding->objects, s->name);
	finding->summary = audit_format(
		a, "No trunk or gateway can dial %s, given its search space and inbound digits.",
		audit_some_names(a, finding->about));
	return audit_failed(finding);
}

/* ---- partitions ---------------------------------------------------------------------- */

enum { PARTITION, EXAMPLE, IS_REACHED, MAY_BE_REACHED };

/* A hunt list reaches its members without a search space. */
const char audit_partition_sql[] =
	"WITH known AS (SELECT pkid FROM callingsearchspace WHERE name NOT IN "
	"(SELECT name FROM rehomeplaceholder WHERE kind = 'searchspace')) "
	"SELECT p.name, min(n.dnorpattern), p.pkid IN (SELECT fkroutepartition FROM "
	"callingsearchspacemember WHERE fkcallingsearchspace IN known), "
	"EXISTS (SELECT 1 FROM callingsearchspace WHERE pkid NOT IN known) OR NOT EXISTS (SELECT 1 "
	"FROM known) "
	"FROM numplan n JOIN routepartition p ON p.pkid = n.fkroutepartition "
	"WHERE n.tkpatternusage IN (0, 7) OR n.pkid IN (SELECT fknumplan FROM devicenumplanmap m "
	"JOIN device d ON d.pkid = m.fkdevice WHERE d.tkclass = 10 OR (d.tkclass = 1 AND "
	"m.numplanindex = 1 AND d.tkmodel <> 72 AND m.fknumplan NOT IN (SELECT fknumplan FROM "
	"linegroupnumplanmap))) GROUP BY 1";

struct audit_outcome audit_check_partition(struct audit *a, const struct audit_subject *s)
{
	struct audit_finding *finding;

	if (*s->row[IS_REACHED] == '1')
		return audit_passed();
	if (*s->row[MAY_BE_REACHED] == '1' || audit_gap(a, NULL))
		return audit_not_checked(
			"no known search space has them, but the configuration may lack some");
	finding = audit_finding_add(a, AUDIT_SITE, "partition-unreachable", s->name);
	finding->summary = audit_format(a,
					"No search space has partition %s, so nobody can call its "
					"numbers, such as %s.",
					s->row[PARTITION], s->row[EXAMPLE]);
	finding->advice = "Add the partition to the search spaces of the callers.";
	audit_fix_menu(a, finding, "searchspace", NULL, "members");
	return audit_failed(finding);
}
