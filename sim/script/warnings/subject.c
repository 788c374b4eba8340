/* Could the actor have received what a matcher describes? If not, its absence proves nothing. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/db/db_record.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/host/fault/wiring.h"
#include "sim/host/outside.h"
#include "sim/script/warnings/private.h"
#include "sim/script/actions.h"
#include "sim/script/matcher.h"
#include "sim/script/names.h"
#include "sim/script/search.h"
#include "sim/state/effects.h"
#include "sim/topology/trunk_place.h"

#define CODE	"impossible-event"
#define STEP_NS 1000000	  /* until a simulated program has handled a command */
#define KILL_NS 100000000 /* until the harness has seen the end of a real process */

/* ---- kinds of events ----------------------------------------------------------------- */

static const char *name_of(uint16_t signal)
{
	return signal_def(signal)->name;
}

static bool is_jtapi(uint16_t signal)
{
	return signal_def(signal)->message == &jtapi_event__descriptor;
}

static bool is_about_call(uint16_t signal)
{
	if (is_jtapi(signal))
		return !strstr(name_of(signal), "Prov") &&
		       matcher_event_sets(signal, "global_call_handle");
	return signal == SIG_OutsideCall || signal == SIG_GatewayCall ||
	       (signal != SIG_Response &&
		(sdl_field_known(signal, "call_handle") || sdl_field_known(signal, "call_id") ||
		 sdl_field_known(signal, "call_reference")));
}

/* An application gets it only for a device that it has opened. */
static bool needs_device(uint16_t signal)
{
	if (is_jtapi(signal))
		return is_about_call(signal) ||
		       (strstr(name_of(signal), "ServiceEv") && !strstr(name_of(signal), "Prov"));
	return signal != SIG_Response &&
	       (is_about_call(signal) || sdl_field_known(signal, "device_handle") ||
		sdl_field_known(signal, "line_handle") || !strncmp(name_of(signal), "Media", 5));
}

static bool needs_provider(uint16_t signal)
{
	return strstr(name_of(signal), "Prov") && !strstr(name_of(signal), "InService") &&
	       signal != SIG_ProviderOpenCompleted && signal != SIG_ProviderClosed &&
	       !strstr(name_of(signal), "Shutdown");
}

static bool ends_call(const struct wanted_step *step)
{
	static const char *const parts[] = { "CallClosed",   "CallInvalid", "ObservationEnded",
					     "Disconnected", "Dropped",	    "Stop",
					     "CloseReceive", "SipBye" };

	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (strstr(step->name, parts[i]))
			return true;
	return matcher_in_list(step->signal == SIG_GatewayCall ? "Ended"
							       : "DISCONNECTED, IDLE, OnHook",
			       wanted_field(step, "state"), NULL);
}

/* ---- numbers ------------------------------------------------------------------------- */

static bool begins(const char *text, const char *beginning)
{
	return text && beginning && *beginning && !strncmp(text, beginning, strlen(beginning));
}

static bool fits(const char *mask, const char *number)
{
	return mask && names_number_fits(mask, number);
}

/* Whether a translation or route pattern matches the number, or can turn another one into it. */
#define PRODUCES(p, number)                                                                        \
	(!*(p)->pattern || fits((p)->pattern, number) || begins(number, (p)->prefix) ||            \
	 fits((p)->called_mask, number) || fits((p)->calling_mask, number))

bool subject_number_exists(const struct engine *e, const char *number)
{
	const struct sim_topology *t = engine_topology(e);

	if (names_has_number(t, number) || names_has_number(e->topology, number))
		return true;
	for (size_t i = 0; i < t->pickup_groups_n; i++)
		if (!strcmp(t->pickup_groups[i].number, number))
			return true;
	for (size_t i = 0; i < t->numbers_n; i++)
		if (!strcmp(t->numbers[i].dn, number))
			return true;
	for (size_t i = 0; i < t->translations_n; i++)
		if (PRODUCES(&t->translations[i], number))
			return true;
	for (size_t i = 0; i < t->route_patterns_n; i++)
		if (PRODUCES(&t->route_patterns[i], number))
			return true;
	return false;
}

/* Is the number in that text or message, and not only as a part of a longer one? */
static bool mentions(const void *bytes, size_t size, const char *number)
{
	const unsigned char *begin = bytes, *end = begin + size;
	size_t n = strlen(number);

	for (const unsigned char *p = begin; (p = memmem(p, (size_t)(end - p), number, n)); p++) {
		unsigned before = p > begin ? p[-1] : 0, after = p + n < end ? p[n] : 0;

		/* In a message, a string follows its length, and the next tag may be a digit. */
		if (before == n || (!isdigit(before) && !isdigit(after)))
			return true;
	}
	return false;
}

/* Has an action or an event of the run mentioned it? */
static bool was_used(const struct engine *e, const char *number)
{
	for (uint32_t i = 1; i <= actions_count(e->actions); i++)
		if (mentions(actions_at(e->actions, i)->text,
			     strlen(actions_at(e->actions, i)->text), number))
			return true;
	for (size_t i = 0; i < sim_history_n(e->history); i++) {
		const struct sim_event *event = sim_history_at(e->history, i);

		if (event->len && mentions(event->bytes, event->len, number))
			return true;
	}
	return false;
}

void subject_read(struct engine *e, const struct wanted *w, struct subject *s)
{
	*s = (struct subject){ .actor = w->actor, .from_ns = w->from_ns };
	if (w->actor.kind == ACTOR_CLUSTER)
		snprintf(s->node, sizeof(s->node), "%s", wanted_field(w->steps, "NodeID"));
	for (unsigned i = 0; i < w->steps_n && w->actor.kind != ACTOR_CLUSTER; i++) {
		const struct wanted_step *step = &w->steps[i];
		struct subject_step *to = &s->steps[s->steps_n++];
		/* In a JTAPI call event, they may be those of the other party. */
		bool own = is_jtapi(step->signal) && !is_about_call(step->signal);

		to->signal = step->signal;
		to->ends_call = ends_call(step);
		snprintf(to->device, sizeof(to->device), "%s",
			 wanted_field(step, own ? "terminal" : "device"));
		snprintf(to->dn, sizeof(to->dn), "%s", wanted_field(step, own ? "address" : "dn"));
		snprintf(to->text, sizeof(to->text), "%s", wanted_field(step, "text"));
		for (unsigned k = 0; k < step->fields_n; k++)
			if (matcher_is_party(step->fields[k]) && *step->values[k] &&
			    !step->values[k][strspn(step->values[k], "0123456789+")] &&
			    !subject_number_exists(e, step->values[k]))
				snprintf(to->number, sizeof(to->number), "%s", step->values[k]);
	}
}

/* ---- the actor's state --------------------------------------------------------------- */

/* absent: the result if there is no such program. */
static bool is_down(const struct engine *e, const struct subject *s, const char *name, bool absent)
{
	const struct sim_program *p = sim_host_program(e->host, name);

	if (!p)
		return absent;
	/* The action that set the mark may be the one that killed it. */
	return (p->state == SIM_DOWN || p->state == SIM_FROZEN) &&
	       p->since_ns <= s->from_ns + (e->run->options.real ? KILL_NS : 0);
}

static bool was_in_service(const struct effect_service *service, const struct subject *s)
{
	return service && (service->at || (service->was_at && service->left_ns >= s->from_ns));
}

static const char *without_call(const struct effect_calls *calls, const struct subject *s)
{
	if (calls->live)
		return NULL;
	if (calls->ended_ns < s->from_ns)
		return calls->ended_ns < 0 ? "has had no call" : "has no call any more";
	return NULL;
}

static const char *phone_obstacle(struct engine *e, const struct subject *s, struct effects *all)
{
	const struct effect_service *service = effects_service(all, s->actor.name, NULL);
	const struct effect_calls calls = effects_calls(all, s->actor.name, NULL);

	if (sim_gateway_named(engine_topology(e), s->actor.name))
		return s->steps->ends_call ? without_call(&calls, s) : NULL;
	/* The far end of a trunk has no state in the cluster. */
	if (!service)
		return sim_host_outside(e->host, s->actor.name) ? NULL : "has not been started";

	if (sim_host_is_unplugged(e->host, s->actor.name) &&
	    service->left_ns <= s->from_ns + (e->run->options.real ? KILL_NS : STEP_NS))
		return "is not running";
	if (s->steps->ends_call && !calls.live && calls.dropped_ns >= s->from_ns && !service->at)
		return "has lost its CallManager and its call";
	if (s->steps->signal == SIG_MediaStreamStopped && !calls.live &&
	    calls.dropped_ns >= s->from_ns)
		return "has lost its call and has no stream";
	if (s->steps->ends_call)
		return without_call(&calls, s);
	if (is_about_call(s->steps->signal) && !calls.live && !was_in_service(service, s) &&
	    !sim_host_outside(e->host, s->actor.name))
		return "is not registered";
	return NULL;
}

static const char *application_obstacle(const struct subject *s, const char *program,
					struct effects *all)
{
	const struct subject_step *step = s->steps;
	const struct effect_service *provider = effects_service(all, NULL, program);
	const struct effect_service *device =
		*step->device ? effects_service(all, step->device, program) : NULL;
	const struct effect_calls calls = effects_calls(all, device ? step->device : NULL, program);

	if (needs_provider(step->signal) && (!provider || !provider->was_at))
		return "has not logged in";
	if (strstr(name_of(step->signal), "OutOfService")) {
		if (strstr(name_of(step->signal), "Prov") && !was_in_service(provider, s))
			return "has no provider in service";
		if (device && !device->closed && !was_in_service(device, s))
			return "does not have the device in service";
	}
	/* Opening a device that was closed or refused is judged by what the application has received. */
	return step->ends_call && (!*step->device || device) ? without_call(&calls, s) : NULL;
}

const char *subject_obstacle(struct engine *e, const struct subject *s)
{
	char name[SIM_NAME_SIZE + 16] = "phones", other[sizeof(name)];
	struct effects *all;

	if (s->actor.kind == ACTOR_CLUSTER) {
		snprintf(name, sizeof(name), "%s:callmanager", s->node);
		snprintf(other, sizeof(other), "%s:ctimanager", s->node);
		return is_down(e, s, name, false) && is_down(e, s, other, true) ? "is not running"
										: NULL;
	}
	if (s->actor.kind == ACTOR_APP)
		sim_app_full_name(s->actor.name, name, sizeof(name));
	if (is_down(e, s, name, false))
		return "is not running";
	all = effects_of(e->host, true);
	if (effects_incomplete(all))
		return NULL;
	return s->actor.kind == ACTOR_APP ? application_obstacle(s, name, all)
					  : phone_obstacle(e, s, all);
}

/* ---- what the actor has received ----------------------------------------------------- */

struct received {
	bool device, line;
	bool longer_text; /* such an event has the wanted text as a part of its own */
};

static bool names(const ProtobufCMessage *m, const char *field, const char *wanted)
{
	char text[SDL_FIELD_TEXT_MAX];

	return !*wanted || (sdl_field_text(m, field, text, sizeof(text)) > 0 &&
			    !strcasecmp(e164_plain(text), wanted));
}

static bool has_longer_text(const struct sim_event *event, const char *part)
{
	ProtobufCMessage *m =
		*part ? sdl_fields_unpack(event->number, event->bytes, event->len) : NULL;
	char text[SDL_FIELD_TEXT_MAX];
	bool longer = m && sdl_field_text(m, "text", text, sizeof(text)) > (int)strlen(part) &&
		      strstr(text, part);

	sdl_fields_free(&m);
	return longer;
}

/* Has any application had such an event for the device? Then its absence shows isolation. */
static bool occurred_elsewhere(const struct engine *e, const struct subject_step *step)
{
	bool found = false;

	for (size_t i = 0; !found && is_about_call(step->signal) && i < sim_history_n(e->history);
	     i++) {
		const struct sim_event *event = sim_history_at(e->history, i);
		ProtobufCMessage *m;

		if (event->kind != SIM_EVENT_SIGNAL || event->number != step->signal)
			continue;
		m = sdl_fields_unpack(event->number, event->bytes, event->len);
		found = m && names(m, "device", step->device);
		sdl_fields_free(&m);
	}
	return found;
}

static struct received look_back(struct engine *e, const struct fact *f,
				 const struct subject_step *step)
{
	struct wanted *w = checked_calloc(1, sizeof(*w));
	const bool needs_line = f->subject->actor.kind == ACTOR_APP && needs_device(step->signal);
	struct received r = { 0 };
	struct search search;

	w->actor = f->subject->actor;
	search_begin(&search, e, w);
	for (size_t i = 0; i < sim_history_n(e->history) && i < f->until; i++) {
		const struct sim_event *event = sim_history_at(e->history, i);
		ProtobufCMessage *m;

		if ((r.line || !needs_line) && (r.longer_text || !*step->text))
			break;
		if (event->kind != SIM_EVENT_SIGNAL || !search_actor(&search, event))
			continue;

		r.longer_text = r.longer_text || (event->number == step->signal &&
						  has_longer_text(event, step->text));

		if (r.line || !needs_line || !needs_device(event->number))
			continue;
		m = sdl_fields_unpack(event->number, event->bytes, event->len);
		if (m && names(m, "device", step->device)) {
			r.device = true;
			r.line = names(m, "dn", step->dn);
		}
		sdl_fields_free(&m);
	}
	free(w);
	return r;
}

/* An open that was refused, or never answered, is what such a scenario tests. */
static bool tried_to_open(const struct engine *e, const struct fact *f, const char *device,
			  const char *dn)
{
	const char *actor = f->subject->actor.name;

	for (uint32_t i = 1; i <= actions_count(e->actions) && i <= f->actions; i++) {
		const struct action *a = actions_at(e->actions, i);

		if (a->verb && matcher_in_list("open, register, lineopen", a->verb->name, NULL) &&
		    begins(a->text, actor) && a->text[strlen(actor)] == ' ' &&
		    strcasestr(a->text, device) && strstr(a->text, dn))
			return true;
	}
	return false;
}

static void judge_application(struct engine *e, const struct fact *f,
			      const struct subject_step *step, const struct received *r)
{
	const struct actor *app = &f->subject->actor;
	/* What an application opens on its own is a result of the test. */
	bool may_open = (app->spawned || app->subject != SIM_ON_APP) &&
			strstr(name_of(step->signal), "InService");

	if (!needs_device(step->signal) || r->line || may_open)
		return;
	if (!r->device && !tried_to_open(e, f, step->device, ""))
		warning_add(e, occurred_elsewhere(e, step) ? NOTE : WARNING, f->line, CODE,
			    "%s cannot occur, because %s has not opened %s", f->what, app->name,
			    *step->device ? step->device : "a device");
	else if (r->device && !tried_to_open(e, f, step->device, step->dn))
		warning_add(e, WARNING, f->line, CODE,
			    "%s cannot occur, because %s has not opened line %s", f->what,
			    app->name, step->dn);
}

void subject_judge(struct engine *e, const struct fact *f)
{
	const struct subject *s = f->subject;

	for (unsigned i = 0; i < s->steps_n && !sim_history_lost(e->history, 0); i++) {
		const struct subject_step *step = &s->steps[i];
		struct received r = look_back(e, f, step);

		if (s->actor.kind == ACTOR_APP)
			judge_application(e, f, step, &r);
		if (r.longer_text)
			warning_add(e, NOTE, f->line, CODE,
				    "text must match as a whole, and \"%s\" is only a part of a "
				    "text that occurred",
				    step->text);
		/* A pattern that an administrator has added and removed again is not known here. */
		if (*step->number && !was_used(e, step->number))
			warning_add(
				e, e->administered ? NOTE : WARNING, f->line, "unknown-number",
				"the number %s is not in the dial plan, and no call has used it",
				step->number);
	}
	if (f->because)
		warning_add(e, WARNING, f->line, CODE, "%s cannot occur, because %s %s", f->what,
			    *s->node ? s->node : s->actor.name, f->because);
}
