/* Reconciles the servers of an export with nodes that were imported under another name. */
#include "sim/admin/bat/bat_private.h"

#include <string.h>
#include <strings.h>

#include "sim/admin/placeholder.h"

int bat_find_node(struct bat *bat, const char *name, char node[DB_NAME], struct db_error *e)
{
	return admin_look(
		bat->admin,
		"SELECT name FROM processnode WHERE nodeid > 1 AND name = ?1 COLLATE NOCASE"
		" ORDER BY name <> ?1",
		1, &name, node, DB_NAME, e);
}

const char *bat_host_of(const char *callmanager)
{
	return strncasecmp(callmanager, "CM_", 3) == 0 && callmanager[3] ? callmanager + 3
									 : callmanager;
}

static bool lists(const struct bat *bat, enum bat_file file, enum bat_field field, const char *name)
{
	for (const struct bat_row *row = bat->rows[file]; row; row = row->next)
		if (bat_has(row, field, 0) && strcasecmp(bat_get(row, field, 0), name) == 0)
			return true;
	return false;
}

static int rename_node(struct bat *bat, const char *from, const char *to, struct bat_place at,
		       struct db_error *e)
{
	const struct admin_object about = { .kind = bat_kind(BAT_SERVER), .text = { to } };
	char change[BAT_NAME_SIZE];

	snprintf(change, sizeof(change), "%.128s to %.128s", from, to);
	bat_warn(bat, "these nodes were renamed after their servers", change);
	if (admin_run(bat->admin, &about, "Naming",
		      "UPDATE processnode SET name = ?2 WHERE name = ?1", 2,
		      (const char *[]){ from, to }, e))
		return bat_locate(at, e);
	return admin_placeholder_drop(bat->admin, "node", from, e);
}

static int remove_if_unused(struct bat *bat, const char *node, bool *removed, struct db_error *e)
{
	char used[2];
	int rc = admin_look(
		bat->admin,
		"SELECT 1 FROM processnode AS n JOIN callmanager AS c ON c.fkprocessnode = n.pkid"
		" WHERE n.name = ?1 AND (c.pkid IN (SELECT fkcallmanager FROM "
		"callmanagergroupmember)"
		" OR c.pkid IN (SELECT fkcallmanager FROM numplan)"
		" OR n.pkid IN (SELECT fkprocessnode FROM device))",
		1, &node, used, sizeof(used), e);

	*removed = !rc && !*used;
	if (*removed)
		rc = db_remove_node(bat->admin->db, node, e);
	return rc || !*removed ? rc : admin_placeholder_drop(bat->admin, "node", node, e);
}

/* ---- the placeholder ----------------------------------------------------------------- */

static int find_placeholder(struct bat *bat, char node[DB_NAME], struct db_error *e)
{
	return admin_look(bat->admin,
			  "SELECT name FROM rehomeplaceholder JOIN processnode USING (name)"
			  " WHERE kind = 'node' AND name = '" BAT_ASSUMED_NODE "' AND nodeid = 2",
			  0, NULL, node, DB_NAME, e);
}

int bat_replace_placeholder(struct bat *bat, const char *name, const char *description,
			    struct bat_place at, bool *replaced, struct db_error *e)
{
	static const char *const updates[] = {
		"UPDATE processnode SET description = ?2 WHERE name = ?1",
		"UPDATE callmanager SET name = 'CM_' || ?1, description = ?2 WHERE fkprocessnode ="
		" (SELECT pkid FROM processnode WHERE name = ?1)",
	};
	const struct admin_object about = { .kind = bat_kind(BAT_SERVER), .text = { name } };
	char node[DB_NAME];
	int rc = find_placeholder(bat, node, e);

	*replaced = !rc && *node;
	if (!*replaced)
		return rc;
	rc = rename_node(bat, node, name, at, e);
	for (size_t i = 0; !rc && i < sizeof(updates) / sizeof(updates[0]); i++)
		if (admin_run(bat->admin, &about, "Naming", updates[i], 2,
			      (const char *[]){ name, description }, e))
			rc = bat_locate(at, e);
	return rc;
}

int bat_remove_placeholder(struct bat *bat, struct db_error *e)
{
	char node[DB_NAME];
	bool removed = false;
	int rc = find_placeholder(bat, node, e);

	if (!rc && *node && bat->rows[BAT_GROUP])
		rc = remove_if_unused(bat, node, &removed, e);
	if (removed)
		bat_warn(bat, "this placeholder node is no longer used and was removed", node);
	return rc;
}

/* ---- nodes that were inferred from CallManager names ---------------------------------- */

/* The server may already be a node without a function, from a server.csv that came alone. */
static int adopt_by_callmanager(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const char *name = bat_get(row, BAT_F_CM_NAME, 0);
	const char *server = bat_get(row, BAT_F_CM_SERVER, 0);
	char node[DB_NAME], twin[DB_NAME];
	bool is_free = true;
	int rc;

	if (!*name || !server || !*server)
		return 0;
	rc = admin_look(bat->admin,
			"SELECT n.name FROM callmanager AS c JOIN processnode AS n ON n.pkid ="
			" c.fkprocessnode WHERE lower(c.name) IN (lower(?1), lower('CM_' || ?1))"
			" ORDER BY lower(c.name) <> lower(?1)",
			1, &name, node, sizeof(node), e);
	if (rc || !*node || lists(bat, BAT_CALLMANAGER, BAT_F_CM_SERVER, node))
		return rc;
	rc = bat_find_node(bat, server, twin, e);
	if (!rc && *twin)
		rc = remove_if_unused(bat, twin, &is_free, e);
	if (rc)
		return rc;
	if (!is_free)
		return bat_fail(
			(struct bat_place){ row, BAT_F_CM_NAME, 0 }, e,
			"CallManager '%.100s' is on node '%.100s' in the database, and node "
			"'%.100s' is also in use; remove one of them with 'rehome admin'.",
			name, node, twin);
	return rename_node(bat, node, server, (struct bat_place){ row, BAT_F_CM_SERVER, 0 }, e);
}

/* The rules of bat_node_of, for a row of server.csv. */
static bool is_server_of(const struct bat_row *server, const char *callmanager)
{
	const char *name = bat_get(server, BAT_F_SERVER, 0), *host = bat_host_of(callmanager);
	const char *description = bat_get(server, BAT_F_DESCRIPTION, 0);
	const size_t n = strlen(host);

	if (strcasecmp(name, host) == 0 || strcasecmp(name, callmanager) == 0)
		return true;
	if (strncasecmp(name, host, n) == 0 && name[n] == '.' && name[strspn(name, "0123456789.")])
		return true;
	return description &&
	       (strcasecmp(description, host) == 0 || strcasecmp(description, callmanager) == 0);
}

static int adopt_by_name(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const char *server = bat_get(row, BAT_F_SERVER, 0);
	struct db_node nodes[DB_NODES_MAX];
	char known[DB_NAME];
	int n, rc = bat_find_node(bat, server, known, e);

	if (rc || *known || !*server || bat_lacks_callmanager(bat, row))
		return rc;
	n = db_nodes(bat->admin->db, nodes, e);
	for (int i = 0; i < n; i++)
		if (is_server_of(row, nodes[i].name) &&
		    !lists(bat, BAT_SERVER, BAT_F_SERVER, nodes[i].name))
			return rename_node(bat, nodes[i].name, server,
					   (struct bat_place){ row, BAT_F_SERVER, 0 }, e);
	return n < 0 ? n : 0;
}

int bat_adopt_nodes(struct bat *bat, struct db_error *e)
{
	int rc;

	if (!(bat->flags & BAT_ASSUME))
		return 0;
	rc = bat_each(bat, BAT_CALLMANAGER, adopt_by_callmanager, e);
	return rc ? rc : bat_each(bat, BAT_SERVER, adopt_by_name, e);
}

static bool has_server(const struct bat *bat, const char *callmanager)
{
	for (const struct bat_row *row = bat->rows[BAT_SERVER]; row; row = row->next)
		if (is_server_of(row, callmanager))
			return true;
	return false;
}

int bat_may_be_inferred(struct bat *bat, const struct bat_row *server, bool *inferred,
			struct db_error *e)
{
	char node[DB_NAME];
	int rc = bat_find_node(bat, bat_get(server, BAT_F_SERVER, 0), node, e);

	*inferred = false;
	if (rc || *node || bat->rows[BAT_CALLMANAGER])
		return rc;
	for (const struct bat_row *row = bat->rows[BAT_GROUP]; row && !rc; row = row->next)
		for (const struct bat_cell *c = row->cells; !rc && c < row->cells + row->n; c++) {
			if (c->slot->field != BAT_F_GROUP_MEMBER)
				continue;
			if (is_server_of(server, c->text)) {
				*inferred = false;
				return 0;
			}
			if (*inferred || has_server(bat, c->text))
				continue;
			rc = bat_node_of(bat, c->text, node, e);
			*inferred = !*node || !lists(bat, BAT_SERVER, BAT_F_SERVER, node);
		}
	return rc;
}
