/* The lists of a topology whose order has a meaning, and is not a field: nodes and directory servers. */
#include <string.h>

#include "common/db/db.h"
#include "sim/admin/model/model.h"
#include "sim/admin/object.h"
#include "sim/admin/sentence.h"
#include "sim/tools/text/plan.h"
#include "sim/topology/topology.h"

/* More than the database allows. */
constexpr size_t SERVERS_MAX = 8;

struct servers {
	char names[SERVERS_MAX][DB_NAME];
	size_t n;
};

void plan_report_node_order(struct plan *p)
{
	const struct sim_topology *t = p->wanted.topology;
	struct db_node nodes[DB_NODES_MAX];
	const int n = db_nodes(p->a->db, nodes, nullptr);
	int latest = 0;

	for (int i = 0; i < n; i++) {
		const int position = sim_topology_node(t, nodes[i].name);

		if (position && position < latest) {
			fprintf(p->out,
				"  cannot move node %s before %s: it keeps the number %d%s\n",
				nodes[i].name, t->nodes[latest - 1].name, nodes[i].node_id,
				position == 1 ? ", and does not become the publisher" : "");
			p->total->unmade++;
		}
		latest = position > latest ? position : latest;
	}
}

static int add_server(void *arg, const void *record)
{
	struct servers *servers = arg;
	const struct db_directory_server *server = record;

	if (servers->n < SERVERS_MAX)
		snprintf(servers->names[servers->n++], DB_NAME, "%s", server->name);
	return 0;
}

int plan_order_servers(struct plan *p, struct db_error *e)
{
	const struct sim_topology *t = p->wanted.topology;
	struct servers stored = {};
	const char *order[SERVERS_MAX];
	size_t listed = 0;
	bool differs = false;

	if (db_each_record(p->a->db, DB_RECORD_DIRECTORY_SERVER, add_server, &stored, e))
		return e->code;
	/* A server that is not in the file keeps its place. */
	for (size_t i = 0; i < stored.n; i++) {
		order[i] = stored.names[i];
		if (text_find(&p->wanted, TEXT_DIRECTORY_SERVER, stored.names[i]))
			order[i] = t->directory_servers[listed++].name;
		differs |= strcmp(order[i], stored.names[i]) != 0;
	}
	if (!differs)
		return 0;
	p->total->changed++;
	fputs("  change directory servers: order ->", p->out);
	for (size_t i = 0; i < stored.n; i++) {
		const struct admin_object key = { .kind = text_type(TEXT_DIRECTORY_SERVER)->kind,
						  .text = { order[i] } };

		fprintf(p->out, "%s %s", i ? "," : "", order[i]);
		if (admin_run(p->a, &key, "Changing",
			      "UPDATE ldapauthenticationhost SET hostname = hostname, rowid = "
			      "(SELECT max(rowid) + 1 FROM ldapauthenticationhost) "
			      "WHERE hostname = ?1",
			      1, &order[i], e))
			return e->code;
	}
	fputc('\n', p->out);
	return 0;
}
