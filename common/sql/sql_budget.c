#include "common/sql/sql_budget.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <time.h>

/* After a refusal, SQLite needs some time and memory to roll back. It ignores the failure of some
 * allocations, so further ones are refused when this extension has been used up too. */
#define EXTENSION_MS	100
#define EXTENSION_BYTES (1 << 20)
#define SPARES_MAX	32 /* of one size */

struct budget {
	bool active, enforced;
	enum sql_spent spent;
	int64_t deadline_ms;
	int64_t bytes_left;
};

/* Every allocation reads this. In a shared library, the default model would call a function. */
static thread_local struct budget budget __attribute__((tls_model("initial-exec")));
static thread_local struct sql_spares *kept __attribute__((tls_model("initial-exec")));
static sqlite3_mem_methods heap; /* constant once main() runs */

static int64_t now_ms(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC_COARSE, &t);
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

static enum sql_spent exceeded(int64_t bytes)
{
	if (bytes > budget.bytes_left)
		return SQL_SPENT_MEMORY;
	return now_ms() > budget.deadline_ms ? SQL_SPENT_TIME : SQL_SPENT_NOTHING;
}

static bool refused(int64_t bytes)
{
	const enum sql_spent spent = budget.enforced ? exceeded(bytes) : SQL_SPENT_NOTHING;

	if (!spent)
		return false;
	if (!budget.spent)
		budget.spent = spent;
	budget.deadline_ms = now_ms() + EXTENSION_MS;
	budget.bytes_left = EXTENSION_BYTES;
	return true;
}

static void *allocate(int bytes)
{
	void *block;

	if (!budget.active)
		return heap.xMalloc(bytes);
	block = refused(bytes) ? NULL : heap.xMalloc(bytes);
	if (block)
		budget.bytes_left -= heap.xSize(block);
	return block;
}

static void *reallocate(void *block, int bytes)
{
	int before;

	if (!budget.active)
		return heap.xRealloc(block, bytes);
	before = heap.xSize(block);
	block = refused(bytes - before) ? NULL : heap.xRealloc(block, bytes);
	if (block)
		budget.bytes_left -= heap.xSize(block) - before;
	return block;
}

static void release(void *block)
{
	if (budget.active)
		budget.bytes_left += heap.xSize(block);
	heap.xFree(block);
}

#ifdef REHOME_SANITIZED
/* glibc's allocator, which AddressSanitizer does not intercept. SQLite's allocations take a third
 * of the time of a sanitizer run, so CI checks them in a sample of the test programs. */
void *plain_realloc(void *block, size_t size) __asm__("__libc_realloc");
void plain_free(void *block) __asm__("__libc_free");
#else
/* Unlike SQLite's own calls, these reach the pool of `rehome explore`. */
#define plain_realloc realloc
#define plain_free    free
#endif

static void *unchecked_reallocate(void *block, int bytes)
{
	int64_t *size =
		plain_realloc(block ? (int64_t *)block - 1 : NULL, sizeof(*size) + (size_t)bytes);

	if (!size)
		return NULL;
	*size = bytes;
	return size + 1;
}

static void *unchecked_allocate(int bytes)
{
	const size_t i = ((size_t)bytes + 7) / 8;
	void **block = kept && i < sizeof(kept->n) ? kept->first[i] : NULL;

	if (!block)
		return unchecked_reallocate(NULL, bytes);
	kept->first[i] = *block;
	kept->n[i]--;
	return block;
}

static int unchecked_size(void *block)
{
	return (int)((int64_t *)block)[-1];
}

static void unchecked_release(void *block)
{
	const size_t i = (size_t)unchecked_size(block) / 8;

	if (!kept || !i || i >= sizeof(kept->n) || kept->n[i] == SPARES_MAX) {
		plain_free((int64_t *)block - 1);
		return;
	}
	*(void ***)block = kept->first[i];
	kept->first[i] = block;
	kept->n[i]++;
}

void sql_spares_use(struct sql_spares *spares)
{
	kept = spares;
}

void sql_spares_free(struct sql_spares *spares)
{
	for (size_t i = 0; i < sizeof(spares->n); i++)
		for (void **block; (block = spares->first[i]); plain_free((int64_t *)block - 1))
			spares->first[i] = *block;
}

/* The allocator can be replaced only before SQLite's first use. */
__attribute__((constructor(101))) static void wrap_allocator(void)
{
	sqlite3_mem_methods wrapped;
	bool replace = true;

	if (sqlite3_config(SQLITE_CONFIG_GETMALLOC, &heap))
		abort();
#ifdef REHOME_SANITIZED
	replace = getenv("REHOME_TEST_UNCHECKED_SQLITE");
#endif
	if (replace) {
		heap.xMalloc = unchecked_allocate;
		heap.xRealloc = unchecked_reallocate;
		heap.xFree = unchecked_release;
		heap.xSize = unchecked_size;
	}
	wrapped = heap;
	wrapped.xMalloc = allocate;
	wrapped.xRealloc = reallocate;
	wrapped.xFree = release;
	if (sqlite3_config(SQLITE_CONFIG_MALLOC, &wrapped))
		abort();
}

void sql_budget_begin(int64_t time_ms, int64_t bytes)
{
	budget = (struct budget){ .active = true,
				  .deadline_ms = now_ms() + time_ms,
				  .bytes_left = bytes };
}

void sql_budget_enforce(bool on)
{
	budget.enforced = on;
}

enum sql_spent sql_budget_spent(void)
{
	if (budget.active && !budget.spent)
		budget.spent = exceeded(0);
	return budget.spent;
}

void sql_budget_end(void)
{
	budget = (struct budget){ 0 };
}
