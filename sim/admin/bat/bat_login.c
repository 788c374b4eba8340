/* Imports device profiles, their users, and the IP phone services whose URLs log users in. */
#include "sim/admin/bat/bat_update.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/admin/node.h"
#include "sim/admin/update.h"
#include "sim/base/blank.h"

/* Copies a name into `out`, with plain spaces for Unicode ones. Returns NULL for NULL. */
static const char *plain(const char *name, char out[BAT_NAME_SIZE])
{
	snprintf(out, BAT_NAME_SIZE, "%s", name ? name : "");
	sim_blank_normalize(out, strlen(out), SIM_SYNTAX_PLAIN);
	return name ? out : NULL;
}

int bat_write_profile(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_DEVICE_PROFILE, 0 };
	char text[BAT_NAME_SIZE];
	const char *name = plain(bat_get(row, at.field, 0), text),
		   *stored = bat_find(bat, ADMIN_REF_DEVICE, name);
	struct bat_draft d;

	if (!*name || !sqlite3_strglob("*[^A-Za-z0-9._ -]*", name)) {
		bat_skipped(bat, "device profiles with invalid names (their numbers are kept)",
			    name);
		row->outcome = BAT_SKIPPED;
		return 0;
	}
	bat_draft(&d, bat_kind(BAT_DEVICE_PROFILE));
	bat_set(&d, "name", stored ? stored : name, at);
	if (bat_unique(bat, "device", name, at, e) || bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_save(bat, &d, e) || bat_may_exist(bat, &d, e))
		return e->code;
	row->outcome = d.outcome;
	if (bat_write_lines(bat, row, d.name, e))
		return e->code;
	bat_count(bat, d.object.kind, row->outcome);
	return 0;
}

/* Marks the row as changed if the statement changes anything. */
static int change(struct bat *bat, struct bat_row *row, const char *sql, const char *const texts[3],
		  struct db_error *e)
{
	char none[1];
	const int rc = admin_look(bat->admin, sql, strstr(sql, "?3") ? 3 : 2, texts, none,
				  sizeof(none), e);

	if (!rc && sqlite3_changes(db_sqlite(bat->admin->db))) {
		bat->modified = true;
		row->outcome = row->outcome == BAT_UNCHANGED ? BAT_CHANGED : row->outcome;
	}
	return rc;
}

/* "t" or "f", or NULL if the file does not say. */
static const char *is_default(const struct bat_row *row, uint32_t index)
{
	if (!bat_get(row, BAT_F_DEFAULT_PROFILE, index))
		return NULL;
	return bat_is_set(row, BAT_F_DEFAULT_PROFILE, index) ? "t" : "f";
}

/* Whether the row lists all of the user's profiles. */
static bool lists_profiles(const struct bat_row *row)
{
	return bat_replaces(row) ||
	       (bat_get(row, BAT_F_ASSOCIATION, 1) && bat_ends_list(row, BAT_F_USER_DEVICE));
}

int bat_write_user_profiles(struct bat *bat, struct bat_row *row, const char *user,
			    struct db_error *e)
{
	static const char add[] =
		"INSERT INTO enduserdevicemap (fkenduser, fkdevice, defaultprofile, "
		"tkuserassociation) SELECT u.pkid, d.pkid, coalesce(?3, 'f'), 2 FROM enduser u, "
		"device d WHERE "
		"u.userid = ?1 AND d.name = ?2 AND d.tkclass = 254 ON CONFLICT DO UPDATE SET "
		"defaultprofile = ?3 WHERE defaultprofile <> ?3";
	static const char drop[] =
		"DELETE FROM enduserdevicemap WHERE fkenduser = (SELECT pkid FROM enduser WHERE "
		"userid = ?1) AND tkuserassociation = 2 AND NOT instr(printf(',%s,', ?2), (SELECT "
		"',' || name || ',' FROM device WHERE pkid = fkdevice))";
	json_t *names = json_array();
	int rc = 0;

	for (const struct bat_cell *c = row->cells; !rc && c < row->cells + row->n; c++) {
		const uint32_t i = c->slot->index;
		char text[BAT_NAME_SIZE];
		const char *name;

		if (c->slot->field != BAT_F_ASSOCIATION || !strcasestr(c->text, "profile") ||
		    !bat_has(row, BAT_F_USER_DEVICE, i))
			continue;
		name = bat_find(bat, ADMIN_REF_DEVICE,
				plain(bat_get(row, BAT_F_USER_DEVICE, i), text));
		if (!name)
			bat_skipped(bat,
				    "device profiles that are not in the export or the database",
				    bat_get(row, BAT_F_USER_DEVICE, i));
		else if (!json_array_append_new(names, json_string_nocheck(name)))
			rc = change(bat, row, add,
				    (const char *[]){ user, name, is_default(row, i) }, e);
	}
	if (!rc && row->outcome != BAT_ADDED && lists_profiles(row))
		rc = change(bat, row, drop, (const char *[3]){ user, bat_join(bat, names) }, e);
	json_decref(names);
	return rc;
}

/* The first row with a service's URL defines it. */
static int save_service(struct bat *bat, struct bat_place at, const char *url, bool for_all,
			struct db_error *e)
{
	char node[DB_NAME], text[BAT_NAME_SIZE];
	const char *name = plain(bat_get(at.row, at.field, at.index), text);
	struct bat_draft d;
	int rc;

	if (!name || !*name || !url || !strcasestr(url, "/emapp/") ||
	    bat_is_listed(bat, BAT_SERVICE, name))
		return 0;
	bat_draft(&d, bat_kind(BAT_SERVICE));
	bat_set(&d, "name", name, at);
	if (for_all)
		bat_set(&d, "phones", "", at);
	d.invented = true;
	if (bat_first_node(bat, node, e) || bat_save(bat, &d, e) ||
	    bat_unique(bat, d.object.kind->title, name, at, e) ||
	    (rc = admin_set_login_url(bat->admin, name, url, e)) < 0)
		return e->code;
	while (bat->admin->warnings_n) {
		bat_warn(bat, bat->admin->warnings[--bat->admin->warnings_n], NULL);
		free(bat->admin->warnings[bat->admin->warnings_n]);
	}
	bat_count(bat, d.object.kind,
		  rc == ADMIN_CHANGED && d.outcome == BAT_UNCHANGED ? BAT_CHANGED : d.outcome);
	return 0;
}

/* The row that has a name in that field, or NULL. */
static const struct bat_row *naming(const struct bat_row *row, enum bat_field field,
				    const char *name)
{
	char one[BAT_NAME_SIZE], other[BAT_NAME_SIZE];

	for (; row; row = row->next)
		for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++)
			if (c->slot->field == field &&
			    !strcasecmp(plain(c->text, one), plain(name, other)))
				return row;
	return NULL;
}

static int write_service(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const char *name = bat_get(row, BAT_F_SERVICE, 0),
		   *url = bat_get(row, BAT_F_SERVICE_URL, 0);
	const bool for_all = bat_is_set(row, BAT_F_FOR_ALL, 0);
	const struct bat_row *phones = bat->rows[BAT_PHONE];

	if (!*name) {
		bat_skipped(bat, "phone services without a name", url);
		return 0;
	}
	/* Here, a new service without subscribers would belong to every phone. */
	if (url && strcasestr(url, "/emapp/") &&
	    (for_all || !phones || !bat_get(phones, BAT_F_ITS_SERVICE, 1) ||
	     naming(phones, BAT_F_ITS_SERVICE, name)))
		return save_service(bat, (struct bat_place){ row, BAT_F_SERVICE, 0 }, url, for_all,
				    e);
	bat_skipped_minor(bat, "phone services that are not login services or have no subscribers",
			  name);
	return 0;
}

int bat_write_services(struct bat *bat, struct db_error *e)
{
	return bat_each(bat, BAT_SERVICE, write_service, e);
}

int bat_subscribe(struct bat *bat, struct bat_row *row, const char *phone, struct db_error *e)
{
	char pkid[DB_PKID], text[BAT_NAME_SIZE], names[4096] = "\n";
	const char *const texts[3] = { pkid, names };

	if (!bat_get(row, BAT_F_ITS_SERVICE, 1))
		return 0;
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		const struct bat_place at = { row, BAT_F_ITS_SERVICE, c->slot->index };
		const struct bat_row *service;

		if (c->slot->field != at.field)
			continue;
		if (save_service(bat, at, bat_get(row, BAT_F_ITS_SERVICE_URL, at.index), false, e))
			return e->code;
		service = naming(bat->rows[BAT_SERVICE], BAT_F_SERVICE, c->text);
		if (!service || !bat_is_set(service, BAT_F_FOR_ALL, 0))
			snprintf(names + strlen(names), sizeof(names) - strlen(names), "%s\n",
				 plain(c->text, text));
	}
	if (admin_look(bat->admin, "SELECT pkid FROM device WHERE name = ?1", 1, &phone, pkid,
		       sizeof(pkid), e) ||
	    change(bat, row, ADMIN_SUBSCRIBE, texts, e))
		return e->code;
	return change(bat, row, ADMIN_UNSUBSCRIBE("NOT"), texts, e);
}
