/* Nodes are two rows, services have a row only when they were ever activated. */
#include "sim/admin/node.h"

#include <stdlib.h>
#include <string.h>

#include "common/db/db_site.h"
#include "sim/admin/update.h"
#include "sim/topology/site.h"

int admin_node_add(struct admin *a, struct admin_object *o, struct db_error *err)
{
	static const enum db_service services[] = { DB_SERVICE_CALLMANAGER };
	const char *number = admin_text(o, "ctiid");
	struct db_node_spec spec = { .name = admin_text(o, "name"),
				     .description = admin_text(o, "description"),
				     .services = services,
				     .n_services = 1 };
	struct db_node nodes[DB_NODES_MAX];
	int n = db_nodes(a->db, nodes, err);

	if (n < 0)
		return n;
	if (number && *number) {
		spec.node_id = atoi(number);
	} else {
		spec.node_id = 1;
		while (spec.node_id <= n && nodes[spec.node_id - 1].node_id == spec.node_id)
			spec.node_id++;
	}
	if (spec.node_id < 1) /* the row of number 0 is the whole cluster's */
		return db_error_set(err, DB_EINPUT,
				    "Node '%s' cannot have the number '%s'; the range is 1 to %d.",
				    spec.name, number, DB_NODES_MAX);
	return db_add_node(a->db, &spec, err);
}

/* A CallManager's description that only repeats its node's changes with it. */
int admin_node_before(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *description = o->adding ? NULL : admin_text(o, "description");

	return description ? admin_run(a, o, "Changing",
				       "UPDATE callmanager SET description = ?2 WHERE "
				       "fkprocessnode = ?1 AND description IS (SELECT description "
				       "FROM processnode WHERE pkid = ?1)",
				       2, (const char *[]){ o->pkid, description }, err)
			   : 0;
}

int admin_node_place(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const int column = admin_column(o->kind, "fklocation", strlen("fklocation"));
	const char *key = o->bound[column];
	char location[2 * DB_NAME];
	int rc;

	if (!o->text[column])
		return 0;
	rc = admin_look(a, "SELECT name FROM location WHERE pkid = ?1", 1, &key, location,
			sizeof(location), err);
	return rc ? rc : db_place_node(a->db, admin_text(o, "name"), location, err);
}

int admin_node_remove(struct admin *a, struct admin_object *o, struct db_error *err)
{
	return db_remove_node(a->db, admin_text(o, "name"), err);
}

int admin_service_change(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const int active = admin_column(o->kind, "isactive", 8);
	const int service = admin_column(o->kind, "tkservice", 9);
	const struct admin_object *of = o->of;
	struct admin_object named = *of;
	int rc = admin_bind_object(a, &named, err);

	if (rc)
		return rc;
	return db_set_service(a->db, admin_text(o, "fkprocessnode"),
			      (enum db_service)atoi(named.bound[service]),
			      o->bound[active][0] == 't', err);
}

/* An empty list would leave its devices without any CallManager. */
int admin_group_check(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *members = o->text[admin_column(o->kind, "members", 7)];

	(void)a;
	if (!members || members[strspn(members, ", ")])
		return 0;
	return db_error_set(
		err, DB_EINPUT,
		"CallManager group '%s' would have no members; specify one to three nodes.",
		admin_text(o, "name"));
}

/* As in a topology, the SRST reference can be true or false, unless one has that name. */
int admin_pool_check(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char **srst = &o->text[admin_column(o->kind, "fksrst", strlen("fksrst"))];
	const char *texts[] = { o->pkid, admin_text(o, "fklocation") };
	char *router = o->room[0], pkid[DB_PKID];

	if (!*srst || !a->names_fields || admin_flag(*srst) < 0 ||
	    !admin_refer(a, ADMIN_REF_SRST, *srst, pkid, sizeof(pkid), NULL))
		return 0;
	if (!admin_flag(*srst)) {
		*srst = "";
		return 0;
	}
	if (admin_look(a,
		       "SELECT replace(name, ' ', '_') || '" SIM_ROUTER_SUFFIX
		       "' FROM location WHERE name <> 'Hub_None' AND iif(?2 IS NULL, pkid = "
		       "(SELECT fklocation FROM devicepool WHERE pkid = ?1), name = ?2)",
		       2, texts, router, sizeof(o->room[0]), err))
		return err->code;
	if (!*router)
		return db_error_set(err, DB_EINPUT,
				    "Device pool '%s' needs a --site to have its router.",
				    admin_text(o, "name"));
	*srst = router;
	return admin_refer(a, ADMIN_REF_SRST, router, pkid, sizeof(pkid), NULL)
		       ? admin_add(a,
				   &(struct admin_object){ .kind = admin_kind("srst"),
							   .text = { router } },
				   err)
		       : 0;
}

int admin_set_login_url(struct admin *a, const char *service, const char *url, struct db_error *err)
{
	/* A host is a node's name, with or without a domain on either side, or its loopback address. */
	static const char sql[] =
		"SELECT group_concat(name) FROM (SELECT p.name FROM processnode AS p JOIN "
		"callmanager AS c ON c.fkprocessnode = p.pkid WHERE ?1 IS NULL OR instr(lower(?1) "
		"|| '.', lower(p.name) || '.') = 1 OR instr(lower(p.name), lower(?1) || '.') = 1 "
		"OR ?1 GLOB '127.*.0.' || c.ctiid ORDER BY c.ctiid)";
	const char *start = strstr(url, "://") ? strstr(url, "://") + 3 : url;
	char host[256], nodes[DB_NODES_MAX * DB_NAME] = "";
	struct admin_object o = { .kind = admin_kind("loginservice"), .text = { service, nodes } };
	const bool logs_in = strcasestr(url, "/emapp/");
	int rc = 0;

	snprintf(host, sizeof(host), "%.*s", (int)strcspn(start, ":/"), start);
	if (logs_in)
		rc = admin_look(a, sql, 1, (const char *[]){ host }, nodes, sizeof(nodes), err);
	if (!rc && logs_in && !*nodes) {
		admin_warn(a,
			   "the host %.100s of the login service '%.100s' is not a node, so it is "
			   "assumed to balance the load over all nodes",
			   host, service);
		rc = admin_look(a, sql, 1, (const char *[]){ NULL }, nodes, sizeof(nodes), err);
	}
	return rc ? rc : admin_update(a, &o, err);
}
