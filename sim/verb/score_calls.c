#include "sim/verb/score_calls.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/topology/abilities.h"
#include "sim/topology/site.h"
#include "sim/verb/predict.h"
#include "sim/verb/twin.h"

#define RESULT_SIZE (1u << 16)

struct test {
	const char *kind;
	const json_t *caller, *number;
	struct call_order order;
};

static const struct film_device *state_of(const struct film_thing *device)
{
	return (const void *)device->value->bytes;
}

const struct film_thing *score_phone(const struct score_plan *plan, const char *name)
{
	const struct film_thing *phone = film_find(plan->film, FILM_DEVICE, name);
	const struct sim_device *d = sim_topology_device(plan->film->host->options.topology, name);

	return phone && phone->value && d && !sim_device_is_voice_mail(d) ? phone : NULL;
}

/* ---- who calls whom ---- */

/* Phones with equal keys get equal results. A phone hangs up before it dials, so it matters what
 * state its calls are in, and which gateways and ports they free. */
static char *group_key(const struct score_plan *plan, const struct film_thing *phone,
		       const json_t *caller)
{
	const struct call_device *d = calls_device(plan->film->state->calls, FILM_NAME(phone));
	const struct film_device *state = state_of(phone);
	char *key;
	size_t size;
	FILE *out = checked_memstream(&key, &size);

	json_dumpf(json_object_get(caller, "rights"), out, 0);
	fprintf(out, "%d %d %llx", state->phase, state->at, (unsigned long long)state->listed);
	for (const struct call_party *own = d ? d->parties : NULL; own; own = own->device_next) {
		fprintf(out, " (%d %d %d)", own->state, own->control, own->node);
		for (const struct call_party *p = own->call->parties; p; p = p->next)
			if (!json_object_get(plan->callers, p->device->name))
				fprintf(out, " %s", p->device->name);
	}
	fclose(out);
	return key;
}

static bool is_served(const struct sim_film *f, const struct film_thing *phone)
{
	const struct film_device *d = state_of(phone);
	const struct state_program *server = state_program_at(f->state, d->at, SDL_APP_CALLMANAGER);

	return server && server->state == SIM_READY && d->listed >> d->at & 1 &&
	       !film_is_cut_off(f, phone->site, d->at);
}

/* "Call inside" means that a person can call some colleague, so the callee is the phone that is most
 * likely to answer: one that has service, does not forward its calls, and is at the caller's own site,
 * idle and on the same server. A branch in SRST therefore calls itself. */
static const json_t *colleague(const struct score_plan *plan, const struct film_thing *phone,
			       const json_t *caller)
{
	const json_t *best = NULL;
	const char *name;
	json_t *callee;
	int highest = -1;

	json_object_foreach(plan->callers, name, callee)
	{
		const struct film_thing *other = score_phone(plan, name);
		int rank;

		if (!other || other->device != FILM_PHONE ||
		    json_equal(json_object_get(callee, "number"),
			       json_object_get(caller, "number")))
			continue;
		rank = 32 * is_served(plan->film, other) + 16 * sim_caller_reaches(caller, callee) +
		       8 * !json_integer_value(json_object_get(callee, "forwarded")) +
		       4 * (other->site == phone->site) +
		       2 * !(other->calls && other->calls->value) +
		       (state_of(other)->at == state_of(phone)->at);
		if (rank > highest) {
			best = callee;
			highest = rank;
		}
	}
	return best;
}

/* ---- one call ---- */

/* JSON's null if the call has left the simulation before its result was known. */
static json_t *verdict(const struct sim_host *host, const struct test *t,
		       const struct call_placed *r)
{
	const struct sim_device *d = sim_topology_device(host->options.topology, r->device);

	if (t->order.application)
		return json_boolean(r->reach == REACH_APPLICATION);
	if (r->reach)
		return json_null();
	if (!strcmp(t->kind, "inside"))
		return json_boolean(r->works && d && !sim_device_is_voice_mail(d));
	/* Without the emergency pattern, 911 may match 9.! and reach somebody else. */
	if (r->works && !strcmp(t->kind, "emergency") && !sim_caller_reaches(t->caller, t->number))
		return json_null();
	return json_boolean(r->works);
}

static json_t *place(struct sim_host *copy, void *arg)
{
	const struct test *t = arg;
	const char *from = sim_json_string(t->caller, "number");
	struct sim_error unread;
	struct sim_call call = { .host = copy, .err = &unread, .no_advice = true };
	struct call_placed r;
	json_t *found = sim_predict_here(&call, &t->order, from, &r), *story = json_array(), *said;

	for (size_t i = 0; (said = json_array_get(json_object_get(found, "says"), i)); i++)
		json_array_append_new(story, json_string(json_string_value(said) +
							 strspn(json_string_value(said), " ")));
	if (!json_array_size(story))
		json_array_append_new(story,
				      json_sprintf("A call from %s to %s would fail before it "
						   "reaches a CallManager.",
						   from, t->order.number));
	return json_pack("{s:o, s:o, s:O}", "works", verdict(copy, t, &r), "story", story, "uses",
			 json_object_get(found, "uses"));
}

static json_t *try(struct sim_host *host, const struct sim_host *real, struct test *t)
{
	struct sim_error err = { .text = "Rehome does not simulate the caller" };
	json_t *result = call_has_keys(host, t->order.caller)
				 ? sim_host_in_copy(host, place, t, RESULT_SIZE, &err)
				 : NULL;

	if (!result ||
	    (real && !sim_twin_agrees(host, real, json_object_get(result, "uses"), &err)))
		result = json_pack("{s:n, s:[o]}", "works", "story",
				   json_sprintf("This call was not tried, because %s.", err.text));
	json_object_del(result, "uses");
	return result;
}

/* ---- all calls ---- */

static void score_group(struct sim_host *host, const struct sim_host *real,
			const struct score_plan *plan, const json_t *group, json_t *scores)
{
	const char *from = json_string_value(json_array_get(group, 0));
	const struct film_thing *phone = score_phone(plan, from);
	const json_t *caller = json_object_get(plan->callers, from), *ability;

	for (size_t i = 0; (ability = json_array_get(plan->abilities, i)); i++) {
		const struct sim_program *app =
			sim_host_program(host, sim_json_string(ability, "name"));
		struct test t = { .kind = sim_json_string(ability, "kind"), .caller = caller };
		char name[SIM_NOTE_SIZE];
		json_t *result;

		t.number = json_object_get(ability, "numbers") ? sim_ability_number(ability, caller)
							       : colleague(plan, phone, caller);
		if (!t.number || (*sim_json_string(ability, "name") && !app))
			continue;
		t.order = (struct call_order){
			from, (unsigned)json_integer_value(json_object_get(caller, "index")),
			sim_json_string(t.number, "number"), true, app ? app->node : 0
		};
		result = try(host, real, &t);
		json_object_update_new(result, json_pack("{s:s, s:i, s:s}", "from", from, "phones",
							 (int)json_array_size(group), "number",
							 t.order.number));
		snprintf(name, sizeof(name), "%zu %s", i,
			 sim_site_name(host->options.topology, phone->site));
		if (!json_object_get(scores, name))
			json_object_set_new(scores, name, json_array());
		json_array_append_new(json_object_get(scores, name), result);
	}
}

/* It runs in a copy, so it frees nothing. */
json_t *score_calls(struct sim_host *host, const struct sim_host *real,
		    const struct score_plan *plan)
{
	json_t *groups = json_object(), *scores = json_object(), *value;
	const char *name;

	json_object_foreach(plan->callers, name, value)
	{
		const struct film_thing *phone = score_phone(plan, name);
		const char *key = !phone		      ? NULL
				  : call_has_keys(host, name) ? group_key(plan, phone, value)
							      : name;

		if (key && !json_object_get(groups, key))
			json_object_set_new(groups, key, json_array());
		if (key)
			json_array_append_new(json_object_get(groups, key), json_string(name));
	}
	json_object_foreach(groups, name, value) score_group(host, real, plan, value, scores);
	return scores;
}
