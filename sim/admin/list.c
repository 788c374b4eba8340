/* Lists of an object, members and the like: rows of another table. A member that stays keeps its row,
 * which can have settings of its own. */
#include "sim/admin/object.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>
#include <sqlite3.h>

#include "common/base/checked.h"
#include "sim/admin/sentence.h"
#include "sim/base/blank.h"

#define DOING	   "Setting the members of"
#define COMMAS_MAX 8 /* in one name */

/* Fills in the rows that stay, and returns the pkids of the others. */
static json_t *match_rows(sqlite3_stmt *row, struct admin_member *members, size_t n, bool keep_gaps)
{
	json_t *waiting = json_object(), *gone = json_array();
	size_t rank = 0;

	for (size_t i = 0; i < n; i++) {
		if (!json_object_get(waiting, members[i].key))
			json_object_set_new_nocheck(waiting, members[i].key, json_array());
		json_array_append_new(json_object_get(waiting, members[i].key),
				      json_integer((json_int_t)i));
	}
	for (; sqlite3_step(row) == SQLITE_ROW; rank++) {
		const char *pkid = (const char *)sqlite3_column_text(row, 0);
		json_t *places =
			json_object_get(waiting, (const char *)sqlite3_column_text(row, 1));
		const size_t i = (size_t)json_integer_value(json_array_get(places, 0));
		const bool stays = json_array_remove(places, 0) == 0;

		keep_gaps = keep_gaps && stays && i == rank;
		if (!stays) {
			json_array_append_new(gone, json_string_nocheck(pkid));
			continue;
		}
		snprintf(members[i].row, sizeof(members[i].row), "%s", pkid);
		members[i].was = sqlite3_column_int(row, 2);
		members[i].fixed = keep_gaps;
	}
	json_decref(waiting);
	return gone;
}

int admin_keep_rows(struct admin *a, const struct admin_object *o, const struct admin_list *list,
		    struct admin_member *members, size_t n, bool keep_gaps, struct db_error *err)
{
	const char *order = list->order ? list->order : "0";
	struct sentence s;
	sqlite3_stmt *row;
	json_t *gone;
	int rc;

	sentence_begin(
		&s, "SELECT pkid, coalesce(%s, ''), %s FROM %s WHERE %s = ?1 AND %s ORDER BY 3",
		list->column, order, list->table, list->link, list->where ? list->where : "1");
	row = admin_sql(a, s.text, 1, (const char *[]){ o->pkid }, err);
	if (!row)
		return err->code;
	gone = match_rows(row, members, n, keep_gaps);
	rc = sqlite3_reset(row) ? admin_refused(a, o, DOING, err) : 0;
	sentence_begin(&s, "DELETE FROM %s WHERE pkid = ?1", list->table);
	for (size_t i = 0; i < json_array_size(gone) && !rc; i++)
		rc = admin_run(a, o, DOING, s.text, 1,
			       (const char *[]){ json_string_value(json_array_get(gone, i)) }, err);
	json_decref(gone);
	for (size_t i = 0; i < n; i++)
		members[i].place = members[i].fixed ? members[i].was
				   : i		    ? members[i - 1].place + 1
						    : list->first;
	/* Places can be unique, so the rows first move out of the way, if their range allows it. */
	for (int aside = 1; aside >= 0 && list->order; aside--) {
		sentence_begin(&s, "UPDATE %s %s SET %s = ?2 + %d WHERE pkid = ?1",
			       aside ? "OR IGNORE" : "", list->table, order, aside * 1000000);
		for (const struct admin_member *m = members; m < members + n && !rc; m++) {
			char place[16];

			snprintf(place, sizeof(place), "%d", m->place);
			if (*m->row && m->was != m->place)
				rc = admin_run(a, o, DOING, s.text, 2,
					       (const char *[]){ m->row, place }, err);
		}
	}
	return rc;
}

static bool exists(struct admin *a, enum admin_reference reference, const char *name)
{
	char pkid[DB_PKID];

	return !admin_refer(a, reference, name, pkid, sizeof(pkid), NULL);
}

void admin_split(struct admin *a, enum admin_reference reference, char *text, struct db_names *list)
{
	list->names = (const char **)checked_calloc(strlen(text) / 2 + 1, sizeof(*list->names));
	list->n = 0;
	for (char *name = text; *(name += strspn(name, ","));) {
		char *const first = name + strcspn(name, ","), *end = first, after;
		bool found = !reference || !*first;

		for (int commas = 0; !found; commas++, end += 1 + strcspn(end + 1, ",")) {
			after = *end;
			*end = '\0';
			found = exists(a, reference, name);
			*end = after;
			if (found || !after || commas == COMMAS_MAX)
				break;
		}
		end = found ? end : first;
		after = *end;
		*end = '\0';
		/* Blanks around a member are padding, unless they are part of a name. */
		if ((*name == ' ' || end[-1] == ' ') && (!reference || !exists(a, reference, name)))
			sim_blank_trim(name);
		list->names[list->n++] = name;
		name = end + (after != '\0');
	}
}

static int store(struct admin *a, const struct admin_object *o, size_t column, struct db_error *err)
{
	const struct admin_column *c = &o->kind->columns[column];
	const struct admin_list *list = c->list;
	const struct db_names *names = o->list[column];
	char *text = checked_strdup(o->text[column]);
	struct db_names split = { 0 };
	struct admin_member *members;
	int rc = 0;

	if (!names) {
		admin_split(a, list->reference, text, &split);
		names = &split;
	}
	members = checked_calloc(names->n + 1, sizeof(*members));
	for (size_t i = 0; i < names->n && !rc; i++)
		rc = admin_refer(a, list->reference, names->names[i], members[i].key,
				 sizeof(members[i].key), err);
	if (!rc)
		rc = admin_keep_rows(a, o, list, members, names->n, names != &split, err);
	/* The database tells a route group's rows apart by their ports, which a list does not give. */
	for (size_t i = 0; list->reference == ADMIN_REF_WAYOUT && i < names->n && !rc; i++)
		for (size_t k = 0; k < i && !rc; k++)
			if (*members[k].row && !*members[i].row &&
			    !strcmp(members[k].key, members[i].key))
				rc = db_error_set(
					err, DB_ECONSTRAINT,
					"Route group '%.128s' cannot list '%.128s' twice.",
					admin_text(o, "name"), names->names[i]);
	/* An empty list of subscribers means every phone, so undo the trigger login_unsubscribe. */
	if (!rc && !strcmp(list->table, "rehomeloginphone"))
		rc = admin_run(a, o, DOING,
			       "DELETE FROM rehomeaxl WHERE owner = ?1 AND element = "
			       "'enterpriseSubscription'",
			       1, (const char *[]){ o->pkid }, err);
	for (size_t i = 0; i < names->n && !rc; i++) {
		a->member = (struct db_fact){ list->fact,
					      names->names[i] + strspn(names->names[i], " ") };
		if (!*members[i].row &&
		    db_insert_member(a->db, list, list->where ? c->constant : NULL, o->pkid,
				     members[i].key, members[i].place - list->first))
			rc = admin_refused(a, o, DOING, err);
	}
	a->member = (struct db_fact){ 0 };
	free(members);
	free((void *)split.names);
	free(text);
	return rc;
}

int admin_unmap(struct admin *a, const struct admin_object *o, const char *doing,
		struct db_error *err)
{
	return admin_run(a, o, doing, "DELETE FROM devicenumplanmap WHERE fknumplan = ?1", 1,
			 (const char *[]){ o->pkid }, err);
}

static int map(struct admin *a, const struct admin_object *o, size_t i, struct db_error *err)
{
	const char *doing = o->adding ? "Adding" : "Changing", *title = o->kind->title;
	int rc;

	if (!*o->text[i] && o->kind->columns[i].refusal)
		return db_error_set(err, DB_EINPUT, "%c%s '%s' %s.", toupper(*title), title + 1,
				    admin_text(o, "dnorpattern"), o->kind->columns[i].refusal);
	rc = admin_unmap(a, o, doing, err);
	if (!rc && *o->text[i] && db_insert_map(a->db, o->bound[i], o->pkid))
		rc = admin_refused(a, o, doing, err);
	return rc;
}

/* An export must import, even if it is from a release that allowed CTI devices in line groups. The
 * first attempt has logged the change, so the second needs no triggers. */
static int store_or_restore(struct admin *a, const struct admin_object *o, size_t column,
			    struct db_error *err)
{
	sqlite3 *sq = db_sqlite(a->db);
	int rc = store(a, o, column, err);

	if (!rc || !a->restoring || strcmp(err->key, "RH_MEMBER_IS_CTI") != 0)
		return rc;
	admin_warn(a, "%s", err->text);
	sqlite3_db_config(sq, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, (int *)NULL);
	rc = store(a, o, column, err);
	sqlite3_db_config(sq, SQLITE_DBCONFIG_ENABLE_TRIGGER, 1, (int *)NULL);
	return rc;
}

int admin_store_lists(struct admin *a, const struct admin_object *o, struct db_error *err)
{
	int rc = 0;

	for (size_t i = 0; o->kind->columns[i].name && !rc; i++)
		if (o->text[i] && o->kind->columns[i].type == ADMIN_LIST)
			rc = store_or_restore(a, o, i, err);
		else if (o->text[i] && o->kind->columns[i].mapped)
			rc = map(a, o, i, err);
	return rc;
}
