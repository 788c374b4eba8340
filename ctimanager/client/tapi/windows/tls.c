/*
 * TLS 1.2 with Schannel. The relay's certificate is checked against a fingerprint or the cluster's
 * authority, never against the system's roots.
 */
#define SECURITY_WIN32
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "ctimanager/client/tapi/windows/host.h"

#include <wincrypt.h>

#include <schannel.h>
#include <security.h>

#define RELAY_NAME L"rehome-relay"
#define FILE_MAX   (1 << 20)
#define PEM_BEGIN  "-----BEGIN CERTIFICATE-----"
#define REISSUE	   "issue one with 'rehome admin add usercert USER --file USER.p12'"
#define REQUESTS                                                                                   \
	(ISC_REQ_STREAM | ISC_REQ_CONFIDENTIALITY | ISC_REQ_REPLAY_DETECT |                        \
	 ISC_REQ_SEQUENCE_DETECT | ISC_REQ_ALLOCATE_MEMORY | ISC_REQ_USE_SUPPLIED_CREDS |          \
	 ISC_REQ_MANUAL_CRED_VALIDATION)

struct tls {
	SOCKET socket;
	CredHandle credentials;
	CtxtHandle context;
	SecPkgContext_StreamSizes sizes;
	SRWLOCK lock; /* for the context */
	char *record; /* the one that is being sent */
	char input[TLS_READ_SIZE];
	size_t input_n;
	SECURITY_STATUS ended; /* why nothing more can be decrypted */
};

/* ---- the user's certificate ---- */

/* `code` is the error of PFXImportCertStore, which Wine does not set. */
static void explain_import(const char *path, CRYPT_DATA_BLOB *file, DWORD code, char *error)
{
	const char *bytes = (const char *)file->pbData;

	if (strstr(bytes, "-----BEGIN"))
		dll_error(error, 0, "the certificate %s is PEM, not PKCS#12; " REISSUE, path);
	else if (!PFXIsPFXBlob(file))
		dll_error(error, 0, "the certificate %s is damaged or not PKCS#12; " REISSUE, path);
	else if (code && code != ERROR_INVALID_PASSWORD)
		dll_error(error, code,
			  "cannot import the certificate %s into the Windows user's profile", path);
	else
		dll_error(error, code,
			  "cannot open the certificate %s; check CertificatePassword or "
			  "REHOME_CERT_PASSWORD, and that it has a private key, or " REISSUE,
			  path);
}

/* Returns the certificate that has the private key. */
static PCCERT_CONTEXT import_certificate(const struct tapi_settings *s, char *error)
{
	size_t size;
	char *bytes = dll_read_file(s->cert_file, FILE_MAX, &size);
	CRYPT_DATA_BLOB blob = { (DWORD)size, (BYTE *)bytes };
	PCCERT_CONTEXT c = NULL;
	HCERTSTORE store;
	WCHAR *password;

	if (!bytes) {
		dll_error(error, GetLastError(), "cannot read the certificate %s", s->cert_file);
		return NULL;
	}
	password = dll_wide(s->cert_password, CP_UTF8);
	SetLastError(0);
	store = PFXImportCertStore(&blob, password, CRYPT_USER_KEYSET);
	if (!store)
		explain_import(s->cert_file, &blob, GetLastError(), error);
	while (store && (c = CertEnumCertificatesInStore(store, c)))
		if (CertGetCertificateContextProperty(c, CERT_KEY_PROV_INFO_PROP_ID, NULL,
						      &(DWORD){ 0 }))
			break;
	if (store && !c)
		dll_error(error, 0, "the certificate %s has no private key; " REISSUE,
			  s->cert_file);
	if (store)
		CertCloseStore(store, 0);
	free(password);
	free(bytes);
	return c;
}

/* Schannel can only use a key that is stored in the user's profile, so the import has put it there. */
static void delete_key(PCCERT_CONTEXT c)
{
	CRYPT_KEY_PROV_INFO *key;
	DWORD size = 0;

	CertGetCertificateContextProperty(c, CERT_KEY_PROV_INFO_PROP_ID, NULL, &size);
	key = dll_allocate(size);
	if (CertGetCertificateContextProperty(c, CERT_KEY_PROV_INFO_PROP_ID, key, &size))
		CryptAcquireContextW(&(HCRYPTPROV){ 0 }, key->pwszContainerName, key->pwszProvName,
				     key->dwProvType, CRYPT_DELETEKEYSET);
	free(key);
	CertFreeCertificateContext(c);
}

/* ---- the relay's certificate ---- */

static bool check_fingerprint(PCCERT_CONTEXT c, const char *expected, char *error)
{
	BYTE hash[32];
	char found[2 * sizeof(hash) + 1];

	if (!CryptHashCertificate(0, CALG_SHA_256, 0, c->pbCertEncoded, c->cbCertEncoded, hash,
				  &(DWORD){ sizeof(hash) }))
		return dll_error(error, GetLastError(), "cannot hash its certificate");
	for (size_t i = 0; i < sizeof(hash); i++)
		snprintf(found + 2 * i, 3, "%02x", hash[i]);
	return strcmp(found, expected) == 0 ||
	       dll_error(
		       error, 0,
		       "its certificate has another fingerprint, %s; the fingerprint changes when "
		       "the cluster starts, so compare with 'rehome env'",
		       found);
}

/* The file is PEM, with any number of certificates. */
static bool add_authorities(HCERTSTORE store, const char *path, char *error)
{
	size_t size;
	char *text = dll_read_file(path, FILE_MAX, &size);
	bool added = false;

	if (!text)
		return dll_error(error, GetLastError(), "cannot read the authority %s", path);
	for (const char *p = text; (p = strstr(p, PEM_BEGIN)); p++) {
		BYTE der[8192];
		DWORD n = sizeof(der);

		added |= CryptStringToBinaryA(p, 0, CRYPT_STRING_BASE64HEADER, der, &n, NULL,
					      NULL) &&
			 CertAddEncodedCertificateToStore(store, X509_ASN_ENCODING, der, n,
							  CERT_STORE_ADD_ALWAYS, NULL);
	}
	free(text);
	return added ||
	       dll_error(error, 0,
			 "%s has no PEM certificate; copy the file that 'rehome env' names "
			 "in REHOME_CA_FILE",
			 path);
}

/* Returns 0 if the certificate is valid, for the relay, and signed by one of the roots. */
static DWORD check_chain(PCCERT_CONTEXT c, HCERTSTORE roots)
{
	CERT_CHAIN_ENGINE_CONFIG config = { .cbSize = sizeof(config), .hExclusiveRoot = roots };
	CERT_CHAIN_PARA wanted = { .cbSize = sizeof(wanted),
				   .RequestedUsage.Usage = {
					   1, &(char *){ szOID_PKIX_KP_SERVER_AUTH } } };
	SSL_EXTRA_CERT_CHAIN_POLICY_PARA ssl = { .cbSize = sizeof(ssl),
						 .dwAuthType = AUTHTYPE_SERVER,
						 .pwszServerName = RELAY_NAME };
	CERT_CHAIN_POLICY_PARA policy = { sizeof(policy), 0, &ssl };
	CERT_CHAIN_POLICY_STATUS status = { .cbSize = sizeof(status) };
	DWORD result = (DWORD)CERT_E_UNTRUSTEDROOT;
	PCCERT_CHAIN_CONTEXT chain;
	HCERTCHAINENGINE engine;

	if (!CertCreateCertificateChainEngine(&config, &engine))
		return result;
	if (CertGetCertificateChain(engine, c, NULL, NULL, &wanted,
				    CERT_CHAIN_CACHE_ONLY_URL_RETRIEVAL, NULL, &chain)) {
		if (CertVerifyCertificateChainPolicy(CERT_CHAIN_POLICY_SSL, chain, &policy,
						     &status) &&
		    (status.dwError || !chain->TrustStatus.dwErrorStatus))
			result = status.dwError;
		CertFreeCertificateChain(chain);
	}
	CertFreeCertificateChainEngine(engine);
	return result;
}

static bool check_authority(PCCERT_CONTEXT c, const char *path, char *error)
{
	HCERTSTORE roots = CertOpenStore(CERT_STORE_PROV_MEMORY, 0, 0, 0, NULL);
	bool good = add_authorities(roots, path, error);
	const DWORD code = good ? check_chain(c, roots) : 0;

	if (code)
		good = dll_error(error, code,
				 "its certificate is not a valid one for rehome-relay from the "
				 "authority in %s; copy the file again after the cluster starts",
				 path);
	CertCloseStore(roots, 0);
	return good;
}

static bool verify(struct tls *t, const struct tapi_settings *s, char *error)
{
	PCCERT_CONTEXT c = NULL;
	bool good;

	if (QueryContextAttributesW(&t->context, SECPKG_ATTR_REMOTE_CERT_CONTEXT, &c) || !c)
		return dll_error(error, 0, "it has sent no certificate");
	good = *s->address.sha256 ? check_fingerprint(c, s->address.sha256, error)
				  : check_authority(c, s->ca_file, error);
	CertFreeCertificateContext(c);
	return good;
}

/* ---- the session ---- */

static bool fill(struct tls *t, char *error)
{
	int n;

	if (t->input_n == sizeof(t->input))
		return dll_error(error, 0, "a TLS message is too long");
	n = recv(t->socket, t->input + t->input_n, (int)(sizeof(t->input) - t->input_n), 0);
	t->input_n += n > 0 ? (size_t)n : 0;
	return n > 0 || socket_error(error, n);
}

static const SecBuffer *find_buffer(const SecBufferDesc *list, ULONG type)
{
	static const SecBuffer empty;

	for (ULONG i = 0; i < list->cBuffers; i++)
		if (list->pBuffers[i].BufferType == type)
			return &list->pBuffers[i];
	return &empty;
}

/* Removes the input that Schannel has used. */
static void consume(struct tls *t, const SecBufferDesc *list)
{
	const size_t left = find_buffer(list, SECBUFFER_EXTRA)->cbBuffer;

	memmove(t->input, t->input + t->input_n - left, left);
	t->input_n = left;
}

static bool handshake(struct tls *t, ULONGLONG end, char *error)
{
	SECURITY_STATUS status = SEC_I_CONTINUE_NEEDED;
	bool asked = false;

	for (bool first = true; status != SEC_E_OK; first = false) {
		SecBuffer in[2] = { { 0, SECBUFFER_TOKEN, t->input } },
			  out = { 0, SECBUFFER_TOKEN, NULL };
		SecBufferDesc input = { SECBUFFER_VERSION, 2, in },
			      output = { SECBUFFER_VERSION, 1, &out };
		bool sent;

		if (!first && (!t->input_n || status == SEC_E_INCOMPLETE_MESSAGE) &&
		    !fill(t, error))
			return false;
		if (GetTickCount64() > end)
			return dll_error(error, 0,
					 "the TLS handshake timed out; check the network");
		in[0].cbBuffer = (ULONG)t->input_n;
		status = InitializeSecurityContextW(
			&t->credentials, first ? NULL : &t->context, RELAY_NAME, REQUESTS, 0, 0,
			first ? NULL : &input, 0, &t->context, &output, &(ULONG){ 0 }, NULL);
		sent = socket_write(t->socket, out.pvBuffer, out.pvBuffer ? out.cbBuffer : 0);
		if (out.pvBuffer)
			FreeContextBuffer(out.pvBuffer);
		if (status == SEC_E_INCOMPLETE_MESSAGE)
			continue;
		/* The relay asks every client for a certificate. If Schannel has none to send, it
		 * leaves the input unused, and continues without one when it is called again. */
		if (status == SEC_I_INCOMPLETE_CREDENTIALS) {
			if (asked)
				return dll_error(error, (DWORD)status,
						 "Windows needs a user certificate that it can "
						 "use; " REISSUE);
			asked = true;
			continue;
		}
		if (status != SEC_E_OK && status != SEC_I_CONTINUE_NEEDED)
			return dll_error(
				error, (DWORD)status,
				"the TLS handshake failed; check that this is the relay's port");
		if (!sent)
			return socket_error(error, SOCKET_ERROR);
		consume(t, &input);
	}
	return true;
}

static bool establish(struct tls *t, const struct tapi_settings *s, PCCERT_CONTEXT user,
		      char *error)
{
	SCHANNEL_CRED wanted = {
		.dwVersion = SCHANNEL_CRED_VERSION,
		.cCreds = user != NULL,
		.paCred = &user,
		.grbitEnabledProtocols = SP_PROT_TLS1_2_CLIENT,
		.dwFlags = SCH_CRED_MANUAL_CRED_VALIDATION | SCH_CRED_NO_DEFAULT_CREDS,
	};
	SECURITY_STATUS status =
		AcquireCredentialsHandleW(NULL, UNISP_NAME_W, SECPKG_CRED_OUTBOUND, NULL, &wanted,
					  NULL, NULL, &t->credentials, NULL);

	if (status)
		return dll_error(error, (DWORD)status, "cannot start TLS 1.2");
	if (!handshake(t, GetTickCount64() + s->connect_timeout_s * 1000, error) ||
	    !verify(t, s, error))
		return false;
	if ((status = QueryContextAttributesW(&t->context, SECPKG_ATTR_STREAM_SIZES, &t->sizes)))
		return dll_error(error, (DWORD)status, "cannot start TLS 1.2");
	t->record =
		dll_allocate(t->sizes.cbHeader + t->sizes.cbMaximumMessage + t->sizes.cbTrailer);
	return true;
}

/* Wine imports every key into the same container, so the processes of a user take turns. */
static bool establish_as_user(struct tls *t, const struct tapi_settings *s, char *error)
{
	HANDLE turn = CreateMutexW(NULL, FALSE, L"RehomeTapiCertificate");
	PCCERT_CONTEXT user;
	bool good;

	WaitForSingleObject(turn, s->connect_timeout_s * 1000);
	user = import_certificate(s, error);
	good = user && establish(t, s, user, error);
	if (user)
		delete_key(user);
	ReleaseMutex(turn);
	CloseHandle(turn);
	return good;
}

struct tls *tls_connect(SOCKET socket, const struct tapi_settings *settings, char *error)
{
	struct tls *t = dll_allocate(sizeof(*t));

	t->socket = socket;
	SecInvalidateHandle(&t->credentials);
	SecInvalidateHandle(&t->context);
	if (*settings->cert_file ? establish_as_user(t, settings, error)
				 : establish(t, settings, NULL, error))
		return t;
	tls_free(t);
	return NULL;
}

void tls_free(struct tls *t)
{
	if (SecIsValidHandle(&t->context))
		DeleteSecurityContext(&t->context);
	if (SecIsValidHandle(&t->credentials))
		FreeCredentialsHandle(&t->credentials);
	free(t->record);
	free(t);
}

bool tls_write(struct tls *t, const char *bytes, size_t n)
{
	while (n) {
		const ULONG size = (ULONG)min(n, t->sizes.cbMaximumMessage);
		char *data = memcpy(t->record + t->sizes.cbHeader, bytes, size);
		SecBuffer b[4] = { { t->sizes.cbHeader, SECBUFFER_STREAM_HEADER, t->record },
				   { size, SECBUFFER_DATA, data },
				   { t->sizes.cbTrailer, SECBUFFER_STREAM_TRAILER, data + size } };
		SECURITY_STATUS status;

		AcquireSRWLockExclusive(&t->lock);
		status = EncryptMessage(&t->context, 0, &(SecBufferDesc){ SECBUFFER_VERSION, 4, b },
					0);
		ReleaseSRWLockExclusive(&t->lock);
		if (status || !socket_write(t->socket, t->record,
					    b[0].cbBuffer + b[1].cbBuffer + b[2].cbBuffer))
			return false;
		bytes += size;
		n -= size;
	}
	return true;
}

/* Decrypts all complete records of the input. */
static size_t decrypt(struct tls *t, char *bytes)
{
	size_t n = 0;

	while (t->input_n && !t->ended) {
		SecBuffer b[4] = { { (ULONG)t->input_n, SECBUFFER_DATA, t->input } };
		SecBufferDesc list = { SECBUFFER_VERSION, 4, b };
		SECURITY_STATUS status;
		const SecBuffer *data;

		AcquireSRWLockExclusive(&t->lock);
		status = DecryptMessage(&t->context, &list, 0, NULL);
		ReleaseSRWLockExclusive(&t->lock);
		if (status == SEC_E_INCOMPLETE_MESSAGE || (t->ended = status))
			break;
		data = find_buffer(&list, SECBUFFER_DATA);
		if (data->cbBuffer)
			memcpy(bytes + n, data->pvBuffer, data->cbBuffer);
		n += data->cbBuffer;
		consume(t, &list);
	}
	return n;
}

bool tls_read(struct tls *t, char *bytes, size_t *n, char *error)
{
	while (!(*n = decrypt(t, bytes))) {
		if (t->ended == SEC_I_CONTEXT_EXPIRED)
			return socket_error(error, 0);
		if (t->ended)
			return dll_error(error, (DWORD)t->ended, "the TLS session failed");
		if (!fill(t, error))
			return false;
	}
	return true;
}
