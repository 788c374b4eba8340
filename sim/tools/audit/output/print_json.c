/* Prints the result as JSON. A failure in the result has only the calls that change. Readers expect all
 * calls in each, so the others are added here, as long as the output stays within reason. */
#include "sim/tools/audit/audit.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/tools/audit/output/view.h"

#define CALLS_MAX     1000000 /* in all failures of one kind */
#define WAY_CALLS_MAX 20000   /* the same for gateways and far ends */
#define LISTS	      3

static const char *const lists[LISTS] = { "route_points", "hunt_pilots", "dial" };

/* Prints an object that has members, without its closing brace. */
static void put_open(const json_t *object, size_t flags)
{
	char *text = checked_pointer(json_dumps(object, flags));

	fwrite(text, 1, strlen(text) - strlen(flags ? "\n}" : "}"), stdout);
	free(text);
}

static bool is_same_call(const json_t *call, const json_t *other)
{
	static const char *const keys[] = { "site", "number", "partition", "device", "hunt_list" };

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		if (!audit_is(call, keys[i], audit_text(other, keys[i])))
			return false;
	return true;
}

/* Both lists are in the same order. `texts` has the elements of `healthy`, which may be NULL. */
static void put_calls(const char *key, const json_t *changes, const json_t *healthy,
		      char *const *texts)
{
	size_t next = 0;

	printf(",\n    \"%s\": [", key);
	for (size_t i = 0; i < json_array_size(healthy ? healthy : changes); i++) {
		const json_t *change = json_array_get(changes, next);

		fputs(i ? ",\n      " : "\n      ", stdout);
		if (change && (!healthy || is_same_call(change, json_array_get(healthy, i))))
			json_dumpf(json_array_get(changes, next++), stdout, 0);
		else
			fputs(texts[i], stdout);
	}
	putchar(']');
}

static bool fits(const json_t *kinds, const json_t *failure, size_t calls)
{
	const bool is_way = audit_is(failure, "kind", "gateway") ||
			    audit_is(failure, "kind", "far_end") ||
			    audit_is(failure, "kind", "media_resource");

	return (size_t)audit_number(kinds, audit_text(failure, "kind")) * calls <=
	       (is_way ? WAY_CALLS_MAX : CALLS_MAX);
}

static void put_failure(const json_t *failure, const json_t *healthy, char **const texts[LISTS])
{
	json_t *rest = json_copy((json_t *)(uintptr_t)failure);

	for (size_t k = 0; k < LISTS; k++)
		json_object_del(rest, lists[k]);
	json_object_set_new(rest, "changes_only", json_boolean(!healthy));
	put_open(rest, 0);
	for (size_t k = 0; k < LISTS; k++)
		put_calls(lists[k], json_object_get(failure, lists[k]),
			  json_object_get(healthy, lists[k]), texts[k]);
	putchar('}');
	json_decref(rest);
}

void audit_print_json(const json_t *result)
{
	const json_t *healthy = json_object_get(result, "healthy");
	json_t *rest = json_copy((json_t *)(uintptr_t)result), *kinds = json_object();
	char **texts[LISTS];
	size_t calls = 0;

	for (size_t k = 0; k < LISTS; k++) {
		calls += audit_size(healthy, lists[k]);
		texts[k] =
			(char **)checked_calloc(audit_size(healthy, lists[k]) + 1, sizeof(char *));
		AUDIT_EACH (call, healthy, lists[k])
			texts[k][call_index] = json_dumps(call, 0);
	}
	AUDIT_EACH (f, result, "failures")
		json_object_set_new(kinds, audit_text(f, "kind"),
				    json_integer(audit_number(kinds, audit_text(f, "kind")) + 1));
	json_object_del(rest, "failures");
	put_open(rest, JSON_INDENT(2));
	fputs(",\n  \"failures\": [", stdout);
	AUDIT_EACH (f, result, "failures") {
		fputs(f_index ? ",\n    " : "\n    ", stdout);
		put_failure(f, fits(kinds, f, calls) ? healthy : NULL, texts);
	}
	puts("\n  ]\n}");
	for (size_t k = 0; k < LISTS; k++) {
		for (char **text = texts[k]; *text; text++)
			free(*text);
		free((void *)texts[k]);
	}
	json_decref(kinds);
	json_decref(rest);
}
