/* rehome cdr: the call detail records, and where their files are. */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sim/base/csv.h"
#include "sim/base/json_text.h"
#include "sim/base/table.h"
#include "sim/host/cdr.h"
#include "sim/host/host_private.h"
#include "sim/host/process_types.h"
#include "sim/state/calls.h"
#include "sim/state/effects.h"
#include "sim/state/explain.h"
#include "sim/verb/show/cdr.h"
#include "sim/verb/verb.h"

static json_t *record_json(const struct sim_topology *topology, char *const *c)
{
	static const struct {
		const char *key;
		enum cdr_column column;
	} texts[] = { { "calling", CDR_callingPartyNumber },
		      { "original_called", CDR_originalCalledPartyNumber },
		      { "final_called", CDR_finalCalledPartyNumber },
		      { "calling_device", CDR_origDeviceName },
		      { "called_device", CDR_destDeviceName } };
	const size_t node = strtoul(c[CDR_origNodeId], NULL, 10);
	const char *cause =
		c[*c[CDR_origCause_value] != '0' ? CDR_origCause_value : CDR_destCause_value];
	json_t *record = json_pack(
		"{s:o, s:o, s:I, s:I, s:I}", "call",
		json_sprintf("%lu|%lu", strtoul(c[CDR_globalCallID_callManagerId], NULL, 10),
			     strtoul(c[CDR_pkid], NULL, 16)),
		"node",
		sim_json_text(node - 1 < topology->nodes_n ? topology->nodes[node - 1].name : ""),
		"time", strtoll(c[CDR_dateTimeOrigination], NULL, 10), "seconds",
		strtoll(c[CDR_duration], NULL, 10), "cause", strtoll(cause, NULL, 10));

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		json_object_set_new(record, texts[i].key, sim_json_text(c[texts[i].column]));
	return record;
}

json_t *sim_cdr_json(struct sim_host *host)
{
	json_t *records = json_array();
	const char *why;
	struct csv csv;
	char *text;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	sim_cdr_print(host, f);
	if (fclose(f) != 0 || !(f = fmemopen(text, size, "r")))
		abort();
	csv_open(&csv, f);
	csv_widen(&csv);
	while (csv_read(&csv, &why) > 0)
		if (csv.rows > 2 && csv.n == CDR_COLUMNS)
			json_array_append_new(records,
					      record_json(host->options.topology, csv.cells));
	csv_close(&csv);
	fclose(f);
	free(text);
	return records;
}

static void add_row(struct sim_table *t, const json_t *r)
{
	const json_int_t s = json_integer_value(json_object_get(r, "time")) % 86400;
	const json_int_t code = json_integer_value(json_object_get(r, "cause"));
	char cause[24] = "split";

	if (code != 393216)
		snprintf(cause, sizeof(cause), "%lld", code);
	sim_table_row(t, "%02lld:%02lld:%02lld\t%s\t%s\t%s\t%lld\t%s\t%s\t%s", s / 3600,
		      s / 60 % 60, s % 60, sim_json_string(r, "calling"),
		      sim_json_string(r, "original_called"), sim_json_string(r, "final_called"),
		      json_integer_value(json_object_get(r, "seconds")), cause,
		      sim_json_string(r, "node"), sim_json_string(r, "call"));
}

static void print_records(struct sim_call *call)
{
	struct sim_table *t = sim_table_new();
	json_t *records = sim_cdr_json(call->host);

	sim_table_row(t, "UTC\tCALLING\tCALLED\tFINAL\tSECONDS\tCAUSE\tNODE\tCALL");
	for (size_t i = 0; i < json_array_size(records); i++)
		add_row(t, json_array_get(records, i));
	json_decref(records);
	sim_table_print(&t, call->out);
	if (!call->host->cdr->files)
		fputs("No records yet. A record is written when its call ends. Calls of less than\n"
		      "a second also need CDR Log Calls with Zero Duration Flag.\n",
		      call->out);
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

/* Why a fault has kept the call from having a record; "" if none has. */
static struct state_text no_record(const struct cluster_state *state, const struct call *c)
{
	struct state_text why = { "" };

	if (c->unrecorded_at)
		snprintf(why.text, sizeof(why.text),
			 c->unrecorded > 1 ? "%.40s went down (%u records)" : "%.40s went down",
			 state_node_name(state, c->unrecorded_at).text, c->unrecorded);
	else if (c->steps && c->steps->note->kind == NOTED(NO_SERVICE))
		strcpy(why.text, "the phone was not registered");
	else if (srst_is_router((unsigned)(c->gci >> 32)))
		strcpy(why.text, "an SRST router handled it");
	return why;
}

/* Whether the caller's node has ended without a record in its memory. */
static bool is_unaccounted(const struct call *c)
{
	for (const struct call_step *s = c->steps; s && !c->unrecorded_at; s = s->next)
		if (s->note->kind == NOTED(NODE_ENDED) && s->note->nodes >> (c->gci >> 32) % 64 & 1)
			return true;
	return false;
}

static void print_unrecorded(struct sim_call *call)
{
	bool unsure = false;
	const struct effects *effects = effects_of(call->host, false);
	const struct cluster_state *state = effects_state(effects);
	const int64_t day_ns = sim_host_is_virtual(call->host) ? sim_host_day_ns(call->host)
							       : sim_record_epoch_ns();
	struct sim_table *t = NULL;
	size_t lost = 0;

	for (unsigned i = 1; i <= state->calls->made; i++) {
		const struct call *c = calls_numbered(state->calls, i);
		const int64_t s = c ? (day_ns + (c->unrecorded ? c->unrecorded_ns : c->began_ns)) /
						  1000000000 % 86400
				    : 0;
		char id[24] = "-";

		unsure |= c && !c->trial && is_unaccounted(c);
		if (!c || c->trial || (!*c->dialed && !c->answered) || !*no_record(state, c).text)
			continue;
		if (!lost++)
			sim_table_row(t = sim_table_new(),
				      "UTC\tCALLING\tCALLED\tCALL\tNO RECORD BECAUSE");
		if (c->gci)
			snprintf(id, sizeof(id), "%u|%u", (unsigned)(c->gci >> 32),
				 (unsigned)c->gci);
		sim_table_row(t, "%02d:%02d:%02d\t%s\t%s\t%s\t%s", (int)(s / 3600),
			      (int)(s / 60 % 60), (int)(s % 60), c->calling, c->dialed, id,
			      no_record(state, c).text);
	}
	if (t) {
		fputc('\n', call->out);
		sim_table_print(&t, call->out);
		fputc('\n', call->out);
	}
	for (size_t node = 1; node <= call->host->options.topology->nodes_n; node++)
		lost += call->host->cdr->nodes[node].lost;
	if (state->calls->dropped || effects_incomplete(effects))
		fputs("Other calls may lack a record: not all calls of this run are still known.\n",
		      call->out);
	else if (unsure)
		fputs("Calls that began while records were off may also lack one, and are not "
		      "listed.\n",
		      call->out);
	else if (!lost)
		fputs("No call has lost its record to a fault.\n", call->out);
}

static bool is_enabled(const struct sim_host *host)
{
	struct param_set params;

	for (uint8_t node = 1; node <= (uint8_t)host->options.topology->nodes_n; node++) {
		sim_host_params(host, node, &params);
		if (params.value[PARAM_CDR_ENABLED] || host->cdr->nodes[node].records)
			return true;
	}
	return false;
}

int sim_do_cdr(struct sim_call *call)
{
	if (call->args[0] && call->args[1])
		return sim_fail(call->err, SIM_USAGE, "cdr: give either --csv or --json");
	if (call->args[0]) {
		sim_cdr_print(call->host, call->out);
	} else if (call->args[1]) {
		sim_json_print(call->out, json_pack("{s:o}", "records", sim_cdr_json(call->host)));
	} else if (!is_enabled(call->host)) {
		fputs("No node writes call detail records. To switch them on, run:\n"
		      "rehome admin change parameter callmanager 'CDR Enabled Flag' --value "
		      "True\n",
		      call->out);
	} else {
		print_records(call);
		print_unrecorded(call);
		print_files(call);
	}
	return 0;
}
