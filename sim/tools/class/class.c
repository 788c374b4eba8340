/* The command: loads the lessons, and runs the server. */
#include "sim/tools/class/class.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/tools/lesson/lesson.h"

static struct class_room room;
static char path[PATH_MAX]; /* of the lesson that is being loaded */
static size_t questions_n;
static bool graded; /* it has more than settings */
static struct sim_run run;

/* Why a lesson that passes cannot be graded, if so. Bytes that are not UTF-8 are U+FFFD in an ID. */
static const char defect[] =
	"SELECT iif(instr(id, char(0xfffd)), 'must be in UTF-8, and so must its name',"
	" 'has no reveal for: ' || (id ->> 2)) FROM question JOIN lesson ON name = lesson"
	" WHERE path = %Q AND offered AND (instr(id, char(0xfffd)) OR solution = ''"
	" AND id ->> 5 IS NULL)";

/* Gives the current ID to a stored question that a release has only reworded or extended. */
static const char reword[] =
	"WITH new(wording) AS (SELECT %Q) UPDATE OR IGNORE question SET id = wording FROM new"
	" WHERE NOT offered AND json_remove(id, '$[4]', '$[2]') = json_remove(wording, '$[4]', "
	"'$[2]')"
	" AND same_text(id ->> 2, wording ->> 2)"
	" AND json_array_length(choices) <= json_array_length(wording, '$[4]') AND (SELECT"
	" min(same_text(value, wording -> 4 ->> key)) FROM json_each(choices))";

static void on_begin(void *arg, const struct sim_lesson *lesson, bool check)
{
	(void)check;
	class_sql(arg, "UPDATE lesson SET title = %Q, clause = %Q, chapter = %Q WHERE path = %Q",
		  lesson->title, lesson->clause, lesson->chapter, path);
}

static size_t on_ask(void *arg, const struct sim_question *q, size_t *chosen)
{
	char *id = console_question_id(path, questions_n++, q);
	const char *n;

	class_sql(arg, reword, id);
	n = class_sql(
		arg,
		"REPLACE INTO question(n,id,lesson,clause,offered) SELECT (SELECT n FROM question"
		" WHERE id = %Q), %Q, name, clause, 1 FROM lesson WHERE path = %Q RETURNING n",
		id, id, path);

	free(id);
	graded = graded || q->kind != SIM_SETTING;
	if (q->kind == SIM_GOAL && *chosen)
		sim_fail(&room.error, SIM_USAGE,
			 "class: %s: the reference solution misses the goal '%s'", path, q->text);
	if (!run.ready_ns)
		sim_fail(&room.error, SIM_USAGE,
			 "class: %s must create its cluster before the first question", path);
	return n ? strtoul(n, NULL, 10) : 0;
}

static void on_reveal(void *arg, size_t question, const char *const *answer, size_t n,
		      const char *why)
{
	(void)why;
	for (size_t i = 0; i < n; i++)
		class_sql(arg,
			  "UPDATE question SET solution = substr(solution, 1, %d) || (SELECT"
			  " char(97 + key) FROM json_each(choices) WHERE value = %Q) WHERE n = %d",
			  (int)i, answer[i], (int)question);
}

/* Runs a teacher's lesson in a process with a student's limits. Returns 0, or -1 with room.error. */
static int try_limits(void)
{
	const pid_t pid = fork();
	int status = 0;

	if (pid == 0) {
		console_limit(room.cpu_s, room.memory_mib);
		sim_scenario_run(&run, path, &(struct sim_run_options){ .seed = 1, .quiet = true });
		_exit(0);
	}
	fprintf(stderr, "checking %s\n", path);
	if (pid > 0 && waitpid(pid, &status, 0) == pid && WEXITSTATUS(status) >= STUDENT_EXIT_CPU)
		return sim_fail(&room.error, SIM_USAGE, "class: %s exceeds the --%s limit", path,
				WEXITSTATUS(status) == STUDENT_EXIT_CPU ? "cpu" : "memory");
	return 0;
}

/* A lesson has a fixed seed, and its questions must not depend on settings, so one run gives them all. */
static void add_lesson(const char *name)
{
	const struct sim_lesson_taker taker = {
		.begin = on_begin, .ask = on_ask, .reveal = on_reveal, .arg = &room
	};
	const char *file, *dot;

	if (room.error.status || lesson_find(name, path, &room.error) < 0 ||
	    (!strcmp(name, path) && try_limits() < 0))
		return;
	file = basename(path);
	dot = strrchr(file, '.');
	questions_n = 0;
	graded = false;
	if (!class_sql(&room, "INSERT INTO lesson VALUES (%.*Q, %Q, %Q, '', '')",
		       dot ? (int)(dot - file) : NAME_MAX, file, path, file))
		sim_fail(&room.error, SIM_USAGE, "class: two lessons are named %s", file);
	sim_scenario_run(&run, path,
			 &(struct sim_run_options){ .seed = 1, .quiet = true, .lesson = &taker });
	if (run.verdict != SIM_PASSED)
		sim_fail(&room.error, SIM_USAGE, "class: %s does not pass: %s", name, run.err.text);
	else if (!graded || questions_n > LESSON_QUESTIONS_MAX)
		sim_fail(&room.error, SIM_USAGE, "class: %s must have 1 to %d questions", path,
			 LESSON_QUESTIONS_MAX);
	else if (class_sql(&room, defect, path) && room.result)
		sim_fail(&room.error, SIM_USAGE, "class: %s %s", path, room.result);
	sim_run_free(&run);
}

static long number(const struct sim_command *command, const char *name, const char *otherwise,
		   long min, long max)
{
	const char *text = sim_command_value(command, name);
	const long value = strtol(text ? text : otherwise ? otherwise : "0", NULL, 10);

	if (value < min || value > max)
		sim_fail(&room.error, SIM_USAGE, "class: --%s must be %ld to %ld", name, min, max);
	return value;
}

/* A column of the certificate that is stored for the address, allocated; or NULL. */
static char *stored_pem(const char *column, const char *address)
{
	const char *text =
		class_sql(&room, "SELECT %s FROM certificate WHERE address = %Q", column, address);

	return text && *text ? checked_strdup(text) : NULL;
}

/* Open pages can reconnect only if the certificate is the one that their browsers have accepted. */
static bool start_server(struct web_options o)
{
	char *certificate = stored_pem("pem", o.address);
	char *key = stored_pem("key", o.address);

	o.certificate = key ? certificate : NULL;
	o.key = key;
	o.token = class_sql(&room, "SELECT teacher FROM class");
	if (!room.error.status && web_new(&room.web, &o, &room.error) == 0 && web_key(room.web))
		class_sql(&room,
			  "INSERT OR IGNORE INTO certificate VALUES (%Q, %Q, %Q, unixepoch())",
			  o.address, web_certificate(room.web), web_key(room.web));
	free(certificate);
	free(key);
	return !room.error.status;
}

/* The store keeps the secrets and the port, so that a class resumes with the same links. */
static bool open_room(const struct sim_command *command)
{
	struct web_options o = { .address = sim_command_value(command, "listen"),
				 .published = sim_command_value(command, "listen") != NULL,
				 .tls_min = "1.2",
				 .routes = class_routes,
				 .arg = &room,
				 .body_max = STUDENT_PACKET_MAX / 2,
				 .clients_max = 10 * CLASS_SEATS };
	json_t *built_in = command->rest_n ? NULL : lesson_list(NULL, &room.error);
	struct sim_topology *topology;

	for (size_t i = 0; i < json_array_size(built_in); i++)
		add_lesson(sim_json_string(json_array_get(built_in, i), "name"));
	json_decref(built_in);
	for (size_t i = 0; i < command->rest_n; i++)
		add_lesson(command->rest[i]);
	if (room.topology && sim_topology_open(&topology, room.topology, &room.error) == 0)
		sim_topology_destroy(&topology);
	o.port = (uint16_t)number(command, "port", class_sql(&room, "SELECT port FROM class"), 0,
				  65535);
	return start_server(o) &&
	       class_sql(&room, "UPDATE class SET port = %Q; COMMIT; SELECT code FROM class",
			 strrchr(web_address(room.web), ':') + 1);
}

static void serve(void)
{
	struct pollfd fds[CLASS_SEATS + 1] = { { .fd = web_fd(room.web), .events = POLLIN } };
	sigset_t ends;

	web_hold_signals();
	sigemptyset(&ends);
	sigaddset(&ends, SIGINT);
	sigaddset(&ends, SIGTERM);
	fds[CLASS_SEATS] = (struct pollfd){ signalfd(-1, &ends, SFD_CLOEXEC), POLLIN, 0 };
	printf("students: %s/#%s\nteacher:  %s/teacher#%s\n"
	       "Up to %ld students, each with %ld s of CPU time and %ld MiB. Grades are in %s.\n",
	       web_address(room.web), room.result, web_address(room.web), web_token(room.web),
	       room.students_max, room.cpu_s, room.memory_mib, room.store);
	fflush(stdout);
	while (!fds[CLASS_SEATS].revents) {
		for (size_t i = 1; i < CLASS_SEATS; i++)
			fds[i] = (struct pollfd){ room.seats[i].pid ? room.seats[i].messages : -1,
						  POLLIN, 0 };
		poll(fds, CLASS_SEATS + 1, -1);
		for (long i = 1; i < CLASS_SEATS; i++)
			if (fds[i].revents)
				class_receive(&room, i);
		web_dispatch(room.web);
	}
	for (size_t i = 1; i < CLASS_SEATS; i++)
		if (room.seats[i].pid)
			class_stop(&room.seats[i]);
	room.error = (struct sim_error){ 0 };
}

int class_command(struct sim_command *command, struct sim_error *err)
{
	const char *store = sim_command_value(command, "store");
	struct rlimit files;
	int lock = -1;

	room = (struct class_room){ .store = store ? store : "rehome-class.db",
				    .topology = sim_command_value(command, "topology") };
	room.students_max = number(command, "students", "40", 1, CLASS_SEATS - 1);
	room.cpu_s = number(command, "cpu", "300", 1, 86400);
	room.memory_mib = number(command, "memory", "256", 64, 65536);
	if (getrlimit(RLIMIT_NOFILE, &files) == 0)
		setrlimit(RLIMIT_NOFILE, &(struct rlimit){ files.rlim_max, files.rlim_max });
	if (!room.error.status)
		lock = open(room.store, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (!room.error.status && class_store_open(&room, lock) == 0 && open_room(command))
		serve();
	web_destroy(&room.web);
	sqlite3_close(room.db);
	close(lock);
	free(room.result);
	*err = room.error;
	return err->status;
}
