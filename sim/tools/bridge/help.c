/* What `rehome app-bridge --help` adds to the verb's own. */
#include "sim/tools/bridge/bridge.h"
#include "sim/base/table.h"

void bridge_help(FILE *out)
{
	struct sim_table *t = sim_table_new();
	json_t *example =
		json_pack("{s:s, s:i, s:s, s:s, s:[s, s]}", "request", "ProviderOpen", "id", 1,
			  "user", "ivr", "password", "ivr", "ctimanagers", "ccm1", "ccm2");
	char takes[300];
	const char *name;

	fputs("\nEach request is one line of JSON, for example:\n  ", out);
	json_dumpf(example, out, JSON_COMPACT);
	json_decref(example);
	fputs("\nThe bridge replies with a Response event that has the same id. Each event is one "
	      "line.\n"
	      "Hyphenated names (line-open, device-handle) also work. Fields in brackets are "
	      "optional.\n\n",
	      out);
	sim_table_row(t, "REQUEST\tFIELDS");
	for (size_t i = 0; (name = bridge_request_at(i, takes, sizeof(takes))); i++)
		sim_table_row(t, "%s\t%s", name, takes);
	sim_table_print(&t, out);
}
