/* The sentences about sites, gateways, SRST, recovery times and maintenance. */
#include "sim/tools/audit/output/view.h"

#include <stdlib.h>
#include <string.h>

static void say_names(struct audit_topic *t, bool bad, const char *before, const json_t *object,
		      const char *key)
{
	char *names = audit_names(object, key, t->view->names_max);

	if (*names)
		audit_say(t, bad, "%s%s", before, names);
	free(names);
}

static void put_names(FILE *out, const char *before, const json_t *site, const char *key,
		      size_t max)
{
	char *names = audit_names(site, key, max);

	fprintf(out, "%s%s", *names ? before : "", names);
	free(names);
}

void audit_view_sites(const struct audit_view *v, const json_t *result)
{
	struct audit_topic t = { v, "sites", v->lines_max, 0 };

	AUDIT_EACH (site, result, "sites") {
		size_t size;
		char *text;
		FILE *out = audit_text_open(&text, &size);

		fprintf(out, *audit_text(site, "stands_for") ? "%s (%s): " : "%s%s: ",
			audit_text(site, "name"), audit_text(site, "stands_for"));
		fputs(audit_size(site, "pools") ? "" : "no pools", out);
		put_names(out, "pools ", site, "pools", v->names_max);
		fputs(audit_size(site, "nodes") ? "; nodes" : "", out);
		AUDIT_EACH (node, site, "nodes")
			fprintf(out, "%s %s%s", node_index ? "," : "", json_string_value(node),
				audit_lists(json_object_get(site, "nodes_assumed"),
					    json_string_value(node))
					? " (assumed)"
					: "");
		put_names(out, "; applications ", site, "applications", v->names_max);
		fprintf(out, "; %s%s", *audit_text(site, "srst") ? "SRST " : "no SRST",
			audit_text(site, "srst"));
		fclose(out);
		if (audit_size(result, "sites") > 1 &&
		    (audit_size(site, "nodes") || audit_size(result, "sites") <= v->lines_max))
			audit_say(&t, false, "%s", text);
		free(text);
	}
	audit_topic_end(&t);
}

static void view_connected(const struct audit_view *v, const json_t *result, const char *key,
			   const char *label)
{
	struct audit_topic t = { v, label, SIZE_MAX, 0 };
	json_t *alike = json_object(), *list;
	const char *text;

	AUDIT_EACH (gateway, result, "gateways") {
		text = audit_text(json_object_get(gateway, key), "text");
		if (*text && !json_object_get(alike, text))
			json_object_set_new(alike, text, json_array());
		json_array_append(json_object_get(alike, text), json_object_get(gateway, "name"));
	}
	json_object_foreach(alike, text, list)
	{
		char *names = audit_join(list, v->names_max);

		audit_say(&t, false, "%s: connected calls %s", names, text);
		free(names);
	}
	json_decref(alike);
}

void audit_view_gateways(const struct audit_view *v, const json_t *result)
{
	view_connected(v, result, "node_failure", "node fails");
	view_connected(v, result, "wan_failure", "WAN fails");
}

static void view_gateway_moves(const struct audit_view *v, const json_t *state)
{
	struct audit_topic t = { v, "gateways", v->lines_max, 0 };

	AUDIT_EACH (move, state, "gateway_moves") {
		const char *to =
			audit_flag(move, "fallback") ? "its SRST router" : audit_text(move, "to");
		char outage[64] = "";

		if (audit_number(move, "outage_s"))
			snprintf(outage, sizeof(outage), ", after up to %lld s without new calls",
				 audit_number(move, "outage_s"));
		audit_say(&t, !*to, "%s %s%s%s", audit_text(move, "name"),
			  *to ? "moves to " : "has no CallManager", to, outage);
	}
	audit_topic_end(&t);
}

static const char *fault_name(const json_t *recovery)
{
	if (audit_is(recovery, "fault", "power_loss"))
		return "power loss";
	return audit_is(recovery, "fault", "wan") ? "WAN failure" : audit_text(recovery, "fault");
}

/* `failed` names what has failed, or is "". */
static void view_recovery(struct audit_topic *t, const json_t *r, const char *failed)
{
	const long long n = audit_number(r, "devices"), never = audit_number(r, "never");
	const long long srst = audit_number(r, "in_srst");
	size_t size;
	char *text;
	FILE *out = audit_text_open(&text, &size);

	if (never == n)
		fputs("never back", out);
	else if (!audit_number(r, "half_s"))
		fputs("half never back", out);
	else
		fprintf(out, "half back in %lld s", audit_number(r, "half_s"));
	if (!never)
		fprintf(out, ", all in %lld s", audit_number(r, "all_s"));
	else if (never < n)
		fprintf(out, ", %lld never", never);
	if (srst)
		fprintf(out, " (%lld in SRST)", srst);
	fclose(out);
	audit_say(t, never > 0, "%s%s%s, %lld of pool %s: %s", fault_name(r), *failed ? " of " : "",
		  failed, n, audit_text(r, "pool"), text);
	free(text);
}

static void view_longest(struct audit_topic *t, const json_t *result, const char *fault)
{
	const json_t *longest = NULL, *state = NULL;

	AUDIT_EACH (f, result, "failures") {
		if (audit_is(f, "kind", "pair"))
			continue;
		AUDIT_EACH (r, f, "recovery")
			if (audit_is(r, "fault", fault) &&
			    audit_number(r, "all_s") > audit_number(longest, "all_s")) {
				longest = r;
				state = f;
			}
	}
	if (longest)
		view_recovery(t, longest,
			      audit_text(state, audit_is(state, "kind", "wan") ? "site" : "name"));
}

void audit_view_longest_recoveries(const struct audit_view *v, const json_t *result)
{
	struct audit_topic t = { v, "longest", SIZE_MAX, 0 };

	view_longest(&t, result, "crash");
	view_longest(&t, result, "power_loss");
	view_longest(&t, result, "wan");
}

void audit_view_step(const struct audit_view *v, const json_t *step)
{
	struct audit_topic t = { v, "afterward", SIZE_MAX, 0 };

	if (audit_number(step, "outage_s"))
		audit_say(&t, true, "the devices without service are back after %lld s",
			  audit_number(step, "outage_s"));
	if (audit_number(step, "wait_s"))
		audit_say(
			&t, false,
			"the services are ready after %lld s; wait %lld s from the shutdown before "
			"the next step",
			audit_number(step, "ready_s"), audit_number(step, "wait_s"));
	say_names(&t, true, "devices that have not returned: ", step, "devices_not_returned");
	say_names(&t, false, "applications that have not returned: ", step,
		  "applications_not_returned");
	if (audit_flag(step, "restored"))
		audit_say(&t, false, "everything is where it was at the beginning");
}

void audit_view_outage(const struct audit_view *v, const json_t *state)
{
	struct audit_topic srst = { v, "in SRST", 1, 0 };
	struct audit_topic time = { v, "time", 2 * v->lines_max, 0 };
	const bool wan = audit_is(state, "kind", "wan");
	const char *phones = audit_size(state, "in_srst") == 1 ? "phone" : "phones";
	char count[40];

	if (wan && !audit_size(state, "pools"))
		v->line(v->arg, "devices", "all stay registered where they are", false);
	snprintf(count, sizeof(count), "%zu %s: ", audit_size(state, "in_srst"),
		 wan ? phones : "of those without service");
	say_names(&srst, false, count, state, "in_srst");
	view_gateway_moves(v, state);
	if (audit_number(state, "recovery_s"))
		audit_say(&time, false, "the last device that recovers is back within %lld s",
			  audit_number(state, "recovery_s"));
	/* A step tells afterward when the devices without service return. */
	AUDIT_EACH (r, state, "recovery")
		if (!audit_is(r, "fault", "shutdown") || !audit_number(r, "never"))
			view_recovery(&time, r, "");
	audit_topic_end(&time);
}
