/* --baseline, --fail-on and the verdict of `rehome audit`, on results that are written by hand. */
#include "sim/tools/audit/output/verdict.h"

#include <ctype.h>
#include <string.h>

#include "common/base/hash.h"
#include "tests/lib/suite.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define FINDING(severity, kind, subject, more)                                                     \
	"{'severity':'" severity "','kind':'" kind "','subject':'" subject "'," more "}"
#define GROUP(severity, failures)                                                                  \
	FINDING(severity, "group-of-one", "g", "'about':[],'failures':[" failures "]")
#define POINT(number)                                                                              \
	FINDING("warning", "no-failure-forward", "RP", "'about':['RP " number "'],'failures':[]")
#define APPS(subject, about)                                                                       \
	FINDING("critical", "no-backup-ctimanager", subject, about "'failures':['a']")
#define CALL                                                                                       \
	FINDING("warning", "emergency-call-lost", "911",                                           \
		"'about':[],'emergency':true,'failures':['a']")
#define SITE(programs) "'failures':[{'name':'s','kind':'site','programs':[" programs "]}]"

/* The members of a result, with ' for ". */
static json_t *result_of(const char *findings, const char *more)
{
	char text[2000];
	json_t *result;

	snprintf(text, sizeof(text),
		 "{'verdict':'passed','summary':'','failures':[],'findings':[%s]%s%s}", findings,
		 *more ? "," : "", more);
	for (char *c = text; (c = strchr(c, '\''));)
		*c = '"';
	result = json_loads(text, 0, NULL);
	ck_assert_msg(result != NULL, "%s", text);
	return result;
}

static const char *counts(const json_t *result)
{
	static char text[80];
	const json_t *b = json_object_get(result, "baseline");

	snprintf(text, sizeof(text), "%zu %zu %zu %zu", audit_size(result, "findings"),
		 audit_size(b, "unchanged"), audit_size(b, "resolved"),
		 audit_size(b, "not_rechecked"));
	return text;
}

static const struct comparison {
	const char *old, *old_more, *now, *more;
	const char *counts; /* new, unchanged, resolved, not checked again */
} comparisons[] = {
	{ GROUP("critical", "'a','b'"), "", GROUP("warning", "'b'"), "", "0 1 0 0" },
	{ GROUP("warning", "'a'"), "", GROUP("critical", "'a'"), "", "1 0 0 0" },
	{ GROUP("warning", "'a'"), "", GROUP("warning", "'a','b'"), "", "1 0 0 0" },
	{ GROUP("warning", "'a'"), "", GROUP("warning", ""), "", "1 0 0 0" },
	{ FINDING("note", "group-of-two", "g", "'failures':['a + b']"), "",
	  GROUP("critical", "'a'"), "", "1 0 0 0" },
	{ POINT("50/A") "," POINT("51"), "", POINT("50/B") "," POINT("51"), "", "1 1 1 0" },
	{ APPS("x, y", "'about':['x','y'],"), "", APPS("y", "'about':['y'],"), "", "0 1 0 0" },
	{ APPS("y", "'about':['y'],"), "", APPS("x, y", "'about':['x','y'],"), "", "1 0 0 0" },
	/* A baseline from before the release of 0.2.0 has no `about`. */
	{ APPS("x, y", ""), "", APPS("y", "'about':['y'],"), "", "0 1 0 0" },
	{ APPS("xy", ""), "", APPS("y", "'about':['y'],"), "", "1 0 1 0" },
	{ FINDING("warning", "no-failure-forward", "RP",
		  "'summary':'A call to 500 fails.','failures':[]"),
	  "", POINT("50") "," POINT("500/P"), "", "1 1 0 0" },
	{ FINDING("warning", "emergency-call-lost", "911", "'failures':['a']"), "", CALL, "",
	  "0 1 0 0" },
	/* Findings that are gone. */
	{ GROUP("warning", ""), "'not_checked':[{'names':['g'],'reason':'r'}]", "",
	  "'not_checked':[{'names':['g','h'],'reason':'r'}]", "0 0 1 0" },
	{ GROUP("critical", "'a'"), "'failures':[{'name':'a','kind':'node'}]", "", "", "0 0 1 0" },
	{ GROUP("note", "'p'"), "'failures':[{'name':'p','kind':'pair'}]", "", "", "0 0 0 1" },
	{ GROUP("warning", "'s'"), SITE("'a','b'"), "", SITE("'a','b'"), "0 0 1 0" },
	{ GROUP("warning", "'s'"), SITE("'a','b'"), "", SITE("'a'"), "0 0 0 1" },
	{ GROUP("warning", "'s'"), SITE(""), "", "", "0 0 0 1" },
	{ CALL, "'dial':[{'number':'911'}]", "", "'dial':[{'number':'911'}]", "0 0 1 0" },
	{ CALL, "'dial':[{'number':'911'}]", "", "'dial':[{'number':'112'}]", "0 0 0 1" },
	{ CALL, "", "", "'not_checked':[{'what':'emergency calls','reason':'r'}]", "0 0 0 1" },
	{ GROUP("warning", ""), "", "", "'not_checked':[{'names':['g'],'reason':'r'}]", "0 0 0 1" },
	{ APPS("x", ""), "'applications':[{'name':'x','ctimanagers_from':'option'}]", "",
	  "'applications':[{'name':'x','ctimanagers_from':'assumed'}]", "0 0 0 1" },
};

START_TEST(findings_are_new_unchanged_resolved_or_not_checked_again)
{
	const struct comparison *c = &comparisons[_i];
	json_t *old = result_of(c->old, c->old_more), *result = result_of(c->now, c->more);

	audit_baseline_apply(result, old, "old.json");
	ck_assert_str_eq(counts(result), c->counts);
	json_decref(old);
	json_decref(result);
}
END_TEST

/* The findings of the set bits, in an order that depends on the seed. */
static json_t *subset(unsigned bits, uint64_t seed)
{
	json_t *result = result_of("", ""), *list = json_object_get(result, "findings");

	for (unsigned i = 0; i < 16; i++)
		if (bits >> i & 1)
			json_array_insert_new(
				list, hash64_u64(seed, i) % (json_array_size(list) + 1),
				json_pack("{s:s, s:s, s:o, s:[o], s:[]}", "severity", "note",
					  "kind", i % 2 ? "odd" : "even", "subject",
					  json_sprintf("%u devices", bits), "about",
					  json_sprintf("%u", i / 2), "failures"));
	return result;
}

START_TEST(order_and_counts_do_not_matter_and_a_truncated_baseline_is_refused)
{
	for (uint64_t seed = 0; seed < 200; seed++) {
		unsigned before = hash64_u64(1, seed) & 0xffff, now = hash64_u64(2, seed) & 0xffff;
		json_t *old = subset(before, seed), *result = subset(now, ~seed);
		struct sim_error err;
		char expected[80], *text;

		audit_baseline_apply(result, old, "old.json");
		snprintf(expected, sizeof(expected), "%d %d %d 0",
			 __builtin_popcount(now & ~before), __builtin_popcount(now & before),
			 __builtin_popcount(before & ~now));
		ck_assert_str_eq(counts(result), expected);
		json_decref(old);

		/* That result is a complete baseline for the next audit. */
		text = json_dumps(result, 0);
		old = audit_baseline_parse("f", text, strlen(text), &err);
		ck_assert_int_eq((int)audit_size(old, "findings"), __builtin_popcount(now));
		ck_assert_ptr_null(
			audit_baseline_parse("f", text, hash64_u64(3, seed) % strlen(text), &err));
		ck_assert_int_eq(err.status, SIM_USAGE);
		free(text);
		json_decref(old);
		json_decref(result);
	}
}
END_TEST

#define KNOWN "'baseline':{}"

/* One letter for the healthy cluster, and one for each failure: . survived, = without effect, ? not
 * checked, o with other calls lost, s without service, e without emergency calls. A capital letter is
 * a loss that the baseline lacks. */
static const struct verdict {
	const char *trials, *findings, *more, *fail_on;
	const char *expected; /* status, color, outcome and summary */
} verdicts[] = {
	{ "..=", GROUP("warning", ""), "", NULL,
	  "0 passed passed: Survives 1 of 1 single failure." },
	{ "..=", GROUP("note", ""), "", "warning",
	  "0 passed passed: Survives 1 of 1 single failure." },
	{ "..", GROUP("warning", ""), "", "note",
	  "1 failed failed: 1 finding reaches --fail-on note. Survives 1 of 1 single failure." },
	{ ".o?", "", "", NULL,
	  "0 warning passed: Survives 1 of 2 single failures, 1 with other calls lost; 1 not "
	  "checked." },
	{ "..e", "", "", NULL,
	  "1 failed failed, and emergency calls fail: Survives 1 of 2 single failures. 1 failure "
	  "blocks emergency calls (f)." },
	{ ".ss", "", "", "critical",
	  "1 failed failed: Survives 0 of 2 single failures. 2 failures leave devices without "
	  "service (f, f)." },
	{ "e.=", "", "", NULL,
	  "1 failed failed, and emergency calls fail: Survives 0 of 2 single failures. Lost." },
	{ "..", "", "'not_checked':[{'what':'emergency calls'}]", NULL,
	  "0 warning passed: Survives 1 of 1 single failure. Emergency calls were not checked." },
	{ "s.", "", KNOWN, NULL,
	  "0 warning passed against the baseline: Survives 0 of 1 single failure. Lost." },
	{ "e.", "", KNOWN, "note",
	  "0 failed passed against the baseline, but emergency calls fail: Survives 0 of 1 single "
	  "failure. Lost." },
	{ "sS", "", KNOWN, "critical",
	  "1 failed failed: New since the baseline: New. Survives 0 of 1 single failure. Lost." },
	{ "..", GROUP("warning", ""), KNOWN, "warning",
	  "1 failed failed: 1 new finding reaches --fail-on warning. Survives 1 of 1 single "
	  "failure." },
};

static struct audit_trial trial_of(char letter)
{
	return (struct audit_trial){
		.name = "f",
		.service_lost = tolower(letter) == 's',
		.emergency_lost = tolower(letter) == 'e',
		.loss = strchr("sSeE", letter) ? "Lost." : NULL,
		.new_loss = isupper(letter) ? "New." : NULL,
		.doubt = letter == '?' ? "Unknown." : NULL,
		.has_effect = letter != '=',
		.other_calls_lost = letter == 'o',
	};
}

START_TEST(the_words_of_the_verdict_agree_with_the_exit_status)
{
	const struct verdict *v = &verdicts[_i];
	json_t *result = result_of(v->findings, v->more), *table = json_object();
	struct audit_trial failures[2];
	struct audit_score score = { .healthy = trial_of(*v->trials),
				     .failures = failures,
				     .has_baseline = json_object_get(result, "baseline") };
	char text[300];

	for (const char *letter = v->trials + 1; *letter; letter++)
		failures[score.failures_n++] = trial_of(*letter);
	audit_describe_score(&score, table);
	json_object_set_new(result, "survival", table);
	audit_conclude(result, &score, v->fail_on);
	snprintf(text, sizeof(text), "%lld %s %s: %s", audit_number(result, "exit_status"),
		 audit_tone(result), audit_text(result, "outcome"), audit_text(result, "summary"));
	ck_assert_str_eq(text, v->expected);
	ck_assert(audit_is(result, "verdict", *text == '1' ? "failed" : "passed"));
	json_decref(result);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(findings_are_new_unchanged_resolved_or_not_checked_again, 0,
			   COUNT(comparisons)),
		SUITE_CASE(order_and_counts_do_not_matter_and_a_truncated_baseline_is_refused),
		SUITE_LOOP(the_words_of_the_verdict_agree_with_the_exit_status, 0, COUNT(verdicts)),
	};

	return suite_main(argc, argv, "unit/test_audit_verdict", cases, COUNT(cases));
}
