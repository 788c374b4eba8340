#include "sim/admin/series.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "sim/admin/device.h"
#include "sim/admin/field.h"
#include "sim/topology/topology.h"

#define DEFAULT_MODEL "7960"
#define OUTSIDE_MODEL "374"
#define LARGE_SERIES  1000

const struct admin_series_option admin_series_options[] = {
	{ "dn", "NUMBER[/PARTITION]", "directory number of line 1",
	  offsetof(struct admin_series, dn) },
	{ "count", "NUMBER", "add this many, with consecutive names and numbers",
	  offsetof(struct admin_series, count) },
	{ 0 },
};

bool admin_series_applies(const struct admin_kind *kind)
{
	return kind->add == admin_device_add;
}

bool admin_series_option(struct admin_series *series, const struct admin_kind *kind,
			 const char *name, size_t length, const char *value)
{
	for (const struct admin_series_option *o = admin_series_options; o->name; o++)
		if (admin_series_applies(kind) && admin_same_name(o->name, name, length)) {
			*(const char **)((char *)series + o->place) = value;
			return true;
		}
	return false;
}

static int column(const struct admin_object *o, const char *name)
{
	return admin_column(o->kind, name, strlen(name));
}

static int need_number(const char *text, struct db_error *err)
{
	char unused[SIM_COUNTED_SIZE];

	if (sim_counted(unused, text, 0))
		return 0;
	return db_error_set(err, DB_EINPUT,
			    "'%.200s' does not end in a number, so --count cannot increment it.",
			    text);
}

/* Returns the number of devices, or a negative code. With --dn, *line is the line of the first. */
static int read_options(const struct admin_series *series, const char *name,
			struct admin_object *line, struct db_error *err)
{
	const char *count = series->count ? series->count : "1";
	const long n = strtol(count, NULL, 10);
	int rc = 0;

	*line = (struct admin_object){ .kind = admin_kind("line") };
	if (count[strspn(count, "0123456789")] || n < 1 || n > SIM_TOPOLOGY_DEVICES)
		return db_error_set(err, DB_EINPUT,
				    "--count must be a number from 1 to %d, not '%.60s'.",
				    SIM_TOPOLOGY_DEVICES, count);
	if (series->dn && (!*series->dn || *series->dn == '/'))
		return db_error_set(err, DB_EINPUT, "--dn needs a number, such as 2001.");
	if (series->dn)
		rc = admin_key(line, (const char *[]){ name, "1", series->dn }, 3, true, err);
	if (!rc && n > 1)
		rc = need_number(name, err);
	if (!rc && n > 1 && series->dn)
		rc = need_number(admin_text(line, "dnorpattern"), err);
	return rc ? rc : (int)n;
}

/* The first of a series need not end in a number if it is the only one. */
static const char *nth(char room[SIM_COUNTED_SIZE], const char *first, int i)
{
	return i && sim_counted(room, first, i) ? room : first;
}

static int add_device(struct admin *a, const struct admin_object *first, const char *name,
		      struct db_error *err)
{
	struct admin_object device = *first;

	const int model = column(first, "tkmodel");

	device.text[column(first, "name")] = name;
	if (model >= 0 && !device.text[model])
		device.text[model] = admin_is_outside(first) ? OUTSIDE_MODEL : DEFAULT_MODEL;

	return admin_add(a, &device, err);
}

/* Warns of the first number of a series that another device has too. */
static int warn_if_shared(struct admin *a, const char *device, const char *dn, bool *warned,
			  struct db_error *err)
{
	char other[DB_NAME] = "";
	const int rc =
		*warned ? 0
			: admin_look(a,
				     "SELECT coalesce(min(o.name), '') FROM device AS d"
				     " JOIN devicenumplanmap AS m ON m.fkdevice = d.pkid"
				     " JOIN devicenumplanmap AS s ON s.fknumplan = m.fknumplan AND "
				     "s.fkdevice <> d.pkid"
				     " JOIN device AS o ON o.pkid = s.fkdevice WHERE d.name = ?1",
				     1, &device, other, sizeof(other), err);

	if (*other)
		admin_warn(a, "%s already has the number %s, so it is a shared line on %s", other,
			   dn, device);
	*warned |= *other != '\0';
	return rc;
}

static int add_line(struct admin *a, const struct admin_object *first, const char *device, int i,
		    bool *warned, struct db_error *err)
{
	struct admin_object line = *first;
	const char **dn = &line.text[column(first, "dnorpattern")];
	char room[SIM_COUNTED_SIZE];
	int rc;

	line.text[column(first, "fkdevice")] = device;
	*dn = nth(room, *dn, i);
	rc = admin_add(a, &line, err);
	return rc ? rc : warn_if_shared(a, device, *dn, warned, err);
}

int admin_series_add(struct admin *a, struct admin_series *series, const struct admin_object *first,
		     struct db_error *err)
{
	const char *first_name = admin_text(first, "name");
	struct admin_object device = *first, line;
	const int n = read_options(series, first_name, &line, err);
	int rc = n < 0 ? n : 0;
	bool warned = false;

	if (series->dn)
		admin_pass_fields(&device, &line);
	if (n >= LARGE_SERIES) /* otherwise the transaction spills to the file again and again */
		sqlite3_exec(db_sqlite(a->db), "PRAGMA cache_size = -131072", NULL, NULL, NULL);
	for (int i = 0; i < n && !rc; i++) {
		char room[SIM_COUNTED_SIZE];
		const char *name = nth(room, first_name, i);

		rc = add_device(a, &device, name, err);
		if (!rc && series->dn)
			rc = add_line(a, &line, name, i, &warned, err);
		snprintf(series->last, sizeof(series->last), "%s", name);
	}
	if (rc && n > 1) {
		const size_t used = strlen(err->text);

		snprintf(err->text + used, sizeof(err->text) - used, " Nothing was added.");
	}
	series->n = rc ? 0 : n;
	return rc;
}

int admin_series_expect(const struct admin_series *series, const struct admin_object *first,
			struct sim_topology *topology, struct db_error *err)
{
	const char *name = admin_text(first, "name");
	struct admin_object line;
	const int n = read_options(series, name, &line, err);
	char room[SIM_COUNTED_SIZE];

	for (int i = 0; i < n; i++)
		sim_topology_expect(topology, first->kind->name, nth(room, name, i));
	return n < 0 ? n : 0;
}
