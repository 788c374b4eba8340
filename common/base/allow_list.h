/*
 * allow_list.h - the configured destinations outside loopback that the user lets a cluster contact.
 *
 * Anybody may have written a database or a topology, so neither holds this list. It comes from the
 * user's commands, and ends with the cluster.
 */
#ifndef COMMON_BASE_ALLOW_LIST_H
#define COMMON_BASE_ALLOW_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "common/base/public_address.h"

#define ALLOW_LIST_MAX	 64
#define ALLOW_ENTRY_SIZE sizeof("255.255.255.255:65535")

/* Zeroed: nothing is allowed. An entry with port 0 stands for all ports of its address. */
struct allow_list {
	uint32_t n;
	struct public_address entry[ALLOW_LIST_MAX];
};

bool allow_list_covers(const struct allow_list *list, struct public_address destination);
/* Whether any port of that address is allowed. */
bool allow_list_has_host(const struct allow_list *list, uint32_t ip);
/* Returns false if the destination is new and the list is full. */
bool allow_list_add(struct allow_list *list, struct public_address destination);
/* Adds "192.0.2.20:5060,192.0.2.21". Returns 0, or -1 with an error message in why; the list is
 * then unchanged. */
int allow_list_parse(struct allow_list *list, const char *text, char *why, size_t why_size);
/* One entry, as allow_list_parse() reads it. Returns text. */
char *allow_entry_text(struct public_address entry, char text[ALLOW_ENTRY_SIZE]);

#endif
