-- APP-02: who calls an auto attendant from a softphone reads what it says to him. He was connected, and could not know what
-- he was asked.
local c    = cluster "three-nodes"
local aa   = c:app("aa", { kind = "autoattendant", user = "ivr", ctimanagers = { "ccm1" }, config = {
	route_point = "CTIRP_5000",
	ports = { "CTIP_6001" },
	menus = { welcome = { say = "Dial an extension.", dial = { "1XXX" } } },
} })
local desk = c:app("desk", { kind = "softphone", user = "ivr", ctimanagers = { "ccm1" }, config = { device = "CTIP_6002" } })

expect(aa, "DeviceInService", { device = "CTIP_6001" })
expect(aa, "DeviceInService", { device = "CTIRP_5000" })
expect(desk, "LineInService")
local m = mark()
desk:call "5000"
expect(desk, "Shown", { text = "6001 says: Dial an extension." }, from(m), clause "APP-02 APP-03")
