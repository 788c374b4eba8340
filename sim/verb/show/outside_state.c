#include "sim/verb/show/outside_state.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/table.h"
#include "sim/topology/topology.h"

#define NS_PER_MS 1000000

static void set_event(json_t *row, const char *key, const char *time_key,
		      const struct state_event *e)
{
	if (!e->text)
		return;
	json_object_set_new(row, time_key, json_integer(e->at_ns / NS_PER_MS));
	json_object_set_new(row, key, sim_json_text(e->text));
}

json_t *sim_bindings_json(const struct cluster_state *s, const char *phone)
{
	json_t *bindings = json_array();

	STATE_EACH (b, s, phone, ROLE_BINDING) {
		json_t *contacts, *row;

		if (b->program->source != SOURCE_ANSWER)
			continue;
		contacts = json_array();
		for (const struct state_item *c = b->details->items; c; c = c->next)
			json_array_append_new(
				contacts, json_pack("{s:o, s:s, s:s, s:I}", "number",
						    sim_json_text(c->number), "address", c->address,
						    "transport", c->transport, "expires",
						    (json_int_t)(c->ns / NS_PER_MS)));
		row = json_pack("{s:o, s:s, s:o, s:o*, s:o*}", "node",
				sim_json_text(state_node_name(s, b->at).text), "state", b->state,
				"contacts", contacts, "agent",
				b->details->agent ? sim_json_text(b->details->agent) : NULL,
				"waiting", b->details->waiting ? json_true() : NULL);
		set_event(row, "refused", "refused_at", &b->details->refused);
		set_event(row, "ended", "ended_at", &b->details->ended);
		json_array_append_new(bindings, row);
	}
	return bindings;
}

/* ---- rehome status -------------------------------------------------------------------------- */

static const char *member(const json_t *row, const char *key, const char *otherwise)
{
	const char *text = json_string_value(json_object_get(row, key));

	return text ? text : otherwise;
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

static void show_phones(const struct cluster_state *s, FILE *out)
{
	const struct sim_topology *topology = sim_host_options(s->host)->topology;
	struct sim_table *t = NULL;

	for (const struct sim_device *d = topology->devices;
	     d && d < topology->devices + topology->devices_n; d++) {
		json_t *bindings;

		if (!d->outside)
			continue;
		if (!t) {
			t = sim_table_new();
			sim_table_row(t, "OUTSIDE PHONE\tUSER\tNODE\tSTATE\tCONTACT\t");
		}
		bindings = sim_bindings_json(s, d->name);
		for (size_t i = 0; i == 0 || i < json_array_size(bindings); i++)
			binding_row(t, d, json_array_get(bindings, i));
		json_decref(bindings);
	}
	if (!t)
		return;
	fputc('\n', out);
	sim_table_print(&t, out);
}

static void ask_port(struct cluster_state *s, struct state_program *p)
{
	state_ask(s, p, SIM_DOOR_ABOUT | SIM_DOOR_COUNTERS, ROLE_SIP_PORT, NULL, STATE_ANSWER_NS);
}

struct cluster_state *sim_sip_ports(struct sim_host *host)
{
	struct cluster_state *s = state_new(host);

	for (struct state_program *p = s->programs; p; p = p->next)
		if (p->is->state == SIM_READY)
			ask_port(s, p);
	return s;
}

struct state_text sim_sip_port_error(const struct cluster_state *s,
				     const struct state_process *port)
{
	struct state_text t = { "" };

	if (port->details->error)
		snprintf(t.text, sizeof(t.text), "%.100s cannot open its SIP port %s: %s",
			 state_node_name(s, port->program->node).text, port->details->address,
			 port->details->error);
	return t;
}

void sim_sip_port_errors(const struct cluster_state *ports, FILE *out)
{
	bool any = false;

	STATE_EACH (port, ports, NULL, ROLE_SIP_PORT) {
		if (!port->details->error)
			continue;
		fprintf(out, "%swarning: %s\n", any ? "" : "\n",
			sim_sip_port_error(ports, port).text);
		any = true;
	}
	if (any)
		fputs("Stop the program that has the port, or move it to another one; 'ss -lnptu' "
		      "shows\n"
		      "it. Softphones often take port 5060 on all addresses. The nodes keep "
		      "trying.\n",
		      out);
}

void sim_outside_status(struct cluster_state *s, FILE *out)
{
	struct cluster_state *details = state_new(s->host);
	struct sim_table *t;

	STATE_EACH (port, s, NULL, ROLE_SIP_PORT) {
		struct state_program *p =
			state_program_at(details, port->program->node, port->program->app);

		state_ask(details, p, SIM_DOOR_ABOUT, ROLE_BINDING, NULL, STATE_ANSWER_NS);
		ask_port(details, p);
	}
	show_phones(details, out);
	if (state_next(s, NULL, NULL, ROLE_SIP_PORT)) {
		t = sim_table_new();
		sim_table_row(
			t, "SIP PORT\tNODE\tSTATE\tIN\tOUT\tMALFORMED\tDROPPED\tLIMITED\tDIALOGS");
		STATE_EACH (port, details, NULL, ROLE_SIP_PORT) {
			const int64_t *n = port->program->door.counters;

			sim_table_row(t, "%s\t%s\t%s\t%lld\t%lld\t%lld\t%lld\t%lld\t%lld",
				      port->details->address,
				      state_node_name(s, port->program->node).text, port->state,
				      (long long)n[COUNTER_SIP_MESSAGES_IN],
				      (long long)n[COUNTER_SIP_MESSAGES_OUT],
				      (long long)n[COUNTER_SIP_MALFORMED],
				      (long long)n[COUNTER_SIP_DROPPED],
				      (long long)n[COUNTER_SIP_REFUSED],
				      (long long)n[COUNTER_SIP_DIALOGS]);
		}
		fputc('\n', out);
		sim_table_print(&t, out);
		sim_sip_port_errors(details, out);
	}
	state_destroy(&details);
}
