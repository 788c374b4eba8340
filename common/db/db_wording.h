/* db_wording.h - transcripts compare error messages exactly, so those of format 1 get the wording of
 * the first release. */
#ifndef COMMON_DB_DB_WORDING_H
#define COMMON_DB_DB_WORDING_H

struct db;

/* Applies to all later errors on this connection. Does nothing if db is NULL. */
void db_use_released_wording(struct db *db);

#endif
