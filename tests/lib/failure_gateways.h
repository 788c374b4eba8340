/* failure_gateways.h - the part of the failure table that is about calls through gateways. */
#ifndef TESTS_LIB_FAILURE_GATEWAYS_H
#define TESTS_LIB_FAILURE_GATEWAYS_H

#include <stdio.h>

int failure_gateway_cells(void);
/* The scenario that checks a cell. The caller frees it. */
char *failure_gateway_scenario(int cell);
void failure_gateway_document(FILE *out);

#endif
