#include "sim/verb/show/snapshot.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "sim/base/json_text.h"
#include "sim/state/door.h"
#include "sim/host/fault/overload.h"
#include "sim/host/fault/power.h"
#include "sim/topology/site.h"
#include "sim/topology/topology.h"
#include "sim/verb/show/outside_state.h"
#include "sim/verb/replication.h"
#include "sim/verb/show/trunk_state.h"
#include "sim/verb/wan.h"

#define ANSWER_NS 2000000000LL

static const char *const power_names[] = {
	[SIM_POWER_ON] = "on", [SIM_POWER_OFF] = "off", [SIM_POWER_BOOTING] = "booting"
};

/* Where a device is registered: a station of a CallManager; or the phone itself. */
struct place {
	const char *device;
	const struct sim_program *program;
	const struct sim_door_process *process;
	struct place *next; /* of the same device */
	UT_hash_handle hh;
};

/* A call leg, keyed by the name under which its station lists it. */
struct leg {
	const char *gci; /* ends at a newline */
	UT_hash_handle hh;
};

struct snapshot {
	struct sim_host *host;
	const struct sim_topology *topology;
	struct sim_program *programs;
	size_t n;
	struct sim_door doors[SIM_PROGRAMS_MAX];
	struct place *places;
	struct leg *legs;
	bool with_gci;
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

/* ---- asking ------------------------------------------------------------------------------ */

static void ask(struct snapshot *s, size_t i)
{
	struct sim_program *p = &s->programs[i];
	bool server = p->app == SDL_APP_CALLMANAGER || p->app == SDL_APP_CTIMANAGER;
	/* Of phones the state is enough: all else their stations tell. */
	int what = SIM_DOOR_LINKS | (server ? SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT
				     : p->app == SDL_APP_PHONES ? SIM_DOOR_PROCESSES
								: 0);
	struct sim_error unread;

	if (sim_host_is_virtual(s->host))
		sim_door_look(s->host, p, what, &s->doors[i]);
	else if (p->state == SIM_READY || p->state == SIM_STARTING)
		sim_door_ask(s->host, p, what, 0, NULL, sim_host_now(s->host) + ANSWER_NS,
			     &s->doors[i], &unread);
}

static bool is_place(const struct sim_door_process *p)
{
	return !strcmp(p->type, "StationD") || !strcmp(p->type, "SIPStationD") ||
	       !strcmp(p->type, "CTIStationD") || !strcmp(p->type, "SccpPhone") ||
	       !strcmp(p->type, "SipPhone") || !strcmp(p->type, SIM_BINDING_TYPE);
}

static void add_leg(struct snapshot *s, const struct sim_door_process *p)
{
	const char *call = sim_door_fact(p, "call", 0), *gci = sim_door_fact(p, "gci", 0);
	struct leg *leg;

	if (!call || !gci)
		return;
	leg = checked_calloc(1, sizeof(*leg));
	leg->gci = gci;
	HASH_ADD_KEYPTR(hh, s->legs, call, strcspn(call, "\n"), leg);
}

static json_t *gci_of(const struct snapshot *s, const char *call)
{
	struct leg *leg;

	if (!s->with_gci)
		return NULL;
	HASH_FIND_STR(s->legs, call, leg);
	return leg ? json_stringn(leg->gci, strcspn(leg->gci, "\n")) : text("");
}

static void find_places(struct snapshot *s)
{
	for (size_t i = 0; i < s->n; i++)
		for (size_t k = 0; k < s->doors[i].processes_n; k++) {
			const struct sim_door_process *p = &s->doors[i].processes[k];
			struct place *place, *first;

			if (!strcmp(p->type, "LineCdpc"))
				add_leg(s, p);
			if (!is_place(p) || !*p->label)
				continue;
			place = checked_calloc(1, sizeof(*place));
			*place = (struct place){ .device = p->label,
						 .program = &s->programs[i],
						 .process = p };
			HASH_FIND_STR(s->places, place->device, first);
			if (first) {
				place->next = first->next;
				first->next = place;
			} else {
				HASH_ADD_KEYPTR(hh, s->places, place->device, strlen(place->device),
						place);
			}
		}
}

static void forget_places(struct snapshot *s)
{
	struct place *p, *next;
	struct leg *leg, *next_leg;

	HASH_ITER (hh, s->legs, leg, next_leg) {
		HASH_DEL(s->legs, leg);
		free(leg);
	}
	HASH_ITER (hh, s->places, p, next) {
		HASH_DEL(s->places, p);
		while (p) {
			struct place *other = p->next;

			free(p);
			p = other;
		}
	}
}

/* ---- telling ----------------------------------------------------------------------------- */

bool sim_snapshot_omits_source;

static void put_head(struct snapshot *s)
{
	const struct sim_host_options *o = sim_host_options(s->host);
	json_t *topology = json_pack(
		"{s:o, s:o, s:o}", "name", text(s->topology->name), "path",
		sim_json_text(sim_snapshot_omits_source ? NULL : s->topology->path), "text",
		sim_json_text(sim_snapshot_omits_source ? NULL : s->topology->source));
	char listen[PUBLIC_ADDRESSES_SIZE];

	begin_object(s, json_pack("{s:s, s:o, s:o, s:i, s:o, s:b, s:o}", "host",
				  sim_host_is_virtual(s->host) ? "virtual" : "real", "now",
				  ms(sim_host_now(s->host)), "address",
				  json_sprintf("127.%d.0", o->cluster), "speed", o->speed, "stale",
				  sim_stale_json(s->host), "realistic", o->realistic, "topology",
				  topology));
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
	for (size_t i = 0; i < s->n; i++) {
		const struct sim_program *p = &s->programs[i];

		if (p->removed)
			continue;
		put(s, n++,
		    json_pack(
			    "{s:o, s:s?, s:s?, s:i, s:i, s:s, s:i, s:o, s:o, s:b, s:s, s:i, s:o?}",
			    "name", text(p->name), "kind", sim_host_app_kind(s->host, p), "device",
			    sim_host_app_device(s->host, p), "node", p->node, "app", p->app,
			    "state", sim_state_name(p->state), "pid", (int)p->pid, "since",
			    ms(p->since_ns), "end", text(p->end), "active", !p->deactivated,
			    "power", power_names[sim_host_power(s->host, p->node)], "overload_ms",
			    (int)p->overload_ms, "code_yellow",
			    s->doors[i].complete ? json_boolean(sim_in_code_yellow(&s->doors[i]))
						 : NULL));
	}
	fputs("]", s->out);
}

static void put_sites(struct snapshot *s)
{
	if (!s->topology->sites_n)
		return;
	begin_array(s, "sites");
	for (unsigned i = 0; i < s->topology->sites_n; i++)
		put(s, i, sim_site_json(s->host, i + 1));
	fputs("]", s->out);
}

static void put_links(struct snapshot *s)
{
	size_t n = 0;

	begin_array(s, "links");
	for (size_t i = 0; i < s->n; i++)
		for (size_t k = 0; k < s->doors[i].links_n; k++) {
			const struct sim_door_link *l = &s->doors[i].links[k];
			const struct sim_program *to =
				sim_host_program_at(s->host, l->node, l->app);
			const ProtobufCEnumValue *why = protobuf_c_enum_descriptor_get_value(
				&link_reason__descriptor, l->reason);

			if (!to || to->removed)
				continue;
			put(s, n++,
			    json_pack("{s:o, s:o, s:b, s:b, s:o, s:s}", "from",
				      text(s->programs[i].name), "to", text(to->name), "in_service",
				      l->in_service, "cut", l->cut, "since", ms(l->since_ns),
				      "reason",
				      why && !l->in_service && l->reason ? why->name : ""));
		}
	fputs("]", s->out);
}

/* Lines "call 1|17 CONNECTED 1002 1003" of what a station says of itself. */
static json_t *calls_of(const struct snapshot *s, const char *about)
{
	json_t *calls = json_array();

	for (const char *line = about; line && *line;) {
		const char *end = strchr(line, '\n');
		char word[4][64] = { "", "", "", "" };

		if (sscanf(line, "call %63s %63s %63s %63[^ \n]", word[0], word[1], word[2],
			   word[3]) >= 3)
			json_array_append_new(calls,
					      json_pack("{s:o, s:o, s:o, s:o, s:o*}", "call",
							text(word[0]), "state", text(word[1]),
							"line", text(word[2]), "party",
							text(word[3]), "gci", gci_of(s, word[0])));
		line = end ? end + 1 : NULL;
	}
	return calls;
}

static json_t *place_of(const struct snapshot *s, const struct place *p)
{
	return json_pack("{s:o, s:o, s:o, s:o}", "node",
			 text(sim_server_name(s->topology, p->program->node)), "process",
			 pid_text(p->process->pid), "state", text(p->process->state), "calls",
			 calls_of(s, p->process->about));
}

static bool is_binding(const struct place *p)
{
	return !strcmp(p->process->type, SIM_BINDING_TYPE);
}

/* In the order of the nodes. */
static json_t *bindings_of(const struct snapshot *s, const struct place *first)
{
	json_t *bindings = json_array();

	for (size_t i = 0; i < s->topology->nodes_n; i++)
		for (const struct place *p = first; p; p = p->next)
			if (p->program->node == i + 1 && is_binding(p))
				json_array_append_new(
					bindings,
					sim_binding_json(s->topology->nodes[i].name, p->process));
	return bindings;
}

static void put_devices(struct snapshot *s)
{
	static const char *const kinds[] = { "phone", "port", "route point" };

	begin_array(s, "devices");
	for (size_t i = 0; i < s->topology->devices_n; i++) {
		const struct sim_device *d = &s->topology->devices[i];
		json_t *at = json_array(), *phone = json_null();
		json_t *bindings;
		struct place *p;

		HASH_FIND_STR(s->places, d->name, p);
		bindings = d->outside ? bindings_of(s, p) : NULL;
		for (; p; p = p->next)
			if (p->program->app == SDL_APP_CALLMANAGER && !is_binding(p))
				json_array_append_new(at, place_of(s, p));
			else if (!is_binding(p))
				phone = json_pack("{s:o, s:o}", "process",
						  pid_text(p->process->pid), "state",
						  text(p->process->state));
		put(s, i,
		    json_pack("{s:o, s:s, s:o, s:o, s:o, s:o*}", "name", text(d->name), "kind",
			      kinds[d->kind], "number", text(d->lines_n ? d->lines[0].dn : ""),
			      "at", at, "phone", phone, "bindings", bindings));
	}
	fputs("]", s->out);
}

static void put_trunks(struct snapshot *s)
{
	const struct sim_trunk_view view = { s->host, s->doors };

	if (!sim_has_trunks(s->topology))
		return;
	begin_array(s, "trunks");
	for (size_t i = 0; i < s->topology->sip_trunks_n; i++)
		put(s, i, sim_trunk_state(&view, &s->topology->sip_trunks[i]));
	for (size_t i = 0; i < s->topology->gateways_n; i++)
		put(s, s->topology->sip_trunks_n + i,
		    sim_gateway_state(&view, &s->topology->gateways[i]));
	fputs("]", s->out);
	begin_array(s, "route_lists");
	for (size_t i = 0; i < s->topology->route_lists_n; i++)
		put(s, i, sim_route_list_state(&view, &s->topology->route_lists[i]));
	fputs("]", s->out);
}

static void put_providers(struct snapshot *s)
{
	size_t n = 0;

	begin_array(s, "providers");
	for (size_t i = 0; i < s->n; i++)
		for (size_t k = 0; k < s->doors[i].processes_n; k++) {
			const struct sim_door_process *p = &s->doors[i].processes[k];

			if (s->programs[i].app != SDL_APP_CTIMANAGER ||
			    strcmp(p->type, "CTIHandler") != 0)
				continue;
			put(s, n++,
			    json_pack("{s:o, s:o, s:o}", "process", pid_text(p->pid), "user",
				      text(p->label), "state", text(p->state)));
		}
	fputs("]", s->out);
}

void sim_snapshot_write(struct sim_host *host, bool programs_only, bool with_gci, FILE *out)
{
	struct snapshot *s = checked_calloc(1, sizeof(*s));

	s->host = host;
	s->out = out;
	s->with_gci = with_gci;
	s->topology = sim_host_options(host)->topology;
	s->programs = sim_host_programs(host, &s->n);
	for (size_t i = 0; i < s->n && !programs_only; i++)
		ask(s, i);
	s->topology =
		sim_host_options(host)->topology; /* another, if devices have come meanwhile */
	if (!programs_only)
		put_head(s);
	else
		begin_object(s, json_pack("{s:o}", "now", ms(sim_host_now(host))));
	put_programs(s);
	put_sites(s);
	if (!programs_only) {
		find_places(s);
		put_links(s);
		put_devices(s);
		put_trunks(s);
		put_providers(s);
		forget_places(s);
	}
	fputs("}\n", out);
	for (size_t i = 0; i < s->n; i++)
		sim_door_free(&s->doors[i]);
	free(s);
}
