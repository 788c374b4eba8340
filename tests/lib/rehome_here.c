/* Runs a command line of rehome in the test's own process. */
#include <check.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/cli/cli.h"
#include "tests/lib/rehome.h"

static int run(int argc, char **argv, struct sim_error *err)
{
	struct sim_command command;
	int status;

	if (sim_command_wants_help(argc, argv))
		return sim_command_help(argc, argv, err) < 0 ? SIM_USAGE : 0;
	if (sim_command_parse(&command, argc, argv, err) < 0)
		status = err->status;
	else
		status = sim_command_run(&command, err);
	free(command.rest);
	return status;
}

static void redirect(int out, int errors)
{
	fflush(NULL);
	if (dup2(out, STDOUT_FILENO) < 0 || dup2(errors, STDERR_FILENO) < 0)
		abort();
}

int rehome_here(const char *format, ...)
{
	const int out = dup(STDOUT_FILENO), errors = dup(STDERR_FILENO);
	const int capture = memfd_create("output", MFD_CLOEXEC);
	struct sim_error err = { 0 };
	char line[4096], *argv[40];
	va_list args;
	ssize_t n;
	int status;

	va_start(args, format);
	vsnprintf(line, sizeof(line), format, args);
	va_end(args);
	ck_assert(out >= 0 && errors >= 0 && capture >= 0);
	redirect(capture, capture);
	status = run(rehome_split(line, argv) - 1, argv + 1, &err);
	if (status && err.text[0])
		printf("rehome: %s\n", err.text);
	redirect(out, errors);
	n = pread(capture, rehome_output, REHOME_OUTPUT - 1, 0);
	ck_assert_int_ge(n, 0);
	rehome_output[n] = '\0';
	close(capture);
	close(errors);
	close(out);
	return status;
}
