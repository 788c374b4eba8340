/* Imports nodes, CallManager groups, device pools and service parameters. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>
#include <strings.h>

#include <sqlite3.h>

#include "common/base/param_name.h"
#include "common/base/param_retired.h"
#include "sim/admin/node.h"
#include "sim/admin/placeholder.h"

/* ---- nodes --------------------------------------------------------------------------- */

/* CUCM names a CallManager CM_ and the host name, whereas the node may be known by its full name,
 * or by its address with the host name as its description. */
int bat_node_of(struct bat *bat, const char *callmanager, char node[DB_NAME], struct db_error *e)
{
	return admin_look(
		bat->admin,
		"SELECT name FROM (SELECT n.name, n.nodeid, CASE WHEN lower(c.name) = lower(?1) "
		"THEN 1"
		" WHEN lower(n.name) IN (lower(?1), lower(?2)) THEN 2"
		" WHEN n.name GLOB '*[A-Za-z]*' AND instr(lower(n.name), lower(?2) || '.') = 1 "
		"THEN 3"
		" WHEN lower(n.description) IN (lower(?1), lower(?2)) THEN 4 END AS rank"
		" FROM callmanager AS c JOIN processnode AS n ON n.pkid = c.fkprocessnode)"
		" WHERE rank NOT NULL ORDER BY rank, nodeid",
		2, (const char *[]){ callmanager, bat_host_of(callmanager) }, node, DB_NAME, e);
}

/* A service that was deactivated in the database stays so. */
static int activate(struct bat *bat, const char *node, struct db_error *e)
{
	static const struct {
		enum db_service service;
		const char *number;
	} services[] = { { DB_SERVICE_CALLMANAGER, "0" }, { DB_SERVICE_CTIMANAGER, "2" } };
	char known[2];
	int rc =
		admin_look(bat->admin,
			   "SELECT 1 FROM processnodeservice AS s JOIN processnode AS n ON n.pkid ="
			   " s.fkprocessnode WHERE n.name = ?1 AND s.tkservice IN (?2, ?3)",
			   3, (const char *[]){ node, services[0].number, services[1].number },
			   known, sizeof(known), e);

	bat_list_name(bat, BAT_SERVER, node);
	if (rc || *known)
		return rc;
	for (size_t i = 0; !rc && i < sizeof(services) / sizeof(services[0]); i++)
		rc = db_set_service(bat->admin->db, node, services[i].service, true, e);
	bat_warn(
		bat,
		"an export does not say which services are active; CallManager and CTIManager were "
		"activated on",
		node);
	return rc;
}

static int mark_node(struct bat *bat, const char *name, struct db_error *e)
{
	char pkid[DB_PKID];

	return admin_look(bat->admin, "SELECT pkid FROM processnode WHERE name = ?1", 1, &name,
			  pkid, sizeof(pkid), e)
		       ? e->code
		       : bat_mark_imported(bat, pkid, e);
}

/* Unlike `rehome admin add node`, this activates no service. */
static int add_node(struct bat *bat, const char *name, const char *description, struct bat_place at,
		    struct db_error *e)
{
	struct db_node_spec spec = { .name = name, .description = description, .node_id = 1 };
	struct db_node nodes[DB_NODES_MAX];
	const int n = db_nodes(bat->admin->db, nodes, e);
	bool replaced;

	if (n < 0)
		return n;
	bat_count(bat, bat_kind(BAT_SERVER), BAT_ADDED);
	bat_list_name(bat, BAT_SERVER, name);
	if (bat_replace_placeholder(bat, name, description, at, &replaced, e))
		return e->code;
	if (replaced)
		return 0;
	if (n == DB_NODES_MAX)
		return bat_fail(at, e,
				"node '%.100s' does not fit; a cluster has at most %d nodes.", name,
				DB_NODES_MAX);
	while (spec.node_id <= n && nodes[spec.node_id - 1].node_id == spec.node_id)
		spec.node_id++;
	return db_add_node(bat->admin->db, &spec, e) ? bat_locate(at, e) : mark_node(bat, name, e);
}

static int save_node(struct bat *bat, const struct bat_row *row, const char *name,
		     struct bat_place at, struct db_error *e)
{
	const char *description = bat_get(row, BAT_F_DESCRIPTION, 0);
	struct bat_draft d;
	char node[DB_NAME];
	int rc;

	if (!*name)
		return bat_fail(at, e, "the cell is empty, but a node needs a name.");
	rc = bat_find_node(bat, name, node, e);
	if (rc || !*node) {
		rc = rc ? rc : bat_unique(bat, "node", name, at, e);
		return rc ? rc : add_node(bat, name, description, at, e);
	}
	bat_draft(&d, bat_kind(BAT_SERVER));
	bat_set(&d, "name", node, at);
	bat_set(&d, "description", description, at);
	return bat_save_row(bat, &d, row, e);
}

static const char *server_of(const struct bat_row *callmanager)
{
	return bat_has(callmanager, BAT_F_CM_SERVER, 0)
		       ? bat_get(callmanager, BAT_F_CM_SERVER, 0)
		       : bat_host_of(bat_get(callmanager, BAT_F_CM_NAME, 0));
}

static bool has_callmanager(const struct bat *bat, const char *server)
{
	for (const struct bat_row *row = bat->rows[BAT_CALLMANAGER]; row; row = row->next)
		if (!bat_has(row, BAT_F_CM_SERVER, 0) || strcasecmp(server_of(row), server) == 0)
			return true;
	return !bat->rows[BAT_CALLMANAGER];
}

bool bat_lacks_callmanager(const struct bat *bat, const struct bat_row *server)
{
	const char *type = bat_get(server, BAT_F_SERVER_TYPE, 0);

	return !has_callmanager(bat, bat_get(server, BAT_F_SERVER, 0)) ||
	       (type && strcasestr(type, "presence"));
}

static int write_server(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const char *name = bat_get(row, BAT_F_SERVER, 0);
	bool inferred = false;

	if (strcmp(name, "EnterpriseWideData") == 0)
		return 0;
	if (*name && bat_lacks_callmanager(bat, row)) {
		bat_skipped_minor(
			bat, "servers without a CallManager, such as IM and Presence nodes", name);
		bat_count(bat, bat_kind(BAT_SERVER), BAT_SKIPPED);
		return 0;
	}
	if (*name && bat_may_be_inferred(bat, row, &inferred, e))
		return e->code;
	if (inferred) {
		bat_skipped(
			bat,
			"servers that only callmanager.csv can match with the members of groups; "
			"import it to name the nodes after them",
			name);
		bat_count(bat, bat_kind(BAT_SERVER), BAT_SKIPPED);
		return 0;
	}
	return save_node(bat, row, name, (struct bat_place){ row, BAT_F_SERVER, 0 }, e);
}

static int write_callmanager(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_CM_NAME, 0 };
	const char *name = bat_get(row, BAT_F_CM_NAME, 0), *server = server_of(row);
	const bool has_server = bat_has(row, BAT_F_CM_SERVER, 0);
	const struct admin_object about = { .kind = bat_kind(BAT_SERVER), .text = { server } };
	char node[DB_NAME];
	int rc;

	if (!*name)
		return bat_fail(at, e, "the cell is empty, but a CallManager needs a name.");
	rc = has_server ? bat_find_node(bat, server, node, e) : bat_node_of(bat, name, node, e);
	if (!rc && (!*node || (has_server && !bat->rows[BAT_SERVER])))
		rc = save_node(bat, row, server,
			       has_server ? (struct bat_place){ row, BAT_F_CM_SERVER, 0 } : at, e);
	if (!rc && !*node)
		rc = bat_find_node(bat, server, node, e);
	if (!rc)
		rc = bat_unique(bat, "CallManager", name, at, e);
	if (!rc)
		rc = bat_unique(bat, "CallManager of node", node, at, e);
	if (!rc)
		rc = admin_placeholder_drop(bat->admin, "node", node, e);
	if (rc)
		return rc;
	/* With its name stored, a later import of groups alone finds the node. */
	if (admin_run(bat->admin, &about, "Naming the CallManager of",
		      "UPDATE callmanager SET name = ?1 WHERE name <> ?1 AND fkprocessnode ="
		      " (SELECT pkid FROM processnode WHERE name = ?2)",
		      2, (const char *[]){ name, node }, e))
		return bat_locate(at, e);
	return activate(bat, node, e);
}

/* Passes over the nodes that are about to be removed. */
static int find_first_node(struct bat *bat, char node[DB_NAME], struct db_error *e)
{
	sqlite3_stmt *row =
		admin_sql(bat->admin,
			  "SELECT n.name FROM processnode AS n LEFT JOIN processnodeservice AS s ON"
			  " s.fkprocessnode = n.pkid AND s.tkservice = 0 WHERE n.nodeid > 1"
			  " ORDER BY s.isactive IS NOT 't', n.nodeid",
			  0, NULL, e);
	struct admin_object o = { .kind = bat_kind(BAT_SERVER) };

	*node = '\0';
	if (!row)
		return e->code;
	while (!*node && sqlite3_step(row) == SQLITE_ROW) {
		o.text[0] = (const char *)sqlite3_column_text(row, 0);
		if (!bat->complete || !bat->removes || bat_lists(bat, &o))
			snprintf(node, DB_NAME, "%s", o.text[0]);
	}
	return sqlite3_reset(row) ? db_last_error(bat->admin->db, "Reading the nodes", e) : 0;
}

int bat_first_node(struct bat *bat, char node[DB_NAME], struct db_error *e)
{
	int rc = find_first_node(bat, node, e);

	if (!rc && !*node) {
		snprintf(node, DB_NAME, BAT_ASSUMED_NODE);
		bat_warn_as(
			bat, "placeholder",
			"server.csv and callmanagergroup.csv are missing, so one node was created",
			node);
		rc = add_node(bat, node, NULL, (struct bat_place){ 0 }, e);
		if (!rc)
			rc = admin_placeholder_add(bat->admin, "node", node, e);
	}
	return rc ? rc : activate(bat, node, e);
}

/* ---- groups and pools ---------------------------------------------------------------- */

int bat_need_node(struct bat *bat, struct bat_place at, char node[DB_NAME], struct db_error *e)
{
	const char *name = bat_get(at.row, at.field, at.index);
	int rc = bat_node_of(bat, name, node, e);

	bat_list_name(bat, BAT_SERVER, node);
	if (rc || *node)
		return rc;
	if (!(bat->flags & BAT_ASSUME))
		return bat_fail(at, e,
				"There is no CallManager '%.100s'; correct the name, or add its "
				"node.",
				name);
	snprintf(node, DB_NAME, "%.128s", bat_host_of(name));
	if (bat->rows[BAT_CALLMANAGER] || at.field != BAT_F_GROUP_MEMBER)
		bat_suggest(bat, ADMIN_REF_CALLMANAGER, node, at);
	if (add_node(bat, node, NULL, at, e) || activate(bat, node, e))
		return e->code;
	if (!bat->rows[BAT_CALLMANAGER]) {
		bat_warn(bat, "these nodes were inferred from the names of CallManagers", node);
		return 0;
	}
	bat_warn_as(bat, "placeholder",
		    "callmanager.csv does not define these nodes, so they were created", node);
	return admin_placeholder_add(bat->admin, "node", node, e);
}

static int add_member(struct bat *bat, struct bat_place at, json_t *members, struct db_error *e)
{
	char node[DB_NAME];
	int rc = bat_need_node(bat, at, node, e);

	if (rc)
		return rc;
	for (size_t i = 0; i < json_array_size(members); i++)
		if (strcmp(json_string_value(json_array_get(members, i)), node) == 0)
			return bat_fail(at, e, "the group already has the member '%.100s'.", node);
	if (json_array_size(members) == DB_GROUP_MAX)
		return bat_fail(at, e, "a CallManager group has at most three members.");
	json_array_append_new(members, json_string_nocheck(node));
	if (!bat->rows[BAT_CALLMANAGER])
		rc = admin_placeholder_drop(bat->admin, "node", node, e);
	return rc ? rc : activate(bat, node, e);
}

static int write_group(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	json_t *members = json_array();
	struct bat_draft d;
	int rc;

	bat_draft(&d, bat_kind(BAT_GROUP));
	rc = bat_copy(bat, &d, row, BAT_PART_ONE, 0, e);
	for (const struct bat_cell *c = row->cells; !rc && c < row->cells + row->n; c++)
		if (c->slot->field == BAT_F_GROUP_MEMBER)
			rc = add_member(bat,
					(struct bat_place){ row, c->slot->field, c->slot->index },
					members, e);
	bat_set_list(&d, "members", bat_join(bat, members),
		     (struct bat_place){ row, BAT_F_GROUP_MEMBER, 1 });
	/* The stock group is the only one that can be empty. */
	if (!rc && !json_array_size(members) && strcmp(d.object.text[0], "Default") == 0) {
		bat_count(bat, d.object.kind, BAT_UNCHANGED);
		rc = bat_unique(bat, d.object.kind->title, "Default", d.at[0], e);
	} else if (!rc) {
		rc = bat_save_row(bat, &d, row, e);
	}
	json_decref(members);
	return rc;
}

static int write_pool(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;
	int rc;

	bat_draft(&d, bat_kind(BAT_POOL));
	rc = bat_copy(bat, &d, row, BAT_PART_ONE, 0, e);
	return rc ? rc : bat_save_row(bat, &d, row, e);
}

/* ---- service parameters -------------------------------------------------------------- */

static int skip_parameter(struct bat *bat, void (*note)(struct bat *, const char *, const char *),
			  const char *reason, const char *name)
{
	note(bat, reason, name);
	bat_count(bat, bat_kind(BAT_PARAMETER), BAT_SKIPPED);
	return 0;
}

/* CUCM exports a switch as one letter. */
static const char *spelled_out(const char *value)
{
	if (!strcmp(value, "T"))
		return "True";
	return strcmp(value, "F") != 0 ? value : "False";
}

static int write_parameter(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_PARAMETER_VALUE, 0 };
	const char *given = bat_get(row, BAT_F_PARAMETER, 0), *name = param_imported_name(given);
	const char *server = bat_get(row, BAT_F_PARAMETER_SERVER, 0),
		   *value = bat_get(row, at.field, 0);
	char service[DB_NAME], node[DB_NAME] = "EnterpriseWideData";
	struct bat_draft d;
	int rc = admin_look(
		bat->admin,
		"SELECT s.name FROM temp.rehomeparameter AS p JOIN typeservice AS s ON"
		" s.enum = p.tkservice WHERE p.paramname = ?1 AND s.name = coalesce(?2, s.name)",
		2, (const char *[]){ name, bat_get(row, BAT_F_PARAMETER_SERVICE, 0) }, service,
		sizeof(service), e);

	if (!rc && *service && server && *server && strcmp(server, node) != 0)
		rc = bat_find_node(bat, server, node, e);
	if (rc)
		return rc;
	if (param_retired_is_off(name, value))
		return skip_parameter(
			bat, bat_skipped,
			"parameters that can no longer be False, because " PARAM_RETIRED_REASON,
			given);
	if (!*service || !*node || !bat_has(row, at.field, 0))
		return skip_parameter(bat, bat_skipped_minor,
				      "service parameters that Rehome does not have", given);
	bat_draft(&d, bat_kind(BAT_PARAMETER));
	bat_set(&d, "tkservice", service, at);
	bat_set(&d, "paramname", name, at);
	bat_set(&d, "fkprocessnode", node, at);
	bat_set(&d, "paramvalue", spelled_out(value), at);
	rc = bat_save(bat, &d, e);
	if (rc == DB_EINPUT)
		return skip_parameter(bat, bat_skipped,
				      "service parameters with a value that Rehome does not allow",
				      given);
	bat_count(bat, d.object.kind, d.outcome);
	return rc ? rc : bat_unique(bat, "parameter", d.name, at, e);
}

/* ---- steps --------------------------------------------------------------------------- */

int bat_write_cluster(struct bat *bat, struct db_error *e)
{
	const struct bat_row *extra = bat->rows[BAT_CALLMANAGER];
	int rc;

	for (int i = 0; extra && i < DB_NODES_MAX; i++)
		extra = extra->next;
	if (extra)
		return bat_fail((struct bat_place){ extra, BAT_F_CM_NAME, 0 }, e,
				"a cluster has at most %d nodes.", DB_NODES_MAX);
	rc = bat_adopt_nodes(bat, e);
	if (!rc)
		rc = bat_each(bat, BAT_SERVER, write_server, e);
	if (!rc)
		rc = bat_each(bat, BAT_CALLMANAGER, write_callmanager, e);
	if (!rc)
		rc = bat_each(bat, BAT_GROUP, write_group, e);
	if (!rc)
		rc = bat_write_sites(bat, e);
	if (!rc)
		rc = bat_each(bat, BAT_POOL, write_pool, e);
	if (!rc && bat->rows[BAT_PARAMETER])
		rc = admin_parameter_table(bat->admin->db, e);
	return rc ? rc : bat_each(bat, BAT_PARAMETER, write_parameter, e);
}

static int warn_of_idle_nodes(struct bat *bat, struct db_error *e)
{
	struct db_node nodes[DB_NODES_MAX];
	const int n = bat->rows[BAT_SERVER] ? db_nodes(bat->admin->db, nodes, e) : 0;

	for (int i = 0; i < n; i++)
		if (!nodes[i].services)
			bat_warn(bat, "these nodes are in no CallManager group and run no service",
				 nodes[i].name);
	return n < 0 ? n : 0;
}

/* If the export omits it, the group of the stock pool is as unknown as that of any other. */
static int mark_stock_pool(struct bat *bat, struct db_error *e)
{
	char used[2];
	int rc;

	if (!(bat->flags & BAT_ASSUME) || bat->was_configured ||
	    bat_is_listed(bat, BAT_POOL, "Default"))
		return 0;
	rc = admin_look(bat->admin,
			"SELECT 1 FROM devicepool AS p JOIN callmanagergroup AS g ON g.pkid ="
			" p.fkcallmanagergroup WHERE p.name = 'Default' AND g.name = 'Default'"
			" AND p.pkid IN (SELECT fkdevicepool FROM device)",
			0, NULL, used, sizeof(used), e);
	return rc || !*used ? rc : bat_mark_placeholder(bat, ADMIN_REF_POOL, "Default", e);
}

/* Devices can end up in the stock group, which has no members in a new database. */
int bat_finish_cluster(struct bat *bat, struct db_error *e)
{
	char used[2], node[DB_NAME];
	const char *members[] = { node };
	int rc = admin_look(
		bat->admin,
		"SELECT 1 FROM callmanagergroup AS g WHERE g.name = 'Default' AND NOT EXISTS"
		" (SELECT 1 FROM callmanagergroupmember WHERE fkcallmanagergroup = g.pkid)"
		" AND EXISTS (SELECT 1 FROM device AS d LEFT JOIN devicepool AS p ON"
		" d.fkdevicepool = p.pkid WHERE g.pkid IN (p.fkcallmanagergroup, "
		"d.fkcallmanagergroup))",
		0, NULL, used, sizeof(used), e);

	if (!rc && *used &&
	    (!(bat->flags & BAT_ASSUME) || bat_is_listed(bat, BAT_GROUP, "Default"))) {
		bat_warn(bat, "the group Default has no members, so its devices cannot register",
			 NULL);
	} else if (!rc && *used) {
		bat_count(bat, bat_kind(BAT_GROUP), BAT_CHANGED);
		rc = bat_first_node(bat, node, e);
		if (!rc)
			rc = db_set_group(bat->admin->db,
					  &(struct db_group_spec){ "Default", members, 1 }, e);
		if (!rc)
			rc = bat_mark_placeholder(bat, ADMIN_REF_GROUP, "Default", e);
	}
	if (!rc)
		rc = mark_stock_pool(bat, e);
	if (!rc)
		rc = bat_remove_placeholder(bat, e);
	return rc ? rc : warn_of_idle_nodes(bat, e);
}
