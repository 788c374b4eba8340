/* The store functions of map.def for Extension Mobility. */
#include "sim/manage/axl/work.h"

#include <string.h>

#include "sim/admin/node.h"

#define PROFILE_LINK " WHERE fkenduser = ?1 AND tkuserassociation = 2"

int axl_store_profiles(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent)
{
	const struct axl_type *rows = e->field->rows;
	const xmlNode *list = envelope_child(parent, e->field->name);
	struct axl_work *w = edit->work;
	const char *staying = "-", *profile;
	char pkid[DB_PKID];
	int rc = 0;

	for (const xmlNode *node = axl_member(list, NULL, NULL); node && !rc;
	     node = axl_member(list, node, NULL)) {
		db_pkid(w->admin->db, pkid);
		rc = axl_resolve(w, e->children->field, node, &profile);
		if (!rc) {
			staying = axl_print(w, "%s %s", staying, profile);
			rc = axl_run(w, rows->insert, edit->pkid, pkid, profile);
		}
	}
	if (rc || !list)
		return rc;
	return axl_run(
		w,
		axl_print(w, "DELETE FROM %s AS t WHERE %s = ?1 AND %s AND NOT instr(?2, fkdevice)",
			  rows->table, rows->owner, rows->where),
		edit->pkid, staying, NULL);
}

int axl_store_default_profile(struct axl_edit *edit, const struct axl_element *e,
			      const xmlNode *parent)
{
	const xmlNode *node = envelope_child(parent, e->field->name);
	struct axl_work *w = edit->work;
	const char *profile;
	char pkid[DB_PKID];
	int rc = axl_resolve(w, e->field, node, &profile);

	db_pkid(w->admin->db, pkid);
	if (!rc && *profile)
		rc = axl_run(w,
			     "INSERT OR IGNORE INTO enduserdevicemap (fkenduser, pkid, fkdevice,"
			     " tkuserassociation) VALUES (?1, ?2, ?3, 2)",
			     edit->pkid, pkid, profile);
	if (rc || !node)
		return rc;
	return axl_run(w,
		       "UPDATE enduserdevicemap SET defaultprofile = iif(fkdevice = ?2, 't', "
		       "'f')" PROFILE_LINK " AND (defaultprofile = 't') <> (fkdevice IS ?2)",
		       edit->pkid, profile, NULL);
}

int axl_store_service_url(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent)
{
	static const struct axl_field flag = { .name = "enterpriseSubscription", .form = AXL_FLAG };
	static const char keep[] = "REPLACE INTO rehomeaxl VALUES (?1, ?2, ?3)";
	const char *url = envelope_field(parent, e->field->name), *all, *name;
	struct axl_work *w = edit->work;
	int rc = axl_value(w, &flag, envelope_child(parent, flag.name), &all);

	if (!rc && edit->adding && *all != 't')
		rc = axl_run(w, keep, edit->pkid, flag.name, "false");
	if (rc || !url || !*url)
		return rc;
	if (!(rc = axl_run(w, keep, edit->pkid, e->path, url)))
		rc = axl_look(w, "SELECT name FROM rehomeloginservice WHERE pkid = ?1", edit->pkid,
			      NULL, &name);
	return rc ? rc : admin_set_login_url(w->admin, name, url, &w->err) < 0 ? w->err.code : 0;
}

static const char *service_names(struct axl_work *w, const xmlNode *list, const char *names)
{
	size_t left = 100; /* more would not fit a phone, and would take quadratic memory */

	for (const xmlNode *node = axl_member(list, NULL, NULL); node && left--;
	     node = axl_member(list, node, NULL))
		if (envelope_child(node, "telecasterServiceName"))
			names = axl_print(w, "%s%.100s\n", names,
					  envelope_field(node, "telecasterServiceName"));
	return names;
}

/* Subscribing to a service that all phones have must not take it from the others. */
int axl_store_services(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent)
{
	struct axl_work *w = edit->work;
	const xmlNode *all = envelope_child(parent, e->field->name);
	const char *added = service_names(w, axl_prefixed(parent, "add", e->field->name),
					  service_names(w, all, "\n"));
	const char *removed =
		service_names(w, axl_prefixed(parent, "remove", e->field->name), "\n");
	const char *unsimulated = w->unsimulated;
	int rc = axl_keep(edit, e, parent, all);

	if (!rc && added[1])
		rc = axl_run(w, ADMIN_SUBSCRIBE " AND NOT " AXL_FOR_ALL_PHONES, edit->pkid, added,
			     NULL);
	if (!rc && added[1] && sqlite3_changes(db_sqlite(w->admin->db)))
		w->unsimulated = unsimulated;
	if (!rc && !edit->adding && (all || removed[1]))
		rc = axl_run(w, all ? ADMIN_UNSUBSCRIBE("NOT") : ADMIN_UNSUBSCRIBE(""), edit->pkid,
			     all ? added : removed, NULL);
	return rc;
}
