/*
 * Settings, logins and TLS.
 * Libraries: -lws2_32
 */
#define SECURITY_WIN32
#include "tests/clients/tapi/host.h"

#include <security.h>
#include <wincrypt.h>

#define RELAY(...) (snprintf(text, sizeof(text), __VA_ARGS__), set("REHOME_RELAY", text))

static char relay[64], ca_file[MAX_PATH], fingerprint[128], text[1024];

static const char *shell(const char *command)
{
	if (test_shell("%s", command))
		test_abort("%s: %s", command, test_output);
	return test_output;
}

static bool refused(const char *cause)
{
	return log_in() == (LONG)LINEERR_NODRIVER && logged(cause);
}

static void a_wrong_password_is_not_logged(void)
{
	set("REHOME_PASSWORD", "sesame");
	CHECK_EQ(log_in(), LINEERR_OPERATIONFAILED);
	CHECK(!log_has("sesame") && logged("cannot log in as ivr"));
	set("REHOME_PASSWORD", "ivr");
}

static void the_file_is_read_as_notepad_saves_it(void)
{
	static const char *const names[] = { "REHOME_RELAY", "REHOME_CTIMANAGERS", "REHOME_USER",
					     "REHOME_PASSWORD" };
	PHONEINITIALIZEEXPARAMS p = { sizeof(p), 0, 0, PHONEINITIALIZEEXOPTION_USEEVENT, { 0 }, 0 };
	WCHAR wide[ARRAYSIZE(text)];
	size_t n;

	REHOME("admin change applicationuser ivr --password 'caf\xc3\xa9;#=1'");
	for (size_t i = 0; i < ARRAYSIZE(names); i++)
		set(names[i], NULL);
	CHECK_EQ(log_in(), LINEERR_INIFILECORRUPT);
	CHECK(logged("\\tapi32.ini: the file does not exist, and REHOME_RELAY is not set"));
	n = (size_t)snprintf(text, sizeof(text),
			     "\xef\xbb\xbf[Rehome]\r\nRelay=%s\r\nPrimaryCTIManager=ccm1\r\n"
			     "BackupCTIManager=ccm2\r\nUserName=ivr\r\nPassword=caf\xc3\xa9;#=1",
			     relay);
	write_file("tapi32.ini", text, n);
	SetCurrentDirectoryA("..");
	CHECK_EQ(initialize(), 0);
	SetCurrentDirectoryA("connection");
	REHOME("applications");
	CHECK(strstr(test_output, "connection"));
	CHECK_EQ(lineShutdown(app), 0);

	n = (size_t)MultiByteToWideChar(CP_UTF8, 0, text, (int)n, wide, ARRAYSIZE(wide));
	write_file("tapi32.ini", wide, 2 * n);
	CHECK_EQ(log_in(), 0);
	write_file("tapi32.ini", text,
		   (size_t)WideCharToMultiByte(CP_ACP, 0, wide + 1, (int)n - 1, text, sizeof(text),
					       NULL, NULL));
	CHECK_EQ(log_in(), 0);

	shell("rehome admin change applicationuser ivr --password ivr && rehome env --user ivr "
	      ">tapi32.ini");
	CHECK_EQ(log_in(), 0);
	write_file("tapi32.ini", "\nRelai=a:1", 10);
	CHECK_EQ(phoneInitializeExA(&(HPHONEAPP){ 0 }, NULL, NULL, NULL, &lines_n,
				    &(DWORD){ VERSION }, &p),
		 PHONEERR_INIFILECORRUPT);
	CHECK(logged("\\tapi32.ini, line 2: unknown key \"Relai\""));
	shell("printf '%s\\n' CTIManagers=ccm1 User=ivr Password=ivr >tapi32.ini");
}

static void only_the_pinned_certificate_is_accepted(void)
{
	RELAY("tls://%s?sha256=%s", relay, fingerprint);
	CHECK_EQ(log_in(), 0);
	RELAY("tls://%s?sha256=%.94s%c", relay, fingerprint, fingerprint[94] == '0' ? '1' : '0');
	CHECK(refused("its certificate has another fingerprint"));
}

static void only_the_clusters_authority_is_accepted(void)
{
	char directory[MAX_PATH];

	/* A Unix path, from a directory on another drive. */
	GetCurrentDirectoryA(sizeof(directory), directory);
	SetCurrentDirectoryA("C:\\");
	RELAY("tls://%s", relay);
	CHECK_EQ(log_in(), 0);
	SetCurrentDirectoryA(directory);

	/* This one has the authority's name and key identifier, but another key. */
	shell("openssl ecparam -genkey -name prime256v1 -out other.key && "
	      "openssl x509 -in $REHOME_CA_FILE -key other.key -out other.pem && "
	      "cat other.key $REHOME_CA_FILE | sed 's/$/\\r/' >copy.pem");
	set("REHOME_CA_FILE", "other.pem");
	CHECK(refused("not a valid one for rehome-relay"));
	set("REHOME_CA_FILE", "other.key");
	CHECK(refused("other.key has no PEM certificate"));
	set("REHOME_CA_FILE", "absent.pem");
	CHECK(refused("cannot read the authority absent.pem"));
	set("REHOME_CA_FILE", "copy.pem");
	CHECK_EQ(log_in(), 0);
}

/* Points the DLL at OpenSSL's server, whose certificate is signed by other.pem. */
static void serve(const char *name, const char *purpose, int days)
{
	snprintf(text, sizeof(text),
		 "openssl x509 -new -subj /CN=server -force_pubkey other.pub -CA other.pem -CAkey "
		 "other.key "
		 "-days %d -out server.pem -extfile <(echo subjectAltName=DNS:%s; echo "
		 "extendedKeyUsage=%s) && "
		 "read -r _ address < <(exec timeout 60 openssl s_server -accept 127.0.0.1:0 "
		 "-naccept 1 -no_dhe -rev "
		 "-cert server.pem -key other.key 2>/dev/null) && echo $address",
		 days, name, purpose);
	shell(text);
	RELAY("tls://%.64s", test_output);
}

static void only_a_valid_certificate_for_the_relay_is_accepted(void)
{
	/* RSA, because Wine 8 cannot verify one in 128 of OpenSSL's ECDSA signatures. */
	shell("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout other.key "
	      "-out other.pem 2>/dev/null && openssl pkey -in other.key -pubout -out other.pub");
	set("REHOME_CA_FILE", "other.pem");
	serve("rehome-relay", "serverAuth", 1);
	CHECK(refused("does not speak the relay's protocol")); /* after the handshake */
	serve("localhost", "serverAuth", 1);
	CHECK(refused("0x800b010f")); /* CERT_E_CN_NO_MATCH */
	serve("rehome-relay", "clientAuth", 1);
	CHECK(refused("0x800b0110")); /* CERT_E_WRONG_USAGE */
	serve("rehome-relay", "serverAuth", -1);
	CHECK(refused("0x800b0101")); /* CERT_E_EXPIRED */
	set("REHOME_CA_FILE", ca_file);
	RELAY("tls://%s", relay);
}

static void grp_06_a_user_certificate_is_presented(void)
{
	shell("rehome admin add enduser acd && rehome admin add usercert acd --file acd.p12 "
	      "--password a && "
	      "rehome admin add usercert ivr --file ivr.pem && "
	      "rehome admin change usercert ivr --file ivr.p12 --password sesame && "
	      "echo CertificateFile=ivr.p12 >>tapi32.ini");
	set("REHOME_CERT_PASSWORD", "sesame!");
	CHECK_EQ(log_in(), LINEERR_NODRIVER);
	CHECK(!log_has("sesame") && logged("ivr.p12; check CertificatePassword"));
	set("REHOME_CERT_FILE", "ivr.pem");
	CHECK(refused("is PEM, not PKCS#12"));
	set("REHOME_CERT_FILE", "acd.p12");
	set("REHOME_CERT_PASSWORD", "a");
	CHECK_EQ(log_in(), LINEERR_OPERATIONFAILED);
	CHECK(logged("DIRECTORY_LOGIN_FAILED"));

	set("REHOME_CERT_FILE", NULL);
	set("REHOME_CERT_PASSWORD", "sesame");
	CHECK_EQ(initialize(), 0);
	test_await(app, monitor(app, 0), LINE_LINEDEVSTATE, LINEDEVSTATE_INSERVICE);
	REHOME("admin remove usercert ivr");
	test_await(app, 0, LINE_LINEDEVSTATE, LINEDEVSTATE_REINIT);
	CHECK(logged("revoked"));
	CHECK_EQ(lineShutdown(app), 0);
	CHECK(refused("revoked"));
}

typedef void (*function)(void);

/* Replaces a function that the DLL imports, to return what only Windows does. Returns the old one. */
static function replace_import(const char *name, function with)
{
	char *base = (char *)GetModuleHandleA("tapi32.dll");
	const IMAGE_NT_HEADERS *nt = (void *)(base + ((IMAGE_DOS_HEADER *)base)->e_lfanew);
	DWORD table = nt->OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_IMPORT].VirtualAddress;

	for (const IMAGE_IMPORT_DESCRIPTOR *from = (void *)(base + table); from->Name; from++) {
		const ULONG_PTR *entry = (void *)(base + from->OriginalFirstThunk);

		for (function *slot = (void *)(base + from->FirstThunk); *entry; entry++, slot++) {
			function old = *slot;

			if (strcmp((char *)((IMAGE_IMPORT_BY_NAME *)(base + *entry))->Name, name) !=
			    0)
				continue;
			VirtualProtect(slot, sizeof(*slot), PAGE_READWRITE, &(DWORD){ 0 });
			*slot = with;
			return old;
		}
	}
	test_abort("the DLL does not import %s", name);
	return NULL;
}

static function schannel;
static int credential_requests;

static SECURITY_STATUS WINAPI ask_for_credentials(CredHandle *credentials, CtxtHandle *context,
						  WCHAR *name, ULONG requests, ULONG reserved1,
						  ULONG order, SecBufferDesc *input,
						  ULONG reserved2, CtxtHandle *next,
						  SecBufferDesc *output, ULONG *granted,
						  TimeStamp *expiry)
{
	if (input && credential_requests-- > 0)
		return SEC_I_INCOMPLETE_CREDENTIALS;
	return ((INITIALIZE_SECURITY_CONTEXT_FN_W)schannel)(credentials, context, name, requests,
							    reserved1, order, input, reserved2,
							    next, output, granted, expiry);
}

static void the_handshake_continues_once_without_a_certificate(void)
{
	schannel = replace_import("InitializeSecurityContextW", (function)ask_for_credentials);
	credential_requests = 1;
	CHECK_EQ(log_in(), 0);
	credential_requests = 2;
	CHECK(refused("Windows needs a user certificate"));
	replace_import("InitializeSecurityContextW", schannel);
}

static HCERTSTORE WINAPI deny_import(CRYPT_DATA_BLOB *file, const WCHAR *password, DWORD flags)
{
	(void)file, (void)password, (void)flags;
	SetLastError(ERROR_ACCESS_DENIED);
	return NULL;
}

static void a_failed_import_is_explained(void)
{
	function import = replace_import("PFXImportCertStore", (function)deny_import);

	CHECK(refused("ivr.p12 into the Windows user's profile (error 5"));
	replace_import("PFXImportCertStore", import);
	shell("head -c 1000 ivr.p12 >cut.p12 && : >empty.p12 && "
	      "openssl pkcs12 -export -nokeys -in ivr.pem -passout pass:sesame -out public.p12");
	set("REHOME_CERT_FILE", "cut.p12");
	CHECK(refused("cut.p12 is damaged"));
	set("REHOME_CERT_FILE", "empty.p12");
	CHECK(refused("empty.p12 is damaged"));
	set("REHOME_CERT_FILE", "public.p12");
	CHECK(refused("private key"));
	set("REHOME_CERT_FILE", NULL);
}

static void a_silent_server_times_out(void)
{
	struct sockaddr_in address = { .sin_family = AF_INET,
				       .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	SOCKET silent;

	WSAStartup(MAKEWORD(2, 2), &(WSADATA){ 0 });
	silent = socket(AF_INET, SOCK_STREAM, 0);
	CHECK(!bind(silent, (struct sockaddr *)&address, sizeof(address)) && !listen(silent, 1) &&
	      !getsockname(silent, (struct sockaddr *)&address, &(int){ sizeof(address) }));
	shell("printf '%s\\n' CTIManagers=ccm1 User=ivr Password=ivr ConnectTimeout=1 >tapi32.ini");
	RELAY("tls://127.0.0.1:%u", ntohs(address.sin_port));
	CHECK(refused("the relay does not respond"));
	closesocket(silent);
}

static void the_log_is_bounded(void)
{
	static char full[1 << 20], tail[1000];
	const char *note;
	FILE *viewer;

	write_file("tapi32.log", full, sizeof(full) - 1);
	lineShutdown(0);
	lineShutdown(0);
	CHECK(!log_has("were deleted") && logged("lineShutdown: LINEERR_INVALAPPHANDLE"));

	write_file("tapi32.log", full, sizeof(full) - 1);
	lineShutdown(0);
	CHECK(DeleteFileA("tapi32.old.log") && logged("older than tapi32.old.log were deleted"));

	/* The C library opens files in a mode that prevents renaming. */
	viewer = fopen("tapi32.log", "w+b");
	CHECK(viewer && !fseek(viewer, 2 * sizeof(full) - 2, SEEK_SET) &&
	      fputc('x', viewer) == 'x' && !fflush(viewer));
	lineShutdown(0);
	lineShutdown(0);
	CHECK(!fseek(viewer, 0, SEEK_CUR) && fread(tail, 1, sizeof(tail) - 1, viewer) > 0);
	note = strstr(tail, "further lines are omitted");
	CHECK(note && !strstr(note, "lineShutdown"));
	CHECK(!fclose(viewer) && DeleteFileA("tapi32.log"));
}

int main(void)
{
	test_begin();
	GetEnvironmentVariableA("REHOME_RELAY", relay, sizeof(relay));
	GetEnvironmentVariableA("REHOME_CA_FILE", ca_file, sizeof(ca_file));
	lstrcpynA(fingerprint,
		  shell("openssl s_client -connect $REHOME_RELAY 2>/dev/null | "
			"openssl x509 -noout -fingerprint -sha256 | cut -d= -f2"),
		  sizeof(fingerprint));
	a_wrong_password_is_not_logged();
	the_file_is_read_as_notepad_saves_it();
	only_the_pinned_certificate_is_accepted();
	only_the_clusters_authority_is_accepted();
	only_a_valid_certificate_for_the_relay_is_accepted();
	the_handshake_continues_once_without_a_certificate();
	grp_06_a_user_certificate_is_presented();
	a_failed_import_is_explained();
	a_silent_server_times_out();
	the_log_is_bounded();
	return test_end();
}
