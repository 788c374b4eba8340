/* The dial plan as the audit needs it: patterns, search spaces, and what an import left unknown. */
#include "sim/tools/audit/simulate/service.h"

#include <stdio.h>
#include <string.h>

#include "common/base/e164.h"
#include "sim/tools/audit/output/view.h"

#define KEY_SIZE 600

static char *key_of(char key[KEY_SIZE], const char *kind, const char *name, const char *partition)
{
	snprintf(key, KEY_SIZE, "%s\n%s\n%s", kind, e164_plain(name), partition ? partition : "");
	return key;
}

static json_t *find(const struct audit *a, const char *kind, const char *name,
		    const char *partition)
{
	char key[KEY_SIZE];

	return json_object_get(a->plan->index, key_of(key, kind, name, partition));
}

static void enter(struct audit *a, const char *kind, const char *name, const char *partition,
		  json_t *value)
{
	char key[KEY_SIZE];

	json_object_set_new_nocheck(a->plan->index, key_of(key, kind, name, partition), value);
}

/* Each row of the query has a kind, a name, a partition and a text. */
static void enter_rows(struct audit *a, const char *sql)
{
	size_t n;
	const char **row = audit_query(a, sql, NULL, &n);

	for (size_t i = 0; i < n; i++, row += 4)
		enter(a, row[0], row[1], row[2], json_string_nocheck(row[3]));
}

const struct audit_pattern *audit_pattern(const struct audit *a, const char *pattern,
					  const char *partition)
{
	const json_t *index = find(a, "pattern", pattern, partition);

	return index ? &a->plan->patterns[json_integer_value(index)] : NULL;
}

const char *audit_unchecked(const struct audit *a, const char *kind, const char *name)
{
	return json_string_value(find(a, kind, name, NULL));
}

bool audit_has_voice_mail(const struct audit *a, const char *number, const char *partition,
			  bool external)
{
	return find(a, external ? "external mail" : "internal mail", number, partition) != NULL;
}

const json_t *audit_partitions_of(const struct audit *a, const char *css)
{
	return find(a, "members", css, NULL);
}

bool audit_reaches(const struct audit *a, const char *const css[2], const char *partition)
{
	return !*partition || audit_lists(audit_partitions_of(a, css[0]), partition) ||
	       audit_lists(audit_partitions_of(a, css[1]), partition);
}

const char *audit_gap(const struct audit *a, const char *css)
{
	return a->plan->lacks_patterns || (css && find(a, "gap", css, NULL)) ? AUDIT_GAP : NULL;
}

const char *audit_key(struct audit *a, const char *pattern, const char *partition)
{
	return *partition ? audit_format(a, "%s/%s", pattern, partition) : pattern;
}

size_t audit_known_partition(const struct audit *a, const char *partition)
{
	return (size_t)json_integer_value(find(a, "own css", "", partition));
}

size_t audit_partition(struct audit *a, const char *partition)
{
	const json_t *index = find(a, "own css", "", partition);

	if (index)
		return (size_t)json_integer_value(index);
	enter(a, "own css", "", partition, json_integer((json_int_t)a->partitions_n));
	a->partitions[a->partitions_n] = partition;
	return a->partitions_n++;
}

const char *audit_partition_css(struct audit *a, size_t partition)
{
	return partition ? audit_format(a, AUDIT_NAME "-%zu", partition) : "";
}

const char *audit_instance(struct audit *a, const char *pattern, unsigned digit)
{
	char number[DB_DN];

	sim_pattern_instance(pattern, digit, number);
	return sim_memory_text(a->memory, number);
}

/* ---- reading ------------------------------------------------------------------------- */

/* A list is as uncertain as the groups that it can use. */
static const char unchecked_sql[] =
	"WITH unknown AS (SELECT kind, name, reason FROM rehomeunchecked UNION ALL "
	"SELECT kind, name, 'the export does not define ' || name FROM rehomeplaceholder) "
	"SELECT kind, name, '', reason FROM unknown UNION ALL "
	"SELECT 'huntlist', d.name, '', u.reason FROM unknown u "
	"JOIN linegroup g ON u.kind = 'linegroup' AND g.name = u.name "
	"JOIN routelist l ON l.fklinegroup = g.pkid JOIN device d ON d.pkid = l.fkdevice UNION ALL "
	"SELECT 'routelist', d.name, '', u.reason FROM unknown u "
	"JOIN routegroup g ON u.kind = 'routegroup' AND g.name = u.name "
	"JOIN routelist l ON l.fkroutegroup = g.pkid OR l.fkroutegroup IN (SELECT "
	"fkroutegroup_local FROM devicepoolroutegroupmap WHERE fkroutegroup = g.pkid) "
	"JOIN device d ON d.pkid = l.fkdevice";

#define MAIL_SQL(kind, flags)                                                                      \
	"SELECT '" kind "', n.dnorpattern, p.name, '' FROM numplan n "                             \
	"LEFT JOIN callforwarddynamic c ON c.fknumplan = n.pkid "                                  \
	"LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition WHERE 't' IN "                  \
	"(c.cfavoicemailenabled, n.cfnavoicemailenabled, n.cfurvoicemailenabled" flags ")"

/* The audit's cluster has ! in place of @, and blocks such a pattern, so that it wins its matches. */
static const char patterns_sql[] =
	"SELECT n.dnorpattern, p.name, n.description, d.name, s.name, n.tkpatternusage = 3, "
	"n.blockenable = 't', n.useoriginatorcss = 't' OR n.tkpatternusage = 5, u.reason, "
	"'t' IN (n.authorizationcoderequired, n.clientcoderequired), "
	"EXISTS (SELECT 1 FROM rehomeaxl WHERE owner = n.pkid "
	"AND element = 'isEmergencyServiceNumber' AND value IN ('t', 'true')), "
	"(SELECT name FROM digitdiscardinstruction WHERE pkid = n.fkdigitdiscardinstruction), "
	"n.calledpartytransformationmask, n.prefixdigitsout "
	"FROM numplan n LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "
	"LEFT JOIN devicenumplanmap m ON m.fknumplan = n.pkid "
	"LEFT JOIN device d ON d.pkid = m.fkdevice "
	"LEFT JOIN callingsearchspace s ON s.pkid = n.fkcallingsearchspace_translation "
	"LEFT JOIN rehomeunchecked u ON u.kind = iif(n.tkpatternusage = 3, 'translation', "
	"'routepattern') AND u.name = n.dnorpattern AND u.partition = coalesce(p.name, '') "
	"WHERE n.tkpatternusage IN (3, 5) UNION ALL "
	"SELECT name, partition, '', '', '', kind = 'translation', 0, 0, reason, 0, 0, '', '', '' "
	"FROM rehomeunchecked WHERE kind IN ('routepattern', 'translation') "
	"AND name LIKE '%@%' ORDER BY 1, 2";

static void read_patterns(struct audit *a)
{
	enum {
		PATTERN,
		PARTITION,
		TEXT,
		TARGET,
		CSS,
		TRANSLATION,
		BLOCKED,
		ORIGINATOR,
		WHY,
		CODE,
		EMERGENCY,
		DISCARD,
		MASK,
		PREFIX,
		N
	};
	struct audit_plan *plan = a->plan;
	const char **row = audit_query(a, patterns_sql, NULL, &plan->patterns_n);

	plan->patterns = audit_alloc(a, plan->patterns_n, sizeof(*plan->patterns));
	for (size_t i = 0; i < plan->patterns_n; i++, row += N) {
		char *known = (char *)sim_memory_text(a->memory, row[PATTERN]);

		plan->patterns[i] = (struct audit_pattern){
			.pattern = row[PATTERN],
			.partition = row[PARTITION],
			.description = row[TEXT],
			.target = row[TARGET],
			.css = row[CSS],
			.discard = row[DISCARD],
			.mask = row[MASK],
			.prefix = row[PREFIX],
			.translation = *row[TRANSLATION] == '1',
			.blocked = *row[BLOCKED] == '1',
			.originator = *row[ORIGINATOR] == '1',
			.needs_code = *row[CODE] == '1',
			.emergency = *row[EMERGENCY] == '1',
			.unchecked = *row[WHY] ? row[WHY] : NULL,
		};
		if (strchr(known, '@')) {
			*strchr(known, '@') = '!';
			plan->has_macro = true;
		}
		enter(a, "pattern", known, row[PARTITION], json_integer((json_int_t)i));
	}
}

static void read_search_spaces(struct audit *a)
{
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT s.name, p.name FROM callingsearchspace s "
		"JOIN callingsearchspacemember m ON m.fkcallingsearchspace = s.pkid "
		"JOIN routepartition p ON p.pkid = m.fkroutepartition ORDER BY m.sortorder",
		NULL, &n);

	for (; n; n--, row += 2) {
		if (!audit_partitions_of(a, row[0]))
			enter(a, "members", row[0], NULL, json_array());
		json_array_append_new(find(a, "members", row[0], NULL),
				      json_string_nocheck(row[1]));
	}
}

/* Earlier imports did not record the type of an invalid row. Its name starts with that of its file. */
static const char invalid_rows_sql[] = "SELECT DISTINCT CASE WHEN partition <> '' THEN partition "
				       "WHEN name LIKE '%phone.csv row %' THEN 'phone' "
				       "WHEN name LIKE '%user.csv row %' THEN 'enduser' END "
				       "FROM rehomeunchecked WHERE kind = 'row'";

static void read_invalid_rows(struct audit *a)
{
	size_t n;
	const char **types = audit_query(a, invalid_rows_sql, NULL, &n);

	for (size_t i = 0; i < n; i++)
		if (!strcmp(types[i], "phone"))
			a->plan->lacks_lines = true;
		else if (strcmp(types[i], "enduser") != 0 &&
			 strcmp(types[i], "applicationuser") != 0)
			a->plan->lacks_patterns = true;
}

void audit_read_plan(struct audit *a)
{
	size_t n;

	a->plan = audit_alloc(a, 0, sizeof(*a->plan));
	a->plan->index = json_object();
	audit_query(a, "SELECT 1 FROM routepartition", NULL, &n);
	a->partitions = audit_alloc(a, n + 1, sizeof(*a->partitions));
	audit_partition(a, "");
	enter_rows(a, unchecked_sql);
	enter_rows(a, MAIL_SQL("external mail", ""));
	enter_rows(a, MAIL_SQL("internal mail",
			       ", n.cfnaintvoicemailenabled, n.cfurintvoicemailenabled"));
	read_search_spaces(a);
	read_patterns(a);
	enter_rows(a, "SELECT 'schedule', name, '', 'its partition has a time schedule' "
		      "FROM rehomeunchecked WHERE kind = 'partition'");
	enter_rows(a, "SELECT 'gap', s.name, '', '' FROM rehomeplaceholder h "
		      "JOIN routepartition p ON h.kind = 'partition' AND p.name = h.name "
		      "JOIN callingsearchspacemember m ON m.fkroutepartition = p.pkid "
		      "JOIN callingsearchspace s ON s.pkid = m.fkcallingsearchspace");
	read_invalid_rows(a);
}
