/* What a film records of calls: the legs of each device, and what their stories add to them. */
#include "sim/state/film_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "sim/base/json_text.h"

#define CALLS_MAX 16 /* of one device; a route point or a trunk can have more */
#define HOPS_MAX  4  /* the first and the newest ones are kept */

static json_t *gci_json(const struct call *c)
{
	return json_sprintf("%u|%u", (unsigned)(c->gci >> 32), (unsigned)c->gci);
}

/* ---- the story ---- */

/* The same sentence as in `rehome why`. */
static json_t *sentence(const struct sim_film *f, const struct call *c,
			const struct call_step *step)
{
	char words[400] = "";
	struct sdl_text text = sdl_text_in(words, sizeof(words));

	if (step)
		call_step_text(
			&(struct call_names){ .state = f->state,
					      .topology = sim_host_options(f->host)->topology },
			c, step, &text);
	return *words ? sim_json_text(words) : NULL;
}

/* How the step passes the call on to another number, or NULL. */
static const char *hop_of(const struct call *c, const struct call_step *step)
{
	const CallNote *n = step->note;

	if (n->kind == NOTED(TRANSLATED))
		return "translated";
	if (n->kind == NOTED(HUNT_PILOT))
		return "hunted";
	if (n->kind != NOTED(SENT_ON) || *n->device)
		return NULL;
	return call_forward_step(c, step)		  ? "forwarded"
	       : n->feature == FEATURE_REASON__REDIRECT	  ? "redirected"
	       : n->feature == FEATURE_REASON__CALLPICKUP ? "picked up"
							  : "transferred";
}

/* The numbers that have passed the call on, or NULL. */
static json_t *path_json(const struct call *c)
{
	json_t *path = NULL;

	for (const struct call_step *step = c->steps; step; step = step->next) {
		const char *how = hop_of(c, step);
		const struct call_step *forward = how && step->note->kind == NOTED(SENT_ON)
							  ? call_forward_step(c, step)
							  : NULL;

		if (step->note->kind == NOTED(NOT_SENT_ON))
			json_array_remove(path, json_array_size(path) - 1);
		if (!how)
			continue;
		path = path ? path : json_array();
		if (json_array_size(path) == HOPS_MAX)
			json_array_remove(path, 1);
		json_array_append_new(
			path,
			json_pack("{s:o, s:s, s:s*}", "number", sim_json_text(step->note->number),
				  "how", how, "rule",
				  forward ? call_forward_name(forward->note->forward) : NULL));
	}
	return path;
}

/* A gateway has a party for its channel, and another one for the leg that has its audio. */
static const struct call_party *audio_party(const struct call_party *p)
{
	for (const struct call_party *leg = p->call->parties; leg && p->role == ROLE_GATEWAY;
	     leg = leg->next)
		if (leg->device == p->device && leg->role == ROLE_GATEWAY_CALL &&
		    call_party_is_present(leg))
			return leg;
	return p;
}

static bool is_parked(const struct call_party *p)
{
	const CallNote *last = NULL;

	for (const struct call_step *step = p->call->steps; step; step = step->next)
		if (step->note->kind == NOTED(JOINED) && !strcmp(step->note->number, p->line))
			last = step->note;
	return last && last->feature == FEATURE_REASON__PARK && !strcmp(last->to, p->far);
}

static struct film_leg_facts facts_of(const struct call_party *p)
{
	const struct call_party *own = audio_party(p), *far = NULL;
	const bool talks = p->state == CTI_CALL_STATE__CONNECTED;
	struct film_leg_facts facts = { .call = p->call->number,
					.id = p->id,
					.steps = p->call->steps_n + p->call->steps_omitted,
					.lost = p->control != PARTY_CONTROLLED,
					.parked = talks && is_parked(p) };

	for (const struct call_party *o = p->call->parties; o; o = o->next)
		if (call_party_is_present(o) && o->device != p->device && o == audio_party(o)) {
			far = o;
			facts.others++;
		}
	if (facts.others != 1)
		far = NULL;
	facts.peer = far ? far->device->name : NULL;
	if (far && far->role && far->role != ROLE_GATEWAY)
		facts.deaf = talks && !call_audio_flows(far, own);
	facts.deaf |= talks && own->deaf;
	return facts;
}

static bool are_same_facts(const struct film_leg_facts *a, const struct film_leg_facts *b)
{
	if (a->call != b->call || a->id != b->id || a->steps != b->steps)
		return false;
	if (a->others != b->others || a->peer != b->peer)
		return false;
	return a->lost == b->lost && a->parked == b->parked && a->deaf == b->deaf;
}

static json_t *true_if(bool condition)
{
	return condition ? json_true() : NULL;
}

/* What distinguishes the leg from one of a direct call with audio in both directions, or NULL. */
static json_t *leg_json(const struct call_party *p, const struct film_leg_facts *is)
{
	json_t *path = path_json(p->call);

	if (!path && !is->deaf && !is->lost && !is->parked)
		return NULL;
	return json_pack("{s:o, s:b, s:o, s:o*, s:o*, s:o*, s:o*, s:o*}", "gci", gci_json(p->call),
			 "caller", p->outgoing, "line", sim_json_text(p->line), "path", path,
			 "parked", true_if(is->parked), "deaf", true_if(is->deaf && !is->parked),
			 "alone", true_if(is->lost && !is->others), "peer",
			 is->lost && is->peer ? sim_json_text(is->peer) : NULL);
}

/* A gateway under load has many legs, of which only one changes at a time. So each keeps its text,
 * which this takes from the device's old legs if it can. */
static struct film_leg leg_of(struct film_thing *device, const struct call_party *p)
{
	struct film_leg leg = { .facts = facts_of(p) };
	json_t *json;

	for (struct film_leg *old = device->legs; old && old < device->legs + device->legs_n; old++)
		if (are_same_facts(&old->facts, &leg.facts)) {
			leg.text = old->text;
			*old = (struct film_leg){};
			return leg;
		}
	json = leg_json(p, &leg.facts);
	leg.text = json ? film_text_of(json) : NULL;
	return leg;
}

void film_forget_legs(struct film_thing *device)
{
	for (size_t i = 0; i < device->legs_n; i++)
		free(device->legs[i].text);
	device->legs_n = 0;
}

/* A party that has left normally, such as one that parked the call, does not explain its end. */
static bool was_dropped(const struct call *c, const struct call_device *d,
			const struct call_step *reason)
{
	bool affected = false;

	for (const struct call_party *p = c->parties; p; p = p->next)
		affected |= p->device == d && p->standing != PARTY_SPARED;
	return affected &&
	       (c->outcome == CALL_DROPPED || call_is_lost(c) ||
		(c->answered && call_is_over(c) && reason && call_step_is_obstacle(reason)));
}

/* The device's newest call if it was dropped, or if the device has placed it in vain; else NULL. */
static json_t *failure_json(const struct sim_film *f, const struct call_device *d)
{
	const struct call *c = d ? calls_numbered(f->state->calls, d->last_call) : NULL;
	const struct call_step *reason;
	bool dropped;

	if (!c || (c->damage == CALL_INTACT && c->outcome != CALL_FAILED))
		return NULL;
	reason = call_reason(c);
	dropped = was_dropped(c, d, reason);
	if (!dropped && (c->outcome != CALL_FAILED || (c->parties && c->parties->device != d)))
		return NULL;
	return json_pack("{s:s, s:o*}", "outcome", dropped ? "dropped" : "failed", "why",
			 sentence(f, c, reason));
}

/* ---- following ---- */

/* The steps that a caption tells. The legs show the others. */
static bool is_notable(const struct call *c, const struct call_step *step)
{
	const NoteKind kind = step->note->kind;

	if (kind == NOTED(NODE_ENDED) || kind == NOTED(NODE_LOST) ||
	    (kind == NOTED(RELEASED) && step->note->cause == CAUSE_CALL_NORMALCALLCLEARING) ||
	    call_step_repeats(c, step))
		return false;
	return hop_of(c, step) || kind == NOTED(JOINED) || kind == NOTED(HUNG_UP) ||
	       kind == NOTED(MEMBER) || call_step_is_obstacle(step);
}

void film_on_call(void *arg, const struct call_event *event)
{
	struct sim_film *f = arg;
	const struct call *c = event->call;
	const struct call_step *step = event->step;
	json_t *text;

	effects_on_call(f->effects, event);
	if (c->trial)
		return;
	if (!step || step->note->kind == NOTED(JOINED))
		for (const struct call_party *p = c->parties; p; p = p->next)
			film_touch(f, film_find(f, FILM_DEVICE, p->device->name));
	if (step && !c->parties)
		film_touch(f, film_find(f, FILM_DEVICE, step->note->device));
	if (step && f->devices_n <= FILM_SMALL_MAX && is_notable(c, step) &&
	    (text = sentence(f, c, step))) {
		film_event(f, "",
			   json_pack("{s:o, s:o, s:o, s:o, s:b, s:o, s:o}", "gci", gci_json(c),
				     "device", sim_json_text(step->note->device), "number",
				     sim_json_text(step->note->number), "text", text, "obstacle",
				     call_step_is_obstacle(step), "calling",
				     sim_json_text(c->calling), "dialed",
				     sim_json_text(c->answered ? "" : c->dialed)));
		film_blame(f, step->cause);
	}
}

/* ---- the legs ---- */

/* Only a simulated phone or peer tells what becomes of a call that has lost its CallManager. That of
 * another device is shown as unknown, until the device is back. */
static bool describe(const struct film_thing *device, const struct call_party *p,
		     struct film_call *leg)
{
	const struct film_device *d = (const void *)device->value->bytes;
	const bool tells = device->device == FILM_PHONE || p->device->simulated;

	if (p->state == CTI_CALL_STATE__IDLE || p->role == ROLE_GATEWAY_CALL ||
	    (call_party_is_orphan(p)
		     ? !tells && d->at
		     : p->role == ROLE_STATION && p->node != d->at && !(d->twice >> p->node & 1)))
		return false;
	memset(leg, 0, sizeof(*leg)); /* it is compared as bytes */
	leg->state = (uint8_t)p->state;
	if (p->control != PARTY_CONTROLLED)
		leg->state = tells || call_party_is_preserved(p) ? FILM_CALL_PRESERVED
								 : FILM_CALL_UNKNOWN;
	leg->gci[0] = (uint32_t)(p->call->gci >> 32);
	leg->gci[1] = (uint32_t)p->call->gci;
	memcpy(leg->line, p->line, strnlen(p->line, sizeof(leg->line) - 1));
	memcpy(leg->party, p->far, strnlen(p->far, sizeof(leg->party) - 1));
	return true;
}

static struct film_thing *detail(struct sim_film *f, const struct film_thing *device,
				 enum film_kind kind)
{
	return film_thing(f, kind, FILM_NAME(device),
			  json_pack("[s, o]", kind == FILM_CALLS ? "calls" : "story",
				    sim_json_text(FILM_NAME(device))));
}

static char *put(char *end, const char *text)
{
	return mempcpy(end, text, strlen(text));
}

/* { "legs": [...], "failure": ... } without the members that are empty, or NULL if both are. Takes the
 * failure. */
static char *story_text(const struct film_thing *device, json_t *failure)
{
	char *failed = failure ? film_text_of(failure) : NULL, *text, *end;
	size_t size = failed ? strlen(failed) : 0, legs = 0;

	for (size_t i = 0; i < device->legs_n; i++)
		size += device->legs[i].text ? strlen(device->legs[i].text) + 1 : 0;
	if (!size)
		return NULL;
	text = checked_malloc(size + sizeof("{\"legs\":[],\"failure\":}"));
	end = put(text, "{");
	for (size_t i = 0; i < device->legs_n; i++)
		if (device->legs[i].text)
			end = put(put(end, legs++ ? "," : "\"legs\":["), device->legs[i].text);
	if (legs)
		end = put(end, failed ? "]," : "]");
	if (failed)
		end = put(put(end, "\"failure\":"), failed);
	memcpy(end, "}", sizeof("}"));
	free(failed);
	return text;
}

void film_calls(struct sim_film *f, struct film_thing *device)
{
	const struct call_device *d = calls_device(f->state->calls, FILM_NAME(device));
	struct film_call calls[CALLS_MAX];
	struct film_leg legs[CALLS_MAX];
	size_t n = 0;
	char *story;

	for (const struct call_party *p = d ? d->parties : NULL; p && n < CALLS_MAX;
	     p = p->device_next)
		if (describe(device, p, &calls[n]))
			legs[n++] = leg_of(device, p);
	film_forget_legs(device);
	if (n) {
		device->legs = memcpy(checked_realloc(device->legs, n * sizeof(*legs)), legs,
				      n * sizeof(*legs));
		device->legs_n = n;
	}
	story = story_text(device, failure_json(f, d));
	if (n && !device->calls)
		device->calls = detail(f, device, FILM_CALLS);
	if (story && !device->story)
		device->story = detail(f, device, FILM_STORY);
	if (device->story && film_set(f, device->story, story, story ? strlen(story) + 1 : 0))
		film_blame(f, effects_cause_of_call(f->effects, FILM_NAME(device)));
	if (device->calls && film_set(f, device->calls, calls, n * sizeof(*calls)))
		film_blame(f, effects_cause_of_call(f->effects, FILM_NAME(device)));
	free(story);
}

static const char *state_name(const struct film_call *c)
{
	if (c->state == FILM_CALL_PRESERVED)
		return "PRESERVED";
	if (c->state == FILM_CALL_UNKNOWN)
		return "UNKNOWN";
	return state_enum_name(&cti_call_state__descriptor, c->state);
}

json_t *film_calls_json(const struct film_value *value)
{
	const struct film_call *calls = (const void *)value->bytes;
	json_t *list = json_array();

	for (const struct film_call *c = calls; c < calls + value->size / sizeof(*c); c++)
		json_array_append_new(list, json_pack("[o, s, o, o]",
						      json_sprintf("%u|%u", c->gci[0], c->gci[1]),
						      state_name(c), sim_json_text(c->line),
						      sim_json_text(c->party)));
	return list;
}
