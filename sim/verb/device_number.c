#include "sim/verb/device_number.h"

#include <ctype.h>
#include <string.h>

#include "common/base/e164.h"
#include "common/db/db.h"
#include "common/db/db_login.h"
#include "common/db/db_name.h"
#include "sim/base/nearest.h"
#include "sim/topology/trunk_place.h"

struct search {
	const struct sim_topology *topology;
	bool phones_only;
	const struct sim_device *found;
	struct sim_nearest matches;
};

static void add_match(struct search *s, const struct sim_device *device)
{
	if (!device || (s->phones_only && device->kind != SIM_PHONE))
		return;
	s->found = device;
	sim_nearest_try(&s->matches, device->name);
}

static int on_device(void *arg, const char *name)
{
	struct search *s = arg;

	add_match(s, sim_topology_device(s->topology, name));
	return 0;
}

static int resolve(const struct sim_topology *t, struct db *db, bool phones_only, const char **name,
		   struct sim_error *err)
{
	struct search s = { .topology = t, .phones_only = phones_only };
	const struct sim_device *named = sim_topology_find_device(t, *name);
	struct db_error ignored;

	if (named && strcmp(named->name, *name) != 0)
		*name = named->name;
	/* "-" is the topology's placeholder for a device without a line. */
	if (named || isalpha((unsigned char)**name) || **name == '-')
		return 0;
	sim_nearest_begin(&s.matches, "");
	if (!db || db_each_device_with(db, *name, on_device, &s, &ignored) < 0)
		for (size_t i = 0; i < t->devices_n; i++)
			for (size_t k = 0; k < t->devices[i].lines_n; k++)
				if (e164_same(t->devices[i].lines[k].dn, *name))
					add_match(&s, &t->devices[i]);
	if (s.matches.tried > 1)
		return sim_blame(err, *name, "number %s is ambiguous, so give a device name%s",
				 *name, sim_nearest_says(&s.matches));
	if (s.found)
		*name = s.found->name;
	return 0;
}

const char *sim_device_number(const struct sim_topology *topology, struct db *db,
			      const struct sim_device *device, char room[DB_NAME])
{
	struct db_error ignored;
	struct db_login login;
	struct db_device now;

	if (!db || !topology->device_profiles_n ||
	    db_login_of(db, device->name, &login, &ignored) || !*login.user ||
	    db_device_by_name(db, device->name, &now, &ignored))
		return device->lines_n ? device->lines[0].dn : "";
	snprintf(room, DB_NAME, "%s", now.n_lines ? now.lines[0].dn : "-");
	db_device_free(&now);
	return room;
}

int sim_device_resolve(const struct sim_topology *topology, struct db *db, const char **name,
		       struct sim_error *err)
{
	return resolve(topology, db, false, name, err);
}

int sim_phone_resolve(const struct sim_topology *topology, struct db *db, const char **name,
		      struct sim_error *err)
{
	return resolve(topology, db, true, name, err);
}

static bool looks_like_number(const char *text)
{
	return isdigit((unsigned char)*text) || *e164_plain(text) == '+';
}

int sim_gateway_unknown(const struct sim_topology *topology, const char *name,
			struct sim_error *err)
{
	struct sim_nearest near;

	if (sim_topology_gateway(topology, name))
		return sim_blame(err, name,
				 "to control gateway %s, give it a name of at most %d characters",
				 name, SIM_GATEWAY_NAME_MAX);
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < topology->gateways_n; i++)
		sim_nearest_try(&near, topology->gateways[i].name);
	return sim_blame(err, name, "there is no gateway '%s' in %s%s", name, topology->name,
			 sim_nearest_says(&near));
}

int sim_phone_unknown(const struct sim_topology *topology, const char *name, struct sim_error *err)
{
	const char *resolved = name;
	const struct sim_device *other;
	struct sim_nearest near;

	if (sim_topology_gateway(topology, name))
		return sim_gateway_unknown(topology, name, err);
	sim_device_resolve(topology, NULL, &resolved, err);
	other = sim_topology_device(topology, resolved);
	if (other && other->kind != SIM_PHONE)
		return sim_blame(err, name,
				 "there is no phone '%s' in %s; %s is a CTI %s, which only an "
				 "application can use",
				 name, topology->name, other->name,
				 other->kind == SIM_PORT ? "port" : "route point");
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < topology->devices_n; i++) {
		const struct sim_device *d = &topology->devices[i];
		const char *number = d->lines_n ? d->lines[0].dn : "";
		bool by_number = looks_like_number(name) && looks_like_number(number) && d != other;

		if (d->kind == SIM_PHONE)
			sim_nearest_try(&near, by_number ? number : d->name);
	}
	for (size_t i = 0; !looks_like_number(name) && i < topology->gateways_n; i++)
		sim_nearest_try(&near, topology->gateways[i].name);
	return sim_blame(err, name, "there is no phone '%s' in %s%s", name, topology->name,
			 sim_nearest_says(&near));
}
