/* The story of a call as JSON. */
#include "sim/verb/show/why_private.h"

#include <string.h>

#include "sim/base/json_text.h"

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

json_t *sim_why_story_json(const struct call_names *names, const struct call *c)
{
	static const char *const outcomes[] = { "dialing", "offered", "answered", "failed",
						"dropped", "ended",   "unknown" };
	json_t *steps = json_array();

	for (const struct call_step *s = c->steps; s; s = s->next)
		json_array_append_new(steps, step_json(names, c, s));
	return json_pack("{s:o, s:o, s:o, s:s, s:i, s:o}", "call",
			 json_sprintf("%u|%u", (unsigned)(c->gci >> 32), (unsigned)c->gci),
			 "calling", sim_json_text(c->calling), "dialed", sim_json_text(c->dialed),
			 "outcome", outcomes[c->outcome], "cause", (int)c->cause, "steps", steps);
}
