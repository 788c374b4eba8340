/* The types that AXL has and Rehome does not model. They have no objects. */
#include "sim/manage/axl/work.h"

#include <string.h>

static const char types[] =
	" AdvertisedPatterns Announcement Annunciator ApplicationDialRules ApplicationServer "
	"ApplicationUserCapfProfile AudioCodecPreferenceList BillingServer BlockedLearnedPatterns "
	"CCAProfiles CalledPartyTransformationPattern CallerFilterList "
	"CallingPartyTransformationPattern CcdAdvertisingService CcdHostedDN CcdHostedDNGroup "
	"CiscoCatalyst600024PortFXSGateway CiscoCatalyst6000E1VoIPGateway "
	"CiscoCatalyst6000T1VoIPGatewayPri CiscoCatalyst6000T1VoIPGatewayT1 CmcInfo "
	"ConferenceNow CredentialPolicy CumaServerSecurityProfile CustomUserField "
	"Customer DefaultDeviceProfile DeviceDefaults DeviceMobility DeviceMobilityGroup "
	"DhcpServer DhcpSubnet DialPlan DialPlanTag DirNumberAliasLookupandSync "
	"DirectedCallPark DirectoryLookupDialRules ElinGroup EndUserCapfProfile "
	"EnterpriseFeatureAccessConfiguration ExpresswayCConfiguration ExternalCallControlProfile "
	"FacInfo FallbackProfile FeatureControlPolicy FeatureGroupTemplate Gatekeeper GeoLocation "
	"GeoLocationFilter GeoLocationPolicy H323Phone H323Trunk ImeClient ImeE164Transformation "
	"ImeEnrolledPattern ImeEnrolledPatternGroup ImeExclusionNumber ImeExclusionNumberGroup "
	"ImeFirewall ImeRouteFilterElement ImeRouteFilterGroup ImeServer "
	"ImportedDirectoryUriCatalogs InfrastructureDevice InteractiveVoiceResponse "
	"IvrUserLocale LbmGroup LbmHubGroup LdapDirectory LdapFilter LdapSearch "
	"LdapSyncCustomField LicensedUser MeetMe "
	"MessageWaiting MlppDomain MobileSmartClientProfile MobilityProfile MohAudioSource "
	"MraServiceDomain NetworkAccessProfile PhoneNtp PhysicalLocation "
	"PresenceGroup PresenceRedundancyGroup RecordingProfile RemoteCluster RemoteDestination "
	"RemoteDestinationProfile ResourcePriorityNamespace ResourcePriorityNamespaceList "
	"RouteFilter SIPNormalizationScript SafCcdPurgeBlockLearnedRoutes SafForwarder "
	"SafSecurityProfile SdpTransparencyProfile ServiceProfile SipRealm SipRoutePattern "
	"TimePeriod TimeSchedule TodAccess TransformationProfile TvsCertificate "
	"UcService UniversalDeviceTemplate UniversalLineTemplate UserProfileProvision VohServer "
	"VpnGateway VpnGroup VpnProfile WLANProfile WifiHotspot WirelessAccessPointControllers "
	"WlanProfileGroup AssignedPresenceServers AssignedPresenceUsers CalledPartyTracing "
	"CiscoCloudOnboarding PhoneActivationCode UnassignedDevice UnassignedPresenceServers "
	"UnassignedPresenceUsers GatewayEndpointDigitalAccessBri GatewayEndpointDigitalAccessT1 "
	"GatewaySccpEndpoints Vg224 AppServerInfo CcdFeatureConfig CcdRequestingService "
	"CredentialPolicyDefault DeviceProfileOptions EmccFeatureConfig EnterprisePhoneConfig "
	"FallbackFeatureConfig FixedMohAudioSource HandoffConfiguration HttpProfile IlsConfig "
	"ImeFeatureConfig ImeLearnedRoutes InterClusterServiceProfile Mobility "
	"LdapSystem LineOptions MobileVoiceAccess PageLayoutPreferences "
	"PhoneOptions PhoneTypeDisplayInstance SNMPCommunityString SNMPMIB2List SNMPUser "
	"SecureConfig SipProfileOptions SmartLicenseStatus SoftKeySet SyslogConfiguration "
	"TransPatternOptions TransportSettings ";

static void run(struct axl_request *request)
{
	struct axl_work w = { .request = request, .admin = request->call->admin };

	admin_warn(w.admin, "Rehome does not model %s", (const char *)request->subject);
	axl_warn_of_import(&w, "%");
	axl_finish(&w, *request->name == 'g' ? axl_not_found(request, request->subject) : 0);
}

static const struct axl_operation *find(struct axl_request *request)
{
	static const struct axl_operation operation = { .run = run };
	const size_t n = !strncmp(request->name, "list", 4) ? 4
			 : strncmp(request->name, "get", 3) ? 0
							    : 3;
	char word[100];

	request->subject = request->name + n;
	snprintf(word, sizeof(word), " %.90s ", request->name + n);
	return n && strstr(types, word) ? &operation : NULL;
}

const struct axl_family axl_absent_family = { .find = find };
