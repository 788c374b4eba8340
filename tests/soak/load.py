"""The load of scripts/soak: a JTAPI application and several instances of sipp."""
from __future__ import annotations

import json
import os
import select
import shlex
import socket
import subprocess
from collections import Counter
from pathlib import Path
from typing import Any

import rehome

HERE = Path(__file__).resolve().parent
JAR = Path(os.environ["REHOME_BUILD"], "jtapi.jar")
PATIENCE_S = 120


class Failure(Exception):
    """The soak cannot continue."""


class Jtapi:
    """Runs Load.java. It exits when its input closes, so it cannot outlive this process."""

    def __init__(self, cluster: rehome.Cluster, work: Path) -> None:
        subprocess.run(["javac", "-cp", JAR, "-d", work, HERE / "Load.java"], check=True)
        # The bridge divides these by the speed.
        (work / "jtapi.ini").write_text("CtiRequestTimeout=300\nProviderRetryInterval=5\n")
        with open(work / "java.log", "w") as log:
            self.process = subprocess.Popen(
                ["java", "-Xmx128m", "-XX:+UseSerialGC", "-XX:MarkSweepAlwaysCompactCount=1",
                 "-XX:TieredStopAtLevel=1", f"-Drehome.cluster={cluster.name}", "-cp", f"{JAR}:.",
                 "Load", "roaming", "ccm1,ccm2,ccm3", "steady", "ccm4,ccm1"],
                cwd=work, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, bufsize=0,
                start_new_session=True)

    def ask(self, command: str) -> dict[str, Any]:
        assert self.process.stdin and self.process.stdout
        try:
            self.process.stdin.write(f"{command}\n".encode())
            if not select.select([self.process.stdout], [], [], PATIENCE_S)[0]:
                raise Failure("the JTAPI application does not answer")
            return dict(json.loads(self.process.stdout.readline()))
        except (BrokenPipeError, ValueError):
            raise Failure("the JTAPI application has ended") from None

    def bridge(self) -> int:
        """Returns the process ID of the JVM's only child."""
        for stat in Path("/proc").glob("[0-9]*/stat"):
            try:
                if stat.read_text().rpartition(")")[2].split()[1] == str(self.process.pid):
                    return int(stat.parent.name)
            except OSError:
                continue  # the process has exited meanwhile
        raise Failure("the bridge has ended")

    def close(self) -> None:
        try:
            self.process.communicate(timeout=10)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()


class Sipp:
    """Runs sipp as programs of the cluster, which stops them when it shuts down."""

    def __init__(self, cluster: rehome.Cluster, work: Path) -> None:
        self._cluster, self._work = cluster, work
        self._network = cluster.status()["address"]
        self._statistics: list[tuple[str, Path]] = []
        self._callers: list[tuple[str, int]] = []
        for name in "uac", "uas":
            # A simulated phone stays in a preserved call while the peer's RTP port is open,
            # so name a closed one.
            text = subprocess.run(["sipp", "-sd", name], capture_output=True, text=True).stdout
            (work / f"{name}.xml").write_text(text.replace("[media_port]", "39998"))
        self._start("trunk calls to sipp", 90, 5060, "-sf uas.xml")
        # One call at a time, because a phone that is ringing does not answer another by itself.
        for node, number in (1, 3200), (2, 4002), (4, 2010):
            self._callers.append(self._start(
                f"trunk calls to ccm{node}", 90, 5071 + len(self._callers),
                f"{self._network}.{node} -sf uac.xml -s {number} -d 300 -r 1 -l 1"))
        scenario = shlex.quote(str(HERE.parent / "interop/sipp/register.xml"))
        # The first outside phone also registers with a standby.
        for number, node in (1300, 1), (1300, 2), (2300, 2), (3300, 3):
            self._start("SIP registrations", 90 + number // 1000, 5070 + node,
                        f"{self._network}.{node} -sf {scenario} -s {number} -au {number} "
                        f"-ap {number} -r 1 -rp 2s -l 5")

    def toggle_calls(self) -> None:
        """Pauses or resumes the trunk calls. Registrations continue."""
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as control:
            for address in self._callers:
                control.sendto(b"p", address)

    def completed(self) -> Counter[str]:
        counts: Counter[str] = Counter()
        for label, file in self._statistics:
            rows = file.read_text().split("\n")[:-1] if file.exists() else []
            counts[label] += 0 if len(rows) < 2 else int(
                rows[-1].split(";")[rows[0].split(";").index("SuccessfulCall(C)")])
        return counts

    def _start(self, label: str, host: int, port: int, arguments: str) -> tuple[str, int]:
        """Returns the address of its control socket."""
        name, ip = f"sipp{len(self._statistics)}", f"{self._network}.{host}"
        self._statistics.append((label, self._work / f"{name}.csv"))
        self._cluster.run(
            "spawn", name,
            f"exec sipp {arguments} -i {ip} -bind_local -p {port} -mi {ip} -ci {ip} "
            f"-cp {port + 1000} -mp {4 * port} -nostdin -aa -recv_timeout 5s -watchdog_interval 0 "
            f"-timer_resol 50 -trace_stat -fd 1 -stf {name}.csv >/dev/null 2>{name}.log",
            directory=self._work)
        return ip, port + 1000
