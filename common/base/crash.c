#include "common/base/crash.h"

#include <errno.h>
#include <execinfo.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FRAMES_MAX 64
#define STACK_SIZE 65536 /* of its own: the crash may be that the other one is full */

static const char *told_name;
static char own_stack[STACK_SIZE];

static void put(const char *text)
{
	if (write(STDERR_FILENO, text, strlen(text)) < 0)
		return; /* nobody listens */
}

static void blame_memory(int error)
{
	if (error != ENOMEM)
		return;
	put(told_name ? told_name : "libcti");
	put(": out of memory\n");
}

static void on_crash(int number)
{
	const int error = errno;
	const char *what = sigdescr_np(number);
	void *frames[FRAMES_MAX];
	int n;

	blame_memory(error);
	put(told_name);
	put(": ");
	put(what ? what : "a signal");
	put("; its stack, innermost first:\n");
	n = backtrace(frames, FRAMES_MAX);
	backtrace_symbols_fd(frames, n, STDERR_FILENO);
	raise(number); /* the handler is gone: now it ends */
}

void crash_tell(const char *name)
{
	static const int numbers[] = { SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT };
	const stack_t stack = { .ss_sp = own_stack, .ss_size = sizeof(own_stack) };
	struct sigaction a = { .sa_handler = on_crash,
			       .sa_flags = (int)(SA_RESETHAND | SA_ONSTACK | SA_NODEFER) };
	struct sigaction present;
	stack_t present_stack;
	void *frame;

	told_name = name;
	if (sigaltstack(NULL, &present_stack) == 0 && (present_stack.ss_flags & SS_DISABLE))
		sigaltstack(&stack, NULL);
	/* The unwinder is loaded at its first use, which cannot be in a handler. */
	backtrace(&frame, 1);
	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (sigaction(numbers[i], NULL, &present) == 0 && present.sa_handler == SIG_DFL)
			sigaction(numbers[i], &a, NULL);
}

void crash_out_of_memory(void)
{
	blame_memory(ENOMEM);
	errno = 0; /* the handlers need not repeat it */
	abort();
}

static atomic_int watchers;

static void on_memory_crash(int number)
{
	blame_memory(errno);
	signal(number, SIG_DFL); /* an application's later handler may have called this one */
	raise(number);
}

static void replace_handlers(void (*old)(int), void (*new)(int))
{
	static const int numbers[] = { SIGSEGV, SIGABRT };
	const struct sigaction a = { .sa_handler = new,
				     .sa_flags = (int)(SA_RESETHAND | SA_NODEFER) };
	struct sigaction present;

	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (sigaction(numbers[i], NULL, &present) == 0 && present.sa_handler == old)
			sigaction(numbers[i], &a, NULL);
}

void crash_watch_memory(void)
{
	if (watchers++ == 0)
		replace_handlers(SIG_DFL, on_memory_crash);
}

void crash_unwatch_memory(void)
{
	if (--watchers == 0)
		replace_handlers(on_memory_crash, SIG_DFL);
}
