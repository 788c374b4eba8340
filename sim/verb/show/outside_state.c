#include "sim/verb/show/outside_state.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/table.h"
#include "sim/topology/topology.h"

#define ANSWER_NS      2000000000LL
#define NS_PER_MS      1000000
#define REGISTRAR_TYPE "SIPRegistrar"

static json_t *line_text(const char *fact)
{
	char *line = fact ? strndup(fact, strcspn(fact, "\n")) : NULL;
	json_t *text = line ? sim_json_text(line) : NULL;

	free(line);
	return text;
}

/* The fact is a time followed by text. */
static void set_event(json_t *row, const char *key, const char *time_key, const char *fact)
{
	char *text;

	if (!fact)
		return;
	json_object_set_new(row, time_key, json_integer(strtoll(fact, &text, 10) / NS_PER_MS));
	json_object_set_new(row, key, line_text(text + strspn(text, " ")));
}

json_t *sim_binding_json(const char *node, const struct sim_door_process *binding)
{
	json_t *contacts = json_array(), *row;
	const char *fact;

	for (size_t i = 0; (fact = sim_door_fact(binding, "contact", i)); i++) {
		char number[64], address[32], transport[8], left_ns[24];

		if (sscanf(fact, "%63s %31s %7s %23s", number, address, transport, left_ns) == 4)
			json_array_append_new(contacts,
					      json_pack("{s:o, s:s, s:s, s:I}", "number",
							sim_json_text(number), "address", address,
							"transport", transport, "expires",
							strtoll(left_ns, NULL, 10) / NS_PER_MS));
	}
	row = json_pack("{s:o, s:s, s:o, s:o*, s:o*}", "node", sim_json_text(node), "state",
			binding->state, "contacts", contacts, "agent",
			line_text(sim_door_fact(binding, "agent", 0)), "waiting",
			sim_door_fact(binding, "waiting", 0) ? json_true() : NULL);
	set_event(row, "refused", "refused_at", sim_door_fact(binding, "refused", 0));
	set_event(row, "ended", "ended_at", sim_door_fact(binding, "ended", 0));
	return row;
}

/* ---- rehome status -------------------------------------------------------------------------- */

static const char *member(const json_t *row, const char *key, const char *otherwise)
{
	const char *text = json_string_value(json_object_get(row, key));

	return text ? text : otherwise;
}

/* by_device gets an array of bindings for each phone. */
static void gather(struct sim_host *host, struct sim_program *p, const char *node,
		   json_t *by_device)
{
	struct sim_door door;

	sim_door_ask_type(host, p, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT, SIM_BINDING_TYPE, ANSWER_NS,
			  &door);
	for (size_t i = 0; i < door.processes_n; i++) {
		const char *device = door.processes[i].label;

		if (!json_object_get(by_device, device))
			json_object_set_new_nocheck(by_device, device, json_array());
		json_array_append_new(json_object_get(by_device, device),
				      sim_binding_json(node, &door.processes[i]));
	}
	sim_door_free(&door);
}

static void binding_row(struct sim_table *t, const struct sim_device *d, const json_t *binding)
{
	const json_t *contact = json_array_get(json_object_get(binding, "contacts"), 0);
	const char *refused = member(binding, "refused", NULL);
	const char *reason = refused ? strrchr(refused, ',') : NULL;

	sim_table_row(t, "%s\t%s\t%s\t%s\t%s%s%s\t%s%s", d->name, d->digest_user,
		      member(binding, "node", "-"), member(binding, "state", "not seen"),
		      member(contact, "address", "-"), contact ? " " : "",
		      member(contact, "transport", ""), refused && !contact ? "refused: " : "",
		      contact  ? member(binding, "agent", "")
		      : reason ? reason + 2
			       : member(binding, refused ? "refused" : "ended", ""));
}

static void show_phones(const struct sim_topology *topology, const json_t *by_device, FILE *out)
{
	struct sim_table *t = NULL;

	for (const struct sim_device *d = topology->devices;
	     d && d < topology->devices + topology->devices_n; d++) {
		const json_t *bindings = json_object_get(by_device, d->name);

		if (!d->outside)
			continue;
		if (!t) {
			t = sim_table_new();
			sim_table_row(t, "OUTSIDE PHONE\tUSER\tNODE\tSTATE\tCONTACT\t");
		}
		for (size_t i = 0; i == 0 || i < json_array_size(bindings); i++)
			binding_row(t, d, json_array_get(bindings, i));
	}
	if (!t)
		return;
	fputc('\n', out);
	sim_table_print(&t, out);
}

/* Returns NULL if the program has no SIP port. Free the door in any case. */
static json_t *ask_port(struct sim_host *host, struct sim_program *p, struct sim_door *door)
{
	json_t *port, *error;

	if (!sim_door_ask_type(host, p, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT | SIM_DOOR_COUNTERS,
			       REGISTRAR_TYPE, ANSWER_NS, door) ||
	    !door->processes_n)
		return NULL;
	port = json_pack("{s:o, s:o*, s:s}", "node",
			 sim_json_text(sim_host_options(host)->topology->nodes[p->node - 1].name),
			 "address", line_text(sim_door_fact(door->processes, "address", 0)),
			 "state", door->processes->state);
	set_event(port, "stranger", "stranger_at", sim_door_fact(door->processes, "stranger", 0));
	error = line_text(sim_door_fact(door->processes, "error", 0));
	if (error)
		json_object_set_new(
			port, "error",
			json_sprintf("%s cannot open its SIP port %s: %s", member(port, "node", ""),
				     member(port, "address", ""), json_string_value(error)));
	json_decref(error);
	return port;
}

json_t *sim_sip_ports(struct sim_host *host)
{
	size_t n;
	struct sim_program *programs = sim_host_programs(host, &n);
	json_t *ports = json_array();

	for (struct sim_program *p = programs; p < programs + n; p++) {
		struct sim_door door;
		json_t *port;

		if (p->app != SDL_APP_CALLMANAGER || p->state != SIM_READY)
			continue;
		port = ask_port(host, p, &door);
		if (port)
			json_array_append_new(ports, port);
		sim_door_free(&door);
	}
	return ports;
}

void sim_sip_port_errors(const json_t *ports, FILE *out)
{
	const json_t *port;
	bool any = false;
	size_t i;

	json_array_foreach(ports, i, port)
	{
		if (!member(port, "error", NULL))
			continue;
		fprintf(out, "%swarning: %s\n", any ? "" : "\n", member(port, "error", ""));
		any = true;
	}
	if (any)
		fputs("Stop the program that has the port, or move it to another one; 'ss -lnptu' "
		      "shows\n"
		      "it. Softphones often take port 5060 on all addresses. The nodes keep "
		      "trying.\n",
		      out);
}

static void port_row(struct sim_host *host, struct sim_program *p, json_t *ports,
		     struct sim_table *t)
{
	struct sim_door door;
	json_t *port = ask_port(host, p, &door);
	const int64_t *n = door.counters;

	if (port) {
		sim_table_row(t, "%s\t%s\t%s\t%lld\t%lld\t%lld\t%lld\t%lld\t%lld",
			      member(port, "address", "-"), member(port, "node", "-"),
			      member(port, "state", "-"), (long long)n[COUNTER_SIP_MESSAGES_IN],
			      (long long)n[COUNTER_SIP_MESSAGES_OUT],
			      (long long)n[COUNTER_SIP_MALFORMED],
			      (long long)n[COUNTER_SIP_DROPPED], (long long)n[COUNTER_SIP_REFUSED],
			      (long long)n[COUNTER_SIP_DIALOGS]);
		json_array_append_new(ports, port);
	}
	sim_door_free(&door);
}

static bool has_port(const struct sim_door *door)
{
	for (size_t i = 0; i < door->processes_n; i++)
		if (!strcmp(door->processes[i].type, REGISTRAR_TYPE))
			return true;
	return false;
}

void sim_outside_status(struct sim_host *host, const struct sim_door *doors, FILE *out)
{
	size_t n;
	struct sim_program *programs = sim_host_programs(host, &n);
	json_t *by_device = json_object(), *found = json_array();
	struct sim_table *ports = NULL;

	for (size_t i = 0; i < n; i++) {
		char node[64];

		if (!has_port(&doors[i]))
			continue;
		if (!ports) {
			ports = sim_table_new();
			sim_table_row(ports, "SIP PORT\tNODE\tSTATE\tIN\tOUT\tMALFORMED\t"
					     "DROPPED\tLIMITED\tDIALOGS");
		}
		snprintf(node, sizeof(node), "%s",
			 sim_host_options(host)->topology->nodes[programs[i].node - 1].name);
		gather(host, &programs[i], node, by_device);
		port_row(host, &programs[i], found, ports);
	}
	show_phones(sim_host_options(host)->topology, by_device, out);
	json_decref(by_device);
	if (ports) {
		fputc('\n', out);
		sim_table_print(&ports, out);
		sim_sip_port_errors(found, out);
	}
	json_decref(found);
}
