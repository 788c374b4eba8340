/*
 * node_logs.h - a node's SDL traces, alarms and call detail records, as the files of CUCM's activelog.
 *
 * The files are not stored under these names. Each is produced on request from an event log, the
 * alarm log or a CDR file. Clients choose from this list, so their input never becomes a path.
 */
#ifndef SIM_HOST_NODE_LOGS_H
#define SIM_HOST_NODE_LOGS_H

#include <stdint.h>
#include <time.h>

#include "common/base/alarm_level.h"
#include "common/db/db.h"
#include "sim/host/host.h"

#define NODE_LOGS_ROOT	   "/var/log/active/"
#define NODE_LOG_PATH_SIZE 160

enum node_log_kind {
	NODE_LOG_CALLMANAGER,
	NODE_LOG_CTIMANAGER,
	NODE_LOG_CDR,		 /* has not reached the publisher */
	NODE_LOG_CDR_REPOSITORY, /* only on the publisher */
	NODE_LOG_ALARMS,
	NODE_LOG_ENDPOINT_ALARMS,
	NODE_LOG_KINDS
};

struct node_log {
	enum node_log_kind kind;
	char path[NODE_LOG_PATH_SIZE]; /* below NODE_LOGS_ROOT */
	time_t first, last;	       /* the period that it covers */
	/* Private: where its content is. */
	const struct sdl_record *record;
	uint64_t from, to, number;
	const char *text;
};

/* Set the first group of fields, and zero the rest. */
struct node_logs {
	const char *dir;	    /* the run directory, or NULL for a simulation */
	struct sim_host *simulated; /* if there is no directory */
	char name[DB_NAME];
	uint8_t node;
	bool publisher;
	enum alarm_level level;

	struct node_log *logs; /* sorted by path */
	size_t n;
	time_t now;

	int64_t epoch_ns;
	struct sdl_record **attached;
	size_t attached_n;
	char *alarms[2]; /* the two syslog files */
};

/* Lists the logs. With a directory, any thread or process may call it. Returns 0, or -1 with *err;
 * close the list in either case. */
int node_logs_open(struct node_logs *l, struct sim_error *err);
void node_logs_close(struct node_logs *l);

/* The content, followed by a zero byte; the caller frees it. Returns NULL with *err. */
char *node_log_text(const struct node_logs *l, const struct node_log *log, size_t *size,
		    struct sim_error *err);
/* Its length in bytes, which for a trace takes as long to find as its content. */
size_t node_log_size(const struct node_logs *l, const struct node_log *log);

#endif
