"""The management server as an HTTPS client sees it. The argument selects the check."""

import base64
import concurrent.futures
import http.client
import json
import os
import socket
import ssl
import subprocess
import sys

TLS = ssl.create_default_context(cafile=os.environ["REHOME_CA_FILE"])
TLS.verify_flags |= ssl.VERIFY_X509_STRICT
LOGIN = f"{os.environ['AXL_USERNAME']}:{os.environ['AXL_PASSWORD']}"
HEADERS = {"Authorization": "Basic " + base64.b64encode(LOGIN.encode()).decode()}


def rehome(*words):
    return subprocess.run([os.environ["REHOME"], *words], check=True, stdout=subprocess.PIPE).stdout


def address(node):
    return json.loads(rehome("env", node, "--json"))["CUCM_ADDRESS"]


CCM1, CCM2 = address("ccm1"), address("ccm2")


def envelope(operation, content):
    return ('<e:Envelope xmlns:e="http://schemas.xmlsoap.org/soap/envelope/"><e:Body>'
            f'<n:{operation} xmlns:n="http://www.cisco.com/AXL/API/14.0">{content}</n:{operation}>'
            '</e:Body></e:Envelope>')


GET_PHONE = envelope("getPhone", "<name>SEP000000000001</name>")


def request(host, path="/axl/", body=GET_PHONE, headers=None, tls=TLS):
    connection = http.client.HTTPSConnection(host, 8443, context=tls)
    connection.request("POST" if body else "GET", path, body, {**HEADERS, **(headers or {})})
    response = connection.getresponse()
    response.text = response.read().decode()
    connection.close()
    return response


def connect(host, name=None):
    return TLS.wrap_socket(socket.create_connection((host, 8443)), server_hostname=name or host)


def is_refused(host):
    try:
        socket.create_connection((host, 8443)).close()
    except ConnectionRefusedError:
        return True
    return False


def faults():
    """It dies and freezes with its node, and its new certificate verifies too."""
    connect(CCM2, "ccm2").close()
    rehome("kill", "ccm2")
    assert is_refused(CCM2) and request(CCM1).status == 200
    rehome("start", "ccm2")
    rehome("kill", "ccm1:management")
    assert json.loads(rehome("env", "--json"))["CUCM_ADDRESS"] == CCM2
    rehome("start", "ccm1:management")
    assert request(CCM2).status == 200

    with connect(CCM2) as waiting:
        rehome("freeze", "ccm2")
        waiting.sendall(b"GET /axl/ HTTP/1.0\r\n\r\n")
        assert request(CCM1).status == 200
        waiting.setblocking(False)
        try:
            raise AssertionError(f"a frozen node answered: {waiting.recv(100)}")
        except ssl.SSLWantReadError:
            waiting.setblocking(True)
        rehome("thaw", "ccm2")
        assert b" 401 " in waiting.recv(100)

    add = envelope("addRoutePartition", "<routePartition><name>P</name></routePartition>")
    rehome("cut", "ccm1", "ccm2")
    assert "publisher" in request(CCM2, body=add).text
    rehome("heal", "ccm1", "ccm2")
    assert request(CCM2, body=add).status == 200
    rehome("lock-database")
    rehome("status")  # answered only after the program has read the fault
    assert request(CCM2).status >= 500


def guards():
    """Limits, foreign sites, and clients that stall or crowd."""
    foreign = request(CCM1, headers={"Origin": "https://example.com"})
    assert foreign.status == 403 and "other sites" in foreign.text
    assert request(CCM1, headers={"Origin": f"https://{CCM1}:8443"}).status == 200
    assert request(CCM1, headers={"Host": "example.com"}).status == 421
    assert request(CCM1, headers={"Host": "ccm1:8443"}).status == 200
    assert request(CCM1, headers={"Authorization": "Bearer x"}).status == 401
    assert request(CCM1, headers={"Content-Encoding": "gzip"}).status == 415
    assert request(CCM1, body="{}", headers={"Content-Type": "application/json"}).status == 415
    form = {"Content-Type": "multipart/form-data; boundary=b"}
    assert request(CCM1, "/ccmadmin/login", "--b", form).status == 415
    latin = request(CCM1, body=envelope("caf\xe9", "").encode("latin-1"),
                    headers={"Content-Type": 'Text/XML; Charset="ISO-8859-1"'})
    assert "caf\xe9" in latin.text and latin.headers["Content-Type"] == "text/xml; charset=utf-8"
    with connect(CCM1) as large:
        large.sendall(b"POST /axl/ HTTP/1.1\r\nHost: ccm1:8443\r\nContent-Length: 2097153\r\n\r\n")
        assert b" 413 " in large.recv(100)

    idle = [socket.create_connection((CCM1, 8443)) for _ in range(520)]
    assert request(CCM1).status == 200 and idle[0].recv(100) == b""
    for connection in idle:
        connection.close()

    stalled = [connect(CCM1) for _ in range(40)]
    for connection in stalled:
        connection.sendall(f"POST /axl/ HTTP/1.1\r\nAuthorization: {HEADERS['Authorization']}\r\n"
                           "Host: ccm1:8443\r\nContent-Length: 1000\r\n\r\n<".encode())

    def add_and_get(number):
        name = f"<name>P{number}</name>"
        added = request(CCM1, body=envelope("addRoutePartition",
                                            f"<routePartition>{name}</routePartition>"))
        assert added.status == 200, added.text
        assert name in request(CCM1, body=envelope("getRoutePartition", name)).text

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(add_and_get, range(24)))
    rehome("term", "ccm1:management")
    assert stalled[0].recv(100) == b""


def webdialer():
    """WebDialer keeps its routes and its certificate file, whoever has the port."""
    pem = os.path.join(os.path.dirname(os.environ["REHOME_CA_FILE"]), "ccm1:webdialer.pem")

    def check():
        old = ssl.create_default_context(cafile=pem)
        old.maximum_version = ssl.TLSVersion.TLSv1_2
        try:
            raise AssertionError(request(CCM1, "/", None, tls=old))
        except (ssl.SSLError, ConnectionResetError):
            pass
        tls = ssl.create_default_context(cafile=pem)
        assert request(CCM1, "/", None, tls=tls).headers["Location"] == "/webdialer/"
        wsdl = request(CCM1, "/webdialer/services/WebdialerSoapService?wsdl", None, tls=tls)
        assert f"https://{CCM1}:8443/webdialer/" in wsdl.text
        login = request(CCM1, "/webdialer/login", '{"user": "ivr", "password": "ivr"}', tls=tls)
        cookie = {"Cookie": login.headers["Set-Cookie"].split(";")[0]}
        assert json.loads(request(CCM1, "/webdialer/me", "{}", cookie, tls).text)["user"] == "ivr"

    assert request(CCM1, "/", None).headers["Location"] == "/ccmadmin/"
    assert "rehome activate ccm1 webdialer" in request(CCM1, "/webdialer/", None).text
    rehome("admin", "change", "parameter", "enterprise", "TLS Minimum Version",
           "--paramvalue", "1.3")
    rehome("restart", "ccm1:management")
    rehome("activate", "ccm1", "webdialer")
    check()
    rehome("deactivate", "ccm1", "management")
    check()
    rehome("activate", "ccm1", "management")
    check()
    rehome("kill", "ccm1:webdialer")
    assert request(CCM1, "/webdialer/", None).status == 503 and request(CCM1).status == 200


{"faults": faults, "guards": guards, "webdialer": webdialer}[sys.argv[1]]()
