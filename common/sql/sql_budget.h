/* sql_budget: limits the time and memory that SQLite uses in the calling thread, and reuses its blocks.
 *
 * SQLite's progress handler is not called while a statement is compiled, nor between the operations
 * of one row, and its heap limit applies to the whole process. This module therefore wraps SQLite's
 * allocator when the program starts. Threads without a budget are not affected.
 */
#ifndef COMMON_SQL_SQL_BUDGET_H
#define COMMON_SQL_SQL_BUDGET_H

#include <stdbool.h>
#include <stdint.h>

enum sql_spent { SQL_SPENT_NOTHING, SQL_SPENT_TIME, SQL_SPENT_MEMORY };

void sql_budget_begin(int64_t time_ms, int64_t bytes);
/* While this is on, allocations beyond the budget fail, and SQLite returns SQLITE_NOMEM. */
void sql_budget_enforce(bool on);
/* What has run out, if anything. Once it has, the result does not change until sql_budget_end. */
enum sql_spent sql_budget_spent(void);
void sql_budget_end(void);

/* A stand-in for SQLite's lookaside, which Debian omits: small blocks that SQLite has freed. */
struct sql_spares {
	void **first[256]; /* for each multiple of 8 bytes */
	uint8_t n[256];
};

/* Makes the calling thread keep and reuse its blocks there, until it passes NULL. */
void sql_spares_use(struct sql_spares *spares);
void sql_spares_free(struct sql_spares *spares);

#endif
