/*
 * rows.h - the most recent rows of the console's ladder.
 *
 * Each class of row has its own ring buffer, so a burst of signals cannot push out the fault that
 * caused it. Event log entries are copied when added and decoded only when they are sent.
 */
#ifndef SIM_CONSOLE_ROWS_H
#define SIM_CONSOLE_ROWS_H

#include <jansson.h>

#include "sdl/record.h"

enum rows_class {
	ROWS_SIGNAL,
	ROWS_DISPLAY, /* what a phone or an application shows its user */
	ROWS_LINK,
	ROWS_FAULT, /* also program starts and exits */
	ROWS_ALARM,
	ROWS_NOTICE, /* informational alarms */
	ROWS_CLASSES
};

struct rows;

struct rows *rows_new(const size_t capacity[ROWS_CLASSES]);
void rows_destroy(struct rows **rows);
void rows_clear(struct rows *rows);

void rows_add(struct rows *rows, enum rows_class class, const struct sdl_record_entry *entry);
/* The number of signals that were overwritten. */
size_t rows_dropped(const struct rows *rows);
/* {"rows": N, "alarms": N}: how many rows of the ladder, and how many alarms, were overwritten. */
json_t *rows_omitted(const struct rows *rows);
/* [[ms, kind, from, to, name, device, text], ...] in time order. */
json_t *rows_json(const struct rows *rows);

/* Values that the rest of a batch (news.h) formats the same way. */
json_t *rows_ms(int64_t ns);
json_t *rows_program(uint8_t node, uint16_t app);
json_t *rows_payload(const struct sdl_record_entry *entry);
const char *rows_link_reason(const struct sdl_record_entry *entry);

#endif
