#include "sim/verb/replication.h"

#include <stdlib.h>
#include <string.h>

#include "common/db/db_replica.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/replication.h"

enum { NOT_STARTED = 0, GOOD = 2, BAD = 3 }; /* values of Replicate_State */

int sim_do_replication(struct sim_call *call)
{
	const int node = sim_topology_node(sim_host_options(call->host)->topology, call->args[0]);

	return sim_host_break_replication(call->host, (uint8_t)node,
					  sim_verb_fault(call->verb) == FAULT_BREAK_REPLICATION,
					  call->err);
}

static const char *node_name(const struct sim_host *host, uint8_t node)
{
	const struct sim_topology *t = sim_host_options(host)->topology;

	return node <= t->nodes_n ? t->nodes[node - 1].name : "";
}

/* ---- counters ---- */

static unsigned nodes_of(const struct sim_host *host)
{
	unsigned n = 0;

	for (uint8_t node = 1; node <= DB_NODES_MAX; node++)
		n += *node_name(host, node) != '\0';
	return n;
}

static bool in_sync(const struct sim_host *host, uint8_t node)
{
	return sim_host_replica(host, node).state == SIM_REPLICA_CURRENT &&
	       sim_host_nodes_connected(host, node, sim_host_publisher(host));
}

/* As in CUCM, one failed node makes the state bad on all nodes. */
static long long replicate_state(struct sim_host *host)
{
	if (nodes_of(host) < 2)
		return NOT_STARTED;
	for (uint8_t node = 1; node <= DB_NODES_MAX; node++)
		if (*node_name(host, node) && !in_sync(host, node))
			return BAD;
	return GOOD;
}

static long long replicates(struct sim_host *host)
{
	struct db *db = sim_host_options(host)->db;

	return db && nodes_of(host) > 1 ? db_replicated_tables(db) : 0;
}

const struct sim_replication_counter sim_replication_counters[] = {
	{ SIM_REPLICATES_NAME, SIM_REPLICATES_HELP, "cisco_replicates_created", replicates },
	{ SIM_REPLICATE_STATE_NAME, SIM_REPLICATE_STATE_HELP, "cisco_replicate_state",
	  replicate_state },
	{ 0 },
};

/* ---- utils dbreplication runtimestate ---- */

#define STATE_ROW "%-24s %-17s %-9s %-9s %-8s %-14s %s\n"

static void show_node(const struct platform *p, uint8_t node, bool good)
{
	const struct sim_host *host = p->call->host;
	const struct sim_replica replica = sim_host_replica(host, node);
	const bool answers = node == p->number || sim_host_nodes_connected(host, p->number, node);
	const char *setup = good ? "(2) Setup Completed" : "(3) Out Of Sync";
	char address[32], queue[24], group[16];

	if (!answers)
		setup = "(-) DB Active-Dropped";
	else if (replica.state == SIM_REPLICA_BROKEN)
		setup = "(3) DB Active-Failed";
	platform_address(p, node, address);
	snprintf(queue, sizeof(queue), "%lld", (long long)replica.missed);
	snprintf(group, sizeof(group), "(g_%u)", node + 1u);
	fprintf(p->out, STATE_ROW, node_name(host, node), address, answers ? "0.000" : "N/A",
		answers ? "Y/Y/Y" : "--/N/--", queue, group, setup);
}

int platform_replication_state(struct platform *p)
{
	struct sim_host *host = p->call->host;
	const struct tm now = platform_date(p, sim_host_now(host));
	const long long state = replicate_state(host);
	char *version = platform_rows(
		p, "select version from componentversion where softwarecomponent = 'cm-ver'");
	char date[64];

	if (!version)
		return -1;
	version[strcspn(version, " \n")] = '\0';
	for (char *c = version; (c = strpbrk(c, ".-"));)
		*c = '_';
	strftime(date, sizeof(date), "%a %b %e %H:%M:%S UTC %Y", &now);
	fprintf(p->out, "\nServer Time: %s\n\n", date);
	if (state == NOT_STARTED)
		fputs("Cluster Replication State: not started; the cluster has no subscribers\n",
		      p->out);
	else
		fprintf(p->out, "Cluster Replication State: %s\n     Sync Status: %s\n",
			state == GOOD ? "BROADCAST SYNC ended" : "BROADCAST SYNC incomplete",
			state == GOOD ? "All Tables are in sync" : "Out of sync");
	fprintf(p->out,
		"\nDB Version: ccm%s\n\nRepltimeout set to: 300s\nPROCESS option set to: 1\n\n"
		"Cluster Detailed View from %s (%u Servers):\n\n",
		version, p->node, nodes_of(host));
	free(version);
	fprintf(p->out, STATE_ROW, "", "", "PING", "DB/RPC/", "REPL.", "Replication",
		"REPLICATION SETUP");
	fprintf(p->out, STATE_ROW, "SERVER-NAME", "IP ADDRESS", "(msec)", "DbMon?", "QUEUE",
		"Group ID", "(RTMT) & Details");
	fprintf(p->out, STATE_ROW, "-----------", "----------", "------", "-------", "-----",
		"-----------", "------------------");
	for (uint8_t node = 1; state != NOT_STARTED && node <= DB_NODES_MAX; node++)
		if (*node_name(host, node))
			show_node(p, node, state == GOOD);
	return 0;
}

/* ---- why and status ---- */

bool sim_stale_text(struct sim_host *host, uint8_t node, char text[SIM_STALE_TEXT_SIZE])
{
	const struct sim_replica r = sim_host_replica(host, node);
	const uint8_t publisher = sim_host_publisher(host);
	const int64_t now = sim_host_now(host);
	char reason[SIM_NAME_SIZE + 60];

	if (r.state == SIM_REPLICA_CURRENT)
		return false;
	if (r.state == SIM_REPLICA_BROKEN)
		snprintf(reason, sizeof(reason),
			 "its replication is broken until repair-replication");
	else if (r.state == SIM_REPLICA_CATCHING_UP)
		snprintf(reason, sizeof(reason), "it catches up in %.1f s",
			 r.due_ns > now ? (double)(r.due_ns - now) / 1e9 : 0);
	else if (!sim_host_nodes_connected(host, node, node))
		snprintf(reason, sizeof(reason), "it is down");
	else
		snprintf(reason, sizeof(reason),
			 sim_host_nodes_connected(host, publisher, publisher)
				 ? "it cannot reach the publisher %s"
				 : "the publisher %s is down",
			 node_name(host, publisher));
	snprintf(text, SIM_STALE_TEXT_SIZE,
		 "%s uses its configuration of %.1f s ago and has missed %lld row change%s: %s.",
		 node_name(host, node), (double)(now - r.since_ns) / 1e9, (long long)r.missed,
		 r.missed == 1 ? "" : "s", reason);
	return true;
}

json_t *sim_stale_json(struct sim_host *host)
{
	static const char *const states[] = { [SIM_REPLICA_ISOLATED] = "isolated",
					      [SIM_REPLICA_BROKEN] = "broken",
					      [SIM_REPLICA_CATCHING_UP] = "catching_up" };
	json_t *nodes = json_array();

	for (uint8_t node = 1; node <= DB_NODES_MAX; node++) {
		const struct sim_replica r = sim_host_replica(host, node);

		if (r.state != SIM_REPLICA_CURRENT)
			json_array_append_new(nodes, json_pack("{s:o, s:s, s:I}", "node",
							       sim_json_text(node_name(host, node)),
							       "state", states[r.state], "missed",
							       (json_int_t)r.missed));
	}
	return nodes;
}
