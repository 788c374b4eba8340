/* db_site: the rows that say where pools, nodes and applications are, and the applications that start
 * with the cluster. sim/topology/site_read.c makes sites of them.
 *
 * The conventions are those of db.h. A string that is not configured is NULL, and what a reader
 * passes to its callback is valid until the callback returns. */
#ifndef COMMON_DB_DB_SITE_H
#define COMMON_DB_DB_SITE_H

#include "common/db/db.h"

#define DB_SRST_DEFAULT_GATEWAY "Use Default Gateway" /* an SRST reference that names no router */
#define DB_APPLICATION_NODES	10

struct db_pool {
	const char *name, *group;
	/* Its own or, if it has none, the most common one of its devices, provided that at least half
	 * of them have one. Never one of CUCM's built-in locations. */
	const char *location;
	const char *srst;	  /* the SRST reference, unless it is Disable */
	int connection_monitor_s; /* -1: the enterprise parameter */
};

struct db_node_place {
	const char *name;
	bool placed;	      /* somebody has said where it is */
	const char *location; /* NULL: the main site */
	const char *labels;   /* the names and descriptions of the server and its CallManager */
};

struct db_application {
	const char *name, *kind, *user;
	bool wrong_password; /* it logs in with a password that is not its user's */
	const char *config;
	const char *config_text; /* the contents of the file, if config is a path */
	const char *clock, *key, *location;
	bool autostart; /* if not, the row only gives the location of an application of that name */
	const char *ctimanagers[DB_APPLICATION_NODES];
	size_t ctimanagers_n;
};

/* These iterate in strcmp() order of the name. Hub_None, Phantom and Shadow are left out, unless a
 * topology has declared a site of that name. */
int db_each_location(struct db *db, int (*each)(void *arg, const char *name, bool declared),
		     void *arg, struct db_error *err);
int db_each_pool(struct db *db, int (*each)(void *arg, const struct db_pool *p), void *arg,
		 struct db_error *err);
int db_each_application(struct db *db, int (*each)(void *arg, const struct db_application *a),
			void *arg, struct db_error *err);
/* By node number. */
int db_each_node_place(struct db *db, int (*each)(void *arg, const struct db_node_place *n),
		       void *arg, struct db_error *err);

/* Call the writers within db_begin and db_commit. */

/* Adds a location, if it does not exist, and optionally marks it as a declared site. */
int db_add_site(struct db *db, const char *name, bool declared, struct db_error *err);
/* Sets the location, SRST reference and duration of a pool, and adds the reference if it is new. */
int db_place_pool(struct db *db, const struct db_pool *pool, struct db_error *err);
/* NULL removes the node's location. */
int db_place_node(struct db *db, const char *node, const char *location, struct db_error *err);
int db_add_application(struct db *db, const struct db_application *a, struct db_error *err);
int db_set_owner(struct db *db, const char *device, const char *userid, struct db_error *err);
/* Sets the media resource group list of a pool or, if `pool` is false, of a device. */
int db_set_media_list(struct db *db, bool pool, const char *name, const char *list,
		      struct db_error *err);
int db_set_enbloc(struct db *db, const char *phone, bool enbloc, struct db_error *err);
int db_require_mtp(struct db *db, const char *device, struct db_error *err);

#endif
