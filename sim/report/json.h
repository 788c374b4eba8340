/*
 * json.h - writes a large JSON object into an HTML script element.
 *
 * jansson encodes every key and value. Arrays are passed to it in chunks, because a report has
 * millions of values. All functions take ownership of the value.
 */
#ifndef SIM_REPORT_JSON_H
#define SIM_REPORT_JSON_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

struct report_writer {
	FILE *file;
	json_t *chunk; /* unwritten elements of the open array; NULL if none is open */
	bool comma;    /* needed before the next member or chunk */
};

/* key is NULL for the outermost object. */
void report_object(struct report_writer *w, const char *key);
void report_object_end(struct report_writer *w);
void report_member(struct report_writer *w, const char *key, json_t *value);
/* Starts an array member, which extends to the next member or the end of the object. */
void report_array(struct report_writer *w, const char *key);
void report_element(struct report_writer *w, json_t *value);

#endif
