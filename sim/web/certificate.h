/* certificate.h - X.509 certificates from the authority in a run directory (WEB_AUTHORITY_FILE), which
 * the first caller creates. Functions return 0, or -1 with *err. */
#ifndef SIM_WEB_CERTIFICATE_H
#define SIM_WEB_CERTIFICATE_H

#include <gnutls/gnutls.h>
#include <stdint.h>

#include "sim/base/error.h"

#define CERTIFICATE_FINGERPRINT_SIZE 65 /* SHA-256 in lower-case hexadecimal */

struct certificate {
	char *pem, *key, *authority; /* PEM */
	gnutls_datum_t pkcs12;	     /* all three, if a password was given */
	char fingerprint[CERTIFICATE_FINGERPRINT_SIZE];
};

/* For a TLS server with these host names and IPv4 addresses; the list ends with NULL. Without a
 * directory, the certificate is self-signed. */
int certificate_for_server(struct certificate *c, const char *dir, const char *const *names,
			   struct sim_error *err);
/* For a TLS client, valid from valid[0] until valid[1]. password may be NULL. */
int certificate_for_user(struct certificate *c, const char *dir, const char *user,
			 const int64_t valid[2], const char *password, struct sim_error *err);
void certificate_free(struct certificate *c);

void certificate_fingerprint(const gnutls_datum_t *der, char hex[CERTIFICATE_FINGERPRINT_SIZE]);
/* Seconds since 1970, unaffected by --clock-rate: other computers check certificates too. */
int64_t certificate_now(void);

#endif
