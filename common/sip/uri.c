#include "common/sip/uri.h"

#include <string.h>
#include <strings.h>

#include "common/sip/syntax.h"

#define DEFAULT_PORT 5060
#define KEYS	     "0123456789*#+"
#define SEPARATORS   "-.() "

char *sip_uri_number(const WireUri *uri, char number[SIP_NUMBER_SIZE])
{
	const char *user = uri->user ? uri->user : "";
	const size_t len = strcspn(user, ";");
	size_t n = 0;

	if (len >= SIP_NUMBER_SIZE || strspn(user, KEYS SEPARATORS) < len)
		return uri->user;
	for (size_t i = 0; i < len; i++)
		if (!strchr(SEPARATORS, user[i]))
			number[n++] = user[i];
	number[n] = '\0';
	return n ? number : uri->user;
}

/* The semicolon that starts the parameters, or NULL. The user can contain semicolons too. */
static const char *params_of(const WireUri *uri)
{
	const char *host = strchr(uri->text, '@');

	return strchr(host ? host : uri->text, ';');
}

static bool params_agree(const WireUri *a, const WireUri *b)
{
	for (const char *p = params_of(a); p; p = strchr(p + 1, ';')) {
		const size_t name_len = strcspn(p + 1, "=;"), len = strcspn(p + 1, ";");

		for (const char *q = params_of(b); q; q = strchr(q + 1, ';'))
			if (strcspn(q + 1, "=;") == name_len &&
			    !strncasecmp(p + 1, q + 1, name_len) &&
			    (strcspn(q + 1, ";") != len || strncasecmp(p + 1, q + 1, len) != 0))
				return false;
	}
	return true;
}

static bool equivalent(const WireUri *a, const WireUri *b)
{
	return a && b && a->host && b->host && !strncasecmp(a->text, b->text, strlen("sip:")) &&
	       !strcmp(a->user ? a->user : "", b->user ? b->user : "") &&
	       !strcasecmp(a->host, b->host) &&
	       (a->port ? a->port : DEFAULT_PORT) == (b->port ? b->port : DEFAULT_PORT) &&
	       params_agree(a, b);
}

bool sip_uri_same(const char *a, const char *b)
{
	struct sip_arena *arena = sip_arena_new();
	const bool same = equivalent(sip_syntax_uri(arena, sip_arena_copy(arena, a, strlen(a))),
				     sip_syntax_uri(arena, sip_arena_copy(arena, b, strlen(b))));

	sip_arena_free(arena);
	return same;
}
