/* Certificates. A server's key is made when it starts and stays in memory. Only an authority's key is
 * stored, so that clients can trust all nodes of a cluster, also after a restart. */
#include "sim/web/certificate.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <limits.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "common/library/tls.h"
#include "sim/web/web_private.h"

#define DAY_S	   86400
#define VALID_DAYS 365
#define CA_DAYS	   3650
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

int64_t certificate_now(void)
{
	struct timespec now = { 0 };

	syscall(SYS_clock_gettime, CLOCK_REALTIME, &now);
	return now.tv_sec;
}

static int generate(struct pair *p, const char *name, bool authority)
{
	unsigned char serial[16], id[20];
	size_t id_n = sizeof(id);
	time_t now = certificate_now();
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
		rc = gnutls_x509_crt_set_expiration_time(
			p->crt, now + (time_t)(authority ? CA_DAYS : VALID_DAYS) * DAY_S);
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

	if (rc >= 0 && key)
		rc = gnutls_x509_privkey_export2_pkcs8(p->key, GNUTLS_X509_FMT_PEM, NULL,
						       GNUTLS_PKCS_PLAIN, &key_pem);
	if (rc >= 0)
		*certificate = text_of(&crt_pem);
	if (rc >= 0 && key)
		*key = text_of(&key_pem);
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
	int rc = lock < 0 || flock(lock, LOCK_EX) < 0 || fchmod(lock, 0600) < 0
			 ? GNUTLS_E_FILE_ERROR
			 : 0;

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
	char *certificate = NULL;
	struct pair p;
	int rc;

	pair_init(&p);
	rc = open_authority(&p, dir);
	if (rc >= 0)
		rc = export(&p, &certificate, NULL);
	if (rc < 0)
		fail(rc, err);
	pair_free(&p);
	return certificate;
}

/* ---- servers and users ---- */

void certificate_fingerprint(const gnutls_datum_t *der, char hex[CERTIFICATE_FINGERPRINT_SIZE])
{
	unsigned char hash[crypto_hash_sha256_BYTES];

	crypto_hash_sha256(hash, der->data, der->size);
	sodium_bin2hex(hex, CERTIFICATE_FINGERPRINT_SIZE, hash, sizeof(hash));
}

void certificate_free(struct certificate *c)
{
	free(c->pem);
	free(c->key);
	free(c->authority);
	gnutls_free(c->pkcs12.data);
	*c = (struct certificate){ 0 };
}

/* 3DES and SHA-1 are the one choice that Java 8, OpenSSL 3 and every Windows read by default. */
static int export_pkcs12(const struct pair *p, const struct pair *issuer, const char *password,
			 gnutls_datum_t *out)
{
	const unsigned cipher = GNUTLS_PKCS_PKCS12_3DES;
	gnutls_datum_t id = { (unsigned char[]){ 1 }, 1 }, key = { 0 };
	gnutls_pkcs12_bag_t bags[2];
	gnutls_pkcs12_t file;
	int rc;

	if (gnutls_pkcs12_init(&file) < 0 || gnutls_pkcs12_bag_init(&bags[0]) < 0 ||
	    gnutls_pkcs12_bag_init(&bags[1]) < 0)
		abort();
	rc = gnutls_x509_privkey_export2_pkcs8(p->key, GNUTLS_X509_FMT_DER, password, cipher, &key);
	if (rc >= 0)
		rc = gnutls_pkcs12_bag_set_data(bags[0], GNUTLS_BAG_PKCS8_ENCRYPTED_KEY, &key);
	if (rc >= 0)
		rc = gnutls_pkcs12_bag_set_crt(bags[1], p->crt);
	if (rc >= 0)
		rc = gnutls_pkcs12_bag_set_crt(bags[1], issuer->crt);
	for (int i = 0; i < 2; i++) {
		if (rc >= 0)
			rc = gnutls_pkcs12_bag_set_key_id(bags[i], 0, &id);
		if (rc >= 0)
			rc = gnutls_pkcs12_bag_set_friendly_name(bags[i], 0, "rehome");
		if (rc >= 0)
			rc = gnutls_pkcs12_set_bag(file, bags[i]);
		gnutls_pkcs12_bag_deinit(bags[i]);
	}
	if (rc >= 0)
		rc = gnutls_pkcs12_generate_mac2(file, GNUTLS_MAC_SHA1, password);
	if (rc >= 0)
		rc = gnutls_pkcs12_export2(file, GNUTLS_X509_FMT_DER, out);
	gnutls_free(key.data);
	gnutls_pkcs12_deinit(file);
	return rc;
}

/* Signs, exports and frees p. rc is the result of preparing it. */
static int issue(struct certificate *c, struct pair *p, int rc, const char *dir,
		 const char *password, struct sim_error *err)
{
	gnutls_datum_t der = { 0 };
	struct pair issuer;

	*c = (struct certificate){ 0 };
	pair_init(&issuer);
	if (rc >= 0 && dir)
		rc = open_authority(&issuer, dir);
	if (rc >= 0)
		rc = sign(p, dir ? &issuer : p);
	if (rc >= 0)
		rc = export(p, &c->pem, &c->key);
	if (rc >= 0 && dir)
		rc = export(&issuer, &c->authority, NULL);
	if (rc >= 0 && password)
		rc = export_pkcs12(p, &issuer, password, &c->pkcs12);
	if (rc >= 0)
		rc = gnutls_x509_crt_export2(p->crt, GNUTLS_X509_FMT_DER, &der);
	if (rc >= 0)
		certificate_fingerprint(&der, c->fingerprint);
	else
		certificate_free(c);
	gnutls_free(der.data);
	pair_free(p);
	pair_free(&issuer);
	return rc < 0 ? fail(rc, err) : 0;
}

static int add_name(gnutls_x509_crt_t crt, const char *name)
{
	struct in_addr address;

	if (inet_pton(AF_INET, name, &address) == 1)
		return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_IPADDRESS, &address,
							    sizeof(address), GNUTLS_FSAN_APPEND);
	return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_DNSNAME, name,
						    (unsigned)strlen(name), GNUTLS_FSAN_APPEND);
}

int certificate_for_server(struct certificate *c, const char *dir, const char *const *names,
			   struct sim_error *err)
{
	struct pair p;
	int rc;

	pair_init(&p);
	/* Without an authority it is its own: a client that is given it trusts only this server. */
	rc = generate(&p, dir ? *names : "Rehome", !dir);
	for (; rc >= 0 && *names && **names; names++)
		rc = add_name(p.crt, *names);
	if (rc >= 0 && dir)
		rc = gnutls_x509_crt_set_key_purpose_oid(p.crt, GNUTLS_KP_TLS_WWW_SERVER, 0);
	return issue(c, &p, rc, dir, NULL, err);
}

int certificate_for_user(struct certificate *c, const char *dir, const char *user,
			 const int64_t valid[2], const char *password, struct sim_error *err)
{
	struct pair p;
	int rc;

	pair_init(&p);
	/* Some clients ignore the key purpose and take the common name for a host name. */
	rc = generate(&p, "Rehome CTI user", false);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_dn_by_oid(p.crt, GNUTLS_OID_LDAP_UID, 0, user,
						   (unsigned)strlen(user));
	if (rc >= 0)
		rc = gnutls_x509_crt_set_activation_time(p.crt, valid[0]);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_expiration_time(p.crt, valid[1]);
	if (rc >= 0)
		rc = gnutls_x509_crt_set_key_purpose_oid(p.crt, GNUTLS_KP_TLS_WWW_CLIENT, 0);
	return issue(c, &p, rc, dir, password, err);
}

int web_certificate_make(struct web *web, const char *authority, struct sim_error *err)
{
	const char *names[] = { web->ip, "localhost", web->name, NULL };
	struct certificate c;

	if (certificate_for_server(&c, authority, names, err) < 0)
		return -1;
	web->certificate = c.pem;
	web->key = c.key;
	free(c.authority);
	return 0;
}
