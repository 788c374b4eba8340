/* rehome why DEVICE: who has it, what it waits for, and its calls. */
#include "sim/verb/show/why_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/msg/messages.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/verb/wan.h"

static bool is_station(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, "StationD") || sim_why_is_type(f, "SIPStationD") ||
	       sim_why_is_type(f, "CTIStationD");
}

static bool is_phone(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, "SccpPhone") || sim_why_is_type(f, "SipPhone");
}

static bool is_keeper(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, "CTIDeviceLineMgr");
}

static bool is_party(const struct sim_why *w, const struct sim_why_found *f)
{
	return is_station(w, f) || is_phone(w, f) || is_keeper(w, f) || sim_why_is_binding(w, f);
}

/* "on ccm2 since 12.1 s, on ccm1 since ..."; false: it is on none that answers. */
static bool put_places(struct sdl_text *t, const struct sim_why *w)
{
	size_t i = 0, k = 0;
	const char *comma = "";
	struct sim_why_found f;

	while (sim_why_next(w, is_station, &i, &k, &f)) {
		sdl_text_put(t, "%son %s since ", comma, sim_why_node_name(w, f.at->node));
		sim_why_put_since(t, w, f.process->born_ns);
		comma = ", ";
	}
	return *comma != '\0';
}

/* Does the program have a link with that CallManager, and since when? */
static bool linked(const struct sim_why *w, const struct sim_program *program, uint8_t node,
		   int64_t *since_ns)
{
	const struct sim_door *d = &w->doors[program - w->programs];

	for (size_t i = 0; i < d->links_n; i++)
		if (d->links[i].node == node && d->links[i].app == SDL_APP_CALLMANAGER) {
			*since_ns = d->links[i].since_ns;
			return d->links[i].in_service;
		}
	*since_ns = 0;
	return false;
}

/* How a member of the group looks from where the device is cared for: "; ccm1 in service since 4 s". */
static bool put_member(struct sdl_text *t, const struct sim_why *w,
		       const struct sim_why_found *seen_by, uint8_t node)
{
	const struct sim_program *p = sim_host_program_at(w->call->host, node, SDL_APP_CALLMANAGER);
	int64_t since = 0;
	bool up = false;

	sdl_text_put(t, "; %s ", sim_why_node_name(w, node));
	if (!p || p->state != SIM_READY) {
		sdl_text_put(t, "%s since ", p ? sim_state_name(p->state) : "gone");
		sim_why_put_since(t, w, p ? p->since_ns : 0);
	} else {
		up = linked(w, seen_by->at, node, &since);
		sdl_text_put(t, up ? "in service since " : "not reached by %s since ",
			     seen_by->at->name);
		sim_why_put_since(t, w, since > p->since_ns ? since : p->since_ns);
	}
	return up;
}

/* The members that come before where it is. Is one of them in service? */
static bool put_better(struct sdl_text *t, const struct sim_why *w, const struct sim_why_found *f)
{
	const char *group = sim_door_fact(f->process, "group", 0);
	bool up = false;
	char *end;

	while (group && *group && *group != '\n') {
		uint8_t node = (uint8_t)strtoul(group, &end, 10);

		if (end == group || node == sim_why_node_fact(f->process, "at"))
			break;
		up |= put_member(t, w, f, node);
		group = end;
	}
	return up;
}

/* Only its CallManager knows them by number, and may not answer. */
static void put_calls(struct sdl_text *t, const struct sim_why *w)
{
	const char *first = "call ", *before = first;
	size_t i = 0, k = 0;
	struct sim_why_found f;

	while (sim_why_next(w, is_station, &i, &k, &f))
		for (size_t n = 0; sim_door_fact(f.process, "call", n); n++) {
			const char *call = sim_door_fact(f.process, "call", n);

			sdl_text_put(t, "%s%.*s", before, (int)strcspn(call, " \n"), call);
			before = ", ";
		}
	if (before == first)
		sdl_text_put(t, "its call");
}

static void put_cause(struct sdl_text *t, int cause)
{
	const ProtobufCEnumValue *v =
		protobuf_c_enum_descriptor_get_value(&out_of_service_cause__descriptor, cause);

	sdl_text_put(t, " (out of service: %s)", v ? v->name : "nobody knows why");
}

/* The time until that timer of the process fires; -1 if it is not running. */
static int64_t timer_ns(const struct sim_why_found *f, const char *timer)
{
	const char *left = strstr(f->process->timers, timer);

	return left ? strtoll(left + strlen(timer), NULL, 10) * 1000000 : -1;
}

/* Writes the words and that time, if the timer is running. */
static bool put_timer(struct sdl_text *t, const struct sim_why_found *f, const char *timer,
		      const char *words)
{
	const int64_t left_ns = timer_ns(f, timer);

	if (left_ns >= 0) {
		sdl_text_put(t, "%s", words);
		sim_why_put_seconds(t, left_ns);
	}
	return left_ns >= 0;
}

/* What a phone knows of its CallManagers, and when it acts next. */
static void put_supervision(struct sdl_text *t, const struct sim_why *w,
			    const struct sim_why_found *f)
{
	const char *missed = sim_door_fact(f->process, "missed", 0), *fact;
	const bool cut = sim_door_fact(f->process, "unreachable", 0) != NULL;
	const char *at = sim_why_node_name(w, sim_why_node_fact(f->process, "at"));
	size_t n;
	char *end;

	if (cut)
		sdl_text_put(t, "; has no network to %s", at);
	else if (missed)
		sdl_text_put(t, "; keepalives that %s has not answered: %ld", at,
			     strtol(missed, NULL, 10));
	if (!put_timer(t, f, "StationRetransmitTimer ", "; gives up in ") &&
	    !put_timer(t, f, "StationAnswerTimer ", "; gives up in ") &&
	    !put_timer(t, f, "StationSilenceTimer ", "; gives up in ") && (cut || missed))
		put_timer(t, f, "StationKeepAliveTimer ", "; next keepalive in ");
	for (n = 0; (fact = sim_door_fact(f->process, "avoids", n)); n++) {
		sdl_text_put(t, "; avoids %s, which missed keepalives, for another ",
			     sim_why_node_name(w, (uint8_t)strtoul(fact, &end, 10)));
		sim_why_put_seconds(t, strtoll(end, NULL, 10));
	}
	for (n = 0; (fact = sim_door_fact(f->process, "down", n)); n++)
		sdl_text_put(t, "%s%s", n ? " and " : "; waits for an answer to a poll from ",
			     sim_why_node_name(w, (uint8_t)strtoul(fact, NULL, 10)));
	if (n)
		put_timer(t, f, "StationPollTimer ", ", next poll in ");
}

/* The CallManager has not noticed yet if it still has the phone. */
static void put_unplugged(struct sdl_text *t, const struct sim_why *w)
{
	size_t i = 0, k = 0;
	struct sim_why_found f;

	sdl_text_put(t, "; is unplugged, until 'plug %s'", w->name);
	if (sim_why_next(w, is_station, &i, &k, &f))
		put_timer(t, &f, "StationKeepAliveTimer ", "; its CallManager gives it up in ");
}

/* What the state of who cares for the device means to its user. */
static void put_waits(struct sdl_text *t, const struct sim_why *w, const struct sim_why_found *f,
		      bool better)
{
	const char *state = f->process->state;
	const char *cause = sim_door_fact(f->process, "cause", 0);

	if (!strcmp(state, "await_rehome") ||
	    (better && !strcmp(state, "registered") && sim_door_fact(f->process, "busy", 0))) {
		sdl_text_put(t, "; waits for the end of ");
		put_calls(t, w);
	} else if (!strcmp(state, "waiting")) {
		sdl_text_put(t, "; waits for a member of its group, or for the phone");
		if (cause)
			put_cause(t, atoi(cause));
	} else if (!strcmp(state, "opening") || !strcmp(state, "lineState_opening")) {
		sdl_text_put(t, "; is being opened at %s",
			     sim_why_node_name(w, sim_why_node_fact(f->process, "candidate")));
	} else if (sim_door_fact(f->process, "booting", 0)) {
		put_timer(t, f, "StationRetryTimer ", "; is booting, and registers in ");
	} else if (!strcmp(state, "queued")) {
		sdl_text_put(t, "; waits for its turn to register with %s",
			     sim_why_node_name(w, sim_why_node_fact(f->process, "at")));
	} else if (!strcmp(state, "unregistered")) {
		sdl_text_put(t, "; waits for a CallManager of its group");
	} else if (f->process->waits) {
		sdl_text_put(t, "; waits for %s", f->process->waits);
	}
	if (is_phone(w, f))
		put_supervision(t, w, f);
	sim_why_put_refusal(t, f);
}

/* The phone itself, or the CTIManager that has it open: whoever decides where the device goes. */
static bool decider(const struct sim_why *w, struct sim_why_found *f)
{
	size_t i = 0, k = 0;

	if (sim_why_next(w, is_phone, &i, &k, f))
		return true;
	i = k = 0;
	return sim_why_next(w, is_keeper, &i, &k, f);
}

/* Whoever decides takes it to be at a CallManager that cannot be asked. */
static bool put_silent(struct sdl_text *t, const struct sim_why *w)
{
	const struct sim_program *p;
	struct sim_why_found f;

	if (!decider(w, &f))
		return false;
	p = sim_host_program_at(w->call->host, sim_why_node_fact(f.process, "at"),
				SDL_APP_CALLMANAGER);
	if (!p || (p->state != SIM_READY && p->state != SIM_FROZEN) ||
	    w->doors[p - w->programs].complete)
		return false;
	sdl_text_put(t, "not known; the CallManager of %s, where it was, %s and does not answer",
		     sim_why_node_name(w, p->node), p->state == SIM_FROZEN ? "is frozen" : "runs");
	return true;
}

static void show_parties(struct sim_why *w)
{
	struct sim_table *table = sim_table_new();
	size_t i = 0, k = 0;
	struct sim_why_found f;

	sim_table_row(table, "PROGRAM\tPROCESS\tSTATE\tSINCE\tTIMERS");
	while (sim_why_next(w, is_party, &i, &k, &f)) {
		char since[32];
		struct sdl_text t = sdl_text_in(since, sizeof(since));

		sim_why_put_since(&t, w, f.process->since_ns);
		sim_table_row(table, "%s\t%s\t%s\t%s\t%s", f.at->name, f.process->type,
			      f.process->state, since, f.process->timers);
	}
	sim_why_show(w, "processes", &table, "ttttt");
}

static void show_calls(struct sim_why *w)
{
	struct sim_table *table = NULL;
	size_t i = 0, k = 0;
	struct sim_why_found f;

	while (sim_why_next(w, is_station, &i, &k, &f))
		for (size_t n = 0; sim_door_fact(f.process, "call", n); n++) {
			char word[4][64] = { "", "", "", "" };

			sscanf(sim_door_fact(f.process, "call", n), "%63s %63s %63s %63[^ \n]",
			       word[0], word[1], word[2], word[3]);
			if (!table) {
				table = sim_table_new();
				sim_table_row(table, "CALL\tSTATE\tLINE\tOTHER PARTY");
			}
			sim_table_row(table, "%s\t%s\t%s\t%s", word[0], word[1], word[2], word[3]);
		}
	if (table)
		sim_why_show(w, "calls", &table, "tttt");
}

/* Nobody cares for it: no application has opened it, or the program in which the phones are is away. */
static void put_unregistered(struct sdl_text *t, const struct sim_why *w)
{
	const struct sim_topology *topology = sim_host_options(w->call->host)->topology;
	const struct sim_device *device = sim_topology_device(topology, w->name);
	const struct sim_program *phones = sim_host_program(w->call->host, "phones");

	if (!device || device->kind != SIM_PHONE) {
		sdl_text_put(t, "; no application has it open: a CTI device is registered when one "
				"opens it");
		return;
	}
	sdl_text_put(t, "; the program phones, in which it is, is %s since ",
		     phones ? sim_state_name(phones->state) : "gone");
	sim_why_put_since(t, w, phones ? phones->since_ns : 0);
}

/* Its owner's CTIManager is lost, and its CallManager keeps it for a while. */
static bool is_kept(const struct sim_why *w, const struct sim_why_found *f)
{
	(void)w;
	return sim_why_is_type(f, "CTIStationD") && !strcmp(f->process->state, "owner_alive");
}

static void put_kept(struct sdl_text *t, const struct sim_why_found *f)
{
	sdl_text_put(t, "; waits for its owner, whose CTIManager is lost");
	put_timer(t, f, "OwnerAliveTimer ", ", for another ");
}

/* A WAN failure that separates a phone from a member of its group. */
static void put_wan(struct sdl_text *t, const struct sim_why *w, const struct sim_device *phone)
{
	struct sim_host *host = w->call->host;
	const struct sim_topology *topology = sim_host_options(host)->topology;
	const struct sim_group *group = sim_topology_group_of(topology, phone);

	for (size_t i = 0; group && i < group->nodes_n; i++) {
		const uint8_t node = (uint8_t)sim_topology_node(topology, group->nodes[i]);

		if (sim_wan_explain(t, host, sim_wan_site_of_device(host, phone, NULL),
				    sim_wan_site_of(host, node)))
			return;
	}
}

static void put_srst(struct sdl_text *t, const struct sim_why *w, const struct sim_why_found *f)
{
	const uint8_t router = sim_why_node_fact(f->process, "srst");
	const char *monitor = sim_door_fact(f->process, "monitor", 0);
	const struct sim_program *p =
		sim_host_program_at(w->call->host, router, SDL_APP_CALLMANAGER);

	if (!p)
		return;
	if (sim_why_node_fact(f->process, "at") == router)
		sdl_text_put(t, "; in SRST fallback, so it is out of CTI control");
	if (monitor && strtoll(monitor, NULL, 10) > 0) {
		sdl_text_put(t, "; the Connection Monitor Duration ends in ");
		sim_why_put_seconds(t, strtoll(monitor, NULL, 10));
	}
	if (strcmp(f->process->state, "unregistered") != 0)
		return;
	if (*sim_door_fact(f->process, "numbers", 0) == 'u')
		sdl_text_put(t, "; has no SRST until a CallManager has given it its numbers");
	else if (p->state != SIM_READY)
		sdl_text_put(t, "; its router %s is %s", p->name, sim_state_name(p->state));
	else
		put_timer(t, f, "StationSrstTimer ", "; registers with its SRST router in ");
}

int sim_why_device(struct sim_why *w)
{
	const struct sim_device *device =
		sim_topology_device(sim_host_options(w->call->host)->topology, w->name);
	bool outside = device && device->outside;
	char text[SIM_WHY_TEXT_SIZE];
	struct sdl_text t = sdl_text_in(text, sizeof(text));
	size_t i = 0, k = 0;
	struct sim_why_found f;

	if (!put_places(&t, w) && !put_silent(&t, w))
		sdl_text_put(&t, "registered nowhere");
	if (outside) {
		sdl_text_put(&t, "; an outside phone, which registers over SIP");
	} else if (sim_host_is_unplugged(w->call->host, w->name)) {
		put_unplugged(&t, w);
	} else if (decider(w, &f)) {
		bool better = put_better(&t, w, &f);

		put_waits(&t, w, &f, better);
		put_srst(&t, w, &f);
	} else if (sim_why_next(w, is_kept, &i, &k, &f)) {
		put_kept(&t, &f);
	} else {
		put_unregistered(&t, w);
	}
	if (device && device->kind == SIM_PHONE)
		put_wan(&t, w, device);
	sim_why_say(w, "%s: %s", w->name, text);
	if (outside)
		sim_why_outside(w, device);
	i = k = 0;
	if (sim_why_next(w, is_party, &i, &k, &f)) {
		show_parties(w);
		show_calls(w);
	}
	return 0;
}

/* One that was added while the cluster runs is known only by who has to do with it. */
bool sim_why_known_device(struct sim_why *w)
{
	size_t i = 0, k = 0;
	struct sim_why_found f;

	sim_why_ask_all(w, w->name);
	return sim_topology_device(sim_host_options(w->call->host)->topology, w->name) ||
	       sim_why_next(w, is_party, &i, &k, &f);
}
