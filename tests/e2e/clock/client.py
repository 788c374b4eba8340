"""An application that asks server.py in three ways, each with a timeout."""

import asyncio
import http.client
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
time.sleep(999)
