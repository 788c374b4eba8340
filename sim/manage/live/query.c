#include "sim/manage/live/query.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/e164.h"
#include "sim/base/json_text.h"
#include "sim/base/selection.h"
#include "sim/verb/control.h"

/* Names have no characters that JSON escapes, but each has two escaped quotes and a comma. */
#define BATCH_BYTES    (SIM_CONTROL_MAX / 2)
#define BYTES_PER_NAME 5
#define COLUMNS_MAX    4

#define NUMBER E164_SQL_PLAIN("n.dnorpattern")
#define LINES_SQL                                                                                  \
	"SELECT d.name, " NUMBER                                                                   \
	", p.name FROM numplan n JOIN devicenumplanmap m ON m.fknumplan = n.pkid" LIVE_LINE_DEVICE \
	" LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition"

long long live_number(const json_t *object, const char *key)
{
	return json_integer_value(json_object_get(object, key));
}

static json_t *ask_once(struct manage_call *call, const char *table, const json_t *filter,
			struct sim_error *err)
{
	char *text = json_dumps(filter, JSON_COMPACT);
	json_t *args = json_pack("{s:s, s:s}", "table", table, "filter", text);
	json_t *result;
	char *output;

	free(text);
	if (json_dumpb(args, NULL, 0, JSON_COMPACT) > SIM_CONTROL_MAX - 256) {
		json_decref(args);
		sim_fail(err, SIM_USAGE, "the selection is too long; split the request");
		return NULL;
	}
	output = manage_command(call, "live", args, err);
	result = output ? json_loads(output, 0, NULL) : NULL;
	if (output && !result)
		sim_fail(err, SIM_FAILED, "the supervisor's response is not valid JSON");
	free(output);
	return result;
}

static void merge(json_t *all, json_t *part)
{
	json_t *node;
	size_t i;

	json_array_extend(json_object_get(all, "rows"), json_object_get(part, "rows"));
	json_array_foreach(json_object_get(all, "nodes"), i, node)
	{
		const json_t *same = json_array_get(json_object_get(part, "nodes"), i);

		json_object_set_new(
			node, "found",
			json_integer(live_number(node, "found") + live_number(same, "found")));
	}
	json_decref(part);
}

/* The batches select disjoint sets of devices, and share the limit. */
static json_t *ask_in_batches(struct manage_call *call, json_t *filter,
			      const struct sim_selection *s, struct sim_error *err)
{
	long long limit = json_object_get(filter, "limit") ? live_number(filter, "limit") : -1;
	json_t *all = NULL;
	size_t next = 0;

	do {
		json_t *names = json_array(), *part;

		for (size_t i = 0; !all && i < s->patterns_n; i++)
			json_array_append_new(names, sim_json_text(s->patterns[i]));
		for (size_t bytes = 0; next < s->names_n && bytes < BATCH_BYTES; next++) {
			json_array_append_new(names, sim_json_text(s->names[next]));
			bytes += strlen(s->names[next]) + BYTES_PER_NAME;
		}
		json_object_set_new(filter, "names", names);
		part = ask_once(call, "devices", filter, err);
		if (!part) {
			json_decref(all);
			return NULL;
		}
		if (limit >= 0) {
			limit -= (long long)json_array_size(json_object_get(part, "rows"));
			json_object_set_new(filter, "limit", json_integer(limit));
		}
		if (all)
			merge(all, part);
		else
			all = part;
	} while (next < s->names_n);
	return all;
}

json_t *live_ask(struct manage_call *call, const char *table, json_t *filter, struct sim_error *err)
{
	json_t *names = json_incref(json_object_get(filter, "names"));
	struct sim_selection s = { 0 };
	json_t *result = NULL;

	json_object_set_new(filter, "from", json_integer(call->options->node));
	if (!names || strcmp(table, "devices") != 0)
		result = ask_once(call, table, filter, err);
	else if (sim_selection_read(&s, names, err) == 0)
		result = ask_in_batches(call, filter, &s, err);
	sim_selection_free(&s);
	json_decref(names);
	json_decref(filter);
	return result;
}

int live_each_row(struct manage_call *call, const char *sql, const char *parameter, live_row *each,
		  void *arg, struct sim_error *err)
{
	sqlite3_stmt *statement = NULL;
	int rc = sqlite3_prepare_v2(db_sqlite(call->db), sql, -1, &statement, NULL);
	struct db_error e = { 0 };

	if (statement && parameter)
		sqlite3_bind_text(statement, 1, parameter, -1, SQLITE_STATIC);
	while (statement && (rc = sqlite3_step(statement)) == SQLITE_ROW) {
		const char *columns[COLUMNS_MAX];

		for (int i = 0; i < COLUMNS_MAX; i++) {
			const char *text = i < sqlite3_column_count(statement)
						   ? (const char *)sqlite3_column_text(statement, i)
						   : NULL;

			columns[i] = text ? text : "";
		}
		each(arg, columns);
	}
	if (rc != SQLITE_DONE)
		db_last_error(call->db, "Reading the devices", &e);
	sqlite3_finalize(statement);
	return rc == SQLITE_DONE ? 0 : sim_fail(err, SIM_FAILED, "%s", e.text);
}

int live_each_line(struct manage_call *call, const char *number, live_row *each, void *arg,
		   struct sim_error *err)
{
	return live_each_row(
		call, number ? LINES_SQL " WHERE " E164_SQL_SAME("n.dnorpattern", "?1") : LINES_SQL,
		number, each, arg, err);
}
