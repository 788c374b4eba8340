/* private.h - the state of a management service, for the files of this folder. */
#ifndef SIM_MANAGE_BASE_PRIVATE_H
#define SIM_MANAGE_BASE_PRIVATE_H

#include <pthread.h>
#include <stdatomic.h>

#include "common/sql/sql_budget.h"
#include "sdl/database.h"
#include "sim/manage/base/call.h"

#define MANAGE_SERVICES_MAX 16

/* A database connection, with what has been read through it since the last change. */
struct manage_connection {
	struct manage_connection *next;
	struct db *db;
	char file[SDL_DATABASE_PATH_SIZE]; /* of db: the shared database or the node's replica */
	struct admin admin;
	int64_t version, own_changes;
	struct param_set params;
	struct db_user user; /* the latest; its userid is "" if there is none */
	unsigned rights;
	unsigned damage; /* the bits of db_break that are in effect */
	struct sql_spares spares;
};

/* The times of the requests of the last minute, oldest first. */
struct manage_window {
	int64_t *times;
	size_t first, n, room;
};

struct manage {
	struct manage_options options;
	void *states[MANAGE_SERVICES_MAX];
	struct manage_access *access;
	atomic_uint damage;

	pthread_mutex_t lock; /* for the rest */
	pthread_cond_t returned;
	struct manage_connection *idle;
	unsigned connections;
	struct manage_window windows[PARAM_IDS];
};

/* connection.c. Waits for a connection if all are in use. Returns NULL with *err. */
struct manage_connection *manage_connection_take(struct manage *m, struct db_error *err);
/* Moves a connection from the node's replica to the shared database. */
int manage_connection_to_publisher(struct manage *m, struct manage_connection *c,
				   struct db_error *err);
void manage_connection_return(struct manage *m, struct manage_connection *c);
void manage_connections_close(struct manage *m);

/* access.c */
struct manage_access *manage_access_new(void);
void manage_access_free(struct manage_access *access);
/* Sets the call's user from its credentials or its cookie, if it has any. Returns false if it has
 * written a refusal. */
bool manage_authenticate(struct manage_call *call, bool required);

#endif
