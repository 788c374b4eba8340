#include "common/base/param_name.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

static const char *const names[][2] = {
	{ "CCMAdminEnableDependencyRecords", "Enable Dependency Records" }, /* not imported */
	{ "StationKeepaliveInterval", "Station KeepAlive Interval" },
	{ "SIPStationKeepaliveInterval", "SIP Station KeepAlive Interval" },
	{ "Station2ndKeepaliveInterval", "Station Standby KeepAlive Interval" },
	{ "ConnectionMonitorDuration", "Connection Monitor Duration" },
	{ "Timer_Offhook_To_First_Digit_msec", "Offhook To First Digit Timer" },
	{ "DigitAnalysisTimer", "Digit Analysis Timer" },
	{ "StopRoutingOnUnallocatedNumberFlag", "Stop Routing on Unallocated Number Flag" },
	{ "StopRoutingOnUserBusyFlag", "Stop Routing on User Busy Flag" },
	{ "StopRoutingOnQ931DisconnectCauseCode", "Stop Routing on Q.931 Disconnect Cause Code" },
	{ "SIPMinSEValue", "SIP Min-SE Value" },
	{ "RetryCountSIPInvite", "Retry Count for SIP Invite" },
	{ "TimerSIPTrying_msec", "SIP Trying Timer" },
	{ "TimerSIPExpires", "SIP Expires Timer" },
	{ "TimerH225TCP", "H225 TCP Timer" },
	{ "CallParkDisplayTime", "Call Park Display Timer" },
	{ "AutoCallPickupEnabled", "Auto Call Pickup Enabled" },
	{ "TimerT301_msec", "T301 Timer" },
	{ "TimerT302_msec", "T302 Timer" },
	{ "ForwardNoAnswerTimeout", "Forward No Answer Timer" },
	{ "CTINewCallAcceptTimeout", "CTI New Call Accept Timer" },
	{ "MediaExchangeTimeout", "Media Exchange Timeout" },
	{ "CallParkReversionTimeout", "Call Park Reversion Timer" },
	{ "ParkMonitoringReversionTimeout", "Park Monitoring Reversion Timer" },
	{ "ParkMonitoringPeriodicReversionTimeout", "Park Monitoring Periodic Reversion Timer" },
	{ "ParkMonitoringForwardNoRetrieveTimeout", "Park Monitoring Forward No Retrieve Timer" },
	{ "MaxCallDurationTimeout", "Maximum Call Duration Timer" },
	{ "MaxHoldDurationTimeout", "Maximum Hold Duration Timer" },
	{ "CdrEnabled", "CDR Enabled Flag" },
	{ "CdrLogCallsWithZeroDurationFlag", "CDR Log Calls with Zero Duration Flag" },
	{ "MaxAdHocConference", "Maximum Ad Hoc Conference" },
	{ "ApplicationHeartbeatMinInterval", "Application Heartbeat Minimum Interval" },
	{ "ApplicationHeartbeatMaxInterval", "Application Heartbeat Maximum Interval" },
	{ "MaxDevicesPerProvider", "Maximum Devices Per Provider" },
	{ "MaxDevicesPerNode", "Maximum Devices Per Node" },
};

const char *param_cucm_name(const char *name, char buf[PARAM_TEXT_MAX])
{
	size_t n = 0;

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (!strcmp(names[i][1], name))
			return names[i][0];
	for (; *name; name++)
		if (isalnum((unsigned char)*name))
			buf[n++] = *name;
	buf[n] = '\0';
	return buf;
}

const char *param_own_name(const char *name)
{
	char buf[PARAM_TEXT_MAX];

	for (enum param_id id = 0; id < PARAM_IDS; id++)
		if (!strcasecmp(param_cucm_name(param_def(id)->name, buf), name))
			return param_def(id)->name;
	return name;
}

const char *param_imported_name(const char *name)
{
	for (size_t i = 1; i < sizeof(names) / sizeof(names[0]); i++)
		if (!strcasecmp(names[i][0], name))
			return names[i][1];
	return name;
}
