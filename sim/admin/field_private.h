/* field_private.h - what field.c and field_store.c share. */
#ifndef SIM_ADMIN_FIELD_PRIVATE_H
#define SIM_ADMIN_FIELD_PRIVATE_H

#include "sim/admin/model/model.h"
#include "sim/admin/series.h"

/* A row of field.def. */
struct admin_extra {
	const char *kind, *key, *value, *help;
};
const struct admin_extra *admin_extra(const struct admin_kind *kind, const char *name,
				      size_t length);
/* NULL if a topology has no such type. */
const struct text_type *admin_text_type(const struct admin_kind *kind);
/* The line of a device, and the number of a line; otherwise NULL. */
const struct admin_kind *admin_inner_kind(const struct admin_kind *kind);

#endif
