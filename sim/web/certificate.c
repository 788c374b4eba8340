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
#include "sim/web/pkcs12.h"
#include "sim/web/web_private.h"

#define DAY_S	   86400
#define VALID_DAYS 365
#define CA_DAYS	   3650
#define RSA_BITS   2048
#define KEY_FILE   "ca.key"

struct pair {
	gnutls_x509_crt_t crt;
	gnutls_x509_privkey_t key;
	int error; /* the first code of GnuTLS that was negative; later calls fail or do no harm */
};

static void check(struct pair *p, int rc)
{
	if (rc < 0 && !p->error)
		p->error = rc;
}

static void pair_init(struct pair *p)
{
	p->error = 0;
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

/* Wine 8 misreads an RSA key if one of its numbers has a byte less than usual, as a few keys in 100 do. */
static bool has_short_number(struct pair *p)
{
	gnutls_datum_t n[6] = { 0 }; /* d, and five that have half its size */
	bool found = false;

	check(p, gnutls_x509_privkey_export_rsa_raw2(p->key, NULL, NULL, &n[0], &n[1], &n[2], &n[3],
						     &n[4], &n[5]));
	for (int i = 0; i < 6; i++) {
		found |= n[i].size < RSA_BITS / (i ? 16 : 8);
		gnutls_free(n[i].data);
	}
	return found && !p->error;
}

/* A pair that expires after that many days. */
static void generate(struct pair *p, const char *name, bool authority, time_t days, bool rsa)
{
	const unsigned bits = rsa ? RSA_BITS : GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1);
	const unsigned signs = authority ? GNUTLS_KEY_KEY_CERT_SIGN : 0;
	unsigned char serial[16], id[20] = { 0 };
	size_t id_n = sizeof(id);

	pair_init(p);
	randombytes_buf(serial, sizeof(serial));
	serial[0] = (serial[0] & 0x3f) | 0x40; /* positive, and without a leading zero */
	check(p,
	      gnutls_x509_privkey_generate(p->key, rsa ? GNUTLS_PK_RSA : GNUTLS_PK_ECDSA, bits, 0));
	while (rsa && !p->error && has_short_number(p)) {
		pair_free(p);
		pair_init(p);
		check(p, gnutls_x509_privkey_generate(p->key, GNUTLS_PK_RSA, bits, 0));
	}
	check(p, gnutls_x509_crt_set_version(p->crt, 3));
	check(p, gnutls_x509_crt_set_serial(p->crt, serial, sizeof(serial)));
	check(p, gnutls_x509_crt_set_dn_by_oid(p->crt, GNUTLS_OID_X520_COMMON_NAME, 0, name,
					       (unsigned)strlen(name)));
	check(p, gnutls_x509_crt_set_activation_time(p->crt, certificate_now() - DAY_S));
	check(p, gnutls_x509_crt_set_expiration_time(p->crt, certificate_now() + days * DAY_S));
	check(p, gnutls_x509_crt_set_basic_constraints(p->crt, authority, authority ? 0 : -1));
	check(p, gnutls_x509_crt_set_key_usage(p->crt, GNUTLS_KEY_DIGITAL_SIGNATURE | signs));
	check(p, gnutls_x509_crt_set_key(p->crt, p->key));
	check(p, gnutls_x509_crt_get_key_id(p->crt, 0, id, &id_n));
	check(p, gnutls_x509_crt_set_subject_key_id(p->crt, id, id_n));
}

/* Wine 8 cannot verify an ECDSA signature if one of its two numbers begins with a zero byte. */
static bool has_short_signature(struct pair *p)
{
	unsigned char der[80] = { 0 }; /* a SEQUENCE of two INTEGERs */
	size_t n = sizeof(der), at = 2;

	if (p->error || gnutls_x509_crt_get_signature(p->crt, (char *)der, &n) < 0)
		return false;
	for (int i = 0; i < 2 && at + 2 < n; i++, at += 2U + der[at + 1])
		if (der[at + 1] - !der[at + 2] < 32)
			return true;
	return false;
}

static void sign(struct pair *p, const struct pair *issuer)
{
	unsigned char id[20] = { 0 };
	size_t id_n = sizeof(id);

	check(p, issuer->error);
	if (p->error)
		return;
	check(p, gnutls_x509_crt_get_key_id(issuer->crt, 0, id, &id_n));
	check(p, gnutls_x509_crt_set_authority_key_id(p->crt, id, id_n));
	for (int i = 0; i == 0 || (i < 10 && has_short_signature(p)); i++)
		check(p, gnutls_x509_crt_sign2(p->crt, issuer->crt, issuer->key, GNUTLS_DIG_SHA256,
					       0));
}

/* The key or the certificate as PEM, allocated; NULL after an error. */
static char *export(struct pair *p, bool key)
{
	gnutls_datum_t pem = { 0 };
	char *text;

	if (!p->error)
		check(p, key ? gnutls_x509_privkey_export2_pkcs8(p->key, GNUTLS_X509_FMT_PEM, NULL,
								 GNUTLS_PKCS_PLAIN, &pem)
			     : gnutls_x509_crt_export2(p->crt, GNUTLS_X509_FMT_PEM, &pem));
	text = p->error ? NULL : strndup((const char *)pem.data, pem.size);
	if (!text && !p->error)
		abort();
	gnutls_free(pem.data);
	return text;
}

/* Frees the pair. Returns 0, or -1 with its error. */
static int finish(struct pair *p, struct sim_error *err)
{
	pair_free(p);
	return p->error ? sim_fail(err, SIM_UNKNOWN, "cannot create a certificate: %s",
				   gnutls_strerror(p->error))
			: 0;
}

/* ---- the authority ---- */

static void save(struct pair *p, int dir, bool key)
{
	char *text = export(p, key);
	int fd = openat(dir, key ? KEY_FILE : WEB_AUTHORITY_FILE,
			O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, key ? 0600 : 0644);

	if (fd < 0 || !text || dprintf(fd, "%s", text) < 0)
		check(p, GNUTLS_E_FILE_ERROR);
	if (fd >= 0)
		close(fd);
	free(text);
}

static void load_authority(struct pair *p, const char *dir)
{
	gnutls_datum_t certificate = { 0 }, key = { 0 };
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/" WEB_AUTHORITY_FILE, dir);
	check(p, gnutls_load_file(path, &certificate));
	snprintf(path, sizeof(path), "%s/" KEY_FILE, dir);
	check(p, gnutls_load_file(path, &key));
	if (!p->error) {
		check(p, gnutls_x509_crt_import(p->crt, &certificate, GNUTLS_X509_FMT_PEM));
		check(p, gnutls_x509_privkey_import(p->key, &key, GNUTLS_X509_FMT_PEM));
	}
	gnutls_free(certificate.data);
	gnutls_free(key.data);
}

/* The nodes start at the same time, so the first to get the lock creates it. */
static void open_authority(struct pair *p, const char *path)
{
	int dir = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int lock = openat(dir, KEY_FILE, O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
	bool locked = lock >= 0 && flock(lock, LOCK_EX) == 0 && fchmod(lock, 0600) == 0;
	char name[40];

	pair_init(p);
	check(p, locked ? 0 : GNUTLS_E_FILE_ERROR);
	load_authority(p, path);
	if (locked && p->error) {
		/* Clients that trust several clusters find the issuer by its name. */
		snprintf(name, sizeof(name), "Rehome cluster %08x", randombytes_random());
		pair_free(p);
		generate(p, name, true, CA_DAYS, false);
		sign(p, p);
		save(p, dir, true);
		save(p, dir, false);
	}
	if (lock >= 0)
		close(lock);
	if (dir >= 0)
		close(dir);
}

char *web_authority(const char *dir, struct sim_error *err)
{
	char *certificate;
	struct pair p;

	open_authority(&p, dir);
	certificate = export(&p, false);
	finish(&p, err);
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
	free(c->pkcs12.data);
}

static void export_pkcs12(struct pair *p, const struct pair *issuer, struct certificate *c)
{
	gnutls_datum_t key = { 0 }, chain[2] = { 0 };

	check(p, gnutls_x509_privkey_export2_pkcs8(p->key, GNUTLS_X509_FMT_DER, NULL,
						   GNUTLS_PKCS_PLAIN, &key));
	check(p, gnutls_x509_crt_export2(p->crt, GNUTLS_X509_FMT_DER, &chain[0]));
	check(p, gnutls_x509_crt_export2(issuer->crt, GNUTLS_X509_FMT_DER, &chain[1]));
	if (!p->error)
		check(p, pkcs12_write(&key, chain, c->password, &c->pkcs12));
	gnutls_free(key.data);
	gnutls_free(chain[0].data);
	gnutls_free(chain[1].data);
}

static void describe(struct pair *p, const struct certificate *c)
{
	for (const char *const *name = c->names; *name && **name; name++) {
		struct in_addr ip;
		const bool is_ip = inet_pton(AF_INET, *name, &ip) == 1;

		check(p, gnutls_x509_crt_set_subject_alt_name(
				 p->crt, is_ip ? GNUTLS_SAN_IPADDRESS : GNUTLS_SAN_DNSNAME,
				 is_ip ? (const void *)&ip : *name,
				 is_ip ? sizeof(ip) : (unsigned)strlen(*name), GNUTLS_FSAN_APPEND));
	}
	if (!c->user)
		return;
	check(p, gnutls_x509_crt_set_dn_by_oid(p->crt, GNUTLS_OID_LDAP_UID, 0, c->user,
					       (unsigned)strlen(c->user)));
	check(p, gnutls_x509_crt_set_activation_time(p->crt, c->starts));
	check(p, gnutls_x509_crt_set_expiration_time(p->crt, c->expires));
}

int certificate_make(struct certificate *c, const char *dir, struct sim_error *err)
{
	const char *purpose = c->user ? GNUTLS_KP_TLS_WWW_CLIENT : GNUTLS_KP_TLS_WWW_SERVER;
	gnutls_datum_t der = { 0 };
	struct pair p, issuer;

	/* A user's common name is no host name, because some clients ignore the purpose. A self-signed
	 * certificate is its own authority: a client that is given it trusts only this server. A PKCS#12
	 * file has an RSA key, the only kind that Wine's Schannel can use. */
	generate(&p,
		 c->user ? "Rehome CTI user"
		 : dir	 ? *c->names
			 : "Rehome",
		 !dir, VALID_DAYS, c->password != NULL);
	describe(&p, c);
	if (dir) {
		check(&p, gnutls_x509_crt_set_key_purpose_oid(p.crt, purpose, 0));
		open_authority(&issuer, dir);
		c->authority = export(&issuer, false);
		sign(&p, &issuer);
		if (c->password && !p.error)
			export_pkcs12(&p, &issuer, c);
		pair_free(&issuer);
	} else {
		sign(&p, &p);
	}
	c->pem = export(&p, false);
	c->key = export(&p, true);
	check(&p, gnutls_x509_crt_export2(p.crt, GNUTLS_X509_FMT_DER, &der));
	certificate_fingerprint(&der, c->fingerprint);
	gnutls_free(der.data);
	if (p.error)
		certificate_free(c);
	return finish(&p, err);
}

int web_certificate_make(struct web *web, const char *authority, struct sim_error *err)
{
	struct certificate c = { .names = { web->ip, "localhost", web->name } };

	if (certificate_make(&c, authority, err) < 0)
		return -1;
	web->certificate = c.pem;
	web->key = c.key;
	free(c.authority);
	return 0;
}
