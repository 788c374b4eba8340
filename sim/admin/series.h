/* series.h - `rehome admin add` for devices: --dn gives each a line, and --count adds several. */
#ifndef SIM_ADMIN_SERIES_H
#define SIM_ADMIN_SERIES_H

#include "sim/admin/object.h"
#include "sim/base/counted.h"

struct sim_topology;

struct admin_series {
	const char *dn, *count; /* the options as given, or NULL */
	/* Set by admin_series_add */
	int n;
	char last[SIM_COUNTED_SIZE]; /* the name of the last device */
};

struct admin_series_option {
	const char *name, *value, *help;
	size_t place; /* of its value in struct admin_series */
};
/* Ends with an entry whose name is NULL. */
extern const struct admin_series_option admin_series_options[];

/* Whether the object type is a device that can be added. */
bool admin_series_applies(const struct admin_kind *kind);
/* Stores the value if the type has an option of that name, which is `length` bytes long. */
bool admin_series_option(struct admin_series *series, const struct admin_kind *kind,
			 const char *name, size_t length, const char *value);

/* Adds the devices, which differ from `first` only in name and number. A phone without a model is a
 * 7960. The caller rolls the transaction back after an error. */
int admin_series_add(struct admin *a, struct admin_series *series, const struct admin_object *first,
		     struct db_error *err);
/* Checks the options, and makes the names of the devices known in the topology. */
int admin_series_expect(const struct admin_series *series, const struct admin_object *first,
			struct sim_topology *topology, struct db_error *err);

#endif
