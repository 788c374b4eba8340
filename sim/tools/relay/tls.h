/* tls.h - the relay's TLS sessions, and the certificates that its clients present. */
#ifndef SIM_TOOLS_RELAY_TLS_H
#define SIM_TOOLS_RELAY_TLS_H

#include <gnutls/gnutls.h>

#include "sim/base/error.h"

/* A name in the relay's certificate that does not depend on how clients reach it. */
#define RELAY_TLS_NAME "rehome-relay"

struct relay_tls;

/* Creates a certificate for RELAY_TLS_NAME, localhost, 127.0.0.1 and `address`, signed by the authority
 * of the run directory. Returns NULL with *err. */
struct relay_tls *relay_tls_new(const char *dir, const char *address, struct sim_error *err);
void relay_tls_destroy(struct relay_tls **tls);
/* The SHA-256 of that certificate, as 64 lower-case hexadecimal digits. */
const char *relay_tls_fingerprint(const struct relay_tls *tls);

/* A non-blocking server session on fd, before its handshake. It needs TLS 1.2 or later, and asks for a
 * client certificate without requiring one. */
gnutls_session_t relay_tls_session(const struct relay_tls *tls, int fd);

#define RELAY_USER_SIZE 256
/* Checks the client's certificate after the handshake, and is cheap enough to repeat every second.
 * Returns 0 and the certificate's user, which is "" if the client has none. Otherwise it returns -1,
 * with the alert to send and, in *err, the reason and the remedy. */
int relay_tls_client(const struct relay_tls *tls, gnutls_session_t session,
		     char user[RELAY_USER_SIZE], gnutls_alert_description_t *alert,
		     struct sim_error *err);

#endif
