#include "sim/manage/axl/axl.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/sql/sql.h"
#include "common/sql/sql_guard.h"
#include "sim/base/blank.h"
#include "sim/base/sql.h"
#include "sim/manage/axl/throttle.h"
#include "sim/manage/axl/work.h"

#define TAG_SIZE 129 /* Informix's names have at most 128 bytes */
#define LETTERS	 "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_"

struct result {
	struct axl_rows rows;
	char (*tags)[TAG_SIZE];
};

/* "(count) 1" becomes "count". Other characters that XML names may not have become underscores. */
static void make_tag(char tag[TAG_SIZE], const char *name)
{
	size_t n = 0;
	const char *end = name + strlen(name);

	if (*name == '(' && strchr(name, ')'))
		end = strchr(++name, ')');
	if (!strspn(name, LETTERS))
		tag[n++] = '_';
	for (; name < end && n < TAG_SIZE - 1; name++)
		if (strchr(LETTERS "0123456789.-", *name))
			tag[n++] = *name;
		else if (!n || tag[n - 1] != '_')
			tag[n++] = '_';
	tag[n] = '\0';
}

static bool put_row(void *arg, const char *const *names, const char *const *values, int n)
{
	struct result *result = arg;
	FILE *out = result->rows.request->out;

	if (!result->tags) {
		result->tags = checked_calloc((size_t)n, sizeof(*result->tags));
		for (int i = 0; i < n; i++)
			make_tag(result->tags[i], names[i]);
	}
	fputs("<row>", out);
	for (int i = 0; i < n; i++)
		envelope_put(out, result->tags[i], values[i]);
	fputs("</row>", out);
	return axl_rows_add(&result->rows);
}

int axl_prepare_tables(struct axl_request *request, const char *sql)
{
	const struct manage_options *o = request->call->options;
	struct sim_error err;

	if (strcasestr(sql, SIM_SQL_LIVE) &&
	    sim_sql_registrations(request->call->db, o->ask(o->arg, SIM_SQL_REQUEST), &err))
		return axl_fault(request, AXL_GENERAL, "%s", err.text);
	return 0;
}

static void finish(struct axl_request *request, char *statement)
{
	struct axl_work w = { .request = request, .admin = request->call->admin };
	char text[SQL_WARNING_SIZE];

	if (!request->failed && sql_warning(request->call->db, statement, text))
		admin_warn(w.admin, "%s", text);
	axl_send_warnings(&w);
	axl_finish(&w, 0);
	free(statement);
}

/* Returns the text to free, or NULL after a fault. */
static char *statement_of(struct axl_request *request)
{
	const xmlNode *sql = envelope_child(request->operation, "sql");

	if (sql)
		return sim_blank_normalized(envelope_text(sql), SIM_SYNTAX_SQL);
	axl_fault(request, AXL_INVALID, "%s needs the element sql.", request->name);
	return NULL;
}

static void fault(struct axl_request *request, const struct sql_guarded *run,
		  const struct db_error *err)
{
	if (run->code)
		axl_fault(request, run->code, "%s", err->text);
	else
		axl_database_fault(request, err);
}

static void query(struct axl_request *request)
{
	char *statement = statement_of(request);
	struct result result = { 0 };
	struct sql_guarded run = {
		.statement = statement,
		.timeout_ms = param_value(request->call->params, PARAM_AXL_QUERY_TIMEOUT),
		.row = put_row,
		.arg = &result,
	};
	struct db_error err;

	if (!statement)
		return;
	axl_rows_begin(&result.rows, request);
	if (!axl_prepare_tables(request, statement) &&
	    sql_run_guarded(request->call->db, &run, &err) < 0)
		fault(request, &run, &err);
	axl_rows_end(&result.rows);
	free(result.tags);
	finish(request, statement);
}

static int change_rows(struct manage_call *call, void *run, struct db_error *err)
{
	return sql_run_guarded(call->db, run, err);
}

static void update(struct axl_request *request)
{
	char *statement = statement_of(request);
	struct sql_guarded run = {
		.statement = statement,
		.timeout_ms = param_value(request->call->params, PARAM_AXL_UPDATE_TIMEOUT),
	};
	struct db_error err;

	if (!statement)
		return;
	if (!axl_prepare_tables(request, statement) &&
	    manage_write(request->call, change_rows, &run, &err) < 0)
		fault(request, &run, &err);
	else if (!request->failed)
		envelope_put_number(request->out, "rowsUpdated", run.changed);
	finish(request, statement);
}

static const struct axl_operation *find(struct axl_request *request)
{
	static const struct axl_operation querying = { .run = query },
					  updating = { .run = update, .writes = true };

	if (!strcmp(request->name, "executeSQLQuery"))
		return &querying;
	return strcmp(request->name, "executeSQLUpdate") == 0 ? &updating : NULL;
}

const struct axl_family axl_sql_family = { .find = find };
