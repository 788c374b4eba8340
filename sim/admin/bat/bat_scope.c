/* Decides how much of a cluster the input describes. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>

#define CONTENTS_LINES_MAX 2000
#define UPDATE_COLUMNS_MAX 6

/* The columns that any export of a type has. A file without one can only be an update. A file
 * that names its phones by their MAC addresses is an insert or update file. */
static const struct {
	enum bat_file file;
	enum bat_field field;
} defining[] = {
	{ BAT_GROUP, BAT_F_GROUP_MEMBER },
	{ BAT_POOL, BAT_F_ITS_GROUP },
	{ BAT_PHONE, BAT_F_DEVICE },
	{ BAT_PHONE, BAT_F_ITS_POOL },
	{ BAT_PORT, BAT_F_ITS_POOL },
	{ BAT_ROUTE_POINT, BAT_F_ITS_POOL },
	{ BAT_VOICE_MAIL_PORT, BAT_F_ITS_POOL },
	{ BAT_TRUNK, BAT_F_ITS_POOL },
	{ BAT_GATEWAY, BAT_F_ITS_POOL },
	{ BAT_PICKUP, BAT_F_PICKUP_NUMBER },
	{ BAT_ROUTE, BAT_F_GATEWAY },
	{ BAT_TRANSLATION, BAT_F_CALLED_MASK },
	{ BAT_ROUTE_LIST, BAT_F_ITS_GROUP },
	{ BAT_HUNT_LIST, BAT_F_ITS_GROUP },
	{ BAT_HUNT_PILOT, BAT_F_PILOT_LIST },
	{ BAT_END_USER, BAT_F_LAST_NAME },
};

static bool has_field(const struct bat_table *table, enum bat_field field)
{
	for (size_t i = 0; i < table->n; i++)
		if (table->slots[i].field == field)
			return true;
	return false;
}

enum bat_coverage bat_coverage_of(const struct bat_table *table)
{
	for (size_t i = 0; i < sizeof(defining) / sizeof(defining[0]); i++)
		if (defining[i].file == table->file && !has_field(table, defining[i].field))
			return BAT_UPDATES;
	return BAT_DEFINES;
}

void bat_cover(struct bat *bat, enum bat_file file, enum bat_coverage coverage)
{
	if (file != BAT_FILES && coverage > bat->coverage[file])
		bat->coverage[file] = coverage;
}

static bool has_list(const struct bat_table *table)
{
	for (size_t i = 0; i < table->n; i++)
		if (bat_columns[table->slots[i].field].part == BAT_PART_LIST)
			return true;
	return false;
}

/* Under the name that it has in an export, a file needs to be narrower: a key and one value. A list
 * does not count as one, because an export has only as many columns for it as it needs. */
bool bat_is_narrow(const struct bat_table *table, size_t columns)
{
	const size_t keys = has_field(table, BAT_F_ITS_PARTITION) ? 2 : 1;
	const char *why;

	if (bat_file_named(table->name, &why) == table->file)
		return columns == keys + 1 && !has_list(table);
	return columns > keys && columns <= UPDATE_COLUMNS_MAX;
}

static bool only_updates(struct bat *bat, enum bat_file file)
{
	for (const struct bat_row *row = bat->rows[file]; row; row = row->next)
		if (!row->table->is_narrow || !bat_names_stored(bat, row))
			return false;
	return bat->rows[file];
}

void bat_find_updates(struct bat *bat)
{
	if (bat->last[BAT_GROUP] && bat->last[BAT_POOL]) /* these come together in an export */
		return;
	for (enum bat_file file = 0; file < BAT_FILES; file++) {
		if (bat->coverage[file] != BAT_DEFINES || !only_updates(bat, file))
			continue;
		bat->coverage[file] = BAT_UPDATES;
		for (const struct bat_row *row = bat->rows[file]; row; row = row->next)
			((struct bat_table *)(uintptr_t)row->table)->coverage = BAT_UPDATES;
	}
}

void bat_read_contents(struct bat *bat, FILE *in)
{
	char line[BAT_NAME_SIZE], name[BAT_KEY_SIZE];

	for (int n = 0; n < CONTENTS_LINES_MAX && fgets(line, sizeof(line), in); n++) {
		const char *why;

		if (sscanf(line, "File : %127s", name) == 1)
			bat->selected |= 1ull << bat_file_named(name, &why);
	}
}

bool bat_was_deselected(const struct bat *bat, enum bat_file file)
{
	return bat->selected && !(bat->selected & 1ull << file);
}

bool bat_is_unread(const struct bat *bat, uint64_t files)
{
	return (bat->selected | bat->offered) & ~bat->headed & files;
}

static bool defines(const struct bat *bat, enum bat_file file)
{
	return bat->coverage[file] >= BAT_DEFINES;
}

bool bat_is_complete(const struct bat *bat)
{
	const bool has_nodes = bat->last[BAT_CALLMANAGER] || bat->last[BAT_SERVER];

	if (!has_nodes && !(bat->flags & BAT_REPLACE))
		return false;
	if (!bat->last[BAT_GROUP] || !bat->last[BAT_POOL])
		return false;
	return defines(bat, BAT_GROUP) && defines(bat, BAT_POOL) && defines(bat, BAT_PHONE);
}

bool bat_replaces(const struct bat_row *row)
{
	const struct bat *bat = row->table->bat;

	return bat->complete && bat->removes && row->table->coverage == BAT_DEFINES;
}
