/* Uses the value parsers of sofia-sip instead of its message parser, which would also parse and
 * allocate every header that we ignore. */
#include "common/sip/syntax.h"

#include <string.h>
#include <strings.h>

#include "common/library/sofia.h"
#include "common/sip/plain.h"
#include "common/sip/scan.h"

/* Stack memory for the parameter arrays of sofia-sip, which falls back to the heap. */
struct scratch {
	su_home_t area[SU_HOME_AUTO_SIZE(512)];
};

static su_home_t *scratch_home(struct scratch *scratch)
{
	return su_home_auto(scratch->area, sizeof(scratch->area));
}

/* The strings are parts of the caller's writable text. */
static bool keep_params(const msg_param_t *params, struct sip_value *value)
{
	for (value->n_param = 0; params && *params; params++) {
		if (value->n_param == SIP_PARAMS_MAX)
			return false;
		value->param[value->n_param++] = (char *)*params;
	}
	return true;
}

static inline char *param_value(char *param, const char *name)
{
	size_t len = strlen(name);

	if ((*param | 0x20) != (*name | 0x20) || strncasecmp(param, name, len) != 0 ||
	    (param[len] && param[len] != '='))
		return NULL;
	return param + len + (param[len] == '=');
}

char *sip_syntax_param(const struct sip_value *value, const char *name)
{
	char *found = NULL;

	for (size_t i = 0; i < value->n_param && !found; i++)
		found = param_value(value->param[i], name);
	return found;
}

/* text is empty or starts with a semicolon, which is cut off. */
static bool read_params(char *text, struct sip_value *value)
{
	const msg_param_t *params = NULL;
	struct scratch scratch;
	su_home_t *home;
	bool valid;

	if (sip_plain_params(text, value))
		return true;
	home = scratch_home(&scratch);
	valid = *text == ';' && msg_params_d(home, &text, &params) >= 0 && !*text &&
		keep_params(params, value);
	su_home_deinit(home);
	return valid;
}

bool sip_syntax_value(char *text, struct sip_value *value)
{
	char *word_end = text + strcspn(text, " \t;"), *rest = word_end + strspn(word_end, " \t");
	const bool valid = word_end > text && read_params(rest, value);

	value->word = text;
	*word_end = '\0';
	return valid;
}

static bool read_port(const char *text, uint32_t *port)
{
	return !text || !*text || (sip_scan_number(text, strlen(text), port) && *port <= 65535);
}

static WireTransport transport_of(const char *name)
{
	if (strcasecmp(name, "udp") == 0)
		return WIRE_TRANSPORT__WIRE_UDP;
	return strcasecmp(name, "tcp") == 0 ? WIRE_TRANSPORT__WIRE_TCP
					    : WIRE_TRANSPORT__WIRE_OTHER_TRANSPORT;
}

static bool unescape(char *text)
{
	size_t len = url_unescape_to(text, text, strlen(text));

	text[len] = '\0';
	for (size_t i = 0; i < len; i++)
		if (sip_scan_is_control(text[i]))
			return false;
	return true;
}

/* The value of the first such parameter, up to a semicolon, or NULL. sofia-sip's url_param() reads past
 * the end if the last parameter only begins with the name. */
static const char *find_uri_param(const char *params, const char *name)
{
	const size_t len = strlen(name);

	for (const char *at = params; at && *at; at += *at == ';') {
		if (strcspn(at, ";=") == len && strncasecmp(at, name, len) == 0)
			return at + len + (at[len] == '=');
		at += strcspn(at, ";");
	}
	return NULL;
}

/* text is an unmodified copy of what url was parsed from. */
static WireUri *convert_uri(struct sip_arena *arena, const url_t *url, char *text)
{
	WireUri *uri = sip_arena_alloc(arena, sizeof(*uri));
	char *host = strchr(text, '@'), *headers = strchr(host ? host : text, '?');
	bool is_sip = url->url_type == url_sip || url->url_type == url_sips;
	const char *transport;

	*uri = (WireUri)WIRE_URI__INIT;
	if (headers)
		*headers = '\0';
	if (!url->url_scheme || !strchr(text, ':') || strpbrk(text, " \t<>\""))
		return NULL;
	uri->text = text;
	if (is_sip || url->url_type == url_tel)
		uri->user = (char *)url->url_user;
	if (uri->user && !unescape(uri->user))
		return NULL;
	if (!is_sip)
		return uri;
	uri->host = (char *)url->url_host;
	if (!uri->host || !*uri->host || !read_port(url->url_port, &uri->port))
		return NULL;
	if ((transport = find_uri_param(url->url_params, "transport")))
		uri->transport =
			transport_of(sip_arena_copy(arena, transport, strcspn(transport, ";")));
	uri->loose_route = find_uri_param(url->url_params, "lr") != NULL;
	return uri;
}

WireUri *sip_syntax_uri(struct sip_arena *arena, char *text)
{
	char *copy, *rest;
	WireUri *plain = sip_plain_uri(arena, text, '\0', &rest);
	url_t url = { 0 };

	if (plain)
		return plain;
	copy = sip_arena_copy(arena, text, strlen(text));
	return url_d(&url, text) < 0 ? NULL : convert_uri(arena, &url, copy);
}

WireReplaces *sip_syntax_replaces(struct sip_arena *arena, char *text)
{
	WireReplaces *replaces = sip_arena_alloc(arena, sizeof(*replaces));
	struct sip_value value;

	if (!sip_syntax_value(text, &value))
		return NULL;
	*replaces = (WireReplaces)WIRE_REPLACES__INIT;
	replaces->call_id = value.word;
	replaces->to_tag = sip_syntax_param(&value, "to-tag");
	replaces->from_tag = sip_syntax_param(&value, "from-tag");
	replaces->early_only = sip_syntax_param(&value, "early-only") != NULL;
	return replaces->to_tag && replaces->from_tag ? replaces : NULL;
}

/* Reads the unmodified headers of a URI: name=value&name=value. */
static bool read_embedded_replaces(struct sip_arena *arena, char *headers, WireReplaces **replaces)
{
	for (char *header; (header = strsep(&headers, "&"));) {
		char *value = param_value(header, "Replaces");

		if (value)
			return unescape(value) && (*replaces = sip_syntax_replaces(arena, value));
	}
	return true;
}

static bool convert_params(struct sip_arena *arena, const struct sip_value *params,
			   WireAddress *address)
{
	address->param = sip_arena_alloc(arena, params->n_param * sizeof(char *));
	for (size_t i = 0; i < params->n_param; i++) {
		char *param = params->param[i], *value;

		if ((value = param_value(param, "tag"))) {
			address->tag = *value ? value : NULL;
		} else if ((value = param_value(param, "expires"))) {
			address->has_expires_s = true;
			if (!sip_scan_number(value, strlen(value), &address->expires_s))
				return false;
		} else if ((value = param_value(param, "+sip.instance"))) {
			address->instance = sip_scan_unquote(value);
		} else if ((value = param_value(param, "+u.sip!devicename.ccm.cisco.com"))) {
			address->device_name = sip_scan_unquote(value);
		} else if (param_value(param, "cisco-keep-alive")) {
			address->keep_alive = true;
		} else {
			address->param[address->n_param++] = param;
		}
	}
	return true;
}

/* Some phones do not quote a name that needs it, such as one with a comma or an accent. A colon
 * without quotes is refused, because the text could then be read as another URI. */
static bool read_display(struct sip_arena *arena, const char *text, const char *end,
			 WireAddress *address)
{
	while (*text == ' ' || *text == '\t')
		text++;
	while (end > text && (end[-1] == ' ' || end[-1] == '\t'))
		end--;
	if (end <= text)
		return true;
	address->display = sip_scan_unquote(sip_arena_copy(arena, text, (size_t)(end - text)));
	return *text == '"' || !strchr(address->display, ':');
}

/* rest is the address without its display name. */
static bool read_any_address(struct sip_arena *arena, char *rest, WireAddress *address,
			     WireReplaces **replaces)
{
	const bool bracket = *rest == '<';
	char *start = rest + bracket;
	size_t uri_len = strcspn(start, bracket ? ">" : "; \t");
	char *uri_text = sip_arena_copy(arena, start, uri_len);
	const char *display = NULL, *comment = NULL;
	const msg_param_t *params = NULL;
	struct scratch scratch;
	su_home_t *home = scratch_home(&scratch);
	struct sip_value value;
	url_t url = { 0 };
	bool valid;

	valid = sip_name_addr_d(home, &rest, &display, &url, &params, &comment) >= 0 && !*rest &&
		keep_params(params, &value);
	su_home_deinit(home);
	/* The copy must be of the same URI that sofia-sip found. */
	if (!valid || url.url_scheme != start || !convert_params(arena, &value, address) ||
	    !(address->uri = convert_uri(arena, &url, uri_text)))
		return false;
	/* convert_uri() has cut the copy at its question mark. */
	return !replaces || strlen(uri_text) == uri_len ||
	       read_embedded_replaces(arena, uri_text + strlen(uri_text) + 1, replaces);
}

WireAddress *sip_syntax_address(struct sip_arena *arena, char *text, WireReplaces **replaces)
{
	WireAddress *address = sip_arena_alloc(arena, sizeof(*address));
	char *bracket = sip_scan_to(text, '<'), *rest = *bracket ? bracket : text, *end;
	struct sip_value value;

	*address = (WireAddress)WIRE_ADDRESS__INIT;
	if (!read_display(arena, text, rest, address))
		return NULL;
	if (*bracket && (address->uri = sip_plain_uri(arena, bracket + 1, '>', &end)) &&
	    sip_plain_params(end + 1, &value))
		return convert_params(arena, &value, address) ? address : NULL;
	return read_any_address(arena, rest, address, replaces) ? address : NULL;
}

WireVia *sip_syntax_via(struct sip_arena *arena, char *text)
{
	WireVia *via = sip_arena_alloc(arena, sizeof(*via));
	const char *protocol = NULL, *host = NULL, *port = NULL, *rport;
	struct sip_value value;

	*via = (WireVia)WIRE_VIA__INIT;
	if (!read_params(strchrnul(text, ';'), &value))
		return NULL;
	if (!sip_plain_via(text, via)) {
		if (sip_transport_d(&text, &protocol) < 0 || !strchr(protocol, '/') ||
		    msg_hostport_d(&text, &host, &port) < 0 || *text ||
		    !read_port(port, &via->port))
			return NULL;
		via->transport = transport_of(strrchr(protocol, '/') + 1);
		via->host = (char *)host;
	}
	via->branch = sip_syntax_param(&value, "branch");
	via->received = sip_syntax_param(&value, "received");
	rport = sip_syntax_param(&value, "rport");
	via->has_rport = rport != NULL;
	return read_port(rport, &via->rport) ? via : NULL;
}

static char *unquoted_param(const struct sip_value *value, const char *name)
{
	return sip_scan_unquote(sip_syntax_param(value, name));
}

WireDigest *sip_syntax_digest(struct sip_arena *arena, char *text)
{
	WireDigest *digest = sip_arena_alloc(arena, sizeof(*digest));
	struct scratch scratch;
	su_home_t *home = scratch_home(&scratch);
	struct sip_value value;
	sip_header_t header;
	const char *stale;
	bool valid;

	(void)SIP_HEADER_INIT(header.sh_authorization, sip_authorization_class,
			      sizeof(sip_authorization_t));
	valid = msg_auth_d(home, (msg_header_t *)&header, text, (isize_t)strlen(text)) >= 0 &&
		keep_params(header.sh_authorization->au_params, &value);
	su_home_deinit(home);
	if (!valid)
		return NULL;
	*digest = (WireDigest)WIRE_DIGEST__INIT;
	digest->realm = unquoted_param(&value, "realm");
	digest->nonce = unquoted_param(&value, "nonce");
	digest->opaque = unquoted_param(&value, "opaque");
	digest->algorithm = unquoted_param(&value, "algorithm");
	digest->qop = unquoted_param(&value, "qop");
	digest->username = unquoted_param(&value, "username");
	digest->uri = unquoted_param(&value, "uri");
	digest->response = unquoted_param(&value, "response");
	digest->cnonce = unquoted_param(&value, "cnonce");
	digest->nc = unquoted_param(&value, "nc");
	stale = unquoted_param(&value, "stale");
	digest->stale = stale && strcasecmp(stale, "true") == 0;
	return digest;
}

void sip_syntax_md5(const char *const *parts, size_t count, char hex[SIP_DIGEST_SIZE])
{
	su_md5_t md5;

	su_md5_init(&md5);
	for (size_t i = 0; i < count; i++) {
		if (i)
			su_md5_strupdate(&md5, ":");
		su_md5_strupdate(&md5, parts[i]);
	}
	su_md5_hexdigest(&md5, hex);
	su_md5_deinit(&md5);
}
