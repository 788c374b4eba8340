#include "callmanager/registrar/nonce.h"

#include <sodium.h>
#include <string.h>

#define NS_PER_S 1000000000

struct nonce {
	uint32_t serial, issued_s;
	uint8_t mac[crypto_shorthash_BYTES];
};

static_assert(2 * sizeof(struct nonce) + 1 == CM_NONCE_SIZE, "a nonce is written in hexadecimal");

static void sign(const struct cm_nonces *nonces, uint32_t ip, struct nonce *nonce)
{
	const uint32_t covered[] = { nonce->serial, nonce->issued_s, ip };

	crypto_shorthash(nonce->mac, (const uint8_t *)covered, sizeof covered,
			 (const uint8_t *)nonces->key);
}

void cm_nonce_make(struct cm_nonces *nonces, uint32_t ip, int64_t now_ns, char text[CM_NONCE_SIZE])
{
	struct nonce nonce = { .serial = ++nonces->serial,
			       .issued_s = (uint32_t)(now_ns / NS_PER_S) };

	sign(nonces, ip, &nonce);
	sodium_bin2hex(text, CM_NONCE_SIZE, (const uint8_t *)&nonce, sizeof nonce);
}

uint32_t cm_nonce_check(const struct cm_nonces *nonces, uint32_t ip, int64_t now_ns,
			const char *text)
{
	struct nonce given, expected;

	if (!text || strlen(text) != CM_NONCE_SIZE - 1 ||
	    sodium_hex2bin((uint8_t *)&given, sizeof given, text, CM_NONCE_SIZE - 1, NULL, NULL,
			   NULL) != 0)
		return 0;
	expected = given;
	sign(nonces, ip, &expected);
	if (sodium_memcmp(given.mac, expected.mac, sizeof given.mac) != 0 ||
	    now_ns / NS_PER_S - given.issued_s >= CM_NONCE_LIFETIME_S)
		return 0;
	return given.serial;
}

/* A nonce that is older than all that are kept may have been used and forgotten. */
bool cm_nonce_use(struct cm_nonce_uses *uses, uint32_t serial, const char *nc)
{
	unsigned long count = nc ? strtoul(nc, NULL, 16) : UINT32_MAX;
	size_t slot = 0;

	for (size_t i = 1; i < CM_NONCES_KEPT && uses->serial[slot] != serial; i++)
		if (uses->serial[i] == serial || uses->serial[i] < uses->serial[slot])
			slot = i;
	if (count > UINT32_MAX || uses->serial[slot] > serial ||
	    (uses->serial[slot] == serial && count <= uses->count[slot]))
		return false;
	uses->serial[slot] = serial;
	uses->count[slot] = (uint32_t)count;
	return true;
}
