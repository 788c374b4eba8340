/* uthash as the static analyzer of scripts/lint sees it. The analyzer follows a limited number of
 * paths through a function, and would spend them on the loops that hash a key and enlarge a table. */
#include_next <uthash.h>

#ifndef TESTS_ANALYZER_UTHASH_H
#define TESTS_ANALYZER_UTHASH_H

unsigned analyzer_hash(const void *key, size_t length);
void analyzer_expand_buckets(UT_hash_table *table);

#undef HASH_FUNCTION
#define HASH_FUNCTION(key, length, hash) ((hash) = analyzer_hash(key, length))
#undef HASH_EXPAND_BUCKETS
#define HASH_EXPAND_BUCKETS(handle, table, out_of_memory) analyzer_expand_buckets(table)

#endif
