/* prefix.h - headers that the Makefile precompiles for the commands. No source includes it. */
#ifndef SIM_VERB_PREFIX_H
#define SIM_VERB_PREFIX_H

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/host/host.h"
#include "sim/topology/topology.h"

#endif
