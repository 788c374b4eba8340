/* node_names.h - the names of the cluster's nodes, for user interfaces. CTI has only numbers. */
#ifndef SIM_APP_NODE_NAMES_H
#define SIM_APP_NODE_NAMES_H

#include <stdint.h>

/* Reads the names from the database in a run directory, if this process can read it. */
void sim_app_read_node_names(const char *run_dir);
/* The name, or "node 2" if it is not known. Valid until the names are read again. */
const char *sim_app_node_name(uint8_t node);

#endif
