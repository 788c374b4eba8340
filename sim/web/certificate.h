/* certificate.h - X.509 certificates from the authority in a run directory (WEB_AUTHORITY_FILE). */
#ifndef SIM_WEB_CERTIFICATE_H
#define SIM_WEB_CERTIFICATE_H

#include <gnutls/gnutls.h>
#include <stdint.h>

#include "sim/base/error.h"

#define CERTIFICATE_FINGERPRINT_SIZE 65 /* SHA-256 in lower-case hexadecimal */

/* The caller sets names for a server's certificate, or user and validity for a client's. */
struct certificate {
	const char *names[5]; /* host names and IPv4 addresses, up to the first NULL or "" */
	const char *user, *password;
	int64_t starts, expires;
	char *pem, *key, *authority; /* the results, as PEM */
	gnutls_datum_t pkcs12;	     /* all three, if there is a password */
	char fingerprint[CERTIFICATE_FINGERPRINT_SIZE];
};

/* Creates the authority if needed. Without dir, it is self-signed. Returns 0, or -1 with *err. */
int certificate_make(struct certificate *c, const char *dir, struct sim_error *err);
void certificate_free(struct certificate *c);
void certificate_fingerprint(const gnutls_datum_t *der, char hex[CERTIFICATE_FINGERPRINT_SIZE]);
/* Seconds since 1970, unaffected by skips: other computers check certificates too. */
int64_t certificate_now(void);

#endif
