/*
 * call.h - one request to a management service, as its handler sees it.
 *
 * Handlers run concurrently and may block. Each has its own database connection. A service protects
 * its own state with its own mutex. The response is sent after the handler has returned, so a slow
 * client holds no lock and no transaction.
 */
#ifndef SIM_MANAGE_BASE_CALL_H
#define SIM_MANAGE_BASE_CALL_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

#include "common/base/param.h"
#include "sim/admin/object.h"
#include "sim/manage/base/manage.h"

#define MANAGE_HTML	  "text/html; charset=utf-8"
#define MANAGE_TOKEN_SIZE 33

/* What the roles of a user's groups permit. */
enum manage_right {
	MANAGE_AXL_READ = 1 << 0,
	MANAGE_AXL_WRITE = 1 << 1,
	MANAGE_MONITOR = 1 << 2, /* RisPort, PerfMon, and service status */
	MANAGE_CONTROL = 1 << 3, /* starting, stopping and activating services */
	MANAGE_PAGES_READ = 1 << 4,
	MANAGE_PAGES_WRITE = 1 << 5,
	MANAGE_PROXY = 1 << 6, /* logging other users in to phones */
};

struct node_logs;
struct sim_login_request;

struct manage_call {
	struct manage *manage;
	struct manage_connection *connection;
	const struct manage_options *options;
	const struct manage_request *request;
	void *state; /* from the service's open */
	struct db *db;
	struct admin *admin; /* on db; it has no warnings when the handler starts */
	const struct param_set *params;
	char user[DB_NAME];	       /* "" if nobody is logged in */
	unsigned rights;	       /* enum manage_right */
	char token[MANAGE_TOKEN_SIZE]; /* the session's secret for forms, against CSRF */
	/* The response. The status is 200 and the type is ENVELOPE_TYPE until they are changed. */
	struct manage_reply *reply;
	FILE *out;
};

struct manage_service {
	const char *path; /* serves this path and all below it */
	/* A user needs one of these rights; others get 401 or 403 before the handler is called. With
	 * 0, the handler is always called and checks call->rights itself. */
	unsigned rights;
	const char *wsdl; /* served for GET, or NULL */
	void (*handle)(struct manage_call *call);
	void *(*open)(void); /* optional */
	void (*close)(void *state);
};

/* ---- the response ---- */
/* Discards what has been written to call->out. */
void manage_restart(struct manage_call *call);
/* Adds a header. The name is borrowed. */
void manage_header(struct manage_call *call, const char *name, const char *value);
/* Replaces the response by a short HTML page with that status. */
void manage_refuse(struct manage_call *call, unsigned status, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* ---- access ---- */
/* Whether the user has one of the rights. If not, the response becomes a 403 that names the role. */
bool manage_require(struct manage_call *call, unsigned rights);
/* Reads the rights of the logged-in user again, including the effect of uncommitted changes. Returns 0,
 * or a negative db_code with *err. */
int manage_read_rights(struct manage_call *call, unsigned *rights, struct db_error *err);
/* The name of a standard user group that grants the right, for error messages. */
const char *manage_group_for(enum manage_right right);
/* Starts a session and sets its cookie. Returns NULL, or an error message for the user. */
const char *manage_login(struct manage_call *call, const char *user, const char *password);
/* The same for credentials that come with every request. The response gets no cookie. */
const char *manage_identify(struct manage_call *call, const char *user, const char *password,
			    struct db_error *err);
void manage_logout(struct manage_call *call);
/* Checks another user's password or PIN, subject to the login throttle. Returns 1 if it is right, 0 if it is
 * wrong, or a negative db_code with *err. */
int manage_check_password(struct manage_call *call, const char *user, const char *password,
			  bool pin, struct db_error *err);
/* Counts a request against a parameter that gives the requests per minute on this node. Returns
 * false, and does not count it, if the limit has been reached. */
bool manage_within_rate(struct manage_call *call, enum param_id limit);

/* ---- the cluster ---- */
int64_t manage_now(const struct manage_call *call);
/* Runs a command of the cluster. args is a JSON object or NULL, and is consumed. Returns the
 * command's output, which the caller frees, or NULL with *err. */
char *manage_command(struct manage_call *call, const char *verb, json_t *args,
		     struct sim_error *err);
/* Prepares a zeroed list of this node's logs for node_logs_open. Returns 0, or -1 with *err. */
int manage_logs(struct manage_call *call, struct node_logs *logs, struct sim_error *err);
/* The stored name of an end user, ignoring case; "" if there is none. */
int manage_end_user(struct manage_call *call, const char *name, char user[DB_NAME],
		    struct db_error *err);
/* The seconds in a text that may be NULL or empty, or -1. */
int64_t manage_login_duration(const char *text);
/* Logs a user in or out on this node. Returns an enum sim_login_code, with err->text unless it is 0. */
int manage_phone_login(struct manage_call *call, const struct sim_login_request *r,
		       struct db_error *err);
/* Runs `change` in one transaction, which is committed only if it returns 0, and then waits until the
 * cluster has been notified. As in CUCM, this needs the publisher: if this node cannot reach it, the
 * result is DB_EREADONLY. A stale node writes to the publisher's database, which replaces call->db
 * for the rest of the request. Returns 0, or a negative db_code with *err. */
int manage_write(struct manage_call *call,
		 int (*change)(struct manage_call *, void *, struct db_error *), void *arg,
		 struct db_error *err);

#endif
