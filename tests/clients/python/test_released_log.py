"""The conformance kit reads all of a released log, and can compare it with its own."""
import html
import re
import subprocess

import pytest


def facts(flow: str) -> list[str]:
    """Returns the steps, events, fields, times and exceptions of a flow in a log."""
    found = []
    for line in re.sub(r",\n +", ", ", flow).splitlines():
        keyword, _, text = line.partition(" ")
        if keyword == "all":
            # A log marks the return to the first call; the page numbers only the other calls.
            found += [e.removeprefix("#1 ") for e in text.split(", ") if e != "nothing"]
        elif keyword in ("state", "times"):
            found += text.split()
        elif keyword not in ("", "checksum"):
            found.append(line)
    return found


def shown(section: str) -> str:
    """Returns the last cell of each row, which is the log's column or is common to both logs."""
    return " ".join(html.unescape(re.sub("<[^>]*>", "", row.rpartition("<td")[2].partition(">")[2]))
                    for row in section.splitlines()) + " "


@pytest.mark.parametrize("release", ["7db930c9", "d26bb8d2", "fdede43e"])
def test_the_conformance_kit_reads_a_released_log(release, root, build, tmp_path):
    kit = build / "rehome-conformance.jar"
    if not kit.exists():
        pytest.skip("no rehome-conformance.jar; scripts/setup --tests installs a JDK")
    log = root / "tests/compat" / release / "conformance.log"
    command = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", kit,
               "compare", log, "--html", "page.html"]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    # Status 1 means that a flow differs, which a corrected result can cause.
    assert result.returncode in (0, 1), result.stdout + result.stderr
    page = (tmp_path / "page.html").read_text(encoding="utf-8")
    sections = dict(re.findall("<summary>(.*?)</summary>(.*?)</details>", page, re.DOTALL))
    flows = log.read_text(encoding="utf-8").split("\nflow ")[1:]
    assert flows, f"{log} has no flow"
    for flow in flows:
        name, _, body = flow.partition("\n")
        assert name in sections, f"{name} was not compared:\n{result.stdout}"
        cells = shown(sections[name])
        lost = [f for f in facts(body) if not re.search(rf"(?<!#\d) {re.escape(f)} ", cells)]
        assert not lost, (name, lost)
