"""Checks that answers to the built-in lessons of a release count for today's questions.

usage: lessons.py, in a directory that has questions.json and the contents of class.tar.xz
"""
import csv
import io
import json
import signal
import sqlite3
import subprocess
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import ProxyHandler, Request, build_opener

QUESTIONS = json.loads(Path("questions.json").read_bytes())
GRADED = [question for question, _, _ in QUESTIONS if question[5:] != ["setting"]]


def fill_store() -> list[tuple[str, str]]:
    """Student 1 answers everything correctly, student 2 wrongly. Returns names and secrets."""
    db = sqlite3.connect("rehome-class.db")
    db.execute("DELETE FROM answer")
    for question, clause, solution in QUESTIONS:
        text = json.dumps(question, separators=(",", ":"))
        row = db.execute("INSERT INTO question(id, lesson, clause, solution) VALUES (?, ?, ?, ?)",
                         (text, question[0].removesuffix(".lua"), clause, solution)).lastrowid
        solution = solution or "a"  # a setting has none
        wrong = solution[::-1] if question[3] else "b" if solution == "a" else "a"
        db.executemany("INSERT INTO answer VALUES (?, ?, ?)", [(1, row, solution), (2, row, wrong)])
    db.commit()
    students = db.execute("SELECT name, secret FROM student ORDER BY id LIMIT 2").fetchall()
    db.close()
    return students


def check(link: str, students: list[tuple[str, str]]) -> None:
    teacher = urlsplit(link)

    def get(token: str, path: str) -> str:
        request = Request(f"http://{teacher.netloc}{path}", headers={"X-Rehome-Token": token})
        with build_opener(ProxyHandler({})).open(request) as response:
            return str(response.read().decode("utf-8-sig"))

    rows = list(csv.DictReader(io.StringIO(get(teacher.fragment, "/grades.csv"))))
    for (name, secret), points in zip(students, (100, 0)):
        own = [row for row in rows if row["name"].lstrip("'") == name]
        assert len(own) == len(QUESTIONS), (name, len(own))
        assert all(row["given"] for row in own), own
        assert [int(row["points"]) for row in own if row["points"]] == [points] * len(GRADED), own
        for lesson in json.loads(get(secret, "/lessons"))["lessons"]:
            count = sum(question[0] == lesson["name"] + ".lua" for question in GRADED)
            assert lesson["points"] == (count * points if count else None), lesson


def main() -> None:
    students = fill_store()
    # The default memory limit is too low for the sanitizers.
    command = ["rehome", "class", "--port", "0", "--memory", "8000"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            assert server.stdout
            server.stdout.readline()
            check(server.stdout.readline().split()[1], students)
        finally:
            server.send_signal(signal.SIGINT)
            server.communicate()


if __name__ == "__main__":
    main()
