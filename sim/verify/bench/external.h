/* external.h - an application in a separate process that answers each command line with a number. */
#ifndef SIM_TOOLS_BENCH_EXTERNAL_H
#define SIM_TOOLS_BENCH_EXTERNAL_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

#include "sim/base/error.h"

struct bench_external {
	pid_t pid;  /* 0 = not running */
	int socket; /* its standard input and output */
};

/* Searches PATH and then sbin, which the PATH of an ordinary user lacks. */
bool bench_find_program(const char *name, char path[PATH_MAX]);
bool bench_find_chromium(char path[PATH_MAX]);
/* A shell command that runs it as $0. Its sandbox needs rights that containers rarely give, and the
 * pages are our own. */
#define BENCH_CHROMIUM                                                                             \
	"\"$0\" --headless --no-sandbox --disable-gpu --disable-dev-shm-usage "                    \
	"--disable-background-networking --disable-component-update --no-first-run "               \
	"'--host-resolver-rules=MAP * ~NOTFOUND' --window-size=1366,650"
/* Writes the source to path and runs the compiler. Returns BENCH_SKIPPED, with *err unchanged, if
 * that is not in PATH. */
int bench_external_compile(const char *source, const char *path, char **argv,
			   struct sim_error *err);
int bench_external_start(struct bench_external *app, char **argv, struct sim_error *err);
/* Sends a command line, which may be "", and returns the next number that it prints, or -1. */
double bench_external_ask(struct bench_external *app, const char *command, struct sim_error *err);
void bench_external_stop(struct bench_external *app);
/* Runs a command that prints little, and adds the seconds that it took. */
struct bench_samples;
int bench_time_command(char **argv, struct bench_samples *seconds, struct sim_error *err);

#endif
