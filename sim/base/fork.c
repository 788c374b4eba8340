#include "sim/base/fork.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/error.h"

#define TEXT_SIZE (16u << 20)

struct sim_unused sim_fork_unused;

void *sim_shared_new(size_t size)
{
	void *shared = mmap(NULL, size, PROT_READ | PROT_WRITE,
			    MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

	return shared == MAP_FAILED ? NULL : shared;
}

void sim_shared_free(void *shared, size_t size)
{
	munmap(shared, size);
}

/* Returns 1 in the copy. */
static int split(struct sim_fork *copy)
{
	const pid_t parent = getpid(), pid = fork();

	if (pid) {
		copy->pid = pid;
		return pid < 0 ? -1 : 0;
	}
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) < 0 || getppid() != parent)
		_exit(SIM_UNKNOWN);
	return 1;
}

int sim_fork_start(struct sim_fork *copy, int (*run)(void *arg), void *arg)
{
	const int result = split(copy);

	if (result == 1)
		_exit(run(arg));
	return result;
}

void sim_fork_aside(struct sim_fork *copy, char *(*run)(void *arg), void *arg)
{
	*copy = (struct sim_fork){ .pid = -1, .text = sim_shared_new(TEXT_SIZE) };
	if (copy->text && split(copy) == 1)
		_exit(snprintf(copy->text, TEXT_SIZE, "%s", run(arg)) < 0);
}

char *sim_fork_collect(struct sim_fork *copy, bool canceled)
{
	char *text;

	if (copy->pid > 0 && !canceled && !sim_fork_has_ended(copy))
		return NULL;
	if (copy->pid > 0)
		sim_fork_cancel(copy);
	text = checked_strdup(copy->text ? copy->text : "");
	sim_shared_free(copy->text, copy->text ? TEXT_SIZE : 0);
	return text;
}

int sim_fork_wait(struct sim_fork *copy)
{
	int status = 0;

	while (waitpid(copy->pid, &status, 0) < 0)
		if (errno != EINTR)
			return -1;
	copy->signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
	copy->status = WEXITSTATUS(status);
	return 0;
}

bool sim_fork_has_ended(const struct sim_fork *copy)
{
	siginfo_t info = { 0 };

	return waitid(P_PID, (id_t)copy->pid, &info, WEXITED | WNOHANG | WNOWAIT) < 0 ||
	       info.si_pid;
}

void sim_fork_cancel(struct sim_fork *copy)
{
	kill(copy->pid, SIGKILL);
	sim_fork_wait(copy);
}
