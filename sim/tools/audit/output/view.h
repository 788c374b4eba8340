/* view.h - reading the result of an audit, and the sentences that the terminal and the page share. */
#ifndef SIM_AUDIT_VIEW_H
#define SIM_AUDIT_VIEW_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/* Declares `item` for each element of the array, or of the one that is member `key` of `object`.
 * `break` does not leave the loop. */
#define AUDIT_EACH_OF(item, array)                                                                 \
	for (size_t item##_index = 0; item##_index < json_array_size(array); item##_index++)       \
		for (const json_t *(item) = json_array_get(array, item##_index); (item);           \
		     (item) = NULL)
#define AUDIT_EACH(item, object, key) AUDIT_EACH_OF (item, json_object_get(object, key))

/* A member of an object; "" or 0 if it is absent or null. */
const char *audit_text(const json_t *object, const char *key);
long long audit_number(const json_t *object, const char *key);
size_t audit_size(const json_t *object, const char *key);
bool audit_is(const json_t *object, const char *key, const char *text);
/* Whether an array of strings has that one. */
bool audit_lists(const json_t *array, const char *text);
bool audit_flag(const json_t *object, const char *key);
/* The first element of an array member whose `key` is `text`, or NULL. */
const json_t *audit_member(const json_t *object, const char *array, const char *key,
			   const char *text);
/* The healthy state for 0, and then the failures. */
const json_t *audit_state_at(const json_t *result, size_t number);
/* open_memstream that does not fail. */
FILE *audit_text_open(char **text, size_t *size);

/* "A, B and 7 more", for an array of strings. The caller frees it. */
char *audit_join(const json_t *list, size_t max);
char *audit_names(const json_t *object, const char *key, size_t max);

/* The verdict's color: "passed", "failed", or "warning" for a pass that needs attention. */
const char *audit_tone(const json_t *result);
/* "3 findings.", in a buffer of this size. */
#define AUDIT_TALLY_SIZE 160
const char *audit_tally(const json_t *result, char *text);

/* "Checks: 31 passed, 4 failed, 6 not checked in full.", in a buffer of the same size. */
const char *audit_check_tally(const json_t *result, char *text);
/* "critical, emergency calls" */
const char *audit_decision_label(const json_t *decision, char *text);
/* The finding that an element of a decision's `findings` or `consequences` refers to. */
const json_t *audit_finding_at(const json_t *result, const json_t *index);

/* The symbol for the result of a cell of the survival table. */
const char *audit_cell_symbol(const json_t *cell);
/* The table's headings and a row's cells, with the verdict as the last. The caller releases them. */
json_t *audit_table_heads(const json_t *table);
json_t *audit_table_cells(const json_t *row);

struct audit_view {
	/* Receives one sentence. label is its topic, or "" if that is the same as before. */
	void (*line)(void *arg, const char *label, const char *text, bool bad);
	void *arg;
	size_t names_max; /* in a list of devices */
	size_t lines_max; /* about applications or calls */
};

/* Consecutive sentences under one label. After the first `max`, audit_topic_end gives their number. */
struct audit_topic {
	const struct audit_view *view;
	const char *label;
	size_t max, n;
};
void audit_say(struct audit_topic *t, bool bad, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void audit_topic_end(struct audit_topic *t);

/* view_outage.c: the sites; a state's phones in SRST and recovery times; and a step of --maintenance, or
 * NULL. */
void audit_view_sites(const struct audit_view *v, const json_t *result);
void audit_view_outage(const struct audit_view *v, const json_t *state);
void audit_view_step(const struct audit_view *v, const json_t *step);
/* For each type of fault, the pool that takes longest to recover in full. */
void audit_view_longest_recoveries(const struct audit_view *v, const json_t *result);
/* Whether connected calls survive. Gateways that behave alike share a sentence. */
void audit_view_gateways(const struct audit_view *v, const json_t *result);

/* Describes the healthy cluster or a failure; the applications and assumptions; and the calls to route
 * points whose applications fail. */
void audit_view_failure(const struct audit_view *v, const json_t *failure);
void audit_view_assumptions(const struct audit_view *v, const json_t *result);
/* What was not checked, and what no simulation can check. */
void audit_view_limits(const struct audit_view *v, const json_t *result);
/* What fails an audit with a baseline. */
void audit_view_new_losses(const struct audit_view *v, const json_t *result);
/* The findings of the baseline that are gone. */
void audit_view_baseline(const struct audit_view *v, const json_t *result);
void audit_view_application_failures(const struct audit_view *v, const json_t *result);

#endif
