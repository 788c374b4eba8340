/* The bridge's part in an inspection; see sim/host/inspection.h. */
#include "sim/tools/bridge/bridge.h"

#include <linux/sockios.h>
#include <string.h>
#include <sys/ioctl.h>

#include "sim/host/inspection.h"

static bool has_unread_output(const struct bridge *b)
{
	int bytes = 0;

	/* The first is for a socket, and the second for a pipe. */
	if (ioctl(fileno(b->out), SIOCOUTQ, &bytes) < 0)
		ioctl(fileno(b->out), FIONREAD, &bytes);
	return bytes > 0;
}

void bridge_inspect(struct bridge *b)
{
	json_t *answer;

	b->inspected = !b->inspected;
	if (b->inspected) {
		bridge_put(b, json_pack("{s:s}", "event", "Inspect"));
		return;
	}
	answer = json_pack("{s:b}", "unread", has_unread_output(b));
	sim_inspect_answer(b->run_dir, answer);
	json_decref(answer);
}

bool bridge_take_inspection(struct bridge *b, const json_t *line)
{
	const char *request = json_string_value(json_object_get(line, "request"));

	if (!request || strcmp(request, "Inspection") != 0)
		return false;
	if (b->inspected)
		sim_inspect_answer(b->run_dir, line);
	b->inspected = false;
	return true;
}
