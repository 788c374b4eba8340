#include "sim/verify/invariants/watch_wan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "callmanager/base/process.h"
#include "common/base/checked.h"
#include "common/base/roster.h"
#include "common/base/srst.h"
#include "sdl/view/fields.h"
#include "sim/host/fault/wan.h"
#include "sim/phone/phone.h"
#include "sim/verify/invariants/watch_private.h"

#define NS_PER_S INT64_C(1000000000)
/* A frame that was sent before the failure has arrived by then. */
#define IN_FLIGHT_NS (NS_PER_S / 10)

struct phone {
	uint64_t pid;
	uint16_t site; /* as it was last wired, like router */
	uint8_t router;
	int64_t monitor_ns;
	int64_t wired_ns;
	int64_t in_srst_ns; /* when it registered with a router; 0 = it is not there */
	bool had_router;
	bool turned_away;
};

struct link {
	bool failed;
	int64_t failed_ns;
	int64_t long_outage_ended_ns; /* of one that no phone can have missed */
};

struct watch_wan {
	struct link *links; /* by site; see link_of */
	size_t links_n;
	struct roster phones;
	int64_t dropped_until_ns; /* until then, the end of a connection may be due to drop_link */
};

static struct roster_key pid_of(const void *row)
{
	return (struct roster_key){ &((const struct phone *)row)->pid, sizeof(uint64_t) };
}

static const struct roster_kind phones = { sizeof(struct phone), pid_of };

void watch_wan_free(struct watch_wan *wan)
{
	if (!wan)
		return;
	roster_free(&wan->phones);
	free(wan->links);
	free(wan);
}

static struct link *link_of(const struct watch *w, unsigned site)
{
	while (w->wan->links_n <= site) {
		w->wan->links = watch_more(w->wan->links, w->wan->links_n, sizeof(struct link));
		w->wan->links_n++;
	}
	return &w->wan->links[site];
}

static int64_t scaled_ns(const struct watch *w, int64_t seconds)
{
	return seconds * NS_PER_S / sim_host_options(w->host)->speed;
}

static int64_t parameter_ns(const struct watch *w, enum param_id id)
{
	struct param_set params;

	sim_host_params(w->host, SIM_NODE_PHONES, &params);
	return param_ns(&params, id);
}

static void note(struct watch *w, const struct sim_fault *f)
{
	struct sim_error unknown;
	struct link *link;
	int site;

	if (sim_fault_has(f, FAULT_DISCONNECTS))
		w->wan->dropped_until_ns = w->now_ns + IN_FLIGHT_NS;
	if (sim_fault_def(f->kind)->target != FAULT_ON_SITE || !sim_fault_affects(f, FAULT_DIVIDES))
		return;
	site = sim_site_number(sim_host_options(w->host)->topology, f->a, &unknown);
	if (site < 0)
		return;
	link = link_of(w, (unsigned)site);
	w->split = true;
	w->troubled_ns = w->now_ns;
	link->failed = sim_fault_has(f, FAULT_DIVIDES);
	if (link->failed)
		link->failed_ns = w->now_ns;
	else if (w->now_ns - link->failed_ns > 2 * parameter_ns(w, PARAM_STATION_RETRY_INTERVAL))
		link->long_outage_ended_ns = w->now_ns;
}

/* When the earlier of the failed links between two sites went down; INT64_MAX if neither is. */
static int64_t separated_since(const struct watch *w, unsigned a, unsigned b)
{
	const int64_t a_ns = link_of(w, a)->failed ? link_of(w, a)->failed_ns : INT64_MAX;
	const int64_t b_ns = link_of(w, b)->failed ? link_of(w, b)->failed_ns : INT64_MAX;

	return a == b ? INT64_MAX : a_ns < b_ns ? a_ns : b_ns;
}

bool watch_wan_separates(const struct watch *w, unsigned a, unsigned b)
{
	return w->wan && separated_since(w, a, b) != INT64_MAX;
}

/* Whether signals may wait in a program, or on a link, for longer than they take to travel. */
static bool may_be_late(const struct watch *w, int64_t since_ns)
{
	bool late = sim_host_options(w->host)->busy_ns > 0 || w->delayed_ns > since_ns;

	for (size_t i = 0; i < w->programs_n; i++)
		late = late || w->programs[i].thawed_ns >= since_ns;
	for (size_t i = 0; i < w->lines_n; i++)
		late = late || w->lines[i].slow;
	return late;
}

/* A client also reports a problem with its own key as the end of the connection. */
static bool is_key_error(const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = e->number == SIG_SdlConnDown
				      ? sdl_fields_unpack(e->number, e->payload, e->payload_len)
				      : NULL;
	const bool key = m && ((const SdlConnStatus *)m)->reason == LINK_REASON__LINK_KEY;

	sdl_fields_free(&m);
	return key;
}

static void check_silence(struct watch *w, const struct sdl_record_entry *e, unsigned site)
{
	const int64_t since_ns =
		separated_since(w, site, sim_wan_site_seen(w->host, e->from.node, site));
	const bool dropped = e->number == SIG_SdlConnDown && w->now_ns < w->wan->dropped_until_ns;

	if (since_ns != INT64_MAX && !dropped && !is_key_error(e))
		watch_check(w, WATCH_WAN_SILENT,
			    w->now_ns - since_ns < IN_FLIGHT_NS || may_be_late(w, since_ns),
			    "%s from node %u reached node %u across a failed WAN link",
			    signal_def(e->number)->name, e->from.node, e->node);
}

/* ---- phones -------------------------------------------------------------------------- */

static void wired(struct watch *w, const struct sdl_record_entry *e, struct phone *phone)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const PhoneWiring *wiring = m && e->number == SIG_PhoneStart ? ((PhoneStart *)m)->wiring
								     : (const PhoneWiring *)m;
	const PhoneSrst *srst = wiring ? wiring->srst : NULL;
	struct phone now = { .pid = sdl_pid_pack(e->to), .wired_ns = w->now_ns };

	now.site = wiring ? (uint16_t)wiring->site : 0;
	if (srst) {
		now.router = (uint8_t)srst->node;
		now.monitor_ns = srst->has_monitor_s
					 ? scaled_ns(w, srst->monitor_s)
					 : parameter_ns(w, PARAM_CONNECTION_MONITOR_DURATION);
	}
	now.had_router =
		phone && e->number == SIG_PhoneWiring && (phone->router || phone->had_router);
	if (phone)
		*phone = now;
	else
		roster_add(&phones, &w->wan->phones, &now);
	sdl_fields_free(&m);
}

static void check_return(struct watch *w, const struct sdl_record_entry *e,
			 const struct phone *phone)
{
	const unsigned sites[] = { phone->site, sim_wan_site_of(w->host, e->to.node) };
	int64_t since_ns = phone->in_srst_ns;

	/* A restart of the member does not count, because the phone may not notice it. */
	for (size_t i = 0; i < 2 && sites[0] != sites[1]; i++)
		if (link_of(w, sites[i])->long_outage_ended_ns > since_ns)
			since_ns = link_of(w, sites[i])->long_outage_ended_ns;
	/* A fifth is allowed for clock skew. A frozen phones program does not poll. */
	watch_check(w, WATCH_SRST_MONITOR,
		    w->now_ns - since_ns >= phone->monitor_ns * 4 / 5 ||
			    may_be_late(w, phone->in_srst_ns),
		    "a phone leaves SRST for node %u after %lld ms instead of %lld ms", e->to.node,
		    (long long)((w->now_ns - since_ns) / 1000000),
		    (long long)(phone->monitor_ns / 1000000));
}

static void phone_sends(struct watch *w, const struct sdl_record_entry *e, struct phone *phone)
{
	const bool router = srst_is_router(e->to.node);

	watch_check(w, WATCH_WAN_SILENT,
		    separated_since(w, phone->site,
				    sim_wan_site_seen(w->host, e->to.node, phone->site)) >
				    w->now_ns - IN_FLIGHT_NS ||
			    may_be_late(w, 1),
		    "a phone sends %s to node %u across a failed WAN link",
		    signal_def(e->number)->name, e->to.node);
	if (e->number == SIG_StationRegister || e->number == SIG_SipRegister) {
		phone->in_srst_ns = router ? w->now_ns : 0;
		phone->turned_away = false;
		watch_check(w, WATCH_SRST_OWN,
			    !router || e->to.node == phone->router || phone->had_router,
			    "a phone registers with router %u, which its pool does not use",
			    e->to.node);
	}
	if ((e->number == SIG_StationRegisterTokenReq || e->number == SIG_SipToken) &&
	    phone->in_srst_ns)
		check_return(w, e, phone);
}

static void phone_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool sends = e->kind == SDL_REC_OUT;
	const struct sdl_pid pid = sends ? e->from : e->to;
	const uint64_t key = sdl_pid_pack(pid);
	struct phone *phone;

	if (pid.type != PHONES_SCCP_PHONE && pid.type != PHONES_SIP_PHONE)
		return;
	phone = roster_find(&phones, &w->wan->phones, &key, sizeof(key));
	if (sends && phone && e->to.app == SDL_APP_CALLMANAGER && e->number != SIG_StationPathLost)
		phone_sends(w, e, phone);
	else if ((e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN) &&
		 (e->number == SIG_PhoneStart || e->number == SIG_PhoneWiring))
		wired(w, e, phone);
	else if (phone && e->kind == SDL_REC_IN &&
		 (e->number == SIG_StationRegisterTokenReject || e->number == SIG_SipTokenFailure))
		phone->turned_away = true;
}

bool watch_wan_turned_away(const struct watch *w, uint64_t pid)
{
	const struct phone *phone = roster_find(&phones, &w->wan->phones, &pid, sizeof(pid));

	return phone && phone->turned_away;
}

bool watch_wan_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (!w->topology->sites_n)
		return false;
	if (!w->wan)
		w->wan = checked_calloc(1, sizeof(*w->wan));
	if (e->kind == SDL_REC_FAULT)
		note(w, &w->fault);
	else if (e->app == SDL_APP_PHONES)
		phone_entry(w, e);
	else if (e->kind == SDL_REC_IN && e->from.app != SDL_APP_PHONES &&
		 e->from.app != SDL_APP_HARNESS && e->from.app != SDL_APP_OUTSIDE)
		check_silence(w, e, sim_wan_site_of(w->host, e->node));
	return e->app == SDL_APP_CALLMANAGER && srst_is_router(e->node) &&
	       e->kind != SDL_REC_UNEXPECTED && e->kind != SDL_REC_MALFORMED;
}

struct leftovers {
	bool phone, leg;
};

static void find_leftover(void *arg, struct sdl_process *process)
{
	struct leftovers *found = arg;
	const uint8_t type = sdl_self(process).type;

	found->phone |= type == CM_STATION_D || type == CM_SIP_STATION_D;
	found->leg |= type == CM_LINE_CDPC;
}

const char *watch_router_leftover(const struct watch *w, struct sdl_program *router)
{
	struct leftovers found = { false, false };

	if (router)
		sdl_program_each(router, find_leftover, &found);
	if (found.leg)
		return "call leg";
	/* A full CallManager leaves a phone in SRST. */
	return found.phone && !watch_crowded(w) ? "phone" : NULL;
}
