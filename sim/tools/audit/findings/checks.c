/* Runs each check on each of its subjects, and records the outcomes. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/base/json_text.h"

static const struct audit_check checks[] = {
#include "sim/tools/audit/findings/checks.def"
};

#define CHECKS_END (checks + sizeof(checks) / sizeof(checks[0]))

const struct audit_check *audit_check_named(const char *name)
{
	for (const struct audit_check *c = checks; c < CHECKS_END; c++)
		if (!strcmp(c->name, name))
			return c;
	return NULL;
}

/* The outcomes of one check. Subjects can share a name, such as "911 from West", so the objects are sets. */
struct tally {
	size_t passed;
	json_t *failed, *not_checked;
};

static json_t *keys_of(json_t *set)
{
	json_t *list = json_array(), *unused;
	const char *key;

	json_object_foreach(set, key, unused) if (*key)
		json_array_append_new(list, sim_json_text(key));
	return list;
}

/* `entries` has an element of the list `not_checked` for each topic and reason. */
static void list_unchecked(struct audit *a, json_t *entries, const struct audit_check *c,
			   const char *name, struct audit_outcome o)
{
	const char *what = o.what ? o.what : c->what,
		   *key = audit_format(a, "%s\n%s", what, o.reason);

	if (!json_object_get(entries, key))
		json_object_set_new_nocheck(entries, key,
					    json_pack("{s:o, s:{}, s:o, s:s}", "what",
						      sim_json_text(what), "names", "reason",
						      sim_json_text(o.reason), "check", c->name));
	json_object_set_nocheck(json_object_get(json_object_get(entries, key), "names"), name,
				json_true());
}

static void run_subject(struct audit *a, const struct audit_subject *s, struct tally *t,
			json_t *entries)
{
	const size_t findings = a->findings_n;
	const struct audit_outcome o = a->check->run(a, s);

	/* A check that contradicts itself must not produce a verdict. */
	if (o.is == AUDIT_FAILED
		    ? !o.finding || !a->check->action
		    : a->findings_n != findings || (o.is == AUDIT_NOT_CHECKED && !o.reason))
		abort();
	t->passed += o.is == AUDIT_PASSED;
	if (o.is != AUDIT_PASSED)
		json_object_set_nocheck(o.is == AUDIT_FAILED ? t->failed : t->not_checked, s->name,
					json_true());
	if (o.is == AUDIT_NOT_CHECKED)
		list_unchecked(a, entries, a->check, s->name, o);
}

static void run_check(struct audit *a, void *prepared, json_t *entries)
{
	const struct audit_check *c = a->check;
	struct tally t = { .failed = json_object(), .not_checked = json_object() };
	size_t n = audit_subjects_end(a, c->subjects);
	const char **rows = c->sql ? audit_query(a, c->sql, NULL, &n) : NULL;

	for (size_t i = 0; i < n; i++) {
		const struct audit_subject s = {
			.name = rows ? rows[i * c->columns] : audit_subject_name(a, c->subjects, i),
			.i = i,
			.row = rows ? rows + i * c->columns : NULL,
			.prepared = prepared,
		};

		if (s.name)
			run_subject(a, &s, &t, entries);
	}
	if (t.passed || json_object_size(t.failed) || json_object_size(t.not_checked))
		json_array_append_new(
			a->checks,
			json_pack("{s:s, s:s, s:s?, s:s, s:I, s:o, s:o}", "name", c->name, "rule",
				  c->rule, "source", c->source, "result",
				  json_object_size(t.failed)	    ? "failed"
				  : json_object_size(t.not_checked) ? "not_checked"
								    : "passed",
				  "passed", (json_int_t)t.passed, "failed", keys_of(t.failed),
				  "not_checked", keys_of(t.not_checked)));
	json_decref(t.failed);
	json_decref(t.not_checked);
}

void audit_check_all(struct audit *a)
{
	void *prepared[sizeof(checks) / sizeof(checks[0])] = { 0 };
	json_t *entries = json_object(), *entry;
	const char *key;

	a->checks = json_array();
	a->not_checked = json_array();
	for (a->check = checks; a->check < CHECKS_END; a->check++) {
		const struct audit_check *first =
			checks; /* checks with the same `prepare` share its result */

		while (first->prepare != a->check->prepare)
			first++;
		if (first == a->check && first->prepare)
			prepared[first - checks] = first->prepare(a);
		if (a->steps_n || !a->check->maintenance)
			run_check(a, prepared[first - checks], entries);
	}
	json_object_foreach(entries, key, entry)
	{
		json_object_set_new(entry, "names", keys_of(json_object_get(entry, "names")));
		json_array_append(a->not_checked, entry);
	}
	json_decref(entries);
	audit_complete_findings(a);
}
