"""zeep provisions a trunk with its route and a third-party phone, and removes the route again."""
from typing import Any

from zeep.exceptions import Fault

from axl_client import axl


def destination(host: int, order: int) -> Any:
    return {"destination": [{"addressIpv4": f"127.c.0.{host}", "port": 5060, "sortOrder": order}]}


def pattern_destination() -> Any:
    found = axl.getRoutePattern(pattern="9.!", routePartitionName=None)
    return found["return"].routePattern.destination


profile = axl.getSipProfile(name="Standard SIP Profile")["return"].sipProfile
assert profile.enableOutboundOptionsPing == "false", profile
axl.addSipTrunkSecurityProfile({
    "name": "Carrier", "securityMode": "Non Secure", "incomingTransport": "TCP+UDP",
    "outgoingTransport": "UDP", "incomingPort": 5060,
    "sipV150OutboundSdpOfferFiltering": "Use Default Filter",
})
axl.addSipTrunk({
    "name": "carrier", "product": "SIP Trunk", "class": "Trunk", "protocol": "SIP",
    "protocolSide": "Network", "devicePoolName": "devices", "locationName": "Hub_None",
    "securityProfileName": "Carrier", "sipProfileName": "Standard SIP Profile",
    "presenceGroupName": "Standard Presence group", "prefixDn": "7",
    "sigDigits": {"_value_1": 4, "enable": "true"},
    "callingAndCalledPartyInfoFormat": "Deliver DN only in connected party",
    "destinations": destination(90, 1),
})
axl.updateSipTrunk(name="carrier", addDestinations=destination(91, 2))
axl.updateSipTrunk(name="carrier", addDestinations=destination(92, 3),
                   removeDestinations=destination(90, 1))
trunk = axl.getSipTrunk(name="carrier")["return"].sipTrunk
addresses = [d.addressIpv4 for d in trunk.destinations.destination]
assert addresses == ["127.c.0.91", "127.c.0.92"], trunk
assert (trunk.sigDigits._value_1, trunk.prefixDn) == (4, "7"), trunk

axl.addRouteGroup({"name": "Carriers", "distributionAlgorithm": "Top Down", "members": {
    "member": [{"deviceSelectionOrder": 1, "deviceName": "carrier", "port": 0}]}})
axl.addRouteList({
    "name": "PSTN", "callManagerGroupName": "devices", "routeListEnabled": "true",
    "members": {"member": [{"routeGroupName": "Carriers", "selectionOrder": 1,
                            "useFullyQualifiedCallingPartyNumber": "Default"}]},
})
axl.addRoutePattern({
    "pattern": "9.!", "routePartitionName": None, "blockEnable": "false",
    "useCallingPartyPhoneMask": "Default", "networkLocation": "OffNet",
    "destination": {"routeListName": "PSTN"},
})
axl.updateRouteList(name="PSTN", newName="Outside")
assert pattern_destination().routeListName._value_1 == "Outside"
lists = axl.listRouteList({"name": "%"}, {"name": ""})["return"].routeList
assert [item.name for item in lists] == ["Outside"], lists
assert axl.listHuntList({"name": "%"}, {"name": ""})["return"] is None
try:
    axl.removeRouteGroup(name="Carriers")
    raise AssertionError("a route group in use was removed")
except Fault as fault:
    assert "route list 'Outside'" in fault.message, fault
axl.updateRoutePattern(pattern="9.!", routePartitionName=None,
                       destination={"gatewayName": "carrier"})
assert pattern_destination().gatewayName._value_1 == "carrier"
axl.removeRouteList(name="Outside")
axl.removeRouteGroup(name="Carriers")
axl.removeRoutePattern(pattern="9.!", routePartitionName=None)

axl.addUser({"userid": "bob", "lastName": "Example", "digestCredentials": "s3cret",
             "presenceGroupName": "Standard Presence group"})
axl.addPhone({
    "name": "SEP00000000BB01", "product": "Third-party SIP Device (Basic)", "class": "Phone",
    "protocol": "SIP", "protocolSide": "User", "devicePoolName": "devices",
    "locationName": "Hub_None", "commonPhoneConfigName": "Standard Common Phone Profile",
    "useTrustedRelayPoint": "Default", "phoneTemplateName": "Third-party SIP Device (Basic)",
    "securityProfileName": "Third-party SIP Device Basic - Standard SIP Non-Secure Profile",
    "builtInBridgeStatus": "Default", "packetCaptureMode": "None", "digestUser": "bob",
    "certificateOperation": "No Pending Operation", "deviceMobilityMode": "Default",
    "lines": {"line": [{"index": 1, "dirn": {"pattern": "7002", "routePartitionName": None}}]},
})
assert axl.getPhone(name="SEP00000000BB01")["return"].phone.digestUser == "bob"
assert axl.getUser(userid="bob")["return"].user.associatedDevices is None
