/* What a simulated phone shows, compared with its station when the cluster is quiet. */
#include "sim/verify/invariants/watch_view.h"

#include "callmanager/call/leg.h"
#include "callmanager/sip/sip_station_view.h"
#include "callmanager/station/phone.h"
#include "common/base/hash.h"
#include "sdl/view/fields.h"
#include "sim/phone/sccp_phone.h"
#include "sim/phone/sip_phone.h"
#include "sim/verify/invariants/progress.h"

static uint64_t parties(const char *calling, const char *called)
{
	return hash64_text(hash64_text(0, calling ? calling : ""), called ? called : "");
}

/* A simulated phone keeps neither forwards nor parties. */
void watch_screen_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool shown = e->number == SIG_StationForwardStat ||
			   e->number == SIG_StationCallInfo || e->number == SIG_StationRegisterAck;
	struct watch_place *place = shown ? watch_place_of(w, e->to) : NULL;
	ProtobufCMessage *m =
		place ? sdl_fields_unpack(e->number, e->payload, e->payload_len) : NULL;
	const StationForwardStat *forward = (StationForwardStat *)m;
	const StationCallInfo *info = (StationCallInfo *)m;

	if (m && e->number == SIG_StationForwardStat) {
		place->forwards &= ~(UINT64_C(1) << forward->line % 64);
		place->forwards |= (uint64_t) !!forward->on << forward->line % 64;
	} else if (m && e->number == SIG_StationCallInfo) {
		place->shown_call = info->call_reference;
		place->shown_parties = parties(info->calling_party, info->called_party);
	} else if (m) {
		place->forwards = 0;
	}
	sdl_fields_free(&m);
}

static void expect(struct watch *w, const struct cm_station *s, const char *what, uint64_t shown,
		   uint64_t real)
{
	watch_check(w, WATCH_SCREEN, shown == real,
		    "%s: %s is %llu at the phone, but %llu at its CallManager", s->name, what,
		    (unsigned long long)shown, (unsigned long long)real);
}

static void check_sccp(struct watch *w, const struct cm_phone *station, struct sccp_phone *phone)
{
	const struct cm_station *s = &station->station;
	const struct watch_place *place = watch_place_of(w, station->pid);
	uint64_t calls = 0, forwards = 0;
	bool rings = false, tone = false;

	for (const struct cm_station_remote *r = s->remotes; r; r = r->next)
		calls++;
	for (const struct cm_station_call *c = s->calls; c; c = c->next, calls++) {
		const struct sccp_call *shown = sim_sccp_call(phone, c->ci);
		const uint8_t state = shown ? shown->state : 0;

		/* The user has hung up, but a fault can keep the leg waiting for its peer. */
		if (w->split && state == CALL_RELEASING)
			return;
		expect(w, s, "connected", state == STATION_CALL_STATE_VALUE__Connected,
		       c->state == CTI_CALL_STATE__CONNECTED && !c->held);
		expect(w, s, "held", state == STATION_CALL_STATE_VALUE__Hold,
		       c->state == CTI_CALL_STATE__ONHOLD || c->held);
		expect(w, s, "offered", state == STATION_CALL_STATE_VALUE__RingIn,
		       cm_phone_call_waits(c));
		if (phone->base.voice.call == c->ci) {
			expect(w, s, "receiving", phone->base.voice.receiving, c->media.open);
			expect(w, s, "sending", phone->base.voice.transmitting, c->media.sending);
		}
		if (place &&
		    (state == STATION_CALL_STATE_VALUE__Connected || cm_phone_call_waits(c)))
			expect(w, s, "having the right parties",
			       place->shown_call == c->ci
				       ? place->shown_parties ==
						 parties(c->parties.calling, c->parties.called)
				       : place->shown_call != 0,
			       true);
		rings |= cm_phone_call_waits(c);
		tone |= c->state == CTI_CALL_STATE__DIALTONE || c->state == CTI_CALL_STATE__BUSY ||
			c->state == CTI_CALL_STATE__REORDER ||
			(c->state == CTI_CALL_STATE__RINGBACK && !c->held);
	}
	expect(w, s, "the ringer", phone->ringing, rings);
	expect(w, s, "the tone", phone->tone != STATION_TONE__Silence, tone);
	expect(w, s, "the number of calls", phone->calls_n, calls);
	for (size_t i = 0; i < s->lines_n; i++)
		forwards |= (uint64_t)(s->lines[i].cfa != NULL) << s->lines[i].index % 64;
	if (place)
		expect(w, s, "the set of forwarded lines", place->forwards, forwards);
}

static void check_sip(struct watch *w, struct sdl_process *station, struct sip_phone *phone)
{
	const struct cm_station *s = sdl_data(station);
	bool waits = false;

	for (const struct cm_station_call *c = s->calls; c; c = c->next)
		waits |= watch_leg_waits(w, c->leg);
	expect(w, s, "the hold of another device", phone->remote_hold,
	       cm_station_remote_held(s, 0) != NULL);
	for (const struct sip_call *c = phone->calls; c && c < phone->calls + phone->calls_n; c++)
		expect(w, s, "waiting for a response",
		       !waits && !c->try_again &&
			       (c->state == SIP_CANCELLING || c->state == SIP_HOLDING),
		       false);
	for (const struct cm_station_call *c = s->calls; c; c = c->next) {
		const struct sip_call *shown =
			sim_sip_call(phone, sip_station_call_id(station, c->ci));

		if (!shown && watch_leg_ends(w, c->leg)) /* it has yet to handle the phone's BYE */
			continue;
		if (c->state == CTI_CALL_STATE__CONNECTED || c->state == CTI_CALL_STATE__ONHOLD ||
		    cm_phone_call_waits(c))
			expect(w, s, "the presence of a call", shown != NULL, true);
		if (shown && shown->state == SIP_RINGING)
			expect(w, s, "ringing", true, c->state == CTI_CALL_STATE__ACCEPTED);
		if (shown && shown->state == SIP_CALLING)
			expect(w, s, "ringback", false, c->state == CTI_CALL_STATE__RINGBACK);
		if (shown && !shown->try_again && shown->state > SIP_CANCELLING &&
		    !(shown->state == SIP_RESUMING && watch_leg_waits(w, c->leg)))
			expect(w, s, "held", shown->state == SIP_HELD,
			       c->state == CTI_CALL_STATE__ONHOLD || c->held);
	}
}

/* Such a call goes on beside the phone's next one, until that takes its audio (MRS-06). */
static bool refused_hold(const struct watch *w, struct sdl_pid pid)
{
	const struct sim_program *p = progress_running(w, pid.node, pid.app);
	struct sdl_process *leg = p ? sdl_program_process(sim_host_running(w->host, p), pid) : NULL;

	return leg && pid.type == CM_LINE_CDPC && ((struct leg *)sdl_data(leg))->media.hold_refused;
}

void watch_screen_check(struct watch *w, struct sdl_process *station)
{
	const struct cm_phone *s = sdl_data(station);
	struct sdl_process *process;
	const struct sim_phone *phone;
	unsigned lamps = 0, active = 0;

	if (sdl_state(station) != STATION_REGISTERED || s->station.outside || s->path_lost)
		return;
	process = sdl_program_process(
		sim_host_running(w->host, sim_host_program(w->host, "phones")), s->pid);
	phone = process ? sdl_data(process) : NULL;
	if (!phone || !sdl_pid_equal(phone->place.station, sdl_self(station)) ||
	    phone->connection.held)
		return;
	for (const struct cm_station_call *c = s->station.calls; c; c = c->next)
		active += !cm_phone_call_waits(c) && c->state != CTI_CALL_STATE__ONHOLD &&
			  !c->held && !c->preserved && !watch_leg_waits(w, c->leg) &&
			  !refused_hold(w, c->leg);
	watch_check(w, WATCH_SCREEN, active <= 1, "%s has %u active calls", s->station.name,
		    active);
	for (size_t i = 0; i < s->station.lines_n; i++)
		lamps += s->station.lines[i].message_waiting;
	expect(w, &s->station, "the number of lamps", phone->lamps, lamps);
	if (sdl_self(station).type == CM_STATION_D)
		check_sccp(w, s, sdl_data(process));
	else
		check_sip(w, station, sdl_data(process));
}
