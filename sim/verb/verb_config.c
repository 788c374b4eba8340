/* Verbs that change the configuration of a running cluster, as an administrator does: written to
 * the database, from which programs hear of it (DbChangeNotify, USR-07). Each passes its
 * change to the checker and the event log; see sim/host/change.h. */
#include "sim/verb/verb.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/shell_text.h"
#include "common/db/db_login.h"
#include "common/db/db.h"
#include "sim/admin/admin.h"
#include "sim/admin/impact.h"
#include "sim/base/secret.h"
#include "sim/host/activation.h"
#include "sim/host/change.h"
#include "sim/host/fault/fault.h"
#include "sim/host/fault/replication.h"
#include "sim/host/run_dir.h"
#include "sim/topology/topology.h"

static struct db *database(struct sim_call *call)
{
	struct db *db = sim_host_options(call->host)->db;

	if (!db)
		sim_fail(call->err, SIM_USAGE, "%s: the cluster's database is not open",
			 call->verb->name);
	return db;
}

/* These commands act as the administrator at the publisher. */
static struct db *writable(struct sim_call *call)
{
	return sim_host_may_configure(call->host, 0, call->verb->name, call->err) < 0
		       ? NULL
		       : database(call);
}

/* What was written is told at once. */
static int written(struct sim_call *call, int result, const struct db_error *e)
{
	if (result < 0)
		return sim_fail_db(call->err, call->verb->name, e);
	sim_host_poke(call->host);
	return 0;
}

/* Runs a command that can change the CallManagers of devices, and tells a user who typed it what
 * follows. Scenarios stay silent. */
static int with_impact(struct sim_call *call, int (*change)(struct sim_call *call))
{
	struct db *db = sim_host_options(call->host)->db;
	struct admin_placement *before = db && call->watch ? admin_placement_read(db) : NULL;
	const char *dir = sim_host_options(call->host)->dir;
	struct admin_impact impact;
	char options[64] = "";

	if (change(call) < 0) {
		admin_placement_destroy(&before);
		return -1;
	}
	if (dir && !sim_host_is_virtual(call->host) &&
	    strcmp(strrchr(dir, '/') + 1, SIM_CLUSTER_DEFAULT) != 0)
		snprintf(options, sizeof(options), " --cluster %s",
			 SHELL_WORD(strrchr(dir, '/') + 1));
	admin_impact_find(&impact, &before, db, options, true);
	admin_impact_print(&impact, call->out);
	admin_impact_free(&impact);
	return 0;
}

static int set_group(struct sim_call *call)
{
	char names[SIM_NOTE_SIZE];
	const char *nodes[DB_GROUP_MAX + 1] = { 0 };
	struct sim_change change = { .kind = CHANGE_GROUP_MEMBERS, .name = call->args[0] };
	struct db_group_spec spec = { .name = call->args[0], .nodes = nodes };
	struct db *db = writable(call);
	struct db_error e = { 0 };
	char *rest = names;

	if (!db)
		return -1;
	if (snprintf(names, sizeof(names), "%s", call->args[1]) >= (int)sizeof(names))
		return sim_fail(call->err, SIM_USAGE,
				"set_group: the list of nodes is longer than %zu bytes",
				sizeof(names) - 1);
	for (char *name; (name = strtok_r(rest, ", ", &rest)) && spec.n_nodes <= DB_GROUP_MAX;)
		nodes[spec.n_nodes++] = name;
	if (written(call, db_set_group(db, &spec, &e), &e) < 0)
		return -1;
	sim_host_follow_pools(call->host, NULL);
	memcpy(change.nodes, nodes, sizeof(change.nodes));
	sim_change_log(call->host, &change);
	return 0;
}

int sim_do_set_group(struct sim_call *call)
{
	return with_impact(call, set_group);
}

static int set_pool(struct sim_call *call)
{
	struct db *db = writable(call);
	struct db_error e = { 0 };

	if (!db ||
	    written(call, db_change_device_pool(db, call->args[0], call->args[1], &e), &e) < 0)
		return -1;
	sim_host_follow_pools(call->host, NULL);
	sim_change_log(call->host,
		       SIM_CHANGE(CHANGE_POOL_GROUP, .name = call->args[0], .to = call->args[1]));
	return 0;
}

int sim_do_set_pool(struct sim_call *call)
{
	return with_impact(call, set_pool);
}

/* Pool and restriction; the rest stays as it is. */
static int change_device(struct sim_call *call, struct db *db, struct db_error *e)
{
	struct db_device d = { 0 };
	const char *pool = call->args[1];
	const char *cti = call->args[2];
	int result = db_own_device(db, call->args[0], &d, e);
	struct db_device_spec spec = {
		.name = call->args[0],
		.description = d.description,
		.model = d.model,
		.protocol = d.protocol,
		.transport = d.transport,
		.device_pool = pool ? pool : d.device_pool,
		.search_space = *d.search_space ? d.search_space : NULL,
		.owner = *d.owner ? d.owner : NULL,
		.cti_restricted = cti ? !strcmp(cti, "restricted") : !d.allow_cti,
	};

	if (result < 0)
		return result;
	result = db_change_device(db, &spec, e);
	db_device_free(&d);
	return result;
}

static int set_device(struct sim_call *call)
{
	struct db *db = writable(call);
	struct db_error e = { 0 };

	if (!call->args[1] && !call->args[2])
		return sim_fail(call->err, SIM_USAGE,
				"set_device: nothing to change; give --pool or --cti");
	if (!db || written(call, change_device(call, db, &e), &e) < 0)
		return -1;
	sim_host_follow_pools(call->host, call->args[0]);
	if (call->args[1])
		sim_change_log(call->host, SIM_CHANGE(CHANGE_DEVICE_POOL, .name = call->args[0],
						      .to = call->args[1]));
	if (call->args[2])
		sim_change_log(call->host, SIM_CHANGE(CHANGE_DEVICE_CTI, .name = call->args[0],
						      .on = !strcmp(call->args[2], "allowed")));
	return 0;
}

int sim_do_set_device(struct sim_call *call)
{
	return with_impact(call, set_device);
}

/* "off" takes a forward away. */
static const char *forward(const char *text)
{
	return text && !strcmp(text, "off") ? "" : text;
}

static int whole(const char *text)
{
	return text ? (int)strtol(text, NULL, 10) : 0;
}

int sim_do_set_line(struct sim_call *call)
{
	static const enum sim_change_kind kinds[] = { CHANGE_CFA, CHANGE_CFB, CHANGE_CFNA,
						      CHANGE_CFOF };
	const char *const *args = call->args;
	struct db_line_spec spec = { .index = 1,
				     .cfa = forward(args[1]),
				     .cfb = forward(args[2]),
				     .cfb_int = forward(args[2]),
				     .cfna = forward(args[3]),
				     .cfna_int = forward(args[3]),
				     .cfof = forward(args[4]),
				     .cfna_duration_s = whole(args[5]),
				     .max_calls = whole(args[6]),
				     .busy_trigger = whole(args[7]) };
	struct db *db = writable(call);
	struct db_error e = { 0 };
	bool said = false;

	for (unsigned i = 1; i < 8 && !said; i++)
		said = args[i] != NULL;
	if (!said)
		return sim_fail(call->err, SIM_USAGE,
				"set_line: nothing to change; give an option such as --cfa 1002");
	if (args[8])
		spec.index = whole(args[8]);
	if (!db || written(call, db_change_line(db, args[0], &spec, &e), &e) < 0) {
		if (e.code == DB_ENOTFOUND)
			sim_error_append(call->err, " 'rehome admin list line' lists the lines.");
		return -1;
	}
	for (unsigned i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++)
		if (args[1 + i])
			sim_change_log(call->host,
				       SIM_CHANGE(kinds[i], .name = args[0], .line = spec.index,
						  .to = forward(args[1 + i])));
	return 0;
}

/* Prints the warnings of rehome admin. Scenarios stay silent. */
static void warn(struct sim_call *call, struct db *db, const char *device)
{
	if (call->watch)
		sim_admin_warn_of(db, call->args[0], device, call->out);
}

int sim_do_associate(struct sim_call *call)
{
	bool on = !strcmp(call->verb->name, "associate");
	struct db *db = writable(call);
	struct db_error e = { 0 };
	int result;

	if (!db)
		return -1;
	result = on ? db_associate(db, call->args[0], call->args[1], &e)
		    : db_dissociate(db, call->args[0], call->args[1], &e);
	if (written(call, result, &e) < 0)
		return -1;
	sim_change_log(call->host, SIM_CHANGE(CHANGE_USER_DEVICE, .name = call->args[0],
					      .member = call->args[1], .on = on));
	if (on)
		warn(call, db, call->args[1]);
	return 0;
}

int sim_do_user_group(struct sim_call *call)
{
	bool in = !strcmp(call->verb->name, "join_group");
	struct db *db = writable(call);
	struct db_error e = { 0 };
	int result;

	if (!db)
		return -1;
	result = in ? db_join_group(db, call->args[0], call->args[1], &e)
		    : db_leave_group(db, call->args[0], call->args[1], &e);
	if (written(call, result, &e) < 0)
		return -1;
	sim_change_log(call->host, SIM_CHANGE(CHANGE_USER_GROUP, .name = call->args[0],
					      .member = call->args[1], .on = in));
	warn(call, db, NULL);
	return 0;
}

/* In the words of the command line, on the database that is open here. The note tells what was done. */
int sim_do_administer(struct sim_call *call)
{
	char *shown;

	if (!writable(call) || sim_admin_host_line(call->host, call->args[0], call->err) < 0)
		return -1;
	shown = sim_secret_hide(call->args[0], SIM_TEXT_COMMAND);
	sim_host_note(call->host, FAULT_ADMINISTER, "%s", shown);
	free(shown);
	sim_host_poke(call->host);
	return sim_host_follow(call->host, call->err);
}

static int activate(struct sim_call *call)
{
	const int node = sim_topology_node(sim_host_options(call->host)->topology, call->args[0]);
	const bool on = sim_verb_fault(call->verb) == FAULT_ACTIVATE;
	char name[SIM_NAME_SIZE];

	if (sim_host_may_configure(call->host, (uint8_t)node, call->verb->name, call->err) < 0)
		return -1;
	if (sim_host_activate(call->host, call->args[0], call->args[1], on, call->err) < 0)
		return -1;
	snprintf(name, sizeof(name), "%s:%s", call->args[0], call->args[1]);
	if (on && sim_host_program(call->host, name))
		sim_note_started(call, sim_host_program(call->host, name));
	return 0;
}

int sim_do_activate(struct sim_call *call)
{
	return with_impact(call, activate);
}
