/* The store functions for the destinations of SIP trunks and route patterns. */
#include "sim/manage/axl/work.h"

#include <stdlib.h>
#include <strings.h>

#include "common/db/db_sip.h"

static int read_destination(struct axl_work *w, const xmlNode *node, struct db_destination *d)
{
	static const struct axl_field order = { .name = "sortOrder", .form = AXL_NUMBER };
	const char *address = envelope_field(node, "addressIpv4");
	const char *port = envelope_field(node, "port"), *position;
	int rc;

	if (!address || !*address)
		return axl_refuse(w, AXL_INVALID,
				  "Each destination needs an addressIpv4; Rehome has no IPv6.");
	/* Port 0 goes with a DNS SRV name. */
	if (port && *port && (port[0] != '0' || port[1]))
		address = axl_print(w, "%s:%s", address, port);
	rc = db_parse_destination(address, axl_allocate(w, DB_ADDRESS_SIZE), d, &w->err);
	if (!rc)
		rc = axl_value(w, &order, envelope_child(node, order.name), &position);
	if (!rc)
		d->order = (int)strtol(position, NULL, 10);
	return rc;
}

struct destinations {
	struct db_destination at[DB_TRUNK_DESTINATIONS_MAX];
	size_t n;
};

static int read_stored(struct axl_edit *edit, struct destinations *all)
{
	struct axl_work *w = edit->work;
	sqlite3_stmt *stmt = admin_sql(
		w->admin,
		"SELECT d.address, coalesce(d.port, 5060), d.sortorder FROM sipdevice AS s"
		" JOIN siptrunkdestination AS d ON d.fksipdevice = s.pkid"
		" WHERE s.fkdevice = ?1 AND d.address <> '' ORDER BY 3 LIMIT 16",
		1, (const char *[]){ edit->pkid }, &w->err);
	int rc;

	while ((rc = axl_step(w, stmt)) > 0)
		all->at[all->n++] = (struct db_destination){
			axl_print(w, "%s", (const char *)sqlite3_column_text(stmt, 0)),
			sqlite3_column_int(stmt, 1), sqlite3_column_int(stmt, 2)
		};
	return rc;
}

static int change(struct axl_work *w, struct destinations *all, const xmlNode *list, bool adding)
{
	for (const xmlNode *node = axl_member(list, NULL, NULL); node;
	     node = axl_member(list, node, NULL)) {
		struct db_destination d = { .address = "" };
		const int rc = read_destination(w, node, &d);
		size_t kept = 0;

		if (rc)
			return rc;
		if (adding && all->n == DB_TRUNK_DESTINATIONS_MAX)
			return axl_refuse(w, AXL_INVALID,
					  "There are too many destinations; the maximum is %d.",
					  DB_TRUNK_DESTINATIONS_MAX);
		for (size_t i = 0; i < all->n; i++)
			if (adding || all->at[i].port != d.port ||
			    strcasecmp(all->at[i].address, d.address) != 0)
				all->at[kept++] = all->at[i];
		all->n = kept;
		if (adding)
			all->at[all->n++] = d;
	}
	return 0;
}

int axl_store_destinations(struct axl_edit *edit, const struct axl_element *e,
			   const xmlNode *parent)
{
	struct axl_work *w = edit->work;
	const xmlNode *list = envelope_child(parent, e->field->name);
	const xmlNode *add = axl_prefixed(parent, "add", e->field->name);
	const xmlNode *drop = axl_prefixed(parent, "remove", e->field->name);
	struct destinations all = { .n = 0 };
	int rc;

	if (!list && !add && !drop)
		return 0;
	rc = list ? change(w, &all, list, true) : read_stored(edit, &all);
	if (!rc)
		rc = change(w, &all, drop, false);
	if (!rc)
		rc = change(w, &all, add, true);
	return rc ? rc : db_set_destinations(w->admin->db, edit->pkid, all.at, all.n, &w->err);
}

/* A name that is no trunk, gateway or route list is kept like an unmodeled field. */
int axl_store_route(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent)
{
	struct axl_work *w = edit->work;
	const xmlNode *node = envelope_child(parent, e->field->name);
	const char *target = NULL;
	int rc = 0;

	if (!node)
		return 0;
	for (size_t i = 0; i < e->children_n && !target && !rc; i++) {
		const xmlNode *child = envelope_child(node, e->children[i].field->name);
		const char *uuid = axl_uuid_of(child), *name = child ? envelope_token(child) : "";
		char pkid[DB_PKID];

		rc = axl_look(
			w,
			"SELECT name FROM device WHERE (name = ?1 COLLATE NOCASE OR pkid = ?2)"
			" AND (tkclass IN (2, 18) OR (tkclass = 7 AND tkproduct = 100090))",
			name, !*name && uuid && axl_pkid(uuid, pkid) ? pkid : NULL, &target);
	}
	if (!rc)
		rc = db_set_route(w->admin->db, edit->pkid, target, &w->err);
	if (rc || !target)
		return rc ? rc : axl_keep(edit, e, parent, node);
	return axl_run(w, "DELETE FROM rehomeaxl WHERE owner = ?1 AND element = ?2", edit->pkid,
		       e->path, NULL);
}
