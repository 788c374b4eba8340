/* rehome cdr: the call detail records, and where their files are. */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/csv.h"
#include "sim/base/table.h"
#include "sim/host/cdr.h"
#include "sim/host/host_private.h"
#include "sim/verb/verb.h"

static void add_row(struct sim_table *t, const struct sim_topology *topology, char *const *c)
{
	const unsigned long s = strtoul(c[CDR_dateTimeOrigination], NULL, 10) % 86400;
	const size_t node = strtoul(c[CDR_origNodeId], NULL, 10);
	const char *cause =
		c[*c[CDR_origCause_value] != '0' ? CDR_origCause_value : CDR_destCause_value];

	sim_table_row(t, "%02lu:%02lu:%02lu\t%s\t%s\t%s\t%s\t%s\t%s\t%s|%lu", s / 3600, s / 60 % 60,
		      s % 60, c[CDR_callingPartyNumber], c[CDR_originalCalledPartyNumber],
		      c[CDR_finalCalledPartyNumber], c[CDR_duration], cause,
		      node - 1 < topology->nodes_n ? topology->nodes[node - 1].name : "",
		      c[CDR_globalCallID_callManagerId], strtoul(c[CDR_pkid], NULL, 16));
}

static void print_records(struct sim_call *call)
{
	struct sim_table *t = sim_table_new();
	const char *why;
	struct csv csv;
	char *text;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	sim_cdr_print(call->host, f);
	if (fclose(f) != 0 || !(f = fmemopen(text, size, "r")))
		abort();
	sim_table_row(t, "UTC\tCALLING\tCALLED\tFINAL\tSECONDS\tCAUSE\tNODE\tCALL");
	csv_open(&csv, f);
	csv_widen(&csv);
	while (csv_read(&csv, &why) > 0)
		if (csv.rows > 2 && csv.n == CDR_COLUMNS)
			add_row(t, call->host->options.topology, csv.cells);
	sim_table_print(&t, call->out);
	if (!call->host->cdr->files)
		fputs("No records yet. A CallManager reads CDR Enabled Flag when it starts.\n",
		      call->out);
	csv_close(&csv);
	fclose(f);
	free(text);
}

static void print_files(struct sim_call *call)
{
	const struct sim_host *host = call->host;

	for (size_t node = 1; node <= host->options.topology->nodes_n; node++) {
		const struct sim_cdr_node *n = &host->cdr->nodes[node];
		const char *name = host->options.topology->nodes[node - 1].name;

		if (n->open || n->waiting)
			fprintf(call->out, "Files on %s: %d open, %u waiting for the publisher.\n",
				name, n->open != NULL, n->waiting);
		if (n->lost)
			fprintf(call->out, "Records that %s could not write: %zu (%s).\n", name,
				n->lost, strerror(n->error));
	}
	if (sim_host_is_virtual(host))
		fputs("The run's bundle will have the publisher's files in " CDR_REPOSITORY ".\n",
		      call->out);
	else
		fprintf(call->out, "The publisher's files: %s/" CDR_REPOSITORY "\n",
			host->options.dir);
}

static bool is_enabled(const struct sim_host *host)
{
	struct param_set params;

	for (uint8_t node = 1; node <= host->options.topology->nodes_n; node++) {
		sim_host_params(host, node, &params);
		if (params.value[PARAM_CDR_ENABLED] || host->cdr->nodes[node].records)
			return true;
	}
	return false;
}

int sim_do_cdr(struct sim_call *call)
{
	if (call->args[0]) {
		sim_cdr_print(call->host, call->out);
	} else if (!is_enabled(call->host)) {
		fputs("No node writes call detail records. Run this, then restart the nodes:\n"
		      "rehome admin change parameter callmanager 'CDR Enabled Flag' --paramvalue "
		      "True\n",
		      call->out);
	} else {
		print_records(call);
		print_files(call);
	}
	return 0;
}
