#include "common/sip/plain.h"

#include <string.h>
#include <strings.h>

#include "common/sip/scan.h"

#define PORT_MAX 65535

/* The take functions advance *at past what they recognize. */
static inline bool take(const char **at, const char *word)
{
	size_t n = 0;

	for (; word[n]; n++)
		if ((*at)[n] != word[n])
			return false;
	*at += n;
	return true;
}

/* At least one character of the class. */
static inline bool take_all(const char **at, enum sip_class class)
{
	const size_t n = sip_scan_span(*at, class);

	*at += n;
	return n > 0;
}

static bool take_host(const char **at, size_t *host_len, uint32_t *port)
{
	*host_len = sip_scan_span(*at, CHAR_PLAIN);
	*at += *host_len;
	*port = 0;
	if (!take(at, ":"))
		return *host_len > 0;
	for (; **at >= '0' && **at <= '9' && *port <= PORT_MAX; ++*at)
		*port = *port * 10 + (uint32_t)(**at - '0');
	return *host_len > 0 && *port > 0 && *port <= PORT_MAX;
}

static bool take_uri_param(const char **at, WireUri *uri)
{
	const char *name = *at;

	if (!uri->transport && take(at, "transport=")) {
		uri->transport = **at == 'u' ? WIRE_TRANSPORT__WIRE_UDP : WIRE_TRANSPORT__WIRE_TCP;
		return take(at, "udp") || take(at, "tcp");
	}
	if (!take_all(at, CHAR_PLAIN) || !strncasecmp(name, "transport", strlen("transport")))
		return false;
	uri->loose_route |= *at == name + 2 && !strncasecmp(name, "lr", 2);
	return !take(at, "=") || take_all(at, CHAR_PLAIN);
}

WireUri *sip_plain_uri(struct sip_arena *arena, char *text, char last, char **rest)
{
	WireUri uri = WIRE_URI__INIT;
	const char *at = text, *user, *host;
	size_t user_len, host_len;

	if (!take(&at, "sip:"))
		return NULL;
	user = at;
	user_len = sip_scan_span(user, CHAR_USER);
	host = at = user_len && user[user_len] == '@' ? user + user_len + 1 : user;
	if (!take_host(&at, &host_len, &uri.port))
		return NULL;
	while (take(&at, ";"))
		if (!take_uri_param(&at, &uri))
			return NULL;
	if (*at != last)
		return NULL;
	*rest = text + (at - text);
	uri.text = sip_arena_copy(arena, text, (size_t)(at - text));
	uri.user = host > user ? sip_arena_copy(arena, user, user_len) : NULL;
	uri.host = sip_arena_copy(arena, host, host_len);
	return memcpy(sip_arena_alloc(arena, sizeof(uri)), &uri, sizeof(uri));
}

static bool take_quoted(const char **at)
{
	if (!take(at, "\""))
		return false;
	*at += strcspn(*at, "\"\\");
	return take(at, "\"");
}

bool sip_plain_params(char *text, struct sip_value *value)
{
	const char *at = text;

	for (value->n_param = 0; value->n_param < SIP_PARAMS_MAX && take(&at, ";");) {
		value->param[value->n_param++] = text + (at - text);
		if (!take_all(&at, CHAR_TOKEN) ||
		    (take(&at, "=") && !take_all(&at, CHAR_TOKEN) && !take_quoted(&at)))
			return false;
	}
	if (*at)
		return false;
	for (size_t i = 0; i < value->n_param; i++)
		value->param[i][-1] = '\0';
	return true;
}

bool sip_plain_via(char *text, WireVia *via)
{
	const char *at = text;
	const bool udp = take(&at, "SIP/2.0/UDP ");
	size_t host_len;
	uint32_t port;
	char *host;

	if (!udp && !take(&at, "SIP/2.0/TCP "))
		return false;
	host = text + (at - text);
	if (!take_host(&at, &host_len, &port) || *at)
		return false;
	host[host_len] = '\0';
	via->transport = udp ? WIRE_TRANSPORT__WIRE_UDP : WIRE_TRANSPORT__WIRE_TCP;
	via->host = host;
	via->port = port;
	return true;
}
