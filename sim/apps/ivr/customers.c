#include "sim/apps/ivr/customers.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "common/msg/messages.h"
#include "sim/base/blank.h"
#include "sim/base/data.h"
#include "sim/base/places.h"

#define COLUMNS_MAX 20
#define BUSY_MS	    1000

struct customers {
	sqlite3 *db;
	sqlite3_stmt *by_number;
};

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

/* "customers": sim/applications/customers.sql. */
static bool find(const char *file, char path[PATH_MAX])
{
	char below[PATH_MAX], installed[PATH_MAX];

	snprintf(path, PATH_MAX, "%s", file);
	if (strchr(file, '/') || strchr(file, '.'))
		return true;
	snprintf(below, sizeof(below), "sim/applications/%s.sql", file);
	snprintf(installed, sizeof(installed), "applications/%s.sql", file);
	return sim_place(path, PATH_MAX, below, installed);
}

static bool load(struct customers *c, const char *path, char *why, size_t why_size)
{
	struct sim_error err;
	char *text, *message = NULL;
	bool done;

	if (!ends_in(path, ".sql")) {
		done = sqlite3_open_v2(path, &c->db, SQLITE_OPEN_READONLY, NULL) == SQLITE_OK;
		if (!done)
			snprintf(why, why_size, "%s: %s", path, sqlite3_errmsg(c->db));
		return done;
	}
	text = sim_data_file(path, "database of customers", &err);
	if (!text) {
		snprintf(why, why_size, "%s", err.text);
		return false;
	}
	sim_blank_normalize(text, strlen(text), SIM_SYNTAX_SQL);
	done = sqlite3_open(":memory:", &c->db) == SQLITE_OK &&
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
	char path[PATH_MAX];

	if (!c)
		abort();
	if (!find(arg, path)) {
		snprintf(why, why_size,
			 "customers = \"%s\": there is no sim/applications/%s.sql here or above; "
			 "give "
			 "its path",
			 (const char *)arg, (const char *)arg);
	} else if (load(c, path, why, why_size)) {
		sqlite3_busy_timeout(c->db, BUSY_MS);
		if (sqlite3_prepare_v2(c->db, sql, -1, &c->by_number, NULL) == SQLITE_OK)
			return c;
		snprintf(why, why_size,
			 "%s: %s; it needs a table or view customer with a column number", path,
			 sqlite3_errmsg(c->db));
	}
	close_customers(c);
	return NULL;
}

void ivr_customers_resource(struct sdl_resource *resource, const char *file)
{
	*resource = (struct sdl_resource){ .open = open_customers,
					   .close = close_customers,
					   .arg = (void *)(uintptr_t)file };
}

/* ---- outside the program ------------------------------------------------------------- */

static void read_row(sqlite3_stmt *row, CustomerRecord *r, char *names[], char *values[])
{
	int n = sqlite3_column_count(row);

	r->names = names;
	r->values = values;
	for (int i = 0; i < n && r->n_names < COLUMNS_MAX; i++) {
		const char *value = (const char *)sqlite3_column_text(row, i);

		names[r->n_names] = (char *)(uintptr_t)sqlite3_column_name(row, i);
		values[r->n_names++] = (char *)(uintptr_t)(value ? value : "");
	}
	r->n_values = r->n_names;
	r->found = true;
}

static void serve(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	const CustomerQuery *q = request->msg;
	struct customers *c = resource;
	CustomerRecord r = CUSTOMER_RECORD__INIT;
	char *names[COLUMNS_MAX], *values[COLUMNS_MAX];
	int result;

	r.call = q->call;
	sqlite3_bind_text(c->by_number, 1, q->number, -1, SQLITE_STATIC);
	result = sqlite3_step(c->by_number);
	if (result == SQLITE_ROW)
		read_row(c->by_number, &r, names, values);
	else if (result != SQLITE_DONE)
		r.error = (char *)(uintptr_t)sqlite3_errmsg(c->db);
	sdl_answer(a, SIG_CustomerRecord, &r);
	sqlite3_reset(c->by_number);
}

const struct sdl_type ivr_customers = {
	.name = "Customers",
	.number = IVR_CUSTOMERS,
	.serve = serve,
};
