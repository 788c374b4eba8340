/* sofia-sip, loaded on first use; see library.h. */
#ifndef COMMON_LIBRARY_SOFIA_H
#define COMMON_LIBRARY_SOFIA_H

#include <sofia-sip/msg_parser.h>
#include <sofia-sip/sip_header.h>
#include <sofia-sip/sip_parser.h>
#include <sofia-sip/sip_protos.h>
#include <sofia-sip/su_md5.h>

#include "common/library/library.h"

/* clang-format off */
#define msg_auth_d LIBRARY_SYMBOL(sofia_sip_ua, msg_auth_d)
#define msg_hostport_d LIBRARY_SYMBOL(sofia_sip_ua, msg_hostport_d)
#define msg_params_d LIBRARY_SYMBOL(sofia_sip_ua, msg_params_d)
#define sip_authorization_class LIBRARY_SYMBOL(sofia_sip_ua, sip_authorization_class)
#define sip_name_addr_d LIBRARY_SYMBOL(sofia_sip_ua, sip_name_addr_d)
#define sip_transport_d LIBRARY_SYMBOL(sofia_sip_ua, sip_transport_d)
#define su_home_auto LIBRARY_SYMBOL(sofia_sip_ua, su_home_auto)
#define su_home_deinit LIBRARY_SYMBOL(sofia_sip_ua, su_home_deinit)
#define su_md5_deinit LIBRARY_SYMBOL(sofia_sip_ua, su_md5_deinit)
#define su_md5_hexdigest LIBRARY_SYMBOL(sofia_sip_ua, su_md5_hexdigest)
#define su_md5_init LIBRARY_SYMBOL(sofia_sip_ua, su_md5_init)
#define su_md5_strupdate LIBRARY_SYMBOL(sofia_sip_ua, su_md5_strupdate)
#define url_d LIBRARY_SYMBOL(sofia_sip_ua, url_d)
#define url_unescape_to LIBRARY_SYMBOL(sofia_sip_ua, url_unescape_to)
/* clang-format on */

#endif
