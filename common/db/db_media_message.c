/* The media configuration as pages of DbNumbersRes. */
#include "common/db/db_message.h"

#include "common/db/db_page.h"
#include "common/db/db_private.h"

#define ANY_RESOURCE "EXISTS (SELECT 1 FROM device WHERE mediatype NOT NULL)"

/* The columns are the fields of MediaConfig. */
static const char rows[] =
	"WITH member AS (SELECT d.name, m.fkmediaresourcegroup AS owner"
	" FROM mediaresourcegroupmember AS m JOIN device AS d ON d.pkid = m.fkdevice)"
	" SELECT DISTINCT 1, '', NULL, mediatype, 'f' FROM device WHERE mediatype NOT NULL"
	" UNION ALL SELECT DISTINCT 2, name, NULL, 0, 'f' FROM member"
	" UNION ALL SELECT 3, member.name, l.name, min(max(m.sortorder, 0), 9999), 'f' FROM member"
	" JOIN mediaresourcelistmember AS m ON m.fkmediaresourcegroup = member.owner"
	" JOIN mediaresourcelist AS l ON l.pkid = m.fkmediaresourcelist"
	" UNION ALL SELECT 4, d.name, l.name, d.codecs - 1, d.mtprequired FROM device AS d"
	" LEFT JOIN devicepool AS p ON p.pkid = d.fkdevicepool LEFT JOIN mediaresourcelist AS l"
	" ON l.pkid = coalesce(d.fkmediaresourcelist, p.fkmediaresourcelist)"
	" WHERE d.codecs > 1 OR ((l.name NOT NULL OR d.mtprequired = 't') AND " ANY_RESOURCE ")"
	" ORDER BY 1, 2, 3, 4";

static sqlite3_stmt *query(struct db *db, const char *sql)
{
	sqlite3_str *s = sqlite3_str_new(NULL);

	sqlite3_str_appendall(s, sql);
	return db_bind(db, db_prepare(db, s), "");
}

int db_each_media_page(struct db *db, void (*each)(void *arg, const DbNumbersRes *page), void *arg,
		       struct db_error *err)
{
	const struct db_pager s = { db, each, arg, err };
	sqlite3_stmt *stmt = query(db, "SELECT " ANY_RESOURCE
				       " OR EXISTS (SELECT 1 FROM device WHERE codecs > 1)");
	bool configured = false;
	int rc;

	while (db_row(stmt, &rc))
		configured = sqlite3_column_int(stmt, 0);
	for (stmt = configured ? query(db, rows) : NULL; configured && db_row(stmt, &rc);) {
		DbNumbersRes page = DB_NUMBERS_RES__INIT;
		MediaConfig m = MEDIA_CONFIG__INIT;

		m.kind = (MediaConfig__Kind)sqlite3_column_int(stmt, 0);
		m.name = (char *)db_query_text(stmt, 1);
		m.list = (char *)db_column_text(stmt, 2);
		m.value = (uint32_t)sqlite3_column_int(stmt, 3);
		m.mtp_required = db_column_flag(stmt, 4);
		page.media = &m;
		db_page_send(&s, &page);
	}
	return rc ? db_last_error(db, "Reading the media configuration", err) : 0;
}
