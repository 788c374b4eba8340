#include "sim/verb/control.h"

#include <errno.h>
#include <jansson.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/places.h"
#include "sim/base/json_text.h"
#include "sim/base/nearest.h"
#include "sim/base/progress.h"
#include "sim/base/spelling.h"
#include "sim/base/table.h"
#include "sim/host/host_private.h"
#include "sim/clock/clock.h"
#include "sim/host/task.h"
#include "sim/verb/show/review.h"

#define CLIENT_MS   2000 /* how long a client may take to say its line, or to read the answer */
#define ANSWER_MAX  (64u << 20)
#define ANSWER_MS   60000
#define PATIENCE_MS 25000 /* of silence, after which the user is warned */
#define SECOND_NS   INT64_C(1000000000)
#define NOTICE_S    10 /* until the first progress message if there is no terminal */

static int address_of(struct sockaddr_un *a, const char *dir, struct sim_error *err)
{
	int n;

	memset(a, 0, sizeof(*a));
	a->sun_family = AF_UNIX;
	n = snprintf(a->sun_path, sizeof(a->sun_path), "%s/control", dir);
	if (n < 0 || (size_t)n >= sizeof(a->sun_path))
		return sim_fail(err, SIM_USAGE, "%s: the name is too long for a socket", dir);
	return 0;
}

int sim_control_listen(const char *dir, struct sim_error *err)
{
	struct sockaddr_un a;
	int fd;

	if (address_of(&a, dir, err) < 0)
		return -1;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0 || bind(fd, (struct sockaddr *)&a, sizeof(a)) < 0 || listen(fd, 64) < 0) {
		sim_fail(err, SIM_UNKNOWN, "%s: %s", a.sun_path, strerror(errno));
		if (fd >= 0)
			close(fd);
		return -1;
	}
	return fd;
}

/* ---- server -------------------------------------------------------------------------- */

static char *reply(int status, const char *output, const char *error)
{
	json_t *o = json_pack("{s:i, s:o, s:o}", "status", status, "output",
			      sim_json_text(output ? output : ""), "error",
			      sim_json_text(error ? error : ""));
	char *text = json_dumps(o, JSON_COMPACT);

	json_decref(o);
	if (!text)
		abort();
	return text;
}

static const struct sim_verb *verb_of(const json_t *request, struct sim_error *err)
{
	const char *name = json_string_value(json_object_get(request, "verb"));
	const char *on = json_string_value(json_object_get(request, "subject"));
	const struct sim_verb *verb = NULL;

	if (name)
		verb = sim_verb(sim_subject_named(on ? on : ""), name);
	if (!verb)
		sim_fail(err, SIM_USAGE,
			 "there is no command '%.60s'; rehome help --all lists them",
			 name ? name : "");
	return verb;
}

bool sim_control_is_token(const struct sim_arg *arg)
{
	switch (arg->type) {
	case SIM_ARG_TARGET:
	case SIM_ARG_SIDE:
	case SIM_ARG_NODE:
	case SIM_ARG_SITE:
	case SIM_ARG_LDAP_SERVER:
	case SIM_ARG_NODES:
	case SIM_ARG_DEVICE:
	case SIM_ARG_DIGITS:
	case SIM_ARG_PARTY:
	case SIM_ARG_ANYBODY:
	case SIM_ARG_TOPOLOGY:
	case SIM_ARG_LESSON:
	case SIM_ARG_MUTANTS:
	case SIM_ARG_COUNT:
	case SIM_ARG_ORDINAL:
	case SIM_ARG_TIME:
	case SIM_ARG_CHOICE:
	case SIM_ARG_SIGNAL:
	case SIM_ARG_RATE:
		return true;
	default:
		return false;
	}
}

/* False if the value has the wrong type. */
static bool read_arg(json_t *object, const char *key, const struct sim_arg *arg, const char **text)
{
	const json_t *value = json_object_get(object, key);

	if (json_is_null(value))
		return true;
	if (arg->type == SIM_ARG_FLAG && !json_is_string(value)) {
		*text = json_is_true(value) ? "true" : NULL;
		return json_is_boolean(value);
	}
	if (!json_is_string(value) || sim_control_is_token(arg))
		sim_json_token(object, key);
	*text = json_string_value(json_object_get(object, key));
	return *text != NULL;
}

static int no_argument(const struct sim_verb *verb, const char *key, struct sim_error *err)
{
	struct sim_nearest near;

	sim_nearest_begin(&near, key);
	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		sim_nearest_try(&near, verb->args[i].name);
	return sim_fail(err, SIM_USAGE, "%s has no argument '%.60s'%s", verb->name, key,
			sim_nearest_says(&near));
}

int sim_control_args(json_t *object, const struct sim_verb *verb, const char **args,
		     struct sim_error *err)
{
	const char *key;
	json_t *value;

	json_object_foreach(object, key, value)
	{
		unsigned i = 0;

		while (i < sim_verb_args(verb) && !sim_spelling_equal(verb->args[i].name, key))
			i++;
		if (i == sim_verb_args(verb))
			return no_argument(verb, key, err);
		if (!read_arg(object, key, &verb->args[i], &args[i]))
			return sim_fail(err, SIM_USAGE, "%s: %s must be %s", verb->name, key,
					verb->args[i].type == SIM_ARG_FLAG
						? "true or false"
						: "a string or a whole number");
	}
	return 0;
}

int (*sim_control_before_down)(struct sim_call *call);
const struct sim_control_observer *sim_control_observer;

static char *do_request(const json_t *request, struct sim_host *host, bool *down)
{
	struct sim_error err = { 0 };
	struct sim_call call = { .host = host, .err = &err, .watch = true, .interactive = true };
	char *output = NULL;
	char *text;
	size_t size;
	int result;

	call.verb = verb_of(request, &err);
	if (!call.verb)
		return reply(err.status, NULL, err.text);
	if (host->drilled && call.verb->task == SIM_TASK_FAULTS)
		return reply(SIM_USAGE, NULL, "a drill is using this cluster; wait, or end it");
	call.from = sim_host_program_at(
		host, (uint8_t)json_integer_value(json_object_get(request, "from")),
		SDL_APP_MANAGEMENT);
	call.patient = json_is_true(json_object_get(request, "patient"));
	call.subject = json_string_value(json_object_get(request, "name"));
	if (!call.subject)
		call.subject = "";
	call.out = checked_memstream(&output, &size);
	result = sim_control_args(json_object_get(request, "args"), call.verb, call.args, &err);
	if (result == 0 && !strcmp(call.verb->name, "down")) {
		if (sim_control_before_down)
			result = sim_control_before_down(&call);
		*down = result == 0;
	} else if (result == 0) {
		result = sim_control_observer ? sim_control_observer->run(&call)
					      : sim_verb_run(&call);
		if (result == 0)
			sim_review_command(&call);
	}
	if (sim_task_interrupted(host))
		result = sim_fail(&err, SIM_UNKNOWN,
				  "the cluster was shut down during the wait for %s",
				  sim_task_interrupted(host));
	fclose(call.out);
	text = reply(result < 0 ? err.status : 0, output, result < 0 ? err.text : NULL);
	free(output);
	return text;
}

static char *respond(const char *line, size_t len, struct sim_host *host, bool *down,
		     bool *progress)
{
	json_error_t why;
	json_t *request = sim_json_parse(line, len, 0, &why);
	char *text;

	if (!json_is_object(request)) {
		text = reply(SIM_USAGE, NULL, "the request is not a JSON object");
	} else {
		*progress = json_is_true(json_object_get(request, "progress"));
		text = do_request(request, host, down);
	}
	json_decref(request);
	return text;
}

char *sim_control_answer(const char *line, size_t len, struct sim_host *host, bool *down)
{
	return respond(line, len, host, down, &(bool){ false });
}

/* Reads up to a line feed. Returns its length, or -1: too long, too slow, or gone. */
static ssize_t read_line(int fd, char *buf, size_t size, int timeout_ms)
{
	size_t n = 0;

	for (;;) {
		struct pollfd p = { .fd = fd, .events = POLLIN };
		char *end;
		ssize_t got;

		if (n == size || poll(&p, 1, timeout_ms) <= 0)
			return -1;
		got = recv(fd, buf + n, size - n, 0);
		if (got <= 0)
			return -1;
		end = memchr(buf + n, '\n', (size_t)got);
		if (end)
			return end - buf;
		n += (size_t)got;
	}
}

static bool write_all(int fd, const char *text, size_t n)
{
	while (n > 0) {
		struct pollfd p = { .fd = fd, .events = POLLOUT };
		ssize_t sent;

		if (poll(&p, 1, CLIENT_MS) <= 0)
			return false;
		sent = send(fd, text, n, MSG_NOSIGNAL);
		if (sent < 0 && errno != EAGAIN && errno != EINTR)
			return false;
		if (sent > 0) {
			text += sent;
			n -= (size_t)sent;
		}
	}
	return true;
}

static bool is_owner(int fd)
{
	struct ucred who;
	socklen_t len = sizeof(who);

	return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &who, &len) == 0 &&
	       (who.uid == geteuid() || who.uid == 0);
}

void (*sim_control_drill)(int fd, struct sim_host *host);

struct client {
	int fd;
	struct sim_host *host;
	bool *down;
	int64_t began_ns, seconds; /* of the wait, and as last reported */
	bool progress;
};

static json_t *progress_report(const struct sim_task_wait *wait, int64_t seconds)
{
	json_t *report = json_pack("{s:o, s:I}", "waiting", sim_json_text(wait->subject), "seconds",
				   (json_int_t)seconds);

	if (wait->obstacle) {
		json_object_set_new(report, "cannot_skip", sim_json_text(wait->obstacle));
		json_object_set_new(report, "left_ms", json_integer(wait->left_ns / 1000000));
	}
	return report;
}

/* A client that has not read the last report gets no other, so there is always room. */
static bool watch_client(void *arg, const struct sim_task_wait *wait)
{
	struct client *c = arg;
	const int64_t seconds = (sim_host_now(c->host) - c->began_ns) / SECOND_NS;
	int unread;

	if (c->progress && seconds > c->seconds && ioctl(c->fd, TIOCOUTQ, &unread) == 0 &&
	    !unread) {
		json_t *report = progress_report(wait, seconds);
		char line[4096];
		const size_t n = json_dumpb(report, line, sizeof(line) - 1, JSON_COMPACT);

		line[n] = '\n';
		send(c->fd, line, n + 1, MSG_NOSIGNAL);
		json_decref(report);
		c->seconds = seconds;
	}
	return poll(&(struct pollfd){ .fd = c->fd }, 1, 0) <= 0;
}

static void serve_client(void *arg)
{
	char line[SIM_CONTROL_MAX];
	struct client *c = arg;
	const ssize_t n = read_line(c->fd, line, sizeof(line), CLIENT_MS);

	if (sim_control_drill && n == 5 && !memcmp(line, SIM_CONTROL_DRILL, 5)) {
		sim_control_drill(c->fd, c->host);
	} else {
		char *text;

		sim_task_set_watch(watch_client);
		text = n < 0 ? reply(SIM_USAGE, NULL, "a request is one line of at most 64 KiB")
			     : respond(line, (size_t)n, c->host, c->down, &c->progress);
		if (write_all(c->fd, text, strlen(text)))
			write_all(c->fd, "\n", 1);
		free(text);
	}
	close(c->fd);
	free(c);
}

void sim_control_serve(int listening, struct sim_host *host, bool *down)
{
	int fd = accept4(listening, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
	struct client *c;

	if (fd < 0)
		return;
	if (!is_owner(fd)) {
		close(fd);
		return;
	}
	c = checked_calloc(1, sizeof(*c));
	*c = (struct client){
		.fd = fd, .host = host, .down = down, .began_ns = sim_host_now(host)
	};
	sim_task_start(host, serve_client, c);
}

/* ---- client -------------------------------------------------------------------------- */

/* The supervisor has a different working directory. */
static json_t *argument(const struct sim_arg *arg, const char *text)
{
	char path[PATH_MAX];
	const bool file =
		sim_arg_is_path(arg, text) && sim_place_absolute(path, sizeof(path), text);

	return json_string(file ? path : text);
}

static char *request_line(const struct sim_verb *verb, const char *subject, const char *const *args)
{
	json_t *o = json_pack("{s:s, s:s, s:s, s:b, s:b, s:{}}", "verb", verb->name, "subject",
			      sim_subject_def(verb->subject)->word, "name", subject ? subject : "",
			      "patient", 1, "progress", 1, "args");
	json_t *list = json_object_get(o, "args");
	char *text;

	for (unsigned i = 0; o && i < sim_verb_args(verb); i++)
		if (args[i] && json_object_set_new(list, verb->args[i].name,
						   argument(&verb->args[i], args[i])) < 0) {
			json_decref(o);
			return NULL;
		}
	text = o ? json_dumps(o, JSON_COMPACT) : NULL;
	json_decref(o);
	return text;
}

struct waiting {
	struct sim_progress progress;
	int64_t began_ns; /* in real time, which is what the user waits for */
	json_int_t noticed_s;
	bool told_obstacle;
};

static void tell_obstacle(struct waiting *w, const json_t *report)
{
	const char *why = json_string_value(json_object_get(report, "cannot_skip"));
	const int64_t left_ns = json_integer_value(json_object_get(report, "left_ms")) * 1000000;
	char notice[SIM_CLOCK_NOTICE_SIZE];

	if (!why || w->told_obstacle || left_ns < SIM_CLOCK_NOTICE_NS)
		return;
	w->told_obstacle = true;
	sim_progress_clear(&w->progress);
	fprintf(stderr, "rehome: %s 'rehome up --speed N' shortens the cluster's timers.\n",
		sim_clock_notice(why, "This command can take", left_ns, notice));
}

json_t *sim_control_take_progress(char *text, size_t *n)
{
	static const char start[] = "{\"waiting\":";
	const char *end;
	json_t *report;

	if (*n <= strlen(start) || memcmp(text, start, strlen(start)) != 0)
		return NULL;
	end = memchr(text, '\n', *n);
	if (!end)
		return NULL;
	report = json_loadb(text, (size_t)(end - text), 0, NULL);
	*n -= (size_t)(end + 1 - text);
	memmove(text, end + 1, *n);
	return report;
}

/* Shows the progress lines at the start of the text, and removes them. Returns the remaining length. */
static size_t take_progress(struct waiting *w, char *text, size_t n)
{
	json_t *report;

	while ((report = sim_control_take_progress(text, &n))) {
		const json_int_t seconds = json_integer_value(json_object_get(report, "seconds"));
		const char *what = sim_json_string(report, "waiting");
		const int64_t real_s = (sim_clock_real_ns() - w->began_ns) / SECOND_NS;

		tell_obstacle(w, report);
		sim_progress_show(&w->progress, "Waiting %lld s for %s", seconds, what);
		if (!w->progress.fd && real_s >= w->noticed_s + NOTICE_S) {
			fprintf(stderr, "rehome: waiting %lld s for %s\n", seconds, what);
			w->noticed_s = 2 * real_s;
		}
		json_decref(report);
	}
	return n;
}

/* The whole answer, up to the end of the connection; NULL if `cancel` becomes readable first. */
static char *read_answer(int fd, int cancel)
{
	struct waiting w = { .progress = sim_progress_on(STDERR_FILENO),
			     .began_ns = sim_clock_real_ns() };
	size_t n = 0, size = 65536;
	char *text = malloc(size + 1);

	for (;;) {
		struct pollfd p[2] = { { .fd = fd, .events = POLLIN },
				       { .fd = cancel, .events = POLLIN } };
		ssize_t got;

		if (!text)
			abort();
		int ready = poll(p, 2, PATIENCE_MS);

		if (!ready) {
			sim_progress_clear(&w.progress);
			fputs("rehome: the cluster's supervisor is busy, or stopped; waiting\n",
			      stderr);
			ready = poll(p, 2, ANSWER_MS - PATIENCE_MS);
		}
		if (ready <= 0 || !p[0].revents)
			break;
		got = recv(fd, text + n, size - n, 0);
		if (got <= 0)
			break;
		n = take_progress(&w, text, n + (size_t)got);
		if (n == size) {
			size *= 2;
			if (size > ANSWER_MAX)
				break;
			text = realloc(text, size + 1);
		}
	}
	sim_progress_clear(&w.progress);
	if (n == 0) {
		free(text);
		return NULL;
	}
	text[n] = '\0';
	return text;
}

char *sim_control_exchange(int fd, const char *line, int cancel)
{
	if (!write_all(fd, line, strlen(line)) || !write_all(fd, "\n", 1))
		return NULL;
	return read_answer(fd, cancel);
}

static int exchange(int fd, const char *line, FILE *out, struct sim_error *err)
{
	char *text = sim_control_exchange(fd, line, -1);
	json_t *answer;
	int status;

	answer = text ? json_loads(text, 0, NULL) : NULL;
	free(text);
	if (!json_is_object(answer)) {
		json_decref(answer);
		sim_fail(err, SIM_UNKNOWN, "the cluster's supervisor does not answer");
		return SIM_UNKNOWN;
	}
	status = (int)json_integer_value(json_object_get(answer, "status"));
	sim_table_reprint(json_string_value(json_object_get(answer, "output")), out);
	if (status)
		sim_fail(err, (enum sim_exit)status, "%s",
			 json_string_value(json_object_get(answer, "error")));
	json_decref(answer);
	return status;
}

int sim_control_connect(const char *dir, struct sim_error *err)
{
	struct sockaddr_un a;
	int fd;

	if (address_of(&a, dir, err) < 0)
		return -1;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd >= 0 && connect(fd, (struct sockaddr *)&a, sizeof(a)) == 0)
		return fd;
	sim_fail(err, SIM_UNKNOWN, "%s: %s", a.sun_path, strerror(errno));
	if (fd >= 0)
		close(fd);
	return -1;
}

int sim_control_ask(const char *dir, const struct sim_verb *verb, const char *subject,
		    const char *const *args, FILE *out, struct sim_error *err)
{
	char *line = request_line(verb, subject, args);
	int status = SIM_UNKNOWN;
	int fd;

	if (!line || strlen(line) >= SIM_CONTROL_MAX) {
		free(line);
		sim_fail(err, SIM_USAGE, "%s: the arguments are too long, or not UTF-8",
			 verb->name);
		return SIM_USAGE;
	}
	fd = sim_control_connect(dir, err);
	if (fd >= 0) {
		status = exchange(fd, line, out, err);
		close(fd);
	}
	free(line);
	return status;
}

int sim_control_supervisor(const char *dir, struct sim_error *err)
{
	struct sockaddr_un a;
	struct ucred who;
	socklen_t len = sizeof(who);
	int fd, pidfd = -1;

	if (address_of(&a, dir, err) < 0)
		return -1;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	/* The credentials of a listening socket are those of who made it listen. */
	if (fd >= 0 && connect(fd, (struct sockaddr *)&a, sizeof(a)) == 0 &&
	    getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &who, &len) == 0)
		pidfd = (int)syscall(SYS_pidfd_open, who.pid, 0);
	if (pidfd < 0)
		sim_fail(err, SIM_UNKNOWN, "%s: %s", a.sun_path, strerror(errno));
	if (fd >= 0)
		close(fd);
	return pidfd;
}
