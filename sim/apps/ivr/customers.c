#include "sim/apps/ivr/customers.h"

#include <stdlib.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"

/* ---- outside the program ------------------------------------------------------------- */

static void read_row(sqlite3_stmt *row, CustomerRecord *r)
{
	int n = sqlite3_column_count(row);

	r->names = checked_calloc((size_t)n, sizeof(*r->names));
	r->values = checked_calloc((size_t)n, sizeof(*r->values));
	for (int i = 0; i < n; i++) {
		const char *value = (const char *)sqlite3_column_text(row, i);

		r->names[r->n_names] = (char *)(uintptr_t)sqlite3_column_name(row, i);
		r->values[r->n_names++] = (char *)(uintptr_t)(value ? value : "");
	}
	r->n_values = r->n_names;
	r->found = true;
}

static void serve(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	const CustomerQuery *q = request->msg;
	struct customers *c = resource;
	CustomerRecord r = CUSTOMER_RECORD__INIT;
	int result;

	r.call = q->call;
	sqlite3_bind_text(c->by_number, 1, q->number, -1, SQLITE_STATIC);
	result = sqlite3_step(c->by_number);
	if (result == SQLITE_ROW)
		read_row(c->by_number, &r);
	else if (result != SQLITE_DONE)
		r.error = (char *)(uintptr_t)sqlite3_errmsg(c->db);
	sdl_answer(a, SIG_CustomerRecord, &r);
	free(r.names);
	free(r.values);
	sqlite3_reset(c->by_number);
}

const struct sdl_type ivr_customers = {
	.name = "Customers",
	.number = IVR_CUSTOMERS,
	.serve = serve,
};
