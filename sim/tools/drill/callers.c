/* Phones that the drill adds to its clusters, if the topology has too few to call from. */
#include "sim/tools/drill/drill.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/shell_text.h"
#include "sim/base/lua_text.h"
#include "sim/topology/trunk_place.h"

#define ADDED_MAX   32
#define WITHOUT_ANY 8
/* Their numbers are in a partition that nothing can call, so they do not change the dial plan. */
#define NAME	    "drill-callers"
#define FIRST_PHONE "SEPD41100000001"

static const struct sim_device *called_device(const struct drill *d)
{
	const struct sim_topology *t = d->topology;

	for (const struct sim_device *device = t->devices; device < t->devices + t->devices_n;
	     device++)
		for (size_t i = 0; i < device->lines_n; i++)
			if (!strcmp(device->lines[i].dn, d->number))
				return device;
	return t->devices_n ? t->devices : nullptr;
}

bool drill_add_callers(struct drill *d)
{
	const bool has_none = !strcmp(drill_text(&d->healthy, "code"), "no-caller");
	const unsigned lacking =
		has_none ? WITHOUT_ANY : (unsigned)drill_number(&d->healthy, "lacks_callers");
	const char *caller = drill_text(&d->healthy, "caller");

	if (!lacking || d->supervisor || d->added.n == ADDED_MAX || (has_none && d->added.n))
		return false;
	if (!has_none &&
	    (d->healthy.result.verdict != SIM_PASSED || sim_topology_gateway(d->topology, caller)))
		return false;
	if (!d->added.n) {
		d->added.like =
			has_none ? called_device(d) : sim_topology_device(d->topology, caller);
		d->added.reach_all = has_none;
	}
	if (!d->added.like)
		return false;
	d->added.n = MIN(d->added.n + lacking, ADDED_MAX);
	json_decref(d->healthy.result.told);
	d->healthy.result = (struct series_result){};
	return true;
}

static void write_search_space(const struct sim_topology *t, FILE *f)
{
	fputs("c:administer \"add searchspace " NAME " ", f);
	for (size_t i = 0; i < t->partitions_n; i++)
		sim_lua_print(f, i ? ",$" : "$", SHELL_WORD(t->partitions[i]));
	fputs("\"\n", f);
}

void drill_write_callers(const struct drill *d, FILE *f)
{
	const struct sim_device *like = d->added.like;
	const char *css;

	if (!d->added.n)
		return;
	css = d->added.reach_all ? nullptr : like->css;
	fputs("-- The topology has too few phones to call from.\n"
	      "c:administer \"add partition " NAME "\"\n",
	      f);
	if (d->added.reach_all && d->topology->partitions_n) {
		write_search_space(d->topology, f);
		css = NAME;
	}
	fprintf(f, "c:administer \"add phone " FIRST_PHONE " --count %u --dn 5550100/" NAME,
		d->added.n);
	sim_lua_print(f, " --pool $", SHELL_WORD(like->pool));
	if (css && *css)
		sim_lua_print(f, " --device-css $", SHELL_WORD(css));
	fputs("\"\n", f);
}
