/* srst.h - an SRST router is a CallManager program with a node number above those of the cluster. */
#ifndef COMMON_BASE_SRST_H
#define COMMON_BASE_SRST_H

#include <stdbool.h>

#define SRST_NODE_FIRST 21
#define SRST_NODE_LAST	61
/* This one serves all sites that have no router of their own. It is reachable from each of them, and
 * keeps their numbers in separate partitions. */
#define SRST_NODE_SHARED SRST_NODE_LAST

/* The partition of a site at the shared router, by its number. */
#define SRST_PARTITION "site%u"

static inline bool srst_is_router(unsigned node)
{
	return node >= SRST_NODE_FIRST && node <= SRST_NODE_LAST;
}

#endif
