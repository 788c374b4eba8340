#include "sim/verb/key_note.h"

#include <string.h>
#include <sys/param.h>

#include "callmanager/base/key_refused.h"
#include "callmanager/call/throttle.h"
#include "common/base/shell_text.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/host/task.h"
#include "sim/phone/connection.h"
#include "sim/phone/keys.h"
#include "sim/state/state.h"

#define QUIET_NS 20000000LL  /* most keys have no response */
#define LIMIT_NS 300000000LL /* a server may be frozen or cut off */

struct key {
	struct sim_call *call;
	struct sim_reader *reader;
	struct sdl_tag tag;	/* of all signals that the key causes */
	struct sdl_pid phone;	/* none until the command is found in the log */
	struct sdl_pid station; /* none until the key has reached a CallManager */
	int pending;		/* signals on their way between phones and CallManagers */
	int64_t active_ns;
	bool sent;	/* or held, if the phone has no network */
	bool acted;	/* the station process has sent a signal */
	bool confirmed; /* to the phone */
	bool told;
};

/* Other keys, such as answer, hold the active call only to make way, and go on if that fails. */
static bool needs_hold(const struct sim_verb *key)
{
	static const char *const names[] = { "hold", "transfer", "blind_transfer", "conference",
					     "park" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (!strcmp(key->name, names[i]))
			return true;
	return false;
}

uint32_t sim_key_result(const struct sim_verb *key, const struct sdl_record_entry *e,
			const char **why)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	uint32_t result = 0;

	*why = NULL;
	if (m && e->number == SIG_CcOffHookRej) {
		result = CTIERR_RESOURCE_NOT_AVAILABLE;
		*why = ((CcRelease *)m)->cause == CM_THROTTLED_CAUSE
			       ? "the CallManager is in Code Yellow"
			       : "the line cannot take another call";
	} else if (m && m->descriptor == &cti_line_call_res__descriptor &&
		   (e->number != SIG_CtiLineCallHoldRes || needs_hold(key)) &&
		   e->number != SIG_CtiLineCallDisconnectRes) { /* that call is ending anyway */
		result = ((CtiLineCallRes *)m)->result;
	}
	sdl_fields_free(&m);
	return result;
}

static void find_command(struct key *k, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	if (m && !strcmp(((PhoneCommand *)m)->phone, k->call->subject)) {
		k->phone = e->to;
		k->tag = e->tag;
	}
	sdl_fields_free(&m);
}

static void note_tone(struct key *k, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	int64_t tone;

	k->told = m && sdl_field_int(m, "tone", &tone) == 0 &&
		  (tone == STATION_TONE__ReorderTone || tone == STATION_TONE__LineBusyTone);
	if (k->told)
		fprintf(k->call->out, SIM_KEY_NOTE_FAILED " with %s tone; see 'rehome why %s'\n",
			tone == STATION_TONE__ReorderTone ? "reorder" : "busy",
			SHELL_ARGUMENTS(k->call->subject));
	sdl_fields_free(&m);
}

static void tell_refusal(struct key *k, const char *error, const char *why)
{
	k->told = true;
	fprintf(k->call->out, "note: the key was refused: %s (%s)\n", why, error);
}

static void read_info(struct key *k, const struct sdl_record_entry *e)
{
	char line[300], error[64], why[200];

	snprintf(line, sizeof(line), "%.*s", (int)e->payload_len, (const char *)e->payload);
	k->sent |= !strcmp(line, PHONE_NOTE_HELD);
	if (sscanf(line, CM_KEY_REFUSED "%63s %199[^\n]", error, why) == 2)
		tell_refusal(k, error, why);
}

static void follow_signal(struct key *k, const struct sdl_record_entry *e)
{
	const bool from_station = !sdl_pid_none(k->station) && sdl_pid_equal(e->from, k->station);
	const char *why;
	uint32_t result;

	if (e->app == SDL_APP_CALLMANAGER && sdl_pid_equal(e->from, k->phone))
		k->station = e->to;
	k->acted |= from_station;
	if (sdl_pid_equal(e->to, k->station) && (result = sim_key_result(k->call->verb, e, &why)))
		tell_refusal(k, cti_error_name(result), why ? why : cti_error_text(result));
	if (!sdl_pid_equal(e->to, k->phone))
		return;
	k->confirmed |= from_station && sim_key_confirmed_by(e->number);
	if (e->number == SIG_StationStartTone || e->number == SIG_PhoneTone)
		note_tone(k, e);
}

/* A gateway has no station process. It checks its own keys, and its channels report their calls. */
static void follow_gateway(struct key *k, const struct sdl_record_entry *e)
{
	const bool calls = sim_phone_key(k->call->verb->name) == KEY_CALL;
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	const GatewayCall *call = calls && e->number == SIG_GatewayCall ? (GatewayCall *)m : NULL;

	k->acted = true;
	k->sent |= calls;
	k->confirmed |= calls ? call != NULL : e->app == SDL_APP_CALLMANAGER;
	k->told = call && call->inbound && call->state == GATEWAY_CALL__STATE__Ended;
	if (k->told)
		fprintf(k->call->out, SIM_KEY_NOTE_FAILED " with cause %u; see 'rehome why %s'\n",
			call->cause, SHELL_ARGUMENTS(k->call->subject));
	sdl_fields_free(&m);
}

static void look_at(void *arg, const struct sdl_record_entry *e)
{
	struct key *k = arg;
	const bool handled = e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN;

	if (sdl_pid_none(k->phone)) {
		if (handled && e->number == SIG_PhoneCommand && state_role_of(e->to) != ROLE_ANY)
			find_command(k, e);
		return;
	}
	if (k->told || e->tag.seq != k->tag.seq || !sdl_pid_equal(e->tag.origin, k->tag.origin))
		return;
	k->active_ns = sim_host_now(k->call->host);
	if (e->to.app == SDL_APP_CALLMANAGER || e->to.app == SDL_APP_PHONES)
		k->pending += (e->kind == SDL_REC_OUT) - (e->kind == SDL_REC_IN);
	if (e->kind == SDL_REC_INFO)
		read_info(k, e);
	else if (handled)
		(state_role_of(k->phone) == ROLE_GATEWAY ? follow_gateway : follow_signal)(k, e);
	else if (e->kind == SDL_REC_OUT && e->to.app == SDL_APP_CALLMANAGER)
		k->sent = true;
}

static bool is_settled(void *arg)
{
	struct key *k = arg;

	sim_reader_read(k->reader, look_at, k);
	return k->told ||
	       (k->pending <= 0 && sim_host_now(k->call->host) > k->active_ns + QUIET_NS);
}

static bool is_unanswered(const struct key *k)
{
	return !k->told && !k->confirmed && k->sent && (k->pending > 0 || sdl_pid_none(k->station));
}

static bool is_answered(void *arg)
{
	return is_settled(arg) || !is_unanswered(arg);
}

/* A simulation tests a condition only after a signal, so the end of a silence needs a deadline. */
static void await_settled(struct key *k)
{
	struct sim_host *host = k->call->host;
	const int64_t end_ns = sim_host_now(host) + LIMIT_NS;
	enum sim_until result = SIM_DEADLINE;

	while (result == SIM_DEADLINE && !is_settled(k)) {
		if (sim_host_now(host) >= end_ns || sim_host_interrupted(host))
			return;
		result = sim_host_await(host, is_settled, k,
					MIN(end_ns, sim_host_now(host) + QUIET_NS + 1),
					"the CallManager to handle the key");
	}
}

void sim_key_note(struct sim_call *call, struct sim_reader *reader)
{
	struct key k = { .call = call, .reader = reader, .active_ns = sim_host_now(call->host) };
	const enum phone_key key = sim_phone_key(call->verb->name);

	await_settled(&k);
	/* A phone can hang up without its CallManager. */
	if (key == KEY_HANG_UP)
		return;
	if (is_unanswered(&k))
		sim_host_await(call->host, is_answered, &k,
			       sim_host_now(call->host) + sim_host_delay(call->host, NULL),
			       "the CallManager to handle the key");
	if (is_unanswered(&k))
		fprintf(call->out,
			"note: there is no response to the key yet; see 'rehome why %s'\n",
			SHELL_ARGUMENTS(call->subject));
	/* The station process keeps a selection to itself, and a report if no application wants it. */
	else if (!k.told && k.sent && !k.acted && key != KEY_SELECT && key != KEY_QRT)
		fprintf(call->out, "note: the CallManager ignored the key; see 'rehome why %s'\n",
			SHELL_ARGUMENTS(call->subject));
}
