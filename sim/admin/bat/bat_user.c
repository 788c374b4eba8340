/* Imports end users and application users. Devices refer to their owners, so users are written
 * before devices, and their groups and controlled devices afterwards. */
#include "sim/admin/bat/bat_update.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

static struct bat_place name_place(const struct bat_row *row)
{
	return (struct bat_place){
		row, row->table->file == BAT_END_USER ? BAT_F_END_USER : BAT_F_APP_USER, 0
	};
}

/* The stored spelling of a user's name, or the row's if there is none. */
static void draft_user(struct bat *bat, struct bat_draft *d, const struct bat_row *row)
{
	const struct bat_place at = name_place(row);
	const char *name = bat_get(row, at.field, 0);
	const char *stored =
		at.field == BAT_F_END_USER ? bat_find(bat, ADMIN_REF_ENDUSER, name) : NULL;

	bat_draft(d, bat_kind(row->table->file));
	bat_set(d, d->object.kind->columns[0].name, stored ? stored : name, at);
}

static int write_user(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = name_place(row);
	const char *name = bat_get(row, at.field, 0), *why = NULL;
	struct bat_draft d;

	draft_user(bat, &d, row);
	if (bat_is_set(row, BAT_F_STANDARD_USER, 0))
		why = "CUCM's built-in application users";
	else if (at.field == BAT_F_APP_USER && bat_find(bat, ADMIN_REF_ENDUSER, name))
		why = "application users that have the name of an end user";
	if (why) {
		(bat_is_set(row, BAT_F_STANDARD_USER, 0) ? bat_skipped_minor
							 : bat_skipped)(bat, why, name);
		row->outcome = BAT_SKIPPED;
		return 0;
	}
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) || bat_save(bat, &d, e) ||
	    bat_unique(bat, "user", name, at, e) || bat_may_exist(bat, &d, e))
		return e->code;
	row->outcome = d.outcome;
	if (d.outcome == BAT_ADDED)
		bat_warn(bat,
			 "passwords and PINs are never imported. A user can log in after 'rehome "
			 "admin "
			 "--database FILE change applicationuser NAME --password -' (or enduser)",
			 NULL);
	return 0;
}

int bat_write_users(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_END_USER, write_user, e);

	return rc ? rc : bat_each(bat, BAT_APP_USER, write_user, e);
}

/* ---- groups and devices -------------------------------------------------------------- */

static int compare_names(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The keys of a set, in the order in which the database lists them. Frees the set. */
static const char *sorted(struct bat *bat, json_t *set)
{
	const char **names = calloc(json_object_size(set) + 1, sizeof(*names));
	json_t *list = json_array();
	const char *text;
	size_t n = 0;

	if (!names)
		abort();
	for (void *i = json_object_iter(set); i; i = json_object_iter_next(set, i))
		names[n++] = json_object_iter_key(i);
	qsort(names, n, sizeof(*names), compare_names);
	for (size_t i = 0; i < n; i++)
		json_array_append_new(list, json_string_nocheck(names[i]));
	text = bat_join(bat, list);
	json_decref(list);
	json_decref(set);
	free(names);
	return text;
}

static bool add_group(struct bat *bat, json_t *set, const char *name)
{
	const char *stored = bat_find(bat, ADMIN_REF_USERGROUP, name);

	if (stored)
		json_object_set_new_nocheck(set, stored, json_true());
	return stored;
}

/* In CUCM, a custom group grants its roles. Here, the standard groups of the same names do. */
static bool add_roles(struct bat *bat, json_t *set, const char *group)
{
	bool any = false;

	for (const struct bat_row *row = bat->rows[BAT_USER_GROUP]; row; row = row->next) {
		if (strcasecmp(bat_get(row, BAT_F_ACCESS_GROUP, 0), group) != 0)
			continue;
		for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++)
			if (c->slot->field == BAT_F_ROLE && add_group(bat, set, c->text))
				any = true;
	}
	return any;
}

static const char *groups_of(struct bat *bat, const struct bat_row *row)
{
	json_t *set = json_object();

	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		if (c->slot->field != BAT_F_USER_GROUP || add_group(bat, set, c->text))
			continue;
		if (add_roles(bat, set, c->text)) {
			bat_warn(bat,
				 "these user groups were replaced by the standard groups of their "
				 "roles",
				 c->text);
			continue;
		}
		bat_note_unknown(bat, (struct bat_place){ row, BAT_F_USER_GROUP, c->slot->index },
				 NULL);
		bat_skipped(bat, "memberships in user groups that Rehome does not have", c->text);
	}
	return sorted(bat, set);
}

static void add_device(struct bat *bat, json_t *set, const struct bat_row *row,
		       const struct bat_cell *cell)
{
	const char *association = bat_get(row, BAT_F_ASSOCIATION, cell->slot->index);
	const char *stored = bat_find(bat, ADMIN_REF_DEVICE, cell->text);
	char lower[BAT_NAME_SIZE];

	bat_lower(cell->text, lower);
	if (association &&
	    (strcasestr(association, "digest") || strcasestr(association, "profile")))
		return; /* see the phone's own row, and bat_write_user_profiles() */
	if (stored) {
		json_object_set_new_nocheck(set, stored, json_true());
	} else if (!json_object_get(bat->not_imported, lower)) {
		bat_note_unknown(
			bat, (struct bat_place){ row, BAT_F_USER_DEVICE, cell->slot->index }, NULL);
		bat_skipped(bat, "controlled devices that are not in the export or the database",
			    cell->text);
	}
}

/* Includes the devices whose own rows name the user. */
static const char *devices_of(struct bat *bat, const struct bat_row *row, const char *user)
{
	json_t *set = json_object();
	char lower[BAT_NAME_SIZE];
	const json_t *more;

	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++)
		if (c->slot->field == BAT_F_USER_DEVICE)
			add_device(bat, set, row, c);
	bat_lower(user, lower);
	more = json_object_get(bat->controllers, lower);
	for (size_t i = 0; i < json_array_size(more); i++)
		json_object_set_new_nocheck(set, json_string_value(json_array_get(more, i)),
					    json_true());
	json_object_del(bat->controllers, lower);
	return sorted(bat, set);
}

static int write_rights(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	draft_user(bat, &d, row);
	if (row->outcome != BAT_SKIPPED) {
		if (bat_has_list(row, BAT_F_USER_GROUP))
			bat_set_list(&d, "usergroups", groups_of(bat, row),
				     (struct bat_place){ row, BAT_F_USER_GROUP, 1 });
		if (bat_has_list(row, BAT_F_USER_DEVICE))
			bat_set_list(&d, "devices", devices_of(bat, row, d.object.text[0]),
				     (struct bat_place){ row, BAT_F_USER_DEVICE, 1 });
		d.first_lists = row->outcome == BAT_ADDED;
		if (bat_save(bat, &d, e) || (row->table->file == BAT_END_USER &&
					     bat_write_user_profiles(bat, row, d.name, e)))
			return e->code;
	}
	bat_count(bat, d.object.kind, row->outcome == BAT_UNCHANGED ? d.outcome : row->outcome);
	return 0;
}

/* For a user whose own row does not list devices. */
static int associate(struct bat *bat, const char *name, const json_t *devices, struct db_error *e)
{
	const char *user = bat_find(bat, ADMIN_REF_ENDUSER, name);
	char application[DB_NAME];
	int rc = 0;

	if (!user) {
		rc = admin_look(bat->admin,
				"SELECT name FROM applicationuser WHERE small_letters(name) = ?1",
				1, &name, application, sizeof(application), e);
		user = application;
	}
	if (!rc && !*user)
		bat_skipped(bat, "users that devices name, but that are not imported", name);
	for (size_t i = 0; rc >= 0 && *user && i < json_array_size(devices); i++) {
		const char *device = json_string_value(json_array_get(devices, i));

		rc = db_controls(bat->admin->db, user, device, e);
		if (rc == 0) {
			rc = db_associate(bat->admin->db, user, device, e);
			bat_count(bat, admin_kind("controlled"), BAT_ADDED);
		}
	}
	return rc < 0 ? rc : 0;
}

int bat_write_rights(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_END_USER, write_rights, e);

	bat->names_fixed = true;
	if (!rc)
		rc = bat_each(bat, BAT_APP_USER, write_rights, e);
	bat->names_fixed = false;
	for (void *i = json_object_iter(bat->controllers); i && !rc;
	     i = json_object_iter_next(bat->controllers, i))
		rc = associate(bat, json_object_iter_key(i), json_object_iter_value(i), e);
	return rc;
}
