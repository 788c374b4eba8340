/* syntax.h - everything that common/sip takes from sofia-sip, unless plain.h can read the value.
 * Private to common/sip.
 *
 * The SIP functions parse one header value in place, so their results point into the text and the
 * arena. They return NULL or false if the value is invalid.
 */
#ifndef COMMON_SIP_SYNTAX_H
#define COMMON_SIP_SYNTAX_H

#include "common/sip/arena.h"
#include "common/sip/digest.h"
#include "common/sip/message.h"

#define SIP_PARAMS_MAX 64 /* of one header value */

/* A value of the form word;name=value;... */
struct sip_value {
	char *word;
	char *param[SIP_PARAMS_MAX];
	size_t n_param;
};

bool sip_syntax_value(char *text, struct sip_value *value);
/* The value of a parameter: "" if it has none, NULL if the parameter is absent. */
char *sip_syntax_param(const struct sip_value *value, const char *name);

WireUri *sip_syntax_uri(struct sip_arena *arena, char *text);
/* If replaces is not NULL, it receives the Replaces header embedded in the URI, if there is one. */
WireAddress *sip_syntax_address(struct sip_arena *arena, char *text, WireReplaces **replaces);
WireVia *sip_syntax_via(struct sip_arena *arena, char *text);
WireDigest *sip_syntax_digest(struct sip_arena *arena, char *text);
WireReplaces *sip_syntax_replaces(struct sip_arena *arena, char *text);

/* The MD5 hash of the parts joined by colons. */
void sip_syntax_md5(const char *const *parts, size_t count, char hex[SIP_DIGEST_SIZE]);

#endif
