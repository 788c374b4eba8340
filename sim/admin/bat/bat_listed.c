/* The set of objects that an export lists. It is needed before anything is written, so that the
 * others can give up their names and numbers. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>

#include "common/base/e164.h"
#include "sim/admin/partial_key.h"
#include "sim/base/blank.h"
#include "sim/base/sheet.h"

/* Stands for the partition or search space of a key if the file has no such column. */
static const char any[] = "\n";

/* The columns of the first and second key, for the types whose rows need no more than that. */
static const struct {
	enum bat_field first, second;
} keys[BAT_FILES] = {
	[BAT_GROUP] = { .first = BAT_F_GROUP },
	[BAT_POOL] = { .first = BAT_F_POOL },
	[BAT_PARTITION] = { .first = BAT_F_PARTITION },
	[BAT_CSS] = { .first = BAT_F_CSS },
	[BAT_SIP_PROFILE] = { .first = BAT_F_SIP_PROFILE },
	[BAT_VOICE_MAIL_PILOT] = { BAT_F_VOICE_MAIL_PILOT, BAT_F_DEVICE_CSS },
	[BAT_DEVICE_PROFILE] = { .first = BAT_F_DEVICE_PROFILE },
	[BAT_PICKUP] = { .first = BAT_F_PICKUP },
	[BAT_PARK] = { BAT_F_PARK, BAT_F_ITS_PARTITION },
	[BAT_TRANSLATION] = { BAT_F_TRANSLATION, BAT_F_ITS_PARTITION },
	[BAT_ROUTE] = { BAT_F_ROUTE, BAT_F_ITS_PARTITION },
	[BAT_ROUTE_GROUP] = { .first = BAT_F_ROUTE_GROUP },
	[BAT_ROUTE_LIST] = { .first = BAT_F_ROUTE_LIST },
	[BAT_LINE_GROUP] = { .first = BAT_F_LINE_GROUP },
	[BAT_HUNT_LIST] = { .first = BAT_F_HUNT_LIST },
	[BAT_HUNT_PILOT] = { BAT_F_PILOT, BAT_F_ITS_PARTITION },
	[BAT_BRIDGE] = { .first = BAT_F_MEDIA },
	[BAT_MTP] = { .first = BAT_F_MEDIA },
	[BAT_TRANSCODER] = { .first = BAT_F_MEDIA },
	[BAT_MEDIA_GROUP] = { .first = BAT_F_MEDIA },
	[BAT_MEDIA_LIST] = { .first = BAT_F_MEDIA },
	[BAT_END_USER] = { .first = BAT_F_END_USER },
	[BAT_APP_USER] = { .first = BAT_F_APP_USER },
};
static_assert(BAT_F_SERVER == 0, "no type in `keys` has this column, so 0 means none");

static void fold(const char *text, char folded[BAT_NAME_SIZE])
{
	bat_lower(text, folded);
	sim_blank_normalize(folded, strlen(folded), SIM_SYNTAX_PLAIN);
}

void bat_full_key(const struct admin_object *o, char key[BAT_FULL_KEY_SIZE])
{
	char text[BAT_NAME_SIZE], *end = stpcpy(stpcpy(key, o->kind->name), ":");

	admin_key_text(o, text, sizeof(text));
	fold(e164_plain(text), end);
}

static void list(struct bat *bat, const struct admin_object *o)
{
	char key[BAT_FULL_KEY_SIZE];

	bat_full_key(o, key);
	json_object_set_new_nocheck(bat->listed, key, json_true());
}

static void list_key(struct bat *bat, enum bat_file file, const char *first, const char *second)
{
	list(bat, &(struct admin_object){ .kind = bat_kind(file), .text = { first, second } });
}

void bat_list_object(struct bat *bat, const struct admin_object *o)
{
	if (bat->compares)
		list(bat, o);
}

void bat_list_name(struct bat *bat, enum bat_file file, const char *name)
{
	if (bat->compares && name)
		list_key(bat, file, name, NULL);
}

bool bat_lists(const struct bat *bat, const struct admin_object *o)
{
	char key[BAT_FULL_KEY_SIZE];

	bat_full_key(o, key);
	if (json_object_get(bat->listed, key))
		return true;
	bat_full_key(&(struct admin_object){ .kind = o->kind, .text = { o->text[0], any } }, key);
	return json_object_get(bat->listed, key);
}

static const char *second_key(struct bat_place at)
{
	const char *text = bat_get(at.row, at.field, at.index);

	return text || bat_replaces(at.row) ? text : any;
}

static void list_keyed(struct bat *bat, const struct bat_row *row)
{
	const enum bat_file file = row->table->file;
	const char *first = bat_get(row, keys[file].first, 0), *second = NULL;
	char whole[BAT_NAME_SIZE];

	if (keys[file].second)
		second = second_key((struct bat_place){ row, keys[file].second, 0 });
	list_key(bat, file, first, second);
	if (file == BAT_VOICE_MAIL_PILOT)
		bat_list_name(bat, BAT_CSS, second);
	if (file != BAT_ROUTE && file != BAT_TRANSLATION)
		return;
	/* A spreadsheet may have written 911 as 911.0. */
	snprintf(whole, sizeof(whole), "%.*s", (int)strcspn(first, "."), first);
	if (sheet_is_decimal(first))
		list_key(bat, file, whole, second);
}

/* An endpoint may get the name of its router. */
static void list_gateway(struct bat *bat, const struct bat_row *row)
{
	const char *name = bat_get(row, BAT_F_TRUNK, 0), *router = bat_get(row, BAT_F_ROUTER, 0);
	char endpoint[2 * BAT_NAME_SIZE];

	bat_list_name(bat, BAT_GATEWAY, name && *name ? name : router);
	if (!name || !router)
		return;
	snprintf(endpoint, sizeof(endpoint), "%s@%s", name, router);
	bat_list_name(bat, BAT_GATEWAY, endpoint);
}

static void list_device(struct bat *bat, const struct bat_row *row)
{
	char name[BAT_NAME_SIZE];
	enum bat_file type;

	bat_device_name(row, name);
	type = bat_device_type(row, name);
	if (type != BAT_FILES)
		bat_list_name(bat, type, name);
}

static bool is_inactive(const struct bat_row *row, uint32_t index)
{
	return bat_has(row, BAT_F_DN_ACTIVE, index) && !bat_is_set(row, BAT_F_DN_ACTIVE, index);
}

/* A partition stays as long as something is in it, even if partition.csv lacks it. */
static void list_cells(struct bat *bat, const struct bat_row *row)
{
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		const enum bat_field field = c->slot->field;
		const struct bat_place partition = { row, BAT_F_DN_PARTITION, c->slot->index };

		if (field == BAT_F_DN && !is_inactive(row, c->slot->index))
			list_key(bat, BAT_NUMBER, c->text, second_key(partition));
		else if (field == BAT_F_DN_PARTITION || field == BAT_F_ITS_PARTITION)
			bat_list_name(bat, BAT_PARTITION, c->text);
		else if (field == BAT_F_DIRECTORY && bat_is_set(row, BAT_F_USE_DIRECTORY, 0))
			bat_list_name(bat, BAT_DIRECTORY, c->text);
	}
}

static void list_row(struct bat *bat, const struct bat_row *row)
{
	switch (row->table->file) {
	case BAT_PHONE:
	case BAT_PORT:
	case BAT_ROUTE_POINT:
	case BAT_VOICE_MAIL_PORT:
		list_device(bat, row);
		break;
	case BAT_GATEWAY:
		list_gateway(bat, row);
		break;
	case BAT_TRUNK:
		bat_list_name(bat, bat_is_other_trunk(row) ? BAT_GATEWAY : BAT_TRUNK,
			      bat_get(row, BAT_F_TRUNK, 0));
		break;
	default:
		if (keys[row->table->file].first)
			list_keyed(bat, row);
	}
	list_cells(bat, row);
}

void bat_list_rows(struct bat *bat)
{
	for (const struct bat_row *row = bat->first_read; row; row = row->next_read)
		list_row(bat, row);
}

static bool has_keyed(struct bat *bat, const struct bat_row *row)
{
	const enum bat_file file = row->table->file;
	struct admin_object o = { .kind = bat_kind(file),
				  .text = { bat_own_name(bat, file,
							 bat_get(row, keys[file].first, 0)) } };
	struct db_error ignored; /* writing the row reports it */
	char second[DB_NAME];

	if (!keys[file].second)
		return bat_has_object(bat, &o);
	o.text[1] = bat_get(row, keys[file].second, 0);
	if (o.text[1])
		return bat_has_object(bat, &o);
	return admin_stored_second_key(bat->admin, &o, second, &ignored) || bat_has_object(bat, &o);
}

bool bat_names_stored(struct bat *bat, const struct bat_row *row)
{
	const char *trunk = bat_get(row, BAT_F_TRUNK, 0);
	char name[BAT_NAME_SIZE];

	switch (row->table->file) {
	case BAT_PHONE:
	case BAT_PORT:
	case BAT_ROUTE_POINT:
	case BAT_VOICE_MAIL_PORT:
		bat_device_name(row, name);
		return bat_find(bat, ADMIN_REF_DEVICE, name) ||
		       bat_is_stored(bat, row->table->file, name);
	case BAT_GATEWAY:
	case BAT_TRUNK:
		return trunk && bat_find(bat, ADMIN_REF_WAYOUT, trunk);
	default:
		return keys[row->table->file].first && has_keyed(bat, row);
	}
}

static void collect_references(struct bat *bat)
{
	for (const struct bat_row *row = bat->first_read; row; row = row->next_read)
		for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
			const struct bat_column *column = &bat_columns[c->slot->field];
			const bool is_name =
				column->type == BAT_TYPE_NAME || c->slot->field == BAT_F_GATEWAY;
			char name[BAT_NAME_SIZE];

			if (!is_name || column->part == BAT_PART_KEY)
				continue;
			fold(c->text, name);
			json_object_set_new_nocheck(bat->references, name, json_true());
		}
}

bool bat_refers_to(struct bat *bat, const char *name)
{
	char folded[BAT_NAME_SIZE];

	if (!json_object_size(bat->references))
		collect_references(bat);
	fold(name, folded);
	return json_object_get(bat->references, folded);
}
