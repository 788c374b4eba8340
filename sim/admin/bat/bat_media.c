/* Imports media resources, their groups and lists. Once a cluster has a resource of a type, calls
 * depend on the declared ones, so an incomplete configuration is left out as a whole. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>

#define FEATURE "media resources"

static int write_resource(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	static const char *const types[] = { "bridge", "mtp", "transcoder" };
	const enum bat_file file = row->table->file;
	const struct bat_place at = { row, BAT_F_MEDIA_SERVER, 0 };
	const char *name = bat_get(row, BAT_F_MEDIA, 0), *server = bat_get(row, at.field, 0);
	char node[DB_NAME] = "";
	struct bat_draft d;

	bat_draft(&d, bat_kind(file));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    (server && *server
		     ? bat_find_node(bat, server, node, e)
		     /* CUCM gives the software resources of a server the same suffix. */
		     : admin_look(bat->admin,
				  "SELECT n.name FROM device d JOIN processnode n ON n.pkid = "
				  "d.fkprocessnode"
				  " WHERE ?1 GLOB 'MTP_*' AND d.name = 'CFB' || substr(?1, 4)",
				  1, &name, node, sizeof(node), e)))
		return e->code;
	if (server && *server && !*node)
		return bat_fail(at, e, "the server '%.100s' was not imported.", server);
	bat_set(&d, "mediatype", types[file - BAT_BRIDGE], at);
	bat_set(&d, "fkprocessnode", server || *node ? node : NULL, at);
	/* The capacity of hardware is in its router's configuration. */
	bat_set(&d, "mediacapacity", *node || bat_find(bat, ADMIN_REF_MEDIA, name) ? NULL : "10000",
		at);
	return bat_save_row(bat, &d, row, e);
}

static int find_member(struct bat *bat, struct bat_member *m, struct db_error *e)
{
	if (m->at.row->table->file == BAT_MEDIA_LIST)
		return bat_need(bat, ADMIN_REF_MEDIAGROUP, m->at, &m->name, e);
	m->name = bat_find(bat, ADMIN_REF_MEDIA, m->given);
	/* No call fails for lack of music, an annunciator or an interactive voice response. */
	if (m->name || strcasestr(m->given, "MOH") || strcasestr(m->given, "ANN") ||
	    strcasestr(m->given, "IVR"))
		return 0;
	return bat_fail(m->at, e, "the export has no media resource '%.100s'.", m->given);
}

static int write_members(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	bat_draft(&d, bat_kind(row->table->file));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_save_list(bat, &d, "members", (struct bat_place){ row, BAT_F_MEDIA_MEMBER, 1 },
			  find_member, NULL, e))
		return e->code;
	return bat_unchecked(bat, &d, NULL, e);
}

/* Sets the list of a pool or device, and MTP Required. A missing column changes nothing. */
static int write_user(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_ITS_MEDIA_LIST, 0 };
	const bool pool = row->table->file == BAT_POOL;
	const char *name = bat_get(row, pool ? BAT_F_POOL : BAT_F_DEVICE, 0);
	const char *list = bat_get(row, at.field, 0);
	const char *texts[] = { name ? name : bat_get(row, BAT_F_TRUNK, 0), list,
				bat_is_set(row, BAT_F_MTP_REQUIRED, 0) ? "t" : "f" };
	char none[1];

	if (pool && bat->rows[BAT_MEDIA_GROUP] && !list)
		return bat_fail(at, e, "there is no column for the media resource group list.");
	if (list && *list && !(texts[1] = bat_find(bat, ADMIN_REF_MEDIALIST, list)) &&
	    bat_has_media(bat))
		return bat_fail(at, e, "the export has no list '%.100s'.", list);
#define SET_LIST(table)                                                                            \
	"UPDATE " table " SET fkmediaresourcelist = l FROM (SELECT min(pkid) AS l FROM"            \
	" mediaresourcelist WHERE name = ?2) WHERE name = ?1 COLLATE NOCASE AND "                  \
	"fkmediaresourcelist IS NOT l"
	if (texts[1] && admin_look(bat->admin, pool ? SET_LIST("devicepool") : SET_LIST("device"),
				   2, texts, none, 1, e))
		return e->code;
	return !bat_get(row, BAT_F_MTP_REQUIRED, 0)
		       ? 0
		       : admin_look(bat->admin,
				    "UPDATE device SET mtprequired = ?3 WHERE name = ?1 AND "
				    "mtprequired <> ?3",
				    3, texts, none, 1, e);
}

static int write_users(struct bat *bat, struct db_error *e)
{
	int rc = 0;

	for (enum bat_file file = 0; file < BAT_FILES; file++)
		for (struct bat_row *row = bat->rows[file]; row && !rc; row = row->next)
			if (bat_columns[BAT_F_ITS_MEDIA_LIST].files >> file & 1)
				rc = write_user(bat, row, e);
	return rc;
}

/* Unlike bat_each, this does not skip invalid rows. */
static int write_all(struct bat *bat, struct db_error *e)
{
	char lacking[16];
	int rc = json_is_true(json_object_get(bat->input, FEATURE))
			 ? db_error_set(e, DB_EINPUT, "one of their files cannot be read.")
			 : 0;

	for (enum bat_file file = BAT_BRIDGE; file <= BAT_MEDIA_LIST;
	     file++, json_object_clear(bat->names))
		for (struct bat_row *row = bat->rows[file]; row && !rc; row = row->next)
			rc = (file < BAT_MEDIA_GROUP ? write_resource : write_members)(bat, row, e);
	rc = rc ? rc : write_users(bat, e);
	if (rc || !(bat->rows[BAT_BRIDGE] || bat->rows[BAT_MTP] || bat->rows[BAT_TRANSCODER]))
		return rc;
	/* Each server of a real cluster has a bridge and an MTP. */
	rc = admin_look(bat->admin,
			"SELECT iif(mediatype = 1, 'bridge', 'MTP') FROM device WHERE mediatype < 4"
			" GROUP BY 1 HAVING count(fkprocessnode) = 0",
			0, NULL, lacking, sizeof(lacking), e);
	return rc || !*lacking
		       ? rc
		       : db_error_set(e, DB_EINPUT, "the export has no software %s.", lacking);
}

bool bat_has_media(const struct bat *bat)
{
	enum bat_file file = BAT_BRIDGE;

	while (file <= BAT_MEDIA_LIST && !bat->rows[file])
		file++;
	return file <= BAT_MEDIA_LIST;
}

int bat_write_media(struct bat *bat, struct db_error *e)
{
	const bool modified = bat->modified;
	struct db_error why;
	char none[1];
	int failed;

	if (!bat_has_media(bat))
		return write_users(bat, e);
	if (admin_look(bat->admin, "SAVEPOINT media", 0, NULL, none, 1, e))
		return e->code;
	if ((failed = write_all(bat, &why))) {
		if (bat_is_ambiguous(&why) ||
		    admin_look(bat->admin, "ROLLBACK TO media", 0, NULL, none, 1, e))
			return (*e = why).code;
		for (enum bat_file file = BAT_BRIDGE; file <= BAT_MEDIA_LIST; file++)
			json_object_del(bat->counts, bat_kind(file)->name);
		json_object_clear(bat->admin->known_keys);
		bat_skipped(bat, bat_reason(bat, "all", FEATURE ":", why.text), NULL);
	}
	bat->modified = modified; /* bat_write finds the lasting changes in the log */
	if (bat_unchecked_feature(bat, FEATURE, failed, e))
		return e->code;
	return admin_look(bat->admin, "RELEASE media", 0, NULL, none, 1, e);
}
