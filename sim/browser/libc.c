/* Functions of glibc and Linux that Emscripten lacks. A Worker has its files to itself, so nothing here can race. */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/sendfile.h>
#include <ucontext.h>
#include <unistd.h>

long syscall(long sysno, ...)
{
	(void)sysno;
	errno = ENOSYS;
	return -1;
}

ssize_t sendfile(int out_fd, int in_fd, off_t *offset, size_t count)
{
	return syscall(0, out_fd, in_fd, offset, count);
}

int epoll_ctl(int epfd, int op, int fd, struct epoll_event *event)
{
	return (int)syscall(0, epfd, op, fd, event);
}

int sigqueue(pid_t pid, int sig, const union sigval val)
{
	return (int)syscall(0, pid, sig, val.sival_int);
}

int getcontext(ucontext_t *ucp)
{
	return (int)syscall(0, ucp);
}

int setcontext(const ucontext_t *ucp)
{
	return (int)syscall(0, ucp);
}

int fallocate(int fd, int mode, off_t offset, off_t len)
{
	return (int)syscall(0, fd, mode, offset, len);
}

/* So speech is a tone, as on a machine without espeak-ng. */
int posix_spawnp(pid_t *pid, const char *file, const posix_spawn_file_actions_t *actions,
		 const posix_spawnattr_t *attrp, char *const argv[], char *const envp[])
{
	syscall(0, pid, file, actions, attrp, argv, envp);
	return errno;
}

ssize_t getrandom(void *buffer, size_t length, unsigned flags)
{
	(void)flags;
	return getentropy(buffer, length) < 0 ? -1 : (ssize_t)length;
}

int renameat2(int oldfd, const char *old, int newfd, const char *new, unsigned flags)
{
	if (!flags || faccessat(newfd, new, F_OK, 0) < 0)
		return renameat(oldfd, old, newfd, new);
	errno = EEXIST;
	return -1;
}

int memfd_create(const char *name, unsigned flags)
{
	const int fd = open("/tmp/memfd", O_RDWR | O_CREAT | O_EXCL, 0600);

	(void)name;
	(void)flags;
	unlink("/tmp/memfd");
	return fd;
}

int malloc_trim(size_t pad)
{
	(void)pad;
	return 0;
}
