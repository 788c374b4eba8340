#include "sim/script/matcher.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/cti_error.h"
#include "common/base/phone_model.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/base/nearest.h"
#include "sim/host/process_types.h"
#include "sim/outside/outside.h"
#include "sim/phone/phone.h"
#include "sim/script/names.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/outside.h"

/* ---- events -------------------------------------------------------------------------- */

static bool handles(uint16_t app, uint8_t type, uint16_t signal)
{
	const struct sdl_type *t = sim_type_of(NULL, app, type);

	for (size_t i = 0; i < t->rows_n; i++)
		if (t->rows[i].signal == signal)
			return true;
	return false;
}

static bool phone_receives(bool sip, uint16_t signal)
{
	return handles(SDL_APP_PHONES, sip ? PHONES_SIP_PHONE : PHONES_SCCP_PHONE, signal);
}

static bool gateway_receives(uint16_t signal)
{
	return handles(SDL_APP_PHONES, PHONES_GATEWAY, signal) ||
	       handles(SDL_APP_PHONES, PHONES_GATEWAY_CHANNEL, signal);
}

static void check_gateway_event(lua_State *L, const struct db_gateway *g,
				const struct wanted_step *step)
{
	if (!gateway_receives(step->signal))
		engine_blame(L, step->name,
			     "a gateway never receives %s; it has events such as GatewayCall",
			     step->name);
	if (signal_def(step->signal)->message == &gateway_registration__descriptor &&
	    !db_gateway_is_mgcp(g) && !engine_of(L)->may_administer)
		engine_blame(L, step->name, "%s is an H.323 gateway, which does not register",
			     g->name);
}

static bool application_receives(const struct actor *a, uint16_t signal)
{
	if (signal == SIG_WebdialerAnswer || signal == SIG_WebdialerRecord)
		return a->spawned || a->subject == SIM_ON_WEBDIALER;
	if (signal == SIG_Shown || signal == SIG_CustomerRecord)
		return a->spawned || a->subject != SIM_ON_APP;
	return signal_def(signal)->message == &jtapi_event__descriptor ||
	       handles(SDL_APP_CTI, APP_CTI_APPLICATION, signal);
}

static void check_phone_event(lua_State *L, const struct wanted *w, const struct wanted_step *step)
{
	struct engine *e = engine_of(L);
	const char *phone = w->actor.name;
	const struct sim_device *d = sim_topology_device(e->topology, phone);
	bool sip = d && d->sip;
	bool own = phone_receives(sip, step->signal), other = phone_receives(!sip, step->signal);
	const char *examples =
		sip ? "SipInvite, SipBye and PhoneTone" : "StationCallState and StationStartTone";
	/* A helper for both protocols may count the events of both. */
	unsigned queried = w->within_ns < 0 ? NAME_QUERIED : 0;

	if (!d)
		d = sim_topology_device(engine_topology(e), phone);
	if (!d && sim_topology_gateway(engine_topology(e), phone)) {
		check_gateway_event(L, sim_topology_gateway(engine_topology(e), phone), step);
		return;
	}
	if (!d && e->mode == ENGINE_CHECK && e->may_administer && gateway_receives(step->signal))
		return;
	if (d ? d->outside : sim_outside_trunk(engine_topology(e), phone) != NULL) {
		if (!handles(SDL_APP_PHONES, PHONES_OUTSIDE_PEER, step->signal) &&
		    !(queried && (own || other)))
			engine_blame(
				L, step->name,
				"%s is outside the cluster and never receives %s; it has events "
				"such as OutsideCall and OutsideRegistered",
				phone, step->name);
		return;
	}
	/* An administrator's change can turn any phone into an outside phone. */
	if (!own && !other && e->may_administer &&
	    handles(SDL_APP_PHONES, PHONES_OUTSIDE_PEER, step->signal))
		return;
	if (!own && !other)
		engine_blame(L, step->name, "a phone never receives %s; %s has events such as %s",
			     step->name, phone, examples);
	if (!own)
		names_require(L, queried | (sip ? NAME_SCCP : NAME_SIP), phone, step->name,
			      "%s is %s phone and never receives %s; it has events such as %s",
			      phone, sip ? "a SIP" : "an SCCP", step->name, examples);
	else if (!other)
		names_introduce(e, queried, phone);
}

void matcher_check_event(lua_State *L, const struct wanted *w, const struct wanted_step *step)
{
	struct sim_nearest near;

	if (w->actor.kind == ACTOR_PHONE) {
		check_phone_event(L, w, step);
		return;
	}
	if (application_receives(&w->actor, step->signal))
		return;
	sim_nearest_begin(&near, step->name);
	for (uint16_t i = 1; i < (uint16_t)SIGNAL_COUNT; i++)
		if (signal_def(i) && application_receives(&w->actor, i))
			sim_nearest_try(&near, signal_def(i)->name);
	engine_blame(L, step->name, "application %s never receives %s%s", w->actor.name, step->name,
		     *near.best ? sim_nearest_listed_by(&near, MATCHER_LIST_EVENTS)
				: "; it has CTI events such as NewCall and CallStateChanged");
}

/* ---- fields -------------------------------------------------------------------------- */

static bool is_one_of(const char *list, const char *word)
{
	return matcher_in_list(list, word, NULL);
}

static const char *unset_jtapi_fields(const char *event)
{
	/* By a part of the name; the first row that fits applies. */
	static const char *const rows[][2] = {
		{ "CallPark", "terminal, cause, capabilities" },
		{ "Capability", "global_call_handle, address, terminal, cause, reason" },
		{ "Prov", "global_call_handle, address, terminal, cause, reason, capabilities" },
		{ "CiscoTermOutOf", "global_call_handle, address, reason, capabilities" },
		{ "CiscoTerm", "global_call_handle, address, cause, reason, capabilities" },
		{ "CiscoAddrOutOf", "global_call_handle, reason, capabilities" },
		{ "CiscoAddr", "global_call_handle, cause, reason, capabilities" },
		{ "TermConn", "reason, capabilities" },
		{ "Conn", "terminal, reason, capabilities" },
		{ "", "address, terminal, reason, capabilities" },
	};
	size_t i = 0;

	while (!strstr(event, rows[i][0]))
		i++;
	return rows[i][1];
}

/* Events share messages, and do not set all fields of them. */
static const char *unset_fields(uint16_t signal)
{
	switch (signal) {
	case SIG_DeviceInService:
	case SIG_LineInService:
	case SIG_ProviderInService:
	case SIG_ProviderOpenCompleted:
		return "cause, reason, no_backup";
	case SIG_DeviceOutOfService:
	case SIG_LineOutOfService:
		return "node, reason";
	case SIG_DeviceClosed:
	case SIG_LineClosed:
		return "node, cause";
	case SIG_MediaStreamStarted:
		return "reason, received, lost, said";
	case SIG_ProviderOutOfService:
		return "reason";
	case SIG_OutsideRegistered:
		return "status, text";
	case SIG_ProviderClosed:
		return "cause, no_backup";
	default:
		return signal_def(signal)->message == &jtapi_event__descriptor
			       ? unset_jtapi_fields(signal_def(signal)->name)
			       : "";
	}
}

bool matcher_receives(unsigned protocol, uint16_t signal)
{
	/* Only outside peers have these. */
	if (signal == SIG_OutsideCall || signal == SIG_OutsideRegistered ||
	    signal == SIG_OutsideUnregistered || signal == SIG_RtpPeerChanged)
		return protocol == PHONE_SIP;
	return protocol ? phone_receives(protocol == PHONE_SIP, signal)
			: application_receives(&(struct actor){ .spawned = true }, signal);
}

bool matcher_is_received(uint16_t signal)
{
	return matcher_receives(0, signal) || matcher_receives(PHONE_SCCP, signal) ||
	       matcher_receives(PHONE_SIP, signal) || signal == SIG_GatewayCall ||
	       signal == SIG_GatewayRegistered || signal == SIG_GatewayUnregistered ||
	       signal == SIG_GatewayAuditReq || signal == SIG_GatewayKeepAliveAck ||
	       signal == SIG_GatewayDigits;
}

bool matcher_is_internal(uint16_t signal)
{
	static const char *const patterns[] = { "Client*", "Phone*", "SdlLink*", "*Timer",
						"AppCommand" };
	const struct signal_def *def = signal_def(signal);

	for (size_t i = 0; i < sizeof(patterns) / sizeof(patterns[0]); i++)
		if (fnmatch(patterns[i], def->name, 0) == 0)
			return signal != SIG_PhoneTone;
	return def->reach == REACH_CTI_REQ;
}

bool matcher_event_sets(uint16_t signal, const char *field)
{
	return !is_one_of(unset_fields(signal), field);
}

/* The last field of a valid path such as "line.2.dn". */
static const ProtobufCFieldDescriptor *leaf_of(uint16_t signal, const char *path)
{
	const ProtobufCMessageDescriptor *type = signal_def(signal)->message;

	for (;;) {
		const ProtobufCFieldDescriptor *field;
		size_t n = strcspn(path, ".");
		char name[64];

		snprintf(name, sizeof(name), "%.*s", (int)n, path);
		field = protobuf_c_message_descriptor_get_field_by_name(type, name);
		path += n + strspn(path + n, ".0123456789");
		if (!*path)
			return field;
		type = field->descriptor;
	}
}

static const char *nearest_value(const ProtobufCFieldDescriptor *f, const char *value,
				 struct sim_nearest *near)
{
	const ProtobufCEnumDescriptor *names = f->descriptor;

	if (f->type == PROTOBUF_C_TYPE_ENUM) {
		sim_nearest_begin(near, value);
		for (unsigned i = 0; i < names->n_values; i++)
			sim_nearest_try(near, names->values[i].name);
		return sim_nearest_hint(near); /* sdl_field_accepts lists the values */
	}
	if (!strcmp(f->name, "cause"))
		return matcher_nearest_cause(near, CAUSE_CALL, value);
	if (is_one_of("result, reason", f->name))
		return matcher_nearest_error(near, value);
	return f->type == PROTOBUF_C_TYPE_BOOL ? "; it is true or false" : "; it is a whole number";
}

/* These return why the field cannot have a value that sdl_field_accepts has let pass, or NULL. */
static const char *bad_number(const ProtobufCFieldDescriptor *f, const char *value)
{
	char *end;
	long long n = strtoll(value, &end, 0);

	if (*end && strchr(value, '.'))
		return matcher_is_tuple(value, '.', 4, UINT8_MAX)
			       ? NULL
			       : "it is an address such as 127.1.0.9";
	if (*end && strchr(value, '|'))
		return matcher_is_tuple(value, '|', 2, UINT32_MAX) ? NULL
								   : "it is a handle such as 1|7";
	if (*end)
		return NULL;
	if (f->type == PROTOBUF_C_TYPE_BOOL)
		return n == 0 || n == 1 ? NULL : "it is true or false";
	if (f->type == PROTOBUF_C_TYPE_ENUM)
		return n == (int)n && protobuf_c_enum_descriptor_get_value(f->descriptor, (int)n)
			       ? NULL
			       : "no value has that number; use a name";
	if (f->type == PROTOBUF_C_TYPE_UINT32 && (n < 0 || n > UINT32_MAX))
		return "it is between 0 and 4294967295";
	if (!strcmp(f->name, "result") && !strcmp(cti_error_name((uint32_t)n), "UNKNOWN"))
		return "no CTI error has that number; use a name";
	if (!strcmp(f->name, "cause") && n &&
	    !strcmp(cause_name(CAUSE_CALL, (int)n), "UNDEFINED") &&
	    !protobuf_c_enum_descriptor_get_value(&out_of_service_cause__descriptor, (int)n))
		return "no cause has that number; use a name";
	if (!strcmp(f->name, "status") && (n < 100 || n > 699))
		return "a SIP status is between 100 and 699";
	return NULL;
}

bool matcher_is_party(const char *field)
{
	static const char parties[] =
		"calling, called, original_called, last_redirecting, calling_party, called_party, "
		"original_called_party, last_redirecting_party, address, parked, parked_by, "
		"retrieved_by";

	return is_one_of(parties, field);
}

static const char *bad_value(lua_State *L, const ProtobufCFieldDescriptor *f, const char *value)
{
	switch (f->type) {
	case PROTOBUF_C_TYPE_STRING:
		if (!strcmp(f->name, "password"))
			return "passwords cannot be matched";
		if (lua_isboolean(L, -1))
			return "it is a string; \"\" matches an absent field";
		if ((matcher_is_party(f->name) || !strcmp(f->name, "digits")) &&
		    strcmp(value, "Conference") != 0 &&
		    value[strspn(value, "0123456789*#+ABCD\\X!?.[]^-")])
			return "it is a phone number or \"Conference\"";
		return NULL;
	case PROTOBUF_C_TYPE_BYTES:
		return strlen(value) % 2 || value[strspn(value, "0123456789abcdef")]
			       ? "write its bytes in lowercase hexadecimal"
			       : NULL;
	case PROTOBUF_C_TYPE_MESSAGE:
		return *value == '{' ? NULL : "match one of its fields, as in [\"sdp.port\"] = 1";
	default:
		return bad_number(f, value);
	}
}

static void check_name(lua_State *L, const struct wanted *w, const char *field, const char *value)
{
	if (is_one_of("device, terminal, phone", field)) {
		names_check(L, NAME_DEVICE, value);
		if (w->actor.kind == ACTOR_PHONE && strcmp(value, w->actor.name) != 0)
			engine_blame(L, value, "the events of %s are never about device '%s'",
				     w->actor.name, value);
	} else if (is_one_of("dn, primary_line", field)) {
		names_check(L, NAME_NUMBER, value);
	} else if (!strcmp(field, "user")) {
		names_check(L, NAME_USER, value);
	} else if (!strcmp(field, "partition")) {
		names_check(L, NAME_PARTITION, value);
	}
}

static const char *valid_fields(uint16_t signal, const char *field, struct sim_nearest *near)
{
	sim_nearest_begin(near, field);
	for (unsigned i = 0; sdl_field_at(signal, i); i++)
		if (matcher_event_sets(signal, sdl_field_at(signal, i)))
			sim_nearest_try(near, sdl_field_at(signal, i));
	return sim_nearest_listed_by(near, MATCHER_LIST_EVENTS);
}

/* An absent node or status reads as 0, although there is none of that number. */
static bool is_absent_number(const ProtobufCFieldDescriptor *f, const char *value)
{
	return f->label == PROTOBUF_C_LABEL_OPTIONAL && f->type == PROTOBUF_C_TYPE_UINT32 &&
	       !strcmp(value, "0");
}

void matcher_check_field(lua_State *L, const struct wanted *w, const struct wanted_step *step,
			 const char *field, const char *value)
{
	const ProtobufCFieldDescriptor *f;
	struct sim_nearest near;
	const char *bad;
	char why[400] = "";

	if (!sdl_field_known(step->signal, field))
		engine_blame(L, field, "%s has no field '%s'%s", step->name, field,
			     valid_fields(step->signal, field, &near));
	f = leaf_of(step->signal, field);
	if (!*value && f->label == PROTOBUF_C_LABEL_REQUIRED && !strchr(field, '.') &&
	    ((f->type != PROTOBUF_C_TYPE_STRING && f->type != PROTOBUF_C_TYPE_BYTES) ||
	     !strcmp(field, "device")))
		engine_blame(L, field, "%s of %s is never absent; omit it to match any value",
			     field, step->name);
	if (!*value || strstr(value, SIM_VALUE_ANY))
		return;
	if (is_absent_number(f, value) && matcher_event_sets(step->signal, field))
		return;
	if (!strcmp(field, "node"))
		matcher_check_node(L, value);
	if (!sdl_field_accepts(step->signal, field, value, why, sizeof(why)))
		engine_blame(L, value, "%s%s", why, nearest_value(f, value, &near));
	if (!matcher_event_sets(step->signal, field))
		engine_blame(L, field, "%s never has a value for '%s'; omit the field%s",
			     step->name, field, valid_fields(step->signal, field, &near));
	bad = bad_value(L, f, value);
	if (bad)
		engine_blame(L, value, "%s of %s is never \"%s\": %s", field, step->name, value,
			     bad);
	if (f->type == PROTOBUF_C_TYPE_STRING)
		check_name(L, w, f->name, value);
}
