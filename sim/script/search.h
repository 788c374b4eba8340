/* search.h - looks for what an expectation wants in the history. */
#ifndef SIM_SCRIPT_SEARCH_H
#define SIM_SCRIPT_SEARCH_H

#include "sim/script/wanted.h"

struct search {
	const struct wanted *wanted;
	struct engine *engine;
	size_t next; /* first event not looked at */
	unsigned step;
	size_t last;	    /* the event that the last step met */
	unsigned count;	    /* how often all of it was met (seen) */
	int64_t until_ns;   /* later events do not count; 0 = all do */
	bool passive;	    /* a refusal that it finds does not count as expected */
	struct sdl_pid app; /* the application's CtiApplication */
};

void search_begin(struct search *s, struct engine *e, const struct wanted *w);
/* Looks at what is new; true as soon as all steps are met, as often as wanted. */
bool search_look(struct search *s);
/* The event that says most about what became of it: the one that met the last step, else the last of the name
 * (and device) that the missing step wants. SIZE_MAX = there was none. */
size_t search_nearest(const struct search *s);
/* Which event of a sequence is missing, with that nearest one as it is printed ("" = none); "" = no sequence. */
void search_missing(const struct search *s, const char *nearest, char *buf, size_t size);
/* Whether an event is the actor's at all: for telling what was seen. */
bool search_actor(const struct search *s, const struct sim_event *event);

#endif
