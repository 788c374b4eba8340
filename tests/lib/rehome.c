#include "tests/lib/rehome.h"

#include <check.h>
#include <dirent.h>
#include <fcntl.h>
#include <ftw.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/short_timers.h"

#define PAUSE_STEP_MS  10
#define PAUSE_STEPS    20
#define UNTIL_ATTEMPTS 2000

char rehome_place[] = "/tmp/rehome-e2e-XXXXXX";
char rehome_output[REHOME_OUTPUT];
const char *rehome_in;
char rehome_program[PATH_MAX];

static int remove_one(const char *path, const struct stat *st, int kind, struct FTW *ftw)
{
	(void)st;
	(void)kind;
	(void)ftw;
	return remove(path);
}

int rehome_split(char *line, char *argv[40])
{
	int argc = 1;

	for (char *p = line; *p && argc < 39;) {
		const char end[] = { *p == '\'' || *p == '"' ? *p : ' ', '\0' };

		p += *p == end[0];
		argv[argc++] = p;
		p += strcspn(p, end);
		if (*p)
			*p++ = '\0';
		p += strspn(p, " ");
	}
	argv[argc] = NULL;
	return argc;
}

static void child(char **argv, int to)
{
	const int in = open(rehome_in ? rehome_in : "/dev/null", O_RDONLY | O_CLOEXEC);

	dup2(in, 0);
	dup2(to, 1);
	dup2(to, 2);
	execv(rehome_program, argv);
	_exit(127);
}

int rehome_run(const char *format, ...)
{
	char line[4096];
	char *argv[40] = { rehome_program };
	int fds[2];
	size_t n = 0;
	ssize_t got;
	int status;
	pid_t pid;
	va_list ap;

	va_start(ap, format);
	vsnprintf(line, sizeof(line), format, ap);
	va_end(ap);
	rehome_split(line, argv);
	ck_assert_int_eq(pipe2(fds, O_CLOEXEC), 0);
	pid = fork();
	if (pid == 0)
		child(argv, fds[1]);
	close(fds[1]);
	while (n < REHOME_OUTPUT - 1 &&
	       (got = read(fds[0], rehome_output + n, REHOME_OUTPUT - 1 - n)) > 0)
		n += (size_t)got;
	rehome_output[n] = '\0';
	close(fds[0]);
	ck_assert_int_eq(waitpid(pid, &status, 0), pid);
	ck_assert_msg(WIFEXITED(status), "rehome died: %s", rehome_output);
	return WEXITSTATUS(status);
}

int rehome_typed(const char *lines, const char *words)
{
	char in[200];
	int status;

	rehome_write("typed", lines);
	snprintf(in, sizeof(in), "%s/typed", rehome_place);
	rehome_in = in;
	status = rehome_run("%s", words);
	rehome_in = NULL;
	return status;
}

void rehome_pause(int attempt)
{
	poll(NULL, 0, PAUSE_STEP_MS * (attempt < PAUSE_STEPS ? attempt + 1 : PAUSE_STEPS));
}

void rehome_press(int phone, const char *key)
{
	for (int i = 0; rehome_run("phone SEP%012d %s", phone, key) != 0; rehome_pause(i++))
		ck_assert_msg(rehome_said("nothing rings") || rehome_said("no call is ") ||
				      rehome_said("a call is active"),
			      "%s", rehome_output);
}

/* In its present call, for which it has begun to listen. */
static bool is_talking(int phone)
{
	char device[40];
	const char *listens = NULL;
	bool sends = false, hears = false;

	snprintf(device, sizeof(device), " device=SEP%012d", phone);
	for (const char *at = rehome_output; *at; at += strcspn(at, "\n"), at += *at == '\n') {
		const size_t n = strcspn(at, "\n");

		if (!memmem(at, n, device, strlen(device)))
			continue;
		if (memmem(at, n, "|MediaStartReception ", 21)) {
			listens = at;
			sends = hears = false;
		}
		sends = sends || memmem(at, n, "|MediaStartTransmission ", 24);
		hears = hears || memmem(at, n, "|MediaStreamStarted ", 20);
	}
	return listens && sends && hears;
}

void rehome_talk(int phone)
{
	for (int i = 0;; rehome_pause(i++)) {
		ck_assert_int_eq(rehome_run("trace phones"), 0);
		if (is_talking(phone))
			return;
	}
}

bool rehome_said(const char *what)
{
	return strstr(rehome_output, what) != NULL;
}

void rehome_says(const char *what)
{
	ck_assert_msg(rehome_said(what), "this does not say '%s':\n%.3000s", what, rehome_output);
}

int rehome_until(int status, const char *words, const char *what)
{
	int tries = 0, last;

	do {
		if (tries)
			rehome_pause(tries - 1);
		last = rehome_run("%s", words);
		ck_assert_msg(status < 0 || last == status, "%s: status %d: %s", words, last,
			      rehome_output);
	} while (!rehome_said(what) && ++tries < UNTIL_ATTEMPTS);
	rehome_says(what);
	return last;
}

int rehome_advance_until(const char *words, const char *what)
{
	constexpr int STEP_MAX_S = 32;
	constexpr int TOTAL_MAX_S = 1800;
	int status = rehome_run("%s", words);

	for (int step_s = 1, total_s = 0; !rehome_said(what) && total_s < TOTAL_MAX_S;) {
		ck_assert_msg(rehome_run("advance %ds", step_s) == 0, "%s", rehome_output);
		total_s += step_s;
		step_s = step_s < STEP_MAX_S ? 2 * step_s : step_s;
		status = rehome_run("%s", words);
	}
	rehome_says(what);
	return status;
}

void rehome_tells(const char *const *what)
{
	const char *at = rehome_output;

	for (; *what; what++) {
		at = strstr(at, *what);
		ck_assert_msg(at != NULL, "'%s' does not come, or not here:\n%s", *what,
			      rehome_output);
		at += strlen(*what);
	}
}

void rehome_write(const char *name, const char *text)
{
	char path[200];
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s", rehome_place, name);
	f = fopen(path, "we");
	ck_assert_ptr_nonnull(f);
	fputs(text, f);
	ck_assert_int_eq(fclose(f), 0);
}

bool rehome_wrote(const char *name, const char *what)
{
	static char text[1 << 20];
	char path[300];
	size_t n;
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s", rehome_place, name);
	f = fopen(path, "re");
	ck_assert_msg(f != NULL, "%s is missing", path);
	n = fread(text, 1, sizeof(text) - 1, f);
	text[n] = '\0';
	fclose(f);
	return strstr(text, what) != NULL;
}

/* A case that fails, or is killed, does not get to its tear-down: who sees its process end ends its
 * clusters then. */
static void watch_over_place(void)
{
	int fds[2], null;
	char byte;

	ck_assert_int_eq(pipe2(fds, O_CLOEXEC), 0);
	if (fork()) {
		close(fds[0]);
		return; /* the other end lives as long as we */
	}
	setsid();
	close(fds[1]);
	null = open("/dev/null", O_RDWR | O_CLOEXEC);
	for (int fd = 0; fd < 3; fd++)
		dup2(null, fd);
	while (read(fds[0], &byte, 1) > 0)
		;
	if (access(rehome_place, F_OK) == 0)
		rehome_tear_down();
	_exit(0);
}

void rehome_set_up(void)
{
	const char *build = getenv("REHOME_BUILD");

	ck_assert_ptr_nonnull(realpath(build ? build : "build", rehome_program));
	strcat(rehome_program, "/rehome");
	ck_assert_msg(access(rehome_program, X_OK) == 0, "%s is not there", rehome_program);
	ck_assert_ptr_nonnull(mkdtemp(rehome_place));
	setenv("XDG_RUNTIME_DIR", rehome_place, 1);
	unsetenv("REHOME_CLUSTER");
	setenv("XDG_STATE_HOME", rehome_place, 1);
	/* Otherwise each report and result file runs git status. */
	setenv("REHOME_COMMIT", "0123456789ab", 0);
	watch_over_place();
}

void rehome_set_up_cluster(void)
{
	rehome_set_up();
	ck_assert_msg(rehome_run("up --nodes 2") == 0, "%s", rehome_output);
}

void rehome_up_with_short_timers(const char *options)
{
	char original[4096] = "", text[2 * sizeof(original)];
	FILE *f = fopen("sim/topologies/three-nodes.lua", "re");

	ck_assert_ptr_nonnull(f);
	ck_assert_uint_lt(fread(original, 1, sizeof(original) - 1, f), sizeof(original) - 1);
	fclose(f);
	snprintf(text, sizeof(text),
		 "local t = (function()\n%s\nend)()\nt.parameters = { %s }\nreturn t\n", original,
		 short_timers_lua);
	rehome_write("three-nodes.lua", text);
	ck_assert_msg(rehome_run("up %s/three-nodes.lua %s", rehome_place, options) == 0, "%s",
		      rehome_output);
}

/* Reads a file of /proc/<pid>; returns its length. */
static size_t read_proc(const char *pid, const char *name, char *text, size_t size)
{
	char path[300];
	FILE *f;
	size_t n;

	snprintf(path, sizeof(path), "/proc/%s/%s", pid, name);
	f = fopen(path, "re");
	if (!f)
		return 0;
	n = fread(text, 1, size - 1, f);
	fclose(f);
	text[n] = '\0';
	return n;
}

int rehome_processes(const char *name, const char *argument, pid_t *pid)
{
	DIR *dir = opendir("/proc");
	struct dirent *e;
	int found = 0;

	while (dir && (e = readdir(dir))) {
		static char command[4096], around[1 << 16];
		size_t n, m;
		const char *slash;

		if (e->d_name[0] < '1' || e->d_name[0] > '9')
			continue;
		n = read_proc(e->d_name, "cmdline", command, sizeof(command));
		slash = strrchr(command, '/');
		if (n == 0 || strcmp(slash ? slash + 1 : command, name) != 0)
			continue;
		m = read_proc(e->d_name, "environ", around, sizeof(around));
		if (!memmem(around, m, rehome_place, strlen(rehome_place)) ||
		    (argument && !memmem(command, n, argument, strlen(argument) + 1)))
			continue;
		found++;
		if (pid)
			*pid = (pid_t)atoi(e->d_name);
	}
	if (dir)
		closedir(dir);
	return found;
}

int rehome_programs(const char *name)
{
	return rehome_processes(name, NULL, NULL);
}

int rehome_servers(void)
{
	return rehome_programs("callmanager") + rehome_programs("ctimanager") +
	       rehome_programs("phones");
}

void rehome_tear_down(void)
{
	char path[300];
	DIR *clusters;

	snprintf(path, sizeof(path), "%s/rehome", rehome_place);
	clusters = opendir(path);
	for (const struct dirent *e; clusters && (e = readdir(clusters));)
		if (e->d_name[0] != '.')
			rehome_run("down --discard --cluster '%s'", e->d_name);
	if (clusters)
		closedir(clusters);
	nftw(rehome_place, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}

void rehome_script(const char *functions, const char *text)
{
	char command[2 * PATH_MAX], log[3000] = "";
	FILE *shell;

	rehome_write("functions.sh", functions);
	rehome_write("case.sh", text);
	snprintf(command, sizeof(command),
		 "cd '%s' && program='%s' sh -exc '. ./functions.sh; . ./case.sh' </dev/null >log "
		 "2>&1 || { tail -n 35 log | tail -c 2000; false; }",
		 rehome_place, rehome_program);
	shell = popen(command, "r");
	ck_assert_ptr_nonnull(shell);
	log[fread(log, 1, sizeof(log) - 1, shell)] = '\0';
	ck_assert_msg(pclose(shell) == 0, "%s", log);
}
