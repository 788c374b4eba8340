#include "sim/script/matcher.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/cti_error.h"
#include "common/log/alarm_cucm.h"
#include "common/msg/messages.h"
#include "sim/base/nearest.h"
#include "sim/script/names.h"

#define CONNECTION "CTIconnectionId, IPAddress"
#define DEVICE	   "CTIconnectionId, DeviceName"
#define LINK                                                                                       \
	"RemoteIPAddress, LinkID, LocalNodeId, LocalApplicationId, RemoteNodeID, "                 \
	"RemoteApplicationId"

/* alarm.def is the catalog of a real CUCM. These are the alarms that Rehome raises, with the parameters that
 * it sets. test_matchers compares the list with the sources. */
static const char *const raised[ALARM_IDS] = {
	[ALARM_ApplicationConnectionDropped] = CONNECTION,
	[ALARM_CDRAgentSendFileFailed] = "Reason, Publisher",
	[ALARM_CDRAgentSendFileFailedContinues] = "Reason, Publisher",
	[ALARM_CDRWriteFailed] = "Reason",
	[ALARM_EMRequestRefused] = "Reason, DeviceName, UserID",
	[ALARM_CMVersionMismatch] = "RemoteNodeID",
	[ALARM_CallManagerOnline] = "CCMVersion",
	[ALARM_CodeYellowEntry] = "ExpectedAverageDelay, EntryLatency, ExitLatency, SampleSize, "
				  "TotalCodeYellowEntry",
	[ALARM_CodeYellowExit] =
		"ExpectedAverageDelay, EntryLatency, ExitLatency, SampleSize, "
		"TimeSpentinCodeYellow, NumberofCallsRejectedDuetoCallThrottling, "
		"TotalCodeYellowExit, HighPriorityQueueDepth, NormalPriorityQueueDepth, "
		"LowPriorityQueueDepth",
	[ALARM_CodeRedEntry] = "ExpectedAverageDelay, EntryLatency, ExitLatency, SampleSize, "
			       "CodeYellowDuration, NumberofCallsRejectedDuetoCallThrottling, "
			       "TotalCodeYellowEntry, TotalCodeYellowExit",
	[ALARM_CtiDeviceClosed] = DEVICE ", DeviceId, Reason, SeqNumber",
	[ALARM_CtiDeviceInService] = DEVICE ", DeviceId, callManagerId",
	[ALARM_CtiDeviceOpenFailure] = DEVICE ", Reason",
	[ALARM_CtiDeviceOpened] =
		DEVICE ", DeviceId, DeviceType, MediaControlled, Model, SeqNumber",
	[ALARM_CtiDeviceOutofService] = DEVICE ", DeviceId, Reason",
	[ALARM_CtiIncompatibleProtocolVersion] = CONNECTION ", Version",
	[ALARM_CtiLineClosed] = DEVICE ", DirNum, LineId, Partition, Reason",
	[ALARM_CtiLineInService] = DEVICE ", DirNum, LineId",
	[ALARM_CtiLineOpenFailure] = DEVICE ", DirNum, Partition, Reason",
	[ALARM_CtiLineOpened] = DEVICE ", DirNum, Partition, SeqNumber",
	[ALARM_CtiLineOutOfService] = DEVICE ", DirNum, LineId, Reason",
	[ALARM_CtiMaxConnectionReached] = CONNECTION,
	[ALARM_CtiProviderCloseHeartbeatTimeout] = CONNECTION ", LoginUserId",
	[ALARM_CtiProviderClosePeerCertExpired] = CONNECTION ", LoginUserId",
	[ALARM_CtiProviderClosed] = CONNECTION ", LoginUserId, Reason",
	[ALARM_CtiProviderOpenFailure] = CONNECTION ", LoginUserId, Reason",
	[ALARM_CtiProviderOpened] = CONNECTION ", LoginUserId, SeqNumber, Version",
	[ALARM_CtiQbeFailureResponse] = "CTIconnectionId, ErrorCode, ErrorMessageString",
	[ALARM_CtiUserGroupMissing] = "CTIconnectionId, LoginUserId, UserGroup",
	[ALARM_DBLException] = "ErrorCode, ExceptionString",
	[ALARM_DbInfoError] = "DeviceName, Reason",
	[ALARM_DbInfoTimeout] = "DeviceName, Reason",
	[ALARM_DeviceRegistered] = "DeviceName, DeviceType, IPAddress, Protocol, Description",
	[ALARM_DeviceResetInitiated] = "DeviceName, DeviceType",
	[ALARM_DeviceRestartInitiated] = "DeviceName, DeviceType",
	[ALARM_DeviceUnregistered] =
		"DeviceName, DeviceType, IPAddress, Protocol, Description, Reason, "
		"ExactReason",
	[ALARM_EndPointTransientConnection] = "DeviceName, DeviceType, IPAddress, Protocol, Reason",
	[ALARM_HuntListExhausted] = "HuntListName, Reason",
	[ALARM_InvalidQBEMessage] = "InstanceNumber, PDUNumber",
	[ALARM_MediaResourceListExhausted] =
		"MediaResourceType, MediaResourceListName, FullResource",
	[ALARM_MGCPGatewayGainedComm] = "DeviceName",
	[ALARM_MGCPGatewayLostComm] = "DeviceName",
	[ALARM_MaxCallDurationTimeout] = "DeviceName, DirNum, CallId",
	[ALARM_MaxDevicesPerNodeExceeded] = "CTIconnectionId, LoginUserId, DevicesOpen, Limit",
	[ALARM_MaxDevicesPerProviderExceeded] = "CTIconnectionId, LoginUserId, DevicesOpen, Limit",
	[ALARM_MaxHoldDurationTimeout] = "DeviceName, DirNum, CallId",
	[ALARM_NumDevRegExceeded] = "DevicesRegistered, Limit",
	[ALARM_OutsideAddressRefused] = "IPAddress, Port, Reason",
	[ALARM_RedirectCallRequestFailed] = "SeqNumber",
	[ALARM_RouteListExhausted] = "RouteListName, Reason",
	[ALARM_SDLLinkISV] = LINK,
	[ALARM_SDLLinkOOS] = LINK,
	[ALARM_ServiceFailed] = "ServiceName, Reason",
	[ALARM_ServiceStarted] = "ServiceName, ProcessID",
	[ALARM_ServiceStopped] = "ServiceName, ProcessID",
	[ALARM_SIPStarted] = "DeviceName, IPAddress",
	[ALARM_SIPStopped] = "DeviceName",
	[ALARM_SIPTrunkISV] = "DeviceName, AvailableRemotePeers",
	[ALARM_SIPTrunkOOS] = "DeviceName, UnavailableRemotePeersWithReasonCode",
	[ALARM_SIPTrunkPartiallyISV] =
		"DeviceName, AvailableRemotePeers, UnavailableRemotePeersWithReasonCode",
	[ALARM_kCtiDeviceOpenFailAccessDenied] = "LoginUserId, DeviceName",
	[ALARM_kCtiDirectoryLoginFailure] = "LoginUserId, Reason, SeqNumber",
	[ALARM_LDAPServerUnreachable] = "LoginUserId",
	[ALARM_kCtiIllegalQbeHeader] = "CTIconnectionId",
	[ALARM_kCtiProviderOpenInvalidUserNameSize] = "CTIconnectionId, Length",
	[ALARM_kCtiQbeLengthMisMatch] = "CTIconnectionId, Length",
	[ALARM_kCtiQbeMessageTooLong] = "CTIconnectionId, Length",
};

enum form {
	TEXT,
	NAME,
	NODE,
	CHOICE,
	NUMBER,
	ADDRESS,
	HANDLE,
	LINK_ID,
	ERROR,
	OUTAGE,
	UNREGISTERED
};

/* The first row that fits applies. alarm is a part of the alarm's name. Other parameters are numbers. */
static const struct parameter {
	const char *alarm, *name;
	enum form form;
	enum name_kind kind;
	const char *choices;
} parameters[] = {
	{ "Cti", "AppID", CHOICE, .choices = "Cisco CTIManager" },
	{ "DeviceRe", "AppID", CHOICE, .choices = "Cisco CallManager" },
	{ "DeviceUnregistered", "AppID", CHOICE, .choices = "Cisco CallManager" },
	{ "Service", "AppID", CHOICE, .choices = ALARM_SERVICE_MANAGER },
	{ "Service", "ClusterID", .form = TEXT },
	{ "", "ServiceName", CHOICE,
	  .choices = "Cisco CallManager, Cisco CTIManager, Cisco AXL Web Service, "
		     "Cisco Tomcat, Cisco WebDialer Web Service" },
	{ "", "AppID", CHOICE, .choices = "Cisco CallManager, Cisco CTIManager" },
	{ "", "ClusterID", NAME, .kind = NAME_CLUSTER },
	{ "", "NodeID", NAME, .kind = NAME_NODE },
	{ "DbInfo", "DeviceName", .form = TEXT }, /* whatever was looked up */
	{ "", "DeviceName", NAME, .kind = NAME_DEVICE },
	{ "", "DirNum", NAME, .kind = NAME_NUMBER },
	{ "", "LoginUserId", NAME, .kind = NAME_USER },
	{ "", "Description", .form = TEXT },
	{ "", "ExactReason", CHOICE, .choices = "emLoginLogout" },
	{ "", "FullResource", .form = TEXT },
	{ "", "Publisher", NAME, .kind = NAME_NODE },
	{ "", "UserGroup", .form = TEXT },
	{ "", "MediaResourceListName", .form = TEXT },
	{ "", "MediaResourceType", CHOICE,
	  .choices = "conference bridge, MTP, transcoder, music source" },
	{ "", "Partition", NAME, .kind = NAME_PARTITION },
	{ "", "LocalNodeId", .form = NODE },
	{ "", "RemoteNodeID", .form = NODE },
	{ "EM", "UserID", .form = TEXT },
	{ "", "callManagerId", .form = NODE },
	{ "", "LocalApplicationId", CHOICE, .choices = "100, 200" },
	{ "", "RemoteApplicationId", CHOICE, .choices = "100, 200, 300" },
	{ "", "LinkID", .form = LINK_ID },
	{ "", "Protocol", CHOICE, .choices = "SCCP, SIP" },
	{ "Cti", "DeviceType", CHOICE,
	  .choices = "SCCP phone, SIP phone, CTI Port, CTI Route Point" },
	{ "", "MediaControlled", CHOICE, .choices = "0, 1" },
	{ "", "IPAddress", .form = ADDRESS },
	{ "", "RemoteIPAddress", .form = ADDRESS },
	{ "", "DeviceId", .form = HANDLE },
	{ "", "LineId", .form = HANDLE },
	{ "CtiDeviceOutofService", "Reason", .form = OUTAGE },
	{ "CtiLineOutOfService", "Reason", .form = OUTAGE },
	{ "Cti", "Reason", .form = ERROR },
	{ "Cti", "ErrorCode", .form = ERROR },
	{ "DeviceUnregistered", "Reason", .form = UNREGISTERED },
	{ "", "Reason", .form = TEXT },
	{ "", "CallId", .form = TEXT },
	{ "", "HuntListName", .form = TEXT },
	{ "", "RouteListName", .form = TEXT },
	{ "", "AvailableRemotePeers", .form = TEXT },
	{ "", "UnavailableRemotePeersWithReasonCode", .form = TEXT },
	{ "", "CCMVersion", .form = TEXT },
	{ "", "ErrorMessageString", .form = TEXT },
	{ "", "ExceptionString", .form = TEXT },
	{ "", NULL, .form = NUMBER },
};

bool matcher_alarm_is_raised(enum alarm_id id)
{
	return raised[id] != NULL;
}

const char *matcher_alarm_parameters(enum alarm_id id)
{
	return raised[id];
}

void matcher_check_alarm(lua_State *L, const char *name)
{
	enum alarm_id id = alarm_by_name(name);
	struct sim_nearest near;

	if (id != ALARM_IDS && raised[id])
		return;
	if (id != ALARM_IDS && alarm_raised_as(id) != id)
		engine_blame(L, name, "%s is a name in syslog lines; did you mean '%s'?", name,
			     alarm_def(alarm_raised_as(id))->name);
	sim_nearest_begin(&near, name);
	for (int i = 0; i < ALARM_IDS; i++)
		sim_nearest_try(&near, raised[i] ? alarm_def((enum alarm_id)i)->name : NULL);
	if (id == ALARM_IDS)
		engine_blame(L, name, "there is no alarm '%s': a cluster's events are its alarms%s",
			     name, sim_nearest_listed_by(&near, MATCHER_LIST_EVENTS));
	engine_blame(L, name, "Rehome never raises the alarm %s%s", name,
		     id == ALARM_CallManagerFailure
			     ? "; a crash raises ServiceFailed, and SDLLinkOOS at its peers"
			     : sim_nearest_listed_by(&near, MATCHER_LIST_EVENTS));
}

/* Alarms carry CTI errors and out-of-service causes as decimal numbers. */
static bool is_code(enum form form, const char *value, char *hint, size_t size)
{
	const ProtobufCEnumDescriptor *causes = &out_of_service_cause__descriptor;
	uint32_t code = 0;

	snprintf(hint, size, "; it is the decimal code of %s; '" MATCHER_LIST_CODES "' lists them",
		 form == ERROR ? "a CTI error" : "a cause");
	for (size_t i = 0; form == ERROR ? cti_error_at(i, &code) == 0 : i < causes->n_values;
	     i++) {
		const char *name = form == ERROR ? cti_error_name(code) : causes->values[i].name;
		char decimal[16];

		snprintf(decimal, sizeof(decimal), "%d",
			 form == ERROR ? (int32_t)code : causes->values[i].value);
		if (!strcmp(decimal, value))
			return true;
		if (!strcmp(name, value))
			snprintf(hint, size, "; did you mean its code, %s?", decimal);
	}
	return false;
}

static bool has_form(const struct parameter *p, const char *value, char *hint, size_t size)
{
	struct sim_nearest near;
	int cause;

	switch (p->form) {
	case CHOICE:
		snprintf(hint, size, "; it is one of %s", p->choices);
		return matcher_in_list(p->choices, value, &near);
	case NUMBER:
		snprintf(hint, size, "; it is a whole number");
		return matcher_is_tuple(value, 0, 1, UINT64_MAX);
	case ADDRESS:
		snprintf(hint, size, "; it is an address such as 127.1.0.9");
		return matcher_is_tuple(value, '.', 4, UINT8_MAX);
	case HANDLE:
		snprintf(hint, size, "; it is a handle such as 1|7");
		return matcher_is_tuple(value, '|', 2, UINT32_MAX);
	case LINK_ID:
		snprintf(hint, size, "; it has the form 1:100:2:100");
		return matcher_is_tuple(value, ':', 4, UINT16_MAX);
	case UNREGISTERED:
		snprintf(hint, size, "%s", matcher_nearest_cause(&near, CAUSE_UNREG, value));
		return cause_by_name(CAUSE_UNREG, value, &cause) == 0;
	case ERROR:
	case OUTAGE:
		return is_code(p->form, value, hint, size);
	default:
		return true;
	}
}

static void check_name(lua_State *L, const char *alarm, enum name_kind kind, const char *value)
{
	/* A spawned program can try any name, and the alarm about the failure quotes it. */
	bool quoted = strstr(alarm, "Fail") && kind != NAME_NODE && kind != NAME_CLUSTER;

	if (!(quoted && engine_of(L)->may_spawn) &&
	    (*value || (kind != NAME_PARTITION && kind != NAME_USER)))
		names_check(L, kind, value);
}

void matcher_check_parameter(lua_State *L, const char *alarm, const char *name, const char *value)
{
	const struct parameter *p = parameters;
	struct sim_nearest near;
	char text[sizeof(near.says)];

	snprintf(text, sizeof(text), "%s, AppID, ClusterID, NodeID", raised[alarm_by_name(alarm)]);
	if (!matcher_in_list(text, name, &near))
		engine_blame(L, name, "alarm %s has no parameter '%s'%s", alarm, name,
			     sim_nearest_says(&near));
	if (strstr(value, SIM_VALUE_ANY) || (!*value && !strcmp(name, "ExactReason")))
		return;
	while (p->name && (strcmp(p->name, name) != 0 || !strstr(alarm, p->alarm)))
		p++;
	if (p->form == NAME)
		check_name(L, alarm, p->kind, value);
	else if (p->form == NODE &&
		 (strcmp(name, "RemoteNodeID") != 0 || strtol(value, NULL, 10) != SIM_NODE_PHONES))
		matcher_check_node(L, value);
	else if (!has_form(p, value, text, sizeof(text)))
		engine_blame(L, value, "%s of %s is never \"%s\"%s", name, alarm, value, text);
}
