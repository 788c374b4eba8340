/*
 * This uses OpenSSL because GnuTLS has a fixed count of 600,000 iterations. By default, .NET
 * accepts 300,000 for the MAC and for each key.
 *
 * 3DES and SHA-1 are the one choice that Java 8, OpenSSL 3 and every Windows read by default.
 */
#include "sim/web/pkcs12.h"

#include <stdlib.h>

#include "common/library/crypto.h"

#define ITERATIONS 100000
#define NONE	   (-1)

static X509 *read_certificate(const gnutls_datum_t *der)
{
	return d2i_X509(NULL, &(const unsigned char *){ der->data }, der->size);
}

int pkcs12_write(const gnutls_datum_t *key, const gnutls_datum_t chain[2], const char *password,
		 gnutls_datum_t *file)
{
	EVP_PKEY *secret =
		d2i_AutoPrivateKey(NULL, &(const unsigned char *){ key->data }, key->size);
	X509 *own = read_certificate(&chain[0]), *issuer = read_certificate(&chain[1]);
	STACK_OF(X509) *issuers = sk_X509_new_null();
	PKCS12 *bundle = NULL;
	int size = 0;

	if (secret && own && issuer && issuers && sk_X509_push(issuers, issuer) > 0)
		bundle = PKCS12_create(password, "rehome", secret, own, issuers,
				       NID_pbe_WithSHA1And3_Key_TripleDES_CBC, NONE, ITERATIONS,
				       NONE, 0);
	if (bundle && PKCS12_set_mac(bundle, password, -1, NULL, 0, ITERATIONS, EVP_sha1()))
		size = i2d_PKCS12(bundle, NULL);
	if (size > 0) {
		if (!(file->data = malloc((size_t)size)))
			abort();
		file->size = (unsigned)i2d_PKCS12(bundle, &(unsigned char *){ file->data });
	}
	PKCS12_free(bundle);
	sk_X509_free(issuers);
	X509_free(issuer);
	X509_free(own);
	EVP_PKEY_free(secret);
	return size > 0 ? 0 : GNUTLS_E_ENCRYPTION_FAILED;
}
