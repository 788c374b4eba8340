/* plain.h - single-pass readers for values in their usual spelling. Private to common/sip.
 *
 * They give the same results as the parsers of sofia-sip, which take several passes and allocate.
 * They decline everything unusual, including all invalid input, and then leave the text unchanged.
 * The caller falls back on sofia-sip, which alone decides what is valid.
 */
#ifndef COMMON_SIP_PLAIN_H
#define COMMON_SIP_PLAIN_H

#include "common/sip/syntax.h"

/* sip:user@host:port;name=value without escapes, followed by the character `last`. Sets *rest to that
 * character. The result does not point into text. */
WireUri *sip_plain_uri(struct sip_arena *arena, char *text, char last, char **rest);
/* ;name=value;name="value";name without blanks, up to the end of the text, which is cut in place. */
bool sip_plain_params(char *text, struct sip_value *value);
/* SIP/2.0/UDP host:port, cut in place. Sets the transport, host and port of via. */
bool sip_plain_via(char *text, WireVia *via);

#endif
