/* Functions of glibc and Linux that Emscripten lacks. A Worker has its files to itself, so nothing here can race. */
#include <errno.h>
#include <fcntl.h>
#include <spawn.h>
#include <stdio.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/sendfile.h>
#include <ucontext.h>
#include <unistd.h>

long syscall(long number, ...)
{
	(void)number;
	errno = ENOSYS;
	return -1;
}

ssize_t sendfile(int to, int from, off_t *offset, size_t count)
{
	return syscall(0, to, from, offset, count);
}

int epoll_ctl(int set, int operation, int fd, struct epoll_event *event)
{
	return (int)syscall(0, set, operation, fd, event);
}

int getcontext(ucontext_t *context)
{
	return (int)syscall(0, context);
}

int setcontext(const ucontext_t *context)
{
	return (int)syscall(0, context);
}

int fallocate(int fd, int mode, off_t offset, off_t size)
{
	return (int)syscall(0, fd, mode, offset, size);
}

/* So speech is a tone, as on a machine without espeak-ng. */
int posix_spawnp(pid_t *child, const char *program, const posix_spawn_file_actions_t *actions,
		 const posix_spawnattr_t *attributes, char *const argv[], char *const envp[])
{
	syscall(0, child, program, actions, attributes, argv, envp);
	return errno;
}

ssize_t getrandom(void *bytes, size_t size, unsigned flags)
{
	(void)flags;
	return getentropy(bytes, size) < 0 ? -1 : (ssize_t)size;
}

int renameat2(int from_folder, const char *from, int to_folder, const char *to, unsigned flags)
{
	if (!flags || faccessat(to_folder, to, F_OK, 0) < 0)
		return renameat(from_folder, from, to_folder, to);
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
