#include "sim/host/change.h"

#include <stdlib.h>

#include "common/base/checked.h"
#include "sdl/view/text.h"
#include "sim/base/data.h"
#include "sim/host/fault/fault.h"
#include "sim/host/host_private.h"

static const char *copy(struct sim_host *host, const char *text)
{
	return text ? sim_memory_text(host->changes.strings, text) : NULL;
}

void sim_change_add(struct sim_host *host, const struct sim_change *change)
{
	struct sim_change *c;

	if (!sim_host_is_virtual(host))
		return;
	if (!host->changes.strings)
		host->changes.strings = sim_memory_new();
	host->changes.of = checked_realloc(host->changes.of, (host->changes.n + 1) * sizeof(*c));
	c = &host->changes.of[host->changes.n++];
	*c = *change;
	c->at_ns = sim_host_now(host);
	c->name = copy(host, c->name);
	c->member = copy(host, c->member);
	c->to = copy(host, c->to);
	for (size_t i = 0; i < SIM_TOPOLOGY_MEMBERS; i++)
		c->nodes[i] = copy(host, c->nodes[i]);
}

void sim_change_log(struct sim_host *host, const struct sim_change *change)
{
	char text[SIM_NOTE_SIZE];

	sim_change_add(host, change);
	sim_change_text(change, text, sizeof(text));
	sim_fault_log(host, FAULT_SET, .a = text);
}

void sim_change_text(const struct sim_change *c, char *text, size_t size)
{
	static const char *const forwards[] = { "cfa", "cfb", "cfna", "cfof" };
	struct sdl_text t = sdl_text_in(text, size);

	switch (c->kind) {
	case CHANGE_UNKNOWN:
	case CHANGE_LINES:
		sdl_text_put(&t, "%s changed", c->kind == CHANGE_LINES ? "lines" : "configuration");
		break;
	case CHANGE_GROUP_MEMBERS:
		sdl_text_put(&t, "group/%s ", c->name);
		for (size_t i = 0; i < SIM_TOPOLOGY_MEMBERS && c->nodes[i]; i++)
			sdl_text_put(&t, "%s%s", i ? "," : "", c->nodes[i]);
		break;
	case CHANGE_POOL_GROUP:
		sdl_text_put(&t, "pool/%s %s", c->name, c->to);
		break;
	case CHANGE_DEVICE_POOL:
		sdl_text_put(&t, "device/%s/pool %s", c->name, c->to);
		break;
	case CHANGE_DEVICE_CTI:
		sdl_text_put(&t, "device/%s/cti %s", c->name, c->on ? "allowed" : "restricted");
		break;
	case CHANGE_DEVICE_EXISTS:
		sdl_text_put(&t, "device/%s/there %s", c->name, c->on ? "yes" : "no");
		break;
	case CHANGE_USER_DEVICE:
		sdl_text_put(&t, "user/%s/%s %s", c->name, c->member, c->on ? "controls" : "not");
		break;
	case CHANGE_USER_GROUP:
		sdl_text_put(&t, "user/%s/", c->name);
		for (const char *letter = c->member; *letter; letter++)
			if (*letter != ' ')
				sdl_text_put(&t, "%c", *letter);
		sdl_text_put(&t, " %s", c->on ? "in" : "out");
		break;
	case CHANGE_CFA:
	case CHANGE_CFB:
	case CHANGE_CFNA:
	case CHANGE_CFOF:
		sdl_text_put(&t, "line/%s/%d/%s %s", c->name, c->line,
			     forwards[c->kind - CHANGE_CFA], c->to && *c->to ? c->to : "off");
		break;
	}
}

const struct sim_change *sim_changes(const struct sim_host *host, size_t *n)
{
	*n = host->changes.n;
	return host->changes.of;
}

void sim_changes_free(struct sim_host *host)
{
	free(host->changes.of);
	sim_memory_free(&host->changes.strings);
}
