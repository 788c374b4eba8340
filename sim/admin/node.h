/* node.h - nodes, services on them, CallManager groups and parameters: what is not one plain row. */
#ifndef SIM_ADMIN_NODE_H
#define SIM_ADMIN_NODE_H

#include "sim/admin/object.h"

int admin_node_before(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_node_add(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_node_place(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_node_remove(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_service_change(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_pool_check(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_group_check(struct admin *a, struct admin_object *o, struct db_error *err);

/* parameter.c. The parameters that there are, with presets and ranges, as a table of this connection:
 * temp.rehomeparameter. */
int admin_parameter_table(struct db *db, struct db_error *err);
int admin_parameter_set(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_parameter_remove(struct admin *a, struct admin_object *o, struct db_error *err);
/* If the object is a retired parameter, returns DB_ENOTFOUND and says so. Otherwise 0. */
int admin_parameter_refuse_retired(const struct admin_object *o, struct db_error *err);
/* Whether an imported row is a retired parameter. Warns if the row turns it off. */
bool admin_parameter_skip_retired(struct admin *a, const struct admin_object *o);

/* The allowed values of a parameter, such as "1 to 300 seconds". */
struct param_def;
void admin_parameter_range(const struct param_def *d, char *buf, size_t size);

/* Gives a login service the node in a URL. For an unknown host, it warns and takes all nodes; for a URL
 * of another service, none. Returns an enum admin_update, or a negative code. */
int admin_set_login_url(struct admin *a, const char *service, const char *url,
			struct db_error *err);
/* These subscribe the phone with the pkid ?1 to the login services t in ?2, which has a line break
 * before and after each name, or unsubscribe it from those or from all others. */
#define ADMIN_IS_LISTED "instr(lower(?2), char(10) || lower(t.name) || char(10))"
#define ADMIN_SUBSCRIBE                                                                            \
	"INSERT INTO rehomeloginphone (fkdevice, fkloginservice) SELECT ?1, t.pkid FROM "          \
	"rehomeloginservice AS t WHERE " ADMIN_IS_LISTED                                           \
	" AND t.pkid NOT IN (SELECT fkloginservice FROM rehomeloginphone WHERE fkdevice = ?1)"
#define ADMIN_UNSUBSCRIBE(negation)                                                                \
	"DELETE FROM rehomeloginphone WHERE fkdevice = ?1 AND fkloginservice IN (SELECT pkid "     \
	"FROM rehomeloginservice AS t WHERE " negation " " ADMIN_IS_LISTED ")"

#endif
