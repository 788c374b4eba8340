-- A prediction rings nothing and takes no turn, and it sees the faults and calls of the moment.
local m = mark()
for _ = 1, 2 do
	try("7001", "1001", "would be offered to 1007", "The line group Ring tries 1007")
end
try("5000", "1001", "CTIRP_5000, which is not registered", "Forward No Answer of 5000 sends",
	"No application has it open")
try("912125550100", "1001", "would fail", "The trunk main has no far end in this simulation")
c:outside "main"
try("912125550100", "1001", "would leave through the trunk main as 12125550100")
never(c:phone "1007", "StationCallState", from(m), within "1s")
call("1001", "7001")
try("7001", "2001", "would be offered to 2002")
try("1007", "2001", "busy tone", "its busy trigger of 1", "no Forward Busy destination")
hangup "1001"

says(c:why "7003", "hunt pilot of the hunt list Sales", "callers who reach partition Staff")
says(c:why "8801", "park number of ccm1", "has no parked call")
says(c:why "4999", "4999 is not assigned")
says(c:why "7900", "the pickup group desk")
c:talk("1001", "1007")
c:phone("1001"):park()
advance "1s"
try("8800", "2001", "would retrieve the call with 1007")
hangup "1007"

c:overload "ccm3"
advance "1s"
try("1007", "2001", "ccm3 is overloaded (Code Yellow)")
c:relieve "ccm3"
c:freeze "ccm2"
try("1006", "1001", "would fail", "loses its link to ccm2", "ccm2 was frozen")
try("06", "spare", "would wait for a node that does not respond", "ccm2 was frozen")
c:kill "ccm2"
advance "1s"
try("7001", "1001", "Sales is out of service", "due to 'kill ccm2'", "rehome start")
try("7000", "1001", "The Not Available hunt option of the line group Agents is 'stop'")
try("912125550100", "1001", "no link to ccm2, one of the nodes of the trunk main", "the trunk spare")
try("1001", "1006", "because the caller is out of service", "ccm2 was killed")
