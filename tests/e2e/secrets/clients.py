"""Gives marked passwords to a running cluster over HTTPS and SIP."""

import base64
import contextlib
import os
import socket
import ssl
import time
import urllib.error
import urllib.parse
import urllib.request

ADDRESS = os.environ["CUCM_ADDRESS"]
ADMINISTRATOR = f"{os.environ['AXL_USERNAME']}:{os.environ['AXL_PASSWORD']}"
TLS = ssl.create_default_context(cafile=os.environ["REHOME_CA_FILE"])
OPENER = urllib.request.build_opener(
    urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=TLS)
)


def post(path, body, login=None):
    request = urllib.request.Request(f"https://{ADDRESS}:8443{path}", body.encode())
    if login:
        request.add_header("Authorization", "Basic " + base64.b64encode(login.encode()).decode())
    try:
        return OPENER.open(request).status
    except urllib.error.HTTPError as error:
        return error.code


def axl(operation, content, login=ADMINISTRATOR):
    return post(
        "/axl/",
        '<e:Envelope xmlns:e="http://schemas.xmlsoap.org/soap/envelope/"><e:Body>'
        f'<a:{operation} xmlns:a="http://www.cisco.com/AXL/API/14.0">{content}</a:{operation}>'
        "</e:Body></e:Envelope>",
        login,
    )


def register_in_pieces():
    message = (
        "REGISTER sip:cluster SIP/2.0\r\nVia: SIP/2.0/TCP 127.0.0.1;branch=z9hG4bK1\r\n"
        "From: <sip:2001@cluster>;tag=1\r\nTo: <sip:2001@cluster>\r\nCall-ID: pieces\r\n"
        'CSeq: 1 REGISTER\r\nAuthori|zation: Digest username="anna", realm="ccmsipline", '
        'nonce="1", uri="sip:cluster", res|ponse="|Zq7Marked1|Zq7Marked2"\r\n'
        "Proxy-Authorization: Basic |Zq7Marked3\r\nContent-Length: 0\r\n\r\n"
    )
    with contextlib.closing(socket.create_connection((ADDRESS, 5060))) as connection:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for piece in message.split("|"):
            connection.sendall(piece.encode())
            time.sleep(0.02)  # so that the node is likely to read each piece alone
        assert connection.recv(100).startswith(b"SIP/2.0 401")


SECRETS = (
    "<password>Zq7MarkedAxl</password><pin>471147114711</pin>"
    "<digestCredentials>Zq7MarkedAxlDigest</digestCredentials>"
)
assert axl("updateUser", f"<userid>ada</userid>{SECRETS}") == 200
assert axl("doAuthenticateUser", "<userid>ada</userid><password>Zq7MarkedNo</password>") == 200
assert axl("getCCMVersion", "", "ada:Zq7MarkedBasic") == 401
axl("executeSQLUpdate", "<sql>update credential set credentials = 'Zq7MarkedSql' where 0</sql>")
axl(
    "updateLdapAuthentication",
    "<authenticateEndUsers>false</authenticateEndUsers><ldapPassword>Zq7MarkedLdap</ldapPassword>",
)
LOGIN = (
    "<request><appInfo><appID>ivr</appID><appCertificate>Zq7MarkedMobility</appCertificate>"
    "</appInfo><logout><deviceName>SEP000000001001</deviceName></logout></request>"
)
assert post("/emservice/EMServiceServlet", urllib.parse.urlencode({"xml": LOGIN})) == 200
post("/webdialer/Webdialer?pwd=Zq7MarkedUrl", "destination=1002&uid=ada&pwd=Zq7MarkedForm")
register_in_pieces()
