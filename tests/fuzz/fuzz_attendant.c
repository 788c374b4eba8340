/* What a page asks of the attendant's program: what is taken can be sent. */
#include <stdlib.h>

#include "sim/apps/attendant/state.h"
#include "tests/fuzz/input.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	json_t *request = json_loadb((const char *)data, size, 0, NULL);
	uint8_t bytes[SIM_APP_COMMAND_MAX];
	char why[200] = "";
	AppCommand m;

	if (attendant_command(request, &m, why, sizeof(why))) {
		if (sdl_pack(SIG_AppCommand, &m, bytes, sizeof(bytes)) < 0)
			abort();
	} else if (!*why) {
		abort();
	}
	json_decref(request);
	return 0;
}
