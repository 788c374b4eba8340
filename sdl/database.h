/*
 * database.h - the cluster's database as the resource of a program's served types.
 *
 *	struct sdl_database place = { .writes = true };
 *	sdl_database_resource(&spec.resource, &place, "RUN/cluster.db", CM_DEVICE_MANAGER);
 *
 * The served types then get a `struct db *`. What others change in the file is told to instance 1
 * of the notified type, one DbChangeNotify per changed row (USR-07).
 */
#ifndef SDL_DATABASE_H
#define SDL_DATABASE_H

#include "common/db/db.h"
#include "sdl/program.h"

#define SDL_DATABASE_FILE "cluster.db" /* in the directory of a run */
/* There too, with a node's number: a symbolic link to the replica that the node uses instead. */
#define SDL_REPLICA_LINK "replica-%u"
/* Likewise: it exists while the node skips directory servers. Its target is their number. */
#define SDL_NO_DIRECTORY_LINK  "no-directory-%u"
#define SDL_DATABASE_PATH_SIZE 512

/* The caller's, for the life of the program. */
struct sdl_database {
	char path[SDL_DATABASE_PATH_SIZE];
	char file[SDL_DATABASE_PATH_SIZE]; /* the one that is open: path, or a replica */
	uint8_t node;
	const char *token; /* of the cluster, or NULL; borrowed */
	int64_t base;	   /* db_replica_base of the database in use */
	bool writes;	 /* set by the caller first: some of its served types write, if they may */
	int64_t version; /* db_data_version when last looked */
	int64_t change;	 /* the last change told */
	bool caught_up;	 /* it has left a replica, and has told no change since */
	struct db *read; /* open since the parameters were; the database thread takes it */
};

void sdl_database_resource(struct sdl_resource *resource, struct sdl_database *place,
			   const char *path, uint8_t notify_type);

/* The parts, for hosts that open the database in another way: marks what there is as told... */
void sdl_database_begin(struct sdl_database *place, struct db *db);
/* ...continues with another database, a replica or the shared one... */
void sdl_database_switch(struct sdl_database *place, struct db *db);
/* ...and tells what has been changed since. */
void sdl_database_tell(struct sdl_database *place, struct db *db, struct sdl_answer *a);

/* The file that a node uses now: its replica if it has one (the result is then true), or `shared`. */
bool sdl_database_file(const char *shared, uint8_t node, char file[SDL_DATABASE_PATH_SIZE]);
/* The value of db_cluster.directory_skipped for a node that uses that file. */
unsigned sdl_directory_skipped(const char *shared, uint8_t node);

struct sdl_real_options;
/* All of it for a program of the real host: the database of its run directory is its resource, and
 * the parameters in it are its own. place lasts as long as the process. 0, or -1 with one sentence in why:
 * no such file, not a database of ours, of another version. */
int sdl_database_of_run(struct sdl_real_options *options, struct sdl_database *place,
			uint8_t notify_type, char *why, size_t why_size);

/* Puts the cluster's service and enterprise parameters into params, those of node over clusterwide
 * ones. A value that its parameter does not take is left out. 0, or a negative db_code with err. */
int sdl_database_params(struct db *db, uint8_t node, struct param_set *params,
			struct db_error *err);

#endif
