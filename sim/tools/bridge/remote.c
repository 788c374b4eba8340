/* --remote: the rules for a client that is not trusted. */
#include "sim/tools/bridge/bridge.h"

#include <arpa/inet.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/base/public_address.h"
#include "common/sip/default_password.h"
#include "ctimanager/client/program.h"
#include "sdl/remote.h"

#define REMOTE_PROVIDERS_MAX 32

int bridge_remote_options(struct bridge *b, struct sim_command *command, struct sim_error *err)
{
	const char *address = sim_command_value(command, "remote");
	struct in_addr in = { 0 };

	b->certified = sim_command_value(command, "certified");
	if (b->certified && !address)
		return sim_fail(err, SIM_USAGE, "app-bridge: --certified needs --remote ADDRESS");
	if (address && (inet_pton(AF_INET, address, &in) != 1 || !in.s_addr))
		return sim_blame(err, address,
				 "app-bridge: --remote takes the client's IPv4 address, not '%s'",
				 address);
	b->remote = ntohl(in.s_addr);
	return 0;
}

int bridge_remote_begin(struct bridge *b, const char *keys, char *why, size_t why_size)
{
	if (b->certified) {
		if (sdl_real_relay_key(keys, b->certified, SDL_RELAY_KEY_ENSURE, why, why_size) < 0)
			return -1;
		snprintf(b->key, sizeof(b->key), SDL_RELAY_KEY_FILE, keys, b->certified);
	}
	return b->remote ? sdl_real_act_for(cti_real(b->cti), b->remote, why, why_size) : 0;
}

uint32_t bridge_remote_login(struct bridge *b, struct cti_provider *how, struct sim_error *why)
{
	int open = 0;

	if (!b->remote)
		return 0;
	for (int i = 1; i <= CTI_PROVIDERS_MAX; i++)
		open += b->providers[i];
	if (how->key) {
		sim_fail(why, SIM_USAGE,
			 "a remote application cannot name a key; remove that setting, and connect "
			 "with a certificate from 'rehome admin add usercert USER --file FILE'");
		return CTIERR_INVALID_PARAMETER;
	}
	if (b->certified && strcmp(b->certified, how->user) != 0) {
		sim_fail(why, SIM_USAGE,
			 "the certificate belongs to user %s; log in as that user, or connect with "
			 "a "
			 "certificate of user %.128s",
			 b->certified, how->user);
		return CTIERR_DIRECTORY_LOGIN_FAILED;
	}
	if (b->exposed && password_is_default(how->user, how->password)) {
		sim_fail(
			why, SIM_USAGE,
			"with --listen, a password that equals the user's name is refused; 'rehome "
			"env --user NAME' prints a generated one");
		return CTIERR_DIRECTORY_LOGIN_FAILED;
	}
	if (open >= REMOTE_PROVIDERS_MAX) {
		sim_fail(why, SIM_USAGE,
			 "a remote connection can have at most %d providers; close one, or open "
			 "another connection",
			 REMOTE_PROVIDERS_MAX);
		return CTIERR_RESOURCE_NOT_AVAILABLE;
	}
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
		return "this user is in Standard CTI Secure Connection and needs a certificate; "
		       "issue "
		       "one with 'rehome admin add usercert USER --file FILE', set "
		       "REHOME_CERT_FILE "
		       "to that file, and connect to the relay with tls://";
	/* The library's text has the paths of key files. */
	if (e->result == CTIERR_USER_NOT_AUTH_FOR_SECURITY)
		return "the certificate has been revoked or replaced, or the CTIManager's node has "
		       "no "
		       "key; see 'rehome admin list usercert' and 'rehome admin list nodekey'";
	return e->text;
}
