/* Which objects the words of a command select: by key, by a device's number, or by a pattern. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <sqlite3.h>

#include "common/base/e164.h"
#include "sim/admin/key.h"
#include "sim/admin/sentence.h"
#include "sim/admin/work.h"
#include "sim/base/data.h"

/* ---- numbers ------------------------------------------------------------------------- */

/* The devices of a kind that have the number ?1, or NUMBER/PARTITION; none if ?1 is a device's name. */
#define WITH_NUMBER                                                                                \
	"SELECT DISTINCT t.name FROM %s JOIN devicenumplanmap m ON m.fkdevice = t.pkid"            \
	" JOIN numplan n ON n.pkid = m.fknumplan"                                                  \
	" LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition"                               \
	" WHERE %s AND %s AND %s IN (ltrim(n.dnorpattern, '\\'),"                                  \
	" ltrim(n.dnorpattern, '\\') || '/' || coalesce(p.name, ''))"                              \
	" AND NOT EXISTS (SELECT 1 FROM device WHERE name = ?1 COLLATE NOCASE)"                    \
	" ORDER BY 1 LIMIT 6"

/* Replaces a number with the name of its device, which is one of the kind. */
static int resolve_number(struct work *w, const struct admin_kind *kind, const char **word,
			  struct db_error *e)
{
	enum { SHOWN = 5 };
	struct sentence s, names;
	sqlite3_stmt *stmt;
	int n = 0, rc;

	/* A profile shares its numbers with phones. */
	sentence_begin(&s, WITH_NUMBER, kind->from, kind->where,
		       kind == w->kind ? "1" : "t.tkclass <> 254", E164_SQL_PLAIN("?1"));
	stmt = admin_sql(&w->admin, s.text, 1, word, e);
	if (!stmt)
		return e->code;
	sentence_begin(&names, "%s", "");
	while ((rc = sqlite3_step(stmt)) == SQLITE_ROW) {
		const char *name = (const char *)sqlite3_column_text(stmt, 0);

		sentence_add(&names, "%s%s", n ? ", " : "", n < SHOWN ? name : "...");
		n++;
	}
	rc = rc == SQLITE_DONE ? 0 : db_last_error(w->db, "Looking up a number", e);
	sqlite3_reset(stmt);
	if (!rc && n > 1)
		return db_error_set(
			e, DB_EINPUT,
			"The number %.100s is on several %s (%.300s); specify one by name.", *word,
			kind->plural, names.text);
	if (!rc && n)
		*word = sim_memory_text(w->memory, names.text);
	return rc;
}

static int resolve_list(struct work *w, struct admin_object *o, size_t column, struct db_error *e)
{
	struct db_names split, *list = sim_memory_alloc(w->memory, sizeof(*list));
	int rc = 0;

	admin_split(&w->admin, ADMIN_REF_NONE, (char *)sim_memory_text(w->memory, o->text[column]),
		    &split);
	*list = (struct db_names){
		(const char **)sim_memory_alloc(w->memory, (split.n + 1) * sizeof(char *)), split.n
	};
	for (size_t i = 0; i < split.n && !rc; i++) {
		list->names[i] = split.names[i];
		rc = resolve_number(w, admin_kind("device"), &list->names[i], e);
		if (list->names[i] != split.names[i])
			o->list[column] = list;
	}
	free((void *)split.names);
	return rc;
}

int work_resolve_numbers(struct work *w, struct admin_object *o, struct db_error *e)
{
	int rc = 0;

	for (size_t i = 0; w->db && o->kind->columns[i].name && !rc; i++) {
		const struct admin_column *c = &o->kind->columns[i];

		if (o->text[i] && c->list && c->list->reference == ADMIN_REF_DEVICE)
			rc = resolve_list(w, o, i, e);
		else if (o->text[i] &&
			 (c->reference == ADMIN_REF_DEVICE || !strcmp(c->name, "device")))
			rc = resolve_number(w, admin_kind("device"), &o->text[i], e);
	}
	return rc;
}

int work_key(struct work *w, struct admin_object *o, bool adding, struct db_error *e)
{
	int rc = 0;

	if (w->db && w->words_n && !adding && admin_column(w->kind, "lines", strlen("lines")) >= 0)
		rc = resolve_number(w, w->kind, &w->words[0], e);
	if (!rc)
		rc = admin_key(o, w->words, w->words_n, adding, e);
	return rc ? rc : work_resolve_numbers(w, o, e);
}

/* ---- patterns ------------------------------------------------------------------------ */

struct matching {
	const struct admin_object *which;
	json_t *keys; /* by admin_key_text: the values of the key columns, or null */
	bool exact;   /* the pattern is itself the name of an object */
};

/* The key that the row has, with the values that the user gave for its other columns. */
static int match(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct matching *m = arg;
	const char *pattern = e164_plain(m->which->text[0]);
	const char *name = values[0] ? e164_plain(values[0]) : "";
	struct admin_object o = { .kind = kind };
	json_t *texts;
	char key[600];

	m->exact |= !strcasecmp(pattern, name);
	if (sqlite3_strglob(pattern, name) != 0)
		return 0;
	texts = json_array();
	for (size_t i = 0; kind->columns[i].name; i++) {
		if (kind->columns[i].how & ADMIN_KEY)
			o.text[i] = i && m->which->text[i] ? m->which->text[i] : values[i];
		json_array_append_new(texts,
				      o.text[i] ? json_string_nocheck(o.text[i]) : json_null());
	}
	admin_key_text(&o, key, sizeof(key));
	return json_object_set_new_nocheck(m->keys, key, texts);
}

static int change_if_present(struct work *w, const json_t *texts, struct db_error *e)
{
	struct admin_object which = { .kind = w->kind }, found, to = w->object;
	int rc;

	for (size_t i = 0; i < json_array_size(texts); i++)
		which.text[i] = json_string_value(json_array_get(texts, i));
	found = which;
	rc = admin_bind_object(&w->admin, &found, e);
	if (rc)
		return rc;
	rc = admin_find(&w->admin, &found, e);
	if (rc)
		return rc == DB_ENOTFOUND ? 0 : rc;
	w->changed++;
	return admin_change(&w->admin, &which, &to, e);
}

/* Keys and certificates are files, which a transaction cannot roll back. */
static bool takes_patterns(const struct admin_kind *kind)
{
	return kind->change != admin_userkey_change && kind->change != admin_usercert_issue;
}

int work_change_matching(struct work *w, const struct admin_object *which, struct db_error *e)
{
	struct matching m = { .which = which };
	int rc;

	if (!which->text[0] || !strpbrk(which->text[0], "*?[") || !takes_patterns(w->kind))
		return 0;
	/* All keys are read first, because a change can alter what the query returns. */
	m.keys = json_object();
	rc = admin_list_objects(&w->admin, w->kind, NULL, match, &m, e);
	for (void *at = json_object_iter(m.keys); at && !rc && !m.exact;
	     at = json_object_iter_next(m.keys, at))
		rc = change_if_present(w, json_object_iter_value(at), e);
	json_decref(m.keys);
	return rc;
}
