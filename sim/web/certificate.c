/* A certificate for one server, made when it starts: nothing secret lies on a disk. */
#include "sim/web/web_private.h"

#include <arpa/inet.h>
#include <gnutls/x509.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define DAY_S	   86400
#define VALID_DAYS 365

/* Returns a code of GnuTLS, below 0: an error. */
static int fill(gnutls_x509_crt_t crt, gnutls_x509_privkey_t key, const char *ip)
{
	static const char name[] = "Rehome";
	unsigned char serial[16], id[20];
	struct in_addr address;
	size_t id_n = sizeof(id);
	time_t now = time(NULL);
	int rc = gnutls_x509_crt_set_version(crt, 3);

	randombytes_buf(serial, sizeof(serial));
	serial[0] &= 0x7f; /* a positive number */
	inet_pton(AF_INET, ip, &address);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_serial(crt, serial, sizeof(serial));
	if (rc >= 0)
		rc = gnutls_x509_crt_set_dn_by_oid(crt, GNUTLS_OID_X520_COMMON_NAME, 0, name,
						   sizeof(name) - 1);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_activation_time(crt, now - DAY_S);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_expiration_time(crt, now + VALID_DAYS * DAY_S);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_IPADDRESS, &address,
							  sizeof(address), GNUTLS_FSAN_SET);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_DNSNAME, "localhost", 9,
							  GNUTLS_FSAN_APPEND);
	/* Its own authority: a client that is given it trusts this server and nobody else's. */
	if (rc >= 0)
		rc = gnutls_x509_crt_set_basic_constraints(crt, 1, 0);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_key_usage(crt, GNUTLS_KEY_DIGITAL_SIGNATURE |
								GNUTLS_KEY_KEY_CERT_SIGN);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_key(crt, key);
	if (rc >= 0)
		rc = gnutls_x509_crt_get_key_id(crt, 0, id, &id_n);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_subject_key_id(crt, id, id_n);
	return rc < 0 ? rc : gnutls_x509_crt_sign2(crt, crt, key, GNUTLS_DIG_SHA256, 0);
}

static char *text_of(const gnutls_datum_t *pem)
{
	char *text = strndup((const char *)pem->data, pem->size);

	if (!text)
		abort();
	return text;
}

int web_certificate_make(const char *ip, char **certificate, char **key, struct sim_error *err)
{
	gnutls_datum_t crt_pem = { 0 }, key_pem = { 0 };
	gnutls_x509_privkey_t private_key = NULL;
	gnutls_x509_crt_t crt = NULL;
	int rc = gnutls_x509_privkey_init(&private_key);

	if (rc >= 0)
		rc = gnutls_x509_crt_init(&crt);
	if (rc >= 0)
		rc = gnutls_x509_privkey_generate(private_key, GNUTLS_PK_ECDSA,
						  GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1),
						  0);
	if (rc >= 0)
		rc = fill(crt, private_key, ip);
	if (rc >= 0)
		rc = gnutls_x509_crt_export2(crt, GNUTLS_X509_FMT_PEM, &crt_pem);
	if (rc >= 0)
		rc = gnutls_x509_privkey_export2(private_key, GNUTLS_X509_FMT_PEM, &key_pem);
	if (rc >= 0) {
		*certificate = text_of(&crt_pem);
		*key = text_of(&key_pem);
	}
	gnutls_free(crt_pem.data);
	gnutls_free(key_pem.data);
	if (crt)
		gnutls_x509_crt_deinit(crt);
	if (private_key)
		gnutls_x509_privkey_deinit(private_key);
	return rc < 0 ? sim_fail(err, SIM_UNKNOWN, "cannot create a certificate: %s",
				 gnutls_strerror(rc))
		      : 0;
}
