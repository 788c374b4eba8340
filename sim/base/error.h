/* error.h - error messages with their exit status. */
#ifndef SIM_BASE_ERROR_H
#define SIM_BASE_ERROR_H

#include <stdbool.h>

struct db_error;

/* Exit statuses. */
enum sim_exit {
	SIM_PASSED = 0,
	SIM_FAILED = 1,
	SIM_USAGE = 2,	 /* usage or input error: nothing was started */
	SIM_UNKNOWN = 3, /* run, but not judgeable */
};

struct sim_error {
	int status; /* enum sim_exit */
	char text[3000];
	char culprit[128]; /* the offending word as the user gave it, or "" */
};

/* These fill *err and return -1. */
int sim_fail(struct sim_error *err, enum sim_exit status, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Reports a database error, prefixed with `who` unless that is NULL. The status is SIM_USAGE if the
 * user can fix the input, and SIM_FAILED for a storage failure. */
int sim_fail_db(struct sim_error *err, const char *who, const struct db_error *e);
/* Reports a usage error caused by the word `culprit`. */
int sim_blame(struct sim_error *err, const char *culprit, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Whether the error is one of the storage, and not of the input. */
bool sim_storage_failed(const struct db_error *e);
/* Appends to the message, as far as it fits. */
void sim_error_append(struct sim_error *err, const char *text);

#endif
