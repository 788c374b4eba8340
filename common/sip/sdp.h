/* sdp.h - session descriptions (RFC 4566). sip_parse() and sip_print() use these functions. */
#ifndef COMMON_SIP_SDP_H
#define COMMON_SIP_SDP_H

#include <stdbool.h>

#include "common/sip/arena.h"
#include "sip_wire.pb-c.h"

/* Fills result, which must be initialized. If the text is invalid, marks it unusable and returns
 * false. A NUL or a line break must end the text or follow it. */
bool sip_sdp_parse(struct sip_arena *arena, const char *text, size_t len, WireSdp *result);
/* Writes an offer or answer, followed by a NUL. Returns the length without the NUL, or 0 if it does
 * not fit. Without a codec, PCMU is written. If sdp is unusable, only its other lines are written. */
size_t sip_sdp_print(const WireSdp *sdp, char *buffer, size_t size);

#endif
