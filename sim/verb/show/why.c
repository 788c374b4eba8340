/* rehome why: finds out what a name stands for, and prints its explanation. */
#include "sim/verb/show/why_private.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sim/base/json_text.h"
#include "sim/base/wrap.h"
#include "sim/host/fault/directory.h"
#include "sim/host/fault/replication.h"
#include "sim/host/fault/wan.h"
#include "sim/host/login.h"
#include "sim/state/explain_server.h"
#include "sim/topology/nearest.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/expectation.h"
#include "sim/verb/replication.h"
#include "sim/verb/show/outside_state.h"

#define COLUMNS 80

/* ---- telling ------------------------------------------------------------------------------ */

static void print(struct sim_why *w, const char *text)
{
	sim_wrap_to(w->call->out, text, w->wrapped ? COLUMNS : UINT16_MAX);
}

void sim_why_say(struct sim_why *w, const char *format, ...)
{
	char *text;
	va_list ap;

	va_start(ap, format);
	if (vasprintf(&text, format, ap) < 0)
		abort();
	va_end(ap);
	if (w->json) {
		for (char *c = text; !w->gathers && (c = strstr(c, STATE_NBSP)); *c = ' ')
			memmove(c, c + 1, strlen(c));
		json_array_append_new(json_object_get(w->json, "says"), sim_json_text(text));
	} else {
		print(w, w->after_table ? "\n" : "");
		print(w, text);
		print(w, "\n");
		w->after_table = false;
	}
	free(text);
	w->said = true;
}

struct sim_why sim_why_gather(struct sim_call *call, const char *name)
{
	return (struct sim_why){ call, name, .json = json_pack("{s:[]}", "says"), .gathers = true };
}

void sim_why_repeat(struct sim_why *w, json_t *gathered)
{
	const json_t *sentence;
	size_t i;

	json_array_foreach(json_object_get(gathered, "says"), i, sentence)
		sim_why_say(w, "%s", json_string_value(sentence));
	json_object_del(gathered, "says");
	json_object_update(w->json, gathered);
	json_decref(gathered);
}

void sim_why_show(struct sim_why *w, const char *key, struct sim_table **table, const char *types)
{
	char *text = NULL;
	size_t size;
	FILE *out;

	if (w->json) {
		json_object_set_new(w->json, key, sim_table_json(table, types));
		return;
	}
	out = checked_memstream(&text, &size);
	fputs(w->said ? "\n" : "", out);
	sim_table_fit(table, out, COLUMNS);
	w->after_table = true;
	fclose(out);
	print(w, text);
	free(text);
}

void sim_why_say_all(struct sim_why *w, struct state_explanation *x)
{
	for (const struct state_reason *r = x->reasons; r; r = r->next)
		sim_why_say(w, "%s", r->text);
	state_explanation_free(x);
}

void sim_why_read(struct sim_why *w, const char *label)
{
	state_destroy(&w->state);
	w->state = state_read(w->call->host, label);
}

void sim_why_sip_ports(struct sim_why *w, const struct cluster_state *ports, bool strangers)
{
	STATE_EACH (port, ports, NULL, ROLE_SIP_PORT) {
		const struct state_event *stranger = &port->details->stranger;

		if (port->details->error)
			sim_why_say(w, "%s.", sim_sip_port_error(ports, port).text);
		if (strangers && stranger->text)
			sim_why_say(w,
				    "%s refused a call from %s %s ago, because no trunk has that "
				    "address.",
				    state_node_name(ports, port->program->node).text,
				    stranger->text,
				    SIM_WHY_SINCE(w, stranger->at_ns / 1000000 * 1000000));
	}
}

/* ---- what a name can be ------------------------------------------------------------------- */

/* "2|17" */
static bool is_call_name(const char *name)
{
	size_t node = strspn(name, "0123456789");

	return node && name[node] == '|' && name[node + 1] &&
	       strspn(name + node + 1, "0123456789") == strlen(name + node + 1);
}

static int unknown_name(const struct sim_why *w)
{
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
	for (size_t i = 0; i < t->media_resources_n; i++)
		sim_nearest_try(&near, t->media_resources[i].name);
	for (size_t i = 0; i < t->route_lists_n; i++)
		sim_nearest_try(&near, t->route_lists[i].name);
	return sim_fail(w->call->err, SIM_USAGE,
			"why: '%s' is not a device, application or call (2|17); rehome status and "
			"rehome applications list them%s",
			w->name, sim_nearest_hint(&near));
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

/* An overload can explain a failed call of any device or application. */
static void say_overloads(struct sim_why *w)
{
	for (struct state_program *p = w->state->programs; p; p = p->next) {
		if (!p->is->overload_ms || p->is->state != SIM_READY)
			continue;
		if (state_look(w->state, p, 0, ROLE_CALL_CONTROL, NULL))
			sim_why_say(w,
				    "%s is overloaded, with a delay of %u ms. %s To undo that, run "
				    "'rehome relieve %s'.",
				    p->name, p->is->overload_ms,
				    p->code_yellow ? "It is in Code Yellow, and refuses new calls."
						   : "It still accepts new calls.",
				    SHELL_ARGUMENTS(state_node_name(w->state, p->node).text));
	}
}

static bool is_party(const struct state_process *p)
{
	return p->role >= ROLE_STATION && p->role <= ROLE_BINDING &&
	       p->program->source == SOURCE_ANSWER && p->role != ROLE_OBSERVER;
}

static void show_processes(struct sim_why *w)
{
	struct sim_table *processes = NULL, *calls = NULL;

	STATE_EACH (p, w->state, w->name, ROLE_ANY) {
		if (!is_party(p))
			continue;
		if (!processes && (w->json || w->call->args[2]))
			sim_table_row(processes = sim_table_new(),
				      "PROGRAM\tPROCESS\tSTATE\tSINCE\tTIMERS");
		if (processes)
			sim_table_row(processes, "%s\t%s\t%s\t%s\t%s", p->program->name, p->type,
				      p->state, SIM_WHY_SINCE(w, p->since_ns), p->timers);
		for (const struct state_call *c = p->calls; c && p->role == ROLE_STATION;
		     c = c->next) {
			if (!calls)
				sim_table_row(calls = sim_table_new(),
					      "CALL\tSTATE\tLINE\tOTHER PARTY");
			sim_table_row(calls, "%s\t%s\t%s\t%s", c->id,
				      state_enum_name(&cti_call_state__descriptor, (int)c->state),
				      c->line, c->party);
		}
	}
	if (processes)
		sim_why_show(w, "processes", &processes, "ttttt");
	if (calls)
		sim_why_show(w, "calls", &calls, "tttt");
}

static int say_login(void *w, const struct db_login *l)
{
	sim_why_say(w, "%s is logged in at %s.", l->user, l->phone);
	return 0;
}

static void why_login(struct sim_why *w)
{
	const struct sim_host *host = w->call->host;
	const struct sim_login_result *last = sim_login_last(host, w->name);
	uint8_t nodes[DB_NODES_MAX];
	char text[SIM_NOTE_SIZE];

	if (sim_login_state(host, w->name, text, sizeof(text)))
		sim_why_say(w, "%s", text);
	if (!last)
		return;
	sim_login_describe(host, last, text, sizeof(text));
	sim_why_say(w, "The last request was %s ago: %s.", SIM_WHY_SINCE(w, last->at_ns), text);
	if (last->code == SIM_LOGIN_ELSEWHERE)
		db_each_login(sim_host_database(host, last->node), last->user, NULL, say_login, w,
			      NULL);
	if (last->code == SIM_LOGIN_NO_HOST &&
	    db_login_nodes(sim_host_options(host)->db, w->name, nodes, NULL) == 1)
		sim_why_say(w,
			    "Its login URL names only %s, and does not fail over with the phone. "
			    "Add a login service on another node.",
			    state_node_name(w->state, *nodes).text);
}

/* One that was added while the cluster runs may be known only to the programs. */
static bool why_device(struct sim_why *w)
{
	const struct sim_device *device;
	struct state_explanation x;
	struct cluster_state *ports;
	bool known, outside;

	sim_why_read(w, w->name);
	device = sim_topology_device(sim_host_options(w->call->host)->topology, w->name);
	known = device || sim_topology_resource(sim_host_options(w->call->host)->topology, w->name);
	outside = device && device->outside;
	STATE_EACH (p, w->state, w->name, ROLE_ANY)
		known |= is_party(p);
	if (!known)
		return false;
	x = (struct state_explanation){ .state = w->state };
	state_explain_device(&x, w->name);
	sim_why_say_all(w, &x);
	if (outside) {
		ports = sim_sip_ports(w->call->host);
		sim_why_sip_ports(w, ports, false);
		state_destroy(&ports);
	}
	if (w->json && state_server(w->state, w->name))
		json_object_set_new(
			w->json, "node",
			sim_json_text(state_node_name(w->state, state_server(w->state, w->name)->at)
					      .text));
	if (outside && w->json)
		json_object_set_new(w->json, "bindings", sim_bindings_json(w->state, w->name));
	why_login(w);
	show_processes(w);
	sim_why_last_call(w);
	return true;
}

static bool why_application(struct sim_why *w)
{
	struct state_explanation x = { 0 };
	const struct sim_program *p;
	char name[SIM_NAME_SIZE];

	sim_app_full_name(w->name, name, sizeof(name));
	p = sim_host_program(w->call->host, name);
	if (!p || p->app != SDL_APP_CTI)
		return false;
	sim_why_read(w, w->name);
	x.state = w->state;
	state_explain_application(&x, state_program_at(w->state, p->node, p->app));
	sim_why_say_all(w, &x);
	return true;
}

/* An application that the cluster has not started is known to its CTIManager alone, by its user. */
static bool why_user(struct sim_why *w)
{
	STATE_EACH (p, w->state, w->name, ROLE_HANDLER) {
		const struct state_text node = state_node_name(w->state, p->at);

		if (p->program->source != SOURCE_ANSWER)
			sim_why_say(w,
				    "User %s was last known to have a provider on %s, whose "
				    "CTIManager cannot be asked now.",
				    w->name, node.text);
		else
			sim_why_say(
				w,
				"A provider of user %s has been in the state '%s' for %s at the "
				"CTIManager on %s. The number of its open devices is %u%s%s.",
				w->name, p->state, SIM_WHY_SINCE(w, p->since_ns), node.text,
				p->details->devices, p->waits ? ", and it waits for " : "",
				p->waits ? p->waits : "");
	}
	return w->said;
}

/* Also a node that has been removed. */
static uint8_t server_named(const struct sim_why *w)
{
	const uint8_t server =
		(uint8_t)sim_server_number(sim_host_options(w->call->host)->topology, w->name);

	for (const struct state_program *p = w->state->programs; p && !server; p = p->next)
		if (p->fault == FAULT_REMOVE &&
		    !strcmp(state_node_name(w->state, p->node).text, w->name))
			return p->node;
	return server;
}

/* A node, a router, a site or a program. */
static bool why_place(struct sim_why *w)
{
	struct sim_host *host = w->call->host;
	const struct sim_topology *t = sim_host_options(host)->topology;
	const struct sim_program *program = sim_host_program(host, w->name);
	const uint8_t server = program ? program->node : server_named(w);
	struct sim_error unread;
	const int named = server ? 0 : sim_site_number(t, w->name, &unread);
	const unsigned site = named > 0 ? (unsigned)named : sim_wan_site_of(host, server);
	const uint8_t node = named > 0 ? t->sites[site - 1].router : server;
	struct state_explanation x = { .state = w->state };

	if (!server && named <= 0)
		return false;
	for (const struct state_program *p = w->state->programs; p; p = p->next)
		if (program ? p->is == program : p->node == node)
			state_explain_program(&x, p);
	if (site)
		state_explain_site(&x, site);
	if (!x.reasons) {
		sim_why_say(w, "No service is activated on %s.", w->name);
		state_explain_server(&x, node);
	}
	sim_why_say_all(w, &x);
	return true;
}

/* A directory server, or an end user while a node reaches none. */
static bool why_directory(struct sim_why *w)
{
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	const struct sim_user *user = t->directory_servers_n ? sim_topology_user(t, w->name) : NULL;
	struct state_explanation x = { .state = w->state };

	for (size_t i = 0; i < t->directory_servers_n; i++)
		if (!strcmp(t->directory_servers[i].name, w->name))
			state_explain_directory_server(&x, &t->directory_servers[i]);
	for (uint8_t node = 1; user && !user->application && node <= t->nodes_n; node++)
		if (*t->nodes[node - 1].name)
			state_explain_directory(&x, node);
	sim_why_say_all(w, &x);
	return w->said;
}

int sim_why_name(struct sim_why *w)
{
	const struct sim_host_options *o = sim_host_options(w->call->host);
	const struct sim_user *user;

	if (is_call_name(w->name))
		return sim_why_call(w);
	if (why_application(w) || sim_why_trunk(w) || why_device(w) ||
	    (why_user(w) + why_directory(w)) || why_place(w))
		return 0;
	if (sim_device_resolve(o->topology, o->db, &w->name, w->call->err) < 0)
		return -1;
	if (sim_topology_device(o->topology, w->name) ? why_device(w) : sim_why_routed_number(w))
		return 0;
	user = sim_topology_user(o->topology, w->name);
	if (user && !user->application && !sim_why_is_number(w->name)) {
		sim_why_say(w, "%s is an end user.%s", w->name,
			    o->topology->directory_servers_n ? " Every node reaches the directory."
							     : "");
		if (o->db)
			db_each_login(o->db, w->name, NULL, say_login, w, NULL);
		return 0;
	}
	return !w->instant && sim_why_is_number(w->name) ? sim_why_number(w) : unknown_name(w);
}

static int explain(struct sim_call *call, const struct sim_why_query *q)
{
	struct sim_why why = { .call = call,
			       .name = e164_plain(q->name),
			       .state = state_new(call->host),
			       .wrapped = q->wrapped,
			       .instant = q->instant };
	struct sim_why *w = &why;
	int result;

	if (call->args[1])
		w->json = json_pack("{s:[], s:[], s:[]}", "says", "processes", "calls");
	result = q->from ? sim_why_from(w, q->from) : *w->name || !q->checked ? sim_why_name(w) : 0;
	if (q->checked)
		sim_why_checked_call(w, q->checked);
	if (result == 0) {
		why_stale(w);
		say_overloads(w);
	}
	if (w->json && result == 0)
		sim_json_print(call->out, json_incref(w->json));
	json_decref(w->json);
	state_destroy(&w->state);
	return result;
}

int sim_do_why(struct sim_call *call)
{
	const struct sim_why_query q = { call->args[0], call->args[4], .wrapped = true };

	return call->args[3] ? sim_why_check(call, call->args[3]) : explain(call, &q);
}

int sim_why_print(struct sim_host *host, const struct sim_why_query *question, FILE *out,
		  struct sim_error *err)
{
	return explain(&(struct sim_call){ .verb = sim_verb(SIM_ON_CLUSTER, "why"),
					   .host = host,
					   .args = { [1] = question->json ? "true" : NULL },
					   .out = out,
					   .interactive = true,
					   .err = err },
		       question);
}
