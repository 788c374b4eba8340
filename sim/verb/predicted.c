/* The `predicted` command, which sim/watch/watch_predicted.c checks later from the event log. */
#include "sim/verb/predicted.h"

#include <string.h>

#include "common/log/counter.h"
#include "sdl/view/text.h"

/* "count PROGRAM COUNTER..." must be read now, because the log has no counters. */
static int note_counters(struct sim_call *call, const char *what)
{
	char words[SIM_NOTE_SIZE], values[SIM_NOTE_SIZE] = "", *rest = words;
	struct sdl_text text = sdl_text_in(values, sizeof(values));
	const struct sim_program *program;
	struct sdl_program *running;

	snprintf(words, sizeof(words), "%s", what);
	program = sim_host_program(call->host, strsep(&rest, " "));
	running = program ? sim_host_running(call->host, program) : NULL;
	if (!running)
		return sim_fail(call->err, SIM_USAGE, "predicted: %s is not a running program",
				words);
	while (rest) {
		const char *name = strsep(&rest, " ");
		enum counter_id id = 0;

		while (id < COUNTER_COUNT && strcmp(counter_def(id)->name, name) != 0)
			id++;
		if (id == COUNTER_COUNT)
			return sim_fail(call->err, SIM_USAGE, "predicted: there is no counter '%s'",
					name);
		sdl_text_put(&text, " %s=%lld", name, (long long)sdl_program_counter(running, id));
	}
	sim_host_note(call->host, "predicted %s saw %s%s", call->args[0], words, values);
	return 0;
}

int sim_do_predicted(struct sim_call *call)
{
	if (!strncmp(call->args[1], "count ", 6))
		return note_counters(call, call->args[1] + 6);
	sim_host_note(call->host, "predicted %s %s", call->args[0], call->args[1]);
	return 0;
}
