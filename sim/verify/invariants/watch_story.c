/* Checks the call model: that each call ends for a reason. */
#include "sim/verify/invariants/watch_private.h"

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sim/state/calls.h"

void watch_story_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (!w->story) {
		w->story = state_new(NULL);
		w->story->ignored = ~(1U << ROLE_STATION | 1U << ROLE_PHONE | 1U << ROLE_GATEWAY);
		state_follow_calls(w->story, NULL, NULL);
	}
	if (e->app != SDL_APP_CTIMANAGER && e->app != SDL_APP_CTI && e->kind != SDL_REC_OUT)
		state_follow(w->story, e);
}

static const char *story_of(const struct watch *w, const struct call *c, char *buf, size_t size)
{
	const struct call_names names = { .state = w->story };
	struct sdl_text text = sdl_text_in(buf, size);

	call_headline(&names, c, &text);
	for (const struct call_step *s = c->steps; s; s = s->next) {
		sdl_text_put(&text, " ");
		call_step_text(&names, c, s, &text);
	}
	return buf;
}

void watch_reasons(struct watch *w)
{
	char said[sizeof(w->breach.text)];

	for (struct call *c = w->story ? w->story->calls->ended : NULL; c; c = c->next) {
		const struct call_step *reason = c->mark ? NULL : call_reason(c);
		struct sdl_text text = sdl_text_in(said, sizeof(said));

		if (c->mark || (c->trial && !c->cause))
			continue;
		c->mark = checked_malloc(1);
		if (reason)
			call_step_text(&(struct call_names){ .state = w->story }, c, reason, &text);
		watch_check(w, WATCH_CALL_REASON, text.wanted, "%s",
			    text.wanted ? "" : story_of(w, c, said, sizeof(said)));
	}
}
