/*
 * GnuTLS's own writer has a fixed count of 600,000 iterations. By default, .NET accepts 300,000 for
 * the MAC, 300,000 for each key, and 1,000,000 for all keys.
 *
 * 3DES and SHA-1 are the one choice that Java 8, OpenSSL 3 and every Windows read by default.
 */
#include "sim/web/pkcs12.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "common/library/tls.h"

#define ITERATIONS 100000
#define SHA1_SIZE  20
#define SHA1_BLOCK 64
#define DES_BLOCK  8
#define SALT_SIZE  16
#define OVERHEAD   1024 /* more than all that a file has besides its key and certificates */

#define PKCS		  "\x2a\x86\x48\x86\xf7\x0d\x01" /* 1.2.840.113549.1 */
#define OID_DATA	  PKCS "\x07\x01"
#define OID_FRIENDLY_NAME PKCS "\x09\x14"
#define OID_LOCAL_KEY_ID  PKCS "\x09\x15"
#define OID_X509	  PKCS "\x09\x16\x01"
#define OID_3DES	  PKCS "\x0c\x01\x03"
#define OID_KEY_BAG	  PKCS "\x0c\x0a\x01\x02"
#define OID_CERT_BAG	  PKCS "\x0c\x0a\x01\x03"
#define OID_SHA1	  "\x2b\x0e\x03\x02\x1a"

enum tag {
	INTEGER = 2,
	OCTETS = 4,
	NULL_VALUE = 5,
	OID = 6,
	BMP_STRING = 0x1e,
	SEQUENCE = 0x30,
	SET = 0x31,
	EXPLICIT = 0xa0
};
enum purpose { CIPHER_KEY = 1, CIPHER_IV, MAC_KEY };

struct writer {
	const char *password;
	uint8_t *at;
	uint8_t *open[16]; /* the contents of the unfinished DER values */
	int depth, error;
};

static void check(struct writer *w, int rc)
{
	if (rc < 0 && !w->error)
		w->error = rc;
}

/* Appendix B.2 of the RFC. `size` is a multiple of SHA1_SIZE. */
static void derive(struct writer *w, enum purpose purpose, const uint8_t *salt, uint8_t *out,
		   size_t size)
{
	const size_t chars = strlen(w->password) + 1;
	const size_t blocks = 2 + (2 * chars + SHA1_BLOCK - 1) / SHA1_BLOCK;
	uint8_t(*input)[SHA1_BLOCK] = calloc(blocks, SHA1_BLOCK);

	if (!input)
		abort();
	memset(input[0], (int)purpose, SHA1_BLOCK);
	for (size_t i = 0; i < SHA1_BLOCK; i++)
		input[1][i] = salt[i % SALT_SIZE];
	for (size_t i = 1; i < (blocks - 2) * SHA1_BLOCK; i += 2) /* as UTF-16BE */
		input[2 + i / SHA1_BLOCK][i % SHA1_BLOCK] = (uint8_t)w->password[i / 2 % chars];
	for (; size; size -= SHA1_SIZE, out += SHA1_SIZE) {
		check(w, gnutls_hash_fast(GNUTLS_DIG_SHA1, input, blocks * SHA1_BLOCK, out));
		for (int i = 1; i < ITERATIONS; i++)
			check(w, gnutls_hash_fast(GNUTLS_DIG_SHA1, out, SHA1_SIZE, out));
		for (size_t block = 1; block < blocks; block++) {
			for (int i = SHA1_BLOCK - 1, sum = 1; i >= 0; i--, sum >>= 8) {
				sum += input[block][i] + out[i % SHA1_SIZE];
				input[block][i] = (uint8_t)sum;
			}
		}
	}
	free(input);
}

static void begin(struct writer *w, enum tag tag)
{
	*w->at++ = (uint8_t)tag;
	w->open[w->depth++] = w->at;
}

/* Finishes the innermost values by inserting their lengths. */
static void end(struct writer *w, int values)
{
	while (values--) {
		uint8_t *start = w->open[--w->depth];
		size_t n = (size_t)(w->at - start), extra = 0;

		while (n >= 0x80 && n >> 8 * extra)
			extra++;
		memmove(start + 1 + extra, start, n);
		w->at += 1 + extra;
		*start = (uint8_t)(extra ? 0x80 | extra : n);
		for (; extra; n >>= 8)
			start[extra--] = (uint8_t)n;
	}
}

static void put(struct writer *w, enum tag tag, const void *bytes, size_t n)
{
	begin(w, tag);
	w->at = mempcpy(w->at, bytes, n);
	end(w, 1);
}

/* Begins two values: a sequence that starts with the OID, and its second member. */
static void begin_typed(struct writer *w, const char *oid, enum tag member)
{
	begin(w, SEQUENCE);
	put(w, OID, oid, strlen(oid));
	begin(w, member);
}

/* Begins four values: a ContentInfo, down to the sequence that is its data. */
static void begin_data(struct writer *w)
{
	begin_typed(w, OID_DATA, EXPLICIT);
	begin(w, OCTETS);
	begin(w, SEQUENCE);
}

static void put_parameters(struct writer *w, const uint8_t *salt)
{
	const uint8_t count[] = { ITERATIONS >> 16, ITERATIONS >> 8 & 0xff, ITERATIONS & 0xff };

	put(w, OCTETS, salt, SALT_SIZE);
	put(w, INTEGER, count, sizeof(count));
}

/* These pair the key with its certificate. */
static void put_attributes(struct writer *w)
{
	begin(w, SET);
	begin_typed(w, OID_LOCAL_KEY_ID, SET);
	put(w, OCTETS, "\1", 1);
	end(w, 2);
	begin_typed(w, OID_FRIENDLY_NAME, SET);
	put(w, BMP_STRING, "\0r\0e\0h\0o\0m\0e", 12);
	end(w, 3);
}

static void put_key(struct writer *w, const gnutls_datum_t *key)
{
	const size_t padding = DES_BLOCK - key->size % DES_BLOCK, size = key->size + padding;
	uint8_t salt[SALT_SIZE], secret[2 * SHA1_SIZE], iv[SHA1_SIZE];
	gnutls_cipher_hd_t cipher;

	randombytes_buf(salt, sizeof(salt));
	derive(w, CIPHER_KEY, salt, secret, sizeof(secret));
	derive(w, CIPHER_IV, salt, iv, sizeof(iv));
	begin_typed(w, OID_KEY_BAG, EXPLICIT);
	begin(w, SEQUENCE);
	begin_typed(w, OID_3DES, SEQUENCE);
	put_parameters(w, salt);
	end(w, 2);
	begin(w, OCTETS);
	if (!w->error)
		check(w, gnutls_cipher_init(&cipher, GNUTLS_CIPHER_3DES_CBC,
					    &(gnutls_datum_t){ secret, 3 * DES_BLOCK },
					    &(gnutls_datum_t){ iv, DES_BLOCK }));
	if (!w->error) {
		memset(mempcpy(w->at, key->data, key->size), (int)padding, padding);
		check(w, gnutls_cipher_encrypt(cipher, w->at, size));
		gnutls_cipher_deinit(cipher);
		w->at += size;
	}
	end(w, 3);
	put_attributes(w);
	end(w, 1);
}

/* Authenticates the last `size` bytes. */
static void put_mac(struct writer *w, size_t size)
{
	uint8_t salt[SALT_SIZE], secret[SHA1_SIZE], mac[SHA1_SIZE];

	randombytes_buf(salt, sizeof(salt));
	derive(w, MAC_KEY, salt, secret, sizeof(secret));
	check(w,
	      gnutls_hmac_fast(GNUTLS_MAC_SHA1, secret, sizeof(secret), w->at - size, size, mac));
	begin(w, SEQUENCE);
	begin(w, SEQUENCE);
	begin_typed(w, OID_SHA1, NULL_VALUE);
	end(w, 2);
	put(w, OCTETS, mac, sizeof(mac));
	end(w, 1);
	put_parameters(w, salt);
	end(w, 1);
}

int pkcs12_write(const gnutls_datum_t *key, const gnutls_datum_t chain[2], const char *password,
		 gnutls_datum_t *file)
{
	struct writer w = { .password = password };
	size_t contents_size;

	if (!(w.at = file->data = malloc(key->size + chain[0].size + chain[1].size + OVERHEAD)))
		abort();
	begin(&w, SEQUENCE);
	put(&w, INTEGER, "\3", 1); /* the version */
	begin_data(&w);
	begin_data(&w);
	put_key(&w, key);
	end(&w, 4);
	begin_data(&w);
	for (int i = 0; i < 2; i++) {
		begin_typed(&w, OID_CERT_BAG, EXPLICIT);
		begin_typed(&w, OID_X509, EXPLICIT);
		put(&w, OCTETS, chain[i].data, chain[i].size);
		end(&w, 3);
		if (i == 0)
			put_attributes(&w);
		end(&w, 1);
	}
	end(&w, 5); /* the inner ContentInfo, and the outer one's data */
	contents_size = (size_t)(w.at - w.open[w.depth - 1]);
	end(&w, 3);
	put_mac(&w, contents_size);
	end(&w, 1);
	file->size = (unsigned)(w.at - file->data);
	return w.error;
}
