/*
 * mask.h - overwrites the credentials in SIP text with asterisks.
 *
 * These are the response of Digest credentials, from which a password can be guessed, and all that
 * follows the name of any other scheme, such as Basic. The text keeps its length and its syntax. It
 * need not be valid, and can arrive in pieces of any size.
 */
#ifndef COMMON_SIP_MASK_H
#define COMMON_SIP_MASK_H

#include <stddef.h>
#include <stdint.h>

/* The position in a stream. Begin with zeros. */
struct sip_mask {
	uint8_t state;
	uint8_t matched; /* bytes of the word that the state looks for */
	bool line_ended; /* the header ends here, unless the next line continues it */
};

void sip_mask(struct sip_mask *mask, uint8_t *text, size_t len);
/* Whether the next piece can be masked without this state. */
bool sip_mask_is_idle(const struct sip_mask *mask);

#endif
