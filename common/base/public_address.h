/*
 * public_address.h - the addresses at which devices outside the cluster reach it.
 *
 * By default, the program with node number n of cluster c uses 127.c.0.n for everything. `--listen`
 * moves SIP, RTP, SSH and HTTPS to other addresses of the machine. All other sockets stay on loopback.
 *
 * The n-th address of the list belongs to server node n. A node beyond the end of the list shares the
 * first address, with other ports. Phones and applications also share the first address, and each of
 * these programs has its own range of RTP ports.
 *
 * Addresses are in host byte order.
 */
#ifndef COMMON_BASE_PUBLIC_ADDRESS_H
#define COMMON_BASE_PUBLIC_ADDRESS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { PUBLIC_PORT_SIP = 5060, PUBLIC_PORT_SSH = 8022, PUBLIC_PORT_HTTPS = 8443 };
enum { PUBLIC_RTP_FIRST = 16384, PUBLIC_RTP_LAST = 32767 };

#define PUBLIC_ADDRESSES_MAX  20
#define PUBLIC_ADDRESSES_SIZE (PUBLIC_ADDRESSES_MAX * sizeof("255.255.255.255"))

/* Zeroed: loopback only. */
struct public_addresses {
	uint32_t n;
	uint32_t ip[PUBLIC_ADDRESSES_MAX];
};

struct public_address {
	uint32_t ip;
	uint16_t port;
};

static inline bool ip_is_loopback(uint32_t ip)
{
	return ip >> 24 == 127;
}

/* False for 0.0.0.0/8 and for multicast, reserved and broadcast addresses. */
static inline bool ip_is_unicast(uint32_t ip)
{
	return ip >> 24 != 0 && ip >> 24 < 224;
}

/* Reads "192.0.2.1,192.0.2.2". Returns 0, or -1 with an error message in why. */
int public_addresses_parse(struct public_addresses *list, const char *text, char *why,
			   size_t why_size);
/* The reverse. Returns text. */
char *public_addresses_text(const struct public_addresses *list, char text[PUBLIC_ADDRESSES_SIZE]);
/* Whether a socket may be bound to that address. list may be NULL. */
bool public_addresses_allow(const struct public_addresses *list, uint32_t ip);

/* Where 127.cluster.0.node:port is reached from outside. For a server node, port is one of
 * PUBLIC_PORT_*. For any other program, it is the port of a media stream. */
struct public_address public_address_of(const struct public_addresses *list, uint8_t cluster,
					uint8_t node, uint16_t port);

#endif
