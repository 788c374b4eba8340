/* The first line of a relay's client, and its commands. */
#include <stdlib.h>
#include <string.h>

#include "sim/tools/relay/relay.h"
#include "tests/fuzz/input.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct sim_error err;
	struct relay_command command;
	json_t *hello = relay_read_hello((const char *)data, size, &err);

	if (hello && strchr(json_string_value(json_object_get(hello, "name")), '/'))
		abort();
	json_decref(hello);
	if (relay_read_command(&command, (const char *)data, size, "own", &err) == 0)
		for (unsigned i = 0; i < sim_verb_args(command.parsed.verb); i++)
			if (command.parsed.verb->args[i].type == SIM_ARG_FILE &&
			    command.parsed.args[i] && strcmp(command.parsed.args[i], "own") != 0)
				abort();
	relay_command_free(&command);
	return 0;
}
