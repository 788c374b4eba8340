#include "common/db/db_cache.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db_private.h"

#define ENTRIES_MAX 128

struct db_cache_entry {
	struct db_cache_entry *next;
	struct db_cached result;
	const char *reader;
	char key[];
};

static void empty(struct db_cached *result)
{
	for (size_t i = 0; i < result->parts_n; i++)
		free(result->parts[i]);
	free((void *)result->parts);
	*result = (struct db_cached){ 0 };
}

void db_cache_clear(struct db *db)
{
	for (struct db_cache_entry *e; (e = db->cache); free(e)) {
		db->cache = e->next;
		empty(&e->result);
	}
}

struct db_cached *db_cached(struct db *db, const char *reader, const char *key)
{
	struct db_cache_entry *e;
	unsigned version = 0, n = 0;

	if (!key || db->broken & DB_LOCKED || !db_is_small_image(db) ||
	    !sqlite3_get_autocommit(db->sq))
		return NULL;
	sqlite3_file_control(db->sq, NULL, SQLITE_FCNTL_DATA_VERSION, &version);
	if (version != db->cache_version)
		db_cache_clear(db);
	db->cache_version = version;
	for (e = db->cache; e; e = e->next, n++) {
		if (e->reader != reader || strcmp(e->key, key) != 0)
			continue;
		if (!e->result.complete)
			empty(&e->result);
		return &e->result;
	}
	if (n == ENTRIES_MAX)
		return NULL;
	e = checked_malloc(sizeof(*e) + strlen(key) + 1);
	*e = (struct db_cache_entry){ .next = db->cache, .reader = reader };
	memcpy(e->key, key, strlen(key) + 1);
	db->cache = e;
	return &e->result;
}

void db_cached_add(struct db_cached *result, void *part)
{
	result->parts = checked_realloc(result->parts, (result->parts_n + 1) * sizeof(part));
	result->parts[result->parts_n++] = part;
}

void *db_cache_copy(const void *bytes, size_t size)
{
	return size ? memcpy(checked_malloc(size), bytes, size) : NULL;
}
