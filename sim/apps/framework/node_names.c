#include "sim/apps/framework/node_names.h"

#include <limits.h>
#include <stdio.h>

#include "common/db/db.h"

static char names[UINT8_MAX + 1][DB_NAME];

void sim_app_read_node_names(const char *run_dir)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error unread;
	char path[PATH_MAX];
	struct db *db;

	snprintf(path, sizeof(path), "%s/cluster.db", run_dir);
	if (db_open(&db, path, DB_READ_ONLY, &unread) < 0)
		return;
	for (int i = db_nodes(db, nodes, &unread); i-- > 0;)
		snprintf(names[(uint8_t)nodes[i].node_id], DB_NAME, "%s", nodes[i].name);
	db_close(&db);
}

const char *sim_app_node_name(uint8_t node)
{
	if (!*names[node])
		snprintf(names[node], DB_NAME, "node %u", node);
	return names[node];
}
