/* Chooses where callers come from if the user has not said. */
#include "sim/verb/traffic.h"

#include <string.h>

#include "common/base/e164.h"
#include "common/db/db.h"
#include "common/db/db_record.h"
#include "sim/base/json_text.h"
#include "sim/topology/site.h"
#include "sim/verb/expectation.h"

struct search {
	struct sim_host *host;
	const struct sim_topology *topology;
	struct db *db;
	const char *to;
	json_t *partitions; /* a set: those that have the number; "" is the one that all reach */
	json_t *spaces;	    /* for each search space so far, whether it has one of them */
	json_t *roles;	    /* a set: the phones and numbers that may get the calls */
	bool found;
};

static int note_partition(void *arg, const struct db_number *number)
{
	struct search *s = arg;

	if (e164_same(number->dn, s->to))
		json_object_set_new(s->partitions, number->partition, json_true());
	return 0;
}

static int match_partition(void *arg, const char *partition)
{
	struct search *s = arg;

	s->found |= json_object_get(s->partitions, partition) != nullptr;
	return 0;
}

/* A number that only a pattern matches is taken to be within everybody's reach. */
static bool reaches(struct search *s, const char *space)
{
	if (!json_object_size(s->partitions) || json_object_get(s->partitions, ""))
		return true;
	if (!space || !*space)
		return false;
	if (!json_object_get(s->spaces, space)) {
		s->found = false;
		db_each_reachable(s->db, space, match_partition, s, nullptr);
		json_object_set_new(s->spaces, space, json_boolean(s->found));
	}
	return json_is_true(json_object_get(s->spaces, space));
}

/* One at the main site depends on no WAN link. */
static const char *find_gateway(struct search *s)
{
	const struct sim_topology *t = s->topology;
	const char *found = nullptr;

	for (const struct db_gateway *g = t->gateways; g && g < t->gateways + t->gateways_n; g++) {
		char number[SIM_NAME_SIZE];

		if (strcmp(sim_inbound_number(t, g->name, s->to, number), s->to) != 0 ||
		    !reaches(s, g->css))
			continue;
		if (!sim_site_of_pool(t, g->pool, nullptr))
			return g->name;
		found = found ? found : g->name;
	}
	return found;
}

static void add_role(struct search *s, const char *name, size_t length)
{
	json_object_setn_new_nocheck(s->roles, name, length, json_true());
}

static void find_roles(struct search *s, const json_t *agents)
{
	const struct sim_topology *t = s->topology;

	add_role(s, s->to, strlen(s->to));
	for (size_t i = 0; i < json_array_size(agents); i++) {
		const json_t *agent = json_array_get(agents, i);

		add_role(s, json_string_value(agent), json_string_length(agent));
	}
	if (json_array_size(agents))
		return;
	for (size_t i = 0; i < t->line_groups_n; i++)
		for (size_t k = 0; k < t->line_groups[i].members_n; k++) {
			const char *member = e164_plain(t->line_groups[i].members[k]);

			add_role(s, member, strcspn(member, "/"));
		}
	STATE_EACH (p, effects_state(effects_of(s->host, false)), nullptr, ROLE_CONTROLLER)
		add_role(s, p->label, strlen(p->label));
}

static bool can_call(struct search *s, const struct sim_device *d)
{
	struct db_device row;
	bool can;

	if (!sim_device_simulated(d) || sim_device_is_voice_mail(d) ||
	    json_object_get(s->roles, d->name) || !state_configured(s->db, d->name, &row))
		return false;
	can = row.n_lines > 0 &&
	      (reaches(s, row.search_space) || reaches(s, row.lines[0].forwards.line_css));
	for (size_t i = 0; i < row.n_lines; i++)
		can &= !json_object_get(s->roles, e164_plain(row.lines[i].dn));
	db_device_free(&row);
	return can;
}

json_t *sim_traffic_callers(struct sim_host *host, const char *to, const json_t *agents)
{
	const struct sim_host_options *o = sim_host_options(host);
	struct search s = { .host = host,
			    .topology = o->topology,
			    .db = o->db,
			    .to = to,
			    .partitions = json_object(),
			    .spaces = json_object(),
			    .roles = json_object() };
	json_t *callers = json_array();
	const char *gateway;

	db_each_number(s.db, note_partition, &s, nullptr);
	gateway = find_gateway(&s);
	if (gateway)
		json_array_append_new(callers, sim_json_text(gateway));
	else
		find_roles(&s, agents);
	/* From the end, because applications tend to send calls to the first phones. */
	for (size_t i = gateway ? 0 : o->topology->devices_n; i-- > 0;)
		if (can_call(&s, &o->topology->devices[i]))
			json_array_append_new(callers, sim_json_text(o->topology->devices[i].name));
	json_decref(s.partitions);
	json_decref(s.spaces);
	json_decref(s.roles);
	return callers;
}
