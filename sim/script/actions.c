#include "sim/script/actions.h"

#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "callmanager/base/key_refused.h"
#include "common/base/checked.h"
#include "common/base/hash.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/phone/connection.h"
#include "sim/verb/key_note.h"

#define QUIET_NS 100000000LL /* most keys have no response; silence means success */

/* Something that a later log entry refers to when it does not carry the action's tag. */
struct key {
	enum key_kind {
		LOGIN,
		REQUEST,
		DEVICE,
		OPENED,
		HANDLE,
		WEB_REQUEST,
		DIALING,
		FAULT,
		HELD
	} kind;
	uint32_t node;
	uint64_t id;
};

struct link {
	struct key key;
	uint32_t action;
	UT_hash_handle hh;
};

struct actions {
	struct action *list;
	uint32_t n, size;
	struct link *links;
	uint64_t outage_seq; /* of the last fault that can lose messages */
};

struct actions *actions_new(void)
{
	return checked_calloc(1, sizeof(struct actions));
}

void actions_destroy(struct actions **actions)
{
	struct actions *all = *actions;
	struct link *link;

	if (!all)
		return;
	link = all->links;
	HASH_CLEAR(hh, all->links);
	for (struct link *next; link; link = next) {
		next = link->hh.next;
		free(link);
	}
	for (uint32_t i = 0; i < all->n; i++) {
		free(all->list[i].text);
		free(all->list[i].why);
	}
	free(all->list);
	free(all);
	*actions = NULL;
}

uint32_t actions_add(struct actions *all, const struct action *action)
{
	char *text = checked_strdup(action->text);

	if (all->n == all->size) {
		all->size = all->size ? all->size * 2 : 64;
		all->list = checked_realloc(all->list, all->size * sizeof(*all->list));
	}
	all->list[all->n] = *action;
	all->list[all->n].text = text;
	return ++all->n;
}

uint32_t actions_count(const struct actions *all)
{
	return all->n;
}

struct action *actions_at(const struct actions *all, uint32_t number)
{
	return &all->list[number - 1];
}

void action_refuse(struct action *a, const char *error, const char *why)
{
	if (*a->error)
		return;
	snprintf(a->error, sizeof(a->error), "%.*s", (int)sizeof(a->error) - 1, error);
	a->why = checked_strdup(why);
}

static void take_result(struct action *a, uint32_t result, const char *why)
{
	if (!*a->error)
		a->aborted = result == CTIERR_PROVIDER_CLOSED ||
			     result == CTIERR_CLUSTER_LINK_FAILURE || result == CTIERR_TIMEOUT ||
			     result == CTIERR_PROTOCOL_TIMEOUT;
	if (result)
		action_refuse(a, cti_error_name(result),
			      why && *why ? why : cti_error_text(result));
}

/* Commands are asynchronous, so the fault on the next line can take effect before them. */
static void take_response(const struct actions *all, struct action *a, uint32_t result,
			  const char *why)
{
	bool overtaken = !*a->error && a->fault_seq < all->outage_seq;

	take_result(a, result, why);
	if (overtaken &&
	    (result == CTIERR_DEVICE_OUT_OF_SERVICE || result == CTIERR_LINE_OUT_OF_SERVICE ||
	     result == CTIERR_PROVIDER_NOT_OPEN))
		a->aborted = true;
}

const char *action_unanswered(const struct action *a)
{
	if (*a->error)
		return NULL;
	if (!a->delivered)
		return "the command was never handled: its actor was frozen, killed or still "
		       "registering";
	/* WebDialer always responds, but a queued request's response has the tag of another action. */
	if (a->pending <= 0 || (a->verb && a->verb->subject == SIM_ON_WEBDIALER))
		return NULL;
	if (!a->verb || a->verb->subject != SIM_ON_PHONE)
		return "there was no response";
	/* A phone can hang up without its CallManager. */
	return a->arrived || !strcmp(a->verb->name, "hangup")
		       ? NULL
		       : "the key press never reached a CallManager";
}

/* Order decides rather than time, so that the result does not depend on the machine's load. */
bool actions_cut_off(const struct actions *all, uint32_t number)
{
	const struct action *a = actions_at(all, number);

	return a->fault_seq < all->outage_seq && (a->aborted || action_unanswered(a));
}

static bool is_command(const struct action *a, const char *name)
{
	return a->verb && !strcmp(a->verb->name, name);
}

bool actions_hung_up_late(const struct actions *all, uint32_t number)
{
	const struct action *a = actions_at(all, number);

	if (!is_command(a, "hangup") || strcmp(a->error, "ILLEGAL_CALLSTATE") != 0)
		return false;
	while (--number) {
		const struct action *earlier = actions_at(all, number);

		if (earlier->at_ns < a->at_ns - ACTION_RESPONSE_NS)
			return false;
		if (!strcmp(earlier->text, a->text)) /* the same actor has hung up already */
			return false;
		if ((is_command(earlier, "hangup") || is_command(earlier, "drop")) &&
		    !*earlier->error)
			return true;
	}
	return false;
}

bool actions_mistaken(const struct actions *all, uint32_t number)
{
	const struct action *a = actions_at(all, number);

	if (!*a->error || a->expected)
		return false;
	return !actions_cut_off(all, number) && !actions_hung_up_late(all, number);
}

bool actions_lost(const struct actions *all, uint32_t number)
{
	return action_unanswered(actions_at(all, number)) && !actions_cut_off(all, number);
}

int64_t action_settles_at(const struct action *a, int64_t slack_ns)
{
	int64_t latest = a->at_ns + ACTION_RESPONSE_NS + slack_ns;
	bool phone = a->verb && a->verb->subject == SIM_ON_PHONE;

	if (*a->error)
		return 0;
	/* In virtual time a program has emptied its queue by now, so no step is left to wait for. */
	if (!slack_ns && a->delivered &&
	    (phone ? a->confirmed || !strcmp(a->verb->name, "hangup") : a->pending <= 0))
		return 0;
	if (!a->delivered || a->pending > 0 || a->active_ns + QUIET_NS > latest)
		return latest;
	return a->active_ns ? a->active_ns + QUIET_NS : 0;
}

/* ---- links --------------------------------------------------------------------------- */

static struct link *find(const struct actions *all, struct key key)
{
	struct link *link;

	HASH_FIND_BYHASHVALUE(hh, all->links, &key, sizeof(key), (unsigned)key.id, link);
	return link;
}

static void put(struct actions *all, struct key key, uint32_t action)
{
	struct link *link = find(all, key);

	if (!link) {
		link = checked_calloc(1, sizeof(*link));
		link->key = key;
		HASH_ADD_BYHASHVALUE(hh, all->links, key, sizeof(key), (unsigned)key.id, link);
	}
	link->action = action;
}

static uint32_t get(const struct actions *all, struct key key)
{
	const struct link *link = find(all, key);

	return link ? link->action : 0;
}

static uint32_t take(struct actions *all, struct key key)
{
	struct link *link = find(all, key);
	uint32_t action = link ? link->action : 0;

	if (!link)
		return 0;
	actions_at(all, action)->pending--;
	HASH_DEL(all->links, link);
	free(link);
	return action;
}

/* The action is pending until the key is taken, or another action awaits it. */
static void await(struct actions *all, struct key key, uint32_t action)
{
	take(all, key);
	put(all, key, action);
	actions_at(all, action)->pending++;
}

static struct key named(enum key_kind kind, uint8_t node, const char *name)
{
	return (struct key){ kind, node, hash64_text(0, name ? name : "") };
}

void actions_await_login(struct actions *all, uint32_t number, uint8_t node)
{
	await(all, (struct key){ LOGIN, node, 0 }, number);
}

void actions_await_fault(struct actions *all, uint32_t number, const char *fault)
{
	put(all, named(FAULT, 0, fault), number);
}

/* ---- applications -------------------------------------------------------------------- */

/* A desk application carries out one command in several steps, such as hold and then call. */
static bool requested_by(const struct action *a, const struct sdl_record_entry *e)
{
	if (a->verb->subject == SIM_ON_WEBDIALER)
		return false;
	return !a->reacting ||
	       (a->verb->subject != SIM_ON_APP && e->number != SIG_DeviceSetRTPForCall &&
		e->number != SIG_LineGetForwardInfo);
}

static void on_request(struct actions *all, uint32_t tagged, const struct sdl_record_entry *e,
		       const ProtobufCMessage *m)
{
	uint32_t owner = 0;
	int64_t seq;

	if (sdl_field_int(m, "seq", &seq) < 0 && sdl_field_int(m, "open.seq", &seq) < 0 &&
	    sdl_field_int(m, "device.seq", &seq) < 0 && sdl_field_int(m, "filter.seq", &seq) < 0)
		return;
	if (e->number == SIG_ClientProviderOpen)
		owner = take(all, (struct key){ LOGIN, e->node, 0 });
	else if (e->number == SIG_ClientDeviceOpen)
		owner = take(all,
			     named(DEVICE, e->node, ((const ClientDeviceOpen *)m)->open->device));
	if (!owner && tagged && requested_by(actions_at(all, tagged), e))
		owner = tagged;
	if (!owner && e->number == SIG_LineOpen)
		owner = get(all,
			    (struct key){ HANDLE, e->node, ((const LineOpen *)m)->device_handle });
	/* A restarted application uses its sequence numbers again. */
	take(all, (struct key){ REQUEST, e->node, (uint64_t)seq });
	if (owner)
		await(all, (struct key){ REQUEST, e->node, (uint64_t)seq }, owner);
}

static uint32_t on_response(struct actions *all, const struct sdl_record_entry *e,
			    const Response *m)
{
	uint32_t owner = take(all, (struct key){ REQUEST, e->node, m->seq });

	if (!owner)
		return 0;
	actions_at(all, owner)->active_ns = e->time_ns;
	if (m->device_handle && !m->line_handle)
		put(all, (struct key){ HANDLE, e->node, m->device_handle }, owner);
	/* An open goes on to open the lines, so the scenario's own close can overtake it. */
	if (actions_at(all, owner)->closed && m->result == CTIERR_DEVICE_NOT_OPEN)
		return 0;
	take_response(all, actions_at(all, owner), m->result, m->text);
	return m->result ? owner : 0;
}

static struct key web_request(uint8_t node, const char *verb, const char *user)
{
	struct key key = named(WEB_REQUEST, node, user);

	key.id = hash64_text(key.id, verb);
	return key;
}

static uint32_t on_web_answer(struct actions *all, uint32_t tagged,
			      const struct sdl_record_entry *e, const WebdialerAnswer *m)
{
	static const char *const names[] = {
#define RESULT(number, name, sentence) [number] = #name,
#include "sim/apps/webdialer/result.def"
#undef RESULT
	};
	bool own = tagged && !strcmp(actions_at(all, tagged)->verb->name, m->verb);
	uint32_t owner = own ? tagged : get(all, web_request(e->node, m->verb, m->user));

	if (!owner || m->desk)
		return 0;
	actions_at(all, owner)->pending = 0;
	if (!m->code || m->code >= sizeof(names) / sizeof(names[0]))
		return 0;
	action_refuse(actions_at(all, owner), names[m->code], m->text);
	return owner;
}

static uint32_t in_application(struct actions *all, uint32_t tagged,
			       const struct sdl_record_entry *e)
{
	struct action *a = tagged ? actions_at(all, tagged) : NULL;
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	uint32_t refused = 0;

	if (!m)
		return 0;
	if (a && e->number == SIG_AppCommand) {
		const AppCommand *command = (const AppCommand *)m;

		a->delivered = true;
		a->handler = e->to;
		if (a->verb->subject == SIM_ON_WEBDIALER)
			await(all, web_request(e->node, command->verb, command->user), tagged);
	} else if (a && !sdl_pid_equal(a->handler, e->to)) {
		tagged = 0; /* the action has reached another application */
	} else if (a && !sdl_pid_equal(e->from, e->to)) {
		a->reacting = true;
	}
	if (e->number == SIG_Response)
		refused = on_response(all, e, (const Response *)m);
	else if (e->number == SIG_WebdialerAnswer)
		refused = on_web_answer(all, tagged, e, (const WebdialerAnswer *)m);
	else if (e->number == SIG_Shown)
		refused = tagged && *a->error ? tagged : 0;
	else if (sdl_pid_equal(e->from, e->to))
		on_request(all, tagged, e, m);
	sdl_fields_free(&m);
	return refused;
}

/* ---- phones -------------------------------------------------------------------------- */

static bool is_handled(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN;
}

/* If the entry's text starts with prefix, splits the rest at separator and returns the second part. */
static char *split_note(const struct sdl_record_entry *e, const char *prefix, const char *separator,
			char first[400])
{
	size_t n = strlen(prefix);
	char *second;

	if (e->payload_len < n || memcmp(e->payload, prefix, n) != 0)
		return NULL;
	snprintf(first, 400, "%.*s", (int)(e->payload_len - n), (const char *)e->payload + n);
	second = strstr(first, separator);
	if (!second)
		return NULL;
	*second = '\0';
	return second + strlen(separator);
}

/* The phone's station process turns keys into requests, and receives the responses to them. */
static void in_callmanager(struct action *a, const struct sdl_record_entry *e)
{
	const char *why;
	uint32_t result;

	a->arrived = true;
	if (is_handled(e) && e->from.app == SDL_APP_PHONES) {
		a->pending--;
		if (sdl_pid_none(a->handler))
			a->handler = e->to;
	}
	if (!sdl_pid_equal(e->to, a->handler))
		return;
	result = is_handled(e) ? sim_key_result(a->verb, e, &why) : 0;
	if (result)
		take_result(a, result, why);
}

static bool is_note(const struct sdl_record_entry *e, const char *text)
{
	return e->payload_len == strlen(text) && !memcmp(e->payload, text, e->payload_len);
}

/* A phone without a network holds its keys. They lose their tags if it sends them later. */
static void follow_held_keys(struct actions *all, uint32_t number, const struct sdl_record_entry *e)
{
	const struct key phone = { HELD, 0, sdl_pid_pack(e->from) };
	const bool sent = is_note(e, PHONE_NOTE_SENT);
	uint32_t held = get(all, phone);

	if (number > held && is_note(e, PHONE_NOTE_HELD)) {
		actions_at(all, number)->pending++;
		actions_at(all, number)->held_after = held;
		put(all, phone, number);
	} else if (held && (sent || is_note(e, PHONE_NOTE_DISCARDED))) {
		put(all, phone, 0);
		for (; sent && held; held = actions_at(all, held)->held_after)
			actions_at(all, held)->pending--;
	}
}

/* ---- the log ------------------------------------------------------------------------- */

static void on_device_command(struct actions *all, uint32_t number, uint8_t node,
			      const CommandResult *r)
{
	struct key opened = named(OPENED, node, r->device);

	if (!strcmp(r->verb, "open")) {
		/* The request is deferred while the provider is opening. */
		await(all, named(DEVICE, node, r->device), number);
		put(all, opened, number);
	} else if (!strcmp(r->verb, "close") && get(all, opened)) {
		actions_at(all, get(all, opened))->closed = true;
	}
}

static void on_result(struct actions *all, uint32_t number, const struct sdl_record_entry *e)
{
	struct action *a = actions_at(all, number);
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const CommandResult *r = (CommandResult *)m;

	if (m && !strcmp(r->verb, a->verb->name)) {
		a->delivered = true;
		take_response(all, a, r->result, r->text);
		if (!r->result)
			on_device_command(all, number, e->node, r);
		if (!r->result && (!strcmp(r->verb, "call") || !strcmp(r->verb, "dial")))
			put(all, (struct key){ DIALING, 0, sdl_pid_pack(e->from) }, number);
	}
	sdl_fields_free(&m);
}

static uint32_t tagged_action(struct actions *all, const struct sdl_record_entry *e)
{
	uint32_t number = sim_tag_action(&e->tag);

	/* A SIP phone sends the number when its inter-digit timer expires, which starts a new tag. */
	if (e->tag.origin.app == SDL_APP_PHONES && e->tag.origin.type == PHONES_SIP_PHONE) {
		struct key timer = { DIALING, e->tag.seq, sdl_pid_pack(e->tag.origin) };

		if (is_handled(e) && e->number == SIG_SipDialTimer)
			put(all, timer, get(all, (struct key){ DIALING, 0, timer.id }));
		number = get(all, timer);
	}
	return number && number <= all->n && actions_at(all, number)->verb ? number : 0;
}

static void on_fault(struct actions *all, const struct sdl_record_entry *e)
{
	struct sim_fault f;
	char *why;

	sim_fault_parse(&f, e->payload, e->payload_len);
	if (sim_fault_has(&f, FAULT_STOPS | FAULT_LOSES | FAULT_DIVIDES) &&
	    sim_fault_def(f.kind)->target != FAULT_ON_DATAGRAMS)
		all->outage_seq = e->seq;
	if (f.kind == FAULT_NOT_DONE && (why = strstr(f.a, ": "))) {
		uint32_t number;

		*why = '\0';
		number = get(all, named(FAULT, 0, f.a));
		if (number)
			action_refuse(actions_at(all, number), ACTION_NOT_DONE, why + 2);
	}
}

uint32_t actions_observe(void *arg, const struct sdl_record_entry *e)
{
	struct actions *all = arg;
	uint32_t number = tagged_action(all, e);
	struct action *a = number ? actions_at(all, number) : NULL;
	char note[400];
	const char *why;

	if (e->kind == SDL_REC_FAULT) {
		on_fault(all, e);
		return 0;
	}
	if (a)
		a->active_ns = e->time_ns;
	if (is_handled(e) && e->to.app == SDL_APP_CTI && e->to.type == APP_CTI_APPLICATION)
		return in_application(all, number, e);
	if (a && e->kind == SDL_REC_OUT && e->number == SIG_CommandResult)
		on_result(all, number, e);
	if (e->kind == SDL_REC_INFO && e->app == SDL_APP_PHONES)
		follow_held_keys(all, a && a->verb->subject == SIM_ON_PHONE ? number : 0, e);
	if (!a || a->verb->subject != SIM_ON_PHONE)
		return 0;
	if (e->kind == SDL_REC_INFO && (why = split_note(e, CM_KEY_REFUSED, " ", note)))
		action_refuse(a, note, why);
	else if (e->number == SIG_GatewayKeepAlive) /* it tries another node if this is lost */
		return 0;
	else if (e->app == SDL_APP_CALLMANAGER)
		in_callmanager(a, e);
	else if (e->app == SDL_APP_PHONES && e->kind == SDL_REC_OUT)
		a->pending += e->to.app == SDL_APP_CALLMANAGER;
	else if (e->app == SDL_APP_PHONES && e->kind == SDL_REC_IN &&
		 sdl_pid_equal(e->from, a->handler))
		a->confirmed = a->confirmed || sim_key_confirmed_by(e->number);
	return *a->error ? number : 0;
}
