/* --remote: the rules for a client that is not trusted. */
#include "sim/tools/bridge/bridge.h"

#include <arpa/inet.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/base/public_address.h"
#include "common/sip/default_password.h"
#include "ctimanager/client/program.h"
#include "sdl/remote.h"

int bridge_remote_begin(struct bridge *b, const char *keys, struct sim_error *err)
{
	struct in_addr in;
	char why[512];

	if (!b->address || inet_pton(AF_INET, b->address, &in) != 1 || !in.s_addr)
		return sim_fail(err, SIM_USAGE, "app-bridge: --remote needs an IPv4 address");
	b->remote = ntohl(in.s_addr);
	snprintf(b->key, sizeof(b->key), "%s/relay/%s.key", keys, b->certified ? b->certified : "");
	if ((b->certified && sdl_real_relay_key(keys, b->certified, true, why, sizeof(why)) < 0) ||
	    sdl_real_act_for(cti_real(b->cti), b->remote, why, sizeof(why)) < 0)
		return sim_fail(err, SIM_UNKNOWN, "app-bridge: %s", why);
	return 0;
}

static int refuse(struct bridge *b, uint32_t error, const char *text)
{
	b->refusal = text;
	return -(int)(error & 0xffff);
}

int bridge_remote_login(struct bridge *b, struct cti_provider *how)
{
	int open = 0;

	for (int i = 1; i <= CTI_PROVIDERS_MAX; i++)
		open += b->providers[i];
	if (how->key)
		return refuse(b, CTIERR_INVALID_PARAMETER,
			      "a remote application cannot name a key; use a certificate from "
			      "'rehome admin add usercert USER --file FILE' instead");
	if (b->certified && strcmp(b->certified, how->user) != 0)
		return refuse(b, CTIERR_DIRECTORY_LOGIN_FAILED,
			      "the certificate belongs to another user; use this user's own");
	if (b->exposed && password_is_default(how->user, how->password))
		return refuse(b, CTIERR_DIRECTORY_LOGIN_FAILED,
			      "with --listen, a password that equals the user's name is refused; "
			      "'rehome env --user NAME' prints a generated one");
	if (open >= 32)
		return refuse(b, CTIERR_RESOURCE_NOT_AVAILABLE,
			      "a remote connection can have at most 32 providers; close one");
	how->key = b->certified ? b->key : NULL;
	return 0;
}

uint32_t bridge_media_address(const struct bridge *b, uint32_t ip)
{
	return b->remote && !ip_is_loopback(b->remote) && ip_is_loopback(ip) ? b->remote : ip;
}

const char *bridge_remote_text(const struct cti_event *e)
{
	if (e->result == CTIERR_CONNECTION_ON_INVALID_PORT)
		return "this user is in Standard CTI Secure Connection: connect with tls://, and "
		       "set REHOME_CERT_FILE to the file from 'rehome admin add usercert'";
	if (e->result == CTIERR_USER_NOT_AUTH_FOR_SECURITY) /* the library's text has paths */
		return "the certificate has been revoked or replaced, or the CTIManager has no "
		       "key; see 'rehome admin list usercert' and 'rehome admin list nodekey'";
	if (e->result == CTIERR_TEMPORARY_FAILURE && e->request &&
	    !strcmp(e->request, "ProviderOpen"))
		return "logins are refused for now, typically after too many wrong passwords; try "
		       "again in a minute";
	return e->text;
}
