/* hash_table.h - what uthash lacks. */
#ifndef SIM_BASE_HASH_TABLE_H
#define SIM_BASE_HASH_TABLE_H

#include <stdlib.h>
#include <uthash.h>

/* Empties a table whose handles are named hh, and frees its entries. */
#define SIM_FREE_TABLE(table)                                                                      \
	do {                                                                                       \
		typeof(table) entry = (table), next;                                               \
                                                                                                   \
		HASH_CLEAR(hh, table);                                                             \
		for (; entry; entry = next) {                                                      \
			next = entry->hh.next;                                                     \
			free(entry);                                                               \
		}                                                                                  \
	} while (0)

#endif
