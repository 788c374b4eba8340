#include "sim/tools/audit/output/view.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/audit.h"

const char *audit_text(const json_t *object, const char *key)
{
	return sim_json_string(object, key);
}

long long audit_number(const json_t *object, const char *key)
{
	return json_integer_value(json_object_get(object, key));
}

size_t audit_size(const json_t *object, const char *key)
{
	return json_array_size(json_object_get(object, key));
}

bool audit_is(const json_t *object, const char *key, const char *text)
{
	return !strcmp(audit_text(object, key), text);
}

bool audit_lists(const json_t *array, const char *text)
{
	AUDIT_EACH_OF (item, array)
		if (text && json_is_string(item) && !strcmp(json_string_value(item), text))
			return true;
	return false;
}

bool audit_flag(const json_t *object, const char *key)
{
	return json_is_true(json_object_get(object, key));
}

const json_t *audit_member(const json_t *object, const char *array, const char *key,
			   const char *text)
{
	const json_t *list = json_object_get(object, array);

	AUDIT_EACH_OF (item, list)
		if (audit_is(item, key, text))
			return item;
	return NULL;
}

const json_t *audit_state_at(const json_t *result, size_t number)
{
	return number ? json_array_get(json_object_get(result, "failures"), number - 1)
		      : json_object_get(result, "healthy");
}

FILE *audit_text_open(char **text, size_t *size)
{
	return checked_memstream(text, size);
}

char *audit_join(const json_t *list, size_t max)
{
	size_t n = json_array_size(list), size;
	char *text;
	FILE *out = audit_text_open(&text, &size);

	for (size_t i = 0; i < n && i < max; i++)
		fprintf(out, "%s%s", i ? ", " : "", json_string_value(json_array_get(list, i)));
	if (n > max)
		fprintf(out, " and %zu more", n - max);
	fclose(out);
	return text;
}

char *audit_names(const json_t *object, const char *key, size_t max)
{
	return audit_join(json_object_get(object, key), max);
}

static bool is_lost(const json_t *call)
{
	return audit_is(call, "result", "lost") || audit_is(call, "result", "not_called");
}

const char *audit_cell_symbol(const json_t *cell)
{
	static const char *const symbols[][2] = {
		{ "ok", "\u2713" },
		{ "lost", "\u2717" },
		{ "reduced", "\u25d0" },
		{ "no_effect", "=" },
	};

	for (size_t i = 0; i < sizeof(symbols) / sizeof(symbols[0]); i++)
		if (audit_is(cell, "result", symbols[i][0]))
			return symbols[i][1];
	return "\u2013";
}

json_t *audit_table_heads(const json_t *table)
{
	json_t *heads = json_copy(json_object_get(table, "abilities"));

	json_array_append_new(heads, json_pack("{s:s}", "label", "Survives"));
	return heads;
}

json_t *audit_table_cells(const json_t *row)
{
	json_t *cells = json_copy(json_object_get(row, "cells"));

	json_array_append(cells, json_object_get(row, "verdict"));
	return cells;
}

static bool dial_fails(const json_t *call)
{
	return audit_is(call, "result", "lost") || audit_is(call, "result", "partial");
}

/* Whether the site can call, and by which way out. The caller frees it. */
static char *dial_words(const json_t *call)
{
	char *via = audit_names(call, "via", SIZE_MAX), *text;
	size_t size;
	FILE *out = audit_text_open(&text, &size);

	if (audit_is(call, "result", "partial"))
		fprintf(out, "NO for %lld of %lld phones", audit_number(call, "failing"),
			audit_number(call, "phones"));
	else
		fputs(audit_is(call, "result", "ok")		 ? "yes"
		      : audit_is(call, "result", "lost")	 ? "NO"
		      : audit_is(call, "result", "srst")	 ? "depends on SRST"
		      : audit_is(call, "result", "not_dialable") ? "not in its dial plan"
		      : *via					 ? "in part"
								 : "not checked",
		      out);
	/* The text has several parts if the site's phones get different results. */
	if (dial_fails(call) || strstr(audit_text(call, "text"), "; ") ||
	    audit_number(call, "wait_s"))
		fprintf(out, ": the call %s", audit_text(call, "text"));
	else if (*via)
		fprintf(out, ", via %s", via);
	fclose(out);
	free(via);
	return text;
}

const char *audit_tone(const json_t *result)
{
	if (audit_is(result, "verdict", "unknown"))
		return "warning";
	if (audit_number(result, "exit_status") ||
	    strstr(audit_text(result, "outcome"), "emergency"))
		return "failed";
	if (!audit_is(result, "outcome", "passed") ||
	    audit_member(result, "not_checked", "what", AUDIT_EMERGENCY_CALLS))
		return "warning";
	if (audit_number(json_object_get(result, "survival"), "not_checked") ||
	    audit_flag(json_array_get(json_object_get(result, "decisions"), 0), "emergency"))
		return "warning";
	return "passed";
}

const char *audit_tally(const json_t *result, char *text)
{
	const json_t *old = json_object_get(result, "baseline");
	size_t n = audit_size(result, "findings");
	int at = snprintf(text, AUDIT_TALLY_SIZE, n ? "%zu" : "No", n);

	at += snprintf(text + at, AUDIT_TALLY_SIZE - (size_t)at, " %sfinding%s%s",
		       old ? "new " : "", n == 1 ? "" : "s",
		       !n && audit_size(result, "not_checked") ? " in what was checked" : "");
	snprintf(text + at, AUDIT_TALLY_SIZE - (size_t)at,
		 old ? ", %zu resolved, %zu unchanged." : ".", audit_size(old, "resolved"),
		 audit_size(old, "unchanged"));
	return text;
}

const char *audit_check_tally(const json_t *result, char *text)
{
	size_t passed = 0, failed = 0;

	AUDIT_EACH (check, result, "checks") {
		passed += audit_is(check, "result", "passed");
		failed += audit_is(check, "result", "failed");
	}
	snprintf(text, AUDIT_TALLY_SIZE, "Checks: %zu passed, %zu failed, %zu incomplete.", passed,
		 failed, audit_size(result, "checks") - passed - failed);
	return text;
}

const char *audit_decision_label(const json_t *decision, char *text)
{
	snprintf(text, AUDIT_TALLY_SIZE, "%s%s", audit_text(decision, "severity"),
		 audit_flag(decision, "emergency") ? ", emergency calls" : "");
	return text;
}

const json_t *audit_finding_at(const json_t *result, const json_t *index)
{
	return json_array_get(json_object_get(result, "findings"),
			      (size_t)json_integer_value(index));
}

/* ---- sentences ----------------------------------------------------------------------- */

void audit_say(struct audit_topic *t, bool bad, const char *format, ...)
{
	char *text;
	va_list ap;

	if (t->n++ >= t->max)
		return;
	va_start(ap, format);
	if (vasprintf(&text, format, ap) < 0)
		abort();
	va_end(ap);
	t->view->line(t->view->arg, t->n == 1 ? t->label : "", text, bad);
	free(text);
}

void audit_topic_end(struct audit_topic *t)
{
	size_t more = t->n > t->max ? t->n - t->max : 0;

	t->max = SIZE_MAX;
	if (more)
		audit_say(t, false, "and %zu more", more);
}

static const char *plural(long long n)
{
	return n == 1 ? "" : "s";
}

static void view_devices(const struct audit_view *v, const json_t *failure)
{
	bool healthy = audit_is(failure, "kind", "healthy");
	struct audit_topic moves = { v, healthy ? "devices" : "moved", SIZE_MAX, 0 };
	struct audit_topic lost = { v, "no service", SIZE_MAX, 0 };
	long long n = (long long)audit_size(failure, "out_of_service");
	char *names = audit_names(failure, "out_of_service", v->names_max);

	if (n)
		audit_say(&lost, true, "%lld device%s: %s", n, plural(n), names);
	free(names);
	AUDIT_EACH (move, failure, "moves") {
		const char *from = audit_text(move, "from");

		names = audit_names(move, "devices", v->names_max);
		audit_say(&moves, false, "%zu%s%s %s %s: %s", audit_size(move, "devices"),
			  *from ? " from " : "", from, healthy ? "at" : "to",
			  audit_text(move, "to"), names);
		free(names);
	}
}

static void view_load(const struct audit_view *v, const json_t *failure)
{
	static const char *const gauges[][2] = {
		{ "registered_devices", "registered" },
		{ "cti_devices", "CTI devices" },
		{ "cti_connections", "CTI connections" },
	};
	struct audit_topic t = { v, "load", SIZE_MAX, 0 };

	AUDIT_EACH (node, failure, "load") {
		size_t size, shown = 0;
		bool full = false;
		char *text;
		FILE *out = audit_text_open(&text, &size);

		for (size_t i = 0; i < sizeof(gauges) / sizeof(gauges[0]); i++) {
			const json_t *g = json_object_get(node, gauges[i][0]);
			long long value = audit_number(g, "value"),
				  limit = audit_number(g, "limit");

			if (!limit || (i && !value))
				continue;
			fprintf(out, "%s%lld/%lld %s", shown++ ? ", " : "", value, limit,
				gauges[i][1]);
			full = full || value >= limit;
		}
		fclose(out);
		audit_say(&t, full, "%s: %s", audit_text(node, "node"), shown ? text : "idle");
		free(text);
	}
}

static void view_applications(const struct audit_view *v, const json_t *failure)
{
	struct audit_topic t = { v, "apps", v->lines_max, 0 };

	AUDIT_EACH (app, failure, "applications")
		if (json_is_false(json_object_get(app, "in_service")))
			audit_say(&t, true, "%s has no service", audit_text(app, "name"));
	AUDIT_EACH (app, failure, "applications") {
		long long lost = audit_number(app, "devices_lost");
		const char *name = audit_text(app, "name"), *node = audit_text(app, "ctimanager");
		const char *verb =
			json_is_true(json_object_get(app, "moved")) ? "moves to" : "uses";

		if (*node && lost)
			audit_say(&t, true, "%s %s %s and loses %lld device%s", name, verb, node,
				  lost, plural(lost));
		else if (*node)
			audit_say(&t, false, "%s %s %s", name, verb, node);
	}
	audit_topic_end(&t);
}

/* Lost calls come first; those that reach their route point are only counted. */
static void view_calls(const struct audit_view *v, const json_t *failure)
{
	struct audit_topic t = { v, "calls", v->lines_max, 0 };
	size_t reached = 0;

	AUDIT_EACH (call, failure, "hunt_pilots")
		if (is_lost(call))
			audit_say(&t, true, "%s (hunt list %s) %s", audit_text(call, "number"),
				  audit_text(call, "hunt_list"), audit_text(call, "text"));
	for (int lost = 1; lost >= 0; lost--)
		AUDIT_EACH (call, failure, "route_points") {
			if (is_lost(call) != lost)
				continue;
			if (audit_is(call, "result", "route_point"))
				reached++;
			else
				audit_say(&t, lost, "%s (%s) %s", audit_text(call, "number"),
					  audit_text(call, "device"), audit_text(call, "text"));
		}
	audit_topic_end(&t);
	if (reached && audit_is(failure, "kind", "healthy"))
		audit_say(&t, false, "%zu of %zu reach their route point", reached,
			  audit_size(failure, "route_points"));
}

/* Adds the name to the group with these two strings, which is created if necessary. */
static void add_to_group(json_t *groups, const char *with, const char *words, const char *name)
{
	json_t *id = json_sprintf("%s\n%s", with, words);
	const char *key = json_string_value(id);

	if (!json_object_get(groups, key))
		json_object_set_new(
			groups, key,
			json_pack("{s:s, s:s, s:[]}", "with", with, "words", words, "names"));
	json_array_append_new(json_object_get(json_object_get(groups, key), "names"),
			      json_string(name));
	json_decref(id);
}

/* One line for the numbers and sites that have the same result. Those that fail come first. */
static void view_dial(const struct audit_view *v, const json_t *state)
{
	struct audit_topic t = { v, "can call", v->lines_max, 0 };

	for (int bad = 1; bad >= 0; bad--) {
		json_t *by_site = json_object(), *lines = json_object(), *group;
		const char *key;
		char *text;

		AUDIT_EACH (call, state, "dial") {
			const char *site = audit_text(call, "site"),
				   *number = audit_text(call, "number");

			if (dial_fails(call) != bad)
				continue;
			add_to_group(by_site, site, text = dial_words(call), number);
			free(text);
		}
		json_object_foreach(by_site, key, group)
		{
			text = audit_names(group, "names", SIZE_MAX);
			add_to_group(lines, text, audit_text(group, "words"),
				     audit_text(group, "with"));
			free(text);
		}
		json_object_foreach(lines, key, group)
		{
			text = audit_names(group, "names", v->names_max);
			audit_say(&t, bad, "%s from %s: %s", audit_text(group, "with"), text,
				  audit_text(group, "words"));
			free(text);
		}
		json_decref(by_site);
		json_decref(lines);
	}
	audit_topic_end(&t);
}

static void view_services(const struct audit_view *v, const json_t *state)
{
	struct audit_topic t = { v, "services", v->lines_max, 0 };

	AUDIT_EACH (call, state, "services")
		if (!audit_flag(call, "dialed"))
			audit_say(&t, true, "%s %s from %s%s %s", audit_text(call, "kind"),
				  audit_text(call, "number"),
				  audit_is(call, "from", "trunk") ? "a trunk"
				  : *audit_text(call, "pool")	  ? "pool "
								  : "inside",
				  audit_text(call, "pool"), audit_text(call, "text"));
	audit_topic_end(&t);
}

void audit_view_failure(const struct audit_view *v, const json_t *failure)
{
	view_devices(v, failure);
	audit_view_outage(v, failure);
	view_dial(v, failure);
	view_applications(v, failure);
	view_calls(v, failure);
	view_services(v, failure);
	view_load(v, failure);
	audit_view_step(v, json_object_get(failure, "step"));
}

void audit_view_assumptions(const struct audit_view *v, const json_t *result)
{
	struct audit_topic apps = { v, "apps", v->lines_max, 0 };
	struct audit_topic assumptions = { v, "assumed", SIZE_MAX, 0 };

	audit_view_sites(v, result);
	AUDIT_EACH (app, result, "applications") {
		char *names = audit_names(app, "ctimanagers", SIZE_MAX);
		long long n = audit_number(app, "devices");

		audit_say(&apps, false, "%s, with %lld device%s, uses %s%s",
			  audit_text(app, "name"), n, plural(n), *names ? names : "no CTIManager",
			  audit_is(app, "ctimanagers_from", "assumed") ? " (assumed)" : "");
		free(names);
	}
	audit_topic_end(&apps);
	AUDIT_EACH (text, result, "assumptions")
		audit_say(&assumptions, false, "%s", json_string_value(text));
}

void audit_view_limits(const struct audit_view *v, const json_t *result)
{
	struct audit_topic t = { v, "not checked", SIZE_MAX, 0 };
	struct audit_topic limits = { v, "note", SIZE_MAX, 0 };

	for (int emergency = 1; emergency >= 0; emergency--)
		AUDIT_EACH (entry, result, "not_checked") {
			char *names = audit_names(entry, "names", v->names_max);

			if (audit_is(entry, "what", AUDIT_EMERGENCY_CALLS) == emergency)
				audit_say(&t, emergency, "%s%s%s%s: %s", audit_text(entry, "what"),
					  *names ? " (" : "", names, *names ? ")" : "",
					  audit_text(entry, "reason"));
			free(names);
		}
	audit_say(&limits, false, "This audit does not replace test calls on the real cluster.");
}

void audit_view_new_losses(const struct audit_view *v, const json_t *result)
{
	struct audit_topic t = { v, "new", v->lines_max, 0 };

	AUDIT_EACH (sentence, json_object_get(result, "baseline"), "new_losses")
		audit_say(&t, true, "%s", json_string_value(sentence));
	audit_topic_end(&t);
}

void audit_view_baseline(const struct audit_view *v, const json_t *result)
{
	struct audit_topic resolved = { v, "resolved", SIZE_MAX, 0 },
			   unknown = { v, "not tested", SIZE_MAX, 0 };

	AUDIT_EACH (k, json_object_get(result, "baseline"), "resolved")
		audit_say(&resolved, false, "%s: %s", audit_text(k, "severity"),
			  audit_text(k, "summary"));
	AUDIT_EACH (k, json_object_get(result, "baseline"), "not_rechecked")
		audit_say(&unknown, false, "%s: %s", audit_text(k, "severity"),
			  audit_text(k, "summary"));
}

void audit_view_application_failures(const struct audit_view *v, const json_t *result)
{
	struct audit_topic t = { v, "calls", v->lines_max, 0 };

	AUDIT_EACH (number, result, "application_failures") {
		const json_t *ringing = json_object_get(number, "ringing_call");
		const json_t *later = json_object_get(number, "new_call");
		bool differ = !audit_is(ringing, "result", "not_called") &&
			      !audit_is(ringing, "text", audit_text(later, "text"));

		audit_say(&t, is_lost(later) || audit_is(ringing, "result", "lost"),
			  "%s (%s) %s%s%s", audit_text(number, "number"),
			  audit_text(number, "device"), audit_text(later, "text"),
			  differ ? "; a call that was ringing " : "",
			  differ ? audit_text(ringing, "text") : "");
	}
	audit_topic_end(&t);
}
