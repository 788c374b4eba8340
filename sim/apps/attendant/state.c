#include "sim/apps/attendant/state.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <utlist.h>

#include "sim/apps/framework/node_names.h"
#include "sim/base/json_text.h"
#include "sim/base/nearest.h"

#define PAST_MAX 20

/* ---- what there is --------------------------------------------------------------------- */

static const char *name_of(const struct attendant *a, const struct desk_call *c)
{
	return *c->name ? c->name : people_name(&a->people, c->party);
}

static json_t *id(uint64_t call)
{
	char text[24] = "";

	if (call)
		snprintf(text, sizeof(text), "%" PRIu64, call);
	return json_string(text);
}

static json_t *call(const struct attendant *a, const struct desk_call *c, int64_t now_ms)
{
	int64_t since = c->talked_ms ? c->talked_ms : c->began_ms;
	json_t *may = json_array();

	for (enum desk_act act = 0; act < DESK_ACTS; act++)
		if (sim_desk_may(c) & 1u << act)
			json_array_append_new(may, json_string(sim_desk_act_name(act)));
	return json_pack("{s:o, s:s, s:o, s:s, s:s, s:o, s:o, s:f}", "id", id(c->call), "party",
			 c->party, "name", sim_json_text(name_of(a, c)), "text",
			 sim_desk_call_label(c), "state", cti_call_state_name(c->state), "may", may,
			 "consult", id(sim_desk_call(&a->own, c->consult) ? c->consult : 0), "s",
			 (double)(now_ms - since) / 1000);
}

static json_t *calls(const struct attendant *a, const struct sim_desk *desk, int64_t now_ms)
{
	json_t *all = json_array();

	for (const struct desk_call *c = desk->calls; c; c = c->hh.next)
		json_array_append_new(all, call(a, c, now_ms));
	return all;
}

static json_t *node_name(uint8_t node)
{
	return sim_json_text(node ? sim_app_node_name(node) : "");
}

static json_t *line(const struct attendant *a, const struct desk_line *l)
{
	static const char *const lamps[] = { "idle", "rings", "busy", "out", "unknown" };
	const char *party;
	enum attendant_lamp lamp = attendant_lamp(a, l, &party);

	party = party ? party : "";
	return json_pack("{s:s, s:s, s:o, s:s, s:s, s:o, s:s, s:i, s:o, s:s}", "device", l->device,
			 "dn", l->dn, "name", sim_json_text(people_name(&a->people, l->dn)), "lamp",
			 lamps[lamp], "party", party, "with",
			 sim_json_text(people_name(&a->people, party)), "forward", l->forward,
			 "node", l->node, "node_name", node_name(l->node), "cause",
			 l->in_service || !l->cause ? "" : cti_out_of_service_cause_name(l->cause));
}

static json_t *lines(const struct attendant *a)
{
	json_t *all = json_array();
	const struct desk_line *l;

	DL_FOREACH(a->field.lines, l)
	json_array_append_new(all, line(a, l));
	return all;
}

static json_t *found(const struct sim_desk *desk)
{
	json_t *all = json_array();

	for (size_t i = 0; i < desk->found_n; i++)
		json_array_append_new(all, json_pack("[o, s]", sim_json_text(desk->found[i].name),
						     desk->found[i].number));
	return all;
}

static json_t *past(const struct sim_desk *desk)
{
	json_t *all = json_array();

	for (size_t i = 0; i < desk->past_n && i < PAST_MAX; i++) {
		const struct desk_past *p = &desk->past[i];

		json_array_append_new(all, json_pack("[s, o, s, i]", sim_desk_past_text(p->kind),
						     sim_json_text(p->name), p->party,
						     (int)(p->week_ms / 60000 % (24 * 60))));
	}
	return all;
}

json_t *attendant_state(const struct attendant *a, int64_t now_ms)
{
	const struct desk_line *own = a->own.lines, *queue = a->queue.lines;

	return json_pack("{s:s, s:i, s:o, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:b, s:o, s:o}",
			 "phones", sim_attendant.phones, "ctimanager", a->own.ctimanager,
			 "ctimanager_name", node_name(a->own.ctimanager), "device",
			 a->settings->phone, "phone", own ? line(a, own) : json_null(), "queue",
			 queue		      ? line(a, queue)
			 : a->settings->queue ? json_null()
					      : json_false(),
			 "waiting", calls(a, &a->queue, now_ms), "calls", calls(a, &a->own, now_ms),
			 "lines", lines(a), "found", found(&a->field), "more", a->field.found_more,
			 "sought", sim_json_text(a->field.sought), "past", past(&a->own));
}

unsigned attendant_changes(const struct attendant *a)
{
	return a->own.changes + a->queue.changes + a->field.changes + a->people.changes;
}

/* ---- what is asked --------------------------------------------------------------------- */

enum needs { NOTHING, DIGITS, MAYBE_DIGITS, TEXT };

static const struct {
	const char *verb;
	enum needs to;
} verbs[] = {
	{ "take", NOTHING },	 { "answer", NOTHING },	 { "hold", NOTHING },
	{ "retrieve", NOTHING }, { "park", NOTHING },	 { "hangup", NOTHING },
	{ "call", DIGITS },	 { "redirect", DIGITS }, { "transfer", MAYBE_DIGITS },
	{ "find", TEXT },
};
#define VERBS (sizeof(verbs) / sizeof(verbs[0]))

static bool suits(enum needs needs, const char *to)
{
	size_t n = to ? strlen(to) : 0;

	if (needs == TEXT)
		return to && n <= CTI_DN_MAX; /* the directory takes no longer one */
	if (!n)
		return needs != DIGITS;
	return needs != NOTHING && n <= CTI_DN_MAX && to[strspn(to, "0123456789*#+")] == '\0';
}

bool attendant_command(const json_t *request, AppCommand *m, char *why, size_t why_size)
{
	const char *verb = json_string_value(json_object_get(request, "verb"));
	const char *to = json_string_value(json_object_get(request, "to"));
	const char *which = json_string_value(json_object_get(request, "call"));
	size_t i = 0;

	if (!verb) {
		snprintf(why, why_size,
			 "a request is a JSON object with the string 'verb' and, optionally, "
			 "'call' and 'to'");
		return false;
	}
	while (i < VERBS && strcmp(verbs[i].verb, verb) != 0)
		i++;
	if (i == VERBS) {
		struct sim_nearest near;

		sim_nearest_begin(&near, verb);
		for (i = 0; i < VERBS; i++)
			sim_nearest_try(&near, verbs[i].verb);
		snprintf(why, why_size, "the console has no command '%.40s'%s", verb,
			 sim_nearest_says(&near));
		return false;
	}
	/* Without one it would be whichever is present. */
	if (which && which[strspn(which, "0123456789")]) {
		snprintf(why, why_size, "%s: there is no call '%.40s'", verb, which);
		return false;
	}
	if (!suits(verbs[i].to, to)) {
		snprintf(why, why_size,
			 verbs[i].to == TEXT
				 ? "%s: a name has at most %d bytes"
				 : "%s: a number has at most %d characters: digits, *, # and +",
			 verb, CTI_DN_MAX);
		return false;
	}
	app_command__init(m);
	m->verb = (char *)(uintptr_t)verb;
	m->destination = (char *)(uintptr_t)to;
	m->call_handle = which ? strtoull(which, NULL, 10) : 0;
	m->has_call_handle = m->call_handle != 0;
	return true;
}
