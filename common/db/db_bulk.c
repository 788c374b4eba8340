/* Connection settings for loading and reading a whole configuration. */
#include "common/db/db_bulk.h"

#include "common/db/db_private.h"

/* All that only write to the change logs. */
#define CHANGE_TRIGGERS                                                                            \
	" FROM sqlite_schema WHERE type = 'trigger'"                                               \
	" AND (name GLOB 'change_*' OR name = 'pool_route_group_insert')"

int db_load_begin(struct db *db, bool undo, struct db_error *err)
{
	struct db_query q = { db, "Preparing to load the database", err, 0 };
	char *drop = db_query_join(&q, ";", "SELECT 'DROP TRIGGER ' || name" CHANGE_TRIGGERS);

	db->load.triggers = db_query_join(&q, ";", "SELECT sql" CHANGE_TRIGGERS);
	db->load.no_undo = !undo;
	db->load.pkid = db->seeded ? 0 : (uint32_t)(prng_u64(&db->prng) >> 33) + 1;
	db_query_run(&q,
		     "PRAGMA synchronous = 0; PRAGMA journal_mode = %s; PRAGMA foreign_keys = 0;"
		     " PRAGMA cache_size = -262144; BEGIN; %s; COMMIT",
		     undo ? "memory" : "off", drop);
	sqlite3_free(drop);
	return q.rc;
}

int db_load_end(struct db *db, struct db_error *err)
{
	struct db_query q = { db, "Completing the database", err, 0 };

	db_query_run(&q, "BEGIN; %s; COMMIT", db->load.triggers);
	sqlite3_free(db->load.triggers);
	db->load = (struct db_load){ 0 };
	return q.rc ? q.rc : db_forget_changes(db, err);
}

int db_index_sites(struct db *db, bool on, struct db_error *err)
{
	static const char *const keys[] = {
		"location (name)", "srst (name)", "routegroup (name)",
		"siptrunkdestination (address COLLATE NOCASE, coalesce(port, 5060))"
	};
	struct db_query q = { db, "Indexing the sites", err, 0 };

	/* Pages that spill into the WAL get slower to find as it grows. */
	db_query_run(&q, "PRAGMA cache_size = %d", on ? -262144 : -1024);
	for (int i = 0; i < (int)(sizeof(keys) / sizeof(keys[0])); i++)
		db_query_run(&q, on ? "CREATE INDEX loading_%d ON %s" : "DROP INDEX loading_%d", i,
			     keys[i]);
	return q.rc;
}

/* Triggers check the references that have no foreign key, so the names of the columns decide. */
#define REFERRING                                                                                  \
	"SELECT printf('CREATE INDEX IF NOT EXISTS referring_%%s_%%s ON %%s (%%s) WHERE %%s NOT "  \
	"NULL', m.name, c.name, m.name, c.name, c.name)"                                           \
	" FROM sqlite_master AS m, pragma_table_info(m.name) AS c WHERE m.type = 'table' AND "     \
	"c.name || '_' GLOB '[fi]k%q_*'"                                                           \
	" AND c.name NOT IN (SELECT k.name FROM pragma_index_list(m.name) AS i, "                  \
	"pragma_index_info(i.name) AS k WHERE k.seqno = 0 AND k.name NOT NULL AND NOT i.partial)"
#define INDEXED                                                                                    \
	"SELECT 'DROP INDEX ' || name FROM sqlite_master WHERE type = 'index' AND name GLOB "      \
	"'referring_*'"

int db_index_references(struct db *db, const char *table, struct db_error *err)
{
	struct db_query q = { db, "Indexing the references", err, 0 };
	char *sql = db_query_join(&q, ";", table ? REFERRING : INDEXED, table);

	/* Without the reset, every ROLLBACK TO in this transaction would parse the schema again. */
	if (sql)
		db_query_run(&q, "%s; PRAGMA writable_schema = RESET", sql);
	sqlite3_free(sql);
	return q.rc;
}

void db_journal(struct db *db, bool on)
{
	db->load.no_undo = !on;
	sqlite3_exec(db->sq,
		     on ? "PRAGMA main.journal_mode = memory" : "PRAGMA main.journal_mode = off",
		     NULL, NULL, NULL);
}

void db_map(struct db *db, bool on)
{
	sqlite3_exec(db->sq, on ? "PRAGMA mmap_size = 1073741824" : "PRAGMA mmap_size = 0", NULL,
		     NULL, NULL);
}
