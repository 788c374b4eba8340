/* Where devices are: registered at CallManagers, and as phones are told. */
#include "sim/verify/invariants/watch_private.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "callmanager/base/process.h"
#include "callmanager/cti/cti_station_d.h"
#include "common/base/srst.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sim/host/process_types.h"
#include "sim/verify/invariants/watch_wan.h"

/* CMF-18: later than this a CallManager knows what is registered at the others. */
#define HEARD_OF_WITHIN_NS INT64_C(1000000000)
/* CMF-07: each CTIManager may ask for a few, and begins again when a link comes up. */
#define QUICK_REHOMES_MAX 20

/* ---- what CallManagers hold ---------------------------------------------------------- */

static struct watch_station *station_of(const struct watch *w, struct sdl_pid pid)
{
	for (size_t i = 0; i < w->stations_n; i++)
		if (sdl_pid_equal(w->stations[i].pid, pid))
			return &w->stations[i];
	return NULL;
}

int64_t watch_registered(const struct watch *w, const struct sim_device *d, uint32_t node)
{
	for (size_t i = 0; i < w->stations_n; i++)
		if (w->stations[i].device == d && w->stations[i].serves &&
		    w->stations[i].pid.node == node)
			return w->stations[i].since_ns;
	return w->now_ns;
}

int64_t watch_was_registered(const struct watch *w, const struct sim_device *d, uint32_t node)
{
	const struct watch_use *use = &w->uses[d - w->topology->devices];

	if (use->left_node == node && w->now_ns - use->left_ns < HEARD_OF_WITHIN_NS)
		return use->left_since_ns;
	return watch_registered(w, d, node);
}

static bool is_station(const struct sdl_record_entry *e)
{
	return e->to.type == CM_STATION_D || e->to.type == CM_SIP_STATION_D ||
	       e->to.type == CM_CTI_STATION_D;
}

static void station_created(struct watch *w, const struct sdl_record_entry *e)
{
	w->stations = watch_more(w->stations, w->stations_n, sizeof(*w->stations));
	w->stations[w->stations_n++].pid = e->to;
}

static void station_labelled(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_station *s = station_of(w, e->to);
	char name[64];

	snprintf(name, sizeof(name), "%.*s", (int)e->payload_len, (const char *)e->payload);
	if (s)
		s->device = sim_topology_device(w->topology, name);
}

static void station_reset(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_station *s = station_of(w, e->to);
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	if (s && m && !((const DeviceReset *)m)->dn)
		s->reset = true;
	sdl_fields_free(&m);
}

static void station_asked(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_station *s = station_of(w, e->to);
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	if (s && m && e->number == SIG_CtiDeviceRehomeReq) {
		s->rehomer = e->from;
		s->rehomer_left = false;
	} else if (s && m && sdl_pid_equal(s->rehomer, e->from) &&
		   !((const CtiDeviceCloseDeviceReq *)m)->owner) {
		s->rehomer_left = true;
	}
	sdl_fields_free(&m);
}

bool watch_rehomer_left(const struct watch *w, struct sdl_pid station)
{
	const struct watch_station *s = station_of(w, station);

	return s && s->rehomer_left;
}

static void station_answered_line(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_station *s = station_of(w, e->from);
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	if (s && m && ((const CtiLineOpenLineRes *)m)->result)
		s->refused_ns = w->now_ns;
	sdl_fields_free(&m);
}

static bool is_recent(const struct watch *w, int64_t at_ns)
{
	return at_ns && w->now_ns - at_ns < HEARD_OF_WITHIN_NS;
}

/* A registration that crosses a rehome recreates the device at its old place for a moment. */
static bool may_be_recreated(const struct watch *w, const struct watch_station *s)
{
	return w->uses[s->device - w->topology->devices].register_asked &&
	       is_recent(w, w->register_ns);
}

static void one_place(struct watch *w, const struct watch_station *s)
{
	const struct watch_use *use = &w->uses[s->device - w->topology->devices];
	/* The CTIManager of an application that has just ended, or has just closed the device, may already
	 * have asked for it. */
	unsigned late = is_recent(w, w->app_gone_ns[0]) || is_recent(w, use->closed_ns);

	late += is_recent(w, w->app_gone_ns[1]);
	late += may_be_recreated(w, s);
	for (size_t i = 0; i < w->stations_n; i++) {
		const struct watch_station *o = &w->stations[i];

		if (o == s || o->device != s->device || !o->serves)
			continue;
		/* CMF-11: the close at a member that refuses a line and the open at the next are sent
		 * together. */
		if (o->pid.type == CM_CTI_STATION_D && is_recent(w, o->refused_ns))
			continue;
		/* Two CTIManagers may ask two members before these have heard of each other's: one that
		 * has just registered it, or a member that has just begun. */
		watch_check(w, WATCH_ONE_PLACE,
			    w->split || (watch_openers(w, s->device->name) + late > 1 &&
					 (w->now_ns - o->since_ns < HEARD_OF_WITHIN_NS ||
					  watch_up_for(w, s->pid.node, SDL_APP_CALLMANAGER) <
						  HEARD_OF_WITHIN_NS)),
			    "%s is registered at %s and at %s", s->device->name,
			    w->topology->nodes[o->pid.node - 1].name,
			    w->topology->nodes[s->pid.node - 1].name);
	}
}

static void of_group(struct watch *w, const struct watch_station *s)
{
	const int64_t at_ns = may_be_recreated(w, s)
				      ? watch_was_registered(w, s->device, s->pid.node)
				      : w->now_ns;

	watch_check(w, WATCH_IS_GROUP, watch_in_group(w, s->device, s->pid.node, at_ns),
		    "%s is registered at %s, which is not in its group", s->device->name,
		    w->topology->nodes[s->pid.node - 1].name);
}

static void station_state(struct watch *w, const struct sdl_record_entry *e)
{
	const struct sdl_type *type = watch_type_of(w, e);
	struct watch_station *s = station_of(w, e->to);
	const char *state = type && e->state < type->states_n ? type->states[e->state].name : "";
	bool before = s && s->serves;

	if (!s || !s->device)
		return;
	s->serves = !strcmp(state, "registered") || !strcmp(state, "originating");
	/* An outside phone registers with all members at once, and may call through any of them. Its
	 * extra stations must leave afterward, which REST_PLACES checks. */
	if (s->serves && !before && !s->device->outside)
		one_place(w, s);
	/* A call may come while it leaves: then it stays, and has not registered anew (USR-07). */
	if (s->serves && !before && !s->leaves) {
		s->since_ns = e->time_ns;
		of_group(w, s);
	}
	if (before && !s->serves) {
		struct watch_use *use = &w->uses[s->device - w->topology->devices];

		use->left_node = s->pid.node;
		use->left_since_ns = s->since_ns;
		use->left_ns = w->now_ns;
	}
	s->leaves = !strcmp(state, "unregistering");
}

static void station_stopped(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_station *s = station_of(w, e->to);

	if (s)
		*s = w->stations[--w->stations_n];
}

static void check_rehomes(struct watch *w, const struct sim_device *d, bool rehomes)
{
	struct watch_use *use = &w->uses[d - w->topology->devices];
	const int64_t pause_ns = watch_parameter(w, "Station Registration Retry Interval", 5) *
				 INT64_C(1000000000) / MAX(sim_host_options(w->host)->speed, 1);

	if (!rehomes || use->rehomed_ns < MAX(w->faulted_ns, w->now_ns - pause_ns / 2))
		use->rehomes = 0;
	if (!rehomes)
		return;
	use->rehomed_ns = w->now_ns;
	use->rehomes++;
	watch_check(w, WATCH_REHOME_PAUSES, use->rehomes <= QUICK_REHOMES_MAX,
		    "%s has rehomed %u times in quick succession", d->name, use->rehomes);
}

static void station_gone(struct watch *w, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const CcDevice *gone = (const CcDevice *)m;
	const struct sim_device *d = m ? sim_topology_device(w->topology, gone->device) : NULL;

	if (d && !d->outside)
		check_rehomes(w, d,
			      gone->cause == OUT_OF_SERVICE_CAUSE__REHOME_TO_HIGHER_PRIORITY_CM);
	sdl_fields_free(&m);
}

/* An outside phone is registered with all members, and moves when one displaces another. */
static void station_displaced(struct watch *w, const struct sdl_record_entry *e)
{
	const struct watch_station *s = station_of(w, e->to);

	if (s && s->device && s->device->outside)
		check_rehomes(w, s->device, true);
}

void watch_station_entry(struct watch *w, const struct sdl_record_entry *e)
{
	bool leg = e->to.type == CM_LINE_CDPC || e->to.type == CM_PARK_SLOT ||
		   e->to.type == CM_TRANSFER || e->to.type == CM_JOIN ||
		   e->to.type == CM_CONFERENCE || e->to.type == CM_PICKUP;

	if (e->to.type == CM_SIP_STATION_D)
		watch_sip_station(w, e);
	if (e->to.type == CM_CTI_STATION_D &&
	    (e->kind == SDL_REC_IN || e->kind == SDL_REC_SIGNAL) &&
	    (e->number == SIG_CtiDeviceRehomeReq || e->number == SIG_CtiDeviceCloseDeviceReq))
		station_asked(w, e);
	switch (e->kind) {
	case SDL_REC_CREATED:
		w->legs[e->node] += leg;
		if (is_station(e))
			station_created(w, e);
		break;
	case SDL_REC_STOPPED:
		w->legs[e->node] -= leg && w->legs[e->node] > 0;
		if (is_station(e))
			station_stopped(w, e);
		break;
	case SDL_REC_SIGNAL:
		if (e->number == SIG_CcResetInd && e->to.type == CM_CTI_STATION_D &&
		    e->state == CTI_STATION_REGISTERED)
			station_reset(w, e);
		if (e->number == SIG_CcDeviceGoneInd && e->to.type == CM_CTI_REGISTRAR)
			station_gone(w, e);
		if (e->number == SIG_DaDuplicateInd)
			station_displaced(w, e);
		break;
	case SDL_REC_OUT:
		if (e->number == SIG_CtiLineOpenLineRes)
			station_answered_line(w, e);
		break;
	case SDL_REC_LABEL:
		if (is_station(e))
			station_labelled(w, e);
		break;
	case SDL_REC_STATE:
		if (is_station(e))
			station_state(w, e);
		break;
	default:
		break;
	}
}

/* ---- what phones are told ------------------------------------------------------------ */

struct watch_place *watch_place_of(struct watch *w, struct sdl_pid pid)
{
	for (size_t i = 0; i < w->topology->devices_n; i++)
		if (w->places[i].pid == sdl_pid_pack(pid))
			return &w->places[i];
	return NULL;
}

static void registered(const struct sdl_record_entry *e, struct watch_place *p)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	uint8_t node = 0;

	if (m && e->number == SIG_SipRegisterOk)
		node = ((SipRegisterOk *)m)->expires_s ? (uint8_t)((SipRegisterOk *)m)->node : 0;
	else if (m)
		node = (uint8_t)((StationRegisterAck *)m)->node;
	if (node && node != p->node)
		p->since_ns = e->time_ns;
	p->node = node ? node : p->node;
	sdl_fields_free(&m);
}

/* Who wants to leave may have to stay, for a call that comes. */
static void phone_state(struct watch_place *p, const char *state)
{
	uint8_t left = p->leaves;

	p->leaves = !strcmp(state, "unregistering") ? p->node : 0;
	if (left && !strcmp(state, "registered"))
		p->node = left;
	if (strcmp(state, "registered") != 0 && strcmp(state, "token") != 0)
		p->node = 0;
}

void watch_place_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_place *p;
	char name[64];

	watch_keepalive_entry(w, e);
	if (e->number == SIG_MediaTick && e->kind == SDL_REC_IN)
		w->last_tick = e->time_ns;
	if (e->kind == SDL_REC_LABEL) {
		const struct sim_device *d;

		snprintf(name, sizeof(name), "%.*s", (int)e->payload_len, (const char *)e->payload);
		d = sim_topology_device(w->topology, name);
		if (d)
			w->places[d - w->topology->devices].pid = sdl_pid_pack(e->to);
	}
	if (e->kind == SDL_REC_STATE) {
		const struct sdl_type *type = watch_type_of(w, e);
		const char *state =
			type && e->state < type->states_n ? type->states[e->state].name : "";

		p = watch_place_of(w, e->to);
		if (p)
			phone_state(p, state);
	}
	watch_sip_phone(w, e);
	if (e->kind == SDL_REC_IN &&
	    (e->number == SIG_StationRegisterAck || e->number == SIG_SipRegisterOk)) {
		p = watch_place_of(w, e->to);
		if (p)
			registered(e, p);
	}
}

/* ---- looks --------------------------------------------------------------------------- */

uint8_t watch_phone_node(const struct watch *w, const struct sim_device *phone)
{
	const uint8_t node = w->places[phone - w->topology->devices].node;

	return srst_is_router(node) ? 0 : node;
}

bool watch_phone_home(const struct watch *w, const struct sim_device *phone)
{
	const struct watch_place *p = &w->places[phone - w->topology->devices];

	if (srst_is_router(p->node))
		return watch_crowded(w) && watch_wan_turned_away(w, p->pid) &&
		       watch_is_home(w, phone, 0, p->since_ns);
	if (!watch_there(w, phone->name) || (w->partial && !watch_has_member(w, phone)))
		return !p->node;
	/* After a power loss, a phone takes time to notice that its CallManager is gone. */
	if (p->node && !watch_ran(w, p->node, SDL_APP_CALLMANAGER, INT64_MAX))
		return false;
	return (p->node || watch_crowded(w)) && watch_is_home(w, phone, p->node, p->since_ns);
}

const char *watch_double(const struct watch *w)
{
	for (size_t i = 0; i < w->stations_n; i++)
		for (size_t k = 0; k < i; k++)
			if (w->stations[i].serves && w->stations[k].serves &&
			    w->stations[i].device == w->stations[k].device)
				return w->stations[i].device->name;
	return NULL;
}
