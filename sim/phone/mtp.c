/* The media termination point, a part of PhoneInit. It relays RTP between an outside party and an
 * application, and reports the party's RFC 4733 digits to the application's leg. For a trunk that
 * requires an MTP, the other party takes the application's place. It runs here, beside the conference
 * bridges, so that its streams survive every CallManager. */
#include "sim/phone/phone.h"

#include "common/msg/messages.h"
#include "sim/media/media.h"

/* A call has two even ports, for the outside party and then for the application. */
#define FIRST_PORT (UINT16_MAX + 1 - 4 * MTP_CALLS_MAX)
/* Nobody closes the streams of a lost CallManager, so their ports are reused after long silence. */
#define ABANDONED_NS (INT64_C(3600) * 1000000000)

static struct mtp_call *calls_of(const struct sdl_process *self)
{
	return ((struct phones_context *)sdl_context(self))->mtp;
}

/* The leg's call, or else the one that has been free or abandoned for the longest time, or NULL. */
static struct mtp_call *find(const struct sdl_process *self, struct sdl_pid leg)
{
	struct mtp_call *calls = calls_of(self), *oldest = NULL;

	for (struct mtp_call *c = calls; c < calls + MTP_CALLS_MAX; c++) {
		const bool abandoned = !c->heard[0] && !c->heard[1] &&
				       sdl_now(self) - c->changed_ns >= ABANDONED_NS;

		if (sdl_pid_equal(c->leg, leg))
			return c;
		if ((sdl_pid_none(c->leg) || abandoned) &&
		    (!oldest || c->changed_ns < oldest->changed_ns))
			oldest = c;
	}
	return oldest;
}

/* The call that has one of the MTP's ports. Any other port gives NULL. */
static struct mtp_call *call_at(const struct sdl_process *self, uint32_t port)
{
	return port >= FIRST_PORT && port <= UINT16_MAX ? &calls_of(self)[(port - FIRST_PORT) / 4]
							: NULL;
}

static uint32_t port_of(const struct sdl_process *self, const struct mtp_call *call, bool app)
{
	return FIRST_PORT + 4 * (uint32_t)(call - calls_of(self)) + 2 * app;
}

static struct sdl_address address_of(const struct sdl_process *self, uint32_t port)
{
	return sdl_public_address(self, sdl_self(self).node, (uint16_t)port);
}

static void set_stream(struct sdl_process *self, struct mtp_call *call, bool app, bool open)
{
	const MtpStreams *m = &call->parties;
	RtpStream stream = RTP_STREAM__INIT;

	stream.ip = sdl_loopback_address(self, sdl_self(self).node, 0).ip;
	stream.port = port_of(self, call, app);
	stream.to_ip = app ? m->app_ip : m->outside_ip;
	stream.to_port = app ? m->app_port : m->outside_port;
	stream.simulated = stream.has_relay = stream.has_drop_events = true;
	stream.send = m->configured;
	stream.relay = stream.port ^ 2;
	stream.drop_events = m->drop_events && !app;
	sdl_send(self, sdl_local(self, ENDPOINT_RTP), open ? SIG_RtpOpen : SIG_RtpClose, &stream);
	call->shut[app] = !open;
	call->heard[app] &= open;
}

static void report_idle(struct sdl_process *self, struct mtp_call *call)
{
	MediaUse m = MEDIA_USE__INIT;

	if (!call->followed || call->heard[0] || call->heard[1])
		return;
	call->followed = false;
	m.type = MEDIA_TYPE__MEDIA_MTP;
	m.has_relayed = m.has_port = m.has_peer_port = true;
	m.port = port_of(self, call, false);
	m.peer_port = port_of(self, call, true);
	sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), SIG_MediaUseInd, &m);
}

static void end_call(struct sdl_process *self, struct mtp_call *call)
{
	set_stream(self, call, false, false);
	set_stream(self, call, true, false);
	report_idle(self, call);
	call->leg = (struct sdl_pid){ 0 };
}

static struct mtp_call *call_of(const struct sdl_process *self, uint32_t ip, uint32_t port)
{
	return ip == address_of(self, port).ip ? call_at(self, port) : NULL;
}

bool sim_mtp_follow(struct sdl_process *self, const MediaUse *use, bool dead)
{
	struct mtp_call *call = call_of(self, use->ip, use->port);

	call = call ? call : call_of(self, use->peer_ip, use->peer_port);
	if (!call || !(call->heard[0] || call->heard[1]))
		return false;
	call->followed = true;
	call->dead = dead;
	return true;
}

int sim_mtp_on_request(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct mtp_call *call = find(self, sig->from);
	MtpStreams m = *(const MtpStreams *)sig->msg;

	if (!call)
		return sdl_state(self);
	m.base = (ProtobufCMessage)PROTOBUF_C_MESSAGE_INIT(&mtp_streams__descriptor);
	call->parties = m;
	call->changed_ns = sdl_now(self);
	if (sig->number == SIG_MtpClose) {
		end_call(self, call);
		return sdl_state(self);
	}
	call->leg = sig->from;
	for (int app = 0; app < 2; app++) {
		set_stream(self, call, app, true);
		call->was_heard[app] = call->heard[app];
	}
	m.outside_ip = m.app_ip = address_of(self, port_of(self, call, false)).ip;
	m.outside_port = address_of(self, port_of(self, call, false)).port;
	m.app_port = address_of(self, port_of(self, call, true)).port;
	sdl_send(self, sig->from, SIG_MtpOpened, &m);
	return sdl_state(self);
}

int sim_mtp_on_digit(struct sdl_process *self, const struct sdl_signal *sig)
{
	const RtpDigit *digit = sig->msg;
	const struct mtp_call *call = call_at(self, digit->port);
	CcDtmf dtmf = CC_DTMF__INIT;

	dtmf.digits = digit->digits;
	if (call && digit->port % 4 == 0 && !sdl_pid_none(call->leg) &&
	    !call->parties.ignore_events)
		sdl_send(self, call->leg, SIG_CcDtmfInd, &dtmf);
	return sdl_state(self);
}

static bool is_orphaned(struct sdl_process *self, const struct mtp_call *call)
{
	return !sdl_link_up(self, call->leg.node, SDL_APP_CALLMANAGER) ||
	       ((const struct phones_context *)sdl_context(self))->network.lost >> call->leg.node &
		       1;
}

/* A preserved call ends when the other party's port is closed, so the relay closes its own in turn. */
int sim_mtp_on_peer(struct sdl_process *self, const struct sdl_signal *sig)
{
	const RtpPeerChanged *m = sig->msg;
	struct mtp_call *call = call_at(self, m->port);
	const bool app = m->port % 4 != 0;
	bool gone;

	if (!call || call->shut[app])
		return sdl_state(self);
	call->heard[app] = m->state == RTP_PEER_STATE__RTP_HEARD;
	/* A dead MTP sends nothing that could be refused. */
	gone = m->state == RTP_PEER_STATE__RTP_GONE ||
	       (call->followed && call->dead && !app && !call->heard[app]);
	call->was_heard[app] |= call->heard[app];
	call->changed_ns = sdl_now(self);
	if (call->parties.configured && gone && is_orphaned(self, call))
		end_call(self, call);
	else if (call->parties.configured && gone && call->was_heard[app])
		set_stream(self, call, !app, false);
	else if (call->heard[app] && call->shut[!app])
		set_stream(self, call, !app, true);
	report_idle(self, call);
	return sdl_state(self);
}
