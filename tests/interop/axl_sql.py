"""zeep runs SQL and listChange, and the responses are valid in every version of the schema."""
import os
import subprocess

from lxml import etree

from axl_client import URL, axl, session

SCHEMAS = os.environ["AXL_SCHEMAS"]
PHONE = "SEP000000000002"
REQUESTS = {
    "executeSQLQuery": "<sql>select *, 1 + 1 from device</sql>",
    "executeSQLUpdate": "<sql>update device set description = newid()</sql>",
    "listChange": "",
    "getCCMVersion": "",
    "getOSVersion": "",
    "doAuthenticateUser": "<userid>ivr</userid><password>ivr</password>",
    "doDeviceReset": "<deviceName>CTIP_6001</deviceName><isHardReset>t</isHardReset>",
    "applyLine": "<pattern>6002</pattern>",
}


def use_zeep() -> None:
    queue = axl.listChange().queueInfo
    subprocess.run([os.environ["REHOME"], "admin", "change", "phone", PHONE,
                    "--description", "Lobby"], check=True)
    start = {"queueId": queue.queueId, "_value_1": queue.nextStartChangeId}
    [change] = axl.listChange(start).changes.change
    assert (change.type, change.action) == ("Phone", "u"), change
    assert change.changedTags.changedTag[0]._value_1 == "Lobby", change

    [row] = axl.executeSQLQuery(f"select pkid, fkenduser from device where name = '{PHONE}'")[
        "return"]["row"]
    assert [(c.tag, c.text) for c in row] == [
        ("pkid", change.uuid.strip("{}").lower()), ("fkenduser", None)]
    assert axl.resetPhone(uuid=change.uuid)["return"] == change.uuid


def response_schema(version: str) -> etree.XMLSchema:
    """Compiles only the definitions that the responses use; the whole schema takes a second."""
    root = etree.parse(f"{SCHEMAS}/{version}/AXLSoap.xsd").getroot()
    unused = {}
    for definition in root.iterfind("*[@name]"):
        unused.setdefault(definition.get("name"), []).append(definition)
    needed = [f"{name}Response" for name in REQUESTS]
    while needed:
        for definition in unused.pop(needed.pop(), []):
            references = definition.xpath(".//@type|.//@base|.//@ref|.//@itemType|.//@memberTypes")
            needed += [name.split(":")[-1] for name in " ".join(references).split()]
    for definitions in unused.values():
        for definition in definitions:
            definition.clear()
            root.remove(definition)
    return etree.XMLSchema(root)


def validate(version: str) -> None:
    schema = response_schema(version)
    for name, content in REQUESTS.items():
        response = session.post(URL, headers={"Content-Type": "text/xml"}, data=(
            '<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>'
            f'<a:{name} xmlns:a="http://www.cisco.com/AXL/API/{version}">{content}</a:{name}>'
            "</s:Body></s:Envelope>"))
        assert response.ok, response.text
        schema.assertValid(etree.fromstring(response.content).find("{*}Body")[0])


use_zeep()
for schema_version in ("11.5", "12.0", "12.5", "14.0", "15.0"):
    validate(schema_version)
