#!/usr/bin/python3
"""Click to dial: calls a number from the user's own phone, and ends the call.

    click-to-dial.py ADDRESS CERTIFICATE USER PASSWORD NUMBER

ADDRESS is the WebDialer URL shown by `rehome status`. CERTIFICATE is the .pem file in the run
directory. Requires python3-zeep, which generates the client from the service's WSDL.
"""
import sys

import requests
import zeep

address, certificate, user, password, number = sys.argv[1:]
session = requests.Session()
session.verify = certificate
session.trust_env = False  # ignore proxy and certificate settings in the environment
client = zeep.Client(address + "services/WebdialerSoapService?wsdl", transport=zeep.Transport(session=session))
webdialer = client.service
credential = {"userID": user, "password": password}

if not webdialer.isClusterUserSoap(user):
    sys.exit(f"{user} is not a user of this cluster")
profile = webdialer.getProfileSoap(credential, user)
if profile.responseCode != 0:
    sys.exit(f"{profile.responseCode}: {profile.description}")
phone = profile.deviceInfoList[0]
print(f"{user} has {phone.deviceName} with line {phone.lines[0]}, primary line {webdialer.getPrimaryLine(credential)}")

calls_from = {"user": user, "deviceName": phone.deviceName, "lineNumber": phone.lines[0]}
made = webdialer.makeCallSoap(credential, number, calls_from)
print(f"{made.responseCode}: {made.responseDescription}")
if made.responseCode == 0:
    ended = webdialer.endCallSoap(credential, calls_from)
    print(f"{ended.responseCode}: {ended.responseDescription}")
