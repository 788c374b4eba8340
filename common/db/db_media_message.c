/* The media configuration as pages of DbNumbersRes. */
#include "common/db/db_message.h"

#include "common/db/db_page.h"
#include "common/db/db_private.h"

int db_each_media_page(struct db *db, void (*each)(void *arg, const DbNumbersRes *page), void *arg,
		       struct db_error *err)
{
	const struct db_pager s = { db, each, arg, err };
	sqlite3_stmt *stmt = db_bind(db, DB_S_MEDIA_CONFIGURED, "");
	bool configured = false;
	int rc;

	while (db_row(stmt, &rc))
		configured = sqlite3_column_int(stmt, 0);
	for (stmt = configured ? db_bind(db, DB_S_MEDIA_CONFIG, "") : NULL;
	     configured && db_row(stmt, &rc);) {
		DbNumbersRes page = DB_NUMBERS_RES__INIT;
		MediaConfig m = MEDIA_CONFIG__INIT;

		m.kind = (MediaConfig__Kind)sqlite3_column_int(stmt, 0);
		m.name = (char *)db_query_text(stmt, 1);
		m.list = (char *)db_column_text(stmt, 2);
		m.value = (uint32_t)sqlite3_column_int(stmt, 3);
		m.mtp_required = db_column_flag(stmt, 4);
		m.pool_list = (char *)db_column_text(stmt, 5);
		page.media = &m;
		db_page_send(&s, &page);
	}
	return rc ? db_last_error(db, "Reading the media configuration", err) : 0;
}
