/* messages.h - all generated messages. Struct Foo has FOO__INIT; see common/proto. */
#ifndef COMMON_MSG_MESSAGES_H
#define COMMON_MSG_MESSAGES_H

#include "sdl.pb-c.h"
#include "config.pb-c.h"
#include "sccp.pb-c.h"
#include "sip.pb-c.h"
#include "sip_wire.pb-c.h"
#include "sip_registrar.pb-c.h"
#include "sip_stack.pb-c.h"
#include "call.pb-c.h"
#include "call_note.pb-c.h"
#include "cti.pb-c.h"
#include "cti_sdl.pb-c.h"
#include "ctimanager.pb-c.h"
#include "client.pb-c.h"
#include "phone.pb-c.h"
#include "sim.pb-c.h"
#include "rtp.pb-c.h"
#include "outside.pb-c.h"
#include "gateway.pb-c.h"
#include "media_resource.pb-c.h"

#define NOTED(kind)   NOTE_KIND__NOTE_##kind
#define FORWARD(kind) NOTE_FORWARD__FORWARD_##kind

#endif
