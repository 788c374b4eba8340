/* login_api.h - Cisco's Extension Mobility API. See docs/reference/extension-mobility.md. */
#ifndef SIM_MANAGE_LOGIN_API_H
#define SIM_MANAGE_LOGIN_API_H

#include "sim/manage/base/call.h"

#define LOGIN_API_PATH	   "/emservice/EMServiceServlet"
#define LOGIN_API_BODY_MAX 65536

extern const struct manage_service login_api_service;

#endif
