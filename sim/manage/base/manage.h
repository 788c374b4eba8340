/*
 * manage.h - the management service of one node, without its HTTP server.
 *
 * The management program passes it requests from many threads at once. Tests pass it requests
 * directly, with a simulated cluster behind `ask`. The services are in sim/manage/services.c; their
 * handlers use call.h.
 */
#ifndef SIM_MANAGE_BASE_MANAGE_H
#define SIM_MANAGE_BASE_MANAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/error.h"

#define MANAGE_BODY_MAX	   (2u << 20)
#define MANAGE_HEADERS_MAX 4

struct db;
struct manage;
struct manage_call;
struct manage_service;
struct sim_host;

struct manage_options {
	const struct manage_service *const *services; /* ends with NULL */
	uint8_t node, cluster;			      /* cluster 0 means 1 */
	const char *address;			      /* "https://127.1.0.2:8443" */
	const char *database;	    /* the file, which is opened once for each concurrent request */
	struct db *db;		    /* instead of that, for one thread: a borrowed connection */
	const char *dir;	    /* the run directory, or NULL */
	struct sim_host *simulated; /* instead of that, for the logs */
	const char *keys;	    /* the directory of keys, or NULL */
	int speed;
	bool exposed; /* the cluster runs with --listen, and so refuses default passwords */
	/* Sends one request of sim/verb/control.h to the cluster. Returns the allocated response, or
	 * NULL if there is none. */
	char *(*ask)(void *arg, const char *line);
	int64_t (*now)(void *arg); /* monotonic, in nanoseconds */
	void *arg;
};

/* Absent headers are NULL. */
struct manage_request {
	const char *method; /* HEAD is passed as GET */
	const char *path;   /* decoded */
	const char *query;  /* after the ?, not decoded; NULL if there is no ? */
	const char *body;   /* followed by a zero byte */
	size_t body_n;
	const char *authorization, *cookie, *content_type, *soap_action;
	uint32_t ip; /* of the client */
};

struct manage_reply {
	unsigned status;
	const char *type;
	char own_type[160]; /* room for a type that is not constant */
	char *body;
	size_t body_n;
	struct {
		const char *name;
		char *value;
	} headers[MANAGE_HEADERS_MAX];
};

/* The options' strings are borrowed while it lives. Returns NULL with *err. */
struct manage *manage_new(const struct manage_options *options, struct sim_error *err);
void manage_destroy(struct manage **manage);

/* Always fills the reply; free it with manage_reply_free. May block. */
void manage_handle(struct manage *manage, const struct manage_request *request,
		   struct manage_reply *reply);
void manage_reply_free(struct manage_reply *reply);

struct manage_credentials {
	uint32_t ip; /* of the client */
	const char *user, *password;
};

/* For protocols other than HTTP: checks the credentials, subject to the login throttle, and calls `run`
 * as that user. Returns its result, or -1 with *err, whose status is SIM_UNKNOWN if the credentials
 * cannot be checked. May block. */
int manage_run(struct manage *manage, const struct manage_credentials *credentials,
	       int (*run)(struct manage_call *call, void *arg, struct sim_error *err), void *arg,
	       struct sim_error *err);
/* The time of the options' `now`. */
int64_t manage_clock(const struct manage *manage);

/* Whether the cluster has a device profile; false if the database cannot be read. May block. */
bool manage_has_profiles(struct manage *manage);

/* Applies the bits of db_break to all connections. */
void manage_damage(struct manage *manage, unsigned how);

#endif
