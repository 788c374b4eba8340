/* GnuTLS, loaded on first use; see library.h. */
#ifndef COMMON_LIBRARY_TLS_H
#define COMMON_LIBRARY_TLS_H

#include <gnutls/gnutls.h>
#include <gnutls/x509.h>

#include "common/library/library.h"

/* clang-format off */
#define gnutls_alert_send LIBRARY_SYMBOL(gnutls, gnutls_alert_send)
#define gnutls_alert_send_appropriate LIBRARY_SYMBOL(gnutls, gnutls_alert_send_appropriate)
#define gnutls_bye LIBRARY_SYMBOL(gnutls, gnutls_bye)
#define gnutls_certificate_allocate_credentials LIBRARY_SYMBOL(gnutls, gnutls_certificate_allocate_credentials)
#define gnutls_certificate_free_credentials LIBRARY_SYMBOL(gnutls, gnutls_certificate_free_credentials)
#define gnutls_certificate_get_peers LIBRARY_SYMBOL(gnutls, gnutls_certificate_get_peers)
#define gnutls_certificate_server_set_request LIBRARY_SYMBOL(gnutls, gnutls_certificate_server_set_request)
#define gnutls_certificate_set_x509_key_mem LIBRARY_SYMBOL(gnutls, gnutls_certificate_set_x509_key_mem)
#define gnutls_credentials_set LIBRARY_SYMBOL(gnutls, gnutls_credentials_set)
#define gnutls_deinit LIBRARY_SYMBOL(gnutls, gnutls_deinit)
#define gnutls_error_is_fatal LIBRARY_SYMBOL(gnutls, gnutls_error_is_fatal)
#define gnutls_free LIBRARY_SYMBOL(gnutls, gnutls_free)
#define gnutls_handshake LIBRARY_SYMBOL(gnutls, gnutls_handshake)
#define gnutls_init LIBRARY_SYMBOL(gnutls, gnutls_init)
#define gnutls_load_file LIBRARY_SYMBOL(gnutls, gnutls_load_file)
#define gnutls_priority_set_direct LIBRARY_SYMBOL(gnutls, gnutls_priority_set_direct)
#define gnutls_record_check_pending LIBRARY_SYMBOL(gnutls, gnutls_record_check_pending)
#define gnutls_record_get_direction LIBRARY_SYMBOL(gnutls, gnutls_record_get_direction)
#define gnutls_record_recv LIBRARY_SYMBOL(gnutls, gnutls_record_recv)
#define gnutls_record_send LIBRARY_SYMBOL(gnutls, gnutls_record_send)
#define gnutls_set_default_priority LIBRARY_SYMBOL(gnutls, gnutls_set_default_priority)
#define gnutls_strerror LIBRARY_SYMBOL(gnutls, gnutls_strerror)
#define gnutls_transport_set_int2 LIBRARY_SYMBOL(gnutls, gnutls_transport_set_int2)
#define gnutls_utf8_password_normalize LIBRARY_SYMBOL(gnutls, gnutls_utf8_password_normalize)
#define gnutls_x509_crt_deinit LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_deinit)
#define gnutls_x509_crt_export2 LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_export2)
#define gnutls_x509_crt_get_key_id LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_get_key_id)
#define gnutls_x509_crt_import LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_import)
#define gnutls_x509_crt_init LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_init)
#define gnutls_x509_crt_set_activation_time LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_activation_time)
#define gnutls_x509_crt_set_authority_key_id LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_authority_key_id)
#define gnutls_x509_crt_set_basic_constraints LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_basic_constraints)
#define gnutls_x509_crt_set_dn_by_oid LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_dn_by_oid)
#define gnutls_x509_crt_set_expiration_time LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_expiration_time)
#define gnutls_x509_crt_set_key LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_key)
#define gnutls_x509_crt_set_key_purpose_oid LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_key_purpose_oid)
#define gnutls_x509_crt_set_key_usage LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_key_usage)
#define gnutls_x509_crt_set_serial LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_serial)
#define gnutls_x509_crt_set_subject_alt_name LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_subject_alt_name)
#define gnutls_x509_crt_set_subject_key_id LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_subject_key_id)
#define gnutls_x509_crt_set_version LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_set_version)
#define gnutls_x509_crt_get_signature LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_get_signature)
#define gnutls_x509_crt_sign2 LIBRARY_SYMBOL(gnutls, gnutls_x509_crt_sign2)
#define gnutls_x509_privkey_deinit LIBRARY_SYMBOL(gnutls, gnutls_x509_privkey_deinit)
#define gnutls_x509_privkey_export2_pkcs8 LIBRARY_SYMBOL(gnutls, gnutls_x509_privkey_export2_pkcs8)
#define gnutls_x509_privkey_export_rsa_raw2 LIBRARY_SYMBOL(gnutls, gnutls_x509_privkey_export_rsa_raw2)
#define gnutls_x509_privkey_generate LIBRARY_SYMBOL(gnutls, gnutls_x509_privkey_generate)
#define gnutls_x509_privkey_import LIBRARY_SYMBOL(gnutls, gnutls_x509_privkey_import)
#define gnutls_x509_privkey_init LIBRARY_SYMBOL(gnutls, gnutls_x509_privkey_init)
/* clang-format on */

#endif
