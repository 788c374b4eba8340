/* Compares the findings of an audit with those of an earlier one. */
#include "sim/tools/audit/output/verdict.h"

#include <errno.h>
#include <malloc.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/input.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/audit.h"

#define FILE_MAX_MIB 256 /* with --pairs, a result names each device hundreds of times */
/* Set in a baseline of 0.5.0 or earlier, in which many findings that are now critical are warnings. */
#define MILD "mild severities"

/* ---- reading ------------------------------------------------------------------------- */

static bool is_result(const json_t *old)
{
	bool valid = json_is_array(json_object_get(old, "findings")) &&
		     json_is_array(json_object_get(old, "failures")) && *audit_text(old, "verdict");

	AUDIT_EACH (k, old, "findings") {
		valid = valid && *audit_text(k, "kind") &&
			audit_rank(audit_text(k, "severity")) >= 0 &&
			json_is_string(json_object_get(k, "subject")) &&
			json_is_array(json_object_get(k, "failures"));
		AUDIT_EACH (name, k, "about")
			valid = valid && json_is_string(name);
		AUDIT_EACH (name, k, "failures")
			valid = valid && json_is_string(name);
	}
	return valid;
}

/* They are most of the memory, which would slow down every fork of the simulation. */
static void drop_states(json_t *old)
{
	json_t *failures = json_array();

	AUDIT_EACH (f, old, "failures")
		json_array_append_new(failures,
				      json_pack("{s:s, s:s, s:O?}", "name", audit_text(f, "name"),
						"kind", audit_text(f, "kind"), "programs",
						json_object_get(f, "programs")));
	json_object_set_new(old, "failures", failures);
	json_object_del(old, "healthy");
	json_object_del(old, "losses");
}

json_t *audit_baseline_parse(const char *path, const char *text, size_t n, struct sim_error *err)
{
	json_error_t why;
	json_t *old = sim_json_parse(text, n, 0, &why);

	/* A result that was itself compared with a baseline keeps some findings there. */
	json_array_extend(json_object_get(old, "findings"),
			  json_object_get(json_object_get(old, "baseline"), "unchanged"));
	if (is_result(old)) {
		json_object_set_new(old, MILD, json_boolean(!json_object_get(old, "losses")));
		audit_baseline_index_losses(old);
		drop_states(old);
		return old;
	}
	if (!n)
		sim_fail(err, SIM_USAGE,
			 "audit: the baseline %s is empty; if the output is redirected to it, the "
			 "shell has already erased it: write the new result to another file",
			 path);
	else if (!old)
		sim_fail(
			err, SIM_USAGE,
			"audit: the baseline %s is incomplete or not JSON (line %d: %s); create it "
			"with 'rehome audit --json'",
			path, why.line, why.text);
	else
		sim_fail(err, SIM_USAGE,
			 "audit: the baseline %s is not the output of 'rehome audit --json'", path);
	json_decref(old);
	return NULL;
}

json_t *audit_baseline_read(const char *path, struct sim_error *err)
{
	size_t n;
	char *text = sim_input_file(path, (size_t)FILE_MAX_MIB << 20, &n);
	json_t *old = text ? audit_baseline_parse(path, text, n, err) : NULL;

	if (!text && errno == EFBIG)
		sim_fail(err, SIM_USAGE,
			 "audit: the baseline %s is larger than %d MiB; check that it is the "
			 "output of 'rehome audit --json', and shorten it as "
			 "docs/reference/audit.md "
			 "describes",
			 path, FILE_MAX_MIB);
	else if (!text)
		sim_fail(err, SIM_USAGE, "audit: cannot read the baseline %s: %s", path,
			 strerror(errno));
	free(text);
	malloc_trim(0);
	return old;
}

/* ---- identity ------------------------------------------------------------------------ */

/* Whether the sentence has these n bytes as whole words. */
static bool has_words(const char *sentence, const char *words, size_t n)
{
	for (const char *p = sentence; n && *p; p++)
		if ((p == sentence || strchr(" (", p[-1])) && !strncmp(p, words, n) &&
		    strchr(" ,:;/)", p[n + (p[n] == '.')]))
			return true;
	return false;
}

/* A summary can name a number without its partition. */
bool audit_finding_mentions(const json_t *finding, const char *name)
{
	const char *slash = strrchr(name, '/');

	return audit_is(finding, "subject", name) ||
	       has_words(audit_text(finding, "summary"), name,
			 slash ? (size_t)(slash - name) : strlen(name));
}

/* Whether the old finding was about that one of the objects of finding k. */
static bool covers(const json_t *old, const json_t *k, const char *object)
{
	const char *subject = audit_text(k, "subject"), *rest = object + strlen(subject);

	if (audit_size(old, "about"))
		return audit_lists(json_object_get(old, "about"), object);
	if (json_object_get(old, "about") || !audit_size(k, "about"))
		return audit_is(old, "subject", object);
	/* Earlier releases name the objects only in the subject and the summary. */
	if (!strncmp(object, subject, strlen(subject)) && *rest == ' ')
		return audit_is(old, "subject", subject) && audit_finding_mentions(old, rest + 1);
	return audit_is(old, "subject", subject) ||
	       has_words(audit_text(old, "subject"), object, strlen(object));
}

static bool is_more_severe(const json_t *k, const json_t *old, const json_t *baseline)
{
	if (audit_flag(baseline, MILD) && audit_is(old, "severity", "warning"))
		return false;
	return audit_rank(audit_text(k, "severity")) < audit_rank(audit_text(old, "severity"));
}

static bool is_worse(const json_t *k, const json_t *old, const json_t *baseline)
{
	AUDIT_EACH (f, k, "failures") /* an empty list means "even without a failure" */
		if (audit_size(old, "failures") &&
		    !audit_lists(json_object_get(old, "failures"), json_string_value(f)))
			return true;
	return is_more_severe(k, old, baseline) ||
	       (audit_size(old, "failures") && !audit_size(k, "failures")) ||
	       (audit_flag(k, "emergency") && json_is_false(json_object_get(old, "emergency")));
}

/* A milder failure shows the same weakness, as when group-of-two becomes group-of-one. */
static bool replaces(const json_t *k, const json_t *old)
{
	const char *kind = audit_text(k, "kind");

	return audit_size(old, "failures") &&
	       !strncmp(kind, audit_text(old, "kind"), strcspn(kind, "-") + 1) &&
	       audit_rank(audit_text(k, "severity")) <= audit_rank(audit_text(old, "severity"));
}

/* Whether the old finding was about the same call in a failure, as "911 from hq without WAN" is. */
static bool narrows(const json_t *old, const char *object)
{
	AUDIT_EACH (name, old, "about")
		if (!strncmp(json_string_value(name), object, strlen(object)) &&
		    !strncmp(json_string_value(name) + strlen(object), " without ",
			     strlen(" without ")))
			return true;
	return false;
}

/* Sets remains[i] for each old finding that k continues. */
static bool is_new(const json_t *k, const json_t *baseline, bool *remains)
{
	const char *kind = audit_text(k, "kind");
	bool fresh = false;

	for (size_t i = 0; !i || i < audit_size(k, "about"); i++) {
		const char *about =
			json_string_value(json_array_get(json_object_get(k, "about"), i));
		const char *object = about ? about : audit_text(k, "subject");
		bool known = false;

		AUDIT_EACH (old, baseline, "findings")
			if (audit_is(old, "kind", kind) && covers(old, k, object)) {
				remains[old_index] = true;
				known = known || !is_worse(k, old, baseline);
			}
		AUDIT_EACH (old, baseline, "findings")
			if (!known && replaces(k, old) &&
			    (covers(old, k, object) || narrows(old, object)))
				remains[old_index] = true;
		fresh = fresh || !known;
	}
	return fresh;
}

/* ---- findings that are gone ---------------------------------------------------------- */

/* Every single failure is simulated, so one that is missing belongs to a service that was removed. */
static bool is_simulated(const json_t *was, const json_t *result)
{
	const json_t *now = audit_member(result, "failures", "name", audit_text(was, "name"));

	if (audit_is(was, "kind", "pair"))
		return audit_member(result, "failures", "kind", "pair");
	if (audit_is(was, "kind", "node") || audit_is(was, "kind", "callmanager") ||
	    audit_is(was, "kind", "ctimanager") || audit_is(was, "kind", "gateway") ||
	    audit_is(was, "kind", "far_end") || audit_is(was, "kind", "media_resource"))
		return true;
	AUDIT_EACH (program, was, "programs")
		if (!audit_lists(json_object_get(now, "programs"), json_string_value(program)))
			return false;
	return now;
}

/* Whether the finding can be missing because of that. None depends on what lies behind a trunk, and a
 * guess about servers or CTIManagers is the same in each audit that makes it. */
static bool can_hide(const json_t *entry, const json_t *k)
{
	static const char *const harmless[] = {
		"far ends",	"calls in SRST",    "calls to phones in SRST",
		"site outages", "CTIManager lists", "locations"
	};

	if (audit_is(k, "check", "srst-calls") && audit_is(entry, "check", "srst-calls"))
		return true;
	for (size_t i = 0; i < sizeof(harmless) / sizeof(harmless[0]); i++)
		if (audit_is(entry, "what", harmless[i]))
			return false;
	return true;
}

/* Whether this audit would have found the weakness if it were still there. */
static bool is_rechecked(const json_t *k, const json_t *old, const json_t *result)
{
	AUDIT_EACH (f, old, "failures")
		if (audit_lists(json_object_get(k, "failures"), audit_text(f, "name")) &&
		    !is_simulated(f, result))
			return false;
	AUDIT_EACH (d, old, "dial")
		if (audit_finding_mentions(k, audit_text(d, "number")) &&
		    !audit_member(result, "dial", "number", audit_text(d, "number")))
			return false;
	AUDIT_EACH (app, old, "applications")
		if (audit_is(app, "ctimanagers_from", "option") &&
		    audit_finding_mentions(k, audit_text(app, "name")) &&
		    audit_is(audit_member(result, "applications", "name", audit_text(app, "name")),
			     "ctimanagers_from", "assumed"))
			return false;
	AUDIT_EACH (device, result, "not_simulated")
		if (audit_is(k, "subject", audit_text(device, "device")))
			return false;
	AUDIT_EACH (entry, result, "not_checked") {
		const json_t *before =
			audit_member(old, "not_checked", "reason", audit_text(entry, "reason"));

		if (!can_hide(entry, k) ||
		    json_equal(json_object_get(entry, "names"), json_object_get(before, "names")))
			continue;
		if (audit_flag(k, "emergency") && audit_is(entry, "what", AUDIT_EMERGENCY_CALLS))
			return false;
		AUDIT_EACH (name, entry, "names")
			if (audit_finding_mentions(k, json_string_value(name)) &&
			    !audit_lists(json_object_get(before, "names"), json_string_value(name)))
				return false;
	}
	return true;
}

/* The summary of a finding describes its first case, which may be an old one. */
void audit_baseline_note_additions(json_t *result, const json_t *old)
{
	AUDIT_EACH (k, result, "findings")
		AUDIT_EACH (was, old, "findings") {
			const json_t *about = json_array_get(json_object_get(k, "about"), 0);
			const json_t *failure = json_array_get(json_object_get(k, "failures"), 0);
			json_t *added;

			if (!audit_is(was, "kind", audit_text(k, "kind")) ||
			    (failure ? !audit_lists(json_object_get(was, "failures"),
						    json_string_value(failure))
				     : audit_size(was, "failures") > 0) ||
			    !covers(was, k,
				    about ? json_string_value(about) : audit_text(k, "subject")))
				continue;
			json_object_set_new((json_t *)(uintptr_t)k, "added", added = json_array());
			for (const char *const *key =
				     (const char *const[]){ "about", "failures", NULL };
			     *key; key++)
				AUDIT_EACH (name, k, *key)
					if (!audit_lists(json_object_get(was, *key),
							 json_string_value(name)))
						json_array_append_new(added, json_deep_copy(name));
		}
}

void audit_baseline_apply(json_t *result, const json_t *old, const char *path)
{
	json_t *fresh = json_array(), *unchanged = json_array(), *resolved = json_array();
	json_t *unknown = json_array(), *k;
	bool *remains = checked_calloc(audit_size(old, "findings") + 1, sizeof(bool));
	size_t i;

	json_array_foreach(json_object_get(result, "findings"), i, k)
		json_array_append(is_new(k, old, remains) ? fresh : unchanged, k);
	json_array_foreach(json_object_get(old, "findings"), i, k) if (!remains[i])
		json_array_append(is_rechecked(k, old, result) ? resolved : unknown, k);
	free(remains);
	json_object_set_new(result, "findings", fresh);
	json_object_set_new(result, "baseline",
			    json_pack("{s:o, s:o, s:o, s:o}", "file", sim_json_text(path),
				      "resolved", resolved, "not_rechecked", unknown, "unchanged",
				      unchanged));
}
