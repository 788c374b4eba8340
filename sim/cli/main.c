/* rehome: the command. What it can do is in the table of verbs. */
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/wrap.h"
#include "sim/cli/cli.h"
#include "sim/tools/relay/relay.h"
#include "sim/verb/hint.h"

static int complain(const struct sim_error *err, int status)
{
	bool whole = fflush(stdout) == 0 && !ferror(stdout);

	if (status && err->text[0])
		fprintf(stderr, "rehome: %s\n", err->text);
	if (whole)
		return status;
	fputs("rehome: not all of the output could be written\n", stderr);
	return status ? status : SIM_UNKNOWN;
}

static int run(int argc, char **argv)
{
	struct sim_command command;
	struct sim_error err = { 0 };
	const char *cluster = NULL;
	int status;

	if (argc > 1 && !strcmp(argv[0], "--cluster")) {
		cluster = argv[1];
		argc -= 2;
		argv += 2;
	} else if (argc > 0 && !strncmp(argv[0], "--cluster=", 10)) {
		cluster = argv[0] + 10;
		argc--;
		argv++;
	}
	if (argc > 0 && !strcmp(argv[0], "--version")) {
		puts("rehome " REHOME_VERSION);
		return 0;
	}
	if (sim_command_wants_help(argc, argv))
		return complain(&err,
				sim_command_help(argc, argv, &err) < 0 || argc < 1 ? SIM_USAGE : 0);
	if (sim_command_parse(&command, argc, argv, &err) < 0) {
		if (!command.verb)
			sim_command_guess_job(&command, argc, argv);
		status = sim_command_as_job(&command, NULL, &err);
		free(command.rest);
		return complain(&err, status);
	}
	if (!command.cluster)
		command.cluster = cluster;
	sim_hint_select(&command);
	if (sim_hint_needs_option()) {
		sim_wrap_edit_stderr(sim_hint_write);
		sim_wrap_stderr();
	}
	status = sim_command_run(&command, &err);
	free(command.rest);
	return complain(&err, status);
}

/* What is as big comes from the kernel each time, zero as it is; else the records of each run in virtual time
 * would be cleared byte by byte, a twelfth of exploration. */
#define MAPPED_FROM (1 << 20)

int main(int argc, char **argv)
{
	int n = argc - 1, status;
	char **words;

	if (argc > 0 && !strcmp(argv[0], SIM_RELAY_PROGRAM))
		return relay_main(argc, argv, sim_command_run);
	sim_wrap_stderr();
	words = sim_command_unpaste(&n, argv + 1);
	mallopt(M_MMAP_THRESHOLD, MAPPED_FROM);
	status = run(n, words);
	free(words);
	return status;
}
