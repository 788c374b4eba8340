/* The calls of a scoreboard: who calls whom, and what counts as success. They are chosen and placed in
 * a copy, so nothing is freed. */
#include "sim/verb/scoreboard.h"

#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/state/effects.h"
#include "sim/state/film_private.h"
#include "sim/topology/abilities.h"
#include "sim/topology/site.h"
#include "sim/verb/predict.h"
#include "sim/verb/twin.h"

#define RESULT_SIZE	     (1u << 16) /* of one call */
#define SCORES_SIZE	     (1u << 24)
#define EMERGENCY_DIGITS_MIN 3
#define MESHED_MAX	     3 /* with more branches, they call only the main site, and not each other */

struct test {
	struct sim_host *host;
	const struct sim_film *film; /* of the cluster itself, not of its twin */
	const json_t *callers, *caller, *number;
	const char *ability;
	bool between_sites;
	unsigned called_site;
	struct call_order order;
};

/* The device of a caller or number. */
static const struct film_thing *device_of(const struct test *t, const json_t *row)
{
	const struct film_thing *d =
		film_find(t->film, FILM_DEVICE, sim_json_string(row, "device"));

	return d && d->value ? d : NULL;
}

static const struct film_device *state_of(const struct film_thing *device)
{
	return (const void *)device->value->bytes;
}

/* Phones with equal keys get equal results. A phone hangs up before it dials, so it matters what state
 * its calls are in, and which gateways and ports they free. */
static char *group_key(const struct test *t, const struct film_thing *phone, const json_t *caller)
{
	const struct call_device *d = calls_device(t->film->state->calls, FILM_NAME(phone));
	char *key;
	size_t size;
	FILE *out = checked_memstream(&key, &size);

	fprintf(out, "%s %d %d %d %jx", sim_json_string(caller, "rights"), phone->device,
		state_of(phone)->phase, state_of(phone)->at, (uintmax_t)state_of(phone)->listed);
	for (const struct state_shown *s = call_shown(call_display(t->host, FILM_NAME(phone))); s;
	     s = s->next)
		fprintf(out, " %d",
			s->state); /* only a SIP phone itself knows that it is dialing */
	for (const struct call_party *own = d ? d->parties : NULL; own; own = own->device_next)
		for (const struct call_party *p = own->call->parties; p; p = p->next) {
			const struct film_thing *other =
				film_find(t->film, FILM_DEVICE, p->device->name);

			fprintf(out, " %d %d %d %s", own->state, own->control, own->node,
				other && other->device != FILM_PHONE ? p->device->name : "");
		}
	fclose(out);
	return key;
}

static bool is_served(const struct sim_film *f, const struct film_thing *d)
{
	const uint8_t at = state_of(d)->at;
	const struct state_program *server = state_program_at(f->state, at, SDL_APP_CALLMANAGER);

	return server && server->state == SIM_READY && state_of(d)->listed >> at & 1 &&
	       !film_is_cut_off(f, d->site, at) && d->device == FILM_PHONE;
}

/* "Call inside" means that a person can call some colleague, so the callee is the phone that is most
 * likely to answer: one that has service, does not forward its calls, and is at the caller's own site,
 * idle and on the same server. A branch in SRST therefore calls itself. A caller without service may
 * fail over while it hangs up, and then so do its neighbors. */
static int rank_colleague(const struct test *t, const struct film_thing *d, const json_t *callee)
{
	const struct film_thing *from = device_of(t, t->caller);
	const uint8_t at = state_of(d)->at;
	const bool apart = d->site != from->site &&
			   (srst_is_router(at) || film_is_cut_off(t->film, from->site, at));

	if (json_equal(json_object_get(callee, "number"), json_object_get(t->caller, "number")) ||
	    (t->between_sites && d->site != t->called_site))
		return -1;
	return (is_served(t->film, from) ? 32 : 4) * (is_served(t->film, d) && !apart) +
	       16 * (!*sim_json_string(callee, "forwarded") &&
		     strcmp(sim_json_string(callee, "number"), "911")) +
	       8 * (d->site == from->site) + 2 * !(d->calls && d->calls->value) +
	       (state_of(d)->at == state_of(from)->at);
}

/* An application is called at a device that it has open: a route point, or else an idle port. */
static json_int_t rank_number(const void *test, const json_t *number)
{
	const struct test *t = test;
	const struct film_thing *d = device_of(t, number);
	const json_int_t rank = json_integer_value(json_object_get(number, "rank"));

	if (!d)
		return t->between_sites ? -1 : rank;
	if (!t->order.application)
		return rank_colleague(t, d, number);
	return rank + 4 * (state_of(d)->seen[0][0] == t->order.application) +
	       !(d->calls && d->calls->value);
}

static const json_t *choose_number(const struct test *t, const json_t *numbers)
{
	return sim_best_number_by(json_array_size(numbers) ? numbers : t->callers, t->caller,
				  rank_number, t);
}

/* A call that is forwarded to another site, such as to the operator, does not count. */
static json_t *verdict_between_sites(const struct test *t, const struct call_placed *r)
{
	const struct film_thing *d = film_find(t->film, FILM_DEVICE, r->device);

	if (r->reach || *sim_json_string(t->number, "forwarded") ||
	    !sim_caller_reaches(t->caller, t->number))
		return json_null();
	return json_boolean(r->works && d && d->device == FILM_PHONE && d->site == t->called_site);
}

/* JSON's null if the call has left the simulation before its result was known. */
static json_t *verdict(const struct test *t, const struct call_placed *r)
{
	const struct sim_device *d =
		sim_topology_device(t->film->host->options.topology, r->device);

	if (t->order.application)
		return json_boolean(r->reach == REACH_APPLICATION);
	if (t->between_sites)
		return verdict_between_sites(t, r);
	/* A pattern such as 9.! sends 911 as 11, and an extension 911 can hide the way out. */
	if (r->works && !strcmp(t->ability, "emergency") &&
	    (d ? t->host->options.topology->gateways_n && !strcmp(r->number, t->order.number)
	       : strlen(r->number) < EMERGENCY_DIGITS_MIN))
		return json_false();
	/* Without the emergency pattern, 911 may match 9.! and reach somebody else. */
	if (r->reach || (r->works && !strcmp(t->ability, "emergency") &&
			 !sim_caller_reaches(t->caller, t->number)))
		return json_null();
	return json_boolean(r->works && (strcmp(t->ability, "inside") != 0 ||
					 (d && !sim_device_is_voice_mail(d))));
}

static bool is_in_twin(const struct test *t)
{
	return t->host != t->film->host;
}

static json_t *place(struct sim_host *copy, void *arg)
{
	const struct test *t = arg;
	const char *from = sim_json_string(t->caller, "number");
	struct sim_call call = { .host = copy, .no_commands = true };
	struct call_placed r;
	json_t *found = sim_predict_here(&call, &t->order, from, &r),
	       *story = json_object_get(found, "says");

	if (!json_array_size(story))
		json_array_append_new(
			story,
			json_sprintf(
				"A call from %s to %s would fail before it reaches a CallManager.",
				from, t->order.number));
	return json_pack("{s:o, s:O, s:o*}", "works", verdict(t, &r), "story", story, "uses",
			 is_in_twin(t) ? sim_twin_uses(copy, t->order.caller, r.call) : NULL);
}

static json_t *try(struct test *t, const json_t *numbers, const json_t *group)
{
	struct sim_error err = { .text = "the simulation lacks the caller or the callee" };
	json_t *result = NULL;

	t->caller = json_array_get(group, 0);
	t->number = choose_number(t, numbers);
	t->order.caller = sim_json_string(t->caller, "device");
	t->order.line = (unsigned)json_integer_value(json_object_get(t->caller, "index"));
	t->order.number = sim_json_string(t->number, "number");
	if (t->number && call_has_keys(t->host, t->order.caller) &&
	    (!t->order.application || sim_host_program(t->host, t->ability)))
		result = sim_host_in_copy(t->host, place, t, RESULT_SIZE, &err);
	if (!result || (is_in_twin(t) && !sim_twin_agrees(t->host, t->film->host,
							  json_object_get(result, "uses"), &err)))
		result = json_pack("{s:n, s:[o]}", "works", "story",
				   json_sprintf("This call was not tried, because %s.", err.text));
	json_object_del(result, "uses");
	json_object_update_new(result,
			       json_pack("{s:s, s:i, s:s}", "from", t->order.caller, "phones",
					 (int)json_array_size(group), "number", t->order.number));
	return result;
}

static json_t *groups_at(const struct test *t, unsigned site)
{
	json_t *groups = json_object(), *caller;

	for (size_t i = 0; (caller = json_array_get(t->callers, i)); i++) {
		const struct film_thing *phone = device_of(t, caller);

		if (phone && phone->site == site)
			sim_json_append(groups, group_key(t, phone, caller), json_incref(caller));
	}
	return groups;
}

static bool has_phones(const struct test *t, unsigned site)
{
	const json_t *caller;

	for (size_t i = 0; (caller = json_array_get(t->callers, i)); i++) {
		const struct film_thing *phone = device_of(t, caller);

		if (phone && phone->site == site)
			return true;
	}
	return false;
}

/* From each group to a colleague at each other site that has phones. */
static json_t *call_other_sites(struct test *t, unsigned site, json_t *groups)
{
	const struct sim_topology *topology = t->host->options.topology;
	json_t *calls = json_array(), *group, *call;
	const char *key;

	t->between_sites = true;
	t->order.application = 0;
	for (t->called_site = 0; t->called_site <= topology->sites_n; t->called_site++) {
		if (t->called_site == site ||
		    (site && t->called_site && topology->sites_n > MESHED_MAX) ||
		    !has_phones(t, t->called_site))
			continue;
		json_object_foreach(groups, key, group)
		{
			call = try(t, NULL, group);
			json_object_set_new(call, "to",
					    json_string(sim_site_name(topology, t->called_site)));
			json_array_append_new(calls, call);
		}
	}
	t->between_sites = false;
	return calls;
}

static json_t *place_all(struct sim_host *host, void *film)
{
	struct test t = { .host = host,
			  .film = film,
			  .callers = sim_callers(host->options.db),
			  .order.stays_inside = true };
	json_t *abilities = film_abilities(film, host->options.db), *scores = json_object(),
	       *numbers, *group;
	const char *key;

	for (unsigned site = 0; site <= host->options.topology->sites_n; site++) {
		json_t *groups = groups_at(&t, site);

		json_object_foreach(abilities, t.ability, numbers)
		{
			const struct sim_program *app = sim_host_program(t.film->host, t.ability);
			json_t *calls = json_array();

			t.order.application = app ? app->node : 0;
			json_object_foreach(groups, key, group)
				json_array_append_new(calls, try(&t, numbers, group));
			key = json_string_value(json_sprintf(
				"%s %s", t.ability, sim_site_name(host->options.topology, site)));
			json_object_set_new(scores, key, calls);
		}
		key = json_string_value(
			json_sprintf("sites %s", sim_site_name(host->options.topology, site)));
		json_object_set_new(scores, key, call_other_sites(&t, site, groups));
	}
	return scores;
}

static json_t *place_in_twin(struct sim_host *twin, const struct sim_host *real, void *film)
{
	(void)real;
	return place_all(twin, film);
}

static void score(struct sim_film *f, bool requested)
{
	struct film_round *round = film_begin_round(f, requested);
	struct sim_error unread;
	json_t *scores;

	if (!round)
		return;
	effects_of(f->host, false); /* so that each copy need not read the whole event log */
	if (sim_host_is_virtual(f->host) && f->scoring != SIM_SCORE_ALL) {
		sim_host_aside(f->host, &round->copy, place_all, f);
		return;
	}
	scores = sim_host_is_virtual(f->host)
			 ? sim_host_in_copy(f->host, place_all, f, SCORES_SIZE, &unread)
			 : sim_twin_ask(f->host, place_in_twin, f, SCORES_SIZE, &unread);
	/* If a real cluster has changed meanwhile, the twin may have had either state. */
	sim_film_events(f);
	if (round->until_ns)
		json_object_clear(scores);
	film_end_round(f, scores);
}

void sim_scoreboard_keep(struct sim_host *host, enum sim_scoring scoring)
{
	struct sim_film *f = sim_film(host, sim_host_is_virtual(host));

	f->scoring = f->score ? f->scoring : scoring;
	f->score = score;
	sim_film_events(f);
	film_read_abilities(f);
}

void sim_scoreboard_update(struct sim_host *host, bool requested)
{
	if (!host->film || !host->film->score)
		return;
	sim_film_events(host->film);
	score(host->film, requested);
}
