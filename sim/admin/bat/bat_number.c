/* Imports directory numbers and lines. A number's settings are repeated in the row of each device
 * that has it, and in directorynumber.csv; the first value of each column is used. */
#include "sim/admin/bat/bat_update.h"

#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>
#include <uthash.h>

/* The key of the number ?1 in the partition ?2. */
#define NUMBER_KEY                                                                                 \
	"(SELECT pkid FROM numplan WHERE dnorpattern = ?1 AND fkroutepartition IS"                 \
	" (SELECT pkid FROM routepartition WHERE name = ?2))"
#define VOICE_MAIL_COLUMNS                                                                         \
	"cfbvoicemailenabled, cfbintvoicemailenabled, cfnavoicemailenabled,"                       \
	" cfnaintvoicemailenabled, cfurvoicemailenabled, cfurintvoicemailenabled,"                 \
	" cfdfvoicemailenabled"
#define VOICE_MAIL_VALUES                                                                          \
	"coalesce(?4, cfbvoicemailenabled), coalesce(?5, cfbintvoicemailenabled),"                 \
	" coalesce(?6, cfnavoicemailenabled), coalesce(?7, cfnaintvoicemailenabled),"              \
	" coalesce(?8, cfurvoicemailenabled), coalesce(?9, cfurintvoicemailenabled),"              \
	" coalesce(?10, cfdfvoicemailenabled)"

struct source {
	struct source *next;
	const struct bat_row *row;
	uint32_t index;
};

struct bat_number {
	UT_hash_handle hh;
	struct source first, *last;
	const char *lost_forward; /* a reason for rehomeunchecked, or NULL */
	bool saved;
	char name[]; /* 1000/Internal */
};

void bat_forget_numbers(struct bat *bat)
{
	HASH_CLEAR(hh, bat->numbers);
}

static struct bat_place place(const struct source *s, enum bat_field field)
{
	return (struct bat_place){ s->row, field, s->index };
}

static int key_of(struct bat *bat, const struct source *s, const char **dn, const char **partition,
		  struct db_error *e)
{
	*dn = bat_get(s->row, BAT_F_DN, s->index);
	if (bat_need(bat, ADMIN_REF_PARTITION, place(s, BAT_F_DN_PARTITION), partition, e))
		return e->code;
	if ((!*dn || !*partition) && bat->had_objects && !bat_replaces(s->row) &&
	    bat_complete_line(bat, place(s, BAT_F_DN), dn, partition, e))
		return e->code;
	if (!*partition)
		*partition = "";
	*dn = *dn ? bat_spelling(bat, *dn, *partition) : "";
	return 0;
}

/* The next line that the row describes, or 0. Without a column for its number, that is the stored
 * line, if there is one. */
static uint32_t next_line(const struct bat_row *row, uint32_t after)
{
	const struct bat_table *table = row->table;

	for (size_t i = bat_slot_from(table, 0, after + 1); i < table->n;) {
		const struct bat_slot *s = &table->slots[i];
		const char *dn = bat_get(row, BAT_F_DN, s->index);

		if (dn ? *dn : bat_columns[s->field].part >= BAT_PART_LINE)
			return s->index;
		i = dn ? bat_slot_from(table, 0, s->index + 1) : i + 1;
	}
	return 0;
}

/* A setting of a line that does not exist would be lost. */
static int check_unnumbered(const struct source *s, struct db_error *e)
{
	const enum bat_file file = s->row->table->file;

	if (file == BAT_GATEWAY || file == BAT_PROFILE || bat_replaces(s->row))
		return 0;
	for (const struct bat_cell *c = s->row->cells; c < s->row->cells + s->row->n; c++) {
		uint32_t index; /* a heading without one may be about the device */

		bat_heading_split(c->slot->heading, &index);
		if (index == s->index && bat_columns[c->slot->field].part >= BAT_PART_LINE)
			return bat_fail(place(s, c->slot->field), e,
					"there is no line %u; add the column DIRECTORY NUMBER %u.",
					s->index, s->index);
	}
	return 0;
}

static int collect(struct bat *bat, const struct source *s, struct db_error *e)
{
	const char *dn, *partition;
	struct bat_number *number;
	char name[BAT_NAME_SIZE];
	size_t n;

	if (key_of(bat, s, &dn, &partition, e))
		return e->code;
	if (!*dn)
		return check_unnumbered(s, e);
	bat_number_name(dn, partition, name);
	n = strlen(name);
	HASH_FIND(hh, bat->numbers, name, n, number);
	if (number) {
		number->last->next = sim_memory_alloc(bat->memory, sizeof(*s));
		number->last = number->last->next;
	} else {
		number = sim_memory_alloc(bat->memory, sizeof(*number) + n + 1);
		memcpy(number->name, name, n + 1);
		number->last = &number->first;
		HASH_ADD_KEYPTR(hh, bat->numbers, number->name, n, number);
	}
	*number->last = *s;
	return 0;
}

static bool is_plain(const char *dn)
{
	return strlen(dn) < DB_DN && !dn[strspn(dn, "0123456789*#+\\")];
}

int bat_collect_numbers(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	int rc = 0;

	if (row->table->file == BAT_NUMBER && !bat_has(row, BAT_F_DN, 1))
		return bat_fail((struct bat_place){ row, BAT_F_DN, 1 }, e,
				"the cell is empty, but a directory number needs this value.");
	if (row->table->file == BAT_GATEWAY && bat_has(row, BAT_F_DN, 1) &&
	    !is_plain(bat_get(row, BAT_F_DN, 1)))
		return 0; /* gateway.csv never fails an import */
	for (uint32_t i = next_line(row, 0); i && !rc; i = next_line(row, i))
		rc = collect(bat, &(struct source){ NULL, row, i }, e);
	return rc;
}

/* ---- numbers ------------------------------------------------------------------------- */

static int set_pickup_group(struct bat *bat, const struct bat_number *number, struct bat_draft *d,
			    struct db_error *e)
{
	const char *dn = d->object.text[0], *partition = d->object.text[1];
	const char *given = NULL, *group;
	char now[DB_NAME] = "";

	for (const struct source *s = &number->first; s && !(given && *given); s = s->next)
		if (bat_get(s->row, BAT_F_DN_PICKUP, s->index))
			given = bat_get(s->row, BAT_F_DN_PICKUP, s->index);
	if (!given)
		return 0;
	group = *given ? bat_find(bat, ADMIN_REF_PICKUP, given) : "";
	if (!group) {
		bat_skipped(bat, "memberships in pickup groups that the export does not define",
			    given);
		bat_suggest(bat, ADMIN_REF_PICKUP, given, place(&number->first, BAT_F_DN_PICKUP));
		return 0;
	}
	if (d->outcome != BAT_ADDED &&
	    admin_look(bat->admin,
		       "SELECT g.name FROM numplan AS n JOIN pickupgrouplinemap AS m ON "
		       "m.fknumplan_line"
		       " = n.pkid JOIN pickupgroup AS g ON g.pkid = m.fkpickupgroup WHERE "
		       "n.dnorpattern"
		       " = ?1 AND n.fkroutepartition IS (SELECT pkid FROM routepartition WHERE "
		       "name = ?2)",
		       2, (const char *[]){ dn, partition }, now, sizeof(now), e))
		return e->code;
	if (strcmp(now, group) == 0)
		return 0;
	if (d->outcome == BAT_UNCHANGED)
		d->outcome = BAT_CHANGED;
	return db_set_pickup_group(bat->admin->db, dn, partition, *group ? group : NULL, e);
}

/* "t" if any row forwards to voice mail, "f" if none does, or NULL if none has the column. */
static const char *to_voice_mail(const struct bat_number *number, enum bat_field field)
{
	const char *flag = NULL;

	for (const struct source *s = &number->first; s; s = s->next) {
		if (bat_is_set(s->row, field, s->index))
			return "t";
		if (bat_get(s->row, field, s->index))
			flag = "f";
	}
	return flag;
}

/* Calls ignore these flags and the object type lacks them, but SQL queries and the audit read them. */
static int set_voice_mail(struct bat *bat, const struct bat_number *number, struct bat_draft *d,
			  struct db_error *e)
{
	static const enum bat_field fields[] = {
		BAT_F_CFA_VOICE_MAIL,	   BAT_F_CFB_VOICE_MAIL,      BAT_F_CFB_INT_VOICE_MAIL,
		BAT_F_CFNA_VOICE_MAIL,	   BAT_F_CFNA_INT_VOICE_MAIL, BAT_F_CFUR_VOICE_MAIL,
		BAT_F_CFUR_INT_VOICE_MAIL, BAT_F_CFOF_VOICE_MAIL,
	};
	static const char *const updates[] = {
		"UPDATE callforwarddynamic SET cfavoicemailenabled = ?3 WHERE fknumplan "
		"= " NUMBER_KEY " AND cfavoicemailenabled <> ?3",
		"UPDATE numplan SET (" VOICE_MAIL_COLUMNS ") = (" VOICE_MAIL_VALUES
		") WHERE pkid = " NUMBER_KEY " AND (" VOICE_MAIL_COLUMNS ") <> (" VOICE_MAIL_VALUES
		")",
	};
	const char *texts[10] = { d->object.text[0], d->object.text[1] };
	bool needed[2] = { false, false };

	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
		const char *flag = to_voice_mail(number, fields[i]);

		texts[2 + i] = flag;
		if (flag && (*flag == 't' || d->outcome != BAT_ADDED))
			needed[i > 0] = true;
	}
	for (size_t i = 0; i < 2; i++) {
		if (!needed[i])
			continue;
		if (admin_run(bat->admin, &d->object, "Changing", updates[i], i ? 10 : 3, texts, e))
			return e->code;
		if (d->outcome == BAT_UNCHANGED && sqlite3_changes(db_sqlite(bat->admin->db)))
			d->outcome = BAT_CHANGED;
	}
	return 0;
}

/* CUCM does not route to a number that is on no device and is not marked active. */
static bool is_inactive(const struct bat_number *number)
{
	const struct source *s = &number->first;

	return s->row->table->file == BAT_NUMBER && bat_has(s->row, BAT_F_DN_ACTIVE, s->index) &&
	       !bat_is_set(s->row, BAT_F_DN_ACTIVE, s->index);
}

static int write_number(struct bat *bat, struct bat_number *number, bool again, struct db_error *e)
{
	const bool exists = again || bat_find(bat, ADMIN_REF_NUMBER, number->name);
	const char *dn, *partition;
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_NUMBER));
	if (is_inactive(number) && !exists) {
		bat_skipped(bat, "inactive numbers that are on no imported device", number->name);
		bat_count(bat, d.object.kind, BAT_SKIPPED);
		return 0;
	}
	if (key_of(bat, &number->first, &dn, &partition, e))
		return e->code;
	d.outcome = exists ? BAT_UNCHANGED : BAT_ADDED;
	bat_set(&d, "dnorpattern", dn, place(&number->first, BAT_F_DN));
	bat_set(&d, "fkroutepartition", partition, place(&number->first, BAT_F_DN_PARTITION));
	for (const struct source *s = &number->first; s; s = s->next) {
		if (bat_copy(bat, &d, s->row, BAT_PART_NUMBER, s->index, e))
			return e->code;
		bat_marks(bat, s->row, s->index, number->name);
	}
	if (bat_save(bat, &d, e) || set_pickup_group(bat, number, &d, e) ||
	    set_voice_mail(bat, number, &d, e) ||
	    (number->first.row->table->file == BAT_NUMBER && bat_may_exist(bat, &d, e)))
		return e->code;
	bat_count(bat, d.object.kind, d.outcome);
	number->lost_forward = bat_lost_forward(&d);
	number->saved = true;
	return 0;
}

/* directorynumber.csv also lists the patterns that lead to no device. */
static void forget_patterns(struct bat *bat, enum bat_file file, enum bat_field field)
{
	for (const struct bat_row *row = bat->rows[file]; row; row = row->next) {
		struct bat_number *number;
		char name[BAT_NAME_SIZE];

		bat_number_name(bat_get(row, field, 0), bat_get(row, BAT_F_ITS_PARTITION, 0), name);
		HASH_FIND_STR(bat->numbers, name, number);
		if (number && number->first.row->table->file == BAT_NUMBER)
			HASH_DEL(bat->numbers, number);
	}
}

/* The rows that share a number usually repeat its settings, and so its invalid value. */
static int reject_sources(struct bat *bat, const struct bat_number *number, int rc,
			  struct db_error *e)
{
	const struct bat_place at = bat->fault;
	const char *bad = at.row ? bat_get(at.row, at.field, at.index) : NULL;

	rc = bat_reject(bat, at.row, rc, e);
	for (const struct source *s = &number->first; !rc && bad && s; s = s->next) {
		const char *text = bat_get(s->row, at.field, s->index);

		*e = bat->cause;
		if (text && strcmp(text, bad) == 0)
			rc = bat_reject(bat, s->row, bat_locate(place(s, at.field), e), e);
	}
	return rc;
}

/* Returns whether a source is left. */
static bool drop_invalid_sources(struct bat_number *number)
{
	struct source *first = &number->first;

	for (struct source *s = first; s->next;)
		if (s->next->row->invalid)
			s->next = s->next->next;
		else
			s = s->next;
	if (first->row->invalid && first->next)
		*first = *first->next;
	return !first->row->invalid;
}

/* Tries the remaining rows, so that one pass finds all that are invalid. */
static int write_from_valid(struct bat *bat, struct bat_number *number, struct db_error *e)
{
	for (bool again = false; !again || drop_invalid_sources(number); again = true) {
		int rc;

		bat->fault.row = NULL;
		rc = write_number(bat, number, again, e);
		if (!rc)
			break;
		rc = reject_sources(bat, number, rc, e);
		if (rc)
			return rc;
	}
	return 0;
}

int bat_write_numbers(struct bat *bat, struct db_error *e)
{
	size_t done = 0;
	int rc = 0;

	forget_patterns(bat, BAT_ROUTE, BAT_F_ROUTE);
	forget_patterns(bat, BAT_TRANSLATION, BAT_F_TRANSLATION);
	forget_patterns(bat, BAT_HUNT_PILOT, BAT_F_PILOT);
	forget_patterns(bat, BAT_PARK, BAT_F_PARK);
	for (struct bat_number *n = bat->numbers; n && !rc; n = n->hh.next) {
		rc = write_from_valid(bat, n, e);
		bat_progress(bat, "directory numbers", ++done, HASH_COUNT(bat->numbers));
	}
	return rc;
}

bool bat_lacks_device(struct bat *bat, const char *name)
{
	const struct bat_number *number;
	bool lacks = false;

	HASH_FIND_STR(bat->numbers, name, number);
	for (const struct source *s = number ? &number->first : NULL; s; s = s->next) {
		const enum bat_file file = s->row->table->file;

		if (file == BAT_PROFILE || file == BAT_GATEWAY || s->row->outcome == BAT_SKIPPED)
			lacks = true;
		else if (file != BAT_NUMBER)
			return false;
	}
	return lacks;
}

int bat_check_numbers(struct bat *bat, struct db_error *e)
{
	char recorded[2]; /* whether there is an earlier reason that may have to be removed */
	int rc = admin_look(bat->admin, "SELECT 1 FROM rehomeunchecked", 0, NULL, recorded,
			    sizeof(recorded), e);

	for (const struct bat_number *n = bat->numbers; n && !rc; n = n->hh.next) {
		const char *why = bat_lacks_device(bat, n->name)
					  ? "its device or profile was not imported"
					  : n->lost_forward;
		struct bat_draft d;

		if (!why && !*recorded)
			continue;
		bat_draft(&d, bat_kind(BAT_NUMBER));
		d.at[0] = place(&n->first, BAT_F_DN);
		rc = key_of(bat, &n->first, &d.object.text[0], &d.object.text[1], e);
		if (!rc && n->saved)
			rc = bat_unchecked(bat, &d, why, e);
	}
	return rc;
}

/* ---- lines --------------------------------------------------------------------------- */

/* Whether the row has another number, or none, at the index of a stored line. */
static int is_stale(struct bat *bat, const struct bat_row *row, sqlite3_stmt *line,
		    struct db_error *e)
{
	const struct source s = { NULL, row, (uint32_t)sqlite3_column_int(line, 0) };
	const char *dn, *partition;

	if (!bat_get(row, BAT_F_DN, s.index) && bat_replaces(row))
		return 1;
	if (!bat_get(row, BAT_F_DN, s.index) && !bat_get(row, BAT_F_DN_PARTITION, s.index))
		return 0;
	if (key_of(bat, &s, &dn, &partition, e))
		return e->code;
	return strcmp(dn, (const char *)sqlite3_column_text(line, 1)) != 0 ||
	       strcmp(partition, (const char *)sqlite3_column_text(line, 2)) != 0;
}

static int take_line(void *settings, const struct admin_kind *kind, const char *const *values)
{
	for (size_t i = 0; kind->columns[i].name; i++)
		if (kind->columns[i].place == 't' && !(kind->columns[i].how & ADMIN_KEY) &&
		    values[i])
			json_object_set_new(settings, kind->columns[i].name,
					    json_string_nocheck(values[i]));
	return 0;
}

/* If the line only gets another number, `kept` gets its settings under its index. */
static int remove_line(struct bat *bat, struct bat_row *row, const char *device, uint32_t index,
		       json_t *kept, struct db_error *e)
{
	char position[16];
	struct admin_object line = { .kind = admin_kind("line"), .text = { device, position } };
	const char *dn = bat_get(row, BAT_F_DN, index);

	snprintf(position, sizeof(position), "%u", index);
	row->outcome = BAT_CHANGED;
	if (dn ? !*dn : bat_replaces(row)) {
		if (bat_may_empty((struct bat_place){ row, BAT_F_DN, index }, device, "lines", e))
			return e->code;
		bat_removed(bat, "line", bat_reason(bat, device, "line", position));
	} else {
		if (bat_may_replace(bat, (struct bat_place){ row, BAT_F_DN_PARTITION, index },
				    device, e))
			return e->code;
		json_object_set_new(kept, position, json_object());
		if (admin_bind_object(bat->admin, &line, e) ||
		    admin_read(bat->admin, &line, take_line, json_object_get(kept, position), e))
			return e->code;
	}
	return db_remove_line(bat->admin->db, device, (int)index, e);
}

/* These go first, so that two lines can swap their numbers. */
static int remove_stale_lines(struct bat *bat, struct bat_row *row, const char *device,
			      json_t *kept, struct db_error *e)
{
	sqlite3_stmt *line = admin_sql(
		bat->admin,
		"SELECT m.numplanindex, n.dnorpattern, coalesce(r.name, '') FROM device AS d JOIN"
		" devicenumplanmap AS m ON m.fkdevice = d.pkid JOIN numplan AS n ON n.pkid ="
		" m.fknumplan LEFT JOIN routepartition AS r ON r.pkid = n.fkroutepartition"
		" WHERE d.name = ?1",
		1, &device, e);
	json_t *stale = json_array();
	int rc = line ? 0 : e->code;

	while (rc >= 0 && sqlite3_step(line) == SQLITE_ROW) {
		rc = is_stale(bat, row, line, e);
		if (rc > 0)
			json_array_append_new(stale, json_integer(sqlite3_column_int(line, 0)));
	}
	sqlite3_reset(line);
	for (size_t i = 0; rc >= 0 && i < json_array_size(stale); i++)
		rc = remove_line(bat, row, device,
				 (uint32_t)json_integer_value(json_array_get(stale, i)), kept, e);
	json_decref(stale);
	return rc < 0 ? rc : 0;
}

/* Fills in the settings that the file has no column for. */
static void keep_settings(struct bat_draft *d, const json_t *settings)
{
	const struct admin_column *columns = d->object.kind->columns;

	for (size_t i = 0; settings && columns[i].name; i++)
		if (!d->at[i].row)
			d->object.text[i] =
				json_string_value(json_object_get(settings, columns[i].name));
}

/* CUCM does not allow the line of a CTI port or route point in a line group. Line groups are imported
 * after the devices, so an earlier import may still have the number in one. */
static int leave_line_groups(struct bat *bat, const struct bat_draft *line, const char *device,
			     const char *dn, const char *partition, struct db_error *e)
{
#define MEMBERSHIPS                                                                                \
	" FROM linegroupnumplanmap WHERE fknumplan IN (SELECT pkid FROM numplan"                   \
	" WHERE dnorpattern = ?2 AND fkroutepartition IS (SELECT pkid FROM routepartition"         \
	" WHERE name = ?3)) AND EXISTS (SELECT 1 FROM device WHERE name = ?1 AND tkmodel IN (72, " \
	"73))"
	const char *const texts[] = { device, dn, partition };
	char found[2], number[BAT_NAME_SIZE];

	if (admin_look(bat->admin, "SELECT 1" MEMBERSHIPS, 3, texts, found, sizeof(found), e))
		return e->code;
	if (!*found)
		return 0;
	bat_number_name(dn, partition, number);
	bat_warn(bat, "numbers of CTI ports or route points that were removed from line groups",
		 number);
	return admin_run(bat->admin, &line->object, "Replacing", "DELETE" MEMBERSHIPS, 3, texts, e);
#undef MEMBERSHIPS
}

static int write_line(struct bat *bat, struct bat_row *row, uint32_t index, const char *device,
		      const json_t *kept, struct db_error *e)
{
	const struct source s = { NULL, row, index };
	const struct bat_place at = place(&s, BAT_F_DN);
	const char *dn, *partition;
	struct bat_draft d;
	char position[16];

	snprintf(position, sizeof(position), "%u", index);
	bat_draft(&d, admin_kind("line"));
	if (key_of(bat, &s, &dn, &partition, e) || bat_copy(bat, &d, row, BAT_PART_LINE, index, e))
		return e->code;
	if (!*dn)
		return 0;
	keep_settings(&d, json_object_get(kept, position));
	bat_set(&d, "fkdevice", device, at);
	bat_set(&d, "numplanindex", position, at);
	bat_set(&d, "dnorpattern", dn, at);
	bat_set(&d, "fkroutepartition", partition, at);
	d.outcome = row->outcome;
	if ((bat->flags & BAT_UPDATE) && leave_line_groups(bat, &d, device, dn, partition, e))
		return e->code;
	if (bat_save(bat, &d, e))
		return e->code;
	if (d.outcome != BAT_UNCHANGED && row->outcome == BAT_UNCHANGED)
		row->outcome = BAT_CHANGED;
	bat_count(bat, d.object.kind, d.outcome);
	return 0;
}

int bat_write_lines(struct bat *bat, struct bat_row *row, const char *device, struct db_error *e)
{
	json_t *kept = row->outcome == BAT_ADDED ? NULL : json_object();
	int rc = kept ? remove_stale_lines(bat, row, device, kept, e) : 0;

	for (uint32_t i = next_line(row, 0); i && !rc; i = next_line(row, i))
		rc = write_line(bat, row, i, device, kept, e);
	json_decref(kept);
	return rc;
}
