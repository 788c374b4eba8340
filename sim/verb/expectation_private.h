/* expectation_private.h - names that both preparing and evaluating a check use. */
#ifndef SIM_VERB_EXPECTATION_PRIVATE_H
#define SIM_VERB_EXPECTATION_PRIVATE_H

#include <string.h>

#include "sim/base/display.h"
#include "sim/verb/expectation.h"

#define COPY(array, text) snprintf(array, sizeof(array), "%s", text)

/* People know phones by their numbers. */
static inline const char *label(const struct sim_topology *t, const char *device)
{
	const struct sim_device *d = sim_topology_device(t, device);

	return d && d->kind == SIM_PHONE && d->lines_n ? d->lines[0].dn : device;
}

struct route_words {
	char text[4 * SIM_NAME_SIZE];
};

/* " through hq-gw as 911 from 1001", without the parts that are "". */
static inline struct route_words route_words(const char *gateway, const char *sent,
					     const char *calling)
{
	struct route_words words;

	snprintf(words.text, sizeof(words.text), "%s%s%s%s%s%s", *gateway ? " through " : "",
		 gateway, *sent ? " as " : "", sent, *calling ? " from " : "", calling);
	return words;
}

/* expectation_served.c */
int sim_expectation_look_served(struct sim_expectation *x, struct sim_host *host, int64_t slack_ns,
				struct sim_error *err);

static inline const char *short_name(const char *app)
{
	return strncmp(app, "app:", 4) ? app : app + 4;
}

static inline int state_named(const char *name)
{
	int state = DISPLAY_IDLE;

	while (state < DISPLAY_CHANGING &&
	       strcmp(display_name((enum display_state)state), name) != 0)
		state++;
	return state;
}

#endif
