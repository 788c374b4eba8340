"""For scripts/check-image: uses the console at REHOME_CONSOLE in Chromium.

usage: browse_console.py BROWSER DIRECTORY [SCREENSHOT.png]

It kills ccm1's CallManager, and downloads the recorded scenario to DIRECTORY.
"""
import base64
import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

OPTIONS = """--headless --no-sandbox --disable-gpu --disable-quic --no-first-run --disable-sync
    --disable-background-networking --disable-component-update --remote-debugging-pipe
    --ignore-certificate-errors --window-size=1366,768""".split()


def main(program: str, directory: str, screenshot: str = "") -> None:
    signal.alarm(120)
    browser = subprocess.Popen(
        ["sh", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >&2', "-", program, *OPTIONS,
         f"--user-data-dir={directory}/profile"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    session: dict[str, str] = {}

    def call(method: str, **params: Any) -> Any:
        assert browser.stdin and browser.stdout
        request = {"id": 1, "method": method, "params": params, **session}
        browser.stdin.write(json.dumps(request).encode() + b"\0")
        browser.stdin.flush()
        while True:
            text = bytearray()
            while (byte := browser.stdout.read(1)) not in (b"\0", b""):
                text += byte
            if "id" in (message := json.loads(text)):
                return message["result"]

    def wait_for(script: str) -> None:
        print("waiting for", script, flush=True)
        while not call("Runtime.evaluate", expression=script)["result"].get("value"):
            time.sleep(0.1)

    def click(selector: str, text: str) -> None:
        wait_for(f"[...document.querySelectorAll('{selector}')]"
                 f".find(e => e.textContent.includes('{text}')).click() ?? true")

    call("Browser.setDownloadBehavior", behavior="allow", downloadPath=directory)
    target = call("Target.createTarget", url=os.environ["REHOME_CONSOLE"])
    session.update(call("Target.attachToTarget", flatten=True, **target))
    click("[data-program=\"ccm1:callmanager\"]", "")
    click("#menu button", "Kill")
    click("#inspect", "")
    click("#tab-session", "")
    wait_for("document.getElementById('session').textContent.includes('c:kill')")
    click("#save button", "Save scenario")
    saved = Path(directory, "my-session.lua")
    while not saved.exists() or 'c:kill("ccm1:callmanager")' not in saved.read_text():
        time.sleep(0.1)
    if screenshot:
        Path(screenshot).write_bytes(base64.b64decode(call("Page.captureScreenshot")["data"]))
    browser.communicate()


if __name__ == "__main__":
    main(*sys.argv[1:])
