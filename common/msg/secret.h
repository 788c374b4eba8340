/*
 * secret.h - the fields of signals that hold a password, a hash or a digest response.
 *
 * An event log gets a copy of each such signal, with asterisks for the secret. The copy is a valid
 * message that a replay can handle, and masking it again changes nothing.
 */
#ifndef COMMON_MSG_SECRET_H
#define COMMON_MSG_SECRET_H

#include "common/base/uri_mask.h"
#include "common/msg/signal.h"
#include "common/sip/mask.h"

enum msg_secret {
	MSG_PUBLIC,
	MSG_PASSWORD,	/* becomes one asterisk, unless it is empty or too long to be accepted */
	MSG_HASH,	/* keeps its length */
	MSG_RESPONSE,	/* of SIP digest; keeps its length, also in traces */
	MSG_SIP,	/* SIP text, of which the credentials are secret */
	MSG_SIP_SCRIPT, /* the argument of send_sip: SIP headers, and an option password= */
	MSG_URIS,	/* text with URIs, of which the passwords are secret */
};

/* The position in the SIP text of a TCP stream. Begin with zeros. */
struct msg_stream {
	struct sip_mask headers;
	struct uri_mask uris;
};

enum msg_secret msg_secret_of(const ProtobufCMessageDescriptor *type,
			      const ProtobufCFieldDescriptor *field);

/* Whether the signal's message has such a field at any depth. Fast, and thread-safe. */
bool msg_has_secrets(uint16_t signal);

/* Masks a packed message in place, and returns its new length, which is never greater. Whatever
 * cannot be parsed is overwritten. `stream` is the state of the TCP stream that the message's SIP
 * text continues, or NULL. */
size_t msg_mask(uint16_t signal, uint8_t *packed, size_t len, struct msg_stream *stream);

#endif
