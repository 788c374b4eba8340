/* An export is imported or refused with a message, and importing it again changes nothing. If it
 * is refused for a row, it is tried again as with --skip-invalid. Form feeds separate the files; the
 * first line of each is its name, and the rest is CSV or an archive. */
#include <stdlib.h>
#include <string.h>

#include "sim/tools/import/source.h"
#include "tests/fuzz/input.h"

static int read_files(struct bat *bat, const char *text, const char *end, struct db_error *e)
{
	int rc = 0;

	while (!rc && text < end) {
		const char *next = memchr(text, '\f', (size_t)(end - text)), *body;
		char name[40];

		next = next ? next : end;
		body = memchr(text, '\n', (size_t)(next - text));
		body = body ? body : next;
		snprintf(name, sizeof(name), "%.*s", (int)(body - text), text);
		body += body < next;
		rc = import_read_memory(bat, name, body, (size_t)(next - body), e);
		text = next + (next < end);
	}
	return rc;
}

static int write_twice(struct bat *bat, struct db *db, struct db_error *e)
{
	FILE *out = fopen("/dev/null", "we");
	struct admin admin;
	int rc;

	if (!out || db_begin(db, e))
		abort();
	admin_open(&admin, db);
	rc = bat_write(bat, &admin, BAT_UPDATE | BAT_ASSUME, e);
	if (!rc) {
		bat_print(bat_report(bat), false, out);
		/* A row without a partition can come to mean one of several objects. */
		if (bat_write(bat, &admin, BAT_UPDATE | BAT_ASSUME, e) ? !bat_is_ambiguous(e)
								       : bat_modified(bat))
			abort();
	}
	admin_close(&admin);
	db_rollback(db);
	fclose(out);
	return rc;
}

/* Returns whether skipping invalid rows would avoid the error. */
static bool try_import(struct db *db, const char *text, size_t size, bool skip)
{
	struct bat *bat = bat_new();
	struct db_error e = { 0 };
	bool could_skip;
	int rc;

	if (skip)
		bat_skip_invalid(bat);
	rc = read_files(bat, text, text + size, &e);
	if (!rc)
		rc = write_twice(bat, db, &e);
	could_skip = bat_could_skip(bat);
	if (rc ? !e.text[0] : could_skip)
		abort();
	bat_free(bat);
	return could_skip;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct db *db;

	if (!db && db_memory(&db, NULL))
		abort();
	if (try_import(db, (const char *)data, size, false) &&
	    try_import(db, (const char *)data, size, true))
		abort();
	return 0;
}
