#include "sim/base/fork.h"

#include <errno.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/error.h"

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

int sim_fork_start(struct sim_fork *copy, int (*run)(void *arg), void *arg)
{
	const pid_t parent = getpid(), pid = fork();

	if (pid) {
		copy->pid = pid;
		return pid < 0 ? -1 : 0;
	}
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) < 0 || getppid() != parent)
		_exit(SIM_UNKNOWN);
	_exit(run(arg));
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
