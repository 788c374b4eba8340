/* Scenario files, as far as the check goes that precedes every run: nothing is started. */
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/script/warnings/account.h"
#include "sim/script/script.h"
#include "tests/fuzz/input.h"

/* The pass over the text that a run makes for its warnings. */
static void survey(const uint8_t *data, size_t size)
{
	struct engine *e = calloc(1, sizeof(*e));
	char *text = calloc(size + 1, 1);

	if (!e || !text)
		abort();
	*e = (struct engine){ .mode = ENGINE_RUN, .source = text, .lines_n = 1 };
	for (size_t i = 0; i < size; i++)
		e->lines_n += (text[i] = (char)data[i]) == '\n';
	account_begin(e);
	account_free(e);
	free(text);
	free(e);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct sim_run *run = calloc(1, sizeof *run);
	struct sim_error err = { 0 };
	char path[64];
	int fd = memfd_create("scenario", 0);

	if (!run || fd < 0 || write(fd, data, size) != (ssize_t)size)
		abort();
	snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	if (sim_scenario_check(run, path, &err) && !err.text[0])
		abort(); /* refused without a word */
	survey(data, size);
	sim_run_free(run);
	free(run);
	close(fd);
	return 0;
}
