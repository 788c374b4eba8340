/* `rehome class` over HTTP, and in a browser. */
#include "tests/lib/browser.h"
#include "tests/lib/http.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/proc.h"

#define LESSON_1 "{\"name\":\"01-callmanager-dies\"}"
#define OWN	 "{\"name\":\"own\"}"
#define FINE	 "\"status\":0"
#define KILL	 "{\"verb\":\"kill\",\"args\":{\"target\":\"ccm1:callmanager\"}}"
#define DOWN	 "\"state\":\"down\""
#define STATUS	 "{\"verb\":\"status\",\"args\":{\"json\":true}}"

#ifdef REHOME_SANITIZED /* no lesson then fits in the lowest memory limit */
#define SANITIZED 1
#else
#define SANITIZED 0
#endif

typedef char secret[33];

static pid_t server;
static uint16_t port;
static secret code, teacher, s1, s2;

/* The default memory limit is too low for the sanitizers. */
static void start(const char *words)
{
	char line[300], number[6], *argv[40];
	int fds[2];
	FILE *f;

	snprintf(line, sizeof(line), "class %s%s", words,
		 strstr(words, "--memory") ? "" : " --memory 8000");
	argv[rehome_split(line, argv)] = NULL;
	argv[0] = rehome_program;
	ck_assert_int_eq(pipe(fds), 0);
	server = fork();
	if (server == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		dup2(fds[1], 1);
		execv(rehome_program, argv);
		_exit(127);
	}
	close(fds[1]);
	f = fdopen(fds[0], "r");
	ck_assert_int_eq(fscanf(f,
				"students: http://127.0.0.1:%5[0-9]/#%32s teacher: "
				"http://127.0.0.1:%*[0-9]/teacher#%32s",
				number, code, teacher),
			 3);
	port = (uint16_t)strtoul(number, NULL, 10);
	fclose(f);
}

/* Also waits for the students' processes, which this process inherits if they outlive the server. */
static void stop(int signal)
{
	static struct sim_process tree[SIM_PROC_LIST_MAX];
	const size_t n = sim_proc_list(server, tree);
	int status;

	kill(server, signal);
	ck_assert_int_eq(waitpid(server, &status, 0), server);
	ck_assert_int_eq(status, signal == SIGKILL ? SIGKILL : 0);
	for (size_t i = 1; i < n; i++)
		ck_assert(waitpid(tree[i].pid, NULL, 0) < 0 ? errno == ECHILD : signal == SIGKILL);
	server = 0;
}

static void set_up(void)
{
	rehome_set_up();
	ck_assert_int_eq(chdir(rehome_place), 0);
	ck_assert_int_eq(prctl(PR_SET_CHILD_SUBREAPER, 1), 0);
}

static void tear_down(void)
{
	if (server)
		stop(SIGINT);
	rehome_tear_down();
}

/* Without a body, it is a GET. Reads until the expected text has arrived. */
static void ask(const char *token, const char *path, const char *body, const char *expected)
{
	char words[2000];

	snprintf(words, sizeof(words),
		 "%s %s HTTP/1.0\r\nX-Rehome-Token: %s\r\nContent-Length: %zu\r\n\r\n%s",
		 body ? "POST" : "GET", path, token, body ? strlen(body) : 0, body ? body : "");
	http_ask(port, words, strcmp(path, "/events") != 0 ? NULL : expected);
	rehome_says(expected);
}

static void join(secret key, const char *name)
{
	char body[300];

	snprintf(body, sizeof(body), "{\"name\":\"%s\"}", name);
	ask(code, "/join", body, "{\"key\":\"");
	ck_assert_int_eq(sscanf(strstr(rehome_output, "{\"key\":\""), "{\"key\":\"%32s", key), 1);
}

static void answer(const char *key, const char *words, const char *expected)
{
	char body[100];

	snprintf(body, sizeof(body), "{\"answer\":\"%s\"}", words);
	ask(key, "/events", NULL, "\"asks\":");
	ask(key, "/answer", body, expected);
}

static void remove_student(const char *token, const char *key, const char *expected)
{
	char body[100];

	snprintf(body, sizeof(body), "{\"key\":\"%s\"}", key);
	ask(token, "/remove", body, expected);
}

static void write_lesson(const char *question, const char *right, const char *rest)
{
	char text[1000];

	snprintf(text, sizeof(text),
		 "lesson { title = 'Own', clause = 'CMF-01', text = 'Text', chapter = 'Mine' }\n"
		 "local c = cluster [[ return { nodes = { 'ccm1' } } -- SOURCE ]]\n"
		 "local q = ask('%s', { 'yes', 'no' })\n%s\nreveal(q, '%s', 'REASON')\n",
		 question, rest, right);
	rehome_write("own.lua", text);
}

static pid_t student_process(size_t n)
{
	static struct sim_process tree[SIM_PROC_LIST_MAX];

	ck_assert_uint_gt(sim_proc_list(server, tree), n);
	return tree[n].pid;
}

START_TEST(grades_are_those_of_the_lesson_command)
{
	static const char *const orders[] = { "4 2 3 1", "4 2 1 3", "3 1 4 2", "1 2 4 3" };
	static char expected[4000];
	char typed[40], words[200];
	const char *at;
	FILE *f;

	rehome_write("g.csv", "\xef\xbb\xbfname,lesson,clause,question,given,right,points\r\n");
	start("1 2");
	for (int i = 0; i < 4; i++) {
		snprintf(words, sizeof(words), "=%d, \xc3\xa9 <b>'", i);
		join(s1, words);
		ask(s1, "/lesson", LESSON_1, FINE);
		ask(s1, "/time", "{\"time\":\"100\"}", FINE);
		answer(s1, i % 2 ? "ccm3" : "ccm2", FINE);
		answer(s1, "2", FINE);
		answer(s1, orders[i], FINE);
		snprintf(typed, sizeof(typed), "%s\n2\n%s\n", i % 2 ? "ccm3" : "ccm2", orders[i]);
		snprintf(words, sizeof(words),
			 "lesson 1 --export g.csv --student \"=%d, \xc3\xa9 <b>'\"", i);
		rehome_typed(typed, words);
		ck_assert(!rehome_said("has no column"));
	}
	f = fopen("g.csv", "r");
	ck_assert_ptr_nonnull(f);
	ck_assert_uint_gt(fread(expected, 1, sizeof(expected) - 1, f), 0);
	fclose(f);
	ask(teacher, "/grades.csv", NULL, "\"'=3, ");
	at = rehome_output;
	/* A class has further columns. */
	for (char *rest, *row = strtok_r(expected, "\r\n", &rest); row;
	     row = strtok_r(NULL, "\r\n", &rest)) {
		at = strstr(at, row);
		ck_assert_msg(at && at[strlen(row)] == ',', "%s", row);
	}
	ck_assert_str_eq(strchr(at, '\r'), "\r\n");
	rehome_says(",33\r\n");
	rehome_says(",66\r\n");
}
END_TEST

START_TEST(only_the_first_answer_counts_and_it_survives_a_kill)
{
	char links[100], again[100];

	write_lesson("Sure?", "yes", "advance '1s'");
	start("own.lua");
	snprintf(links, sizeof(links), "%u %s %s", port, code, teacher);
	join(s1, "s1");
	join(s2, "s2");
	ask(s1, "/lesson", OWN, FINE);
	ask(s1, "/time", "{\"time\":\"100\"}", FINE);
	answer(s1, "no", FINE);
	ask(s1, "/events", NULL, "REASON");
	ask(s1, "/time", "{\"time\":\"back\"}", "\"status\":");
	ask(s1, "/answer", "{\"answer\":\"yes\"}", "no question is waiting");
	ask(s1, "/lesson", "{}", FINE);
	ask(s1, "/lesson", OWN, FINE);
	ask(s1, "/answer", "{\"answer\":\"yes\"}", "no question is waiting");
	ask(s1, "/events", NULL, "\"given\":\"no\"");
	stop(SIGKILL);

	start("own.lua");
	snprintf(again, sizeof(again), "%u %s %s", port, code, teacher);
	ck_assert_str_eq(again, links);
	ask(s1, "/events", NULL, "\"given\":\"no\"");
	ask(s1, "/answer", "{\"answer\":\"yes\"}", "no question is waiting");
	ask(teacher, "/grades.csv", NULL,
	    "\ns1,own,CMF-01,Sure?,no,yes,0,no,0\r\ns2,own,CMF-01,Sure?,,yes,0,,0\r\n");
	ck_assert_int_eq(rehome_run("class own.lua"), 2);
	rehome_says("rehome-class.db: in use by another class");
	stop(SIGTERM);

	write_lesson("Sure?", "no", "");
	start("own.lua");
	ask(teacher, "/grades.csv", NULL, "\ns1,own,CMF-01,Sure?,no,no,100,no,100\r\n");
	stop(SIGTERM);
	start("1");
	ask(teacher, "/grades.csv", NULL, "\ns1,own,CMF-01,Sure?,no,no,100,no,100\r\n");
}
END_TEST

START_TEST(an_interrupted_write_is_rolled_back)
{
	pid_t writer;
	sqlite3 *db;

	write_lesson("Sure?", "yes", "");
	start("own.lua");
	join(s1, "s1");
	ask(s1, "/lesson", OWN, FINE);
	answer(s1, "yes", FINE);
	stop(SIGKILL);
	writer = fork();
	if (writer == 0) {
		sqlite3_open("rehome-class.db", &db);
		sqlite3_exec(db, "BEGIN; DELETE FROM answer", NULL, NULL, NULL);
		sqlite3_db_cacheflush(db);
		raise(SIGKILL);
	}
	waitpid(writer, NULL, 0);
	ck_assert_int_eq(access("rehome-class.db-journal", F_OK), 0);
	start("own.lua");
	ask(teacher, "/grades.csv", NULL, "\ns1,own,CMF-01,Sure?,yes,yes,100,yes,100\r\n");
}
END_TEST

START_TEST(an_answer_that_cannot_be_stored_is_not_accepted)
{
	write_lesson("Sure?", "yes", "");
	start("own.lua");
	join(s1, "s1");
	write_lesson("Edited?", "yes", "");
	ask(s1, "/lesson", OWN, FINE);
	answer(s1, "yes", "your answer was not stored");
	ask(teacher, "/state", NULL, "\"problem\":\"a lesson file has changed");
	write_lesson("Sure?", "yes", "");
	ask(s1, "/lesson", OWN, FINE);
	ck_assert_int_eq(rename("rehome-class.db", "moved"), 0);
	answer(s1, "yes", "your answer was not stored");
	ask(teacher, "/state", NULL, "\"problem\":\"rehome-class.db: ");
	ck_assert_int_eq(rename("moved", "rehome-class.db"), 0);
	answer(s1, "no", FINE);
	ask(teacher, "/state", NULL, "\"problem\":\"\"");
	ask(teacher, "/grades.csv", NULL, "Sure?,no,yes,0");
}
END_TEST

START_TEST(a_student_reaches_only_their_own_console)
{
	static const char *const refused[][2] = {
		{ "/lesson", "{\"name\":\"own.lua\"}" },
		{ "/lesson", "{\"name\":\"./own.lua\"}" },
		{ "/lesson", LESSON_1 },
		{ "/do", "{\"verb\":\"say\",\"subject\":\"phone\",\"name\":\"1001\"}" },
		{ "/do", "{\"verb\":\"spawn\"}" },
		{ "/do", "{\"verb\":\"kill\",\"verb\":\"admin\"}" },
		{ "/do", "{\"verb\":\"at\"}" },
		{ "/do", "no JSON" },
	};

	write_lesson("Sure?", "yes", "c:kill 'ccm1'");
	start("own.lua --topology two-groups");
	join(s1, "s1");
	join(s2, "s2");
	ask(s1, "/do", KILL, FINE);
	ask(s1, "/events", NULL, DOWN);
	ask(s2, "/do", STATUS, "two-groups");
	ck_assert(!rehome_said("\\\"down\\\"") && !rehome_said("password"));
	for (size_t i = 0; i < sizeof(refused) / sizeof(refused[0]); i++)
		ask(s1, refused[i][0], refused[i][1], "not available in this class");
	ask(s1, "/save", "{\"name\":\"x\"}", " 404 ");
	ask(s1, "/scenario", NULL, " 404 ");
	for (const char *const *key = (const char *[]){ s1, code, "", NULL }; *key; key++) {
		ask(*key, "/state", NULL, " 403 ");
		ask(*key, "/grades.csv", NULL, " 403 ");
		ask(*key, "/close", "{}", " 403 ");
		ask(*key, "/open", "{}", " 403 ");
		remove_student(*key, s2, " 403 ");
	}
	ask(code, "/do", KILL, " 403 ");
	ask("'OR''='", "/lessons", NULL, " 403 ");

	ask(s2, "/lesson", OWN, FINE);
	ask(s2, "/events", NULL, "\"asks\":");
	ask(s2, "/time", "{\"time\":\"step\"}", "answer the question first");
	ask(s2, "/do", KILL, "read-only until");
	ask(s2, "/advance", "{\"seconds\":60}", "read-only until");
	ask(s1, "/advance", "{\"seconds\":60}", FINE);
	ask(s2, "/do", "{\"verb\":\"status\"}", "read-only until");
	ask(s2, "/do", "{\"verb\":\"status\",\"args\":{\"json\":false}}", "read-only until");
	ask(s2, "/do", STATUS, FINE);
	ask(s2, "/events", NULL, "\"providers\"");
	ck_assert(!rehome_said("SOURCE") && !rehome_said("REASON") && !rehome_said(DOWN));
}
END_TEST

START_TEST(a_student_starts_an_application_without_the_other_options)
{
	static const char *const options[][2] = { { "kind", "TAPI" },
						  { "config", "/own.lua" },
						  { "clock", "18:30" },
						  { "key", "/own.key" },
						  { "instance", "one" } };
	char body[200];

	start("1");
	join(s1, "s1");
	for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++) {
		snprintf(body, sizeof(body),
			 "{\"verb\":\"start-app\",\"args\":{\"name\":\"ivr\",\"%s\":\"%s\"}}",
			 options[i][0], options[i][1]);
		ask(s1, "/do", body, "start-app has no option --");
	}
	ask(s1, "/do", STATUS, FINE);
	ck_assert(!rehome_said("app:ivr"));
	ask(s1, "/do",
	    "{\"verb\":\"start-app\",\"args\":{\"name\":\"ivr\",\"ctimanagers\":\"ccm2\"}}", FINE);
	ask(s1, "/do",
	    "{\"verb\":\"open\",\"subject\":\"app\",\"name\":\"ivr\",\"args\":{\"device\":\"CTIP_"
	    "6001\"}}",
	    FINE);
	ask(s1, "/do", STATUS, "app:ivr");
}
END_TEST

START_TEST(names_and_seats_are_limited)
{
	char name[200] = "", body[300];

	start("1 --students 2");
	join(s1, " s1 \\u00a0x");
	ask(s1, "/lessons", NULL, "\"student\":\"s1 x\"");
	ask(code, "/join", "{\"name\":\"S1  X\\u200b\"}", "That name is taken");
	ask(code, "/join", "{\"name\":\" \"}", "1 to 60 characters");
	ask(code, "/join", "{\"name\":\"s\\n2\"}", "1 to 60 characters");
	ask(code, "/join", "{\"name\":\"\xff\"}", "1 to 60 characters");
	ask(s1, "/join", "{\"name\":\"s2\"}", "for another class");
	for (size_t i = 0; i < 60; i++)
		memcpy(name + 2 * i, "\xc3\xa9", 3);
	snprintf(body, sizeof(body), "{\"name\":\"%sx\"}", name);
	ask(code, "/join", body, "1 to 60 characters");
	join(s2, name);
	ask(code, "/join", "{\"name\":\"s3\"}", "The class is full");
}
END_TEST

START_TEST(names_that_look_alike_are_one_name)
{
	static const char *const taken[] = { "\\u00c91",	"e\\u03011",
					     "E\\u03011",	"\\u00e9\\u00ad1",
					     "\\u00e9\\u200d1", "\\u00e9 1\\ufe0f" };
	static const char *const invalid[] = { "\\u2063",   "\\u3164 \\u2800", "\\u202e2s",
					       "s\\u20672", "s\\u00852",       "s\\u20282" };
	char body[100];

	start("1");
	join(s1, "\\u00e91");
	for (size_t i = 0; i < sizeof(taken) / sizeof(taken[0]); i++) {
		snprintf(body, sizeof(body), "{\"name\":\"%s\"}", taken[i]);
		ask(code, "/join", body, "That name is taken");
		snprintf(body, sizeof(body), "{\"name\":\"%s\"}", invalid[i]);
		ask(code, "/join", body, "1 to 60 characters");
	}
	join(s2, "e1");
	join(s2, "s-2");
	join(s2, "\\ud83d\\udc69\\u200d\\ud83d\\udcbb");
	ask(s2, "/lessons", NULL, "\xf0\x9f\x91\xa9\xe2\x80\x8d\xf0\x9f\x92\xbb");
}
END_TEST

START_TEST(closing_and_removal_survive_a_kill)
{
	secret s3;
	sqlite3 *db;
	pid_t process;

	write_lesson("Sure?", "yes", "");
	start("own.lua");
	join(s1, "s1");
	join(s2, "s2");
	ask(s2, "/lesson", OWN, FINE);
	answer(s2, "no", FINE);
	stop(SIGTERM);
	sqlite3_open("rehome-class.db", &db); /* earlier stores lack this table */
	ck_assert_int_eq(sqlite3_exec(db, "DROP TABLE closed", NULL, NULL, NULL), SQLITE_OK);
	sqlite3_close(db);

	start("own.lua --students 2");
	ask(s1, "/lesson", OWN, FINE);
	answer(s1, "yes", FINE);
	process = student_process(1);
	ask(teacher, "/close", "{}", " 200 ");
	remove_student(teacher, s1, " 200 ");
	ck_assert_int_eq(kill(process, 0), -1);
	stop(SIGKILL);

	start("own.lua --students 2");
	ask(s1, "/lessons", NULL, "You have not joined");
	ask(s2, "/lesson", OWN, FINE);
	ask(code, "/join", "{\"name\":\"s3\"}", "Joining is closed");
	ask(teacher, "/open", "{}", " 200 ");
	join(s3, "s3");
	remove_student(teacher, s1, "not in the class");
	ask(teacher, "/state", NULL, "[1,\"s3\",");
	ask(teacher, "/grades.csv", NULL,
	    "points\r\ns2,own,CMF-01,Sure?,no,yes,0,no,0\r\ns3,own,CMF-01,Sure?,,yes,0,,0\r\n");
}
END_TEST

START_TEST(a_repeated_answer_does_not_go_to_the_next_question)
{
	write_lesson("Sure?", "yes", "reveal(ask('Next?', { 'yes', 'no' }), 'no', '')");
	ck_assert_int_eq(rename("own.lua", "my  own.lua"), 0);
	start("\"my  own.lua\"");
	join(s1, "s1");
	ask(s1, "/lesson", "{\"name\":\"my  own\"}", FINE);
	ask(s1, "/events", NULL, "\"asks\":");
	ask(s1, "/answer", "{\"question\":1,\"answer\":\"1\"}", FINE);
	ask(s1, "/events", NULL, "Next?");
	ask(s1, "/answer", "{\"question\":1,\"answer\":\"1\"}", "already has an answer");
	ask(s1, "/answer", "{\"question\":2,\"answer\":\"2\"}", FINE);
	ask(teacher, "/grades.csv", NULL, "Next?,no,no,100");
}
END_TEST

/* Each of its two goals is met by one of the settings "first" and "second", and by "both". */
static void write_challenge(const char *reference)
{
	char text[600];

	snprintf(text, sizeof(text),
		 "lesson { title = 'Own', clause = 'CMF-01', text = 'Text' }\n"
		 "cluster [[ return { nodes = { 'ccm1' } } ]] step('Repair', 'Text')\n"
		 "local set = choose('Which?', { 'none', 'first', 'second', 'both' }, '%s')\n"
		 "goal('First', set == 'first' or set == 'both', 'why')\n"
		 "goal('Second', set == 'second' or set == 'both', 'why')\n",
		 reference);
	rehome_write("own.lua", text);
}

static void attempt(const char *key, const char *setting)
{
	ask(key, "/lesson", OWN, FINE);
	answer(key, setting, FINE);
	ask(key, "/events", NULL, "\"over\":true");
}

START_TEST(the_best_attempt_at_a_challenge_counts_as_a_whole)
{
	write_challenge("first");
	ck_assert_int_eq(rehome_run("class own.lua --memory 8000"), 2);
	rehome_says("the reference solution misses the goal 'Second'");
	write_challenge("both");
	start("own.lua 6");
	join(s1, "s1");
	join(s2, "s2");
	ask(s1, "/lessons", NULL,
	    "\"max\":200,\"challenge\":true,\"done\":false,\"points\":null},");
	rehome_says("\"max\":200,\"challenge\":false,\"done\":false,\"points\":null}]");
	attempt(s1, "first");
	ask(s1, "/events", NULL,
	    "\"lesson\":\"own\",\"next\":{\"name\":\"06-the-primary-returns\",\"title\":\"The "
	    "primary "
	    "CTIManager returns\"},\"steps\":1,\"max\":200,\"challenge\":true");
	attempt(s1, "second");
	attempt(s1, "none");
	ask(teacher, "/grades.csv", NULL,
	    ",points,first_given,first_points\r\ns1,own,CMF-01,Which?,second,,,first,\r\n"
	    "s1,own,CMF-01,First,not met,met,0,met,100\r\n"
	    "s1,own,CMF-01,Second,met,met,100,not met,0\r\ns2,own,CMF-01,Which?,,,,,\r\n"
	    "s2,own,CMF-01,First,,met,0,,0\r\n");
	stop(SIGKILL);

	start("own.lua");
	ask(s1, "/lessons", NULL, "\"done\":true,\"points\":100}");
	attempt(s1, "both");
	ask(s1, "/lessons", NULL, "\"done\":true,\"points\":200}");
	ask(s2, "/lessons", NULL, "\"done\":false,\"points\":null}");
	ck_assert_int_eq(access("rehome/lessons.json", F_OK), -1);
	rehome_write("own.lua",
		     "cluster 'three-nodes' goal('Edited', choose('?', { 'a', 'b' }, 'a'), '')");
	attempt(s2, "a");
	ask(teacher, "/state", NULL, "\"problem\":\"a lesson file has changed");
}
END_TEST

START_TEST(a_first_attempt_is_neither_invented_for_an_old_store_nor_inherited)
{
	sqlite3 *db;

	write_challenge("both");
	start("own.lua");
	join(s1, "s1");
	attempt(s1, "first");
	stop(SIGINT);
	ck_assert_int_eq(sqlite3_open("rehome-class.db", &db), SQLITE_OK);
	ck_assert_int_eq(sqlite3_exec(db, "DROP TABLE first_attempt", NULL, NULL, NULL), SQLITE_OK);
	sqlite3_close(db);
	start("own.lua");
	attempt(s1, "both");
	ask(teacher, "/grades.csv", NULL,
	    "Which?,both,,,,\r\ns1,own,CMF-01,First,met,met,100,,\r\n");

	join(s2, "s2");
	attempt(s2, "none");
	remove_student(teacher, s2, " 200 ");
	join(s2, "s3");
	attempt(s2, "second");
	ask(teacher, "/grades.csv", NULL, "\ns3,own,CMF-01,Which?,second,,,second,\r\n");
}
END_TEST

START_TEST(a_lesson_beyond_the_limits_is_refused)
{
	struct rusage used;

	write_lesson("Sure?", "yes", "local s = ('x'):rep(1e6) for i = 1, 7 do s = s .. s end");
	ck_assert_int_eq(rehome_run("class own.lua --memory 64"), 2);
	rehome_says("own.lua exceeds the --memory limit");
	getrusage(RUSAGE_CHILDREN, &used);
	ck_assert_int_lt(used.ru_maxrss, SANITIZED ? LONG_MAX : 64 * 1024L);
	write_lesson("Sure?", "yes", "for i = 1, 1e5 do advance '1h' end");
	ck_assert_int_eq(rehome_run("class own.lua --cpu 1 --memory 8000"), 2);
	rehome_says("own.lua exceeds the --cpu limit");
}
END_TEST

/* The class checks lessons at startup, so the costly version is written afterward. */
START_TEST(a_process_that_reaches_a_limit_is_replaced)
{
	write_lesson("Sure?", "yes", "");
	start(_i ? "own.lua --memory 64" : "own.lua --cpu 1");
	join(s1, "s1");
	rehome_write("own.lua",
		     _i ? "local t = {} for i = 1, 100 do t[i] = ('x'):rep(1e6 + i) end\n"
			  "while true do end"
			: "while true do local s = ('x'):rep(1e6) end");
	do /* a fast machine reaches Lua's own limit within the second */
		ask(s1, "/lesson", OWN, "\r\n\r\n");
	while (rehome_said("possible infinite loop") && !_i);
	rehome_says(_i ? "reached its memory limit" : "reached its limit of CPU time");
	if (!_i)
		ask(s1, "/do", KILL, FINE);
}
END_TEST

START_TEST(a_stuck_process_disturbs_nobody_and_a_dead_one_is_replaced)
{
	pid_t stuck;

	write_lesson("Sure?", "yes", "");
	start("own.lua");
	join(s1, "s1");
	join(s2, "s2");
	ask(s1, "/do", KILL, FINE);
	stuck = student_process(1);
	kill(stuck, SIGSTOP);
	ask(s1, "/events", NULL, "200 OK");
	ask(s2, "/lesson", OWN, FINE);
	answer(s2, "yes", FINE);
	kill(stuck, SIGKILL);
	while (kill(stuck, 0) == 0)
		ask(teacher, "/state", NULL, " 200 ");
	ask(s1, "/do", KILL, FINE);
}
END_TEST

START_TEST(bad_input_is_refused_before_the_class_starts)
{
	static const char *const cases[][2] = {
		{ "99", "there is no lesson '99'" },
		{ "1 01", "two lessons are named" },
		{ "own.lua", "own.lua does not pass" },
		{ "plain.lua", "must have 1 to 64 questions" },
		{ "legacy.lua", "legacy.lua must be in UTF-8" },
		{ "open.lua", "open.lua has no reveal for: Open?" },
		{ "early.lua", "must create its cluster before the first question" },
		{ "1 --store damaged.db", "damaged.db is damaged" },
		{ "1 --topology none", "none" },
		{ "1 --students 201", "--students must be 1 to 200" },
		{ "1 --port 70000", "--port must be 0 to 65535" },
		{ "1 --store own.lua", "own.lua: file is not a database" },
		{ "1 --store byte.txt", "byte.txt is not a class's store" },
		{ "1 --store other.db", "other.db is not a class's store" },
		{ "1 --store no/such.db", "No such file" },
	};
	sqlite3 *db;
	FILE *f;

	write_lesson("S\xfbr?", "yes", "");
	ck_assert_int_eq(rename("own.lua", "legacy.lua"), 0);
	write_lesson("Sure?", "yes", "ask('Open?', { 'a', 'b' })");
	ck_assert_int_eq(rename("own.lua", "open.lua"), 0);
	rehome_write("early.lua",
		     "reveal(ask('Sure?', { 'a', 'b' }), 'a', '') cluster 'three-nodes'");
	start("1 --store damaged.db");
	stop(SIGTERM);
	f = fopen("damaged.db", "r+");
	ck_assert_ptr_nonnull(f);
	fseek(f, 2 * 4096L, SEEK_SET); /* the students' table */
	fputs("damage", f);
	fclose(f);
	write_lesson("Sure?", "maybe", "");
	rehome_write("plain.lua", "local c = cluster 'three-nodes'");
	rehome_write("byte.txt", "x");
	sqlite3_open("other.db", &db);
	sqlite3_exec(db, "CREATE TABLE t(x)", NULL, NULL, NULL);
	sqlite3_close(db);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		ck_assert_int_eq(rehome_run("class %s --memory 8000", cases[i][0]), 2);
		rehome_says(cases[i][1]);
	}
	ck_assert(rehome_wrote("own.lua", "REASON"));
}
END_TEST

static void visit(const char *page, const char *token)
{
	char address[200];

	snprintf(address, sizeof(address), "http://127.0.0.1:%u/%s#%s", port, page, token);
	browser_open(address);
}

static void shows_the_full_score(void)
{
	browser_shows("document.querySelector('.score')?.textContent.includes('100 of 100') || "
		      "void $('story-next').click()");
}

START_TEST(a_student_joins_and_the_teacher_sees_the_answer)
{
	write_lesson("Sure?", "yes", "");
	browser_begin();
	start("own.lua");
	join(s2, "s2");
	ask(s2, "/lesson", OWN, FINE);
	answer(s2, "no", FINE);
	visit("", code);
	browser_click("#name");
	browser_type("<b>s1</b>");
	browser_press("Enter");
	browser_shows("document.getElementById('student').textContent === '<b>s1</b>'");
	browser_shows("document.querySelector('.lessons h2').textContent === 'Mine'");
	browser_click("[data-lesson=own]");
	browser_shows("!!document.querySelector('.question')");
	ck_assert_str_eq(browser_ask("$('story').dispatchEvent(new KeyboardEvent('keydown', "
				     "{ key: 'Enter', repeat: true, cancelable: true }))"),
			 "false");
	browser_click_button("yes");
	shows_the_full_score();
	browser_reload();
	shows_the_full_score();
	visit("teacher", teacher);
	browser_shows("document.querySelectorAll('#students tr').length === 2");
	ck_assert_str_eq(browser_ask("[...document.querySelectorAll('.option')].map(o => "
				     "o.textContent).join()"),
			 "yes \xe2\x9c\x93"
			 "1<b>s1</b>,no1s2");
	ck_assert_str_eq(browser_ask("location.hash"), "");
	browser_reload();
	browser_click_button("Close joining");
	browser_shows("$('joining').textContent === 'Reopen joining'");
	browser_ask("(window.confirm = text => window.asked = text, 0)");
	browser_click("#students tr:last-child td:last-child button");
	browser_shows("asked.startsWith('Remove s2') && $('students').children.length === 1");
	visit("", code);
	browser_click_button("Continue as <b>s1</b>");
	shows_the_full_score();
	browser_click_button("Leave");
	browser_shows("!story && !!document.querySelector('[data-device=CTIP_6001]')");
	browser_click("#unfold"); /* the window is narrow */
	browser_click("#inspect");
	browser_click("#start-app");
	browser_click("#menu [type=submit]");
	browser_shows("document.querySelector('[data-device=CTIP_6001]').dataset.node === 'ccm1'");
	remove_student(teacher, browser_ask("studentSecret"), " 200 ");
	browser_shows("$('notice').textContent === 'Your teacher has removed you.'");
	browser_end();
}
END_TEST

static void shows_student(const char *name)
{
	browser_showsf("$('student').textContent === '%s'", name);
}

static void enter_by_link(const char *key, const char *name)
{
	char link[100];

	snprintf(link, sizeof(link), "%s.%s", code, key);
	visit("", link);
	browser_click_button("Continue as");
	shows_student(name);
}

/* A page that resends a stored answer does so before it shows the question. */
static void waits_at(const char *question)
{
	browser_showsf("document.querySelector('.question p').textContent === '%s'", question);
}

static void answers_yes(void)
{
	waits_at("Sure?");
	browser_click_button("yes");
	browser_shows("!!storedPlace().given[1]");
}

START_TEST(a_tab_never_gives_one_students_answers_to_another)
{
	write_lesson("Sure?", "yes", "");
	browser_begin();
	start("own.lua");
	join(s1, "s1");
	join(s2, "s2");
	ask(s1, "/lesson", OWN, FINE);
	ask(s2, "/lesson", OWN, FINE);
	enter_by_link(s1, "s1");
	answers_yes();
	/* As release 0.5.0 stored it. */
	browser_ask("sessionStorage['rehome/lesson'] = JSON.stringify(storedPlace())");
	enter_by_link(s2, "s2");
	waits_at("Sure?");
	ask(teacher, "/grades.csv", NULL, "\ns2,own,CMF-01,Sure?,,yes,0,,0\r\n");

	/* The tab keeps its student when another tab has let someone else in. */
	browser_askf("localStorage['rehome#%s'] = '%s'", code, s1);
	visit("", code);
	browser_click_button("Continue as s2");
	answers_yes();

	/* Another class at the same address, entered by changing only the fragment. */
	char words[100];

	snprintf(words, sizeof(words), "own.lua --store other.db --port %u", port);
	stop(SIGINT);
	start(words);
	join(s1, "other");
	ask(s1, "/lesson", OWN, FINE);
	browser_askf("location.hash = '%s.%s'", code, s1);
	browser_click_button("Continue as other");
	waits_at("Sure?");
	ask(teacher, "/state", NULL, "\"answers\":[]");
	browser_end();
}
END_TEST

START_TEST(a_tab_resumes_its_own_attempt_and_not_that_of_another_tab)
{
	rehome_write("own.lua",
		     "lesson { title = 'Own', clause = 'CMF-01', text = 'Text' }\n"
		     "cluster [[ return { nodes = { 'ccm1' } } ]] step('Repair', 'Text')\n"
		     "local a = choose('Sure?', { 'no', 'yes' }, 'yes')\n"
		     "goal('Both', a == choose('Next?', { 'no', 'yes' }, 'yes'), 'why')\n");
	browser_begin();
	start("own.lua");
	join(s1, "s1");
	ask(s1, "/lesson", OWN, FINE);
	enter_by_link(s1, "s1");
	answers_yes();

	/* The page has the only copy of that setting, in the form of release 0.5.0. */
	browser_ask("(sessionStorage['rehome/lesson'] = JSON.stringify(storedPlace()), "
		    "storePlace(null), storePlace = () => {}, "
		    "sendAnswer = () => {}, 0)");
	stop(SIGKILL);
	start("own.lua");
	browser_reload();
	waits_at("Next?");

	ask(s1, "/lesson", "{}", FINE);
	ask(s1, "/lesson", OWN, FINE);
	waits_at("Sure?");
	browser_end();
}
END_TEST

START_TEST(the_teacher_sees_the_settings_and_goals_of_a_challenge)
{
	write_challenge("both");
	browser_begin();
	start("own.lua");
	join(s1, "s1");
	attempt(s1, "none");
	attempt(s1, "second");
	visit("teacher", teacher);
	browser_shows("document.querySelectorAll('#students tr').length === 1");
	ck_assert_str_eq(browser_ask("[...$('students').rows[0].cells].slice(2, 6).map(c => "
				     "c.textContent).join()"),
			 "\u2717\u2713,2 of 2,100,0");
	ck_assert_str_eq(browser_ask("[...document.querySelectorAll('.card h3')].map(h => "
				     "h.firstChild.data).join()"),
			 "Setting: Which?,Goal: First,Goal: Second");
	browser_end();
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(grades_are_those_of_the_lesson_command),
		CASE(only_the_first_answer_counts_and_it_survives_a_kill),
		CASE(an_interrupted_write_is_rolled_back),
		CASE(an_answer_that_cannot_be_stored_is_not_accepted),
		CASE(a_student_reaches_only_their_own_console),
		CASE(a_student_starts_an_application_without_the_other_options),
		CASE(names_and_seats_are_limited),
		CASE(names_that_look_alike_are_one_name),
		CASE(closing_and_removal_survive_a_kill),
		CASE(a_repeated_answer_does_not_go_to_the_next_question),
		CASE(the_best_attempt_at_a_challenge_counts_as_a_whole),
		CASE(a_first_attempt_is_neither_invented_for_an_old_store_nor_inherited),
		CASE(the_teacher_sees_the_settings_and_goals_of_a_challenge),
		CASE(a_lesson_beyond_the_limits_is_refused),
		{ "a_process_that_reaches_a_limit_is_replaced",
		  a_process_that_reaches_a_limit_is_replaced, set_up, tear_down,
		  .loop_to = 2 - SANITIZED },
		CASE(a_stuck_process_disturbs_nobody_and_a_dead_one_is_replaced),
		CASE(bad_input_is_refused_before_the_class_starts),
		CASE(a_student_joins_and_the_teacher_sees_the_answer),
		CASE(a_tab_never_gives_one_students_answers_to_another),
		CASE(a_tab_resumes_its_own_attempt_and_not_that_of_another_tab),
	};

	return suite_main(argc, argv, "e2e/test_class", cases, sizeof(cases) / sizeof(cases[0]));
}
