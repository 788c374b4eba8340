-- The CTIManager is killed while a call is connected.
--
-- Written by rehome drill. Run it from the directory in which the drill ran:
--     rehome run --host=real --allow-spawn PATH/ctimanager-killed-connected.lua

local c = cluster("three-nodes", {
	parameters = {
		-- Phones must not end a call because the application sends no media.
		["Media Tick Interval"] = 60000,
		-- An offered call must outlast an outage, and delays on a busy machine.
		["CTI New Call Accept Timer"] = 300,
	},
})
local app = c:spawn {
	name = "drill",
	cmd = { "java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", "jtapi.jar:.", "Ivr" },
	user = "ivr",
	env = { REHOME_JOIN = "always" },
	open_stdin = true,
	wait = false,
}
local p = probe(app, {
	number = "5000",
	recovery = "300s",
	pause = "10s",
	-- Learned from the healthy runs:
	lines = {
		"CTIP_6001/6001", "CTIP_6002/6002", "CTIP_6003/6003", "CTIP_6004/6004",
		"CTIRP_5000/5000" },
	caller = "SEP000000000008",
	actions = "redirect, answer",
	callers = {
		"SEP000000000007", "SEP000000000006", "SEP000000000005", "SEP000000000004",
		"SEP000000000003" },
	needs = { "CTIRP_5000" },
	forms = { "redirect, answer" },
	steps = { "redirect 6001", "redirect 6002", "redirect 6003", "redirect 6004" },
	uses = {
		["redirect 6001"] = 16,
		["redirect 6002"] = 16,
		["redirect 6003"] = 16,
		["redirect 6004"] = 16,
	},
	capacity = 4, repeats = 0, takes = "74ms", rests = "0s",
	reacts = "20ms", keeps = "10046ms",
})
p:starts(within "303s")

p:call "connected"

p:without "ccm1:ctimanager"
c:kill "ccm1:ctimanager"
p:recovers()
p:works()
