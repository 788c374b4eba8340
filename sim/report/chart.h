/*
 * chart.h - the number of devices in service over time, per node, and the faults. chart.js draws it
 * for the report and the console.
 *
 * A device counts once, at its state_server() (sim/state/state.h).
 *
 * Entries are added as they are read, so the chart outlasts an event log that wraps. Its size is
 * bounded: old samples are merged, and the lowest total of each merged interval is kept.
 */
#ifndef SIM_REPORT_CHART_H
#define SIM_REPORT_CHART_H

#include <jansson.h>
#include <stdbool.h>

#include "sdl/record.h"

#define REPORT_CHART_SAMPLES_MAX 4096
#define REPORT_CHART_FAULTS_MAX	 1000 /* the latest ones */

struct report_chart;

struct report_chart *report_chart_new(void);
void report_chart_destroy(struct report_chart **chart);

void report_chart_add(struct report_chart *chart, const struct sdl_record_entry *entry);
/* Adds a fault that is not in the event log. */
void report_chart_fault(struct report_chart *chart, int64_t at_ns, const char *text);
/* Names a program, in case its start is no longer in the event log. */
void report_chart_program(struct report_chart *chart, uint8_t node, uint16_t app, const char *name);

/* Entries were overwritten before they were read, so the counts may be wrong. */
void report_chart_lose(struct report_chart *chart);
/* After such a loss, starts again from the output of `status --json`, requested at asked_ns. */
void report_chart_recover(struct report_chart *chart, const json_t *status, int64_t asked_ns);

/* The text and time of the fault that is `back` places before the latest one, or NULL. */
const char *report_chart_fault_at(const struct report_chart *chart, size_t back, int64_t *at_ns);

/* Whether anything has changed since the previous call. */
bool report_chart_changed(struct report_chart *chart);

/* Times are milliseconds since zero_ns. The caller owns the result.
 *
 *	{ "nodes": [[number, name]], "samples": [[time, a count for each of the nodes]],
 *	  "faults": [[time, text, whether it ends a fault]], "complete": false after a loss,
 *	  "faults_omitted": true once the oldest faults were dropped } */
json_t *report_chart_json(const struct report_chart *chart, int64_t zero_ns);

#endif
