"""zeep provisions a phone and its user, copies and edits what it gets, and removes them."""
from typing import Any

from zeep.exceptions import Fault
from zeep.helpers import serialize_object

from axl_client import axl

PHONE, COPY = "SEP00000000AA01", "SEP00000000AA02"
NUMBER = {"pattern": "7001", "routePartitionName": None}


def without_uuids(value: Any) -> Any:
    if isinstance(value, dict):
        return {k: without_uuids(v) for k, v in value.items() if k not in ("uuid", "ctiid")}
    return [without_uuids(v) for v in value] if isinstance(value, list) else value


def get_phone(name: str) -> Any:
    return axl.getPhone(name=name)["return"].phone


axl.addLine({**NUMBER, "usage": "Device"})
axl.addPhone({
    "name": PHONE, "product": "Cisco 8845", "class": "Phone", "protocol": "SIP",
    "protocolSide": "User", "devicePoolName": "Default", "locationName": "Hub_None",
    "commonPhoneConfigName": "Standard Common Phone Profile", "useTrustedRelayPoint": "Default",
    "phoneTemplateName": "Standard 8845 SIP", "builtInBridgeStatus": "On",
    "packetCaptureMode": "None", "certificateOperation": "No Pending Operation",
    "deviceMobilityMode": "Default", "servicesUrl": "http://example.com/?a=1&b=2",
    "lines": {"line": [{"index": 1, "label": "Ann", "dirn": NUMBER}]},
    "speeddials": {"speeddial": [{"index": 1, "dirn": "1001", "label": "Desk"}]},
})
axl.addUser({
    "userid": "ann", "lastName": "Example", "presenceGroupName": "Standard Presence group",
    "associatedDevices": {"device": [PHONE]}, "primaryExtension": NUMBER,
    "associatedGroups": {"userGroup": [{"name": "Standard CCM End Users"}]},
})
user = axl.getUser(userid="ann")["return"].user
assert (user.associatedDevices.device, user.primaryExtension.pattern) == ([PHONE], "7001"), user

phone = get_phone(PHONE)
phone.name = COPY
axl.addPhone(phone)
original, copy = (without_uuids(serialize_object(get_phone(n))) for n in (PHONE, COPY))
assert [k for k in original if original[k] != copy[k]] == ["name", "currentConfig"], copy

lines = get_phone(PHONE).lines
lines.line[0].display = "Ann Example"
axl.updatePhone(name=PHONE, lines=lines, ownerUserName="ann")
phone = get_phone(PHONE)
assert (phone.lines.line[0].label, phone.lines.line[0].display) == ("Ann", "Ann Example"), phone
assert phone.ownerUserName._value_1 == "ann", phone

axl.removeUser(userid="ann")
axl.removeLine(**NUMBER)
for name in (PHONE, COPY):
    axl.removePhone(name=name)
try:
    get_phone(PHONE)
    raise AssertionError("the phone still exists")
except Fault as fault:
    assert fault.message == f"Item not valid: The specified {PHONE} was not found", fault
