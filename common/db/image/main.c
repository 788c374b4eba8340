/* Run by the build: prints the C source of db_fresh (see db_fresh.h). */
#include <stdio.h>

#include "common/db/db_fresh.h"
#include "common/db/db_private.h"

#define GAP_MIN 16 /* zeros that end a run */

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
	printf(";\nconst struct db_fresh db_fresh = "
	       "{ %zu, runs, sizeof(runs) / sizeof(runs[0]), bytes };\n",
	       size);
}

int main(void)
{
	struct db_error err = { 0 };
	struct db_query q = { .doing = "Building the database image", .err = &err };
	unsigned char *image;
	size_t size;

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
