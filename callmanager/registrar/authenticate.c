#include "callmanager/registrar/authenticate.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "callmanager/registrar/binding.h"
#include "callmanager/wire/wire.h"
#include "common/sip/default_password.h"
#include "common/sip/message.h"
#include "sdl/secret.h"

struct request {
	struct sdl_process *self;
	struct cm_authenticator *a;
	struct sdl_pid asker;
	const SipWireData *data;
	const WireMessage *m;
	struct sdl_flow flow;
	const char *dn; /* the line that it claims, or NULL */
};

static struct request request_of(struct sdl_process *self, struct cm_authenticator *a,
				 const struct sdl_signal *sig)
{
	const SipWireData *data = sig->msg;
	const WireMessage *m = data->message;
	const WireAddress *line = m->method == WIRE_METHOD__WIRE_REGISTER ? m->to : m->from;

	return (struct request){ .self = self,
				 .a = a,
				 .asker = sig->from,
				 .data = data,
				 .m = m,
				 .flow = sdl_flow_of(data->flow),
				 .dn = line->uri ? line->uri->user : NULL };
}

static const WireDigest *credentials_of(const WireMessage *m)
{
	for (size_t i = 0; i < m->n_credentials; i++)
		if (m->credentials[i]->realm && strcmp(m->credentials[i]->realm, CM_SIP_REALM) == 0)
			return m->credentials[i];
	return NULL;
}

bool cm_claims_to_be_phone(const struct sdl_process *self, const SipWireData *request)
{
	struct sdl_flow flow = sdl_flow_of(request->flow);

	return cm_outside_knows_flow(self, &flow) || credentials_of(request->message);
}

static bool is_anonymous(const char *from)
{
	return !from || !strcasecmp(from, "anonymous");
}

bool cm_may_be_phone(const struct sdl_process *self, const SipWireData *request)
{
	const WireUri *uri = request->message->from->uri;
	const char *from = uri ? uri->user : NULL;

	return cm_outside_number(self, from) || cm_outside_user(self, from) ||
	       (is_anonymous(from) && cm_outside_count(self));
}

/* ---- responses ------------------------------------------------------------------------------ */

static void challenge(const struct request *r, bool stale)
{
	WireMessage response = WIRE_MESSAGE__INIT;
	WireDigest digest = WIRE_DIGEST__INIT, *list = &digest;
	char nonce[CM_NONCE_SIZE];

	cm_nonce_make(&r->a->nonces, r->flow.remote.ip, sdl_now(r->self), nonce);
	digest.realm = (char *)CM_SIP_REALM;
	digest.nonce = nonce;
	digest.algorithm = (char *)"MD5";
	digest.qop = (char *)"auth";
	digest.stale = stale;
	response.status = 401;
	response.challenge = &list;
	response.n_challenge = 1;
	r->a->challenges++;
	++*sdl_tally(r->self, COUNTER_OF_CALLMANAGER, "", "SIPLineServerAuthorizationChallenges");
	wire_respond(r->self, r->asker, &response, false);
}

struct refusal {
	uint32_t status;
	int reason;	  /* of the set REGFAIL */
	const char *text; /* also sent to the phone */
};

static const struct refusal
	unknown_user = { 404, CAUSE_REGFAIL_NO_ENTRY_IN_DATABASE,
			 "unknown user: no device has this digest user" },

	wrong_password = { 403, CAUSE_REGFAIL_AUTHENTICATION_ERROR, "wrong password" },
	throttled = { 503, CAUSE_REGFAIL_AUTHENTICATION_ERROR,
		      "too many wrong passwords from this address; wait for the Failed Login "
		      "Timer" },
	default_password = { 403, CAUSE_REGFAIL_AUTHENTICATION_ERROR,
			     "a default password is refused with --listen; set another with "
			     "'rehome admin change enduser USER --digest-password -'" },
	wrong_number = { 404, CAUSE_REGFAIL_DIRECTORY_NUMBER_MISMATCH,
			 "wrong number: it is not a line of the digest user's device" },
	wrong_caller = { 403, CAUSE_REGFAIL_DIRECTORY_NUMBER_MISMATCH,
			 "wrong number: From is not a line of the digest user's device" },
	wrong_device = { 403, CAUSE_REGFAIL_AUTHENTICATION_ERROR,
			 "the device name in Contact is not the digest user's device" },
	wrong_node = { 403, CAUSE_REGFAIL_DATABASE_CONFIGURATION_ERROR,
		       "this node is not in the device's CallManager group" },
	bad_contact = { 400, CAUSE_REGFAIL_MALFORMED_REGISTER_MSG,
			"Contact or Call-ID is invalid or too long" },
	too_brief = { 423, CAUSE_REGFAIL_MALFORMED_REGISTER_MSG,
		      "the requested expiry is shorter than SIP Minimum Register Expires" };

static uint32_t seconds(const struct request *r, enum param_id param)
{
	return (uint32_t)param_value(sdl_params(r->self), param);
}

static void report(const struct request *r, struct cm_outside_phone *phone,
		   const struct refusal *why)
{
	const WireDigest *credentials = credentials_of(r->m);
	SipBindingEvent event = SIP_BINDING_EVENT__INIT;
	char text[CM_REFUSAL_SIZE], source[SDL_ADDRESS_SIZE];

	snprintf(text, sizeof text, "%s from %s as user '%.32s', number '%.32s', got %u, %s",
		 r->m->method_name, sdl_address_text(r->flow.remote, source),
		 credentials && credentials->username ? credentials->username : "",
		 r->dn ? r->dn : "", why->status, why->text);
	event.has_code = event.has_ip = true;
	event.code = (uint32_t)why->reason;
	event.ip = r->flow.remote.ip;
	event.text = text;
	if (phone) {
		cm_binding_send(r->self, phone, SIG_SipBindingRefused, &event);
		return;
	}
	sdl_info(r->self, "%s", text);
	cm_refusal_alarm(r->self, NULL, &event, &r->a->next_alarm_ns);
}

/* The refusal is also reported for the phone that has the number, where its user will look. */
static void refuse(const struct request *r, struct cm_outside_phone *phone,
		   const struct refusal *why)
{
	const struct cm_outside_line *line = cm_outside_number(r->self, r->dn);
	WireMessage response = WIRE_MESSAGE__INIT;
	char warning[CM_REFUSAL_SIZE], *extra = warning;

	snprintf(warning, sizeof warning, "Warning: 399 rehome \"%s\"", why->text);
	response.status = why->status;
	response.extra = &extra;
	response.n_extra = 1;
	if (why == &too_brief)
		response.min_expires_s = seconds(r, PARAM_SIP_MINIMUM_REGISTER_EXPIRES);
	response.has_retry_after_s = why == &throttled;
	response.retry_after_s = cm_retry_after_s(r->self, PARAM_FAILED_LOGIN_TIMER);
	wire_respond(r->self, r->asker, &response, false);
	r->a->refusals++;
	if (why == &unknown_user || why == &wrong_password)
		++*sdl_tally(r->self, COUNTER_OF_CALLMANAGER, "",
			     "SIPLineServerAuthorizationFailures");
	if (r->m->method == WIRE_METHOD__WIRE_REGISTER)
		++*sdl_tally(r->self, "Cisco SIP Station", "", "NewRegRejected");
	if (phone || !line)
		report(r, phone, why);
	if (line && !(phone && cm_outside_line(phone, r->dn)))
		report(r, line->phone, why);
}

/* ---- credentials ---------------------------------------------------------------------------- */

/* Among the phones of a user, the device name in Contact decides, and then the number. */
static struct cm_outside_phone *choose(const struct request *r, struct cm_outside_phone *first)
{
	const char *device = r->m->n_contact ? r->m->contact[0]->device_name : NULL;

	for (struct cm_outside_phone *phone = first; phone; phone = phone->next)
		if (device ? !strcasecmp(device, phone->device)
			   : cm_outside_line(phone, r->dn) != NULL)
			return phone;
	return first;
}

static bool has_default_password(const struct cm_outside_phone *first)
{
	for (const struct cm_outside_phone *phone = first; phone; phone = phone->next)
		for (uint32_t i = 0; i < phone->lines_n; i++)
			if (digest_is_default(phone->user, CM_SIP_REALM, phone->lines[i].dn,
					      phone->ha1))
				return true;
	return false;
}

/* Failures count only at their own address, and only against the current password. Registered phones
 * are counted apart from other senders at their address, who thus cannot lock them out. */
static const struct refusal *check_password(const struct request *r,
					    const struct cm_outside_phone *phone,
					    const WireDigest *credentials)
{
	const struct throttle_limits limits = {
		param_value(sdl_params(r->self), PARAM_FAILED_LOGINS_MAX),
		param_ns(sdl_params(r->self), PARAM_FAILED_LOGIN_TIMER)
	};
	const uint32_t ip =
		cm_outside_knows_flow(r->self, &r->flow) ? ~r->flow.remote.ip : r->flow.remote.ip;
	const char *user = credentials->username ? credentials->username : "";
	char key[64];
	const struct throttle_attempt attempt = { .who = r->asker, .ip = ip, .user = key };
	bool refused, right;

	snprintf(key, sizeof key, "%08x %.48s", ip, phone ? phone->ha1 : user);
	refused = throttle_ask(&r->a->throttle, &attempt, &limits, sdl_now(r->self)) ==
		  THROTTLE_REFUSE;
	if (sdl_secret_outcome(r->self, refused))
		return &throttled;
	right = phone && sip_digest_check(phone->ha1, r->m->method_name, credentials);
	right = sdl_secret_outcome(r->self, right);
	throttle_over(&r->a->throttle, r->asker, right ? THROTTLE_RIGHT : THROTTLE_WRONG, &limits,
		      sdl_now(r->self));
	if (right)
		return NULL;
	return phone ? &wrong_password : &unknown_user;
}

/* Returns NULL after answering the request. The digest's uri is not compared with the Request-URI,
 * because clients disagree about it; a response is good for one request anyway. */
static struct cm_outside_phone *authenticate(const struct request *r)
{
	const WireDigest *credentials = credentials_of(r->m);
	struct cm_outside_phone *first, *phone;
	const struct refusal *why;
	uint32_t serial = credentials ? cm_nonce_check(&r->a->nonces, r->flow.remote.ip,
						       sdl_now(r->self), credentials->nonce)
				      : 0;

	if (!serial) {
		challenge(r, credentials && credentials->nonce && *credentials->nonce);
		return NULL;
	}
	first = cm_outside_user(r->self, credentials->username);
	phone = choose(r, first);
	why = check_password(r, phone, credentials);
	if (why)
		refuse(r, phone, why);
	else if (sdl_params(r->self)->listen.n &&
		 sdl_secret_outcome(r->self, has_default_password(first)))
		refuse(r, phone, &default_password);
	else if (!cm_nonce_use(&first->nonces, serial, credentials->qop ? credentials->nc : NULL))
		challenge(r, true);
	else if (cm_outside_rank(phone, sdl_self(r->self).node) == phone->group_n)
		refuse(r, phone, &wrong_node);
	else
		return phone;
	return NULL;
}

static SipBindingRequest pass_on(const struct request *r, const struct cm_outside_line *line)
{
	SipBindingRequest request = SIP_BINDING_REQUEST__INIT;

	request.asker = sdl_pid_pack(r->asker);
	request.dn = (char *)line->dn;
	request.flow = r->data->flow;
	return request;
}

static bool can_store(const struct request *r, const WireAddress *contact)
{
	return contact->uri && contact->uri->text && contact->uri->host &&
	       strlen(contact->uri->text) <= CM_CONTACT_TEXT_MAX &&
	       strlen(r->m->call_id) <= CM_CONTACT_TEXT_MAX;
}

/* ---- REGISTER ------------------------------------------------------------------------------- */

static uint32_t requested_s(const WireMessage *m, const WireAddress *contact)
{
	if (contact->has_expires_s)
		return contact->expires_s;
	return m->has_expires_s ? m->expires_s : UINT32_MAX;
}

/* A line has one contact. A phone whose address has changed removes the old one in the same
 * request. */
static WireAddress *contact_of(const WireMessage *m)
{
	for (size_t i = 0; i < m->n_contact; i++)
		if (m->contact[i]->star || requested_s(m, m->contact[i]))
			return m->contact[i];
	return m->n_contact ? m->contact[0] : NULL;
}

static const struct refusal *check_contact(const struct request *r,
					   const struct cm_outside_phone *phone,
					   const WireAddress *contact)
{
	uint32_t expires_s = requested_s(r->m, contact);

	if (contact->star)
		return expires_s || r->m->n_contact > 1 ? &bad_contact : NULL;
	if (!can_store(r, contact))
		return &bad_contact;
	if (contact->device_name && strcasecmp(contact->device_name, phone->device) != 0)
		return &wrong_device;
	if (expires_s && expires_s < seconds(r, PARAM_SIP_MINIMUM_REGISTER_EXPIRES))
		return &too_brief;
	return NULL;
}

void cm_authenticate_register(struct sdl_process *self, struct cm_authenticator *a,
			      const struct sdl_signal *sig)
{
	const struct request r = request_of(self, a, sig);
	struct cm_outside_phone *phone = authenticate(&r);
	const struct cm_outside_line *line = phone ? cm_outside_line(phone, r.dn) : NULL;
	uint32_t longest_s = seconds(&r, PARAM_SIP_STATION_KEEPALIVE_INTERVAL);
	WireAddress *contact = contact_of(r.m);
	const struct refusal *why;
	SipBindingRequest request;

	if (!phone)
		return;
	why = !line ? &wrong_number : contact ? check_contact(&r, phone, contact) : NULL;
	if (why) {
		refuse(&r, phone, why);
		return;
	}
	request = pass_on(&r, line);
	request.contact = contact;
	request.call_id = r.m->call_id;
	request.user_agent = r.m->user_agent;
	request.has_cseq = request.has_expires_s = true;
	request.cseq = r.m->cseq;
	request.expires_s = contact ? requested_s(r.m, contact) : 0;
	if (request.expires_s > longest_s)
		request.expires_s = longest_s;
	if (contact && contact->device_name)
		wire_respond_status(self, r.asker, 100, true);
	cm_binding_send(self, phone, SIG_SipBindingRegister, &request);
}

/* ---- INVITE --------------------------------------------------------------------------------- */

static struct cm_outside_line *registered_line(const struct request *r)
{
	struct cm_outside_line *line = cm_outside_number(r->self, r->dn);

	while (line && !(line->contact && !line->contact->guest &&
			 cm_contact_matches(line->contact, &r->flow)))
		line = line->next;
	return line;
}

/* A phone that withholds its number, or puts its user name in From, calls from its first line. */
static struct cm_outside_line *calling_line(const struct request *r, struct cm_outside_phone *phone)
{
	struct cm_outside_line *line = cm_outside_line(phone, r->dn);
	bool unnamed = is_anonymous(r->dn) || !strcmp(r->dn, phone->user);

	return !line && unnamed && phone->lines_n ? &phone->lines[0] : line;
}

void cm_authenticate_invite(struct sdl_process *self, struct cm_authenticator *a,
			    const struct sdl_signal *sig)
{
	const struct request r = request_of(self, a, sig);
	struct cm_outside_line *line = registered_line(&r);
	bool challenged = !line;
	SipBindingRequest request;

	if (challenged) {
		struct cm_outside_phone *phone = authenticate(&r);

		line = phone ? calling_line(&r, phone) : NULL;
		if (phone && !line)
			refuse(&r, phone, &wrong_caller);
		if (!line)
			return;
	}
	request = pass_on(&r, line);
	if (challenged && r.m->n_contact && can_store(&r, r.m->contact[0]))
		request.contact = r.m->contact[0];
	cm_binding_send(self, line->phone, SIG_SipBindingInvite, &request);
}
