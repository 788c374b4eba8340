/* rehome why DEVICE for an outside phone: what each node knows about its registration. */
#include "sim/verb/show/why_private.h"

#include <string.h>

#include "sim/verb/show/outside_state.h"

#define NS_PER_MS 1000000

bool sim_why_is_binding(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, SIM_BINDING_TYPE);
}

static const char *text_of(const json_t *row, const char *key)
{
	return json_string_value(json_object_get(row, key));
}

static int64_t ns_of(const json_t *row, const char *key)
{
	return json_integer_value(json_object_get(row, key)) * NS_PER_MS;
}

static void put_contacts(struct sdl_text *t, const json_t *binding)
{
	const json_t *contact;
	size_t i;

	json_array_foreach(json_object_get(binding, "contacts"), i, contact)
	{
		sdl_text_put(t, "; %s is at %s over %s, expires in ", text_of(contact, "number"),
			     text_of(contact, "address"), text_of(contact, "transport"));
		sim_why_put_seconds(t, ns_of(contact, "expires"));
	}
	if (text_of(binding, "agent"))
		sdl_text_put(t, " (%s)", text_of(binding, "agent"));
}

static void say_binding(struct sim_why *w, const json_t *binding)
{
	char text[SIM_WHY_TEXT_SIZE];
	struct sdl_text t = sdl_text_in(text, sizeof(text));
	const char *state = text_of(binding, "state");

	sdl_text_put(&t, "%s: %s", text_of(binding, "node"), state);
	if (!strcmp(state, "standby"))
		sdl_text_put(&t, ", because a higher node of its group serves it");
	if (json_object_get(binding, "waiting"))
		sdl_text_put(&t, " until its calls end");
	if (text_of(binding, "ended")) {
		sdl_text_put(&t, "; its registration ended ");
		sim_why_put_since(&t, w, ns_of(binding, "ended_at"));
		sdl_text_put(&t, " ago (%s)", text_of(binding, "ended"));
	}
	if (text_of(binding, "refused")) {
		sdl_text_put(&t, "; refused ");
		sim_why_put_since(&t, w, ns_of(binding, "refused_at"));
		sdl_text_put(&t, " ago: %s", text_of(binding, "refused"));
	}
	put_contacts(&t, binding);
	sim_why_say(w, "%s", text);
}

void sim_why_sip_ports(struct sim_why *w, const json_t *ports, bool strangers)
{
	const json_t *port;
	size_t i;

	json_array_foreach(ports, i, port)
	{
		char ago[32];
		struct sdl_text t = sdl_text_in(ago, sizeof(ago));

		if (text_of(port, "error"))
			sim_why_say(w, "%s", text_of(port, "error"));
		if (!strangers || !text_of(port, "stranger"))
			continue;
		sim_why_put_since(&t, w, ns_of(port, "stranger_at"));
		sim_why_say(w, "%s refused a call from %s %s ago: no trunk has that address",
			    text_of(port, "node"), text_of(port, "stranger"), ago);
	}
}

/* Names the members of the group that cannot answer, and lists the others in running. */
static void say_group(struct sim_why *w, const struct sim_device *device, struct sdl_text *running)
{
	const struct sim_topology *topology = sim_host_options(w->call->host)->topology;
	const struct sim_group *group = sim_topology_group_of(topology, device);
	size_t listed = 0;

	for (size_t i = 0; group && i < group->nodes_n; i++) {
		const struct sim_program *p = sim_host_program_at(
			w->call->host, (uint8_t)sim_topology_node(topology, group->nodes[i]),
			SDL_APP_CALLMANAGER);
		char since[32];
		struct sdl_text t = sdl_text_in(since, sizeof(since));

		if (p && (p->state == SIM_DOWN || p->state == SIM_FROZEN)) {
			sim_why_put_since(&t, w, p->since_ns);
			sim_why_say(w, "%s: the CallManager has been %s for %s", group->nodes[i],
				    p->state == SIM_DOWN ? "down" : "frozen", since);
		} else if (p) {
			sdl_text_put(running, "%s%s", listed++ ? " or " : "", group->nodes[i]);
		}
	}
}

static void say_unseen(struct sim_why *w, const struct sim_device *device, const char *running)
{
	sim_why_say(w, "No running CallManager has received credentials for it.");
	if (!*running)
		return;
	sim_why_say(w, "Register a SIP phone with %s as number %s and user %s.", running,
		    device->lines_n ? device->lines[0].dn : "(none)", device->digest_user);
	sim_why_say(w, "It uses only the servers in its settings; 'rehome status' shows their "
		       "addresses.");
}

void sim_why_outside(struct sim_why *w, const struct sim_device *device)
{
	json_t *bindings = json_array(), *ports;
	char running[SIM_WHY_TEXT_SIZE] = "";
	struct sdl_text t = sdl_text_in(running, sizeof(running));
	size_t i = 0, k = 0;
	struct sim_why_found f;

	say_group(w, device, &t);
	while (sim_why_next(w, sim_why_is_binding, &i, &k, &f)) {
		json_t *binding = sim_binding_json(sim_why_node_name(w, f.at->node), f.process);

		say_binding(w, binding);
		json_array_append_new(bindings, binding);
	}
	if (!json_array_size(bindings))
		say_unseen(w, device, running);
	ports = sim_sip_ports(w->call->host); /* time passes, so device can become invalid */
	sim_why_sip_ports(w, ports, false);
	json_decref(ports);
	if (w->json)
		json_object_set(w->json, "bindings", bindings);
	json_decref(bindings);
}
