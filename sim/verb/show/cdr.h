/* cdr.h - the call detail records as typed data. */
#ifndef SIM_VERB_SHOW_CDR_H
#define SIM_VERB_SHOW_CDR_H

#include "sim/host/host.h"

/* A new array of the records, with the keys that docs/reference/cdr.md lists. */
struct json_t *sim_cdr_json(struct sim_host *host);

#endif
