/* rehome status: everything in it comes through the doors of the programs. */
#include "sim/verb/verb.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "sim/app/kind.h"
#include "sim/state/door.h"
#include "sim/host/fault/overload.h"
#include "sim/host/fault/power.h"
#include "sim/verb/show/outside_state.h"
#include "sim/verb/replication.h"
#include "sim/verb/show/snapshot.h"
#include "sim/verb/show/trunk_state.h"
#include "sim/base/table.h"
#include "sim/topology/site.h"
#include "sim/host/fault/wiring.h"
#include "sim/verb/wan.h"

#define ANSWER_NS 2000000000LL

struct look {
	struct sim_call *call;
	struct sim_program *programs;
	size_t n;
	struct sim_door doors[SIM_PROGRAMS_MAX];
};

static void ask_all(struct look *l)
{
	struct sim_host *host = l->call->host;
	const int what = SIM_DOOR_PROCESSES | SIM_DOOR_LINKS |
			 (sim_has_trunks(sim_host_options(host)->topology) ? SIM_DOOR_ABOUT : 0);

	for (size_t i = 0; i < l->n; i++) {
		struct sim_error err;

		if (l->programs[i].state == SIM_READY || l->programs[i].state == SIM_STARTING)
			sim_door_ask(host, &l->programs[i], what, 0, NULL,
				     sim_host_now(host) + ANSWER_NS, &l->doors[i], &err);
	}
}

static void seconds(int64_t ns, char text[32])
{
	if (ns < 0)
		ns = 0;
	snprintf(text, 32, "%lld.%01lld s", (long long)(ns / 1000000000),
		 (long long)(ns / 100000000 % 10));
}

/* The remark on a program that is ready: its overload, or where its page is. */
static const char *page_of(const struct look *l, const struct sim_program *p, char *text,
			   size_t size)
{
	const struct sim_app_kind *kind = sim_app_kind(sim_host_app_kind(l->call->host, p));
	char https[SDL_ADDRESS_SIZE];

	if (p->overload_ms)
		return sim_overload_text(p, &l->doors[p - l->programs], text, size);
	sdl_address_text(sim_host_public_address(l->call->host, p->node, PUBLIC_PORT_HTTPS), https);
	if (p->app == SDL_APP_MANAGEMENT && !sim_host_is_virtual(l->call->host)) {
		snprintf(text, size, "https://%s/ccmadmin/", https);
		return text;
	}
	if (!kind || sim_host_is_virtual(l->call->host) || !(kind->page || kind->own_page))
		return "";
	if (kind->own_page)
		snprintf(text, size, "has a page: rehome %s %s page", kind->name,
			 strchr(p->name, ':') + 1);
	else
		snprintf(text, size, "https://%s%s", https, kind->page);
	return text;
}

static void show_programs(struct look *l)
{
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "PROGRAM\tSTATE\tPID\tSINCE\tSIGNALS\t");
	for (size_t i = 0; i < l->n; i++) {
		const struct sim_program *p = &l->programs[i];
		char since[32], pid[16] = "-", signals[24] = "-", page[80], text[SIM_PHASE_SIZE];
		const char *phase = sim_host_phase(l->call->host, p, text);

		if (p->removed)
			continue;
		seconds(sim_host_now(l->call->host) - p->since_ns, since);
		if (p->pid)
			snprintf(pid, sizeof(pid), "%d", (int)p->pid);
		if (l->doors[i].complete)
			snprintf(signals, sizeof(signals), "%llu",
				 (unsigned long long)l->doors[i].signals);
		sim_table_row(t, "%s\t%s\t%s\t%s\t%s\t%s", p->name, sim_state_name(p->state), pid,
			      since, signals,
			      p->state == SIM_READY && !l->doors[i].complete ? "does not answer"
			      : p->deactivated				     ? "not activated"
			      : phase					     ? phase
			      : p->state == SIM_READY ? page_of(l, p, page, sizeof(page))
						      : p->end);
	}
	sim_table_print(&t, l->call->out);
}

/* The other side's view of a link; NULL when it does not know of it. */
static const struct sim_door_link *other_side(struct look *l, size_t i,
					      const struct sim_door_link *link, size_t *other)
{
	for (size_t k = 0; k < l->n; k++) {
		if (l->programs[k].node != link->node || l->programs[k].app != link->app)
			continue;
		*other = k;
		for (size_t m = 0; m < l->doors[k].links_n; m++)
			if (l->doors[k].links[m].node == l->programs[i].node &&
			    l->doors[k].links[m].app == l->programs[i].app)
				return &l->doors[k].links[m];
		return NULL;
	}
	*other = l->n;
	return NULL;
}

static const char *reason_name(int reason)
{
	const ProtobufCEnumValue *v =
		protobuf_c_enum_descriptor_get_value(&link_reason__descriptor, reason);

	return v && reason ? v->name : "";
}

static void show_links(struct look *l)
{
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "LINK\t\tSTATE\tSINCE\t");
	for (size_t i = 0; i < l->n; i++)
		for (size_t k = 0; k < l->doors[i].links_n; k++) {
			const struct sim_door_link *a = &l->doors[i].links[k];
			size_t other;
			const struct sim_door_link *b = other_side(l, i, a, &other);
			char since[32];

			/* Once per pair: by the first that answers. */
			if (other == l->n || l->programs[other].removed || (b && other < i))
				continue;
			seconds(sim_host_now(l->call->host) - a->since_ns, since);
			sim_table_row(t, "%s\t%s\t%s\t%s\t%s", l->programs[i].name,
				      l->programs[other].name,
				      a->in_service && (!b || b->in_service)  ? "in service"
				      : a->in_service || (b && b->in_service) ? "one side only"
									      : "out of service",
				      since, a->in_service ? "" : reason_name(a->reason));
		}
	sim_table_print(&t, l->call->out);
}

struct station {
	const struct sim_door_process *process;
	size_t order; /* in which the programs listed them */
	uint8_t node;
};

static int by_device(const void *a, const void *b)
{
	const struct station *x = a, *y = b;
	int order = strcmp(x->process->label, y->process->label);

	return order ? order : x->order < y->order ? -1 : 1;
}

/* The stations of all CallManagers, sorted by device. */
static struct station *stations_of(const struct look *l, size_t *n)
{
	struct station *stations;
	size_t room = 1;

	for (size_t i = 0; i < l->n; i++)
		room += l->doors[i].processes_n;
	stations = checked_calloc(room, sizeof(*stations));
	*n = 0;
	for (size_t i = 0; i < l->n; i++)
		for (size_t k = 0; k < l->doors[i].processes_n; k++)
			if (l->programs[i].app == SDL_APP_CALLMANAGER &&
			    sim_door_is_station(l->doors[i].processes[k].type)) {
				stations[*n] = (struct station){ &l->doors[i].processes[k], *n,
								 l->programs[i].node };
				++*n;
			}
	qsort(stations, *n, sizeof(*stations), by_device);
	return stations;
}

/* The index of the device's first station, or of where it would be. */
static size_t first_station(const struct station *stations, size_t n, const char *device)
{
	size_t low = 0;

	while (low < n) {
		size_t middle = low + (n - low) / 2;

		if (strcmp(stations[middle].process->label, device) < 0)
			low = middle + 1;
		else
			n = middle;
	}
	return low;
}

static void show_devices(struct look *l)
{
	static const char *const kinds[] = { "phone", "port", "route point" };
	const struct sim_topology *topology = sim_host_options(l->call->host)->topology;
	struct sim_table *t = sim_table_new();
	size_t n;
	struct station *stations = stations_of(l, &n);

	sim_table_row(t, "DEVICE\tKIND\tNUMBER\tREGISTERED AT\tSTATE");
	for (size_t i = 0; i < topology->devices_n; i++) {
		const struct sim_device *d = &topology->devices[i];
		const bool unplugged = sim_host_is_unplugged(l->call->host, d->name);
		bool any = false;

		for (size_t k = first_station(stations, n, d->name);
		     k < n && !strcmp(stations[k].process->label, d->name); k++) {
			sim_table_row(t, "%s\t%s\t%s\t%s\t%s%s", d->name, kinds[d->kind],
				      d->lines[0].dn, sim_server_name(topology, stations[k].node),
				      stations[k].process->state, unplugged ? ", unplugged" : "");
			any = true;
		}
		if (!any)
			sim_table_row(t, "%s\t%s\t%s\t%s\t%s", d->name, kinds[d->kind],
				      d->lines[0].dn, "-", unplugged ? "unplugged" : "");
	}
	free(stations);
	sim_table_print(&t, l->call->out);
}

static void show_providers(struct look *l)
{
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "PROVIDER\tCTIMANAGER\tSTATE\tSINCE");
	for (size_t i = 0; i < l->n; i++)
		for (size_t k = 0; k < l->doors[i].processes_n; k++) {
			const struct sim_door_process *p = &l->doors[i].processes[k];
			char since[32];

			if (l->programs[i].app != SDL_APP_CTIMANAGER ||
			    strcmp(p->type, "CTIHandler") != 0)
				continue;
			seconds(sim_host_now(l->call->host) - p->since_ns, since);
			sim_table_row(t, "%s\t%s\t%s\t%s", *p->label ? p->label : "-",
				      l->programs[i].name, p->state, since);
		}
	sim_table_print(&t, l->call->out);
}

static void show_stale(const struct sim_call *call)
{
	char text[SIM_STALE_TEXT_SIZE];

	for (uint8_t node = 1; node <= sim_host_options(call->host)->topology->nodes_n; node++)
		if (sim_stale_text(call->host, node, text))
			fprintf(call->out, "%s\n", text);
}

int sim_do_status(struct sim_call *call)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	struct look *l;

	if (call->args[0] || call->args[1]) {
		sim_snapshot_write(call->host, call->args[1] != NULL, call->interactive, call->out);
		return 0;
	}
	l = checked_calloc(1, sizeof(*l));
	l->call = call;
	l->programs = sim_host_programs(call->host, &l->n);
	ask_all(l);
	if (o->cluster)
		fprintf(call->out, "%s%s%s on 127.%d.0.0/24, %s\n\n",
			strstr(o->topology->name, "topology") ? "" : "topology ", o->topology->name,
			o->realistic ? " in realistic mode" : "", o->cluster, o->dir);
	show_programs(l);
	sim_sites_print(call->host, call->out);
	fputc('\n', call->out);
	show_links(l);
	show_stale(call);
	fputc('\n', call->out);
	show_devices(l);
	sim_outside_status(call->host, l->doors, call->out);
	sim_trunks_print(&(struct sim_trunk_view){ call->host, l->doors }, call->out);
	fputc('\n', call->out);
	show_providers(l);
	for (size_t i = 0; i < l->n; i++)
		sim_door_free(&l->doors[i]);
	free(l);
	return 0;
}
