/* The census of a CallManager's devices against the CTIManagers and the phones. */
#include "sim/verify/invariants/census.h"

#include <string.h>

#include "callmanager/cti/cti_station_d.h"
#include "callmanager/route/media_plan.h"
#include "callmanager/route/registry.h"
#include "callmanager/station/phone.h"
#include "ctimanager/device.h"
#include "ctimanager/process.h"

/* The next CTIDeviceLineMgr that has its device at this station. */
static struct sdl_process *next_opener(const struct census *c, size_t *at, struct sdl_pid station)
{
	struct sdl_process *mgr;

	while ((mgr = census_next(c, at, 0, SDL_APP_CTIMANAGER, CTIM_CTI_DEVICE_LINE_MGR)))
		if (sdl_pid_equal(((const struct device *)sdl_data(mgr))->pid, station))
			break;
	return mgr;
}

static void check_watchers(struct census *c, struct sdl_process *station)
{
	const struct cm_station *s = sdl_data(station);

	for (size_t i = 0; i < s->lines_n; i++) {
		const struct cm_station_line *l = &s->lines[i];
		struct sdl_process *mgr;
		size_t n = 0, known = 0;

		for (size_t at = 0; (mgr = next_opener(c, &at, sdl_self(station)));) {
			bool open = ctim_device_line(sdl_data(mgr), l->dn, l->partition) != NULL;

			n += open;
			known += open && cm_pids_has(&l->watchers, sdl_self(mgr));
		}
		census_expect(c, WATCH_REST_OPENS, known == n && l->watchers.n == n,
			      "line %s of %s is open at %zu CTIManagers, but reports to %u", l->dn,
			      s->name, n, l->watchers.n);
	}
}

static bool has_registrant(const struct cti_station_d *d, struct sdl_pid mgr,
			   const struct opener *o)
{
	CtiHandlerDeviceOpen *asked = ctim_opener_unpack(o);
	const DeviceOpen *open = asked->open;
	const struct cm_registrant *r = d->openers.registrants;
	bool same;

	while (r && !(sdl_pid_equal(r->by, mgr) && !strcmp(r->owner, asked->owner)))
		r = r->next;
	same = r && r->type == open->registration && r->ip == open->ip && r->port == open->port &&
	       r->codec_n == open->n_codec &&
	       (!r->codec_n || !memcmp(r->codec, open->codec, r->codec_n * sizeof(r->codec[0])));
	cti_handler_device_open__free_unpacked(asked, NULL);
	return same;
}

/* The cancellation of a rehome to a failed CallManager is lost with a link or its CTIManager, and
 * is never sent if that CTIManager has closed the device. The device then moves when the CallManager
 * returns, as it would anyway. */
static bool may_lose_cancel(const struct watch *w, struct sdl_pid station)
{
	for (size_t i = 0; i < w->programs_n; i++)
		if (w->programs[i].app == SDL_APP_CTIMANAGER && w->programs[i].down_ns)
			return true;
	return w->split || watch_rehomer_left(w, station);
}

static void check_openers(struct census *c, struct sdl_process *station)
{
	const struct cti_station_d *d = sdl_data(station);
	const char *name = d->station.name;
	size_t openers = 0, registrants = 0, passive = 0;
	bool moves = d->target && (!may_lose_cancel(c->watch, sdl_self(station)) ||
				   watch_ran(c->watch, d->target, SDL_APP_CALLMANAGER, INT64_MAX));
	struct sdl_process *mgr;

	for (size_t at = 0; (mgr = next_opener(c, &at, sdl_self(station))); openers++) {
		const struct device *device = sdl_data(mgr);

		census_expect(
			c, WATCH_REST_OPENS,
			cm_pids_has(&d->openers.pids, sdl_self(mgr)) && device->vacant == d->vacant,
			"%s and the CTIManager of node %u disagree", name, sdl_self(mgr).node);
		passive += ctim_device_is_passive(device);
		for (const struct opener *o = device->openers; o; o = o->next) {
			registrants += o->has_registration;
			census_expect(c, WATCH_REST_SETTINGS,
				      !o->has_registration || has_registrant(d, sdl_self(mgr), o),
				      "%s lacks a registration made through node %u", name,
				      sdl_self(mgr).node);
		}
	}
	for (const struct cm_registrant *r = d->openers.registrants; r; r = r->next)
		registrants--;
	census_expect(
		c, WATCH_REST_OPENS,
		d->openers.pids.n == openers && !registrants && d->openers.passive.n == passive,
		"%s has a stale opener or registration at node %u", name, sdl_self(station).node);
	census_expect(c, WATCH_REST_OPENS,
		      openers ? sdl_state(station) == CTI_STATION_REGISTERED && !moves &&
					!d->ordered
			      : sdl_state(station) == CTI_STATION_OWNER_ALIVE,
		      "%s is %s at node %u with %zu openers and has not settled", name,
		      sdl_process_type(station)->states[sdl_state(station)].name,
		      sdl_self(station).node, openers);
}

/* A reset waits for the end of calls, so at rest it has been carried out. */
static void check_reset(struct census *c, struct sdl_process *station)
{
	const struct watch *w = c->watch;

	for (size_t i = 0; i < w->stations_n; i++)
		if (w->stations[i].reset && sdl_pid_equal(w->stations[i].pid, sdl_self(station)))
			census_expect(c, WATCH_REST_SETTINGS, false, "%s has ignored a reset",
				      sdl_process_label(station));
}

static void check_phones(struct census *c, const struct sim_program *p,
			 const struct cm_registry *registry)
{
	const struct sim_topology *t = c->watch->topology;

	for (const struct sim_device *d = t->devices; d < t->devices + t->devices_n; d++)
		if (sim_device_simulated(d) && watch_phone_node(c->watch, d) == p->node)
			census_expect(c, WATCH_REST_PHONES, cm_registry_here(registry, d->name),
				      "%s believes that it is registered with %s", d->name,
				      p->name);
}

/* Returns the number of stations of that type, and adds up their lines and the hardware phones. */
static size_t check_stations(struct census *c, const struct sim_program *p, uint8_t type,
			     size_t *lines, size_t *hardware)
{
	struct sdl_process *station;
	size_t n = 0;

	for (size_t at = 0; (station = census_next(c, &at, p->node, p->app, type)); n++) {
		const struct cm_station *s = sdl_data(station);

		*lines += s->lines_n;
		*hardware += type != CM_CTI_STATION_D && cm_phone_is_hardware(s);
		if (type == CM_CTI_STATION_D && sdl_state(station) == CTI_STATION_REGISTERED)
			check_reset(c, station);
		if (type == CM_CTI_STATION_D)
			check_openers(c, station);
		else
			census_expect(c, WATCH_REST_PHONES,
				      sdl_state(station) == STATION_REGISTERED, "%s: %s is %s",
				      p->name, s->name,
				      sdl_process_type(station)->states[sdl_state(station)].name);
		census_expect(c, WATCH_REST_PHONES,
			      type == CM_CTI_STATION_D || s->outside ||
				      sdl_timer_running(station, SIG_StationKeepAliveTimer),
			      "%s does not supervise %s", p->name, s->name);
		census_expect(c, WATCH_REST_CALLS, !s->calls && !s->remotes && !s->appearances,
			      "%s: %s still shows a call", p->name, s->name);
		check_watchers(c, station);
	}
	return n;
}

void census_callmanager(struct census *c, const struct sim_program *p)
{
	const struct sdl_program *running = sim_host_running(c->watch->host, p);
	const struct cm_context *context = sdl_program_config(running)->context;
	size_t lines = 0, controls = 0, hardware = 0;
	size_t others = check_stations(c, p, CM_CTI_STATION_D, &lines, &hardware);
	size_t phones = check_stations(c, p, CM_STATION_D, &lines, &hardware);
	uint64_t by_alarms = sdl_program_alarms(running, ALARM_DeviceRegistered) -
			     sdl_program_alarms(running, ALARM_DeviceUnregistered) -
			     cm_media_registered(context->media_plan, p->node);

	phones += check_stations(c, p, CM_SIP_STATION_D, &lines, &hardware);
	for (size_t at = 0; census_next(c, &at, p->node, p->app, CM_LINE_CONTROL);)
		controls++;
	check_phones(c, p, context->registry);
	census_count(c, p, COUNTER_CODE_YELLOW_ENTRY_EXIT, c->watch->throttles[p->node].on);
	census_count(c, p, COUNTER_TOTAL_CODE_YELLOW_ENTRY,
		     sdl_program_alarms(running, ALARM_CodeYellowExit) + context->code_yellow);
	census_count(c, p, COUNTER_REGISTERED_HARDWARE_PHONES, hardware);
	census_count(c, p, COUNTER_REGISTERED_OTHER_STATION_DEVICES, others + phones - hardware);
	census_expect(c, WATCH_REST_COUNTERS,
		      context->devices == phones + others && by_alarms == phones + others &&
			      controls == lines,
		      "%s has %zu devices with %zu lines, but counts %u, has %zu LineControls and "
		      "alarms for %llu",
		      p->name, phones + others, lines, context->devices, controls,
		      (unsigned long long)by_alarms);
}
