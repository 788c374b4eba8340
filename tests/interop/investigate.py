"""SSH and log collection, with OpenSSH, paramiko and zeep. The argument selects the check."""

import json
import logging
import os
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import time

import paramiko
import requests
import zeep

USER, PASSWORD = os.environ["AXL_USERNAME"], os.environ["AXL_PASSWORD"]
PORT = int(os.environ["CUCM_SSH_PORT"])
FOLDER = pathlib.Path(os.environ["REHOME_SSH_CONFIG"]).parent
TRACES = "cm/trace/ccm/sdl"
logging.getLogger("paramiko").addHandler(logging.NullHandler())


def rehome(*words):
    return subprocess.run([os.environ["REHOME"], *words], check=True, stdout=subprocess.PIPE,
                          text=True).stdout


def address(node):
    return json.loads(rehome("env", node, "--json"))["CUCM_ADDRESS"]


CCM1, CCM2 = address("ccm1"), address("ccm2")


def raises(error, function, *arguments):
    try:
        function(*arguments)
    except error as raised:
        return raised
    raise AssertionError(f"{function} did not raise {error}")


def connect(host, user=USER, password=PASSWORD):
    """Accepts only the host keys that the cluster has published."""
    client = paramiko.SSHClient()
    client.load_system_host_keys(str(FOLDER / "known_hosts"))
    client.connect(host, PORT, user, password, allow_agent=False, look_for_keys=False,
                   banner_timeout=600, auth_timeout=600)
    return client


def execute(client, command):
    _, output, errors = client.exec_command(command)
    return output.read().decode() + errors.read().decode(), output.channel.recv_exit_status()


def until_prompt(shell):
    text = b""
    while not text.endswith(b"admin:"):
        received = shell.recv(65536)
        assert received, text
        text += received
    return text.decode()


def drain(connection):
    try:
        while connection.recv(65536):
            pass
    except ConnectionResetError:
        pass


def openssh():
    """The cluster's configuration file is all that the client needs."""
    with tempfile.TemporaryDirectory() as scratch:
        askpass = pathlib.Path(scratch, "askpass")
        askpass.write_text('#!/bin/sh\necho "$AXL_PASSWORD"\n')
        askpass.chmod(0o700)

        def run(program, *words, typed="", password=PASSWORD):
            variables = {"SSH_ASKPASS": str(askpass), "SSH_ASKPASS_REQUIRE": "force",
                         "AXL_PASSWORD": password}
            return subprocess.run([program, "-F", str(FOLDER / "config"), "-o",
                                   "StrictHostKeyChecking=yes", *words], input=typed, text=True,
                                  capture_output=True, env={**os.environ, **variables})

        done = run("ssh", "-o", "PreferredAuthentications=keyboard-interactive", "ccm2",
                   f"file view activelog {TRACES} recent")
        assert done.returncode == 0 and "HostName: ccm2" in done.stdout, done
        done = run("ssh", "-tt", "ccm1", typed="show network cluster\nkill ccm1\nexit\n")
        assert done.returncode == 0 and CCM2 in done.stdout and "No valid" in done.stdout, done
        done = run("ssh", "-T", "-o", "PreferredAuthentications=password", "-o",
                   "HostKeyAlgorithms=rsa-sha2-256", CCM1, typed="id\nshow version active")
        assert done.returncode == 2 and "Version" in done.stdout and "No valid" in done.stderr, done

        for refused, why in [(["ssh", "-W", f"{CCM1}:8443", "ccm1"], "open failed"),
                             (["ssh", "-o", "ExitOnForwardFailure=yes", "-NR", f"1234:{CCM1}:8443",
                               "ccm1"], "forwarding failed"),
                             (["sftp", "ccm1"], "subsystem request failed"),
                             (["scp", "-O", "ccm1:cluster.db", scratch], "No valid command")]:
            done = run(*refused)
            assert done.returncode and why in done.stderr, done
        done = run("ssh", "ccm1", "show status", password="wrong")
        assert done.returncode == 255 and "password is wrong" in done.stderr, done


def outage():
    """A node refuses while it is down. Afterwards it has the same key, and its earlier trace."""
    lost = connect(CCM1).invoke_shell()
    until_prompt(lost)
    rehome("kill", "ccm1")
    assert lost.recv(100) == b""
    raises(paramiko.ssh_exception.NoValidConnectionsError, connect, CCM1)

    other = connect(CCM2)
    shell = other.invoke_shell()
    until_prompt(shell)
    while True:
        shell.send("file view activelog syslog/CiscoSyslog\n")
        if "SDLLinkOOS" in until_prompt(shell):
            break
        time.sleep(0.05)

    other.close()  # or the start time would not be skipped
    rehome("start", "ccm1")
    client = connect(CCM1)
    listed, status = execute(client, f"file list activelog {TRACES} detail")
    sizes = {name: int(size.replace(",", ""))
             for size, name in re.findall(r"(\S+)  (SDL\S+)", listed)}
    assert status == 0 and list(sizes) == ["SDL001_100_000001.txt", "SDL001_100_000002.txt"], listed
    trace, _ = execute(client, f"file view activelog {TRACES}/SDL001_100_000001.txt")
    assert len(trace.encode()) == sizes["SDL001_100_000001.txt"] and "StationRegister" in trace

    session = requests.Session()
    session.auth = (USER, PASSWORD)

    def service(path):
        return zeep.Client(f"https://{CCM1}:8443{path}?wsdl",
                           transport=zeep.Transport(session=session)).service

    logs = service("/logcollectionservice2/services/LogCollectionPortTypeService")
    assert [node.name for node in logs.listNodeServiceLogs({})] == ["ccm1", "ccm2"]
    criteria = {"ServiceLogs": {"item": ["Cisco CallManager"]}, "RelText": "Hours", "RelTime": 1}
    first = logs.selectLogFiles(criteria).Node.ServiceList.ServiceLogs[0].SetOfFiles.File[0]
    assert int(first.filesize) == len(trace.encode())
    # zeep strips the last newline.
    assert len(logs.GetOneFile(first.absolutepath)) == int(first.filesize) - 1
    download = service("/logcollectionservice/services/DimeGetFileService")
    fault = raises(zeep.exceptions.Fault, download.GetOneFile, "/var/log/active/../cluster.db")
    assert "File not found" in fault.message
    rehome("restart", "ccm1:management")  # shuts down gracefully with an open session


def guards():
    """Clients that have not logged in are limited in number, input and guesses."""
    user = connect(CCM1)
    idle = [socket.create_connection((CCM1, PORT)) for _ in range(17)]
    drain(idle[0])
    assert execute(connect(CCM1), "show status")[1] == 0
    assert all(execute(user, "show status")[1] == 0 for _ in range(12))

    def stranger():
        transport = paramiko.Transport((CCM1, PORT))
        transport.start_client()
        return transport

    noisy = stranger()
    try:
        for _ in range(5):
            noisy.send_ignore(30000)
    except (OSError, EOFError):
        pass
    noisy.join()

    rehome("admin", "add", "applicationuser", "monitor", "--password", "secret")
    raises(paramiko.AuthenticationException, connect, CCM1, "monitor", "secret")
    rehome("admin", "add", "membership", "monitor", "Standard CCM Server Monitoring")
    connect(CCM1, "monitor", "secret").close()
    guessing = stranger()
    for _ in range(3):
        raises(paramiko.AuthenticationException, guessing.auth_password, "monitor", "guess")
    guessing.join()
    for _ in range(2):
        raises(paramiko.AuthenticationException, connect, CCM1, "monitor", "guess")
    throttled = stranger()
    raises(paramiko.AuthenticationException, throttled.auth_password, "monitor", "secret")
    assert b"Too many logins" in throttled.get_banner()


{"openssh": openssh, "outage": outage, "guards": guards}[sys.argv[1]]()
