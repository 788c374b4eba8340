/* What `rehome app-bridge --help` adds to the verb's own. */
#include "sim/tools/bridge/bridge.h"
#include "sim/base/table.h"

void bridge_help(FILE *out)
{
	struct sim_table *t = sim_table_new();
	char takes[300];
	const char *name;

	fputs("\nA request is a line, as\n"
	      "  "
	      "{\"request\":\"ProviderOpen\",\"id\":1,\"user\":\"ivr\",\"password\":\"ivr\","
	      "\"ctimanagers\":"
	      "[\"ccm1\",\"ccm2\"]}\n"
	      "and is answered by an event Response with its id; events are lines, too.\n\n",
	      out);
	sim_table_row(t, "REQUEST\tTAKES");
	for (size_t i = 0; (name = bridge_request_at(i, takes, sizeof(takes))); i++)
		sim_table_row(t, "%s\t%s", name, takes);
	sim_table_print(&t, out);
}
