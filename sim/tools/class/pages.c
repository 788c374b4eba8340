/* The routes of a class. Three secrets give access: the class code to joining, a student's secret to
 * that student's console, and the server's token to the teacher's routes. */
#include "sim/tools/class/class.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/base/csv.h"
#include "sim/base/json_text.h"
#include "sim/verb/verb.h"

#define TABS_MAX 4 /* a browser opens at most 6 connections to a server */

static const char page[] =
#include "page/tools/class/class.html.inc"
	;
static const char script[] =
#include "page/tools/class/class.js.inc"
	;

/* The commands that the console's page uses, besides faults. None has an argument that names a file. */
static const char commands[] = " status why start-app open drop dial answer take call hangup "
			       "hold resume retrieve transfer "
			       "conference park pickup redirect note search history ";

/* The reason not to admit a student, if any. The pattern matches control characters. */
static const char admission[] =
	"SELECT CASE WHEN code IS NOT %Q THEN 'This link is incomplete or for another class.' "
	"WHEN EXISTS (SELECT 1 FROM closed) THEN 'Joining is closed. Ask your teacher.' "
	"WHEN length(new) NOT BETWEEN 1 AND 60 OR fold(new) = '' OR new GLOB '*[\x01-\x1f\x7f-"
	"\xc2\x9f\u2028-' || char(0x202e, 0x2066, 45, 0x2069) || ']*' THEN 'Enter a name"
	" of 1 to 60 characters on one line.' WHEN fold(new) IN (SELECT fold(name) FROM "
	"student) THEN 'That name is taken. Add an initial or, if it is yours, ask your teacher "
	"for your personal link.' WHEN (SELECT count(*) FROM student) >= %ld THEN 'The class is "
	"full. Ask your teacher to raise the limit.' END FROM class, (SELECT %Q AS new)";
static const char join[] =
	"INSERT INTO student(id, name) SELECT min(id), %Q FROM (SELECT 1 AS id UNION SELECT id + 1"
	" FROM student EXCEPT SELECT id FROM student) RETURNING json_object('key', secret)";
static const char reopen[] = "DELETE FROM closed; SELECT '{}'";
static const char close_joining[] = "REPLACE INTO closed VALUES (1); SELECT '{}'";
/* A lesson is done when all its questions and goals have an answer. */
static const char lessons[] =
	"SELECT json_object('student', (SELECT name FROM student WHERE id = %ld), 'lessons',"
	" json_group_array(json_object('name', name, 'title', title, 'clause', clause,"
	" 'chapter', chapter, 'max', max,"
	" 'challenge', json(iif(goals, 'true', 'false')), 'done', json(iif(done, 'true', 'false')),"
	" 'points', iif(done, points, NULL)))) FROM (SELECT name, title, l.clause, chapter,"
	" 100 * count(*) AS max, count(id ->> 5) AS goals, count(points) = count(*) AS done,"
	" sum(points) AS points FROM lesson l JOIN question q ON q.lesson = name LEFT JOIN"
	" (SELECT * FROM scored WHERE student = %ld) USING (n) WHERE offered"
	" AND id ->> 5 IS NOT 'setting' GROUP BY l.rowid ORDER BY l.rowid)";
static const char lesson_path[] = "SELECT body FROM opening WHERE name = %Q ->> 'name'";
static const char state[] =
	"SELECT json_object('code', code, 'limit', %ld, 'problem', %Q, 'online', %Q, 'lessons', "
	"(SELECT json_group_array(json_array(name, path, title)) FROM lesson), 'questions', "
	"(SELECT json_group_array(json_array(n, lesson, solution, json(id))) FROM question WHERE "
	"offered), 'students', (SELECT json_group_array(json_array(id, name, secret, lesson, "
	"finished)) FROM student), 'answers', (SELECT json_group_array(json_array(student, n, "
	"given, points, first, first_points)) FROM attempts), "
	"'closed', EXISTS (SELECT 1 FROM closed)) FROM class";

/* Responds with a result of class_sql: JSON, or else the reason for a refusal. */
static void respond(struct class_room *room, const struct web_request *r, const char *text)
{
	if (text && *text == '{')
		web_answer(r->web, r->id,
			   &(struct web_answer){ .type = "application/json", .text = text });
	else
		web_say(r, text ? 403 : 500, "%s", text ? text : room->error.text);
}

/* A string member of the request's body, with its blanks normalized; to free(). */
static char *member(const struct web_request *r, const char *key)
{
	json_t *o = sim_json_parse(r->body, r->body_n, 0, NULL);
	const char *value = json_string_value(json_object_get(o, key));
	char *text = sim_blank_normalized(value ? value : "", SIM_SYNTAX_PLAIN);

	sim_blank_trim(text);
	for (char *pair; (pair = strstr(text, "  "));)
		memmove(pair, pair + 1, strlen(pair));
	json_decref(o);
	return text;
}

static void on_join(void *arg, const struct web_request *r)
{
	struct class_room *room = arg;
	char *name = member(r, "name");
	const char *refusal = class_sql(room, admission, web_header(r, "X-Rehome-Token"),
					room->students_max, name);

	respond(room, r, !refusal || *refusal ? refusal : class_sql(room, join, name));
	free(name);
}

static void on_student(void *arg, const struct web_request *r)
{
	struct class_room *room = arg;
	const char *token = r->query && !strncmp(r->query, "token=", 6) ? r->query + 6 : NULL;
	const char *id = class_sql(room, "SELECT id FROM student WHERE secret = %Q",
				   token ? token : web_header(r, "X-Rehome-Token"));
	const long student = id ? strtol(id, NULL, 10) % CLASS_SEATS : 0;
	const char *channel = room->seats[student].channel, *body = r->body;
	const bool stream = !strcmp(r->path, "/events"), lesson = !strcmp(r->path, "/lesson");
	const size_t tabs = stream && *channel ? web_followers(r->web, channel) : 0;
	char *name = member(r, lesson ? "name" : "verb"), word[64];
	const struct sim_verb *verb = sim_verb(SIM_ON_CLUSTER, name);

	snprintf(word, sizeof(word), " %.60s ", name);
	if (lesson) /* the console gets a path from the class's own list, never the request */
		body = *name ? class_sql(room, lesson_path, r->body) : "{}";
	if (tabs) /* sending also detects the streams of closed pages */
		web_tell(r->web, channel, tabs >= TABS_MAX ? "replaced" : "ping", "");
	if (student <= 0)
		respond(room, r, id ? "You have not joined this class." : NULL);
	else if (!strcmp(r->path, "/lessons"))
		respond(room, r, class_sql(room, lessons, student, student));
	else if (!body || (lesson && !*body) ||
		 (!strcmp(r->path, "/do") && !strstr(commands, word) &&
		  !(verb && verb->where & SIM_FAULT)))
		respond(room, r, "That is not available in this class.");
	else if (tabs / 2 >= TABS_MAX || !class_pass(room, student, r->id, r->path, body))
		web_say(r, 503, "Your cluster is busy. Try again in a moment.");
	else if (stream)
		web_follow(r, channel);
	free(name);
}

static void on_state(void *arg, const struct web_request *r)
{
	struct class_room *room = arg;
	char online[CLASS_SEATS + 1] = "";

	for (size_t i = 0; i < CLASS_SEATS; i++) {
		const char *channel = room->seats[i].channel;

		online[i] = *channel && web_followers(r->web, channel) ? '1' : '0';
		if (online[i] == '1')
			web_tell(r->web, channel, "ping", "");
	}
	respond(room, r, class_sql(room, state, room->students_max, room->problem, online));
}

static void on_joining(void *arg, const struct web_request *r)
{
	respond(arg, r, class_sql(arg, !strcmp(r->path, "/open") ? reopen : close_joining));
}

/* It takes the student's secret, because IDs are reused. */
static void on_remove(void *arg, const struct web_request *r)
{
	struct class_room *room = arg;
	char *key = member(r, "key");
	const char *id = class_sql(room, "DELETE FROM student WHERE secret = %Q RETURNING id", key);
	const size_t student = id ? strtoul(id, NULL, 10) % CLASS_SEATS : 0;
	struct class_seat *seat = &room->seats[student];

	if (seat->pid)
		class_stop(seat);
	if (*seat->channel)
		web_tell(r->web, seat->channel, "removed", "Your teacher has removed you.");
	*seat->channel = '\0';
	room->removed[student]++;
	respond(room, r, !id ? NULL : *id ? "{}" : "That student is not in the class.");
	free(key);
}

static int put_row(void *file, int n, char **values, char **names)
{
	(void)names;
	csv_write_as(file, &(struct csv_style){ ',', "\r\n" }, (void *)values, (size_t)n);
	return 0;
}

static void on_grades(void *arg, const struct web_request *r)
{
	struct class_room *room = arg;
	char *text;
	size_t size;
	FILE *f = checked_memstream(&text, &size);
	int rc;

	/* Without a byte order mark, Excel assumes the system's code page. */
	fputs("\xef\xbb\xbfname,lesson,clause,question,given,right,points,first_given,first_"
	      "points\r\n",
	      f);
	rc = sqlite3_exec(room->db, "SELECT * FROM grades", put_row, f, NULL);
	fclose(f);
	web_answer(r->web, r->id,
		   &(struct web_answer){ .status = rc ? 500 : 200,
					 .type = rc ? NULL : "text/csv; charset=utf-8",
					 .text = rc ? sqlite3_errmsg(room->db) : text });
	free(text);
}

const struct web_route class_routes[] = {
	{ "GET", "/", .text = page, .type = "text/html; charset=utf-8" },
	{ "GET", "/teacher", .text = page, .type = "text/html; charset=utf-8" },
	{ "GET", "/student", .text = console_page, .type = "text/html; charset=utf-8" },
	{ "GET", "/class.js", .text = script, .type = "text/javascript; charset=utf-8" },
	{ "GET", "/console.js", .text = console_script, .type = "text/javascript; charset=utf-8" },
	{ "GET", "/console.css", .text = console_style, .type = "text/css; charset=utf-8" },
	{ "POST", "/join", .handler = on_join, .access = WEB_OPEN },
	{ "GET", "/lessons", .handler = on_student, .access = WEB_OPEN },
	{ "GET", "/events", .handler = on_student, .access = WEB_OPEN },
	{ "POST", "/do", .handler = on_student, .access = WEB_OPEN },
	{ "POST", "/time", .handler = on_student, .access = WEB_OPEN },
	{ "POST", "/advance", .handler = on_student, .access = WEB_OPEN },
	{ "POST", "/scores", .handler = on_student, .access = WEB_OPEN },
	{ "POST", "/lesson", .handler = on_student, .access = WEB_OPEN },
	{ "POST", "/answer", .handler = on_student, .access = WEB_OPEN },
	{ "GET", "/state", .handler = on_state, .access = WEB_TOKEN },
	{ "POST", "/close", .handler = on_joining, .access = WEB_TOKEN },
	{ "POST", "/open", .handler = on_joining, .access = WEB_TOKEN },
	{ "POST", "/remove", .handler = on_remove, .access = WEB_TOKEN },
	{ "GET", "/grades.csv", .handler = on_grades, .access = WEB_TOKEN },
	{ 0 }
};
