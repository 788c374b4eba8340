/*
 * ledger.h - proves that `rehome apply` has changed only what it has listed.
 *
 * SQLite's session extension gives the net change of each row. It must be one of these:
 *
 * - bookkeeping (schema.c);
 * - the row of an object that is listed as added or removed, or one that refers to such a row;
 * - a column or part (sim/admin/model/part.def) of a field that is listed as changed;
 * - the row of a member that such a field gains or loses.
 */
#ifndef SIM_TOOLS_TEXT_LEDGER_H
#define SIM_TOOLS_TEXT_LEDGER_H

#include "sim/admin/model/model.h"

struct ledger;

/* Call it in a transaction. A failure is kept for ledger_check. */
struct ledger *text_ledger_new(struct admin *a);
void text_ledger_destroy(struct ledger **ledger);
/* Enters a change of these fields, before it is made. Borrows the objects; NULL is as in text_writing. */
void ledger_list(struct ledger *l, const struct text_object *have, const struct text_object *want,
		 uint64_t fields);
/* Returns 0, or -1 with a message that names the other changes. */
int ledger_check(struct ledger *l, const char *file, struct sim_error *err);

#endif
