/* Device descriptions. A login reads thousands, so each takes one narrow query. */
#include "common/db/db_message.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/phone_model.h"
#include "common/db/db_private.h"
#include "common/msg/clone.h"

#define LINE_OVERHEAD 3 /* tag and length of a packed line */

/* The columns of DB_S_DEVICE_INFO. */
enum {
	NAME,
	CLASS,
	MODEL,
	MODEL_NAME,
	PROTOCOL,
	ALLOWED,
	DN,
	PARTITION,
	DISPLAY,
	LINE_ALLOWED,
	MAX_CALLS,
	BUSY_TRIGGER,
	AUTO_ANSWER,
	LABEL,
	PICKUP_GROUP,
	PICKUP_PARTITION,
	LOGIN_USER
};

static char *copy(sqlite3_stmt *row, int column)
{
	return checked_strdup(db_query_text(row, column));
}

static char *copy_if_set(sqlite3_stmt *row, int column)
{
	return *db_query_text(row, column) ? copy(row, column) : NULL;
}

static char *copy_number(sqlite3_stmt *row, int column)
{
	return checked_strdup(e164_plain(db_query_text(row, column)));
}

static DeviceInfo *read_device(sqlite3_stmt *row)
{
	DeviceInfo *info = checked_malloc(sizeof(*info));
	int number = sqlite3_column_int(row, MODEL);
	const struct phone_model *model = phone_model((uint32_t)number);
	DeviceKind kind = db_device_kind(sqlite3_column_int(row, CLASS), number,
					 (enum db_protocol)sqlite3_column_int(row, PROTOCOL));

	device_info__init(info);
	info->name = copy(row, NAME);
	info->kind = kind == DEVICE_KIND__DEVICE_CTI_PORT      ? DEVICE_CLASS__PORT
		     : kind == DEVICE_KIND__DEVICE_ROUTE_POINT ? DEVICE_CLASS__ROUTE_POINT
							       : DEVICE_CLASS__PHONE;
	info->model = copy(row, MODEL_NAME);
	info->has_model_number = true;
	info->model_number = (uint32_t)number;
	info->has_sip = info->sip = kind == DEVICE_KIND__DEVICE_SIP_PHONE;
	info->restricted = !db_column_flag(row, ALLOWED) || kind == DEVICE_KIND__DEVICE_UNKNOWN ||
			   (info->sip && !(model && model->cti_over_sip));
	info->has_restricted = info->restricted;
	info->login_user = copy_if_set(row, LOGIN_USER);
	return info;
}

static LineInfo *read_line(sqlite3_stmt *row)
{
	LineInfo *line = checked_malloc(sizeof(*line));

	line_info__init(line);
	line->dn = copy_number(row, DN);
	line->partition = copy_if_set(row, PARTITION);
	line->display = copy_if_set(row, DISPLAY);
	line->has_restricted = line->restricted = !db_column_flag(row, LINE_ALLOWED);
	line->max_calls = (uint32_t)sqlite3_column_int(row, MAX_CALLS);
	line->busy_trigger = (uint32_t)sqlite3_column_int(row, BUSY_TRIGGER);
	line->auto_answer = (uint32_t)sqlite3_column_int(row, AUTO_ANSWER);
	line->has_max_calls = line->has_busy_trigger = true;
	line->has_auto_answer = line->auto_answer != 0;
	line->label = copy_if_set(row, LABEL);
	line->pickup_group =
		*db_query_text(row, PICKUP_GROUP) ? copy_number(row, PICKUP_GROUP) : NULL;
	line->pickup_partition = copy_if_set(row, PICKUP_PARTITION);
	return line;
}

static int query_info(struct db *db, const char *name, size_t bytes_max, DeviceInfo **info,
		      struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];
	sqlite3_stmt *row = db_bind(db, DB_S_DEVICE_INFO, "t", name);
	DeviceInfo *d = NULL;
	size_t bytes = 0;
	int rc;

	while (db_row(row, &rc)) {
		LineInfo *line = read_line(row);

		if (!d) {
			d = read_device(row);
			bytes = device_info__get_packed_size(d);
		}
		bytes += line_info__get_packed_size(line) + LINE_OVERHEAD;
		if (!*line->dn || bytes > bytes_max) {
			line_info__free_unpacked(line, NULL);
			continue;
		}
		d->line = checked_realloc(d->line, (d->n_line + 1) * sizeof(LineInfo *));
		d->line[d->n_line++] = line;
	}
	if (rc) {
		device_info__free_unpacked(d, NULL);
		return db_explain(db, err, "Cannot read a device", none);
	}
	*info = d;
	return d ? 0 : db_error_set(err, DB_ENOTFOUND, "There is no device '%s'.", name);
}

int db_device_info(struct db *db, const char *name, size_t bytes_max, DeviceInfo **info,
		   struct db_error *err)
{
	struct db_cached *c = db_cached(db, __func__, name);
	DeviceInfo *queried = NULL;
	int rc;

	if (c && c->complete && *(size_t *)c->parts[0] == bytes_max) {
		*info = msg_clone(c->parts[1]);
		return 0;
	}
	rc = query_info(db, name, bytes_max, &queried, err);
	*info = msg_clone(queried);
	if (!rc && c && !c->complete) {
		db_cached_add(c, db_cache_copy(&bytes_max, sizeof(bytes_max)));
		db_cached_add(c, msg_clone(queried));
		c->complete = true;
	}
	device_info__free_unpacked(queried, NULL);
	return rc;
}
