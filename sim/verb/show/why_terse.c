/* rehome why in transcripts, whose wording is released. Only a wrong result may change here; all other
 * work belongs in sim/state/explain.h. */
#include "sim/verb/show/why_private.h"

#include <string.h>

#include "common/base/shell_text.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"

#define PUT(...)     sdl_text_put(t, __VA_ARGS__)
#define NODE(number) state_node_name(w->state, number).text
#define SINCE(at_ns) SIM_WHY_SINCE(w, at_ns)

static const struct sim_topology *topology_of(const struct sim_why *w)
{
	return sim_host_options(w->call->host)->topology;
}

static const struct state_program *callmanager(const struct sim_why *w, uint8_t node)
{
	return state_program_at(w->state, node, SDL_APP_CALLMANAGER);
}

static bool put_timer(struct sdl_text *t, const struct state_process *p, uint16_t timer,
		      const char *words)
{
	if (state_timer(p, timer) >= 0)
		PUT("%s%s", words, state_seconds(state_timer(p, timer)).text);
	return state_timer(p, timer) >= 0;
}

/* A failed WAN link between the site and the first of those nodes that has one. */
static bool put_wan(struct sdl_text *t, const struct sim_why *w, unsigned site,
		    const uint8_t *nodes, size_t n)
{
	struct sim_host *host = w->call->host;

	for (size_t i = 0; i < n; i++) {
		const unsigned failed =
			sim_wan_between(host, site, sim_wan_site_seen(host, nodes[i], site));
		const struct sim_wan_link *link = sim_wan_link(host, failed);

		if (!failed)
			continue;
		PUT("; the WAN link of %s %shas been down for %s",
		    sim_site_name(topology_of(w), failed), link->next_ns ? "is flapping, and " : "",
		    SINCE(link->since_ns));
		return true;
	}
	return false;
}

/* ---- devices ---- */

/* The members that come before where it is. Returns whether one of them is in service. */
static bool put_better(struct sdl_text *t, const struct sim_why *w,
		       const struct state_process *party)
{
	bool any = false;

	for (unsigned i = 0; i < state_rank(party, party->at); i++) {
		const struct state_program *p = callmanager(w, party->group[i]);
		const struct sim_door_link *link = p ? state_link(party->program, p) : NULL;
		const bool up = link && link->in_service && p->state == SIM_READY;
		const int64_t since_ns =
			!p ? 0
			: link && p->state == SIM_READY && link->since_ns > p->since_ns
				? link->since_ns
				: p->since_ns;

		PUT("; %s ", NODE(party->group[i]));
		if (!p || p->state != SIM_READY)
			PUT("%s",
			    p && p->fault != FAULT_REMOVE ? sim_state_name(p->state) : "gone");
		else
			PUT(up ? "in service" : "not reached by %s", party->program->name);
		PUT(" since %s", SINCE(since_ns));
		any |= up;
	}
	return any;
}

static void put_supervision(struct sdl_text *t, const struct sim_why *w,
			    const struct state_process *p)
{
	const struct state_details *d = p->details;
	unsigned down = 0;

	if (d->unreachable)
		PUT("; has no network to %s", NODE(p->at));
	else if (d->missed)
		PUT("; keepalives that %s has not answered: %u", NODE(p->at), d->missed);
	if (!put_timer(t, p, SIG_StationRetransmitTimer, "; gives up in ") &&
	    !put_timer(t, p, SIG_StationAnswerTimer, "; gives up in ") &&
	    !put_timer(t, p, SIG_StationSilenceTimer, "; gives up in ") &&
	    (d->unreachable || d->missed))
		put_timer(t, p, SIG_StationKeepAliveTimer, "; next keepalive in ");
	for (unsigned i = 0; i < p->group_n; i++)
		if (d->avoid_ns[i])
			PUT("; avoids %s, which missed keepalives, for another %s",
			    NODE(p->group[i]), state_seconds(d->avoid_ns[i]).text);
	for (unsigned i = 0; i < p->group_n; i++)
		if (d->down[i])
			PUT("%s%s", down++ ? " and " : "; waits for an answer to a poll from ",
			    NODE(p->group[i]));
	if (down)
		put_timer(t, p, SIG_StationPollTimer, ", next poll in ");
}

static void put_srst(struct sdl_text *t, const struct sim_why *w, const struct state_process *p)
{
	const struct state_program *router = callmanager(w, p->details->router);

	if (router && p->at == router->node)
		PUT("; in SRST fallback, so it is out of CTI control");
	if (router && p->details->monitor_ns > 0)
		PUT("; the Connection Monitor Duration ends in %s",
		    state_seconds(p->details->monitor_ns).text);
	if (!router || p->phase != PHASE_OUT)
		return;
	if (!p->details->knows_numbers)
		PUT("; has no SRST until a CallManager has given it its numbers");
	else if (router->state != SIM_READY)
		PUT("; its router %s is %s", router->name, sim_state_name(router->state));
	else
		put_timer(t, p, SIG_StationSrstTimer, "; registers with its SRST router in ");
}

static void put_party(struct sdl_text *t, const struct sim_why *w, const struct state_process *p)
{
	const bool better = put_better(t, w, p), phone = p->role == ROLE_PHONE;

	if (phone ? better && p->phase == PHASE_IN_SERVICE && p->details->busy
		  : p->phase == PHASE_RETURNING) {
		PUT("; waits for the end of %s", state_calls_text(w->state, p->label).text);
	} else if (p->phase == PHASE_OUT && !phone) {
		PUT("; waits for a member of its group, or for the phone");
		if (p->cause)
			PUT(" (out of service: %s)",
			    state_enum_name(&out_of_service_cause__descriptor, (int)p->cause));
	} else if (p->phase == PHASE_JOINING && !phone) {
		PUT("; is being opened at %s", NODE(p->details->candidate));
	} else if (p->details->booting) {
		put_timer(t, p, SIG_StationRetryTimer, "; is booting, and registers in ");
	} else if (p->phase == PHASE_QUEUED) {
		PUT("; waits for its turn to register with %s", NODE(p->at));
	} else if (p->phase == PHASE_OUT || p->waits) {
		PUT("; waits for %s", p->waits ? p->waits : "a CallManager of its group");
	}
	if (phone)
		put_supervision(t, w, p);
	if (p->details->refused.text)
		PUT("; last refusal: %s", p->details->refused.text);
	put_srst(t, w, p);
}

static void put_places(struct sdl_text *t, const struct sim_why *w,
		       const struct state_process *party)
{
	const struct state_program *at = party ? callmanager(w, party->at) : NULL;

	STATE_EACH (station, w->state, w->name, ROLE_STATION)
		PUT("%son %s since %s", t->wanted ? ", " : "", NODE(station->at),
		    SINCE(station->born_ns));
	if (!t->wanted && at && (at->state == SIM_READY || at->state == SIM_FROZEN) && !at->source)
		PUT("not known; the CallManager of %s, where it was, %s and does not answer",
		    NODE(at->node), at->state == SIM_FROZEN ? "is frozen" : "runs");
	if (!t->wanted)
		PUT("registered nowhere");
}

static bool may_be_open(const struct sim_why *w)
{
	struct state_explanation x = { .state = state_read(w->call->host, w->name) };
	bool unopened = false;

	state_explain_device(&x, w->name);
	for (const struct state_reason *r = x.reasons; r; r = r->next)
		unopened |= r->cause == BECAUSE_NOT_OPEN;
	state_explanation_free(&x);
	state_destroy(&x.state);
	return !unopened;
}

/* Neither the phone nor a CTIManager can tell. */
static void put_orphan(struct sdl_text *t, const struct sim_why *w, const struct sim_device *device)
{
	const struct sim_program *phones = sim_host_program(w->call->host, "phones");
	const struct sim_group *group =
		device ? sim_topology_group_of(topology_of(w), device) : NULL;

	STATE_EACH (station, w->state, w->name, ROLE_STATION)
		if (station->phase == PHASE_KEPT) {
			PUT("; waits for its owner, whose CTIManager is lost");
			put_timer(t, station, SIG_OwnerAliveTimer, ", for another ");
			return;
		}
	if ((!device || device->kind != SIM_PHONE) && may_be_open(w))
		PUT("; no CTIManager that answers has it open");
	else if (!device || device->kind != SIM_PHONE)
		PUT("; no application has it open: a CTI device is registered when one opens it");
	else if (!group || !group->nodes_n)
		PUT("; its group has no members");
	else
		PUT("; the program phones, in which it is, is %s since %s",
		    phones ? sim_state_name(phones->state) : "gone",
		    SINCE(phones ? phones->since_ns : 0));
}

static void say_binding(struct sim_why *w, const struct state_process *b)
{
	const struct state_details *d = b->details;
	char text[SIM_WHY_TEXT_SIZE];
	struct sdl_text line = sdl_text_in(text, sizeof(text)), *t = &line;

	PUT("%s: %s%s%s", NODE(b->at), b->state,
	    b->phase == PHASE_STANDBY ? ", because a higher node of its group serves it" : "",
	    d->waiting ? " until its calls end" : "");
	if (d->ended.text)
		PUT("; its registration ended %s ago (%s)",
		    SINCE(d->ended.at_ns / 1000000 * 1000000), d->ended.text);
	if (d->refused.text)
		PUT("; refused %s ago: %s", SINCE(d->refused.at_ns / 1000000 * 1000000),
		    d->refused.text);
	for (const struct state_item *c = d->items; c; c = c->next)
		PUT("; %s is at %s over %s, expires in %s", c->number, c->address, c->transport,
		    state_seconds(c->ns).text);
	if (d->agent)
		PUT(" (%s)", d->agent);
	sim_why_say(w, "%s", text);
}

static void say_outside(struct sim_why *w, const struct sim_device *device, const uint8_t *group,
			size_t n)
{
	char running[SIM_WHY_TEXT_SIZE] = "";
	struct sdl_text line = sdl_text_in(running, sizeof(running)), *t = &line;

	for (size_t i = 0; i < n; i++) {
		const struct state_program *p = callmanager(w, group[i]);

		if (p && (p->state == SIM_DOWN || p->state == SIM_FROZEN))
			sim_why_say(w, "%s: the CallManager has been %s for %s", NODE(group[i]),
				    sim_state_name(p->state), SINCE(p->since_ns));
		else if (p)
			PUT("%s%s", t->wanted ? " or " : "", NODE(group[i]));
	}
	STATE_EACH (binding, w->state, w->name, ROLE_BINDING)
		say_binding(w, binding);
	if (state_next(w->state, NULL, w->name, ROLE_BINDING))
		return;
	sim_why_say(w, "No running CallManager has received credentials for it.");
	if (!*running)
		return;
	sim_why_say(w, "Register a SIP phone with %s as number %s and user %s.", running,
		    device->lines_n ? device->lines[0].dn : "(none)", device->digest_user);
	sim_why_say(
		w,
		"It uses only the servers in its settings; 'rehome status' shows their addresses.");
}

void sim_why_terse_device(struct sim_why *w)
{
	const struct sim_device *device = sim_topology_device(topology_of(w), w->name);
	const struct sim_group *g = device ? sim_topology_group_of(topology_of(w), device) : NULL;
	const struct state_process *station = state_next(w->state, NULL, w->name, ROLE_STATION);
	const struct state_process *party = state_next(w->state, NULL, w->name, ROLE_PHONE);
	char text[SIM_WHY_TEXT_SIZE];
	struct sdl_text line = sdl_text_in(text, sizeof(text)), *t = &line;
	uint8_t group[STATE_GROUP_MAX];
	size_t n = 0;

	for (; g && n < g->nodes_n; n++)
		group[n] = (uint8_t)sim_topology_node(topology_of(w), g->nodes[n]);
	party = party ? party : state_next(w->state, NULL, w->name, ROLE_CONTROLLER);
	put_places(t, w, party);
	if (device && device->outside) {
		PUT("; an outside phone, which registers over SIP");
	} else if (sim_host_is_unplugged(w->call->host, w->name)) {
		PUT("; is unplugged, until 'plug %s'", SHELL_WORD(w->name));
		if (station)
			put_timer(t, station, SIG_StationKeepAliveTimer,
				  "; its CallManager gives it up in ");
	} else if (party) {
		put_party(t, w, party);
	} else {
		put_orphan(t, w, device);
	}
	if (device && device->kind == SIM_PHONE)
		put_wan(t, w, sim_wan_site_of_device(w->call->host, device, NULL), group, n);
	sim_why_say(w, "%s: %s", w->name, text);
	if (device && device->outside)
		say_outside(w, device, group, n);
}

/* ---- applications and places ---- */

static void say_provider(struct sim_why *w, const struct state_process *p)
{
	char text[SIM_WHY_TEXT_SIZE];
	struct sdl_text line = sdl_text_in(text, sizeof(text)), *t = &line;

	PUT("%s since %s, at the CTIManager of %s (its list: ", p->state, SINCE(p->since_ns),
	    NODE(p->at));
	for (unsigned i = 0; i < p->group_n; i++)
		PUT("%s%s", i ? ", " : "", NODE(p->group[i]));
	PUT("); devices open: %u, of these out of service: %u", p->details->devices,
	    p->details->devices_out);
	if (p->waits)
		PUT("; waits for %s", p->waits);
	put_wan(t, w, sim_wan_site_of(w->call->host, p->program->node), p->group, p->group_n);
	if (p->details->refused.text)
		PUT("; last refusal: %s", p->details->refused.text);
	sim_why_say(w, "%s, provider of %s: %s", p->program->name, p->details->user, text);
	if (*p->timers)
		sim_why_say(w, "timers: %s", p->timers);
}

void sim_why_terse_app(struct sim_why *w, struct state_program *app)
{
	if (app->state != SIM_READY) {
		sim_why_say(w, "%s: %s since %s%s%s", app->name, sim_state_name(app->state),
			    SINCE(app->since_ns), *app->is->end ? ", " : "", app->is->end);
		return;
	}
	state_ask(w->state, app, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT, ROLE_ANY, NULL,
		  STATE_ANSWER_NS);
	STATE_EACH (p, w->state, NULL, ROLE_PROVIDER)
		say_provider(w, p);
	if (!w->said)
		sim_why_say(w, "%s: has no provider; its last one was refused or closed",
			    app->name);
}

void sim_why_terse_place(struct sim_why *w, uint8_t server, unsigned site)
{
	char text[SIM_WHY_TEXT_SIZE];
	struct sdl_text line = sdl_text_in(text, sizeof(text)), *t = &line;

	for (const struct state_program *p = w->state->programs; p; p = p->next)
		if (p->node == server)
			sim_why_say(w, "%s has been %s for %s.", p->name,
				    sim_state_name(p->is->state), SINCE(p->is->since_ns));
	if (!site)
		return;
	if (!put_wan(t, w, site, (const uint8_t[]){ 0 }, 1))
		PUT("; its WAN link is up%s",
		    sim_wan_link(w->call->host, site)->next_ns ? ", but flapping" : "");
	sim_why_say(w, "Site %s%s.", sim_site_name(topology_of(w), site), text);
}
