/* rehome env: what clients of the relay and of the management service need, as shell exports. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sdl/real.h"
#include "sim/base/json_text.h"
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
					name, SHELL_ARGUMENTS(name));
	}
	if (name)
		return sim_fail(err, SIM_USAGE,
				"env: there is no node '%s'; 'rehome admin list node' lists them",
				name);
	return sim_fail(
		err, SIM_USAGE,
		"env: management is not activated; run 'rehome activate %s management', and "
		"the same for each other node that you need, or start the cluster with 'rehome up "
		"--management'",
		SHELL_ARGUMENTS(n ? nodes[0].name : "NODE"));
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
	printf("export %s=%s\n", name, SHELL_WORD(value));
}

static int add_management(json_t *variables, const char *dir, const char *name,
			  struct sim_error *err)
{
	const int cluster = sim_run_dir_cluster(dir, err);
	const int node = cluster < 0 ? -1 : find_node(dir, cluster, name, err);
	char address[32], password[DB_SECRET];
	struct public_addresses listen;
	struct public_address https;

	if (node < 0 || read_password(dir, password, sizeof(password), err) < 0)
		return -1;
	sim_run_dir_listen(dir, &listen);
	https = public_address_of(&listen, (uint8_t)cluster, (uint8_t)node, PUBLIC_PORT_HTTPS);
	sdl_address_text((struct sdl_address){ https.ip, 0 }, address);
	json_object_set_new(variables, "CUCM_ADDRESS", json_string(address));
	json_object_set_new(variables, "AXL_USERNAME", json_string(SIM_ADMINISTRATOR));
	json_object_set_new(variables, "AXL_PASSWORD", sim_json_text(password));
	json_object_set_new(variables, "REHOME_CA_FILE",
			    json_sprintf("%s/" WEB_AUTHORITY_FILE, dir));
	json_object_set_new(variables, "CUCM_SSH_PORT",
			    json_sprintf("%u", public_address_of(&listen, (uint8_t)cluster,
								 (uint8_t)node, PUBLIC_PORT_SSH)
						       .port));
	json_object_set_new(variables, "REHOME_SSH_CONFIG",
			    json_sprintf("%s/" SIM_SSH_CONFIG, dir));
	if (listen.n) /* otherwise it is the standard port */
		json_object_set_new(variables, "CUCM_PORT", json_sprintf("%u", https.port));
	return 0;
}

/* Whether an administrator has changed the password, or removed the user, since the cluster started. */
static bool is_outdated(const char *dir, const char *name, const char *password)
{
	struct db_error e = { 0 };
	struct db_user user = { 0 };
	char path[PATH_SIZE];
	struct db *db = NULL;
	int result;

	snprintf(path, sizeof(path), "%s/cluster.db", dir);
	result = db_open(&db, path, DB_READ_ONLY, &e) < 0 ? 0 : db_user_by_id(db, name, &user, &e);
	db_close(&db);
	return result == DB_ENOTFOUND || (*user.secret && !db_password_matches(&user, password));
}

/* A cluster with a relay need not have the management service. */
static int collect(const struct sim_command *command, const char *dir, json_t **variables,
		   struct sim_error *err)
{
	const char *node = sim_command_value(command, "node"),
		   *user = sim_command_value(command, "user");
	const bool relay = (*variables = sim_relay_variables(dir, user)) != NULL;
	const char *password = json_string_value(json_object_get(*variables, SDL_JOIN_PASSWORD));
	char path[PATH_SIZE], url[320] = "";

	if (user && !relay)
		return sim_fail(
			err, SIM_USAGE,
			"env: --user needs a relay; start the cluster with 'rehome up --relay'");
	if (user && (!password || is_outdated(dir, user, password)))
		return sim_fail(err, SIM_USAGE,
				"env: the topology does not have the current password of a user "
				"'%s'; omit --user, "
				"and set REHOME_USER and REHOME_PASSWORD yourself",
				user);
	if (!relay)
		*variables = json_object();
	snprintf(path, sizeof(path), "%s/" SIM_CONSOLE_LINK, dir);
	if (readlink(path, url, sizeof(url) - 1) > 0)
		json_object_set_new(*variables, "REHOME_CONSOLE", sim_json_text(url));
	if (add_management(*variables, dir, node, err) == 0 || (relay && !node))
		return 0;
	if (!relay && !node)
		sim_error_append(err, ". For REHOME_RELAY, start it with --relay");
	return -1;
}

/* Behind a forwarded port, clients use another host or port, which the variable `setting` gives. */
static int readdress(json_t *variables, const char *name, const char *setting,
		     struct sim_error *err)
{
	const char *url = json_string_value(json_object_get(variables, name)), *start, *port;
	char host[256], digits[6] = "", rest;
	unsigned long number;
	int n = 0, end = 0;
	const char *text = getenv(setting);

	if (!url || !text || sscanf(text, " %c", &rest) != 1)
		return 0;
	sscanf(text, " %255[a-zA-Z0-9._-]%n:%5[0-9]%n", host, &n, digits, &end);
	number = strtoul(digits, NULL, 10);
	if (!n || (end && (number < 1 || number > 65535)) ||
	    sscanf(text + (end ? end : n), " %c", &rest) == 1)
		return sim_fail(
			err, SIM_USAGE,
			"env: %s is '%.100s'; set it to HOST or HOST:PORT, such as localhost:12750",
			setting, text);
	start = strstr(url, "://") ? strstr(url, "://") + 3 : url;
	port = strchr(start, ':') + 1;
	json_object_set_new(variables, name,
			    json_sprintf("%.*s%s:%lu%s", (int)(start - url), url, host,
					 end ? number : strtoul(port, NULL, 10),
					 port + strspn(port, "0123456789")));
	return 0;
}

int sim_cmd_env(struct sim_command *command, struct sim_error *err)
{
	char dir[SIM_RUN_DIR_SIZE];
	json_t *variables = NULL, *value;
	const char *name;

	if (sim_run_dir_find(dir, sim_cluster_name(command->cluster), err) < 0 ||
	    collect(command, dir, &variables, err) < 0 ||
	    readdress(variables, "REHOME_RELAY", "REHOME_RELAY_ADDRESS", err) < 0 ||
	    readdress(variables, "REHOME_CONSOLE", "REHOME_CONSOLE_ADDRESS", err) < 0) {
		json_decref(variables);
		return err->status;
	}
	if (sim_command_value(command, "json")) {
		sim_json_print(stdout, variables);
		return 0;
	}
	json_object_foreach(variables, name, value)
	{
		print_export(name, json_string_value(value));
	}
	json_decref(variables);
	return 0;
}
