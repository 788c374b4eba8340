#include "sim/verb/device_number.h"
#include "sim/verb/show/snapshot.h"

#include <jansson.h>

#include "common/db/db.h"
#include "sim/base/json_text.h"
#include "sim/base/secret.h"
#include "sim/state/explain.h"
#include "sim/host/fault/power.h"
#include "sim/topology/site.h"
#include "sim/topology/topology.h"
#include "sim/verb/show/outside_state.h"
#include "sim/verb/replication.h"
#include "sim/verb/show/trunk_state.h"
#include "sim/topology/site.h"
#include "sim/verb/wan.h"

#define USERS_MAX 50

static const char *const power_names[] = {
	[SIM_POWER_ON] = "on", [SIM_POWER_OFF] = "off", [SIM_POWER_BOOTING] = "booting"
};

struct snapshot {
	struct sim_host *host;
	const struct sim_topology *topology;
	struct cluster_state *state;
	FILE *out;
};

/* ---- values ----------------------------------------------------------------------------- */

static json_t *text(const char *s)
{
	return sim_json_text(s ? s : "");
}

static json_t *ms(int64_t ns)
{
	return json_real((double)(ns / 100000) / 10);
}

static json_t *pid_text(struct sdl_pid p)
{
	return json_sprintf("%u,%u,%u,%u", p.node, p.app, p.type, (unsigned)p.inst);
}

/* The snapshot is streamed, one array element per line. jansson encodes every key and value; only the
 * enclosing brackets and commas are written here. */
static void begin_object(struct snapshot *s, json_t *members)
{
	fputc('{', s->out);
	json_dumpf(members, s->out, JSON_COMPACT | JSON_EMBED | JSON_REAL_PRECISION(15));
	json_decref(members);
}

static void put(struct snapshot *s, size_t i, json_t *o)
{
	fputs(i ? ",\n" : "\n", s->out);
	json_dumpf(o, s->out, JSON_COMPACT | JSON_ENCODE_ANY | JSON_REAL_PRECISION(16));
	json_decref(o);
}

static void begin_array(struct snapshot *s, const char *key)
{
	put(s, 1, json_string(key));
	fputs(":[", s->out);
}

/* ---- telling ----------------------------------------------------------------------------- */

bool sim_snapshot_omits_source;

static json_t *topology_text(const char *source, bool with_passwords)
{
	char *hidden = with_passwords ? NULL : sim_secret_hide_lua(source);
	json_t *result = sim_json_text(hidden ? hidden : source);

	free(hidden);
	return result;
}

static void put_head(struct snapshot *s, bool with_passwords)
{
	const struct sim_host_options *o = sim_host_options(s->host);
	json_t *topology = json_pack(
		"{s:o, s:o, s:o}", "name", text(s->topology->name), "path",
		sim_json_text(sim_snapshot_omits_source ? NULL : s->topology->path), "text",
		topology_text(sim_snapshot_omits_source ? NULL : s->topology->source,
			      with_passwords));
	char listen[PUBLIC_ADDRESSES_SIZE];

	begin_object(s,
		     json_pack("{s:s, s:o, s:o, s:i, s:o, s:b, s:o}", "host",
			       sim_host_is_virtual(s->host) ? "virtual" : "real", "now",
			       ms(sim_host_now(s->host)), "address",
			       json_sprintf("127.%d.0", o->cluster), "speed", o->speed, "stale",
			       sim_stale_json(s->host), "realistic", true, "topology", topology));
	if (o->listen.n)
		fprintf(s->out, ",\"listen\":\"%s\"", public_addresses_text(&o->listen, listen));
	begin_array(s, "nodes");
	for (size_t i = 0; i < s->topology->nodes_n; i++)
		put(s, i, text(s->topology->nodes[i].name));
	fputs("]", s->out);
}

static void put_programs(struct snapshot *s)
{
	size_t n = 0;

	begin_array(s, "programs");
	for (const struct state_program *known = s->state->programs; known; known = known->next) {
		const struct sim_program *p = known->is;

		if (p->removed)
			continue;
		put(s, n++,
		    json_pack("{s:o, s:s?, s:s?, s:i, s:i, s:s, s:i, s:o, s:o, s:b, s:s, s:i, "
			      "s:o?, s:o*}",
			      "name", text(p->name), "kind", sim_host_app_kind(s->host, p),
			      "device", sim_host_app_device(s->host, p), "node", p->node, "app",
			      p->app, "state", sim_state_name(p->state), "pid", (int)p->pid,
			      "since", ms(p->since_ns), "end", text(p->end), "active",
			      !p->deactivated, "power",
			      power_names[sim_host_power(s->host, p->node)], "overload_ms",
			      (int)p->overload_ms, "code_yellow",
			      known->source == SOURCE_ANSWER ? json_boolean(known->code_yellow)
							     : NULL,
			      "last_known_incomplete", known->incomplete ? json_true() : NULL));
	}
	fputs("]", s->out);
}

static void put_sites(struct snapshot *s)
{
	if (!sim_has_sites(s->topology))
		return;
	begin_array(s, "sites");
	for (unsigned site = 1, n = 0; site <= s->topology->sites_n; site++)
		if (*sim_site_name(s->topology, site))
			put(s, n++, sim_site_json(s->host, site));
	fputs("]", s->out);
}

static void put_links(struct snapshot *s)
{
	size_t n = 0;

	begin_array(s, "links");
	for (const struct state_program *p = s->state->programs; p; p = p->next)
		for (size_t k = 0; p->source == SOURCE_ANSWER && k < p->door.links_n; k++) {
			const struct sim_door_link *l = &p->door.links[k];
			const struct sim_program *to =
				sim_host_program_at(s->host, l->node, l->app);

			if (!to || to->removed)
				continue;
			put(s, n++,
			    json_pack("{s:o, s:o, s:b, s:b, s:o, s:s}", "from", text(p->name), "to",
				      text(to->name), "in_service", l->in_service, "cut", l->cut,
				      "since", ms(l->since_ns), "reason",
				      !l->in_service && l->reason
					      ? state_enum_name(&link_reason__descriptor, l->reason)
					      : ""));
		}
	fputs("]", s->out);
}

static json_t *place_of(const struct snapshot *s, const struct state_process *station)
{
	json_t *calls = json_array();

	for (const struct state_call *c = station->calls; c; c = c->next)
		json_array_append_new(
			calls,
			json_pack("{s:o, s:s, s:o, s:o, s:o*}", "call", text(c->id), "state",
				  state_enum_name(&cti_call_state__descriptor, (int)c->state),
				  "line", text(c->line), "party", text(c->party), "gci",
				  text(c->gci)));
	return json_pack("{s:o, s:o, s:o, s:o}", "node",
			 text(state_node_name(s->state, station->at).text), "process",
			 pid_text(station->pid), "state", text(station->state), "calls", calls);
}

static void put_devices(struct snapshot *s)
{
	static const char *const kinds[] = { "phone", "port", "route point" };

	begin_array(s, "devices");
	for (size_t i = 0; i < s->topology->devices_n; i++) {
		const struct sim_device *d = &s->topology->devices[i];
		json_t *at = json_array(), *last_known = NULL, *phone = json_null();
		char number[DB_NAME];

		STATE_EACH (p, s->state, d->name, ROLE_ANY) {
			const bool answered = p->program->source == SOURCE_ANSWER;

			if (p->role == ROLE_STATION && !answered && !last_known)
				last_known = json_array();
			if (p->role == ROLE_STATION)
				json_array_append_new(answered ? at : last_known, place_of(s, p));
			else if (p->role == ROLE_PHONE && answered)
				phone = json_pack("{s:o, s:o}", "process", pid_text(p->pid),
						  "state", text(p->state));
		}
		put(s, i,
		    json_pack("{s:o, s:s, s:o, s:o, s:o, s:o*, s:o*}", "name", text(d->name),
			      "kind", kinds[d->kind], "number",
			      text(sim_device_number(s->topology,
						     sim_host_options(s->state->host)->db, d,
						     number)),
			      "at", at, "phone", phone, "bindings",
			      d->outside ? sim_bindings_json(s->state, d->name) : NULL,
			      "last_known", last_known));
	}
	fputs("]", s->out);
}

static void put_trunks(struct snapshot *s)
{
	if (!sim_has_trunks(s->topology))
		return;
	begin_array(s, "trunks");
	for (size_t i = 0; i < s->topology->sip_trunks_n; i++)
		put(s, i, sim_trunk_state(s->state, &s->topology->sip_trunks[i]));
	for (size_t i = 0; i < s->topology->gateways_n; i++)
		put(s, s->topology->sip_trunks_n + i,
		    sim_gateway_state(s->state, &s->topology->gateways[i]));
	fputs("]", s->out);
	begin_array(s, "route_lists");
	for (size_t i = 0; i < s->topology->route_lists_n; i++)
		put(s, i, sim_route_list_state(s->state, &s->topology->route_lists[i]));
	fputs("]", s->out);
}

static void put_providers(struct snapshot *s)
{
	size_t n = 0;

	begin_array(s, "providers");
	STATE_EACH (p, s->state, NULL, ROLE_HANDLER)
		if (p->program->source == SOURCE_ANSWER)
			put(s, n++,
			    json_pack("{s:o, s:o, s:o}", "process", pid_text(p->pid), "user",
				      text(p->label), "state", text(p->state)));
	fputs("]", s->out);
}

/* Those as whom an application can log in; application users come first if the topology tells them. */
static void put_users(struct snapshot *s)
{
	struct db *db = sim_host_options(s->host)->db;
	struct db_error unread;
	struct db_user user;
	size_t n = 0;

	begin_array(s, "cti_users");
	for (int application = 1; db && application >= 0; application--)
		for (size_t i = 0; i < s->topology->users_n && n < USERS_MAX; i++) {
			const struct sim_user *u = &s->topology->users[i];

			if (u->application == application &&
			    db_user_by_id(db, u->name, &user, &unread) == 0 &&
			    db_user_has_role(db, &user, "Standard CTI Enabled", &unread) > 0)
				put(s, n++, text(u->name));
		}
	fputs("]", s->out);
}

static void ask(struct cluster_state *state)
{
	for (struct state_program *p = state->programs; p; p = p->next) {
		const bool server = p->app == SDL_APP_CALLMANAGER || p->app == SDL_APP_CTIMANAGER;

		/* Of phones the state is enough: all else their stations tell. */
		state_look(state, p,
			   SIM_DOOR_LINKS | (server ? SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT
					     : p->app == SDL_APP_PHONES ? SIM_DOOR_PROCESSES
									: 0),
			   ROLE_ANY, NULL);
		if (p->app == SDL_APP_PHONES && p->source &&
		    sim_host_options(state->host)->topology->gateways_n) {
			state_look(state, p, SIM_DOOR_ABOUT, ROLE_GATEWAY, NULL);
			state_look(state, p, SIM_DOOR_ABOUT, ROLE_CHANNEL, NULL);
		}
		if (!p->source && p->app == SDL_APP_CALLMANAGER &&
		    (p->state == SIM_FROZEN || p->state == SIM_READY))
			state_recall(state, p);
	}
}

void sim_snapshot_write(struct sim_host *host, struct sim_snapshot_options options, FILE *out)
{
	const bool programs_only = options.programs_only;
	struct snapshot snapshot = { .host = host, .state = state_new(host), .out = out };
	struct snapshot *s = &snapshot;

	if (!programs_only)
		ask(s->state);
	s->topology = sim_host_options(host)->topology; /* devices may have come meanwhile */
	if (!programs_only)
		put_head(s, options.passwords);
	else
		begin_object(s, json_pack("{s:o}", "now", ms(sim_host_now(host))));
	put_programs(s);
	put_sites(s);
	if (!programs_only) {
		put_links(s);
		put_devices(s);
		put_trunks(s);
		put_providers(s);
		put_users(s);
	}
	fputs("}\n", out);
	state_destroy(&s->state);
}
