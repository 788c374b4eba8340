/* The hunt configuration as pages of DbNumbersRes. */
#include "common/db/db_message.h"

#include "common/base/e164.h"
#include "common/db/db_hunt.h"
#include "common/db/db_page.h"
#include "common/db/db_private.h"

static int send_line_group(void *arg, const void *record)
{
	const struct db_line_group *row = record;
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	LineGroupConfig g = LINE_GROUP_CONFIG__INIT;
	char *members[DB_LINE_GROUP_MAX];

	db_page_copy(&g.base, DB_RECORD_LINE_GROUP, row);
	for (size_t i = 0; i < row->members_n; i++)
		members[i] = (char *)e164_plain(row->members[i]);
	g.member = members;
	page.line_group = &g;
	return db_page_send(arg, &page);
}

static int send_hunt_list(void *arg, const void *record)
{
	const struct db_hunt_list *row = record;
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	HuntListConfig list = HUNT_LIST_CONFIG__INIT;

	db_page_copy(&list.base, DB_RECORD_HUNT_LIST, row);
	page.hunt_list = &list;
	return row->enabled ? db_page_send(arg, &page) : 0;
}

static int send_pilot(void *arg, const void *record)
{
	const struct db_hunt_pilot *row = record;
	const struct db_pager *s = arg;
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	NumberConfig number = NUMBER_CONFIG__INIT, *numbers = &number;
	PatternConfig pattern = PATTERN_CONFIG__INIT;
	HuntPilotConfig pilot = HUNT_PILOT_CONFIG__INIT;
	uint32_t nodes[DB_GROUP_MAX];
	sqlite3_stmt *stmt = db_bind(s->db, DB_S_HUNT_LIST_NODES, "s", row->hunt_list);
	int rc;

	while (db_row(stmt, &rc))
		if (pilot.n_node < DB_GROUP_MAX)
			nodes[pilot.n_node++] = (uint32_t)sqlite3_column_int(stmt, 0);
	if (rc)
		return db_last_error(s->db, "Reading the hunt configuration", s->err);
	db_page_copy(&pilot.base, DB_RECORD_HUNT_PILOT, row);
	db_page_copy(&pattern.base, DB_RECORD_HUNT_PILOT, row);
	pilot.node = nodes;
	pattern.hunt = &pilot;
	number.dn = (char *)e164_plain(row->pattern);
	number.partition = (char *)row->partition;
	number.has_usage = true;
	number.usage = DB_USAGE_HUNT_PILOT;
	number.pattern = &pattern;
	page.number = &numbers;
	page.n_number = 1;
	return db_page_send(s, &page);
}

int db_each_hunt_page(struct db *db, void (*each)(void *arg, const DbNumbersRes *page), void *arg,
		      struct db_error *err)
{
	struct db_pager s = { db, each, arg, err };
	int rc = db_each_record(db, DB_RECORD_LINE_GROUP, send_line_group, &s, err);

	if (!rc)
		rc = db_each_record(db, DB_RECORD_HUNT_LIST, send_hunt_list, &s, err);
	return rc ? rc : db_each_record(db, DB_RECORD_HUNT_PILOT, send_pilot, &s, err);
}
