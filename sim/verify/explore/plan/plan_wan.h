/* plan_wan.h - sites, SRST and WAN faults in explored clusters. */
#ifndef SIM_EXPLORE_PLAN_WAN_H
#define SIM_EXPLORE_PLAN_WAN_H

#include "sim/verify/explore/plan/plan_private.h"

/* Writes the topology's sites, for one seed in five. Returns their number. */
unsigned plan_sites(const struct plan_drawn *d, FILE *f);
bool plan_has_sites(const struct plan_steps *s);

/* plan_directory.c: writes the directory servers of some seeds; `sites` is the number of sites. */
void plan_directory(const struct plan_drawn *d, unsigned sites, FILE *f);
bool plan_has_directory(const struct plan_steps *s);

plan_act plan_directory_fault, plan_wan_fail, plan_wan_restore, plan_wan_flap, plan_wan_router;

#endif
