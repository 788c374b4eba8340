/* Jansson as the static analyzer of scripts/lint sees it. The analyzer follows a limited number of
 * paths through a function, and each inline change of a reference count would triple them. */
#include_next <jansson.h>

#ifndef TESTS_ANALYZER_JANSSON_H
#define TESTS_ANALYZER_JANSSON_H

static inline json_t *analyzer_json_incref(json_t *json)
{
	return json;
}

void analyzer_json_decref(json_t *json);

#define json_incref analyzer_json_incref
#define json_decref analyzer_json_decref
/* These take a reference, and are otherwise the same. */
#define json_object_set	  json_object_set_new
#define json_array_append json_array_append_new

#endif
