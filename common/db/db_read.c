/* Readers: configuration as the programs need it. */
#include "common/base/hash.h"
#include "common/base/discard.h"
#include "common/base/node_name.h"
#include "common/base/phone_model.h"
#include "common/db/db_bulk.h"
#include "common/db/db_name.h"
#include "common/db/db_login.h"
#include "common/db/db_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int unreadable(struct db *db, struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];

	return db_explain(db, err, "Reading the configuration", none);
}

int db_each_parameter(struct db *db, int (*each)(void *arg, const struct db_parameter *p),
		      void *arg, struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_PARAMETERS, "");
	int rc;

	while (db_row(stmt, &rc)) {
		const unsigned char *value = sqlite3_column_text(stmt, 2);
		const struct db_parameter p = {
			.service = (enum db_service)sqlite3_column_int(stmt, 0),
			.name = (const char *)sqlite3_column_text(stmt, 1),
			.value = value ? (const char *)value : "",
			.node_id = sqlite3_column_int(stmt, 3),
		};

		rc = each(arg, &p);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

int db_nodes(struct db *db, struct db_node nodes[DB_NODES_MAX], struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_NODES, "");
	int n = 0, rc;

	while (db_row(stmt, &rc)) {
		if (n == DB_NODES_MAX)
			continue; /* the schema allows no more */
		db_column(stmt, 0, nodes[n].name, sizeof(nodes[n].name));
		nodes[n].node_id = sqlite3_column_int(stmt, 1);
		nodes[n].services = (unsigned)sqlite3_column_int64(stmt, 2);
		/* Both become parts of file names. A file need not satisfy its constraints. */
		if (!node_name_valid(nodes[n].name) || nodes[n].node_id < 1 ||
		    nodes[n].node_id > DB_NODES_MAX) {
			sqlite3_reset(stmt);
			return db_error_set(err, DB_ECORRUPT,
					    "The database is damaged: node '%s' has an invalid "
					    "name or number; restore it from a backup.",
					    nodes[n].name);
		}
		n++;
	}
	return rc ? unreadable(db, err) : n;
}

static int read_members(struct db *db, const char *group_pkid, struct db_group *group)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_MEMBERS, "s", group_pkid);
	int rc;

	group->n_members = 0;
	while (db_row(stmt, &rc))
		if (group->n_members < DB_GROUP_MAX)
			group->members[group->n_members++] = sqlite3_column_int(stmt, 0);
	return rc;
}

int db_group_by_name(struct db *db, const char *name, struct db_group *group, struct db_error *err)
{
	char pkid[DB_PKID];
	int rc = db_need(db, DB_S_GROUP_PKID, "CallManager group", name, pkid, err);

	memset(group, 0, sizeof(*group));
	if (rc)
		return rc;
	snprintf(group->name, sizeof(group->name), "%s", name);
	return read_members(db, pkid, group) ? unreadable(db, err) : 0;
}

int db_each_group(struct db *db, int (*each)(void *arg, const struct db_group *g), void *arg,
		  struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_GROUPS, "");
	int rc;

	while (db_row(stmt, &rc)) {
		struct db_group group = { 0 };
		char pkid[DB_PKID];

		db_column(stmt, 0, pkid, sizeof(pkid));
		db_column(stmt, 1, group.name, sizeof(group.name));
		if (read_members(db, pkid, &group))
			rc = unreadable(db, err);
		else
			rc = each(arg, &group);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

/* From DB_FORWARD_COLUMNS, which start at `column`. */
static void read_forwards(sqlite3_stmt *stmt, int column, struct db_forwards *f)
{
	db_column(stmt, column, f->cfa, DB_DN);
	db_column(stmt, column + 1, f->cfb, DB_DN);
	db_column(stmt, column + 2, f->cfb_int, DB_DN);
	db_column(stmt, column + 3, f->cfna, DB_DN);
	db_column(stmt, column + 4, f->cfna_int, DB_DN);
	db_column(stmt, column + 5, f->cfur, DB_DN);
	db_column(stmt, column + 6, f->cfur_int, DB_DN);
	db_column(stmt, column + 7, f->cfof, DB_DN);
	f->cfna_duration_s = sqlite3_column_int(stmt, column + 8);
	db_column(stmt, column + 9, f->cfa_css, DB_NAME);
	db_column(stmt, column + 10, f->cfb_css, DB_NAME);
	db_column(stmt, column + 11, f->cfb_int_css, DB_NAME);
	db_column(stmt, column + 12, f->cfna_css, DB_NAME);
	db_column(stmt, column + 13, f->cfna_int_css, DB_NAME);
	db_column(stmt, column + 14, f->cfur_css, DB_NAME);
	db_column(stmt, column + 15, f->cfur_int_css, DB_NAME);
	db_column(stmt, column + 16, f->cfof_css, DB_NAME);
	db_column(stmt, column + 17, f->line_css, DB_NAME);
}

static void read_line(sqlite3_stmt *stmt, struct db_line *line)
{
	memset(line, 0, sizeof(*line));
	db_column(stmt, 0, line->pkid, sizeof(line->pkid));
	line->index = sqlite3_column_int(stmt, 1);
	db_column_number(stmt, 2, line->dn);
	db_column(stmt, 3, line->partition, sizeof(line->partition));
	db_column(stmt, 4, line->display, sizeof(line->display));
	db_column(stmt, 5, line->label, sizeof(line->label));
	db_column(stmt, 6, line->alerting_name, sizeof(line->alerting_name));
	line->max_calls = sqlite3_column_int(stmt, 7);
	line->busy_trigger = sqlite3_column_int(stmt, 8);
	line->auto_answer = sqlite3_column_int(stmt, 9);
	line->allow_cti = db_column_flag(stmt, 10);
	read_forwards(stmt, 11, &line->forwards);
	db_column_number(stmt, 29, line->pickup_group);
	line->message_waiting = db_column_flag(stmt, 30);
}

static int read_lines(struct db *db, const char *owner, struct db_device *dev)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_LINES, "s", owner);
	size_t room = 0;
	int rc;

	while (db_row(stmt, &rc)) {
		if (dev->n_lines == room) {
			room = room ? 2 * room : 1;
			dev->lines = realloc(dev->lines, room * sizeof(*dev->lines));
			if (!dev->lines)
				abort();
		}
		read_line(stmt, &dev->lines[dev->n_lines++]);
	}
	return rc;
}

/* From DB_DEVICE_COLUMNS. */
static void read_device(sqlite3_stmt *stmt, struct db_device *dev)
{
	memset(dev, 0, sizeof(*dev));
	db_column(stmt, 0, dev->pkid, sizeof(dev->pkid));
	db_column(stmt, 1, dev->name, sizeof(dev->name));
	db_column(stmt, 2, dev->description, sizeof(dev->description));
	dev->model = sqlite3_column_int(stmt, 3);
	dev->protocol = (enum db_protocol)sqlite3_column_int(stmt, 4);
	dev->transport = sqlite3_column_type(stmt, 5) == SQLITE_NULL
				 ? DB_TRANSPORT_TCP
				 : (enum db_transport)sqlite3_column_int(stmt, 5);
	dev->device_class = sqlite3_column_int(stmt, 6);
	db_column(stmt, 7, dev->device_pool, sizeof(dev->device_pool));
	db_column(stmt, 8, dev->search_space, sizeof(dev->search_space));
	db_column(stmt, 9, dev->owner, sizeof(dev->owner));
	dev->allow_cti = db_column_flag(stmt, 10);
	db_column(stmt, 11, dev->group.name, sizeof(dev->group.name));
	db_column(stmt, 13, dev->outside_user, sizeof(dev->outside_user));
	dev->local_routes = sqlite3_column_int(stmt, 14);
	dev->enbloc = db_column_flag(stmt, 16);
	dev->extension_mobility = db_column_flag(stmt, 17);
}

static int query_device(struct db *db, const char *name, bool own, struct db_device *dev,
			struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_DEVICE, "t", name);
	const struct phone_model *model;
	int rc;

	memset(dev, 0, sizeof(*dev));
	if (!db_row(stmt, &rc))
		return rc ? unreadable(db, err)
			  : db_error_set(err, DB_ENOTFOUND, "There is no device '%s'.", name);
	/* The statement stays active, so that the others share its read transaction. */
	read_device(stmt, dev);
	dev->logged_in = db_column_text(stmt, 18) != NULL;
	dev->profile = dev->logged_in ? (uint32_t)hash64_text(0, db_column_text(stmt, 18)) : 0;
	dev->hunt_logout = sqlite3_column_int(stmt, 19);
	rc = read_members(db, db_column_text(stmt, 12), &dev->group);
	if (!rc)
		rc = read_lines(db, dev->logged_in && !own ? db_column_text(stmt, 18) : dev->pkid,
				dev);
	model = dev->logged_in && !own ? phone_model((uint32_t)dev->model) : NULL;
	if (model && dev->n_lines > model->max_lines)
		dev->n_lines = model->max_lines;
	if (!rc && dev->protocol == DB_PROTOCOL_SIP && sqlite3_column_int(stmt, 15))
		rc = db_read_dial_rules(db, dev);
	if (rc) {
		rc = unreadable(db, err);
		db_device_free(dev);
	}
	sqlite3_reset(stmt);
	return rc;
}

int db_device_by_name(struct db *db, const char *name, struct db_device *dev, struct db_error *err)
{
	struct db_cached *c = db_cached(db, __func__, name);

	if (!c || !c->complete) {
		const int rc = query_device(db, name, false, dev, err);

		if (rc || !c)
			return rc;
		db_cached_add(c, db_cache_copy(dev, sizeof(*dev)));
		db_cached_add(c, dev->lines);
		db_cached_add(c, dev->dial_rules);
		c->complete = true;
	}
	*dev = *(struct db_device *)c->parts[0];
	dev->lines = db_cache_copy(dev->lines, dev->n_lines * sizeof(*dev->lines));
	dev->dial_rules =
		db_cache_copy(dev->dial_rules, dev->n_dial_rules * sizeof(*dev->dial_rules));
	return 0;
}

int db_own_device(struct db *db, const char *name, struct db_device *dev, struct db_error *err)
{
	return query_device(db, name, true, dev, err);
}

void db_device_free(struct db_device *dev)
{
	free(dev->lines);
	dev->lines = NULL;
	dev->n_lines = 0;
	free(dev->dial_rules);
	dev->dial_rules = NULL;
	dev->n_dial_rules = 0;
}

int db_each_device(struct db *db, int (*each)(void *arg, const struct db_device *d), void *arg,
		   struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_DEVICES, "");
	struct db_line first = { 0 };
	struct db_device dev;
	int rc;

	while (db_row(stmt, &rc)) {
		read_device(stmt, &dev);
		db_column_number(stmt, 18, first.dn);
		dev.lines = &first;
		dev.n_lines = *first.dn != '\0';
		rc = each(arg, &dev);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

int db_each_number(struct db *db, int (*each)(void *arg, const struct db_number *n), void *arg,
		   struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_NUMBERS, "");
	struct db_number number;
	int rc;

	memset(&number, 0, sizeof(number));
	while (db_row(stmt, &rc)) {
		db_column_number(stmt, 0, number.dn);
		db_column(stmt, 1, number.partition, sizeof(number.partition));
		db_column(stmt, 2, number.device, sizeof(number.device));
		number.device_class = sqlite3_column_int(stmt, 3);
		number.line_index = sqlite3_column_int(stmt, 4);
		number.usage = (enum db_usage)sqlite3_column_int(stmt, 5);
		number.node_id = sqlite3_column_int(stmt, 6);
		number.model = sqlite3_column_int(stmt, 7);
		number.protocol = (enum db_protocol)sqlite3_column_int(stmt, 8);
		db_column(stmt, 9, number.name, sizeof(number.name));
		db_column(stmt, 10, number.device_css, sizeof(number.device_css));
		read_forwards(stmt, 11, &number.forwards);
		rc = each(arg, &number);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

int db_each_device_with(struct db *db, const char *dn, int (*each)(void *arg, const char *name),
			void *arg, struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_NUMBER_DEVICES, "s", dn);
	int rc;

	while (db_row(stmt, &rc)) {
		rc = each(arg, (const char *)sqlite3_column_text(stmt, 0));
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

int db_each_park_number(struct db *db,
			int (*each)(void *arg, const char *pattern, const char *partition,
				    int node_id),
			void *arg, struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_PARK_NUMBERS, "");
	char pattern[DB_DN];
	int rc;

	while (db_row(stmt, &rc)) {
		db_column_number(stmt, 0, pattern);
		rc = each(arg, pattern, (const char *)sqlite3_column_text(stmt, 2),
			  sqlite3_column_int(stmt, 1));
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

static int each_name(struct db *db, sqlite3_stmt *stmt, int (*each)(void *arg, const char *name),
		     void *arg, struct db_error *err)
{
	char name[DB_NAME];
	int rc;

	while (db_row(stmt, &rc)) {
		db_column(stmt, 0, name, sizeof(name));
		rc = each(arg, name);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

int db_each_cti_user(struct db *db, int (*each)(void *arg, const char *name), void *arg,
		     struct db_error *err)
{
	return each_name(db, db_bind(db, DB_S_CTI_USERS, ""), each, arg, err);
}

int db_each_pattern(struct db *db, int (*each)(void *arg, const struct db_pattern *p), void *arg,
		    struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_PATTERNS, "");
	struct db_pattern p;
	struct discard discard;
	int rc;

	memset(&p, 0, sizeof(p));
	while (db_row(stmt, &rc)) {
		db_column_number(stmt, 0, p.pattern);
		db_column(stmt, 1, p.partition, sizeof(p.partition));
		p.usage = (enum db_usage)sqlite3_column_int(stmt, 2);
		discard_parse(&discard, db_query_text(stmt, 3));
		p.discard_predot = discard.predot;
		p.discard_trailing_hash = discard.trailing_hash;
		db_column(stmt, 4, p.prefix, sizeof(p.prefix));
		p.block = db_column_flag(stmt, 5);
		db_column(stmt, 6, p.called_mask, sizeof(p.called_mask));
		db_column_number(stmt, 7, p.calling_mask);
		p.urgent = db_column_flag(stmt, 8);
		db_column(stmt, 9, p.css, sizeof(p.css));
		p.use_originator_css = db_column_flag(stmt, 10);
		*p.trunk = *p.route_list = '\0';
		db_column(stmt, 11,
			  sqlite3_column_int(stmt, 12) == DB_CLASS_HUNT_LIST ? p.route_list
									     : p.trunk,
			  DB_NAME);
		p.unchecked = sqlite3_column_int(stmt, 13);
		rc = each(arg, &p);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

int db_each_search_space(struct db *db,
			 int (*each)(void *arg, const char *css, const char *partition), void *arg,
			 struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_SEARCH_SPACES, "");
	char css[DB_NAME], partition[DB_NAME];
	int rc;

	while (db_row(stmt, &rc)) {
		db_column(stmt, 0, css, sizeof(css));
		db_column(stmt, 1, partition, sizeof(partition));
		rc = each(arg, css, partition);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, err) : 0;
}

int db_each_reachable(struct db *db, const char *search_space,
		      int (*each)(void *arg, const char *partition), void *arg,
		      struct db_error *err)
{
	return each_name(db, db_bind(db, DB_S_REACHABLE, "t", search_space), each, arg, err);
}

int db_each_controlled_after(struct db *db, const char *userid, const char *after,
			     int (*each)(void *arg, const char *device), void *arg,
			     struct db_error *err)
{
	char pkid[DB_PKID];
	bool application;
	sqlite3_stmt *stmt;
	int rc = db_find_user(db, userid, pkid, &application, err);

	if (rc)
		return rc;
	if (after && *after)
		stmt = db_bind(db,
			       application ? DB_S_CONTROLLED_APPUSER_AFTER
					   : DB_S_CONTROLLED_ENDUSER_AFTER,
			       "ss", pkid, after);
	else
		stmt = db_bind(db,
			       application ? DB_S_CONTROLLED_APPUSER_FIRST
					   : DB_S_CONTROLLED_ENDUSER_FIRST,
			       "st", pkid, "");
	return each_name(db, stmt, each, arg, err);
}

int db_each_controlled(struct db *db, const char *userid,
		       int (*each)(void *arg, const char *device), void *arg, struct db_error *err)
{
	char pkid[DB_PKID];
	bool application;
	int rc = db_find_user(db, userid, pkid, &application, err);

	if (rc)
		return rc;
	return each_name(db,
			 db_bind(db,
				 application ? DB_S_CONTROLLED_APPUSER : DB_S_CONTROLLED_ENDUSER,
				 "s", pkid),
			 each, arg, err);
}

int db_each_person(struct db *db, const char *text, int limit,
		   int (*each)(void *arg, const char *name, const char *number), void *arg,
		   struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_PERSONS, "ti", text, limit);
	int rc, stop = 0;

	while (!stop && db_row(stmt, &rc)) {
		char name[2 * DB_TEXT], number[DB_DN];

		db_column(stmt, 0, name, sizeof(name));
		db_column_number(stmt, 1, number);
		stop = each(arg, name, number);
	}
	if (stop) {
		sqlite3_reset(stmt);
		return stop;
	}
	return rc ? unreadable(db, err) : 0;
}

int db_primary_line(struct db *db, const char *userid, char dn[DB_DN], struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];
	sqlite3_stmt *stmt = db_bind(db, DB_S_PRIMARY_LINE, "t", userid);
	int rc;

	*dn = '\0';
	while (db_row(stmt, &rc))
		db_column_number(stmt, 0, dn);
	return rc ? db_explain(db, err, "Reading a user's line", none) : 0;
}

static int count_ties(struct db *db, enum db_stmt which, const char *userid, const char *device,
		      struct db_error *err)
{
	char pkid[DB_PKID];
	bool application;
	sqlite3_stmt *stmt;
	int rc = db_find_user(db, userid, pkid, &application, err);
	int count = 0;

	if (rc)
		return rc;
	stmt = db_bind(db, which, "ss", pkid, device);
	if (db_row(stmt, &rc)) {
		count = sqlite3_column_int(stmt, 0);
		sqlite3_reset(stmt);
	}
	return rc ? unreadable(db, err) : count;
}

int db_controls(struct db *db, const char *userid, const char *device, struct db_error *err)
{
	return count_ties(db, DB_S_CONTROLS, userid, device, err);
}

int db_controls_by_login(struct db *db, const char *userid, const char *phone, struct db_error *err)
{
	return count_ties(db, DB_S_LOGIN_GRANTS, userid, phone, err);
}
