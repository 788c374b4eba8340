-- The agents of a hotline, and who has a softphone, have phones of all sorts. One that cannot be controlled is named with those that can; one over
-- SIP by UDP gets calls, but shows no records; whoever runs it is told both.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = {
		{ "SEP000000000001", dn = "1001" },
		{ "SEP000000000002", dn = "1002", model = 7940, sip = true },
		{ "SEP000000000003", dn = "1003", model = 7961, sip = true, transport = "udp" },
	},
	route_points = { { "CTIRP_5100", dn = "5100", ring = 60 } },
	ports = { { "CTIP_6101", dn = "6101" } },
	users = { hotline = { application = true, password = "hotline", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5100", "CTIP_6101", "SEP000000000002", "SEP000000000003" } },
		ben = { password = "ben", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000002" } } },
	apps = {
		ben = { kind = "softphone", ctimanagers = { "ccm1" }, config = { phone = "SEP000000000002" } }, hotline = { kind = "ivr", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5100", ports = { "CTIP_6101" },
		agents = { all = { "SEP000000000002", "SEP000000000003" } },
		menus = { welcome = { say = "Press 1.", keys = { ["1"] = "all" } } },
	} } },
}
]])
local ivr = c:app "hotline"
local a, agent = c:phone "SEP000000000001", c:phone "SEP000000000003"

expect(ivr, "Shown", { text = "SEP000000000002 is restricted or not supported. Agents may have any SCCP phone, and SIP phones of the " ..
	"models 7911, 7941, 7961, 7970 and 7971; over SIP by UDP they are shown no records. Callers may have any phone." },
	clause "APP-09")
expect(c:app "ben", "Shown", { text = "SEP000000000002 is restricted or not supported. A softphone has a CTI port of its own, or " ..
	"controls an SCCP phone, or a SIP phone of the models 7911, 7941, 7961, 7970 and 7971." }, clause "APP-09")
expect(ivr, "Shown", { text = "1 of 1 ports are in service" })
expect(ivr, "LineInService", { device = "SEP000000000003" })
a:call "5100"
expect(a, "MediaHeard")
a:dial "1"
expect(ivr, "Shown", { text = "SEP000000000003 shows no records: it speaks SIP over UDP; SCCP phones and SIP phones over TCP do" },
	clause "APP-09")
agent:answer()
expect(agent, "MediaStreamStarted", clause "APP-04")
