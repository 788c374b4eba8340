/* rehome status, as tables. */
#include "sim/verb/verb.h"

#include <stdlib.h>
#include <string.h>

#include "sim/app/kind.h"
#include "sim/base/json_text.h"
#include "sim/base/table.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/wiring.h"
#include "sim/state/effects.h"
#include "sim/state/film.h"
#include "sim/state/explain.h"
#include "sim/topology/site.h"
#include "sim/verb/replication.h"
#include "sim/verb/show/outside_state.h"
#include "sim/verb/show/snapshot.h"
#include "sim/verb/show/trunk_state.h"
#include "sim/verb/wan.h"

#define SINCE(at_ns) state_seconds(sim_host_now(s->host) - (at_ns)).text

/* The remark on a program that is ready: its overload, or where its page is. */
static const char *page_of(struct sim_host *host, const struct state_program *p, char *text,
			   size_t size)
{
	const struct sim_app_kind *kind = sim_app_kind(sim_host_app_kind(host, p->is));
	char https[SDL_ADDRESS_SIZE];

	if (p->is->overload_ms) {
		snprintf(text, size, "overloaded (delay %u ms); %s", p->is->overload_ms,
			 p->code_yellow ? "Code Yellow: new calls are refused" : "not throttling");
		return text;
	}
	sdl_address_text(sim_host_public_address(host, p->node, PUBLIC_PORT_HTTPS), https);
	if (p->app == SDL_APP_MANAGEMENT && !sim_host_is_virtual(host)) {
		snprintf(text, size, "https://%s/ccmadmin/", https);
		return text;
	}
	if (!kind || sim_host_is_virtual(host) || !(kind->page || kind->own_page))
		return "";
	if (kind->own_page)
		snprintf(text, size, "has a page: rehome %s %s page", kind->name,
			 strchr(p->name, ':') + 1);
	else
		snprintf(text, size, "https://%s%s", https, kind->page);
	return text;
}

static void show_programs(const struct cluster_state *s, FILE *out)
{
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "PROGRAM\tSTATE\tPID\tSINCE\tSIGNALS\t");
	for (const struct state_program *p = s->programs; p; p = p->next) {
		char pid[16] = "-", signals[24] = "-", page[80], text[SIM_PHASE_SIZE];
		const char *phase = sim_host_phase(s->host, p->is, text);
		const bool ready = p->is->state == SIM_READY;

		if (p->is->removed)
			continue;
		if (p->is->pid)
			snprintf(pid, sizeof(pid), "%d", (int)p->is->pid);
		if (p->source == SOURCE_ANSWER)
			snprintf(signals, sizeof(signals), "%llu",
				 (unsigned long long)p->door.signals);
		sim_table_row(t, "%s\t%s\t%s\t%s\t%s\t%s", p->name, sim_state_name(p->is->state),
			      pid, SINCE(p->is->since_ns), signals,
			      ready && p->source != SOURCE_ANSWER ? "does not answer"
			      : p->is->deactivated		  ? "not activated"
			      : phase				  ? phase
			      : ready ? page_of(s->host, p, page, sizeof(page))
				      : p->is->end);
	}
	sim_table_print(&t, out);
}

static void show_links(const struct cluster_state *s, FILE *out)
{
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "LINK\t\tSTATE\tSINCE\t");
	for (const struct state_program *p = s->programs; p; p = p->next)
		for (size_t k = 0; p->source == SOURCE_ANSWER && k < p->door.links_n; k++) {
			const struct sim_door_link *a = &p->door.links[k];
			const struct state_program *other = state_program_at(s, a->node, a->app);
			const struct sim_door_link *b = other && other->source == SOURCE_ANSWER
								? state_link(other, p)
								: NULL;

			/* Once per pair: by the first that answers. */
			if (!other || other->is->removed || (b && other->is < p->is))
				continue;
			sim_table_row(
				t, "%s\t%s\t%s\t%s\t%s", p->name, other->name,
				a->in_service && (!b || b->in_service)	? "in service"
				: a->in_service || (b && b->in_service) ? "one side only"
									: "out of service",
				SINCE(a->since_ns),
				a->in_service || !a->reason
					? ""
					: state_enum_name(&link_reason__descriptor, a->reason));
		}
	sim_table_print(&t, out);
}

static void show_devices(const struct cluster_state *s, FILE *out)
{
	static const char *const kinds[] = { "phone", "port", "route point" };
	const struct sim_topology *topology = sim_host_options(s->host)->topology;
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "DEVICE\tKIND\tNUMBER\tREGISTERED AT\tSTATE");
	for (size_t i = 0; i < topology->devices_n; i++) {
		const struct sim_device *d = &topology->devices[i];
		const bool unplugged = sim_host_is_unplugged(s->host, d->name);
		size_t rows = 0;

		/* What a silent CallManager last had is shown only if no other has the device. */
		for (enum state_source from = SOURCE_ANSWER; from <= SOURCE_LOG && !rows; from++)
			STATE_EACH (station, s, d->name, ROLE_STATION)
				if (station->program->source == from && ++rows)
					sim_table_row(t, "%s\t%s\t%s\t%s\t%s%s%s", d->name,
						      kinds[d->kind], d->lines[0].dn,
						      state_node_name(s, station->at).text,
						      station->state,
						      from == SOURCE_LOG ? " (last known)" : "",
						      unplugged ? ", unplugged" : "");
		if (!rows)
			sim_table_row(t, "%s\t%s\t%s\t%s\t%s", d->name, kinds[d->kind],
				      d->lines[0].dn, "-", unplugged ? "unplugged" : "");
	}
	sim_table_print(&t, out);
}

static void show_providers(const struct cluster_state *s, FILE *out)
{
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "PROVIDER\tCTIMANAGER\tSTATE\tSINCE");
	STATE_EACH (p, s, NULL, ROLE_HANDLER)
		sim_table_row(t, "%s\t%s\t%s%s\t%s", *p->label ? p->label : "-", p->program->name,
			      p->state, p->program->source == SOURCE_LOG ? " (last known)" : "",
			      SINCE(p->since_ns));
	sim_table_print(&t, out);
}

static void show_stale(const struct sim_call *call)
{
	char text[SIM_STALE_TEXT_SIZE];

	for (uint8_t node = 1; node <= sim_host_options(call->host)->topology->nodes_n; node++)
		if (sim_stale_text(call->host, node, text))
			fprintf(call->out, "%s\n", text);
}

static void show_effects(const struct sim_call *call)
{
	struct effects *all = effects_of(call->host, false);
	json_t *list = effects_json(all, 0);

	if (call->args[0]) {
		sim_json_print(call->out,
			       json_pack("{s:I, s:o}", "next", (json_int_t)effects_count(all),
					 "effects", list));
		return;
	}
	for (size_t i = 0; i < json_array_size(list); i++)
		fprintf(call->out, "%s: %s\n", sim_json_string(json_array_get(list, i), "fault"),
			sim_json_string(json_array_get(list, i), "effect"));
	json_decref(list);
}

int sim_do_status(struct sim_call *call)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	const int what = SIM_DOOR_PROCESSES | SIM_DOOR_LINKS |
			 (sim_has_trunks(o->topology) ? SIM_DOOR_ABOUT : 0);
	struct cluster_state *s;

	if (call->args[3]) {
		show_effects(call);
		return 0;
	}
	if (call->args[2]) {
		char *film = sim_film_json(sim_film(call->host, false),
					   strtoull(call->args[2], NULL, 10));

		fprintf(call->out, "%s\n", film);
		free(film);
		return 0;
	}
	if (call->args[0] || call->args[1]) {
		sim_snapshot_write(call->host, call->args[1] != NULL, call->interactive, call->out);
		return 0;
	}
	s = state_new(call->host);
	for (struct state_program *p = s->programs; p; p = p->next)
		state_ask(s, p, what, ROLE_ANY, NULL, STATE_ANSWER_NS);
	if (!call->compared)
		state_recall_silent(s);
	if (o->cluster)
		fprintf(call->out, "%s%s%s on 127.%d.0.0/24, %s\n\n",
			strstr(o->topology->name, "topology") ? "" : "topology ", o->topology->name,
			o->realistic ? " in realistic mode" : "", o->cluster, o->dir);
	show_programs(s, call->out);
	sim_sites_print(call->host, call->out);
	fputc('\n', call->out);
	show_links(s, call->out);
	show_stale(call);
	fputc('\n', call->out);
	show_devices(s, call->out);
	state_print_gaps(s, call->out);
	sim_outside_status(s, call->out);
	sim_trunks_print(s, call->compared, call->out);
	fputc('\n', call->out);
	show_providers(s, call->out);
	state_destroy(&s);
	return 0;
}
