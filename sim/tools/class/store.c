/* The SQLite database of a class. console/student.h describes answers and the IDs of questions. */
#include "sim/tools/class/class.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/base/utf8.h"
#include "common/library/tls.h"
#include "sim/tools/lesson/lesson.h"

#define FORMAT "1380467505" /* the application ID, "RHC1" */
#define SECRET " DEFAULT (lower(hex(randomblob(16))))"
/* The choices that the letters in a column stand for, joined as `rehome lesson` does. */
#define WORDS(column)                                                                              \
	" (SELECT group_concat(json_extract(choices, '$[' || (unicode(substr(" column              \
	", key + 1))"                                                                              \
	" - 97) || ']'), ', ') FROM json_each(choices) WHERE key < length(" column ")),"
#define ANSWERS	     WORDS("given") WORDS("solution")
#define FIRST_ANSWER WORDS("first")

/* Questions that have answers outlive their lesson. Points are computed as in lesson_grade() when they
 * are read, so correcting a solution regrades the answers. The settings and goals of a challenge are
 * questions too, whose answers are those of the student's best attempt. first_attempt has those of
 * the first, unless it is older than that table. */
static const char schema[] =
	"PRAGMA synchronous = EXTRA; BEGIN; PRAGMA application_id = " FORMAT ";"
	"CREATE TABLE IF NOT EXISTS class(code" SECRET ", teacher" SECRET ", port);"
	"INSERT OR IGNORE INTO class(rowid, port) VALUES (1, 0);"
	"CREATE TABLE IF NOT EXISTS student(id INTEGER PRIMARY KEY, name UNIQUE COLLATE NOCASE,"
	" secret UNIQUE" SECRET ", lesson DEFAULT '', finished DEFAULT 0);"
	"CREATE TABLE IF NOT EXISTS question(n INTEGER PRIMARY KEY, id UNIQUE, lesson, clause,"
	" solution DEFAULT '', offered, choices AS (json_extract(id, '$[4]')));"
	"CREATE TABLE IF NOT EXISTS answer(student, n, given, PRIMARY KEY (n, student));"
	"CREATE TABLE IF NOT EXISTS first_attempt(student, n, first, PRIMARY KEY (n, student));"
	"CREATE TABLE IF NOT EXISTS closed(joining UNIQUE);" /* has a row while joining is closed */
	"CREATE TABLE IF NOT EXISTS certificate(address UNIQUE, pem, key, made);"
	/* It is valid for a year. */
	"DELETE FROM certificate WHERE made < unixepoch('now', '-300 days');"
	"CREATE TEMP TRIGGER forget AFTER DELETE ON student"
	" BEGIN DELETE FROM answer WHERE student = old.id;"
	" DELETE FROM first_attempt WHERE student = old.id; END;"
	"CREATE TEMP TRIGGER keep_first BEFORE INSERT ON answer"
	" WHEN (SELECT id ->> 5 FROM question WHERE n = new.n) IS NOT NULL"
	" AND NOT EXISTS (SELECT 1 FROM answer WHERE student = new.student AND n = new.n)"
	" BEGIN INSERT INTO first_attempt VALUES (new.student, new.n, new.given); END;"
	"DELETE FROM question WHERE n NOT IN (SELECT n FROM answer);"
	"UPDATE question SET offered = 0;"
	"CREATE TEMP TABLE lesson(name UNIQUE, path, title, clause, chapter);"
	/* The body of a student's request for each lesson; see console/student.h. */
	"CREATE TEMP VIEW opening AS SELECT name, path, json_object('name', path, 'lesson', name,"
	" 'next', json((SELECT json_object('name', name, 'title', title) FROM lesson"
	" WHERE rowid = l.rowid + 1))) AS body FROM lesson l;"
	"CREATE TEMP VIEW scored AS SELECT student, n, given,"
	" iif(id ->> 5 = 'setting', NULL, iif(length(given) = 1,"
	" 100 * (given = solution), (SELECT 100 * count(*) FROM json_each(choices) WHERE key > 0"
	" AND instr(solution, substr(given, key, 2))) / (length(given) - 1))) AS points"
	" FROM answer JOIN question USING (n);"
	/* Any other question has only one attempt. */
	"CREATE TEMP VIEW attempts AS SELECT student, n, given, points,"
	" iif(id ->> 5 IS NULL, given, first) AS first, iif(id ->> 5 = 'goal',"
	" 100 * (first = solution), points) AS first_points"
	" FROM scored JOIN question USING (n) LEFT JOIN first_attempt USING (student, n);"
	"CREATE TEMP VIEW grades AS SELECT name, q.lesson, clause, q.id ->> 2," ANSWERS
	" iif(q.id ->> 5 = 'setting', NULL, ifnull(points, 0))," FIRST_ANSWER
	" iif(q.id ->> 5 = 'setting', NULL, iif(given IS NULL, 0, first_points))"
	" FROM student s, question q LEFT JOIN attempts a"
	" ON a.student = s.id AND a.n = q.n WHERE q.lesson IN (SELECT lesson FROM question"
	" JOIN answer USING (n)) ORDER BY name, q.lesson, json_extract(q.id, '$[1]');";

static int keep_value(void *arg, int n, char **values, char **names)
{
	struct class_room *room = arg;

	(void)names;
	free(room->result);
	room->result = values[n - 1] ? strdup(values[n - 1]) : NULL;
	return 0;
}

const char *class_sql(struct class_room *room, const char *format, ...)
{
	va_list args;
	char *sql;
	int rc;

	va_start(args, format);
	sql = sqlite3_vmprintf(format, args);
	va_end(args);
	keep_value(room, 1, (char *[]){ NULL }, NULL);
	rc = sqlite3_exec(room->db, sql, keep_value, room, NULL);
	sqlite3_free(sql);
	if (rc != SQLITE_OK)
		sim_fail(&room->error, SIM_USAGE, "%s: %s", room->store, sqlite3_errmsg(room->db));
	return rc != SQLITE_OK ? NULL : room->result ? room->result : "";
}

/* The SQL function fold(name): the name in lowercase and NFC, without spaces and invisible characters. */
static void fold(sqlite3_context *context, int n, sqlite3_value **args)
{
	static const char ignored[] =
		"[ \u00ad\u034f\u061c\u115f\u1160\u180b-\u180f\u200b-\u200f"
		"\u2060-\u2064\u206a-\u206f\u2800\u3164\ufe00-\ufe0f\uffa0\U000e0000-\U000e0fff]*";
	const char *name = (const char *)sqlite3_value_text(args[n - 1]);
	char text[300] = "", *end = text;
	gnutls_datum_t nfc = { 0 };

	for (size_t size; *name && end < text + 290 && (size = utf8_letter(name)); name += size)
		if (sqlite3_strglob(ignored, name) != 0)
			end = mempcpy(end, name, size);
	utf8_small(text);
	gnutls_utf8_password_normalize((void *)text, (unsigned)(end - text), &nfc, 0);
	sqlite3_result_text(context, nfc.data ? (char *)nfc.data : text, -1, SQLITE_TRANSIENT);
	gnutls_free(nfc.data);
}

/* The SQL function same_text(old, new). */
static void same_text(sqlite3_context *context, int n, sqlite3_value **args)
{
	const char *old = (const char *)sqlite3_value_text(args[0]);
	const char *text = (const char *)sqlite3_value_text(args[n - 1]);

	sqlite3_result_int(context, old && text && lesson_same_text(old, text));
}

int class_store_open(struct class_room *room, int lock)
{
	const char *foreign;

	if (lock < 0 || flock(lock, LOCK_EX | LOCK_NB) < 0)
		return sim_fail(&room->error, SIM_USAGE, "%s: %s; name another file with --store",
				room->store,
				errno == EWOULDBLOCK ? "in use by another class" : strerror(errno));
	sqlite3_open(room->store, &room->db);
	sqlite3_busy_timeout(room->db, 1000);
	sqlite3_create_function(room->db, "fold", 1, SQLITE_UTF8, NULL, fold, NULL, NULL);
	sqlite3_create_function(room->db, "same_text", 2, SQLITE_UTF8, NULL, same_text, NULL, NULL);
	foreign = class_sql(room, "SELECT 1 FROM sqlite_master, pragma_application_id"
				  " WHERE application_id != " FORMAT);
	/* SQLite takes a file of one byte for an empty database. */
	if (!foreign || *foreign || !*sqlite3_db_filename(room->db, "main") ||
	    lseek(lock, 0, SEEK_END) == 1)
		return !foreign ? -1
				: sim_fail(&room->error, SIM_USAGE, "%s is not a class's store",
					   room->store);
	if (!class_sql(room, "PRAGMA integrity_check") || strcmp(room->result, "ok") != 0)
		return sim_fail(&room->error, SIM_USAGE, "%s is damaged; use a backup",
				room->store);
	return class_sql(room, schema) ? 0 : -1;
}
