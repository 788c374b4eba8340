/* page.h - what the parts of an audit's HTML page share. */
#ifndef SIM_AUDIT_PAGE_H
#define SIM_AUDIT_PAGE_H

#include "sim/tools/audit/view.h"

/* before and after are markup; the text and the names are escaped. */
void audit_put(FILE *f, const char *before, const char *text, const char *after);
void audit_put_names(FILE *f, const char *before, const json_t *object, const char *key, size_t max,
		     const char *after);
void audit_put_dial_matrices(FILE *f, const json_t *result);
void audit_put_pool_matrix(FILE *f, const json_t *result);

#endif
