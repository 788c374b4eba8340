/* rehome why: where a device, a call or an application's provider is, since when, and what it waits
 * for. Everything comes through the doors of the programs. */
#include "sim/verb/show/why_private.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/db/db.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/overload.h"
#include "sim/host/fault/replication.h"
#include "sim/host/fault/wan.h"
#include "sim/topology/nearest.h"
#include "sim/topology/site.h"
#include "sim/verb/device_number.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/power.h"
#include "sim/verb/replication.h"
#include "sim/verb/wan.h"

/* ---- telling ------------------------------------------------------------------------------ */

void sim_why_say(struct sim_why *w, const char *format, ...)
{
	char *text;
	va_list ap;

	va_start(ap, format);
	if (vasprintf(&text, format, ap) < 0)
		abort();
	va_end(ap);
	if (w->json)
		json_array_append_new(json_object_get(w->json, "says"), sim_json_text(text));
	else
		fprintf(w->call->out, "%s\n", text);
	free(text);
	w->said = true;
}

void sim_why_show(struct sim_why *w, const char *key, struct sim_table **table, const char *types)
{
	if (w->json) {
		json_object_set_new(w->json, key, sim_table_json(table, types));
		return;
	}
	if (w->said)
		fputc('\n', w->call->out);
	sim_table_print(table, w->call->out);
}

void sim_why_put_fact(struct sdl_text *t, const char *value)
{
	sdl_text_put(t, "%.*s", value ? (int)strcspn(value, "\n") : 0, value ? value : "");
}

void sim_why_put_refusal(struct sdl_text *t, const struct sim_why_found *f)
{
	const char *refused = sim_door_fact(f->process, "refused", 0);

	if (!refused)
		return;
	sdl_text_put(t, "; last refusal: ");
	sim_why_put_fact(t, refused);
}

void sim_why_put_seconds(struct sdl_text *t, int64_t ns)
{
	if (ns < 0)
		ns = 0;
	sdl_text_put(t, "%lld.%01lld s", (long long)(ns / 1000000000),
		     (long long)(ns / 100000000 % 10));
}

void sim_why_put_since(struct sdl_text *t, const struct sim_why *w, int64_t since_ns)
{
	sim_why_put_seconds(t, sim_host_now(w->call->host) - since_ns);
}

const char *sim_why_node_name(const struct sim_why *w, uint8_t node)
{
	const char *name = sim_server_name(sim_host_options(w->call->host)->topology, node);

	return name ? name : "nowhere";
}

/* ---- asking ------------------------------------------------------------------------------- */

void sim_why_ask_all(struct sim_why *w, const char *label)
{
	for (size_t i = 0; i < w->n; i++) {
		struct sim_error unread;

		if (w->programs[i].state == SIM_READY)
			sim_door_ask(w->call->host, &w->programs[i],
				     SIM_DOOR_PROCESSES | SIM_DOOR_LINKS | SIM_DOOR_ABOUT, 0, label,
				     sim_host_now(w->call->host) + SIM_WHY_ANSWER_NS, &w->doors[i],
				     &unread);
	}
}

bool sim_why_next(const struct sim_why *w,
		  bool (*is)(const struct sim_why *w, const struct sim_why_found *f), size_t *i,
		  size_t *k, struct sim_why_found *f)
{
	for (; *i < w->n; (*i)++, *k = 0)
		while (*k < w->doors[*i].processes_n) {
			f->at = &w->programs[*i];
			f->process = &w->doors[*i].processes[(*k)++];
			if (is(w, f))
				return true;
		}
	return false;
}

uint8_t sim_why_node_fact(const struct sim_door_process *p, const char *name)
{
	const char *value = sim_door_fact(p, name, 0);

	return (uint8_t)(value ? strtoul(value, NULL, 10) : 0);
}

bool sim_why_is_type(const struct sim_why_found *f, const char *type)
{
	return !strcmp(f->process->type, type);
}

/* ---- the verb ----------------------------------------------------------------------------- */

/* "2|17" */
static bool is_call_name(const char *name)
{
	size_t node = strspn(name, "0123456789");

	return node && name[node] == '|' && name[node + 1] &&
	       strspn(name + node + 1, "0123456789") == strlen(name + node + 1);
}

static struct sim_program *app_of(struct sim_why *w)
{
	char name[SIM_NAME_SIZE];
	struct sim_program *p;

	sim_app_full_name(w->name, name, sizeof(name));
	p = sim_host_program(w->call->host, name);
	return p && p->app == SDL_APP_CTI ? p : NULL;
}

static int unknown_name(const struct sim_why *w)
{
	const char *listed = "; rehome status and rehome applications list them";
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	struct sim_nearest near;

	if (sim_topology_route_group(t, w->name))
		return sim_fail(
			w->call->err, SIM_USAGE,
			"why: '%s' is a route group; give its route list or one of its trunks",
			w->name);
	sim_nearest_device(&near, t, w->name);
	for (size_t i = 0; i < t->sip_trunks_n; i++)
		sim_nearest_try(&near, t->sip_trunks[i].name);
	for (size_t i = 0; i < t->gateways_n; i++)
		sim_nearest_try(&near, t->gateways[i].name);
	for (size_t i = 0; i < t->route_lists_n; i++)
		sim_nearest_try(&near, t->route_lists[i].name);
	return sim_fail(w->call->err, SIM_USAGE,
			"why: '%s' is %s device, application or call (2|17)%s%s", w->name,
			sim_call_wording(w->call, "not a", "no"),
			sim_call_wording(w->call, listed, *near.best ? "" : listed),
			sim_nearest_hint(&near));
}

static int why_number(struct sim_why *w)
{
	const struct sim_host_options *o = sim_host_options(w->call->host);

	if (sim_device_resolve(o->topology, o->db, &w->name, w->call->err) < 0)
		return -1;
	if (!sim_topology_device(o->topology, w->name))
		return sim_why_routed_number(w) ? 0 : unknown_name(w);
	for (size_t i = 0; i < w->n; i++)
		sim_door_free(&w->doors[i]);
	sim_why_ask_all(w, w->name);
	return sim_why_device(w);
}

static uint8_t named_node(const struct sim_why *w)
{
	return (uint8_t)sim_topology_node(sim_host_options(w->call->host)->topology, w->name);
}

/* Any answer can be due to the old configuration of a node that is up. */
static void why_stale(struct sim_why *w)
{
	const uint8_t named = named_node(w);
	const bool all = !named || named == sim_host_publisher(w->call->host);
	char text[SIM_STALE_TEXT_SIZE];

	for (uint8_t node = 1; node <= DB_NODES_MAX; node++)
		if ((all ? sim_host_nodes_connected(w->call->host, node, node) : node == named) &&
		    sim_stale_text(w->call->host, node, text))
			sim_why_say(w, "%s", text);
}

/* Returns false unless the name is that of a node with something to explain. */
static bool explains_node(struct sim_why *w)
{
	const uint8_t node = named_node(w);
	const struct sim_program *cm =
		sim_host_program_at(w->call->host, node, SDL_APP_CALLMANAGER);

	if (node)
		sim_why_power(w, node);
	return w->said || (cm && cm->overload_ms && cm->state == SIM_READY) ||
	       sim_host_replica(w->call->host, node).state != SIM_REPLICA_CURRENT;
}

static void say_programs(struct sim_why *w, uint8_t node)
{
	for (const struct sim_program *p = w->programs; p < w->programs + w->n; p++) {
		char since[32];
		struct sdl_text t = sdl_text_in(since, sizeof(since));

		if (p->node != node)
			continue;
		sim_why_put_since(&t, w, p->since_ns);
		sim_why_say(w, "%s has been %s for %s.", p->name, sim_state_name(p->state), since);
	}
}

/* Returns false unless the name is that of a node, a router or a site. */
static bool explains_place(struct sim_why *w)
{
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	const uint8_t server = (uint8_t)sim_server_number(t, w->name);
	struct sim_error unread;
	const int named = server ? 0 : sim_site_number(t, w->name, &unread);
	const unsigned site = named > 0 ? (unsigned)named : sim_wan_site_of(w->call->host, server);
	char text[SIM_WHY_TEXT_SIZE];
	struct sdl_text line = sdl_text_in(text, sizeof(text));

	if (!server && named <= 0)
		return false;
	if (server || t->sites[site - 1].router)
		say_programs(w, server ? server : t->sites[site - 1].router);
	if (!site)
		return true;
	sdl_text_put(&line, "Site %s", sim_site_name(t, site));
	if (!sim_wan_explain(&line, w->call->host, site, 0))
		sdl_text_put(&line, "; its WAN link is up%s",
			     sim_wan_link(w->call->host, site)->next_ns ? ", but flapping" : "");
	sim_why_say(w, "%s.", text);
	return true;
}

/* An overload can explain a failed call of any device or application. */
static void say_overloads(struct sim_why *w)
{
	for (struct sim_program *p = w->programs; p < w->programs + w->n; p++) {
		struct sim_door door = { 0 };
		char text[SIM_WHY_TEXT_SIZE];

		if (p->overload_ms && p->state == SIM_READY &&
		    sim_door_ask_type(w->call->host, p, SIM_DOOR_PROCESSES, "Cc", SIM_WHY_ANSWER_NS,
				      &door))
			sim_why_say(w, "%s: %s", p->name,
				    sim_overload_text(p, &door, text, sizeof(text)));
		sim_door_free(&door);
	}
}

int sim_do_why(struct sim_call *call)
{
	struct sim_why *w = checked_calloc(1, sizeof(*w));
	struct sim_program *app;
	int result;

	w->call = call;
	w->name = e164_plain(call->args[0]);
	if (call->args[1])
		w->json = json_pack("{s:[], s:[], s:[]}", "says", "processes", "calls");
	w->programs = sim_host_programs(call->host, &w->n);
	app = app_of(w);
	if (is_call_name(w->name))
		result = sim_why_call(w);
	else if (app)
		result = sim_why_app(w, app);
	else if (sim_why_trunk(w))
		result = 0;
	else if (sim_why_known_device(w))
		result = sim_why_device(w);
	else if (explains_node(w))
		result = 0;
	else
		result = sim_why_user(w) || explains_place(w) ? 0 : why_number(w);
	if (result == 0 && !named_node(w))
		sim_why_power(w, 0);
	if (result == 0) {
		why_stale(w);
		say_overloads(w);
	}
	if (w->json && result == 0)
		sim_json_print(call->out, json_incref(w->json));
	json_decref(w->json);
	for (size_t i = 0; i < w->n; i++)
		sim_door_free(&w->doors[i]);
	free(w);
	return result;
}
