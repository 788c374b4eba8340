#include "sim/admin/dial_rules.h"

#include <string.h>

#include "common/base/dial_rule.h"

#define DOING "Setting the patterns of"

static const struct admin_list patterns = { .table = "dialrulespattern",
					    .link = "fkdialrules",
					    .column = "pattern",
					    .order = "sortorder",
					    .first = 1 };

/* Cuts one rule in place: "8,..... 0". */
static int parse_rule(char *rule, const char **pattern, const char **seconds, struct db_error *err)
{
	char *timeout;

	*pattern = rule += strspn(rule, " ");
	timeout = rule + strcspn(rule, " ");
	if (*timeout)
		*timeout++ = '\0';
	*seconds = timeout += strspn(timeout, " ");
	timeout[strcspn(timeout, " ")] = '\0';
	if (timeout[strspn(timeout, "0123456789")])
		return db_error_set(err, DB_EINPUT,
				    "Dial rule '%s': '%s' is not a number of seconds.", rule,
				    timeout);
	return 0;
}

int admin_dial_rules_after(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *given = admin_text(o, "patterns"), *texts[DIAL_RULES_MAX][2];
	char rules[DIAL_RULES_MAX * (DIAL_PATTERN_MAX + 8)], order[16];
	struct admin_member members[DIAL_RULES_MAX] = { 0 };
	size_t n = 0;
	int rc;

	if (!given)
		return 0;
	if (strlen(given) >= sizeof(rules))
		return db_error_set(err, DB_EINPUT, "A set has at most %d SIP dial rules.",
				    DIAL_RULES_MAX);
	strcpy(rules, given);
	for (char *save, *rule = strtok_r(rules, ";", &save); rule;
	     rule = strtok_r(NULL, ";", &save), n++) {
		if (n == DIAL_RULES_MAX)
			return db_error_set(err, DB_EINPUT, "A set has at most %d SIP dial rules.",
					    DIAL_RULES_MAX);
		if (parse_rule(rule, &texts[n][0], &texts[n][1], err))
			return err->code;
		snprintf(members[n].key, sizeof(members[n].key), "%s", texts[n][0]);
	}
	rc = admin_keep_rows(a, o, &patterns, members, n, false, err);
	for (size_t i = 0; i < n && !rc; i++) {
		snprintf(order, sizeof(order), "%d", members[i].place);
		rc = admin_run(
			a, o, DOING,
			"INSERT INTO dialrulespattern (fkdialrules, sortorder, pattern, timeout)"
			" VALUES (?1, ?2, ?3, ?4)"
			" ON CONFLICT (fkdialrules, sortorder) DO UPDATE SET timeout = ?4",
			4, (const char *[]){ o->pkid, order, texts[i][0], texts[i][1] }, err);
	}
	return rc;
}
