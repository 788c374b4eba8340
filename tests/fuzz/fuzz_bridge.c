/* Lines that an application in another language sends to rehome app-bridge. */
#include <stdlib.h>
#include <string.h>

#include "ctimanager/client/client.h"
#include "sim/tools/bridge/bridge.h"
#include "sim/tools/bridge/hosts.h"
#include "tests/fuzz/input.h"

static void drop(void *arg, const struct sdl_envelope *e)
{
	(void)arg;
	(void)e;
}

static void read_as_aliases(const uint8_t *data, size_t size)
{
	char *aliases = strndup((const char *)data, size), target[BRIDGE_HOST_SIZE];
	struct sim_error err;

	if (bridge_unalias(aliases, "a", target, &err) == 0 && (!*target || strpbrk(target, "=,")))
		abort();
	free(aliases);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct cti_app app = { .name = "fuzz" };
	struct bridge b = { .out = fopen("/dev/null", "w"), .asked = json_object() };

	if (!b.out)
		abort();
	read_as_aliases(data, size);
	b.remote = size % 2 ? 0xc0000201 : 0;
	b.cti = cti_new(&app);
	cti_set_post(b.cti, drop, NULL);
	while (size) {
		const uint8_t *end = memchr(data, '\n', size);
		size_t len = end ? (size_t)(end - data) : size;

		bridge_request(&b, (const char *)data, len);
		data += len + (end != NULL);
		size -= len + (end != NULL);
	}
	json_decref(b.asked);
	cti_destroy(&b.cti);
	fclose(b.out);
	return 0;
}
