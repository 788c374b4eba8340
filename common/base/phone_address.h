/*
 * phone_address.h - the address that alarms, RisPort, CTI and call records report for a phone.
 *
 * All simulated phones of cluster c run in one program, at 127.c.0.101. Monitoring tools tell phones
 * apart by address, so each is reported with a loopback address that depends only on c and its name.
 * Nothing listens there: signaling and media use the program's address.
 *
 * Phones whose MAC addresses differ by less than 16 million never share an address. Two other names
 * do so with a probability of one in 16 million.
 */
#ifndef COMMON_BASE_PHONE_ADDRESS_H
#define COMMON_BASE_PHONE_ADDRESS_H

#include <stdint.h>

#define PHONE_ADDRESS_SIZE sizeof("255.255.255.255")

/* ip is the address that the device registered from, in host byte order. Returns ip unless it is that
 * of the simulated phones, so an outside phone keeps its real address. */
uint32_t phone_address(const char *device, uint32_t ip);

/* The same for text. Returns out, which may be the same buffer as address. */
char *phone_address_text(const char *device, const char *address, char out[PHONE_ADDRESS_SIZE]);

/* The 12 hexadecimal digits of a name such as SEP001122AABBCC, or NULL. */
const char *phone_mac_address(const char *device);

#endif
