#include "common/base/phone_address.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdbool.h>
#include <stdlib.h>
#include <strings.h>

#include "common/base/hash.h"
#include "common/base/quick_text.h"

#define CLUSTER_BITS 0x00ff0000u
#define PHONES_IP    0x7f000065u /* 127.c.0.101 */
#define MAC_DIGITS   12
/* The last byte is 1 to 254. The one before it is 2 to 255, which avoids the nodes of all clusters. */
#define VALUES 254

const char *phone_mac_address(const char *device)
{
	const bool mac = !strncasecmp(device, "SEP", 3) &&
			 strspn(device + 3, "0123456789ABCDEFabcdef") == MAC_DIGITS &&
			 !device[3 + MAC_DIGITS];

	return mac ? device + 3 : NULL;
}

static uint64_t number_of(const char *device)
{
	const char *mac = phone_mac_address(device);
	uint64_t hash = 0;

	if (mac)
		return strtoull(mac, NULL, 16) + (uint64_t)VALUES * VALUES * 256 - 1;
	for (; *device; device++)
		hash = hash64_u64(hash, (uint64_t)toupper((unsigned char)*device));
	return hash;
}

uint32_t phone_address(const char *device, uint32_t ip)
{
	uint64_t n;

	if ((ip & ~CLUSTER_BITS) != PHONES_IP)
		return ip;
	n = number_of(device);
	return (uint32_t)(127u << 24 | ((ip + (n / VALUES / VALUES << 16)) & CLUSTER_BITS) |
			  (2 + n / VALUES % VALUES) << 8 | (1 + n % VALUES));
}

char *phone_address_text(const char *device, const char *address, char out[PHONE_ADDRESS_SIZE])
{
	struct in_addr in;
	uint32_t ip;

	if (inet_pton(AF_INET, address, &in) != 1) {
		text_copy(out, PHONE_ADDRESS_SIZE, address);
		return out;
	}
	ip = phone_address(device, ntohl(in.s_addr));
	for (size_t i = 0, at = 0; i < 4; i++) {
		at += text_decimal(out + at, ip >> (24 - 8 * i) & 255);
		out[at++] = i < 3 ? '.' : '\0';
	}
	return out;
}
