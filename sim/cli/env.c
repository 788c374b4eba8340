/* rehome env: the address and credentials of the management service, as shell exports. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"
#include "sdl/real.h"
#include "sim/base/json_text.h"
#include "sim/base/quote.h"
#include "sim/cli/cli.h"
#include "sim/host/run_dir.h"
#include "sim/web/web.h"

#define PATH_SIZE (SIM_RUN_DIR_SIZE + 40)

/* The number of the named node, or of the first that has the service, if possible running. */
static int find_node(const char *dir, int cluster, const char *name, struct sim_error *err)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error e = { 0 };
	char path[PATH_SIZE];
	struct db *db = NULL;
	int n;

	snprintf(path, sizeof(path), "%s/cluster.db", dir);
	n = db_open(&db, path, DB_READ_ONLY, &e) < 0 ? -1 : db_nodes(db, nodes, &e);
	db_close(&db);
	if (n < 0)
		return sim_fail_db(err, "env", &e);
	for (int i = 0; i < n && !name; i++)
		if (sdl_real_taken((uint8_t)cluster, (uint8_t)nodes[i].node_id, SDL_APP_MANAGEMENT))
			return nodes[i].node_id;
	for (int i = 0; i < n; i++) {
		if (name && strcmp(nodes[i].name, name) != 0)
			continue;
		if (nodes[i].services & (1u << DB_SERVICE_MANAGEMENT))
			return nodes[i].node_id;
		if (name)
			return sim_fail(err, SIM_USAGE,
					"env: management is not activated on %s; run 'rehome "
					"activate %s management'",
					name, name);
	}
	if (name)
		return sim_fail(err, SIM_USAGE,
				"env: there is no node '%s'; 'rehome admin list node' lists them",
				name);
	return sim_fail(err, SIM_USAGE,
			"env: management is not activated; run 'rehome activate %s management', or "
			"start the cluster with 'rehome up --management'",
			n ? nodes[0].name : "NODE");
}

static int read_password(const char *dir, char *password, int size, struct sim_error *err)
{
	char path[PATH_SIZE];
	FILE *f;
	bool read;

	snprintf(path, sizeof(path), "%s/" SIM_ADMINISTRATOR_FILE, dir);
	f = fopen(path, "re");
	read = f && fgets(password, size, f);
	if (f)
		fclose(f);
	if (!read)
		return sim_fail(
			err, SIM_FAILED,
			"env: the management service has not started yet; see 'rehome status'");
	password[strcspn(password, "\n")] = '\0';
	return 0;
}

static void print_export(const char *name, const char *value)
{
	char *quoted = sim_shell_quoted(value);

	printf("export %s=%s\n", name, quoted);
	free(quoted);
}

int sim_cmd_env(struct sim_command *command, struct sim_error *err)
{
	char dir[SIM_RUN_DIR_SIZE], address[32], password[DB_SECRET], authority[PATH_SIZE];
	char port[8];
	const char *const variables[][2] = { { "CUCM_ADDRESS", address },
					     { "AXL_USERNAME", SIM_ADMINISTRATOR },
					     { "AXL_PASSWORD", password },
					     { "REHOME_CA_FILE", authority },
					     { "CUCM_PORT", port } };
	size_t n = sizeof(variables) / sizeof(variables[0]);
	struct public_addresses listen;
	struct public_address https;
	json_t *json;
	int cluster, node;

	if (sim_run_dir_find(dir, sim_cluster_name(command->cluster), err) < 0)
		return err->status;
	cluster = sim_run_dir_cluster(dir, err);
	node = cluster < 0 ? -1 : find_node(dir, cluster, sim_command_value(command, "node"), err);
	if (node < 0 || read_password(dir, password, sizeof(password), err) < 0)
		return err->status;
	sim_run_dir_listen(dir, &listen);
	https = public_address_of(&listen, (uint8_t)cluster, (uint8_t)node, PUBLIC_PORT_HTTPS);
	sdl_address_text((struct sdl_address){ https.ip, 0 }, address);
	snprintf(port, sizeof(port), "%u", https.port);
	if (!listen.n)
		n--; /* CUCM_PORT is the standard one */
	snprintf(authority, sizeof(authority), "%s/" WEB_AUTHORITY_FILE, dir);
	json = sim_command_value(command, "json") ? json_object() : NULL;
	for (size_t i = 0; i < n; i++)
		if (json)
			json_object_set_new(json, variables[i][0], sim_json_text(variables[i][1]));
		else
			print_export(variables[i][0], variables[i][1]);
	if (json)
		sim_json_print(stdout, json);
	return 0;
}
