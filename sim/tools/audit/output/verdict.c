/* The exit status of an audit, the words for it, and the same as JUnit XML. */
#include "sim/tools/audit/output/verdict.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/audit.h"
#include "sim/tools/run/series.h"

#define NAMES_MAX   3
#define SKIPPED_MAX 50

int audit_rank(const char *severity)
{
	return !strcmp(severity, "critical")  ? 0
	       : !strcmp(severity, "warning") ? 1
	       : !strcmp(severity, "note")    ? 2
					      : -1;
}

static bool reaches(const json_t *finding, const char *severity)
{
	return audit_rank(audit_text(finding, "severity")) <= audit_rank(severity);
}

/* ---- the summary --------------------------------------------------------------------- */

static void say_new_losses(FILE *out, json_t *result, const struct audit_score *score)
{
	json_t *sentences = json_array();
	size_t n;

	AUDIT_EACH_TRIAL (t, score)
		if (t->new_loss)
			json_array_append_new(sentences, sim_json_text(t->new_loss));
	n = json_array_size(sentences);
	if (n)
		fprintf(out, "New since the baseline%s: %s ", n > 1 ? ", among others" : "",
			json_string_value(json_array_get(sentences, 0)));
	json_object_set_new(json_object_get(result, "baseline"), "new_losses", sentences);
}

/* Says why the failures that the headline lacks are not survived. */
static void say_failures(FILE *out, const struct audit_score *score)
{
	json_t *names = json_array();
	bool service = false, emergency = false;
	const char *ending;
	char *text;

	for (size_t i = 0; i < score->failures_n; i++) {
		const struct audit_trial *t = &score->failures[i];

		if (audit_trial_has_loss(t))
			json_array_append_new(names, sim_json_text(t->name));
		service |= t->service_lost;
		emergency |= t->emergency_lost && !t->service_lost;
	}
	text = audit_join(names, NAMES_MAX);
	ending = json_array_size(names) == 1 ? "s" : "";
	if (service || emergency)
		fprintf(out, " %zu failure%s", json_array_size(names), *ending ? "" : "s");
	if (service)
		fprintf(out, " leave%s devices without service%s", ending, emergency ? " or" : "");
	if (emergency)
		fprintf(out, " block%s emergency calls", ending);
	if (service || emergency)
		fprintf(out, " (%s).", text);
	free(text);
	json_decref(names);
}

static void say_steps(FILE *out, json_t *result, const struct audit_score *score)
{
	bool lost = false, emergency = false;

	for (size_t i = 0; i < score->steps_n; i++) {
		lost |= audit_trial_has_loss(&score->steps[i]);
		emergency |= score->steps[i].emergency_lost;
	}
	if (emergency)
		fputs(" The restart order blocks emergency calls.", out);
	json_object_set_new(json_object_get(result, "maintenance"), "passed", json_boolean(!lost));
}

static bool has_finding(const json_t *result, const char *kind)
{
	return audit_member(result, "findings", "kind", kind) ||
	       audit_member(json_object_get(result, "baseline"), "unchanged", "kind", kind);
}

static bool has_checked_emergency_call(const json_t *result)
{
	AUDIT_EACH (call, json_object_get(result, "healthy"), "dial") {
		const json_t *dial =
			audit_member(result, "dial", "number", audit_text(call, "number"));

		if (!audit_is(call, "result", "not_checked") && audit_flag(dial, "emergency"))
			return true;
	}
	return false;
}

static void summarize(json_t *result, const struct audit_score *score, size_t reaching)
{
	size_t size;
	char *text;
	FILE *out = audit_text_open(&text, &size);

	if (reaching)
		fprintf(out, "%zu %sfinding%s --fail-on %s. ", reaching,
			score->has_baseline ? "new " : "", reaching == 1 ? " reaches" : "s reach",
			audit_text(result, "fail_on"));
	if (score->has_baseline)
		say_new_losses(out, result, score);
	fprintf(out, "%s.", audit_text(json_object_get(result, "survival"), "title"));
	if (audit_trial_has_loss(&score->healthy))
		fprintf(out, " %s", score->healthy.loss);
	else
		say_failures(out, score);
	if (audit_number(result, "exit_status") == SIM_UNKNOWN)
		fprintf(out, " %s", audit_score_doubt(score));
	if (score->steps_n)
		say_steps(out, result, score);
	fputs(audit_text(result, "summary"), out);
	if (has_finding(result, "emergency-call-leaves-elsewhere"))
		fputs(" Some emergency calls leave at another site.", out);
	if (audit_member(result, "not_checked", "what", AUDIT_EMERGENCY_CALLS))
		fprintf(out, " %s calls were not checked.",
			has_checked_emergency_call(result) ? "Some emergency" : "Emergency");
	fclose(out);
	json_object_set_new(result, "summary", sim_json_text(text));
	free(text);
}

/* ---- the verdict --------------------------------------------------------------------- */

static const char *outcome_of(const struct audit_score *score, enum sim_exit status)
{
	bool lost = false, emergency = false;

	AUDIT_EACH_TRIAL (t, score) {
		lost |= audit_trial_has_loss(t);
		emergency |= t->emergency_lost;
	}
	if (status == SIM_UNKNOWN)
		return "unknown";
	if (status == SIM_FAILED)
		return emergency ? "failed, and emergency calls fail" : "failed";
	if (emergency)
		return "passed against the baseline, but emergency calls fail";
	return lost ? "passed against the baseline" : "passed";
}

void audit_conclude(json_t *result, const struct audit_score *score, const char *fail_on)
{
	static const char *const verdicts[] = {
		[SIM_PASSED] = "passed", [SIM_FAILED] = "failed", [SIM_UNKNOWN] = "unknown"
	};
	enum sim_exit status = SIM_PASSED;
	size_t reaching = 0;

	AUDIT_EACH (k, result, "findings")
		reaching += fail_on && reaches(k, fail_on);
	if (audit_score_fails(score) || reaching)
		status = SIM_FAILED;
	else if (audit_score_doubt(score))
		status = SIM_UNKNOWN;
	json_object_set_new(result, "fail_on", sim_json_text(fail_on));
	json_object_set_new(result, "verdict", json_string(verdicts[status]));
	json_object_set_new(result, "outcome", json_string(outcome_of(score, status)));
	json_object_set_new(result, "exit_status", json_integer(status));
	summarize(result, score, reaching);
}

/* ---- JUnit --------------------------------------------------------------------------- */

/* Consumes name and text. */
static void add_case(json_t *cases, json_t *name, const char *verdict, const char *type,
		     json_t *text)
{
	json_array_append_new(cases, json_pack("{s:o, s:s, s:s, s:o}", "name", name, "verdict",
					       verdict, "class", type,
					       strcmp(verdict, "passed") ? "why" : "remark", text));
}

/* The name stays the same from one audit to the next, so that a CI server can follow the case. */
static void add_finding(json_t *cases, const json_t *k, const char *verdict, const char *state)
{
	char *about = audit_names(k, "about", NAMES_MAX), *text;
	size_t size;
	FILE *out = audit_text_open(&text, &size);

	fprintf(out, "%s: %s", state ? state : audit_text(k, "severity"), audit_text(k, "summary"));
	if (!state) {
		fprintf(out, "\nfix: %s", audit_text(k, "advice"));
		AUDIT_EACH (line, k, "cucm")
			fprintf(out, "\n%s", json_string_value(line));
		AUDIT_EACH (line, k, "commands")
			fprintf(out, "\n%s", json_string_value(line));
	}
	fclose(out);
	add_case(cases,
		 json_sprintf("%s: %s", audit_text(k, "kind"),
			      *about ? about : audit_text(k, "subject")),
		 verdict, audit_text(k, "kind"), json_string(text));
	free(about);
	free(text);
}

/* A loss that the baseline has accepted neither fails nor passes. A failure without effect has no case. */
static void add_trial(json_t *cases, const struct audit_score *score, const struct audit_trial *t,
		      const char *kind)
{
	const enum audit_standing standing = audit_standing(score, t);
	json_t *subject = sim_json_text(t->name), *cell = audit_trial_cell(score, t);
	json_t *name = json_sprintf("%s: %s", kind, json_string_value(subject));
	const char *text = audit_text(cell, "text");

	if (audit_trial_fails(score, t))
		add_case(cases, name, "failed", kind,
			 sim_json_text(t->new_loss ? t->new_loss : text));
	else if (standing == AUDIT_NOT_SURVIVED)
		add_case(cases, name, "skipped", "", json_sprintf("not new: %s", text));
	else if (standing == AUDIT_UNCERTAIN)
		add_case(cases, name, "skipped", "", json_sprintf("not checked: %s", text));
	else if (standing == AUDIT_SURVIVED)
		add_case(cases, name, "passed", "", json_string(text));
	else
		json_decref(name);
	json_decref(subject);
	json_decref(cell);
}

static void add_trials(json_t *cases, const struct audit_score *score)
{
	add_trial(cases, score, &score->healthy, "cluster");
	for (size_t i = 0; i < score->failures_n; i++)
		add_trial(cases, score, &score->failures[i], "failure");
	for (size_t i = 0; i < score->steps_n; i++)
		add_trial(cases, score, &score->steps[i], "step");
}

/* Findings explain the verdict, so none fails in an audit that passes. */
static bool finding_fails(const json_t *result, const json_t *finding)
{
	const char *fail_on = audit_text(result, "fail_on");

	return audit_is(result, "verdict", "failed") &&
	       reaches(finding, *fail_on ? fail_on : "critical");
}

static json_t *list_cases(const json_t *result, const struct audit_score *score)
{
	const json_t *baseline = json_object_get(result, "baseline");
	json_t *cases = json_array();

	if (audit_number(result, "exit_status"))
		add_case(cases, json_string("verdict"), audit_text(result, "verdict"), "verdict",
			 json_string(audit_text(result, "summary")));
	else
		add_case(cases, json_string("verdict"), "passed", "",
			 json_sprintf("%s: %s", audit_text(result, "outcome"),
				      audit_text(result, "summary")));
	add_trials(cases, score);
	AUDIT_EACH (k, result, "findings")
		add_finding(cases, k, finding_fails(result, k) ? "failed" : "passed", NULL);
	AUDIT_EACH (k, baseline, "resolved")
		add_finding(cases, k, "passed", "resolved");
	AUDIT_EACH (k, baseline, "not_rechecked")
		add_finding(cases, k, "skipped", "not checked again");
	AUDIT_EACH (check, result, "checks")
		if (audit_is(check, "result", "passed"))
			add_case(cases, json_sprintf("check %s", audit_text(check, "name")),
				 "passed", "", json_string(audit_text(check, "rule")));
	AUDIT_EACH (entry, result, "not_checked") {
		char *names = audit_names(entry, "names", SKIPPED_MAX);

		add_case(cases,
			 json_sprintf("%s: %s", audit_text(entry, "what"),
				      audit_text(entry, "reason")),
			 "skipped", "", json_sprintf("not checked%s%s", *names ? ": " : "", names));
		free(names);
	}
	return cases;
}

static enum sim_exit status_of(const json_t *junit_case)
{
	if (audit_is(junit_case, "verdict", "unknown"))
		return SIM_UNKNOWN;
	return audit_is(junit_case, "verdict", "failed") ? SIM_FAILED : SIM_PASSED;
}

int audit_write_junit(const json_t *result, const struct audit_score *score, const char *path,
		      int64_t began_ns, struct sim_error *err)
{
	json_t *cases = list_cases(result, score), *c;
	size_t n = json_array_size(cases), i;
	struct series s = { .junit = path,
			    .junit_class = "audit",
			    .rounds = 1,
			    .began_ns = began_ns,
			    .items = checked_calloc(n, sizeof(*s.items)),
			    .results = checked_calloc(n, sizeof(*s.results)),
			    .skips = checked_calloc(n, sizeof(*s.skips)) };
	int status;

	json_array_foreach(cases, i, c)
	{
		enum sim_exit verdict = status_of(c);

		s.items[i].path = (char *)(uintptr_t)audit_text(c, "name");
		s.count[verdict]++;
		if (audit_is(c, "verdict", "skipped"))
			s.skips[s.skips_n++] =
				(struct series_skip){ s.items[i].path, audit_text(c, "why") };
		else
			s.results[s.results_n++] = (struct series_result){ .item = &s.items[i],
									   .verdict = verdict,
									   .told = c };
	}
	status = junit_write(&s, err);
	free(s.items);
	free(s.results);
	free(s.skips);
	json_decref(cases);
	return status;
}
