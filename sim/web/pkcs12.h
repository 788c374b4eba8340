/* Writes PKCS#12 files (RFC 7292). */
#ifndef SIM_WEB_PKCS12_H
#define SIM_WEB_PKCS12_H

#include <gnutls/gnutls.h>

/* `key` is unencrypted PKCS#8, and `chain` its certificate and the issuer's, all in DER. The
 * password is ASCII. Returns 0 or a GnuTLS error. In either case, free() file->data. */
int pkcs12_write(const gnutls_datum_t *key, const gnutls_datum_t chain[2], const char *password,
		 gnutls_datum_t *file);

#endif
