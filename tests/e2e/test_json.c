/* What is read from the command line, as JSON. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/db/db.h"
#include "sim/base/sql.h"
#include "sim/host/host.h"

static void done(const char *line)
{
	ck_assert_msg(rehome_run("%s", line) == 0, "%s: %s", line, rehome_output);
}

/* "0.name": the name of the first. */
static const json_t *at(const json_t *value, const char *path)
{
	while (*path) {
		char key[40];
		size_t n = strcspn(path, ".");

		snprintf(key, sizeof(key), "%.*s", (int)n, path);
		value = json_is_array(value) ? json_array_get(value, strtoul(key, NULL, 10))
					     : json_object_get(value, key);
		path += n + (path[n] == '.');
	}
	return value;
}

static const struct {
	const char *line, *path, *value;
} reads[] = {
	{ "applications", "0.user", "\"ivr\"" },
	{ "applications", "0.ctimanagers", "[\"ccm2\",\"ccm1\"]" },
	{ "alarms", "0.severity", "6" },
	{ "alarms", "0.parameters.NodeID", "\"ccm1\"" },
	{ "trace", "0.program", "\"ccm1:callmanager\"" },
	{ "process", "ctimanager.0", "\"LinkAdmin\"" },
	{ "process StationD", "states.1.name", "\"registered\"" },
	{ "process StationD", "rows.0.to.0", "\"unregistering\"" },
	{ "mutants", "0.seeds", "2000" },
	{ "lesson", "1.clause", "\"CMF-01\"" },
	{ "why SEP000000000001", "processes.0.process", "\"StationD\"" },
	{ "why SEP000000000001", "calls", "[]" },
	{ "why ivr", "processes", "[]" },
	{ "sql 'select 7 as n, 1.5 as x, null as nothing, name, name from processnode'", "1",
	  "{\"n\":7,\"x\":1.5,\"nothing\":null,\"name\":\"ccm1\",\"name_2\":\"ccm1\"}" },
	{ "sql 'select name from device where 1 = 2'", "", "[]" },
	{ "sql \"update device set description = 'a' || char(10, 34) || x'ff'\"", "rows", "13" },
	{ "sql 'select description from device'", "0.description", "\"a\\n\\\"\\uFFFD\"" },
	{ "platform ccm1 'run sql select 7 as n'", "0.n", "7" },
	{ "platform ccm1 'show perf list classes'", "0", "\"==>list classes :\"" },
};

START_TEST(what_is_read_is_one_document_of_json_with_values_by_name)
{
	done("start-app ivr --ctimanagers ccm2,ccm1");
	for (size_t i = 0; i < sizeof(reads) / sizeof(reads[0]); i++) {
		json_t *all;
		char *value;

		ck_assert_msg(rehome_run("%s --json", reads[i].line) == 0, "%s: %s", reads[i].line,
			      rehome_output);
		all = json_loads(rehome_output, 0, NULL);
		ck_assert_msg(all != NULL, "%s: no JSON: %.3000s", reads[i].line, rehome_output);
		value = json_dumps(at(all, reads[i].path),
				   JSON_ENCODE_ANY | JSON_COMPACT | JSON_ENSURE_ASCII);
		ck_assert_msg(value && !strcmp(value, reads[i].value), "%s: %s is %s in %.3000s",
			      reads[i].line, reads[i].path, value ? value : "missing",
			      rehome_output);
		free(value);
		json_decref(all);
	}
	/* Which of them comes first is chance. */
	ck_assert_int_eq(rehome_run("alarms --json"), 0);
	rehome_says("\"name\": \"SDLLinkISV\"");
}
END_TEST

/* Names for columns of one head are looked for once, not in every row: that would take minutes. */
START_TEST(a_thousand_columns_of_one_head_are_soon_named)
{
	char statement[3000] = "select 1", *text = NULL;
	struct sim_error err = { 0 };
	struct db_error e;
	struct db *db;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	const clock_t begin = clock();

	for (int i = 1; i < 1000; i++)
		strcat(statement, ",1");
	strcat(statement, " from typemodel a, typemodel b limit 500");
	ck_assert_int_eq(db_memory(&db, &e), 0);
	ck_assert_msg(sim_sql(db, statement, true, out, &err) == 0, "%s", err.text);
	fclose(out);
	ck_assert_ptr_nonnull(strstr(text, "_1000\": 1}\n]"));
	ck_assert_int_lt((clock() - begin) / CLOCKS_PER_SEC, 10);
	free(text);
	db_close(&db);
}
END_TEST

START_TEST(a_trace_is_an_object_a_line_with_its_columns)
{
	bool registered = false;
	char *rest = rehome_output, *line;

	done("trace ccm1:callmanager --json");
	while ((line = strsep(&rest, "\n")) && *line) {
		json_t *entry = json_loads(line, 0, NULL);
		const char *signal = json_string_value(json_object_get(entry, "signal"));

		ck_assert_msg(json_is_string(json_object_get(entry, "type")), "%s", line);
		if (signal && !strcmp(signal, "StationRegister"))
			registered = !strncmp(json_string_value(json_object_get(entry, "to")),
					      "StationInit(1,100,", 18);
		json_decref(entry);
	}
	ck_assert(registered);
}
END_TEST

START_TEST(what_fails_says_why_and_prints_no_json)
{
	ck_assert_int_eq(rehome_run("sql 'select nothing from device' --json"), 2);
	ck_assert_ptr_null(strpbrk(rehome_output, "[{"));
	ck_assert_int_eq(rehome_run("why nonsense --json"), 2);
	ck_assert_ptr_null(strpbrk(rehome_output, "[{"));
	ck_assert_int_eq(rehome_run("platform ccm1 'show nonsense' --json"), 2);
	ck_assert_ptr_null(strpbrk(rehome_output, "[{"));
	ck_assert_int_eq(rehome_run("process StationD --dot --json"), 2);
	rehome_says("cannot be combined");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up_cluster, rehome_tear_down)
	const struct suite_case cases[] = {
		CASE(what_is_read_is_one_document_of_json_with_values_by_name),
		SUITE_CASE(a_thousand_columns_of_one_head_are_soon_named),
		CASE(a_trace_is_an_object_a_line_with_its_columns),
		CASE(what_fails_says_why_and_prints_no_json),
	};

	return suite_main(argc, argv, "e2e/test_json", cases, sizeof(cases) / sizeof(cases[0]));
}
