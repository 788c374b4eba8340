/* db_page.h - sends rows as pages of DbNumbersRes. Private to common/db. */
#ifndef COMMON_DB_DB_PAGE_H
#define COMMON_DB_DB_PAGE_H

#include "common/db/db_record.h"
#include "common/msg/messages.h"

/* The arguments of a db_each_*_page() call, for its row callbacks. */
struct db_pager {
	struct db *db;
	void (*each)(void *arg, const DbNumbersRes *page);
	void *arg;
	struct db_error *err;
};

/* Sends a page that says more follow. Returns 0, which continues the listing. */
static inline int db_page_send(const struct db_pager *pager, DbNumbersRes *page)
{
	page->result = DB_RESULT__DB_OK;
	page->more = true;
	pager->each(pager->arg, page);
	return 0;
}

/* Sets each field of the message that has the name of one of the record's. Strings are borrowed. An
 * optional number or flag is left out if it and its default are 0. */
void db_page_copy(ProtobufCMessage *message, enum db_record type, const void *record);

/* Copies the group's members and returns their number. */
static inline size_t db_page_nodes(uint32_t nodes[DB_GROUP_MAX], const struct db_group *group)
{
	for (int i = 0; i < group->n_members; i++)
		nodes[i] = (uint32_t)group->members[i];
	return (size_t)group->n_members;
}

#endif
