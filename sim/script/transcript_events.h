/* transcript_events.h - the events that a transcript shows. */
#ifndef SIM_SCRIPT_TRANSCRIPT_EVENTS_H
#define SIM_SCRIPT_TRANSCRIPT_EVENTS_H

#include <stdio.h>

#include "sim/state/history.h"

/* Signals that follow each other within this time count as simultaneous. */
#define TRANSCRIPT_MOMENT_NS INT64_C(20000000)

/* Prints a line for each event of a phone or application, from that position of the history on. */
void transcript_events_print(const struct sim_history *history, size_t from,
			     const struct sim_topology *topology, FILE *out);
/* When a phone or application last began to receive audio, from that position on; 0 = never. */
int64_t transcript_events_reception_ns(const struct sim_history *history, size_t from);
/* Prints " field=value" to a FILE, unless it is only an identifier: for sdl_fields_each(). */
void transcript_field(void *arg, const char *field, const char *text);

#endif
