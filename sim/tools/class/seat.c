/* The server's side of a student's process. It never waits for the process. */
#include "sim/tools/class/class.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define READ_SIZE 65536
#define NO_WAIT	  (MSG_DONTWAIT | MSG_NOSIGNAL)

static void start(struct class_room *room, long student)
{
	struct class_seat *seat = &room->seats[student];
	int in[2] = { -1, -1 }, out[2] = { -1, -1 };
	const char *lesson;
	pid_t pid = -1;

	prctl(PR_SET_CHILD_SUBREAPER, 1); /* for the copies that compute a student's scoreboard */
	if (socketpair(AF_UNIX, SOCK_SEQPACKET, 0, in) == 0 &&
	    socketpair(AF_UNIX, SOCK_STREAM, 0, out) == 0 && (pid = fork()) == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		setpgid(0, 0);
		dup2(in[1], STUDENT_REQUESTS);
		dup2(out[1], STUDENT_MESSAGES);
		closefrom(STUDENT_MESSAGES + 1);
		console_limit(room->cpu_s, room->memory_mib);
		console_student(room->topology);
	}
	for (int i = pid > 0; i < 2; i++) {
		close(in[i]);
		close(out[i]);
	}
	*seat = (struct class_seat){ pid < 0 ? 0 : pid, .requests = in[0], .messages = out[0] };
	snprintf(seat->channel, sizeof(seat->channel), "%d",
		 room->removed[student] << 8 | (uint8_t)student);
	lesson = class_sql(room,
			   "SELECT body FROM opening JOIN student ON path = lesson WHERE id = %ld",
			   student);
	if (seat->pid && lesson && *lesson)
		class_pass(room, student, 0, "/lesson", lesson);
}

int class_stop(struct class_seat *seat)
{
	int status = 0;

	kill(seat->pid, SIGKILL);
	kill(-seat->pid, SIGKILL);
	waitpid(seat->pid, &status, 0);
	while (waitpid(-seat->pid, NULL, 0) > 0)
		;
	close(seat->requests);
	close(seat->messages);
	free(seat->input);
	seat->pid = 0;
	return status;
}

bool class_pass(struct class_room *room, long student, uint64_t id, const char *path,
		const char *body)
{
	struct class_seat *seat = &room->seats[student];
	char packet[STUDENT_PACKET_MAX];

	snprintf(packet, sizeof(packet), "%" PRIu64 " %s %s", id, path, body);
	if (!seat->pid)
		start(room, student);
	if (id) /* if the process has just ended, on_end responds */
		seat->recent[seat->requests_n++ % CLASS_PENDING] = id;
	return seat->pid &&
	       (send(seat->requests, packet, strlen(packet), NO_WAIT) > 0 || errno != EAGAIN);
}

static void on_end(struct class_room *room, long student)
{
	struct class_seat *seat = &room->seats[student];
	const int status = class_stop(seat), code = WEXITSTATUS(status);
	char text[200];

	snprintf(text, sizeof(text),
		 "Your cluster %s. You get a new one, and your answers are kept.",
		 code == STUDENT_EXIT_CPU      ? "reached its limit of CPU time"
		 : code == STUDENT_EXIT_MEMORY ? "reached its memory limit"
					       : "stopped unexpectedly");
	web_tell(room->web, seat->channel, "message", text);
	for (size_t i = 0; i < CLASS_PENDING; i++)
		web_answer(room->web, seat->recent[i],
			   &(struct web_answer){ .status = 503, .text = text });
	class_sql(room, "UPDATE student SET lesson = '' WHERE id = %ld", student);
	/* One that ended without a request might end again, so it waits for the next request. */
	if (seat->requests_n)
		start(room, student);
}

/* `stored` is the result of class_sql: "" if the lesson has no such question. */
static void note_problem(struct class_room *room, const char *stored)
{
	snprintf(room->problem, sizeof(room->problem), "%.299s",
		 !stored   ? room->error.text
		 : *stored ? ""
			   : "a lesson file has changed; restart the class");
	if (*room->problem)
		fprintf(stderr, "rehome: an answer could not be stored: %s\n", room->problem);
}

/* Replaces the student's settings and goals, all together, unless the stored ones have more points. */
static void on_attempt(struct class_room *room, long student, const char *letters, int points,
		       const char *path)
{
	static const char fits[] =
		"SELECT 1 FROM question JOIN lesson ON name = lesson, (SELECT %Q AS letters)"
		" WHERE path = %Q AND offered GROUP BY name HAVING count(*) = length(letters)"
		" AND min((id ->> 5 IS NULL) = (substr(letters, (id ->> 1) + 1, 1) = '-'))";
	static const char replace[] =
		"WITH part AS (SELECT n, id ->> 1 AS position FROM question JOIN lesson"
		" ON name = lesson WHERE path = %Q AND offered AND id ->> 5 IS NOT NULL)"
		" REPLACE INTO answer SELECT %ld, n, substr(%Q, position + 1, 1) FROM part WHERE "
		"%d >="
		" (SELECT total(points) FROM scored JOIN part USING (n) WHERE student = %ld); "
		"SELECT 1";
	const char *stored = class_sql(room, fits, letters, path);

	if (stored && *stored)
		stored = class_sql(room, replace, path, student, letters, points, student);
	note_problem(room, stored);
	if (*room->problem)
		web_tell(room->web, room->seats[student].channel, "message",
			 "Your result was not stored. Tell the teacher, and try again.");
}

static void on_answer(struct class_room *room, long student, const char *given, const char *id)
{
	const char *first = class_sql(
		room,
		"INSERT OR IGNORE INTO answer SELECT %ld, n, %Q FROM question WHERE id = %Q AND %d;"
		"SELECT given FROM answer JOIN question USING (n) WHERE student = %ld AND id = %Q",
		student, given, id, *given, student, id);

	if (*given)
		note_problem(room, first);
	send(room->seats[student].messages, first ? first : "", strlen(first ? first : "") + 1,
	     NO_WAIT);
}

static void on_message(struct class_room *room, long student, char *text)
{
	const uint64_t id = strtoull(strsep(&text, " "), NULL, 10);
	const char *word = strsep(&text, " "), *channel = room->seats[student].channel;

	if (*word == '=')
		web_answer(room->web, id,
			   &(struct web_answer){ .type = "application/json", .text = text });
	else if (*word == '@')
		class_sql(room,
			  "UPDATE student SET lesson = %Q, finished = %d WHERE id = %ld"
			  " AND (lesson, finished) != (%Q, %d)",
			  text, id > 0, student, text, id > 0);
	else if (*word == '?')
		on_answer(room, student, word + 1, text);
	else if (*word == '!')
		on_attempt(room, student, word + 1, (int)id, text);
	else if (id)
		web_tell_one(room->web, id, word, text);
	else if (web_followers(room->web, channel))
		web_tell(room->web, channel, word, text);
	else
		class_pass(room, student, 0, "/away", "");
}

void class_receive(struct class_room *room, long student)
{
	struct class_seat *seat = &room->seats[student];
	char *at = seat->input = realloc(seat->input, seat->input_n + READ_SIZE), *end;
	const ssize_t got = at ? recv(seat->messages, at + seat->input_n, READ_SIZE, 0) : 0;

	if (got <= 0) {
		on_end(room, student);
		return;
	}
	for (seat->input_n += (size_t)got; (end = memchr(at, 0, seat->input_n)); at = end + 1) {
		seat->input_n -= (size_t)(end + 1 - at);
		on_message(room, student, at);
	}
	memmove(seat->input, at, seat->input_n);
}
