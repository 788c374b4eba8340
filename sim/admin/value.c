/* The texts of an object: which object they say, and what is bound for them. */
#include "sim/admin/object.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <jansson.h>
#include <sqlite3.h>

#include "common/base/discard.h"
#include "common/base/e164.h"
#include "common/base/utf8.h"
#include "common/db/db_text.h"
#include "sim/admin/field.h"
#include "sim/admin/sentence.h"
#include "sim/base/blank.h"
#include "sim/base/sheet.h"
#include "sim/topology/nearest.h"
#include "sim/topology/site.h"

const char *admin_text(const struct admin_object *o, const char *column)
{
	int i = admin_column(o->kind, column, strlen(column));

	if (i < 0)
		return NULL;
	return o->text[i] ? o->text[i] : o->of ? o->of->text[i] : NULL;
}

/* "1000/Internal": the second goes to the partition that follows. */
static void split(struct admin_object *o, size_t i)
{
	const struct admin_column *next = &o->kind->columns[i + 1];
	const char *slash = strchr(o->text[i], '/');

	if (!slash || !next->name || next->reference != ADMIN_REF_PARTITION || o->text[i + 1])
		return;
	snprintf(o->room[1], sizeof(o->room[1]), "%.*s", (int)(slash - o->text[i]), o->text[i]);
	o->text[i] = o->room[1];
	o->text[i + 1] = slash + 1;
}

int admin_key(struct admin_object *o, const char *const *words, size_t n, bool adding,
	      struct db_error *err)
{
	const struct admin_column *c = o->kind->columns;
	char usage[200];
	size_t used = 0;

	for (size_t i = 0; c[i].name && used < n; i++) {
		bool key = c[i].how & ADMIN_KEY, word = adding && (c[i].how & ADMIN_WORD);

		/* A partition comes behind a slash; what has a preset leaves the last word to the column
		 * behind it. */
		if ((!key && !word) || o->text[i] || c[i].reference == ADMIN_REF_PARTITION)
			continue;
		if (key && c[i].preset && adding && n - used < 2 && !o->text[i + 1] &&
		    (c[i + 1].how & ADMIN_WORD))
			continue;
		o->text[i] = words[used++];
		split(o, i);
	}
	for (size_t i = 0; c[i].name; i++)
		if ((c[i].how & ADMIN_KEY) && !o->text[i] && c[i].preset && used == n)
			o->text[i] = c[i].preset;
	if (used < n)
		return db_error_set(err, DB_EINPUT,
				    "Unexpected argument '%.100s'; specify the %s as: %s.",
				    words[used], o->kind->title,
				    admin_key_usage(o->kind, adding, usage, sizeof(usage)));
	for (size_t i = 0; c[i].name; i++) {
		/* An import leaves an empty cell unset; the partition shows that it is meant. */
		if ((c[i].how & ADMIN_MAY_BE_EMPTY) && !o->text[i] && o->text[i + 1] && !words)
			o->text[i] = "";
		if ((c[i].how & ADMIN_KEY) && (c[i].how & ADMIN_NEEDED) &&
		    (!o->text[i] || (!*o->text[i] && !(c[i].how & ADMIN_MAY_BE_EMPTY))))
			return db_error_set(err, DB_EINPUT,
					    "Missing argument; specify the %s as: %s.",
					    o->kind->title,
					    admin_key_usage(o->kind, adding, usage, sizeof(usage)));
	}
	return 0;
}

void admin_key_text(const struct admin_object *o, char *buf, size_t size)
{
	size_t n = 0;

	buf[0] = '\0';
	for (size_t i = 0; o->kind->columns[i].name && n < size; i++) {
		const struct admin_column *c = &o->kind->columns[i];
		const char *text = o->text[i] ? o->text[i] : o->of ? o->of->text[i] : NULL;

		if (!(c->how & ADMIN_KEY) || !text || !*text)
			continue;
		n += (size_t)snprintf(buf + n, size - n, "%s%s",
				      c->reference == ADMIN_REF_PARTITION ? "/"
				      : n				  ? " "
									  : "",
				      text);
	}
}

/* ---- what is bound ------------------------------------------------------------------- */

static int wrong(const struct admin *a, const struct admin_object *o, size_t i, const char *why,
		 struct db_error *err)
{
	char key[300];

	admin_key_text(o, key, sizeof(key));
	return db_error_set(err, DB_EINPUT, "%s '%.150s': %s '%.100s' %s.", o->kind->title, key,
			    a->names_fields ? admin_option(o->kind, i).name
					    : o->kind->columns[i].name,
			    o->text[i], why);
}

/* Bytes that are UTF-8 and command no terminal. */
static bool is_text(const char *text)
{
	while (*text) {
		size_t n = utf8_letter(text);

		if (!n || (unsigned char)*text < 0x20 || *text == 0x7f)
			return false;
		text += n;
	}
	return true;
}

static int check_text(const struct admin *a, const struct admin_object *o, size_t i,
		      struct db_error *err)
{
	const struct admin_column *column = &o->kind->columns[i];
	char why[40];

	if (!is_text(o->text[i]))
		return wrong(a, o, i, "is not valid UTF-8 or contains control characters", err);
	if (column->place == 'x' || db_text_fits(column->name, o->text[i]))
		return 0;
	snprintf(why, sizeof(why), "is longer than %s", db_text_limit(column->name));
	return wrong(a, o, i, why, err);
}

bool admin_is_text(const char *field, const char *text)
{
	return is_text(text) && db_text_fits(field, text);
}

int admin_flag(const char *text)
{
	static const char *const words[] = { "f",   "t",   "false", "true", "no",
					     "yes", "off", "on",    "0",    "1" };

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (!strcasecmp(sheet_flag(text), words[i]))
			return (int)i % 2;
	return -1;
}

static void list_choices(struct sim_nearest *near, const struct admin_reference_def *r)
{
	const char *title = r == admin_reference(ADMIN_REF_NUMBER) ? "directory number" : r->what;
	char command[100] = "";

	for (size_t i = 0; admin_kind_at(i); i++)
		if (!strcmp(admin_kind_at(i)->title, title))
			snprintf(command, sizeof(command), "rehome admin list %s",
				 admin_kind_at(i)->name);
	if (near->tried)
		sim_nearest_listed_by(near, *command ? command : NULL);
	else
		snprintf(near->says, sizeof(near->says), " (the database has none)");
}

/* Whether `rehome admin` has a type for such objects. A "user" can be one of two types. */
static bool can_add(const struct admin_reference_def *r)
{
	for (size_t i = 0; admin_kind_at(i); i++)
		if (strstr(admin_kind_at(i)->title, r->what))
			return true;
	return false;
}

/* Nothing has that name: what was meant. */
static int no_such(struct admin *a, const struct admin_reference_def *r, const char *name,
		   struct db_error *err)
{
	bool model = r == admin_reference(ADMIN_REF_MODEL); /* typemodel has more than phones */
	sqlite3_stmt *all = model ? NULL : admin_sql(a, r->all, 0, NULL, err);
	struct sim_nearest near;

	sim_nearest_begin(&near, name);
	while (all && sqlite3_step(all) == SQLITE_ROW)
		sim_nearest_try(&near, (const char *)sqlite3_column_text(all, 0));
	sqlite3_reset(all);
	if (model)
		sim_nearest_model(&near, name);
	else
		list_choices(&near, r);
	return db_error_set(err, DB_ENOTFOUND, "There is no %s '%.100s'%s%s%s", r->what, name,
			    can_add(r) ? "; add it first, or correct the name" : "", near.says,
			    *near.best ? "" : ".");
}

/* Writes another name for the same object; false if there is none. */
static bool synonym(enum admin_reference reference, const char *name, char *out, size_t size)
{
	struct discard discard;

	if (reference == ADMIN_REF_NUMBER)
		return e164_other(out, size, name);
	if (reference == ADMIN_REF_LOCATION && !strcmp(name, SIM_MAIN_SITE))
		return snprintf(out, size, "Hub_None") > 0;
	if (reference != ADMIN_REF_DISCARD || !discard_parse(&discard, name))
		return false;
	snprintf(out, size, "%s", discard.name);
	return true;
}

static int look_up(struct admin *a, enum admin_reference reference, const char *name, char *key,
		   size_t size, struct db_error *err)
{
	const struct admin_reference_def *r = admin_reference(reference);
	char other[DB_DN + DB_NAME];
	struct sentence s;
	int rc;

	sentence_begin(&s, "%s", "");
	sentence_expand(&s, r->find, "?1");
	rc = admin_look(a, s.text, 1, &name, key, size, err);
	if (!rc && !*key) { /* a stored name can contain any blank, so the exact one comes first */
		char *clean = sim_blank_normalized(name, SIM_SYNTAX_PLAIN);

		sim_blank_trim(clean);
		rc = admin_look(a, s.text, 1, (const char *[]){ clean }, key, size, err);
		if (!rc && !*key && synonym(reference, clean, other, sizeof(other)))
			rc = admin_look(a, s.text, 1, (const char *[]){ other }, key, size, err);
		free(clean);
	}
	return rc || *key ? rc : err ? no_such(a, r, name, err) : DB_ENOTFOUND;
}

int admin_refer(struct admin *a, enum admin_reference reference, const char *name, char *key,
		size_t size, struct db_error *err)
{
	const size_t n = strlen(name);
	const json_t *known;
	char entry[DB_NAME + 1];
	int rc;

	if (!a->known_keys || n >= DB_NAME || reference == ADMIN_REF_DEVICE ||
	    reference == ADMIN_REF_ENDUSER || reference == ADMIN_REF_NUMBER)
		return look_up(a, reference, name, key, size, err);
	entry[0] = (char)reference;
	memcpy(entry + 1, name, n + 1);
	known = json_object_get(a->known_keys, entry);
	if (known && json_string_length(known) < size) {
		memcpy(key, json_string_value(known), json_string_length(known) + 1);
		return 0;
	}
	rc = look_up(a, reference, name, key, size, err);
	if (!rc)
		json_object_set_new_nocheck(a->known_keys, entry, json_string_nocheck(key));
	return rc;
}

static int bind_one(struct admin *a, struct admin_object *o, size_t i, struct db_error *err)
{
	const char *text = o->text[i];
	const char *digits = text + (*text == '-');

	o->bound[i][0] = '\0';
	switch (o->kind->columns[i].type) {
	case ADMIN_SHOWN:
		return wrong(a, o, i, "is read-only", err);
	case ADMIN_WHOLE:
		if (*text && (!*digits || strspn(digits, "0123456789") != strlen(digits) ||
			      strlen(digits) > 9))
			return wrong(a, o, i, "is not a whole number", err);
		return 0;
	case ADMIN_FLAG:
		if (admin_flag(text) < 0)
			return wrong(a, o, i,
				     *text ? "must be t (yes) or f (no)" : "must be t or f", err);
		strcpy(o->bound[i], admin_flag(text) ? "t" : "f");
		return 0;
	case ADMIN_REFERS:
		return *text ? admin_refer(a, o->kind->columns[i].reference, text, o->bound[i],
					   sizeof(o->bound[i]), err)
			     : 0;
	case ADMIN_TEXT:
		return check_text(a, o, i, err);
	default:
		return 0;
	}
}

int admin_bind_object(struct admin *a, struct admin_object *o, struct db_error *err)
{
	int rc = 0;

	for (size_t i = 0; o->kind->columns[i].name && !rc; i++)
		if (o->text[i])
			rc = bind_one(a, o, i, err);
	return rc;
}
