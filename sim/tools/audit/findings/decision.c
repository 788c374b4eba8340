/* Merges the findings that share a cause or a fix into decisions. */
#include "sim/tools/audit/output/verdict.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/tools/audit/findings/check.h"

#define NAMES_MAX 2

/* "Set up SRST at site North", or "Set up SRST at 21 sites". */
static json_t *title_of(const json_t *decision)
{
	const struct audit_check *c = audit_check_named(audit_text(decision, "check"));
	const size_t n = audit_size(decision, "objects");
	char *names = audit_names(decision, "objects", NAMES_MAX);
	json_t *title;

	if (audit_flag(decision, "placeholder"))
		title = json_sprintf("Import the definition of %s", names);
	else if (!c->noun)
		title = json_string(c->action);
	else if (n > NAMES_MAX)
		title = json_sprintf("%s %zu %ss", c->action, n, c->noun);
	else
		title = json_sprintf("%s %s%s %s", c->action, c->noun, n > 1 ? "s" : "", names);
	free(names);
	return title;
}

static void join(json_t *decision, const json_t *k, size_t index, bool leads, json_t *seen)
{
	const struct audit_check *c = audit_check_named(audit_text(k, "check"));

	json_array_append_new(json_object_get(decision, leads ? "findings" : "consequences"),
			      json_integer((json_int_t)index));
	if (audit_rank(audit_text(k, "severity")) < audit_rank(audit_text(decision, "severity")))
		json_object_set(decision, "severity", json_object_get(k, "severity"));
	if (audit_flag(k, "emergency") ||
	    (!strcmp(c->what, AUDIT_EMERGENCY_CALLS) && !audit_is(k, "severity", "note")))
		json_object_set(decision, "emergency", json_true());
	AUDIT_EACH (name, k, "objects")
		if (leads && !json_object_get(seen, json_string_value(name))) {
			json_object_set(seen, json_string_value(name), json_true());
			json_array_append_new(json_object_get(decision, "objects"),
					      json_deep_copy(name));
		}
}

#define SEVERITIES 3

/* Emergency calls come first. The findings are sorted, so the order is otherwise that of their severity
 * and their devices. */
static json_t *sorted(json_t *decisions)
{
	json_t *list = json_array(), *d;
	const char *key;

	for (int rank = 0; rank < 2 * SEVERITIES; rank++)
		json_object_foreach(decisions, key, d)
		{
			const int behind = audit_flag(d, "emergency") ? 0 : SEVERITIES;

			if (audit_rank(audit_text(d, "severity")) + behind != rank)
				continue;
			json_object_set_new(d, "title", title_of(d));
			json_array_append(list, d);
		}
	return list;
}

static json_t *new_decision(const json_t *k)
{
	return json_pack("{s:n, s:s, s:b, s:s, s:b, s:[], s:[], s:[]}", "title", "severity",
			 audit_text(k, "severity"), "emergency", false, "check",
			 audit_text(k, "check"), "placeholder", audit_flag(k, "placeholder"),
			 "objects", "findings", "consequences");
}

void audit_decide(json_t *result)
{
	json_t *decisions = json_object(), *seen = json_object();
	const json_t **by_number;
	size_t most = 0;

	AUDIT_EACH (k, result, "findings")
		most = (size_t)audit_number(k, "number");
	by_number = (const json_t **)checked_calloc(most + 1, sizeof(*by_number));
	AUDIT_EACH (k, result, "findings")
		by_number[audit_number(k, "number")] = k;
	AUDIT_EACH (k, result, "findings") {
		/* A baseline can have taken the cause away. */
		const size_t cause = (size_t)audit_number(k, "caused_by");
		const json_t *root = cause <= most && by_number[cause] ? by_number[cause] : k;
		char key[100];

		if (audit_flag(root, "placeholder"))
			snprintf(key, sizeof(key), "placeholder");
		else
			snprintf(key, sizeof(key), "%s %s", audit_text(root, "check"),
				 audit_text(root, "severity"));
		if (!json_object_get(decisions, key)) {
			json_object_set_new(seen, key, json_object());
			json_object_set_new(decisions, key, new_decision(root));
		}
		join(json_object_get(decisions, key), k, k_index, root == k,
		     json_object_get(seen, key));
	}
	json_object_set_new(result, "decisions", sorted(decisions));
	free((void *)by_number);
	json_decref(decisions);
	json_decref(seen);
}
