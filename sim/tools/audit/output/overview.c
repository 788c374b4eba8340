/* Groups the sites and the failures that behave alike. */
#include "sim/tools/audit/output/view.h"

#include <stdlib.h>
#include <string.h>

#define NAMES_MAX 3

/* The member of `object`, which is `empty` if it was not there. Consumes `empty`. */
static json_t *member(json_t *object, const char *key, json_t *empty)
{
	if (!json_object_get(object, key))
		json_object_set(object, key, empty);
	json_decref(empty);
	return json_object_get(object, key);
}

static void add_once(json_t *list, const char *text)
{
	if (!audit_lists(list, text))
		json_array_append_new(list, json_string(text));
}

static json_t *joined(const json_t *list, size_t max)
{
	char *text = audit_join(list, max);
	json_t *string = json_string(text);

	free(text);
	return string;
}

/* The groups with a loss come first, then those with a doubt. Consumes the object. */
static json_t *worst_first(json_t *groups)
{
	static const char *const tones[] = { "lost", "doubt", "moved", "" };
	json_t *list = json_array(), *group;
	const char *key;

	for (size_t i = 0; i < sizeof(tones) / sizeof(tones[0]); i++)
		json_object_foreach(groups, key, group) if (audit_is(group, "tone", tones[i]))
			json_array_append(list, group);
	json_decref(groups);
	return list;
}

/* ---- sites --------------------------------------------------------------------------- */

/* "911, 9911: yes, via gw1". Without `exact`, it is the same for all sites that behave alike. */
static json_t *describe_calls(const json_t *calls, bool exact)
{
	json_t *numbers = json_object(), *list, *text = json_string("");
	const char *words;

	AUDIT_EACH_OF (call, calls) {
		char *own = audit_dial_words(call);

		words = exact || !(audit_dial_fails(call) || audit_flag(call, "local")) ? own
			: audit_is(call, "result", "lost")				? "NO"
			: audit_is(call, "result", "partial")
				? "NO for some phones"
				: "yes, via a gateway or trunk at the site";
		add_once(member(numbers, words, json_array()), audit_text(call, "number"));
		free(own);
	}
	json_object_foreach(numbers, words, list)
	{
		char *names = audit_join(list, SIZE_MAX);
		json_t *longer = json_sprintf("%s%s%s: %s", json_string_value(text),
					      json_string_length(text) ? "; " : "", names, words);

		json_decref(text);
		text = longer;
		free(names);
	}
	json_decref(numbers);
	return text;
}

static const char *describe_wan(const json_t *state)
{
	const bool lost = audit_size(state, "out_of_service"), srst = audit_size(state, "in_srst");

	return lost && srst ? "some devices have no service, others use SRST"
	       : lost	    ? "devices have no service"
	       : srst	    ? "phones use SRST"
			    : "phones stay in service";
}

/* The failure of a node includes that of its services. */
static void note_failure(json_t *sites, const json_t *f)
{
	json_t *own = json_object_get(sites, audit_text(f, "site"));

	if (own && audit_is(f, "kind", "wan")) {
		json_object_set_new(own, "wan", json_string(describe_wan(f)));
		json_object_set_new(own, "wan_lost", json_boolean(audit_size(f, "out_of_service")));
	}
	if (audit_is(f, "kind", "pair") || audit_is(f, "kind", "callmanager") ||
	    audit_is(f, "kind", "ctimanager") || audit_is(f, "kind", "maintenance"))
		return;
	AUDIT_EACH (call, f, "dial") {
		json_t *site = json_object_get(sites, audit_text(call, "site"));

		if (audit_flag(call, "worse"))
			add_once(json_object_get(site, "losses"),
				 site != own || audit_is(f, "kind", "media_resource")
					 ? audit_text(f, "name")
				 : audit_is(f, "kind", "wan")	  ? "its WAN link"
				 : audit_is(f, "kind", "gateway") ? "its gateway"
								  : "the far end of its trunk");
	}
}

static void add_site(json_t *groups, const json_t *site, const json_t *seen)
{
	const json_t *calls = json_object_get(seen, "calls");
	const bool lost = audit_size(seen, "never") || audit_size(seen, "losses") ||
			  audit_flag(seen, "wan_lost");
	json_t *group = json_pack(
		"{s:o, s:b, s:s, s:b, s:o, s:s}", "calls", describe_calls(calls, false),
		"calls_lost", audit_size(seen, "never") > 0, "wan", audit_text(seen, "wan"),
		"wan_lost", audit_flag(seen, "wan_lost"), "losses",
		joined(json_object_get(seen, "losses"), NAMES_MAX), "tone", lost ? "lost" : "");
	char *key = json_dumps(group, 0);

	group = member(groups, key, group);
	json_object_set_new(group, "calls", describe_calls(calls, !audit_size(group, "names")));
	json_array_append_new(member(group, "names", json_array()),
			      *audit_text(site, "stands_for")
				      ? json_sprintf("%s (%s)", audit_text(site, "name"),
						     audit_text(site, "stands_for"))
				      : json_string(audit_text(site, "name")));
	json_object_set_new(
		group, "phones",
		json_integer(audit_number(group, "phones") + audit_number(site, "phones")));
	free(key);
}

json_t *audit_site_groups(const json_t *result)
{
	json_t *sites = json_object(), *groups = json_object();

	AUDIT_EACH (site, result, "sites")
		json_object_set_new(sites, audit_text(site, "name"),
				    json_pack("{s:[], s:[], s:[]}", "calls", "never", "losses"));
	AUDIT_EACH (call, audit_state_at(result, 0), "dial") {
		const json_t *site = json_object_get(sites, audit_text(call, "site"));

		json_array_append(json_object_get(site, "calls"), (json_t *)(uintptr_t)call);
		if (audit_dial_fails(call))
			add_once(json_object_get(site, "never"), audit_text(call, "number"));
	}
	AUDIT_EACH (f, result, "failures")
		note_failure(sites, f);
	AUDIT_EACH (site, result, "sites")
		if (audit_number(site, "phones"))
			add_site(groups, site, json_object_get(sites, audit_text(site, "name")));
	json_decref(sites);
	return worst_first(groups);
}

/* ---- failures ------------------------------------------------------------------------ */

static void put_part(FILE *out, size_t n, bool exact, const char *one, const char *many)
{
	if (!n)
		return;
	fputs(ftell(out) ? "; " : "", out);
	if (exact)
		fprintf(out, "%zu ", n);
	fputs(exact && n == 1 ? one : many, out);
}

static void put_calls(FILE *out, const json_t *f, bool exact, bool failing)
{
	json_t *numbers = json_array(), *sites = json_array();
	bool own = true;

	AUDIT_EACH (call, f, "dial")
		if (failing ? audit_flag(call, "worse")
			    : !audit_flag(call, "worse") && audit_size(call, "via") &&
				      !audit_is(call, "result", "srst")) {
			add_once(numbers, audit_text(call, "number"));
			add_once(sites, audit_text(call, "site"));
			own = own && audit_is(f, "site", audit_text(call, "site"));
		}
	if (json_array_size(numbers)) {
		char *what = audit_join(numbers, NAMES_MAX), *where = audit_join(sites, NAMES_MAX);

		fprintf(out, "%scalls to %s from %s %s", ftell(out) ? "; " : "", what,
			own && !exact ? "the site" : where, failing ? "FAIL" : "take another way");
		free(what);
		free(where);
	}
	json_decref(numbers);
	json_decref(sites);
}

/* Without `exact`, the text has no numbers of devices and does not name the failure's own site. */
static json_t *describe_failure(const json_t *f, bool exact)
{
	const size_t calls = audit_calls_lost(f) + audit_services_lost(f);
	size_t moved = 0, apps = 0, size;
	char *text;
	FILE *out = audit_text_open(&text, &size);
	json_t *group;
	long long outage_s = 0;
	bool lost = audit_size(f, "out_of_service") || audit_apps_lost(f);

	AUDIT_EACH (move, f, "moves")
		moved += audit_size(move, "devices");
	AUDIT_EACH (app, f, "applications")
		apps += audit_flag(app, "moved");
	AUDIT_EACH (call, f, "dial")
		lost = lost || audit_flag(call, "worse");
	put_part(out, audit_size(f, "out_of_service"), exact, "device has no service",
		 "devices have no service");
	put_part(out, audit_size(f, "in_srst"), exact, "phone uses SRST", "phones use SRST");
	put_part(out, audit_apps_lost(f), exact, "application stops", "applications stop");
	put_calls(out, f, exact, true);
	put_part(out, moved, exact, "device moves", "devices move");
	put_part(out, apps, exact, "application moves", "applications move");
	put_calls(out, f, exact, false);
	put_part(out, calls, exact, "other number fails", "other numbers fail");
	if (exact && audit_number(f, "recovery_s"))
		fprintf(out, "; back within %lld s", audit_number(f, "recovery_s"));
	AUDIT_EACH (move, f, "gateway_moves")
		outage_s = outage_s ? outage_s : audit_number(move, "outage_s");
	if (outage_s)
		fprintf(out, "%sMGCP failover takes up to %lld s", ftell(out) ? "; " : "",
			outage_s);
	fclose(out);
	group = json_pack("{s:s, s:s, s:[], s:[]}", "effect",
			  size ? text : "no device, application or test call is affected", "tone",
			  lost				      ? "lost"
			  : calls || audit_size(f, "in_srst") ? "doubt"
			  : size			      ? "moved"
							      : "",
			  "names", "states");
	free(text);
	return group;
}

json_t *audit_failure_groups(const json_t *result)
{
	json_t *groups = json_object();

	AUDIT_EACH (f, result, "failures") {
		json_t *alike = describe_failure(f, false), *exact = describe_failure(f, true),
		       *group;
		/* A failure of servers is kept apart from one that harms a different number of devices. */
		json_t *key = json_sprintf(
			"%s %s",
			audit_is(f, "kind", "pair") || audit_is(f, "kind", "maintenance")
				? audit_text(f, "kind")
				: "",
			audit_text(audit_is(alike, "tone", "lost") && !*audit_text(f, "site")
					   ? exact
					   : alike,
				   "effect"));

		group = member(groups, json_string_value(key), json_incref(exact));
		if (!audit_is(group, "effect", audit_text(exact, "effect")))
			json_object_set(group, "effect", json_object_get(alike, "effect"));
		json_object_set(group, "kind", json_object_get(f, "kind"));
		json_array_append(json_object_get(group, "names"), json_object_get(f, "name"));
		json_array_append_new(json_object_get(group, "states"),
				      json_integer((json_int_t)f_index + 1));
		json_decref(alike);
		json_decref(exact);
		json_decref(key);
	}
	return worst_first(groups);
}
