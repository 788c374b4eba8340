#include "common/log/alarm_cucm.h"

#include <stdlib.h>

#include "common/base/cause.h"
#include "common/base/cti_error.h"
#include "common/base/media_type.h"
#include "common/base/phone_address.h"
#include "common/base/phone_model.h"
#include "common/base/quick_text.h"
#include "common/base/same_text.h"

enum { INFORMATIONAL = 6 };
enum { MODEL_VGC_PHONE = 10, MODEL_CTI_PORT = 72, MODEL_ROUTE_POINT = 73 };
/* The catalog's values of MediaResourceType. */
enum { RESOURCE_MTP = 1, RESOURCE_TRANSCODER, RESOURCE_BRIDGE, RESOURCE_MUSIC };

/* A value to convert, and room for the result. */
struct value {
	const struct alarm_line *alarm;
	const char *text;
	char *room;
};

/* ---- which of CUCM's alarms it is ---- */

static bool always(const struct alarm_line *alarm)
{
	(void)alarm;
	return true;
}

/* The catalog lists the models of each alarm. A CTI port is an endpoint. */
static bool is_endpoint(const struct alarm_line *alarm)
{
	const char *text = alarm_value(alarm, "DeviceType");
	const int model = text ? (int)strtol(text, NULL, 10) : 0;

	return model && model != MODEL_VGC_PHONE && model != MODEL_ROUTE_POINT &&
	       model != PHONE_MODEL_VOICE_MAIL && !media_type_of_model(model);
}

static int resource_of(const struct alarm_line *alarm)
{
	static const int resources[MEDIA_TYPES] = { 0, RESOURCE_BRIDGE, RESOURCE_MTP,
						    RESOURCE_TRANSCODER, RESOURCE_MUSIC };
	const char *noun = alarm_value(alarm, "MediaResourceType");
	unsigned type = MEDIA_TYPES - 1;

	while (type && !same_text(noun, media_type(type, true)->noun))
		type--;
	return resources[type];
}

static bool is_full(const struct alarm_line *alarm)
{
	return alarm_value(alarm, "FullResource") != NULL;
}

static bool is_full_bridge(const struct alarm_line *alarm)
{
	return is_full(alarm) && resource_of(alarm) == RESOURCE_BRIDGE;
}

static bool is_full_music_source(const struct alarm_line *alarm)
{
	return is_full(alarm) && resource_of(alarm) == RESOURCE_MUSIC;
}

/* ---- values ---- */

static const char *decimal(struct value v, int number)
{
	text_decimal(v.room, (uint64_t)number);
	return v.room;
}

/* CUCM shows a handle without its node. */
static const char *handle(struct value v)
{
	const char *bar = strchr(v.text, '|');

	return bar ? bar + 1 : v.text;
}

/* Each of these alarms has its own list of reasons, in which 0 is "unknown". */
static const char *close_reason(struct value v)
{
	static const struct {
		uint32_t error;
		int provider, device, line;
	} reasons[] = {
		{ CTIERR_SUCCESS, 3, 5, 0 },
		{ CTIERR_TIMEOUT, 1, 0, 0 },
		{ CTIERR_CLUSTER_LINK_FAILURE, 2, 1, 1 },
		{ CTIERR_INVALID_USER_SETTINGS, 6, 0, 0 },
		{ CTIERR_DIRECTORY_LOGIN_NOT_ALLOWED, 12, 0, 0 },
		{ CTIERR_INVALID_DEVICE_NAME, 0, 4, 5 },
		{ CTIERR_DEVICE_RESTRICTED, 0, 13, 8 },
		{ CTIERR_LINE_RESTRICTED, 0, 0, 8 },
		{ CTIERR_UNDEFINED_LINE, 0, 0, 4 },
		{ CTIERR_MEDIA_CAPABILITY_MISMATCH, 0, 10, 0 },
		{ CTIERR_CAPABILITIES_DO_NOT_MATCH, 0, 10, 0 },
	};
	const uint32_t error = (uint32_t)strtol(v.text, NULL, 10);

	for (size_t i = 0; i < sizeof(reasons) / sizeof(reasons[0]); i++)
		if (reasons[i].error == error)
			return decimal(v, v.alarm->id == ALARM_CtiProviderClosed
						  ? reasons[i].provider
					  : v.alarm->id == ALARM_CtiDeviceClosed ? reasons[i].device
										 : reasons[i].line);
	return "0";
}

static const char *address(struct value v)
{
	const char *device = alarm_value(v.alarm, "DeviceName");

	return device ? phone_address_text(device, v.text, v.room) : v.text;
}

static const char *mac_address(struct value v)
{
	return phone_mac_address(v.text);
}

static const char *product(struct value v)
{
	const uint32_t number = (uint32_t)strtoul(v.text, NULL, 10);
	const struct phone_model *model = phone_model(number);

	if (number == MODEL_CTI_PORT || number == MODEL_ROUTE_POINT)
		return number == MODEL_CTI_PORT ? "CTI Port" : "CTI Route Point";
	return model ? model->name : "Unknown";
}

static const char *port(struct value v)
{
	return strcmp(v.text, "SIP") ? "2000" : "5060";
}

static const char *unregistration(struct value v)
{
	return decimal(v, alarm_unregistration(v.alarm));
}

static const char *refusal(struct value v)
{
	int cause = CAUSE_REGFAIL_UNKNOWN;

	cause_by_name(CAUSE_REGFAIL, v.text, &cause);
	return decimal(v, cause);
}

/* Cisco has published only the long name. The others are Rehome's signals for those causes. */
static const char *last_signal(struct value v)
{
	const bool sip = !strcmp(v.text, "SIP");

	switch (alarm_unregistration(v.alarm)) {
	case CAUSE_UNREG_KEEPALIVE_TIMEOUT:
		return sip ? "SIPStationDPrimaryLineTimeout" : "StationKeepAliveTimer";
	case CAUSE_UNREG_CONNECTIVITY_ERROR:
		return "StationClosed";
	default:
		return sip ? "SipRegister" : "StationUnregister";
	}
}

static const char *resource_type(struct value v)
{
	return decimal(v, resource_of(v.alarm));
}

/* ---- the table ---- */

static const struct {
	enum alarm_id raised, cucm;
	bool (*applies)(const struct alarm_line *alarm);
} names[] = {
#define NAMED(raised, name, test) { ALARM_##raised, ALARM_##name, test },
#define FORM(...)
#include "common/log/alarm_cucm.def"
#undef NAMED
#undef FORM
};

struct field {
	const char *name, *source, *otherwise;
	const char *(*convert)(struct value v);
};

/* clang-format off */
#define NONE			     { 0 }
#define KEEP(p)			     { .name = #p, .source = #p }
#define FROM(p, q)		     { .name = #p, .source = #q }
#define OR(p, value)		     { .name = #p, .source = #p, .otherwise = #value }
#define MADE(p, q, function)	     { .name = #p, .source = #q, .convert = (function) }
/* clang-format on */

/* Each list ends with a field that has no name. */
static const struct field *const forms[ALARM_IDS] = {
#define NAMED(...)
#define FORM(name, ...) [ALARM_##name] = (const struct field[]){ __VA_ARGS__, NONE },
#include "common/log/alarm_cucm.def"
};

static void add(struct alarm_cucm *cucm, const struct alarm_line *alarm, const struct field *field)
{
	const char *text = alarm_value(alarm, field->source);

	if (!text)
		text = field->otherwise;
	else if (field->convert)
		text = field->convert((struct value){ alarm, text, cucm->made[cucm->params_n] });
	if (text)
		cucm->params[cucm->params_n++] = (struct alarm_param){ field->name, text };
	if (!strcmp(field->source, "Reason"))
		cucm->detail = NULL;
}

static bool is_intended(int unregistration)
{
	return unregistration == CAUSE_UNREG_CALLMANAGER_RESET ||
	       unregistration == CAUSE_UNREG_CALLMANAGER_RESTART ||
	       unregistration == CAUSE_UNREG_DEVICE_INITIATED_RESET ||
	       unregistration == CAUSE_UNREG_EM_LOGIN_LOGOUT;
}

void alarm_to_cucm(struct alarm_cucm *cucm, const struct alarm_line *alarm)
{
	const char *reason = alarm_value(alarm, "Reason");
	const struct alarm_def *def;

	cucm->id = alarm->id;
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (names[i].raised == cucm->id && names[i].applies(alarm))
			cucm->id = names[i].cucm;
	def = alarm_def(cucm->id);
	cucm->severity = def->severity;
	if (alarm->id == ALARM_DeviceUnregistered && is_intended(alarm_unregistration(alarm)))
		cucm->severity = INFORMATIONAL;
	cucm->detail = reason && reason[strspn(reason, "-0123456789")] ? reason : NULL;
	cucm->params_n = 0;
	for (const struct field *field = forms[cucm->id]; field && field->name; field++)
		add(cucm, alarm, field);
	for (size_t i = 0; !forms[cucm->id] && i < ALARM_PARAMS_MAX && def->params[i]; i++)
		add(cucm, alarm,
		    &(struct field){ .name = def->params[i], .source = def->params[i] });
}

enum alarm_id alarm_raised_as(enum alarm_id id)
{
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (names[i].cucm == id)
			return names[i].raised;
	return id;
}

int alarm_unregistration(const struct alarm_line *alarm)
{
	const char *exact = alarm_value(alarm, "ExactReason");
	const char *name = exact ? exact : alarm_value(alarm, "Reason");
	int cause = CAUSE_UNREG_UNKNOWN;

	if (name)
		cause_by_name(CAUSE_UNREG, name, &cause);
	return cause;
}
