/* Certificates. A server's key is made when it starts and stays in memory. Only an authority's key is
 * stored, so that clients can trust all nodes of a cluster, also after a restart. */
#include "sim/web/web_private.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <limits.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "common/library/tls.h"

#define DAY_S	   86400
#define VALID_DAYS 365
#define KEY_FILE   "ca.key"

/* Functions without a sim_error return a code of GnuTLS, which is negative for an error. */
struct pair {
	gnutls_x509_crt_t crt;
	gnutls_x509_privkey_t key;
};

static void pair_init(struct pair *p)
{
	if (gnutls_x509_crt_init(&p->crt) < 0 || gnutls_x509_privkey_init(&p->key) < 0)
		abort();
}

static void pair_free(struct pair *p)
{
	gnutls_x509_crt_deinit(p->crt);
	gnutls_x509_privkey_deinit(p->key);
}

static int generate(struct pair *p, const char *name, bool authority)
{
	unsigned char serial[16], id[20];
	size_t id_n = sizeof(id);
	time_t now = time(NULL);
	int rc = gnutls_x509_privkey_generate(p->key, GNUTLS_PK_ECDSA,
					      GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1), 0);

	randombytes_buf(serial, sizeof(serial));
	serial[0] = (serial[0] & 0x3f) | 0x40; /* positive, and without a leading zero */
	if (rc >= 0)
		rc = gnutls_x509_crt_set_version(p->crt, 3);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_serial(p->crt, serial, sizeof(serial));
	if (rc >= 0)
		rc = gnutls_x509_crt_set_dn_by_oid(p->crt, GNUTLS_OID_X520_COMMON_NAME, 0, name,
						   (unsigned)strlen(name));
	if (rc >= 0)
		rc = gnutls_x509_crt_set_activation_time(p->crt, now - DAY_S);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_expiration_time(p->crt, now + (time_t)VALID_DAYS * DAY_S);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_basic_constraints(p->crt, authority, authority ? 0 : -1);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_key_usage(
			p->crt, GNUTLS_KEY_DIGITAL_SIGNATURE |
					(authority ? (unsigned)GNUTLS_KEY_KEY_CERT_SIGN : 0u));
	if (rc >= 0)
		rc = gnutls_x509_crt_set_key(p->crt, p->key);
	if (rc >= 0)
		rc = gnutls_x509_crt_get_key_id(p->crt, 0, id, &id_n);
	return rc < 0 ? rc : gnutls_x509_crt_set_subject_key_id(p->crt, id, id_n);
}

static int sign(struct pair *p, const struct pair *issuer)
{
	unsigned char id[20];
	size_t id_n = sizeof(id);
	int rc = gnutls_x509_crt_get_key_id(issuer->crt, 0, id, &id_n);

	if (rc >= 0)
		rc = gnutls_x509_crt_set_authority_key_id(p->crt, id, id_n);
	return rc < 0 ? rc
		      : gnutls_x509_crt_sign2(p->crt, issuer->crt, issuer->key, GNUTLS_DIG_SHA256,
					      0);
}

static char *text_of(const gnutls_datum_t *pem)
{
	char *text = strndup((const char *)pem->data, pem->size);

	if (!text)
		abort();
	return text;
}

static int export(const struct pair *p, char **certificate, char **key)
{
	gnutls_datum_t crt_pem = { 0 }, key_pem = { 0 };
	int rc = gnutls_x509_crt_export2(p->crt, GNUTLS_X509_FMT_PEM, &crt_pem);

	if (rc >= 0)
		rc = gnutls_x509_privkey_export2(p->key, GNUTLS_X509_FMT_PEM, &key_pem);
	if (rc >= 0) {
		*certificate = text_of(&crt_pem);
		*key = text_of(&key_pem);
	}
	gnutls_free(crt_pem.data);
	gnutls_free(key_pem.data);
	return rc;
}

/* ---- the authority ---- */

static int save(int dir, const char *name, const char *text, mode_t mode)
{
	int fd = openat(dir, name, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode);
	bool saved = fd >= 0 && dprintf(fd, "%s", text) >= 0;

	if (fd >= 0)
		close(fd);
	return saved ? 0 : GNUTLS_E_FILE_ERROR;
}

static int create_authority(int dir)
{
	char name[40], *certificate = NULL, *key = NULL;
	struct pair p;
	int rc;

	/* Clients that trust several clusters find the issuer by its name. */
	snprintf(name, sizeof(name), "Rehome cluster %08x", randombytes_random());
	pair_init(&p);
	rc = generate(&p, name, true);
	if (rc >= 0)
		rc = sign(&p, &p);
	if (rc >= 0)
		rc = export(&p, &certificate, &key);
	if (rc >= 0)
		rc = save(dir, KEY_FILE, key, 0600);
	if (rc >= 0)
		rc = save(dir, WEB_AUTHORITY_FILE, certificate, 0644);
	free(certificate);
	free(key);
	pair_free(&p);
	return rc;
}

static int load_authority(struct pair *p, const char *dir)
{
	gnutls_datum_t certificate = { 0 }, key = { 0 };
	char path[PATH_MAX];
	int rc;

	snprintf(path, sizeof(path), "%s/" WEB_AUTHORITY_FILE, dir);
	rc = gnutls_load_file(path, &certificate);
	snprintf(path, sizeof(path), "%s/" KEY_FILE, dir);
	if (rc >= 0)
		rc = gnutls_load_file(path, &key);
	if (rc >= 0)
		rc = gnutls_x509_crt_import(p->crt, &certificate, GNUTLS_X509_FMT_PEM);
	if (rc >= 0)
		rc = gnutls_x509_privkey_import(p->key, &key, GNUTLS_X509_FMT_PEM);
	gnutls_free(certificate.data);
	gnutls_free(key.data);
	return rc;
}

/* The nodes start at the same time, so the first to get the lock creates it. */
static int open_authority(struct pair *p, const char *path)
{
	int dir = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int lock = openat(dir, KEY_FILE, O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
	int rc = lock < 0 || flock(lock, LOCK_EX) < 0 ? GNUTLS_E_FILE_ERROR : 0;

	if (rc == 0 && load_authority(p, path) < 0) {
		pair_free(p);
		pair_init(p);
		rc = create_authority(dir);
		if (rc >= 0)
			rc = load_authority(p, path);
	}
	if (lock >= 0)
		close(lock);
	if (dir >= 0)
		close(dir);
	return rc;
}

static int fail(int rc, struct sim_error *err)
{
	return sim_fail(err, SIM_UNKNOWN, "cannot create a certificate: %s", gnutls_strerror(rc));
}

char *web_authority(const char *dir, struct sim_error *err)
{
	char *certificate = NULL, *key = NULL;
	struct pair p;
	int rc;

	pair_init(&p);
	rc = open_authority(&p, dir);
	if (rc >= 0)
		rc = export(&p, &certificate, &key);
	if (rc < 0)
		fail(rc, err);
	free(key);
	pair_free(&p);
	return certificate;
}

/* ---- servers ---- */

static int add_names(gnutls_x509_crt_t crt, const struct web *web)
{
	struct in_addr address;
	int rc;

	inet_pton(AF_INET, web->ip, &address);
	rc = gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_IPADDRESS, &address,
						  sizeof(address), GNUTLS_FSAN_SET);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_DNSNAME, "localhost", 9,
							  GNUTLS_FSAN_APPEND);
	/* A node may be named by an IP address, which is no DNS name. */
	if (rc >= 0 && *web->name && inet_pton(AF_INET, web->name, &address) != 1)
		rc = gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_DNSNAME, web->name,
							  (unsigned)strlen(web->name),
							  GNUTLS_FSAN_APPEND);
	return rc;
}

int web_certificate_make(struct web *web, const char *authority, struct sim_error *err)
{
	struct pair server, issuer;
	int rc;

	pair_init(&server);
	pair_init(&issuer);
	/* Without an authority it is its own: a client that is given it trusts only this server. */
	rc = generate(&server, authority ? web->ip : "Rehome", !authority);
	if (rc >= 0)
		rc = add_names(server.crt, web);
	if (rc >= 0 && authority)
		rc = gnutls_x509_crt_set_key_purpose_oid(server.crt, GNUTLS_KP_TLS_WWW_SERVER, 0);
	if (rc >= 0 && authority)
		rc = open_authority(&issuer, authority);
	if (rc >= 0)
		rc = sign(&server, authority ? &issuer : &server);
	if (rc >= 0)
		rc = export(&server, &web->certificate, &web->key);
	pair_free(&server);
	pair_free(&issuer);
	return rc < 0 ? fail(rc, err) : 0;
}
