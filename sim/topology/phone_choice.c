#include "sim/topology/phone_choice.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/nearest.h"
#include "sim/topology/site.h"

static int unknown_pool(const struct sim_topology *t, const char *pool, struct sim_error *err)
{
	struct sim_nearest near;

	sim_nearest_begin(&near, pool);
	for (size_t i = 0; i < t->pools_n; i++)
		sim_nearest_try(&near, t->pools[i].name);
	return sim_blame(err, pool, "there is no pool '%s' in %s%s", pool, t->name,
			 sim_nearest_says(&near));
}

int sim_phones_choose(const struct sim_topology *t, struct sim_phone_choice choice, json_t *names,
		      struct sim_error *err)
{
	const struct sim_pool *pool = choice.pool ? sim_topology_pool(t, choice.pool) : nullptr;
	const size_t before = json_array_size(names);
	int site = 0;

	if (choice.site && strcmp(choice.site, SIM_MAIN_SITE) != 0)
		site = sim_site_number(t, choice.site, err);
	if (site < 0)
		return -1;
	if (choice.pool && !pool)
		return unknown_pool(t, choice.pool, err);
	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[i];

		if (!sim_device_simulated(d) || sim_device_is_voice_mail(d))
			continue;
		if (pool && pool != sim_topology_pool(t, d->pool))
			continue;
		if (!choice.site || (int)sim_site_of_pool(t, d->pool, nullptr) == site)
			json_array_append_new(names, sim_json_text(d->name));
	}
	if (json_array_size(names) > before)
		return 0;
	return sim_blame(err, choice.pool ? choice.pool : "", "%s has no simulated phones%s",
			 t->name, choice.pool || choice.site ? " there" : "");
}
