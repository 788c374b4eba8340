/*
 * impact.h - what a change does to the CallManagers of devices, and to assumed sites.
 *
 *	struct admin_placement *before = admin_placement_read(db);
 *	... any change ...
 *	admin_impact_find(&impact, &before, db, options, running);
 *
 * The result is advice, so a database that cannot be read gives an empty one instead of an error.
 */
#ifndef SIM_ADMIN_IMPACT_H
#define SIM_ADMIN_IMPACT_H

#include <stdio.h>

#include "common/base/name_list.h"

struct db;

/* An SQL condition on the table device: phones, ports, voice mail ports and route points. */
#define ADMIN_REGISTERS "tkclass IN (1, 8, 10)"

/* The CallManagers that each device is configured to use at one moment. */
struct admin_placement;

struct admin_impact {
	size_t waiting;		 /* devices whose new CallManagers apply only after a reset */
	struct name_list resets; /* the commands that reset them */
	struct name_list devices, pools, groups; /* what those commands name */
	char *note;				 /* both as a message; NULL if no device waits */
	/* Of groups in which a device has lost its last CallManager, and of assumed sites that differ. */
	struct name_list warnings;
};

/* NULL if the database cannot be read. */
struct admin_placement *admin_placement_read(struct db *db);
void admin_placement_destroy(struct admin_placement **placement);

/* Compares the database with *before, which may be NULL, and destroys that. options selects the
 * database in the suggested commands: "", " --cluster NAME" or " --database FILE". Devices wait only
 * in a running cluster. */
void admin_impact_find(struct admin_impact *impact, struct admin_placement **before, struct db *db,
		       const char *options, bool running);
void admin_impact_print(const struct admin_impact *impact, FILE *out);
void admin_impact_free(struct admin_impact *impact);

#endif
