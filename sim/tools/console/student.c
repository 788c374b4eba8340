#include "sim/tools/console/student.h"

#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "sim/base/json_text.h"
#include "sim/script/sandbox.h"
#include "sim/tools/console/console_private.h"
#include "sim/tools/lesson/lesson.h"
#include "sim/verb/show/snapshot.h"

#define SETTLE_TICKS 10				/* until everything about a change has been sent */
#define IDLE_TICKS   (300000 / CONSOLE_TICK_MS) /* without a request, until time is paused */

static long cpu_max_s, memory_max_mib;
static bool away; /* no page is open */

static void tell_class(uint64_t id, const char *word, const char *text)
{
	if (dprintf(STUDENT_MESSAGES, "%" PRIu64 " %s %s%c", id, word, text, 0) < 0)
		_exit(1);
}

static bool is_watched(void *arg)
{
	(void)arg;
	return !away;
}

static void send_event(void *arg, uint64_t follower, const char *event, const char *text)
{
	(void)arg;
	tell_class(follower, event, text);
}

static void answer(void *arg, uint64_t id, const char *type, const char *text)
{
	(void)type;
	send_event(arg, id, "=", text);
}

static const struct console_transport class = { is_watched, NULL, send_event, answer };

char *console_question_id(const char *path, size_t n, const struct sim_question *q)
{
	json_t *id = json_pack("[o, I, o, b, []]", sim_json_text(basename(path)), (json_int_t)n,
			       sim_json_text(q->text), q->order);
	char *text;

	for (size_t i = 0; i < q->choices_n; i++)
		json_array_append_new(json_array_get(id, 4), sim_json_text(q->choices[i]));
	if (q->kind != SIM_PREDICTION)
		json_array_append_new(id, json_string(lesson_kind(q->kind)));
	text = json_dumps(id, JSON_COMPACT);
	json_decref(id);
	return text;
}

static bool book(const char *path, size_t n, const struct sim_question *q, size_t *order,
		 bool given)
{
	char word[SIM_CHOICES_MAX + 2] = "?", first[SIM_CHOICES_MAX + 1] = "";
	char *id = console_question_id(path, n, q);

	for (size_t i = 0; given && i < (q->order ? q->choices_n : 1); i++)
		word[i + 1] = (char)('a' + order[i]);
	tell_class(0, word, id);
	free(id);
	if (recv(STUDENT_MESSAGES, first, sizeof(first), 0) <= 0)
		_exit(1);
	for (size_t i = 0; i < q->choices_n && first[i]; i++)
		order[i] = (size_t)(first[i] - 'a') % q->choices_n;
	return *first;
}

static void report_attempt(const char *path, const struct student *s)
{
	char word[LESSON_QUESTIONS_MAX + 2] = "!";
	unsigned points = 0;

	for (size_t i = 0; i < s->n; i++) {
		const struct lesson_answer *a = &s->answers[i];

		word[i + 1] = (char)(a->kind == SIM_PREDICTION ? '-' : 'a' + a->chosen);
		points += a->kind == SIM_GOAL ? a->points : 0;
	}
	if (strspn(word + 1, "-") < s->n)
		tell_class(points, word, path);
}

/* Runs before `more` bytes are allocated, and every 10 ms of CPU time with a negligible argument.
 * Unlike RLIMIT_AS, it can tell why, and works with sanitizers. */
static void check_limits(int more)
{
	struct rusage used;

	getrusage(RUSAGE_SELF, &used);
	timeradd(&used.ru_utime, &used.ru_stime, &used.ru_utime);
	if (used.ru_maxrss + more / 1024 > memory_max_mib << 10 ||
	    used.ru_utime.tv_sec >= cpu_max_s)
		_exit(used.ru_utime.tv_sec >= cpu_max_s ? STUDENT_EXIT_CPU : STUDENT_EXIT_MEMORY);
}

void console_limit(long cpu_s, long memory_mib)
{
	const struct sigaction action = { .sa_handler = check_limits, .sa_flags = SA_RESTART };

	cpu_max_s = cpu_s;
	memory_max_mib = memory_mib;
	sandbox_allocating = check_limits;
	if (sigaction(SIGPROF, &action, NULL) < 0 ||
	    setitimer(ITIMER_PROF, &(struct itimerval){ { 0, 10000 }, { 0, 10000 } }, NULL) < 0)
		abort();
}

static void serve_request(struct console *c)
{
	char packet[STUDENT_PACKET_MAX] = "", *body = packet;
	const ssize_t n = recv(STUDENT_REQUESTS, packet, sizeof(packet) - 1, 0);
	const char *id = strsep(&body, " "), *path = strsep(&body, " ");

	if (n <= 0 || !body)
		_exit(0);
	away = !strcmp(path, "/away");
	console_request(c, strtoull(id, NULL, 10), path, body);
}

void console_student(const char *topology)
{
	struct console c = { .transport = &class, .now = console_scene(), .own_lessons = true };
	struct sim_error err = { 0 };
	bool over = false;

	sim_snapshot_omits_source = true; /* a topology has passwords and comments */
	story_book = book;
	story_results = report_attempt;
	if (stage_virtual(&c.now.stage, topology, c.now.news, &err) < 0) {
		fprintf(stderr, "rehome: cannot start a student's cluster: %s\n", err.text);
		_exit(1);
	}
	console_show(&c); /* pages of an earlier process may still be open */
	for (int still = 0, idle = 0;; still++, idle++) {
		struct pollfd requests = { .fd = STUDENT_REQUESTS, .events = POLLIN };
		struct stage *s;

		/* Sleep while no page is open or time stands still. */
		if (poll(&requests, 1, away || still > SETTLE_TICKS ? -1 : CONSOLE_TICK_MS) > 0) {
			serve_request(&c);
			still = idle = 0;
		}
		if (!away)
			console_tick(&c);
		s = c.now.stage;
		if (!s->paused && (!s->story || !*story_waits(s->story) ||
				   s->now_ns < sim_host_now(story_host(s->story))))
			still = 0;
		s->paused = s->paused || idle > IDLE_TICKS;
		if (!idle || over != (s->story && story_over(s->story))) {
			over = s->story && story_over(s->story);
			tell_class(over, "@", s->story ? story_path(s->story) : "");
		}
	}
}
