/* RisPort70: criteria, and the layout of results by node. */
#include "sim/manage/live/ris.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/hash.h"
#include "common/base/xml_text.h"
#include "sim/base/json_text.h"
#include "sim/manage/live/query.h"
#include "sim/manage/live/services.h"

/* ---- criteria ---- */

int ris_number(struct live_request *r, const xmlNode *parent, const char *field, long long *value)
{
	const char *text = envelope_field(parent, field);
	char *end;

	if (!text || !*text)
		return 0;
	errno = 0;
	*value = strtoll(text, &end, 10);
	if (*end || errno || *value < 0)
		return sim_fail(&r->err, SIM_USAGE, "%s is '%.60s', but must be a whole number",
				field, text);
	return 0;
}

json_t *ris_filter(struct live_request *r, const xmlNode *criteria, const char *limit_field)
{
	const char *node = envelope_field(criteria, "NodeName");
	long long limit = 0;
	json_t *filter;

	if (ris_number(r, criteria, limit_field, &limit) < 0)
		return NULL;
	filter = json_pack("{s:I}", "limit", limit && limit < RIS_ROWS_MAX ? limit : RIS_ROWS_MAX);
	if (node && *node)
		json_object_set_new(filter, "node", sim_json_text(node));
	return filter;
}

int ris_filter_choice(struct live_request *r, json_t *filter, const char *key,
		      const xmlNode *criteria, const char *field, const char *const *choices)
{
	int choice = live_choice(r, criteria, field, choices, 0);

	if (choice > 0)
		json_object_set_new(filter, key, json_string(choices[choice]));
	return choice < 0 ? -1 : 0;
}

static void add_items(json_t *items, const char *text, const char *separators)
{
	while (*text) {
		size_t n, next;

		text += strspn(text, " \t\r\n");
		n = next = strcspn(text, separators);
		while (n && strchr(" \t\r\n", text[n - 1]))
			n--;
		if (n)
			json_array_append_new(items, json_stringn(text, n));
		text += next + (text[next] != '\0');
	}
}

json_t *ris_items(const xmlNode *list, const char *field, bool split)
{
	json_t *items = json_array(), *item;
	bool all;
	size_t i;

	for (const xmlNode *e = envelope_child(list, NULL); e; e = envelope_next(e, NULL)) {
		const xmlNode *inner = envelope_child(e, field);

		if (!inner)
			add_items(items, envelope_text(e), split ? "," : "");
		for (; inner; inner = envelope_next(inner, field))
			add_items(items, envelope_text(inner), split ? "," : "");
	}
	all = !json_array_size(items);
	json_array_foreach(items, i, item) all = all || !strcmp(json_string_value(item), "*");
	if (!all)
		return items;
	json_decref(items);
	return NULL;
}

/* ---- results ---- */

struct writer {
	struct live_request *r;
	const struct ris_layout *layout;
	const json_t *rows;
	void *arg;
	const xmlNode *known; /* the client's StateInfo */
	FILE *nodes, *state;
	size_t total;
};

/* StateInfo arrives as escaped XML or, from some clients, as elements. Text that cannot be parsed
 * names no node, so everything is returned. */
static const xmlNode *known_state(const xmlNode *operation, struct envelope *parsed)
{
	const xmlNode *field = envelope_child(operation, "StateInfo");
	const char *text = envelope_token(field);
	char *wrapped;
	size_t size;
	FILE *f;
	bool ok;

	if (!text || !*text)
		return envelope_child(field, "StateInfo");
	f = checked_memstream(&wrapped, &size);
	envelope_begin(f);
	fputs(text, f);
	envelope_end(f);
	fclose(f);
	ok = envelope_parse(parsed, wrapped, size);
	free(wrapped);
	return ok ? parsed->operation : NULL;
}

static bool has_attribute(const xmlNode *element, const char *name, const char *value)
{
	const char *text = envelope_attribute(element, name);

	return text && !strcmp(text, value);
}

static const xmlNode *known_node(const xmlNode *known, const char *name)
{
	const xmlNode *n = envelope_child(known, "Node");

	while (n && !has_attribute(n, "Name", name))
		n = envelope_next(n, "Node");
	return n;
}

/* zeep reads a bare empty element as None, but one with a type as an empty list. Clients of
 * selectCmDeviceExt do not check for None. */
static void put_list(const struct writer *w, FILE *out, const char *name, const char *items)
{
	if (*items)
		fprintf(out, "<ns1:%s>%s</ns1:%s>", name, items, name);
	else if (w->layout->matches_only) /* the type has the name in the singular */
		fprintf(out, "<ns1:%s " LIVE_XMLNS_XSI " xsi:type=\"ns1:ArrayOf%.*s\"/>", name,
			(int)strlen(name) - 1, name);
	else
		live_put(out, name, NULL);
}

static void put_node(const struct writer *w, const char *code, const char *name, bool unchanged,
		     const char *rows)
{
	live_open(w->nodes, "item");
	live_put(w->nodes, "ReturnCode", code);
	live_put(w->nodes, "Name", name);
	live_put_bool(w->nodes, "NoChange", unchanged);
	put_list(w, w->nodes, w->layout->rows, rows);
	live_close(w->nodes, "item");
}

/* The StateId is a hash of the node's rows, so it changes exactly when they do. */
static void write_node(struct writer *w, const json_t *node)
{
	const char *name = sim_json_string(node, "name");
	const xmlNode *known = known_node(w->known, name);
	long long found = live_number(node, "found");
	char started[24], id[24], *rows;
	size_t size, returned = 0, i;
	FILE *f = checked_memstream(&rows, &size);
	const json_t *row;
	bool unchanged;

	json_array_foreach(w->rows, i, row)
	{
		if (strcmp(sim_json_string(row, "node"), name) != 0)
			continue;
		live_open(f, "item");
		w->layout->write_row(w->arg, f, row);
		live_close(f, "item");
		returned++;
	}
	fclose(f);
	snprintf(started, sizeof(started), "%lld", live_number(node, "started"));
	snprintf(id, sizeof(id), "%u", (unsigned)(hash64((uint64_t)found, rows, size) >> 33));
	unchanged = has_attribute(known, "SubsystemStartTime", started) &&
		    has_attribute(known, "StateId", id);
	/* A client that sends StateInfo must learn that a node has lost its last match. */
	if (found || !w->layout->matches_only ||
	    (known && !has_attribute(known, "TotalItemsFound", "0")))
		put_node(w, found ? "Ok" : "NotFound", name, unchanged, unchanged ? "" : rows);
	w->total += unchanged ? 0 : returned;
	fputs("<Node Name=\"", w->state);
	xml_text(w->state, name);
	fprintf(w->state,
		"\" SubsystemStartTime=\"%s\" StateId=\"%s\" TotalItemsFound=\"%lld\" "
		"TotalItemsReturned=\"%zu\"/>",
		started, id, found, returned);
	free(rows);
}

void ris_write(struct live_request *r, const struct ris_layout *layout, const json_t *filter,
	       const json_t *result, void *arg)
{
	const json_t *nodes = json_object_get(result, "nodes"), *node;
	struct writer w = { r, layout, json_object_get(result, "rows"), arg, NULL, NULL, NULL, 0 };
	struct envelope parsed = { 0 };
	size_t nodes_size, state_size, i;
	char *nodes_text, *state;

	w.known = known_state(r->operation, &parsed);
	w.nodes = checked_memstream(&nodes_text, &nodes_size);
	w.state = checked_memstream(&state, &state_size);
	fprintf(w.state, "<StateInfo%s>",
		json_object_get(filter, "node") ? "" : " ClusterWide=\"1\"");
	if (!json_array_size(nodes))
		put_node(&w, "InvalidNodeName", sim_json_string(filter, "node"), false, "");
	json_array_foreach(nodes, i, node)
	{
		if (json_is_true(json_object_get(node, "reachable")))
			write_node(&w, node);
		else
			put_node(&w, "NodeNotResponding", sim_json_string(node, "name"), false, "");
	}
	fputs("</StateInfo>", w.state);
	fclose(w.nodes);
	fclose(w.state);
	live_open(r->out, layout->wrapper);
	live_open(r->out, layout->result);
	live_put_number(r->out, layout->total, (long long)w.total);
	put_list(&w, r->out, layout->nodes, nodes_text);
	live_close(r->out, layout->result);
	live_put(r->out, "StateInfo", state);
	live_close(r->out, layout->wrapper);
	free(nodes_text);
	free(state);
	envelope_free(&parsed);
}

/* ---- the service ---- */

static const struct live_operation operations[] = {
	{ "selectCmDevice", ris_select_devices, MANAGE_MONITOR, NULL },
	{ "selectCmDeviceExt", ris_select_current_devices, MANAGE_MONITOR,
	  "selectCmDeviceResponse" },
	{ "selectCtiItem", ris_select_cti_items, MANAGE_MONITOR, NULL },
	{ 0 },
};

static void handle(struct manage_call *call)
{
	/* Clients match this text, including its spelling. */
	static const struct live_interface risport = {
		.name = "RisPort70",
		.operations = operations,
		.rate = PARAM_DEVICE_QUERIES_PER_MINUTE,
		.rate_fault = "AxisFault: Exceeded allowed rate for Reatime information. "
			      "Current allowed rate for realtime information is",
	};

	live_serve(call, &risport);
}

static const char wsdl[] =
#include "page/manage/live/risport.wsdl.inc"
	;

const struct manage_service live_risport = {
	.path = "/realtimeservice2/services/RISService70",
	.rights = MANAGE_MONITOR,
	.wsdl = wsdl,
	.handle = handle,
};
