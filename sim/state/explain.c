/* The sentences of an explanation, and what can keep anybody from a server. */
#include "sim/state/explain_private.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/base/srst.h"
#include "common/db/db.h"
#include "sdl/view/text.h"
#include "sim/base/spelling.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/host/fault/server.h"
#include "sim/host/host_private.h"
#include "sim/state/explain_server.h"

#define SECOND_NS INT64_C(1000000000)
#define RECENT_NS (2 * SECOND_NS) /* a link returns, and its first signals arrive */

/* ---- words ---- */

static struct state_text text_of(const char *format, ...) __attribute__((format(printf, 1, 2)));
static struct state_text text_of(const char *format, ...)
{
	struct state_text t;
	va_list ap;

	va_start(ap, format);
	vsnprintf(t.text, sizeof(t.text), format, ap);
	va_end(ap);
	return t;
}

struct state_text state_seconds(int64_t ns)
{
	const long long tenths = MAX(ns, 0) / (SECOND_NS / 10);

	return text_of("%lld.%lld s", tenths / 10, tenths % 10);
}

struct state_text state_duration(int64_t ns)
{
	const long long tenths = MAX(ns, 0) / (SECOND_NS / 10), s = tenths / 10;

	if (s >= 7200)
		return text_of("%lld" STATE_NBSP "h %lld" STATE_NBSP "min", s / 3600, s / 60 % 60);
	if (s >= 180)
		return text_of("%lld" STATE_NBSP "min %lld" STATE_NBSP "s", s / 60, s % 60);
	return text_of("%lld.%lld" STATE_NBSP "s", s, tenths % 10);
}

struct state_text state_node_name(const struct cluster_state *s, uint8_t node)
{
	const char *name =
		s->host ? sim_server_name(sim_host_options(s->host)->topology, node) : NULL;

	for (const struct state_program *p = s->programs; p && (!name || !*name); p = p->next)
		if (p->node == node)
			return text_of("%.*s", (int)strcspn(p->name, ":"), p->name);
	return name && *name ? text_of("%s", name)
	       : node	     ? text_of("node %u", node)
			     : text_of("nowhere");
}

struct state_text explain_nodes(const struct state_explanation *x, const uint8_t *nodes, size_t n)
{
	struct state_text list = { "" };
	struct sdl_text t = sdl_text_in(list.text, sizeof(list.text));

	for (size_t i = 0; i < n; i++)
		sdl_text_put(&t, "%s%s", !i ? "" : i + 1 < n ? ", " : " and ", NODE(nodes[i]));
	return list;
}

struct state_text explain_title(const struct state_explanation *x, const struct state_program *p)
{
	if (srst_is_router(p->node))
		return text_of("the SRST router %s", p->name);
	if (p->app == SDL_APP_CALLMANAGER || p->app == SDL_APP_CTIMANAGER)
		return text_of("the %s on %.100s",
			       p->app == SDL_APP_CALLMANAGER ? "CallManager" : "CTIManager",
			       NODE(p->node));
	if (p->node >= SIM_NODE_APP_FIRST)
		return text_of("the application %s", strchr(p->name, ':') + 1);
	return text_of(p->app == SDL_APP_PHONES ? "the program '%s'" : "the service %s", p->name);
}

void explain_add(struct state_explanation *x, struct state_reason reason, const char *format, ...)
{
	struct state_reason **last = &x->reasons;
	va_list ap;

	va_start(ap, format);
	if (vasprintf(&reason.text, format, ap) < 0)
		abort();
	va_end(ap);
	if (!strncmp(reason.text, "the ", 4))
		*reason.text = 'T';
	reason.until_ns = reason.until_ns < 0 ? 0 : x->state->now_ns + reason.until_ns;
	while (*last && strcmp((*last)->text, reason.text) != 0)
		last = &(*last)->next;
	if (*last)
		free(reason.text);
	else
		*last = memcpy(checked_malloc(sizeof(reason)), &reason, sizeof(reason));
}

void explain_unplugged(struct state_explanation *x, const char *name)
{
	STEP(UNPLUGGED, ADMINISTRATOR, -1, "%s is unplugged; 'plug' restores it.",
	     x->names_peer ? name : "It");
}

void state_explanation_free(struct state_explanation *x)
{
	for (struct state_reason *next; x->reasons; x->reasons = next) {
		next = x->reasons->next;
		free(x->reasons->text);
		free(x->reasons);
	}
}

/* Names the command that ends the fault, if there is one. */
static void say_remedy(struct state_explanation *x, enum sim_fault_kind fault, const char *a,
		       const char *b)
{
	const enum sim_fault_kind end = sim_fault_def(fault)->end;

	if (end)
		FACT("To undo that, run 'rehome %s%s%s'.",
		     sim_hyphenated(sim_fault_command(end)).text, *a ? " " : "",
		     SHELL_ARGUMENTS(*a ? a : NULL, *b ? b : NULL));
}

/* ---- obstacles ---- */

static void explain_stop(struct state_explanation *x, const struct state_program *p)
{
	const struct sim_fault_def *fault = sim_fault_def(p->fault);
	const bool service = fault->target == FAULT_ON_SERVICE;
	const struct state_reason reason = { p->state == SIM_FROZEN ? BECAUSE_FROZEN : BECAUSE_DOWN,
					     p, .until_ns = -1 };

	if (sim_host_remote(x->state->host, p->is) && p->state == SIM_DOWN) {
		explain_add(x, reason, "%s disconnected %s ago.", TITLE(p), AGO(p->since_ns));
		return;
	}
	if (p->fault == FAULT_REMOVE && srst_is_router(p->node))
		explain_add(x, reason, "%s was removed %s ago, because no pool uses it.", TITLE(p),
			    AGO(p->since_ns));
	else if (p->fault)
		explain_add(x, reason, "%s %s %s ago.", TITLE(p), fault->wording, AGO(p->since_ns));
	else
		explain_add(x, reason, "%s ended %s ago (%s).", TITLE(p), AGO(p->since_ns),
			    p->is->end);
	say_remedy(x, p->fault ? p->fault : FAULT_KILL, service ? NODE(p->node) : p->name,
		   service ? strchr(p->name, ':') + 1 : "");
}

bool explain_failure(struct state_explanation *x, const struct state_program *p)
{
	struct sim_host *host = x->state->host;
	const enum sim_power power = sim_host_power(host, p->node);
	const int64_t launch_ns = host->power.launch_ns[p->is - host->programs];

	if (power == SIM_POWER_OFF && p->fault != FAULT_REMOVE) {
		BECAUSE(DOWN, p, "%s is powered off, so its peers hear nothing from it.",
			NODE(p->node));
		say_remedy(x, FAULT_POWER_OFF, NODE(p->node), "");
		return true;
	}
	if (p->state == SIM_STARTING && launch_ns)
		explain_add(x,
			    (struct state_reason){ BECAUSE_CHANGING, p,
						   .until_ns = MAX(launch_ns - x->state->now_ns, 0),
						   .brief = "ready", .actor = p },
			    "%s is %s, and will be ready in %s.", TITLE(p),
			    power == SIM_POWER_BOOTING ? "booting" : "starting",
			    LASTS(launch_ns - x->state->now_ns));
	else if (p->state == SIM_DOWN || p->state == SIM_FROZEN)
		explain_stop(x, p);
	else if (p->state == SIM_STARTING || p->is->stopping)
		BECAUSE(CHANGING, p, "%s is %s.", TITLE(p),
			p->is->stopping ? "shutting down" : "starting");
	else if (p->source != SOURCE_ANSWER)
		BECAUSE(SILENT, p, "%s is running, but does not answer.", TITLE(p));
	else
		return false;
	return true;
}

static bool explain_wan(struct state_explanation *x, const struct state_program *to, unsigned site)
{
	const struct sim_wan_link *link = sim_wan_link(x->state->host, site);
	const char *name = sim_site_name(sim_host_options(x->state->host)->topology, site);

	if (!site || !link->failed)
		return false;
	if (link->next_ns)
		explain_add(
			x,
			(struct state_reason){ BECAUSE_NO_PATH, to,
					       .until_ns = MAX(link->next_ns - x->state->now_ns, 0),
					       .brief = "link returns" },
			"The WAN link of %s is flapping: it has been down for %s, and returns "
			"in %s.",
			name, AGO(link->since_ns), LASTS(link->next_ns - x->state->now_ns));
	else
		BECAUSE(NO_PATH, to, "The WAN link of %s has been down for %s.", name,
			AGO(link->since_ns));
	say_remedy(x, FAULT_FAIL_WAN,
		   sim_site_argument(sim_host_options(x->state->host)->topology, site), "");
	return true;
}

static int64_t delay_ns(const struct sim_host *host, const struct state_program *a,
			const struct state_program *b)
{
	const ptrdiff_t i = a->is - host->programs, k = b->is - host->programs;

	return MAX(host->network.paths[i][k].delay_ns, host->network.paths[k][i].delay_ns);
}

static bool explain_cut(struct state_explanation *x, const struct state_program *a,
			const struct state_program *b)
{
	const struct sim_host *host = x->state->host;
	const bool out = a->is->cut[b->is - host->programs],
		   in = b->is->cut[a->is - host->programs];

	if (out || in)
		BECAUSE(NO_PATH, b,
			out && in ? "%s is cut off from %s." : "Traffic from %s to %s is cut off.",
			TITLE(out ? a : b), TITLE(out ? b : a));
	else if (delay_ns(host, a, b))
		BECAUSE(SLOW, b, "Traffic between %s and %s is delayed by %lld" STATE_NBSP "ms.",
			TITLE(a), TITLE(b), (long long)(delay_ns(host, a, b) / 1000000));
	if (out || in)
		say_remedy(x, FAULT_CUT, a->name, b->name);
	return out || in;
}

bool explain_obstacle(struct state_explanation *x, const struct state_program *from, unsigned site,
		      uint8_t node, uint16_t app)
{
	const struct state_program *to = state_program_at(x->state, node, app);
	struct sim_host *host = x->state->host;
	const struct sim_door_link *link;
	bool blocked;

	if (!to) {
		BECAUSE(CONFIGURATION, NULL, "The %s service is not activated on %s.",
			app == SDL_APP_CALLMANAGER ? "CallManager" : "CTIManager", NODE(node));
		return true;
	}
	blocked = explain_failure(x, to);
	if (to->fault == FAULT_REMOVE)
		return true;
	blocked |= explain_wan(x, to,
			       sim_wan_between(host, site, sim_wan_site_seen(host, node, site)));
	blocked |= from && explain_cut(x, from, to);
	if (blocked || !from || app != SDL_APP_CALLMANAGER || from->source != SOURCE_ANSWER)
		return blocked;
	link = state_link(from, to);
	if (link && link->in_service)
		return false;
	BECAUSE(UNDER_WAY, to, "%s has no link to %s yet, and is connecting.", TITLE(from),
		TITLE(to));
	return true;
}

bool explain_outside_obstacle(struct state_explanation *x, const char *peer, unsigned site,
			      uint8_t node)
{
	const struct state_program *p = state_program_at(x->state, node, SDL_APP_CALLMANAGER);
	const bool blocked = explain_obstacle(x, NULL, site, node, SDL_APP_CALLMANAGER);
	const bool named = p && sim_host_is_cut_outside(x->state->host, p->is, peer);

	if (!named && !(p && sim_host_is_cut_outside(x->state->host, p->is, SIM_OUTSIDE)))
		return blocked;
	BECAUSE(NO_PATH, p, "%s is cut off from %s.", TITLE(p), x->names_peer ? peer : "it");
	say_remedy(x, FAULT_CUT, p->name, named ? peer : SIM_OUTSIDE);
	return true;
}

bool explain_is_blocked(struct cluster_state *s, const struct state_program *from, unsigned site,
			uint8_t node, uint16_t app)
{
	struct state_explanation trial = { .state = s };
	const bool blocked = explain_obstacle(&trial, from, site, node, app);

	state_explanation_free(&trial);
	return blocked;
}

bool explain_recent(struct state_explanation *x, const struct state_program *from, uint8_t node)
{
	const struct state_program *to = state_program_at(x->state, node, SDL_APP_CALLMANAGER);
	const struct sim_host *host = x->state->host;
	const struct sim_door_link *link = to ? state_link(from, to) : NULL;

	if (!link || x->state->now_ns > RECENT_NS + 2 * delay_ns(host, from, to) +
						MAX(link->since_ns,
						    sim_host_path_since(host, from->is, to->is)))
		return false;
	STEP(UNDER_WAY, ANSWER, -1,
	     "The path to %s has only just changed, and its first messages are on their way.",
	     TITLE(to));
	return true;
}

int64_t explain_link_timeout(const struct state_explanation *x, const struct state_program *from,
			     unsigned site, uint8_t node)
{
	const struct sim_host *host = x->state->host;
	const struct state_program *to = state_program_at(x->state, node, SDL_APP_CALLMANAGER);
	const unsigned wan = sim_wan_between(host, site, sim_wan_site_seen(host, node, site));
	struct param_set params;
	int64_t left_ns, limit_ns, retry_ns;

	if (!to)
		return -1;
	sim_host_params(host, from->node, &params);
	limit_ns = param_ns(&params, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT);
	retry_ns = param_ns(&params, PARAM_SDL_LINK_TCP_RETRY_TIME);
	if (retry_ns && (sim_host_is_blocked(host, from->is, to->is) ||
			 sim_host_is_blocked(host, to->is, from->is)))
		limit_ns = MIN(limit_ns,
			       MAX(retry_ns, param_ns(&params, PARAM_SDL_LINK_KEEPALIVE_INTERVAL)));
	/* Only the peer hears nothing, and falls silent when it has given the link up. */
	else if (!wan && to->state == SIM_READY && from->is->cut[to->is - host->programs] &&
		 !to->is->cut[from->is - host->programs])
		limit_ns *= 2;
	left_ns = MAX(sim_host_path_since(host, from->is, to->is),
		      wan ? sim_wan_link(host, wan)->since_ns : 0) +
		  limit_ns - x->state->now_ns;
	return MAX(left_ns, -1);
}

void explain_database(struct state_explanation *x)
{
	if (!(sim_host_damaged(x->state->host) & DB_LOCKED))
		return;
	BECAUSE(DATABASE, NULL,
		"The database is locked, so servers cannot read the configuration.");
	say_remedy(x, FAULT_LOCK_DATABASE, "", "");
}

static bool explain_directory_failure(struct state_explanation *x,
				      const struct db_directory_server *server)
{
	if (!sim_directory_failed(x->state->host, server))
		return false;
	BECAUSE(DIRECTORY, NULL, "The directory server %s is down.", server->name);
	say_remedy(x, FAULT_FAIL_DIRECTORY, server->name, "");
	return true;
}

bool state_explain_directory(struct state_explanation *x, uint8_t node)
{
	const struct sim_host *host = x->state->host;
	const struct sim_topology *t = sim_host_options(host)->topology;

	if (!sim_directory_times_out(host, node))
		return false;
	if (sim_directory_lost(host, node))
		BECAUSE(DIRECTORY, NULL,
			"%s reaches no directory server, so no end user can log in there.",
			NODE(node));
	else
		BECAUSE(DIRECTORY, NULL,
			"CTI logins of end users at %s time out before it tries the directory "
			"server %s.",
			NODE(node), sim_directory_used(host, node)->name);
	for (size_t i = 0; i < t->directory_servers_n && i < sim_directory_skipped(host, node);
	     i++) {
		const struct db_directory_server *server = &t->directory_servers[i];
		const unsigned wan = sim_wan_between(host, sim_wan_site_of(host, node),
						     sim_directory_site(t, server));

		if (explain_directory_failure(x, server))
			continue;
		FACT("The directory server %s is across the WAN.", server->name);
		explain_wan(x, NULL, wan);
	}
	return true;
}

void state_explain_directory_server(struct state_explanation *x,
				    const struct db_directory_server *server)
{
	const struct sim_topology *t = sim_host_options(x->state->host)->topology;
	uint8_t nodes[SIM_TOPOLOGY_NODES];
	size_t n = 0;

	for (uint8_t node = 1; node <= (uint8_t)t->nodes_n; node++)
		if (*t->nodes[node - 1].name && sim_directory_used(x->state->host, node) == server)
			nodes[n++] = node;
	if (!explain_directory_failure(x, server))
		FACT("The directory server %s is up, and checks passwords for %s.", server->name,
		     n ? explain_nodes(x, nodes, n).text : "no node");
	explain_wan(x, NULL, sim_directory_site(t, server));
}

/* ---- programs and sites ---- */

void state_explain_program(struct state_explanation *x, const struct state_program *p)
{
	if (explain_failure(x, p))
		x->standing = STANDING_OUT;
	else
		FACT("%s has been running for %s.", TITLE(p), AGO(p->since_ns));
	if (p->app == SDL_APP_CTIMANAGER)
		state_explain_directory(x, p->node);
	for (const struct state_program *other = x->state->programs; other; other = other->next)
		if (other != p && p->state != SIM_DOWN && other->state != SIM_DOWN &&
		    (sim_host_links_to(x->state->host, p->is, other->is) ||
		     sim_host_links_to(x->state->host, other->is, p->is) ||
		     (p->app == SDL_APP_CTIMANAGER && other->app == SDL_APP_CTI)))
			explain_cut(x, p, other);
}

void state_explain_server(struct state_explanation *x, uint8_t node)
{
	const struct sim_host *host = x->state->host;
	const enum sim_power power = sim_host_power(host, node);
	const enum sim_fault_kind fault =
		power == SIM_POWER_OFF ? FAULT_POWER_OFF : sim_host_server_fault(host, node);

	if (power == SIM_POWER_BOOTING)
		BECAUSE(CHANGING, NULL, "%s is booting, and will be ready in %s.", NODE(node),
			LASTS(host->power.nodes[node].booted_ns - x->state->now_ns));
	if (!fault)
		return;
	BECAUSE(DOWN, NULL, "%s %s.", NODE(node), sim_fault_def(fault)->wording);
	say_remedy(x, fault, NODE(node), "");
}

void state_explain_links(struct state_explanation *x, const struct state_program *p)
{
	const unsigned site = sim_wan_site_of(x->state->host, p->node);

	for (const struct sim_door_link *l = p->door.links;
	     l && l < p->door.links + p->door.links_n; l++) {
		const int64_t left_ns =
			l->in_service && l->app == SDL_APP_CALLMANAGER &&
					explain_is_blocked(x->state, p, site, l->node, l->app)
				? explain_link_timeout(x, p, site, l->node)
				: -1;

		if (left_ns >= 0)
			DUE(NOTHING, "link times out", left_ns,
			    "%s hears nothing from %s, and gives up that link within %s.", TITLE(p),
			    NODE(l->node), LASTS(left_ns));
	}
}

void state_explain_trunk(struct state_explanation *x, const char *trunk, uint32_t nodes)
{
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if ((nodes >> node & 1) && explain_outside_obstacle(x, trunk, 0, node))
			NEXT(SERVER, -1, "%s carries no calls of the trunk until that has ended.",
			     NODE(node));
}

void state_explain_site(struct state_explanation *x, unsigned site)
{
	const struct sim_wan_link *link = sim_wan_link(x->state->host, site);
	const char *name = sim_site_name(sim_host_options(x->state->host)->topology, site);

	if (explain_wan(x, NULL, site))
		return;
	if (link->next_ns)
		DUE(NOTHING, "link fails", link->next_ns - x->state->now_ns,
		    "The WAN link of %s is up, but flapping: it fails again in %s.", name,
		    LASTS(link->next_ns - x->state->now_ns));
	else
		FACT("The WAN link of %s is up.", name);
}

void state_print_gaps(const struct cluster_state *s, FILE *out)
{
	for (const struct state_program *p = s->programs; p; p = p->next)
		if (p->incomplete &&
		    (p->app == SDL_APP_CALLMANAGER || p->app == SDL_APP_CTIMANAGER))
			fprintf(out, "%s cannot be asked, and its log lacks older registrations.\n",
				p->name);
}
