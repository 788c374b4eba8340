/* The send_sip command: single requests that a scenario spells out. */
#include "sim/outside/peer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/sip/message.h"

enum { FROM, NODE, ID, CSEQ, NONCE, NC, USER, PASSWORD, TO, OPTIONS };
enum { HEADERS_MAX = 8, FIRST_HOST = OUTSIDE_FIRST_HOST + OUTSIDE_PEERS_MAX, FIRST_TCP = 4 };

static bool take_option(char *word, char *options[OPTIONS])
{
	static const char *const names[] = { "from=", "node=", "id=",	    "cseq=", "nonce=",
					     "nc=",   "user=", "password=", "to=" };

	for (size_t i = 0; i < OPTIONS; i++)
		if (!strncmp(word, names[i], strlen(names[i]))) {
			options[i] = word + strlen(names[i]);
			return true;
		}
	return false;
}

static uint32_t number(const char *text, uint32_t absent)
{
	return text ? (uint32_t)strtoul(text, NULL, 10) : absent;
}

static struct wire_target target_of(struct sdl_process *self, uint32_t node, uint32_t from)
{
	struct peer_script *s = &((struct peer *)sdl_data(self))->script;
	struct wire_target target = peer_target(self, (uint8_t)node);

	while (s->handlers_n < PEER_SCRIPT_PORTS) {
		const uint8_t host = (uint8_t)(FIRST_HOST + s->handlers_n / 2);
		const uint16_t port = (uint16_t)(5060 + s->handlers_n % 2);

		s->handlers[s->handlers_n++] =
			wire_open(self, sdl_loopback_address(self, host, port));
	}
	target.handler = s->handlers[from % PEER_SCRIPT_PORTS];
	target.flow.tcp = from >= FIRST_TCP;
	target.wants_refusal = true;
	return target;
}

void peer_script_send(struct sdl_process *self, bool challenged)
{
	struct peer_script *s = &((struct peer *)sdl_data(self))->script;
	char words[sizeof(s->text)], *rest = memcpy(words, s->text, sizeof(words));
	char *options[OPTIONS] = { [ID] = (char *)"0", [PASSWORD] = (char *)"secret" };
	char *headers[HEADERS_MAX], ha1[SIP_DIGEST_SIZE], uri[100];
	WireMessage m = WIRE_MESSAGE__INIT;
	WireAddress line = WIRE_ADDRESS__INIT;
	WireUri user = WIRE_URI__INIT, request_uri = WIRE_URI__INIT;
	SipInvite invite = SIP_INVITE__INIT;
	struct peer_credentials credentials;
	struct wire_target target;

	m.method_name = strsep(&rest, " ");
	for (WireMethod i = WIRE_METHOD__WIRE_INVITE; sip_method_text(i); i++)
		m.method = strcmp(sip_method_text(i), m.method_name) != 0 ? m.method : i;
	user.user = invite.from = options[TO] = rest ? strsep(&rest, " ") : (char *)"";
	for (char *word; (word = strsep(&rest, " "));)
		if (*word == '<')
			m.body = (ProtobufCBinaryData){ strlen(word), (uint8_t *)word };
		else if (!take_option(word, options) && m.n_extra < HEADERS_MAX)
			headers[m.n_extra++] = word;
	snprintf(uri, sizeof(uri), "sip:%s@cluster", options[TO]);
	request_uri.text = uri;
	line.uri = &user;
	m.uri = &request_uri;
	m.from = m.to = &line;
	m.call_id = options[ID];
	m.cseq = number(options[CSEQ], ++s->cseq + 1);
	m.extra = headers;
	m.has_body = m.body.len > 0;
	m.content_type = m.has_body ? (char *)"application/xml" : NULL;
	s->challenge = &s->digests[number(options[NONCE], 0) % PEER_SCRIPT_NONCES];
	s->answers_challenge = options[USER] && !challenged && !options[NC];
	if (options[USER] && !s->answers_challenge) {
		s->challenge->qop = number(options[NC], 1);
		s->challenge->uses = number(options[NC], 1) - s->challenge->qop;
		sip_digest_ha1(options[USER], s->challenge->realm, options[PASSWORD], ha1);
		peer_authorize(self, s->challenge, options[USER], ha1, &m, &credentials);
		s->challenge = NULL;
	}
	target = target_of(self, number(options[NODE], 1), number(options[FROM], 0));
	if (m.method == WIRE_METHOD__WIRE_CANCEL && !sdl_pid_none(s->dialog))
		sdl_send(self, s->dialog, SIG_SipBye, &(SipDialog)SIP_DIALOG__INIT);
	else if (m.method == WIRE_METHOD__WIRE_INVITE)
		s->request = s->dialog = wire_dial(self, &target, &invite, &m);
	else
		s->request = wire_request(self, &target, &m);
}
