#include "sim/host/activation.h"

#include <stdio.h>
#include <string.h>

#include "common/db/db.h"
#include "common/db/db_stock.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/follow_private.h"
#include "sim/host/task.h"
#include "sim/topology/topology.h"

#define SETTLE_NS 20000000000LL

static const struct {
	enum db_service service;
	uint16_t app;
	const char *name;
} services[] = {
	{ DB_SERVICE_CALLMANAGER, SDL_APP_CALLMANAGER, "callmanager" },
	{ DB_SERVICE_CTIMANAGER, SDL_APP_CTIMANAGER, "ctimanager" },
	{ DB_SERVICE_MANAGEMENT, SDL_APP_MANAGEMENT, "management" },
	{ DB_SERVICE_WEBDIALER, SDL_APP_CTI, "webdialer" },
};

static int note_device(void *arg, const struct db_dependent *d)
{
	(void)arg;
	return !strcmp(d->kind, "device");
}

static int note_used_pool(void *db, const struct db_dependent *pool)
{
	return db_each_dependent(db, DB_KIND_POOL, pool->name, note_device, NULL, NULL);
}

/* Provisioning scripts put phones in the pool Default, whose group has members in any CUCM cluster.
 * A group that devices already depend on is left as it is. */
static int fill_default_group(struct sim_host *host, struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	const char *members[DB_GROUP_MAX];
	struct db_group_spec spec = { .name = "Default", .nodes = members };
	struct db *db = host->options.db;
	struct db_error e = { 0 };
	struct db_group group;

	if (db_group_by_name(db, spec.name, &group, &e) < 0 || group.n_members ||
	    db_each_dependent(db, DB_KIND_GROUP, spec.name, note_used_pool, db, &e) != 0)
		return 0;
	for (size_t i = 0; i < t->nodes_n && spec.n_nodes < DB_GROUP_MAX; i++)
		if (t->nodes[i].callmanager)
			members[spec.n_nodes++] = t->nodes[i].name;
	return spec.n_nodes && db_set_group(db, &spec, &e) < 0 ? sim_fail_db(err, NULL, &e) : 0;
}

static int prepare_management(struct sim_host *host, struct sim_error *err)
{
	struct db_error e = { 0 };

	if (*host->administrator_password)
		return 0;
	if (db_add_stock(host->options.db, &e) < 0)
		return sim_fail_db(err, NULL, &e);
	return fill_default_group(host, err) < 0 ? -1 : sim_host_make_administrator(host, err);
}

/* For a start that CUCM would not have, and that therefore takes no start time. */
static void start_at_once(struct sim_host *host, const struct sim_program *p)
{
	if (!sim_host_start_pending(host, p) || sim_host_power(host, p->node) != SIM_POWER_ON)
		return;
	sim_host_set_server(host, p->node, true);
	host->power.launch_ns[p - host->programs] = sim_host_now(host);
	sim_power_advance(host);
}

static int activate(struct sim_host *host, struct sim_program *p, uint8_t node, size_t service,
		    struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	char suffix[24];
	const bool is_reused = p && p->removed;
	const bool is_new = !p || is_reused;

	if (services[service].app == SDL_APP_MANAGEMENT && prepare_management(host, err) < 0)
		return -1;
	if (!p) {
		snprintf(suffix, sizeof(suffix), ":%s", services[service].name);
		p = sim_host_declare(host, node, services[service].app, t->nodes[node - 1].name,
				     suffix);
		if (!p)
			return sim_fail(err, SIM_USAGE, "more than %d programs", SIM_PROGRAMS_MAX);
		if (p->app == SDL_APP_CTI &&
		    sim_host_service(host, p, services[service].name, err) < 0)
			return -1;
	} else if (!p->deactivated) {
		return 0; /* it runs, or a fault has struck it */
	}
	p->deactivated = p->removed = false;
	if (sim_host_power(host, node) != SIM_POWER_OFF && sim_host_start(host, p, err) < 0)
		return -1;
	if (is_reused) /* a new node has got the number, and so the programs, of a removed one */
		start_at_once(host, p);
	if (is_new)
		follow_tell_peer(host, p, true);
	if (is_new && p->app == SDL_APP_CALLMANAGER)
		sim_host_plug_bridge(host, node);
	return 0;
}

static int deactivate(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	if (!p || p->deactivated)
		return 0;
	p->deactivated = true;
	if (p->state == SIM_DOWN)
		return 0;
	/* One that is frozen cannot end in order. */
	return p->state == SIM_FROZEN ? sim_host_kill(host, p, err) : sim_host_term(host, p, err);
}

static bool settled(void *arg)
{
	struct sim_host *host = arg;

	for (size_t i = 0; i < host->programs_n; i++) {
		const struct sim_program *p = &host->programs[i];

		if ((p->state == SIM_STARTING && p->node < SIM_NODE_PHONES &&
		     !sim_host_start_pending(host, p)) ||
		    (p->deactivated && p->state != SIM_DOWN))
			return false;
	}
	return true;
}

/* Programs that run hear of one that they link to from now on, or no longer. */
void follow_tell_peer(struct sim_host *host, const struct sim_program *peer, bool wanted)
{
	LinkPeer msg = LINK_PEER__INIT;

	msg.node = peer->node;
	msg.app = peer->app;
	msg.wanted = wanted;
	for (size_t i = 0; i < host->programs_n; i++) {
		struct sim_program *p = &host->programs[i];
		struct sim_error unread;

		if (p != peer && (p->state == SIM_READY || p->state == SIM_FROZEN) &&
		    (!wanted || sim_host_links_to(host, p, peer)))
			sim_host_post(host, p, TYPE_LINK_ADMIN, SIG_LinkPeer, &msg, &unread);
	}
}

/* Its node is no more. */
static int retire(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	if (p->removed)
		return 0;
	p->removed = true;
	sim_fault_log(host, FAULT_REMOVE, .a = p->name);
	follow_tell_peer(host, p, false);
	return deactivate(host, p, err);
}

static bool is_down(void *arg)
{
	return ((const struct sim_program *)arg)->state == SIM_DOWN;
}

static int shut_down(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	if (deactivate(host, p, err) < 0)
		return -1;
	if (p && !is_down(p))
		sim_host_await(host, is_down, p, sim_host_now(host) + SETTLE_NS, "%s to shut down",
			       p->name);
	return 0;
}

int follow_remove_program(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	if (!p->removed)
		sim_fault_log(host, FAULT_REMOVE, .a = p->name);
	p->removed = true;
	return shut_down(host, p, err);
}

static bool has_started(void *arg)
{
	return ((const struct sim_program *)arg)->state != SIM_STARTING;
}

int follow_await_start(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	sim_host_await(host, has_started, p, sim_host_now(host) + SETTLE_NS, "%s to start",
		       p->name);
	if (p->state == SIM_READY)
		return 0;
	sim_host_broken(host);
	return sim_fail(err, SIM_FAILED, "%s did not start: %s", p->name, p->end);
}

/* Port 8443 belongs to the management service if that is activated, and otherwise to WebDialer.
 * When this changes, a running WebDialer is shut down here, and the caller starts it again. */
static int hand_over_port(struct sim_host *host, const struct db_node *node, struct sim_error *err)
{
	const bool shared = node->services & (1u << DB_SERVICE_MANAGEMENT);
	const uint8_t number = (uint8_t)node->node_id;
	struct sim_program *webdialer = sim_host_program_at(host, number, SDL_APP_CTI);

	if (webdialer && !is_down(webdialer) && webdialer->shares_port != shared &&
	    shut_down(host, webdialer, err) < 0)
		return -1;
	return shared ? 0
		      : shut_down(host, sim_host_program_at(host, number, SDL_APP_MANAGEMENT), err);
}

static int follow_node(struct sim_host *host, const struct db_node *node, struct sim_error *err)
{
	const struct sim_program *webdialer =
		sim_host_program_at(host, (uint8_t)node->node_id, SDL_APP_CTI);
	const bool was_serving = webdialer && webdialer->state == SIM_READY;

	if (hand_over_port(host, node, err) < 0)
		return -1;
	for (size_t s = 0; s < sizeof(services) / sizeof(services[0]); s++) {
		const bool active = node->services & (1u << services[s].service);
		struct sim_program *p =
			sim_host_program_at(host, (uint8_t)node->node_id, services[s].app);

		if ((active ? activate(host, p, (uint8_t)node->node_id, s, err)
			    : deactivate(host, p, err)) < 0)
			return -1;
	}
	if (was_serving) /* it may have been shut down only to hand over the port */
		start_at_once(host, webdialer);
	return 0;
}

static bool has_node(const struct db_node *nodes, int n, int id)
{
	for (int i = 0; i < n; i++)
		if (nodes[i].node_id == id)
			return true;
	return false;
}

int sim_host_follow_services(struct sim_host *host, struct sim_error *err)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error e = { 0 };
	struct sim_program *broken;
	enum sim_until until;
	int n = db_nodes(host->options.db, nodes, &e);

	if (n < 0)
		return sim_fail_db(err, NULL, &e);
	for (size_t i = 0; i < host->programs_n; i++)
		if (host->programs[i].node <= SDL_NODES_MAX &&
		    !has_node(nodes, n, host->programs[i].node) &&
		    retire(host, &host->programs[i], err) < 0)
			return -1;
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (!has_node(nodes, n, node))
			sim_power_forget(host, node);
	for (int i = 0; i < n; i++)
		if (follow_node(host, &nodes[i], err) < 0)
			return -1;
	if (settled(host))
		return 0;
	until = sim_host_await(host, settled, host, sim_host_now(host) + SETTLE_NS,
			       "services to start or shut down");
	broken = sim_host_broken(host); /* a program that could not start is settled, too */
	if (broken)
		return sim_fail(err, SIM_FAILED, "%s did not start: %s", broken->name, broken->end);
	if (until != SIM_DONE)
		return sim_fail(err, SIM_FAILED,
				"what was activated is not ready after 20 s; 'rehome status' shows "
				"it");
	return 0;
}

int sim_host_activate(struct sim_host *host, const char *node, const char *service, bool active,
		      struct sim_error *err)
{
	const char *verb = active ? "activate" : "deactivate";
	struct db *db = sim_host_options(host)->db;
	struct db_error e = { 0 };
	size_t s = 0;

	while (strcmp(services[s].name, service) != 0)
		s++; /* one of the verb's choices */
	if (!db)
		return sim_fail(err, SIM_USAGE, "%s: the cluster's database is not open", verb);
	if (db_set_service(db, node, services[s].service, active, &e) < 0)
		return sim_fail_db(err, verb, &e);
	sim_fault_log(host, active ? FAULT_ACTIVATE : FAULT_DEACTIVATE, .a = node, .b = service);
	sim_host_poke(host);
	return sim_host_follow(host, err);
}
