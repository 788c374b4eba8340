"""An application that waits for server.py in four ways, each with a timeout, and then only logs."""

import asyncio
import http.client
import socket
import sqlite3
import sys
import time

PORT = int(sys.argv[1])
TIMEOUT = 20


async def ask(opening):
    reader, writer = await opening
    writer.write(b"question")
    answer = await asyncio.wait_for(reader.read(), TIMEOUT)
    writer.close()
    return answer.split()[-1].decode()


web = http.client.HTTPConnection("127.0.0.1", PORT, timeout=TIMEOUT)
web.request("GET", "/")
print("http:", web.getresponse().read().decode())
print("event loop:", asyncio.run(ask(asyncio.open_connection("127.0.0.1", PORT))))
print("unix:", asyncio.run(ask(asyncio.open_unix_connection("server.sock"))))
sqlite3.connect("shared.db", timeout=TIMEOUT).execute("BEGIN EXCLUSIVE")
print("database: free")
log = socket.create_connection(("127.0.0.1", PORT), timeout=TIMEOUT)
while True:
    time.sleep(10)
    try:
        log.sendall(b"a line that expects no answer")
    except OSError:
        log = socket.create_connection(("127.0.0.1", PORT), timeout=TIMEOUT)
