/* The story of a call as JSON. */
#include "sim/verb/show/why_private.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/host/process_types.h"
#include "sim/state/effects.h"

static json_t *step_json(const struct call_names *names, const struct call *c,
			 const struct call_step *s)
{
	char line[SIM_WHY_TEXT_SIZE];
	struct sdl_text text = sdl_text_in(line, sizeof(line));

	call_step_text(names, c, s, &text);
	return json_pack("{s:s, s:o, s:o}", "kind",
			 state_enum_name(&note_kind__descriptor, (int)s->note->kind) +
				 strlen("NOTE_"),
			 "node", sim_json_text(state_node_name(names->state, s->node).text), "text",
			 sim_json_text(line));
}

static void add_route(json_t *story, const struct call *c)
{
	static const char *const audio[] = { [CALL_AUDIO_NONE] = "none",
					     [CALL_AUDIO_ONE_WAY] = "one-way",
					     [CALL_AUDIO_BOTH] = "both" };
	const struct call_route route = call_route(c);
	const char *const facts[][2] = {
		{ "gateway", route.gateway },
		{ "sent", route.sent },
		{ "sent_calling", route.sent_calling },
		{ "answered_by", route.answered_by },
		{ "answered_line", route.answered_line },
		{ "audio", audio[route.audio] },
	};

	for (size_t i = 0; i < sizeof(facts) / sizeof(facts[0]); i++)
		json_object_set_new(story, facts[i][0],
				    facts[i][1] ? sim_json_text(facts[i][1]) : json_null());
}

json_t *sim_why_story_json(const struct call_names *names, const struct call *c)
{
	static const char *const outcomes[] = { "dialing", "offered", "answered", "failed",
						"dropped", "ended",   "unknown" };
	json_t *steps = json_array(), *story;

	for (const struct call_step *s = c->steps; s; s = s->next)
		json_array_append_new(steps, step_json(names, c, s));
	story = json_pack("{s:o, s:o, s:o, s:s, s:i, s:o}", "call",
			  json_sprintf("%u|%u", (unsigned)(c->gci >> 32), (unsigned)c->gci),
			  "calling", sim_json_text(c->calling), "dialed", sim_json_text(c->dialed),
			  "outcome", outcomes[c->outcome], "cause", (int)c->cause, "steps", steps);
	add_route(story, c);
	return story;
}

json_t *sim_expectation_story(const struct sim_expectation *x, struct sim_host *host)
{
	const struct call_names names = { effects_state(effects_known(host)), sim_host_day_ns(host),
					  NULL };
	const struct call *c = calls_numbered(names.state->calls, x->call);

	return c ? sim_why_story_json(&names, c) : json_null();
}
