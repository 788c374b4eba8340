/* relay_client.h - an unencrypted client of a relay, for tests. Lines are written with ' for ". */
#ifndef TESTS_LIB_RELAY_CLIENT_H
#define TESTS_LIB_RELAY_CLIENT_H

#include <stdio.h>

/* `relay` is ADDRESS:PORT. `from` is the client's own loopback address, or NULL. */
FILE *remote_connect(const char *relay, const char *from);
/* Appends the line feed. */
__attribute__((format(printf, 2, 3))) void remote_send(FILE *remote, const char *format, ...);
/* Returns the next line that contains the text, until the next call. The test fails if there is none. */
const char *remote_expect(FILE *remote, const char *text);
/* The connection ends with a RelayError that contains the text. Closes it. */
void remote_expect_error(FILE *remote, const char *text);

#endif
