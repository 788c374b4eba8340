/* What the user of a simulated outside peer can do: the verbs of PhoneCommand. */
#include "sim/outside/peer.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "sim/media/rtp.h"

struct press {
	struct sdl_process *self;
	struct peer *peer;
	const char *number; /* NULL: none was given */
	const char **why;
};

static uint32_t refuse(const struct press *p, uint32_t result, const char *why)
{
	*p->why = why;
	return result;
}

static bool rings(const struct peer_call *call)
{
	return call->phase == PEER_RING_IN && call->shown_state >= 0;
}

static bool active(const struct peer_call *call)
{
	return call->phase != PEER_RING_IN && !call->hold;
}

static bool talks(const struct peer_call *call)
{
	return call->phase == PEER_CONNECTED && !call->hold;
}

static bool held(const struct peer_call *call)
{
	return call->hold;
}

static struct peer_call *newest(const struct press *p, bool (*is)(const struct peer_call *call))
{
	for (unsigned i = p->peer->calls_n; i-- > 0;)
		if (is(&p->peer->calls[i]))
			return &p->peer->calls[i];
	return NULL;
}

/* A phone holds its call before it takes another. Returns false if that call is not connected. */
static bool make_room(const struct press *p)
{
	struct peer_call *call = peer_is_trunk(p->peer) ? NULL : newest(p, active);

	if (call && !talks(call))
		return false;
	if (call)
		peer_hold(p->self, call, true);
	return true;
}

static uint32_t check_new_call(const struct press *p)
{
	if (!p->number || strcspn(p->number, "?") >= PEER_NUMBER_SIZE)
		return refuse(p, CTIERR_INVALID_PARAMETER, "a number to call is required");
	if (strlen(p->number) >= PEER_HEADERS_SIZE)
		return refuse(p, CTIERR_INVALID_PARAMETER, "the headers are too long");
	if (p->peer->calls_n == PEER_CALLS_MAX)
		return refuse(p, CTIERR_RESOURCE_NOT_AVAILABLE, "it cannot take another call");
	return CTIERR_SUCCESS;
}

static uint32_t press_call(const struct press *p)
{
	uint32_t result = check_new_call(p);

	if (!peer_is_trunk(p->peer) && newest(p, active))
		return refuse(p, CTIERR_CALL_ALREADY_EXISTS,
			      "a call is active: hold it or hang up first");
	if (!result)
		peer_dial(p->self, p->number);
	return result;
}

static uint32_t press_answer(const struct press *p)
{
	struct peer_call *call = newest(p, rings);

	if (!call)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE, "nothing rings");
	if (!make_room(p))
		return refuse(p, CTIERR_CALL_ALREADY_EXISTS, "another call is being set up");
	peer_answer(p->self, call);
	return CTIERR_SUCCESS;
}

uint32_t sim_outside_response(const char *text)
{
	unsigned long status = strtoul(text, NULL, 10);

	if (!strcmp(text, "trying"))
		return OUTSIDE_TRYING;
	if (!strcmp(text, "ring"))
		return OUTSIDE_RING;
	if (!strcmp(text, "answer"))
		return OUTSIDE_ANSWER;
	if (strlen(text) != 3 || status < 400 || status > 699)
		return 0;
	return (uint32_t)status;
}

static uint32_t press_reject(const struct press *p)
{
	struct peer_call *call = newest(p, rings);
	uint32_t status = p->number ? sim_outside_response(p->number) : 486;

	if (status < 400)
		return refuse(p, CTIERR_INVALID_PARAMETER, "the status must be from 400 to 699");
	if (!call)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE, "nothing rings");
	peer_reject(p->self, call, status);
	return CTIERR_SUCCESS;
}

static uint32_t press_respond(const struct press *p)
{
	uint32_t status = p->number ? sim_outside_response(p->number) : 0;

	if (!status)
		return refuse(p, CTIERR_INVALID_PARAMETER,
			      "the response must be ring, answer or a status from 400 to 699");
	p->peer->plug->respond = status;
	return CTIERR_SUCCESS;
}

static uint32_t press_hang_up(const struct press *p)
{
	struct peer_call *call = newest(p, active);

	if (!call)
		call = newest(p, held);
	if (!call)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE, "there is no call to end");
	peer_hang_up(p->self, call);
	return CTIERR_SUCCESS;
}

static uint32_t press_hold(const struct press *p)
{
	struct peer_call *call = newest(p, talks);

	if (!call)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE, "no call is connected");
	peer_hold(p->self, call, true);
	return CTIERR_SUCCESS;
}

static uint32_t press_resume(const struct press *p)
{
	struct peer_call *call = newest(p, held);

	if (!call)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE, "no call is held");
	if (!make_room(p))
		return refuse(p, CTIERR_CALL_ALREADY_EXISTS, "another call is being set up");
	peer_hold(p->self, call, false);
	return CTIERR_SUCCESS;
}

static uint32_t press_dial(const struct press *p)
{
	const struct peer_call *call = newest(p, talks);
	SipInfo info = SIP_INFO__INIT;

	if (!p->number || strchr(p->number, '+'))
		return refuse(p, CTIERR_INVALID_PARAMETER, "the digits are 0-9, * and #");
	if (!call)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE,
			      "no call is connected; use 'call' to start one");
	if (call->media.open && call->media.event_payload) {
		sim_rtp_digits(p->self, call->media.own, p->number);
		return CTIERR_SUCCESS;
	}
	info.call_id = call->id;
	info.digits = (char *)p->number;
	sdl_send(p->self, call->dialog, SIG_SipInfo, &info);
	return CTIERR_SUCCESS;
}

/* consult is the call that the transfer replaces, or NULL. */
static void refer(const struct press *p, struct peer_call *call, const char *number,
		  const struct peer_call *consult)
{
	SipRefer request = SIP_REFER__INIT;

	request.refer = call->serial;
	request.kind = SIP_REFER_KIND__SIP_REFER_TRANSFER;
	request.has_call_id = true;
	request.call_id = call->id;
	request.refer_to = (char *)number;
	call->referring = true;
	if (consult)
		wire_refer_replacing(p->self, call->dialog, consult->dialog, &request);
	else
		sdl_send(p->self, call->dialog, SIG_SipRefer, &request);
}

static uint32_t press_blind_transfer(const struct press *p)
{
	struct peer_call *call = newest(p, talks);

	if (!call)
		call = newest(p, held);
	if (!p->number)
		return refuse(p, CTIERR_INVALID_PARAMETER, "a number to transfer to is required");
	if (!call || call->referring)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE, "there is no call to transfer");
	refer(p, call, p->number, NULL);
	return CTIERR_SUCCESS;
}

/* Before the consulted party has answered, it cancels that call and transfers blindly. */
static uint32_t complete_transfer(const struct press *p)
{
	struct peer_call *consult = newest(p, active);
	struct peer_call *call = consult ? peer_call_numbered(p->peer, consult->consults) : NULL;
	char number[PEER_NUMBER_SIZE];

	if (!call || call->referring)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE,
			      "there is no consultation call; give a number to start one");
	memcpy(number, consult->party, sizeof(number));
	if (consult->phase != PEER_CONNECTED) {
		peer_hang_up(p->self, consult); /* call is older, so it does not move */
		consult = NULL;
	}
	refer(p, call, number, consult);
	return CTIERR_SUCCESS;
}

static uint32_t press_transfer(const struct press *p)
{
	struct peer_call *call = newest(p, talks);
	uint32_t result;

	if (!p->number)
		return complete_transfer(p);
	if (!call)
		return refuse(p, CTIERR_ILLEGAL_CALLSTATE, "no call is connected");
	result = check_new_call(p);
	if (result)
		return result;
	peer_hold(p->self, call, true);
	peer_dial(p->self, p->number)->consults = call->serial;
	return CTIERR_SUCCESS;
}

uint32_t peer_press(struct sdl_process *self, const PhoneCommand *command, const char **why)
{
	static const struct {
		const char *verb;
		uint32_t (*press)(const struct press *p);
	} keys[] = {
		{ "call", press_call },		{ "answer", press_answer },
		{ "reject", press_reject },	{ "respond", press_respond },
		{ "hangup", press_hang_up },	{ "hold", press_hold },
		{ "resume", press_resume },	{ "dial", press_dial },
		{ "transfer", press_transfer }, { "blind_transfer", press_blind_transfer },
		{ "send_invite", press_call },
	};
	const struct press p = { self, sdl_data(self),
				 command->number && *command->number ? command->number : NULL,
				 why };

	if (command->line > 1)
		return refuse(&p, CTIERR_INVALID_PARAMETER, "it uses only its first line");
	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		if (!strcmp(keys[i].verb, command->verb))
			return keys[i].press(&p);
	return refuse(
		&p, CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE,
		"an outside phone has only call, answer, reject, respond, hangup, hold, resume, "
		"dial, transfer, blind-transfer, play, record, audio, show, unplug and plug");
}
