"""The zeep client for AXL that the scripts share. Loading the WSDL takes seconds of CPU time.

As a script, runs the modules that its arguments name, in order, with one client.
"""
import gc
import importlib
import os
import sys

import requests
from zeep import Client, Settings
from zeep.transports import Transport

URL = f"https://{os.environ['CUCM_ADDRESS']}:8443/axl/"

if __name__ == "__main__":
    for module in sys.argv[1:]:
        importlib.import_module(module)
else:
    session = requests.Session()
    session.auth = (os.environ["AXL_USERNAME"], os.environ["AXL_PASSWORD"])
    # The schema has many objects, and none of them becomes garbage.
    gc.disable()
    client = Client(f"{os.environ['AXL_SCHEMAS']}/12.5/AXLAPI.wsdl",
                    transport=Transport(session=session), settings=Settings(xml_huge_tree=True))
    gc.freeze()
    gc.enable()
    axl = client.create_service("{http://www.cisco.com/AXLAPIService/}AXLAPIBinding", URL)
