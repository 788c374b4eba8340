"""A slow server outside the cluster, on TCP and on server.sock. It prints its port.

After an answer on server.sock, it keeps shared.db locked for a while.
"""

import select
import socket
import sqlite3
import time

tcp = socket.create_server(("127.0.0.1", 0))
unix = socket.create_server("server.sock", family=socket.AF_UNIX)
database = sqlite3.connect("shared.db", isolation_level=None)
print(tcp.getsockname()[1], flush=True)
while True:
    ready, _, _ = select.select([tcp, unix], [], [])
    connection, _ = ready[0].accept()
    with connection:
        connection.recv(4096)
        time.sleep(0.1)
        connection.sendall(b"HTTP/1.0 200 OK\r\n\r\nwh")
        time.sleep(1.2)
        if ready[0] is unix:
            database.execute("BEGIN EXCLUSIVE")
        connection.sendall(b"ole")
    if database.in_transaction:
        time.sleep(1.2)
        database.execute("COMMIT")
