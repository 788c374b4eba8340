/* db_cluster: what a connection needs to know about the running cluster. */
#ifndef COMMON_DB_DB_CLUSTER_H
#define COMMON_DB_DB_CLUSTER_H

#include <stdbool.h>

struct db;
struct db_user;

#define DB_DIRECTORY_SERVERS 3 /* at most */
#define DB_DIRECTORY_LOST    DB_DIRECTORY_SERVERS

struct db_cluster {
	int number;   /* the SQL function ifx_address() puts it into 127.c.0.N, unless it is 0 */
	char key[33]; /* for db_session_password: the token of the run; empty in a simulation */
	/* The directory servers that the node of the present request tries in vain before it reaches one,
	 * or DB_DIRECTORY_LOST if it reaches none. */
	unsigned directory_skipped;
};

/* The connection's settings, for reading and writing. They are zero at first. */
struct db_cluster *db_cluster(struct db *db);
/* Whether the user's password cannot be checked now (DIR-02). Every login asks this first, and does not
 * count the attempt as a wrong password. It does not apply to PINs. */
bool db_directory_unreachable(const struct db *db, const struct db_user *user);

#endif
