/* db_message.h - what the database says, as messages of the programs: for those who serve it (Db,
 * CTIDbAccess).
 *
 * Use for a device: db_device_by_name, db_device_config_make, send `config->message`,
 * db_device_config_free. The message borrows its texts from `dev`, which has to outlive it.
 */
#ifndef COMMON_DB_DB_MESSAGE_H
#define COMMON_DB_DB_MESSAGE_H

#include "common/db/db.h"
#include "common/msg/messages.h"

/* What a code of db.h (0 or negative; lists: a count or negative) is in an answer. */
DbResult db_result(int rc);

/* Can the database (NULL: there is none) be read? Opening has checked that it is ours. The answer
 * borrows err's text. */
void db_init_answer(struct db *db, DbInitRes *res, struct db_error *err);

struct db_device_config {
	DeviceConfig message;
	uint32_t group[DB_GROUP_MAX];
	LineConfig *lines;
	LineConfig **line_list;
	char *(*css)[2];
	DialRule *dial_rules;
	DialRule **dial_rule_list;
};

/* What is said of a device whose message does not fit into a signal. */
#define DB_DEVICE_TOO_LONG "its lines are more than a signal holds: take some of them away"
void db_device_config_make(struct db_device_config *config, struct db_device *dev);
void db_device_config_free(struct db_device_config *config);

/* A route or translation pattern. The messages point into the struct. */
struct db_pattern_config {
	NumberConfig number;
	PatternConfig pattern;
	struct db_pattern row;
};
void db_pattern_config_make(struct db_pattern_config *config, const struct db_pattern *row);

/* The calling search spaces of a line in the order in which they count: the line's own, then the
 * device's; on CTI ports and route points the other way round. Empty ones are left out. Returns how
 * many there are. */
size_t db_css_order(char *css[2], DeviceKind kind, char *of_line, char *of_device);

/* What kind a device of that class, model and protocol is. */
DeviceKind db_device_kind(int device_class, int model, enum db_protocol protocol);

/* Describes a device for applications. Lines that would make the packed description larger than
 * bytes_max are omitted. After success, free *info with free(). */
int db_device_info(struct db *db, const char *name, size_t bytes_max, DeviceInfo **info,
		   struct db_error *err);

/* One page for each line group, enabled hunt list and hunt pilot. All pages say that more follow. */
int db_each_hunt_page(struct db *db, void (*each)(void *arg, const DbNumbersRes *page), void *arg,
		      struct db_error *err);
/* The same for each outside phone, trunk, route group and route list. */
int db_each_sip_page(struct db *db, void (*each)(void *arg, const DbNumbersRes *page), void *arg,
		     struct db_error *err);
/* The same for media resources, their lists, and the media settings of devices. */
int db_each_media_page(struct db *db, void (*each)(void *arg, const DbNumbersRes *page), void *arg,
		       struct db_error *err);

#endif
