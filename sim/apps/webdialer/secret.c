#include "sim/apps/webdialer/secret.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MARK '\x01' /* in front of what is sealed; nobody can type it */

/* Of this program of the real host; written before the directory's thread gets its first request. */
static unsigned char key[crypto_secretbox_KEYBYTES];

struct box {
	unsigned char nonce[crypto_secretbox_NONCEBYTES];
	unsigned char text[crypto_secretbox_MACBYTES + SECRET_MAX];
};
_Static_assert(SECRET_SEALED == 2 + 2 * sizeof(struct box), "a mark, the box in hex, the end");

void secret_begin(void)
{
	if (sodium_init() < 0)
		abort();
	crypto_secretbox_keygen(key);
}

/* All are as long as the longest: their length says nothing either. */
void secret_seal(const char *password, char sealed[SECRET_SEALED])
{
	unsigned char text[SECRET_MAX] = { 0 };
	struct box box;

	memcpy(text, password, strnlen(password, sizeof(text)));
	randombytes_buf(box.nonce, sizeof(box.nonce));
	crypto_secretbox_easy(box.text, text, sizeof(text), box.nonce, key);
	sealed[0] = MARK;
	sodium_bin2hex(sealed + 1, SECRET_SEALED - 1, (const unsigned char *)&box, sizeof(box));
	sodium_memzero(text, sizeof(text));
}

bool secret_open(const char *text, char password[SECRET_MAX + 1])
{
	struct box box;
	size_t n = 0;

	memset(password, 0, SECRET_MAX + 1);
	if (*text != MARK) {
		snprintf(password, SECRET_MAX + 1, "%s", text);
		return strlen(text) <= SECRET_MAX;
	}
	return strlen(text) == SECRET_SEALED - 1 &&
	       sodium_hex2bin((unsigned char *)&box, sizeof(box), text + 1, SECRET_SEALED - 2, NULL,
			      &n, NULL) == 0 &&
	       n == sizeof(box) &&
	       crypto_secretbox_open_easy((unsigned char *)password, box.text, sizeof(box.text),
					  box.nonce, key) == 0;
}
