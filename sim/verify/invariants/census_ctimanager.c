/* The census of a CTIManager's devices against the applications and the running CallManagers. */
#include "sim/verify/invariants/census.h"

#include <string.h>

#include "ctimanager/device.h"
#include "ctimanager/process.h"
#include "sim/verify/invariants/watch_app_private.h"

static bool callmanager_runs(const struct census *c, uint8_t node)
{
	return watch_ran(c->watch, node, SDL_APP_CALLMANAGER, INT64_MAX);
}

/* Traces and `rehome why` show this label. */
static bool is_link_to(const struct sdl_process *link, uint8_t node)
{
	char label[8];

	snprintf(label, sizeof(label), "CM %u", node);
	return link && !strcmp(sdl_process_label(link), label);
}

static void check_registration(struct census *c, const struct watch_app *a,
			       const struct app_device *wanted, const struct opener *o)
{
	CtiHandlerDeviceOpen *has = ctim_opener_unpack(o);
	const struct app_media *m = &wanted->media;
	bool same = has->open->has_registration == wanted->registered &&
		    (!wanted->registered || (has->open->registration == m->type &&
					     has->open->ip == m->ip && has->open->port == m->port));

	census_expect(c, WATCH_REST_SETTINGS, same || wanted->uncertain,
		      "%s: the CTIManager has another registration for %s", a->name, wanted->name);
	cti_handler_device_open__free_unpacked(has, NULL);
}

/* Returns the number of its lines. */
static size_t check_opener(struct census *c, const struct device *d, const struct opener *o)
{
	struct watch_app *a = census_app_of(c, o->handler);
	struct app_device *wanted = a ? watch_device_named(a, d->name) : NULL;
	bool registered = o->registered || !o->has_registration || ctim_device_is_phone(d);
	size_t lines = 0;

	for (const struct line_user *u = o->lines; u; u = u->next)
		lines++;
	if (!wanted) {
		census_expect(c, WATCH_REST_OPENS, false, "%s is open for a departed application",
			      d->name);
		return lines;
	}
	census_expect(c, WATCH_REST_OPENS,
		      o->state == OPENER_OPEN && !o->registering && !o->changes &&
			      (d->node ? registered : !o->registered),
		      "%s: the open or registration of %s is incomplete", a->name, d->name);
	if (a->in_service & (a->in_service - 1))
		return lines;
	census_expect(c, WATCH_REST_OPENS, lines == wanted->lines_n,
		      "%s has %zu lines of %s open, but its CTIManager has %zu", a->name,
		      wanted->lines_n, d->name, lines);
	for (size_t i = 0; i < wanted->lines_n; i++)
		census_expect(c, WATCH_REST_SNAPSHOT, !wanted->lines[i].snapshot_due,
			      "%s has had no snapshot of line %s of %s", a->name,
			      wanted->lines[i].dn, d->name);
	check_registration(c, a, wanted, o);
	return lines;
}

static void check_device(struct census *c, const struct sim_program *p, struct sdl_process *process)
{
	const struct device *d = sdl_data(process);
	int state = sdl_state(process);
	bool settled = state == (d->node ? IN_SERVICE : WAITING) && d->openers && !d->pending &&
		       !d->calls && !d->vacating && !d->candidate &&
		       (!d->node || (!d->target && !d->last_error));

	census_expect(c, WATCH_REST_OPENS, settled, "%s: %s is %s and has not settled", p->name,
		      d->name, sdl_process_type(process)->states[state].name);
	census_expect(c, WATCH_REST_OPENS,
		      !d->node == sdl_pid_none(d->pid) && !d->node == !!d->cause &&
			      (!d->node || census_find(c, d->pid)),
		      "%s: %s is not registered where it is believed to be", p->name, d->name);
	for (const struct member *m = d->members; m < d->members + d->members_n; m++)
		census_expect(c, WATCH_REST_OPENS,
			      m->in_service == callmanager_runs(c, m->node) &&
				      m->turn == TURN_NONE && (m->met || !m->in_service) &&
				      is_link_to(census_find(c, m->link), m->node),
			      "%s: %s has a wrong state or a turn for node %u", p->name, d->name,
			      m->node);
	for (const struct line *l = d->lines; l; l = l->next)
		census_expect(c, WATCH_REST_OPENS, l->state == (d->node ? LINE_OPEN : LINE_CLOSED),
			      "%s: line %s of %s is not %s", p->name, l->dn, d->name,
			      d->node ? "open" : "closed");
}

void census_ctimanager(struct census *c, const struct sim_program *p)
{
	size_t devices = 0, lines = 0, links = 0;
	struct sdl_process *process;

	census_providers(c, p);
	for (size_t at = 0;
	     (process = census_next(c, &at, p->node, p->app, CTIM_CTI_DEVICE_LINE_MGR));) {
		const struct device *d = sdl_data(process);

		check_device(c, p, process);
		for (const struct opener *o = d->openers; o; o = o->next, devices++)
			lines += check_opener(c, d, o);
	}
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		links += callmanager_runs(c, node);
	census_count(c, p, COUNTER_DEVICES_OPEN, devices);
	census_count(c, p, COUNTER_LINES_OPEN, lines);
	census_count(c, p, COUNTER_CCM_LINK_ACTIVE, links);
}
