/*
 * topology_mistake.h - collects the mistakes of a topology, so that one run reports all of them.
 *
 *	struct topology_mistakes m = { .path = t->path, .source = t->source };
 *
 *	for (size_t i = 0; i < t->gateways_n; i++)
 *		if (topology_enter(&m, "gateways", t->gateways[i].name, i + 1) && store(i, &e) < 0)
 *			topology_refused(&m, NULL, &e);
 *	return topology_mistakes_end(&m, err);
 *
 * Lines are looked up only when there is a mistake. Strings are borrowed until the end, except
 * words and messages.
 */
#ifndef SIM_TOPOLOGY_TOPOLOGY_MISTAKE_H
#define SIM_TOPOLOGY_TOPOLOGY_MISTAKE_H

#include "sim/base/error.h"
#include "sim/topology/topology_outline.h"

#define TOPOLOGY_MISTAKES_MAX 200 /* collecting stops there */
#define TOPOLOGY_HINTS_MAX    20 /* later mistakes suggest no name, because that searches all names */

struct topology_entry {
	const char *section; /* "phones"; NULL at the top level of the file */
	const char *name;    /* NULL if unknown */
	size_t position;     /* in a list, from 1; 0 in a map, or if unknown */
};

struct topology_mistakes {
	const char *path, *source;
	bool first_only;	     /* stop after one mistake */
	bool stopped;		     /* no further entry is processed */
	struct topology_entry entry; /* the current one */
	bool faulty;		     /* it has a mistake */
	struct topology_mistake *items;
	size_t n;
	struct outline outline;
};

/* Makes an entry the current one. Returns false if it already has a mistake, or if collecting has
 * stopped. */
bool topology_enter(struct topology_mistakes *m, const char *section, const char *name,
		    size_t position);
/* Adds a mistake to the current entry, on the line of `word` if the entry has that. The word may be
 * NULL. Returns -1. */
int topology_mistake(struct topology_mistakes *m, const char *word, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* The same for a database error. After an earlier mistake, a missing object is not reported, because
 * it may be the faulty entry. A storage failure stops collecting. */
int topology_refused(struct topology_mistakes *m, const char *word, const struct db_error *e);
/* Marks the latest mistake as a reference to a device or number, which a faulty entry may define. */
void topology_lacks_device(struct topology_mistakes *m);
/* Adds a finding of data_check.h, which explains the other mistakes of the entry on its line. */
void topology_finding(struct topology_mistakes *m, int line, const char *word, const char *text);

/* Frees the mistakes. Returns 0 if there were none. Otherwise returns -1, and sets a SIM_USAGE error
 * that has a line "PATH:LINE: message" for each, sorted and cut to fit. */
int topology_mistakes_end(struct topology_mistakes *m, struct sim_error *err);

#endif
