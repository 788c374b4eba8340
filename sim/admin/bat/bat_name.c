/* Resolves the names that BAT rows refer to. As in CUCM, case does not matter. */
#include "sim/admin/bat/bat_private.h"

#include <string.h>

#include <sqlite3.h>

#include "common/base/quick_text.h"
#include "common/base/utf8.h"
#include "sim/admin/sentence.h"
#include "sim/base/blank.h"

void bat_lower(const char *text, char lower[BAT_NAME_SIZE])
{
	text_copy(lower, BAT_NAME_SIZE, text);
	utf8_small(lower);
}

/* A name that was copied from a web page can have Unicode spaces. */
static void fold(const char *name, char folded[BAT_NAME_SIZE])
{
	bat_lower(name, folded);
	sim_blank_normalize(folded, strlen(folded), SIM_SYNTAX_PLAIN);
}

/* Two stored names can differ only in case, so an exact spelling replaces a lowercase one. */
static void remember(json_t *names, const char *name)
{
	json_t *stored = json_string_nocheck(name);
	char lower[BAT_NAME_SIZE];

	fold(name, lower);
	if (!json_object_get(names, lower))
		json_object_set_nocheck(names, lower, stored);
	json_object_set_new_nocheck(names, name, stored);
}

static json_t *names_of(struct bat *bat, enum admin_reference reference)
{
	const struct admin_reference_def *r = admin_reference(reference);
	json_t *names = json_object_get(bat->names, r->all);
	struct db_error ignored; /* the next statement reports a failing database */
	sqlite3_stmt *all;

	if (names)
		return names;
	names = json_object();
	json_object_set_new_nocheck(bat->names, r->all, names);
	all = admin_sql(bat->admin, r->all, 0, NULL, &ignored);
	while (all && sqlite3_step(all) == SQLITE_ROW)
		if (sqlite3_column_text(all, 0))
			remember(names, (const char *)sqlite3_column_text(all, 0));
	sqlite3_reset(all);
	return names;
}

const char *bat_find(struct bat *bat, enum admin_reference reference, const char *name)
{
	const json_t *names = names_of(bat, reference);
	const json_t *stored = json_object_get(names, name);
	char lower[BAT_NAME_SIZE];

	if (stored)
		return json_string_value(stored);
	fold(name, lower);
	return json_string_value(json_object_get(names, lower));
}

const char *bat_own_name(struct bat *bat, enum bat_file file, const char *name)
{
	static const enum admin_reference references[] = {
		ADMIN_REF_GROUP, ADMIN_REF_POOL,       ADMIN_REF_PARTITION,
		ADMIN_REF_CSS,	 ADMIN_REF_SIPPROFILE, ADMIN_REF_LINEGROUP
	};
	const char *stored = NULL;

	for (size_t i = 0; i < sizeof(references) / sizeof(references[0]); i++)
		if (bat_file_of(references[i]) == file)
			stored = bat_find(bat, references[i], name);
	return stored ? stored : name;
}

static int name_of_key(struct bat *bat, enum admin_reference reference, const char *key,
		       const char **name, struct db_error *e)
{
	char stored[BAT_NAME_SIZE];
	struct sentence s;
	int rc;

	sentence_begin(&s, "SELECT ");
	sentence_expand(&s, admin_reference(reference)->name, "?1");
	rc = admin_look(bat->admin, s.text, 1, &key, stored, sizeof(stored), e);
	*name = sim_memory_text(bat->memory, stored);
	return rc;
}

int bat_need(struct bat *bat, enum admin_reference reference, struct bat_place at,
	     const char **name, struct db_error *e)
{
	const char *given = bat_get(at.row, at.field, at.index);
	char key[DB_PKID];
	int rc;

	*name = given && *given ? bat_find(bat, reference, given) : given;
	if (*name || !given)
		return 0;
	*name = given;
	if (bat_can_invent(bat, reference, given)) {
		rc = bat_invent(bat, reference, given, at, e);
		if (!rc)
			remember(names_of(bat, reference), given);
		return rc;
	}
	/* This accepts further spellings, and lists the valid names. */
	rc = admin_refer(bat->admin, reference, given, key, sizeof(key), e);
	return rc ? bat_locate(at, e) : name_of_key(bat, reference, key, name, e);
}

const char *bat_spelling(struct bat *bat, const char *dn, const char *partition)
{
	struct db_error ignored; /* the next statement reports a failing database */
	char found[2];

	if (!bat->plain_plus || strncmp(dn, "\\+", 2) != 0)
		return dn;
	admin_look(bat->admin,
		   "SELECT 1 FROM numplan WHERE dnorpattern = ?1 AND fkroutepartition IS"
		   " (SELECT pkid FROM routepartition WHERE name = ?2)",
		   2, (const char *[]){ dn + 1, partition }, found, sizeof(found), &ignored);
	return *found ? dn + 1 : dn;
}

void bat_number_name(const char *dn, const char *partition, char name[BAT_NAME_SIZE])
{
	const bool has = partition && *partition;

	snprintf(name, BAT_NAME_SIZE, "%s%s%s", dn, has ? "/" : "", has ? partition : "");
}
