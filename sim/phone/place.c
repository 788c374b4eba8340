#include "sim/phone/place.h"

#include <string.h>

#include "common/base/srst.h"
#include "sim/phone/connection.h"
#include "sim/phone/registration.h"
#include "sim/phone/srst.h"

unsigned sim_place_rank(const struct phone_place *p, uint8_t node)
{
	unsigned i = 0;

	while (i < p->group_n && p->group[i] != node)
		i++;
	return i;
}

/* The first member before that rank which is in service and none of those; 0 = none. */
static uint8_t best_before(struct sdl_process *self, const struct phone_place *p, unsigned rank,
			   uint64_t but)
{
	for (unsigned i = 0; i < rank && i < p->group_n; i++)
		if (!(but >> p->group[i] & 1) && sim_connection_usable(self, p->group[i]))
			return p->group[i];
	return 0;
}

static uint64_t avoided(struct sdl_process *self, const struct phone_place *p)
{
	uint64_t nodes = 0;

	for (unsigned i = 0; i < p->group_n; i++)
		if (sim_connection_avoids(self, p->group[i]))
			nodes |= PHONE_NODE_BIT(p->group[i]);
	return nodes;
}

bool sim_place_take_group(struct phone_place *p, const uint32_t *group, size_t n)
{
	uint8_t before[PHONE_GROUP_MAX] = { 0 };

	if (n == 0)
		return false;
	memcpy(before, p->group, p->group_n);
	memset(p->group, 0, sizeof(p->group));
	p->group_n = 0;
	for (size_t i = 0; i < n && p->group_n < PHONE_GROUP_MAX; i++)
		if (group[i] > 0 && group[i] <= SDL_NODES_MAX)
			p->group[p->group_n++] = (uint8_t)group[i];
	if (memcmp(before, p->group, sizeof(before)) == 0)
		return false;
	/* Who has rejected it by another configuration may take it now. */
	p->refused = 0;
	return true;
}

void sim_place_configure(struct phone_place *p, const uint32_t *group, size_t n)
{
	for (size_t i = 0; i < PHONE_GROUP_MAX; i++)
		p->configured[i] = i < n && group[i] <= SDL_NODES_MAX ? (uint8_t)group[i] : 0;
}

static bool is_unknown_member(const struct phone_place *p, unsigned rank)
{
	return p->configured[rank] && sim_place_rank(p, p->configured[rank]) == p->group_n;
}

void sim_place_plan_reboot(struct sdl_process *self, const struct phone_place *p)
{
	for (unsigned i = 0; i < PHONE_GROUP_MAX; i++)
		if (is_unknown_member(p, i) && !sdl_timer_running(self, SIG_StationRebootTimer))
			sdl_timer_start_param(self, SIG_StationRebootTimer,
					      PARAM_STATION_REBOOT_TIME);
}

bool sim_place_reboot_helps(struct sdl_process *self, const struct phone_place *p)
{
	for (unsigned i = 0; i < PHONE_GROUP_MAX; i++)
		if (is_unknown_member(p, i) && sim_connection_reaches(self, p->configured[i]) &&
		    sim_phone_cm_usable(self, p->configured[i]))
			return true;
	return false;
}

static void read_configuration(struct sdl_process *self, struct phone_place *p)
{
	struct phone_connection *connection = &((struct sim_phone *)sdl_data(self))->connection;
	uint32_t group[PHONE_GROUP_MAX];
	size_t n = 0;

	for (; n < PHONE_GROUP_MAX && p->configured[n]; n++)
		group[n] = p->configured[n];
	if (sim_place_take_group(p, group, n))
		memset(connection->avoid_until_ns, 0, sizeof(connection->avoid_until_ns));
	sdl_timer_stop(self, SIG_StationRebootTimer);
}

void sim_place_set(struct sdl_process *self, struct phone_place *p, uint8_t *which, uint8_t node)
{
	uint8_t before = *which;

	*which = node;
	if (before && before != p->at && before != p->target)
		sdl_unwatch(self, before, SDL_APP_CALLMANAGER);
	if (node && p->at != p->target)
		sdl_watch(self, node, SDL_APP_CALLMANAGER);
}

static void ask_turn(struct sdl_process *self, struct phone_place *p, uint8_t node)
{
	PhoneRegistration r = PHONE_REGISTRATION__INIT;

	r.node = node;
	r.has_paced = r.paced =
		p->paced && param_value(sdl_params(self), PARAM_STATION_REGISTRATION_RATE);
	sdl_send(self, sdl_local(self, PHONES_PHONE_INIT), SIG_PhoneRegisterReq, &r);
}

void sim_place_done(struct sdl_process *self, struct phone_place *p, bool silent)
{
	PhoneRegistration r = PHONE_REGISTRATION__INIT;

	r.node = p->turn;
	r.has_silent = r.silent = silent;
	if (p->turn)
		sdl_send(self, sdl_local(self, PHONES_PHONE_INIT), SIG_PhoneRegisterDone, &r);
	p->turn = 0;
}

/* It is nowhere, and waits for nothing. */
static void leave(struct sdl_process *self, struct phone_place *p)
{
	sim_place_done(self, p, false);
	sim_connection_end(self);
	p->reset_due = p->starts_anew = p->booting = false;
	sdl_timer_stop(self, SIG_StationTokenTimer);
	sdl_timer_stop(self, SIG_StationRetryTimer);
	sim_place_set(self, p, &p->target, 0);
}

/* Whether the phone already polls at the rate of one that has found no CallManager. */
static bool is_searching(struct sdl_process *self, const struct phone_place *p)
{
	return sdl_state(self) == PHONE_UNREGISTERED && !p->booting &&
	       sdl_timer_running(self, SIG_StationPollTimer);
}

bool sim_place_choose(struct sdl_process *self, struct phone_place *p)
{
	const bool searching = is_searching(self, p);
	uint8_t best = best_before(self, p, p->group_n, p->refused | avoided(self, p));

	if (!best) /* an avoided member is better than none */
		best = best_before(self, p, p->group_n, p->refused);
	if (!best && !best_before(self, p, p->group_n, 0))
		best = sim_srst_choose(self);
	leave(self, p);
	sim_place_set(self, p, &p->at, best);
	if (!best || srst_is_router(best))
		sim_place_plan_reboot(self, p);
	if (best && sim_connection_reaches(self, best))
		ask_turn(self, p, best);
	if (best)
		return true;
	if (!searching) /* else each further attempt would postpone the poll */
		sim_connection_poll_later(self);
	if (p->refused)
		sdl_timer_start_param(self, SIG_StationRetryTimer, PARAM_STATION_RETRY_INTERVAL);
	return false;
}

bool sim_place_boot(struct sdl_process *self, struct phone_place *p)
{
	if (!p->starts_anew)
		return false;
	sim_place_none(self, p);
	read_configuration(self, p);
	p->refused = 0;
	p->booting = p->paced = true;
	sdl_timer_start_param(self, SIG_StationRetryTimer, PARAM_STATION_BOOT_TIME);
	return true;
}

void sim_place_improve(struct sdl_process *self, struct phone_place *p)
{
	const uint64_t not_yet = avoided(self, p) | sim_srst_withheld(self);
	uint8_t better;

	if (p->target || sdl_timer_running(self, SIG_StationTokenTimer))
		return;
	better = best_before(self, p, sim_place_rank(p, p->at), not_yet);
	if (!better || sdl_mutant(self, MUTANT_PHONE_STAYS))
		return;
	better = best_before(self, p, sim_place_rank(p, p->at), p->refused | not_yet);
	if (!better) { /* whoever has rejected it may take it later */
		sim_place_stay(self, p, param_ns(sdl_params(self), PARAM_STATION_RETRY_INTERVAL));
		return;
	}
	if (!sim_connection_reaches(self, better)) {
		sim_connection_mark_down(self, better);
		return;
	}
	sim_place_set(self, p, &p->target, better);
	ask_turn(self, p, better);
}

void sim_place_registered(struct sdl_process *self, struct phone_place *p, struct sdl_pid station,
			  uint32_t keepalive_s)
{
	++*sdl_tally(self, "Rehome", "", "Registrations"); /* rehome up waits for these */
	p->station = station;
	if (!srst_is_router(station.node))
		sdl_timer_stop(self, SIG_StationRebootTimer);
	p->missed = 0;
	p->keepalive_s = keepalive_s > 0 ? keepalive_s : 1;
	sim_place_done(self, p, false);
	sim_connection_supervise(self);
}

void sim_place_stay(struct sdl_process *self, struct phone_place *p, int64_t wait_ns)
{
	sim_place_done(self, p, false);
	sim_place_set(self, p, &p->target, 0);
	sdl_timer_start(self, SIG_StationTokenTimer, wait_ns);
}

void sim_place_move(struct sdl_process *self, struct phone_place *p)
{
	sim_connection_end(self);
	p->reset_due = p->starts_anew = false;
	sim_place_set(self, p, &p->at, p->target);
	sim_place_set(self, p, &p->target, 0);
}

void sim_place_none(struct sdl_process *self, struct phone_place *p)
{
	leave(self, p);
	sim_place_set(self, p, &p->at, 0);
}
