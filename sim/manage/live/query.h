/* query.h - the supervisor's `live` command, as the management services use it. */
#ifndef SIM_MANAGE_LIVE_QUERY_H
#define SIM_MANAGE_LIVE_QUERY_H

#include "sim/manage/base/call.h"

#include "sim/base/json_text.h"

/* Joins the device d that has the line m now. During a login, a phone has the lines of the profile. */
#define LIVE_LINE_DEVICE                                                                           \
	" LEFT JOIN rehomelogin g ON g.fkprofile = m.fkdevice JOIN device d ON d.pkid = "          \
	"coalesce(g.pkid, m.fkdevice) AND NOT EXISTS (SELECT 1 FROM rehomelogin WHERE pkid = "     \
	"m.fkdevice)"

/* Returns {"nodes": [...], "rows": [...]}, or NULL with *err. The filter is consumed. A list of
 * device names may have any length. */
json_t *live_ask(struct manage_call *call, const char *table, json_t *filter,
		 struct sim_error *err);

long long live_number(const json_t *object, const char *key);

/* Gets the text of a row's columns: at most 4, with "" for NULL. */
typedef void live_row(void *arg, const char *const *columns);
/* Runs a statement. parameter is the value of ?1, or NULL. These return -1 with *err. */
int live_each_row(struct manage_call *call, const char *sql, const char *parameter, live_row *each,
		  void *arg, struct sim_error *err);
/* The device, number and partition of each line with that number, or of all lines if it is NULL. A
 * number that starts with + has no backslash. */
int live_each_line(struct manage_call *call, const char *number, live_row *each, void *arg,
		   struct sim_error *err);

#endif
