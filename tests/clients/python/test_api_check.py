"""tests/compat/api.py, which scripts/abi runs, reports breaks that are planted in the jar."""
import subprocess
import sys
import zipfile

import pytest

# In classes of javax.telephony: a constant's value, a method's name, a parameter's type, a field.
EDITS = {
    "Connection": (b"\3\0\0\0\x32", b"\3\0\0\0\x63"),
    "JtapiPeer": (b"getServices", b"getServicez"),
    "JtapiPeerFactory": (b"(Ljava/lang/String;)Ljavax", b"(Ljava/lang/Object;)Ljavax"),
    "events/ProvShutdownEv": (b"\0\2ID", b"\0\2Id"),
}


def plant_breaks(jar, broken):
    with zipfile.ZipFile(jar) as old, zipfile.ZipFile(broken, "w") as new:
        for name in set(old.namelist()) - {"CiscoJtapiVersion.class"}:
            edit = EDITS.get(name.removeprefix("javax/telephony/").removesuffix(".class"))
            new.writestr(name, old.read(name).replace(*edit) if edit else old.read(name))


def test_breaks_of_the_jar_are_reported(root, build, tmp_path):
    jar = build / "jtapi.jar"
    if not jar.exists():
        pytest.skip("no jtapi.jar; scripts/setup --tests installs a JDK")
    api = [sys.executable, "-S", root / "tests/compat/api.py", "java"]
    listing = tmp_path / "java.api"
    listing.write_bytes(subprocess.run([*api, jar], capture_output=True, check=True).stdout)
    plant_breaks(jar, tmp_path / "broken.jar")

    result = subprocess.run([*api, tmp_path / "broken.jar", listing],
                            capture_output=True, text=True, check=False)
    assert result.returncode == 1
    assert result.stdout.splitlines() == [
        "removed: CiscoJtapiVersion",
        "removed or changed: javax/telephony/Connection: static final ALERTING I = 50",
        "removed or changed: javax/telephony/JtapiPeer: getServices ()[Ljava/lang/String;",
        "removed or changed: javax/telephony/JtapiPeerFactory: static getJtapiPeer "
        "(Ljava/lang/String;)Ljavax/telephony/JtapiPeer; throws "
        "javax/telephony/JtapiPeerUnavailableException",
        "removed or changed: javax/telephony/events/ProvShutdownEv: static final ID I = 114",
    ]
