/* The exit status of an audit, the words for it, and the same as JUnit XML. */
#include "sim/tools/audit/output/verdict.h"

#include <string.h>

#include "common/base/checked.h"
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

static bool fails(const json_t *result, const json_t *finding)
{
	return audit_rank(audit_text(finding, "severity")) <=
	       (*audit_text(result, "fail_on") ? audit_rank(audit_text(result, "fail_on")) : 0);
}

/* Writes a sentence if emergency calls fail, whether or not the baseline had that finding. */
static bool say_emergency(FILE *out, const json_t *result)
{
	const json_t *lists[] = { json_object_get(result, "findings"),
				  json_object_get(json_object_get(result, "baseline"),
						  "unchanged") };
	json_t *names = json_array(), *listed = json_object();
	bool always = false, elsewhere = false;
	size_t n;
	char *text;

	for (size_t i = 0; i < 2; i++)
		AUDIT_EACH_OF (k, lists[i]) {
			if (!audit_flag(k, "emergency"))
				continue;
			if (audit_is(k, "kind", "no-failure-forward"))
				json_array_append_new(names,
						      json_sprintf("the application of %s",
								   audit_text(k, "subject")));
			else if (audit_is(k, "kind", "emergency-call-leaves-elsewhere"))
				elsewhere = true;
			else
				always = always || !audit_size(k, "failures");
			AUDIT_EACH (f, k, "failures")
				if (!json_object_get(listed, json_string_value(f))) {
					json_object_set_new(listed, json_string_value(f),
							    json_true());
					json_array_append_new(names,
							      json_string(json_string_value(f)));
				}
		}
	json_decref(listed);
	n = json_array_size(names);
	text = audit_join(names, NAMES_MAX);
	if (elsewhere)
		fputs("Some emergency calls leave at another site. ", out);
	if (always)
		fputs("Some emergency calls fail even without a failure. ", out);
	else if (n)
		fprintf(out, "%zu failure%s emergency calls (%s). ", n,
			n == 1 ? " blocks" : "s block", text);
	free(text);
	json_decref(names);
	return always || elsewhere || n;
}

void audit_conclude(json_t *result, const char *fail_on)
{
	bool compared = json_object_get(result, "baseline"), emergency, failed;
	bool lost = audit_is(result, "verdict", "failed"), dialed = false;
	size_t size, failing = 0;
	char *text;
	FILE *out = audit_text_open(&text, &size);

	json_object_set_new(result, "fail_on", fail_on ? json_string(fail_on) : json_null());
	AUDIT_EACH (k, result, "findings")
		failing += fail_on && fails(result, k);
	AUDIT_EACH (call, json_object_get(result, "healthy"), "dial")
		dialed = dialed || (!audit_is(call, "result", "not_checked") &&
				    audit_flag(audit_member(result, "dial", "number",
							    audit_text(call, "number")),
					       "emergency"));
	failed = failing || (lost && !(fail_on && compared));
	if (failing)
		fprintf(out, "%zu %sfinding%s --fail-on %s. ", failing, compared ? "new " : "",
			failing == 1 ? " reaches" : "s reach", fail_on);
	emergency = say_emergency(out, result);
	fputs(audit_text(result, "summary"), out);
	if (audit_member(result, "not_checked", "what", AUDIT_EMERGENCY_CALLS))
		fprintf(out, " %s calls were not checked.",
			emergency || dialed ? "Some emergency" : "Emergency");
	fclose(out);
	json_object_set_new(result, "summary", json_string(text));
	json_object_set_new(result, "outcome",
			    json_sprintf("%s%s",
					 failed	     ? "failed"
					 : lost	     ? "passed against the baseline"
					 : emergency ? "passed for registration"
						     : "passed",
					 !emergency ? ""
					 : failed   ? ", and emergency calls fail"
						    : ", but emergency calls fail"));
	json_object_set_new(result, "exit_status", json_integer(failed ? SIM_FAILED : SIM_PASSED));
	free(text);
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

static json_t *list_cases(const json_t *result)
{
	const json_t *baseline = json_object_get(result, "baseline");
	json_t *cases = json_array();

	if (audit_number(result, "exit_status"))
		add_case(cases, json_string("verdict"), "failed", "verdict",
			 json_string(audit_text(result, "summary")));
	else
		add_case(cases, json_string("verdict"), "passed", "",
			 json_sprintf("%s: %s", audit_text(result, "outcome"),
				      audit_text(result, "summary")));
	AUDIT_EACH (k, result, "findings")
		add_finding(cases, k, fails(result, k) ? "failed" : "passed", NULL);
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

int audit_write_junit(const json_t *result, const char *path, int64_t began_ns,
		      struct sim_error *err)
{
	json_t *cases = list_cases(result), *c;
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
		enum sim_exit verdict = audit_is(c, "verdict", "failed") ? SIM_FAILED : SIM_PASSED;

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
