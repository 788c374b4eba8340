/* rehome: the command. What it can do is in the table of verbs. */
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sdl/view/text.h"
#include "sim/cli/cli.h"
#include "sim/base/table.h"
#include "sim/base/wrap.h"

/* The names of its verbs alone. */
static void name_verbs(struct sim_table *table, enum sim_subject subject)
{
	const char *word = sim_subject_def(subject)->word;
	char names[1000] = "";
	struct sdl_text list = sdl_text_in(names, sizeof(names));
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	for (size_t i = 0; i < n; i++)
		if (verbs[i].subject == subject && (verbs[i].where & (SIM_COMMAND | SIM_HERE)))
			sdl_text_put(&list, "%s%s", *names ? ", " : "", verbs[i].name);
	if (*names)
		sim_table_row(table, "  %s%s\t%s", subject ? word : "VERB",
			      subject ? " NAME VERB" : "", names);
}

/* With a sentence about each verb of the cluster, or with names alone. */
static void help(bool whole)
{
	struct sim_table *t = sim_table_new();
	char *text;
	size_t n;
	FILE *out = open_memstream(&text, &n);

	if (!out)
		abort();
	fputs("rehome: a virtual CallManager cluster, and what happens when parts of it fail\n\n"
	      "usage: rehome [--cluster NAME] VERB ...; rehome VERB --help tells more\n\n"
	      "To begin with:\n"
	      "  rehome up --nodes 3              a cluster with phones and an application's "
	      "devices\n"
	      "  rehome kill ccm1:callmanager     a fault\n"
	      "  rehome status                    who is where now\n"
	      "  rehome console                   the same as a picture, with faults by a click\n"
	      "  rehome lesson                    what happens, and why, by question and answer\n"
	      "  rehome down\n\n"
	      "All verbs",
	      out);
	fputs(whole ? ":\n" : "; rehome help says what they do:\n", out);
	if (whole)
		sim_command_list(t, SIM_ON_CLUSTER);
	for (int subject = SIM_ON_CLUSTER + whole; subject < SIM_SUBJECTS; subject++)
		name_verbs(t, (enum sim_subject)subject);
	sim_table_print(&t, out);
	fputs("\nTargets: ccm1 (the node), ccm1:callmanager, ccm1:ctimanager, app:NAME, phones.\n"
	      "Exit status: 0 passed, 1 failed, 2 usage or input error, 3 unknown.\n",
	      out);
	fclose(out);
	sim_wrap("%s", text);
	free(text);
}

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

/* help VERB is VERB --help. */
static void turn_help(int argc, char **argv)
{
	static char option[] = "--help";

	if (argc < 2 || strcmp(argv[0], "help") != 0)
		return;
	memmove(argv, argv + 1, ((size_t)argc - 1) * sizeof(*argv));
	argv[argc - 1] = option;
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
	}
	turn_help(argc, argv);
	if (argc < 1 || !strcmp(argv[0], "help") || !strcmp(argv[0], "--help")) {
		help(argc > 0);
		return argc < 1 ? SIM_USAGE : 0;
	}
	if (!strcmp(argv[0], "--version")) {
		puts("rehome " REHOME_VERSION);
		return 0;
	}
	if (!strcmp(argv[argc - 1], "--help") && !sim_command_help(argc, argv))
		return 0;
	if (sim_command_parse(&command, argc, argv, &err) < 0) {
		free(command.rest);
		return complain(&err, err.status);
	}
	if (!command.cluster)
		command.cluster = cluster;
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
	char **words = sim_command_unpaste(&n, argv + 1);

	mallopt(M_MMAP_THRESHOLD, MAPPED_FROM);
	status = run(n, words);
	free(words);
	return status;
}
