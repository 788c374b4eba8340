/*
 * uri_mask.h - overwrites the password in sip:user:password@host or scheme://user:password@host.
 *
 * The text keeps its length and its syntax, and can arrive in pieces of any size. Until the at sign
 * has arrived, a password looks like a port, so digits at its start stay if a piece ends after them.
 */
#ifndef COMMON_BASE_URI_MASK_H
#define COMMON_BASE_URI_MASK_H

#include <stddef.h>
#include <stdint.h>

/* The position in a stream. Begin with zeros. */
struct uri_mask {
	uint64_t word; /* the letters at the end of the last piece, which may begin a scheme */
	uint8_t state;
	bool is_sip;
};

void uri_mask(struct uri_mask *mask, uint8_t *text, size_t len);
/* Whether the next piece can be masked without this state. */
bool uri_mask_is_idle(const struct uri_mask *mask);

#endif
