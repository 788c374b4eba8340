/* topology_reader.h - reading the Lua table of a topology: the files that share it. */
#ifndef SIM_HARNESS_TOPOLOGY_READER_H
#define SIM_HARNESS_TOPOLOGY_READER_H

#include "sim/base/data.h"
#include "sim/topology/topology_mistake.h"
#include "sim/topology/topology_private.h"

struct loader {
	struct sim_data d; /* first, so that d->collect finds the loader */
	struct sim_topology *t;
	size_t devices_size;
	size_t lines_n;	     /* of all devices so far */
	size_t config_bytes; /* of all applications so far */
	struct topology_mistakes mistakes;
	bool checking_fields; /* a mistake is an unknown field */
	bool faulty_section;  /* a mistake is outside all entries */
	bool complete;	      /* all sections were read */
	struct name_index *indexes;
	struct allowed *allowed;
	const char **numbers; /* of all lines, as NUMBER/PARTITION; made on first use */
	size_t numbers_n;
	const char *culprit; /* the name that a site was refused for, or NULL */
};

/* topology_list.c: calls `read` for each of the n entries of the table on top of the stack, which
 * is also on top for `read`. A data_stop() ends only that entry. `names` is NULL for a list. */
void topology_each_entry(struct loader *l, const char *section, const char **names, size_t n,
			 void (*read)(struct loader *l, size_t i, void *arg), void *arg);
/* Reports that the topology has more than `max` of something, and stops reading it. */
[[noreturn]] void topology_exceeds(struct loader *l, const char *word, size_t max,
				   const char *what);
/* Pushes field `key`, and returns the length of that list. */
size_t topology_push_list(struct loader *l, const char *key);

/* topology_check.c: checks what refers to what. */
void topology_check(struct loader *l);

/* topology_field.c: data_only, data_number and data_flag for a table of topology_field.def. */
void topology_only(struct loader *l, const char *what, const char *table, int positions);
int topology_number(struct loader *l, const char *what, const char *table, const char *name);
int topology_integer(struct loader *l, const char *what, const char *name, int none, int min,
		     int max);
const char *topology_string(struct loader *l, const char *what, const char *name);
bool topology_flag(struct loader *l, const char *what, const char *table, const char *name);
/* Whether the field is `false`, which says that a usually required value is absent on purpose. */
bool topology_is_false(struct loader *l, const char *name);
/* Reads the fields that are members of the entry's struct. */
void topology_read_members(struct loader *l, const char *what, const char *table, void *entry);

/* topology_device.c: the list of devices in field `key`. */
void topology_read_devices(struct loader *l, enum sim_kind kind, const char *key);
/* The numbers that are on no device. */
void topology_read_numbers(struct loader *l);

/* Reads the field "transport". */
bool topology_udp(struct loader *l, const char *what);

/* topology_app.c */
void topology_read_apps(struct loader *l);

/* topology_site.c */
void topology_read_sites(struct loader *l);
/* Checks a reference to a site. Returns the name of its location, or NULL for an empty name. */
const char *topology_location(struct loader *l, const char *owner, const char *site);

#endif
