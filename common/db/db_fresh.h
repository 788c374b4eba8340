/* db_fresh: the file image of a new database, which the build generates. Private to common/db.
 *
 * Copying it is much faster than creating the first schema and applying each migration. Most of
 * its bytes are zero, so only the others are stored.
 */
#ifndef COMMON_DB_DB_FRESH_H
#define COMMON_DB_DB_FRESH_H

#include <stddef.h>
#include <stdint.h>

struct db_fresh_run {
	uint32_t offset, length;
};

struct db_fresh {
	size_t size;
	const struct db_fresh_run *runs;
	size_t runs_n;
	const char *bytes; /* of all runs, in order */
	/* From db_each_hash(), for a new database of each version; sorted. */
	const uint64_t *hashes;
	size_t hashes_n;
};

extern const struct db_fresh db_fresh;

/* The whole image. It is expanded on the first call and never freed. */
const unsigned char *db_fresh_image(size_t *size);

#endif
