/* Sentences for what SQLite refuses: the key of the broken rule, filled with the writer's values.
 */
#include "common/db/db_private.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>

#include "common/base/node_name.h"
#include "common/db/db_field.h"

struct rule { /* see db_rule.def */
	const char *key;
	const char *reported;
	const char *sentence;
};

static const struct rule rules[] = {
#define RULE(key, reported, sentence) { #key, reported, sentence },
#include "common/db/db_rule.def"
#undef RULE
};

int db_error_set(struct db_error *err, int code, const char *format, ...)
{
	va_list ap;

	if (!err)
		return code;
	err->code = code;
	err->key[0] = 0;
	va_start(ap, format);
	vsnprintf(err->text, sizeof(err->text), format, ap);
	va_end(ap);
	return code;
}

/* " 'value'", or what stands for one that is empty or unknown: "name:with:empty:unknown". */
static void place(char *out, size_t size, const char *hole, size_t length,
		  const struct db_fact facts[DB_FACTS_MAX])
{
	char text[200], *part[4] = { text };
	const char *value = NULL;

	snprintf(text, sizeof(text), "%.*s", (int)length, hole);
	for (int i = 1; i < 4 && (part[i] = strchr(part[i - 1], ':')) != NULL; i++)
		*part[i]++ = '\0';
	for (int i = 0; i < DB_FACTS_MAX && facts[i].name; i++)
		if (!strcmp(facts[i].name, text) && (!value || !*value))
			value = facts[i].value ? facts[i].value : "";
	if (value && *value)
		snprintf(out, size, "%s '%s'", part[1] ? part[1] : "", value);
	else
		snprintf(out, size, "%s", !part[1] ? "" : value ? part[2] : part[3]);
}

/* Copies the sentence, with its holes filled; stops quietly when `out` is full. */
static void fill(char *out, size_t size, const char *sentence,
		 const struct db_fact facts[DB_FACTS_MAX])
{
	size_t n = strlen(out);

	for (const char *p = sentence; *p && n + 1 < size; p++) {
		size_t length;

		if (*p != '{') {
			out[n++] = *p;
			continue;
		}
		length = strcspn(++p, "}");
		place(out + n, size - n, p, length, facts);
		n += strlen(out + n);
		p += length;
		if (!*p)
			break;
	}
	out[n] = 0;
}

/* The key is NULL if there is no such rule. */
static struct rule rule_of(const char *message)
{
	const char *broken = strstr(message, "constraint failed: ");
	const struct admin_column *field;

	broken = broken ? broken + strlen("constraint failed: ") : message;
	for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++)
		if (!strcmp(broken, rules[i].key) ||
		    (rules[i].reported && !strcmp(broken, rules[i].reported)))
			return rules[i];
	field = db_column_of_rule(broken);
	return field ? (struct rule){ field->rule, NULL, field->refusal } : (struct rule){ 0 };
}

struct cause {
	int rc; /* primary result code of SQLite */
	int code;
	const char *sentence;
};
static const struct cause causes[] = {
	{ SQLITE_BUSY, DB_ELOCKED, "another program holds it locked; try again" },
	{ SQLITE_LOCKED, DB_ELOCKED, "another statement holds a table locked; try again" },
	{ SQLITE_FULL, DB_EFULL,
	  "the disk is full, with no space left; nothing was changed; free some space" },
	{ SQLITE_READONLY, DB_EREADONLY, "the database is read-only" },
	{ SQLITE_CANTOPEN, DB_EACCESS,
	  "it cannot be opened; its folder must exist and be writable for the write-ahead log" },
	{ SQLITE_PERM, DB_EACCESS, "access is not permitted" },
	{ SQLITE_NOTADB, DB_ENOTDB, "this is not a database" },
	{ SQLITE_CORRUPT, DB_ECORRUPT, "the database is damaged; go back to a copy" },
	{ SQLITE_INTERRUPT, DB_ELIMIT, "it took too long and was stopped" },
	{ SQLITE_TOOBIG, DB_ELIMIT, "a value is too big" },
	{ SQLITE_IOERR, DB_EIO, "the system failed to read or write the file" },
};

static int explain_constraint(struct db *db, struct db_error *err, const char *message,
			      const struct db_fact facts[DB_FACTS_MAX])
{
	/* SQLite names a column in the same way for a missing value and for a duplicate. */
	const bool missing = sqlite3_extended_errcode(db->sq) == SQLITE_CONSTRAINT_NOTNULL;
	const struct rule rule = rule_of(message);
	size_t n = strlen(err->text);

	if (rule.key && !missing) {
		snprintf(err->key, sizeof(err->key), "%s", rule.key);
		fill(err->text, sizeof(err->text) - 1, rule.sentence, facts);
		/* These rules stand in for foreign keys. */
		return strcmp(rule.key, "RH_ROUTE_IN_USE") && strcmp(rule.key, "RH_MEDIA_IN_USE")
			       ? DB_ECONSTRAINT
			       : DB_EINUSE;
	}
	if (sqlite3_extended_errcode(db->sq) == SQLITE_CONSTRAINT_FOREIGNKEY) {
		snprintf(err->key, sizeof(err->key), "RH_REFERENCE");
		snprintf(err->text + n, sizeof(err->text) - n, "%s",
			 "foreign key violation: a row that is in use cannot be removed, "
			 "and a referenced row must exist; change the referring rows "
			 "first");
		return DB_EINUSE;
	}
	if (missing)
		snprintf(err->text + n, sizeof(err->text) - n, "%s needs a value",
			 strrchr(message, ' ') ? strrchr(message, ' ') + 1 : message);
	else
		snprintf(err->text + n, sizeof(err->text) - n, "a rule was broken: %s", message);
	return DB_ECONSTRAINT;
}

/* SQLite reports a full disk as such only for ordinary writes, and not when it creates a file or
 * extends the shared memory. It can also lose errno, so the file system is asked too. */
static bool is_disk_full(struct db *db, int rc)
{
	const char *file;
	struct statvfs disk;
	int error;

	if (rc != SQLITE_IOERR && rc != SQLITE_CANTOPEN)
		return false;
	error = sqlite3_system_errno(db->sq);
	file = sqlite3_db_filename(db->sq, "main");
	return error == ENOSPC || error == EDQUOT ||
	       (file && statvfs(file, &disk) == 0 && !(disk.f_flag & ST_RDONLY) &&
		((disk.f_blocks && !disk.f_bavail) || (disk.f_files && !disk.f_favail)));
}

int db_explain(struct db *db, struct db_error *err, const char *doing,
	       const struct db_fact facts[DB_FACTS_MAX])
{
	struct db_error unread;
	const char *message = sqlite3_errmsg(db->sq);
	int rc = sqlite3_errcode(db->sq) & 0xff;
	size_t n;

	if (rc == SQLITE_INTERRUPT && db->broken & DB_LOCKED)
		rc = SQLITE_BUSY;
	if (is_disk_full(db, rc))
		rc = SQLITE_FULL;

	if (!err)
		err = &unread;
	err->code = DB_EIO;
	err->key[0] = 0;
	snprintf(err->text, sizeof(err->text), "%s%s", doing, *doing ? ": " : "");
	n = strlen(err->text);
	if (rc == SQLITE_CONSTRAINT) {
		err->code = explain_constraint(db, err, message, facts);
	} else {
		size_t i = 0, count = sizeof(causes) / sizeof(causes[0]);

		while (i < count && causes[i].rc != rc)
			i++;
		if (i < count) {
			err->code = causes[i].code;
			snprintf(err->text + n, sizeof(err->text) - n, "%s", causes[i].sentence);
		} else {
			snprintf(err->text + n, sizeof(err->text) - n, "%s", message);
		}
	}
	n = strlen(err->text);
	if (rc == SQLITE_INTERRUPT && db->verified.customized)
		snprintf(err->text + n, sizeof(err->text) - n,
			 "; check the triggers that were added to the database");
	n = strlen(err->text);
	if (n + 1 < sizeof(err->text))
		memcpy(err->text + n, ".", 2);
	return err->code;
}

int db_last_error(struct db *db, const char *doing, struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];

	return db_explain(db, err, doing, none);
}

int db_last_error_about(struct db *db, const char *doing, const struct db_fact facts[DB_FACTS_MAX],
			struct db_error *err)
{
	return db_explain(db, err, doing, facts);
}
