/*
 * Fails each allocation of a libcti session in turn, including those of libzmq and protobuf-c and the
 * creation of threads. A session opens a provider, a device and a line, and closes them.
 *
 * Build: cc -D_GNU_SOURCE allocations.c -lcti
 * Usage: allocations CLUSTER USER PASSWORD DEVICE NUMBER STEP
 * For an encrypted connection, set KEY and KEYS as in struct cti_provider and struct cti_options.
 * Only each STEP-th allocation is tried; with a negative STEP, all later ones fail too. Prints the
 * number of sessions by outcome. The exit status is 1 if one stalled or ended without a reason.
 */
#include <cti.h>
#include <dlfcn.h>
#include <errno.h>
#include <gnu/libc-version.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#define STALL_S 60
/* AddressSanitizer allocates before it is initialized. */
#define EARLY __attribute__((no_sanitize_address))

enum { WORKED, REFUSED = 10, NOT_REACHED, SAID, SILENT, STALLED };

static atomic_long count;
static long fail_at, step;
static char **args;
static int outcome = REFUSED;

/* NOLINTBEGIN(clang-diagnostic-reserved-identifier): the names of glibc and the sanitizer */
__attribute__((weak)) void *__interceptor_malloc(size_t size);

/* AddressSanitizer does not survive a failure while it sets up a new thread. */
EARLY static bool fails(void)
{
	const long n = fail_at && (!__interceptor_malloc || gettid() == getpid()) ? ++count : -1;

	if (n != fail_at && (step > 0 || n < fail_at))
		return false;
	errno = ENOMEM;
	return true;
}

#define REPLACE(name, parameters, ...)                                                             \
	void *__libc_##name parameters;                                                            \
	__attribute__((weak)) void *__interceptor_##name parameters;                               \
	EARLY void *name parameters                                                                \
	{                                                                                          \
		if (fails())                                                                       \
			return NULL;                                                               \
		return (__interceptor_##name ? __interceptor_##name : __libc_##name)(__VA_ARGS__); \
	}
REPLACE(malloc, (size_t size), size)
REPLACE(calloc, (size_t nmemb, size_t size), nmemb, size)
REPLACE(realloc, (void *ptr, size_t size), ptr, size)

__attribute__((weak)) __typeof__(pthread_create) __interceptor_pthread_create;
__attribute__((weak)) __typeof__(posix_memalign) __interceptor_posix_memalign;
/* NOLINTEND(clang-diagnostic-reserved-identifier) */
#define NEXT(name)                                                                                 \
	(__interceptor_##name ? __interceptor_##name : (__typeof__(&(name)))dlsym(RTLD_NEXT, #name))

int pthread_create(pthread_t *thread, const pthread_attr_t *attr, void *(*routine)(void *),
		   void *arg)
{
	return fails() ? EAGAIN : NEXT(pthread_create)(thread, attr, routine, arg);
}

int posix_memalign(void **ptr, size_t alignment, size_t size)
{
	return fails() ? ENOMEM : NEXT(posix_memalign)(ptr, alignment, size);
}

static void on_event(struct cti *cti, const struct cti_event *e)
{
	int rc = 0;

	if (e->kind == CTI_PROVIDER_CLOSED || (e->kind == CTI_RESPONSE && e->result))
		rc = -1;
	else if (e->kind == CTI_PROVIDER_OPEN_COMPLETED)
		rc = cti_device_open(cti, e->provider, args[4], NULL);
	else if (e->kind == CTI_RESPONSE && !strcmp(e->request, "DeviceOpen"))
		rc = cti_line_open(cti, e->device_handle, args[5], false);
	else if (e->kind == CTI_RESPONSE && !strcmp(e->request, "LineOpen"))
		outcome = WORKED, rc = cti_provider_close(cti, e->provider);
	if (rc < 0)
		cti_end(cti, 0);
}

static int session(void)
{
	const struct cti_app app = { .on_event = on_event };
	const struct cti_options options = { .cluster = (uint8_t)strtol(args[1], NULL, 10),
					     .keys = getenv("KEYS") };
	const struct cti_provider provider = { .ctimanagers = { 1 },
					       .user = args[2],
					       .password = args[3],
					       .retry_s = 1,
					       .connect_timeout_s = 1,
					       .key = getenv("KEY") };
	char why[200];
	struct cti *cti = cti_open(&app, &options, why, sizeof(why));

	if (cti && cti_provider_open(cti, &provider, NULL) >= 0)
		while (cti_dispatch(cti))
			poll(&(struct pollfd){ .fd = cti_fd(cti), .events = POLLIN }, 1, -1);
	cti_close(&cti);
	return count < fail_at ? NOT_REACHED : outcome;
}

static int trial(long n)
{
	char said[4000] = "";
	FILE *output = tmpfile();
	int status;
	pid_t pid;

	fflush(stdout);
	pid = output ? fork() : -1;
	if (pid == 0) {
		dup2(fileno(output), STDERR_FILENO);
		alarm(STALL_S);
		fail_at = n;
		_exit(session());
	}
	if (pid < 0 || waitpid(pid, &status, 0) < 0 ||
	    pread(fileno(output), said, sizeof(said) - 1, 0) < 0)
		exit(2);
	fclose(output);
	if (WIFEXITED(status) && (!WEXITSTATUS(status) || WEXITSTATUS(status) == REFUSED ||
				  WEXITSTATUS(status) == NOT_REACHED))
		return WEXITSTATUS(status);
	if (WIFSIGNALED(status) && WTERMSIG(status) != SIGALRM && strcasestr(said, "out of memory"))
		return SAID;
	/* libzmq's threads block all signals, and the abort() of this glibc then runs no handler. */
	if (strverscmp(gnu_get_libc_version(), "2.41") >= 0 && WIFSIGNALED(status) &&
	    WTERMSIG(status) == SIGABRT &&
	    (strstr(said, "std::bad_alloc") || strstr(said, strerror(ENOMEM)) ||
	     strstr(said, "session_base.cpp")))
		return SAID;
	printf("allocation %ld: status %#x: %s\n", n, (unsigned)status, said);
	return WIFSIGNALED(status) && WTERMSIG(status) == SIGALRM ? STALLED : SILENT;
}

int main(int argc, char **argv)
{
	int sessions[STALLED + 1] = { 0 };

	if (argc != 7)
		return 2;
	args = argv;
	step = strtol(argv[6], NULL, 10);
	setrlimit(RLIMIT_CORE, &(struct rlimit){ 0 });
	for (long n = 1; step && sessions[NOT_REACHED] < 3; n += labs(step))
		sessions[trial(n)]++;
	printf("%d worked, %d returned an error, %d reported the lack of memory, "
	       "%d ended without a reason, %d stalled\n",
	       sessions[WORKED], sessions[REFUSED], sessions[SAID], sessions[SILENT],
	       sessions[STALLED]);
	return sessions[SILENT] || sessions[STALLED] || !sessions[SAID];
}
