#include "sim/verb/key_note.h"

#include <string.h>

#include "callmanager/base/key_refused.h"
#include "common/base/shell_text.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/host/task.h"
#include "sim/state/state.h"

#define QUIET_NS 20000000LL  /* most keys have no response */
#define LIMIT_NS 300000000LL /* a server may be frozen or cut off */

struct key {
	struct sim_call *call;
	struct sim_reader *reader;
	struct sdl_tag tag;   /* of all signals that the key causes */
	struct sdl_pid phone; /* none until the command is found in the log */
	int pending;	      /* signals on their way between phones and CallManagers */
	int64_t active_ns;
	bool told;
};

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
			SHELL_WORD(k->call->subject));
	sdl_fields_free(&m);
}

static void note_refusal(struct key *k, const struct sdl_record_entry *e)
{
	char line[300], error[64], why[200];

	snprintf(line, sizeof(line), "%.*s", (int)e->payload_len, (const char *)e->payload);
	k->told = sscanf(line, CM_KEY_REFUSED "%63s %199[^\n]", error, why) == 2;
	if (k->told)
		fprintf(k->call->out, "note: the key was refused: %s (%s)\n", why, error);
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
		note_refusal(k, e);
	else if (handled && sdl_pid_equal(e->to, k->phone) &&
		 (e->number == SIG_StationStartTone || e->number == SIG_PhoneTone))
		note_tone(k, e);
}

static bool is_settled(void *arg)
{
	struct key *k = arg;

	sim_reader_read(k->reader, look_at, k);
	return k->told ||
	       (k->pending <= 0 && sim_host_now(k->call->host) > k->active_ns + QUIET_NS);
}

void sim_key_note(struct sim_call *call, struct sim_reader *reader)
{
	struct key k = { .call = call, .reader = reader, .active_ns = sim_host_now(call->host) };

	sim_host_await(call->host, is_settled, &k, k.active_ns + LIMIT_NS,
		       "the CallManager to handle the key");
}
