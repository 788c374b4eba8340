/* Applies changes of devices to a running cluster. A new phone is plugged in, and a removed one is
 * unplugged once it has no calls. */
#include "sim/host/follow_private.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db_login.h"
#include "common/db/db_sip.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/fault/wiring.h"

/* ---- phones ---------------------------------------------------------------------------- */

/* Plugged in: at once, or with all others when their program is ready. */
int follow_plug(struct sim_host *host, const struct sim_device *d, struct sim_error *err)
{
	struct sim_program *p = sim_host_program(host, "phones");

	if (!p) {
		p = sim_host_declare(host, SIM_NODE_PHONES, SDL_APP_PHONES, "phones", "");
		if (!p)
			return sim_fail(err, SIM_USAGE, "more than %d programs", SIM_PROGRAMS_MAX);
		return sim_host_start(host, p, err);
	}
	if (!host->plug && (p->state == SIM_READY || p->state == SIM_FROZEN))
		sim_host_plug(host, p, d);
	return 0;
}

static void unplug(struct sim_host *host, const char *phone)
{
	struct sim_program *p = sim_host_program(host, "phones");
	PhoneUnplug msg = PHONE_UNPLUG__INIT;
	struct sim_error unread;

	msg.phone = (char *)(uintptr_t)phone;
	if (p && !host->plug && (p->state == SIM_READY || p->state == SIM_FROZEN))
		sim_host_post(host, p, PHONES_PHONE_INIT, SIG_PhoneUnplug, &msg, &unread);
}

/* ---- devices --------------------------------------------------------------------------- */

/* Where a device is in the topology, by name. */
struct place {
	size_t at;
	UT_hash_handle hh;
	char name[];
};

static struct place *places_new(const struct sim_topology *t)
{
	struct place *places = NULL;

	for (size_t i = 0; i < t->devices_n; i++) {
		size_t n = strlen(t->devices[i].name);
		struct place *p = checked_calloc(1, sizeof(*p) + n + 1);

		p->at = i;
		memcpy(p->name, t->devices[i].name, n);
		HASH_ADD_KEYPTR(hh, places, p->name, (unsigned)n, p);
	}
	return places;
}

static void places_free(struct place **places)
{
	struct place *p = *places, *next;

	HASH_CLEAR(hh, *places);
	for (; p; p = next) {
		next = p->hh.next;
		free(p);
	}
}

static bool same_hardware(const struct sim_device *a, const struct sim_device *b)
{
	return a->kind == b->kind && a->sip == b->sip && a->udp == b->udp &&
	       a->enbloc == b->enbloc && a->outside == b->outside &&
	       (!a->outside || !strcmp(a->digest_user, b->digest_user)) &&
	       (a->kind != SIM_PHONE || a->model == b->model);
}

/* A device that is new, or is another than it was. */
static int came(struct sim_host *host, const struct db_device *d, const struct place *place,
		struct sim_error *err)
{
	struct sim_reading r = follow_writing(host, err);
	struct sim_device now;
	struct sim_device *to;

	if (!sim_reading_device(&r, d, &now))
		return 0;
	if (json_object_del(host->groupless, now.name) < 0 && place &&
	    sim_device_simulated(&host->live->devices[place->at]))
		unplug(host, now.name);
	if (!sim_device_simulated(&now))
		sim_wiring_forget(host, now.name);
	to = place ? &host->live->devices[place->at] : sim_reading_room(&r);
	host->live_room = r.room;
	*to = now;
	if (!place)
		host->live->devices_n++;
	return sim_device_simulated(&now) ? follow_plug(host, to, err) : 0;
}

/* Its entry goes with others at the end: places have to stay as they are. */
static void went(struct sim_host *host, const struct place *place)
{
	struct sim_error unread;
	struct sim_device *d;

	follow_writing(host, &unread);
	d = &host->live->devices[place->at];
	if (sim_device_simulated(d))
		unplug(host, d->name);
	sim_wiring_forget(host, d->name);
	json_object_del(host->groupless, d->name);
	d->name = NULL;
}

static void close_gaps(struct sim_topology *t)
{
	size_t kept = 0;

	for (size_t i = 0; i < t->devices_n; i++)
		if (t->devices[i].name)
			t->devices[kept++] = t->devices[i];
	t->devices_n = kept;
}

static bool is_known(const struct sim_topology *t, const struct sim_device *now, size_t at)
{
	const struct sim_device *is = &t->devices[at];
	struct sim_device as = *is;

	/* Files call phones by the number on the box. */
	as.model = sim_topology_model(is);
	return same_hardware(&as, now);
}

/* The number that is shown for it is that of its first line. */
static void follow_line(struct sim_host *host, const struct db_device *d, const struct place *place)
{
	const char *dn = d->n_lines ? d->lines[0].dn : "-";
	struct sim_error unread;

	if (strcmp(topology_of(host)->devices[place->at].lines[0].dn, dn) != 0) {
		struct sim_reading r = follow_writing(host, &unread);

		sim_reading_line(&r, dn, &host->live->devices[place->at]);
	}
}

void follow_pool(struct sim_host *host, const struct sim_topology *before, size_t at,
		 const char *pool)
{
	const char *was = topology_of(host)->devices[at].pool;
	struct sim_error unread;

	if (strcmp(was, pool) != 0) {
		struct sim_reading r = follow_writing(host, &unread);

		host->live->devices[at].pool = sim_reading_pool(&r, pool);
	}
	if (sim_device_simulated(&topology_of(host)->devices[at]))
		follow_phone(host, before, &topology_of(host)->devices[at], was);
}

static int follow_device(struct sim_host *host, const struct sim_topology *before, const char *name,
			 const struct place *place, struct sim_error *err)
{
	struct db_error e = { 0 };
	struct db_device d;
	int rc = db_own_device(host->options.db, name, &d, &e);

	if (rc == DB_ENOTFOUND) {
		if (place)
			went(host, place);
		return 0;
	}
	if (rc)
		return sim_fail_db(err, NULL, &e);
	if (place) {
		const struct sim_device now = {
			.kind = d.device_class == DB_CLASS_ROUTE_POINT ? SIM_ROUTE_POINT
				: d.model == DB_MODEL_CTI_PORT	       ? SIM_PORT
								       : SIM_PHONE,
			.model = d.model,
			.sip = d.protocol == DB_PROTOCOL_SIP,
			.udp = d.transport == DB_TRANSPORT_UDP,
			.enbloc = d.enbloc,
			.outside = *d.outside_user,
			.digest_user = d.outside_user,
		};

		follow_pool(host, before, place->at, d.device_pool);
		if (!is_known(topology_of(host), &now, place->at) ||
		    (d.group.n_members && json_object_get(host->groupless, name)))
			rc = came(host, &d, place, err);
		else
			follow_line(host, &d, place);
	} else {
		rc = came(host, &d, NULL, err);
	}
	db_device_free(&d);
	return rc;
}

int follow_devices(struct sim_host *host, const struct sim_topology *before,
		   const struct name *devices, struct sim_error *err)
{
	struct place *places = places_new(topology_of(host));
	int rc = 0;

	for (const struct name *n = devices; n && !rc; n = n->hh.next) {
		struct place *place;

		HASH_FIND_STR(places, n->name, place);
		rc = follow_device(host, before, n->name, place, err);
	}
	places_free(&places);
	if (host->live)
		close_gaps(host->live);
	return rc;
}
