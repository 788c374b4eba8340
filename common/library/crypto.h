/* OpenSSL's libcrypto, loaded on first use; see library.h. */
#ifndef COMMON_LIBRARY_CRYPTO_H
#define COMMON_LIBRARY_CRYPTO_H

#include <openssl/pkcs12.h>

#include "common/library/library.h"

/* clang-format off */
#define EVP_PKEY_free LIBRARY_SYMBOL(crypto, EVP_PKEY_free)
#define EVP_sha1 LIBRARY_SYMBOL(crypto, EVP_sha1)
#define OPENSSL_sk_free LIBRARY_SYMBOL(crypto, OPENSSL_sk_free)
#define OPENSSL_sk_new_null LIBRARY_SYMBOL(crypto, OPENSSL_sk_new_null)
#define OPENSSL_sk_push LIBRARY_SYMBOL(crypto, OPENSSL_sk_push)
#define OPENSSL_sk_set_thunks LIBRARY_SYMBOL(crypto, OPENSSL_sk_set_thunks)
#define PKCS12_create LIBRARY_SYMBOL(crypto, PKCS12_create)
#define PKCS12_free LIBRARY_SYMBOL(crypto, PKCS12_free)
#define PKCS12_set_mac LIBRARY_SYMBOL(crypto, PKCS12_set_mac)
#define X509_free LIBRARY_SYMBOL(crypto, X509_free)
#define d2i_AutoPrivateKey LIBRARY_SYMBOL(crypto, d2i_AutoPrivateKey)
#define d2i_X509 LIBRARY_SYMBOL(crypto, d2i_X509)
#define i2d_PKCS12 LIBRARY_SYMBOL(crypto, i2d_PKCS12)
/* clang-format on */

#endif
