/* rehome why NUMBER --from DEVICE: places the call in a copy or a twin, or else makes a trial. */
#include "sim/verb/show/why_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/quick_text.h"
#include "sim/base/json_text.h"
#include "sim/state/effects.h"
#include "sim/topology/nearest.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/twin.h"

#define ANSWER_SIZE (1u << 20) /* of the JSON of one call */

struct question {
	struct sim_call *call;
	const char *number;
	struct sim_caller caller;
	bool stays_inside; /* see struct call_order */
};

struct questions {
	struct question *of;
	size_t n;
};

/* ---- the caller ---- */

/* The caller's line is the one that was named, or else its first. */
static int find_line(struct sim_call *call, const char *device, const char *named,
		     struct db_line *line)
{
	struct db_device d;
	size_t i = 0;
	bool found;

	if (!state_configured(sim_host_options(call->host)->db, device, &d))
		return sim_fail(call->err, SIM_UNKNOWN, "why: cannot read %s from the database",
				device);
	while (i < d.n_lines && !e164_same(d.lines[i].dn, named))
		i++;
	found = d.n_lines > 0;
	if (found)
		*line = d.lines[i < d.n_lines ? i : 0];
	db_device_free(&d);
	return found ? 0 : sim_fail(call->err, SIM_USAGE, "why: --from: %s has no line", device);
}

bool sim_why_is_number(const char *name)
{
	return *name && !name[strspn(name, "0123456789*#+")] && strlen(name) < CALL_NUMBER_SIZE - 1;
}

static int prepare(struct question *q, struct sim_call *call, const struct sim_dialed *asked)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	const struct db_trunk *trunk = sim_topology_trunk(o->topology, asked->from);
	const struct db_gateway *gateway = sim_topology_gateway(o->topology, asked->from);
	const char *name = e164_plain(asked->from);
	struct sim_nearest near;

	*q = (struct question){
		call, asked->number, { .name = asked->from }, !sim_host_is_virtual(call->host)
	};
	if (trunk)
		name = trunk->name;
	else if (gateway)
		name = gateway->name;
	if (!sim_why_is_number(q->number))
		return sim_fail(call->err, SIM_USAGE,
				"why: with --from, give the number that is dialed: up to 50 of "
				"0-9, *, # and +");
	if (!trunk && !gateway && sim_device_resolve(o->topology, o->db, &name, call->err) < 0)
		return -1;
	if (!trunk && !gateway && !sim_topology_device(o->topology, name)) {
		sim_nearest_device(&near, o->topology, asked->from);
		for (size_t i = 0; i < o->topology->gateways_n; i++)
			sim_nearest_try(&near, o->topology->gateways[i].name);
		for (size_t i = 0; i < o->topology->sip_trunks_n; i++)
			sim_nearest_try(&near, o->topology->sip_trunks[i].name);
		return sim_fail(call->err, SIM_USAGE,
				"why: --from: there is no device, trunk or gateway '%s'%s",
				asked->from, near.tried ? sim_nearest_says(&near) : near.says);
	}
	text_copy(q->caller.device, sizeof(q->caller.device), name);
	return trunk || gateway ? 0
				: find_line(call, name, e164_plain(asked->from), &q->caller.line);
}

uint8_t sim_why_server(struct sim_host *host, const char *name)
{
	struct state_explanation x = { .state = state_read(host, name) };
	uint8_t node;

	(sim_topology_gateway(sim_host_options(host)->topology, name)
		 ? state_explain_gateway
		 : state_explain_device)(&x, name);
	node = x.server && x.standing != STANDING_OUT ? x.server->node : 0;
	state_explanation_free(&x);
	state_destroy(&x.state);
	return node;
}

/* ---- the answers ---- */

void sim_why_followed(struct sim_why *w, enum call_reach reach, const char *outcome)
{
	static const char *const names[] = { "end", "callmanager", "application", "far end" };
	json_t *story = json_object_get(w->json, "story");

	json_object_set_new(story, "partial", json_boolean(reach != REACH_END));
	json_object_set_new(story, "followed", json_string(names[reach]));
	if (outcome)
		json_object_set_new(story, "outcome", json_string(outcome));
}

/* The present state of the caller tells why. */
static int tell_stranded(struct sim_why *w, const struct question *q)
{
	struct sim_host *host = q->call->host;
	const bool served =
		call_has_keys(host, q->caller.device) &&
		!sim_topology_trunk(sim_host_options(host)->topology, q->caller.device) &&
		sim_why_server(host, q->caller.device);
	struct call c = { .outcome = CALL_FAILED };
	json_t *suspects = json_pack("{s:{s:b}}", "names", q->caller.device, true);
	const char *number = w->name;
	int result;

	text_copy(c.calling, sizeof(c.calling), q->caller.name);
	text_copy(c.dialed, sizeof(c.dialed), q->number);
	json_object_set_new(w->json, "story", sim_why_story_json(NULL, &c));
	sim_why_followed(w, REACH_END, NULL);
	sim_why_say(w, "A call from %s to %s would fail%s.", q->caller.name, q->number,
		    served ? " before it reaches a CallManager"
			   : ", because the caller is out of service");
	if (served)
		sim_why_now(w, sim_why_present(w, suspects));
	json_decref(suspects);
	w->name = q->caller.device;
	w->no_last_call = true;
	w->state = w->state ? w->state : state_new(host);
	result = sim_why_name(w);
	w->name = number;
	return result;
}

static const char *why_partial(enum call_reach reach)
{
	if (reach == REACH_APPLICATION)
		return SIM_WHY_PARTIAL "an application decides what happens next";
	return reach ? SIM_WHY_PARTIAL "the far end is not simulated" : "";
}

json_t *sim_predict_here(struct sim_call *call, const struct call_order *order, const char *from,
			 struct call_placed *r)
{
	struct sim_host *copy = call->host;
	struct sim_why w = sim_why_gather(call, order->number);
	char line[SIM_WHY_TEXT_SIZE];
	struct sdl_text text = sdl_text_in(line, sizeof(line));
	struct call_names names;

	calls_place(copy, order, r);
	if (!r->call || (r->call->steps && r->call->steps->note->kind == NOTED(NO_SERVICE)))
		return w.json;
	r->call->trial = CALL_FORETOLD;
	for (struct call_step *s = r->call->steps; s && call->no_commands; s = s->next)
		s->fault = s->fault ? "" : NULL;
	if (!r->works && !r->call->cause && r->call->parties) /* as after a drop */
		r->call->cause = r->call->parties->cause;
	r->call->silenced |=
		!r->works && r->connected && call_route(r->call).audio == CALL_AUDIO_BOTH;
	text_copy(r->call->calling, sizeof(r->call->calling), from);
	text_copy(r->call->dialed, sizeof(r->call->dialed), order->number);
	names = sim_why_names(copy);
	call_forecast(&names, r, &text);
	sim_why_say(&w, "%s%s.", line, why_partial(r->reach));
	if (r->hung_up)
		sim_why_say(
			&w,
			"  The caller first hangs up its present call, and frees what that uses.");
	sim_why_steps(&w, r->call, order->caller);
	if ((r->works || r->reach) && sim_why_may_need_resource(copy, r->call))
		sim_why_say(&w, "Not checked: an MTP or transcoder that %s needs.",
			    r->works ? "a later hold, transfer or conference" : "the answer");
	sim_why_followed(&w, r->reach, r->works || r->reach ? "offered" : "failed");
	json_object_set_new(w.json, "suspects",
			    sim_why_suspects(copy, r->call, order->caller, false));
	if (r->works)
		json_object_del(json_object_get(json_object_get(w.json, "suspects"), "names"),
				r->device);
	return w.json;
}

static json_t *place(struct sim_host *copy, void *arg)
{
	const struct question *q = arg;
	const struct call_order order = { q->caller.device, (unsigned)q->caller.line.index,
					  q->number, q->stays_inside, 0 };
	struct sim_call call = *q->call;
	struct call_placed r;
	json_t *found;

	call.host = copy;
	found = sim_predict_here(&call, &order, q->caller.name, &r);
	json_object_set_new(found, "uses", sim_twin_uses(copy, order.caller, r.call));
	return found;
}

/* Returns NULL with an error. Without a story, no CallManager serves the caller. */
static json_t *try(const struct question *q, const char *because)
{
	struct sim_why w = sim_why_gather(q->call, q->number);

	w.state = state_new(q->call->host);
	if (sim_why_trial(&w, &q->caller, because) < 0) {
		json_decref(w.json);
		w.json = NULL;
	}
	state_destroy(&w.state);
	return w.json;
}

static const char *without_keys(const struct question *q)
{
	return call_has_keys(q->call->host, q->caller.device)
		       ? NULL
		       : "Rehome does not simulate the caller";
}

static json_t *try_in_copy(struct sim_host *copy, void *arg)
{
	const struct question *q = arg;
	json_t *answer = try(q, without_keys(q));

	(void)copy;
	return answer ? answer : json_pack("{s:o}", "error", sim_json_text(q->call->err->text));
}

/* Each element is an answer, or the reason why the twin has none. */
static json_t *place_in_twin(struct sim_host *twin, const struct sim_host *real, void *arg)
{
	const struct questions *all = arg;
	json_t *answers = json_array();

	for (struct question *q = all->of; q < all->of + all->n; q++) {
		struct sim_error err = { 0 };
		json_t *answer = without_keys(q)
					 ? NULL
					 : sim_host_in_copy(twin, place, q, ANSWER_SIZE, &err);

		if (!answer || !sim_twin_agrees(twin, real, json_object_get(answer, "uses"), &err))
			answer = sim_json_text(err.text);
		json_array_append_new(answers, answer);
	}
	return answers;
}

/* What has been found in the twin, or else why not. Returns NULL with an error. */
static json_t *answer(struct question *q, json_t *of_twin, const char *no_twin)
{
	struct sim_call *call = q->call;
	json_t *found;

	if (json_is_object(of_twin))
		return json_incref(of_twin);
	if (!sim_host_is_virtual(call->host))
		return try(q, without_keys(q) ? without_keys(q)
			      : of_twin	      ? json_string_value(of_twin)
					      : no_twin);
	found = sim_host_in_copy(call->host, without_keys(q) ? try_in_copy : place, q, ANSWER_SIZE,
				 call->err);
	if (!json_object_get(found, "error"))
		return found;
	sim_fail(call->err, SIM_UNKNOWN, "%s", sim_json_string(found, "error"));
	json_decref(found);
	return NULL;
}

/* Tells and frees an answer. The cluster itself adds its state: the copy's is that after the call. */
static int complete(struct sim_why *w, const struct question *q, json_t *found)
{
	json_auto_t *suspects = json_incref(json_object_get(found, "suspects"));
	const bool stranded = !json_object_get(found, "story");

	json_object_del(found, "suspects");
	json_object_del(found, "uses");
	sim_why_repeat(w, found);
	if (suspects)
		sim_why_now(w, sim_why_present(w, suspects));
	return stranded ? tell_stranded(w, q) : 0;
}

/* The answers are told through `to`, or gathered if that is NULL. */
static json_t *predict(struct sim_call *call, const struct sim_dialed *asked, size_t n,
		       struct sim_why *to)
{
	struct questions all = { checked_calloc(n + 1, sizeof(*all.of)), n };
	json_t *answers = json_array(), *of_twin = NULL;
	struct sim_error no_twin = { 0 };
	bool keys = false;
	int result = 0;

	for (size_t i = 0; i < n && !result; i++)
		if ((result = prepare(&all.of[i], call, &asked[i])) == 0)
			keys |= !without_keys(&all.of[i]);
	effects_of(call->host, false);
	if (!result && keys && !sim_host_is_virtual(call->host))
		of_twin = sim_twin_ask(call->host, place_in_twin, &all, n * ANSWER_SIZE, &no_twin);
	for (size_t i = 0; i < n && !result; i++) {
		json_t *found = answer(&all.of[i], json_array_get(of_twin, i), no_twin.text);
		struct sim_why own = sim_why_gather(call, asked[i].number);

		result = found ? complete(to ? to : &own, &all.of[i], found) : -1;
		json_array_append_new(answers, own.json);
		state_destroy(&own.state);
	}
	json_decref(of_twin);
	free(all.of);
	if (result < 0)
		json_decref(answers);
	return result < 0 ? NULL : answers;
}

json_t *sim_predict(struct sim_call *call, const struct sim_dialed *asked, size_t n)
{
	return predict(call, asked, n, NULL);
}

int sim_why_from(struct sim_why *w, const char *from)
{
	json_auto_t *told = predict(w->call, &(struct sim_dialed){ w->name, from }, 1, w);

	return told ? 0 : -1;
}
