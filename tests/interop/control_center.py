"""control_center.py TYPE SERVICE: controls a service with zeep, from the WSDLs that a node serves.

It also calls the other services, so that each WSDL is known to work.
"""

import os
import sys

import requests
import zeep

ADDRESS = os.environ["CUCM_ADDRESS"]


def connect(path: str) -> zeep.proxy.ServiceProxy:
    session = requests.Session()
    session.auth = (os.environ["AXL_USERNAME"], os.environ["AXL_PASSWORD"])
    transport = zeep.Transport(session=session)
    return zeep.Client(f"https://{ADDRESS}:8443{path}?wsdl", transport=transport).service


def main(control_type: str, service: str) -> None:
    perfmon = connect("/perfmonservice2/services/PerfmonService")
    session = perfmon.perfmonOpenSession()
    counter = {"Name": rf"\\{ADDRESS}\Process(ccm)\VmRSS"}
    perfmon.perfmonAddCounter(SessionHandle=session, ArrayOfCounter={"Counter": [counter]})
    assert perfmon.perfmonCollectSessionData(SessionHandle=session)[0].Value > 0

    risport = connect("/realtimeservice2/services/RISService70")
    found = risport.selectCmDevice("", {"SelectItems": {"item": [{"Item": "SEP*"}]}})
    assert found.SelectCmDeviceResult.CmNodes.item[0].CmDevices.item[0].Status == "Registered"

    nothing = risport.selectCmDeviceExt("", {"SelectItems": {"item": [{"Item": "absent"}]}})
    assert nothing.SelectCmDeviceResult.CmNodes.item == []

    extended = connect("/controlcenterservice2/services/ControlCenterServicesEx")
    listed = extended.getStaticServiceListExtended("").Services.item
    assert service in [item.ServiceName for item in listed]

    control = connect("/controlcenterservice2/services/ControlCenterServices")
    request = {"ControlType": control_type, "ServiceList": {"item": [service]}}
    result = control.soapDoControlServices(request).ServiceInfoList.item[0]
    print(f"{result.ServiceName}: {result.ServiceStatus}, {result.ReasonCodeString}")


if __name__ == "__main__":
    main(*sys.argv[1:])
