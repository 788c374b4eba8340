/* Limits of devices: how many are open in each provider and at each CTIManager, as CTIHandlers tell
 * CtiManager, and which alarms are raised for that. */
#include "sim/verify/invariants/watch_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "ctimanager/process.h"
#include "sdl/view/fields.h"

/* A provider, or a CTIManager (of: its CtiManager). */
struct counted {
	struct sdl_pid of;
	int64_t open;
	unsigned passed; /* times that the limit was */
	unsigned alarms;
};

struct watch_limits {
	struct counted *counted;
	size_t n;
};

struct watch_limits *watch_limits_new(void)
{
	return checked_calloc(1, sizeof(struct watch_limits));
}

void watch_limits_free(struct watch_limits *l)
{
	free(l->counted);
	free(l);
}

void watch_limits_node_gone(struct watch_limits *l, uint8_t node)
{
	for (size_t i = l->n; i > 0; i--)
		if (l->counted[i - 1].of.node == node)
			l->counted[i - 1] = l->counted[--l->n];
}

static struct counted *counted_of(struct watch_limits *l, struct sdl_pid of)
{
	for (size_t i = 0; i < l->n; i++)
		if (sdl_pid_equal(l->counted[i].of, of))
			return &l->counted[i];
	l->counted = watch_more(l->counted, l->n, sizeof(*l->counted));
	l->counted[l->n].of = of;
	return &l->counted[l->n++];
}

static struct sdl_pid process_of(uint8_t node, uint8_t type, uint32_t inst)
{
	return (struct sdl_pid){
		.node = node, .app = SDL_APP_CTIMANAGER, .type = type, .inst = inst
	};
}

/* ---- alarms -------------------------------------------------------------------------- */

/* A provider's number is its node's and its CTIHandler's. */
static void raised(struct watch *w, const struct sdl_record_entry *e)
{
	char line[600];
	const char *id;

	snprintf(line, sizeof(line), "%.*s", (int)e->payload_len, (const char *)e->payload);
	id = strstr(line, "CTIconnectionId=");
	if (strstr(line, "MaxDevicesPerNodeExceeded"))
		counted_of(w->limits, process_of(e->node, CTIM_CTI_MANAGER, 1))->alarms++;
	else if (strstr(line, "MaxDevicesPerProviderExceeded") && id)
		counted_of(w->limits, process_of(e->node, CTIM_CTI_HANDLER,
						 (uint32_t)strtoul(id + 16, NULL, 10) & 0xffffff))
			->alarms++;
}

static bool told_once(const struct counted *c)
{
	return c->alarms == c->passed;
}

static void check(struct watch *w, const struct counted *c)
{
	watch_check(w, WATCH_ALARM_ONCE, told_once(c),
		    "node %u: %u alarms, but the device limit of its %s was exceeded %u times",
		    c->of.node, c->alarms, c->of.type == CTIM_CTI_MANAGER ? "node" : "provider",
		    c->passed);
}

/* ---- counting ------------------------------------------------------------------------ */

static bool passes(struct counted *c, int64_t delta, unsigned limit)
{
	bool over = c->open > limit;

	c->open += delta;
	c->passed += !over && c->open > limit;
	return !over && c->open > limit;
}

static void opens(struct watch *w, const struct sdl_record_entry *e, int64_t delta)
{
	unsigned limit = watch_parameter(w, "Maximum Devices Per Provider", 2000);
	struct counted *c = counted_of(w->limits, e->from);

	/* It was told in the same turn, or an earlier one. */
	if (passes(c, delta, limit))
		watch_check(w, WATCH_ALARM_ONCE, c->alarms >= c->passed,
			    "node %u: a provider exceeded its limit of %u devices without an alarm",
			    e->node, limit);
	passes(counted_of(w->limits, e->to), delta,
	       watch_parameter(w, "Maximum Devices Per Node", 800));
}

static void ends(struct watch *w, const struct sdl_record_entry *e, uint32_t devices)
{
	struct watch_limits *l = w->limits;
	struct counted *c = counted_of(l, e->from);

	check(w, c);
	*c = l->counted[--l->n];
	counted_of(l, e->to)->open -= devices;
}

static void handles(struct watch *w, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	/* What it did with the signal before is over. */
	check(w, counted_of(w->limits, e->to));
	if (m && e->number == SIG_CtiDevicesOpenNotify)
		opens(w, e, ((const CtiDevicesOpenNotify *)m)->delta);
	else if (m)
		ends(w, e, ((const CtiHandlerEndedNotify *)m)->devices);
	sdl_fields_free(&m);
}

void watch_limit_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_ALARM)
		raised(w, e);
	else if (e->kind == SDL_REC_SIGNAL &&
		 (e->number == SIG_CtiDevicesOpenNotify || e->number == SIG_CtiHandlerEndedNotify))
		handles(w, e);
}

bool watch_alarms_rest(const struct watch *w, char *why, size_t why_size)
{
	for (size_t i = 0; i < w->limits->n; i++) {
		const struct counted *c = &w->limits->counted[i];

		if (told_once(c))
			continue;
		snprintf(why, why_size, "node %u raised %u alarms for %u exceeded limits",
			 c->of.node, c->alarms, c->passed);
		return false;
	}
	return true;
}
