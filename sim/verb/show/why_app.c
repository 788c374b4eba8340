/* rehome why APPLICATION, or the user of one that somebody else has started: its provider. */
#include "sim/verb/show/why_private.h"

#include <stdlib.h>
#include <string.h>

#include "sim/host/fault/wan.h"
#include "sim/verb/wan.h"

/* "in service since 12.1 s, at the CTIManager of ccm3" */
static void put_provider(struct sdl_text *t, const struct sim_why *w, const struct sim_why_found *f,
			 uint8_t node)
{
	sdl_text_put(t, "%s since ", f->process->state);
	sim_why_put_since(t, w, f->process->since_ns);
	sdl_text_put(t, ", at the CTIManager of %s", sim_why_node_name(w, node));
}

/* ---- an application ----------------------------------------------------------------------- */

static bool is_provider(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, "CtiProvider");
}

static void put_list(struct sdl_text *t, const struct sim_why *w, const char *nodes)
{
	const char *comma = "";
	char *end;

	for (; nodes && *nodes && *nodes != '\n'; nodes = end, comma = ", ") {
		unsigned long node = strtoul(nodes, &end, 10);

		if (end == nodes)
			break;
		sdl_text_put(t, "%s%s", comma, sim_why_node_name(w, (uint8_t)node));
	}
}

/* Explains the first CTIManager of the list that a WAN failure hides. */
static void put_wan(struct sdl_text *t, const struct sim_why *w, uint8_t app, const char *nodes)
{
	struct sim_host *host = w->call->host;

	for (char *end; nodes && *nodes && *nodes != '\n'; nodes = end) {
		const uint8_t node = (uint8_t)strtoul(nodes, &end, 10);

		if (end == nodes || sim_wan_explain(t, host, sim_wan_site_of(host, app),
						    sim_wan_site_of(host, node)))
			return;
	}
}

int sim_why_app(struct sim_why *w, struct sim_program *program)
{
	struct sim_error *err = w->call->err;
	size_t i = 0, k = 0;
	bool none = true;
	struct sim_why_found f;

	if (program->state != SIM_READY) {
		char since[32];
		struct sdl_text t = sdl_text_in(since, sizeof(since));

		sim_why_put_since(&t, w, program->since_ns);
		sim_why_say(w, "%s: %s since %s%s%s", program->name, sim_state_name(program->state),
			    since, *program->end ? ", " : "", program->end);
		return 0;
	}
	if (sim_door_ask(w->call->host, program, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT, 0, NULL,
			 sim_host_now(w->call->host) + SIM_WHY_ANSWER_NS,
			 &w->doors[program - w->programs], err) < 0)
		return -1;
	while (sim_why_next(w, is_provider, &i, &k, &f)) {
		char text[SIM_WHY_TEXT_SIZE];
		struct sdl_text t = sdl_text_in(text, sizeof(text));

		put_provider(&t, w, &f, sim_why_node_fact(f.process, "at"));
		sdl_text_put(&t, " (its list: ");
		put_list(&t, w, sim_door_fact(f.process, "ctimanagers", 0));
		sdl_text_put(&t, "); devices open: %u, of these out of service: %u",
			     (unsigned)strtoul(sim_door_fact(f.process, "devices", 0), NULL, 10),
			     (unsigned)strtoul(sim_door_fact(f.process, "out", 0), NULL, 10));
		if (f.process->waits)
			sdl_text_put(&t, "; waits for %s", f.process->waits);
		put_wan(&t, w, program->node, sim_door_fact(f.process, "ctimanagers", 0));
		sim_why_put_refusal(&t, &f);
		sim_why_say(w, "%s, provider of %.*s: %s", program->name,
			    (int)strcspn(sim_door_fact(f.process, "user", 0), "\n"),
			    sim_door_fact(f.process, "user", 0), text);
		if (*f.process->timers)
			sim_why_say(w, "timers: %s", f.process->timers);
		none = false;
	}
	if (none)
		sim_why_say(w, "%s: has no provider; its last one was refused or closed",
			    program->name);
	return 0;
}

/* ---- a provider --------------------------------------------------------------------------- */

/* An application that the cluster has not started is known to its CTIManager alone, by its user. */
static bool is_handler(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, "CTIHandler");
}

bool sim_why_user(struct sim_why *w)
{
	size_t i = 0, k = 0;
	bool none = true;
	struct sim_why_found f;

	while (sim_why_next(w, is_handler, &i, &k, &f)) {
		char text[SIM_WHY_TEXT_SIZE];
		struct sdl_text t = sdl_text_in(text, sizeof(text));

		put_provider(&t, w, &f, f.at->node);
		sdl_text_put(&t, "; devices open: ");
		sim_why_put_fact(&t, sim_door_fact(f.process, "devices", 0));
		if (f.process->waits)
			sdl_text_put(&t, "; waits for %s", f.process->waits);
		sim_why_say(w, "provider of %s: %s", w->name, text);
		if (*f.process->timers)
			sim_why_say(w, "timers: %s", f.process->timers);
		none = false;
	}
	return !none;
}
