#include "sim/topology/topology_field.h"

#include <string.h>

#include "common/base/dial_rule.h"
#include "sim/topology/topology_reader.h"

#define QUOTE(x) #x
#define TEXT(x)	 QUOTE(x)

const struct topology_field topology_fields[] = {
#define FIELD(table, name, type, text, limits) { table, name, type, text, limits, 0, 0, 0 },
#define FLAG(table, name, value)	       { table, name, "boolean", "`" #value "`", "", value, 0, 1 },
#define NUMBER(table, name, value, min, max)                                                       \
	{ table, name, "integer", (value) ? #value : "automatic", TEXT(min) " to " TEXT(max),      \
	  value, min,  max },
#include "sim/topology/topology_field.def"
	{ 0 },
};

const struct topology_field *topology_field(const char *table, const char *name)
{
	for (const struct topology_field *f = topology_fields; f->name; f++)
		if (!strcmp(f->name, name) && !strcmp(f->table, table))
			return f;
	return NULL;
}

void topology_only(struct loader *l, const char *what, const char *table, int positions)
{
	const char *names[sizeof(topology_fields) / sizeof(topology_fields[0])];
	bool device = !strcmp(table, "device");
	size_t n = 0;

	/* A device with one line holds that line's fields itself. Both have cti_restricted. */
	for (const struct topology_field *f = topology_fields; f->name; f++)
		if (!strcmp(f->table, table) ||
		    (device && !strcmp(f->table, "line") && strcmp(f->name, "cti_restricted") != 0))
			names[n++] = f->name;
	names[n] = NULL;
	l->checking_fields = true;
	data_only(&l->d, what, names, positions);
	l->checking_fields = false;
}

int topology_number(struct loader *l, const char *what, const char *table, const char *name)
{
	const struct topology_field *f = topology_field(table, name);

	return data_number(&l->d, what, name, f->default_value, f->min, f->max);
}

bool topology_flag(struct loader *l, const char *what, const char *table, const char *name)
{
	return data_flag(&l->d, what, name, topology_field(table, name)->default_value);
}
