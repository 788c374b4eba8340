/* wan.h - the WAN commands, and the sites in the output of status. */
#ifndef SIM_VERB_WAN_H
#define SIM_VERB_WAN_H

#include <jansson.h>

#include "sdl/view/text.h"
#include "sim/verb/verb.h"

int sim_do_fail_wan(struct sim_call *call);
int sim_do_restore_wan(struct sim_call *call);
int sim_do_flap_wan(struct sim_call *call);

/* Prints a blank line and the table of sites, if there are any. */
void sim_sites_print(struct sim_host *host, FILE *out);
/* One element of "sites" in `status --json`. */
json_t *sim_site_json(struct sim_host *host, unsigned site);

#endif
