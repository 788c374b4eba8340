"""A slow server outside the cluster, on TCP and on server.sock. It prints its port."""

import select
import socket
import time

tcp = socket.create_server(("127.0.0.1", 0))
unix = socket.create_server("server.sock", family=socket.AF_UNIX)
print(tcp.getsockname()[1], flush=True)
while True:
    ready, _, _ = select.select([tcp, unix], [], [])
    connection, _ = ready[0].accept()
    with connection:
        request = connection.recv(4096)
        time.sleep(0.1)
        connection.sendall(b"HTTP/1.0 200 OK\r\n\r\nwh")
        # Only a client that waits on this one socket is known to want more after a second.
        time.sleep(1.2 if request.startswith(b"GET") else 0.1)
        connection.sendall(b"ole")
