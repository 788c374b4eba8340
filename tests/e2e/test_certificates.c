/* Secure CTI through the relay with OpenSSL as the client, and the bridge's rules for remote clients. */
#include "common/base/cti_error.h"
#include "tests/lib/rehome.h"
#include "tests/lib/relay_client.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

#define DONE(...) ck_assert_msg(rehome_run(__VA_ARGS__) == 0, "%s", rehome_output)

/* A CTIManager must never forget failed logins during a test. */
static const char topology[] =
	"return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },\n"
	"ports = { { 'CTIP_6001', pool = 'p', dn = '6001' } },\n"
	"users = { guarded = { application = true, password = 'secret', devices = { 'CTIP_6001' "
	"},\n"
	"  groups = { 'Standard CTI Enabled', 'Standard CTI Secure Connection' } },\n"
	"  plain = { application = true, password = 'secret', devices = { 'CTIP_6001' },\n"
	"  groups = { 'Standard CTI Enabled' } } },\n"
	"parameters = { ['Cluster Security Mode'] = 1, ['Failed Login Timer'] = 3600 } }\n";

static const char functions[] =
	"eval \"$(\"$program\" env)\"\n"
	"admin() { \"$program\" admin \"$@\"; }\n"
	"login() { printf '{\"request\":\"ProviderOpen\",\"user\":\"%s\",\"password\":\"secret\","
	"\"ctimanagers\":[1]}\\n' \"$1\"; }\n"
	/* Waits until the last client has printed that. */
	"says() { until grep -q \"$1\" out; do kill -0 $client || { cat out; grep -q \"$1\" out; };"
	" sleep 0.02; done; }\n"
	"hang_up() { kill $client 2>/dev/null || :; wait $client || :; }\n"
	"connect() { { echo '{\"hello\":1}'; login guarded; } >in; : >out\n"
	"  openssl s_client -quiet -connect \"$REHOME_RELAY\" -CAfile \"$REHOME_CA_FILE\" \\\n"
	"    -verify_return_error -verify_hostname rehome-relay \"$@\" <in >>out 2>&1 & client=$!; "
	"}\n"
	"bridge() { rm -f pipe; mkfifo pipe; : >out\n"
	"  \"$program\" app-bridge \"$@\" <pipe >>out 2>&1 & client=$!; exec 3>pipe; }\n";

static void set_up(void)
{
	rehome_set_up();
	rehome_write("secure.lua", topology);
	DONE("up %s/secure.lua --relay", rehome_place);
}

START_TEST(grp_06_openssl_is_admitted_only_with_the_users_current_certificate)
{
	rehome_script(
		functions,
		"connect; says 'CONNECTION_ON_INVALID_PORT.*add usercert'; hang_up\n"
		"admin add usercert plain --file plain.pem\n"
		"connect -cert plain.pem; says 'LOGIN_FAILED.*to another user'; hang_up\n"
		"admin add usercert guarded --file old.pem --expires -1d\n"
		"connect -cert old.pem; says 'RelayError.*has expired'\n"
		"says 'alert certificate expired'; hang_up\n"
		"echo secret | admin change usercert guarded --file new.p12 --password -\n"
		"openssl pkcs12 -in new.p12 -passin pass:secret -nodes -out new.pem\n"
		"openssl verify -CAfile \"$REHOME_CA_FILE\" -purpose sslclient new.pem\n"
		"if openssl verify -CAfile \"$REHOME_CA_FILE\" -purpose sslserver new.pem\n"
		"then false; fi\n"
		"connect -tls1_2 -cert new.pem; says ProviderInService\n"
		"admin remove usercert guarded\n"
		"says 'RelayError.*has been revoked'; says 'alert certificate revoked'; hang_up\n");
}
END_TEST

/* .NET accepts 300,000 iterations. */
START_TEST(pkcs12_files_have_100000_iterations_and_any_length_of_password)
{
	rehome_script(functions,
		      "for n in 1 100; do password=$(seq -s '~' 99 | cut -c -$n)\n"
		      "admin add usercert guarded --file $n.p12 --password $password\n"
		      "openssl pkcs12 -in $n.p12 -passin pass:$password -info -nodes >out 2>&1\n"
		      "test $(grep -c 'Iteration 100000$' out) = 2\n"
		      "openssl pkey -in out -pubout >public\n"
		      "openssl x509 -in out -pubkey -noout | cmp - public\n"
		      "admin remove usercert guarded; done\n");
}
END_TEST

START_TEST(grp_06_a_certified_bridge_needs_no_user_key_and_loses_its_own_on_revocation)
{
	rehome_script(functions,
		      "admin remove userkey guarded\n"
		      "admin add usercert guarded --file guarded.pem\n"
		      "bridge --remote 127.9.9.9 --certified guarded\n"
		      "login guarded >&3; says ProviderInService\n"
		      "admin remove usercert guarded; says ProviderOutOfService\n"
		      "login guarded >&3; says 'Response.*NOT_AUTH_FOR_SECURITY.*revoked'\n"
		      "if grep / out; then false; fi\n"
		      "exec 3>&-; hang_up\n");
	rehome_until(0, "alarms", "CtiProviderClosePeerCertExpired");
	rehome_says("[IPAddress=127.9.9.9]");
}
END_TEST

static FILE *log_in(const char *from, const char *more, const char *result)
{
	char relay[40];
	FILE *app;

	DONE("env");
	ck_assert_int_eq(
		sscanf(strstr(rehome_output, "REHOME_RELAY="), "%*[^0-9]%39[0-9.:]", relay), 1);
	app = remote_connect(relay, from);
	remote_send(app, "{'hello':1}");
	remote_send(app, "{'request':'ProviderOpen','user':'plain','ctimanagers':[1],%s}", more);
	if (result)
		remote_expect(app, result);
	return app;
}

START_TEST(usr_05_failed_logins_count_against_the_clients_own_address)
{
	FILE *locked_out;
	char refusal[80];

	for (int i = 0; i < 5; i++)
		fclose(log_in("127.0.0.2", "'password':'guess'", "DIRECTORY_LOGIN_FAILED"));
	locked_out = log_in("127.0.0.2", "'password':'secret'", "too many wrong passwords");
	snprintf(refusal, sizeof(refusal), "[Reason=%d][IPAddress=127.0.0.2]",
		 (int32_t)CTIERR_TEMPORARY_FAILURE);
	rehome_until(0, "alarms", refusal);
	fclose(locked_out);
	fclose(log_in("127.0.0.3", "'password':'secret'", "ProviderInService"));
	rehome_until(0, "alarms", "[IPAddress=127.0.0.3]");
}
END_TEST

START_TEST(a_remote_client_names_no_key_and_has_limits)
{
	FILE *app = log_in(NULL, "'password':'secret','key':'plain'", "cannot name a key");

	remote_send(app, "{'request':'ProviderClose','provider':1,'id':'%0129d'}", 0);
	remote_expect(app, "at most 128 bytes");
	for (int i = 0; i < 33; i++) /* node 2 does not exist, so they all keep trying */
		remote_send(app,
			    "{'request':'ProviderOpen','id':%d,'user':'plain','password':'secret',"
			    "'ctimanagers':[2]}",
			    i + 1);
	remote_expect(app, "'id':33,'request':'ProviderOpen','result':'RESOURCE_NOT_AVAILABLE'");
	fclose(app);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(grp_06_openssl_is_admitted_only_with_the_users_current_certificate),
		CASE(pkcs12_files_have_100000_iterations_and_any_length_of_password),
		CASE(grp_06_a_certified_bridge_needs_no_user_key_and_loses_its_own_on_revocation),
		CASE(usr_05_failed_logins_count_against_the_clients_own_address),
		CASE(a_remote_client_names_no_key_and_has_limits),
	};

	return suite_main(argc, argv, "e2e/test_certificates", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
