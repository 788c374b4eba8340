"""Resumes a released class, and compares it with what the release showed.

usage: classroom.py, in a directory that has lesson.lua and the contents of class.tar.xz
"""
import http.client
import json
import os
import signal
import subprocess
from pathlib import Path
from urllib.parse import urlsplit

# The store fixes the port, so each process uses its own address.
ADDRESS = f"127.{192 + (os.getpid() >> 16)}.{os.getpid() >> 8 & 255}.{os.getpid() & 255}"
LINKS = Path("links.txt").read_text(encoding="utf-8").splitlines()
STUDENTS, TEACHER = (urlsplit(line.split()[1]) for line in LINKS)


def ask(token: str, path: str, body: object = None) -> http.client.HTTPResponse:
    connection = http.client.HTTPConnection(ADDRESS, TEACHER.port, timeout=60)
    connection.request("POST" if body else "GET", path, json.dumps(body) if body else None,
                       {"X-Rehome-Token": token})
    return connection.getresponse()


def check() -> None:
    released = json.loads(Path("state.json").read_bytes())
    state = json.load(ask(TEACHER.fragment, "/state"))
    for key in "code", "closed":
        assert state[key] == released[key], (key, state[key])
    for key in "students", "questions", "answers":  # rows may gain columns
        assert [row[:len(released[key][0])] for row in state[key]] == released[key], state[key]
    grades = ask(TEACHER.fragment, "/grades.csv").read()
    rows = zip(grades.split(b"\r\n"), Path("grades.csv").read_bytes().split(b"\r\n"), strict=True)
    assert all(row == old or row.startswith(old + b",") for row, old in rows), grades

    # The third student has answered only the first question, and continues with the second.
    student, _, secret = released["students"][2][:3]
    events = ask(secret, "/events")
    assert any(b'"asks":' in line for line in events), "the lesson did not resume"
    assert json.load(ask(secret, "/answer", {"answer": "2"}))["status"] == 0
    answers = json.load(ask(TEACHER.fragment, "/state"))["answers"]
    assert [student, 2, "b", 100] in (row[:4] for row in answers), answers


def main() -> None:
    # The default memory limit is too low for the sanitizers.
    command = ["rehome", "class", "./lesson.lua", "--listen", ADDRESS, "--memory", "8000"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            assert server.stdout
            for line in LINKS:
                link = server.stdout.readline().rstrip()
                assert link == line.replace(str(STUDENTS.hostname), ADDRESS), link
            check()
        finally:
            server.send_signal(signal.SIGINT)
            server.communicate()


if __name__ == "__main__":
    main()
