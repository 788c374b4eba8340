/* db_cache.h - results of readers, kept until the next commit.
 *
 * The programs of a simulation share one connection and read the same objects many times. Only small
 * databases in memory have a cache. It is bypassed in a transaction and during a simulated lock.
 */
#ifndef COMMON_DB_DB_CACHE_H
#define COMMON_DB_DB_CACHE_H

#include <stdbool.h>
#include <stddef.h>

struct db;

struct db_cached {
	bool complete; /* set by the reader after it has added all parts */
	void **parts;
	size_t parts_n;
};

/* The result for that key, either complete or empty, or NULL if it cannot be cached. It is valid
 * until the database is written. Pass __func__ as `reader`. */
struct db_cached *db_cached(struct db *db, const char *reader, const char *key);
/* Takes ownership of `part`, which is from malloc() or NULL. */
void db_cached_add(struct db_cached *result, void *part);
/* A copy from malloc(), or NULL if size is 0. */
void *db_cache_copy(const void *bytes, size_t size);
void db_cache_clear(struct db *db);

#endif
