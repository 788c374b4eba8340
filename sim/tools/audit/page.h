/* page.h - what the parts of an audit's HTML page share. */
#ifndef SIM_AUDIT_PAGE_H
#define SIM_AUDIT_PAGE_H

#include "sim/tools/audit/view.h"

void audit_put_names(FILE *f, const char *before, const json_t *object, const char *key, size_t max,
		     const char *after);
void audit_put_dial_matrices(FILE *f, const json_t *result);
void audit_put_pool_matrix(FILE *f, const json_t *result);

#endif
