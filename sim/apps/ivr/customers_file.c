/* Opens the customer database. The backend does this before it starts the IVR. */
#include "sim/apps/ivr/customers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/apps/framework/kind.h"
#include "sim/apps/voice/file.h"
#include "sim/base/blank.h"
#include "sim/base/data.h"
#include "sim/base/nearest.h"

#define BUSY_MS 1000

static void close_customers(void *resource)
{
	struct customers *c = resource;

	sqlite3_finalize(c->by_number);
	sqlite3_close(c->db);
	free(c);
}

static bool ends_in(const char *text, const char *end)
{
	size_t n = strlen(text), k = strlen(end);

	return n >= k && !strcmp(text + n - k, end);
}

/* A database from somebody else can name the script, so it must not write to other files. */
static int authorize(void *arg, int action, const char *a, const char *b, const char *schema,
		     const char *trigger)
{
	(void)arg;
	(void)b;
	(void)trigger;
	if (action == SQLITE_ALTER_TABLE)
		schema = a;
	return action == SQLITE_READ || !schema || !strcmp(schema, "main") ||
			       !strcmp(schema, "temp")
		       ? SQLITE_OK
		       : SQLITE_DENY;
}

static bool connect_to(struct customers *c, const char *path, int flags, bool gated)
{
	if (sqlite3_open_v2(path, &c->db, flags, NULL))
		return false;
	db_distrust(c->db);
	db_bound_work(c->db, &c->work);
	sqlite3_db_config(c->db, SQLITE_DBCONFIG_DEFENSIVE, 1, (int *)NULL);
	sqlite3_db_config(c->db, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0, (int *)NULL);
	if (gated)
		sqlite3_limit(c->db, SQLITE_LIMIT_ATTACHED, 0);
	return true;
}

static bool load(struct customers *c, const char *path, bool gated, char *why, size_t why_size)
{
	struct sim_error err;
	char *text, *message = NULL;
	bool done;

	if (!ends_in(path, ".sql")) {
		done = connect_to(c, path, SQLITE_OPEN_READONLY, gated);
		if (!done)
			snprintf(why, why_size, "%s: %s", path, sqlite3_errmsg(c->db));
		return done;
	}
	text = sim_data_file(path, "customer database", &err);
	if (!text) {
		snprintf(why, why_size, "%s", err.text);
		return false;
	}
	sim_blank_normalize(text, strlen(text), SIM_SYNTAX_SQL);
	done = connect_to(c, ":memory:", SQLITE_OPEN_READWRITE, gated) &&
	       sqlite3_set_authorizer(c->db, authorize, NULL) == SQLITE_OK &&
	       sqlite3_exec(c->db, text, NULL, NULL, &message) == SQLITE_OK;
	if (!done)
		snprintf(why, why_size, "%s: %s", path, message ? message : sqlite3_errmsg(c->db));
	sqlite3_free(message);
	free(text);
	return done;
}

static void *open_customers(void *arg, char *why, size_t why_size)
{
	static const char sql[] =
		"SELECT * FROM customer WHERE number = ?1 ORDER BY number LIMIT 1";
	struct customers *c = calloc(1, sizeof(*c));
	const struct voice_file *settings = arg;
	const char *file = settings->customers;
	struct sim_nearest near;
	char path[SIM_APP_PATH];

	if (!c)
		abort();
	snprintf(path, sizeof(path), "%s", file);
	if (!strpbrk(file, "/.") && !sim_app_bundled(file, ".sql", path, &near)) {
		snprintf(why, why_size,
			 "customers = \"%s\": there is no such bundled database (a file name must "
			 "contain a dot or a slash)%s",
			 file, sim_nearest_says(&near));
	} else if (load(c, path, settings->gated, why, why_size)) {
		sqlite3_busy_timeout(c->db, BUSY_MS);
		if (sqlite3_prepare_v2(c->db, sql, -1, &c->by_number, NULL) == SQLITE_OK)
			return c;
		snprintf(why, why_size,
			 "%s: %s; it needs a table or view 'customer' with a column 'number'", path,
			 sqlite3_errmsg(c->db));
	}
	close_customers(c);
	return NULL;
}

void ivr_customers_resource(struct sdl_resource *resource, const void *settings)
{
	if (!((const struct voice_file *)settings)->customers)
		return;
	*resource = (struct sdl_resource){ .open = open_customers,
					   .close = close_customers,
					   .arg = (void *)(uintptr_t)settings };
}
