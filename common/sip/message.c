/* Conversions for the fields of a WireMessage. */
#include "common/sip/message.h"

#include <string.h>
#include <strings.h>

#include "common/base/quick_text.h"
#include "common/sip/scan.h"

const char *sip_method_text(WireMethod method)
{
#define METHOD(name) [WIRE_METHOD__WIRE_##name] = #name
	static const char *const names[] = {
		METHOD(INVITE),	   METHOD(ACK),	   METHOD(CANCEL), METHOD(BYE),	    METHOD(OPTIONS),
		METHOD(REGISTER),  METHOD(INFO),   METHOD(PRACK),  METHOD(UPDATE),  METHOD(MESSAGE),
		METHOD(SUBSCRIBE), METHOD(NOTIFY), METHOD(REFER),  METHOD(PUBLISH),
	};
#undef METHOD

	return (size_t)method < sizeof(names) / sizeof(names[0]) ? names[method] : NULL;
}

bool sip_has_token(char *const *tokens, size_t count, const char *token)
{
	for (size_t i = 0; i < count; i++)
		if (strcasecmp(tokens[i], token) == 0)
			return true;
	return false;
}

bool sip_ipv4_parse(const char *text, uint32_t *ip)
{
	uint32_t address;

	if (!text || !sip_scan_ipv4(&text, &address) || *text)
		return false;
	*ip = address;
	return true;
}

char *sip_ipv4_text(uint32_t ip, char text[16])
{
	char *at = text;

	for (int shift = 24; shift >= 0; shift -= 8) {
		at += text_decimal(at, ip >> shift & 255);
		*at++ = shift ? '.' : '\0';
	}
	return text;
}

unsigned sip_address_withheld(const WireAddress *address)
{
	unsigned withheld = 0;

	for (size_t i = 0; address && i < address->n_param; i++) {
		const char *p = address->param[i];

		if (!strncasecmp(p, "privacy=", strlen("privacy=")))
			withheld |= (strcasestr(p, "full") ? SIP_WITHHELD_ALL : 0u) |
				    (strcasestr(p, "uri") ? SIP_WITHHELD_NUMBER : 0u) |
				    (strcasestr(p, "name") ? SIP_WITHHELD_NAME : 0u);
	}
	return withheld;
}

/* Parameters may follow the word. */
static bool is(const char *text, const char *word)
{
	return text && strcspn(text, ";") == strlen(word) && !strncasecmp(text, word, strlen(word));
}

unsigned sip_caller_withheld(const WireMessage *request)
{
	const WireUri *from = request->from->uri;
	const char *user = from->user && *from->user ? from->user : request->from->display;
	unsigned withheld = request->withheld;

	/* A gateway also makes From anonymous if Remote-Party-ID withholds only the number. */
	if (is(user, SIP_ANONYMOUS) || is(user, "restricted") || is(from->host, SIP_ANONYMOUS_HOST))
		withheld |= withheld ? SIP_WITHHELD_NUMBER : SIP_WITHHELD_ALL;
	return withheld | (is(request->from->display, SIP_ANONYMOUS) ? SIP_WITHHELD_NAME : 0);
}
