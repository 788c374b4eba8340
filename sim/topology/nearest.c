#include "sim/topology/nearest.h"

#include <stdio.h>
#include <string.h>

#include "common/base/phone_model.h"
#include "sim/topology/trunk_place.h"

const char *sim_nearest_node(struct sim_nearest *n, const struct sim_topology *t, const char *word)
{
	sim_nearest_begin(n, word);
	for (size_t i = 0; i < t->nodes_n; i++)
		sim_nearest_try(n, t->nodes[i].name);
	return sim_nearest_says(n);
}

const char *sim_nearest_model(struct sim_nearest *n, const char *word)
{
	const bool by_number = *word >= '0' && *word <= '9';
	const struct phone_model *m;

	sim_nearest_begin(n, word);
	for (size_t i = 0; (m = phone_model_at(i)); i++) {
		char box[8];

		snprintf(box, sizeof(box), "%d", m->box);
		sim_nearest_try(n, by_number && m->box ? box : m->name);
	}
	return sim_nearest_listed_by(n, "rehome reference topologies");
}

static const char *device_of(const struct sim_topology *t, const char *dn)
{
	for (size_t i = 0; i < t->devices_n; i++)
		for (size_t k = 0; k < t->devices[i].lines_n; k++)
			if (!strcmp(t->devices[i].lines[k].dn, dn))
				return t->devices[i].name;
	return NULL;
}

const char *sim_nearest_device(struct sim_nearest *n, const struct sim_topology *t,
			       const char *word)
{
	const char *numbered = device_of(t, word);

	sim_nearest_begin(n, word);
	if (numbered) {
		snprintf(n->says, sizeof(n->says), "; that is the number of '%s'", numbered);
		return n->says;
	}
	for (size_t i = 0; i < t->devices_n; i++)
		sim_nearest_try(n, t->devices[i].name);
	return sim_nearest_says(n);
}

const char *sim_nearest_appliance(struct sim_nearest *n, const struct sim_topology *t)
{
	for (size_t i = 0; i < t->gateways_n; i++)
		sim_nearest_try(n, t->gateways[i].name);
	for (size_t i = 0; i < t->media_resources_n; i++)
		sim_nearest_try(n, t->media_resources[i].name);
	return sim_nearest_says(n);
}

const char *sim_nearest_user(struct sim_nearest *n, const struct sim_topology *t, const char *word)
{
	sim_nearest_begin(n, word);
	for (size_t i = 0; i < t->users_n; i++)
		sim_nearest_try(n, t->users[i].name);
	return sim_nearest_says(n);
}
