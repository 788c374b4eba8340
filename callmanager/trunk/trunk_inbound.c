/* Identifies the trunk of an incoming INVITE, and reads the parties of the call from it. */
#include "callmanager/trunk/trunk.h"

#include <string.h>

#include "callmanager/route/forwarding.h"
#include "callmanager/trunk/sip_cdpc.h"
#include "callmanager/trunk/trunk_call.h"
#include "callmanager/wire/wire.h"
#include "common/base/utf8.h"
#include "common/sip/message.h"

#define DEFAULT_PORT 5060
#define NAME_SIZE    64
#define KEYS	     "0123456789*#+"
#define SEPARATORS   "-.() "
#define LETTERS	     "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* Copies the user of a URI without its parameters, and a telephone number without its separators.
 * Other punctuation becomes _. Returns false if the user does not fit. */
static bool read_user(const WireUri *uri, char number[CM_DN_SIZE])
{
	const char *user = uri && uri->user ? uri->user : "";
	const size_t length = strcspn(user, ";");
	const bool telephone = strspn(user, KEYS SEPARATORS) >= length;
	size_t i, n = 0;

	for (i = 0; i < length && n < CM_DN_SIZE - 1; i++)
		if (!telephone)
			number[n++] = strchr(KEYS LETTERS "-.", user[i]) ? user[i] : (char)'_';
		else if (!strchr(SEPARATORS, user[i]))
			number[n++] = user[i];
	number[n] = '\0';
	return i == length;
}

/* Keeps whole, printable characters. Returns NULL if none is left. */
static char *read_name(const char *display, char name[NAME_SIZE])
{
	size_t n = 0;

	for (const char *c = display ? display : ""; *c;) {
		const size_t length = utf8_letter(c);
		const bool c1 = (unsigned char)c[0] == 0xc2 && (unsigned char)c[1] < 0xa0;

		if (n + length >= NAME_SIZE)
			break;
		if (length && (unsigned char)*c >= ' ' && *c != 0x7f && !c1) {
			memcpy(name + n, c, length);
			n += length;
		}
		c += length ? length : 1;
	}
	name[n] = '\0';
	return n ? name : NULL;
}

static const WireAddress *caller_of(const WireMessage *invite)
{
	if (invite->asserted_identity)
		return invite->asserted_identity;
	return invite->remote_party ? invite->remote_party : invite->from;
}

/* Returns 0, or the status that refuses the call. */
static uint32_t read_called(const TrunkConfig *config, const WireMessage *invite,
			    char called[CM_DN_SIZE])
{
	char dialed[CM_DN_SIZE];

	if (!read_user(invite->uri, dialed) || !cm_trunk_inbound_number(config, dialed, called))
		return 484;
	return called[strspn(called, KEYS "ABCD")] ? 404 : 0;
}

static FeatureReason diversion_reason(const WireAddress *diversion)
{
	for (size_t i = 0; i < diversion->n_param; i++) {
		if (strncmp(diversion->param[i], "reason=", strlen("reason=")) != 0)
			continue;
		if (strstr(diversion->param[i], "user-busy"))
			return FEATURE_REASON__FORWARDBUSY;
		if (strstr(diversion->param[i], "no-answer"))
			return FEATURE_REASON__FORWARDNOANSWER;
	}
	return FEATURE_REASON__FORWARDALL;
}

/* hidden: the caller's withheld number, or NULL. A caller may be diverted by its own line. */
static char *read_diverter(const WireAddress *diversion, const char *hidden,
			   char number[CM_DN_SIZE])
{
	read_user(diversion->uri, number);
	return sip_address_withheld(diversion) & SIP_WITHHELD_NUMBER ||
			       (hidden && !strcmp(number, hidden))
		       ? (char *)SIP_ANONYMOUS
		       : number;
}

static void start_call(struct sdl_process *self, const struct sdl_signal *sig,
		       const TrunkConfig *config, char *called)
{
	const WireMessage *invite = ((const SipWireData *)sig->msg)->message;
	const WireAddress *caller = caller_of(invite);
	const unsigned withheld = sip_caller_withheld(invite);
	char calling[CM_DN_SIZE], name[NAME_SIZE], first[CM_DN_SIZE], last[CM_DN_SIZE];
	const struct sdl_pid user = sdl_create(self, &cm_sip_cdpc);
	CcTrunkCall call = CC_TRUNK_CALL__INIT;

	read_user(caller->uri, calling);
	call.trunk = config->name;
	call.called = called;
	call.has_source = cm_context(self)->cdr.anywhere;
	call.source = sdl_flow_of(((const SipWireData *)sig->msg)->flow).remote.ip;
	call.calling =
		*calling && !(withheld & SIP_WITHHELD_NUMBER) ? calling : (char *)SIP_ANONYMOUS;
	call.name = read_name(caller->display ? caller->display : invite->from->display, name);
	if (withheld & SIP_WITHHELD_NAME)
		call.name = (char *)SIP_ANONYMOUS_NAME;
	/* SIPHandler has refused an INVITE with no hops left. */
	call.max_forwards = invite->has_max_forwards && invite->max_forwards < CM_MAX_FORWARDS
				    ? invite->max_forwards - 1
				    : CM_MAX_FORWARDS - 1;
	if (invite->n_diversion) { /* the most recent one comes first */
		const char *hidden = withheld & SIP_WITHHELD_NUMBER ? calling : NULL;

		call.last_redirecting = read_diverter(invite->diversion[0], hidden, last);
		call.original_called =
			read_diverter(invite->diversion[invite->n_diversion - 1], hidden, first);
		call.has_reason = true;
		call.reason = diversion_reason(invite->diversion[0]);
	}
	sdl_send(self, user, SIG_CcTrunkCallInit, &call);
	wire_admit(self, sig->from, user, 1, config->name);
}

/* Returns 0, or the status that refuses the call. */
static uint32_t admit(struct sdl_process *self, const struct sdl_signal *sig,
		      const struct cm_trunk *trunk)
{
	const SipWireData *request = sig->msg;
	const WireMessage *invite = request->message;
	char called[CM_DN_SIZE];
	uint32_t status;

	if (!cm_trunk_started(trunk))
		return 503;
	if (invite->replaces) {
		struct cm_trunk_call *call = cm_trunk_call(self, request->replaces, trunk->sipd);

		if (!call)
			return 481;
		call->awaits_invite = true;
		wire_admit(self, sig->from, call->cdpc, 1, trunk->config->name);
		return 0;
	}
	status = read_called(trunk->config, invite, called);
	if (!status)
		start_call(self, sig, trunk->config, called);
	return status;
}

bool cm_trunk_take(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipWireData *request = sig->msg;
	const WireVia *via = request->message->top_via;
	const struct cm_trunk *trunk = cm_trunk_plan_by_source(
		cm_context(self)->trunk_plan, sdl_flow_of(request->flow).remote,
		via && via->port ? via->port : DEFAULT_PORT);
	uint32_t status;

	if (!trunk)
		return false;
	status = admit(self, sig, trunk);
	if (status) {
		sdl_info(self, "call on trunk %s refused with %u", trunk->config->name, status);
		wire_respond_status(self, sig->from, status, true);
	}
	return true;
}
