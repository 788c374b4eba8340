#include "sim/apps/ivr/customers.h"

#include "common/msg/messages.h"

#define COLUMNS_MAX 20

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
