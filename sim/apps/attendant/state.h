/*
 * state.h - between the attendant's data and the page.
 *
 * The page gets all of it whenever something has changed:
 *	{ "phones": "which ones it supports",
 *	  "ctimanager": node or 0, "ctimanager_name", "phone": {line}, "queue": {line} or null,
 *	  "waiting": [call], "calls": [call], "lines": [{line}], "found": [[name, number]], "more": bool,
 *	  "past": [[kind, name, number, minute of the day]] }
 *	line: device, dn, name, lamp ("idle" "rings" "busy" "out" "unknown"), party, with (name), forward, node,
 *	      node_name, cause
 *	call: id, party, name, text, state, may: [verbs], consult: id or "", s (seconds so far)
 * and asks { "verb": "transfer", "call": id, "to": "1002" }.
 */
#ifndef SIM_ATTENDANT_STATE_H
#define SIM_ATTENDANT_STATE_H

#include <jansson.h>

#include "sim/apps/attendant/attendant.h"

json_t *attendant_state(const struct attendant *a, int64_t now_ms);
/* Goes up with every change. */
unsigned attendant_changes(const struct attendant *a);
/* Texts are borrowed from the request. False: it is none that a page makes; why says so. */
bool attendant_command(const json_t *request, AppCommand *m, char *why, size_t why_size);

#endif
