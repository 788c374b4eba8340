/* The memory of a class whose students have all taken lesson 1, and still have its page open. */
#include <arpa/inet.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/proc.h"
#include "sim/verify/bench/bench.h"

static char line[1 << 16], token[33], port[6];

/* Sends a request on a new connection, and reads until a line of the response has the text. */
static bool ask(FILE **f, const char *request, const char *body, const char *text)
{
	const uint16_t number = (uint16_t)strtoul(port, NULL, 10);
	const struct sockaddr_in to = { AF_INET, htons(number), { htonl(INADDR_LOOPBACK) }, { 0 } };
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	*f = fdopen(fd, "r");
	if (connect(fd, (const struct sockaddr *)&to, sizeof(to)) == 0)
		dprintf(fd, "%s HTTP/1.0\r\nX-Rehome-Token: %s\r\nContent-Length: %zu\r\n\r\n%s",
			request, token, strlen(body), body);
	while (*f && fgets(line, sizeof(line), *f))
		if (strstr(line, text))
			return true;
	return false;
}

#define SUCCESS	   "\"status\":0"
#define ROUNDS_MAX 100

static bool post(const char *request, const char *body, const char *text)
{
	FILE *f;
	const bool found = ask(&f, request, body, text);

	if (f)
		fclose(f);
	return found;
}

/* Like the page, this lets the simulation run ahead to each question and to the end. The cluster accepts
 * "why" only when the lesson is over. */
static bool take_lesson(FILE **events)
{
	static const char *const answers[] = { "{\"answer\":\"2\"}", "{\"answer\":\"2\"}",
					       "{\"answer\":\"4 2 3 1\"}", NULL };
	const char *const *answer = answers;

	if (!post("POST /lesson", "{\"name\":\"01-callmanager-dies\"}", SUCCESS) ||
	    !ask(events, "GET /events", "", "event: film"))
		return false;
	for (int i = 0; i < ROUNDS_MAX && post("POST /time", "{\"time\":\"ahead\"}", SUCCESS); i++)
		if (*answer)
			answer += post("POST /answer", *answer, SUCCESS);
		else if (post("POST /do", "{\"verb\":\"why\",\"args\":{\"name\":\"ccm1\"}}",
			      SUCCESS))
			return true;
	return false;
}

int bench_row_class(struct bench *bench, struct sim_error *err)
{
	const size_t students = bench->quick ? 3 : 40;
	FILE *files[40 + 1] = { 0 }, **f = files;
	struct bench_samples mib[2] = { 0 }; /* with one student, and with all */
	struct bench_figure *figure;
	struct sim_run_dir dir;
	char code[33], text[40];
	int out[2];
	bool fine;
	pid_t pid;

	if (bench_scratch_dir(&dir, err) < 0 || pipe(out) < 0 || (pid = fork()) < 0)
		return err->status ? -1 : sim_fail(err, SIM_UNKNOWN, "bench: cannot start a class");
	if (!pid) /* exits only if a step fails */
		_exit(prctl(PR_SET_PDEATHSIG, SIGKILL) || dup2(out[1], 1) < 0 || chdir(dir.path) ||
		      execl("/proc/self/exe", "rehome", "class", "--memory", "4096", NULL));
	close(out[1]);
	*f = fdopen(out[0], "r");
	fine = fscanf(*f, "students: http://127.0.0.1:%5[0-9]/#%32s", port, code) == 2;
	for (size_t i = 1; fine && i <= students; i++) {
		snprintf(text, sizeof(text), "{\"name\":\"s%zu\"}", i);
		memcpy(token, code, sizeof(token));
		fine = post("POST /join", text, "\"key\"") &&
		       sscanf(line, "{\"key\":\"%32s", token) == 1 && take_lesson(++f);
		if (i == 1 || i == students)
			bench_sample(&mib[i > 1],
				     sim_proc_tree(pid, sim_proc_proportional_memory) / 0x1p20);
	}
	kill(pid, SIGTERM);
	waitpid(pid, NULL, 0);
	for (f = files; f < files + students + 1 && *f; f++)
		fclose(*f);
	sim_run_dir_remove(&dir);
	if (!fine)
		return sim_fail(err, SIM_FAILED, "bench: the class failed: %.300s", line);
	snprintf(text, sizeof(text), "class.memory.%zu", students);
	figure = bench_figure(&bench->report, text, "MiB", BENCH_LOWER, &mib[1]);
	mib[0].values[0] *= (double)students;
	bench_yardstick(figure, "a separate class for each student", &mib[0]);
	bench_aim(figure, "2 048");
	return 0;
}
