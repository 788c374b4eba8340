/* rehome status, as tables. */
#include "sim/verb/verb.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/json_text.h"
#include "sim/base/secret.h"
#include "sim/base/table.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/wiring.h"
#include "sim/state/effects.h"
#include "sim/state/film.h"
#include "sim/state/explain.h"
#include "sim/topology/site.h"
#include "sim/verb/device_number.h"
#include "sim/verb/replication.h"
#include "sim/verb/show/outside_state.h"
#include "sim/verb/show/pool_state.h"
#include "sim/verb/show/review.h"
#include "sim/verb/show/snapshot.h"
#include "sim/verb/show/trunk_state.h"
#include "sim/verb/scoreboard.h"
#include "sim/verb/wan.h"

#define SINCE(at_ns) state_seconds(sim_host_now(s->host) - (at_ns)).text

enum {
	ARG_JSON,
	ARG_PROGRAMS,
	ARG_FILM,
	ARG_EFFECTS,
	ARG_DETAILS,
	ARG_FILTER,
	ARG_HEIGHT,
	ARG_REVIEW,
	ARG_SCOREBOARD,
	ARG_TEST,
	ARG_PASSWORDS,
	ARG_HIDE
};

/* How many rows a table has, and how many of those are ready, in service or registered. */
struct tally {
	size_t up, all;
};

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
			 SHELL_WORD(strchr(p->name, ':') + 1));
	else
		snprintf(text, size, "https://%s%s", https, kind->page);
	return text;
}

static struct tally show_programs(const struct cluster_state *s, FILE *out)
{
	struct sim_table *t = sim_table_new();
	struct tally n = { 0 };

	sim_table_row(t, "PROGRAM\tSTATE\tPID\tSINCE\tSIGNALS\t");
	for (const struct state_program *p = s->programs; p; p = p->next) {
		char pid[16] = "-", signals[24] = "-", page[80], text[SIM_PHASE_SIZE];
		const char *phase = sim_host_phase(s->host, p->is, text);
		const bool ready = p->is->state == SIM_READY;

		if (p->is->removed)
			continue;
		n.all += !p->is->deactivated;
		n.up += !p->is->deactivated && ready && p->source == SOURCE_ANSWER;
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
	return n;
}

static struct tally show_links(const struct cluster_state *s, bool all, FILE *out)
{
	struct sim_table *t = sim_table_new();
	struct tally n = { 0 };
	bool listed = all;

	sim_table_row(t, "LINK\t\tSTATE\tSINCE\t");
	for (const struct state_program *p = s->programs; p; p = p->next)
		for (size_t k = 0; p->source == SOURCE_ANSWER && k < p->door.links_n; k++) {
			const struct sim_door_link *a = &p->door.links[k];
			const struct state_program *other = state_program_at(s, a->node, a->app);
			const struct sim_door_link *b = other && other->source == SOURCE_ANSWER
								? state_link(other, p)
								: NULL;
			const bool up = a->in_service && (!b || b->in_service);

			/* Once per pair: by the first that answers. */
			if (!other || other->is->removed || (b && other->is < p->is))
				continue;
			n.all++;
			n.up += up;
			if (!all && (up || other->state == SIM_DOWN))
				continue;
			listed = true;
			sim_table_row(
				t, "%s\t%s\t%s\t%s\t%s", p->name, other->name,
				up					? "in service"
				: a->in_service || (b && b->in_service) ? "one side only"
									: "out of service",
				SINCE(a->since_ns),
				a->in_service || !a->reason
					? ""
					: state_enum_name(&link_reason__descriptor, a->reason));
		}
	if (listed) {
		fputc('\n', out);
		sim_table_print(&t, out);
	} else {
		sim_table_destroy(&t);
	}
	return n;
}

static bool is_registered(const struct cluster_state *s, const char *device)
{
	STATE_EACH (station, s, device, ROLE_STATION)
		if (station->program->source == SOURCE_ANSWER && state_is_registered(station))
			return true;
	return false;
}

static bool has_empty_group(const struct cluster_state *s, const char *device)
{
	struct db_device d;
	bool empty;

	if (!state_configured(sim_host_options(s->host)->db, device, &d))
		return false;
	empty = !d.group.n_members;
	db_device_free(&d);
	return empty;
}

/* Why no CallManager has the device. Unlike state_explain_device(), this asks no program for details. */
static const char *unregistered_state(const struct cluster_state *s, const struct sim_device *d)
{
	const struct state_process *p =
		state_next(s, NULL, d->name, d->kind == SIM_PHONE ? ROLE_PHONE : ROLE_CONTROLLER);
	const struct state_program *phones = state_program_at(s, SIM_NODE_PHONES, SDL_APP_PHONES);

	if (d->outside)
		return "awaits REGISTER";
	if (!p && d->kind != SIM_PHONE)
		return "not opened";
	if (!p)
		return phones && phones->source == SOURCE_ANSWER && has_empty_group(s, d->name)
			       ? "empty group"
			       : "not running";
	if (p->phase == PHASE_PRESERVED)
		return "call preserved";
	if (state_is_registered(p))
		return "connection lost";
	if (p->phase == PHASE_QUEUED || p->phase == PHASE_JOINING)
		return "registering";
	if (state_timer(p, SIG_StationRetryTimer) >= 0)
		return "waits to retry";
	return "no CallManager";
}

static struct tally count_devices(const struct cluster_state *s)
{
	const struct sim_topology *topology = sim_host_options(s->host)->topology;
	struct tally n = { .all = topology->devices_n };

	for (size_t i = 0; i < topology->devices_n; i++)
		n.up += is_registered(s, topology->devices[i].name);
	return n;
}

/* With `places`, each row ends with the device's pool and site. */
static void show_devices(const struct cluster_state *s, bool places, FILE *out)
{
	static const char *const kinds[] = { "phone", "port", "route point" };
	const struct sim_topology *topology = sim_host_options(s->host)->topology;
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "DEVICE\tKIND\tNUMBER\tREGISTERED AT\tSTATE%s",
		      places ? "\tPOOL\tSITE" : "");
	for (size_t i = 0; i < topology->devices_n; i++) {
		const struct sim_device *d = &topology->devices[i];
		const bool unplugged = sim_host_is_unplugged(s->host, d->name);
		char place[2 * DB_NAME + 2] = "", room[DB_NAME];
		const char *number =
			sim_device_number(topology, sim_host_options(s->host)->db, d, room);
		size_t rows = 0;

		if (places)
			snprintf(
				place, sizeof(place), "\t%s\t%s", d->pool ? d->pool : "-",
				sim_site_name(topology, sim_site_of_pool(topology, d->pool, NULL)));
		/* What a silent CallManager last had is shown only if no other has the device. */
		for (enum state_source from = SOURCE_ANSWER; from <= SOURCE_LOG && !rows; from++)
			STATE_EACH (station, s, d->name, ROLE_STATION)
				if (station->program->source == from && ++rows)
					sim_table_row(t, "%s\t%s\t%s\t%s\t%s%s%s%s", d->name,
						      kinds[d->kind], number,
						      state_node_name(s, station->at).text,
						      station->state,
						      from == SOURCE_LOG ? " (last known)" : "",
						      unplugged ? ", unplugged" : "", place);
		if (!rows)
			sim_table_row(t, "%s\t%s\t%s\t%s\t%s%s", d->name, kinds[d->kind], number,
				      "-", unplugged ? "unplugged" : unregistered_state(s, d),
				      place);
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

static void show_stale(const struct sim_call *call, FILE *out)
{
	char text[SIM_STALE_TEXT_SIZE];

	for (uint8_t node = 1; node <= sim_host_options(call->host)->topology->nodes_n; node++)
		if (sim_stale_text(call->host, node, text))
			fprintf(out, "%s\n", text);
}

static void show_effects(const struct sim_call *call)
{
	struct effects *all = effects_of(call->host, false);
	json_t *list = effects_json(all, 0);

	if (call->args[ARG_JSON]) {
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

static bool name_matches(const char *filter, const char *name)
{
	return !strcasecmp(filter, name) || !fnmatch(filter, name, FNM_CASEFOLD);
}

/* Whether the filter, which may be NULL, matches a pool or the site of one. */
static bool names_place(const struct sim_topology *t, const char *filter)
{
	for (size_t i = 0; filter && i < t->pools_n; i++)
		if (name_matches(filter, t->pools[i].name) ||
		    name_matches(filter, sim_site_name(t, t->pools[i].site)))
			return true;
	return false;
}

/* Whether a cell matches, or a part of one such as ccm1 in ccm1:callmanager. */
static bool row_matches(const char *heading, const char *row, const char *filter)
{
	for (size_t at = 0, n; row[at]; at += n + strspn(row + at + n, " ")) {
		const char *gap = strstr(row + at, "  "), *title = heading + strnlen(heading, at);
		char cell[300];

		n = gap ? (size_t)(gap - row) - at : strlen(row + at);
		if (!strncmp(title, "PID", 3) || !strncmp(title, "SIGNALS", 7) ||
		    !strncmp(title, "DEVICES", 7) || !strncmp(title, "UNREGISTERED", 12))
			continue; /* these look like directory numbers */
		snprintf(cell, sizeof(cell), "%.*s", (int)n, row + at);
		if (name_matches(filter, cell))
			return true;
		for (char *rest = cell, *part; (part = strtok_r(rest, ":,\\", &rest));)
			if (!fnmatch(filter, part + (*part == ' '), FNM_CASEFOLD))
				return true;
	}
	return false;
}

/* Prints the matching rows under their headings. Blank lines separate the tables. */
static int show_matches(const struct sim_call *call, char *tables)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	const char *filter = call->args[ARG_FILTER], *device = filter;
	const char *heading = NULL, *shown = NULL, *first = NULL;
	bool whole = false;
	struct sim_error shared; /* a shared number still matches the rows that show it */

	sim_device_resolve(o->topology, o->db, &device, &shared);
	for (const char *line; (line = strsep(&tables, "\n"));) {
		if (!*line || !heading) {
			heading = *line ? line : NULL;
			continue;
		}
		if (*line != ' ') { /* a trunk continues on indented lines */
			first = line;
			whole = row_matches(heading, line, filter) ||
				row_matches(heading, line, device);
		}
		if (!whole && !row_matches(heading, line, filter))
			continue;
		if (shown != heading)
			fprintf(call->out, "%s%s\n", shown ? "\n" : "", heading);
		if (first && first != line)
			fprintf(call->out, "%s\n", first);
		fprintf(call->out, "%s\n", line);
		shown = heading;
		first = NULL;
	}
	return shown ? 0
		     : sim_fail(call->err, SIM_FAILED,
				"status: nothing matches '%s'; use * for part of a name", filter);
}

/* The first table: the devices, their pools, or both for a filter that names a pool or site. */
static void show_overview(const struct sim_call *call, const struct cluster_state *s, FILE *out)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const bool places = names_place(t, call->args[ARG_FILTER]);
	const bool fits = !call->args[ARG_HEIGHT] || call->args[ARG_DETAILS] ||
			  call->args[ARG_FILTER] ||
			  t->devices_n < strtoull(call->args[ARG_HEIGHT], NULL, 10);

	if (fits)
		show_devices(s, places, out);
	if (places)
		fputc('\n', out);
	if (places || !fits)
		sim_pools_print(s, out);
	if (!fits)
		fputs("To list devices, add a pool or site as a filter, or --details.\n", out);
	state_print_gaps(s, out);
	fputc('\n', out);
}

static void show_title(const struct sim_host_options *o, FILE *out)
{
	if (!o->cluster)
		return;
	/* Scripts read the network and the directory from this line. */
	fprintf(out, "%s%s on 127.%d.0.0/24",
		strstr(o->topology->name, "topology") ? "" : "topology ", o->topology->name,
		o->cluster);
	if (o->dir && *o->dir)
		fprintf(out, ", %s", o->dir);
	fputc('\n', out);
}

/* Everything above the tables. */
static void show_summary(const struct sim_call *call, const struct cluster_state *s,
			 struct tally programs, struct tally links)
{
	const bool screen = call->args[ARG_HEIGHT] != NULL;
	struct pool_state *pools;
	struct tally devices;

	if (screen)
		sim_other_faults_print(call->host, call->out);
	pools = sim_pool_state(s);
	devices = count_devices(s);
	if (screen)
		sim_wan_faults_print(s, pools, call->out);
	show_title(sim_host_options(call->host), call->out);
	fprintf(call->out,
		"%zu of %zu devices registered, %zu of %zu programs ready, %zu of %zu links in "
		"service",
		devices.up, devices.all, programs.up, programs.all, links.up, links.all);
	sim_wan_summarize(s, pools, call->out);
	fputc('\n', call->out);
	if (!screen)
		sim_wan_faults_print(s, pools, call->out);
	free(pools);
}

static int show_tables(const struct sim_call *call, struct cluster_state *s)
{
	const bool all = call->args[ARG_DETAILS];
	struct tally programs, links;
	int result = 0;
	char *tables;
	size_t size;
	FILE *out = checked_memstream(&tables, &size);

	show_overview(call, s, out);
	programs = show_programs(s, out);
	sim_sites_print(call->host, out);
	links = show_links(s, all, out);
	show_stale(call, out);
	sim_outside_status(s, out);
	sim_trunks_print(s, out);
	if (all || state_next(s, NULL, NULL, ROLE_HANDLER)) {
		fputc('\n', out);
		show_providers(s, out);
	}
	fclose(out);
	if (call->args[ARG_FILTER]) {
		result = show_matches(call, tables);
	} else {
		show_summary(call, s, programs, links);
		fprintf(call->out, "\n%s", tables);
	}
	free(tables);
	return result;
}

static int show_hidden(struct sim_call *call)
{
	char *hidden = sim_secret_hide(call->args[ARG_HIDE], SIM_TEXT_OUTPUT);

	fputs(hidden, call->out);
	free(hidden);
	return 0;
}

int sim_do_status(struct sim_call *call)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	const int what =
		SIM_DOOR_PROCESSES | SIM_DOOR_LINKS |
		(sim_has_trunks(o->topology) || o->topology->media_resources_n ? SIM_DOOR_ABOUT
									       : 0);
	struct cluster_state *s;
	int result;

	for (int i = ARG_JSON; call->args[ARG_FILTER] && i <= ARG_EFFECTS; i++)
		if (call->args[i])
			return sim_fail(call->err, SIM_USAGE,
					"status: a filter cannot be combined with --%s",
					call->verb->args[i].name);
	if (call->args[ARG_TEST]) /* sim_control_observer carries it out */
		return sim_fail(call->err, SIM_USAGE,
				"status: --test needs a cluster that 'rehome up' has started");
	if (call->args[ARG_HIDE])
		return show_hidden(call);
	if (call->args[ARG_REVIEW])
		return sim_review(call, call->args[ARG_REVIEW]);
	if (call->args[ARG_SCOREBOARD]) {
		sim_scoreboard_keep(call->host, SIM_SCORE_LIVE);
		sim_scoreboard_update(call->host, !strcmp(call->args[ARG_SCOREBOARD], "now"));
		return 0;
	}
	if (!call->args[ARG_EFFECTS] && !call->args[ARG_FILM] && !call->args[ARG_PROGRAMS] &&
	    call->interactive)
		effects_checked(call->host, NULL, sim_host_now(call->host), false);
	if (call->args[ARG_EFFECTS]) {
		show_effects(call);
		return 0;
	}
	if (call->args[ARG_FILM]) {
		char *film = sim_film_json(sim_film(call->host, false),
					   strtoull(call->args[ARG_FILM], NULL, 10));

		fprintf(call->out, "%s\n", film);
		free(film);
		return 0;
	}
	if (call->args[ARG_JSON] || call->args[ARG_PROGRAMS] || call->args[ARG_PASSWORDS]) {
		const struct sim_snapshot_options options = {
			.programs_only = call->args[ARG_PROGRAMS] != NULL,
			.passwords = call->args[ARG_PASSWORDS] != NULL,
		};

		sim_snapshot_write(call->host, options, call->out);
		return 0;
	}
	s = state_new(call->host);
	for (struct state_program *p = s->programs; p; p = p->next)
		state_ask(s, p, what, ROLE_ANY, NULL, STATE_ANSWER_NS);
	state_recall_silent(s);
	result = show_tables(call, s);
	state_destroy(&s);
	return result;
}
