#include "tests/lib/audit.h"

#include <check.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/lib/db_admin.h"

void audit_set_up(void)
{
	rehome_set_up();
	ck_assert_int_eq(chdir(rehome_place), 0);
}

void audit_topology(const char *fields)
{
	char text[4000];

	snprintf(text, sizeof(text), "return {\n%s\n}\n", fields);
	rehome_write("lab.lua", text);
}

void audit_lab(const char *fields)
{
	audit_topology(fields);
	ck_assert_msg(rehome_here("admin create lab.db --topology lab.lua") == 0, "%.2000s",
		      rehome_output);
}

static void assert_verdict(const json_t *result, int status)
{
	static const char *const verdicts[] = { "passed", "failed", "", "unknown" };
	const bool critical = audit_member(result, "findings", "severity", "critical");

	ck_assert_int_eq(audit_number(result, "exit_status"), status);
	ck_assert_str_eq(audit_text(result, "verdict"), verdicts[status]);
	if (json_object_get(result, "baseline") || *audit_text(result, "fail_on"))
		return;
	ck_assert_int_eq(audit_size(result, "losses") > 0, status == 1);
	ck_assert_msg(critical == (status == 1), "the severities contradict this: %.500s",
		      audit_text(result, "summary"));
}

static bool is_expected(int actual, int status)
{
	if (status == AUDIT_ANY_VERDICT)
		return actual == 0 || actual == 1 || actual == 3;
	if (status == AUDIT_NO_LOSS)
		return actual == 0 || actual == 3;
	return actual == status;
}

const json_t *audit_json(int status, const char *options)
{
	static json_t *result;
	const int actual = rehome_run("audit --json %s", options);

	ck_assert_msg(is_expected(actual, status), "audit %s: %.3000s", options, rehome_output);
	json_decref(result);
	result = json_loads(rehome_output, 0, NULL);
	ck_assert_msg(result != NULL, "not JSON: %.2000s", rehome_output);
	assert_verdict(result, actual);
	AUDIT_EACH (finding, result, "findings") {
		ck_assert_msg(audit_size(finding, "cucm"), "%s names no menu",
			      audit_text(finding, "kind"));
		AUDIT_EACH (command, finding, "commands")
			db_admin_assert_names(json_string_value(command));
		/* A type or column that menu.c lacks appears under its own, lowercase name. */
		AUDIT_EACH (place, finding, "cucm") {
			const char *text = json_string_value(place), *field = strstr(text, ": ");

			ck_assert_msg(isupper(*text) && (!field || isupper(field[2])),
				      "no label: %s", text);
		}
	}
	return result;
}

const json_t *audit_element(const json_t *object, const char *array, const char *key,
			    const char *text)
{
	AUDIT_EACH (element, object, array)
		if (audit_is(element, key, text))
			return element;
	ck_abort_msg("%s has no element whose %s is %s", array, key, text);
	return NULL;
}

void audit_assert(const json_t *object, const char *key, const char *expected)
{
	char *text = json_dumps(json_object_get(object, key), JSON_COMPACT | JSON_ENCODE_ANY);

	ck_assert_msg(text != NULL, "there is no member %s", key);
	for (char *c = text; (c = strchr(c, '"'));)
		*c = '\'';
	ck_assert_msg(!strcmp(text, expected), "%s is %.1500s, not %s", key, text, expected);
	free(text);
}
