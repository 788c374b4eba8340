/* Simulated phones and outside phones; see sim/phone/registration.c for what the former do. */
#include "sim/state/explain_private.h"

#include <string.h>

#include "common/base/cause.h"
#include "common/base/srst.h"
#include "sim/host/fault/wan.h"
#include "sim/topology/topology.h"

static const char *refusal_text(const char *name)
{
	int cause = CAUSE_REGFAIL_UNKNOWN;

	cause_by_name(CAUSE_REGFAIL, name, &cause);
	switch (cause) {
	case CAUSE_REGFAIL_MAX_DEV_REG_EXCEEDED:
		return ", because it has its Maximum Number of Registered Devices";
	case CAUSE_REGFAIL_DATABASE_CONFIGURATION_ERROR:
		return ", because its database does not list that node in the phone's group";
	case CAUSE_REGFAIL_NO_ENTRY_IN_DATABASE:
		return ", because its database does not have the phone";
	case CAUSE_REGFAIL_DATABASE_TIMEOUT:
		return ", because it could not read its database";
	default:
		return "";
	}
}

/* The phone believes in a registration that does not work. */
static void say_unnoticed(struct state_explanation *x, const struct state_process *phone)
{
	static const uint16_t timers[] = { SIG_StationRetransmitTimer, SIG_StationAnswerTimer,
					   SIG_StationSilenceTimer };
	int64_t left_ns = -1;

	for (size_t i = 0; i < sizeof(timers) / sizeof(timers[0]); i++) {
		const int64_t ns = state_timer(phone, timers[i]);

		left_ns = ns >= 0 && (left_ns < 0 || ns < left_ns) ? ns : left_ns;
	}
	if (left_ns >= 0)
		DUE(NOTHING, "gives up", left_ns,
		    "The phone gives up on %s in %s, unless it gets an answer.", NODE(phone->at),
		    LASTS(left_ns));
	else if ((left_ns = state_timer(phone, SIG_StationKeepAliveTimer)) >= 0)
		DUE(NOTHING, "keepalive", left_ns,
		    "The phone has not noticed yet. Its next keepalive is due in %s, and it fails "
		    "over when keepalives go unanswered or its connection closes.",
		    LASTS(left_ns));
	else
		NEXT(ANSWER, -1, "The phone has not noticed yet.");
	if (phone->details->busy)
		FACT("It has a call. If that is connected, the phone keeps it, and registers "
		     "elsewhere only afterward.");
}

/* The member works, but the phone does not use it yet. Returns false if it has no reason. */
static bool say_distrust(struct state_explanation *x, const struct state_process *phone,
			 unsigned rank)
{
	const int64_t poll_ns = state_timer(phone, SIG_StationPollTimer);
	const int64_t avoid_ns = phone->details->avoid_ns[rank],
		      monitor_ns = phone->details->monitor_ns;
	const uint8_t node = phone->group[rank];

	if (avoid_ns > 0 && state_is_registered(phone))
		DUE(DISTRUST, "may return", avoid_ns,
		    "%s works again, but it missed keepalives, so the phone avoids it for another "
		    "%s.",
		    NODE(node), LASTS(avoid_ns));
	else if (poll_ns >= 0 &&
		 (phone->details->down[rank] || (srst_is_router(phone->at) && !monitor_ns)))
		DUE(DISTRUST, "polls", poll_ns,
		    "%s works again, but the phone has yet to get an answer to a poll from it. "
		    "The next poll is in %s.",
		    NODE(node), LASTS(poll_ns));
	else if (monitor_ns > 0)
		DUE(DISTRUST, "returns", monitor_ns,
		    "%s answers again. The phone returns when the Connection Monitor Duration "
		    "ends, in %s.",
		    NODE(node), LASTS(monitor_ns));
	else
		return false;
	return true;
}

/* A better member works. */
static void say_return(struct state_explanation *x, const struct state_process *phone,
		       unsigned rank)
{
	const int64_t token_ns = state_timer(phone, SIG_StationTokenTimer);
	const int64_t poll_ns = state_timer(phone, SIG_StationPollTimer);
	const uint8_t node = phone->details->target ? phone->details->target : phone->group[rank];

	if (phone->phase == PHASE_IN_SERVICE && phone->details->busy)
		STEP(CALL, CALL, -1,
		     "%s is available, but a phone moves only when it is idle. It waits for the "
		     "end of %s.",
		     NODE(node), state_calls_text(x->state, phone->label).text);
	else if (phone->phase == PHASE_IN_SERVICE && phone->details->target)
		STEP(UNDER_WAY, TURN, -1, "The phone is waiting for its turn to move to %s.",
		     NODE(node));
	else if (phone->details->target)
		STEP(UNDER_WAY, ANSWER, state_timer(phone, SIG_StationAnswerTimer),
		     "The phone is moving to %s, and waits for an answer.", NODE(node));
	else if (say_distrust(x, phone, rank))
		return;
	else if (token_ns >= 0)
		DUE(REFUSED, "asks again", token_ns,
		    "The phone's last attempt to move to %s was declined or undone. It asks again "
		    "in %s.",
		    NODE(node), LASTS(token_ns));
	else if (!explain_recent(x, phone->program, node) && poll_ns >= 0)
		DUE(DISTRUST, "polls", poll_ns,
		    "%s is available. The phone asks to return after its next poll, in %s.",
		    NODE(node), LASTS(poll_ns));
}

static void say_reboot(struct state_explanation *x, const struct state_process *phone)
{
	const int64_t left_ns = state_timer(phone, SIG_StationRebootTimer);

	if (left_ns >= 0)
		DUE(NOTHING, "reboots", left_ns,
		    "The phone's group has changed. It reboots to read the new one in %s, "
		    "if a new member is available then.",
		    LASTS(left_ns));
}

static void say_router(struct state_explanation *x, const struct state_process *phone,
		       unsigned site)
{
	const int64_t left_ns = state_timer(phone, SIG_StationSrstTimer);

	if (!phone->details->router)
		return;
	if (!phone->details->knows_numbers)
		BECAUSE(CONFIGURATION, NULL,
			"The phone cannot use SRST, because no CallManager has given it its "
			"numbers yet.");
	else if (!explain_obstacle(x, phone->program, site, phone->details->router,
				   SDL_APP_CALLMANAGER) &&
		 left_ns >= 0)
		DUE(NOTHING, "joins router", left_ns,
		    "The phone registers with its SRST router in %s.", LASTS(left_ns));
}

/* usable: the rank of the first member that works, or group_n. */
static void say_unregistered(struct state_explanation *x, const struct state_process *phone,
			     unsigned usable, unsigned site)
{
	const int64_t retry_ns = state_timer(phone, SIG_StationRetryTimer);
	bool removed = true;

	for (unsigned i = 0; i < phone->group_n; i++) {
		const struct state_program *p =
			state_program_at(x->state, phone->group[i], SDL_APP_CALLMANAGER);

		removed = removed && (!p || p->fault == FAULT_REMOVE);
	}
	if (phone->details->booting) {
		DUE(UNDER_WAY, "boots up", retry_ns, "The phone is booting, and registers in %s.",
		    LASTS(retry_ns));
		return;
	}
	if (usable == phone->group_n) {
		say_router(x, phone, site);
		say_reboot(x, phone);
		if (!removed && phone->group_n > 1)
			FACT("Its CallManager group has only %s.",
			     explain_nodes(x, phone->group, phone->group_n).text);
		if (!removed)
			NEXT(SERVER, -1,
			     "The phone registers with the cluster when %s is available again.",
			     phone->group_n > 1 ? "a member of its group" : NODE(phone->group[0]));
	} else if (retry_ns >= 0) {
		DUE(REFUSED, "tries again", retry_ns, "The phone tries again in %s.",
		    LASTS(retry_ns));
	} else if (!say_distrust(x, phone, usable)) {
		explain_recent(x, phone->program, phone->group[usable]);
	}
}

/* Whether the router is the only server that the phone can reach. */
static bool has_only_router(const struct state_explanation *x, const struct state_process *phone,
			    unsigned site)
{
	bool only = phone->details->router && phone->details->knows_numbers &&
		    !explain_is_blocked(x->state, phone->program, site, phone->details->router,
					SDL_APP_CALLMANAGER);

	for (unsigned i = 0; only && i < phone->group_n; i++)
		only = explain_is_blocked(x->state, phone->program, site, phone->group[i],
					  SDL_APP_CALLMANAGER);
	return only;
}

static void say_registered(struct state_explanation *x, const struct state_process *phone,
			   unsigned usable, unsigned site)
{
	const unsigned rank = state_rank(phone, phone->at);

	if (srst_is_router(phone->at))
		FACT("The phone is in SRST fallback, so applications cannot control it.");
	if (explain_obstacle(x, phone->program, site, phone->at, SDL_APP_CALLMANAGER)) {
		x->standing = STANDING_OUT;
		say_unnoticed(x, phone);
		if (has_only_router(x, phone, site))
			FACT("It can reach no CallManager, so it will turn to its SRST router.");
	} else if (phone->phase == PHASE_LEAVING && !phone->details->target) {
		STEP(UNDER_WAY, ANSWER, state_timer(phone, SIG_StationAnswerTimer),
		     "The phone is unregistering, and will then register again.");
	} else if (!x->server && !phone->details->target) {
		BECAUSE(UNDER_WAY, NULL, "%s has ended the registration or lost it.",
			NODE(phone->at));
		say_unnoticed(x, phone);
	} else if (usable < rank || phone->details->target) {
		say_return(x, phone, usable);
	} else if (rank) {
		say_reboot(x, phone);
		NEXT(SERVER, -1, "The phone returns when %s is available again%s.",
		     rank > 1 ? "a preferred CallManager" : NODE(phone->group[0]),
		     srst_is_router(phone->at)
			     ? ", and has answered for the Connection Monitor Duration"
			     : "");
	}
}

void explain_phone(struct state_explanation *x, const struct state_process *phone, unsigned site)
{
	const unsigned rank = state_rank(phone, phone->at);
	const int64_t answer_ns = state_timer(phone, SIG_StationAnswerTimer);
	unsigned usable = rank;

	for (unsigned i = 0; i < rank && usable == rank; i++)
		if (!explain_obstacle(x, phone->program, site, phone->group[i],
				      SDL_APP_CALLMANAGER))
			usable = i;
	if (phone->details->refused.text && !state_is_registered(phone))
		BECAUSE(REFUSED, NULL, "A CallManager refused the phone's last attempt (%s)%s.",
			phone->details->refused.text, refusal_text(phone->details->refused.text));
	if (phone->phase == PHASE_QUEUED || phone->phase == PHASE_JOINING)
		explain_obstacle(x, phone->program, site, phone->at, SDL_APP_CALLMANAGER);
	if (state_is_registered(phone))
		say_registered(x, phone, usable, site);
	else if (phone->phase == PHASE_PRESERVED)
		STEP(CALL, CALL, -1,
		     "The phone lost its CallManager during a call, which is preserved. It "
		     "registers again when either party hangs up.");
	else if (phone->phase == PHASE_QUEUED)
		STEP(UNDER_WAY, TURN, -1, "The phone is waiting for its turn to register with %s.",
		     NODE(phone->at));
	else if (phone->phase == PHASE_JOINING)
		STEP(UNDER_WAY, ANSWER, answer_ns,
		     "The phone is registering with %s, and waits up to %s more for the answer.",
		     NODE(phone->at), LASTS(answer_ns));
	else if (phone->phase == PHASE_OUT)
		say_unregistered(x, phone, usable, site);
	else
		STEP(UNDER_WAY, TURN, -1, "The phone is being switched on.");
}

/* ---- outside phones ---- */

static void say_binding(struct state_explanation *x, const struct state_process *b)
{
	const struct state_details *d = b->details;

	if (b->phase == PHASE_STANDBY && x->standing != STANDING_OUT)
		FACT("%s is on standby for it, because a preferred CallManager serves it.",
		     NODE(b->at));
	else if (b->phase == PHASE_STANDBY)
		STEP(DISTRUST, SERVER, -1,
		     "%s is on standby for it, and takes over when it finds that no preferred "
		     "CallManager serves it.",
		     NODE(b->at));
	if (d->waiting)
		STEP(CALL, CALL, -1, "Its registration on %s changes when its calls end.",
		     NODE(b->at));
	if (d->ended.text)
		BECAUSE(REFUSED, NULL, "Its registration on %s ended %s ago (%s).", NODE(b->at),
			AGO(d->ended.at_ns), d->ended.text);
	if (d->refused.text)
		BECAUSE(REFUSED, NULL, "%s refused it %s ago: %s.", NODE(b->at),
			AGO(d->refused.at_ns), d->refused.text);
	for (const struct state_item *c = d->items; c; c = c->next)
		FACT("%s reaches %s at %s over %s%s%s%s for another %s.", NODE(b->at), c->number,
		     c->address, c->transport, d->agent ? " (" : "", d->agent ? d->agent : "",
		     d->agent ? ")" : "", LASTS(c->ns));
}

void explain_outside(struct state_explanation *x, const struct sim_device *device,
		     const struct state_process *group, unsigned site)
{
	const struct state_process *first = NULL; /* the binding at the best member that works */
	uint8_t usable[STATE_GROUP_MAX];
	bool seen = false;
	size_t n = 0;

	FACT("It is an outside phone, which registers over SIP.");
	for (const uint8_t *node = group->group; node < group->group + group->group_n; node++)
		if (!explain_outside_obstacle(x, device->name, site, *node))
			usable[n++] = *node;
		else if (x->server && x->server->node == *node)
			x->standing = STANDING_OUT;
	STATE_EACH (binding, x->state, device->name, ROLE_BINDING)
		if (binding->program->source == SOURCE_ANSWER) {
			say_binding(x, binding);
			seen = true;
			first = n && binding->at == usable[0] ? binding : first;
		}
	STATE_EACH (peer, x->state, device->name, ROLE_OUTSIDE_PEER)
		if (peer->phase == PHASE_OFF) {
			STEP(UNPLUGGED, ADMINISTRATOR, -1,
			     "The simulated phone is unplugged, and sends nothing until it is "
			     "plugged in.");
			return;
		}
	if (x->standing == STANDING_HOME || !group->group_n)
		return;
	if (!seen)
		BECAUSE(NOT_OPEN, NULL,
			"No CallManager that can be asked has received credentials for it.");
	if (!n)
		NEXT(SERVER, -1, "It can register when a member of its group is available again.");
	else if (!seen)
		NEXT(ADMINISTRATOR, -1,
		     "Register a SIP phone with %s as number %s and user %s. It uses only the "
		     "servers in its settings; 'rehome status' shows their addresses.",
		     explain_nodes(x, usable, n).text,
		     device->lines_n ? device->lines[0].dn : "(none)", device->digest_user);
	else if (x->server && x->server->node == usable[0])
		NEXT(SERVER, -1,
		     "It returns when it can register with a preferred CallManager again.");
	else if (!first || first->phase != PHASE_STANDBY || x->standing != STANDING_OUT)
		STEP(UNDER_WAY, ANSWER, -1,
		     "%s does not serve it yet. That takes a valid REGISTER, which the phone sends "
		     "at a time of its own choosing.%s",
		     NODE(usable[0]),
		     first && first->details->refused.text
			     ? " If it is refused again, correct the phone's settings."
			     : "");
}
