#include "tests/lib/short_timers.h"

#include <check.h>
#include <string.h>
#include <strings.h>

#include "sim/base/data.h"

static const struct sim_parameter timers[] = {
#define SHORT_TIMER(name, value) { name, value },
#include "tests/lib/short_timers.def"
#undef SHORT_TIMER
};
static constexpr size_t TIMERS = sizeof(timers) / sizeof(timers[0]);

const char short_timers_lua[] =
#define SHORT_TIMER(name, value) "['" name "'] = " value ", "
#include "tests/lib/short_timers.def"
#undef SHORT_TIMER
	;

void short_timers_set(struct param_set *params)
{
	char why[200];

	for (size_t i = 0; i < TIMERS; i++) {
		const enum param_id id = param_by_name(nullptr, timers[i].name);

		if (param_set_parse(params, id, timers[i].value, why, sizeof(why)) < 0)
			ck_abort_msg("%s", why);
	}
}

static bool has_parameter(const struct sim_topology *topology, const char *name)
{
	for (size_t i = 0; i < topology->parameters_n; i++)
		if (!strcasecmp(topology->parameters[i].name, name))
			return true;
	return false;
}

void short_timers_add(struct sim_topology *topology)
{
	size_t n = topology->parameters_n;
	struct sim_parameter *all = sim_memory_alloc(topology->memory, (n + TIMERS) * sizeof(*all));

	if (n)
		memcpy(all, topology->parameters, n * sizeof(*all));
	for (size_t i = 0; i < TIMERS; i++)
		if (!has_parameter(topology, timers[i].name))
			all[n++] = timers[i];
	topology->parameters = all;
	topology->parameters_n = n;
}
