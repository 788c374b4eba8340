/*
 * key_refused.h - traces that a key of a phone was not carried out.
 *
 * SCCP and SIP have no response for most keys, so scenarios read these refusals from the trace. The line is
 * "key refused: ERROR_NAME explanation".
 */
#ifndef CALLMANAGER_KEY_REFUSED_H
#define CALLMANAGER_KEY_REFUSED_H

#include "common/base/cti_error.h"
#include "sdl/sdl.h"

#define CM_KEY_REFUSED "key refused: "

static inline void cm_key_refused(struct sdl_process *self, uint32_t result, const char *why)
{
	sdl_info(self, CM_KEY_REFUSED "%s %s", cti_error_name(result), why);
}

#endif
