/* The signals between CallManagers, CTIManagers and libcti have the fields that their *.proto files
 * require. A recovery often succeeds without them, so the other checkers do not notice. */
#include <fnmatch.h>

#include "callmanager/base/process.h"
#include "sdl/view/fields.h"
#include "sim/verify/invariants/watch_private.h"

#define ANY "?*"    /* present */
#define SET "[!0]*" /* present and not 0 */

/* `field` must match `value` if `given` matches `is`. `sender` 0 means any type of process. */
static const struct contract {
	uint16_t signal;
	uint8_t sender;
	const char *field, *value, *given, *is;
} contracts[] = {
	{ SIG_CtiDeviceOpenDeviceRes, 0, "other_node", SET, "result", "*ALREADY_REGISTERED" },
	{ SIG_CtiDeviceOpenDeviceRes, CM_CTI_REGISTRAR, "ip", SET, "registered", "true" },
	{ SIG_CtiDeviceCloseDeviceReq, 0, "async_response", SET, NULL, NULL },
	{ SIG_CtiDeviceRegisterNotifyWithLineInfo, 0, "ip", SET, NULL, NULL },
	{ SIG_CtiDeviceRegisterNotifyWithLineInfo, 0, "line.1.dn", ANY, NULL, NULL },
	{ SIG_CtiDeviceUnregisterNotify, CM_CTI_STATION_D, "target_node", SET, "cause", "REHOME*" },
	{ SIG_CtiDeviceRehomeReq, 0, "device", ANY, NULL, NULL },
	{ SIG_CtiDeviceRehomeReq, 0, "target_node", SET, NULL, NULL },
	{ SIG_CtiLineCloseLineReq, 0, "async_response", SET, NULL, NULL },
	{ SIG_CtiLineCloseLineReq, 0, "dn", ANY, NULL, NULL },
	{ SIG_CtiOwnerCheckReq, 0, "device", ANY, NULL, NULL },
	{ SIG_CtiOwnerCheckRes, 0, "owner_node", SET, NULL, NULL },
	{ SIG_CcCtiInit, 0, "generation", SET, NULL, NULL },
	{ SIG_DbDeviceReq, CM_CTI_REGISTRAR, "cookie", SET, NULL, NULL },
	{ SIG_DbDeviceReq, CM_STATION_INIT, "cookie", SET, NULL, NULL },
	{ SIG_CcStationInit, 0, "generation", SET, NULL, NULL },
	{ SIG_StationClosed, 0, "device_name", ANY, NULL, NULL },
	{ SIG_StationClosed, 0, "below", "??*", "below", SET }, /* numbers begin at 2^32 */
	{ SIG_PhoneRegisterReq, 0, "node", SET, NULL, NULL },
	{ SIG_DaCheckDeviceInd, 0, "name", ANY, NULL, NULL },
	{ SIG_DaDuplicateInd, 0, "node", SET, NULL, NULL },
	{ SIG_DaElsewhereInd, 0, "device", ANY, NULL, NULL },
	{ SIG_DaElsewhereInd, 0, "node", SET, NULL, NULL },
	{ SIG_ProviderOpen, 0, "seq", SET, NULL, NULL },
	{ SIG_ProviderClosed, 0, "reason", ANY, NULL, NULL },
	{ SIG_DeviceInService, 0, "ip", SET, "device", "SEP*" },
};

static bool matches(const ProtobufCMessage *m, const char *field, const char *pattern)
{
	char text[SDL_FIELD_TEXT_MAX];

	sdl_field_text(m, field, text, sizeof(text));
	return fnmatch(pattern, text, 0) == 0;
}

void watch_signal_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const struct contract *const end = contracts + sizeof(contracts) / sizeof(contracts[0]);
	static thread_local bool has_none[SIGNAL_COUNT];
	ProtobufCMessage *m = NULL;

	if ((e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN) || e->number >= SIGNAL_COUNT ||
	    has_none[e->number])
		return;
	has_none[e->number] = true;
	for (const struct contract *c = contracts; c < end; c++) {
		has_none[c->signal] = false;
		if (c->signal != e->number || (c->sender && (e->from.app != SDL_APP_CALLMANAGER ||
							     e->from.type != c->sender)))
			continue;
		m = m ? m : sdl_fields_unpack(e->number, e->payload, e->payload_len);
		if (!c->given || matches(m, c->given, c->is))
			watch_check(w, WATCH_SIGNAL_FIELDS, matches(m, c->field, c->value),
				    "node %u sent %s without a valid %s", e->from.node,
				    signal_def(e->number)->name, c->field);
	}
	sdl_fields_free(&m);
}
