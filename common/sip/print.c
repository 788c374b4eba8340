/* Writes the wire form of a WireMessage. */
#include "common/sip/message.h"
#include "common/sip/scan.h"
#include "common/sip/sdp.h"
#include "common/sip/writer.h"

#define SDP_MAX 4096

static void put_token(struct sip_writer *w, const char *text)
{
	sip_put_only(w, text, CHAR_TOKEN);
}

static bool is_quoted(const char *text)
{
	if (*text++ != '"')
		return false;
	for (; *text && *text != '"'; text++)
		if (*text == '\\' && text[1])
			text++;
	return *text == '"' && !text[1];
}

/* The value is in wire form: a token, a host or a quoted string. */
static void put_param(struct sip_writer *w, const char *prefix, const char *value)
{
	if (!value)
		return;
	sip_put(w, prefix);
	if (!*value)
		sip_put(w, "\"\"");
	else if (is_quoted(value))
		sip_put_text(w, value);
	else
		sip_put_only(w, value, CHAR_VALUE);
}

static void put_quoted_param(struct sip_writer *w, const char *prefix, const char *value)
{
	if (!value)
		return;
	sip_put(w, prefix);
	sip_put_quoted(w, value);
}

static void put_number_if(struct sip_writer *w, bool present, const char *prefix, uint32_t number)
{
	if (!present)
		return;
	sip_put(w, prefix);
	sip_put_number(w, number);
}

static void put_uri(struct sip_writer *w, const WireUri *uri)
{
	if (!uri)
		return;
	if (uri->text) {
		sip_put_only(w, uri->text, CHAR_URI);
		return;
	}
	sip_put(w, "sip:");
	if (uri->user && *uri->user) {
		sip_put_only(w, uri->user, CHAR_USER);
		sip_put(w, "@");
	}
	sip_put_only(w, uri->host, CHAR_HOST);
	put_number_if(w, uri->port, ":", uri->port);
	if (uri->transport == WIRE_TRANSPORT__WIRE_UDP)
		sip_put(w, ";transport=udp");
	else if (uri->transport == WIRE_TRANSPORT__WIRE_TCP)
		sip_put(w, ";transport=tcp");
	if (uri->loose_route)
		sip_put(w, ";lr");
}

static void put_replaces(struct sip_writer *w, const WireReplaces *replaces)
{
	sip_put_only(w, replaces->call_id, CHAR_WORD);
	put_param(w, ";to-tag=", replaces->to_tag);
	put_param(w, ";from-tag=", replaces->from_tag);
	if (replaces->early_only)
		sip_put(w, ";early-only");
}

static void put_embedded_replaces(struct sip_writer *w, const WireReplaces *replaces)
{
	char text[SIP_MESSAGE_MAX];
	struct sip_writer plain = { text, sizeof(text), 0 };

	put_replaces(&plain, replaces);
	if (!sip_put_end(&plain) && plain.len)
		w->len += w->size;
	sip_put(w, "?Replaces=");
	sip_put_only(w, text, CHAR_UNRESERVED);
}

static void put_other_param(struct sip_writer *w, const char *param)
{
	size_t name_len = sip_scan_token(param);

	if (!name_len || (param[name_len] && param[name_len] != '='))
		return;
	sip_put(w, ";");
	sip_put_bytes(w, param, name_len);
	if (param[name_len] == '=')
		put_param(w, "=", param + name_len + 1);
}

/* Each header starts with the line break that ends the previous line. */
static void put_address(struct sip_writer *w, const char *prefix, const WireAddress *address,
			const WireReplaces *replaces)
{
	if (!address)
		return;
	sip_put(w, prefix);
	if (address->star) {
		sip_put(w, "*");
		return;
	}
	if (address->display && *address->display) {
		sip_put_quoted(w, address->display);
		sip_put(w, " ");
	}
	sip_put(w, "<");
	put_uri(w, address->uri);
	if (replaces)
		put_embedded_replaces(w, replaces);
	sip_put(w, ">");
	put_param(w, ";tag=", address->tag);
	put_quoted_param(w, ";+sip.instance=", address->instance);
	put_quoted_param(w, ";+u.sip!devicename.ccm.cisco.com=", address->device_name);
	for (size_t i = 0; i < address->n_param; i++)
		put_other_param(w, address->param[i]);
	put_number_if(w, address->has_expires_s, ";expires=", address->expires_s);
	if (address->keep_alive)
		sip_put(w, ";cisco-keep-alive");
}

static void put_addresses(struct sip_writer *w, const char *prefix, WireAddress *const *list,
			  size_t count)
{
	for (size_t i = 0; i < count; i++)
		put_address(w, prefix, list[i], NULL);
}

static void put_tokens(struct sip_writer *w, const char *prefix, char *const *list, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		sip_put(w, i ? ", " : prefix);
		put_token(w, list[i]);
	}
}

static void put_text_header(struct sip_writer *w, const char *prefix, const char *text)
{
	if (!text)
		return;
	sip_put(w, prefix);
	sip_put_text(w, text);
}

static void put_method(struct sip_writer *w, const WireMessage *m)
{
	const char *name = sip_method_text(m->method);

	put_token(w, name ? name : m->method_name);
}

static void put_start_line(struct sip_writer *w, const WireMessage *m)
{
	if (m->status) {
		put_number_if(w, true, "SIP/2.0 ", m->status);
		put_text_header(w, " ", m->phrase ? m->phrase : sip_default_phrase(m->status));
		return;
	}
	put_method(w, m);
	sip_put(w, " ");
	put_uri(w, m->uri);
	sip_put(w, " SIP/2.0");
}

static void put_vias(struct sip_writer *w, const WireMessage *m)
{
	const WireVia *via = m->top_via;

	for (size_t i = 0; i < m->n_via; i++)
		put_text_header(w, "\r\nVia: ", m->via[i]);
	if (m->n_via || !via)
		return;
	sip_put(w, "\r\nVia: SIP/2.0/");
	sip_put(w, via->transport == WIRE_TRANSPORT__WIRE_TCP ? "TCP " : "UDP ");
	sip_put_only(w, via->host, CHAR_HOST);
	put_number_if(w, via->port, ":", via->port);
	put_param(w, ";branch=", via->branch);
	put_param(w, ";received=", via->received);
	if (via->has_rport) {
		sip_put(w, ";rport");
		put_number_if(w, via->rport, "=", via->rport);
	}
}

static void put_dialog(struct sip_writer *w, const WireMessage *m)
{
	put_number_if(w, m->has_max_forwards || !m->status,
		      "\r\nMax-Forwards: ", m->has_max_forwards ? m->max_forwards : 70);
	put_addresses(w, "\r\nRoute: ", m->route, m->n_route);
	put_addresses(w, "\r\nRecord-Route: ", m->record_route, m->n_record_route);
	put_address(w, "\r\nFrom: ", m->from, NULL);
	put_address(w, "\r\nTo: ", m->to, NULL);
	sip_put(w, "\r\nCall-ID: ");
	sip_put_only(w, m->call_id, CHAR_VISIBLE);
	put_number_if(w, true, "\r\nCSeq: ", m->cseq);
	sip_put(w, " ");
	put_method(w, m);
	put_addresses(w, "\r\nContact: ", m->contact, m->n_contact);
}

static void put_negotiation(struct sip_writer *w, const WireMessage *m)
{
	put_number_if(w, m->has_expires_s, "\r\nExpires: ", m->expires_s);
	put_number_if(w, m->min_expires_s, "\r\nMin-Expires: ", m->min_expires_s);
	put_number_if(w, m->has_retry_after_s, "\r\nRetry-After: ", m->retry_after_s);
	put_tokens(w, "\r\nSupported: ", m->supported, m->n_supported);
	put_tokens(w, "\r\nRequire: ", m->require, m->n_require);
	put_tokens(w, "\r\nUnsupported: ", m->unsupported, m->n_unsupported);
	put_tokens(w, "\r\nAllow: ", m->allow, m->n_allow);
	put_number_if(w, m->session_expires_s, "\r\nSession-Expires: ", m->session_expires_s);
	if (m->session_expires_s && m->refresher != WIRE_REFRESHER__WIRE_NO_REFRESHER)
		put_param(w,
			  ";refresher=", m->refresher == WIRE_REFRESHER__WIRE_UAC ? "uac" : "uas");
	put_number_if(w, m->min_se_s, "\r\nMin-SE: ", m->min_se_s);
}

static void put_digest(struct sip_writer *w, const WireDigest *digest, bool challenge)
{
	if (challenge)
		sip_put(w, digest->proxy ? "\r\nProxy-Authenticate" : "\r\nWWW-Authenticate");
	else
		sip_put(w, digest->proxy ? "\r\nProxy-Authorization" : "\r\nAuthorization");
	sip_put(w, ": Digest realm=");
	sip_put_quoted(w, digest->realm);
	put_quoted_param(w, ", nonce=", digest->nonce);
	put_quoted_param(w, ", username=", digest->username);
	put_quoted_param(w, ", uri=", digest->uri);
	put_quoted_param(w, ", response=", digest->response);
	put_quoted_param(w, ", cnonce=", digest->cnonce);
	put_quoted_param(w, ", opaque=", digest->opaque);
	(challenge ? put_quoted_param : put_param)(w, ", qop=", digest->qop);
	put_param(w, ", nc=", digest->nc);
	put_param(w, ", algorithm=", digest->algorithm);
	if (digest->stale)
		sip_put(w, ", stale=true");
}

static void put_transfer(struct sip_writer *w, const WireMessage *m)
{
	put_address(w, "\r\nRefer-To: ", m->refer_to, m->refer_replaces);
	put_address(w, "\r\nReferred-By: ", m->referred_by, NULL);
	if (m->replaces) {
		sip_put(w, "\r\nReplaces: ");
		put_replaces(w, m->replaces);
	}
	if (m->event) {
		put_param(w, "\r\nEvent: ", m->event);
		put_param(w, ";id=", m->event_id);
	}
	if (m->subscription_state) {
		put_param(w, "\r\nSubscription-State: ", m->subscription_state);
		put_param(w, ";reason=", m->subscription_reason);
		put_number_if(w, m->has_subscription_expires_s,
			      ";expires=", m->subscription_expires_s);
	}
}

static void put_information(struct sip_writer *w, const WireMessage *m)
{
	put_number_if(w, m->q850_cause, "\r\nReason: Q.850;cause=", m->q850_cause);
	put_address(w, "\r\nP-Asserted-Identity: ", m->asserted_identity, NULL);
	put_address(w, "\r\nRemote-Party-ID: ", m->remote_party, NULL);
	put_text_header(w, "\r\nPrivacy: ", m->withheld ? "id" : NULL);
	put_text_header(w, "\r\nTimestamp: ", m->timestamp);
	put_addresses(w, "\r\nDiversion: ", m->diversion, m->n_diversion);
	put_text_header(w, m->status ? "\r\nServer: " : "\r\nUser-Agent: ", m->user_agent);
	for (size_t i = 0; i < m->n_extra; i++) {
		size_t name_len = sip_scan_token(m->extra[i]);

		/* Anything else could continue the previous header or end the section. */
		if (name_len && m->extra[i][name_len] == ':')
			put_text_header(w, "\r\n", m->extra[i]);
	}
}

static void put_body(struct sip_writer *w, const char *type, const void *body, size_t len)
{
	put_text_header(w, "\r\nContent-Type: ", type);
	sip_put(w, "\r\nContent-Length: ");
	sip_put_number(w, len);
	sip_put(w, "\r\n\r\n");
	sip_put_bytes(w, body, len);
}

size_t sip_print(const WireMessage *m, char *buffer, size_t size)
{
	struct sip_writer w = { buffer, size, 0 };

	put_start_line(&w, m);
	put_vias(&w, m);
	put_dialog(&w, m);
	put_negotiation(&w, m);
	for (size_t i = 0; i < m->n_credentials; i++)
		put_digest(&w, m->credentials[i], false);
	for (size_t i = 0; i < m->n_challenge; i++)
		put_digest(&w, m->challenge[i], true);
	put_transfer(&w, m);
	put_information(&w, m);
	if (m->sdp) {
		char sdp[SDP_MAX];
		size_t len = sip_sdp_print(m->sdp, sdp, sizeof(sdp));

		if (!len)
			return 0;
		put_body(&w, "application/sdp", sdp, len);
	} else {
		put_body(&w, m->content_type, m->body.data, m->has_body ? m->body.len : 0);
	}
	return sip_put_end(&w);
}
