#include "sim/state/collector_private.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/base/checked.h"
#include "sim/host/process_types.h"
#include "sim/host/host_private.h"

#define ANSWER_NS	 5000000000LL
#define VIRTUAL_EPOCH_NS (36000 * 1000000000LL)

static bool wants(const struct sdl_record_entry *e)
{
	if (e->app == SDL_APP_CALLMANAGER &&
	    (e->kind == SDL_REC_LABEL || (e->kind == SDL_REC_SIGNAL && e->number == SIG_CcCallInd)))
		return true;
	return (e->app == SDL_APP_CALLMANAGER || e->app == SDL_APP_CTIMANAGER) &&
	       (e->kind == SDL_REC_ALARM || e->kind == SDL_REC_START);
}

static struct collector_server *server_of(struct collector_node *node, uint16_t app)
{
	return app == SDL_APP_CALLMANAGER ? &node->callmanager : &node->ctimanager;
}

static void server_ended(struct sim_collector *c, struct collector_node *node, uint16_t app,
			 int64_t time_ns)
{
	const struct cluster_state none = { 0 };

	if (app == SDL_APP_CALLMANAGER) {
		collector_device_set(c, node, &none, time_ns);
		collector_trunk_set(node, &none, time_ns);
	} else {
		collector_cti_set(node, &none, time_ns);
	}
	*server_of(node, app) = (struct collector_server){ 0 };
}

static void take_alarm(struct sim_collector *c, struct collector_node *node,
		       const struct sdl_record_entry *e)
{
	char line[ALARM_LINE_MAX];
	struct alarm_line alarm;

	if (e->payload_len >= sizeof(line))
		return;
	memcpy(line, e->payload, e->payload_len);
	line[e->payload_len] = '\0';
	if (alarm_parse(&alarm, line) < 0)
		return;
	if (e->app == SDL_APP_CALLMANAGER) {
		collector_device_alarm(node, &alarm, e->time_ns);
		collector_trunk_alarm(node, &alarm, e->time_ns);
	} else {
		collector_cti_alarm(c, node, &alarm, e->time_ns);
	}
}

static void visit(void *arg, const struct sdl_record_entry *e)
{
	struct sim_collector *c = arg;
	struct collector_node *node;

	if (e->node > SDL_NODES_MAX)
		return;
	node = &c->nodes[e->node];
	if (!node->powered)
		node->is.started_ns = e->time_ns;
	node->powered = true;
	if (e->kind == SDL_REC_START)
		server_ended(c, node, e->app, e->time_ns);
	else if (e->kind == SDL_REC_ALARM)
		take_alarm(c, node, e);
	else if (e->kind == SDL_REC_LABEL)
		collector_device_label(node, e);
	else
		collector_device_call(node, e);
	server_of(node, e->app)->runs = true;
}

static void forget(struct collector_node *node)
{
	/* The times and addresses stay, for registrationdynamic. */
	for (struct sim_registration *r = node->is.devices; r; r = r->hh.next) {
		r->status = SIM_NOT_SEEN;
		r->attempts = 0;
	}
	collector_trunk_free(node);
	collector_cti_free(&node->is.providers);
	node->powered = false;
}

/* An SRST router is not a node of the cluster. */
static bool is_server(const struct sim_program *p)
{
	return p->node <= SDL_NODES_MAX &&
	       (p->app == SDL_APP_CALLMANAGER || p->app == SDL_APP_CTIMANAGER);
}

/* During its start time, a program has none, and what its predecessor logged no longer holds. */
static bool has_process(const struct sim_collector *c, const struct sim_program *p)
{
	return p->state != SIM_DOWN && !sim_host_start_pending(c->host, p);
}

static void collector_follow(struct sim_collector *c)
{
	if (c->paused || c->host->ending)
		return;
	sim_reader_read(c->reader, visit, c);
	for (size_t i = 0; i < c->host->programs_n; i++) {
		const struct sim_program *p = &c->host->programs[i];
		struct collector_server *server;
		uint64_t lost;

		if (!is_server(p))
			continue;
		server = server_of(&c->nodes[p->node], p->app);
		lost = sim_reader_lost_of(c->reader, p);
		if (has_process(c, p) && lost > c->lost[i])
			server->runs = server->stale = true;
		c->lost[i] = lost;
		if (has_process(c, p) || !server->runs)
			continue;
		server_ended(c, &c->nodes[p->node], p->app, p->since_ns);
		if (p->unplugged || p->removed)
			forget(&c->nodes[p->node]);
	}
}

static bool ask(struct sim_collector *c, const struct sim_program *server)
{
	struct collector_node *node = &c->nodes[server->node];
	struct cluster_state *s = state_new(c->host);
	struct state_program *p = state_program_at(s, server->node, server->app);
	bool complete;

	if (p->app == SDL_APP_CTIMANAGER) {
		complete = state_ask(s, p, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT, ROLE_ANY, NULL,
				     ANSWER_NS);
		if (complete)
			collector_cti_set(node, s, s->now_ns);
	} else if ((complete = state_ask(s, p, 0, ROLE_STATION, NULL, ANSWER_NS))) {
		collector_device_set(c, node, s, s->now_ns);
		complete = state_ask(s, p, SIM_DOOR_ABOUT, ROLE_TRUNK, NULL, ANSWER_NS);
		if (complete)
			collector_trunk_set(node, s, s->now_ns);
	}
	state_destroy(&s);
	return complete;
}

/* Entries that are logged meanwhile are applied after the response, so the newest state wins. */
static void resynchronize(struct sim_collector *c, struct sim_program *p)
{
	struct collector_server *server = server_of(&c->nodes[p->node], p->app);

	if (!server->stale || p->state != SIM_READY)
		return;
	c->paused = true;
	server->stale = !ask(c, p);
	c->paused = false;
	collector_follow(c);
}

static void collector_start(struct sim_host *host)
{
	struct sim_collector *c;

	if (host->collector)
		return;
	c = checked_calloc(1, sizeof(*c));
	c->host = host;
	c->reader = sim_reader_of_servers(host, wants);
	c->epoch_ns = VIRTUAL_EPOCH_NS;
	if (!sim_host_is_virtual(host))
		c->epoch_ns = sim_record_epoch_ns();
	host->collector = c;
}

static void collector_destroy(struct sim_collector **collector)
{
	struct sim_collector *c = *collector;

	if (!c)
		return;
	for (size_t i = 0; i <= SDL_NODES_MAX; i++) {
		forget(&c->nodes[i]);
		collector_device_free(&c->nodes[i]);
	}
	collector_cti_free(&c->openers);
	sim_reader_destroy(&c->reader);
	free(c);
	*collector = NULL;
}

void collector_attach(struct sim_host *host)
{
	static const struct sim_collecting hooks = { collector_start, collector_follow,
						     collector_destroy };

	host->collecting = &hooks;
}

struct sim_collector *sim_collector(struct sim_host *host)
{
	collector_attach(host);
	collector_start(host);
	collector_follow(host->collector);
	for (size_t i = 0; i < host->programs_n; i++)
		if (is_server(&host->programs[i]))
			resynchronize(host->collector, &host->programs[i]);
	return host->collector;
}

const struct sim_collected *sim_collected(const struct sim_collector *c, uint8_t node)
{
	return &c->nodes[node].is;
}

long long sim_collector_time(const struct sim_collector *c, int64_t at_ns)
{
	return (c->epoch_ns + at_ns) / 1000000000;
}

bool sim_collector_runs(const struct sim_host *host)
{
	return host->collector != NULL;
}
