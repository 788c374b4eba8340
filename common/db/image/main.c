/* Run by the build: prints the C source of db_fresh (see db_fresh.h). */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/base/checked.h"
#include "common/db/db_fresh.h"
#include "common/db/db_private.h"

#define GAP_MIN	    16 /* zeros that end a run */
#define HASHES_STEP 1024

/* The library refers to the image, which does not exist yet. */
const struct db_fresh db_fresh;

/* Moves *run to the next run of the image; false at the end. */
static bool next_run(const unsigned char *image, size_t size, struct db_fresh_run *run)
{
	size_t from = (size_t)run->offset + run->length, to;

	while (from < size && !image[from])
		from++;
	to = from;
	for (size_t i = from; i < size && i < to + GAP_MIN; i++)
		if (image[i])
			to = i + 1;
	*run = (struct db_fresh_run){ (uint32_t)from, (uint32_t)(to - from) };
	return run->length > 0;
}

static uint64_t *hashes;
static size_t hashes_n;

static void note_hash(void *arg, uint64_t hash, bool row)
{
	(void)arg, (void)row;
	if (hashes_n % HASHES_STEP == 0)
		hashes = checked_realloc(hashes, (hashes_n + HASHES_STEP) * sizeof(*hashes));
	hashes[hashes_n++] = hash;
}

static void collect_hashes(struct db_query *q)
{
	const struct db_version *versions = db_current_schema.versions;

	q->rc = db_build(&q->db, &(struct db_schema){ versions, 1 }, q->err);
	db_query_run(q, "PRAGMA foreign_keys = 0; BEGIN");
	for (size_t i = 0; i < db_current_schema.n && !q->rc; i++) {
		if (i)
			db_apply_version(q, &versions[i]);
		if (!q->rc && db_each_hash(q->db, note_hash, NULL))
			q->rc = db_error_set(q->err, DB_ECORRUPT,
					     "Cannot read the stock rows of version %d.",
					     versions[i].number);
	}
	db_close(&q->db);
}

static int by_value(const void *first, const void *second)
{
	const uint64_t *a = first, *b = second;

	return (*a > *b) - (*a < *b);
}

static void print_hashes(void)
{
	qsort(hashes, hashes_n, sizeof(*hashes), by_value);
	puts("static const uint64_t hashes[] = {");
	for (size_t i = 0; i < hashes_n; i++)
		if (!i || hashes[i] != hashes[i - 1])
			printf("0x%" PRIx64 ",\n", hashes[i]);
	puts("};");
}

static void print_source(const unsigned char *image, size_t size)
{
	struct db_fresh_run run = { 0 };

	puts("#include \"common/db/db_fresh.h\"\nstatic const struct db_fresh_run runs[] = {");
	while (next_run(image, size, &run))
		printf("{ %u, %u },\n", run.offset, run.length);
	puts("};\nstatic const char bytes[] =");
	for (run = (struct db_fresh_run){ 0 }; next_run(image, size, &run);) {
		putchar('"');
		for (size_t i = 0; i < run.length; i++)
			printf("\\%o", image[run.offset + i]);
		puts("\"");
	}
	puts(";");
	print_hashes();
	printf("const struct db_fresh db_fresh = "
	       "{ %zu, runs, sizeof(runs) / sizeof(runs[0]), bytes,"
	       " hashes, sizeof(hashes) / sizeof(hashes[0]) };\n",
	       size);
}

int main(void)
{
	struct db_error err = { 0 };
	struct db_query q = { .doing = "Building the database image", .err = &err };
	unsigned char *image;
	size_t size;

	collect_hashes(&q);
	if (!q.rc)
		q.rc = db_build(&q.db, &db_current_schema, &err);
	image = db_image(&q, &size);
	db_close(&q.db);
	if (!image) {
		fprintf(stderr, "%s\n", err.text);
		return 1;
	}
	print_source(image, size);
	sqlite3_free(image);
	return fflush(stdout) || ferror(stdout);
}
