/* ris.h - what the operations of RisPort70 share. */
#ifndef SIM_MANAGE_LIVE_RIS_H
#define SIM_MANAGE_LIVE_RIS_H

#include "sim/manage/live/soap.h"

#define RIS_ROWS_MAX 2000

/* The element names of a result, and the function that writes the fields of one row. */
struct ris_layout {
	const char *wrapper, *result, *total, *nodes, *rows;
	void (*write_row)(void *arg, FILE *out, const json_t *row);
	bool matches_only; /* omits the responding nodes that have no match */
};

/* Writes a result of live_ask, node by node, and the StateInfo. */
void ris_write(struct live_request *r, const struct ris_layout *layout, const json_t *filter,
	       const json_t *result, void *arg);

/* A filter of live_ask with the criteria's NodeName and the limit in the named field. NULL with
 * r->err. */
json_t *ris_filter(struct live_request *r, const xmlNode *criteria, const char *limit_field);
/* Copies a choice into the filter, unless it is the first one, Any. Returns -1 with r->err. */
int ris_filter_choice(struct live_request *r, json_t *filter, const char *key,
		      const xmlNode *criteria, const char *field, const char *const *choices);
/* Reads a whole number; *value is unchanged if the field is absent. Returns -1 with r->err. */
int ris_number(struct live_request *r, const xmlNode *parent, const char *field, long long *value);
/* The texts of list/item/field as a new array, or NULL if they select everything. With `split`, an
 * item may hold several texts separated by commas. */
json_t *ris_items(const xmlNode *list, const char *field, bool split);

int ris_select_devices(struct live_request *r); /* ris_device.c */
int ris_select_current_devices(struct live_request *r);
int ris_select_cti_items(struct live_request *r); /* ris_cti.c */

#endif
